//! The picture of any level without its controls, in any size: for paper, a slide or a GIF.

use crate::views::pictures::{inside, programs, stage::picture_with};
use account::{Part, cluster};
use figures::{
    layouts::{closeup::CloseUp, lanes, programs::ProgramsPicture},
    options::Options,
    read::disks::Disks,
    scene::{Scene, Theme},
};
use model::{
    present::stage,
    state::{
        State,
        ui::{Room, level::Level},
    },
    text::Words,
};

/// Draws figures, and keeps what it has read of a recording for the next one.
pub struct FigurePainter {
    pub words: Words,
    pub theme: Theme,
    disks: Disks,
}

impl FigurePainter {
    pub fn new(words: Words, theme: Theme) -> FigurePainter {
        FigurePainter { words, theme, disks: Disks::default() }
    }

    /// Returns the scene of the open level, or `None` for a tool.
    pub fn scene(&mut self, state: &State, size: (i32, i32)) -> Option<Scene> {
        let State { lab, ui, .. } = state;
        let (words, theme, timeline) = (self.words, self.theme, lab.timeline());

        match ui.level {
            Level::Cluster | Level::Rows | Level::Terms | Level::Member => {
                Some(self.members(state, size))
            }
            Level::Lanes => {
                let view = stage::lanes(state);
                Some(lanes::scene(words.pictures(), theme, &view, &cluster::frame(timeline), size))
            }
            Level::Part(part) => Some(self.close_up(state, part, size)?.scene),
            Level::Programs => Some(self.programs(state, size)?.scene),
            Level::Tool(_) => None,
        }
    }

    /// Returns the rows or a member if they're open, and otherwise the ring.
    pub fn members(&mut self, state: &State, (width, height): (i32, i32)) -> Scene {
        let (frame, room) =
            (cluster::frame(state.lab.timeline()), Room::new(width as u32, height as u32));
        let options = self.options(state, (width, height));
        picture_with(state, &frame, room, &options, &mut self.disks).scene
    }

    pub fn close_up(&mut self, state: &State, part: Part, size: (i32, i32)) -> Option<CloseUp> {
        let (frame, options) = (cluster::frame(state.lab.timeline()), self.options(state, size));
        inside::close_up(state, &frame, part, size, &options, &mut self.disks)
    }

    pub fn programs(&mut self, state: &State, size: (i32, i32)) -> Option<ProgramsPicture> {
        let (frame, options) = (cluster::frame(state.lab.timeline()), self.options(state, size));
        programs::picture(self.words, state, &frame, size, &options, &mut self.disks)
    }

    fn options<'a>(&self, state: &'a State, (width, height): (i32, i32)) -> Options<'a> {
        let (figure, room) = (stage::figure(state), Room::new(width as u32, height as u32));
        Options {
            handles: None,
            ..stage::options(self.words.pictures(), self.theme, state, &figure, room)
        }
    }
}
