//! The output of the lab doesn't depend on the speed of time.

use account::{
    cluster,
    steps::{Step, StepKind},
};
use engine::{
    base::Time,
    lab::script::{Command, hint::Hint},
    sim::Scenario,
};
use model::state::lab::{
    Lab,
    clock::playback::{PauseWhen, SPEEDS},
    terminal::scrollback::{FIRST, LineKind},
};

/// Returns the output of a line while time plays at this speed. The room's clock advances frame by frame.
fn printed(line: &str, speed: usize) -> Vec<String> {
    let mut lab = Lab::new(Scenario::new(3, 7));
    lab.pause();
    lab.type_line(FIRST, "run until leader");
    lab.type_line(FIRST, "run 1s");
    let before = lab.terminals.scrollback.lines().last().map(|line| line.id);
    lab.type_line(FIRST, line);
    lab.clock.set_speed(speed);
    lab.play();
    let mut room = 0.0;
    while !lab.owed().is_empty() {
        assert!(lab.wake(room, || true).is_some(), "it plays");
        room += 16.0;
        assert!(room < 1e8, "an answer comes in a day of the room");
    }
    let new = lab.terminals.scrollback.lines().iter().filter(|line| Some(line.id) > before);
    new.map(|line| line.text.to_string()).collect()
}

#[test]
fn a_command_of_several_requests_takes_as_long_at_any_speed() {
    for line in
        ["endpoint health", "endpoint status -w table", "move-leader 2943212f5e2cf73", "put a 1"]
    {
        let once = printed(line, 5);
        assert!(once.len() > 1, "{line}: {once:?}");
        // the slowest speeds would take too long
        for speed in 4..SPEEDS.len() {
            assert_eq!(printed(line, speed), once, "{line} at speed {speed}");
        }
    }
}

/// Plays until no answer is missing.
fn play_to_the_answers(lab: &mut Lab) {
    lab.play();
    let mut room = 0.0;
    while lab.wake(room, || false).is_some() && !lab.owed().is_empty() {
        room += 16.0;
    }
}

/// Makes a cluster with a leader while time stands still.
fn led() -> Lab {
    let mut lab = Lab::new(Scenario::new(3, 7));
    lab.pause();
    lab.type_line(FIRST, "run until leader");
    lab.type_line(FIRST, "run 1s");
    lab
}

#[test]
fn each_answer_stands_under_its_own_command() {
    let mut lab = led();
    let before = lab.terminals.scrollback.lines().last().map(|line| line.id);
    lab.play();
    lab.type_line(FIRST, "crash n2");
    lab.type_line(FIRST, "crash n3");
    lab.type_line(FIRST, "put a 1 --command-timeout=900ms");
    lab.type_line(FIRST, "get a --consistency=s --endpoints=n1");
    lab.type_line(FIRST, "get b --command-timeout=300ms");
    assert_eq!(lab.owed().len(), 2, "only the serializable read has an answer");
    play_to_the_answers(&mut lab);
    let new = lab.terminals.scrollback.lines().iter().filter(|line| Some(line.id) > before);
    let texts: Vec<&str> = new.map(|line| &*line.text).collect();
    let at = |text: &str| texts.iter().position(|line| line.starts_with(text));
    for command in ["put a", "get b"] {
        let next = at(command).map(|at| texts[at + 1]);
        assert!(next.is_some_and(|text| text.contains("context deadline exceeded")), "{texts:#?}");
    }
    // the key doesn't exist, so etcdctl prints nothing, and the page adds a hint
    assert_eq!(at("get b"), at("get a").map(|at| at + 2), "{texts:#?}");
    let hints = lab
        .terminals
        .scrollback
        .lines()
        .iter()
        .filter(|line| line.kind == LineKind::Hint(Hint::NoKey));
    assert_eq!(hints.count(), 1);
}

