//! What to do next: two things to try, and the ways to the tour and the lessons.

use crate::{
    ui::{icon, send},
    views::{lesson, page::view::View},
};
use model::{
    present::{
        play::experiment::{self, Experiment},
        suggest::{self, Try},
    },
    state::{
        msg::{GestureMsg, LessonMsg, Msg, TourMsg},
        storage::progress::Progress,
        ui::{Dialog, level::Level},
    },
};
use yew::prelude::*;

/// A request or its story, and then a fault or its repair.
pub(super) fn suggestions(view: &View, on: &Callback<Msg>) -> Html {
    let text = &view.words.headline;
    let mut faults = suggest::alternatives(&view.frame);
    let is_repair = |what: &Try| matches!(what, Try::Restart(_) | Try::Heal);
    let is_broken = faults.iter().any(|(what, _)| is_repair(what));

    let first = match view.frame.request {
        Some((moment, member)) if view.ui.level == Level::Cluster && !is_broken => {
            Some(link("see-inside", view.words.stage.see_inside(member), Msg::Follow(moment), on))
        }
        _ if view.fresh => None,
        _ => experiment(view, on),
    };
    if first.is_some() {
        faults = Vec::from_iter(faults.into_iter().max_by_key(|(what, _)| is_repair(what)));
    }

    let faults = faults.into_iter().map(|(what, command)| {
        let label = match what {
            Try::Crash => text.try_crash.to_string(),
            Try::Restart(member) => text.try_restart(member),
            Try::Partition => text.try_partition.to_string(),
            Try::Heal => text.try_heal.to_string(),
        };
        link("try", label, Msg::Run(command), on)
    });
    html! { <div class="suggestions">{ for first.into_iter().chain(faults) }</div> }
}

fn experiment(view: &View, on: &Callback<Msg>) -> Option<Html> {
    let lab = &view.state.lab;
    let (experiment, request) = experiment::next(lab.timeline(), &lab.composer)?;
    // the keys of a live cluster belong to a program, and a repair has its own line
    if lab.is_live() || experiment == Experiment::Reconnect {
        return None;
    }

    let needs_preview = experiment == Experiment::Compact;
    let msg = if needs_preview { GestureMsg::Compose(request) } else { GestureMsg::Send(request) };
    Some(link("experiment", view.words.play.experiment(experiment).into(), Msg::Gesture(msg), on))
}

fn link(class: &'static str, label: String, msg: Msg, on: &Callback<Msg>) -> Html {
    html! { <button {class} onclick={send(on, msg)}>{ icon::arrow() }{ label }</button> }
}

/// The tour, and on the first screen the lessons too.
pub(super) fn doors(view: &View, on: &Callback<Msg>) -> Html {
    let text = &view.words.headline;
    let progress = &view.state.library.progress;
    let lessons = if *progress == Progress::default() { text.doors[1] } else { text.doors[2] };
    let to_lessons = match progress.place.clone() {
        Some((name, step)) => send(on, Msg::Lesson(LessonMsg::Visit(name, step))),
        None => lesson::library(on, Dialog::Lessons),
    };
    html! {
        <div class="doors">
            if view.fresh { { door(lessons, to_lessons) } }
            { door(text.doors[0], send(on, Msg::Tour(TourMsg::Begin))) }
        </div>
    }
}

fn door((name, about): (&'static str, &'static str), onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button class="door" {onclick}><b>{ name }</b>{ " " }<span>{ about }</span>{ icon::arrow() }</button>
    }
}
