//! Finds what happens to watchers. A member's decisions seldom name the client, so this also looks
//! at the messages that cause them and that they cause.

use super::{StepKind, reader::Findings};
use engine::{
    base::{ClientId, MachineId, RequestId},
    etcd::server::{self, trace::Watch},
    sim::{
        Event, Moment, MomentId, PacketKind, Peer,
        trace::{Client, What},
    },
};
use std::collections::{BTreeMap, BTreeSet};

/// A message that is outrun by this many others of its sort is taken for lost.
const REMEMBERED: usize = 256;

#[derive(Clone, Default)]
pub(super) struct WatchReader {
    /// The requests that have had a watcher.
    watching: BTreeSet<(ClientId, RequestId)>,
    /// The members at which each client has a watcher.
    served: BTreeSet<(ClientId, MachineId)>,
    /// These three are by the moment that has sent the message.
    requests: BTreeMap<(MomentId, ClientId), RequestId>,
    events: BTreeSet<(MomentId, ClientId)>,
    cancellations: BTreeMap<MomentId, i64>,
    /// When each member last tried to serve a victim.
    retries: BTreeMap<MachineId, MomentId>,
}

impl WatchReader {
    pub fn read(&mut self, id: MomentId, moment: &Moment, found: &mut Findings) {
        if let Event::Deliver {
            from: Peer::Member(member),
            to: Peer::Client(client),
            kind: PacketKind::Push,
            ..
        } = moment.event
        {
            // one round can serve this client's watcher and cancel another one's
            if self.events.contains(&(moment.cause, client)) {
                found.push((member, StepKind::Received { client }));
            } else if let Some(&compact_revision) = self.cancellations.get(&moment.cause) {
                found.push((member, StepKind::WatcherCancelled { client, compact_revision }));
            }
        }

        for trace in &moment.traces {
            if let What::Client(Client::RequestSent { client, request, .. }) = trace.what {
                self.requests.insert((id, client), request);
            } else if let What::Client(Client::Disconnected { client, member, .. }) = trace.what
                && self.served.remove(&(client, member))
            {
                found.push((member, StepKind::WatchLost { client }));
            } else if let What::Client(Client::RequestEnded { client, request, .. }) = trace.what
                && self.watching.remove(&(client, request))
            {
                self.served.retain(|(of, _)| *of != client);
            }
        }
        let has_caught_up =
            decisions(moment).any(|(_, it)| matches!(it, Watch::CaughtUp { left: 0, .. }));
        for (member, decision) in decisions(moment) {
            let kind = match *decision {
                Watch::WatcherCreated { start, revision, refused: None, .. } => {
                    self.created(moment, start, revision)
                }
                Watch::EventsSent { client: Peer::Client(client), events: 1.., .. } => {
                    self.events.insert((id, client));
                    Some(StepKind::Notified { client, has_caught_up })
                }
                Watch::WatcherCompacted { compact_revision, .. } => {
                    self.cancellations.insert(id, compact_revision);
                    None
                }
                // the member repeats this with every attempt to serve the victim
                Watch::ClientTooSlow { .. } => (self.retries.insert(member, id)
                    != Some(moment.cause))
                .then_some(StepKind::Victim),
                Watch::WatcherCreated { .. }
                | Watch::EventsSent { .. }
                | Watch::WatcherCancelled { .. }
                | Watch::CaughtUp { .. } => None,
            };
            found.extend(kind.map(|kind| (member, kind)));
        }

        while self.requests.len() > REMEMBERED {
            self.requests.pop_first();
        }
        while self.events.len() > REMEMBERED {
            // without its events, a round would seem to have cancelled every watcher
            if let Some((sent, _)) = self.events.pop_first() {
                self.cancellations.remove(&sent);
            }
        }
    }

    fn created(&mut self, moment: &Moment, start: i64, revision: i64) -> Option<StepKind> {
        let Event::Deliver { from: Peer::Client(client), .. } = moment.event else { return None };
        self.served.extend(moment.event.member().map(|member| (client, member)));
        let request = self.requests.get(&(moment.cause, client));
        let had_watcher = request.is_some_and(|request| !self.watching.insert((client, *request)));

        // without a revision, the client hadn't heard of its first watcher
        Some(if had_watcher && start > 0 {
            StepKind::WatchResumed { client, start }
        } else if (1..=revision).contains(&start) {
            StepKind::Unsynced { client, start }
        } else {
            StepKind::Watching { client, start, revision }
        })
    }
}

/// Returns a moment's decisions about watchers, each with its member.
fn decisions(moment: &Moment) -> impl Iterator<Item = (MachineId, &Watch)> {
    moment.traces.iter().filter_map(|trace| {
        let What::Server(server::Trace::Watch(decision)) = &trace.what else { return None };
        Some((trace.member, decision))
    })
}
