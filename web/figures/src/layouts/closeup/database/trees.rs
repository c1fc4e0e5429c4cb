//! The tree before a commit and its copy, each below its meta page. They share the leaves that the
//! commit leaves alone.
//!
//! ```text
//!          │      [meta page]     ┆meta page┆
//!   WAL    │        [root]          ┆root┆ free
//!  [owl]   │  [cat dog]  [bee yak]    ┆bee yak owl┆
//! ```

use crate::{
    layouts::closeup::{CloseUp, CloseUpBuilder, PartSource},
    options::Choice,
    read::{
        Rows,
        closeup::{
            pages::{Database, MetaState},
            trees::{self, Leaf, Side, TreeState},
        },
        disks::Disks,
        log::{Entry, Safety},
        staging::MemberPart,
    },
    scene::{
        Anchor, Beat, Element, Em, Hue, Inner, Layer, Origin, Point, Rect, Shape, Style, Text, Tone,
    },
    widgets::{EntryTile, Face, File, FileState, Floors},
};
use account::steps::StepKind;
use engine::lab::lesson::CloseUpLayer;

const HEIGHT: Em = Em(19.6);
const WAL_WIDTH: Em = Em(7.6);
const PAGE_WIDTH: Em = Em(7.2);
const LEAF_WIDTH: Em = Em(11.0);
const PAGE_HEIGHT: Em = Em(3.4);
const FACE: Em = Em(1.9);
/// A commit that splits a leaf writes two.
const NEW_LEAVES: usize = 2;

struct Trees<'a> {
    /// Before the commit, and after it.
    sides: &'a [Side; 2],
    /// The leaves from left to right, each with the sides that have it.
    leaves: Vec<(&'a Leaf, [bool; 2])>,
    has_numbers: bool,
    /// The lines of the words above, of the meta pages, the roots and the leaves, and of the words below.
    lines: [Rect; 5],
}

pub(super) fn draw(source: &PartSource, db: &Database, disks: &mut Disks) -> CloseUp {
    let source = &source.sized(HEIGHT);
    let (theme, machine, rows) = (source.theme, source.machine, source.rows(3, (&[], &[]), disks));
    let write = newest_write(&rows);
    let saved = rows.inside.iter().flat_map(|inside| &inside.backend).map(|it| it.index).next();
    let is_behind = db.pending > 0 || write.is_some_and(|(entry, _)| Some(entry.index) > saved);
    let mut steps = source.steps.of_action(source.timeline.cursor()).iter();
    let has_crashed = !machine.is_up()
        || steps.any(|it| it.kind == StepKind::Restarted && it.member == machine.id);
    let sides = &trees::read(machine, db, is_behind, has_crashed);

    let leaves = leaves(sides, source.is_narrow());
    let labels =
        leaves.iter().flat_map(|(leaf, _)| leaf.rows.iter().flatten().map(|(_, label)| label));
    let names = rows.short_names_with(labels, []);
    let mut out = CloseUpBuilder::new(source, &names, HEIGHT);
    let mut disk = out.stage;
    Floors { memory: None, disk, is_running: true, corner: Anchor::End }
        .draw(&out.painter, &mut out.result.scene);

    let beside = disk.take_left(if source.is_narrow() { 0 } else { theme.px(WAL_WIDTH) });
    let (page, words) = ((theme.px(PAGE_HEIGHT), 0), (theme.chip_pitch() + theme.gap, 0));
    let [top, metas, _, roots, _, lowest, bottom] = disk.shrink_x(theme.padding).bands([
        words,
        page,
        (theme.line_height, 2),
        page,
        (theme.chip_height, 3),
        page,
        words,
    ]);
    let trees = Trees {
        sides,
        leaves,
        has_numbers: !rows.omitted.revisions,
        lines: [top, metas, roots, lowest, bottom],
    };
    trees.draw(&mut out);
    if !source.is_narrow() {
        wal(&mut out, write, beside, lowest);
        let name = Text::note(source.words.inside.part_name(MemberPart::Database)).bold();
        let label = theme.label(out.id(Layer::Elements, "title"), &name, top, Anchor::Start);
        // it keeps clear of the words above the newer meta page
        let is_left = sides[0].state == TreeState::Current;
        let end = if is_left { Anchor::End } else { Anchor::Start };
        let rect = top.shrink_x(theme.gap).align(label.rect.width(), label.rect.height(), end);
        out.add(Element { rect, ..label });
    }
    super::links(&mut out, CloseUpLayer::Tree);
    out.result
}

