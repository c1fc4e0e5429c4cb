//! A member's circle, and the words that say what sets it apart.

use super::{
    Drawing,
    seating::{Outward, Seat},
    space::{FreeSpace, Prefer},
};
use crate::{
    options::Selection,
    read::Row,
    scene::{
        Anchor, Beat, Element, ElementKind, Em, Hue, Point, Rect, Ring, Scene, Shape, Style, Text,
        Tone,
    },
    widgets::member::{any_timer, label, state_word, timer},
};
use account::cluster::{
    frame::{MemberView, Role},
    tally::Topic,
};
use engine::base::NONE;

/// As parts of a circle's radius: the size of its name, the width and the height of its crown, and
/// where the cross of a member that's down is.
const NAME_SIZE: f32 = 0.7;
const CROWN_WIDTH: f32 = 1.05;
const CROWN_HEIGHT: f32 = 0.85;
const CROSS_OFFSET: f32 = 0.75;
/// A smaller circle has no room for a cross.
const BADGE_RADIUS: Em = Em(1.2);

impl Drawing<'_> {
    pub(super) fn circle(&self, scene: &mut Scene, space: &mut FreeSpace, row: &Row, seat: &Seat) {
        let (theme, view, radius) = (&self.theme, &row.member, self.layout.radius);
        let part = |share: f32| (radius as f32 * share) as i32;

        let mut circle = self.painter.member_button(row, Rect::square(seat.center, 2 * radius));
        circle.type_size = part(NAME_SIZE).max(theme.type_size);
        let disc = self.layout.disc(seat);
        let shape = if view.learner { Shape::Box(theme.margin) } else { Shape::Round };
        scene.add(
            Element::new(
                Ring::Rim.of(view.id),
                disc.expand(-theme.stroke / 2),
                shape.clone(),
                Style::Sheet,
            )
            .hue(circle.hue),
        );
        if self.options.selection == Selection::Member(view.id) {
            scene.add(Element::new(Ring::Halo.of(view.id), disc, shape, Style::Line).hue(Hue::You));
        }
        scene.add(circle);

        // a figure of an election also shows the timers that heartbeats keep full
        let timer =
            if self.measures.is_triangle && !self.rows.omitted.details { any_timer } else { timer };
        // a learner never campaigns. At a candidate, a timer that is full again would hide that it has run out
        if !view.learner
            && (view.role == Role::Follower || !self.measures.is_triangle)
            && let Some(timer) = timer(view, disc.expand(-theme.stroke), Style::Heavy)
        {
            scene.add(Element::new(
                Ring::TimerTrack.of(view.id),
                timer.rect,
                Shape::Round,
                Style::Track,
            ));
            scene.add(timer);
        }

        if view.role == Role::Leader && !view.paused {
            let (width, height) = (part(CROWN_WIDTH), part(CROWN_HEIGHT));
            let rect =
                Rect::around(seat.center.x, seat.center.y - radius - height * 2 / 5, width, height);
            let rect = rect.clamp(self.hints.stage);
            space.reserve(rect);
            let crown =
                Element::new(ElementKind::Crown.of(view.id), rect, Shape::Crown, Style::Solid);
            scene.add(crown.hue(Hue::Term(view.term)).beat(Beat::Win));
        } else if view.is_down() && radius >= theme.px(BADGE_RADIUS) {
            let corner = Point { x: part(CROSS_OFFSET), y: -part(CROSS_OFFSET) };
            let rect =
                Rect::square(seat.center, theme.line_height + theme.stroke).translate(corner);
            scene.add(
                Element::new(Ring::Down.of(view.id), rect, Shape::Lost, Style::Outlined)
                    .hue(Hue::Alarm),
            );
        }
    }

    /// Returns a member's role. A leader's is in the hue of its element.
    pub(super) fn role(&self, view: &MemberView) -> Text {
        let word = Text::words(state_word(self.painter.words, view));
        match view.role {
            _ if view.is_down() => word.tone(Tone::Alarm),
            Role::Leader => word.bold().tone(Tone::Hue),
            Role::Candidate | Role::PreCandidate => word.bold(),
            Role::Follower | Role::Crashed => word.tone(Tone::Muted),
        }
    }

    /// Returns a member's term. One that is down has none.
    pub(super) fn term(&self, view: &MemberView) -> Text {
        if view.role == Role::Crashed || self.rows.omitted.terms {
            Text::default()
        } else {
            Text::note(self.painter.words.stage.term(view.term))
        }
    }

    /// Returns true if a member's term has to be written. Each term is, once on each side, at its leader if it has one.
    pub(super) fn names_term(&self, view: &MemberView, seat: &Seat) -> bool {
        let side =
            self.layout.sheets[seat.sheet].members.iter().filter_map(|id| self.rows.row(*id));
        let peers = side
            .map(|row| &row.member)
            .filter(|it| it.term == view.term && it.role != Role::Crashed);
        self.rows.names_each_term
            || peers.min_by_key(|it| it.role != Role::Leader).is_some_and(|it| it.id == view.id)
    }

    /// Writes at each card what sets its member apart. A follower needs no word.
    pub(super) fn standings(&self, scene: &mut Scene, space: &mut FreeSpace) {
        let theme = if self.measures.is_wide { self.theme.heading() } else { self.theme };
        for (row, seat) in self.seated_rows().filter(|_| self.has_cards) {
            let view = &row.member;
            // a tally names its candidate's role and term
            let tally = row.tally.as_ref().filter(|it| !self.omits_votes(row, it));
            let topic = tally.map(|it| it.topic);
            let is_counting = match view.role {
                Role::PreCandidate | Role::Candidate => {
                    matches!(topic, Some(Topic::Votes | Topic::PreVotes))
                }
                Role::Leader => topic == Some(Topic::Votes),
                Role::Follower | Role::Crashed => false,
            };
            // where logs differ, the terms say why, and a minor tally has no title
            let is_titled = topic == Some(Topic::Votes) && self.layout.dock.is_none();
            if is_counting && (is_titled || self.rows.agreement.conflict().is_none()) {
                continue;
            }

            let role = label(self.painter.words, view).map(|_| self.role(view)).unwrap_or_default();
            let term = if self.names_term(view, seat) { self.term(view) } else { Text::default() };
            // without room for both, a crown or a cross says the role
            let choices = [
                [role.clone(), term.clone()],
                [Text::default(), term.clone()],
                [role, Text::default()],
            ];
            for [role, term] in choices {
                let width = theme.width(&(role.clone() + term.clone()));
                let size = Rect::from_size(width + theme.gap, theme.line_height);
                let Some(line) = (width > 0).then(|| space.place_remark(seat, size)).flatten()
                else {
                    continue;
                };
                let role = theme.label(ElementKind::Role.of(view.id), &role, line, Anchor::Start);
                scene.add(role.hue(Hue::Term(view.term)));
                scene.add(theme.label(ElementKind::Term.of(view.id), &term, line, Anchor::End));
                break;
            }
        }
    }

    /// Writes beside each bare circle what its member is doing, unless its tally says that.
    pub(super) fn captions(&self, scene: &mut Scene, space: &mut FreeSpace) {
        if self.has_cards {
            return;
        }
        let theme = if self.measures.is_wide { self.theme.heading() } else { self.theme };
        let mut is_timer_named = self.options.is_miniature || self.hints.is_guided;

        for (row, seat) in self.seated_rows() {
            let (view, text) = (&row.member, &self.painter.words.ring);
            let is_drawn = |kind: ElementKind| scene.find(&kind.of(view.id)).is_some();
            if !self.hints.is_guided
                && self.layout.dock.is_none()
                && row.tally.as_ref().is_some_and(|it| is_drawn(ElementKind::Tally(it.topic)))
            {
                continue;
            }

            // a follower has the colour of its term, but a lesson may speak of the number
            let term =
                if self.hints.is_guided || self.options.is_miniature || view.role != Role::Follower
                {
                    self.term(view)
                } else {
                    Text::default()
                };
            let has_just_voted = view.role == Role::Follower
                && view.lead.id == NONE
                && ![NONE, view.member].contains(&view.vote.id);
            let lines = if has_just_voted {
                [
                    (ElementKind::Role, Text::note(text.voted_for(view.vote))),
                    (ElementKind::Term, term),
                ]
            } else if !is_timer_named && !view.paused && is_drawn(ElementKind::Timer) {
                is_timer_named = true;
                [
                    (ElementKind::Role, Text::words(text.timer).bold()),
                    (ElementKind::Note, Text::note(text.timer_more)),
                ]
            } else {
                let role = label(self.painter.words, view).map(|_| self.role(view));
                [(ElementKind::Role, role.unwrap_or_default()), (ElementKind::Term, term)]
            };

            let lines = Vec::from_iter(lines.into_iter().filter(|(_, line)| !line.is_empty()));
            let Some(width) = lines.iter().map(|(_, line)| theme.width(line)).max() else {
                continue;
            };
            let size =
                Rect::from_size(width + 2 * theme.gap, theme.line_height * lines.len() as i32);
            let Some(rect) = space.place(seat, size, Prefer::Below) else { continue };
            let mut block = rect.shrink_x(theme.gap);
            let anchor = if seat.outward == Outward::Left { Anchor::End } else { Anchor::Start };
            for (kind, line) in lines {
                let label =
                    theme.label(kind.of(view.id), &line, block.take_top(theme.line_height), anchor);
                scene.add(label.hue(Hue::Term(view.term)));
            }
        }
    }
}
