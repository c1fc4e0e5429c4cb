//! Every screen is whole: no text on text, no text that's cut, no picture that needs scrolling, and no type that's too small.
//! With `SHOTS`, each screen is saved in `target/shots`.
//!
//! The full sweep looks at each screen in five windows and in a presentation, with and without Inter. In
//! the sample, they take turns, so each screen is still seen in each language.

use e2e::{
    Browser, Scheme, Site, Viewport,
    browser::Answer,
    course::written,
    lab::{READY, clear_terminal, run},
    level::{PARTS, TOOLS, learn, tap, up, why},
    sight::{DRAWN, LEAST, PROJECTOR},
};
use serde_json::Value;

/// A laptop, a desktop, a tablet, the laptop at 200 % zoom, and a phone.
const WINDOWS: [(u32, u32); 5] = [(1366, 657), (1920, 1080), (1024, 768), (683, 328), (390, 844)];

/// A cluster with something to show in every view.
const BUSY: [&str; 12] = [
    "cluster 5 --seed=7 --version=3.7",
    "run until leader; run 500ms",
    "put color blue; put size 7; del size; put color red",
    "put /registry/pods/shop/web-7d9f8c6b5-x2k4p Running",
    "c2: watch /registry/ --prefix",
    "c3: lock job",
    "c4: lock job",
    "load 100/s mix --keys=50 --for=1s",
    "run 1s",
    "crash n5",
    "put color green",
    "run 300ms",
];

/// The dialogs that a line of a menu opens, by that line's name.
const DIALOGS: [&str; 7] = ["runs", "checks", "disks", "rules", "help", "signs", "files"];

/// The page's own typeface, and the widest one that a system may put in its place.
const TYPEFACES: [&str; 2] = ["Inter", "DejaVu Sans"];

/// One page that goes from screen to screen, and the faults that it has seen.
struct Inspection {
    browser: Browser,
    _site: Site,
    /// What every address ends with: the language, and presentation mode.
    rest: String,
    sizes: Vec<(Viewport, u32)>,
    is_presenting: bool,
    /// Counts the screens, to choose their sizes in the sample.
    turn: usize,
    found: Vec<String>,
}

impl Inspection {
    async fn start(language: &str, is_presenting: bool) -> Answer<Inspection> {
        let (site, browser) = (Site::start(), Browser::start().await?);
        let rest = format!("lang={language}{}", if is_presenting { "&hall" } else { "" });
        let window = |(width, height)| (Viewport { width, height, mobile: false }, LEAST);
        let sizes = if is_presenting { vec![PROJECTOR] } else { WINDOWS.map(window).to_vec() };
        browser.prefers(Scheme::Light, true).await?;
        browser.viewport(sizes[0].0).await?;
        browser.open(&format!("{}#{rest}", site.url)).await?;
        browser
            .until(&format!("{READY} && document.documentElement.lang.startsWith('{language}')"))
            .await?;

        // the two languages see a screen in different sizes
        let turn = if language == "en" { 0 } else { WINDOWS.len() / 2 };
        Ok(Inspection { browser, _site: site, rest, sizes, is_presenting, turn, found: Vec::new() })
    }

    /// Goes to an address, and waits until an expression is true.
    async fn go(&self, address: &str, is_there: &str) -> Answer {
        // another size of the window may have scrolled an article to this very address
        self.browser.eval("history.replaceState(null, '', '#')").await?;
        self.browser.act(&format!("location.hash = '{address}&{}'", self.rest)).await?;
        self.browser.until(is_there).await?;
        self.browser.eval("window.lab.pause()").await.map(drop)
    }

    /// Looks at the screen in every size of the sweep.
    async fn look(&mut self, name: &str) -> Answer {
        let typefaces = sweep::rotate(&TYPEFACES, self.turn);
        let sizes = sweep::rotate(&self.sizes, self.turn);
        // a visitor has their typeface before their window changes, and the page scrolls for that window
        for (typeface, (viewport, least)) in
            typefaces.iter().flat_map(|it| sizes.iter().map(move |size| (it, size)))
        {
            let set = format!(
                "document.documentElement.style.setProperty('--sans', '{typeface}, sans-serif')"
            );
            self.browser.eval(&set).await?;
            self.browser.viewport(*viewport).await?;
            // the pictures measure their texts, so they have to be drawn again
            self.browser.eval("window.lab.pause()").await?;
            let place = format!("{name}&{}-{}-{typeface}", self.rest, viewport.width);
            let faults = self.browser.faults(*least).await?;
            self.found.extend(faults.iter().map(|fault| format!("{place}: {fault}")));
            self.browser.shot(&format!("screen-{place}")).await?;
        }

        self.turn += 1;
        if sweep::is_full() {
            // the next screen begins in the size that the window has now
            self.sizes.reverse();
        }
        Ok(())
    }

