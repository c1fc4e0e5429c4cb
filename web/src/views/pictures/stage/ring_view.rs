//! Puts the ring on the page: your own with its handles, or one that is only there to be watched.

use super::{picture, ring_table};
use crate::{
    browser::measure,
    views::pictures::{
        pace::{Pacer, Playing},
        player::Player,
    },
};
use account::{Account, cluster::frame::Frame};
use engine::{lab::lesson::Figure, sim::timeline::Timeline};
use figures::{
    Picture,
    layouts::ring,
    options::{Options, Selection},
    read::disks::Disks,
    scene::{ElementKind, Id, Scene},
};
use model::{
    state::{
        msg::{GestureMsg, Msg},
        stage::Stage,
    },
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

/// The ring of the run on the stage, or its tables.
pub fn ring(
    words: Words,
    stage: &Stage,
    frame: &Frame,
    disks: &mut Disks,
    pacer: &mut Pacer,
    on: &Callback<Msg>,
) -> Html {
    if stage.ui.ring_room().width == 0 {
        return Html::default();
    }
    let Picture { rows, scene, gestures, .. } =
        picture(words, measure::theme(), stage, frame, disks);
    if stage.ui.as_table {
        *pacer = Pacer::default();
        return ring_table::tables(words, frame, &rows, on);
    }

    let Playing { scene, pace, timing, .. } = pacer.show(words, scene, stage);
    html! {
        <Player {scene} name={words.stage.title} {pace} {timing} opening={pacer.circles()} choose={on.reform(click)}
            open={on.reform(|member| Msg::Select(Selection::Member(member)))}
            gestures={Rc::new(gestures)} on_gesture={on.reform(|it| Msg::Gesture(GestureMsg::Picture(it)))} />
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
    timeline: &Timeline,
    frame: &Frame,
    size: (i32, i32),
    options: &Options,
    disks: &mut Disks,
) -> Scene {
    let account = Account { timeline, frame, playhead: None };
    figures::draw(account, &Figure::default(), size, options, disks).scene
}
