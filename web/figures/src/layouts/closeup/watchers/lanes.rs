//! Each watcher on one line with its buffer and its client, below the keys that they watch.

use crate::{
    layouts::closeup::{CloseUp, CloseUpBuilder, PartSource},
    read::{
        Rows,
        closeup::lanes::{Change, Lane},
        disks::Disks,
        inside::watchers::{Group, is_watched},
        store::History,
    },
    scene::{
        Anchor, Axis, Beat, Element, ElementKind, Em, Hue, Inner, Layer, Origin, Point, Rect,
        Scale, Shape, Style, Text, Tone,
    },
    widgets::{ClientFigure, Flag, FreeSpace, KeyBlock, Marks, Numbers, last_segment},
};
use engine::{
    base::Bytes,
    lab::{insight::story::Kind, lesson::CloseUpLayer},
};

/// The title, the numbers, one key and the words above the lanes.
const HEAD_HEIGHT: Em = Em(8.6);
const KEY_HEIGHT: Em = Em(3.5);
const LANE_HEIGHT: Em = Em(5.0);
const MIN_LANES: usize = 2;
const MAX_LANES: usize = 4;
const MAX_KEYS: usize = 2;
/// Beside the member: the connection, the client, and what it has got.
const WIRE_WIDTH: Em = Em(2.6);
const FIGURE: Em = Em(3.0);
const RECEIVED_WIDTH: Em = Em(10.2);
const SLOT: Em = Em(2.5);
const NARROW_SLOT: Em = Em(2.0);
/// A larger buffer only shows so many responses, and counts them all.
const SLOTS: usize = 2;
const COLUMN_WIDTH: Em = Em(3.3);
const MAX_COLUMN_WIDTH: Em = Em(4.6);
const FACE: Em = Em(1.9);

/// The columns of the picture, from the left.
struct Frames {
    member: Rect,
    title: Rect,
    numbers: Rect,
    keys: Rect,
    headings: Rect,
    lanes: Rect,
    buffer: Rect,
    wire: Rect,
    figure: Rect,
    received: Rect,
}

pub(super) fn draw(source: &PartSource, disks: &mut Disks) -> (Rows, CloseUp) {
    let (member, base) = (source.machine.id, source.theme);
    let spare =
        source.size.1 - source.links_height(&base) - base.px(HEAD_HEIGHT) - base.px(KEY_HEIGHT);
    let room = ((spare * 6 / 7 / base.px(LANE_HEIGHT)) as usize).clamp(MIN_LANES, MAX_LANES);
    let lanes = Lane::read(source.read, member, room, disks);
    let mut keys: Vec<Bytes> = Vec::new();
    for key in lanes.iter().flat_map(|lane| &lane.key) {
        keys.extend((!keys.contains(key) && keys.len() < MAX_KEYS).then(|| key.clone()));
    }

    let (key_count, lane_count) = (keys.len().max(1), lanes.len().max(MIN_LANES));
    let height = Em(HEAD_HEIGHT.0
        + KEY_HEIGHT.0 * (key_count - 1) as f32
        + LANE_HEIGHT.0 * lane_count as f32
        + 0.6);
    let source = &source.sized(height);
    let (theme, unnamed) = (source.theme, Default::default());
    let frames = Frames::new(&CloseUpBuilder::new(source, &unnamed, height), key_count);

    let mut axis = Rect {
        right: frames.buffer.left - theme.px(if source.is_narrow() { FACE } else { FIGURE }),
        ..frames.keys
    };
    let is_long = keys.iter().any(|key| key.len() > 4);
    axis.take_left((theme.type_size * if is_long { 6 } else { 3 }).min(axis.width() / 4));
    // a phone has the keys above the buffer too
    axis.right = if source.is_narrow() { frames.keys.right - theme.margin } else { axis.right };
    let wanted = lanes.iter().flat_map(|lane| [lane.cursor.next, lane.cursor.next - 1]);
    let rows = source.rows(
        (axis.width() / theme.px(COLUMN_WIDTH)) as usize,
        (&keys, &Vec::from_iter(wanted)),
        disks,
    );
    let names =
        rows.short_names_with(lanes.iter().flat_map(Lane::changes).map(|(_, label)| label), []);
    let mut out = CloseUpBuilder::new(source, &names, height);

    frames.draw(&mut out, !lanes.is_empty());
    if let Some(store) = rows.row(member).and_then(|row| row.store.as_ref().ok()) {
        let histories = &Vec::from_iter(store.histories.iter().take(key_count));
        // the next revision has its room, so that nothing moves when it comes
        let count = rows.revision_count.max(rows.revisions.len()).max(1);
        let width = axis.width().min(theme.px(MAX_COLUMN_WIDTH) * count as i32);
        let scale = Scale::new(&rows.revisions, count, axis.take_left(width));
        let block = KeyBlock {
            member,
            keys: store,
            histories,
            scale,
            marks: Marks::Values,
            lit: &[],
            origin: Origin::InPlace,
        };
        block.draw(&out.painter, &mut out.result.scene, frames.keys);
        let numbers = Numbers {
            last: store.revision,
            yours: Vec::new(),
            ..Numbers::of_rows(&rows, Axis::Revision, scale)
        };
        numbers.draw(&out.painter, &mut out.result.scene, frames.numbers);

        for (at, own) in lanes.iter().enumerate() {
            let line = frames.lanes.row(at, lane_count).take_top(theme.px(FIGURE) + theme.gap);
            flag(&mut out, &rows, own, &block, (&frames, line));
            buffer(&mut out, own, line.with_x_of(frames.buffer));
            client(&mut out, own, &frames, line);
        }
        notes(&mut out, &rows, &lanes, &block, &frames);
        heading(&mut out, &lanes, scale, &frames);
    }
    super::links(&mut out, CloseUpLayer::First);
    let close_up = out.result;
    (rows, close_up)
}

