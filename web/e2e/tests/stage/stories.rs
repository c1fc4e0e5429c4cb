//! Stories that newcomers go through. Each ends at the explanation, not at the event.

use e2e::{
    Browser, Viewport,
    browser::Answer,
    lab::{led, run},
    level::{act, enter, member, up},
    story::{FATE, choose, click, cluster, fate, lost_write, pane, reach, type_line},
    words::{EN, fixed_part},
};
use serde_json::json;
use thirtyfour::{By, Key};

/// Write, crash the leader, write again. What happened to my write, and may I repeat it?
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_page_explains_a_write_that_was_sent_after_the_leader_crashed() -> Answer {
    for &viewport in sweep::rotate(&Viewport::ALL, 0) {
        let (_site, browser) = led(5, 7).await?;
        browser.viewport(viewport).await?;
        lost_write(&browser, &viewport.width.to_string()).await?;
        browser.assert_quiet().await?;
    }
    Ok(())
}

/// The same story with the keyboard only.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_write_after_a_leader_crash_is_explained_by_keyboard() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    run(&browser, "put greeting hello").await?;
    let leader = browser
        .eval("window.lab.state().members.find(member => member.role === 'leader').id")
        .await?;
    let body = browser.driver.find(By::Css("body")).await?;
    body.send_keys("/").await?;
    browser.assert_focus("#terminal input").await?;
    for line in [format!("crash n{leader}"), "put color blue".into()] {
        let typing = browser.driver.active_element().await?;
        typing.send_keys(line).await?;
        typing.send_keys(Key::Enter + "").await?;
    }
    run(&browser, "run 300ms").await?;
    browser.until("!!document.querySelector('.terminal .pending')").await?;
    reach(&browser, EN.terminal.path, "Tab").await?;
    browser.until("!!document.querySelector('.story')").await?;
    // the end of the timeline is the end of the story
    enter(&browser, ".scrubber input").await?;
    browser.press("End").await?;
    browser.until(&format!("{FATE}?.includes('You may')")).await?;
    browser.assert_quiet().await
}

/// Types lines at the prompt, which `/` focuses.
async fn typed(browser: &Browser, lines: &[&str]) -> Answer {
    browser.driver.active_element().await?.send_keys("/").await?;
    browser.assert_focus("#terminal input").await?;
    for line in lines {
        let before = browser.eval("window.lab.state().head").await?;
        browser
            .driver
            .active_element()
            .await?
            .send_keys(format!("{line}{}", Key::Enter + ""))
            .await?;
        browser.until(&format!("window.lab.state().head > {before}")).await?;
    }
    Ok(())
}

/// Returns the leader and one other member.
async fn two(browser: &Browser) -> Answer<(u64, u64)> {
    let members =
        browser.eval("window.lab.state().members.map(member => [member.id, member.role])").await?;
    let members: Vec<(u64, String)> = serde_json::from_value(members)?;
    let of = |leads: bool| members.iter().find(|(_, role)| (role == "leader") == leads);
    Ok((of(true).expect("one leads").0, of(false).expect("others do not").0))
}

/// The second story with the keyboard. It ends at the card with the lost write and the answer that its client got.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_lost_write_is_explained_by_keyboard() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let (leader, _) = two(&browser).await?;
    let others: Vec<String> =
        (1..=3).filter(|id| *id != leader).map(|id| format!("n{id}")).collect();
    let lines = [
        "run 1s".to_string(),
        format!("partition n{leader} | {}", others.join(" ")),
        format!("put color red --endpoints=n{leader} --command-timeout=1s"),
        "run 6s".into(),
        "heal".into(),
        "run until conflict-found".into(),
    ];
    typed(&browser, &lines.each_ref().map(String::as_str)).await?;
    // from the prompt back to the headline's link
    reach(&browser, "why?", "Shift+Tab").await?;
    let card = "document.querySelector('.decision')?.innerText";
    browser.until(&format!("{card}?.includes('put color red')")).await?;
    browser.until(&format!("{card}?.includes('c1: context deadline exceeded')")).await?;
    browser.assert_quiet().await
}

/// The third story with the keyboard. It ends at the proof.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_disruption_without_pre_vote_is_explained_by_keyboard() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    let (leader, other) = two(&browser).await?;
    let isolate = format!("isolate n{other}");
    let lines = ["run 1s", "rule pre-vote off", &isolate, "run 5s", "heal", "run 5s"];
    typed(&browser, &lines).await?;
    reach(&browser, EN.safety.proof, "Shift+Tab").await?;
    let proof = "document.querySelector('.check-list .bad')?.innerText";
    browser.until(&format!("{proof}?.includes('deposed n{leader}')")).await?;
    browser.assert_quiet().await
}

