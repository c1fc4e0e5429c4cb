//! A browser, and the functions with which tests drive it.

use crate::{engine::Engine, pool::Loan, scratch::Scratch};
use base64::{Engine as _, prelude::BASE64_STANDARD};
use serde_json::{Value, json};
use std::{
    env, fs,
    path::{Path, PathBuf},
    time::{Duration, Instant},
};
use thirtyfour::prelude::*;

/// A result whose error is the WebDriver's.
pub type Answer<T = ()> = WebDriverResult<T>;

/// A browser that one test has for itself.
pub struct Browser {
    /// The WebDriver session, with `find`, `execute` and everything else.
    pub driver: WebDriver,
    engine: Engine,
    _loan: Loan,
    downloads: Scratch,
}

/// A window, in CSS pixels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Viewport {
    pub width: u32,
    pub height: u32,
    /// Emulates a touch screen and respects the page's viewport tag.
    pub mobile: bool,
}

impl Viewport {
    /// The window that the page is designed for.
    pub const LAPTOP: Viewport = Viewport { width: 1366, height: 657, mobile: false };
    pub const DESKTOP: Viewport = Viewport { width: 1440, height: 900, mobile: false };
    pub const TABLET: Viewport = Viewport { width: 1024, height: 768, mobile: false };
    pub const PHONE: Viewport = Viewport { width: 390, height: 844, mobile: true };
    /// The three sizes in which every screen is tested.
    pub const ALL: [Viewport; 3] = [Viewport::LAPTOP, Viewport::TABLET, Viewport::PHONE];
}

/// The system's colour scheme.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Scheme {
    Light,
    Dark,
}

impl Scheme {
    pub const ALL: [Scheme; 2] = [Scheme::Light, Scheme::Dark];

    /// Returns the name in the media query.
    pub fn name(self) -> &'static str {
        match self {
            Scheme::Light => "light",
            Scheme::Dark => "dark",
        }
    }
}

impl Browser {
    /// Opens a new tab of a Chromium, with a desktop window.
    pub async fn start() -> Answer<Browser> {
        Browser::start_with(Engine::Chromium, Loan::shared().await?).await
    }

    /// Starts a new browser of an engine. Only Chromium has [`Browser::cdp`] and the functions that use it.
    pub async fn start_engine(engine: Engine) -> Answer<Browser> {
        Browser::start_with(engine, Loan::exclusive(engine, engine.capabilities()?).await?).await
    }

    async fn start_with(engine: Engine, loan: Loan) -> Answer<Browser> {
        let browser =
            Browser { driver: loan.driver(), engine, _loan: loan, downloads: Scratch::create() };
        browser.driver.set_script_timeout(Duration::from_secs(60)).await?;
        browser.viewport(Viewport::DESKTOP).await?;
        if engine == Engine::Chromium {
            // its driver would choose the working directory, which is in the repository
            let downloads = json!({ "behavior": "allow", "downloadPath": browser.downloads() });
            browser.cdp("Browser.setDownloadBehavior", downloads).await?;
        }
        Ok(browser)
    }

    /// Returns the folder in which Chromium saves files. It's deleted when the test ends.
    pub fn downloads(&self) -> &Path {
        &self.downloads
    }

    /// Opens an address. A saved article looks like the running one, so this waits until the program has replaced it.
    pub async fn open(&self, url: &str) -> Answer {
        self.open_without_waiting(url).await?;
        if url.contains("#lesson=") {
            self.eval("Promise.resolve(window.articleArrived).then(() => true)").await?;
            self.until("!document.querySelector('#app > .saved')").await?;
        }
        Ok(())
    }

    pub async fn open_without_waiting(&self, url: &str) -> Answer {
        self.driver.goto(url).await
    }

    /// Waits until a JavaScript expression is true. Panics with the expression and the page's text.
    pub async fn until(&self, what: &str) -> Answer {
        self.until_within(what, Duration::from_secs(20)).await
    }

