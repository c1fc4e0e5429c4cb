//! Whatever replaces a run in a lesson keeps the reader's work.

use crate::support::tab::{EXAM, Tab, lesson};
use engine::lab::script::share::open;
use model::state::{
    lab::terminal::scrollback::FIRST,
    lesson::session::Phase,
    msg::{LessonMsg, Msg},
    storage::device::{Device, NotStored, Shelf},
};

const TASK: &str = "lesson=07-taken-back.4";
const HOMEWORK: &str = "put hw 1";

fn at_work(address: &str) -> Tab {
    let mut tab = Tab::open(address);
    tab.type_line("isolate n3");
    tab.type_line(&format!("request c2 {HOMEWORK} --endpoints=n3"));
    tab
}

fn shows_homework(tab: &Tab) -> bool {
    open::write(tab.state.stage.lab.timeline()).expect("a text").contains(HOMEWORK)
}

/// Returns each way to replace a run in a lesson, with a step at which it works.
fn replacements() -> [(&'static str, Msg); 4] {
    [
        (TASK, Msg::Lesson(LessonMsg::Solve)),
        (TASK, Msg::NewCluster(3)),
        (TASK, Msg::Type(FIRST, "cluster 3".into())),
        ("lesson=01-three-machines.2", Msg::Lesson(LessonMsg::See)),
    ]
}

#[test]
fn replaced_homework_is_among_the_earlier_runs_of_the_next_visit() {
    let in_lecture = ("lesson=07-taken-back.4&hall", Msg::Lesson(LessonMsg::On));
    for (address, replacement) in replacements().into_iter().chain([in_lecture]) {
        let mut tab = at_work(address);
        tab.send(replacement.clone());
        assert!(!shows_homework(&tab));

        let mut later = tab.beside("");
        assert_eq!(later.earlier().len(), 1, "{replacement:?}");
        later.send(Msg::BringBack(Some(later.earlier_runs()[0].id)));
        assert!(shows_homework(&later), "{replacement:?}");
        assert_eq!(later.address(), address.trim_end_matches("&hall"));
    }
}

#[test]
fn replaced_homework_is_offered_and_comes_back_at_its_step() {
    for (address, replacement) in replacements() {
        let mut tab = at_work(address);
        tab.send(replacement.clone());
        tab.send(Msg::BringBack(tab.offered()));

        assert_eq!(tab.address(), address);
        assert!(shows_homework(&tab) && shows_homework(&tab.beside(address)), "{replacement:?}");
        assert!(
            tab.state
                .stage
                .guide
                .session()
                .is_some_and(|it| it.phase() != Phase::Solved && !it.is_off_task())
        );
    }
}

fn is_done(tab: &Tab) -> bool {
    tab.state
        .stage
        .guide
        .session()
        .is_some_and(|it| it.phase() == Phase::Solved && !it.answers.is_solved)
}

fn bring_back_newest(tab: &mut Tab) {
    tab.send(Msg::BringBack(Some(tab.earlier_runs()[0].id)));
}

#[test]
fn the_offer_of_replaced_homework_outlasts_a_reload_until_it_is_declined() {
    for (address, replacement) in replacements() {
        let mut tab = at_work(address);
        tab.send(replacement.clone());
        tab.reload();
        assert!(tab.offered().is_some(), "{replacement:?}");

        tab.send(Msg::BringBack(None));
        tab.reload();
        assert_eq!((tab.offered(), tab.earlier().len()), (None, 1), "{replacement:?}");

        bring_back_newest(&mut tab);
        assert!(shows_homework(&tab) && tab.address() == address, "{replacement:?}");
        assert_eq!(tab.beside("").earlier(), [0; 0], "its step has it: {replacement:?}");
    }
}

#[test]
fn a_solved_task_that_another_tab_replaces_is_offered_in_both_and_can_be_handed_in() {
    let mut first = Tab::open(TASK);
    let mut second = first.beside(TASK);
    first.script(&format!("isolate n3; {HOMEWORK} --endpoints=n3; run 6s; heal; run 2s"));
    assert!(is_done(&first));
    second.script("get pet");
    assert!(second.offered().is_some());

    first.lesson(LessonMsg::On);
    first.lesson(LessonMsg::Back);
    first.send(Msg::BringBack(first.offered()));
    assert!(is_done(&first) && is_done(&first.beside(TASK)));
    assert!(is_done(&Tab::open(&first.share())));
    assert_eq!(first.beside("").earlier(), [second.state.stage.lab.timeline().acts_in_all()]);
}

#[test]
fn kept_homework_is_named_after_its_step_before_the_lessons_are_loaded() {
    let mut tab = at_work(TASK);
    tab.script("run 6s; heal; run 2s");
    tab.lesson(LessonMsg::Again);
    assert_eq!(tab.offered(), None, "the reader has asked for a fresh start");

    let later = tab.beside("");
    let step = later.earlier_runs()[0].step.clone().expect("it has a step");
    assert!(later.state.library.course.is_none());
    assert_eq!(step.lesson_title, lesson("07-taken-back").title);
    assert_eq!((step.number, step.is_solved), (4, true));
}

#[test]
fn homework_on_a_teachers_lesson_brings_that_lesson_back() {
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("exam.md".into(), EXAM.into()));
    tab.lesson(LessonMsg::On);
    tab.script("partition n1 | n2 | n3; run 4s");
    tab.lesson(LessonMsg::Again);

    let mut later = tab.beside("");
    bring_back_newest(&mut later);
    assert!(is_done(&later) && is_done(&Tab::open(&later.share())));
}

