//! The positions of members and clients on the stage. Nothing overlaps, and the largest picture that fits is drawn.
//!
//! Members are spread evenly around a ring, with a gap towards the prompt. If that doesn't fit, the ring is stretched into
//! the corners, turned or made smaller, then the members shrink, and at last they're drawn with less [`Detail`].
//! Names, roles and terms always stay.

use super::thread::{is_below, spread};
use engine::base::MachineId;
use model::{
    present::cluster::frame::Seat,
    scene::{PointF, Rect},
};
use std::{
    f64::consts::{FRAC_PI_2, TAU},
    sync::LazyLock,
};

/// The free pixels around a client's card.
const CARD_MARGIN: i32 = 3;

/// How much is drawn.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Detail {
    /// Members with the end of their log, and clients with their last request and its answer.
    #[default]
    Full,
    /// Fewer log entries and shorter texts.
    Short,
    /// Only names, roles and terms.
    Least,
}

/// The measures of a picture, in CSS pixels.
#[derive(Clone, Copy, PartialEq, Debug)]
pub struct Form {
    pub detail: Detail,
    /// The radius of a member's circle.
    pub radius: f64,
    /// Half the width and half the height of a client's card.
    pub card: (f64, f64),
    /// The least distance between two members, so that messages can be seen.
    gap: f64,
}

/// The forms, largest first. Members grow with the stage.
const FORMS: [Form; 11] = [
    Form::full(92.0, 310.0),
    Form::full(78.0, 250.0),
    Form::full(66.0, 140.0),
    Form::full(56.0, 110.0),
    Form::full(48.0, 72.0),
    Form::full(42.0, 36.0),
    Form { detail: Detail::Short, radius: 36.0, card: (62.0, 23.0), gap: 28.0 },
    Form { detail: Detail::Short, radius: 32.0, card: (62.0, 23.0), gap: 12.0 },
    Form { detail: Detail::Short, radius: 30.0, card: (20.0, 12.0), gap: 8.0 },
    Form { detail: Detail::Least, radius: 30.0, card: (20.0, 12.0), gap: 4.0 },
    Form { detail: Detail::Least, radius: 28.0, card: (18.0, 11.0), gap: 0.0 },
];

impl Form {
    const fn full(radius: f64, gap: f64) -> Form {
        Form { detail: Detail::Full, radius, card: (84.0, 26.0), gap }
    }

    /// The radius of everything around a member: its timer, the leader's rim, the ring of a selected member.
    pub fn disc(self) -> f64 {
        self.radius + if self.detail == Detail::Least { 6.0 } else { 13.0 }
    }

    /// Half the width of a member's log.
    fn foot(self) -> f64 {
        match self.detail {
            Detail::Full => 56.0,
            Detail::Short => 40.0,
            Detail::Least => 0.0,
        }
    }

    /// The log is drawn between these distances below a member's middle.
    fn below(self) -> (f64, f64) {
        match self.detail {
            Detail::Least => (0.0, self.disc()),
            Detail::Full | Detail::Short => (self.disc() + 3.0, self.disc() + 36.0),
        }
    }

    /// The area of a member's log.
    pub(super) fn log(self, at: PointF) -> Option<Rect> {
        let (top, bottom) = self.below();
        let middle = at.offset(0.0, top.midpoint(bottom));
        (self.foot() > 0.0).then(|| middle.rect(2.0 * self.foot(), bottom - top))
    }

    pub(super) fn card_at(self, middle: PointF) -> Rect {
        middle.rect(2.0 * self.card.0, 2.0 * self.card.1)
    }

    /// The middle of a client's card: each corner in turn, then above or below the card there.
    fn client(self, (width, height): (f64, f64), at: usize) -> PointF {
        let (half_width, half_height) = self.card;
        let edge = if self.detail == Detail::Least { 4.0 } else { 10.0 };
        let (left, right) = (half_width + edge, width - half_width - edge);
        let (high, low) = (half_height + edge, height - half_height - edge);
        let corners = [(left, high), (right, low), (right, high), (left, low)];
        let (x, y) = corners[at % corners.len()];
        let shift = (at / corners.len()) as f64 * (half_height * 2.0 + 8.0);
        PointF { x, y: if y < height / 2.0 { y + shift } else { y - shift } }
    }
}

/// The positions of members and clients.
#[derive(Clone, PartialEq, Debug)]
pub struct Seating {
    pub form: Form,
    pub members: Vec<(MachineId, PointF)>,
    pub clients: Vec<PointF>,
}

