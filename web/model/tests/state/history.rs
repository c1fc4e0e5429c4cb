//! The address, the browser's history, reloads and frames.

use crate::support::tab::{Tab, Window, lesson, two_minutes};
use account::Part;
use model::state::{
    learn::LearnMsg,
    msg::{LessonMsg, Msg, StoryMsg},
    story::stories::StoryId,
    ui::{
        learn::LearnPage,
        level::{Level, Tool},
        notice::Noticed,
    },
};
use std::fs;

/// Returns messages that lead from place to place, each with its address.
fn walk() -> [(Msg, &'static str); 9] {
    [
        (Msg::Show(Level::Member), "inside=n1"),
        (Msg::Show(Level::Part(Part::Wal)), "inside=n1.wal"),
        (Msg::Story(StoryMsg::Begin(StoryId::Put)), "story=put.n1.1"),
        (Msg::Learn(LearnMsg::Show(LearnPage::Topics)), "story=put.n1.1&learn"),
        (Msg::Lesson(LessonMsg::Open(lesson("07-taken-back"), 0)), "lesson=07-taken-back.1"),
        (Msg::Lesson(LessonMsg::Go(1)), "lesson=07-taken-back.2"),
        (Msg::Show(Level::Cluster), "lesson=07-taken-back.2&view=ring"),
        (two_minutes(), "lesson=two-minutes.1"),
        (Msg::Show(Level::Tool(Tool::Odds)), "lesson=two-minutes.1&tool=odds"),
    ]
}

#[test]
fn back_and_forward_return_to_every_place_even_after_a_reload() {
    let mut tab = Tab::led();
    tab.script("put a 1 --endpoints=n1");
    let mut screens = vec![tab.screen()];
    for (msg, address) in walk() {
        tab.send(msg);
        assert_eq!(tab.address(), address);
        screens.push(tab.screen());
    }
    for screen in screens.iter().rev().skip(1) {
        tab.reload();
        tab.back();
        assert_eq!(tab.screen(), *screen);
    }
    for screen in &screens[1..] {
        tab.forward();
        assert_eq!(tab.screen(), *screen);
    }
    assert_eq!((tab.notice(), tab.state.storage.runs.offered, tab.earlier()), (None, None, vec![]));
}

#[test]
fn the_steps_of_a_story_are_one_entry() {
    let mut tab = Tab::led();
    tab.click_member(2);
    tab.send(Msg::Story(StoryMsg::Begin(StoryId::Get)));
    tab.send(Msg::Forward);
    assert_eq!(tab.address(), "story=get.n2.2");
    tab.back();
    assert_eq!(tab.address(), "inside=n2");
}

#[test]
fn a_reload_after_sharing_opens_the_newer_run() {
    let mut tab = Tab::led();
    tab.script("put a 1");
    let link = tab.share();
    for tab in [&mut Tab::open(&link), &mut tab] {
        assert_eq!(tab.address(), link);
        tab.script("put later 1");
        assert_eq!(tab.address(), "");
        tab.reload();
        assert_eq!(tab.script("get later"), "later\n1");
        assert_eq!(tab.earlier(), [0; 0]);
    }
}

#[test]
fn a_reload_keeps_the_terminal_and_the_commands_that_are_waiting() {
    let mut tab = Tab::led();
    tab.script("put a 1; crash n3");
    tab.type_line("get a --endpoints=n1; del a --endpoints=n1");
    let before = tab.terminal().split_off(1); // the first line has started the cluster
    tab.reload();
    assert_eq!(tab.terminal(), before);
    tab.wait(10_000.0);
    assert_eq!(tab.terminal()[before.len()..], ["a\n1", "del a --endpoints=n1", "1"]);
}

fn frame(fragment: &str) -> Tab {
    Tab::open_in(Window { is_framed: true, ..Window::default() }, fragment)
}

#[test]
fn a_frame_adds_nothing_to_the_history() {
    for fragment in ["", "embed"] {
        let mut tab = frame(fragment);
        for (msg, _) in walk() {
            tab.send(msg);
        }
        assert_eq!(tab.window.past.borrow().len(), 1);
    }
}

#[test]
fn a_frame_only_takes_the_keys_that_it_has_a_use_for() {
    for (fragment, back, forward) in [
        ("lesson=07-taken-back.1&embed", false, true),
        ("lesson=06-reading.5&embed", true, false),
        ("panes=inside&embed", false, false),
    ] {
        let tab = frame(fragment);
        assert_eq!(
            [false, true].map(|way| tab.state.remote(way).is_some()),
            [back, forward],
            "{fragment}"
        );
    }
}

#[test]
fn the_links_of_earlier_releases_open_their_view_and_survive_a_reload() {
    let mut views = 0;
    for file in fs::read_dir("tests/saved_runs").expect("the kept runs") {
        let text = fs::read(file.expect("a file").path()).expect("a text");
        for run in serde_json::from_slice::<Vec<serde_json::Value>>(&text).expect("JSON") {
            let mut tab = Tab::open(run["hash"].as_str().expect("a link"));
            assert!(
                matches!(tab.notice(), Some(Noticed::Loaded(_) | Noticed::Drifted { .. })),
                "{run}"
            );
            let screen = tab.screen();
            tab.reload();
            if let Some(Noticed::StandIns(_)) = tab.notice() {
                // the hashes of the passwords are part of the digest
                assert_eq!(tab.screen().split(", digest").next(), screen.split(", digest").next());
            } else {
                assert_eq!(tab.screen(), screen);
            }
            let Some(view) = run.get("view") else { continue };
            let timeline = tab.state.stage.lab.timeline();
            let step = tab.state.stage.guide.story_cursor().map(|it| it.done.to_string());
            assert_eq!(view["step"].as_str(), step.as_deref(), "{run}");
            assert_eq!(view["branches"], timeline.branches().len(), "{run}");
            match view["member"].as_str() {
                Some("Side by side") => assert_eq!(tab.state.stage.ui.level, Level::Rows),
                Some(member) => {
                    assert_eq!(tab.state.stage.member().expect("a member").to_string(), member)
                }
                None => {}
            }
            views += 1;
        }
    }
    assert!(views >= 3, "{views} views");
}
