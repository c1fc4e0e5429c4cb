//! The space-time diagram on the page: what it shows, how to use it, and the file that it's saved as.

use e2e::lab::READY;
use e2e::story::{pane, speed};
use e2e::{Browser, Scheme, Site, Viewport, browser::Answer};
use serde_json::{Value, json};

/// Opens the page with its clock stopped, a cluster of this size and seed, a leader, and a put.
async fn paused_after_a_put(members: u32, seed: u32) -> Answer<(Site, Browser)> {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.open(&site.url).await?;
    browser.until(READY).await?;
    browser.eval("window.lab.pause()").await?;
    for line in
        [format!("cluster {members} --seed {seed}").as_str(), "run until leader", "put color blue"]
    {
        run(&browser, line).await?;
    }
    pane(&browser, "lanes").await?;
    browser.until("!!document.querySelector('.chart svg .line')").await?;
    Ok((site, browser))
}

async fn run(browser: &Browser, command: &str) -> Answer {
    let answer = browser.eval(&format!("window.lab.run({})", Value::from(command))).await?;
    assert_eq!(answer["ok"], true, "{command}: {answer}");
    browser.drawn().await
}

async fn click(browser: &Browser, selector: &str) -> Answer {
    let selector = Value::from(selector);
    browser.until(&format!("!!document.querySelector({selector})")).await?;
    browser.act(&format!("document.querySelector({selector}).click()")).await
}

async fn number(browser: &Browser, expression: &str) -> Answer<f64> {
    let value = browser.eval(expression).await?;
    Ok(value.as_f64().unwrap_or_else(|| panic!("{expression} is {value}")))
}

async fn texts(browser: &Browser, selector: &str) -> Answer<Vec<String>> {
    let all = format!(
        "[...document.querySelectorAll({})].map(e => e.textContent)",
        Value::from(selector)
    );
    let found = browser.eval(&all).await?;
    let found = found.as_array().cloned().unwrap_or_default();
    Ok(found.iter().map(|text| text.as_str().unwrap_or_default().to_string()).collect())
}

async fn key(browser: &Browser, key: &str) -> Answer {
    browser.press(key).await?;
    browser.drawn().await
}

/// Sends a mouse event at a position in the window.
async fn mouse(browser: &Browser, kind: &str, (x, y): (f64, f64)) -> Answer {
    let down = i32::from(kind != "mouseReleased");
    let event = json!({
        "type": kind, "x": x, "y": y, "button": "left", "buttons": down, "clickCount": 1,
    });
    browser.cdp("Input.dispatchMouseEvent", event).await?;
    browser.drawn().await
}

/// Returns a point halfway along the first append that is drawn, in the window's pixels.
async fn on_a_line(browser: &Browser) -> Answer<(f64, f64)> {
    let place = browser
        .eval(
            "(() => {
               const path = document.querySelector('.chart .line.append:not(.lost)');
               const [, x1, y1, x2, y2] = path.getAttribute('d')
                 .match(/M([\\d.]+) ([\\d.]+)L([\\d.]+) ([\\d.]+)/).map(Number);
               const at = new DOMPoint(x1 + (x2 - x1) * 0.45, y1 + (y2 - y1) * 0.45).matrixTransform(path.getScreenCTM());
               return [at.x, at.y];
             })()",
        )
        .await?;
    Ok((place[0].as_f64().expect("a place"), place[1].as_f64().expect("a place")))
}

