//! The logs of several members are dropped on the page and become one timeline.

use e2e::{browser::Answer, lab::led};
use serde_json::json;

/// Returns the log of a member that follows `a1` until its connection closes, and then elects `b2`.
fn follower(name: &str, id: &str, role: &str) -> String {
    let line = |second: u32, level: &str, message: &str, fields: &str| {
        format!(
            "Jan 01 00:00:0{second} {name} etcd[7]: {{\"level\":\"{level}\",\"ts\":\"2025-01-01T00:00:0{second}Z\",\"msg\":\"{message}\"{fields}}}\n"
        )
    };
    let closed = r#","remote-peer-id":"a1","error":"unexpected EOF""#;
    [
        line(1, "info", &format!("raft.node: {id} elected leader a1 at term 2"), ""),
        line(4, "warn", "lost TCP streaming connection with remote peer", closed),
        line(5, "info", &format!("raft.node: {id} lost leader a1 at term 2"), ""),
        line(6, "info", &format!("{id} became {role} at term 3"), ""),
    ]
    .concat()
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn dropped_logs_name_the_leader_that_was_killed() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let leader =
        r#"{"level":"info","ts":"2025-01-01T00:00:01Z","msg":"a1 became leader at term 2"}"#;
    let (second, third) = (follower("db-2", "b2", "leader"), follower("db-3", "c3", "follower"));
    let files = json!([["db-1.log", leader], ["2.txt", second], ["3.txt", third]]);
    let drop = format!(
        "(() => {{ const data = new DataTransfer();
           for (const [name, text] of {files}) data.items.add(new File([text], name));
           window.dispatchEvent(new DragEvent('drop', {{dataTransfer: data, cancelable: true}})); }})()"
    );
    browser.eval(&drop).await?;
    let verdict = "document.querySelector('.incident .verdict')?.innerText";
    browser.until(&format!("{verdict}?.includes('The process of db-1 ended')")).await?;
    let names = "[...document.querySelectorAll('.member-lanes b')].map(it => it.textContent)";
    assert_eq!(browser.eval(names).await?, json!(["db-1", "db-2", "db-3"]));

    let search = "(() => { const input = document.querySelector('.incident input');
        input.value = 'lost leader'; input.dispatchEvent(new InputEvent('input', {bubbles: true})); })()";
    browser.eval(search).await?;
    browser.until("document.querySelectorAll('.merged .entry').length === 2").await?;
    browser.eval("document.querySelector('.merged .entry').click()").await?;
    browser.until("!!document.querySelector('.merged .line-rule')?.innerText").await?;
    browser.shots("own-logs").await?;
    browser.assert_no_barriers("own logs").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_pasted_log_gets_its_verdict_and_its_entry() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let log = include_str!(
        "../../../../engine/tests/recorded/trouble/logs/03-rke2-pod-file-cannot-join.log"
    );
    let paste = format!(
        "(() => {{ const data = new DataTransfer(); data.setData('text/plain', {});
           document.body.dispatchEvent(new ClipboardEvent('paste', {{clipboardData: data, bubbles: true}})); }})()",
        json!(log)
    );
    browser.eval(&paste).await?;
    let has = |part: &str, words: &str| {
        format!("!!document.querySelector('{part}')?.innerText.includes('{words}')")
    };
    browser.until(&has("[data-outcome=problem] .verdict", "member count is unequal")).await?;
    browser
        .until(&format!(
            "{} && {}",
            has(".judged", "Not checked"),
            has(".entry-card", "member add")
        ))
        .await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn gzip_may_have_several_parts_and_zeros_at_its_end() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let parts = json!([follower("db-2", "b2", "leader"), follower("db-3", "c3", "follower")]);
    let drop = format!(
        "(async () => {{ const data = new DataTransfer();
           const pack = text => new Response(new Blob([text]).stream().pipeThrough(new CompressionStream('gzip'))).blob();
           data.items.add(new File([...await Promise.all({parts}.map(pack)), new Uint8Array(700)], 'all.log.gz'));
           window.dispatchEvent(new DragEvent('drop', {{dataTransfer: data, cancelable: true}})); }})()"
    );
    browser.eval(&drop).await?;
    browser.until("document.querySelectorAll('.member-lanes b').length === 2").await
}