/// Returns the lines after the line `before`: commands and answers as text, hints and suggestions by kind.
fn lines_after(lab: &Lab, before: Option<u64>) -> Vec<String> {
    let new = lab.terminals.scrollback.lines().iter().filter(|line| Some(line.id) > before);
    let shown = new.map(|line| match &line.kind {
        LineKind::Hint(hint) => format!("{hint:?}"),
        LineKind::Instead => format!("instead: {}", line.text),
        _ => line.text.to_string(),
    });
    shown.collect()
}

#[test]
fn a_capital_first_letter_is_offered_in_lower_case() {
    for line in ["Etcdctl put a 1", "Etcd --name n1", "Cat notes", "Ls -l", "Ssh -t n2"] {
        let mut lab = led();
        let before = lab.terminals.scrollback.lines().last().map(|line| line.id);
        lab.type_line(FIRST, line);
        let said = lines_after(&lab, before);
        assert!(said.contains(&format!("instead: {}", line.to_lowercase())), "{line}: {said:?}");
    }
}

#[test]
fn a_new_line_finishes_the_one_before_and_an_action_meets_a_single_request() {
    let mut lab = led();
    let before = lab.terminals.scrollback.lines().last().map(|line| line.id);
    lab.play();
    lab.type_line(FIRST, "put a 1; put a 2; put a 3");
    lab.type_line(FIRST, "get a");
    lab.type_line(FIRST, "latency 10ms");
    let waiting: Vec<usize> = lab.owed().iter().map(|owed| owed.then.len()).collect();
    assert_eq!(waiting, [0], "only the get is on its way");
    play_to_the_answers(&mut lab);
    let said = lines_after(&lab, before);
    let commands: Vec<&str> =
        said.iter().map(String::as_str).filter(|line| !["OK", ""].contains(line)).collect();
    assert_eq!(commands, ["put a 1", "put a 2", "put a 3", "get a", "a\n3", "latency 10ms"]);
}

#[test]
fn commands_typed_while_paused_run_in_the_order_typed() {
    for seed in 0..10 {
        let mut lab = led();
        lab.run_to_end(&format!("cluster 5 --seed={seed}; run until leader; run 1s"));
        let lines = ["watch a", "put a 1", "del a", "put a 2", "put a 3", "get a", "crash n1"];
        let (began, before) =
            (lab.timeline().now(), lab.terminals.scrollback.lines().last().map(|it| it.id));
        lines.into_iter().for_each(|line| lab.type_line(FIRST, line));
        assert_eq!(lab.timeline().now(), began, "the clock is paused");
        lab.type_line(FIRST, "run 1ms");
        let said = lines_after(&lab, before);
        let commands: Vec<_> = said.iter().filter(|line| lines.contains(&line.as_str())).collect();
        assert_eq!(commands, lines);
        assert!(
            said[1].starts_with("PUT\na\n1\nDELETE") && said.contains(&"a\n3".into()),
            "{said:?}"
        );
    }
}

#[test]
fn a_run_after_a_request_needs_no_running_clock() {
    let mut lab = led();
    let (began, before) =
        (lab.timeline().now(), lab.terminals.scrollback.lines().last().map(|it| it.id));
    lab.type_line(FIRST, "put color blue; run 200ms");
    assert_eq!(lines_after(&lab, before), ["put color blue", "OK", "run 200ms"]);
    assert!(!lab.clock.playback.playing && lab.timeline().now().since(began) > Time::from_ms(200));
}

#[test]
fn undo_goes_back_one_command_at_a_time() {
    let mut lab = led();
    assert!(!lab.run_to_end("undo").ok, "nothing was done yet");
    lab.run_to_end("crash n1; run 1s; crash n2; run 1s");
    let down = |lab: &Lab| {
        cluster::frame(lab.timeline()).members.iter().filter(|view| view.is_down()).count()
    };
    for left in [1, 0] {
        lab.type_line(FIRST, "undo");
        assert_eq!(down(&lab), left);
    }
    lab.type_line(FIRST, "crash n3; run 5s");
    assert_eq!((down(&lab), lab.timeline().acts().len()), (1, 1));
}

