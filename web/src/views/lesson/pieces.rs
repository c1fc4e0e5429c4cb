//! The pieces that an article, a slide and *Learn* have in common.

use super::prose::Prose;
use crate::{
    browser::language,
    ui::{icon, prose::code, send},
};
use engine::lab::lesson::{Advice, Lesson, Paragraph, Piece, RealLife};
use model::{
    state::msg::{LessonMsg, Msg},
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

/// Text without links, for a button or a title.
pub fn still(pieces: &[Piece]) -> Html {
    let pieces = pieces.iter().map(|piece| match piece {
        Piece::Plain(text) => text.clone().into(),
        Piece::Strong(text) => html! { <strong>{ text.clone() }</strong> },
        Piece::Code(text) => code(text),
        Piece::Term { text, .. } => html! { <b translate="no">{ text.clone() }</b> },
    });
    html! { <span>{ for pieces }</span> }
}

/// Explains a term below the text in which it occurs.
pub fn meaning(words: Words, lesson: &Rc<Lesson>, at: usize, on: &Callback<Msg>) -> Html {
    let (text, step) = (&words.lesson, &lesson.steps[at]);
    html! {
        <aside class="meaning" role="status">
            { icon::button(text.close_term, icon::cross(), send(on, Msg::Lesson(LessonMsg::Term(None)))) }
            <h3>{ step.title.clone() }</h3>
            { Prose::new(words, on).paragraphs(&step.text) }
            <button class="quiet" onclick={open(lesson, at, on)}>{ text.show_term }</button>
        </aside>
    }
}

/// The likely causes of a message, and the first command.
pub fn advice(words: Words, it: &Advice) -> Html {
    html! {
        <dl class="known">
            <dt>{ words.lesson.causes }</dt>
            <dd><ol>{ for it.causes.iter().map(|cause| html! { <li>{ still(cause) }</li> }) }</ol></dd>
            <dt>{ words.lesson.first_command }</dt>
            <dd>{ still(&it.command) }</dd>
        </dl>
    }
}

pub fn open(lesson: &Rc<Lesson>, step: usize, on: &Callback<Msg>) -> Callback<MouseEvent> {
    send(on, Msg::Lesson(LessonMsg::Open(lesson.clone(), step)))
}

/// Returns the address of a page without scripts, which is in the same folder as this page.
pub fn paper_address(words: Words, name: &str) -> String {
    format!("lessons/{}/{name}.html", language::short(words.code()))
}

/// The box for operators.
pub(super) fn real_life(prose: &Prose, it: &RealLife) -> Html {
    let text = &prose.words.lesson;
    let part = |name: &'static str, pieces: &Paragraph| {
        html! { <><dt>{ name }</dt><dd>{ prose.paragraph(pieces) }</dd></> }
    };
    html! {
        <section class="card-in real-life">
            <h3>{ text.real_life }</h3>
            <dl>
                { part(text.symptom, &it.symptom) }
                { part(text.first_command, &it.command) }
                { part(text.fix, &it.fix) }
            </dl>
            <a href={it.link.clone()} target="_blank" rel="noopener noreferrer">{ text.read_on }</a>
        </section>
    }
}

/// On a slide, a longer caption gets smaller type.
const LONG_TITLE_BYTES: usize = 84;

pub(super) fn title_class(title: &str) -> Option<&'static str> {
    (title.len() > LONG_TITLE_BYTES).then_some("long")
}
