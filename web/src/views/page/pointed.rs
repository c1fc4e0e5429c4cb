//! The card about the thing that was clicked: what it is, what you can do to it, and its story.

use super::view::View;
use crate::{
    ui::{icon, send},
    views::tools::content,
};
use engine::{
    lab::script::{self, Command, TERMINAL},
    sim::{Action, Client, Outstanding, World, timeline::Timeline},
};
use model::{
    present::{entry::EntryContent, play::subject},
    state::{
        guide::ideas::Idea,
        lab::survey::{new_client, renewer, servers},
        msg::{HandMsg, Msg},
        ui::pointed::{Form, Pointed, Subject},
    },
    text::Words,
};
use yew::prelude::*;

pub(super) fn card(view: &View, Pointed { subject, form }: Pointed, on: &Callback<Msg>) -> Html {
    let words = view.words;
    let timeline = view.state.lab.timeline();
    let world = timeline.world();
    let emit = |msg| send(on, Msg::Hand(msg));
    let entry =
        subject::entry(world, subject).map(|entry| EntryContent::new(&world.names(), entry));
    let otherwise = match form {
        Form::Entry | Form::Record | Form::Revision | Form::Change | Form::Value | Form::Row => {
            Idea::Put
        }
        Form::Generation => Idea::Delete,
        Form::Event => Idea::Synced,
        Form::Watcher => Idea::Unsynced,
        Form::Lease => Idea::Expiry,
    };
    let write = subject::write(world, subject).filter(|_| otherwise == Idea::Put);
    html! {
        <div class="pointed" role="status" tabindex="-1">
            <p>
                <b>{ words.play.form(form) }</b>{ " " }{ facts(words, timeline, subject) }{ " " }
                if let Some(entry) = entry { <code translate="no">{ content::entry(words, &entry) }</code> }
            </p>
            if let Some((name, command)) = action(words, world, subject) {
                <button title={command.to_string()} data-verbatim="title" onclick={emit(HandMsg::Run(vec![command.clone()]))}>{ name }</button>
            }
            <button onclick={emit(HandMsg::Story { write, otherwise })}>{ words.play.story }</button>
            { icon::button(words.page.close, icon::cross(), emit(HandMsg::Point(None))) }
        </div>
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