/// Split, write on both sides, heal. Which write was lost, and what answer did its client get?
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_page_explains_a_write_that_was_lost_when_the_network_healed() -> Answer {
    for &viewport in sweep::rotate(&Viewport::ALL, 1) {
        let (_site, browser) = led(5, 7).await?;
        browser.viewport(viewport).await?;
        let leader = browser
            .eval("window.lab.state().members.find(member => member.role === 'leader').id")
            .await?;
        run(&browser, "run 1s").await?;
        cluster(&browser).await?;
        type_line(&browser, "put color blue").await?;
        run(&browser, "run 1s").await?;
        click(&browser, EN.page.fault_partition).await?;
        pane(&browser, "terminal").await?;
        type_line(&browser, &format!("put color red --endpoints=n{leader}")).await?;
        run(&browser, "run 8s").await?;
        let other = browser
            .eval(
                "window.lab.state().members.filter(m => m.role === 'leader').map(m => m.id).at(-1)",
            )
            .await?;
        assert_ne!(other, leader, "the others have elected one of them");
        type_line(&browser, &format!("put color blue --endpoints=n{other}")).await?;
        run(&browser, "run 1s").await?;
        cluster(&browser).await?;
        click(&browser, EN.page.fault_heal).await?;
        run(&browser, "run 2s").await?;
        // the timeline marks the lost write, and the terminal has a link to the explanation
        let mark = format!(
            "[...document.querySelectorAll('.mark')].some(it => it.title.includes({:?}))",
            fixed_part(EN.steps.dropped[1])
        );
        browser.until(&mark).await?;
        pane(&browser, "terminal").await?;
        click(&browser, EN.terminal.became).await?;
        fate(&browser, "no log has it").await?;
        browser.shot(&format!("story-healed-{}", viewport.width)).await?;
        browser.assert_quiet().await?;
    }
    Ok(())
}

/// Turn PreVote off, isolate, heal. Which member was disturbed, and by which?
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_page_explains_a_disruption_by_a_member_without_pre_vote() -> Answer {
    for &viewport in sweep::rotate(&Viewport::ALL, 2) {
        let (_site, browser) = led(5, 7).await?;
        browser.viewport(viewport).await?;
        run(&browser, "run 1s").await?;
        run(&browser, "rule pre-vote off").await?;
        let (leader, other) = two(&browser).await?;
        cluster(&browser).await?;
        act(&browser, other, &format!("isolate n{other}")).await?;
        run(&browser, "run 5s").await?;
        act(&browser, other, "heal").await?;
        // time stops at the moment when the promise is broken
        browser.eval("window.lab.run('run 5s')").await?;
        let broken = browser.driver.find(By::Css(".rules-off.bad button")).await?;
        broken.click().await?;
        let proof = "document.querySelector('.check-list .bad')?.innerText";
        let told = format!("n{other} still asked for votes");
        browser.until(&format!("{proof}?.includes('{told}')")).await?;
        browser.until(&format!("{proof}?.includes('deposed n{leader}')")).await?;
        browser.shot(&format!("story-disturbed-{}", viewport.width)).await?;
        browser.assert_quiet().await?;
    }
    Ok(())
}

/// A click does what its label says, and does it only once.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_click_keeps_the_focus_and_a_double_click_counts_once() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    let said = |line: &str| {
        format!(
            "[...document.querySelectorAll('.terminal .command .said')].filter(it => it.innerText === '{line}').length"
        )
    };
    type_line(&browser, "put color blue").await?;
    browser.press(" ").await?;
    browser.until("window.lab.state().playing").await?;
    assert_eq!(browser.eval(&said("put color blue")).await?, 1, "Space lets time pass");
    browser.eval("window.lab.pause()").await?;
    run(&browser, "run 1s").await?;
    browser.sees(".see-inside", "").await?;
    browser.double_click(".try").await?;
    browser.until("window.lab.text().includes('partition')").await?;
    let heals =
        browser.eval("[...document.querySelectorAll('.echo .said')].some(said => said.innerText.startsWith('heal'))").await?;
    assert_eq!(heals, false, "the button has become another one meanwhile");
    // the isolated member can be reconnected where it was isolated
    act(&browser, 1, "isolate n1").await?;
    up(&browser).await?;
    browser.until("!!document.querySelector('.link.cut, .tear')").await?;
    act(&browser, 1, "heal").await?;
    up(&browser).await?;
    browser.until("!document.querySelector('.link.cut, .tear')").await?;
    browser.assert_quiet().await
}

/// A new cluster doesn't discard the old one, and visitors can skip the time in which nothing happens.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_new_cluster_keeps_the_old_one_and_idle_time_can_be_skipped() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    run(&browser, "put precious work").await?;
    choose(&browser, EN.page.fault_crash).await?;
    click(&browser, EN.play.to_election).await?;
    let leads = "window.lab.state().members.some(member => member.role === 'leader')";
    browser.until(leads).await?;
    type_line(&browser, "cluster 3").await?;
    browser.until("window.lab.state().members.length === 3").await?;
    browser.eval("document.querySelector('.notice.before button').click()").await?;
    browser.until("window.lab.state().members.length === 5").await?;
    let value = browser.eval("window.lab.run('get precious --print-value-only').text").await?;
    assert_eq!(value, "work");
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_request_that_never_arrives_is_not_drawn_in_the_member() -> Answer {
    let (_site, browser) = led(3, 1).await?;
    run(&browser, "put b 1 --endpoints=n3; isolate c1").await?;
    member(&browser, 2).await?;
    type_line(&browser, "put a 1").await?;
    click(&browser, EN.terminal.path).await?;
    browser.sees(".story", "").await?;
    let shown = "['[data-open=n2] [data-row=n2] .member text', '[data-open] [data-thing^=Request]', '.trail .current']
        .map(it => document.querySelector(it)?.textContent)";
    assert_eq!(browser.eval(shown).await?, json!(["n2", null, "No answer"]));
    browser.shot("story-never-arrived").await?;
    browser.assert_quiet().await
}
