//! The ring: each request shows its effect there, and its messages say what they want.

mod random;
mod store;

use crate::{
    checks::text,
    drawing,
    rows::{after, count, shows, texts},
    support::words::EN,
};
use account::cluster::tally::Topic;
use engine::{base::MachineId, lab::lesson::View, sim::timeline::Timeline};
use figures::{
    Picture,
    options::{Choice, Options},
    read::{intent::Phrase, reply::replies},
    scene::{
        Axis, Clock, Element, ElementKind, Hue, Inner, Pace, Point, Pose, Ring, Scene, Shape,
        Style, Transition,
    },
};
use model::{
    state::{lab, lab::Lab},
    text::Words,
};

const LAPTOP: (i32, i32) = (994, 558);
const N1: MachineId = MachineId(1);

fn picture(words: Words, timeline: &Timeline, room: (i32, i32)) -> Picture {
    picture_of(words, timeline, room, &Choice::default())
}

/// On a narrow stage, your card isn't beside the picture.
fn picture_of(words: Words, timeline: &Timeline, room: (i32, i32), choice: &Choice) -> Picture {
    let prompt = (room.0 > 600).then_some(Point { x: -24, y: room.1 / 2 });
    picture_with(words, timeline, room, prompt, choice)
}

fn picture_with(
    words: Words,
    timeline: &Timeline,
    (width, height): (i32, i32),
    prompt: Option<Point>,
    choice: &Choice,
) -> Picture {
    let options = Options { prompt, choice: choice.clone(), ..drawing::options(words) };
    drawing::of_timeline(timeline, &drawing::figure(View::Ring, &[]), (width, height), &options)
}

pub fn ring(lab: &Lab) -> Scene {
    picture(Words::EN, lab.timeline(), LAPTOP).scene
}

/// Plays so many moments, and returns the words of the messages in the order of their first appearance.
fn words_in_flight(lab: &mut Lab, moments: usize) -> Vec<String> {
    let mut seen = Vec::new();
    for _ in 0..moments {
        for words in ring(lab).elements.iter().filter(|it| it.flight().is_some()).map(text) {
            if !words.is_empty() && !seen.contains(&words) {
                seen.push(words);
            }
        }
        lab.forward();
    }
    seen
}

fn bands(scene: &Scene) -> Vec<(bool, bool)> {
    let all =
        scene.elements.iter().filter(|it| matches!(it.id.kind, ElementKind::Generation { .. }));
    let ends = all.map(|band| {
        let Shape::Capsule { is_start_open, is_end_open } = band.shape else { panic!("{band:?}") };
        (is_start_open, is_end_open)
    });
    ends.collect()
}

#[test]
fn a_put_keeps_its_words_from_your_card_to_every_log() {
    let mut lab = after(3, "request c1 put pet cat --endpoints=n2");
    assert_eq!(
        words_in_flight(&mut lab, 80),
        [
            "put pet cat",
            "cat",
            EN.ring.phrase(Phrase::Stored),
            EN.ring.phrase(Phrase::Committed),
            "OK"
        ]
    );
}

#[test]
fn every_message_of_a_read_says_what_it_wants() {
    let mut lab = after(3, "put pet cat; run 300ms; request c1 get pet --endpoints=n2");
    let [ask, check, yes] =
        [Phrase::AskReadIndex, Phrase::StillLeader, Phrase::Yes].map(|it| EN.ring.phrase(it));
    let words = ["get pet", ask, check, yes, &EN.rows.read_index(9), "cat"];
    assert_eq!(words_in_flight(&mut lab, 80), words);
}

