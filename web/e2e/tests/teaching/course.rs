//! The course around the lessons: a newcomer's first visit, other pages that embed a lesson, both languages, and paper.

use e2e::{
    Browser, Site, Viewport,
    browser::Answer,
    course::written,
    lab::READY,
    level::{PARTS, TOOLS, learn, member, show, why},
    sight::{LEAST, faults},
    story::{choose, click},
    words::EN,
};
use serde_json::{Value, json};
use std::fs;
use thirtyfour::{By, Key};

/// Opens the page in a language.
async fn opened(language: &str) -> Answer<(Site, Browser)> {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.fast_forward().await?;
    browser.open(&format!("{}#lang={language}", site.url)).await?;
    browser.until(READY).await?;
    Ok((site, browser))
}

/// Opens the page, takes the first lesson with its questions and its goal, uses the sandbox, and shares a link that opens the same
/// step.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_newcomer_takes_a_lesson_uses_the_sandbox_and_shares_a_link() -> Answer {
    let (site, browser) = opened("en").await?;
    learn(&browser, "writes").await?;
    browser.point_and_click(".banner button", "").await?;
    browser.until("!!document.querySelector('.lesson')").await?;
    let has = |what: &str| format!("!!document.querySelector('{what}')");
    let steps =
        browser.eval("document.querySelectorAll('.section:not(.side-figure)').length").await?;
    for number in 1..=steps.as_u64().unwrap_or_default() as usize {
        let section = browser.scroll_to_section(number).await?;
        browser.point_and_click(&format!("{section} figcaption"), "").await?;
        browser.until(&has(&format!(".in-use[data-section=\"{number}\"]"))).await?;
        if browser.eval(&has(".in-use .predict")).await? == true {
            browser.point_and_click(".in-use .choice-row > button", "").await?;
            browser.until(&has(".in-use .choice-row.true")).await?;
        }
        if browser.eval(&has(".in-use .goal")).await? == true {
            click(&browser, EN.lesson.hint).await?;
            // as a reader does who has read the hint
            for line in ["restart n3", "run until leader", "run 1s", "put size 7"] {
                browser.eval(&format!("window.lab.run({})", Value::from(line))).await?;
            }
            browser.until(&has(".goal.done")).await?;
        }
    }
    // all controls work in the sandbox
    browser.eval("window.lab.run('crash leader')").await?;
    browser.eval("window.lab.pause()").await?;
    browser.until("!window.lab.state().playing").await?;
    browser.act("document.querySelector('.in-use .figure-link').click()").await?;
    browser.until("location.hash.includes('&lesson=')").await?;
    let place = "[document.querySelector('.in-use > h2')?.innerText, window.lab.digest()]";
    let before = browser.eval(place).await?;
    let link = browser.eval("location.hash").await?;
    let elsewhere = Browser::start().await?;
    elsewhere.open(&format!("{}{}", site.url, link.as_str().unwrap_or_default())).await?;
    elsewhere.until(&has(".lesson")).await?;
    assert_eq!(elsewhere.eval(place).await?, before);
    browser.assert_quiet().await?;
    elsewhere.assert_quiet().await
}

