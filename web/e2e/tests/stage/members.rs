//! Membership, linearizable reads, and rules, changed with the buttons that visitors click.

use e2e::lab::{led, run};
use e2e::level::{act, share, tap, why};
use e2e::{Browser, Viewport, browser::Answer, words::EN};
use serde_json::Value;

async fn click(browser: &Browser, selector: &str) -> Answer {
    let selector = Value::from(selector);
    browser.until(&format!("!!document.querySelector({selector})")).await?;
    let click = "dispatchEvent(new MouseEvent('click', { bubbles: true }))";
    browser.act(&format!("document.querySelector({selector}).{click}")).await
}

/// Clicks a menu item in the header, by its text.
async fn menu(browser: &Browser, what: &str) -> Answer {
    let what = Value::from(what);
    let found = format!(
        "[...document.querySelectorAll('.menu li button')].find(b => b.textContent.includes({what}))"
    );
    browser.until(&format!("!!{found}")).await?;
    browser.eval(&format!("{found}.click()")).await.map(drop)
}

/// Returns the ID of the member on a machine.
async fn id(browser: &Browser, machine: u64) -> Answer<String> {
    Ok(member(browser, machine).await?["member"].as_str().expect("an id").to_string())
}

/// Runs an action of a member, by its command.
async fn action(browser: &Browser, member: u64, command: &str) -> Answer {
    act(browser, member, command).await?;
    let said = "[...document.querySelectorAll('.line.echo .said')].map(line => line.innerText)";
    browser.until(&format!("{said}.includes('{command}')")).await
}

/// Types a line at the prompt. Unlike `window.lab.run`, it doesn't wait for the answer.
async fn type_line(browser: &Browser, line: &str) -> Answer {
    let input = browser.driver.find(thirtyfour::By::Css(".prompt input")).await?;
    input.send_keys(line).await?;
    input.send_keys(thirtyfour::Key::Enter + "").await?;
    browser.until("!!document.querySelector('.terminal .pending')").await
}

async fn text(browser: &Browser, selector: &str) -> Answer<String> {
    let expression = format!("document.querySelector({})?.innerText ?? ''", Value::from(selector));
    Ok(browser.eval(&expression).await?.as_str().unwrap_or_default().to_string())
}

async fn member(browser: &Browser, id: u64) -> Answer<Value> {
    let state = browser.eval("window.lab.state()").await?;
    let members = state["members"].as_array().cloned().unwrap_or_default();
    Ok(members.into_iter().find(|member| member["id"] == id).unwrap_or_default())
}

async fn leader(browser: &Browser) -> Answer<u64> {
    let leader = "window.lab.state().members.find(m => m.role === 'leader')?.id ?? 0";
    Ok(browser.eval(leader).await?.as_u64().unwrap_or_default())
}

