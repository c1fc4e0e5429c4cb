//! The places that the ring offers a note or a tag. Each touches something of its member's, and the best lies on the fewest lines.

use super::{
    layout::Layout,
    seating::{Outward, Seat},
};
use crate::{
    layouts::LayoutHints,
    scene::{Anchor, Em, Point, PointF, Polyline, Rect, Theme},
    widgets::FreeSpace,
};
use engine::base::MachineId;

/// What speaks against a place: it lies on a link that is idle, in the way of a message's words, next to
/// another member's card, or on a line that is drawn.
const ON_IDLE_LINK: usize = 1;
const NEAR_BUSY_LINK: usize = 2;
const NEAR_OTHER_MEMBER: usize = 2;
const ON_BUSY_LINK: usize = 6;
/// Half the width of a message's words.
const MESSAGE_REACH: Em = Em(3.7);

/// The side of a card that is tried first.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Prefer {
    Above,
    Below,
}

pub(super) struct Room<'a> {
    layout: &'a Layout,
    gap: i32,
    free: FreeSpace,
    /// What has been placed, and for whom.
    placed: Vec<(MachineId, Rect)>,
    theme: Theme,
    idle_lines: Vec<(PointF, PointF)>,
    busy_lines: Vec<(PointF, PointF)>,
    /// What's left of the line for the notes of a narrow stage.
    pub dock: Option<Rect>,
}

