//! The page follows a live cluster, which a real `etcdctl` uses.

use e2e::{
    Browser, Site,
    browser::Answer,
    lab::READY,
    level::{last_step, tap},
    scratch::Scratch,
    story::{choose, click, type_line},
    words::{EN, fixed_part},
};
use serde_json::Value;
use std::{
    env,
    io::{BufRead, BufReader},
    process::{Child, Command, Stdio},
};

/// The program, which ends with the test.
struct Live {
    process: Child,
    endpoints: String,
    page: String,
}

impl Drop for Live {
    fn drop(&mut self) {
        let _ = (self.process.kill(), self.process.wait());
    }
}

fn program(variable: &str) -> Command {
    Command::new(env::var_os(variable).expect("`cargo xtask test page` names the program"))
}

impl Live {
    fn start(flags: &[&str]) -> Live {
        let mut cluster = program("CLUSTER");
        cluster.args(flags).args(["--port=0", "--page"]).arg(e2e::dist());
        Live::spawn(&mut cluster)
    }

    fn spawn(cluster: &mut Command) -> Live {
        let process = cluster.stdout(Stdio::piped()).spawn().expect("it starts");
        let mut live = Live { process, endpoints: String::new(), page: String::new() };
        let lines = BufReader::new(live.process.stdout.as_mut().expect("it is piped")).lines();
        let mut addresses =
            lines.map_while(Result::ok).filter_map(|line| Some(line.split_once(' ')?.1.into()));
        (live.endpoints, live.page) =
            addresses.next().zip(addresses.next()).expect("it prints both");
        live
    }

    /// Returns what a command prints.
    fn etcdctl(&self, line: &str) -> String {
        let mut etcdctl = program("ETCDCTL_3_5");
        etcdctl.env_clear().args(["--command-timeout=30s", "--endpoints", &self.endpoints]);
        let printed = etcdctl.args(line.split(' ')).output().expect("it starts");
        String::from_utf8_lossy(&[printed.stdout, printed.stderr].concat()).into_owned()
    }

    async fn open(&self) -> Answer<Browser> {
        let browser = Browser::start().await?;
        browser.open(&self.page).await?;
        says(&browser, ".notice.live", &self.endpoints.replace(',', ", ")).await?;
        Ok(browser)
    }
}

async fn says(browser: &Browser, selector: &str, words: &str) -> Answer {
    let (selector, words) = (Value::from(selector), Value::from(words));
    browser.until(&format!("[...document.querySelectorAll({selector})].some(it => it.textContent.includes({words}))")).await
}

