//! A visitor's work is never lost, whether through a reload, a command, a lesson, a link, another tab or a closed one.

use e2e::{
    Browser, Site,
    browser::Answer,
    changed::changed,
    export::drop_lesson,
    lab::{READY, led, open_link, run},
    level::tap,
    story::{choose, type_line},
    visitor::find,
    words::{EN, fixed_part},
};
use serde_json::{Value, json};
use std::{collections::BTreeSet, fs};

/// Returns the menu items under "Your earlier clusters", newest first.
async fn earlier(browser: &Browser) -> Answer<Vec<String>> {
    let found = browser
        .eval("[...document.querySelectorAll('.menu li button')].map(it => it.textContent).filter(it => / commands?$/.test(it))")
        .await?;
    Ok(found.as_array().into_iter().flatten().filter_map(Value::as_str).map(String::from).collect())
}

/// True if the page can be closed without a question.
const MAY_LEAVE: &str = "window.dispatchEvent(new Event('beforeunload', { cancelable: true }))";

/// Begins a new visit in the same tab.
async fn reopen(browser: &Browser, site: &Site) -> Answer {
    browser.open("about:blank").await?;
    browser.open(&site.url).await?;
    browser.until(READY).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_long_run_stays_stored_whatever_is_opened_next() -> Answer {
    let (site, browser) = led(3, 7).await?;
    for round in 0..5 {
        run(&browser, &format!("put work {round}")).await?;
    }
    // one command in the next cluster, then another cluster, a lesson, a link and a tab
    reopen(&browser, &site).await?;
    run(&browser, "crash n1").await?;
    type_line(&browser, "cluster 3").await?;
    reopen(&browser, &site).await?;
    browser.open(&format!("{}#lesson=01-three-machines.2", site.url)).await?;
    browser.until("!!document.querySelector('.lesson')").await?;
    open_link(&browser, &site, "etcdscope 3\ncluster 3\nseek 9\nend 0\n").await?;
    browser.until("window.lab.state().moment === 9").await?;
    let tab = browser.driver.window().await?;
    let other = browser.driver.new_tab().await?;
    browser.driver.switch_to_window(other).await?;
    browser.open(&site.url).await?;
    browser.until(READY).await?;
    browser.driver.close_window().await?;
    browser.driver.switch_to_window(tab).await?;
    reopen(&browser, &site).await?;
    let runs = earlier(&browser).await?;
    let work = runs.iter().find(|run| run.ends_with(" 5 commands"));
    choose(&browser, work.unwrap_or_else(|| panic!("it is gone: {runs:?}"))).await?;
    browser.until("window.lab.state().members.some(member => member.revision === 6)").await?;
    // the typed commands are there too
    browser.until("document.querySelector('.terminal').textContent.includes('put work 4')").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_page_asks_before_it_discards_work_on_your_own_files() -> Answer {
    let (_site, browser) = led(1, 7).await?;
    run(&browser, "put a 1").await?;
    assert_eq!(browser.eval(MAY_LEAVE).await?, true, "what can be brought back needs no question");
    choose(&browser, EN.page.open).await?;
    browser.sees("dialog[open] button", "n1").await?;
    browser.eval("[...document.querySelectorAll('.dialog button')].find(it => /n1/.test(it.textContent)).click()").await?;
    let begin =
        "[...document.querySelectorAll('.dialog button')].find(it => /Start/.test(it.textContent))";
    browser.until(&format!("!!{begin}")).await?;
    browser.eval(&format!("{begin}.click()")).await?;
    browser.until("!document.querySelector('dialog[open]')").await?;
    run(&browser, "run until leader; put b 2").await?;
    assert_eq!(browser.eval(MAY_LEAVE).await?, false, "the browser asks");
    // another cluster replaces it, but it can still be restored
    type_line(&browser, "cluster 3").await?;
    browser.until("window.lab.state().members.length === 3").await?;
    browser.until("!!document.querySelector('.notice.before button')").await?;
    assert_eq!(browser.eval(MAY_LEAVE).await?, false, "it would be gone with the page");
    browser.eval("document.querySelector('.notice.before button').click()").await?;
    browser.until("window.lab.state().members.length === 1").await?;
    let answer = browser.eval("window.lab.run('get b')").await?;
    assert_eq!(answer["text"], "b\n2");
    Ok(())
}

/// Returns what was done in the run on the stage: the lines of its text with the cluster, the actions and the branches.
async fn work(browser: &Browser) -> Answer<BTreeSet<String>> {
    let text = browser.eval("window.lab.text()").await?;
    let lines = text.as_str().unwrap_or_default().lines();
    Ok(lines.filter(|line| line.starts_with(['@', 'b', 'c'])).map(String::from).collect())
}

const ROWS: &str = "document.querySelectorAll('dialog[open] li')";

/// Opens the list of all earlier runs, and returns its length.
async fn list(browser: &Browser) -> Answer<u64> {
    choose(browser, EN.page.all_runs).await?;
    browser.until(&format!("{ROWS}.length > 0")).await?;
    Ok(browser.eval(&format!("{ROWS}.length")).await?.as_u64().unwrap_or(0))
}

/// Brings back a run of the open list.
async fn bring_back(browser: &Browser, at: u64) -> Answer {
    browser.eval(&format!("{ROWS}[{at}].querySelector('button').click()")).await?;
    browser.until("!document.querySelector('dialog[open]')").await?;
    opened(browser, EN.page.the_last_run).await
}

async fn opened(browser: &Browser, what: &str) -> Answer {
    let notice = "document.querySelector('.notice:not(.before)')";
    browser
        .until(&format!("{notice}?.innerText.includes({:?}) === true", EN.page.loaded(what)))
        .await?;
    browser.eval(&format!("{notice}?.querySelector('button').click()")).await.map(drop)
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_run_that_an_earlier_release_stored_comes_back() -> Answer {
    let (site, browser) = led(3, 7).await?;
    let stored = Value::from(include_str!("../given/stored-by-5ee817bf.txt").trim_end());
    browser.eval(&format!("localStorage.setItem('etcdscope-run-41', {stored})")).await?;
    reopen(&browser, &site).await?;
    assert_eq!(list(&browser).await?, 1);
    bring_back(&browser, 0).await?;
    assert_eq!(browser.eval("window.lab.run('get color').text").await?, "color\ngold");
    reopen(&browser, &site).await?;
    assert_eq!(list(&browser).await?, 1, "going on with a run makes no copy of it");
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn everything_that_872ccacf_stored_comes_back() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.open(&format!("{}lessons/en/index.html", site.url)).await?;
    let stored = include_str!("../given/stored-by-872ccacf.json");
    browser
        .eval(&format!(
            "Object.entries({stored}).forEach(([shelf, all]) => Object.assign(window[shelf], all))"
        ))
        .await?;
    browser.open(&site.url).await?;
    browser.sees("[lang=zh-Hans][data-theme=dark] .lesson h2", "No leader").await?;
    browser.reload().await?;
    browser.point_and_click(".language", "English").await?;
    browser.sees("[lang=en] .lesson h2", "No leader").await?;
    browser.point_and_click("header.top .to-play", "").await?;
    browser.point_and_click(".terminal-open .notice.before button", EN.page.bring_back).await?;
    opened(&browser, EN.page.the_last_run).await?;
    assert_eq!(browser.eval("window.lab.run('get color').text").await?, "color\nteal");
    assert_eq!(
        browser.eval("window.lab.run('branch 1'), window.lab.run('get color').text").await?,
        "color\ngold"
    );
    browser.point_and_click(".to-learn", "").await?;
    browser.sees(".way-on", "step 2 of").await?;
    browser.sees(".topic:has(.done)", "Writes").await
}

/// Reloads a tab in which an earlier release has left its storage and its entry of the history.
async fn reload_with(stored: &str) -> Answer<(Site, Browser)> {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.open(&format!("{}lessons/en/teachers.html", site.url)).await?;
    let restore = "stored => {
        Object.assign(localStorage, stored.localStorage);
        Object.assign(sessionStorage, stored.sessionStorage);
        history.replaceState(stored.history.state, '', '/' + stored.history.hash);
    }";
    browser.eval(&format!("({restore})({stored})")).await?;
    browser.reload().await?;
    Ok((site, browser))
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn everything_that_fca0bebe_stored_comes_back() -> Answer {
    let (_site, browser) = reload_with(include_str!("../given/stored-by-fca0bebe.json")).await?;

    // the open run had a put on its way, and another one typed behind it
    browser.sees(".at-rows .terminal", "put first 1").await?;
    run(&browser, "run 1s; run 1s").await?;
    assert_eq!(browser.eval("window.lab.run('get second').text").await?, "second\n2");

    browser.point_and_click(".notice.before button", EN.page.bring_back).await?;
    opened(&browser, EN.page.the_last_run).await?;
    assert_eq!(browser.eval("window.lab.run('get color').text").await?, "color\ngold");

    browser.eval("location.hash = 'lesson=01-three-machines.4'").await?;
    browser.sees(".goal.done", "").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn everything_that_adf0f144_stored_comes_back() -> Answer {
    let (_site, browser) = reload_with(include_str!("../given/stored-by-adf0f144.json")).await?;

    // one put was on its way, one was waiting behind it, and one was still at the prompt
    browser.sees(".at-rows .terminal", "put first 1").await?;
    browser.point_and_click(".prompt .run", "").await?;
    run(&browser, "run 1s; run 1s; run 1s").await?;
    let values = "window.lab.run(`get '' --prefix --print-value-only`).text";
    assert_eq!(browser.eval(values).await?, "1\nfox\n2\n3");

    browser.point_and_click(".notice.before button", EN.page.bring_back).await?;
    opened(&browser, EN.page.the_last_run).await?;
    assert_eq!(browser.eval(values).await?, "owl");

    browser.eval("location.hash = 'lesson=07-taken-back.4'").await?;
    browser.sees(".goal.done", "").await
}

/// The caption that was typed into the demos of the releases.
const CAPTION: &str = "狗 is written first";

/// Panics unless the editor has that demo, with its title, and the caption, notes and view of its edited slide.
async fn assert_edited_demo(browser: &Browser) -> Answer {
    browser.until("!!document.querySelector('.slide-list .open')").await?;
    // the open slide has no button
    browser.act(&format!("{}?.click()", find(".slide-list .caption", CAPTION))).await?;
    browser.until("!!document.querySelector('.at-lanes')").await?;
    let texts = "[...document.querySelectorAll('.editor textarea')].map(it => it.value)";
    assert_eq!(browser.eval(texts).await?, json!(["My demo", CAPTION, "Ask who has it."]));
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn everything_that_640cb80e_stored_comes_back() -> Answer {
    let stored = include_str!("../given/stored-by-640cb80e.json");
    let (_site, browser) = reload_with(stored).await?;
    assert_edited_demo(&browser).await?;
    drop(browser);

    // a new tab only has what lasts
    let mut lasting: Value = serde_json::from_str(stored)?;
    lasting["sessionStorage"] = json!({});
    lasting["history"] = json!({ "state": null, "hash": "" });
    let (_site, browser) = reload_with(&lasting.to_string()).await?;
    browser.point_and_click(".notice.before button", EN.page.bring_back).await?;
    opened(&browser, EN.page.the_last_run).await?;
    choose(&browser, EN.deck.make).await?;
    assert_edited_demo(&browser).await?;
    browser.point_and_click(".editor header button", "").await?;
    assert_eq!(browser.eval("window.lab.run('get pet').text").await?, "pet\ndog");

    browser.point_and_click(".to-learn", "").await?;
    browser.sees(".way-on", "step 3 of").await?;
    browser.sees(".topic:has(.done)", "Writes").await?;

    browser.eval("location.hash = 'lesson=challenges.1'").await?;
    browser.sees(".rungs .solved", "").await?;
    browser.sees(".goal.done .win", "1 move").await?;
    assert_eq!(browser.eval("window.lab.text().includes('6921039 crash n3')").await?, true);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn everything_that_288e8e1d_stored_comes_back() -> Answer {
    let (_site, browser) = reload_with(include_str!("../given/stored-by-288e8e1d.json")).await?;
    assert_edited_demo(&browser).await?;

    browser.eval("location.hash = 'lesson=32-etcd-is-down.3'").await?;
    browser.sees(".choice-row.guess > *", "").await?;
    browser.sees(".choice-row.true > *", "An error, after a long wait.").await?;
    browser.eval("location.hash = 'lesson=32-etcd-is-down.4'").await?;
    browser.sees(".goal.done .win", "1 move").await?;

    // the command in an example is among the earlier clusters
    browser.eval("location.hash = 'lesson=two-minutes.2'").await?;
    browser.until("!window.lab.text().includes('/registry/')").await?;
    assert_eq!(browser.eval("window.lab.text().includes('zebra')").await?, false);
    list(&browser).await?;
    let undated =
        format!("[...{ROWS}].findIndex(it => it.textContent.includes({:?}))", EN.page.undated);
    bring_back(&browser, browser.eval(&undated).await?.as_u64().expect("it's listed")).await?;
    assert_eq!(browser.eval("window.lab.text().includes('put mine zebra')").await?, true);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn everything_that_1891b249_stored_comes_back() -> Answer {
    let (_site, browser) = reload_with(include_str!("../given/stored-by-1891b249.json")).await?;
    assert_edited_demo(&browser).await?;

    browser.eval("location.hash = 'lesson=32-etcd-is-down.3'").await?;
    browser.sees(".choice-row.guess > *", "no such Pod").await?;
    browser.eval("location.hash = 'lesson=07-taken-back.4'").await?;
    browser.sees(".goal.done .win", "3 moves").await?;

    // that release stored passwords as they were typed
    browser.point_and_click("header.top .to-play", "").await?;
    list(&browser).await?;
    let with_user = format!("[...{ROWS}].findIndex(it => it.textContent.includes('4 commands'))");
    bring_back(&browser, browser.eval(&with_user).await?.as_u64().expect("it's listed")).await?;
    let read = "window.lab.run('get color --user=root:Old1Secret').text";
    assert_eq!(browser.eval(read).await?, "color\ngold");
    browser.assert_quiet().await
}

/// Opens a released demo from its file and from its link. Its first slide has this caption.
async fn open_demo(file: &str, link: &str, caption: &str) -> Answer {
    let (site, browser) = led(3, 7).await?;
    drop_lesson(&browser, file).await?;
    assert_edited_demo(&browser).await?;
    browser.assert_quiet().await?;
    drop(browser);

    let browser = Browser::start().await?;
    browser.open(&format!("{}{}", site.url, link.trim_end())).await?;
    browser.sees(".lesson h2", caption).await?;
    tap(&browser, ".dot:nth-child(2)").await?;
    browser.sees(".at-lanes .lesson h2", CAPTION).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_demo_of_640cb80e_opens_from_its_file_and_its_link() -> Answer {
    let file = include_str!("../given/demo-saved-by-640cb80e.md");
    open_demo(file, include_str!("../given/demo-linked-by-640cb80e.txt"), "n1 wins the election")
        .await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_demo_of_288e8e1d_opens_from_its_file_and_its_link() -> Answer {
    let file = include_str!("../given/demo-saved-by-288e8e1d.md");
    open_demo(file, include_str!("../given/demo-linked-by-288e8e1d.txt"), "A put of pet").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_demo_of_1891b249_opens_from_its_file_and_its_link() -> Answer {
    let file = include_str!("../given/demo-saved-by-1891b249.md");
    open_demo(file, include_str!("../given/demo-linked-by-1891b249.txt"), "A put of pet").await
}

async fn warns(browser: &Browser, says: &str) -> Answer {
    browser
        .until(&format!(
            "document.querySelector('.notice.bad')?.innerText.includes('{says}') === true"
        ))
        .await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_browser_without_storage_gets_a_warning_and_a_question() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    let block = "for (const name of ['localStorage', 'sessionStorage'])
        Object.defineProperty(window, name, { get() { throw new DOMException('no', 'SecurityError') } })";
    browser.cdp("Page.addScriptToEvaluateOnNewDocument", json!({ "source": block })).await?;
    reopen(&browser, &site).await?;
    assert_eq!(browser.eval(MAY_LEAVE).await?, true);
    run(&browser, "crash n1").await?;
    warns(&browser, EN.page.no_storage).await?;
    run(&browser, "cluster 3").await?;
    assert_eq!(browser.eval(MAY_LEAVE).await?, false, "the earlier run would be gone");
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_full_browser_drops_no_run_until_the_visitor_removes_one() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "put first 1; put second 2; put third 3; cluster 1").await?;
    browser.until("localStorage.length > 0 && !!document.querySelector('.notice.before')").await?;
    let fill = "for (let size = 1 << 22, at = 0; size >= 1; at++)
        try { localStorage.setItem(`other${at}`, 'x'.repeat(size)) } catch { size >>= 1 }";
    browser.eval(fill).await?;
    run(&browser, "crash n1").await?;
    warns(&browser, EN.page.not_kept).await?;
    assert_eq!((browser.eval(MAY_LEAVE).await?, list(&browser).await?), (false.into(), 1));
    for (answer, left) in [(false, 1), (true, 0)] {
        let remove = format!(
            "window.confirm = () => {answer}, {ROWS}[0].querySelector('button + button').click()"
        );
        browser.eval(&remove).await?;
        browser.until(&format!("{ROWS}.length === {left}")).await?;
    }
    browser.until(&format!("{MAY_LEAVE} && !document.querySelector('.notice')")).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_new_deployment_offers_a_reload_and_keeps_the_run() -> Answer {
    let folder = changed("deployed-dist", |_, bytes| bytes)?;
    let (site, browser) = (Site::at_root(folder.clone()), Browser::start().await?);
    for (file, needs_it) in [
        ("words-zh.txt", "document.querySelector('.language').click()"),
        ("lessons-en.md", "location.hash = 'lesson=01-three-machines.1'"),
        ("shell.wasm", "window.lab.run('echo a | cat')"),
    ] {
        reopen(&browser, &site).await?;
        let ours = fs::read(folder.join(file))?;
        fs::write(folder.join(file), [b"new = A new line\n", &ours[..]].concat())?;
        run(&browser, "run until leader; put a 1").await?;
        let before = work(&browser).await?;
        browser.eval(needs_it).await?;
        warns(&browser, fixed_part(EN.page.outdated)).await?;
        assert_eq!(browser.eval("document.body.textContent.includes('A new line')").await?, false);
        fs::write(folder.join(file), ours)?;
        let again = "history.replaceState(null, '', '#'), window.isOld = true, document.querySelector('.outdated button').click()";
        browser.eval(again).await?;
        browser.until(&format!("!window.isOld && {READY}")).await?;
        browser.eval("document.querySelector('.notice.before button').click()").await?;
        opened(&browser, EN.page.the_last_run).await?;
        assert_eq!(work(&browser).await?, before, "{file}");
    }
    Ok(())
}
