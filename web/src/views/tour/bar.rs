//! The tour's text in place of the headline: what to do or what to look at, and the button to continue.

use super::{Stop, StopState, Tour, TourMsg};
use crate::{
    browser::dom,
    present::cluster::frame::Frame,
    state::msg::Msg,
    text::Words,
    ui::{icon, send},
};
use engine::base::MachineId;
use std::rc::Rc;
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct BarProps {
    words: Words,
    tour: Tour,
    frame: Rc<Frame>,
    on: Callback<Msg>,
}

/// The current stop.
pub fn bar(words: Words, tour: &Tour, frame: &Rc<Frame>, on: &Callback<Msg>) -> Html {
    html! { <Bar {words} tour={tour.clone()} frame={frame.clone()} {on} /> }
}

#[component]
fn Bar(props: &BarProps) -> Html {
    let BarProps { words, tour, on, .. } = props;
    let text = &words.tour;
    use_effect_with((tour.stop, tour.state), |(stop, state)| {
        // move the focus to where the tour continues: to a button, or to the members if one of them is to be chosen
        let guesses = (*stop, *state) == (Stop::Crash, StopState::Asks);
        if !guesses || !dom::focus(".stage .member.follower .halo") {
            dom::focus(".tour .primary");
        }
    });
    let place = Stop::ALL.iter().position(|stop| *stop == tour.stop).unwrap_or_default() + 1;
    let (title, more) = headline(*words, props);
    html! {
        <section class="say tour" aria-label={text.title}>
            <p class="where">{ text.place(place, Stop::ALL.len()) }</p>
            <div aria-live="polite"><h1>{ title }</h1><p class="more">{ more }</p></div>
            <p class="row">
                { way_on(props) }
                <button class="quiet" onclick={send(on, Msg::Tour(TourMsg::End))}>
                    { icon::cross() }{ text.end }
                </button>
            </p>
        </section>
    }
}

/// The headline, and the sentence below it.
fn headline(words: Words, props: &BarProps) -> (String, String) {
    let (text, tour) = (&words.tour, &props.tour);
    let own = |(title, more): (&str, &str)| (title.to_string(), more.to_string());
    if tour.state != StopState::Reached {
        return match tour.stop {
            Stop::Vote => own(text.vote[0]),
            Stop::Write => own(text.write[0]),
            Stop::Read => own(text.read[0]),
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
    let left = |member: MachineId| {
        tour.timers.iter().find(|(id, _)| *id == member).map(|(_, ticks)| *ticks)
    };
    match tour.guess {
        None => text.crash_seen.into(),
        Some(guess) if guess == tour.new => text.crash_right.into(),
        Some(guess) => match left(tour.new).zip(left(guess)) {
            Some((new, old)) if new < old => text.crash_timers(guess, tour.new, new, old),
            _ => text.crash_wrong(guess, tour.new),
        },
    }
}

/// The button to continue. There's none while the visitor has to choose a member.
fn way_on(props: &BarProps) -> Html {
    let (text, tour) = (&props.words.tour, &props.tour);
    let is_last = Stop::ALL.last() == Some(&tour.stop);
    let (label, msg) = match (tour.state, tour.stop) {
        (StopState::Runs, _) => (text.skip, TourMsg::Skip),
        (StopState::Reached, _) if is_last => (text.finish, TourMsg::Next),
        (StopState::Reached, _) => (text.next, TourMsg::Next),
        (StopState::Asks, Stop::Vote) => (text.vote_do, TourMsg::Do(None)),
        (StopState::Asks, _) if props.frame.leader().is_none() => {
            (text.let_lead, TourMsg::Do(None))
        }
        (StopState::Asks, Stop::Write) => (text.write_do, TourMsg::Do(None)),
        (StopState::Asks, Stop::Read) => (text.read_do, TourMsg::Do(None)),
        (StopState::Asks, Stop::Crash) => return Html::default(),
        (StopState::Asks, Stop::Split) => (text.split_do, TourMsg::Do(None)),
        (StopState::Asks, Stop::Heal) => (text.heal_do, TourMsg::Do(None)),
    };
    let onclick = send(&props.on, Msg::Tour(msg));
    html! { <button class="primary" {onclick}>{ label }</button> }
}
