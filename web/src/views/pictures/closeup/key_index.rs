//! The key index: which value did a key have at a revision? From the key in the B-tree, to its generations, to the row.

use super::{
    Source,
    canvas::{Mark, Pen},
    sheet::{Grid, LEFT, Sheet},
    tree::{Cell, Cells},
};
use engine::{
    base::Bytes,
    etcd::{
        backend::Bucket,
        etcdctl::Call,
        mvcc::{KeyIndex, Revision, Store, key_index::KeyVersion},
        server::{RangeRequest, Request},
    },
    lab::script::syntax::print,
};
use model::{
    present::{
        entry,
        pictures::parts::{
            Label,
            axis::{Column, columns},
        },
    },
    scene::{Anchor, Element, Font, Hue, Layer, Point, Rect, Shape, Style},
    state::ui::options::Choice,
    text::measure::{count, span, tail},
};

/// A put with its version, or a tombstone.
type Change = (Revision, Option<i64>);

/// Returns the chosen key, or else the one that changed last, and the revision to read at.
pub(super) fn chosen<'a>(store: &'a Store, choice: &Choice) -> Option<(Bytes, &'a KeyIndex, i64)> {
    let newest = store.revision();
    let last = || Some(store.row(Revision { main: newest, sub: 0 })?.kv.key);
    let first = || Some(store.key_indices().next()?.0.clone());
    let mut keys = choice.key.clone().into_iter().chain(last()).chain(first());
    let (key, index) = keys.find_map(|key| store.key_index(&key).map(|index| (key, index)))?;
    Some((key, index, choice.at.unwrap_or(newest).clamp(1, newest)))
}

/// Returns the changes that the key index still has, oldest first.
pub(super) fn changes(index: &KeyIndex) -> Vec<Change> {
    let mut changes = Vec::new();
    for generation in index.generations() {
        changes.extend(generation.versions().map(|(revision, version)| (revision, Some(version))));
        changes.extend(generation.tombstone.map(|revision| (revision, None)));
    }
    changes
}

pub(super) fn draw(sheet: &mut Sheet, source: &Source, store: &Store) {
    let (text, newest) = (&source.words.closeup, store.revision());
    let Some((key, index, at)) = chosen(store, source.choice) else {
        sheet.set_answer(text.no_keys(newest), text.index_more);
        return sheet.only(text.no_keys_hint);
    };
    let found = index.get(at).filter(|_| at >= store.compact_revision());
    let choice = Choice { key: Some(key.clone()), ..*source.choice };
    let read_at = |at: i64| Choice { at: (at < newest).then_some(at.max(1)), ..choice.clone() };
    answer(sheet, store, &entry::text(&key, 24), at, found);
    let range = RangeRequest { key: key.clone(), revision: at, ..RangeRequest::default() };
    sheet.command = Some(print::call(&Call::new(Request::Range(range))));
    sheet.steps = Some([read_at(at - 1), read_at(at + 1)]);

    let (path, changes) = (search(store, &key), changes(index));
    let below = path.len() as i32 - 1;
    let pitch = ((sheet.height - 270) / below.max(1)).min(64);
    let heights = [28 + below * pitch, 102, 56];
    sheet.plan(&heights);
    let top = sheet.band(heights[0], text.find_key, &text.tree_of(store.tree().len()));
    let start = tree(sheet, &path, top, pitch, &choice);
    let (grid, room) = sheet.columns(LEFT, 62);
    let columns = columns(1, newest, &wanted(&changes, at, store, room), room);
    let grid = Grid { pitch: ((grid.end - grid.start) / columns.len() as i32).min(96), ..grid };
    let x = |revision| grid.x(columns.iter().position(|it| it.has(revision)).unwrap_or(0));

    let arrow = Some([start.center_x(), x(at)]);
    let top = sheet.crossed_band(heights[1], text.find_revision, text.in_generations, arrow);
    sheet.arrow(Point { x: start.center_x(), y: start.bottom }, Point { x: x(at), y: top });
    for (n, column) in columns.iter().enumerate() {
        let (rect, is_read) = (Rect::around(grid.x(n), top + 38, grid.cell(), 22), column.has(at));
        let mark = match () {
            () if is_read => Mark::FOUND,
            () if column.to < store.compact_revision() => Mark::GONE,
            () if column.has(newest) => Mark::SOLID,
            () => Mark::PLAIN,
        };
        let shown = if is_read { Column { from: at, to: at } } else { *column };
        sheet.bead(rect, &shown, true, mark);
        let whole = Rect { top, bottom: top + 82, ..rect.expand(2) };
        sheet.hit(whole, &text.read_at_revision(column.to), read_at(column.to));
    }
    let width = Font::BoldWord.width(text.read_at) + 8;
    let handle = x(at).clamp(4 + width / 2, sheet.width - 4 - width / 2);
    sheet.plate(
        Rect::around(handle, top + 12, width, 22),
        6,
        Mark::FOUND,
        text.read_at,
        Font::BoldWord,
    );
    let found = found.map(|found| found.modified);
    generations(sheet, grid, top + 68, &columns, index, &changes, found);
    if let Some(n) = columns.iter().position(|it| it.has(store.compact_revision())) {
        let x = grid.start + grid.pitch * n as i32;
        sheet.limit(x, top + 25, top + 82);
    }
    sheet.disk();
    let compacted = source.words.inside.compacted_at(store.compact_revision());
    let note = if store.compact_revision() > 0 { &compacted } else { text.in_database };
    let arrow = found.map(|found| [x(found.main); 2]);
    let below = sheet.crossed_band(heights[2], text.read_row, note, arrow);
    rows(sheet, grid, below + 27, &columns, store, &changes, found);
    if let Some(Revision { main, .. }) = found {
        sheet.arrow(Point { x: x(at), y: top + 49 }, Point { x: x(main), y: top + 57 });
        sheet.arrow(Point { x: x(main), y: top + 79 }, Point { x: x(main), y: below - 5 });
    }
}

