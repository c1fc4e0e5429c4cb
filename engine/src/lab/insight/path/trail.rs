//! Collects the steps of a path while it's followed, and finds the steps that several kinds of paths have.
#![expect(clippy::wildcard_enum_match_arm, reason = "a path picks its steps out of all events")]

use super::{
    Begun, Path, Round,
    step::{PathStep, StepKind},
};
use crate::{
    base::{MachineId, Time},
    etcd::{
        lease, mvcc,
        server::{self, trace as of},
    },
    lab::insight::{Answer, why::read},
    sim::{
        ClientId, Event, Moment, MomentId, RequestId, Trace, What, World, timeline::Timeline,
        trace::Client,
    },
};

/// A client, and its ID for the request that is followed.
#[derive(Clone, Copy)]
pub(super) struct Sender {
    pub client: ClientId,
    pub number: RequestId,
}

impl Sender {
    fn is(self, client: ClientId, number: RequestId) -> bool {
        (client, number) == (self.client, self.number)
    }

    /// Returns true if this decision ends the request.
    pub(crate) fn ends_with(self, what: &What) -> bool {
        matches!(*what, What::Client(Client::RequestEnded { client, request, .. }) if self.is(client, request))
    }

    /// Returns what the request waits for, if it's still open.
    pub(crate) fn waits(self, world: &World) -> Option<Answer> {
        let client =
            world.client(self.client).filter(|it| it.requests.contains_key(&self.number))?;
        Some(read::waits(world, client, self.number))
    }
}

/// The moment that a walk is reading. In a forecast, it lies beyond the end of the timeline.
#[derive(Clone, Copy)]
pub(super) struct Now<'a> {
    pub timeline: &'a Timeline,
    pub id: MomentId,
    pub moment: &'a Moment,
}

