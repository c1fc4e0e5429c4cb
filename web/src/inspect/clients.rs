//! The Clients panel: what each client is doing, and a form that gives clients work. Each button types a command.

use super::{Answer, PanelProps, Seen};
use crate::{
    msg::Msg,
    present::{
        clients::{ClientRow, ClientsView, Job, Work},
        scrollback::FIRST,
    },
    text::{Span, Words},
    ui::send,
};
use engine::{
    base::{NOWHERE, Time},
    sim::ClientId,
};
use yew::prelude::*;

pub(super) fn answer(seen: &Seen) -> Answer {
    let text = &seen.words.answers;
    match seen.frame.clients.iter().find(|client| client.waits.is_some()) {
        None => Answer::calm(text.nobody_waits),
        Some(client) if client.endpoint == NOWHERE => Answer::urgent(text.connects(client.id)),
        Some(client) => Answer::urgent(text.waits(client.id, client.endpoint)),
    }
}

#[component]
pub(super) fn ClientsPanel(props: &PanelProps<ClientsView>) -> Html {
    let PanelProps { words, view, on, .. } = props;
    let text = &words.clients;
    html! {
        <>
            <h3>{ text.title }</h3>
            <ul class="clients">
                { for view.clients.iter().map(|client| one(*words, view, client, on)) }
            </ul>
            <GiveWork ..props.clone() />
        </>
    }
}

fn one(words: Words, view: &ClientsView, client: &ClientRow, on: &Callback<Msg>) -> Html {
    let text = &words.clients;
    let button = |label: &'static str, line: String| {
        let onclick = send(on, Msg::Type(FIRST, line.clone()));
        html! { <button title={line} data-verbatim="title" {onclick}>{ label }</button> }
    };
    let hinders = client
        .hinders()
        .map(|hinder| button(text.hinder(hinder), hinder.line(client.id, &view.members)));
    let mut states = Vec::new();
    if client.is_paused {
        states.push(text.paused.to_string());
    }
    if client.slower > Time(0) {
        states.push(text.slower(Span(client.slower)));
    }
    if client.is_cut {
        states.push(text.cut.to_string());
    }
    let job = |job: &Job| {
        let line = format!("cancel c{} {}", client.id, job.number);
        html! {
            <li key={job.number}>
                <code translate="no">{ &job.line }</code>
                { button(text.cancel, line) }
                if let Some((sent, all)) = job.sent { <span class="aside">{ text.sent(sent, all) }</span> }
                if let Some(member) = job.asks { <span class="aside">{ text.asks(member) }</span> }
                if !job.said.is_empty() { <span class="said" translate="no">{ &job.said }</span> }
            </li>
        }
    };
    html! {
        <li key={client.id}>
            <div class="part-head">
                <h4>{ words.stage.client(client.id) }</h4>
                { for hinders }
            </div>
            if !states.is_empty() { <p class="careful">{ states.join(" · ") }</p> }
            if client.jobs.is_empty() { <p class="aside">{ text.idle }</p> }
            <ul class="jobs">{ for client.jobs.iter().map(job) }</ul>
        </li>
    }
}

/// A form that builds a command line, with a button that types it.
#[component]
fn GiveWork(props: &PanelProps<ClientsView>) -> Html {
    let PanelProps { words, view, on, .. } = props;
    let text = &words.clients;
    // a new client by default, so that two clicks make two clients
    let chosen = use_state(|| None::<ClientId>);
    let work = use_state(Work::default);
    let (rate, keys) = (use_state(|| 10u32), use_state(|| 10u32));
    let client = chosen.filter(|id| view.clients.iter().any(|c| c.id == *id)).unwrap_or(view.next);
    let names = view.clients.iter().map(|client| words.stage.client(client.id));
    let who: Vec<String> = names.chain([text.another(&format!("c{}", view.next))]).collect();
    let at = view.clients.iter().position(|c| c.id == client).unwrap_or(view.clients.len());
    let on_who = {
        let (chosen, view) = (chosen.clone(), view.clone());
        Callback::from(move |at: usize| chosen.set(view.clients.get(at).map(|client| client.id)))
    };
    let works = Work::ALL.map(|work| text.work(work).to_string()).to_vec();
    let at_work = Work::ALL.iter().position(|one| *one == *work).unwrap_or_default();
    let on_work = {
        let work = work.clone();
        Callback::from(move |at: usize| work.set(Work::ALL[at]))
    };
    let line = work.line(client, *rate, *keys);
    let start = send(on, Msg::Type(FIRST, line.clone()));
    html! {
        <details class="give">
            <summary>{ text.give }</summary>
            <div class="picks">
                { pick(text.who, &who, at, on_who) }
                { pick(text.what, &works, at_work, on_work) }
                if work.is_load() {
                    { amount(text.rate, &RATES, &rate) }
                    { amount(text.keys, &KEYS, &keys) }
                }
            </div>
            <div class="part-head">
                <code class="line" translate="no">{ &line }</code>
                <button class="primary" onclick={start}>{ text.start }</button>
            </div>
        </details>
    }
}

const RATES: [u32; 4] = [1, 10, 50, 200];
const KEYS: [u32; 4] = [1, 10, 100, 1000];

fn amount(label: &'static str, all: &'static [u32], state: &UseStateHandle<u32>) -> Html {
    let names: Vec<String> = all.iter().map(u32::to_string).collect();
    let at = all.iter().position(|one| *one == **state).unwrap_or_default();
    let state = state.clone();
    pick(label, &names, at, Callback::from(move |at: usize| state.set(all[at])))
}

/// A choice from a list, by index.
fn pick(label: &'static str, all: &[String], at: usize, on: Callback<usize>) -> Html {
    let options = all.iter().enumerate().map(|(place, name)| {
        html! { <option value={place.to_string()} selected={place == at}>{ name }</option> }
    });
    let onchange = on.reform(|event: Event| {
        event.target_unchecked_into::<web_sys::HtmlSelectElement>().selected_index() as usize
    });
    html! { <label>{ label }<select {onchange}>{ for options }</select></label> }
}