/// Returns the playhead's position in the window's pixels.
async fn playhead(browser: &Browser) -> Answer<(f64, f64)> {
    let place = browser
        .eval(
            "(() => {
               const d = document.querySelector('.chart .playhead').getAttribute('d');
               const toWindow = document.querySelector('.chart svg').getScreenCTM();
               const at = new DOMPoint(d.match(/M([\\d.]+)/)[1], 6).matrixTransform(toWindow);
               return [at.x, at.y];
             })()",
        )
        .await?;
    Ok((place[0].as_f64().expect("a place"), place[1].as_f64().expect("a place")))
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_election_and_a_put_are_drawn_and_a_click_describes_a_message() -> Answer {
    let (_site, browser) = paused_after_a_put(3, 41).await?;
    for _ in 0..2 {
        click(&browser, ".lanes-tools [aria-label='Zoom out']").await?;
    }
    let names = texts(&browser, ".chart .lane-name").await?;
    assert_eq!(names, ["c1", "n1", "n2", "n3"]);
    for look in [".band.leader", ".band.candidate", ".line.vote", ".line.append", ".request.ok"] {
        browser.until(&format!("!!document.querySelector('.chart {look}')")).await?;
    }
    let asked = texts(&browser, ".chart .asked").await?;
    assert!(asked.iter().any(|text| text == "put color blue"), "{asked:?}");
    for _ in 0..3 {
        click(&browser, ".lanes-tools [aria-label='Zoom in']").await?;
    }
    let place = on_a_line(&browser).await?;
    mouse(&browser, "mousePressed", place).await?;
    mouse(&browser, "mouseReleased", place).await?;
    browser.until("!!document.querySelector('.lanes-card')").await?;
    let card = texts(&browser, ".lanes-card").await?.concat();
    for word in ["MsgApp", "Sent", "arrived at", "Because", "What the receiver decided"] {
        assert!(card.contains(word), "{word}: {card}");
    }
    browser.shots("lanes-message").await?;
    let head = number(&browser, "window.lab.state().moment").await?;
    click(&browser, ".lanes-card dl button").await?;
    browser.until(&format!("window.lab.state().moment < {head}")).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_playhead_is_dragged_and_the_wheel_zooms_at_the_pointer() -> Answer {
    let (_site, browser) = paused_after_a_put(3, 42).await?;
    let now = number(&browser, "window.lab.state().time_us").await?;
    let (x, y) = playhead(&browser).await?;
    mouse(&browser, "mousePressed", (x, y)).await?;
    mouse(&browser, "mouseMoved", (x - 60.0, y)).await?;
    mouse(&browser, "mouseMoved", (x - 120.0, y + 30.0)).await?;
    browser.until(&format!("window.lab.state().time_us < {now}")).await?;
    let there = playhead(&browser).await?.0;
    assert!((there - (x - 120.0)).abs() < 8.0, "{there}, not {}", x - 120.0);
    mouse(&browser, "mouseMoved", (x, y)).await?;
    mouse(&browser, "mouseReleased", (x, y)).await?;
    let moved = number(&browser, "window.lab.state().time_us").await?;
    browser.until(&format!("window.lab.state().time_us > {}", now - 20_000.0)).await?;
    assert!(moved <= now, "nothing lies after the last moment");

    let span = "document.querySelector('.lanes-tools .mono').textContent";
    let before = browser.eval(span).await?;
    let wheel = json!({
        "type": "mouseWheel", "x": x - 200.0, "y": y + 60.0, "deltaX": 0, "deltaY": -400,
    });
    browser.cdp("Input.dispatchMouseEvent", wheel).await?;
    browser.until(&format!("{span} !== {before}")).await?;
    assert_eq!(browser.eval("document.scrollingElement.scrollLeft").await?, 0);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_keyboard_chooses_messages_goes_to_them_and_zooms() -> Answer {
    let (_site, browser) = paused_after_a_put(3, 43).await?;
    let head = number(&browser, "window.lab.state().moment").await?;
    browser.eval("document.querySelector('.chart').focus()").await?;
    key(&browser, "ArrowLeft").await?;
    browser.until("!!document.querySelector('.lanes-card')").await?;
    let sent = "document.querySelector('.lanes-card dd').textContent";
    let first = browser.eval(sent).await?;
    // several messages may have left at the same moment
    let mut steps = 0;
    while browser.eval(sent).await? == first {
        steps += 1;
        assert!(steps < 20, "the arrows choose one message after the other");
        key(&browser, "ArrowLeft").await?;
    }
    assert_eq!(number(&browser, "window.lab.state().moment").await?, head, "arrows choose here");
    key(&browser, "ArrowUp").await?;
    let span = "document.querySelector('.lanes-tools .mono').textContent";
    let before = browser.eval(span).await?;
    key(&browser, "+").await?;
    browser.until(&format!("{span} !== {before}")).await?;
    // the selected message may have arrived just now, but the ones before it arrived earlier
    for _ in 0..3 {
        key(&browser, "ArrowLeft").await?;
    }
    key(&browser, "Enter").await?;
    browser.until(&format!("window.lab.state().moment < {head}")).await?;
    key(&browser, "Escape").await?;
    browser.until("!document.querySelector('.lanes-card')").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_saved_file_is_a_standalone_svg() -> Answer {
    let (_site, browser) = paused_after_a_put(5, 44).await?;
    run(&browser, "put '<b>&' x").await?;
    run(&browser, "partition n1 n2 | n3 n4 n5").await?;
    run(&browser, "run 100ms").await?;
    browser
        .eval(
            "void (window.made = [], URL.createObjectURL = (create => blob => {
               window.made.push(blob); return create.call(URL, blob); })(URL.createObjectURL))",
        )
        .await?;
    click(&browser, "#lanes-save").await?;
    browser.until("window.made.length === 1").await?;
    assert_eq!(browser.eval("window.made[0].type").await?, "image/svg+xml");
    browser.assert_quiet().await?;
    // the page's policy forbids the styles of a parsed document, and the console reports that
    let found = browser
        .eval(
            "window.made[0].text().then(text => {
               const svg = new DOMParser().parseFromString(text, 'image/svg+xml');
               const all = what => [...svg.querySelectorAll(what)];
               return {
                 errors: all('parsererror').length, root: svg.documentElement.nodeName,
                 lanes: all('.lane-name').map(e => e.textContent), lines: all('.line').length,
                 title: all('svg > title').length, desc: all('svg > desc').length,
                 asked: all('.request title').map(e => e.textContent), faults: all('.fault').length,
                 scripts: all('script, image, use, [href]').length,
               };
             })",
        )
        .await?;
    assert_eq!(found["errors"], 0, "{found}");
    assert_eq!(found["root"], "svg");
    assert_eq!(found["lanes"], json!(["c1", "n1", "n2", "n3", "n4", "n5"]));
    assert!(found["lines"].as_u64() > Some(4) && found["faults"].as_u64() > Some(0), "{found}");
    assert_eq!((&found["title"], &found["desc"]), (&json!(1), &json!(1)));
    assert_eq!(found["scripts"], 0);
    let asked = found["asked"].as_array().cloned().unwrap_or_default();
    assert!(asked.iter().any(|text| text.as_str().is_some_and(|t| t.contains("<b>&"))), "{found}");
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn lanes_fit_every_size_and_follow_the_playhead() -> Answer {
    let (_site, browser) = paused_after_a_put(5, 45).await?;
    for line in [
        "partition n1 n2 | n3 n4 n5",
        "run 300ms",
        "crash n1",
        "run 3s",
        "put size 7 --endpoints n4",
    ] {
        run(&browser, line).await?;
    }
    let aside = "document.scrollingElement.scrollWidth <= innerWidth
        && [...document.querySelectorAll('.lanes, .lanes-tools')]
             .every(e => e.scrollWidth <= e.clientWidth)";
    for viewport in Viewport::ALL {
        browser.viewport(viewport).await?;
        browser.drawn().await?;
        pane(&browser, "lanes").await?;
        browser.until("!!document.querySelector('.chart svg .line')").await?;
        for scheme in Scheme::ALL {
            browser.prefers(scheme, false).await?;
            browser.drawn().await?;
            let name = format!("lanes-{}x{}-{}", viewport.width, viewport.height, scheme.name());
            browser.shot(&name).await?;
            assert_eq!(browser.eval(aside).await?, true, "{viewport:?} scrolls sideways");
        }
        browser.assert_no_barriers(&format!("{viewport:?}")).await?;
        click(&browser, ".lanes-tools button.small.quiet").await?;
        browser.until("document.querySelectorAll('.lanes .as-table tbody tr').length > 10").await?;
        browser.shot(&format!("lanes-table-{}", viewport.width)).await?;
        browser.assert_no_barriers(&format!("{viewport:?}, as a table")).await?;
        click(&browser, ".lanes-tools button.small.quiet").await?;
    }
    browser.viewport(Viewport::DESKTOP).await?;
    browser.prefers(Scheme::Light, true).await?;
    let now = number(&browser, "window.lab.state().time_us").await?;
    // at normal speed, the playhead leaves the visible part within a second
    speed(&browser, 5).await?;
    browser.eval("window.lab.play()").await?;
    browser.until(&format!("window.lab.state().time_us > {}", now + 1_500_000.0)).await?;
    browser.eval("window.lab.pause()").await?;
    browser.until("!!document.querySelector('.chart .playhead')").await?;
    click(&browser, ".lanes-hide").await?;
    browser.until("!document.querySelector('.chart')").await?;
    browser.assert_quiet().await
}
