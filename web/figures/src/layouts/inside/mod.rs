//! One member: its memory above its disk, and the log to the left of the store.
//!
//! ```text
//!       ╭─ 1 · forward ──→ (n3) (n1)                                       peers.rs
//!  you (n2)                 │ 2        Key index                           clients.rs
//!       │ Raft log          ↓          pet ( 2  3  × )( 5  6 >             store.rs
//!       │  … [cat] [dog] [owl] ──── 4 · apply ─────────────┤               way.rs
//!       │                   │ 3        Batch             [owl]
//!       │ WAL               ↓          Database            ↓
//!       ╰  … [cat] [dog] [owl]            cat dog  ×  fox                  log.rs
//! ```
//!
//! A lesson leaves parts out, and the others take their room. A step of a story moves nothing.
//!
//! # Adding a part inside a member
//!
//! 1. Add its `MemberPart` to `web/figures/src/read/staging.rs`, and read its values in
//!    `web/figures/src/read/inside/`.
//! 2. Give it a frame in `web/figures/src/layouts/inside/layout.rs`, and place its widgets.
//! 3. Let a lesson leave it out, in `web/figures/src/omitted.rs`.
//! 4. Check it against the engine in `web/figures/tests/checks/truth.rs`.

pub(super) mod clients;
mod layout;
mod log;
mod peers;
mod store;
mod way;

use super::{
    LayoutHints,
    rows::{edges, fewer},
};
use crate::{
    handles::{HandleBuilder, Socket},
    omitted::Omitted,
    options::{HandleVisibility, Options},
    read::{
        Capacity, Row, Rows, Source,
        disks::Disks,
        inside::Inside,
        staging::{MemberPart, staging},
    },
    scene::{
        Anchor, Control, Element, ElementKind, Hue, Id, Inner, Rect, Scale, Scene, Shape, Style,
        Text, Theme, Tone,
    },
    widgets::{Faces, Floors, FreeSpace, Log, Painter},
};
use engine::base::MachineId;
pub use layout::height;
use layout::{Layout, Parts};

struct Drawing<'a> {
    painter: Painter<'a>,
    theme: Theme,
    source: &'a Source<'a>,
    hints: &'a LayoutHints,
    rows: &'a Rows,
    /// The opened member.
    row: &'a Row,
    inside: &'a Inside,
    layout: &'a Layout,
    indexes: Scale<'a>,
    revisions: Scale<'a>,
}

/// Reads as much of a member as the stage has room for, and draws it.
pub fn draw(
    source: &Source,
    member: MachineId,
    hints: &LayoutHints,
    options: &Options,
    disks: &mut Disks,
    handles: Option<&mut HandleBuilder>,
) -> (Rows, Scene) {
    let layout = &Layout::new(hints, Parts::read(source, member));
    let mut capacity = layout.capacity(hints);
    let (width, height) = hints.stage.union(layout.disk).size();
    let mut scene = Scene { width, height, elements: Vec::new() };

    // how wide the entries are only shows once they're read
    loop {
        let rows = Rows::read_figure(source, capacity, disks);
        let painter =
            Painter { theme: layout.theme, words: options.words, names: &rows.short_names() };
        let mut widths = Log::widths(&painter, &rows, Faces::Keys, layout.tile);
        let indexes = fewer(capacity.indexes, &widths, layout.log, layout.tile);
        if indexes != capacity.indexes {
            capacity = Capacity { indexes, ..capacity };
            continue;
        }

        layout.widen_folds(&painter, &rows, &mut widths);
        let edges = edges(widths, layout.log);
        if let Some((row, inside)) = rows.row(member).zip(rows.inside.as_ref()) {
            let columns = store::columns(&painter, layout, row);
            let drawing = Drawing {
                painter,
                theme: layout.theme,
                source,
                hints,
                rows: &rows,
                row,
                inside,
                layout,
                indexes: Scale::new(&rows.indexes, 1, layout.log).with_edges(&edges),
                revisions: Scale::new(
                    &rows.revisions,
                    capacity.revisions.max(rows.revisions.len()),
                    columns,
                ),
            };
            drawing.draw(&mut scene, handles);
        }
        return (rows, scene);
    }
}

