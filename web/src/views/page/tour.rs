//! The tour's text in place of the headline: what to do or what to look at, and the button to continue.

use crate::{
    browser::dom,
    present::cluster::frame::Frame,
    state::{
        guide::tour::{Stop, StopState, Tour},
        msg::{Msg, TourMsg},
    },
    text::Words,
    ui::{icon, send},
};
use engine::base::NOWHERE;
use yew::prelude::*;

/// The current stop.
pub(super) fn bar(words: Words, tour: &Tour, frame: &Frame, on: &Callback<Msg>) -> Html {
    let text = &words.tour;
    let (title, more) = headline(words, tour);
    html! {
        <section class="say tour" aria-label={text.title} tabindex="-1">
            <p class="where">{ text.place(tour.stop.number(), Stop::ALL.len()) }</p>
            <div aria-live="polite"><h1>{ title }</h1><p class="more">{ more }</p></div>
            <p class="row">
                { way_on(words, tour, frame, on) }
                <button class="quiet" onclick={send(on, Msg::Tour(TourMsg::End))}>
                    { icon::cross() }{ text.end }
                </button>
            </p>
            <Focus stop={tour.stop} state={tour.state} />
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct FocusProps {
    stop: Stop,
    state: StopState,
}

/// Moves the focus to where the tour continues: to a button, or to the members if one of them is to be chosen.
#[component]
fn Focus(props: &FocusProps) -> Html {
    use_effect_with((props.stop, props.state), |now| {
        let guesses = *now == (Stop::Crash, StopState::Asks);
        if !guesses || !dom::focus(".stage .member.follower .halo") {
            dom::focus(".tour .primary");
        }
    });
    Html::default()
}

/// The headline, and the sentence below it.
fn headline(words: Words, tour: &Tour) -> (String, String) {
    let text = &words.tour;
    let own = |(title, more): (&str, &str)| (title.to_string(), more.to_string());
    if tour.state != StopState::Reached {
        return match tour.stop {
            Stop::Vote => own(text.vote[0]),
            Stop::Write => own(text.write[0]),
            Stop::Read => own(text.read[0]),
            Stop::Crash if tour.state == StopState::Runs => {
                (text.crashed(tour.old), text.crashed_more.into())
            }
            Stop::Crash => (text.crash(tour.old), text.crash_more.into()),
            Stop::Split => (text.split(tour.old), text.split_more.into()),
            Stop::Heal => own(text.heal[0]),
        };
    }
    match tour.stop {
        Stop::Vote => (text.leads(tour.new), text.vote_seen.into()),
        Stop::Write => (text.write_seen(tour.revision), text.write_seen_more(tour.member)),
        Stop::Read => (text.read_seen.into(), text.read_seen_more(tour.member)),
        Stop::Crash => (text.leads(tour.new), guessed(words, tour)),
        Stop::Split => (text.split_seen(tour.new), text.split_seen_more(tour.old)),
        Stop::Heal => (text.heal_seen(tour.old), text.heal_seen_more.into()),
    }
}

/// Tells the visitor whether their guess was right.
fn guessed(words: Words, tour: &Tour) -> String {
    let text = &words.tour;
    match tour.guess {
        NOWHERE => text.crash_seen.into(),
        guess if guess == tour.new => text.crash_right.into(),
        guess => match tour.ticks_left(tour.new).zip(tour.ticks_left(guess)) {
            Some((new, old)) if new < old => text.crash_timers(guess, tour.new, new, old),
            _ => text.crash_wrong(guess, tour.new),
        },
    }
}

/// The button to continue. There's none while the visitor has to choose a member.
fn way_on(words: Words, tour: &Tour, frame: &Frame, on: &Callback<Msg>) -> Html {
    let text = &words.tour;
    let is_last = Stop::ALL.last() == Some(&tour.stop);
    let (label, msg) = match (tour.state, tour.stop) {
        (StopState::Runs, _) => (text.skip, TourMsg::Skip),
        (StopState::Reached, _) if is_last => (text.finish, TourMsg::Next),
        (StopState::Reached, _) => (text.next, TourMsg::Next),
        (StopState::Asks, Stop::Vote) => (text.vote_do, TourMsg::Do(None)),
        (StopState::Asks, _) if frame.leader().is_none() => (text.let_lead, TourMsg::Do(None)),
        (StopState::Asks, Stop::Write) => (text.write_do, TourMsg::Do(None)),
        (StopState::Asks, Stop::Read) => (text.read_do, TourMsg::Do(None)),
        (StopState::Asks, Stop::Crash) => return Html::default(),
        (StopState::Asks, Stop::Split) => (text.split_do, TourMsg::Do(None)),
        (StopState::Asks, Stop::Heal) => (text.heal_do, TourMsg::Do(None)),
    };
    let onclick = send(on, Msg::Tour(msg));
    html! { <button class="primary" {onclick}>{ label }</button> }
}
