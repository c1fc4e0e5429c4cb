//! Lines that need the shell, typed into a terminal and sent by a script.

use engine::{sim::Scenario, timeline::Timeline};
use web::{lab::Lab, present::scrollback::FIRST, text::Words};

fn led() -> Lab {
    let mut lab = Lab::paused(Words::EN, Timeline::new(Scenario::new(3, 7)));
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
    assert!(lab.run_to_end("echo a | vim").to_string().contains("no program called vim"));
}

#[test]
fn a_typed_loop_waits_for_each_answer_and_is_saved_expanded() {
    let mut lab = led();
    lab.type_line(FIRST, "for i in 1 2\ndo put k$i x\ndone; last=$i");
    lab.type_line(FIRST, "put after$last x");
    assert_eq!(lab.owed().len(), 1);
    finish(&mut lab);
    assert_eq!(keys(&mut lab), "after2 k1 k2");
    let saved = lab.to_share().expect("the run can be saved");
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
    lab.open_terminal();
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
    assert!(lab.to_share().is_ok());
}
