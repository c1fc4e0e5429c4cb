//! A headline and “13 rules hold” are claims about the engine. They're checked over random runs with faults.

mod oracle;

use crate::support::random_run::{at_moments_of_recovery, at_moments_of_run, runs};
use engine::{
    base::MachineId,
    sim::{Scenario, check::Property, timeline::Timeline},
};
use model::{
    present::{
        cluster::{
            self,
            headline::{Claim, Headline, Sent, Writes},
        },
        tools::why::{Because, Principle},
    },
    state::lab::Lab,
};
use oracle::{elections, judge};
use std::collections::BTreeMap;

fn claim(lab: &Lab) -> Claim {
    model::present::cluster::headline::headline(
        lab.timeline(),
        &cluster::frame(lab.timeline()),
        (&lab.marks(), &Default::default()),
        0,
    )
}

/// Names the sentence that a headline becomes.
fn kind(headline: &Headline) -> String {
    let name = format!("{headline:?}");
    let name = name.split([' ', '(']).next().expect("a name");
    match headline {
        Headline::NoLeader { is_first: flag }
        | Headline::Elected { is_first: flag, .. }
        | Headline::Stranded { is_paused: flag, .. } => format!("{name} {flag}"),
        Headline::Dropped { yours, .. } => format!("{name} {}", yours.is_some()),
        Headline::Sent { what, .. } => format!("{name} {what:?}"),
        Headline::Split { writes, .. } => format!("{name} {writes:?}"),
        _ => name.into(),
    }
}

/// Checks that every rule that the engine found broken is shown so, and no other.
fn check_rules(lab: &Lab) {
    let (timeline, broken) = (lab.timeline(), lab.broken());
    for rule in Property::ALL {
        let is_broken = timeline
            .violations()
            .iter()
            .any(|it| it.property == rule && it.moment <= timeline.cursor());
        assert_eq!(broken.iter().filter(|it| it.property == rule).count(), usize::from(is_broken));
    }
}

/// Returns the kinds of the headlines of a run, and a sentence for each false one.
fn check_run(number: u64) -> (Vec<String>, Vec<String>) {
    let (mut kinds, mut wrong, mut last) = (Vec::new(), Vec::new(), None);
    let mut look = |lab: &Lab| {
        let (timeline, claim) = (lab.timeline(), claim(lab));
        check_rules(lab);
        // branching is slow, so a sentence is judged again only after something was done
        let seen = Some((claim.clone(), timeline.acts().len()));
        if std::mem::replace(&mut last, seen.clone()) == seen {
            return;
        }
        kinds.push(kind(&claim.headline));
        if let Err(why) = judge(timeline, &claim) {
            wrong.push(format!("run {number}, moment {}: {claim:?}: {why}", timeline.cursor()));
        }
    };
    at_moments_of_run(number, &mut look);
    if number.is_multiple_of(2) {
        at_moments_of_recovery(number, look);
    }
    (kinds, wrong)
}

#[test]
fn no_headline_is_false_in_random_runs_with_faults() {
    let halves = std::thread::scope(|scope| {
        let half = |first| {
            scope.spawn(move || (first..first + runs() / 2).map(check_run).collect::<Vec<_>>())
        };
        [half(0), half(runs() / 2)].map(|half| half.join().expect("no run panics"))
    });
    let (kinds, wrong): (Vec<_>, Vec<_>) = halves.into_iter().flatten().unzip();
    let mut counts = BTreeMap::new();
    kinds.into_iter().flatten().for_each(|kind| *counts.entry(kind).or_insert(0) += 1);
    println!("{counts:?}");
    assert!(wrong.concat().is_empty(), "{}", wrong.concat().join("\n"));
    // the others have a test of their own
    let expected = "AsksForVotes, Clusters, Down, Dropped false, Dropped true, Elected false, Elected true, Joint, Leads, NoLeader false, \
        NoLeader true, NoMajority, Sent Other, Sent Read, Sent Write, Split AfterElection, Split Now, Split Perhaps, Stale, \
        Stranded false, Stranded true, TooFew, Violated, Written";
    let missing: Vec<_> = expected.split(", ").filter(|kind| !counts.contains_key(*kind)).collect();
    let too_rare = sweep::size(vec!["Dropped false", "Joint", "Stale"], vec![]);
    assert!(missing.iter().all(|kind| too_rare.contains(kind)), "no {missing:?} in {counts:?}");
}

/// Five members after these commands. n4 is their first leader.
fn after(lines: &str) -> Lab {
    let mut lab = Lab::new(Scenario::new(5, 7));
    lab.run_to_end("run until leader; run 1s");
    lab.run_to_end(lines);
    lab
}

/// Returns the headline, which must be true.
#[track_caller]
fn true_headline(lab: &Lab) -> Headline {
    let claim = claim(lab);
    assert_eq!(judge(lab.timeline(), &claim), Ok(()), "{claim:?}");
    claim.headline
}

fn ids(all: &[u64]) -> Vec<MachineId> {
    all.iter().copied().map(MachineId).collect()
}

