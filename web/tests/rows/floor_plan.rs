//! A member has one floor plan: it holds still through a story, and fits the stage of a figure.

use super::{
    Viewer, after,
    opened::{ROOMS, assert_none, pictures},
    shows,
};
use crate::{
    checks::{commands::random_line, legible::faults},
    drawing,
    support::words::EN,
};
use engine::base::{MachineId, Rng};
use figures::{
    layouts::inside,
    read::staging::MemberPart,
    scene::{ElementKind, Id, Inner, Rect, Scene, Style, Theme},
};
use model::{
    state::{
        State,
        lesson::session::LessonSession,
        msg::{LessonMsg, Msg},
        story::stories::{PreparedStory, StoryId, make},
        ui::{Room, level::Level},
    },
    text::Words,
};
use std::collections::BTreeMap;

const N1: MachineId = MachineId(1);
/// The width of a figure on a laptop and on a phone, and its greatest height there.
const FIGURES: [(i32, i32); 2] = [(780, 450), (358, 430)];

fn frames(scene: &Scene) -> impl Iterator<Item = (Id, Rect)> {
    let frames = scene.elements.iter().filter(|it| {
        matches!(it.id.kind, ElementKind::Inner(Inner::Zone(_) | Inner::Disk | Inner::Memory))
    });
    frames.map(|it| (it.id.clone(), it.rect))
}

fn has_part(scene: &Scene, part: MemberPart) -> bool {
    frames(scene).any(|(id, _)| id.kind == ElementKind::Inner(Inner::Zone(part)))
}

/// Returns the steps of a lesson that open a member, each at its end and after its question.
fn figures(name: &str) -> Vec<(String, State)> {
    let path = format!("{}/../static/lessons/en/{name}", env!("CARGO_MANIFEST_DIR"));
    let text = std::fs::read_to_string(path).expect("a lesson");
    let Ok(session) = LessonSession::of_file(name, &text) else { return Vec::new() };
    if !session.is_section() || !["show: inside", "show: path"].iter().any(|it| text.contains(it)) {
        return Vec::new();
    }

    let mut figures = Vec::new();
    for (at, step) in session.lesson.steps.iter().enumerate() {
        let state = State::at_end_of_step(session.at(at));
        if state.stage.ui.level != Level::Member {
            continue;
        }
        figures.push((format!("{name}.{}", at + 1), state));
        if step.predict.is_some() {
            let mut state = State::at_end_of_step(session.at(at));
            // the second one skips to the end
            state.update(Msg::Lesson(LessonMsg::See), 0.0);
            state.update(Msg::Lesson(LessonMsg::See), 0.0);
            figures.push((format!("{name}.{}, answered", at + 1), state));
        }
    }
    figures
}

fn all_figures() -> impl Iterator<Item = (String, State)> {
    let folder = std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../static/lessons/en"));
    let files = folder.expect("the lessons").flatten();
    files.flat_map(|file| figures(&file.file_name().to_string_lossy()))
}

fn figure_height(state: &State, width: i32) -> i32 {
    let omitted = model::present::stage::omitted(&state.stage);
    let members = omitted.shown_members(state.stage.lab.timeline().world().members() as usize);
    inside::height(&Theme::estimated(), omitted, members, width)
}

fn draw(words: Words, state: &State, width: i32, spare_height: i32) -> Scene {
    let height = figure_height(state, width) + spare_height;
    drawing::of_state(words, state, Room::new(width as u32, height as u32), false).scene
}

#[test]
fn no_part_moves_during_a_story() {
    let own = after(5, "");
    let rooms = ROOMS.map(|room| (room, false)).into_iter().chain(FIGURES.map(|it| (it, true)));
    for story_id in StoryId::ALL {
        let PreparedStory { mut lab, story, .. } = make(&own, story_id, N1).expect("it plays");
        for (room, is_figure) in rooms.clone() {
            let viewer = Viewer { room, is_figure, open: Some(story.member), ..Viewer::default() };
            let mut places = BTreeMap::new();
            for (_, scene) in pictures(&mut lab, &story, &viewer) {
                // the other steps are in the rows or in a close-up
                if !has_part(&scene, MemberPart::Wal) {
                    continue;
                }
                for (id, rect) in frames(&scene) {
                    let first = *places.entry(id.clone()).or_insert(rect);
                    assert_eq!(rect, first, "{id} in {story_id:?}, {room:?}");
                }
            }
        }
    }
}

#[test]
fn watchers_and_leases_only_have_a_place_once_there_are_any() {
    for (lines, expected) in [
        ("", [false, false]),
        ("c2: watch pet --endpoints=n1; run 200ms", [true, false]),
        ("lease grant 60; run 200ms", [false, true]),
    ] {
        let (_, scene) = Viewer { open: Some(N1), ..Viewer::default() }.look(&after(3, lines));
        let drawn = [MemberPart::Watchers, MemberPart::Leases].map(|it| has_part(&scene, it));
        assert_eq!(drawn, expected, "{lines}");
    }
}

#[test]
fn every_figure_of_a_lesson_fits_its_stage() {
    let (mut found, mut count) = (Vec::new(), 0);
    for (name, state) in all_figures() {
        for (width, most) in FIGURES {
            let height = figure_height(&state, width);
            assert!(height <= most, "{name}");
            for words in [Words::EN, Words::chinese()] {
                let scene = draw(words, &state, width, 0);
                // between members, a story is in the rows
                if frames(&scene).next().is_none() {
                    continue;
                }
                assert_eq!((scene.width, scene.height), (width, height), "{name}");
                found.extend(faults(&scene).iter().map(|it| format!("{it} ({name}, {width})")));
                count += 1;
            }
        }
    }
    assert_none(found);
    assert!(count > 100, "only {count} figures");
}

#[test]
fn a_figure_fits_whatever_the_reader_adds() {
    let mut found = Vec::new();
    for members in [1, 3, 9] {
        let (mut lab, mut rng) = (after(members, ""), Rng::stream(members, "figure", 0));
        for _ in 0..40 {
            lab.run_to_end(&random_line(&mut rng, members));
            lab.run_to_end(&format!("run {}ms", 1 + rng.below(250)));
            for room in FIGURES {
                let viewer = Viewer { room, is_figure: true, open: Some(N1), ..Viewer::default() };
                let (_, scene) = viewer.look(&lab);
                assert_eq!((scene.width, scene.height), room);
                assert!(
                    has_part(&scene, MemberPart::Wal) && has_part(&scene, MemberPart::Database)
                );
                found.extend(faults(&scene).iter().map(|it| format!("{it} ({members}, {room:?})")));
            }
        }
    }
    assert_none(found);
}

#[test]
fn the_bare_plan_goes_dark_in_a_crash_and_stands_in_the_middle_of_a_higher_stage() {
    let [(_, crashed), (_, restarted)] = &figures("build-etcd.md")[..2] else { unreachable!() };
    let scene = draw(Words::EN, crashed, 780, 0);
    shows(&scene, Some(1), &["cat"]);
    shows(&scene, None, &[EN.inside.memory_gone, "OK"]);
    let memory = ElementKind::Inner(Inner::Memory).shared();
    assert_eq!(scene.find(&memory).expect("the member").style, Style::Solid);

    let higher = draw(Words::EN, restarted, 780, 400);
    let moved = higher.find(&memory).expect("the member").rect;
    assert!(moved.top > 100 && (moved.center_y() - higher.height / 2).abs() < 5, "{moved:?}");
}
