//! The settings that make a run small enough to draw.

use crate::support::typed::{after, printed};
use engine::{
    base::MachineId,
    etcd::{
        backend::{Backend, Bucket},
        server::EtcdServer,
    },
    sim::timeline::Timeline,
};

fn n1(timeline: &Timeline) -> &EtcdServer {
    timeline.world().machine(MachineId(1)).and_then(|it| it.server.as_ref()).expect("n1 runs")
}

/// Fills a segment with each put, and takes a snapshot after the last one. Returns the number of segments then.
fn segments_after_writes(timeline: &mut Timeline) -> usize {
    for _ in 0..40 {
        let before = n1(timeline).snapshots().last;
        printed(timeline, &format!("put pet {}; run 200ms", "x".repeat(1_100)));
        if n1(timeline).snapshots().last > before.max(20) {
            return n1(timeline).wal().segments().len();
        }
    }
    panic!("no snapshot was taken");
}

#[test]
fn max_wals_decides_how_many_segments_a_snapshot_leaves() {
    let cluster = |flag: &str| {
        after(&format!("cluster 1 --segment-size-bytes=1024 --snapshot-count=10 {flag}; run 3s"))
    };
    assert_eq!(segments_after_writes(&mut cluster("")), 5);
    assert_eq!(segments_after_writes(&mut cluster("--max-wals=4")), 4);
    assert!(segments_after_writes(&mut cluster("--max-wals=0")) > 15);

    // a restart needs the segments from before the snapshot's index on, whatever the flag says
    let mut timeline = cluster("");
    printed(&mut timeline, "restart n1 --max-wals=1; run 3s");
    assert_eq!(segments_after_writes(&mut timeline), 3);
    let count = "get pet --count-only -w fields";
    let output = printed(&mut timeline, &format!("crash n1; restart n1; run 3s; {count}"));
    assert!(output.ends_with("\"Count\" : 1"), "{output}");

    assert!(printed(&mut timeline, "cluster 1 --max-wals=many").contains("Error"));
}

/// The database needs no setting for this. A page has 4096 bytes, so it holds four such rows.
#[test]
fn a_commit_of_large_values_that_is_cut_short_loses_nothing() {
    let put = |pet: &str| format!("put pet {pet}{}", ".".repeat(900));
    for (failpoint, rows_in_file) in
        [("beforeSyncDataPages", 4), ("beforeSyncMetaPage", 4), ("afterCommit", 5)]
    {
        let puts = ["cat", "dog", "bee", "yak"].map(put).join("; ");
        let mut timeline = after(&format!("cluster 1; run 3s; {puts}; run 1s"));
        printed(&mut timeline, &format!("failpoint n1 {failpoint}; {}; run 1s", put("owl")));
        let machine = timeline.world().machine(MachineId(1)).expect("it's there");
        assert!(!machine.is_up(), "{failpoint}");
        let files = machine.data_dir();
        let (_, file) =
            files.iter().find(|(path, _)| path.ends_with("snap/db")).expect("a database");
        let backend = Backend::decode(file).expect("one of its two trees is whole");
        assert_eq!(backend.count(Bucket::Key), rows_in_file, "{failpoint}");

        let output = printed(&mut timeline, "restart n1; run 3s; get pet --print-value-only");
        assert!(output.contains("owl..."), "{failpoint}: {output}");
    }
}

#[test]
fn a_small_window_and_buffer_make_a_victim_of_the_fourth_event_and_lose_none() {
    let mut timeline = after(
        "cluster 1 --watch-window-bytes=1 --watch-buffer-responses=2; run 3s; \
         c2: watch pet; c3: watch pet; run 1s; pause c3",
    );
    let pets = ["cat", "dog", "fox", "owl", "bee"];
    let victims = pets.map(|pet| {
        printed(&mut timeline, &format!("put pet {pet}"));
        n1(&timeline).watches().watchable().victims().len()
    });
    assert_eq!(victims, [0, 0, 0, 1, 1]);

    printed(&mut timeline, "resume c3; run 1s");
    for client in [2, 3] {
        let watch = timeline.world().client(client).and_then(|it| it.commands().next());
        let output = watch.and_then(|(_, it)| it.printed()).expect("it's still watching").stdout();
        assert_eq!(output, pets.map(|pet| format!("PUT\npet\n{pet}\n")).concat(), "c{client}");
    }
    assert!(timeline.violations().is_empty(), "{:?}", timeline.violations());

    for flag in
        ["--watch-window-bytes=0", "--watch-window-bytes=65536", "--watch-buffer-responses=0"]
    {
        assert!(printed(&mut timeline, &format!("cluster 1 {flag}")).contains("out of range"));
    }
}

#[test]
fn a_worker_with_a_key_and_a_value_writes_them_once() {
    for (freeze, is_fenced, last, exit_code) in
        [("1500ms", false, "dog", 0), ("6s", false, "cat", 0), ("6s", true, "dog", 1)]
    {
        let mut timeline = after(&format!(
            "cluster 3 --lock-fencing={is_fenced}; run 3s; put pet owl; \
             c2: work job pet cat --ttl=3; c3: work job pet dog --ttl=3; pause c2; run {freeze}"
        ));
        printed(&mut timeline, "resume c2; run 5s");
        let context = format!("frozen for {freeze}, fenced: {is_fenced}");
        assert_eq!(printed(&mut timeline, "get pet --print-value-only"), last, "{context}");
        assert_eq!(printed(&mut timeline, "get job --prefix"), "", "{context}");
        assert_eq!(timeline.violations().len(), usize::from(last == "cat"), "{context}");
        let end = timeline.world().client(2).and_then(|it| it.last_printed());
        assert_eq!(end.map(|it| it.code), Some(exit_code), "{context}");
    }
}

#[test]
fn workers_that_write_different_keys_under_one_lock_lose_nothing() {
    let mut timeline = after("cluster 3; run 3s; c2: work job a 1; c3: work job b 2; run 4s");
    assert_eq!(printed(&mut timeline, "get a c"), "a\n1\nb\n2");
    assert!(printed(&mut timeline, "work job pet").contains("VALUE is missing"));
    assert!(printed(&mut timeline, "work job '' cat").contains("a key can't be empty"));
}
