//! The answers of the close-ups as claims about the engine, checked in the random runs of `claims/mod.rs`.

use super::source;
use crate::{
    support::cluster::{led, run_to_end},
    support::random_run::{at_moments_of_run, runs},
};
use engine::{
    base::{MachineId, Sink},
    etcd::{
        mvcc::{KeyRange, RangeOptions},
        server::{Trace, trace::Database},
    },
    lab::script::commands::dump::dump,
    sim::{Machine, Scenario, What, timeline::Timeline},
};
use model::{
    present::pictures::{
        closeup::{focus::Focus, wal_index::WalIndex},
        parts::label,
    },
    state::{
        lab::{Lab, steps::Steps, terminal::scrollback::FIRST},
        ui::{level::Part, options::Choice},
    },
};

/// Returns the numbers in a sentence, and the sentence with `#` in their places.
fn numbers(sentence: &str) -> (String, Vec<u64>) {
    let parts = sentence.split(|sign: char| !sign.is_ascii_digit());
    let numbers: Vec<u64> = parts.filter_map(|part| part.parse().ok()).collect();
    let mut form: Vec<char> =
        sentence.chars().map(|it| if it.is_ascii_digit() { '#' } else { it }).collect();
    form.dedup_by(|one, other| (*one, *other) == ('#', '#'));
    (form.into_iter().collect(), numbers)
}

/// Returns true if the engine agrees with an answer. It's asked in other ways than the close-ups ask it.
pub fn is_true(timeline: &Timeline, machine: &Machine, answer: &str) -> bool {
    let ((form, numbers), server) = (numbers(answer), machine.server.as_ref());
    let is_me = |number: &u64| *number == machine.id.0;
    let Some(server) = server else {
        return match (form.as_str(), &numbers[..]) {
            ("n# isn’t running.", [me]) => is_me(me),
            ("n# is down, but its WAL is still there.", [me]) => {
                is_me(me) && !dump(machine).is_empty()
            }
            ("n# has no WAL.", _) => {
                machine.disk.paths(engine::etcd::wal::DIR).all(|it| !it.ends_with(".wal"))
            }
            _ => is_true_of_disk(timeline, machine, answer),
        };
    };
    is_true_of_server(timeline, (machine, server), answer)
}

fn is_true_of_server(
    timeline: &Timeline,
    (machine, server): (&Machine, &engine::etcd::server::EtcdServer),
    answer: &str,
) -> bool {
    let (form, numbers) = numbers(answer);
    let is_me = |number: &u64| *number == machine.id.0;
    let (raft, watchable) = (&server.raft().raft, server.watches().watchable());
    let (watchers, victims) = (watchable.watchers().count(), watchable.victims().len());
    let clock = machine.clock(timeline.now());
    let left = server
        .lessor()
        .leases()
        .iter()
        .filter_map(|it| it.expiry)
        .map(|it| it.since(clock).us())
        .min();
    let role = format!("{:?}", raft.role);
    let is_alone = raft.tracker.config.voters.ids().len() == 1;
    match (form.as_str(), &numbers[..]) {
        ("n# is the leader of term #.", [me, term]) => {
            is_me(me) && server.is_leader() && *term == server.term()
        }
        ("n# follows n#, in term #.", [me, leader, term]) => {
            let known = server.leader().and_then(|id| timeline.world().name(id).machine);
            is_me(me)
                && role == "Follower"
                && known == Some(MachineId(*leader))
                && *term == server.term()
        }
        ("n# knows no leader.", [me]) => is_me(me) && server.leader().is_none(),
        ("n# is electing itself.", _) => role.ends_with("Candidate") && is_alone,
        ("n# asks whether it could win.", _) => role == "PreCandidate" && !is_alone,
        ("n# asks for votes in term #.", [_, term]) => {
            role == "Candidate" && !is_alone && *term == server.term()
        }
        ("A crash now wouldn’t lose an entry.", _) => raft.raft_log.unstable.entries.is_empty(),
        ("A crash now could lose # entry." | "A crash now could lose # entries.", [n]) => {
            raft.raft_log.unstable.entries.len() as u64 == *n
        }
        ("n# has no watchers.", _) => watchers == 0,
        ("# watcher, and it’s synced." | "All # watchers are synced.", [n]) => {
            watchable.synced().len() as u64 == *n && watchers as u64 == *n
        }
        ("# watcher is catching up." | "# watchers are catching up.", [n]) => {
            watchable.unsynced().len() as u64 == *n
        }
        ("# watcher is a victim." | "# watchers are victims.", [n]) => victims as u64 == *n,
        ("n# has no leases.", _) => server.lessor().is_empty(),
        ("A lease has expired, but isn’t revoked yet.", _) => left == Some(0),
        ("Without a keepalive, the next lease ends in #.# s.", [seconds, tenths]) => left
            .is_some_and(|left| left.abs_diff(seconds * 1_000_000 + tenths * 100_000) <= 100_000),
        ("Without a keepalive, the next lease ends in # s.", [seconds]) => {
            left.is_some_and(|left| left.abs_diff(seconds * 1_000_000) <= 1_000_000)
        }
        ("n# has # lease, but no countdown." | "n# has # leases, but no countdown.", [_, n]) => {
            left.is_none() && server.lessor().len() as u64 == *n
        }
        ("# change isn’t in the file yet." | "# changes aren’t in the file yet.", [n]) => {
            server.store().backend().batch().count() as u64 == *n
        }
        ("Transaction # is being written.", [txid]) => {
            server.commits().current().is_some_and(|it| it.written.txid == *txid)
        }
        ("The last commit wrote # new page." | "The last commit wrote # new pages.", [n]) => {
            last_commit(timeline, machine) == Some(*n)
        }
        _ if form.contains("evision #") => {
            is_true_of_keys(server.store(), answer, numbers[0] as i64)
        }
        _ => is_true_of_disk(timeline, machine, answer),
    }
}

