//! The Alerts tool on a real cluster, an alarm on the stage and in the headline, and the answers of all tools as claims.
//! `PANELS_PREVIEW` works as in `mod.rs`.

use crate::{
    render::{has, inspector, preview},
    support::{
        cluster::led,
        words::{EN, has_phrase},
    },
};
use account::cluster::{self, frame};
use engine::{
    base::{MachineId, Rng, Time},
    etcd::server::{AlarmType, Quota},
    lab::{
        insight::{
            journal::{
                Level, Setting,
                read::{Filter, newest},
            },
            monitor::{Monitor, alarms},
        },
        script::run_line,
    },
    sim::{Machine, Scenario, timeline::Timeline},
};
use model::{
    present::{
        headline::{Headline, claim},
        tools::inspect::Read,
    },
    state::{
        lab::Lab,
        ui::{
            level::{Tab, Tool},
            options::Options,
        },
    },
    text::Words,
};
use std::{cell::RefCell, collections::BTreeSet};
use web::views::tools::{Panel, Seen};

fn panel(timeline: &Timeline) -> String {
    let (member, options) = (MachineId(1), Options::default());
    let panel = Panel::new(
        timeline,
        member,
        Tab::Tool(Tool::Alerts),
        &options,
        Default::default(),
        &mut Read::default(),
    );
    inspector(Tab::Tool(Tool::Alerts), panel.expect("n1 exists"), options)
}

#[test]
fn the_suggested_commands_make_a_rule_fire() {
    let (mut timeline, _) = led(Scenario::new(3, 7));
    let lines = ["fsync n1 400ms 800ms", "load 20/s put --for=15s"];
    let html = panel(&timeline);
    has(&html, &["Slow WAL", EN.alerts.scaled, lines[0], lines[1]]);
    preview("alerts-quiet", &html);
    lines.iter().for_each(|line| _ = run_line(&mut timeline, line));
    let html = panel(&timeline);
    has(
        &html,
        &[
            "On n1, an fsync of the WAL takes",
            "firing since",
            "class=\"firing",
            "metrics n1 wal_fsync",
        ],
    );
    assert!(!html.contains(lines[0]), "{html}");
    preview("alerts-disk", &html);
}

#[test]
fn an_alarm_is_in_the_panel_the_headline_and_the_picture() {
    let mut scenario = Scenario::new(3, 7);
    scenario.upkeep.quota = Quota(300_000);
    let (mut timeline, _) = led(scenario);
    let before = timeline.cursor();
    run_line(&mut timeline, "load 20/s put --size=4000 --for=20s");
    let html = panel(&timeline);
    has(&html, &["NOSPACE", &EN.alerts.raised("n"), "alarm disarm", EN.alerts.go_to]);
    preview("alerts-full", &html);
    let full = frame(&timeline);
    assert_eq!(
        claim(&Lab::paused(timeline.clone()), &full, &Default::default(), 0).headline,
        Headline::Alarm(AlarmType::NoSpace)
    );
    let ring = crate::ring::ring(&Lab::paused(timeline.clone()));
    assert!(
        ring.elements
            .iter()
            .filter_map(|it| it.control.name())
            .any(|it| it.contains("NOSPACE alarm"))
    );
    timeline.seek(before);
    assert!(frame(&timeline).alarms.is_empty() && !panel(&timeline).contains("NOSPACE"));
}

fn random_line(rng: &mut Rng, members: u64) -> String {
    let (n, client, value) = (1 + rng.below(members), 2 + rng.below(5), rng.below(1000));
    match rng.below(20) {
        0..3 => format!("request c1 put k {value} --endpoints=n{n}"),
        3..6 => format!("request c1 get k --consistency=s --endpoints=n{n}"),
        6 | 7 => format!("c{client}: lock job --ttl=3"),
        8 => format!("c{client}: elect boss v{value}"),
        9 => format!("crash n{n}"),
        10 | 11 => format!("restart n{n}"),
        12 => format!("isolate n{n}"),
        13 => format!("fsync n{n} 200ms"),
        14 => format!("pause c{client}"),
        15 => format!("resume c{client}"),
        16 => format!("request c{client} load 30/s put --keys=2 --for=1s"),
        17 => format!("restart n{n} --version=3.6"),
        18 => "run 6s".into(),
        _ => "heal".into(),
    }
}

fn numbers(text: &str) -> Vec<u64> {
    text.split(|sign: char| !sign.is_ascii_digit()).filter_map(|it| it.parse().ok()).collect()
}

/// Each of these returns the kind of the answer, and whether it's true.
fn history_claim(timeline: &mut Timeline, says: &str) -> (&'static str, bool) {
    let (kind, printed) = match says {
        _ if has_phrase(says, EN.history.no_order) => ("no order", "not linearizable"),
        _ if says == EN.history.ordered => ("an order", "linearizable;"),
        _ if says.contains("too much") => ("too much", "too many"),
        _ => ("no keys", "there are no operations"),
    };
    (
        kind,
        run_line(timeline, "history")
            .to_string()
            .trim_start_matches("Error: ")
            .starts_with(printed),
    )
}

