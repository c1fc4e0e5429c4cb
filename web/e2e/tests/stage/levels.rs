//! The levels of the stage: their addresses, and their use with a keyboard, a screen reader and the system's preferences.

use account::Part;
use e2e::{
    Browser, Scheme, Site, Viewport,
    browser::Answer,
    lab::{READY, led, run},
    level::{
        PARTS, TOOL_MENU, TOOLS, enter, go_to_step, member, open_story, share, show, tap, up, why,
    },
    words::EN,
};
use model::state::ui::level::Tool;
use serde_json::{Value, json};
use std::{cell::Cell, fs};

/// The member and the tab that the stage shows, such as `n2 WAL`.
const PLACE: &str = "(find => [
    find('[data-open]')?.dataset.open ?? find(':is([data-picker=shown], .member-menu .symbol)')?.textContent,
    find('header :is(.switch [aria-pressed=true], h2:not(.switch)):not(.parts nav > :first-child)')?.textContent,
])(it => document.querySelector(`.middle ${it}`)).filter(Boolean).join(' ')";

fn part_names() -> [&'static str; PARTS.len()] {
    let parts =
        [Part::Raft, Part::Wal, Part::Database, Part::KeyIndex, Part::Watchers, Part::Leases];
    parts.map(|part| EN.inspect.part(part))
}

async fn is_at(browser: &Browser, level: &str, place: &str) -> Answer {
    let there = format!("!!document.querySelector('.page.at-{level}') && {PLACE} === '{place}'");
    browser.until(&there).await
}

