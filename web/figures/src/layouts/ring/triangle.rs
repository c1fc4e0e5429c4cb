//! The ring of up to three large members, each with the end of its log.
//! It has no stores and no sheets, and everything has a fixed place, so only messages move.
//!
//! ```text
//!                     (n1)[ dog fox ]
//!                     /  \
//!  [ dog ┆   ┆ ](n3)─(no)─(n2)[ dog fox ]
//!   pre-votes (n3)( )
//! ```

use super::{
    Drawing, Measures,
    layout::{CardFrame, Layout, last_elected},
    log::LogColumns,
    seating::{Outward, Seat, SheetFrame},
    space::Room,
};
use crate::{
    handles::HandleBuilder,
    layouts::LayoutHints,
    omitted::Omitted,
    read::{
        Row, Rows,
        intent::{Phrase, refusals},
        narration::Remark,
    },
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Em, Hue, Layer, Point, PointF, Polyline, Rect,
        Ring, Scale, Scene, Shape, Style, Text, Theme, Tone,
    },
    widgets::{Bubble, ClientFigure, ClientFrames, Painter, TallyBox, detail_id, message::Cargo},
};
use account::cluster::{frame::Role, message::Class, tally::Topic};
use engine::{
    base::{ClientId, Index, MachineId},
    lab::script::TERMINAL,
    sim::Peer,
};

const MAX_MEMBERS: usize = 3;
/// A card has room for so many entries.
const TILES: usize = 3;
/// On a narrower stage, the lower cards stand below their circles.
const BESIDE_WIDTH: Em = Em(50.0);
/// How far along its link a no comes to rest, from the candidate.
const REFUSAL_AT: f64 = 0.45;

/// The measures for one kind of stage.
struct Sizes {
    height: Em,
    /// From the top to the middle of the upper circle, and to that of the lower ones.
    upper: Em,
    lower: Em,
    radius: Em,
    tile: Em,
    /// The height of a tally.
    note: Em,
}

const WIDE: Sizes = Sizes {
    height: Em(22.6),
    upper: Em(4.3),
    lower: Em(16.2),
    radius: Em(2.1),
    tile: Em(3.7),
    note: Em(2.8),
};
const NARROW: Sizes = Sizes {
    height: Em(27.0),
    upper: Em(6.2),
    lower: Em(15.6),
    radius: Em(1.75),
    tile: Em(3.2),
    note: Em(3.7),
};

fn is_narrow(theme: &Theme, width: i32) -> bool {
    width < theme.px(BESIDE_WIDTH)
}

fn sizes(theme: &Theme, width: i32) -> &'static Sizes {
    if is_narrow(theme, width) { &NARROW } else { &WIDE }
}

/// Returns true if a figure's ring of so many members is a triangle.
pub fn is_triangle(omitted: Omitted, members: usize) -> bool {
    omitted.store && members <= MAX_MEMBERS
}

pub fn triangle_height(theme: &Theme, width: i32) -> i32 {
    theme.px(sizes(theme, width).height)
}

