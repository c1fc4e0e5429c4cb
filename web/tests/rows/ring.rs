//! The ring as a scene: it agrees with the engine, and a read is one blue element there too.

use super::{after, count, shows};
use engine::sim::{Peer, timeline::Timeline};
use model::{
    present::cluster::frame,
    scene::{Clock, Element, ElementKind, Hue, Pace, Pose, Ring, Scene, Shape, Style, Transition},
    state::ui::Room,
    text::Words,
};
use std::collections::BTreeSet;
use web::views::pictures::ring::{drawing::Drawing, layout::Layout};

fn ring(timeline: &Timeline, layout: &mut Layout) -> Scene {
    let frame = frame(timeline);
    let room = Room::new(780, 600);
    if !layout.is_for(room, &frame.seats(), 1) {
        *layout = Layout::new(room, &frame.seats(), 1);
    }
    Drawing::new(Words::EN, &frame, layout).scene()
}

/// Returns a sentence for each element that is there twice, or that the engine contradicts.
pub(super) fn lies(timeline: &Timeline, layout: &mut Layout) -> Vec<String> {
    let scene = ring(timeline, layout);
    let mut ids = BTreeSet::new();
    let wrong = scene
        .elements
        .iter()
        .filter(|it| !ids.insert(&it.id) || is_true(timeline, layout, it) == Some(false));
    wrong.map(|element| format!("{} is wrong on the ring", element.id)).collect()
}

fn is_true(timeline: &Timeline, layout: &Layout, element: &Element) -> Option<bool> {
    let world = timeline.world();
    if let ElementKind::Message(id) = element.id.kind {
        let packet = world.packets().find(|it| {
            it.id == id && matches!([it.from, it.to], [Peer::Member(_), Peer::Member(_)])
        })?;
        let end = element.flight()?.way.at(1.0);
        let arrives =
            end.distance(layout.place(packet.to)?) < end.distance(layout.place(packet.from)?);
        return Some(arrives != world.network().is_cut(packet.from, packet.to));
    }
    let server = world.machine(element.id.member?)?.server.as_ref()?;
    let log = &server.raft().raft.raft_log;
    if let ElementKind::Entry { index, term } = element.id.kind {
        return Some(
            log.term_or_zero(index) == term
                && (element.style != Style::Solid || index <= log.committed),
        );
    }
    (element.id.kind == ElementKind::Revision)
        .then(|| element.captions[0].text.ends_with(&format!(" {}", server.store().revision())))
}

#[test]
fn a_read_in_the_minority_shows_its_flag_its_tally_and_its_lost_heartbeats() {
    let lines = "put pet cat; run 300ms; partition n1 n2 | n3 n4 n5; request c1 get pet --endpoints=n1; run 150ms";
    let scene = ring(after(5, lines).timeline(), &mut Layout::default());
    shows(&scene, None, &["get pet", "waiting", "read index 13?"]);
    shows(&scene, Some(1), &["still leader?", "needs 1 more"]);
    let cards = scene
        .elements
        .iter()
        .filter(|it| matches!(it.id.kind, ElementKind::Request(_) | ElementKind::Flag));
    let is_covered = |cross: &Element| cards.clone().any(|card| card.rect.intersects(cross.rect));
    assert_eq!(
        count(&scene, |it| it.hue == Hue::You && it.shape == Shape::Lost && is_covered(it)),
        0
    );
    assert_eq!(
        count(&scene, |it| it.hue == Hue::You
            && matches!(it.id.kind, ElementKind::Ring(Ring::Loss(..)))),
        3
    );
    assert_eq!(
        count(&scene, |it| it.hue == Hue::You
            && matches!(it.id.kind, ElementKind::Ring(Ring::Wire(..)))),
        1
    );
}

#[test]
fn between_two_scenes_a_message_follows_the_engines_time() {
    let mut lab = after(3, "request c1 put pet cat --endpoints=n1; run 1ms");
    let layout = &mut Layout::default();
    let transition = Transition::at_rest(&ring(lab.timeline(), layout));
    lab.run_to_end("run 4ms");
    let clock = Clock { real_ms: 0.0, virtual_us: Some(lab.timeline().now().us() as f64) };
    let request = transition
        .actors
        .iter()
        .find(|it| it.element.hue == Hue::You && it.element.flight().is_some())
        .expect("a request");
    let later =
        ring(lab.timeline(), layout).find(&request.element.id).expect("still on its way").rect;
    assert_ne!(later, request.element.rect);
    let pose = request.pose(clock);
    assert_eq!(Pose { x: pose.x.round(), y: pose.y.round(), ..pose }, Pose::of(later));

    // twenty times slower, it was sent a hundred real milliseconds ago
    let keyframes = request.keyframes(clock, 0.05).expect("it flies");
    assert_eq!(keyframes.start_ms.round(), -100.0);
    assert_eq!(request.keyframes(Clock::default(), 0.0), None);
}

#[test]
fn every_message_of_a_read_has_a_star() {
    let mut lab = after(3, "request c1 get pet --endpoints=n2");
    let layout = &mut Layout::default();
    let mut seen = BTreeSet::new();
    for _ in 0..100 {
        for element in ring(lab.timeline(), layout).elements {
            // only a star has ten corners
            if matches!(element.shape, Shape::Sign(path) if path.matches('L').count() == 9) {
                seen.insert(format!("{} {:?}", element.hint, element.style));
            }
        }
        lab.forward();
    }
    let all = [
        "MsgHeartbeat Solid",
        "MsgHeartbeatResp Outlined",
        "MsgReadIndex Outlined",
        "MsgReadIndexResp Solid",
    ];
    assert_eq!(Vec::from_iter(seen), all);
}

#[test]
fn while_the_clock_runs_a_put_slides_no_entry() {
    let mut lab = after(3, "put pet cat; run 300ms");
    let layout = &mut Layout::default();
    let before = Transition::at_rest(&ring(lab.timeline(), layout));
    lab.run_to_end("put pet dog; run 300ms");
    let start = Clock::default();
    let transition = before.towards(&ring(lab.timeline(), layout), Pace::Live, start);

    let entries = transition
        .actors
        .iter()
        .filter(|it| matches!(it.element.id.kind, ElementKind::Entry { .. }));
    let shifts = Vec::from_iter(entries.map(|it| it.pose(start).x - it.destination(start).x));
    assert_eq!(shifts, [0.0; 24]);
}

#[test]
fn a_message_keeps_flying_while_the_view_changes() {
    let lab = after(3, "request c1 put pet cat --endpoints=n1; run 1ms");
    let clock = Clock { real_ms: 0.0, virtual_us: Some(lab.timeline().now().us() as f64) };
    let scene = ring(lab.timeline(), &mut Layout::default());
    let unrolling = Transition::default().towards(&scene, Pace::Unroll, clock);

    let message =
        unrolling.actors.iter().find(|it| it.element.flight().is_some()).expect("a request");
    let keyframes = message.keyframes(clock, 0.05).expect("it flies");
    assert_eq!(keyframes.poses.last(), Some(&(1.0, message.destination(clock))));
}
