//! Goes from level to level with the controls that a visitor uses. It finds them by their places, so it works in every language.

use crate::{Browser, browser::Answer, lab::READY, story::cluster};
use serde_json::Value;
use std::cmp::Ordering;

/// The close-ups, by their names in addresses, in the order of their tabs.
pub const PARTS: [&str; 6] = ["raft", "wal", "database", "key-index", "watchers", "leases"];
/// The lines of the Tools menu, each with its halves.
pub const TOOL_MENU: [&[&str]; 7] = [
    &["programs"],
    &["history"],
    &["odds"],
    &["journal"],
    &["metrics", "alerts"],
    &["users"],
    &["versions"],
];
/// The tools and their halves, by their names in addresses.
pub const TOOLS: [&str; 8] =
    ["history", "journal", "metrics", "alerts", "odds", "programs", "users", "versions"];

/// Clicks an element, which may be part of a picture or of a closed menu, and waits until the page is drawn.
pub async fn tap(browser: &Browser, selector: &str) -> Answer {
    let element = format!("document.querySelector({})", Value::from(selector));
    let click = "dispatchEvent(new MouseEvent('click', { bubbles: true }))";

    // One script finds and clicks, because the picture may be drawn again between two.
    browser.until(&format!("{element}?.{click} !== undefined")).await?;
    browser.act("undefined").await
}

async fn there_is(browser: &Browser, selector: &str) -> Answer<bool> {
    let found = format!("!!document.querySelector({})", Value::from(selector));
    Ok(browser.eval(&found).await? == true)
}

/// Goes up to the ring.
pub async fn up(browser: &Browser) -> Answer {
    cluster(browser).await?;
    tap(browser, ".views button").await?;
    browser.until("!!document.querySelector('.at-cluster')").await
}

/// Opens a member's map, by its menu on the ring.
pub async fn member(browser: &Browser, id: u64) -> Answer {
    up(browser).await?;
    tap(browser, &format!(".stage [data-member=n{id}] .member")).await?;
    tap(browser, "[data-item=inside]").await?;
    browser.until("!!document.querySelector('.at-member [data-open]')").await
}

/// Opens the rows, a tool, or a close-up of the open member. If no member is open, that's the leader.
pub async fn show(browser: &Browser, name: &str) -> Answer {
    if name == "rows" {
        up(browser).await?;
        tap(browser, ".views button:nth-child(2)").await?;
        return browser.until("!!document.querySelector('.at-rows [data-row]')").await;
    }
    let tool = TOOL_MENU.iter().position(|halves| halves.contains(&name));
    let line = match tool {
        Some(at) => format!("[data-item={}]", TOOL_MENU[at][0]),
        None => {
            open_close_up(browser).await?;
            format!(".close-up nav [data-part={name}]")
        }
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
    browser
        .until("!!document.querySelector('.middle > .inspector .panel-body, .close-up, .programs')")
        .await
}

/// Opens Why beside the cluster.
pub async fn why(browser: &Browser) -> Answer {
    up(browser).await?;
    tap(browser, ".say .more .link").await?;
    browser.until("!!document.querySelector('.why-place .panel-body')").await
}

/// Opens any close-up, whose tabs lead to the others.
async fn open_close_up(browser: &Browser) -> Answer {
    if there_is(browser, ".close-up").await? {
        return Ok(());
    }
    if there_is(browser, ".at-member, .member-menu").await? {
        tap(browser, ".views button:last-child").await?;
    } else {
        let leader = "window.lab.state().members.find(m => m.role === 'leader')?.id";
        member(browser, browser.eval(leader).await?.as_u64().unwrap_or(1)).await?;
    }
    tap(browser, "[data-open] :is([data-part=wal], [data-part=database])").await
}

/// Runs a line of a member's menu, by the line's command.
pub async fn act(browser: &Browser, id: u64, command: &str) -> Answer {
    tap(browser, &format!(".middle [data-thing='n{id}/Member']")).await?;
    let line = format!(
        "[...document.querySelectorAll('.popover code')].find(it => it.textContent === {})",
        Value::from(command)
    );
    browser.until(&format!("!!{line}")).await?;
    browser.act(&format!("{line}.closest('button').click()")).await
}

/// Goes to a step of the open story, counted from 1, with the arrows beside the trail.
pub async fn go_to_step(browser: &Browser, step: u64) -> Answer {
    browser.until("!!document.querySelector('.story')").await?;
    loop {
        let open = browser.eval("+document.querySelector('.story').dataset.step").await?;
        match open.as_u64().cmp(&Some(step)) {
            Ordering::Less => tap(browser, ".transport .steps button:last-child").await?,
            Ordering::Greater => tap(browser, ".transport .steps button").await?,
            Ordering::Equal => return Ok(()),
        }
    }
}

/// Goes to the last step of the open story.
pub async fn last_step(browser: &Browser) -> Answer {
    browser.until("!!document.querySelector('.story')").await?;
    let steps = browser.eval("+document.querySelector('.story').dataset.steps").await?;
    go_to_step(browser, steps.as_u64().unwrap_or(1)).await
}

/// Opens a story at n2 by its address, and stops it at its first step.
pub async fn open_story(browser: &Browser, name: &str) -> Answer {
    browser.act(&format!("location.hash = 'story={name}.n2.1'")).await?;
    stop_at_step(browser, 1).await
}

/// Stops a story that plays by itself, and goes to one of its steps.
pub async fn stop_at_step(browser: &Browser, step: u64) -> Answer {
    browser.until("!!document.querySelector('.story')").await?;
    browser.act("window.lab.pause()").await?;
    go_to_step(browser, step).await
}

/// Opens *Learn*, and then one of its pages, such as `reads` or `teachers`.
pub async fn learn(browser: &Browser, page: &str) -> Answer {
    // until the program runs, Learn is a link to the lessons' printed pages
    browser.until(READY).await?;
    tap(browser, ".to-learn").await?;
    tap(browser, &format!(".learn [data-page={page}]")).await
}

/// Copies a link, by the Share menu.
pub async fn share(browser: &Browser) -> Answer {
    tap(browser, "[data-item=link]").await
}

/// Presses Tab until the focus is on this element, then Enter.
pub async fn enter(browser: &Browser, selector: &str) -> Answer {
    for _ in 0..100 {
        if browser.eval(&format!("document.activeElement.matches('{selector}')")).await? == true {
            return browser.press("Enter").await;
        }
        browser.press_without_waiting("Tab").await?;
    }
    panic!("the Tab key doesn't reach {selector}")
}