/// Says what a read at this revision finds.
fn answer(sheet: &mut Sheet, store: &Store, name: &str, at: i64, found: Option<KeyVersion>) {
    let words = sheet.words;
    let text = &words.closeup;
    match found.and_then(|found| store.row(found.modified)) {
        Some(row) => {
            let answer = match row.kv.value.is_empty() {
                true => text.was_empty(at, name),
                false => text.was(at, name, &entry::text(&row.kv.value, 24)),
            };
            sheet.set_answer(answer, text.index_more);
            let numbers = [row.kv.create_revision, row.kv.mod_revision, row.kv.version];
            let facts = text.key_facts.iter().zip(numbers);
            sheet.facts =
                facts.map(|((name, means), it)| (*name, *means, it.to_string())).collect();
        }
        None if at < store.compact_revision() => {
            sheet.set_answer(text.too_old(at), text.too_old_more(store.compact_revision()));
        }
        None => sheet.set_answer(text.was_not(at, name), text.index_more),
    }
}

/// A node on the search path.
struct Node<'a> {
    keys: Vec<&'a Bytes>,
    /// Where it has the key, or where the search goes on.
    place: Result<usize, usize>,
    /// The first key of each child of its parent, and its own number among those.
    siblings: Vec<&'a Bytes>,
    at: usize,
}

/// Returns the last three nodes on the way from the root to the key. Below an inner node that has the key, one more shows its children.
fn search<'a>(store: &'a Store, key: &Bytes) -> Vec<Node<'a>> {
    let mut path: Vec<Node> = Vec::new();
    let mut next = store.tree().root().map(|root| (root, Vec::new(), 0));
    while let Some((this, siblings, at)) = next.take() {
        let keys: Vec<&Bytes> = this.keys().collect();
        let place = keys.binary_search(&key);
        let (Ok(child) | Err(child)) = place;
        if path.iter().all(|node| node.place.is_err()) {
            let firsts = this.children().filter_map(|child| child.keys().next()).collect();
            next = this.children().nth(child).map(|node| (node, firsts, child));
        }
        path.push(Node { keys, place, siblings, at });
    }
    path.split_off(path.len().saturating_sub(3))
}

/// Draws the nodes between their siblings, and returns the key's place. A sibling is named after its first key.
fn tree(sheet: &mut Sheet, path: &[Node], top: i32, pitch: i32, choice: &Choice) -> Rect {
    let mut above = None;
    let mut found = None;
    for (node, level) in path.iter().zip(0..) {
        let cell = |key: &Bytes, mark| Cell {
            text: entry::text(key, 96),
            key: Some(key.clone()),
            mark,
            to: Some(Choice { key: Some(key.clone()), ..*choice }),
        };
        let (Ok(at) | Err(at)) = node.place;
        let longest = node.keys.iter().map(|key| key.len()).max().unwrap_or(0) as i32;
        let keys = Cells {
            count: node.keys.len(),
            at: at.min(node.keys.len() - 1),
            pitch: (longest * 8 + 20).clamp(62, if sheet.is_narrow() { 110 } else { 150 }),
            keeps_start: false,
            cell: &|at| {
                cell(node.keys[at], if node.place == Ok(at) { Mark::FOUND } else { Mark::PLAIN })
            },
        };
        let siblings = Cells {
            count: node.siblings.len().max(1),
            at: node.at,
            pitch: if sheet.is_narrow() { 50 } else { 72 },
            keeps_start: false,
            cell: &|at| cell(node.siblings[at], Mark::FOLD),
        };
        let y = top + 14 + pitch * level;
        let tier = sheet.tier(y, &siblings, false, |room| keys.width(room - 7) + 7);
        let is_searched = found.is_none();
        sheet.boxed("node", tier.open, 5, if is_searched { Mark::PASSED } else { Mark::PLAIN });
        let rect = sheet.row(Rect::between(tier.open.left + 3, tier.open.right, y, 22), &keys);
        found = found.or(node.place.is_ok().then_some(rect));
        if let Some(parent) = above.replace(tier.open) {
            tier.closed.iter().for_each(|(_, child)| sheet.edge(parent, *child, Hue::Grey));
            sheet.edge(parent, tier.open, if is_searched { Hue::You } else { Hue::Grey });
        }
    }
    found.unwrap_or_default()
}

