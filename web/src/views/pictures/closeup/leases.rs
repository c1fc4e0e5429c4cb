//! The leases: which one ends next? The leader's heap, each lease with its keys, and what of it is on the disk.

use super::{
    Source,
    canvas::{Mark, Pen},
    sheet::{LEFT, Sheet},
};
use engine::{
    base::Time,
    etcd::{backend::Bucket, lease::Lease, server::EtcdServer},
};
use model::{
    present::{
        entry,
        pictures::parts::{Label, label, short_names::ShortNames},
    },
    scene::{Anchor, Font, Hue, Rect},
    text::{
        Words,
        measure::{count, head},
    },
};

/// Says how long a lease has left by its member's clock, in tenths of a second. Only the leader knows it.
pub(super) fn left(words: Words, lease: &Lease, clock: Time) -> Option<String> {
    Some(match lease.expiry?.since(clock).us().div_ceil(100_000) {
        0 => words.inside.expired.into(),
        tenths @ ..1000 => words.leases.seconds(&format!("{}.{}", tenths / 10, tenths % 10)),
        tenths => words.leases.seconds(&tenths.div_ceil(10).to_string()),
    })
}

pub(super) fn draw(sheet: &mut Sheet, source: &Source, server: &EtcdServer) {
    let (words, me) = (source.words, source.machine.id);
    let (text, all) = (&words.closeup, server.lessor().leases());
    let (clock, is_primary) =
        (source.machine.clock(source.timeline.now()), server.lessor().is_primary());
    let who = match server.leader() {
        _ if is_primary => text.primary.into(),
        Some(_) => words.leases.secondary.into(),
        None => text.no_countdown(me),
    };
    match all.first().map(|first| (first.expiry, left(words, first, clock))) {
        None => sheet.set_answer(text.no_leases(me), words.leases.empty),
        Some((Some(end), _)) if end <= clock => sheet.set_answer(text.expired, who.clone()),
        Some((_, Some(left))) => sheet.set_answer(text.next_ends(&left), who.clone()),
        Some((_, None)) => sheet.set_answer(text.has_leases(all.len(), me), who.clone()),
    }
    let room = if sheet.is_narrow() { 3 } else { 7 };
    let levels = all.len().clamp(1, room).ilog2() as i32 + 1;
    let rows = all.len().clamp(1, ((sheet.height - 226) / 24) as usize);
    let heights = [if is_primary { levels * 32 - 4 } else { 68 }, rows as i32 * 24, 44];
    sheet.plan(&heights);
    let top = sheet.band(heights[0], text.heap, text.heap_more);
    if !is_primary {
        sheet.lines(top + 10, &who);
    }
    for (n, lease) in all.iter().take(room).enumerate().filter(|_| is_primary) {
        let (x, y) = sheet.node(n + 1, top + 13, 32);
        if n > 0 {
            let (above_x, above_y) = sheet.node(n.div_ceil(2), top + 13, 32);
            sheet.edge(Rect::around(above_x, above_y, 0, 22), Rect::around(x, y, 0, 22), Hue::Grey);
        }
        let name =
            format!("{} {}", label::lease(lease.id), left(words, lease, clock).unwrap_or_default());
        let mark = if n == 0 { Mark::FOUND } else { Mark::PLAIN };
        let node = sheet.element(&lease.id.to_string(), Rect::around(x, y, 120, 22), 6, mark);
        sheet.scene.add(node.caption(0, &head(&name, 116), Font::Mono, mark.tone()));
    }
    let top = sheet.band(heights[1], words.inside.leases, &text.with_keys(all.len()));
    for (n, lease) in all.iter().take(rows).enumerate() {
        row(sheet, lease, clock, top + 11 + 24 * n as i32);
    }
    if all.is_empty() {
        sheet.text(LEFT, top + 11, Anchor::Start, words.inside.empty, Pen::NOTE);
    }
    sheet.disk();
    let top = sheet.band(heights[2], text.stored, text.stored_more);
    if all.is_empty() {
        sheet.text(LEFT, top + 11, Anchor::Start, words.inside.empty, Pen::NOTE);
    }
    let (grid, room) = sheet.columns(LEFT, 84);
    for (n, lease) in all.iter().take(room).enumerate() {
        let rect = Rect::around(grid.x(n), top + 21, grid.cell(), 42);
        if n + 1 == room && all.len() > room {
            sheet.plate(rect, 3, Mark::FOLD, &count((all.len() - n) as i64), Font::Literal);
            break;
        }
        let mut batch = server.store().backend().batch();
        let is_pending =
            batch.any(|it| it.bucket == Bucket::Lease && *it.key == lease.id.to_be_bytes());
        let label = Label::new(&label::lease(lease.id), format!("TTL {}", lease.ttl));
        sheet.cell(
            &label.top,
            rect,
            if is_pending { Mark::PENDING } else { Mark::PLAIN },
            None,
            &label,
        );
    }
}

/// Draws one lease: its ID, its time, and its keys.
fn row(sheet: &mut Sheet, lease: &Lease, clock: Time, y: i32) {
    let (words, is_narrow, right) = (sheet.words, sheet.is_narrow(), sheet.right());
    let id = if is_narrow { label::lease(lease.id) } else { format!("{:016x}", lease.id) };
    let mut x = sheet.text(LEFT, y, Anchor::Start, &id, Pen::DATA).right + 8;
    if let Some(end) = lease.expiry {
        let bar = Rect::between(x, x + if is_narrow { 50 } else { 130 }, y, 10);
        sheet.gauge(bar, end.since(clock).us() / 100_000, lease.ttl as u64 * 10);
        x = bar.right + 8;
    }
    let time = left(words, lease, clock).unwrap_or(words.inside.ttl(lease.ttl));
    x = (x + 76).max(sheet.text(x, y, Anchor::Start, &time, Pen::NOTE).right + 8);
    if lease.keys.is_empty() {
        sheet.fit(x, y, right, words.inside.no_keys, Pen::NOTE);
    }
    let shown = || lease.keys.iter().take(12);
    let names = ShortNames::of_keys(shown());
    let mut keys: Vec<String> = shown().map(|key| entry::text(key, 40)).collect();
    if Font::Mono.width(&keys.join(", ")) > right - x {
        keys = shown().filter_map(|key| names.key(key).first().cloned()).collect();
    }
    let more = if lease.keys.len() > keys.len() { ", …" } else { "" };
    sheet.text(x, y, Anchor::Start, &head(&(keys.join(", ") + more), right - x), Pen::VALUE);
}
