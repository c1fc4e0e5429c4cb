//! The figures `roles` and `members` agree with the engine, and no label covers another or leaves the picture.

use crate::{
    checks::{commands::random_fault_or_line, legible::faults},
    drawing,
    rows::after,
    support::{
        random_run::{at_moments_of_recovery, at_moments_of_run, runs},
        words::EN,
    },
};
use account::cluster::frame;
use engine::{
    base::{MachineId, NodeId, Rng},
    etcd::raft::{Role, tracker::quorum::VoteResult},
    lab::{lesson::View, script},
    sim::{Peer, World, timeline::Timeline},
};
use figures::{
    layouts::{members, roles},
    omitted::{Diagram, Omitted},
    scene::{Element, ElementKind, Layer, Scene, Shape, Style, Theme},
    widgets::detail_id,
};
use model::{
    state::lab::{Lab, newest},
    text::Words,
};
use std::collections::BTreeSet;

/// A laptop, a tablet, a phone and a slide.
const WIDTHS: [i32; 4] = [780, 600, 358, 1180];

fn draw(diagram: Diagram, words: Words, lab: &Lab, width: i32) -> Scene {
    let (timeline, theme, omitted) = (lab.timeline(), Theme::estimated(), Omitted::default());
    let frame = frame(timeline);
    let height = if diagram == Diagram::Roles {
        roles::height(&theme, frame.members.len(), omitted, width)
    } else {
        members::height(&theme, omitted, width)
    };
    let view = if diagram == Diagram::Roles { View::Roles } else { View::Members };
    drawing::of_timeline(
        timeline,
        &drawing::figure(view, &[]),
        (width, height),
        &drawing::options(words),
    )
    .scene
}

fn part<'a>(scene: &'a Scene, layer: Layer, name: &str, nth: usize) -> Option<&'a Element> {
    scene.find(&detail_id(layer, name, nth).shared())
}

fn text(element: Option<&Element>) -> String {
    Vec::from_iter(element.into_iter().flat_map(Element::texts)).join(" ")
}

fn check_roles(words: Words, world: &World, scene: &Scene, place: &str) {
    let boxes =
        [0, 1, 2, 3].map(|nth| part(scene, Layer::Ground, "role", nth).expect("a box").rect);
    let roles = [Role::Follower, Role::PreCandidate, Role::Candidate, Role::Leader];
    for machine in world.machines() {
        let circle = scene.find(&ElementKind::Member.of(machine.id)).map(|it| it.rect);
        let Some(server) = &machine.server else {
            assert!(circle.is_none_or(|it| !boxes.iter().any(|own| own.intersects(it))), "{place}");
            continue;
        };
        let own = boxes.iter().position(|it| it.contains_rect(circle.expect(place)));
        assert_eq!(own.map(|nth| roles[nth]), Some(server.raft().raft.role), "{place}");

        let term = text(scene.find(&ElementKind::Term.of(machine.id)));
        let wordings = [words.inside.term(server.term()), server.term().to_string()];
        assert!(wordings.contains(&term), "{term:?} at {place}");
    }
}

/// Returns the voter of each circle. Those without a machine are drawn in the order of their IDs.
fn drawn_voters(world: &World, circles: &[&Element], voters: &[NodeId]) -> Vec<NodeId> {
    let mut rest = voters.to_vec();
    let take = |circle: &&Element| {
        let own = rest.iter().position(|id| world.machine_of(*id) == circle.id.member);
        rest.remove(own.unwrap_or(rest.len() - 1))
    };
    circles.iter().map(take).collect()
}

fn subsets(ids: &[NodeId]) -> impl Iterator<Item = Vec<NodeId>> {
    (0..1usize << ids.len())
        .map(|bits| (0..ids.len()).filter(|nth| bits >> nth & 1 == 1).map(|nth| ids[nth]).collect())
}

