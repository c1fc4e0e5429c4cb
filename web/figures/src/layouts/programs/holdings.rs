//! What each client holds now: its copy of a key, or its belief. Its wire ends at etcd's members, or at what a lesson puts before them.
//!
//! ```text
//!        copy of 3            copy of 4
//!  (you) [node-a]        (c4) [running]
//!    ↓ (409 Conflict)      │ watch                      wire.rs
//!  [ API server     yours is of 3, but etcd has 4 ]     etcd.rs
//!  ▣ etcd      2        3     ↑ 4
//!  web    ( no-node  node-a  running >
//! ```

use super::{ProgramsBuilder, behaviour, etcd, id, program_name, wire};
use crate::{
    read::programs::{Capacity, ProgramView, history::HeldValue},
    scene::{
        Anchor, Beat, Element, Em, Font, Hue, Layer, Point, Rect, Shape, Style, Text, Theme, Tone,
    },
    widgets::{value_or_tombstone, whole_or_cut},
};
use engine::lab::script::TERMINAL;

const MIN_NARROW_COLUMN_WIDTH: Em = Em(6.2);
const MAX_COLUMN_WIDTH: Em = Em(19.0);
/// What a client holds stands beside it, and on a narrow stage above it.
const MIN_COLUMN_WIDTH: Em = Em(12.0);
const CLIENTS_HEIGHT: Em = Em(6.2);
const STACKED_CLIENTS_HEIGHT: Em = Em(8.2);
const FIGURE: Em = Em(3.1);
const STACKED_FIGURE: Em = Em(2.1);
const TILE_HEIGHT: Em = Em(3.1);
const VALUE_WIDTH: Em = Em(6.0);
const MIN_WAY: Em = Em(2.6);
const MAX_WAY: Em = Em(5.0);
/// The room of a revision, with its share of the keys' names and notes.
const REVISION_WIDTH: Em = Em(9.0);
const MIN_REVISIONS: i32 = 3;
const MAX_KEYS: i32 = 4;

pub(super) fn capacity(theme: &Theme, stage: Rect, is_narrow: bool) -> Capacity {
    let column = theme.px(if is_narrow { MIN_NARROW_COLUMN_WIDTH } else { MIN_COLUMN_WIDTH });
    let clients = theme.px(if is_narrow { STACKED_CLIENTS_HEIGHT } else { CLIENTS_HEIGHT });
    let spare = stage.height() - clients - theme.px(MIN_WAY) - etcd::height(theme);
    Capacity {
        programs: (stage.width() / column) as usize,
        keys: (spare / theme.px(etcd::MIN_KEY_HEIGHT)).clamp(1, MAX_KEYS) as usize,
        revisions: (stage.width() / theme.px(REVISION_WIDTH)).max(MIN_REVISIONS) as usize,
    }
}

pub(super) fn draw(out: &mut ProgramsBuilder, mut stage: Rect) {
    let (theme, view, is_stacked) = (out.theme, out.view, out.is_narrow);
    let (count, keys) = (view.shown.len().max(1), view.etcd.keys.len().max(1) as i32);
    let clients = theme.px(if is_stacked { STACKED_CLIENTS_HEIGHT } else { CLIENTS_HEIGHT });
    let fixed = clients + theme.px(MIN_WAY) + etcd::height(&theme);
    let beyond_keys = stage.height() - fixed - keys * theme.chip_height;
    behaviour::draw_below(out, &mut stage, beyond_keys);
    let spare = stage.height() - fixed;
    let key_height = (spare / keys).min(theme.px(etcd::MAX_KEY_HEIGHT)).max(theme.chip_height);

    // more keys mustn't move the clients, so the picture hangs from the top
    let mut rest = stage;
    let clients =
        rest.take_top(clients).at_most(theme.px(MAX_COLUMN_WIDTH) * count as i32, clients);
    let way = rest.take_top(
        (theme.px(MIN_WAY) + (spare - keys * key_height).max(0) / 2).min(theme.px(MAX_WAY)),
    );
    let columns = Vec::from_iter((0..count).map(|at| clients.column(at, count)));
    let bypass = view.shown.iter().position(|it| it.bypasses_band).map(|at| columns[at].left);
    etcd::draw(out, rest, key_height, bypass);

    for (program, &column) in view.shown.iter().zip(&columns) {
        let mut frame = column.shrink_x(theme.gap);
        let name = frame.take_bottom(theme.line_height + theme.gap);
        let heading = frame.take_top(theme.line_height + theme.stroke);
        let (tile, figure) = if is_stacked {
            let tile = frame.take_top(theme.px(TILE_HEIGHT));
            (
                tile,
                frame
                    .take_bottom(theme.px(STACKED_FIGURE))
                    .at_most(theme.px(STACKED_FIGURE), theme.px(STACKED_FIGURE)),
            )
        } else {
            frame.take_left(theme.margin);
            let figure = frame.take_left(theme.px(FIGURE)).with_height(theme.px(FIGURE));
            frame.take_left(theme.padding);
            (frame.with_height(theme.px(TILE_HEIGHT)), figure)
        };
        out.client(program.id, program.version(), figure, name.with_x_of(column));
        holding(out, program, heading.with_x_of(tile), tile);

        let from = Point { x: figure.center_x(), y: way.top };
        wire::draw(out, program, from, way.with_x_of(column));
    }
}

