//! The prompt: an input field with history and completion. `Tab` completes only if there is something to complete. Otherwise it
//! moves the focus, so that keyboard users are never trapped.

use super::{
    edit::{Completion, Edit},
    line::with_whole_flags,
};
use crate::ui::{translatable, use_element};
use model::{
    state::{
        lab::scrollback::{Block, FIRST, Scrollback, TerminalId},
        msg::Msg,
    },
    text::Words,
};
use std::ops::Range;
use wasm_bindgen::JsCast;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub(super) struct PromptProps {
    pub back: Scrollback,
    pub words: Words,
    pub complete: Callback<String, Completion>,
    pub on: Callback<Msg>,
    /// The newest command that is still running. Ctrl+C ends it.
    pub newest: Option<Block>,
    /// The terminal that this prompt belongs to.
    pub terminal: TerminalId,
    /// The command that runs if nothing was typed.
    #[prop_or_default]
    pub suggestion: Option<String>,
    /// A story's command, which is only there to be read.
    #[prop_or_default]
    pub quoted: Option<String>,
    /// The text to begin with. Only the card's prompt has one.
    #[prop_or_default]
    pub draft: Option<String>,
    #[prop_or_default]
    pub fills: u32,
}

#[component]
pub(super) fn Prompt(props: &PromptProps) -> Html {
    let edit = use_state(|| Edit::typed(props.draft.clone().unwrap_or_default()));
    use_filling(&edit, props);
    // visitors open another terminal to type in it
    let field = use_element(props.terminal != FIRST, |field, is_another| {
        if *is_another {
            let _ = field.unchecked_into::<web_sys::HtmlElement>().focus();
        }
    });
    let place = if props.draft.is_some() { "card" } else { "pane" };
    let list = format!("{place}-options-{}", props.terminal);
    let option = |at: usize| format!("{list}-{at}");
    let words = props.words;
    let oninput = {
        let edit = edit.clone();
        Callback::from(move |event: InputEvent| {
            let input: web_sys::HtmlInputElement = event.target_unchecked_into();
            crate::browser::shell_module::prepare_for(&input.value());
            edit.set(Edit::typed(input.value()));
        })
    };
    let onkeydown = on_key(&edit, props);
    let onpaste = on_paste(&edit);
    let offer = edit.offer.as_ref();
    let options = offer.map(|offer| {
        offer.candidates.iter().enumerate().map(|(at, word)| {
            let (edit, input) = (edit.clone(), field.clone());
            let onclick = Callback::from(move |_| {
                let mut next = (*edit).clone();
                next.take(at);
                edit.set(next);
                if let Some(input) = input.cast::<web_sys::HtmlElement>() {
                    let _ = input.focus();
                }
            });
            let taken = offer.taken == Some(at);
            html! {
                <li id={option(at)} role="option" {onclick}
                    aria-selected={taken.to_string()}>{ word }</li>
            }
        })
    });
    let active = offer.and_then(|offer| offer.taken).map(option);
    let placeholder = props.suggestion.clone().or(props.quoted.clone());
    let placeholder = placeholder.unwrap_or_else(|| words.terminal.placeholder.to_string());
    translatable(html! {
        <div class="prompt">
            if let Some(options) = options {
                <ul id={list.clone()} role="listbox" translate="no" aria-label={words.terminal.candidates}>
                    { for options }
                </ul>
            }
            if props.suggestion.is_none() { <span class="sign" aria-hidden="true">{ "$" }</span> }
            <input ref={field.clone()} type="text" role="combobox"
                aria-label={words.terminal.input} aria-autocomplete="list"
                aria-expanded={offer.is_some().to_string()} aria-controls={list.clone()}
                aria-activedescendant={active} {placeholder} data-verbatim="placeholder"
                autocapitalize="off" autocomplete="off" autocorrect="off" spellcheck="false"
                value={edit.text.clone()} {oninput} {onkeydown} {onpaste} />
            { wrapped(&edit, props).unwrap_or_default() }
            { run(&edit, props) }
        </div>
    })
}

/// Makes the suggestion the prompt's text when the composer asks for that. If the suggestion changes before it's edited, it's a
/// placeholder again.
#[hook]
fn use_filling(edit: &UseStateHandle<Edit>, props: &PromptProps) {
    let seen = use_mut_ref(|| props.fills);
    let filled = use_mut_ref(|| None);
    let edit = edit.clone();
    use_effect_with((props.fills, props.suggestion.clone()), move |(fills, suggestion)| {
        if let Some(line) = suggestion.clone().filter(|_| seen.replace(*fills) != *fills) {
            edit.set(Edit::typed(&line));
            filled.replace(Some(line));
        } else if filled.take().is_some_and(|line| line == edit.text) {
            edit.set(Edit::default());
        }
    });
}

