//! What a lease promises: it doesn't end before its time, or long after it.
//!
//! Time is measured by the leader's own clock, because the leader knows no other. As long as all clocks run at the same speed,
//! the promises of an earlier leader also bind a later one. That's why leases get their whole TTL again after an election.

use super::{Found, Property, broken};
use crate::{
    base::{MachineId, NONE, Term, Time},
    etcd::{
        lease::{LeaseId, primary::REVOKE_RATE},
        server::{EtcdServer, ServerRequest},
    },
    sim::{Machine, RIGHT_CLOCK, World},
};
use std::collections::BTreeMap;

/// What leaders have promised.
#[derive(Clone, Debug, Default)]
pub struct Leases {
    /// Until when each lease lives, by which machine's clock, and in which term that was promised.
    until: BTreeMap<LeaseId, (Time, MachineId, Term)>,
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
    pub fn observe(
        &mut self,
        world: &World,
        machine: &Machine,
        server: &EtcdServer,
        found: &mut Found,
    ) {
        self.drifted |= machine.clock_per_mille != RIGHT_CLOCK;
        let lessor = server.lessor();
        let term = server.term();
        let is_deposed = self.until.values().any(|(.., later)| *later > term);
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
            let Some((until, whose, _)) = self.until.remove(&id) else { continue };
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
        let is_ending = |id: LeaseId| {
            server.own_proposals().values().any(|o| o.own == ServerRequest::Revoke(id))
                || server.reads().will_revoke(id)
        };
        let mut over = None;
        let leases = lessor.leases();
        self.until.retain(|id, _| lessor.lookup(*id).is_some());
        for lease in &leases {
            let Some(expiry) = lease.expiry else { continue };
            if is_ending(lease.id) {
                // Etcd may give the lease its time again, but doesn't stop the revocation.
                continue;
            }
            if expiry > clock {
                self.until.insert(lease.id, (expiry, machine.id, term));
            } else {
                over = over.or(Some(lease.id));
            }
        }
        // While a leader hands over, raft drops its proposals.
        let hands_over = server.raft().raft.lead_transferee != NONE;
        let over = over.filter(|_| leases.len() < REVOKE_RATE && !hands_over);
        self.late(machine, clock, over, found);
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
