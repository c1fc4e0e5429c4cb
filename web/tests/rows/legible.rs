//! The pictures can be read: labels fit and differ, what's folded is counted, and frames stand still.

use super::{ROOMS, Viewer, after, count, shows};
use crate::support::words::EN;
use engine::{base::MachineId, sim::timeline::Timeline};
use figures::{
    read::staging::CardId,
    scene::{
        Axis, Element, ElementKind, HandleId, Id, Inner, Rect, Scene, Shape, Style, TYPE_SIZE,
    },
    text::measure,
};
use model::state::lab::Lab;
use std::collections::{BTreeMap, BTreeSet};

const REAL_KEYS: &str = "put /registry/pods/default/nginx Pending; put /config/timeout 30s; \
    put /registry/pods/default/nginx Running; put /registry/deployments/default/nginx 3; \
    del /registry/pods/default/nginx; c2: watch --prefix /registry/pods/ --endpoints=n1; run 1s; \
    put /registry/pods/default/nginx Pending --endpoints=n1; run 30ms";
const TWO_WAITING: &str = "put pet cat; del pet; put pet dog; run 300ms; partition n1 n2 | n3 n4 n5; \
    request c1 put pet fox --endpoints=n1; request c2 get pet --endpoints=n1; run 150ms";

fn text(element: &Element) -> String {
    Vec::from_iter(element.captions.iter().map(|caption| caption.text.as_str())).join(" ")
}

/// Returns a sentence for each label that is small, leaves its box or is ambiguous, and for each
/// fold that isn't counted.
pub fn flaws(timeline: &Timeline, scene: &Scene) -> Vec<String> {
    let mut flaws = Vec::new();
    let mut keys_by_label = BTreeMap::new();
    let mut values_by_label = BTreeMap::new();
    for element in &scene.elements {
        let mut check = |is_sound: bool, flaw: &str| {
            flaws.extend((!is_sound).then(|| format!("{} {flaw}: {}", element.id, text(element))))
        };
        check(element.type_size >= TYPE_SIZE, "is small");
        // a sign has its text beside it, and the middle of an odd width is rounded
        let room = element.rect.expand(1);
        check(
            matches!(element.shape, Shape::Sign(_))
                || element.text_places().all(|it| room.union(it) == room),
            "leaves its box",
        );

        let label = element.captions.first().map(|caption| &caption.text);
        match &element.id.kind {
            ElementKind::Number(..) | ElementKind::Span(..) | ElementKind::Request(_) => {
                check(label.is_some(), "has no label")
            }
            ElementKind::Key(key) => {
                check(label.is_some_and(|it| !it.starts_with('+')), "has no name");
                check(*keys_by_label.entry(label).or_insert(key) == key, "has another key's name");
                check(counts_folded_keys(timeline, scene, element), "hides other keys");
            }
            ElementKind::Value(key) if label.is_some() => {
                check(
                    *values_by_label.entry((key, label)).or_insert(&element.aliases)
                        == &element.aliases,
                    "looks like another value",
                );
            }
            _ => {}
        }
    }
    flaws
}

fn counts_folded_keys(timeline: &Timeline, scene: &Scene, key: &Element) -> bool {
    let machine = key.id.member.and_then(|member| timeline.world().machine(member));
    let Some(server) = machine.and_then(|machine| machine.server.as_ref()) else { return true };
    let own = || scene.elements.iter().filter(|element| element.id.member == key.id.member);
    let drawn = own().filter(
        |it| matches!(&it.id.kind, ElementKind::Key(key) if server.store().key_index(key).is_some()),
    );

    let folded = server.store().tree().len() - drawn.count();
    let mut notes = own().filter(|it| {
        matches!(
            it.id.kind,
            ElementKind::Key(_) | ElementKind::MoreKeys | ElementKind::Inner(Inner::Summary(_))
        )
    });
    let number = measure::count(folded as i64);
    folded == 0 || notes.any(|note| text(note).contains(&number[1..]))
}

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
    // the first watcher or lease opens its card, which takes room from the cards below it
    let makes_room = |id: &Id| {
        use CardId::{Batch, Keys, Leases, Watchers};
        matches!(id.kind, ElementKind::Inner(Inner::Zone(Watchers | Leases | Keys | Batch)))
    };
    let all = |lab: &Lab| {
        let all = viewers.as_flattened().iter().flat_map(|it| frames(&it.look(lab).1));
        Vec::from_iter(all.filter(|(id, _)| !makes_room(id)))
    };
    let inside = |lab: &Lab| viewers.each_ref().map(|[_, opened]| frames(&opened.look(lab).1));
    let mut lab = after(5, "");
    let mut used = after(5, "c6: watch other --endpoints=n2; lease grant 1000; run 200ms");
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
fn columns_fold_several_at_a_time() {
    let mut lab = after(3, &"put a 1; ".repeat(10));
    let mut folds = [BTreeSet::new(), BTreeSet::new()];
    for _ in 0..12 {
        lab.run_to_end("put a 1; run 100ms");
        let (rows, _) = Viewer::default().look(&lab);
        folds[Axis::Index as usize].insert(rows.indexes[0].to);
        folds[Axis::Revision as usize].insert(rows.revisions[0].to);
    }
    assert!(folds.iter().all(|ends| (6..=7).contains(&ends.len())), "{folds:?}");
}

#[test]
fn each_of_two_waiting_requests_has_its_tally() {
    let (_, scene) = Viewer::default().look(&after(5, TWO_WAITING));
    shows(&scene, None, &["put pet fox", "c2: get pet"]);
    assert_eq!(count(&scene, |element| text(element).ends_with(&EN.rows.needs_more(1))), 2);
}

#[test]
fn a_watcher_only_marks_its_keys_at_its_member() {
    let (_, scene) = Viewer::default().look(&after(3, REAL_KEYS));
    let marked = scene.elements.iter().filter(|element| element.style == Style::Watched);
    let pod =
        ElementKind::Generation { key: b"/registry/pods/default/nginx"[..].into(), created: 7 };
    assert_eq!(Vec::from_iter(marked.map(|element| &element.id)), [&pod.of(MachineId(1))]);
}

#[test]
fn a_lease_only_has_a_time_at_the_leader() {
    let (_, scene) = Viewer::default().look(&after(3, "c2: lock job; run 200ms"));
    let clocks = scene
        .elements
        .iter()
        .filter(|it| matches!(it.id.kind, ElementKind::Grip(HandleId::Clock(..))));
    assert_eq!(Vec::from_iter(clocks.map(text)), ["10 s", "", ""]);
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
