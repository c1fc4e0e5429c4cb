//! An opened member and its stories: every story happens, moves from cause to effect, and is whole and true at every step.

use super::{Viewer, after, count, motion::check_step, shows};
use crate::{
    checks::{
        commands::random_line,
        legible::{faults, flaws},
        truth::lies,
    },
    support::words::{EN, has_phrase},
};
use engine::{
    base::{MachineId, Release, Rng},
    lab::insight::story::{Kind, Story},
    sim::{Scenario, timeline::Timeline},
};
use figures::{
    read::{
        Rows,
        staging::{KINDS, MemberPart, Scope, scope, staging},
    },
    scene::{
        Clock, Element, ElementKind, Inner, Origin, Pace, Pose, Rect, Scene, StorePart, Style,
        Transition,
    },
};
use model::{
    state::{
        lab::{Lab, newest},
        story::stories::{PreparedStory, StandIn, StoryId, make},
    },
    text::Words,
};
use std::collections::BTreeSet;

/// The room for the picture at 1440×900, 1366×657 and 1024×768, on a phone, and on a slide below a headline and below a question.
pub(super) const ROOMS: [(i32, i32); 6] =
    [(1042, 736), (994, 558), (696, 604), (382, 432), (814, 410), (814, 330)];
const N1: MachineId = MachineId(1);

fn lab(scenario: Scenario) -> Lab {
    Lab::paused(Timeline::new(scenario))
}

fn inside(member: MachineId) -> Viewer {
    Viewer { open: Some(member), room: ROOMS[0], ..Viewer::default() }
}

/// Returns the elements in one part.
fn within(scene: &Scene, member: MachineId, part: MemberPart) -> impl Iterator<Item = &Element> {
    let part = scene.find(&Inner::Zone(part).of(member)).map_or(Rect::default(), |it| it.rect);
    scene.elements.iter().filter(move |it| {
        it.id.member == Some(member) && it.rect.intersects(part) && it.flight().is_none()
    })
}

fn texts(scene: &Scene, member: MachineId, part: MemberPart) -> Vec<&str> {
    within(scene, member, part)
        .flat_map(|element| &element.captions)
        .map(|it| it.text.as_str())
        .collect()
}

/// Returns the picture at each step of a story.
pub(super) fn pictures(lab: &mut Lab, story: &Story, viewer: &Viewer) -> Vec<(Rows, Scene)> {
    let steps = story.steps.iter().zip(1..).map(|(step, done)| {
        lab.seek(step.moment);
        viewer.look_at(lab, Some((story, done)))
    });
    steps.collect()
}

/// Plays a story of the menu in a cluster of five, and returns each step's kind and scene.
fn play(story_id: StoryId) -> (MachineId, Vec<(Kind, Scene)>) {
    let PreparedStory { mut lab, story, .. } = make(&after(5, ""), story_id, N1).expect("it plays");
    let scenes = pictures(&mut lab, &story, &inside(story.member)).into_iter().map(|it| it.1);
    (story.member, story.steps.iter().map(|step| step.kind).zip(scenes).collect())
}

/// Returns what's wrong at the steps of a story. What it follows must never be folded.
fn story_faults(words: Words, lab: &mut Lab, story: &Story, room: (i32, i32)) -> Vec<String> {
    let viewer = Viewer { words, room, ..inside(story.member) };
    let mut found = Vec::new();
    for (step, done) in story.steps.iter().zip(1..) {
        lab.seek(step.moment);
        let (rows, scene) = viewer.look_at(lab, Some((story, done)));
        let mut wrong = faults(&scene);
        // within a moment, the picture only reaches the engine's state at the last step
        if story.steps.get(done).is_none_or(|next| next.moment > step.moment)
            // `closeups/truth.rs` checks the other scopes
            && !matches!(scope(story, done), Scope::Segments | Scope::Lanes)
            && step.revision.is_none()
        {
            wrong.extend(lies(lab.timeline(), &rows, &scene));
            wrong.extend(flaws(lab.timeline(), &scene));
        }
        let axes = [
            (MemberPart::Log, &rows.indexes, story.focus.index.map(|it| it as i64)),
            (MemberPart::Keys, &rows.revisions, story.focus.revision),
        ];
        for (part, columns, followed) in axes {
            let is_shown = scene.find(&Inner::Zone(part).of(story.member)).is_some();
            let is_folded = followed
                .is_some_and(|it| columns.iter().any(|column| column.has(it) && column.is_fold()));
            wrong.extend(
                (is_shown && is_folded).then(|| format!("{followed:?} is folded in {part:?}")),
            );
        }
        found.extend(
            wrong.iter().take(1).map(|fault| format!("{fault} ({:?}, {room:?})", step.kind)),
        );
    }
    found
}