/// Returns the last entry in the WAL that a client has written, and whether it's on the disk.
fn newest_write(rows: &Rows) -> Option<(&Entry, bool)> {
    let wal = rows.inside.as_ref()?.wal.as_ref().ok()?;
    let entry =
        wal.records.iter().flat_map(|(_, entry)| entry).rfind(|it| it.label.key.is_some())?;
    Some((entry, entry.index <= wal.synced))
}

/// Returns the last leaf that both trees have, the last one of the first alone, and the last ones of the second.
fn leaves(sides: &[Side; 2], is_narrow: bool) -> Vec<(&Leaf, [bool; 2])> {
    let [before, after] =
        sides.each_ref().map(|side| side.tree.as_ref().map_or(&[][..], |it| &it.leaves));
    let last = |leaves: Vec<_>, count: usize| {
        Vec::from_iter(leaves.iter().copied().skip(leaves.len().saturating_sub(count)))
    };
    let only =
        |own: &[Leaf], other: &[Leaf], leaf: &Leaf| own.contains(leaf) && !other.contains(leaf);
    let shared = before.iter().filter(|leaf| after.contains(leaf)).map(|leaf| (leaf, [true, true]));
    let old =
        before.iter().filter(|leaf| only(before, after, leaf)).map(|leaf| (leaf, [true, false]));
    let new =
        after.iter().filter(|leaf| only(after, before, leaf)).map(|leaf| (leaf, [false, true]));
    let old_count = if after.is_empty() { NEW_LEAVES } else { 1 };
    [
        last(shared.collect(), 1),
        last(old.collect(), old_count),
        last(new.collect(), if is_narrow { 1 } else { NEW_LEAVES }),
    ]
    .concat()
}

/// Draws the WAL beside the database, with the newest write. That is safe whatever becomes of the commit.
fn wal(out: &mut CloseUpBuilder, write: Option<(&Entry, bool)>, frame: Rect, line: Rect) {
    let (theme, member) = (out.theme, out.source.machine.id);
    let rule = out.rule("divider", frame.right, frame.expand(-theme.margin));
    out.add(Element { style: Style::Tinted, ..rule }.hue(Hue::Grey));

    let sheet =
        line.with_x_of(frame.shrink_x(theme.margin)).with_height(line.height() + theme.margin);
    let name = Text::note(out.words.inside.part_name(MemberPart::Wal)).bold();
    out.add(out.label("wal", [name], sheet.above(theme.chip_height), Anchor::Middle));
    out.add(File { state: FileState::InUse }.element(
        &out.painter,
        Inner::File(MemberPart::Wal).of(member),
        &[],
        sheet,
    ));
    if let Some((entry, is_synced)) = write {
        let tile = EntryTile::new(
            entry,
            if is_synced { Safety::Committed } else { Safety::NotOnDisk },
            Face::Value,
        );
        let side = line.height() - theme.gap;
        let place =
            sheet.at_most(tile.width(&out.painter, side).min(sheet.width() - theme.margin), side);
        let id = Inner::Record { index: entry.index, term: entry.term }.of(member);
        out.add(tile.element(&out.painter, id, place).beat(Beat::Append));
    }
}

