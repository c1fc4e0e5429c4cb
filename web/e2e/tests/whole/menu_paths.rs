//! The docs, the pages for teachers and the lessons name ways through the menus, such as
//! *Share → Save as a file*. This test follows each one in the page. The house rules only know that
//! each label exists somewhere.

use e2e::{
    Browser,
    browser::Answer,
    lab::{led, run},
};
use serde_json::json;
use std::{collections::BTreeSet, fs, path::PathBuf};

const ARROW: char = '→';

/// Arrows that aren't between our menus, by the text around them: the key, and GitHub's settings.
const OTHER_ARROWS: [&str; 4] = ["← and →", "Shift+→", "prompt, →", "Settings → Pages"];

/// Returns the texts that may name a path, with their file's name and their language.
fn texts() -> Vec<(String, &'static str, String)> {
    let root = PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../..");
    let folders = ["", "docs", "static/teachers", "static/lessons/en", "static/lessons/zh"];
    let files = folders.iter().flat_map(|it| fs::read_dir(root.join(it)).expect(it).flatten());

    let mut texts = Vec::new();
    for path in files.map(|file| file.path()) {
        if path.extension().is_some_and(|ending| ending == "md") {
            let is_chinese = path.ends_with("zh.md") || path.iter().any(|folder| folder == "zh");
            let text = fs::read_to_string(&path).expect("a text").replace('\n', " ");
            let name = path.strip_prefix(&root).expect("it's below").display().to_string();
            texts.push((name, if is_chinese { "zh" } else { "en" }, text));
        }
    }
    texts
}

/// Returns the paths of a text, which are in italics or in quotes.
fn paths(text: &str) -> Vec<Vec<String>> {
    let text = text.replace("**", "");
    let spans = text.split(['*', '“', '”']).filter(|span| span.contains(ARROW));
    let spans = spans.filter(|span| !OTHER_ARROWS.iter().any(|other| span.contains(other)));
    spans.map(|span| span.split(ARROW).map(|label| label.trim().into()).collect()).collect()
}

/// Returns an expression for the visible control or title with a label. The docs leave out a
/// count, and whatever follows a colon.
fn control(label: &str) -> String {
    let label = json!(label);
    format!(
        "[...document.querySelectorAll(document.querySelector('dialog[open]')
            ? 'dialog[open] :is(button, a, summary, p, span)'
            : ':is(.top, .learn) :is(button, a, summary, .group-name)')]
        .find(it => it.checkVisibility() && [it.ariaLabel, it.firstChild?.textContent, it.textContent]
            .some(text => text?.split(/[:：]/)[0].trim() === {label}))"
    )
}

/// Clicks its way along a path, and returns the first label that isn't there.
async fn missing_label<'a>(browser: &Browser, path: &'a [String]) -> Answer<Option<&'a str>> {
    let mut missing = None;
    for (at, label) in path.iter().enumerate() {
        let control = control(label);
        if browser.eval(&format!("!!{control}")).await? == false {
            missing = Some(label.as_str());
            break;
        }
        if at + 1 < path.len() {
            browser.act(&format!("{control}.click()")).await?;
        }
    }

    let close = "document.querySelectorAll('.top details').forEach(it => it.open = false),
        document.querySelector('dialog[open] header button, .to-play')?.click()";
    browser.act(close).await?;
    Ok(missing)
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_menu_path_in_the_docs_can_be_followed() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    // some entries are only there with an earlier cluster, or with progress in the lessons
    run(&browser, "put pet cat; cluster 3 --seed=7; run until leader; run 6s").await?;

    let mut faults = Vec::new();
    let mut followed = BTreeSet::new();
    for language in ["en", "zh"] {
        browser.eval(&format!("location.hash = 'lesson=05-compacted.2&lang={language}'")).await?;
        browser.sees(&format!("[lang^={language}] .lesson h2"), "").await?;
        if language == "zh" {
            browser.sees(".lesson h2", "旧值").await?;
        }
        browser.point_and_click("header.top .to-play", "").await?;

        for (file, _, text) in texts().iter().filter(|(_, of, _)| *of == language) {
            for path in paths(text).into_iter().filter(|path| followed.insert(path.clone())) {
                if let Some(label) = missing_label(&browser, &path).await? {
                    faults.push(format!("{file}: there's no “{label}” in {}", path.join(" → ")));
                }
            }
        }
    }
    assert!(faults.is_empty() && followed.len() > 30, "{}", faults.join("\n"));

    // both labels are on the page, but not in one menu
    let wrong = ["更多", "保存为文件"].map(String::from);
    assert_eq!(missing_label(&browser, &wrong).await?, Some("保存为文件"));
    Ok(())
}

#[test]
fn paths_are_found_in_italics_and_in_quotes() {
    let text = "**Bold**, *More → Open…*, ← and → and “Learn → For teachers → Give the lecture”.";
    assert_eq!(
        paths(text),
        [vec!["More", "Open…"], vec!["Learn", "For teachers", "Give the lecture"]]
    );
}
