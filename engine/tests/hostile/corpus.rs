//! The undamaged input: files from the disks of simulated members, and shared texts.

use engine::{
    base::{Time, encoding::base64},
    etcd::{data_dir::Files, snap},
    lab::script::{help::entries, run_line, share::open::write},
    sim::{Nemesis, Scenario, timeline::Timeline},
};
use std::rc::Rc;

/// An undamaged piece.
#[derive(Clone)]
pub struct Whole {
    /// The member's data directory and this piece's path in it. Both are empty for a text.
    pub files: Rc<Files>,
    pub path: String,
    pub bytes: Vec<u8>,
}

/// Runs a world with faults of every kind. Its logs have several segments, and there are several snapshots.
fn eventful(seed: u64) -> Timeline {
    let scenario = Scenario {
        snapshot_count: 8,
        catch_up_entries: 2,
        segment_bytes: if seed.is_multiple_of(2) { 1_500 } else { 20_000 },
        ..Scenario::new(3, seed)
    };
    let mut timeline = Timeline::new(scenario);
    for line in ["run until leader", "put a 1", "lease grant 60", "put b 2", "compact 2"] {
        run_line(&mut timeline, line);
    }
    let mut nemesis = Nemesis::new(seed);
    while timeline.now() < Time::from_ms(8_000) {
        let pause = nemesis.pause();
        timeline.advance(timeline.now() + pause);
        let action = nemesis.next(timeline.world());
        // an action that makes no sense at this moment is skipped
        let _ = timeline.act(action);
    }
    timeline
}

fn worlds() -> impl Iterator<Item = Timeline> {
    (1..=WORLDS).map(eventful)
}

/// Returns the last segment of each log, because only its content isn't covered by the checksum of a following segment.
pub fn segments() -> Vec<Whole> {
    let all = files(|path| path.ends_with(".wal"));
    let is_last = |whole: &Whole| {
        whole.files.keys().rfind(|path| path.ends_with(".wal")) == Some(&whole.path)
    };
    all.into_iter().filter(is_last).collect()
}

/// Returns the files of all members whose path fits.
pub fn files(wanted: impl Fn(&str) -> bool) -> Vec<Whole> {
    let mut found = Vec::new();
    for timeline in worlds() {
        for machine in timeline.world().machines() {
            let files = Rc::new(machine.data_dir());
            for (path, bytes) in files.iter().filter(|(path, _)| wanted(path)) {
                let (files, path) = (files.clone(), path.clone());
                found.push(Whole { files, path, bytes: bytes.clone() });
            }
        }
    }
    found
}

/// Returns the databases.
pub fn databases() -> Vec<Whole> {
    files(|path| path == snap::DB)
}

fn text(text: String) -> Whole {
    Whole { files: Rc::default(), path: String::new(), bytes: text.into_bytes() }
}

/// Returns typed lines: a cluster, some time, and a few of the lab's commands.
pub fn scenarios() -> Vec<Whole> {
    let examples: Vec<&str> = entries().map(|entry| entry.example).collect();
    let lines = examples.chunks(3).zip(CLUSTERS.iter().cycle());
    lines.map(|(lines, cluster)| text(format!("{cluster}\n{}", lines.join("\n")))).collect()
}

/// Returns the lessons.
pub fn lessons() -> Vec<Whole> {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../static/lessons/en");
    let entries = std::fs::read_dir(folder).expect("the lessons are there").flatten();
    let mut paths: Vec<_> = entries.map(|entry| entry.path()).collect();
    paths.sort();
    paths.iter().map(|path| text(std::fs::read_to_string(path).expect("it is text"))).collect()
}

/// Returns logs in both forms. Some have a single line, so that damage leaves nothing to read.
pub fn logs() -> Vec<Whole> {
    let lines = [
        "journal --last=200",
        "journal --json --last=200",
        "journal --last=1",
        "journal --json --last=1",
    ];
    let logs = |mut timeline| lines.map(|line| run_line(&mut timeline, line).text.to_string());
    worlds().flat_map(logs).map(text).collect()
}

/// Returns share texts.
pub fn shared() -> Vec<Whole> {
    worlds().filter_map(|timeline| write(&timeline)).map(text).collect()
}

/// Returns share texts as they appear in an address.
pub fn links() -> Vec<Whole> {
    let texts = worlds().filter_map(|timeline| write(&timeline));
    texts.map(|shared| text(base64::URL.encode(shared.as_bytes()))).collect()
}

/// Clusters with numbers in as many places as possible.
const CLUSTERS: [&str; 4] = [
    "cluster 5 --seed=7 --latency=14ms..22ms --fsync=1ms..10ms --command-timeout=5s",
    "cluster 3 --snapshot-count=10 --snapshot-catchup-entries=2 --segment-size-bytes=2000",
    "cluster 3 --max-size-per-msg=100 --max-inflight-msgs=2 --heartbeat-interval=100ms",
    "cluster 1 --election-ticks=10 --auto-compaction-mode=periodic --auto-compaction-retention=10m",
];
/// The number of worlds, which is enough for every kind of piece.
const WORLDS: u64 = 4;