#[test]
fn a_question_is_looked_up_and_neither_runs_nor_gets_an_error() {
    let mut lab = led();
    lab.type_line(FIRST, "crash n1");
    for line in [
        "what's a quorum",
        "why is n3 the leader?",
        "I can't write and it doesn't say why",
        "what does --prefix do?",
        "if the leader dies, what happens?",
        "compact deletes my keys?",
        "lease expired too early",
        "watch misses events",
        "etcd won't start",
        "etcdserver: request timed out",
        "lease keepalive response queue is full; dropping response send",
        "谁是领导者",
        "etcd 是什么？",
        "watch 是推送的吗？",
        "watch 收不到事件",
        "put 超时了怎么办",
    ] {
        lab.type_line(FIRST, line);
        assert!(
            lab.terminals.questions.pop().is_some_and(|it| it.text == line && !it.has_error),
            "{line}"
        );
        assert_eq!(&*lab.terminals.scrollback.lines_of(FIRST).last().expect("its echo").text, line);
        assert_eq!(lab.timeline().acts().len(), 1, "{line}");
    }
}

#[test]
fn commands_and_their_mistakes_are_no_questions() {
    let lab = led();
    let examples = engine::lab::script::help::entries().map(|it| it.example);
    for line in examples.chain([
        "put q \"why?\"",
        "put q why?",
        "put 名字 什么",
        "put 问题 这是什么？",
        "put note it's",
        "get what?",
        "get 什么",
        "get '这是什么？'",
        "etcdctl get 这是什么？",
        "c2: get 这是什么？",
        "echo how are you?",
        "lock job echo is it mine?",
        "get a # is it there?",
        "etcd",
        "why",
        "set a 1",
        "set 名字 什么",
        "gte what?",
        "crsh n1",
        "crash n77",
        "crsh n1; put a 1",
        "crash n77; crash n78",
        "lease grant ten",
    ]) {
        assert!(!lab.is_question(line), "{line}");
    }
}

#[test]
fn an_unknown_word_and_a_scripts_question_keep_their_error() {
    let mut lab = led();
    lab.type_line(FIRST, "leader");
    assert!(lab.terminals.questions.pop().is_some_and(|it| it.has_error));
    assert_eq!(led().run_to_end("what is a WAL?").exit(), 1);
}

#[test]
fn typing_help_me_prints_the_help() {
    let mut lab = led();
    let before = lab.terminals.scrollback.lines().last().map(|line| line.id);
    lab.type_line(FIRST, "help me");
    assert!(lines_after(&lab, before)[1].contains("How to type commands"));
}

#[test]
fn a_crash_in_one_of_two_runs_is_a_difference_at_once() {
    let mut lab = led();
    lab.run_to_end("put a 1; run 1s");
    lab.seek(lab.timeline().head() - 20);
    let said = lab.run_to_end("crash n2; compare 1").to_string();
    assert!(said.contains("first difference") && said.contains("only in this run: n2"), "{said}");
}

#[test]
fn hints_follow_the_output_of_etcdctl() {
    for (line, expected) in [
        ("put name Anna Lee", &["put name Anna Lee", "OK", "Ignored(\"Lee\")"][..]),
        ("get nobody", &["get nobody", "NoKey"]),
        ("alarm list", &["alarm list", "NoAlarm"]),
        ("request c2 load 5/s put --for=1s", &["request c2 load 5/s put --for=1s", "SeeJobs"]),
        ("put name Anna", &["put name Anna", "OK"]),
        ("del nobody", &["del nobody", "0"]),
    ] {
        let mut lab = led();
        let before = lab.terminals.scrollback.lines().last().map(|line| line.id);
        lab.type_line(FIRST, line);
        play_to_the_answers(&mut lab);
        assert_eq!(lines_after(&lab, before), expected);
    }
}

#[test]
fn a_mistake_offers_the_line_that_was_meant() {
    let mut lab = led();
    let before = lab.terminals.scrollback.lines().last().map(|line| line.id);
    lab.type_line(FIRST, "set color blue");
    let said = lines_after(&lab, before);
    assert_eq!(said.last().map(String::as_str), Some("instead: put color blue"));
    assert!(!said.iter().any(|line| line.contains("did you mean")), "{said:?}: only once");
}

