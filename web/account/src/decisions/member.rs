//! What one member has done: the entries that it has applied, its fsyncs, what it found at its last
//! start, and the roles that it has taken.

use engine::{
    base::{Index, MachineId, Term, Time},
    etcd::{
        mvcc::{self, KeyValue},
        raft,
        server::{
            Compare, Gate, RpcError, Trace,
            trace::{Apply, Boot, Fsync, Publish, Snapshot},
        },
        wal,
    },
    sim::{self, Event, Machine, Moment, MomentId, What, timeline::Timeline},
};

/// Returns a decision, if it's one of etcd and not of a machine or a client.
pub(crate) fn of_server(trace: &sim::Trace) -> Option<&Trace> {
    if let What::Server(decision) = &trace.what { Some(decision) } else { None }
}

/// What an entry did when a member applied it.
pub struct AppliedEntry<'a> {
    pub member: MachineId,
    pub index: Index,
    pub term: Term,
    pub request_id: u64,
    /// The store's revision before it, and the one that it has made, if it changed a key.
    pub before: i64,
    pub made: Option<i64>,
    pub refusal: Option<RpcError>,
    /// A transaction can have others within it.
    pub txns: Vec<TxnDecision<'a>>,
}

#[derive(Clone, Copy)]
pub struct TxnDecision<'a> {
    pub compares: u64,
    /// The first comparison that was false, and the key that made it so.
    pub failed: Option<&'a (Compare, KeyValue)>,
}

impl TxnDecision<'_> {
    pub(super) fn read(decision: &Trace) -> Option<TxnDecision<'_>> {
        let Trace::Apply(Apply::TxnDecided { compares, failed }) = decision else { return None };
        Some(TxnDecision { compares: *compares, failed: failed.as_deref() })
    }
}

/// Returns the transactions that a moment decides, including those that only read.
pub fn txn_decisions(moment: &Moment) -> impl Iterator<Item = (MachineId, TxnDecision<'_>)> {
    moment.traces.iter().filter_map(|it| Some((it.member, TxnDecision::read(of_server(it)?)?)))
}

pub fn applied_entries(moment: &Moment) -> impl Iterator<Item = AppliedEntry<'_>> {
    (0..moment.traces.len()).filter_map(|at| AppliedEntry::read(&moment.traces[at..]))
}

impl AppliedEntry<'_> {
    /// Reads the rest of a moment, if that begins by applying an entry.
    fn read(traces: &[sim::Trace]) -> Option<AppliedEntry<'_>> {
        let (first, rest) = traces.split_first()?;
        let &Trace::Apply(Apply::Applied { index, term, request_id, revision, gates }) =
            of_server(first)?
        else {
            return None;
        };
        let mut entry = AppliedEntry {
            member: first.member,
            index,
            term,
            request_id,
            before: revision,
            made: None,
            refusal: None,
            txns: Vec::new(),
        };

        // an entry's own decisions follow, up to the next entry or a read that has waited for it
        let is_own =
            |it: &&Trace| !matches!(it, Trace::Apply(Apply::Applied { .. }) | Trace::Read(_));
        for decision in rest.iter().filter_map(of_server).take_while(is_own) {
            if let Trace::Mvcc(mvcc::Trace::KeyPut { .. } | mvcc::Trace::Tombstoned { .. }) =
                decision
            {
                (entry.before, entry.made) = (revision - 1, Some(revision));
            } else if let Trace::Apply(Apply::ApplyFailed { error, .. }) = decision {
                // the quota only complains after the request was carried out
                entry.refusal = (gates.closed != Some(Gate::Quota)).then(|| error.clone());
            } else if let Trace::Mvcc(mvcc::Trace::CompactedRevision { .. }) = decision {
                // etcd doesn't log this one as a failure
                entry.refusal = entry.made.is_none().then_some(RpcError::Compacted);
            }
            entry.txns.extend(TxnDecision::read(decision));
        }
        Some(entry)
    }
}

