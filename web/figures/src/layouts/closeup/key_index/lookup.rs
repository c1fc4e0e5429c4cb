//! The lines of a few keys above the database's rows, and the two arrows of a read.

use crate::{
    layouts::{
        closeup::{CloseUp, CloseUpBuilder, PartSource},
        inside::clients::{Clients, frames_above},
    },
    options::Choice,
    read::{
        Rows,
        closeup::key_read::KeyRead,
        disks::Disks,
        entry::{label, short_names::ShortNames},
        staging::MemberPart,
        store::{History, Keys},
    },
    scene::{
        Anchor, Axis, Beat, Control, ElementKind, Em, Hue, Inner, Layer, Origin, Point, Rect,
        Scale, Shape, Style, Text, Tone,
    },
    widgets::{DatabaseRow, Floors, KeyBlock, Marks, Member, Numbers},
};
use engine::{
    base::{Bytes, stable_sort::Order},
    etcd::server::Request,
    lab::lesson::CloseUpLayer,
};

const HEIGHT: Em = Em(19.6);
const CLIENTS_WIDTH: Em = Em(8.4);
/// On a phone, you stand above the picture.
const CLIENTS_HEIGHT: Em = Em(3.7);
/// The words "key index" and "database" stand before the lines.
const TITLES_WIDTH: Em = Em(6.8);
const NAMES_WIDTH: Em = Em(3.4);
const LONG_NAMES_WIDTH: Em = Em(6.4);
const COLUMN_WIDTH: Em = Em(3.7);
const LONG_COLUMN_WIDTH: Em = Em(4.8);
const MAX_COLUMN_WIDTH: Em = Em(5.6);
const ROW_HEIGHT: Em = Em(3.8);
/// A kept change, and a fold on each side of it.
const COMPACTED_COLUMNS: usize = 3;
const KEYS: usize = 2;
/// A range has a line for each of so many of its keys.
const RANGE_KEYS: usize = 3;

#[derive(Clone, Copy)]
struct Frames {
    clients: Rect,
    circle: Rect,
    memory: Rect,
    disk: Rect,
    handle: Rect,
    keys: Rect,
    numbers: Rect,
    rows: Rect,
    facts: Rect,
}

/// What a read has found: each key with the revision of its change.
type Found = Vec<(Bytes, i64)>;

pub(super) fn draw(
    source: &PartSource,
    read: &KeyRead,
    disks: &mut Disks,
) -> (CloseUp, ShortNames) {
    let is_above = source.is_narrow() && source.options.has_clients;
    let height = Em(HEIGHT.0 + if is_above { CLIENTS_HEIGHT.0 } else { 0.0 });
    let source = &source.sized(height);
    let (theme, member, unnamed) = (source.theme, source.machine.id, ShortNames::default());
    let frames = Frames::new(&CloseUpBuilder::new(source, &unnamed, height));

    let is_long = read.key.len() > 5
        || read
            .found
            .and_then(|it| read.store.row(it.modified))
            .is_some_and(|it| it.kv.value.len() > 5);
    let mut axis = frames.keys;
    axis.take_left(theme.px(if read.key.len() > 5 { LONG_NAMES_WIDTH } else { NAMES_WIDTH }));
    axis.take_right(theme.margin);
    let room =
        (axis.width() / theme.px(if is_long { LONG_COLUMN_WIDTH } else { COLUMN_WIDTH })) as usize;
    // before the wall, only the change that the key has kept needs a column
    let compacted = read.store.compact_revision();
    let readable = (read.store.revision() - compacted + 1) as usize;
    let room = if compacted > 0 { room.min(readable + COMPACTED_COLUMNS) } else { room };
    let kept = read.changes.first().map(|(it, _)| it.main).filter(|it| *it < compacted);
    let found_at = read.found.map(|it| it.modified.main);
    let wanted = Vec::from_iter(found_at.into_iter().chain([read.at]).chain(kept));
    let rows = source.rows(room, (std::slice::from_ref(&read.key), &wanted), disks);
    let names = rows.short_names();
    let mut out = CloseUpBuilder::new(source, &names, height);

    let count = rows.revision_count.max(rows.revisions.len()).max(1);
    let scale = Scale::new(
        &rows.revisions,
        count,
        axis.take_left(axis.width().min(theme.px(MAX_COLUMN_WIDTH) * count as i32)),
    );
    let keys = rows.row(member).and_then(|row| row.store.as_ref().ok());
    let found = found(source, &rows, read);
    let written = rows.lit(member, &read.key).map(|revision| (read.key.clone(), revision));
    let lit = found.clone().unwrap_or(Vec::from_iter(written));
    let histories = &keys.map_or(Vec::new(), |keys| histories(source, keys, read, &lit));
    frames.draw(&mut out, &rows, histories.len());
    if let Some(keys) = keys {
        let block = KeyBlock {
            member,
            keys,
            histories,
            scale,
            marks: Marks::Revisions,
            lit: &lit,
            origin: Origin::InPlace,
        };
        block.draw(&out.painter, &mut out.result.scene, frames.keys);
        database(&mut out, &rows, &block, &frames);
        if let Some(found) = found {
            arrows(&mut out, read, &found, scale, &frames);
        }
        if source.choice.layer == CloseUpLayer::Versions {
            facts(&mut out, read, frames.facts);
        }
        targets(&mut out, read, &block, &frames);
    }
    let is_open = source.choice.layer == CloseUpLayer::Versions;
    super::links(&mut out, if is_open { CloseUpLayer::Versions } else { CloseUpLayer::First });
    (out.result, names)
}

