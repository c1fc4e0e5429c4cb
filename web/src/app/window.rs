//! What has to be done within an event of the window. A message would come too late, because Yew may be waiting for a timer.

use crate::{
    browser::{dom, language},
    views::lesson::handout::Handout,
};
use gloo_events::EventListener;
use model::state::State;
use std::{cell::RefCell, rc::Rc};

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
        listen("beforeprint", |state| _ = add_handout(state)),
        listen("afterprint", |_| remove_handout()),
    ]
}

/// Lets the browser print the whole of an open lesson instead of the page.
fn add_handout(state: &State) -> Option<()> {
    remove_handout();
    let reading = state.guide.reading().filter(|it| !it.is_looked_up() && !state.is_embedded)?;
    let handout =
        Handout { words: language::known(state.language)?, reading, extra: &|_| String::new() };
    let sheet = dom::document().create_element("div").ok()?;
    sheet.set_class_name("printed handout");
    sheet.set_inner_html(&handout.html());
    dom::find("#app")?.before_with_node_1(&sheet).ok()
}

fn remove_handout() {
    dom::all(".handout").iter().for_each(web_sys::Element::remove);
}
