//! The editor of a demo: its HTML, and its picture beside those of the files.

use crate::{
    drawing,
    render::{has, render},
    support::{tab::Tab, words::EN},
};
use figures::scene::{Element, Rect, Scene, Theme};
use model::{
    present::deck,
    state::{
        demo::DeckMsg,
        export::{ExportScope, Slideshow},
        msg::{LessonMsg, Msg},
        ui::{Room, level::Level},
    },
    text::Words,
};
use std::rc::Rc;
use web::views::{export::Slide, figure::FigurePainter, lesson::editor};
use yew::prelude::*;

#[derive(Properties, PartialEq)]
struct PageProps {
    content: Html,
}

#[component]
fn Page(props: &PageProps) -> Html {
    props.content.clone()
}

#[test]
fn the_editor_lists_each_slide_and_cuts_no_text() {
    let mut tab = Tab::open("");
    let file = include_str!("../model/tests/state/demos/640cb80e.md");
    tab.lesson(LessonMsg::File("demo.md".into(), file.into()));
    let html = render::<Page>(PageProps {
        content: editor(Words::EN, &tab.state.stage, &Callback::noop()),
    });

    let count = |text| html.matches(text).count();
    assert_eq!(
        [count("type=\"checkbox\""), count("class=\"slide-card\""), count("class=\"fold\"")],
        [6, 1, 5]
    );
    // The caption comes from the saved file, not from today's words.
    has(&html, &["A put of city becomes revision 3.", "crash n1", &EN.deck.steps(6)]);
    assert_eq!(count("maxlength"), 0);
}

/// Longer than any slide plays.
const PLAYED_MS: f64 = 60_000.0;

/// Returns the name, the place and the words of each element.
fn drawn(scene: &Scene) -> Vec<(String, Rect, String)> {
    let describe = |it: &Element| (it.id.to_string(), it.rect, it.texts().collect());
    scene.elements.iter().map(describe).collect()
}

#[test]
fn the_editor_and_the_files_draw_the_same_elements() {
    for level in [Level::Cluster, Level::Rows, Level::Terms, Level::Member] {
        let mut tab = Tab::led();
        tab.script("put x 1; isolate n1; request c2 put x 2 --endpoints=n1; run 4s");
        tab.script("put x 3 --endpoints=n2; heal; run 2s");
        tab.send(Msg::Show(level));
        let deck = deck::of_run(&mut tab.state.stage, "Mine", |claim| Words::EN.caption(claim));
        let deck = Rc::new(deck.expect("a demo"));
        tab.send(Msg::Deck(DeckMsg::Made(deck.clone())));

        let (width, height) = Slide::room();
        let room = Room::new(width as u32, height as u32);
        let mut show = Slideshow::new(&tab.state, ExportScope::AllSteps).expect("slides");
        let mut painter = FigurePainter::new(Words::EN, Theme::estimated());
        for slide in deck.shown() {
            tab.send(Msg::Deck(DeckMsg::Open(slide)));
            tab.wait(PLAYED_MS);
            let in_editor = drawing::of_state(Words::EN, &tab.state, room, false);

            assert!(show.open_next_step());
            show.finish_step();
            let in_file = Slide::scene(&mut painter, &show.state);
            assert_eq!(drawn(&in_editor.scene), drawn(&in_file), "{level:?}, slide {slide}");
        }
    }
}
