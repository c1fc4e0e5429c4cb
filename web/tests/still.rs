//! A picture is laid out once for each action, and never folds what a step is about.

use crate::support::{
    random_run::{at_moments_of_run, runs},
    tab::Tab,
};
use account::steps::{Rank, StepKind, Zoom};
use figures::scene::{Axis, ElementKind, Id, Rect, Ring, Scene};
use model::state::{
    msg::Msg,
    ui::{Room, level::Level},
};
use std::collections::BTreeMap;

/// Returns where the members and their cards are.
fn seats(scene: &Scene) -> BTreeMap<Id, Rect> {
    let seats = scene
        .elements
        .iter()
        .filter(|it| matches!(it.id.kind, ElementKind::Member | ElementKind::Ring(Ring::Card)));
    seats.map(|it| (it.id.clone(), it.rect)).collect()
}

/// Returns where each index has its column.
fn columns(scene: &Scene) -> BTreeMap<Id, i32> {
    let numbers = scene.elements.iter().filter(|it| {
        it.id.member.is_none() && matches!(it.id.kind, ElementKind::Number(Axis::Index, _))
    });
    numbers.map(|it| (it.id.clone(), it.rect.center_x())).collect()
}

fn open(level: Level) -> Tab {
    let mut tab = Tab::playing("put pet cat");
    tab.send(Msg::Resize(Room::new(1020, 560)));
    tab.send(Msg::ResizeStage(Room::new(994, 558)));
    tab.send(Msg::Show(level));
    tab
}

#[test]
fn after_the_first_step_of_an_action_no_row_moves_and_no_subject_is_folded() {
    let mut wrong = Vec::new();
    let mut checked = 0;
    for number in 0..runs() {
        let mut recording = None;
        at_moments_of_run(number, |lab| recording = Some(lab.timeline().clone()));
        let mut tab = open(Level::Rows);
        tab.state.stage.lab.put(recording.expect("a moment"));

        let mut first = BTreeMap::new();
        for step in Vec::from_iter(
            tab.state
                .stage
                .lab
                .steps()
                .all()
                .iter()
                .filter(|it| it.is_told(Zoom::Cluster))
                .cloned(),
        ) {
            tab.state.stage.lab.go_to_step((step.moment, step.at));
            let picture = tab.picture();
            let mut fault = |what| {
                wrong.push(format!(
                    "run {number}, moment {}: {what} at {:?}",
                    step.moment, step.kind
                ))
            };
            let seats = seats(&picture.scene);
            // a member that joins or leaves needs its room
            if step.rank != Rank::Action && seats.len() == first.len() && seats != first {
                fault("a row moves");
            }
            first = seats;

            let subjects = [
                (&picture.rows.indexes, step.kind.index().map(|it| it as i64)),
                (&picture.rows.revisions, step.kind.revision()),
            ];
            for (columns, subject) in subjects {
                if subject
                    .is_some_and(|subject| columns.iter().any(|it| it.is_fold() && it.has(subject)))
                {
                    fault("its subject is folded");
                }
            }
            checked += 1;
        }
    }
    assert!(wrong.is_empty() && checked > 2000, "{checked} steps:\n{}", wrong.join("\n"));
}

#[test]
fn seats_and_columns_stay_while_the_steps_are_still_to_happen() {
    let puts = ["put pet dog"; 6];
    let faults = [
        "get pet --endpoints=n1",
        "isolate n3",
        "put pet owl --endpoints=n1",
        "heal",
        "crash leader",
        "del pet",
        "restart all",
    ];
    for level in [Level::Rows, Level::Cluster] {
        let mut tab = open(level);
        for line in puts.into_iter().chain(faults) {
            tab.type_line(line);
            let first = tab.picture().scene;
            while tab.state.stage.lab.has_next_step() {
                tab.send(Msg::Forward);
                let scene = tab.picture().scene;
                assert_eq!(seats(&scene), seats(&first), "{line} in {level:?}");
                let now = columns(&scene);
                assert!(
                    columns(&first).iter().all(|(id, x)| now.get(id) == Some(x)),
                    "{line}: {now:?}"
                );
            }
            tab.script("run 300ms");
        }
    }
}

#[test]
fn rows_keep_their_order_while_a_log_is_repaired() {
    let order = |tab: &Tab| {
        let mut seats = Vec::from_iter(seats(&tab.picture().scene));
        seats.sort_by_key(|(_, rect)| rect.top);
        Vec::from_iter(seats.into_iter().filter_map(|(id, _)| Some(id.member?.0)))
    };
    let mut tab = open(Level::Rows);
    tab.script("partition n1 n3 | n2 n4 n5; put pet fox --endpoints=n3");
    tab.type_line("heal");
    tab.wait(15_000.0);
    assert!(
        tab.state
            .stage
            .lab
            .nearby_steps()
            .of_action()
            .iter()
            .any(|it| matches!(it.kind, StepKind::Dropped { .. }))
    );
    assert_eq!(order(&tab), [1, 3, 2, 4, 5]);

    tab.type_line("get pet");
    assert_eq!(order(&tab), [1, 2, 3, 4, 5]);
}
