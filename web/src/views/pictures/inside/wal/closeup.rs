//! The WAL's close-up: the files, one file's records, and one record's bytes. Each enlarges the one above it.

use super::fields;
use crate::views::pictures::inside::closeup::{CloseUp, CloseUpBuilder, Source};
use account::{
    Part,
    decisions::member::{StartStep, StartView},
    steps::StepKind,
};
use engine::{
    base::Names,
    etcd::{
        server::EtcdServer,
        wal::{DIR, segment::SEGMENT_BYTES},
    },
};
use figures::{
    options::Choice,
    read::entry::label::Label,
    scene::{
        Anchor, Beat, Element, Em, Gauge, Hue, Inner, Layer, Origin, Point, Rect, Shape, Style,
        Text, Tone,
        columns::{Column, around, columns},
    },
    text::{measure, size},
    widgets::{File, FileState, blue_if},
};
use model::present::pictures::closeup::{
    focus::short_names,
    wal::{Record, RecordContent, RecordKind, Segment, SegmentView},
    wal_index::WalIndex,
};

const FILE_WIDTH: Em = Em(15.0);
const MIN_FILES: usize = 3;
/// The widths of an entry, of another record, and of a fold or a file's first records.
const ENTRY_WIDTH: Em = Em(13.0);
const RECORD_WIDTH: Em = Em(8.0);
const FOLD_WIDTH: Em = Em(6.0);
/// A write adds two records: its entry, and the state that has it committed.
const RECORDS_PER_WRITE: usize = 2;
/// A file begins with its checksum and its metadata.
const HEAD_RECORDS: usize = 2;
/// After a load, several hard states follow the last entry.
const SEARCHED_RECORDS: usize = 8;
/// A restart reads the records one after the other.
const READING_BEATS: [Beat; 4] = [Beat::Append, Beat::Send, Beat::Commit, Beat::Apply];
const HEAD_STAGE: Em = Em(68.0);

/// One record, or the last one of a fold.
struct Slot {
    column: Column,
    record: Record,
}

pub fn draw(source: &Source, index: &mut WalIndex) -> CloseUp {
    let (words, text, machine) = (source.words, &source.words.closeup, source.machine);
    let (all, members) = (SegmentView::all(machine), source.timeline.world().names());
    let Some(segment) = Segment::read(machine, &all, shown_segment(source, &all), index) else {
        return source.draw_empty(
            Part::Wal,
            text.no_wal(machine.id),
            text.wal_more,
            words.wal.empty,
        );
    };
    let at = chosen(&segment, source.choice, &members);
    let slots = slots(source, &segment, at);
    let names =
        short_names(source.timeline, slots.iter().filter_map(|it| label_of(&it.record)), []);
    let mut out = CloseUpBuilder::new(source, &names);
    out.result.neighbours = Some([at.saturating_sub(1), at + 1].map(|at| choose(&segment, at)));

    let theme = out.theme;
    let note = match source.timeline.scenario().segment_bytes {
        SEGMENT_BYTES => text.real_segment_size.into(),
        bytes => text.segment_size(&size(bytes)),
    };
    let body = out.main_sheet(out.stage, words.wal.segments, &note, words.inside.disk);
    let beam = (theme.button_height, 2);
    let has_details = !source.focus.omits_details;
    let detail = |height, share| if has_details { (height, share) } else { (0, 0) };
    let [file_line, upper, _, record_line, checksums, lower, _, bytes] = body.bands([
        (theme.request_height + theme.gap, 2),
        beam,
        (theme.line_height, 1),
        (theme.tile_height, 2),
        (theme.chip_height, 1),
        detail(theme.button_height, 1),
        (0, 2),
        detail(theme.tile_height + theme.button_height, 2),
    ]);
    let file = files(&mut out, &all, segment.view, file_line);
    out.funnel("file", file, record_line.expand(theme.stroke), Hue::You);
    let note = if machine.is_up() { text.records_more } else { "" };
    out.heading("records", upper, text.records, note, "");
    process(&mut out, upper);

    let place = records(&mut out, &segment, &slots, at, record_line, checksums);
    if has_details
        && let Some((open, record)) = segment.open(at, &members).zip(segment.record(at, &members))
    {
        let hue = if record.kind() == RecordKind::Damaged { Hue::Alarm } else { Hue::You };
        let neck = checksums.with_x_of(place);
        out.funnel("neck", place, neck.below(0), hue);
        out.funnel("record", neck, bytes, hue);
        let title =
            if is_yours(source, &record) { text.your_record.into() } else { text.record(at) };
        out.heading("record", lower, &title, &text.bytes_at(open.bytes.len(), open.offset), "");
        fields::draw(&mut out, &record, &open, bytes);
    }

    let (answer, more) = answer(source, &segment, &slots);
    out.finish(answer, more)
}