    /// Does the same as [`Browser::until`] with another time limit.
    pub async fn until_within(&self, what: &str, time: Duration) -> Answer {
        let start = Instant::now();
        while self.eval(what).await? != Value::Bool(true) {
            if start.elapsed() > time {
                let text = self.eval("document.body.innerText").await?;
                let log = self.console().await;
                panic!("not true after {time:?}: {what}\nconsole: {log:?}\nthe page says: {text}");
            }
            // most things are true one frame later
            let pause = start.elapsed().clamp(Duration::from_millis(15), Duration::from_millis(50));
            tokio::time::sleep(pause).await;
        }
        Ok(())
    }

    /// Returns the value of a JavaScript expression, and awaits it if it's a promise. The expression runs through the debugger,
    /// so the page's own policy doesn't forbid it. An exception becomes an error with its text.
    pub async fn eval(&self, expression: &str) -> Answer<Value> {
        if self.engine != Engine::Chromium {
            return self.eval_anywhere(expression).await;
        }
        let answer = self.cdp(
            "Runtime.evaluate",
            json!({ "expression": expression, "awaitPromise": true, "returnByValue": true }),
        );
        let mut answer = answer.await?;
        if let Some(thrown) = answer.get("exceptionDetails") {
            let text = thrown["exception"]["description"].as_str().unwrap_or("an exception");
            return Err(WebDriverError::FatalError(format!("{expression}: {text}")));
        }
        Ok(answer["result"]["value"].take())
    }

    /// Evaluates an expression through WebDriver, which works in every engine.
    async fn eval_anywhere(&self, expression: &str) -> Answer<Value> {
        let script = format!(
            "const done = arguments[0];
             (async () => ({expression}))().then(value => done([value]), why => done(String(why)))"
        );
        let answer = self.driver.execute_async(script, Vec::new()).await?;
        match answer.json() {
            Value::Array(value) => Ok(value.first().cloned().unwrap_or_default()),
            why => Err(WebDriverError::FatalError(format!("{expression}: {why}"))),
        }
    }

    /// Sends a command of the DevTools protocol.
    pub async fn cdp(&self, method: &str, parameters: Value) -> Answer<Value> {
        self.driver.cdp().send_raw(method, parameters).await
    }

    /// Sets the size of the window's content. Only Chromium can emulate a phone.
    pub async fn viewport(&self, viewport: Viewport) -> Answer {
        let Viewport { width, height, mobile } = viewport;
        if self.engine != Engine::Chromium {
            let frame = self.eval("[outerWidth - innerWidth, outerHeight - innerHeight]").await?;
            let [beside, above]: [u32; 2] = serde_json::from_value(frame)?;
            self.driver.set_window_rect(0, 0, width + beside, height + above).await?;

            // WebKit's driver answers when the window has its size, and the content follows later.
            // Until then, the next call would take the difference for the window's frame.
            return self
                .until(&format!("innerWidth === {width} && innerHeight === {height}"))
                .await;
        }
        let metrics = json!({
            "width": width, "height": height, "mobile": mobile,
            "deviceScaleFactor": if mobile { 3 } else { 1 },
        });
        self.cdp("Emulation.setDeviceMetricsOverride", metrics).await?;
        self.cdp("Emulation.setTouchEmulationEnabled", json!({ "enabled": mobile })).await?;
        Ok(())
    }

    /// Sets the system's preferences: light or dark, and reduced motion.
    pub async fn prefers(&self, scheme: Scheme, reduced_motion: bool) -> Answer {
        let motion = if reduced_motion { "reduce" } else { "no-preference" };
        let features = json!({ "features": [
            { "name": "prefers-color-scheme", "value": scheme.name() },
            { "name": "prefers-reduced-motion", "value": motion },
        ]});
        self.cdp("Emulation.setEmulatedMedia", features).await.map(drop)
    }

