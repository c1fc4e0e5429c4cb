//! The ground of a network that is cut: a sheet for each side, with what that side can do, and the tear.

use super::{
    Drawing,
    seating::{Outward, SheetFrame, tear_x},
    space::Room,
};
use crate::{
    scene::{Anchor, Element, ElementKind, Hue, Point, Rect, Ring, Scene, Shape, Style, Tone},
    widgets::tear,
};

impl Drawing<'_> {
    pub(super) fn sheets(&self, scene: &mut Scene, space: &mut Room, has_handles: bool) {
        if self.layout.sheets.len() < 2 {
            return;
        }

        if has_handles {
            for (_, rect) in self.seams() {
                space.reserve(rect);
            }
        }
        for sheet in &self.layout.sheets {
            let verdict = self.rows.network.sheets[sheet.number].verdict;
            let is_stranded = verdict.is_some_and(|it| !it.is_majority);
            let (style, tone) = if is_stranded {
                (Style::Stranded, Tone::Alarm)
            } else {
                (Style::Network, Tone::Ink)
            };
            let shape = Shape::Box(self.theme.margin);
            scene.add(
                Element::new(ElementKind::Sheet(sheet.number).shared(), sheet.rect, shape, style)
                    .classes("side"),
            );
            self.verdict(scene, space, sheet, tone);
        }

        // separate clusters have sheets of their own, even if no link is cut
        if self.frame.sides.groups.len() > 1 {
            scene.add(self.tear());
        }
    }

    /// Returns the jagged line between the sheets. It also parts their stores.
    fn tear(&self) -> Element {
        let (theme, stage, sheets) = (&self.theme, self.hints.stage, &self.layout.sheets);

        let x = tear_x(sheets, theme);
        let lowest = sheets.iter().map(|it| it.rect.bottom).max().unwrap_or(stage.bottom);
        let bottom = if let [store, _] = self.layout.stores[..] { store.bottom } else { lowest };
        let mut path = tear(theme, Point { x, y: stage.top }, Point { x, y: bottom });
        for upper in sheets {
            let mut lower = sheets.iter().filter(|it| it.half == upper.half);
            let Some(lower) = lower.find(|it| it.number > upper.number) else { continue };
            let y = upper.rect.bottom.midpoint(lower.rect.top);
            let end = if upper.half == Outward::Left { upper.rect.left } else { upper.rect.right };
            path += &tear(theme, Point { x, y }, Point { x: end, y });
        }
        Element::path(Ring::Rift.shared(), path, Style::Line).hue(Hue::Alarm).classes("tear")
    }

    /// Writes whether a side is a majority, into a free corner of its sheet.
    fn verdict(&self, scene: &mut Scene, space: &mut Room, sheet: &SheetFrame, tone: Tone) {
        let theme = self.theme.heading();
        let mut inner = sheet.rect.expand(-theme.padding).shrink_x(theme.padding);
        let lines = [inner.take_top(theme.line_height), inner.take_bottom(theme.line_height)];
        let anchors = match sheet.half {
            Outward::Left => [Anchor::End, Anchor::Start],
            Outward::Right => [Anchor::Start, Anchor::End],
        };

        for text in self.painter.verdicts(&self.rows.network.sheets[sheet.number]) {
            let text = text.bold().tone(tone);
            for (line, anchor) in lines.into_iter().flat_map(|line| anchors.map(|it| (line, it))) {
                let label =
                    theme.label(ElementKind::Verdict(sheet.number).shared(), &text, line, anchor);
                if line.contains_rect(label.rect) && space.is_free(label.rect) {
                    space.reserve(label.rect);
                    return scene.add(label);
                }
            }
        }
    }

    /// Returns each sheet of the left half, with the place in the tear for the button that reconnects it.
    pub(super) fn seams(&self) -> impl Iterator<Item = (&SheetFrame, Rect)> {
        let theme = &self.theme;
        let width = theme.button_width(self.painter.words.stage.mend);
        let height = theme.button_height + theme.gap;

        let on_the_left = self.layout.sheets.iter().filter(|sheet| sheet.half == Outward::Left);
        on_the_left.filter_map(move |sheet| {
            let x = tear_x(&self.layout.sheets, theme);
            let lowest =
                Rect::around(x, sheet.rect.bottom - height / 2 - theme.padding, width, height);
            let places =
                (0..).map(|step| lowest.translate(Point { x: 0, y: -step * theme.padding }));
            let is_clear = |rect: &Rect| {
                self.layout.seats.iter().all(|it| !self.layout.extent(it).intersects(*rect))
            };
            Some((sheet, places.take_while(|rect| rect.top >= sheet.rect.top).find(is_clear)?))
        })
    }
}