#[test]
fn the_first_election_has_one_candidate_and_no_cards() {
    let mut lab = Lab::new(lab::newest(5, lab::HOME_SEED));
    assert_eq!(
        words_in_flight(&mut lab, 250),
        [Phrase::PreVote, Phrase::Yes, Phrase::Vote, Phrase::Heartbeat]
            .map(|it| EN.ring.phrase(it))
    );
    assert_eq!(count(&ring(&lab), |it| it.id.kind == ElementKind::Ring(Ring::Card)), 0);

    let mut timeline = lab.timeline().clone();
    for moment in 0..timeline.head() {
        timeline.seek(moment);
        let scene = picture(Words::EN, &timeline, LAPTOP).scene;
        assert!(count(&scene, |it| it.id.kind.is_tally()) <= 1, "moment {moment}");
    }
}

#[test]
fn under_a_load_the_store_keeps_its_first_key() {
    let mut lab = after(5, "run until leader; request c2 load 25/s put --keys=2 --for=60s; run 1s");
    for _ in 0..6 {
        lab.run_to_end("run 40ms");
        assert_eq!(picture(Words::EN, lab.timeline(), LAPTOP).rows.keys[0], "load/0".into());
    }

    lab.run_to_end("put pet cat");
    assert_eq!(picture(Words::EN, lab.timeline(), LAPTOP).rows.keys[0], "pet".into());
}

#[test]
fn a_log_whose_entries_are_all_out_of_sight_says_how_far_it_goes() {
    let mut lab = after(5, "request c2 load 100/s put --for=60s; run 1s");
    let mut checked = 0;
    for _ in 0..20 {
        lab.run_to_end("run 7ms");
        let Picture { rows, scene, .. } = picture(Words::EN, lab.timeline(), LAPTOP);
        for row in &rows.rows {
            let (member, log) = (row.member.id, row.log.as_ref().unwrap());
            let own = || scene.elements.iter().filter(|it| it.id.member == Some(member));
            let has_entry = own().any(|it| it.classes.contains("entry"));
            if !has_entry && log.behind <= 1 {
                shows(&scene, Some(member.0), &[&format!("1–{}", log.last)]);
                checked += 1;
            }
        }
    }
    assert!(checked > 0, "no follower was behind");
}

#[test]
fn a_request_names_a_long_key_by_its_first_words() {
    let key = "/registry/deployments/a-very-long-name-of-a-deployment-in-a-cluster";
    let scene = ring(&after(3, &format!("put /a b; put {key} up; get {key}")));

    let titles = scene.elements.iter().flat_map(Element::texts).filter(|it| it.starts_with("get"));
    let titles = Vec::from_iter(titles);
    assert!(matches!(titles[..], [it] if it.starts_with("get a-very")), "{titles:?}");
}

#[test]
fn once_there_is_a_store_no_request_and_no_election_moves_a_circle() {
    let centers = |lab: &Lab| {
        let circles = ring(lab).elements.into_iter().filter(|it| it.id.kind == ElementKind::Member);
        Vec::from_iter(circles.map(|it| it.rect.center()))
    };
    let mut lab = after(5, "put pet dog");
    let before = centers(&lab);
    lab.run_to_end("put pet cat; crash n1; run 5s");
    assert_eq!(centers(&lab), before);
}

#[test]
fn a_delete_ends_the_band_and_a_compaction_trims_it() {
    let mut lab = after(3, "put pet cat; run 300ms");
    assert_eq!(bands(&ring(&lab)), [(false, true)]);
    lab.run_to_end("del pet; run 300ms");
    assert_eq!(bands(&ring(&lab)), [(false, false)]);
    lab.run_to_end("put pet dog; put pet owl; run 300ms");
    assert_eq!(bands(&ring(&lab)), [(false, false), (false, true)]);
    lab.run_to_end("compaction 5; run 300ms");
    assert_eq!(bands(&ring(&lab)), [(true, true)]);
    assert_eq!(count(&ring(&lab), |it| it.id.kind == ElementKind::Compacted), 1);
}

