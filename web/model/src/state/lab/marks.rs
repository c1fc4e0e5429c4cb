//! Notable moments: the ticks on the timeline, and the news that the page reports.

use crate::state::lab::news::News;
use engine::{
    base::MachineId,
    etcd::{
        lease,
        raft::{
            self,
            trace::{Log, Role},
        },
        server::{
            self,
            trace::{Snapshot, Watch},
        },
        wal,
    },
    lab::script,
    sim::{
        Action, ClientId, Event, Meaning, Moment, MomentId, PacketKind, Peer, RequestId, Trace,
        What,
        timeline::Timeline,
        trace::{Client, Machine},
    },
};
use std::rc::Rc;

/// All marks of a timeline. Each moment is examined only once.
#[derive(Default)]
pub struct Marks {
    found: Rc<Vec<Mark>>,
    /// Moments below this one have been examined.
    examined: MomentId,
}

impl Marks {
    /// Examines the new moments.
    pub fn update(&mut self, timeline: &Timeline) {
        let end = timeline.head() + 1;
        self.drop_from(end);
        let news = (self.examined..end).filter_map(|id| mark(timeline, id, timeline.moment(id)?));
        let news: Vec<Mark> = news.collect();
        self.examined = end;
        if !news.is_empty() {
            Rc::make_mut(&mut self.found).extend(news);
        }
    }

    /// Forgets the marks from this moment on, because the recording from there on was dropped.
    pub fn drop_from(&mut self, id: MomentId) {
        if id < self.examined {
            Rc::make_mut(&mut self.found).retain(|mark| mark.moment < id);
            self.examined = id;
        }
    }

    pub fn found(&self) -> Rc<Vec<Mark>> {
        self.found.clone()
    }

    /// The last mark after `after` and up to `to`.
    pub fn last_in(&self, after: MomentId, to: MomentId) -> Option<&Mark> {
        self.found.iter().rev().find(|mark| mark.moment > after && mark.moment <= to)
    }
}

fn mark(timeline: &Timeline, id: MomentId, moment: &Moment) -> Option<Mark> {
    let made = |what| Some(Mark { moment: id, what });
    if let Some(violation) = timeline.violations().iter().find(|violation| violation.moment == id) {
        return made(News::Violated(violation.property));
    }
    if let Event::Act { action, .. } = moment.event {
        return made(news(&timeline.acts().get(action as usize)?.action));
    }
    let cause = timeline.moment(moment.cause)?;
    let decision = || moment.traces.iter().find_map(news_of_decision);
    let of_watcher = cancellation(moment, cause).or_else(|| new_victim(moment, cause));
    made(of_watcher.or_else(decision).or_else(|| resumption(timeline, moment))?)
}

#[expect(clippy::wildcard_enum_match_arm, reason = "any other decision is routine")]
fn news_of_decision(&Trace { member, ref what, .. }: &Trace) -> Option<News> {
    use server::Trace::{Lease, Raft, Wal};
    let decision = match what {
        What::Server(decision) => decision,
        What::Machine(Machine::Died(_) | Machine::PowerFailed { .. }) => {
            return Some(News::Crashed { member });
        }
        &What::Client(Client::CommandEnded { client, code: 1.., .. }) => {
            return Some(News::Failed { client });
        }
        _ => return None,
    };
    Some(match *decision {
        Raft(raft::Trace::Role(Role::BecameLeader { term, .. })) => News::Elected { member, term },
        Raft(raft::Trace::Role(Role::SteppedDown { .. })) => News::SteppedDown { member },
        Raft(raft::Trace::Log(Log::ConflictFound { index, .. })) => News::Dropped { member, index },
        Lease(lease::Trace::Expired { .. }) => News::LeaseExpired { member },
        Lease(lease::Trace::Promoted { leases: 1.., .. }) => News::LeasesRestarted { member },
        Wal(wal::Trace::Cut { .. }) => News::SegmentCut { member },
        server::Trace::Snapshot(Snapshot::SnapshotSending { to, index, .. }) => {
            News::SnapshotSent { member, to, index }
        }
        _ => return None,
    })
}

