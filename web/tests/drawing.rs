//! Draws a run or the page's state, as the page does.

use account::{Account, cluster::frame};
use engine::{
    lab::lesson::{Figure, PicturePart, View},
    sim::timeline::Timeline,
};
use figures::{Picture, options::Options, read::disks::Disks, scene::Theme};
use model::{
    present,
    state::{State, lab::Lab, ui::Room},
    text::Words,
};
use web::views::pictures::stage;

pub fn figure(view: View, without: &[PicturePart]) -> Figure {
    Figure { view, without: without.into(), ..Figure::default() }
}

pub fn options(words: Words) -> Options<'static> {
    Options::new(words.pictures(), Theme::estimated())
}

pub fn of_lab(lab: &Lab, figure: &Figure, size: (i32, i32), options: &Options) -> Picture {
    let (timeline, playhead) = (lab.timeline(), Some(lab.playhead()));
    let account = Account { timeline, frame: &frame(timeline), playhead };
    figures::draw(account, figure, size, options, &mut Disks::default())
}

/// Draws a run without its steps.
pub fn of_timeline(
    timeline: &Timeline,
    figure: &Figure,
    size: (i32, i32),
    options: &Options,
) -> Picture {
    let account = Account { timeline, frame: &frame(timeline), playhead: None };
    figures::draw(account, figure, size, options, &mut Disks::default())
}

pub fn of_state(words: Words, state: &State, room: Room, has_handles: bool) -> Picture {
    let figure = present::stage::figure(&state.stage);
    let mut options =
        present::stage::options(words.pictures(), Theme::estimated(), &state.stage, &figure, room);
    options.handles.take_if(|_| !has_handles);
    let frame = frame(state.stage.lab.timeline());
    stage::picture_with(&state.stage, &frame, room, &options, &mut Disks::default())
}
