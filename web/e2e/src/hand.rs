//! Real presses and drags, with a mouse, a finger or the keys.

use crate::{Browser, browser::Answer, visitor::find};
use serde_json::json;

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Hand {
    Mouse,
    Finger,
    Keys,
}

/// Returns the selector of a thing on the stage.
pub fn thing(id: &str) -> String {
    format!(".middle [data-thing='{id}']")
}

impl Browser {
    /// Presses a control, which must be in sight.
    pub async fn tap(&self, hand: Hand, selector: &str, text: &str) -> Answer {
        self.unfold(selector).await?;
        if hand == Hand::Keys {
            self.tab_to(selector, text).await?;
            return self.press("Enter").await;
        }
        let at = self.resting_place(selector, text).await?;
        if hand == Hand::Mouse {
            let hover = json!({ "type": "mouseMoved", "x": at[0], "y": at[1] });
            self.cdp("Input.dispatchMouseEvent", hover).await?;
        }
        self.hold(hand, &[at]).await?;
        self.let_go(hand, at).await
    }

    /// Clicks twice. The events carry their count, so it's a double click on a busy machine too.
    pub async fn double_click(&self, selector: &str) -> Answer {
        let [x, y] = self.resting_place(selector, "").await?;
        for count in [1, 2] {
            for kind in ["mousePressed", "mouseReleased"] {
                let event =
                    json!({ "type": kind, "x": x, "y": y, "button": "left", "clickCount": count });
                self.cdp("Input.dispatchMouseEvent", event).await?;
            }
            self.drawn().await?;
        }
        Ok(())
    }

    /// Presses Tab or Shift+Tab until a control has the focus.
    pub async fn tab_to(&self, selector: &str, text: &str) -> Answer {
        self.resting_place(selector, text).await?;
        let order =
            format!("document.activeElement.compareDocumentPosition({})", find(selector, text));
        for _ in 0..150 {
            match self.eval(&order).await?.as_u64() {
                Some(0) => return Ok(()),
                Some(PRECEDING) => self.press_without_waiting("Shift+Tab").await?,
                _ => self.press_without_waiting("Tab").await?,
            }
        }
        panic!("Tab doesn't reach {selector} “{text}”");
    }

    /// Returns the middle of an element once it has stopped moving.
    pub async fn resting_place(&self, selector: &str, text: &str) -> Answer<[i64; 2]> {
        let mut before = self.middle_of(selector, text).await?;
        loop {
            let now = self.middle_of(selector, text).await?;
            if std::mem::replace(&mut before, now) == now {
                return Ok(now);
            }
        }
    }

    /// Drags one thing of the stage to another.
    pub async fn drag(&self, hand: Hand, from: &str, to: &str) -> Answer {
        let from = self.resting_place(&thing(from), "").await?;
        let to = self.resting_place(&thing(to), "").await?;
        self.hold(hand, &[from, to]).await?;
        self.let_go(hand, to).await
    }

    /// Presses at the first place, and moves through the others.
    pub async fn hold(&self, hand: Hand, way: &[[i64; 2]]) -> Answer {
        self.pointer(hand, ["mousePressed", "touchStart"], way[0]).await?;
        for at in &way[1..] {
            self.pointer(hand, ["mouseMoved", "touchMove"], *at).await?;
            self.drawn().await?;
        }
        Ok(())
    }

    pub async fn let_go(&self, hand: Hand, at: [i64; 2]) -> Answer {
        self.pointer(hand, ["mouseReleased", "touchEnd"], at).await?;
        self.drawn().await
    }

    /// Presses and releases the mouse, without waiting for the page.
    pub async fn click_without_waiting(&self, at: [i64; 2]) -> Answer {
        self.hold(Hand::Mouse, &[at]).await?;
        self.pointer(Hand::Mouse, ["mouseReleased", "touchEnd"], at).await
    }

    async fn pointer(&self, hand: Hand, [mouse, touch]: [&str; 2], [x, y]: [i64; 2]) -> Answer {
        let (method, event) = if hand == Hand::Finger {
            (
                "Input.dispatchTouchEvent",
                json!({ "type": touch, "touchPoints": [{ "x": x, "y": y }] }),
            )
        } else {
            (
                "Input.dispatchMouseEvent",
                json!({ "type": mouse, "x": x, "y": y, "button": "left", "clickCount": 1 }),
            )
        };
        self.cdp(method, event).await.map(drop)
    }
}

/// `Node.DOCUMENT_POSITION_PRECEDING`
const PRECEDING: u64 = 2;
