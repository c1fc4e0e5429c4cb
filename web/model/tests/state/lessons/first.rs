//! The first lesson: you cause the trouble, and guess the cure.

use crate::support::tab::Tab;
use model::state::{lesson::session::Phase, msg::LessonMsg};

/// Longer than any trouble plays.
const PLAYED_MS: f64 = 30_000.0;

#[test]
fn the_trouble_waits_for_its_button_and_the_clock_stops_after_it() {
    let mut tab = Tab::open("lesson=build-etcd.5");
    let leader = |tab: &Tab| tab.state.stage.lab.timeline().world().leader();
    tab.wait(PLAYED_MS);
    assert!(tab.session().phase() == Phase::BeforeTrouble && leader(&tab).is_some());

    tab.lesson(LessonMsg::Cause);
    tab.wait(PLAYED_MS);
    assert!(tab.session().phase() != Phase::BeforeTrouble && !tab.state.stage.is_playing());
    assert_eq!(leader(&tab), None, "the election is the question's answer");
}

#[test]
fn a_reload_keeps_the_guess_and_gives_nothing_away() {
    let mut tab = Tab::open("lesson=build-etcd.5&figure=2");
    tab.lesson(LessonMsg::Cause);
    tab.wait(PLAYED_MS);
    tab.lesson(LessonMsg::Guess(1));
    tab.reload();
    tab.lesson(LessonMsg::Cause);
    tab.wait(PLAYED_MS);

    assert_eq!(tab.session().answers.guess, Some(1));
    assert_eq!(tab.state.stage.lab.timeline().world().leader(), None);
}
