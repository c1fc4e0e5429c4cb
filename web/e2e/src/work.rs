//! What motion and input cost, and whether a page is at rest.

use crate::{
    Browser,
    browser::{Answer, metric},
};
use serde_json::json;
use std::time::Duration;

/// The browser reports no event that is painted sooner, so a quicker one counts as this.
const SHORTEST_EVENT_MS: f64 = 16.0;
/// How long the page is left alone before and after an input that is timed.
const INPUT_PAUSE: Duration = Duration::from_millis(150);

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
    /// Counts the frames of the page's main thread, which is the one that [`Browser::slow_down`]
    /// slows. The compositor would go on moving things at its full rate while the page is stuck.
    pub async fn frames_a_second(&self, time: Duration) -> Answer<f64> {
        let count = format!(
            "(async () => {{ const start = await new Promise(requestAnimationFrame);
                let frames = 0, now = start;
                for (; now - start < {}; frames++) now = await new Promise(requestAnimationFrame);
                return 1000 * frames / (now - start); }})()",
            time.as_millis()
        );
        Ok(serde_json::from_value(self.eval(&count).await?)?)
    }

    /// Returns the milliseconds from one real click or key to the next paint, as the browser's
    /// Event Timing has them. They include the wait for a busy page. `input` makes the input, and
    /// `last_event` is the name of the event with which it ends.
    pub async fn input_to_paint_ms(
        &self,
        last_event: &str,
        input: impl AsyncFnOnce() -> Answer,
    ) -> Answer<f64> {
        let count = format!("performance.eventCounts.get('{last_event}')");
        let observe = format!(
            "{{ const entries = [];
                const observer = new PerformanceObserver(list => entries.push(...list.getEntries()));
                observer.observe({{ type: 'event', durationThreshold: {SHORTEST_EVENT_MS} }});
                window.takeDurations = () => {{
                    entries.push(...observer.takeRecords());
                    observer.disconnect();
                    return entries.filter(it => it.interactionId).map(it => it.duration);
                }};
                {count} }}"
        );
        let count_before = self.eval(&observe).await?;

        // Without a pause, each input would come just after the page has had time for a script.
        tokio::time::sleep(INPUT_PAUSE).await;
        input().await?;
        tokio::time::sleep(INPUT_PAUSE).await;

        // The browser counts an event once it has painted it, even if it was too quick for an entry.
        self.until(&format!("{count} > {count_before}")).await?;
        let durations: Vec<f64> = serde_json::from_value(self.eval("takeDurations()").await?)?;
        Ok(durations.into_iter().fold(SHORTEST_EVENT_MS, f64::max))
    }

    /// Returns the processor time that the page's main thread has used.
    pub async fn main_thread_ms(&self) -> Answer<f64> {
        self.cdp("Performance.enable", json!({})).await?;
        Ok(metric(&self.metrics().await?, "ThreadTime") * 1000.0)
    }
}
