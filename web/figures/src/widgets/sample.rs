//! Widgets with made-up values, for a legend or an emblem.

use super::{
    ClientFigure, DatabaseRow, EntryTile, Face, File, FileState, Flag, FreeSpace, KeyLine,
    LeaseGauge, Marks, Member, Numbers, Painter,
    message::{Cargo, dot},
    missing_entry,
};
use crate::{
    read::{
        Piece,
        entry::{
            label::Label,
            short_names::{Drawn, ShortNames, WrittenAt},
        },
        inside::{backend::Tile, leases::Lease, watchers::Group},
        log::{Entry, Safety},
        store::{Change, Generation, History},
    },
    scene::{
        Anchor, Axis, Element, ElementKind, Hue, Id, Origin, Point, Rect, Scale, Scene, Text,
        Theme, columns::Column,
    },
    text::Words,
};
use account::cluster::frame::MemberView;
use engine::base::{Bytes, MachineId, Time, stable_sort::Order};

const KEY: &str = "pet";
/// A new store is at revision 1.
const FIRST_REVISION: i64 = 2;

/// A small scene that is being drawn.
pub struct Sample {
    pub words: Words,
    pub theme: Theme,
    names: ShortNames,
    scene: Scene,
}

impl Sample {
    pub fn new(words: Words, theme: Theme, (width, height): (i32, i32)) -> Sample {
        Sample {
            words,
            theme,
            names: ShortNames::new(&Drawn::default()),
            scene: Scene { width, height, elements: Vec::new() },
        }
    }

    /// Returns the scene, with its elements in the order in which they're painted.
    pub fn finish(mut self) -> Scene {
        self.scene.elements.order_by_key(|element| element.id.kind.layer());
        self.scene
    }

    pub fn add(&mut self, element: Element) {
        self.scene.add(element);
    }

    pub fn text(&mut self, text: &Text, frame: Rect, anchor: Anchor) {
        self.add(self.theme.label(id(), text, frame, anchor));
    }

    pub fn member(&mut self, view: &MemberView, circle: Rect) {
        let (painter, scene) = self.painter();
        Member::new(view).draw(&painter, scene, circle);
    }

    pub fn client(&mut self, figure: ClientFigure, frame: Rect) {
        let (painter, scene) = self.painter();
        figure.draw(&painter, scene, frame, None);
    }

    /// Draws the entry of a put, or with no value that of a delete.
    pub fn entry(&mut self, value: Option<&str>, term: u64, safety: Safety, frame: Rect) {
        let label = Label::of_put(&KEY.into(), value.map(Bytes::from).as_ref());
        self.tile(&Entry { term, ..Entry::unlogged(label) }, safety, frame);
    }

    pub fn tile(&mut self, entry: &Entry, safety: Safety, frame: Rect) {
        let (painter, scene) = self.painter();
        scene.add(EntryTile::new(entry, safety, Face::Value).element(&painter, id(), frame));
    }

    pub fn missing(&mut self, frame: Rect) {
        let (painter, scene) = self.painter();
        scene.add(missing_entry(&painter, id(), Vec::new(), frame));
    }

    /// Draws a message. Without a cargo, it's routine.
    pub fn message(&mut self, cargo: Option<Cargo>, hue: Hue, center: Point) {
        let (painter, scene) = self.painter();
        let message = match cargo {
            Some(cargo) => cargo.element(&painter, id(), painter.theme.tile_height),
            None => dot(&painter, id()),
        };
        scene.add(Element { rect: message.rect.translate(center), hue, ..message });
    }

    /// Returns the face of a pet.
    pub fn face(&mut self, pet: &str) -> Text {
        self.painter().0.face(pet.as_bytes()).unwrap_or_default()
    }

