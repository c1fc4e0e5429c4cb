//! What helps you on while you play: the way past a wait, one thing to try, and the way back from a detour.

use super::{say::sentences, view::View};
use crate::{
    ui::{icon, send},
    views::hands::Presence,
};
use engine::{lab::script::Command, sim::Action};
use model::{
    present::play::experiment::{self, Experiment},
    state::{
        lab::{survey::recent_acts, wait::Wait},
        msg::{HandMsg, Msg},
    },
};
use yew::prelude::*;

/// The line below the headline.
pub(super) fn nudge(view: &View, on: &Callback<Msg>) -> Html {
    html! { <div class="nudge"><p>{ suggestion(view, on) }</p>{ time(view, on) }</div> }
}

/// Says that time is slowed, and offers to skip.
fn time(view: &View, on: &Callback<Msg>) -> Html {
    html! {
        <p>
            { skip(view, "small", on) }
            if view.playback.is_slowed && view.playback.playing {
                <button class="small slowed" title={view.words.play.slowed_hint} onclick={send(on, Msg::Speed(view.playback.speed))}>
                    { view.words.play.slowed }{ icon::cross() }
                </button>
            }
        </p>
    }
}

/// The button that skips the time in which only timers run.
pub(super) fn skip(view: &View, class: &'static str, on: &Callback<Msg>) -> Option<Html> {
    let lab = &view.state.lab;
    let text = &view.words.play;
    let wait =
        Wait::of(lab.timeline()).filter(|_| !lab.is_live() && !lab.timeline().in_the_past())?;
    let name = match wait {
        Wait::Election => text.to_election,
        Wait::Timeout(_) => text.to_timeout,
        Wait::Expiry(_) => text.to_expiry,
    };
    // a click that comes late for the election mustn't skip a timeout instead
    let place = (wait != Wait::Election).then_some("far");
    Some(
        html! { <button class={classes!(class, "skip-wait", place)} onclick={send(on, Msg::Hand(HandMsg::Skip(wait)))}>{ name }</button> },
    )
}

fn suggestion(view: &View, on: &Callback<Msg>) -> Option<Html> {
    let lab = &view.state.lab;
    // the keys of a live cluster belong to a program
    let (experiment, request) =
        experiment::next(lab.timeline(), &lab.composer).filter(|_| !lab.is_live())?;
    let msg = if experiment == Experiment::Reconnect {
        HandMsg::Run(vec![Command::Act(Action::Heal)])
    } else if experiment == Experiment::Compact {
        HandMsg::Compose(request)
    } else {
        HandMsg::Send(request)
    };
    Some(html! {
        <button class="link experiment" onclick={send(on, Msg::Hand(msg))}>
            { icon::arrow() }{ view.words.play.experiment(experiment) }
        </button>
    })
}

/// What stands above the prompt once you've acted in a lesson or a story. A lesson has no headline, so this has it.
pub(super) fn detour(view: &View, on: &Callback<Msg>) -> Html {
    let text = &view.words.play;
    let guide = &view.state.guide;
    let reading = guide.reading().filter(|reading| reading.answers.has_acted);
    if guide.detour().is_none() || view.state.is_embedded {
        let is_at_work =
            reading.is_some_and(|it| !it.is_done()) && Presence::of(view.state).is_some();
        return html! { if is_at_work { <div class="nudge">{ time(view, on) }</div> } };
    }
    html! {
        <section class="detour" aria-label={text.detour}>
            <p>
                <b>{ text.detour }</b>{ " " }
                <button class="link" onclick={send(on, Msg::Hand(HandMsg::Return))}>{ text.back_to_step }</button>
            </p>
            if reading.is_some() {
                <p class="news">{ sentences(view.words, &view.claim).0 }</p>
                <div class="nudge">{ time(view, on) }</div>
            }
        </section>
    }
}

/// Returns true if there's an action to undo. Those that set up a task have to stay.
pub(super) fn can_undo(view: &View) -> bool {
    let state = view.state;
    let since = state
        .guide
        .reading()
        .filter(|_| state.guide.detour().is_none())
        .map_or(0, |it| it.answers.since);
    let last = recent_acts(state.lab.timeline()).next();
    Presence::of(state) == Some(Presence::Shown)
        && !state.lab.is_live()
        && last.is_some_and(|act| act.moment > since)
}