impl Trees<'_> {
    /// The second tree keeps its room while it doesn't exist.
    fn slots(&self) -> usize {
        let has_new = self.leaves.iter().any(|(_, sides)| !sides[0]);
        (self.leaves.len() + usize::from(!has_new)).max(2)
    }

    fn leaf_frame(&self, out: &CloseUpBuilder, at: usize) -> Rect {
        let column = self.lines[3].column(at, self.slots()).shrink_x(out.theme.gap);
        column.at_most(out.theme.px(LEAF_WIDTH), column.height())
    }

    /// Returns the place of a side's page in a line, above its own leaves.
    fn page_frame(&self, out: &CloseUpBuilder, side: usize, line: Rect) -> Rect {
        let first = self.leaves.iter().filter(|(_, sides)| sides[0]).count().max(1);
        let [from, to] = if side == 0 { [0, first - 1] } else { [first, self.slots() - 1] };
        let span = self.leaf_frame(out, from).union(self.leaf_frame(out, to));
        line.with_x_of(span).at_most(out.theme.px(PAGE_WIDTH), line.height())
    }

    fn draw(&self, out: &mut CloseUpBuilder) {
        let [_, metas, roots, ..] = self.lines;
        for (at, side) in self.sides.iter().enumerate() {
            let meta = self.page_frame(out, at, metas);
            self.meta(out, side, meta);
            let Some(tree) = &side.tree else { continue };
            let is_linked = matches!(side.state, TreeState::Current | TreeState::Old)
                || side.meta.as_ref().is_some_and(|it| it.state == MetaState::Writing);

            let mut parent = is_linked.then_some(meta);
            if side.state == TreeState::Orphaned {
                let line = meta.below(out.theme.chip_height).shrink_x(-out.theme.tile_height);
                let words = [Text::words(out.words.closeup.not_rewritten).tone(Tone::Alarm)];
                out.add(
                    out.label("not rewritten", words, line.clamp_x(metas), Anchor::Middle)
                        .beat(Beat::Notify),
                );
            }
            if let Some(page) = tree.root {
                let root = self.page_frame(out, at, roots);
                let name = [Text::words(out.words.closeup.root).bold()];
                out.add(
                    self.page(out, page, &name, side.state, root)
                        .origin(self.copy_of(out, at, tree.root)),
                );
                parent
                    .into_iter()
                    .for_each(|meta| link(out, side, "root", meta, root.center_top()));
                parent = Some(root);
            }
            for (position, (_, sides)) in self.leaves.iter().enumerate().filter(|(_, it)| it.1[at])
            {
                // two arrows to one leaf mustn't end in one point
                let leaf = self.leaf_frame(out, position);
                let aside = if *sides == [true; 2] && at == 1 { leaf.width() / 3 } else { 0 };
                let end = Point { x: leaf.center_x() + aside, y: leaf.top };
                parent
                    .into_iter()
                    .for_each(|from| link(out, side, &position.to_string(), from, end));
            }
        }
        for (position, (leaf, sides)) in self.leaves.iter().enumerate() {
            self.leaf(out, leaf, *sides, position);
        }
    }

    /// A page of the second tree slides out of the one that it copies.
    fn copy_of(&self, out: &CloseUpBuilder, side: usize, root: Option<u64>) -> Origin {
        let before = self.sides[0].tree.as_ref().filter(|_| side == 1);
        let page = before.and_then(|tree| {
            if root.is_some() { tree.root } else { Some(tree.leaves.last()?.page) }
        });
        page.map_or(Origin::InPlace, |page| {
            Origin::Copy(out.id(Layer::Elements, format!("page {page}")))
        })
    }

    fn page(
        &self,
        out: &CloseUpBuilder,
        page: u64,
        lines: &[Text],
        state: TreeState,
        frame: Rect,
    ) -> Element {
        let (style, class) = match state {
            TreeState::Current | TreeState::Saved => (Style::Card, ""),
            TreeState::Unsaved => (Style::Card, "unsaved"),
            TreeState::Old => (Style::Idle, "faded"),
            TreeState::Orphaned => (Style::Hollow, "faded"),
        };
        let tile = out.tile(format!("page {page}"), lines, style, frame).classes(class);
        tile.aliases([format!("page {page}")]).beat(Beat::Store).changes(Beat::Notify)
    }

    fn meta(&self, out: &mut CloseUpBuilder, side: &Side, frame: Rect) {
        let (theme, text, Some(meta)) = (out.theme, &out.words.closeup, &side.meta) else { return };
        let state = match meta.state {
            MetaState::Counts => TreeState::Current,
            MetaState::Writing => TreeState::Unsaved,
            MetaState::Older => TreeState::Old,
        };
        let mut lines =
            vec![out.fit([text.meta_page, "meta"].map(|it| Text::words(it).bold()), frame)];
        lines.extend(self.has_numbers.then(|| Text::note(text.commit(meta.txid))));
        out.add(self.page(out, meta.page as u64, &lines, state, frame));

        if meta.state == MetaState::Counts {
            let line = self.lines[0];
            let wordings =
                text.counts_meta.iter().map(|it| Text::words(*it).bold().tone(Tone::Hue));
            let mut label = out.label("counts", wordings, line.column(0, 2), Anchor::Middle);
            label.rect = Rect::around(
                frame.center_x(),
                line.center_y() + theme.stroke,
                label.rect.width(),
                label.rect.height(),
            )
            .clamp_x(line);
            out.add(label.hue(Hue::You).changes(Beat::Notify));
        }
    }

    fn leaf(&self, out: &mut CloseUpBuilder, leaf: &Leaf, sides: [bool; 2], position: usize) {
        let (text, frame) = (&out.words.closeup, self.leaf_frame(out, position));
        let side = usize::from(!sides[0]);
        let state = if sides == [true; 2] { TreeState::Current } else { self.sides[side].state };
        let labels = leaf.rows.iter().flatten().flat_map(|(revision, label)| {
            label.aliases().into_iter().chain([format!("{revision}.0")])
        });
        let page = self.page(out, leaf.page, &[contents(out, leaf, frame)], state, frame);
        let to = Choice {
            at: Some(leaf.page as i64),
            layer: CloseUpLayer::Buckets,
            ..Choice::default()
        };
        let page = page.aliases(labels).origin(self.copy_of(out, side, None));
        if state == TreeState::Current && out.source.has_links() {
            out.choice(page, text.open_page, to);
        } else {
            out.add(page);
        }

        let has_earlier = self.sides[side]
            .tree
            .as_ref()
            .is_some_and(|tree| tree.has_earlier_leaves || tree.leaves[0] != *leaf);
        let wordings: &[&str] = match state {
            _ if sides == [true; 2] && has_earlier => text.shared_with_earlier,
            _ if sides == [true; 2] => text.shared,
            TreeState::Old => text.replaced,
            TreeState::Unsaved => text.not_on_disk,
            TreeState::Saved => text.no_meta_yet,
            TreeState::Orphaned => text.orphaned,
            TreeState::Current if position == 0 && has_earlier => text.after_earlier,
            TreeState::Current => &[],
        };
        let place = self.lines[4].column(position, self.slots());
        let note = out.label(
            format!("below {position}"),
            wordings.iter().map(|it| Text::note(*it)),
            place,
            Anchor::Middle,
        );
        out.add(note.beat(Beat::Notify));
    }
}

