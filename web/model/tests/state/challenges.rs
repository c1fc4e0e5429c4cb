//! Challenges are won, counted and remembered.

use crate::support::tab::{Tab, lesson};
use engine::lab::{
    lesson::course::CHALLENGES,
    script::{Command, syntax::parse::parse_for_any},
};
use model::state::{
    lesson::session::Phase,
    msg::{GestureMsg, LessonMsg, Msg},
};

const SECOND: &str = "lesson=challenges.2";
const ITS_TASK: &str = "01-three-machines.4";

/// Returns the fewest moves that a later visit knows of.
fn best(tab: &Tab, task: &str) -> Option<usize> {
    *tab.beside("").state.library.progress.solved.get(task)?
}

#[test]
fn every_challenge_is_won_through_the_pages_messages_in_the_moves_of_our_solution() {
    let mut pars = Vec::new();
    for (challenge, number) in lesson(CHALLENGES).steps.iter().zip(1..) {
        let mut tab = Tab::open(&format!("lesson=challenges.{number}"));
        assert_eq!([tab.session().address()], *challenge.made_of);
        assert_ne!(tab.session().phase(), Phase::Solved);

        for line in tab.session().step().goal.clone().expect("a task").solution {
            let command = parse_for_any(&line).expect("it parses").expect("a command");
            let is_request = matches!(command, Command::Call { .. });
            tab.send(Msg::Gesture(GestureMsg::Run(vec![command])));
            if is_request {
                tab.wait(15_000.0);
            }
        }
        tab.wait(120_000.0);

        assert_eq!(tab.session().phase(), Phase::Solved, "challenge {number}");
        assert_eq!(best(&tab, &challenge.made_of[0]), tab.session().par(), "challenge {number}");
        pars.extend(tab.session().par());
    }
    assert_eq!((pars.len(), pars[0]), (12, 1));
}

#[test]
fn you_can_write_at_a_cut_off_leader_without_haste() {
    let mut tab = Tab::open("lesson=challenges.11");
    tab.send(Msg::Run(parse_for_any("isolate n1").expect("it parses").expect("a command")));
    tab.wait(120_000.0);
    tab.type_line("put pet bee --endpoints=n1");
    tab.wait(30_000.0);
    assert_eq!(tab.session().phase(), Phase::Solved);
}

#[test]
fn time_is_no_move_and_the_best_win_is_remembered() {
    let mut tab = Tab::open(SECOND);
    for (extra, fewest) in [("restart n3", 3), ("run 5s", 2), ("restart n3", 2)] {
        tab.script(&format!("restart n2; {extra}; run until leader; run 1s; put size 7"));
        assert_eq!(best(&tab, ITS_TASK), Some(fewest));
        tab.lesson(LessonMsg::Again);
    }
}

#[test]
fn neither_a_shown_solution_nor_a_friends_link_is_your_win() {
    let mut shown = Tab::open(SECOND);
    shown.lesson(LessonMsg::Solve);

    let mut friend = Tab::open(SECOND);
    friend.script("restart n2; run until leader; run 1s; put size 7");

    for mut tab in [shown, Tab::open(&friend.share())] {
        tab.script("get size");
        assert_eq!(tab.session().phase(), Phase::Solved);
        tab.lesson(LessonMsg::On);
        assert!(tab.beside("").state.library.progress.solved.is_empty());
    }
}

#[test]
fn a_shown_solution_plays_from_the_tasks_start_and_can_be_skipped() {
    let mut tab = Tab::open(SECOND);
    let start = tab.state.stage.lab.timeline().now();
    tab.lesson(LessonMsg::Solve);
    assert!(tab.state.stage.is_playing());
    assert_eq!(tab.state.stage.lab.timeline().now(), start);
    assert_eq!(tab.session().ticks(&tab.state.stage.lab), [false; 3]);

    tab.lesson(LessonMsg::Replay);
    assert!(!tab.state.stage.is_playing() && tab.session().is_at_rest(&tab.state.stage.lab));
    assert_eq!(tab.session().ticks(&tab.state.stage.lab), [true; 3]);
}

#[test]
fn a_command_a_link_and_the_next_step_dont_cut_a_playing_solution_short() {
    let playing = |address| {
        let mut tab = Tab::open(address);
        tab.lesson(LessonMsg::Solve);
        tab.wait(500.0);
        tab
    };

    let mut typed = playing(SECOND);
    typed.type_line("get pet");
    typed.wait(30_000.0);
    assert_eq!(typed.session().phase(), Phase::Solved);
    assert_eq!(typed.terminal().last().map(|it| it.trim()), Some("pet\nbee"));

    assert_eq!(Tab::open(&playing(SECOND).share()).session().phase(), Phase::Solved);

    let mut turned = playing("lesson=07-taken-back.4");
    let end = turned.session().answers.reached_at;
    turned.lesson(LessonMsg::On);
    assert_eq!(Some(turned.session().answers.since), end);
}

