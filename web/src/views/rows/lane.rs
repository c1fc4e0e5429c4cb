//! The lane beside a member's circle: the followed request with its answer, the member's tally, and whatever else waits there.

use super::{
    Drawing,
    geometry::{LANE, Span},
    stack::Band,
};
use crate::views::{cluster::member::label, rows::log::lines, tally};
use engine::lab::{
    insight::{fate::Fate, story::Kind},
    script::TERMINAL,
};
use model::{
    present::{
        cluster::frame::Role,
        member::staging::Zone,
        rows::{
            Row,
            request::{Answer, Progress, ReadResult, Request, Trip, Wait},
        },
    },
    scene::{
        Anchor, Beat, Control, Flight, Font, Hue, Id, Origin, Point, Rect, Route, Scene, Shape,
        Style, Thing, Tone, Way, What,
    },
    text::measure::head,
};

/// The places in one row's lane.
struct Slots {
    chip: Rect,
    tally: Rect,
    /// The line for what the request waits for, if there's room for one.
    status: Option<Rect>,
}

impl Slots {
    fn new(lane: Span, band: Band) -> Slots {
        let lane = Span { left: lane.left + 2, right: lane.right - 4 };
        let is_wide = lane.width() + 6 >= LANE;
        let has_status = band.height >= if is_wide { 52 } else { 74 };
        let room = band.height - if has_status { 18 } else { 4 };
        let y = band.y() - if has_status { 7 } else { 0 };
        let height = [tally::HEIGHT, 32].into_iter().find(|it| *it <= room).unwrap_or(20);
        let (chip, tally) = if is_wide {
            let middle = lane.right - tally::WIDTH;
            let chip = Span { right: middle - 2, ..lane }.rect(y, height.min(36));
            (chip, Span { left: middle, ..lane }.rect(y, height))
        } else if room >= 54 {
            (lane.rect(y - 17, 20), lane.rect(y + 11, 32))
        } else {
            (lane.rect(y, 20), lane.rect(y, height))
        };
        Slots {
            chip,
            tally,
            status: has_status
                .then(|| Span { right: lane.right + 2, ..lane }.rect(tally.bottom + 8, 12)),
        }
    }
}

