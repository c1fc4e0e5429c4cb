//! The sizes of the ring, and where its cards are. A few members all get the same card. In a crowd, a
//! leader and the member that you talk to grow into the room between their neighbours.

use super::{
    card::{CardDetail, ENTRY_WIDTH, LABEL_WIDTH, TINY_WIDTH},
    seating::{self, Outward, Seat, SheetFrame},
};
use crate::views::pictures::parts::LayoutHints;
use engine::base::MachineId;
use engine::base::SmallMap;
use model::{
    present::pictures::rows::{Capacity, Rows},
    scene::{Em, Rect, Theme},
};

/// A narrower stage has tiny cards, and a large one below the ring if that leaves this much height.
const SIDE_CARDS_WIDTH: Em = Em(41.0);
const ABOVE_DOCKED_CARD: Em = Em(18.5);
/// A wider ring needs more: this part of its width.
const MIN_ASPECT: f32 = 0.62;
const MAX_DOCK_WIDTH: Em = Em(30.0);
/// From this height on, the dock's tallies name their voters, and a leader in a crowd gets more room.
const AMPLE_HEIGHT: Em = Em(34.0);
const LOW_DOCK_LINE: Em = Em(3.2);
/// From the top of the stage to the middle of the first circle, if there's room.
const TOP_MARGIN: Em = Em(5.5);
/// A card of one line needs no more than this.
const LINE_CARD_WIDTH: Em = Em(19.0);
/// A card's width counts from the middle of its circle.
const CARD_SHARE: f32 = 0.305;
const MIN_CARD_WIDTH: Em = Em(14.0);
const MAX_CARD_WIDTH: Em = Em(24.0);
const CARD_WIDTH_PER_RADIUS: i32 = 9;
/// The radius on a narrow stage and among more than `FEW_MEMBERS`.
const SMALL_RADIUS: Em = Em(1.9);
const FEW_MEMBERS: usize = 5;
const MIN_RADIUS: Em = Em(0.8);
/// How much larger a circle is without its card.
const BARE_SCALE: f32 = 1.36;
/// A circle has a rim for its timer.
const RADIUS_PER_RIM: i32 = 4;
const SHORT_ENTRY_WIDTH: Em = Em(3.6);
const LONG_ENTRY_WIDTH: Em = Em(4.9);
const MIN_ENTRIES: i32 = 2;
const MAX_ENTRIES: i32 = 4;

/// What follows from the stage alone, before the members are read.
#[derive(Clone, Copy)]
pub struct Measures {
    pub capacity: Capacity,
    pub(super) has_side_cards: bool,
    card_width: i32,
    radius: i32,
}

impl Measures {
    pub fn new(hints: &LayoutHints) -> Measures {
        let (theme, width) = (&hints.theme, hints.stage.width());
        let has_side_cards = width >= theme.px(SIDE_CARDS_WIDTH);
        let (card_width, radius) = if has_side_cards {
            let card_width = ((width as f32 * CARD_SHARE) as i32)
                .clamp(theme.px(MIN_CARD_WIDTH), theme.px(MAX_CARD_WIDTH));
            (card_width, card_width / CARD_WIDTH_PER_RADIUS)
        } else {
            (width.min(theme.px(MAX_DOCK_WIDTH)) - theme.gap, theme.px(SMALL_RADIUS))
        };

        let log_width = card_width
            - with_rim(radius, theme)
            - theme.padding
            - theme.px(LABEL_WIDTH)
            - theme.margin;
        let is_long = hints.has_long_keys || hints.has_long_values;
        let entry_width = theme.px(if is_long { LONG_ENTRY_WIDTH } else { SHORT_ENTRY_WIDTH });
        let entries = (log_width / entry_width).clamp(MIN_ENTRIES, MAX_ENTRIES) as usize;
        let capacity = Capacity {
            // the fold of all earlier entries takes no room
            indexes: entries + 1,
            revisions: entries - usize::from(hints.has_long_keys),
            fold_step: 1,
            has_one_key: true,
        };
        Measures { capacity, has_side_cards, card_width, radius }
    }

    /// Returns the room that a circle alone needs from its middle outwards.
    fn clearance(&self, theme: &Theme) -> i32 {
        with_rim(self.radius, theme) + theme.gap + theme.stroke
    }

    /// Returns the same with its card. On a narrow stage, that is only `narrow_card` wide.
    fn reach(&self, narrow_card: i32, theme: &Theme) -> i32 {
        if self.has_side_cards {
            self.card_width + theme.padding
        } else {
            self.clearance(theme) + narrow_card
        }
    }
}

fn with_rim(radius: i32, theme: &Theme) -> i32 {
    radius + (radius / RADIUS_PER_RIM).min(theme.padding)
}

