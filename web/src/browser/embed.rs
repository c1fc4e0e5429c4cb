//! The page within another page. `#embed` in its address leaves only headline, cluster, prompt and
//! time, and in a lesson the current step's title, its question or its task, its picture, and the
//! buttons to continue.
//!
//! The outer page sends `{ etcdscope: { step: 3 } }`, `{ etcdscope: { seek: 120 } }` or
//! `{ etcdscope: { play: true } }`. It receives the reader's place:
//! `{ etcdscope: { lesson, step, steps, moment, last } }`.

use crate::browser::{device, dom};
use gloo_events::EventListener;
use js_sys::Reflect;
use model::state::{
    address::{self, EMBED},
    msg::{LessonMsg, Msg},
};
use wasm_bindgen::{JsCast, JsValue};
use yew::Callback;

/// Returns true if the address asks for the embedded page.
pub fn is_on() -> bool {
    address::has(&device::fragment(), EMBED)
}

/// Returns the link that opens the same state in its own window.
pub fn way_out() -> String {
    let fragment = device::fragment();
    let parts: Vec<&str> = fragment.split('&').filter(|part| *part != EMBED).collect();
    format!("#{}", parts.join("&"))
}

/// Reduces an embedded page to its essentials, and listens to the outer page.
pub fn listen(on: &Callback<Msg>) -> Option<EventListener> {
    if !is_on() {
        return None;
    }
    dom::mark_root("data-embed", Some(""));
    let on = on.clone();
    Some(EventListener::new(&dom::window(), "message", move |event| {
        let event = event.dyn_ref::<web_sys::MessageEvent>();
        if let Some(msg) = event.and_then(|event| wanted(&event.data())) {
            on.emit(msg);
        }
    }))
}

/// Reads a message from the outer page. Any page may send anything, so numbers out of range are ignored.
fn wanted(data: &JsValue) -> Option<Msg> {
    let request = Reflect::get(data, &NAME.into()).ok()?;
    let number = |name: &str| {
        let number = Reflect::get(&request, &name.into()).ok()?.as_f64()?;
        (number >= 0.0 && number < f64::from(u32::MAX)).then_some(number as u32)
    };
    if let Some(step) = number("step") {
        return Some(Msg::Lesson(LessonMsg::Posted(step.checked_sub(1)? as usize)));
    }
    if let Some(moment) = number("seek") {
        return Some(Msg::Seek(moment));
    }
    let play = Reflect::get(&request, &"play".into()).ok()?.as_bool()?;
    Some(if play { Msg::Play } else { Msg::Pause })
}

/// The reader's place.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct LessonPlace {
    /// The lesson's name, its step counted from 1, and its number of steps.
    pub lesson: Option<(String, usize, usize)>,
    pub moment: u32,
    pub last: u32,
}

/// Reports the reader's place to the outer page, if there is one.
pub fn post_place(place: &LessonPlace) {
    let mut fields = Vec::new();
    if let Some((lesson, step, steps)) = &place.lesson {
        fields.push(("lesson", lesson.into()));
        fields.extend([("step", (*step).into()), ("steps", (*steps).into())]);
    }
    fields.extend([("moment", place.moment.into()), ("last", place.last.into())]);
    dom::post_to_parent(&[(NAME, dom::object(&fields).into())]);
}

const NAME: &str = "etcdscope";
