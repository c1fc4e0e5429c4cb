//! A dialog over the page. The browser's own `dialog` element keeps the focus inside and closes on Escape.

use crate::{
    browser::focus::{self, When},
    ui::{icon, translatable},
};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct DialogProps {
    pub title: &'static str,
    pub close: &'static str,
    pub on_close: Callback<()>,
    pub children: Html,
}

#[component]
pub fn Dialog(props: &DialogProps) -> Html {
    let whole = use_node_ref();
    use_effect_with(whole.clone(), |whole| {
        let dialog = whole.cast::<web_sys::HtmlDialogElement>();
        if let Some(dialog) = &dialog {
            let _ = dialog.show_modal();
            // the browser would focus the close button, and the first key that's typed would press it
            focus::request("dialog[open] .seek", When::Always);
            focus::request("dialog[open] .dialog-body", When::Always);
        }
        // close the dialog instead of only removing it, so that the browser restores the focus
        move || dialog.into_iter().for_each(|dialog| dialog.close())
    });
    let oncancel = props.on_close.reform(|event: Event| event.prevent_default());
    let onclick = props.on_close.reform(|_: MouseEvent| ());
    translatable(html! {
        <dialog ref={whole} class="dialog" aria-label={props.title} {oncancel}>
            <header>
                <h2>{ props.title }</h2>
                { icon::button(props.close, icon::cross(), onclick) }
            </header>
            <div class="dialog-body" tabindex="-1">{ props.children.clone() }</div>
        </dialog>
    })
}
