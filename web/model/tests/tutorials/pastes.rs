//! A paste runs its commands, skips their printed output, and shows all answers.

use super::{enter, start, store};
use crate::support::tab::Tab;

fn card(tab: &Tab) -> Vec<String> {
    let back = &tab.state.stage.lab.terminals.scrollback;
    let lines = |block| back.lines().iter().filter(move |line| line.block == block);
    back.current(&[]).into_iter().flat_map(lines).map(|line| line.text.to_string()).collect()
}

#[test]
fn output_below_any_prompt_is_skipped_with_a_note() {
    for prompt in
        ["$ ", "% ", "❯ ", "➜  ~ ", "➜  etcd git:(main) ✗ ", "/usr/local/bin # ", "ann@mac ~ % "]
    {
        let mut tab = start();
        enter(&mut tab, &format!("{prompt}put boat red\nOK\n\n{prompt}get boat\nboat\nred\n\n"));
        let note = "# skipped 3 lines as output, because they have no prompt";
        assert_eq!(card(&tab), [note, "put boat red", "OK", "get boat", "boat\nred"], "{prompt}");
        assert_eq!(tab.script(&format!("{prompt}get boat")), "boat\nred");
    }
}

#[test]
fn continued_commands_run_and_output_is_never_read_as_syntax() {
    for text in [
        "$ put a \\\n  1\nOK",
        "$ get x\nit's <<EOF (\ndel a\n$ put a 1\ndel a",
        "$ for i in 1; do\n  if true; then\n put a $i\nfi\ndone\ndel a",
        "$ get for &&\n  printf 1 |\n  put a\ndel a",
        "$ txn <<EOF\n\nput a 1\n\n\nEOF\nSUCCESS\ndel a",
        "$ put a 1 # (if\n  % Total    % Received\ndel a",
        "/usr/bin/true # del a\nput a 1",
    ] {
        let mut tab = start();
        let shown = enter(&mut tab, text);
        assert!(!shown.contains("Error") && !shown.contains("no program"), "{shown}");
        assert_eq!(store(&mut tab), "a 1", "{shown}");
    }
}

#[test]
fn output_that_is_marked_with_an_angle_is_skipped() {
    for text in [
        "etcdctl put /a 1\n> OK\netcdctl get /a\n> /a\n> 1\netcdctl put b 2",
        "etcdctl put /a 1\n> OK\n\netcdctl get /a\n> /a\n1\nv=2\nput b $v",
        "put /a 1\n> OK\nget /a\n> /a 1\n>\n> more\nput b 2",
        "$ put /a 1\n> OK\n$ get /a\n> /a\n1\n$ put b 2",
        "txn\n\nput /a 1\n\n\n> SUCCESS\n>\n> OK\n> more\netcdctl put b 2",
    ] {
        let mut tab = start();
        let shown = enter(&mut tab, text);
        assert!(shown.contains("skipped 3 lines") && !shown.contains("Error"), "{shown}");
        assert_eq!(store(&mut tab), "/a 1 b 2", "{shown}");
        assert!(tab.script("cat OK").contains("no file OK"), "{shown}");
    }

    let mut tab = start();
    enter(&mut tab, "echo old > f\n> f\necho new >> f\netcdctl get a \\\n> g");
    assert_eq!(tab.script("cat f g"), "new");
}

#[test]
fn a_script_still_runs_its_lines_without_a_prompt() {
    assert_eq!(start().script("$ put a 1\nget a"), "OK\na\n1");
}

#[test]
fn the_card_has_every_answer_of_a_loop_until_the_next_line() {
    let mut tab = start();
    enter(&mut tab, "put lamp off; put lamp on");
    enter(&mut tab, "for r in 2 3; do etcdctl get lamp --rev=$r; done");
    assert_eq!(
        card(&tab),
        ["etcdctl get lamp --rev=2", "lamp\noff", "etcdctl get lamp --rev=3", "lamp\non"]
    );
    enter(&mut tab, "del lamp");
    assert_eq!(card(&tab), ["del lamp", "1"]);
}

#[test]
fn jq_stands_in_for_other_json_printers() {
    for printer in ["json_pp", "python -mjson.tool"] {
        let shown = enter(&mut start(), &format!("get a -w json | {printer}"));
        assert!(shown.contains("jq . in place of") && shown.contains("\"revision\": 1"), "{shown}");
    }
}

#[test]
fn a_leases_id_can_be_converted_as_the_lesson_says() {
    let mut tab = start();
    let granted = tab.script("lease grant 600");
    tab.script(&format!("put pet cat --lease={}", granted.split(' ').nth(1).expect("an ID")));
    let fields = tab.script("get pet -w fields");
    let lease = fields.lines().find_map(|line| line.strip_prefix("\"Lease\" : ")).expect(&fields);
    let shown = enter(&mut tab, &format!("lease timetolive $(printf %x {lease})"));
    assert!(shown.contains("granted with TTL(600s)"), "{shown}");
}
