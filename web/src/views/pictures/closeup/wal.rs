//! The write-ahead log: what would survive a crash? From the segment files, to one segment's records, to one record's bytes.

use super::{
    Source,
    canvas::{Mark, Pen},
    sheet::{LEFT, Sheet},
};
use crate::views::pictures::parts::content;
use engine::{base::Names, etcd::wal::DIR, sim::Machine};
use model::{
    present::pictures::{
        closeup::{
            wal::{
                Field, FieldValue, OpenRecord, Record, RecordContent, RecordKind, Segment,
                SegmentView,
            },
            wal_index::WalIndex,
        },
        parts::{Label, axis::columns},
    },
    scene::{Anchor, Font, Rect, Tone},
    state::ui::options::Choice,
    text::{
        Words,
        measure::{count, head, tail},
        size,
    },
};

pub(super) fn draw(sheet: &mut Sheet, source: &Source, index: &mut WalIndex) {
    let (words, machine, names) = (source.words, source.machine, source.timeline.world().names());
    let (text, all) = (&words.closeup, SegmentView::all(machine));
    sheet.disk();
    let Some(segment) = Segment::read(machine, &all, source.choice.of, index) else {
        sheet.set_answer(text.no_wal(machine.id), text.wal_more);
        return sheet.only(words.wal.empty);
    };
    let last = segment.total.saturating_sub(1);
    answer(sheet, machine, &segment, &names);
    let at = chosen(&segment, source.choice, &names);
    let of = Some(segment.view.seq);
    let choose = |at: usize| Choice { at: Some(at as i64), of, key: None };
    sheet.steps = Some([choose(at.saturating_sub(1)), choose(at + 1)]);
    let open = segment.open(at, &names);
    let fields = open.as_ref().map_or(Vec::new(), |open| fields(sheet, open));
    let heights = [44, 92, fields.last().map_or(0, |it| it.0.bottom)];
    sheet.plan(&heights);
    let top = sheet.band(heights[0], words.wal.segments, text.segments_more);
    let file = files(sheet, source, &all, segment.view, top);
    let top = sheet.band(heights[1], text.records, text.records_more);
    sheet.light(file.expand(3));
    let (grid, room) = sheet.columns(LEFT, 76);
    let unread = segment.unread(&names);
    let room = room - usize::from(unread > 0);
    // a segment begins with the three kinds of record that are rare after that
    let mut wanted = vec![at, last, at.saturating_sub(1), 0, 1, 2];
    wanted.extend((0..at).rev().take(room));
    let wanted: Vec<i64> = wanted.into_iter().map(|it| it as i64).collect();
    let mut limit = None;
    let columns = columns(0, last as i64, &wanted, room);
    let cell = |n| Rect::around(grid.x(n), top + 28, grid.cell() - 4, 54);
    for (n, column) in columns.iter().enumerate() {
        let rect = cell(n);
        let Some(record) = segment.record(column.to as usize, &names) else { continue };
        let is_safe = record.offset + record.len <= segment.view.durable;
        limit = if is_safe { Some(rect.right + 4) } else { limit };
        sheet.hit(rect, &text.record(column.to as usize), choose(column.to as usize));
        if column.is_fold() {
            sheet.plate(rect, 3, Mark::FOLD, &count(column.to - column.from + 1), Font::Literal);
        } else {
            self::record(sheet, rect, &record, is_safe);
        }
        if column.has(at as i64) {
            sheet.light(Rect { bottom: rect.bottom + 16, ..rect }.expand(3));
        }
        let crc = if column.is_fold() { "…".into() } else { format!("{:08x}", record.crc) };
        let crc = sheet.text(rect.center_x(), top + 65, Anchor::Middle, &crc, Pen::DATA);
        if n > 0 {
            sheet.text(rect.left - 4, crc.center_y(), Anchor::Middle, "›", Pen::NUMBER);
        }
    }
    if unread > 0 {
        let rest = sheet.element("unread", cell(columns.len()), 3, Mark::GONE);
        let rest = rest.caption(-8, &size(unread), Font::Literal, Tone::Ink);
        sheet.scene.add(rest.caption(8, text.unread, Font::Word, Tone::Muted));
    } else if let Some(x) = limit {
        sheet.limit(x, top - 3, top + 57);
        let anchor = if x > 100 { Anchor::End } else { Anchor::Start };
        sheet.text(x, top + 83, anchor, words.inside.on_disk, Pen::BOLD);
    }
    let Some(open) = open else { return };
    let top =
        sheet.band(heights[2], &text.record(at), &text.bytes_at(open.bytes.len(), open.offset));
    for (rect, [bytes, name, value]) in fields {
        let (y, x) = (top + rect.top, rect.left + 4);
        sheet.boxed(&name, Rect::between(rect.left, rect.right, y + 9, 18), 3, Mark::PLAIN);
        sheet.text(x, y + 9, Anchor::Start, &bytes, Pen::DATA);
        sheet.text(x, y + 26, Anchor::Start, &name, Pen::NUMBER);
        sheet.text(x, y + 40, Anchor::Start, &value, Pen::VALUE);
    }
}

