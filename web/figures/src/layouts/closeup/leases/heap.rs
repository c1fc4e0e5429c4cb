//! What a member itself has of its leases: the leader's heap, and the rows that every member stores.

use super::{has_checkpoint, time_left};
use crate::{
    layouts::closeup::CloseUpBuilder,
    options::Choice,
    scene::{Anchor, CubicBezier, Em, Hue, Rect, Shape, Style, Text},
    text::measure::count,
    widgets::{Floors, blue_if},
};
use engine::{
    base::stable_sort::Order,
    etcd::{
        backend::Bucket,
        lease::{Lease, LeaseId},
        server::EtcdServer,
    },
};

const CELL_WIDTH: Em = Em(10.0);

pub(super) fn draw(out: &mut CloseUpBuilder, server: &EtcdServer, chosen: Option<LeaseId>) {
    let (theme, words, text) = (out.theme, out.words, &out.words.closeup);
    let [memory, disk] = out.stage.bands([(0, 2), (0, 1)]);
    let floors = Floors { memory: Some(memory), disk, is_running: true, corner: Anchor::End };
    floors.draw(&out.painter, &mut out.result.scene);
    let mut leases = server.lessor().leases();

    let mut body = heading(out, "heap", memory, text.next_to_end, text.heap_more);
    let clock = out.source.machine.clock(out.source.timeline.now());
    let node = |lease: &Lease| {
        (
            Text::words(time_left(words, lease, clock).unwrap_or_default()),
            if chosen == Some(lease.id) { Style::Solid } else { Style::Band },
        )
    };
    if !server.lessor().is_primary() {
        out.paragraph("no heap", text.no_heap, body);
    } else if !leases.is_empty() {
        out.note("sorted", text.heap_sorted, body.take_bottom(theme.line_height), Anchor::End);
        tree(out, &leases, node, body);
    }

    leases.order_by_key(|lease| lease.id);
    let note =
        if has_checkpoint(server.lessor()) { text.stored_checkpoints } else { text.stored_more };
    let body = heading(out, "stored", disk, text.stored, note);
    let stored = |lease: &Lease| {
        let is_pending = server
            .store()
            .backend()
            .batch()
            .any(|it| it.bucket == Bucket::Lease && *it.key == lease.id.to_be_bytes());
        (
            Text::words(words.inside.ttl(lease.ttl)),
            if is_pending { Style::Dashed } else { Style::Band },
        )
    };
    row(out, "stored", &leases, stored, body);
}

/// Writes a title with a note, and returns the room below them.
fn heading(out: &mut CloseUpBuilder, name: &str, frame: Rect, title: &str, note: &str) -> Rect {
    let mut body = frame.shrink_x(out.theme.margin);
    let mut line = body.take_top(out.theme.chip_pitch());
    line.take_right(out.theme.request_height + out.theme.padding);
    let title = Text::words(title).bold();
    out.add(out.label(
        format!("{name} title"),
        [title.clone() + Text::note(note), title],
        line,
        Anchor::Start,
    ));
    body.take_bottom(out.theme.gap);
    body
}

fn tile(
    out: &mut CloseUpBuilder,
    name: &str,
    lease: &Lease,
    (detail, style): (Text, Style),
    cell: Rect,
) {
    let letter = Text::literal(out.source.steps.leases.name(lease.id)).bold();
    let text = out.fit([letter.clone() + detail, letter], cell);
    let tile = out
        .tile(format!("{name} {}", lease.id), &[text], style, cell)
        .hue(blue_if(style == Style::Solid));
    out.choice(
        tile,
        format!("{:016x}", lease.id),
        Choice { at: Some(lease.id), ..out.source.choice.clone() },
    );
}

fn row(
    out: &mut CloseUpBuilder,
    name: &str,
    leases: &[&Lease],
    look: impl Fn(&Lease) -> (Text, Style),
    body: Rect,
) {
    let theme = out.theme;
    let mut line = body.at_most(body.width(), theme.tile_height);
    let room = ((line.width() - theme.request_height) / theme.px(CELL_WIDTH)) as usize;
    for lease in leases.iter().take(room) {
        tile(out, name, lease, look(lease), line.take_left(theme.px(CELL_WIDTH)));
    }
    if leases.is_empty() {
        out.paragraph(name, out.words.inside.empty, line);
    } else if leases.len() > room {
        out.note(format!("more {name}"), count((leases.len() - room) as i64), line, Anchor::Middle);
    }
}

/// The root is number 1, and the children of `n` are `2n` and `2n + 1`.
fn tree(
    out: &mut CloseUpBuilder,
    leases: &[&Lease],
    look: impl Fn(&Lease) -> (Text, Style),
    body: Rect,
) {
    let theme = out.theme;
    let levels = (body.width() / theme.px(CELL_WIDTH)).ilog2() as usize + 1;
    let place = |number: usize| {
        let level = number.ilog2() as usize;
        body.row(level, levels)
            .column(number - (1 << level), 1 << level)
            .at_most(theme.px(CELL_WIDTH), theme.button_height + theme.gap)
    };
    for (number, lease) in (1..1 << levels).zip(leases) {
        tile(out, "heap", lease, look(lease), place(number));
        if number > 1 {
            let edge = CubicBezier::vertical(
                place(number / 2).center_bottom(),
                place(number).center_top(),
            );
            let name = format!("edge {number}");
            out.add(out.line(name, Shape::Curve(edge), Style::Thin).hue(Hue::Grey));
        }
    }
}
