//! Runs that people have kept, as a link or as a saved text. `saved_runs/` has some from each release. Every later release opens them
//! and gets the same members, keys and values, even if a corrected engine does some things at other moments.

use engine::{
    base::{Sink, Time, pasted},
    etcd::{
        mvcc::read::{KeyRange, RangeOptions},
        server::AutoCompaction,
    },
    lab::script::{
        run_line,
        share::{
            from_text,
            open::{Opening, write},
        },
    },
    sim::{Scenario, timeline::Timeline},
};
use model::state::address::link::{from_fragment, to_fragment};
use serde_json::Value;
use std::fs;

type Change = (&'static str, fn(&mut Scenario));

/// Changes that a later version of the engine might bring.
const CHANGES: [Change; 3] = [
    ("as it is", |_| {}),
    ("with one more timer", |scenario| {
        scenario.upkeep.auto_compaction = AutoCompaction::Periodic(Time::from_ms(3_600_000));
    }),
    ("with slower disks", |scenario| {
        scenario.timings.fsync = (Time::from_ms(9), Time::from_ms(14));
    }),
];

#[test]
fn kept_runs_of_earlier_releases_end_with_the_same_state() {
    let mut count = 0;
    let files = fs::read_dir("tests/saved_runs")
        .expect("it is there")
        .map(|file| file.expect("a file").path());
    for file in files {
        let runs: Vec<Value> =
            serde_json::from_slice(&fs::read(&file).expect("a file")).expect("JSON");
        for run in runs {
            let of = |name: &str| run.get(name).and_then(Value::as_str).expect(name).to_string();
            let linked = from_fragment(&of("hash")).expect("it is a run").expect("it is whole");
            assert_eq!(linked, of("text"));
            let seen = run.get("seen").expect("seen");
            let members = seen.get("members").and_then(Value::as_array).expect("members");
            let members: Vec<&str> = members.iter().filter_map(Value::as_str).collect();
            let keys = seen.get("keys").and_then(Value::as_str).expect("keys");
            for (what, change) in CHANGES {
                let mut shared = from_text(&linked).expect("it is whole");
                change(&mut shared.scenario);
                let mut opening = Opening::new(shared);
                while !opening.replay(1000).expect("it fits") {}
                let (timeline, _) = opening.finish();
                let name = format!("{}: {}, {what}", file.display(), of("name"));
                assert_eq!(members_of(&timeline), members, "{name}");
                assert_eq!(keys_of(&timeline), keys, "{name}");
                count += 1;
            }
        }
    }
    assert!(count >= 27 * CHANGES.len(), "{count} runs");
}

/// Returns each member's ID, whether it's running, and whether it's a learner.
fn members_of(timeline: &Timeline) -> Vec<String> {
    let frame = account::cluster::frame(timeline);
    let member = |view: &account::cluster::frame::MemberView| {
        let runs = view.role != account::cluster::frame::Role::Crashed;
        format!("{} {runs} {}", view.id.0, view.learner)
    };
    frame.members.iter().map(member).collect()
}

/// Returns the output of `get "" --prefix` on the member with the newest data.
fn keys_of(timeline: &Timeline) -> String {
    let machines = timeline.world().machines();
    let stores = machines.filter_map(|machine| Some(machine.server.as_ref()?.store()));
    let newest = stores.max_by_key(|store| store.revision()).expect("somebody runs");
    let every_key = KeyRange::new(b"\0", b"\0");
    let found = newest.read().range(every_key, RangeOptions::default(), &mut Sink::off());
    let lines = found.expect("it is now").kvs.into_iter().flat_map(|kv| [kv.key, kv.value]);
    lines.map(|line| pasted::decode(&line)).collect::<Vec<_>>().join("\n")
}

/// Prints runs of this version for a file of its own in `saved_runs/`: `cargo test --test model new_runs -- --ignored --nocapture`.
#[test]
#[ignore = "makes new lines for saved_runs/"]
fn new_runs_are_printed_for_the_kept_folder() {
    use engine::base::encoding::json::Object;
    let runs = [
        ("colour", "run until leader; put color blue; crash n1; run until leader; get color"),
        (
            "split",
            "cluster 5 --seed=7; run until leader; partition n1 n2 | n3 n4 n5; run 3s; heal; run 1s",
        ),
        ("lease", "run until leader; lease grant 10; c2: watch a --prefix; put a 键; run 2s"),
    ];
    let list: Vec<String> = runs
        .map(|(name, lines)| {
            let mut timeline = Timeline::new(Scenario::new(3, 7));
            lines.split("; ").for_each(|line| drop(run_line(&mut timeline, line)));
            let text = write(&timeline).expect("no files were used");
            let (mut run, mut seen) = (Object::default(), Object::default());
            seen.texts("members", &members_of(&timeline));
            seen.text("keys", &keys_of(&timeline));
            run.text("name", name);
            run.text("hash", &format!("#{}", to_fragment(&text)));
            run.text("text", &text);
            run.raw("seen", &seen.finish());
            run.finish()
        })
        .to_vec();
    println!("[\n{}\n]", list.join(",\n"));
}
