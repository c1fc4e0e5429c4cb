//! Runbooks, pasted into the page.

use e2e::{
    Browser, Site,
    browser::Answer,
    changed::changed,
    lab::{lead, led},
    story::{pane, type_line},
};
use serde_json::json;
use thirtyfour::{By, Key};

/// Runs a line as a script does, and returns its output.
async fn run(browser: &Browser, line: &str) -> Answer<String> {
    let text = browser.eval(&format!("window.lab.run({}).text", json!(line))).await?;
    Ok(text.as_str().unwrap_or_default().to_string())
}

/// Pastes a text at the prompt, and presses Enter.
async fn paste(browser: &Browser, text: &str) -> Answer {
    let text = json!(text);
    let paste = format!(
        "(() => {{ const data = new DataTransfer(); data.setData('text', {text}); \
         return document.querySelector('.prompt input').dispatchEvent( \
         new ClipboardEvent('paste', {{ clipboardData: data, bubbles: true, cancelable: true }})); }})()"
    );
    browser.act(&paste).await?;
    type_line(browser, "").await
}

fn shows(text: &str) -> String {
    format!(
        "[...document.querySelectorAll('.terminal')].pop().textContent.includes({})",
        json!(text)
    )
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_pasted_tutorial_skips_its_output_and_keeps_every_answer() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    browser.fast_forward().await?;
    browser.act("window.lab.play()").await?;

    paste(&browser, "$ etcdctl put boat red\nOK\n$ etcdctl get boat\nboat\nred\n").await?;
    browser.sees(".see-all", "").await?;
    let answers = "[...document.querySelectorAll('#terminal :is(.stdout, .stderr, .error)')].map(it => it.textContent.trim())";
    assert_eq!(browser.eval(answers).await?, json!(["OK", "boat\nred"]));
    browser.point_and_click(".see-all button", "").await?;
    browser.sees(".terminals", "put boat red").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_shell_is_only_loaded_for_a_line_that_needs_it() -> Answer {
    // this copy has no service worker, which would fetch the shell in the background
    let site = Site::at_root(changed("online-dist", |_, bytes| bytes)?);
    let browser = Browser::start().await?;
    lead(&browser, &site, 3, 7).await?;
    let is_loaded =
        "performance.getEntriesByType('resource').some(it => it.name.includes('shell.wasm'))";
    run(&browser, "put a 1; partition n1 n2 | n3; heal; expect commit >= 1").await?;
    assert_eq!(browser.eval(is_loaded).await?, json!(false));
    assert_eq!(run(&browser, "get a -w json | jq -r '.kvs[0].value | @base64d'").await?, "1");
    browser.until(is_loaded).await?;
    browser.assert_quiet().await
}

/// Notes the longest time between two turns of a timer, which is how long the page was blocked.
const WATCH_BLOCKS: &str = "(() => { let last = performance.now(); window.longest = 0; window.turns = 0; \
    setInterval(() => { const now = performance.now(); window.longest = Math.max(window.longest, now - last); \
    last = now; window.turns += 1; }, 4); return true; })()";

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn long_lines_keep_the_page_responsive_and_end_with_ctrl_c_or_are_refused() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    pane(&browser, "terminal").await?;
    browser.eval(WATCH_BLOCKS).await?;
    let nested = format!("jq -n '[0,1,2,3,4,5,6,7,8,9] as $a | {}", "$a[] as $x | ".repeat(8));
    let running = "document.querySelectorAll('.terminals .pending').length";
    for (line, is_refused) in [
        ("while true; do seq 1 100000 | sort | wc -l; done", false),
        (&format!("{nested}$x' | wc -l"), false),
        (&format!("{nested}empty'"), true),
        ("echo 1 | jq '\"x\" * 2000000000 | length'", true),
        ("run 1h", false),
        ("odds 10000 leader n1 | cat", false),
    ] {
        let input = browser.driver.find(By::Css(".prompt input")).await?;
        input.send_keys(Key::Control + "l").await?;
        input.send_keys(line).await?;
        browser.eval("window.longest = 0, window.turns = 0").await?;
        input.send_keys(Key::Enter + "").await?;
        if is_refused {
            browser.until(&shows("too much work")).await?;
        } else {
            browser.until(&format!("{running} == 1 && window.turns > 30")).await?;
            input.send_keys(Key::Control + "c").await?;
            browser.until(&shows("stopped before it was over")).await?;
        }
        browser.until(&format!("{running} == 0")).await?;
        // a busy machine makes this longer, so it's only reported
        println!("{} ms: {line}", browser.eval("Math.round(window.longest)").await?);
    }
    browser.assert_quiet().await
}
