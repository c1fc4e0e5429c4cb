//! A new request first lets the last one finish, if its answer is in sight.

use crate::support::{
    tab::Tab,
    words::{ANY, EN, has_phrase},
};
use account::{cluster::frame, steps::StepKind, survey::recent_acts};
use engine::{
    base::{MachineId, Time},
    lab::script::{self, syntax::print},
};
use figures::gesture::Verb;
use model::{
    present::{deck, headline::claim},
    state::{
        lab::{composer::Composer, terminal::scrollback::FIRST},
        msg::{GestureMsg, Msg},
    },
    text::Words,
};

const UNDO: Msg = Msg::Gesture(GestureMsg::Undo);

const TEN_COMMANDS: [&str; 10] = [
    "put foo bar",
    "put foo baz",
    "get foo -w json",
    "get \"\" --prefix --keys-only",
    "member list -w table",
    "endpoint status --cluster -w table",
    "lease grant 60",
    "del foo",
    "get foo --rev=2",
    "endpoint health --cluster",
];

const LATE_WATCHER: [&str; 7] = [
    "put /app/config v1",
    "watch /app/config",
    "put /app/config v2",
    "put /app/config v3",
    "get /app/config --rev=2",
    "compact 4",
    "watch /app/config --rev=2",
];

/// Opens a cluster of three in which n1 leads, with the clock running.
fn start() -> Tab {
    let mut tab = Tab::empty();
    tab.script("cluster 3 --seed=7 --version=3.7; run until leader; run 6s");
    tab.send(Msg::Play);
    tab
}

fn now(tab: &Tab) -> Time {
    tab.state.stage.lab.timeline().now()
}

/// Counts the commands that wait for an answer which will end them.
fn open(tab: &Tab) -> usize {
    tab.state.stage.lab.owed().iter().filter(|it| !it.keeps_running).count()
}

/// Returns the actions up to the playhead, oldest first.
fn actions(tab: &Tab) -> Vec<String> {
    let mut all = Vec::from_iter(recent_acts(tab.state.stage.lab.timeline()));
    all.reverse();
    all.iter().map(|act| print::readable(&act.action)).collect()
}

fn headline(tab: &Tab) -> String {
    let lab = &tab.state.stage.lab;
    let said = Words::EN.claim(&claim(lab, &frame(lab.timeline()), &Default::default(), 0));
    format!("{} {}", said.title, said.reason)
}

fn click(line: &str) -> Msg {
    Msg::Run(script::parse(line).unwrap().unwrap())
}

/// Lets a second pass, and returns what the terminal showed before that.
fn settled(tab: &mut Tab) -> Vec<String> {
    tab.script("run 1s");
    let mut shown = tab.terminal();
    shown.pop();
    shown
}

#[track_caller]
fn assert_ends_with(shown: &[String], end: &[&str]) {
    assert_eq!(shown[shown.len() - end.len()..], *end, "{shown:#?}");
}

#[test]
fn ten_commands_typed_a_second_apart_answer_in_order() {
    // before the first election, and after it
    for arrival_ms in [0.0, 15_000.0] {
        let mut tab = Tab::empty();
        tab.wait(arrival_ms);
        for line in TEN_COMMANDS {
            tab.send(Msg::Draft(line.into()));
            tab.send(Msg::Submit { advised: None });
            assert_eq!(open(&tab), 1, "{line}");
            tab.wait(1000.0);
        }

        // a late answer would stand above lines that are older
        assert!(tab.state.stage.lab.terminals.scrollback.lines().is_sorted_by_key(|line| line.id));
        let shown = settled(&mut tab);
        let answer = |line| &shown[shown.iter().position(|it| it == line).unwrap() + 1];
        assert!(answer("get foo -w json").contains("\"value\":\"YmF6\""), "{shown:#?}");
        assert_eq!([answer("del foo"), answer("get foo --rev=2")], ["1", "foo\nbar"]);
        assert_eq!(tab.state.stage.prompt().composed(), "put foo cat", "`health` is etcdctl's key");
    }
}

#[test]
fn a_demo_typed_at_any_pace_has_each_caption_with_its_command() {
    for pause_ms in [0.0, 1000.0, 3000.0, 5000.0, 7000.0, 9000.0] {
        let mut tab = Tab::empty();
        tab.wait(15_000.0);
        for line in LATE_WATCHER {
            tab.type_line(line);
            assert!(!headline(&tab).contains("lost its connection"), "{line}");
            tab.wait(pause_ms);
        }
        tab.wait(20_000.0);

        let deck =
            deck::of_run(&mut tab.state.stage, "Late", |claim| Words::EN.caption(claim)).unwrap();
        let mut commands = 0;
        let mut captions = vec![Vec::new(); LATE_WATCHER.len() + 1];
        for slide in &deck.slides {
            commands += slide.script.iter().filter(|line| line.split(' ').count() > 2).count();
            captions[commands].push(slide.caption.as_str());
        }
        let commands_with = |words: &str| -> Vec<usize> {
            let has_words = |at: &usize| captions[*at].iter().any(|it| has_phrase(it, words));
            (0..captions.len()).filter(has_words).collect()
        };
        for (words, expected) in [
            (EN.deck.put(ANY, 2).as_str(), &[1][..]),
            (EN.steps.watching_for_you, &[2]),
            (&EN.deck.put(ANY, 3), &[3]),
            (&EN.deck.put(ANY, 4), &[4]),
            (EN.steps.yours_notified, &[3, 4]),
            (EN.steps.you_received, &[3, 4]),
        ] {
            assert_eq!(commands_with(words), expected, "{words}, {pause_ms} ms: {captions:#?}");
        }
        assert!(tab.terminal().contains(&"/app/config\nv1".into()));
    }
}

