//! What each layer of a close-up draws, checked against the engine at random moments. The engine is asked in
//! other ways than the close-ups ask it.

use super::{chosen, layer, layers};
use crate::{
    checks::truth::is_true_of_member,
    support::{
        random_run::{at_moments_of_run, runs},
        words::EN,
    },
};
use account::Part;
use engine::{
    base::{MachineId, Rng, Sink},
    etcd::{
        backend::Backend,
        bolt::PageKind,
        mvcc::{
            Store,
            read::{KeyRange, RangeOptions},
        },
        server::EtcdServer,
        snap,
        wal::{self, Decoded},
    },
    lab::lesson::CloseUpLayer,
    sim::{Action, Machine, Scenario, World, timeline::Timeline},
};
use figures::{
    layouts::closeup::CloseUp,
    read::{
        closeup::{
            lease::ChosenLease,
            lifetime::{CountdownEnd, Lifetime},
            pages::PageUse,
        },
        entry::label::{self, Label},
        inside::watchers::is_watched,
    },
    scene::{Element, ElementKind, Inner, Shape, Style},
};
use model::state::lab::Lab;
use std::collections::BTreeMap;

/// The run in which a keepalive comes between two promotions of one moment.
const RENEWED_AT_PROMOTION: u64 = 210;

/// Returns the elements whose names begin with these words, each with the rest of its name.
pub fn named<'a>(
    close_up: &'a CloseUp,
    start: &'a str,
) -> impl Iterator<Item = (&'a str, &'a Element)> {
    close_up.scene.elements.iter().filter_map(move |element| {
        let ElementKind::Detail { name, .. } = &element.id.kind else { return None };
        Some((name.strip_prefix(start)?, element))
    })
}

/// Returns the paths of a member's segments by their numbers.
pub fn segment_files(machine: &Machine) -> BTreeMap<u64, &str> {
    let paths = machine.disk.paths(wal::DIR).filter(|path| path.ends_with(".wal"));
    paths
        .map(|path| (u64::from_str_radix(&path[wal::DIR.len()..][..16], 16).unwrap(), path))
        .collect()
}

fn text(element: &Element) -> String {
    Vec::from_iter(element.texts()).join(" ")
}

/// Counts what was checked, and collects what was false.
#[derive(Default)]
struct Checks {
    counts: BTreeMap<&'static str, usize>,
    lies: Vec<String>,
}

impl Checks {
    fn that(&mut self, kind: &'static str, element: &Element, is_true: bool) {
        *self.counts.entry(kind).or_default() += 1;
        if !is_true {
            self.lies.push(format!("{kind}: {} {:?} {}", element.id, element.style, text(element)));
        }
    }

    fn all(&mut self, lab: &Lab, machine: &Machine) {
        for part in Part::ALL {
            for open in layers(*part) {
                self.one(&chosen(lab, machine.id, *part, &layer(*open)), *part, lab, machine);
            }
        }
    }

    fn one(&mut self, close_up: &CloseUp, part: Part, lab: &Lab, machine: &Machine) {
        let world = lab.timeline().world();
        match (part, &machine.server) {
            (Part::Wal, _) => {
                self.segments(close_up, machine);
                self.records(close_up, machine);
            }
            (Part::Leases, _) => self.leases(close_up, lab, machine),
            (_, None) => {}
            (Part::Raft, Some(server)) => self.raft(close_up, world, server),
            (Part::KeyIndex, Some(server)) => self.key_index(close_up, server.store()),
            (Part::Database, Some(server)) => self.database(close_up, machine, server),
            (Part::Watchers, Some(server)) => self.watchers(close_up, server),
            (Part::Txn, Some(_)) => {}
        }

        // these have the widgets of the rows
        if matches!(part, Part::Raft | Part::KeyIndex | Part::Watchers | Part::Txn) {
            for element in close_up.scene.elements.iter().filter(|it| it.flight().is_none()) {
                if let Some(owner) = element.id.member.and_then(|id| world.machine(id)) {
                    self.that("widget", element, is_true_of_member(element, owner, world));
                }
            }
        }
    }

