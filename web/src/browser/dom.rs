//! Small helpers for the browser's own interfaces.

use gloo_events::EventListener;
use std::{cell::Cell, fmt::Display, rc::Rc};
use wasm_bindgen::{JsCast, JsValue, prelude::Closure};
use web_sys::{Document, Element, HtmlElement, Storage, Window};

/// False while the build draws the saved articles. What a view asks about its browser then gets the usual answer.
pub const HAS_WINDOW: bool = cfg!(target_arch = "wasm32");

pub fn window() -> Window {
    web_sys::window().expect("the page runs in a window")
}

pub fn document() -> Document {
    window().document().expect("a window has a document")
}

/// Returns true if the files that ship with the page are next to it. The single file may be alone.
pub fn has_folder() -> bool {
    HAS_WINDOW && find("script[data-wasm]").is_some()
}

/// Returns true if the printed lessons are next to the page. Only a release build draws them.
pub fn has_handouts() -> bool {
    has_folder() && find("meta[name='handouts']").is_some()
}

/// Returns the milliseconds since the page was opened.
pub fn clock_ms() -> f64 {
    if HAS_WINDOW { window().performance().map_or(0.0, |it| it.now()) } else { 0.0 }
}

/// Calls back when the page is hidden or shown again.
pub fn on_visibility(call: impl Fn() + 'static) -> EventListener {
    EventListener::new(&window(), "visibilitychange", move |_| call())
}

/// Creates an SVG element.
pub fn svg(name: &'static str) -> Element {
    document().create_element_ns(Some("http://www.w3.org/2000/svg"), name).expect("a valid name")
}

/// Creates a JavaScript object with these fields.
pub fn object(fields: &[(&str, JsValue)]) -> js_sys::Object {
    let object = js_sys::Object::new();
    for (name, value) in fields {
        let _ = js_sys::Reflect::set(&object, &(*name).into(), value);
    }
    object
}

/// Sends an object to the page around this one, if this page is in a frame.
pub fn post_to_parent(fields: &[(&str, JsValue)]) {
    if let Some(parent) = parent() {
        let _ = parent.post_message(&object(fields), "*");
    }
}

/// Returns the window around this one, if the page is in a frame.
pub fn parent() -> Option<web_sys::Window> {
    window().parent().ok().flatten().filter(|parent| *parent != window())
}

/// Puts one element into another.
pub fn put(parent: &Element, child: Element) {
    let _ = parent.append_child(&child);
}

/// Returns true if a media query matches, such as `(prefers-reduced-motion: reduce)`.
pub fn media(query: &str) -> bool {
    HAS_WINDOW && window().match_media(query).ok().flatten().is_some_and(|list| list.matches())
}

/// The browser's storage for this page. It may be unavailable in private windows and in frames.
pub fn storage() -> Option<Storage> {
    window().local_storage().ok().flatten()
}

/// Returns what was stored under this name.
pub fn stored(name: &str) -> Option<String> {
    storage()?.get_item(name).ok()?
}

/// Stores a text for the next visit, if the browser allows it.
pub fn store(name: &str, text: &str) {
    let _ = storage().map(|storage| storage.set_item(name, text));
}

/// Sets or removes an attribute of the page's root element.
pub fn mark_root(name: &str, value: Option<&str>) {
    let Some(root) = document().document_element() else { return };
    let _ = match value {
        Some(value) => root.set_attribute(name, value),
        None => root.remove_attribute(name),
    };
}

/// Sets or removes a CSS property of the page's root element.
pub fn style_root(name: &str, value: Option<&str>) {
    let root = document().document_element().and_then(|root| root.dyn_into::<HtmlElement>().ok());
    let Some(style) = root.map(|root| root.style()) else { return };
    let _ = match value {
        Some(value) => style.set_property(name, value),
        None => style.remove_property(name).map(|_| ()),
    };
}

/// Returns the first element that matches a selector.
pub fn find(selector: &str) -> Option<Element> {
    document().query_selector(selector).ok().flatten()
}

/// The same for what a menu belongs to. Each figure of an article may have such an element, and the one in use comes first.
pub fn find_anchor(selector: &str) -> Option<Element> {
    find(&format!(".in-use {selector}")).or_else(|| find(selector))
}

