//! A newcomer's first minutes, with a running clock. No step is skipped, and nothing but the pointer and the keys changes the page.

use e2e::{Browser, Viewport, browser::Answer, sight::HALL, story::type_line, visitor::arrive};
use std::collections::BTreeSet;

const ANSWER: &str = ".terminal .line.output";

async fn assert_time_passes(browser: &Browser) -> Answer {
    let moment = browser.eval("window.lab.state().moment").await?;
    browser
        .until(&format!("window.lab.state().playing && window.lab.state().moment > {moment} + 10"))
        .await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_first_visit_goes_inside_and_back_and_survives_the_browsers_buttons() -> Answer {
    for viewport in [Viewport::LAPTOP, Viewport::PHONE] {
        let (_site, browser) = arrive(viewport, "").await?;
        let run_button = browser.middle_of(".prompt .run", "").await?;
        browser.sees(".say h1", "elected a leader").await?;
        browser.point_and_click(".prompt .run", "").await?;
        browser.sees(ANSWER, "OK").await?;
        browser.point_and_click(".see-inside", "").await?;
        browser.sees(".story-steps", "Key index and batch").await?;
        browser.point_and_click(".story button", "Next step").await?;
        browser.point_and_click(".views button", "Ring").await?;
        assert_time_passes(&browser).await?;
        assert_eq!(browser.middle_of(".prompt .run", "").await?, run_button, "{viewport:?}");

        browser.point_and_click(".prompt .run", "").await?;
        browser.sees(ANSWER, "cat").await?;
        browser.point_and_click(".see-inside", "").await?;
        browser.sees(".story", "").await?;
        browser.reload().await?;
        browser.sees(".at-member:has(.story) .prompt input[placeholder='get pet']", "").await?;
        browser.driver.back().await?;
        browser.sees(&format!(".at-cluster {ANSWER}"), "cat").await?;
        assert_time_passes(&browser).await?;
        browser.driver.forward().await?;
        browser.sees(".story", "").await?;
        browser.press("Escape").await?;
        browser.sees(".at-cluster:not(.in-story)", "").await?;
        assert_time_passes(&browser).await?;
        let actions =
            "window.lab.text().match(/^@.*/gm).map(it => it.split(' ').slice(2).join(' ')).join()";
        assert_eq!(browser.eval(actions).await?, "put pet cat,get pet");
        assert_eq!(browser.eval("document.querySelector('.notices').innerText").await?, "");
        browser.assert_quiet().await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_whole_tour_plays_by_itself_and_its_button_stays_in_place() -> Answer {
    const BUTTON: &str = ".tour .forward";
    let (_site, browser) = arrive(Viewport::LAPTOP, "").await?;
    browser.sees(".say h1", "elected a leader").await?;
    browser.point_and_click(".door", "Take the tour").await?;
    let mut places = BTreeSet::new();
    for (stop, action, result) in [
        (1, "Write a key", "Your write is revision 2"),
        (2, "Delete the key", "The delete is revision 3"),
        (3, "Put it again", "A new generation begins at 4"),
        (4, "Read from a follower", "ReadIndex"),
        (5, "Cut it off", "The others have elected"),
        (6, "Reconnect", "dropped your entry"),
    ] {
        browser.sees(".tour .where", &format!("{stop} of 6")).await?;
        places.insert(browser.middle_of(BUTTON, action).await?);
        browser.point_and_click(BUTTON, action).await?;
        browser.assert_no_freeze().await?;
        browser.sees(".tour h1", result).await?;
        if stop == 5 {
            browser.reload().await?;
            browser.sees(".tour h1", result).await?;
        }
        places.insert(browser.middle_of(BUTTON, "").await?);
        browser
            .point_and_click(BUTTON, if stop == 6 { "Back to your cluster" } else { "Continue" })
            .await?;
    }
    assert_eq!(places.len(), 1, "{places:?}");
    browser.sees(".say h1", "elected a leader").await?;
    assert_time_passes(&browser).await?;
    browser.assert_quiet().await
}

async fn bet(browser: &Browser, answer: &str) -> Answer {
    browser.point_and_click(".lesson nav button", "Next").await?;
    browser.point_and_click(".choice-row button", answer).await?;
    browser.point_and_click(".see", "See what happens").await?;
    browser.sees(".choice-row.bet.true", answer).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_first_lesson_keeps_its_bets_and_its_task_and_leads_to_the_second() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "").await?;
    browser.point_and_click("header.top button", "Lessons").await?;
    browser.sees(".way-on", "Build etcd").await?;
    browser.point_and_click(".chapters button", "Two machines are down").await?;
    bet(&browser, "Once n1 and n2").await?;
    bet(&browser, "until you time out").await?;
    browser.point_and_click(".lesson nav button", "Next").await?;
    browser.sees(".goal:not(.done)", "").await?;
    type_line(&browser, "restart n3").await?;
    browser.driver.active_element().await?.send_keys("put size").await?;
    browser.reload().await?;
    browser.sees(ANSWER, "n3: restarting").await?;
    browser.sees(".goal li.done", "another machine").await?;
    type_line(&browser, " 7").await?;
    browser.sees(".goal.done", "").await?;
    browser.driver.back().await?;
    browser.sees(".choice-row.bet.true", "until you time out").await?;
    browser.point_and_click(".lesson nav button", "Next").await?;
    browser.sees(".goal.done", "").await?;
    bet(&browser, "hands them over").await?;
    browser.point_and_click(".lesson nav button", "Next").await?;
    browser.point_and_click(".next-lesson", "").await?;
    browser.until("location.hash === '#lesson=12-a-put.1'").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_typed_command_shows_its_echo_and_its_answer_or_error_everywhere() -> Answer {
    for (viewport, address) in [
        (Viewport::LAPTOP, "#view=rows"),
        (Viewport::LAPTOP, "#inside=n2"),
        (Viewport::LAPTOP, "#inside=n2.wal"),
        (Viewport::LAPTOP, "#tool=clients"),
        (Viewport::LAPTOP, "#story=put.n2.3"),
        (HALL.0, "#story=put.n2.3&hall"),
        (HALL.0, "#lesson=class.3&hall"),
        (HALL.0, "#lesson=class.4&hall"),
    ] {
        let (_site, browser) = arrive(viewport, address).await?;
        browser.sees(".off-cluster", "").await?;
        browser.press("/").await?;
        for (line, answer) in [("crsh n1", "unknown command"), ("put a 1", "OK")] {
            type_line(&browser, line).await?;
            browser.assert_in_sight(".terminal .line pre", answer).await?;
            browser.assert_in_sight(".terminal .command", line).await?;
        }
        if address.contains("class") {
            browser.press("Home").await?;
            browser.until("!window.lab.text().includes('put a 1')").await?;
        }
        browser.assert_quiet().await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn at_double_zoom_no_explanation_is_hidden() -> Answer {
    for (width, height) in [(720, 400), (960, 480)] {
        let (site, browser) = arrive(Viewport { width, height, mobile: false }, "").await?;
        for (address, level, control) in [
            ("", ".at-cluster", ".door"),
            ("story=put.n2.3", ".at-member", ".story .forward"),
            ("story=partition.3", ".at-rows", ".story .forward"),
            ("inside=n2.wal", ".at-part", ".prompt .run"),
            ("tour=2", ".in-tour", ".tour .forward"),
        ] {
            browser.open(&format!("{}#{address}", site.url)).await?;
            browser.assert_in_sight(&format!("{level} .say .more"), " ").await?;
            browser.assert_in_sight(control, "").await?;
        }
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_answer_shows_although_you_did_something_else_while_it_was_owed() -> Answer {
    for viewport in [Viewport::LAPTOP, Viewport::PHONE] {
        let (_site, browser) = arrive(viewport, "").await?;
        browser.sees(".say h1", "elected a leader").await?;
        for line in ["isolate n1", "get pet --endpoints=n1", "crash n2", "run 6s"] {
            type_line(&browser, line).await?;
        }
        let error = ".client-card .stderr pre";
        browser.sees(error, "Error: ").await?;
        browser.assert_in_sight(error, "Error: ").await?;
        type_line(&browser, "heal").await?;
        browser.assert_in_sight(".client-card .said", "heal").await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_closing_page_saves_the_prompt_before_its_event_returns() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "").await?;
    browser.press("/").await?;
    browser.driver.active_element().await?.send_keys("put half").await?;
    let is_saved = "(dispatchEvent(new Event('pagehide')), JSON.stringify(sessionStorage).includes('put half'))";
    assert_eq!(browser.eval(is_saved).await?, true);
    browser.assert_quiet().await
}
