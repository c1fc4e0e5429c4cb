//! The report on a data directory answers an operator's questions.

use engine::{
    base::{MachineId, Outcome},
    etcd::{
        data_dir::{Comparison, Files, Report},
        snap,
    },
    lab::script::{commands::report, run_line},
    sim::{Scenario, timeline::Timeline},
};

/// Runs lines on a new cluster and returns the report on each member.
fn reports(lines: &str) -> Vec<Report> {
    let mut timeline = Timeline::new(Scenario::new(3, 7));
    for line in format!("run until leader; run 1s; {lines}; run 2s").split("; ") {
        run_line(&mut timeline, line);
    }
    let read = |id| Report::read(&timeline.world().machine(id).expect("a machine").data_dir());
    MachineId::first(3).map(read).collect()
}

fn compare(reports: &[Report]) -> Comparison {
    let named: Vec<_> = ["n1", "n2", "n3"].into_iter().zip(reports).collect();
    Comparison::new(&named).expect("there are several")
}

fn has(text: &str, parts: &[&str]) {
    for part in parts {
        assert!(text.contains(part), "{part} is missing:\n{text}");
    }
}

#[test]
fn the_verdict_and_the_advice_come_first() {
    let text = report::print(&reports("put a 1")[0]);
    let start = "etcd starts from these files\n\nAs far as these checks show, these files need no repair.\nChecked: ";
    assert!(text.starts_with(start), "{text}");
    has(
        &text,
        &[
            "Not checked: ",
            "etcd 3.6.17 would start",
            "Authentication is off.",
            "No alarm is raised.",
            "No member is a learner.",
        ],
    );
}

#[test]
fn leader_changes_and_learners_are_counted() {
    let change = "isolate leader; run 5s; heal; run 7s";
    let learner = "member add n4 --learner --peer-urls=http://n4:2380";
    let text = report::print(&reports(&format!("{change}; {change}; {learner}"))[0]);
    has(&text, &["Leader changes in this log: 2.", "Learners, which don't vote: "]);
}

#[test]
fn the_user_who_wrote_most_is_named() {
    let put = "put /jobs/nightly/a 0123456789 --user=root:pw";
    let lines = format!(
        "put small 1; user add root:pw; user grant-role root root; auth enable; {put}; {put}"
    );
    let report = &reports(&lines)[0];
    let most = &report.log.as_ref().expect("a log").writers[0];
    assert_eq!((&*most.user, &*most.prefix, most.puts), ("root", &b"/jobs/nightly/"[..], 2));
    has(&report::print(report), &["Authentication is on. Users: 1."]);
}

#[test]
fn writes_are_counted_even_after_a_compaction() {
    let report = &reports("put a 1; put z 1; put z 2; put z 3; compact 5")[0];
    let database = report.database.clone().expect("a database").expect("it is whole");
    let most = &database.busiest[0];
    assert_eq!((&*most.key, most.all.rows, most.writes), (&b"z"[..], 1, 3));
    assert!((4 * 4096..=database.size()).contains(&database.bytes_after_both()));
}

#[test]
fn the_advice_for_a_full_database_has_three_commands() {
    let report =
        &reports("cluster 3 --quota-backend-bytes=1000; run until leader; run 1s; put a 1")[0];
    has(&report.advice(), &["etcdctl compact 1", "etcdctl defrag", "etcdctl alarm disarm"]);
}

#[test]
fn the_advice_never_restores_from_a_member_that_is_behind() {
    let comparison = compare(&reports("put a 1; crash n1; run 5s; put a 2 --endpoints=n2"));
    assert!(comparison.verdict.starts_with("Restore from n2."), "{}", comparison.verdict);
    assert!(comparison.rows.iter().all(|row| !row.differs));
    has(&report::print_comparison(&comparison), &["last entry", "hash", "intact"]);
}

#[test]
fn a_member_with_another_hash_stands_out() {
    let mut all = reports("put a 1");
    all[0] = reports("put a 2").remove(0);
    let comparison = compare(&all);
    let differs: Vec<bool> = comparison.rows.iter().map(|row| row.differs).collect();
    assert_eq!(differs, [true, false, false]);
    has(&comparison.verdict, &["differs for n1.", "Restore from n2."]);
    // with two members, either may be the wrong one
    has(&compare(&all[..2]).verdict, &["differs for n1, n2.", "Use a backup."]);
}

#[test]
fn a_missing_member_stops_the_plan_and_is_named() {
    let all = reports("put a 1");
    for (some, checked) in [
        (all[..2].to_vec(), "2 of 3 members were checked"),
        (vec![all[0].clone(), all[0].clone()], "1 of 3 members was checked"),
    ] {
        let comparison = compare(&some);
        assert!(comparison.verdicts.iter().all(|it| it.outcome() == Outcome::CantTell));
        has(&comparison.upgrade.expect("a verdict"), &["No plan", checked]);
    }
    has(
        &compare(&all).verdicts[1].print(),
        &["backup", "3.5.36 before 3.6.17", "any order", "Not checked: your flags"],
    );
}

#[test]
fn data_that_differs_is_found_even_if_one_member_is_behind() {
    let mut all = reports("put a 1; put b 1");
    all[0] = reports("put a 2").remove(0);
    let comparison = compare(&all);
    assert!(comparison.rows[0].differs);
    has(&comparison.upgrade.expect("a verdict"), &["No plan"]);
    assert_eq!(all[0].verdict(true).outcome(), Outcome::Problem);
}

/// Returns the report on n1 after these lines, with its files changed.
fn damaged(lines: &str, damage: impl Fn(&mut Files)) -> Report {
    let mut timeline = Timeline::new(Scenario::new(3, 7));
    let output = run_line(&mut timeline, &format!("{lines}; run 3s; put a 1; put a 2; run 2s"));
    assert!(output.ok, "{}", output.text);
    let mut files = timeline.world().machine(MachineId(1)).expect("a machine").data_dir();
    damage(&mut files);
    Report::read(&files)
}

fn zero_database(files: &mut Files) {
    files.get_mut(snap::DB).expect("a database").fill(0);
}

const REBUILD: &str = "`mv member/snap/db db.damaged`";

#[test]
fn a_damaged_database_is_rebuilt_from_a_whole_log() {
    let cut = |files: &mut Files| files.get_mut(snap::DB).expect("a database").truncate(9000);
    for report in [damaged("cluster 1", zero_database), damaged("cluster 3", cut)] {
        assert_eq!(report.verdict(false).outcome(), Outcome::Problem);
        has(&report.advice(), &[REBUILD]);
        has(&compare(&[report.clone(), report]).verdict, &["n1 can rebuild its database"]);
    }
}

#[test]
fn a_database_is_not_rebuilt_from_a_log_that_lacks_something() {
    let restored = "cluster 1; run 3s; put b 1; snapshot save b.db; crash n1; \
        etcdutl snapshot restore b.db --data-dir=new; restart n1 --data-dir=new";
    let without_snapshots = |files: &mut Files| {
        zero_database(files);
        files.retain(|path, _| !path.ends_with(".snap"));
    };
    let flipped_log = |files: &mut Files| {
        zero_database(files);
        files.iter_mut().find(|(path, _)| path.ends_with(".wal")).expect("a log").1[70] ^= 1;
    };
    for report in [
        damaged("cluster 1 --snapshot-count=2", zero_database),
        damaged(restored, zero_database),
        damaged(restored, without_snapshots),
        damaged("cluster 1", flipped_log),
    ] {
        assert!(!report.advice().contains(REBUILD), "{}", report.advice());
    }
}
