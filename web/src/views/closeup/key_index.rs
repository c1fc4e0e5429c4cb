//! The key index: which value did a key have at a revision? From the key in the B-tree, to its generations, to the row.

use super::{
    Source,
    sheet::{LEFT, Sheet},
};
use crate::{
    present::{
        entry,
        member::{
            Label,
            axis::{Column, columns},
        },
    },
    scene::{Anchor, Rect},
    state::look::options::Choice,
    text::measure::{count, span, tail, text_width},
    views::closeup::canvas::{Form, Half},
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
    let heights = [path.len() as i32 * LEVEL - 6, 102, 56];
    sheet.plan(&heights);
    let top = sheet.band(heights[0], text.find_key, &text.tree_of(store.tree().len()));
    let start = tree(sheet, &path, top, &choice);
    let (half, room) = sheet.columns(LEFT, 62);
    let columns = columns(1, newest, &wanted(&changes, at, store, room), room);
    let half = Half { pitch: ((half.end - half.start) / columns.len() as i32).min(96), ..half };
    let x = |revision| half.x(columns.iter().position(|it| it.has(revision)).unwrap_or(0));
    let turn = sheet.next;
    let top = sheet.band(heights[1], text.find_revision, text.in_generations);
    let mut way = vec![(start.x(), start.bottom), (start.x(), turn), (x(at), turn)];
    for (n, column) in columns.iter().enumerate() {
        let (rect, is_read) = (Rect::around(half.x(n), top + 38, half.cell(), 22), column.has(at));
        let class = match () {
            () if is_read => "you",
            () if column.to < store.compact_revision() => "gone opaque",
            () if column.has(newest) => "ink",
            () => "plain",
        };
        let shown = if is_read { Column { from: at, to: at } } else { *column };
        sheet.bead(rect, &shown, true, class);
        let whole = Rect { top, bottom: top + 82, ..rect.grown(2) };
        sheet.hit(whole, &text.read_at_revision(column.to), read_at(column.to));
    }
    let width = text_width(text.read_at, "bold") + 8;
    let handle = x(at).clamp(4 + width / 2, sheet.width - 4 - width / 2);
    sheet.plate(Rect::around(handle, top + 12, width, 22), 6, "you", text.read_at, "bold on");
    let found = found.map(|found| found.modified);
    generations(sheet, half, top + 68, &columns, index, &changes, found);
    if let Some(n) = columns.iter().position(|it| it.has(store.compact_revision())) {
        let x = half.start + half.pitch * n as i32;
        sheet.link((x, top + 25), (x, top + 82), "limit");
    }
    sheet.disk();
    let compacted = source.words.map.compacted_at(store.compact_revision());
    let note = if store.compact_revision() > 0 { &compacted } else { text.in_database };
    let below = sheet.band(heights[2], text.read_row, note);
    rows(sheet, half, below + 27, &columns, store, &changes, found);
    way.extend(match found {
        Some(it) => vec![(x(at), top + 68), (x(it.main), top + 68), (x(it.main), below)],
        None => vec![(x(at), top + 60)],
    });
    way.dedup();
    sheet.ways.push(way);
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

/// A node on the search path: its keys, with the first key of each child between them, and the place that the search takes.
struct Node<'a> {
    cells: Vec<&'a Bytes>,
    is_leaf: bool,
    at: usize,
}

/// Returns the last three nodes on the way from the root to the key.
fn search<'a>(store: &'a Store, key: &Bytes) -> Vec<Node<'a>> {
    let (mut path, mut node) = (Vec::new(), store.tree().root());
    while let Some(this) = node.take() {
        let mut cells: Vec<&Bytes> = this.keys().collect();
        let (place, is_leaf) = (cells.binary_search(&key), this.children().len() == 0);
        for (n, child) in this.children().enumerate() {
            child.keys().take(1).for_each(|first| cells.insert(2 * n, first));
        }
        node = place.err().and_then(|at| this.children().nth(at));
        let at = if is_leaf {
            place.unwrap_or(0)
        } else {
            place.map_or_else(|at| 2 * at, |at| 2 * at + 1)
        };
        path.push(Node { cells, is_leaf, at });
    }
    path.split_off(path.len().saturating_sub(3))
}