#[track_caller]
pub(super) fn assert_none(faults: impl IntoIterator<Item = String>) {
    let all: BTreeSet<String> = faults.into_iter().collect();
    assert!(all.is_empty(), "{}: {all:#?}", all.len());
}

#[test]
fn every_story_of_the_menu_plays_in_every_release() {
    let chinese = Words::chinese();
    let mut found = Vec::new();
    let mut seen = Vec::new();
    for (release, seed) in Release::ALL.iter().copied().zip(1..) {
        for (index, story_id) in StoryId::ALL.into_iter().enumerate() {
            let lab = lab(Scenario { release, ..Scenario::new(5, seed) });
            let words = if seed % 2 == 0 { chinese } else { Words::EN };
            let PreparedStory { mut lab, story, stand_in } = make(&lab, story_id, MachineId(2))
                .unwrap_or_else(|| panic!("{story_id:?} in {release:?}"));
            assert_ne!(
                stand_in,
                StandIn::Cannot,
                "{story_id:?} plays in a healthy cluster of {}",
                release.version
            );
            assert!(story.over && story.steps.len() > 2, "{story_id:?}: {story:#?}");
            for &room in sweep::rotate(&ROOMS, index + seed as usize) {
                found.extend(story_faults(words, &mut lab, &story, room));
            }
            seen.extend(story.steps.iter().map(|step| step.kind));
            // the terminal prints the same steps
            let printed = lab.run_to_end(&format!("path {}", story.id)).to_string();
            for (step, number) in story.steps.iter().zip(1..) {
                assert!(
                    printed.contains(&format!("{number}. {}", step.title)),
                    "{story_id:?}: {printed}"
                );
            }
        }
    }
    assert_none(found);
    let unseen: Vec<Kind> = KINDS.iter().copied().filter(|kind| !seen.contains(kind)).collect();
    assert_eq!(unseen, [Kind::Waits, Kind::Refused, Kind::Unchanged, Kind::Other]);
}

#[test]
fn every_step_moves_from_cause_to_effect_and_changes_the_picture() {
    for story_id in StoryId::ALL {
        for pair in play(story_id).1.windows(2) {
            let name = format!("{story_id:?}, {:?}", pair[1].0);
            assert!(pair[0].1 != pair[1].1, "{name} shows nothing new");
            check_step(&name, &pair[0].1, &pair[1].1);
        }
    }
}

