//! The WAL as a row of files, with the same tiles as the log.
//!
//! ```text
//!                              (snapshot at 8)
//!  segment 0    segment 1     segment 2 ┃      segment 3
//!  ┆ deleted ┆  │ 4  5  6 │   │ 7   8   ┃ 9 │  │ 10      │
//!                released               └─ a restart replays these ─┘
//! ```

use crate::{
    layouts::closeup::{CloseUp, CloseUpBuilder, PartSource},
    options::Choice,
    read::{
        Rows,
        closeup::{segments::WalFile, wal_index::WalIndex},
        entry::label::Label,
        inside::wal::Wal,
    },
    scene::{
        Anchor, Beat, Element, Em, Hue, Inner, Layer, Point, Rect, Scene, Shape, Style, Text,
        Theme, Tone, columns::Column,
    },
    text::size,
    widgets::{EntryTile, Face, File, FileState, Floors, FreeSpace},
};
use engine::{
    base::Index,
    etcd::wal::segment::SEGMENT_BYTES,
    lab::{insight::story::Kind, lesson::CloseUpLayer},
};

/// The line of the title and of the snapshot, and each row of files with its words.
const TITLE_HEIGHT: Em = Em(2.6);
const ROW_HEIGHT: Em = Em(12.6);
const NARROW_ROW_HEIGHT: Em = Em(9.6);
const FILE_HEIGHT: Em = Em(6.4);
const NARROW_FILE_HEIGHT: Em = Em(5.6);
const PITCH: Em = Em(3.0);
const WORDS_PITCH: Em = Em(5.0);
/// Entries with words get up to this much more.
const MAX_STRETCH: Em = Em(3.4);
const NEARLY_FULL: u64 = 80;
const MIN_COLUMNS: usize = 3;
const MAX_COLUMNS: usize = 6;
/// A phone has two rows of two files.
const NARROW_ROWS: usize = 2;

/// Says how far the segments have come in their life, once there are several.
pub(super) fn state(source: &PartSource, rows: &Rows) -> Option<(String, &'static str)> {
    let (text, member) = (&source.words.closeup, source.machine.id);
    let wal = rows.inside.as_ref()?.wal.as_ref().ok()?;
    let released = wal.segments.iter().filter(|it| it.seq < wal.locked).count();
    match (wal.segments[0].seq, released) {
        (0, 0) if wal.segments.len() == 1 => None,
        (0, 0) => Some((text.has_segments(wal.segments.len(), member), text.has_segments_more)),
        (0, _) => Some((text.has_released(released), text.has_released_more)),
        (purged, _) => Some((text.has_purged(purged), text.has_released_more)),
    }
}

/// The places of the files.
struct Grid {
    band: Rect,
    /// How many files stand in a row, and how many rows there are.
    across: usize,
    rows: usize,
    /// The columns of each place.
    columns: Vec<usize>,
    /// What each column gets beyond a tile's side.
    stretch: i32,
}

fn file_width(theme: &Theme, columns: usize) -> i32 {
    theme.px(PITCH) * columns as i32 + 2 * theme.gap
}

/// Returns how much wider each column can be, if the fullest row is to fit.
fn stretch(theme: &Theme, columns: &[usize], across: usize, width: i32) -> i32 {
    let of_row = |row: &[usize]| {
        let used: i32 = row.iter().map(|it| file_width(theme, *it) + theme.padding).sum();
        (width - used) / row.iter().sum::<usize>() as i32
    };
    columns.chunks(across).map(of_row).fold(theme.px(MAX_STRETCH), i32::min).max(0)
}

/// Gives each place of a row the columns that it wants, and takes from the widest and oldest until all fit.
fn share(theme: &Theme, mut columns: Vec<usize>, width: i32) -> Vec<usize> {
    let pitch = |columns: &usize| file_width(theme, *columns) + theme.padding;
    while columns.iter().map(pitch).sum::<i32>() > width {
        let Some(widest) = columns.iter_mut().rev().filter(|it| **it > MIN_COLUMNS).max() else {
            break;
        };
        *widest -= 1;
    }
    columns
}

impl Grid {
    fn file(&self, out: &CloseUpBuilder, slot: usize) -> Rect {
        let (theme, is_narrow) = (&out.theme, out.source.is_narrow());
        let mut row = self.band.row(slot / self.across, self.rows).shrink_x(theme.margin);
        row.take_top(theme.chip_pitch() + if is_narrow { 0 } else { theme.padding });
        let before = &self.columns[slot - slot % self.across..slot];
        let width = |columns: usize| file_width(theme, columns) + self.stretch * columns as i32;
        row.take_left(before.iter().map(|it| width(*it) + theme.padding).sum());
        let height = theme.px(if is_narrow { NARROW_FILE_HEIGHT } else { FILE_HEIGHT });
        row.take_top(height).take_left(width(self.columns[slot]))
    }
}

