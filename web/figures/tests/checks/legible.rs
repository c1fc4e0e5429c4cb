//! Nothing in a scene covers anything else, and its labels fit and differ.

use super::text;
use engine::sim::timeline::Timeline;
use figures::{
    scene::{Element, ElementKind, Inner, Layer, Rect, Ring, Scene, Shape, StorePart, TYPE_SIZE},
    text::measure,
};
use std::collections::{BTreeMap, BTreeSet};

/// Returns a sentence for each identity that isn't unique, and for what overlaps or leaves the scene.
pub fn faults(scene: &Scene) -> Vec<String> {
    let whole = Rect { left: 0, top: 0, right: scene.width, bottom: scene.height };
    let mut faults = Vec::new();
    let mut ids = BTreeSet::new();
    for element in scene.elements.iter().filter(|element| !ids.insert(&element.id)) {
        faults.push(format!("{} is there twice", element.id));
    }
    let rests =
        |element: &&Element| element.flight().is_none() && element.id.kind.layer() != Layer::Losses;
    let resting: Vec<&Element> = scene.elements.iter().filter(rests).collect();
    let places: Vec<Vec<Rect>> = resting.iter().map(|it| it.text_places().collect()).collect();
    for (at, element) in resting.iter().enumerate() {
        let layer = element.id.kind.layer();
        let own = &places[at];
        if own.iter().chain([&element.rect]).any(|rect| whole.union(*rect) != whole) {
            faults.push(format!("{} leaves the scene", element.id));
        }
        for (other, texts) in resting[..at].iter().zip(&places) {
            let are_siblings =
                matches!(layer, Layer::Frames | Layer::Elements) && other.id.kind.layer() == layer;
            let texts_meet = || own.iter().any(|one| texts.iter().any(|it| it.intersects(*one)));
            if are_siblings && other.rect.intersects(element.rect) || texts_meet() {
                faults.push(format!("{} overlaps {}", element.id, other.id));
            }
        }
    }
    faults
}

/// Returns a sentence for each pair of cards, circles, notes and tags that overlap.
pub fn covered(scene: &Scene) -> Vec<String> {
    let is_box = |it: &&Element| {
        it.id.kind.is_tally()
            || matches!(it.id.kind, ElementKind::Request(_)) && it.shape.has_size()
            || matches!(
                it.id.kind,
                ElementKind::Member
                    | ElementKind::Verdict(_)
                    | ElementKind::Ring(Ring::Card | Ring::Client(_) | Ring::Dropped)
                    | ElementKind::Store(StorePart::Card)
                    | ElementKind::Inner(Inner::Watcher(_) | Inner::Lease(_))
            )
    };
    let boxes = Vec::from_iter(scene.elements.iter().filter(is_box));
    let pairs = boxes
        .iter()
        .enumerate()
        .flat_map(|(at, one)| boxes[..at].iter().map(move |other| (one, other)));
    let is_own_card = |card: &Element, circle: &Element| {
        card.id.kind == ElementKind::Ring(Ring::Card)
            && circle.id.kind == ElementKind::Member
            && card.id.member == circle.id.member
    };
    let pairs =
        pairs.filter(|(one, other)| one.rect.intersects(other.rect) && !is_own_card(other, one));
    pairs.map(|(one, other)| format!("{} covers {}", one.id, other.id)).collect()
}

/// Returns a sentence for each label that a message covers anywhere on its way.
pub fn labels_below_messages(scene: &Scene) -> Vec<String> {
    let is_message = |it: &&Element| matches!(it.id.kind, ElementKind::Ring(Ring::Packet(_)));
    let (messages, resting): (Vec<_>, Vec<_>) = scene.elements.iter().partition(is_message);
    let mut found = Vec::new();
    for message in messages {
        let (width, height) = message.rect.size();
        let way = message.flight().into_iter().flat_map(|flight| {
            (0..=100).map(|percent| flight.at(f64::from(percent) / 100.0).round())
        });
        let places = Vec::from_iter(
            way.map(|it| Rect::around(it.x, it.y, width, height)).chain([message.rect]),
        );
        let is_covered = |it: &&&Element| {
            it.text_places().any(|text| places.iter().any(|it| it.intersects(text)))
        };
        found.extend(
            resting.iter().filter(is_covered).map(|it| format!("{} covers {}", message.id, it.id)),
        );
    }
    found
}

/// Returns a sentence for each label that is small, leaves its box or is ambiguous, and for each
/// fold that isn't counted.
pub fn flaws(timeline: &Timeline, scene: &Scene) -> Vec<String> {
    let mut flaws = Vec::new();
    let mut keys_by_label = BTreeMap::new();
    let mut values_by_label = BTreeMap::new();
    for element in &scene.elements {
        let mut check = |is_sound: bool, flaw: &str| {
            flaws.extend((!is_sound).then(|| {
                format!("{} {flaw}: {} in {:?}", element.id, text(element), element.rect.size())
            }))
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
    // the rows count once for all members
    let is_counted_elsewhere =
        |it: &Element| it.id.kind == ElementKind::MoreKeys && it.id.member != key.id.member;
    if scene.elements.iter().any(is_counted_elsewhere) {
        return true;
    }
    let number = measure::count(folded as i64);
    folded == 0 || notes.any(|note| text(note).contains(&number[1..]))
}