#[test]
fn in_every_room_a_step_marks_the_part_that_it_is_about() {
    let own = after(5, "");
    let mut found = Vec::new();
    for story_id in StoryId::ALL {
        let PreparedStory { mut lab, story, .. } = make(&own, story_id, N1).expect("it plays");
        for room in ROOMS {
            let pictures = pictures(&mut lab, &story, &Viewer { room, ..inside(story.member) });
            for ((step, done), (_, scene)) in story.steps.iter().zip(1..).zip(pictures) {
                let name = format!("{story_id:?}, {:?}, {room:?}", step.kind);
                assert_eq!(scene.height, room.1, "{name}");
                let is_drawn = match scope(&story, done) {
                    Scope::Between => count(&scene, |it| it.id.kind == ElementKind::Divider) > 0,
                    Scope::Segments => {
                        count(&scene, |it| {
                            matches!(it.id.kind, ElementKind::Inner(Inner::Segment(_)))
                        }) > 0
                    }
                    Scope::Lanes => count(&scene, |it| it.classes == "drum") > 0,
                    Scope::Within | Scope::Either => {
                        let subject = staging(step.kind).subjects[0];
                        let zone = scene.find(&Inner::Zone(subject).of(story.member));
                        // a request is a bubble, and a crash leaves nothing in memory to mark
                        let is_lost =
                            scene.find(&Inner::Zone(MemberPart::Batch).of(story.member)).is_none();
                        subject == MemberPart::Requests
                            || zone.map_or(is_lost, |it| it.style == Style::Veil)
                    }
                };
                found.extend((!is_drawn).then_some(name));
            }
        }
    }
    assert_none(found);
}

#[test]
fn stories_are_true_without_a_safeguard_with_each_way_to_read_with_users_and_at_a_learner() {
    let learner =
        "run 6s; member add n4 --peer-urls=http://127.0.0.1:23804 --learner; start n4; run 2s";
    let users = "user add root:secret; user grant-role root root; auth enable";
    let setups = [
        "rule persist-before-answer off",
        "rule check-quorum off",
        "reads log",
        "reads forward",
        "reads lease",
        users,
        learner,
    ];
    for setup in setups {
        let mut own = after(3, "");
        assert!(own.run_to_end(setup).ok, "{setup}");
        for story_id in StoryId::ALL {
            let member = MachineId(if setup == learner { 4 } else { 2 });
            let PreparedStory { mut lab, story, .. } =
                make(&own, story_id, member).expect("it plays");
            assert_none(story_faults(Words::EN, &mut lab, &story, ROOMS[1]));
        }
    }
}

#[test]
fn members_and_entries_travel_from_the_rows_to_the_inside() {
    let lab = after(5, "put pet cat; run 300ms");
    let (_, closed) = Viewer::default().look(&lab);
    let (_, open) = Viewer { open: Some(MachineId(3)), ..Viewer::default() }.look(&lab);
    let is_kept = |element: &&Element| {
        element.id.kind == ElementKind::Member
            || matches!(element.id.kind, ElementKind::Entry { .. })
                && element.id.member == Some(MachineId(3))
    };
    let kept: Vec<&Element> = closed.elements.iter().filter(is_kept).collect();
    assert_eq!(kept.len(), 6);
    assert!(kept.iter().all(|element| open.find(&element.id).is_some()));
}

#[test]
fn a_put_passes_etcds_parts_and_its_row_sinks_from_the_batch_into_the_file() {
    let (member, steps) = play(StoryId::Put);
    let [.., (_, answered), (Kind::Batch, written)] = &steps[..] else {
        panic!("the batch is last")
    };
    shows(written, Some(member.0), &["raftLog", "treeIndex"]);
    let row = Inner::Row(2).of(member);
    let transition = Transition::at_rest(answered).towards(written, Pace::Step, Clock::default());
    let actor =
        transition.actors.iter().find(|actor| actor.element.id == row).expect("one element");
    let [first, last] =
        [0.0, transition.end_ms()].map(|real_ms| actor.pose(Clock { real_ms, virtual_us: None }));
    assert_eq!(first, Pose::of(answered.find(&row).expect("in the batch").rect));
    assert!(last.x == first.x && last.y > first.y + 30.0, "{first:?} to {last:?}");
}

#[test]
fn a_watcher_from_the_past_is_sent_its_events_before_it_is_synced() {
    let (_, steps) = play(StoryId::Unsynced);
    let seen = steps.iter().filter_map(|(_, scene)| {
        let is_flag =
            |it: &&Element| matches!(it.id.kind, ElementKind::Store(StorePart::Watcher(_)));
        let flag = scene.elements.iter().find(is_flag)?;
        let events = count(scene, |it| matches!(it.id.kind, ElementKind::Inner(Inner::Event(..))));
        Some((flag.classes.as_str(), events))
    });
    let mut seen = Vec::from_iter(seen);
    seen.dedup();
    assert_eq!(seen, [("unsynced", 0), ("unsynced", 1), ("synced", 1), ("synced", 2)]);
}

