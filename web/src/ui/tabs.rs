//! A row of tabs. The Tab key reaches the chosen one; the arrow keys, Home and End reach the others.

use crate::{dom, ui::send};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct TabsProps {
    pub class: AttrValue,
    pub name: AttrValue,
    /// The prefix of the tabs' IDs.
    pub id: AttrValue,
    /// The ID of the panel that all tabs share.
    pub panel: AttrValue,
    pub labels: Vec<AttrValue>,
    /// What is shown before and after each tab: a group's name, and the first line of its panel.
    pub around: Vec<[Html; 2]>,
    pub chosen: usize,
    pub on: Callback<usize>,
}

/// Returns the ID of a tab. The panel refers to it.
pub fn tab_id(id: &str, at: usize) -> String {
    format!("{id}-{at}")
}

#[component]
pub fn Tabs(props: &TabsProps) -> Html {
    let TabsProps { class, name, id, panel, labels, around, chosen, on } = props;
    let onkeydown = keys(id.clone(), labels.len(), *chosen, on.clone());
    let buttons = labels.iter().enumerate().map(|(at, label)| {
        let onclick = send(on, at);
        let selected = at == *chosen;
        let [before, after] = around.get(at).cloned().unwrap_or_default();
        html! {
            <>{ before }<button role="tab" id={tab_id(id, at)} aria-selected={selected.to_string()}
                aria-controls={panel} tabindex={if selected { "0" } else { "-1" }} {onclick}>
                { label }
            </button>{ after }</>
        }
    });
    html! {
        <div {class} role="tablist" aria-label={name} {onkeydown}>{ for buttons }</div>
    }
}

/// Chooses another tab and moves the focus to it.
fn keys(
    id: AttrValue,
    count: usize,
    chosen: usize,
    on: Callback<usize>,
) -> Callback<KeyboardEvent> {
    Callback::from(move |event: KeyboardEvent| {
        let next = match event.key().as_str() {
            "ArrowRight" | "ArrowDown" => (chosen + 1) % count,
            "ArrowLeft" | "ArrowUp" => (chosen + count - 1) % count,
            "Home" => 0,
            "End" => count - 1,
            _ => return,
        };
        event.prevent_default();
        event.stop_propagation();
        on.emit(next);
        dom::focus(&format!("#{}", tab_id(&id, next)));
    })
}
