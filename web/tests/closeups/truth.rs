//! What each close-up draws, checked against the engine at random moments. The engine is asked in
//! other ways than the close-ups ask it.

use super::following;
use crate::support::{
    random_run::{at_moments_of_run, runs},
    words::EN,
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
    sim::{Action, Machine, Scenario, World, timeline::Timeline},
};
use figures::{
    read::{entry::label::Label, inside::watchers::is_watched},
    scene::{Element, ElementKind, Inner, Shape, Style},
};
use model::{
    present::pictures::closeup::{lease_chart::LeaseChart, pages::PageUse},
    state::lab::Lab,
};
use std::collections::BTreeMap;
use web::views::pictures::inside::closeup::CloseUp;

/// The run in which a keepalive comes between two promotions of one moment.
const RENEWED_AT_PROMOTION: u64 = 210;

/// Returns the elements whose names begin with these words, each with the rest of its name.
fn named<'a>(
    close_up: &'a CloseUp,
    start: &'a str,
) -> impl Iterator<Item = (&'a str, &'a Element)> {
    close_up.scene.elements.iter().filter_map(move |element| {
        let ElementKind::Detail { name, .. } = &element.id.kind else { return None };
        Some((name.strip_prefix(start)?, element))
    })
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
        let draw = |part| following(lab, machine.id, part);
        self.wal(&draw(Part::Wal), machine);
        let Some(server) = &machine.server else { return };
        self.raft(&draw(Part::Raft), lab.timeline().world(), server);
        self.key_index(&draw(Part::KeyIndex), server.store());
        self.database(&draw(Part::Database), machine, server.store());
        self.watchers(&draw(Part::Watchers), server);
        self.leases(&draw(Part::Leases), lab, machine, server);
    }

    fn raft(&mut self, close_up: &CloseUp, world: &World, server: &EtcdServer) {
        let raft = &server.raft().raft;
        let committed = raft.raft_log.committed;
        for (_, line) in named(close_up, "commit line") {
            for (index, entry) in named(close_up, "entry ") {
                let is_committed = index.parse::<u64>().unwrap() <= committed;
                self.that(
                    "commit line",
                    entry,
                    (entry.rect.center_x() < line.rect.left) == is_committed,
                );
            }
        }
        for (id, progress) in raft.tracker.progress.iter().filter(|_| server.is_leader()) {
            let name = world.name(*id).to_string();
            for (index, cell) in named(close_up, &format!("{name} ")) {
                let is_matched = index.parse::<u64>().unwrap() <= progress.matched;
                self.that("match", cell, (cell.style != Style::Dashed) == is_matched);
            }
            for (_, circle) in named(close_up, "member ").filter(|(it, _)| *it == name) {
                if named(close_up, "majority ")
                    .any(|(_, band)| band.rect.contains(circle.rect.center()))
                {
                    self.that(
                        "majority",
                        circle,
                        progress.matched >= committed && !progress.is_learner,
                    );
                }
            }
        }
    }

    fn wal(&mut self, close_up: &CloseUp, machine: &Machine) {
        let Some(file) = close_up.scene.elements.iter().find(|it| it.classes == "chosen") else {
            return;
        };
        let path = format!("{}{}", wal::DIR, file.hint);
        let records = wal::inspect(&machine.disk.read(&path));
        let record = |name: &str| {
            name.split_once('/').map(|(_, number)| &records[number.parse::<usize>().unwrap()])
        };
        for (record, tile) in
            named(close_up, "record ").filter_map(|(name, it)| Some((record(name)?, it)))
        {
            let is_safe = record.offset + record.len <= machine.disk.durable(&path);
            for (_, line) in named(close_up, "fsync") {
                self.that("fsync", tile, (tile.rect.center_x() < line.rect.left) == is_safe);
            }
            if let Ok(Decoded::Entry(entry)) = &record.decoded {
                self.that(
                    "record",
                    tile,
                    tile.texts().next() == Some(&format!("entry {}", entry.index)),
                );
            }
        }
        for (name, label) in named(close_up, "crc of record ") {
            self.that(
                "checksum",
                label,
                text(label).ends_with(&format!("{:08x}", record(name).unwrap().crc)),
            );
        }
    }

    fn key_index(&mut self, close_up: &CloseUp, store: &Store) {
        let rows = Vec::from_iter(store.rows());
        for dot in &close_up.scene.elements {
            let ElementKind::Change { key, revision } = &dot.id.kind else { continue };
            let row = rows.iter().rfind(|it| it.kv.key == *key && it.revision.main == *revision);
            let is_true = row.is_some_and(|row| {
                if row.tombstone {
                    dot.shape == Shape::Cross
                } else {
                    dot.aliases == [format!("v{}", row.kv.version)]
                }
            });
            self.that("change", dot, is_true);

            if dot.style == Style::Solid {
                let at = close_up
                    .command
                    .as_ref()
                    .unwrap()
                    .rsplit("--rev=")
                    .next()
                    .unwrap()
                    .parse()
                    .unwrap();
                let options = RangeOptions { limit: 0, revision: at, count: false };
                let found = store.read().range(KeyRange::One(key), options, &mut Sink::off());
                self.that("found", dot, found.is_ok_and(|it| it.kvs[0].mod_revision == *revision));
            }
        }
        for (revision, tile) in named(close_up, "row ").filter(|(_, it)| text(it) != "…") {
            let mut own = rows.iter().filter(|it| it.revision.main.to_string() == revision);
            let is_true = if tile.style == Style::Hollow {
                own.next().is_none()
            } else {
                own.any(|it| Label::of_row(it).aliases() == tile.aliases)
            };
            self.that("row", tile, is_true);
        }
    }

    fn database(&mut self, close_up: &CloseUp, machine: &Machine, store: &Store) {
        let Some(file) = store.backend().file() else { return };
        let is_switching = machine
            .server
            .as_ref()
            .and_then(|it| it.commits().current())
            .is_some_and(|it| it.pages_safe);
        for (_, pointer) in named(close_up, "pointer").filter(|_| !is_switching) {
            let reopened = Backend::open(&machine.disk.read(snap::DB)).unwrap();
            let name = format!("meta {}", reopened.file().unwrap().txid());
            self.that(
                "pointer",
                pointer,
                named(close_up, &name).any(|(_, it)| {
                    (it.rect.left..it.rect.right).contains(&pointer.rect.center_x())
                }),
            );
        }

        let pages = file.map();
        let tiles = Vec::from_iter(named(close_up, "file page ").map(|(_, tile)| tile));
        if tiles.len() == pages.len() {
            let (size, in_use) = store.backend().sizes();
            let free = tiles.iter().filter(|it| it.style == Style::Hollow).count() as u64;
            self.that("free pages", tiles[0], free * file.page_size() == size - in_use);
        }
        for (name, tile) in named(close_up, "page ") {
            let Some(page) =
                tile.texts().find_map(|it| it.strip_prefix("page ")?.parse::<usize>().ok())
            else {
                continue;
            };
            if name.starts_with(&format!("{} ", file.txid())) {
                self.that(
                    "new page",
                    tile,
                    matches!(pages[page].kind, PageKind::Branch | PageKind::Leaf),
                );
            } else {
                self.that("old page", tile, pages[page].kind == PageKind::Pending);
            }
        }
    }

    fn watchers(&mut self, close_up: &CloseUp, server: &EtcdServer) {
        let all = server.watches().watchable();
        for label in &close_up.scene.elements {
            let ElementKind::Inner(Inner::Watcher(id)) = label.id.kind else { continue };
            let groups = [
                ("Synced", all.synced().contains(id)),
                ("Unsynced", all.unsynced().contains(id)),
                ("Victim", all.victims().contains_key(&id)),
            ];
            for (group, is_member) in groups {
                self.that(
                    "group",
                    label,
                    named(close_up, group).any(|(_, it)| it.rect.contains(label.rect.center()))
                        == is_member,
                );
            }

            let watcher = all.watcher(id).unwrap();
            for (revision, mark) in named(close_up, &format!("event {id:?} ")) {
                let revision: i64 = revision.parse().unwrap();
                let is_its_key = server.store().rows().any(|it| {
                    it.revision.main == revision && is_watched(&watcher.watched, &it.kv.key)
                });
                self.that(
                    "event",
                    mark,
                    is_its_key && text(mark).is_empty() == (revision >= watcher.min_revision),
                );
            }
        }
    }

    fn leases(&mut self, close_up: &CloseUp, lab: &Lab, machine: &Machine, server: &EtcdServer) {
        let (timeline, lessor) = (lab.timeline(), server.lessor());
        for (id, label) in named(close_up, "revoked ") {
            self.that("revoked", label, lessor.lookup(id.parse().unwrap()).is_none());
        }
        if !lessor.is_primary() {
            return;
        }

        // a line is put together from decisions, and has to end where the lessor is
        let has_true_clock =
            !timeline.acts().iter().any(|it| matches!(it.action, Action::ClockRate { .. }));
        let chart = LeaseChart::new(timeline, &lab.steps().leases, machine.id, lessor, None, 3);
        for line in chart.lines.iter().filter(|it| it.revoked.is_none()) {
            let name =
                close_up.scene.find(&Inner::Lease(line.id).of(machine.id)).expect("its name");
            let left = lessor
                .lookup(line.id)
                .and_then(|it| it.expiry)
                .map(|it| it.since(machine.clock(timeline.now())));
            let end = line.stretches.last().and_then(|it| it.points.last()).map(|it| it.left);
            self.that("time left", name, line.left == left && (end == left || !has_true_clock));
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
                && rng.chance(150)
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
    assert_eq!(checks.counts.len(), 17, "every kind has come up: {:?}", checks.counts);
}

#[test]
fn the_pages_that_a_compaction_has_freed_are_drawn_as_they_are_counted() {
    let mut lab = Lab::paused(Timeline::new(Scenario::new(1, 7)));
    lab.run_to_end("run until leader; load 100/s put --keys=1 --size=2000 --for=200ms; run 1s");
    lab.run_to_end("compaction 20; run 500ms");
    let close_up = following(&lab, MachineId(1), Part::Database);
    super::shows(&close_up, &[EN.closeup.page_use_long(PageUse::Replaced)]);

    let machine = lab.timeline().world().machine(MachineId(1)).unwrap();
    let mut checks = Checks::default();
    checks.database(&close_up, machine, machine.server.as_ref().unwrap().store());
    assert_eq!((checks.counts["free pages"], checks.lies), (1, Vec::new()));
}

#[test]
fn the_pictures_of_an_earlier_moment_are_caught() {
    let mut lab = Lab::paused(Timeline::new(Scenario::new(3, 7)));
    lab.run_to_end("run until leader; run 1s; put a 1; put a 2; run 300ms; request c1 put a 3");
    let leader = lab.timeline().world().leader().unwrap();
    lab.run_to_end("run until entries-appended");
    let [raft, wal, keys, database] = [Part::Raft, Part::Wal, Part::KeyIndex, Part::Database]
        .map(|it| following(&lab, leader, it));
    lab.run_to_end("run 300ms; compaction 4; run 300ms");

    let (world, mut checks) = (lab.timeline().world(), Checks::default());
    let machine = world.machine(leader).unwrap();
    let server = machine.server.as_ref().unwrap();
    checks.raft(&raft, world, server);
    checks.wal(&wal, machine);
    checks.key_index(&keys, server.store());
    checks.database(&database, machine, server.store());
    for kind in ["commit line", "match", "fsync", "change", "row", "pointer"] {
        assert!(checks.lies.iter().any(|it| it.starts_with(kind)), "{kind} in {:?}", checks.lies);
    }
}
