//! The address at which the page is published. Previews of links and the sitemap need it, and
//! everything else in `dist/` works at any address.

use anyhow::{Result, ensure};
use std::env;

pub const VARIABLE: &str = "ETCDSCOPE_SITE";
pub const SITEMAP: &str = "sitemap.xml";
const FLAG: &str = "--site";

/// Takes the address out of `dist`'s flags, and returns it with those for trunk.
pub fn split(flags: &[String]) -> Result<(Option<String>, Vec<String>)> {
    let (mut site, mut others) = (None, Vec::new());
    let mut flags = flags.iter();
    while let Some(flag) = flags.next() {
        if flag == FLAG {
            site = Some(parse(flags.next().map_or("", String::as_str))?);
        } else if let Some(address) = flag.strip_prefix(FLAG).and_then(|it| it.strip_prefix('=')) {
            site = Some(parse(address)?);
        } else {
            others.push(flag.clone());
        }
    }
    Ok((site, others))
}

pub fn from_environment() -> Result<Option<String>> {
    env::var(VARIABLE).ok().filter(|it| !it.is_empty()).map(|it| parse(&it)).transpose()
}

/// Returns the address with a slash at its end.
fn parse(address: &str) -> Result<String> {
    let rest = address.strip_prefix("https://").or(address.strip_prefix("http://"));
    let is_plain = |sign: char| sign.is_ascii_alphanumeric() || "-._~:/%".contains(sign);
    ensure!(
        rest.is_some_and(|rest| !rest.is_empty() && rest.chars().all(is_plain)),
        "“{address}” isn't the address of a site; write {FLAG} https://example.org/etcdscope/"
    );
    Ok(format!("{}/", address.trim_end_matches('/')))
}

/// Returns the tags that name a page's address, and give a link to it a picture. The front page's
/// path is empty.
pub fn preview(site: &str, path: &str) -> String {
    format!(
        "<link rel=\"canonical\" href=\"{site}{path}\">\n\
         <meta property=\"og:url\" content=\"{site}{path}\">\n\
         <meta property=\"og:image\" content=\"{site}lessons/previews/ring.png\">\n\
         <meta name=\"twitter:card\" content=\"summary_large_image\">\n"
    )
}

#[cfg(test)]
mod tests {
    use super::*;

    fn split_line(line: &str) -> Result<(Option<String>, Vec<String>)> {
        split(&Vec::from_iter(line.split(' ').map(String::from)))
    }

    #[test]
    fn the_address_is_taken_from_the_flags_in_both_spellings() {
        let site = Some("https://example.org/a/".to_string());
        for line in ["--site https://example.org/a -v", "-v --site=https://example.org/a/"] {
            assert_eq!(split_line(line).unwrap(), (site.clone(), vec!["-v".into()]));
        }
        assert_eq!(split_line("-v").unwrap(), (None, vec!["-v".into()]));
    }

    #[test]
    fn what_is_no_address_is_refused() {
        for line in ["--site", "--site example.org", "--site=https://", "--site=https://a/\"><b"] {
            let error = split_line(line).unwrap_err().to_string();
            assert!(error.contains("write --site https://"), "{line}: {error}");
        }
    }
}
