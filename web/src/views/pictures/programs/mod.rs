//! Puts the pictures of programs on the page, with their menus, their tables and their Go code.

mod code;
mod menus;
mod table;
mod view;

use account::cluster::frame::Frame;
pub use code::{CODE_HEIGHT, go_code};
use figures::{
    layouts::programs::{self, ProgramsPicture},
    options::Options,
    read::{Source, disks::Disks},
};
pub use menus::offers;
use model::{present::stage, state::stage::Stage, text::Words};
pub use view::{answer, stage};

pub fn picture(
    words: Words,
    stage: &Stage,
    frame: &Frame,
    size: (i32, i32),
    options: &Options,
    disks: &mut Disks,
) -> Option<ProgramsPicture> {
    let figure = stage::figure(stage);
    let source = Source::new(stage::account(stage, frame), &figure, options);
    programs::draw(&source, size, options, disks.of_record(stage.lab.record_id), &|text| {
        words.engine(text)
    })
}
