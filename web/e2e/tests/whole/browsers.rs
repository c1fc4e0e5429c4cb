//! Browsers with an input method, and browsers that lack something.

use e2e::{Browser, Site, Viewport, browser::Answer, lab::READY, single_file, visitor::arrive};
use serde_json::json;

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn no_key_acts_while_an_input_method_is_composing() -> Answer {
    let (_site, browser) = arrive(Viewport::DESKTOP, "#lesson=01-three-machines.4").await?;
    browser.sees(".goal", "").await?;
    browser.point_and_click("#terminal input", "").await?;
    browser.cdp("Input.insertText", json!({ "text": "put" })).await?;

    let state = "[location.hash, document.activeElement.value]";
    // Safari has ended the composition by the time that it sends Enter
    for sign in ["isComposing: true", "keyCode: 229"] {
        for key in ["Enter", "Escape", "PageUp", "PageDown", "Tab"] {
            let event =
                format!("new KeyboardEvent('keydown', {{ key: '{key}', {sign}, bubbles: true }})");
            browser.eval(&format!("document.activeElement.dispatchEvent({event})")).await?;
            let expected = json!(["#lesson=01-three-machines.4", "put"]);
            assert_eq!(browser.eval(state).await?, expected, "{key}, {sign}");
        }
    }

    browser.press("PageUp").await?;
    browser.until("location.hash.endsWith('.3')").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_browser_without_a_needed_feature_says_which_versions_work() -> Answer {
    let site = Site::start();
    for (feature, address) in [("light-dark", &site.url), (":has", &single_file())] {
        let browser = Browser::start().await?;
        let lack = format!("CSS.supports = (...parts) => !parts.join().includes('{feature}')");
        browser.cdp("Page.addScriptToEvaluateOnNewDocument", json!({ "source": lack })).await?;
        browser.open(address).await?;
        browser.sees("#boot-old", "Safari or iOS 17.5").await?;
        assert_eq!(browser.eval(READY).await?, false);
    }
    Ok(())
}
