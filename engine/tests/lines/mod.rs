//! Types lines into our terminal and, with a shell, into etcdctl 3.5.16 beside a real cluster of three. Standard output, standard
//! error and the exit code must be the same. Additional output of the lab is ignored. The lines are in `lines.txt`, `faults.txt`,
//! `few.txt` and `store.txt`. They're typed in order, so that both clusters have the same content, and members are killed and
//! started in both.
//!
//! `cargo xtask test` fetches an etcd 3.5 and runs this. `ETCD_3_5` and `ETCDCTL_3_5` name other binaries, and `LINES` names a
//! file with other lines.
// These tests aren't part of the engine: real processes have a clock and run beside them.
#![allow(clippy::disallowed_types)]

mod befall;
pub mod ids;
pub mod real;
mod standing;
mod streams;
mod ties;

use crate::printed_like::Known;
use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};
use ids::Ids;
use real::{Cluster, Ran, with_endpoints};
use standing::Standing;
use streams::Stream;
use ties::differ_only_in_ties;

/// The most lines of a file that may differ in the order of keys that tie.
const TIES_MAX: usize = 1;

#[test]
#[ignore = "needs a real etcd 3.5: `cargo xtask test` fetches one"]
fn typed_lines_print_the_same_as_a_real_etcdctl() {
    let other = std::env::var("LINES").map(|path| std::fs::read_to_string(&path).expect(&path));
    type_all(other.as_deref().unwrap_or(include_str!("lines.txt")));
}

#[test]
#[ignore = "needs a real etcd 3.5: `cargo xtask test` fetches one"]
fn output_matches_etcdctl_while_members_join_and_die() {
    type_all(include_str!("faults.txt"));
}

#[test]
#[ignore = "needs a real etcd 3.5: `cargo xtask test` fetches one"]
fn output_matches_etcdctl_with_one_member_and_with_two() {
    type_all(include_str!("few.txt"));
}

#[test]
#[ignore = "needs a real etcd 3.5: `cargo xtask test` fetches one"]
fn output_matches_etcdctl_for_transactions_compactions_and_leases() {
    type_all(include_str!("store.txt"));
}

#[test]
#[ignore = "needs a real etcd 3.5: `cargo xtask test` fetches one"]
fn output_matches_etcdctl_for_streams_while_members_die() {
    type_all(include_str!("streams.txt"));
}

