//! An election at Auto speed: the headline follows one contender, and the picture shows all.

use super::{
    pace::{cluster, headline},
    turns::rows,
};
use crate::support::words::EN;
use account::{
    cluster::frame,
    steps::{Step, StepKind, Zoom, rounds::Reason},
};
use engine::{base::MachineId, etcd::raft::Role};
use figures::read::narration::Remark;
use model::{state::msg::Msg, text::Words};
use std::collections::BTreeSet;

#[test]
fn the_trail_only_turns_to_another_contender_after_a_verdict_or_if_that_one_is_ahead() {
    let mut wrong = Vec::new();
    for seed in 1..=60 {
        let mut tab = cluster(seed);
        tab.script("crash leader; run 5s");
        let steps = tab.state.stage.lab.nearby_steps().of_action();
        let told = Vec::from_iter(steps.iter().filter(|it| it.is_told(Zoom::Cluster)));

        let mut followed = None;
        for step in &told {
            let is_in_order = if let StepKind::Refused { candidate, .. } = step.kind {
                followed == Some(candidate)
            } else if Words::EN.step_title(step).ends_with("fails") {
                followed.take() == Some(step.member)
            } else if let StepKind::Candidate { .. } = step.kind {
                followed = Some(step.member);
                true
            } else if step.kind.is_unrest() && !matches!(step.kind, StepKind::Silence { .. }) {
                followed.replace(step.member).is_none()
            } else {
                true
            };
            if !is_in_order {
                let trail = Vec::from_iter(told.iter().map(|it| Words::EN.step_headline(it)));
                wrong.push(format!("seed {seed}: {trail:?}"));
                break;
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_failed_try_keeps_its_verdict_and_its_tally_for_two_seconds() {
    for seed in 1..=6 {
        let mut tab = cluster(seed);
        let world = tab.state.stage.lab.timeline().world();
        let loner = world.machine_ids().find(|it| Some(*it) != world.leader()).expect("a follower");
        tab.type_line(&format!("isolate {loner}"));

        let mut shown_ms = 0;
        for _ in 0..200 {
            tab.wait(100.0);
            if headline(&tab) == EN.steps.unelected(loner, EN.steps.unreached)[1] {
                let row = rows(&tab, loner).row(loner).cloned().expect("its row");
                let remark = row.remark.map(|it| Words::EN.ring.remark(it).to_string());
                assert_eq!(remark.as_deref(), Some(EN.ring.remark(Remark::Unelected)));
                assert!(row.tally.is_some());
                shown_ms += 100;
            }
        }
        assert!((2000..3000).contains(&shown_ms), "seed {seed}: {shown_ms} ms");
    }
}

#[test]
fn a_split_vote_is_told_as_one_and_not_as_the_crash_before_it() {
    let mut splits = 0;
    for seed in 1..=60 {
        let mut tab = cluster(seed);
        tab.type_line("crash leader");
        for _ in 0..20 {
            tab.send(Msg::Forward);
            assert!(!headline(&tab).contains("crashed"), "seed {seed}");
            splits += usize::from(headline(&tab) == EN.headline.split_vote);
        }
    }
    assert!(splits > 0);
}

#[test]
fn a_rival_shows_its_tally_while_the_headline_follows_another_member() {
    let mut rivals = 0;
    for seed in 1..=40 {
        let mut tab = cluster(seed);
        tab.type_line("crash leader");
        for _ in 0..100 {
            tab.wait(200.0);
            let lab = &tab.state.stage.lab;
            let Some(told) = lab.told_step().filter(|it| it.kind == StepKind::PreVote) else {
                continue;
            };
            for rival in lab.steps().after(told.moment).iter().filter(|it| it.kind == told.kind) {
                let machine = lab.timeline().world().machine(rival.member).expect("a machine");
                if machine.server.as_ref().expect("it runs").raft().raft.role == Role::PreCandidate
                {
                    let rows = rows(&tab, MachineId(1));
                    assert!(rows.row(rival.member).expect("a row").tally.is_some(), "seed {seed}");
                    rivals += 1;
                }
            }
        }
    }
    assert!(rivals > 0);
}

#[test]
fn all_tries_that_fail_get_one_sentence() {
    let mut repeated = 0;
    for seed in 1..=20 {
        let mut tab = cluster(seed);
        tab.type_line("crash leader");
        let mut said = Vec::new();
        for _ in 0..150 {
            said.push(tab.state.stage.lab.playhead().said_step().clone());
            tab.wait(100.0);
        }
        said.dedup();

        let is_verdict = |it: &&Step| matches!(it.kind, StepKind::Unelected { .. });
        let winner = tab.state.stage.lab.timeline().world().leader();
        let mut tries = said.iter().filter(|it| it.kind.begins_try());
        assert!(tries.all(|it| Some(it.member) == winner), "seed {seed}: {said:?}");
        assert!(said.iter().filter(is_verdict).count() <= 1, "seed {seed}: {said:?}");
        let all = tab.state.stage.lab.nearby_steps().of_action();
        repeated += usize::from(all.iter().filter(is_verdict).count() > 1);
    }
    assert!(repeated > 0);
}

#[test]
fn a_voter_has_its_wedge_just_when_it_ignores_a_candidate_for_its_leader() {
    let mut seen = BTreeSet::new();
    for seed in 1..=12 {
        let mut tab = cluster(seed);
        tab.script("crash leader; run 3s");
        let mut timeline = tab.state.stage.lab.timeline().clone();
        let rounds = tab.state.stage.lab.steps().rounds.rounds(timeline.head());
        for vote in rounds.iter().flat_map(|round| &round.votes) {
            timeline.seek(vote.moment - 1);
            let has_wedge =
                frame(&timeline).member(vote.voter).and_then(|it| it.vote_lease).is_some();
            assert_eq!(has_wedge, vote.reason == Reason::VoteLease, "seed {seed}: {vote:?}");
            seen.insert(has_wedge);
        }
    }
    assert_eq!(seen.len(), 2);
}

#[test]
fn a_leader_that_is_cut_off_says_that_it_lacks_a_majority() {
    for (line, is_stranded) in [("partition n4 n1 | n2 n3 n5", true), ("isolate n1", false)] {
        let mut tab = cluster(7);
        tab.type_line(line);
        tab.wait(6000.0);
        let remark = rows(&tab, MachineId(4)).row(MachineId(4)).and_then(|row| row.remark);
        assert_eq!(remark == Some(Remark::Stranded), is_stranded, "{line}");
    }
}