#[test]
fn a_watch_from_a_revision_has_not_lost_the_connection_that_it_never_had() {
    let mut tab = start();
    tab.script("put a 1; crash n3");
    tab.type_line("c2: watch a --rev=2 --endpoints=n3");
    tab.type_line("put a 2");
    for _ in 0..40 {
        assert!(!headline(&tab).contains("c2’s watch has lost"), "{}", headline(&tab));
        tab.wait(500.0);
    }
}

#[test]
fn every_way_to_send_a_request_lets_the_last_one_finish() {
    let get = Composer::default().with_verb(Verb::Get);
    let offer = |setup: &str| GestureMsg::Script { setup: setup.into(), line: "get a".into() };
    for msg in [
        Msg::Type(FIRST, "get a".into()),
        Msg::Type(FIRST, "c2: get a".into()),
        Msg::Type(FIRST, "request c2 get a".into()),
        Msg::Type(FIRST, "get a; get a".into()),
        Msg::Type(FIRST, "k=a; etcdctl get $k".into()),
        Msg::Type(FIRST, "watch a".into()),
        Msg::Type(FIRST, "load 10/s put --for=1s".into()),
        Msg::RunLine(FIRST, "get a".into()),
        Msg::Submit { advised: None },
        click("member list"),
        Msg::Gesture(GestureMsg::Send(get)),
        Msg::Gesture(GestureMsg::Run(vec![script::parse("get a").unwrap().unwrap()])),
        Msg::Gesture(offer("")),
        Msg::Gesture(offer("del a")),
    ] {
        let mut tab = start();
        tab.type_line("put a 1");
        tab.send(msg.clone());

        let lab = &tab.state.stage.lab;
        let mut steps = lab.steps().all().iter();
        let answer = steps.find(|it| matches!(it.kind, StepKind::Answered { .. }));
        let second = lab.timeline().acts()[1].moment;
        assert_eq!(answer.map(|it| it.moment + 1), Some(second), "{msg:?}");
    }
}

#[test]
fn the_card_keeps_the_answer_that_came_at_once() {
    let mut tab = start();
    tab.type_line("put a 1");
    tab.type_line("get a");

    let lab = &tab.state.stage.lab;
    let blocks = lab.terminals.scrollback.current(&[lab.owed()[0].block]);
    let lines = lab.terminals.scrollback.lines().iter().filter(|line| blocks.contains(&line.block));
    assert_eq!(Vec::from_iter(lines.map(|line| &*line.text)), ["put a 1", "OK", "get a"]);
}

#[test]
fn without_an_answer_in_sight_no_time_passes_and_both_stay_open() {
    for (fault, line) in [
        ("isolate n1", "put a 1 --endpoints=n1"),
        // these end within two seconds, but only with a timeout
        ("isolate n1", "put a 1 --endpoints=n1 --command-timeout=300ms"),
        ("crash n2", "endpoint status --command-timeout=300ms"),
        ("fsync n1 2100ms; fsync n2 2100ms; fsync n3 2100ms", "put a 1"),
        ("heal", "load 10/s put --for=3s"),
    ] {
        let mut tab = start();
        tab.script(fault);
        let began = now(&tab);
        tab.type_line(line);
        tab.type_line("get a");
        assert_eq!((now(&tab), open(&tab), actions(&tab).pop()), (began, 2, Some("get a".into())));
    }
}

#[test]
fn a_slow_answer_and_a_refusal_are_answers() {
    for (fault, line, least_ms) in
        [("slow c1 400ms", "put a 1", 1600), ("heal", "get a --rev=99", 1)]
    {
        let mut tab = start();
        assert_eq!(tab.script(fault), "");
        let began = now(&tab);
        tab.type_line(line);
        tab.type_line("get a");
        assert!(open(&tab) == 1 && now(&tab).since(began) >= Time::from_ms(least_ms), "{line}");
    }
}

#[test]
fn a_request_waits_behind_a_line_that_hangs() {
    let mut tab = start();
    tab.script("isolate n1");
    let began = now(&tab);
    tab.type_line("put a 1 --endpoints=n1; put b 2 --endpoints=n2");
    tab.type_line("get b --endpoints=n2");
    tab.send(click("get a --endpoints=n2"));
    assert_eq!((now(&tab), tab.state.stage.lab.owed()[0].then.len()), (began, 3));

    tab.script("run 6s");
    tab.script("run 1s");
    tab.script("run 1s");
    assert!(tab.terminal().contains(&"b\n2".into()), "{:#?}", tab.terminal());
}

