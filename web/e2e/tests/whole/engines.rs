//! The page in Firefox and in WebKitGTK: the first screen, one story, a GIF, and the same digests as natively.

use e2e::{Browser, Engine, Site, browser::Answer, hand::thing, lab, sight::PROJECTOR, story};
use serde_json::Value;
use std::{fs, time::Duration};

/// True when a leader is elected, all five members are drawn, and nothing reports a failure.
const FIRST_SCREEN: &str = "window.lab?.state().members.some(member => member.role === 'leader')
    && document.querySelectorAll('.member').length === 5
    && !document.querySelector('.panic, #boot, #boot-failed')";

/// WebKit takes this long to start the single file on a busy machine.
const SLOW_START: Duration = Duration::from_secs(60);

#[tokio::test]
#[ignore = "needs dist/ and a Firefox: cargo xtask test"]
async fn the_page_works_in_firefox() -> Answer {
    works_in(Engine::Firefox, "firefox").await
}

#[tokio::test]
#[ignore = "needs dist/ and WebKitGTK: cargo xtask test"]
async fn the_page_works_in_webkitgtk() -> Answer {
    works_in(Engine::WebKit, "webkitgtk").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn scenarios_have_the_same_digests_in_chromium() -> Answer {
    let (_site, browser) = lab::led(5, 7).await?;
    check_scenario_digests(&browser).await
}

#[tokio::test]
#[ignore = "needs dist/ and WebKitGTK: cargo xtask test"]
async fn drags_hit_their_target_on_a_projector_in_webkitgtk() -> Answer {
    let (site, browser) = (Site::heard(), Browser::start_engine(Engine::WebKit).await?);
    browser.viewport(PROJECTOR.0).await?;
    lab::lead(&browser, &site, 5, 7).await?;
    assert_eq!(browser.eval("`${innerWidth}×${innerHeight}`").await?, "1920×1080");
    lab::run(&browser, "put a 1; partition n1 n2 | n3 n4 n5").await?;

    let drag = async |from: &str, to: &str| {
        let [x, y] = browser.resting_place(&thing(from), "").await?;
        let [to_x, to_y] = browser.resting_place(&thing(to), "").await?;
        let held = browser.driver.action_chain().move_to(x, y).click_and_hold();
        held.move_to(to_x, to_y).release().perform().await
    };
    for (address, member) in [("", "n4"), ("view=rows", "n2"), ("view=rows&hall", "n5")] {
        browser.eval(&format!("location.hash = '{address}'")).await?;
        drag("Grip(Plug)", &format!("{member}/Member")).await?;
        browser
            .until(&format!(
                "document.querySelector('.prompt input').placeholder.endsWith('--endpoints={member}')"
            ))
            .await?;
    }
    drag("n3/Member", "n1/Member").await?;
    browser.until("window.lab.text().includes('partition n1 n2 n3 | n4 n5')").await
}

#[tokio::test]
#[ignore = "needs dist/ and WebKitGTK: cargo xtask test"]
async fn a_window_that_is_resized_twice_in_a_row_has_the_second_size_in_webkitgtk() -> Answer {
    let browser = Browser::start_engine(Engine::WebKit).await?;
    for _ in 0..50 {
        browser.viewport(e2e::Viewport::DESKTOP).await?;
        browser.viewport(PROJECTOR.0).await?;
        browser.until("innerWidth === 1920 && innerHeight === 1080").await?;
    }
    Ok(())
}

async fn works_in(engine: Engine, name: &str) -> Answer {
    let (site, browser) = (Site::heard(), Browser::start_engine(engine).await?);
    browser.open(&site.url).await?;
    browser.until(FIRST_SCREEN).await?;
    browser.shot(&format!("first-screen-{name}")).await?;
    browser.assert_quiet().await?;
    lab::lead(&browser, &site, 5, 7).await?;
    story::lost_write(&browser, name).await?;
    check_scenario_digests(&browser).await?;
    browser.assert_quiet().await?;
    browser.open(&e2e::single_file()).await?;
    if engine == Engine::WebKit {
        browser.until_within(lab::READY, SLOW_START).await?;
    }
    browser.until(lab::READY).await?;
    lab::run(&browser, "run until leader").await?;
    browser.until(FIRST_SCREEN).await?;
    e2e::export::check_gif_of_step(&browser).await
}

/// Runs the scripts whose digests `engine/tests/digests.rs` checks natively. The results must be the same.
async fn check_scenario_digests(browser: &Browser) -> Answer {
    let mut seen = 0;
    for entry in fs::read_dir(e2e::root().join("engine/tests/scenarios"))? {
        let script = entry?.path();
        if script.extension().is_none_or(|end| end != "txt") {
            continue;
        }
        let lines = fs::read_to_string(&script)?;
        let lines = Value::from(lines.lines().collect::<Vec<_>>());
        let run = format!("{lines}.forEach(line => window.lab.run(line)), window.lab.digest()");
        let list = fs::read_to_string(script.with_extension("digest"))?;
        assert_eq!(browser.eval(&run).await?, list.trim(), "{script:?}");
        seen += 1;
    }
    assert_eq!(seen, 5, "each scenario was run");
    Ok(())
}
