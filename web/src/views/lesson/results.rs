//! Search results. A lesson opens when clicked. An entry of a collection unfolds in place and can be shown in a cluster.

use super::{pieces::still, search};
use crate::{
    browser::language,
    ui::{icon, send, translatable},
};
use engine::lab::{
    incident::is_log,
    lesson::{Advice, Lesson},
};
use model::{
    present::search::{first_sentence, is_message},
    state::{
        lab::scrollback::Found,
        msg::{LessonMsg, Msg, pasted},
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
    let rows = found.iter().enumerate().map(|(at, found)| {
        let key = format!("{} {} {}", found.lesson.name, found.step, at == 0);
        html! { <li {key}>{ result(words, all, found, at == 0 && found.is_exact, on) }</li> }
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
    is_open: bool,
    on: &Callback<Msg>,
) -> Html {
    if found.lesson.apart {
        return entry(words, all, &found.lesson, found.step, Some(&found.sentence), is_open, on);
    }
    let onclick = send(on, Msg::Lesson(LessonMsg::Open(found.lesson.clone(), found.step)));
    html! {
        <button {onclick}>
            <b>{ found.lesson.title.clone() }</b>
            <small>{ found.sentence.clone() }</small>
            <small class="kind">{ words.lesson.lesson }{ " · " }{ words.lesson.step(found.step + 1, &found.lesson.steps[found.step].title) }</small>
        </button>
    }
}

/// A term, message or experiment as a card that unfolds. While it's folded, it shows this sentence, or else its first.
pub(super) fn entry(
    words: Words,
    all: &[Rc<Lesson>],
    collection: &Rc<Lesson>,
    at: usize,
    sentence: Option<&str>,
    is_open: bool,
    on: &Callback<Msg>,
) -> Html {
    let (text, step) = (&words.lesson, &collection.steps[at]);
    let open = |lesson: &Rc<Lesson>, at| send(on, Msg::Lesson(LessonMsg::Open(lesson.clone(), at)));
    let named = step.advice.as_ref().map(|it| &it.lesson);
    let lesson = all.iter().find(|lesson| Some(&lesson.name) == named);
    // the last paragraph of a message is about its cluster here, which the card doesn't show
    let shown =
        step.text.len().saturating_sub(usize::from(step.advice.is_some() && !step.lab.is_empty()));
    html! {
        <details class="entry-card" open={is_open}>
            <summary>
                <b>{ step.title.clone() }</b>{ icon::arrow() }
                <small>{ sentence.map_or_else(|| first_sentence(step), str::to_string) }</small>
            </summary>
            { for step.text[..shown].iter().map(|pieces| html! { <p>{ still(pieces) }</p> }) }
            { step.advice.as_ref().map(|it| advice(words, it)) }
            if step.advice.is_none() || !step.lab.is_empty() {
                <button onclick={open(collection, at)}>{ text.show_term }</button>
            }
            if let Some(lesson) = lesson {
                <button title={lesson.title.clone()} onclick={open(lesson, 0)}>{ text.to_lesson }</button>
            }
        </details>
    }
}

/// The likely causes of a message, and the first command.
pub(super) fn advice(words: Words, it: &Advice) -> Html {
    html! {
        <dl class="known">
            <dt>{ words.lesson.causes }</dt>
            <dd><ol>{ for it.causes.iter().map(|cause| html! { <li>{ still(cause) }</li> }) }</ol></dd>
            <dt>{ words.lesson.first_command }</dt>
            <dd>{ still(&it.command) }</dd>
        </dl>
    }
}