#[test]
fn a_fault_meets_a_request_however_it_is_given() {
    for fault in [
        Msg::Type(FIRST, "crash n1".into()),
        Msg::Type(FIRST, "docker kill etcd1".into()),
        Msg::Type(FIRST, "crash n1; put b 2".into()),
        click("crash n1"),
    ] {
        let mut tab = start();
        let began = now(&tab);
        tab.type_line("put a 1");
        tab.send(fault.clone());
        let crash = &tab.state.stage.lab.timeline().acts()[1];
        assert_eq!((print::action(&crash.action), crash.at), ("crash n1".into(), began));
    }
}

#[test]
fn a_paused_clock_stays_paused_and_the_requests_keep_their_order() {
    let mut tab = start();
    tab.send(Msg::Pause);
    let began = now(&tab);
    tab.type_line("put a 1");
    tab.type_line("put a 2");
    tab.send(click("get a"));
    assert_eq!((now(&tab), tab.state.stage.is_playing(), actions(&tab).len()), (began, false, 1));

    tab.send(Msg::Play);
    tab.wait(30_000.0);
    assert_ends_with(&tab.terminal(), &["put a 1", "OK", "put a 2", "OK", "get a", "a\n2"]);
}

#[test]
fn a_stream_has_finished_once_it_only_waits_for_others() {
    let mut tab = start();
    for line in ["c2: watch a", "put a 1", "lock job", "c3: lock job", "get a"] {
        tab.type_line(line);
    }
    let turns = Vec::from_iter(tab.state.stage.lab.owed().iter().map(|it| it.has_turn));
    assert_eq!(turns, [None, Some(true), Some(false), None]);
    assert!(tab.terminal().contains(&"PUT\na\n1".into()), "{:#?}", tab.terminal());
}

#[test]
fn a_request_does_not_wait_for_an_old_watch_to_reconnect() {
    let mut tab = start();
    tab.type_line("c2: watch a --endpoints=n2");
    tab.script("run 1s; crash n2; run 200ms; restart n2");
    let began = now(&tab);
    tab.type_line("put a 1");
    assert_eq!(now(&tab), began);
}

#[test]
fn another_terminal_and_a_race_send_at_the_same_time() {
    let mut tab = start();
    let began = now(&tab);
    tab.send(Msg::OpenTerminal);
    tab.type_line("put a 1");
    tab.send(Msg::Type(1, "put a 2".into()));
    assert_eq!((now(&tab), open(&tab)), (began, 2));

    tab.type_line("request c2 put a 3; put a 4");
    let acts = tab.state.stage.lab.timeline().acts();
    assert!(began < acts[2].at && acts[2].at == acts[3].at);
}

#[test]
fn a_variable_has_its_answer_before_the_next_line_is_expanded() {
    let mut tab = start();
    tab.script("put a 7");
    tab.type_line("v=$(etcdctl get a --print-value-only)");
    tab.type_line("etcdctl put b x$v");
    tab.script("run 1s");
    assert_eq!(tab.script("get b"), "b\nx7");
}

#[test]
fn finishing_a_request_repeats_nothing_that_was_undone() {
    let mut tab = start();
    tab.type_line("put a 1");
    tab.type_line("crash n2");
    tab.send(UNDO);
    tab.type_line("get a");
    assert_eq!(actions(&tab), ["put a 1", "get a"]);
}

#[test]
fn requests_keep_their_order_in_a_task_and_on_a_detour() {
    for address in ["lesson=07-taken-back.4", "lesson=12-a-put.3"] {
        let mut tab = Tab::open(address);
        for line in ["put k 1", "put k 2", "get k"] {
            tab.send(Msg::Gesture(GestureMsg::Script { setup: String::new(), line: line.into() }));
        }
        assert_ends_with(&settled(&mut tab), &["put k 1", "OK", "put k 2", "OK", "get k", "k\n2"]);
    }
}

#[test]
fn undo_passes_over_finished_reads_except_in_a_task() {
    let mut tab = start();
    tab.script("put a 1; put a 2; get a; endpoint status; endpoint health");
    tab.send(UNDO);
    assert_eq!(actions(&tab), ["put a 1"]);

    tab.type_line("get a");
    tab.send(UNDO);
    assert_eq!(actions(&tab), ["put a 1"], "a read on its way has its own Undo");

    let mut tab = Tab::open("lesson=07-taken-back.4");
    tab.script("put k 1; get k");
    tab.send(UNDO);
    assert_eq!(actions(&tab).pop().as_deref(), Some("put k 1"));
}

#[test]
fn a_write_right_after_a_handover_reaches_the_new_leader() {
    let mut tab = start();
    let shown = frame(tab.state.stage.lab.timeline());
    tab.send(Msg::Run(shown.changes.move_leader(shown.member(MachineId(2)).unwrap()).unwrap()));
    tab.wait(1000.0);
    tab.type_line("put size 7");
    assert_ends_with(&settled(&mut tab), &["put size 7", "OK"]);
}
