//! The records of one segment, below its file and above one record's bytes. Each enlarges the one above it.

use super::{bytes, chosen_record};
use crate::{
    layouts::closeup::{CloseUp, CloseUpBuilder, PartSource},
    options::Choice,
    read::{
        Rows,
        closeup::records::{Record, RecordContent, RecordKind, Segment, SegmentView},
        log::{Entry, Safety},
    },
    scene::{
        Anchor, Beat, Element, Em, Hue, Inner, Layer, Point, Rect, Style, Text, Tone,
        columns::{Column, columns},
    },
    text::size,
    widgets::{EntryTile, Face, File, FileState, Floors},
};
use engine::{etcd::wal::DIR, lab::lesson::CloseUpLayer};

const HEIGHT: Em = Em(16.5);
const BYTES_HEIGHT: Em = Em(22.0);
const FILE_WIDTH: Em = Em(11.0);
const RECORD_WIDTH: Em = Em(5.4);
/// A file begins with its checksum, its metadata, and a snapshot or a hard state.
const HEAD_RECORDS: i64 = 3;

/// One record, or the last one of a fold.
struct Slot {
    column: Column,
    record: Record,
}

pub(super) fn draw(
    source: &PartSource,
    rows: &Rows,
    (all, segment): (&[SegmentView], &Segment),
    is_damaged: bool,
) -> CloseUp {
    let has_bytes =
        source.choice.layer == CloseUpLayer::Bytes || is_damaged && !source.read.omitted.details;
    let height = if has_bytes { BYTES_HEIGHT } else { HEIGHT };
    let source = &source.sized(height);
    let (theme, text, members) =
        (source.theme, &source.words.closeup, source.timeline.world().names());

    let at = chosen_record(segment, source.choice, &members);
    let room = ((source.size.0 - 2 * theme.margin) / theme.px(RECORD_WIDTH) - 1).max(3) as usize;
    let around = [0, 1, -1].map(|by| at as i64 + by);
    let wanted =
        Vec::from_iter(around.into_iter().chain((0..HEAD_RECORDS).filter(|_| !source.is_narrow())));
    let slots =
        columns(0, segment.total as i64 - 1, &wanted, room).into_iter().filter_map(|column| {
            Some(Slot { column, record: segment.record(column.to as usize, &members)? })
        });
    let slots = Vec::from_iter(slots);
    let names = rows.short_names_with(slots.iter().filter_map(|slot| slot.record.label()), []);
    let mut out = CloseUpBuilder::new(source, &names, height);

    let disk = out.stage;
    Floors { memory: None, disk, is_running: true, corner: Anchor::End }
        .draw(&out.painter, &mut out.result.scene);
    let detail = |height, share| if has_bytes { (height, share) } else { (0, 0) };
    let [file_line, _, sync, line, checksums, _, fields] = disk.expand(-theme.margin).bands([
        (theme.tile_height, 1),
        (theme.line_height, 2),
        (theme.chip_height, 0),
        (theme.tile_height + theme.gap, 1),
        (theme.chip_height, 0),
        detail(theme.line_height, 1),
        detail(theme.tile_height + theme.button_height, 1),
    ]);
    let file = files(&mut out, all, segment.view, file_line);
    out.funnel("file", file, line.expand(theme.stroke), Hue::You);

    let (mut synced_x, mut chosen) = (line.left, line);
    for (position, slot) in slots.iter().enumerate() {
        let (cell, number) = (line.column(position, room + 1), slot.column.to as usize);
        let is_safe = slot.record.offset + slot.record.len <= segment.view.durable;
        let button = record(&out, rows, segment.view.seq, slot, is_safe, cell);
        out.choice(button, text.record(number), choose(segment, number));
        synced_x = if is_safe { cell.right } else { synced_x };
        chosen = if number == at { cell.shrink_x(theme.stroke) } else { chosen };
        below(&mut out, slot, has_bytes, checksums.with_x_of(cell));
    }
    let rest = Rect { left: line.column(slots.len(), room + 1).left, ..line };
    end_of_file(&mut out, segment, rest);
    if is_damaged || source.machine.died.is_some() {
        fatal(&mut out, sync);
    } else {
        sync_line(&mut out, synced_x, synced_x < rest.left, sync.union(line));
    }

    if has_bytes
        && let Some((open, record)) = segment.open(at, &members).zip(segment.record(at, &members))
    {
        let hue = if record.kind() == RecordKind::Damaged { Hue::Alarm } else { Hue::You };
        out.funnel("record", checksums.with_x_of(chosen), fields, hue);
        bytes::draw(&mut out, &record, &open, fields);
    }
    out.result.neighbours = Some([at.saturating_sub(1), at + 1].map(|at| choose(segment, at)));
    let open = if has_bytes { CloseUpLayer::Bytes } else { CloseUpLayer::Records };
    let layers = [(CloseUpLayer::First, text.segments), (CloseUpLayer::Bytes, text.bytes)];
    out.links(open, if is_damaged { &[] } else { &layers });
    out.result
}

