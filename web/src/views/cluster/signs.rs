//! The dialog that explains every symbol of the picture.

use super::shape::{STAR, mark, sign as message_sign};
use crate::{present::cluster::message::Class, text::Words, ui::icon::CROWN};
use engine::etcd::raft::message::MessageType;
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
        let hue = if is_clients(*class) { "no-term" } else { "of-ink" };
        let name = kind.map(|kind| html! { <b translate="no">{ kind.to_string() }{ " " }</b> });
        html! {
            <li>{ picture(*class, false, hue) }<span>{ name }<em>{ paper }</em>{ ": " }{ meaning }</span></li>
        }
    });
    let beside = text.beside.iter().map(|(sign, means)| {
        let each = sign.split(' ').map(|sign| match mark(sign) {
            Some((d, rest)) => html! {
                <><svg class="mark" viewBox="0 0 12 12" aria-hidden="true"><path {d} /></svg>{ rest }{ " " }</>
            },
            None => html! { <>{ sign }{ " " }</> },
        });
        let reads = [Class::Heartbeat, Class::HeartbeatAnswer].into_iter();
        let reads = reads.filter(|_| sign.starts_with("ctx")).map(|it| picture(it, true, "of-ink"));
        html! { <li><code translate="no">{ for each }</code><span>{ for reads }{ *means }</span></li> }
    });
    html! {
        <div class="signs">
            <h3>{ text.messages }</h3>
            <ul>{ for messages }</ul>
            <h3>{ text.written }</h3>
            <ul>{ for beside }</ul>
            <h3>{ text.members }</h3>
            <ul>{ for members(words) }</ul>
            <h3>{ text.around }</h3>
            <ul>{ for around(words) }</ul>
        </div>
    }
}

/// The symbol of a message as a small picture.
pub fn picture(message: Class, marked: bool, class: &'static str) -> Html {
    let sign = message_sign(message, marked);
    html! {
        <svg viewBox="-12 -12 24 24" width="18" height="18" aria-hidden="true" {class}>
            <path class={classes!("sign", sign.filled.then_some("filled"))} d={sign.path} />
            if sign.starred { <path class="star" d={STAR} /> }
        </svg>
    }
}

/// Returns the symbol of a message by its name in the protocol, for texts that mention the message.
pub fn message(name: &str) -> Option<Html> {
    let is_it = |(_, kind): &&(Class, Option<MessageType>)| {
        kind.is_some_and(|kind| kind.to_string() == name)
    };
    MESSAGES.iter().find(is_it).map(|(class, _)| picture(*class, false, "of-ink"))
}

fn is_clients(class: Class) -> bool {
    matches!(class, Class::Request | Class::Reply | Class::Refusal)
}

/// A small version of a drawing from the stage, and its meaning.
fn sign(drawing: Html, means: &'static str) -> Html {
    html! {
        <li>
            <svg viewBox="-18 -18 36 36" width="34" height="34" aria-hidden="true">{ drawing }</svg>
            <span>{ means }</span>
        </li>
    }
}

fn members(words: Words) -> Vec<Html> {
    let text = &words.signs;
    let member = |role: &'static str, inside: Html| {
        html! { <g class={classes!("member", "t2", role)}>{ inside }</g> }
    };
    let body = || html! { <circle class="body" r="12" /> };
    let chip = |older: Option<&'static str>| {
        html! { <g class={classes!("held-value", older)}><rect x="-16" y="-8" width="32" height="16" rx="6" /></g> }
    };
    vec![
        sign(
            member(
                "leader",
                html! {
                    <>
                        <circle class="rim" r="16.5" />{ body() }
                        <path class="crown" d={CROWN} transform="scale(0.7)" />
                    </>
                },
            ),
            text.leader,
        ),
        sign(member("follower", body()), text.follower),
        sign(member("pre-candidate", body()), text.pre_candidate),
        sign(member("candidate", body()), text.candidate),
        sign(
            member(
                "follower learner",
                html! { <rect class="body" x="-11" y="-11" width="22" height="22" rx="4" /> },
            ),
            text.learner,
        ),
        sign(member("crashed", body()), text.crashed),
        sign(member("follower", chip(None)), text.value),
        sign(member("follower", chip(Some("older"))), text.older_value),
        sign(
            html! {
                <g class="timer" transform="rotate(-90)">
                    <circle class="track" r="13" pathLength="12" stroke-dasharray="0.8 0.2" />
                    <circle class="passed" r="13" pathLength="12"
                        stroke-dasharray="0.8 0.2 0.8 0.2 0.8 0.2 0.8 0.2 0.8 0.2 0 12" />
                </g>
            },
            text.timer,
        ),
    ]
}

fn around(words: Words) -> Vec<Html> {
    let text = &words.signs;
    let entry = |x: &'static str, class: &'static str| {
        html! { <rect class={classes!("entry", class)} {x} y="-6" width="9" height="12" rx="2.5" /> }
    };
    let link = |class: &'static str| {
        html! { <g class={classes!("link", class)}><path class="wire" d="M-16 8L16 -8" /></g> }
    };
    vec![
        sign(
            html! {
                <>
                    { entry("-16", "t2 committed") }{ entry("-4.5", "t2 durable") }{ entry("7", "t2 volatile") }
                </>
            },
            text.log,
        ),
        sign(
            html! { <>{ entry("-14", "t1 committed") }{ entry("2", "t2 committed") }</> },
            text.term,
        ),
        sign(
            html! { <g class="scissors"><circle r="9" /><path d="M-4 -4L4 4M4 -4L-4 4" /></g> },
            text.lost,
        ),
        sign(link("cut"), text.cut),
        sign(link("held"), text.held),
        sign(html! { <path class="pipeline" d="M-16 8L16 -8" /> }, text.snapshot),
    ]
}