/// Returns what the picture's read finds. There's none while yours is on its way, or if a lesson is about something else.
fn found(source: &PartSource, rows: &Rows, read: &KeyRead) -> Option<Found> {
    let own = Vec::from_iter(read.found.map(|it| (read.key.clone(), it.modified.main)));
    let request = rows.request.as_ref().filter(|it| it.member == source.machine.id);
    match request.map(|it| (it, &it.asked)) {
        Some((request, Request::Range(range)))
            if !range.range_end.is_empty() && !request.returned.is_empty() =>
        {
            Some(request.returned.clone())
        }
        _ if source.choice.at.is_some() => Some(own),
        Some((request, Request::Range(range))) => {
            let is_served = request.read.is_some() || request.given_answer().is_some();
            (is_served && range.key == read.key && range.revision <= read.store.revision())
                .then_some(own)
        }
        Some(_) => None,
        None => (!source.options.has_clients).then_some(own),
    }
}

/// Returns the keys that get a line. Those of a range are in their order, and otherwise the read's own is first.
fn histories<'a>(
    source: &PartSource,
    keys: &'a Keys,
    read: &KeyRead,
    found: &Found,
) -> Vec<&'a History> {
    let listed = source.read.figure.cast.keys.as_ref().map(Vec::len);
    let is_found = |history: &History| {
        history.key == read.key || found.iter().any(|(key, _)| *key == history.key)
    };
    let mut all = Vec::from_iter(keys.histories.iter().filter(|it| !it.changes.is_empty()));
    if listed.is_none() {
        all.order_by_key(|history| !is_found(history));
    }
    all.truncate(listed.unwrap_or(found.len().max(KEYS)).min(RANGE_KEYS));
    if listed.is_none() && found.len() > 1 {
        all.order_by_key(|history| &history.key);
    }
    all
}

impl Frames {
    fn new(out: &CloseUpBuilder) -> Frames {
        let (theme, source, mut whole) = (&out.theme, out.source, out.stage);
        let has_clients = source.options.has_clients && source.read.omitted.shows_any_client();
        let above = whole.take_top(if has_clients && source.is_narrow() {
            theme.px(CLIENTS_HEIGHT)
        } else {
            0
        });
        let column = whole.take_left(if has_clients && !source.is_narrow() {
            theme.px(CLIENTS_WIDTH)
        } else {
            0
        });
        let has_facts = source.choice.layer == CloseUpLayer::Versions;
        let [handle, _, keys, _, numbers, rows, facts] = whole.bands([
            (theme.tile_height, 0),
            (theme.gap, 1),
            (2 * theme.tile_height, 3),
            (theme.padding, 1),
            (theme.chip_pitch(), 0),
            (theme.px(ROW_HEIGHT), 0),
            (if has_facts { theme.chip_pitch() + theme.gap } else { theme.padding }, 1),
        ]);
        let (memory, disk) =
            (Rect { bottom: numbers.top, ..whole }, Rect { top: numbers.top, ..whole });
        let (clients, circle) = match (has_clients, source.is_narrow()) {
            (true, true) => frames_above(theme, above, true),
            (true, false) => (
                column,
                Rect::square(
                    Point { x: whole.left, y: keys.bottom - theme.chip_height },
                    theme.tile_height - theme.padding,
                ),
            ),
            (false, _) => (Rect::default(), Rect::default()),
        };
        let left = whole.left + if source.is_narrow() { 0 } else { theme.px(TITLES_WIDTH) };
        let [handle, keys, numbers, rows] =
            [handle, keys, numbers, rows].map(|it| Rect { left, ..it });
        Frames { clients, circle, memory, disk, handle, keys, numbers, rows, facts }
    }

