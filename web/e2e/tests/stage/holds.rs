//! The cluster's picture shows etcd, not only Raft: each member's revision and value, and reads on the wires.

use e2e::{
    Browser, Viewport,
    browser::Answer,
    lab::{led, run},
    words::EN,
};

/// The newest value in each large store, from n1 on. That of a store which is called old is in brackets.
const SHOWN: &str =
    "[...document.querySelectorAll('.stage [data-member]:has(.present)')].map(member => {
    const value = member.querySelector('.present text').textContent;
    return member.querySelector('[data-thing*=Others] .in-alarm') ? `(${value})` : value;
}).join(' | ')";

async fn run_all(browser: &Browser, lines: &[&str]) -> Answer {
    for line in lines {
        run(browser, line).await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_partition_leaves_one_side_with_the_older_value() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    browser.viewport(Viewport::DESKTOP).await?;
    browser.until(&format!("{SHOWN} === ''")).await?;
    assert_eq!(browser.eval("!document.querySelector('.see-inside')").await?, true);
    run_all(&browser, &["put color blue", "run 1s", "partition n1 | n2 n3", "run 5s"]).await?;
    run_all(&browser, &["put color red --endpoints=n2", "run 1s"]).await?;
    let sides = "(blue) | red";
    browser.until(&format!("{SHOWN} === '{sides}'")).await?;
    let spoken = "document.querySelector('[data-member=n1] .member').getAttribute('aria-label')";
    let older = EN.stage.holds_older("color", "blue");
    browser.until(&format!("{spoken}.includes({older:?})")).await?;
    browser.sees(".client-card .follow", EN.terminal.path).await?;
    browser.viewport(Viewport::PHONE).await?;
    browser.until(&format!("{SHOWN} === '{sides}'")).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_old_value_opens_its_menu_in_the_store_and_reads_its_own_key() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run_all(&browser, &["put pet cat", "put pet dog --endpoints=n2", "run 100ms"]).await?;
    let old = "[data-member=n2] [data-thing*=Change]";
    let [clicked, _] = browser.resting_place(old, "cat").await?;
    browser.point_and_click(old, "cat").await?;
    let [menu, _] = browser.middle_of(".popover", "get pet --rev=2").await?;
    assert!((menu - clicked).abs() < 300, "the menu is at {menu}, and the value at {clicked}");
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_message_of_a_read_is_blue() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "run 1s").await?;
    assert_eq!(browser.eval("!document.querySelector('.packet.hue-you')").await?, true);
    browser.eval("window.before = window.lab.state().moment").await?;
    let follower = browser.eval("window.lab.state().members.find(m => m.role === 'follower').id");
    run(&browser, &format!("get color --endpoints=n{}", follower.await?)).await?;
    let seen = "(async () => {
        const seen = new Set();
        for (let moment = window.before; window.lab.seek(moment) === moment; moment++) {
            await window.lab.drawn();
            for (const title of document.querySelectorAll('.packet.hue-you[class*=Msg] title')) seen.add(title.textContent);
        }
        return [...seen].join(', ');
    })()";
    let all = "MsgReadIndex, MsgHeartbeat, MsgHeartbeatResp, MsgReadIndexResp";
    assert_eq!(browser.eval(seen).await?, all);
    browser.assert_quiet().await
}
