//! The symbols, the dialogs and the announcements have no barriers.

use e2e::{
    Scheme, Viewport,
    browser::Answer,
    lab::{led, run},
    level::enter,
    story::{choose, pane},
    visitor::arrive,
    words::{EN, fixed_part},
};

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_symbols_have_no_accessibility_barrier() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    for viewport in Viewport::ALL {
        browser.viewport(viewport).await?;
        choose(&browser, EN.page.signs).await?;
        browser.until("document.querySelectorAll('.signs li').length > 30").await?;
        browser.assert_no_barriers(&format!("signs at {viewport:?}")).await?;
        for scheme in Scheme::ALL {
            browser.prefers(scheme, false).await?;
            browser.shot(&format!("signs-{}-{}", viewport.width, scheme.name())).await?;
        }
        browser.eval("document.querySelector('dialog header button').click()").await?;
        browser.until("!document.querySelector('dialog')").await?;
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
    for what in [
        EN.page.help,
        fixed_part(EN.page.checks_hold[1]),
        EN.safety.all,
        EN.page.disks,
        EN.page.open,
    ] {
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
    choose(&browser, EN.stage.as_table).await?;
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
    let elected = fixed_part(EN.steps.elected[1]);
    browser
        .until(&format!(
            "window.heard.filter(([, text]) => text.includes({elected:?})).length >= 4"
        ))
        .await?;
    let soon = "window.heard.filter(([at], n) => n && at - window.heard[n - 1][0] < 900).length";
    assert_eq!(browser.eval(soon).await?, 0, "{}", browser.eval("window.heard").await?);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_screen_reader_hears_a_question_and_its_result_and_the_focus_reaches_the_answers()
-> Answer {
    const SPOKEN: &str = "[role=status].spoken-result";
    let (_site, browser) = arrive(Viewport::LAPTOP, "#lesson=build-etcd.2&embed").await?;
    browser.sees(".play-trouble", "").await?;
    assert_eq!(browser.eval(&format!("document.querySelector('{SPOKEN}').textContent")).await?, "");
    enter(&browser, ".play-trouble").await?;

    browser.sees(SPOKEN, "?").await?;
    browser.assert_focus(".choice-row:first-child > button").await?;
    browser.press("Enter").await?;
    enter(&browser, ".see").await?;

    browser.sees(SPOKEN, fixed_part(EN.lesson.result)).await?;
    let right = browser.eval("document.querySelector('.choice-row.true span').textContent").await?;
    browser.sees(SPOKEN, right.as_str().unwrap_or_default()).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn in_an_article_a_screen_reader_hears_the_run_and_the_result() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "#lesson=build-etcd.2").await?;
    browser.sees("h1", "Build etcd").await?;
    browser.tab_to(".in-use .choice-row > button", "Dog, from the log").await?;
    browser.press("Enter").await?;

    browser.sees(".in-use figcaption[aria-live]", "n1").await?;
    browser
        .sees(".in-use [role=status].spoken-result", &EN.lesson.result("Dog, from the log"))
        .await?;
    // the choices are closed now, and the keyboard goes on from the figure
    browser.assert_focus(".in-use .go").await
}
