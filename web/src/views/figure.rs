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
        stage::Stage,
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
    pub fn scene(&mut self, stage: &Stage, size: (i32, i32)) -> Option<Scene> {
        let Stage { lab, ui, .. } = stage;
        let (words, theme, timeline) = (self.words, self.theme, lab.timeline());

        match ui.level {
            Level::Cluster | Level::Rows | Level::Terms | Level::Member => {
                Some(self.members(stage, size))
            }
            Level::Lanes => {
                let view = stage::lanes(stage);
                Some(lanes::scene(words.pictures(), theme, &view, &cluster::frame(timeline), size))
            }
            Level::Part(part) => Some(self.close_up(stage, part, size)?.scene),
            Level::Programs => Some(self.programs(stage, size)?.scene),
            Level::Tool(_) => None,
        }
    }

    /// Returns the rows or a member if they're open, and otherwise the ring.
    pub fn members(&mut self, stage: &Stage, (width, height): (i32, i32)) -> Scene {
        let (frame, room) =
            (cluster::frame(stage.lab.timeline()), Room::new(width as u32, height as u32));
        let options = self.options(stage, (width, height));
        picture_with(stage, &frame, room, &options, &mut self.disks).scene
    }

    pub fn close_up(&mut self, stage: &Stage, part: Part, size: (i32, i32)) -> Option<CloseUp> {
        let (frame, options) = (cluster::frame(stage.lab.timeline()), self.options(stage, size));
        inside::close_up(stage, &frame, part, size, &options, &mut self.disks)
    }

    pub fn programs(&mut self, stage: &Stage, size: (i32, i32)) -> Option<ProgramsPicture> {
        let (frame, options) = (cluster::frame(stage.lab.timeline()), self.options(stage, size));
        programs::picture(self.words, stage, &frame, size, &options, &mut self.disks)
    }

    fn options<'a>(&self, stage: &'a Stage, (width, height): (i32, i32)) -> Options<'a> {
        let (figure, room) = (stage::figure(stage), Room::new(width as u32, height as u32));
        Options {
            handles: None,
            ..stage::options(self.words.pictures(), self.theme, stage, &figure, room)
        }
    }
}
