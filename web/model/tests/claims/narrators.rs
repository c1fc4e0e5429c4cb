//! All that tell of a request agree on its outcome.

use super::claim;
use account::{
    answer::Answer,
    request::{Progress, Request},
    steps::StepKind,
};
use engine::{
    base::Rng,
    lab::script::TERMINAL,
    sim::{Scenario, timeline::Timeline},
};
use figures::read::lanes::{LanesChoice, LanesView};
use model::{
    present::{headline::Report, stage::recording},
    state::lab::Lab,
};

/// Returns each narrator of the last request, and whether it says that this has succeeded. `None` is no verdict.
fn verdicts(lab: &Lab) -> [(&'static str, Option<bool>); 4] {
    let timeline = lab.timeline();
    let act = timeline.acts().last().expect("the request");
    let is_ok = |answer: &Answer| !matches!(answer, Answer::Failed { .. });

    let request =
        Request::begun_at(timeline, act.moment).or_else(|| Request::of_client(timeline, act));
    let picture = request.and_then(|it| {
        if let Progress::Ended(answer) = &it.progress { Some(is_ok(answer)) } else { None }
    });
    let headline = claim(lab).outcome.and_then(|it| match it.report {
        Report::Answered(_) => Some(true),
        Report::Failed(_) => Some(false),
        _ => None,
    });
    let step = lab.steps().after(act.moment).iter().find_map(|step| match step.kind {
        StepKind::Answered { client: TERMINAL } => Some(true),
        StepKind::Failed { client: TERMINAL } => Some(false),
        _ => None,
    });
    let lanes = LanesView::new(recording(lab), &LanesChoice::default()).requests;
    let lanes = lanes
        .iter()
        .find(|it| it.sent.moment == act.moment)
        .and_then(|it| it.answer.as_ref())
        .map(is_ok);
    [("picture", picture), ("headline", headline), ("step", step), ("lanes", lanes)]
}

#[test]
fn every_narrator_agrees_with_the_exit_code() {
    let mut outcomes = [0; 2];
    for seed in 0..sweep::size(6, 60) {
        let (mut rng, members) = (Rng::stream(seed, "narrators", 0), [3, 5][seed as usize % 2]);
        let mut lab = Lab::paused(Timeline::new(Scenario::new(members, seed)));
        lab.run_to_end("run until leader; run 1s");

        for _ in 0..12 {
            let (one, other) = (1 + rng.below(members), 1 + rng.below(members));
            let faults =
                ["crash", "restart", "restart", "isolate"].map(|it| format!("{it} n{one}"));
            lab.run_to_end(faults.get(rng.below(6) as usize).map_or("heal", String::as_str));
            lab.run_to_end(&format!("run {}ms", rng.below(2500)));

            let requests = [
                "put pet cat",
                "get pet",
                "get pet --consistency=s",
                "del pet",
                "get pet --rev=99",
                "put pet owl --lease=7",
            ];
            let line = format!(
                "{} --endpoints=n{other} --command-timeout=400ms",
                requests[rng.below(6) as usize]
            );
            let is_ok = lab.run_to_end(&line).ok;
            for (narrator, verdict) in verdicts(&lab) {
                assert_eq!(verdict, Some(is_ok), "the {narrator}, on `{line}` with seed {seed}");
            }
            outcomes[usize::from(is_ok)] += 1;
        }
    }
    assert!(outcomes.iter().all(|count| *count >= 10), "{outcomes:?}");
}

#[test]
fn another_clients_write_does_not_make_your_lost_one_look_safe() {
    let lab = super::after(
        "partition n4 n1 | n2 n3 n5; request c1 put pet bee --endpoints=n4; run 50ms; run until became-leader; run 80ms; \
         request c2 put pet owl --endpoints=n3; run 200ms",
    );
    let followed = Request::followed(lab.timeline(), None).expect("your write");
    let outcome = claim(&lab).outcome.expect("an outcome");

    assert!(followed.is_doomed);
    assert_eq!(outcome.action, followed.began);
    assert!(matches!(outcome.report, Report::Waiting(it) if it.write.is_lost()));
}
