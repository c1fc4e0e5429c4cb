//! The pages without scripts, in `lessons/`: the guide for teachers, and a handout of each lesson.

use crate::step::{example, root, run};
use anyhow::{Context, Result};
use fs_err as fs;
use pulldown_cmark::{Options, Parser, html::push_html};
use std::path::Path;

/// The folder of each language, and its code for `<html lang>`.
const LANGUAGES: [(&str, &str); 2] = [("en", "en"), ("zh", "zh-Hans")];

/// The pictures in `docs/` from which `web/examples/print.rs` chooses a link's preview.
const PREVIEWS: [&str; 5] = ["generations", "partition", "read-index", "ring", "wal"];

/// Draws the handouts. That needs a native build of the engine and the views, which takes minutes.
pub fn write_handouts(folder: &Path, site: Option<&str>) -> Result<()> {
    run("draw the lessons for paper", example("print")?.arg(folder).args(site))?;
    if site.is_some() {
        fs::create_dir_all(folder.join("previews"))?;
        for name in PREVIEWS.map(|name| format!("{name}.png")) {
            fs::copy(root().join("docs").join(&name), folder.join("previews").join(name))?;
        }
    }
    Ok(())
}

/// Writes the guide for teachers with its template, and the stylesheet of all pages.
pub fn write_guide(folder: &Path) -> Result<()> {
    let sources = root().join("static");
    for (name, code) in LANGUAGES {
        let folder = folder.join(name);
        let markdown = fs::read_to_string(sources.join(format!("teachers/{name}.md")))?;
        fs::create_dir_all(&folder)?;
        fs::write(folder.join("teachers.html"), render(code, &markdown)?)?;
        fs::copy(sources.join("teachers/template.md"), folder.join("template.md"))?;
    }

    let mut style = String::new();
    for name in ["tokens", "base", "levels/scene", "print"] {
        style += &fs::read_to_string(sources.join(format!("styles/{name}.css")))?;
    }
    Ok(fs::write(folder.join("lessons.css"), style)?)
}

fn render(language: &str, markdown: &str) -> Result<String> {
    let mut body = String::new();
    push_html(&mut body, Parser::new_ext(markdown, Options::ENABLE_TABLES));

    let heading = body.strip_prefix("<h1>").and_then(|rest| rest.split_once("</h1>"));
    let (title, _) = heading.context("the guide for teachers must start with `# ` and a title")?;
    Ok(format!(
        include_str!("../../../static/paper.html"),
        language = language,
        title = title.replace('"', "&quot;"),
        about = title.replace('"', "&quot;"),
        head = "",
        body = body,
    ))
}
