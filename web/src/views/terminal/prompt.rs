//! The prompt: an input field with history and completion. `Tab` completes only if there is something to complete. Otherwise it
//! moves the focus, so that keyboard users are never trapped.

use super::{
    edit::{Completion, Edit},
    line::with_whole_flags,
};
use crate::{
    browser::{dom, focus},
    ui::translatable,
};
use model::{
    state::{
        lab::terminal::scrollback::{Awaited, Block, Scrollback, TerminalId},
        msg::Msg,
        ui::draft::Draft,
    },
    text::Words,
};
use std::{cell::RefCell, ops::Range, rc::Rc};
use wasm_bindgen::JsCast;
use yew::prelude::*;

#[derive(Clone, Properties, PartialEq)]
pub(super) struct PromptProps {
    pub back: Scrollback,
    pub words: Words,
    pub complete: Callback<String, Completion>,
    pub on: Callback<Msg>,
    /// The newest command that is still running. Ctrl+C ends it.
    pub newest: Option<Block>,
    /// The terminal that this prompt belongs to.
    pub terminal: TerminalId,
    /// What a command is waiting to read here.
    pub awaited: Option<Awaited>,
    /// The command that runs if nothing was typed.
    #[prop_or_default]
    pub suggestion: Option<String>,
    /// A story's command, which is only there to be read.
    #[prop_or_default]
    pub quoted: Option<String>,
    /// The suggestion, if it comes from a close-up or a rehearsal.
    #[prop_or_default]
    pub advised: Option<String>,
    /// The state's text. Only the card's prompt has one, because the composer writes there too.
    #[prop_or_default]
    pub draft: Option<Draft>,
}

impl PromptProps {
    fn is_secret(&self) -> bool {
        self.awaited == Some(Awaited::Password)
    }
}

/// What the prompt's listeners share.
#[derive(Clone)]
struct Editor {
    edit: Rc<RefCell<Edit>>,
    redraw: UseForceUpdateHandle,
    props: PromptProps,
}

impl Editor {
    fn get(&self) -> Edit {
        self.edit.borrow().clone()
    }

    fn set(&self, edit: Edit) {
        if self.props.draft.is_some() {
            self.props.on.emit(Msg::Draft(edit.text.clone()));
        }
        self.edit.replace(edit);
        self.redraw.force_update();
    }

    fn submit(&self) {
        let PromptProps { draft, advised, terminal, on, .. } = &self.props;
        let typed = self.edit.take();
        if draft.is_some() {
            on.emit(Msg::Submit { advised: advised.clone() });
        } else {
            on.emit(Msg::Type(*terminal, typed.lines()));
        }
        self.redraw.force_update();
    }
}

#[hook]
fn use_editor(props: &PromptProps) -> Editor {
    let draft = props.draft.clone().unwrap_or_default();
    // half a password mustn't stay in the field once that shows its text again
    let edit = use_memo((draft.replacements(), props.is_secret()), move |_| {
        RefCell::new(Edit::typed(draft.text()))
    });
    Editor { edit, redraw: use_force_update(), props: props.clone() }
}

