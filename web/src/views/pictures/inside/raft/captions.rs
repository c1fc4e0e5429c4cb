//! What stands below a member's log: the mark of the applied entries, and the state of the next one.

use super::Drawing;
use engine::base::Index;
use figures::{
    read::{
        Row,
        entry::label::Label,
        log::{Log, Safety, dropped::Dropped},
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Hue, Rect, Scale, Scene, Shape, Style, Text, Tone,
    },
};

impl Drawing<'_> {
    /// Underlines the applied entries of a line.
    pub(super) fn applied_mark(&self, scene: &mut Scene, scale: Scale, line: Rect) {
        let (theme, Ok(log)) = (&self.theme, &self.row.log) else { return };
        let Some(applied) = log.applied.filter(|_| !self.rows.omitted.indexes) else { return };
        let rect = Rect::between(
            scale.left,
            end_of(applied, log, scale),
            line.bottom + theme.gap,
            theme.stroke,
        );
        let id = ElementKind::Applied.of(self.inside.member);
        scene.add(
            Element::new(id, self.painter.in_column(rect), Shape::Round, Style::Solid)
                .beat(Beat::Apply),
        );
    }

    /// Names the mark of the applied entries, and the state of the first entry beyond it.
    pub(super) fn log_captions(&self, scene: &mut Scene, scale: Scale, line: Rect) {
        let (theme, text, rows, row) = (&self.theme, &self.words.rows, self.rows, self.row);
        let Ok(log) = &row.log else { return };
        if let Some(caption) = self.dropped(row, scale, line) {
            return scene.add(caption);
        }
        if rows.omitted.indexes {
            return;
        }

        // one word explains the marks of all rows
        let is_named = scene.elements.iter().any(|it| it.id.kind == ElementKind::AppliedCaption);
        let mut caption = |kind: ElementKind, wordings: &[&str], frame: Rect, anchor| {
            let text = theme.fit(wordings.iter().copied().map(Text::note), frame.width());
            scene.add(theme.label(kind.of(row.member.id), &text, frame, anchor).beat(Beat::Apply));
        };

        let mut rest = scale.span(line);
        let Some(applied) = log.applied else {
            return caption(
                ElementKind::PendingCaption,
                &[text.its_wal, self.words.inside.on_disk],
                rest,
                Anchor::Start,
            );
        };
        let frame = rest.take_left(end_of(applied, log, scale) - scale.left).shrink_x(theme.gap);
        if !is_named {
            caption(ElementKind::AppliedCaption, &[self.words.inside.applied], frame, Anchor::End);
        }

        let Some(cell) = log.cells.iter().find(|cell| cell.piece.from > applied as i64) else {
            return;
        };
        // where two logs differ, colour alone isn't enough
        if rows.agreement.conflict() == Some(cell.piece.to as Index) {
            let frame = scale.piece(cell.piece, line);
            let term = theme.fit(
                [Text::words(self.words.inside.term(cell.term)).bold().tone(Tone::Hue)],
                frame.width(),
            );
            let label = theme.label(
                ElementKind::PendingCaption.of(row.member.id),
                &term,
                frame,
                Anchor::Middle,
            );
            return scene.add(label.hue(Hue::Term(cell.term)).beat(Beat::Apply));
        }

        let wordings: &[&str] = match cell.safety {
            // a majority can have an entry before this member's own disk does
            Safety::NotOnDisk if cell.piece.to as Index <= log.committed => {
                &[text.committed_in_memory, text.safety(Safety::Committed)]
            }
            Safety::NotOnDisk => &[text.in_memory],
            Safety::Stored if cell.entry.as_ref().is_some_and(|it| it.is_applied_anywhere) => &[
                if log.has_forgotten_commit {
                    text.committed_forgotten
                } else {
                    text.committed_unknown
                },
                text.committed_unknown,
                self.words.inside.on_disk,
            ],
            Safety::Stored => &[text.not_committed, self.words.inside.on_disk],
            Safety::Committed => &[text.safety(cell.safety)],
            Safety::Cut => &[],
        };
        rest.take_left(theme.padding);
        caption(ElementKind::PendingCaption, wordings, rest, Anchor::Start);
    }

    /// Returns the caption that says which entries were in the log before.
    fn dropped(&self, row: &Row, scale: Scale, line: Rect) -> Option<Element> {
        let Dropped { index, labels, count } = row.dropped.as_ref()?;
        let frame = Rect { left: scale.around(*index as i64, line)?.left, ..scale.span(line) };
        let word = Text::words(format!("× {}", self.words.rows.dropped)).bold();
        let naming = |named: usize| {
            let mut list: Vec<String> = labels[..named].iter().map(Label::line).collect();
            list.extend((named < *count).then(|| format!("+{}", count - named)));
            word.clone() + Text::literal(format!(" {}", list.join(", ")))
        };

        let wordings = (1..=labels.len()).rev().map(naming).chain([word.clone()]);
        let text =
            self.theme.fit(wordings.map(|it| it.tone(Tone::Alarm)), scale.span(line).width());

        // without a name, it would seem to mean the entry above it
        let frame = Rect { left: frame.left.min(frame.right - self.theme.width(&text)), ..frame };
        let id = ElementKind::PendingCaption.of(row.member.id);
        Some(self.theme.label(id, &text, frame, Anchor::Start).beat(Beat::Apply))
    }
}

/// Returns the right edge of the cell that ends with an index.
fn end_of(index: Index, log: &Log, scale: Scale) -> i32 {
    let cell = log.cells.iter().rfind(|cell| cell.piece.to <= index as i64);
    cell.map_or(scale.left, |cell| scale.piece(cell.piece, Rect::default()).right)
}