#[test]
fn homework_whose_step_is_another_one_by_now_opens_outside_the_lesson() {
    let mut tab = at_work(TASK);
    tab.lesson(LessonMsg::Solve);
    for text in tab.window.profile.storage.borrow_mut().values_mut() {
        *text = text.replace("07-taken-back", "06-reading");
    }

    let mut later = tab.beside("");
    bring_back_newest(&mut later);
    assert!(shows_homework(&later) && later.state.stage.guide.session().is_none());
}

#[test]
fn homework_stays_among_the_earlier_runs_if_its_step_cannot_store_it() {
    let mut tab = at_work(TASK);
    tab.lesson(LessonMsg::Again);
    tab.window.profile.refusal.set(Some(NotStored::Full));
    bring_back_newest(&mut tab);
    assert!(shows_homework(&tab));
    assert_eq!(tab.beside("").earlier().len(), 1);
}

#[test]
fn a_new_cluster_in_a_task_is_a_detour() {
    let mut tab = at_work(TASK);
    tab.type_line("cluster 3; crash n1");
    assert!(tab.state.stage.guide.detour().is_some());
    assert!(shows_homework(&tab.beside(TASK)));
    assert!(tab.beside("").earlier().contains(&1), "the new cluster is kept too");

    tab.send(Msg::Lesson(LessonMsg::Return));
    assert!(shows_homework(&tab) && tab.state.stage.guide.detour().is_none());
    assert_eq!(tab.offered(), None);
}

#[test]
fn an_untouched_step_and_work_that_stays_at_its_step_leave_no_earlier_run() {
    for (address, replacement) in replacements() {
        let mut tab = Tab::open(address);
        tab.send(replacement);
        assert!(tab.earlier().is_empty());
    }

    let mut tab = at_work(TASK);
    for msg in [LessonMsg::Back, LessonMsg::On, LessonMsg::Leave] {
        tab.lesson(msg);
    }
    assert!(tab.earlier().is_empty());
}

#[test]
fn work_on_a_slide_of_the_released_lecture_joins_the_earlier_runs() {
    let tab = at_work("lesson=how-etcd-works.2");
    let device = &tab.window;
    let name = "etcdscope-work-how-etcd-works.2";
    let work = device.get(Shelf::Lasting, name).expect("it's stored");
    device.remove(Shelf::Lasting, name);
    device.set(Shelf::Lasting, "etcdscope-work-lecture.25", &work).expect("there's room");

    let mut later = tab.beside("lesson=lecture.25");
    later.send(Msg::BringBack(Some(later.earlier_runs()[0].id)));
    assert!(shows_homework(&later));
}
