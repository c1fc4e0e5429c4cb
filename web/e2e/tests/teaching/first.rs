//! The first screen has one headline, one picture and one prompt. Nothing on the page covers a control.

use e2e::{
    Browser, Scheme, Site, Viewport,
    browser::Answer,
    lab::{READY, led, run},
    level::share,
    story::{choose, pane, type_line},
    words::{EN, fixed_part},
};
use serde_json::{Value, json};

/// Measures everything that is visible on the first screen. The names of members grow with the picture.
const SEEN: &str = "(() => {
    const inside = box => box.width > 1 && box.height > 1 && box.right > 0 && box.bottom > 0 && box.left < innerWidth && box.top < innerHeight;
    const seen = e => e.checkVisibility({ visibilityProperty: true, opacityProperty: true })
        && !e.closest('.unseen, [hidden]') && inside(e.getBoundingClientRect());
    const controls = [...document.querySelectorAll('button, a, input, select, textarea, summary, [role=button], [role=slider]')].filter(seen);
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT), words = [], sizes = new Set();
    while (texts.nextNode()) {
        const { data, parentElement } = texts.currentNode;
        if (!data.trim() || !seen(parentElement) || parentElement.closest('script, style')) continue;
        words.push(...data.trim().split(/\\s+/));
        if (!parentElement.matches('.member text')) sizes.add(getComputedStyle(parentElement).fontSize);
    }
    const ring = [...document.querySelectorAll('.stage .member path')].map(e => e.getBoundingClientRect())
        .map(box => [box.left + box.width / 2, box.top + box.height / 2]);
    const area = Math.abs(ring.reduce((sum, [x, y], at) => {
        const [nextX, nextY] = ring[(at + 1) % ring.length];
        return sum + x * nextY - nextX * y;
    }, 0)) / 2;
    return { controls: controls.length, words: words.length, sizes: [...sizes], ring: area / innerWidth / innerHeight,
        names: controls.map(e => (e.innerText || e.ariaLabel || e.placeholder || e.localName).split('\\n')[0]), text: words.join(' ') };
})()";

