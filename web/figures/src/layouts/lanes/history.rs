//! A key's history as lanes: each operation is a bar on its client's lane, from its request to its
//! answer, with a point where it takes effect.

use super::chart::{Chart, FAINT_LINE, id};
use crate::{
    read::{entry::short_names::ShortNames, history::HistoryView},
    scene::{
        Anchor, Control, CubicBezier, Element, Em, Hue, Id, Layer, Point, Rect, Scene, Shape,
        Style, Text, Theme, Tone,
    },
    text::{Translate, Words},
};
use engine::{
    lab::script::TERMINAL,
    sim::history::{Value, brief},
};

const MIN_PITCH: Em = Em(3.6);
const MAX_PITCH: Em = Em(8.0);
/// A narrower bar couldn't be told from its point, so the picture scrolls instead.
const MIN_OPERATION_WIDTH: Em = Em(4.0);
const ROOMY_OPERATION_WIDTH: Em = Em(18.0);

pub fn operation_id(nth: usize) -> Id {
    id(Layer::Frames, "operation", nth)
}

pub fn scene(
    words: Words,
    theme: Theme,
    view: &HistoryView,
    (width, height): (i32, i32),
    translate: Translate,
) -> Scene {
    let is_roomy = view.rows.len() as i32 * theme.px(ROOMY_OPERATION_WIDTH) <= width;
    let theme = if is_roomy { theme.enlarged() } else { theme };
    let tracks = view.tracks();
    let has_values = view.is_linearizable == Some(true);
    let count = tracks.len() as i32 + i32::from(has_values);
    let pitch = ((height - theme.request_height) / count.max(1))
        .clamp(theme.px(MIN_PITCH), theme.px(MAX_PITCH));
    let width = width.max(theme.px(MIN_OPERATION_WIDTH) * view.rows.len() as i32);
    let mut chart = Chart::new(words, theme, (width, pitch * count + theme.request_height));
    let names = &ShortNames::of_keys([]);
    for track in &tracks {
        chart.make_room_for(view.rows[track[0]].client, names);
    }
    let lane_y = |lane: usize| theme.line_height + pitch / 2 + pitch * lane as i32;

    let axis = theme.label(
        id(Layer::Elements, "axis", 0),
        &Text::note(words.lanes.time_order),
        chart.footer,
        Anchor::End,
    );
    chart.occupy(axis);
    let mut places = vec![Rect::default(); view.rows.len()];
    let mut unnamed = Vec::new();
    for (lane, track) in tracks.iter().enumerate() {
        let client = view.rows[track[0]].client;
        chart.lane(lane, lane_y(lane));
        chart.client(lane, client, names, lane_y(lane));
        for &nth in track {
            let (rect, name) = operation(&mut chart, view, nth, lane_y(lane), translate);
            places[nth] = rect;
            unnamed.extend(name.map(|name| (nth, name)));
        }
    }

    if has_values {
        values(&mut chart, view, &places, tracks.len(), lane_y(tracks.len()));
    }
    for (nth, name) in unnamed {
        let spots = chart.spots_around(places[nth].center());
        chart.label(id(Layer::Elements, "name", nth), theme, &name, Hue::Ink, &spots);
    }
    contradiction(&mut chart, view, &places);
    chart.scene
}

/// Draws a bar, and returns its place and its wordings if none fits on it.
fn operation(
    chart: &mut Chart,
    view: &HistoryView,
    nth: usize,
    y: i32,
    translate: Translate,
) -> (Rect, Option<[Text; 2]>) {
    let (row, words) = (&view.rows[nth], chart.words);
    let hue = match view.stale_read() {
        Some((_, read)) if read == nth => Hue::Alarm,
        _ if row.client == TERMINAL => Hue::You,
        _ => Hue::Grey,
    };
    let style = if row.end.is_some() { Style::Tinted } else { Style::Dashed };
    let extent = (chart.x(row.begin), row.end.map_or(chart.plot.right, |end| chart.x(end)));
    let name = translate(&row.kind);
    let outcome = if row.end.is_some() { "" } else { words.lanes.unanswered };
    let control = Control::Button(format!("c{} {name} {outcome}", row.client).trim_end().into());
    let mut bar = chart.bar(operation_id(nth), extent, y, style).hue(hue).control(control);

    let wordings = [&name, name.trim_start_matches("get ")].map(|it| Text::literal(it).bold());
    let is_named = chart.write_on(&mut bar, &wordings[..1], &[]);
    let rect = bar.rect;
    chart.occupy(bar);
    (rect, (!is_named).then_some(wordings))
}

/// Draws each operation's point, and below all clients, the value that the key has from there on.
fn values(chart: &mut Chart, view: &HistoryView, places: &[Rect], lane: usize, y: i32) {
    let theme = chart.theme;
    chart.lane(lane, y);
    let frame = Rect::between(chart.names.left, chart.names.right, y, theme.line_height);
    chart.scene.add(theme.label(
        id(Layer::Elements, "key", 0),
        &Text::note(chart.words.lanes.value),
        frame,
        Anchor::Middle,
    ));

    let mut changes = Vec::new();
    for (nth, row) in view.rows.iter().enumerate() {
        let Some(x) = row.instant.map(|it| chart.x(it)) else { continue };
        let (point, foot) = (Point { x, y: places[nth].bottom }, Point { x, y });
        let dot = Element::new(
            id(Layer::Badges, "point", nth),
            Rect::square(point, theme.dot),
            Shape::Round,
            Style::Solid,
        );
        chart.scene.add(dot.classes("instant"));
        chart.scene.add(Element::curve(
            id(Layer::Lines, "plumb", nth),
            CubicBezier::straight(point, foot),
            Style::Hollow,
        ));
        chart.avoid(point, Point { x, y: y - theme.line_height }, FAINT_LINE);
        changes.extend(row.value().map(|value| (x, value)));
    }

    changes.dedup_by_key(|(_, value)| *value);
    for (nth, (left, value)) in changes.iter().enumerate() {
        let right = changes.get(nth + 1).map_or(chart.plot.right, |(x, _)| x - theme.stroke);
        let mut bar = chart.bar(id(Layer::Frames, "value", nth), (*left, right), y, Style::Band);
        chart.write_on(&mut bar, &[Text::literal(value_name(value))], &[]);
        chart.occupy(bar);
    }
}

/// Draws the line between an operation that has ended and a later read that disagrees with it.
fn contradiction(chart: &mut Chart, view: &HistoryView, places: &[Rect]) {
    let Some((earlier, read)) = view.stale_read() else { return };
    let (words, theme, x) = (chart.words, chart.theme, places[earlier].right);
    chart.scene.add(chart.rule(id(Layer::Lines, "ended", 0), x, Style::Broken).hue(Hue::Grey));
    chart.avoid(Point { x, y: chart.plot.top }, Point { x, y: chart.plot.bottom }, FAINT_LINE);

    let value = |nth: usize| view.rows[nth].value().map(value_name).unwrap_or_default();
    let notes = [
        (read, Text::words(words.lanes.stale(&value(read))).bold().tone(Tone::Alarm)),
        (earlier, Text::words(words.lanes.settled(&value(earlier)))),
    ];
    for (nth, note) in notes {
        let points = [places[nth].center(), places[nth].right_center()];
        let spots =
            points[usize::from(nth == earlier)..].iter().flat_map(|it| chart.spots_around(*it));
        chart.label(
            id(Layer::Elements, "note", nth),
            theme,
            &[note],
            Hue::Alarm,
            &Vec::from_iter(spots),
        );
    }
}

fn value_name(value: &Value) -> String {
    value.as_deref().map_or("∅".into(), brief)
}
