//! Three notes in the corners of the picture, for a first visit: heartbeat, election timer and log.

use super::signs::picture;
use crate::{present::cluster::message::Class, text::Words};
use yew::prelude::*;

/// The notes. CSS puts each one into its corner.
pub(super) fn notes(words: Words) -> Html {
    let text = &words.stage;
    let timer = html! {
        <svg viewBox="-9 -9 18 18" width="18" height="18" aria-hidden="true">
            <g class="timer" transform="rotate(-90)">
                <circle class="track" r="7" pathLength="6" stroke-dasharray="0.8 0.2" />
                <circle class="passed" r="7" pathLength="6" stroke-dasharray="0.8 0.2 0.8 0.2 0 6" />
            </g>
        </svg>
    };
    let log = html! {
        <svg viewBox="0 0 24 11" width="24" height="11" aria-hidden="true" class="t2">
            <rect class="entry t2 committed" width="11" height="11" rx="2.5" />
            <rect class="entry t2 committed" x="13" width="11" height="11" rx="2.5" />
        </svg>
    };
    let note = |class: &'static str, sign: Html, (name, means): (&'static str, &'static str)| {
        html! { <p class={classes!("margin-note", class)}>{ sign }<b>{ name }</b><span>{ means }</span></p> }
    };
    html! {
        <>
            { note("heartbeat-note", picture(Class::Heartbeat, false, "t2"), text.notes[0]) }
            { note("timer-note", timer, text.notes[1]) }
            { note("log-note", log, text.notes[2]) }
        </>
    }
}
