//! The lanes on the page: by pointer and by keys, as tables, and as a file.

use e2e::{
    Browser, Scheme, Site, Viewport,
    browser::Answer,
    hand::Hand,
    lab::{led, run},
    level::tap,
    words::{EN, fixed_part},
};
use figures::read::narration::Remark;

const MOMENT: &str = "window.lab.state().moment";
const ARROWS: &str = "document.querySelectorAll('.lanes .arrow').length";

async fn after(line: &str) -> Answer<(Site, Browser)> {
    let (site, browser) = led(5, 7).await?;
    run(&browser, &format!("run 1s; {line}")).await?;
    browser.point_and_click(".views button", EN.lanes.show).await?;
    browser.until(&format!("{ARROWS} > 4")).await?;
    Ok((site, browser))
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_click_on_an_arrow_goes_to_its_moment_and_shows_its_fields() -> Answer {
    let (_site, browser) = after("put pet cat --endpoints=n1").await?;
    let (head, arrows) = (browser.eval(MOMENT).await?, browser.eval(ARROWS).await?);

    // a number lies on its arrow
    let centre = "(box => [box.x + box.width / 2, box.y + box.height / 2].map(Math.round))";
    let second = "document.querySelectorAll('.lane-number')[1].getBoundingClientRect()";
    let at = serde_json::from_value(browser.eval(&format!("{centre}({second})")).await?)?;
    browser.hold(Hand::Mouse, &[at]).await?;
    browser.let_go(Hand::Mouse, at).await?;
    for words in
        ["MsgApp n4", "Entries: [pet=cat]", fixed_part(EN.lanes.arrived), "Append accepted"]
    {
        browser.sees(".lanes-card", words).await?;
    }
    browser.until(&format!("{MOMENT} < {head} && {ARROWS} === {arrows}")).await?;
    browser.assert_no_barriers("a message").await?;

    let sent = browser.eval(MOMENT).await?;
    browser.point_and_click(".lanes-card button", fixed_part(EN.lanes.arrived)).await?;
    browser.until(&format!("{MOMENT} > {sent}")).await?;
    browser.sees(".lanes-card", "Entries: [pet=cat]").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_keyboard_goes_from_message_to_message_and_zooms() -> Answer {
    let (_site, browser) = after("get pet --endpoints=n1").await?;
    browser.eval("document.querySelector('.lanes .drawn').focus()").await?;
    for name in ["answer n1 → c1", "MsgReadIndexResp"] {
        browser.press("ArrowLeft").await?;
        browser.sees(".lanes-card", name).await?;
    }
    let arrows = browser.eval(ARROWS).await?;
    browser.press("+").await?;
    browser.until(&format!("{ARROWS} < {arrows}")).await?;

    browser.press("Escape").await?;
    browser
        .until("!!document.querySelector('.lanes') && !document.querySelector('.lanes-card')")
        .await?;
    for level in [".at-cluster", ".at-lanes"] {
        browser.press("Shift+L").await?;
        browser.until(&format!("!!document.querySelector('{level}')")).await?;
    }
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_read_is_compared_and_the_title_leads_to_other_actions() -> Answer {
    let (_site, browser) = after("put pet cat; get pet --endpoints=n1").await?;
    browser.point_and_click(".suggestions button", EN.lanes.compare_serializable).await?;
    run(&browser, "run 200ms").await?;
    browser.sees(".lanes .scene", EN.ring.remark(Remark::Unchecked)).await?;

    for (action, words) in [("put pet cat", "fsync"), (EN.lanes.start, "votes")] {
        browser.point_and_click("[data-menu=episode] summary", "").await?;
        browser.point_and_click("[data-menu=episode] button", action).await?;
        browser.sees(".lanes .scene", words).await?;
    }
    let arrows = browser.eval(ARROWS).await?;
    browser.point_and_click(".lanes label", EN.lanes.others).await?;
    browser.until(&format!("{ARROWS} > {arrows}")).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_saved_file_is_a_standalone_svg() -> Answer {
    let (_site, browser) = after("put '<b>&' x").await?;
    let keep = "void (URL.createObjectURL = (create => blob => create(window.made = blob))(URL.createObjectURL))";
    browser.eval(keep).await?;
    browser.point_and_click("[data-menu=share] summary", "").await?;
    browser.point_and_click("[data-menu=share] button", "SVG").await?;
    browser.until("window.made?.type === 'image/svg+xml'").await?;

    let file = browser.eval("window.made.text()").await?;
    let file = file.as_str().unwrap_or_default();
    assert!(file.contains("put &lt;b&gt;&amp; x") && file.contains("fsync"), "{file}");
    assert!(!file.contains("href") && !file.contains("var("), "{file}");
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_lanes_and_their_tables_fit_every_size() -> Answer {
    let (_site, browser) =
        after("partition n4 n1; request c1 put a 1 --endpoints=n4; run 3s; heal; run 1s").await?;
    let fits = "[document.scrollingElement, ...document.querySelectorAll('.lanes > *')].every(it => it.scrollWidth <= it.clientWidth)";
    for (viewport, scheme) in Viewport::ALL.into_iter().zip(Scheme::ALL.into_iter().cycle()) {
        browser.viewport(viewport).await?;
        browser.prefers(scheme, true).await?;
        browser.until(&format!("{ARROWS} > 10 && {fits}")).await?;
        browser.assert_no_barriers(&format!("{viewport:?}")).await?;

        tap(&browser, "[data-item=table]").await?;
        browser.until("document.querySelectorAll('.lanes tbody tr').length > 10").await?;
        browser.assert_no_barriers(&format!("{viewport:?}, as tables")).await?;
        tap(&browser, "[data-item=table]").await?;
    }
    browser.assert_quiet().await
}
