//! A tally: one socket for each voter that a write, a read or an election needs.
//!
//! ```text
//! put pet fox  on disk
//! (n3)(n1)( )  needs 1 more
//! ```

use super::{Painter, wording::verb};
use crate::{
    read::entry::label::Label,
    scene::{
        Anchor, Beat, Element, ElementKind, Hue, Id, Origin, Point, Rect, Scene, Shape, Style, Text,
    },
};
use account::{
    cluster::tally::{Tally, Topic},
    request::Request,
};
use engine::base::Term;

#[derive(Clone, Copy)]
pub struct TallyBox<'a> {
    pub tally: &'a Tally,
    /// The term of the member that counts.
    pub term: Term,
    /// The request that it counts for at the same member, which shares its box.
    pub request: Option<&'a Request>,
    /// It belongs to the second request, whose topic may be that of the first.
    pub is_second: bool,
    /// The middle of the entry that it's about. The box stands above that, and points at it.
    pub entry_x: Option<i32>,
    /// What it's for, if it has no request.
    pub title: Option<&'a Text>,
    pub style: Style,
    /// It takes the whole width of its frame, and not just what it needs.
    pub is_stretched: bool,
}

impl<'a> TallyBox<'a> {
    pub fn new(tally: &'a Tally, term: Term) -> TallyBox<'a> {
        // a read has no entry to point at, so it looks like the request that it is
        let style = if tally.topic == Topic::StillLeader { Style::Outlined } else { Style::Soft };
        TallyBox {
            tally,
            term,
            request: None,
            is_second: false,
            entry_x: None,
            title: None,
            style,
            is_stretched: false,
        }
    }

    fn id(&self, kind: ElementKind) -> Id {
        let kind = if self.is_second { ElementKind::Second(Box::new(kind)) } else { kind };
        kind.of(self.tally.member)
    }

    fn is_election(&self) -> bool {
        matches!(self.tally.topic, Topic::Votes | Topic::PreVotes)
    }

    fn hue(&self) -> Hue {
        if self.is_election() { Hue::Term(self.term) } else { Hue::You }
    }

    /// Returns when the box opens, when it fills, and when it says the outcome.
    fn beats(&self) -> [Beat; 3] {
        if self.is_election() {
            [Beat::Campaign, Beat::Vote, Beat::Win]
        } else {
            [Beat::Append, Beat::Acknowledge, Beat::Count]
        }
    }
}

/// What a tally has room for.
struct Contents {
    title: Text,
    topic: Text,
    /// From one socket to the next.
    pitch: i32,
    outcome: Text,
}

impl Painter<'_> {
    /// Draws a tally within a frame, in two lines if that's high enough, and returns its place.
    pub fn tally(&self, scene: &mut Scene, boxed: TallyBox, frame: Rect, anchor: Anchor) -> Rect {
        let theme = &self.theme;
        let tally = boxed.tally;
        let has_two_lines = self.holds_two_lines(frame);
        let padding = self.tally_padding(frame);
        let Contents { title, topic, pitch, outcome } =
            self.contents(boxed, frame.shrink_x(padding));

        let heading_width = self.spaced(&title) + self.spaced(&topic);
        let sockets_width = pitch * tally.needed as i32;
        let count_width = sockets_width + self.spaced(&outcome);
        let width = if has_two_lines {
            heading_width.max(count_width)
        } else {
            heading_width + count_width
        };
        let mut rect = if boxed.is_stretched {
            frame
        } else {
            frame.align(width + 2 * padding, frame.height(), anchor)
        };
        let mut shape = Shape::Box(theme.padding);
        if let Some(x) = boxed.entry_x {
            rect = rect.translate(Point { x: x - rect.center_x(), y: 0 }).clamp_x(frame);
            if rect.shrink_x(theme.line_height).contains(Point { x, y: rect.center_y() }) {
                shape = Shape::Callout { radius: theme.padding, tip_x: x - rect.center_x() };
            }
        }

        let mut count = rect.shrink_x(padding);
        let mut heading = if has_two_lines {
            count = count.with_height(
                (theme.line_height + theme.gap + pitch.max(theme.line_height)).min(rect.height()),
            );
            count.take_top(theme.line_height + theme.stroke)
        } else {
            count.take_left(heading_width)
        };
        if let Some(request) = boxed.request {
            let place = heading.take_left(self.spaced(&title));
            let label = theme.label(
                ElementKind::Request(request.began).shared(),
                &title,
                place,
                Anchor::Start,
            );
            scene.add(self.with_state(label, request));
        }
        self.sockets(scene, boxed, count.take_left(sockets_width));
        count.take_left(theme.gap);

        let [opens, _, counts] = boxed.beats();
        let mut ground =
            Element::new(boxed.id(ElementKind::Tally(tally.topic)), rect, shape, boxed.style);
        let topic = if boxed.request.is_some() { topic } else { title + topic };
        ground = theme.write(ground, &topic, heading, Anchor::Start);
        ground = theme.write(ground, &outcome, count, Anchor::Start);
        let aliases = [
            self.words.rows.topic(tally.topic).into(),
            format!("{} of {}", tally.yes.len(), tally.needed),
        ];
        scene.add(ground.hue(boxed.hue()).aliases(aliases).beat(opens).changes(counts));
        rect
    }

