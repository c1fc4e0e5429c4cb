//! A lesson's link, before the program runs.

use e2e::{
    Browser, Site, Viewport,
    browser::Answer,
    lab::READY,
    site::{Fault, gzip},
};
use std::fs;

const IS_SAVED: &str = "!!document.querySelector('.saved .figure svg')";

/// The words and the box of each block of text and each figure in the window.
const LOOKS: &str = "[...document.querySelectorAll(`header.top > *, .article :is(h1, h2, h3, p, li, .middle, figcaption,
        .go, .choice-row > button, .prompt):not(.middle *)`)]
    .map(it => [it.matches('.middle') ? '' : it.innerText, it.getBoundingClientRect()])
    .filter(([, box]) => box.height > 1 && box.bottom > 0 && box.top < innerHeight)
    .map(([text, { x, y, width, height }]) => [text, [x, y, width, height]])";

type Looks = Vec<(String, [f64; 4])>;

/// Opens a saved article, whose program waits for `go()`.
async fn open(browser: &Browser, site: &Site, window: Viewport, link: &str) -> Answer {
    browser.open("about:blank").await?;
    browser.viewport(window).await?;
    browser.open_without_waiting(&format!("{}#lesson={link}", site.url)).await?;
    browser.until(&format!("!!window.go && {IS_SAVED}")).await
}

/// Returns the names of all lessons that have a saved article.
fn articles() -> Answer<Vec<String>> {
    let files = fs::read_dir(e2e::dist().join("lessons/saved"))?.flatten();
    let names = files.filter_map(|file| {
        Some(file.file_name().to_str()?.strip_suffix(".en.wide.html")?.to_string())
    });
    let mut names = Vec::from_iter(names);
    names.sort();
    Ok(names)
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn no_text_moves_when_the_program_takes_over() -> Answer {
    // no picture is saved for the last two
    let windows = [
        Viewport::LAPTOP,
        Viewport::PHONE,
        Viewport { width: 700, height: 900, mobile: true },
        Viewport { width: 335, height: 640, mobile: true },
    ];
    // the top, a question, a task with its prompt, a side figure, and the end
    let places = [
        ("build-etcd", 0),
        ("build-etcd.4&lang=zh", 300),
        ("07-taken-back.4", 250),
        ("build-etcd.2&figure=2", 40),
        ("16-lease-ttl.2&lang=zh", 99_999),
    ];
    let mut visits = Vec::from_iter(places.map(|(link, px)| (link.to_string(), px)));
    let all = articles()?;
    assert!(all.len() > 30, "{all:?}");
    visits.extend(all.iter().take(sweep::size(0, all.len())).map(|it| (format!("{it}.3"), 350)));

    let site = Site::start();
    for ((link, scrolled_px), window) in visits.into_iter().zip(windows.into_iter().cycle()) {
        let browser = Browser::start().await?;
        browser.hold_program().await?;
        open(&browser, &site, window, &link).await?;
        browser.eval(&format!("scrollBy(0, {scrolled_px})")).await?;

        // the first frame of the program, and one after it has drawn the other figures nearby
        let take_over = format!(
            "(async () => {{ const before = {LOOKS}; go();
                const frame = () => new Promise(done => requestAnimationFrame(() => setTimeout(done)));
                do await frame(); while (document.querySelector('.saved'));
                const first = {LOOKS};
                for (let count = 0; count < 40; count++) await frame();
                return [before, first, {LOOKS}]; }})()"
        );
        let [before, first, later]: [Looks; 3] =
            serde_json::from_value(browser.eval(&take_over).await?)?;

        assert!(before.len() > 5, "{link}: {before:?}");
        for after in [first, later] {
            assert_eq!(before.len(), after.len(), "{link}, {window:?}: {before:?} and {after:?}");
            for (saved, live) in before.iter().zip(&after) {
                let is_in_place =
                    saved.1.iter().zip(live.1).all(|(old, new)| (old - new).abs() <= 1.0);
                assert!(
                    saved.0 == live.0 && is_in_place,
                    "{link}, {window:?}: {saved:?} becomes {live:?}"
                );
            }
        }
        browser.assert_quiet().await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_lesson_needs_at_most_120_kb_and_a_pressed_button_waits_for_the_program() -> Answer {
    let (site, browser) = (Site::below("/course/"), Browser::start().await?);
    site.set_fault(Some(Fault::Stalled("_bg.wasm")));
    browser.open_without_waiting(&format!("{}#lesson=build-etcd.2", site.url)).await?;
    browser.until(IS_SAVED).await?;
    browser.assert_in_sight("[data-section='2'] > h2", "").await?;

    let mut bytes = 0;
    for url in browser.assert_only_asks(&site.url).await? {
        let path = url.strip_prefix(&site.url).and_then(|it| it.split(['?', '#']).next());
        let name = path.filter(|it| !it.is_empty()).unwrap_or("index.html");
        if !name.ends_with("_bg.wasm") {
            bytes += gzip(&fs::read(e2e::dist().join(name))?).len();
        }
    }
    assert!((60_000..=120_000).contains(&bytes), "{bytes} bytes with gzip");

    browser.assert_no_barriers("a saved article").await?;
    let at = browser.middle_of("[data-section='2'] .go", "").await?;
    browser.click_without_waiting(at).await?;
    let filled = "getComputedStyle(document.querySelector('.go[data-pressed]')).backgroundSize";
    browser.until(&format!("/^(49|50)%/.test({filled})")).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_button_that_you_press_early_plays_when_the_program_starts() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.fast_forward().await?;
    browser.hold_program().await?;
    open(&browser, &site, Viewport::LAPTOP, "build-etcd").await?;

    // it isn't the figure that the link names
    browser
        .eval("document.querySelector('[data-section=\"2\"] .go').scrollIntoView({ block: 'end' })")
        .await?;
    let at = browser.middle_of("[data-section='2'] .go", "").await?;
    browser.click_without_waiting(at).await?;
    browser.eval("go()").await?;
    browser.until(READY).await?;

    browser.until("!!document.querySelector('.in-use[data-section=\"2\"] .go.again')").await?;
    assert_eq!(browser.eval("location.hash").await?, "#lesson=build-etcd.2");
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_question_that_you_answer_early_counts() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.fast_forward().await?;
    browser.hold_program().await?;
    open(&browser, &site, Viewport::LAPTOP, "build-etcd").await?;

    // the second press in a question changes the answer
    let presses = [(4, 0), (4, 1), (5, 0)];
    let row =
        |section| format!("document.querySelectorAll('[data-section=\"{section}\"] .choice-row')");
    for (section, choice) in presses {
        let button = format!("{}[{choice}].querySelector('button')", row(section));
        browser
            .eval(&format!("{button}.scrollIntoView({{ block: 'end' }}), {button}.click()"))
            .await?;
    }
    browser.eval("go()").await?;
    browser.until(READY).await?;

    for (section, choice) in &presses[1..] {
        browser.until(&format!("{}[{choice}].matches('.guess')", row(*section))).await?;
    }
    browser.assert_in_sight("[data-section='5'] .choice-row.guess > *", "").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_address_that_opens_no_article_shows_none() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.hold_program().await?;
    for link in ["build-etcd&hall", "build-etcd&embed", "how-etcd-works", "../en/index", "nothing"]
    {
        browser.open("about:blank").await?;
        browser.open(&format!("{}#lesson={link}", site.url)).await?;
        browser.until("!!window.go").await?;
        let requests = browser.requests().await?;
        assert!(!requests.iter().any(|it| it.contains("/lessons/")), "{link}: {requests:?}");
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_program_starts_although_the_saved_article_is_blocked() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    site.set_fault(Some(Fault::Blocked("lessons/saved")));
    browser.open(&format!("{}#lesson=build-etcd.2", site.url)).await?;
    browser.until(READY).await?;
    browser.assert_in_sight(".in-use[data-section='2'] > h2", "").await
}
