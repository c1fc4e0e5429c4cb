//! Keeps the visitor from meeting a page that's half drawn.
//!
//! After 16 ms of work, Yew leaves the rest to a timer: messages, new properties and effects. A
//! browser prefers input to timers. So on a slow machine, the next click would find a button that
//! still sends its old message, and the next key a dialog that isn't open yet.

use super::{dom, size};
use gloo_events::{EventListener, EventListenerOptions, EventListenerPhase};
use js_sys::Promise;
use std::{
    pin::pin,
    task::{Context, Waker},
};
use wasm_bindgen_futures::{JsFuture, spawn_local};

/// The events with which a visitor does something.
const INPUT_EVENTS: [&str; 6] = ["keydown", "input", "paste", "pointerdown", "pointerup", "click"];

/// Does all the work that Yew has put off, and then calls `then`. That happens as soon as the
/// running script has ended, which may be Yew itself, and before any other event.
pub fn finish_then(then: fn()) {
    spawn_local(async move {
        finish();
        then();
    });
}

/// Does that work at once. Yew mustn't be running, and the page's state mustn't be borrowed.
pub fn finish() {
    // The first poll does the work. The rest of this future would only wait for Yew's timer.
    let _ = pin!(yew::scheduler::flush()).poll(&mut Context::from_waker(Waker::noop()));
}

/// Finishes drawing when an event of the visitor passes the window, on its way in or out.
pub(super) fn finish_at_input(phase: EventListenerPhase) -> Vec<EventListener> {
    let options = EventListenerOptions { phase, passive: true };
    let listen = |name| {
        EventListener::new_with_options(&dom::window(), name, options, |_| finish_then(|| ()))
    };
    INPUT_EVENTS.map(listen).into()
}

/// Waits until the page shows its state, with its effects, its focus and its sizes. Movements may
/// still be playing.
pub(super) async fn drawn() {
    finish();

    // a hidden page gets no frames
    while !dom::document().hidden() {
        let before = size::changes();
        end_of_frame().await;
        finish();
        if size::changes() == before {
            break;
        }
    }
}

/// Waits until the browser has laid out and painted its next frame.
async fn end_of_frame() {
    let frame = Promise::new(&mut |done, _| _ = dom::window().request_animation_frame(&done));
    let _ = JsFuture::from(frame).await;

    let task = Promise::new(&mut |done, _| _ = dom::window().set_timeout_with_callback(&done));
    let _ = JsFuture::from(task).await;
}
