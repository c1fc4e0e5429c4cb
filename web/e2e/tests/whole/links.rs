//! No link to our own site is dead.

use e2e::{
    Browser, Site,
    browser::Answer,
    changed::changed,
    lab::READY,
    level::learn,
    scratch::Scratch,
    story::{choose, click},
    words::EN,
};
use serde_json::Value;
use std::{collections::BTreeMap, env, fs, process::Command};

const COLLECT: &str =
    "void (window.links ??= []).push(...[...document.links].map(link => link.href))";

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_link_to_our_own_site_leads_somewhere() -> Answer {
    let site = Site::below("/course/");
    let browser = Browser::start().await?;
    for (language, help) in [("en", EN.page.help), ("zh", "按键和帮助")] {
        browser.open("about:blank").await?;
        browser.open(&format!("{}#lesson=01-three-machines.6&lang={language}", site.url)).await?;
        browser
            .until(&format!("{READY} && !!document.querySelector('.lesson a[href^=lessons]')"))
            .await?;
        browser.eval(COLLECT).await?;
        learn(&browser, "teachers").await?;
        browser.sees(".learn .catalogue", "").await?;
        browser.eval(COLLECT).await?;
        choose(&browser, help).await?;
        browser.until("!!document.querySelector('dialog[open] a[download]')").await?;
        browser.eval(COLLECT).await?;
        let found =
            browser.eval(&format!("({})(links)", include_str!("../../src/links.js"))).await?;
        assert_eq!(found["dead"], serde_json::json!([]));
        let list = |name: &str| -> Vec<&str> {
            found[name].as_array().into_iter().flatten().filter_map(Value::as_str).collect()
        };
        for file in ["how-etcd-works.html", "teachers.html", "template.md", "07-taken-back.html"] {
            let file = format!("/course/lessons/{language}/{file}");
            assert!(list("files").contains(&file.as_str()), "nothing links to {file}");
        }
        assert_lessons_open(&browser, &list("places")).await?;
    }
    Ok(())
}

fn without_handouts(folder: &str) -> Answer<Site> {
    let local = changed(folder, |name, bytes| match name {
        "index.html" => {
            let html = String::from_utf8_lossy(&bytes).replace("\"handouts\"", "\"gone\"");
            html.replace("\"articles\"", "\"gone\"").into()
        }
        _ => bytes,
    })?;
    Ok(Site::at_root(local))
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_build_without_handouts_prints_a_lesson_itself_and_links_to_none() -> Answer {
    let (site, browser) = (without_handouts("without-handouts")?, Browser::start().await?);
    browser.open(&format!("{}#lesson=01-three-machines.6", site.url)).await?;

    browser.eval("addEventListener('beforeprint', () => { window.paper = document.querySelector('.handout h1')?.textContent; })").await?;
    click(&browser, EN.lesson.on_paper).await?;
    browser.until("window.paper === document.querySelector('#app article h1').textContent").await?;

    learn(&browser, "teachers").await?;
    browser.sees(".learn .catalogue", "").await?;
    let links = "[...document.querySelectorAll('a[href^=lessons]')].map(link => link.pathname)";
    assert_eq!(browser.eval(links).await?, serde_json::json!(["/lessons/en/teachers.html"]));
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_build_without_handouts_prints_the_notes_for_the_lecture_itself() -> Answer {
    let (site, browser) = (without_handouts("without-notes")?, Browser::start().await?);
    browser.open(&format!("{}#learn=teachers", site.url)).await?;
    browser.sees(".learn .catalogue", EN.learn.lecture_notes).await?;

    browser.eval("addEventListener('beforeprint', () => { window.paper = document.querySelectorAll('.handout h2').length; })").await?;
    browser.point_and_click(".learn .catalogue button", EN.learn.lecture_notes).await?;
    browser.until("window.paper >= 33").await?;
    browser.assert_quiet().await
}

#[test]
#[ignore = "needs the program that prints the lessons: cargo xtask test"]
fn each_page_of_the_sitemap_has_a_description_a_preview_and_its_other_language() -> Answer {
    const SITE: &str = "https://example.org/course/";
    let folder = Scratch::create();
    let print = env::var_os("PRINT").expect("`cargo xtask test page` sets it");
    assert!(Command::new(print).arg(folder.join("lessons")).arg(SITE).output()?.status.success());

    let sitemap = fs::read_to_string(folder.join("sitemap.xml"))?;
    let addresses = sitemap.split("<loc>").filter_map(|rest| Some(rest.split_once("</loc>")?.0));
    let mut pages = Vec::from_iter(addresses.filter_map(|it| it.strip_prefix(SITE)));
    assert!(pages.iter().all(|page| !page.contains("how-etcd-works")), "{sitemap}");
    let notes = fs::read_to_string(folder.join("lessons/en/how-etcd-works.html"))?;
    assert!(notes.contains("content=\"noindex\""));

    // the front page and the guide for teachers aren't printed
    pages.retain(|page| !page.is_empty() && !page.ends_with("teachers.html"));
    assert!(pages.len() > 60, "{sitemap}");
    for page in &pages {
        let html = fs::read_to_string(folder.join(page))?;
        let value =
            |start: &str| html.split_once(start).and_then(|(_, rest)| rest.split('"').next());
        assert!(value("name=\"description\" content=\"").is_some_and(|it| it.len() > 20), "{page}");
        assert_eq!(value("\"og:type\" content=\""), Some("website"), "{page}");

        let picture = value(&format!("\"og:image\" content=\"{SITE}lessons/previews/"));
        let source = picture.expect("a preview").replace(".png", ".html");
        if !page.ends_with("index.html") {
            let figure = fs::read_to_string(folder.join("lessons/previews").join(source))?;
            // the picture is named after its step
            let title = figure.split("aria-label=\"").nth(1).and_then(|it| it.split('"').next());
            assert!(title.is_some_and(|it| html.contains(it)), "{page} lacks {title:?}");
        }
        for language in ["en", "zh-Hans"] {
            let other = value(&format!("hreflang=\"{language}\" href=\"{SITE}"));
            assert!(other.is_some_and(|it| pages.contains(&it)), "{page} in {language}");
        }
    }
    Ok(())
}

/// Opens the highest step that a link names in each lesson. The page corrects the address of a step that it doesn't have.
async fn assert_lessons_open(browser: &Browser, places: &[&str]) -> Answer {
    let mut highest = BTreeMap::new();
    for place in places.iter().filter_map(|place| place.strip_prefix("#lesson=")?.split('&').next())
    {
        let (name, step) = place.split_once('.').unwrap_or((place, "1"));
        let known = highest.entry(name).or_insert(1);
        *known = step.parse::<usize>().expect("a step is a number").max(*known);
    }
    assert!(highest.len() > 30, "{highest:?}");
    for (name, step) in highest {
        let place = format!("#lesson={name}.{step}");
        browser.eval(&format!("location.hash = '{place}'")).await?;
        browser.drawn().await?;
        browser.until(&format!("location.hash.split('&')[0] === '{place}' && !document.querySelector('dialog[open]')")).await?;
    }
    Ok(())
}
