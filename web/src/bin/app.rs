//! The program that the page runs. Its workers run it too.

use std::rc::Rc;
use web::{
    app::{App, AppProps},
    browser::{
        self, dom,
        first_screen::EarlyInput,
        language, panic, render,
        saved_article::{self, EarlyReading},
    },
};

fn main() {
    if web_sys::window().is_none() {
        return web::browser::workers::serve();
    }
    panic::install();
    wasm_bindgen_futures::spawn_local(async {
        let words = language::first().await;
        // a saved article stays until the program can show the same
        let course =
            if saved_article::is_shown() { browser::lessons(words.code()).await } else { None };

        if let Some(root) = dom::document().get_element_by_id("app") {
            let props = AppProps {
                words,
                early_input: EarlyInput::read(),
                early_reading: EarlyReading::read(),
                course: course.map(Rc::new),
            };
            root.set_text_content(None);
            dom::mark_root("data-article", None);
            yew::Renderer::<App>::with_root_and_props(root, props).render();
            // the saved first screen is gone, so the browser mustn't paint before the ring is there
            render::finish_then(|| ());
        }
    });
}
