//! The way from one scene to the next, in every story.

use super::{ROOMS, Viewer, after, shows};
use crate::{
    checks::{legible::faults, truth::lies},
    support::{tab::lesson, words::EN},
};
use account::cluster::tally::Topic;
use engine::{
    base::MachineId,
    lab::{insight::story::Story, lesson::play},
};
use figures::{
    options::Half,
    read::narration::Remark,
    scene::{Actor, Clock, ElementKind, Hue, Id, Origin, Pace, Pose, Scene, Shape, Transition},
};
use model::{
    state::{
        lab::Lab,
        story::stories::{PreparedStory, StoryId, make},
    },
    text::Words,
};

/// The length of a frame, in milliseconds.
const FRAME_MS: f64 = 16.0;

/// Returns the scene at each step of a story.
fn scenes(lab: &mut Lab, story: &Story, viewer: &Viewer) -> Vec<Scene> {
    let steps = story.steps.iter().map(|step| {
        lab.seek(step.moment);
        let (rows, mut scene) = Viewer { is_guided: true, ..viewer.clone() }.look(lab);
        assert_eq!(faults(&scene), [""; 0], "{}, {:?}", step.title, viewer.room);
        assert_eq!(lies(lab.timeline(), &rows, &scene), [""; 0], "{}", step.title);
        scene.freeze();
        scene
    });
    steps.collect()
}

/// Returns the scene at the end of each step of an example.
fn scenes_of_example(name: &str, viewer: &Viewer) -> Vec<Scene> {
    let example = lesson(name);
    let steps = (0..example.steps.len()).map(|step| {
        let lab = Lab::paused(play::at(&example, step));
        let (rows, mut scene) = viewer.look(&lab);
        assert_eq!(faults(&scene), [""; 0], "{name}.{}, {:?}", step + 1, viewer.room);
        assert_eq!(lies(lab.timeline(), &rows, &scene), [""; 0], "{name}.{}", step + 1);
        scene.freeze();
        scene
    });
    steps.collect()
}

/// The member that the larger side elects in those examples.
const NEW_LEADER: MachineId = MachineId(5);

fn actor<'a>(transition: &'a Transition, id: &Id) -> Option<&'a Actor> {
    transition.actors.iter().find(|actor| actor.element.id == *id)
}

/// Returns the first frame in which something is true of an actor's pose.
fn first_ms(transition: &Transition, actor: &Actor, is_true: impl Fn(Pose) -> bool) -> f64 {
    let frames = (0..).map(|frame| f64::from(frame) * FRAME_MS);
    let mut frames = frames.take_while(|ms| *ms < transition.end_ms());
    frames
        .find(|ms| is_true(actor.pose(Clock { real_ms: *ms, virtual_us: None })))
        .unwrap_or(transition.end_ms())
}

pub fn check_step(name: &str, before: &Scene, next: &Scene) {
    let clock = |real_ms| Clock { real_ms, virtual_us: None };
    let transition = Transition::at_rest(before).towards(next, Pace::Step, clock(0.0));
    let end = transition.end_ms();
    let last = transition.at(end);
    assert_eq!(
        last.actors.iter().map(|it| (*it.element).clone()).collect::<Vec<_>>(),
        next.elements,
        "{name}"
    );
    for actor in transition.actors.iter().filter(|actor| !actor.is_leaving) {
        let Pose { x, y, .. } = Pose::of(actor.element.rect);
        let pose = actor.pose(clock(end));
        assert!(
            (pose.x - x).hypot(pose.y - y) < 1.5 && pose.opacity == 1.0,
            "{name}: {}",
            actor.element.id
        );
        assert_eq!(actor.look(clock(end)), &actor.element);
        check_keyframes(name, actor);
    }
    for copy in transition.actors.iter().filter(|it| before.find(&it.element.id).is_none()) {
        let Origin::Copy(source) = &copy.element.origin else { continue };
        let is_new = |it: &&Actor| before.find(&it.element.id).is_none();
        let Some(source) = actor(&transition, source).filter(is_new) else { continue };
        // an answered request shows up with its answer, and is no cause any more
        if !matches!(source.element.id.kind, ElementKind::Request(_) | ElementKind::Sheet(_)) {
            let leaves = first_ms(&transition, copy, |pose| pose.opacity > 0.0);
            let arrives = first_ms(&transition, source, |pose| pose.opacity > 0.0);
            assert!(
                leaves >= arrives,
                "{name}: {} comes before {}",
                copy.element.id,
                source.element.id
            );
        }
    }
    for followed in transition.actors.iter().filter(|actor| actor.element.hue == Hue::You) {
        let id = &followed.element.id;
        let mut last = before.find(id).map(|element| (element, Pose::of(element.rect)));
        for frame in 0..=(end / FRAME_MS) as u32 + 1 {
            let now = clock(f64::from(frame) * FRAME_MS);
            let (look, pose) = (&**followed.look(now), followed.pose(now));
            let Some((last_look, last)) = last.replace((look, pose)) else { continue };
            // a longer text has another middle
            if pose.opacity == 0.0
                || !look.texts().eq(last_look.texts()) && (pose.y - last.y).abs() < 1.0
            {
                continue;
            }
            let jump = (pose.x - last.x).hypot(pose.y - last.y);
            assert!(jump < 30.0, "{name}: {id} jumps by {jump} in frame {frame}");
        }
    }
}