/// Runs axe on a desktop and on a phone.
async fn no_barriers(browser: &Browser, state: &str) -> Answer {
    for viewport in [Viewport::DESKTOP, Viewport::PHONE] {
        browser.viewport(viewport).await?;
        browser.assert_no_barriers(&format!("{state}, {viewport:?}")).await?;
    }
    browser.shots(state).await?;
    browser.viewport(Viewport::DESKTOP).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_learner_is_added_catches_up_and_is_promoted() -> Answer {
    let (_site, browser) = led(3, 51).await?;
    run(&browser, "put greeting hello").await?;
    // etcd adds no member until all members have been connected for five seconds
    run(&browser, "run 6s").await?;
    menu(&browser, "member add n4 --peer-urls=http://127.0.0.1:23804 --learner").await?;
    run(&browser, "run 500ms").await?;
    browser.until("!!document.querySelector('.member.awaited.learner')").await?;
    assert_eq!(member(&browser, 4).await?["standing"], "awaited");
    no_barriers(&browser, "learner-awaited").await?;
    action(&browser, 4, "start n4").await?;
    run(&browser, "run 3s").await?;
    browser.until("!!document.querySelector('.member.learner:not(.awaited)')").await?;
    let (four, one) = (member(&browser, 4).await?, member(&browser, 1).await?);
    assert_eq!((&four["learner"], &four["revision"]), (&Value::from(true), &one["revision"]));
    browser.shots("learner").await?;
    action(&browser, 4, &format!("member promote {}", id(&browser, 4).await?)).await?;
    run(&browser, "run 1s").await?;
    browser.until("!document.querySelector('.member.learner')").await?;
    assert_eq!(member(&browser, 4).await?["learner"], false);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_leader_is_moved_and_a_member_removed() -> Answer {
    let (_site, browser) = led(5, 52).await?;
    run(&browser, "run 6s").await?;
    let old = leader(&browser).await?;
    let next = old % 5 + 1;
    action(&browser, next, &format!("move-leader {}", id(&browser, next).await?)).await?;
    // etcdctl first asks each endpoint whether it's the leader
    for _ in 0..12 {
        run(&browser, "run 100ms").await?;
    }
    assert_eq!(leader(&browser).await?, next);
    action(&browser, old, &format!("member remove {}", id(&browser, old).await?)).await?;
    run(&browser, "run 4s").await?;
    assert_eq!(member(&browser, old).await?["standing"], "removed");
    browser.until("document.querySelectorAll('.member').length === 4").await?;
    browser.shots("removed").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_read_at_a_leader_that_is_cut_off_waits_and_says_why() -> Answer {
    let (_site, browser) = led(5, 53).await?;
    run(&browser, "run 1s").await?;
    run(&browser, "put greeting hello").await?;
    let leader = leader(&browser).await?;
    run(&browser, &format!("isolate n{leader}")).await?;
    type_line(&browser, &format!("get greeting --endpoints=n{leader}")).await?;
    run(&browser, "run 60ms").await?;
    why(&browser).await?;
    browser.until("!!document.querySelector('.because .answer')").await?;
    let answer = text(&browser, ".because").await?;
    for reason in ["still waiting for “get greeting", "1 of 5, 3 needed", "can't reach a quorum"]
    {
        assert!(answer.contains(reason), "{reason}: {answer}");
    }
    assert_eq!(answer.matches("cut off").count(), 4, "{answer}");
    no_barriers(&browser, "read-waits").await?;
    tap(&browser, ".why-place > button").await?;
    e2e::story::click_in(&browser, ".terminal", EN.terminal.path).await?;
    // each step jumps to its moment and lights its place on the map
    browser.point_and_click(".trail span", "Heartbeats").await?;
    browser
        .until("document.querySelector('.told h1')?.innerText.includes('still the leader')")
        .await?;
    let past = "(it => it.moment < it.head)(window.lab.state())";
    browser
        .until(&format!("{past} && !!document.querySelector('[data-open] [data-tally]')"))
        .await?;
    tap(&browser, ".example-turn .forward").await?;
    tap(&browser, ".reasons .why").await?;
    browser.until("document.querySelector('.story-why').innerText.includes('is lost')").await?;
    no_barriers(&browser, "read-path").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_rule_that_is_off_is_named_and_its_violation_is_shown() -> Answer {
    let (site, browser) = led(3, 54).await?;
    run(&browser, "run 1s").await?;
    menu(&browser, EN.safety.menu).await?;
    click(&browser, ".rule-list [title='rule check-quorum off']").await?;
    browser.until("!!document.querySelector('.rule-list [aria-checked=false]')").await?;
    no_barriers(&browser, "rules").await?;
    click(&browser, ".dialog header button").await?;
    assert!(text(&browser, ".rules-off").await?.contains("CheckQuorum"));
    let leader = leader(&browser).await?;
    run(&browser, &format!("isolate n{leader}")).await?;
    // time stops at the moment when the promise is broken
    browser.eval("window.lab.run('run 10s')").await?;
    browser.until("!!document.querySelector('.rules-off.bad')").await?;
    click(&browser, ".rules-off.bad button").await?;
    browser.until("!!document.querySelector('.check-list .bad pre')").await?;
    let proof = text(&browser, ".check-list .bad").await?;
    assert!(proof.contains(&format!("n{leader}")), "{proof}");
    no_barriers(&browser, "violation").await?;
    click(&browser, ".dialog header button").await?;
    // a shared link also says that a rule is off
    share(&browser).await?;
    browser.until("location.hash.startsWith('#z=')").await?;
    let link = browser.eval("location.href").await?;
    let link = link.as_str().unwrap_or_default().to_string();
    let other = Browser::start().await?;
    other.open(&link).await?;
    other.until("document.querySelector('.rules-off')?.innerText.includes('CheckQuorum')").await?;
    other.until("!!document.querySelector('.rules-off.bad')").await?;
    drop(site);
    browser.assert_quiet().await
}
