//! The tour's text in place of the headline: what to do or what to look at, and the button to continue.

use crate::{
    browser::focus::{self, When},
    ui::{icon, send},
};
use model::{
    present::cluster::frame::Frame,
    state::{
        guide::tour::{Stop, StopState, Tour},
        msg::{Msg, TourMsg},
    },
    text::Words,
};
use yew::prelude::*;

/// The current stop.
pub(super) fn bar(words: Words, tour: &Tour, on: &Callback<Msg>) -> Html {
    let text = &words.tour;
    let (title, more) = headline(words, tour);
    html! {
        <section class="say tour" aria-label={text.title} tabindex="-1">
            <p class="where">
                <span>{ text.place(tour.stop.number(), Stop::ALL.len()) }</span>
                { icon::button(text.end, icon::cross(), send(on, Msg::Tour(TourMsg::End))) }
            </p>
            <div aria-live="polite"><h1>{ title }</h1><p class="more">{ more }</p></div>
        </section>
    }
}

#[derive(Properties, PartialEq)]
struct FocusProps {
    stop: Stop,
    state: StopState,
}

/// Moves the focus to the button with which the tour continues.
#[component]
fn Focus(props: &FocusProps) -> Html {
    use_effect_with((props.stop, props.state), |_| focus::request(".tour .forward", When::Idle));
    Html::default()
}

/// The headline, and the sentence below it.
fn headline(words: Words, tour: &Tour) -> (String, String) {
    let text = &words.tour;
    if tour.state != StopState::Reached {
        let (title, more) = text.asks(tour.stop);
        return (title.into(), more.into());
    }
    match tour.stop {
        Stop::Write => (text.write_seen(tour.revision), text.write_seen_more.into()),
        Stop::Delete => (text.delete_seen(tour.revision), text.delete_seen_more.into()),
        Stop::WriteAgain => (text.again_seen(tour.revision), text.again_seen_more.into()),
        Stop::Read => (text.read_seen.into(), text.read_seen_more.into()),
        Stop::Split => (text.split_seen(tour.new), text.split_seen_more(tour.old)),
        Stop::Heal => (text.heal_seen(tour.old), text.heal_seen_more.into()),
    }
}

/// The button to continue.
pub(super) fn button(words: Words, tour: &Tour, frame: &Frame, on: &Callback<Msg>) -> Html {
    let text = &words.tour;
    let is_last = Stop::ALL.last() == Some(&tour.stop);
    let (label, msg) = match tour.state {
        StopState::Runs => (text.skip, TourMsg::Skip),
        StopState::Reached if is_last => (text.finish, TourMsg::Next),
        StopState::Reached => (text.next, TourMsg::Next),
        StopState::Asks if frame.leader().is_none() => (text.let_lead, TourMsg::Do),
        StopState::Asks => (text.action(tour.stop), TourMsg::Do),
    };
    let onclick = send(on, Msg::Tour(msg));
    html! {
        <p class="tour turn">
            <button class={classes!("forward", (!tour.asks_for_menu()).then_some("primary"))} {onclick}>{ label }</button>
            <Focus stop={tour.stop} state={tour.state} />
        </p>
    }
}