/// If your write fills a segment, that one stays in sight with your record.
fn shown_segment(source: &Source, all: &[SegmentView]) -> Option<u64> {
    let focus = source.focus;
    let has_cut = focus
        .steps
        .iter()
        .any(|it| it.kind == StepKind::SegmentCut && it.member == source.machine.id);
    if source.choice.of.is_some() || !(has_cut && focus.is_write()) {
        return source.choice.of;
    }
    all.iter().rfind(|it| it.index <= focus.last_index + 1).map(|it| it.seq)
}

/// Says what a crash would lose, or what is damaged.
fn answer(source: &Source, segment: &Segment, slots: &[Slot]) -> (String, &'static str) {
    let (text, machine) = (&source.words.closeup, source.machine);
    if slots.last().is_some_and(|it| it.record.kind() == RecordKind::Damaged) {
        return (text.damaged(segment.total - 1, segment.view.seq), text.damaged_more);
    }
    let unsynced =
        |it: &EtcdServer| it.raft().raft.raft_log.last_index().saturating_sub(it.stable_index());
    match machine.server.as_ref().map(unsynced) {
        Some(0) => (text.nothing_to_lose.into(), text.wal_more),
        Some(entries) => (text.could_lose(entries), text.could_lose_more),
        None => (text.wal_stays(machine.id), text.read_back(Part::Wal)),
    }
}

/// Returns the number of the chosen record. At first, the newest entry is more telling than the hard state after it.
pub(super) fn chosen(segment: &Segment, choice: &Choice, names: &Names) -> usize {
    let last = segment.total.saturating_sub(1);
    let has_content =
        |n: &usize| segment.record(*n, names).is_some_and(|it| it.kind() != RecordKind::State);
    let newest = || (0..=last).rev().take(SEARCHED_RECORDS).find(has_content).unwrap_or(last);
    choice.at.map_or_else(newest, |at| (at as usize).min(last))
}

fn choose(segment: &Segment, record: usize) -> Choice {
    Choice { at: Some(record as i64), of: Some(segment.view.seq), ..Choice::default() }
}

pub(super) fn label_of(record: &Record) -> Option<&Label> {
    if let RecordContent::Entry { label, .. } = &record.content { Some(label) } else { None }
}

pub(super) fn is_yours(source: &Source, record: &Record) -> bool {
    matches!(&record.content, RecordContent::Entry { index, label, .. } if source.focus.is_your_entry(*index, label))
}

/// Returns the records of the last two writes, or those around the chosen one, between folds.
fn slots(source: &Source, segment: &Segment, at: usize) -> Vec<Slot> {
    let names = source.timeline.world().names();
    let awaits_yours = source.focus.is_write()
        && source.focus.is_pending
        && segment.record(at, &names).is_some_and(|it| !is_yours(source, &it));
    // the earlier write makes room before yours comes, so that nothing moves when it lands
    let first =
        if source.is_narrow() || awaits_yours { at } else { at.saturating_sub(RECORDS_PER_WRITE) };
    let head =
        if source.size.0 >= source.theme.px(HEAD_STAGE) { HEAD_RECORDS.min(first) } else { 0 };
    let own = (0..head).chain(first..segment.total.min(at + RECORDS_PER_WRITE));
    let columns = around(0, segment.total as i64 - 1, &Vec::from_iter(own.map(|it| it as i64)));
    columns
        .into_iter()
        .filter_map(|column| {
            Some(Slot { column, record: segment.record(column.to as usize, &names)? })
        })
        .collect()
}