fn choose(segment: &Segment, record: usize) -> Choice {
    Choice {
        at: Some(record as i64),
        of: Some(segment.view.seq),
        layer: CloseUpLayer::Bytes,
        ..Choice::default()
    }
}

/// Draws the segments, and the file that is reserved for the next one. Returns the place of the chosen one.
fn files(out: &mut CloseUpBuilder, all: &[SegmentView], chosen: &SegmentView, line: Rect) -> Rect {
    let (theme, text, disk) = (out.theme, &out.words.inside, &out.source.machine.disk);
    let room = ((line.width() / theme.px(FILE_WIDTH)) as usize).max(3);
    let at = all.iter().position(|it| it == chosen).unwrap_or(0) as i64;
    let own = columns(0, all.len() as i64 - 1, &[at], (room - 1).max(3));
    let place = |position| line.column(position, room).shrink_x(theme.gap);

    for (position, column) in own.iter().enumerate() {
        let (first, last, frame) =
            (&all[column.from as usize], &all[column.to as usize], place(position));
        let (from, to) = (first.seq as i64, last.seq as i64);
        let name =
            Text::words(if from == to { text.segment(last.seq) } else { text.segments(from, to) });
        let name = out.fit([name.bold(), out.painter.range(from, to, frame.width())], frame);
        let sizes = [format!("{} / {}", size(last.written), size(last.len)), size(last.len)];
        let sizes =
            sizes.into_iter().filter(|_| from == to).map(|it| Text::literal(it).tone(Tone::Muted));
        let state = if last.released { FileState::Released } else { FileState::InUse };
        let id = Inner::Segment(last.seq).of(out.source.machine.id);
        let sheet = File { state }.element(&out.painter, id, &[name, out.fit(sizes, frame)], frame);
        let sheet =
            sheet.aliases([last.file.clone()]).classes(if column.has(at) { "chosen" } else { "" });
        let to = Choice { of: Some(last.seq), layer: CloseUpLayer::Records, ..Choice::default() };
        out.choice(Element { hint: last.file.clone(), ..sheet }, &last.file, to);
    }

    if let Some(path) =
        disk.paths(DIR).find(|path| path.ends_with(".tmp")).filter(|_| own.len() < room)
    {
        let (bytes, frame) = (size(disk.len(path)), place(own.len()));
        let sizes = [
            Text::note(out.words.closeup.reserved(&bytes)),
            Text::literal(&bytes).tone(Tone::Muted),
        ];
        let lines = [Text::literal(&path[DIR.len()..]).tone(Tone::Muted), out.fit(sizes, frame)];
        let id = out.id(Layer::Frames, "next file");
        out.add(File { state: FileState::Released }.element(&out.painter, id, &lines, frame));
    }
    place(own.iter().position(|it| it.has(at)).unwrap_or(0))
}

