//! The page on a bad network, on none, and after a new deployment.

use e2e::{
    Browser, Engine, Site,
    browser::Answer,
    lab::{READY, run},
    scratch::Scratch,
    site::Fault,
    words::EN,
};
use std::{fs, path::Path};

const OFFLINE: Option<Fault> = Some(Fault::Blocked("/"));
const DEPLOYMENT: &str = "document.querySelector('meta[name=deployment]').content";

/// Waits until the service worker has the open deployment, and no other.
async fn until_kept(browser: &Browser) -> Answer {
    let ask = "caches.keys().then(names => window.cached = names)";
    browser
        .until(&format!(
            "({ask}, navigator.serviceWorker.controller?.state === 'activated'
        && window.cached?.length === 1 && cached[0].endsWith({DEPLOYMENT}))"
        ))
        .await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_download_that_stalls_shows_what_this_is_and_how_much_has_arrived() -> Answer {
    let site = Site::start();
    let browser = Browser::start().await?;
    site.set_fault(Some(Fault::Stalled("_bg.wasm")));
    browser.open(&site.url).await?;
    browser.sees("#boot", "how etcd works").await?;
    browser.until("[49, 50].includes(document.querySelector('#boot progress').value)").await?;
    browser.until("!document.getElementById('boot-slow').hidden").await?;
    browser.assert_no_barriers("loading").await?;
    site.set_fault(None);
    browser.point_and_click("#boot-again", "").await?;
    browser.until(READY).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_file_that_is_blocked_or_cut_gets_a_true_message_and_a_button() -> Answer {
    let browser = Browser::start().await?;
    for file in ["_bg.wasm", "/app-", "/broke-", "/boot-", "/style-"] {
        for fault in [Fault::Blocked(file), Fault::Cut(file)] {
            let site = Site::start();
            site.set_fault(Some(fault));
            browser.open(&site.url).await?;
            browser.until("document.body.innerText.includes('Try again')").await?;
            let said = browser.eval("document.body.innerText").await?.to_string();
            assert!(
                said.contains("A part of the page") && !said.contains("WebAssembly"),
                "{fault:?}: {said}"
            );
            site.set_fault(None);
            browser.point_and_click("#boot-again", "").await?;
            browser.until(READY).await?;
        }
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn after_one_visit_the_page_works_offline_in_chromium() -> Answer {
    works_offline(Engine::Chromium).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn after_one_visit_the_page_works_offline_in_firefox() -> Answer {
    works_offline(Engine::Firefox).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn after_one_visit_the_page_works_offline_in_webkitgtk() -> Answer {
    works_offline(Engine::WebKit).await
}

/// Loads the same address again. The reload of Firefox's driver would bypass the service worker.
async fn reopen(browser: &Browser) -> Answer {
    let address = browser.driver.current_url().await?;
    browser.open("about:blank").await?;
    browser.open(address.as_str()).await
}

async fn works_offline(engine: Engine) -> Answer {
    let site = Site::below("/course/");
    let browser = Browser::start_engine(engine).await?;
    browser.open(&site.url).await?;
    until_kept(&browser).await?;
    site.set_fault(OFFLINE);
    reopen(&browser).await?;
    browser.until(READY).await?;
    browser.until("window.lab.run('echo etcd | tr a-z A-Z').text.trim() === 'ETCD'").await?;
    browser.eval("location.hash = 'lesson=01-three-machines.2&lang=zh'").await?;
    browser.until("document.body.innerText.includes('写入什么时候才算数')").await?;
    if engine == Engine::Chromium {
        browser.reload().await?;
    } else {
        reopen(&browser).await?;
    }
    browser.until("document.body.innerText.includes('写入什么时候才算数')").await
}

/// Copies the page into a folder, as a deployment whose ID and files have a name of their own.
fn deploy(folder: &Path, name: &str) -> Answer {
    let index = fs::read_to_string(e2e::dist().join("index.html"))?;
    let id =
        index.split("\"deployment\" content=\"").nth(1).and_then(|rest| rest.split('"').next());
    let renamed = |text: &str| {
        text.replace(id.expect("it's published"), name).replace("app-", &format!("{name}-"))
    };
    for file in fs::read_dir(folder)? {
        fs::remove_file(file?.path())?;
    }
    for file in fs::read_dir(e2e::dist())?.flatten().filter(|file| file.path().is_file()) {
        fs::copy(file.path(), folder.join(renamed(&file.file_name().to_string_lossy())))?;
    }
    for list in ["index.html", "offline.js"].map(|file| folder.join(file)) {
        fs::write(&list, renamed(&fs::read_to_string(&list)?))?;
    }
    Ok(())
}

async fn visit_a_deployment() -> Answer<(Scratch, Site, Browser)> {
    let folder = Scratch::create();
    let site = Site::at_root(folder.to_path_buf());
    let browser = Browser::start().await?;
    deploy(&folder, "first")?;
    browser.open(&site.url).await?;
    until_kept(&browser).await?;
    Ok((folder, site, browser))
}

async fn assert_reloads_into(browser: &Browser, deployment: &str) -> Answer {
    browser.reload().await?;
    assert_eq!(browser.eval(DEPLOYMENT).await?, deployment);
    assert_eq!(browser.eval("window.lab.run('get a').text.trim()").await?, "a\n1");
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_new_deployment_arrives_with_the_next_load_and_is_only_kept_whole() -> Answer {
    let (folder, site, browser) = visit_a_deployment().await?;
    run(&browser, "run until leader; put a 1").await?;

    deploy(&folder, "second")?;
    assert_reloads_into(&browser, "second").await?;
    until_kept(&browser).await?;

    deploy(&folder, "torn")?;
    fs::write(folder.join("lessons-en.md"), "of another deployment")?;
    browser.eval("navigator.serviceWorker.ready.then(it => it.update()).then(it => void (window.next = it.installing))").await?;
    browser.until("window.next.state === 'redundant'").await?;
    site.set_fault(OFFLINE);
    assert_reloads_into(&browser, "second").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_local_build_at_the_same_address_ends_the_service_worker() -> Answer {
    let (folder, _site, browser) = visit_a_deployment().await?;
    let index = folder.join("index.html");
    fs::write(&index, fs::read_to_string(&index)?.replace("\"deployment\"", "\"other\""))?;
    browser.reload().await?;
    browser.until("(navigator.serviceWorker.getRegistrations().then(all => window.left = all.length), window.left === 0)").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_page_says_so_while_it_waits_for_the_lessons() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    site.set_fault(Some(Fault::Stalled("lessons-en.md")));
    for address in ["", "#story=partition.3", "#tour=2"] {
        browser.open("about:blank").await?;
        browser.open(&format!("{}{address}", site.url)).await?;
        browser.until(READY).await?;
        if address.is_empty() {
            browser.point_and_click(".door", "first lesson").await?;
        }
        browser
            .until(&format!("document.body.innerText.includes({:?})", EN.lesson.loading))
            .await?;
    }

    site.set_fault(None);
    browser.reload().await?;
    browser.until("!document.querySelector('.loading-lessons')").await
}
