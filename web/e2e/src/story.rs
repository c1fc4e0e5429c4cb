//! A newcomer's story that runs in every engine, and the clicks for it.

use crate::{
    Browser,
    browser::Answer,
    lab::run,
    level::{last_step, up},
    words::EN,
};
use thirtyfour::{By, Key};

/// Clicks the button with this text.
pub async fn click(browser: &Browser, says: &str) -> Answer {
    click_in(browser, "body", says).await
}

/// Clicks the button with this text in a part of the page.
pub async fn click_in(browser: &Browser, part: &str, says: &str) -> Answer {
    let find = format!(
        "[...document.querySelectorAll('{part} button')].find(it => (it.textContent.trim() || it.title) === '{says}'
            && it.checkVisibility({{ visibilityProperty: true }}))"
    );
    browser.until(&format!("!!{find}")).await?;
    let found = browser.driver.execute(format!("return {find}"), Vec::new()).await?;
    let button = found.element()?;
    button.scroll_into_view().await?;
    button.click().await?;
    browser.drawn().await
}

/// Presses `key` until the focused element begins with this line, then presses Enter.
pub async fn reach(browser: &Browser, says: &str, key: &str) -> Answer {
    let here = "(document.activeElement.innerText ?? '').split('\\n')[0]";
    for _ in 0..100 {
        if browser.eval(here).await? == says {
            return browser.press("Enter").await;
        }
        browser.press_without_waiting(key).await?;
    }
    panic!("{says} is not reached; {} is", browser.eval(here).await?)
}

/// Opens a pane. On a phone it covers the cluster.
pub async fn pane(browser: &Browser, name: &str) -> Answer {
    press_switch(browser, &format!("#switch-{name}[aria-pressed=false]")).await
}

/// Shows the cluster, even if a pane covers it.
pub async fn cluster(browser: &Browser) -> Answer {
    let is_narrow =
        "matchMedia('(max-width: 719px), (max-width: 1279px) and (max-height: 599px)').matches";
    match browser.eval(is_narrow).await? == true {
        true => press_switch(browser, ".switches [aria-pressed=true]").await,
        false => Ok(()),
    }
}

/// Presses a switch if it's there, and waits until the page is drawn.
async fn press_switch(browser: &Browser, selector: &str) -> Answer {
    browser.act(&format!("document.querySelector('{selector}')?.click()")).await
}

/// Chooses a menu item by its text.
pub async fn choose(browser: &Browser, says: &str) -> Answer {
    let says = serde_json::Value::from(says);
    let line = format!(
        "[...document.querySelectorAll('.menu li button')].find(it => it.textContent.includes({says}))"
    );
    browser.until(&format!("!!{line}")).await?;
    browser.act(&format!("{line}.click()")).await
}

/// Types a command at the prompt.
pub async fn type_line(browser: &Browser, line: &str) -> Answer {
    let prompt = browser.driver.find(By::Css("#terminal input")).await?;
    prompt.send_keys(line).await?;
    prompt.send_keys(Key::Enter + "").await?;
    browser.drawn().await
}

/// What the open story says about the fate of its write.
pub const FATE: &str = "document.querySelector('.story .fate')?.innerText";

/// Goes to the end of the open story and of the timeline, and waits until the write's fate has these words.
pub async fn fate(browser: &Browser, says: &str) -> Answer {
    last_step(browser).await?;
    browser.driver.find(By::Css(".scrubber input")).await?.send_keys(Key::End + "").await?;
    browser.until(&format!("{FATE}?.includes('{says}')")).await
}

/// Write, crash the leader, write again. What happened to my write, and may I repeat it?
pub async fn lost_write(browser: &Browser, picture: &str) -> Answer {
    cluster(browser).await?;
    type_line(browser, "put color blue").await?;
    run(browser, "run 1s").await?;
    choose(browser, EN.page.fault_crash).await?;
    type_line(browser, "put color blue").await?;
    run(browser, "run 100ms").await?;
    click_in(browser, ".terminal", EN.terminal.path).await?;
    fate(browser, "You may send it again").await?;
    browser.shot(&format!("story-lost-{picture}")).await?;
    // after the client has given up, the link and the explanation are still there
    up(browser).await?;
    run(browser, "run 6s").await?;
    pane(browser, "terminal").await?;
    click(browser, EN.terminal.became).await?;
    fate(browser, "It will never be written").await?;
    // so the write can be repeated
    up(browser).await?;
    type_line(browser, "put color blue").await?;
    run(browser, "run 1s").await?;
    let last = "[...document.querySelectorAll('.terminal .line.output')].at(-1)?.textContent";
    browser.until(&format!("{last} === 'OK'")).await?;
    Ok(())
}
