//! The rows as an article's figure: they fit their stage, draw their clients, and leave out the section before.

use super::{count, shows, texts};
use crate::{
    checks::{commands::random_fault_or_line, legible::faults},
    drawing,
    support::{
        tab::{LESSONS, Tab},
        words::EN,
    },
};
use account::cluster::frame;
use engine::{
    base::{MachineId, Rng},
    lab::lesson::{PicturePart, View},
    sim::{MomentId, timeline::Timeline},
};
use figures::{
    layouts::rows::figure_height,
    omitted::Omitted,
    options::{Options, Section},
    scene::{Element, ElementKind, Ring, Scene, Theme},
};
use model::{
    state::{
        State,
        lab::{Lab, newest},
        msg::LessonMsg,
        ui::{Room, level::Level},
    },
    text::Words,
};
use std::collections::BTreeSet;
use web::views::pictures::stage::shown_level;

const LAPTOP: i32 = 780;
const PHONE: i32 = 358;

fn height(members: usize, without: &[PicturePart], width: i32) -> i32 {
    let omitted = Omitted::new(&drawing::figure(View::Rows, without), None);
    figure_height(&Theme::estimated(), members, omitted, width)
}

const PLAIN: &[PicturePart] = &[PicturePart::Terms, PicturePart::Indexes, PicturePart::Revisions];

/// Draws a run as the figure of a section that begins at a moment.
fn figure(
    words: Words,
    lab: &Lab,
    start: MomentId,
    without: &[PicturePart],
    size: (i32, i32),
) -> Scene {
    let section =
        Section { start: Some(start), hides_fate: true, hides_routine: true, ..Section::default() };
    let options = Options { section, has_clients: true, ..drawing::options(words) };
    drawing::of_lab(lab, &drawing::figure(View::Rows, without), size, &options).scene
}

/// Returns the figure of three members after the commands of an earlier section, and then its own.
fn section(earlier: &str, own: &str) -> Scene {
    let mut lab = super::after(3, earlier);
    let start = lab.timeline().cursor();
    lab.run_to_end(own);
    figure(Words::EN, &lab, start, PLAIN, (LAPTOP, height(3, PLAIN, LAPTOP)))
}

fn misfits(scene: &Scene, size: (i32, i32)) -> Vec<String> {
    let mut misfits = faults(scene);
    if (scene.width, scene.height) != size {
        misfits.push(format!("it's {} by {}", scene.width, scene.height));
    }
    let is_riddle =
        |text: &&str| text.strip_prefix(['+', '−']).is_some_and(|it| it.parse::<u64>().is_ok());
    let is_dropped = |it: &Element| matches!(it.id.kind, ElementKind::Second(_));
    let texts = scene.elements.iter().filter(|it| !is_dropped(it)).flat_map(Element::texts);
    misfits.extend(texts.filter(is_riddle).map(|text| format!("it says {text}")));
    misfits
}

#[test]
fn a_figure_is_about_as_high_as_its_members() {
    assert_eq!([1, 3].map(|members| height(members, PLAIN, LAPTOP)), [125, 289]);
    for members in 1..=9 {
        assert!(height(members, &[], LAPTOP) <= 440);
        assert!(height(members, &[], PHONE) <= 420);
    }
}

#[test]
fn a_figure_fits_its_stage_in_random_runs() {
    let chinese = Words::chinese();
    let mut found = BTreeSet::new();
    for seed in 0..sweep::size(9, 36) {
        let mut rng = Rng::stream(seed, "figure", 0);
        let members = 1 + seed % 9;
        let mut lab = Lab::paused(Timeline::new(newest(members, seed)));
        lab.run_to_end("run until leader");
        let start = lab.timeline().cursor();
        for round in 0..40 {
            if round % 2 == 0 {
                lab.run_to_end(&random_fault_or_line(&mut rng, members));
            }
            lab.run_to_end(&format!("run {}ms", 1 + rng.below([80, 900][round % 2])));
            let words = if rng.below(2) == 0 { Words::EN } else { chinese };
            let omitted = if rng.below(2) == 0 { PLAIN } else { &[] };
            for width in [LAPTOP, PHONE] {
                // a reader may have added members, and another view may need more room
                let asked = members.saturating_sub(rng.below(2)).max(1) as usize;
                let size =
                    (width, if rng.below(5) == 0 { 470 } else { height(asked, omitted, width) });
                let wrong = misfits(&figure(words, &lab, start, omitted, size), size);
                let place = format!("seed {seed}, round {round}, {size:?}");
                found.extend(wrong.first().map(|fault| format!("{fault} ({place})")));
            }
        }
    }
    assert!(found.is_empty(), "{}: {:#?}", found.len(), found.iter().take(60).collect::<Vec<_>>());
}

