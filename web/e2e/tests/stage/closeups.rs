//! The close-ups in a real browser: what a visitor can choose in them, by pointer and by keyboard.

use e2e::{
    Browser, Viewport,
    browser::Answer,
    lab::{led, run},
    level::{PARTS, member, show, tap},
    words::{EN, fixed_part},
};
use model::present::offers::OfferKind;
use serde_json::json;

async fn until_text(browser: &Browser, selector: &str, text: &str) -> Answer {
    browser
        .until(&format!("document.querySelector('{selector}')?.textContent.includes('{text}')"))
        .await
}

async fn open_layer(browser: &Browser, name: &str) -> Answer {
    tap(browser, &format!(".part-picture [aria-label^='{name}']")).await
}

fn revision(number: u32) -> String {
    format!("document.querySelector('[aria-label=\"Read at revision {number}\"]')")
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_read_at_slider_moves_by_drag_and_arrows_and_sends_no_request() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "put color blue; put color red; del color; put color gold; run 200ms").await?;
    show(&browser, "key-index").await?;
    until_text(&browser, ".say h1", &EN.closeup.was(5, "color", "gold")).await?;
    let moment = browser.eval("window.lab.state().moment").await?;
    for (kind, at) in
        [("mousePressed", 5), ("mouseMoved", 4), ("mouseMoved", 3), ("mouseReleased", 3)]
    {
        let place =
            format!("(it => [it.x + 20, it.y + 20])({}.getBoundingClientRect())", revision(at));
        let place = browser.eval(&place).await?;
        let event =
            json!({ "type": kind, "x": place[0], "y": place[1], "button": "left", "buttons": 1 });
        browser.cdp("Input.dispatchMouseEvent", event).await?;
    }
    until_text(&browser, ".say h1", &EN.closeup.was(3, "color", "red")).await?;
    browser
        .until("document.querySelector('.prompt input').placeholder.includes('get color --rev=3')")
        .await?;
    browser.eval(&format!("{}.focus()", revision(3))).await?;
    browser.press("ArrowRight").await?;
    until_text(&browser, ".say h1", &EN.closeup.was_not(4, "color")).await?;
    assert_eq!(browser.eval("window.lab.state().moment").await?, moment);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn each_close_up_begins_as_a_picture_and_has_a_table_without_barriers() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "put color blue; lock job; c2: watch color; run 300ms").await?;
    for part in PARTS {
        show(&browser, part).await?;
        browser
            .until(&format!("!!document.querySelector('[data-close-up={part}] .part-picture')"))
            .await?;
        tap(&browser, "[data-item=table]").await?;
        browser.until("!!document.querySelector('.close-up .details table')").await?;
        browser.assert_no_barriers(&format!("{part} as a table")).await?;
    }
    browser.viewport(Viewport::PHONE).await?;
    browser.assert_no_barriers("on a phone").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_click_opens_a_record_and_a_bucket() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "put color blue; run 300ms").await?;
    show(&browser, "wal").await?;
    open_layer(&browser, EN.closeup.records).await?;
    tap(&browser, &format!(".part-picture [aria-label$='{}']", EN.closeup.record(1))).await?;
    until_text(&browser, ".part-picture", "cluster_id").await?;

    show(&browser, "database").await?;
    open_layer(&browser, EN.closeup.buckets).await?;
    tap(&browser, ".part-picture [aria-label='lease']").await?;
    until_text(&browser, ".part-picture", "0 rows").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_leader_that_is_cut_off_asks_for_pre_votes() -> Answer {
    let (_site, browser) = led(5, 44).await?;
    show(&browser, "raft").await?;
    until_text(&browser, ".say h1", fixed_part(EN.closeup.leads)).await?;
    let leader =
        browser.eval("window.lab.state().members.find(m => m.role === 'leader').id").await?;
    browser.press(&leader.to_string()).await?;
    run(&browser, "isolate leader; run 6s").await?;
    until_text(&browser, ".say h1", fixed_part(EN.closeup.asks_first)).await?;
    until_text(&browser, ".part-picture", "pre-vote").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_wal_is_shown_as_etcd_dump_logs_prints_it() -> Answer {
    let (_site, browser) = led(1, 41).await?;
    run(&browser, "put greeting hello").await?;
    show(&browser, "wal").await?;
    tap(&browser, "[data-item=table]").await?;
    let id =
        "[...document.querySelectorAll('.details td')].find(it => it.textContent === 'header.ID')";
    let id = browser.eval(&format!("{id}.parentElement.lastChild.textContent")).await?;
    until_text(
        &browser,
        ".details",
        &format!("header:<ID:{} > put:<key:", id.as_str().expect("a number")),
    )
    .await?;
    // the copied text is the output of `wal --dump`
    let grant = json!({ "permissions": ["clipboardReadWrite", "clipboardSanitizedWrite"] });
    browser.cdp("Browser.grantPermissions", grant).await?;
    // only a page with the focus may read the clipboard, and another test's page may have it
    browser.cdp("Emulation.setFocusEmulationEnabled", json!({ "enabled": true })).await?;
    tap(&browser, "#wal-copy").await?;
    browser.until("!!document.querySelector('.notice')").await?;
    let printed = browser.eval("window.lab.run('wal n1 --dump').text.trimEnd()").await?;
    assert_eq!(
        browser.eval("navigator.clipboard.readText().then(it => it.trimEnd())").await?,
        printed
    );
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_crash_leaves_the_close_up_open_and_a_restart_finds_a_flipped_bit() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    browser.fast_forward().await?;
    show(&browser, "wal").await?;
    open_layer(&browser, EN.closeup.records).await?;
    for (button, text) in [
        (EN.play.offer(OfferKind::PowerCut), EN.closeup.safe_on_disk),
        (EN.play.offer(OfferKind::FlipBit), EN.closeup.flipped),
        (EN.play.offer(OfferKind::Restart), "crc mismatch"),
    ] {
        browser.point_and_click(".offers button", button).await?;
        until_text(&browser, ".part-picture", text).await?;
    }
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_race_from_the_composer_opens_both_transactions() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "put pet cat; run 200ms").await?;
    member(&browser, 1).await?;
    browser.point_and_click("[data-picker=verb]", "").await?;
    browser.point_and_click(".popover button", "txn").await?;
    browser.point_and_click("[data-picker=options]", "").await?;
    browser.point_and_click(".popover button", EN.play.race).await?;
    browser.point_and_click(".client-card button", EN.terminal.run).await?;
    run(&browser, "run 200ms").await?;
    for text in ["SUCCESS", "FAILURE", &EN.closeup.found_mod(3)] {
        until_text(&browser, ".part-picture", text).await?;
    }
    browser.assert_no_barriers("two transactions").await?;
    browser.assert_quiet().await
}
