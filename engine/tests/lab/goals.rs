//! `tick if:` lines say what happened, to which key, at which member and in which order.

use engine::lab::lesson::{
    Lesson,
    judge::Judge,
    play,
    read::{Mistake, read},
};

/// Returns a lesson with one task, in a cluster that n1 leads and in which `pet` is cat.
fn task(goal: &str) -> Result<Lesson, Mistake> {
    let head = "---\ntitle: A\nminutes: 1\ncluster: 3 --seed=7\n---\n## A\n";
    let lab = "lab: run until leader; run 1s; put pet cat; run 300ms\n";
    read("a", &format!("{head}{lab}goal: Do it.\n{goal}\n"))
}

/// Returns true if a condition is met at the end of these commands.
fn is_met(condition: &str, commands: &str) -> bool {
    // the second part keeps the judge going to the end
    let goal = format!("- term >= 0 :: a\ntick if: {condition}\n- leaders 9 :: b");
    let lesson = task(&goal).expect(condition);
    let mut run = play::at(&lesson, 0);
    let since = run.cursor();
    commands.split("; ").for_each(|line| play::run(&mut run, line));

    let goal = lesson.steps[0].goal.as_ref().expect("a task");
    let mut judge = Judge::new(goal, &run, since);
    judge.follow(&run, run.cursor());
    judge.ticks_at(run.cursor())[0]
}

const LOSE: &str = "isolate n1; put a 1 --endpoints=n1; run 1s; heal; run 2s";
const OLD_READ: &str =
    "isolate n3; put pet dog --endpoints=n1; get pet --endpoints=n3 --consistency=s";
const ALWAYS_HOLDS: &str = r#"txn <<<$'mod("pet") > "0"\n\nput pet dog\n\n\n'"#;
const CATCH_UP: &str = "crash n2; restart n2; run 1s";

/// A condition, commands that meet it, and similar ones that don't.
const CASES: [(&str, &str, &str); 39] = [
    ("appended a = 1 at n1", "put a 1 --endpoints=n2", "put a 2"),
    ("appended any-key", "del a", "crash n1; run 3s"),
    ("applied a = 1 at n3", "put a 1; run 1s", "isolate n3; put a 1 --endpoints=n1; run 1s"),
    ("applied pet", "put pet cat", CATCH_UP),
    ("applied pet gone", "del pet", "put pet dog"),
    ("applied a within 300ms", "put a 1", "fsync n1 500ms; put a 1"),
    ("applied \"then\" = \"a b\"", "put then 'a b'", "put then a"),
    ("dropped a at n1", LOSE, "isolate n1; run 4s; heal; run 2s"),
    (
        "lost a = 1",
        LOSE,
        "isolate n1; put a 1 --endpoints=n1 --command-timeout=100ms; heal; run 2s",
    ),
    ("applied a without n3", "crash n3; put a 1", "put a 1; crash n3; run 1s"),
    (
        "applied a at n1 without n2 n3",
        "run 6s; member remove 3760a4ec3b84f7fa; run 6s; member remove 2943212f5e2cf73; run 3s; put a 1",
        "crash n2; crash n3; put a 1 --endpoints=n1 --command-timeout=100ms; restart n2; run 3s; crash n2",
    ),
    ("applied without = n1", "put without n1", "put without n2"),
    ("guarded pet = dog", "only-if mod pet = 2 then put pet dog", ALWAYS_HOLDS),
    (
        "guarded pet = dog",
        "only-if mod pet = 2 then put pet dog else get pet",
        "only-if mod pet = 2 then put pet dog else put pet dog",
    ),
    (
        "guarded pet",
        "only-if value pet = cat then del pet",
        "only-if mod pet = 9 then get pet else put pet dog",
    ),
    (
        "refused pet",
        "put pet dog; compact 3; get pet --rev=2",
        "put pet dog; compact 3; compact 3; get pal --rev=2",
    ),
    (
        "refused pet",
        "put pet dog; compact 3; c2: watch p --prefix --rev=2; run 1s",
        "put pet dog; compact 3; c2: watch pet --rev=3; run 1s",
    ),
    ("stuck a", LOSE, "fsync n1 2s; put a 1 --endpoints=n1"),
    ("compared pet", "only-if mod pet = 9 then put a 1", "only-if mod a = 0 then put pet dog"),
    ("read pet = cat", "put pet dog; get pet --rev=2", "put pet dog; get pet"),
    ("stale pet = cat at n3", OLD_READ, "put pet dog; get pet --rev=2 --endpoints=n3"),
    ("stale any-key", OLD_READ, "request c2 get pet; put pet dog"),
    ("replayed a = 1", "put a 1; watch a --rev=2; run 1s", "c2: watch a --rev=2; put a 1; run 1s"),
    ("forgotten pet = cat", "put pet dog; compact 3; run 1s", "put pet dog; compact 2; run 1s"),
    ("forgotten pet", "del pet; put a 1; compact 4; run 1s", "del pet; compact 3; run 1s"),
    ("crashed", "crash n3", "run 6s; member remove 3760a4ec3b84f7fa; run 3s"),
    ("crashed", "fsync n1 fails; put a 1; run 1s", "fsync n1 1s; put a 1"),
    ("lossy", "latency n1 | n2 10s", "latency n1 | n2 100ms"),
    ("lossy", "loss 100%", "latency 50ms"),
    ("lossy", "loss n1 n2 10%", "loss n1 n2 10%; loss n2 n1 0%"),
    ("lossy", "hold n1 -> n2", "hold n1 -> n2; release n1 -> n2"),
    ("cut n2 -> n1", "isolate n1", "cut n1 -> n2"),
    ("fsync n1 >= 500ms", "fsync n1 600ms", "fsync n2 600ms"),
    ("applied a then applied b", "put a 1; put b 1", "put b 1; run 1s; put a 1"),
    ("applied a while role n3 down", "crash n3; put a 1", "put a 1; run 1s; crash n3"),
    (
        "applied a then split unless applied b",
        "put b 1; run 1s; put a 1; cut n2 n3",
        "put a 1; put b 1; cut n2 n3",
    ),
    ("split for 1s", "cut n2 n3; run 1200ms", "cut n2 n3; run 800ms; heal; cut n2 n3; run 800ms"),
    ("never applied a", "put b 1", "put a 1; del a"),
    ("always whole", "run 1s", "cut n2 n3; heal"),
];

