//! Loads texts when they're needed. They're files next to the page, or part of it if the page is a single file.

use crate::{VERSION, dom};
use wasm_bindgen::{JsCast, JsValue};
use wasm_bindgen_futures::JsFuture;

/// Returns the text of the file `name.end`, or `None` if it can't be loaded.
pub async fn text(name: &str, end: &str) -> Option<String> {
    match inside(name) {
        Some(text) => Some(text),
        None => fetched(&address(name, end)).await.ok(),
    }
}

/// Does the same as [`text`], but the page stands still until the text is there.
#[cfg(target_arch = "wasm32")]
pub fn text_now(name: &str, end: &str) -> Option<String> {
    inside(name).or_else(|| {
        let request = web_sys::XmlHttpRequest::new().ok()?;
        request.open_with_async("GET", &address(name, end), false).ok()?;
        request.send().ok()?;
        request.response_text().ok()?.filter(|_| request.status() == Ok(200))
    })
}

fn inside(name: &str) -> Option<String> {
    dom::find(&format!("#{name}"))?.text_content()
}

fn address(name: &str, end: &str) -> String {
    // the version in the address keeps the browser from using an older file
    let page: String = VERSION.chars().filter(char::is_ascii_alphanumeric).collect();
    format!("{name}.{end}?{page}")
}

async fn fetched(address: &str) -> Result<String, JsValue> {
    let answer = JsFuture::from(dom::window().fetch_with_str(address)).await?;
    let answer: web_sys::Response = answer.dyn_into()?;
    if !answer.ok() {
        return Err(answer.status().into());
    }
    JsFuture::from(answer.text()?).await?.as_string().ok_or(JsValue::NULL)
}
