//! The watchers: who gets the next change? The three groups on the revision axis, and how a key finds its synced watchers.

use super::{
    Source,
    canvas::{Mark, Pen},
    sheet::{LEFT, Sheet},
    tree::{Cell, Cells},
};
use engine::{
    base::{Bytes, MachineId},
    etcd::{
        mvcc::{Ids, Revision, interval_tree::Node},
        server::EtcdServer,
    },
    sim::Machine,
};
use model::{
    present::{
        entry,
        pictures::{
            closeup::watch::{self, Group, WatcherRow},
            parts::axis::columns,
        },
    },
    scene::{Anchor, Font, Hue, Rect},
    state::ui::options::Choice,
    text::{
        measure::{middle, tail},
        names,
    },
};

pub(super) fn draw(sheet: &mut Sheet, source: &Source, server: &EtcdServer) {
    let (words, store, all) = (source.words, server.store(), watch::watchers(server));
    let (text, synced) = (&words.closeup, server.watches().watchable().synced());
    answer(sheet, source, &all);
    let levels = if sheet.is_narrow() { 2 } else { 3 };
    let heights = [92, 38, levels * 41];
    sheet.plan(&heights);
    let top = sheet.band(heights[0], text.groups, text.groups_more);
    groups(sheet, server, &all, top);
    // the lit places are those that a change of this key finds
    let newest = || Some(store.row(Revision { main: store.revision(), sub: 0 })?.kv.key);
    let key = source.choice.key.clone().or_else(newest).unwrap_or_default();
    let clients = |ids: &Ids| {
        let mut rows = all.iter().filter(|it| ids.contains(&it.id)).map(|it| it.client.as_str());
        let first = rows.by_ref().take(2).collect::<Vec<_>>().join(" ");
        if ids.len() > 2 { format!("{first} +{}", ids.len() - 2) } else { first }
    };
    let note = if key.is_empty() { String::new() } else { text.lit_for(&entry::text(&key, 20)) };
    let top = sheet.band(heights[1], text.key_map, &note);
    let keys: Vec<(&Bytes, &Ids)> = synced.keys().collect();
    if keys.is_empty() {
        sheet.text(LEFT, top + 12, Anchor::Start, words.inside.empty, Pen::NOTE);
    } else {
        let at = keys.partition_point(|it| *it.0 < key).min(keys.len() - 1);
        let cell = |n: usize| {
            let text =
                format!("{} → {}", middle(&entry::text(keys[n].0, 60), 66), clients(keys[n].1));
            let to = Choice { key: Some(keys[n].0.clone()), ..Choice::default() };
            Cell {
                key: None,
                text,
                mark: if *keys[n].0 == key { Mark::FOUND } else { Mark::PLAIN },
                to: Some(to),
            }
        };
        let cells = Cells { count: keys.len(), at, pitch: 156, keeps_start: false, cell: &cell };
        sheet.row(Rect::between(LEFT, sheet.right(), top + 14, 24), &cells);
    }
    let top = sheet.band(heights[2], text.interval_tree, text.interval_tree_more);
    let mut nodes: Vec<(usize, &Node<Ids>)> =
        synced.ranges().root().map(|it| (1, it)).into_iter().collect();
    if nodes.is_empty() {
        sheet.text(LEFT, top + 12, Anchor::Start, words.inside.empty, Pen::NOTE);
    }
    let width = ((sheet.right() - LEFT) >> (levels - 1)).min(260) - 8;
    while let Some((number, node)) = nodes.pop() {
        let (x, y) = sheet.node(number, top + 17, 41);
        let is_hit = node.from <= key && node.to.is_behind(&key);
        let mark = if is_hit { Mark::FOUND } else { Mark::PLAIN };
        let rect = Rect::around(x, y, width, 32);
        let range = middle(&watch::range(&node.from, &node.to), width - 4);
        let more = format!("{} · max {}", clients(&node.value), watch::end(&node.max));
        let element =
            sheet.element(&range, rect, 3, mark).caption(-7, &range, Font::Mono, mark.tone());
        sheet.scene.add(element.caption(7, &middle(&more, width - 4), Font::Mono, mark.tone()));
        for (side, child) in node.children().into_iter().enumerate() {
            let Some(child) = child else { continue };
            let (number, is_drawn) = (2 * number + side, number < 1 << (levels - 1));
            let (to_x, to_y) = sheet.node(number, top + 17, 41);
            // a stub shows that the tree goes on
            let to = if is_drawn { (to_x, to_y - 16) } else { (x - 10 + 20 * side as i32, y + 22) };
            sheet.edge(rect, Rect::around(to.0, to.1, 0, 0), Hue::Grey);
            nodes.extend(is_drawn.then_some((number, child)));
        }
    }
}