impl<'a> Room<'a> {
    pub fn new(layout: &'a Layout, hints: &LayoutHints) -> Room<'a> {
        let (theme, mut free) = (&hints.theme, FreeSpace::new(hints.stage));
        let discs = layout.seats.iter().map(|seat| layout.disc(seat));
        for rect in discs.chain(layout.cards.values().map(|card| card.rect)).chain(layout.you) {
            free.reserve(rect);
        }

        // this doesn't look at the messages, or a note would jump with each one
        let (mut idle_lines, mut busy_lines) = (Vec::new(), Vec::new());
        let is_hub = |seat: &Seat| layout.sheets[seat.sheet].hub == Some(seat.member);
        for (at, one) in layout.seats.iter().enumerate() {
            for other in &layout.seats[..at] {
                let lines =
                    if is_hub(one) || is_hub(other) { &mut busy_lines } else { &mut idle_lines };
                let ends = [one.center, other.center].map(PointF::from);
                let rim = layout.outer_radius.into();
                lines.push((ends[0].towards(ends[1], rim), ends[1].towards(ends[0], rim)));
            }
        }
        Room {
            layout,
            gap: theme.gap + theme.stroke / 2,
            free,
            placed: Vec::new(),
            theme: *theme,
            idle_lines,
            busy_lines,
            dock: layout.dock,
        }
    }

    pub fn is_free(&self, rect: Rect) -> bool {
        self.free.is_free(rect)
    }

    /// Returns true if a line that is drawn crosses this place.
    pub fn is_on_link(&self, rect: Rect) -> bool {
        self.busy_lines.iter().any(|(from, to)| rect.intersects_segment(*from, *to))
    }

    pub fn reserve(&mut self, rect: Rect) {
        self.free.reserve(rect);
    }

    pub fn avoid(&mut self, line: &Polyline) {
        // beside the stage, a cable is in nobody's way
        self.busy_lines.extend(line.segments().filter(|(_, to)| to.x > 0.0));
    }

    /// Takes room for a note: in the dock if there's one, and else at the member's card.
    pub fn place_note(&mut self, seat: &Seat, size: Rect, fills_dock: bool) -> Option<Rect> {
        if let Some(dock) = self.dock {
            return self.place_in_dock(if fills_dock && size.width() <= dock.width() {
                size.with_x_of(dock)
            } else {
                size
            });
        }

        self.place(seat, size, Prefer::Below)
    }

    /// Returns true if a note of this size could lie beside a member's card, off the lines that are drawn.
    pub fn has_clear_place(&self, seat: &Seat, size: Rect) -> bool {
        self.dock.is_none()
            && self
                .find(seat, size, Prefer::Below)
                .is_some_and(|it| self.cost(seat, it) < ON_BUSY_LINK)
    }

    /// Takes the first room on the way from a member to the middle of its sheet, or else above or below that.
    /// That's on its links, so it's the last resort.
    pub fn place_inside(&mut self, seat: &Seat, size: Rect) -> Option<Rect> {
        let sheet = self.layout.sheets[seat.sheet].rect;
        let way = Polyline::straight(seat.center.into(), sheet.center().into());
        let centers = (0..way.length() as i32)
            .step_by(self.gap as usize)
            .map(|pixels| way.after(pixels.into()).round());
        let middle = sheet.center();
        let steps = (0..sheet.height() / 2).step_by(self.gap as usize);
        let around =
            steps.flat_map(|down| [down, -down].map(|it| Point { y: middle.y + it, ..middle }));
        let mut places =
            centers.chain(around).map(|it| Rect::around(it.x, it.y, size.width(), size.height()));
        let rect = places.find(|it| sheet.contains_rect(*it) && self.is_free(*it))?;
        Some(self.take(seat, rect))
    }

    /// Takes room for a remark, as close to the member's circle as its card allows.
    pub fn place_remark(&mut self, seat: &Seat, size: Rect) -> Option<Rect> {
        let found = self.find(seat, size, Prefer::Below)?;
        let inner = self.layout.cards.get(&seat.member).map(|card| {
            let anchor = if seat.outward == Outward::Left { Anchor::End } else { Anchor::Start };
            found.with_x_of(card.body).align(size.width(), size.height(), anchor)
        });
        let sheet = self.layout.sheets[seat.sheet].rect;
        Some(
            self.take(
                seat,
                inner
                    .filter(|it| {
                        self.is_free(*it)
                            && sheet.contains_rect(*it)
                            && self.cost(seat, *it) <= self.cost(seat, found)
                    })
                    .unwrap_or(found),
            ),
        )
    }

    fn place_in_dock(&mut self, size: Rect) -> Option<Rect> {
        let dock = self
            .dock
            .as_mut()
            .filter(|it| size.width() <= it.width() && size.height() <= it.height())?;
        Some(dock.take_left(size.width() + self.gap).align(
            size.width(),
            size.height(),
            Anchor::Start,
        ))
    }

    /// Takes room of this size at a member, if there is any.
    pub fn place(&mut self, seat: &Seat, size: Rect, prefer: Prefer) -> Option<Rect> {
        let rect = self.find(seat, size, prefer)?;
        Some(self.take(seat, rect))
    }

    /// Takes this very place, and returns false if it isn't free.
    pub fn place_at(&mut self, seat: &Seat, rect: Rect) -> bool {
        let is_free = self.is_free(rect) && self.layout.sheets[seat.sheet].rect.contains_rect(rect);
        if is_free {
            self.take(seat, rect);
        }
        is_free
    }

    fn take(&mut self, seat: &Seat, rect: Rect) -> Rect {
        self.reserve(rect);
        self.placed.push((seat.member, rect));
        rect
    }

    fn find(&self, seat: &Seat, size: Rect, prefer: Prefer) -> Option<Rect> {
        let sheet = self.layout.sheets[seat.sheet].rect.expand(-self.gap / 2);
        let candidates = self.candidates(seat, size, prefer).map(|rect| rect.clamp(sheet));

        let padded =
            candidates.filter(|it| sheet.contains_rect(*it)).map(|it| it.expand(self.gap / 2));
        let bare = |rect: Rect| rect.expand(-(self.gap / 2));
        self.free.cheapest(padded, |rect| self.cost(seat, bare(rect))).map(bare)
    }

    fn cost(&self, seat: &Seat, rect: Rect) -> usize {
        let crossed = |lines: &[(PointF, PointF)], rect: Rect| {
            lines.iter().filter(|(from, to)| rect.intersects_segment(*from, *to)).count()
        };
        let wide = rect.shrink_x(-self.theme.px(MESSAGE_REACH));
        let others = self.layout.seats.iter().filter(|other| other.member != seat.member);
        let near = others
            .filter(|it| self.layout.extent(it).expand(self.theme.chip_height).intersects(rect));

        ON_IDLE_LINK * crossed(&self.idle_lines, rect)
            + NEAR_BUSY_LINK * crossed(&self.busy_lines, wide).min(1)
            + NEAR_OTHER_MEMBER * near.count()
            + ON_BUSY_LINK * crossed(&self.busy_lines, rect)
    }

    /// Returns the places around a member's card, its earlier notes and its circle, the best first.
    fn candidates(&self, seat: &Seat, size: Rect, prefer: Prefer) -> impl Iterator<Item = Rect> {
        let (disc, extent) = (self.layout.disc(seat), self.layout.extent(seat));
        let (outer, inner, sign) = match seat.outward {
            Outward::Left => (Anchor::Start, Anchor::End, -1),
            Outward::Right => (Anchor::End, Anchor::Start, 1),
        };
        let first = if prefer == Prefer::Above { -1 } else { 1 };
        let stacked = move |on: Rect, anchor, down: i32| {
            let y = down * ((on.height() + size.height()) / 2 + self.gap);
            on.align(size.width(), size.height(), anchor).translate(Point { x: 0, y })
        };
        let beside = move |on: Rect, across: i32, down: i32| {
            let x = across * ((on.width() + size.width()) / 2 + self.gap);
            on.align(size.width(), size.height(), Anchor::Middle)
                .translate(Point { x, y: down * on.height() / 2 })
        };

        // a bare circle has its words where its card would be
        let outside = (extent == disc).then(|| {
            beside(disc.expand(self.layout.outer_radius - self.layout.radius - self.gap), sign, 0)
        });
        let anchors = if extent == disc {
            [Anchor::Middle, inner, outer]
        } else {
            [outer, Anchor::Middle, inner]
        };
        let own =
            self.placed.iter().filter(|(member, _)| *member == seat.member).map(|(_, rect)| *rect);
        let bases = [extent].into_iter().chain(own);
        let stacks = bases.clone();
        let above_or_below = anchors
            .into_iter()
            .flat_map(move |anchor| [(anchor, first), (anchor, -first)])
            .flat_map(move |(anchor, down)| {
                stacks.clone().map(move |on| stacked(on, anchor, down))
            });
        let sideways = bases.flat_map(move |on| {
            [0, -1, 1].map(|down| [beside(on, sign, down), beside(on, -sign, down)])
        });
        let overhang = Point { x: sign * self.theme.px(MESSAGE_REACH), y: 0 };
        let overhanging =
            [first, -first].map(|down| stacked(extent, outer, down).translate(overhang));
        outside.into_iter().chain(above_or_below).chain(overhanging).chain(sideways.flatten())
    }
}
