//! A real etcd starts from a member's disk at any moment of a run with faults, whether the process was killed or the power
//! failed. It must have the same keys, revisions and hash as ours with the same files.
//!
//! `INTEROP_MOMENTS` is the number of runs, each with its own seed, and `INTEROP_SEED` is the first seed. The defaults are 10 and
//! 1. Members are neither added nor removed in these runs, because a removed member doesn't start, and other tests cover that.

use super::{
    cluster::{everything, write_files},
    disks::await_peer_ports,
    etcd::{self, Etcd, Folder},
    gateway, number,
};
use crate::support::started;
use engine::{
    base::{MachineId, Rng, Time},
    etcd::{
        data_dir::Files,
        server::{LeaseGrantRequest, RangeResponse, Request},
    },
    sim::{Action, Nemesis, Scenario, World},
};
use std::time::Instant;

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn a_real_etcd_starts_from_the_disk_of_any_moment() {
    let (first, runs) = (number("INTEROP_SEED", 1), number("INTEROP_MOMENTS", 10));
    let (_peers, begun) = (await_peer_ports(), Instant::now());
    let (mut keys, mut revisions, mut refused) = (0, 0, 0);
    for seed in first..first + runs {
        let (what, files) = moment(seed);
        match same(seed, &what, &files) {
            Some((of_keys, revision)) => (keys, revisions) = (keys + of_keys, revisions + revision),
            None => refused += 1,
        }
    }
    println!(
        "interop: disks at {runs} moments of runs with faults: {keys} keys, {revisions} revisions and the hashes \
         equal, {refused} refused by both, in {:.0?}",
        begun.elapsed()
    );
    assert!(refused * 2 < runs, "{refused} of {runs} do not start");
}

/// Returns a description of a member's last event, and its disk at that moment.
fn moment(seed: u64) -> (String, Files) {
    let mut rng = Rng::stream(seed, "interop moment", 0);
    let mut scenario = Scenario::new(rng.between(1, 2) * 2 + 1, seed);
    if rng.chance(700) {
        (scenario.snapshot_count, scenario.catch_up_entries) =
            (rng.between(3, 40), rng.between(0, 8));
    }
    if rng.chance(700) {
        scenario.segment_bytes = rng.between(500, 20_000);
    }
    let (mut world, _) = World::new(&scenario, false);
    let (mut nemesis, end) = (Nemesis::new(seed), Time(rng.between(3_000_000, 20_000_000)));
    let mut next = Time(0);
    loop {
        next = next + nemesis.pause();
        while world.advance(next.min(end)).is_some() {}
        if next >= end {
            break;
        }
        if let Some(action) = action(nemesis.next(&world)) {
            // an action that makes no sense at this moment is skipped
            let _ = world.act(next, action);
        }
    }
    let member = MachineId(1 + rng.below(scenario.members));
    let machine = world.machine(member).expect("a member");
    let (is_up, dirty) = (machine.is_up(), machine.disk.dirty_sectors());
    let last = match rng.below(3) {
        0 => Some(Action::Crash { member }),
        1 => Some(Action::Tear { member, sectors: rng.between(0, dirty) }),
        _ => None,
    };
    let last = last.filter(|_| is_up);
    if let Some(action) = last.clone() {
        world.act(end, action).expect("it is up");
    }
    let files = world.machine(member).expect("a member").disk.read_all("member/");
    (format!("{member} at {end}, up: {is_up}, {last:?}"), files)
}

/// Returns the action if it doesn't change the membership. Leases get a TTL that is longer than the test.
fn action(action: Action) -> Option<Action> {
    match action {
        Action::ProposeConfChange { .. } | Action::Wipe { .. } | Action::Start { .. } => None,
        Action::Request {
            request: Request::MemberAdd(_) | Request::MemberRemove(_) | Request::MemberPromote(_),
            ..
        } => None,
        Action::Request { client, request: Request::LeaseGrant(grant), endpoints, timeout } => {
            let request = Request::LeaseGrant(LeaseGrantRequest { ttl: 600 + grant.ttl, ..grant });
            Some(Action::Request { client, request, endpoints, timeout })
        }
        action => Some(action),
    }
}

/// Compares keys and revisions, and returns how many there are. `None` if neither of the two starts.
fn same(seed: u64, what: &str, files: &Files) -> Option<(usize, i64)> {
    let folder = Folder::new(&format!("moment-{seed}"));
    write_files(files, &folder.path().join("data"));
    let peer = etcd::free_url();
    let mut etcd = Etcd::start(folder.path(), "n1", &etcd::alone_at_once(&peer));
    let serves = etcd.serves_or_ends(gateway::serves);
    let ours = match started::start(files) {
        Ok(server) => server,
        Err(fatal) => {
            assert!(!serves, "seed {seed}, {what}: it starts there, and here: {fatal}");
            return None;
        }
    };
    assert!(serves, "seed {seed}, {what}: it starts here, and there:\n{}", etcd.last_words());
    let printed = etcd::etcdctl(etcd.port, &["get", "", "--prefix", "-w", "json"]);
    let printed = serde_json::from_str(&printed).expect("etcdctl -w json prints JSON");
    let (theirs, store) = (gateway::message::<RangeResponse>(&printed), ours.store());
    let (revision, keys) = (store.revision(), everything(store, 0));
    assert_eq!((theirs.header.revision, &theirs.kvs), (revision, &keys), "seed {seed}, {what}");
    let hash = store.hash_of_rows(revision);
    let hash = (hash.hash, hash.compact_revision);
    assert_eq!(gateway::hash(etcd.port), hash, "seed {seed}, {what}");
    Some((keys.len(), revision))
}