#[derive(Clone, Copy)]
pub(super) struct CardFrame {
    pub detail: CardDetail,
    pub rect: Rect,
    /// The part that is clear of the circle and the margin.
    pub body: Rect,
}

pub(super) struct Layout {
    pub sheets: Vec<SheetFrame>,
    /// The ground of the network, while that's whole.
    pub ellipse: Option<Rect>,
    pub seats: Vec<Seat>,
    pub radius: i32,
    pub outer_radius: i32,
    pub cards: SmallMap<MachineId, CardFrame>,
    /// On a narrow stage, the line below the ring that has all notes.
    pub dock: Option<Rect>,
}

impl Layout {
    pub fn new(
        rows: &Rows,
        hints: &LayoutHints,
        measures: &Measures,
        has_cards: bool,
        has_dock: bool,
    ) -> Layout {
        let theme = &hints.theme;
        let subjects = subjects(rows, hints, measures);
        let mut stage = hints.stage;
        let mut cards = SmallMap::default();
        let is_ample = stage.height() >= theme.px(AMPLE_HEIGHT);
        let inset = (stage.width() - measures.card_width) / 2;
        let above = theme.px(ABOVE_DOCKED_CARD).max((stage.width() as f32 * MIN_ASPECT) as i32);
        let leaves_room = |it: &CardDetail| stage.height() - it.height(theme) >= above;
        if has_cards
            && has_dock
            && let Some(detail) =
                [CardDetail::Docked, CardDetail::Short].into_iter().find(leaves_room)
        {
            stage.take_bottom(theme.stroke);
            let rect = stage.take_bottom(detail.height(theme)).shrink_x(inset);
            let card = CardFrame { detail, rect, body: rect.shrink_x(theme.margin) };
            cards.extend(subjects.first().map(|member| (*member, card)));
        }
        let line = if is_ample {
            theme.request_height + theme.line_height + theme.stroke
        } else {
            theme.px(LOW_DOCK_LINE)
        };
        let dock = has_dock.then(|| stage.take_bottom(line).shrink_x(inset));

        let mut sheets =
            seating::sheets(rows, stage, measures.reach(theme.px(TINY_WIDTH), theme), theme);
        for sheet in &mut sheets {
            sheet.hub = last_elected(rows, &sheet.members);
            sheet.favours_hub =
                is_ample && measures.has_side_cards && rows.rows.len() > FEW_MEMBERS;
        }
        let (seats, ellipse) = seats(&sheets, measures, theme);
        let radius = radius(&seats, measures, has_cards, theme);
        let mut layout = Layout {
            sheets,
            ellipse,
            seats,
            radius,
            outer_radius: with_rim(radius, theme),
            cards,
            dock,
        };
        if has_cards && measures.has_side_cards {
            layout.place_cards(&subjects, measures, theme);
        }
        layout
    }

    /// Returns a circle with its rim.
    pub fn disc(&self, seat: &Seat) -> Rect {
        Rect::square(seat.center, 2 * self.outer_radius)
    }

    /// Returns a circle together with the card that is attached to it.
    pub fn extent(&self, seat: &Seat) -> Rect {
        match self.cards.get(&seat.member) {
            Some(card) if self.dock.is_none() => card.rect.union(self.disc(seat)),
            _ => self.disc(seat),
        }
    }

    fn place_cards(&mut self, subjects: &[MachineId], measures: &Measures, theme: &Theme) {
        let pitch = self.seats.iter().map(|seat| seat.pitch - theme.gap).min().unwrap_or(0);
        let mut details = [CardDetail::Full, CardDetail::Short].into_iter();
        if let Some(detail) = details.find(|it| it.height(theme) <= pitch)
            && self.seats.len() <= FEW_MEMBERS
        {
            for seat in self.seats.clone() {
                let room = self.disc(&seat).with_height(pitch);
                self.place_card(&seat, [detail].into_iter(), room, measures, theme);
            }
            return;
        }

        // in a crowd, the others only repeat what the subjects say
        for seat in self.seats.clone() {
            let is_crowd = self.sheets[seat.sheet].members.len() > FEW_MEMBERS + 2;
            let details =
                [CardDetail::Short, CardDetail::Line].into_iter().skip(usize::from(is_crowd));
            let room = self.disc(&seat).with_height(seat.pitch - theme.gap);
            self.place_card(&seat, details, room, measures, theme);
        }

        for member in subjects {
            let Some(&seat) = self.seats.iter().find(|seat| seat.member == *member) else {
                continue;
            };
            let mut room = self.sheets[seat.sheet].rect.expand(-theme.stroke);
            for other in
                self.seats.iter().filter(|it| it.outward == seat.outward && it.member != *member)
            {
                let taken = self.extent(other).expand(theme.stroke);
                if other.center.y < seat.center.y {
                    room.top = room.top.max(taken.bottom);
                } else {
                    room.bottom = room.bottom.min(taken.top);
                }
            }
            self.place_card(
                &seat,
                [CardDetail::Full, CardDetail::Short].into_iter(),
                room,
                measures,
                theme,
            );
        }
    }

