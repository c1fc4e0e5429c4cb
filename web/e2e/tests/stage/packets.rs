//! Messages on the ring: they keep their elements, they follow the engine's time, and a paused page leaves them alone.

use e2e::{
    Browser, Scheme, Site, Viewport,
    browser::Answer,
    lab::{led, run},
    sight::SETTLED,
    story::choose,
};

const PLACES: &str = "window.packets.map(packet => packet.getAttribute('transform')).join()";
const KEPT: &str = "window.packets.every(packet => packet.isConnected)";

/// Opens a paused cluster whose messages will be on their way for a long time, and remembers their elements.
async fn flying() -> Answer<(Site, Browser)> {
    let (site, browser) = led(3, 7).await?;
    browser.prefers(Scheme::Light, false).await?;
    run(&browser, "cluster 3 --seed=7 --latency=20s..20s; run 2s").await?;
    browser.until("document.querySelectorAll('.packet.MsgPreVote').length >= 6").await?;
    browser.eval("void (window.packets = [...document.querySelectorAll('.packet')])").await?;
    Ok((site, browser))
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn resizing_the_stage_keeps_its_packets_and_a_table_has_none() -> Answer {
    let (_site, browser) = flying().await?;
    let before = browser.eval(PLACES).await?;
    browser.viewport(Viewport::TABLET).await?;
    browser.until(&format!("{PLACES} !== {before}")).await?;
    assert_eq!(browser.eval(KEPT).await?, true);
    choose(&browser, "Show as a table").await?;
    browser.until("!document.querySelector('.packet')").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn packets_move_only_while_the_clock_runs() -> Answer {
    let (_site, browser) = flying().await?;
    browser.eval("window.lab.play()").await?;
    // a scene has whole pixels, so this place is from the player's clock
    browser.until(&format!("/\\.[1-9]/.test({PLACES})")).await?;
    assert_eq!(browser.eval(KEPT).await?, true);
    browser.eval("window.lab.pause()").await?;
    let is_idle = "new Promise(done => { const ask = requestAnimationFrame; let asked = 0;
        window.requestAnimationFrame = then => (asked++, ask(then));
        setTimeout(() => { window.requestAnimationFrame = ask; done(asked === 0); }, 500); })";
    browser.until(is_idle).await?;
    browser.until(&format!("!/\\.[1-9]/.test({PLACES})")).await
}

/// The browser may paint after any task, so no task may end with a new entry in the place of one that hasn't moved yet.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_slow_machine_never_shows_half_of_a_picture() -> Answer {
    let (_site, browser) = led(9, 7).await?;
    browser.prefers(Scheme::Light, true).await?;
    run(&browser, "run 1s; put a 1; run 1s").await?;
    e2e::level::show(&browser, "rows").await?;
    let watch = "void new MutationObserver(() => {
        const places = [...document.querySelectorAll('[data-thing^=Number]')].map(it => it.getAttribute('transform'));
        (window.doubles ??= []).push(places.length - new Set(places).size);
    }).observe(document.querySelector('.rows-view .scene'), { subtree: true, childList: true, attributes: true })";
    browser.eval(watch).await?;
    browser.slow_down(6).await?;
    for _ in 0..5 {
        run(&browser, "put a 1; put a 2; run 200ms").await?;
        browser.eval(SETTLED).await?;
    }
    browser.until("window.doubles?.length >= 2").await?;
    assert_eq!(browser.eval("Math.max(...window.doubles)").await?, 0);
    Ok(())
}
