//! Around a close-up: the member's other cards as summaries, and the stories of the one in focus.

use crate::ui::{
    menu::{Group, Item, Menu},
    send,
};
use engine::etcd::server::EtcdServer;
use model::{
    state::{
        guide::stories::StoryId,
        msg::{Msg, StoryMsg},
        ui::level::{Level, Part},
    },
    text::Words,
};
use yew::prelude::*;

const IN_MEMORY: [Part; 4] = [Part::Raft, Part::Watchers, Part::Leases, Part::KeyIndex];
const ON_DISK: [Part; 2] = [Part::Wal, Part::Database];

/// The cards in a column, memory above disk. Each leads to its own close-up.
pub(super) fn summaries(
    words: Words,
    server: Option<&EtcdServer>,
    open: Part,
    on: &Callback<Msg>,
) -> Html {
    let card = |part: Part| {
        html! {
            <button data-part={part.name()} aria-pressed={(part == open).to_string()}
                onclick={send(on, Msg::Show(Level::Part(part)))}>
                <b>{ words.inspect.part(part) }</b>{ " " }
                <small>{ server.map(|server| summary(words, server, part)) }</small>
            </button>
        }
    };
    html! {
        <nav class="summaries" aria-label={words.inspect.parts}>
            <div class="in-memory">{ for IN_MEMORY.map(card) }</div>
            <div class="on-disk">{ for ON_DISK.map(card) }</div>
        </nav>
    }
}

fn summary(words: Words, server: &EtcdServer, part: Part) -> String {
    let text = &words.inside;
    let in_all = |count| if count == 0 { text.none.into() } else { text.in_all(count) };
    let watchers = server.watches().watchable();
    match part {
        Part::Raft => text.applied_to(server.applied()),
        Part::Watchers => {
            in_all(watchers.synced().len() + watchers.unsynced().len() + watchers.victims().len())
        }
        Part::Leases => in_all(server.lessor().len()),
        Part::KeyIndex => words.stage.revision(server.store().revision()),
        Part::Wal => text.files(server.wal().segments().len()),
        Part::Database => words.stage.revision(server.revision_in_file()),
    }
}

/// The menu of the stories that play in a card.
pub(super) fn stories(words: Words, part: Part, on: &Callback<Msg>) -> Html {
    let stories: &[StoryId] = match part {
        Part::Raft => {
            &[StoryId::Put, StoryId::PutAtFollower, StoryId::Lost, StoryId::Get, StoryId::Behind]
        }
        Part::Watchers => {
            &[StoryId::Synced, StoryId::Unsynced, StoryId::Victim, StoryId::Cancelled]
        }
        Part::Leases => &[StoryId::Grant, StoryId::KeepAlive, StoryId::Expiry],
        Part::KeyIndex => &[StoryId::Delete, StoryId::Txn, StoryId::Past, StoryId::Compaction],
        Part::Wal => &[StoryId::Segment, StoryId::Snapshot, StoryId::Purge, StoryId::Crash],
        Part::Database => &[StoryId::Put, StoryId::Compaction, StoryId::Transfer, StoryId::Crash],
    };
    let item = |story_id: &StoryId| {
        Item::new(on, words.story.of_member(*story_id), Msg::Story(StoryMsg::Begin(*story_id)))
    };
    let groups = vec![Group::new(stories.iter().map(item).collect())];
    html! { <Menu name="card-stories" label={words.story.of_card} {groups} /> }
}