/// Returns how many pages a member's last commit has written.
fn last_commit(timeline: &Timeline, machine: &Machine) -> Option<u64> {
    let writes_meta = |it: &engine::sim::Trace| {
        it.member == machine.id
            && matches!(it.what, What::Server(Trace::Database(Database::MetaWriting { .. })))
    };
    let began = timeline.moments()[..=timeline.cursor() as usize]
        .iter()
        .rposition(|it| it.traces.iter().any(writes_meta))?;
    let world = timeline.world_at(began.try_into().ok()?);
    let commit = world.machine(machine.id)?.server.as_ref()?.commits().current()?;
    Some(commit.written.pages.iter().map(|(_, bytes)| bytes.len().div_ceil(4096) as u64).sum())
}

/// Returns true if a short name can stand for these bytes: it's their size, or has only their words.
pub fn names(name: &str, bytes: &[u8]) -> bool {
    let whole = model::present::entry::text(bytes, 4096);
    let is_cut = name.contains('…') || whole.len() > 12;
    name == whole
        || name == label::value(bytes)
        || is_cut && name.split(['…', ' ', '/', '{', '}']).all(|word| whole.contains(word))
}

/// Sends the range request that the sentence stands for.
fn is_true_of_keys(store: &engine::etcd::mvcc::Store, answer: &str, revision: i64) -> bool {
    let options = RangeOptions { limit: 0, revision, count: false };
    let Ok(found) = store.read().range(KeyRange::new(&[0], &[0]), options, &mut Sink::off()) else {
        return answer.ends_with("can’t be read any more.");
    };

    match answer.split_once(", ").map_or("", |it| it.1) {
        _ if answer.starts_with("There are no keys") => found.kvs.is_empty(),
        rest if let Some(key) = rest.strip_suffix(" didn’t exist.") => store
            .key_indices()
            .any(|(it, _)| names(key, it) && found.kvs.iter().all(|kv| kv.key != *it)),
        rest if let Some(key) = rest.strip_suffix(" had an empty value.") => {
            found.kvs.iter().any(|kv| names(key, &kv.key) && kv.value.is_empty())
        }
        rest => rest.trim_end_matches('.').split_once(" was ").is_some_and(|(key, value)| {
            found.kvs.iter().any(|kv| names(key, &kv.key) && names(value, &kv.value))
        }),
    }
}

fn is_true_of_disk(timeline: &Timeline, machine: &Machine, answer: &str) -> bool {
    let (disk, size) = (&machine.disk, model::text::size);
    if answer.ends_with("is damaged.") {
        let path = disk.paths(engine::etcd::wal::DIR).filter(|it| it.ends_with(".wal")).last();
        let records =
            path.map(|path| engine::etcd::wal::inspect(&disk.read(path))).unwrap_or_default();
        return records.get(numbers(answer).1[0] as usize).is_some_and(|it| it.decoded.is_err());
    }
    let file = || {
        engine::etcd::backend::Backend::open(&disk.read(engine::etcd::snap::DB))
            .ok()
            .map(|it| it.sizes())
    };
    let Some((all, used)) =
        machine.server.as_ref().map(|it| it.store().backend().sizes()).or_else(file)
    else {
        return answer == "There’s no intact database on this disk.";
    };
    let is_over = timeline.world().scenario().upkeep.quota.bytes().is_some_and(|quota| all > quota);
    answer == format!("{} of the file’s {} are in use.", size(used), size(all))
        || is_over && answer == format!("The file has grown to {}, more than its quota.", size(all))
}

