//! Draws the right half of the map, from what the clients have received down to the pages of the database.

use super::{
    canvas::{Canvas, Form, Tag},
    geometry::{Area, Y},
    scene::Scene,
};
use crate::{
    present::member::{KeyRow, Rows, axis::Column},
    scene::{Anchor, Rect},
    text::measure::{count, middle, span, tail, text_width},
};
use engine::{etcd::mvcc::watcher::QUEUE_MAX, lab::insight::story::Kind};

pub(super) fn draw(canvas: &mut Canvas, scene: &Scene) {
    if scene.is_running() {
        received(canvas, scene);
        watchers(canvas, scene);
        revisions(canvas, scene);
        keys(canvas, scene);
        let (half, y, text) = (canvas.geometry.store, canvas.y(Y::Batch), &scene.words.map);
        let is_empty = scene.contents.batch.iter().all(|rows| rows.count == 0);
        canvas.begin(Area::Batch, half, y, (text.batch, text.batch_more), is_empty);
        rows(canvas, scene, &scene.contents.batch, y);
    }
    database(canvas, scene);
    pages(canvas, scene);
    stored(canvas, scene);
}

fn received(canvas: &mut Canvas, scene: &Scene) {
    let (geometry, text) = (canvas.geometry, &scene.words.map);
    let (half, rows) = (geometry.store, geometry.capacity.peers);
    canvas.area = Area::Received;
    for (n, client) in
        scene.contents.received.iter().enumerate().filter(|_| scene.has_details(Area::Watchers))
    {
        let [above, y] = [2, 1].map(|up| geometry.nth(Y::Peer, Y::NextPeer, rows - 2 * n - up));
        canvas.tag = if client.is_mine { Tag::Other } else { Tag::Plain };
        let name =
            canvas.text(half.gutter, above, Anchor::Start, &text.watching(client.client), "halo");
        let room = (half.end - name.right - 5).min(150);
        canvas.text(name.right + 5, above, Anchor::Start, &middle(&client.key, room), "data halo");
        let (state, class) =
            if client.is_paused { (text.not_reading, "bold") } else { (text.received, "note") };
        canvas.text(half.gutter, y, Anchor::Start, state, class);
        canvas.rail(half, y);
        canvas.mine(client.is_mine);
        for (at, has_arrived) in client.events.iter().enumerate() {
            match has_arrived {
                Some(true) => canvas.dot(half.x(at), y, "ink"),
                Some(false) => canvas.dot(half.x(at), y, "pending"),
                None => {}
            }
        }
    }
}

fn watchers(canvas: &mut Canvas, scene: &Scene) {
    let (geometry, text, contents) = (canvas.geometry, &scene.words.map, &scene.contents);
    let (half, top) = (geometry.store, geometry.y(Y::Watchers));
    let groups = &contents.watchers;
    let is_followed = scene.plan.focus.watcher.is_some();
    let is_shown =
        scene.has_details(Area::Watchers) && (is_followed || groups.iter().any(|it| it.count > 0));
    canvas.begin(Area::Watchers, half, top, (text.watchers, ""), !is_shown);
    for (n, group) in groups.iter().enumerate().filter(|_| is_shown) {
        let y = geometry.nth(Y::Synced, Y::Unsynced, n);
        canvas.tag = Tag::Name;
        canvas.text(half.gutter, y, Anchor::Start, text.groups[n], "note");
        canvas.rail(half, y);
        if group.count == 0 {
            continue;
        }
        // an unsynced watcher stands at the first revision that it needs
        let revision = (group.revision + i64::from(n == 1)).min(contents.revision);
        let at =
            scene.plan.revisions.iter().rposition(|column| column.from <= revision).unwrap_or(0);
        canvas.mine(group.is_mine);
        let (class, ink) =
            [("chip", "number bold"), ("chip pending", "number bold"), ("ink", "number bold on")]
                [n];
        let name = format!("c{}", group.client);
        let chip = Rect::around(half.x(at), y, (text_width(&name, ink) + 14).min(half.pitch), 20);
        canvas.plate(chip, 6, class, &tail(&name, half.cell() - 6), ink);
        canvas.tag = Tag::Plain;
        if group.count > 1 {
            let beside = Rect::around(half.x(if at == 0 { 1 } else { at - 1 }), y, 46, 20);
            canvas.plate(beside, 3, "fold", &count(group.count as i64 - 1), "number");
        }
    }
    let start = scene.plan.revisions.iter().position(|it| it.is(scene.plan.focus.revision));
    if let Some(at) = start.filter(|_| scene.is_at(Kind::Cancelled)) {
        canvas.tag = Tag::Mine;
        let chip = Rect::around(half.x(at), geometry.y(Y::Unsynced), 34, 20);
        canvas.boxed(chip, 6, "gone opaque");
        canvas.add(Rect::around(chip.x(), chip.y(), 9, 9), Form::Cross, "cross");
    }
    if is_shown && contents.buffered > 0 {
        canvas.tag = Tag::Other;
        let label = canvas.text(
            half.end,
            top,
            Anchor::End,
            &text.buffer(contents.buffered, QUEUE_MAX),
            "halo",
        );
        let bar = Rect::between((label.left - 106).max(half.start + 8), label.left - 6, top, 8);
        canvas.gauge(bar, contents.buffered as u64, QUEUE_MAX as u64);
    }
}

