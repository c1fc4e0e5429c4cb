//! A newcomer's first minutes, with a running clock. No step is skipped, and nothing but the pointer and the keys changes the page.

use e2e::{
    Browser, Viewport, browser::Answer, sight::PROJECTOR, story::type_line, visitor::arrive,
    words::EN,
};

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
        browser.sees(".say h1", EN.headline.welcome).await?;
        browser.point_and_click(".prompt .run", "").await?;
        browser.sees(ANSWER, "OK").await?;
        browser.point_and_click(".see-inside", "").await?;
        browser.sees(".at-member [data-open] [data-part=wal]", "").await?;
        browser.point_and_click(".example-turn button", EN.story.next).await?;
        browser.point_and_click(".views button", EN.rows.ring).await?;
        assert_time_passes(&browser).await?;
        assert_eq!(browser.middle_of(".prompt .run", "").await?, run_button, "{viewport:?}");

        browser.point_and_click(".prompt .run", "").await?;
        browser.sees(ANSWER, "dog").await?;
        browser.point_and_click(".see-inside", "").await?;
        browser.sees(".story", "").await?;
        browser.reload().await?;
        browser.sees(".at-member:has(.story) .prompt input[placeholder='get pet']", "").await?;
        browser.driver.back().await?;
        browser.sees(&format!(".at-cluster {ANSWER}"), "dog").await?;
        assert_time_passes(&browser).await?;
        browser.driver.forward().await?;
        browser.sees(".story", "").await?;
        browser.press("Escape").await?;
        browser.sees(".at-cluster:not(.in-example)", "").await?;
        assert_time_passes(&browser).await?;
        let actions =
            "window.lab.text().match(/^@.*/gm).map(it => it.split(' ').slice(2).join(' ')).join()";
        assert_eq!(browser.eval(actions).await?, "put pet cat --endpoints=n1,put pet dog,get pet");
        assert_eq!(browser.eval("document.querySelector('.notices').innerText").await?, "");
        browser.assert_quiet().await?;
    }
    Ok(())
}

async fn guess(browser: &Browser, number: usize, answer: &str) -> Answer {
    let section = browser.scroll_to_section(number).await?;
    browser.point_and_click(&format!("{section} .choice-row > button"), answer).await?;
    browser.sees(".in-use .choice-row.guess.true > *", answer).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_first_lesson_keeps_its_questions_and_its_task_and_leads_to_the_second() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "").await?;
    browser.point_and_click(".to-learn", "").await?;
    browser.sees(".way-on", "Build etcd").await?;
    browser.point_and_click(".topic", "Writes").await?;
    browser.point_and_click(".banner button", EN.learn.start).await?;
    guess(&browser, 2, "Once n1 and n2").await?;
    guess(&browser, 3, "until you time out").await?;
    let task = browser.scroll_to_section(4).await?;
    browser.point_and_click(&format!("{task} .goal:not(.done) .prompt input"), "").await?;
    type_line(&browser, "restart n3").await?;
    browser.driver.active_element().await?.send_keys("put size").await?;
    browser.reload().await?;
    browser.sees(ANSWER, "n3: restarting").await?;
    browser.point_and_click(".in-use .go", EN.lesson.play).await?;
    browser.sees(".goal li.done", "another machine").await?;
    type_line(&browser, " 7").await?;
    browser.sees(".goal.done", "").await?;
    browser.sees(".choice-row.guess.true > *", "until you time out").await?;
    guess(&browser, 5, "hands owl over").await?;
    browser.sees(".goal.done", "").await?;
    browser.point_and_click(".next-lesson", "").await?;
    browser.until("location.hash === '#lesson=07-taken-back.1'").await?;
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
        (PROJECTOR.0, "#story=put.n2.3&hall"),
        (PROJECTOR.0, "#lesson=class.3&hall"),
        (PROJECTOR.0, "#lesson=class.4&hall"),
    ] {
        let (_site, browser) = arrive(viewport, address).await?;
        browser.sees(".off-cluster", "").await?;
        browser.press("/").await?;
        for (line, answer) in [("crsh n1", "unknown command"), ("put a 1", "OK")] {
            type_line(&browser, line).await?;
            let is_slide = address.ends_with("hall");
            let [answers, commands] = if is_slide {
                ["p.request samp", "p.request code"]
            } else {
                [".line pre", ".command"]
            };
            browser.assert_in_sight(&format!(".terminal {answers}"), answer).await?;
            browser.assert_in_sight(&format!(".terminal {commands}"), line).await?;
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
            ("story=put.n2.3", ".at-member", ".example-turn .forward"),
            ("inside=n2.wal", ".at-part", ".prompt .run"),
            ("story=partition.11", ".in-example", ".example-turn .forward"),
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
        browser.sees(".say h1", EN.headline.welcome).await?;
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
