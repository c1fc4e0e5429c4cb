//! The answers of the close-ups as claims about the engine, checked in the random runs of `claims/mod.rs`.

use super::{chosen, truth::segment_files};
use crate::support::{
    cluster::{led, run_to_end},
    random_run::{at_moments_of_run, runs},
    words::{EN, fill_gap, gaps, has_phrase},
};
use account::Part;
use engine::{
    base::{MachineId, Sink},
    etcd::{
        mvcc::{KeyRange, RangeOptions},
        server::{Trace, trace::Database},
    },
    lab::script::commands::dump::dump,
    sim::{Machine, Scenario, What, timeline::Timeline},
};
use figures::{options::Choice, read::entry::label};
use model::state::lab::{Lab, terminal::scrollback::FIRST};
use std::collections::BTreeSet;

/// Returns true if the engine agrees with an answer. It's asked in other ways than the close-ups ask it.
pub fn is_true(timeline: &Timeline, machine: &Machine, answer: &str) -> bool {
    let Some(server) = &machine.server else {
        let has_wal = machine.disk.paths(engine::etcd::wal::DIR).any(|it| it.ends_with(".wal"));
        return answer == EN.closeup.is_down(machine.id)
            || answer == EN.closeup.wal_stays(machine.id) && !dump(machine).is_empty()
            || answer == EN.closeup.no_wal(machine.id) && !has_wal
            || is_true_of_disk(timeline, machine, answer);
    };
    let is_about_commit = EN.closeup.copied_pages.iter().any(|it| has_phrase(answer, it));
    if is_about_commit {
        let pages = last_commit(timeline, machine);
        return pages.is_some_and(|pages| answer == EN.closeup.copied_pages(pages as usize));
    }
    is_true_of_server(timeline, (machine, server), answer)
        || is_true_of_keys(server.store(), answer)
        || is_true_of_disk(timeline, machine, answer)
}

fn is_true_of_server(
    timeline: &Timeline,
    (machine, server): (&Machine, &engine::etcd::server::EtcdServer),
    answer: &str,
) -> bool {
    let (text, me, term) = (&EN.closeup, machine.id, server.term());
    let clock = machine.clock(timeline.now());
    let left = server
        .lessor()
        .leases()
        .iter()
        .filter_map(|it| it.expiry)
        .map(|it| it.since(clock).us())
        .min();
    if let Some(gaps) = gaps(answer, text.next_ends) {
        return left.is_some_and(|left| is_about(gaps["left"], left));
    }

    let (raft, watchable) = (&server.raft().raft, server.watches().watchable());
    let (watchers, unstable) = (watchable.watchers().count(), raft.raft_log.unstable.entries.len());
    let role = format!("{:?}", raft.role);
    let is_alone = raft.tracker.config.voters.ids().len() == 1;
    let leader = server.leader().map(|id| timeline.world().name(id));
    let commit = server.commits().current();
    let true_answers = [
        server.is_leader().then(|| text.leads(me, term)),
        leader
            .filter(|it| role == "Follower" && it.machine.is_some())
            .map(|leader| text.follows(me, leader, term)),
        leader.is_none().then(|| text.no_leader(me)),
        (role.ends_with("Candidate") && is_alone).then(|| text.elects_itself(me)),
        (role == "PreCandidate" && !is_alone).then(|| text.asks_first(me)),
        (role == "Candidate" && !is_alone).then(|| text.asks(me, term)),
        (unstable == 0).then(|| text.nothing_to_lose.into()),
        Some(text.could_lose(unstable as u64)),
        (watchers == 0).then(|| text.no_watchers(me)),
        (watchable.synced().len() == watchers).then(|| text.synced(watchers)),
        Some(text.unsynced(watchable.unsynced().len())),
        Some(text.victims(watchable.victims().len())),
        server.lessor().is_empty().then(|| text.no_leases(me)),
        (left == Some(0)).then(|| text.expired.into()),
        left.is_none().then(|| text.has_leases(server.lessor().len(), me)),
        Some(text.not_in_file(server.store().backend().batch().count())),
        commit.map(|it| text.writing(it.written.txid)),
    ];
    true_answers.iter().flatten().any(|it| it == answer)
}

