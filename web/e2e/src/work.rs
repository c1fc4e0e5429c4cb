//! What motion costs, and whether a page is at rest.

use crate::{
    Browser, Engine,
    browser::{Answer, metric},
    engine::chromium,
    pool::Loan,
};
use serde_json::{Value, json};
use std::time::Duration;
use thirtyfour::prelude::*;

/// True if the page sets no timer, asks for no frame and animates nothing, for longer than its
/// longest sleep.
pub const IS_IDLE: &str = "new Promise(done => {
    const real = { setTimeout, requestAnimationFrame };
    let calls = 0;
    setTimeout(() => {
        Object.assign(window, real);
        done(calls === 0 && (document.hidden || document.getAnimations().length === 0));
    }, 1200);
    for (const name in real) window[name] = (...all) => (calls++, real[name].apply(window, all));
})";

impl Browser {
    /// Starts a Chromium for [`Browser::frames_a_second`].
    pub async fn start_traced() -> Answer<Browser> {
        let mut capabilities = chromium()?;
        let categories = "disabled-by-default-devtools.timeline.frame,blink.user_timing";
        capabilities.add_experimental_option(
            "perfLoggingPrefs",
            json!({ "traceCategories": categories }),
        )?;
        let loan = Loan::exclusive(Engine::Chromium, capabilities.into()).await?;
        Browser::start_with(Engine::Chromium, loan).await
    }

    /// Counts the drawn frames in the browser's trace. A script wouldn't see those that the
    /// compositor draws by itself, and would cause frames of its own.
    pub async fn frames_a_second(&self, time: Duration) -> Answer<f64> {
        self.frames_a_second_while("body", time).await
    }

    /// Does the same, but only for the times in which the page has an element.
    pub async fn frames_a_second_while(&self, selector: &str, time: Duration) -> Answer<f64> {
        let mark = format!(
            "new Promise(done => {{ let was = false;
                const note = is => {{ if (is !== was) performance.mark('turn'); was = is; }};
                const look = () => note(!!document.querySelector('{selector}'));
                const observer = new MutationObserver(look);
                performance.mark('begin');
                look();
                observer.observe(document.querySelector('.scene'), {{ childList: true, subtree: true }});
                setTimeout(() => done((observer.disconnect(), note(false))), {}); }})",
            time.as_millis()
        );
        self.eval(&mark).await?;

        // the driver collects the trace when it's asked for the log, and may only hand it over next time
        let mut events = Vec::new();
        for _ in 0..2 {
            for entry in self.driver.get_log("performance").await? {
                events.push(
                    serde_json::from_str::<Value>(&entry.message)?["message"]["params"].take(),
                );
            }
        }
        let times_us = |name: &'static str| {
            events
                .iter()
                .filter(move |event| event["name"] == name)
                .filter_map(|event| event["ts"].as_f64())
        };

        let begin_us = times_us("begin").next_back().expect("the browser is traced");
        let turns_us = Vec::from_iter(times_us("turn").filter(|us| *us >= begin_us));
        let spans_us = Vec::from_iter(turns_us.chunks_exact(2).map(|pair| pair[0]..pair[1]));
        let frames = times_us("DrawFrame").filter(|us| spans_us.iter().any(|it| it.contains(us)));
        let total_us: f64 = spans_us.iter().map(|it| it.end - it.start).sum();
        Ok(frames.count() as f64 / total_us * 1e6)
    }

    /// Returns the processor time that the page's main thread has used.
    pub async fn main_thread_ms(&self) -> Answer<f64> {
        self.cdp("Performance.enable", json!({})).await?;
        Ok(metric(&self.metrics().await?, "ThreadTime") * 1000.0)
    }
}
