//! The browser's storage and history, as the state uses them.

use super::{dom, intercept, language};
use engine::base::Text;
use gloo_events::EventListener;
use gloo_timers::callback::Timeout;
use model::state::{
    address::repair,
    msg::Msg,
    storage::device::{Device, Entry, NotStored, Shelf},
};
use std::cell::Cell;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::{JsFuture, spawn_local};
use web_sys::{Element, Storage};
use yew::Callback;

const RETRY_MS: u32 = 10_000;

thread_local! {
    /// Writes the address that the browser has refused last. Dropping it calls that off.
    static RETRY: Cell<Option<Timeout>> = const { Cell::new(None) };
}

/// The browser that the page runs in.
pub struct Browser;

impl Device for Browser {
    fn get(&self, shelf: Shelf, name: &str) -> Option<String> {
        storage(shelf)?.get_item(name).ok()?
    }

    fn set(&self, shelf: Shelf, name: &str, text: &str) -> Result<(), NotStored> {
        storage(shelf)
            .ok_or(NotStored::Forbidden)?
            .set_item(name, text)
            .map_err(|_| NotStored::Full)
    }

    fn remove(&self, shelf: Shelf, name: &str) {
        if let Some(storage) = storage(shelf) {
            let _ = storage.remove_item(name);
        }
    }

    fn names(&self, shelf: Shelf) -> Vec<String> {
        let Some(storage) = storage(shelf) else { return Vec::new() };
        (0..storage.length().unwrap_or(0)).filter_map(|at| storage.key(at).ok()?).collect()
    }

    fn ask_to_persist(&self) {
        // only a secure page has `navigator.storage`
        let get = |of: &JsValue, name: &str| js_sys::Reflect::get(of, &name.into()).ok();
        if let Some(manager) = get(&dom::window().navigator(), "storage")
            && let Some(persist) = get(&manager, "persist")
            && let Some(persist) = persist.dyn_ref::<js_sys::Function>()
            && let Ok(answer) = persist.call0(&manager)
        {
            // a refusal changes nothing, and mustn't be reported as an error
            let answer = JsFuture::from(js_sys::Promise::resolve(&answer));
            spawn_local(async { _ = answer.await });
        }
    }

    fn push_entry(&self, entry: Entry) {
        RETRY.take();
        if let Ok(history) = dom::window().history() {
            let _ = history.push_state_with_url(
                &JsValue::from(entry.visit),
                "",
                Some(&address(&entry.fragment)),
            );
        }
    }

    fn replace_entry(&self, entry: Entry) {
        let Ok(history) = dom::window().history() else { return };
        let (mark, address) = (JsValue::from(entry.visit), address(&entry.fragment));
        let replace = move || history.replace_state_with_url(&mark, "", Some(&address));

        // Safari refuses more than a hundred in ten seconds, and a dragged knob makes that many
        let is_refused = replace().is_err();
        RETRY.set(is_refused.then(|| Timeout::new(RETRY_MS, move || _ = replace())));
    }

    fn is_framed(&self) -> bool {
        dom::window().parent().ok().flatten().is_some_and(|parent| parent != dom::window())
    }

    fn has_live_cluster(&self) -> bool {
        dom::find("meta[name=live]").is_some()
    }

    fn date(&self) -> f64 {
        js_sys::Date::now()
    }

    fn translate(&self, text: &Text) -> String {
        language::SPOKEN.get().engine(text)
    }

    fn random(&self) -> u32 {
        getrandom::u32().unwrap_or_default()
    }
}

fn storage(shelf: Shelf) -> Option<Storage> {
    match shelf {
        Shelf::Lasting => dom::storage(),
        Shelf::Tab => dom::window().session_storage().ok()?,
    }
}

/// Returns the page's address with another fragment.
pub fn address(fragment: &str) -> String {
    let href = dom::window().location().href().unwrap_or_default();
    let page = href.split('#').next().unwrap_or_default();
    if fragment.is_empty() { page.into() } else { format!("{page}#{fragment}") }
}

/// Returns the fragment of the page's own address, without `#`.
pub fn fragment() -> String {
    repair::clean(&dom::window().location().hash().unwrap_or_default())
}

/// Returns the current entry of the history.
pub fn entry() -> Entry {
    let mark = dom::window().history().and_then(|history| history.state()).ok();
    Entry { fragment: fragment(), visit: mark.and_then(|mark| mark.as_f64()).map(|id| id as u32) }
}

/// Reports Back, Forward and new addresses. In a frame, the page's links to itself replace the entry, because a new one would be in
/// the host's history.
pub(super) fn listen(on: &Callback<Msg>) -> [EventListener; 2] {
    // An article finds its own place, and the browser would then scroll away from it.
    if let Ok(history) = dom::window().history() {
        let _ = history.set_scroll_restoration(web_sys::ScrollRestoration::Manual);
    }

    let on = on.clone();
    let moved = EventListener::new(&dom::window(), "popstate", move |_| {
        RETRY.take();
        on.emit(Msg::Navigate(entry()));
    });
    let clicked = intercept("click", |event| {
        let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
        let link = target.and_then(|target| target.closest("a[href^='#']:not([target])").ok()?);
        if let Some(href) = link.and_then(|link| link.get_attribute("href"))
            && Browser.is_framed()
            && !event.default_prevented()
        {
            event.prevent_default();
            let _ = dom::window().location().replace(&href);
        }
    });
    [moved, clicked]
}