/// Says what a crash would lose, or what is damaged.
fn answer(sheet: &mut Sheet, machine: &Machine, segment: &Segment, names: &Names) {
    let (words, last) = (sheet.words, segment.total.saturating_sub(1));
    let text = &words.closeup;
    let is_damaged = segment.record(last, names).is_some_and(|it| it.kind() == RecordKind::Damaged);
    let lost = machine
        .server
        .as_ref()
        .map(|it| it.raft().raft.raft_log.last_index().saturating_sub(it.stable_index()));
    match lost {
        _ if is_damaged => {
            sheet.set_answer(text.damaged(last, segment.view.seq), text.damaged_more)
        }
        Some(0) => sheet.set_answer(text.nothing_to_lose, text.wal_more),
        Some(entries) => sheet.set_answer(text.could_lose(entries), text.could_lose_more),
        None => sheet.set_answer(text.wal_stays(machine.id), text.wal_more),
    }
}

/// Returns the number of the chosen record. At first, the newest entry is more telling than the hard state after it.
pub(super) fn chosen(segment: &Segment, choice: &Choice, names: &Names) -> usize {
    let last = segment.total.saturating_sub(1);
    let has_content =
        |n: &usize| segment.record(*n, names).is_some_and(|it| it.kind() != RecordKind::State);
    let newest = || (0..=last).rev().take(3).find(has_content).unwrap_or(last);
    choice.at.map_or_else(newest, |at| (at as usize).min(last))
}

/// Draws the segments as files, and returns the place of the chosen one.
fn files(
    sheet: &mut Sheet,
    source: &Source,
    all: &[SegmentView],
    chosen: &SegmentView,
    top: i32,
) -> Rect {
    let (words, mut found) = (source.words, Rect::default());
    let (grid, room) = sheet.columns(LEFT, 100);
    let (last, at) =
        (all.len() as i64 - 1, all.iter().position(|it| it == chosen).unwrap_or(0) as i64);
    let columns = columns(0, last, &[at, last, at - 1], room);
    let pitch = ((grid.end - grid.start) / columns.len() as i32).min(290);
    for (n, column) in columns.iter().enumerate() {
        let (left, file) = (LEFT + 2 + pitch * n as i32, &all[column.to as usize]);
        let rect = Rect::between(left, left + pitch - 8, top + 22, 42);
        let to = Choice { of: (column.to < last).then_some(file.seq), ..Choice::default() };
        sheet.hit(rect, &file.file, to);
        found = if column.has(at) { rect } else { found };
        if column.is_fold() {
            sheet.plate(rect, 3, Mark::FOLD, &count(column.to - column.from + 1), Font::Literal);
            continue;
        }
        sheet.boxed(&file.file, rect, 3, if file.released { Mark::OLD } else { Mark::PLAIN });
        let room = rect.width() - 6;
        let name = match Font::Mono.width(&file.file) <= room {
            true => file.file.clone(),
            false => tail(&format!("…{:x}-…{:x}.wal", file.seq, file.index), room),
        };
        sheet.text(rect.center_x(), rect.top + 12, Anchor::Middle, &name, Pen::DATA);
        let y = rect.bottom - 12;
        let is_wide = rect.width() > 220 && file.written < file.len;
        let written = if is_wide {
            format!("{} / {}", size(file.written), size(file.len))
        } else {
            size(file.written)
        };
        let note = if file.released { words.inside.released } else { &written };
        let note = sheet.text(
            rect.right - 6,
            y,
            Anchor::End,
            note,
            if file.released { Pen::NOTE } else { Pen::NUMBER },
        );
        if note.left - rect.left > 30 {
            sheet.gauge(Rect::between(rect.left + 6, note.left - 4, y, 6), file.written, file.len);
        }
    }
    spare(sheet, source, LEFT + 2 + pitch * columns.len() as i32, top + 22);
    found
}

