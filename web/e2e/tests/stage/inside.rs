//! The inside of a member and the work of clients, in a real browser: the story of a write, jobs and metrics.

use e2e::{
    Browser,
    browser::Answer,
    lab::{led, run},
    level::{go_to_step, last_step, show, tap},
    words::EN,
};
use serde_json::Value;
use thirtyfour::By;

async fn moment(browser: &Browser) -> Answer<Value> {
    browser.eval("window.lab.state().moment").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_write_is_followed_on_the_map_of_the_member() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "put greeting hello").await?;
    tap(&browser, ".see-inside").await?;
    browser.until("document.querySelector('.story')?.dataset.steps > 8").await?;
    // the write has reached the database; a step goes to that moment
    last_step(&browser).await?;
    let rows = "document.querySelectorAll('[data-open] [data-thing$=\"Row(2)\"]').length";
    browser.until(&format!("{rows} === 1")).await?;
    browser.shots("write-story").await?;
    let last = moment(&browser).await?;
    go_to_step(&browser, 1).await?;
    browser.until(&format!("window.lab.state().moment < {last} && {rows} === 0")).await?;
    browser.assert_quiet().await
}

/// Opens a log with several segments, and lets the power fail at one of etcd's failpoints, chosen in the dialog.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn segments_can_be_inspected_and_power_can_fail_before_a_sync() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "cluster 3 --seed=7 --segment-size-bytes=2000 --snapshot-count=20 --max-wals=3")
        .await?;
    run(&browser, "run until leader").await?;
    run(&browser, "load 20/s put --for=4s").await?;
    run(&browser, "run 5s").await?;
    show(&browser, "wal").await?;
    browser
        .until("document.querySelector('.part-picture').textContent.match(/deleted.*released/)?.length === 1")
        .await?;
    browser.shots("wal-segments").await?;
    // only the newest segment has records that aren't on the disk yet
    tap(&browser, ".part-picture [role=button]").await?;
    browser.until("!document.querySelector('.part-picture .is-dashed')").await?;
    e2e::story::choose(&browser, EN.page.disks).await?;
    browser.until("document.querySelectorAll('.rule-list button').length > 20").await?;
    browser.shots("disks").await?;
    let point = "[...document.querySelectorAll('.rule-list button')]\
                 .find(b => b.innerText === 'walBeforeSync')";
    browser.eval(&format!("{point}.click()")).await?;
    run(&browser, "request c2 put last one").await?;
    run(&browser, "run 1s").await?;
    // the bits of a stopped member can be flipped
    browser.until("/Flip a bit/.test(document.querySelector('.dialog').innerText)").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_client_gets_work_and_the_metrics_show_it() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    show(&browser, "programs").await?;
    browser.point_and_click("[data-picker=client]", "").await?;
    browser.point_and_click(".popover button", "writes").await?;
    run(&browser, "run 5s").await?;
    browser
        .until("/\\d\\d of 600 sent/.test(document.querySelector('.programs').textContent)")
        .await?;
    // a stopped client sends nothing more
    browser.point_and_click(".programs [aria-label*=c2]", "").await?;
    browser.point_and_click(".popover button", EN.stage.pause).await?;
    browser.sees(".programs svg", EN.stage.paused).await?;
    let sent = "document.querySelector('.programs').textContent.match(/\\d+ of 600 sent/)[0]";
    let sent_before = browser.eval(sent).await?;
    browser.shots("clients").await?;
    run(&browser, "run 3s").await?;
    assert_eq!(browser.eval(sent).await?, sent_before);
    show(&browser, "metrics").await?;
    browser.until("document.querySelectorAll('.plot canvas').length === 8").await?;
    let drawn = "(() => { const all = [...document.querySelectorAll('.plot canvas')]; \
         return all.every(one => one.getContext('2d').getImageData(0, 0, one.width, one.height) \
         .data.some(byte => byte > 0)); })()";
    browser.until(drawn).await?;
    let is_sharp = "[...document.querySelectorAll('.plot canvas')].every(it => it.width >= 2 * it.clientWidth)";
    browser.until(is_sharp).await?;
    browser.shots("metrics").await?;
    let before = moment(&browser).await?;
    let place = browser.driver.find(By::Css(".plot")).await?;
    place.click().await?;
    browser.until(&format!("window.lab.state().moment < {before}")).await?;
    browser.assert_quiet().await
}
