//! A proof names a wiped disk if that's the reason, and only then.

use super::{Checks, MachineId, Property, ask, others, put, replace_last, server, world};
use crate::{
    etcd::{raft::Role, server::ClusterState},
    sim::{Action, Disk, Event, Moment, World},
};

/// Wipes the disk of `member`, and starts its process again, cut off from the others. Returns the proofs of what this breaks.
fn wipe(world: &mut World, checks: &mut Checks, member: MachineId) -> Vec<String> {
    let state = ClusterState::New;
    let actions = [
        Action::Isolate { member },
        Action::Crash { member },
        Action::Wipe { member, state },
        Action::restart(member),
    ];
    let mut proofs = Vec::new();
    for action in actions {
        let moment = world.act(world.now(), action).expect("it can be done");
        proofs.extend(
            checks.observe(world, 7, &moment).into_iter().map(|broken| broken.proof.to_string()),
        );
    }
    assert!(world.machine(member).is_some_and(|machine| machine.server.is_some()), "it runs");
    proofs
}

/// Makes a leader drop an entry, which is never allowed, and returns the proof.
fn proof_of_something_else(world: &mut World, checks: &mut Checks, leader: MachineId) -> String {
    replace_last(server(world, leader), 0);
    let event = Event::Act { action: 9, request: None };
    let moment = Moment { at: world.now(), cause: 2, event, traces: Box::default() };
    let found = checks.observe(world, 9, &moment);
    let found = found.into_iter().find(|broken| broken.property == Property::LeaderAppendOnly);
    found.expect("an entry is gone").proof.to_string()
}

#[test]
fn a_disk_is_named_where_its_member_helped_a_leader_that_it_had_refused() {
    // how far the wiped member's term and a third member's are ahead, whether the first votes for the third or follows the
    // elected leader, and the reason
    let cases: [(u64, u64, bool, Option<&str>); 7] = [
        (0, 0, true, Some("had its vote for n")),
        (0, 0, false, None),
        (0, 1, true, None),
        (1, 1, true, None),
        (1, 1, false, None),
        (u64::MAX, u64::MAX, true, Some("had promised term")),
        (u64::MAX, 1, false, Some("had promised term")),
    ];
    for (its, led, votes, reason) in cases {
        let (mut world, mut checks) = world();
        let (leader, follower) = others(&world);
        let third = follower.next_of(3);
        let [elected, other] = [leader, third].map(|at| world.member_at(at));
        let term = server(&mut world, leader).term();
        assert_eq!(wipe(&mut world, &mut checks, follower), [""; 0]);
        let raft = &mut server(&mut world, follower).raft_mut().raft;
        raft.term = term.wrapping_add(its);
        (raft.vote, raft.lead) = if votes { (other, 0) } else { (0, elected) };
        let raft = &mut server(&mut world, third).raft_mut().raft;
        (raft.term, raft.role) = (term.wrapping_add(led), Role::Leader);
        let proof = proof_of_something_else(&mut world, &mut checks, leader);
        let case = format!("{its} {led} {votes}: {proof}");
        assert_eq!(proof.contains("wiped at moment"), reason.is_some(), "{case}");
        assert!(reason.is_none_or(|reason| proof.contains(reason)), "{case}");
    }
}

#[test]
fn a_disk_is_named_where_it_would_have_kept_what_was_acknowledged() {
    for had_it in [true, false] {
        let (mut world, mut checks) = world();
        let (leader, follower) = others(&world);
        let third = follower.next_of(3);
        if !had_it {
            let moment = world.act(world.now(), Action::Isolate { member: third });
            assert_eq!(checks.observe(&world, 1, &moment.expect("it is there")), []);
            assert_eq!(ask(&mut world, &mut checks, 1, Some(leader), put("a", "2")), []);
        }
        let mut proofs = wipe(&mut world, &mut checks, third);
        // the other disk is lost without being noted as wiped, which no rule of raft's allows
        world.machines_mut()[follower.place()].disk = Disk::default();
        let event = Event::Act { action: 9, request: None };
        let moment = Moment { at: world.now(), cause: 2, event, traces: Box::default() };
        let found = checks.observe(&world, 9, &moment);
        proofs.extend(found.into_iter().map(|broken| broken.proof.to_string()));
        let [proof] = &proofs[..] else { panic!("{proofs:?}") };
        assert_eq!(proof.contains("wiped at moment"), had_it, "{proof}");
    }
}