async fn load(browser: &Browser, site: &Site, fragment: &str) -> Answer {
    browser.open("about:blank").await?;
    browser.open(&format!("{}{fragment}", site.url)).await?;
    browser.until(READY).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn an_address_opens_a_member_a_close_up_or_a_tool() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    load(&browser, &site, "#inside=n2").await?;
    is_at(&browser, "member", "n2").await?;
    for (part, name) in PARTS.iter().zip(part_names()) {
        browser.eval("location.hash = '#inside=n2'").await?;
        browser
            .until(&format!("!!document.querySelector('[data-open] [data-part={part}]')"))
            .await?;
        browser.eval(&format!("location.hash = '#inside=n2.{part}'")).await?;
        is_at(&browser, "part", &format!("n2 {name}")).await?;
    }
    load(&browser, &site, "#inside=n2.wal").await?;
    is_at(&browser, "part", "n2 WAL").await?;
    load(&browser, &site, "#tool=odds").await?;
    is_at(&browser, "tool", EN.inspect.tool(Tool::Odds)).await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_panes_of_an_old_link_open_the_matching_view() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    for (panes, classes) in [
        ("terminal", ".at-cluster.terminal-open"),
        ("lanes", ".at-lanes:not(.terminal-open)"),
        ("inside", ".at-member:not(.terminal-open) [data-open]"),
        ("terminal.lanes.inside", ".at-member.terminal-open [data-open]"),
    ] {
        load(&browser, &site, &format!("#panes={panes}")).await?;
        browser.until(&format!("!!document.querySelector('{classes}')")).await?;
    }
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_shared_link_restores_the_level() -> Answer {
    let (site, browser) = led(3, 7).await?;
    run(&browser, "put a 1").await?;
    let other = Browser::start().await?;
    member(&browser, 2).await?;
    for (view, link, level, place) in [
        (None, "&inside=n2", "member", "n2"),
        (Some("key-index"), "&inside=n2.key-index", "part", "n2 Key index"),
        (Some("journal"), "&tool=journal.n2", "tool", "n2 Journal"),
    ] {
        if let Some(view) = view {
            show(&browser, view).await?;
        }
        share(&browser).await?;
        browser.until(&format!("location.hash.includes('{link}')")).await?;
        let link = browser.eval("location.hash").await?;
        load(&other, &site, link.as_str().unwrap_or_default()).await?;
        is_at(&other, level, place).await?;
        let digest = "window.lab.digest()";
        assert_eq!(other.eval(digest).await?, browser.eval(digest).await?);
    }
    other.assert_quiet().await
}

/// `web/model/tests/links.rs` compares their keys and values.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_links_of_earlier_releases_open() -> Answer {
    let (site, browser) = (Site::start(), Browser::start().await?);
    let members = "window.lab.state().members.map(m => `${m.id} ${m.alive} ${m.learner}`)";
    for file in fs::read_dir(e2e::root().join("web/model/tests/saved_runs"))? {
        let runs: Vec<Value> = serde_json::from_slice(&fs::read(file?.path())?)?;
        for kept in runs {
            load(&browser, &site, kept["hash"].as_str().expect("a link")).await?;
            let typed = kept["text"].as_str().and_then(|text| text.lines().nth(1));
            let cluster = Value::from(typed.expect("the cluster's line"));
            browser.until(&format!("window.lab.text().includes({cluster})")).await?;
            browser
                .until(&format!("`${{{members}}}` === `${{{}}}`", kept["seen"]["members"]))
                .await?;
            let refused = browser.eval("document.querySelector('.notice.bad')?.innerText").await?;
            assert_eq!(refused, Value::Null, "{}", kept["name"]);
        }
    }
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_keyboard_reaches_every_level_and_comes_back() -> Answer {
    let (_site, browser) = led(3, 40).await?;
    let start = browser.eval("window.lab.state().moment").await?;
    enter(&browser, "[data-member=n2] .member").await?;
    browser.assert_focus("[data-item=inside]").await?;
    browser.press("Enter").await?;
    for (part, name) in PARTS.iter().zip(part_names()) {
        is_at(&browser, "member", "n2").await?;
        enter(&browser, &format!("[data-open] [data-part={part}]")).await?;
        is_at(&browser, "part", &format!("n2 {name}")).await?;
        browser.assert_focus(".say").await?;
        // a digit keeps the close-up and changes the member
        for id in ["3", "2"] {
            browser.press(id).await?;
            is_at(&browser, "part", &format!("n{id} {name}")).await?;
        }
        browser.press("Escape").await?;
    }
    browser.press("Escape").await?;
    browser.assert_focus(".at-cluster [data-member=n2] .member").await?;
    for (at, tool) in TOOL_MENU.map(|halves| halves[0]).iter().enumerate() {
        enter(&browser, "summary[title=Tools]").await?;
        browser.assert_focus(".menu[open] li button").await?;
        // *Make a demo* comes after the three tools for learners
        for _ in 0..at + usize::from(at >= 3) {
            browser.press("ArrowDown").await?;
        }
        browser.press("Enter").await?;
        if *tool == "programs" {
            browser.sees(".at-programs .programs", "").await?;
        } else {
            browser.until(&format!("{PLACE}.toLowerCase().endsWith('{tool}')")).await?;
        }
        browser.press("Escape").await?;
        is_at(&browser, "cluster", "").await?;
    }
    assert_eq!(browser.eval("window.lab.state().moment").await?, start, "no key moved time");
    // there is no n9
    for (key, level, place) in [("9", "cluster", ""), ("1", "member", "n1")] {
        browser.press(key).await?;
        is_at(&browser, level, place).await?;
    }
    for button in [".to-learn", "[data-page=writes]", ".examples button"] {
        enter(&browser, button).await?;
    }
    browser.until("!!document.querySelector('.story[data-step=\"1\"]')").await?;
    browser.assert_focus(".say").await?;
    enter(&browser, ".example-turn .forward").await?;
    browser.until("document.querySelector('.story').dataset.step > 1").await?;
    browser.press("Shift+I").await?;
    is_at(&browser, "cluster", "").await?;
    browser.assert_quiet().await
}

/// Checks the cluster, a member without and with a story, each close-up and each tool.
async fn on_every_level(browser: &Browser, check: impl AsyncFn(&str) -> Answer) -> Answer {
    up(browser).await?;
    check("cluster").await?;
    member(browser, 2).await?;
    check("member").await?;
    open_story(browser, "put").await?;
    go_to_step(browser, 4).await?;
    check("story").await?;
    tap(browser, ".reasons .why").await?;
    check("the reason for a step").await?;
    for name in PARTS.into_iter().chain(TOOLS).chain(["rows"]) {
        show(browser, name).await?;
        check(name).await?;
    }
    Ok(())
}

async fn busy() -> Answer<(Site, Browser)> {
    let (site, browser) = led(3, 7).await?;
    for line in ["put a 1", "put b 2", "del b", "lease grant 600", "c2: watch a --endpoints=n2"] {
        run(&browser, line).await?;
    }
    Ok((site, browser))
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn no_level_has_a_serious_barrier() -> Answer {
    let (_site, browser) = busy().await?;
    let turn = Cell::new(0);
    let check = async |place: &str| {
        for viewport in sweep::rotate(&[Viewport::PHONE, Viewport::DESKTOP], turn.get()) {
            browser.viewport(*viewport).await?;
            browser.assert_no_barriers(&format!("{place}, {viewport:?}")).await?;
        }
        turn.update(|turn| turn + 1);
        Ok(())
    };
    on_every_level(&browser, &check).await?;

    // Faults add warnings, and leave a member's panels empty.
    run(&browser, "cluster 5 --seed=39; run until leader").await?;
    let states = ["put greeting hello", "partition n1 n2 | n3 n4 n5; run 2s", "crash n1"];
    for state in states {
        member(&browser, 1).await?;
        run(&browser, state).await?;
        for (index, name) in PARTS.into_iter().chain(TOOLS).chain(["rows"]).enumerate() {
            if sweep::rotate(&states, index).contains(&state) {
                show(&browser, name).await?;
                check(&format!("{name} after `{state}`")).await?;
            }
        }

        why(&browser).await?;
        check(&format!("why after `{state}`")).await?;
        tap(&browser, ".why-place > button").await?;
    }
    browser.assert_quiet().await
}

/// Records every animation of the style sheets that lasts long enough to be seen.
const MOVED: &str = "window.moved = [], ['animationstart', 'transitionrun'].forEach(kind => addEventListener(kind, event =>
    event.target.getAnimations().filter(it => it.effect.getComputedTiming().activeDuration > 10)
        .forEach(it => moved.push(it.animationName ?? it.transitionProperty))))";

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn with_reduced_motion_nothing_moves_on_any_level() -> Answer {
    let (_site, browser) = busy().await?;
    browser.prefers(Scheme::Light, true).await?;
    browser.eval(MOVED).await?;
    on_every_level(&browser, async |at| {
        assert_eq!(browser.eval("window.moved").await?, json!([]), "{at}");
        Ok(())
    })
    .await
}

