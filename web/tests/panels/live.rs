//! The panels on a real cluster, rendered from views of a timeline. `PANELS_PREVIEW` works as in `mod.rs`.

use crate::{
    render::{inspector, preview},
    support::cluster::{led, run},
};
use engine::{
    base::MachineId,
    lab::insight::journal::Setting,
    sim::{Scenario, What, timeline::Timeline, trace},
};
use model::{
    explain,
    present::tools::why::WhyView,
    state::ui::{level::Tab, options::Options},
    text::Words,
};
use std::rc::Rc;
use web::views::tools::Panel;

const WORDS: Words = Words::EN;

/// Runs five members with a leader, keys with several revisions, and a partition with an uncommitted entry on the small side.
fn eventful() -> (Timeline, MachineId) {
    let (mut timeline, leader) = led(Scenario::new(5, 7));
    run(
        &mut timeline,
        "put color red
         put lock/a n1
         put svc/1 up
         put color blue
         del lock/a
         put lock/a n4
         get color
         get color --consistency=s
         del nothing
         get color --rev=99",
    );
    let others: Vec<MachineId> = MachineId::first(5).filter(|id| *id != leader).collect();
    let (near, far) = (others[0], &others[1..]);
    let far: Vec<String> = far.iter().map(MachineId::to_string).collect();
    run(
        &mut timeline,
        &format!(
            "partition {leader} {near} | {}
             put color green --endpoints={leader}
             run 4s
             put color yellow --endpoints={}
             crash {}
             run 300ms
             heal
             restart {}
             run 3s
             isolate {}
             run 3s
             heal
             run 2s",
            far.join(" "),
            far[0],
            far[1],
            far[1],
            far[2],
        ),
    );
    let leader = timeline.world().leader().expect("a healed cluster has a leader");
    (timeline, leader)
}

#[test]
fn every_decision_of_an_eventful_run_has_a_rule_and_a_source() {
    let (timeline, _) = eventful();
    let mut titles = std::collections::BTreeSet::new();
    let setting = Setting::new(timeline.world());
    for (id, moment) in timeline.moments().iter().enumerate() {
        for trace in &moment.traces {
            let told = explain::explain(&setting, id as u32, trace);
            let text = WORDS.rule(told.rule);
            // the end of a client's request isn't decided by etcd, so no source is cited
            let decided = !matches!(trace.what, What::Client(trace::Client::RequestEnded { .. }));
            assert!(!text.rule.is_empty() && told.cites.is_empty() != decided, "{trace:?}");
            assert!(!text.title.starts_with("A decision of"), "{trace:?}");
            assert!(!text.rule.contains('{') && !text.title.contains('{'), "{text:?}");
            for said in &told.log {
                assert!(said.msg.starts_with(|c: char| c.is_ascii_alphanumeric()), "{said:?}");
            }
            titles.insert(text.title);
        }
    }
    for title in [
        "Vote granted",
        "Committed",
        "Stepped down: no quorum",
        "Conflict: the leader’s entry wins",
        "Read confirmed",
        "Serializable read answered",
        "Key deleted: a tombstone",
        "Back from its disk",
        "Revision not there yet",
        "Answers wait for the fsync",
    ] {
        assert!(titles.contains(title), "{title} does not occur in {titles:#?}");
    }
}

#[test]
fn a_chain_of_causes_ends_at_an_action_or_at_the_start() {
    let (timeline, leader) = eventful();
    let (mut actions, mut starts) = (0, 0);
    for id in 0..=timeline.head() {
        let view = WhyView::new(&timeline, id, leader);
        let happened = WORDS.happened(&view.happened);
        assert!(!happened.contains('{'), "{happened}");
        let Some(first) = view.causes.last() else { continue };
        assert!(first.origin && view.causes.iter().filter(|cause| cause.origin).count() == 1);
        match WORDS.happened(&first.happened).starts_with("Command: ") {
            true => actions += 1,
            false => starts += 1,
        }
    }
    assert!(actions > 20 && starts > 20, "{actions} actions, {starts} starts");
}

#[test]
fn why_a_put_was_committed_leads_back_to_the_command() {
    let (mut timeline, leader) = eventful();
    let put = timeline.acts().iter().find(|act| {
        engine::lab::script::syntax::print::action(&act.action).starts_with("put color red")
    });
    let put = put.expect("the put").moment;
    let committed = timeline.moments().iter().enumerate().skip(put as usize).find(|(_, moment)| {
        moment.traces.iter().any(|trace| WORDS.rule(explain::rule(trace)).title == "Committed")
    });
    let (id, _) = committed.expect("the put is committed");
    timeline.seek(id as u32);
    let view = WhyView::new(&timeline, id as u32, leader);
    let origin = view.causes.last().expect("a cause");
    assert_eq!(WORDS.happened(&origin.happened), "Command: put color red", "{view:#?}");
    let html = inspector(Tab::Why, Panel::Why(Rc::new(view)), Options::default());
    preview("live-why", &html);
}
