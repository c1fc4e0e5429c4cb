//! A headline and “13 rules hold” are claims about the engine. They're checked over random runs with faults.

mod fates;
mod forecasts;
mod narrators;
mod oracle;
mod sentences;

use crate::support::{
    random_run::{at_moments_of_recovery, at_moments_of_run, runs},
    words::{ANY, EN, N1, N2, N3, N4, N5, fill_gap, has_phrase},
};
use account::{cluster, request::obstacle::Obstacle};
use engine::{
    base::MachineId,
    sim::{Scenario, check::Property, timeline::Timeline},
};
use model::{
    present::{
        headline::{
            self, Claim, Headline, Outcome, Report,
            change::{Change, ChangeKind},
            explanation::{Explanation, Freshness},
            request::{Asked, Waiting},
        },
        tools::because::{Because, Principle},
    },
    state::lab::{Lab, newest},
    text::Words,
};
use oracle::{elections, judge};
use std::collections::BTreeMap;

fn claim(lab: &Lab) -> Claim {
    headline::claim(lab, &cluster::frame(lab.timeline()), &Default::default(), 0)
}

fn variant(value: &impl std::fmt::Debug) -> String {
    format!("{value:?}").split([' ', '(']).next().expect("a name").into()
}

/// Names the sentence that a claim becomes.
fn kind(claim: &Claim) -> String {
    let name = variant(&claim.headline);
    match (claim.outcome.as_ref().map(|it| &it.report), &claim.headline) {
        (Some(Report::Answered(answer)), _) => variant(answer),
        (Some(Report::Waiting(Waiting { obstacle: Some(obstacle), .. })), _) => {
            format!("Waiting {}", variant(obstacle))
        }
        (Some(report), _) => variant(report),
        (
            None,
            Headline::NoLeader { is_first: flag }
            | Headline::Elected { is_first: flag, .. }
            | Headline::Stranded { is_paused: flag, .. },
        ) => format!("{name} {flag}"),
        (None, Headline::Happened(step)) => format!("{name} {}", variant(&step.kind)),
        (None, _) => name,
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
        kinds.push(kind(&claim));
        if claim.outcome.is_some() {
            // it's judged too, as the outcome's background
            kinds.push(kind(&Claim { outcome: None, ..claim.clone() }));
        }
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

/// Runs with the headlines that a small sample lacks: `Happened Dropped`, `Joint` and `Stale`.
const RARE_RUNS: [u64; 2] = [63, 85];

#[test]
fn no_headline_is_false_in_random_runs_with_faults() {
    let halves = std::thread::scope(|scope| {
        let half = |first| {
            scope.spawn(move || (first..first + runs() / 2).map(check_run).collect::<Vec<_>>())
        };
        [half(0), half(runs() / 2)].map(|half| half.join().expect("no run panics"))
    });
    let all = halves.into_iter().flatten().chain(RARE_RUNS.map(check_run));
    let (kinds, wrong): (Vec<_>, Vec<_>) = all.unzip();
    let mut counts = BTreeMap::new();
    kinds.into_iter().flatten().for_each(|kind| *counts.entry(kind).or_insert(0) += 1);
    println!("{counts:?}");
    assert!(wrong.concat().is_empty(), "{}", wrong.concat().join("\n"));
    // the others have a test of their own
    let expected = "AsksForVotes, Change, Clusters, Cut, Deleted, Down, Dropped, Happened Dropped, Elected false, Elected true, \
        Failed, Granted, Impossible, Joint, Leads, NoLeader false, NoLeader true, NoMajority, Program, Put, Read, Split, Stale, \
        Happened SteppedDown, Stranded false, Stranded true, TooFew, TwoLeaders, Violated, Waiting, Waiting CutOff, Waiting Down, \
        Waiting Minority, Waiting NoLeader, Watcher";
    let missing: Vec<_> = expected.split(", ").filter(|kind| !counts.contains_key(*kind)).collect();
    assert!(missing.is_empty(), "no {missing:?} in {counts:?}");
}

/// Five members after these commands. n4 is their first leader.
fn after(lines: &str) -> Lab {
    let mut lab = Lab::new(Scenario::new(5, 7));
    lab.run_to_end("run until leader; run 1s");
    lab.run_to_end(lines);
    lab
}

/// Three members that have been connected for long enough to take a new one. n1 leads.
fn three() -> Lab {
    let mut lab = Lab::paused(Timeline::new(newest(3, 7)));
    lab.run_to_end("run until leader; run 6s");
    assert_eq!(lab.timeline().world().leader(), Some(MachineId(1)));
    lab
}

/// Returns the claim, which must be true.
#[track_caller]
fn true_claim(lab: &Lab) -> Claim {
    let claim = claim(lab);
    assert_eq!(judge(lab.timeline(), &claim), Ok(()), "{claim:?}");
    claim
}

#[track_caller]
fn true_headline(lab: &Lab) -> Headline {
    true_claim(lab).headline
}

/// Returns the sentences after these commands.
#[track_caller]
fn said_after(lines: &str) -> String {
    said(&after(lines))
}

#[track_caller]
fn said(lab: &Lab) -> String {
    let sentences = Words::EN.claim(&true_claim(lab));
    format!("{} {}", sentences.title, sentences.reason)
}

fn ids(all: &[u64]) -> Vec<MachineId> {
    all.iter().copied().map(MachineId).collect()
}

#[test]
fn planted_false_claims_are_caught() {
    let caught = |lines: &str, plant: &dyn Fn(&mut Claim)| {
        let lab = after(lines);
        let mut claim = true_claim(&lab);
        plant(&mut claim);
        judge(lab.timeline(), &claim).expect_err("it's false")
    };
    fn report(claim: &mut Claim) -> &mut Report {
        let Some(Outcome { report, .. }) = &mut claim.outcome else { panic!("no outcome") };
        report
    }

    // n3 still reaches the leader, so it can write
    let cannot_write = |claim: &mut Claim| {
        claim.headline = Headline::Split {
            sides: 2,
            loner: None,
            most: ids(&[1, 2, 4]),
            rest: ids(&[3, 5]),
            has_leader: true,
        };
    };
    assert!(caught("partition n1 n2 n4 | n3 n5; mend n4 n3", &cannot_write).contains("writers"));

    // n1 was cut off before the write
    let has_it = |claim: &mut Claim| {
        let Report::Answered(Explanation::Put { on_disk: Some((_, by)), .. }) = report(claim)
        else {
            panic!("it's safe")
        };
        assert_eq!(*by, ids(&[2, 3, 4, 5]));
        *by = ids(&[1, 2, 3, 4, 5]);
    };
    assert!(
        caught("isolate n1; put color red --endpoints=n4; run 100ms", &has_it)
            .contains("log.entry")
    );

    // n1 is cut off, but it runs
    let is_down = |claim: &mut Claim| {
        let Report::Waiting(waiting) = report(claim) else { panic!("it waits") };
        waiting.obstacle = Some(Obstacle::Down(MachineId(1)));
    };
    assert!(
        caught("isolate n1; request c1 get a --endpoints=n1; run 50ms", &is_down).contains("is_up")
    );

    let is_fresh = |claim: &mut Claim| {
        let found = headline::explanation::Found::Keys(0);
        let freshness = Freshness::Confirmed { revision: 1 };
        *report(claim) = Report::Answered(Explanation::Read {
            member: MachineId(1),
            found,
            freshness,
            names_revision_zero: false,
        });
    };
    let stale = "isolate n1; put a 1 --endpoints=n4; get a --consistency=s --endpoints=n1";
    assert!(caught(stale, &is_fresh).contains("is_newest"));
}

#[test]
fn a_majority_can_write_only_once_it_has_a_leader() {
    let mut lab = after("partition n3 n4 | n1 n2 n5");
    let split = |has_leader| Headline::Split {
        sides: 2,
        most: ids(&[1, 2, 5]),
        rest: ids(&[3, 4]),
        has_leader,
        loner: None,
    };
    assert_eq!(true_headline(&lab), split(false));
    lab.run_to_end("run 12s");
    assert_eq!(true_headline(&lab), split(true));
}

#[test]
fn a_dropped_entry_that_was_yours_is_named() {
    let lines =
        "isolate n4; put color red --endpoints=n4; heal; run until conflict-found; run 300ms";
    let reason = EN.headline.dropped_yours_more("put color red", N4);
    assert!(said_after(lines).starts_with(&[EN.headline.dropped_yours, &reason].join(" ")));
}

#[test]
fn a_read_is_old_only_if_there_was_a_newer_revision_when_you_asked() {
    let read = "get a --consistency=s --endpoints=n1";
    assert_eq!(
        said_after(&format!("isolate n1; put a 1 --endpoints=n4; {read}")),
        [EN.outcome.stale(N1), EN.outcome.stale_more(1, 2)].join(" ")
    );
    let said = said_after(&format!("request c2 put a 1; {read}; run 200ms"));
    let expected = [EN.outcome.found(0, N1), EN.outcome.read_serializable(1)].join(" ");
    assert!(said.starts_with(&expected), "{said}");
}

#[test]
fn surprises_are_explained() {
    let (headline, outcome, steps) = (&EN.headline, &EN.outcome, &EN.steps);
    let one_way = EN.change.title(ChangeKind::CutOneWay, "n4", "n1");
    let read_past = outcome.read_past(2, 5);
    let lease = "lease grant 10; run 4s";
    let two_lives = "put a 1; del a; put a 2; put a 3";
    for (lines, expected) in [
        (
            "campaign n2; run 300ms",
            &[outcome.ignored(N2).as_str(), &steps.trusts_leader(N3, N2)[1]][..],
        ),
        ("crash n4; run 50ms; campaign n1; campaign n5; run 200ms", &[&outcome.ignored(N5)]),
        ("member add n6 --peer-urls=http://127.0.0.1:23806", &[&EN.refusal.unhealthy("five", ANY)]),
        ("cut n4 -> n1; run 9s", &[&one_way, &headline.ignored_behind_link(N1, N4)]),
        (
            "cut n1 n4; run 4s; put a 2 --endpoints=n4; get a --endpoints=n1",
            &[outcome.timed_out(Asked::Read), &outcome.cut_off(N1, N4)],
        ),
        ("isolate n4; run until became-leader; run 300ms", &[headline.two_leaders]),
        (
            "crash n4; request c1 put a 1 --endpoints=n1; run 100ms",
            &[outcome.lost(Asked::Write), &outcome.leader_down(N1, N4)],
        ),
        (&format!("{lease}; crash n1; crash n2; crash n3; run 15s"), &[headline.uncounted_lease]),
        (
            &format!("{lease}; crash n4; run 3s"),
            &[steps.leases_restarted[1], headline.lease_restarted_more],
        ),
        (&format!("{lease}; run 9s"), &[steps.lease_expired[1]]),
        ("c2: watch a; pause c2; put a 1", &[&outcome.unread(2)]),
        (
            "watch a --endpoints=n2; put b 1; put b 2; compaction 3; crash n2; restart n2; run 12s",
            &[steps.yours_cancelled],
        ),
        ("put a 1; del a; put a 2", &[&outcome.recreated("a", 4)]),
        ("put a 1; del a", &[&outcome.tombstone(3)]),
        (
            &format!("{two_lives}; compaction 5"),
            &[&outcome.changes_gone(3), &outcome.generations_gone(1)],
        ),
        (
            &format!("{two_lives}; get a --rev=2"),
            &[&fill_gap(outcome.returned, "value", 1), &read_past],
        ),
        (&format!("{two_lives}; compaction 5; get a --rev=2"), &[&EN.refusal.compacted(2, 5)]),
        ("crash n1; crash n1", &[EN.change.impossible, "n1 is already down"]),
    ] {
        let said = said_after(lines);
        assert!(has_phrase(&said, &expected.join(" ")), "{lines}: {said}");
    }
}

#[test]
fn an_outcome_stays_as_long_as_it_takes_to_read_at_any_speed() {
    let mut lab = after("crash n4; run until leader; run 100ms");
    assert!(matches!(true_headline(&lab), Headline::Elected { .. }));
    lab.clock.set_speed(model::state::lab::clock::playback::REAL_TIME);
    assert!(true_claim(&lab).outcome.is_some());
    lab.run_to_end("run 4s");
    assert!(matches!(
        true_claim(&lab),
        Claim { outcome: None, headline: Headline::Elected { .. }, .. }
    ));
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
            "isolate n4; put a 1 --endpoints=n4; heal; run until conflict-found; run 300ms",
            None,
            Some("ConflictFound"),
        ),
        ("campaign n2; run 300ms", None, Some("VoteIgnored")),
        ("put a 1; put a 2; compaction 3; watch a --rev=2; run 1s", None, Some("WatcherCompacted")),
    ] {
        let lab = after(lines);
        let because =
            Because::new(lab.timeline(), lab.steps().all(), String::new(), &true_claim(&lab));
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

#[test]
fn a_member_that_a_higher_term_has_deposed_doesnt_crash_as_the_leader() {
    let lab = after(
        "rule pre-vote off; isolate n2; run 6s; heal; run until term > 2 on n4; run 1ms; crash n4",
    );
    let report = true_claim(&lab).outcome.map(|it| it.report);
    assert!(
        matches!(report, Some(Report::Change(Change { kind: ChangeKind::Crashed, .. }))),
        "{report:?}"
    );
}

#[test]
fn the_headlines_stay_true_if_restored_machines_share_an_id() {
    assert_eq!(check_run(360).1, Vec::<String>::new());
}