    /// Slows the processor down by this factor for the page. 1 is normal speed.
    pub async fn slow_down(&self, times: u32) -> Answer {
        self.cdp("Emulation.setCPUThrottlingRate", json!({ "rate": times })).await.map(drop)
    }

    /// Returns the load of the main thread during `time`, in seconds of work per second (`TaskDuration`).
    pub async fn main_thread_load(&self, time: Duration) -> Answer<f64> {
        self.cdp("Performance.enable", json!({})).await?;
        let before = self.metrics().await?;
        tokio::time::sleep(time).await;
        let after = self.metrics().await?;
        let passed = |name: &str| metric(&after, name) - metric(&before, name);
        Ok(passed("TaskDuration") / passed("Timestamp"))
    }

    /// Returns how many times per second the browser computed styles during `time` (`RecalcStyleCount`).
    pub async fn recalcs_a_second(&self, time: Duration) -> Answer<f64> {
        self.cdp("Performance.enable", json!({})).await?;
        let before = self.metrics().await?;
        tokio::time::sleep(time).await;
        let after = self.metrics().await?;
        let passed = |name: &str| metric(&after, name) - metric(&before, name);
        Ok(passed("RecalcStyleCount") / passed("Timestamp"))
    }

    /// Returns the names and values of `Performance.getMetrics`.
    pub async fn metrics(&self) -> Answer<Vec<(String, f64)>> {
        let answer = self.cdp("Performance.getMetrics", json!({})).await?;
        let list = answer["metrics"].as_array().cloned().unwrap_or_default();
        let pair = |m: &Value| Some((m["name"].as_str()?.to_string(), m["value"].as_f64()?));
        Ok(list.iter().filter_map(pair).collect())
    }

    /// Saves a screenshot as `target/shots/<name>.png` if the environment has `SHOTS`. Tests don't need the pictures, which take
    /// a fifth of their time.
    pub async fn shot(&self, name: &str) -> Answer<Option<PathBuf>> {
        if !wants_shots() {
            return Ok(None);
        }
        let folder = crate::root().join("target/shots");
        fs::create_dir_all(&folder)?;
        let file = folder.join(format!("{name}.png"));
        fs::write(&file, self.picture().await?)?;
        Ok(Some(file))
    }

    async fn picture(&self) -> Answer<Vec<u8>> {
        if self.engine == Engine::Chromium {
            let fast = json!({ "optimizeForSpeed": true });
            let picture = self.cdp("Page.captureScreenshot", fast).await?;
            let picture = BASE64_STANDARD.decode(picture["data"].as_str().unwrap_or_default());
            return picture.map_err(|e| WebDriverError::FatalError(e.to_string()));
        }
        if self.engine == Engine::WebKit {
            // its driver returns the last painted frame
            self.drawn().await?;
        }
        self.driver.screenshot_as_png().await
    }

    /// Saves a screenshot for each size and colour scheme: `<name>-1440x900-light.png` and so on.
    pub async fn shots(&self, name: &str) -> Answer {
        if !wants_shots() {
            return self.viewport(Viewport::DESKTOP).await;
        }
        for viewport in Viewport::ALL {
            for scheme in Scheme::ALL {
                self.viewport(viewport).await?;
                self.prefers(scheme, false).await?;
                self.drawn().await?;
                let Viewport { width, height, .. } = viewport;
                self.shot(&format!("{name}-{width}x{height}-{}", scheme.name())).await?;
            }
        }
        self.viewport(Viewport::DESKTOP).await
    }

    /// Returns the console's new messages since the last call, as level and text. They include refused loads and violations of
    /// the policy. Only Chromium's driver can read the console. With other engines, the page has to come from [`Site::heard`].
    ///
    /// [`Site::heard`]: crate::Site::heard
    pub async fn console(&self) -> Answer<Vec<(String, String)>> {
        if self.engine != Engine::Chromium {
            return Ok(serde_json::from_value(self.eval("window.heard.splice(0)").await?)?);
        }
        let entries = self.driver.browser_log().await?;
        Ok(entries.into_iter().map(|e| (e.level, e.message)).collect())
    }