impl Frames {
    fn new(out: &CloseUpBuilder, keys: usize) -> Frames {
        let (theme, is_narrow, mut member) = (&out.theme, out.source.is_narrow(), out.stage);
        let received =
            member.take_right(if is_narrow { theme.gap } else { theme.px(RECEIVED_WIDTH) });
        let figure = member.take_right(theme.px(FIGURE) + theme.gap);
        let wire = member.take_right(theme.px(if is_narrow { FACE } else { WIRE_WIDTH }));

        let mut lanes = member.shrink_x(theme.padding);
        lanes.take_top(theme.gap);
        let (title, numbers) =
            (lanes.take_top(theme.chip_height), lanes.take_top(theme.line_height + theme.gap));
        let keys = lanes.take_top(theme.px(KEY_HEIGHT) * keys as i32);
        let headings = lanes.take_top(theme.line_height + theme.gap);
        let slot = theme.px(if is_narrow { NARROW_SLOT } else { SLOT });
        let buffer = Rect { left: lanes.right - SLOTS as i32 * slot - theme.padding, ..lanes };
        Frames { member, title, numbers, keys, headings, lanes, buffer, wire, figure, received }
    }

    fn draw(&self, out: &mut CloseUpBuilder, has_lanes: bool) {
        let (theme, words, member) = (out.theme, out.words, out.source.machine.id);
        out.add(
            out.shape(Layer::Ground, "member", self.member, Shape::Box(theme.margin), Style::Faint)
                .hue(Hue::Grey),
        );
        let mut title = self.title.shrink_x(theme.gap);
        let drum = out.shape(
            Layer::Elements,
            "drum",
            title.take_left(theme.type_size).with_height(theme.line_height),
            Shape::Drum,
            Style::Solid,
        );
        out.add(drum.classes("drum"));
        title.take_left(theme.padding);
        title.right = out.note("inside", words.closeup.inside(member), title, Anchor::End).left;
        out.add(out.label(
            "store",
            [Text::note(words.store.title(member)).bold()],
            title,
            Anchor::Start,
        ));

        if has_lanes {
            let heading = |words: &str| [Text::note(words).bold()];
            out.add(out.label(
                "buffer",
                heading(words.inside.buffer_name),
                self.headings.with_x_of(self.buffer),
                Anchor::Middle,
            ));
            let place = self.headings.with_x_of(self.received.shrink_x(theme.gap));
            out.add(out.label("received", heading(words.closeup.has_got), place, Anchor::Start));
        }
    }
}