impl Layout {
    pub fn triangle(
        painter: &Painter,
        rows: &Rows,
        hints: &LayoutHints,
        _: &Measures,
        has_cards: bool,
    ) -> Layout {
        let (theme, width) = (&hints.theme, hints.stage.width());
        let (sizes, is_narrow) = (sizes(theme, width), is_narrow(theme, width));
        let stage = hints.stage.with_height(theme.px(sizes.height));
        let (radius, tile) = (theme.px(sizes.radius), theme.px(sizes.tile));
        let outer_radius = radius + theme.padding;
        let log = Rect::from_size(TILES as i32 * (tile + theme.gap), tile);
        let inset = if is_narrow { theme.gap } else { theme.padding };
        let card = log.expand(inset).shrink_x(theme.gap / 2);

        // from the middle of a circle to that of the card beside it
        let beside = outer_radius + theme.stroke + card.width() / 2;
        let reach = if is_narrow { 2 * radius } else { beside + card.width() / 2 + theme.gap };
        let spread = width / 2 - reach;
        let apex = stage.center_x().min(width - beside - card.width() / 2 - theme.stroke);
        let [upper, lower] = [sizes.upper, sizes.lower].map(|it| stage.top + theme.px(it));
        let corners = [
            (apex, upper, Outward::Right),
            (stage.center_x() + spread, lower, Outward::Right),
            (stage.center_x() - spread, lower, Outward::Left),
        ];

        let members = rows.rows.iter().filter(|row| row.member.has_seat()).map(|it| it.member.id);
        let seats = Vec::from_iter(members.zip(corners).map(|(member, (x, y, outward))| Seat {
            member,
            center: Point { x, y },
            outward,
            sheet: 0,
            pitch: lower - upper,
        }));
        let cards = seats.iter().filter(|_| has_cards).map(|seat| {
            let Point { x, y } = seat.center;
            let (x, y) = match seat.outward {
                _ if is_narrow && y == lower => {
                    let half = stage.column(usize::from(seat.outward == Outward::Right), 2);
                    (half.center_x(), y + outer_radius + theme.gap + card.height() / 2)
                }
                Outward::Left => (x - beside, y),
                Outward::Right => (x + beside, y),
            };
            let [rect, log] = [card, log].map(|it| Rect::around(x, y, it.width(), it.height()));
            (seat.member, CardFrame { sheet: 0, rect, body: rect, log, drum: Rect::default() })
        });
        let cards = cards.collect();

        // a cut only marks its links, so all members share one side
        let members = Vec::from_iter(seats.iter().map(|seat| seat.member));
        let (hub, half) = (last_elected(rows, &members), Outward::Right);
        let sheets = vec![SheetFrame { number: 0, members, rect: stage, bounds: stage, half, hub }];
        let columns = LogColumns::last(painter.theme, rows, Rect::from_size(tile, tile), TILES);
        let (stores, dock, you) = (Vec::new(), None, None);
        Layout { sheets, seats, radius, outer_radius, cards, columns, stores, dock, you }
    }
}