/// A suggestion may be too long for the field, so this covers it while it doesn't have the focus.
fn wrapped(edit: &Edit, props: &PromptProps) -> Option<Html> {
    let line = props.suggestion.as_ref().or(props.quoted.as_ref())?;
    if !edit.text.is_empty() && edit.text != *line {
        return None;
    }

    Some(
        html! { <span class="wrapped" aria-hidden="true" translate="no"><span>{ with_whole_flags(line) }</span></span> },
    )
}

/// The button that runs what was typed, or else the suggestion.
fn run(edit: &UseStateHandle<Edit>, props: &PromptProps) -> Html {
    if props.suggestion.is_none() && edit.text.trim().is_empty() {
        return Html::default();
    }

    let suggestion = props.suggestion.clone().unwrap_or_default();
    let (edit, on, terminal) = (edit.clone(), props.on.clone(), props.terminal);
    let onclick = Callback::from(move |_: MouseEvent| {
        let typed = Some(edit.lines()).filter(|line| !line.trim().is_empty());
        on.emit(Msg::Type(terminal, typed.unwrap_or_else(|| suggestion.clone())));
        edit.set(Edit::default());
    });
    html! { <button class="run" {onclick}>{ props.words.terminal.run }</button> }
}

/// Keeps the line ends of pasted text. An input field would drop them and turn several commands into one.
fn on_paste(edit: &UseStateHandle<Edit>) -> Callback<Event> {
    let edit = edit.clone();
    Callback::from(move |event: Event| {
        let event: web_sys::ClipboardEvent = event.unchecked_into();
        let text = event.clipboard_data().and_then(|data| data.get_data("text").ok());
        let Some(text) = text.filter(|text| text.trim_end().contains(['\n', '\r'])) else { return };
        event.prevent_default();
        crate::browser::shell_module::prepare_for(&text);
        edit.set(edit.pasted(selection(&event.target_unchecked_into()), &text));
    })
}

/// Returns the selected part of a field, in UTF-16 units.
fn selection(input: &web_sys::HtmlInputElement) -> Range<usize> {
    let place = |at: Option<u32>| at.unwrap_or(u32::MAX) as usize;
    place(input.selection_start().ok().flatten())..place(input.selection_end().ok().flatten())
}

/// Handles the keys that aren't letters.
fn on_key(edit: &UseStateHandle<Edit>, props: &PromptProps) -> Callback<KeyboardEvent> {
    let (edit, back) = (edit.clone(), props.back.clone());
    let (complete, on, suggestion) =
        (props.complete.clone(), props.on.clone(), props.suggestion.clone());
    let (terminal, newest) = (props.terminal, props.newest);
    Callback::from(move |event: KeyboardEvent| {
        if event.ctrl_key() && event.key() == "l" {
            event.prevent_default();
            on.emit(Msg::Clear(terminal));
            return;
        }
        let mut next = (*edit).clone();
        if event.ctrl_key() && !event.alt_key() && !event.meta_key() {
            if event.key() == "c" && next.text.is_empty() {
                newest.into_iter().for_each(|block| on.emit(Msg::Cancel(block)));
            } else if shell_key(&event, &mut next, &back.commands()) {
                event.prevent_default();
                edit.set(next);
            }
            return;
        }
        match event.key().as_str() {
            "Enter" if !next.text.trim().is_empty() => {
                on.emit(Msg::Type(terminal, std::mem::take(&mut next).lines()));
            }
            "Enter" if suggestion.is_some() => {
                on.emit(Msg::Type(terminal, suggestion.clone().unwrap_or_default()));
            }
            "ArrowRight" if next.text.is_empty() => {
                next = Edit::typed(suggestion.clone().unwrap_or_default())
            }
            "ArrowUp" => next.older(&back.commands()),
            "ArrowDown" => next.newer(&back.commands()),
            "Escape" if next.offer.is_some() => next.offer = None,
            "Tab" => {
                let ask = |text: &str| complete.emit(text.to_string());
                if !next.complete(event.shift_key(), ask) {
                    return;
                }
            }
            _ => return,
        }
        event.prevent_default();
        edit.set(next);
    })
}

/// Handles the editing keys of a shell. Returns false for any other key.
fn shell_key(event: &KeyboardEvent, edit: &mut Edit, commands: &[&str]) -> bool {
    let input: web_sys::HtmlInputElement = event.target_unchecked_into();
    let Range { start, end } = selection(&input);
    match event.key().as_str() {
        key @ ("u" | "w") => {
            let cursor = edit.erase(end, key == "w");
            input.set_value(&edit.text);
            let at = u32::try_from(cursor).unwrap_or(u32::MAX);
            let _ = input.set_selection_range(at, at);
        }
        "r" => edit.search(commands),
        // with selected text, Ctrl+C copies, as everywhere
        "c" if start == end && !edit.text.is_empty() => *edit = Edit::default(),
        _ => return false,
    }
    true
}
