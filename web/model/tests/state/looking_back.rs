//! Looking at the past changes nothing, and neither does a reload.

use crate::support::tab::Tab;
use engine::{base::MachineId, lab::script::parse, sim::MomentId};
use figures::gesture::Verb;
use model::state::{
    lab::composer::Composer,
    msg::{GestureMsg, Msg},
};

/// Enough real time for any request in slow motion.
const ANSWERED_MS: f64 = 60_000.0;

fn cursor(tab: &Tab) -> MomentId {
    tab.state.stage.lab.timeline().cursor()
}

/// Returns the lines of the first terminal that count on this branch, without the page's remarks.
fn printed(tab: &Tab) -> Vec<String> {
    let lines =
        tab.state.stage.lab.terminals.scrollback.lines().iter().filter(|line| !line.dropped);
    let texts = lines.map(|line| line.text.to_string());
    texts.filter(|text| !text.is_empty() && !text.starts_with('#')).collect()
}

/// Types a line in an empty terminal, and pauses while its first request is on its way. Returns the moment before it.
fn paused_in(line: &str) -> (Tab, MomentId) {
    let mut tab = Tab::led();
    tab.type_line("clear");
    let before = cursor(&tab);
    tab.type_line(line);
    for _ in 0..5 {
        tab.send(Msg::MomentForward);
    }
    (tab, before)
}

fn play(tab: &mut Tab) {
    tab.send(Msg::Play);
    tab.wait(ANSWERED_MS);
}

#[test]
fn a_line_prints_the_same_wherever_you_have_looked_meanwhile() {
    for (looked_at, reloads) in [(0, false), (0, true), (3, false), (3, true)] {
        let (mut tab, before) = paused_in("put a 1; put b 2; get a");
        tab.send(Msg::Seek(before + looked_at));
        if reloads {
            tab.reload();
        }
        assert_eq!(printed(&tab), ["put a 1"]);
        assert_eq!(tab.state.stage.lab.timeline().acts_in_all(), 1, "nothing runs in the past");

        play(&mut tab);
        assert_eq!(printed(&tab), ["put a 1", "OK", "put b 2", "OK", "get a", "a\n1"]);
        assert_eq!(tab.state.stage.lab.timeline().branches().len(), 1);
    }
}

#[test]
fn another_command_after_undo_takes_the_whole_line_back() {
    let (mut tab, _) = paused_in("put a 1; put b 2");
    tab.send(Msg::Gesture(GestureMsg::Undo));
    tab.type_line("put c 3");
    play(&mut tab);

    assert_eq!(printed(&tab).iter().filter(|line| *line == "OK").count(), 1);
    assert_eq!(tab.script("get '' --prefix --print-value-only").trim_end(), "3");
}

#[test]
fn a_watch_goes_on_printing_after_a_look_at_the_time_before_it() {
    let (mut tab, before) = paused_in("c2: watch pet");
    tab.script("run 1s; put pet cat; run 1s");
    let now = cursor(&tab);
    tab.send(Msg::Seek(before));
    assert!(!printed(&tab).concat().contains("PUT"), "that's still to come");

    tab.send(Msg::Seek(now));
    tab.script("put pet owl; run 1s");
    assert_eq!(printed(&tab)[1], "PUT\npet\ncat\nPUT\npet\nowl");
    assert_eq!(tab.state.stage.lab.owed().len(), 1, "you can still end it");
}

#[test]
fn a_command_that_had_ended_gets_the_answer_of_the_new_branch() {
    let (mut tab, before) = paused_in("put a 1");
    play(&mut tab);
    assert_eq!(printed(&tab), ["put a 1", "OK"]);

    tab.send(Msg::Seek(before + 1));
    tab.script("crash all; run 10s");
    let answer = &printed(&tab)[1];
    assert!(answer.contains("context deadline exceeded"), "{answer}");
}

#[test]
fn a_watch_prints_again_when_you_return_to_its_branch() {
    let (mut tab, before) = paused_in("c2: watch pet");
    tab.script("run 1s");
    tab.send(Msg::Seek(before));
    tab.script("crash n1; branch 1; put pet cat; run 1s");
    assert!(printed(&tab).contains(&"PUT\npet\ncat".into()), "{:?}", printed(&tab));
}

#[test]
fn after_a_reload_time_still_holds_for_your_choice() {
    let mut tab = Tab::led();
    let leader = tab.state.stage.lab.timeline().world().leader().expect("a leader");
    tab.send(Msg::Run(parse(&format!("isolate {leader}")).expect("valid").expect("a command")));
    tab.wait(ANSWERED_MS);
    tab.reload();
    assert_eq!(tab.state.stage.lab.clock.held_leader(tab.state.stage.lab.timeline()), Some(leader));

    tab.type_line("put a 1");
    assert!(tab.state.stage.is_playing());
}

#[test]
fn a_reload_keeps_the_request_that_you_were_putting_together() {
    let mut tab = Tab::led();
    tab.script("put pet cat; lease grant 600");
    let lease = Composer { verb: Some(Verb::Lease), ..Composer::default() };
    let old_read = Composer { member: Some(MachineId(2)), ..lease.at_revision(Verb::Get, 2) };

    for (composer, flag) in [(lease, "--lease="), (old_read, "--rev=2 --endpoints=n2")] {
        tab.send(Msg::Gesture(GestureMsg::ChooseVerb(composer)));
        let prompt = |tab: &Tab| {
            (tab.state.stage.prompt().suggestion(None), tab.state.stage.ui.draft.is_composed())
        };
        let before = (prompt(&tab), tab.state.stage.ui.shows_options);
        tab.reload();

        assert_eq!((prompt(&tab), tab.state.stage.ui.shows_options), before);
        assert!(prompt(&tab).0.is_some_and(|line| line.contains(flag)));
    }
}

#[test]
fn a_frame_ignores_a_moment_that_doesnt_exist() {
    let mut tab = Tab::led();
    tab.send(Msg::Seek(20));
    tab.send(Msg::Seek(9_999_999));
    assert_eq!(cursor(&tab), 20);
}
