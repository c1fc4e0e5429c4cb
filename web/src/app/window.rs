//! What has to be done within an event of the window. A message would come too late, because Yew may be waiting for a timer.

use crate::{
    browser::{dom, language},
    views::lesson::handout::Handout,
};
use gloo_events::EventListener;
use model::state::State;
use std::{cell::RefCell, rc::Rc};
use wasm_bindgen::JsValue;

pub(super) fn listen(state: &Rc<RefCell<State>>) -> [EventListener; 4] {
    let listen = |name: &'static str, handle: fn(&mut State)| {
        let state = state.clone();
        EventListener::new(&dom::window(), name, move |_| {
            if let Ok(mut state) = state.try_borrow_mut() {
                handle(&mut state);
            }
        })
    };
    [
        listen("pagehide", State::save),
        // a phone may drop a hidden page without notice
        listen("visibilitychange", State::save),
        listen("beforeprint", |state| add_handout(state)),
        listen("afterprint", |_| remove_printed()),
    ]
}

/// Lets the browser print the whole of an open lesson instead of the page.
fn add_handout(state: &State) {
    if let Some(session) = state.lesson_session().filter(|it| !it.is_looked_up())
        && let Some(words) = language::known(state.language)
        && !state.is_embedded
        && dom::find("body > .slides").is_none()
    {
        let handout = Handout { words, session, around_figure: &|_, figure| figure };
        _ = print_instead("printed handout", &handout.html());
    }
}

/// Puts this HTML in the page's place for the next print.
pub(super) fn print_instead(class: &str, html: &str) -> Result<(), JsValue> {
    remove_printed();
    let sheet = dom::document().create_element("div")?;
    sheet.set_class_name(class);
    sheet.set_inner_html(html);
    dom::find("#app").ok_or(JsValue::NULL)?.before_with_node_1(&sheet)
}

fn remove_printed() {
    dom::all(".handout, body > .slides").iter().for_each(web_sys::Element::remove);
}
