//! Measures how much work the page is for a machine. `cargo xtask bench` prints the figures, and no figure is a failure.

use e2e::{
    Browser, Scheme, Site, Viewport,
    browser::Answer,
    lab::{lead, run},
    words::EN,
};
use serde_json::json;
use std::time::Duration;

const SPAN: Duration = Duration::from_secs(8);
const SETTLED: Duration = Duration::from_secs(3);

#[tokio::test]
#[ignore = "measures for some seconds: cargo xtask bench"]
async fn figures_of_the_page() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.open(&site.url).await?;
    browser.until("typeof window.lab === 'object'").await?;
    browser.until("window.lab.state().members.some(m => m.role === 'leader')").await?;
    // a cluster with a new leader has more to do than one that has been running for a while
    browser.eval("window.lab.run('run 5s'); window.lab.play()").await?;
    let load = browser.main_thread_load(SPAN).await?;
    println!("page_main_thread: {load:.3} s/s");
    browser.slow_down(4).await?;

    let load = browser.main_thread_load(SPAN).await?;
    println!("page_main_thread_slowed_4x: {load:.3} s/s");
    browser.slow_down(1).await?;
    assert!(browser.eval("window.lab.state().playing").await? == true, "it was running meanwhile");
    crowded(&browser).await
}

/// In a simulated second. A put then begins before the last one has ended, so something always moves.
const PUT_RATE: f64 = 25.0;

fn steady_puts() -> String {
    format!("request c2 load {PUT_RATE}/s put --keys=2 --for=60s; run 1s")
}

/// Measures the four views while things move, and once they stand still.
#[tokio::test]
#[ignore = "measures for some seconds: cargo xtask bench"]
async fn figures_of_motion() -> Answer {
    let site = Site::start();
    for (view, address) in
        [("ring", ""), ("rows", "view=rows"), ("lanes", "view=lanes"), ("member", "inside=n4")]
    {
        let browser = play_steady_puts(&site, address).await?;
        println!("{view}_cpu_per_put: {:.0} ms", cpu_per_put(&browser).await?);
        println!("{view}_frames: {:.1} /s", browser.frames_a_second(SPAN).await?);

        browser.slow_down(4).await?;
        println!("{view}_frames_slowed_4x: {:.1} /s", browser.frames_a_second(SPAN).await?);
        browser.slow_down(1).await?;

        browser.eval("window.lab.pause()").await?;
        tokio::time::sleep(SETTLED).await;
        println!("{view}_main_thread_paused: {:.3} s/s", browser.main_thread_load(SETTLED).await?);
    }
    Ok(())
}

/// Opens a view of five members, with a put always on its way.
async fn play_steady_puts(site: &Site, address: &str) -> Answer<Browser> {
    let browser = Browser::start().await?;
    browser.prefers(Scheme::Light, false).await?;
    lead(&browser, site, 5, 7).await?;
    run(&browser, &format!("run 2s; {}", steady_puts())).await?;
    browser.act(&format!("location.hash = '{address}'")).await?;
    browser.eval("window.lab.play()").await?;
    tokio::time::sleep(SETTLED).await;
    Ok(browser)
}

/// What is typed in the views.
const COMMANDS: [&str; 3] = ["put pet dog", "get pet", "del pet"];
const INPUT_ROUNDS: usize = 3;

