//! The words beside the rows: the headline, the steps of the open story with their reasons, or the menu of stories.

use crate::{
    ui::{icon, prose, send, translatable},
    views::tools,
};
use engine::{
    base::MachineId,
    etcd::etcdctl::Call,
    lab::{
        insight::{
            journal::Setting,
            kubernetes,
            story::{Kind, Step},
        },
        script::syntax::print,
    },
    sim::World,
};
use model::{
    explain::{self, rule::Rule},
    present::{
        cluster::{frame::Standing, members::standing},
        member::staging::staging,
    },
    state::{
        State,
        guide::{
            Guide, Plot,
            cluster_story::ClusterStory,
            following::Following,
            ideas::{self, GROUPS, StandIn},
        },
        lab::Lab,
        msg::{Msg, StoryMsg},
        ui::level::Level,
    },
    text::{Words, latency},
};
use yew::prelude::*;

/// The headline and the sentence below it.
pub fn headline(words: Words, state: &State) -> Html {
    let text = &words.story;
    let Some(member) = state.member() else { return Html::default() };
    let open = state.guide.following();
    let step = open.and_then(|open| open.story.steps[..open.done].last());
    let server = state.lab.timeline().world().machine(member).and_then(|it| it.server.as_ref());
    let (title, more) = match (step, server.map(|server| server.store().revision())) {
        (Some(step), _) if step.kind == Kind::Other => words.other_step(step),
        (Some(step), _) => (words.engine(&step.headline), words.engine(&step.text)),
        (None, None) => {
            (text.down(member), why_down(words, state.lab.timeline().world(), member).into())
        }
        (None, Some(revision)) => (text.holds(member, revision), text.holds_more.into()),
    };
    // a live member changes too often to be read aloud
    html! {
        <div class="told" aria-live={open.map(|_| "polite")}>
            <h1>{ sentence(&title) }</h1><p class="more">{ sentence(&more) }</p>
        </div>
    }
}

/// Returns what a restart would do to a member that isn't running.
pub fn why_down(words: Words, world: &World, member: MachineId) -> &'static str {
    match world.machine(member) {
        Some(machine) if standing(world, machine) == Standing::Removed => words.story.removed,
        Some(machine) if !machine.has_log() => words.story.no_disk,
        _ => words.story.down_more,
    }
}

/// A sentence of the engine. Keys and values stand between backticks.
pub fn sentence(text: &str) -> Html {
    prose::with_code(text, |plain| plain.replace('\'', "’").into())
}

/// The column below the prompt.
pub fn column(words: Words, state: &State, on: &Callback<Msg>) -> Html {
    match state.guide.following() {
        Some(open) => story(words, state, open, on),
        None if matches!(state.guide, Guide::Visitor | Guide::Rehearsal { .. }) => {
            html! { <Menu {words} {on} /> }
        }
        None => Html::default(),
    }
}

/// The menu of the stories that play in the rows.
pub fn cluster_stories(words: Words, on: &Callback<Msg>) -> Html {
    let text = &words.story;
    let buttons = ClusterStory::ALL.map(|story| {
        html! {
            <button class="quiet" data-story={story.name()} onclick={send(on, Msg::Story(StoryMsg::BeginInRows(story)))}>
                { text.of_cluster(story) }
            </button>
        }
    });
    html! { <nav class="stories" aria-label={text.choose}><h2>{ text.choose }</h2>{ for buttons }</nav> }
}

#[derive(Properties, PartialEq)]
struct MenuProps {
    words: Words,
    on: Callback<Msg>,
}