/// Returns all elements that match a selector.
pub fn all(selector: &str) -> Vec<Element> {
    let Ok(found) = document().query_selector_all(selector) else { return Vec::new() };
    (0..found.length()).filter_map(|at| found.item(at)?.dyn_into().ok()).collect()
}

/// Returns how many CSS pixels one unit of a scene takes. That's `--px` in the styles, which grows
/// with the page's type.
pub fn scale() -> f64 {
    let root = document().document_element();
    let style = root.and_then(|root| window().get_computed_style(&root).ok()?);
    let size = style.and_then(|style| style.get_property_value("font-size").ok());
    let pixels = size.and_then(|size| size.trim_end_matches("px").parse().ok());
    pixels.unwrap_or(UNITS_PER_REM) / UNITS_PER_REM
}

const UNITS_PER_REM: f64 = 14.0;

/// Returns the style of an element whose size is given in the units of a scene.
pub fn scaled_size(width: impl Display, height: impl Display) -> String {
    format!("width: calc({width} * var(--px)); height: calc({height} * var(--px))")
}

/// Returns true if a part of an element is within the window's height.
pub fn is_in_sight(element: &Element) -> bool {
    let rect = element.get_bounding_client_rect();
    let height = document().document_element().map_or(0, |root| root.client_height());
    rect.bottom() > 0.0 && rect.top() < f64::from(height)
}

/// Scrolls as little as it takes to show an element, or its beginning if it's too high. Unlike
/// `scrollIntoView`, this leaves the page around a frame alone.
pub fn reveal(element: &Element) {
    let parents = std::iter::successors(element.parent_element(), |it| it.parent_element());
    for parent in parents.filter(|it| it.scroll_height() > it.client_height()) {
        let inner = element.get_bounding_client_rect();
        let top = parent.get_bounding_client_rect().top().max(0.0);
        let below = (inner.bottom() - top - f64::from(parent.client_height())).max(0.0);
        parent.scroll_by_with_x_and_y(0.0, below.ceil().min(inner.top() - top));
    }
}

/// Saves a text as a file of this MIME type.
pub fn save(name: &str, text: &str, mime: &str) -> Option<()> {
    save_parts(name, &js_sys::Array::of1(&text.into()), mime)
}

/// Saves bytes as a file of this MIME type.
pub fn save_bytes(name: &str, bytes: &[u8], mime: &str) -> Option<()> {
    save_parts(name, &js_sys::Array::of1(&js_sys::Uint8Array::from(bytes)), mime)
}

fn save_parts(name: &str, parts: &js_sys::Array, mime: &str) -> Option<()> {
    let options = web_sys::BlobPropertyBag::new();
    options.set_type(mime);
    let blob = web_sys::Blob::new_with_buffer_source_sequence_and_options(parts, &options).ok()?;
    let url = web_sys::Url::create_object_url_with_blob(&blob).ok()?;
    download(name, &url)?;
    web_sys::Url::revoke_object_url(&url).ok()
}

/// Lets the browser save what a URL holds as a file of this name.
pub fn download(name: &str, url: &str) -> Option<()> {
    let link: web_sys::HtmlAnchorElement = document().create_element("a").ok()?.unchecked_into();
    link.set_href(url);
    link.set_download(name);
    link.click();
    Some(())
}

/// Copies a text to the clipboard and reports whether that worked. The browser may refuse in a frame without permission, or if
/// the page isn't in front.
pub fn copy(text: &str, on: impl FnOnce(bool) + 'static) {
    let navigator = window().navigator();
    let clipboard = js_sys::Reflect::get(&navigator, &"clipboard".into());
    if !clipboard.is_ok_and(|clipboard| clipboard.is_object()) {
        return on(false);
    }
    let copied = navigator.clipboard().write_text(text);
    let on = Rc::new(Cell::new(Some(on)));
    let callback = |done: bool| {
        let on = on.clone();
        Closure::once_into_js(move |_: JsValue| on.take().into_iter().for_each(|on| on(done)))
    };
    let then = js_sys::Reflect::get(&copied, &"then".into());
    if let Some(then) = then.ok().and_then(|then| then.dyn_into::<js_sys::Function>().ok()) {
        let _ = then.call2(&copied, &callback(true), &callback(false));
    }
}
