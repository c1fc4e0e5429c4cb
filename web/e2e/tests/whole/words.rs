//! Every word on the page must be declared in `web/model/src/text`. The test opens the page in a [pseudo-language](e2e::words::pseudo) that
//! puts every declared text between `⟦` and `⟧`. A word outside of these brackets isn't declared, so it would stay English in
//! every language.
//!
//! Text that is the same in every language is marked in the page: with `translate="no"` for an element, and with
//! `data-verbatim="title"` if only the title is meant, because it's the command behind a button. That applies to:
//!
//! - the output of etcdctl, and commands that are typed, clicked or offered;
//! - etcd's log lines and the sources of its decisions;
//! - names of messages, requests, files, fields and keys, and the values in a store;
//! - texts that the engine doesn't yet return as values: its own errors, the proofs of violations, and its help.

use e2e::lab::{READY, run};
use e2e::level::{PARTS, TOOLS, member, open_story, show, up, why};
use e2e::{Browser, Site, browser::Answer, words::pseudo};
use serde_json::Value;
use std::collections::BTreeSet;

/// Returns every plain word that is visible or read aloud, with its element.
const PLAIN_WORDS: &str = r#"(() => {
    const outside = text => {
        let depth = 0, left = '';
        for (const sign of text) {
            if (sign === '⟦') depth++;
            // a text that goes on in a second line is opened in its first
            else if (sign === '⟧') { if (depth === 0) left = ''; else depth--; }
            else if (depth === 0) left += sign;
        }
        return left;
    };
    // numbers with their units, members, clients, moments and terms of no language
    const bare = text => outside(text)
        .replace(/[\d.,]+\s?(µs|ms|s|B|kB|KB|MB)(?![A-Za-z])/g, ' ')
        .replace(/(?<![A-Za-z])[nc]\d+(?![A-Za-z])/g, ' ');
    const plain = text => /\p{L}{2,}/u.test(bare(text));
    const where = element => {
        const own = e => e.localName + (e.id ? '#' + e.id : '')
            + [...e.classList].map(name => '.' + name).join('');
        const parts = [];
        for (let e = element; e && e !== document.body && parts.length < 4; e = e.parentElement)
            parts.unshift(own(e));
        return parts.join(' > ');
    };
    const seen = element => element.localName === 'option' || element.checkVisibility();
    const found = [];
    const verbatim = element => element.closest('[translate="no"], script, style, noscript');
    const texts = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
    while (texts.nextNode()) {
        const { parentElement, data } = texts.currentNode;
        if (plain(data) && !verbatim(parentElement) && seen(parentElement))
            found.push(`${where(parentElement)}: ${data.trim()}`);
    }
    for (const element of document.body.querySelectorAll('*')) {
        if (verbatim(element) || !seen(element)) continue;
        for (const name of ['aria-label', 'aria-valuetext', 'aria-description', 'title', 'placeholder', 'alt']) {
            const text = element.getAttribute(name);
            if (text && plain(text) && element.dataset.verbatim !== name)
                found.push(`${where(element)} [${name}]: ${text}`);
        }
    }
    return found;
})()"#;

#[tokio::test]
#[ignore = "needs dist/ and a browser: cargo xtask test"]
async fn every_word_of_the_page_is_declared() -> Answer {
    let site = Site::at_root(pseudo::site()?);
    let browser = Browser::start().await?;
    browser.open(&(site.url.clone() + pseudo::LINK)).await?;
    browser.until(READY).await?;
    let mut plain = Plain { browser: &browser, found: Vec::new(), pressed: BTreeSet::new() };
    plain.look("the first screen").await?;
    browser.eval("window.lab.pause()").await?;
    let marked = "document.body.innerText.includes('⟦')";
    assert_eq!(browser.eval(marked).await?, true, "this is the pseudo-language");
    assert_eq!(browser.eval("document.documentElement.lang").await?, "zh-Hans");
    for (state, commands) in STATES {
        for command in commands {
            let leader = browser.eval(LEADER).await?.as_u64().unwrap_or_default();
            run(&browser, &command.replace("LEADER", &format!("n{leader}"))).await?;
        }
        plain.everywhere(state).await?;
    }
    plain.story().await?;
    // in the past, where an action begins a branch
    browser.eval("window.lab.seek(40)").await?;
    plain.press(".prompt .run").await?;
    browser.until("!!document.querySelector('.branches')").await?;
    plain.look("acting in the past").await?;
    for line in [
        "run 3s; compare 1",
        "decided 10 leader",
        "odds 10 --for=1s until leader",
        "soak --rule check-quorum=off --runs=10",
    ] {
        browser.eval(&format!("window.lab.run({})", Value::from(line))).await?;
        plain.press(".prompt").await?;
        plain.look(line).await?;
    }
    browser.eval("location.hash = '#s=ab%3D'").await?;
    browser.until("!!document.querySelector('.notice')").await?;
    plain.look("a link that cannot be opened").await?;
    assert!(plain.found.is_empty(), "not declared:\n{}", plain.found.join("\n"));
    let never: Vec<&str> =
        INSIDE.into_iter().filter(|inside| !plain.pressed.contains(*inside)).collect();
    assert!(never.is_empty(), "nothing of the page was ever behind {never:?}");
    Ok(())
}

/// The leader with the highest term.
const LEADER: &str = "window.lab.state().members.filter(m => m.role === 'leader')
    .sort((a, b) => b.term - a.term)[0]?.id ?? 0";

