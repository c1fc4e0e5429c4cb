//! Auto speed, ‹ and ›, by the made-up clock of a tab.

use crate::support::{
    tab::Tab,
    words::{EN, N1, N4, fill_gap, has_phrase},
};
use account::{
    cluster::frame,
    steps::{StepKind, Turn},
};
use engine::{
    base::{MachineId, Time},
    lab::script,
};
use model::{
    present::headline::{claim, request::Asked},
    state::{
        lab::clock::{
            playback::{AUTO, EVERY_STEP, SPEEDS, Speed},
            wait::Wait,
        },
        msg::{GestureMsg, Msg},
    },
    text::Words,
};

const LOOK_MS: f64 = 20.0;
const MIN_HEADLINE_MS: f64 = 1500.0;
/// From a fault to the crown, however many tries fail.
const ELECTION_MS: f64 = 13_500.0;
/// An old leader may step down meanwhile, which is a step of its own.
const STEPPING_DOWN_MS: f64 = 2500.0;

/// Opens five members with a key. With seed 7, n4 leads.
pub(super) fn cluster(seed: u64) -> Tab {
    let mut tab = Tab::open("");
    tab.script(&format!(
        "cluster 5 --seed={seed} --version=3.7; run until leader; run 6s; put pet cat; run 300ms"
    ));
    tab
}

pub(super) fn headline(tab: &Tab) -> String {
    let lab = &tab.state.stage.lab;
    Words::EN.claim(&claim(lab, &frame(lab.timeline()), &Default::default(), 0)).title
}

fn has_step(tab: &Tab, is_it: fn(&StepKind) -> bool) -> bool {
    tab.state.stage.lab.nearby_steps().of_action().iter().any(|step| is_it(&step.kind))
}

fn is_elected(tab: &Tab) -> bool {
    has_step(tab, |it| matches!(it, StepKind::Elected { .. }))
}

/// Returns the real milliseconds until something is true.
fn time_until(tab: &mut Tab, is_true: impl Fn(&Tab) -> bool) -> f64 {
    let mut waited = 0.0;
    while !is_true(tab) {
        assert!(waited < 200_000.0, "still at “{}”", headline(tab));
        tab.wait(LOOK_MS);
        waited += LOOK_MS;
    }
    waited
}

/// Returns how many times slower than real time a line gets its answers.
fn slowdown(tab: &mut Tab, line: &str) -> f64 {
    tab.wait(3000.0);
    tab.type_line(line);
    let start = tab.state.stage.lab.timeline().now();
    let real_ms = time_until(tab, |tab| tab.state.stage.lab.owed().is_empty());
    real_ms * 1000.0 / tab.state.stage.lab.timeline().now().since(start).us() as f64
}

#[test]
fn a_first_answer_takes_under_12_seconds() {
    for seed in 1..=30 {
        let mut tab = cluster(seed);
        for line in ["put pet dog --endpoints=n1", "get pet --endpoints=n2"] {
            tab.type_line(line);
            let waited = time_until(&mut tab, |tab| tab.state.stage.lab.owed().is_empty());
            assert!((4000.0..12_000.0).contains(&waited), "seed {seed}, {line}: {waited}");
            tab.wait(3000.0);
        }
    }
}

#[test]
fn an_election_takes_about_12_seconds_however_many_tries_fail() {
    let mut slow = Vec::new();
    for (members, seed) in [3, 5, 7].into_iter().flat_map(|it| (1..=20).map(move |seed| (it, seed)))
    {
        for line in ["crash leader", "isolate leader"] {
            let mut tab = Tab::open("");
            tab.script(&format!("cluster {members} --seed={seed}; run until leader; run 6s"));
            tab.type_line(line);
            let is_crowned = |tab: &Tab| {
                let turn = tab.state.stage.lab.nearby_steps().turn();
                is_elected(tab) && turn.is_none_or(|(_, turn)| turn != Turn::Tally)
            };
            let waited = time_until(&mut tab, is_crowned);

            let has_stepped_down = has_step(&tab, |it| *it == StepKind::SteppedDown);
            let limit = ELECTION_MS + if has_stepped_down { STEPPING_DOWN_MS } else { 0.0 };
            slow.extend((waited > limit).then_some((members, seed, line, waited)));
        }
    }
    assert_eq!(slow, []);
}

#[test]
fn every_headline_stays_long_enough_to_be_read() {
    let lines = [
        "put pet dog --endpoints=n1",
        "get pet --endpoints=n2",
        "del pet",
        "compaction 3",
        "watch pet --rev=3",
        "lease grant 90",
        "crash leader",
        "put pet owl",
        "restart all",
        "isolate leader",
        "heal",
        "shutdown leader",
    ];
    let mut brief = Vec::new();
    for seed in 1..=6 {
        let mut tab = cluster(seed);
        tab.send(Msg::Speed(EVERY_STEP));
        for line in lines {
            tab.type_line(line);
            let (mut shown, mut shown_ms) = (headline(&tab), 0.0);
            for _ in 0..300 {
                tab.wait(100.0);
                shown_ms += 100.0;
                if headline(&tab) != shown {
                    brief.extend((shown_ms < MIN_HEADLINE_MS).then(|| {
                        format!(
                            "seed {seed}, {line}: {shown} {shown_ms} ms, then {}",
                            headline(&tab)
                        )
                    }));
                    (shown, shown_ms) = (headline(&tab), 0.0);
                }
            }
        }
    }
    assert!(brief.is_empty(), "{}", brief.join("\n"));
}

