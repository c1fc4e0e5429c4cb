//! The movable upper edge of a part of the page. Visitors can drag it or move it with the arrow keys. A double click resets it.

use crate::{browser::dom, ui::translatable};

use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct SplitterProps {
    pub label: &'static str,
    /// A selector for the part whose size this edge changes.
    pub of: &'static str,
    /// The CSS property of the page's root element that holds the size, in CSS pixels.
    pub property: &'static str,
    pub least: i32,
    pub most: i32,
}

#[component]
pub fn Splitter(props: &SplitterProps) -> Html {
    let SplitterProps { label, of, property, least, most } = *props;
    let size = use_state(|| None::<i32>);
    let now = use_state_eq(|| least);
    let measured = now.clone();
    use_effect_with(*size, move |size| {
        dom::style_root(property, size.map(|size| format!("{size}px")).as_deref());
        measured.set(usual(of).unwrap_or(least));
    });
    let set = {
        let size = size.clone();
        move |to: i32| size.set(Some(to.clamp(least, most)))
    };
    let drag = {
        let set = set.clone();
        Callback::from(move |event: PointerEvent| {
            if event.buttons() & 1 == 1
                && let Some(to) = pointed(of, &event)
            {
                set(to);
            }
        })
    };
    let keys = {
        let before = *size;
        Callback::from(move |event: KeyboardEvent| {
            let now = before.or_else(|| usual(of)).unwrap_or(least);
            let next = match event.key().as_str() {
                "ArrowLeft" | "ArrowDown" => now - STEP,
                "ArrowRight" | "ArrowUp" => now + STEP,
                "Home" => least,
                "End" => most,
                _ => return,
            };
            event.prevent_default();
            event.stop_propagation();
            set(next);
        })
    };
    let forget = Callback::from(move |_: MouseEvent| size.set(None));
    translatable(html! {
        <div class="splitter" role="separator" tabindex="0" aria-orientation="horizontal" aria-label={label}
            title={label} aria-valuemin={least.to_string()} aria-valuemax={most.to_string()}
            aria-valuenow={now.to_string()} onpointerdown={capture} onpointermove={drag}
            onkeydown={keys} ondblclick={forget} />
    })
}

/// Captures the pointer, so that the edge follows it until the button is released.
fn capture(event: PointerEvent) {
    let _ =
        event.target_unchecked_into::<web_sys::Element>().set_pointer_capture(event.pointer_id());
}

/// Returns the current height of the part.
fn usual(of: &str) -> Option<i32> {
    Some(dom::find(of)?.client_height())
}

/// Returns the height that the part would have with its edge at the pointer.
fn pointed(of: &str, event: &PointerEvent) -> Option<i32> {
    Some(dom::find(of)?.get_bounding_client_rect().bottom() as i32 - event.client_y())
}

const STEP: i32 = 40;