/// Finds texts that can't be read against the system's background, and chosen buttons that look like the others. The system
/// doesn't recolour the texts of a picture.
const LOST: &str = "(() => {
    const light = colour => colour.match(/[\\d.]+/g).slice(0, 3).reduce((sum, it) => sum + +it, 0) / 765;
    const all = selector => [...document.querySelectorAll(selector)].filter(it => it.checkVisibility());
    const paper = light(getComputedStyle(document.body).backgroundColor);
    const pale = all('.scene text:not(.in-inverse), .inspector svg:not(.scene) text').filter(it => Math.abs(light(getComputedStyle(it).fill) - paper) < .3);
    const plain = all('.switch [aria-pressed=true]').filter(it => getComputedStyle(it).outlineStyle === 'none');
    return [...pale, ...plain].map(it => it.textContent);
})()";

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn with_forced_colours_every_level_can_be_read() -> Answer {
    let (_site, browser) = busy().await?;
    for scheme in Scheme::ALL {
        let features = json!({ "features": [
            { "name": "forced-colors", "value": "active" },
            { "name": "prefers-color-scheme", "value": scheme.name() },
        ]});
        browser.cdp("Emulation.setEmulatedMedia", features).await?;
        on_every_level(&browser, async |at| {
            browser.shot(&format!("forced-{}-{at}", scheme.name())).await?;
            assert_eq!(browser.eval(LOST).await?, json!([]), "{at}, {scheme:?}");
            Ok(())
        })
        .await?;
    }
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn each_half_of_a_tool_has_an_address_and_opens_at_its_top() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    browser.point_and_click("summary[title=Tools]", "").await?;
    browser.sees("[data-item=programs] small", EN.programs.purpose).await?;
    let body = "document.querySelector('.middle .panel-body')";
    for (half, says) in [("metrics", "reports"), ("alerts", "No alert")] {
        browser.eval(&format!("location.hash = '#tool={half}'")).await?;
        browser
            .until(&format!("document.querySelector('[data-tool={half}]')?.ariaPressed === 'true'"))
            .await?;
        browser
            .until(&format!("document.querySelector('.say h1').innerText.includes('{says}')"))
            .await?;
        // a new element has no scroll position to carry over
        assert_eq!(browser.eval(&format!("!!{body}.wasSeen")).await?, false, "{half}");
        browser.eval(&format!("{body}.wasSeen = true")).await?;
    }
    browser.assert_quiet().await
}
