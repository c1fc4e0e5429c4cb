//! Search results. A lesson opens when clicked. So does an example. An entry of a reference unfolds in place.

use super::search;
use crate::{
    browser::language,
    ui::{icon, send, translatable},
    views::lesson::pieces::{advice, open, still},
};
use engine::lab::{incident::is_log, lesson::Lesson};
use model::{
    present::search::{COMMANDS, CONTROLS, MESSAGES, is_message, msg_of, whole_entry},
    state::{
        lab::terminal::scrollback::Found,
        learn::LearnMsg,
        msg::{Msg, pasted},
    },
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

/// The most results that are shown.
const MOST: usize = 8;

/// The results for the typed text.
pub(super) fn results(words: Words, sought: &str, on: &Callback<Msg>) -> Html {
    html! { <Results {words} sought={sought.to_string()} {on} /> }
}

#[derive(Properties, PartialEq)]
struct ResultsProps {
    words: Words,
    sought: String,
    on: Callback<Msg>,
}

#[component]
fn Results(ResultsProps { words, sought, on }: &ResultsProps) -> Html {
    let words = *words;
    let text = &words.lesson;
    // without an index, this has the reason
    let index = use_state(|| search::built().ok_or(text.loading));
    let loaded = index.setter();
    let lost = text.lost;
    use_effect_with((), move |()| {
        wasm_bindgen_futures::spawn_local(
            async move { loaded.set(search::index().await.ok_or(lost)) },
        );
    });
    let language = language::short(words.code());
    let (all, found) = match &*index {
        Ok(index) => (index.lessons(language), index.search(sought, language, MOST)),
        Err(_) => Default::default(),
    };
    let summary = match (&*index, found.len()) {
        (Err(reason), _) => reason.to_string(),
        (_, 0) if is_message(sought) => text.unknown.to_string(),
        (_, 0) => text.no_answer.to_string(),
        (_, count) => text.found(count),
    };
    // the state only learns the typed text now, so that Back returns to these results
    let (query, send_on) = (sought.clone(), on.clone());
    let choose = &Callback::from(move |msg| {
        send_on.emit(Msg::Learn(LearnMsg::Search(query.clone())));
        send_on.emit(msg);
    });
    let rows = found.iter().enumerate().map(|(at, found)| {
        let key = format!("{} {} {} {}", found.lesson.name, found.step, found.side, at == 0);
        html! { <li {key}>{ result(words, all, found, at == 0 && found.is_exact, choose) }</li> }
    });
    translatable(html! {
        <>
            <p role="status">{ summary }</p>
            <ol class="catalogue">{ for rows }</ol>
            if is_log(sought.as_bytes()) {
                <p><button onclick={send(on, pasted(sought))}>{ text.as_log }</button></p>
            }
            <p class="remark">
                { text.elsewhere }{ " " }
                <a href="https://etcd.io/docs/" target="_blank" rel="noopener noreferrer">{ text.documentation }</a>
            </p>
        </>
    })
}

fn result(
    words: Words,
    all: &[Rc<Lesson>],
    found: &Found,
    is_first: bool,
    on: &Callback<Msg>,
) -> Html {
    let Found { lesson, step, title: step_title, sentence, is_exact, .. } = found;
    let is_entry = lesson.steps[*step].term.is_some()
        || [MESSAGES, CONTROLS, COMMANDS].contains(&&*lesson.name);
    let Some(msg) = msg_of(found).filter(|_| !is_entry) else {
        return entry(words, all, found, is_first && *is_exact, on);
    };

    let (title, kind) = if lesson.apart {
        (step_title, words.learn.example.to_string())
    } else {
        (
            &lesson.title,
            format!("{} · {}", words.lesson.lesson, words.lesson.step(step + 1, step_title)),
        )
    };
    html! {
        <button onclick={send(on, msg)}>
            <b>{ title }</b>
            if !sentence.is_empty() { <small>{ sentence }</small> }
            <small class="kind">{ kind }</small>
        </button>
    }
}

/// All entries of a reference.
pub(super) fn entries(
    words: Words,
    all: &[Rc<Lesson>],
    reference: &Rc<Lesson>,
    on: &Callback<Msg>,
) -> Html {
    let entries = (0..reference.steps.len())
        .map(|at| html! { <li key={at}>{ entry(words, all, &whole_entry(reference, at), false, on) }</li> });
    html! { <ul class="catalogue">{ for entries }</ul> }
}

/// A term, a message, a command or a control, as a card that unfolds.
pub(super) fn entry(
    words: Words,
    all: &[Rc<Lesson>],
    found: &Found,
    is_open: bool,
    on: &Callback<Msg>,
) -> Html {
    let (text, step) = (&words.lesson, &found.lesson.steps[found.step]);
    let named = step.advice.as_ref().map(|it| &it.lesson);
    let lesson = all.iter().find(|lesson| Some(&lesson.name) == named);
    let is_command = found.lesson.name == COMMANDS;
    let msg = if step.advice.is_none() || !step.lab.is_empty() { msg_of(found) } else { None };
    // the last paragraph of a message is about its cluster here, which the card doesn't show
    let shown =
        step.text.len().saturating_sub(usize::from(step.advice.is_some() && !step.lab.is_empty()));
    html! {
        <details class="entry-card" open={is_open}>
            <summary>
                <b translate={is_command.then_some("no")}>{ &step.title }</b>
                if is_command { <span class="kind">{ words.learn.command }</span> }
                { icon::arrow() }
                <small>{ &found.sentence }</small>
            </summary>
            { for step.text[..shown].iter().map(|pieces| html! { <p>{ still(pieces) }</p> }) }
            { step.advice.as_ref().map(|it| advice(words, it)) }
            if let Some(msg) = msg {
                <button onclick={send(on, msg)}>{ if is_command { words.learn.prepare } else { text.show_term } }</button>
            }
            if let Some(lesson) = lesson {
                <button title={lesson.title.clone()} onclick={open(lesson, 0, on)}>{ text.to_lesson }</button>
            }
        </details>
    }
}
