//! A reader's work isn't shared or lost unasked, and their place stays.

use crate::support::tab::{EXAM, Tab};
use model::state::{
    learn::LearnMsg,
    lesson::session::Phase,
    msg::{ArticleMsg, LessonMsg, Msg},
};
use serde_json::{Value, json};

const TASK: &str = "07-taken-back.4";

fn with_work() -> Tab {
    let mut tab = Tab::open(&format!("lesson={TASK}"));
    tab.script("put mine zebra");
    tab
}

fn has_zebra(tab: &mut Tab) -> bool {
    tab.script("get mine").contains("zebra")
}

#[test]
fn share_gives_the_section_on_the_screen_without_your_work() {
    let mut tab = with_work();
    assert_eq!(tab.state.links().link_to_share(), Ok(format!("lesson={TASK}")));
    assert!(has_zebra(&mut Tab::open(&tab.state.links().link_with_run().expect("an answer"))));

    tab.send(Msg::Article(ArticleMsg::Scrolled(0)));
    assert_eq!(tab.state.links().link_to_share().ok(), Some("lesson=07-taken-back.1".into()));
    assert_eq!(tab.state.links().shortest_link(), tab.state.links().link_to_share().ok());
}

#[test]
fn a_teachers_link_doesnt_have_their_solution() {
    let mut tab = Tab::open("");
    tab.lesson(LessonMsg::File("exam.md".into(), EXAM.into()));
    let task = tab.session().lesson.steps.iter().position(|step| step.goal.is_some());
    tab.lesson(LessonMsg::Go(task.expect("a task")));
    tab.lesson(LessonMsg::Solve);

    for link in [tab.state.links().link_to_share().ok(), tab.state.links().shortest_link()] {
        let student = Tab::open(&link.expect("a link"));
        assert_eq!(Some(student.session().step), task);
        assert_ne!(student.session().phase(), Phase::Solved);
    }
}

#[test]
fn the_address_and_a_reload_follow_the_reader_to_a_side_figure() {
    let mut tab = Tab::open("lesson=16-lease-ttl.1");
    let side = tab.session().figures().filter(|it| it.side > 0).last().expect("a side figure");
    tab.send(Msg::Article(ArticleMsg::Scrolled(side.figure_index())));
    let address = format!("lesson=16-lease-ttl.{}&figure={}", side.step + 1, side.side + 1);
    assert_eq!(tab.address(), address);

    let jumps = tab.state.stage.article.jumps;
    tab.send(Msg::Speak("zh-Hans"));
    assert_eq!(tab.state.stage.article.jumps, jumps, "a translation doesn't scroll to a heading");
    tab.reload();
    assert_eq!(tab.state.stage.figure_in_sight(), Some(side.figure_index()));
}

#[test]
fn back_returns_to_the_results_of_a_search() {
    let mut tab = Tab::open("learn");
    tab.send(Msg::Learn(LearnMsg::Search("lease".into())));
    tab.lesson(LessonMsg::Visit("16-lease-ttl".into(), 1));
    tab.back();
    assert_eq!(tab.state.library.query, "lease");
}

#[test]
fn forgetting_can_be_undone_also_after_a_reload_and_new_work() {
    let mut tab = with_work();
    tab.visit("lesson=challenges.1");
    tab.script("crash leader; run until became-leader; run 1s");
    tab.send(Msg::Learn(LearnMsg::Play));
    let progress = tab.state.library.progress.clone();
    assert!(!progress.solved.is_empty());

    tab.lesson(LessonMsg::Forget);
    assert!(!has_zebra(&mut tab.beside(&format!("lesson={TASK}&hall"))));
    tab.reload();
    tab.lesson(LessonMsg::UndoForget);
    assert_eq!(tab.beside("").state.library.progress.solved, progress.solved);
    assert!(has_zebra(&mut tab.beside(&format!("lesson={TASK}"))));

    // the newer work stays at its step, and the older joins the earlier runs
    tab.lesson(LessonMsg::Forget);
    tab.beside(&format!("lesson={TASK}")).script("put mine yak");
    tab.lesson(LessonMsg::UndoForget);
    assert!(tab.beside(&format!("lesson={TASK}")).script("get mine").contains("yak"));
    tab.send(Msg::BringBack(Some(tab.earlier_runs()[0].id)));
    assert!(has_zebra(&mut tab));
}

#[test]
fn a_step_offers_the_work_that_a_release_has_displaced() {
    let tab = with_work();
    let name = format!("etcdscope-work-{TASK}");
    let mut work: Value =
        serde_json::from_str(&tab.window.profile.storage.borrow()[&name]).expect("work");
    // the step had other commands then
    work["task"] = json!(1);
    tab.window.profile.storage.borrow_mut().insert(name, work.to_string());

    let mut reader = tab.beside("lesson=07-taken-back.1");
    assert_eq!(reader.offered(), None);
    let figure = reader.session().at(3).figure_index();
    reader.send(Msg::Article(ArticleMsg::Scrolled(figure)));
    assert!(reader.offered().is_some());

    let mut later = tab.beside(&format!("lesson={TASK}"));
    assert_eq!(later.earlier_runs()[0].step.as_ref().map(|step| step.number), Some(4));
    later.send(Msg::BringBack(Some(later.offered().expect("it's still offered"))));
    assert!(has_zebra(&mut later));
    assert_eq!(tab.beside(&format!("lesson={TASK}")).offered(), None);
}

#[test]
fn work_follows_a_figure_that_a_release_has_moved() {
    let tab = with_work();
    let mut storage = tab.window.profile.storage.borrow_mut();
    let work = storage.remove(&format!("etcdscope-work-{TASK}")).expect("work");
    storage.insert(format!("etcdscope-work-{TASK}-2"), work);
    drop(storage);
    assert!(has_zebra(&mut tab.beside(&format!("lesson={TASK}"))));
}
