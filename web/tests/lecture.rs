//! The lecture's slides, as a remote turns them: each picture fits, and has what its sentence names.

use crate::{
    checks::legible::faults,
    support::{
        tab::Tab,
        words::{EN, has_phrase},
    },
};
use engine::lab::lesson::course::LECTURE;
use figures::scene::{ElementKind, Scene, Theme};
use model::{
    state::{
        export::{ExportScope, Slideshow},
        lesson::session::Phase,
        msg::LessonMsg,
        ui::level::Level,
    },
    text::Words,
};
use web::views::{export::SlideCaption, figure::FigurePainter};

const SLIDE: (i32, i32) = (860, 376);
/// Every slide has come to rest by then.
const PLAYED_MS: f64 = 30_000.0;

fn open(slide: usize) -> Tab {
    Tab::open(&format!("lesson={LECTURE}.{slide}&hall"))
}

fn scene(words: Words, tab: &Tab) -> Scene {
    FigurePainter::new(words, Theme::estimated()).scene(&tab.state.stage, SLIDE).expect("a picture")
}

fn text(tab: &Tab) -> String {
    Vec::from_iter(scene(Words::EN, tab).elements.iter().flat_map(|it| it.texts())).join(" ")
}

/// Returns the words in a slide's first picture, and in its last one.
fn first_and_last(slide: usize) -> [String; 2] {
    let mut tab = open(slide);
    let first = text(&tab);
    match tab.session().phase() {
        Phase::BeforeTrouble => tab.lesson(LessonMsg::Cause),
        Phase::Guessing => tab.lesson(LessonMsg::See),
        _ => {
            while tab.session().can_walk(true) {
                tab.lesson(LessonMsg::On);
            }
        }
    }
    tab.wait(PLAYED_MS);
    [first, text(&tab)]
}

#[test]
fn every_picture_fits_its_slide_in_both_languages() {
    let (mut tab, chinese) = (open(1), Words::chinese());
    let mut found = Vec::new();
    loop {
        tab.wait(PLAYED_MS);
        for words in [Words::EN, chinese] {
            let (scene, address) = (scene(words, &tab), tab.session().address());
            assert_eq!((scene.width, scene.height), SLIDE, "{address}");
            // in the lanes, a wait lies on its member's bar
            if tab.state.stage.ui.level != Level::Lanes {
                found.extend(faults(&scene).iter().map(|fault| format!("{address}: {fault}")));
            }
        }
        let Some(msg) = tab.state.remote(true) else { break };
        tab.send(msg);
    }
    assert!(tab.session().is_last() && found.is_empty(), "{found:#?}");
}

#[test]
fn only_the_last_picture_has_the_evidence() {
    for (slide, evidence) in [
        (2, "OK"),
        (3, "timeout"),
        (4, "a majority"),
        (6, "dropped"),
        (13, &EN.rows.needs_more(1)),
        (14, &EN.store.read_at(3)),
        (19, EN.closeup.replaced[0]),
        (20, &EN.inside.segment(1)),
        (21, &EN.inside.trimmed_up_to(16)),
        (23, "synced"),
        (25, "refused"),
        (27, "dog"),
        (28, &EN.closeup.left("11.0 s")),
        (30, &EN.programs.lease_ends(2)),
        (31, "owl"),
        (32, "I've stopped"),
    ] {
        let [first, last] = first_and_last(slide);
        assert!(
            !has_phrase(&first, evidence) && has_phrase(&last, evidence),
            "{slide}: {first} | {last}"
        );
    }
}

#[test]
fn a_put_leaves_the_lease_with_the_time_that_it_had() {
    assert!(first_and_last(27).iter().all(|text| text.contains(&EN.store.lease_short(4))));
}

#[test]
fn the_trees_of_the_database_have_no_revisions_or_transactions() {
    for text in first_and_last(19) {
        assert!(text.contains("cat") && !text.contains("26") && !text.contains("txid"), "{text}");
    }
}

#[test]
fn the_programs_say_how_they_differ_without_their_code() {
    for (slide, a, b) in [
        (29, "registers once", "registers again"),
        (30, "registers once", "registers again"),
        (31, "reads all its keys", "watches again"),
        (32, "keeps leading", "stops leading"),
    ] {
        for text in first_and_last(slide) {
            assert!(text.find(a).zip(text.find(b)).is_some_and(|(a, b)| a < b), "{slide}: {text}");
            assert!(!["ctx", ":=", "…"].iter().any(|code| text.contains(code)), "{text}");
        }
    }
}

#[test]
fn a_leader_shows_where_its_entry_goes() {
    let mut tab = open(7);
    let mut sending = Vec::new();
    while tab.session().can_walk(true) {
        tab.lesson(LessonMsg::On);
        sending.push(text(&tab).contains(EN.inside.sends[0]));
    }
    assert_eq!(sending[..3], [false, true, true]);
}

#[test]
fn a_revision_that_is_asked_for_too_early_has_an_empty_column() {
    for (slide, revision) in [(14, 5), (25, 6)] {
        let at =
            |knob| text(&Tab::open(&format!("lesson={LECTURE}.{slide}&hall&figure=2&knob={knob}")));
        assert!(at(4).contains(&format!("{revision} {}", EN.store.not_yet)), "{}", at(4));
        assert!(!at(3).contains(EN.store.not_yet), "{}", at(3));
    }
}

#[test]
fn a_snapshot_is_seen_on_its_way_in_a_picture_without_details() {
    let mut tab = open(22);
    tab.lesson(LessonMsg::See);
    let is_seen = (0..200).any(|_| {
        tab.wait(50.0);
        scene(Words::EN, &tab).elements.iter().any(|it| it.classes.contains("MsgSnap"))
    });
    assert!(is_seen);
}

#[test]
fn an_export_has_the_side_figures_and_turns_their_knobs() {
    let tab = Tab::open(&format!("lesson={LECTURE}.3&figure=2"));
    let all = Slideshow::new(&tab.state, ExportScope::AllSteps).expect("a lesson");
    assert_eq!(all.steps, 0..46);

    let mut show = Slideshow::new(&tab.state, ExportScope::OpenStep).expect("a lesson");
    assert!(show.open_next_step());
    show.finish_step();
    let SlideCaption { title, detail } = SlideCaption::of_step(Words::EN, &show.state);
    assert_eq!(title, "Five members can write as long as three are up");
    assert_eq!(detail, "Two of five aren't a majority, so you get a timeout.");
    assert!(!show.open_next_step());
}

#[test]
fn three_members_are_larger_on_a_slide_than_in_an_article() {
    let height = |tab: &Tab| {
        let scene = scene(Words::EN, tab);
        let circle = scene.elements.iter().find(|it| it.id.kind == ElementKind::Member);
        circle.expect("a member").rect.height()
    };
    let article = Tab::open("lesson=01-three-machines.2");
    assert!(height(&open(2)) > height(&article) * 6 / 5);
}