impl Seating {
    /// The largest picture that fits the stage. If the stage is too small for any, things overlap.
    pub fn new(
        size: (f64, f64),
        seats: &[Seat],
        clients: usize,
        prompt: Option<PointF>,
    ) -> Seating {
        let all = FORMS.into_iter().flat_map(|form| {
            let clients: Vec<PointF> = (0..clients).map(|at| form.client(size, at)).collect();
            let rings = Ring::all(size, form, seats.len(), prompt);
            rings.map(move |ring| Seating {
                form,
                members: ring.stand(seats),
                clients: clients.clone(),
            })
        });
        let mut last = None;
        for seating in all {
            if seating.fits(size) {
                return seating;
            }
            last = Some(seating);
        }
        last.expect("there are forms, and rings for each")
    }

    /// True if nothing leaves the stage or overlaps.
    fn fits(&self, (width, height): (f64, f64)) -> bool {
        let (form, disc) = (self.form, self.form.disc());
        let aside = disc.max(form.foot());

        let cards = self.clients.iter().enumerate().all(|(n, client)| {
            let mine = form.card_at(*client).expand(CARD_MARGIN);
            let meets = |other: &PointF| mine.intersects(form.card_at(*other));
            !self.clients[n + 1..].iter().any(meets)
        });
        if !cards {
            return false;
        }
        self.members.iter().enumerate().all(|(n, (_, at))| {
            let log = form.log(*at);
            let is_on = at.x >= aside
                && at.x + aside <= width
                && at.y >= disc
                && at.y + form.below().1 <= height;
            is_on
                && self.members[n + 1..].iter().all(|(_, other)| {
                    let theirs = form.log(*other);
                    at.distance(*other) >= 2.0 * disc + form.gap
                        && !log.is_some_and(|log| log.distance_to(*other) < disc)
                        && !theirs.is_some_and(|log| log.distance_to(*at) < disc)
                        && !log.zip(theirs).is_some_and(|(mine, theirs)| mine.intersects(theirs))
                })
                && self.clients.iter().all(|client| {
                    let card = form.card_at(*client).expand(CARD_MARGIN);
                    card.distance_to(*at) >= disc && !log.is_some_and(|log| log.intersects(card))
                })
        })
    }
}

/// The curve on which members are placed.
#[derive(Clone, Copy)]
struct Ring {
    centre: PointF,
    half: (f64, f64),
    /// One of [`OUTLINES`].
    outline: &'static [PointF],
    /// The corner of the outline that faces the prompt. Without a prompt it's 0, the top.
    start: usize,
    /// How far the first member is from there, as a part of the distance between two members.
    turn: f64,
}

impl Ring {
    /// Returns the rings to try for this stage, simplest first.
    fn all(
        (width, height): (f64, f64),
        form: Form,
        members: usize,
        prompt: Option<PointF>,
    ) -> impl Iterator<Item = Ring> {
        // a large picture has a margin
        let margin = if form.gap > 100.0 { form.radius * 0.6 } else { 0.0 };
        let aside = form.disc().max(form.foot()) + 1.0 + margin;
        let edge = if form.detail == Detail::Least { 1.0 } else { 6.0 + margin / 2.0 };
        let (top, bottom) = (form.disc() + edge, height - form.below().1 - 1.0);
        let centre = PointF { x: width / 2.0, y: (top + bottom) / 2.0 };
        let down = ((bottom - top) / 2.0).clamp(0.0, 420.0);
        let across = (width / 2.0 - aside).max(0.0);
        let round = across.min((down * 1.25).max(190.0));
        let (start, turns) = match prompt {
            Some(prompt) => (STEPS / 4 * if is_below(prompt) { 2 } else { 3 }, [0.5, 0.25, 0.75]),
            None => (0, [0.0, 0.5, 0.25]),
        };
        let outlines = if members < 4 { &OUTLINES[..1] } else { &OUTLINES[..] };
        let ring = move |half, outline, turn| Ring { centre, half, outline, start, turn };
        let tried = outlines.iter().flat_map(move |outline| {
            // a large picture would rather have smaller members than be lopsided
            turns.into_iter().take(if margin > 0.0 { 1 } else { 3 }).flat_map(move |turn| {
                DRAWN_IN.into_iter().map(move |(part, of_height)| {
                    ring((across * part, down * of_height), outline, turn)
                })
            })
        });
        let plain = [1.0, 0.9, 0.8].map(|part| ring((round * part, down), &OUTLINES[0], turns[0]));
        plain.into_iter().chain(tried)
    }

    /// Places the members. Learners stand on the ring too, because the thread needs the centre.
    fn stand(self, seats: &[Seat]) -> Vec<(MachineId, PointF)> {
        let mut places = self.places(seats.len());
        if self.start == 0 && !places.is_empty() {
            // n1 receives your requests first, so it's on the side of your card
            places.rotate_right(1);
        }
        seats.iter().map(|seat| seat.id).zip(places).collect()
    }

