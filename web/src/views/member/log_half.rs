//! Draws the left half of the map, from the other members' logs down to the snapshot.

use super::{
    canvas::{Canvas, Form, Tag},
    geometry::{Area, Y},
    scene::Scene,
};
use crate::{
    present::member::{Peer, Segment, Slot, axis::columns},
    scene::{Anchor, Rect},
    text::measure::{count, head, span, tail, text_width},
};
use engine::{base::Index, lab::insight::story::Kind};

pub(super) fn draw(canvas: &mut Canvas, scene: &Scene) {
    peers(canvas, scene);
    if scene.is_running() {
        requests(canvas, scene);
        log(canvas, scene);
        leases(canvas, scene);
    }
    wal(canvas, scene);
    segments(canvas, scene);
    snapshot(canvas, scene);
}

/// Returns the rows of the other members. If there are too many, equal logs share a row, and the leader comes first.
fn peer_rows<'a>(scene: &'a Scene, room: usize) -> Vec<Vec<&'a Peer>> {
    let peers = &scene.contents.peers;
    let look = |peer: &'a Peer| {
        (peer.is_leader, peer.is_cut_off, scene.acks().contains(&peer.id), &peer.slots)
    };
    let mut rows: Vec<Vec<&Peer>> = Vec::new();
    for peer in peers {
        match rows.iter_mut().find(|row| peers.len() > room && look(row[0]) == look(peer)) {
            Some(row) => row.push(peer),
            None if peers.len() > room && peer.is_leader => rows.insert(0, vec![peer]),
            None => rows.push(vec![peer]),
        }
    }
    rows
}

fn peers(canvas: &mut Canvas, scene: &Scene) {
    let (geometry, text) = (canvas.geometry, &scene.words.map);
    let (half, room) = (geometry.log, geometry.capacity.peers);
    let rows = peer_rows(scene, room);
    canvas.area = Area::Peers;
    for (n, row) in rows.iter().enumerate().take(room) {
        let (y, peer) = (geometry.nth(Y::Peer, Y::NextPeer, n), row[0]);
        let whole = Rect::between(half.start + 2, half.end - 2, y, 16);
        canvas.tag = if peer.is_leader { Tag::Other } else { Tag::Plain };
        if n + 1 == room && rows.len() > room {
            let others = rows[n..].iter().map(Vec::len).sum();
            canvas.plate(whole, 3, "fold", &text.other_members(others), "");
            break;
        }
        peer_name(canvas, scene, row, y);
        let Some(slots) = &peer.slots else {
            canvas.text(whole.left, y, Anchor::Start, text.not_running, "note");
            continue;
        };
        let row_tag = canvas.tag;
        for (at, (slot, column)) in slots.iter().zip(&scene.plan.entries).enumerate() {
            let is_mine = column.is(scene.index());
            let (class, term) = match *slot {
                Slot::Empty => continue,
                Slot::Gone => ("gone", 0),
                Slot::Coming(term) => ("soon", term),
                Slot::Stored(term) => ("open", term),
                Slot::Committed(term) if is_mine && scene.has_reached(Area::Log) => ("full", term),
                Slot::Committed(term) => ("old", term),
            };
            canvas.of_term(term);
            canvas.tag = if is_mine { Tag::Mine } else { row_tag };
            canvas.boxed(Rect::around(half.x(at), y, half.cell(), 13), 3, class);
        }
        canvas.tag = Tag::Mine;
        if scene.acks().contains(&peer.id) {
            canvas.add(Rect::around(half.end + 11, y, 12, 10), Form::Tick, "tick");
        } else if scene.is_at(Kind::Heartbeats) && !peer.is_leader {
            canvas.dot(half.end + 28, y, "you");
        }
    }
}

fn peer_name(canvas: &mut Canvas, scene: &Scene, row: &[&Peer], y: i32) {
    let (half, text, peer) = (canvas.geometry.log, &scene.words.map, row[0]);
    let name = match row {
        [one] => one.id.to_string(),
        [one, other] => format!("{} {}", one.id, other.id),
        _ => format!("{} +{}", peer.id, row.len() - 1),
    };
    let name = canvas.text(half.gutter, y, Anchor::Start, &name, "number bold");
    let note = match (peer.is_cut_off, peer.is_leader) {
        (_, true) => text.leader,
        (true, _) => text.cut_off,
        _ => "",
    };
    if name.right + 5 + text_width(note, "note") <= half.start {
        canvas.text(name.right + 5, y, Anchor::Start, note, "note");
    }
}

