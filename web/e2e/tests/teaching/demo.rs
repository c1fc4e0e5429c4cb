//! A teacher makes a demo of a run, presents it, and passes it on.

use e2e::{
    Browser, Site, Viewport,
    browser::Answer,
    lab::{READY, led, run},
    visitor::arrive,
    words::{EN, fixed_part},
};

const CAPTION: &str = "<b>lab: `crash n1`</b> & 两个领导者";

/// Remembers the second window, which has no script of its own.
const CATCH_NOTES: &str = "void (window.open = (open => (...all) => window.notes = open(...all))(window.open.bind(window)))";

async fn in_editor() -> Answer<(Site, Browser)> {
    let (site, browser) = led(3, 7).await?;
    run(&browser, "put pet dog; run 300ms; crash leader; run 3s").await?;
    browser.point_and_click("[data-menu=share] > summary", "").await?;
    browser.point_and_click(".list button", EN.deck.make).await?;
    browser.sees(".slide-list", fixed_part(EN.deck.elected)).await?;
    Ok((site, browser))
}

/// Replaces the text that has the focus.
async fn retype(browser: &Browser, text: &str) -> Answer {
    browser.eval("document.activeElement.select()").await?;
    browser.driver.active_element().await?.send_keys(text).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_edited_demo_outlasts_a_reload_and_its_caption_stays_text() -> Answer {
    let (site, browser) = in_editor().await?;
    browser.point_and_click(".slide-list .caption", fixed_part(EN.deck.elected)).await?;
    browser.assert_focus(".slide-caption textarea").await?;
    retype(&browser, CAPTION).await?;
    browser.point_and_click(".views button", EN.lanes.show).await?;
    browser.point_and_click(".slide-list input:checked", "").await?;
    browser.assert_no_barriers("the editor").await?;

    browser.reload().await?;
    browser.point_and_click("[data-menu=share] summary", "").await?;
    browser.point_and_click("[data-menu=share] button", EN.page.copy_link).await?;
    browser.until("location.hash.includes('own=')").await?;
    let link = browser.eval("location.hash").await?;

    browser.open("about:blank").await?;
    browser.open(&format!("{}{}&embed", site.url, link.as_str().unwrap_or_default())).await?;
    browser.until(READY).await?;
    browser.assert_in_sight(".at-lanes .lesson h2", CAPTION).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn enter_goes_on_to_the_next_caption() -> Answer {
    let (_site, browser) = in_editor().await?;
    browser.point_and_click(".slide-list .caption", fixed_part(EN.deck.elected)).await?;
    browser.point_and_click(".slide-list .caption", "put pet dog").await?;
    retype(&browser, "First\n").await?;
    browser.sees(".slide-list .caption", "First").await?;
    browser.assert_focus(".slide-caption textarea").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_third_click_presents_and_escape_returns_to_the_editor() -> Answer {
    let (_site, browser) = in_editor().await?;
    browser.point_and_click(".editor button", EN.deck.present).await?;
    browser.sees("[data-present] .slide h2", "A put of pet").await?;

    for key in ["PageDown", "PageUp"] {
        browser.press(key).await?;
    }
    browser.assert_in_sight(".slide .request", "put pet dog → OK").await?;
    browser.press("Escape").await?;
    browser.sees(".slide-list", fixed_part(EN.deck.elected)).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_notes_of_the_lecture_open_in_a_window_whose_keys_turn_the_slides() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "#lesson=how-etcd-works&hall").await?;
    browser.sees(".lesson h2", "").await?;
    browser.eval(CATCH_NOTES).await?;
    browser.press("Shift+N").await?;
    let has_notes = "!!window.notes?.document.body.textContent.includes(document.querySelector('.prose p').textContent.slice(0, 12))";
    browser.until(has_notes).await?;
    assert_eq!(browser.eval("document.querySelector('.prose').checkVisibility()").await?, false);

    browser
        .eval("notes.dispatchEvent(new notes.KeyboardEvent('keydown', { key: 'PageDown' }))")
        .await?;
    browser.until(&format!("location.hash.includes('works.2') && {has_notes}")).await?;
    browser.eval("notes.close()").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_command_with_right_to_left_keys_keeps_its_order() -> Answer {
    // the places of these characters, in the order in which they were typed
    const LEFTS: &str = "command => [...'6ש1ק'].map(sign => {
        const texts = document.createTreeWalker(command, NodeFilter.SHOW_TEXT), range = new Range();
        while (texts.nextNode() && !texts.currentNode.data.includes(sign));
        range.setStart(texts.currentNode, texts.currentNode.data.indexOf(sign));
        range.setEnd(texts.currentNode, range.startOffset + 1);
        return range.getBoundingClientRect().left;
    })";
    let (_site, browser) = e2e::lab::led(3, 7).await?;
    let assert_in_order = async |selector: &str| -> Answer {
        browser.sees(selector, "שלום").await?;
        let command = e2e::visitor::find(selector, "שלום");
        let lefts: Vec<f64> =
            serde_json::from_value(browser.eval(&format!("({LEFTS})({command})")).await?)?;
        assert!(lefts.is_sorted(), "{selector}: {lefts:?}");
        assert_eq!(
            browser.eval(&format!("/\\p{{Cf}}/u.test({command}.textContent)")).await?,
            false
        );
        Ok(())
    };

    e2e::lab::run(&browser, "put pet cat; run 1s").await?;
    e2e::story::type_line(&browser, "put 'k6שלום 12' קר").await?;
    e2e::lab::run(&browser, "run 1s").await?;
    assert_in_order(".lines .said").await?;

    e2e::story::choose(&browser, EN.deck.make).await?;
    assert_in_order(".slide-list code").await?;
    browser.point_and_click(".slide-list .caption", "שלום").await?;
    assert_in_order(".request code").await
}
