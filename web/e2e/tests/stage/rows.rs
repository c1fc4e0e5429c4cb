//! All members side by side in a real browser: the ways there, what moves, and what you can choose.

use account::Part;
use e2e::{
    Browser, Scheme, Site, Viewport,
    browser::Answer,
    lab::{READY, led, run},
    level::{enter, show, tap},
    sight::{DRAWN, LEAST},
    story::choose,
    visitor::{arrive, arrive_in_real_time},
    words::EN,
};
use figures::read::narration::Remark;
use model::{present::headline::change::ChangeKind, state::story::stories::StoryId};
use serde_json::json;

/// Five members that n1 leads, with a key that has two generations.
const GENERATIONS: &str = "cluster 5 --seed=4 --version=3.7; run until leader; run 1s; \
    put pet cat; del pet; put pet dog; run 300ms";
const MINORITY_READ: &str =
    "partition n1 n2 | n3 n4 n5; request c1 get pet --endpoints=n1; run 60ms";

async fn in_rows(lines: &str) -> Answer<(Site, Browser)> {
    let (site, browser) = led(1, 1).await?;
    run(&browser, GENERATIONS).await?;
    run(&browser, lines).await?;
    show(&browser, "rows").await?;
    Ok((site, browser))
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn one_screen_shows_both_sides_and_a_read_that_lacks_its_majority() -> Answer {
    let (_site, browser) = in_rows(MINORITY_READ).await?;
    browser.viewport(Viewport { width: 1280, height: 720, mobile: false }).await?;
    browser.sees("[data-row=n1] [data-tally]", "still leader?needs 1 more").await?;
    browser.sees(".scene", "2 of 5: too few").await?;

    for member in 1..=5 {
        for text in ["pet", "cat", "dog"] {
            browser.sees(&format!("[data-row=n{member}]"), text).await?;
        }
        let generations = format!(
            "document.querySelectorAll('[data-thing^=\"n{member}/Generation {{\"]').length"
        );
        assert_eq!(browser.eval(&generations).await?, 2);
    }
    assert_eq!(browser.faults(LEAST).await?, [""; 0]);
    assert_eq!(browser.eval("document.documentElement.scrollHeight").await?, 720);
    // the ring counts too
    browser.press("Shift+S").await?;
    browser.sees(".at-cluster .stage [data-tally]", &EN.rows.needs_more(1)).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_header_leads_to_each_view() -> Answer {
    let (_site, browser) = arrive(Viewport::DESKTOP, "").await?;
    browser.sees(".say h1", EN.headline.welcome).await?;
    browser.point_and_click(".prompt .run", "").await?;
    browser.point_and_click(".views button", EN.rows.name).await?;
    browser.sees("[data-thing^='n5/Change']", "dog").await?;
    assert_eq!(browser.eval("location.hash").await?, "#view=rows");
    browser.assert_no_freeze().await?;
    // a member leads back to where you came from
    browser.point_and_click("[data-row=n2] [role=button]", "n2").await?;
    browser.point_and_click(".popover button", EN.play.look_inside).await?;
    browser.sees(".views [aria-pressed=true]", EN.rows.inside).await?;
    browser.press("Escape").await?;
    browser.point_and_click(".at-rows .views button", EN.rows.ring).await?;
    browser.sees(".at-cluster .member", "n2").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_entry_travels_down_its_column_as_one_element() -> Answer {
    let (_site, browser) = in_rows("request c1 put pet owl --endpoints=n1").await?;
    browser.prefers(Scheme::Light, false).await?;
    let film = "window.copy = null, window.heights = [], (function look() {
        copy ??= document.querySelector('.packet.MsgApp:has(image)');
        if (copy?.isConnected) heights.push(Math.round(copy.getCTM().f));
        requestAnimationFrame(look); })(), window.lab.play()";
    browser.eval(film).await?;
    browser.sees("[data-thing^='n5/Change']", "owl").await?;
    let heights: Vec<i64> = serde_json::from_value(browser.eval("[...new Set(heights)]").await?)?;
    assert!(heights.len() > 1 && heights.is_sorted(), "{heights:?}");
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_step_plays_to_its_end_and_then_the_page_does_no_work() -> Answer {
    let (_site, browser) =
        arrive_in_real_time(Viewport::DESKTOP, "#story=partition.10&hall").await?;
    browser.sees("[data-row=n2]", "fox").await?;
    browser.sees(".say h1", &EN.change.title(ChangeKind::Healed, "", "")).await?;
    browser.press("PageDown").await?;
    browser.sees("[data-thing^='n2/Entry']", "owl").await?;
    let shows_fox = "[...document.querySelectorAll('[data-thing*=Entry]')].some(it => it.textContent.includes('fox'))";
    browser.until(&format!("!{shows_fox}")).await?;
    browser.sees(".scene", EN.ring.remark(Remark::Uncommitted)).await?;
    browser.until(e2e::work::IS_IDLE).await?;
    // going back snaps
    browser.press("PageUp").await?;
    assert_eq!(browser.eval(&format!("{DRAWN}.then(() => {shows_fox})")).await?, true);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_keyboard_reaches_any_index_and_the_table() -> Answer {
    let (_site, browser) = in_rows(MINORITY_READ).await?;
    enter(&browser, ".scene [aria-label=\"entry 13\"]").await?;
    browser.sees(".chosen-entry", "put pet cat").await?;
    browser.eval("document.querySelector('.chosen-entry input').select()").await?;
    browser.eval("document.querySelector('.chosen-entry input').focus()").await?;
    browser.press("6").await?;
    browser.sees(".chosen-entry", EN.raft.no_op).await?;
    browser.sees("[data-row=n3]", "term 2").await?;
    for viewport in [Viewport::PHONE, Viewport::DESKTOP] {
        browser.viewport(viewport).await?;
        browser.assert_no_barriers(&format!("the rows, {viewport:?}")).await?;
    }
    browser.press("Escape").await?;
    browser.until("!document.querySelector('.chosen-entry')").await?;
    enter(&browser, "summary[title=More]").await?;
    enter(&browser, "[data-item=table]").await?;
    browser.sees(".rows-view .details tr", "still leader? needs 1 more").await?;
    browser.sees(".rows-view .details tr", "put pet dog").await?;
    browser.assert_no_barriers("the rows as a table").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_addresses_of_the_log_open_the_rows() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    for address in ["view=rows", "inside=n2.log", "lesson=07-taken-back.2"] {
        browser.open("about:blank").await?;
        browser.open(&format!("{}#{address}", site.url)).await?;
        browser
            .until(&format!("{READY} && !!document.querySelector('.rows-view [data-row=n2]')"))
            .await?;
    }

    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_saved_picture_is_valid_xml_whatever_the_values_are() -> Answer {
    let (_site, browser) = in_rows("put pet '\u{ffff}'; put pet 'a\u{a0}<b'; run 100ms").await?;
    let catch = "void (window.made = [], URL.createObjectURL = (create => blob => {
        window.made.push(blob); return create.call(URL, blob); })(URL.createObjectURL))";
    browser.eval(catch).await?;
    choose(&browser, &EN.page.save_picture("SVG")).await?;
    browser.until("window.made.length === 1").await?;
    let parts =
        "window.made[0].text().then(text => new DOMParser().parseFromString(text, 'image/svg+xml'))
        .then(svg => [svg.querySelectorAll('parsererror').length,
            new Set([...svg.querySelectorAll('text')].map(it => it.textContent).filter(it => /^n[1-5]$/.test(it))).size])";
    assert_eq!(browser.eval(parts).await?, json!([0, 5]));
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_entry_in_flight_can_be_chosen_and_dropped() -> Answer {
    let lines = "request c1 put pet owl --endpoints=n1; run until entries-appended; run 5ms";
    let (_site, browser) = in_rows(lines).await?;
    let copies = "document.querySelectorAll('.packet.MsgApp').length";
    browser.until(&format!("{copies} === 4")).await?;
    tap(&browser, ".packet.MsgApp").await?;
    browser.sees(".rows-view .actions", "n1").await?;
    browser.point_and_click(".rows-view .actions button", EN.stage.drop).await?;
    browser.until(&format!("{copies} === 3")).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_close_up_offers_its_stories() -> Answer {
    let (_site, browser) = arrive(Viewport::DESKTOP, "#inside=n2").await?;
    tap(&browser, "[data-open] [data-part=leases]").await?;
    browser.sees(".close-up [aria-pressed=true]", EN.inspect.part(Part::Leases)).await?;
    browser.drawn().await?;
    browser.point_and_click(".member-menu", "").await?;
    browser.point_and_click(".popover summary", EN.story.of_part).await?;
    browser.point_and_click(".popover button", EN.story.of_member(StoryId::Expiry)).await?;
    browser.sees(".in-example [data-part=leases] .is-veil", "").await?;
    browser.assert_quiet().await
}