fn requests(canvas: &mut Canvas, scene: &Scene) {
    let (half, y, text) = (canvas.geometry.log, canvas.y(Y::Requests), &scene.words.map);
    let (waiting, oldest) = &scene.contents.requests;
    let mine = scene.request();
    let shown = mine.clone().or(oldest.clone().map(|command| (command, text.waiting)));
    canvas.begin(
        Area::Requests,
        half,
        y - 13,
        (text.requests, ""),
        shown.is_none() && *waiting == 0,
    );
    let mut right = scene.requests_end(half);
    let is_counted = shown.as_ref().is_some_and(|(_, state)| *state != text.answered);
    let others = waiting.saturating_sub(usize::from(is_counted));
    if others > 0 {
        canvas.plate(
            Rect::between(right - 46, right, y, 28),
            3,
            "fold",
            &count(others as i64),
            "number",
        );
        right -= 50;
    }
    let Some((command, state)) = shown else { return };
    let rect = Rect::between(half.start + 2, right, y, 30);
    canvas.mine(mine.is_some());
    canvas.boxed(rect, 8, if mine.is_some() { "asked" } else { "plain" });
    let has_room = rect.width() - text_width(state, "note") >= 100;
    let state = canvas.text(right - 8, y, Anchor::End, if has_room { state } else { "" }, "note");
    let class = if mine.is_some() { "data yours" } else { "data" };
    canvas.text(
        rect.left + 8,
        y,
        Anchor::Start,
        &head(&command, state.left - rect.left - 12),
        class,
    );
}

fn log(canvas: &mut Canvas, scene: &Scene) {
    let (half, text, contents) = (canvas.geometry.log, &scene.words.map, &scene.contents);
    let (axis, y, (first, last, entries)) = (canvas.y(Y::Axis), canvas.y(Y::Log), &contents.log);
    canvas.begin(Area::Log, half, y, (text.log, &text.term(contents.term)), false);
    canvas.tag = Tag::Name;
    canvas.text(half.gutter, axis, Anchor::Start, text.index, "note");
    canvas.rail(half, axis);
    for (at, (column, entry)) in scene.plan.entries.iter().zip(entries).enumerate() {
        let (x, to) = (half.x(at), column.to.min(*last as i64));
        if column.from > to {
            break;
        }
        let is_mine = entry.as_ref().is_some_and(|it| it.is_mine) && scene.has_reached(Area::Log);
        canvas.tag = match () {
            () if is_mine => Tag::Mine,
            () if entry.is_none() => Tag::Other,
            () => Tag::Plain,
        };
        canvas.of_term(entry.as_ref().map_or(0, |entry| entry.term));
        let class = match to as Index {
            index if index < *first => "gone",
            index if index <= contents.committed && is_mine => "full",
            index if index <= contents.committed => "old",
            index if index <= contents.synced => "open",
            _ => "soon",
        };
        let rect = Rect::around(x, y, half.cell(), 42);
        if column.is_fold() {
            let from = if class == "gone" { column.from } else { column.from.max(*first as i64) };
            canvas.plate(rect, 3, class, &span(from, to, half.cell() - 2), "number");
            continue;
        }
        canvas.cell(rect, class, None, entry.as_ref().map(|entry| &entry.label));
        let number = tail(&to.to_string(), half.cell());
        let bead =
            Rect::around(x, axis, (text_width(&number, "") + 14).clamp(30, half.cell() + 2), 24);
        let (class, ink) =
            if is_mine { ("you", "number index on") } else { ("plain", "number index") };
        canvas.plate(bead, 4, class, &number, ink);
    }
    missing(canvas, scene);
    // the member's own copy, or its own answer, counts too
    if scene.acks().contains(&scene.plan.member) {
        canvas.tag = Tag::Name;
        canvas.add(Rect::around(half.end + 12, y, 12, 10), Form::Tick, "tick");
    }
    let label = canvas.y(Y::Limits);
    if contents.applied == contents.committed {
        limit(canvas, scene, contents.committed, (y, 25), label, text.committed_and_applied);
    } else {
        limit(canvas, scene, contents.applied, (y, 25), label, text.applied);
        limit(canvas, scene, contents.committed, (y, 25), label + 14, text.committed);
    }
}

/// Draws the gap where the entry belongs that the member is waiting for, unless that's in a fold with entries that it has.
fn missing(canvas: &mut Canvas, scene: &Scene) {
    let (half, last) = (canvas.geometry.log, scene.contents.log.1 as i64);
    let Some(index) = scene.missing() else { return };
    let Some(at) = scene.plan.entries.iter().position(|it| it.has(index) && it.from > last) else {
        return;
    };
    (canvas.tag, canvas.term) = (Tag::Mine, "");
    let rect = Rect::around(half.x(at), canvas.y(Y::Log), half.cell(), 42);
    canvas.plate(rect, 3, "gone", &tail(&format!("{index}?"), half.cell()), "data bold yours");
}

