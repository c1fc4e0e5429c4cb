//! The Alerts panel on a real cluster, and an alarm on the stage and in the headline. `PANELS_PREVIEW` works as in `panels.rs`.

use crate::render::{has, header, inspector, led, preview};
use engine::{
    base::MachineId,
    script::run_line,
    server::{AlarmType, Quota},
    sim::Scenario,
    timeline::Timeline,
};
use web::{
    inspect::{Panel, Tab},
    present::{
        cluster::frame,
        headline::{Headline, headline},
        inspect::{Options, Read},
    },
    stage::member::spoken,
    text::Words,
};

fn panel(timeline: &Timeline) -> String {
    let (member, options) = (MachineId(1), Options::default());
    let panel =
        Panel::new(timeline, member, Tab::Alerts, &options, (None, None), &mut Read::default());
    inspector(header(member), Tab::Alerts, panel.expect("n1 exists"), options)
}

#[test]
fn the_suggested_commands_make_a_rule_fire() {
    let (mut timeline, _) = led(Scenario::new(3, 7));
    let lines = ["fsync n1 400ms 800ms", "load 20/s put --for=15s"];
    let html = panel(&timeline);
    has(&html, &["Quiet rules: 13", "a second here counts as a minute", lines[0], lines[1]]);
    preview("alerts-quiet", &html);
    lines.iter().for_each(|line| _ = run_line(&mut timeline, line));
    let html = panel(&timeline);
    has(&html, &["On n1, an fsync of the WAL takes", "firing since", "metrics n1 wal_fsync"]);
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
    has(&html, &["NOSPACE", "The alarm is raised for n", "alarm disarm", "go to the moment"]);
    preview("alerts-full", &html);
    let full = frame(&timeline);
    assert_eq!(
        headline(&timeline, &full, (&[], &Default::default()), 0).headline,
        Headline::Alarm(AlarmType::NoSpace)
    );
    assert!(full.members.iter().any(|view| spoken(Words::EN, view).ends_with("NOSPACE alarm")));
    timeline.seek(before);
    assert!(frame(&timeline).alarms.is_empty() && !panel(&timeline).contains("NOSPACE"));
}