/// Measures real clicks and keys while the clock runs, each from the input to the next paint.
#[tokio::test]
#[ignore = "measures for some seconds: cargo xtask bench"]
async fn figures_of_input() -> Answer {
    let site = Site::start();
    let buttons = [EN.rows.name, EN.lanes.show, EN.rows.inside, EN.rows.ring].repeat(INPUT_ROUNDS);
    for (times, suffix) in [(1, ""), (4, "_slowed_4x")] {
        let browser = Browser::start().await?;
        browser.prefers(Scheme::Light, false).await?;
        lead(&browser, &site, 5, 7).await?;
        browser.eval("window.lab.play()").await?;
        tokio::time::sleep(SETTLED).await;
        browser.slow_down(times).await?;

        let (mut views, mut runs, mut letters, mut commands) = (vec![], vec![], vec![], vec![]);
        for (view, command) in buttons.iter().zip(COMMANDS.iter().cycle()) {
            views.push(click_ms(&browser, ".views button", view).await?);
            browser.sees(".views [aria-pressed=true]", view).await?;
            runs.push(click_ms(&browser, ".prompt .run", "").await?);

            browser.point_and_click(".prompt input", "").await?;
            let (start, last_letter) = command.split_at(command.len() - 1);
            browser.type_text(start).await?;
            letters.push(key_ms(&browser, last_letter).await?);
            commands.push(key_ms(&browser, "Enter").await?);
            browser.sees(".lines .command", command).await?;
        }
        assert_eq!(
            browser.eval("window.lab.state().playing").await?,
            true,
            "the clock has stopped"
        );

        for (name, mut all_ms) in
            [("click_view", views), ("click_run", runs), ("letter", letters), ("command", commands)]
        {
            all_ms.sort_by(f64::total_cmp);
            println!("{name}{suffix}: {:.0} ms", all_ms[all_ms.len() / 2]);
            println!("{name}{suffix}_longest: {:.0} ms", all_ms[all_ms.len() - 1]);
        }
    }
    Ok(())
}

async fn click_ms(browser: &Browser, selector: &str, text: &str) -> Answer<f64> {
    let at = browser.resting_place(selector, text).await?;
    browser.input_to_paint_ms("click", async || browser.click_without_waiting(at).await).await
}

async fn key_ms(browser: &Browser, key: &str) -> Answer<f64> {
    browser.input_to_paint_ms("keyup", async || browser.press_without_waiting(key).await).await
}

async fn cpu_per_put(browser: &Browser) -> Answer<f64> {
    let puts = async || -> Answer<f64> {
        let seconds = browser.eval("window.lab.state().time_us / 1e6").await?;
        Ok(seconds.as_f64().unwrap_or_default() * PUT_RATE)
    };
    let (puts_before, ms_before) = (puts().await?, browser.main_thread_ms().await?);
    tokio::time::sleep(SPAN).await;
    Ok((browser.main_thread_ms().await? - ms_before) / (puts().await? - puts_before))
}

/// Measures the rows and the inside of a member under a flood, and on a large store.
#[tokio::test]
#[ignore = "measures for some seconds: cargo xtask bench"]
async fn figures_of_the_rows() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.prefers(Scheme::Light, false).await?;
    // a browser that has just started is busy with its own work
    tokio::time::sleep(SETTLED).await;
    rows(&browser, &site, "rows", open_rows).await?;
    rows(&browser, &site, "member", open_leader).await?;

    Ok(())
}

/// Measures the slowest close-up of a member that has much of one thing.
#[tokio::test]
#[ignore = "measures for some seconds: cargo xtask bench"]
async fn figures_of_close_ups() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.prefers(Scheme::Light, false).await?;
    tokio::time::sleep(SETTLED).await;
    fill(&browser, &site).await?;
    println!("close_up_open_100000_keys: {:.0} ms", slowest_close_up(&browser).await?);

    lead(&browser, &site, 3, 7).await?;
    let watches = Vec::from_iter((0..1000).map(|key| format!("watch k{key} --endpoints=n1")));
    run(&browser, &format!("{}; put k7 cat; run 300ms", watches.join("; "))).await?;
    let metric = browser.eval("window.lab.run('metrics n1 mvcc_watcher_total').text").await?;
    assert!(metric.as_str().is_some_and(|text| text.contains("total 1000")), "{metric}");
    println!("close_up_open_1000_watchers: {:.0} ms", slowest_close_up(&browser).await?);

    lead(&browser, &site, 3, 7).await?;
    run(&browser, FIFTY_SEGMENTS).await?;
    browser.act("location.hash = 'inside=n1.wal'").await?;
    browser.sees(".scene", "segment 50").await?;
    println!("close_up_open_50_segments: {:.0} ms", slowest_close_up(&browser).await?);
    Ok(())
}

/// About every other of these puts begins a segment.
const FIFTY_SEGMENTS: &str = "cluster 3 --seed=7 --segment-size-bytes=16000; run until leader; run 1s; \
    load 50/s put --keys=1 --size=16000 --for=1600ms --clients=1; put k7 cat; run 300ms";