    /// Panics if the console got an error or a warning since the last call.
    pub async fn assert_quiet(&self) -> Answer {
        let mut log = self.console().await?;
        log.retain(|(level, _)| level == "SEVERE" || level == "WARNING");
        assert!(log.is_empty(), "the console says: {log:#?}");
        Ok(())
    }

    /// Returns the address of every request since the last call, except `data:` and `blob:`.
    pub async fn requests(&self) -> Answer<Vec<String>> {
        let mut urls = vec![];
        for entry in self.driver.get_log("performance").await? {
            let event: Value = serde_json::from_str(&entry.message)?;
            let (method, parameters) = (&event["message"]["method"], &event["message"]["params"]);
            let url = match method.as_str() {
                Some("Network.requestWillBeSent") => &parameters["request"]["url"],
                Some("Network.webSocketCreated") => &parameters["url"],
                _ => continue,
            };
            let url = url.as_str().unwrap_or_default();
            if !url.starts_with("data:") && !url.starts_with("blob:") {
                urls.push(url.to_string());
            }
        }
        Ok(urls)
    }

    /// Panics if the page requested an address that doesn't start with `home`, or if no request was recorded.
    pub async fn assert_only_asks(&self, home: &str) -> Answer<Vec<String>> {
        let urls = self.requests().await?;
        assert!(!urls.is_empty(), "no request was recorded, so nothing was checked");
        let away: Vec<_> = urls.iter().filter(|url| !url.starts_with(home)).collect();
        assert!(away.is_empty(), "requests outside of {home}: {away:?}");
        Ok(urls)
    }

    /// Panics if axe-core finds a serious or critical barrier in the page as it is now, in light or dark colours. Only the
    /// colours differ between the two, so the second run checks only the rules about colours.
    pub async fn assert_no_barriers(&self, place: &str) -> Answer {
        if self.eval("typeof axe === 'object'").await? == false {
            let script = crate::root().join("xtask/js/node_modules/axe-core/axe.min.js");
            let axe = fs::read_to_string(&script).unwrap_or_else(|e| {
                panic!("{}: {e}; `cargo xtask setup` fetches axe-core", script.display())
            });
            self.eval(&format!("{axe};{CONFIGURE_AXE}")).await?;
        }
        let colours = "runOnly: ['color-contrast', 'link-in-text-block']";
        for (scheme, rules) in [(Scheme::Dark, colours), (Scheme::Light, "")] {
            self.prefers(scheme, false).await?;
            let found = self.eval(&FIND_BARRIERS.replace("RULES", rules)).await?;
            assert_eq!(found, json!([]), "{place}, {scheme:?}");
        }
        Ok(())
    }
}

fn wants_shots() -> bool {
    env::var_os("SHOTS").is_some()
}

/// Leaves out work whose result isn't read: the HTML of each element, and the rules for minor findings.
const CONFIGURE_AXE: &str = "axe.configure({
    noHtml: true,
    rules: axe._audit.rules.filter(rule => /minor|moderate/.test(rule.impact)).map(({ id }) => ({ id, enabled: false })),
})";

/// Finishes colour transitions, then returns a line for each serious or critical finding.
const FIND_BARRIERS: &str = "(async () => {
    document.getAnimations().filter(one => one instanceof CSSTransition).forEach(one => one.finish());
    const { violations } = await axe.run(document, { resultTypes: ['violations'], preload: false, RULES });
    return violations.filter(rule => rule.impact === 'serious' || rule.impact === 'critical')
        .flatMap(rule => rule.nodes.map(node => `${rule.id} (${rule.impact}): ${node.target} ${node.failureSummary}`));
})()";

/// Returns the value of a metric, or 0 if the browser doesn't know it.
pub fn metric(metrics: &[(String, f64)], name: &str) -> f64 {
    metrics.iter().find(|(n, _)| n == name).map_or(0.0, |(_, value)| *value)
}
