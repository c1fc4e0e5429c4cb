//! A test leaves no file and no browser behind. A browser that goes on playing the page would slow down every later test and figure.

use e2e::{Browser, Site, browser::Answer, lab::led, scratch::Scratch, story::choose, words::EN};
use serde_json::json;
use std::{env, fs, os::unix::fs::PermissionsExt, process::Command, time::Duration};

/// Any short test that starts a browser.
const TEST: &str = "whole::screens::the_check_sees_each_kind_of_fault";

/// Starts the browser as a child, which survives when the driver kills the script.
const SCRIPT: &str = "#!/bin/sh\n(\"$REAL_CHROME\" \"$@\"; touch \"$ENDED\") &\nwait\n";

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_browser_that_a_script_starts_ends_with_its_test() -> Answer {
    let line = Browser::start().await?.cdp("Browser.getBrowserCommandLine", json!({})).await?;
    let chrome = line["arguments"][0].as_str().expect("a command line begins with its program");
    let folder = Scratch::create();
    let (script, ended) = (folder.join("chrome"), folder.join("ended"));
    fs::write(&script, SCRIPT)?;
    fs::set_permissions(&script, fs::Permissions::from_mode(0o700))?;

    let mut test = Command::new(env::current_exe()?);
    test.env("CHROME", script).env("REAL_CHROME", chrome).env("ENDED", &ended);
    let output = test.args(["--ignored", "--exact", TEST]).output()?;
    let printed = String::from_utf8_lossy(&output.stdout);
    assert!(printed.contains(" 1 passed"), "{printed}");

    for _ in 0..300 {
        if ended.exists() {
            return Ok(());
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("the browser is still running")
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_reused_browser_keeps_nothing_of_the_test_before() -> Answer {
    let _keeps_the_pool = Browser::start().await?;
    let site = Site::start();
    for address in [&site.url, &site.url, &e2e::single_file(), &e2e::single_file()] {
        let browser = Browser::start().await?;
        browser.open(address).await?;
        let traces = "[localStorage.trace, sessionStorage.trace, window.trace].join('')";
        assert_eq!(browser.eval(traces).await?, "");
        browser.assert_quiet().await?;

        browser
            .eval("localStorage.trace = sessionStorage.trace = 1, console.error('trace')")
            .await?;
        let script = json!({ "source": "window.trace = 1" });
        browser.cdp("Page.addScriptToEvaluateOnNewDocument", script).await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_download_ends_with_its_test() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let folder = browser.downloads().to_path_buf();
    choose(&browser, EN.page.save).await?;

    for _ in 0..300 {
        let mut files = fs::read_dir(&folder)?.flatten();
        if files.any(|file| file.path().extension().is_some_and(|end| end == "etcdscope")) {
            drop(browser);
            assert!(!folder.exists());
            return Ok(());
        }
        tokio::time::sleep(Duration::from_millis(100)).await;
    }
    panic!("the file was saved somewhere else")
}
