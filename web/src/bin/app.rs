//! The program that the page runs. Its workers run it too.

use web::{
    app::{App, AppProps},
    browser::{dom, first_screen::EarlyInput, language, panic, render},
};

fn main() {
    if web_sys::window().is_none() {
        return web::browser::workers::serve();
    }
    panic::install();
    wasm_bindgen_futures::spawn_local(async {
        let words = language::first().await;
        if let Some(root) = dom::document().get_element_by_id("app") {
            let props = AppProps { words, early_input: EarlyInput::read() };
            root.set_text_content(None);
            yew::Renderer::<App>::with_root_and_props(root, props).render();
            // the saved first screen is gone, so the browser mustn't paint before the ring is there
            render::finish_then(|| ());
        }
    });
}
