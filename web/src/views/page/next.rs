//! What to do next, below the prompt: alternatives to the suggested command, and buttons for the tour and the lessons.

use crate::{
    ui::{icon, send},
    views::{cluster::actions::command_button, lesson, page::view::View},
};
use model::{
    present::suggest::{self, Try},
    state::{
        msg::{LessonMsg, Msg, TourMsg},
        storage::progress::Progress,
        ui::Dialog,
    },
};
use yew::prelude::*;

/// The alternatives and the buttons. During the tour, only the tour's own button is shown.
pub(super) fn next(view: &View, on: &Callback<Msg>) -> Html {
    if view.state.guide.tour().is_some() {
        return Html::default();
    }
    let text = &view.words.headline;
    let ways = suggest::alternatives(&view.frame).into_iter().map(|(what, command)| {
        let label = match what {
            Try::Crash => text.try_crash.to_string(),
            Try::Restart(member) => text.try_restart(member),
            Try::Partition => text.try_partition.to_string(),
            Try::Heal => text.try_heal.to_string(),
        };
        command_button("link try", label.into(), command, on)
    });
    let ways: Vec<Html> = ways.collect();
    let progress = &view.state.library.progress;
    let lessons = if *progress == Progress::default() { text.doors[1] } else { text.doors[2] };
    let to_lessons = match progress.place.clone() {
        Some((name, step)) => send(on, Msg::Lesson(LessonMsg::Visit(name, step))),
        None => lesson::library(on, Dialog::Lessons),
    };
    html! {
        <div class="next">
            if !ways.is_empty() {
                <p class="or"><span>{ text.or }</span>{ for ways }</p>
            }
            <div class="doors">
                { door(text.doors[0], send(on, Msg::Tour(TourMsg::Begin))) }
                { door(lessons, to_lessons) }
            </div>
        </div>
    }
}

fn door((name, about): (&'static str, &'static str), onclick: Callback<MouseEvent>) -> Html {
    html! {
        <button class="door" {onclick}><b>{ name }</b>{ " " }<span>{ about }</span>{ icon::arrow() }</button>
    }
}
