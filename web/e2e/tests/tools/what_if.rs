//! Branches, comparisons, odds, smallest failures, histories and breakpoints.

use e2e::{
    Browser,
    browser::Answer,
    lab::{READY, led, run},
    level::{show, why},
    story::{click, type_line},
    words::{EN, fixed_part},
};
use serde_json::json;
use std::time::Duration;

/// Waits until an element has this text. Studies take a while on a busy machine.
async fn until_text(browser: &Browser, selector: &str, text: &str) -> Answer {
    let found = format!(
        "!!document.querySelector({})?.textContent.includes({})",
        json!(selector),
        json!(text)
    );
    browser.until_within(&found, Duration::from_secs(120)).await
}

async fn press(browser: &Browser, selector: &str) -> Answer {
    browser.until(&format!("!!document.querySelector({})", json!(selector))).await?;
    browser.eval(&format!("document.querySelector({}).click()", json!(selector))).await.map(drop)
}

const ANSWER: &str = ".say h1";
const WRITE: &str = "request c2 put color red";

/// Plays a story, asks when its outcome was decided, and returns the curve.
async fn curve(browser: &Browser, flags: &str, story: &str, outcome: &str) -> Answer<Vec<u64>> {
    run(browser, &format!("cluster {flags} --seed=7 --client-latency=10ms..10ms; run until leader; run 1s; {story}")).await?;
    type_line(browser, &format!("decided {outcome}")).await?;
    until_text(browser, ANSWER, fixed_part(EN.what_if.decided)).await?;
    let path = browser.eval("document.querySelector('.curve path').getAttribute('d')").await?;
    let heights = path
        .as_str()
        .unwrap_or_default()
        .split(' ')
        .skip(1)
        .filter_map(|step| step.split('h').next()?.parse::<u64>().ok());
    Ok(heights.map(|y| 100 - y).collect())
}

