//! One lease at every member. All have the key and the TTL, and only the leader has a countdown.
//!
//! ```text
//!                    pet    its lease
//!           (n1)     cat ── (TTL 10 s)              not counting
//!  (c2) ─── (n2)     cat ── ▬▬▬▬▬▬▬▭▭▭  8 s left
//! ```

use super::duration;
use crate::{
    layouts::closeup::CloseUpBuilder,
    read::closeup::{
        lease::{ChosenLease, LeaseRow},
        lifetime::{CountdownEnd, Lifetime},
    },
    scene::{
        Anchor, CubicBezier, Element, ElementKind, Em, Hue, Point, Rect, Ring, Shape, Style, Text,
        Tone,
    },
    widgets::{ClientFigure, LeaseGauge, Member, member::Timer, value_or_tombstone},
};
use account::survey::renewer;
use engine::base::{MachineId, Time};

const HEADINGS_HEIGHT: Em = Em(2.0);
const MIN_ROW_HEIGHT: Em = Em(3.0);
const MAX_ROW_HEIGHT: Em = Em(5.2);
const CIRCLE: Em = Em(3.2);
const MAX_WIDTH: Em = Em(46.0);
const CLIENT_WIDTH: Em = Em(9.0);
const VALUE_WIDTH: Em = Em(6.0);
const TIE_WIDTH: Em = Em(2.4);
const BAR_WIDTH: Em = Em(17.0);

pub(super) fn height(members: usize) -> Em {
    Em(2.0 * HEADINGS_HEIGHT.0 + MIN_ROW_HEIGHT.0 * members as f32)
}

/// The columns of a row, from the left.
#[derive(Clone, Copy)]
struct Columns {
    card: Rect,
    value: Rect,
    tie: Rect,
    lease: Rect,
}

pub(super) fn draw(out: &mut CloseUpBuilder, lease: &ChosenLease, rows: &[LeaseRow], frame: Rect) {
    let (theme, is_narrow, count) = (out.theme, out.source.is_narrow(), rows.len().max(1) as i32);
    let pitch =
        ((frame.height() - theme.px(HEADINGS_HEIGHT)) / count).min(theme.px(MAX_ROW_HEIGHT));
    let mut frame = frame.at_most(theme.px(MAX_WIDTH), theme.px(HEADINGS_HEIGHT) + pitch * count);
    let headings = frame.take_top(theme.px(HEADINGS_HEIGHT));
    let client = renewer(out.source.timeline.world(), lease.id)
        .filter(|(it, _)| out.source.read.omitted.shows_client(it.id));
    let side = theme.px(CIRCLE).min(pitch * 2 / 3);
    let beside = match client {
        None => theme.gap,
        Some(_) if is_narrow => side + theme.margin,
        Some(_) => theme.px(CLIENT_WIDTH),
    };
    let column = frame.take_left(beside);

    let card = Rect { left: frame.left + side / 2, ..frame };
    let mut rest = card.shrink_x(theme.margin);
    rest.take_left(side / 2 - theme.gap);
    let value = rest.take_left(if is_narrow { theme.tile_height } else { theme.px(VALUE_WIDTH) });
    let tie = rest.take_left(if is_narrow { theme.padding } else { theme.px(TIE_WIDTH) });
    let columns = Columns { card, value, tie, lease: rest };
    heading(out, lease, headings, columns);
    for (at, row) in rows.iter().enumerate() {
        let line = frame.row(at, rows.len()).with_height(side + side / 4);
        member(out, lease, row, line, side, columns);
    }

    if let Some((client, stream)) = client {
        let figure = Rect::square(
            Point { x: column.left + side / 2 + theme.stroke, y: column.center_y() },
            side,
        );
        let name = figure.below(theme.chip_height).with_x_of(column);
        let drawn = ClientFigure { id: client.id, is_paused: client.is_paused() };
        drawn.draw(&out.painter, &mut out.result.scene, figure, Some(name));
        let circle =
            out.result.scene.find(&ElementKind::Member.of(stream.member)).map(|it| it.rect);
        if let Some(circle) = circle.filter(|_| !client.is_paused()) {
            let (from, to) =
                (figure.expand(theme.gap).right_center(), Member::rim(circle).left_center());
            let x = from.x.midpoint(to.x);
            let wire = CubicBezier { from, controls: [Point { x, ..from }, Point { x, ..to }], to };
            out.add(out.line("keepalives", Shape::Curve(wire), Style::Faint).hue(drawn.hue()));
            out.note(
                "renews",
                out.words.programs.renews,
                name.below(theme.line_height),
                Anchor::Start,
            );
        }
    }
}

