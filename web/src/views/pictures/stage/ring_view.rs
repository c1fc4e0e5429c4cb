//! Puts the ring on the page: your own with its handles, or one that is only there to be watched.

use super::Picture;
use crate::{
    browser::measure,
    views::pictures::{
        pace::{Pacer, Playing},
        parts::LayoutHints,
        player::Player,
        ring::{self, RingOptions},
    },
};
use engine::sim::timeline::Timeline;
use model::{
    present::{
        cluster::frame::Frame,
        pictures::{parts::Disks, rows::Source},
    },
    scene::{ElementKind, Id, Rect, Scene},
    state::{State, lab::Selection, msg::Msg},
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

/// The ring of the run on the stage, or its tables.
pub fn ring(
    words: Words,
    state: &State,
    frame: &Frame,
    disks: &mut Disks,
    pacer: &mut Pacer,
    on: &Callback<Msg>,
) -> Html {
    if state.ui.ring_room().width == 0 {
        return Html::default();
    }
    let Picture { rows, scene, gestures, .. } =
        Picture::new(words, measure::theme(), state, frame, disks);
    if state.ui.as_table {
        *pacer = Pacer::default();
        return ring::tables(words, frame, &rows, on);
    }

    let Playing { scene, pace, timing, .. } = pacer.show(words, scene, state);
    html! {
        <Player {scene} name={words.stage.title} {pace} {timing} opening={pacer.circles()} choose={on.reform(click)}
            open={on.reform(|member| Msg::Select(Selection::Member(member)))}
            gestures={Rc::new(gestures)} on_gesture={on.reform(Msg::Gesture)} />
    }
}

fn click(id: Id) -> Msg {
    if let ElementKind::Request(began) = id.kind {
        return Msg::Follow(began);
    }
    let selection = ring::selection(id);
    if let Selection::Member(member) = selection {
        Msg::MemberMenu(Some(member))
    } else {
        Msg::Select(selection)
    }
}

/// Returns the ring of any other run. It has no handles.
pub fn other_ring(
    words: Words,
    timeline: &Timeline,
    frame: &Frame,
    stage: Rect,
    options: RingOptions,
    disks: &mut Disks,
) -> Scene {
    let hints = LayoutHints::new(measure::theme(), stage, timeline.world());
    Picture::draw_ring(words, &Source::new(timeline, frame), &hints, options, disks, None).scene
}