/// Names the flags, to the left of their stems.
fn heading(out: &mut CloseUpBuilder, lanes: &[Lane], scale: Scale, frames: &Frames) {
    let theme = out.theme;
    if let Some(stem) = lanes.iter().map(|lane| scale.start_of(lane.cursor.next)).min() {
        let right = stem.min(frames.buffer.left - theme.margin) - theme.padding;
        let name = Text::note(out.words.closeup.watchers_heading).bold();
        out.add(out.label("watchers", [name], Rect { right, ..frames.headings }, Anchor::End));
    }
}

/// Returns a change as its face, its cross or its value, or else as its revision.
fn event(out: &CloseUpBuilder, lane: &Lane, (revision, label): &Change, frame: Rect) -> Element {
    let (theme, member) = (&out.theme, out.source.machine.id);
    let sign = out
        .painter
        .label_word(label, frame.width())
        .with_glyph_size(frame.width().min(frame.height()));
    let is_whole = sign.is_pictorial() || label.value.as_ref().is_some_and(|it| it.len() <= 3);
    let text = theme.fit(
        is_whole
            .then_some(sign)
            .into_iter()
            .chain([Text::literal(format!("#{revision}")), Text::literal("•")]),
        frame.width(),
    );
    let source =
        label.key.clone().map(|key| ElementKind::Change { key, revision: *revision }.of(member));
    let id = Inner::Event(lane.cursor.id, *revision).of(member);
    let event = theme.tile(id, &[text], Style::Clear, frame).aliases(label.aliases());
    event.origin(source.map_or(Origin::InPlace, Origin::Copy)).beat(Beat::Notify)
}

/// Hangs a watcher's flag before the revision that it waits for, and draws the wire from there to its client.
fn flag(
    out: &mut CloseUpBuilder,
    rows: &Rows,
    lane: &Lane,
    block: &KeyBlock,
    (frames, line): (&Frames, Rect),
) {
    let (theme, cursor) = (out.theme, &lane.cursor);
    let is_shown = |history: &&History| is_watched(&cursor.watched, &history.key);
    let position = block.histories.iter().position(is_shown);
    let is_obvious =
        position.is_some_and(|at| block.histories[at].key[..] == *cursor.key.as_bytes());

    let group = Text::words(out.words.inside.group(cursor.group));
    let held = lane.held.as_ref().map(|(_, label)| {
        out.painter
            .label_word(label, theme.px(FIGURE))
            .with_glyph_size(theme.line_height + theme.stroke)
    });
    let held = held.filter(Text::is_pictorial);
    let holds = held.clone().map(|it| group.clone() + Text::words(out.words.closeup.holds) + it);
    let state = group.clone() + held.unwrap_or_default();
    let keyed = (!is_obvious)
        .then(|| Text::literal(last_segment(&cursor.key)) + Text::literal("·") + state.clone());
    let wordings = keyed.into_iter().chain(holds).chain([state, group]).collect();
    let flag =
        Flag::of_watcher(&out.painter, block.member, cursor, false, None).with_wordings(wordings);

    let band = position.map_or(frames.keys, |at| block.band(&out.painter, at, frames.keys));
    let room = Rect { right: frames.buffer.left - theme.gap, ..line };
    let x = block.scale.start_of(lane.cursor.next);
    let top = Point {
        x: x.min(room.right - theme.margin),
        y: band.bottom + if x > room.right - theme.margin { theme.stroke } else { 0 },
    };
    if top.x < x {
        let elbow = format!("M{x} {}V{}H{}", band.bottom, top.y, top.x);
        out.add(
            out.line(format!("elbow {:?}", cursor.id), Shape::Path(elbow), Style::Line)
                .hue(if cursor.group == Group::Victim { Hue::Alarm } else { Hue::Ink }),
        );
    }
    let place =
        flag.hang(&out.painter, &mut out.result.scene, &mut FreeSpace::new(room), top, room);

    let wire = Rect::between(
        place.map_or(room.right, |it| it.center_x()),
        frames.figure.left + theme.gap,
        line.center_y(),
        theme.stroke,
    );
    let wire = out.shape(
        Layer::Lines,
        format!("wire {:?}", cursor.id),
        wire,
        Shape::Box(0),
        Style::Tinted,
    );
    out.add(wire.hue(Hue::Grey).changes(Beat::Answer));

    // what it has yet to be given
    if matches!(rows.step(), Some(Kind::Scan)) && rows.focus.watcher == Some(cursor.client) {
        let unread =
            Rect { left: x, right: block.end_x(&out.painter), ..band }.expand(theme.stroke);
        out.add(
            out.shape(Layer::Badges, "scan", unread, Shape::Box(theme.padding), Style::Line)
                .hue(Hue::You),
        );
    }
}