#[test]
fn a_lease_only_runs_down_at_the_leader() {
    let lab = after(3, "lock job; run 200ms");
    for member in MachineId::first(3) {
        let (_, scene) = Viewer { is_guided: true, ..inside(member) }.look(&lab);
        let levels = count(&scene, |it| matches!(it.id.kind, ElementKind::Inner(Inner::Level(_))));
        assert!(!texts(&scene, member, MemberPart::Leases).is_empty());
        assert_eq!(levels, usize::from(member == N1));
    }
}

#[test]
fn every_step_has_a_rule_and_a_place_in_each_release() {
    for kind in KINDS {
        let staging = staging(*kind);
        assert!(
            !Words::EN.rule(model::explain::rule::Rule::Of(staging.rule)).rule.is_empty(),
            "{kind:?}"
        );
        for &release in Release::ALL {
            let sources = model::explain::rule::sources(staging.source, release);
            assert!(
                sources.len() == 1 && sources[0].url().is_some(),
                "{kind:?} in {}",
                release.version
            );
        }
    }
}

#[test]
fn stories_use_your_key_on_a_copy_of_your_cluster() {
    let mut lab = lab(newest(3, 4));
    lab.run_to_end("run until leader; put /shop/door open");
    for story_id in StoryId::ALL {
        let PreparedStory { mut lab, story, stand_in } =
            make(&lab, story_id, MachineId(1)).expect("it plays");
        assert_ne!(stand_in, StandIn::Cannot, "{story_id:?}");
        if matches!(story_id, StoryId::Put | StoryId::Get | StoryId::Delete | StoryId::Unsynced) {
            assert_eq!(&*story.focus.keys[0], b"/shop/door", "{story_id:?}");
        }
        assert_none(story_faults(Words::EN, &mut lab, &story, ROOMS[0]));
    }
}

#[test]
fn each_part_changes_at_its_own_step_within_a_moment() {
    let (member, steps) = play(StoryId::Put);
    let is_inside = |(_, scene): &&(Kind, Scene)| {
        scene.find(&Inner::Zone(MemberPart::Wal).of(member)).is_some()
    };
    let seen = steps.iter().filter(is_inside).map(|(kind, scene)| {
        let has = |part, text| texts(scene, member, part).iter().any(|it| it.contains(text));
        let marks = [
            has(MemberPart::Log, "owl"),
            has(MemberPart::Wal, "owl"),
            has(MemberPart::Keys, "pet"),
            has(MemberPart::Batch, "owl"),
            has(MemberPart::Database, "owl"),
        ];
        (*kind, marks.map(|has| if has { 'x' } else { '.' }).iter().collect::<String>())
    });
    let seen: Vec<_> = seen.collect();
    let expected = [
        (Kind::Arrives, "....."),
        (Kind::Appended, "x...."),
        (Kind::Ready, "xx..."),
        (Kind::Synced, "xx..."),
        (Kind::Committed, "xx..."),
        (Kind::Applied, "xx..."),
        (Kind::Put, "xxxx."),
        (Kind::Answered, "xxxx."),
        (Kind::Batch, "xxx.x"),
    ];
    assert_eq!(seen, expected.map(|(kind, marks)| (kind, marks.to_string())));
}

