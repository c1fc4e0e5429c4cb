//! The dialog that explains every symbol of the picture.

use super::member::entry_style;
use crate::{
    ui::icon::CROWN,
    views::pictures::{
        handles::{self, CLOCK, JOIN, PLUG, SCISSORS},
        parts::{member::body, sign::sign},
        player::symbol,
    },
};
use engine::etcd::raft::message::MessageType;
use model::{
    present::cluster::{
        frame::{EntryState, MemberView, Role},
        message::Class,
    },
    scene::{Element, ElementKind, Font, Hue, Point, Rect, Shape, Style, Tone},
    text::Words,
};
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
        let hue = if is_clients(*class) { Hue::You } else { Hue::Grey };
        let name = kind.map(|kind| html! { <b translate="no">{ kind.to_string() }{ " " }</b> });
        html! {
            <li>{ picture(*class, false, hue) }<span>{ name }<em>{ paper }</em>{ ": " }{ meaning }</span></li>
        }
    });
    let beside = text.beside.iter().map(|(sign, means)| {
        let reads = [Class::Heartbeat, Class::HeartbeatAnswer].into_iter();
        let reads =
            reads.filter(|_| sign.starts_with("ctx")).map(|it| picture(it, true, Hue::Grey));
        html! { <li><code translate="no">{ *sign }</code><span>{ for reads }{ *means }</span></li> }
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
            <ul>{ for messages }</ul>
            <h3>{ text.written }</h3>
            <ul>{ for beside }</ul>
        </div>
    }
}

/// The symbol of a message as a small picture.
pub fn picture(message: Class, marked: bool, hue: Hue) -> Html {
    symbol(
        &[sign(message, marked).element(ElementKind::Note.shared(), Rect::default()).hue(hue)],
        20,
    )
}

/// Returns the symbol of a message by its name in the protocol, for texts that mention the message.
pub fn message(name: &str) -> Option<Html> {
    let is_it = |(_, kind): &&(Class, Option<MessageType>)| {
        kind.is_some_and(|kind| kind.to_string() == name)
    };
    MESSAGES.iter().find(is_it).map(|(class, _)| picture(*class, false, Hue::Grey))
}

fn is_clients(class: Class) -> bool {
    matches!(class, Class::Request | Class::Reply | Class::Refusal)
}

/// A small version of a drawing from the stage, and its meaning.
fn item(elements: &[Element], means: &'static str) -> Html {
    html! { <li>{ symbol(elements, 34) }<span>{ means }</span></li> }
}

fn centred(width: i32, height: i32, shape: Shape, style: Style) -> Element {
    Element::new(ElementKind::Note.shared(), Rect::around(0, 0, width, height), shape, style)
}

/// Returns an election timer of which a third has passed.
pub(super) fn timer(size: i32, whole: u64) -> [Element; 2] {
    let dashes = |part, style| centred(size, size, Shape::Dashes { part, whole }, style);
    [dashes(whole, Style::Thin).hue(Hue::Grey), dashes(whole / 3, Style::Heavy)]
}

pub(super) fn entry(x: i32, term: u64, state: EntryState) -> Element {
    Element::new(
        ElementKind::Note.shared(),
        Rect::around(x, 0, 10, 12),
        Shape::Box(3),
        entry_style(state),
    )
    .hue(Hue::Term(term))
}

fn members(words: Words) -> Vec<Html> {
    let text = &words.signs;
    let member = |role, learner| {
        let view = MemberView { role, learner, term: 2, ..MemberView::default() };
        Element { captions: Vec::new(), ..body(&view, Rect::around(0, 0, 28, 28), 0) }
    };
    let crown = centred(18, 12, Shape::Sign(CROWN), Style::Sheet);
    vec![
        item(&[member(Role::Leader, false), crown], text.leader),
        item(&[member(Role::Follower, false)], text.follower),
        item(&[member(Role::PreCandidate, false)], text.pre_candidate),
        item(&[member(Role::Candidate, false)], text.candidate),
        item(&[member(Role::Follower, true)], text.learner),
        item(&[member(Role::Crashed, false)], text.crashed),
        item(&[centred(32, 16, Shape::Box(6), Style::Solid)], text.value),
        item(&[centred(32, 16, Shape::Box(6), Style::Dashed)], text.older_value),
        item(&timer(26, 12), text.timer),
        item(&[number("2", Shape::Round, Style::Tinted).hue(Hue::Term(2))], text.term_number),
    ]
}

fn around(words: Words) -> Vec<Html> {
    use EntryState::{Committed, Durable, Volatile};
    let text = &words.signs;
    let line = |path, style| centred(32, 16, Shape::Sign(path), style);
    vec![
        item(&[entry(-12, 2, Committed), entry(0, 2, Durable), entry(12, 2, Volatile)], text.log),
        item(&[entry(-8, 1, Committed), entry(8, 2, Committed)], text.term),
        item(&[centred(18, 18, Shape::Lost, Style::Outlined)], text.lost),
        item(&[line("M-16 8L-4 2M4 -2L16 -8", Style::Faint)], text.cut),
        item(&[line("M-16 8L16 -8", Style::Broken)], text.held),
        item(&[line("M-16 8L16 -8", Style::Dotted)], text.snapshot),
        item(&[line(PLUG, Style::Solid).hue(Hue::You)], text.plug),
        item(&[handle(SCISSORS)], text.scissors),
        item(&[handle(JOIN).hue(Hue::Ink)], text.join),
    ]
}

fn store(words: Words) -> Vec<Html> {
    let text = &words.signs;
    vec![
        item(&[number("13", Shape::Box(5), Style::Plain)], text.index),
        item(&[number("4", Shape::Round, Style::Plain)], text.revision),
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
