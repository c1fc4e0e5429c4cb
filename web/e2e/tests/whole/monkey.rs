//! Random clicks, drags and commands on all levels never break the page or freeze its clock. The seed fixes the choices; how far the cluster's clock gets
//! between two of them depends on the machine. `cargo xtask monkey` runs this for longer.

use e2e::{
    browser::Answer,
    lab::led,
    level::{PARTS, TOOLS},
};
use serde_json::Value;
use std::{
    collections::BTreeSet,
    time::{Duration, Instant},
};

fn setting(name: &str, default: u64) -> u64 {
    std::env::var(name).map_or(default, |text| text.parse().expect("a whole number"))
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn random_use_never_breaks_the_page() -> Answer {
    let seed = setting("MONKEY_SEED", 1);
    // the sample ends as soon as it has made its steps
    let time = Duration::from_secs(60 * setting("MONKEY_MINUTES", sweep::size(0, 1)));
    let (_site, browser) = led(5, 7).await?;
    let parts = PARTS.iter().map(|part| format!("inside=n1.{part}"));
    let tools = TOOLS.iter().map(|tool| format!("tool={tool}"));
    let others = [
        "",
        "view=rows",
        "story=partition.3",
        "inside=n1",
        "panes=lanes.terminal",
        "hall",
        "tour=4",
        "story=get.n1.2",
    ]
    .map(String::from);
    let levels = Value::from_iter(parts.chain(tools).chain(others));
    browser
        .eval(&format!("window.step = ({})({seed}), 0", include_str!("../../src/monkey.js")))
        .await?;
    let (start, mut done, mut seen) = (Instant::now(), Vec::new(), BTreeSet::new());
    // a slow machine takes longer, and doesn't test less
    let has_dragged = async || browser.eval("Object.keys(window.drags).length === 4").await;
    while start.elapsed() < time
        || done.len() < STEPS_MIN
        || done.len() < 5 * STEPS_MIN && (seen.len() < LEVELS || has_dragged().await? == false)
    {
        let did = browser.eval(&format!("window.step({levels})")).await;
        done.push(format!("{did:?}"));
        let broken = browser
            .eval("document.querySelector('#broken:not([hidden])')?.innerText ?? ''")
            .await?;
        let last = || done[done.len().saturating_sub(30)..].join("\n");
        if did.is_err() || broken != "" {
            let run = browser.eval("document.querySelector('#broken textarea').value").await?;
            panic!("seed {seed}, step {}: {broken}\n{}\n{run}", done.len(), last());
        }
        browser.assert_no_freeze().await?;
        let level = browser
            .eval("document.querySelector('.page').className.match(/at-\\w+/)?.[0] ?? null")
            .await?;
        // an article has no level of its own
        seen.extend(level.as_str().map(String::from));
    }
    println!(
        "monkey: {} steps with seed {seed}, drags: {}",
        done.len(),
        browser.eval("window.drags").await?
    );
    assert_eq!(has_dragged().await?, true, "a drag has ended in each way");
    assert_eq!(
        seen.len(),
        LEVELS,
        "the ring, the rows, the lanes, a member, a part, the programs and a tool: {seen:?}"
    );
    browser.assert_quiet().await
}

const STEPS_MIN: usize = 300;
const LEVELS: usize = 7;
