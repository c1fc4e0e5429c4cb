//! The watchers: who gets the next change? The three groups on the revision axis, and how a key finds its synced watchers.

use super::{
    Source,
    sheet::{LEFT, Sheet},
};
use crate::{
    present::{
        closeup::watch::{self, Group, WatcherRow},
        entry,
        member::axis::columns,
    },
    scene::{Anchor, Rect},
    state::look::options::Choice,
    text::{
        measure::{count, middle, tail, text_width},
        names,
    },
};
use engine::{
    base::{Bytes, MachineId},
    etcd::{
        mvcc::{Ids, Revision, interval_tree::Node},
        server::EtcdServer,
    },
    sim::Machine,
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
        sheet.text(LEFT, top + 12, Anchor::Start, words.map.empty, "note");
    } else {
        let at = keys.partition_point(|it| *it.0 < key).min(keys.len() - 1);
        sheet.row((LEFT, top + 14, 156), (at, keys.len()), &|n| {
            let name =
                format!("{} → {}", middle(&entry::text(keys[n].0, 60), 66), clients(keys[n].1));
            let to = Choice { key: Some(keys[n].0.clone()), ..Choice::default() };
            (name, if *keys[n].0 == key { "you" } else { "plain" }, Some(to))
        });
    }
    let top = sheet.band(heights[2], text.interval_tree, text.interval_tree_more);
    let mut nodes: Vec<(usize, &Node<Ids>)> =
        synced.ranges().root().map(|it| (1, it)).into_iter().collect();
    if nodes.is_empty() {
        sheet.text(LEFT, top + 12, Anchor::Start, words.map.empty, "note");
    }
    let width = ((sheet.right() - LEFT) >> (levels - 1)).min(260) - 8;
    while let Some((number, node)) = nodes.pop() {
        let (x, y) = sheet.node(number, top + 17, 41);
        let is_hit = node.from <= key && node.to.is_behind(&key);
        let (class, ink) = if is_hit { ("you", "data on") } else { ("plain", "data") };
        sheet.boxed(Rect::around(x, y, width, 32), 3, class);
        let range = middle(&watch::range(&node.from, &node.to), width - 4);
        sheet.text(x, y - 7, Anchor::Middle, &range, ink);
        let more = format!("{} · max {}", clients(&node.value), watch::end(&node.max));
        sheet.text(x, y + 7, Anchor::Middle, &middle(&more, width - 4), ink);
        for (side, child) in node.children().into_iter().enumerate() {
            let Some(child) = child else { continue };
            let (number, is_drawn) = (2 * number + side, number < 1 << (levels - 1));
            let (to_x, to_y) = sheet.node(number, top + 17, 41);
            // a stub shows that the tree goes on
            let to = if is_drawn { (to_x, to_y - 16) } else { (x - 10 + 20 * side as i32, y + 22) };
            sheet.link((x, y + 16), to, "ground");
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
    let (newest, (half, room)) = (store.revision(), sheet.columns(80, 56));
    let place = |watcher: &WatcherRow| watcher.next.clamp(1, newest);
    let behind = all.iter().filter(|it| it.group != Group::Synced).map(place).take(room);
    let wanted: Vec<i64> =
        [newest].into_iter().chain(behind).chain([store.compact_revision()]).collect();
    let columns = columns(1, newest, &wanted, room);
    sheet.text(LEFT, top + 11, Anchor::Start, words.map.revision, "note");
    for (n, column) in columns.iter().enumerate() {
        let class = match () {
            () if column.has(newest) => "ink",
            () if column.to < store.compact_revision() => "gone opaque",
            () => "plain",
        };
        sheet.bead(Rect::around(half.x(n), top + 11, half.cell(), 22), column, true, class);
    }
    let marks = [
        (Group::Synced, "chip", "number bold"),
        (Group::Unsynced, "chip pending", "number bold"),
        (Group::Victim, "ink", "number bold on"),
    ];
    for (row, (group, class, ink)) in marks.into_iter().enumerate() {
        let y = top + 37 + 22 * row as i32;
        sheet.text(LEFT, y, Anchor::Start, words.map.groups[row], "note");
        sheet.link((half.start, y), (half.end, y), "rail");
        for (n, column) in columns.iter().enumerate() {
            let mut here = all.iter().filter(|it| it.group == group && column.has(place(it)));
            let Some(first) = here.next() else { continue };
            let name = match here.count() {
                0 => first.client.clone(),
                more => format!("{}{}", first.client, count(more as i64)),
            };
            let name = tail(&name, half.cell() - 8);
            let rect =
                Rect::around(half.x(n), y, (text_width(&name, ink) + 12).min(half.pitch), 19);
            sheet.plate(rect, 6, class, &name, ink);
        }
    }
}
