//! The chosen message in full, with links to its moments.

use super::detail::{Decided, Detail, name};
use crate::ui::{icon, send};
use engine::{
    base::NOWHERE,
    sim::{MomentId, PacketKind},
};
use model::{
    present::cluster::message::Class,
    scene::term_class,
    state::{msg::Msg, ui::lanes::LanesMsg},
    text::Words,
};
use yew::prelude::*;

pub(super) fn card(words: Words, detail: &Detail, on: &Callback<Msg>) -> Html {
    let text = &words.lanes;
    let hue = detail.term.map_or("no-term", term_class);
    let seek = |moment: MomentId, label: &str| {
        let onclick = send(on, Msg::Seek(moment));
        let title = text.go(moment);
        html! { <button class="go" {title} {onclick}>{ label }</button> }
    };
    let let_go = send(on, Msg::Lanes(LanesMsg::Choose(None)));
    let term = detail.term.map(|term| words.stage.term(term));
    html! {
        <aside class={classes!("lanes-card", hue)} aria-label={text.detail} tabindex="0">
            <header>
                <h3>
                    <b>{ message_name(words, detail.line.kind) }</b>{ " " }
                    <span translate="no">
                        { detail.line.from.to_string() }{ " → " }{ detail.line.to.to_string() }
                    </span>
                </h3>
                { icon::button(text.close, icon::cross(), let_go) }
            </header>
            <dl>
                <dt>{ words.signs.what }</dt><dd>{ what(words, detail.line.class()) }</dd>
                <dt>{ text.sent }</dt>
                <dd>
                    { seek(detail.cause.0, &detail.sent) }
                    { term.map(|term| format!(" · {term}")) }
                </dd>
                <dt>{ text.end }</dt>
                <dd>
                    { match detail.ended {
                        Some(moment) => seek(moment, &detail.end),
                        None => detail.end.clone().into(),
                    } }
                    { format!(" · {}", text.took(&detail.took)) }
                </dd>
                <dt>{ text.cause }</dt><dd>{ &detail.cause.1 }</dd>
            </dl>
            if detail.ended.is_some() {
                <h3>{ text.decided }</h3>
                if detail.decisions.is_empty() {
                    <p class="none">{ text.decided_nothing }</p>
                }
                <ul>{ for detail.decisions.iter().map(decided) }</ul>
            }
        </aside>
    }
}

/// The message's name in the Raft paper, and its meaning.
fn what(words: Words, class: Class) -> String {
    let (paper, meaning) = words.signs.message(class);
    format!("{paper}: {meaning}")
}

/// Describes the message for screen readers.
pub(super) fn sentence(words: Words, detail: &Detail) -> String {
    let (from, to) = (detail.line.from.to_string(), detail.line.to.to_string());
    words.lanes.message(&detail.name, &from, &to, &detail.end)
}

/// The name of a message. etcd's own names aren't translated.
pub(super) fn message_name(words: Words, kind: PacketKind) -> Html {
    let name = name(kind, words);
    match matches!(kind, PacketKind::Raft(_)) {
        true => html! { <span translate="no">{ name }</span> },
        false => name.into(),
    }
}

fn decided(decided: &Decided) -> Html {
    html! {
        <li>
            <b>
                if decided.member != NOWHERE {
                    <span translate="no">{ format!("{} ", decided.member) }</span>
                }
                { decided.title }
            </b>
            <pre translate="no">{ &decided.log }</pre>
        </li>
    }
}
