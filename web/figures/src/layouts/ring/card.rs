//! A member's card: the end of its log, and the drum that stands for its store.
//!
//! ```text
//!       log 13   14   store
//! (n3) [ [cat] [dog]   ▣ ]
//! ```

use super::{Drawing, layout::CardFrame, seating::Seat};
use crate::{
    read::{Row, staging::Facet, store::view::Difference},
    scene::{
        Anchor, Beat, Element, ElementKind, Hue, Origin, Point, Rect, Ring, Scene, Shape, Style,
        Text,
    },
};

impl Drawing<'_> {
    pub(super) fn card(&self, scene: &mut Scene, row: &Row, seat: &Seat) {
        let Some(card) = self.layout.cards.get(&seat.member) else { return };
        let ground = self.painter.raised_card(seat.member, card.rect);
        scene.elements.extend(ground.map(|it| it.origin(Origin::Within(self.layout.disc(seat)))));

        let reveal = self.rows.reveal.as_ref();
        let is_unread = reveal.is_some_and(|it| it.is_unread(seat.member, Facet::Log));
        if !is_unread && !self.rows.omitted.log {
            self.log(scene, row, seat, card);
        }
        if !self.rows.omitted.store {
            self.applied(scene, row, card);
            scene.add(self.drum(row, card.drum));
        }
    }

    /// Returns a member's drum. It's dark if its store is drawn large, and has its revision if that differs.
    fn drum(&self, row: &Row, rect: Rect) -> Element {
        let (theme, member, stores) = (&self.theme, row.member.id, &self.rows.stores);
        let style =
            if stores.iter().any(|it| it.member == member) { Style::Solid } else { Style::Band };
        let drum = Element::new(Ring::Drum.of(member), rect, Shape::Drum, style).classes("drum");

        let mut others = stores.iter().flat_map(|store| &store.others);
        let Some((_, Some(Difference::Revision(revision)))) = others.find(|(id, _)| *id == member)
        else {
            return drum.beat(Beat::Store);
        };
        let number = Text::literal(revision).bold();
        let number = theme.fit([number, Text::literal(revision), Text::literal("≠")], rect.width());
        // the number stands below the lid
        let front = rect.translate(Point { x: 0, y: rect.height() / 7 });
        theme.write(drum, &number, front, Anchor::Middle).beat(Beat::Store)
    }

    /// Sends a copy of your entry into the drum once its member has applied it. It comes to rest behind that.
    fn applied(&self, scene: &mut Scene, row: &Row, card: &CardFrame) {
        let Ok(log) = &row.log else { return };
        let mut entries = log.cells.iter().flat_map(|cell| &cell.entry);
        let Some(entry) = entries.find(|it| it.is_followed && Some(it.index) <= log.applied) else {
            return;
        };

        let source = ElementKind::Entry { index: entry.index, term: entry.term }.of(row.member.id);
        let rect = Rect::square(card.drum.center(), card.drum.width() / 2);
        let id = Ring::Applied(entry.index).of(row.member.id);
        let copy = Element::new(id, rect, Shape::Box(self.theme.gap), Style::Solid).hue(Hue::You);
        scene.add(copy.origin(Origin::Copy(source)).beat(Beat::Apply));
    }
}