fn check_members(words: Words, world: &World, scene: &Scene, place: &str) {
    let leader = world.leader().and_then(|id| world.machine(id)?.server.as_ref());
    let applied = leader.map(|it| &it.raft().raft.tracker.config);
    let Some(config) = applied.or(world.later_configuration()).or(world.configuration()) else {
        return;
    };
    let (voters, learners) = (config.voters.ids(), config.learners.ids());

    let is_circle = |it: &&Element| it.classes.starts_with("member ");
    let mut circles = Vec::from_iter(scene.elements.iter().filter(is_circle));
    circles.sort_by_key(|it| it.rect.left);
    assert_eq!(circles.len(), voters.len() + learners.len(), "{place}");
    let (left, right) = circles.split_at(voters.len());
    for (drawn, listed, is_round) in [(left, voters.ids(), true), (right, learners, false)] {
        let machines = BTreeSet::from_iter(listed.iter().filter_map(|id| world.machine_of(*id)));
        assert_eq!(
            BTreeSet::from_iter(drawn.iter().filter_map(|it| it.id.member)),
            machines,
            "{place}"
        );
        assert!(drawn.iter().all(|it| (it.shape == Shape::Round) == is_round), "{place}");
    }

    let is_quorum = |ids: &[NodeId]| {
        let result = config.voters.vote_result(|id| Some(ids.contains(&id)));
        result == VoteResult::Won
    };
    let (drawn, is_joint) = (drawn_voters(world, left, voters.ids()), config.voters.is_joint());
    let majority = (1..=voters.len()).find(|it| is_quorum(&drawn[..*it])).expect(place);
    let spare = voters.len() - majority;
    let expected = [
        if is_joint {
            words.ring.two_majorities(majority)
        } else {
            words.ring.a_majority(majority)
        },
        if spare > 0 { words.ring.to_spare(spare) } else { String::new() },
        if learners.is_empty() { "" } else { words.stage.learner }.into(),
    ];
    let labels = [0, 1, 2].map(|nth| text(part(scene, Layer::Elements, "bracket", nth)));
    assert_eq!(labels, expected, "{place}");

    // without a cut, the voters that run are present
    let is_running = |id: MachineId| {
        world
            .machine(id)
            .is_some_and(|it| it.is_up() && !it.is_paused() && voters.contains(it.member()))
    };
    let is_cut = |one, other| world.network().is_cut(Peer::Member(one), Peer::Member(other));
    let has_cut =
        world.machine_ids().any(|one| world.machine_ids().any(|other| is_cut(one, other)));
    if !has_cut && world.running_clusters().len() <= 1 {
        let running = Vec::from_iter(left.iter().map(|it| it.id.member.is_some_and(is_running)));
        let groups = if is_joint { running.split_at(majority) } else { (&running[..], &[][..]) };
        for group in [groups.0, groups.1] {
            assert!(group.is_sorted_by(|one, next| one >= next), "{place}");
        }

        let is_absent = |id: &&NodeId| drawn.iter().zip(&running).any(|it| it == (id, &false));
        let quorums = subsets(&drawn).filter(|ids| is_quorum(ids));
        let missing = quorums.map(|ids| ids.iter().filter(is_absent).count()).min().expect(place);
        let expected = if missing > 0 { words.ring.missing(missing) } else { String::new() };
        assert_eq!(text(part(scene, Layer::Elements, "missing", 0)), expected, "{place}");
    }
}

fn check(lab: &Lab, rng: &mut Rng, run: u64) {
    let words = if rng.below(2) == 0 { Words::EN } else { Words::chinese() };
    let (world, width) = (lab.timeline().world(), WIDTHS[rng.below(4) as usize]);
    let place = format!("run {run}, moment {}, width {width}", lab.timeline().cursor());
    let [roles, members] = [Diagram::Roles, Diagram::Members].map(|it| draw(it, words, lab, width));
    assert_eq!([faults(&roles), faults(&members)], [[""; 0]; 2], "{place}");
    check_roles(words, world, &roles, &place);
    check_members(words, world, &members, &place);
}

#[test]
fn both_are_whole_and_true_in_clusters_of_every_size() {
    for seed in 0..sweep::size(9, 36) {
        let (mut rng, members) = (Rng::stream(seed, "diagrams", 0), 1 + seed % 9);
        let mut lab = Lab::paused(Timeline::new(newest(members, seed)));
        for _ in 0..8 {
            check(&lab, &mut rng, seed);
        }
        lab.run_to_end("run until leader");
        for _ in 0..20 {
            lab.run_to_end(&random_fault_or_line(&mut rng, members));
            for most_ms in [50, 1500] {
                lab.run_to_end(&format!("run {}ms", 1 + rng.below(most_ms)));
                check(&lab, &mut rng, seed);
            }
        }
        for member in 1..=members {
            lab.run_to_end(&format!("crash n{member}"));
            check(&lab, &mut rng, seed);
        }
    }
}

/// These runs also add and remove members, wipe disks and restore backups.
#[test]
fn both_are_whole_and_true_after_any_fault() {
    for number in 0..runs() {
        let mut rng = Rng::stream(number, "diagrams", 0);
        if number % 4 == 0 {
            at_moments_of_recovery(number, |lab| check(lab, &mut rng, number));
        } else {
            at_moments_of_run(number, |lab| check(lab, &mut rng, number));
        }
    }
}

