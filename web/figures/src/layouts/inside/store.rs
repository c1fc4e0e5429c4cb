//! The store: the key index and the batch in memory, and the database below them in the same
//! columns. Watchers and leases join it once there are any.

use super::{Drawing, Layout};
use crate::{
    read::{
        Row,
        entry::label,
        inside::backend::{Backend, Tile},
        staging::MemberPart,
        store::History,
    },
    scene::{Anchor, Axis, Beat, Element, ElementKind, Inner, Origin, Point, Rect, Scene, Text},
    text::{measure::count, size},
    widgets::{
        DatabaseRow, File, FileState, FreeSpace, KeyBlock, LeaseGauge, Marks, Numbers, Painter,
        origin_of_revision, store::watcher_flag,
    },
};
use engine::{base::stable_sort::Order, lab::insight::story::Kind};

/// Returns the keys that have a line, in their order.
fn histories<'a>(layout: &Layout, row: &'a Row) -> Vec<&'a History> {
    let all = row.store.iter().flat_map(|store| &store.histories);
    let mut shown = Vec::from_iter(all.filter(|it| !it.changes.is_empty()).take(layout.key_count));
    shown.order_by_key(|history| &history.key);
    shown
}

/// Returns the room of the revisions, after the keys' names.
pub(super) fn columns(painter: &Painter, layout: &Layout, row: &Row) -> Rect {
    let (theme, mut frame) = (&painter.theme, layout.keys);
    frame.take_right(theme.margin);
    if !layout.parts.has(MemberPart::Keys) {
        frame.take_left(theme.padding);
        return frame;
    }
    let names = KeyBlock::names_width(painter, &histories(layout, row), frame.width() / 3);
    let batch = Text::words(painter.words.inside.part_name(MemberPart::Batch)).bold();
    frame.take_left(names.max(theme.width(&batch) + theme.gap));
    frame
}