/// The name of a column, such as `7`, `7.1` or `2–14`.
fn name(column: &Column, until: i64, room: i32) -> String {
    let name = match column.subs {
        _ if column.is_fold() => return span(column.from, column.to.min(until), room),
        Some((first, last)) if first < last => format!(".{first}…"),
        Some((sub, _)) => format!("{}.{sub}", column.from),
        None => column.from.to_string(),
    };
    tail(&name, room)
}

fn revisions(canvas: &mut Canvas, scene: &Scene) {
    let (half, y, text) = (canvas.geometry.store, canvas.y(Y::Axis), &scene.words.map);
    let contents = &scene.contents;
    (canvas.area, canvas.tag, canvas.term) = (Area::Frame, Tag::Name, "");
    canvas.add(Rect::between(canvas.geometry.log.end, half.start, y, 0), Form::Line, "rail");
    canvas.text(half.gutter - 5, y + 11, Anchor::End, text.apply, "note");
    canvas.area = Area::Revisions;
    canvas.text(half.gutter, y - 10, Anchor::Start, text.revision, "note");
    canvas.rail(half, y);
    for (at, column) in scene.plan.revisions.iter().enumerate() {
        if column.from > contents.revision {
            break;
        }
        let is_mine = column.is(scene.plan.focus.revision) && scene.has_reached(Area::Revisions);
        let is_past = column.to < contents.compacted;
        canvas.tag = match () {
            () if is_past => Tag::Other,
            () if is_mine => Tag::Mine,
            () => Tag::Plain,
        };
        let (class, ink) = match () {
            () if is_past => ("gone opaque", "number revision past"),
            () if is_mine => ("you", "number revision on"),
            () if column.has(contents.revision) => ("ink", "number revision on"),
            () if column.is_fold() => ("fold", "number revision"),
            () => ("plain", "number revision"),
        };
        let name = name(column, contents.revision, half.cell() - 2);
        let width = (text_width(&name, ink) + 14).clamp(26, half.cell() + 2);
        canvas.plate(Rect::around(half.x(at), y, width, 24), 12, class, &name, ink);
    }
}