async fn slowest_close_up(browser: &Browser) -> Answer<f64> {
    let mut slowest_ms: f64 = 0.0;
    for part in e2e::level::PARTS {
        let (action, element) = (
            format!("location.hash = 'inside=n1.{part}'"),
            format!("[data-close-up={part}] .scene text"),
        );
        tokio::time::sleep(SETTLED).await;
        slowest_ms = slowest_ms.max(until_painted(browser, &action, &element).await?);
    }
    Ok(slowest_ms)
}

async fn rows(
    browser: &Browser,
    site: &Site,
    view: &str,
    show: impl AsyncFn(&Browser) -> Answer<f64>,
) -> Answer {
    lead(browser, site, 9, 7).await?;
    run(browser, FLOOD).await?;
    show(browser).await?;
    browser.eval("window.lab.play()").await?;
    let frames = changed_frames(browser).await?;
    let age = frames.windows(2).map(|pair| pair[1] - pair[0]).fold(0.0, f64::max);
    println!("{view}_age_in_a_flood: {age:.0} ms");

    fill(browser, site).await?;
    println!("{view}_open_100000_keys: {:.0} ms", show(browser).await?);
    Ok(())
}

/// Returns the time of each frame in which the rows differ from the frame before, in milliseconds.
async fn changed_frames(browser: &Browser) -> Answer<Vec<f64>> {
    let film = format!(
        "new Promise(done => {{ const times = []; let start, isChanged = false;
            new MutationObserver(() => isChanged = true).observe(document.querySelector('.rows-view .scene'),
                {{ subtree: true, attributes: true, childList: true, characterData: true }});
            const frame = now => {{ start ??= now;
                if (now - start >= {}) return done(times);
                if (isChanged) times.push(now);
                isChanged = false; requestAnimationFrame(frame); }};
            requestAnimationFrame(frame); }})",
        SPAN.as_millis()
    );
    Ok(serde_json::from_value(browser.eval(&film).await?)?)
}

/// Measures drags while the clock runs. The pointer goes to and fro once a second, and a frame counts if the thing has followed it.
#[tokio::test]
#[ignore = "measures for some seconds: cargo xtask bench"]
async fn figures_of_drags() -> Answer {
    let (_site, browser) = e2e::lab::led(5, 7).await?;
    browser.prefers(Scheme::Light, false).await?;
    run(&browser, "put pet cat; put toy dog; del pet; put pet owl; put pet fox; run 1s").await?;
    browser.eval("window.lab.play()").await?;
    for (name, address, things) in [
        ("ring", "", ["Grip(Plug)", "n1/Member", "n3/Member"]),
        ("member", "view=rows", ["n1/Member", "n2/Member", "n5/Member"]),
        (
            "compaction",
            "view=rows",
            ["Grip(Revision(Compact))", "Number(Revision, 2)", "Number(Revision, 6)"],
        ),
    ] {
        browser.eval(&format!("location.hash = '{address}'")).await?;
        if name == "compaction" {
            browser.point_and_click(".verbs button", "compact").await?;
        }
        tokio::time::sleep(SETTLED).await;
        let frames =
            browser.eval(&format!("({DRAG})({}, {})", json!(things), SPAN.as_millis())).await?;
        println!(
            "drag_{name}_frames: {:.1} /s",
            frames.as_f64().unwrap_or_default() / SPAN.as_secs_f64()
        );
    }
    Ok(())
}

const DRAG: &str = "async (things, span) => {
    const find = id => document.querySelector(`[data-thing='${id}']`);
    const [held, from, to] = things.map(id => find(id).getBoundingClientRect());
    const point = (type, x, y) => find(things[0])
        .dispatchEvent(new PointerEvent(type, { clientX: x + 10, clientY: y + 10, isPrimary: true, bubbles: true }));
    point('pointerdown', held.x, held.y);
    let frames = 0, last;
    for (let now = performance.now(), end = now + span; now < end; now = await new Promise(requestAnimationFrame)) {
        const part = Math.abs(now % 1000 - 500) / 500;
        point('pointermove', from.x + (to.x - from.x) * part, from.y + (to.y - from.y) * part);
        const place = find('Grip(Ghost)')?.getAttribute('transform');
        if (place !== last) frames++;
        last = place;
    }
    point('pointercancel', 0, 0);
    return frames;
}";

