//! The Clients tool: who holds each lock and who waits for it, then what each client is doing. Each button types a command.

use super::{PanelProps, Seen};
use crate::ui::{send, translatable};
use engine::{
    base::{NOWHERE, Time},
    lab::script::TERMINAL,
    sim::ClientId,
};
use model::{
    present::{
        pictures::closeup::queues::{Place, Queue},
        tools::clients::{ClientRow, ClientsView, Job, Work},
    },
    state::{lab::terminal::scrollback::FIRST, msg::Msg},
    text::{Span, Words},
};
use yew::prelude::*;

pub(super) fn answer(context: &Seen) -> String {
    let (text, view) = (&context.words.clients, ClientsView::new(context.timeline));
    if let Some(Queue { name, is_election, places, length, .. }) = view.queues.first() {
        return if *is_election {
            text.elected(length - 1, &owner(&places[0]), name)
        } else {
            text.holds(length - 1, &owner(&places[0]), name)
        };
    }
    if let Some(client) = view.clients.iter().find(|client| client.is_paused) {
        return text.is_paused(client.id);
    }
    match view.clients.iter().find_map(|client| Some((client.id, client.waits?))) {
        None => text.nobody_waits.into(),
        Some((client, NOWHERE)) => text.connects(client),
        Some((client, member)) => text.waits(client, member),
    }
}

fn owner(place: &Place) -> String {
    place.client.map_or_else(|| place.key.clone(), |client| format!("c{client}"))
}

#[component]
pub(super) fn ClientsPanel(props: &PanelProps<ClientsView>) -> Html {
    let PanelProps { words, view, on, .. } = props;
    let text = &words.clients;
    let works = Work::ALL.map(|work| button(text.work(work), work.line(view.next), on));
    translatable(html! {
        <div class="crowd">
            <div class="queues">{ for view.queues.iter().map(|it| queue(*words, it)) }</div>
            <ul class="clients">{ for view.clients.iter().map(|client| one(*words, view, client, on)) }</ul>
            <p class="give"><span>{ text.give }</span>{ for works }</p>
        </div>
    })
}

fn button(label: &'static str, line: String, on: &Callback<Msg>) -> Html {
    let onclick = send(on, Msg::RunLine(FIRST, line.clone()));
    html! { <button class="quiet" title={line} data-verbatim="title" {onclick}>{ label }</button> }
}

/// A client's box. Yours is black, like the prompt.
fn badge(name: String, client: Option<ClientId>) -> Html {
    html! { <b class={classes!("badge-box", (client == Some(TERMINAL)).then_some("you"))} translate="no">{ name }</b> }
}

/// The keys of a lock or an election on the axis of revisions. Each client watches the key before its own.
fn queue(words: Words, queue: &Queue) -> Html {
    let (text, places) = (&words.clients, &queue.places);
    let kind = usize::from(queue.is_election);
    let place = |(at, place): (usize, &Place)| {
        let state = at.checked_sub(1).map(|before| text.behind(&owner(&places[before])));
        html! {
            <li>
                <i>{ place.revision }</i>
                <div>
                    { badge(owner(place), place.client) }
                    <span>{ state.unwrap_or(text.first[kind].into()) }</span>
                    <code translate="no">{ &place.key }</code>
                </div>
            </li>
        }
    };
    html! {
        <section class="queue">
            <h3>{ text.kinds[kind] }{ " " }<code translate="no">{ &queue.name }</code><span>{ text.order(queue.member) }</span></h3>
            <ol>
                { for places.iter().enumerate().map(place) }
                if queue.length > places.len() { <li class="rest">{ format!("+{}", queue.length - places.len()) }</li> }
            </ol>
        </section>
    }
}

fn one(words: Words, view: &ClientsView, client: &ClientRow, on: &Callback<Msg>) -> Html {
    let text = &words.clients;
    let hinders =
        client.hinders().map(|it| button(text.hinder(it), it.line(client.id, &view.members), on));
    let states = [
        client.is_paused.then(|| text.paused.into()),
        (client.slower > Time(0)).then(|| text.slower(Span(client.slower))),
        client.is_cut.then(|| text.cut.into()),
    ];
    let states = states.into_iter().flatten().map(|it| html! { <p class="careful">{ it }</p> });
    let job = |job: &Job| {
        let sent = job.sent.map(|(sent, all)| text.sent(sent, all));
        html! {
            <li>
                <code translate="no">{ &job.line }</code>
                <span class="aside">{ sent.or(job.asks.map(|member| text.asks(member))) }</span>
                { button(text.cancel, format!("cancel c{} {}", client.id, job.number), on) }
                <samp translate="no">{ &job.output }</samp>
            </li>
        }
    };
    html! {
        <li class={client.waits.map(|_| "waiting")}>
            <p class="client-head">{ badge(format!("c{}", client.id), Some(client.id)) }<i />{ for hinders }</p>
            <div>{ for states }</div>
            <ul class="jobs">{ for client.jobs.iter().map(job) }</ul>
            if client.jobs.is_empty() { <p class="aside">{ client.waits.filter(|it| *it != NOWHERE).map_or(text.idle.into(), |it| text.asks(it)) }</p> }
        </li>
    }
}