/// Draws a buffer. Its oldest response is next to the connection.
fn buffer(out: &mut CloseUpBuilder, lane: &Lane, frame: Rect) {
    let (theme, id) = (out.theme, lane.cursor.id);
    let is_full = lane.buffer_len >= lane.buffer_max;
    let (style, hue) =
        if is_full { (Style::Outlined, Hue::Alarm) } else { (Style::Card, Hue::Ink) };
    let sheet =
        out.shape(Layer::Frames, format!("buffer {id:?}"), frame, Shape::Box(theme.padding), style);
    out.add(sheet.hue(hue).changes(Beat::Notify));

    let count = SLOTS.min(lane.buffer_max);
    for at in 0..count {
        let slot = frame.shrink_x(theme.gap).column(count - 1 - at, count);
        out.add(match lane.buffered.get(at) {
            Some(change) => event(
                out,
                lane,
                change,
                slot.at_most(slot.width() - theme.stroke, slot.width() - theme.stroke),
            ),
            None => {
                let dot = Rect::square(slot.center(), theme.padding);
                out.shape(
                    Layer::Elements,
                    format!("slot {id:?} {at}"),
                    dot,
                    Shape::Round,
                    Style::Tinted,
                )
                .hue(Hue::Grey)
            }
        });
    }
    if lane.buffer_max > SLOTS && lane.buffer_len > 0 {
        let words = Text::words(out.words.closeup.part_of(lane.buffer_len, lane.buffer_max));
        let words = words.tone(if is_full { Tone::Alarm } else { Tone::Muted });
        let line = frame.below(theme.line_height + theme.gap).shrink_x(-theme.gap);
        out.add(
            out.label(format!("count {id:?}"), [words], line, Anchor::Middle).changes(Beat::Notify),
        );
    }
}

