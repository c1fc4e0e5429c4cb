//! The demos that earlier releases have saved and linked keep their slides.

use super::{PLAYED_MS, line};
use crate::support::tab::Tab;
use engine::sim::MomentId;
use model::state::{
    State,
    demo::{DeckMsg, deck::Deck},
    export::{ExportScope, Slideshow},
    msg::LessonMsg,
    ui::level::Level,
};

/// A slide's caption, its view, and the moment and the microsecond at which it ends.
type Shown<'a> = (&'a str, Level, MomentId, u64);

struct Released {
    file: &'static str,
    link: &'static str,
    slides: &'static [Shown<'static>],
    last_line: &'static str,
}

const RELEASED: [Released; 3] = [
    Released {
        file: include_str!("../../../../e2e/tests/given/demo-saved-by-1891b249.md"),
        link: include_str!("../../../../e2e/tests/given/demo-linked-by-1891b249.txt"),
        slides: &[
            ("A put of pet becomes revision 2.", Level::Cluster, 152, 1_773_495),
            ("狗 is written first", Level::Lanes, 209, 2_910_787),
        ],
        last_line: "crash n1",
    },
    Released {
        file: include_str!("../../../../e2e/tests/given/demo-saved-by-288e8e1d.md"),
        link: include_str!("../../../../e2e/tests/given/demo-linked-by-288e8e1d.txt"),
        slides: &[
            ("A put of pet becomes revision 2.", Level::Cluster, 152, 1_773_495),
            ("狗 is written first", Level::Lanes, 209, 2_910_787),
        ],
        last_line: "crash n1",
    },
    Released {
        file: include_str!("../../../../e2e/tests/given/demo-saved-by-640cb80e.md"),
        link: include_str!("../../../../e2e/tests/given/demo-linked-by-640cb80e.txt"),
        slides: &[
            ("n1 wins the election.", Level::Cluster, 77, 1_628_876),
            ("狗 is written first", Level::Lanes, 167, 1_833_495),
            ("n1, the leader, has crashed.", Level::Cluster, 188, 2_133_495),
            ("n3 wins the election.", Level::Cluster, 236, 3_338_346),
        ],
        last_line: "crash n1",
    },
];

impl Released {
    fn tabs(&self) -> [Tab; 2] {
        let mut from_file = Tab::open("");
        from_file.lesson(LessonMsg::File("demo.md".into(), self.file.into()));
        [from_file, Tab::open(self.link.trim_end().trim_start_matches('#'))]
    }
}

fn shown(state: &State) -> Shown<'_> {
    let (session, timeline) =
        (state.stage.lesson_session().expect("a slide"), state.stage.lab.timeline());
    (&session.step().title, state.stage.ui.level, timeline.cursor(), timeline.now().us())
}

#[test]
fn a_released_demo_is_presented_with_the_same_slides() {
    for demo in RELEASED {
        for mut tab in demo.tabs() {
            assert_eq!(tab.notice(), None);
            tab.edit(DeckMsg::Present);
            for (at, slide) in demo.slides.iter().enumerate() {
                if at > 0 {
                    tab.turn_page(true);
                }
                assert!(tab.state.stage.is_playing(), "{slide:?}");
                tab.wait(PLAYED_MS);
                assert_eq!(shown(&tab.state), *slide);
            }
            assert_eq!((tab.state.remote(true), &*line(&tab.state)), (None, demo.last_line));
        }
    }
}

#[test]
fn a_released_demo_is_exported_with_the_same_slides() {
    for demo in RELEASED {
        for tab in demo.tabs() {
            let mut show = Slideshow::new(&tab.state, ExportScope::AllSteps).expect("slides");
            for slide in demo.slides {
                assert!(show.open_next_step());
                show.finish_step();
                assert_eq!(shown(&show.state), *slide);
            }
            assert_eq!(line(&show.state), demo.last_line);
            assert!(!show.open_next_step());
        }
    }
}

#[test]
fn a_released_demo_is_edited_as_it_was_and_only_gets_the_waits_that_you_add() {
    for demo in RELEASED {
        let saved = Deck::parse(demo.file).expect("a demo");
        for mut tab in demo.tabs() {
            tab.edit(DeckMsg::Edit);
            assert!(tab.state.stage.is_editing());
            assert_eq!(tab.deck(), saved);

            tab.edit(DeckMsg::Open(saved.slides.len() - 1));
            tab.type_line("run 2s");
            tab.type_line("get pet");
            assert!(tab.deck().slides.starts_with(&saved.slides));
            assert_eq!(tab.deck().shown().count(), demo.slides.len() + 2);
        }
    }
}

#[test]
fn a_pause_in_a_demo_without_waits_doesnt_become_a_slide() {
    let mut tab = Tab::led();
    tab.script("lease grant 60; run 3s; put pet dog");
    tab.make_demo();
    // an earlier release wrote the same file without them
    let mut old = tab.deck();
    old.slides.retain(|slide| slide.wait.is_none());
    assert_ne!(old, tab.deck());

    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("demo.md".into(), old.to_string().into()));
    assert_eq!(tab.deck(), old);
    tab.edit(DeckMsg::Open(old.slides.len() - 1));
    tab.type_line("get pet");
    assert!(tab.deck().slides.starts_with(&old.slides));
    assert_eq!(tab.deck().shown().count(), old.shown().count() + 1);
}
