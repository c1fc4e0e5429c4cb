//! Messages on the ring: they keep their elements, they follow the engine's time, and a paused page leaves them alone.

use e2e::{
    Browser, Engine, Scheme, Site, Viewport,
    browser::Answer,
    lab::{lead, led, run},
    story::choose,
    words::EN,
    work::IS_IDLE,
};

const PLACES: &str = "window.packets.map(packet => packet.getAttribute('transform')).join()";
const KEPT: &str = "window.packets.every(packet => packet.isConnected)";

/// Opens a paused cluster whose messages will be on their way for a long time, and remembers their elements.
async fn flying(engine: Engine) -> Answer<(Site, Browser)> {
    let (site, browser) = (Site::start(), Browser::start_engine(engine).await?);
    lead(&browser, &site, 3, 7).await?;
    run(&browser, "cluster 3 --seed=7 --latency=20s..20s; run 2s").await?;
    browser.until("document.querySelectorAll('.packet.MsgPreVote').length >= 6").await?;
    browser.eval("void (window.packets = [...document.querySelectorAll('.packet')])").await?;
    Ok((site, browser))
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn resizing_the_stage_keeps_its_packets_and_a_table_has_none() -> Answer {
    let (_site, browser) = flying(Engine::Chromium).await?;
    let before = browser.eval(PLACES).await?;
    browser.viewport(Viewport::TABLET).await?;
    browser.until(&format!("{PLACES} !== {before}")).await?;
    assert_eq!(browser.eval(KEPT).await?, true);
    choose(&browser, EN.stage.as_table).await?;
    browser.until("!document.querySelector('.packet')").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn packets_follow_the_clock_in_chromium() -> Answer {
    follow_the_clock(Engine::Chromium).await
}

#[tokio::test]
#[ignore = "needs dist/ and a Firefox: cargo xtask test"]
async fn packets_follow_the_clock_in_firefox() -> Answer {
    follow_the_clock(Engine::Firefox).await
}

#[tokio::test]
#[ignore = "needs dist/ and WebKitGTK: cargo xtask test"]
async fn packets_follow_the_clock_in_webkitgtk() -> Answer {
    follow_the_clock(Engine::WebKit).await
}

/// Where the first packet is on the screen.
const PLACE: &str = "[packets[0].getBoundingClientRect()].flatMap(it => [it.x + it.width / 2, it.y + it.height / 2])";

async fn follow_the_clock(engine: Engine) -> Answer {
    let (_site, browser) = flying(engine).await?;
    browser.eval("void (window.packets = [packets[0].firstChild])").await?;
    let place = async |after: &str| -> Answer<[f64; 2]> {
        browser.eval(&format!("void ({after})")).await?;
        browser.until(IS_IDLE).await?;
        Ok(serde_json::from_value(browser.eval(PLACE).await?)?)
    };
    let start = place("window.lab.seek(window.start = window.lab.state().moment)").await?;
    let later = place("window.lab.run('run 1s')").await?;
    assert_ne!(start, later);

    // the animation goes as far in a virtual second as the paused pictures do
    browser.eval("window.lab.play()").await?;
    let flight = "packets[0].parentNode.getAnimations()[0]";
    let slower = 20;
    choose(&browser, &EN.time.slower(slower)).await?;
    browser.until(&format!("{flight}?.effect.getTiming().duration >= 20000 * {slower}")).await?;
    let ends = format!("[0, 1000 * {slower}].map(ms => ({flight}.currentTime += ms, {PLACE}))");
    let [from, to]: [[f64; 2]; 2] = serde_json::from_value(browser.eval(&ends).await?)?;
    for axis in 0..2 {
        let error = (to[axis] - from[axis]) - (later[axis] - start[axis]);
        assert!(error.abs() < 1.5, "{from:?} to {to:?}, but {start:?} to {later:?}");
    }

    assert_eq!(place("window.lab.seek(window.start)").await?, start);
    assert_eq!(browser.eval(KEPT).await?, true);
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_hidden_page_does_no_work_and_goes_on_when_it_is_shown() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let hide = |is_hidden: bool| {
        format!("Object.defineProperty(document, 'hidden', {{ value: {is_hidden}, configurable: true }})
            .dispatchEvent(new Event('visibilitychange', {{ bubbles: true }}))")
    };
    browser.eval("window.lab.play()").await?;
    browser.eval(&hide(true)).await?;
    browser.until(IS_IDLE).await?;

    let moment = browser.eval("window.lab.state().moment").await?;
    browser.eval(&hide(false)).await?;
    browser.until(&format!("window.lab.state().moment > {moment}")).await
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
        browser.drawn().await?;
    }
    browser.until("window.doubles?.length >= 2").await?;
    assert_eq!(browser.eval("Math.max(...window.doubles)").await?, 0);
    Ok(())
}
