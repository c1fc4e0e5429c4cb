//! The terminal with several commands running, in a real browser.

use e2e::{
    Browser,
    browser::Answer,
    lab::led,
    story::{pane, type_line},
    words::EN,
};
use thirtyfour::{By, Key, TypingData};

/// Sends keys to the prompt.
async fn keys(browser: &Browser, keys: impl Into<TypingData>) -> Answer {
    browser.driver.find(By::Css(".prompt input")).await?.send_keys(keys).await
}

/// The terminal's lines, each after its kind: `command $ put a 1`.
const LINES: &str = "[...document.querySelectorAll('.terminals .line')].map(line => \
    line.classList[1] + ' ' + line.innerText.replace(/\\s+/g, ' ').trim())";

async fn lines(browser: &Browser) -> Answer<Vec<String>> {
    let lines = browser.eval(LINES).await?;
    let lines = lines.as_array().into_iter().flatten();
    Ok(lines.filter_map(|line| line.as_str().map(str::to_string)).collect())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_terminal_can_be_enlarged_and_has_the_keys_of_a_shell() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    pane(&browser, "terminal").await?;
    let width = "document.querySelector('.terminal-place').clientWidth";
    let height = "document.querySelector('.terminal-place').clientHeight";
    let before = browser.eval(height).await?.as_f64().unwrap_or_default();
    let press = "for (let n = 0; n < 3; n++) document.querySelector('.splitter').dispatchEvent(\
                 new KeyboardEvent('keydown', {key: 'ArrowUp', bubbles: true}))";
    browser.eval(press).await?;
    browser.until(&format!("{height} > {}", before + 30.0)).await?;
    browser.until("document.documentElement.scrollWidth <= innerWidth").await?;
    browser.eval("document.querySelector('.terminals .whole').click()").await?;
    browser.until(&format!("{width} >= innerWidth * .95")).await?;
    browser.shots("terminal-whole").await?;
    browser.eval("document.querySelector('.terminals .whole').click()").await?;
    browser.until(&format!("{width} < innerWidth * .8")).await?;

    type_line(&browser, "put blue 1").await?;
    let value = "document.querySelector('.prompt input').value";
    keys(&browser, Key::Control + "r").await?;
    browser.until(&format!("{value} === 'put blue 1'")).await?;
    keys(&browser, Key::Control + "w").await?;
    browser.until(&format!("{value} === 'put blue '")).await?;
    keys(&browser, Key::Control + "u").await?;
    browser.until(&format!("{value} === ''")).await?;

    // a mistake is marked in the command itself
    type_line(&browser, "put a 1 --nosuch").await?;
    browser.until("!!document.querySelector('.command .mistake')").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_load_runs_beside_other_commands_and_ends_with_its_summary() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    pane(&browser, "terminal").await?;
    browser.eval("window.lab.run('run 1s')").await?;
    type_line(&browser, "load 50/s mix --clients=2 --for=2s").await?;
    browser.until("!!document.querySelector('.terminals .pending')").await?;
    let all = lines(&browser).await?;
    assert!(all.iter().any(|line| line.contains("of 100 requests sent")), "{all:#?}");
    browser.eval("window.lab.run('run 1s')").await?;
    type_line(&browser, "status").await?;
    browser.shots("terminal-load").await?;
    browser.eval("document.querySelector('.pending .answer').click()").await?;
    browser.until("!document.querySelector('.terminals .pending')").await?;
    let all = lines(&browser).await?;
    let load = all.iter().position(|line| line.contains("$ load")).expect("it was typed");
    assert!(all[load + 1].contains("100 answered latency p50"), "{all:#?}");
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_question_gets_an_answer_in_its_language_and_no_error() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    for (question, title) in [("what is a WAL?", "write-ahead log"), ("谁是领导者", "领导者")]
    {
        type_line(&browser, question).await?;
        let last = "[...document.querySelectorAll('.terminal .found')].pop()";
        browser.until(&format!("{last}?.innerText.startsWith('{title}')")).await?;
        let before = format!("{last}.previousElementSibling.matches('.command')");
        assert_eq!(browser.eval(&before).await?, true);
        assert_eq!(browser.eval(&format!("{last}.querySelectorAll('button').length")).await?, 3);
    }
    type_line(&browser, "who's the king of Spain?").await?;
    browser.sees(".rows > .found:last-child", EN.terminal.no_answer).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_transaction_asks_for_its_parts_at_the_prompt() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    type_line(&browser, "etcdctl txn -i").await?;
    browser.sees("#terminal", "compares:").await?;
    for line in ["", "put left 1", "put right 2", "", ""] {
        type_line(&browser, line).await?;
    }

    browser.point_and_click(".pending .answer", "").await?;
    browser.sees("#terminal", "SUCCESS").await?;
    let stored = browser.eval("window.lab.run(`get '' --prefix`).text").await?;
    assert_eq!(stored, "left\n1\nright\n2");
    browser.assert_quiet().await
}