async fn opened(viewport: Viewport) -> Answer<(Site, Browser)> {
    let (site, browser) = (Site::start(), Browser::start().await?);
    browser.fast_forward().await?;
    browser.viewport(viewport).await?;
    browser.open(&site.url).await?;
    browser.until(READY).await?;
    browser.until("window.lab.state().members.some(member => member.role === 'leader')").await?;
    Ok((site, browser))
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_first_screen_is_calm() -> Answer {
    let (_site, browser) = opened(Viewport::DESKTOP).await?;
    let seen = browser.eval(SEEN).await?;
    let number = |name: &str| seen[name].as_f64().unwrap_or_default();
    assert!(number("controls") <= 25.0, "{seen:#}");
    assert!(number("words") <= 160.0, "{seen:#}");
    assert!(number("ring") >= 0.09, "{seen:#}");
    assert!(seen["sizes"].as_array().is_some_and(|sizes| sizes.len() <= 7), "{seen:#}");
    browser.shots("first").await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn after_your_first_write_the_page_suggests_crashing_the_leader() -> Answer {
    let (_site, browser) = opened(Viewport::LAPTOP).await?;
    browser.sees(".say .more", EN.headline.why_etcd).await?;
    browser.point_and_click(".prompt .run", "").await?;
    browser.sees(".say h1", EN.outcome.written).await?;
    browser.point_and_click(".try", "Crash").await?;
    browser.until("!window.lab.state().members[2].alive").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_phone_shows_headline_cluster_and_prompt_at_once() -> Answer {
    let (_site, browser) = opened(Viewport::PHONE).await?;
    let seen = "[...document.querySelectorAll('.say h1, .say .more, .stage .member, .prompt')]
        .map(e => [e.className.baseVal ?? e.className, e.getBoundingClientRect()])
        .filter(([, box]) => !box.width || box.left < 0 || box.top < 0 || box.right > innerWidth || box.bottom > innerHeight)
        .map(([name]) => name)";
    browser.until(&format!("{seen}.length === 0")).await?;
    assert_eq!(browser.eval("document.querySelectorAll('.stage .member').length").await?, 5);
    assert_eq!(browser.eval("document.documentElement.scrollHeight <= innerHeight").await?, true);
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn at_double_zoom_the_headline_stays_in_sight_after_run() -> Answer {
    let (_site, browser) = opened(Viewport { width: 683, height: 328, mobile: false }).await?;
    browser.point_and_click(".prompt .run", "").await?;
    browser.assert_in_sight(".client-card .stdout", "OK").await?;
    browser.assert_in_sight(".say h1", EN.outcome.written).await?;
    assert_eq!(browser.eval("document.querySelector('.column').scrollTop").await?, 0);
    Ok(())
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_card_has_only_the_last_answer_and_a_phone_folds_its_menus_and_composer() -> Answer {
    let (_site, browser) = opened(Viewport::LAPTOP).await?;
    for line in ["put pet cat", "get pet"] {
        run(&browser, line).await?;
    }
    browser.assert_in_sight(".client-card .stdout", "cat").await?;
    let others = "document.querySelectorAll('.client-card :is(.stdout, .operands)').length - 1";
    assert_eq!(browser.eval(others).await?, 0);

    browser.viewport(Viewport::PHONE).await?;
    let run_button = browser.middle_of(".prompt .run", "").await?;
    for (button, folded) in [("header .unfold", ".menus"), (".client-card .unfold", ".composer")] {
        let is_visible = format!("document.querySelector('{folded}').checkVisibility()");
        assert_eq!(browser.eval(&is_visible).await?, false);
        browser.point_and_click(button, "").await?;
        assert_eq!(browser.eval(&is_visible).await?, true);
    }
    assert_eq!(browser.middle_of(".prompt .run", "").await?, run_button);
    Ok(())
}

/// The suggestion runs, the headline says what happened, and the next suggestion reads the value that was written.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn one_click_writes_a_key_and_the_next_reads_it() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    browser.fast_forward().await?;
    let run_it = "document.querySelector('.prompt .run').click()";
    browser.eval(run_it).await?;
    run(&browser, "run 1s").await?;
    let written = EN.outcome.written;
    browser.until(&format!("document.querySelector('.say h1').innerText === {written:?}")).await?;
    browser.until("document.querySelector('.prompt input').placeholder === 'get pet'").await?;
    type_line(&browser, "").await?;
    browser.eval("window.lab.play()").await?;
    browser.sees(".terminal .stdout", "cat").await?;
    // the reason for the headline is one click away
    run(&browser, "crash leader").await?;
    run(&browser, "run until leader").await?;
    browser.sees(".say h1", fixed_part(EN.steps.elected[1])).await?;
    browser.eval("[...document.querySelectorAll('.say button')].find(it => it.innerText === 'why?').click()").await?;
    browser
        .until("document.querySelector('.panel-body').innerText.includes('Became leader')")
        .await?;
    browser.assert_quiet().await
}

/// Open panes are the same when a visitor returns, and for everyone who opens a shared link.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn open_panes_are_remembered_and_shared() -> Answer {
    let (site, browser) = led(3, 7).await?;
    run(&browser, "put a 1").await?;
    pane(&browser, "terminal").await?;
    browser.point_and_click(".views button", EN.lanes.show).await?;
    let open =
        "[...document.querySelectorAll('.switches [aria-pressed=true]')].map(it => it.id).join()";
    let terminal = "switch-terminal";
    assert_eq!(browser.eval(open).await?, terminal);
    share(&browser).await?;
    browser.until("location.hash.includes('&panes=terminal&view=lanes')").await?;
    let link = browser.eval("location.href").await?;
    browser.open("about:blank").await?;
    browser.open(&site.url).await?;
    browser.until(&format!("{open} === '{terminal}'")).await?;
    let other = Browser::start().await?;
    other.open(link.as_str().unwrap_or_default()).await?;
    other.until(&format!("{open} === '{terminal}'")).await?;
    other.press("Shift+T").await?;
    other.until(&format!("{open} === '' && !!document.querySelector('.lanes')")).await
}

/// Returns the controls that something else covers, among those in `within`, and the controls that a notice covers.
fn covered(within: &str) -> String {
    format!(
        "(() => {{
            const says = e => `${{e.localName}} ${{(e.innerText || e.ariaLabel || e.title || '').slice(0, 30)}}`;
            const all = [...document.querySelectorAll({})].flatMap(e => [...e.querySelectorAll('button, a, input, select, textarea, summary')]);
            return all.filter(e => e.checkVisibility({{ visibilityProperty: true }}) && !e.matches('.skip')).flatMap(e => {{
                e.scrollIntoView({{ block: 'nearest', inline: 'nearest' }});
                const box = e.getClientRects()[0] ?? new DOMRect();
                const at = part => document.elementFromPoint(box.left + box.width * part, box.top + box.height / 2);
                const isFree = top => box.width < 2 || top && (e.contains(top) || top.contains(e) && top.closest('label'));
                const above = [.1, .5, .9].map(at).find(top => !isFree(top));
                return above === undefined ? [] : [`${{says(e)}} under ${{above ? says(above) + ' .' + above.className : 'the edge'}}`];
            }});
        }})()",
        Value::from(within)
    )
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn no_dialog_menu_or_notice_covers_a_control() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    run(&browser, "put a 1").await?;
    let low = Viewport { width: 800, height: 580, mobile: false };
    let mut trouble = Vec::new();
    for viewport in Viewport::ALL.into_iter().chain([low]) {
        browser.viewport(viewport).await?;
        let mut look = async |what: &str, within: &str| -> Answer {
            let found = browser.eval(&covered(within)).await?;
            if found != json!([]) {
                trouble.push(format!("{what} at {}×{}: {found}", viewport.width, viewport.height));
            }
            Ok(())
        };
        let menus = browser.eval("document.querySelectorAll('.menu').length").await?;
        for menu in 0..menus.as_u64().unwrap_or_default() {
            let open = |open: bool| {
                format!(
                    "document.querySelectorAll('.menu')[{menu}].toggleAttribute('open', {open})"
                )
            };
            browser.eval(&open(true)).await?;
            look(&format!("menu {menu}"), ".menu[open] .list").await?;
            browser.eval(&open(false)).await?;
        }
        for dialog in [EN.page.help, EN.page.signs, EN.page.disks, EN.safety.menu, EN.page.open] {
            choose(&browser, dialog).await?;
            browser.until("!!document.querySelector('dialog[open]')").await?;
            look(dialog, "dialog[open]").await?;
            browser.eval("document.querySelector('dialog header button').click()").await?;
            browser.until("!document.querySelector('dialog')").await?;
        }
        // a link that can't be opened, and a run that can be restored
        browser.eval(&format!("location.hash = '#s=ab{}%3D'", viewport.width)).await?;
        browser.until("!!document.querySelector('.notice')").await?;
        look(
            "a notice",
            ".notices, header.top, .say, .client-card, .suggestions, .below, .transport",
        )
        .await?;
        browser.press("Escape").await?;
        browser.until("!document.querySelector('.notice.bad')").await?;
    }
    browser.prefers(Scheme::Light, false).await?;
    assert!(trouble.is_empty(), "{}", trouble.join("\n"));
    Ok(())
}

