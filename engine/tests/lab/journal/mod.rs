//! Compares the journal with the log of a real etcd 3.5.16 in the same situations. `recorded.txt` has the level, file, text and
//! field names of its lines. Raft's lines are missing because other tests compare them.

use engine::{
    base::MachineId,
    lab::{
        insight::journal::{
            Level, Line, Setting,
            form::Form,
            lines,
            read::{End, Filter, newest},
        },
        script::{run_line, with_ids},
    },
    sim::{Scenario, timeline::Timeline},
};
use std::collections::{BTreeMap, BTreeSet};

/// Members are added and removed, snapshots are taken and sent, the leadership moves, a disk is slow, and processes end.
const STORY: &[&str] = &[
    "cluster 3 --seed=7 --snapshot-count=10 --snapshot-catchup-entries=5",
    "run until leader",
    "member add n4 --peer-urls=http://127.0.0.1:23804 --endpoints=n1",
    "run 6s",
    "move-leader <n2>",
    "member add n4 --peer-urls=http://127.0.0.1:23804 --learner --endpoints=n1",
    "start n4",
    "run 3s",
    "member promote <n4>",
    "run 6s",
    "crash n3",
    "member remove <n2> --endpoints=n2",
    "fsync n1 1100ms",
    "fsync n2 1100ms",
    "put a 1 --command-timeout=10ms",
    "get a --endpoints=n1",
    "run 3s",
    "fsync n1 1ms",
    "fsync n2 1ms",
    "restart n3",
    "run until snapshot-sending",
    "cut n1 n3",
    "run 6s",
    "heal",
    "run 6s",
    "member remove <n4> --endpoints=n1",
    "run 3s",
];

fn play(story: &[&str]) -> Timeline {
    let mut timeline = Timeline::new(Scenario::default());
    for line in story {
        let typed = with_ids(timeline.world(), line);
        let output = run_line(&mut timeline, &typed);
        assert!(!output.text.contains(&typed), "{}", output.text);
        if *line == "crash n3" {
            for n in 0..30 {
                run_line(&mut timeline, &format!("put a {n}"));
            }
        }
    }
    timeline
}

fn all(timeline: &Timeline) -> Vec<Line> {
    let setting = Setting::new(timeline.world());
    let moments = timeline.moments().iter().enumerate();
    moments.flat_map(|(id, moment)| lines(&setting, id as u32, moment)).collect()
}

type Shape<'a> = (&'a str, Vec<&'a str>);

fn recorded() -> BTreeMap<(&'static str, &'static str), Shape<'static>> {
    let rows = include_str!("recorded.txt").lines().map(|row| {
        let parts: Vec<&str> = row.split('\t').collect();
        let [level, caller, msg, fields] = parts[..] else { panic!("{row}") };
        ((caller, msg), (level, fields.split_whitespace().collect()))
    });
    rows.collect()
}

#[test]
fn journal_lines_have_the_level_text_and_fields_of_real_ones() {
    let (recorded, timeline) = (recorded(), play(STORY));
    let (mut seen, mut others) = (BTreeSet::new(), BTreeSet::new());
    for line in all(&timeline).iter().filter(|line| line.said.logger.is_none()) {
        let said = &line.said;
        let Some((level, fields)) = recorded.get(&(said.caller, said.msg.as_str())) else {
            others.insert(said.msg.clone());
            continue;
        };
        assert_eq!(said.level.name(), *level, "{}", line.text(Form::Json));
        // the journal leaves out sizes that only etcd's own encoding has, and the other fields have the same order
        let mut left = fields.iter();
        for (name, _) in &said.fields {
            assert!(left.any(|field| field == name), "{name}: {}", line.text(Form::Json));
        }
        seen.insert(said.msg.as_str().to_string());
    }
    for msg in [
        "applied a configuration change through raft",
        "added member",
        "removed member",
        "leadership transfer finished",
        "triggering snapshot",
        "compacted Raft logs",
        "sent database snapshot",
        "applied snapshot",
        "published local member to cluster through raft",
        "peer became inactive (message send to peer failed)",
        "restarting local member",
        "slow fdatasync",
        "waiting for ReadIndex response took too long, retrying",
    ] {
        assert!(seen.contains(msg), "{msg} is missing among {seen:#?}");
    }
    let cut =
        all(&timeline).into_iter().filter(|line| line.said.msg.starts_with("peer became inact"));
    let why: BTreeSet<String> = cut.map(|line| line.text(Form::Json)).collect();
    for error in ["unexpected EOF", "i/o timeout"] {
        assert!(why.iter().any(|line| line.contains(error)), "{error} is missing in {why:#?}");
    }
    // `conformance/upgrade` compares the lines of the table with other recordings
    let table = include_str!("../../../src/lab/insight/journal/routine.txt");
    others.retain(|msg| !table.lines().any(|row| row.split('|').nth(1) == Some(msg)));
    // lines without an example in the recording
    let known = [
        "data-dir used by this member must be removed",
        "failed to send database snapshot",
        "promote member",
        "rejected Raft message from removed member",
        "request stats",
        "server error",
        "skip compaction since there is an inflight snapshot",
    ];
    assert_eq!(others.iter().map(String::as_str).collect::<Vec<_>>(), known);
}

#[test]
fn a_start_that_fails_is_in_the_log_of_its_own_member() {
    let timeline = play(&[
        "cluster 3 --version=3.6",
        "run 6s",
        "member add n4 --learner --peer-urls=http://127.0.0.1:23804",
        "run 1s",
        "restart n1 --max-learners=0",
        "run 3s",
    ]);
    let lines = all(&timeline);
    let members = |msg: &str| -> Vec<u64> {
        lines.iter().filter(|line| line.said.msg == msg).map(|line| line.member.0).collect()
    };
    assert_eq!([members("restarting local member"), members("bootstrap failed")], [[1], [1]]);
}

#[test]
fn the_newest_lines_match_the_end_of_the_whole_journal() {
    let timeline = play(STORY);
    let setting = Setting::new(timeline.world());
    let all = all(&timeline);
    let head = timeline.head();
    for member in [None, Some(MachineId(1)), Some(MachineId(3))] {
        for level in Level::ALL {
            let filter = Filter { member, level, text: "peer".into() };
            let wanted: Vec<&Line> = all.iter().filter(|line| filter.takes(line)).collect();
            let found = newest(timeline.moments(), head, &setting, &filter, (20, usize::MAX));
            let from = wanted.len().saturating_sub(found.lines.len());
            assert_eq!(found.lines.iter().collect::<Vec<_>>(), wanted[from..]);
            assert_eq!(found.end == End::Start, found.lines.len() < 20 || found.from == 0);
            // a limited search finds the same lines, but fewer of them
            let near = newest(timeline.moments(), head, &setting, &filter, (20, 100));
            assert!(near.lines.len() <= found.lines.len());
            assert!(wanted.ends_with(&near.lines.iter().collect::<Vec<_>>()));
        }
    }
}