/// Returns a moment's decisions about watchers, each with its member.
fn watch_decisions(moment: &Moment) -> impl Iterator<Item = (MachineId, &Watch)> {
    moment.traces.iter().filter_map(|trace| {
        let What::Server(server::Trace::Watch(decision)) = &trace.what else { return None };
        Some((trace.member, decision))
    })
}

/// Returns news if the moment brings a client the end of its watcher. The member's own decision doesn't name the client.
fn cancellation(moment: &Moment, cause: &Moment) -> Option<News> {
    let Event::Deliver { to: to @ Peer::Client(client), kind: PacketKind::Push, .. } = moment.event
    else {
        return None;
    };
    let mut news = None;
    for (member, decision) in watch_decisions(cause) {
        if let Watch::WatcherCompacted { compact_revision, .. } = *decision {
            news = Some(News::WatcherCancelled { member, client, compact_revision });
        } else if matches!(*decision, Watch::EventsSent { client, .. } if client == to) {
            // the same round has cancelled the watcher of another client
            return None;
        }
    }
    news
}

/// Returns news if a member has its first victim. It repeats the decision with every attempt to serve it.
fn new_victim(moment: &Moment, cause: &Moment) -> Option<News> {
    let too_slow =
        |moment| watch_decisions(moment).find(|(_, it)| matches!(it, Watch::ClientTooSlow { .. }));
    let (member, _) = too_slow(moment)?;
    too_slow(cause).is_none().then_some(News::Victim { member })
}

/// A watcher that a member has created for a client's request.
pub(crate) struct NewWatcher {
    pub client: ClientId,
    request: RequestId,
    member: MachineId,
    /// The revision that the client asked for, or 0.
    pub start: i64,
    /// The revision of the member's store then.
    pub revision: i64,
}

pub(crate) fn new_watcher(timeline: &Timeline, moment: &Moment) -> Option<NewWatcher> {
    let (member, start, revision) = watch_decisions(moment).find_map(|(member, decision)| {
        let Watch::WatcherCreated { start, revision, refused: None, .. } = *decision else {
            return None;
        };
        Some((member, start, revision))
    })?;
    timeline.moment(moment.cause)?.traces.iter().find_map(|trace| {
        let What::Client(Client::RequestSent { client, request, .. }) = trace.what else {
            return None;
        };
        Some(NewWatcher { client, request, member, start, revision })
    })
}

/// Returns news if a request gets its second watcher. To the member, it's a watch like any other.
fn resumption(timeline: &Timeline, moment: &Moment) -> Option<News> {
    let NewWatcher { client, request, member, start, .. } = new_watcher(timeline, moment)?;
    let begins = |trace: &Trace| {
        matches!(trace.what, What::Client(Client::RequestBegun { client: by, request: begun, .. })
            if (by, begun) == (client, request))
    };

    let earlier = timeline.moments()[..=moment.cause as usize].iter().rev();
    let since_begin = earlier.take_while(|it| !it.traces.iter().any(begins));
    let mut watchers = since_begin.filter_map(|it| new_watcher(timeline, it));
    let had_watcher = watchers.any(|it| (it.client, it.request) == (client, request));
    // without a revision, the client hadn't heard of the first one
    (had_watcher && start > 0).then_some(News::WatchResumed { member, client, start })
}

fn news(action: &Action) -> News {
    let line = script::syntax::print::readable(action);
    match action.meaning() {
        Meaning::Crash(member) => News::Crashed { member },
        Meaning::Restart(member) => News::Restarted { member },
        Meaning::Fault => News::Broke(line),
        Meaning::Other => News::Did(line),
    }
}

/// A notable moment.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Mark {
    pub moment: MomentId,
    pub what: News,
}
