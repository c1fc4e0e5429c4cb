//! One row: the member, its log and its store. A full row says everything, and a thin one only
//! gets loud where it differs.

use super::{Drawing, layout::RowFrames, plan::Detail};
use crate::{
    layouts::FormFactor,
    options::Half,
    read::{Row, store::Keys},
    scene::{Anchor, Axis, Beat, Element, ElementKind, Hue, Rect, Scene, Style, Text, Tone},
    widgets::{
        KeyLine, Values,
        member::{label, state_word},
    },
};
use account::cluster::frame::Role;

impl Drawing<'_> {
    pub(super) fn placed_rows(&self) -> impl Iterator<Item = (&Row, &RowFrames)> {
        self.layout.rows.iter().filter_map(|frames| Some((self.rows.row(frames.member)?, frames)))
    }

    pub(super) fn row(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let painter = &self.painter;
        painter.member(scene, row, frames.circle);
        painter.member_badges(scene, self.rows, &row.member, frames.circle, frames.whole);
        self.role(scene, row, frames);

        if let Some(scale) = self.indexes {
            painter.log(scene, self.rows, row, scale, frames.entries);
            if let Some(line) = frames.captions {
                painter.log_captions(scene, self.rows, row, scale, line);
            }
        }

        let frame = match self.columns.form_factor {
            FormFactor::Wide if frames.detail.is_thin() => Some(frames.entries),
            FormFactor::Wide => Some(frames.whole.expand(-self.theme.gap)),
            FormFactor::Narrow(Half::Store) if frames.detail == Detail::Thin => {
                Some(frames.entries)
            }
            FormFactor::Narrow(Half::Store) => {
                Some(Rect { bottom: frames.whole.bottom, ..frames.entries })
            }
            FormFactor::Narrow(Half::Log) => None,
        };
        if let Some(frame) = frame {
            let first = scene.elements.len();
            self.store(scene, row, frames, frame.with_x_of(self.columns.store));
            if row.member.is_down() && self.rows.omitted.revisions {
                scene.elements[first..].iter_mut().for_each(fade);
            }
        }
    }

    /// Writes the role and the term below a circle, which also explains the term's badge.
    fn role(&self, scene: &mut Scene, row: &Row, frames: &RowFrames) {
        let (theme, view) = (&self.theme, &row.member);
        let mut below = Rect {
            top: frames.circle.bottom + theme.gap,
            ..frames.whole.with_x_of(self.columns.member)
        };
        let tone = if view.is_down() { Tone::Alarm } else { Tone::Muted };
        // a follower needs no word
        let words =
            label(self.painter.words, view).map(|it| [state_word(self.painter.words, view), it]);
        let wordings = words.into_iter().flatten().map(|word| Text::words(word).tone(tone));
        let role = theme.fit(wordings, below.width());
        let is_wanted = !frames.detail.is_thin()
            && self.columns.form_factor == FormFactor::Wide
            && (self.rows.has_roles() || view.is_down());
        if !is_wanted || role.is_empty() || below.height() < theme.line_height {
            return;
        }

        // one member's term explains the badges of all
        let is_explained = scene
            .elements
            .iter()
            .any(|it| it.id.kind == ElementKind::Role && it.captions.len() > 1);
        let mut lines = vec![role];
        if self.painter.holds_two_lines(below)
            && view.role != Role::Crashed
            && !is_explained
            && !self.rows.omitted.terms
        {
            lines.push(
                theme.fit([Text::note(self.painter.words.inside.term(view.term))], below.width()),
            );
        }
        let rect = below.take_top(theme.line_height * lines.len() as i32);
        scene.add(
            theme.tile(ElementKind::Role.of(view.id), &lines, Style::Clear, rect).beat(Beat::Win),
        );
    }

    fn store(&self, scene: &mut Scene, row: &Row, frames: &RowFrames, mut frame: Rect) {
        let (painter, theme, scale) = (&self.painter, &self.theme, self.revisions);
        let store = match &row.store {
            Ok(store) => store,
            Err(blank) => {
                let text = theme.fit([Text::note(painter.why_blank(*blank))], frame.width());
                return scene.add(theme.label(
                    ElementKind::Blank(Axis::Revision).of(row.member.id),
                    &text,
                    frame,
                    Anchor::Middle,
                ));
            }
        };
        let Some((key, history)) = self.rows.keys.first().zip(store.histories.first()) else {
            return;
        };

        let newest = scale.column(scale.columns.len().saturating_sub(1), frame);
        let first = KeyLine {
            rows: self.rows,
            row,
            key,
            history,
            scale,
            values: if frames.detail == Detail::Thin { Values::Present } else { Values::All },
            frame: frame.with_height(theme.chip_height.min(frame.height())),
            present_x: (newest.left + self.columns.present_width).min(scale.right),
        };

        let pitch = theme.chip_height + theme.gap;
        let lines = (frame.height() / pitch) as usize;
        if lines < 2 {
            painter.compacted(scene, row, scale, frame);
            return painter.key_line(scene, &first, &self.folded_keys(store, 1));
        }

        // a member that lags may lack a key that is drawn, and have others instead
        let held = store.histories.iter().filter(|history| history.modified > 0).count();
        let folds_keys = store.count > held || self.rows.keys.len() > lines;
        let has_footer = row.watchers.count() > 0 || folds_keys;
        let footer = has_footer.then(|| {
            // it stays close to the keys
            let lines_with_footer = self.rows.keys.len() as i32 + 1;
            let needed = (pitch + theme.gap) * lines_with_footer + theme.line_height;
            frame = frame.with_height(frame.height().min(needed));
            frame.take_bottom(pitch)
        });
        painter.compacted(scene, row, scale, frame);
        let drawn = painter.key_lines(scene, &KeyLine { frame: frames.entries, ..first }, frame);
        if let Some(footer) = footer {
            self.store_footer(scene, row, &self.folded_keys(store, drawn), footer);
        }
    }

    /// Draws the count of the folded keys below their names, and the watchers below the bands.
    fn store_footer(&self, scene: &mut Scene, row: &Row, folded: &[Text], mut line: Rect) {
        let (theme, member) = (&self.theme, row.member.id);
        let names = line.take_left(self.revisions.left - theme.padding - line.left);
        let folded = theme.fit(folded.iter().cloned(), names.width());
        scene.add(theme.label(ElementKind::MoreKeys.of(member), &folded, names, Anchor::End));

        line.take_left(theme.padding);
        self.painter.watchers(scene, row, line, Anchor::Start);
    }

    /// Returns the wordings for a member's keys beyond the first `drawn`. They're red if one is stale.
    fn folded_keys(&self, store: &Keys, drawn: usize) -> Vec<Text> {
        let (shown, others) = store.histories.split_at(drawn);
        let count = store.count - shown.iter().filter(|history| history.modified > 0).count();
        let text = &self.painter.words.rows;
        let short = Text::literal(crate::text::measure::count(count as i64));

        // beside a stale key, it goes without saying
        if others.iter().any(|it| it.is_old) && !shown.iter().any(|it| it.is_old) {
            let short = if count > 0 { short } else { Text::default() };
            [short.clone() + Text::literal("≠"), short].map(|it| it.tone(Tone::Alarm)).into()
        } else if count > 0 {
            vec![Text::note(text.other_keys(count)), short.tone(Tone::Muted)]
        } else {
            vec![Text::default()]
        }
    }
}

/// Greys a part of the store of a member that is down, so that it doesn't seem to answer.
fn fade(element: &mut Element) {
    if element.hue == Hue::Ink {
        element.hue = Hue::Grey;
    }
    for caption in element.captions.iter_mut().filter(|it| it.tone == Tone::Ink) {
        caption.tone = Tone::Muted;
    }
}
