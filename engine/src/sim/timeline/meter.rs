//! What's measured while a world is recorded: each member's [`Gauges`] every `EVERY` of virtual time, and what was counted
//! since the start. A Prometheus scrape collects much the same, less often.

use crate::{
    base::{Index, MachineId, SmallMap, Time},
    etcd::{
        mvcc,
        raft::{
            self,
            trace::{Log, Proposal},
        },
        server::{self, Gauges},
    },
    sim::{Moment, MomentId, What, World},
};
use std::collections::VecDeque;

/// The time from one sample to the next.
pub(crate) const EVERY: Time = Time::from_ms(200);

/// The measurements of all members after one moment.
#[derive(Clone, PartialEq, Debug)]
pub struct Sample {
    pub moment: MomentId,
    pub at: Time,
    pub members: SmallMap<MachineId, Measured>,
}

/// The measurements of one member.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Measured {
    /// `None` while the member's process is down.
    pub gauges: Option<Gauges>,
    pub counts: Counts,
}

/// What happened at a member since the world began, over all its processes.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct Counts {
    /// Keys that were written.
    pub puts: u64,
    /// Entries that the member committed as the leader.
    pub commits: u64,
    /// How long these entries had been in its log before, all together.
    pub waited: Time,
}

/// What has been counted so far.
#[derive(Clone, Default, Debug)]
pub(super) struct Meter {
    counts: SmallMap<MachineId, Counts>,
    /// Entries that a leader has appended but not committed yet: the first, the last, and when they were appended.
    appended: SmallMap<MachineId, VecDeque<(Index, Index, Time)>>,
}

impl Meter {
    /// Counts what happened in a moment.
    pub(crate) fn observe(&mut self, moment: &Moment) {
        for trace in &moment.traces {
            if let What::Server(server::Trace::Mvcc(mvcc::Trace::KeyPut { .. })) = trace.what {
                self.counts.get_or_default(trace.member).puts += 1;
            }
            let Some(raft) = trace.raft() else { continue };
            if let raft::Trace::Proposal(Proposal::EntriesAppended { first, last, .. }) = raft {
                let waiting = self.appended.get_or_default(trace.member);
                // entries that another leader has overwritten since
                while waiting.pop_back_if(|(_, until, _)| *until >= *first).is_some() {}
                waiting.push_back((*first, *last, moment.at));
            }
            if let raft::Trace::Log(Log::CommitAdvanced { from, to, .. }) = raft {
                self.commit(trace.member, (*from, *to), moment.at);
            }
        }
    }

    /// Counts the entries after `from`, up to `to`, as committed by a leader.
    fn commit(&mut self, member: MachineId, (from, to): (Index, Index), now: Time) {
        let waiting = self.appended.get_or_default(member);
        let counts = self.counts.get_or_default(member);
        while let Some((first, last, since)) = waiting.front_mut() {
            let (begin, end) = ((*first).max(from + 1), (*last).min(to));
            let entries = (end + 1).saturating_sub(begin);
            counts.commits += entries;
            counts.waited = counts.waited + Time(now.since(*since).us() * entries);
            if *last > to {
                *first = (*first).max(to + 1);
                break;
            }
            waiting.pop_front();
        }
    }

    /// Takes a sample of all members.
    pub(crate) fn sample(&self, world: &World, moment: MomentId, at: Time) -> Sample {
        let measured = |id: MachineId| Measured {
            gauges: world.server_at(id).map(Gauges::read),
            counts: self.counts.get(&id).copied().unwrap_or_default(),
        };
        let members = world.machines().map(|machine| (machine.id, measured(machine.id))).collect();
        Sample { moment, at, members }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn an_entry_waits_from_the_log_to_its_commit() {
        let mut meter = Meter::default();
        let ms = Time::from_ms;
        let waiting = [(3, 4, ms(10)), (5, 5, ms(12)), (6, 9, ms(20))];
        meter.appended.insert(MachineId(1), waiting.into());
        // another leader committed entry 3 in the meantime
        meter.commit(MachineId(1), (3, 7), ms(30));
        let counts = meter.counts[&MachineId(1)];
        assert_eq!((counts.commits, counts.waited), (4, ms(20 + 18 + 10 + 10)));
        assert_eq!(meter.appended[&MachineId(1)], [(8, 9, ms(20))]);
        meter.commit(MachineId(1), (7, 9), ms(40));
        let counts = meter.counts[&MachineId(1)];
        assert_eq!((counts.commits, counts.waited), (6, ms(58 + 40)));
    }
}