    fn raft(&mut self, close_up: &CloseUp, world: &World, server: &EtcdServer) {
        let raft = &server.raft().raft;
        for (id, progress) in raft.tracker.progress.iter().filter(|_| server.is_leader()) {
            let both = format!("match {} · next {}", progress.matched, progress.next);
            for (_, label) in named(close_up, &format!("progress {} 0", world.name(*id))) {
                let said = text(label);
                self.that("match", label, said == both || both.starts_with(&format!("{said} ·")));
            }
        }
        for (index, tile) in named(close_up, "Apply ") {
            if let Ok(index) = index.parse::<u64>() {
                self.that("to apply", tile, index <= raft.raft_log.committed);
            }
        }
        for (index, tile) in named(close_up, "Write ") {
            if let Ok(index) = index.parse::<u64>() {
                let is_pale = tile.classes.contains("unsaved");
                self.that("to write", tile, is_pale == (index > server.stable_index()));
            }
        }
    }

    fn segments(&mut self, close_up: &CloseUp, machine: &Machine) {
        let (files, elements) = (segment_files(machine), &close_up.scene.elements);
        for sheet in elements {
            let ElementKind::Inner(Inner::Segment(seq)) = sheet.id.kind else { continue };
            let is_deleted = text(sheet) == EN.inside.deleted;
            self.that("segment", sheet, is_deleted != files.contains_key(&seq));
            let (Some(path), Some(server)) = (files.get(&seq), &machine.server) else { continue };
            let is_locked = server.wal().segments().iter().any(|it| it.seq == seq && it.locked);
            self.that("released", sheet, (sheet.style == Style::Idle) != is_locked);

            let records = wal::inspect(&machine.disk.read(path));
            for tile in elements.iter().filter(|it| sheet.rect.contains_rect(it.rect)) {
                let ElementKind::Inner(Inner::Record { index, term }) = tile.id.kind else {
                    continue;
                };
                let is_there = records.iter().any(|record| {
                    matches!(&record.decoded, Ok(Decoded::Entry(it)) if (it.index, it.term) == (index, term))
                });
                self.that("entry in segment", tile, is_there);
            }
        }
        if let Some(pill) = close_up.scene.find(&Inner::Snapshot.of(machine.id)) {
            let index: u64 = text(pill).rsplit(' ').next().unwrap().parse().unwrap();
            let name = format!("-{index:016x}.snap");
            self.that(
                "snapshot",
                pill,
                machine.disk.paths(snap::DIR).any(|it| it.ends_with(&name)),
            );
        }
    }

    fn records(&mut self, close_up: &CloseUp, machine: &Machine) {
        let Some(file) = close_up.scene.elements.iter().find(|it| it.classes == "chosen") else {
            return;
        };
        let path = format!("{}{}", wal::DIR, file.hint);
        let records = wal::inspect(&machine.disk.read(&path));
        for (name, tile) in named(close_up, "record ") {
            let Some((_, number)) = name.split_once('/') else { continue };
            let record = &records[number.parse::<usize>().unwrap()];
            let is_safe = record.offset + record.len <= machine.disk.durable(&path);
            for (_, line) in named(close_up, "fsync") {
                self.that("fsync", tile, (tile.rect.center_x() < line.rect.left) == is_safe);
            }
        }
        for (_, label) in named(close_up, "value of crc") {
            let said = text(label);
            self.that(
                "checksum",
                label,
                records.iter().any(|it| said.ends_with(&format!("{:08x}", it.crc))),
            );
        }
    }

    fn key_index(&mut self, close_up: &CloseUp, store: &Store) {
        let rows = Vec::from_iter(store.rows());
        for tile in &close_up.scene.elements {
            let ElementKind::Inner(Inner::Row(revision)) = tile.id.kind else { continue };
            let own = rows.iter().filter(|it| it.revision.main == revision);
            let mut aliases = own.take(1).flat_map(|it| Label::of_row(it).aliases()).peekable();
            let is_empty = aliases.peek().is_none();
            self.that(
                "row",
                tile,
                is_empty == (tile.style == Style::Hollow)
                    && aliases.all(|it| tile.aliases.contains(&it)),
            );
        }
        for (_, tile) in named(close_up, "key ").filter(|(_, it)| !it.aliases.is_empty()) {
            self.that(
                "key",
                tile,
                store.key_indices().any(|(key, _)| tile.aliases == [label::key(key)]),
            );
        }

        let Some((_, at)) = close_up.command.as_ref().and_then(|it| it.rsplit_once("--rev="))
        else {
            return;
        };
        let options = RangeOptions { limit: 0, revision: at.parse().unwrap(), count: false };
        let found = store.read().range(KeyRange::new(&[0], &[0]), options, &mut Sink::off());
        let kvs = found.map(|it| it.kvs).unwrap_or_default();
        for (name, arrow) in named(close_up, "to row ") {
            self.that(
                "found",
                arrow,
                kvs.iter().any(|it| name == format!("{} of {:?}", it.mod_revision, it.key)),
            );
        }
        for (_, label) in named(close_up, "facts") {
            let facts = kvs.iter().map(|it| {
                format!(
                    "create_revision {} · mod_revision {} · version {}",
                    it.create_revision, it.mod_revision, it.version
                )
            });
            self.that("version", label, Vec::from_iter(facts).contains(&text(label)));
        }
    }