#[test]
fn a_crash_empties_the_upper_half_and_the_disk_keeps_what_was_written() {
    let mut lab = lab(newest(3, 1));
    lab.run_to_end("run until leader; put a 1; put a 2; run 1s; crash n1");
    let (_, scene) = inside(N1).look(&lab);
    for part in [MemberPart::Log, MemberPart::Keys, MemberPart::Batch] {
        assert!(scene.find(&Inner::Zone(part).of(N1)).is_none(), "{part:?}");
    }
    shows(&scene, None, &[EN.inside.memory_gone]);
    for part in [MemberPart::Wal, MemberPart::Database] {
        let texts = texts(&scene, N1, part);
        assert!(["1", "2"].iter().all(|value| texts.contains(value)), "{part:?}: {texts:?}");
    }
}

#[test]
fn folds_count_all_the_rows_of_a_large_store() {
    let mut lab = lab(newest(1, 1));
    lab.run_to_end("run until leader; load 2000/s put --keys=100000 --clients=50 --for=1s; run 1s");
    let (rows, scene) = inside(N1).look(&lab);
    let fold = rows.revisions.iter().max_by_key(|it| it.to - it.from).expect("a fold");
    let (range, said) = (
        format!("{}–{}", fold.from, fold.to),
        Vec::from_iter(scene.elements.iter().flat_map(Element::texts)),
    );
    let count = figures::text::measure::count(fold.to - fold.from + 1);
    assert!(
        fold.to - fold.from > 500
            && said.iter().any(|it| it.ends_with(&range) || it.ends_with(&count)),
        "{range}: {said:?}"
    );
    assert_eq!(faults(&scene), [""; 0]);

    // the check itself sees a fold that has slipped onto its neighbour, and one that has left the picture
    let from = rows.revisions.iter().find(|it| it.is_fold()).expect("a fold").from;
    for (by, fault) in [(40, "overlaps"), (2000, "leaves")] {
        let mut slipped = scene.clone();
        let fold = slipped.elements.iter_mut().find(|it| it.id == Inner::Rows { from }.of(N1));
        fold.expect("a fold").rect.right += by;
        assert!(faults(&slipped).iter().any(|found| found.contains(fault)));
    }
}

#[test]
fn an_opened_member_is_whole_and_true_in_random_runs() {
    let mut found = Vec::new();
    let mut live = 0;
    let mut steps = 0;
    for seed in 0..sweep::size(9, 27) {
        let (mut rng, members) = (Rng::stream(seed, "map", 0), 1 + seed % 9);
        let release = Release::ALL[seed as usize % Release::ALL.len()];
        let tiny = Scenario {
            segment_bytes: 1024,
            snapshot_count: 30,
            catch_up_entries: 2,
            ..Scenario::new(members, seed)
        };
        let mut lab = lab(Scenario {
            release,
            ..if seed % 2 == 0 { tiny } else { Scenario::new(members, seed) }
        });
        let words = if seed % 3 == 0 { Words::chinese() } else { Words::EN };
        lab.run_to_end("run until leader; run 300ms");
        for _ in 0..40 {
            lab.run_to_end(&random_line(&mut rng, members));
            lab.run_to_end(&format!("run {}ms", 1 + rng.below(250)));
        }
        let head = lab.timeline().head();
        for n in 0..75 {
            lab.seek(head * n / 75 + rng.below(u64::from(head / 75)) as u32);
            let room = ROOMS[n as usize % ROOMS.len()];
            let viewer = Viewer { words, room, ..inside(MachineId(1 + rng.below(members))) };
            let (rows, scene) = viewer.look(&lab);
            let wrong = faults(&scene).into_iter().chain(lies(lab.timeline(), &rows, &scene));
            let wrong = wrong.chain(flaws(lab.timeline(), &scene));
            found.extend(wrong.take(1).map(|fault| format!("{fault} (seed {seed}, {room:?})")));
            live += 1;
        }
        let acts: Vec<u32> =
            lab.timeline().acts().iter().map(|act| act.moment).step_by(2).collect();
        for (n, moment) in acts.into_iter().enumerate() {
            let Some(story) = Story::at(lab.timeline(), moment) else { continue };
            found.extend(story_faults(words, &mut lab, &story, ROOMS[n % ROOMS.len()]));
            steps += story.steps.len();
        }
    }
    assert_none(found);
    let (min_live, min_steps) = sweep::size((600, 300), (2000, 1000));
    assert!(live >= min_live && steps >= min_steps, "{live} moments and {steps} steps");
}

