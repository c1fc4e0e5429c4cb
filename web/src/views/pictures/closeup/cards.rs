//! Around a close-up: the member's other cards as summaries, and the stories of the one in focus.

use crate::ui::{
    menu::{Group, Item, Menu},
    send,
};
use engine::etcd::server::EtcdServer;
use model::{
    state::{
        guide::ideas::Idea,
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
    let ideas: &[Idea] = match part {
        Part::Raft => &[Idea::Put, Idea::PutAtFollower, Idea::Lost, Idea::Get, Idea::Behind],
        Part::Watchers => &[Idea::Synced, Idea::Unsynced, Idea::Victim, Idea::Cancelled],
        Part::Leases => &[Idea::Grant, Idea::KeepAlive, Idea::Expiry],
        Part::KeyIndex => &[Idea::Delete, Idea::Txn, Idea::Past, Idea::Compaction],
        Part::Wal => &[Idea::Segment, Idea::Snapshot, Idea::Purge, Idea::Crash],
        Part::Database => &[Idea::Put, Idea::Compaction, Idea::Transfer, Idea::Crash],
    };
    let item =
        |idea: &Idea| Item::new(on, words.story.idea(*idea), Msg::Story(StoryMsg::Begin(*idea)));
    let groups = vec![Group::new(ideas.iter().map(item).collect())];
    html! { <Menu name="card-stories" label={words.story.of_card} {groups} /> }
}
