//! Keeps other web pages out. Any page that's open in a browser can send requests to 127.0.0.1, but the browser says where they
//! come from. Programs don't send these headers.

use hyper::HeaderMap;

/// Checks the name under which the server was reached. A page can make its own name point to 127.0.0.1, and would then count as
/// the same origin.
pub fn check_host(headers: &HeaderMap) -> Result<(), &'static str> {
    let Some(host) = headers.get("host") else { return Ok(()) };
    let host = host.to_str().unwrap_or_default();
    let name = host.rsplit_once(':').map_or(host, |(name, _)| name);
    match name == "127.0.0.1" || name.eq_ignore_ascii_case("localhost") {
        true => Ok(()),
        false => Err("use the address 127.0.0.1 or localhost"),
    }
}

/// Checks that a request comes from a program, from the address bar, or from a page of this very port.
pub fn check_sender(headers: &HeaderMap) -> Result<(), &'static str> {
    check_host(headers)?;
    let value = |name: &str| headers.get(name).map(|value| value.to_str().unwrap_or_default());
    let own = format!("http://{}", value("host").unwrap_or_default());
    // pictures and links have no `Origin`
    let is_own_site =
        value("sec-fetch-site").is_none_or(|site| ["same-origin", "none"].contains(&site));
    match is_own_site && value("origin").is_none_or(|origin| origin == own) {
        true => Ok(()),
        false => Err("other web pages can't use this cluster"),
    }
}
