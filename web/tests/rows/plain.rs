//! Equal members look equal, and etcd's own entries take little room.

use super::{ROOMS, Viewer, after, texts};
use figures::{
    options::Choice,
    scene::{ElementKind, Scene},
};
use std::collections::BTreeSet;

/// n2 publishes its name between the two puts.
const RESTART: &str = "put pet cat; crash n2; restart n2; run 2s; put pet dog; run 300ms";

fn entry_heights(scene: &Scene) -> BTreeSet<i32> {
    let entries =
        scene.elements.iter().filter(|it| matches!(it.id.kind, ElementKind::Entry { .. }));
    entries.map(|it| it.rect.height()).collect()
}

#[test]
fn up_to_five_rows_have_one_height() {
    for members in 2..=5 {
        let lab = after(members, "put pet cat --endpoints=n2; run 300ms");
        for room in &ROOMS[..3] {
            let (_, scene) = Viewer { room: *room, ..Viewer::default() }.look(&lab);
            assert_eq!(entry_heights(&scene).len(), 1, "{members} members in {room:?}");
        }
    }
}

#[test]
fn etcds_own_entries_fold_between_two_puts_until_one_is_chosen() {
    let lab = after(3, RESTART);
    let (rows, scene) = Viewer::default().look(&lab);
    let kinds = Vec::from_iter(rows.indexes.iter().map(|column| column.is_internal));
    assert_eq!(kinds, [true, false, true, false]);
    assert!(!texts(&scene, Some(1)).contains(&"publish"));

    let choice = Choice { at: Some(rows.indexes[2].to), ..Choice::default() };
    let (_, scene) = Viewer { choice, ..Viewer::default() }.look(&lab);
    assert!(texts(&scene, Some(1)).contains(&"publish"));
}
