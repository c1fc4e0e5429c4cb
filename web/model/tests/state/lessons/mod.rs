//! Work in a lesson is kept, and a teacher's own lesson arrives whole or says why not.

mod article;
mod first;
mod kept;
mod knobs;
mod slides;

use crate::support::tab::{EXAM, Tab, lesson};
use engine::lab::lesson::{
    Piece,
    course::{LECTURE, SHORT_COURSE},
};
use model::state::{
    address::link::to_fragment,
    lesson::session::{LessonSession, Phase},
    msg::{LessonMsg, Msg},
    storage::device::NotStored,
    ui::notice::{Noticed, Torn},
};

const TASK: &str = "lesson=01-three-machines.4";
const SOLUTION: &str = "restart n2; run until leader; run 1s; put size 7";
const EXAM_SOLUTION: &str = "partition n1 | n2 | n3; run 4s";

fn solved() -> Tab {
    let mut tab = Tab::open(TASK);
    tab.script(SOLUTION);
    assert_eq!(tab.session().phase(), Phase::Solved);
    tab
}

fn open_exam(tab: &mut Tab, text: &str) {
    tab.lesson(LessonMsg::File("exam.md".into(), text.into()));
    tab.lesson(LessonMsg::On);
}

#[test]
fn a_task_comes_back_with_its_ticks_after_a_step_back_a_reload_and_a_closed_tab() {
    let mut tab = solved();
    tab.script("del size"); // a goal that was reached stays reached
    let screen = tab.screen();
    tab.lesson(LessonMsg::Back);
    tab.lesson(LessonMsg::On);
    assert_eq!(tab.screen(), screen);
    tab.reload();
    assert_eq!(tab.screen(), screen);
    assert_eq!(tab.beside(TASK).screen(), screen);
    assert_eq!(tab.session().answers.reached, [true; 3]);
}

#[test]
fn a_guess_is_kept_for_a_reader_but_not_for_a_lecture() {
    let mut tab = Tab::open("lesson=01-three-machines.2");
    tab.lesson(LessonMsg::Guess(1));
    tab.lesson(LessonMsg::See);
    tab.wait(1000.0);
    tab.reload();
    tab.wait(15_000.0);
    let later = tab.beside("lesson=01-three-machines.2");
    assert!(later.session().answers.guess == Some(1) && !later.session().is_undecided());
    assert!(tab.beside("lesson=01-three-machines.2&hall").session().is_undecided());
}

#[test]
fn an_untouched_lesson_stores_only_the_readers_place() {
    let mut tab = Tab::open("lesson=07-taken-back.1");
    tab.lesson(LessonMsg::On);
    tab.lesson(LessonMsg::Leave);
    assert_eq!(
        Vec::from_iter(tab.window.profile.storage.borrow().keys()),
        ["etcdscope-lesson-place"]
    );
}

#[test]
fn starting_a_step_again_moves_the_work_to_the_earlier_runs() {
    let mut tab = solved();
    let actions = tab.state.stage.lab.timeline().acts_in_all();
    tab.lesson(LessonMsg::Again);
    let later = tab.beside(TASK);
    assert_eq!(later.screen(), Tab::open(TASK).screen());
    assert_eq!(later.earlier(), [actions]);
}

#[test]
fn two_tabs_at_one_task_lose_neither_work() {
    let mut one = Tab::open(TASK);
    let mut other = one.beside(TASK);
    one.script("isolate n1");
    other.script(SOLUTION);
    one.send(Msg::Remember); // closing the idle tab doesn't bring its older work back
    let later = one.beside(TASK);
    assert_eq!(later.session().phase(), Phase::Solved);
    assert_eq!(later.earlier(), [one.state.stage.lab.timeline().acts_in_all()]);
}

#[test]
fn without_storage_the_work_lasts_as_long_as_the_page_and_the_page_says_so() {
    let mut tab = Tab::open(TASK);
    tab.window.profile.refusal.set(Some(NotStored::Forbidden));
    tab.script(SOLUTION);
    assert_eq!(tab.notice(), Some(Noticed::NoStorage));
    tab.lesson(LessonMsg::Back);
    tab.lesson(LessonMsg::On);
    assert!(tab.session().phase() == Phase::Solved && tab.is_fleeting());
}