    fn database(&mut self, close_up: &CloseUp, machine: &Machine, server: &EtcdServer) {
        let backend = server.store().backend();
        let Some(file) = backend.file().filter(|_| server.commits().current().is_none()) else {
            return;
        };
        for (_, label) in named(close_up, "counts") {
            let reopened = Backend::open(&machine.disk.read(snap::DB)).unwrap();
            let commit = EN.closeup.commit(reopened.file().unwrap().txid());
            let is_below = |it: &Element| {
                it.rect.contains(figures::scene::Point {
                    x: label.rect.center_x(),
                    y: it.rect.center_y(),
                })
            };
            let mut metas = named(close_up, "page ").filter(|(_, it)| text(it).ends_with(&commit));
            self.that("meta page", label, metas.any(|(_, it)| is_below(it)));
        }

        let pages = file.map();
        for (page, tile) in
            named(close_up, "page ").filter(|(_, it)| !text(it).contains(EN.closeup.meta_page))
        {
            let kind = pages.get(page.parse::<usize>().unwrap()).map(|it| it.kind);
            let is_in_tree = matches!(kind, Some(PageKind::Branch | PageKind::Leaf));
            self.that("page", tile, is_in_tree == (tile.style == Style::Card));
        }
        let tiles = Vec::from_iter(named(close_up, "pages ").map(|(_, tile)| tile));
        if tiles.len() == pages.len() {
            let (size, in_use) = backend.sizes();
            let free = tiles.iter().filter(|it| it.style == Style::Hollow).count() as u64;
            self.that("free pages", tiles[0], free * file.page_size() == size - in_use);
        }
        for (_, tile) in named(close_up, "bucket ").filter(|(_, it)| !text(it).is_empty()) {
            let name = text(tile);
            let bytes = machine.disk.read(snap::DB);
            self.that("bucket", tile, bytes.windows(name.len()).any(|it| it == name.as_bytes()));
        }
    }

    fn watchers(&mut self, close_up: &CloseUp, server: &EtcdServer) {
        let (all, store) = (server.watches().watchable(), server.store());
        let rows = Vec::from_iter(store.rows());
        for mark in &close_up.scene.elements {
            let ElementKind::Inner(Inner::Event(id, revision)) = mark.id.kind else { continue };
            let watcher = all.watcher(id).unwrap();
            let is_its_key = revision <= store.compact_revision()
                || rows.iter().any(|it| {
                    it.revision.main == revision && is_watched(&watcher.watched, &it.kv.key)
                });
            self.that("event", mark, is_its_key && revision < watcher.min_revision);
        }

        let newest = rows.iter().find(|it| it.revision.main == store.revision());
        let is_found = all.watchers().any(|(id, it)| {
            all.synced().contains(id)
                && newest.is_some_and(|row| is_watched(&it.watched, &row.kv.key))
        });
        let entries = named(close_up, "key ").chain(named(close_up, "node "));
        for (_, tile) in entries.filter(|(_, it)| !matches!(it.shape, Shape::Curve(_))) {
            self.that("lookup", tile, tile.style != Style::Bold || is_found);
        }
    }

