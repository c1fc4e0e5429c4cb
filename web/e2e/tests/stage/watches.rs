//! Watches, leases, locks and compaction on the page, in a real browser.

use e2e::{
    browser::Answer,
    lab::{led, run},
    story::{pane, type_line},
};
use thirtyfour::{By, Key};

/// Returns the output below the first command that contains `command`.
fn under(command: &str) -> String {
    format!(
        "(() => {{ const lines = [...document.querySelectorAll('.terminals .line')]; \
         const at = lines.findIndex(line => line.innerText.includes('{command}')); \
         return (lines[at + 1]?.innerText ?? '').replace(/\\s+/g, ' ').trim(); }})()"
    )
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_watch_runs_beside_other_commands_and_survives_its_member() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    pane(&browser, "terminal").await?;
    type_line(&browser, "watch greeting --endpoints=n1,n2,n3").await?;
    browser.until("!!document.querySelector('.terminal .pending')").await?;
    run(&browser, "run 1s").await?;
    type_line(&browser, "put greeting hello").await?;
    run(&browser, "run 1s").await?;
    let heard = |events: &str| format!("{} === '{events}'", under("watch greeting"));
    browser.until(&heard("PUT greeting hello")).await?;
    // when its member crashes, the watch continues at another endpoint without gaps or repeats
    for line in ["crash n1", "run 5s", "put greeting again --endpoints=n2,n3", "run 1s"] {
        run(&browser, line).await?;
    }
    let both = "PUT greeting hello PUT greeting again";
    browser.until(&heard(both)).await?;
    browser.shots("watch-terminal").await?;
    browser.eval("document.querySelector('.pending .cancel').click()").await?;
    browser.until("!document.querySelector('.terminal .pending')").await?;
    let all = browser.eval(&under("watch greeting")).await?;
    assert_eq!(all, format!("{both} exit 130"), "what it has said stays");
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_watch_has_a_terminal_of_its_own_beside_the_first() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    pane(&browser, "terminal").await?;
    browser.eval("document.querySelector('.terminals .another').click()").await?;
    browser.until("document.querySelectorAll('.terminals .terminal').length === 2").await?;
    browser
        .until(
            "document.activeElement === document.querySelectorAll('.terminals .prompt input')[1]",
        )
        .await?;
    let typing = browser.driver.active_element().await?;
    typing.send_keys("watch greeting" + Key::Enter).await?;
    run(&browser, "run 1s").await?;
    type_line(&browser, "put greeting hello").await?;
    run(&browser, "run 1s").await?;
    let of = |terminal: u32, text: &str| {
        format!(
            "document.querySelectorAll('.terminals .terminal')[{terminal}].innerText.includes('{text}')"
        )
    };
    browser.until(&format!("{} && {}", of(1, "PUT\\ngreeting"), of(0, "OK"))).await?;
    assert_eq!(browser.eval(&of(0, "PUT\\ngreeting")).await?, false, "each hears its own");
    browser.shots("terminals-two").await?;
    browser.eval("document.querySelector('.terminals .whole').click()").await?;
    browser.shots("terminals-whole").await?;
    browser.eval("document.querySelector('.terminals .whole').click()").await?;
    // Ctrl+C ends only the command in this terminal
    browser.driver.find_all(By::Css(".terminals .prompt input")).await?[1]
        .send_keys(Key::Control + "c")
        .await?;
    browser.until("!document.querySelector('.terminal .pending')").await?;
    browser.eval("document.querySelector('.terminal header button').click()").await?;
    browser.until("document.querySelectorAll('.terminals .terminal').length === 1").await?;
    browser.until("document.activeElement === document.querySelector('.prompt input')").await?;
    browser.assert_quiet().await
}
