//! Opens the page for a test, and types commands.

use crate::{Browser, Site, browser::Answer};
use serde_json::Value;

/// True when the page is ready and `window.lab` can be called.
pub const READY: &str = "typeof window.lab === 'object' && !!document.querySelector('main')";

/// Opens the page with its clock stopped, a cluster of this size and seed, and a leader.
pub async fn led(members: u32, seed: u32) -> Answer<(Site, Browser)> {
    let (site, browser) = (Site::start(), Browser::start().await?);
    lead(&browser, &site, members, seed).await?;
    Ok((site, browser))
}

/// Does the same in a browser that is already open.
pub async fn lead(browser: &Browser, site: &Site, members: u32, seed: u32) -> Answer {
    browser.open(&site.url).await?;
    browser.until(READY).await?;
    browser.eval("window.lab.pause()").await?;
    run(browser, &format!("cluster {members} --seed {seed}")).await?;
    run(browser, "run until leader").await
}

/// Types a command, which must succeed.
pub async fn run(browser: &Browser, command: &str) -> Answer {
    let answer = browser.eval(&format!("window.lab.run({})", Value::from(command))).await?;
    assert_eq!(answer["ok"], true, "{command}: {answer}");
    browser.drawn().await
}

/// Opens a link to a run, given as its share text, as a person does who has received the link.
pub async fn open_link(browser: &Browser, site: &Site, text: &str) -> Answer {
    browser.open("about:blank").await?;
    let code = browser.eval(&format!("btoa({})", Value::from(text))).await?;
    let code = code.as_str().unwrap_or_default().replace('+', "-").replace('/', "_");
    browser.open(&format!("{}#s={}", site.url, code.trim_end_matches('='))).await?;
    browser.until(READY).await
}

/// Empties the terminal, without moving the focus. The hidden lines of earlier lessons make each look at the page slower.
pub async fn clear_terminal(browser: &Browser) -> Answer {
    let press = "document.querySelector('.prompt :is(input, textarea)')
        .dispatchEvent(new KeyboardEvent('keydown', { key: 'l', ctrlKey: true, bubbles: true }))";
    browser.act(press).await
}