/// Returns when a member begins the fsync of an entry within these moments, and when that ends, if it does.
pub fn fsync_of_entry(
    moments: &[Moment],
    member: MachineId,
    index: Index,
) -> Option<(Time, Option<Time>)> {
    let has = |moment: &Moment, is_it: &dyn Fn(&What) -> bool| {
        moment.traces.iter().any(|it| it.member == member && is_it(&it.what))
    };
    let saves = |what: &What| {
        matches!(*what, What::Server(Trace::Wal(wal::Trace::Saved { first, last, sync: true, .. }))
            if (first..=last).contains(&index))
    };
    let crashes = |what: &What| {
        use sim::trace::Machine::{CrashLost, Exited};
        matches!(what, What::Machine(CrashLost { .. } | Exited))
    };

    let mut later = moments.iter();
    let from = later.find(|it| has(it, &saves))?.at;
    let end = later.find(|it| it.event == Event::DiskDone { member } || has(it, &crashes));
    Some((from, end.map(|it| it.at)))
}

/// How many moments are searched for a Ready.
const RECENT: usize = 20_000;

/// The jobs of one Ready that needed an fsync.
#[derive(Default)]
pub struct Ready {
    pub at: Time,
    pub applied: Option<(Index, Index)>,
    /// The entries for the WAL. Without any, it only gets the hard state.
    pub saved: Option<(Index, Index)>,
    /// The messages that left at once, and those that waited for the fsync.
    pub sent: u64,
    pub held: u64,
}

/// Returns the member's last such Ready, if it isn't long ago. The decisions of one moment can have several.
pub fn last_ready(timeline: &Timeline, machine: &Machine) -> Option<Ready> {
    let moments = (machine.started..=timeline.cursor()).rev().take(RECENT);
    moments.filter_map(|id| timeline.moment(id)).find_map(|moment| {
        let (mut next, mut found) = (Ready::default(), None::<Ready>);
        for trace in moment.traces.iter().filter(|trace| trace.member == machine.id) {
            let What::Server(trace) = &trace.what else { continue };
            if let Trace::Apply(Apply::Applied { index, .. }) = *trace {
                next.applied = Some((next.applied.map_or(index, |it| it.0), index));
            } else if let Trace::Fsync(Fsync::SentBeforeFsync { messages }) = *trace {
                next.sent = messages;
            } else if let Trace::Wal(wal::Trace::Saved { entries, first, last, sync, .. }) = *trace
            {
                let (ready, saved) =
                    (std::mem::take(&mut next), (entries > 0).then_some((first, last)));
                found = if sync { Some(Ready { at: moment.at, saved, ..ready }) } else { found };
            } else if let (Trace::Fsync(fsync), Some(ready)) = (trace, &mut found) {
                if let Fsync::HeldUntilFsync { messages } = *fsync {
                    ready.held = messages;
                } else if let Fsync::AnsweredBeforeFsync { messages } = *fsync {
                    ready.sent = messages;
                }
            }
        }
        found
    })
}

/// The last start of a process.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct StartView {
    pub at: Time,
    pub steps: Vec<StartStep>,
}

/// One thing that the process found, or did about it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum StartStep {
    /// The disk was empty.
    New,
    BrokenSnapshot {
        path: String,
    },
    Snapshot {
        index: Index,
        term: Term,
    },
    /// The torn end of the log was cut off.
    Repaired {
        offset: u64,
        dropped: u64,
    },
    Log {
        entries: u64,
        last: Index,
        commit: Index,
    },
    /// The other members were removed from the cluster (`--force-new-cluster`).
    Alone {
        removed: u64,
    },
    /// The database has everything up to entry `consistent`. Committed entries after it are applied again.
    Database {
        consistent: Index,
        commit: Index,
    },
    /// The member was published this long after the start and serves clients.
    Serves {
        after: Time,
    },
}

