//! The card about the element that was clicked: what it is, what you can do to it, and its story. For a
//! revision, that's a menu at its number.

use super::view::View;
use crate::{
    ui::{
        icon,
        menu::{Group, Item},
        popover::Popover,
        send,
    },
    views::pictures::content,
};
use account::survey::{foremost, new_client, renewer, servers};
use engine::{
    etcd::mvcc::Revision,
    lab::script::{self, Command, TERMINAL},
    sim::{Action, Client, Outstanding, World, timeline::Timeline},
};
use figures::{
    gesture::{
        Verb,
        pointed::{Form, Pointed, Subject},
        subject,
    },
    read::entry::content::EntryContent,
    scene::{Axis, ElementKind, Id},
};
use model::{
    state::{
        lab::composer::Composer,
        msg::{GestureMsg, Msg, StoryMsg},
        story::stories::StoryId,
        ui::level::Level,
    },
    text::Words,
};
use yew::prelude::*;

pub(super) fn card(
    view: &View,
    Pointed { subject, form, .. }: Pointed,
    on: &Callback<Msg>,
) -> Html {
    let words = view.words;
    let timeline = view.state.stage.lab.timeline();
    let world = timeline.world();
    let emit = |msg| send(on, Msg::Gesture(msg));
    let entry =
        subject::entry(world, subject).map(|entry| EntryContent::new(&world.names(), entry));
    let otherwise = match form {
        Form::Entry | Form::Record | Form::Revision | Form::Change | Form::Value | Form::Row => {
            StoryId::Put
        }
        Form::Generation => StoryId::Delete,
        Form::Event => StoryId::Synced,
        Form::Watcher => StoryId::Unsynced,
        Form::Lease => StoryId::Expiry,
    };
    let write = subject::write(world, subject).filter(|_| otherwise == StoryId::Put);
    let story = Msg::Story(StoryMsg::About { write, otherwise });
    let about = html! {
        <p class="about">
            <b>{ words.play.form(form) }</b>{ " " }{ facts(words, timeline, subject) }{ " " }
            if let Some(entry) = entry { <code translate="no">{ content::entry(words, &entry) }</code> }
        </p>
    };
    if let (Form::Revision | Form::Change, Subject::Revision(revision)) = (form, subject) {
        return revision_menu(view, revision, about, story, on);
    }

    html! {
        <div class="pointed" role="status" tabindex="-1">
            { about }
            if let Some((name, command)) = action(words, world, subject) {
                <button title={command.to_string()} data-verbatim="title" onclick={emit(GestureMsg::Run(vec![command.clone()]))}>{ name }</button>
            }
            <button onclick={send(on, story)}>{ words.play.story }</button>
            { icon::button(words.page.close, icon::cross(), emit(GestureMsg::Point(None))) }
        </div>
    }
}

fn revision_menu(view: &View, revision: i64, about: Html, story: Msg, on: &Callback<Msg>) -> Html {
    let text = &view.words.play;
    let lab = &view.state.stage.lab;
    let mut composer = lab.composer.clone();
    // a member's dot or number belongs to one key, which may not be the card's
    let member = view.ui.pointed.and_then(|it| it.member);
    if member.is_some() {
        let store = foremost(lab.timeline().world()).map(|server| server.store());
        let row = store.and_then(|store| store.row(Revision { main: revision, sub: 0 }));
        composer.key = row.map(|row| row.kv.key.clone());
    }

    let item = |label, verb, msg: fn(Composer) -> GestureMsg| {
        let request = composer.at_revision(verb, revision);
        let line = request.at_member(None).command(lab.timeline());
        Item::new(on, label, Msg::Gesture(msg(request))).hint(line)
    };
    let requests = vec![
        item(text.read_here, Verb::Get, GestureMsg::Send),
        item(text.watch_from_here, Verb::Watch, GestureMsg::Send),
        // it first shows what it would remove
        item(text.compact_to_here, Verb::Compact, GestureMsg::Compose),
    ];
    let groups = vec![Group::new(requests), Group::new(vec![Item::new(on, text.story, story)])];

    let columns = [
        ElementKind::Number(Axis::Revision, revision),
        ElementKind::Span(Axis::Revision, revision),
    ];
    // the rows share one axis, but on the ring each card has its own numbers
    let member = if view.ui.level == Level::Cluster { member } else { None };
    let anchor =
        columns.map(|kind| format!(".middle [data-thing='{}']", Id { member, kind })).join(", ");
    html! {
        <Popover {anchor} label={view.words.stage.revision(revision)} {groups}
            on_close={send(on, Msg::Gesture(GestureMsg::Point(None)))}>{ about }</Popover>
    }
}

fn facts(words: Words, timeline: &Timeline, subject: Subject) -> Option<String> {
    let text = &words.play;
    let world = timeline.world();
    match subject {
        Subject::Entry { index, term } => Some(text.of_entry(index, term)),
        Subject::Revision(revision) => {
            Some(text.of_revision(revision, subject::entry(world, subject)?.index))
        }
        Subject::Watcher(id) => {
            let (client, stream) = watching(world, id)?;
            let heard = stream.stream.watches().iter().filter_map(|watch| watch.heard).max();
            if client.is_paused() {
                Some(text.not_reading(id))
            } else {
                Some(text.has_heard(id, heard?))
            }
        }
        Subject::Lease(lease) => Some(text.seconds_left(subject::seconds_left(timeline, lease)?)),
    }
}

fn watching(world: &World, client: u64) -> Option<(&Client, &Outstanding)> {
    let client = world.client(client)?;
    Some((client, client.requests.values().rfind(|open| !open.stream.watches().is_empty())?))
}

/// Returns the button that stops the program behind a watcher or a lease, or lets it go on.
fn action(words: Words, world: &World, subject: Subject) -> Option<(&'static str, Command)> {
    let text = &words.play;
    let ((client, stream), stop, go_on) = match subject {
        Subject::Entry { .. } | Subject::Revision(_) => return None,
        Subject::Watcher(client) => (watching(world, client)?, text.stop_reading, text.read_on),
        Subject::Lease(lease) if let Some(renewer) = renewer(world, lease) => {
            (renewer, text.stop_renewing, text.renew)
        }
        Subject::Lease(lease) => {
            servers(world).find_map(|server| server.lessor().lookup(lease))?;
            let line = format!("c{}: lease keep-alive {lease:x}", new_client(world));
            return Some((text.renew, script::parse(&line).ok()??));
        }
    };
    let (name, action) = if client.is_paused() {
        (go_on, Action::ResumeClient { client: client.id })
    } else if client.id == TERMINAL {
        // pausing your own client would take the prompt from you
        (
            stop,
            Action::Cancel {
                client: TERMINAL,
                command: Some(stream.command.map_or(stream.id, |(id, _)| id)),
            },
        )
    } else {
        (stop, Action::PauseClient { client: client.id })
    };
    Some((name, Command::Act(action)))
}