/// Says that the process is down, or what its start has just read.
fn process(out: &mut CloseUpBuilder, line: Rect) {
    let (source, text) = (out.source, &out.words.closeup);
    let member = source.machine.id;

    let (sentence, style, hue) = if let Some(error) = &source.machine.died {
        (
            text.fatal(member, error.rsplit(": ").next().unwrap_or_default()),
            Style::Solid,
            Hue::Alarm,
        )
    } else if !source.machine.is_up() {
        (text.is_down(member), Style::Tinted, Hue::Alarm)
    } else if source.focus.has_restarted(member)
        && let Some(start) = StartView::new(source.timeline, source.machine)
        && let Some(&StartStep::Log { last, .. }) =
            start.steps.iter().find(|it| matches!(it, StartStep::Log { .. }))
    {
        (text.replayed(member, last), Style::Solid, Hue::You)
    } else {
        return;
    };

    let wordings = [sentence].into_iter().chain((hue == Hue::Alarm).then(|| text.is_down(member)));
    let words = out.fit(wordings.map(|it| Text::words(it).bold()), line.column(1, 2));
    if !words.is_empty() {
        let pill = out.pill("process", words, style, line.right, line).hue(hue);
        out.result.scene.remove_labels_at(pill.rect);
        out.add(pill.changes(Beat::Answer));
    }
}

/// Draws the segments and the file that is reserved for the next one. Returns the place of the chosen one.
fn files(out: &mut CloseUpBuilder, all: &[SegmentView], chosen: &SegmentView, line: Rect) -> Rect {
    let (theme, words) = (out.theme, out.words);
    let room = MIN_FILES.max((line.width() / theme.px(FILE_WIDTH)) as usize);
    let (last, at) =
        (all.len() as i64 - 1, all.iter().position(|it| it == chosen).unwrap_or(0) as i64);
    let columns = columns(0, last, &[at, last, at - 1], MIN_FILES.max(room - 1));
    let gap = if out.source.is_narrow() { theme.stroke } else { theme.padding };
    let place = |at| line.shrink_x(-gap).column(at, room).shrink_x(gap);

    for (position, column) in columns.iter().enumerate() {
        let segments = &all[column.from as usize..=column.to as usize];
        file(out, segments, all.get(column.to as usize + 1), column.has(at), place(position));
    }
    let disk = &out.source.machine.disk;
    if let Some(path) = disk.paths(DIR).find(|path| path.ends_with(".tmp"))
        && columns.len() < room
    {
        let bytes = size(disk.len(path));
        let lines =
            [words.closeup.next_file.into(), words.closeup.reserved(&bytes)].map(Text::note);
        let place = place(columns.len());
        let tile = out.tile("next file", &lines, Style::Hollow, place);
        out.add(
            tile.shape(Shape::File(theme.line_height))
                .changes(Beat::Answer)
                .aliases([format!("{} {bytes}", &path[DIR.len()..])]),
        );
    }
    place(columns.iter().position(|it| it.has(at)).unwrap_or(0))
}

