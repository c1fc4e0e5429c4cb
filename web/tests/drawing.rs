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
use web::views::pictures::{inside, stage};

pub fn figure(view: View, without: &[PicturePart]) -> Figure {
    Figure { view, without: without.into(), ..Figure::default() }
}

pub fn options(words: Words) -> Options<'static> {
    Options::new(words.pictures(), Theme::estimated())
}

pub fn of_lab(
    words: Words,
    lab: &Lab,
    figure: &Figure,
    size: (i32, i32),
    options: &Options,
) -> Picture {
    let (timeline, playhead) = (lab.timeline(), Some(lab.playhead()));
    draw(words, Account { timeline, frame: &frame(timeline), playhead }, figure, size, options)
}

/// Draws a run without its steps.
pub fn of_timeline(
    words: Words,
    timeline: &Timeline,
    figure: &Figure,
    size: (i32, i32),
    options: &Options,
) -> Picture {
    draw(
        words,
        Account { timeline, frame: &frame(timeline), playhead: None },
        figure,
        size,
        options,
    )
}

pub fn of_state(words: Words, state: &State, room: Room, has_handles: bool) -> Picture {
    let figure = present::stage::figure(state);
    let mut options =
        present::stage::options(words.pictures(), Theme::estimated(), state, &figure, room);
    options.handles.take_if(|_| !has_handles);
    let frame = frame(state.lab.timeline());
    stage::picture_with(state, &frame, room, &options, &mut Disks::default())
}

fn draw(
    words: Words,
    account: Account,
    figure: &Figure,
    size: (i32, i32),
    options: &Options,
) -> Picture {
    let inside = inside::Options {
        words,
        subjects: &[],
        has_subject: options.section.hides_future,
        has_client: options.has_clients,
        fills_stage: false,
    };
    stage::draw(account, figure, size, options, inside, &mut Disks::default())
}