#[test]
fn the_holder_of_a_lock_is_distinguished_from_its_waiters() {
    let mut lab = led();
    lab.type_line(FIRST, "lock job");
    lab.type_line(1, "lock job");
    lab.play();
    let mut room = 0.0;
    let turns = |lab: &Lab| {
        let mut turns: Vec<_> = lab.owed().iter().map(|owed| owed.has_turn).collect();
        turns.sort();
        turns
    };
    while turns(&lab) != [Some(false), Some(true)] {
        assert!(lab.wake(room, || false).is_some());
        room += 16.0;
        assert!(room < 1e6, "one of them gets it: {:?}", turns(&lab));
    }
}

#[test]
fn running_to_an_answer_restores_the_playback_state() {
    for playing in [false, true] {
        let mut lab = led();
        lab.type_line(FIRST, "crash n2");
        lab.type_line(FIRST, "crash n3");
        lab.type_line(FIRST, "put a 1 --command-timeout=4s");
        lab.type_line(1, "put b 1 --command-timeout=4500ms");
        let (began, owed) = (lab.timeline().now(), lab.owed());
        assert_eq!(owed[0].left, Some(("4.0 s".into(), None)));
        if playing {
            lab.play();
        }
        lab.skip_to_answer(owed[0].block);
        let mut room = 0.0;
        while lab.owed().len() == 2 && lab.wake(room, || false).is_some() {
            room += 16.0;
        }
        assert!(room < 200.0, "at once: {room} ms of frames");
        let took = lab.timeline().now().since(began);
        assert!(took >= Time::from_ms(4000) && took < Time::from_ms(4400), "{took}");
        assert_eq!(lab.owed().len(), 1, "the other one is still waited for");
        assert_eq!((lab.clock.playback.playing, lab.is_computing()), (playing, false));
    }
}

#[test]
fn a_watch_gets_writes_from_another_terminal_and_ends_with_its_own() {
    let mut lab = led();
    lab.terminals.open_another();
    let beside = *lab.terminals.open.last().expect("there is the first at least");
    assert_ne!(beside, FIRST);
    let texts = |lab: &Lab, terminal| -> Vec<String> {
        lab.terminals.scrollback.lines_of(terminal).map(|line| line.text.to_string()).collect()
    };
    lab.type_line(beside, "watch a");
    lab.type_line(FIRST, "run 200ms");
    let before = texts(&lab, FIRST).len();
    lab.type_line(FIRST, "put a 1; run 200ms");
    lab.type_line(FIRST, "run 2s");
    assert_eq!(texts(&lab, beside), ["watch a", "PUT\na\n1"]);
    assert!(texts(&lab, FIRST)[before..].contains(&"OK".into()));

    lab.close_terminal(beside);
    assert_eq!(lab.terminals.open, [FIRST]);
    assert!(lab.owed().is_empty() && texts(&lab, beside).is_empty());
    let world = lab.timeline().world();
    assert!(world.clients().all(|client| client.commands().count() == 0), "it was ended");
    lab.close_terminal(FIRST);
    assert_eq!(lab.terminals.open, [FIRST], "one is always there");
}

/// The page sleeps until the next event is due. If the visitor stops time meanwhile, it stops at the right moment.
#[test]
fn pausing_during_a_sleep_stops_at_the_elapsed_time() {
    let mut lab = led();
    lab.play();
    let start = lab.timeline().now();
    let sleeps = lab.wake(0.0, || false).expect("it plays");
    lab.catch_up(sleeps / 2.0);
    lab.pause();
    let rate = 1.0 / 20.0;
    let passed = lab.timeline().now().since(start).us() as f64 / 1000.0;
    assert!((passed - sleeps / 2.0 * rate).abs() < 0.01, "{passed} ms of {sleeps} in the room");
    lab.catch_up(sleeps * 100.0);
    assert_eq!(lab.timeline().now().since(start).us() as f64 / 1000.0, passed, "it stands still");
}

