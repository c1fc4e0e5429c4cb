//! The words of the stories: their menu, and the open one's headline, steps and reasons.

use crate::{
    ui::{
        icon,
        menu::{Group, Item},
        prose, send, translatable,
    },
    views::{pictures::parts::member::why_down, tools},
};
use engine::{
    etcd::etcdctl::Call,
    lab::{
        insight::{
            journal::Setting,
            kubernetes,
            story::{Kind, Step},
        },
        script::syntax::print,
    },
};
use model::{
    explain::{self, rule::Rule},
    present::pictures::parts::staging::staging,
    state::{
        State,
        guide::{
            Plot,
            cluster_story::ClusterStory,
            stories::{GROUPS, StandIn, StoryId},
            story_cursor::StoryCursor,
        },
        lab::{Lab, survey::recent_acts},
        msg::{Msg, StoryMsg, TourMsg},
        ui::level::Level,
    },
    text::{Words, latency},
};
use yew::prelude::*;

/// Returns the headline of the open step or member, and the sentence below it.
pub fn sentences(words: Words, state: &State) -> Option<(String, String)> {
    let text = &words.story;
    let member = state.member()?;
    let open = state.guide.following();
    let step = open.and_then(|open| open.story.steps[..open.done].last());
    let server = state.lab.timeline().world().machine(member).and_then(|it| it.server.as_ref());
    Some(match (step, server.map(|server| server.store().revision())) {
        (Some(step), _) if step.kind == Kind::Other => words.other_step(step),
        (Some(step), _) => (words.engine(&step.headline), words.engine(&step.text)),
        (None, None) => {
            (text.down(member), why_down(words, state.lab.timeline().world(), member).into())
        }
        (None, Some(revision)) => (text.holds(member, revision), text.holds_more.into()),
    })
}

/// Those two sentences, below the story's name.
pub fn headline(words: Words, state: &State, on: &Callback<Msg>) -> Html {
    let (text, open) = (&words.story, state.guide.following());
    let Some((title, more)) = sentences(words, state) else { return Html::default() };
    // a live member changes too often to be read aloud
    html! {
        <>
            if let Some(telling) = state.guide.telling() {
                <p class="where">
                    <span>{ name(words, telling.plot) }</span>
                    { icon::button(text.end, icon::cross(), send(on, Msg::Story(StoryMsg::Close))) }
                </p>
            }
            <div class="told" aria-live={open.map(|_| "polite")}>
                <h1>{ sentence(&title) }</h1><p class="more">{ sentence(&more) }</p>
            </div>
            if let Some(open) = open { { reasons(words, &state.lab, open, on) } }
        </>
    }
}

/// The links to the step's rule and to its source.
fn reasons(words: Words, lab: &Lab, open: &StoryCursor, on: &Callback<Msg>) -> Html {
    let step = open.story.steps[..open.done].last();
    html! {
        <p class="reasons">
            <button class="link why" disabled={step.is_none()} aria-expanded={open.shows_why.to_string()}
                onclick={send(on, Msg::Story(StoryMsg::Why))}>{ words.story.why }</button>
            { for step.map(|step| source(words, lab, open, step)) }
        </p>
    }
}

/// A sentence of the engine. Keys and values stand between backticks.
pub fn sentence(text: &str) -> Html {
    prose::with_code(text, |plain| plain.replace('\'', "’").into())
}

/// The same as plain text.
pub fn plain_sentence(text: &str) -> String {
    let parts = text.split('`').enumerate();
    parts
        .map(|(at, part)| if at % 2 == 0 { part.replace('\'', "’") } else { part.into() })
        .collect()
}