/// Returns the revisions that should get a column. The key's changes come in pages, so the columns stay while "read at" is dragged.
fn wanted(changes: &[Change], at: i64, store: &Store, room: usize) -> Vec<i64> {
    let page = ((room - 3) / 2).max(1);
    let later = changes.len() - changes.partition_point(|it| it.0.main <= at).max(1);
    let older = changes.iter().rev().skip(later / page * page).map(|it| it.0.main);
    let first = older.clone().take(page).chain([store.revision(), store.compact_revision()]);
    first.chain(older.take(room)).collect()
}

/// Returns the key's changes in a column.
fn within<'a>(changes: &'a [Change], column: &Column) -> &'a [Change] {
    let before = |revision| changes.partition_point(|it| it.0.main < revision);
    &changes[before(column.from)..before(column.to + 1)]
}

/// Draws a capsule for each generation, with the version of each put and a cross for the tombstone.
fn generations(
    sheet: &mut Sheet,
    grid: Grid,
    y: i32,
    columns: &[Column],
    index: &KeyIndex,
    changes: &[Change],
    found: Option<Revision>,
) {
    let (words, mut began) = (sheet.words, None);
    for (n, column) in columns.iter().enumerate() {
        began = began.or((!within(changes, column).is_empty()).then_some(n));
        let is_over = index.get(column.to).is_none();
        let Some(first) = began.take_if(|_| is_over || n + 1 == columns.len()) else { continue };
        let rect = Rect::between(grid.x(first) - 26, grid.x(n) + 26, y, 28);
        let id = sheet.id(Layer::Frames, "generation");
        let band = Shape::Capsule { is_start_open: false, is_end_open: !is_over };
        sheet.scene.add(Element::new(id, rect, band, Style::Band));
        // a fold can hide several generations
        let mut all = index.generations_within(columns[first].to, column.to);
        let Some(generation) = all.next().filter(|_| all.next().is_none()) else { continue };
        let since = generation.created().main;
        let name = match generation.tombstone {
            Some(end) => words.closeup.generation_ended(since, end.main),
            None => words.closeup.generation_open(since),
        };
        // the way goes down through the middle of a column
        let (left, right) =
            (grid.x(first) + 6, if is_over { rect.right + 20 } else { sheet.right() + 8 });
        if !sheet.fit(left, y + 25, right, &name, Pen::NOTE) {
            let short = generation
                .tombstone
                .map_or(words.inside.since(since), |end| format!("{since}–{}", end.main));
            sheet.fit(left, y + 25, right, &short, Pen::NOTE);
        }
    }
    for (n, column) in columns.iter().enumerate() {
        match within(changes, column) {
            [] => {}
            [(revision, Some(version))] => {
                let name = tail(&format!("v{version}"), 44);
                let rect = Rect::around(grid.x(n), y, (Font::Word.width(&name) + 6).max(22), 22);
                let mark = if Some(*revision) == found { Mark::FOUND } else { Mark::SOLID };
                sheet.plate(rect, 11, mark, &name, Font::Literal);
            }
            [(_, None)] => sheet.cross(Rect::around(grid.x(n), y, 11, 11)),
            many => {
                _ = sheet.text(grid.x(n), y, Anchor::Middle, &count(many.len() as i64), Pen::NUMBER)
            }
        }
    }
}

/// Draws the row of each revision. Those of other keys are grey.
fn rows(
    sheet: &mut Sheet,
    grid: Grid,
    y: i32,
    columns: &[Column],
    store: &Store,
    changes: &[Change],
    found: Option<Revision>,
) {
    let batch = store.backend().batch().filter(|it| it.bucket == Bucket::Key && it.value.is_some());
    let unwritten = batch.filter_map(|it| Revision::of_row_key(&it.key)).next().map(|it| it.0);
    for (n, column) in columns.iter().enumerate() {
        let rect = Rect::around(grid.x(n), y, grid.cell(), 54);
        let own = within(changes, column).last().map(|it| it.0);
        let revision = own.unwrap_or(Revision { main: column.to, sub: 0 });
        match store.row(revision).filter(|_| !column.is_fold()) {
            Some(row) => {
                let mark = match own {
                    _ if unwritten.is_some_and(|first| first <= revision) => Mark::PENDING,
                    Some(_) => Mark::PLAIN,
                    None => Mark::FOLD,
                };
                let name = tail(&revision.to_string(), rect.width() - 1);
                sheet.cell(&name, rect, mark, Some((&name, Font::Literal)), &Label::of_row(&row));
            }
            // revision 1 is the empty store, and has never had a row
            None if column.to == 1 => {}
            None if column.to <= store.compact_revision() && own.is_none() && !column.is_fold() => {
                sheet.boxed("compacted", rect, 3, Mark::GONE);
            }
            None => {
                let name = span(column.from, column.to, grid.cell() - 2);
                sheet.plate(rect, 3, Mark::FOLD, &name, Font::Literal);
            }
        }
        if found.is_some_and(|it| column.has(it.main)) {
            sheet.light(rect.expand(4));
        }
    }
}