    /// Returns `count` points at equal distances along the curve, clockwise.
    fn places(self, count: usize) -> Vec<PointF> {
        if count == 1 {
            return vec![self.centre];
        }
        let corner = |at: &PointF| PointF {
            x: self.centre.x + self.half.0 * at.x,
            y: self.centre.y + self.half.1 * at.y,
        };
        let around = (0..=STEPS).map(|n| corner(&self.outline[(self.start + n) % STEPS]));
        spread(&around.collect::<Vec<PointF>>(), count, self.turn)
    }
}

/// The corners of the curves around (0, 0), by their exponent: 2 is a circle, and larger ones reach further into the corners.
static OUTLINES: LazyLock<[Vec<PointF>; 4]> = LazyLock::new(|| [2.0, 2.6, 3.4, 5.0].map(outline));

fn outline(exponent: f64) -> Vec<PointF> {
    let bent = |part: f64| part.abs().powf(2.0 / exponent).copysign(part);
    let angles = (0..=STEPS).map(|n| n as f64 / STEPS as f64 * TAU - FRAC_PI_2);
    angles.map(|angle| PointF { x: bent(angle.cos()), y: bent(angle.sin()) }).collect()
}

/// The parts of the width and the height that a smaller ring keeps, the smallest change first.
const DRAWN_IN: [(f64, f64); 16] = [
    (1.0, 1.0),
    (1.0, 0.85),
    (0.85, 1.0),
    (0.85, 0.85),
    (1.0, 0.7),
    (0.7, 1.0),
    (0.85, 0.7),
    (0.7, 0.85),
    (0.7, 0.7),
    (1.0, 0.5),
    (0.55, 1.0),
    (0.85, 0.5),
    (0.55, 0.85),
    (1.0, 0.25),
    (0.85, 0.25),
    (0.7, 0.25),
];

/// How many straight pieces make up a ring.
const STEPS: usize = 96;

#[cfg(test)]
pub(super) mod tests {
    use super::*;

    pub fn seats(voters: u64, learners: u64) -> Vec<Seat> {
        let seat = |id: MachineId| Seat { id, learner: id.0 > voters };
        MachineId::first(voters + learners).map(seat).collect()
    }

    /// From the stage of a 320×180 window, which scrolls, to that of a wall display.
    pub const STAGES: [(f64, f64); 14] = [
        (320.0, 300.0),
        (360.0, 300.0),
        (390.0, 300.0),
        (390.0, 480.0),
        (456.0, 300.0),
        (460.0, 330.0),
        (500.0, 300.0),
        (640.0, 300.0),
        (634.0, 375.0),
        (657.0, 475.0),
        (900.0, 300.0),
        (902.0, 640.0),
        (1000.0, 700.0),
        (1920.0, 1000.0),
    ];

    const BESIDE: Option<PointF> = Some(PointF { x: -16.0, y: 200.0 });

    #[test]
    fn members_and_clients_neither_overlap_nor_leave_the_stage() {
        for size in STAGES {
            for members in 1..=9 {
                for clients in 0..=4 {
                    let prompts = [None, BESIDE, Some(PointF { x: 36.0, y: size.1 })];
                    for &prompt in sweep::rotate(&prompts, members as usize + clients) {
                        let seating = Seating::new(size, &seats(members, 0), clients, prompt);
                        assert!(seating.fits(size), "{members}, {clients}, {size:?}, {prompt:?}");
                    }
                }
            }
        }
    }

    #[test]
    fn learners_find_a_place_too() {
        for size in STAGES {
            for (voters, learners) in [(1, 1), (3, 1), (3, 2), (5, 1), (5, 2), (3, 3)] {
                let seating = Seating::new(size, &seats(voters, learners), 1, None);
                assert!(seating.fits(size), "{voters} and {learners} at {size:?}");
            }
        }
    }

    #[test]
    fn five_members_show_their_logs_on_a_laptop_and_on_a_phone() {
        let detail = |size, clients| Seating::new(size, &seats(5, 0), clients, BESIDE).form.detail;
        assert_eq!(detail((944.0, 780.0), 0), Detail::Full);
        assert!(detail((640.0, 300.0), 1) <= Detail::Short);
        assert!(detail((390.0, 400.0), 0) <= Detail::Short);
    }

    #[test]
    fn members_grow_with_the_stage() {
        let radius = |size| Seating::new(size, &seats(5, 0), 0, BESIDE).form.radius;
        let sizes = [(390.0, 330.0), (640.0, 600.0), (944.0, 780.0), (1500.0, 1000.0)];
        let radii = sizes.map(radius);
        assert!(radii.is_sorted_by(|one, next| one < next), "{radii:?}");
    }
}
