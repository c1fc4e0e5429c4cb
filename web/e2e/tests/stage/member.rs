//! An opened member, and the stories that play in it.

use e2e::{
    Browser, Viewport,
    browser::Answer,
    lab::{READY, led, run},
    level::{go_to_step, open_story, share, up},
    story::{click, type_line},
    words::EN,
};
use serde_json::Value;

/// Those that play inside a member.
const STORIES: &str = "put putatfollower delete txn lost get behind serializable past throughlog forwarded trusting synced \
    unsynced victim cancelled grant keepalive expiry compaction segment snapshot purge transfer crash";
const STEP: &str = "+document.querySelector('.story')?.dataset.step";

/// Clicks an element, which must be in sight.
async fn press(browser: &Browser, selector: &str) -> Answer {
    let element = format!("document.querySelector(`{selector}`)");
    browser.until(&format!("!!{element}?.checkVisibility()")).await?;
    let click = "dispatchEvent(new MouseEvent('click', { bubbles: true, cancelable: true }))";
    browser.eval(&format!("{element}.{click}")).await.map(drop)
}

async fn steps(browser: &Browser) -> Answer<u64> {
    Ok(browser.eval("+document.querySelector('.story').dataset.steps").await?.as_u64().unwrap_or(0))
}

/// The newest revision among the drawn rows, and the revision that the engine has.
const NUMBERS: &str = r"(() => {
    const id = +document.querySelector('[data-open]').dataset.open.slice(1);
    const member = window.lab.state().members.find(it => it.id === id);
    const things = [...document.querySelectorAll('[data-open] [data-thing]')];
    const rows = things.flatMap(it => it.dataset.thing.match(/Row\((\d+)\)$/)?.[1] ?? []);
    return { moment: window.lab.state().moment, engine: member.revision,
        drawn: member.alive && rows.length ? Math.max(...rows) : null };
})()";

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_storys_map_has_the_engines_numbers() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    let mut compared = 0;
    for story in STORIES.split(' ') {
        run(&browser, "cluster 5 --seed=7 --version=3.7; run until leader").await?;
        up(&browser).await?;
        open_story(&browser, story).await?;
        let mut seen: Vec<Value> = Vec::new();
        for step in 1..=steps(&browser).await? {
            browser.until(&format!("{STEP} === {step}")).await?;
            let whole = "document.querySelector('.told h1').textContent.length > 5
                && document.querySelector('.reasons .source').href.startsWith('https://github.com/etcd-io/')
                && document.querySelectorAll('[data-open] .scene text').length > 3";
            assert_eq!(browser.eval(whole).await?, true, "step {step} of {story}");
            seen.push(browser.eval(NUMBERS).await?);
            browser.eval("document.body.dispatchEvent(new KeyboardEvent('keydown', { key: 'ArrowRight', bubbles: true }))").await?;
        }
        // within a moment, the map only reaches the engine's state at the last step
        for (at, numbers) in seen.iter().enumerate() {
            let is_last = seen.get(at + 1).is_none_or(|next| next["moment"] != numbers["moment"]);
            if is_last && !numbers["drawn"].is_null() {
                assert_eq!(numbers["drawn"], numbers["engine"], "step {} of {story}", at + 1);
                compared += 1;
            }
        }
    }
    assert!(compared > 20, "only {compared} numbers were compared");
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_map_is_whole_on_a_laptop_and_follows_the_step_on_a_phone() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    open_story(&browser, "put").await?;
    let map = "document.querySelector('[data-open] .scene').getBoundingClientRect()";
    browser.until(&format!("{map}.width * {map}.height >= innerWidth * innerHeight / 2")).await?;
    for (width, height) in [(1280, 720), (1024, 768)] {
        browser.viewport(Viewport { width, height, mobile: false }).await?;
        let fits = "(it => it.scrollWidth <= it.clientWidth && it.scrollHeight <= it.clientHeight)";
        let places = "[document.querySelector('.rows-view .drawn'), document.documentElement]";
        browser.until(&format!("innerWidth === {width} && {places}.every({fits})")).await?;
    }
    browser.viewport(Viewport::PHONE).await?;
    for step in [2, 7, 4] {
        go_to_step(&browser, step).await?;
        let lit = "document.querySelector('[data-open] .is-veil').getBoundingClientRect()";
        browser
            .until(&format!(
                "{lit}.left >= 0 && {lit}.right <= innerWidth && {lit}.bottom <= innerHeight"
            ))
            .await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn your_first_write_opens_inside_and_time_goes_on_afterwards() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    browser.fast_forward().await?;
    run(&browser, "put color blue").await?;
    browser.eval("window.lab.play()").await?;
    press(&browser, ".see-inside").await?;
    browser.until(&format!("{STEP} === 1 && !window.lab.state().playing")).await?;
    click(&browser, EN.learn.close_example).await?;
    browser.until("window.lab.state().playing && !document.querySelector('.story')").await?;

    browser.sees(".at-cluster", "").await?;

    // the prompt talks to the member that is open
    browser.point_and_click(".views button", EN.rows.inside).await?;
    let open = browser.eval("document.querySelector('[data-open]').dataset.open").await?;
    type_line(&browser, "get color").await?;
    browser.sees(".at-member:not(.in-example) .terminal .output", "blue").await?;
    browser.point_and_click(".terminal button", EN.terminal.path).await?;
    let asks = format!("You ask {}", open.as_str().unwrap_or_default());
    go_to_step(&browser, 1).await?;
    browser
        .until(&format!("document.querySelector('.told h1')?.textContent.startsWith('{asks}')"))
        .await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_story_with_its_own_cluster_says_so_and_gives_yours_back() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    run(&browser, "put color blue").await?;
    let kept =
        "JSON.stringify(Object.keys(localStorage).filter(it => it.startsWith('etcdscope-run')))";
    let state = format!("[window.lab.digest(), window.lab.text(), {kept}]");
    let before = browser.eval(&state).await?;
    open_story(&browser, "purge").await?;
    browser.sees(".below .own", EN.story.tiny_segments).await?;
    assert_eq!(browser.eval(kept).await?, before[2]);
    click(&browser, EN.learn.close_example).await?;
    browser.until("window.lab.state().members.length === 5").await?;
    assert_eq!(browser.eval(&state).await?, before);
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_shared_link_restores_the_step_within_a_moment() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    open_story(&browser, "put").await?;
    go_to_step(&browser, 6).await?;
    let headline = browser.eval("document.querySelector('.told h1').textContent").await?;
    browser.eval("navigator.clipboard.writeText = async text => { window.shared = text; }").await?;
    share(&browser).await?;
    browser.until("!!window.shared").await?;
    let link = browser.eval("window.shared").await?;
    browser.open("about:blank").await?;
    browser.open(link.as_str().unwrap_or_default()).await?;
    browser.until(&format!("{READY} && {STEP} === 6")).await?;
    browser.until(&format!("document.querySelector('.told h1')?.textContent === {headline}")).await
}