#[test]
fn three_planted_false_headlines_are_caught() {
    let caught = |lab: &Lab, headline| {
        judge(lab.timeline(), &Claim { headline, voters: 5 }).expect_err("it's false")
    };

    // the majority has a leader, but n1 can't write because it doesn't hear that leader
    let lab = after("partition n1 n2 n4 | n3 n5; cut n4 -> n1");
    let (most, rest) = (ids(&[1, 2, 4]), ids(&[3, 5]));
    assert!(
        caught(&lab, Headline::Split { sides: 2, most, rest, writes: Writes::Now })
            .contains("writers")
    );

    // a watch is still running, but the write has its answer
    let lab = after("watch color; put color red");
    assert!(matches!(true_headline(&lab), Headline::Written { .. }));
    assert!(
        caught(&lab, Headline::Sent { what: Sent::Write, is_late: false })
            .contains("request.is_some()")
    );

    // n1 was cut off before the write
    let lab = after("isolate n1; put color red --endpoints=n4; run 100ms");
    let Headline::Written { index, by } = true_headline(&lab) else { panic!("it was written") };
    assert_eq!(by, ids(&[2, 3, 4, 5]));
    assert!(
        caught(&lab, Headline::Written { index, by: ids(&[1, 2, 3, 4, 5]) }).contains("log.entry")
    );
}

#[test]
fn a_majority_can_write_only_once_it_has_a_leader() {
    let mut lab = after("partition n3 n4 | n1 n2 n5");
    let split =
        |writes| Headline::Split { sides: 2, most: ids(&[1, 2, 5]), rest: ids(&[3, 4]), writes };
    assert_eq!(true_headline(&lab), split(Writes::AfterElection));
    // this write is forwarded to the old leader, and lost
    lab.run_to_end("request c1 put color green --endpoints=n1; run 3s");
    assert_eq!(true_headline(&lab), Headline::Sent { what: Sent::Write, is_late: true });
    lab.run_to_end("run 9s");
    assert_eq!(true_headline(&lab), split(Writes::Now));
}

#[test]
fn a_dropped_entry_that_was_yours_is_named() {
    let lab = after("isolate n4; put color red --endpoints=n4; heal; run until conflict-found");
    let Headline::Dropped { yours: Some(line), .. } = true_headline(&lab) else {
        panic!("{:?}", claim(&lab))
    };
    assert!(line.starts_with("put color red"), "{line}");
}

#[test]
fn a_read_is_old_only_if_there_was_a_newer_revision_when_you_asked() {
    let read = "get a --consistency=s --endpoints=n1";
    let lab = after(&format!("isolate n1; put a 1 --endpoints=n4; {read}"));
    assert_eq!(
        true_headline(&lab),
        Headline::Stale { member: MachineId(1), revision: 1, newest: 2 }
    );
    let lab = after(&format!("{read}; c2: put a 1"));
    assert_eq!(true_headline(&lab), Headline::Leads { leader: MachineId(4) });
}

#[test]
fn the_past_a_full_recording_and_an_alarm_have_their_headlines() {
    let mut lab = after("put a 1");
    lab.back();
    assert_eq!(true_headline(&lab), Headline::Past { later: 1 });

    lab.put(Timeline::new(Scenario::new(3, 7)).with_room(300));
    lab.run_to_end("run 60s");
    assert_eq!(true_headline(&lab), Headline::Full { moments: 300 });

    let big = format!("put a {}; run 200ms; ", "x".repeat(20_000)).repeat(9);
    lab.run_to_end(&format!(
        "cluster 3 --quota-backend-bytes=100000; run until leader; {big} run 1s"
    ));
    assert!(matches!(true_headline(&lab), Headline::Alarm(_)), "{:?}", claim(&lab));
}

#[test]
fn a_rule_that_a_lesson_breaks_on_purpose_does_not_hold() {
    let text = include_str!("../../../../static/lessons/en/21-goraft.md");
    let (_, text) = text.split_once("## The same restart").expect("the step");
    let line = |name| text.lines().find_map(|line| line.strip_prefix(name)).expect(name);
    let mut lab = after(&format!("{}; {}", line("lab: "), line("then: ")));
    lab.run_to_end("run 1s");
    let elections = elections(lab.timeline());
    assert!(
        elections.windows(2).any(|pair| pair[0].1 == pair[1].1),
        "two lead one term: {elections:?}"
    );
    assert!(lab.broken().iter().any(|it| it.property == Property::ElectionSafety));
    check_rules(&lab);
    lab.seek(1);
    assert_eq!(lab.broken(), []);
}

#[test]
fn the_why_panel_explains_each_headline_with_a_rule() {
    for (lines, rule, decision) in [
        ("", None, Some("BecameLeader")),
        ("put a 1; run 1s", Some(Principle::Write), Some("CommitAdvanced")),
        ("crash n1", Some(Principle::Majority), Some("CrashLost")),
        ("partition n3 n4 | n1 n2 n5", Some(Principle::Majority), None),
        (
            "isolate n4; put a 1 --endpoints=n4; heal; run until conflict-found",
            None,
            Some("ConflictFound"),
        ),
    ] {
        let lab = after(lines);
        let because =
            Because::new(lab.timeline(), &lab.marks(), String::new(), &true_headline(&lab));
        let first = because.event.as_ref().map(|view| view.decisions[0].rule);
        assert_eq!(
            (because.rule, first),
            (rule, decision.map(model::explain::rule::Rule::Of)),
            "{lines}"
        );
        assert_eq!(because.asked.is_some(), decision.is_none(), "{lines}");
    }
}

#[test]
fn the_headlines_stay_true_if_the_old_leader_takes_a_forced_member_back() {
    // in these runs, a forced member doesn't know its peers, or crashes before it has removed them
    for number in [4, 90, 232] {
        assert_eq!(check_run(number).1, Vec::<String>::new());
    }
}
