//! The last bundle of jobs that Raft has handed to its server.

use engine::{
    base::{Index, Time},
    etcd::{
        server::{
            Trace,
            trace::{Apply, Fsync},
        },
        wal,
    },
    sim::{Machine, What, timeline::Timeline},
};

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
