//! Finds the member behind an endpoint, after `client/v3/internal/endpoint/endpoint.go`. Addresses that can't be
//! dialed get the errors of Go's `net`. There is no name service here. Members have no TLS, so they hang up on
//! clients that insist on it (`https://`). Only `127.0.0.1:2379` accepts TLS, because runbooks begin with that
//! address.

use super::{Call, Wrong, node, parse::value::meant_member};
use crate::{
    base::{MachineId, NOWHERE, Text},
    etcd::server::api::address::{CLIENT_PORT_BASE, NUMBER_MAX},
};

/// Returns the machines that `--endpoints` leads to, with [`NOWHERE`] for endpoints that no member serves. If `each`
/// is true, every endpoint has its own client and decides whether that client encrypts. Otherwise there is one client
/// for all endpoints, and the first endpoint decides.
///
/// # Errors
/// A slip in a member's name, such as `2` for `n2`.
pub(crate) fn places(text: &str, each: bool) -> Result<Vec<MachineId>, Wrong> {
    let first = is_secure(text.split(',').next().unwrap_or_default());
    let one = |endpoint| match node(endpoint) {
        Err(wrong) if meant_member(endpoint).is_some() => Err(wrong),
        _ => Ok(place(endpoint, if each { is_secure(endpoint) } else { first })),
    };
    text.split(',').map(one).collect()
}

/// Returns the machine that an endpoint leads to. The endpoint is either the member's name or the address where it
/// listens.
pub(crate) fn place(endpoint: &str, secure: bool) -> MachineId {
    if let Ok(machine) = node(endpoint) {
        return machine;
    }
    match address(endpoint) {
        Ok((host, port)) if is_loopback(host) && port == OWN_PORT => FORWARDED,
        Ok((host, port)) if is_loopback(host) && !secure => machine_at(port),
        _ => NOWHERE,
    }
}

impl Call {
    /// Marks the call as typed on a member's own machine. There, etcdctl asks this member by default.
    pub(crate) fn typed_at(&mut self, machine: MachineId) {
        self.typed_at = Some(machine);
        if self.endpoints.is_empty() {
            (self.endpoints, self.named) = (vec![machine], vec![OWN.into()]);
        }
        let own = self.named.iter().map(|name| is_own(name));
        let places = self.endpoints.iter_mut().zip(own).filter(|(_, is_own)| *is_own);
        places.for_each(|(place, _)| *place = machine);
    }

    /// Turns TLS on. That only matters for addresses without a scheme, and members hang up on such clients.
    pub(super) fn encrypt(&mut self) {
        let is_bare = |name: &String| !name.contains("://") && node(name).is_err() && !is_own(name);
        self.encrypts = self.named.first().is_some_and(is_bare);
        if self.encrypts {
            self.endpoints = self.named.iter().map(|name| place(name, true)).collect();
            self.ignored.retain(|flag| !flag.starts_with("insecure-"));
        }
    }

    /// Returns the lab's note that an address on your machine is forwarded to a member, if the call uses that
    /// address.
    pub(super) fn forwarded(&self) -> Option<Text> {
        let own =
            self.named.iter().find(|name| is_own(name)).filter(|_| self.typed_at.is_none())?;
        Some(text!("{} on your machine is forwarded to {}", authority(own), FORWARDED) + "\n")
    }
}

/// Returns true if the endpoint is the default address at which a member listens on its own machine.
fn is_own(endpoint: &str) -> bool {
    address(endpoint).is_ok_and(|(host, port)| is_loopback(host) && port == OWN_PORT)
}

/// The address that etcdctl asks by default.
const OWN: &str = "127.0.0.1:2379";
const OWN_PORT: &str = "2379";
/// The member that port 2379 of your own machine is forwarded to.
const FORWARDED: MachineId = MachineId(1);

/// Returns gRPC's reason for having no connection to an endpoint that no member serves.
pub(crate) fn refusal(endpoint: &str, secure: bool) -> String {
    let dialing = |why: &str| format!("transport: Error while dialing: {why}");
    match address(endpoint) {
        Err(why) => dialing(&why),
        Ok((host, port)) if secure && machine_at(port) != NOWHERE && is_loopback(host) => {
            "transport: authentication handshake failed: EOF".into()
        }
        Ok((host, port)) => {
            let host = if host == "localhost" { "127.0.0.1" } else { host };
            match host.bytes().all(|byte| byte.is_ascii_digit() || b".:[]".contains(&byte)) {
                true => dialing(&format!("dial tcp {host}:{port}: connect: connection refused")),
                false => dialing(&format!("dial tcp: lookup {host} on {RESOLVER}: no such host")),
            }
        }
    }
}

/// Returns gRPC's name for a channel's target, which is the endpoint without its scheme.
pub(crate) fn authority(endpoint: &str) -> String {
    let rest = endpoint.split_once("://").map(|(_, rest)| rest);
    let unix = || endpoint.strip_prefix("unix:").or(endpoint.strip_prefix("unixs:"));
    rest.or_else(unix).unwrap_or(endpoint).to_string()
}

