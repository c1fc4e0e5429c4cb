//! A button that opens a short list. It's built on `details`, so it opens, closes and supports the Tab key without a script.

use crate::{browser::dom, ui::translatable};
use wasm_bindgen::JsCast;
use yew::prelude::*;

/// Menu lines that belong together, with an optional title above them.
#[derive(Clone, PartialEq)]
pub struct Group {
    pub title: Option<&'static str>,
    pub items: Vec<Item>,
}

impl Group {
    /// A group without a title.
    pub fn new(items: Vec<Item>) -> Group {
        Group { title: None, items }
    }
}

/// One line of a menu.
#[derive(Clone, PartialEq)]
pub struct Item {
    pub label: String,
    /// Small print next to the label, such as the command that the line runs.
    pub hint: String,
    pub chosen: bool,
    /// The language of the label, if it isn't the page's.
    pub lang: Option<&'static str>,
    pub on: Callback<()>,
}

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    pub label: String,
    #[prop_or_default]
    pub icon: Html,
    /// The label is only for screen readers.
    #[prop_or_default]
    pub bare: bool,
    /// The list is aligned with the button's right edge.
    #[prop_or_default]
    pub right: bool,
    pub groups: Vec<Group>,
    /// A sentence beside each of the first lines.
    #[prop_or_default]
    pub notes: Vec<Html>,
    /// Reports whether the list is open.
    #[prop_or_default]
    pub on_toggle: Callback<bool>,
}

#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let whole = use_node_ref();
    let close = {
        let whole = whole.clone();
        Callback::from(move |()| shut(&whole))
    };
    let mut notes = props.notes.iter().cloned();
    let mut line = |item: &Item| {
        let (on, close) = (item.on.clone(), close.clone());
        let onclick = Callback::from(move |_| {
            close.emit(());
            on.emit(());
        });
        html! {
            <li key={item.label.clone()}>
                <button {onclick} aria-pressed={item.chosen.to_string()}>
                    <span lang={item.lang} translate={item.lang.map(|_| "no")}>{ &item.label }</span>
                    if !item.hint.is_empty() { <code translate="no">{ &item.hint }</code> }
                    { notes.next() }
                </button>
            </li>
        }
    };
    let groups = props.groups.iter().filter(|group| !group.items.is_empty()).map(|group| {
        let title = group.title.map(|title| html! { <li class="group-name">{ title }</li> });
        html! { <ul>{ title }{ for group.items.iter().map(&mut line) }</ul> }
    });
    let onkeydown = keys(close.clone());
    use_closed_from_elsewhere(&whole);
    let onfocusout = {
        let whole = whole.clone();
        Callback::from(move |event: FocusEvent| {
            let Some(whole) = whole.cast::<web_sys::Element>() else { return };
            let to = event.related_target().and_then(|to| to.dyn_into::<web_sys::Node>().ok());
            if to.is_some_and(|to| !whole.contains(Some(&to))) {
                let _ = whole.remove_attribute("open");
            }
        })
    };
    let ontoggle = props.on_toggle.reform(|event: Event| {
        let is_open = event.target_unchecked_into::<web_sys::Element>().has_attribute("open");
        if is_open {
            dom::focus("details[open] > .list button");
        }
        is_open
    });
    translatable(html! {
        <details class={classes!("menu", props.right.then_some("right"))} ref={whole} {onkeydown}
            {onfocusout} {ontoggle}>
            <summary class="pill" aria-label={props.label.clone()} title={props.label.clone()}>
                { props.icon.clone() }
                if !props.bare {
                    <span class="word">{ &props.label }</span>
                    { super::icon::chevron() }
                }
            </summary>
            <div class="list">{ for groups }</div>
        </details>
    })
}

fn keys(close: Callback<()>) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let step = match event.key().as_str() {
            "Escape" if dom::find("details[open] > .list").is_some() => {
                event.stop_propagation();
                return close.emit(());
            }
            "ArrowDown" => 1,
            "ArrowUp" => -1,
            _ => return,
        };
        event.prevent_default();
        walk(&event, step);
    })
}

/// Closes the menu when the visitor clicks anywhere else.
#[hook]
fn use_closed_from_elsewhere(whole: &NodeRef) {
    use_effect_with(whole.clone(), |whole| {
        let whole = whole.clone();
        let elsewhere =
            gloo_events::EventListener::new(&dom::window(), "pointerdown", move |event| {
                let Some(whole) = whole.cast::<web_sys::Element>() else { return };
                let to = event.target().and_then(|to| to.dyn_into::<web_sys::Node>().ok());
                if !whole.contains(to.as_ref()) {
                    let _ = whole.remove_attribute("open");
                }
            });
        move || drop(elsewhere)
    });
}

/// Moves the focus to the next line or the previous one.
fn walk(event: &KeyboardEvent, step: isize) -> Option<()> {
    let target = event.target()?.dyn_into::<web_sys::Element>().ok()?;
    let lines = dom::all("details[open] > .list button");
    let at = lines.iter().position(|line| *line == target)?;
    let next = lines.get(at.checked_add_signed(step)?)?.clone();
    next.dyn_into::<web_sys::HtmlElement>().ok()?.focus().ok()
}

/// Closes the list and returns the focus to its button.
fn shut(whole: &NodeRef) {
    let Some(whole) = whole.cast::<web_sys::Element>() else { return };
    let _ = whole.remove_attribute("open");
    if let Ok(Some(button)) = whole.query_selector("summary")
        && let Ok(button) = button.dyn_into::<web_sys::HtmlElement>()
    {
        let _ = button.focus();
    }
}
