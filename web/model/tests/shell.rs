//! Lines that need the shell, typed into a terminal and sent by a script.

use crate::support::tab::Tab;
use engine::sim::{Scenario, timeline::Timeline};
use model::state::{
    address::link::share_text,
    lab::{Lab, terminal::scrollback::FIRST},
};

fn led() -> Lab {
    let mut lab = Lab::paused(Timeline::new(Scenario::new(3, 7)));
    assert!(lab.run_to_end("run until leader; run 1s").ok);
    lab
}

/// Lets time pass until no terminal waits for an answer.
fn finish(lab: &mut Lab) {
    assert!(lab.run_to_end("run 1s; run 1s; run 1s; run 1s").ok);
    assert!(lab.owed().is_empty(), "the commands don't end");
}

fn keys(lab: &mut Lab) -> String {
    lab.run_to_end("get '' --prefix --keys-only | xargs").to_string()
}

#[test]
fn a_script_gets_the_output_and_the_exit_code_of_the_whole_line() {
    let mut lab = led();
    let output = lab.run_to_end("put a 1 >/dev/null; v=$(get a --print-value-only); echo v=$v");
    assert_eq!((output.to_string().as_str(), output.ok), ("v=1", true));
    assert!(lab.run_to_end("get --nosuch 2>/dev/null || echo $v").ok);
    assert_eq!(lab.run_to_end("status | grep nothing").exit(), 1);
    assert!(lab.run_to_end("echo a | perl").to_string().contains("no program called perl"));
}

#[test]
fn a_typed_loop_waits_for_each_answer_and_is_saved_expanded() {
    let mut lab = led();
    lab.type_line(FIRST, "for i in 1 2\ndo put k$i x\ndone; last=$i");
    lab.type_line(FIRST, "put after$last x");
    assert_eq!(lab.owed().len(), 1);
    finish(&mut lab);
    assert_eq!(keys(&mut lab), "after2 k1 k2");
    let saved = share_text(lab.timeline()).expect("the run can be saved");
    assert!(saved.contains("put k2 x") && !saved.contains('$'), "{saved}");
}

#[test]
fn ctrl_c_ends_the_whole_line() {
    let mut lab = led();
    lab.type_line(FIRST, "while true; do get a; put late 1; done");
    lab.cancel(lab.owed()[0].block);
    finish(&mut lab);
    assert_eq!(keys(&mut lab), "");
}

#[test]
fn variables_belong_to_one_terminal_and_one_cluster() {
    let mut lab = led();
    lab.terminals.open_another();
    lab.type_line(FIRST, "export ETCDCTL_WRITE_OUT=json k=mine");
    lab.type_line(FIRST + 1, "put ${k:-other} 1");
    finish(&mut lab);
    assert!(lab.run_to_end("get other").to_string().contains("\"count\":1"));
    assert_eq!(lab.run_to_end("cluster 1; put a 1").to_string().lines().last(), Some("OK"));
}

#[test]
fn every_command_of_etcdctl_and_the_lab_works_inside_a_line() {
    let mut lab = led();
    for line in [
        "version",
        "compact 1",
        "endpoint health",
        "partition n1 | n2 n3",
        "heal",
        "stop n1",
        "logs n1",
    ] {
        let output = lab.run_to_end(&format!("true && {line}"));
        assert!(!output.to_string().contains("no program"), "{line}: {output}");
    }
}

#[test]
fn a_loop_fills_the_quota_and_the_run_can_still_be_saved() {
    let mut lab = led();
    assert!(lab.run_to_end("cluster 1 --quota-backend-bytes=2000000; run until leader").ok);
    let fill = "while head -c 500k /dev/urandom | etcdctl put key; do :; done";
    for (line, sign) in [
        (fill, "mvcc: database space exceeded"),
        ("endpoint health 2>&1 | cat", "NOSPACE"),
        ("curl -s http://127.0.0.1:2379/health | jq -r .reason", "NOSPACE"),
        ("journal n1 --last=all | grep alarm", "NOSPACE"),
    ] {
        let output = lab.run_to_end(line).to_string();
        assert!(output.contains(sign), "{line}: {output}");
    }
    assert!(share_text(lab.timeline()).is_ok());
}

/// Wakes the lab as the page does, one slice at a time, until no line has work left. Returns the number of slices.
fn work(lab: &mut Lab) -> usize {
    (0..10_000).position(|_| lab.wake(0.0, || true).is_none()).expect("the work ends")
}

fn shown(lab: &Lab) -> String {
    lab.terminals.scrollback.lines_of(FIRST).map(|line| format!("{}\n", line.text)).collect()
}

fn paste(lab: &mut Lab, text: &str) {
    lab.type_line(FIRST, text);
    for _ in 0..4 {
        work(lab);
        lab.run_to_end("run 3s");
    }
    assert!(lab.owed().is_empty(), "the commands don't end");
}

#[test]
fn a_runbook_stops_at_its_guards() {
    for (fault, sign) in [("crash n2", "unhealthy cluster"), ("heal", "PREFIX: unbound variable")] {
        let mut lab = led();
        lab.run_to_end(&format!("put a 1; put b 2; {fault}; run 3s"));
        paste(&mut lab, include_str!("runbooks/runbook-pipefail.sh"));
        assert!(shown(&lab).contains(sign) && !shown(&lab).contains("went on"), "{}", shown(&lab));
        assert_eq!(lab.run_to_end("echo $?").to_string(), "1");
        assert_eq!(keys(&mut lab), "a b");
    }
}

