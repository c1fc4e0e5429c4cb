//! The headline, the picture and `path` agree on what became of a write.

use super::{claim, variant};
use crate::support::random_run::{BACKUP, recovery_line, runs, visitors_line};
use account::{
    Account,
    answer::{Answer, has_no_verdict},
    cluster::frame,
    request::Progress,
    survey::recent_acts,
};
use engine::{
    base::Rng,
    lab::{
        insight::{
            fate::Fate,
            path::{Path, begun_at, follow},
        },
        lesson::Figure,
        script::{Which, commands::path},
    },
    sim::Scenario,
};
use figures::{
    options::Options,
    read::{Capacity, Rows, Source, disks::Disks, reply::replies},
    scene::Theme,
};
use model::{
    present::headline::{Report, effect::WriteStatus},
    state::lab::{Lab, terminal::scrollback::FIRST},
    text::Words,
};
use std::collections::BTreeSet;

const CAPACITY: Capacity = Capacity { indexes: 6, revisions: 6, fold_step: 1, has_one_key: true };

/// Returns a write, and a fault that meets it on its way. A client repeats a lease's requests by itself.
fn troubled_write(rng: &mut Rng, members: u64) -> String {
    let (member, wait) = (1 + rng.below(members), rng.below(110));
    let write =
        ["put pet dog", "del pet", "lease grant 60", "lease revoke 7"][rng.below(4) as usize];
    let endpoints = if rng.chance(500) { format!("--endpoints=n{member}") } else { String::new() };
    let fault = match rng.below(7) {
        0 => "crash leader".into(),
        1 => "isolate leader".into(),
        2 => format!("crash n{member}"),
        3 => format!("isolate n{member}"),
        4 => "crash all; restart all".into(),
        5 => "duplicate 40%".into(),
        _ => recovery_line(rng, members),
    };
    format!("{write} {endpoints} & run {wait}ms; {fault}")
}

fn is_lost(fate: Option<&Fate>) -> bool {
    fate.and_then(Fate::may_repeat) == Some(true)
}

fn said_of_write(report: &Report) -> Option<&WriteStatus> {
    if let Report::Waiting(waiting) = report {
        (waiting.is_late || waiting.obstacle.is_some()).then_some(&waiting.write)
    } else if let Report::Failed(failure) = report {
        failure.has_no_verdict().then_some(&failure.write)
    } else {
        None
    }
}

/// Compares everything that speaks of a write with its path, and notes who has said what.
fn compare(lab: &Lab, write: &Path, seen: &mut BTreeSet<String>) {
    let (timeline, fate) = (lab.timeline(), write.fate());
    let doubt = write.doubt();
    let verdict = fate.map(variant).or(doubt.map(|_| "Doubt".into())).unwrap_or_default();
    let mut note = |speaker: &str| _ = seen.insert(format!("{speaker} {verdict}"));

    let printed = path::path(timeline, Which::SentAt(write.id)).expect("it has a path");
    let sentence = fate.map(path::fate).or(doubt.map(path::doubt));
    let last_line = printed.lines().last().unwrap_or_default();
    assert!(sentence.as_ref().is_none_or(|it| *it == last_line), "{printed}");
    assert!(sentence.is_some() || !printed.contains("send it again"), "{printed}");
    note("path");

    let outcome = claim(lab).outcome.filter(|it| it.action == write.id);
    if let Some(status) = outcome.as_ref().and_then(|it| said_of_write(&it.report)) {
        assert_eq!((status.fate.as_ref(), status.doubt), (fate, doubt), "{printed}");
        note("headline");
    }

    if let Some(Report::Waiting(waiting)) = outcome.map(|it| it.report) {
        assert_eq!(waiting.write.is_lost(), is_lost(fate), "{printed}");
    }

    let frame = frame(timeline);
    let (figure, options) =
        (Figure::default(), Options::new(Words::EN.pictures(), Theme::estimated()));
    let account = Account { timeline, frame: &frame, playhead: Some(lab.playhead()) };
    let source = Source::new(account, &figure, &options);
    let rows = Rows::read(&source, CAPACITY, &mut Disks::default());
    if let Some(request) = rows.requests().find(|it| it.began == write.id) {
        assert_eq!(request.is_doomed, is_lost(fate), "{printed}");
        let outcome = timeline.outcome(request.client, request.number);
        if let Progress::Ended(Answer::Failed { fate: drawn, .. }) = &request.progress
            && outcome.is_some_and(|it| it.as_ref().is_err_and(has_no_verdict))
        {
            assert_eq!(drawn.as_ref(), fate, "{printed}");
        }
        note("picture");
    }
    for reply in replies(timeline, 0).iter().filter(|it| it.began == write.id) {
        assert!(!reply.is_lost || is_lost(fate), "{printed}");
    }
    seen.extend(doubt.map(|it| variant(&it)));
}

#[test]
fn the_headline_the_picture_and_path_agree_on_what_became_of_each_write() {
    let mut seen = BTreeSet::new();
    for number in 0..runs() {
        let (mut rng, members) = (Rng::stream(number, "fates", 0), [3, 5][number as usize % 2]);
        let mut lab = Lab::new(Scenario::new(members, number));
        lab.run_to_end(&format!(
            "run until leader; put pet cat; snapshot save {BACKUP} --endpoints=leader"
        ));

        for _ in 0..5 {
            for line in troubled_write(&mut rng, members).split(" & ") {
                if line.starts_with("run") {
                    _ = lab.run_to_end(line)
                } else {
                    lab.type_line(FIRST, line)
                }
            }
            for wait in [20, 500, 1800, 3000, 600] {
                lab.run_to_end(&format!("run {wait}ms"));
                let timeline = lab.timeline();
                let begun = recent_acts(timeline).filter_map(|act| begun_at(timeline, act.moment));
                for begun in begun.take(2) {
                    compare(&lab, &follow(timeline, begun), &mut seen);
                }
                if wait == 1800 && rng.chance(500) {
                    lab.run_to_end("heal");
                }
            }
            lab.run_to_end(&visitors_line(&mut rng, &lab));
            for line in ["heal", "duplicate 0%", "restart all", "run 2s"] {
                lab.run_to_end(line);
            }
        }
    }

    for speaker in ["path", "headline", "picture"] {
        for verdict in ["UnderWay", "Open", "Doomed", "Committed", "Lost", "Doubt"] {
            assert!(
                seen.contains(&format!("{speaker} {verdict}")),
                "no {speaker} {verdict}: {seen:?}"
            );
        }
    }
    assert!(seen.contains("Repeated") && seen.contains("OtherHistory"), "{seen:?}");
}