async fn show_requests(browser: &Browser, label: &str) -> Answer {
    says(browser, ".show-requests", label).await?;
    tap(browser, ".show-requests").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_program_alone_lists_ten_quick_requests_also_after_a_reload() -> Answer {
    let folder = Scratch::create();
    let copy = folder.join("etcdscope-cluster");
    // with `fs::copy`, another test's child could inherit the open file, and Linux wouldn't run it
    assert!(
        Command::new("cp").arg(program("CLUSTER").get_program()).arg(&copy).status()?.success()
    );
    let live = Live::spawn(Command::new(copy).current_dir(&*folder).arg("--port=0"));
    let browser = live.open().await?;
    type_line(&browser, "put mine 1").await?;
    says(&browser, ".terminal .output", "OK").await?;
    let mut expected = Vec::new();
    for n in 3..8 {
        assert_eq!(live.etcdctl(&format!("put k{n} v{n}")), "OK\n");
        assert_eq!(live.etcdctl(&format!("get k{n}")), format!("k{n}\nv{n}\n"));
        expected.push(format!("put k{n} v{n},OK · revision {n},get k{n},v{n}"));
    }
    says(&browser, ".show-requests", &EN.page.live_requests(10, "10")).await?;
    assert_eq!(
        browser.eval("document.querySelector('.terminal .output').checkVisibility()").await?,
        true
    );
    tap(&browser, ".show-requests").await?;
    let cells =
        "[...document.querySelectorAll('.request-row :is(.sent, .got)')].map(it => it.textContent)";
    let has_all = format!("{cells}.join() === '{}'", expected.join(","));
    browser.until(&has_all).await?;
    browser.reload().await?;
    browser.until(&has_all).await?;
    says(&browser, ".notice.live", fixed_part(EN.page.live)).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_page_stays_live_after_an_aborted_question_and_notices_a_real_end() -> Answer {
    let live = Live::start(&["1"]);
    let browser = live.open().await?;
    let abort_once = "void (usual => window.fetch = async () => { \
        window.fetch = usual; window.aborted = true; throw new TypeError('aborted') })(window.fetch)";
    browser.eval(abort_once).await?;
    browser.until("window.aborted === true").await?;
    assert_eq!(live.etcdctl("put a 1"), "OK\n");
    says(&browser, ".show-requests", &EN.page.live_requests(1, "1")).await?;
    drop(live);
    says(&browser, "body", EN.page.live_gone).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn after_a_reset_the_page_joins_the_new_run_unless_it_shows_the_past() -> Answer {
    let live = Live::start(&["1"]);
    let browser = Browser::start().await?;
    // an address with only a setting stays live
    browser.open(&format!("{}#lang=en", live.page)).await?;
    says(&browser, ".notice.live", fixed_part(EN.page.live)).await?;
    let reset = "fetch('run', { method: 'POST', body: 'reset' }).then(answer => answer.ok)";
    let has_put = "window.lab.text().includes('put a 1')";
    for is_in_past in [false, true] {
        assert_eq!(
            browser.eval("window.lab.run('put a 1').text.includes('only sent')").await?,
            true
        );
        browser.until(has_put).await?;
        if is_in_past {
            browser.eval("void window.lab.seek(1)").await?;
        }
        assert_eq!(browser.eval(reset).await?, true);
        if is_in_past {
            says(&browser, ".notice.live", fixed_part(EN.page.live_old_run)).await?;
            assert_eq!(browser.eval(has_put).await?, true);
            click(&browser, EN.page.live_new_run).await?;
        }
        browser
            .until(&format!("!{has_put} && !!document.querySelector('.notice.live.present')"))
            .await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_real_put_is_followed_into_a_member_and_its_recording_opens_in_the_static_page() -> Answer
{
    let live = Live::start(&[]);
    let browser = live.open().await?;
    assert_eq!(live.etcdctl("put color blue"), "OK\n");
    assert_eq!(
        browser.eval("navigator.serviceWorker.getRegistrations().then(all => all.length)").await?,
        0
    );
    show_requests(&browser, &EN.page.live_requests(1, "1")).await?;
    says(&browser, ".request-row", "put color blue").await?;
    assert_eq!(browser.faults(e2e::sight::LEAST).await?, [""; 0]);
    browser.assert_no_barriers("beside a live cluster").await?;
    browser.shots("live").await?;

    browser.until(&format!("document.querySelector('{FOLLOW}').checkVisibility()")).await?;
    tap(&browser, FOLLOW).await?;
    last_step(&browser).await?;
    says(&browser, ".middle", "blue").await?;
    says(&browser, ".notice.live", "recording").await?;
    browser.shots("live-inside").await?;
    let (moment, digest) = (
        browser.eval("window.lab.state().moment").await?,
        browser.eval("window.lab.digest()").await?,
    );
    browser.assert_only_asks(&live.page).await?;
    browser.assert_quiet().await?;

    // the program's own text, which the page had no part in
    let recording = browser.eval("fetch('recording').then(answer => answer.text())").await?;
    let site = Site::start();
    e2e::lab::open_link(&browser, &site, recording.as_str().expect("it is a text")).await?;
    browser.until(&format!("{READY} && window.lab.text().includes(' grpc c2 ')")).await?;
    assert_eq!(
        browser.eval(&format!("(window.lab.seek({moment}), window.lab.digest())")).await?,
        digest
    );
    assert_eq!(browser.eval("!!document.querySelector('.notice.live')").await?, false);
    if browser.eval("!!document.querySelector('.show-requests')").await? == true {
        show_requests(&browser, &EN.page.live_requests(1, "1")).await?;
    }
    says(&browser, ".request-row", "put color blue").await?;
    tap(&browser, "[data-item=link]").await?;
    says(&browser, ".notice", EN.page.shared_secrets).await?;
    // no file lands on this machine
    browser.eval("void (HTMLAnchorElement.prototype.click = () => {})").await?;
    for (item, warning) in
        [(EN.page.save, EN.page.saved_secrets), (EN.page.embed, EN.page.shared_secrets)]
    {
        choose(&browser, item).await?;
        says(&browser, ".notice", warning).await?;
    }
    choose(&browser, EN.page.qr).await?;
    says(&browser, "dialog", EN.page.shared_secrets).await?;
    browser.press("Escape").await?;

    choose(&browser, EN.deck.make).await?;
    browser.point_and_click("[data-menu=share] summary", "").await?;
    browser.point_and_click("[data-menu=share] button", EN.deck.save).await?;
    says(&browser, ".notice", EN.page.saved_secrets).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_fault_in_the_page_reaches_real_clients_and_one_on_a_copy_does_not() -> Answer {
    let live = Live::start(&["1"]);
    let browser = live.open().await?;
    let is_alive = |is: bool| format!("window.lab.state().members[0].alive === {is}");
    type_line(&browser, "put a 1; crash n1").await?;
    browser.until(&is_alive(false)).await?;
    assert!(live.etcdctl("get a --command-timeout=1s").contains("connection refused"));
    type_line(&browser, "restart n1").await?;
    browser.until(&is_alive(true)).await?;
    assert_eq!(live.etcdctl("get a"), "a\n1\n");

    click(&browser, EN.page.live_leave).await?;
    type_line(&browser, "crash n1").await?;
    browser.until(&is_alive(false)).await?;
    assert_eq!(live.etcdctl("get a"), "a\n1\n");
    click(&browser, EN.page.live_join).await?;
    browser.until(&is_alive(true)).await?;
    drop(live);
    says(&browser, ".notice.bad", EN.page.live_gone).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_page_says_when_the_recording_ends_and_the_cluster_keeps_serving() -> Answer {
    let live = Live::start(&["--record=20000"]);
    let browser = live.open().await?;
    type_line(&browser, "load 1000/s put --for=5s").await?;
    says(&browser, ".notice.bad", EN.page.live_full).await?;
    assert_eq!(browser.eval("window.lab.state().head").await?, 20_000);
    assert_eq!(live.etcdctl("put a 1"), "OK\n");
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn keys_of_kubernetes_are_grouped_by_kind_and_namespace() -> Answer {
    let (_site, browser) = e2e::lab::led(1, 7).await?;
    let value = r#"'{"apiVersion":"a.io/v1","kind":"Cat","metadata":{"name":"tom"}}'"#;
    for key in ["pods/web/a", "pods/web/b", "pods/shop/c", "a.io/cats/home/tom"] {
        e2e::lab::run(&browser, &format!("put /registry/{key} {value}")).await?;
    }
    e2e::level::show(&browser, "key-index").await?;
    tap(&browser, "[data-item=table]").await?;
    for row in
        ["podsweb2a, b", "podsshop1c", "a.io/catshome1tom", "/registry/a.io/cats/home/tomCat/tom"]
    {
        says(&browser, ".details tr", row).await?;
    }
    Ok(())
}

/// The link behind a request in the list.
const FOLLOW: &str = ".request-row button";
