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
        ("true; vim a", "no program called vim"),
        ("seq 3 | sort -R", "no flag R"),
    ] {
        let ran = run(text);
        assert!(ran.code == 2 && ran.refusals.concat().contains(reason), "{text}: {ran:?}");
    }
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