/// Returns the lit arrows of the next seconds, in their order.
fn lit_arrows(lab: &mut Lab, seconds: u64) -> Vec<usize> {
    let mut lit = Vec::new();
    for _ in 0..seconds * 200 {
        let scene = draw(Diagram::Roles, Words::EN, lab, WIDTHS[0]);
        lit.extend((0..7).filter(|nth| part(&scene, Layer::Ways, "arrow", *nth).is_some()));
        lab.run_to_end("run 5ms");
    }
    lit.dedup();
    lit
}

#[test]
fn the_arrow_that_was_just_taken_is_lit() {
    let [timer, could_win, votes, leader_steps_down] = [0, 1, 2, 6];
    assert_eq!(lit_arrows(&mut after(3, "crash n1"), 3), [timer, could_win, votes]);
    assert_eq!(lit_arrows(&mut after(3, "crash n2; crash n3"), 5), [leader_steps_down, timer]);
    assert_eq!(lit_arrows(&mut after(3, "isolate n2"), 5), [timer]);
    // a restart takes no arrow
    assert_eq!(lit_arrows(&mut after(3, "crash n1; run 3s; restart n1"), 1), [0; 0]);
}

#[test]
fn only_the_side_without_a_majority_is_cut_off() {
    let lab = after(5, "partition n1 n2 | n3 n4 n5; run 100ms");
    for diagram in [Diagram::Roles, Diagram::Members] {
        let scene = draw(diagram, Words::EN, &lab, WIDTHS[0]);
        let marks = scene.elements.iter().filter(|it| it.classes == "mark");
        let marked = BTreeSet::from_iter(marks.filter_map(|it| it.id.member));
        assert_eq!(marked, [1, 2].map(MachineId).into());
    }

    let lab = after(4, "partition n1 n2 | n3 n4");
    let scene = draw(Diagram::Members, Words::EN, &lab, WIDTHS[0]);
    assert_eq!(text(part(&scene, Layer::Elements, "missing", 0)), "1 missing");
}

/// Returns each member's name, the note above it and its write, from the left.
fn columns(lab: &Lab) -> Vec<String> {
    let scene = draw(Diagram::Members, Words::EN, lab, WIDTHS[0]);
    let circles = scene.elements.iter().filter(|it| it.id.kind == ElementKind::Member);
    let column = |circle: &Element| {
        let own = scene.elements.iter().filter(|it| it.id.member == circle.id.member);
        let texts =
            own.filter(|it| it.style != Style::Hollow || *it == circle).flat_map(Element::texts);
        Vec::from_iter(texts).join(" ")
    };
    circles.map(column).collect()
}

#[test]
fn a_replaced_member_leaves_and_its_successor_gets_the_newest_write() {
    let mut lab =
        after(3, "run 6s; put pet cat; run 200ms; crash n2; put pet dog --endpoints=n1; run 200ms");
    assert_eq!(columns(&lab), ["n1 dog", "n3 dog", "n2 cat"]);

    let mut run = |lines: &str| {
        lab.run_to_end(&script::with_ids(lab.timeline().world(), lines));
        columns(&lab)
    };
    assert_eq!(run("member remove <n2> --endpoints=n1; run 6s"), ["n1 dog", "n3 dog"]);
    let add = "member add n4 --learner --peer-urls=http://127.0.0.1:23804 --endpoints=n1; run 1s";
    assert_eq!(run(add), ["n1 dog", "n3 dog", &format!("n4 {}", EN.stage.awaited)]);
    assert_eq!(run("start n4; run 2s; crash n3"), ["n1 dog", "n3 dog", "n4 dog"]);
    let promote = "restart n3; run 6s; member promote <n4> --endpoints=n1; run 1s; crash n3";
    assert_eq!(run(promote), ["n1 dog", "n4 dog", "n3 dog"]);
}

#[test]
fn a_joint_configuration_needs_a_majority_of_each_half() {
    // The new voters are n1 and n5, so three of the five aren't enough without n5.
    let change = "propose-conf-change n1 r2 r3 r4 --transition=explicit";
    let mut lab = after(5, &format!("run 6s; {change}; run 1s"));
    let labels = |lab: &Lab| {
        let scene = draw(Diagram::Members, Words::EN, lab, WIDTHS[0]);
        ["bracket", "missing"].map(|name| text(part(&scene, Layer::Elements, name, 0)))
    };
    assert_eq!(columns(&lab), ["n1", "n2", "n5", "n3", "n4"]);
    assert_eq!(labels(&lab), [EN.ring.two_majorities(3), String::new()]);

    lab.run_to_end("crash n5; run 100ms");
    assert_eq!(labels(&lab), [EN.ring.two_majorities(3), EN.ring.missing(1)]);
}