    async fn lessons(&mut self, language: &str) -> Answer {
        for (index, lesson) in written(language).iter().enumerate() {
            for step in 1..=lesson.steps {
                // presentation mode has a test of its own, and takes its turn after the windows
                let is_slides_turn = (index + step).is_multiple_of(WINDOWS.len() + 1);
                if !sweep::is_full() && is_slides_turn != self.is_presenting {
                    continue;
                }

                let address = format!("lesson={}.{step}", lesson.name);
                let is_there = format!(
                    "document.querySelector('.lesson')?.ariaLabel === {} && !!document.querySelector(
                        '.dot:nth-child({step})[aria-current], .in-use[data-section=\"{step}\"]')",
                    Value::from(&*lesson.title)
                );
                self.go(&address, &is_there).await?;
                self.look(&address).await?;
                if self.is_presenting {
                    self.slide(&address).await?;
                } else {
                    self.figure(&address).await?;
                }
            }
            clear_terminal(&self.browser).await?;
        }
        Ok(())
    }

    async fn slide(&mut self, address: &str) -> Answer {
        if self.play_and_skip(".play-trouble").await? {
            self.browser.until("!document.querySelector('.play-trouble')").await?;
            self.look(&format!("{address}-trouble")).await?;
        }
        if self.play_and_skip(".see").await? {
            self.browser.until("!!document.querySelector('.choice-row.true')").await?;
            self.look(&format!("{address}-result")).await?;
        }
        Ok(())
    }

    async fn figure(&mut self, address: &str) -> Answer {
        let has = |what: &str| format!("!!document.querySelector('.in-use {what}')");
        if self.browser.eval(&has("figcaption > code")).await? == true {
            self.browser.slide_to_end().await?;
            self.look(&format!("{address}-trouble")).await?;
        }
        if self.browser.eval(&has(".predict")).await? == true {
            self.browser
                .act("document.querySelector('.in-use .choice-row button').click()")
                .await?;
            self.browser.slide_to_end().await?;
            self.browser.until(&has(".choice-row.true")).await?;
            self.look(&format!("{address}-result")).await?;
        }
        Ok(())
    }

    /// Clicks a button twice, which skips to the end of what it plays. Returns false if it isn't there.
    async fn play_and_skip(&self, button: &str) -> Answer<bool> {
        let button = format!("document.querySelector('{button}')");
        let twice = format!(
            "!!{button} && ({button}.click(), {DRAWN}.then(() => ({button}?.click(), true)))"
        );
        Ok(self.browser.eval(&twice).await? == true)
    }

    async fn levels(&mut self) -> Answer {
        self.browser.eval("window.lab.pause()").await?;
        // an earlier run, for the menu and its dialog
        run(&self.browser, "crash n1").await?;
        for line in BUSY {
            run(&self.browser, line).await?;
        }
        self.look("offer").await?;
        self.browser.eval("document.querySelector('.notice.before .icon')?.click()").await?;
        self.look("cluster").await?;
        self.menus("header.top .menu, .speeds .menu").await?;
        self.dialogs().await?;
        why(&self.browser).await?;
        self.look("why").await?;
        self.browser.press("Escape").await?;
        self.go("panes=lanes", "true").await?;
        self.look("lanes").await?;
        self.go("panes=terminal&view=ring", "true").await?;
        self.look("terminal").await?;
        self.go("panes=&view=rows", "!!document.querySelector('[data-row]')").await?;
        self.look("rows").await?;
        self.go("inside=n2", "!!document.querySelector('[data-open]')").await?;
        self.look("member").await?;
        tap(&self.browser, "[data-row=n2] .member").await?;
        self.look("member-menu").await?;
        self.browser.press("Escape").await?;
        let parts = PARTS.iter().map(|part| (format!("inside=n2.{part}"), "part"));
        for (address, level) in
            parts.chain(TOOLS.iter().map(|tool| {
                (format!("tool={tool}"), if *tool == "programs" { tool } else { "tool" })
            }))
        {
            self.go(
                &address,
                &format!("!!document.querySelector('.at-{level} .middle > :not(.stage)')"),
            )
            .await?;
            self.look(&address).await?;
        }
        up(&self.browser).await?;
        run(
            &self.browser,
            "cluster 9 --version=3.6; run until leader; restart n1 --version=3.7; run 2s",
        )
        .await?;
        self.look("upgrade").await?;
        self.go("panes=", "true").await
    }

    /// Looks at each step of the examples that have several.
    async fn stories(&mut self) -> Answer {
        for (story, steps) in
            [("election", 5), ("partition", 11), ("minority-read", 10), ("two-minutes", 6)]
        {
            for step in 1..=steps {
                let address = format!("lesson={story}.{step}");
                let is_there = format!(
                    "location.hash.includes('{address}') && !!document.querySelector('.example-turn')"
                );
                self.go(&address, &is_there).await?;
                // the first press skips to the step's end, unless its picture stands still
                if address != "lesson=two-minutes.1" {
                    self.browser.press("PageDown").await?;
                }
                self.look(&address).await?;
            }
        }
        Ok(())
    }

    /// Opens each of these menus in turn.
    async fn menus(&mut self, selector: &str) -> Answer {
        let all = format!("document.querySelectorAll('{selector}')");
        let count = self.browser.eval(&format!("{all}.length")).await?.as_u64().unwrap_or(0);
        assert!(count > 1, "{selector}");
        for at in 0..count {
            self.browser.eval(&format!("{all}[{at}].open = true")).await?;
            self.look(&format!("menu-{}-of-{count}", at + 1)).await?;
            self.browser.eval(&format!("{all}[{at}].open = false")).await?;
        }
        Ok(())
    }

    /// Opens each dialog, and *Learn*. A presentation has no menus that lead to them.
    async fn dialogs(&mut self) -> Answer {
        if self.is_presenting {
            return Ok(());
        }
        for name in DIALOGS {
            tap(&self.browser, &format!("[data-item={name}]")).await?;
            self.browser
                .until(
                    "!!document.querySelector('dialog[open] :is(li, tr, button + button, input)')",
                )
                .await?;
            self.look(&format!("dialog-{name}")).await?;
            self.browser.press("Escape").await?;
            self.browser.until("!document.querySelector('dialog[open]')").await?;
        }

        for page in ["elections", "teachers"] {
            learn(&self.browser, page).await?;
            self.look(&format!("learn-{page}")).await?;
        }
        self.browser.press("Escape").await?;
        Ok(())
    }

    async fn end(self) -> Answer {
        assert!(self.found.is_empty(), "{} faults:\n{}", self.found.len(), self.found.join("\n"));
        self.browser.assert_quiet().await
    }
}

