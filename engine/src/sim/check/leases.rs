//! What a lease promises: it doesn't end before its time, or long after it.
//!
//! Time is measured by the leader's own clock, because the leader knows no other. As long as all clocks run at the same speed,
//! the promises of an earlier leader also bind a later one. That's why leases get their whole TTL again after an election.

use super::{Found, Property, broken};
use crate::{
    base::{CowTree, MachineId, NONE, Term, Time},
    etcd::{
        lease::{Lease, LeaseId, primary::REVOKE_RATE},
        server::{EtcdServer, ServerRequest},
    },
    sim::{Machine, RIGHT_CLOCK, World},
};
use std::{
    collections::{BTreeMap, BTreeSet},
    rc::Rc,
};

/// What leaders have promised.
#[derive(Clone, Debug, Default)]
pub(crate) struct Leases {
    /// Until when each lease lives, and by which machine's clock.
    until: BTreeMap<LeaseId, (Time, MachineId)>,
    /// The term of the newest promise.
    term: Term,
    /// The leader's leases when they were last looked at. Thousands may end together, each in
    /// moments of its own, so only the changes are read.
    seen: CowTree<LeaseId, Rc<Lease>>,
    /// Those that had time left while they were being ended. It counts once that has failed.
    undecided: BTreeSet<LeaseId>,
    /// When the leader's leases were last searched for one that's over.
    searched: Time,
    /// Clocks have run at different speeds.
    drifted: bool,
    leader: Option<Leader>,
}

/// The leader that keeps the time now.
#[derive(Clone, Debug)]
struct Leader {
    member: MachineId,
    incarnation: u32,
    /// When the leader was last looked at, and which lease has been over since when without the leader ending it.
    looked: Time,
    late: Option<(LeaseId, Time)>,
}

impl Leases {
    /// Looks at one member.
    pub(crate) fn observe(
        &mut self,
        world: &World,
        machine: &Machine,
        server: &EtcdServer,
        found: &mut Found,
    ) {
        self.drifted |= machine.clock_per_mille != RIGHT_CLOCK;
        let lessor = server.lessor();
        let term = server.term();
        let is_deposed = !self.until.is_empty() && self.term > term;
        let leads = lessor.is_primary() && !is_deposed && world.leader() == Some(machine.id);
        // What a deposed leader proposes stays in its own log. What a member forwards to the new leader is carried out, so a
        // member that still ends leases then must be right, too.
        if !leads && server.is_leader() {
            return;
        }
        let clock = machine.clock(world.now());
        let now = world.now();
        for own in server.own_proposals().values().filter(|own| own.since == now) {
            let ServerRequest::Revoke(id) = own.own else { continue };
            let Some((until, whose)) = self.until.remove(&id) else { continue };
            if clock < until && (whose == machine.id || !self.drifted) {
                let left = until.since(clock);
                broken(found, Property::Lease, || {
                    text!(
                        "{} ends lease {}, although {} had promised it another {}",
                        machine.id,
                        format!("{id:016x}"),
                        whose,
                        left
                    )
                });
            }
        }
        if !leads || self.until.is_empty() && lessor.is_empty() {
            return;
        }
        self.note_promises(machine.id, server, clock);

        // While a leader hands over, raft drops its proposals.
        let hands_over = server.raft().raft.lead_transferee != NONE;
        let is_due = lessor.len() < REVOKE_RATE && !hands_over;
        let over = if is_due { self.find_overdue(server, clock) } else { None };
        self.late(machine, clock, over, found);
    }

