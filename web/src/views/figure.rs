//! The picture of any level without its controls, in any size: for paper, a slide or a GIF.

use crate::views::pictures::{inside, lanes, programs::ProgramsPicture, stage::picture_with};
use account::{Part, cluster};
use figures::{
    layouts::closeup::CloseUp,
    options::Options,
    read::disks::Disks,
    scene::{Scene, Theme},
};
use model::{
    present::{
        pictures::{lanes::LanesView, programs::history::ClientHistory},
        stage,
    },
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
    record_id: u32,
    disks: Disks,
    clients: ClientHistory,
}

impl FigurePainter {
    pub fn new(words: Words, theme: Theme) -> FigurePainter {
        let (disks, clients) = Default::default();
        FigurePainter { words, theme, record_id: 0, disks, clients }
    }

    /// Returns the scene of the open level, or `None` for a tool.
    pub fn scene(&mut self, state: &State, size: (i32, i32)) -> Option<Scene> {
        let State { lab, ui, .. } = state;
        let (words, theme, timeline) = (self.words, self.theme, lab.timeline());
        self.forget_other_recording(state);

        match ui.level {
            Level::Cluster | Level::Rows | Level::Terms | Level::Member => {
                Some(self.members(state, size))
            }
            Level::Lanes => {
                let view = LanesView::on_stage(state);
                Some(lanes::scene(words, theme, &view, &cluster::frame(timeline), size))
            }
            Level::Part(part) => Some(self.close_up(state, part, size)?.scene),
            Level::Programs => {
                Some(ProgramsPicture::new(words, theme, state, &mut self.clients, size).scene)
            }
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

    fn options<'a>(&self, state: &'a State, (width, height): (i32, i32)) -> Options<'a> {
        let (figure, room) = (stage::figure(state), Room::new(width as u32, height as u32));
        Options {
            handles: None,
            ..stage::options(self.words.pictures(), self.theme, state, &figure, room)
        }
    }

    fn forget_other_recording(&mut self, State { lab, .. }: &State) {
        if self.record_id != lab.record_id {
            *self = FigurePainter {
                record_id: lab.record_id,
                ..FigurePainter::new(self.words, self.theme)
            };
        }
    }
}
