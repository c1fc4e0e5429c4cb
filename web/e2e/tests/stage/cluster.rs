//! The cluster on the page, driven by typed commands and by buttons.

use e2e::{
    Browser, Site,
    browser::Answer,
    changed::with_memory,
    lab::{READY, lead, led, open_link},
    story::type_line,
};
use serde_json::Value;

const LEADER: &str = "window.lab.state().members.some(m => m.role === 'leader')";

async fn page() -> Answer<(Site, Browser)> {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.fast_forward().await?;
    browser.open(&site.url).await?;
    browser.until(READY).await?;
    Ok((site, browser))
}

async fn run(browser: &Browser, command: &str) -> Answer<(bool, String)> {
    let answer = browser.eval(&format!("window.lab.run({})", Value::from(command))).await?;
    let text = answer["text"].as_str().unwrap_or_default().to_string();
    Ok((answer["ok"] == true, text))
}

async fn ok(browser: &Browser, command: &str) -> Answer<String> {
    let (ok, text) = run(browser, command).await?;
    assert!(ok, "{command}: {text}");
    Ok(text)
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_leader_is_elected_without_any_input() -> Answer {
    let (site, browser) = page().await?;
    ok(&browser, "cluster 5").await?;
    browser.until(LEADER).await?;
    browser.assert_quiet().await?;
    browser.assert_only_asks(&site.url).await?;
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_terminal_answers_typed_commands() -> Answer {
    let (_site, browser) = page().await?;
    browser.until(LEADER).await?;
    type_line(&browser, "put colour blue").await?;
    browser.until("document.querySelector('[role=log]').innerText.includes('OK')").await?;
    type_line(&browser, "get colour").await?;
    browser.until("/colour\\s+blue/.test(document.querySelector('[role=log]').innerText)").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_shared_link_restores_the_world_and_a_broken_one_names_the_error() -> Answer {
    let (site, browser) = led(3, 25).await?;
    ok(&browser, "put a 1").await?;
    ok(&browser, "run 500ms").await?;
    let (text, digest) =
        (browser.eval("window.lab.text()").await?, browser.eval("window.lab.digest()").await?);
    let text = text.as_str().expect("the scenario as text");
    open_link(&browser, &site, text).await?;
    assert_eq!(browser.eval("window.lab.digest()").await?, digest);

    for hostile in [
        "etcdscope 99\ncluster 3",
        &text[..text.len() / 2],
        "etcdscope 3\ncluster 1000000",
        "<img src=x onerror=alert(1)>",
    ] {
        open_link(&browser, &site, hostile).await?;
        browser.until("!!document.querySelector('[role=alert]')").await?;
        ok(&browser, "run until leader").await?;
        assert_eq!(browser.eval("document.querySelectorAll('img').length").await?, 0);
    }
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_panic_shows_what_happened_keeps_the_scenario_and_reloads() -> Answer {
    let (_site, browser) = led(3, 26).await?;
    ok(&browser, "put a kept").await?;
    // A document that accepts no new elements makes Yew give up.
    browser
        .eval("void (Node.prototype.insertBefore = () => { throw new Error('on purpose') })")
        .await?;
    browser.eval("void setTimeout(() => window.lab.run('put b 2'))").await?;
    browser.until("!!document.querySelector('.panic[role=alertdialog]')").await?;
    browser.shots("panic").await?;
    let kept = browser.eval("document.querySelector('.panic textarea').value").await?;
    assert!(kept.as_str().is_some_and(|text| text.contains("put a kept")), "{kept}");
    browser.eval("void (window.before = true)").await?;
    browser
        .eval("void setTimeout(() => document.querySelector('.panic .primary').click())")
        .await?;
    browser
        .until(&format!("!window.before && {READY} && !document.querySelector('.panic')"))
        .await?;
    browser.until(LEADER).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_page_without_memory_says_so_and_gives_the_run_back() -> Answer {
    let site = Site::at_root(with_memory(1200)?);
    let browser = Browser::start().await?;
    lead(&browser, &site, 5, 26).await?;
    ok(&browser, "put a kept").await?;
    // a call from the page's script gets the error itself, but work in the background doesn't
    browser
        .eval("void setInterval(() => window.lab.run('load 1000/s put --for=9s; run 9s'))")
        .await?;
    browser.until("!!document.querySelector('.panic[role=alertdialog]')").await?;
    let kept = browser.eval("document.querySelector('.panic textarea').value").await?;
    assert!(kept.as_str().is_some_and(|text| text.contains("put a kept")), "{kept}");
    Ok(())
}

/// A copy of the database needs memory. If there isn't enough, the command is refused and the page continues.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_command_that_copies_more_than_there_is_room_for_is_refused() -> Answer {
    let site = Site::at_root(with_memory(4000)?);
    let browser = Browser::start().await?;
    lead(&browser, &site, 1, 7).await?;
    let mut refused = String::new();
    for round in 0..100 {
        ok(&browser, &format!("put large{round} {}", "x".repeat(1 << 20))).await?;
        let (is_done, said) = run(&browser, "defrag").await?;
        if !is_done {
            refused = said;
            break;
        }
    }
    assert!(refused.contains("the page's memory is nearly full"), "{refused}");
    ok(&browser, "get large0 --keys-only").await?;
    browser.assert_quiet().await
}
