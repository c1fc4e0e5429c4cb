//! A frame takes and reports the name and the step numbers that its address has used.

use crate::support::tab::{LESSONS, Tab, Window, lesson};
use engine::lab::lesson::course::LECTURE;
use model::state::{
    State,
    msg::{LessonMsg, Msg},
    storage::device::{Device, Entry},
};
use std::rc::Rc;

fn frame(lesson: &str) -> Tab {
    let window = Window { is_framed: true, ..Window::default() };
    Tab::open_in(window, &format!("lesson={lesson}&embed"))
}

#[test]
fn a_frame_with_an_old_name_takes_and_reports_the_old_numbers() {
    for (name, count) in
        [("lecture", 31), ("16-leases", 5), ("21-raft-in-2013", 7), ("28-the-upgrade", 6)]
    {
        let mut tab = frame(name);
        for number in 1..=count {
            tab.lesson(LessonMsg::Posted(number - 1));
            let step = tab.state.stage.guide.session().expect("a lesson").step();
            assert_eq!(step.old_addresses, [format!("{name}.{number}")]);
            assert_eq!(tab.state.reported_step(), Some((name.into(), number, count)));
        }

        // that number is out of range
        tab.lesson(LessonMsg::Posted(count));
        tab.reload();
        assert_eq!(tab.state.reported_step(), Some((name.into(), count, count)));
    }
}

#[test]
fn a_slide_that_the_old_lecture_did_not_have_counts_as_the_one_before_it() {
    let mut tab = frame("lecture");
    tab.lesson(LessonMsg::Go(10));
    assert!(tab.state.stage.guide.session().is_some_and(|it| it.step().old_addresses.is_empty()));
    assert_eq!(tab.state.reported_step(), Some(("lecture".into(), 10, 31)));
}

#[test]
fn a_frame_with_todays_name_has_todays_numbers() {
    let mut tab = frame("lecture.21");
    tab.visit(&format!("lesson={LECTURE}&embed"));
    tab.lesson(LessonMsg::Posted(20));
    assert_eq!(tab.state.stage.guide.session().map(|it| it.step), Some(20));
    assert_eq!(tab.state.reported_step(), Some((LECTURE.into(), 21, lesson(LECTURE).steps.len())));
}

#[test]
fn messages_that_come_before_the_lessons_take_effect_once_those_are_there() {
    for (name, posted, expected) in
        [("07-taken-back", 2, 3), ("lecture", 20, 21), ("lecture", 99, 1)]
    {
        let window = Rc::new(Window { is_framed: true, ..Window::default() });
        let entry = Entry { fragment: format!("lesson={name}.1&embed"), visit: None };
        window.push_entry(entry.clone());
        let mut state = State::new(window, entry, "en");

        let loaded = LessonMsg::Loaded("en", Some(LESSONS.with(Rc::clone)));
        for msg in [Msg::Lesson(LessonMsg::Posted(posted)), Msg::Seek(5), Msg::Lesson(loaded)] {
            state.update(msg, 0.0);
            state.advance(0.0, || false);
        }
        assert_eq!(state.reported_step().map(|(_, step, _)| step), Some(expected), "{name}");
        assert_eq!(state.stage.lab.timeline().cursor(), 5, "{name}");
    }
}
