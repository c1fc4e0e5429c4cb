//! Requests are followed to their answer, step by step. If a member drops some work, the path names the request it belonged to.

use engine::{
    base::{MachineId, Time},
    etcd::{
        raft::{self, trace::Log},
        server::{self, EntryData, Request},
    },
    lab::{
        insight::{
            dropped::{ClientOutcome, dropped},
            path::{StepKind, begun, follow},
        },
        script,
    },
    sim::{ClientError, MomentId, Scenario, What, timeline::Timeline},
};

fn led(members: u64) -> (Timeline, MachineId) {
    let mut timeline = Timeline::new(Scenario::new(members, 3));
    run(&mut timeline, "run until leader\nrun 6s");
    let leader = timeline.world().leader().expect("one leads");
    (timeline, leader)
}

/// Runs each command to its end.
fn run(timeline: &mut Timeline, lines: &str) {
    for line in lines.lines() {
        let command = script::parse_in(timeline.world(), line).expect(line).expect(line);
        let output = script::run::run(timeline, &command);
        assert!(output.ok, "{line}: {output}");
    }
}

/// Sends a request without waiting for its answer.
fn ask(timeline: &mut Timeline, line: &str) -> MomentId {
    let command = script::parse_in(timeline.world(), line).expect(line).expect(line);
    let actions = command.actions();
    timeline.act(actions.into_iter().next().expect("it does something")).expect(line).moment
}

#[test]
fn every_request_has_a_path_to_its_answer() {
    let lines = [
        "get a --consistency=s",
        "member list",
        "member add n4 --peer-urls=http://n4:2380",
        "defrag",
        "alarm list",
        "lease grant 60",
        "lease list",
        "compact 2",
        "snapshot save a.db",
        "del a",
    ];
    for line in lines {
        let (mut timeline, leader) = led(3);
        run(&mut timeline, "put a 1\nput a 2");
        run(&mut timeline, &format!("{line} --endpoints={}", leader.next_of(3)));
        let path = follow(&timeline, begun(&timeline).next().expect(line));
        let last = path.steps.last().map(|step| &step.what);
        assert!(path.over && matches!(last, Some(StepKind::Replied { .. })), "{line}: {path:#?}");
        let arrives = path.steps.iter().any(|step| matches!(step.what, StepKind::Arrived { .. }));
        assert!(arrives && path.steps.len() > 2, "{line}: {path:#?}");
        assert!(path.steps.windows(2).all(|two| two[0].moment <= two[1].moment), "{line}");
    }
}

#[test]
fn dropped_work_belongs_to_a_request_that_was_never_acknowledged() {
    let (mut timeline, leader) = led(5);
    let others: Vec<String> =
        MachineId::first(5).filter(|id| *id != leader).map(|id| id.to_string()).collect();
    run(&mut timeline, &format!("partition {leader} | {}", others.join(" ")));
    ask(&mut timeline, &format!("put color red --endpoints={leader}"));
    timeline.advance(timeline.now() + Time::from_ms(8000));
    run(&mut timeline, &format!("put color blue --endpoints={}\nheal\nrun 2s", others[0]));
    let conflicts = timeline.moments().iter().enumerate().flat_map(|(id, moment)| {
        moment.traces.iter().filter_map(move |trace| match trace.what {
            What::Server(server::Trace::Raft(raft::Trace::Log(Log::ConflictFound {
                index,
                ..
            }))) => Some((id as MomentId, trace.member, index)),
            _ => None,
        })
    });
    let (id, member, index) = conflicts.last().expect("one is found");
    assert_eq!(member, leader);
    let (gone, all) = dropped(&timeline, id, member, index, 3);
    assert_eq!((gone.len(), all), (1, 1));
    let EntryData::Request(request) = EntryData::decode(&gone[0].entry).expect("it can be read")
    else {
        panic!("{gone:?}")
    };
    assert!(matches!(request.request, Request::Put(put) if &put.value[..] == b"red"));
    assert!(gone[0].client.is_some());
    assert_eq!(gone[0].told, ClientOutcome::Failed(ClientError::DeadlineExceeded));
}

#[test]
fn only_an_entry_that_changes_keys_has_a_revision() {
    let (mut timeline, _) = led(3);
    run(&mut timeline, "put a 1\ndel none\nput a 2\nrun 1s");
    let last = timeline.world().machines().filter_map(|machine| machine.server.as_ref());
    let last = last.map(|server| server.applied()).max().expect("they run");
    let made = |timeline: &Timeline| [last - 2, last - 1, last].map(|at| timeline.revision_of(at));
    assert_eq!(made(&timeline), [Some(2), None, Some(3)]);
    let head = timeline.head();
    timeline.seek(10);
    assert_eq!(made(&timeline), [None; 3]);
    timeline.seek(head);
    assert_eq!(made(&timeline), [Some(2), None, Some(3)]);
}

#[test]
fn world_at_returns_the_same_world_as_seeking() {
    let (mut timeline, _) = led(3);
    run(&mut timeline, "put a 1\ncrash n1\nrun 3s");
    let head = timeline.head();
    for id in [0, 7, head / 2, head] {
        let digest = timeline.world_at(id).digest();
        timeline.seek(id);
        assert_eq!(timeline.digest(), digest, "moment {id}");
    }
}
