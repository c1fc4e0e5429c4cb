//! Uses the page as a visitor does: with a real pointer, a running clock and motion switched on. `window.lab` is only for looking.

use crate::{Browser, Scheme, Site, Viewport, browser::Answer, lab::READY, sight::DRAWN};
use serde_json::{Value, json};
use std::time::Duration;

/// How many times shorter [`Browser::fast_forward`] makes the page's waits.
const FAST_FORWARD: u32 = 4;

/// Opens the page in a new browser, and doesn't wait for its slow motion.
pub async fn arrive(viewport: Viewport, fragment: &str) -> Answer<(Site, Browser)> {
    let browser = Browser::start().await?;
    browser.fast_forward().await?;
    open_in(browser, viewport, fragment).await
}

/// Does the same for a test of the page's pace or motion.
pub async fn arrive_in_real_time(viewport: Viewport, fragment: &str) -> Answer<(Site, Browser)> {
    open_in(Browser::start().await?, viewport, fragment).await
}

async fn open_in(browser: Browser, viewport: Viewport, fragment: &str) -> Answer<(Site, Browser)> {
    let site = Site::start();
    browser.viewport(viewport).await?;
    browser.prefers(Scheme::Light, false).await?;
    browser.open(&format!("{}{fragment}", site.url)).await?;
    browser.until(READY).await?;
    Ok((site, browser))
}

/// Returns an expression for the first visible element that matches a selector and has this text in it.
pub fn find(selector: &str, text: &str) -> String {
    format!(
        "[...document.querySelectorAll({})].find(it => it.checkVisibility() && it.textContent.includes({}))",
        Value::from(selector),
        Value::from(text)
    )
}

impl Browser {
    /// Shortens the waits of the open page, and of those after it. The page goes through the same steps as in real time, which a
    /// higher speed from its menu would leave out.
    pub async fn fast_forward(&self) -> Answer {
        let source = format!("(\n{})({FAST_FORWARD})", include_str!("fast.js"));
        let script = json!({ "source": source, "runImmediately": true });
        self.cdp("Page.addScriptToEvaluateOnNewDocument", script).await.map(drop)
    }

    /// Waits until an element with this text is there. The page may play several steps before that, so it has more time.
    pub async fn sees(&self, selector: &str, text: &str) -> Answer {
        self.until_within(&format!("!!{}", find(selector, text)), Duration::from_secs(120)).await
    }

    /// Returns the middle of an element, in the window's pixels.
    pub async fn middle_of(&self, selector: &str, text: &str) -> Answer<[i64; 2]> {
        self.sees(selector, text).await?;
        let middle = "it => [it.x + it.width / 2, it.y + it.height / 2].map(Math.round)";
        let found = format!(
            "{DRAWN}.then(() => {}.getClientRects()[0]).then({middle})",
            find(selector, text)
        );
        Ok(serde_json::from_value(self.eval(&found).await?)?)
    }

    /// Panics unless an element can be seen without scrolling.
    pub async fn assert_in_sight(&self, selector: &str, text: &str) -> Answer {
        self.sees(selector, text).await?;

        // One script measures and looks, because a running cluster moves the words between two.
        let is_on_top = "it => {
            const { x, y, width, height } = it.getClientRects()[0];
            return it.contains(document.elementFromPoint(Math.round(x + width / 2), Math.round(y + height / 2)));
        }";
        let look = format!("{DRAWN}.then(() => ({is_on_top})({}))", find(selector, text));
        assert_eq!(self.eval(&look).await?, true, "{selector} “{text}”");
        Ok(())
    }

    /// Unfolds a small window's menus or its composer, if a control is in there.
    pub(crate) async fn unfold(&self, selector: &str) -> Answer {
        let folded = format!(
            "document.querySelector({})?.closest('.menus, [data-menu=share], .language, .composer')",
            Value::from(selector)
        );
        let button = "it.parentElement.querySelector('.unfold[aria-expanded=false]')";
        self.eval(&format!(
            "void (it => it?.checkVisibility() === false && {button}?.click())({folded})"
        ))
        .await
        .map(drop)
    }

    /// Moves the pointer to an element and clicks whatever is there.
    pub async fn point_and_click(&self, selector: &str, text: &str) -> Answer {
        self.unfold(selector).await?;
        self.sees(selector, text).await?;
        self.eval(&format!("{}.scrollIntoView({{ block: 'nearest' }})", find(selector, text)))
            .await?;
        let [x, y] = self.middle_of(selector, text).await?;
        for (kind, button) in
            [("mouseMoved", "none"), ("mousePressed", "left"), ("mouseReleased", "left")]
        {
            let event = json!({ "type": kind, "x": x, "y": y, "button": button, "clickCount": 1 });
            self.cdp("Input.dispatchMouseEvent", event).await?;
        }
        self.drawn().await
    }

    /// Panics if the page says that it's playing, and neither the time nor a story moves on.
    pub async fn assert_no_freeze(&self) -> Answer {
        let position = "(it => [it.time_us, it.moment, document.querySelector('.story')?.dataset.step].join())(window.lab.state())";
        let before = self.eval(position).await?;
        let is_paused = "!!document.querySelector('.transport .steps, .page.reading') && !window.lab.state().playing";
        // your run waits while you look at Learn
        let is_hidden = "!!document.querySelector('.page.learning')";
        self.until(&format!("{is_paused} || {is_hidden} || {position} !== {before}")).await
    }

    /// Presses the browser's Reload button.
    pub async fn reload(&self) -> Answer {
        self.driver.refresh().await?;
        self.until(READY).await
    }
}