pub(super) fn draw(source: &PartSource, rows: &Rows, wal: &Wal, newest: &mut WalIndex) -> CloseUp {
    let is_narrow = source.is_narrow();
    let bands = if is_narrow { NARROW_ROWS as f32 * NARROW_ROW_HEIGHT.0 } else { ROW_HEIGHT.0 };
    let height = Em(TITLE_HEIGHT.0 + bands);
    let source = &source.sized(height);
    let (theme, snapshot) = (source.theme, rows.inside.as_ref().and_then(|it| it.snapshot));

    let width = source.size.0 - 2 * theme.margin + theme.padding;
    let across = (width / (file_width(&theme, MIN_COLUMNS) + theme.padding)).max(2) as usize;
    let (row_count, ghosts) =
        (if is_narrow { NARROW_ROWS } else { 1 }, usize::from(wal.segments[0].seq > 0));
    let names = source.timeline.world().names();
    let files = WalFile::read(
        source.machine,
        &names,
        (rows, wal),
        (across * row_count - ghosts).max(3),
        newest,
    );
    let ghosts = ghosts.min(across * row_count - files.len().min(across * row_count));

    let needed = Vec::from_iter(files.iter().map(|file| file.columns(snapshot, MAX_COLUMNS).len()));
    // the newest file will be as full as the others
    let full = needed.iter().copied().max().unwrap_or(0);
    let wanted = needed[..files.len() - 1].iter().chain([&full]).map(|it| MIN_COLUMNS.max(*it));
    let wanted = Vec::from_iter(std::iter::repeat_n(MIN_COLUMNS, ghosts).chain(wanted));
    let columns =
        Vec::from_iter(wanted.chunks(across).flat_map(|row| share(&theme, row.into(), width)));
    let labels = files.iter().flat_map(|file| file.entries().map(|(entry, _)| &entry.label));

    let labels = Vec::from_iter(labels);
    let stretch = if labels.iter().copied().any(is_wordy) {
        stretch(&theme, &columns, across, width)
    } else {
        0
    };
    let short_names = rows.short_names_with(labels, []);
    let mut out = CloseUpBuilder::new(source, &short_names, height);
    out.stage = out.stage.at_most(out.stage.width(), theme.px(height));

    let mut band = out.stage;
    let title = band.take_top(theme.px(TITLE_HEIGHT));
    let grid = Grid { band, across, rows: row_count, columns, stretch };
    Floors { memory: None, disk: band, is_running: true, corner: Anchor::End }
        .draw(&out.painter, &mut out.result.scene);
    if ghosts > 0 {
        let frame = grid.file(&out, 0);
        deleted(&mut out, wal.segments[0].seq - 1, frame);
    }
    let mut placed = Vec::new();
    for (at, file) in files.iter().enumerate() {
        let (frame, columns) = (grid.file(&out, ghosts + at), grid.columns[ghosts + at]);
        let own = file.columns(snapshot, columns);
        let is_newest = at + 1 == files.len();
        let percent = is_newest.then(|| percent_full(rows, wal));
        sheet(&mut out, file, percent, frame);
        for (column, cell) in own.iter().zip(cells(&theme, file, &own, columns, frame)) {
            entry(&mut out, rows, file, column, cell);
            placed.push((*column, cell));
        }
    }

    let mut space = FreeSpace::new(out.stage);
    marks(&mut out, rows, &placed, title, &mut space);
    heading(&mut out, title, &mut space);
    out.links(
        CloseUpLayer::First,
        &[(CloseUpLayer::First, ""), (CloseUpLayer::Records, source.words.closeup.records)],
    );
    out.result
}

/// Divides a file that has room for so many columns. Entries with words share the room that it doesn't use yet.
fn cells(theme: &Theme, file: &WalFile, own: &[Column], room: usize, frame: Rect) -> Vec<Rect> {
    let mut line = frame.shrink_x(theme.gap);
    let pitch = line.width() / room as i32;
    let has_words = |column: &Column| file.entry(column).is_some_and(|(it, _)| is_wordy(&it.label));
    let spare = pitch * room.saturating_sub(own.len()) as i32;
    let extra = spare / own.iter().filter(|it| has_words(it)).count().max(1) as i32;
    let extra = extra.min(theme.px(WORDS_PITCH) - pitch).max(0);
    own.iter()
        .map(|column| line.take_left(pitch + if has_words(column) { extra } else { 0 }))
        .collect()
}

fn is_wordy(label: &Label) -> bool {
    !label.purpose.is_internal() && label.value.as_ref().and_then(|it| Text::face(it)).is_none()
}

fn percent_full(rows: &Rows, wal: &Wal) -> u64 {
    let newest = &wal.segments[wal.segments.len() - 1];
    if rows.step() == Some(Kind::Cut) { 100 } else { wal.percent_full(newest) }
}