/// Opens a cluster of one with 100,000 keys.
async fn fill(browser: &Browser, site: &Site) -> Answer {
    lead(browser, site, 1, 7).await?;
    let puts = "for (let at = 0; at < 1000; at++) window.lab.run(`txn <<<$'\\\\n${
        Array.from({ length: 100 }, (_, key) => `put k${at}/${key} v\\\\n`).join('')}\\\\n\\\\n'`)";
    browser.eval(&format!("(() => {{ {puts} }})()")).await?;
    let keys = browser.eval("window.lab.run('get k --prefix --count-only -w fields').text").await?;
    assert!(keys.as_str().is_some_and(|keys| keys.contains("100000")), "{keys}");
    Ok(())
}

async fn open_rows(browser: &Browser) -> Answer<f64> {
    open(browser, "'S', shiftKey: true", ".rows-view [data-row]").await
}

async fn open_leader(browser: &Browser) -> Answer<f64> {
    let key = "`${window.lab.state().members.find(m => m.role === 'leader').id}`";
    open(browser, key, "[data-open] [data-thing=Disk]").await
}

/// Presses a key on the ring, and returns the milliseconds until an element is painted.
async fn open(browser: &Browser, key: &str, element: &str) -> Answer<f64> {
    browser.until("!!document.querySelector('.middle .member.leader')").await?;
    let press = format!(
        "document.body.dispatchEvent(new KeyboardEvent('keydown', {{ key: {key}, bubbles: true }}))"
    );
    until_painted(browser, &press, element).await
}

async fn until_painted(browser: &Browser, action: &str, element: &str) -> Answer<f64> {
    let open = format!(
        "new Promise(done => {{ const begun = performance.now(); {action};
        const look = () => document.querySelector('{element}')
            ? setTimeout(() => done(performance.now() - begun)) : requestAnimationFrame(look);
        requestAnimationFrame(look); }})"
    );
    Ok(browser.eval(&open).await?.as_f64().unwrap_or_default())
}

/// Measures 500 seeds of five members and ten seconds, with the start of the workers, and the frames meanwhile.
#[tokio::test]
#[ignore = "measures for some seconds: cargo xtask bench"]
async fn figures_of_the_odds() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    lead(&browser, &site, 5, 7).await?;
    run(&browser, "put color red; crash leader").await?;
    let watch = "document.querySelector('.prompt input').addEventListener('keydown', () => window.began = performance.now()); \
        new MutationObserver(() => { if (document.querySelector('.say h1')?.textContent.includes('end that way')) \
        window.took ??= performance.now() - window.began }).observe(document.body, { subtree: true, childList: true, characterData: true })";
    browser.eval(watch).await?;
    e2e::story::type_line(&browser, "odds 500 --for=10s leader n1").await?;
    browser.until("window.took > 0").await?;
    println!(
        "odds_500_page: {:.0} ms",
        browser.eval("window.took").await?.as_f64().unwrap_or_default()
    );
    // the page has more to do if something moves
    run(&browser, &format!("run 3s; {}", steady_puts())).await?;
    e2e::story::type_line(&browser, "odds 10000 --for=60s leader n1").await?;
    browser.point_and_click(".views button", EN.rows.ring).await?;
    browser.eval("window.lab.play()").await?;
    println!("odds_frames: {:.1} /s", browser.frames_a_second(SETTLED).await?);
    Ok(())
}

/// Measures long sessions. Ten times as many commands should take ten times as long.
#[tokio::test]
#[ignore = "measures for some seconds: cargo xtask bench"]
async fn figures_of_long_sessions() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    lead(&browser, &site, 3, 7).await?;
    for count in [4_000, 40_000] {
        run(&browser, "cluster 3 --seed=7; run until leader").await?;
        let took = browser
            .eval(&format!(
                "(() => {{ const begun = performance.now();
                   for (let at = 0; at < {count}; at++) window.lab.run(`put key ${{at}}`);
                   return performance.now() - begun; }})()"
            ))
            .await?;
        println!("commands_{count}: {:.0} ms", took.as_f64().unwrap_or_default());
    }
    Ok(())
}