/// A slide or a course page embeds a step, turns the pages, and is notified of the current step.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_step_can_be_embedded_in_another_page() -> Answer {
    let site = Site::plain(e2e::dist());
    for (width, height) in [(800, 580), (640, 360)] {
        let browser = Browser::start().await?;
        let folder = e2e::root().join(format!("target/shots/around-{width}"));
        fs::create_dir_all(&folder)?;
        let page = format!(
            "<!DOCTYPE html><title>Slides</title><link rel=icon href=data:,><body style=margin:0>\
             <script>onmessage = e => e.data.key ? window.key = e.data.key : window.said = e.data.etcdscope</script>\
             <iframe src='{}#lesson=07-taken-back.2&embed' width={width} height={height} style=border:0></iframe>",
            site.url
        );
        fs::write(folder.join("index.html"), page)?;
        let around = Site::plain(folder);
        browser.open(&around.url).await?;
        browser.until("window.said?.step === 2 && said.steps > 3").await?;
        let entries = browser.eval("history.length").await?;
        let ask = |asked: Value| {
            let message = json!({ "etcdscope": asked });
            format!("document.querySelector('iframe').contentWindow.postMessage({message}, '*')")
        };
        browser.eval(&ask(json!({ "step": 3 }))).await?;
        browser.until("said.step === 3").await?;
        browser.eval(&ask(json!({ "seek": 100 }))).await?;
        browser.until("said.moment === 100").await?;
        // any other message from the page has no effect
        let steps = [0, -7, 99].map(|step| json!({ "step": step }));
        for odd in steps.into_iter().chain([json!("x"), json!(null)]) {
            browser.eval(&ask(odd)).await?;
        }
        browser.eval(&ask(json!({ "seek": 90 }))).await?;
        browser.until("said.moment === 90").await?;
        assert_eq!(browser.eval("said.step").await?, 3);
        // the last step is the end
        browser.eval(&ask(json!({ "step": 7 }))).await?;
        browser.until("said.step === 7 && said.steps === 7").await?;
        browser.driver.enter_frame(0).await?;
        let next = "document.querySelector('.lesson nav .forward').disabled";
        assert_eq!(inside(&browser, next).await?, true);
        // the first two play its question and skip to the result
        for _ in 0..3 {
            browser
                .driver
                .find(By::Css(".lesson-text"))
                .await?
                .send_keys(Key::PageDown + "")
                .await?;
        }
        browser.driver.enter_default_frame().await?;
        browser.until("window.key === 'PageDown'").await?;
        assert_eq!(browser.eval("history.length").await?, entries, "a frame adds no entry");
        browser.eval(&ask(json!({ "step": 3 }))).await?;
        browser.until("said.step === 3").await?;
        browser.shot(&format!("embed-{width}x{height}")).await?;
        browser.driver.enter_frame(0).await?;
        for what in [".lesson nav .forward", ".transport .play", ".middle", ".lesson h2"] {
            let seen = format!(
                "(it => it.width > 40 && it.height > 15 && it.top >= 0 && it.bottom <= innerHeight && it.right <= innerWidth)
                    (document.querySelector('{what}').getBoundingClientRect())"
            );
            assert_eq!(inside(&browser, &seen).await?, true, "{what} at {width}×{height}");
        }
        assert_eq!(inside(&browser, &faults(LEAST)).await?, json!([]), "{width}×{height}");
        browser.driver.enter_default_frame().await?;
        browser.assert_quiet().await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_embedded_lesson_of_your_own_has_its_picture_and_its_question() -> Answer {
    let (_site, browser) = opened("en").await?;
    let lesson = Value::from(fs::read_to_string(e2e::root().join("static/teachers/template.md"))?);
    let drop = format!(
        "{{ const dataTransfer = new DataTransfer(); dataTransfer.items.add(new File([{lesson}], 'mine.md'));
            dispatchEvent(new DragEvent('drop', {{ dataTransfer }}));
            navigator.clipboard.writeText = async text => {{ window.frame = text; }}; }}"
    );
    browser.eval(&drop).await?;
    browser.until("!!document.querySelector('.predict')").await?;
    choose(&browser, EN.page.embed).await?;
    browser.until("!!window.frame").await?;
    let link = "new DOMParser().parseFromString(frame, 'text/html').querySelector('iframe').src";
    let link = browser.eval(link).await?;

    let student = Browser::start().await?;
    student.fast_forward().await?;
    student.viewport(Viewport { width: 800, height: 580, mobile: false }).await?;
    student.open(link.as_str().unwrap_or_default()).await?;
    let seen =
        |what: &str| format!("!!document.querySelector('[data-embed] {what}')?.checkVisibility()");
    student.until(&format!("{} && {}", seen("[data-open]"), seen(".see"))).await?;
    assert_eq!(student.faults(LEAST).await?, [""; 0]);
    student.press("PageDown").await?;
    student.until(&seen(".choice-row.true p")).await?;
    student.press("PageDown").await?;
    student.until(&format!("{} && {}", seen(".goal"), seen(".prompt"))).await?;
    // the way out of the frame leads to the same step
    let out = student.eval("document.querySelector('.way-out').href").await?;
    browser.open("about:blank").await?;
    browser.open(out.as_str().unwrap_or_default()).await?;
    browser.until("!!document.querySelector('.goal')").await?;
    student.assert_quiet().await
}

/// Evaluates a script in the frame that the driver has entered.
async fn inside(browser: &Browser, expression: &str) -> Answer<Value> {
    let script = format!("return {}", expression.trim());
    Ok(browser.driver.execute(script, Vec::new()).await?.json().clone())
}