fn heading(out: &mut CloseUpBuilder, line: Rect, space: &mut FreeSpace) {
    let (text, theme) = (&out.words.closeup, out.theme);
    let name = Text::words(text.wal_of(out.source.machine.id)).bold().tone(Tone::Muted);
    let bytes = match out.source.timeline.scenario().segment_bytes {
        SEGMENT_BYTES => text.real_segment_size.into(),
        bytes => text.segment_size(&size(bytes)),
    };
    // a lesson says that in its text
    let long = out.source.has_links().then(|| name.clone() + Text::note(format!("· {bytes}")));
    long.into_iter().chain([name]).find_map(|words| {
        let label = theme.label(out.id(Layer::Elements, "title"), &words, line, Anchor::Start);
        let places = [Anchor::Start, Anchor::End]
            .map(|end| line.align(label.rect.width(), label.rect.height(), end));
        space.place(&mut out.result.scene, label, places)
    });
}

fn name(out: &CloseUpBuilder, first: u64, last: u64) -> [Text; 2] {
    let text = &out.words.inside;
    let whole =
        if first == last { text.segment(last) } else { text.segments(first as i64, last as i64) };
    [Text::words(whole), out.painter.range(first as i64, last as i64, i32::MAX)]
}

/// Draws the place of the files that a purge has deleted.
fn deleted(out: &mut CloseUpBuilder, last: u64, frame: Rect) {
    let line = frame.above(out.theme.chip_height).shrink_x(out.theme.stroke);
    let wordings = name(out, 0, last).map(|it| it.tone(Tone::Muted));
    out.add(out.label(format!("segment {last}"), wordings, line, Anchor::Start));
    let (id, word) = (
        Inner::Segment(last).of(out.source.machine.id),
        Text::note(out.words.inside.deleted).bold(),
    );
    out.add(
        File { state: FileState::Deleted }
            .element(&out.painter, id, &[word], frame)
            .changes(Beat::Answer),
    );
}

/// Draws a file with its name above it, and its state below it. Only the newest has a `percent`.
fn sheet(out: &mut CloseUpBuilder, file: &WalFile, percent: Option<u64>, frame: Rect) {
    let (theme, text, seq) = (out.theme, &out.words.inside, file.last_seq);
    let state = if file.is_released { FileState::Released } else { FileState::InUse };
    let sheet = File { state }.element(
        &out.painter,
        Inner::Segment(seq).of(out.source.machine.id),
        &[],
        frame,
    );
    out.add(sheet.beat(Beat::Request).changes(Beat::Notify));
    if out.source.has_links() {
        let to = Choice {
            of: percent.is_none().then_some(seq),
            layer: CloseUpLayer::Records,
            ..Choice::default()
        };
        out.target(frame, out.words.closeup.open_segment(seq), to);
    }

    let wordings = name(out, file.first_seq, seq).map(|it| it.bold().tone(Tone::Muted));
    let title = out.label(
        format!("segment {seq}"),
        wordings,
        frame.above(theme.chip_height).shrink_x(theme.stroke),
        Anchor::Start,
    );
    let rest = Rect { left: title.rect.right + theme.gap, right: frame.right, ..title.rect };
    out.add(title.beat(Beat::Request));
    // a lesson only needs the number when the cut is near
    if let Some(percent) = percent.filter(|it| out.source.has_links() || *it >= NEARLY_FULL) {
        let wordings = [
            Text::note(text.filled(percent)),
            Text::literal(format!("{percent}%")).tone(Tone::Muted),
        ];
        out.add(
            out.label(format!("fullness {seq}"), wordings, rest, Anchor::End).beat(Beat::Append),
        );
    }
    if file.is_released {
        let line = frame.below(theme.chip_pitch());
        let word = out.label(
            format!("state {seq}"),
            [Text::note(text.released).bold()],
            line,
            Anchor::Middle,
        );
        out.add(word.beat(Beat::Notify));
    }
}