fn keys(canvas: &mut Canvas, scene: &Scene) {
    let (geometry, text, (all, keys)) = (canvas.geometry, &scene.words.map, &scene.contents.keys);
    let (half, top) = (geometry.store, geometry.y(Y::Keys));
    let known = keys.iter().filter(|key| !key.cells.is_empty()).count();
    canvas.begin(Area::Keys, half, top, (text.key_index, ""), known == 0);
    // long names lose the folders that all of them have in common
    let first = keys.first().map_or("", |key| &key.name);
    let is_long = keys.iter().any(|key| text_width(&key.name, "data") > half.names());
    let mut folders = first.rmatch_indices('/').map(|(at, _)| &first[..=at]);
    let is_common = |prefix: &&str| {
        keys.iter().all(|key| key.name.len() > prefix.len() && key.name.starts_with(prefix))
    };
    let prefix = folders.find(is_common).filter(|_| is_long && known > 0).unwrap_or_default();
    let more = if *all > keys.len() { text.more_keys(all - known) } else { String::new() };
    canvas.tag = Tag::Name;
    let more = canvas.text(half.end, top, Anchor::End, &more, "note halo");
    canvas.text(
        half.start + 6,
        top,
        Anchor::Start,
        &tail(prefix, more.left - half.start - 14),
        "data note halo",
    );
    if prefix.is_empty()
        && known > 0
        && half.start + 12 + text_width(text.generations, "note") <= more.left
    {
        canvas.text(half.start + 6, top, Anchor::Start, text.generations, "note halo");
    }
    for (n, key) in keys.iter().enumerate().filter(|(_, key)| !key.cells.is_empty()) {
        let y = geometry.nth(Y::Key, Y::NextKey, n);
        canvas.tag = if key.is_mine { Tag::Other } else { Tag::Plain };
        canvas.text(
            half.gutter,
            y,
            Anchor::Start,
            &middle(&key.name[prefix.len()..], half.names()),
            "data",
        );
        generations(canvas, scene, key, y);
    }
    // what a compaction has just removed leaves its outline for one step
    canvas.tag = Tag::Plain;
    for (n, (before, now)) in scene.contents.trimmed.iter().zip(keys).enumerate() {
        let is_gone = |at: &usize| {
            before.cells[*at].changes > 0 && now.cells.get(*at).is_none_or(|it| it.changes == 0)
        };
        for at in (0..before.cells.len()).filter(is_gone) {
            canvas.boxed(
                Rect::around(half.x(at), geometry.nth(Y::Key, Y::NextKey, n), 16, 16),
                8,
                "gone",
            );
        }
    }
}

/// Draws a capsule for each generation of a key, with a dot for each put and a cross for the tombstone.
fn generations(canvas: &mut Canvas, scene: &Scene, key: &KeyRow, y: i32) {
    let (half, row_tag) = (canvas.geometry.store, canvas.tag);
    let mut began = None;
    for (at, cell) in key.cells.iter().enumerate() {
        began = began.or((cell.changes > 0).then_some(at));
        let Some(first) = began.filter(|_| cell.since.is_none() || at + 1 == key.cells.len())
        else {
            continue;
        };
        let reach = |at: usize| if key.cells[at].changes > 1 { 24 } else { 13 };
        // a generation that is alive reaches into the free columns, as far as its name needs
        let spare = (half.end - 2 - half.x(at)).min(if first == at { 66 } else { half.cell() / 2 });
        let open = if cell.since.is_some() { spare } else { reach(at) };
        canvas.boxed(
            Rect::between(half.x(first) - reach(first), half.x(at) + open, y, 21),
            10,
            "capsule",
        );
        // a generation is named by the revision that began it, because that never changes
        let name =
            key.cells[first].since.map(|since| scene.words.map.since(since)).unwrap_or_default();
        let next = (first + 1..=at).find(|at| key.cells[*at].changes > 0);
        let (left, right) = (
            half.x(first) + reach(first) - 3,
            next.map_or(half.x(at) + open - 5, |at| half.x(at) - reach(at) + 5),
        );
        if text_width(&name, "note") <= right - left {
            canvas.text(left, y, Anchor::Start, &name, "note");
        }
        began = None;
    }
    for (at, (cell, column)) in key.cells.iter().zip(&scene.plan.revisions).enumerate() {
        let is_mine =
            key.is_mine && column.is(scene.plan.focus.revision) && scene.has_reached(Area::Keys);
        canvas.tag = if is_mine { Tag::Mine } else { row_tag };
        match (cell.changes, cell.since) {
            (0, _) => {}
            (1, Some(_)) => canvas.dot(half.x(at), y, if is_mine { "you" } else { "ink" }),
            (1, None) => {
                let class = if is_mine { "cross yours" } else { "cross" };
                canvas.add(Rect::around(half.x(at), y, 10, 10), Form::Cross, class);
            }
            (changes, _) => {
                canvas.text(half.x(at), y, Anchor::Middle, &count(changes as i64), "number");
            }
        }
    }
    canvas.tag = row_tag;
}