/// Checks every close-up's answer for one member, and returns the forms of the answers.
pub fn check_answers(timeline: &Timeline, machine: &Machine, read_at: i64) -> Vec<String> {
    // those of transactions have no numbers to check, and `txn.rs` compares them with the responses
    let steps = Steps::new(timeline);
    let answers = Part::ALL.iter().filter(|it| **it != Part::Txn).map(|part| {
        let choice =
            Choice { at: (*part == Part::KeyIndex).then_some(read_at), ..Choice::default() };
        let focus = Focus::default();
        let answer = source(timeline, &steps, machine.id, &choice, &focus)
            .draw(*part, &mut WalIndex::default())
            .answer;
        assert!(
            is_true(timeline, machine, &answer),
            "{}, moment {}: {answer}",
            machine.id,
            timeline.cursor()
        );
        numbers(&answer).0
    });
    answers.collect()
}

#[test]
fn no_answer_is_false_in_random_runs_with_faults() {
    let mut forms = std::collections::BTreeSet::new();
    for number in 0..runs() {
        let mut rng = engine::base::Rng::stream(number, "answers", 0);
        at_moments_of_run(number, |lab| {
            let (timeline, world) = (lab.timeline(), lab.timeline().world());
            let machine = world.machine(MachineId(1 + rng.below(world.members())));
            if let Some(machine) = machine.filter(|_| rng.chance(200)) {
                forms.extend(check_answers(timeline, machine, rng.below(8) as i64));
            }
        });
    }

    // a watcher catches up within 100 ms, which a sample of moments seldom meets
    let mut lab = Lab::new(Scenario::new(3, 7));
    lab.run_to_end("run until leader; run 1s; put a 1; put a 2; run 300ms");
    lab.type_line(FIRST, "c2: watch a --rev=2 --endpoints=n1");
    lab.run_to_end("run until watcher-created");
    let machine = lab.timeline().world().machine(MachineId(1)).expect("the first member");
    forms.extend(check_answers(lab.timeline(), machine, 0));

    // the others have tests of their own, in `mod.rs`
    let kinds = "is the leader|follows|knows no leader|could win|asks for votes|wouldn’t lose|\
        could lose|still there|in the file yet|being written|are in use|was v|didn’t exist|can’t be read|no keys|no watchers|synced|\
        catching up|no leases|ends in|has expired|no countdown|isn’t running";
    let missing: Vec<_> =
        kinds.split('|').filter(|kind| !forms.iter().any(|form| form.contains(kind))).collect();
    assert!(missing.is_empty(), "no {missing:?} in {forms:?}");
}

#[test]
fn a_full_file_and_a_victim_are_reported() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    let lines = format!(
        "c2: watch load/0 --endpoints={leader}; pause c2; load 500/s put --keys=1 --size=1000 --for=1s; run 1s"
    );
    run_to_end(&mut timeline, &lines);
    let answers =
        check_answers(&timeline, timeline.world().machine(leader).expect("the leader"), 2);
    assert!(answers.contains(&"# watcher is a victim.".into()), "{answers:?}");

    let mut scenario = Scenario::new(1, 7);
    scenario.upkeep.quota = engine::etcd::server::Quota(100_000);
    let (mut timeline, leader) = led(scenario);
    engine::lab::script::run_line(
        &mut timeline,
        "load 100/s put --keys=1 --size=3500 --for=500ms; run 500ms",
    );
    let answers =
        check_answers(&timeline, timeline.world().machine(leader).expect("the leader"), 2);
    assert!(answers.iter().any(|it| it.ends_with("more than its quota.")), "{answers:?}");
}

#[test]
fn false_answers_are_caught() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    let other = MachineId(leader.0 % 3 + 1);
    run_to_end(
        &mut timeline,
        &format!("isolate {other}; put color blue --endpoints={leader}; run 200ms"),
    );
    let machine = timeline.world().machine(leader).expect("the leader");
    check_answers(&timeline, machine, 2);
    for lie in [
        "All logs end with the same entry.",
        "At revision 2, color was red.",
        "A crash now could lose 1 entry.",
    ] {
        assert!(!is_true(&timeline, machine, lie), "{lie}");
    }
}