#[component]
fn Menu(MenuProps { words, on }: &MenuProps) -> Html {
    let text = &words.story;
    let button = |idea: &ideas::Idea| {
        html! {
            <button class="quiet" data-story={format!("{idea:?}")} onclick={send(on, Msg::Story(StoryMsg::Begin(*idea)))}>
                { text.idea(*idea) }
            </button>
        }
    };
    let groups = GROUPS.iter().zip(text.groups).enumerate().map(|(at, (ideas, name))| {
        html! {
            <details name="stories" open={at == 0}>
                <summary>{ *name }</summary>{ for ideas.iter().map(button) }
            </details>
        }
    });
    translatable(
        html! { <nav class="stories" aria-label={text.choose}><h2>{ text.choose }</h2>{ for groups }</nav> },
    )
}

fn story(words: Words, state: &State, open: &Following, on: &Callback<Msg>) -> Html {
    let lab = &state.lab;
    let text = &words.story;
    let story = &open.story;
    let emit = |msg: StoryMsg| send(on, Msg::Story(msg));
    let (steps, done) = (&story.steps, open.done);
    let telling = state.guide.telling();
    let is_free = telling.is_some();
    let is_at_end = done == steps.len() && story.over;
    let step = steps[..done].last();
    let name = telling.and_then(|telling| match telling.plot {
        Plot::Menu { idea, .. } => Some(text.on_a_copy(text.idea(idea))),
        Plot::Cluster(story) => Some(text.of_cluster(story).into()),
        Plot::Recorded(_) => None,
    });
    let own = telling.and_then(|telling| telling.stand_in).map(|stand_in| match stand_in {
        StandIn::Copy => text.copy,
        StandIn::Ahead => text.ahead,
        StandIn::TinySegments => text.tiny_segments,
        StandIn::ManyWrites => text.many_writes,
        StandIn::FiveMembers => text.five_members,
        StandIn::Cannot => text.cannot,
        StandIn::Live => text.beside_live,
    });
    html! {
        <div class="story" data-step={done.to_string()} data-steps={steps.len().to_string()}
            data-name={name}>
            if let Some(own) = own { <p class="own">{ own }{ " " }{ text.comes_back }</p> }
            if let Some(step) = step.filter(|_| open.shows_why) {
                { why(words, lab, open, step, on) }
            } else {
                <Steps {done} name={text.steps}>{ for (0..steps.len()).map(|at| row(words, lab, open, at, on)) }</Steps>
            }
            if is_at_end || !lab.timeline().in_the_past() {
                { for story.fate.iter().map(|fate| html! { <p class="fate">{ words.fate(fate) }</p> }) }
            }
            <div class="row">
                <button class="back" disabled={done < 2} onclick={emit(StoryMsg::Back)}>{ text.back }</button>
                <button class={classes!("forward", is_free.then_some("primary"))} onclick={emit(if is_at_end { StoryMsg::Go(0) } else { StoryMsg::Next })}>
                    { if is_at_end { text.again } else { text.next } }
                </button>
                <button class="link why" disabled={step.is_none()} aria-expanded={open.shows_why.to_string()}
                    onclick={emit(StoryMsg::Why)}>{ text.why }</button>
                { for step.map(|step| source(words, lab, open, step)) }
                if is_free {
                    { icon::button(text.end, icon::cross(), emit(StoryMsg::Close)) }
                }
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

fn row(words: Words, lab: &Lab, open: &Following, at: usize, on: &Callback<Msg>) -> Html {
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
fn source(words: Words, lab: &Lab, open: &Following, step: &Step) -> Html {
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
fn why(words: Words, lab: &Lab, open: &Following, step: &Step, on: &Callback<Msg>) -> Html {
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

/// Returns the command of the request whose story is open. A story of the menu has none, because the prompt is for your run.
pub fn command(state: &State) -> Option<String> {
    let is_of_menu = state.guide.telling().is_some_and(|it| !matches!(it.plot, Plot::Recorded(_)));
    let request = state.guide.following().filter(|_| !is_of_menu)?.story.focus.request.clone()?;
    let is_plain = !request.is_stream() && kubernetes::readable(&request) == request;
    is_plain.then(|| print::call(&Call::new(request)))
}