/// Draws the file that is reserved for the next segment, if there's room for it.
fn spare(sheet: &mut Sheet, source: &Source, left: i32, y: i32) -> Option<()> {
    let disk = &source.machine.disk;
    let path = disk.paths(DIR).find(|path| path.ends_with(".tmp"))?;
    let rect =
        Some(Rect::between(left, left + 140, y, 42)).filter(|it| it.right <= sheet.right())?;
    let name = format!("{} {}", path.strip_prefix(DIR)?, size(disk.len(path)));
    let file = sheet.element(path, rect, 3, Mark::GONE).caption(-8, &name, Font::Mono, Tone::Ink);
    sheet.scene.add(file.caption(8, source.words.closeup.reserved, Font::Word, Tone::Muted));
    Some(())
}

/// Draws a record with its kind above its content.
fn record(sheet: &mut Sheet, rect: Rect, record: &Record, is_safe: bool) {
    let (text, kind) = (&sheet.words.wal, record.kind());
    let two = |top: String, bottom: String| Label::new(&top, bottom);
    let label = match &record.content {
        RecordContent::Entry { label, .. } => label.clone(),
        RecordContent::State(it) => two("commit".into(), it.commit.to_string()),
        RecordContent::Snapshot { index, .. } => two("index".into(), index.to_string()),
        RecordContent::Metadata(_) => two("IDs".into(), String::new()),
        RecordContent::Crc(_) => two(String::new(), String::new()),
        RecordContent::Unknown(_) | RecordContent::Damaged(_) => Label::default(),
    };
    let mark = match kind == RecordKind::Damaged {
        true => Mark::DAMAGED,
        false if is_safe => Mark::PLAIN,
        false => Mark::PENDING,
    };
    let index =
        if let RecordContent::Entry { index, .. } = record.content { Some(index) } else { None };
    let name = index.map(|index| sheet.words.pages.entry(index));
    let name = name
        .filter(|it| Font::Word.width(it) <= rect.width())
        .unwrap_or(text.kinds_short(kind).into());
    sheet.cell(&record.offset.to_string(), rect, mark, Some((&name, Font::Word)), &label);
}

/// Lays out a record's fields in rows: the place of each, and its bytes, name and value.
fn fields(sheet: &Sheet, open: &OpenRecord) -> Vec<(Rect, [String; 3])> {
    let (mut all, mut x, mut y) = (Vec::new(), LEFT, 0);
    let (most, rows) = if sheet.is_narrow() { (2, (sheet.height - 220) / 50) } else { (8, 2) };
    for field in open.fields.iter().filter(|field| field.depth < 2 && !field.bytes.is_empty()) {
        let bytes = &open.bytes[field.bytes.clone()];
        let hex: Vec<String> = bytes.iter().take(most).map(|byte| format!("{byte:02x}")).collect();
        let hex = hex.join(" ") + if bytes.len() > most { "…" } else { "" };
        let width = Font::Mono.width(&hex).max(Font::Word.width(field.name));
        let value = head(&value(sheet.words, field), width.max(60));
        let width = width.max(Font::Mono.width(&value)) + 8;
        if x + width > sheet.right() {
            (x, y) = (LEFT, y + 50);
        }
        if y < 50 * rows {
            all.push((
                Rect { left: x, top: y, right: x + width, bottom: y + 48 },
                [hex, field.name.into(), value],
            ));
        }
        x += width + 3;
    }
    all
}

pub(super) fn value(words: Words, field: &Field) -> String {
    match &field.value {
        FieldValue::Plain(value) => value.clone(),
        FieldValue::Bytes(count) => format!("{count} B"),
        FieldValue::Entry(entry) => content::entry(words, entry),
    }
}