/// The lines of the menu of stories.
pub fn menu(words: Words, on: &Callback<Msg>) -> Vec<Group> {
    let text = &words.story;
    let item = |label, name: &str, msg| {
        Item::new(on, label, Msg::Story(msg)).named(format!("story-{name}"))
    };
    let of_member = |story_id: &StoryId| {
        item(text.of_member(*story_id), &format!("{story_id:?}"), StoryMsg::Begin(*story_id))
    };
    let of_cluster = |it| item(text.of_cluster(it), it.name(), StoryMsg::BeginInRows(it));

    let mut groups = vec![
        Group::new(vec![Item::new(on, words.page.help_tour, Msg::Tour(TourMsg::Begin))]),
        Group::titled(text.network, ClusterStory::ALL.map(of_cluster).into()),
    ];
    for (stories, title) in GROUPS.iter().zip(text.groups) {
        groups.push(Group::titled(title, stories.iter().map(of_member).collect()));
    }
    groups
}

fn name(words: Words, plot: Plot) -> String {
    let text = &words.story;
    match plot {
        Plot::Menu { story_id, .. } => text.on_a_copy(text.of_member(story_id)),
        Plot::Cluster(story) => text.of_cluster(story).into(),
        Plot::Recorded(_) => text.recorded.into(),
    }
}

/// The steps of the open story, and its buttons.
pub fn steps(words: Words, state: &State, open: &StoryCursor, on: &Callback<Msg>) -> Html {
    let lab = &state.lab;
    let text = &words.story;
    let story = &open.story;
    let emit = |msg: StoryMsg| send(on, Msg::Story(msg));
    let (steps, done) = (&story.steps, open.done);
    let telling = state.guide.telling();
    let is_free = telling.is_some();
    let is_at_end = done == steps.len() && story.over;
    let step = steps[..done].last();
    let name = telling.map(|telling| name(words, telling.plot));
    let own = telling.and_then(|telling| telling.stand_in).and_then(|stand_in| match stand_in {
        // its name says so
        StandIn::Copy => None,
        StandIn::Ahead => Some(text.ahead),
        StandIn::TinySegments => Some(text.tiny_segments),
        StandIn::ManyWrites => Some(text.many_writes),
        StandIn::FiveMembers => Some(text.five_members),
        StandIn::Cannot => Some(text.cannot),
        StandIn::Live => Some(text.beside_live),
    });
    html! {
        <div class="story" data-step={done.to_string()} data-steps={steps.len().to_string()}
            data-name={name}>
            if let Some(own) = own { <p class="own">{ own }</p> }
            if let Some(step) = step.filter(|_| open.shows_why) {
                { why(words, lab, open, step, on) }
            } else {
                <Steps {done} name={text.steps}>{ for (0..steps.len()).map(|at| row(words, lab, open, at, on)) }</Steps>
            }
            if is_at_end || !lab.timeline().in_the_past() {
                { for story.fate.iter().map(|fate| html! { <p class="fate">{ words.fate(fate) }</p> }) }
            }
            if !is_free { { reasons(words, lab, open, on) } }
            <div class="turn">
                <button class="back" disabled={done < 2} onclick={emit(StoryMsg::Back)}>{ text.back }</button>
                <button class={classes!("forward", is_free.then_some("primary"))} onclick={emit(if is_at_end { StoryMsg::Go(0) } else { StoryMsg::Next })}>
                    { if is_at_end { text.again } else { text.next } }
                </button>
            </div>
        </div>
    }
}

#[derive(Properties, PartialEq)]
struct StepsProps {
    done: usize,
    name: &'static str,
    children: Html,
}

/// The list of steps. It keeps the current one in sight.
#[component]
fn Steps(StepsProps { done, name, children }: &StepsProps) -> Html {
    let list = use_node_ref();
    let scrolled = list.clone();
    use_effect_with(*done, move |done| {
        if let Some(list) = scrolled.cast::<web_sys::Element>() {
            let row = list.scroll_height() / list.child_element_count().max(1) as i32;
            list.set_scroll_top(*done as i32 * row - (list.client_height() + row) / 2);
        }
    });
    translatable(
        html! { <ol class="story-steps" aria-label={*name} ref={list}>{ children.clone() }</ol> },
    )
}

