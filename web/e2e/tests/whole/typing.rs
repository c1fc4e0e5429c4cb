//! What becomes of keys that are typed before a click at the prompt.

use e2e::{
    Browser, Engine, Site, Viewport,
    browser::Answer,
    lab::{lead, led, run},
    visitor::arrive,
    words::EN,
};

async fn prompt_text(browser: &Browser) -> Answer<serde_json::Value> {
    browser.eval("document.querySelector('#terminal input').value").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_command_that_is_typed_without_a_focus_runs() -> Answer {
    for address in ["", "#view=rows&panes=terminal", "#lesson=build-etcd.2"] {
        let (_site, browser) = arrive(Viewport::LAPTOP, address).await?;
        browser.sees(if address.contains("lesson") { ".lesson h2" } else { ".say" }, "").await?;
        browser.type_text("put a 1").await?;
        assert_eq!(prompt_text(&browser).await?, "put a 1", "{address}");
        browser.assert_in_sight("#terminal input", "").await?;

        browser.press("Enter").await?;
        browser.sees(".lines .command", "put a 1").await?;
        browser.assert_quiet().await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_lowercase_letter_begins_a_command_also_on_a_slide() -> Answer {
    for fragment in ["", "#hall", "#lesson=build-etcd.2&hall", "#lesson=07-taken-back.4"] {
        let (_site, browser) = arrive(Viewport::LAPTOP, fragment).await?;
        for word in ["lease", "isolate", "txn", "status", "n1"] {
            browser.eval("document.activeElement.blur()").await?;
            browser.type_text(word).await?;
            let text = prompt_text(&browser).await?;
            assert!(text.as_str().is_some_and(|it| it.ends_with(word)), "{fragment}: {text}");
        }
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn shortcuts_dialogs_and_remotes_keep_their_letters() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    for (key, view) in
        [("S", EN.rows.name), ("L", EN.lanes.show), ("L", EN.rows.ring), ("I", EN.rows.inside)]
    {
        browser.press(&format!("Shift+{key}")).await?;
        browser.sees(".views [aria-pressed=true]", view).await?;
    }
    browser.type_text("?g").await?;
    browser.sees("dialog[open]", EN.help.keys_title).await?;
    assert_eq!(prompt_text(&browser).await?, "");

    let (_site, browser) = arrive(Viewport::LAPTOP, "#lesson=build-etcd.2&hall").await?;
    browser.sees(".lesson h2", "").await?;
    browser.press("b").await?;
    assert_eq!(prompt_text(&browser).await?, "");
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_letter_replaces_the_composers_command_and_continues_your_own() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "put pet cat").await?;
    browser.point_and_click(".verbs button", "del").await?;
    assert_eq!(prompt_text(&browser).await?, "del pet");
    browser.type_text("get p").await?;
    assert_eq!(prompt_text(&browser).await?, "get p");

    // A slider has the focus after a click, but no use for letters.
    browser.eval("document.querySelector('.scrubber input').focus()").await?;
    browser.type_text("et").await?;
    assert_eq!(prompt_text(&browser).await?, "get pet");
    Ok(())
}

/// The page moves the focus during `keydown`, and relies on the browser to type the letter there.
async fn first_letter_arrives(engine: Engine) -> Answer {
    let (site, browser) = (Site::start(), Browser::start_engine(engine).await?);
    lead(&browser, &site, 3, 7).await?;
    browser.driver.action_chain().send_keys("get pet").perform().await?;
    browser.until("document.querySelector('#terminal input').value === 'get pet'").await
}

#[tokio::test]
#[ignore = "needs dist/ and Firefox: cargo xtask test"]
async fn the_first_letter_reaches_the_prompt_in_firefox() -> Answer {
    first_letter_arrives(Engine::Firefox).await
}

#[tokio::test]
#[ignore = "needs dist/ and WebKitGTK: cargo xtask test"]
async fn the_first_letter_reaches_the_prompt_in_webkitgtk() -> Answer {
    first_letter_arrives(Engine::WebKit).await
}