/// Draws a watcher's client, with the change that waits in its connection, and those that it has read.
fn client(out: &mut CloseUpBuilder, lane: &Lane, frames: &Frames, line: Rect) {
    let theme = out.theme;
    let figure = Rect::square(line.with_x_of(frames.figure).center(), theme.px(FIGURE));
    let name =
        figure.below(theme.line_height + theme.gap).with_x_of(frames.wire.union(frames.figure));
    // a client with two watchers stands at the first
    if out.result.scene.find(&ClientFigure::id(lane.cursor.client)).is_none() {
        let client = ClientFigure { id: lane.cursor.client, is_paused: lane.is_unread };
        client.draw(&out.painter, &mut out.result.scene, figure, Some(name));
    }

    let side = theme.px(FACE);
    if let Some(change) = &lane.sent {
        out.add(event(
            out,
            lane,
            change,
            line.with_x_of(frames.wire).at_most(side + theme.gap, side),
        ));
    }
    let mut room = match out.source.is_narrow() {
        true => Rect {
            left: frames.lanes.left,
            right: frames.buffer.left,
            ..line.below(theme.line_height + theme.gap)
        },
        false => line.with_x_of(frames.received).shrink_x(theme.stroke),
    };
    let is_pet = lane
        .received
        .iter()
        .all(|(_, it)| it.value.as_ref().is_none_or(|it| Text::face(it).is_some()));
    let pitch = if is_pet { side.min(room.height()) } else { theme.px(FIGURE) };
    let shown =
        &lane.received[lane.received.len().saturating_sub((room.width() / pitch) as usize)..];
    if out.source.is_narrow() {
        room = Rect {
            left: frames.buffer.right - pitch * shown.len() as i32,
            right: frames.buffer.right,
            ..room
        };
    }
    for change in shown
        .iter()
        .filter(|_| !out.source.is_narrow() || lane.buffer_max <= SLOTS || lane.buffer_len == 0)
    {
        let place = room.take_left(pitch).at_most(pitch, side);
        let event = event(out, lane, change, place).classes("received").beat(Beat::Answer);
        out.result.scene.add(event);
    }
}

/// Counts the watchers that have no line, and says who lacks the newest change.
fn notes(out: &mut CloseUpBuilder, rows: &Rows, lanes: &[Lane], block: &KeyBlock, frames: &Frames) {
    let (theme, text) = (out.theme, &out.words.closeup);
    let Some(all) = rows.row(block.member).map(|row| &row.watchers) else { return };
    if all.count() > lanes.len() {
        let groups = [Group::Synced, Group::Unsynced, Group::Victim]
            .into_iter()
            .filter(|it| all.count_of(*it) > 0);
        let counts = groups.map(|it| {
            Text::literal(all.count_of(it)).bold()
                + Text::note(out.words.inside.groups[it as usize])
        });
        let wordings = [
            counts.fold(Text::default(), |line, it| line + it),
            Text::note(out.words.inside.in_all(all.count())),
        ];
        let line = Rect {
            top: frames.member.bottom - theme.chip_height,
            right: frames.buffer.left,
            ..frames.lanes
        };
        let label = out.label("all", wordings, line, Anchor::Start);
        out.result
            .scene
            .elements
            .retain(|it| it.classes != "received" || !it.rect.intersects(label.rect));
        out.add(label);
    }

    let cancelled = rows.focus.watcher.filter(|_| rows.has_passed(Kind::Cancelled));
    if let Some(client) = cancelled.filter(|_| lanes.len() < MIN_LANES) {
        let words = Text::words(text.cancelled(&out.painter.name_or_id(client)));
        let line = frames.lanes.row(lanes.len(), MIN_LANES).take_top(theme.px(FIGURE));
        let top = Point {
            x: block.scale.start_of(rows.focus.revision.unwrap_or(0)) + theme.gap,
            y: frames.keys.bottom,
        };
        let flag = Flag::of_detail(
            out.id(Layer::Elements, "cancelled"),
            vec![words],
            Style::Outlined,
            Hue::Alarm,
        );
        flag.hang(&out.painter, &mut out.result.scene, &mut FreeSpace::new(line), top, line);
    } else if lanes.is_empty() {
        out.paragraph("no watchers", text.no_watchers_hint, frames.lanes);
    }

    let lacks = |lane: &&Lane| {
        let newest = block.histories.first().filter(|it| is_watched(&lane.cursor.watched, &it.key));
        lane.cursor.group != Group::Synced
            && newest.is_some_and(|it| it.modified >= lane.cursor.next)
    };
    if let Some(lane) = lanes.iter().find(lacks) {
        let band = block.band(&out.painter, 0, frames.keys);
        let words = Text::words(text.lacks(&out.painter.name_or_id(lane.cursor.client)))
            .bold()
            .tone(Tone::Alarm);
        let place = Rect { left: block.end_x(&out.painter) + theme.gap, ..band };
        out.add(out.label("lacks", [words], place, Anchor::Start).beat(Beat::Notify));
    }
}
