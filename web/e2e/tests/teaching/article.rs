//! A lesson as an article: scrolling, its figures, and the ways in and out.

use e2e::{
    Scheme, Viewport,
    browser::Answer,
    course::long_lesson,
    hand::{Hand, thing},
    sight::LEAST,
    story::type_line,
    visitor::arrive,
    words::EN,
};
use serde_json::json;

/// The smallest windows in which a figure has to be whole.
const WINDOWS: [Viewport; 2] = [
    Viewport { width: 1366, height: 657, mobile: false },
    Viewport { width: 390, height: 664, mobile: true },
];
const HEADER_PX: u32 = 46;
/// A section for each kind of figure.
const SAMPLE: [&str; 10] = [
    "build-etcd.2",
    "build-etcd.7",
    "build-etcd.10",
    "build-etcd.15",
    "06-reading.1",
    "12-a-put.4",
    "05-compacted.2",
    "31-kubectl-apply.2",
    "28-upgrades.2",
    "09-one-way.2",
];

fn section(number: usize) -> String {
    format!(".section[data-section='{number}']")
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_figure_fits_the_window_and_keeps_its_height() -> Answer {
    let height = "document.querySelector('.in-use .figure').offsetHeight";
    for window in WINDOWS {
        let (site, browser) = arrive(window, "").await?;
        // a message on its way may cover a label
        browser.prefers(Scheme::Light, true).await?;
        for address in SAMPLE {
            browser.open(&format!("{}#lesson={address}", site.url)).await?;
            let number = address.rsplit('.').next().and_then(|it| it.parse().ok()).expect("a step");
            browser.sees(&format!("{}.in-use .figure .middle > *", section(number)), "").await?;
            let first = browser.eval(height).await?;
            let room = u64::from(window.height - HEADER_PX);
            assert!(first.as_u64() <= Some(room), "{address} at {window:?}: {first}");

            browser.slide_to_end().await?;
            assert_eq!(browser.eval(height).await?, first, "{address} at {window:?}");
            browser.act("document.querySelector('.in-use .choice-row button')?.click()").await?;
            browser.slide_to_end().await?;
            assert_eq!(browser.eval(height).await?, first, "{address} at {window:?}, answered");
            assert_eq!(browser.faults(LEAST).await?, [""; 0], "{address} at {window:?}");
            let is_wide = "document.documentElement.scrollWidth > innerWidth";
            assert_eq!(browser.eval(is_wide).await?, false, "{address} at {window:?}");
        }
        browser.assert_quiet().await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_keys_scroll_and_the_address_follows_without_history() -> Answer {
    let (_site, browser) = arrive(WINDOWS[0], "#lesson=build-etcd.3").await?;
    browser.assert_in_sight(".in-use > h2", "The machine dies").await?;
    browser.press("Tab").await?;
    browser.assert_focus(".in-use .go").await?;

    let unchanged = "[history.length, lab.digest(), lab.state().moment]";
    let before = browser.eval(unchanged).await?;
    for _ in 0..3 {
        // Chromium drops a key that comes in the last frame of a smooth scroll
        let top = browser.eval("(onscrollend = () => window.restsAt = scrollY, scrollY)").await?;
        browser.press("PageDown").await?;
        browser.until(&format!("window.restsAt > {top} + 400")).await?;
    }
    browser.scroll_to_section(7).await?;
    browser.until("location.hash === '#lesson=build-etcd.7'").await?;
    assert_eq!(browser.eval(unchanged).await?, before);

    browser.press("Tab").await?;
    browser.assert_focus(&format!("{} .go", section(7))).await?;
    browser.press("Enter").await?;
    browser.sees(&format!("{}.in-use .go[aria-pressed=true]", section(7)), "").await?;
    browser.assert_no_barriers("an article").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_still_obeys_its_first_click_and_its_cluster_goes_to_play_and_back() -> Answer {
    let (_site, browser) = arrive(WINDOWS[0], "#lesson=build-etcd.1").await?;
    let down = "lab.state().members.filter(it => !it.alive).map(it => it.id)";
    browser.scroll_to_section(7).await?;
    browser.tap(Hand::Mouse, &format!("{} {}", section(7), thing("n2/Member")), "").await?;
    browser.point_and_click(".popover button", EN.stage.crash).await?;
    browser.sees(".in-use .reset", "").await?;
    assert_eq!(browser.eval(down).await?, json!([2]));

    browser.scroll_to_section(4).await?;
    browser.point_and_click(&format!("{} .go", section(4)), "").await?;
    browser.scroll_to_section(7).await?;
    browser.sees(&format!("{}:not(.in-use) .reset", section(7)), "").await?;

    browser.point_and_click(&format!("{} .take", section(7)), "").await?;
    browser.sees(".free-play .scene", "").await?;
    assert_eq!(browser.eval(down).await?, json!([2]));
    browser.driver.back().await?;
    browser.assert_in_sight(".in-use .reset", "").await?;
    browser.point_and_click(".in-use .reset", "").await?;
    assert_eq!(browser.eval(down).await?, json!([]));
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_lesson_of_200_steps_opens_and_scrolls() -> Answer {
    let (_site, browser) = arrive(WINDOWS[0], "").await?;
    let drop = format!(
        "{{ const dataTransfer = new DataTransfer(); dataTransfer.items.add(new File([{}], 'long.md'));
            dispatchEvent(new DragEvent('drop', {{ dataTransfer }})); }}",
        json!(long_lesson(200))
    );
    browser.eval(&drop).await?;
    browser.until("document.querySelectorAll('.section').length === 200").await?;
    for number in [2, 100, 199] {
        browser.scroll_to_section(number).await?;
        browser.until(&format!("location.hash === '#lesson=own.{number}'")).await?;
    }

    // the text after a question is veiled until it's asked for
    browser.point_and_click(&format!("{} .veiled > button", section(199)), "").await?;
    browser.sees(&format!("{} .after:not(.veiled)", section(199)), "It was 199").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn neither_a_late_answer_nor_the_headers_focus_scrolls_the_page() -> Answer {
    let (_site, browser) = arrive(WINDOWS[0], "#lesson=01-three-machines.6").await?;
    browser.point_and_click(".in-use .prompt input", "").await?;
    type_line(&browser, "put late 1").await?;
    browser.scroll_to_section(2).await?;
    let before = browser.eval("scrollY").await?;

    browser.sees(".in-use .client-card .lines", "OK").await?;
    browser.act("document.querySelector('header.top summary').focus()").await?;

    assert_eq!(browser.eval("scrollY").await?, before);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_knob_follows_its_first_drag_and_nothing_else_moves() -> Answer {
    for (window, hand) in WINDOWS.into_iter().zip([Hand::Mouse, Hand::Finger]) {
        let (_site, browser) = arrive(window, "#lesson=build-etcd.2").await?;
        let knob = ".side-figure[data-section='2-2'] .knob-row input";
        browser.sees(knob, "").await?;
        let slider = format!("document.querySelector({})", json!(knob));
        browser.act(&format!("{slider}.scrollIntoView({{ block: 'end' }})")).await?;
        let place = format!(
            "(it => [it.left, it.right, it.top + it.height / 2].map(Math.round))({slider}.getBoundingClientRect())"
        );
        let before = browser.eval(&place).await?;
        let [left, right, y]: [i64; 3] = serde_json::from_value(before.clone())?;

        browser
            .hold(
                hand,
                &[[left + 14, y], [left + 60, y], [left.midpoint(right), y], [right - 2, y]],
            )
            .await?;
        browser
            .sees(".in-use figcaption .positions > :not(.other)", "the database has dog too")
            .await?;
        browser.let_go(hand, [right - 2, y]).await?;
        assert_eq!(browser.eval(&place).await?, before, "{window:?}");
        assert_eq!(browser.faults(LEAST).await?, [""; 0], "{window:?}");

        // a finger gives it no focus
        browser.act(&format!("{slider}.focus()")).await?;
        browser.press("ArrowLeft").await?;
        browser.until("location.hash === '#lesson=build-etcd.2&figure=2&knob=9'").await?;
        browser.assert_no_barriers("a knob").await?;
        browser.assert_quiet().await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_slide_has_a_knobs_sentence_and_its_remote_turns_it() -> Answer {
    let (_site, browser) = arrive(WINDOWS[0], "#lesson=build-etcd.14&figure=2&knob=4&hall").await?;
    let sentence = ".with-knob > p .positions > :not(.other)";
    browser.assert_in_sight(sentence, "so it stays").await?;
    browser.press("PageDown").await?;
    browser.assert_in_sight(sentence, "you get an error").await?;
    browser.assert_in_sight(".knob-row .positions > :not(.other)", "revision 8").await?;
    assert_eq!(browser.faults(LEAST).await?, [""; 0]);
    browser.assert_quiet().await
}
