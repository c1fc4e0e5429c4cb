//! The pictures can be read: labels fit and differ, what's folded is counted, and frames stand still.

use super::{ROOMS, Viewer, after, count, shows};
use crate::{checks::text, support::words::EN};
use engine::base::MachineId;
use figures::scene::{Element, ElementKind, HandleId, Id, Inner, Rect, Scene, StorePart};
use model::state::lab::Lab;

const REAL_KEYS: &str = "put /registry/pods/default/nginx Pending; put /config/timeout 30s; \
    put /registry/pods/default/nginx Running; put /registry/deployments/default/nginx 3; \
    del /registry/pods/default/nginx; c2: watch --prefix /registry/pods/ --endpoints=n1; run 1s; \
    put /registry/pods/default/nginx Pending --endpoints=n1; run 30ms";
const TWO_WAITING: &str = "put pet cat; del pet; put pet dog; run 300ms; partition n1 n2 | n3 n4 n5; \
    request c1 put pet fox --endpoints=n1; request c2 get pet --endpoints=n1; run 150ms";

fn frames(scene: &Scene) -> Vec<(Id, Rect)> {
    let is_frame = |it: &&Element| {
        matches!(
            it.id.kind,
            ElementKind::Sheet(_)
                | ElementKind::Divider
                | ElementKind::Member
                | ElementKind::Inner(Inner::Zone(_) | Inner::Disk)
        )
    };
    scene.elements.iter().filter(is_frame).map(|it| (it.id.clone(), it.rect)).collect()
}

#[test]
fn traffic_resizes_no_frame() {
    let viewers = ROOMS.map(|room| {
        [None, Some(MachineId(2))].map(|open| Viewer { room, open, ..Viewer::default() })
    });
    let all = |lab: &Lab| viewers.each_ref().map(|[closed, _]| frames(&closed.look(lab).1));
    let inside = |lab: &Lab| {
        viewers.each_ref().map(|[_, opened]| {
            // the leader stands above the newest entry
            let mut all = frames(&opened.look(lab).1);
            all.retain(|(id, _)| id.member.is_none_or(|it| Some(it) == opened.open));
            all
        })
    };
    let mut lab = after(5, "");
    // inside a member, the first keys, the first watcher and the first lease take room
    let mut used = after(
        5,
        "put a 1; put b 1; put c 1; c6: watch other --endpoints=n2; lease grant 1000; run 200ms",
    );
    let (empty, opened) = (all(&lab), inside(&used));

    for line in [
        "request c2 put /registry/pods/default/nginx Pending",
        "c3: watch --prefix /",
        "c4: register /services/api 10.0.0.1:80",
        "request c5 load 200/s mix --keys=50 --for=200ms",
    ] {
        assert!(lab.run_to_end(line).ok && used.run_to_end(line).ok, "{line}");
        for _ in 0..5 {
            lab.run_to_end("run 25ms");
            assert_eq!(all(&lab), empty, "{line}");
            used.run_to_end("run 25ms");
            assert_eq!(inside(&used), opened, "{line}");
        }
    }
}

#[test]
fn each_of_two_waiting_requests_has_its_tally() {
    let (_, scene) = Viewer::default().look(&after(5, TWO_WAITING));
    shows(&scene, None, &["put pet fox", "c2: get pet"]);
    assert_eq!(count(&scene, |element| text(element).ends_with(&EN.rows.needs_more(1))), 2);
}

#[test]
fn a_watcher_only_has_a_flag_at_its_member() {
    let (_, scene) = Viewer::default().look(&after(3, REAL_KEYS));
    let flags = scene
        .elements
        .iter()
        .filter(|it| matches!(it.id.kind, ElementKind::Store(StorePart::Watcher(_))));
    assert_eq!(Vec::from_iter(flags.map(|it| it.id.member)), [Some(MachineId(1))]);
}

#[test]
fn a_lease_only_has_a_time_at_the_leader() {
    let (_, scene) = Viewer::default().look(&after(3, "c2: lock job; run 200ms"));
    let clocks = scene
        .elements
        .iter()
        .filter(|it| matches!(it.id.kind, ElementKind::Grip(HandleId::Clock(..))));
    assert_eq!(Vec::from_iter(clocks.map(text)), ["lease: 10 s left", "TTL 10 s", "TTL 10 s"]);
}

#[test]
fn three_scenes_are_as_they_were_reviewed() {
    for (name, lines, open) in [
        ("rows", REAL_KEYS, None),
        ("cut", TWO_WAITING, None),
        ("inside", REAL_KEYS, Some(MachineId(1))),
    ] {
        let (_, scene) = Viewer { open, ..Viewer::default() }.look(&after(5, lines));
        let labelled = scene.elements.iter().filter(|element| !element.captions.is_empty());
        let lines = labelled.map(|element| {
            let Rect { left, top, .. } = element.rect;
            format!(
                "{left:4} {top:4} {:4}×{:<3} {:12} {}\n",
                element.rect.width(),
                element.rect.height(),
                element.style.class(),
                text(element)
            )
        });
        insta::assert_snapshot!(name, String::from_iter(lines));
    }
}