#[test]
fn a_challenge_keeps_its_address_and_leads_to_the_next() {
    let mut tab = Tab::open(SECOND);
    tab.script("restart n2");
    tab.lesson(LessonMsg::Open(lesson("glossary"), 1));
    tab.lesson(LessonMsg::Leave);
    tab.reload();
    assert_eq!((tab.address().as_str(), tab.session().challenge), (SECOND, Some(1)));

    tab.lesson(LessonMsg::On);
    assert_eq!(tab.address(), "lesson=challenges.3");
    assert!(!tab.state.library.progress.has_begun_reading());
}

#[test]
fn a_task_that_was_solved_before_wins_were_stored_stays_solved() {
    let mut tab = Tab::open(SECOND);
    tab.script("restart n2; run until leader; run 1s; put size 7");
    tab.lesson(LessonMsg::Leave);
    tab.window.profile.storage.borrow_mut().remove("etcdscope-solved");

    tab.beside(SECOND).lesson(LessonMsg::Again);
    assert_eq!(tab.beside("").state.library.progress.solved.get(ITS_TASK), Some(&None));
}

#[test]
fn old_values_dont_reach_todays_goal() {
    let mut tab = Tab::open("lesson=04-deleted.4");
    tab.script("put color a; put color b; put color gold");
    assert_ne!(Tab::open(&tab.share()).session().phase(), Phase::Solved);
}

/// Types the lines one after the other with the clock running, or runs them all at once.
fn is_won(challenge: usize, lines: &str, is_played: bool) -> bool {
    let mut tab = Tab::open(&format!("lesson=challenges.{challenge}"));
    if !is_played {
        tab.script(lines);
        return tab.session().phase() == Phase::Solved;
    }

    for line in lines.split("; ") {
        tab.type_line(line);
        if !line.starts_with("run") {
            tab.wait(300.0);
        }
    }
    tab.wait(30_000.0);
    tab.session().phase() == Phase::Solved
}

#[test]
fn no_challenge_is_won_without_its_idea_at_any_speed() {
    for (challenge, lines) in [
        (1, "put a 9"),
        (1, "del b"),
        (3, "put size 7; run 1s; isolate n1; run 3s"),
        (4, "move-leader 3760a4ec3b84f7fa --endpoints=n3"),
        (5, "mend n2 -> n1; run 1s; put pet dog --endpoints=n1; run 300ms"),
        (6, "get pet --endpoints=n3; put pet fox; run 300ms"),
        (9, "put pet cat; del pet; compact 15; run 300ms"),
        (10, "c2: watch pet --rev=6; run 300ms; put pet yak; run 300ms"),
        (11, "put size 1; run 300ms; crash n2; crash n3; run 2s"),
        (12, "crash n3; restart n5; run 5s; put pet dog; put pet dog; run 300ms"),
    ] {
        for is_played in [false, true] {
            assert!(!is_won(challenge, lines, is_played), "{challenge}: {lines}");
        }
    }
}

#[test]
fn other_honest_ways_win_at_any_speed() {
    for (challenge, lines) in [
        (1, "del ghost"),
        (
            2,
            "shutdown n1; run 2s; restart n1 --force-new-cluster; run 6s; \
             member add n4 --peer-urls=http://127.0.0.1:23804; run 1s; start n4; run 5s; put size 7",
        ),
        (3, "shutdown n1; run 3s; put size 7; run 1s"),
        (3, "crash n1; run 3s; put size 7; run 1s"),
        (4, "pause n3; run 3s; resume n3; run 1s"),
        (5, "isolate n1; run 3s; put pet dog --endpoints=n3; run 300ms"),
        (6, "isolate n2; del pet --endpoints=n1; get pet --endpoints=n2 --consistency=s"),
        (8, "isolate n3; del pet --endpoints=n3; run 4s; heal; run 3s"),
        (10, "put pet yak; put pet emu; c2: watch pet --rev=6; run 500ms"),
        (11, "isolate n1; put toy owl --endpoints=n1; run 2s"),
        (12, "restart n4; run 5s; crash n3; restart n5; run 3s"),
    ] {
        for is_played in [false, true] {
            assert!(is_won(challenge, lines, is_played), "{challenge}: {lines}");
        }
    }
}

#[test]
fn a_win_counts_although_it_is_undone_before_the_page_looks() {
    let mut tab = Tab::open("lesson=challenges.7");
    tab.script("del pet; put pet a; put pet b; put pet bee; put pet c; run 1s");
    tab.wait(1000.0);
    assert_eq!(best(&tab, "04-deleted.4"), Some(4));
}

#[test]
fn a_task_offers_the_writes_that_its_conditions_ask_for() {
    let mut tab = Tab::open("lesson=challenges.10");
    assert_eq!(tab.session().wanted_writes(), [("pet", "yak")]);

    tab.script("put pet yak");
    assert_eq!(tab.session().wanted_writes(), []);
}

#[test]
fn going_back_to_before_the_fault_is_a_detour_and_wins_nothing() {
    let mut tab = Tab::open(SECOND);
    let start = tab.state.stage.lab.timeline().acts().to_vec();
    let last_crash = start[start.len() - 2].moment;
    tab.script(&format!("seek {}", last_crash - 1));
    tab.script("run 10ms; get pet; run 5s; put size 7");
    assert!(tab.session().is_off_task() && tab.session().phase() != Phase::Solved);
}
