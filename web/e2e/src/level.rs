//! Goes from level to level with the controls that a visitor uses. It finds them by their places, so it works in every language.

use crate::{Browser, browser::Answer, story::cluster};
use serde_json::Value;

/// The close-ups, by their names in addresses, in the order of their menu.
pub const PARTS: [&str; 6] = ["raft", "wal", "database", "key-index", "watchers", "leases"];
/// The lines of the Tools menu, each with its halves.
pub const TOOL_MENU: [&[&str]; 7] = [
    &["clients", "history"],
    &["journal"],
    &["metrics", "alerts"],
    &["odds"],
    &["programs"],
    &["users"],
    &["versions"],
];
/// The tools and their halves, by their names in addresses.
pub const TOOLS: [&str; 9] =
    ["clients", "history", "journal", "metrics", "alerts", "odds", "programs", "users", "versions"];

/// Clicks an element, which may be part of a picture or of a closed menu, and waits until the page is drawn.
pub async fn tap(browser: &Browser, selector: &str) -> Answer {
    let element = format!("document.querySelector({})", Value::from(selector));
    browser.until(&format!("!!{element}")).await?;
    let click = format!("{element}.dispatchEvent(new MouseEvent('click', {{ bubbles: true }}))");
    let frames = "new Promise(f => requestAnimationFrame(() => requestAnimationFrame(f)))";
    browser.eval(&format!("{click}, {frames}")).await.map(drop)
}

async fn there_is(browser: &Browser, selector: &str) -> Answer<bool> {
    let found = format!("!!document.querySelector({})", Value::from(selector));
    Ok(browser.eval(&found).await? == true)
}

/// Goes up to the ring, by the breadcrumb.
pub async fn up(browser: &Browser) -> Answer {
    cluster(browser).await?;
    // the first link may lead to the rows
    for place in [".off-cluster", ".at-rows"] {
        if there_is(browser, place).await? {
            tap(browser, ".crumbs ol button").await?;
        }
    }
    browser.until("!!document.querySelector('.at-cluster')").await
}

/// Opens a member's map, by a click on it in the cluster.
pub async fn member(browser: &Browser, id: u64) -> Answer {
    up(browser).await?;
    tap(browser, &format!(".stage [data-member=n{id}] .member")).await?;
    browser.until("!!document.querySelector('.at-member [data-open]')").await
}

/// Opens the rows, a tool, or a close-up of the open member. If no member is open, that's the leader.
pub async fn show(browser: &Browser, name: &str) -> Answer {
    if name == "rows" {
        up(browser).await?;
        tap(browser, "header.top .menu.right ul:nth-child(2) li:nth-last-child(2) button").await?;
        return browser.until("!!document.querySelector('.at-rows [data-row]')").await;
    }
    let line = |at: usize| format!("li:nth-child({}) button", at + 1);
    let tool = TOOL_MENU.iter().position(|halves| halves.contains(&name));
    let line = match (PARTS.iter().position(|part| *part == name).map(line), tool.map(line)) {
        (Some(line), _) => {
            if !there_is(browser, ".crumbs .menu").await? {
                let leader = "window.lab.state().members.find(m => m.role === 'leader')?.id";
                member(browser, browser.eval(leader).await?.as_u64().unwrap_or(1)).await?;
            }
            format!(".crumbs .menu ul:nth-child(2) {line}")
        }
        (_, Some(line)) => format!("header.top .menu:nth-of-type(3) {line}"),
        (None, None) => panic!("{name} is neither a part nor a tool"),
    };
    tap(browser, &line).await?;
    let line = Value::from(line);
    browser.until(&format!("document.querySelector({line}).ariaPressed === 'true'")).await?;
    if tool.is_some_and(|at| TOOL_MENU[at][0] != name) {
        tap(browser, &format!("[data-tool={name}]")).await?;
        browser
            .until(&format!("document.querySelector('[data-tool={name}]').ariaPressed === 'true'"))
            .await?;
    }
    browser.until("!!document.querySelector('.middle > .inspector .panel-body, .close-up')").await
}

/// Opens Why beside the cluster.
pub async fn why(browser: &Browser) -> Answer {
    up(browser).await?;
    tap(browser, ".say .more .link").await?;
    browser.until("!!document.querySelector('.why-place .panel-body')").await
}

/// Opens a member and runs a line of its Actions menu, by the line's command.
pub async fn act(browser: &Browser, id: u64, command: &str) -> Answer {
    member(browser, id).await?;
    let line = format!(
        "[...document.querySelectorAll('.crumbs .menu code')].find(it => it.textContent === {})",
        Value::from(command)
    );
    browser.until(&format!("!!{line}")).await?;
    browser.eval(&format!("{line}.closest('button').click()")).await.map(drop)
}

/// Goes to the last step of the open story.
pub async fn last_step(browser: &Browser) -> Answer {
    tap(browser, ".story-steps li:last-child button").await?;
    browser.until("(it => it.step === it.steps)(document.querySelector('.story').dataset)").await
}

/// Presses Tab until the focus is on this element, then Enter.
pub async fn enter(browser: &Browser, selector: &str) -> Answer {
    for _ in 0..100 {
        if browser.eval(&format!("document.activeElement.matches('{selector}')")).await? == true {
            return browser.press("Enter").await;
        }
        browser.press("Tab").await?;
    }
    panic!("the Tab key doesn't reach {selector}")
}