fn heading(out: &mut CloseUpBuilder, lease: &ChosenLease, line: Rect, columns: Columns) {
    let (theme, text) = (out.theme, &out.words.closeup);
    let Some(key) = &lease.key else {
        let name = Text::note(text.lease_without_keys).bold();
        return out.add(out.label("lease", [name], line.with_x_of(columns.lease), Anchor::Start));
    };
    let names = out.painter.key_wordings(key).map(|it| it.bold().tone(Tone::Muted));
    let place = line.with_x_of(columns.value.shrink_x(theme.gap - columns.tie.width()));
    out.add(out.label("key", names, place, Anchor::Middle));

    let name = Text::note(text.its_lease).bold();
    let others =
        (lease.key_count > 1).then(|| name.clone() + Text::note(text.with_keys(lease.key_count)));
    out.add(out.label(
        "lease",
        others.into_iter().chain([name]),
        line.with_x_of(columns.lease),
        Anchor::Start,
    ));
}

fn member(
    out: &mut CloseUpBuilder,
    lease: &ChosenLease,
    row: &LeaseRow,
    line: Rect,
    side: i32,
    columns: Columns,
) {
    let (theme, painter, id) = (out.theme, out.painter, row.member.id);
    let scene = &mut out.result.scene;
    scene.elements.extend(painter.row_card(row.member, line.with_x_of(columns.card)));
    let circle = Rect::square(Point { x: columns.card.left, y: line.center_y() }, side);
    Member { timer: Timer::Never, ..Member::new(row.member) }.draw(&painter, scene, circle);

    let first = scene.elements.len();
    let (place, mut rest) =
        (line.with_x_of(columns.value).with_height(side), line.with_x_of(columns.lease));
    if let Some(key) = lease.key.as_ref().filter(|_| row.value.is_some() || row.is_revoked) {
        let value = row.value.as_ref().map(|(value, _)| value);
        let mark =
            value_or_tombstone(&painter, ElementKind::Value(key.clone()).of(id), key, value, place);
        if row.lease.is_some() && matches!(row.value, Some((_, true))) {
            let tie = Rect::between(
                mark.rect.right + theme.stroke,
                rest.left,
                line.center_y(),
                theme.stroke,
            );
            scene.add(
                Element::new(Ring::Tether.of(id), tie, Shape::Box(0), Style::Tinted).hue(Hue::Grey),
            );
        }
        scene.add(mark);
    }
    if let Some(held) = &row.lease {
        let gauge = LeaseGauge { member: id, lease: held, key: None, timekeeper: None };
        gauge.draw_up_to(&painter, scene, rest, theme.px(BAR_WIDTH));
    }
    if row.member.is_down() {
        scene.elements[first..].iter_mut().for_each(|element| element.classes += " faded");
    }

    let (text, taken) = (&out.words.closeup, scene.elements[scene.elements.len() - 1].rect.right);
    let (note, anchor) = match &row.lease {
        Some(held) if held.left.is_none() && !row.member.is_down() => {
            rest.left = taken + theme.gap;
            (Text::note(text.not_counting), Anchor::End)
        }
        Some(_)
            if let Some(left) = left_at_crash(out, lease, id).filter(|_| row.member.is_down()) =>
        {
            rest.left = taken + theme.gap;
            let left = duration(out.words, left);
            let wordings =
                [text.crashed_with(&left), text.had_left(&left)].map(|it| Text::note(it).bold());
            (theme.fit(wordings, rest.width()), Anchor::End)
        }
        None if row.is_revoked => (Text::note(text.revoked).bold(), Anchor::Start),
        None if !row.member.is_down() => (Text::note(text.lacks_lease), Anchor::Start),
        Some(_) | None => return,
    };
    out.add(out.label(format!("note {id}"), [note], rest, anchor));
}

/// Returns the time that a leader had left when it crashed. Only the recording knows that.
fn left_at_crash(out: &CloseUpBuilder, lease: &ChosenLease, member: MachineId) -> Option<Time> {
    let lifetime = Lifetime::read(out.source.timeline, out.source.steps, member, lease);
    let own = lifetime.countdowns.iter().rfind(|it| it.member == member)?;
    let started = out.source.timeline.world().machine(member)?.started;
    let is_this_crash = out.source.timeline.moment(started).is_none_or(|it| it.at <= own.last().at);
    Some(own.last().left)
        .filter(|left| own.end == CountdownEnd::Crashed && is_this_crash && *left > Time(0))
}
