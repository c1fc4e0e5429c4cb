//! Saves the page's first screen, which `index.html` shows until the program runs.

use crate::{Browser, Scheme, Site, Viewport, browser::Answer, lab::READY, root};
use serde_json::json;
use std::path::PathBuf;

/// The ring's shape depends on the stage, so there's one for each of these windows. The first is for a visitor without scripts.
pub const WINDOWS: [Viewport; 8] = [
    Viewport::LAPTOP,
    Viewport::DESKTOP,
    Viewport { width: 1280, height: 720, mobile: false },
    Viewport::TABLET,
    Viewport { width: 820, height: 1100, mobile: true },
    Viewport::PHONE,
    Viewport { width: 375, height: 660, mobile: true },
    Viewport { width: 844, height: 390, mobile: true },
];

pub const LANGUAGES: [&str; 2] = ["en", "zh"];

/// The first screen in one language and one window.
pub struct Saved {
    /// All but the ring, with `{rings}` in its place.
    pub frame: String,
    pub ring: String,
}

pub fn file() -> PathBuf {
    root().join("static/first-screen.html")
}

impl Browser {
    /// Starts a browser that prefers a language, and in which no time passes for the page's clock.
    pub async fn start_frozen(language: &str) -> Answer<Browser> {
        let browser = Browser::start().await?;
        let source = format!(
            "performance.now = () => 0; Object.defineProperty(navigator, 'languages', {{ value: ['{language}'] }})"
        );
        browser.cdp("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source })).await?;
        browser.prefers(Scheme::Light, false).await?;
        Ok(browser)
    }

    /// Holds the program back in each new page, until its script calls `go()`.
    pub async fn hold_program(&self) -> Answer {
        let source =
            "{ const real = fetch; window.fetch = (...all) => String(all[0]).endsWith('_bg.wasm')
            ? new Promise(done => window.go = () => done(real(...all))) : real(...all); }";
        self.cdp("Page.addScriptToEvaluateOnNewDocument", json!({ "source": source }))
            .await
            .map(drop)
    }

    /// Opens the page as a new visit in a window.
    pub async fn visit(&self, site: &Site, window: Viewport) -> Answer {
        self.open("about:blank").await?;
        self.viewport(window).await?;
        self.open(&site.url).await
    }

    pub async fn first_screen(&self) -> Answer<Saved> {
        self.until(READY).await?;
        let frame = self.saved_part("frame").await?;
        // a running ring says that time passes
        self.eval("window.lab.pause()").await?;
        Ok(Saved { frame, ring: self.saved_part("ring").await? })
    }

    async fn saved_part(&self, name: &str) -> Answer<String> {
        self.drawn().await?;
        let part = format!("(\n{})().{name}", include_str!("first-screen.js"));
        Ok(serde_json::from_value(self.eval(&part).await?)?)
    }
}
