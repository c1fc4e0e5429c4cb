//! The chosen message in full: its fields, its cause, and what its receiver has decided.

use crate::ui::{icon, send};
use account::cluster::{message::Class, response_brief};
use engine::{
    lab::script::syntax::print,
    sim::{Body, MomentId, timeline::Timeline},
};
use figures::{
    layouts::lanes::wordings::name,
    read::entry::label::Label,
    read::lanes::{
        LanesView,
        message::{End, Message},
    },
    text::{Exact, bidi::isolate_arguments, latency},
};
use model::{
    present::tools::why::{Happened, decision_lines},
    state::{msg::Msg, ui::lanes::LanesMsg},
    text::Words,
};
use yew::prelude::*;

/// Of a message with many entries, only this much is printed.
const MAX_FIELD_LETTERS: usize = 400;

pub(super) fn card(words: Words, view: &LanesView, message: &Message, on: &Callback<Msg>) -> Html {
    let (text, timeline) = (&words.lanes, view.run.timeline);
    let seek = |moment: MomentId, label: String| html! { <button class="link" title={text.go(moment)} onclick={send(on, Msg::Seek(moment))}>{ label }</button> };
    let (paper, meaning) = words.signs.message(message.class());
    let cause =
        timeline.moment(message.cause).map(|it| words.happened(&Happened::at(timeline, it)));
    let arrival = message.ended().and_then(|id| timeline.moment(id));
    let took = arrival.map_or(timeline.now(), |it| it.at).since(message.sent);
    // it mustn't cover its own arrow
    let side = if view.scale.share(message.sent) > 0.45 { "at-start" } else { "at-end" };

    html! {
        <aside class={classes!("lanes-card", side)} aria-label={text.detail} tabindex="0">
            <header>
                <h2 translate="no" aria-live="polite">{ format!("{} {} → {}", name(message.kind, words.pictures()), message.from, message.to) }</h2>
                { icon::button(text.close, icon::cross(), send(on, Msg::Lanes(LanesMsg::Deselect))) }
            </header>
            <dl>
                <dt>{ words.signs.what }</dt><dd>{ format!("{paper}: {meaning}") }</dd>
                if let Some(fields) = fields(timeline, message) { <dt>{ text.fields }</dt><dd><pre translate="no">{ fields }</pre></dd> }
                <dt>{ text.sent }</dt><dd>{ seek(message.cause, Exact(message.sent).to_string()) }</dd>
                <dt>{ text.end }</dt>
                <dd>
                    if let Some(moment) = message.ended() { { seek(moment, ended(message, words)) } } else { { ended(message, words) } }
                    { format!(" · {}", text.took(&latency(took))) }
                </dd>
                <dt>{ text.cause }</dt><dd>{ cause }</dd>
            </dl>
            if let Some(decisions) = arrival.map(decision_lines) {
                <h3>{ text.decided }</h3>
                if decisions.is_empty() { <p>{ text.decided_nothing }</p> }
                <ul>
                    { for decisions.into_iter().map(|(rule, line)| html! {
                        <li><b>{ words.rule(rule).title }</b><pre translate="no">{ line }</pre></li>
                    }) }
                </ul>
            }
        </aside>
    }
}

/// Returns a message's fields by etcd's names. Only a world in which it's on its way has them.
#[expect(clippy::wildcard_enum_match_arm, reason = "the others say nothing beyond their kind")]
fn fields(timeline: &Timeline, message: &Message) -> Option<String> {
    let earlier =
        message.packet_in(timeline.world()).is_none().then(|| timeline.world_at(message.cause));
    let world = earlier.as_ref().unwrap_or(timeline.world());
    let packet = message.packet_in(world)?;
    let whole = match &packet.body {
        Body::Raft(raft) | Body::Snapshot { message: raft, .. } => {
            let numbers = [
                ("Term", raft.term),
                ("Index", raft.index),
                ("LogTerm", raft.log_term),
                ("Commit", raft.commit),
                ("RejectHint", raft.reject_hint),
            ];
            let mut lines = Vec::from_iter(
                numbers
                    .iter()
                    .filter(|(_, value)| *value > 0)
                    .map(|(name, value)| format!("{name}: {value}")),
            );
            lines.extend(raft.reject.then(|| "Reject: true".into()));
            // a read's context travels as an entry without an index
            let is_read = matches!(message.class(), Class::ReadIndex | Class::ReadIndexAnswer);
            let context = if is_read { &raft.entries.first()?.data[..] } else { &raft.context[..] };
            if !context.is_empty() {
                lines.push(format!(
                    "Context: {}",
                    String::from_iter(context.iter().map(|byte| format!("{byte:02x}")))
                ));
            }
            if !is_read && !raft.entries.is_empty() {
                let entries =
                    raft.entries.iter().map(|it| Label::of_entry(&world.names(), it).line());
                lines.push(format!("Entries: [{}]", Vec::from_iter(entries).join(", ")));
            }
            lines.join("\n")
        }
        Body::Request { request, .. } | Body::Say { request, .. } => {
            isolate_arguments(&print::request(request))
        }
        Body::Reply { result: Ok(response), .. } | Body::Push { response, .. } => {
            format!("{} {}", response.name(), response_brief(world, response))
        }
        Body::Reply { result: Err(error), .. } => error.to_string(),
        _ => return None,
    };
    let end = whole.floor_char_boundary(MAX_FIELD_LETTERS);
    Some(format!("{}{}", &whole[..end], if end < whole.len() { " …" } else { "" }))
}

/// Describes what happened to a message, in a few words.
pub(super) fn ended(message: &Message, words: Words) -> String {
    let text = &words.lanes;
    match message.end {
        End::Arrived { at, .. } => text.arrived(Exact(at)),
        End::Lost { at, why, .. } => text.lost(Exact(at), words.loss(why)),
        End::Flying { due } => text.flying(Exact(due)),
        End::Held => text.held.to_string(),
    }
}