/// Returns what's wrong with a section's figure at both widths, if it has the rows.
fn misfits_of_section(state: &State) -> Vec<String> {
    if !state.stage.is_article() || shown_level(&state.stage) != Level::Rows {
        return Vec::new();
    }
    let frame = frame(state.stage.lab.timeline());
    let misfits = [LAPTOP, PHONE].map(|width| {
        let size = (
            width,
            height(
                frame.members.len(),
                &model::present::stage::figure(&state.stage).without,
                width,
            ),
        );
        let (words, room) = (Words::EN, Room::new(size.0 as u32, size.1 as u32));
        let picture = drawing::of_state(words, state, room, true);
        let mut misfits = misfits(&picture.scene, size);
        if picture.scene.find(&Ring::You.shared()).is_none() {
            misfits.push("you aren't drawn".into());
        }
        misfits.first().map(|fault| format!("{fault} at {width}"))
    });
    misfits.into_iter().flatten().collect()
}

#[test]
fn the_figures_of_lessons_fit_their_stages_while_they_play() {
    let mut found = BTreeSet::new();
    for lesson in LESSONS.with(|course| course.lessons.clone()).iter().filter(|it| !it.apart) {
        for number in 1..=lesson.steps.len() {
            let address = format!("lesson={}.{number}", lesson.name);
            let mut tab = Tab::open(&address);
            for msg in [LessonMsg::Cause, LessonMsg::See] {
                tab.lesson(msg);
                for _ in 0..sweep::size(4, 12) {
                    found.extend(
                        misfits_of_section(&tab.state).iter().map(|it| format!("{address}: {it}")),
                    );
                    if !tab.state.stage.is_playing() {
                        break;
                    }
                    tab.wait(1700.0);
                }
            }
        }
    }
    assert!(found.is_empty(), "{found:#?}");
}

#[test]
fn a_higher_stage_centres_a_figure_and_does_not_stretch_it() {
    let lab = super::after(3, "put pet cat; run 200ms");
    let asked = height(3, PLAIN, LAPTOP);
    let [low, high] = [asked, asked + 100].map(|height| {
        let scene = figure(Words::EN, &lab, 0, PLAIN, (LAPTOP, height));
        scene.find(&ElementKind::Member.of(MachineId(3))).expect("n3").rect
    });
    assert!(
        high.width() <= low.width() + 2 && (50..=60).contains(&(high.top - low.top)),
        "{high:?}"
    );
}

#[test]
fn a_phone_shows_the_log_and_the_store_below_you() {
    let lab = super::after(3, "put pet cat; run 200ms");
    let scene = figure(Words::EN, &lab, 0, PLAIN, (PHONE, height(3, PLAIN, PHONE)));
    let place = |id| scene.find(&id).expect("it's drawn").rect;
    let entry = place(ElementKind::Entry { index: 9, term: 2 }.of(MachineId(1)));
    let value = place(ElementKind::Value("pet".into()).of(MachineId(1)));
    assert!(place(Ring::You.shared()).bottom < entry.top && entry.right < value.left);
    assert_eq!(entry.width(), entry.height());
}

#[test]
fn clients_keep_what_they_have_received() {
    let scene = section(
        "c2: watch pet --endpoints=n2; c4: get pet; run 100ms",
        "put pet cat; run 200ms; crash n2; c3: put pet dog --endpoints=n1; get pet --endpoints=n3; run 200ms",
    );
    shows(&scene, None, &["you", "dog", "c3", "OK"]);
    assert!(!texts(&scene, None).contains(&"c4"));

    let scene =
        section("c2: watch pet --endpoints=n2; run 100ms", "put pet cat; del pet; run 200ms");
    let bubble = scene.elements.iter().find(|it| it.classes == "synced").expect("c2's bubble");
    assert_eq!(Vec::from_iter(bubble.texts()), ["cat", "del"]);
    assert!(scene.find(&Ring::ClientWire(2).shared()).is_some());
}

#[test]
fn an_answer_is_drawn_even_if_no_member_has_taken_its_request() {
    let scene = section("crash n1; crash n2; crash n3", "get pet --command-timeout=1s");
    shows(&scene, None, &["timeout"]);
}

fn marks(scene: &Scene) -> usize {
    count(scene, |it| {
        use ElementKind::{Remark, Request, Tally};
        matches!(it.id.kind, Request(_) | Tally(_) | Remark(_) | ElementKind::Ring(Ring::Dropped))
    })
}

#[test]
fn nothing_is_left_of_the_section_before() {
    for lines in [
        "put pet cat",
        "pause n2; pause n3; put pet cat --endpoints=n1 --command-timeout=300ms",
        "crash n1; run 4s",
        "isolate n1; put pet bee --endpoints=n1 --command-timeout=300ms; run 4s; heal; run 2s",
    ] {
        assert!(marks(&section("run 1ms", lines)) > 0, "{lines}");
        assert_eq!(marks(&section(lines, "run 1ms")), 0, "{lines}");
    }
}

#[test]
fn a_request_that_still_waits_is_drawn_in_the_next_section() {
    let scene =
        section("pause n2; pause n3; request c1 put pet cat --endpoints=n1; run 100ms", "run 1ms");
    shows(&scene, Some(1), &[&EN.rows.needs_more(1)]);
    assert_eq!(count(&scene, |it| matches!(it.id.kind, ElementKind::Request(_))), 1);
}
