//! Runbooks, pasted into the page.

use e2e::{Browser, browser::Answer, lab::led, story::pane};
use serde_json::json;
use std::time::Duration;
use thirtyfour::{By, Key};

const NO_SPACE: &str = include_str!("../../engine/tests/recorded/runbooks/6-no-space.txt");

/// Runs a line as a script does, and returns its output.
async fn run(browser: &Browser, line: &str) -> Answer<String> {
    let text = browser.eval(&format!("window.lab.run({}).text", json!(line))).await?;
    Ok(text.as_str().unwrap_or_default().to_string())
}

/// Pastes lines at the prompt, runs them, and waits until they're over.
async fn paste(browser: &Browser, lines: &[&str], marker: &str) -> Answer {
    // the typed line has the quotes and the output doesn't, so only the output matches
    let text = json!(format!("{}\necho 'over:' {marker}", lines.join("\n")));
    let paste = format!(
        "(() => {{ const data = new DataTransfer(); data.setData('text', {text}); \
         return document.querySelector('.prompt input').dispatchEvent( \
         new ClipboardEvent('paste', {{ clipboardData: data, bubbles: true, cancelable: true }})); }})()"
    );
    browser.eval(&paste).await?;
    browser.until("document.querySelector('.prompt input').value.includes('over:')").await?;
    browser.driver.find(By::Css(".prompt input")).await?.send_keys(Key::Enter + "").await?;
    browser.until_within(&shows(&format!("over: {marker}")), Duration::from_secs(120)).await
}

fn shows(text: &str) -> String {
    format!("document.querySelector('.terminal').textContent.includes({})", json!(text))
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_full_database_is_seen_everywhere_and_repaired_by_the_runbook() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    pane(&browser, "terminal").await?;
    let lines: Vec<&str> = NO_SPACE.lines().collect();
    run(&browser, lines[0].trim_start_matches("# setup: ")).await?;
    run(&browser, "run until leader").await?;
    browser.eval("window.lab.play()").await?;

    paste(&browser, &lines[1..2], "filled").await?;
    browser.until(&shows("mvcc: database space exceeded")).await?;
    for (line, sign) in [
        ("put a 1", "mvcc: database space exceeded"),
        ("alarm list", "alarm:NOSPACE"),
        ("endpoint status -w table", "alarm:NOSPACE"),
        ("endpoint health", "NOSPACE"),
        ("curl -s http://127.0.0.1:2379/health", "NOSPACE"),
        ("journal n1 --last=all", "NOSPACE"),
        ("metrics n1 | grep quota", "etcd_server_quota_backend_bytes"),
        ("alerts", "QuotaLowSpace"),
    ] {
        let output = run(&browser, line).await?;
        assert!(output.contains(sign), "{line}: {output}");
    }

    browser.eval("window.lab.play()").await?;
    paste(&browser, &lines[2..], "repaired").await?;
    assert_eq!(run(&browser, "alarm list").await?, "");
    assert_eq!(run(&browser, "get newkey --print-value-only").await?, "123");
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_shell_is_only_loaded_for_a_line_that_needs_it() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let is_loaded =
        "performance.getEntriesByType('resource').some(it => it.name.includes('shell-module'))";
    run(&browser, "put a 1; partition n1 n2 | n3; heal; expect commit >= 1").await?;
    assert_eq!(browser.eval(is_loaded).await?, json!(false));
    assert_eq!(run(&browser, "get a -w json | jq -r '.kvs[0].value | @base64d'").await?, "1");
    browser.until(is_loaded).await?;
    browser.assert_quiet().await
}
