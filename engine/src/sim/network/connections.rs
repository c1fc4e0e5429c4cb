//! Which members' transports are connected, and since when, after `etcdserver/api/rafthttp`, `peerStatus`.
//!
//! Real members are always connected to each other, and a membership change checks whether enough of them are. Here, only packets
//! exist between members, so the connections are derived from which processes run and which links are cut. A process that ends
//! breaks its connections at once. A cut is noticed after nothing has come for [`READ_TIMEOUT`].

use crate::base::{MachineId, SmallMap, SmallSet, Time};
use std::hash::{Hash, Hasher};

/// All connections, by their two ends, with the smaller ID first.
#[derive(Clone, Default, PartialEq, Debug)]
pub(crate) struct Connections {
    pairs: SmallMap<(MachineId, MachineId), Connection>,
    /// How many connections are cut. This follows from `pairs`, so it isn't part of the state.
    cut: u32,
    /// The connections that were open at the last report. Only reasons depend on them.
    reported: LastReported,
}

/// Pairs that were last reported as connected. They aren't part of the state.
#[derive(Clone, Default, Debug)]
struct LastReported {
    pairs: SmallSet<(MachineId, MachineId)>,
    /// Something may have changed since the last report.
    stale: bool,
}

impl PartialEq for LastReported {
    fn eq(&self, _: &LastReported) -> bool {
        true
    }
}

/// A connection that has opened or broken.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Change {
    /// Both ends.
    pub pair: (MachineId, MachineId),
    pub stands: bool,
}

/// A connection that's open, or one that's cut but not yet noticed as broken.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
struct Connection {
    since: Time,
    cut: Option<Time>,
}

impl Hash for Connections {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.pairs.hash(state);
    }
}

impl Connections {
    /// Updates one pair. `running` means that both processes run, `open` that packets pass both ways. Returns true if this is a
    /// new connection.
    pub(crate) fn update(
        &mut self,
        pair: (MachineId, MachineId),
        now: Time,
        running: bool,
        open: bool,
    ) -> bool {
        let broken = self.pairs.get(&pair).is_some_and(|connection| !connection.stands(now));
        if !running || broken {
            self.pairs.remove(&pair);
        }
        let is_new = running && open && !self.pairs.contains_key(&pair);
        match self.pairs.get_mut(&pair) {
            Some(connection) if open => connection.cut = None,
            Some(connection) => connection.cut = connection.cut.or(Some(now)),
            None if running && open => {
                self.pairs.insert(pair, Connection { since: now, cut: None });
            }
            None => {}
        }
        self.reported.stale = true;
        self.count_cuts();
        is_new
    }

    /// Returns the connections that have opened or broken since the last call.
    pub(crate) fn changes(&mut self, now: Time) -> Vec<Change> {
        if !self.reported.stale && self.cut == 0 {
            return Vec::new();
        }
        let standing = self.pairs.iter().filter(|(_, connection)| connection.stands(now));
        let standing: SmallSet<(MachineId, MachineId)> = standing.map(|(pair, _)| *pair).collect();
        let reported = &self.reported.pairs;
        let pairs: SmallSet<(MachineId, MachineId)> =
            standing.iter().chain(reported).copied().collect();
        let changes = pairs.into_iter().filter_map(|pair| {
            let stands = standing.contains(&pair);
            (stands != reported.contains(&pair)).then_some(Change { pair, stands })
        });
        let changes = changes.collect();
        self.reported = LastReported { pairs: standing, stale: false };
        changes
    }

    /// Breaks the connections that have been cut for too long. Links and processes haven't changed.
    pub(crate) fn pass(&mut self, now: Time) {
        if self.cut > 0 {
            self.pairs.retain(|_, connection| connection.stands(now));
            self.count_cuts();
        }
    }

    fn count_cuts(&mut self) {
        self.cut = self.pairs.values().filter(|connection| connection.cut.is_some()).count() as u32;
    }

    /// The peers that `member` is connected to, each with the start of the connection.
    pub(crate) fn connected_to(&self, member: MachineId, now: Time) -> SmallMap<MachineId, Time> {
        let pairs = self.pairs.iter().filter(|(_, connection)| connection.stands(now));
        let of_member = pairs.filter_map(|((a, b), connection)| {
            let other = if *a == member { b } else { a };
            (*a == member || *b == member).then_some((*other, connection.since))
        });
        of_member.collect()
    }
}

impl Connection {
    fn stands(&self, now: Time) -> bool {
        self.cut.is_none_or(|at| now.since(at) < READ_TIMEOUT)
    }
}

/// rafthttp `ConnReadTimeout`.
const READ_TIMEOUT: Time = Time::from_ms(5000);

#[cfg(test)]
mod tests {
    use super::*;

    const A: MachineId = MachineId(1);
    const B: MachineId = MachineId(2);

    #[test]
    fn a_short_cut_breaks_nothing_and_a_long_one_is_a_new_connection() {
        let ms = Time::from_ms;
        let mut all = Connections::default();
        let since = |all: &Connections, at: u64| all.connected_to(B, ms(at)).get(&A).copied();
        all.update((A, B), ms(0), true, true);
        all.update((A, B), ms(100), true, false);
        assert_eq!(since(&all, 5099), Some(ms(0)));
        assert_eq!(since(&all, 5100), None);
        let mut healed = all.clone();
        healed.update((A, B), ms(4000), true, true);
        assert_eq!(since(&healed, 9000), Some(ms(0)));
        let mut waited = all.clone();
        waited.pass(ms(5099));
        assert_eq!(waited, all);
        waited.pass(ms(5100));
        assert_eq!(waited, Connections::default());
        all.update((A, B), ms(6000), true, true);
        assert_eq!(since(&all, 6000), Some(ms(6000)));
        all.update((A, B), ms(7000), false, true);
        assert_eq!(since(&all, 7000), None);
    }
}
