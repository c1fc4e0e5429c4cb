//! The buttons beside the prompt that put a request together.

use super::view::View;
use crate::{
    ui::{send, translatable},
    views::hands::Presence,
};
use engine::{base::Bytes, etcd::server::Request, lab::script::clause::Clause};
use model::{
    present::{
        member::{Label, label},
        play::compaction::Preview,
    },
    state::{
        State,
        lab::{
            composer::{Composer, Verb, requests, unused_lease},
            survey::{foremost, needs_login},
            wait::leader,
        },
        msg::{HandMsg, Msg},
        ui::{level::Level, panes::Width},
    },
    text::{Words, measure::tail},
};
use yew::prelude::*;

/// Returns true once there's a write. A lesson's text needs the room, unless the reader has reached for a handle.
pub(super) fn is_shown(state: &State) -> bool {
    let State { lab, ui, guide, .. } = state;
    let has_picture = ui.level.is_overview() || ui.level == Level::Member;
    let is_wanted = if guide.reading().is_some() {
        let is_roomy = ui.width != Width::Narrow && !ui.presenting && ui.stage.height >= ROOMY;
        is_roomy || guide.detour().is_some() && lab.playback.playing
    } else {
        requests(lab.timeline()).any(|request| matches!(request, Request::Put(_)))
            || foremost(lab.timeline().world()).is_some_and(|server| server.store().revision() > 1)
    };
    let is_playable =
        has_picture && ui.why.is_none() && Presence::of(state) == Some(Presence::Shown);
    is_playable && (is_wanted || lab.composer != Composer::default())
}

pub(super) fn composer(view: &View, on: &Callback<Msg>) -> Html {
    let text = &view.words.play;
    let timeline = view.state.lab.timeline();
    let world = timeline.world();
    let chosen = &view.state.lab.composer;
    let verb = view.state.verb();
    let preview = Preview::new(world, chosen);
    let note = match verb {
        _ if needs_login(world) => text.login_note,
        Verb::Get if chosen.is_serializable => text.serializable_note,
        Verb::Get if chosen.verb.is_some() => text.linearizable_note,
        Verb::Put | Verb::Delete if leader(world).is_none() => text.leaderless_note,
        Verb::Watch => text.watch_note,
        Verb::Lease if unused_lease(world).is_some() => text.attach_note,
        Verb::Lease => text.grant_note,
        Verb::Compact if preview.as_ref().is_some_and(Preview::is_too_old) => "",
        Verb::Compact => text.compact_note,
        Verb::Put | Verb::Get | Verb::Delete if view.ui.level == Level::Cluster => text.ring_note,
        Verb::Put | Verb::Get | Verb::Delete => text.rows_note,
    };
    let preview = preview.map(|preview| removed(view.words, &preview));
    let oldest = foremost(world).map_or(0, |server| server.store().compact_revision()).max(2);
    let chosen = Composer { verb: Some(verb), key: Some(chosen.key(timeline)), ..chosen.clone() };
    let keys = chosen.keys(timeline);
    let new_key = chosen.new_key(timeline);
    html! { <Choices words={view.words} {chosen} {keys} asked={asked(view.state)} {new_key} {oldest} {preview} {note} {on} /> }
}

/// Returns the keys and values that the open task still asks for.
fn asked(state: &State) -> Vec<(Bytes, Bytes)> {
    let marks = state.guide.reading().into_iter().flat_map(|reading| {
        reading.step().goal.iter().flat_map(|goal| &goal.marks).zip(&reading.answers.reached)
    });
    let open = marks.filter(|(_, is_reached)| !**is_reached).filter_map(|((clause, _), _)| {
        let Clause::Key { key, value: Some(value), .. } = clause else { return None };
        Some((key.as_str().into(), value.as_str().into()))
    });
    let mut open: Vec<_> = open.collect();
    open.dedup();
    open
}

#[derive(Properties, PartialEq)]
struct ChoicesProps {
    words: Words,
    chosen: Composer,
    keys: Vec<Bytes>,
    asked: Vec<(Bytes, Bytes)>,
    new_key: Bytes,
    /// The first revision that can be watched.
    oldest: i64,
    /// What a compaction would remove.
    preview: Option<String>,
    note: &'static str,
    on: Callback<Msg>,
}

#[component]
fn Choices(props: &ChoicesProps) -> Html {
    let ChoicesProps { words, chosen, keys, asked, new_key, oldest, preview, note, on } = props;
    let text = &words.play;
    let choose = |composer| send(on, Msg::Hand(HandMsg::Compose(composer)));
    let button = |name: String, is_chosen: bool, composer| {
        html! { <button aria-pressed={is_chosen.to_string()} onclick={choose(composer)}>{ name }</button> }
    };
    let verbs = Verb::ALL
        .map(|it| button(text.verb(it).into(), chosen.verb == Some(it), chosen.with_verb(it)));
    let with_key = |key: &Bytes| Composer { key: Some(key.clone()), value: None, ..chosen.clone() };
    let asked = asked.iter().map(|(key, value)| {
        let put = Composer { value: Some(value.clone()), ..with_key(key).with_verb(Verb::Put) };
        button(
            tail(&format!("{}={}", label::key(key), label::value(value)), 96),
            put == *chosen,
            put,
        )
    });
    let keys = keys
        .iter()
        .map(|key| button(tail(&label::key(key), 72), with_key(key) == *chosen, with_key(key)));
    // there's nothing to read or to delete yet
    let is_futile = matches!(chosen.verb, Some(Verb::Get | Verb::Delete));
    let fresh = if is_futile { with_key(new_key).with_verb(Verb::Put) } else { with_key(new_key) };
    let option = match chosen.verb {
        Some(Verb::Get) => {
            let other = Composer { is_serializable: !chosen.is_serializable, ..chosen.clone() };
            button(words.rows.serializable.into(), chosen.is_serializable, other)
        }
        Some(Verb::Watch) => {
            let other = Composer { revision: chosen.revision.xor(Some(*oldest)), ..chosen.clone() };
            button(text.from_past.into(), chosen.revision.is_some(), other)
        }
        _ => Html::default(),
    };
    translatable(html! {
        <div class="composer" role="group" aria-label={text.composer}>
            <div class="switch verbs">{ for verbs }</div>
            if let Some(preview) = preview {
                <p class="preview" role="status">{ preview }</p>
            } else {
                <div class="operands">
                    <div class="switch key-choice" translate="no">{ for asked }{ for keys }</div>
                    <button class="quiet" onclick={choose(fresh)}>{ text.new_key }</button>
                    <span class="option">{ option }</span>
                </div>
            }
            <p class="advice">{ *note }</p>
        </div>
    })
}

/// Says what a compaction would remove.
fn removed(words: Words, preview: &Preview) -> String {
    let text = &words.play;
    let names = preview.rows.iter().take(NAMED).map(|row| {
        let label = Label::of_row(row);
        tail(&if row.tombstone { format!("del {}", label.top) } else { label.line() }, 88)
    });
    let more = (preview.rows.len() > NAMED).then(|| "…".into());
    let names = names.chain(more).collect::<Vec<_>>().join(", ");
    if preview.is_too_old() {
        text.compacted_already(preview.at)
    } else if preview.is_whole {
        text.removes(preview.rows.len(), &names)
    } else {
        text.removes_old(preview.at)
    }
}

/// The most removed changes that are named.
const NAMED: usize = 4;
/// Beside a stage of this height, the column has room for a task and the composer.
const ROOMY: u32 = 740;