#[test]
fn runbooks_paste_with_prompts_and_invisible_characters() {
    for (text, sign) in [
        (include_str!("runbooks/runbook-comment-then-prompt.txt"), "OK"),
        (include_str!("runbooks/runbook-second-prompt.txt"), "OK"),
        ("put city\u{200b} Bern", "U+200B"),
        ("put a 'b\u{a0}'\n  $ put city Bern", "keeps them: U+00A0"),
    ] {
        let mut lab = led();
        paste(&mut lab, text);
        assert!(shown(&lab).contains(sign), "{}", shown(&lab));
        assert_eq!(lab.run_to_end("get city --print-value-only").to_string(), "Bern");
    }
    let mut lab = led();
    paste(&mut lab, include_str!("runbooks/runbook-nbsp.txt"));
    assert_eq!(shown(&lab).matches("Finished defragmenting").count(), 2, "{}", shown(&lab));
}

#[test]
fn long_lines_yield_and_keep_their_order() {
    for (line, end) in [
        ("seq 50000 | sort | wc -l", "50000"),
        ("for i in {1..99}; do heal; done", "heal"),
        ("sleep 300", "run 300s"),
    ] {
        let mut lab = led();
        lab.type_line(FIRST, line);
        lab.type_line(FIRST, "echo next");
        assert!(lab.owed().len() == 1 && work(&mut lab) > 5, "{line}");
        assert!(shown(&lab).ends_with(&format!("{end}\necho next\nnext\n")), "{}", shown(&lab));
    }
}

#[test]
fn a_run_in_slices_ends_like_one_that_runs_at_once() {
    let (mut typed, mut scripted) = (led(), led());
    typed.type_line(FIRST, "run 300001ms; crash n1");
    assert!(work(&mut typed) > 5 && scripted.run_to_end("run 300001ms; crash n1").ok);
    assert_eq!(share_text(typed.timeline()), share_text(scripted.timeline()));
}

#[test]
fn ctrl_c_stops_long_work_and_leaves_its_subshells() {
    for work_line in
        ["while true; do seq 100000 | sort; done", "sleep 3000", "odds 10000 leader n1 | cat"]
    {
        let mut lab = led();
        lab.type_line(FIRST, &format!("x=outer; (x=inner; {work_line}); put late 1"));
        assert!(lab.wake(0.0, || true).is_some(), "{work_line}");
        lab.cancel(lab.owed()[0].block);
        assert!(lab.owed().is_empty() && lab.open_study().is_none() && work(&mut lab) == 0);
        assert_eq!(lab.run_to_end("echo $? $x").to_string(), "130 outer");
        assert_eq!(keys(&mut lab), "");
    }
}

#[test]
fn a_pipe_gets_the_answer_of_the_workers() {
    let mut lab = led();
    lab.type_line(FIRST, "odds 4 --for=1s leader n1 | tr a-z A-Z");
    let mut worker = engine::lab::script::study::Worker::default();
    assert_eq!(lab.open_study().map(|study| study.progress()), Some(0));
    while let Some((batch, request)) = lab.open_study().and_then(|study| study.next_batch()) {
        lab.take_answer(batch, &worker.answer(&request));
    }
    work(&mut lab);
    let typed = shown(&lab);
    let report = lab.run_to_end("odds 4 --for=1s leader n1").to_string();
    assert!(typed.contains(&report.to_ascii_uppercase()) && !typed.contains(&report), "{typed}");
}

#[test]
fn ctrl_c_stops_a_loop_that_has_moved_on_since_it_was_drawn() {
    let mut lab = led();
    lab.type_line(FIRST, "while true; do heal; done");
    let drawn = lab.owed()[0].block;
    lab.wake(0.0, || true);
    assert_ne!(lab.owed()[0].block, drawn);
    lab.cancel(drawn);
    assert!(lab.owed().is_empty());
}

#[test]
fn a_guard_also_holds_for_the_text_that_is_pasted_next() {
    let mut lab = led();
    paste(&mut lab, "set -e");
    paste(&mut lab, "put a 1\nlease revoke 1\nput b 2");
    assert_eq!(keys(&mut lab), "a");
}

#[test]
fn a_full_database_is_shown_everywhere_and_the_runbook_repairs_it() {
    let runbook = include_str!("../../../engine/tests/recorded/runbooks/6-no-space.txt");
    let lines: Vec<&str> = runbook.lines().collect();
    let mut tab = Tab::open("");
    // The database grows by whole MiB, and may stop at 15. The alert needs 95% of the quota, so
    // that's 15.5 MiB here, not 16.
    tab.script("cluster 1 --quota-backend-bytes=16252928; run until leader");

    assert!(tab.script(lines[1]).contains("mvcc: database space exceeded"));
    for (line, sign) in [
        ("put a 1", "mvcc: database space exceeded"),
        ("alarm list", "alarm:NOSPACE"),
        ("endpoint status -w table", "alarm:NOSPACE"),
        ("endpoint health", "NOSPACE"),
        ("curl -s http://127.0.0.1:2379/health", "NOSPACE"),
        ("journal n1 --last=all", "NOSPACE"),
        ("metrics n1 | grep quota", "etcd_server_quota_backend_bytes"),
        // alerts only see the full database after the next scrape
        ("run 3s; alerts", "QuotaLowSpace"),
    ] {
        let output = tab.script(line);
        assert!(output.contains(sign), "{line}: {output}");
    }

    tab.type_line(&lines[2..].join("\n"));
    tab.wait(120_000.0);
    assert_eq!(tab.script("alarm list"), "");
    assert_eq!(tab.script("get newkey --print-value-only"), "123");
}