/// An entry is its tile. Any other record is white, and says its type.
fn record(
    out: &CloseUpBuilder,
    rows: &Rows,
    seq: u64,
    Slot { column, record }: &Slot,
    is_safe: bool,
    cell: Rect,
) -> Element {
    let (text, kind, name) =
        (&out.words.closeup, record.kind(), format!("record {seq}/{}", column.from));
    if column.is_fold() {
        return out.tile(format!("fold at {name}"), &[Text::ellipsis()], Style::Clear, cell);
    }
    let wordings = [text.record_kind(kind), text.record_kind_short(kind)].map(Text::words);
    let title = out.theme.fit(wordings, cell.width() - out.theme.gap);
    let tile = match &record.content {
        RecordContent::Entry { index, term, label, .. } => {
            let log = rows.row(out.source.machine.id).and_then(|row| row.log.as_ref().ok());
            let mut known = log.iter().flat_map(|log| &log.cells).flat_map(|cell| &cell.entry);
            let is_followed =
                known.any(|it| (it.index, it.term) == (*index, *term) && it.is_followed);
            let entry =
                Entry { index: *index, term: *term, is_followed, ..Entry::unlogged(label.clone()) };
            let safety = match log {
                _ if !is_safe => Safety::NotOnDisk,
                Some(log) if *index <= log.committed => Safety::Committed,
                Some(_) | None => Safety::Stored,
            };
            let (id, frame) = (out.id(Layer::Elements, name), cell.shrink_x(out.theme.stroke));
            return EntryTile::new(&entry, safety, Face::Value)
                .element(&out.painter, id, frame)
                .beat(Beat::Append);
        }
        RecordContent::Unknown(_) | RecordContent::Damaged(_) => {
            return out.tile(name, &[title.bold()], Style::Solid, cell).hue(Hue::Alarm);
        }
        RecordContent::State(_)
        | RecordContent::Snapshot { .. }
        | RecordContent::Metadata(_)
        | RecordContent::Crc(_) => out.tile(name, &[title], Style::Card, cell),
    };
    tile.aliases([text.record_kind_short(kind).into()])
        .classes(if is_safe { "" } else { "unsaved" })
        .beat(Beat::Commit)
}

/// Writes a record's number below it, or beside the bytes its checksum, which continues the one before.
fn below(out: &mut CloseUpBuilder, Slot { column, record }: &Slot, has_bytes: bool, frame: Rect) {
    let number =
        |name: &str, number| vec![Text::literal(format!("{name} {number}")), Text::literal(number)];
    let wordings = match &record.content {
        _ if column.is_fold() => Vec::new(),
        _ if has_bytes => vec![Text::mono(format!("{:08x}", record.crc))],
        RecordContent::Entry { index, .. } => {
            vec![Text::words(out.words.inside.entry(*index)), Text::literal(index)]
        }
        RecordContent::State(state) => number("commit", state.commit),
        RecordContent::Snapshot { index, .. } => number("index", *index),
        RecordContent::Metadata(_)
        | RecordContent::Crc(_)
        | RecordContent::Unknown(_)
        | RecordContent::Damaged(_) => Vec::new(),
    };
    let wordings = wordings.into_iter().map(|it| it.tone(Tone::Muted));
    out.add(
        out.label(format!("below {}", column.from), wordings, frame, Anchor::Middle)
            .beat(Beat::Commit),
    );
}

fn end_of_file(out: &mut CloseUpBuilder, segment: &Segment, rect: Rect) {
    let text = &out.words.closeup;
    let lines = match segment.unread(&out.source.timeline.world().names()) {
        0 if segment.view.written >= segment.view.len => return,
        0 => vec![out.fit([text.zeros, "0 0 0"].map(Text::note), rect)],
        unread => vec![Text::words(text.unread).tone(Tone::Alarm), Text::literal(size(unread))],
    };
    out.add(out.tile(format!("rest {}", segment.view.seq), &lines, Style::Hollow, rect));
}

/// Says why the process can't start.
fn fatal(out: &mut CloseUpBuilder, line: Rect) {
    let (text, machine) = (&out.words.closeup, out.source.machine);
    let Some(error) = &machine.died else { return };
    let wordings = [
        text.fatal(machine.id, error.rsplit(": ").next().unwrap_or_default()),
        text.is_down(machine.id),
    ];
    let words = out.fit(wordings.map(|it| Text::words(it).bold()), line.shrink_x(out.theme.margin));
    let line = line.translate(Point { x: 0, y: -out.theme.padding });
    out.add(
        out.pill("fatal", words, Style::Solid, line.right, line).hue(Hue::Alarm).beat(Beat::Answer),
    );
}

/// Draws where the last fsync has ended.
fn sync_line(out: &mut CloseUpBuilder, x: i32, has_unsynced: bool, mut frame: Rect) {
    let (theme, text) = (out.theme, &out.words.closeup);
    out.add(out.rule("fsync", x, frame).hue(Hue::Grey).changes(Beat::Commit));
    let line = frame.take_top(theme.line_height);
    let place = Rect { right: x - theme.padding, ..line };
    out.add(
        out.label("safe", [Text::words(text.safe_on_disk).bold()], place, Anchor::End)
            .changes(Beat::Commit),
    );
    if has_unsynced {
        let place = Rect { left: x + theme.padding, ..line };
        out.add(out.label(
            format!("unsynced {x}"),
            [text.not_synced_more, text.not_synced].map(Text::note),
            place,
            Anchor::Start,
        ));
    }
}