#[test]
fn a_condition_tells_its_case_from_a_similar_one() {
    for (condition, right, wrong) in CASES {
        assert!(is_met(condition, right), "{condition}: {right}");
        assert!(!is_met(condition, wrong), "{condition}: {wrong}");
    }
}

#[test]
fn a_mistake_in_a_condition_has_its_line_and_a_remedy() {
    for (goal, line, remedy) in [
        ("tick if: whole", 9, "write - CLAUSE"),
        ("- whole :: a\ntick if: applied", 10, "write applied pet = cat at n2"),
        ("- whole :: a\ntick if: whole then", 10, "examples: "),
        ("- whole :: a\ntick if: always applied a", 10, "write a state"),
        ("- whole :: a\ntick if: applied a for 1s", 10, "write a state"),
        ("- whole :: a\ntick if: broken everything", 10, "election safety"),
        ("- whole :: a\ntick if: whole; split", 10, "a line of its own"),
        (&format!("- whole :: a\ntick if: {}whole", "split then ".repeat(6)), 10, "leave some out"),
    ] {
        let mistake = task(goal).expect_err(goal);
        assert!(mistake.line == line && mistake.remedy.contains(remedy), "{goal}: {mistake}");
    }
}

#[test]
fn only_the_author_hears_of_a_wrong_line_that_reaches_the_goal_in_passing() {
    let lesson = task("- whole :: a").expect("a task");
    let world = play::at(&lesson, 0).world().clone();
    let leader = world.leader().and_then(|id| world.machine(id)?.server.as_ref()).expect("n1");
    let last = leader.raft().raft.raft_log.last_index();

    let attempts = "solution: del ghost\nwrong: put a 1; run 1s";
    let lesson =
        task(&format!("- last > {last} :: a\n- revision = 2 :: b\n{attempts}")).expect("a task");
    let found = play::review(&lesson).join("\n");
    assert!(found.contains("`put a 1; run 1s` reaches its goal"), "{found}");
    assert_eq!(play::untrue(&lesson), [""; 0]);
}

#[test]
fn a_judge_notices_that_its_run_has_taken_another_course() {
    let lesson = task("- split :: a").expect("a task");
    let mut run = play::at(&lesson, 0);
    let since = run.cursor();
    play::run(&mut run, "put a 1");

    let mut judge = Judge::new(lesson.steps[0].goal.as_ref().expect("a task"), &run, since);
    judge.follow(&run, run.cursor());
    run.seek(since);
    assert!(judge.fits(&run, since));

    play::run(&mut run, "put a 2");
    assert!(!judge.fits(&run, since));
}