/// Measures how soon the page is ready, and how soon another language or lesson is.
#[tokio::test]
#[ignore = "measures for some seconds: cargo xtask bench"]
async fn figures_of_the_page_and_its_lessons() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    let ready = "{ const look = setInterval(() => { if (window.lab) { window.readyAt = performance.now(); clearInterval(look); } }, 2); }";
    browser.cdp("Page.addScriptToEvaluateOnNewDocument", json!({ "source": ready })).await?;
    // a browser that has just started is busy with its own work
    tokio::time::sleep(SETTLED).await;
    browser.slow_down(4).await?;
    // the second time, the browser has run the page before, and its service worker may have the files
    for name in ["", "_again"] {
        browser.open("about:blank").await?;
        browser.open(&site.url).await?;
        browser.until("window.readyAt > 0").await?;
        let paint = "performance.getEntriesByName('first-contentful-paint')[0]?.startTime ?? 0";
        let (paint, ready) = (browser.eval(paint).await?, browser.eval("readyAt").await?);
        println!("first_paint_slowed_4x{name}: {:.0} ms", paint.as_f64().unwrap_or_default());
        println!("ready_slowed_4x{name}: {:.0} ms", ready.as_f64().unwrap_or_default());
    }
    browser.slow_down(1).await?;
    browser.eval("window.lab.pause()").await?;
    // measures until the change is drawn
    let until = |does: &str, done: &str| {
        format!(
            "new Promise(tell => {{
                const begun = performance.now();
                const look = () => {done} ? setTimeout(() => tell(performance.now() - begun))
                    : requestAnimationFrame(look);
                {does}; look();
            }})"
        )
    };
    for (name, code) in [("_loaded", "zh-Hans"), ("", "en"), ("", "zh-Hans")] {
        let does = "document.querySelector('.language').click()";
        let took = browser
            .eval(&until(does, &format!("document.documentElement.lang === '{code}'")))
            .await?;
        println!("language_switch{name}: {:.0} ms", took.as_f64().unwrap_or_default());
    }
    for (name, lesson) in [("_loaded", "01-three-machines.1"), ("", "07-taken-back.5")] {
        let does = format!("location.hash = '#lesson={lesson}'");
        let title = "document.querySelector('.in-use h2')?.textContent";
        let before = browser.eval(title).await?;
        let took = browser.eval(&until(&does, &format!("({title} ?? null) !== {before}"))).await?;
        println!("lesson_switch{name}: {:.0} ms", took.as_f64().unwrap_or_default());
    }
    Ok(())
}

/// The core course, in its order.
const ARTICLES: [&str; 10] = [
    "build-etcd",
    "01-three-machines",
    "07-taken-back",
    "06-reading",
    "05-compacted",
    "15-watch",
    "16-lease-ttl",
    "20-the-batch",
    "31-kubectl-apply",
    "33-replace-a-member",
];

/// Scrolls to the end at about three screens a second, and returns the longest task meanwhile.
const READ_THROUGH: &str = "async () => {
    let longest = 0;
    const tasks = new PerformanceObserver(list => list.getEntries().forEach(it => longest = Math.max(longest, it.duration)));
    tasks.observe({ type: 'longtask' });
    while (scrollY + innerHeight < document.documentElement.scrollHeight - 1) {
        scrollBy(0, 100);
        await new Promise(done => setTimeout(done, 50));
    }
    await new Promise(done => setTimeout(done, 1000));
    tasks.disconnect();
    return longest;
}";

/// Moves the slider to and fro, over its whole length in a second, and returns the frames in each second.
const DRAG_SLIDER: &str = "async span => {
    const slider = document.querySelector('.in-use [type=range]');
    let frames = 0;
    for (let now = performance.now(), end = now + span; now < end; now = await new Promise(requestAnimationFrame), frames++) {
        const stop = Math.round(Math.abs(now % 2000 - 1000) / 1000 * slider.max);
        if (stop != slider.value) slider.value = stop, slider.dispatchEvent(new Event('input', { bubbles: true }));
    }
    return 1000 * frames / span;
}";

