//! The page opens whatever people have: an archive, a folder, the text of an email. They can drop or paste it anywhere.

use e2e::{
    browser::{Answer, Browser},
    lab::{led, run},
    root,
    words::EN,
};
use serde_json::{Value, json};
use std::{fs, path::PathBuf};

/// A zip file made on a Mac, of a folder with a saved run and a lesson.
const CLASS: &[u8] = include_bytes!("../given/class.zip");
const RUN: &str = "etcdscope 3\ncluster 5 --seed=7\nseek 9\nend 0\n";

/// Drops or pastes the content that `fill` puts into `data`.
async fn give(browser: &Browser, kind: &str, fill: &str) -> Answer {
    let event = if kind == "drop" { "DragEvent" } else { "ClipboardEvent" };
    let give = format!(
        "(() => {{ const data = new DataTransfer(); {fill};
           document.querySelector('main').dispatchEvent(new {event}('{kind}', {{
               clipboardData: data, dataTransfer: data, bubbles: true, cancelable: true }})); }})()"
    );
    browser.eval(&give).await.map(drop)
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_archive_with_several_items_offers_a_choice() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let fill = format!("data.items.add(new File([new Uint8Array({})], 'class.zip'))", json!(CLASS));
    give(&browser, "drop", &fill).await?;
    let texts = "[...document.querySelectorAll('.files .texts button')]";
    browser.until(&format!("{texts}.length === 2")).await?;
    let names = browser.eval(&format!("{texts}.map(it => it.textContent)")).await?;
    assert_eq!(names, json!(["Class/run.etcdscope", "Class/lesson.md"]));
    browser.eval(&format!("{texts}[0].click()")).await?;
    let opened = EN.page.loaded("Class/run.etcdscope");
    browser
        .until(&format!(
            "!document.querySelector('dialog') && document.body.innerText.includes({opened:?})"
        ))
        .await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_folder_can_be_dropped() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let folder: PathBuf = root().join("target/dropped-folder");
    fs::create_dir_all(folder.join("inside"))?;
    fs::write(folder.join("inside/run.etcdscope"), RUN)?;
    let folder = folder.canonicalize()?;
    for kind in ["dragEnter", "dragOver", "drop"] {
        let data = json!({ "items": [], "files": [folder], "dragOperationsMask": 1 });
        let event = json!({ "type": kind, "x": 300, "y": 300, "data": data });
        browser.cdp("Input.dispatchDragEvent", event).await?;
    }
    browser.until("window.lab.state().members.length === 5").await?;
    browser.assert_quiet().await
}

/// In an exercise about a broken promise, the banner would give the answer away.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_quiet_lesson_hides_the_banner_of_a_broken_promise() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let lab = "run until leader; run 1s; rule check-quorum off; isolate leader; run 10s; run 1s";
    for (quiet, told) in [("", true), ("quiet: yes", false)] {
        let lesson = format!(
            "---\ntitle: A\nminutes: 1\ncluster: 3 --seed=7\n---\n## A\nText {told}.\nlab: {lab}\n{quiet}\n"
        );
        let file =
            format!("data.items.add(new File([{}], 'lesson.md'))", Value::from(lesson.as_str()));
        give(&browser, "drop", &file).await?;
        browser
            .until(&format!("document.querySelector('.lesson')?.innerText.includes('Text {told}')"))
            .await?;
        assert_eq!(browser.eval("window.lab.state().violations.length").await?, 1, "{told}");
        let banner = "!!document.querySelector('.rules-off.bad')";
        assert_eq!(browser.eval(banner).await?, told, "{quiet}");
    }
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_pasted_run_opens_and_other_texts_stay_with_their_field() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let paste = |text: &str| format!("data.setData('text/plain', {})", Value::from(text));
    let mail = format!("Hi,\n\nlook at this:\n> {}\nBye", RUN.trim_end().replace('\n', "\n> "));
    for text in [RUN, &mail] {
        run(&browser, "cluster 3").await?;
        give(&browser, "paste", &paste(text)).await?;
        browser.until("window.lab.state().members.length === 5").await?;
    }
    give(&browser, "paste", &paste("put a 1")).await?;
    assert_eq!(browser.eval("window.lab.state().members.length").await?, 5);
    browser.assert_quiet().await
}
