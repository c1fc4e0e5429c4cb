//! How a member's process started last: what it found on its disk, in the order in which it read it.

use engine::{
    base::{Index, Term, Time},
    etcd::{
        server::{
            Trace,
            trace::{Boot, Publish, Snapshot},
        },
        wal,
    },
    sim::{Machine, What, timeline::Timeline},
};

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
