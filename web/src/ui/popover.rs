//! A menu that opens next to any element, stays within the window, and is cut off by nothing.

use super::{
    icon,
    menu::{Group, keys, list, use_dismissal},
    set, translatable,
};
use crate::browser::{
    self, dom,
    focus::{self, When},
};
use web_sys::Element;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct PopoverProps {
    /// The selector of the element that it belongs to.
    pub anchor: String,
    /// What screen readers call it.
    pub label: String,
    /// What stands above the lines.
    #[prop_or_default]
    pub children: Html,
    pub groups: Vec<Group>,
    pub on_close: Callback<()>,
}

#[component]
pub fn Popover(props: &PopoverProps) -> Html {
    let PopoverProps { anchor, label, children, groups, on_close } = props;
    let whole = use_node_ref();
    use_effect_with((whole.clone(), anchor.clone()), |(whole, anchor)| {
        place(whole, anchor);
        focus::request(".popover [aria-pressed=true]", When::Always);
        focus::request(".popover button", When::Always);

        // unfolding a group makes it higher
        let popover = whole.clone();
        let anchor = anchor.clone();
        let observer = browser::watch(whole, move |_, _| place(&popover, &anchor));
        move || drop(observer)
    });

    let onfocusout = use_dismissal(&whole, anchor, on_close);
    let anchor = anchor.clone();
    let close = on_close.reform(move |()| {
        // after a click, Space must still play and pause
        if let Some(anchor) = dom::find(":focus-visible").and(dom::find_anchor(&anchor)) {
            focus::move_to_element(&anchor);
        }
    });
    translatable(html! {
        <div class="popover list" ref={whole} role="dialog" aria-label={label.clone()}
            onkeydown={keys(&close)} {onfocusout}>
            { children.clone() }
            { list(groups, &close) }
        </div>
    })
}

/// Puts a popover below its anchor, or else beside or above it. The anchor stays free if it can,
/// because the second half of a double click would otherwise choose a line.
fn place(popover: &NodeRef, anchor: &str) {
    let Some(popover) = popover.cast::<Element>() else { return };
    let Some((root, anchor)) = dom::find("html").zip(dom::find_anchor(anchor)) else { return };
    let anchor = anchor.get_bounding_client_rect();
    let size = popover.get_bounding_client_rect();
    let max_left = f64::from(root.client_width()) - size.width() - GAP_PX;
    let max_top = f64::from(root.client_height()) - size.height() - GAP_PX;

    let (left, top) = if anchor.bottom() + GAP_PX <= max_top {
        (anchor.left(), anchor.bottom() + GAP_PX)
    } else if anchor.right() + GAP_PX <= max_left {
        (anchor.right() + GAP_PX, anchor.top())
    } else if anchor.left() >= size.width() + 2.0 * GAP_PX {
        (anchor.left() - size.width() - GAP_PX, anchor.top())
    } else {
        (anchor.left(), anchor.top() - size.height() - GAP_PX)
    };
    let left = left.min(max_left).max(GAP_PX);
    let top = top.min(max_top).max(GAP_PX);
    let _ = popover.set_attribute("style", &format!("left: {left:.0}px; top: {top:.0}px"));
}

const GAP_PX: f64 = 6.0;

#[derive(Properties, PartialEq)]
pub struct PickerProps {
    /// A name that no other picker has.
    pub name: &'static str,
    pub label: &'static str,
    /// What is chosen now.
    pub value: String,
    #[prop_or_default]
    pub is_verbatim: bool,
    pub groups: Vec<Group>,
}

/// A button that shows a choice, and opens the list of the others.
#[component]
pub fn Picker(props: &PickerProps) -> Html {
    let PickerProps { name, label, value, is_verbatim, groups } = props;
    // the lines stay as they were when it opened, so that none moves away from under the pointer
    let opened = use_state(|| None::<Vec<Group>>);
    let toggle = set(&opened, opened.is_none().then(|| groups.clone()));
    translatable(html! {
        <>
            <button class="picker" data-picker={*name} title={*label} aria-haspopup="dialog"
                aria-expanded={opened.is_some().to_string()} onclick={toggle}>
                <span translate={is_verbatim.then_some("no")}>{ value }</span>{ icon::chevron() }
            </button>
            if let Some(groups) = &*opened {
                <Popover anchor={format!("[data-picker={name}]")} label={label.to_string()}
                    groups={groups.clone()} on_close={set(&opened, None)} />
            }
        </>
    })
}