/// Draws an entry with its index, or a fold with its range.
fn entry(out: &mut CloseUpBuilder, rows: &Rows, file: &WalFile, column: &Column, mut cell: Rect) {
    let (theme, side) = (out.theme, out.theme.px(PITCH) - out.theme.gap);
    cell.take_bottom(theme.padding);
    let frame = cell.take_bottom(side).at_most(cell.width() - theme.gap, side);
    let line = cell.take_bottom(theme.chip_height);
    let found = file.entry(column).filter(|(it, _)| !it.label.purpose.is_internal());
    let tone = if found.is_some_and(|(it, _)| it.is_followed) { Tone::Hue } else { Tone::Muted };

    if !rows.omitted.indexes {
        let number = out.painter.range(column.from, column.to, line.width()).tone(tone);
        let wordings =
            [number.clone().bold(), number].into_iter().skip(usize::from(column.is_fold()));
        let label = out.label(format!("index {}", column.from), wordings, line, Anchor::Middle);
        out.add(label.hue(Hue::You).beat(Beat::Append).classes(if file.is_released {
            "faded"
        } else {
            ""
        }));
    }
    let member = out.source.machine.id;
    out.add(match found {
        Some((entry, safety)) => {
            let face = if frame.width() > side * 3 / 2 { Face::KeyAndValue } else { Face::Value };
            let tile = EntryTile { entry, safety: *safety, face, is_down: file.is_released };
            let id = Inner::Record { index: entry.index, term: entry.term }.of(member);
            tile.element(&out.painter, id, frame).beat(Beat::Append).changes(Beat::Notify)
        }
        None => {
            let id = Inner::Records { from: column.from as Index }.of(member);
            theme.tile(id, &[Text::ellipsis()], Style::Clear, frame)
        }
    });
}

/// Draws the snapshot as a line after its entry, and a bracket below the entries that follow it.
fn marks(
    out: &mut CloseUpBuilder,
    rows: &Rows,
    placed: &[(Column, Rect)],
    title: Rect,
    space: &mut FreeSpace,
) {
    let (theme, text) = (out.theme, &out.words.inside);
    let saved = rows.inside.as_ref().and_then(|inside| inside.snapshot);
    let (index, words, style) = match (rows.step(), rows.focus.index, saved) {
        (Some(Kind::SnapshotDue), Some(index), _) => (index, text.due(index), Style::Dashed),
        (Some(Kind::Flushed), Some(index), _) => {
            (index, out.words.closeup.database_saved(index), Style::Dashed)
        }
        (.., Some(index)) => (index, text.snapshot_at(index), Style::Solid),
        (.., None) => (0, String::new(), Style::Solid),
    };

    if let Some((_, cell)) = placed.iter().find(|(column, _)| column.has(index as i64)) {
        // on a phone, the line from the top would cross the first row
        let is_below = cell.top > title.bottom + theme.request_height;
        let line = if is_below {
            cell.below(theme.chip_pitch() + theme.gap)
        } else {
            title.with_height(theme.chip_pitch())
        };
        let pill =
            out.pill("snapshot", Text::words(words), style, cell.right, line.with_x_of(out.stage));
        let wall = Rect {
            top: line.center_y().min(cell.top),
            bottom: line.center_y().max(cell.bottom + theme.gap),
            ..*cell
        };
        let rule =
            Element { id: out.id(Layer::Ways, "wall"), ..out.rule("wall", cell.right, wall) };
        clear(&mut out.result.scene, rule.rect, pill.rect);
        space.reserve(pill.rect.expand(theme.gap).clamp(out.stage));
        out.add(rule.beat(Beat::Store));
        out.add(
            Element { id: Inner::Snapshot.of(out.source.machine.id), ..pill }.beat(Beat::Store),
        );
    }

    let after = saved.unwrap_or(0) as i64;
    let replayed = placed.iter().filter(|(column, _)| column.from > after).map(|(_, cell)| *cell);
    let Some(span) = replayed.reduce(Rect::union).filter(|_| !out.source.is_narrow()) else {
        return;
    };
    let Rect { left, right, bottom, .. } = span.shrink_x(theme.gap).below(theme.margin + theme.gap);
    let bracket = format!("M{left} {}V{bottom}H{right}v-{}", bottom - theme.padding, theme.padding);
    out.add(
        out.line("replayed", Shape::Path(bracket), Style::Line).hue(Hue::You).changes(Beat::Store),
    );
    let words = Text::words(out.words.closeup.replays).bold().tone(Tone::Hue);
    let line = Rect { top: bottom + theme.gap, bottom: bottom + theme.chip_pitch(), ..span };
    let mut label = theme.label(out.id(Layer::Elements, "replayed"), &words, line, Anchor::Middle);
    label.rect = label.rect.clamp_x(out.stage.shrink_x(theme.margin));
    out.result.scene.remove_labels_at(label.rect);
    out.add(label.hue(Hue::You).changes(Beat::Store));
}

/// Removes the words that the snapshot's pill would cover, and moves a file's name off its line.
fn clear(scene: &mut Scene, line: Rect, pill: Rect) {
    scene.remove_labels_at(pill);
    let is_crossed = |it: &Element| it.shape == Shape::None && it.rect.intersects(line);
    let (names, rest): (Vec<_>, Vec<_>) = scene.elements.drain(..).partition(is_crossed);
    scene.elements = rest;
    for mut name in names.into_iter().filter(|it| it.captions[0].anchor == Anchor::Start) {
        name.rect =
            name.rect.translate(Point { x: line.right + line.width() * 2 - name.rect.left, y: 0 });
        scene.remove_labels_at(name.rect);
        scene.add(name);
    }
}