/// Names the watchers that are furthest behind.
fn answer(sheet: &mut Sheet, source: &Source, all: &[WatcherRow]) {
    let (words, text) = (source.words, &source.words.closeup);
    let within = |group| all.iter().filter(|it| it.group == group).count();
    match (within(Group::Victim), within(Group::Unsynced), all.len()) {
        (_, _, 0) => {
            let has_some = |it: &&Machine| {
                it.server
                    .as_ref()
                    .is_some_and(|it| it.watches().watchable().watchers().next().is_some())
            };
            let others = source.timeline.world().machines().filter(has_some);
            let others: Vec<MachineId> = others.map(|machine| machine.id).collect();
            let more = match others.is_empty() {
                true => words.watch.empty.into(),
                false => text.watched_at(&names(words, &others)),
            };
            sheet.set_answer(text.no_watchers(source.machine.id), more);
        }
        (0, 0, all) => sheet.set_answer(text.synced(all), words.watch.group_hint(Group::Synced)),
        (0, behind, _) => {
            sheet.set_answer(text.unsynced(behind), words.watch.group_hint(Group::Unsynced))
        }
        (victims, ..) => {
            sheet.set_answer(text.victims(victims), words.watch.group_hint(Group::Victim))
        }
    }
}

/// Draws each watcher at its revision: a synced one at the newest, any other at the first that it still needs.
fn groups(sheet: &mut Sheet, server: &EtcdServer, all: &[WatcherRow], top: i32) {
    let (words, store) = (sheet.words, server.store());
    let (newest, (grid, room)) = (store.revision(), sheet.columns(80, 56));
    let place = |watcher: &WatcherRow| watcher.next.clamp(1, newest);
    let behind = all.iter().filter(|it| it.group != Group::Synced).map(place).take(room);
    let wanted: Vec<i64> =
        [newest].into_iter().chain(behind).chain([store.compact_revision()]).collect();
    let columns = columns(1, newest, &wanted, room);
    sheet.text(LEFT, top + 11, Anchor::Start, words.inside.revision, Pen::NOTE);
    for (n, column) in columns.iter().enumerate() {
        let mark = match () {
            () if column.has(newest) => Mark::SOLID,
            () if column.to < store.compact_revision() => Mark::GONE,
            () => Mark::PLAIN,
        };
        sheet.bead(Rect::around(grid.x(n), top + 11, grid.cell(), 22), column, true, mark);
    }
    let marks = [
        (Group::Synced, Mark::SOLID),
        (Group::Unsynced, Mark::STRONG),
        (Group::Victim, Mark::PENDING),
    ];
    for (row, (group, mark)) in marks.into_iter().enumerate() {
        let y = top + 37 + 22 * row as i32;
        sheet.text(LEFT, y, Anchor::Start, words.inside.groups[row], Pen::NOTE);
        sheet.rail(grid.start, grid.end, y);
        for (n, column) in columns.iter().enumerate() {
            let mut here = all.iter().filter(|it| it.group == group && column.has(place(it)));
            let Some(first) = here.next() else { continue };
            let name = match here.count() {
                0 => first.client.clone(),
                more => format!("×{}", more + 1),
            };
            let name = tail(&name, grid.cell() - 8);
            let rect = Rect::around(
                grid.x(n),
                y,
                (Font::BoldLiteral.width(&name) + 12).min(grid.pitch),
                19,
            );
            sheet.plate(rect, 6, mark, &name, Font::BoldLiteral);
        }
    }
}
