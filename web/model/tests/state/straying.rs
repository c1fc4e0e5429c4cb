//! A visitor who doesn't do what a lesson or the tour expects.

use crate::support::tab::Tab;
use model::state::{
    guide::tour::StopState,
    msg::{LessonMsg, Msg, TourMsg},
    ui::Dialog,
};

#[test]
fn a_goal_is_not_reached_any_more_when_its_history_is_gone() {
    let is_done = |tab: &Tab| tab.state.guide.reading().expect("a lesson").is_done();
    let mut tab = Tab::open("lesson=07-taken-back.4");
    let begun = tab.state.lab.timeline().cursor();
    tab.lesson(LessonMsg::Solve);
    tab.send(Msg::Seek(begun));
    assert!(is_done(&tab));

    tab.script("crash n1");
    assert!(!is_done(&tab));
}

#[test]
fn a_link_to_a_missing_step_or_lesson_opens_the_nearest_page() {
    let mut tab = Tab::open("lesson=07-taken-back.99");
    assert_eq!(tab.state.guide.reading().map(|it| it.step + 1), Some(7));

    tab.visit("lesson=no-such-lesson.1");
    assert_eq!(tab.state.ui.dialog, Some(Dialog::Lessons));
}

#[test]
fn the_readers_own_run_survives_opening_several_lessons() {
    let mut tab = Tab::led();
    tab.script("put precious work");
    for name in ["01-three-machines", "07-taken-back"] {
        tab.lesson(LessonMsg::Visit(name.into(), 0));
        tab.script("cluster 3; isolate n1");
        tab.lesson(LessonMsg::Leave);
    }

    tab.lesson(LessonMsg::Visit("01-three-machines".into(), 0));
    tab.script("isolate n1");
    tab.reload();
    assert!(tab.state.guide.reading().is_some());
    tab.lesson(LessonMsg::Leave);
    assert_eq!(tab.script("get precious"), "precious\nwork");
}

/// Commands that visitors may type instead of pressing the tour's button. `*` stands for the leader.
const OTHERWISE: [&str; 6] = [
    "put shape round; run 1s",
    "del shape; run 1s",
    "put shape flat; run 1s",
    "get shape",
    "isolate *; put shape square --endpoints=* --command-timeout=1s; run until leader; run 1s",
    "heal; run 3s",
];

#[test]
fn the_tour_continues_after_unexpected_actions() {
    let mut tab = Tab::open("");
    tab.send(Msg::Tour(TourMsg::Begin));
    for lines in OTHERWISE {
        let leader = tab.state.lab.timeline().world().leader().expect("a leader");
        for line in lines.replace('*', &leader.to_string()).split("; ") {
            tab.script(line);
        }
        assert_eq!(tab.state.guide.tour().map(|it| it.state), Some(StopState::Reached), "{lines}");
        tab.send(Msg::Tour(TourMsg::Next));
    }
    assert!(tab.state.guide.tour().is_none());
}
