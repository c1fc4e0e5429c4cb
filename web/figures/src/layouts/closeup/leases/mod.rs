//! The leases' close-up: one lease at every member, of which only the leader counts it down. The next
//! layers are its lifetime, and the leader's heap.

mod heap;
mod lifetime;
mod members;

use super::{CloseUp, CloseUpBuilder, PartSource};
use crate::{
    options::Choice,
    read::{
        closeup::lease::ChosenLease,
        disks::Disks,
        entry::{label, short_names::ShortNames},
    },
    scene::{Anchor, Em, Rect, Shape, Style, Text, Tone},
    text::Words,
};
use account::Part;
use engine::{
    base::{Time, stable_sort::Order},
    etcd::{
        lease::{Lease, LeaseId, Lessor},
        server::EtcdServer,
    },
    lab::lesson::CloseUpLayer,
};

const HEIGHT: Em = Em(17.5);
/// So many leases can be chosen by their names.
const MAX_CHOICES: usize = 5;

pub(super) fn draw(source: &PartSource, disks: &mut Disks) -> CloseUp {
    let (text, server, layer) =
        (&source.words.closeup, source.machine.server.as_ref(), source.choice.layer);
    let lease = ChosenLease::read(source.read, &source.steps.leases, source.machine, disks);
    if server.is_none() && (lease.is_none() || layer == CloseUpLayer::Heap) {
        return source.draw_crashed(Part::Leases);
    }
    let rows = Vec::from_iter(
        lease
            .iter()
            .flat_map(|it| it.rows(source.read, &source.steps.leases, source.machine.id, disks)),
    );
    let is_first = !matches!(layer, CloseUpLayer::Heap | CloseUpLayer::Lifetime);
    let height = if is_first { Em(HEIGHT.0.max(members::height(rows.len()).0)) } else { HEIGHT };
    let names = ShortNames::of_keys(lease.iter().flat_map(|it| &it.key))
        .with_clients(source.read.section.client_names);
    let source = &source.sized(height);
    let mut out = CloseUpBuilder::new(source, &names, height);

    let mut body = out.stage;
    match (&lease, server) {
        (_, Some(server)) if layer == CloseUpLayer::Heap => {
            heap::draw(&mut out, server, lease.as_ref().map(|it| it.id))
        }
        (None, _) => out.paragraph("no leases", text.no_leases_hint, body),
        (Some(lease), _) => {
            if source.has_links() {
                let line = body.take_top(out.theme.button_height);
                choices(&mut out, lease.id, line);
            }
            if is_first {
                members::draw(&mut out, lease, &rows, body);
            } else {
                lifetime::draw(&mut out, lease, body, disks);
            }
        }
    }
    let layers = [
        (CloseUpLayer::First, text.who_counts),
        (CloseUpLayer::Lifetime, text.lifetime),
        (CloseUpLayer::Heap, text.heap),
    ];
    out.links(if is_first { CloseUpLayer::First } else { layer }, &layers);

    let (answer, more) = match server {
        Some(server) => answer(source, server),
        None => (text.is_down(source.machine.id), String::new()),
    };
    out.finish(answer, more)
}

/// Writes the names of the newest leases as buttons, and the ID of the chosen one.
fn choices(out: &mut CloseUpBuilder, chosen: LeaseId, mut line: Rect) {
    let (theme, words, log) = (out.theme, out.words, &out.source.steps.leases);
    let all =
        Vec::from_iter(out.source.machine.server.iter().flat_map(|it| log.newest_of(it.lessor())));
    let mut ids =
        Vec::from_iter(all.iter().map(|it| it.id).filter(|id| *id != chosen).take(MAX_CHOICES - 1));
    ids.push(chosen);
    ids.order_by_key(|id| log.get(*id).map(|it| it.number));

    for &id in &ids {
        let (name, is_chosen) = (log.name(id), id == chosen);
        let text = if is_chosen {
            Text::words(words.closeup.lease_named(&name))
        } else {
            Text::literal(&name).tone(Tone::Hue)
        };
        let width = (theme.width(&text.clone().bold()) + 2 * theme.padding).max(line.height());
        if width > line.width() {
            break;
        }
        let style = if is_chosen { Style::Solid } else { Style::Outlined };
        let mut pill =
            out.pill(format!("choose {id}"), text, style, 0, line).shape(Shape::Box(theme.gap));
        pill.rect = line.take_left(width);
        line.take_left(theme.gap);
        out.choice(
            pill,
            words.closeup.lease_named(&name),
            Choice { at: Some(id), ..out.source.choice.clone() },
        );
    }
    let id = Text::note("ID") + Text::literal(format!("{chosen:016x}")).tone(Tone::Muted);
    let count = Text::note(if all.len() > ids.len() {
        words.inside.in_all(all.len())
    } else {
        String::new()
    });
    let label = out.label(
        "lease ID",
        [count.clone() + id.clone(), id, count],
        line.shrink_x(theme.gap),
        Anchor::Start,
    );
    out.add(label.aliases([label::lease(chosen)]));
}

fn answer(source: &PartSource, server: &EtcdServer) -> (String, String) {
    let (words, text, member, lessor) =
        (source.words, &source.words.closeup, source.machine.id, server.lessor());
    let clock = source.machine.clock(source.timeline.now());
    let who = if lessor.is_empty() {
        text.lease_purpose.into()
    } else if lessor.is_primary() || server.leader().is_some() {
        text.leader_knows(after_an_election(source, lessor))
    } else {
        text.no_countdown(member)
    };
    let answer = match lessor.leases().first().map(|first| first.expiry) {
        None => text.no_leases(member),
        Some(Some(end)) if end <= clock => text.expired.into(),
        Some(Some(end)) => text.next_ends(&duration(words, end.since(clock))),
        Some(None) => text.has_leases(lessor.len(), member),
    };
    (answer, who)
}

/// Says how long a lease has left by its member's clock. Only the leader knows it.
pub fn time_left(words: Words, lease: &Lease, clock: Time) -> Option<String> {
    Some(duration(words, lease.expiry?.since(clock)))
}

fn duration(words: Words, left: Time) -> String {
    match left.us().div_ceil(100_000) {
        0 => words.inside.expired.into(),
        tenths @ ..1000 => words.closeup.seconds(&format!("{}.{}", tenths / 10, tenths % 10)),
        tenths => words.closeup.seconds(&tenths.div_ceil(10).to_string()),
    }
}

fn has_checkpoint(lessor: &Lessor) -> bool {
    lessor.leases().iter().any(|lease| lease.remaining_ttl > 0)
}

/// Says how much time a new leader would give these leases.
fn after_an_election(source: &PartSource, lessor: &Lessor) -> &'static str {
    let text = &source.words.closeup;
    if !source.timeline.world().rules().lease_full_ttl {
        text.from_grant
    } else if has_checkpoint(lessor) {
        text.from_checkpoint
    } else {
        text.from_ttl
    }
}
