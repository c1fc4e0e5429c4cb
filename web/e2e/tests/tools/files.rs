//! The page exchanges files with a real etcd: it saves a member's disk, the real etcd starts from it, and the page opens the
//! files that the real etcd has changed.

use e2e::{
    browser::{Answer, Browser},
    lab::{led, run},
    level::share,
    level::show,
    scratch::Scratch,
    words::{EN, fixed_part},
};
use serde_json::Value;
use std::{
    env, fs,
    net::TcpListener,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    time::{Duration, Instant},
};

/// A real etcd in a folder of its own. Dropping it stops the process and deletes the folder.
struct Etcd {
    folder: Scratch,
    process: Child,
    endpoint: String,
}

impl Drop for Etcd {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn program(variable: &str) -> PathBuf {
    env::var_os(variable).unwrap_or_else(|| panic!("{variable} names no etcd 3.5")).into()
}

/// Returns the URLs of two free ports. Both are bound at the same time, because a released port may be given out again.
fn free_urls() -> [String; 2] {
    let listeners = [(); 2].map(|()| TcpListener::bind("127.0.0.1:0").expect("a free port"));
    listeners.map(|listener| format!("http://{}", listener.local_addr().expect("it is bound")))
}

fn tar(folder: &Path, args: &[&str]) {
    let done = Command::new("tar").current_dir(folder).args(args).status();
    assert!(done.is_ok_and(|status| status.success()), "tar {args:?}");
}

impl Etcd {
    /// Starts from an archive of the data directory `n1.etcd`.
    fn from_archive(archive: &[u8]) -> Etcd {
        let folder = Scratch::create();
        fs::write(folder.join("n1.tar"), archive).expect("room for it");
        tar(&folder, &["xf", "n1.tar"]);
        let [endpoint, peers] = free_urls();
        let mut etcd = Command::new(program("ETCD_3_5"));
        etcd.current_dir(&*folder).args(["--name=n1", "--data-dir=n1.etcd", "--force-new-cluster"]);
        etcd.args(["--listen-client-urls", &endpoint, "--advertise-client-urls", &endpoint]);
        etcd.args(["--listen-peer-urls", &peers]).stderr(Stdio::null());
        let process = etcd.spawn().expect("etcd starts");
        Etcd { folder, process, endpoint }
    }

