//! The cards of the requests and of Raft's log.

mod captions;
pub(super) mod closeup;
mod node;
pub mod table;

use super::{
    Drawing,
    hints::{FOLD_WIDTH, INTERNAL_WIDTH},
    layout::{CardFrames, Detail, Heights},
};
use account::{
    cluster::tally::Topic,
    request::{Progress, Request, Trip},
};
use figures::{
    options::Half,
    read::{Blank, staging::CardId},
    scene::{
        Anchor, Axis, Beat, CubicBezier, Element, Flight, MotionPath, Origin, Point, Rect, Ring,
        Scale, Scene, Theme,
    },
    widgets::{
        Faces, Log, TallyBox,
        message::{Cargo, dot},
    },
};

/// The columns that the shortest log needs.
const FOLD_AND_ENTRY: usize = 2;

pub(super) fn requests_heights(theme: &Theme) -> Heights {
    Heights { compact: theme.chip_pitch(), usual: theme.tile_height }
}

pub(super) fn log_heights(theme: &Theme) -> Heights {
    let compact = theme.axis_height() + theme.tile_height + theme.padding;
    Heights { compact, usual: tally_heights(theme)[0] + compact + theme.line_height }
}

/// Returns the room for a tally of two lines, and for one of a single line.
fn tally_heights(theme: &Theme) -> [i32; 2] {
    [theme.tile_height + theme.gap, theme.button_height].map(|height| height + theme.padding)
}

