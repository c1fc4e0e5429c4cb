//! The first screen, before the program runs.

use e2e::{
    Browser, Scheme, Site, Viewport,
    browser::Answer,
    first_screen::{self, LANGUAGES},
    hand::Hand,
    lab::READY,
    site::{Fault, gzip},
};
use serde_json::{Value, json};
use std::fs;

const HAS_RING: &str =
    "[...document.querySelectorAll('.scene [data-member]')].some(it => it.checkVisibility())";

/// The words and the boxes of all that stays in its place.
const LOOKS: &str = "[...document.querySelectorAll(`header.top > :not(.skip), .say h1, .say .more, .prompt, .run, .door, .canvas,
        .is-network, [data-member] > :first-child`)]
    .filter(it => it.checkVisibility()).map(it => {
        const { x, y, width, height } = it.getBoundingClientRect();
        return [it.matches('h1, .more, .door') ? it.textContent : '', [x, y, width, height]];
    })";

/// What a ring consists of. Where its labels are depends on this machine's typeface.
const PARTS: &str = "html => [...new DOMParser().parseFromString(html, 'text/html').querySelectorAll('g > g')].map(it =>
    [it.classList.value, it.textContent, it.querySelector('path') && it.getAttribute('transform'), it.querySelector('path')?.outerHTML])";

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_saved_screen_is_the_pages_own() -> Answer {
    const REMEDY: &str = "the first screen has changed: run `cargo xtask picture`";
    let site = Site::start();
    let file = fs::read_to_string(first_screen::file())?;
    for (language, saved) in LANGUAGES.into_iter().zip(file.split("\n\n")) {
        let browser = Browser::start_frozen(language).await?;
        browser.visit(&site, first_screen::WINDOWS[0]).await?;
        let live = browser.first_screen().await?;

        let lines = Vec::from_iter(saved.lines());
        let [before, ring, .., after] = lines[..] else { panic!("{REMEDY}") };
        assert_eq!(format!("{before}{{rings}}{after}"), live.frame, "{REMEDY}");
        let parts = async |ring: &str| browser.eval(&format!("({PARTS})({})", json!(ring))).await;
        assert_eq!(parts(ring).await?, parts(&live.ring).await?, "{REMEDY}");
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn nothing_jumps_when_the_program_takes_over() -> Answer {
    let site = Site::start();
    // no ring is saved for the last two
    let windows = [
        Viewport::LAPTOP,
        Viewport::PHONE,
        Viewport { width: 1700, height: 760, mobile: false },
        Viewport { width: 700, height: 420, mobile: true },
    ];
    for (window, language) in windows.into_iter().zip(["en", "zh", "zh", "en"]) {
        let browser = Browser::start_frozen(language).await?;
        browser.hold_program().await?;
        browser.visit(&site, window).await?;
        browser.until("!!window.go").await?;

        // The saved ring has to be there in each frame, until the one in which the program's ring begins to glide.
        let take_over = format!(
            "(async () => {{ const before = {LOOKS}; go();
                do await new Promise(done => requestAnimationFrame(() => setTimeout(done))); while (!window.lab && {HAS_RING});
                for (const glide of document.getAnimations().filter(it => it.effect.target.matches('.scene > g'))) glide.currentTime = 0;
                return [before, {LOOKS}]; }})()"
        );
        let [before, after]: [Vec<(String, [f64; 4])>; 2] =
            serde_json::from_value(browser.eval(&take_over).await?)?;

        assert!(before.len() > 15, "{before:?}");
        assert_eq!(before.len(), after.len(), "{window:?}: {before:?} and {after:?}");
        for (saved, live) in before.iter().zip(&after) {
            let is_in_place = saved.1.iter().zip(live.1).all(|(old, new)| (old - new).abs() < 1.0);
            assert!(saved.0 == live.0 && is_in_place, "{window:?}: {saved:?} becomes {live:?}");
        }
        browser.assert_quiet().await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_ring_needs_at_most_100_kb_and_run_shows_the_progress() -> Answer {
    let (site, browser) = (Site::below("/course/"), Browser::start().await?);
    site.set_fault(Some(Fault::Stalled("_bg.wasm")));
    browser.open(&site.url).await?;
    browser.until(HAS_RING).await?;
    browser.until("/^(49|50)%$/.test(document.querySelector('.shown .percent').innerText)").await?;

    let mut bytes = 0;
    for url in browser.assert_only_asks(&site.url).await? {
        let name = url.strip_prefix(&site.url).filter(|it| !it.is_empty()).unwrap_or("index.html");
        if !name.ends_with("_bg.wasm") {
            bytes += gzip(&fs::read(e2e::dist().join(name))?).len();
        }
    }
    assert!((20_000..=100_000).contains(&bytes), "{bytes} bytes with gzip");

    browser.assert_no_barriers("the saved first screen").await?;
    browser.point_and_click(".door", "first lesson").await?;
    browser.until("location.hash === '#lesson=build-etcd'").await?;
    browser.until("!!document.querySelector('.saved figure svg')").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_address_that_opens_something_else_shows_no_ring() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.hold_program().await?;
    for (fragment, has_ring) in [
        ("", true),
        ("#lang=zh", true),
        ("#lesson=two-minutes.2", false),
        ("#view=rows&lang=zh", false),
        ("#embed", false),
        ("#s=torn", false),
    ] {
        browser.open("about:blank").await?;
        browser.open(&format!("{}{fragment}", site.url)).await?;
        browser.until("!!window.go").await?;
        assert_eq!(browser.eval(HAS_RING).await?, has_ring, "{fragment}");
    }
    browser.sees("#boot a", "Read the lessons").await?;

    // a reload brings back your own cluster
    browser.visit(&site, Viewport::LAPTOP).await?;
    browser.until("!!window.go && (go(), true)").await?;
    browser.until(READY).await?;
    browser.eval("window.lab.run('cluster 3')").await?;
    browser.driver.refresh().await?;
    browser.until("!!window.go").await?;
    assert_eq!(browser.eval(HAS_RING).await?, false);
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_saved_screen_has_the_language_and_the_theme_that_you_chose() -> Answer {
    const CHOICES: &str =
        "[document.querySelector('.page.shown, #app > .page').querySelector('.say h1').textContent,
        getComputedStyle(document.body).backgroundColor]";
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.prefers(Scheme::Light, true).await?;
    browser.open(&site.url).await?;
    browser.until(READY).await?;
    let usual = browser.eval(CHOICES).await?;
    let choose = "Object.assign(localStorage, { 'etcdscope-language': 'zh', 'etcdscope-theme': 'dark' }), true";
    browser.eval(choose).await?;

    browser.hold_program().await?;
    browser.visit(&site, Viewport::LAPTOP).await?;
    browser.until("!!window.go").await?;
    let saved: Value = browser.eval(CHOICES).await?;
    browser.assert_no_barriers("the saved first screen, in the dark").await?;
    browser.eval("go()").await?;
    browser.until(READY).await?;

    assert_eq!(saved, browser.eval(CHOICES).await?);
    assert!(saved[0] != usual[0] && saved[1] != usual[1], "{saved}");
    Ok(())
}

const PROMPT_TEXT: &str =
    "[...document.querySelectorAll('.prompt input')].find(it => it.checkVisibility()).value";

/// Opens the saved screen, whose program waits for [`start_program`].
async fn open_saved_screen() -> Answer<(Site, Browser)> {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.fast_forward().await?;
    browser.hold_program().await?;
    browser.visit(&site, Viewport::LAPTOP).await?;
    browser.until("!!window.go").await?;
    Ok((site, browser))
}

async fn start_program(browser: &Browser) -> Answer {
    browser.eval("go()").await?;
    browser.until(READY).await?;
    browser.drawn().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_command_that_you_begin_in_the_saved_screen_goes_on_at_its_cursor() -> Answer {
    let (_site, browser) = open_saved_screen().await?;
    browser.point_and_click(".prompt input", "").await?;
    browser.type_text("put a1").await?;
    browser.press("ArrowLeft").await?;

    start_program(&browser).await?;
    browser.type_text("s ").await?;
    assert_eq!(browser.eval(PROMPT_TEXT).await?, "put as 1");
    browser.press("Enter").await?;
    browser.sees(".lines .output", "OK").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn lines_that_you_enter_in_the_saved_screen_run_when_the_program_starts() -> Answer {
    let (_site, browser) = open_saved_screen().await?;
    browser.point_and_click(".run", "").await?;
    browser.type_text("put a 1").await?;
    for _ in 0..2 {
        browser.press("Enter").await?;
    }
    browser.type_text("get").await?;
    assert_eq!(browser.eval(PROMPT_TEXT).await?, "put pet dog␊put a 1␊get");

    start_program(&browser).await?;
    assert_eq!(browser.eval(PROMPT_TEXT).await?, "get");
    browser.until("window.lab.state().members.every(it => it.revision === 4)").await?;
    browser.type_text(" a").await?;
    browser.press("Enter").await?;
    browser.sees(".lines .output", "a\n1").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_focus_stays_on_its_control_when_the_program_takes_over() -> Answer {
    let (_site, browser) = open_saved_screen().await?;
    browser.tab_to(".door", "first lesson").await?;
    start_program(&browser).await?;
    browser.assert_focus(".door.primary").await?;
    browser.press("Enter").await?;
    browser.sees(".lesson h2", "").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_language_that_you_choose_in_the_saved_screen_is_remembered() -> Answer {
    let (site, browser) = open_saved_screen().await?;
    browser.type_text("status").await?;
    browser.tap(Hand::Mouse, ".language", "").await?;
    browser.sees(".page:lang(zh)", "").await?;
    assert_eq!(browser.eval(PROMPT_TEXT).await?, "status");

    browser.visit(&site, Viewport::LAPTOP).await?;
    browser.until("!!window.go").await?;
    start_program(&browser).await?;
    assert_eq!(browser.eval("document.documentElement.lang").await?, "zh-Hans");
    Ok(())
}
