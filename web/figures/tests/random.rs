//! At random moments of runs with faults, each picture agrees with the engine, and no text covers another.

use crate::{
    checks::{commands::random_fault_or_line, legible, ring, truth},
    run::Run,
};
use engine::{
    base::Rng,
    lab::lesson::{Figure, View},
    sim::{Scenario, timeline::Timeline},
};
use figures::{
    Picture,
    options::{Choice, Options},
    scene::{Point, Theme},
    text::{Groups, Words},
};
use std::collections::BTreeSet;

/// A laptop, a large screen, beside a lesson, a tablet, a slide, a lesson's figure, and a phone.
const ROOMS: [(i32, i32); 8] = [
    (994, 558),
    (1042, 736),
    (812, 556),
    (636, 604),
    (564, 414),
    (814, 370),
    (780, 440),
    (374, 500),
];
/// The ring also stands above the terminal, beside a second run, and in a small frame.
const SMALL_ROOMS: [(i32, i32); 4] = [(545, 450), (994, 280), (497, 440), (380, 290)];

/// Checks a view, and that the runs have drawn each of these kinds of elements.
fn check(
    view: View,
    rooms: &[(i32, i32)],
    kinds: &str,
    flaws: impl Fn(Words, &Timeline, &Picture) -> Vec<String>,
) {
    let (mut found, mut seen) = (BTreeSet::new(), BTreeSet::new());
    let chinese: Words = Box::leak(Box::new(Groups::parse(Groups::ZH)));
    let figure = Figure { view, ..Figure::default() };
    for seed in 0..sweep::size(9, 36) {
        let (mut rng, members) = (Rng::stream(seed, "figures", 0), 1 + seed % 9);
        let usual = Scenario::new(members, seed);
        let tiny = Scenario {
            segment_bytes: 1024,
            snapshot_count: 30,
            catch_up_entries: 2,
            ..usual.clone()
        };
        let mut run = Run::new(if seed % 2 == 0 { tiny } else { usual });

        for _ in 0..28 {
            run.play(&random_fault_or_line(&mut rng, members));
            for most_ms in [80, 900] {
                run.play(&format!("run {}ms", 1 + rng.below(most_ms)));
                let words = if rng.below(2) == 0 { &Groups::EN } else { chinese };
                let room = rooms[rng.below(rooms.len() as u64) as usize];
                let options = Options {
                    prompt: (room.0 > 600).then_some(Point { x: -24, y: room.1 / 2 }),
                    choice: Choice {
                        at: (rng.below(5) == 0).then(|| 1 + rng.below(30) as i64),
                        ..Choice::default()
                    },
                    unfolded: (rng.below(5) == 0).then(|| 2 + rng.below(10) as i64),
                    ..Options::new(words, Theme::estimated())
                };

                let picture = run.draw(&figure, room, &options);
                let place = format!("seed {seed}, moment {}, {room:?}", run.timeline.cursor());
                found.extend(
                    flaws(words, &run.timeline, &picture)
                        .first()
                        .map(|it| format!("{it} ({place})")),
                );
                seen.extend(picture.scene.elements.iter().map(|it| it.id.to_string()));
            }
        }
    }

    assert!(found.is_empty(), "{}: {:#?}", found.len(), Vec::from_iter(found.iter().take(60)));
    for kind in kinds.split(' ') {
        assert!(seen.iter().any(|id| id.contains(kind)), "no run drew a {kind}");
    }
}

fn flaws(_: Words, timeline: &Timeline, Picture { rows, scene, .. }: &Picture) -> Vec<String> {
    [legible::faults(scene), truth::lies(timeline, rows, scene), legible::flaws(timeline, scene)]
        .concat()
}

#[test]
fn the_rows_are_whole_and_true() {
    let kinds = "Entry Entries Missing Change Changes Compacted Tally Yes Flag Lost Cut Verdict Watcher Clock";
    check(View::Rows, &ROOMS, kinds, flaws);
}

#[test]
fn the_ring_is_whole_and_true() {
    let kinds =
        "Entry Drum Change Revision Tally Yes Packet Lost Tear Verdict Watcher Lease Client";
    check(View::Ring, &[&ROOMS[..], &SMALL_ROOMS].concat(), kinds, ring::flaws);
}

#[test]
fn a_store_alone_is_whole_and_true() {
    // it shows the keys that a lesson is about, and doesn't count the others
    check(View::Store, &ROOMS, "Generation Change Changes Compacted", |_, timeline, picture| {
        [legible::faults(&picture.scene), truth::lies(timeline, &picture.rows, &picture.scene)]
            .concat()
    });
}
