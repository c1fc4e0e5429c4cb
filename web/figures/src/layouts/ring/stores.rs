//! The large stores below the ring, each tied to its member's drum.

use super::{Drawing, seating::Outward, space::Room};
use crate::{
    scene::{CubicBezier, Element, Em, Point, PointF, Polyline, Rect, Ring, Scene, Style},
    widgets::store::{Store, StoreFrames, StoreLabels},
};
use engine::base::MachineId;

const NOTE_OVERHANG: Em = Em(3.5);

impl<'a> Drawing<'a> {
    pub(super) fn stores(&self, scene: &mut Scene, space: &mut Room) -> Vec<StoreFrames<'a>> {
        let (mut all, size) = (Vec::new(), self.measures.store_size(self.rows));
        for (view, rect) in self.rows.stores.iter().zip(&self.layout.stores) {
            let labels = StoreLabels {
                omits_revisions: self.rows.omitted.revisions,

                source: self.rows.narration.is_slow.then(|| Ring::Drum.of(view.member)),
                ..StoreLabels::default()
            };
            let frames = Store { view, labels: &labels, size, has_card: true }.draw(
                &self.painter,
                scene,
                *rect,
            );
            // a line through your figure would look like your wire
            let passes_you = |line: &Polyline| {
                let is_crossed =
                    |you: Rect| line.segments().any(|(from, to)| you.intersects_segment(from, to));
                self.layout.you.is_some_and(is_crossed)
            };
            if let Some(tether) = self.tether(view.member, &frames).filter(|it| !passes_you(it)) {
                space.avoid(&tether);
                let path = tether.rounded_path(self.theme.tile_height.into());
                scene.add(
                    Element::path(Ring::Tether.of(view.member), path, Style::Dotted)
                        .classes("tether"),
                );
            }
            all.push(frames);
        }
        all
    }

    /// Returns the line from a drum down to its store. It passes outside the cards below.
    fn tether(&self, member: MachineId, store: &StoreFrames) -> Option<Polyline> {
        let (theme, layout) = (&self.theme, &self.layout);
        let (seat, card) = self.seat(member).zip(layout.cards.get(&member))?;
        let lower = layout
            .seats
            .iter()
            .filter(|it| it.outward == seat.outward && it.center.y > seat.center.y);

        // where nothing is in its way, it curves to the same drum in the store's title
        let icon = Point { x: store.card.left + theme.button_height, y: store.card.top };
        let curve = CubicBezier::vertical(card.drum.center_bottom(), icon).flattened();
        let is_outside = seat.outward == Outward::Left
            || layout.sheets.len() > 1 && lower.clone().next().is_none();
        if is_outside && self.is_clear(&curve, seat) {
            return Some(curve);
        }

        // their notes may be wider than they are
        let clearance = if seat.outward == Outward::Right { NOTE_OVERHANG } else { Em(0.0) };
        let lower = lower.map(|it| layout.extent(it).expand(theme.margin + theme.px(clearance)));
        let below = card.drum.center_bottom();
        let lane = match seat.outward {
            Outward::Left => lower.map(|it| it.left).fold(below.x, i32::min),
            Outward::Right => lower.map(|it| it.right).fold(below.x, i32::max),
        };
        let lane = lane.clamp(theme.stroke, self.hints.stage.right - theme.padding);

        // on the left, your cable ends beside the drum
        let (start, turn) = if seat.outward == Outward::Right && lane > card.rect.right {
            let y = card.drum.center_y();
            (Point { x: card.drum.right, y }, y)
        } else {
            (below, (card.rect.bottom + theme.padding).min(store.card.top))
        };
        let edge = store.card.shrink_x(theme.line_height);
        let end = Point { x: lane.clamp(edge.left, edge.right), y: store.card.top };
        let last_turn = (end.y - theme.padding).max(turn);
        let mut corners = vec![
            start,
            Point { y: turn, ..start },
            Point { x: lane, y: turn },
            Point { x: lane, y: last_turn },
            Point { y: last_turn, ..end },
            end,
        ];
        corners.dedup();
        (corners.len() > 1).then(|| Polyline(corners.into_iter().map(PointF::from).collect()))
    }
}