/// Types lines into both clusters, and fails with the lines whose results differ.
fn type_all(lines: &str) {
    let mut cluster = Cluster::start();
    let mut theirs = Ids::of(&cluster.run("etcdctl member list -w json --hex").stdout);
    let mut timeline = start_ours(&cluster.run("etcdctl endpoint status").stdout);
    let mut ours = Ids::of(&run_line(&mut timeline, "member list -w json --hex").text);
    let mut known = Known::default();
    ours.0.iter().for_each(|(name, id)| known.set(name, *id));
    cluster.run(&theirs.typed("etcdctl move-leader {1}"));
    run_line(&mut timeline, &known.typed("move-leader {1}; run 1s"));
    let mut begun: Option<[Standing; 2]> = None;
    let (mut all, mut tied, mut differences, mut streams) = (0, 0, Vec::new(), Vec::new());
    for line in lines.lines().filter(|line| !line.is_empty() && !line.starts_with('#')) {
        if let Some(keeps_running) = line.strip_prefix("%begin ") {
            let client = timeline.world().clients().map(|client| client.id + 1).max().unwrap_or(2);
            streams.push(Stream::begin(keeps_running, client, &cluster, (&known, &mut timeline)));
            continue;
        }
        if line == "%end" {
            all += streams.len();
            let differ =
                streams.iter_mut().filter_map(|it| it.differs(&cluster, &theirs, &timeline));
            differences.extend(differ);
            streams.clear();
            continue;
        }
        if let Some(action) = line.strip_prefix('%') {
            happen(action, &mut cluster, &mut timeline);
            // the number of elections is chance
            begun = None;
            continue;
        }
        all += 1;
        let real = cluster.run(&theirs.typed(&cluster.typed(line)));
        if line.contains("member add") {
            theirs.learn(&theirs.next(), &real.stdout);
        }
        cluster.store_initial_cluster(&real.stdout);
        let theirs_stand = Standing::all(&real.stdout, &theirs);
        let real = Ran {
            stdout: theirs.masked(&cluster.masked(&real.stdout)),
            stderr: theirs.masked(&cluster.masked(&real.stderr)),
            ..real
        };
        let output = run_line(&mut timeline, &known.typed(&with_endpoints(line, "{e1},{e2},{e3}")));
        run_line(&mut timeline, "run until idle --limit=20s; run 100ms");
        let printed = output.printed.clone().unwrap_or_default();
        known.bind_added(&real.stdout, &printed.stdout());
        if line.contains("member add") {
            ours.learn(&ours.next(), &printed.stdout());
        }
        let loose = line.contains("mem") || line.contains("endp");
        let stand = [theirs_stand, Standing::all(&printed.stdout(), &ours)];
        let stand = Standing::differ(&stand, &mut begun);
        differences.extend(stand.map(|stand| format!("{line}\n{stand}")));
        let is_same = known.is_like(&real.stdout, &printed.stdout(), loose);
        let is_tied =
            !is_same && differ_only_in_ties(&timeline, line, [&real.stdout, &printed.stdout()]);
        tied += usize::from(is_tied);
        if i32::from(output.exit()) != real.exit
            || !(is_same || is_tied)
            || !known.is_like(&real.stderr, &printed.stderr(), loose)
        {
            let theirs = shown(real.exit, &real.stdout, &real.stderr);
            let ours = shown(output.exit().into(), &printed.stdout(), &printed.stderr());
            differences.push(format!("{line}\n  theirs {theirs}\n  ours   {ours}"));
        }
    }
    report(all, tied, &differences);
}

/// Starts our cluster. Binary messages contain the term, so it must have as many elections as the real one with this status: with
/// seed 4, n1 leads at once, and with seed 1 after one more election.
fn start_ours(status: &str) -> Timeline {
    let leads = status.lines().next().is_some_and(|first| first.contains(" kB, true, "));
    let mut timeline = Timeline::new(Scenario::new(3, if leads { 4 } else { 1 }));
    run_line(&mut timeline, "run until leader; run 6s");
    timeline
}

fn report(all: usize, tied: usize, differences: &[String]) {
    let equal = all - differences.len();
    println!("interop: etcdctl-lines: {equal} of {all} equal, {tied} but for the order of ties");
    assert!(differences.is_empty(), "{}", differences.join("\n"));
    assert!(tied <= TIES_MAX, "this count may only fall");
}

/// Runs an action on both clusters between two lines: `%kill 2`, `%start 2`, `%join 4` for a member that was added, `%wait`.
fn happen(action: &str, cluster: &mut Cluster, timeline: &mut Timeline) {
    let (verb, member) = action.split_once(' ').unwrap_or((action, ""));
    let at = || member.parse::<usize>().expect("a member's number") - 1;
    let ours = match verb {
        "kill" => {
            cluster.kill(at());
            format!("crash n{member}")
        }
        "start" => {
            cluster.restart(at());
            format!("restart n{member}; run 6s")
        }
        "join" => {
            cluster.join(at());
            format!("start n{member}; run 6s")
        }
        // it takes some seconds to elect a leader, or to notice that there can't be one
        "wait" => {
            std::thread::sleep(std::time::Duration::from_secs(4));
            "run 4s".to_string()
        }
        _ => panic!("%{action}"),
    };
    assert!(run_line(timeline, &ours).ok, "{ours}");
}

fn shown(exit: i32, stdout: &str, stderr: &str) -> String {
    format!("{exit} {:?} {stderr:?}", shortened(stdout))
}

/// Returns the beginning and the end of a text.
fn shortened(text: &str) -> String {
    match (text.char_indices().nth(300), text.char_indices().nth_back(300)) {
        (Some((from, _)), Some((to, _))) if from < to => {
            format!("{} … {}", &text[..from], &text[to..])
        }
        _ => text.to_string(),
    }
}
