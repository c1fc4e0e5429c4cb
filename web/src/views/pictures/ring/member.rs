//! A member's circle, and the words beside it while it has no card.

use super::{
    Drawing,
    seating::{Outward, Seat},
    space::{FreeSpace, Prefer},
};
use crate::{
    ui::icon::CROWN,
    views::pictures::parts::member::{state_word, timer},
};
use engine::base::NONE;
use model::{
    present::{
        cluster::frame::{MemberView, Role},
        pictures::rows::Row,
    },
    scene::{
        Anchor, Beat, Element, ElementKind, Em, Hue, Point, Rect, Ring, Scene, Shape, Style, Text,
        Tone,
    },
    state::lab::Selection,
};

/// As parts of a circle's radius: the size of its name, how far a crown pushes that down, how high
/// the crown is, and where the cross of a member that's down is.
const NAME_SIZE: f32 = 0.6;
const NAME_DROP: f32 = 0.2;
const CROWN_RISE: f32 = 0.44;
const CROSS_OFFSET: f32 = 0.75;
/// A smaller circle has no room for a crown or a cross.
const BADGE_RADIUS: Em = Em(1.5);

impl Drawing<'_> {
    pub(super) fn circle(&self, scene: &mut Scene, row: &Row, seat: &Seat) {
        let (theme, view, radius) = (&self.theme, &row.member, self.layout.radius);
        let part = |share: f32| (radius as f32 * share) as i32;
        let has_badges = radius >= theme.px(BADGE_RADIUS);
        let is_leading = view.role == Role::Leader && !view.paused;
        let is_crowned = is_leading && has_badges;

        let mut circle = self.painter.member_button(
            row,
            Rect::square(seat.center, 2 * radius),
            if is_crowned { part(NAME_DROP) } else { 0 },
        );
        circle.type_size = part(NAME_SIZE).max(theme.type_size);
        let disc = self.layout.disc(seat);
        let shape = if view.learner { Shape::Box(theme.margin) } else { Shape::Round };
        let style = if is_leading { Style::Tinted } else { Style::Sheet };
        scene.add(
            Element::new(
                Ring::Rim.of(view.id),
                disc.expand(-theme.stroke / 2),
                shape.clone(),
                style,
            )
            .hue(circle.hue),
        );
        if self.options.selection == Selection::Member(view.id) {
            scene.add(Element::new(Ring::Halo.of(view.id), disc, shape, Style::Line).hue(Hue::You));
        }
        scene.add(circle);

        // a learner never campaigns
        if !view.learner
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

        let badge = |x, y, side| Rect::square(seat.center, side).translate(Point { x, y });
        if is_crowned {
            let rect = badge(0, -part(CROWN_RISE), theme.dot);
            scene.add(
                Element::new(
                    ElementKind::Crown.of(view.id),
                    rect,
                    Shape::Sign(CROWN),
                    Style::Sheet,
                )
                .beat(Beat::Win),
            );
        } else if view.is_down() && has_badges {
            let rect =
                badge(part(CROSS_OFFSET), -part(CROSS_OFFSET), theme.line_height + theme.stroke);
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

    /// Writes beside each bare circle what its member is doing, unless its tally says that.
    pub(super) fn captions(&self, scene: &mut Scene, space: &mut FreeSpace) {
        if self.has_cards {
            return;
        }
        let theme = if self.measures.has_side_cards { self.theme.heading() } else { self.theme };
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
                [(ElementKind::Role, self.role(view)), (ElementKind::Term, term)]
            };

            let lines = Vec::from_iter(lines.into_iter().filter(|(_, line)| !line.is_empty()));
            let width = lines.iter().map(|(_, line)| theme.width(line)).max().unwrap_or(0);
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