    fn leases(&mut self, close_up: &CloseUp, lab: &Lab, opened: &Machine) {
        let (timeline, world) = (lab.timeline(), lab.timeline().world());
        for element in &close_up.scene.elements {
            let ElementKind::Inner(Inner::Lease(id)) = element.id.kind else { continue };
            let machine = element.id.member.and_then(|it| world.machine(it)).expect("its member");
            let Some(server) = &machine.server else { continue };
            let lease = server.lessor().lookup(id).expect("a member that shows a lease has it");
            let Some(left) = lease.expiry.map(|it| it.since(machine.clock(timeline.now()))) else {
                self.that("not counting", element, text(element).starts_with("TTL"));
                continue;
            };
            let seconds = left.us().div_ceil(1_000_000) as i64;
            let numbers =
                text(element).split(' ').filter_map(|it| it.parse::<i64>().ok()).sum::<i64>();
            self.that("time left", element, numbers == seconds);

            // a lifetime is put together from decisions, and has to end where the lessor is
            let has_true_clock =
                !timeline.acts().iter().any(|it| matches!(it.action, Action::ClockRate { .. }));
            let chosen = ChosenLease { id, ttl: lease.ttl, key: None, key_count: 0, revoked: None };
            let all = Lifetime::read(timeline, lab.steps(), machine.id, &chosen).countdowns;
            let last = all.last().expect("it counts");
            let before = last.points[last.points.len() - 2];
            let is_smooth = before.left.since(last.last().at.since(before.at)) == left;
            let is_true = (last.member, last.term, last.end)
                == (machine.id, server.term(), CountdownEnd::Running);
            self.that("lifetime", element, is_true && (is_smooth || !has_true_clock));
        }
        for (member, note) in named(close_up, "note n").filter(|(_, it)| text(it) == "revoked") {
            let log = &lab.steps().leases;
            let has_revoked = log.revocations.iter().any(|it| it.member.0.to_string() == member);
            self.that("revoked", note, has_revoked && note.id.member == Some(opened.id));
        }
    }
}

#[test]
fn nothing_that_is_drawn_is_false_in_random_runs_with_faults() {
    let mut checks = Checks::default();
    for number in (0..runs()).chain([RENEWED_AT_PROMOTION]) {
        let mut rng = Rng::stream(number, "close-ups", 0);
        at_moments_of_run(number, |lab| {
            let world = lab.timeline().world();
            let member = if rng.chance(500) {
                world.leader()
            } else {
                Some(MachineId(1 + rng.below(world.members())))
            };
            if let Some(machine) = member.and_then(|it| world.machine(it))
                && rng.chance(80)
            {
                checks.all(lab, machine);
                assert_eq!(
                    checks.lies,
                    [""; 0],
                    "run {number}, moment {}",
                    lab.timeline().cursor()
                );
            }
        });
    }

    // a random run seldom lives to see a purge
    let mut lab = Lab::paused(Timeline::new(Scenario::new(1, 7)));
    lab.run_to_end(
        "cluster 1 --seed=7 --segment-size-bytes=550 --snapshot-count=10 --max-wals=3; run 2s",
    );
    for _ in 0..30 {
        lab.run_to_end("put pet cat; run 20ms");
        checks.all(&lab, lab.timeline().world().machine(MachineId(1)).unwrap());
    }
    assert_eq!(checks.lies, [""; 0]);
    assert_eq!(checks.counts.len(), 24, "every kind has come up: {:?}", checks.counts);
}

#[test]
fn the_pages_that_a_compaction_has_freed_are_drawn_as_they_are_counted() {
    let mut lab = Lab::paused(Timeline::new(Scenario::new(1, 7)));
    lab.run_to_end("run until leader; load 100/s put --keys=1 --size=2000 --for=200ms; run 1s");
    lab.run_to_end("compaction 20; run 500ms");
    let close_up = chosen(&lab, MachineId(1), Part::Database, &layer(CloseUpLayer::File));
    super::shows(&close_up, &[EN.closeup.page_use_long(PageUse::Replaced)]);

    let machine = lab.timeline().world().machine(MachineId(1)).unwrap();
    let mut checks = Checks::default();
    checks.database(&close_up, machine, machine.server.as_ref().unwrap());
    assert_eq!((checks.counts["free pages"], checks.lies), (1, Vec::new()));
}

#[test]
fn the_pictures_of_an_earlier_moment_are_caught() {
    let mut lab = Lab::paused(Timeline::new(Scenario::new(3, 7)));
    lab.run_to_end("run until leader; run 1s; put a 1; put a 2; run 300ms; request c1 put a 3");
    let leader = lab.timeline().world().leader().unwrap();
    lab.run_to_end("run until entries-appended");
    let earlier = Part::ALL.iter().flat_map(|part| {
        layers(*part).iter().map(|open| (*part, chosen(&lab, leader, *part, &layer(*open))))
    });
    let earlier = Vec::from_iter(earlier);
    lab.run_to_end("run 300ms; compaction 4; run 300ms");

    let (machine, mut checks) =
        (lab.timeline().world().machine(leader).unwrap(), Checks::default());
    for (part, close_up) in &earlier {
        checks.one(close_up, *part, &lab, machine);
    }
    for kind in ["widget", "match", "fsync", "row", "meta page"] {
        assert!(checks.lies.iter().any(|it| it.starts_with(kind)), "{kind} in {:?}", checks.lies);
    }
}
