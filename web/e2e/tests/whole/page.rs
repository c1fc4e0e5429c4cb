//! The page as it's shipped, in a real browser. It starts, prints no errors, and connects to no other server.

use e2e::{Browser, Site, Viewport, browser::Answer, lab::led, story::type_line};

/// The page is running when it has replaced what index.html shows meanwhile.
const RUNS: &str =
    "!document.getElementById('boot') && !!document.querySelector('h1, [role=main], main')";

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_page_starts_with_an_empty_console_and_no_request_to_another_site() -> Answer {
    let (site, browser) = (Site::at_root(e2e::dist()), Browser::start().await?);
    browser.open(&site.url).await?;
    browser.until(RUNS).await?;
    assert_eq!(browser.driver.title().await?, "etcdscope");
    browser.assert_quiet().await?;
    let asked = browser.assert_only_asks(&site.url).await?;
    assert!(asked.iter().any(|url| url.ends_with(".wasm")), "{asked:?}");
    Ok(())
}

/// `cargo xtask size` adds up these files.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_first_put_inside_a_member_needs_only_the_counted_files() -> Answer {
    let (site, browser) = led(3, 7).await?;
    type_line(&browser, "put color blue").await?;
    browser.eval("window.lab.run('run 1s'), location.hash = 'inside=n1'").await?;
    browser.until("!!document.querySelector('[data-open] [data-thing=Disk]')").await?;
    for url in browser.assert_only_asks(&site.url).await? {
        let path = url.split(['?', '#']).next().unwrap_or_default();
        let ends = ["/", "_bg.wasm", ".js", ".css"];
        assert!(ends.iter().any(|end| path.ends_with(end)), "{url}");
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_page_works_below_any_path() -> Answer {
    let (site, browser) = (Site::below("/some/sub/path/"), Browser::start().await?);
    browser.open(&site.url).await?;
    browser.until(RUNS).await?;
    browser.assert_quiet().await?;
    browser.assert_only_asks(&site.url).await?;
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_single_file_runs_from_the_disk_alone() -> Answer {
    let browser = Browser::start().await?;
    browser
        .cdp(
            "Network.emulateNetworkConditions",
            serde_json::json!({
                "offline": true, "latency": 0, "downloadThroughput": -1, "uploadThroughput": -1,
            }),
        )
        .await?;
    browser.open(&e2e::single_file()).await?;
    browser.until(RUNS).await?;
    browser.assert_quiet().await?;
    let asked = browser.assert_only_asks(&e2e::single_file()).await?;
    assert_eq!(asked.len(), 1, "{asked:?}");
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_page_has_no_serious_accessibility_barrier_in_any_size_or_scheme() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    for viewport in [Viewport::DESKTOP, Viewport::PHONE] {
        browser.viewport(viewport).await?;
        browser.open(&site.url).await?;
        browser.until(RUNS).await?;
        browser.assert_no_barriers(&format!("{viewport:?}")).await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn dragged_text_opens_no_dialog() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.open(&site.url).await?;
    browser.until(RUNS).await?;
    let drop =
        "{ const dataTransfer = new DataTransfer(); dataTransfer.setData('text/plain', 'n1');
        dispatchEvent(new DragEvent('drop', { dataTransfer })); }";
    browser.eval(drop).await?;
    browser.drawn().await?;
    assert_eq!(browser.eval("!document.querySelector('dialog[open]')").await?, true);
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn without_webassembly_the_page_says_what_it_needs() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    let script = serde_json::json!({ "source": "delete globalThis.WebAssembly" });
    browser.cdp("Page.addScriptToEvaluateOnNewDocument", script).await?;
    browser.open(&site.url).await?;
    browser.until("!document.getElementById('boot-failed').hidden").await?;
    let text = browser.eval("document.body.innerText").await?;
    assert!(text.as_str().is_some_and(|t| t.contains("WebAssembly")), "{text}");
    Ok(())
}

/// The build contains neither the paths of libraries' sources nor the path of this checkout.
#[test]
#[ignore = "needs dist/: cargo xtask test"]
fn shipped_files_contain_no_build_paths() {
    let home = std::env::home_dir().expect("there is one").join(".cargo");
    let root = e2e::root().canonicalize().expect("it is there");
    let mut files = 0;
    let inside =
        |folder: &str| std::fs::read_dir(e2e::dist().join(folder)).expect(folder).flatten();
    let all = ["", "lessons", "lessons/en", "lessons/zh"].into_iter().flat_map(inside);
    for entry in all.filter(|entry| entry.path().is_file()) {
        let bytes = std::fs::read(entry.path()).expect("a file");
        for folder in [&home, &root] {
            let folder = folder.as_os_str().as_encoded_bytes();
            let found = bytes.windows(folder.len()).any(|part| part == folder);
            assert!(!found, "{} holds a path of this machine", entry.path().display());
        }
        files += 1;
    }
    assert!(files > 5, "{files} files are no page");
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
#[should_panic(expected = "button-name (critical)")]
async fn the_check_sees_a_barrier() {
    let (_site, browser) = led(3, 7).await.unwrap();
    browser.eval("document.body.append(document.createElement('button'))").await.unwrap();
    browser.assert_no_barriers("a button without a name").await.unwrap();
}