    fn everything(&self) -> String {
        let began = Instant::now();
        loop {
            let mut get = Command::new(program("ETCDCTL_3_5"));
            get.args(["--endpoints", &self.endpoint, "get", "--prefix", ""]);
            let said = get.env("ETCDCTL_API", "3").output().expect("etcdctl starts");
            if said.status.success() {
                return String::from_utf8_lossy(&said.stdout).trim_end().to_string();
            }
            assert!(began.elapsed() < Duration::from_secs(60), "it never serves: {said:?}");
            std::thread::sleep(Duration::from_millis(200));
        }
    }
}

#[tokio::test]
#[ignore = "needs dist/, a browser and an etcd: cargo xtask test"]
async fn a_real_etcd_starts_from_an_exported_disk_and_the_page_opens_the_result() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    for line in ["put color blue", "put shape round", "del shape", "put color red", "run 1s"] {
        run(&browser, line).await?;
    }
    browser
        .eval(
            "void (window.made = [], URL.createObjectURL = (create => blob => {
               window.made.push(blob); return create.call(URL, blob); })(URL.createObjectURL))",
        )
        .await?;
    open_dialog(&browser).await?;
    browser.until("!!document.querySelector('.files .take-along button')").await?;
    browser.shots("files-empty").await?;
    browser.eval("document.querySelector('.files .take-along button').click()").await?;
    browser.until("window.made.length === 1").await?;
    let bytes = "window.made[0].arrayBuffer().then(bytes => [...new Uint8Array(bytes)])";
    let bytes = browser.eval(bytes).await?;
    let archive: Vec<u8> = serde_json::from_value(bytes).expect("an archive");

    let here = browser.eval("window.lab.run('get --prefix \"\"')").await?;
    let etcd = Etcd::from_archive(&archive);
    assert_eq!(etcd.everything(), here["text"].as_str().unwrap_or_default(), "it answers as ours");

    // the data directory as an operator would send it
    std::thread::sleep(Duration::from_millis(500));
    tar(&etcd.folder, &["czf", "theirs.tar.gz", "n1.etcd"]);
    let theirs = fs::read(etcd.folder.join("theirs.tar.gz")).expect("it was packed");
    drop(etcd);
    let drop = format!(
        "(() => {{ const data = new DataTransfer();
           data.items.add(new File([new Uint8Array({})], 'theirs.tar.gz'));
           window.dispatchEvent(new DragEvent('drop', {{dataTransfer: data, cancelable: true}})); }})()",
        Value::from(theirs)
    );
    browser.eval(&drop).await?;
    browser.until("!!document.querySelector('.files .report')").await?;
    let report = browser.eval("document.querySelector('.files .report').innerText").await?;
    let report = report.as_str().unwrap_or_default();
    for part in ["n1.etcd", "color", fixed_part(EN.files.starts), ".wal", "cluster version"] {
        assert!(report.contains(part), "{part} is missing:\n{report}");
    }
    browser.shots("files").await?;

    // a member starts from the files, and the dialog closes
    browser.eval("document.querySelector('.files .begin button').click()").await?;
    browser.until("window.lab.state().members.length === 1").await?;
    run(&browser, "run until leader").await?;
    let there = browser.eval("window.lab.run('get --prefix \"\"').text").await?;
    assert_eq!(there, here["text"], "it has what the real one wrote");
    let pane = "document.querySelector('.part-picture')";
    for (part, shown) in [
        ("database", "textContent.includes('meta page')"),
        ("wal", "textContent.includes('segment 0')"),
        ("key-index", "textContent.includes('color')"),
    ] {
        show(&browser, part).await?;
        browser.until(&format!("{pane}.{shown}")).await?;
    }
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_exported_disk_can_be_inspected_and_invalid_files_are_refused() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let dropped = |name: &str, text: &str| {
        format!(
            "(() => {{ const data = new DataTransfer(); data.items.add(new File(['{text}'], '{name}'));
               window.dispatchEvent(new DragEvent('drop', {{dataTransfer: data, cancelable: true}})); }})()"
        )
    };
    browser.eval(&dropped("notes.txt", "hello")).await?;
    browser.until("!!document.querySelector('.files [role=alert]')").await?;
    let before = browser.eval(REFUSED).await?;
    let torn = "new Uint8Array([0x1f, 0x8b, 8, 0, 0, 0, 0, 0, 0, 3, 1, 2, 3])";
    browser.eval(&dropped("n1.tar.gz", "").replace("''", torn)).await?;
    browser.until(&format!("{REFUSED} !== {before}")).await?;
    browser.eval("document.querySelector('.files .look-here button').click()").await?;
    browser.until("!!document.querySelector('.files .report')").await?;
    browser.eval("document.querySelector('.dialog header button').click()").await?;
    // a saved run opens as a run
    browser.eval(&dropped("run.etcdscope", "etcdscope 3\\ncluster 5\\nseek 0\\nend 0\\n")).await?;
    browser.until("window.lab.state().members.length === 5").await?;
    browser.assert_quiet().await
}

const REFUSED: &str = "document.querySelector('.files [role=alert]')?.innerText";

/// Opens the dialog in which files are opened.
async fn open_dialog(browser: &Browser) -> Answer {
    let item = format!(
        "[...document.querySelectorAll('header.top button')].find(item => item.textContent.includes({:?}))",
        EN.page.open
    );
    browser.until(&format!("!!{item}")).await?;
    browser.eval(&format!("{item}.click()")).await?;
    browser.until("!!document.querySelector('.files')").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_member_starts_from_files_and_all_start_from_a_saved_snapshot() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    open_dialog(&browser).await?;
    browser.eval("document.querySelector('.files .sample').click()").await?;
    browser.until("!!document.querySelector('.files .begin button')").await?;
    browser.shots("files-sample").await?;
    browser.eval("document.querySelector('.files .begin button').click()").await?;
    browser.until("window.lab.state().members.length === 1").await?;
    run(&browser, "run until leader").await?;
    let pods = "window.lab.run('get /registry/pods/ --prefix --keys-only').text";
    browser.until(&format!("{pods}.split('/registry/pods/').length === 12")).await?;
    browser.shots("files-begun").await?;
    // changes to someone's files aren't part of any link
    share(&browser).await?;
    browser.sees(".notice", EN.page.has_files).await?;

    for line in [
        "cluster 3 --seed=7",
        "run until leader",
        "put a 1",
        "snapshot save x.db --endpoints=n1",
        "put a 2",
    ] {
        run(&browser, line).await?;
    }
    open_dialog(&browser).await?;
    browser.until("!!document.querySelector('.files .restore-from button')").await?;
    browser.eval("document.querySelector('.files .restore-from button').click()").await?;
    browser.until("window.lab.run('log n3').text.includes('compacted')").await?;
    run(&browser, "run until leader").await?;
    browser.until("window.lab.run('get a').text.trim() === 'a\\n1'").await?;
    browser.assert_quiet().await
}