fn assert_one_jump(curve: &[u64], end: u64) {
    let jumps = curve.windows(2).filter(|pair| pair[0].abs_diff(pair[1]) > 10).count();
    assert!(jumps == 1 && curve.last() == Some(&end), "{curve:?}");
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_write_is_safe_once_a_follower_has_it_and_the_jump_shows_a_run_that_loses_it() -> Answer {
    let (site, browser) = led(3, 7).await?;
    let story = format!("{WRITE} --endpoints=n1; run 27ms; isolate n1; run 4s; heal; run 2s");
    assert_one_jump(&curve(&browser, "3", &story, "key color = red").await?, 100);
    until_text(&browser, ".study b", "n2: ").await?;
    browser.assert_no_barriers("the odds").await?;
    browser.shots("odds").await?;
    press(&browser, ".curve .jump").await?;
    until_text(&browser, ".difference", EN.what_if.only_in[0]).await?;
    until_text(&browser, ".difference", "n2: ").await?;
    assert_eq!(browser.eval("document.querySelectorAll('.twin .member').length").await?, 3);
    let fits = "[...document.querySelectorAll('.canvas')].every(it => Math.abs(it.clientWidth - it.firstChild.clientWidth) < 3)";
    browser.until(fits).await?;
    browser.assert_no_barriers("two runs").await?;
    browser.shots("two-runs").await?;
    run(&browser, "branch 2; expect key color gone; branch 1; expect key color = red").await?;
    browser.assert_only_asks(&site.url).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn acting_in_the_past_keeps_the_future_and_a_click_brings_it_back() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "put a 1; run 1s").await?;
    let digest = browser.eval("window.lab.digest()").await?;
    run(&browser, "seek 1700ms").await?;
    type_line(&browser, "crash n2").await?;
    until_text(&browser, ".branch[aria-current]", "2 crash n2").await?;
    run(&browser, "run 1s").await?;
    press(&browser, ".branches summary").await?;
    press(&browser, ".branches .compare").await?;
    until_text(&browser, ".difference", EN.what_if.only_in[0]).await?;
    press(&browser, ".branch").await?;
    until_text(&browser, ".side.second", "2 crash n2").await?;
    assert_eq!(browser.eval("window.lab.digest()").await?, digest);
    click(&browser, EN.what_if.end_comparison).await?;
    browser.until("!document.querySelector('.twin')").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_study_can_be_cancelled_and_a_bar_opens_one_of_its_runs() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    type_line(&browser, "odds 10000 --for=1h leader").await?;
    until_text(&browser, ANSWER, "Trying other seeds").await?;
    click(&browser, EN.what_if.cancel).await?;
    type_line(&browser, "odds 40 --do=\"crash leader\" until leader").await?;
    until_text(&browser, ANSWER, "Half of the runs take at most 1.").await?;
    until_text(&browser, "#terminal", "median").await?;
    browser.assert_no_barriers("a histogram").await?;
    browser.shots("histogram").await?;
    press(&browser, ".bars button").await?;
    until_text(&browser, ".branch[aria-current]", "2 reseed").await?;
    run(&browser, "expect role n4 down; expect leader; expect term > 2").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_single_file_has_workers_and_a_page_without_them_gets_the_same_answer() -> Answer {
    let browser = Browser::start().await?;
    let file = e2e::single_file();
    let counted = "window.answers = 0; window.Worker = class extends Worker { \
        constructor(url) { super(url); this.addEventListener('message', (event) => window.answers += !!event.data) } }; 0";
    let mut results = Vec::new();
    for (workers, answers) in
        [(counted, 3), ("window.answers = 0; window.Worker = undefined; 0", 0)]
    {
        browser.open("about:blank").await?;
        browser.open(&file).await?;
        browser.until(READY).await?;
        browser.eval(&format!("window.lab.pause(); {workers}")).await?;
        run(&browser, "cluster 3 --seed=7; run until leader; crash n1").await?;
        type_line(&browser, "odds 30 --for=5s leader n2").await?;
        until_text(&browser, ANSWER, fixed_part(EN.what_if.share)).await?;
        assert_eq!(browser.eval("window.answers").await?, answers);
        results.push(browser.eval("document.querySelector('.bars').textContent").await?);
    }
    assert_eq!(results[0], results[1]);
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_smallest_failure_opens_from_its_link_and_a_stale_read_has_no_order() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    type_line(&browser, "soak --rule read-index=off").await?;
    until_text(&browser, ANSWER, "of 200 random runs broke a rule").await?;
    press(&browser, "a.smallest").await?;
    browser.until("window.lab.state().violations[0]?.property === 'linearizable reads'").await?;
    run(
        &browser,
        "cluster 3 --seed=7; run until leader; put a 1; run 1s; isolate n3; put a 2 --endpoints=n1",
    )
    .await?;
    run(&browser, "get a --endpoints=n3 --consistency=s").await?;
    show(&browser, "history").await?;
    until_text(&browser, ".verdict", EN.what_if.not_linearizable).await?;
    browser.assert_no_barriers("a history").await?;
    run(&browser, "cluster 3; run until leader; load 20/s mix --keys=1 --clients=3 --for=1s")
        .await?;
    until_text(&browser, ".verdict b", EN.what_if.linearizable).await?;
    assert_eq!(browser.eval("document.querySelectorAll('.history .instant').length").await?, 12);
    browser.shots("history").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_why_panel_and_the_journal_set_breakpoints_that_stop_the_clock() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    browser.fast_forward().await?;
    run(&browser, "crash n1; run until became-leader").await?;
    why(&browser).await?;
    press(&browser, ".stop-at[title^='breakpoint happened became-leader']").await?;
    show(&browser, "journal").await?;
    browser
        .driver
        .find(thirtyfour::By::Id("journal-text"))
        .await?
        .send_keys("became pre-candidate")
        .await?;
    press(&browser, ".stop-at[title='breakpoint logged became pre-candidate']").await?;
    run(&browser, "seek 2500ms").await?;
    for stop in ["logged became pre-candidate", "happened became-leader"] {
        browser.eval("window.lab.play()").await?;
        until_text(&browser, "#terminal", &format!("stopped at the breakpoint {stop}")).await?;
        browser.until("!window.lab.state().playing").await?;
        run(&browser, "breakpoint off").await?;
        run(&browser, "breakpoint happened became-leader").await?;
    }
    browser.assert_quiet().await
}
