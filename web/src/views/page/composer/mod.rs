//! The part of the client's card that puts a request together: a line of verbs, and once you've chosen one, its key, member and options.

mod operands;

use super::view::View;
use crate::ui::{
    menu::{Group, Item},
    popover::Picker,
    send, translatable,
};
use account::{
    cluster::frame::Standing,
    survey::{leader, needs_login},
};
use engine::base::{Bytes, MachineId};
use figures::{
    gesture::Verb,
    read::entry::{
        label::{self, Label},
        short_names::ShortNames,
    },
    text::measure::tail,
};
use model::{
    present::compaction::Preview,
    state::{
        lab::composer::{Composer, Condition, unused_lease},
        msg::{GestureMsg, Msg},
    },
    text::Words,
};
use operands::Operands;
use yew::prelude::*;

/// Returns the sentence below the card, if the request in it needs one.
pub(super) fn note(view: &View) -> Option<&'static str> {
    let text = &view.words.play;
    let timeline = view.state.stage.lab.timeline();
    let world = timeline.world();
    let chosen = &view.state.stage.lab.composer;
    Some(match view.state.stage.prompt().verb() {
        _ if needs_login(world) => text.login_note,
        Verb::Put | Verb::Delete if leader(world).is_none() => text.leaderless_note,
        Verb::Lease if chosen.lease.is_some() => return None,
        Verb::Lease if unused_lease(world).is_some() => text.attach_note,
        _ if !is_choosing(view) => return None,
        Verb::Get if chosen.is_serializable => text.serializable_note,
        Verb::Get if chosen.verb.is_some() => text.linearizable_note,
        Verb::Watch => text.watch_note,
        Verb::Txn if matches!(chosen.condition, Condition::Unchanged(_)) => text.unchanged_note,
        Verb::Lease => text.grant_note,
        Verb::Compact if Preview::new(world, chosen).is_some_and(|it| it.is_too_old()) => {
            return None;
        }
        Verb::Compact => text.compact_note,
        Verb::Put | Verb::Get | Verb::Delete | Verb::Txn => return None,
    })
}

/// Returns true from a choice in the card or in the picture until its command runs.
pub(super) fn is_choosing(view: &View) -> bool {
    view.ui.shows_options || view.ui.draft.is_composed()
}

pub(super) fn composer(view: &View, on: &Callback<Msg>) -> Html {
    let View { words, state, .. } = *view;
    let timeline = state.stage.lab.timeline();
    let world = timeline.world();
    let composer = &state.stage.lab.composer;
    let members = view.frame.members.iter().filter(|it| it.standing == Standing::Member);

    let is_complete = view.mode.card.is_complete;
    let preview =
        if is_complete || is_choosing(view) { Preview::new(world, composer) } else { None };

    let props = ChoicesProps {
        words,
        usual_verbs: state.stage.prompt().offered_verbs(),
        has_options: is_complete || view.ui.shows_options,
        chosen: Composer {
            verb: Some(state.stage.prompt().verb()),
            key: Some(composer.key(timeline)),
            ..composer.clone()
        },
        keys: composer.keys(timeline),
        asked: state.stage.prompt().wanted_writes(),
        new_key: composer.new_key(timeline),
        members: members.map(|it| it.id).collect(),
        endpoint: state.stage.prompt().endpoint(),
        operands: Operands::read(&state.stage.lab),
        preview: preview.map(|preview| removed(words, &preview)),
        on: on.clone(),
    };
    html! { <Choices ..props /> }
}

#[derive(Properties, PartialEq)]
struct ChoicesProps {
    words: Words,
    usual_verbs: Vec<Verb>,
    has_options: bool,
    chosen: Composer,
    keys: Vec<Bytes>,
    asked: Vec<(Bytes, Bytes)>,
    new_key: Bytes,
    members: Vec<MachineId>,
    endpoint: Option<MachineId>,
    operands: Operands,
    /// What a compaction would remove.
    preview: Option<String>,
    on: Callback<Msg>,
}

#[component]
fn Choices(props: &ChoicesProps) -> Html {
    let ChoicesProps { words, chosen, preview, operands, on, .. } = props;
    let text = &words.play;
    translatable(html! {
        <div class="composer" role="group" aria-label={text.composer}>
            { verbs(props) }
            if let Some(preview) = preview {
                <p class="preview" role="status">{ preview }</p>
            } else if props.has_options {
                <div class="operands">
                    if chosen.verb != Some(Verb::Lease) || chosen.lease.is_none() { { key_picker(props) } }
                    <span>{ text.at }</span>{ member_picker(props) }{ operands.controls(*words, chosen, on) }
                </div>
            }
        </div>
    })
}