    /// Draws the memory and the disk with their names, and the clients that ask.
    fn draw(&self, out: &mut CloseUpBuilder, rows: &Rows, lines: usize) {
        let (theme, source, Frames { memory, disk, circle, .. }) = (out.theme, out.source, *self);
        Floors { memory: Some(memory), disk, is_running: true, corner: Anchor::Start }
            .draw(&out.painter, &mut out.result.scene);
        let titles =
            [(MemberPart::Keys, self.keys.row(0, lines.max(1))), (MemberPart::Database, self.rows)];
        for (part, line) in titles {
            let frame = Rect { left: memory.left + theme.margin, right: line.left, ..line };
            let name =
                theme.fit([Text::note(out.words.inside.part_name(part)).bold()], frame.width());
            out.add(theme.label(
                Inner::Name(part).of(source.machine.id),
                &name,
                frame,
                Anchor::Start,
            ));
        }

        let Some(row) = rows.row(source.machine.id).filter(|_| circle.width() > 0) else { return };
        Member { has_crown: false, ..Member::new(&row.member) }.draw(
            &out.painter,
            &mut out.result.scene,
            circle,
        );
        let beside = Rect { left: circle.right + theme.padding, right: memory.right, ..circle };
        let bubble = source.is_narrow().then_some(beside.with_height(theme.button_height));
        let clients = Clients {
            source: source.read,
            rows,
            member: row.member.id,
            circle,
            area: self.clients,
            bubble,
        };
        clients.draw(&out.painter, &mut out.result.scene);
    }
}

fn database(out: &mut CloseUpBuilder, rows: &Rows, block: &KeyBlock, frames: &Frames) {
    let (KeyBlock { member, keys, scale, lit, .. }, scene) = (block, &mut out.result.scene);
    let Some(Ok(backend)) = rows.inside.as_ref().map(|inside| &inside.backend) else { return };
    let yours = Vec::from_iter(lit.iter().map(|(_, revision)| *revision));
    let numbers = Numbers {
        yours: yours.clone(),
        last: keys.revision,
        ..Numbers::of_rows(rows, Axis::Revision, *scale)
    };
    numbers.draw(&out.painter, scene, frames.numbers);

    let saved = backend.file.iter().map(|tile| (tile, true));
    for (tile, is_saved) in saved.chain(backend.batch.iter().map(|tile| (tile, false))) {
        let is_yours = !tile.piece.is_folded && yours.contains(&tile.piece.to);
        let column = out.painter.in_column(scale.piece(tile.piece, frames.rows));
        let is_pet = tile
            .rows
            .iter()
            .all(|(_, it)| it.value.as_ref().is_none_or(|it| Text::face(it).is_some()));
        let frame = column.at_most(
            if is_pet && tile.rows.len() < 2 { column.height() } else { column.width() },
            column.height(),
        );
        if frame.width() >= out.theme.line_height {
            let row = DatabaseRow { member: *member, tile, is_saved, is_yours, names_key: true };
            scene.add(row.element(&out.painter, frame));
        }
    }

    // the name stands at the top of the wall
    if keys.compacted > 0 {
        let place = Rect {
            left: frames.handle.left,
            right: scale.start_of(keys.compacted) - out.theme.gap,
            ..frames.keys.above(out.theme.line_height)
        };
        let wordings =
            [out.words.inside.compacted_at(keys.compacted), out.words.store.compacted.into()];
        out.add(
            out.label("compacted", wordings.map(Text::note), place, Anchor::End).beat(Beat::Commit),
        );
    }
}

