//! The messages that a story's step is about, or that a stuck request got through, as blue arrows.

use super::Drawing;
use crate::{
    read::entry::label::Label,
    scene::{
        Anchor, Beat, CubicBezier, Element, ElementKind, Hue, Inner, Origin, Point, Rect, Scene,
        Shape, Style, Text,
    },
    widgets::FreeSpace,
};
use account::{
    cluster::{frame::Role, message::Class},
    request::{Progress, Request, Wait},
};
use engine::{
    base::{MachineId, stable_sort::Order},
    lab::insight::story::Kind,
};

impl Drawing<'_> {
    pub(super) fn arrows(&self, scene: &mut Scene) {
        let ends = self.step_arrows().into_iter().chain(self.reached_voters());
        let mut ends = Vec::from_iter(ends.filter_map(|(from, to)| self.ends(from, to)));
        ends.order_by_key(|(from, to)| std::cmp::Reverse((from.whole.top - to.whole.top).abs()));

        for (nesting, (from, to)) in ends.iter().enumerate() {
            let mut arc = self.arc(from, to);
            // a shorter arrow to the same member lies within the longer one, with a head of its own
            let rivals =
                ends[..nesting].iter().filter(|(_, other)| other.member == to.member).count()
                    as i32;
            let inwards = (rivals * self.theme.margin).min(to.circle.height() / 2);
            arc = CubicBezier::via_x(
                arc.from,
                arc.controls[0].x + inwards,
                Point { y: arc.to.y + inwards * (arc.from.y - arc.to.y).signum(), ..arc.to },
            );

            let id = ElementKind::Trail { from: from.member, to: to.member }.shared();
            scene.add(
                Element::new(id, Rect::default(), Shape::Arrow(arc), Style::Line)
                    .hue(Hue::You)
                    .beat(Beat::Send),
            );
            self.name_arrow(scene, from.member, arc.from.y);
        }
    }

    /// Writes what an arrow carries beside its sender. Further along, it would seem to come from
    /// the row that it passes.
    fn name_arrow(&self, scene: &mut Scene, sender: MachineId, y: i32) {
        let Some((script, text)) = self.rows.script.as_ref().zip(self.step_message()) else {
            return;
        };
        let gutter = self.sizes.gutter;
        let frame = Rect::between(
            (gutter.left - self.theme.tile_height).max(0),
            gutter.right - self.theme.padding,
            y,
            self.theme.chip_height,
        );
        let text = self.theme.fit([text], frame.width() - self.theme.stroke);
        let id = Inner::Errand(script.done).of(sender);
        let chip = self.theme.chip(id, text, Style::Solid, frame, Anchor::End);

        let is_free = FreeSpace::in_scene(scene).is_free(chip.rect);
        if is_free && !chip.captions.is_empty() {
            scene.add(
                chip.shape(Shape::Round)
                    .hue(Hue::You)
                    .origin(Origin::Copy(ElementKind::Member.of(sender)))
                    .beat(Beat::Send),
            );
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "any other arrow needs no words")]
    fn step_message(&self) -> Option<Text> {
        let text = &self.painter.words.rows;
        let request = self.rows.request.as_ref();
        Some(match self.rows.step()? {
            Kind::ReadIndex => Text::literal("index?"),
            Kind::PassedOn => Text::literal(Label::of_request(&request?.asked).top),
            Kind::Heartbeats => Text::words(text.heartbeat),
            Kind::IndexKnown | Kind::Behind | Kind::Trusted => {
                Text::literal(format!("index {}", self.rows.focus.index?))
            }
            Kind::Confirmed => Text::words(text.yes),
            Kind::Learned => Text::literal("commit"),
            Kind::Sent => Text::words(text.snapshot),
            Kind::HandedBack => {
                let Progress::Waiting(Wait::Step(answer)) = &request?.progress else { return None };
                Text::literal(text.answer(answer))
            }
            _ => return None,
        })
    }

    /// Returns the sender and the receiver of each message that a story's step is about.
    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "in any other step, entries travel or nothing does"
    )]
    fn step_arrows(&self) -> Vec<(MachineId, MachineId)> {
        let Some(script) = &self.rows.script else { return Vec::new() };
        let leaders = self.rows.rows.iter().filter(|row| row.member.role == Role::Leader);
        let known =
            self.rows.row(script.member).and_then(|row| self.rows.row(row.member.lead.machine?));
        let Some(leader) = known.or(leaders.max_by_key(|row| row.member.term)) else {
            return Vec::new();
        };
        let voters = leader.tally.iter().flat_map(|tally| &tally.yes);
        let leader = leader.member.id;

        let mut arrows = match script.step.kind {
            Kind::PassedToLeader | Kind::ReadIndex | Kind::PassedOn => {
                vec![(script.member, leader)]
            }
            Kind::Replicated
            | Kind::Learned
            | Kind::Dropped
            | Kind::IndexKnown
            | Kind::Behind
            | Kind::Trusted
            | Kind::HandedBack
            | Kind::Sent => vec![(leader, script.member)],
            Kind::Confirmed | Kind::Committed => voters.map(|voter| (*voter, leader)).collect(),
            Kind::Heartbeats => {
                let sent = self
                    .rows
                    .network
                    .messages
                    .iter()
                    .filter(|it| !it.is_doomed && it.packet.class == Class::Heartbeat);
                sent.map(|message| (message.from, message.to)).collect()
            }
            _ => Vec::new(),
        };
        arrows.retain(|(from, to)| from != to);
        arrows.order();
        arrows.dedup();
        arrows
    }

    /// Returns the ways that still work for a request whose other messages are lost.
    fn reached_voters(&self) -> Vec<(MachineId, MachineId)> {
        let is_stuck =
            |it: &&Request| it.is_waiting() && !it.lost.is_empty() && self.rows.script.is_none();
        let Some(tally) =
            self.rows.request.as_ref().filter(is_stuck).and_then(|it| it.tally.as_ref())
        else {
            return Vec::new();
        };
        tally
            .yes
            .iter()
            .filter(|voter| **voter != tally.member)
            .map(|voter| (tally.member, *voter))
            .collect()
    }
}
