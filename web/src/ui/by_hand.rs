//! A selected text for the visitor to copy.

use crate::{
    browser::focus::{self, When},
    ui::{translatable, use_element},
};
use wasm_bindgen::JsCast;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct ByHandProps {
    pub name: &'static str,
    pub url: String,
}

#[component]
pub fn ByHand(ByHandProps { name, url }: &ByHandProps) -> Html {
    let field = use_element(url.clone(), |field, _| {
        let field: web_sys::HtmlInputElement = field.unchecked_into();
        focus::request(".by-hand", When::Always);
        field.select();
    });
    translatable(
        html! { <input class="by-hand mono" ref={field} readonly=true aria-label={*name} value={url.clone()} /> },
    )
}
