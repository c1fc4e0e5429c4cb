//! The logs of a simulated cluster name the fault that it was given. `interop/logs.rs` does the same with real servers.

mod damage;
mod lines;

use engine::{
    base::MachineId,
    lab::{
        incident::{Cause, Incident, is_log},
        insight::spans::MemberState,
        script::run_line,
    },
    sim::{Scenario, timeline::Timeline},
};

/// Runs lines on a new cluster, in which `{leader}` and `{follower}` are members. Returns the timeline and these two.
fn run(seed: u64, lines: &str) -> (Timeline, [String; 2]) {
    let mut timeline = Timeline::new(Scenario::new(3, seed));
    run_line(&mut timeline, "run until leader; run 3s");
    let leader = timeline.world().leader().expect("a leader");
    let follower = MachineId::first(3).find(|id| *id != leader).expect("a follower");
    let names = [leader, follower].map(|id| id.to_string());
    for line in lines.replace("{leader}", &names[0]).replace("{follower}", &names[1]).split("; ") {
        run_line(&mut timeline, line);
    }
    (timeline, names)
}

fn journal(timeline: &mut Timeline, words: &str) -> (String, Vec<u8>) {
    let text = run_line(timeline, &format!("journal {words} --last=all")).text;
    ("etcd.log".into(), text.as_bytes().to_vec())
}

fn logs(timeline: &mut Timeline) -> Vec<(String, Vec<u8>)> {
    MachineId::first(3).map(|id| journal(timeline, &format!("{id} --json"))).collect()
}

fn read(files: &[(String, Vec<u8>)]) -> Incident {
    assert!(files.iter().all(|(_, bytes)| is_log(bytes)));
    Incident::read(files).expect("they are logs")
}

/// Checks the first finding of several runs. `who` is 0 for the leader and 1 for the follower.
fn names_the_cause(lines: &str, cause: Cause, who: usize) {
    for seed in 1..=5 {
        let (mut timeline, names) = run(seed, lines);
        let incident = read(&logs(&mut timeline));
        let all = format!("seed {seed}: {lines}: {:#?}", incident.findings);
        let first = incident.findings.first().expect(&all);
        let member = first.member.map(|at| &incident.members[at].name);
        assert_eq!((first.cause, member), (cause, Some(&names[who])), "{all}");
        assert_eq!(first.is_leader_lost, who == 0, "{all}");
        assert!(incident.headline().contains(&names[who]), "{all}");
    }
}

#[test]
fn a_leader_that_is_killed_is_named() {
    names_the_cause("crash {leader}; run 8s", Cause::ProcessEnded, 0);
    names_the_cause("crash {leader}; run 3s; restart {leader}; run 3s", Cause::ProcessEnded, 0);
    names_the_cause("crash {follower}; run 1s; crash {leader}; run 8s", Cause::ProcessEnded, 0);
}

#[test]
fn a_leader_that_is_cut_off_is_named() {
    names_the_cause("isolate {leader}; run 8s; heal; run 3s", Cause::CutOff, 0);
}

#[test]
fn a_leader_that_is_frozen_is_named() {
    names_the_cause("pause {leader}; run 8s", Cause::Silent, 0);
}

#[test]
fn a_leader_with_a_slow_disk_is_named() {
    names_the_cause("fsync {leader} 5s; put a 1; run 12s", Cause::SlowDisk, 0);
}

#[test]
fn a_member_with_a_damaged_log_is_named() {
    let lines = "crash {follower}; flip {follower} wal 30; restart {follower}; run 2s";
    names_the_cause(lines, Cause::Fatal, 1);
}

#[test]
fn a_leadership_transfer_is_not_reported_as_a_failure() {
    let (mut timeline, [leader, follower]) = run(1, "run 1s");
    let id = read(&logs(&mut timeline)).members.into_iter().find(|it| it.name == follower);
    let line = format!("move-leader {} --endpoints={leader}; run 3s", id.expect("its log").id);
    run_line(&mut timeline, &line);
    let causes: Vec<Cause> =
        read(&logs(&mut timeline)).findings.iter().map(|it| it.cause).collect();
    assert_eq!(causes, [Cause::HandedOver]);
}

#[test]
fn a_lost_follower_is_not_reported_as_a_lost_leader() {
    names_the_cause("crash {follower}; run 8s", Cause::ProcessEnded, 1);
    names_the_cause("crash {follower}; run 3s; restart {follower}; run 3s", Cause::ProcessEnded, 1);
    names_the_cause("isolate {follower}; run 12s", Cause::Unreachable, 1);
}

#[test]
fn a_full_database_and_an_expired_certificate_are_named() {
    let full = "cluster 3 --quota-backend-bytes=1000; run until leader; run 1s; put a 1; run 1s";
    for (lines, cause) in
        [(full, Cause::NoSpace), ("cert {leader} expired; run 12s", Cause::Certificate)]
    {
        let incident = read(&logs(&mut run(1, lines).0));
        let first = incident.findings.first().map(|it| it.cause);
        assert_eq!(first, Some(cause), "{:#?}", incident.findings);
    }
}

#[test]
fn a_healthy_cluster_has_no_finding() {
    let incident = read(&logs(&mut run(1, "put a 1; run 20s").0));
    assert_eq!((incident.findings, incident.skipped), (vec![], 0));
}

#[test]
fn it_does_not_matter_how_the_lines_are_spread_over_files() {
    let (mut timeline, [leader, _]) = run(2, "crash {leader}; run 8s");
    let files = logs(&mut timeline);
    let separate = read(&files);
    let old = separate.members.iter().find(|member| member.name == leader).expect("its log");
    let states: Vec<_> = old.roles.iter().rev().take(2).map(|role| role.state).collect();
    assert_eq!(states, [Some(MemberState::Crashed), Some(MemberState::Leader)]);

    let joined: Vec<u8> =
        files.iter().flat_map(|(_, bytes)| [bytes, &b"\n"[..]].concat()).collect();
    for file in
        [journal(&mut timeline, ""), journal(&mut timeline, "--json"), ("all".into(), joined)]
    {
        let together = read(&[file]);
        assert_eq!(
            (&together.members, together.headline()),
            (&separate.members, separate.headline())
        );
    }
}

#[test]
fn without_the_log_of_a_silent_leader_the_answer_asks_for_it() {
    let (mut timeline, [_, follower]) = run(1, "pause {leader}; run 8s");
    let headline = read(&[journal(&mut timeline, &follower)]).headline();
    assert!(headline.contains("Add the log of"), "{headline}");
}
