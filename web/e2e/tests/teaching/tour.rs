//! The first minutes: the tour from start to end, and the explanation of every symbol. Tested with mouse and keyboard, in every
//! size, and for barriers.

use e2e::{
    Browser, Scheme, Viewport,
    browser::Answer,
    lab::{led, run},
    story::{choose, click_in, pane},
};
use thirtyfour::By;

/// The button that continues the tour.
const GO_ON: &str = "document.querySelector('.tour .forward')";

/// Returns the tour's text as soon as the tour waits for the visitor again.
async fn tour_text(browser: &Browser) -> Answer<String> {
    browser.until(&format!("{GO_ON} && {GO_ON}.innerText !== 'Skip ahead'")).await?;
    let text = browser.eval("document.querySelector('.tour .more').innerText").await?;
    Ok(text.as_str().unwrap_or_default().to_string())
}

/// What the six stops show at their end: an element, and a text in it.
const SEEN: [(&str, &str); 6] = [
    (".at-cluster .stage", "cat"),
    (".at-rows .scene", "no key"),
    (".at-member .scene", "dog"),
    (".at-rows .scene", "read index"),
    (".scene[aria-label^=\"The logs differ from index\"]", "too few"),
    (".scene[aria-label^=\"All logs end with the same entry\"]", "term 3"),
];

/// Waits until an element has this text.
async fn shows(browser: &Browser, element: &str, text: &str) -> Answer {
    browser
        .until(&format!("document.querySelector('{element}')?.textContent.includes('{text}')"))
        .await
}

/// Takes the whole tour. `press` continues it.
async fn tour(browser: &Browser, press: impl AsyncFn(&Browser) -> Answer) -> Answer {
    let mut sentences = Vec::new();
    for (element, shown) in SEEN {
        sentences.push(tour_text(browser).await?);
        press(browser).await?;
        // passing time can be skipped; on a busy machine the result may be there already
        browser.act("window.lab.pause()").await?;
        if browser.eval(&format!("{GO_ON}.innerText === 'Skip ahead'")).await? == true {
            press(browser).await?;
        }
        sentences.push(tour_text(browser).await?);
        shows(browser, element, shown).await?;
        press(browser).await?;
    }
    let count = sentences.len();
    sentences.sort();
    sentences.dedup();
    assert_eq!(sentences.len(), count, "each says something else: {sentences:#?}");
    browser.until("!document.querySelector('.tour')").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_tour_ends_at_six_pictures_at_every_size() -> Answer {
    for viewport in Viewport::ALL {
        let (_site, browser) = led(5, 7).await?;
        browser.viewport(viewport).await?;
        // the tour has a cluster of its own, and gives yours back
        run(&browser, "put precious work").await?;
        choose(&browser, "Keys and help").await?;
        click_in(&browser, "dialog[open]", "Take the tour").await?;
        tour(&browser, async |browser| browser.act(&format!("{GO_ON}.click()")).await).await?;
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
async fn the_tour_can_be_taken_by_keyboard_alone() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    let body = browser.driver.find(By::Css("body")).await?;
    body.send_keys("?").await?;
    browser.assert_focus("dialog[open] *").await?;
    let here = "document.activeElement.innerText";
    for _ in 0..6 {
        if browser.eval(here).await? == "Take the tour" {
            break;
        }
        browser.press("Tab").await?;
    }
    browser.press("Enter").await?;
    tour(&browser, async |browser| {
        browser.drawn().await?;
        browser.assert_focus(".tour .forward").await?;
        browser.press("Enter").await
    })
    .await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_tour_has_no_accessibility_barrier() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    for viewport in Viewport::ALL {
        browser.viewport(viewport).await?;
        choose(&browser, "What the symbols mean").await?;
        browser.until("document.querySelectorAll('.signs li').length > 30").await?;
        browser.assert_no_barriers(&format!("signs at {viewport:?}")).await?;
        for scheme in Scheme::ALL {
            browser.prefers(scheme, false).await?;
            browser.shot(&format!("signs-{}-{}", viewport.width, scheme.name())).await?;
        }
        browser.eval("document.querySelector('dialog header button').click()").await?;
        browser.until("!document.querySelector('dialog')").await?;
    }
    choose(&browser, "Keys and help").await?;
    click_in(&browser, "dialog[open]", "Take the tour").await?;
    tour_text(&browser).await?;
    for viewport in Viewport::ALL {
        browser.viewport(viewport).await?;
        browser.assert_no_barriers(&format!("tour at {viewport:?}")).await?;
    }
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn dialogs_and_fallback_screens_have_no_accessibility_barrier() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    run(&browser, "put a 1").await?;
    run(&browser, "rule pre-vote off").await?;
    let press = |what: &str| {
        format!(
            "void [...document.querySelectorAll('header.top button, header.top summary, .rules-off button')].find(it => (it.textContent + it.title).includes('{what}')).click()"
        )
    };
    for what in ["Keys and help", "rules hold", "All rules", "Disks and power", "Open…"] {
        browser.eval(&press(what)).await?;
        browser.until("!!document.querySelector('dialog[open]')").await?;
        browser.assert_no_barriers(what).await?;
        browser.eval("document.querySelector('dialog header button').click()").await?;
        browser.until("!document.querySelector('dialog')").await?;
    }
    pane(&browser, "terminal").await?;
    for _ in 0..2 {
        browser.eval("document.querySelector('.terminals .whole').click()").await?;
        browser.assert_no_barriers("the terminal").await?;
    }
    choose(&browser, "Show as a table").await?;
    browser.assert_no_barriers("the cluster as a table").await?;
    browser.assert_quiet().await
}

/// Screen reader users hear what matters, at a pace that they can follow.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn screen_readers_hear_of_elections_at_a_calm_pace() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    browser
        .eval(
            "void (window.heard = [], [...document.querySelectorAll('[role=status], [aria-live=polite]')]
               .forEach(it => new MutationObserver(() => window.heard.push([performance.now(), it.innerText]))
                 .observe(it, { childList: true, characterData: true, subtree: true })))",
        )
        .await?;
    // idle for six seconds
    browser.eval("window.lab.play()").await?;
    browser.eval("new Promise(done => setTimeout(() => done(true), 6000))").await?;
    let idle = browser.eval("window.heard.length").await?;
    assert!(idle.as_u64() <= Some(1), "{}", browser.eval("window.heard").await?);

    // and then a storm of four elections a second
    let storm = "window.heard = [], void setInterval(() =>
        ['restart all', 'run 1s', 'crash leader', 'run until leader'].forEach(window.lab.run), 250)";
    browser.eval(storm).await?;
    browser
        .until("window.heard.filter(([, text]) => text.includes('is elected')).length >= 4")
        .await?;
    let soon = "window.heard.filter(([at], n) => n && at - window.heard[n - 1][0] < 900).length";
    assert_eq!(browser.eval(soon).await?, 0, "{}", browser.eval("window.heard").await?);
    browser.assert_quiet().await
}