impl StartView {
    /// Returns None if no process was ever started on this machine.
    pub fn new(timeline: &Timeline, machine: &Machine) -> Option<StartView> {
        let moment = timeline.moment(machine.started)?;
        let mine = moment.traces.iter().filter(|trace| trace.member == machine.id);
        let mut steps = Vec::new();
        let mut committed = None;
        for trace in mine {
            let What::Server(trace) = &trace.what else { continue };
            if let Trace::Snapshot(Snapshot::SnapshotBroken { path, .. }) = trace {
                steps.push(StartStep::BrokenSnapshot { path: path.clone() });
            } else if let Trace::Snapshot(Snapshot::SnapshotLoaded { index, term, .. }) = *trace {
                steps.push(StartStep::Snapshot { index, term });
            } else if let Trace::Wal(wal::Trace::Repaired { offset, dropped, .. }) = *trace {
                steps.push(StartStep::Repaired { offset, dropped });
            } else if let Trace::Wal(wal::Trace::Opened { entries, last, commit, .. }) = *trace {
                steps.push(StartStep::Log { entries, last, commit });
            } else if let Trace::Boot(boot) = trace {
                match *boot {
                    Boot::Booted { .. } | Boot::Joining => steps.push(StartStep::New),
                    Boot::Restarted { commit, .. } => committed = Some(commit),
                    Boot::ForcedAlone { commit, removed, .. } => {
                        steps.push(StartStep::Alone { removed });
                        committed = Some(commit);
                    }
                }
            }
        }
        if let (Some(commit), Some(server)) = (committed, &machine.server) {
            steps.push(StartStep::Database { consistent: server.consistent_index(), commit });
        }
        let later = timeline.moments().iter().skip(machine.started as usize);
        let serves = later.take(SOON).find(|moment| {
            let ready = |what: &What| {
                matches!(what, What::Server(Trace::Publish(Publish::ReadyToServe { .. })))
            };
            moment.traces.iter().any(|trace| trace.member == machine.id && ready(&trace.what))
        });
        let reached = serves.filter(|serves| serves.at <= timeline.now());
        steps.extend(reached.map(|serves| StartStep::Serves { after: serves.at.since(moment.at) }));
        (!steps.is_empty()).then_some(StartView { at: moment.at, steps })
    }
}

/// How many moments after a start are searched for the member's publication. They cover a few
/// seconds of a large cluster.
const SOON: usize = 4_000;

/// Returns the roles that members have taken up to the playhead, the newest first. A process that
/// starts has none.
pub fn roles_taken(
    timeline: &Timeline,
) -> impl Iterator<Item = (MomentId, MachineId, Option<raft::Role>)> + Clone {
    /// Every picture asks, so older moments aren't looked at.
    const SEARCHED_MOMENTS: usize = 20_000;

    let moments = timeline.moments()[..=timeline.cursor() as usize].iter().enumerate().rev();
    moments.take(SEARCHED_MOMENTS).flat_map(|(id, moment)| {
        moment.traces.iter().rev().filter_map(move |trace| {
            use raft::trace::Role::*;
            let raft::Trace::Role(decision) = trace.raft()? else { return None };
            #[expect(clippy::wildcard_enum_match_arm, reason = "no other decision changes a role")]
            let role = match decision {
                NewRaft { .. } => None,
                BecameFollower { .. } => Some(raft::Role::Follower),
                BecamePreCandidate { .. } => Some(raft::Role::PreCandidate),
                BecameCandidate { .. } => Some(raft::Role::Candidate),
                BecameLeader { .. } => Some(raft::Role::Leader),
                _ => return None,
            };
            Some((id as MomentId, trace.member, role))
        })
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use engine::{base::MachineId, lab::script::run_line, sim::Scenario};

    #[test]
    fn a_start_reports_what_it_found_on_disk() {
        let scenario = Scenario { snapshot_count: 5, ..Scenario::new(1, 3) };
        let mut timeline = Timeline::new(scenario);
        let start = |timeline: &Timeline| {
            let machine = timeline.world().machine(MachineId(1)).expect("there is one");
            StartView::new(timeline, machine).expect("it was started")
        };
        assert_eq!(start(&timeline).steps, [StartStep::New]);
        let lines = "run until leader; run 1s; put a 1; put a 2; put a 3; run 1s; put a 4";
        assert!(run_line(&mut timeline, lines).ok);
        assert!(run_line(&mut timeline, "crash n1; restart n1").ok);
        let steps = start(&timeline).steps;
        let [StartStep::Snapshot { index, .. }, StartStep::Log { last, commit, .. }, database] =
            &steps[..]
        else {
            panic!("{steps:?}");
        };
        assert!(index < commit && commit <= last, "{steps:?}");
        let StartStep::Database { consistent, commit: again } = database else {
            panic!("{steps:?}")
        };
        assert!(consistent >= index && again == commit, "{steps:?}");
        assert!(run_line(&mut timeline, "run until ready-to-serve n1").ok);
        let StartView { at, steps } = start(&timeline);
        assert_eq!(steps.last(), Some(&StartStep::Serves { after: timeline.now().since(at) }));
    }
}
