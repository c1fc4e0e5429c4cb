//! The pieces of a lesson's text. Some can be clicked, and some light up their meaning on the stage.

use super::light;
use crate::{
    browser::language,
    ui::{icon, prose::code, send},
};
use engine::{
    etcd::etcdctl::parse::value::node,
    lab::{
        lesson::{Advice, Lesson, Piece},
        script::syntax::parse::parse_for_any,
    },
};
use model::{
    state::{
        lab::{Selection, terminal::scrollback::FIRST},
        msg::{LessonMsg, Msg},
    },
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

pub fn paragraph(words: Words, pieces: &[Piece], on: &Callback<Msg>) -> Html {
    html! { <p>{ for pieces.iter().map(|piece| self::piece(words, piece, on)) }</p> }
}

/// A piece of text. Terms light up on the stage, and commands can be run.
fn piece(words: Words, piece: &Piece, on: &Callback<Msg>) -> Html {
    match piece {
        Piece::Plain(text) => text.clone().into(),
        Piece::Strong(text) => html! { <strong>{ text.clone() }</strong> },
        Piece::Code(text) => match parse_for_any(text) {
            Ok(Some(_)) => {
                let (title, msg) = (words.lesson.run, Msg::RunLine(FIRST, text.clone()));
                html! {
                    <a class="command" href="#" {title} onclick={inline(on, msg)}>{ code(text) }</a>
                }
            }
            _ => code(text),
        },
        Piece::Term { text, of } => term(text, of, on),
    }
}

/// A term. If the stage or a panel shows its meaning, it lights up there. A click opens the member or the glossary entry.
fn term(text: &str, of: &str, on: &Callback<Msg>) -> Html {
    let lit = of.to_string();
    let onmouseenter = Callback::from(move |_: MouseEvent| light::on(&lit));
    let lit = of.to_string();
    let onfocus = Callback::from(move |_: FocusEvent| light::on(&lit));
    let (onmouseleave, onblur) = (|_: MouseEvent| light::off(), |_: FocusEvent| light::off());
    let (msg, class) = match node(of) {
        Ok(member) => (Msg::Select(Selection::Member(member)), "member-term"),
        Err(_) => (Msg::Lesson(LessonMsg::Term(Some(of.into()))), "word-term"),
    };
    // a term that is written like its key is the same in every language
    let translate = (text == of).then_some("no");
    html! {
        <a class={classes!("term", class)} href="#" {translate} onclick={inline(on, msg)}
            {onmouseenter} {onmouseleave} {onfocus} {onblur}>{ text.to_string() }</a>
    }
}

/// Handles clicks within a sentence. They're links without a target, because a button would break the line.
fn inline(on: &Callback<Msg>, msg: Msg) -> Callback<MouseEvent> {
    on.reform(move |event: MouseEvent| {
        event.prevent_default();
        msg.clone()
    })
}

/// Explains a term below the text in which it occurs.
pub fn meaning(words: Words, lesson: &Rc<Lesson>, at: usize, on: &Callback<Msg>) -> Html {
    let (text, step) = (&words.lesson, &lesson.steps[at]);
    html! {
        <aside class="meaning" role="status">
            { icon::button(text.close_term, icon::cross(), send(on, Msg::Lesson(LessonMsg::Term(None)))) }
            <h3>{ step.title.clone() }</h3>
            { for step.text.iter().map(|pieces| paragraph(words, pieces, on)) }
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