#[test]
fn forgetting_removes_the_work() {
    let mut tab = solved();
    tab.lesson(LessonMsg::Forget);
    tab.lesson(LessonMsg::Leave);
    assert!(tab.window.profile.storage.borrow().is_empty());
}

#[test]
fn a_term_that_was_looked_up_leads_back_to_the_task() {
    let mut tab = solved();
    let screen = tab.screen();
    tab.lesson(LessonMsg::Open(lesson("glossary"), 1));
    tab.reload();
    tab.lesson(LessonMsg::Leave);
    assert_eq!(tab.screen(), screen);
}

#[test]
fn the_edited_lesson_comes_back_and_is_shared() {
    let mut tab = Tab::open("");
    open_exam(&mut tab, EXAM);
    tab.script(EXAM_SOLUTION);
    open_exam(&mut tab, &EXAM.replace("## No leader", "## Leaderless"));
    tab.reload();
    for tab in [&Tab::open(&tab.share()), &tab] {
        assert_eq!(tab.session().step().title, "Leaderless");
        assert_eq!(tab.session().phase(), Phase::Solved, "other words are the same task");
    }
    open_exam(&mut tab, &EXAM.replace("blue", "pink"));
    assert_ne!(tab.session().phase(), Phase::Solved, "other commands are another task");
}

#[test]
fn homework_continues_from_its_link_and_an_answer_never_replaces_the_teachers_work() {
    let mut teacher = Tab::open("");
    open_exam(&mut teacher, EXAM);
    let homework = teacher.share();
    teacher.script("crash n1");
    let tried = teacher.screen();

    let mut student = Tab::open(&homework);
    student.script(EXAM_SOLUTION);
    let mut next_day = student.beside(&homework);
    assert!(
        next_day.session().phase() == Phase::Solved
            && next_day.notice() == Some(Noticed::WorkIsBack)
    );

    let mut marking = teacher.beside(&next_day.share());
    marking.lesson(LessonMsg::Back);
    marking.lesson(LessonMsg::On);
    assert_eq!(marking.session().phase(), Phase::Solved);
    assert_eq!(teacher.beside(&homework).screen(), tried);
}

#[test]
fn a_link_that_is_cut_anywhere_in_its_lesson_says_so() {
    let mut teacher = Tab::open("");
    open_exam(&mut teacher, EXAM);
    let link = teacher.share();
    let first = link.find("own.2").expect("the lesson's place") + "own.2".len();
    let of_earlier_release = include_str!("../own-lesson-link-cut.txt");
    for cut in (first..link.len()).map(|end| &link[..end]).chain([of_earlier_release]) {
        let tab = Tab::open(cut);
        assert_eq!(tab.notice(), Some(Noticed::Torn(Torn::Cut)), "{cut}");
        assert!(!tab.state.stage.lab.has_actions());
    }
}

#[test]
fn a_link_to_a_faulty_or_missing_lesson_says_why() {
    for text in [EXAM.replace("lab: run", "Lab: run"), EXAM.to_string() + &"words ".repeat(50_000)]
    {
        let notice = Tab::open(&format!("lesson=own.1&own={}", to_fragment(&text))).notice();
        assert!(matches!(notice, Some(Noticed::BadLesson(_))), "{notice:?}");
    }
    assert_eq!(Tab::open("lesson=own.1").notice(), Some(Noticed::Torn(Torn::NoLesson)));
    assert_eq!(Tab::open("lesson=07-tak").notice(), Some(Noticed::Torn(Torn::UnknownLesson)));
}

#[test]
fn reaching_the_end_counts_as_read_and_a_new_tab_can_continue_an_unfinished_lesson() {
    let mut tab = Tab::open("lesson=07-taken-back.4");
    let mut later = tab.beside("");
    let (name, step) = later.state.library.progress.place.clone().expect("a place");
    later.lesson(LessonMsg::Visit(name, step));
    assert_eq!((later.address().as_str(), later.session().step), ("lesson=07-taken-back.4", 3));
    // the end, and a step that goes deeper
    for _ in 0..2 {
        tab.lesson(LessonMsg::On);
        let progress = tab.beside("").state.library.progress;
        assert!(progress.has_read("07-taken-back") && progress.place.is_none());
    }
}