fn journal_claim(timeline: &Timeline, machine: &Machine, says: &str) -> (&'static str, bool) {
    let filter = Filter { member: Some(machine.id), level: Level::Warn, text: String::new() };
    let (setting, all) = (Setting::new(timeline.world()), (usize::MAX, usize::MAX));
    let mut lines = newest(timeline.moments(), timeline.cursor(), &setting, &filter, all).lines;
    lines.retain(|line| timeline.now().since(line.at) <= Time::from_ms(10_000));
    lines.retain(|line| line.moment > machine.started || line.said.level > Level::Warn);
    let worst = lines.iter().map(|line| line.said.level).max();
    let Some((_, quoted)) = says.split_once('“') else {
        return (
            "no warning",
            worst.is_none() && machine.is_up() != has_phrase(says, EN.answers.not_running),
        );
    };
    let quoted = quoted.trim_end_matches(['”', '…']);
    (
        "logged",
        lines.iter().any(|it| Some(it.said.level) == worst && it.said.msg.starts_with(quoted)),
    )
}

fn metrics_claim(timeline: &Timeline, machine: &Machine, says: &str) -> (&'static str, bool) {
    let mut monitor = Monitor::new(timeline);
    monitor.update(timeline);
    let fires = monitor.alerts(timeline.now()).iter().any(|alert| alert.is_firing());
    if fires || says.contains("firing") {
        return ("firing", fires && says.contains("firing") && alarms(timeline.world()).is_empty());
    }
    if !machine.is_up() || has_phrase(says, EN.answers.not_running) {
        return ("down", !machine.is_up() && has_phrase(says, EN.answers.not_running));
    }
    // the last sample, and the one a second before it
    let samples = timeline.samples();
    let last = samples.partition_point(|it| it.at <= timeline.now()) - 1;
    let [before, after] = [last.saturating_sub(5), last].map(|at| &samples[at]);
    let [then, now] = [before, after].map(|it| *it.members.get(&machine.id).expect("measured"));
    let Some(gauges) = now.gauges else {
        return ("restarted", has_phrase(says, EN.metrics.restarted));
    };
    let (number, behind) = (
        numbers(says).get(1).copied().unwrap_or(0),
        gauges.committed.saturating_sub(gauges.applied),
    );
    let per = |sum: u64, count: u64| (sum + count / 2) / count.max(1);
    let waited = now.counts.waited.since(then.counts.waited).us();
    let ms = per(waited, 1000 * (now.counts.commits - then.counts.commits));
    let rate =
        per((now.counts.puts - then.counts.puts) * 1_000_000, after.at.since(before.at).us());
    match says {
        _ if says.contains("watcher") => ("watchers", gauges.slow_watchers as u64 == number),
        _ if says.contains("applied") => ("behind", behind == number),
        _ if has_phrase(says, EN.metrics.slow) => ("slow", ms == number),
        _ => ("calm", gauges.slow_watchers == 0 && behind < 10 && ms < 150 && rate == number),
    }
}

fn versions_claim(timeline: &Timeline, says: &str) -> (&'static str, bool) {
    let world = timeline.world();
    let all: BTreeSet<_> = world.machines().map(|it| it.release().version).collect();
    if says.contains("doesn’t start") {
        return (
            "refused",
            world.machine(MachineId(numbers(says)[0])).is_some_and(|it| !it.is_up()),
        );
    }
    let is_named = all.iter().all(|it| says.contains(it));
    if says.starts_with("all") {
        ("one release", is_named && all.len() == 1)
    } else {
        ("mixed", is_named && all.len() > 1)
    }
}

#[test]
fn the_answers_of_the_tools_are_true_in_random_runs_with_faults() {
    let mut kinds = BTreeSet::new();
    for seed in 0..24 {
        let (mut rng, members) = (Rng::stream(seed, "tools", 0), 3 + seed % 2 * 2);
        let mut lab = Lab::paused(Timeline::new(Scenario::new(members, seed)));
        // as on the page, what was read for one answer is kept for the next
        let read = &RefCell::default();
        lab.run_to_end("run until leader; run 1s");
        for _ in 0..24 {
            lab.run_to_end(&random_line(&mut rng, members));
            lab.run_to_end(&format!("run {}ms", 1 + rng.below(600)));
            let (frame, timeline) = (cluster::frame(lab.timeline()), lab.timeline());
            let member = &frame.members[rng.below(members) as usize];
            let machine = timeline.world().machine(member.id).expect("it's a member");
            let seen = Seen {
                words: Words::EN,
                timeline,
                frame: &frame,
                steps: &[],
                read,
                member,
                machine,
                study: None,
            };
            let says = [
                Tab::Tool(Tool::History),
                Tab::Tool(Tool::Journal),
                Tab::Tool(Tool::Metrics),
                Tab::Tool(Tool::Versions),
            ]
            .map(|tab| seen.answer(tab));
            let claims = [
                history_claim(&mut timeline.clone(), &says[0]),
                journal_claim(timeline, machine, &says[1]),
                metrics_claim(timeline, machine, &says[2]),
                versions_claim(timeline, &says[3]),
            ];
            for ((kind, is_true), says) in claims.into_iter().zip(&says) {
                assert!(is_true, "“{says}” is false with seed {seed} at {:?}", timeline.now());
                kinds.insert(kind);
            }
        }
    }
    let wanted = "no order,an order,no keys,logged,no warning,firing,down,slow,calm,mixed";
    let missing: Vec<_> = wanted.split(',').filter(|kind| !kinds.contains(kind)).collect();
    assert_eq!(missing, [""; 0]);
}