/// Returns true if a time such as `5.8 s` or `30 s` is off by at most one in its last digit.
fn is_about(shown: &str, time_us: u64) -> bool {
    let Some(seconds) = shown.strip_suffix(" s") else { return false };
    let unit_us = if seconds.contains('.') { 100_000 } else { 1_000_000 };
    let units = seconds.replace('.', "").parse::<u64>();
    units.is_ok_and(|units| time_us.abs_diff(units * unit_us) <= unit_us)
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
    let whole = figures::read::entry::content::text(bytes, 4096);
    let is_cut = name.contains('…') || whole.len() > 12;
    name == whole
        || name == label::value(bytes)
        || is_cut && name.split(['…', ' ', '/', '{', '}']).all(|word| whole.contains(word))
}

/// Sends the range request that the sentence stands for.
fn is_true_of_keys(store: &engine::etcd::mvcc::Store, answer: &str) -> bool {
    let text = &EN.closeup;
    let phrases = [text.too_old, text.no_keys, text.was_not, text.was_empty, text.was];
    let Some((phrase, gaps)) = phrases.into_iter().find_map(|it| Some((it, gaps(answer, it)?)))
    else {
        return false;
    };

    let revision = gaps["revision"].parse().expect("a revision");
    let options = RangeOptions { limit: 0, revision, count: false };
    let Ok(found) = store.read().range(KeyRange::new(&[0], &[0]), options, &mut Sink::off()) else {
        return phrase == text.too_old;
    };

    let is_key = |key: &[u8]| names(gaps["key"], key);
    if phrase == text.no_keys {
        found.kvs.is_empty()
    } else if phrase == text.was_not {
        store.key_indices().any(|(it, _)| is_key(it) && found.kvs.iter().all(|kv| kv.key != *it))
    } else if phrase == text.was_empty {
        found.kvs.iter().any(|kv| is_key(&kv.key) && kv.value.is_empty())
    } else {
        phrase == text.was
            && found.kvs.iter().any(|kv| is_key(&kv.key) && names(gaps["value"], &kv.value))
    }
}

/// Returns what is true of the number of a member's segments.
fn segment_answers(machine: &Machine) -> Vec<String> {
    let files = segment_files(machine);
    let segments = machine.server.iter().flat_map(|it| it.wal().segments());
    let released = segments.filter(|it| !it.locked).count();
    let first = files.keys().next().copied().unwrap_or(0);
    let text = &EN.closeup;
    vec![
        text.has_segments(files.len(), machine.id),
        text.has_released(released),
        text.has_purged(first),
    ]
}

fn is_true_of_disk(timeline: &Timeline, machine: &Machine, answer: &str) -> bool {
    let (disk, size) = (&machine.disk, figures::text::size);
    if segment_answers(machine).iter().any(|it| it == answer) {
        return true;
    }
    if let Some(gaps) = gaps(answer, EN.closeup.damaged) {
        let path = disk.paths(engine::etcd::wal::DIR).filter(|it| it.ends_with(".wal")).last();
        let records =
            path.map(|path| engine::etcd::wal::inspect(&disk.read(path))).unwrap_or_default();
        let number: usize = gaps["record"].parse().expect("a number");
        return records.get(number).is_some_and(|it| it.decoded.is_err());
    }
    let file = || {
        engine::etcd::backend::Backend::open(&disk.read(engine::etcd::snap::DB))
            .ok()
            .map(|it| it.sizes())
    };
    let Some((all, used)) =
        machine.server.as_ref().map(|it| it.store().backend().sizes()).or_else(file)
    else {
        return answer == EN.closeup.no_database;
    };
    let is_over = timeline.world().scenario().upkeep.quota.bytes().is_some_and(|quota| all > quota);
    answer == EN.closeup.in_use(&size(used), &size(all))
        || is_over && answer == EN.closeup.over_quota(&size(all))
}