    fn note_promises(&mut self, leader: MachineId, server: &EtcdServer, clock: Time) {
        let leases = server.lessor().by_id();
        let seen = std::mem::replace(&mut self.seen, leases.clone());
        let undecided = std::mem::take(&mut self.undecided);
        for id in leases.changed_since(&seen).into_iter().chain(&undecided) {
            let Some(lease) = leases.get(id) else {
                self.until.remove(id);
                continue;
            };
            let Some(expiry) = lease.expiry.filter(|expiry| *expiry > clock) else { continue };
            if self.until.get(id) == Some(&(expiry, leader)) {
                continue;
            }

            // Etcd may give the lease its time again, but doesn't stop the revocation.
            if ending(server).any(|ending| ending == *id) {
                self.undecided.insert(*id);
            } else {
                self.until.insert(*id, (expiry, leader));
                self.term = server.term();
            }
        }
    }

    /// Returns a lease that's over and that the leader isn't ending. It stays with one for as long as that's true.
    fn find_overdue(&mut self, server: &EtcdServer, clock: Time) -> Option<LeaseId> {
        let is_over = |lease: &Lease| lease.expiry.is_some_and(|expiry| expiry <= clock);
        if let Some((id, _)) = self.leader.as_ref().and_then(|leader| leader.late)
            && server.lessor().lookup(id).is_some_and(is_over)
            && !ending(server).any(|ending| ending == id)
        {
            return Some(id);
        }
        if (self.searched..self.searched + SEARCH_EVERY).contains(&clock) {
            return None;
        }

        self.searched = clock;
        let mut ended = BTreeSet::new();
        ended.extend(ending(server));
        let leases = server.lessor().leases();
        leases.into_iter().find(|it| is_over(it) && !ended.contains(&it.id)).map(|it| it.id)
    }

    /// Checks that a lease that's over is ended within `REVOKE_DEADLINE`, unless its leader does nothing at all.
    fn late(&mut self, machine: &Machine, clock: Time, over: Option<LeaseId>, found: &mut Found) {
        let (member, incarnation) = (machine.id, machine.incarnation);
        let before = self.leader.take().filter(|leader| {
            let is_same = (leader.member, leader.incarnation) == (member, incarnation);
            is_same && clock.since(leader.looked) <= AWAKE
        });
        let since = before.and_then(|leader| leader.late);
        let late = over.map(|id| since.filter(|(of, _)| *of == id).unwrap_or((id, clock)));
        self.leader = Some(Leader { member, incarnation, looked: clock, late });
        if let Some((id, since)) = late.filter(|(_, since)| clock.since(*since) > REVOKE_DEADLINE) {
            broken(found, Property::Lease, || {
                text!(
                    "{} hasn't ended lease {}, which expired at {}",
                    member,
                    format!("{id:016x}"),
                    since
                )
            });
        }
    }
}

/// Returns the leases that a member is about to end, or has proposed to end.
fn ending(server: &EtcdServer) -> impl Iterator<Item = LeaseId> {
    let proposals = server.own_proposals().values();
    let proposed = proposals.filter_map(|it| pick!(it.own, ServerRequest::Revoke(id) => id));
    proposed.chain(server.reads().to_revoke())
}

/// Less than a tick, so every tick of an idle leader is searched.
const SEARCH_EVERY: Time = Time::from_ms(20);
/// A leader whose clock hasn't ticked for this long doesn't end leases.
const AWAKE: Time = Time::from_ms(250);
/// How long a lease may be over before its leader ends it. Etcd looks every 500 ms. A failed attempt is repeated after the
/// request timeout, and then this time starts again.
const REVOKE_DEADLINE: Time = Time::from_ms(9_000);

#[cfg(test)]
mod tests {
    use super::*;
    use crate::sim::Scenario;

    #[test]
    fn a_lease_that_nobody_ends_is_seen_while_its_leader_is_awake() {
        let (world, _) = World::new(&Scenario::new(1, 1), false);
        let machine = world.machines().next().expect("there is one");
        for (step, seen) in [(100, true), (300, false)] {
            let (mut leases, mut found) = (Leases::default(), Vec::new());
            for ms in (0..12_000).step_by(step) {
                leases.late(machine, Time::from_ms(ms), Some(7), &mut found);
            }
            assert_eq!(!found.is_empty(), seen, "a tick every {step} ms");
        }
    }
}
