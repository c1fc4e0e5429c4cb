//! Packets on the cluster map. When a packet disappears, its animation ends too, and packets that stay keep theirs.

use e2e::lab::READY;
use e2e::{
    Browser, Site, Viewport,
    browser::Answer,
    story::{self, choose},
};
use serde_json::json;

/// Records every animation that the page makes. `document.getAnimations` omits animations whose element is gone, and those are
/// the ones that the test is looking for.
const REMEMBER: &str = "window.flights = [];
    window.Animation = class extends window.Animation {
        constructor(...given) { super(...given); window.flights.push(this); }
    };";

/// The number of animations that still run after their element is gone.
const ORPHANS: &str = "window.flights.filter(flight =>
    flight.playState !== 'idle' && !flight.effect.target.isConnected).length";

const PACKETS: &str = "document.querySelectorAll('.packet[data-packet]').length";

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn no_animation_outlives_its_packet() -> Answer {
    let (_site, browser) = flying().await?;
    // some packets have arrived by now
    browser.until(&format!("window.flights.length > {PACKETS} + 20")).await?;
    assert_eq!(browser.eval(ORPHANS).await?, 0, "after packets have arrived");
    browser.viewport(Viewport::TABLET).await?;
    two_frames(&browser).await?;
    assert_eq!(browser.eval(ORPHANS).await?, 0, "after the stage has got another size");
    let back = "window.lab.seek(Math.floor(window.lab.state().moment / 2)); window.lab.play()";
    browser.eval(back).await?;
    two_frames(&browser).await?;
    assert_eq!(browser.eval(ORPHANS).await?, 0, "after a seek back");
    choose(&browser, "The cluster as a table").await?;
    two_frames(&browser).await?;
    assert_eq!(browser.eval(ORPHANS).await?, 0, "after the picture has become a table");
    assert_eq!(browser.eval(PACKETS).await?, 0, "a table has no packets that fly");
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn resizing_the_stage_keeps_its_packets() -> Answer {
    let (_site, browser) = flying().await?;
    browser.eval("window.lab.pause()").await?;
    two_frames(&browser).await?;
    let ways = "JSON.stringify(window.before.map(packet =>
        packet.getAnimations()[0].effect.getKeyframes().map(frame => frame.transform)))";
    browser
        .eval("window.before = [...document.querySelectorAll('.packet[data-packet]')]; 0")
        .await?;
    let before = browser.eval(ways).await?;
    browser.viewport(Viewport::TABLET).await?;
    browser.until(&format!("{ways} !== {before}")).await?;
    let kept = "window.before.length > 0 && window.before.every(packet => packet.isConnected)";
    assert_eq!(browser.eval(kept).await?, true);
    assert_eq!(browser.eval(&format!("window.before.length === {PACKETS}")).await?, true);
    Ok(())
}

/// Packets move by a clock of their own, which is virtual time: paused, each is where it was plus the time that has passed, and
/// playing, they all go on from there together, at the chosen speed.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn packets_keep_virtual_time() -> Answer {
    let (_site, browser) = flying().await?;
    for (speed, rate) in [(2, 0.01), (1, 0.005), (2, 0.01)] {
        story::speed(&browser, speed).await?;
        // on a busy machine, the packets may arrive between two looks; then the next ones are taken
        browser.until(&format!("({LOOKS}).then(it => (window.looks = it).length > 1)")).await?;
        let looks: Vec<[f64; 3]> = serde_json::from_value(browser.eval("window.looks").await?)?;
        for [playing_rate, moved, behind] in &looks {
            assert_eq!(*playing_rate, rate);
            assert!((moved - looks[0][1]).abs() < 0.01, "they move together: {looks:?}");
            assert!(behind.abs() < 0.01, "they follow virtual time: {looks:?}");
        }
    }
    Ok(())
}

/// Looks at the packets while paused, playing, and paused again. For each that is there all along: the rate of its animation, how
/// far it had moved while playing, and how far it's behind virtual time at the end.
const LOOKS: &str = "(async () => {
    const flights = () => [...document.querySelectorAll('.packet[data-packet]')].flatMap(packet => packet.getAnimations());
    const look = async (state) => {
        do await new Promise(requestAnimationFrame); while (flights().some(flight => flight.playState !== state));
        const now = window.lab.state().time_us / 1000;
        return new Map(flights().map(flight => [flight, { at: flight.currentTime, rate: flight.playbackRate, now }]));
    };
    window.lab.pause();
    await look('paused');
    window.lab.run('load 200/s put --for=100ms; run 10ms');
    const before = await look('paused');
    window.lab.play();
    const playing = await look('running');
    window.lab.pause();
    const after = await look('paused');
    return [...before.keys()].filter(flight => playing.has(flight) && after.has(flight)).map(flight => {
        const [a, b, c] = [before, playing, after].map(look => look.get(flight));
        return [b.rate, b.at - a.at, (c.now - a.now) - (c.at - a.at)];
    });
})()";

/// Opens a cluster with packets in flight, and records every animation.
async fn flying() -> Answer<(Site, Browser)> {
    let (site, browser) = (Site::start(), Browser::start().await?);
    let script = json!({ "source": REMEMBER });
    browser.cdp("Page.addScriptToEvaluateOnNewDocument", script).await?;
    browser.open(&site.url).await?;
    browser.until(READY).await?;
    browser.until("window.lab.state().members.some(m => m.role === 'leader')").await?;
    browser.until(&format!("{PACKETS} > 0 && window.flights.length > 0")).await?;
    Ok((site, browser))
}

async fn two_frames(browser: &Browser) -> Answer {
    let frames = "new Promise(f => requestAnimationFrame(() => requestAnimationFrame(f)))";
    browser.eval(frames).await.map(drop)
}
