//! The sheets that a partition tears apart, what each side can do, and where the logs differ.

use super::Drawing;
use crate::{
    layouts::FormFactor,
    scene::{
        Anchor, Beat, Element, ElementKind, Hue, Origin, Rect, Scene, Shape, Style, Text, Tone,
    },
};

const DIVIDER_HEIGHT: i32 = 1;

impl Drawing<'_> {
    pub(super) fn sheets(&self, scene: &mut Scene, has_handles: bool) {
        let theme = &self.theme;
        for (number, sheet) in self.rows.network.sheets.iter().enumerate() {
            let is_stranded = sheet.verdict.is_some_and(|verdict| !verdict.is_majority);
            let style = if is_stranded { Style::Stranded } else { Style::Sheet };
            let ground = Element::new(
                ElementKind::Sheet(number).shared(),
                self.layout.sheets[number],
                Shape::Box(theme.card_radius),
                style,
            );
            scene.add(
                ground.origin(Origin::Copy(ElementKind::Sheet(number.saturating_sub(1)).shared())),
            );

            if let Some(mut tear) = self.layout.tear_below(number) {
                if has_handles {
                    tear.right = self.reconnect_frame(tear).left;
                }
                self.tear(scene, number, tear);
            }
        }

        for row in
            self.layout.rows.iter().filter(|row| row.whole.top > self.layout.sheets[row.sheet].top)
        {
            let rect = Rect { bottom: row.whole.top + DIVIDER_HEIGHT, ..row.whole };
            scene.add(
                Element::new(
                    ElementKind::Divider.of(row.member),
                    rect,
                    Shape::Box(0),
                    Style::Tinted,
                )
                .hue(Hue::Grey),
            );
        }
        // a narrow tear is full of words, which would seem to label the column
        let is_crowded =
            self.columns.form_factor != FormFactor::Wide && self.layout.sheets.len() > 1;
        if let Some(rect) = self.conflict_frame()
            && !is_crowded
        {
            let frame = Element::new(
                ElementKind::Conflict.shared(),
                rect,
                Shape::Box(theme.padding),
                Style::Thin,
            );
            scene.add(frame.hue(Hue::Alarm).beat(Beat::Replace));
        }
    }

    /// Returns the place of the button that closes a tear.
    pub(super) fn reconnect_frame(&self, tear: Rect) -> Rect {
        let theme = &self.theme;
        let width =
            theme.width(&Text::words(self.painter.words.stage.mend).bold()) + 2 * theme.padding;
        tear.shrink_x(theme.stroke).align(width, theme.button_height, Anchor::End)
    }

    /// Fills the gap below a sheet from the right: the verdicts on its two sides, and what's wrong.
    fn tear(&self, scene: &mut Scene, above: usize, mut tear: Rect) {
        let (theme, text) = (&self.theme, &self.painter.words.rows);
        let sheets = &self.rows.network.sheets;
        tear.left = self.columns.log.left;

        // only the first sheet has no tear above it
        let sides: &[_] =
            if above == 0 { &[(1, "↓"), (0, "↑")] } else { &[(above + 1, "↓")] };
        let share = tear.width() / sides.len() as i32 - theme.padding;
        for &(sheet, arrow) in sides {
            tear.take_right(if tear.width() > self.columns.log.width() {
                theme.margin
            } else {
                theme.padding
            });
            let wordings =
                self.painter.verdicts(&sheets[sheet]).map(|verdict| Text::literal(arrow) + verdict);
            let verdict = theme.fit(wordings, share);
            let frame = tear.take_right(theme.width(&verdict));
            scene.add(
                theme
                    .label(ElementKind::Verdict(sheet).shared(), &verdict, frame, Anchor::End)
                    .beat(Beat::Request),
            );
        }
        if above > 0 {
            return;
        }

        let alarm = |kind: ElementKind, words: &str, frame: Rect, anchor| {
            let text = theme.fit([Text::words(words).bold().tone(Tone::Alarm)], frame.width());
            theme.label(kind.shared(), &text, frame, anchor)
        };
        if let Some(conflict) = self.conflict_frame().filter(|frame| frame.right < tear.right) {
            scene.add(
                alarm(
                    ElementKind::ConflictCaption,
                    text.differ,
                    tear.with_x_of(conflict),
                    Anchor::Middle,
                )
                .beat(Beat::Replace),
            );
            if conflict.center_x() < tear.center_x() {
                tear.left = conflict.right;
            } else {
                tear.right = conflict.left;
            }
        }
        if sheets.iter().all(|sheet| sheet.cluster.is_none()) {
            scene.add(alarm(
                ElementKind::Note,
                text.is_cut,
                tear.shrink_x(theme.padding),
                Anchor::Start,
            ));
        }
    }

    /// Returns the first column in which two logs have different entries.
    fn conflict_frame(&self) -> Option<Rect> {
        let entries = self.layout.rows.first()?.entries.union(self.layout.rows.last()?.entries);
        self.indexes?.around(
            self.rows.agreement.conflict()? as i64,
            entries.expand(self.theme.gap + self.theme.stroke),
        )
    }
}
