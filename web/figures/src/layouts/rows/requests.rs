//! The line above a log: the requests that a member has got, and what it's counting.

use super::{Drawing, layout::RowFrames};
use crate::{
    layouts::FormFactor,
    read::{
        Row,
        request::{Progress, Request, Wait},
    },
    scene::{Anchor, Beat, Element, ElementKind, Point, Rect, Scene, Style},
    widgets::{Painter, TallyBox},
};
use account::cluster::tally::Topic;
use engine::{
    base::stable_sort::Order,
    lab::{insight::story::Kind, script::TERMINAL},
};

const MAX_ITEMS: usize = 2;

/// One box in the line.
#[derive(Clone, Copy)]
enum Item<'a> {
    Request(&'a Request),
    Tally(TallyBox<'a>),
}

impl Item<'_> {
    fn has_request(&self) -> bool {
        matches!(self, Item::Request(_) | Item::Tally(TallyBox { request: Some(_), .. }))
    }

    /// Returns where it wants to stand. Most boxes don't care, and go to the left.
    fn entry_x(&self) -> Option<i32> {
        if let Item::Tally(boxed) = self { boxed.entry_x } else { None }
    }
}

impl<'a> Drawing<'a> {
    pub(super) fn requests(&self, scene: &mut Scene, row: &'a Row, frames: &RowFrames) {
        // a watch has no card, but its messages take the cable too
        let yours =
            self.rows.request.as_ref().filter(|it| it.client == TERMINAL).map(|it| it.member);
        if yours.or(self.rows.narration.asked()) == Some(frames.member)
            && let Some(prompt) = self.hints.prompt
        {
            scene.add(
                Element::cable(
                    ElementKind::Thread.shared(),
                    prompt,
                    frames.circle.left_center(),
                    Style::Line,
                )
                .beat(Beat::Request),
            );
        }

        let Some(line) = frames.requests else { return };
        let left = self.columns.member.right + self.theme.padding;
        let mut line = Rect { left, ..self.painter.in_column(line.with_x_of(self.columns.log)) };
        let mut items = self.items(row);
        items.order_by_key(|item| !item.has_request());
        items.truncate(MAX_ITEMS);

        // boxes of one line are long, and a single key leaves room above it
        let has_room = self.columns.form_factor == FormFactor::Wide && self.rows.keys.len() <= 1;
        if let [request @ Item::Request(_), Item::Tally(_)] = items[..]
            && has_room
            && !self.painter.holds_two_lines(line)
        {
            self.item(scene, request, line.with_x_of(self.columns.store));
            items.remove(0);
        } else if has_room && items.len() > 1 && !self.painter.holds_two_lines(line) {
            line.right = self.columns.store.right;
        }
        items.order_by_key(Item::entry_x);

        // the first box leaves the second one what it needs, up to half of the line
        let width = |item, frame| self.item(&mut Scene::default(), item, frame).width();
        let half = Rect { left: line.center_x(), ..line };
        let reserved = items.get(1).map_or(0, |item| width(*item, half) + self.theme.padding);
        let Some(&first) = items.first() else { return };
        let mut frame = Rect { right: line.right - reserved, ..line };

        // it begins above the log, unless it needs the gutter too
        frame.left = (frame.right - width(first, frame))
            .min(self.painter.in_column(self.columns.log).left)
            .max(left);
        line.left = self.item(scene, first, frame).right + self.theme.padding;
        if let Some(&second) = items.get(1) {
            self.item(scene, second, line);
        }
    }

    fn items(&self, row: &'a Row) -> Vec<Item<'a>> {
        let member = row.member.id;
        let second = self.rows.second_request.as_ref();
        let second_tally = second.and_then(|it| it.tally.as_ref()).filter(|it| it.member == member);

        let mut items = Vec::new();
        for (request, tally, is_second) in
            [(self.rows.request.as_ref(), row.tally.as_ref(), false), (second, second_tally, true)]
        {
            let mut here = request.filter(|request| request.member == member);
            let boxed = tally.map(|tally| {
                let is_write = matches!(tally.topic, Topic::OnDisk | Topic::Confirmed);
                let index = if is_write {
                    request.map_or(self.rows.focus.index, |it| it.index)
                } else {
                    None
                };
                let column =
                    index.and_then(|index| self.indexes?.around(index as i64, Rect::default()));
                let waits_for_it =
                    |it: &mut &Request| it.is_waiting() && it.tally.as_ref() == Some(tally);
                TallyBox {
                    request: here.take_if(waits_for_it),
                    is_second,
                    entry_x: column.map(Rect::center_x),
                    ..TallyBox::new(tally, row.member.term)
                }
            });
            items.extend(here.map(Item::Request));
            // a pre-vote is tried again and again, so dots in the gutter are enough unless a step tells it
            let is_told = self.rows.narration.step.is_some();
            items.extend(
                boxed.filter(|it| is_told || it.tally.topic != Topic::PreVotes).map(Item::Tally),
            );
        }
        items
    }

    /// Draws a box and returns its place.
    fn item(&self, scene: &mut Scene, item: Item, frame: Rect) -> Rect {
        let is_subject = self.columns.form_factor == FormFactor::Wide
            && matches!(
                self.rows.step(),
                Some(Kind::Heartbeats | Kind::Confirmed | Kind::Committed)
            );
        match item {
            Item::Tally(boxed) if is_subject && self.painter.holds_two_lines(frame) => {
                let painter = Painter { theme: self.theme.enlarged(), ..self.painter };
                painter.tally(
                    scene,
                    boxed,
                    Rect { top: frame.top - self.theme.padding, ..frame },
                    Anchor::Start,
                )
            }
            Item::Tally(boxed) => self.painter.tally(scene, boxed, frame, Anchor::Start),
            Item::Request(request) => {
                let Some(request) = &self.hints.as_told(self.rows, request) else {
                    return Rect { right: frame.left, ..frame };
                };
                let mut card = self.painter.request(request, self.rows.script.as_ref(), frame);
                // a read that waits for its index stands against the flag's pole
                if let (Progress::Waiting(Wait::Apply(index)), Some(scale)) =
                    (&request.progress, self.indexes)
                {
                    let to_pole =
                        scale.start_of(*index as i64 + 1) - self.theme.stroke - card.rect.right;
                    card.rect = card.rect.translate(Point { x: to_pole, y: 0 }).clamp_x(frame);
                }
                let rect = card.rect;

                self.painter.deliver(
                    scene,
                    self.rows,
                    request,
                    card,
                    // on its way along the cable, it would cover the members that it passes
                    if self.rows.narration.is_slow {
                        Point { x: 0, y: rect.center_y() }
                    } else {
                        self.hints.origin_of(request, rect.center_y())
                    },
                );
                rect
            }
        }
    }
}
