//! Loads texts when they're needed. They're files next to the page, or part of it if the page is a single file.
//!
//! After a new deployment, the files next to an open page belong to another build. So the page has the checksum of each, and
//! uses no file with another one.

use crate::browser::dom;
use engine::base::hash::sum::fnv1a;
use std::cell::Cell;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Returns the text of the file `name.end`, or `None` if it can't be loaded.
pub async fn text(name: &str, end: &str) -> Option<String> {
    match inside(name) {
        Some(text) => Some(text),
        None => checked(name, fetched(&address(name, end), None).await.ok()?),
    }
}

/// Does the same as [`text`], but the page stands still until the text is there.
pub fn text_now(name: &str, end: &str) -> Option<String> {
    inside(name).or_else(|| {
        let request = web_sys::XmlHttpRequest::new().ok()?;
        request.open_with_async("GET", &address(name, end), false).ok()?;
        request.send().ok()?;
        checked(name, request.response_text().ok()?.filter(|_| request.status() == Ok(200))?)
    })
}

/// Returns true if a file of another build has arrived.
pub fn is_outdated() -> bool {
    IS_OUTDATED.get()
}

thread_local!(static IS_OUTDATED: Cell<bool> = const { Cell::new(false) });

fn inside(name: &str) -> Option<String> {
    dom::find(&format!("#{name}"))?.text_content()
}

/// The checksum of a file of this build; `cargo xtask hook` writes it.
fn sum(name: &str) -> Option<String> {
    dom::find(&format!("meta[name=sum-{name}]"))?.get_attribute("content")
}

fn checked(name: &str, text: String) -> Option<String> {
    let is_ours = sum(name).is_none_or(|sum| sum == fnv1a(text.as_bytes()).to_string());
    IS_OUTDATED.set(is_outdated() || !is_ours);
    is_ours.then_some(text)
}

fn address(name: &str, end: &str) -> String {
    // the checksum in the address keeps the browser from using an older file
    format!("{name}.{end}?{}", sum(name).unwrap_or_default())
}

/// Gets the text at an address beside the page, or posts a body there.
///
/// # Errors
/// The text of an answer that refuses, or the browser's reason.
pub async fn fetched(address: &str, body: Option<&str>) -> Result<String, String> {
    let options = web_sys::RequestInit::new();
    if let Some(body) = body {
        options.set_method("POST");
        options.set_body(&body.into());
    }
    let why = |error: JsValue| String::from(error.unchecked_into::<js_sys::Object>().to_string());
    let answer = JsFuture::from(dom::window().fetch_with_str_and_init(address, &options));
    let answer: web_sys::Response = answer.await.map_err(why)?.unchecked_into();
    let text = JsFuture::from(answer.text().map_err(why)?).await.map_err(why)?;
    let text = text.as_string().unwrap_or_default();
    if answer.ok() { Ok(text) } else { Err(text) }
}