#[test]
fn a_restart_and_a_watch_spend_little_time_on_still_pictures() {
    for seed in 1..=6 {
        let mut tab = cluster(seed);
        tab.type_line("watch pet --rev=2 --endpoints=n1");
        let is_in_past = |tab: &Tab| {
            let title = headline(tab);
            title == EN.steps.yours_unsynced || has_phrase(&title, EN.steps.unsynced[1])
        };
        time_until(&mut tab, is_in_past);
        assert!(time_until(&mut tab, |tab| !is_in_past(tab)) < 1800.0);

        let mut tab = cluster(seed);
        tab.script("crash n1; run 5s; put pet dog");
        tab.type_line("restart n1");
        time_until(&mut tab, |tab| has_phrase(&headline(tab), EN.steps.database_loaded[1]));
        assert!(
            time_until(&mut tab, |tab| has_phrase(&headline(tab), EN.steps.wal_read[1])) < 1800.0
        );
    }
}

#[test]
fn a_request_that_was_watched_once_is_quick_unless_something_new_happens_to_it() {
    let mut tab = cluster(7);
    assert!(slowdown(&mut tab, "put pet dog --endpoints=n4") > 50.0);
    for line in ["put pet owl --endpoints=n4", "put a 1", "put a 2", "put a 3"] {
        assert!(slowdown(&mut tab, line) < 21.0, "{line}");
    }
    assert!(slowdown(&mut tab, "put pet fox --endpoints=n1") > 50.0);
    assert!(slowdown(&mut tab, "get pet") > 50.0);

    tab.send(Msg::Speed(EVERY_STEP));
    assert!(slowdown(&mut tab, "get pet") > 50.0);
    tab.send(Msg::Speed(AUTO));
    tab.send(Msg::Present);
    assert!(slowdown(&mut tab, "get pet") > 50.0);
}

#[test]
fn pasted_lines_loads_the_open_terminal_and_a_chosen_speed_are_not_slowed() {
    let mut tab = cluster(7);
    assert!(slowdown(&mut tab, &"put pet dog\nget pet\n".repeat(10)) < 20.5);
    assert!(slowdown(&mut tab, "load 20/s put --keys=2 --for=500ms") < 20.5);
    tab.send(Msg::ToggleTerminal);
    assert!(slowdown(&mut tab, "del pet") < 21.0);

    let mut tab = cluster(7);
    tab.send(Msg::Speed(SPEEDS.iter().position(|it| *it == Speed::Slower(20)).expect("a speed")));
    tab.reload();
    assert!(slowdown(&mut tab, "put pet dog") < 21.0);
}

#[test]
fn time_never_hurries_into_a_loss_and_its_button_lands_before_it() {
    for (setup, line) in [
        ("crash n1; crash n2; crash n3; run 5s", "put pet dog --endpoints=n4"),
        ("run 1s", "lease grant 4"),
    ] {
        let mut tab = cluster(7);
        tab.script(setup);
        tab.type_line(line);
        tab.wait(30_000.0);
        let wait = Wait::of(tab.state.stage.lab.timeline()).expect("a wait");
        tab.send(Msg::Gesture(GestureMsg::Skip(wait)));
        time_until(&mut tab, |tab| !tab.state.stage.is_computing());
        assert!(!has_step(&tab, StepKind::is_loss), "{line}");
        assert!(time_until(&mut tab, |tab| has_step(tab, StepKind::is_loss)) < 1000.0, "{line}");
    }
}

#[test]
fn time_does_not_hurry_while_you_type_or_a_menu_is_open() {
    for msg in [Msg::Draft("put p".into()), Msg::MemberMenu(Some(MachineId(1)))] {
        let mut tab = cluster(7);
        tab.type_line("crash leader");
        tab.send(msg);
        let start = tab.state.stage.lab.timeline().now();
        tab.wait(10_000.0);
        assert!(tab.state.stage.lab.timeline().now().since(start) < Time::from_ms(650));
    }
}

#[test]
fn time_holds_after_the_leader_is_cut_off_by_hand() {
    let click = |line| Msg::Run(script::parse(line).expect("a command").expect("not empty"));
    let mut tab = cluster(7);
    tab.send(click("partition n4 n1 | n2 n3 n5"));
    tab.wait(600_000.0);
    assert_eq!(
        tab.state.stage.lab.clock.held_leader(tab.state.stage.lab.timeline()),
        Some(MachineId(4))
    );
    assert_eq!(headline(&tab), EN.steps.heartbeat_lost(N4)[1]);

    tab.type_line("put pet fox --endpoints=n4");
    time_until(&mut tab, is_elected);
    assert!(has_step(&tab, |it| matches!(it, StepKind::Appended { .. })));

    let mut tab = cluster(7);
    tab.send(click("isolate n1"));
    tab.wait(20_000.0);
    assert!(tab.state.stage.is_playing());
}