/// When visitors search for an error, they can type at once.
#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_cursor_is_in_the_field_of_a_question() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    browser.point_and_click(".to-learn", "").await?;
    browser.press("/").await?;
    browser.assert_focus(".learn .seek").await?;
    browser.driver.active_element().await?.send_keys("what is a term").await?;
    browser.until("document.querySelectorAll('.learn .catalogue button').length > 0").await?;
    browser.press("Escape").await?;
    browser.until("!document.querySelector('.learn')").await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_why_panel_begins_with_the_rule_and_neither_rewinds_nor_pauses() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    run(&browser, "put a 1; run 1s").await?;
    browser.eval("window.lab.play()").await?;
    let before = browser.eval("window.lab.state().moment").await?.as_u64();
    browser.eval("document.querySelector('.say .more .link').click()").await?;
    let begins = "Your write is safe.\\s+A write is committed once";
    browser
        .until(&format!(
            "/^{begins}/.test(document.querySelector('.why-place .panel-body')?.innerText)"
        ))
        .await?;
    assert_eq!(browser.eval("window.lab.state().playing").await?, true);
    assert!(browser.eval("window.lab.state().moment").await?.as_u64() >= before);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_rule_that_a_lesson_breaks_has_no_tick() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    browser.eval("location.hash = '#lesson=21-raft-in-2013.1'").await?;
    browser.until("!!document.querySelector('.article')").await?;
    // a command that breaks a rule fails
    browser.eval("window.lab.run('campaign n3; run 200ms')").await?;
    let holding = "+document.querySelector('[data-item=checks]').textContent.match(/\\d+/)?.[0]";
    browser.until(&format!("{holding} < 13")).await?;
    browser.eval("document.querySelector('[data-item=checks]').click()").await?;
    browser
        .until(&format!("document.querySelectorAll('.check-list .good').length === {holding}"))
        .await?;
    browser
        .until("document.querySelector('.check-list .bad').innerText.includes('election safety')")
        .await
}