/// Draws a segment, or several as one.
fn file(
    out: &mut CloseUpBuilder,
    segments: &[SegmentView],
    next: Option<&SegmentView>,
    is_chosen: bool,
    rect: Rect,
) {
    let (theme, text) = (out.theme, &out.words.inside);
    let (first, last) = (&segments[0], &segments[segments.len() - 1]);
    let percent = if next.is_some() { 100 } else { (last.written * 100).div_ceil(last.len.max(1)) };
    let (entries, states) = match next {
        Some(next) => {
            let states = if last.released {
                [text.released_kept, text.released]
            } else {
                [out.words.closeup.closed, text.full]
            };
            (
                text.entries(&format!("{}–{}", first.index.max(1), next.index.saturating_sub(1))),
                states.map(String::from),
            )
        }
        None if out.source.machine.is_up() => (
            out.words.closeup.since_entry(first.index.max(1)),
            [text.being_written(percent), text.filled(percent)],
        ),
        None => (
            out.words.closeup.since_entry(first.index.max(1)),
            [text.filled(percent), text.filled(percent)],
        ),
    };
    let (from, to) = (first.seq as i64, last.seq as i64);
    let name =
        Text::words(if from == to { text.segment(first.seq) } else { text.segments(from, to) })
            .bold();

    let inner = rect.shrink_x(theme.padding).with_height(rect.height() - theme.padding);
    let [top, bar, bottom] =
        inner.bands([(theme.line_height, 1), (theme.padding, 0), (theme.line_height, 1)]);
    let title = theme.fit(
        [name.clone() + Text::note(entries), name, out.painter.range(from, to, top.width())],
        top.width(),
    );
    let state = if last.released { FileState::Released } else { FileState::InUse };
    let id = Inner::Segment(first.seq).of(out.source.machine.id);
    let mut sheet = File { state }.element(&out.painter, id, &[], rect);
    sheet = theme.write(sheet, &title, top, Anchor::Start);
    sheet = theme.write(
        sheet,
        &theme.fit(states.map(Text::note), bottom.width()),
        bottom,
        Anchor::Start,
    );
    sheet.hint.clone_from(&last.file);
    let sheet = sheet
        .hue(blue_if(is_chosen))
        .classes(if is_chosen { "chosen" } else { "" })
        .aliases([last.file.clone(), format!("{} / {}", size(last.written), size(last.len))]);
    // a file fills before it closes, and closes before the next one begins
    out.choice(
        sheet.beat(Beat::Answer).changes(Beat::Notify),
        &last.file,
        Choice { of: next.and(Some(last.seq)), ..Choice::default() },
    );
    let drawn = out.result.scene.elements.len();
    out.gauge(
        Gauge::Segment(first.seq),
        bar,
        (percent, 100),
        if is_chosen { Hue::You } else { Hue::Grey },
    );
    for part in &mut out.result.scene.elements[drawn..] {
        (part.beat, part.change) = (Beat::Answer, Beat::Room);
    }
}

