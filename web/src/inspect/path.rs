//! The Path panel: follows one request or event step by step. It shows the steps on a map of the member and in a waterfall of
//! where the time went.

use super::{About, Answer, PanelProps, Seen, form, path_map, why};
use crate::{
    msg::Msg,
    present::{
        inspect::Options,
        path::{FollowedPath, PathView},
    },
    text::{Span, Words, span},
    ui::{icon, send},
};
use engine::{
    client::Call,
    insight::{
        fate::Fate,
        path::{Begun, Followed, Path, PathStep, StepKind, begun},
    },
    script::print,
};
use yew::prelude::*;

/// Returns the newest request.
pub(super) fn answer(seen: &Seen) -> Answer {
    let request = begun(seen.timeline).find_map(|begun| match begun.what {
        Followed::Request { request, .. } => Some(print::call(&Call::new(request))),
        Followed::Events { .. } | Followed::Expiry { .. } => None,
    });
    match request {
        Some(line) => Answer { about: About::Command, ..Answer::calm(line) },
        None => Answer::calm(seen.words.answers.no_request),
    }
}

#[component]
pub(super) fn PathPanel(props: &PanelProps<PathView>) -> Html {
    let PanelProps { words, view, options, go, on, .. } = props;
    let words = *words;
    let Some(followed) = &view.followed else {
        return html! { <p class="empty">{ words.path.none }</p> };
    };
    let FollowedPath { path, map, now, why, left, names } = followed;
    let (what, time) = (words.followed(&path.what), Span(path.took));
    let said = match path.over {
        true => words.path.took(&what, time),
        false => words.path.waits(&what, time),
    };
    // after a jump to a step, the panel must still show the same path
    let seek = {
        let pinned = Options { followed: Some(path.id), ..options.clone() };
        let (go, on) = (go.clone(), on.clone());
        Callback::from(move |moment| {
            go.emit(pinned.clone());
            on.emit(Msg::Seek(moment));
        })
    };
    html! {
        <>
            { choices(props, path) }
            <p class="happened">
                { said }
                { left.map(|left| format!(" {}", words.path.gives_up(Span(left)))) }
            </p>
            { path.fate.as_ref().map(|fate| self::fate(words, fate)) }
            <div class="part-head">
                { stops(words, path, *now, &seek, on) }
                { form(words, options, go) }
            </div>
            if options.tables {
                { path_map::table(words, map) }
            } else {
                { path_map::picture(words, map, path, &seek) }
            }
            <ol class="path" aria-label={words.path.steps}>
                { for path.steps.iter().enumerate().map(|(at, step)| {
                    row(words, path, at, *now == Some(at), step, &seek)
                }) }
            </ol>
            { path.waits.as_ref().map(|answer| super::ask::answer(words, answer)) }
            if let (Some(at), Some(decision)) = (now, why) {
                <h3>{ words.path.why(at + 1) }</h3>
                { why::card(words, names, decision, Html::default()) }
            }
        </>
    }
}

/// Explains what happened to a write whose client got no answer, and whether it's safe to send it again.
fn fate(words: Words, fate: &Fate) -> Html {
    let class = match fate.may_repeat() {
        None => "open",
        Some(true) => "lost",
        Some(false) => "done",
    };
    html! { <p class={classes!("fate", class)}>{ words.fate(fate) }</p> }
}

/// What can be followed: the newest request, or another choice.
fn choices(props: &PanelProps<PathView>, path: &Path) -> Html {
    let PanelProps { words, view, options, go, .. } = props;
    let is_request = |begun: &&Begun| matches!(begun.what, Followed::Request { .. });
    let newest = view.choices.iter().find(is_request).map(|begun| begun.id);
    let chip = |choice: &Begun| {
        let followed = (Some(choice.id) != newest).then_some(choice.id);
        let onclick = send(go, Options { followed, ..options.clone() });
        let pressed = choice.id == path.id;
        let text = words.followed(&choice.what);
        html! {
            <button key={choice.id} class="chip" aria-pressed={pressed.to_string()}
                title={span(choice.at)} {onclick}>
                if is_request(&choice) { <code translate="no">{ text }</code> } else { { text } }
            </button>
        }
    };
    html! {
        <div class="choices" role="group" aria-label={words.path.choose}>
            { for view.choices.iter().map(chip) }
        </div>
    }
}

/// Buttons that go from one step of the path to the next.
fn stops(
    words: Words,
    path: &Path,
    now: Option<usize>,
    seek: &Callback<u32>,
    on: &Callback<Msg>,
) -> Html {
    let here = now.map_or(0, |at| path.steps[at].moment);
    let moments = || path.steps.iter().map(|step| step.moment);
    let before = moments().rfind(|moment| *moment < here);
    let after = moments().find(|moment| *moment > here);
    let button = |label: &'static str, target: Option<u32>, sign: Html| {
        let onclick = send(seek, target.unwrap_or_default());
        html! {
            <button class="quiet" disabled={target.is_none()} {onclick} aria-label={label}>
                { sign }
            </button>
        }
    };
    let go_on = send(on, Msg::StepOf(path.id));
    html! {
        <div class="steps">
            { button(words.path.earlier, before, icon::left()) }
            <span class="aside">{ words.path.stops(now.map_or(0, |at| at + 1), path.steps.len()) }</span>
            if after.is_none() && !path.over {
                <button class="quiet go-on" title={words.path.go_on_hint} onclick={go_on}>
                    { words.path.go_on }{ icon::right() }
                </button>
            } else {
                { button(words.path.next, after, icon::right()) }
            }
        </div>
    }
}

fn row(
    words: Words,
    path: &Path,
    at: usize,
    is_now: bool,
    step: &PathStep,
    seek: &Callback<u32>,
) -> Html {
    let (title, detail) = words.step(&step.what);
    let onclick = send(seek, step.moment);
    // a decision that isn't a step of its own is described in etcd's words
    let verbatim = matches!(step.what, StepKind::Link { .. }).then_some("no");
    let hint = step.later.then_some(words.path.later);
    html! {
        <li class={classes!(step.later.then_some("later"), is_now.then_some("now"))}>
            <button {onclick} title={hint} aria-current={is_now.then_some("step")}>
                <span class="step-no">{ at + 1 }</span>
                <span class="what"><b>{ title }</b><span class="aside" translate={verbatim}>{ detail }</span></span>
                <span class="when">{ format!("+{}", span(step.at.since(path.from))) }</span>
                { bar(path, step) }
            </button>
        </li>
    }
}

/// Shows when this step began and ended within the whole path.
fn bar(path: &Path, step: &PathStep) -> Html {
    let whole = path.to.since(path.from).us().max(1) as f64;
    let part = |us: u64| us as f64 / whole * 100.0;
    let x = part(step.since.since(path.from).us()).min(99.0);
    let width = part(step.at.since(step.since).us()).clamp(0.8, 100.0 - x);
    html! {
        <svg class="waterfall" viewBox="0 0 100 6" preserveAspectRatio="none" aria-hidden="true">
            <rect x={format!("{x:.2}")} width={format!("{width:.2}")} height="6" />
        </svg>
    }
}