async fn inspect_views(language: &str, is_presenting: bool) -> Answer {
    let mut inspection = Inspection::start(language, is_presenting).await?;
    inspection.levels().await?;
    inspection.stories().await?;
    inspection.end().await
}

async fn inspect_lessons(language: &str, is_presenting: bool) -> Answer {
    let mut inspection = Inspection::start(language, is_presenting).await?;
    inspection.lessons(language).await?;
    inspection.end().await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_view_is_whole_in_english() -> Answer {
    inspect_views("en", false).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_view_is_whole_in_chinese() -> Answer {
    inspect_views("zh", false).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_view_is_whole_in_an_english_presentation() -> Answer {
    inspect_views("en", true).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_view_is_whole_in_a_chinese_presentation() -> Answer {
    inspect_views("zh", true).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_lesson_is_whole_in_english() -> Answer {
    inspect_lessons("en", false).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_lesson_is_whole_in_chinese() -> Answer {
    inspect_lessons("zh", false).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_lesson_is_whole_in_an_english_presentation() -> Answer {
    inspect_lessons("en", true).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_lesson_is_whole_in_a_chinese_presentation() -> Answer {
    inspect_lessons("zh", true).await
}

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn the_check_sees_each_kind_of_fault() -> Answer {
    let browser = Browser::start().await?;
    for (html, fault) in [
        ("<p>one</p><p style='margin-top:-34px'>two</p>", "text on text"),
        ("<p style='width:20px;overflow:hidden'>linearizable</p>", "cut"),
        ("<p style='font-size:8px'>tiny</p>", "small (8 px)"),
        (
            "<div style='height:99px;overflow:auto'><svg width=300 height=300></svg></div>",
            "picture needs",
        ),
        ("<p style='width:200vw'>wide</p>", "the page scrolls sideways"),
        ("<p style='height:200vh'>high</p>", "the page scrolls"),
        (
            "<div class=client-card style='height:18px;overflow:auto'>get<p class=stdout>cat</p></div>",
            "hidden answer",
        ),
        (
            "<p class='choice-row true' style='position:fixed;top:100%'><button>B</button></p>",
            "hidden right answer",
        ),
        (
            "<div class=prose><p>text</p></div><div style='position:fixed;inset:0'></div>",
            "covered text",
        ),
    ] {
        browser.eval(&format!("document.body.innerHTML = {}", Value::from(html))).await?;
        let found = browser.faults(LEAST).await?;
        assert!(matches!(&found[..], [one] if one.starts_with(fault)), "{html}: {found:?}");
    }
    Ok(())
}
