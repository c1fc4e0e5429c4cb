//! The rehearsal of an upgrade.

use e2e::{
    Browser,
    browser::Answer,
    lab::led,
    story::{choose, click},
    words::{EN, fixed_part},
};
use engine::base::MachineId;
use serde_json::json;
use thirtyfour::By;

const TITLE: &str = "document.querySelector('.say h1').textContent";

/// Runs a line as a script does, and returns its output.
async fn run(browser: &Browser, line: &str) -> Answer<String> {
    let text = browser.eval(&format!("window.lab.run({}).text", json!(line))).await?;
    Ok(text.as_str().unwrap_or_default().to_string())
}

async fn rehearse(browser: &Browser, setup: &str) -> Answer {
    choose(browser, setup).await?;
    browser.until("!!document.querySelector('.in-rehearsal .ladder')").await
}

/// Takes the suggested steps until the headline begins with these words. Time only passes through commands.
async fn follow(browser: &Browser, until: &str) -> Answer {
    for _ in 0..80 {
        browser.eval("window.lab.pause()").await?;
        if browser.eval(&format!("{TITLE}.startsWith({})", json!(until))).await? == json!(true) {
            return Ok(());
        }
        let advised = browser.eval("document.querySelector('.prompt input').placeholder").await?;
        run(browser, advised.as_str().unwrap_or_default()).await?;
    }
    panic!("the headline never said {until}")
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_cluster_goes_up_to_3_7_and_one_step_back_while_it_takes_writes() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    rehearse(&browser, EN.page.rehearse_setups[1]).await?;
    browser.eval("window.lab.pause()").await?;
    run(&browser, "request c2 load 5/s put --for=200s").await?;
    follow(&browser, &EN.versions.blocked(MachineId(1))).await?;
    browser
        .until("document.querySelector('.step.blocked').textContent.includes('too many learners')")
        .await?;
    assert_eq!(browser.driver.find_all(By::Css(".trouble .wrong")).await?.len(), 2);
    browser.assert_no_barriers("rehearsal").await?;
    browser.shots("rehearsal").await?;
    follow(&browser, &EN.versions.done("3.7.4")).await?;
    assert!(run(&browser, "downgrade enable 3.6").await?.contains("Downgrade enable success"));
    follow(&browser, fixed_part(EN.versions.next)).await?;
    browser
        .until("document.querySelector('.cluster-version').textContent.includes('downgrade')")
        .await?;
    for member in ["n1", "n2", "n3"] {
        run(&browser, &format!("endpoint health; restart {member} --version=3.6; run 1s")).await?;
    }
    run(&browser, "run 6s").await?;
    let status = run(&browser, "endpoint status -w json").await?;
    assert_eq!(status.matches(r#""version":"3.6.17""#).count(), 3, "{status}");
    assert!(!status.contains("enabled"), "the leader ends the downgrade: {status}");
    assert!(browser.driver.find_all(By::Css(".record .bad")).await?.is_empty());
    let load = run(&browser, "run until load-ended --limit=200s").await?;
    let failed = load
        .split(" failed")
        .next()
        .and_then(|before| before.rsplit(' ').next()?.parse::<u32>().ok());
    assert!(
        load.contains("1000 put") && failed.unwrap_or(0) < 5,
        "an election takes as long as 5 writes: {load}"
    );
    assert!(
        slowest_ms(&load).is_some_and(|ms| ms < 1000.0),
        "no write waits as long as an election: {load}"
    );
    browser.assert_quiet().await
}

fn slowest_ms(load: &str) -> Option<f64> {
    load.split("max ").nth(1)?.split("ms").next()?.parse().ok()
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_step_that_is_marked_in_red_fails_and_the_record_says_so() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    rehearse(&browser, EN.page.rehearse_setups[1]).await?;
    follow(&browser, &EN.versions.blocked(MachineId(1))).await?;
    browser.driver.find(By::Css(".step.blocked")).await?.click().await?;
    browser.until(&format!("{TITLE} === {:?}", EN.versions.refused(MachineId(1)))).await?;
    browser
        .until("document.querySelector('.record .bad').textContent.includes('refused to start')")
        .await?;
    click(&browser, EN.versions.end).await?;
    click(&browser, EN.page.bring_back).await?;
    browser
        .until(
            "document.querySelector('.stage [data-thing*=Trouble]').textContent.startsWith('3.')",
        )
        .await?;
    browser.assert_quiet().await
}
