//! Lets a browser translate the page while it changes.
//!
//! A translator replaces text nodes with elements of its own. Yew would go on using the old nodes:
//! its updates wouldn't show, and inserting next to one would panic. So Yew gets no text nodes here.
//! Each text becomes the `textContent` of an element, which replaces whatever is in there.

use std::rc::Rc;
use yew::{prelude::*, virtual_dom::VTag};

/// Returns the same markup without text nodes. Every component passes its result through this.
pub fn translatable(mut html: Html) -> Html {
    // markup that's rendered to a string has no properties
    if cfg!(target_arch = "wasm32") {
        convert(&mut html, true);
    }
    html
}

fn convert(node: &mut Html, is_translated: bool) {
    match node {
        Html::VText(text) if is_translated => *node = wrapped(&text.text),
        Html::VList(list) => {
            let children = Rc::make_mut(list);
            join_texts(children);
            for child in children.iter_mut() {
                convert(child, is_translated);
            }
        }
        Html::VTag(tag) if tag.tag() != "svg" => {
            let tag = Rc::make_mut(tag);
            let had_key = tag.key.is_some();
            convert_element(tag, is_translated);
            if !had_key && tag.key.is_some() {
                // siblings may get the same key, so each gets a list of its own
                *node = Html::from_iter([std::mem::take(node)]);
            }
        }
        Html::VText(_)
        | Html::VTag(_)
        | Html::VComp(_)
        | Html::VPortal(_)
        | Html::VRef(_)
        | Html::VSuspense(_)
        | Html::VRaw(_) => {}
    }
}

fn convert_element(tag: &mut VTag, is_parent_translated: bool) {
    let attribute = |wanted| tag.attributes.iter().find(|(name, _)| *name == wanted);
    let is_translated = attribute("translate").map_or(is_parent_translated, |(_, it)| it != "no");
    // a screen reader only announces changes in an element that stays
    let must_stay = attribute("role").or(attribute("aria-live")).is_some();
    let Some(children) = tag.children_mut() else { return };

    let text = if is_translated && !must_stay { only_text(children) } else { None };
    let Some(text) = text.filter(|text| !text.is_empty()) else {
        return convert(children, is_translated);
    };
    *children = Html::default();
    tag.add_property("textContent", text);
    // Yew mustn't reuse an element whose children it manages
    tag.key = Some(format!("text {}", tag.key.as_deref().unwrap_or_default()).into());
}

/// Returns a node's text, unless it has elements too.
fn only_text(node: &Html) -> Option<String> {
    if let Html::VText(text) = node {
        Some(text.text.to_string())
    } else if let Html::VList(list) = node
        && list.key.is_none()
    {
        list.iter().map(only_text).collect()
    } else {
        None
    }
}

/// Joins neighbouring texts, so that they stay one item of a flex box and one sentence for the
/// translator. The list keeps its length, because Yew matches children by their position.
fn join_texts(children: &mut [Html]) {
    for at in 1..children.len() {
        if let Some(before) = only_text(&children[at - 1])
            && !before.is_empty()
            && let Some(text) = only_text(&children[at])
        {
            children[at - 1] = Html::default();
            children[at] = (before + &text).into();
        }
    }
}

/// Returns an element for a text between other elements. Its name keeps the page's styles off it.
fn wrapped(text: &str) -> Html {
    if text.is_empty() {
        return Html::default();
    }

    let mut tag = VTag::new(if text.trim_ascii().is_empty() { "text-gap" } else { "text-run" });
    tag.add_property("textContent", text);
    tag.into()
}