/// Checks every close-up's answer for one member, and returns the answers.
pub fn check_answers(lab: &Lab, machine: &Machine, read_at: i64) -> Vec<String> {
    // those of transactions have no numbers to check, and `txn.rs` compares them with the responses
    let timeline = lab.timeline();
    let answers = Part::ALL.iter().filter(|it| **it != Part::Txn).map(|part| {
        let choice =
            Choice { at: (*part == Part::KeyIndex).then_some(read_at), ..Choice::default() };
        let answer = chosen(lab, machine.id, *part, &choice).answer;
        assert!(
            is_true(timeline, machine, &answer),
            "{}, moment {}: {answer}",
            machine.id,
            timeline.cursor()
        );
        answer
    });
    answers.collect()
}

#[test]
fn no_answer_is_false_in_random_runs_with_faults() {
    let mut answers = BTreeSet::new();
    for number in 0..runs() {
        let mut rng = engine::base::Rng::stream(number, "answers", 0);
        at_moments_of_run(number, |lab| {
            let world = lab.timeline().world();
            let machine = world.machine(MachineId(1 + rng.below(world.members())));
            if let Some(machine) = machine.filter(|_| rng.chance(200)) {
                answers.extend(check_answers(lab, machine, rng.below(8) as i64));
            }
        });
    }

    // a watcher catches up within 100 ms, which a sample of moments seldom meets
    let mut lab = Lab::new(Scenario::new(3, 7));
    lab.run_to_end("run until leader; run 1s; put a 1; put a 2; run 300ms");
    lab.type_line(FIRST, "c2: watch a --rev=2 --endpoints=n1");
    lab.run_to_end("run until watcher-created");
    let machine = lab.timeline().world().machine(MachineId(1)).expect("the first member");
    answers.extend(check_answers(&lab, machine, 0));

    // the others have tests of their own, in `mod.rs`
    let (text, was) = (&EN.closeup, fill_gap(EN.closeup.was, "value", "v{number}"));
    let phrases = [
        text.leads,
        text.follows,
        text.no_leader,
        text.asks_first,
        text.asks,
        text.nothing_to_lose,
        text.wal_stays,
        text.writing,
        text.in_use,
        &was,
        text.was_not,
        text.too_old,
        text.no_keys,
        text.no_watchers,
        text.no_leases,
        text.next_ends,
        text.expired,
        EN.closeup.is_down,
    ];
    let is_seen = |phrase: &&str| answers.iter().any(|answer| has_phrase(answer, phrase));
    for phrase in phrases {
        assert!(is_seen(&phrase), "no `{phrase}` in {answers:?}");
    }
    for plurals in [text.could_lose, text.not_in_file, text.synced, text.unsynced, text.has_leases]
    {
        assert!(plurals.iter().any(is_seen), "none of {plurals:?} in {answers:?}");
    }
}

#[test]
fn a_full_file_and_a_victim_are_reported() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    let lines = format!(
        "c2: watch load/0 --endpoints={leader}; pause c2; load 500/s put --keys=1 --size=1000 --for=1s; run 1s"
    );
    run_to_end(&mut timeline, &lines);
    let answers = check_answers(
        &Lab::paused(timeline.clone()),
        timeline.world().machine(leader).expect("the leader"),
        2,
    );
    assert!(answers.contains(&EN.closeup.victims(1)), "{answers:?}");

    let mut scenario = Scenario::new(1, 7);
    scenario.upkeep.quota = engine::etcd::server::Quota(100_000);
    let (mut timeline, leader) = led(scenario);
    engine::lab::script::run_line(
        &mut timeline,
        "load 100/s put --keys=1 --size=3500 --for=500ms; run 500ms",
    );
    let answers = check_answers(
        &Lab::paused(timeline.clone()),
        timeline.world().machine(leader).expect("the leader"),
        2,
    );
    assert!(answers.iter().any(|it| has_phrase(it, EN.closeup.over_quota)), "{answers:?}");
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
    check_answers(&Lab::paused(timeline.clone()), machine, 2);
    for lie in [EN.rows.logs_equal, &EN.closeup.was(2, "color", "red"), &EN.closeup.could_lose(1)] {
        assert!(!is_true(&timeline, machine, lie), "{lie}");
    }
}
