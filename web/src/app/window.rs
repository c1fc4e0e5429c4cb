//! What has to be done within an event of the window. A message would come too late, because Yew may be waiting for a timer.

use crate::{
    browser::{dom, language, render},
    views::lesson::article::paper::{Paper, PaperProps},
};
use gloo_events::EventListener;
use model::state::{State, msg::Msg};
use std::{
    cell::{Cell, RefCell},
    rc::Rc,
};
use wasm_bindgen::JsValue;
use web_sys::Element;
use yew::{AppHandle, Callback, Renderer};

pub(super) fn listen(state: &Rc<RefCell<State>>) -> [EventListener; 4] {
    let listen = |name: &'static str, handle: fn(&mut State)| {
        let state = state.clone();
        EventListener::new(&dom::window(), name, move |_| {
            if let Ok(mut state) = state.try_borrow_mut() {
                handle(&mut state);
            }
        })
    };
    let printed = state.clone();
    [
        listen("pagehide", State::save),
        // a phone may drop a hidden page without notice
        listen("visibilitychange", State::save),
        EventListener::new(&dom::window(), "beforeprint", move |_| add_lesson(&printed)),
        listen("afterprint", |_| remove_printed()),
    ]
}

pub(super) fn on_resize(on: &Callback<Msg>) -> EventListener {
    let on = on.clone();
    EventListener::new(&dom::window(), "resize", move |_| on.emit(Msg::ResizeWindow))
}

thread_local! {
    static PRINTED_LESSON: Cell<Option<AppHandle<Paper>>> = const { Cell::new(None) };
}

/// Lets the browser print the whole of an open lesson instead of the page.
fn add_lesson(state: &RefCell<State>) {
    let props = state.try_borrow_mut().ok().and_then(|state| {
        PaperProps::of_open_lesson(language::known(state.stage.ui.language)?, &state)
    });
    if let Some(props) = props
        && dom::find("body > .slides").is_none()
        && let Ok(sheet) = print_instead("printed handout")
    {
        PRINTED_LESSON.set(Some(Renderer::<Paper>::with_root_and_props(sheet, props).render()));
        // if a button has asked for it, the browser prints before that script ends
        render::finish();
    }
}

/// Returns an element that takes the page's place for the next print.
pub(super) fn print_instead(class: &str) -> Result<Element, JsValue> {
    remove_printed();
    let sheet = dom::document().create_element("div")?;
    sheet.set_class_name(class);
    dom::find("#app").ok_or(JsValue::NULL)?.before_with_node_1(&sheet)?;
    Ok(sheet)
}

fn remove_printed() {
    if let Some(lesson) = PRINTED_LESSON.take() {
        lesson.destroy();
    }
    dom::all(".handout, body > .slides").iter().for_each(Element::remove);
}