impl Drawing<'_> {
    fn draw(&self, scene: &mut Scene, handles: Option<&mut HandleBuilder>) {
        let Layout { memory, disk, .. } = *self.layout;
        let is_running = self.inside.is_running;
        Floors { memory: Some(memory), disk, is_running, corner: Anchor::End }
            .draw(&self.painter, scene);
        self.zones(scene, handles.is_some());
        self.log(scene);
        self.wal(scene);
        self.store(scene);
        self.members(scene);
        self.askers(scene);

        // the arrows have fixed places, and all words take the room that is left
        let legs = self.legs(scene);
        let mut space = FreeSpace::new(Rect::from_size(scene.width, scene.height));
        let is_place = |it: &Element| {
            matches!(
                it.id.kind,
                ElementKind::Inner(Inner::Vacant(_) | Inner::Row(_) | Inner::Track(_))
            )
        };
        for element in scene
            .elements
            .iter()
            .filter(|it| !it.captions.is_empty() || it.takes.is_some() || is_place(it))
        {
            space.reserve(element.rect);
        }
        way::reserve(&self.theme, &legs, &mut space);
        self.watchers(scene, &mut space);
        self.names(scene, &mut space);
        self.way(scene, &mut space, legs);
        self.notes(scene, &mut space);
        self.messages(scene);

        if let Some(handles) = handles {
            self.handles(scene, handles);
        }
        if self.rows.omitted.terms {
            scene.recolor_terms(|_| Omitted::ANY_TERM);
        }
    }

    /// Returns false for a part that is left out, or that a crash has emptied.
    fn shows(&self, part: MemberPart) -> bool {
        let is_there = match part {
            MemberPart::Wal | MemberPart::Database => true,
            MemberPart::Log => self.inside.has_log,
            MemberPart::Keys | MemberPart::Leases => self.inside.has_key_index,
            MemberPart::Requests | MemberPart::Watchers | MemberPart::Batch => {
                self.inside.is_running
            }
        };
        is_there && self.layout.parts.has(part)
    }

    /// Makes each part the button of its close-up, and shades the one that a story's step is about.
    fn zones(&self, scene: &mut Scene, has_buttons: bool) {
        let text = &self.painter.words.inside;
        let subject = self.rows.step().and_then(|kind| staging(kind).subjects.first().copied());
        for (part, _, area) in self.layout.zones().filter(|(part, ..)| self.shows(*part)) {
            let style = if subject == Some(part) { Style::Veil } else { Style::Clear };
            let zone = Element::new(
                self.id(Inner::Zone(part)),
                area,
                Shape::Box(self.theme.padding),
                style,
            );
            let control = Control::Button(text.open(text.part_name(part)));
            scene.add(zone.hue(Hue::You).control(if has_buttons {
                control
            } else {
                Control::None
            }));
        }
    }

    /// Writes each part's name, with etcd's own for it where there's room.
    fn names(&self, scene: &mut Scene, space: &mut FreeSpace) {
        let (theme, text) = (&self.theme, &self.painter.words.inside);
        for (part, line, _) in self.layout.zones().filter(|(part, ..)| self.shows(*part)) {
            let is_unnamed = part == MemberPart::Batch && self.rows.omitted.part(part);
            let name = if is_unnamed { text.newest_changes } else { text.part_name(part) };
            let name = Text::words(name).bold();
            let long = name.clone() + self.subtitle(part);
            let label =
                |text: &Text| theme.label(self.id(Inner::Name(part)), text, line, Anchor::Start);
            let (long, short) = (label(&long), label(&name));
            let at_start = long.rect;
            if at_start.right > line.right || space.place(scene, long, [at_start]).is_none() {
                let places = space.along(line, short.rect, theme.gap);
                space.place(scene, short, places);
            }
        }
    }

    fn subtitle(&self, part: MemberPart) -> Text {
        let text = &self.painter.words.inside;
        let source_name = |name| Text::literal(name).tone(Tone::Muted);
        match part {
            // a lesson that leaves the log out hasn't come to etcd's source
            _ if self.rows.omitted.part(MemberPart::Log) => Text::default(),
            MemberPart::Log => source_name("raftLog"),
            MemberPart::Keys => source_name("treeIndex"),
            MemberPart::Database => source_name("BoltDB"),
            MemberPart::Wal => Text::note(self.segment_names().unwrap_or_default()),
            MemberPart::Batch => Text::note(text.not_saved),
            MemberPart::Requests | MemberPart::Watchers | MemberPart::Leases => Text::default(),
        }
    }

    fn handles(&self, scene: &mut Scene, handles: &mut HandleBuilder) {
        let sockets = self.rows.rows.iter().filter_map(|row| {
            let member = row.member.id;
            let area = scene.find(&ElementKind::Member.of(member))?.rect.expand(self.theme.gap);
            Some(if member == self.inside.member {
                Socket { member, at: area.left_center(), area: area.union(self.layout.memory) }
            } else {
                Socket { member, at: area.center_bottom(), area }
            })
        });
        if !self.hints.has_clients {
            let sockets = sockets.collect();
            handles.plug(scene, sockets, self.hints.prompt);
        }
        if handles.visibility == HandleVisibility::Shown && self.shows(MemberPart::Keys) {
            let (line, bottom) = (self.layout.keys_title, self.layout.keys.bottom);
            self.painter.revision_handle(scene, handles, self.rows, self.revisions, line, bottom);
        }
        handles.subjects(scene);
    }

    fn id(&self, inner: Inner) -> Id {
        inner.of(self.inside.member)
    }
}