impl Drawing<'_> {
    pub(super) fn store(&self, scene: &mut Scene) {
        if self.shows(MemberPart::Keys) {
            self.key_index(scene);
        }
        if self.shows(MemberPart::Leases) {
            self.leases(scene);
        }

        let (painter, file) = (&self.painter, self.layout.database_file);
        if self.shows(MemberPart::Database) {
            let blank =
                self.inside.backend.as_ref().err().map(|it| Text::note(painter.why_blank(*it)));
            let state = if blank.is_some() { FileState::Deleted } else { FileState::InUse };
            let (id, why) =
                (self.id(Inner::File(MemberPart::Database)), self.theme.fit(blank, file.width()));
            scene.add(File { state }.element(painter, id, &[why], file));
        }
        let Ok(backend) = &self.inside.backend else { return };
        let [line, numbers] = self.layout.in_file(file);
        if self.shows(MemberPart::Database) {
            self.rows_of(scene, backend, true, line);
            if !self.rows.omitted.revisions {
                let last = backend.file.last().map_or(0, |tile| tile.piece.to);
                let all = Numbers::of_rows(self.rows, Axis::Revision, self.revisions);
                let yours = Vec::from_iter(self.subject_revision());
                Numbers { last, yours, ..all }.draw(painter, scene, numbers);
            }
        }
        if self.shows(MemberPart::Batch) {
            self.rows_of(scene, backend, false, self.layout.batch);
        }
    }

    /// Returns the revision that your request has written or read here, or that a restart has made again.
    pub(super) fn subject_revision(&self) -> Option<i64> {
        self.rows.followed_revision_at(self.inside.member)
    }

    /// Returns true if the store is only its first key's newest value, in memory and on the disk.
    pub(super) fn has_values_only(&self) -> bool {
        self.rows.omitted.revisions && !self.layout.parts.has(MemberPart::Keys)
    }

    fn key_index(&self, scene: &mut Scene) {
        let (member, Ok(keys)) = (self.inside.member, &self.row.store) else { return };
        let histories = &histories(self.layout, self.row);
        let lit = histories
            .iter()
            .filter_map(|it| Some((it.key.clone(), self.rows.lit(member, &it.key)?)));
        let origin = origin_of_revision(self.row, keys.revision);
        KeyBlock {
            member,
            keys,
            histories,
            scale: self.revisions,
            marks: Marks::Revisions,
            lit: &Vec::from_iter(lit),
            origin,
        }
        .draw(&self.painter, scene, self.key_lines(histories.len()));
    }

    /// Returns the room of so many keys.
    fn key_lines(&self, count: usize) -> Rect {
        let mut frame = self.layout.keys;
        frame.take_top(frame.height() * count.max(1) as i32 / self.layout.key_count as i32)
    }

    /// Draws the rows of the file, or those of the batch.
    fn rows_of(&self, scene: &mut Scene, backend: &Backend, is_saved: bool, line: Rect) {
        let tiles = if is_saved { &backend.file } else { &backend.batch };
        if self.has_values_only() {
            return scene.elements.extend(self.newest_value(tiles, line));
        }
        let all = backend.file.iter().chain(&backend.batch).flat_map(|tile| &tile.rows);
        let mut keys = all.map(|(_, label)| &label.key);
        let names_key = keys.next().is_some_and(|first| keys.any(|key| key != first));

        for tile in tiles {
            let (member, revision) = (self.inside.member, tile.piece.to);
            let is_yours = !tile.piece.is_folded && self.subject_revision() == Some(revision);
            let frame = self.painter.in_column(self.revisions.piece(tile.piece, line));
            let frame =
                frame.at_most(self.layout.tile.max(frame.width() - self.theme.gap), frame.height());
            let row = DatabaseRow { member, tile, is_saved, is_yours, names_key };
            let origin =
                if is_saved { Origin::InPlace } else { origin_of_revision(self.row, revision) };
            if frame.width() >= self.theme.line_height {
                scene.add(row.element(&self.painter, frame).origin(origin));
            }
        }
    }

    /// Returns the first key's newest value among some rows. It's one element in memory and on the disk,
    /// so it sinks when it's saved.
    fn newest_value(&self, tiles: &[Tile], line: Rect) -> Option<Element> {
        let theme = &self.theme.with_type_size(self.theme.type_size * 6 / 5);
        let (key, frame) = (self.rows.keys.first()?, line.shrink_x(theme.margin));
        let rows =
            tiles.iter().flat_map(|tile| tile.rows.iter().map(move |(_, label)| (tile, label)));
        let (tile, row) = rows.rev().find(|(_, row)| row.key.as_ref() == Some(key))?;

        let sign = self.painter.with_theme(*theme).label_word(row, frame.width());
        let sign = sign.bold().with_glyph_size(frame.height() * 9 / 10);
        let word = row.value.as_ref().filter(|_| sign.is_pictorial());
        let both = word.map(|value| sign.clone() + Text::literal(label::value(value)).bold());
        let text = theme.fit(both.into_iter().chain([sign]), frame.width());
        let value = theme.label(self.id(Inner::Row(tile.piece.to)), &text, frame, Anchor::Start);
        Some(value.aliases(row.aliases()).beat(Beat::Apply))
    }

    /// Draws the next lease to end, after its part's name.
    fn leases(&self, scene: &mut Scene) {
        let (theme, text, mut line) = (&self.theme, &self.painter.words.inside, self.layout.leases);
        let Some(lease) = self.inside.leases.shown.first() else { return };
        let width = |text: Text| theme.width(&text) + theme.margin;
        line.take_left(width(Text::words(text.part_name(MemberPart::Leases)).bold()));
        line.take_right(width(Text::note(text.memory)));
        if self.inside.leases.count > 1 && !self.layout.is_narrow {
            let others = Text::note(count(self.inside.leases.count as i64 - 1));
            let place = line.take_right(width(others.clone()));
            let id = self.id(Inner::Summary(MemberPart::Leases));
            scene.add(theme.label(id, &others, place, Anchor::Middle));
        }
        LeaseGauge { member: self.inside.member, lease, key: None, timekeeper: None }.draw(
            &self.painter,
            scene,
            line,
        );
    }

    /// Hangs a flag for each watcher that has room, and counts the others.
    pub(super) fn watchers(&self, scene: &mut Scene, space: &mut FreeSpace) {
        if !self.shows(MemberPart::Watchers) {
            return;
        }
        let (member, line) = (self.inside.member, self.layout.flags);
        let histories = histories(self.layout, self.row);
        let lines = self.key_lines(histories.len());
        let mut hidden = self.row.watchers.count();
        for cursor in &self.row.watchers.cursors {
            let (flag, key) = watcher_flag(&self.painter, member, cursor, &histories, None);
            let y = key.map_or(lines, |at| lines.row(at, histories.len())).bottom - self.theme.gap;
            let top = Point { x: self.revisions.start_of(cursor.next), y };
            hidden -= usize::from(flag.hang(&self.painter, scene, space, top, line).is_some());
        }
        if hidden > 0 {
            self.note(scene, space, ElementKind::MoreWatchers, &[count(hidden as i64)], line);
        }
    }

    /// Explains a forgotten commit, counts the keys that have no line, and says how far the database is.
    pub(super) fn notes(&self, scene: &mut Scene, space: &mut FreeSpace) {
        let (text, layout) = (&self.painter.words.inside, self.layout);
        // otherwise, a dashed entry that is applied would look like a fault
        if self.shows(MemberPart::Log)
            && self.row.log.as_ref().is_ok_and(|log| log.has_forgotten_commit)
        {
            let wordings = [self.painter.words.rows.committed_forgotten.into()];
            let line = layout.log.below(self.theme.chip_pitch());
            self.note(
                scene,
                space,
                ElementKind::Inner(Inner::Summary(MemberPart::Log)),
                &wordings,
                line,
            );
        }
        if self.shows(MemberPart::Keys)
            && let Ok(keys) = &self.row.store
        {
            let hidden = keys.count.saturating_sub(histories(layout, self.row).len());
            if keys.count == 0 {
                self.note(
                    scene,
                    space,
                    ElementKind::Blank(Axis::Revision),
                    &[text.no_keys.into()],
                    layout.keys,
                );
            } else if hidden > 0 {
                let wordings = [text.more_keys(hidden), count(hidden as i64)];
                self.note(scene, space, ElementKind::MoreKeys, &wordings, layout.keys_title);
            }
        }

        let (true, Ok(backend)) = (self.shows(MemberPart::Database), &self.inside.backend) else {
            return;
        };
        let summary = Inner::Summary(MemberPart::Database);
        if self.rows.step() == Some(Kind::Pages) {
            let wordings = [text.file_size(&size(backend.bytes))];
            self.note(scene, space, ElementKind::Inner(summary), &wordings, layout.database_title);
        } else if self.compares_indexes() {
            let [_, numbers] = layout.in_file(layout.database_file);
            let line = if self.has_values_only() {
                numbers.shrink_x(self.theme.padding)
            } else {
                layout.database_title
            };
            let line = line.with_height(self.theme.line_height);
            [line.width(), line.width() / 2, line.width() / 3].into_iter().find_map(|width| {
                let frame = line.at_most(width, line.height());
                let chip = self.painter.saved_index(
                    self.id(summary.clone()),
                    backend.index,
                    frame,
                    Anchor::Start,
                );
                let places = space.along(line, chip.rect, self.theme.padding);
                space.place(scene, chip, places)
            });
        }
    }

    fn note(
        &self,
        scene: &mut Scene,
        space: &mut FreeSpace,
        kind: ElementKind,
        wordings: &[String],
        line: Rect,
    ) {
        wordings.iter().find_map(|words| {
            let id = kind.clone().of(self.inside.member);
            let label = self.theme.label(id, &Text::note(words), line, Anchor::Start);
            let places = space.along(line, label.rect, self.theme.padding);
            space.place(scene, label, places)
        });
    }
}
