//! What the recording says about leases. A member only knows their present.

use super::{Step, StepKind};
use crate::decisions::member::of_server;
use engine::{
    base::{Bytes, MachineId, Term, Time},
    etcd::{
        lease::{self, LeaseId, Lessor},
        mvcc, server,
    },
    sim::{Moment, MomentId, timeline::Timeline},
};
use std::{
    cell::{LazyCell, OnceCell},
    cmp::Reverse,
    collections::BTreeMap,
};

/// Of a lease with more keys, the others are only counted.
pub const NAMED_KEYS: usize = 2;

#[derive(Default)]
pub struct LeaseLog {
    /// Oldest first. Two can overlap, while a leader that is cut off still counts.
    pub primaries: Vec<Primary>,
    leases: BTreeMap<LeaseId, LeaseRecord>,
    /// Those of all members, oldest first.
    pub revocations: Vec<Revocation>,
    /// The term in which each member was last elected.
    terms: BTreeMap<MachineId, Term>,
}

/// The time in which one member counts the leases down.
pub struct Primary {
    pub member: MachineId,
    pub term: Term,
    pub start: MomentId,
    pub end: Option<MomentId>,
    promoted: OnceCell<Option<(Lessor, Time)>>,
}

pub struct LeaseRecord {
    /// Counts the run's leases from 0.
    pub number: usize,
    pub granted: MomentId,
    pub ttl: i64,
    pub refills: Vec<Refill>,
}

/// A grant or a keepalive at a primary.
pub struct Refill {
    pub moment: MomentId,
    pub member: MachineId,
    pub ttl: i64,
}

pub struct Revocation {
    pub moment: MomentId,
    pub member: MachineId,
    pub lease: LeaseId,
    pub keys: u64,
    /// Their names, unless the moment has deleted other keys too.
    pub names: Vec<Bytes>,
}

impl LeaseLog {
    pub(super) fn read(&mut self, id: MomentId, moment: &Moment, steps: &[Step]) {
        for step in steps {
            if let StepKind::Elected { term, .. } = step.kind {
                self.terms.insert(step.member, term);
            }
        }
        let deleted = LazyCell::new(|| deleted_keys(moment));
        for trace in &moment.traces {
            if let Some(server::Trace::Lease(decision)) = of_server(trace) {
                self.read_decision(id, &deleted, trace.member, decision);
            } else if let Some(server::Trace::Boot(_)) = of_server(trace) {
                self.demote(id, trace.member);
            }
        }
        for step in
            steps.iter().filter(|it| matches!(it.kind, StepKind::Crashed | StepKind::Stopped))
        {
            self.demote(id, step.member);
        }
    }

    fn read_decision(
        &mut self,
        moment: MomentId,
        deleted: &[Bytes],
        member: MachineId,
        decision: &lease::Trace,
    ) {
        match *decision {
            lease::Trace::Granted { id, ttl, .. } | lease::Trace::Renewed { id, ttl } => {
                let is_primary = self.primary_at(member).is_some();
                let new = LeaseRecord {
                    number: self.leases.len(),
                    granted: moment,
                    ttl,
                    refills: Vec::new(),
                };
                let record = self.leases.entry(id).or_insert(new);
                if is_primary {
                    record.refills.push(Refill { moment, member, ttl });
                }
            }
            lease::Trace::Promoted { .. } | lease::Trace::PromotedWithoutTtl { .. } => {
                self.demote(moment, member);
                self.primaries.push(Primary {
                    member,
                    term: self.terms.get(&member).copied().unwrap_or_default(),
                    start: moment,
                    end: None,
                    promoted: OnceCell::new(),
                });
            }
            lease::Trace::Demoted { .. } => self.demote(moment, member),
            lease::Trace::Revoked { id, keys } => {
                let named = if deleted.len() as u64 == keys { NAMED_KEYS } else { 0 };
                let names = deleted.iter().take(named).cloned().collect();
                self.revocations.push(Revocation { moment, member, lease: id, keys, names })
            }
            lease::Trace::Expired { .. } | lease::Trace::Checkpointed { .. } => {}
        }
    }

    fn primary_at(&mut self, member: MachineId) -> Option<&mut Primary> {
        self.primaries.iter_mut().rfind(|it| it.member == member && it.end.is_none())
    }

    fn demote(&mut self, moment: MomentId, member: MachineId) {
        if let Some(primary) = self.primary_at(member) {
            primary.end = Some(moment);
        }
    }

    /// Returns `None` for a lease that has only been read from a file.
    pub fn get(&self, lease: LeaseId) -> Option<&LeaseRecord> {
        self.leases.get(&lease)
    }

    /// Names the leases A to Z in the order of their grants, and then A2 and so on.
    pub fn name(&self, lease: LeaseId) -> String {
        const LETTERS: usize = 26;
        let Some(record) = self.get(lease) else { return format!("… {:04x}", lease as u16) };
        let letter = char::from(b'A' + (record.number % LETTERS) as u8);
        match record.number / LETTERS {
            0 => letter.into(),
            round => format!("{letter}{}", round + 1),
        }
    }

    /// Returns a member's leases, the newest first.
    pub fn newest_of<'a>(&self, lessor: &'a Lessor) -> Vec<&'a lease::Lease> {
        let mut leases = lessor.leases();
        leases.sort_by_cached_key(|lease| {
            Reverse((self.get(lease.id).map(|it| it.number), lease.id))
        });
        leases
    }
}

fn deleted_keys(moment: &Moment) -> Vec<Bytes> {
    let keys = moment.traces.iter().filter_map(|trace| {
        let server::Trace::Mvcc(mvcc::Trace::Tombstoned { key, .. }) = of_server(trace)? else {
            return None;
        };
        Some(key.clone())
    });
    keys.collect()
}

impl Primary {
    /// Returns the time that it gave a lease at its start. That depends on checkpoints and on the
    /// other leases, so it's read from the world of that moment.
    pub fn time_given(&self, timeline: &Timeline, lease: LeaseId) -> Option<Time> {
        let promoted = self.promoted.get_or_init(|| {
            let world = timeline.world_at(self.start);
            let machine = world.machine(self.member)?;
            Some((
                machine.server.as_ref()?.lessor().clone(),
                machine.clock(timeline.moment(self.start)?.at),
            ))
        });
        let (lessor, clock) = promoted.as_ref()?;
        Some(lessor.lookup(lease)?.expiry?.since(*clock))
    }
}
