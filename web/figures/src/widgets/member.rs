//! A member: a circle in the colour of its term. The leader's is filled and has a crown.

use super::Painter;
use crate::{
    read::{Row, Rows, entry::label},
    scene::{
        Beat, Control, Element, ElementKind, Font, Hue, Point, Rect, Ring, Scene, Shape, Style,
        Text, Tone,
    },
    text::Words,
};
use account::cluster::frame::{MemberView, Role, Standing};
use engine::base::MachineId;

/// From this diameter on, a follower has a strong outline.
const BOLD_DIAMETER: i32 = 44;
const OVERDUE_TICKS: u64 = 3;
/// The corners of a learner's square.
const LEARNER_WIDTH_PER_RADIUS: i32 = 8;
const LEARNER_MIN_RADIUS: i32 = 6;

impl Painter<'_> {
    /// Draws a member's circle with its election timer.
    pub fn member(&self, scene: &mut Scene, row: &Row, circle: Rect) {
        let theme = if circle.height() >= self.theme.tile_height {
            self.theme.enlarged()
        } else {
            self.theme
        };
        scene.add(Element { type_size: theme.type_size, ..self.member_button(row, circle) });
        scene.elements.extend(timer(&row.member, circle.expand(self.theme.stroke), Style::Line));
    }

    /// Returns the shadow of a member's card, and the card.
    pub fn raised_card(&self, member: MachineId, rect: Rect) -> [Element; 2] {
        let theme = &self.theme;
        let below =
            Rect { top: rect.top + theme.gap, bottom: rect.bottom + theme.stroke / 2, ..rect };
        [(Ring::Shadow, below, Style::Shadow), (Ring::Card, rect, Style::Raised)].map(
            |(kind, place, style)| {
                Element::new(kind.of(member), place, Shape::Box(rect.height() / 4), style)
            },
        )
    }

    /// Returns the words for an alarm, a slow disk, a wrong clock, and a release that differs.
    pub fn troubles(&self, row: &Row) -> impl Iterator<Item = (Text, Hue)> {
        let (text, view) = (&self.words.rows, &row.member);
        let all = [
            view.alarm.map(|alarm| (Text::literal(alarm.name()).bold(), Hue::Alarm)),
            row.has_slow_disk.then(|| (Text::words(text.slow_disk), Hue::Alarm)),
            row.has_wrong_clock.then(|| (Text::words(text.wrong_clock[0]), Hue::Alarm)),
            view.release.map(|release| (Text::literal(release), Hue::Grey)),
        ];
        all.into_iter().flatten()
    }

    /// Returns a member's [`body`] as the button that opens its menu.
    pub fn member_button(&self, row: &Row, circle: Rect) -> Element {
        let (view, text) = (&row.member, &self.words.rows);
        let mut name = spoken(self.words, row);
        if let Some(tally) = &row.tally {
            name = text.with_tally(&name, text.topic(tally.topic), &text.outcome(tally));
        }

        let states =
            [state_word(self.words, view)].into_iter().chain(view.alarm.map(|it| it.name()));
        let revision = view.revision.map(|revision| format!("revision {revision}"));
        body(view, circle)
            .aliases(states.map(String::from).chain(revision))
            .control(Control::Button(name))
            .changes(Beat::Win)
    }

    /// Pins a crash's cross to a circle, or the crown above it. If `frame` is low, the crown is beside it.
    pub fn crown_or_cross(
        &self,
        scene: &mut Scene,
        rows: &Rows,
        view: &MemberView,
        circle: Rect,
        frame: Rect,
    ) {
        let theme = &self.theme;
        let hue = Hue::Term(view.term);
        if view.role == Role::Leader && !view.paused && rows.has_roles() {
            let around = circle.expand(theme.padding);
            let is_above = circle.top - frame.top >= theme.line_height;
            let center = if is_above {
                around.center_top()
            } else {
                Point { x: circle.right + theme.stroke, y: circle.top + theme.gap }
            };
            let crown = Element::new(
                ElementKind::Crown.of(view.id),
                Rect::around(
                    center.x,
                    center.y,
                    theme.line_height + theme.stroke,
                    theme.line_height,
                ),
                Shape::Crown,
                Style::Solid,
            );
            scene.add(crown.hue(hue).beat(Beat::Win));
        }

        if view.role == Role::Crashed && circle.height() >= theme.tile_height {
            let center = Point { x: circle.right - theme.gap, y: circle.top + theme.gap };
            let rect = Rect::square(center, theme.line_height);
            scene.add(
                Element::new(Ring::Down.of(view.id), rect, Shape::Lost, Style::Outlined)
                    .hue(Hue::Alarm),
            );
        }
    }

    /// The same, and the term.
    pub fn member_badges(
        &self,
        scene: &mut Scene,
        rows: &Rows,
        view: &MemberView,
        circle: Rect,
        frame: Rect,
    ) {
        self.crown_or_cross(scene, rows, view, circle, frame);
        let (theme, hue) = (&self.theme, Hue::Term(view.term));
        if view.role != Role::Crashed && !rows.omitted.terms {
            let right = circle.left + theme.stroke;
            let term =
                theme.fit([Text::literal(view.term), Text::literal("…")], right - frame.left);
            let width =
                (theme.width(&term) + theme.gap).max(theme.line_height).min(right - frame.left);
            let y = (circle.top + theme.gap).max(frame.top + theme.line_height / 2);
            let rect = Rect::between(right - width, right, y, theme.line_height);
            scene.add(
                theme
                    .tile(ElementKind::Term.of(view.id), &[term], Style::Tinted, rect)
                    .shape(Shape::Round)
                    .hue(hue),
            );
        }
    }
}