    fn tally_padding(&self, frame: Rect) -> i32 {
        let theme = &self.theme;
        if frame.height() > theme.request_height {
            theme.margin
        } else if frame.height() >= theme.button_height {
            theme.padding
        } else {
            theme.gap
        }
    }

    /// With less room, the voters' names go first, then the topic, and then the outcome.
    fn contents(&self, boxed: TallyBox, frame: Rect) -> Contents {
        let (theme, text) = (&self.theme, &self.words.rows);
        let needed = boxed.tally.needed as i32;
        let topic = Text::note(text.topic(boxed.tally.topic));
        let outcome = Text::words(text.outcome(boxed.tally));
        let title = |width: i32| match boxed.request {
            Some(request) => {
                let answer = request
                    .given_answer()
                    .map(|it| Text::literal(format!("→ {} ", text.answer(it))).bold())
                    .filter(|it| self.spaced(it) <= width)
                    .unwrap_or_default();
                self.request_title(request, width - self.spaced(&answer) - theme.gap) + answer
            }
            None => theme.fit(boxed.title.cloned(), width - theme.gap),
        };

        let has_two_lines = self.holds_two_lines(frame);
        let heading = if has_two_lines {
            0
        } else {
            self.spaced(&title(frame.width())) + self.spaced(&topic)
        };
        let is_roomy = frame.height() > theme.request_height;
        let named = theme.chip_height + theme.stroke + if is_roomy { theme.gap } else { 0 };
        // full sockets say that it's a majority, so a sign will do
        let sign = (has_two_lines && boxed.tally.is_full()).then(|| Text::literal("✓"));
        let shortest =
            self.spaced(sign.as_ref().unwrap_or(&outcome)) + theme.gap * i32::from(sign.is_some());
        let has_names = heading + named * needed + shortest <= frame.width()
            && frame.height() >= named + if has_two_lines { theme.line_height } else { 0 };
        let pitch =
            if has_names { named } else { (theme.dot + theme.stroke).min(frame.width() / needed) };

        let mut rest = frame.width() - pitch * needed;
        let verb = boxed
            .request
            .map(|it| self.spaced(&Text::literal(verb(&Label::of_request(&it.asked))).bold()));
        let reserved = if has_two_lines { 0 } else { verb.unwrap_or(0) };
        let outcome = theme.fit([outcome].into_iter().chain(sign), rest - reserved - theme.gap);
        rest = if has_two_lines { frame.width() } else { rest - self.spaced(&outcome) };
        let title = title(rest);
        // it goes without saying what a candidate counts
        let is_obvious = boxed.is_election() && !title.is_empty();
        let topic = if is_obvious {
            Text::default()
        } else {
            theme.fit([topic], rest - self.spaced(&title) - theme.gap)
        };
        Contents { title, topic, pitch, outcome }
    }

    fn sockets(&self, scene: &mut Scene, boxed: TallyBox, mut line: Rect) {
        let theme = &self.theme;
        let Tally { topic, needed, ref yes, .. } = *boxed.tally;
        let [opens, fills, _] = boxed.beats();
        let pitch = line.width() / needed as i32;
        for position in 0..needed {
            let rect = Rect::square(
                line.take_left(pitch).center(),
                (pitch - theme.stroke).min(theme.button_height),
            );
            scene.add(
                Element::new(
                    boxed.id(ElementKind::Socket(topic, position)),
                    rect,
                    Shape::Round,
                    Style::Plain,
                )
                .beat(opens),
            );

            if let Some(&voter) = yes.get(position) {
                let name = theme.fit([Text::literal(voter).bold()], rect.width());
                let vote = theme.tile(
                    boxed.id(ElementKind::Yes(topic, voter)),
                    &[name],
                    Style::Solid,
                    rect,
                );
                scene.add(
                    vote.shape(Shape::Round)
                        .hue(boxed.hue())
                        .origin(Origin::Copy(ElementKind::Member.of(voter)))
                        .beat(fills),
                );
            }
        }
    }

    /// Returns the width of a text with the gap to its neighbour.
    fn spaced(&self, text: &Text) -> i32 {
        if text.is_empty() { 0 } else { self.theme.width(text) + self.theme.gap }
    }
}