    /// Gives a seat the first of these cards that fits between the top and the bottom of `room`.
    fn place_card(
        &mut self,
        seat: &Seat,
        mut details: impl Iterator<Item = CardDetail>,
        room: Rect,
        measures: &Measures,
        theme: &Theme,
    ) {
        let Some(detail) = details.find(|it| it.height(theme) <= room.height()) else { return };
        let (x, disc) = (seat.center.x, self.disc(seat).expand(theme.padding));
        let mut rect = disc.with_height(detail.height(theme)).clamp(room);
        let most = if detail == CardDetail::Line { LINE_CARD_WIDTH } else { MAX_CARD_WIDTH };
        let width = measures.card_width.min(theme.px(most));
        let body = match seat.outward {
            Outward::Left => {
                (rect.left, rect.right) = (x - width, x);
                Rect { left: rect.left + theme.margin, right: disc.left, ..rect }
            }
            Outward::Right => {
                (rect.left, rect.right) = (x, x + width);
                Rect { left: disc.right, right: rect.right - theme.margin, ..rect }
            }
        };
        self.cards.insert(seat.member, CardFrame { detail, rect, body });
    }
}

/// Returns the members that deserve a full card for all steps of the action, the most deserving first.
fn subjects(rows: &Rows, hints: &LayoutHints, measures: &Measures) -> Vec<MachineId> {
    let seated = || rows.rows.iter().filter(|row| row.member.has_seat()).map(|row| row.member.id);
    let outlook = &rows.outlook;
    let asked = outlook.repaired.or(hints.asked(rows)).or(hints.endpoint);
    let leaders = rows.network.sheets.iter().filter_map(|sheet| last_elected(rows, &sheet.members));

    let mut subjects =
        Vec::from_iter(asked.into_iter().chain(outlook.leaders.first().copied()).chain(leaders));
    // a card that grows at the crash would give the winner away
    if let [winner, old] = outlook.leaders[..]
        && outlook.has_election
        && !hints.is_guided
        && measures.has_side_cards
    {
        subjects.retain(|member| *member != winner || asked == Some(winner));
        subjects.push(old);
    }
    subjects.retain(|member| seated().any(|id| id == *member));
    if subjects.is_empty() {
        subjects.extend(seated().next());
    }
    subjects
}

/// Returns the last leader among some members, as of the action's last step.
fn last_elected(rows: &Rows, members: &[MachineId]) -> Option<MachineId> {
    rows.outlook.leaders.iter().copied().find(|leader| members.contains(leader))
}

fn seats(sheets: &[SheetFrame], measures: &Measures, theme: &Theme) -> (Vec<Seat>, Option<Rect>) {
    if let [whole] = sheets {
        // a crowd leaves no room between its circles, so its entries need some outside
        let beside = if whole.members.len() > FEW_MEMBERS { theme.px(ENTRY_WIDTH) } else { 0 };
        let margin = if measures.has_side_cards && !whole.favours_hub {
            theme.px(TOP_MARGIN)
        } else {
            measures.clearance(theme)
        };
        let (seats, ellipse) = seating::around(whole, measures.reach(beside, theme), margin, theme);
        return (seats, (whole.members.len() > 1).then_some(ellipse));
    }

    let reach = measures.reach(theme.px(TINY_WIDTH) + theme.gap, theme);
    let arcs =
        sheets.iter().enumerate().map(|(at, sheet)| seating::along_arc(at, sheet, reach, theme));
    (arcs.flatten().collect(), None)
}

fn radius(seats: &[Seat], measures: &Measures, has_cards: bool, theme: &Theme) -> i32 {
    let mut wanted = measures.radius;
    if seats.len() > FEW_MEMBERS {
        wanted = wanted.min(theme.px(SMALL_RADIUS));
    }
    if measures.has_side_cards && !has_cards {
        wanted = (wanted as f32 * BARE_SCALE) as i32;
    }

    let least = theme.px(MIN_RADIUS);
    let fits = |radius: &i32| {
        seats.iter().all(|seat| 2 * with_rim(*radius, theme) + theme.padding <= seat.pitch)
    };
    (least..=wanted).rfind(fits).unwrap_or(least)
}
