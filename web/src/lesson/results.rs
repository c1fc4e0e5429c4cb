//! Search results. A lesson opens when clicked. An entry of a collection unfolds in place and can be shown in a cluster.

use super::{
    LessonMsg,
    pieces::still,
    search::{Results, SearchHit, search},
};
use crate::{
    msg::Msg,
    text::Words,
    ui::{icon, send},
};
use engine::lesson::Lesson;
use std::rc::Rc;
use yew::prelude::*;

/// The results for the typed text.
pub(super) fn results(words: Words, all: &[Rc<Lesson>], sought: &str, on: &Callback<Msg>) -> Html {
    let text = &words.lesson;
    let (said, found) = match search(all, sought) {
        Results::Found(found) => (text.found(found.len()), found),
        Results::Close(found) => (text.close.to_string(), found),
    };
    let rows = found.iter().map(|found| {
        let key = format!("{} {}", found.lesson.name, found.step);
        html! { <li {key}>{ result(words, found, on) }</li> }
    });
    html! {
        <>
            <p role="status">{ said }</p>
            <ol class="catalogue">{ for rows }</ol>
            <p class="remark">
                { text.elsewhere }{ " " }
                <a href="https://etcd.io/docs/" target="_blank" rel="noopener noreferrer">{ text.documentation }</a>
            </p>
        </>
    }
}

fn result(words: Words, found: &SearchHit, on: &Callback<Msg>) -> Html {
    if found.lesson.apart {
        return entry(words, &found.lesson, found.step, &found.sentence, on);
    }
    let onclick = send(on, Msg::Lesson(LessonMsg::Open(found.lesson.clone(), 0)));
    html! {
        <button {onclick}>
            <b>{ found.title().to_string() }</b>
            <small>{ found.sentence.clone() }</small>
            <small class="kind">{ words.lesson.lesson }{ " · " }{ words.lesson.minutes(found.lesson.minutes) }</small>
        </button>
    }
}

/// A term, message or experiment as a card that unfolds.
pub(super) fn entry(
    words: Words,
    collection: &Rc<Lesson>,
    at: usize,
    sentence: &str,
    on: &Callback<Msg>,
) -> Html {
    let (text, step) = (&words.lesson, &collection.steps[at]);
    let show = send(on, Msg::Lesson(LessonMsg::Open(collection.clone(), at)));
    html! {
        <details class="entry-card">
            <summary>
                <b>{ step.title.clone() }</b>{ icon::arrow() }
                <small>{ sentence.to_string() }</small>
            </summary>
            { for step.text.iter().map(|pieces| html! { <p>{ still(pieces) }</p> }) }
            <button onclick={show}>{ text.show_term }</button>
        </details>
    }
}