/// The usual verbs, and a list with the rare ones.
fn verbs(props: &ChoicesProps) -> Html {
    let ChoicesProps { words, usual_verbs, has_options, chosen, asked, on, .. } = props;
    let text = &words.play;
    let is_chosen = |verb| chosen.verb == Some(verb);
    let choose = |verb| {
        Msg::Gesture(GestureMsg::ChooseVerb(match asked.first() {
            Some(wanted) if matches!(verb, Verb::Put | Verb::Txn) => write(chosen, verb, wanted),
            // opening the options again mustn't reset them
            _ if is_chosen(verb) && !has_options => chosen.clone(),
            _ => chosen.with_verb(verb),
        }))
    };

    let rare = Vec::from_iter(Verb::ALL.into_iter().filter(|verb| !usual_verbs.contains(verb)));
    let buttons = Verb::ALL.into_iter().filter(|verb| !rare.contains(verb)).map(|verb| {
        html! {
            <button aria-pressed={is_chosen(verb).to_string()} onclick={send(on, choose(verb))}>{ text.verb(verb) }</button>
        }
    });
    let items = rare
        .iter()
        .map(|&verb| Item::new(on, text.verb(verb), choose(verb)).chosen(is_chosen(verb)));
    let chosen_rare = chosen.verb.filter(|verb| rare.contains(verb));
    html! {
        <div class={classes!("verbs", chosen_rare.map(|_| "rare"))}>
            { for buttons }
            if !rare.is_empty() {
                <Picker name="verb" label={text.more_verbs} value={chosen_rare.map_or("…", |verb| text.verb(verb)).to_string()}
                    groups={vec![Group::new(items.collect())]} />
            }
        </div>
    }
}

fn compose(request: Composer) -> Msg {
    Msg::Gesture(GestureMsg::Compose(request))
}

fn write(chosen: &Composer, verb: Verb, (key, value): &(Bytes, Bytes)) -> Composer {
    Composer { key: Some(key.clone()), value: Some(value.clone()), ..chosen.with_verb(verb) }
}

fn key_picker(ChoicesProps { words, chosen, keys, asked, new_key, on, .. }: &ChoicesProps) -> Html {
    let with_key = |key: &Bytes| Composer {
        key: Some(key.clone()),
        value: None,
        condition: Condition::default(),
        ..chosen.clone()
    };
    let item = |name, request: Composer| {
        let is_chosen = request == *chosen;
        Item::new(on, name, compose(request)).chosen(is_chosen).verbatim()
    };
    let asked = asked.iter().map(|wanted @ (key, value)| {
        item(
            format!("{}={}", label::key(key), label::value(value)),
            write(chosen, Verb::Put, wanted),
        )
    });
    let names = ShortNames::of_keys(keys.iter().chain(&chosen.key));
    let keys = keys.iter().map(|key| item(label::key(key), with_key(key)));

    // there's nothing to read or to delete yet
    let is_futile = matches!(chosen.verb, Some(Verb::Get | Verb::Delete));
    let fresh = if is_futile { with_key(new_key).with_verb(Verb::Put) } else { with_key(new_key) };
    let fresh = Item::new(on, words.play.new_key, compose(fresh));
    let groups = vec![Group::new(vec![fresh]), Group::new(asked.chain(keys).collect())];

    // the prompt has the whole key
    let mut wordings = chosen.key.iter().flat_map(|key| names.key(key));
    let value = wordings.find(|it| it.chars().count() <= KEY_LETTERS).cloned().unwrap_or_default();
    html! { <Picker name="key" label={words.play.key} {value} is_verbatim=true {groups} /> }
}

fn member_picker(ChoicesProps { words, chosen, members, endpoint, on, .. }: &ChoicesProps) -> Html {
    let name = |member: Option<MachineId>| {
        member.map_or(words.handles.any_member.into(), |it| it.to_string())
    };
    let choices = std::iter::once(None).chain(members.iter().copied().map(Some));
    let items = choices.map(|member| {
        let plug = Msg::Gesture(GestureMsg::Adjust(chosen.at_member(member)));
        Item::new(on, name(member), plug).chosen(member == *endpoint)
    });
    let groups = vec![Group::new(items.collect())];
    html! { <Picker name="member" label={words.play.member} value={name(*endpoint)} {groups} /> }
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
/// The picker has room for this many letters.
const KEY_LETTERS: usize = 10;