impl Drawing<'_> {
    pub(super) fn triangle(
        &self,
        scene: &mut Scene,
        space: &mut Room,
        handles: Option<&mut HandleBuilder>,
    ) {
        self.acting_client(scene);
        self.losses(scene, space);
        for (row, seat) in self.seated_rows() {
            self.card(scene, row, seat);
            self.column_marks(scene, seat);
            self.circle(scene, space, row, seat);
            self.note(scene, space, row, seat);
        }
        for (row, seat) in self.seated_rows() {
            self.dropped(scene, space, row, seat);
        }
        self.qualities(scene);
        if let Some(handles) = handles {
            self.handles(scene, handles, &[]);
        }
        self.messages(scene);
        self.links(scene);
        self.arrived_refusals(scene);
        if self.rows.omitted.terms {
            scene.recolor_terms(|_| Omitted::ANY_TERM);
        }
    }

    /// Draws the first client that does something in this section, in the corner that the cards leave.
    fn acting_client(&self, scene: &mut Scene) {
        let mut clients = self.rows.clients.iter();
        let client = clients.find(|it| it.acts || it.request.is_some());
        let Some((client, apex)) = client.zip(self.layout.seats.first()) else { return };
        let mut frame = Rect { right: self.layout.disc(apex).left, ..self.layout.sheets[0].rect };
        let painter = Painter { theme: self.theme.heading(), ..self.painter };
        let frames = ClientFrames::tall(
            &self.theme,
            frame.take_top(self.theme.px(ClientFrames::TALL_HEIGHT)),
        );
        frames.draw(&painter, scene, Bubble { rows: self.rows, client });

        if let Some(wire) = client.member.and_then(|it| self.client_wire(scene, client.id, it)) {
            let wire = Element::path(ElementKind::Thread.shared(), wire.path(), Style::Faint);
            scene.add(wire.hue(ClientFigure::of(client).hue()));
        }
    }

    /// Returns the way from a client to a member, if both are drawn.
    pub(super) fn client_wire(
        &self,
        scene: &Scene,
        client: ClientId,
        member: MachineId,
    ) -> Option<Polyline> {
        let id = if client == TERMINAL { Ring::You } else { Ring::Client(client) };
        let (rect, seat) = (scene.find(&id.shared())?.rect, self.seat(member)?);
        let center = PointF::from(rect.center()).offset(0.0, f64::from(-self.theme.padding));
        let start = rect.exit(center, seat.center.into());
        Some(Polyline::straight(start, self.rim(seat, start)))
    }

    /// Numbers the columns of the upper card, and outlines an entry because of which a vote is refused.
    fn column_marks(&self, scene: &mut Scene, seat: &Seat) {
        let (rows, member) = (self.rows, seat.member);
        let Some(card) = self.layout.cards.get(&member).filter(|_| !rows.omitted.log) else {
            return;
        };
        let edges = self.edges(card);
        let scale = Scale::new(&rows.indexes, 1, card.log).with_edges(&edges);

        for (position, column) in rows.indexes.iter().enumerate() {
            let (index, rect) =
                (column.to as Index, self.painter.in_column(scale.column(position, card.log)));
            if rect.width() <= 0 {
                continue;
            }
            if self.is_reason_to_refuse(member, index) {
                let id = detail_id(Layer::Badges, "reason", index as usize).of(member);
                scene.add(
                    Element::new(id, rect, Shape::Box(rect.height() / 5), Style::Heavy)
                        .hue(Hue::Alarm),
                );
            }
            if !rows.omitted.indexes && self.layout.seats[0].member == member {
                scene.add(self.index_label(member, index, card.rect.with_x_of(rect)));
            }
        }
    }

    /// Returns the number of a column of the upper card. On a phone, the room above that is its note's.
    fn index_label(&self, member: MachineId, index: Index, column: Rect) -> Element {
        let (theme, height) = (&self.theme, self.theme.chip_height);
        let is_narrow = is_narrow(theme, self.hints.stage.width());
        let line = if is_narrow { column.below(height) } else { column.above(height) };
        let number = theme.fit([Text::literal(index).tone(Tone::Muted)], line.width());
        let id = ElementKind::Number(Axis::Index, index as i64).of(member);
        theme.label(id, &number, line, Anchor::Middle)
    }

    /// Returns each candidate with a follower that has said no to it, and whether that no has arrived.
    fn refusals(&self) -> Vec<(&Row, &Row, bool)> {
        let mut all = Vec::new();
        for (candidate, _) in self.seated_rows() {
            let arrived = refusals(self.world, candidate.member.id);
            for (voter, _) in self.seated_rows().filter(|(it, _)| it.member.role == Role::Follower)
            {
                let ends = [voter, candidate].map(|it| Peer::Member(it.member.id));
                let is_sent = self.frame.packets.iter().any(|it| {
                    matches!(it.class, Class::PreVoteAnswer | Class::VoteAnswer)
                        && it.refuses
                        && [it.from, it.to] == ends
                });
                let has_arrived = arrived.contains(&voter.member.member);
                if has_arrived || is_sent {
                    all.push((candidate, voter, has_arrived && !is_sent));
                }
            }
        }
        all
    }

    /// Returns true if a refused candidate lacks this entry, and a member is that candidate or its voter.
    fn is_reason_to_refuse(&self, member: MachineId, index: Index) -> bool {
        self.refusals().iter().any(|(candidate, voter, _)| {
            let lacked = candidate.member.last + 1..=voter.member.last.min(voter.member.commit);
            [candidate.member.id, voter.member.id].contains(&member) && lacked.contains(&index)
        })
    }

    /// Leaves each no on its link for as long as the candidate counts it, unless other words are on their way.
    fn arrived_refusals(&self, scene: &mut Scene) {
        if scene.elements.iter().any(|it| it.flight().is_some() && !it.captions.is_empty()) {
            return;
        }
        let painter = self.painter.with_theme(self.theme.enlarged());
        for (candidate, voter, has_arrived) in self.refusals() {
            let ends = self.seat(candidate.member.id).zip(self.seat(voter.member.id));
            let (true, Some((to, from))) = (has_arrived, ends) else { continue };
            let Point { x, y } = self.line(to, from).at(REFUSAL_AT).round();
            let text = Text::words(self.painter.words.ring.phrase(Phrase::No));
            let id = detail_id(Layer::Badges, "no", to.member.0 as usize).of(from.member);
            let heading = Point { x: to.center.x - x, y: to.center.y - y };
            let no = Cargo { text, is_answer: true, heading }.element(&painter, id, 0);
            scene.add(Element { rect: no.rect.translate(Point { x, y }), ..no.hue(Hue::Alarm) });
        }
    }

    /// Returns the place of a member's note, which no link crosses.
    fn note_frame(&self, seat: &Seat) -> (Rect, Anchor) {
        let (theme, stage) = (&self.theme, self.layout.sheets[0].rect.shrink_x(self.theme.stroke));
        let (width, disc) = (self.hints.stage.width(), self.layout.disc(seat));
        let height = theme.px(sizes(theme, width).note);
        let is_apex = self.layout.seats[0].member == seat.member;
        let below = self.layout.extent(seat).below(theme.gap).below(height);
        let half = below.with_x_of(stage.column(usize::from(seat.outward == Outward::Right), 2));
        match (is_apex, is_narrow(theme, width), seat.outward) {
            (true, true, _) => {
                (Rect { left: disc.right, right: stage.right, ..disc.above(height) }, Anchor::Start)
            }
            (true, false, _) => (Rect { left: disc.right + disc.width(), ..half }, Anchor::Start),
            (false, true, _) => (half, Anchor::Middle),
            (false, false, outward) => {
                let x = seat.center.x;
                let reach = if outward == Outward::Left { half.right - x } else { x - half.left };
                (half.with_x_of(Rect::square(seat.center, 2 * reach)), Anchor::Middle)
            }
        }
    }

    /// Writes one thing at a member: its tally or its read index, or else its trouble, or else its term.
    fn note(&self, scene: &mut Scene, space: &mut Room, row: &Row, seat: &Seat) {
        let (words, view) = (self.painter.words, &row.member);
        let (frame, anchor) = self.note_frame(seat);
        let theme =
            if self.measures.is_wide { self.theme.enlarged() } else { self.theme.heading() };
        let painter = Painter { theme, ..self.painter };
        let is_told = !self.rows.omitted.is_early_term(view.term);
        let term = if is_told { self.term(view).bold().tone(Tone::Hue) } else { Text::default() };

        // a try that has failed would draw the eye from a rival's
        let has_rival =
            self.rows.rows.iter().any(|it| it.member.id != view.id && it.tally.is_some());
        let is_outdone = has_rival && !refusals(self.world, view.id).is_empty();
        if let Some(tally) = &row.tally
            && !is_outdone
        {
            let topic = Text::words(words.rows.topic(tally.topic)).bold().tone(Tone::Hue);
            let title = match tally.topic {
                Topic::Votes if is_told => Some(term + Text::note("·") + topic),
                Topic::Votes | Topic::PreVotes => Some(topic),
                Topic::OnDisk | Topic::Confirmed | Topic::StillLeader => None,
            };
            let boxed = TallyBox::new(tally, view.term);
            let boxed = TallyBox { title: title.as_ref(), style: Style::Clear, ..boxed };
            return space.reserve(painter.tally(scene, boxed, frame, anchor));
        }

        let flag = self.rows.request.as_ref().and_then(|request| request.flag);
        if let Some(flag) = flag.filter(|it| it.member == view.id) {
            let mut cloth = painter.flag(flag, frame.with_height(theme.chip_height));
            cloth.rect = frame.align(cloth.rect.width(), cloth.rect.height(), anchor);
            space.reserve(cloth.rect);
            return scene.add(cloth);
        }
        if self.rows.omitted.details && !view.paused {
            return;
        }

        // a cross says that it has crashed
        let remark = row
            .remark
            .filter(|it| it.is_trouble() && !matches!(it, Remark::Crashed | Remark::LeaderCrashed));
        let (kind, text) = match remark {
            Some(remark) => (
                ElementKind::Remark(remark as usize),
                Text::words(words.ring.remark(remark)).bold().tone(Tone::Alarm),
            ),
            None if view.paused => (ElementKind::Role, self.role(view)),
            None if self.names_term(view, seat) => (ElementKind::Term, term),
            None => return,
        };
        let text = theme.fit([text], frame.width());
        let note = theme.label(kind.of(view.id), &text, frame, anchor);
        space.reserve(note.rect);
        scene.add(note.hue(Hue::Term(view.term)).beat(Beat::Win));
    }
}
