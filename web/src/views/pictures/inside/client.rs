//! The member's circle at the edge of its memory, and you, where the page has no card for you.

use super::Drawing;
use account::{answer::Answer, request::Request};
use figures::{
    read::staging::CardId,
    scene::{
        Beat, Element, ElementKind, Em, Hue, Inner, Point, Rect, Scene, Shape, Style, Text, Tone,
    },
    widgets::ClientFigure,
};

/// From the top of the memory to the middle of the circle. Your answer needs that much above you.
const CIRCLE_OFFSET: Em = Em(4.2);
/// On a narrow stage, your answer, you and your wire stand in the line of the peers.
const BUBBLE_WIDTH: Em = Em(5.5);
const WIRE_WIDTH: Em = Em(2.0);

impl Drawing<'_> {
    /// Returns the place of the opened member's circle.
    pub(super) fn circle(&self) -> Rect {
        let (theme, memory, mut line) = (&self.theme, self.layout.memory, self.layout.peers);
        if !self.layout.is_narrow {
            let center = Point { x: memory.left, y: memory.top + theme.px(CIRCLE_OFFSET) };
            return Rect::square(center, theme.tile_height);
        }
        if let Some(you) = self.you() {
            line.left = you.right + theme.px(WIRE_WIDTH);
        }
        line.take_left(line.height()).expand(-theme.stroke)
    }

    /// Returns the place of your figure.
    pub(super) fn you(&self) -> Option<Rect> {
        if !self.hints.options.has_client {
            return None;
        }
        let (theme, line) = (&self.theme, self.layout.peers);
        Some(if self.layout.is_narrow {
            let x = theme.px(BUBBLE_WIDTH) + line.height() / 2;
            Rect::square(Point { x, y: line.center_y() }, line.height() - 2 * theme.stroke)
        } else {
            let center = Point { x: theme.chip_pitch(), y: self.circle().center_y() };
            Rect::square(center, theme.tile_height - theme.gap)
        })
    }

    /// Draws you, your wire and your answer.
    pub(super) fn client(&self, scene: &mut Scene, request: Option<&Request>) {
        let Some(you) = self.you() else { return };
        let (theme, circle) = (&self.theme, self.circle());
        let name =
            (!self.layout.is_narrow).then(|| you.below(theme.chip_pitch()).shrink_x(-theme.gap));
        ClientFigure::YOU.draw(&self.painter, scene, you, name);

        // a wire to this member would be untrue while you're talking to another one
        if request.is_some_and(|it| it.member != self.inside.member) {
            return;
        }
        let wire = format!("M{} {}H{}", you.right, you.center_y(), circle.left - theme.gap);
        scene.add(Element::path(ElementKind::Thread.shared(), wire, Style::Faint).hue(Hue::You));

        let Some(request) = request else { return };
        let has_card = self.layout.card(CardId::Requests).is_some();
        let is_answered = request.has_ended() || self.cues.has_one_subject || !has_card;
        if let Some(answer) = request.given_answer().filter(|_| is_answered) {
            scene.add(self.bubble(request, answer, you, has_card));
        } else if !has_card {
            // without its card, it waits above the wire, or behind the circle of a narrow stage
            let frame = if self.layout.is_narrow {
                Rect { left: circle.right + theme.margin, ..self.layout.peers }
            } else {
                Rect { left: you.left, right: circle.left, ..you.above(theme.tile_height) }
            };
            let frame = frame.with_height(theme.button_height);
            scene.add(self.painter.request(request, self.rows.script.as_ref(), frame));
        }
    }

    fn bubble(&self, request: &Request, answer: &Answer, you: Rect, has_card: bool) -> Element {
        let (theme, words) = (&self.theme, self.painter.words);
        let height = theme.chip_pitch();
        let frame = if self.layout.is_narrow {
            Rect::between(0, you.left - theme.gap, you.center_y(), height)
        } else {
            let above = you.expand(theme.padding).above(height);
            Rect { left: 0, right: self.layout.memory.left - theme.gap, ..above }
        };

        let wordings = [self.painter.answer(answer), Text::literal("…")];
        let text = theme.fit(wordings.map(Text::bold), frame.width() - theme.padding);
        let width = (theme.width(&text) + 2 * theme.margin).min(frame.width());
        let rect = Rect::around(you.center_x(), frame.center_y(), width, height).clamp_x(frame);
        let shape = if self.layout.is_narrow {
            Shape::Round
        } else {
            Shape::Callout { radius: theme.card_radius, tip_x: you.center_x() - rect.center_x() }
        };

        // a lesson's spotlight looks for the answer in the element of its request
        let id = if has_card {
            self.id(Inner::Answer)
        } else {
            ElementKind::Request(request.began).shared()
        };
        let hue = if matches!(answer, Answer::Failed { .. }) { Hue::Alarm } else { Hue::You };
        let bubble = theme.tile(id, &[text.tone(Tone::Hue)], Style::Outlined, rect).shape(shape);
        bubble.hue(hue).beat(Beat::Answer).aliases([words.rows.answer(answer)])
    }
}