/// Lets time pass at the speed of the room until it stops by itself.
fn until_it_stops(lab: &mut Lab) {
    lab.play();
    let mut room = 0.0;
    while lab.wake(room, || false).is_some() {
        room += 16.0;
        assert!(room < 1e7, "it stops");
    }
}

#[test]
fn a_read_that_is_behind_says_so() {
    let mut lab = led();
    let leader = cluster::frame(lab.timeline()).leader().expect("one leads").id;
    let other = leader.next_of(3);
    let stale = |lab: &Lab| {
        let notes = lab.terminals.scrollback.lines().iter().filter_map(|line| match &line.kind {
            note @ LineKind::Stale { .. } => Some(note.clone()),
            _ => None,
        });
        notes.collect::<Vec<_>>()
    };
    let read = format!("get color --consistency=s --endpoints={other}");
    for line in ["put color blue", "run 1s", &read, &format!("isolate {other}"), "put color green"]
    {
        lab.type_line(FIRST, line);
        lab.clock.playback.pause_when = PauseWhen::Answered;
        if !lab.owed().is_empty() {
            until_it_stops(&mut lab);
        }
    }
    assert_eq!(stale(&lab), [], "so far all have the same");
    lab.type_line(FIRST, &read);
    until_it_stops(&mut lab);
    assert_eq!(stale(&lab), [LineKind::Stale { member: other, revision: 2, newest: 3 }]);
}

#[test]
fn playback_can_pause_when_entries_are_dropped() {
    let mut lab = led();
    let leader = cluster::frame(lab.timeline()).leader().expect("one leads").id;
    let others = cluster::frame(lab.timeline()).ids(false).into_iter().filter(|id| *id != leader);
    let others: Vec<String> = others.map(|id| id.to_string()).collect();
    lab.type_line(FIRST, &format!("partition {leader} | {}", others.join(" ")));
    lab.type_line(FIRST, &format!("put color red --endpoints={leader}"));
    lab.type_line(FIRST, "run 4s");
    lab.type_line(FIRST, "heal");
    lab.clock.playback.pause_when = PauseWhen::Dropped;
    until_it_stops(&mut lab);
    assert_eq!(lab.clock.playback.paused_by, Some(PauseWhen::Dropped));
    assert!(
        matches!(lab.clock.announced, Some(Step { member, kind: StepKind::Dropped { .. }, .. }) if member == leader)
    );
    assert!(!lab.timeline().in_the_past());
    lab.play();
    assert_eq!(lab.clock.playback.paused_by, None);
}

#[test]
fn a_typed_cluster_command_keeps_the_clock_paused() {
    let mut lab = led();
    lab.type_line(FIRST, "cluster 5 --seed=3");
    assert!(!lab.clock.playback.playing);
    lab.run(Command::Cluster(Scenario::new(3, 1)));
    assert!(lab.clock.playback.playing, "a click begins something new");
}

#[test]
fn time_runs_ahead_until_a_story_is_over() {
    let mut lab = led();
    lab.type_line(FIRST, "put a 1");
    let story = lab.run_story(lab.timeline().cursor()).expect("a write has a story");
    let stops: Vec<_> = story.steps.iter().map(|step| step.moment).collect();
    assert!(story.over && stops.len() > 8 && stops.is_sorted(), "{stops:?}");
    assert!(lab.owed().is_empty() && !lab.clock.playback.playing);
}

/// `cargo xtask bench leases` has the times.
#[test]
fn thousands_of_leases_expire_together_and_each_is_told() {
    let mut lab = Lab::new(Scenario::new(3, 7));
    lab.run_to_end("run until leader; run 1s");
    for _ in 0..2000 {
        lab.run_to_end("request c2 lease grant 20");
    }
    lab.run_to_end("run 30s");

    assert_eq!(lab.run_to_end("lease list").text.trim_end(), "found 0 leases");
    assert_eq!((lab.broken(), lab.steps().leases.revocations.len()), (Vec::new(), 3 * 2000));
}