#[component]
pub(super) fn Prompt(props: &PromptProps) -> Html {
    let editor = use_editor(props);
    let edit = editor.get();
    let field = use_node_ref();

    let place = if props.draft.is_some() { "card" } else { "pane" };
    let list = format!("{place}-options-{}", props.terminal);
    let option = |at: usize| format!("{list}-{at}");
    let words = props.words;
    let oninput = {
        let editor = editor.clone();
        Callback::from(move |event: InputEvent| {
            let input: web_sys::HtmlInputElement = event.target_unchecked_into();
            crate::browser::shell_module::prepare_for(&input.value());
            editor.set(Edit::typed(input.value()));
        })
    };
    let onkeydown = on_key(&editor);
    let onpaste = on_paste(&editor);
    let offer = edit.offer.as_ref();
    let options = offer.map(|offer| {
        offer.candidates.iter().enumerate().map(|(at, word)| {
            let (editor, input) = (editor.clone(), field.clone());
            let onclick = Callback::from(move |_| {
                let mut next = editor.get();
                next.take(at);
                editor.set(next);
                if let Some(input) = input.cast() {
                    focus::move_to_element(&input);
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
    let (sign, hint) =
        if props.awaited.is_some() { (">", "") } else { ("$", words.terminal.placeholder) };
    let placeholder = props.suggestion.clone().or(props.quoted.clone()).unwrap_or(hint.into());
    let is_secret = props.is_secret();
    let (kind, label) = if is_secret {
        ("password", words.terminal.password)
    } else {
        ("text", words.terminal.input)
    };
    translatable(html! {
        <div class="prompt">
            if let Some(options) = options {
                <ul id={list.clone()} role="listbox" translate="no" aria-label={words.terminal.candidates}>
                    { for options }
                </ul>
            }
            if props.suggestion.is_none() { <span class="sign" aria-hidden="true">{ sign }</span> }
            <input ref={field.clone()} type={kind} role={(!is_secret).then_some("combobox")}
                aria-label={label} aria-autocomplete={(!is_secret).then_some("list")}
                aria-expanded={(!is_secret).then(|| offer.is_some().to_string())}
                aria-controls={(!is_secret).then(|| list.clone())}
                aria-activedescendant={active} {placeholder} data-verbatim="placeholder"
                autocapitalize="off" autocomplete="off" autocorrect="off" spellcheck="false"
                value={edit.text.clone()} {oninput} {onkeydown} {onpaste} />
            { wrapped(&edit, props).unwrap_or_default() }
            { run(&editor) }
        </div>
    })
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
fn run(editor: &Editor) -> Html {
    let props = &editor.props;
    let has_line = props.suggestion.is_some() || !editor.get().text.trim().is_empty();
    if !has_line && props.awaited.is_none() {
        return Html::default();
    }

    let editor = editor.clone();
    let onclick = Callback::from(move |_| {
        // On a slide, the card under the pointer would cover what the command does.
        dom::mark_root("data-pointing", None);
        editor.submit();
    });
    html! { <button class="run" {onclick}>{ props.words.terminal.run }</button> }
}

/// Keeps the line ends of pasted text. An input field would drop them and turn several commands into one.
fn on_paste(editor: &Editor) -> Callback<Event> {
    let editor = editor.clone();
    Callback::from(move |event: Event| {
        let event: web_sys::ClipboardEvent = event.unchecked_into();
        let text = event.clipboard_data().and_then(|data| data.get_data("text").ok());
        let Some(text) = text.filter(|text| text.contains(['\n', '\r'])) else { return };
        event.prevent_default();
        crate::browser::shell_module::prepare_for(&text);
        editor.set(editor.get().pasted(selection(&event.target_unchecked_into()), &text));
    })
}

/// Returns the selected part of a field, in UTF-16 units.
fn selection(input: &web_sys::HtmlInputElement) -> Range<usize> {
    let place = |at: Option<u32>| at.unwrap_or(u32::MAX) as usize;
    place(input.selection_start().ok().flatten())..place(input.selection_end().ok().flatten())
}

/// Handles the keys that aren't letters.
fn on_key(editor: &Editor) -> Callback<KeyboardEvent> {
    let editor = editor.clone();
    Callback::from(move |event: KeyboardEvent| {
        let PromptProps { back, complete, on, suggestion, terminal, newest, .. } = &editor.props;
        if event.ctrl_key() && event.key() == "l" {
            event.prevent_default();
            on.emit(Msg::Clear(*terminal));
            return;
        }
        let (mut next, is_secret) = (editor.get(), editor.props.is_secret());
        let history = || if is_secret { Vec::new() } else { back.commands() };
        if event.ctrl_key() && !event.alt_key() && !event.meta_key() {
            if event.key() == "c" && (next.text.is_empty() || is_secret) {
                if let Some(block) = newest {
                    on.emit(Msg::Cancel(*block));
                }
            } else if shell_key(&event, &mut next, &history()) {
                event.prevent_default();
                editor.set(next);
            }
            return;
        }
        match event.key().as_str() {
            "Enter" => {
                event.prevent_default();
                return editor.submit();
            }
            "ArrowRight" if next.text.is_empty() => {
                next = Edit::typed(suggestion.clone().unwrap_or_default())
            }
            "ArrowUp" => next.older(&history()),
            "ArrowDown" => next.newer(&history()),
            "Escape" if next.offer.is_some() => next.offer = None,
            "Tab" if !is_secret => {
                let ask = |text: &str| complete.emit(text.to_string());
                if !next.complete(event.shift_key(), ask) {
                    return;
                }
            }
            _ => return,
        }
        event.prevent_default();
        editor.set(next);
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
