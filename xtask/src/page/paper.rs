//! The pages without scripts, in `lessons/`: the guide for teachers, and a handout of each lesson.

use super::{files, previews, site::preview};
use crate::step::{example, root, run};
use anyhow::{Context, Result};
use fs_err as fs;
use pulldown_cmark::{Options, Parser, html::push_html};
use std::path::Path;

/// The guide for teachers in one language.
struct Guide {
    folder: &'static str,
    /// The code for `<html lang>`.
    language: &'static str,
    /// The text that search engines and previews show.
    description: &'static str,
}

const GUIDES: [Guide; 2] = [
    Guide {
        folder: "en",
        language: "en",
        description: "Teach etcd and Raft with a cluster in the browser: make a demo, follow a \
            plan for your class, set homework, or write your own lesson.",
    },
    Guide {
        folder: "zh",
        language: "zh-Hans",
        description: "用浏览器里的集群讲解 etcd 和 Raft：制作演示、按教学计划上课、布置作业，或者自己写一课。",
    },
];

/// Draws the handouts and the saved articles. That needs a native build of the engine and the views, which takes minutes.
pub fn write_handouts(folder: &Path, site: Option<&str>) -> Result<()> {
    run("draw the lessons for paper", example("print")?.arg(folder).args(site))?;
    if site.is_some() {
        previews::paint(&folder.join("previews"))?;
    }
    Ok(())
}

/// Returns the names of the lessons that the page can show before its program has arrived.
pub fn saved_articles(folder: &Path) -> Result<Vec<String>> {
    let names = files::names(&folder.join("saved"))?;
    Ok(names
        .iter()
        .filter_map(|name| name.strip_suffix(".en.wide.html"))
        .map(String::from)
        .collect())
}

/// Writes the guide for teachers with its template, and the stylesheet of all pages.
pub fn write_guide(folder: &Path, site: Option<&str>) -> Result<()> {
    let sources = root().join("static");
    for guide in &GUIDES {
        let folder = folder.join(guide.folder);
        let markdown = fs::read_to_string(sources.join(format!("teachers/{}.md", guide.folder)))?;
        fs::create_dir_all(&folder)?;
        fs::write(folder.join("teachers.html"), guide.render(&markdown, site)?)?;
        fs::copy(sources.join("teachers/template.md"), folder.join("template.md"))?;
    }

    let mut style = String::new();
    for name in ["tokens", "base", "levels/scene", "lesson", "article", "print"] {
        style += &fs::read_to_string(sources.join(format!("styles/{name}.css")))?;
    }
    Ok(fs::write(folder.join("lessons.css"), style)?)
}

impl Guide {
    fn render(&self, markdown: &str, site: Option<&str>) -> Result<String> {
        let mut body = String::new();
        push_html(&mut body, Parser::new_ext(markdown, Options::ENABLE_TABLES));

        let heading = body.strip_prefix("<h1>").and_then(|rest| rest.split_once("</h1>"));
        let (title, _) =
            heading.context("the guide for teachers must start with `# ` and a title")?;
        Ok(format!(
            include_str!("../../../static/paper.html"),
            language = self.language,
            title = title.replace('"', "&quot;"),
            about = self.description,
            head = site.map(|site| self.head(site)).unwrap_or_default(),
            body = body,
        ))
    }

    /// Returns the tags that need the site's address.
    fn head(&self, site: &str) -> String {
        let mut tags = preview(site, &self.path());
        for guide in &GUIDES {
            let (language, path) = (guide.language, guide.path());
            tags += &format!(
                "<link rel=\"alternate\" hreflang=\"{language}\" href=\"{site}{path}\">\n"
            );
        }
        tags
    }

    fn path(&self) -> String {
        format!("lessons/{}/teachers.html", self.folder)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_guide_has_a_preview_its_own_address_and_its_other_language() {
        let html = GUIDES[1].render("# 给老师", Some("https://example.org/a/")).unwrap();
        for tag in [
            r#""og:type" content="website""#,
            r#""og:title" content="给老师""#,
            r#""og:description" content="用浏览器里的集群"#,
            r#""og:url" content="https://example.org/a/lessons/zh/teachers.html""#,
            r#""og:image" content="https://example.org/a/lessons/previews/ring.png""#,
            r#""canonical" href="https://example.org/a/lessons/zh/teachers.html""#,
            r#"hreflang="en" href="https://example.org/a/lessons/en/teachers.html""#,
        ] {
            assert!(html.contains(tag), "{tag} in {html}");
        }
    }
}
