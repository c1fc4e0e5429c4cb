//! The page stays where the reader is.

use e2e::{Browser, Viewport, browser::Answer, lab::READY, visitor::arrive, words::EN};

/// Returns how far an element is below the top of the window.
async fn top(browser: &Browser, selector: &str) -> Answer<f64> {
    let top = format!("document.querySelector({selector:?}).getBoundingClientRect().top");
    Ok(browser.eval(&top).await?.as_f64().expect("a number"))
}

/// Scrolls an element to this distance from the top, and waits until the page has noticed.
async fn scroll_to(browser: &Browser, selector: &str, top_px: f64) -> Answer {
    browser.until(&format!("!!document.querySelector({selector:?})")).await?;
    let distance = top(browser, selector).await? - top_px;
    let scrolled = "new Promise(done => addEventListener('scroll', done, { once: true }))";
    browser.eval(&format!("(scrollBy(0, {distance}), {scrolled}.then(() => true))")).await.map(drop)
}

async fn until_at(browser: &Browser, selector: &str, top_px: f64) -> Answer {
    let top = format!("document.querySelector({selector:?}).getBoundingClientRect().top");
    browser.until(&format!("Math.abs({top} - {top_px}) < 3")).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_side_figure_stays_through_a_change_of_language_a_reload_and_play() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "#lesson=16-lease-ttl.6").await?;
    let figure = "[data-section='6-2'] .cluster";
    scroll_to(&browser, figure, 120.0).await?;
    browser.until("location.hash === '#lesson=16-lease-ttl.6&figure=2'").await?;
    let title = "document.title === `${document.querySelector('h1').innerText} · etcdscope`";
    assert_eq!(browser.eval(title).await?, true);

    browser.eval("document.querySelector('.language').click()").await?;
    browser.until(&format!("/[一-龥]/.test(document.title) && {title}")).await?;
    until_at(&browser, figure, 120.0).await?;

    browser.reload().await?;
    browser.until(&format!("{READY} && !!document.querySelector(\"{figure} .take\")")).await?;
    until_at(&browser, figure, 120.0).await?;

    // the section's heading is below the reading line
    scroll_to(&browser, "[data-section='6-2']", 400.0).await?;
    browser.act(&format!("document.querySelector(\"{figure} .take\").click()")).await?;
    browser.until("!document.querySelector('.article') && document.title === 'etcdscope'").await?;
    browser.eval("history.back()").await?;
    browser.until("!!document.querySelector('.article')").await?;
    until_at(&browser, "[data-section='6-2']", 400.0).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_tasks_menu_returns_the_focus_to_that_task() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "#lesson=33-replace-a-member.2").await?;
    let menus = "[...document.querySelectorAll('.section [data-menu=faults] > summary')]";
    let goals = "[...document.querySelectorAll('.goal')]";
    for (goal, count) in [(0, 1), (-1, 2)] {
        browser.eval(&format!("{goals}.at({goal}).scrollIntoView({{ block: 'center' }})")).await?;
        browser
            .until(&format!(
                "{goals}.at({goal}).querySelector('[data-menu]') && {menus}.length >= {count}"
            ))
            .await?;
    }

    browser.act(&format!("(window.button = {menus}.at(-1)).click()")).await?;
    browser.press("Escape").await?;
    assert_eq!(browser.eval("document.activeElement === button").await?, true);
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_search_result_leads_to_its_sentence_and_back_to_the_results() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "#learn").await?;
    browser.point_and_click(".seek", "").await?;
    browser.type_text("why does my key outlive its ttl").await?;
    let result = "document.querySelector('.catalogue > li > button')";
    browser.until(&format!("!!{result}")).await?;
    let sentence = browser.eval(&format!("{result}.querySelector('small').innerText")).await?;

    browser.act(&format!("{result}.click()")).await?;
    browser.until("!!document.querySelector('[data-quoted]:not(.veiled *)')").await?;
    let start = String::from_iter(sentence.as_str().expect("a text").chars().take(20));
    browser.assert_in_sight("[data-quoted]", &start).await?;

    browser.eval("history.back()").await?;
    browser.until(&format!("!!{result}")).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn only_a_figures_own_link_has_your_run() -> Answer {
    let (_site, browser) = arrive(Viewport::LAPTOP, "#lesson=07-taken-back.4").await?;
    browser.act("window.lab.run('put mine zebra')").await?;
    browser
        .eval("{ navigator.clipboard.writeText = async text => { window.link = text; }; }")
        .await?;

    e2e::level::share(&browser).await?;
    browser.until("window.link?.endsWith('#lesson=07-taken-back.4') === true").await?;
    browser.sees(".notice", EN.page.shared_section).await?;
    browser.act("document.querySelector('.in-use .figure-link').click()").await?;
    browser.until("/#z=.*&lesson=07-taken-back.4.\\d+/.test(window.link)").await
}