impl Drawing<'_> {
    /// In an opened row, the request waits in its own part, and the tally stands beside the log.
    fn slots(&self, band: Band) -> Slots {
        let lane = self.geometry.lane;
        let Some(floor) = self.floor_of(band) else { return Slots::new(lane, band) };
        let Some((requests, log)) = floor.room(Zone::Requests).zip(floor.room(Zone::Log)) else {
            return Slots::new(lane, floor.head());
        };
        let height = if log.height() > tally::HEIGHT { tally::HEIGHT } else { 32 };
        Slots {
            chip: lane.inset(3).rect(requests.y(), (requests.height() - 4).min(40)),
            tally: lane.inset(3).rect(log.y(), height),
            status: Some(Rect::between(
                lane.right + 4,
                requests.right,
                requests.y() - if requests.height() > 30 { 10 } else { 5 },
                12,
            )),
        }
    }

    pub(super) fn lane(&self, scene: &mut Scene, row: &Row, band: Band) {
        let slots = self.slots(band);
        let mut taken = Vec::new();
        if let Some(tally) = &row.tally {
            tally::draw(scene, self.words, tally, tally::hue(tally, row.member.term), slots.tally);
            taken.push(slots.tally);
        }
        let mut take = |places: &[Rect]| {
            let free = places.iter().find(|place| !taken.iter().any(|it| it.meets(**place)))?;
            taken.push(*free);
            Some(*free)
        };
        if let Some(request) = self.rows.request.as_ref().filter(|it| it.member == band.member)
            && (request.has_arrived
                || self.floor_of(band).is_none()
                || matches!(request.progress, Progress::Sent(_)))
            && let Some(place) = take(&[slots.chip])
        {
            self.request(scene, request, band, place);
            self.status(scene, request, slots.status);
        }
        let id = row.member.id;
        if let Some(note) = self.note(row, band)
            && let Some(place) = take(&[slots.tally, slots.chip])
            && Font::Word.width(&note) <= place.width()
        {
            let at = Point { x: place.x(), y: place.y() };
            let font = if row.member.alarm.is_some() { Font::Number } else { Font::Word };
            scene.add(Thing::text(What::Note.of(id), at, Anchor::Middle, &note, font, Tone::Muted));
        }
        if !row.waiting.is_empty()
            && let Some(place) = take(&[slots.chip, slots.tally])
        {
            let names = |shown: usize| {
                let clients = row.waiting.iter().take(shown).map(|client| format!("c{client}"));
                let more = row.waiting.len().checked_sub(shown).filter(|more| *more > 0);
                clients.chain(more.map(|more| format!("+{more}"))).collect::<Vec<_>>().join(" ")
            };
            let names = (0..=2).rev().map(names).find(|it| Font::Number.width(it) < place.width());
            let rect = Rect::between(place.left, place.right, place.y(), 20);
            let chip = Thing::new(What::Waiting.of(id), rect, Shape::Box(8), Style::Dashed);
            scene.add(chip.hue(Hue::Grey).caption(
                0,
                &names.unwrap_or_default(),
                Font::Number,
                Tone::Muted,
            ));
        }
    }

    /// Returns what has no room elsewhere: an alarm, an unusual role, the verdict on the member's sheet, or a fault of its machine.
    fn note(&self, row: &Row, band: Band) -> Option<String> {
        let view = &row.member;
        let alarm = view.alarm.map(|alarm| alarm.name());
        // in a story, the leader's lane is for what it's asked
        let is_plain = self.rows.script.is_some()
            && view.role == Role::Leader
            && !view.paused
            && self.rows.request.is_some();
        let role =
            label(self.words, view).filter(|_| !is_plain && self.word_below(view, band).is_none());
        let verdict = self.rows.network.sheets[band.sheet].verdict;
        let verdict = verdict.filter(|_| band.is_first && !self.stack.has_headings);
        let verdict = verdict.map(|it| self.words.rows.sides[usize::from(it.is_majority)]);
        let disk = row.has_slow_disk.then_some(self.words.rows.slow_disk);
        let clock = row.has_wrong_clock.then_some(self.words.rows.wrong_clock);
        alarm.or(role).or(verdict).or(disk).or(clock).map(String::from)
    }

    /// Draws the request as one chip, from the prompt to its answer.
    fn request(&self, scene: &mut Scene, request: &Request, band: Band, place: Rect) {
        let circle = self.circle(band);
        let start = self.prompt.filter(|_| request.client == TERMINAL);
        let start = start.unwrap_or(Point { x: 0, y: circle.y() });
        let way = |to| thread(start, circle, to);
        let thread = way(Point { x: circle.left, y: circle.y() });
        let is_answered = matches!(request.progress, Progress::Returning(..) | Progress::Ended(_));
        let is_failed = matches!(request.progress, Progress::Ended(Answer::Failed { .. }));
        let shape = if is_answered && !is_failed {
            Shape::Arrow(thread.reversed())
        } else {
            Shape::Curve(thread)
        };
        let thread = Thing::new(What::Thread.shared(), Rect::default(), shape, Style::Line);
        scene.add(thread.hue(Hue::You).beat(Beat::Request).changes(if is_answered {
            Beat::Answer
        } else {
            Beat::Room
        }));
        let route = way(Point { x: place.x(), y: place.y() });
        let flight =
            |route, trip: &Trip| Flight { way: Way::Route(route), sent: trip.sent, due: trip.due };
        let id = What::Request(request.began).shared();
        let asking = |style| {
            let chip = Thing::new(id.clone(), place, Shape::Box(8), style).hue(Hue::You);
            lines(chip, &request.label, Tone::Hue)
        };
        let chip = match &request.progress {
            Progress::Sent(trip) => {
                asking(Style::Outlined).flying(flight(route, trip), self.rows.now)
            }
            Progress::Waiting(_) => asking(Style::Dashed).origin(Origin::Along(route)),
            Progress::Returning(trip, answer) if self.rows.script.is_none() => {
                let copy = self.answer(What::Message(trip.packet).shared(), place, answer);
                scene.add(
                    copy.flying(flight(route.reversed(), trip), self.rows.now).beat(Beat::Answer),
                );
                self.answer(id, place, answer)
            }
            Progress::Returning(_, answer) | Progress::Ended(answer) => {
                self.answer(id, place, answer)
            }
        };
        // an answer that you didn't see being asked still comes after its causes
        let chip = chip.beat(if is_answered { Beat::Answer } else { Beat::Request });
        scene.add(chip.control(Control::Button(self.words.stage.see_inside(request.member))));
    }

    fn answer(&self, id: Id, place: Rect, answer: &Answer) -> Thing {
        let text = &self.words.rows;
        let chip = Thing::new(id, place, Shape::Box(8), Style::Solid).hue(Hue::You);
        match answer {
            Answer::Ok => chip.caption(0, "OK", Font::BoldData, Tone::Inverse),
            Answer::Failure => chip.caption(0, "FAILURE", Font::BoldData, Tone::Inverse),
            Answer::Found { result: value @ ReadResult::Value(_), .. } => {
                let value = head(&text.found(value), place.width() - 4);
                chip.caption(0, &value, Font::BoldData, Tone::Inverse)
            }
            Answer::Found { result, .. } => {
                chip.caption(0, &text.found(result), Font::Word, Tone::Inverse)
            }
            Answer::Failed { is_timeout, .. } => {
                let word = if *is_timeout { text.timed_out } else { text.failed };
                Thing { style: Style::Outlined, ..chip }.hue(Hue::Alarm).caption(
                    0,
                    word,
                    Font::Word,
                    Tone::Hue,
                )
            }
        }
    }

    /// Says what the request waits for, or what its answer doesn't tell.
    fn status(&self, scene: &mut Scene, request: &Request, line: Option<Rect>) {
        let text = &self.words.rows;
        let is_at_flag = self
            .rows
            .script
            .as_ref()
            .is_some_and(|it| matches!(it.step.kind, Kind::IndexKnown | Kind::CaughtUp));
        let is_past_flag = self.rows.script.as_ref().is_some_and(|it| it.has_passed(Kind::Lookup));
        let passed = self.rows.focus.index.filter(|_| is_at_flag);
        let new_id = request
            .id
            .filter(|_| self.rows.script.as_ref().is_some_and(|it| it.step.kind == Kind::Arrives));
        let status: String = match &request.progress {
            Progress::Sent(_) => return,
            Progress::Waiting(_) if let Some(wait) = tally::wait(self.words, request) => wait,
            Progress::Waiting(Wait::Step(_)) if let Some(index) = passed => text.is_applied(index),
            Progress::Waiting(_) if let Some(revision) = request.reads_at => {
                text.at_revision(revision)
            }
            Progress::Waiting(Wait::Step(Answer::Found { .. })) if is_past_flag => return,
            Progress::Waiting(_) if let Some(id) = new_id => {
                text.waits_as(&format!("{:04x}", id & 0xffff))
            }
            Progress::Waiting(_) => self.words.map.waiting.into(),
            Progress::Returning(_, answer) | Progress::Ended(answer) => match answer {
                Answer::Found { is_old: true, .. } if request.is_serializable => {
                    text.old_serializable.into()
                }
                Answer::Found { .. } if request.is_serializable => text.serializable.into(),
                Answer::Found { is_old: true, .. } => text.old_answer.into(),
                Answer::Failed { fate: Some(Fate::UnderWay | Fate::Open { .. }), .. } => {
                    text.may_commit.into()
                }
                Answer::Failed { fate: Some(Fate::Committed { .. }), .. } => text.did_commit.into(),
                Answer::Failed { fate: Some(Fate::Doomed { .. } | Fate::Lost { .. }), .. } => {
                    text.will_not_commit.into()
                }
                Answer::Ok | Answer::Failure | Answer::Found { .. } | Answer::Failed { .. } => {
                    return;
                }
            },
        };
        let Some(line) = line.filter(|line| Font::Word.width(&status) <= line.width()) else {
            return;
        };
        let at = Point { x: line.left, y: line.y() };
        let id = What::Status(request.began).shared();
        let status = Thing::text(id, at, Anchor::Start, &status, Font::Word, Tone::Ink);
        scene.add(status.beat(Beat::Answer));
    }
}

/// Returns the way from the prompt to a point at a member's circle, or behind it.
pub(super) fn thread(start: Point, circle: Rect, to: Point) -> Route {
    let x = (start.x + circle.left) / 2;
    Route { from: start, controls: [Point { x, ..start }, Point { x, ..to }], to }
}
