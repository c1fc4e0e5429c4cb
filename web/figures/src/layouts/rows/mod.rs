//! All members side by side: a row for each, with its log and its store.
//!
//! `plan` chooses each row's level of detail, `layout` places the boxes, and the rest draws into
//! them. `figure` is their small form in an article. `terms` is a picture of its own, with the logs
//! alone.
//!
//! # Adding an element to the rows
//!
//! 1. Give it an identity in `web/model/src/scene/id.rs`, and a value in
//!    `web/model/src/present/pictures/rows/`.
//! 2. Draw it in `views/pictures/parts/`, and place it in this folder.
//! 3. Check it against the engine in `web/tests/rows/truth.rs`.

mod arrows;
pub mod figure;
mod gutter;
mod handles;
mod header;
pub mod layout;
mod messages;
mod plan;
mod remarks;
mod requests;
mod row;
mod sheets;
pub mod terms;

use super::{FormFactor, LayoutHints};
use crate::{
    handles::HandleBuilder,
    read::{Rows, Source, disks::Disks},
    scene::{Scale, Scene, Theme},
    text::Words,
    widgets::Painter,
};
pub use figure::figure_height;
use layout::{Columns, Layout};

struct Drawing<'a> {
    painter: Painter<'a>,
    theme: Theme,
    rows: &'a Rows,
    columns: &'a Columns,
    layout: Layout,
    /// `None` if a narrow stage shows the stores.
    indexes: Option<Scale<'a>>,
    revisions: Scale<'a>,
    hints: &'a LayoutHints,
}

/// Draws the rows. If even thin ones don't fit, the scene is higher than the stage.
pub fn scene(
    painter: Painter,
    source: &Source,
    rows: &Rows,
    columns: &Columns,
    hints: &LayoutHints,
    handles: Option<&mut HandleBuilder>,
) -> Scene {
    let layout = Layout::new(rows, columns, hints);
    let mut scene = Scene {
        width: hints.stage.width(),
        height: hints.stage.height().max(layout.bottom()),
        elements: Vec::new(),
    };
    let drawing = Drawing {
        painter,
        theme: painter.theme,
        rows,
        columns,
        layout,
        indexes: columns.index_scale(rows, hints),
        revisions: columns.revision_scale(rows, hints),
        hints,
    };

    drawing.header(&mut scene);
    drawing.sheets(&mut scene, handles.is_some());
    for (row, frames) in drawing.placed_rows() {
        drawing.row(&mut scene, row, frames);
        drawing.requests(&mut scene, row, frames);
    }
    drawing.gutters(&mut scene, handles.as_deref());
    drawing.remarks(&mut scene);
    drawing.messages(&mut scene, source.timeline.world());
    drawing.watch_messages(&mut scene, source);
    if let Some(handles) = handles {
        drawing.handles(&mut scene, handles);
    }
    scene
}

pub fn draw(
    words: Words,
    source: &Source,
    hints: &LayoutHints,
    disks: &mut Disks,
    handles: Option<&mut HandleBuilder>,
    form_factor: &mut FormFactor,
) -> (Rows, Scene) {
    if hints.is_figure {
        return figure::draw(words, source, hints, disks, handles);
    }
    let hints = &hints.grown(|it| layout::fits(it, source.frame.members.len()));
    let columns = Columns::new(hints);
    let rows = Rows::read(source, columns.capacity, disks);
    let painter = Painter { theme: hints.theme, words, names: &rows.short_names() };
    let scene = scene(painter, source, &rows, &columns, hints, handles);
    *form_factor = columns.form_factor;
    (rows, scene)
}
