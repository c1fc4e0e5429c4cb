//! One member as a machine with a memory and a disk. Each part has a fixed place, so two runs that
//! crash at different moments only differ in what they've saved.
//!
//! ```text
//!  (OK)       ╭ memory ─────────── dog ╮
//!  you ───── (n1)                      │
//!             │  WAL          Database │
//!        disk │  [cat] [dog]       cat │
//!             ╰    4     5    up to 4  ╯
//! ```

use super::{
    Drawing,
    layout::{BESIDE_WIDTH, CLIENTS_HEIGHT, CLIENTS_WIDTH, Layout, Sizes},
};
use crate::{
    handles::HandleBuilder,
    layouts::LayoutHints,
    omitted::Omitted,
    options::Options,
    read::{
        Capacity, Row, Rows, Source,
        disks::Disks,
        entry::label::{Label, Purpose},
        inside::{Inside, backend::Tile},
        log::{Entry, Safety},
        staging::{CardId, Link},
    },
    scene::{
        Anchor, Axis, Beat, CubicBezier, Element, ElementKind, Em, Hue, Inner, Point, Rect, Scale,
        Scene, Shape, Style, Text, Theme, Tone,
    },
    widgets::{EntryTile, Face, Member, Painter, missing_entry},
};
use engine::base::{Index, MachineId};

/// The height of the memory, and that of the disk. Each has a title above a line of tiles.
const PART_HEIGHT: Em = Em(8.2);
const PHONE_PART_HEIGHT: Em = Em(6.9);
/// The disk is this much higher if it has a line of indexes below its tiles.
const INDEXES_HEIGHT: Em = Em(2.3);
const TILE: Em = Em(4.3);
const PHONE_TILE: Em = Em(3.5);
/// From the client to the machine.
const WIRE_WIDTH: Em = Em(7.0);
/// The database's part of the machine's width.
const DATABASE_PERCENT: i32 = 36;
const CAPACITY: Capacity = Capacity { indexes: 16, revisions: 8, fold_step: 1, has_one_key: false };

/// Returns true if a figure draws an opened member this way.
pub fn is_machine(omitted: Omitted) -> bool {
    omitted.is_bare() && omitted.housekeeping
}

pub fn machine_height(theme: &Theme, omitted: Omitted, width: i32) -> i32 {
    let parts = if width < theme.px(BESIDE_WIDTH) {
        theme.px(CLIENTS_HEIGHT) + 2 * theme.px(PHONE_PART_HEIGHT)
    } else {
        2 * theme.px(PART_HEIGHT)
    };
    parts + indexes_height(theme, omitted) + theme.margin
}

fn indexes_height(theme: &Theme, omitted: Omitted) -> i32 {
    if omitted.indexes { 0 } else { theme.px(INDEXES_HEIGHT) }
}

pub(super) fn draw(
    source: &Source,
    member: MachineId,
    hints: &LayoutHints,
    options: &Options,
    disks: &mut Disks,
    handles: Option<&mut HandleBuilder>,
) -> (Rows, Scene) {
    let source =
        &Source { omitted: source.omitted.with_only(member), has_clients: true, ..*source };
    let rows = Rows::read_figure(source, CAPACITY, disks);
    // a machine always has its client
    let hints = &LayoutHints { has_clients: true, prompt: None, ..*hints };
    let (theme, (width, height)) = (&hints.theme, hints.stage.size());
    let mut scene = Scene { width, height, elements: Vec::new() };

    let mut sizes = Sizes::new(hints, 1, 1);
    let mut body = hints.stage.with_height(machine_height(theme, hints.omitted, width));
    sizes.tile = theme.px(if sizes.is_phone { PHONE_TILE } else { TILE });
    if sizes.is_phone {
        sizes.clients = body.take_top(theme.px(CLIENTS_HEIGHT));
        sizes.gutter = body.take_left(sizes.tile / 2 + theme.margin);
    } else {
        sizes.clients = body.take_left(theme.px(CLIENTS_WIDTH));
        sizes.gutter = body.take_left(theme.px(WIRE_WIDTH));
    }
    let body = body.expand(-theme.stroke).with_height(body.height() - theme.margin);

    let mut layout = Layout::new(&sizes, &rows);
    let [memory, _] = parts(hints, body);
    let circle = Rect::square(Point { x: body.left, y: memory.center_y() }, sizes.tile);
    for frames in &mut layout.rows {
        (frames.whole, frames.circle) = (body, circle);
    }
    let names = rows.short_names();
    let painter = Painter { theme: sizes.small, words: options.words, names: &names };
    let (theme, indexes, revisions) = (painter.theme, None, Scale::new(&[], 1, body));
    let figure = Drawing {
        painter,
        theme,
        source,
        options,
        hints,
        rows: &rows,
        sizes,
        layout,
        indexes,
        revisions,
    };

    if let Some((row, inside)) = rows.row(member).zip(rows.inside.as_ref()) {
        figure.machine(&mut scene, row, inside, body, circle);
        let wires = figure.clients(&mut scene);
        figure.messages(&mut scene, &wires);
    }
    if let Some(handles) = handles {
        handles.subjects(&mut scene);
    }
    if rows.omitted.terms {
        scene.recolor_terms(|_| Omitted::ANY_TERM);
    }
    (rows, scene)
}