/// The browser rejects offsets that are out of order, and must get the poses that these tests see.
fn check_keyframes(name: &str, actor: &Actor) {
    let Some(keyframes) = actor.keyframes(Clock::default(), 0.0) else { return };
    let offsets = Vec::from_iter(keyframes.poses.iter().map(|(offset, _)| *offset));
    assert!(offsets.is_sorted() && offsets.starts_with(&[0.0]) && offsets.ends_with(&[1.0]));

    for (offset, played) in keyframes.poses {
        // just before, because the look may change at the very end
        let real_ms = keyframes.start_ms + keyframes.duration_ms * offset - 0.01;
        let pose = actor.pose(Clock { real_ms, virtual_us: None });
        assert!((pose.x - played.x).hypot(pose.y - played.y) < 1.5, "{name}: {}", actor.element.id);
    }
}

fn check_story(lab: &mut Lab, story: &Story, viewer: &Viewer) {
    for (pair, step) in scenes(lab, story, viewer).windows(2).zip(&story.steps[1..]) {
        check_step(&step.title, &pair[0], &pair[1]);
    }
}

#[test]
fn every_story_of_a_member_also_moves_from_cause_to_effect_in_the_rows() {
    let own = after(5, "put pet cat; run 300ms");
    for story_id in StoryId::ALL {
        let PreparedStory { mut lab, story, .. } =
            make(&own, story_id, MachineId(2)).expect("it plays");
        check_story(&mut lab, &story, &Viewer { followed: Some(story.id), ..Viewer::default() });
    }
}

#[test]
fn the_examples_in_the_rows_play_in_every_room_and_both_languages() {
    for name in ["partition", "minority-read"] {
        for room in ROOMS {
            for (words, half) in [(Words::EN, Half::Log), (Words::chinese(), Half::Store)] {
                let viewer = Viewer { words, room, half: Some(half), ..Viewer::default() };
                for pair in scenes_of_example(name, &viewer).windows(2) {
                    check_step(name, &pair[0], &pair[1]);
                }
            }
        }
    }
}

#[test]
fn each_step_of_the_partition_ends_on_the_picture_that_proves_it() {
    let scenes = scenes_of_example("partition", &Viewer::default());
    let (leader, text) = (Some(NEW_LEADER.0), &EN.rows);
    let proofs: [(Option<u64>, &[&str]); 11] = [
        (Some(1), &["cat", "del", "dog"]),
        (None, &[&text.verdict(2, 5, text.sides[0])]),
        (Some(1), &["fox", &text.needs_more(3)]),
        (Some(1), &[text.topic(Topic::OnDisk), &text.needs_more(1)]),
        (leader, &[text.topic(Topic::Votes), text.majority]),
        (leader, &["term 3"]),
        (None, &[text.timed_out, text.will_not_commit]),
        (leader, &["owl", &text.needs_more(3)]),
        (leader, &["owl", text.majority]),
        (Some(2), &["fox", "old"]),
        (Some(2), &["owl"]),
    ];
    assert_eq!(scenes.len(), proofs.len());
    for (scene, (member, texts)) in scenes.iter().zip(proofs) {
        shows(scene, member, texts);
    }
}

#[test]
fn each_step_of_the_minority_read_ends_on_the_picture_that_proves_it() {
    let scenes = scenes_of_example("minority-read", &Viewer::default());
    let (leader, text) = (Some(NEW_LEADER.0), &EN.rows);
    let proofs: [(Option<u64>, &[&str]); 8] = [
        (None, &[&text.read_index_open(15), "get pet"]),
        (Some(1), &[text.topic(Topic::StillLeader), &text.needs_more(1)]),
        (leader, &[text.topic(Topic::Votes), text.majority]),
        (Some(1), &[EN.ring.remark(Remark::NoMajority), "old"]),
        (None, &[text.timed_out]),
        (None, &["dog", text.old_serializable]),
        (leader, &[text.topic(Topic::StillLeader), &text.needs_more(2)]),
        (leader, &[text.topic(Topic::StillLeader), text.majority]),
    ];
    assert_eq!(scenes.len(), 2 + proofs.len());
    for (scene, (member, texts)) in scenes[2..].iter().zip(proofs) {
        shows(scene, member, texts);
    }
}

