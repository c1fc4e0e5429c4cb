//! A list of things to choose, and a button that opens one. The button is built on `details`, so it
//! opens, closes and supports the Tab key without a script.

use crate::{
    browser::{dom, focus},
    ui::{send, translatable},
};
use gloo_events::EventListener;
use wasm_bindgen::JsCast;
use web_sys::{Element, Node};
use yew::prelude::*;

/// Menu lines that belong together, with an optional title above them.
#[derive(Clone, PartialEq)]
pub struct Group {
    title: Option<&'static str>,
    /// Only the title shows, until it's pressed.
    is_folded: bool,
    items: Vec<Item>,
}

impl Group {
    pub fn new(items: Vec<Item>) -> Group {
        Group { title: None, is_folded: false, items }
    }

    pub fn titled(title: &'static str, items: Vec<Item>) -> Group {
        Group { title: Some(title), ..Group::new(items) }
    }

    pub fn folded(title: &'static str, items: Vec<Item>) -> Group {
        Group { is_folded: true, ..Group::titled(title, items) }
    }
}

/// One line of a menu.
#[derive(Clone, Default, PartialEq)]
pub struct Item {
    pub label: String,
    /// A name that's the same in every language.
    pub name: Option<String>,
    /// Small print next to the label, such as the command that the line runs.
    pub hint: String,
    /// A sentence beside the label.
    pub note: &'static str,
    /// `None` for a line that isn't a setting.
    pub is_chosen: Option<bool>,
    /// The label is data, such as a key, and mustn't be translated.
    pub is_verbatim: bool,
    /// The language of the label, if it isn't the page's.
    pub lang: Option<&'static str>,
    pub on: Callback<()>,
}

impl Item {
    /// Returns a line that sends a message.
    pub fn new<T: Clone + 'static>(on: &Callback<T>, label: impl Into<String>, msg: T) -> Item {
        Item { label: label.into(), on: send(on, msg), ..Item::default() }
    }

    pub fn named(self, name: impl Into<String>) -> Item {
        Item { name: Some(name.into()), ..self }
    }

    pub fn hint(self, hint: String) -> Item {
        Item { hint, ..self }
    }

    pub fn chosen(self, is_chosen: bool) -> Item {
        Item { is_chosen: Some(is_chosen), ..self }
    }

    pub fn verbatim(self) -> Item {
        Item { is_verbatim: true, ..self }
    }
}

#[derive(Properties, PartialEq)]
pub struct MenuProps {
    /// A name that's the same in every language.
    pub name: &'static str,
    pub label: String,
    /// What the button shows, if that isn't the label.
    #[prop_or_default]
    pub face: Option<Html>,
    pub groups: Vec<Group>,
}

#[component]
pub fn Menu(props: &MenuProps) -> Html {
    let MenuProps { name, label, face, groups } = props;
    let whole = use_node_ref();
    let details = whole.clone();
    let dismiss = Callback::from(move |()| {
        if let Some(details) = details.cast::<Element>() {
            let _ = details.remove_attribute("open");
        }
    });
    let button = format!("[data-menu={name}] > summary");
    let onfocusout = use_dismissal(&whole, &button, &dismiss);
    // several figures of an article may each have a menu with this name
    let summary = use_node_ref();
    let own_button = summary.clone();
    let close = dismiss.reform(move |()| {
        if let Some(button) = own_button.cast::<Element>() {
            focus::move_to_element(&button);
        }
    });

    let onclick = Callback::from(toggle);
    translatable(html! {
        <details class="menu" data-menu={*name} ref={whole} onkeydown={keys(&close)} {onfocusout}>
            <summary ref={summary} class="pill" aria-label={label.clone()} title={label.clone()} {onclick}>
                { face.clone().unwrap_or_else(|| label.clone().into()) }
            </summary>
            <div class="list"><div>{ list(groups, &close) }</div></div>
        </details>
    })
}

/// Opens or closes a menu within the click. The browser's `toggle` event may come after the next
/// key, which is too late to move the focus.
fn toggle(event: MouseEvent) {
    let Ok(Some(menu)) = event.target_unchecked_into::<Element>().closest(".menu") else { return };
    event.prevent_default();
    if menu.toggle_attribute("open") == Ok(true)
        && let Ok(Some(first)) = menu.query_selector(".list button")
    {
        focus::move_to_element(&first);
    }
}

/// The lines of a menu. Each one closes it first.
pub(super) fn list(groups: &[Group], close: &Callback<()>) -> Html {
    let group = |Group { title, is_folded, items }: &Group| {
        let lines: Html = items.iter().map(|item| line(item, close)).collect();
        if items.is_empty() {
            Html::default()
        } else if *is_folded {
            html! { <details class="group"><summary>{ *title }</summary><ul>{ lines }</ul></details> }
        } else {
            html! {
                <div class="group">
                    if let Some(title) = title { <p class="group-name">{ *title }</p> }
                    <ul>{ lines }</ul>
                </div>
            }
        }
    };
    groups.iter().map(group).collect()
}

fn line(item: &Item, close: &Callback<()>) -> Html {
    let close = close.clone();
    let onclick = item.on.reform(move |_| close.emit(()));
    html! {
        <li>
            <button {onclick} data-item={item.name.clone()} aria-pressed={item.is_chosen.map(|it| it.to_string())}>
                <span lang={item.lang} translate={item.is_verbatim.then_some("no")}>{ &item.label }</span>
                if !item.hint.is_empty() { <code translate="no">{ &item.hint }</code> }
                if !item.note.is_empty() { <small>{ item.note }</small> }
            </button>
        </li>
    }
}

/// Handles Escape and the arrows.
pub(super) fn keys(close: &Callback<()>) -> Callback<KeyboardEvent> {
    let close = close.clone();
    Callback::from(move |event: KeyboardEvent| {
        let lines = dom::all(OPEN_LINES);
        if lines.is_empty() {
            return;
        }
        let target: Element = event.target_unchecked_into();
        let here = lines.iter().position(|line| *line == target);
        let focus = |at: usize| _ = focus::move_to_element(&lines[at % lines.len()]);

        match event.key().as_str() {
            "Escape" => close.emit(()),
            "ArrowDown" => focus(here.map_or(0, |at| at + 1)),
            "ArrowUp" => focus(here.unwrap_or(0) + lines.len() - 1),
            _ => return,
        }
        event.prevent_default();
    })
}

const OPEN_LINES: &str = ":is(.menu[open], .popover) \
    :is(.group > summary, div.group button, .group[open] button)";

/// Calls `dismiss` at a press outside of a menu and its `opener`, which is a selector. Returns the
/// listener that does the same when the focus leaves.
#[hook]
pub(super) fn use_dismissal(
    menu: &NodeRef,
    opener: &str,
    dismiss: &Callback<()>,
) -> Callback<FocusEvent> {
    let inputs = (menu.clone(), opener.to_string());
    let dismiss = dismiss.clone();
    let leave_for =
        use_callback(inputs, move |to: Option<web_sys::EventTarget>, (menu, opener)| {
            let Some(to) = to.and_then(|to| to.dyn_into::<Node>().ok()) else { return };
            let mut inside = menu.cast::<Element>().into_iter().chain(dom::find_anchor(opener));
            if !inside.any(|element| element.contains(Some(&to))) {
                dismiss.emit(());
            }
        });

    use_effect_with(leave_for.clone(), |leave_for| {
        let leave_for = leave_for.clone();
        let listener = EventListener::new(&dom::window(), "pointerdown", move |event| {
            leave_for.emit(event.target());
        });
        move || drop(listener)
    });
    leave_for.reform(|event: FocusEvent| event.related_target())
}
