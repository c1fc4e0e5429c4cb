//! The Clients panel and the Metrics panel on a real cluster. `PANELS_PREVIEW` works as in `mod.rs`.

use crate::{
    render::{has, inspector, preview},
    support::cluster::{led, run, run_to_end},
};
use engine::{
    base::Time,
    sim::{Scenario, timeline::Timeline},
};
use model::{
    present::tools::{
        clients::{ClientsView, Hinder, Work},
        metrics::{Measure, MetricsView},
    },
    state::{
        lab::{Lab, terminal::scrollback::FIRST},
        ui::{
            level::{Tab, Tool},
            options::{Options, Stretch},
        },
    },
};
use std::rc::Rc;
use web::views::tools::Panel;

#[test]
fn every_button_types_a_line_that_the_cluster_understands() {
    let mut lab = Lab::new(Scenario::new(3, 7));
    lab.pause();
    lab.type_line(FIRST, "run until leader; run 3s");
    let view = |lab: &Lab| ClientsView::new(lab.timeline());
    for work in Work::ALL {
        lab.type_line(FIRST, &work.line(view(&lab).next));
    }
    lab.type_line(FIRST, "run 2500ms");
    let now = view(&lab);
    let busy: Vec<usize> = now.clients.iter().map(|client| client.jobs.len()).collect();
    assert_eq!(busy, [0, 1, 1, 1, 1, 1]);
    let (sent, all) = now.clients[1].jobs[0].sent.expect("it is a load");
    assert!((20..=30).contains(&sent) && all == 600, "{sent} of {all}");
    let draw = |name: &str, view: ClientsView| {
        let panel = Panel::Clients(Rc::new(view));
        preview(name, &inspector(Tab::Tool(Tool::Clients), panel, Options::default()));
    };
    let members = now.members.clone();
    draw("live-clients", now);

    let state = |lab: &Lab| {
        let client = view(lab).clients.swap_remove(1);
        (client.is_paused, client.slower > Time(0), client.is_cut)
    };
    for hinder in [Hinder::Pause, Hinder::Slow, Hinder::Cut] {
        lab.type_line(FIRST, &hinder.line(2, &members));
    }
    assert_eq!(state(&lab), (true, true, true));
    assert_eq!(view(&lab).clients[1].hinders(), [Hinder::Resume, Hinder::Quick, Hinder::Mend]);
    draw("live-clients-hindered", view(&lab));
    for hinder in [Hinder::Resume, Hinder::Quick, Hinder::Mend] {
        lab.type_line(FIRST, &hinder.line(2, &members));
    }
    assert_eq!(state(&lab), (false, false, false));
}

#[test]
fn a_lock_shows_its_holder_and_then_the_others_by_revision() {
    let (mut timeline, _) = led(Scenario::new(3, 7));
    let order = |timeline: &Timeline| -> Vec<_> {
        let view = ClientsView::new(timeline);
        view.queues[0].places.iter().map(|it| (it.client.expect("known"), it.revision)).collect()
    };
    run(&mut timeline, "c4: lock job\nrun 300ms\nc2: lock job\nrun 300ms\nc3: lock job\nrun 300ms");
    assert_eq!(order(&timeline), [(4, 2), (2, 3), (3, 4)]);
    let panel = Panel::Clients(Rc::new(ClientsView::new(&timeline)));
    let html = inspector(Tab::Tool(Tool::Clients), panel, Options::default());
    has(&html, &["holds it", "after c4", "after c2", "data-tool=\"history\""]);
    // a paused client still believes that it holds the lock, but its lease ends
    run_to_end(&mut timeline, "pause c4; run 15s");
    assert_eq!(order(&timeline), [(2, 3), (3, 4)]);
}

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
