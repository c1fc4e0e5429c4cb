//! The goals that `run until` can wait for, including the names of decisions.

use crate::{
    base::{Index, MachineId, decisions::kebab, quote::go},
    etcd::{
        etcdctl::{Wrong, did_you_mean, nearest},
        server,
    },
    lab::script::Goal,
    sim::{Moment, Peer, Trace, What, World},
};
use std::collections::BTreeSet;

/// Returns an error if there is no decision with this name.
pub(crate) fn known(name: &str) -> Result<(), Wrong> {
    if What::VARIANTS.iter().any(|variant| kebab(variant).eq(name.chars())) {
        return Ok(());
    }
    let names = decisions();
    let all = Goal::NAMED.iter().map(|(name, _)| *name).chain(names.iter().map(String::as_str));
    let remedy = match nearest(name, all) {
        Some(near) => did_you_mean(near),
        None => text!("write leader, idle, commit, or a decision such as became-leader"),
    };
    Err((text!("there's no event called {}", go(name.as_bytes())), remedy))
}

/// Returns the goal that waits for a decision with this name.
pub(crate) fn decision(name: &str, member: Option<MachineId>) -> Goal {
    Goal::Trace { name: name.to_string(), member }
}

/// Returns the names of all decisions that a member, its machine or a client can make, in alphabetical order.
pub(crate) fn decisions() -> BTreeSet<String> {
    What::VARIANTS.iter().map(|variant| kebab(variant).collect::<String>()).collect()
}

impl Goal {
    /// Returns true if the goal is a state that the world is in. `commit` is the highest commit index from the start
    /// of the wait. Decisions and clauses aren't checked here.
    pub fn is_reached(&self, world: &World, commit: Index) -> bool {
        match self {
            Goal::Leader => leader(world).is_some(),
            Goal::Idle => is_idle(world),
            Goal::Commit => highest_commit(world) > commit,
            Goal::Trace { .. } | Goal::Holds(_) => false,
        }
    }

    /// Returns the decision in this moment that the goal waits for.
    pub fn found_in<'a>(&self, moment: &'a Moment) -> Option<&'a Trace> {
        let Goal::Trace { name: wanted, member } = self else { return None };
        let by = |trace: &&Trace| member.is_none_or(|id| trace.member == id);
        moment.traces.iter().filter(by).find(|trace| kebab(trace.what.variant()).eq(wanted.chars()))
    }
}

/// Returns the machine of the leader that a quorum of the current configuration follows in one term. A paused machine
/// doesn't count.
pub fn leader(world: &World) -> Option<MachineId> {
    let is_followed = |leader: &server::EtcdServer| {
        world.is_quorum(|id| {
            let server = world.server_of(id);
            server.is_some_and(|s| s.term() == leader.term() && s.leader() == Some(leader.id()))
        })
    };
    let leads = |s: &server::EtcdServer| s.is_leader() && is_followed(s);
    let mut machines = world.machines().filter(|machine| !machine.is_paused());
    machines.find(|machine| machine.server.as_ref().is_some_and(leads)).map(|machine| machine.id)
}

/// Returns the highest commit index that a running member knows.
pub fn highest_commit(world: &World) -> Index {
    world.servers().map(|s| s.raft().raft.raft_log.committed).max().unwrap_or(0)
}

/// Returns true if no client is waiting for an answer, no disk is writing, and every running member has applied all
/// entries that it knows to be committed. Members that the leader can reach must also have committed the leader's
/// whole log.
fn is_idle(world: &World) -> bool {
    let lead = leader(world).and_then(|id| Some((id, world.server_at(id)?)));
    let settled = |(id, s): (MachineId, &server::EtcdServer)| {
        let committed = s.raft().raft.raft_log.committed;
        let hears =
            lead.filter(|(lead, _)| !world.network().is_cut(Peer::Member(*lead), Peer::Member(id)));
        let goal = hears.map(|(_, lead)| lead.raft().raft.raft_log.last_index());
        !s.is_writing() && s.applied() == committed && goal.is_none_or(|i| i == committed)
    };
    world.clients().all(|client| client.requests.is_empty())
        && world.servers_by_machine().all(settled)
}

#[cfg(test)]
mod tests {
    use super::decisions;
    use crate::sim::What;

    #[test]
    fn a_decision_is_called_after_its_variant() {
        let all = decisions();
        let some = [
            "became-leader",
            "vote-cast",
            "crash-lost",
            "cut",
            "key-put",
            "snapshot-sending",
            "conf-change-v2-proposed",
            "request-ended",
        ];
        some.iter().for_each(|name| assert!(all.contains(*name), "{name}"));
        assert!(!all.contains("raft"), "a subject is no decision");
        // One name stands for two decisions: a member refuses a request, and the write-ahead log refuses its files.
        assert_eq!(all.len() + 1, What::VARIANTS.len());
    }
}
