//! Makes the single file: trunk's output in one HTML document that runs from `file://`.
//!
//! The program is included as gzip in base64. Only the two inline scripts whose hashes are in the document's policy may run.

use super::{
    files::{self, File},
    policy,
};
use anyhow::{Context, Result, bail};
use base64::{
    Engine,
    prelude::{BASE64_STANDARD, BASE64_STANDARD_NO_PAD},
};
use fs_err as fs;
use std::{io::Write, path::Path};

/// The name of the single file in `dist/`.
pub const NAME: &str = "etcdscope.html";

/// Reads trunk's output in `dist` and writes the single file beside it.
pub fn write(dist: &Path, files: &[File]) -> Result<()> {
    let html = read(dist, |name| name == "index.html")?;
    let wasm = fs::read(dist.join(find(dist, |name| name.ends_with("_bg.wasm"))?))?;
    let boot = read(dist, |name| name.starts_with("broke-"))?
        + &read(dist, |name| name.starts_with("boot-"))?;
    let glue = read(dist, |name| name.starts_with("app-") && name.ends_with(".js"))?;
    let mut style = String::new();
    for name in stylesheets(&html) {
        style += &read(dist, |file| file == name)?;
    }
    let mut zip = flate2::write::GzEncoder::new(Vec::new(), flate2::Compression::best());
    let packed = zip.write_all(&wasm).and_then(|()| zip.finish())?;
    let page =
        fold(&html, &glue, &boot, &style, &BASE64_STANDARD.encode(packed), &elements(files))?;
    fs::write(dist.join(NAME), page)?;
    Ok(())
}

/// Puts each file that the page would load on demand into an element of its own.
fn elements(files: &[File]) -> String {
    let elements = files.iter().map(|File { name, bytes }| {
        let code = BASE64_STANDARD_NO_PAD.encode(bytes);
        format!("<script data-file=\"{name}\" type=\"text/plain\">{code}</script>\n")
    });
    elements.collect()
}

/// Joins the parts into one document.
fn fold(
    html: &str,
    glue: &str,
    boot: &str,
    style: &str,
    program: &str,
    files: &str,
) -> Result<String> {
    let glue = glue.replace("</script", "<\\/script").replace("<!--", "<\\!--");
    let style = style.replace("</style", "<\\/style");
    let page = without_links(html);
    let (head, rest) = page.split_once("</head>").context("index.html has no </head>")?;
    let (body, end) = rest.rsplit_once("</body>").context("index.html has no </body>")?;
    let page = format!(
        "{head}<style>{style}</style>\n</head>{body}<script id=\"glue\">{glue}</script>\n\
         <script id=\"wasm\" type=\"text/plain\">{program}</script>\n{files}\
         <script>{boot}</script>\n</body>{end}"
    );
    let policy = policy::single(&[&glue, boot], &style);
    policy::insert(&page, &policy).context("index.html has no <head>")
}

/// Returns the stylesheets that the document names, in its order, because a later one overrides an earlier one.
pub fn stylesheets(html: &str) -> Vec<&str> {
    let links = html.split("<link ").skip(1).filter_map(|rest| rest.split('>').next());
    let styles = links.filter(|link| link.contains("rel=\"stylesheet\""));
    styles
        .filter_map(|link| link.split_once("href=\"")?.1.split('"').next())
        .map(|href| href.strip_prefix("./").unwrap_or(href))
        .collect()
}

/// Removes the elements that name another file.
fn without_links(html: &str) -> String {
    let mut out = String::with_capacity(html.len());
    let mut rest = html;
    while let Some(start) = rest.find('<') {
        out.push_str(&rest[..start]);
        rest = &rest[start..];
        let tag_end = rest.find('>').map_or(rest.len(), |i| i + 1);
        let tag = &rest[..tag_end];
        let end = if tag.starts_with("<script") {
            rest.find("</script>").map_or(tag_end, |i| i + "</script>".len())
        } else {
            tag_end
        };
        let outside =
            tag.starts_with("<script") || tag.starts_with("<link") && !tag.contains("href=\"data:");
        if !outside {
            out.push_str(tag);
        }
        rest = &rest[end..];
    }
    out.push_str(rest);
    out
}

/// Reads the one file that `pick` accepts.
pub fn read(dist: &Path, pick: impl Fn(&str) -> bool) -> Result<String> {
    let name = find(dist, pick)?;
    Ok(fs::read_to_string(dist.join(&name))?)
}

/// Returns the name of the one file that `pick` accepts.
pub fn find(dist: &Path, pick: impl Fn(&str) -> bool) -> Result<String> {
    let found: Vec<String> = files::names(dist)?.into_iter().filter(|n| pick(n)).collect();
    match <[String; 1]>::try_from(found) {
        Ok([name]) => Ok(name),
        Err(found) => bail!(
            "{}: expected one file of this kind, but found {found:?}; single.rs doesn't know how to handle that yet",
            dist.display()
        ),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const PAGE: &str = "<html><head><link rel=\"icon\" href=\"data:,\"><link rel=\"stylesheet\" \
        href=\"./style-1.css\"></head><body><p>1 < 2</p><script defer src=\"./app-1.js\"></script>\
        </body></html>";

    #[test]
    fn nothing_in_the_single_file_names_another_file() {
        let page =
            fold(PAGE, "let a = '</script><!--';", "", "p { color: red }", "QUJD", "").unwrap();
        assert!(!page.contains("app-1.js") && !page.contains("style-1.css"), "{page}");
        assert!(page.contains("href=\"data:,\"") && page.contains("<p>1 < 2</p>"), "{page}");
        assert!(page.contains("<style>p { color: red }</style>"), "{page}");
        // the glue's own text can neither end its element nor open a comment
        assert_eq!(page.matches("</script>").count(), 3, "{page}");
        assert!(!page.contains("<!--"), "{page}");
    }

    #[test]
    fn styles_keep_their_order() {
        let html = "<link rel=\"icon\" href=\"data:,\"><link rel=\"stylesheet\" href=\"./b-1.css\"/>\
            <link rel=\"stylesheet\" href=\"./a-2.css\" integrity=\"x\"/>";
        assert_eq!(stylesheets(html), ["b-1.css", "a-2.css"]);
        assert_eq!(stylesheets(PAGE), ["style-1.css"]);
    }

    #[test]
    fn a_page_without_a_body_is_refused() {
        assert!(fold("<html><head></head></html>", "", "", "", "", "").is_err());
    }
}
