//! Pictures that leave the page: SVG and PNG, a GIF, and printed slides.

use e2e::{
    Browser, Scheme, Viewport,
    browser::Answer,
    export::{check_gif_of_step, decode, drop_lesson, gif_frames, has_caption, mean_colours, save},
    lab::{self, led, run},
    level::tap,
    scratch::Scratch,
    visitor::arrive,
    words::EN,
};
use serde_json::{Value, json};
use std::{fs, process::Command};

const CAPTION: &str = "</text><script>`a` & \"b\" 领导者";
/// The most that two drawings of one picture may differ in a mean colour, out of 255.
const MAX_DIFFERENCE: u8 = 32;

fn lesson() -> String {
    format!(
        "---\ntitle: Mine\nminutes: 1\ncluster: 3 --seed=7\n---\n\n## {CAPTION}\nText.\nlab: run until leader; put pet cat\n\n\
         ## A \u{1} crash\nText.\nlab: crash n2\nshow: rows\n"
    )
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_single_file_saves_gifs_with_captions_and_motion() -> Answer {
    let browser = Browser::start().await?;
    // neither of these is meant for the class
    browser.prefers(Scheme::Dark, true).await?;
    browser.open(&e2e::single_file()).await?;
    browser.until(lab::READY).await?;
    run(&browser, "run until leader").await?;
    check_gif_of_step(&browser).await?;

    drop_lesson(&browser, &lesson()).await?;
    let frames = gif_frames(&save(&browser, "gif-of-all").await?);
    assert_eq!(frames.iter().filter(|frame| has_caption(frame)).count(), 2);
    assert!(frames.iter().map(|frame| frame.delay).sum::<u16>() >= 400);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_long_gif_is_refused_and_another_can_be_cancelled() -> Answer {
    let (_site, browser) = arrive(Viewport::DESKTOP, "#lesson=how-etcd-works.2").await?;
    tap(&browser, "[data-item=gif-of-all]").await?;
    browser.sees(".notice.bad", EN.export.too_long).await?;

    // each frame now waits for the test, so the GIF can't be finished before the click
    let hold_frames = "void (window.held = [],
        Object.defineProperty(HTMLImageElement.prototype, 'onload', { set(go) { window.held.push(go); } }))";
    browser.eval(hold_frames).await?;
    tap(&browser, "[data-item=gif-of-step]").await?;
    browser
        .until("window.held.length === 1 && !!document.querySelector('.exporting progress')")
        .await?;
    browser.point_and_click(".exporting button", EN.export.cancel).await?;
    browser.until("!document.querySelector('.exporting')").await?;
    browser.act("window.held[0]()").await?;

    tap(&browser, "[data-item=gif-of-all]").await?;
    browser.sees(".notice.bad", EN.export.too_long).await?;
    assert_eq!(browser.eval("window.held.length").await?, 1);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn each_step_is_a_printed_page_and_its_caption_stays_text() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    drop_lesson(&browser, &lesson()).await?;
    let svg = Value::from(String::from_utf8_lossy(&save(&browser, "svg").await?));
    let caption = format!(
        "new DOMParser().parseFromString({svg}, 'image/svg+xml').querySelector('text').textContent"
    );
    assert_eq!(browser.eval(&caption).await?, CAPTION);

    browser.eval("void (window.print = () => { window.isPrinting = true; })").await?;
    tap(&browser, "[data-item=print]").await?;
    browser.until("window.isPrinting === true").await?;
    let captions = "[...document.querySelectorAll('.slides > svg')].map(it => it.querySelector('text').textContent)";
    assert_eq!(browser.eval(captions).await?, json!([CAPTION, "A \u{fffd} crash"]));

    let pdf = decode(
        &browser.cdp("Page.printToPDF", json!({ "preferCSSPageSize": true })).await?["data"],
    );
    let pdf = String::from_utf8_lossy(&pdf);
    let counts = ["/MediaBox", "/MediaBox [0 0 960 540]", "/Subtype /Image"]
        .map(|it| pdf.matches(it).count());
    assert_eq!(counts, [2, 2, 0]);
    browser.until("!document.querySelector('.slides')").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/, a browser and rsvg-convert: cargo xtask test"]
async fn each_view_looks_the_same_in_librsvg() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    run(&browser, "put pet cat; lease grant 60; c2: watch pet --endpoints=n4").await?;
    run(&browser, "only-if value pet = cat then put pet dog; partition n1 n4 | n2 n3 n5; run 3s")
        .await?;
    browser.act("window.lab.pause()").await?;

    let views = [
        ("", ".canvas"),
        ("view=rows", ".rows-view"),
        ("view=lanes", ".lanes"),
        ("view=terms", ".rows-view"),
        ("inside=n4", "[data-open]"),
    ];
    let views = views.map(|(address, frame)| (address.to_string(), frame.to_string()));
    let close_ups = ["raft", "wal", "key-index", "database", "watchers", "leases", "txn"]
        .map(|part| (format!("inside=n4.{part}"), format!("[data-close-up={part}]")));
    let folder = Scratch::create();
    let path = folder.join("saved.svg");
    for (address, frame) in views.into_iter().chain(close_ups) {
        browser.eval(&format!("location.hash = '{address}'")).await?;
        browser.sees(&format!("{frame} .scene"), "").await?;
        let svg = save(&browser, "svg").await?;
        for unwanted in ["var(", "color-mix", "class=", EN.stage.mend, "›"] {
            assert!(!String::from_utf8_lossy(&svg).contains(unwanted), "#{address} has {unwanted}");
        }

        fs::write(&path, svg)?;
        let theirs =
            mean_colours(&browser, &Command::new("rsvg-convert").arg(&path).output()?.stdout)
                .await?;
        let ours = mean_colours(&browser, &save(&browser, "png").await?).await?;
        let worst = ours.iter().zip(theirs).map(|(ours, theirs)| ours.abs_diff(theirs)).max();
        assert!(worst < Some(MAX_DIFFERENCE), "#{address} differs by {worst:?}");
    }
    browser.assert_quiet().await
}