fn row(words: Words, lab: &Lab, open: &StoryCursor, at: usize, on: &Callback<Msg>) -> Html {
    let steps = &open.story.steps;
    let (step, is_now) = (&steps[at], at + 1 == open.done);
    // times count from a request's arrival, or from its beginning if it never arrived
    let begun = lab.timeline().moment(open.story.id).filter(|_| steps[0].kind == Kind::GaveUp);
    let after = step.at.since(begun.map_or(steps[0].at, |moment| moment.at));
    // steps that share a moment share one time
    let time = (at == 0 || steps[at - 1].at != step.at).then(|| latency(after));
    html! {
        <li class={(at < open.done).then_some("done")}>
            <button aria-current={is_now.then_some("step")} onclick={send(on, Msg::Story(StoryMsg::Go(at)))}>
                <i>{ at + 1 }</i><span>{ sentence(&words.title(step)) }</span><small>{ time }</small>
            </button>
        </li>
    }
}

/// The link to the step's function in the source of the member's release.
fn source(words: Words, lab: &Lab, open: &StoryCursor, step: &Step) -> Html {
    let machine =
        lab.timeline().world().machine(open.story.member).filter(|_| step.kind != Kind::Other);
    let sources =
        machine.map(|machine| explain::rule::sources(staging(step.kind).source, machine.release()));
    let links = sources.into_iter().flatten().map(|source| {
        html! {
            <a class="source" href={source.url()} target="_blank" rel="noreferrer" title={source.to_string()}
                data-verbatim="title">{ words.story.source }</a>
        }
    });
    links.collect()
}

/// The rule behind a step with the values that were compared, and the messages and checks that led to it.
fn why(words: Words, lab: &Lab, open: &StoryCursor, step: &Step, on: &Callback<Msg>) -> Html {
    let timeline = lab.timeline();
    let name = staging(step.kind).rule;
    let traces = timeline.moment(step.moment).map_or(&[][..], |moment| &moment.traces);
    // a put and a transaction have a rule for each way in which they can go
    let is_it = |variant: &str| {
        variant == name
            || [(variant, name)] == [("KeyPut", "KeyChanged")]
            || variant == "TxnDecided" && step.kind == Kind::Compared
    };
    let trace = traces.iter().find(|trace| is_it(trace.what.variant()));
    let card = match trace {
        Some(trace) => {
            let decision = explain::explain(&Setting::new(timeline.world()), step.moment, trace);
            tools::card(words, &timeline.world().names(), &decision, Html::default())
        }
        None if step.kind == Kind::Other => Html::default(),
        None => html! { <p class="rule">{ words.rule(Rule::Of(name)).rule }</p> },
    };
    let details = step.details.iter().map(|detail| {
        let (title, more) = words.step(&detail.what);
        html! { <li>{ title }{ " " }<span class="aside">{ more }</span></li> }
    });
    let waits = open.story.waits.as_ref().filter(|_| !timeline.in_the_past());
    html! {
        <div class="story-why" tabindex="0" role="region" aria-label={words.story.why}>
            { card }
            <ul>{ for details }</ul>
            { for waits.map(|answer| tools::answer(words, answer)) }
            <p>
                <button class="link" onclick={send(on, Msg::Explain(step.moment))}>{ words.story.this_moment }</button>
                if open.level == Level::Member {
                    { " " }<code translate="no">{ format!("path {}", open.story.id) }</code>
                }
            </p>
        </div>
    }
}

/// Returns the command that the open story is about: its request, or else the last action so far.
pub fn command(state: &State) -> Option<String> {
    let request = state.guide.following()?.story.focus.request.clone();
    if let Some(request) = request.filter(|request| !request.is_stream()) {
        let is_plain = kubernetes::readable(&request) == request;
        return is_plain.then(|| print::call(&Call::new(request).without_passwords()));
    }
    let action = &recent_acts(state.lab.timeline()).next()?.action;
    let last =
        if action.relayed().is_some() { print::action(action) } else { print::readable(action) };
    (last.len() <= COMMAND_MAX).then_some(last)
}

/// A longer action is a program's message, in hex.
const COMMAND_MAX: usize = 80;