#[test]
fn a_replaced_entry_falls_only_when_its_replacement_has_landed() {
    let (transition, _) = to_step(11);
    let entry = |term| {
        actor(&transition, &ElementKind::Entry { index: 16, term }.of(MachineId(2)))
            .expect("an entry")
    };
    let place = Pose::of(entry(3).element.rect);
    let lands = first_ms(&transition, entry(3), |pose| pose == place);
    let falls = first_ms(&transition, entry(2), |pose| pose.tilt > 0.0);
    assert!(0.0 < lands && lands <= falls && falls < transition.end_ms(), "{lands} and {falls}");
    assert_eq!(entry(2).element.hue, Hue::Alarm);
}

/// Returns the way to a step of the partition, counted from 1, and the member that ends as the leader.
fn to_step(step: usize) -> (Transition, MachineId) {
    let scenes = scenes_of_example("partition", &Viewer::default());
    let before = Transition::at_rest(&scenes[step - 2]);
    (before.towards(&scenes[step - 1], Pace::Step, Clock::default()), NEW_LEADER)
}

#[test]
fn the_votes_come_first_then_the_count_and_the_crown_and_then_the_winners_entry() {
    let (transition, leader) = to_step(5);
    let find = |kind: ElementKind| actor(&transition, &kind.of(leader)).expect("it's drawn");
    let appears = |kind| first_ms(&transition, find(kind), |pose| pose.opacity > 0.0);
    let vote = find(ElementKind::Yes(Topic::Votes, MachineId(3)));
    let lands = first_ms(&transition, vote, |pose| pose == Pose::of(vote.element.rect));
    let crowned = appears(ElementKind::Crown);
    assert!(lands <= crowned && crowned < appears(ElementKind::Entry { index: 16, term: 3 }));
    let count = |real_ms| {
        let look = find(ElementKind::Tally(Topic::Votes)).look(Clock { real_ms, virtual_us: None });
        look.captions.iter().any(|caption| caption.text == EN.rows.majority)
    };
    assert!(!count(lands - 2.0 * FRAME_MS) && count(crowned));
}

#[test]
fn the_fate_of_one_request_never_stands_below_the_next() {
    let (transition, _) = to_step(8);
    let mut actors = transition.actors.iter();
    let is_fate =
        |it: &&Actor| it.element.captions.iter().any(|it| it.text == EN.rows.will_not_commit);
    let fate = actors.find(is_fate).expect("it leaves with its request");
    let last = fate.pose(Clock { real_ms: transition.end_ms(), virtual_us: None });
    assert_eq!(last, Pose { opacity: 0.0, ..Pose::of(fate.element.rect) });
}

#[test]
fn a_repaired_network_shows_no_lost_messages() {
    let lost =
        |lab: &Lab| super::count(&Viewer::default().look(lab).1, |it| it.shape == Shape::Lost);
    let mut lab =
        after(5, "partition n1 n2 | n3 n4 n5; request c1 get pet --endpoints=n1; run 150ms");
    assert_eq!(lost(&lab), 3);
    lab.run_to_end("heal");
    assert_eq!(lost(&lab), 0);
}

#[test]
fn while_the_clock_runs_nothing_queues_and_an_entry_flies_along_its_column() {
    let mut lab = after(3, "request c1 put pet cat --endpoints=n1");
    let mut copy = None;
    let mut transition = Transition::default();
    let mut heights = Vec::new();
    for _ in 0..60 {
        lab.forward();
        let virtual_us = lab.timeline().now().us() as f64;
        let clock = Clock { real_ms: virtual_us / 50.0, virtual_us: Some(virtual_us) };
        let (_, scene) = Viewer::default().look(&lab);
        transition = transition.towards(&scene, Pace::Live, clock);
        assert!(
            transition.end_ms() <= clock.real_ms + 300.0,
            "{}",
            transition.end_ms() - clock.real_ms
        );
        let column = scene
            .find(&ElementKind::Entry { index: 9, term: 2 }.of(MachineId(1)))
            .map(|it| it.rect.center_x());
        let mut flying = scene.elements.iter().filter(|it| {
            it.flight().is_some() && column.is_some_and(|x| x.abs_diff(it.rect.center_x()) <= 1)
        });
        copy = copy.or_else(|| Some(flying.next()?.id.clone()));
        let actor = copy.as_ref().and_then(|id| actor(&transition, id)).filter(|it| !it.is_leaving);
        heights.extend(actor.map(|actor| actor.pose(clock).y.round() as i32));
    }
    heights.dedup();
    assert!(heights.len() >= 2 && heights.is_sorted(), "{heights:?}");
}
