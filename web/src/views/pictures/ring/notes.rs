//! Three notes in the corners of the picture, for a first visit: heartbeat, election timer and log.

use super::signs::{entry, picture, timer};
use crate::views::pictures::player::symbol;
use model::{
    present::cluster::{frame::EntryState, message::Class},
    scene::Hue,
    text::Words,
};
use yew::prelude::*;

/// The notes. CSS puts each one into its corner.
pub(super) fn notes(words: Words, has_logs: bool) -> Html {
    let text = &words.stage;
    let timer = symbol(&timer(14, 6), 20);
    let log = symbol(&[-6, 6].map(|x| entry(x, 2, EntryState::Committed)), 20);
    let note = |class: &'static str, sign: Html, (name, means): (&'static str, &'static str)| {
        html! { <p class={classes!("margin-note", class)}>{ sign }<b>{ name }</b><span>{ means }</span></p> }
    };
    html! {
        <>
            { note("heartbeat-note", picture(Class::Heartbeat, false, Hue::Term(2)), text.notes[0]) }
            { note("timer-note", timer, text.notes[1]) }
            if has_logs { { note("log-note", log, text.notes[2]) } }
        </>
    }
}
