//! The card of the WAL in a story about its files: the segments side by side, below the snapshot.

use super::Drawing;
use engine::lab::insight::story::Kind;
use model::{
    present::rows::inside::wal::{Segment, SegmentState, Wal},
    scene::{
        Anchor, Beat, Element, Gauge, Hue, Inner, Origin, Rect, Scene, Shape, Style, Text, Theme,
        Tone,
    },
};

/// With more files than this, neighbours in the same state are drawn as one.
const SEPARATE_FILES: usize = 3;

impl Drawing<'_> {
    pub(super) fn segments(&self, scene: &mut Scene, wal: &Wal, body: Rect) {
        let theme = &self.theme;
        let is_crowded = wal.segments.len() > SEPARATE_FILES;
        let groups = Vec::from_iter(
            wal.segments.chunk_by(|one, next| is_crowded && wal.state(one) == wal.state(next)),
        );
        // deleted files keep their place, so that the others don't move
        let has_deleted = self.rows.has_passed(Kind::Purged);
        let width =
            body.width() / (groups.len() + usize::from(has_deleted)).max(SEPARATE_FILES) as i32;

        let snapshot_height = theme.chip_height + theme.padding;
        let least = segment_frame_height(theme) + theme.line_height;
        let mut line =
            body.with_height(body.height().min(snapshot_height + least + theme.tile_height));
        let mut above =
            (line.height() >= snapshot_height + least).then(|| line.take_top(snapshot_height));

        if has_deleted {
            let rect = line.take_left(width).shrink_x(theme.gap);
            let word = theme
                .fit([Text::words(self.painter.words.map.deleted).tone(Tone::Alarm)], rect.width());
            let id = self.id(Inner::Segment(self.rows.focus.segment.unwrap_or(0)));
            scene
                .add(theme.tile(id, &[word], Style::Hollow, rect).shape(Shape::File(theme.margin)));
        }
        for group in groups {
            let column = line.take_left(width);
            self.file(scene, wal, group, column.shrink_x(theme.gap));
            if let Some(above) = &mut above
                && self.inside.snapshot.is_some_and(|it| group[0].index <= it)
            {
                above.right = column.right;
            }
        }
        if let Some(mut above) = above {
            self.snapshot(scene, above.take_top(theme.chip_height).shrink_x(theme.gap));
        }
    }

    /// Draws a segment, or several as one: name, entries, how full it is, and what becomes of it.
    fn file(&self, scene: &mut Scene, wal: &Wal, group: &[Segment], rect: Rect) {
        let (theme, text) = (&self.theme, &self.painter.words.map);
        let (first, last) = (&group[0], &group[group.len() - 1]);
        let state = wal.state(last);
        let is_full = state != SegmentState::Written || self.rows.step() == Some(Kind::Cut);
        let percent = if is_full { 100 } else { wal.percent_full(last) };
        let (written, filled) = (text.being_written(percent), text.filled(percent));
        let (wordings, style, hue, tone) = match state {
            SegmentState::Doomed => {
                ([text.released_goes, text.released], Style::Soft, Hue::Alarm, Tone::Alarm)
            }
            SegmentState::Released => {
                ([text.released_kept, text.released], Style::Soft, Hue::Grey, Tone::Muted)
            }
            SegmentState::Needed => ([text.locked, text.needed], Style::Band, Hue::Ink, Tone::Ink),
            SegmentState::Written if is_full => ([text.full; 2], Style::Band, Hue::Ink, Tone::Ink),
            SegmentState::Written => {
                ([written.as_str(), filled.as_str()], Style::Band, Hue::Ink, Tone::Ink)
            }
        };

        let mut inner = rect.shrink_x(theme.padding);
        let line_height = theme.chip_height + theme.gap;
        let (from, to) = (first.seq as i64, last.seq as i64);
        let name = if from == to { text.segment(first.seq) } else { text.segments(from, to) };
        let name = theme.fit(
            [Text::words(name).bold(), self.painter.range(from, to, inner.width())],
            inner.width(),
        );
        let fate = theme.fit(wordings.map(Text::words), inner.width());
        let mut file = Element::new(
            self.id(Inner::Segment(first.seq)),
            rect,
            Shape::File(theme.margin),
            style,
        );
        file = theme.write(file, &name.tone(tone), inner.take_top(line_height), Anchor::Start);
        file = theme.write(file, &fate.tone(tone), inner.take_bottom(line_height), Anchor::Start);
        let previous = Origin::Copy(self.id(Inner::Segment(first.seq.saturating_sub(1))));
        scene.add(
            file.hue(hue)
                .aliases(group.iter().map(Segment::file_name))
                .origin(previous)
                .beat(Beat::Append)
                .changes(Beat::Store),
        );

        self.gauge(scene, Gauge::Segment(first.seq), inner.take_bottom(theme.margin), percent, 100);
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
                theme.fit([Text::words(self.painter.words.map.entries_name)], rect.width()),
            );
        }
        scene.add(
            theme
                .tile(self.id(Inner::Contents(first.seq)), &lines, Style::Sheet, rect)
                .beat(Beat::Send),
        );
    }

    pub(super) fn snapshot(&self, scene: &mut Scene, rect: Rect) {
        let Some(snapshot) = self.inside.snapshot else { return };
        let text = &self.painter.words.map;
        let wordings = [text.covers(snapshot), text.snapshot_at(snapshot), text.snapshot.into()];
        let text = self
            .theme
            .fit(wordings.map(|it| Text::words(it).bold()), rect.width() - self.theme.padding);
        let bar =
            self.theme.tile(self.id(Inner::Snapshot), &[text.tone(Tone::Hue)], Style::Wash, rect);
        scene.add(bar.hue(Hue::You).beat(Beat::Send));
    }
}

/// Returns the height of a segment's name, its gauge and its state.
pub(super) fn segment_frame_height(theme: &Theme) -> i32 {
    let line = theme.chip_height + theme.gap;
    line + theme.margin + line
}
