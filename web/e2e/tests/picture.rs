//! Records the animation and the pictures in the README from the real page: `cargo xtask picture`.

use base64::{Engine, engine::general_purpose::STANDARD};
use e2e::{Browser, Scheme, Site, Viewport, lab::lead};
use serde_json::json;
use std::{fs::File, io::Cursor, ops::RangeInclusive};

type Answer<T = ()> = Result<T, Box<dyn std::error::Error>>;

const WINDOW: Viewport = Viewport { width: 1280, height: 720, mobile: false };
/// The steps of a put's story that are filmed.
const STEPS: RangeInclusive<u32> = 1..=9;
/// The time between two frames, and how long a step's last frame stays, in milliseconds.
const FRAME_MS: u16 = 80;
const REST_MS: u16 = 2200;

/// Opens the page on a cluster with a leader.
async fn studio() -> Answer<(Site, Browser)> {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.viewport(WINDOW).await?;
    browser.prefers(Scheme::Light, false).await?;
    lead(&browser, &site, 3, 7).await?;

    let has_inter = "new FontFace('probe', 'local(Inter), local(\"Inter Regular\")').load().then(() => true, () => false)";
    assert_eq!(
        browser.eval(has_inter).await?,
        true,
        "install the typeface Inter: on Debian, fonts-inter"
    );
    Ok((site, browser))
}

#[tokio::test]
#[ignore = "writes docs/put.gif: cargo xtask picture"]
async fn a_put_travels_through_the_leader() -> Answer {
    let (_site, browser) = studio().await?;
    let file = File::create(e2e::root().join("docs/put.gif"))?;
    let mut gif = gif::Encoder::new(file, WINDOW.width as u16, WINDOW.height as u16, &[])?;
    gif.set_repeat(gif::Repeat::Infinite)?;

    browser.eval(STOP_CLOCK).await?;
    browser.eval("location.hash = '#story=put.n1.1'").await?;
    browser.until("document.querySelector('.story')?.dataset.step === '1'").await?;
    // the first frame is also the still picture, so it has to be whole
    browser.eval(&format!("({NEXT_FRAME})({REST_MS} * 2)")).await?;

    let mut shown = Vec::new();
    for _ in STEPS {
        let mut is_moving = true;
        while is_moving {
            is_moving = browser.eval(&format!("({NEXT_FRAME})({FRAME_MS})")).await? == true;
            let now = pixels(&browser).await?;
            let mut frame = changes(&std::mem::replace(&mut shown, now.clone()), now);
            frame.delay = if is_moving { FRAME_MS } else { REST_MS } / 10;
            gif.write_frame(&frame)?;
        }
        browser.press("ArrowRight").await?;
    }
    Ok(())
}

/// The still pictures: a file's name, a slide of the lecture, a text in its scene, and commands that lead on from its start.
const STILLS: [(&str, u32, &str, &str); 3] = [
    ("partition", 6, "differ", ""),
    ("read-index", 11, "is applied", "run until read-index-known n2"),
    ("generations", 17, "this generation goes", ""),
];

#[tokio::test]
#[ignore = "writes pictures in docs/: cargo xtask picture"]
async fn three_slides_show_a_partition_a_read_index_and_generations() -> Answer {
    let (_site, browser) = studio().await?;
    browser.prefers(Scheme::Light, true).await?;
    for (name, slide, text, commands) in STILLS {
        browser.eval(&format!("location.hash = '#lesson=how-etcd-works.{slide}&hall'")).await?;
        browser
            .until(&format!("!!document.querySelector('.dot:nth-child({slide})[aria-current]')"))
            .await?;
        if !commands.is_empty() {
            browser.eval(&format!("window.lab.run('{commands}')")).await?;
        }
        browser.sees(".scene", text).await?;

        let stage = "(({ x, y, width, height }) => ({ x, y, width, height, scale: 1 }))(document.querySelector('.scene').getBoundingClientRect())";
        let clip = browser
            .eval(&format!("new Promise(done => setTimeout(done, 500)).then(() => {stage})"))
            .await?;
        let shot =
            browser.cdp("Page.captureScreenshot", json!({ "format": "png", "clip": clip })).await?;
        let png = STANDARD.decode(shot["data"].as_str().unwrap_or_default())?;
        std::fs::write(e2e::root().join(format!("docs/{name}.png")), png)?;
    }
    Ok(())
}

/// Lets the page's clock and its animations move only between two screenshots. A timer looks at
/// that clock, so it has to look often.
const STOP_CLOCK: &str = "{
    window.now = performance.now();
    performance.now = () => window.now;
    Object.defineProperty(Animation.prototype, 'startTime', { set(ms) { this.pause(); this.begun = ms; } });
    const real = setTimeout;
    window.setTimeout = (call, ms) => real(call, Math.min(ms, 20));
}";

/// Moves the clock on, and returns true if anything has moved within the last beat.
const NEXT_FRAME: &str = "async ms => {
    document.activeElement.blur();
    window.now += ms;
    await window.lab.drawn();
    for (const it of document.getAnimations().filter(it => it.begun)) {
        it.currentTime = window.now - it.begun;
        window.moved = window.now;
    }
    return window.now - window.moved < 800;
}";

/// Returns what the window shows, as red, green and blue.
async fn pixels(browser: &Browser) -> Answer<Vec<[u8; 3]>> {
    let shot = browser.cdp("Page.captureScreenshot", json!({ "format": "png" })).await?;
    let png = STANDARD.decode(shot["data"].as_str().unwrap_or_default())?;
    let mut reader = png::Decoder::new(Cursor::new(png)).read_info()?;
    let mut bytes = vec![0; reader.output_buffer_size().unwrap_or_default()];
    let samples = reader.next_frame(&mut bytes)?.color_type.samples();
    Ok(bytes.chunks(samples).map(|pixel| [pixel[0], pixel[1], pixel[2]]).collect())
}

/// Returns a frame in which everything that stays the same is transparent.
fn changes(before: &[[u8; 3]], now: Vec<[u8; 3]>) -> gif::Frame<'static> {
    // the commonest colours are kept exactly, because a flat area shows the smallest change
    let changed: Vec<Option<[u8; 3]>> = now
        .iter()
        .enumerate()
        .map(|(at, it)| Some(*it).filter(|_| before.get(at) != Some(it)))
        .collect();
    let mut counts = std::collections::BTreeMap::<[u8; 3], usize>::new();
    changed.iter().flatten().for_each(|colour| *counts.entry(*colour).or_default() += 1);
    let mut palette: Vec<[u8; 3]> = counts.keys().copied().collect();
    palette.sort_by_key(|colour| std::cmp::Reverse(counts[colour]));
    palette.truncate(usize::from(CLEAR));
    for (colour, place) in &mut counts {
        let distance = |other: &[u8; 3]| {
            (0..3).map(|at| u32::from(colour[at].abs_diff(other[at])).pow(2)).sum::<u32>()
        };
        *place = (0..palette.len()).min_by_key(|at| distance(&palette[*at])).unwrap_or_default();
    }
    palette.resize(256, [0; 3]);
    let indexes: Vec<u8> =
        changed.iter().map(|it| it.map_or(CLEAR, |colour| counts[&colour] as u8)).collect();
    let (width, height) = (WINDOW.width as u16, WINDOW.height as u16);
    gif::Frame::from_palette_pixels(width, height, indexes, palette.concat(), Some(CLEAR))
}

/// The place of the transparent colour in a palette.
const CLEAR: u8 = 255;
