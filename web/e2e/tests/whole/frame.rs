//! The frame around the stage: few controls, a card that stays in its place, and a member's menu.

use e2e::{
    Browser, Site, Viewport,
    browser::Answer,
    hand::{Hand, thing},
    lab::{led, run},
    sight::LEAST,
    story::type_line,
    words::EN,
};
use serde_json::Value;
use std::collections::BTreeSet;

async fn laptop() -> Answer<(Site, Browser)> {
    let (site, browser) = led(5, 7).await?;
    browser.viewport(Viewport::LAPTOP).await?;
    run(&browser, "put pet cat; put pet dog; put pet owl; c2: watch pet; run 1s").await?;
    Ok((site, browser))
}

async fn go(browser: &Browser, address: &str) -> Answer {
    browser.act(&format!("location.hash = '{address}'")).await
}

async fn count_visible(browser: &Browser, selector: &str) -> Answer<u64> {
    let count = format!(
        "[...document.querySelectorAll('{selector}')]
            .filter(it => it.checkVisibility({{ opacityProperty: true, visibilityProperty: true }})).length"
    );
    Ok(serde_json::from_value(browser.eval(&count).await?)?)
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_view_has_few_controls_and_the_card_in_one_place() -> Answer {
    let (_site, browser) = laptop().await?;
    let mut places = BTreeSet::new();
    for address in ["", "view=rows", "inside=n2", "inside=n2.wal", "tool=history", "story=put.n2.3"]
    {
        go(&browser, address).await?;
        let controls =
            count_visible(&browser, ":is(button, input, summary):not(.middle *, .door)").await?;
        assert!(controls <= 35, "{address}: {controls}");
        assert_eq!(count_visible(&browser, ".scissors").await?, 0, "{address}");

        let place = "(it => [it.x, it.y, it.width])(document.querySelector('#terminal').getBoundingClientRect())";
        places.insert(browser.eval(place).await?.to_string());
    }
    assert_eq!(places.len(), 1, "{places:?}");
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_member_has_the_same_menu_in_every_view_and_a_double_click_opens_it() -> Answer {
    let (_site, browser) = laptop().await?;
    let member = thing("n2/Member");
    let mut menus = BTreeSet::new();
    for address in ["", "inside=n1", "inside=n2.wal", "tool=journal.n2", "view=rows"] {
        go(&browser, address).await?;
        browser.tap(Hand::Mouse, &format!("{member}, .member-menu"), "").await?;
        browser.assert_in_sight(".popover button", "crash n2").await?;
        // a close-up adds two folded lists: the other members, and its part's stories
        let common = "[...document.querySelectorAll('.popover details')].map(it => it.textContent)
            .filter(list => /^(Another member|See it in an example)/.test(list))
            .reduce((all, list) => all.replace(list, ''), document.querySelector('.popover').textContent)";
        menus.insert(browser.eval(common).await?.to_string());
        browser.assert_no_barriers(address).await?;
        browser.press("Escape").await?;
        browser.until("!document.querySelector('.popover')").await?;
    }
    assert_eq!(menus.len(), 1, "{menus:#?}");

    browser.double_click(&member).await?;
    browser.until("location.hash === '#inside=n2' && !document.querySelector('.popover')").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_lines_of_an_open_picker_stay_in_place() -> Answer {
    let (_site, browser) = laptop().await?;
    browser.tap(Hand::Mouse, ".verbs button", "get").await?;
    browser.tap(Hand::Mouse, "[data-picker=key]", "").await?;
    let before = browser.middle_of(".popover button", "pet").await?;
    run(&browser, "put apple 1").await?;
    assert_eq!(browser.middle_of(".popover button", "pet").await?, before);
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn keys_open_the_options_of_a_verb_and_choose_a_member() -> Answer {
    let (_site, browser) = laptop().await?;
    for (control, text) in
        [(".verbs button", "del"), ("[data-picker=member]", ""), (".popover button", "n2")]
    {
        browser.tap(Hand::Keys, control, text).await?;
    }
    browser.sees("[data-picker=member]", "n2").await?;
    browser.tap(Hand::Keys, ".prompt .run", "").await?;
    browser.sees(".client-card .command", "del pet --endpoints=n2").await?;
    browser.until("!document.querySelector('.operands')").await
}

/// WebKit reports places without `zoom`, and a `:has()` above the stage restyles the page at each
/// new element of a picture.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn no_style_zooms_or_asks_what_is_on_the_stage() -> Answer {
    let (_site, browser) = laptop().await?;
    let styles =
        "[...document.styleSheets].flatMap(it => [...it.cssRules]).map(it => it.cssText).join()";
    let forbidden = r"/zoom:|(body|main|\.(page|middle|stage|canvas|(at|in)-\w+))[^\s,]*:has\(/g";
    assert_eq!(browser.eval(&format!("{styles}.match({forbidden})")).await?, Value::Null);
    browser.until(&format!("{styles}.includes('.client-card')")).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_value_an_error_and_a_long_answer_are_in_sight() -> Answer {
    let (_site, browser) = laptop().await?;
    run(&browser, "compaction 3; load 100/s put --keys=40 --for=1s").await?;
    go(&browser, "inside=n2").await?;
    for viewport in
        [Viewport::LAPTOP, Viewport { width: 683, height: 328, mobile: false }, Viewport::PHONE]
    {
        browser.viewport(viewport).await?;
        for (line, answer) in [
            ("get pet --rev=3", "dog"),
            ("get pet --rev=2", "compacted"),
            ("get '' --prefix", "owl"),
        ] {
            type_line(&browser, line).await?;
            run(&browser, "run 300ms").await?;
            browser.sees(".client-card .output", answer).await?;
            assert_eq!(browser.faults(LEAST).await?, [""; 0], "{line}, {viewport:?}");
        }
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_last_command_stays_above_a_long_answer() -> Answer {
    let (_site, browser) = laptop().await?;
    run(&browser, &"put pet fox; ".repeat(8)).await?;
    for viewport in [Viewport::LAPTOP, Viewport::PHONE] {
        browser.viewport(viewport).await?;
        type_line(&browser, "watch pet --rev=2").await?;
        run(&browser, "run 1s").await?;
        type_line(&browser, "get pet -w fields").await?;
        browser.point_and_click(".pending .answer", "").await?;
        browser.sees(".client-card .stdout", "ModRevision").await?;
        browser.act("document.querySelector('.client-card .lines').scrollBy(0, 1000)").await?;
        browser.assert_in_sight(".client-card .said", "get pet -w fields").await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn why_has_the_whole_column_until_you_type() -> Answer {
    let (_site, browser) = laptop().await?;
    browser.point_and_click(".say .link", "why?").await?;
    browser.sees(".why-place .panel-body", "").await?;
    let height =
        |selector| format!("document.querySelector('{selector}').getBoundingClientRect().height");
    browser.until(&format!("{} > .95 * {}", height(".why-place"), height(".column"))).await?;
    browser.press("/").await?;
    browser.assert_in_sight(".prompt input", "").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_step_that_opens_why_keeps_its_text() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    for viewport in [Viewport::DESKTOP, Viewport::PHONE] {
        browser.viewport(viewport).await?;
        browser.open("about:blank").await?;
        browser.open(&format!("{}#lesson=08-shouting.2", site.url)).await?;
        browser.sees(".why-place .panel-body", "").await?;
        browser.assert_in_sight(".in-use > p", "The leader was healthy").await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_phone_gives_half_its_height_to_the_picture() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    browser.viewport(Viewport { width: 390, height: 664, mobile: true }).await?;
    let has_room = "document.querySelector('.middle').offsetHeight >= innerHeight / 2
        && (it => it.scrollHeight <= it.clientHeight)(document.querySelector('main'))";
    for (control, text) in
        [(".prompt .run", ""), (".try", "Cut"), (".experiment", EN.play.write_at_cut_leader)]
    {
        browser.point_and_click(control, text).await?;
        browser.until(has_room).await?;
        if text != "Cut" {
            run(&browser, "run 300ms").await?;
            browser.until(has_room).await?;
        }
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_phone_shows_the_whole_answer_and_the_time_controls_in_every_view() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    browser.viewport(Viewport { width: 390, height: 664, mobile: true }).await?;
    run(&browser, "put pet cat; run 300ms").await?;
    let is_whole = "(lines => [...lines.querySelectorAll('.output')].some(answer => {
            const [all, own] = [lines, answer].map(it => it.getBoundingClientRect());
            return answer.innerText.includes('cat') && own.top >= all.top - 1 && own.bottom <= all.bottom + 1;
        }))(document.querySelector('.client-card .lines'))
        && document.querySelector('.transport').getBoundingClientRect().bottom <= innerHeight + 1";
    for place in
        ["view=ring", "view=rows", "view=lanes", "view=programs", "inside=n2", "inside=n2.wal"]
    {
        browser.eval(&format!("location.hash = '{place}'")).await?;
        type_line(&browser, "get pet --endpoints=n2").await?;
        run(&browser, "run 300ms").await?;
        browser.until(is_whole).await?;
    }
    Ok(())
}
