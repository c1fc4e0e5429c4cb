//! The dialog that explains every symbol of the picture.

use crate::views::pictures::player::symbol;
use account::cluster::{
    frame::{MemberView, Role},
    message::Class,
};
use engine::etcd::raft::message::MessageType;
use figures::{
    handles::{self, CLOCK, PLUG, SCISSORS},
    scene::{Element, ElementKind, Font, Hue, Point, Rect, Shape, Style, Tone},
    widgets::{member::body, sign::sign},
};
use model::text::Words;
use yew::prelude::*;

/// In the order in which a newcomer meets them, each with its name in the protocol.
const MESSAGES: [(Class, Option<MessageType>); 16] = [
    (Class::Append, Some(MessageType::App)),
    (Class::AppendAnswer, Some(MessageType::AppResp)),
    (Class::Heartbeat, Some(MessageType::Heartbeat)),
    (Class::HeartbeatAnswer, Some(MessageType::HeartbeatResp)),
    (Class::PreVote, Some(MessageType::PreVote)),
    (Class::PreVoteAnswer, Some(MessageType::PreVoteResp)),
    (Class::Vote, Some(MessageType::Vote)),
    (Class::VoteAnswer, Some(MessageType::VoteResp)),
    (Class::Proposal, Some(MessageType::Prop)),
    (Class::ReadIndex, Some(MessageType::ReadIndex)),
    (Class::ReadIndexAnswer, Some(MessageType::ReadIndexResp)),
    (Class::Snapshot, Some(MessageType::Snap)),
    (Class::Other, None),
    (Class::Request, None),
    (Class::Reply, None),
    (Class::Refusal, None),
];

/// The dialog's content.
pub fn signs(words: Words) -> Html {
    let text = &words.signs;
    let messages = MESSAGES.iter().map(|(class, kind)| {
        let (paper, meaning) = text.message(*class);
        let sign = sign(*class, false).element(ElementKind::Note.shared(), Rect::default());
        let name = kind.map(|kind| html! { <b translate="no">{ kind.to_string() }{ " " }</b> });
        html! {
            <li>{ symbol(&[sign.hue(Hue::Grey)], 20) }<span>{ name }<em>{ paper }</em>{ ": " }{ meaning }</span></li>
        }
    });
    let beside = text.beside.iter().map(|(sign, means)| {
        html! { <li><code translate="no">{ *sign }</code><span>{ *means }</span></li> }
    });
    html! {
        <div class="signs">
            <h3>{ text.members }</h3>
            <ul>{ for members(words) }</ul>
            <h3>{ text.around }</h3>
            <ul>{ for around(words) }</ul>
            <h3>{ text.store }</h3>
            <ul>{ for store(words) }</ul>
            <h3>{ text.messages }</h3>
            <p>{ text.messages_more }</p>
            <ul>{ for messages }</ul>
            <h3>{ text.written }</h3>
            <ul>{ for beside }</ul>
        </div>
    }
}

/// A small version of a drawing from the stage, and its meaning.
fn item(elements: &[Element], means: &'static str) -> Html {
    html! { <li>{ symbol(elements, 34) }<span>{ means }</span></li> }
}

fn centred(width: i32, height: i32, shape: Shape, style: Style) -> Element {
    Element::new(ElementKind::Note.shared(), Rect::around(0, 0, width, height), shape, style)
}

fn entry(x: i32, term: u64, style: Style) -> Element {
    Element::new(ElementKind::Note.shared(), Rect::around(x, 0, 10, 12), Shape::Box(3), style)
        .hue(Hue::Term(term))
        .classes("entry")
}

fn members(words: Words) -> Vec<Html> {
    let text = &words.signs;
    let member = |role, learner| {
        let view = MemberView { role, learner, term: 2, ..MemberView::default() };
        Element { captions: Vec::new(), ..body(&view, Rect::around(0, 0, 28, 28)) }
    };
    let crown = centred(18, 16, Shape::Crown, Style::Sheet);
    vec![
        item(&[member(Role::Leader, false), crown], text.leader),
        item(&[member(Role::Follower, false)], text.follower),
        item(&[member(Role::PreCandidate, false)], text.pre_candidate),
        item(&[member(Role::Candidate, false)], text.candidate),
        item(&[member(Role::Follower, true)], text.learner),
        item(&[member(Role::Crashed, false)], text.crashed),
        item(
            &[
                centred(26, 26, Shape::Round, Style::Track),
                centred(26, 26, Shape::Arc { part: 2, whole: 3 }, Style::Heavy),
            ],
            text.timer,
        ),
        item(&[number("2", Shape::Round, Style::Tinted).hue(Hue::Term(2))], text.term_number),
    ]
}

fn around(words: Words) -> Vec<Html> {
    let text = &words.signs;
    let line = |path, style| centred(32, 16, Shape::Sign(path), style);
    vec![
        item(
            &[
                entry(-12, 2, Style::Tinted),
                entry(0, 2, Style::Dashed),
                entry(12, 2, Style::Dotted),
            ],
            text.log,
        ),
        item(&[entry(-8, 1, Style::Tinted), entry(8, 2, Style::Tinted)], text.term),
        item(&[centred(18, 18, Shape::Lost, Style::Outlined).hue(Hue::Alarm)], text.lost),
        item(&[line("M-16 8L16 -8", Style::Broken).hue(Hue::Alarm)], text.cut),
        item(&[line("M-16 8L16 -8", Style::Broken)], text.held),
        item(&[line(PLUG, Style::Solid).hue(Hue::You)], text.plug),
        item(&[handle(SCISSORS)], text.scissors),
    ]
}

fn store(words: Words) -> Vec<Html> {
    let text = &words.signs;
    vec![
        item(&[number("13", Shape::Box(5), Style::Plain)], text.index),
        item(&[number("4", Shape::Round, Style::Plain)], text.revision),
        item(&[centred(18, 16, Shape::Crown, Style::Solid).hue(Hue::Term(3))], text.term_start),
        item(&[centred(20, 24, Shape::Drum, Style::Band).classes("drum")], text.drum),
        item(&[centred(10, 10, Shape::Round, Style::Solid)], text.put),
        item(&[centred(10, 10, Shape::Cross, Style::Line)], text.delete),
        item(
            &[centred(
                32,
                16,
                Shape::Capsule { is_start_open: false, is_end_open: true },
                Style::Band,
            )],
            text.generation,
        ),
        item(&[handle(CLOCK).hue(Hue::Ink)], text.lease),
    ]
}

fn number(digits: &str, shape: Shape, style: Style) -> Element {
    centred(24, 24, shape, style).caption(0, digits, Font::Literal, Tone::Ink)
}

fn handle(path: &'static str) -> Element {
    handles::sign(ElementKind::Note.shared(), Point { x: 0, y: 0 }, 24, path)
}
