//! At random moments and in every size, the ring agrees with the engine, and nothing covers a card or a label.

use super::{LAPTOP, picture};
use crate::{
    checks::ring::flaws,
    support::random_run::{at_moments_of_run, runs},
};
use engine::{
    base::{MachineId, Rng},
    sim::timeline::Timeline,
};
use figures::{Picture, scene::ElementKind};
use model::{
    state::lab::{Lab, newest},
    text::Words,
};
use std::collections::BTreeSet;

/// A laptop, a slide, beside a lesson, a tablet, above the terminal, a comparison, a phone, and a small frame.
const ROOMS: [(i32, i32); 8] =
    [LAPTOP, (545, 450), (812, 556), (636, 604), (994, 280), (497, 440), (374, 500), (380, 290)];

#[test]
fn the_leader_has_its_store_and_its_tally_in_every_seat() {
    for members in 1..=9 {
        let mut lab = Lab::paused(Timeline::new(newest(members, 7)));
        lab.run_to_end("run until leader; run 1s");
        for leader in (1..=members).map(MachineId) {
            let id = lab.timeline().world().member_at(leader);
            lab.run_to_end(&format!(
                "move-leader {id:x}; run 500ms; put pet cat --endpoints={leader}"
            ));
            assert_eq!(lab.timeline().world().leader(), Some(leader));

            for room in ROOMS {
                let picture = picture(Words::EN, lab.timeline(), room);
                let place = format!("{leader} of {members} in {room:?}");
                assert_eq!(
                    flaws(Words::EN.pictures(), lab.timeline(), &picture),
                    [""; 0],
                    "{place}"
                );
                let own =
                    || picture.scene.elements.iter().filter(|it| it.id.member == Some(leader));
                assert!(own().any(|it| it.id.kind.is_tally()), "{place}");
                assert!(
                    own().any(|it| matches!(it.id.kind, ElementKind::Generation { .. })),
                    "{place}"
                );
            }
        }
    }
}

/// These runs also add and remove members, wipe disks and restore backups.
#[test]
fn every_member_has_its_circle_after_any_fault() {
    for number in 0..runs() {
        let mut rng = Rng::stream(number, "ring", 0);
        at_moments_of_run(number, |lab| {
            if !rng.chance(100) {
                return;
            }
            let room = if rng.chance(200) { (0, 0) } else { ROOMS[rng.below(8) as usize] };
            let Picture { scene, .. } = picture(Words::EN, lab.timeline(), room);
            let ids = BTreeSet::from_iter(scene.elements.iter().map(|element| &element.id));
            assert_eq!(ids.len(), scene.elements.len(), "run {number}");
            for machine in lab.timeline().world().machines().filter(|it| it.is_up()) {
                assert!(ids.contains(&ElementKind::Member.of(machine.id)), "run {number}");
            }
        });
    }
}
