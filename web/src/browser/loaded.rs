//! Loads files when they're needed. They're next to the page, or part of it if the page is a single file.
//!
//! After a new deployment, the files next to an open page belong to another build. So the page has the checksum of each, and
//! uses no file with another one.

use crate::browser::dom;
use engine::base::{encoding::base64, hash::sha256::sha256};
use std::cell::Cell;
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Returns a file, or `None` if it can't be loaded.
pub async fn bytes(name: &str) -> Option<Vec<u8>> {
    if let Some(bytes) = inside(name) {
        return Some(bytes);
    }
    let answer = JsFuture::from(dom::window().fetch_with_str(&address(name))).await.ok()?;
    let answer = answer.dyn_into().ok().filter(web_sys::Response::ok)?;
    let buffer = JsFuture::from(answer.array_buffer().ok()?).await.ok()?;
    checked(name, js_sys::Uint8Array::new(&buffer).to_vec())
}

/// Does the same as [`bytes`] for a text.
pub async fn text(name: &str) -> Option<String> {
    String::from_utf8(bytes(name).await?).ok()
}

/// Does the same as [`bytes`], but the page stands still until the file is there.
pub fn bytes_now(name: &str) -> Option<Vec<u8>> {
    inside(name).or_else(|| kept(name)).or_else(|| {
        let request = web_sys::XmlHttpRequest::new().ok()?;
        request.open_with_async("GET", &address(name), false).ok()?;
        // Such a request only returns text. With this charset, each character's low byte is one byte of the file.
        request.override_mime_type("text/plain; charset=x-user-defined").ok()?;
        request.send().ok()?;
        let text = request.response_text().ok()?.filter(|_| request.status() == Ok(200))?;
        checked(name, text.chars().map(|sign| sign as u8).collect())
    })
}

/// Returns true if a file of another build has arrived.
pub fn is_outdated() -> bool {
    IS_OUTDATED.get()
}

thread_local!(static IS_OUTDATED: Cell<bool> = const { Cell::new(false) });

/// Returns a file that the single file carries, in base64.
fn inside(name: &str) -> Option<Vec<u8>> {
    let code = dom::find(&format!("script[data-file='{name}']"))?.text_content()?;
    base64::STANDARD.decode(&code).ok()
}

/// Returns a file that `static/scripts/boot.js` has taken from the service worker.
fn kept(name: &str) -> Option<Vec<u8>> {
    let files = js_sys::Reflect::get(&dom::window(), &"keptFiles".into()).ok()?;
    let file = js_sys::Reflect::get(&files, &address(name).into()).ok()?;
    Some(file.dyn_ref::<js_sys::Uint8Array>()?.to_vec())
}

/// The checksum of a file of this build; `cargo xtask hook` writes it.
fn sum(name: &str) -> Option<String> {
    dom::find(&format!("meta[name='sum-{name}']"))?.get_attribute("content")
}

fn checked(name: &str, bytes: Vec<u8>) -> Option<Vec<u8>> {
    let is_ours = sum(name).is_none_or(|sum| sum == base64::URL.encode(&sha256(&bytes)));
    IS_OUTDATED.set(is_outdated() || !is_ours);
    is_ours.then_some(bytes)
}

/// Returns a file's address. The checksum in it keeps the browser from using an older file.
pub fn address(name: &str) -> String {
    format!("{name}?{}", sum(name).unwrap_or_default())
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