#[test]
fn what_a_step_decides_is_drawn() {
    for (story_id, kind, text) in [
        (StoryId::Purge, Kind::SnapshotDue, EN.inside.due(61).as_str()),
        (StoryId::Purge, Kind::Released, EN.inside.released),
        (StoryId::Purge, Kind::Purged, EN.inside.deleted),
        (StoryId::Victim, Kind::Victim, "victim"),
    ] {
        let (member, steps) = play(story_id);
        let (_, scene) = steps.iter().find(|step| step.0 == kind).expect("the step");
        shows(scene, Some(member.0), &[text]);
    }
}

#[test]
fn a_purge_says_how_many_segments_it_deletes() {
    let PreparedStory { story, .. } = make(&after(5, ""), StoryId::Purge, N1).expect("it plays");
    let step = story.steps.iter().find(|step| step.kind == Kind::Purged).expect("the step");
    assert_eq!(step.headline.to_string(), "The 2 oldest released segments are deleted.");

    let (member, steps) = play(StoryId::Purge);
    let (_, after) = steps.iter().find(|step| step.0 == Kind::Purged).expect("the step");
    shows(after, Some(member.0), &[&EN.inside.segments(0, 1), EN.inside.deleted]);
}

#[test]
fn a_record_that_was_written_earlier_does_not_fly_in_when_the_member_opens() {
    let (member, steps) = play(StoryId::PutAtFollower);
    let (_, scene) = steps.iter().find(|step| step.0 == Kind::Applied).expect("the step");
    let record = scene.find(&Inner::Record { index: 13, term: 2 }.of(member)).expect("a record");
    assert_eq!(record.origin, Origin::InPlace);
}

#[test]
fn a_cancelled_watcher_no_longer_waits_in_its_lane() {
    let (member, steps) = play(StoryId::Cancelled);
    let (_, last) = steps.last().expect("a story has steps");
    assert_eq!(
        count(last, |it| matches!(it.id.kind, ElementKind::Store(StorePart::Watcher(_)))),
        0
    );
    let mut texts = last.elements.iter().flat_map(Element::texts);
    assert!(texts.any(|it| has_phrase(it, EN.closeup.cancelled)), "{member}");
}

#[test]
fn a_tally_has_no_majority_before_the_answers_have_arrived() {
    let (_, steps) = play(StoryId::PutAtFollower);
    let at = steps.iter().position(|(kind, _)| *kind == Kind::Committed).expect("it commits");
    let has_majority = |element: &Element| element.texts().any(|text| text == "a majority ✓");
    let start = Clock::default();
    let step = Transition::at_rest(&steps[at - 1].1).towards(&steps[at].1, Pace::Step, start);

    let tally = step.actors.iter().find(|it| has_majority(&it.element)).expect("a full tally");
    assert!(!has_majority(tally.look(start)));
}

#[test]
fn a_request_keeps_its_box_as_long_as_its_text() {
    let (_, steps) = play(StoryId::PutAtFollower);
    let step = Transition::at_rest(&steps[0].1).towards(&steps[1].1, Pace::Step, Clock::default());
    let mut actors = step.actors.iter();
    let request =
        actors.find(|it| matches!(it.element.id.kind, ElementKind::Request(_))).expect("it waits");

    for ms in (0..=step.end_ms() as u32).step_by(50) {
        let clock = Clock { real_ms: ms.into(), virtual_us: None };
        let is_same = |it: &&Element| it.texts().eq(request.look(clock).texts());
        let drawn = steps.iter().flat_map(|(_, scene)| &scene.elements).find(is_same);
        assert_eq!(drawn.map(|it| it.rect.width().into()), Some(request.pose(clock).width));
    }
}