/// Returns the memory, and the disk without its line of indexes.
fn parts(hints: &LayoutHints, mut body: Rect) -> [Rect; 2] {
    body.take_bottom(indexes_height(&hints.theme, hints.omitted));
    [body.row(0, 2), body.row(1, 2)]
}

impl Drawing<'_> {
    fn machine(&self, scene: &mut Scene, row: &Row, inside: &Inside, body: Rect, circle: Rect) {
        let (theme, text, member) = (&self.theme, &self.painter.words.inside, inside.member);
        let [memory, disk] = parts(self.hints, body);
        let ground = |inner, rect, style| {
            Element::new(ElementKind::Inner(inner).shared(), rect, Shape::Box(theme.margin), style)
        };
        let (style, hue, name) = if inside.is_running {
            (Style::Memory, Hue::Term(row.member.term), Text::note(text.memory))
        } else {
            (Style::Solid, Hue::Grey, Text::words(text.memory_gone).bold().tone(Tone::Inverse))
        };
        scene.add(ground(Inner::Outline, body, style).hue(hue).classes("memory machine"));
        scene.add(
            ground(Inner::Disk, Rect { bottom: body.bottom, ..disk }, Style::Disk)
                .classes("machine"),
        );

        Member { has_crown: self.rows.has_roles(), ..Member::button(self.painter.words, row) }
            .draw(&self.painter, scene, circle);

        let label = |inner: Inner, text: Text, frame: Rect| {
            theme.label(inner.of(member), &theme.fit([text], frame.width()), frame, Anchor::Start)
        };
        let title = |card_id, name: &str, frame| {
            label(Inner::Name(card_id), Text::note(name).bold(), frame)
        };
        let (
            [memory_name, unsynced, changes_name, changes],
            [wal_name, wal, database_name, database],
        ) = (self.quarters(memory), self.quarters(disk));
        let right = if inside.is_running { memory_name.right } else { body.right };
        scene.add(label(Inner::MemoryName, name, Rect { right, ..memory_name }).classes("machine"));
        let corner = Rect { left: disk.left + theme.padding, right: wal.left, ..wal };
        scene.add(label(Inner::DiskName, Text::note(text.disk), corner));

        let is_drawn = |card_id| !self.rows.omitted.card(card_id);
        if is_drawn(CardId::Wal) {
            scene.add(title(CardId::Wal, text.card_name(CardId::Wal), wal_name));
            self.wal(scene, inside, wal, unsynced);
        }
        let Ok(backend) = &inside.backend else { return };
        if is_drawn(CardId::Database) {
            scene.add(title(CardId::Database, text.card_name(CardId::Database), database_name));
            scene.elements.extend(self.value(member, &backend.file, database));
            if let Some(line) = self.index_line(database) {
                let (id, line) = (
                    Inner::Summary(CardId::Database).of(member),
                    Rect { right: line.right - theme.gap, ..line },
                );
                scene.add(self.painter.saved_index(id, backend.index, line, Anchor::Start));
            }
        }
        if is_drawn(CardId::Keys)
            && let Some(value) = self.value(member, &backend.batch, changes)
        {
            scene.add(title(CardId::Keys, text.newest_changes, changes_name).beat(Beat::Apply));
            self.read_back(scene, member, value.rect);
            scene.add(value);
        }
    }

    /// Returns the place for an index below something on the disk, unless the lesson leaves those out.
    fn index_line(&self, above: Rect) -> Option<Rect> {
        let line = above.below(self.theme.chip_pitch() + self.theme.gap);
        (!self.rows.omitted.indexes).then(|| line.with_height(self.theme.chip_height))
    }

    /// Draws an entry's index. It looks like the database's own once that has the entry, which a restart then skips.
    fn index(&self, scene: &mut Scene, inside: &Inside, index: Index, tile: Rect) {
        let Some(line) = self.index_line(tile) else { return };
        let is_saved = inside.backend.as_ref().is_ok_and(|it| index <= it.index);
        let style = if is_saved { Style::Solid } else { Style::Card };
        let id = ElementKind::Number(Axis::Index, index as i64).of(inside.member);
        scene.add(self.theme.chip(id, Text::literal(index).bold(), style, line, Anchor::Middle));
    }

    /// Divides the memory or the disk into a title and a line on the left, and the same on the right.
    fn quarters(&self, part: Rect) -> [Rect; 4] {
        let (theme, tile) = (&self.theme, self.sizes.tile);
        let mut left = part.with_height(theme.chip_height + tile + theme.gap);
        left.take_left(if self.sizes.is_phone { tile } else { tile + theme.padding });
        let mut right = left.take_right(part.width() * DATABASE_PERCENT / 100);
        let titles = [left.take_top(theme.chip_height), right.take_top(theme.chip_height)];
        [titles[0], left.take_top(tile), titles[1], right.take_top(tile)]
    }

    /// Draws the last entries that clients have written. The last place is kept for the section's own.
    /// Until its fsync is over, a crash may take an entry, so it waits above its place.
    fn wal(&self, scene: &mut Scene, inside: &Inside, mut line: Rect, in_memory: Rect) {
        let (painter, member, Ok(wal)) = (&self.painter, inside.member, &inside.wal) else {
            return;
        };
        let mut requests = self.rows.clients.iter().flat_map(|client| &client.request);
        let put =
            requests.find(|request| Label::of_request(&request.asked).purpose == Purpose::Put);
        let is_own = |entry: &Entry| {
            put.is_some_and(|it| {
                it.index == Some(entry.index) && Label::of_request(&it.asked) == entry.label
            })
        };
        let entries = wal.records.iter().flat_map(|(_, entry)| entry);
        let entries = Vec::from_iter(entries.filter(|it| !it.label.purpose.is_internal()));

        let vacant = |rect: Rect| {
            let id = Inner::Vacant(CardId::Wal, rect.left as usize).of(member);
            missing_entry(painter, id, Vec::new(), rect)
        };
        let pitch = self.sizes.tile + self.theme.gap;
        let has_own = entries.iter().any(|it| is_own(it));
        let room = ((line.width() / pitch) as usize).saturating_sub(usize::from(!has_own));
        for entry in &entries[entries.len().saturating_sub(room)..] {
            let Entry { index, term, .. } = **entry;
            let safety = if index > wal.synced { Safety::NotOnDisk } else { Safety::Committed };
            let is_followed = is_own(entry) || self.rows.read_back(member) == Some(index);
            let entry = &Entry { is_followed, ..(*entry).clone() };
            let mut rect =
                line.take_left(pitch).align(self.sizes.tile, line.height(), Anchor::Start);
            self.index(scene, inside, index, rect);
            if safety == Safety::NotOnDisk {
                scene.add(vacant(rect));
                rect = in_memory.with_x_of(rect);
            }

            let id = Inner::Record { index, term }.of(member);
            scene.add(
                EntryTile::new(entry, safety, Face::Value)
                    .element(painter, id, rect)
                    .beat(Beat::Append),
            );
        }
        if put.is_some() && !has_own {
            scene.add(vacant(line.align(self.sizes.tile, line.height(), Anchor::Start)));
        }
    }

    /// Returns the first key's newest value among some rows. It's one element in memory and on disk, so it sinks when it's saved.
    fn value(&self, member: MachineId, tiles: &[Tile], frame: Rect) -> Option<Element> {
        let (theme, key) = (&self.sizes.large, self.rows.keys.first()?);
        let rows =
            tiles.iter().flat_map(|tile| tile.rows.iter().map(move |(_, label)| (tile, label)));
        let (tile, label) = rows.rev().find(|(_, it)| it.key.as_ref() == Some(key))?;

        let painter = Painter { theme: *theme, ..self.painter };
        let sign = painter
            .label_word(label, frame.width())
            .bold()
            .with_glyph_size(frame.height() * 9 / 10);
        let word = label.value.as_ref().filter(|_| sign.is_pictorial());
        let word = word.map(|it| sign.clone() + Text::literal(String::from_utf8_lossy(it)).bold());
        let revision = Text::note(self.painter.words.stage.revision(tile.piece.to));
        let dated = word.clone().map(|word| word + revision);
        let dated = if self.rows.omitted.revisions { None } else { dated };
        let text = theme.fit(dated.into_iter().chain(word).chain([sign]), frame.width());
        let value = theme.label(Inner::Row(tile.piece.to).of(member), &text, frame, Anchor::Start);
        Some(value.aliases(label.aliases()).beat(Beat::Apply))
    }

    /// Draws the way from the WAL to a value in memory, once a restart has applied its entry again.
    fn read_back(&self, scene: &mut Scene, member: MachineId, value: Rect) {
        let Some(index) = self.rows.read_back(member) else { return };
        let record = scene.elements.iter().find(|it| {
            matches!(it.id.kind, ElementKind::Inner(Inner::Record { index: own, .. }) if own == index)
        });
        let Some(record) = record else { return };
        let (from, to) = (record.rect.center_top(), value.expand(self.theme.gap).left_center());
        let bend = Point { y: to.y, ..from };
        let route = Shape::Arrow(CubicBezier { from, controls: [bend; 2], to });
        let arrow =
            Element::new(Inner::Link(Link::Replay).of(member), Rect::default(), route, Style::Line);
        scene.add(arrow.hue(Hue::You).beat(Beat::Apply));
    }
}