/// Commands for the cluster, in order. After each group the test looks at every view.
const STATES: [(&str, &[&str]); 6] = [
    ("a write and a read", &["cluster 5 --seed 7", "run until leader", "put a 1", "get a"]),
    (
        "watchers at every member, and a lease",
        &[
            "lease grant 600",
            "c2: watch a --endpoints=n1",
            "c3: watch a --endpoints=n2 --rev=1",
            "c4: watch a --prefix --endpoints=n3",
            "c5: watch a c --endpoints=n4",
            "c6: watch a --prefix --endpoints=n5",
        ],
    ),
    ("a crash", &["crash LEADER", "run until leader", "put b 2"]),
    ("a split network", &["partition n1 n2 | n3 n4 n5", "cut n3 n4", "run 100ms"]),
    (
        "members that come and go",
        &[
            "cluster 3 --seed 1",
            "run until leader",
            "run 6s",
            "member add n4 --peer-urls=http://127.0.0.1:23804 --learner",
        ],
    ),
    (
        "a broken promise",
        &["cluster 3 --seed 54", "run until leader", "rule check-quorum off", "isolate LEADER"],
    ),
];

/// The findings so far, without duplicates.
struct Plain<'a> {
    browser: &'a Browser,
    found: Vec<String>,
    /// The selectors that were there to be clicked.
    pressed: BTreeSet<String>,
}

impl Plain<'_> {
    /// Looks at every level and everything that opens in it, at both forms of the cluster map and the lanes, at selections, and at
    /// every dialog.
    async fn everywhere(&mut self, state: &str) -> Answer {
        let open = "document.querySelectorAll('details').forEach(menu => menu.open = true)";
        self.browser.eval(open).await?;
        self.look(state).await?;
        for name in PARTS.into_iter().chain(TOOLS).chain(["rows", "why"]) {
            match name {
                "why" => why(self.browser).await?,
                name => show(self.browser, name).await?,
            }
            self.browser.eval(open).await?;
            self.look(&format!("{state}, {name}")).await?;
            for inside in INSIDE {
                if self.press(inside).await? {
                    self.look(&format!("{state}, {name}, {inside}")).await?;
                }
            }
        }
        for _ in 0..sweep::size(DECISIONS / 5, DECISIONS) {
            self.press(".steps button:first-child").await?;
            self.look(&format!("{state}, a decision before")).await?;
        }
        self.browser.eval("window.lab.seek(window.lab.state().head)").await?;
        self.press(".why-place > button").await?;
        member(self.browser, 2).await?;
        self.browser.eval(open).await?;
        self.look(&format!("{state}, a member")).await?;
        up(self.browser).await?;
        for chosen in [".member.awaited", ".client", ".link.cut", ".packet", ".member", ".picker"] {
            self.press(chosen).await?;
            self.look(&format!("{state}, {chosen}")).await?;
        }
        for view in [".views button:nth-child(3)", ".views button"] {
            self.press(view).await?;
            for _ in 0..2 {
                self.press(TABLE).await?;
                self.press(".lanes .arrow").await?;
                self.look(&format!("{state}, {view}")).await?;
            }
            self.browser.eval("window.lab.seek(window.lab.state().head)").await?;
        }
        for dialog in [HELP, "[data-item=checks]", RULES] {
            self.press(dialog).await?;
            self.look(&format!("{state}, {dialog}")).await?;
            self.press(".dialog header button").await?;
        }
        Ok(())
    }

    /// Looks at every step of a write's story, and at its reason.
    async fn story(&mut self) -> Answer {
        run(self.browser, "cluster 3 --seed 7; run until leader; run 1s").await?;
        open_story(self.browser, "put").await?;
        let steps = self.browser.eval("+document.querySelector('.story').dataset.steps").await?;
        for step in 1..=steps.as_u64().unwrap_or_default() {
            for button in [".reasons .why", ".reasons .why", ".transport .steps button:last-child"]
            {
                self.look(&format!("step {step} of a story")).await?;
                self.press(button).await?;
            }
        }
        self.press(".where button:last-child").await?;
        up(self.browser).await
    }

    /// Clicks an element and waits until the page is drawn. Returns false if it isn't there.
    async fn press(&mut self, selector: &str) -> Answer<bool> {
        let click = "?.dispatchEvent(new MouseEvent('click', { bubbles: true }))";
        let element = format!("document.querySelector({})", Value::from(selector));
        let is_there = !self.browser.eval(&format!("{element}{click}")).await?.is_null();
        if is_there {
            self.pressed.insert(selector.to_string());
            self.browser.drawn().await?;
        }
        Ok(is_there)
    }

    async fn look(&mut self, state: &str) -> Answer {
        let found = self.browser.eval(PLAIN_WORDS).await?;
        for line in found.as_array().into_iter().flatten().filter_map(Value::as_str) {
            if !self.found.iter().any(|known| known.ends_with(line)) {
                self.found.push(format!("{state}: {line}"));
            }
        }
        Ok(())
    }
}

/// The menu items that open the help and that show the cluster as a table.
const HELP: &str = "[data-item=help]";
const TABLE: &str = "[data-item=table]";
/// The menu item that opens the dialog of rules.
const RULES: &str = "[data-item=rules]";

/// Elements inside a close-up or a tool to click: a filter, a place in the picture, a question, and the switches to
/// another form and back.
const INSIDE: [&str; 6] = [
    ".journal-tools button",
    ".part-picture [role=button]",
    ".rows-view .scene > :last-child > [role=button]",
    ".panel-body .chip",
    "[data-item=table]",
    "[data-item=table]",
];

/// The number of decisions that the test reads backwards in each state.
const DECISIONS: usize = 40;
