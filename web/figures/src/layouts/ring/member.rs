//! A member's circle, and the words that say what sets it apart.

use super::{
    Drawing,
    seating::{Outward, Seat},
    space::{Prefer, Room},
};
use crate::{
    options::Selection,
    read::Row,
    scene::{Anchor, Element, ElementKind, Hue, Point, Rect, Ring, Scene, Style, Text, Tone},
    widgets::{
        Member,
        member::{Timer, label, state_word},
    },
};
use account::cluster::{
    frame::{MemberView, Role},
    tally::Topic,
};
use engine::base::NONE;

impl Drawing<'_> {
    pub(super) fn circle(&self, scene: &mut Scene, space: &mut Room, row: &Row, seat: &Seat) {
        let (view, circle) = (&row.member, Rect::square(seat.center, 2 * self.layout.radius));
        let timer = match view.role {
            _ if !self.measures.is_triangle => Timer::Overdue,
            // a figure of an election also shows the timers that heartbeats keep full
            Role::Follower if !self.rows.omitted.details => Timer::Always,
            Role::Follower => Timer::Overdue,
            // at a candidate, a timer that is full again would hide that it has run out
            Role::PreCandidate | Role::Candidate | Role::Leader | Role::Crashed => Timer::Never,
        };
        let member = Member { timer, ..Member::button(self.painter.words, row) };
        member.draw(&self.painter, scene, circle);
        if let Some(crown) = member.crown(circle) {
            space.reserve(crown);
        }

        if self.options.selection == Selection::Member(view.id) {
            let halo = Element::new(
                Ring::Halo.of(view.id),
                Member::rim(circle),
                member.body(circle).shape,
                Style::Line,
            );
            scene.add(halo.hue(Hue::You));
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

    /// Returns true if a member's term has to be written at its seat.
    pub(super) fn names_term(&self, view: &MemberView, seat: &Seat) -> bool {
        let side =
            self.layout.sheets[seat.sheet].members.iter().filter_map(|id| self.rows.row(*id));
        self.rows.names_term(view, side.map(|row| &row.member))
    }

    /// Writes at each card what sets its member apart. A follower needs no word.
    pub(super) fn standings(&self, scene: &mut Scene, space: &mut Room) {
        let theme = if self.measures.is_wide { self.theme.heading() } else { self.theme };
        // while all is in one term, its number tells nothing
        let cells = self.rows.rows.iter().flat_map(|row| &row.log).flat_map(|log| &log.cells);
        let mut terms = cells
            .flat_map(|cell| &cell.entry)
            .map(|entry| entry.term)
            .chain(self.rows.rows.iter().map(|row| row.member.term));
        let has_several_terms = terms.next().is_some_and(|first| terms.any(|it| it != first))
            || self.options.section.names_roles
            || self.rows.names_each_term
            || self.layout.sheets.len() > 1;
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

            // a crown says who leads, and a try that isn't shown mustn't look like one that's missing
            let is_aside =
                view.role == Role::PreCandidate && self.rows.narration.is_bystander(view.id);
            let is_named = view.role != Role::Leader && !is_aside
                || view.paused
                || self.options.section.names_roles;
            let role = label(self.painter.words, view)
                .filter(|_| is_named)
                .map(|_| self.role(view))
                .unwrap_or_default();
            let term = if has_several_terms && self.names_term(view, seat) {
                self.term(view)
            } else {
                Text::default()
            };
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

    /// Says what the crown means.
    fn name_leader(&self, scene: &mut Scene) {
        let leader = self.seated_rows().find(|(row, _)| row.member.role == Role::Leader);
        let Some((row, seat)) = leader.filter(|_| self.options.section.names_signs) else {
            return;
        };

        let (theme, name) = (&self.theme, self.role(&row.member));
        // it begins below the circle, because under the card it would seem to name the store
        let top = self.layout.extent(seat).bottom;
        let rect = Rect::from_size(theme.width(&name), theme.line_height)
            .translate(Point { x: seat.center.x, y: top });
        let label = theme.label(ElementKind::Role.of(seat.member), &name, rect, Anchor::Start);
        scene.add(label.hue(Hue::Term(row.member.term)));
    }

    /// Writes beside each bare circle what its member is doing, unless its tally says that.
    pub(super) fn captions(&self, scene: &mut Scene, space: &mut Room) {
        if self.has_cards {
            return self.name_leader(scene);
        }
        let theme = if self.measures.is_wide { self.theme.heading() } else { self.theme };
        let mut is_timer_named = self.options.section.names_roles;

        for (row, seat) in self.seated_rows() {
            let (view, text) = (&row.member, &self.painter.words.ring);
            let is_drawn = |kind: ElementKind| scene.find(&kind.of(view.id)).is_some();
            if !self.options.section.names_roles
                && self.layout.dock.is_none()
                && row.tally.as_ref().is_some_and(|it| is_drawn(ElementKind::Tally(it.topic)))
            {
                continue;
            }

            // a follower has the colour of its term, but a lesson may speak of the number
            let term = if self.options.section.names_roles || view.role != Role::Follower {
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
