//! The dialog that explains every symbol of the picture.

use super::player::illustration;
use crate::browser::measure;
use account::cluster::{
    frame::{MemberView, Role},
    message::Class,
};
use engine::{
    base::{MachineId, Time},
    etcd::raft::message::MessageType,
};
use figures::{
    handles::{self, PLUG, SCISSORS},
    read::{
        entry::label::{Label, Purpose},
        inside::watchers::Group,
        intent::Phrase,
        log::{Entry, Safety},
    },
    scene::{Element, Hue, Point, Rect, Shape, Style, Text},
    widgets::{
        ClientFigure,
        message::Cargo,
        sample::{Sample, id},
    },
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

const FRAME: Rect = Rect { left: 0, top: 0, right: 84, bottom: 48 };

/// The dialog's content.
pub fn signs(words: Words) -> Html {
    let text = &words.signs;
    let messages = MESSAGES.iter().map(|(class, kind)| {
        let (paper, meaning) = text.message(*class);

        let name = kind.map(|kind| html! { <b translate="no">{ kind.to_string() }{ " " }</b> });
        html! {
            <li><span>{ name }<em>{ paper }</em>{ ": " }{ meaning }</span></li>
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
            <ul>{ for log(words) }{ for store(words) }</ul>
            <h3>{ text.messages }</h3>
            <ul>{ for forms_of_messages(words) }</ul>
            <ul>{ for messages }</ul>
            <h3>{ text.written }</h3>
            <ul>{ for beside }</ul>
        </div>
    }
}

/// A small version of a drawing from the stage, and its meaning.
fn item(words: Words, means: &'static str, draw: impl FnOnce(&mut Sample)) -> Html {
    let mut sample = Sample::new(words.pictures(), measure::theme(), FRAME.size());
    draw(&mut sample);
    html! { <li>{ illustration(&sample.finish()) }<span>{ means }</span></li> }
}

fn middle() -> Rect {
    Rect::square(FRAME.center(), 32)
}

fn shape(words: Words, means: &'static str, element: Element) -> Html {
    item(words, means, |it| it.add(element))
}

fn members(words: Words) -> Vec<Html> {
    let text = &words.signs;
    let follower =
        MemberView { id: MachineId(1), role: Role::Follower, term: 2, ..MemberView::default() };
    let vote_lease = Some((Time::from_ms(600), Time::from_ms(1000)));
    let with_role = |role| MemberView { role, ..follower.clone() };
    let members = [
        (with_role(Role::Leader), text.leader),
        (follower.clone(), text.follower),
        (with_role(Role::Candidate), text.candidate),
        (MemberView { learner: true, ..follower.clone() }, text.learner),
        (with_role(Role::Crashed), text.crashed),
        (MemberView { timer: Some((4, 12)), ..follower.clone() }, text.timer),
        (MemberView { timer: Some((4, 12)), vote_lease, ..follower.clone() }, text.vote_lease),
    ];
    let clients =
        [(ClientFigure::YOU, text.you), (ClientFigure { id: 2, is_paused: false }, text.client)];

    let members = members.map(|(view, means)| item(words, means, |it| it.member(&view, middle())));
    let clients =
        clients.map(|(figure, means)| item(words, means, |it| it.client(figure, middle())));
    members.into_iter().chain(clients).collect()
}

fn around(words: Words) -> Vec<Html> {
    let text = &words.signs;
    let line = |path, style| Element::new(id(), middle(), Shape::Sign(path), style);
    let lost = Element::new(id(), middle().expand(-7), Shape::Lost, Style::Outlined);
    vec![
        shape(words, text.lost, lost.hue(Hue::Alarm)),
        shape(words, text.cut, line("M-16 8L16 -8", Style::Broken).hue(Hue::Alarm)),
        shape(words, text.held, line("M-16 8L16 -8", Style::Broken)),
        shape(words, text.plug, line(PLUG, Style::Solid).hue(Hue::You)),
        shape(words, text.scissors, handles::sign(id(), FRAME.center(), 24, SCISSORS)),
    ]
}

fn log(words: Words) -> Vec<Html> {
    let text = &words.signs;
    let entry = |means, safety| item(words, means, |it| it.entry(Some("dog"), 2, safety, middle()));
    let term_start = Label { purpose: Purpose::NewLeader, ..Label::new("", "") };
    let term_start = Entry { term: 3, ..Entry::unlogged(term_start) };
    vec![
        entry(text.committed, Safety::Committed),
        entry(text.stored, Safety::Stored),
        entry(text.in_memory, Safety::NotOnDisk),
        item(words, text.missing, |it| it.missing(middle())),
        item(words, text.term_start, |it| it.tile(&term_start, Safety::Committed, middle())),
    ]
}

fn store(words: Words) -> Vec<Html> {
    let (text, band) = (&words.signs, FRAME.with_height(32));
    let drum = Element::new(id(), FRAME.at_most(20, 24), Shape::Drum, Style::Band).classes("drum");
    vec![
        shape(words, text.drum, drum),
        item(words, text.generation, |it| it.key(&[Some("cat"), Some("dog")], band, None)),
        item(words, text.delete, |it| it.key(&[Some("cat"), None], band, None)),
        item(words, text.watcher, |it| {
            it.watcher(Group::Synced, FRAME.center_top(), band.translate(Point { x: 0, y: 8 }))
        }),
        item(words, text.lease, |it| it.lease(Some(6), band)),
    ]
}

fn forms_of_messages(words: Words) -> Vec<Html> {
    let (text, heading) = (&words.signs, Point { x: 1, y: 0 });
    let says = |phrase, is_answer| Some(Cargo { text: Text::words(phrase), is_answer, heading });
    let message =
        |means, cargo| item(words, means, |it| it.message(cargo, Hue::Term(2), FRAME.center()));
    vec![
        item(words, text.carries, |it| {
            let cargo = Cargo { text: it.face("dog"), is_answer: false, heading };
            it.message(Some(cargo), Hue::You, FRAME.center());
        }),
        message(text.asks, says("?", false)),
        message(text.answers, says(words.ring.phrase(Phrase::Yes), true)),
        message(text.routine, None),
    ]
}
