//! The Metrics panel on a real cluster. `PANELS_PREVIEW` works as in `mod.rs`.

use crate::{
    render::{inspector, preview},
    support::cluster::{led, run_to_end},
};
use engine::{
    base::Time,
    sim::{Scenario, timeline::Timeline},
};
use model::{
    present::tools::metrics::{Measure, MetricsView},
    state::ui::{
        level::{Tab, Tool},
        options::{Options, Stretch},
    },
};
use std::rc::Rc;
use web::views::tools::Panel;

#[test]
fn metrics_follow_what_the_member_does() {
    let (mut timeline, leader) = led(Scenario::new(3, 7));
    run_to_end(&mut timeline, "c2: load 100/s put --for=5s");
    run_to_end(&mut timeline, "run 5s; lease grant 60; run 3s");
    let view = |timeline: &Timeline, member, stretch| MetricsView::new(timeline, member, stretch);
    let now = view(&timeline, leader, Stretch::Minute);
    let value = |view: &MetricsView, measure: Measure, at: Time| {
        let chart = view.charts.iter().find(|chart| chart.measure == measure);
        chart.and_then(|chart| chart.values[view.look_at(at)?])
    };
    let at = Time::from_ms;
    let writes = value(&now, Measure::Puts, at(7000)).expect("it runs");
    assert!((70.0..=130.0).contains(&writes), "{writes}");
    assert_eq!(value(&now, Measure::Puts, at(11_800)), Some(0.0));
    assert_eq!(value(&now, Measure::Leases, timeline.now()), Some(1.0));
    assert_eq!(value(&now, Measure::Revision, timeline.now()), Some(501.0));
    let latency = value(&now, Measure::CommitLatency, at(7000)).expect("it commits");
    assert!((1.0..100.0).contains(&latency), "{latency}");
    // only the leader commits entries by itself
    let other = timeline.world().machines().map(|m| m.id).find(|id| *id != leader).expect("three");
    let followers = view(&timeline, other, Stretch::All);
    assert_eq!(value(&followers, Measure::CommitLatency, at(7000)), None);
    assert!(value(&followers, Measure::Puts, at(7000)).is_some());

    let panel = || Panel::Metrics(Rc::new(now.clone()));
    let options = Options::default();
    preview("live-metrics", &inspector(Tab::Tool(Tool::Metrics), panel(), options.clone()));
    let tables = Options { tables: true, ..options };
    let html = inspector(Tab::Tool(Tool::Metrics), panel(), tables);
    assert!(html.contains("etcd_debugging_mvcc_current_revision"), "{html}");
    preview("live-metrics-table", &html);
    // a member that is down has no values, and even after an hour there are few points
    run_to_end(&mut timeline, &format!("crash {leader}; run 1m"));
    let down = view(&timeline, leader, Stretch::Minute);
    assert_eq!(value(&down, Measure::Revision, timeline.now()), None);
    assert!(view(&timeline, other, Stretch::All).looks.len() <= 300);
}