/// Returns a leaf's pets, or else the revisions that it has.
fn contents(out: &CloseUpBuilder, leaf: &Leaf, frame: Rect) -> Text {
    let dots = Text::ellipsis();
    let sign = |row: &Option<(i64, _)>| {
        let word = row.as_ref().map(|(_, label)| out.painter.label_word(label, frame.width()));
        word.filter(Text::is_pictorial)
            .map_or(dots.clone(), |it| it.with_glyph_size(out.theme.px(FACE)))
    };
    let mut signs = Vec::from_iter(leaf.rows.iter().map(sign));
    signs.dedup_by(|sign, before| *sign == dots && *before == dots);

    let mut wordings = Vec::new();
    for first in (0..signs.len()).filter(|first| signs[*first..].iter().any(Text::is_pictorial)) {
        let start = if first > 0 && signs[first] != dots { dots.clone() } else { Text::default() };
        wordings.push(signs[first..].iter().cloned().fold(start, |all, sign| all + sign));
    }
    let mut revisions = leaf.rows.iter().flatten().map(|(revision, _)| *revision);
    match revisions.next().map(|first| (first, revisions.next_back().unwrap_or(first))) {
        Some((first, last)) => {
            let range = out.painter.range(first, last, frame.width() - out.theme.padding);
            wordings.extend([Text::note(out.words.inside.row_name) + range.clone().bold(), range]);
        }
        None => wordings.push(Text::note(out.words.inside.empty)),
    }
    out.fit(wordings, frame)
}

fn link(out: &mut CloseUpBuilder, side: &Side, name: &str, from: Rect, to: Point) {
    let is_faint = matches!(side.state, TreeState::Old | TreeState::Orphaned | TreeState::Unsaved);
    let corners = vec![from.center_bottom(), Point { y: to.y - out.theme.stroke, ..to }];
    let name = format!("link {name} from {}", from.left);
    let arrow = out.line(
        name,
        Shape::Connector(corners),
        if is_faint { Style::Faint } else { Style::Line },
    );
    out.add(arrow.hue(if is_faint { Hue::Grey } else { Hue::Ink }).beat(Beat::Notify));
}
