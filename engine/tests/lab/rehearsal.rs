//! The rehearsal of an upgrade: its advice leads to the last release here, and its record notices each mistake.

use engine::{
    base::{MachineId, Release},
    etcd::data_dir::{Comparison, Report},
    lab::{
        insight::{
            rehearsal::{Advice, Record, Setup},
            upgrade::Upgrade,
        },
        script::{run_line, with_ids},
    },
    sim::{Machine, Scenario, timeline::Timeline},
};

fn type_line(timeline: &mut Timeline, line: &str) {
    let line = with_ids(timeline.world(), line);
    let output = run_line(timeline, &line);
    assert!(output.ok && output.violations.is_empty(), "{line}: {output}");
}

fn begin(setup: Setup, lines: &str) -> Timeline {
    let mut timeline = Timeline::new(Scenario::default());
    setup.lines().iter().for_each(|line| type_line(&mut timeline, line));
    lines.split_terminator("; ").for_each(|line| type_line(&mut timeline, line));
    timeline
}

fn advice(timeline: &Timeline) -> Advice {
    Record::new(timeline).advice(&Upgrade::new(timeline.world()))
}

/// Follows the advice to its end, and returns all of it.
fn follow(timeline: &mut Timeline) -> Vec<Advice> {
    let mut given = Vec::new();
    while given.last() != Some(&Advice::Done) {
        assert!(given.len() < 80, "it doesn't end: {given:?}");
        let next = advice(timeline);
        type_line(timeline, &next.command());
        given.push(next);
    }
    given
}

#[test]
fn the_advice_leads_to_the_newest_release_without_a_mistake() {
    for setup in [Setup::Plain, Setup::Kubeadm] {
        let mut timeline = begin(setup, "");
        follow(&mut timeline);
        assert!(
            timeline.world().machines().all(|it| it.serves() && it.release() == Release::PREFERRED)
        );
        let Record {
            replaced,
            unchecked,
            overlapping,
            skipped,
            refused,
            elections,
            had_backup,
            ..
        } = Record::new(&timeline);
        assert_eq!((replaced, had_backup), (9, true), "{setup:?}");
        assert_eq!([unchecked, overlapping, skipped, refused, elections], [0; 5], "{setup:?}");
    }
}

#[test]
fn the_advice_warns_about_the_founder_only_in_a_kubeadm_cluster() {
    let blocked = |setup| {
        let given = follow(&mut begin(setup, ""));
        given
            .into_iter()
            .find_map(|it| if let Advice::Replace { blocked, .. } = it { blocked } else { None })
    };
    assert_eq!(blocked(Setup::Plain), None);
    let founder = blocked(Setup::Kubeadm).expect("n1 goes last on 3.5.36");
    assert_eq!((founder.id, founder.wrong_rows), (MachineId(1), vec![MachineId(2), MachineId(3)]));
}

#[test]
fn each_mistake_is_noticed() {
    let record = |setup, lines| Record::new(&begin(setup, lines));
    let hasty = record(Setup::Kubeadm, "restart n2 --version=3.6; restart n3 --version=3.5");
    assert_eq!([hasty.unchecked, hasty.skipped, hasty.refused, hasty.overlapping], [2, 1, 1, 1]);
    assert!(!hasty.had_backup && !hasty.went_back);
    assert_eq!(record(Setup::Plain, "crash leader; run 4s").elections, 1);
    assert_eq!(record(Setup::Plain, "shutdown leader; run 4s").elections, 0);
}

#[test]
fn a_refused_member_is_sent_back_and_the_rehearsal_still_ends() {
    let mut timeline = begin(Setup::Kubeadm, "restart n2 --version=3.6");
    assert_eq!(advice(&timeline).command(), "restart n2 --version=3.5.16");
    follow(&mut timeline);
    assert!(Record::new(&timeline).went_back);
}

/// Returns what the report on all members' files says about an upgrade.
fn plan(setup: Setup, lines: &str) -> String {
    let timeline = begin(setup, lines);
    let report = |it: &Machine| (it.id.to_string(), Report::read(&it.data_dir()));
    let reports: Vec<_> = timeline.world().machines().map(report).collect();
    let named: Vec<_> = reports.iter().map(|(name, report)| (name.as_str(), report)).collect();
    Comparison::new(&named).and_then(|it| it.upgrade).expect("a plan").to_string()
}

#[test]
fn the_data_directories_give_the_order_of_the_upgrade() {
    let roll =
        |order: [&str; 3]| order.map(|it| format!("restart {it} --version=3.5; run 1s")).join("; ");
    assert!(plan(Setup::Kubeadm, "").ends_with("both times: n1, n2, n3."));
    assert!(plan(Setup::Kubeadm, &roll(["n1", "n2", "n3"])).ends_with("3.6.17 in any order."));
    assert!(plan(Setup::Kubeadm, &roll(["n2", "n3", "n1"])).contains("this order: n2, n1, n3."));
    let probed = plan(Setup::Plain, "restart n1 --enable-v2; run 1s; curl n1/health; run 1s");
    assert!(probed.starts_with("Don't upgrade") && probed.contains("etcd 2"), "{probed}");
}