/// Draws a program's belief, its progress, or its copy of a key.
fn holding(out: &mut ProgramsBuilder, program: &ProgramView, heading: Rect, frame: Rect) {
    let (theme, text, name) = (out.theme, &out.words.programs, program_name(program.id));
    let (id, anchor) = (
        id(Layer::Elements, format!("{name} holds")),
        if out.is_narrow { Anchor::Middle } else { Anchor::Start },
    );
    let (tile, titles) = if let Some(belief) = &program.belief {
        let sentence = (out.translate)(&belief.sentence);
        let sentence = if out.is_narrow { sentence } else { text.quoted(&sentence) };
        let mut lines = theme.wrap_in(Font::BoldWord, &sentence, frame.width() - theme.padding);
        if lines.len() > 2 {
            let rest = lines.split_off(1).join(" ");
            lines.push(rest);
        }
        let fit = |line: &String| {
            theme.fit(whole_or_cut(line).map(Text::bold), frame.width() - theme.gap)
        };
        let lines = Vec::from_iter(lines.iter().map(fit));
        let width =
            lines.iter().map(|line| theme.width(line) + theme.line_height).max().unwrap_or(0);
        let (style, hue) = super::beliefs::look(&belief.sentence, belief.is_wrong);
        let tile = theme.tile(
            id,
            &lines,
            style,
            frame.align(width.min(frame.width()), frame.height(), anchor),
        );
        let title = if belief.is_wrong {
            Text::words(text.wrong).tone(Tone::Alarm)
        } else {
            Text::note(text.believes)
        };
        (tile.shape(Shape::Box(theme.padding)).hue(hue).classes("belief"), vec![title])
    } else if let Some((sent, all)) = program.load {
        out.label(
            format!("{name} load"),
            [Text::words(text.sent(sent, all)), Text::literal(sent)],
            frame,
            anchor,
        );
        return;
    } else if let Some(held) = &program.held {
        let rect = frame.align(theme.px(VALUE_WIDTH).min(frame.width()), frame.height(), anchor);
        let is_yours = program.id.client == TERMINAL;
        let ground = Element::new(
            super::id(Layer::Frames, format!("{name} copy")),
            rect,
            Shape::Box(theme.padding),
            Style::Band,
        );
        out.scene.add(ground.hue(if is_yours { Hue::You } else { Hue::Ink }));
        let value = value_or_tombstone(&out.painter, id, &held.key, held.value.as_ref(), rect);
        (value, copy_titles(out, held))
    } else {
        return;
    };

    let place = if program.belief.is_some() {
        tile.rect
    } else {
        frame.align(theme.px(VALUE_WIDTH).min(frame.width()), 0, anchor)
    };
    let title = theme.fit(titles.into_iter().map(Text::bold), heading.width());
    let place =
        Rect::around(place.center_x(), heading.center_y(), theme.width(&title), 0).clamp_x(heading);
    out.label(format!("{name} title"), [title], place, Anchor::Middle);
    out.scene.add(tile.changes(Beat::Answer));
}

/// Names the revision of a copy, in red if etcd has a later one.
fn copy_titles(out: &ProgramsBuilder, held: &HeldValue) -> Vec<Text> {
    let (text, store) = (&out.words.programs, out.view.etcd.store.iter().flat_map(|it| &it.keys));
    let histories = Vec::from_iter(store.flat_map(|keys| &keys.histories));
    let is_stale = histories.iter().any(|it| it.key == held.key && it.modified > held.revision);
    let is_obvious = matches!(histories[..], [only] if only.key == held.key);

    let copy = Text::words(if out.source.omitted.revisions {
        text.copy.into()
    } else {
        text.copy_of(held.revision)
    });
    let keyed = out.painter.key_wordings(&held.key).filter(|_| !is_obvious);
    let keyed = keyed.map(|key| key + Text::literal("·") + copy.clone());
    let tone = if is_stale { Tone::Alarm } else { Tone::Muted };
    keyed.chain([copy.clone(), Text::literal(held.revision)]).map(|it| it.tone(tone)).collect()
}