#[test]
fn a_read_of_the_past_marks_its_revision_however_old() {
    let puts: String = (0..20).map(|n| format!("put pet {n}; put other {n}; ")).collect();
    let scene = ring(&after(3, &format!("put pet cat; {puts}get pet --rev=2 --endpoints=n1")));
    shows(&scene, None, &["cat", &EN.rows.at_revision(2)]);
    shows(&scene, Some(1), &[&EN.store.read_at(2)]);
    let version = scene.find(&ElementKind::Change { key: "pet".into(), revision: 2 }.of(N1));
    assert_eq!(version.map(|it| it.hue), Some(Hue::You));
    assert!(scene.find(&ElementKind::Number(Axis::Revision, 2).of(N1)).is_some());
}

#[test]
fn a_watcher_gets_its_event() {
    let mut lab = after(3, "put pet cat; c2: watch pet --endpoints=n2; run 300ms");
    shows(&ring(&lab), Some(2), &["c2", "synced"]);
    lab.run_to_end("request c1 put pet dog --endpoints=n1");
    assert!(words_in_flight(&mut lab, 80).contains(&"dog".into()));
    shows(&ring(&lab), Some(2), &["c2", "got"]);
}

#[test]
fn a_lease_runs_down_at_the_leader() {
    let percent = |lab: &Lab| {
        let scene = ring(lab);
        let width = |is_it: fn(&Inner) -> bool| {
            let bar = scene.elements.iter().find(|it| {
                it.id.member == Some(N1)
                    && matches!(&it.id.kind, ElementKind::Inner(inner) if is_it(inner))
            });
            bar.map(|it| it.rect.width())
        };
        Some(
            100 * width(|it| matches!(it, Inner::Level(_)))?
                / width(|it| matches!(it, Inner::Track(_)))?,
        )
    };
    let mut lab = after(3, "lease grant 10");
    assert_eq!(percent(&lab), Some(100));
    lab.run_to_end("run 5s");
    assert!(matches!(percent(&lab), Some(48..=51)));
    lab.run_to_end("run 6s");
    assert_eq!(percent(&lab), None);
}

#[test]
fn a_read_in_the_minority_shows_its_tally_and_its_lost_heartbeats() {
    let lines = "put pet cat; run 300ms; partition n1 n2 | n3 n4 n5; request c1 get pet --endpoints=n1; run 150ms";
    let scene = ring(&after(5, lines));
    shows(
        &scene,
        None,
        &[&EN.rows.verdict(2, 5, EN.rows.sides[0]), &EN.rows.verdict(3, 5, EN.rows.sides[1])],
    );
    shows(&scene, Some(1), &[EN.rows.topic(Topic::StillLeader), &EN.rows.needs_more(1)]);
    assert_eq!(count(&scene, |it| matches!(it.id.kind, ElementKind::Lost { from: N1, .. })), 3);
}

#[test]
fn all_cards_show_the_same_indexes_and_a_cut_off_one_is_old() {
    let puts = "put a 1 --endpoints=n1; put a 2 --endpoints=n1; run 100ms";
    let scene = ring(&after(3, &format!("put a 0; run 100ms; isolate n3; {puts}")));
    let has = |member, index| {
        scene.find(&ElementKind::Entry { index, term: 2 }.of(MachineId(member))).is_some()
    };
    assert_eq!(
        [1, 2, 3].map(|member| [9, 10, 11].map(|index| has(member, index))),
        [[true; 3], [true; 3], [true, false, false]]
    );
    shows(&scene, Some(3), &[&EN.store.old(N1, 4)]);
    assert!(!texts(&scene, Some(1)).concat().to_lowercase().contains("old"));
}

#[test]
fn an_ok_from_before_a_cut_is_gone_after_it() {
    let lab =
        after(5, "put a 2 --endpoints=n3; run 200ms; isolate n3; run 5s; put a 3 --endpoints=n1");
    assert_eq!(Vec::from_iter(replies(lab.timeline(), 0).iter().map(|it| it.member)), [N1]);
}