/// Draws the records with their checksums, and the rest of the file. Returns the place of the chosen one.
fn records(
    out: &mut CloseUpBuilder,
    segment: &Segment,
    slots: &[Slot],
    at: usize,
    line: Rect,
    checksums: Rect,
) -> Rect {
    let (theme, text) = (out.theme, &out.words.closeup);
    let width = |slot: &Slot| {
        theme.px(match slot.record.kind() {
            _ if slot.column.is_fold() => FOLD_WIDTH,
            RecordKind::Entry | RecordKind::Damaged => ENTRY_WIDTH,
            RecordKind::State | RecordKind::Snapshot => RECORD_WIDTH,
            RecordKind::Crc | RecordKind::Metadata => FOLD_WIDTH,
        })
    };
    let needed = (slots.iter().map(width).sum::<i32>() + theme.px(FOLD_WIDTH)).max(line.width());

    let (mut rest, mut chosen, mut synced_x) = (line, line, line.left);
    let has_checksums = !out.source.focus.omits_details;
    let (mut chain, mut offset) = (checksums, 0);
    for slot in slots {
        let (cell, number) =
            (rest.take_left(width(slot) * line.width() / needed), slot.column.to as usize);
        let is_safe = slot.record.offset + slot.record.len <= segment.view.durable;
        let name = format!("record {}/{}", segment.view.seq, slot.column.from);
        let button = record(out, &name, slot, is_safe, cell);
        out.choice(button, text.record(number), choose(segment, number));
        if is_safe {
            synced_x = cell.right;
        } else if slot.column.is_fold() && offset < segment.view.durable {
            synced_x = cell.center_x();
        }
        offset = slot.record.offset + slot.record.len;
        if out.source.focus.has_restarted(out.source.machine.id)
            && !out.source.machine.serves()
            && is_safe
        {
            verdict(out, slot, cell, line);
        }
        if number == at {
            chosen = cell.shrink_x(theme.stroke);
        }
        if has_checksums && !slot.column.is_fold() && (number >= HEAD_RECORDS || number == at) {
            let crc = format!("{:08x}", slot.record.crc);
            let tone = if number == at { Tone::Ink } else { Tone::Muted };
            let wordings = [format!("→ {crc}"), crc].map(|it| Text::mono(it).tone(tone));
            let place = checksums.with_x_of(cell);
            out.add(out.label(format!("crc of {name}"), wordings, place, Anchor::Middle));
            chain.right = chain.right.min(cell.left);
        }
    }
    if has_checksums {
        out.note("chain", text.chain, chain, Anchor::End);
    }

    end_of_file(out, segment, rest);
    if slots.last().is_none_or(|it| it.record.kind() != RecordKind::Damaged) {
        sync_line(out, segment.view.seq, synced_x, synced_x < rest.left, line);
    }
    chosen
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

/// Pins to a record whether a start can read it.
fn verdict(out: &mut CloseUpBuilder, slot: &Slot, cell: Rect, line: Rect) {
    let (sign, hue) = if slot.record.kind() == RecordKind::Damaged {
        ("✕", Hue::Alarm)
    } else {
        ("✓", Hue::You)
    };
    let rect = Rect::square(
        Point { x: cell.left + out.theme.margin, y: cell.top + out.theme.gap },
        out.theme.line_height + out.theme.gap,
    );
    let id = out.id(Layer::Losses, format!("verdict {}", slot.column.from));
    let beat = READING_BEATS
        [(cell.center_x() - line.left) as usize * READING_BEATS.len() / line.width() as usize];
    let beat = if hue == Hue::Alarm { Beat::Notify } else { beat };
    let mark =
        out.theme.tile(id, &[Text::literal(sign).bold().tone(Tone::Hue)], Style::Outlined, rect);
    out.add(mark.shape(Shape::Round).hue(hue).beat(beat));
}

/// Draws where the last fsync has ended.
fn sync_line(out: &mut CloseUpBuilder, seq: u64, x: i32, has_unsynced: bool, line: Rect) {
    let (theme, text) = (out.theme, &out.words.closeup);
    let above = line.above(theme.line_height + theme.gap);
    out.add(out.rule(&format!("fsync {seq}"), x, above.union(line.expand(theme.stroke))));
    let place = Rect { right: x - theme.padding, ..above };
    let name = format!("safe {seq}");
    let safe = out.label(name, [Text::words(text.safe_on_disk).bold()], place, Anchor::End);
    out.add(safe);
    if has_unsynced {
        let wordings = [text.not_synced_more, text.not_synced].map(Text::note);
        let place = Rect { left: x + theme.padding, ..above };
        out.add(out.label(format!("unsynced {seq} {x}"), wordings, place, Anchor::Start));
    }
}

fn record(
    out: &CloseUpBuilder,
    name: &str,
    Slot { column, record }: &Slot,
    is_safe: bool,
    cell: Rect,
) -> Element {
    let (words, kind) = (out.words, record.kind());
    if column.is_fold() {
        let count = column.to - column.from + 1;
        let lines = [out.fit(
            [words.closeup.more(count as usize), measure::count(count)].map(Text::note),
            cell,
        )];
        return out.tile(format!("fold at {name}"), &lines, Style::Folded, cell);
    }

    let title =
        out.fit([words.wal.kinds(kind), words.wal.kinds_short(kind)].map(Text::words), cell);
    let number = |name: &str, number: u64| {
        out.fit([Text::literal(format!("{name} {number}")), Text::literal(number)], cell)
    };
    let (lines, style, hue) = match &record.content {
        RecordContent::Entry { index, term, label, .. } => {
            let content =
                out.fit(out.painter.label_wordings(label).into_iter().map(Text::bold), cell);
            let (style, hue) = if is_yours(out.source, record) {
                (Style::Solid, Hue::You)
            } else {
                (Style::Tinted, Hue::Term(*term))
            };
            (vec![Text::words(words.pages.entry(*index)), content], style, hue)
        }
        RecordContent::State(state) => {
            (vec![title, number("commit", state.commit)], Style::Band, Hue::Grey)
        }
        RecordContent::Snapshot { index, .. } => {
            (vec![title, number("index", *index)], Style::Band, Hue::Grey)
        }
        RecordContent::Metadata(_) | RecordContent::Crc(_) => {
            (vec![title.tone(Tone::Muted)], Style::Folded, Hue::Grey)
        }
        RecordContent::Unknown(_) | RecordContent::Damaged(_) => {
            (vec![title.bold()], Style::Solid, Hue::Alarm)
        }
    };
    let tile = out.tile(name, &lines, if is_safe { style } else { Style::Dashed }, cell).hue(hue);
    let tile = tile
        .aliases(label_of(record).map(Label::aliases).unwrap_or_default())
        .aliases([words.wal.kinds_short(kind).into()]);
    // under a load, they'd fall on each other
    if is_safe || !out.source.focus.is_write() {
        tile
    } else {
        tile.origin(Origin::Within(cell.above(cell.height())))
    }
}