#[test]
fn a_remote_goes_through_the_lecture_and_all_the_way_back() {
    let mut tab = Tab::open("lesson=lecture&hall");
    let mut press_all = |is_forward| {
        let place = |it: &LessonSession| (it.step, it.side, it.position_index(), it.walked());
        let mut places = vec![place(tab.session())];
        while let Some(msg) = tab.state.remote(is_forward) {
            tab.send(msg);
            places.push(place(tab.session()));
            assert!(places.len() < 200, "it's stuck at {:?}", places.last());
        }
        places.dedup();
        places
    };
    let forward = press_all(true);
    assert_eq!(forward.last(), Some(&(lesson(LECTURE).steps.len() - 1, 8, Some(1), None)));
    let positions = forward.iter().filter(|(_, _, position, _)| position.is_some());
    let beats = forward.iter().filter(|(.., walked)| walked.is_some());
    assert_eq!((positions.count(), beats.count()), (25, 13), "{forward:?}");
    assert_eq!(press_all(false), Vec::from_iter(forward.into_iter().rev()));
}

#[test]
fn the_course_goes_on_after_the_lesson_that_was_read_last() {
    let mut tab = Tab::open("lesson=half-an-hour.3");
    assert_eq!(tab.beside("").state.library.progress.place, Some((SHORT_COURSE.into(), 2)));

    for name in ["15-watch", "17-lock", "15-watch"] {
        tab.visit(&format!("lesson={name}.5"));
    }
    assert_eq!(tab.beside("").state.library.progress.last_read(), Some("15-watch"));
}

#[test]
fn the_last_write_of_the_short_course_needs_no_crashed_follower() {
    // the reader may go on before, during or after the election
    for (wait, follower) in [("10ms", 0), ("1500ms", 1), ("6s", 0), ("6s", 1)] {
        let mut tab = Tab::open("lesson=half-an-hour.15");
        for piece in tab.session().step().text.concat() {
            if let Piece::Code(line) = piece {
                tab.script(&format!("{line}; run {wait}"));
            }
        }

        let world = tab.state.stage.lab.timeline().world();
        let followers: Vec<_> =
            world.machine_ids().filter(|id| Some(*id) != world.leader()).collect();
        tab.script(&format!("crash {}", followers[follower]));
        assert_eq!(tab.script("put pet hen --command-timeout=500ms").trim(), "OK", "{wait}");
    }
}

#[test]
fn a_task_only_says_that_the_clock_is_stopped_while_it_is() {
    for start in [Msg::NewCluster(3), Msg::Play] {
        let mut tab = Tab::open(TASK);
        assert!(tab.state.stage.waits_for_reader());

        tab.send(start);
        assert!(tab.state.stage.is_playing() && !tab.state.stage.waits_for_reader());
    }
}

#[test]
fn a_goal_is_not_reached_any_more_when_its_history_is_gone() {
    let is_done =
        |tab: &Tab| tab.state.stage.guide.session().expect("a lesson").phase() == Phase::Solved;
    let mut tab = Tab::open("lesson=07-taken-back.4");
    let begun = tab.state.stage.lab.timeline().cursor();
    tab.lesson(LessonMsg::Solve);
    tab.send(Msg::Seek(begun));
    assert!(is_done(&tab));

    tab.script("crash n1");
    assert!(!is_done(&tab));
}

#[test]
fn a_link_to_a_missing_step_or_lesson_opens_the_nearest_page() {
    let mut tab = Tab::open("lesson=07-taken-back.99");
    assert_eq!(tab.state.stage.guide.session().map(|it| it.step + 1), Some(7));

    tab.visit("lesson=no-such-lesson.1");
    assert_eq!(tab.state.stage.ui.learn, Some(Default::default()));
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
    assert!(tab.state.stage.guide.session().is_some());
    tab.lesson(LessonMsg::Leave);
    assert_eq!(tab.script("get precious"), "precious\nwork");
}
