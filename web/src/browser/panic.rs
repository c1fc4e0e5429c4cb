//! Shows a message when the page breaks, because of a bug or a lack of memory. The message says what happened, offers the text of
//! the current run and reloads the page. It's written in advance and shown by `static/scripts/broke.js`, because the program itself may
//! not be able to run any more.

use crate::{VERSION, browser::dom};
use js_sys::{Function, Reflect};
use model::text::Words;
use wasm_bindgen::JsCast;
use web_sys::Element;

/// Installs a panic hook that shows the message. It also appears if the program ends in another way.
pub fn install() {
    // set it through Yew, which would otherwise replace our hook with its own
    yew::set_custom_panic_hook(Box::new(|info| {
        web_sys::console::error_1(&info.to_string().into());
        let show = Reflect::get(&dom::window(), &"showBroken".into());
        let show = show.ok().and_then(|show| show.dyn_into::<Function>().ok());
        let _ = show.map(|show| show.call1(&dom::window(), &info.to_string().into()));
    }));
}

/// Writes the message in this language.
pub fn speak(words: Words) {
    let report = dom::find("#broken textarea").and_then(|area| area.text_content());
    dom::all("#broken").iter().for_each(Element::remove);
    let _ = write(words, &report.unwrap_or_default());
}

/// Stores the text of the run that the message will offer.
pub fn remember(text: &str) {
    if let Some(area) = dom::find("#broken textarea") {
        area.set_text_content(Some(text));
    }
}

fn write(words: Words, run: &str) -> Option<()> {
    let page = &words.page;
    let (cover, card, row) =
        (element("div", "")?, element("div", "panic-card")?, element("div", "row")?);
    for (name, value) in [
        ("id", "broken"),
        ("hidden", ""),
        ("role", "alertdialog"),
        ("aria-label", page.panic_title),
    ] {
        cover.set_attribute(name, value).ok()?;
    }
    add_text(&card, "h2", "", page.panic_title)?;
    add_text(&card, "p", "", page.panic_lead)?;
    add_text(&card, "pre", "", &format!("etcdscope {VERSION}\n"))?;
    add_text(&card, "p", "of-run", page.panic_scenario)?;
    let area = add_text(&card, "textarea", "of-run", run)?;
    area.set_attribute("readonly", "").ok()?;
    area.set_attribute("aria-label", page.panic_scenario).ok()?;
    add_text(&row, "button", "copy of-run", page.panic_copy)?;
    add_text(&row, "button", "primary", page.panic_reload)?;
    dom::put(&card, row);
    dom::put(&cover, card);
    dom::document().body()?.append_child(&cover).ok().map(drop)
}

fn element(name: &str, class: &str) -> Option<Element> {
    let element = dom::document().create_element(name).ok()?;
    element.set_class_name(class);
    Some(element)
}

fn add_text(parent: &Element, name: &str, class: &str, text: &str) -> Option<Element> {
    let child = element(name, class)?;
    child.set_text_content(Some(text));
    dom::put(parent, child.clone());
    Some(child)
}