impl<'a> Now<'a> {
    pub fn new(timeline: &'a Timeline, id: MomentId) -> Option<Now<'a>> {
        Some(Now { timeline, id, moment: timeline.moment(id)? })
    }

    /// Returns the moments after a start, at most `MOMENTS` of them. A path that takes longer isn't followed to its end.
    pub fn after(timeline: &'a Timeline, start: MomentId) -> impl Iterator<Item = Now<'a>> {
        (start + 1..=timeline.head().min(start + MOMENTS)).map_while(|id| Now::new(timeline, id))
    }
}

/// The steps that were found so far.
#[derive(Clone)]
pub(super) struct Trail {
    /// The moment when the request was last sent, or when the path began.
    pub sent: MomentId,
    pub steps: Vec<PathStep>,
    /// True if its client has the answer, or has given up.
    pub over: bool,
}

impl Trail {
    pub(crate) fn new(sent: MomentId) -> Trail {
        Trail { sent, steps: Vec::new(), over: false }
    }

    pub(crate) fn step(&mut self, now: Now, since: Time, what: StepKind) {
        let (at, later) = (now.moment.at, now.id > now.timeline.cursor());
        self.steps.push(PathStep { moment: now.id, since: since.min(at), at, later, what });
    }

    /// Adds a step that has lasted since the last one ended.
    pub(crate) fn after_last(&mut self, now: Now, what: StepKind) {
        self.step(now, self.before(now), what);
    }

    /// Adds a step that has lasted since the cause of its moment, such as the flight of a message.
    pub(crate) fn after_cause(&mut self, now: Now, what: StepKind) {
        self.step(now, now.timeline.time_of(now.moment.cause), what);
    }

    /// Adds a decision that has no step of its own.
    pub(crate) fn link(&mut self, now: Now, trace: &Trace) {
        self.step(now, now.moment.at, StepKind::Link { trace: Box::new(trace.clone()) });
    }

    /// Adds the step of a client that tries again or gives up at this moment. Returns true if it sends the request again.
    pub(crate) fn timer(&mut self, now: Now, sender: Sender) -> bool {
        match now.moment.event {
            Event::Retry { client, request } if sender.is(client, request) => {
                self.after_last(now, StepKind::Retried { client });
                self.sent = now.id;
                return true;
            }
            Event::Timeout { client, request } if sender.is(client, request) => {
                self.after_last(now, StepKind::GaveUp { client });
                self.over = true;
            }
            _ => {}
        }
        false
    }

    /// Adds the step of a client that has waited for a connection and sends the request now. Returns true if it does.
    pub(crate) fn connects(&mut self, now: Now, what: &What, sender: Sender) -> bool {
        let What::Client(Client::RequestSent { client, request, member }) = *what else {
            return false;
        };
        let is_new = sender.is(client, request) && self.sent != now.id;
        if is_new {
            self.after_last(now, StepKind::Connected { client, member });
            self.sent = now.id;
        }
        is_new
    }

    /// Returns when the last step ended. Before the first step, returns when the request was sent.
    pub(crate) fn before(&self, now: Now) -> Time {
        self.steps.last().map_or_else(|| now.timeline.time_of(self.sent), |step| step.at)
    }

    /// Returns the whole path. `waits` says why the path hasn't continued, if it's waiting at the playhead.
    pub(crate) fn end(
        self,
        timeline: &Timeline,
        begun: Begun,
        round: Round,
        waits: Option<Answer>,
    ) -> Path {
        let (Begun { id, at: from, what }, Trail { steps, over, .. }) = (begun, self);
        let (last, now) = (steps.last().map_or(from, |step| step.at), timeline.now());
        let (to, until) = if over { (last, last) } else { (last.max(now), now) };
        Path {
            id,
            what,
            from,
            to,
            took: until.since(from),
            over,
            waits,
            fate: Ok(None),
            steps,
            round,
        }
    }
}

const MOMENTS: MomentId = 50_000;

/// Adds the steps that follow an entry's `Applied`, up to the next entry.
pub(crate) fn store_steps(trail: &mut Trail, now: Now, member: MachineId, traces: &[Trace]) {
    let at = now.moment.at;
    let mut written: Option<StepKind> = None;
    let is_next_entry =
        |what: &What| matches!(what, What::Server(server::Trace::Apply(of::Apply::Applied { .. })));
    let of_entry = traces.iter().take_while(|trace| !is_next_entry(&trace.what));
    let whats = of_entry.filter(|trace| trace.member == member).filter_map(Trace::server);
    for what in whats.clone() {
        let (key, revision, deleted) = match what {
            server::Trace::Apply(of::Apply::TxnDecided { compares, failed }) => {
                let (compares, held) = (*compares, failed.is_none());
                trail.step(now, at, StepKind::Decided { member, compares, held });
                continue;
            }
            server::Trace::Mvcc(mvcc::Trace::KeyPut { key, revision, .. }) => {
                (key, revision, false)
            }
            server::Trace::Mvcc(mvcc::Trace::Tombstoned { key, revision, .. }) => {
                (key, revision, true)
            }
            _ => continue,
        };
        match &mut written {
            Some(StepKind::Stored { others, .. }) => *others += 1,
            _ => {
                let (key, revision) = (key.clone(), revision.main);
                written = Some(StepKind::Stored { member, key, deleted, revision, others: 0 });
            }
        }
    }
    if let Some(stored) = written {
        trail.step(now, at, stored);
    }
    for what in whats {
        let step = match *what {
            server::Trace::Lease(lease::Trace::Granted { id: lease, ttl, .. }) => {
                StepKind::Granted { member, lease, ttl }
            }
            server::Trace::Lease(lease::Trace::Revoked { id: lease, keys }) => {
                StepKind::Revoked { member, lease, keys }
            }
            server::Trace::Watch(of::Watch::EventsSent { client, watch_id, events, revision }) => {
                StepKind::Notified { member, client, watch_id, events, revision }
            }
            _ => continue,
        };
        trail.step(now, at, step);
    }
}
