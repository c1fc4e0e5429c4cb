//! One member as cards, joined by the way that data takes: memory above disk, and the log's half to
//! the left of the store's.
//!
//! `layout` chooses each card's level of detail and places it, `card` draws what all cards have,
//! and each part's module measures and draws that part as a summary, a card and a close-up.
//!
//! A step of a story only highlights its subject, and moves no card. Stories and lessons reach a
//! part's module only through `CardCues` and `Focus`.
//!
//! # Adding a card inside a member
//!
//! 1. Add its `CardId` and the close-up that it opens to
//!    `web/figures/src/read/staging.rs`. A story only unfolds the card if
//!    `stagings!` names it for a step.
//! 2. Compute its values in `web/figures/src/read/inside/`.
//! 3. Place it in `BY_RANK`, `BY_GAIN` and `Plan::column` in `views/pictures/inside/layout.rs`. The
//!    compiler asks for its height, its contents, its summary and its words.
//! 4. Add its identities to `Inner` in `web/figures/src/scene/id.rs`, its keys to
//!    `web/figures/src/read/entry/names.rs`, and its arrows to
//!    `views/pictures/inside/links.rs`.
//! 5. Let a lesson leave it out, in `web/figures/src/omitted.rs`. The eight
//!    bits of `Omitted::cards` are all in use.
//! 6. Test it in `web/tests/rows/opened.rs`.

mod card;
mod client;
pub mod closeup;
mod database;
mod handles;
mod hints;
mod key_index;
mod layout;
mod leases;
mod links;
mod peers;
pub mod raft;
mod recovery;
mod step;
mod txn;
mod wal;
mod watchers;

use figures::{
    Picture,
    handles::HandleBuilder,
    options::Opened,
    read::{
        Row, Rows, Source,
        disks::Disks,
        inside::{Inside, cues::CardCues, your_request},
        staging::CardId,
    },
    scene::{Axis, Id, Inner, Rect, Scale, Scene, Theme},
    widgets::{Numbers, Painter, Wall},
};
pub use hints::{Hints, Options};
pub use layout::figure_height;
use layout::{CardFrames, Detail, Layout};
use model::text::Words;

#[derive(Clone, Copy)]
struct Drawing<'a> {
    painter: Painter<'a>,
    words: Words,
    theme: Theme,
    hints: &'a Hints,
    rows: &'a Rows,
    /// The opened member.
    row: &'a Row,
    inside: &'a Inside,
    layout: &'a Layout,
    cues: CardCues,
}

/// Reads as much of a member as its cards have room for, and draws it.
pub fn draw(
    source: &Source,
    opened: Opened,
    hints: &Hints,
    disks: &mut Disks,
    mut handles: Option<HandleBuilder>,
) -> Picture {
    let layout = Layout::new(hints, opened, source.timeline.world());
    let (words, rows) = (hints.options.words, Rows::read(source, layout.capacity, disks));
    let painter =
        Painter { theme: layout.theme, words: words.pictures(), names: &rows.short_names() };
    let scene = scene(words, painter, source, &rows, &layout, hints, handles.as_mut());
    Picture { form_factor: layout.form_factor, ..Picture::new(source, rows, scene, handles) }
}

fn scene(
    words: Words,
    painter: Painter,
    source: &Source,
    rows: &Rows,
    layout: &Layout,
    hints: &Hints,
    handles: Option<&mut HandleBuilder>,
) -> Scene {
    let height = layout.disk.bottom.max(hints.stage.height());
    let mut scene = Scene { width: hints.stage.width(), height, elements: Vec::new() };
    let Some(inside) = &rows.inside else { return scene };
    let Some(row) = rows.row(inside.member) else { return scene };
    let drawing = Drawing {
        painter,
        words,
        theme: painter.theme,
        hints,
        rows,
        row,
        inside,
        layout,
        cues: CardCues::new(rows, row, hints.options.has_subject),
    };

    drawing.machine(&mut scene);
    drawing.side_names(&mut scene);
    drawing.peers(&mut scene);
    drawing.client(&mut scene, your_request(source, rows).as_ref());
    for frames in &layout.cards {
        if !drawing.is_gone(frames.card_id) {
            drawing.body(&mut scene, frames);
        }
        drawing.card(&mut scene, frames);
    }
    if hints.options.has_subject {
        drawing.ties(&mut scene);
    }
    if layout.needs.is_bare {
        drawing.recovery_arrow(&mut scene);
    } else {
        drawing.links(&mut scene);
    }
    drawing.step(&mut scene);
    if let Some(handles) = handles {
        drawing.handles(&mut scene, handles);
    }
    scene
}

impl Drawing<'_> {
    /// Draws a card's contents.
    fn body(&self, scene: &mut Scene, frames: &CardFrames) {
        let body = frames.body;
        match frames.card_id {
            // your request is always in sight, also in a summary
            CardId::Requests => self.requests(scene, frames),
            _ if frames.detail == Detail::Summary => {}
            CardId::Log => self.log(scene, body),
            CardId::Wal => self.wal(scene, body),
            CardId::Watchers => self.watchers(scene, body),
            CardId::Leases => self.leases(scene, body),
            CardId::Keys if self.has_newest_changes() => self.newest_changes(scene, body),
            CardId::Keys => self.key_index(scene, body),
            CardId::Batch => self.batch(scene, body),
            CardId::Database => self.database(scene, body),
        }
    }

    /// Returns true for a card that a crash has emptied, and that no restart has filled yet.
    fn is_gone(&self, card_id: CardId) -> bool {
        let is_rebuilt = match card_id {
            CardId::Keys | CardId::Leases => self.inside.has_key_index,
            CardId::Log => self.inside.has_log,
            CardId::Requests
            | CardId::Wal
            | CardId::Watchers
            | CardId::Batch
            | CardId::Database => true,
        };
        !(card_id.is_on_disk() || self.inside.is_running && is_rebuilt)
    }

    /// Draws the numbers of an axis, unless a lesson leaves them out.
    fn axis(&self, scene: &mut Scene, axis: Axis, scale: Scale, line: Rect) {
        let omitted = self.rows.omitted;
        let is_omitted = if axis == Axis::Index { omitted.indexes } else { omitted.revisions };
        if !is_omitted {
            Numbers::of_rows(self.rows, axis, scale).draw(&self.painter, scene, line);
        }
    }

    /// Shades the revisions in a frame that can't be read any more.
    fn compacted(&self, scene: &mut Scene, scale: Scale, frame: Rect) {
        if let Ok(store) = &self.row.store {
            Wall { member: self.inside.member, compacted: store.compacted, scale }.draw(
                &self.painter,
                scene,
                frame,
            );
        }
    }

    fn id(&self, inner: Inner) -> Id {
        inner.of(self.inside.member)
    }
}