/// Draws a row for each node, and returns the key's place. A child is grey, and named after its first key.
fn tree(sheet: &mut Sheet, path: &[Node], top: i32, choice: &Choice) -> Rect {
    let mut above: Option<Rect> = None;
    for (level, Node { cells, is_leaf, at }) in path.iter().enumerate() {
        let longest = cells.iter().map(|key| key.len()).max().unwrap_or(0) as i32;
        let pitch = (longest * 8 + 20).clamp(62, if sheet.is_narrow() { 110 } else { 150 });
        let y = top + 12 + LEVEL * level as i32;
        let rect = sheet.row((LEFT, y, pitch), (*at, cells.len()), &|n| {
            let (name, to) = (
                entry::text(cells[n], 96),
                Some(Choice { key: Some(cells[n].clone()), ..*choice }),
            );
            match (*is_leaf || n % 2 == 1, n == *at) {
                (true, is_it) => (name, if is_it { "you" } else { "plain" }, to),
                (false, is_it) => (name + "…", if is_it { "asked" } else { "fold" }, to),
            }
        });
        if let Some(above) = above.replace(rect) {
            let turn = above.bottom + 5;
            let mut way = vec![
                (above.x(), above.bottom),
                (above.x(), turn),
                (rect.x(), turn),
                (rect.x(), rect.top + 9),
            ];
            way.dedup();
            sheet.ways.push(way);
        }
    }
    above.unwrap_or_default()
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
    half: Half,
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
        let rect = Rect::between(half.x(first) - 26, half.x(n) + 26, y, 28);
        sheet.boxed(rect, 14, "capsule");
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
            (half.x(first) + 6, if is_over { rect.right + 20 } else { sheet.right() + 8 });
        if !sheet.fit(left, y + 25, right, &name, "note halo") {
            sheet.fit(left, y + 25, right, &words.map.since(since), "note halo");
        }
    }
    for (n, column) in columns.iter().enumerate() {
        match within(changes, column) {
            [] => {}
            [(revision, Some(version))] => {
                let name = tail(&format!("v{version}"), 44);
                let rect = Rect::around(half.x(n), y, (text_width(&name, "") + 6).max(22), 22);
                let class = if Some(*revision) == found { "you" } else { "ink" };
                sheet.plate(rect, 11, class, &name, "number on");
            }
            [(_, None)] => sheet.add(Rect::around(half.x(n), y, 11, 11), Form::Cross, "cross"),
            many => {
                _ = sheet.text(half.x(n), y, Anchor::Middle, &count(many.len() as i64), "number")
            }
        }
    }
}

/// Draws the row of each revision. Those of other keys are grey.
fn rows(
    sheet: &mut Sheet,
    half: Half,
    y: i32,
    columns: &[Column],
    store: &Store,
    changes: &[Change],
    found: Option<Revision>,
) {
    let batch = store.backend().batch().filter(|it| it.bucket == Bucket::Key && it.value.is_some());
    let unwritten = batch.filter_map(|it| Revision::of_row_key(&it.key)).next().map(|it| it.0);
    for (n, column) in columns.iter().enumerate() {
        let rect = Rect::around(half.x(n), y, half.cell(), 54);
        let own = within(changes, column).last().map(|it| it.0);
        let revision = own.unwrap_or(Revision { main: column.to, sub: 0 });
        match store.row(revision).filter(|_| !column.is_fold()) {
            Some(row) => {
                let class = match own {
                    _ if unwritten.is_some_and(|first| first <= revision) => "pending",
                    Some(_) => "plain",
                    None => "fold",
                };
                sheet.cell(rect, class, Some(&revision.to_string()), Some(&Label::of_row(&row)));
            }
            // revision 1 is the empty store, and has never had a row
            None if column.to == 1 => {}
            None if column.to <= store.compact_revision() && own.is_none() && !column.is_fold() => {
                sheet.boxed(rect, 3, "gone");
            }
            None => {
                let name = span(column.from, column.to, half.cell() - 2);
                sheet.plate(rect, 3, "fold", &name, "number");
            }
        }
        if found.is_some_and(|it| column.has(it.main)) {
            sheet.light(rect.grown(4));
        }
    }
}

/// The distance between two levels of the tree.
const LEVEL: i32 = 34;