/// Returns what's left of a member's election timer. A heartbeat resets it at every tick, so it
/// only shows once a few are missing.
pub fn timer(view: &MemberView, rect: Rect, style: Style) -> Option<Element> {
    let (elapsed, _) = view.timer?;
    if elapsed >= OVERDUE_TICKS { any_timer(view, rect, style) } else { None }
}

/// Returns what's left of a member's election timer, even if it's full.
pub fn any_timer(view: &MemberView, rect: Rect, style: Style) -> Option<Element> {
    let (elapsed, whole) = view.timer?;
    let left = Shape::Arc { part: whole.saturating_sub(elapsed), whole };
    Some(Element::new(ElementKind::Timer.of(view.id), rect, left, style).classes("timer"))
}

/// Returns a member's circle with its name. A learner is square.
pub fn body(view: &MemberView, rect: Rect) -> Element {
    let style = match view.role {
        _ if view.standing == Standing::Awaited => Style::Dotted,
        _ if view.paused => Style::Dashed,
        Role::Leader => Style::Solid,
        Role::Follower if rect.width() >= BOLD_DIAMETER => Style::Bold,
        Role::Follower => Style::Outlined,
        Role::PreCandidate | Role::Candidate => Style::Dotted,
        Role::Crashed => Style::Dashed,
    };
    let shape = if view.learner {
        Shape::Box((rect.width() / LEARNER_WIDTH_PER_RADIUS).max(LEARNER_MIN_RADIUS))
    } else {
        Shape::Round
    };
    let is_out = view.role == Role::Crashed || view.standing == Standing::Removed;
    let tone = if style == Style::Solid { Tone::Inverse } else { Tone::Ink };
    let learner = if view.learner { " learner" } else { "" };
    Element::new(ElementKind::Member.of(view.id), rect, shape, style)
        .hue(if is_out { Hue::Grey } else { Hue::Term(view.term) })
        .caption(0, &view.id.to_string(), Font::BoldLiteral, tone)
        .classes(&format!("member {}{learner}", keyword(view)))
}

/// The state of a member in a word or two: its standing if that's unusual, else its role.
pub fn state_word(words: Words, view: &MemberView) -> &'static str {
    match (view.standing, view.role) {
        (Standing::Awaited, _) => words.stage.awaited,
        (Standing::Removed, _) => words.stage.removed,
        (Standing::Member, _) if view.paused => words.stage.paused,
        (Standing::Member, Role::Crashed) if view.crash.is_some() => words.stage.fatal_error,
        (Standing::Member, Role::Follower) if view.learner => words.stage.learner,
        (Standing::Member, role) => words.stage.role(role),
    }
}

/// The short word for a role. A plain follower has none: only what differs is labelled.
pub fn label(words: Words, view: &MemberView) -> Option<&'static str> {
    match (view.standing, view.role) {
        (Standing::Awaited, _) => Some(words.stage.awaited_short),
        (Standing::Member, Role::PreCandidate) if !view.paused => {
            Some(words.stage.pre_candidate_short)
        }
        (Standing::Member, Role::Follower) if !view.paused && !view.learner => None,
        _ => Some(state_word(words, view)),
    }
}

/// A member in one sentence, for screen readers.
fn spoken(words: Words, row: &Row) -> String {
    let view = &row.member;
    let state = state_word(words, view);
    if view.role == Role::Crashed {
        return words.stage.member_down(view.id, state);
    }
    let member =
        words.stage.member(view.id, state, view.term, view.commit, view.applied, view.last);
    let member = format!("{member}, {}", stored(words, row));
    match view.alarm {
        Some(alarm) => words.stage.with_alarm(&member, alarm.name()),
        None => member,
    }
}

/// A running member's revision and its value of the first key, in words.
pub fn stored(words: Words, row: &Row) -> String {
    let text = &words.stage;
    let Some(revision) = row.member.revision.map(|it| text.revision(it)) else {
        return String::new();
    };
    let Some(history) = row.first_history() else { return revision };
    let key = label::key(&history.key);
    let holds = match history.value.as_deref().map(label::value) {
        Some(value) if history.is_old => text.holds_older(&key, &value),
        Some(value) => text.holds(&key, &value),
        None => text.holds_none(&key),
    };
    format!("{revision}, {holds}")
}

fn keyword(view: &MemberView) -> &'static str {
    match view.role {
        _ if view.standing == Standing::Awaited => "awaited",
        Role::Follower => "follower",
        Role::PreCandidate => "pre-candidate",
        Role::Candidate => "candidate",
        Role::Leader => "leader",
        Role::Crashed => "crashed",
    }
}
