//! A world starts from the disk of a member from another cluster. It has the member's keys and continues alone. Promises of the
//! old world don't apply to it, and seeking and forks work as in any other world.

use engine::{
    base::{MachineId, Sink},
    etcd::{
        data_dir::Files,
        raft::message::HardState,
        wal::{self, Metadata, Wal},
    },
    lab::script::{run_line, share::open},
    sim::{Disk, FoundDisk, Scenario, timeline::Timeline},
};

/// Returns a cluster with snapshots, a compacted log, a lease, deletions, and entries that aren't in the database yet.
fn before() -> Timeline {
    let scenario = Scenario { snapshot_count: 12, catch_up_entries: 3, ..Scenario::new(3, 9) };
    let mut timeline = Timeline::new(scenario);
    run_line(&mut timeline, "run until leader; run 5s; lease grant 600");
    for round in 0..15 {
        run_line(&mut timeline, &format!("put a{} {round}; put b {round}", round % 4));
    }
    run_line(&mut timeline, "del a1; compact 9; run 1s; put c 1; run 30ms");
    timeline
}

fn files(timeline: &Timeline, member: u64) -> Files {
    let machine = timeline.world().machine(MachineId(member)).expect("it is there");
    machine.disk.read_all("member/")
}

#[test]
fn a_member_from_another_cluster_starts_alone_with_its_keys() {
    let mut old = before();
    let keys = run_line(&mut old, "get \"\" --prefix -w fields").text;
    for member in 1..=3 {
        let found = FoundDisk { files: &files(&old, member), alone: true };
        let mut timeline = Timeline::from_disks(Scenario::new(1, 5), &[found]);
        let led = run_line(&mut timeline, "run until leader; run 3s");
        assert!(led.ok, "{led}");
        // the answering member and the term are different
        let rows = |text: &str| -> Vec<String> {
            let is_of_a_key = |line: &&str| !line.contains("ID\"") && !line.contains("RaftTerm");
            text.lines().filter(is_of_a_key).map(str::to_string).collect()
        };
        let now = run_line(&mut timeline, "get \"\" --prefix -w fields").text;
        assert_eq!(rows(&now), rows(&keys), "n{member}");
        let lines = "lease list; put new 1; get new; compact 20; defrag; crash n1; restart n1; run 3s; get new";
        let output = run_line(&mut timeline, lines);
        assert!(output.ok && output.text.trim_end().ends_with("\nnew\n1"), "{output}");
        assert_eq!(timeline.violations(), [], "n{member}");

        let (head, end) = (timeline.head(), timeline.digest());
        timeline.seek(head / 2);
        timeline.seek(head);
        assert_eq!(timeline.digest(), end, "the past comes back");
        assert!(timeline.has_files() && open::write(&timeline).is_none());
    }
}

#[test]
fn a_log_of_several_segments_is_read_completely() {
    // the values end with zeros, like the unused part of a segment
    for value in ["$'a\\x00\\x00\\x00\\x00\\x00\\x00\\x00\\x00\\x00'", "abc"] {
        let mut old = Timeline::new(Scenario { segment_bytes: 4000, ..Scenario::new(1, 7) });
        run_line(&mut old, "run until leader; run 1s");
        for round in 0..120 {
            run_line(&mut old, &format!("put a{} {value}", round % 5));
        }
        let files = files(&old, 1);
        assert!(files.keys().filter(|path| path.ends_with(".wal")).count() >= 3);
        let found = FoundDisk { files: &files, alone: false };
        let mut timeline = Timeline::from_disks(Scenario::new(1, 5), &[found]);
        let output = run_line(&mut timeline, "run until leader; put a 1; run 1s; get a");
        assert!(output.ok, "{output}");
        assert_eq!(timeline.violations(), [], "{value}");
    }
}

#[test]
fn a_start_from_unusable_files_fails_with_the_reason() {
    let mut files = files(&before(), 1);
    files.retain(|path, _| !path.ends_with("/db"));
    let found = FoundDisk { files: &files, alone: true };
    let timeline = Timeline::from_disks(Scenario::new(1, 5), &[found]);
    let machine = timeline.world().machines().next().expect("there is one");
    assert!(!machine.is_up());
    let why = machine.died.as_deref().unwrap_or_default();
    assert!(why.contains("failed to recover v3 backend from snapshot"), "{why}");
}

#[test]
fn an_impossible_log_ends_the_process_without_a_panic() {
    for (node_id, commit, why) in [(0, 0, "none as id"), (7, u64::MAX, "out of range")] {
        let (mut ops, mut disk) = (Vec::new(), Disk::default());
        let reasons = &mut Sink::<wal::Trace>::off();
        let mut log = Wal::create(Metadata { node_id, cluster_id: 1 }, 2000, &mut ops, reasons);
        let state = HardState { term: 1, vote: 0, commit };
        log.save(Some(&state), &[], true, &mut ops, reasons);
        ops.iter().for_each(|op| disk.apply(op));
        for alone in [true, false] {
            let found = FoundDisk { files: &disk.read_all("member/"), alone };
            let timeline = Timeline::from_disks(Scenario::new(1, 5), &[found]);
            let machine = timeline.world().machines().next().expect("there is one");
            assert!(machine.died.as_ref().is_some_and(|died| died.contains(why)), "{machine:?}");
        }
    }
}
