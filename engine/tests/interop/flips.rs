//! Flips one bit in a member's log or database, then starts a real etcd and ours from the files. Both must end in the same way:
//! they serve the same keys, with or without a repair, or they refuse to start, with the same message if the log is damaged.
//!
//! `INTEROP_FLIPS` is the number of bits, 25 by default, of which every fifth is in the database. `INTEROP_SEED` selects them.
//! `tests/etcd/data_dir.rs` checks that our code survives a flip of every bit in a log. One case is left out: a log in which another
//! record has become a change of several members at once. We apply it, because the lab can propose such a change, but etcd's
//! server doesn't know this kind of entry.

use super::{
    cluster::{everything, write_files},
    disks::await_peer_ports,
    etcd::{self, Etcd, Folder},
    gateway, number,
};
use crate::support::started;
use engine::{
    base::Rng,
    etcd::{
        data_dir::{Files, Report, Start},
        mvcc::KeyValue,
        raft::message::EntryType,
        snap,
        wal::{self, Decoded},
    },
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};
use serde_json::Value;
use std::{collections::BTreeMap, time::Instant};

/// The result of a start.
#[derive(PartialEq, Debug)]
enum End {
    Serves {
        repaired: bool,
        revision: i64,
        keys: Vec<KeyValue>,
    },
    /// The process refuses to start, with this message.
    Refuses(String),
}

impl End {
    /// Compares two results. The messages about a damaged database may differ, because each program reads it in its own order and
    /// reports the first error.
    fn is_like(&self, other: &End, words: bool) -> bool {
        let refuse = |one: &End| matches!(one, End::Refuses(_));
        self == other || !words && refuse(self) && refuse(other)
    }
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn a_real_etcd_and_ours_react_alike_to_a_flipped_bit() {
    let (seed, places) = (number("INTEROP_SEED", 1), number("INTEROP_FLIPS", 25));
    let (_peers, begun) = (await_peer_ports(), Instant::now());
    let whole = member(seed);
    let mut rng = Rng::stream(seed, "interop flips", 0);
    let (mut ends, mut wrong) = (BTreeMap::<_, u32>::new(), Vec::new());
    for number in 0..places {
        let (mut files, wanted) = (whole.clone(), if number % 5 == 4 { "db" } else { ".wal" });
        let place = flip(&mut rng, &mut files, wanted);
        if changes_several(&files) {
            *ends.entry("are left out").or_default() += 1;
            continue;
        }
        let (ours, theirs) = (ours(&files), theirs(&files, number));
        let kind = match &theirs {
            End::Serves { repaired: false, .. } => "start",
            End::Serves { repaired: true, .. } => "are repaired",
            End::Refuses(_) => "are refused",
        };
        *ends.entry(kind).or_default() += 1;
        if !ours.is_like(&theirs, wanted == ".wal") {
            wrong.push(format!("{place}:\n  here:  {ours:?}\n  there: {theirs:?}"));
        }
    }
    println!("interop: {places} flipped bits end alike: {ends:?}, in {:.0?}", begun.elapsed());
    assert!(wrong.is_empty(), "{} of {places}:\n{}", wrong.len(), wrong.join("\n"));
}

/// Returns the disk of a member with a snapshot, a log in several segments, and writes that are only in the log.
fn member(seed: u64) -> Files {
    let scenario = Scenario {
        snapshot_count: 12,
        catch_up_entries: 3,
        segment_bytes: 1_500,
        ..Scenario::new(1, seed)
    };
    let mut timeline = Timeline::new(scenario);
    run_line(&mut timeline, "run until leader; run 1s; lease grant 600");
    for round in 0..12 {
        run_line(&mut timeline, &format!("put a {round}; put b{round} some-value; run 20ms"));
    }
    run_line(&mut timeline, "del b3; run 10ms");
    let machine = timeline.world().machines().next().expect("there is one");
    let files = machine.disk.read_all("member/");
    assert!(files.contains_key(snap::DB) && files.len() > 3, "{:?}", files.keys());
    files
}

/// Flips a bit in the written part of one file of this kind, and describes it.
fn flip(rng: &mut Rng, files: &mut Files, suffix: &str) -> String {
    let mut among: Vec<_> = files.iter_mut().filter(|(path, _)| path.ends_with(suffix)).collect();
    let at = rng.below(among.len() as u64) as usize;
    let (path, bytes) = &mut among[at];
    let last = bytes.iter().rposition(|byte| *byte != 0).expect("something is in it");
    let (byte, bit) = (rng.below(last as u64 + 1) as usize, rng.below(8));
    bytes[byte] ^= 1 << bit;
    format!("bit {bit} of byte {byte} of {path}")
}

/// Returns true if the log has a `ConfChangeV2`.
fn changes_several(files: &Files) -> bool {
    let segments = files.iter().filter(|(path, _)| path.ends_with(".wal"));
    let mut records = segments.flat_map(|(_, bytes)| wal::inspect(bytes));
    records.any(|record| {
        let Ok(Decoded::Entry(entry)) = record.decoded else { return false };
        entry.entry_type == EntryType::ConfChangeV2
    })
}

fn ours(files: &Files) -> End {
    let start = Report::read(files).start.expect("the log is whole");
    if let Start::Refused(words) = start {
        return End::Refuses(words.to_string());
    }
    match started::start(files) {
        Err(fatal) => End::Refuses(fatal.to_string()),
        Ok(server) => End::Serves {
            repaired: matches!(start, Start::Repaired { .. }),
            revision: server.store().revision(),
            keys: everything(server.store(), 0),
        },
    }
}

fn theirs(files: &Files, number: u64) -> End {
    let folder = Folder::new(&format!("flip-{number}"));
    write_files(files, &folder.path().join("data"));
    let peer = etcd::free_url();
    let mut etcd = Etcd::start(folder.path(), "n1", &etcd::alone_at_once(&peer));
    let serves = etcd.serves_or_ends(gateway::serves);
    let log = etcd.log();
    if serves {
        let found = gateway::everything(etcd.port, 0);
        let (revision, keys) = (found.header.revision, found.kvs);
        return End::Serves { repaired: log.contains("repaired WAL"), revision, keys };
    }
    let last = log.lines().filter_map(words).next_back();
    End::Refuses(last.unwrap_or_else(|| etcd.last_words()))
}

/// Returns the message in a log line with which a process exits.
fn words(line: &str) -> Option<String> {
    let Ok(json) = serde_json::from_str::<Value>(line) else {
        return line.strip_prefix("panic: ").map(str::to_string);
    };
    let text = |name: &str| json[name].as_str().unwrap_or_default().to_string();
    let is_last = ["fatal", "panic"].contains(&&*text("level"));
    is_last.then(|| format!("{}: {}", text("msg"), text("error")))
}