    /// Draws a key that got these values, where `None` is a delete. Their revisions stand in the line `axis`.
    pub fn key(&mut self, values: &[Option<&str>], band: Rect, axis: Option<Rect>) {
        let history = history(values);
        let mut drawn = Drawn::default();
        for value in values.iter().flatten() {
            drawn.add(&history.key, Some(&Bytes::from(*value)), WrittenAt::Unknown);
        }
        self.names = ShortNames::new(&drawn);

        let columns = Vec::from_iter(history.changes.iter().map(|(it, _)| Column {
            from: it.from,
            to: it.to,
            is_internal: false,
        }));
        let scale = Scale::new(
            &columns,
            columns.len(),
            Rect { right: band.right - self.theme.padding, ..band },
        );
        let (painter, scene) = self.painter();
        let (member, origin) = (MachineId::default(), Origin::InPlace);
        KeyLine {
            member,
            history: &history,
            scale,
            marks: Marks::Values,
            end_x: band.right,
            lit: Vec::new(),
            removed: &[],
            origin,
        }
        .draw(&painter, scene, band);
        if let Some(line) = axis {
            Numbers {
                axis: Axis::Revision,
                scale,
                member: None,
                last: i64::MAX,
                yours: Vec::new(),
                conflict: None,
            }
            .draw(&painter, scene, line);
        }
    }

    /// Hangs a watcher into a line, below the `top` of its stem.
    pub fn watcher(&mut self, group: Group, top: Point, line: Rect) {
        let (painter, scene) = self.painter();
        let name = Text::words(painter.words.inside.group(group));
        Flag::of_group(MachineId::default(), group, Hue::Ink, vec![name]).hang(
            &painter,
            scene,
            &mut FreeSpace::new(line),
            top,
            line,
        );
    }

    /// Draws a lease of ten seconds. Only a leader knows how many are left.
    pub fn lease(&mut self, seconds_left: Option<u64>, line: Rect) {
        let lease = Lease { id: 1, ttl: 10, left: seconds_left.map(|it| Time::from_ms(1000 * it)) };
        let (painter, scene) = self.painter();
        LeaseGauge { member: MachineId::default(), lease: &lease, key: None, timekeeper: None }
            .draw(&painter, scene, line);
    }

    pub fn file(&mut self, state: FileState, frame: Rect) {
        let (painter, scene) = self.painter();
        scene.add(File { state }.element(&painter, id(), &[], frame));
    }

    pub fn row(&mut self, pet: &str, is_saved: bool, frame: Rect) {
        let piece = Piece {
            from: FIRST_REVISION,
            to: FIRST_REVISION,
            is_folded: false,
            column: 0,
            part: 0,
            parts: 1,
        };
        let label = Label::of_put(&KEY.into(), Some(&pet.into()));
        let tile = &Tile { piece, count: Some(1), rows: vec![(0, label)], is_doomed: false };
        let member = MachineId::default();
        let (painter, scene) = self.painter();
        let row = DatabaseRow { member, tile, is_saved, is_yours: false, names_key: false };
        scene.add(row.element(&painter, frame));
    }

    fn painter(&mut self) -> (Painter<'_>, &mut Scene) {
        (Painter { theme: self.theme, words: self.words, names: &self.names }, &mut self.scene)
    }
}

/// Nothing in a sample moves, so its elements needn't be told apart.
pub fn id() -> Id {
    ElementKind::Note.shared()
}

fn history(values: &[Option<&str>]) -> History {
    let changes = Vec::from_iter(values.iter().enumerate().map(|(column, value)| {
        let revision = FIRST_REVISION + column as i64;
        let piece =
            Piece { column, from: revision, to: revision, is_folded: false, part: 0, parts: 1 };
        (piece, value.map_or(Change::Tombstone, |it| Change::Put(it.into())))
    }));
    let generations =
        changes.split_inclusive(|(_, change)| *change == Change::Tombstone).map(|life| {
            let ((start, _), (end, last)) = (&life[0], &life[life.len() - 1]);
            Generation {
                created: start.from,
                start: *start,
                end: *end,
                is_clipped: false,
                is_live: *last != Change::Tombstone,
            }
        });
    History {
        key: KEY.into(),
        generations: generations.collect(),
        changes,
        value: None,
        modified: 0,
        lease: None,
        kept_from: None,
        is_old: false,
    }
}
