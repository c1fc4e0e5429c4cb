//! *Learn* and its examples, with mouse and keyboard, in every size, and for barriers.

use e2e::{
    Browser, Viewport,
    browser::Answer,
    lab::{led, run},
    level::{enter, learn, tap},
    story::{pane, type_line},
    visitor::arrive,
    words::EN,
};
use std::collections::BTreeSet;

const FORWARD: &str = ".example-turn .forward";

/// Returns each sentence of the two minutes, and a text in the picture that it ends on.
fn two_minutes() -> [(&'static str, &'static str); 9] {
    [
        ("Kubernetes keeps its state", "leader"),
        ("A write gets its OK", "OK"),
        ("A delete ends", "del pet"),
        ("Write the key again", "put pet dog"),
        ("A follower checks", "answered"),
        ("The network splits", EN.rows.sides[0]),
        ("The other three", EN.rows.sides[1]),
        ("Once the network is repaired", "put pet fox"),
        ("The old leader drops fox", "dropped"),
    ]
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_two_minutes_play_by_themselves_and_lead_to_the_first_lesson() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "").await?;
    browser.point_and_click(".door", EN.learn.two_minutes).await?;
    let mut places = BTreeSet::new();
    for (title, ..) in two_minutes() {
        browser.sees(".own-words h1", title).await?;
        places.insert(browser.middle_of(FORWARD, "").await?);
    }
    assert_eq!(places.len(), 1, "{places:?}");

    browser.point_and_click(FORWARD, EN.learn.first_lesson).await?;
    browser.sees(".article h1", "Build etcd").await?;
    browser.assert_quiet().await
}

/// Goes through the two minutes with the keys, and stops the clock to look at each picture.
async fn turn_two_minutes(browser: &Browser) -> Answer {
    for (at, (title, text)) in two_minutes().into_iter().enumerate() {
        // the first picture stands still, and the others take a second press to their end
        if at > 0 {
            browser.press("PageDown").await?;
            browser.sees(".own-words h1", title).await?;
            browser.press("PageDown").await?;
        }
        browser.sees(".own-words h1", title).await?;
        browser.sees(".at-cluster .stage", text).await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_two_minutes_end_at_nine_pictures_at_every_size_and_your_run_waits() -> Answer {
    for viewport in Viewport::ALL {
        let (_site, browser) = led(5, 7).await?;
        browser.viewport(viewport).await?;
        run(&browser, "put precious work").await?;
        enter(&browser, ".to-learn").await?;
        browser.assert_focus(".learn h1").await?;
        enter(&browser, ".learn .two-minutes").await?;
        turn_two_minutes(&browser).await?;
        browser.assert_no_barriers(&format!("an example at {viewport:?}")).await?;

        browser.press("Escape").await?;
        enter(&browser, ".to-play").await?;
        assert_eq!(
            browser.eval("window.lab.run('get \"\" --prefix').text").await?,
            "precious\nwork"
        );
        browser.assert_quiet().await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_example_is_three_clicks_away_and_then_its_cluster_is_yours() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "").await?;
    browser.point_and_click(".to-learn", "").await?;
    browser.point_and_click(".topic", "Elections and partitions").await?;
    browser.point_and_click(".examples button", "Two members think").await?;
    browser.point_and_click(".own-words .command", "put pet dog").await?;
    browser.sees(".in-example .client-card .command", "put pet dog").await?;
    browser.assert_no_freeze().await?;

    browser.point_and_click(".where button:last-child", "").await?;
    browser.sees(".learn h1", "Elections and partitions").await?;
    browser.point_and_click(".examples .more", "3 more").await?;
    browser.sees(".examples button", "Figure 7").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn no_page_of_learn_has_a_barrier_or_a_fault() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    for (page, content) in [
        ("elections", ".kinds"),
        ("kubernetes", ".banner"),
        ("challenges", ".items"),
        ("teachers", ".catalogue"),
        ("glossary", ".entry-card"),
    ] {
        learn(&browser, page).await?;
        browser.sees(content, "").await?;
        browser.assert_no_barriers(page).await?;
    }

    tap(&browser, ".to-learn").await?;
    browser.sees(".topic", "Writes").await?;
    for viewport in Viewport::ALL {
        browser.viewport(viewport).await?;
        browser.assert_no_barriers(&format!("the topics at {viewport:?}")).await?;
        assert_eq!(browser.faults(12).await?, [""; 0], "{viewport:?}");
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_terminal_prints_nothing_twice_and_has_a_prompt_on_a_phone() -> Answer {
    for (viewport, address) in [(Viewport::LAPTOP, ""), (Viewport::PHONE, "#lesson=build-etcd.17")]
    {
        let (_site, browser) = arrive(viewport, address).await?;
        browser.sees(".say, .in-use .work", "").await?;
        pane(&browser, "terminal").await?;
        browser.assert_in_sight(".terminals .prompt input", "").await?;
        type_line(&browser, "put twice no").await?;
        browser.sees(".terminals .output", "OK").await?;

        let counts = "['.prompt', '.command'].map(it => [...document.querySelectorAll(it)]
            .filter(it => it.matches('.prompt') || it.textContent.includes('twice')).length).join()";
        assert_eq!(browser.eval(counts).await?, "1,1");
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_menus_are_short_and_a_compacted_read_takes_only_the_mouse() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "put pet cat; put size 7; put pet dog; compact 4; run 300ms").await?;
    browser.point_and_click(".views button", EN.rows.name).await?;
    let entries = |menu| {
        format!(
            "document.querySelectorAll('[data-menu={menu}] :is(div.group button, .group > summary)').length"
        )
    };
    assert!(browser.eval(&entries("more")).await?.as_u64() <= Some(8));
    // the last one unfolds “Pause when”
    assert_eq!(browser.eval(&entries("speed")).await?, 6);

    browser.point_and_click(".verbs button", "get").await?;
    browser.point_and_click(".composer .option", "serializable").await?;
    browser.point_and_click("[data-picker=options]", "").await?;
    browser.point_and_click(".popover button", "(compacted)").await?;
    browser.point_and_click(".prompt .run", "").await?;
    run(&browser, "run 1s").await?;
    browser.sees(".client-card .command", "--rev=3 --consistency=s").await?;
    browser.sees(".client-card .output", "compacted").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn at_double_zoom_a_challenge_shows_its_goals() -> Answer {
    let viewport = Viewport { width: 683, height: 328, mobile: false };
    let (_site, browser) = arrive(viewport, "#lesson=challenges.8").await?;
    browser.assert_in_sight(".goal li:last-child", "").await
}
