//! The words of the stories: the open one's headline and reasons.

use crate::{
    ui::{prose, send},
    views::{pictures::content::why_down, tools},
};
use account::survey::recent_acts;
use engine::{
    etcd::etcdctl::Call,
    lab::{
        insight::{
            kubernetes,
            story::{Kind, Step},
        },
        script::syntax::print,
    },
};
use figures::{
    omitted::Diagram,
    read::{modules::Leg, staging::staging},
};
use model::{
    explain::{self, rule::Rule},
    present::tools::why::named_decision,
    state::{
        lab::Lab,
        msg::{Msg, StoryMsg},
        stage::Stage,
        story::cursor::StoryCursor,
    },
    text::Words,
};
use yew::prelude::*;

/// Returns the headline of the open step or member, and the sentence below it.
pub fn sentences(words: Words, stage: &Stage) -> Option<(String, String)> {
    let text = &words.story;
    let member = stage.member()?;
    let open = stage.mode().story;
    let step = open.and_then(|open| open.story.steps[..open.done].last());
    let server = stage.lab.timeline().world().machine(member).and_then(|it| it.server.as_ref());
    Some(match (step, server.map(|server| server.store().revision())) {
        (Some(step), _) if step.kind == Kind::Other => words.other_step(step),
        (Some(step), _) => {
            let headline = module_caption(words, stage);
            (headline.unwrap_or_else(|| words.engine(&step.headline)), words.engine(&step.text))
        }
        (None, None) => {
            (text.down(member), why_down(words, stage.lab.timeline().world(), member).into())
        }
        (None, Some(revision)) => (text.holds(member, revision), text.holds_more.into()),
    })
}

/// Those two sentences, and the links to their reasons.
pub fn headline(words: Words, stage: &Stage, on: &Callback<Msg>) -> Html {
    let open = stage.mode().story;
    let Some((title, more)) = sentences(words, stage) else { return Html::default() };
    // a live member changes too often to be read aloud
    html! {
        <>
            <div class="told" aria-live={open.map(|_| "polite")}>
                <h1>{ sentence(&title) }</h1><p class="more">{ sentence(&more) }</p>
            </div>
            if let Some(open) = open { { reasons(words, &stage.lab, open, on) } }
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

/// What stands below the card: the reason for the open step, and what has become of the request. A
/// lesson has no trail of its own, so there it also has the step and the buttons.
pub fn details(words: Words, stage: &Stage, open: &StoryCursor, on: &Callback<Msg>) -> Html {
    let (lab, text, story) = (&stage.lab, &words.story, &open.story);
    let emit = |msg: StoryMsg| send(on, Msg::Story(msg));
    let is_in_lesson = stage.mode().step.is_open;
    let is_at_end = !open.has_more() && story.over;
    let step = story.steps[..open.done].last();
    html! {
        <div class="story" data-step={open.done.to_string()} data-steps={story.steps.len().to_string()}>
            if let Some(step) = step {
                if open.shows_why {
                    { why(words, lab, open, step, on) }
                } else if is_in_lesson {
                    <p class="story-step"><i>{ open.done }</i>{ sentence(&words.title(step)) }</p>
                }
            }
            if is_at_end || !lab.timeline().in_the_past() {
                { for story.fate.iter().map(|fate| html! { <p class="fate">{ words.fate(fate) }</p> }) }
            }
            if is_in_lesson {
                { reasons(words, lab, open, on) }
                <div class="turn">
                    <button class="back" disabled={open.done < 2} onclick={emit(StoryMsg::Back)}>{ text.back }</button>
                    <button class="forward" onclick={emit(if is_at_end { StoryMsg::Go(0) } else { StoryMsg::Next })}>
                        { if is_at_end { words.learn.watch_again } else { text.next } }
                    </button>
                </div>
            }
        </div>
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
    // a put and a transaction have a rule for each way in which they can go
    let is_it = |variant: &str| {
        variant == name
            || [(variant, name)] == [("KeyPut", "KeyChanged")]
            || variant == "TxnDecided" && step.kind == Kind::Compared
    };
    let card = match named_decision(timeline, step.moment, is_it) {
        Some(decision) => tools::card(words, &timeline.world().names(), &decision, Html::default()),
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
                { " " }<code translate="no">{ format!("path {}", open.story.id) }</code>
            </p>
        </div>
    }
}

/// Returns the command that's being played: its request, or else the last action so far.
pub fn command(stage: &Stage) -> Option<String> {
    let request = stage.mode().story.and_then(|open| open.story.focus.request.clone());
    if let Some(request) = request.filter(|request| !request.is_stream()) {
        let is_plain = kubernetes::readable(&request) == request;
        return is_plain.then(|| print::call(&Call::new(request).without_passwords()));
    }
    let action = &recent_acts(stage.lab.timeline()).next()?.action;
    let last =
        if action.relayed().is_some() { print::action(action) } else { print::readable(action) };
    (last.len() <= COMMAND_MAX).then_some(last)
}

/// A longer action is a program's message, in hex.
const COMMAND_MAX: usize = 80;

/// Returns the words for the open step of a story, if the map of modules is on the stage and has its own.
fn module_caption(words: Words, stage: &Stage) -> Option<String> {
    if model::present::stage::omitted(stage).diagram != Some(Diagram::Modules) {
        return None;
    }
    let cursor = stage.mode().story?;
    let leg = Leg::all(stage.lab.timeline(), &cursor.story, cursor.done).pop()?;
    Some(words.modules.hop(leg.hop?, &leg.subject))
}
