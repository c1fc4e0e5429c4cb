//! What visitors see and use: cluster map, details, timeline, keyboard. Screenshots of every state go to `target/shots`.

use e2e::lab::{led, run};
use e2e::level::{self, act, why};
use e2e::story::choose;
use e2e::{Browser, Scheme, browser::Answer, words::EN};
use serde_json::Value;

async fn click(browser: &Browser, selector: &str) -> Answer {
    let selector = Value::from(selector);
    let click = "dispatchEvent(new MouseEvent('click', { bubbles: true }))";
    browser.until(&format!("!!document.querySelector({selector})")).await?;
    browser.eval(&format!("document.querySelector({selector}).{click}")).await.map(drop)
}

/// Returns the text of the first element that matches the selector.
async fn text(browser: &Browser, selector: &str) -> Answer<String> {
    let expression = format!("document.querySelector({})?.innerText ?? ''", Value::from(selector));
    let text = browser.eval(&expression).await?;
    Ok(text.as_str().unwrap_or_default().to_string())
}

async fn moment(browser: &Browser) -> Answer<u64> {
    let moment = browser.eval("window.lab.state().moment").await?;
    Ok(moment.as_u64().expect("a number"))
}

/// Goes back from decision to decision until an expression is true.
async fn go_back_until(browser: &Browser, what: &str) -> Answer {
    for _ in 0..60 {
        if browser.eval(what).await? == true {
            return Ok(());
        }
        let before = moment(browser).await?;
        click(browser, ".steps button:first-child").await?;
        browser.until(&format!("window.lab.state().moment < {before}")).await?;
        browser.drawn().await?;
    }
    panic!("at no decision: {what}")
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_click_opens_a_member_and_each_action_is_a_command() -> Answer {
    let (_site, browser) = led(3, 31).await?;
    level::member(&browser, 2).await?;
    browser.sees("[data-open=n2]", "").await?;
    browser.shots("member-opened").await?;
    act(&browser, 2, "crash n2").await?;
    browser.until("document.querySelector('.line.echo .said')?.innerText === 'crash n2'").await?;
    let alive = browser.eval("window.lab.state().members.find(m => m.id === 2).alive").await?;
    assert_eq!(alive, false);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_why_panel_names_the_rule_the_log_line_and_a_known_cause() -> Answer {
    let (_site, browser) = led(3, 32).await?;
    // before that, its member knows no leader, and the put would have to wait for one
    run(&browser, "run 500ms").await?;
    run(&browser, "put greeting hello").await?;
    why(&browser).await?;
    // one of the last decisions has the visitor's action as its cause, and one has a log line of etcd
    let (action, line) = (
        "document.querySelector('.causes .origin')?.innerText.includes('put greeting hello')",
        "!!document.querySelector('.decision .log-line pre')",
    );
    go_back_until(&browser, action).await?;
    browser.shots("why-put").await?;
    go_back_until(&browser, line).await?;
    assert!(!text(&browser, ".decision .rule").await?.is_empty());
    assert!(!text(&browser, ".decision .log-line pre").await?.is_empty());
    browser.shots("why").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn shift_and_an_arrow_go_by_moments_but_no_key_does_while_typing() -> Answer {
    let (_site, browser) = led(3, 35).await?;
    let start = moment(&browser).await?;
    browser.eval("document.activeElement?.blur()").await?;
    browser.press("Shift+ArrowLeft").await?;
    browser.until(&format!("window.lab.state().moment === {}", start - 1)).await?;
    browser.press("Shift+ArrowRight").await?;
    browser.until(&format!("window.lab.state().moment === {start}")).await?;
    browser.eval("document.querySelector('.scrubber input').focus()").await?;
    browser.press("ArrowLeft").await?;
    browser.until(&format!("window.lab.state().moment === {}", start - 1)).await?;
    browser.eval("document.querySelector('.prompt input').focus()").await?;
    browser.press("a").await?;
    browser.press("ArrowLeft").await?;
    browser.press(" ").await?;
    assert_eq!(moment(&browser).await?, start - 1);
    assert_eq!(browser.eval("window.lab.state().playing").await?, false);
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn members_are_reached_and_chosen_by_the_keyboard() -> Answer {
    let (_site, browser) = led(3, 36).await?;
    browser.eval("document.activeElement?.blur()").await?;
    let at = "(document.activeElement.getAttribute('aria-label') ?? '')";
    let mut reached = false;
    for _ in 0..60 {
        browser.press("Tab").await?;
        reached = browser.eval(&format!("{at}.startsWith('n1,')")).await? == true;
        if reached {
            break;
        }
    }
    assert!(reached, "n1 is not on the way of the Tab key");
    browser.press("Enter").await?;
    browser
        .until(&format!("document.activeElement.innerText === {:?}", EN.play.look_inside))
        .await?;
    browser.press("Enter").await?;
    browser.sees("[data-open=n1]", "").await?;
    browser.assert_focus(".say").await?;
    browser.press("Escape").await?;
    browser.until(&format!("{at}.startsWith('n1,')")).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn without_motion_packets_stand_and_the_table_lists_them() -> Answer {
    let (_site, browser) = led(3, 38).await?;
    browser.prefers(Scheme::Light, true).await?;
    run(&browser, "cut n1 n2").await?;
    browser.eval("window.lab.play()").await?;
    browser.until("document.querySelectorAll('.packet').length > 0").await?;
    let standing =
        "[...document.querySelectorAll('.packet')].every(it => !it.getAnimations().length)";
    assert_eq!(browser.eval(standing).await?, true);

    // on a busy machine, those packets have arrived before the clock stops
    browser.act("window.lab.pause()").await?;
    browser.until("(!!document.querySelector('.packet[class*=Msg]') || (window.lab.run('run 5ms'), window.lab.drawn()))").await?;
    choose(&browser, EN.stage.as_table).await?;
    browser.until("!!document.querySelector('.as-table table')").await?;
    let listed = text(&browser, ".as-table").await?;
    assert!(listed.contains("Msg") && listed.contains("cut"), "{listed}");
    browser.shots("as-table").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_client_is_a_tag_with_its_last_answer_and_its_actions() -> Answer {
    let (_site, browser) = led(5, 42).await?;
    run(&browser, "run 1s; partition n1 | n2 | n3 | n4 n5").await?;
    // the visitor's own requests come from the prompt, so these clients start at c2
    for client in 2..=5 {
        let line = format!("c{client}: put a 1 --endpoints=n{client} --command-timeout=100ms");
        browser.eval(&format!("window.lab.run({})", Value::from(line))).await?;
        run(&browser, "run 200ms").await?;
    }
    browser.until("document.querySelectorAll('.client').length === 4").await?;
    browser.shots("four-clients").await?;

    browser.point_and_click(".client[aria-label*='deadline exceeded']", "c2").await?;
    browser.sees(".actions", "deadline exceeded").await?;
    browser.assert_in_sight(".actions button", EN.stage.pause).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_page_says_which_etcd_it_is_and_what_tcp_would_do() -> Answer {
    let (_site, browser) = led(3, 43).await?;
    choose(&browser, EN.page.help).await?;
    browser.until("!!document.querySelector('dialog[open]')").await?;
    let help = text(&browser, ".dialog-body").await?;
    for part in ["3.5.16, 3.5.36", "only its own flags", "etcd-io/raft 3.7", "With TCP"] {
        assert!(help.contains(part), "{part} is missing in {help}");
    }
    browser.eval("document.querySelector('.dialog-body ul').scrollIntoView()").await?;
    browser.shots("help").await?;
    click(&browser, ".dialog header button").await?;
    let told = browser.eval("window.lab.run('get a --min-mod-rev=1').text").await?;
    assert!(told.as_str().is_some_and(|told| told.contains("3.6")), "{told}");
    // a link that's cut in one direction, and a lost packet
    run(&browser, "cut n1 -> n2").await?;
    click(&browser, ".link.cut").await?;
    browser.until("document.querySelector('.actions .what')?.innerText.includes('TCP')").await?;
    browser.shots("cut-one-way").await?;
    why(&browser).await?;
    click(&browser, ".packet").await?;
    click(&browser, ".actions button[title^='drop']").await?;
    browser
        .until("document.querySelector('.inspector').innerText.includes('TCP would send it again')")
        .await
}
