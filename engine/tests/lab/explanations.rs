//! What `why` and the terminal say about refusals, learners and other programs.

use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

/// Runs each line on three members, whether or not it fails. Returns what the last one prints.
fn last_answer(lines: &[&str]) -> String {
    let mut timeline = Timeline::new(Scenario::default());
    run_line(&mut timeline, "cluster 3 --version=3.7; run until leader; run 6s; put a 1; put a 2");
    let mut answer = String::new();
    for line in lines {
        answer = run_line(&mut timeline, line).to_string();
    }
    answer
}

fn txn(requests: &str) -> String {
    format!("txn <<<$'\\nput hat green\\n{requests}\\n\\n\\n'")
}

#[test]
fn why_txn_says_that_a_refused_transaction_wrote_nothing() {
    for (request, error, has_branch) in [
        ("put b 1 --lease=1234", "lease not found", true),
        ("put b --ignore-value", "key not found", true),
        ("get a --rev=99", "future revision", true),
        ("get a --rev=2", "has been compacted", true),
        ("put hat red", "duplicate key", false),
    ] {
        let answer =
            last_answer(&["compaction 3", &txn("put c 1"), &txn(request), "run 1s", "why txn"]);
        assert!(answer.contains(error) && answer.contains("nothing was written"), "{answer}");
        assert_eq!(answer.contains("\"then\" branch"), has_branch, "{answer}");
    }

    let answer = last_answer(&[&txn("put b 1 --lease=1234"), &txn("put b 1"), "why txn"]);
    assert!(!answer.contains("refused"), "{answer}");
}

#[test]
fn why_counts_only_voters_when_no_member_is_running() {
    let learner = "member add n4 --learner --peer-urls=http://127.0.0.1:23804; start n4; run 3s";
    let removed = "propose-conf-change leader r1; run 3s";
    for (lines, expected) in [
        (&[learner, "crash all"][..], "0 of 3, 2 needed"),
        (&[learner, "crash all", "restart n4 --force-new-cluster", "run 1s"], "0 of 3, 2 needed"),
        (&[removed, "crash all"], "0 of 2, 2 needed"),
        (&["crash all", "restart n1 --force-new-cluster; run 4s", "crash n1"], "0 of 1, 1 needed"),
    ] {
        let answer = last_answer(&[lines, &["why no-leader"]].concat());
        assert!(answer.contains(expected), "{lines:?}: {answer}");
    }
}

#[test]
fn a_unix_command_is_not_taken_for_one_of_etcdctl() {
    for line in ["df -h", "free -m", "ps aux", "top", "ss -ltn", "uname -a", "tar xf a.tgz"] {
        let answer = last_answer(&[line]);
        assert!(answer.contains("the lab has no") && !answer.contains("etcdctl"), "{answer}");
    }
}

#[test]
fn a_capital_first_letter_suggests_the_same_command() {
    for line in ["Etcdctl get a", "Etcdutl version", "Cut n1 n2", "Kill n1", "Log n1", "Run 1s"] {
        let first = line.split(' ').next().unwrap_or_default().to_lowercase();
        let answer = last_answer(&[line]);
        assert!(answer.contains(&format!("did you mean {first}")), "{answer}");
    }
}

#[test]
fn one_entry_and_one_member_are_singular() {
    let mut timeline = Timeline::new(Scenario::default());
    let lines = "cluster 2; run until leader; run 1s; crash n2; campaign n1; why no-leader";
    let answer = run_line(&mut timeline, lines).to_string();
    assert!(answer.contains("1 of 2 is running"), "{answer}");

    let answer = run_line(&mut timeline, "crash n1; restart n1 --force-new-cluster").to_string();
    assert!(answer.contains("and 1 other member removed"), "{answer}");
}