/// Draws the line after an entry, and names it. If the entry is in a fold, the line is before the fold, and the name has the number.
fn limit(
    canvas: &mut Canvas,
    scene: &Scene,
    index: Index,
    (y, reach): (i32, i32),
    label: i32,
    name: &str,
) {
    let (half, columns) = (canvas.geometry.log, &scene.plan.entries);
    let Some(at) = columns.iter().position(|column| column.has(index as i64)) else { return };
    let newest = scene.contents.log.1.max(scene.contents.wal.0);
    let is_at_end = columns[at].to.min(newest as i64) <= index as i64;
    let x = half.start + half.pitch * (at as i32 + i32::from(is_at_end));
    let name = if is_at_end { name.into() } else { format!("{name} ≤ {index}") };
    canvas.tag = Tag::Name;
    canvas.add(Rect { left: x, top: y - reach, right: x, bottom: label + 5 }, Form::Line, "limit");
    match x - 5 - text_width(&name, "") >= half.gutter {
        true => canvas.text(x - 5, label, Anchor::End, &name, "halo"),
        false => canvas.text(x + 5, label, Anchor::Start, &name, "halo"),
    };
}

fn leases(canvas: &mut Canvas, scene: &Scene) {
    let (half, y, text) = (canvas.geometry.log, canvas.y(Y::Lease), &scene.words.map);
    let (all, leases) = &scene.contents.leases;
    let is_shown = scene.has_details(Area::Leases) && *all > 0;
    let more = if *all > leases.len() { text.in_all(*all) } else { String::new() };
    canvas.begin(Area::Leases, half, y + 9, (text.leases, &more), !is_shown);
    let (left, right) = (half.start + 2, scene.requests_end(half));
    for (lease, y) in leases.iter().zip([y, y + 19]).filter(|_| is_shown) {
        canvas.mine(lease.is_mine);
        let id = canvas.text(
            left,
            y,
            Anchor::Start,
            &lease.id,
            if lease.is_mine { "data yours" } else { "data" },
        );
        let time = match lease.left {
            Some(0) => text.expired.into(),
            Some(left) if lease.ttl < 1000 => text.left_of((left + 9) / 10, lease.ttl),
            Some(left) => text.seconds((left + 9) / 10),
            None => text.ttl(lease.ttl),
        };
        let time = canvas.text(
            right,
            y,
            Anchor::End,
            &time,
            if lease.left == Some(0) { "bold" } else { "note" },
        );
        let bar = Rect::between(id.right + 6, time.left - 6, y, 8);
        if let Some(tenths) = lease.left.filter(|_| bar.width() >= 24) {
            canvas.gauge(bar, tenths as u64, lease.ttl as u64 * 10);
        }
        if leases.len() == 1 && lease.keys.is_empty() {
            canvas.text(left, y + 19, Anchor::Start, text.no_keys, "note");
        } else if leases.len() == 1 {
            let name = canvas.text(left, y + 19, Anchor::Start, text.its_keys, "note");
            let keys = head(&lease.keys.join(", "), right - name.right - 5);
            canvas.text(name.right + 5, y + 19, Anchor::Start, &keys, "data");
        }
    }
}

fn wal(canvas: &mut Canvas, scene: &Scene) {
    let (half, y, text) = (canvas.geometry.log, canvas.y(Y::Disk), &scene.words.map);
    let (contents, written, entries) = (&scene.contents, scene.written(), &scene.contents.wal.1);
    canvas.begin(Area::Wal, half, y, (text.wal, text.wal_more), contents.segments.is_empty());
    if contents.unread.0 {
        canvas.text(half.start + 2, y, Anchor::Start, text.unread, "note");
    }
    let oldest = contents.segments.first().map_or(0, |segment| segment.index as i64);
    for (at, (column, entry)) in scene.plan.entries.iter().zip(entries).enumerate() {
        let (from, to) = (column.from.max(oldest), column.to.min(written));
        if from > to {
            continue;
        }
        let rect = Rect::around(half.x(at), y, half.cell(), 54);
        let is_mine = entry.as_ref().is_some_and(|it| it.is_mine) && scene.has_reached(Area::Wal);
        canvas.mine(is_mine);
        let label = entry.as_ref().map(|entry| &entry.label).or(scene.plan.labels[at].as_ref());
        let class = match () {
            () if to as Index > contents.synced => "pending",
            () if is_mine => "plain strong",
            () => "plain",
        };
        match label.filter(|_| !column.is_fold()) {
            Some(label) => canvas.cell(rect, class, Some(&to.to_string()), Some(label)),
            None => canvas.plate(rect, 3, "fold", &span(from, to, half.cell() - 2), "number"),
        }
    }
    limit(
        canvas,
        scene,
        contents.synced.min(written as Index),
        (y, 30),
        canvas.y(Y::DiskLimits),
        text.on_disk,
    );
}

