//! The page while a browser translates it: nothing breaks, and no old words stay.

use e2e::{
    Browser, Site, Viewport,
    browser::Answer,
    lab::run,
    level::{PARTS, TOOLS, show},
    visitor::arrive,
    words::{EN, fixed_part},
};
use engine::base::MachineId;
use serde_json::json;

/// No lesson or example needs more presses.
const PRESSES_MAX: usize = 120;

async fn translated(fragment: &str) -> Answer<(Site, Browser)> {
    let (site, browser) = arrive(Viewport::DESKTOP, fragment).await?;
    let translator = include_str!("../../src/translator.js");
    browser.eval(&format!("void (window.staleTexts = ({translator})())")).await?;
    Ok((site, browser))
}

async fn assert_fresh(browser: &Browser) -> Answer {
    let state = "[document.querySelector('.panic pre')?.textContent ?? '', staleTexts()]";
    assert_eq!(browser.eval(state).await?, json!(["", []]));
    browser.until("!!document.querySelector('#app font')").await
}

/// Goes on until a condition holds, and checks the page after each step.
async fn go_on_until(browser: &Browser, is_over: &str, step: impl AsyncFn() -> Answer) -> Answer {
    for _ in 0..PRESSES_MAX {
        step().await?;
        assert_fresh(browser).await?;
        if browser.eval(is_over).await? == true {
            return browser.assert_quiet().await;
        }
    }
    panic!("never true: {is_over}");
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn lessons_and_examples_run_to_their_end() -> Answer {
    for (start, element, name) in [
        ("#lesson=01-three-machines.1&hall", ".lesson h2", "lesson="),
        ("#lesson=12-a-put.1&hall", ".lesson h2", "lesson="),
        ("#story=put.n1.1", ".story", "story=put."),
    ] {
        let (_site, browser) = translated(start).await?;
        browser.sees(element, "").await?;
        let is_over = format!("!location.hash.includes('{name}')");
        go_on_until(&browser, &is_over, async || browser.press("PageDown").await).await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_article_is_read_to_its_end() -> Answer {
    let (_site, browser) = translated("#lesson=01-three-machines.1").await?;
    for number in 1..=6 {
        let section = browser.scroll_to_section(number).await?;
        browser.point_and_click(&format!("{section} :is(.go, figcaption)"), "").await?;
        browser.act("document.querySelector('.in-use .choice-row button')?.click()").await?;
        browser.slide_to_end().await?;
        assert_fresh(&browser).await?;
    }
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_example_runs_to_its_end() -> Answer {
    let (_site, browser) = translated("#tour=1").await?;
    browser.sees(".example-turn .forward", "").await?;
    let press = async || {
        browser.eval("document.querySelector('.example-turn .forward')?.click()").await.map(drop)
    };
    go_on_until(&browser, "!document.querySelector('.example-turn')", press).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_headline_the_close_ups_and_the_tools_follow_the_cluster() -> Answer {
    let (_site, browser) = translated("").await?;
    run(&browser, "run until leader; put a 1").await?;
    browser.sees(".say h1 font", fixed_part(EN.outcome.written)).await?;
    run(&browser, "crash n5").await?;
    browser.sees(".try font", &EN.headline.try_restart(MachineId(5))).await?;

    browser.eval("window.lab.pause()").await?;
    for name in PARTS.into_iter().chain(TOOLS) {
        show(&browser, name).await?;
        run(&browser, &format!("put {name} 1; lease grant 60; c2: watch {name}; run 1s")).await?;
        assert_fresh(&browser).await?;
    }
    browser.assert_quiet().await
}
