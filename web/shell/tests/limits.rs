//! Bad input gets a sentence. It never panics and never runs forever.

use crate::run;
use proptest::prelude::*;

#[test]
fn endless_and_huge_things_are_stopped() {
    for (text, reason) in [
        ("while true; do :; done", "steps"),
        ("while true; do get a; done", "steps"),
        ("while sleep 1; do :; done", "slept"),
        ("a=x; while true; do a=$a$a; done", "more text"),
        ("echo {1..999}{1..999}", "steps"),
        ("seq 99999999999", "more text"),
        ("cat /dev/zero", "too much"),
        ("a='eval $a'; eval $a", "nested"),
        (&"$(".repeat(500), "nested"),
        (&"sudo ".repeat(500), "nested"),
        ("jq -n 'def f: f; f'", "jq can't"),
        ("echo $((1 / 0))", "divide"),
        ("for a in 1; do echo", "done is missing"),
        ("true; perl a", "no program called perl"),
        ("true; vim a", "no editor"),
        ("seq 3 | sort -R", "no flag R"),
        ("printf %9999999s", "more text"),
        ("echo 1 | jq '\"x\" * 2000000000 | length'", "too much work"),
        ("jq -n '{a: \"x\"} | try (.a *= 2000000000) catch 1'", "too much work"),
        (&format!("jq -n '1 {}'", "| [., .] ".repeat(60)), "too much work"),
        (&format!("jq -n '\"x\" {} | length'", "| . + . ".repeat(60)), "too much work"),
        (&format!("jq -n '3 {} | 1'", "| . * . ".repeat(60)), "too much work"),
        (
            &format!("jq -n '[0,1,2,3,4,5,6,7,8,9] as $a | {} empty'", "$a[] as $x | ".repeat(8)),
            "too much work",
        ),
        ("head -c 4M /dev/zero | grep a", "too much work"),
    ] {
        let ran = run(text);
        assert!(ran.code == 2 && ran.refusals.concat().contains(reason), "{text}: {ran:?}");
        assert!(ran.most_work <= WORK_MAX, "{text}: {} slices in one go", ran.most_work);
    }
}

/// The most work in one go, in slices: a step that can't be interrupted, and the rest of its slice.
const WORK_MAX: usize = 13;

#[test]
fn long_work_yields_between_slices() {
    for (text, stdout) in [
        ("seq 100000 | sort | wc -l", "100000\n"),
        ("seq 50000 | grep 7 | sed s/7/x/g | awk '{print $1}' | cut -c1 | uniq | tail -1", "4\n"),
        ("head -c 2M /dev/zero | tr '\\0' a | base64 | wc -l", "36793\n"),
        ("seq 20000 | jq '. + 1' | tail -1", "20001\n"),
        ("for i in {1..3000}; do :; done", ""),
    ] {
        let ran = run(text);
        assert_eq!(ran.stdout, stdout, "{text}: {ran:?}");
        assert!(ran.pauses >= 5 && ran.most_work <= 3, "{text}: {ran:?}");
    }
}

#[test]
fn unsupported_options_are_refused_instead_of_ignored() {
    let lines = "set -C ¦ set -o posix ¦ bash -n -c true ¦ exec > log ¦ echo a 3> f ¦ echo $! ¦ echo $SECONDS ¦ \
        echo $[1] ¦ echo $((--i)) ¦ echo $((08)) ¦ echo ${#a:-b} ¦ echo ${a/b/&} ¦ echo $'\\xff' ¦ echo > $none ¦ \
        break ¦ exit x ¦ unset -f a ¦ export A -n ¦ alias a ¦ read a ¦ [ a = a ¦ command -v ls ¦ sudo -b true ¦ \
        docker exec -d etcd true ¦ ssh -L 1:a:1 n1 true ¦ journalctl -u kubelet ¦ hostname a ¦ sleep 1 x ¦ \
        date -d yesterday ¦ date +%V ¦ printf -v a b ¦ head -n ¦ grep --color=always a ¦ grep '\\d' ¦ \
        sed 's/a/\\U&/' ¦ sed s/a/b/2p ¦ awk '{print $1-1}' ¦ awk '/a/ || /b/' ¦ jq -C . ¦ cut -d ab -f1 ¦ \
        tr -d a b ¦ tr a '[b*]' ¦ sort -k1.2 ¦ uniq - out ¦ dd status=progress";
    for line in lines.split(" ¦ ") {
        assert_eq!(run(line).refusals.len(), 1, "{line}");
    }
    for line in [
        "true &",
        "time true",
        "journalctl --since today",
        "timeout 1 get a",
        "echo /w== | base64 -d",
    ] {
        assert_eq!(run(line).notes.len(), 1, "{line}");
    }
}

#[test]
fn nothing_runs_without_the_requested_guard() {
    assert!(run("set -eC\nput a 1").lines.is_empty());
    assert!(run("set -e\ntrap 'put b 1' EXIT\nput a 1").lines.is_empty());
}

#[test]
fn nothing_runs_after_a_line_that_cannot_be_parsed() {
    assert_eq!(run("get a\nif (; then\nput a 1\nfi").lines, ["etcdctl get a"]);
}

proptest! {
    #![proptest_config(ProptestConfig { cases: 3_000, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    fn damaged_lines_never_panic(
        line in prop::sample::select(include_str!("like_bash.txt").lines().filter(|line| !line.contains("while")).collect::<Vec<_>>()),
        edits in prop::collection::vec((any::<prop::sample::Index>(), "[ -~é中\n]{0,2}"), 1..5),
    ) {
        let mut signs: Vec<String> = line.replace('⏎', "\n").chars().map(String::from).collect();
        for (at, new) in edits {
            *at.get_mut(&mut signs) = new;
        }
        run(&signs.concat());
    }

    #[test]
    fn any_words_never_panic(
        program in "jq|awk|sed|printf|tr|ssh|docker exec|etcd|curl|put|xargs|sh|mv|\\[|cut|timeout|oc|sudo",
        words in "( ?(--?[a-z]|--|[0-9]|[!-/:-@é\\[\\]{}|\\\\]|n[0-9]|a:1)){0,8}",
    ) {
        run(&format!("echo 1 | {program} {words}"));
    }
}