/// Draws the files of the WAL, each with the entries that it holds.
fn segments(canvas: &mut Canvas, scene: &Scene) {
    let (half, y, text) = (canvas.geometry.log, canvas.y(Y::Segments), &scene.words.map);
    let all = if scene.has_details(Area::Segments) { &scene.contents.segments[..] } else { &[] };
    canvas.begin(Area::Segments, half, y, (text.segments, ""), all.is_empty());
    let (Some(oldest), Some(newest)) = (all.first(), all.last()) else { return };
    // the followed segment keeps its place when it's deleted, and so does the one that comes after it
    let followed = scene.plan.focus.segment.map(|seq| seq as i64);
    let first = followed.map_or(oldest.seq as i64, |seq| seq.min(oldest.seq as i64));
    let last = (newest.seq as i64).max(followed.map_or(0, |seq| seq + 1));
    let room = (half.end - half.start) / 80;
    let files = columns(first, last, &[followed.unwrap_or(last), last], room.max(3) as usize);
    let pitch = ((half.end - half.start) / files.len() as i32).min(168);
    for (at, file) in files.iter().enumerate() {
        let left = half.start + pitch * at as i32 + 2;
        let rect = Rect::between(left, left + pitch - 4, y, 36);
        let mut within = all.iter().filter(|segment| file.has(segment.seq as i64));
        canvas.mine(file.is(followed));
        match within.next() {
            Some(segment) if !file.is_fold() => {
                let next = all.iter().find(|it| it.seq > segment.seq).map(|it| it.index - 1);
                canvas.tag =
                    if next.is_none() && !file.is(followed) { Tag::Other } else { canvas.tag };
                self::segment(canvas, scene, rect, segment, next);
            }
            Some(_) => canvas.plate(rect, 3, "fold", &count(within.count() as i64 + 1), "number"),
            None if file.to < oldest.seq as i64 => {
                canvas.boxed(rect, 3, "gone");
                canvas.add(Rect::around(rect.x(), y - 7, 9, 9), Form::Cross, "cross");
                canvas.text(rect.x(), y + 8, Anchor::Middle, text.deleted, "note");
            }
            None => {}
        }
    }
}

/// One file. `last` is its last entry if it's full.
fn segment(canvas: &mut Canvas, scene: &Scene, rect: Rect, segment: &Segment, last: Option<Index>) {
    let (text, contents) = (&scene.words.map, &scene.contents);
    let is_released = segment.seq < contents.locked;
    canvas.boxed(rect, 3, if is_released { "released" } else { "plain" });
    let (from, to) =
        (segment.index.max(1) as i64, last.map_or(scene.written(), |last| last as i64));
    let room = rect.width() - 4;
    let entries = if from > to { text.empty.into() } else { span(from, to, room) };
    let named = text.entries(&entries);
    let (entries, class) = if from <= to && text_width(&named, "") <= room {
        (named, "")
    } else {
        (entries, if from > to { "note" } else { "number" })
    };
    canvas.text(rect.x(), rect.top + 11, Anchor::Middle, &entries, class);
    let bar = Rect::between(rect.left + 6, rect.right - 6, rect.bottom - 10, 6);
    match is_released && text_width(text.released, "note") <= room {
        true => _ = canvas.text(rect.x(), bar.y(), Anchor::Middle, text.released, "note"),
        false if last.is_some() || scene.is_at(Kind::Cut) => canvas.gauge(bar, 1, 1),
        false => canvas.gauge(bar, segment.bytes, contents.segment_bytes),
    }
}

fn snapshot(canvas: &mut Canvas, scene: &Scene) {
    let (half, y, text) = (canvas.geometry.log, canvas.y(Y::Snapshot), &scene.words.map);
    let snapshot = scene.contents.snapshot.filter(|_| scene.has_details(Area::Snapshot));
    canvas.begin(Area::Snapshot, half, y, (text.snapshot, ""), snapshot.is_none());
    let Some(snapshot) = snapshot else { return };
    let label = match snapshot.is_database {
        true => text.database_at(snapshot.index),
        false => text.up_to(snapshot.index),
    };
    let right = (half.start + text_width(&label, "") + 22).min(half.end + 20);
    canvas.plate(Rect::between(half.start + 2, right, y, 24), 3, "plain", &label, "");
}
