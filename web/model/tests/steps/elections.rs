//! An election at Auto speed: the headline follows one contender, and the picture shows all.

use super::{
    pace::{cluster, headline},
    turns::rows,
};
use crate::support::words::EN;
use account::steps::{StepKind, Zoom};
use engine::{base::MachineId, etcd::raft::Role};
use figures::read::narration::Remark;
use model::{state::msg::Msg, text::Words};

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