#[test]
fn three_sides_have_three_sheets() {
    let scene = ring(&after(9, "partition n1 n5 | n2 n9 | n3 n4 n6 n7 n8"));
    let sheets = scene.elements.iter().filter(|it| matches!(it.id.kind, ElementKind::Sheet(_)));
    let sides = sheets.map(|sheet| {
        (
            sheet.style,
            count(&scene, |it| it.id.kind == ElementKind::Member && sheet.rect.intersects(it.rect)),
        )
    });
    assert_eq!(
        Vec::from_iter(sides),
        [(Style::Stranded, 2), (Style::Stranded, 2), (Style::Network, 5)]
    );
}

#[test]
fn a_timer_drains_and_refills_before_it_fades() {
    let id = ElementKind::Timer.of(MachineId(2));
    let left = |timer: &Element| {
        let Shape::Arc { part, whole } = timer.shape else { panic!("{timer:?}") };
        100 * part / whole
    };
    let mut lab = after(3, "cut n1 -> n2; run 400ms");
    let early = ring(&lab);
    lab.run_to_end("run 400ms");
    let late = ring(&lab);
    assert!(left(late.find(&id).expect("a timer")) < left(early.find(&id).expect("a timer")));

    lab.run_to_end("heal; run 150ms");
    let transition = Transition::at_rest(&late).towards(&ring(&lab), Pace::Live, Clock::default());
    let fading = transition.actors.iter().find(|it| it.element.id == id && it.is_leaving);
    assert_eq!(fading.map(|it| left(&it.element)), Some(100));
}

#[test]
fn between_two_scenes_a_message_follows_the_engines_time() {
    let mut lab = after(3, "request c1 put pet cat --endpoints=n1; run 1ms");
    let transition = Transition::at_rest(&ring(&lab));
    lab.run_to_end("run 4ms");
    let clock = Clock { real_ms: 0.0, virtual_us: Some(lab.timeline().now().us() as f64) };
    let request = transition
        .actors
        .iter()
        .find(|it| it.element.hue == Hue::You && it.element.flight().is_some())
        .expect("a request");
    let later = ring(&lab).find(&request.element.id).expect("still on its way").rect;
    assert_ne!(later, request.element.rect);
    let pose = request.pose(clock);
    assert_eq!(Pose { x: pose.x.round(), y: pose.y.round(), ..pose }, Pose::of(later));

    // twenty times slower, it was sent a hundred real milliseconds ago
    let keyframes = request.keyframes(clock, 0.05).expect("it flies");
    assert_eq!(keyframes.start_ms.round(), -100.0);
    assert_eq!(request.keyframes(Clock::default(), 0.0), None);
}

#[test]
fn while_the_clock_runs_a_load_slides_no_entry() {
    let mut lab = after(3, "request c2 load 25/s put --for=9s; run 1s");
    let before = ring(&lab);
    lab.run_to_end("run 40ms");
    let start = Clock::default();
    let transition = Transition::at_rest(&before).towards(&ring(&lab), Pace::Live, start);

    let entries = transition
        .actors
        .iter()
        .filter(|it| matches!(it.element.id.kind, ElementKind::Entry { .. }));
    let moved = entries
        .filter(|it| before.find(&it.element.id).is_some_and(|old| old.rect != it.element.rect));
    let shifts = Vec::from_iter(moved.map(|it| it.pose(start).x - it.destination(start).x));
    assert!(!shifts.is_empty() && shifts.iter().all(|it| *it == 0.0), "{shifts:?}");
}

#[test]
fn an_index_fades_without_turning_red_when_the_next_entry_comes() {
    let mut lab = after(3, &"put pet cat; run 100ms; ".repeat(3));
    let before = ring(&lab);
    lab.run_to_end("put pet dog; run 100ms");
    let transition =
        Transition::at_rest(&before).towards(&ring(&lab), Pace::Live, Clock::default());

    let leaving = transition.actors.iter().filter(|it| it.is_leaving).map(|it| &it.element);
    let indexes = leaving.filter(|it| matches!(it.id.kind, ElementKind::Number(Axis::Index, _)));
    let hues = Vec::from_iter(indexes.map(|it| it.hue));
    assert!(!hues.is_empty() && !hues.contains(&Hue::Alarm), "{hues:?}");
}