/// Measures the articles of the core course, slowed, and reports the worst of each figure.
#[tokio::test]
#[ignore = "measures for some seconds: cargo xtask bench"]
async fn figures_of_articles() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.viewport(Viewport::LAPTOP).await?;
    browser.prefers(Scheme::Light, false).await?;
    browser.open(&format!("{}#learn", site.url)).await?;
    browser.sees(".topic", "").await?;
    tokio::time::sleep(SETTLED).await;
    browser.slow_down(4).await?;

    let (mut first_ms, mut task_ms, mut megabytes) = (0.0f64, 0.0f64, Vec::new());
    for name in ARTICLES {
        browser.act("location.hash = 'learn'").await?;
        let open = format!("location.hash = 'lesson={name}'");
        first_ms = first_ms.max(until_painted(&browser, &open, ".in-use .figure .scene g").await?);
        let longest = browser.eval(&format!("({READ_THROUGH})()")).await?;
        task_ms = task_ms.max(longest.as_f64().unwrap_or_default());
        megabytes.push(memory_megabytes(&browser).await?);
    }
    println!("article_first_figure_slowed_4x: {first_ms:.0} ms");
    println!("article_longest_task_slowed_4x: {task_ms:.0} ms");
    println!("article_memory: {:.0} MB", megabytes[0]);
    println!("article_memory_after_ten: {:.0} MB", megabytes[ARTICLES.len() - 1]);

    for (view, address) in [("rows", "build-etcd.7"), ("member", "12-a-put.6")] {
        browser.act(&format!("location.hash = 'lesson={address}'")).await?;
        tokio::time::sleep(SETTLED).await;
        let frames = browser.eval(&format!("({DRAG_SLIDER})({})", SPAN.as_millis())).await?;
        println!("slider_{view}_frames_slowed_4x: {:.1} /s", frames.as_f64().unwrap_or_default());
    }
    Ok(())
}

/// Moves the knob in use through all positions, and returns the longest time from a move to its paint.
const TURN_KNOB: &str = "async () => {
    const knob = document.querySelector('.in-use .knob-row input');
    const painted = () => new Promise(done => requestAnimationFrame(() => setTimeout(done)));
    let longest = 0;
    for (let move = 0; move <= knob.max; move++) {
        await new Promise(done => setTimeout(done, 300));
        const begun = performance.now();
        knob.value = (knob.valueAsNumber + 1) % (+knob.max + 1);
        knob.dispatchEvent(new Event('input', { bubbles: true }));
        await lab.drawn();
        await painted();
        longest = Math.max(longest, performance.now() - begun);
    }
    return longest;
}";

/// Measures each knob of the first lesson, slowed.
#[tokio::test]
#[ignore = "measures for some seconds: cargo xtask bench"]
async fn figures_of_knobs() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.viewport(Viewport::LAPTOP).await?;
    browser.prefers(Scheme::Light, false).await?;
    browser.open(&site.url).await?;

    for (name, step) in
        [("power", 2), ("majority", 4), ("cable", 7), ("compaction", 14), ("lease", 16)]
    {
        browser.act(&format!("location.hash = 'lesson=build-etcd.{step}&figure=2'")).await?;
        browser.sees(&format!(".in-use[data-section='{step}-2'] .knob-row"), "").await?;
        tokio::time::sleep(SETTLED).await;

        browser.slow_down(4).await?;
        let longest = browser.eval(&format!("({TURN_KNOB})()")).await?;
        println!("knob_{name}_slowed_4x: {:.0} ms", longest.as_f64().unwrap_or_default());
        browser.slow_down(1).await?;
    }
    Ok(())
}

/// Returns the script's heap and the WebAssembly's memory together, after a collection.
async fn memory_megabytes(browser: &Browser) -> Answer<f64> {
    browser.cdp("HeapProfiler.collectGarbage", json!({})).await?;
    let prototype = json!({ "expression": "WebAssembly.Memory.prototype" });
    let prototype = browser.cdp("Runtime.evaluate", prototype).await?;
    let query = json!({ "prototypeObjectId": prototype["result"]["objectId"] });
    let memories = browser.cdp("Runtime.queryObjects", query).await?;
    let sum = "function () { return this.reduce((sum, it) => sum + it.buffer.byteLength, 0) }";
    let call = json!({ "objectId": memories["objects"]["objectId"], "functionDeclaration": sum });
    let wasm = browser.cdp("Runtime.callFunctionOn", call).await?["result"]["value"].as_f64();

    let heap = browser.cdp("Runtime.getHeapUsage", json!({})).await?;
    let heap = ["usedSize", "embedderHeapUsedSize"].map(|name| heap[name].as_f64().unwrap_or(0.0));
    Ok((wasm.unwrap_or_default() + heap[0] + heap[1]) / 1e6)
}

