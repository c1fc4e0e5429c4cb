//! The page stays usable and keeps the visitor's work: in low windows, during floods of events, after reloads, and with the
//! keyboard.

use e2e::{
    browser::{Answer, Viewport},
    lab::{led, open_link, run},
    level::{member, share, up},
    story::{choose, pane},
    words::EN,
};
use serde_json::json;

/// Finds elements on the cluster map that overlap, leave the map, are too small to read, or are missing.
const TROUBLE: &str = "(() => {
  const stage = document.querySelector('.canvas').getBoundingClientRect();
  const found = [], things = [];
  const text = (owner, it) => {
    const {left, top, right, bottom} = it.getBoundingClientRect();
    if (parseFloat(getComputedStyle(it).fontSize) < 12) found.push(`${owner}: ${it.textContent} is small`);
    things.push({owner, name: it.textContent, left, top, right, bottom});
  };
  for (const member of document.querySelectorAll('.stage [data-member]')) {
    const owner = member.querySelector('.member text')?.textContent;
    const body = member.querySelector('.member path').getBoundingClientRect();
    const [x, y, r] = [body.left + body.width / 2, body.top + body.height / 2, body.width / 2];
    things.push({owner, name: 'circle', x, y, r, left: x - r, right: x + r, top: y - r, bottom: y + r});
    if (member.querySelector('.member text').getBoundingClientRect().width > 2 * r) found.push(`${owner}: its name is too wide`);
    member.querySelectorAll('text').forEach(it => text(owner, it));
  }
  document.querySelectorAll('.stage .client').forEach((client, at) => {
    const {left, top, right, bottom} = client.getBoundingClientRect();
    things.push({owner: 'c' + at, name: 'card', left, top, right, bottom});
    client.querySelectorAll('text').forEach(it => text('c' + at, it));
  });
  const apart = (a, b) => {
    if (a.r && b.r) return Math.hypot(a.x - b.x, a.y - b.y) >= a.r + b.r;
    if (b.r) [a, b] = [b, a];
    if (!a.r) return a.right <= b.left + 1 || b.right <= a.left + 1 || a.bottom <= b.top + 1 || b.bottom <= a.top + 1;
    const [dx, dy] = [Math.max(b.left - a.x, a.x - b.right, 0), Math.max(b.top - a.y, a.y - b.bottom, 0)];
    return Math.hypot(dx, dy) >= a.r - 1;
  };
  things.forEach((a, at) => {
    if (a.left < stage.left - 1 || a.right > stage.right + 1 || a.top < stage.top - 1 || a.bottom > stage.bottom + 1)
      found.push(`${a.owner}: ${a.name} leaves the stage`);
    things.slice(at + 1).filter(b => a.owner !== b.owner && !apart(a, b))
      .forEach(b => found.push(`${a.owner}: ${a.name} on ${b.owner}: ${b.name}`));
  });
  return found;
})()";

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn nothing_overlaps_in_any_window_size() -> Answer {
    let (_site, browser) = led(1, 7).await?;
    let windows = [(1920, 1080), (1280, 720), (800, 580), (640, 360), (390, 844), (320, 180)];
    let mut trouble = Vec::new();
    for members in 1..=9 {
        run(&browser, &format!("cluster {members} --seed=7")).await?;
        run(&browser, "run until leader").await?;
        for clients in 1..=4 {
            if clients > 1 {
                run(&browser, &format!("c{clients}: get a")).await?;
            }
            for &(width, height) in sweep::rotate(&windows, members + clients) {
                browser.viewport(Viewport { width, height, mobile: false }).await?;
                browser
                    .until(
                        "(() => { const stage = document.querySelector('.canvas');
                           const picture = document.querySelector('.canvas .scene');
                           return document.documentElement.scrollWidth <= innerWidth && stage.clientHeight >= 200
                             && Math.abs(picture.clientWidth - stage.clientWidth) <= 2
                             && Math.abs(picture.clientHeight - stage.clientHeight) <= 2; })()",
                    )
                    .await?;
                let found = browser.eval(TROUBLE).await?;
                if found != json!([]) {
                    trouble.push(format!("{members}+{clients} at {width}x{height}: {found}"));
                }
            }
        }
    }
    assert!(trouble.is_empty(), "{} faults:\n{}", trouble.len(), trouble.join("\n"));
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn menus_and_panes_stay_within_a_narrow_window() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    browser.act("document.querySelector('header .unfold').click()").await?;
    let outside = "[...document.querySelectorAll('header.top *, .transport *, .notice *')]
        .filter(it => it.checkVisibility({visibilityProperty: true}) && !it.closest('.skip, .scrubber'))
        .map(it => [it.tagName, it.innerText, it.getBoundingClientRect()])
        .filter(([,, box]) => box.width && (box.left < 0 || box.right > innerWidth + 0.5))
        .map(([tag, text]) => `${tag} ${text}`)";
    for (width, height) in [(390, 844), (360, 640), (320, 568), (320, 180)] {
        browser.viewport(Viewport { width, height, mobile: false }).await?;
        browser.until("document.documentElement.scrollWidth <= innerWidth").await?;
        for menu in 0..5 {
            let open = |open: bool| {
                format!(
                    "document.querySelectorAll('header.top .menu')[{menu}].toggleAttribute('open', {open})"
                )
            };
            browser.eval(&open(true)).await?;
            assert_eq!(browser.eval(outside).await?, json!([]), "menu {menu} at {width}x{height}");
            browser.eval(&open(false)).await?;
        }
        for button in ["#switch-terminal", ".views button:nth-child(3)"] {
            browser.act(&format!("document.querySelector('{button}').click()")).await?;
            browser.until("document.documentElement.scrollWidth <= innerWidth").await?;
        }
    }
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_command_adds_its_lines_and_leaves_the_others() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "put a 1").await?;
    pane(&browser, "terminal").await?;
    browser
        .eval(
            "void (window.said = document.querySelector('.said-so-far'), window.first = said.querySelector('.line'),
               window.added = 0, new MutationObserver(all => all.forEach(one => one.addedNodes.forEach(it =>
                 window.added += it.classList?.contains('line') ? 1 : 0)))
                 .observe(said, {childList: true, subtree: true}))",
        )
        .await?;
    run(&browser, "put b 2").await?;
    browser.until("said.innerText.includes('put b 2')").await?;
    assert_eq!(browser.eval("first.isConnected").await?, true);
    assert_eq!(browser.eval("added").await?, 2, "the command and its answer are new");
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn ten_thousand_packets_are_drawn_as_a_few_and_a_count() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    run(&browser, "hold n1 n2; hold n1 n3; hold n2 n3; run 10m").await?;
    browser.until("!!document.querySelector('.stage [data-thing^=Pile] text')").await?;
    let drawn = browser.eval("document.querySelectorAll('.packet').length").await?;
    assert!(drawn.as_u64().is_some_and(|drawn| drawn <= 6 * 4), "{drawn}");
    let more = "[...document.querySelectorAll('[data-thing^=Pile] text')].map(it => +it.firstChild.data).reduce((a, b) => a + b)";
    let more = browser.eval(more).await?;
    assert!(more.as_u64().is_some_and(|more| more > 1_000), "{more}");
    choose(&browser, EN.stage.as_table).await?;
    browser.until("!!document.querySelector('.as-table')").await?;
    let rows = browser.eval("document.querySelectorAll('.as-table tr').length").await?;
    assert!(rows.as_u64().is_some_and(|rows| rows < 120), "{rows}");
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_hostile_link_of_any_kind_leaves_the_page_usable() -> Answer {
    let (site, browser) = led(3, 7).await?;
    let flood = "cluster 9 --latency=1h..1h --heartbeat-interval=1ms --election-ticks=2";
    let long = format!("cluster 1\n@1 0 put a {}", "x".repeat(900_000));
    let texts = [
        format!("{flood}\nseek 60000\nend 0"),
        "cluster 9\nseek 1000000\nend 0".to_string(),
        "cluster 1000000\nseek 1\nend 0".to_string(),
        format!("{long}\nseek 1\nend 1"),
    ];
    for text in texts {
        open_link(&browser, &site, &format!("etcdscope 3\n{text}\n")).await?;
        // the page opens the link, refuses it, or the visitor stops it
        let stop = e2e::visitor::find(".notice button", EN.page.stop_opening);
        browser.until(&format!("(stop => (stop?.click(), !stop))({stop})")).await?;
        run(&browser, "cluster 3 --seed=7").await?;
        run(&browser, "run until leader").await?;
        let drawn = browser.eval("document.querySelectorAll('.packet').length").await?;
        assert!(drawn.as_u64().is_some_and(|drawn| drawn <= 9 * 8 * 4), "{drawn}");
    }
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn a_run_can_be_restored_after_a_reload_or_a_link() -> Answer {
    let (site, browser) = led(3, 7).await?;
    run(&browser, "put precious work").await?;
    let mine = browser.eval("window.lab.text()").await?;
    browser.open("about:blank").await?;
    browser.open(&site.url).await?;
    let back = "document.querySelector('.notice.before button')";
    browser.until(&format!("!!{back}")).await?;
    browser.eval(&format!("{back}.click()")).await?;
    browser.until("!!document.querySelector('.notice:not(.before)')").await?;
    assert_eq!(browser.eval("window.lab.text()").await?, mine);

    // a link in the same tab
    let code = browser
        .eval("btoa('etcdscope 3\\ncluster 1\\nseek 3\\nend 0\\n').replace(/=+$/, '')")
        .await?;
    browser.eval(&format!("void (location.hash = 's=' + {code})")).await?;
    browser.until(&format!("!!{back}")).await?;
    assert_ne!(browser.eval("window.lab.text()").await?, mine);
    browser.eval(&format!("{back}.click()")).await?;
    browser.until("window.lab.text().includes('precious')").await?;
    assert_eq!(browser.eval("window.lab.text()").await?, mine);
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_focus_is_given_back_and_a_link_that_cannot_be_copied_is_shown() -> Answer {
    let (_site, browser) = led(3, 7).await?;
    let focused = "document.activeElement";
    browser.eval("document.querySelector('.skip').click()").await?;
    browser.until(&format!("{focused}.matches('#terminal input')")).await?;
    assert_eq!(browser.eval("location.hash").await?, "", "the address may hold a whole run");

    run(&browser, "put a 1").await?;
    let help = "document.querySelector('.to-learn')";
    browser.eval(&format!("{help}.focus()")).await?;
    browser.press("?").await?;
    browser.until("!!document.querySelector('dialog[open]')").await?;
    browser.eval("document.querySelector('.dialog header button').click()").await?;
    browser.until("!document.querySelector('dialog')").await?;
    browser.until(&format!("{focused} === {help}")).await?;

    browser
        .eval("void (navigator.clipboard.writeText = () => Promise.reject(new Error('no')))")
        .await?;
    share(&browser).await?;
    browser
        .until(&format!("{focused}.matches('.by-hand') && {focused}.value.includes('#z=')"))
        .await?;
    browser.assert_quiet().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn notices_do_not_shift_the_cluster_on_the_screen() -> Answer {
    let (_site, browser) = led(5, 7).await?;
    run(&browser, "put a 1").await?;
    let places = "[...document.querySelectorAll('.stage .member')].map(it => it.getAttribute('transform')).join()";
    let click = |selector: &str| {
        format!(
            "document.querySelector('{selector}').dispatchEvent(new MouseEvent('click', {{ bubbles: true }}))"
        )
    };
    for viewport in Viewport::ALL {
        browser.viewport(viewport).await?;
        browser.drawn().await?;
        let before = browser.eval(places).await?;
        member(&browser, 1).await?;
        up(&browser).await?;
        browser.until(&format!("{places} === {before}")).await?;
        browser.eval(&click(".stage .link")).await?;
        browser.until("!!document.querySelector('.actions')").await?;
        assert_eq!(browser.eval(places).await?, before, "a link is selected, {viewport:?}");
        browser.eval(&click(".actions .icon")).await?;
        run(&browser, "partition n1 n2 | n3 n4 n5").await?;
        browser.until("document.querySelectorAll('[data-thing^=Sheet]').length === 2").await?;
        run(&browser, "heal").await?;
        browser.until(&format!("{places} === {before}")).await?;
    }
    // visitors can change the height of the terminals
    browser.viewport(Viewport::DESKTOP).await?;
    pane(&browser, "terminal").await?;
    let height = "document.querySelector('.terminal-place').clientHeight";
    let before = browser.eval(height).await?.as_f64().unwrap_or_default();
    let press = "document.querySelector('.splitter').dispatchEvent(\
                 new KeyboardEvent('keydown', {key: 'ArrowUp', bubbles: true}))";
    browser.eval(press).await?;
    browser.until(&format!("{height} > {}", before + 30.0)).await?;
    browser.assert_quiet().await
}