impl Drawing<'_> {
    pub(super) fn request_facts(&self) -> Vec<String> {
        let text = &self.painter.words.inside;
        match self.rows.waiting_at(self.row) {
            0 => vec![text.none_waiting.into()],
            count => vec![text.requests_waiting(count)],
        }
    }

    pub(super) fn log_facts(&self) -> Result<Vec<String>, Blank> {
        let text = &self.painter.words.inside;
        let log = self.row.log.as_ref().map_err(|blank| *blank)?;
        Ok([text.committed_to(log.committed)]
            .into_iter()
            .chain(log.applied.map(|it| text.applied_to(it)))
            .collect())
    }

    pub(super) fn requests(&self, scene: &mut Scene, frames: &CardFrames) {
        let here = self.rows.requests().filter(|it| {
            it.member == self.inside.member
                && (it.has_arrived || matches!(it.progress, Progress::Sent(_)))
        });
        let mut requests: Vec<_> = here.collect();
        let is_summary = frames.detail == Detail::Summary;
        if requests.is_empty() && !is_summary {
            return self.purpose(scene, CardId::Requests, frames.body);
        }

        let mut line = frames.body.with_height(frames.body.height().min(self.theme.request_height));
        if is_summary {
            requests.truncate(1);
            line = line.translate(Point { x: 0, y: frames.body.top - line.top });
            if line.height() < self.theme.chip_height {
                line = self.summary_frame(frames);
            }
        }

        let width = line.width() / requests.len().max(1) as i32;
        for request in requests {
            let frame = self.painter.in_column(line.take_left(width));
            let mut card = self.painter.request(request, self.rows.script.as_ref(), frame);
            if frame.intersects(frames.title) {
                card.rect = frame.align(card.rect.width(), frame.height(), Anchor::End);
            }
            let start = self.hints.origin_of(request, line.center_y());
            self.deliver(scene, request, card, start);
        }
    }

    /// Adds a request that comes from its client at `start`, and the answer that goes back there.
    fn deliver(&self, scene: &mut Scene, request: &Request, card: Element, start: Point) {
        // it sets out beside the client's card, and not on top of it
        let (rows, start) = (self.rows, Point { x: start.x + card.rect.width() / 2, ..start });
        let route = CubicBezier::via_x(start, start.x.max(0), card.rect.center());
        let flight = |way, trip: &Trip| Flight {
            way: MotionPath::CubicBezier(way),
            sent: trip.sent,
            due: trip.due,
        };

        match &request.progress {
            Progress::Sent(trip) => return scene.add(card.flying(flight(route, trip), rows.now)),
            Progress::Waiting(_) => return scene.add(card.origin(Origin::Along(route))),
            Progress::Returning(trip, _) if rows.holds_back(trip.sent) => {}
            Progress::Returning(trip, answer) if rows.narration.is_slow => {
                let text = self.theme.fit([self.painter.answer(answer)], card.rect.width());
                let cargo = Cargo { text, is_answer: true, heading: Point { x: -1, y: 0 } };
                let message = cargo.element(&self.painter, Ring::Packet(trip.packet).shared(), 0);
                let half = message.rect.width() / 2;
                let way = CubicBezier::straight(
                    Point { x: card.rect.left - half, y: card.rect.center_y() },
                    Point { x: half, ..start },
                );
                scene.add(message.hue(card.hue).flying(flight(way, trip), rows.now));
            }
            Progress::Returning(trip, _) if rows.script.is_none() => {
                let message = dot(&self.painter, Ring::Packet(trip.packet).shared()).hue(card.hue);
                scene.add(
                    message.flying(flight(route.reversed(), trip), rows.now).beat(Beat::Answer),
                );
            }
            Progress::Returning(..) | Progress::Ended(_) => {}
        }
        scene.add(card);
    }

    /// Draws the log. With room, it has its tally above it and captions below it.
    pub(super) fn log(&self, scene: &mut Scene, body: Rect) {
        let (painter, theme) = (&self.painter, &self.theme);
        let scale = self.index_scale(body);
        let axis = theme.axis_height();
        let least = log_heights(theme).compact;
        // a story only needs the tally while its entry is on its way
        let is_wanted = !self.cues.has_one_subject
            || self.layout.subjects.iter().all(|it| it.half() == Half::Log);
        let tally_height = tally_heights(theme)
            .into_iter()
            .find(|it| !self.layout.needs.shows_segments && least + it <= body.height())
            .unwrap_or(0);

        let mut block =
            body.with_height(body.height().min(least + tally_height + theme.line_height));
        if tally_height > 0 {
            let line = block.take_top(tally_height - theme.padding);
            if is_wanted {
                self.above_log(scene, scale, line);
            }
            block.take_top(theme.padding);
        }
        self.axis(scene, Axis::Index, scale, block.take_top(axis));

        let entries = block.take_top(theme.tile_height);
        Log { rows: self.rows, row: self.row, scale, faces: Faces::Keys }
            .draw(painter, scene, entries);
        self.applied_mark(scene, scale, entries);
        self.vacant_columns(scene, CardId::Log, scale, scale.columns.len(), entries);

        block.take_top(theme.padding);
        if block.height() < theme.line_height {
            return;
        }
        if self.row.log.as_ref().is_ok_and(|log| log.last == log.setup_end) {
            self.purpose(scene, CardId::Log, block.translate(Point { x: 0, y: theme.gap }));
        } else {
            self.log_captions(scene, scale, block);
        }
    }

    /// The log and the WAL have the same columns.
    pub(super) fn index_scale(&self, body: Rect) -> Scale<'_> {
        let (used, most) = (self.rows.indexes.len(), self.layout.capacity.indexes);
        // a story's entry stands at the end, where the arrow to the store begins
        let capacity = if self.layout.needs.is_bare {
            most.max(used)
        } else if self.cues.has_one_subject {
            used.max(FOLD_AND_ENTRY)
        } else {
            self.hints.reserved(used, most)
        };
        let fold_width = if capacity < most { body.width() } else { self.theme.px(FOLD_WIDTH) };
        Scale::new(&self.rows.indexes, capacity, body)
            .with_fold_width(fold_width)
            .with_internal_width(
                self.theme.px(INTERNAL_WIDTH),
                self.hints.options.has_subject && !self.layout.needs.is_bare,
            )
    }

    fn above_log(&self, scene: &mut Scene, scale: Scale, line: Rect) {
        let flag = self.rows.request.as_ref().and_then(|request| request.flag);
        if let Some(tally) = &self.row.tally {
            let is_write = matches!(tally.topic, Topic::OnDisk | Topic::Confirmed);
            let index = if is_write { self.rows.focus.index } else { None };
            let entry_x =
                index.and_then(|index| scale.around(index as i64, line)).map(Rect::center_x);
            self.painter.tally(
                scene,
                TallyBox { entry_x, ..TallyBox::new(tally, self.row.member.term) },
                line,
                Anchor::Start,
            );
        } else if let Some(flag) = flag.filter(|flag| flag.member == self.inside.member) {
            let mut cloth = self.painter.flag(flag, line);
            let right = scale.start_of(flag.index as i64 + 1);
            cloth.rect = cloth
                .rect
                .translate(Point { x: right - line.right, y: line.bottom - cloth.rect.bottom })
                .clamp_x(line);
            scene.add(cloth);
        }
    }
}
