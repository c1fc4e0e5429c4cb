//! The card of the WAL in a story about its files: the segments side by side, below the snapshot.

use crate::views::pictures::inside::Drawing;
use figures::{
    read::inside::wal::{Segment, SegmentState, Wal},
    scene::{Anchor, Beat, Em, Gauge, Hue, Inner, Origin, Rect, Scene, Style, Text, Theme, Tone},
    widgets::{Bar, File, FileState},
};

/// Fewer files than this don't get wider.
const MIN_COLUMNS: usize = 3;
/// If a file would be narrower, neighbours in the same state are drawn as one.
const MIN_FILE_WIDTH: Em = Em(5.5);

impl Drawing<'_> {
    pub(super) fn segments(&self, scene: &mut Scene, wal: &Wal, body: Rect) {
        let theme = &self.theme;
        let groups =
            Vec::from_iter(wal.segments.chunk_by(|one, next| wal.state(one) == wal.state(next)));

        // deleted files keep their place, so that the others don't move
        let oldest = self.rows.focus.segment.unwrap_or(0);
        let mut deleted = if self.cues.wal.shows_deleted_files {
            wal.segments[0].seq.saturating_sub(oldest).max(1) as usize
        } else {
            0
        };
        let mut columns = deleted + wal.segments.len();
        let is_crowded = body.width() < theme.px(MIN_FILE_WIDTH) * columns as i32;
        if is_crowded {
            deleted = deleted.min(1);
            columns = deleted + groups.len();
        }
        let width = body.width() / columns.max(MIN_COLUMNS) as i32;

        let snapshot_height = theme.chip_height + theme.padding;
        let least = segment_frame_height(theme) + theme.line_height;
        let mut line =
            body.with_height(body.height().min(snapshot_height + least + theme.tile_height));
        let mut above =
            (line.height() >= snapshot_height + least).then(|| line.take_top(snapshot_height));

        let states = line.take_bottom(theme.chip_height + theme.gap);

        if deleted > 0 {
            let rect = line.take_left(width * deleted as i32).shrink_x(theme.gap);
            let word = theme.fit(
                [Text::words(self.painter.words.inside.deleted).tone(Tone::Alarm)],
                rect.width(),
            );
            let id = self.id(Inner::Segment(oldest));
            scene.add(File { state: FileState::Deleted }.element(&self.painter, id, &[word], rect));
        }
        for group in groups {
            let left = line.left;
            for files in group.chunks(if is_crowded { group.len() } else { 1 }) {
                let column = line.take_left(width);
                self.file(scene, wal, files, column.shrink_x(theme.stroke));
                if let Some(above) = &mut above
                    && self.inside.snapshot.is_some_and(|it| files[0].index <= it)
                {
                    above.right = column.right;
                }
            }
            self.file_state(scene, wal, &group[0], Rect { left, right: line.left, ..states });
        }
        if let Some(mut above) = above {
            self.snapshot(scene, above.take_top(theme.chip_height).shrink_x(theme.gap));
        }
    }

    fn percent_full(&self, wal: &Wal, segment: &Segment) -> u64 {
        let is_full = wal.state(segment) != SegmentState::Written || self.cues.wal.is_segment_full;
        if is_full { 100 } else { wal.percent_full(segment) }
    }

    /// Says what becomes of a file and of its neighbours in the same state.
    fn file_state(&self, scene: &mut Scene, wal: &Wal, first: &Segment, frame: Rect) {
        let (theme, text) = (&self.theme, &self.painter.words.inside);
        let percent = self.percent_full(wal, first);
        let (written, filled) = (text.being_written(percent), text.filled(percent));
        let (wordings, tone) = match wal.state(first) {
            SegmentState::Doomed => ([text.released_goes, text.released], Tone::Alarm),
            SegmentState::Released => ([text.released_kept, text.released], Tone::Muted),
            SegmentState::Needed => ([text.locked, text.needed], Tone::Ink),
            SegmentState::Written if percent == 100 => ([text.full; 2], Tone::Ink),
            SegmentState::Written => ([written.as_str(), filled.as_str()], Tone::Ink),
        };
        let state = theme.fit(wordings.map(Text::words), frame.width() - theme.gap).tone(tone);
        let id = self.id(Inner::SegmentState(first.seq));
        scene.add(theme.label(id, &state, frame, Anchor::Middle).beat(Beat::Store));
    }

    /// Draws a segment, or several as one: name, entries, and how full it is.
    fn file(&self, scene: &mut Scene, wal: &Wal, group: &[Segment], rect: Rect) {
        let (theme, text) = (&self.theme, &self.painter.words.inside);
        let (first, last) = (&group[0], &group[group.len() - 1]);
        let (state, tone) = match wal.state(last) {
            SegmentState::Doomed => (FileState::Released, Tone::Alarm),
            SegmentState::Released => (FileState::Released, Tone::Muted),
            SegmentState::Needed | SegmentState::Written => (FileState::InUse, Tone::Ink),
        };

        let mut inner = rect.shrink_x(theme.gap);
        let line_height = theme.chip_pitch();
        let (from, to) = (first.seq as i64, last.seq as i64);
        let name = if from == to { text.segment(first.seq) } else { text.segments(from, to) };
        let name = theme.fit(
            [Text::words(name).bold(), self.painter.range(from, to, inner.width())],
            inner.width(),
        );

        let mut file =
            File { state }.element(&self.painter, self.id(Inner::Segment(first.seq)), &[], rect);
        file = theme.write(file, &name.tone(tone), inner.take_top(line_height), Anchor::Start);

        let previous = Origin::Copy(self.id(Inner::Segment(first.seq.saturating_sub(1))));
        scene.add(
            file.aliases(group.iter().map(Segment::file_name))
                .origin(previous)
                .beat(Beat::Append)
                .changes(Beat::Store),
        );

        let percent = self.percent_full(wal, last);
        Bar::of_gauge(self.inside.member, Gauge::Segment(first.seq), percent, 100).draw(
            &self.painter,
            scene,
            inner.take_bottom(theme.margin),
        );
        self.file_contents(scene, wal, first, last, inner);
    }

    fn file_contents(
        &self,
        scene: &mut Scene,
        wal: &Wal,
        first: &Segment,
        last: &Segment,
        rect: Rect,
    ) {
        let theme = &self.theme;
        let next = wal.segments.iter().find(|it| it.seq > last.seq);
        let from = first.index.max(1) as i64;
        let to = next.map_or(wal.written, |next| next.index.saturating_sub(1)) as i64;
        if from > to {
            return;
        }

        let mut lines = vec![self.painter.range(from, to, rect.width() - theme.padding).bold()];
        if self.painter.holds_two_lines(rect) {
            lines.insert(
                0,
                theme.fit([Text::words(self.painter.words.inside.entries_name)], rect.width()),
            );
        }
        scene.add(
            theme
                .tile(self.id(Inner::Contents(first.seq)), &lines, Style::Folded, rect)
                .beat(Beat::Send),
        );
    }

    pub(super) fn snapshot(&self, scene: &mut Scene, rect: Rect) {
        let Some(snapshot) = self.inside.snapshot else { return };
        let text = &self.painter.words.inside;
        let wordings = [text.covers(snapshot), text.snapshot_at(snapshot), text.snapshot.into()];
        let text = self
            .theme
            .fit(wordings.map(|it| Text::words(it).bold()), rect.width() - self.theme.padding);
        let bar = self.theme.tile(
            self.id(Inner::Snapshot),
            &[text.tone(Tone::Inverse)],
            Style::Solid,
            rect,
        );
        scene.add(bar.hue(Hue::You).beat(Beat::Send));
    }
}

/// Returns the height of a segment's name, its gauge and its state.
pub(super) fn segment_frame_height(theme: &Theme) -> i32 {
    let line = theme.chip_pitch();
    line + theme.margin + line
}