#[test]
fn a_message_keeps_flying_while_the_view_changes() {
    let lab = after(3, "request c1 put pet cat --endpoints=n1; run 1ms");
    let clock = Clock { real_ms: 0.0, virtual_us: Some(lab.timeline().now().us() as f64) };
    let scene = ring(&lab);
    let unrolling = Transition::default().towards(&scene, Pace::Unroll, clock);

    let message =
        unrolling.actors.iter().find(|it| it.element.flight().is_some()).expect("a request");
    let keyframes = message.keyframes(clock, 0.05).expect("it flies");
    assert_eq!(keyframes.poses.last(), Some(&(1.0, message.destination(clock))));
}

#[test]
fn a_deleted_key_is_not_among_the_other_keys() {
    let scene = ring(&after(1, "put a 1; put b 1; del a; put c 1; put d 1; put e 1; run 100ms"));
    shows(&scene, Some(1), &[&EN.store.more_keys(1)]);
}

#[test]
fn a_healthy_follower_never_turns_red_while_another_log_differs() {
    let mut lab = after(
        3,
        "put a 1; isolate n1; request c2 put a 2 --endpoints=n1; run 4s; request c1 put a 3 --endpoints=n2",
    );
    for _ in 0..80 {
        lab.forward();
        let scene = ring(&lab);
        assert!(![2, 3].map(|id| texts(&scene, Some(id)).concat()).concat().contains("old"));
    }
    let said = texts(&ring(&lab), Some(1)).concat();
    assert!(said.contains("term 2"), "{said}");
}

#[test]
fn a_lease_stays_in_sight_while_there_is_no_leader() {
    let scene = ring(&after(3, "lease grant 60; run 100ms; crash n1"));
    assert_eq!(count(&scene, |it| matches!(it.id.kind, ElementKind::Inner(Inner::Lease(_)))), 1);
}

#[test]
fn the_first_put_is_one_object_until_it_reaches_its_member() {
    let mut lab = after(5, "request c1 put pet cat");
    let mut most = 0;
    while picture(Words::EN, lab.timeline(), LAPTOP).rows.request.is_none_or(|it| !it.has_arrived) {
        most = most.max(count(&ring(&lab), |it| it.hue == Hue::You && it.flight().is_some()));
        lab.forward();
    }
    assert_eq!(most, 1);
}

#[test]
fn a_leader_that_steps_down_forgets_its_round_for_a_read() {
    let lines = "put pet cat; run 300ms; partition n1 n2 | n3 n4 n5; \
        request c1 get pet --endpoints=n2; run 150ms";
    let mut lab = after(5, lines);
    let has = |lab: &Lab, word: &str| {
        ring(lab).elements.iter().flat_map(Element::texts).any(|text| text.contains(word))
    };
    assert!(has(&lab, EN.rows.topic(Topic::StillLeader)) && has(&lab, "read index"));

    lab.run_to_end("run until role n1 follower; run 200ms");
    assert!(!has(&lab, EN.rows.topic(Topic::StillLeader)) && !has(&lab, "read index"));
}

#[test]
fn a_lossy_link_between_followers_is_marked_unless_all_links_are_lossy() {
    use engine::sim::Peer;
    let is_marked = |lines: &str| {
        let lab = after(5, lines);
        assert_eq!(lab.timeline().world().leader(), Some(N1));
        let (scene, [a, b]) = (ring(&lab), [MachineId(2), MachineId(3)].map(Peer::Member));
        [Ring::Wire(a, b), Ring::Quality(a, b)].map(|id| scene.find(&id.shared()).is_some())
    };
    assert_eq!(is_marked("loss n2 n3 30%"), [true, true]);
    assert_eq!(is_marked("loss 30%"), [false, false]);
}