/// Draws the rows of the batch or of the database.
fn rows(canvas: &mut Canvas, scene: &Scene, all: &[Rows], y: i32) {
    let (half, is_file) = (canvas.geometry.store, canvas.area == Area::Rows);
    for (at, (rows, column)) in all.iter().zip(&scene.plan.revisions).enumerate() {
        let rect = Rect::around(half.x(at), y, half.cell(), if is_file { 54 } else { 42 });
        let is_mine = column.is(scene.plan.focus.revision) && scene.has_reached(canvas.area);
        canvas.tag = if scene.is_in_span(column) {
            Tag::Other
        } else if is_mine {
            Tag::Mine
        } else {
            Tag::Plain
        };
        let name = name(column, i64::MAX, half.cell() - 2);
        match (&rows.label, rows.count) {
            (Some(label), _) if !column.is_fold() && !is_file => {
                canvas.cell(rect, "pending", None, Some(label))
            }
            (Some(label), _) if !column.is_fold() => {
                canvas.cell(
                    rect,
                    if is_mine { "plain strong" } else { "plain" },
                    Some(&name),
                    Some(label),
                );
            }
            // revision 1 is the empty store, and has never had a row
            (_, 0) if is_file && column.to > 1 && column.to < scene.contents.compacted => {
                canvas.boxed(rect, 3, "gone");
            }
            (_, 0) => {}
            (_, rows_there) => {
                let more = if rows.has_more { "…" } else { "" };
                let text = count(rows_there as i64) + more;
                canvas.plate(rect, 3, if is_file { "fold" } else { "pending" }, &text, "number");
            }
        }
    }
}

fn database(canvas: &mut Canvas, scene: &Scene) {
    let (half, y, text) = (canvas.geometry.store, canvas.y(Y::Disk), &scene.words.map);
    let contents = &scene.contents;
    let is_empty = contents.rows.iter().all(|rows| rows.count == 0);
    canvas.begin(Area::Rows, half, y, (text.database, text.database_more), is_empty);
    if contents.unread.1 {
        canvas.text(half.start + 2, y, Anchor::Start, text.unread, "note");
    }
    rows(canvas, scene, &contents.rows, y);
    let Some(at) = scene.plan.revisions.iter().position(|it| it.has(contents.compacted)) else {
        return;
    };
    let (x, label) = (half.start + half.pitch * at as i32, canvas.y(Y::DiskLimits));
    let name = text.compacted_at(contents.compacted);
    canvas.tag = Tag::Name;
    match x + 5 + text_width(&name, "") <= half.end {
        true => canvas.text(x + 5, label, Anchor::Start, &name, "halo"),
        false => canvas.text(x - 5, label, Anchor::End, &name, "halo"),
    };
    // the line goes through memory and disk
    let top = if scene.is_running() { canvas.y(Y::Axis) - 15 } else { y - 30 };
    canvas.area = Area::Frame;
    canvas.add(Rect { left: x, top, right: x, bottom: label + 5 }, Form::Line, "limit");
}

fn pages(canvas: &mut Canvas, scene: &Scene) {
    let (half, y, text) = (canvas.geometry.store, canvas.y(Y::Segments), &scene.words.map);
    let pages = scene.contents.pages.filter(|_| scene.has_details(Area::Pages));
    canvas.begin(Area::Pages, half, y, (text.pages, ""), pages.is_none());
    let Some((all, free)) = pages else { return };
    let (left, room) = (half.start + 2, half.end - half.start - 4);
    if all <= room as u64 / 18 {
        for page in 0..all {
            let rect = Rect::around(left + 7 + 18 * page as i32, y - 9, 14, 14);
            canvas.boxed(rect, 2, if page < all - free { "plain" } else { "gone" });
        }
    } else {
        canvas.gauge(Rect::between(left, left + room, y - 9, 10), all - free, all);
    }
    canvas.text(left, y + 10, Anchor::Start, &text.pages_used(all - free, free), "note");
}

fn stored(canvas: &mut Canvas, scene: &Scene) {
    let (half, y, text) = (canvas.geometry.store, canvas.y(Y::Snapshot), &scene.words.map);
    let stored = scene.contents.stored.filter(|_| scene.has_details(Area::Stored));
    canvas.begin(Area::Stored, half, y, (text.stored, ""), stored.is_none());
    let Some((index, leases)) = stored else { return };
    let mut left = half.start + 2;
    canvas.mine(scene.plan.focus.lease.is_some());
    for label in [text.applied_up_to(index), text.lease_rows(leases)].iter().take(1 + leases.min(1))
    {
        let rect = Rect::between(left, left + text_width(label, "") + 16, y, 24);
        if rect.right <= half.end {
            canvas.plate(rect, 3, "plain", label, "");
        }
        left = rect.right + 6;
    }
}
