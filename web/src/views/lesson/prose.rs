//! A lesson's paragraphs. Commands can be run, and terms light up their meaning in the picture. In
//! an article, members and pets also look as they do in the section's figure.

use super::light;
use crate::{ui::prose::code, views::pictures::player::face_url};
use account::cluster::frame::{MemberView, Role};
use engine::{
    base::MachineId,
    etcd::etcdctl::parse::value::node,
    lab::{
        lesson::{LESSON_LINK, Paragraph, Piece},
        script::syntax::parse::parse_for_any,
    },
};
use figures::{omitted::Omitted, options::Selection, read::entry::label::pet, scene::term_class};
use model::{
    state::{
        lab::terminal::scrollback::FIRST,
        msg::{LessonMsg, Msg},
    },
    text::Words,
};
use std::cell::RefCell;
use yew::prelude::*;

/// The classes that make a name look like the member's circle.
pub(super) struct MemberLook {
    member: MachineId,
    term: &'static str,
    role: Option<&'static str>,
}

impl MemberLook {
    pub fn new(view: &MemberView, omitted: Omitted) -> MemberLook {
        let term = if omitted.terms { Omitted::ANY_TERM } else { omitted.color_of(view.term) };
        let role = match view.role {
            Role::Leader => Some("leads"),
            Role::Crashed => Some("down"),
            Role::Follower | Role::Candidate | Role::PreCandidate => None,
        };
        MemberLook { member: view.id, term: term_class(term), role }
    }
}

pub struct Prose<'a> {
    pub(super) words: Words,
    /// `None` on paper.
    on: Option<&'a Callback<Msg>>,
    /// `None` outside an article.
    members: Option<&'a [MemberLook]>,
    /// A pet only gets its face once.
    pets_seen: RefCell<Vec<&'static str>>,
}

impl<'a> Prose<'a> {
    pub fn new(words: Words, on: &'a Callback<Msg>) -> Prose<'a> {
        Prose { words, on: Some(on), members: None, pets_seen: RefCell::default() }
    }

    pub(super) fn in_article(
        words: Words,
        members: &'a [MemberLook],
        on: Option<&'a Callback<Msg>>,
    ) -> Prose<'a> {
        Prose { words, on, members: Some(members), pets_seen: RefCell::default() }
    }

    pub(super) fn is_in_article(&self) -> bool {
        self.members.is_some()
    }

    pub fn paragraphs(&self, paragraphs: &[Paragraph]) -> Html {
        paragraphs.iter().map(|pieces| self.paragraph(pieces)).collect()
    }

    pub(super) fn paragraph(&self, pieces: &[Piece]) -> Html {
        html! { <p>{ self.line(pieces) }</p> }
    }

    pub(super) fn line(&self, pieces: &[Piece]) -> Html {
        let pieces = pieces.iter().map(|piece| match piece {
            Piece::Plain(text) => self.plain(text),
            Piece::Strong(text) => html! { <strong>{ self.plain(text) }</strong> },
            Piece::Code(text) => self.command(text),
            Piece::Term { text, of } => self.term(text, of),
        });
        pieces.collect()
    }

    fn plain(&self, text: &str) -> Html {
        if self.members.is_none() {
            return text.into();
        }

        let (mut parts, mut done) = (Vec::new(), 0);
        // a name in a path or in a flag isn't the member
        let is_in_word = |letter: char| letter.is_ascii_alphanumeric() || "-_/=".contains(letter);
        let mut start = 0;
        for piece in text.split_inclusive(|letter| !is_in_word(letter)) {
            let word = piece.trim_end_matches(|letter| !is_in_word(letter));
            if let Some(picture) = self.member(word).or_else(|| self.pet(word)) {
                parts.extend([text[done..start].into(), picture]);
                done = start + word.len();
            }
            start += piece.len();
        }
        parts.push(text[done..].into());
        parts.into_iter().collect()
    }

    fn member(&self, word: &str) -> Option<Html> {
        let member = node(word).ok().filter(|member| member.to_string() == word)?;
        let look = self.members?.iter().find(|look| look.member == member);
        let class = classes!("member-name", look.map(|it| it.term), look.and_then(|it| it.role));
        Some(html! {
            <span class="member-word" translate="no" onmouseenter={light::on(word)} onmouseleave={light::off()}>
                <span {class}>{ word }</span>
            </span>
        })
    }

    fn pet(&self, word: &str) -> Option<Html> {
        let name = pet(word.to_ascii_lowercase().as_bytes())?;
        let mut seen = self.pets_seen.borrow_mut();
        if seen.contains(&name) {
            return None;
        }
        seen.push(name);
        Some(html! {
            <span class="pet" translate="no" onmouseenter={light::on(name)} onmouseleave={light::off()}>
                <img src={face_url(name)} alt="" />{ word }
            </span>
        })
    }

    fn command(&self, text: &str) -> Html {
        let Some(on) = self.on.filter(|_| matches!(parse_for_any(text), Ok(Some(_)))) else {
            return code(text);
        };
        let onclick = inline(on, Msg::RunLine(FIRST, text.into()));
        html! { <a class="command" href="#" title={self.words.lesson.run} {onclick}>{ code(text) }</a> }
    }

    /// A click opens the member or the glossary's entry.
    fn term(&self, text: &str, of: &str) -> Html {
        if let Some(member) = self.member(text) {
            return member;
        }
        let Some(on) = self.on else { return html! { <b>{ text }</b> } };

        if of.starts_with(LESSON_LINK) {
            return html! { <a href={of.to_string()}>{ text }</a> };
        }

        let (msg, class) = match node(of) {
            Ok(member) => (Msg::Select(Selection::Member(member)), "member-term"),
            Err(_) => (Msg::Lesson(LessonMsg::Term(Some(of.into()))), "word-term"),
        };
        // a term that is written like its key is the same in every language
        let translate = (text == of).then_some("no");
        html! {
            <a class={classes!("term", class)} href="#" {translate} onclick={inline(on, msg)}
                onmouseenter={light::on(of)} onmouseleave={light::off()}
                onfocus={light::on(of)} onblur={light::off()}>{ text }</a>
        }
    }
}

/// Handles clicks within a sentence. They're links without a target, because a button would break the line.
fn inline(on: &Callback<Msg>, msg: Msg) -> Callback<MouseEvent> {
    on.reform(move |event: MouseEvent| {
        event.prevent_default();
        msg.clone()
    })
}