/// Draws the revision that is read, its way back to each key's last change, and the way from there to the row.
fn arrows(out: &mut CloseUpBuilder, read: &KeyRead, found: &Found, scale: Scale, frames: &Frames) {
    let (theme, member) = (out.theme, out.source.machine.id);
    let x = scale.around(read.at, frames.handle).map_or(scale.left, Rect::center_x);
    let is_refused = read.at < read.store.compact_revision();
    let text = &out.words.closeup;
    let words =
        Text::words(if is_refused { text.refused_at(read.at) } else { text.read_at(read.at) });
    let flag = out
        .pill("read at", words, Style::Solid, x, frames.handle)
        .shape(Shape::Box(theme.stroke))
        .hue(if is_refused { Hue::Alarm } else { Hue::You });
    let start = Point { x, y: flag.rect.bottom };
    out.result.scene.remove_labels_at(flag.rect);
    out.add(flag);

    let change = |out: &CloseUpBuilder, key: &Bytes, revision| {
        let id = ElementKind::Change { key: key.clone(), revision }.of(member);
        out.result.scene.find(&id).map(|it| it.rect.expand(theme.stroke))
    };
    let to_change = |chip: Rect| match x > chip.right {
        true => vec![start, Point { x, y: chip.center_y() }, chip.right_center()],
        false => vec![start, Point { x, y: chip.top }],
    };
    // a read that finds a tombstone ends there
    let last = read.changes.iter().rfind(|(revision, _)| revision.main <= read.at);
    if let Some(cross) = last
        .filter(|_| found.is_empty() && !is_refused)
        .and_then(|(it, _)| change(out, &read.key, it.main))
    {
        out.add(
            out.arrow("to tombstone", to_change(cross.expand(theme.gap)), Hue::You)
                .beat(Beat::Apply),
        );
    }
    for (key, revision) in found {
        let Some(chip) = change(out, key, *revision) else { continue };
        if found.len() == 1 {
            out.add(
                out.arrow(format!("to {revision} from {}", read.at), to_change(chip), Hue::You)
                    .beat(Beat::Apply),
            );
        }
        let down = vec![
            chip.center_bottom(),
            Point { x: chip.center_x(), y: frames.numbers.top + theme.gap },
        ];
        out.add(
            out.arrow(format!("to row {revision} of {key:?}"), down, Hue::You).beat(Beat::Store),
        );
    }
}

/// Writes the numbers that the value is stored with.
fn facts(out: &mut CloseUpBuilder, read: &KeyRead, line: Rect) {
    let Some(found) = read.found else { return };
    let (created, modified, version) = (found.created.main, found.modified.main, found.version);
    let wordings = ["_revision", ""].map(|it| {
        Text::literal(format!("create{it} {created} · mod{it} {modified} · version {version}"))
            .bold()
            .tone(Tone::Hue)
    });
    let label = out.label("facts", wordings, line, Anchor::Middle).hue(Hue::You);
    out.add(label.aliases([format!("v{version}")]).beat(Beat::Store));
}

/// Lets you choose the revision by its column, and the key by its name.
fn targets(out: &mut CloseUpBuilder, read: &KeyRead, block: &KeyBlock, frames: &Frames) {
    let layer = out.source.choice.layer;
    let choose = |key: &Bytes, at: i64| Choice {
        key: Some(key.clone()),
        at: Some(at.clamp(1, read.store.revision())),
        layer,
        ..Choice::default()
    };
    out.result.neighbours = Some([read.at - 1, read.at + 1].map(|at| choose(&read.key, at)));

    for (position, column) in block.scale.columns.iter().enumerate() {
        let (name, area) = (
            format!("read at {}", column.to),
            block.scale.column(position, frames.handle.union(frames.rows)),
        );
        let target =
            out.shape(Layer::Handles, name, area, Shape::Box(out.theme.padding), Style::Clear);
        out.result.choices.insert(target.id.clone(), choose(&read.key, column.to));
        out.add(target.control(Control::Handle(out.words.closeup.read_at_revision(column.to))));
    }
    for (position, history) in
        block.histories.iter().enumerate().filter(|(_, it)| it.key != read.key)
    {
        let name =
            Rect { right: block.scale.left, ..block.band(&out.painter, position, frames.keys) };
        out.target(name, label::key(&history.key), choose(&history.key, read.at));
    }
}