#[test]
fn the_arrows_go_by_steps_in_a_shared_run_too_and_record_nothing_ahead() {
    let mut tab = cluster(7);
    tab.type_line("get pet --endpoints=n1");
    let mut headlines = vec![headline(&tab)];
    while tab.state.stage.lab.has_next_step() {
        tab.send(Msg::Forward);
        assert!(!tab.state.stage.is_playing() && !tab.state.stage.lab.timeline().in_the_past());
        headlines.push(headline(&tab));
    }
    assert_eq!(
        headlines,
        [
            EN.outcome.on_its_way(Asked::Read),
            &EN.steps.asks_read_index(N1)[1],
            &EN.steps.confirming(N4, 13)[1],
            &EN.steps.confirmed(N4, 13)[1],
            &EN.steps.served(N1, 13)[1],
            &EN.outcome.returned(N1, "cat"),
        ]
    );

    let mut other = Tab::open(&tab.share());
    for expected in headlines.iter().rev().skip(1) {
        other.send(Msg::Back);
        assert_eq!(headline(&other), *expected);
    }
    other.send(Msg::Play);
    assert!(time_until(&mut other, |tab| !tab.state.stage.lab.timeline().in_the_past()) > 7000.0);
}

#[test]
fn inside_a_member_a_put_has_finer_steps() {
    let mut tab = cluster(7);
    tab.click_member(4);
    tab.type_line("put pet dog");
    for [_, expected, _] in [EN.steps.synced(N4, 14), EN.steps.flushed(N4, 14)] {
        time_until(&mut tab, |tab| headline(tab) == expected);
    }
}

#[test]
fn a_watch_says_that_it_broke_and_its_retry_can_be_skipped_to() {
    let mut tab = cluster(7);
    tab.script("c2: watch pet --endpoints=n1; run 200ms");
    tab.type_line("crash n1");
    time_until(&mut tab, |tab| headline(tab) == EN.steps.watch_lost(N1, 2)[1]);

    tab.script("run 30s; restart n1; run 500ms");
    assert_eq!(Wait::of(tab.state.stage.lab.timeline()), Some(Wait::Reconnection));
    tab.send(Msg::Gesture(GestureMsg::Skip(Wait::Reconnection)));
    assert!(
        time_until(&mut tab, |tab| has_phrase(&headline(tab), EN.steps.watch_resumed[1])) < 2000.0
    );
}

#[test]
fn the_timeout_of_a_lost_write_is_not_blamed_on_a_later_fault() {
    let mut tab = cluster(7);
    tab.script("isolate n4");
    tab.type_line("put pet dog --endpoints=n4");
    tab.script("run 3s; heal; run 1600ms; crash leader; run 450ms");

    let lab = &tab.state.stage.lab;
    let said = Words::EN.claim(&claim(lab, &frame(lab.timeline()), &Default::default(), 0));
    assert!(said.title.contains("timed out") && !said.reason.contains("down"), "{said:?}");
}

#[test]
fn an_undone_action_leaves_nothing_behind_for_the_next() {
    let mut tab = cluster(7);
    slowdown(&mut tab, "put pet dog");
    slowdown(&mut tab, "put pet owl");
    tab.send(Msg::Gesture(GestureMsg::Undo));
    assert!(slowdown(&mut tab, "get pet") > 50.0);

    tab.type_line("shutdown n1");
    tab.send(Msg::Gesture(GestureMsg::Undo));
    tab.type_line("restart n1");
    assert!(tab.state.stage.lab.terminals.impossible.is_some(), "{:?}", tab.terminal());
}

#[test]
fn the_arrow_finds_a_step_long_after_the_action_and_else_does_nothing() {
    let mut tab = cluster(7);
    tab.send(Msg::Forward);
    assert!(tab.state.stage.is_playing());

    slowdown(&mut tab, "lease grant 10");
    tab.type_line("run 8s");
    tab.send(Msg::Forward);
    assert!(matches!(
        tab.state.stage.lab.nearby_steps().current().kind,
        StepKind::LeaseExpired { .. }
    ));
}

#[test]
fn a_restart_just_before_another_event_gets_all_its_steps() {
    let mut tab = cluster(7);
    tab.script("crash n1; run 1s");
    let lab = &mut tab.state.stage.lab;
    let due = lab.timeline().next_at().expect("a next event");
    lab.go_to(lab.timeline().cursor(), due.since(Time(1)));
    lab.play();

    tab.type_line("restart n1");
    tab.wait(2500.0);
    assert_eq!(headline(&tab), fill_gap(EN.steps.database_loaded[1], "member", N1));
    tab.wait(2000.0);
    assert_eq!(headline(&tab), fill_gap(EN.steps.wal_read[1], "member", N1));
    tab.wait(20_000.0);
    assert!(tab.state.stage.lab.timeline().now().since(due) > Time::from_ms(100));
}
