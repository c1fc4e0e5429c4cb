//! Stories say what happened, also where the run goes differently than in the page's menu.

use engine::{
    base::MachineId,
    etcd::{
        etcdctl::Call,
        server::{PutRequest, Request},
    },
    lab::{
        insight::story::{Kind, Story},
        script::run::run_line,
    },
    sim::{Action, Scenario, timeline::Timeline},
};

/// Runs `before`, `line` and `after` in a cluster that n3 leads, and returns the story that `line` begins.
fn story(before: &str, line: &str, after: &str) -> Story {
    let mut timeline = Timeline::new(Scenario::new(3, 1));
    assert!(run_line(&mut timeline, &format!("run until leader; run 1s; {before}")).ok);
    assert_eq!(timeline.world().leader(), Some(MachineId(3)));
    let moment = timeline.head() + 1;
    run_line(&mut timeline, line);
    run_line(&mut timeline, after);
    Story::at(&timeline, moment).expect("it has a story")
}

fn kinds(story: &Story) -> Vec<Kind> {
    story.steps.iter().map(|step| step.kind).collect()
}

fn at(story: &Story, kind: Kind) -> &engine::lab::insight::story::Step {
    story.steps.iter().find(|step| step.kind == kind).unwrap_or_else(|| panic!("{story:#?}"))
}

#[test]
fn a_leader_with_a_slow_disk_commits_before_it_has_the_entry_on_disk() {
    let story = story("fsync n3 90ms 90ms", "put a 1 --endpoints=n3", "run 1s");
    let committed = at(&story, Kind::Committed);
    assert!(committed.moment < at(&story, Kind::Synced).moment, "{:?}", kinds(&story));
    assert_eq!(committed.acks.len(), 2);
    assert!(!committed.acks.contains(&MachineId(3)));
}

#[test]
fn a_revoke_is_written_at_once_because_it_deletes_a_row() {
    let mut timeline = Timeline::new(Scenario::new(1, 1));
    let granted = run_line(&mut timeline, "run until leader; run 1s; lease grant 60").to_string();
    let id = granted.split("lease ").nth(1).and_then(|rest| rest.split(' ').next()).expect("an ID");
    run_line(&mut timeline, &format!("put a 1 --lease={id}; run 1s"));
    let moment = timeline.head() + 1;
    run_line(&mut timeline, &format!("lease revoke {id}; run 1s"));
    let story = Story::at(&timeline, moment).expect("it has a story");
    let traces = &timeline.moment(at(&story, Kind::Revoked).moment).expect("its moment").traces;
    assert!(traces.iter().any(|trace| trace.what.variant() == "BatchCommitting"));
    // a member that is its own majority has the entry on disk before it commits it
    assert_eq!(kinds(&story)[2..5], [Kind::Ready, Kind::Synced, Kind::Committed]);
}

#[test]
fn a_write_that_changes_nothing_makes_no_revision_and_no_batch() {
    let story = story("put a 1", "del b --endpoints=n3", "run 1s");
    assert!(kinds(&story).ends_with(&[Kind::Committed, Kind::Unchanged, Kind::Answered]));
    assert_eq!((story.focus.revision, story.over), (None, true));
}

#[test]
fn a_write_that_fails_when_it_is_applied_says_why() {
    let story = story("put a 1", "put a 2 --lease=1234 --endpoints=n3", "run 1s");
    assert!(at(&story, Kind::Refused).text.contains("lease not found"));
    assert_eq!(kinds(&story).last(), Some(&Kind::GaveUp));
}

#[test]
fn a_read_of_a_compacted_revision_never_reaches_the_key_index() {
    let story = story("put a 1; put a 2; compaction 3", "get a --rev=2 --endpoints=n3", "run 1s");
    assert!(kinds(&story).ends_with(&[Kind::IndexKnown, Kind::TooOld, Kind::GaveUp]), "{story:#?}");
}

#[test]
fn a_crash_with_nothing_in_the_batch_has_nothing_to_apply_again() {
    let story = story("put a 1; run 1s", "crash n1", "run 1s; restart n1; run 1s");
    assert_eq!(kinds(&story), [Kind::Crashed, Kind::Replayed, Kind::Restored]);
    assert_eq!((at(&story, Kind::Restored).revision, story.over), (Some(2), true));
}

#[test]
fn a_story_that_is_under_way_has_only_the_steps_that_have_happened() {
    let story = story("isolate n3", "request c1 put a 1 --endpoints=n3", "run 100ms");
    assert_eq!(kinds(&story), [Kind::Arrives, Kind::Appended, Kind::Ready, Kind::Synced]);
    assert!(!story.over && story.waits.is_some());
}

#[test]
fn a_request_that_has_not_arrived_plays_in_the_member_that_it_is_for() {
    let other = "put b 1 --endpoints=n3";
    for fault in ["crash n2", "pause n2"] {
        for (line, after) in [("put a 1 --endpoints=n2", ""), ("get a --endpoints=n2", other)] {
            let story = story(&format!("{other}; {fault}"), line, after);
            assert_eq!(story.member, MachineId(2), "{fault}; {line}; {after}");
        }
    }
}

#[test]
fn a_request_for_a_machine_that_does_not_exist_plays_in_the_first_member() {
    let story = story("put b 1 --endpoints=n3", "put a 1 --endpoints=127.0.0.1:1", "");
    assert_eq!(story.member, MachineId(1));
}

#[test]
fn a_story_is_in_its_member_from_the_moment_at_which_the_request_is_sent() {
    let (n2, n3) = (MachineId(2), MachineId(3));
    let mut timeline = Timeline::new(Scenario::new(3, 1));
    assert!(run_line(&mut timeline, "run until leader; crash n1; put b 1 --endpoints=n3").ok);
    let request = Request::Put(PutRequest { key: "a".into(), ..PutRequest::default() });
    let call = Call { endpoints: vec![MachineId(1), n2], ..Call::new(request.clone()) };
    for (action, member) in [
        (Action::Call { client: 1, call: Box::new(call) }, n2),
        (Action::Request { client: 1, request, endpoints: vec![n3], timeout: None }, n3),
    ] {
        timeline.act(action).expect("it's allowed");
        let begun = timeline.head();
        while timeline.world().client(1).and_then(|it| it.last_member()) != Some(member) {
            timeline.step();
            assert!(timeline.head() < begun + 1000, "nothing is sent to {member}");
        }
        assert_eq!(Story::at(&timeline, begun).map(|story| story.member), Some(member));
    }
}
