//! A new line first finishes the rest of the line before.

use super::{actions, start, store};
use crate::support::tab::Tab;

#[test]
fn a_later_line_does_not_rescue_the_write_that_a_task_wants_lost() {
    for wait in ["run 4s", "sleep 4"] {
        let mut tab = Tab::open("lesson=07-taken-back.4");
        tab.type_line(&format!("isolate n3; put hw 1 --endpoints=n3; {wait}"));
        tab.wait(3000.0);
        tab.type_line("heal; run 2s");

        let shown = tab.terminal();
        assert_eq!(shown[shown.len() - 3..], ["run 4s", "heal", "run 2s"]);
        assert_eq!(tab.script("get hw"), "");
    }
}

#[test]
fn a_long_loop_ends_before_the_next_fault() {
    let mut tab = start();
    tab.type_line("for i in {1..300}; do heal; done; put a 1");
    tab.type_line("crash n2");
    tab.wait(20_000.0);
    assert_eq!(actions(&tab).iter().position(|it| it == "crash n2"), Some(301));
}

#[test]
fn a_fault_meets_a_single_request_and_an_endless_loop_on_their_way() {
    for line in
        ["put a 1", "heal; put a 1", "./etcdctl put a ';' | cat", "while true; do put a 1; done"]
    {
        let mut tab = start();
        let began = tab.state.stage.lab.timeline().now();
        tab.type_line(line);
        tab.type_line("crash n1");
        assert_eq!(actions(&tab).pop().as_deref(), Some("crash n1"), "{line}");
        assert_eq!(tab.state.stage.lab.timeline().now(), began, "{line}");
    }
}

#[test]
fn looking_finishes_nothing() {
    let mut tab = start();
    for line in ["put a 1; put b 2", "why", "status", ""] {
        tab.type_line(line);
    }
    assert_eq!(actions(&tab).len(), 1);
}

#[test]
fn a_repair_gets_past_a_line_that_waits_for_it() {
    let mut tab = start();
    tab.type_line("pause n1; put a 1 --endpoints=n1 --command-timeout=1h; put b 2");
    tab.type_line("resume n1");
    assert!(tab.state.stage.lab.clock.playback.playing);
    tab.script("run 10s; run 1s");
    assert!(store(&mut tab).ends_with("b 2"));
}
