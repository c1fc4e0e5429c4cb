//! A visitor who is faster than their machine gets what they asked for.

use e2e::{
    Browser, Viewport,
    browser::Answer,
    lab::{led, run},
};
use serde_json::json;
use thirtyfour::Key;

/// Makes every timer late, as it is while a browser has input to deliver. A driver waits for each
/// event to be handled, so it would otherwise leave the page more time than a hand does.
const LATE_TIMERS: &str = "{
    const real = setTimeout;
    window.setTimeout = (call, ms) => real(call, Math.max(ms ?? 0, 400));
}";

async fn click_without_waiting(browser: &Browser, [x, y]: [i64; 2]) -> Answer {
    for kind in ["mousePressed", "mouseReleased"] {
        let event = json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": 1 });
        browser.cdp("Input.dispatchMouseEvent", event).await?;
    }
    Ok(())
}

async fn type_without_waiting(browser: &Browser, keys: &str) -> Answer {
    browser.driver.action_chain().send_keys(keys).perform().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn clicks_and_keys_need_no_pause_on_a_slow_machine() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    browser.viewport(Viewport::LAPTOP).await?;
    run(&browser, "put a 1; run 300ms").await?;
    let delete = browser.middle_of(".verbs button", "del").await?;
    let get = browser.middle_of(".verbs button", "get").await?;
    let send = browser.middle_of(".prompt .run", "").await?;
    browser.eval(LATE_TIMERS).await?;
    browser.slow_down(6).await?;
    browser.eval("window.lab.play()").await?;

    for place in [delete, get, send] {
        click_without_waiting(&browser, place).await?;
    }

    // opens and closes a dialog, goes to the prompt, and types two lines
    let [escape, enter] = [Key::Escape, Key::Enter].map(|key| key.value());
    type_without_waiting(&browser, &format!("?{escape}/put b 2{enter}put c 3{enter}")).await?;

    // the search's field has the first letter, although the lessons aren't loaded yet
    browser.eval("document.querySelector('.to-learn').click()").await?;
    type_without_waiting(&browser, "/lease").await?;

    run(&browser, "run 1s").await?;
    let requests = r"window.lab.text().match(/\b(put|get|del) [a-z]\b/g)";
    assert_eq!(browser.eval(requests).await?, json!(["put a", "get a", "put b", "put c"]));
    assert_eq!(browser.eval("document.querySelector('.learn .seek').value").await?, "lease");
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_result_that_arrives_by_itself_leaves_the_focus_in_an_open_menu() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    browser.act("location.hash = 'lesson=build-etcd.2'").await?;
    browser.point_and_click(".in-use .choice-row > button", "").await?;
    browser.point_and_click("header.top .menu > summary", "").await?;

    browser.sees(".choice-row.true > *", "").await?;
    browser.assert_focus(".menu[open] button").await
}