/// Returns the host and the port, or Go's error for an address that it doesn't dial.
fn address(endpoint: &str) -> Result<(&str, &str), String> {
    let scheme = endpoint.split(':').next().unwrap_or_default();
    if matches!(scheme, "unix" | "unixs") {
        let path = endpoint[scheme.len() + 1..].trim_start_matches("//");
        return Err(format!("dial unix {path}: connect: no such file or directory"));
    }
    let text = match endpoint.split_once("://") {
        Some((scheme, rest)) if is_http(scheme) => rest.split('/').next().unwrap_or_default(),
        _ => endpoint.trim_start(),
    };
    let bad = |why: &str| Err(format!("dial tcp: address {text}: {why}"));
    if text.is_empty() {
        return Err("dial tcp: missing address".into());
    }
    let Some((host, port)) = text.rsplit_once(':') else { return bad("missing port in address") };
    let is_bracketed = host.starts_with('[') && host.ends_with(']');
    if text.starts_with('[') && !is_bracketed {
        return bad("missing port in address");
    }
    if host.contains(':') && !is_bracketed {
        return bad("too many colons in address");
    }
    match port.parse::<u32>() {
        Ok(0..=65535) => Ok((host, port)),
        Ok(_) => Err(format!("dial tcp: address {port}: invalid port")),
        Err(_) => Err(format!("dial tcp: lookup tcp/{port}: unknown port")),
    }
}

fn machine_at(port: &str) -> MachineId {
    let number = port.parse::<u64>().ok().and_then(|port| port.checked_sub(CLIENT_PORT_BASE));
    number.filter(|number| (1..=NUMBER_MAX).contains(number)).map_or(NOWHERE, MachineId)
}

/// Returns true if a host is this machine. An empty host is, and so is the address of all interfaces.
fn is_loopback(host: &str) -> bool {
    matches!(host, "" | "127.0.0.1" | "localhost" | "0.0.0.0")
}

fn is_http(scheme: &str) -> bool {
    ["http", "https"].iter().any(|known| scheme.eq_ignore_ascii_case(known))
}

/// Returns true if a client encrypts its connection to this endpoint.
pub(crate) fn is_secure(endpoint: &str) -> bool {
    let scheme = endpoint.split_once("://").map(|(scheme, _)| scheme);
    scheme.is_some_and(|scheme| scheme.eq_ignore_ascii_case("https") || scheme == "unixs")
}

/// The address where a machine looks for a name server if none is configured.
pub(crate) const RESOLVER: &str = "127.0.0.1:53";

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn endpoints_lead_to_members_as_a_real_client_reads_them() {
        let there =
            ["n2", "127.0.0.1:23792", "http://127.0.0.1:23792/v3", "HTTP://localhost:23792"];
        for endpoint in
            there.into_iter().chain([" 127.0.0.1:23792", ":23792", "http://127.0.0.1:23792"])
        {
            assert_eq!(place(endpoint, false), MachineId(2), "{endpoint}");
        }
        for endpoint in ["127.0.0.1:23790", "10.0.0.1:23792", "https://127.0.0.1:23792", "", "x"] {
            assert_eq!(place(endpoint, is_secure(endpoint)), NOWHERE, "{endpoint}");
        }
        assert_eq!(place("https://localhost:2379", true), MachineId(1));
        let both = "127.0.0.1:23791,https://127.0.0.1:23792";
        assert_eq!(places(both, false), Ok(vec![MachineId(1), MachineId(2)]));
        assert_eq!(places(both, true), Ok(vec![MachineId(1), NOWHERE]));
        assert_eq!(places("n1,2", true).unwrap_err().1, "did you mean n2?");
    }

    #[test]
    fn dial_errors_match_the_log_of_a_real_etcdctl() {
        let recorded = [
            ("127.0.0.1", "dial tcp: address 127.0.0.1: missing port in address"),
            ("localhost:1", "dial tcp 127.0.0.1:1: connect: connection refused"),
            (
                "ftp://127.0.0.1:1",
                "dial tcp: address ftp://127.0.0.1:1: too many colons in address",
            ),
            ("unix://a:1", "dial unix a:1: connect: no such file or directory"),
            ("127.0.0.1:1:1", "dial tcp: address 127.0.0.1:1:1: too many colons in address"),
            ("127.0.0.1:1x", "dial tcp: lookup tcp/1x: unknown port"),
            ("127.0.0.1:1/", "dial tcp: lookup tcp/1/: unknown port"),
            ("[127.0.0.1:1]", "dial tcp: address [127.0.0.1:1]: missing port in address"),
            ("foo:1", "dial tcp: lookup foo on 127.0.0.1:53: no such host"),
            ("", "dial tcp: missing address"),
        ];
        for (endpoint, error) in recorded {
            assert_eq!(
                refusal(endpoint, false),
                format!("transport: Error while dialing: {error}")
            );
        }
        let handshake = "transport: authentication handshake failed: EOF";
        assert_eq!(refusal("https://127.0.0.1:23791", true), handshake);
        assert_eq!(authority("https://127.0.0.1:1/a"), "127.0.0.1:1/a");
    }
}