/// Measures a first visit at 1.6 Mbit/s, with 150 ms for each answer.
#[tokio::test]
#[ignore = "measures for some seconds: cargo xtask bench"]
async fn figures_of_a_slow_network() -> Answer {
    let site = Site::compressed();
    let network = json!({ "offline": false, "latency": 150, "downloadThroughput": 200_000, "uploadThroughput": 94_000 });
    for (name, address, thing) in [
        (
            "ring",
            "",
            "document.querySelector('.shown.scene, #app > .page .member')?.checkVisibility()",
        ),
        ("ready", "", "window.lab"),
        ("figure", "#lesson=build-etcd", "document.querySelector('.article figure svg')"),
    ] {
        // a page gets no frame before it can paint
        let source = format!(
            "{{ const look = () => {thing} ? setTimeout(() => window.seenAt = performance.now()) : requestAnimationFrame(look);
                requestAnimationFrame(look); }}"
        );
        let browser = Browser::start().await?;
        browser.viewport(Viewport::PHONE).await?;
        browser.cdp("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source })).await?;
        browser.cdp("Network.emulateNetworkConditions", network.clone()).await?;
        tokio::time::sleep(SETTLED).await;
        browser.open(&format!("{}{address}", site.url)).await?;
        browser.until_within("window.seenAt > 0", Duration::from_secs(60)).await?;
        println!(
            "{name}_on_a_slow_network: {:.0} ms",
            browser.eval("seenAt").await?.as_f64().unwrap_or_default()
        );
    }
    Ok(())
}

/// Runs nine members over a network so slow that 200 messages are in flight at any time.
async fn crowded(browser: &Browser) -> Answer {
    browser.eval(&format!("window.lab.run('{CROWD}')")).await?;
    let ran = browser.eval("window.lab.run('run until leader --limit=300s').text").await?;
    // wait until every member is published, because twice as many messages are in flight before that
    browser.eval("window.lab.run('run 20s'); window.lab.play()").await?;
    let packets = PACKETS.to_string();
    browser.until(&format!("{packets} >= 200")).await?;
    let leads = browser.eval("window.lab.state().members.some(m => m.role === 'leader')").await?;
    assert_eq!(leads, true, "a leader sends heartbeats to eight: {ran}");
    let frames = browser.frames_a_second(SPAN).await?;
    println!("crowd_frames: {frames:.1} /s");
    browser.slow_down(4).await?;
    let frames = browser.frames_a_second(SPAN).await?;
    println!("crowd_frames_slowed_4x: {frames:.1} /s");
    browser.slow_down(1).await?;
    let left = browser.eval(&packets).await?.as_u64().unwrap_or_default();
    println!("crowd_packets: {left}");
    states(browser).await?;
    assert!(left >= 200, "{left} messages were on their way at the end");
    assert!(browser.eval("window.lab.state().playing").await? == true, "it was running meanwhile");
    Ok(())
}

/// Measures the cost at first, after the cluster map has changed its size, after a seek back, and after an hour.
async fn states(browser: &Browser) -> Answer {
    state(browser, "").await?;
    let Viewport { width, height, .. } = Viewport::DESKTOP;
    let smaller = Viewport { width: width - 200, height: height - 100, mobile: false };
    for viewport in [smaller, Viewport::DESKTOP] {
        browser.viewport(viewport).await?;
    }
    state(browser, "_resized").await?;
    browser.eval("window.lab.seek(window.lab.state().moment - 300); window.lab.play()").await?;
    state(browser, "_sought").await?;
    browser.eval("window.lab.run('run 1h'); window.lab.play()").await?;
    state(browser, "_after_an_hour").await
}

async fn state(browser: &Browser, name: &str) -> Answer {
    let load = browser.main_thread_load(SPAN).await?;
    println!("crowd_main_thread{name}: {load:.3} s/s");
    let recalcs = browser.recalcs_a_second(SPAN).await?;
    println!("crowd_recalcs{name}: {recalcs:.1} /s");
    Ok(())
}

const FLOOD: &str = "run 2s; request c2 load 1000/s put --clients=50 --for=10s; run 1s";
const CROWD: &str = "cluster 9 --latency=1400ms..1600ms --election-ticks=100";

/// The number of messages in flight, both those that are drawn and those that are only counted.
const PACKETS: &str = "document.querySelectorAll('.packet').length
    + [...document.querySelectorAll('[data-thing^=Pile] text')].reduce((sum, it) => sum + +it.firstChild.data, 0)";