/// The Chinese page has no English sentences except those that stay English on purpose: the output of etcd and etcdctl, and
/// commands. They're marked with `translate="no"`.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn no_english_is_left_in_the_chinese_page() -> Answer {
    let (_site, browser) = opened("zh").await?;
    browser.until("document.documentElement.lang === 'zh-Hans'").await?;
    for line in ["cluster 3 --seed=7", "run until leader", "put a 1", "get a", "crash leader"] {
        browser.eval(&format!("window.lab.run({})", Value::from(line))).await?;
    }
    let mut found: Vec<Value> = Vec::new();
    let press = "(e => e && e.click())";
    for name in PARTS.into_iter().chain(TOOLS).chain(["rows", "why", "member"]) {
        match name {
            "why" => why(&browser).await?,
            "member" => member(&browser, 2).await?,
            name => show(&browser, name).await?,
        }
        found.extend(browser.eval(SENTENCES).await?.as_array().cloned().unwrap_or_default());
    }
    for page in ["elections", "challenges", "teachers"] {
        learn(&browser, page).await?;
        found.extend(browser.eval(SENTENCES).await?.as_array().cloned().unwrap_or_default());
    }
    browser.press("Escape").await?;
    for dialog in ["[data-item=checks]", "[data-item=help]"] {
        browser.eval(&format!("{press}(document.querySelector('{dialog}'))")).await?;
        browser.until("!!document.querySelector('dialog[open]')").await?;
        found.extend(browser.eval(SENTENCES).await?.as_array().cloned().unwrap_or_default());
        browser.eval("document.querySelector('dialog header button').click()").await?;
        browser.until("!document.querySelector('dialog[open]')").await?;
    }
    assert!(found.is_empty(), "{found:#?}");
    // and back to English on the same page
    browser.point_and_click(".language", "").await?;
    browser.until("document.documentElement.lang === 'en'").await?;
    browser.until(&format!("document.body.innerText.includes({:?})", EN.learn.name)).await?;
    browser.assert_quiet().await
}

/// Finds four plain English words in a row.
const SENTENCES: &str = r#"(() => {
    const found = [], texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
        const { parentElement, data } = texts.currentNode;
        if (/(\b[a-z]{2,}\b[ ]){3}[a-z]{2,}/.test(data) && parentElement.checkVisibility()
            && !parentElement.closest('[translate="no"], [lang="en"], script, style, code, pre')) found.push(data.trim());
    }
    return found;
})()"#;

/// A printed lesson has every step, every question and every answer.
#[test]
#[ignore = "needs dist/: cargo xtask test"]
fn a_printed_lesson_is_whole() {
    for language in ["en", "zh"] {
        for lesson in written(language) {
            let file = format!("lessons/{language}/{}.html", lesson.name);
            let html = fs::read_to_string(e2e::dist().join(&file)).expect(&file);
            let [figures, sides, questions, answers] = [
                "data-section=",
                "class=\"section side-figure\"",
                "<div class=\"asked\"",
                "<section id=",
            ]
            .map(|tag| html.matches(tag).count());

            assert_eq!(figures - sides, lesson.steps, "{file}");
            assert!(questions >= 3, "{file}: {questions} questions");
            assert_eq!(questions, answers, "{file}");

            for step in 1..=lesson.steps {
                let link = format!("href=\"../../index.html#lesson={}.{step}&", lesson.name);
                assert!(html.contains(&link), "{file}: no link to step {step}");
            }
            let other = if language == "en" { "zh" } else { "en" };
            assert!(html.contains(&format!("href=\"../{other}/{}.html\"", lesson.name)), "{file}");
            let index =
                fs::read_to_string(e2e::dist().join(format!("lessons/{language}/index.html")));
            assert!(
                index.expect("an index").contains(&format!("\"{}.html\"", lesson.name)),
                "{file}"
            );
        }
    }
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_browser_prints_a_lesson_with_its_pictures() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    for (index, language) in ["en", "zh"].into_iter().enumerate() {
        for lesson in sweep::rotate(&written(language), index) {
            browser.open(&format!("{}lessons/{language}/{}.html", site.url, lesson.name)).await?;
            let printed =
                browser.cdp("Page.printToPDF", json!({ "printBackground": true })).await?;
            // base64: a page with pictures has more than a few kilobytes
            assert!(printed["data"].as_str().unwrap_or_default().len() > 50_000, "{}", lesson.name);
        }
    }
    browser.assert_quiet().await
}
