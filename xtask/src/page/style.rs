//! Joins the stylesheets into one file. Otherwise the browser would have to request each of them before it can paint.

use super::single::{read, stylesheets};
use anyhow::{Context, Result};
use base64::{Engine, prelude::BASE64_STANDARD};
use fs_err as fs;
use sha2::{Digest, Sha256};
use std::path::Path;

/// Joins the stylesheets that the document in `dist` names, in its order.
pub fn join(dist: &Path) -> Result<()> {
    let html = read(dist, |name| name == "index.html")?;
    let names = stylesheets(&html);
    let texts: Result<Vec<String>> =
        names.iter().map(|name| read(dist, |file| file == *name)).collect();
    let style = slim(&texts?.join("\n"));
    let digest = Sha256::digest(&style);
    let hash: String = digest.iter().take(8).map(|byte| format!("{byte:02x}")).collect();
    let name = format!("style-{hash}.css");
    let integrity = format!("sha256-{}", BASE64_STANDARD.encode(digest));
    let html = with_one(&html, &name, &integrity).context("index.html has no </title>")?;
    for name in names {
        fs::remove_file(dist.join(name))?;
    }
    fs::write(dist.join(&name), style)?;
    fs::write(dist.join("index.html"), html)?;
    Ok(())
}

/// Removes comments, indentation and empty lines.
fn slim(style: &str) -> String {
    let mut parts = style.split("/*");
    let first = parts.next().unwrap_or_default().to_string();
    let rest = parts.filter_map(|part| part.split_once("*/")).map(|(_, after)| after);
    let style = first + &rest.collect::<String>();
    let lines = style.lines().map(str::trim).filter(|line| !line.is_empty());
    lines.collect::<Vec<_>>().join("\n")
}

/// Replaces the document's stylesheets with a single one, placed before everything else that the document loads.
fn with_one(html: &str, name: &str, integrity: &str) -> Option<String> {
    let (before, mut rest) = html.split_once("</title>")?;
    let mut out = format!(
        "{before}</title>\n<link rel=\"stylesheet\" href=\"./{name}\" integrity=\"{integrity}\">"
    );
    while let Some(at) = rest.find("<link rel=\"stylesheet\"") {
        out += &rest[..at];
        rest = rest[at..].split_once('>')?.1;
    }
    Some(out + rest)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn remarks_are_not_sent() {
        let style = "/* a */\n.b {\n  color: red; /* c */\n\n}\n";
        assert_eq!(slim(style), ".b {\ncolor: red;\n}");
    }

    #[test]
    fn the_one_comes_first_and_the_others_go() {
        let html = "<title>x</title><link rel=\"icon\" href=\"data:,\">\
            <link rel=\"stylesheet\" href=\"./a.css\" integrity=\"x\"/><script src=\"a.js\"></script>\
            <link rel=\"stylesheet\" href=\"./b.css\"/></head>";
        assert_eq!(
            with_one(html, "c.css", "y").unwrap(),
            "<title>x</title>\n<link rel=\"stylesheet\" href=\"./c.css\" integrity=\"y\">\
             <link rel=\"icon\" href=\"data:,\"><script src=\"a.js\"></script></head>"
        );
        assert_eq!(with_one("<p></p>", "c.css", "y"), None);
    }
}
