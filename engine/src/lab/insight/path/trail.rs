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

/// The steps that were found so far.
pub(super) struct Trail<'a> {
    pub timeline: &'a Timeline,
    /// The moment when the request was last sent, or when the path began.
    pub sent: MomentId,
    pub steps: Vec<PathStep>,
    /// True if no more steps will come.
    pub over: bool,
}

impl<'a> Trail<'a> {
    pub(crate) fn new(timeline: &'a Timeline, sent: MomentId) -> Trail<'a> {
        Trail { timeline, sent, steps: Vec::new(), over: false }
    }

    /// Returns the moments after the start, at most `MOMENTS` of them. A path that takes longer isn't followed to its end.
    pub(crate) fn moments(&self) -> impl Iterator<Item = (MomentId, &'a Moment)> + use<'a> {
        let (timeline, sent) = (self.timeline, self.sent);
        let end = timeline.head().min(sent + MOMENTS);
        (sent + 1..=end).map_while(move |id| Some((id, timeline.moment(id)?)))
    }

    pub(crate) fn step(&mut self, moment: MomentId, since: Time, what: StepKind) {
        let at = self.timeline.moment(moment).map_or(since, |moment| moment.at);
        let later = moment > self.timeline.cursor();
        self.steps.push(PathStep { moment, since: since.min(at), at, later, what });
    }

    /// Adds a step that has lasted since the last one ended.
    pub(crate) fn after_last(&mut self, moment: MomentId, what: StepKind) {
        self.step(moment, self.before(), what);
    }

    /// Adds a step that has lasted since the cause of its moment, such as the flight of a message.
    pub(crate) fn after_cause(&mut self, moment: MomentId, what: StepKind) {
        let cause = self.timeline.moment(moment).map_or(moment, |moment| moment.cause);
        self.step(moment, self.at(cause), what);
    }

    /// Adds the step of a client that tries again or gives up at this moment. Returns true if it sends the request again.
    pub(crate) fn timer(&mut self, id: MomentId, event: &Event, sender: Sender) -> bool {
        match *event {
            Event::Retry { client, request } if sender.is(client, request) => {
                self.after_last(id, StepKind::Retried { client });
                self.sent = id;
                return true;
            }
            Event::Timeout { client, request } if sender.is(client, request) => {
                self.after_last(id, StepKind::GaveUp { client });
                self.over = true;
            }
            _ => {}
        }
        false
    }

    /// Adds the step of a client that has waited for a connection and sends the request now. Returns true if it does.
    pub(crate) fn connects(&mut self, id: MomentId, what: &What, sender: Sender) -> bool {
        let What::Client(Client::RequestSent { client, request, member }) = *what else {
            return false;
        };
        let is_new = sender.is(client, request) && self.sent != id;
        if is_new {
            self.after_last(id, StepKind::Connected { client, member });
            self.sent = id;
        }
        is_new
    }

    /// Returns when the last step ended. Before the first step, returns when the request was sent.
    pub(crate) fn before(&self) -> Time {
        self.steps.last().map_or_else(|| self.at(self.sent), |step| step.at)
    }

    /// Returns the time of a moment.
    pub(crate) fn at(&self, moment: MomentId) -> Time {
        self.timeline.time_of(moment)
    }

    /// Returns the whole path. `waits` says why the path hasn't continued, if it's waiting at the playhead.
    pub(crate) fn end(self, begun: Begun, round: Round, waits: Option<Answer>) -> Path {
        let Begun { id, at: from, what } = begun;
        let last = self.steps.last().map_or(from, |step| step.at);
        let now = self.timeline.now();
        let Trail { steps, over, .. } = self;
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
pub(crate) fn store_steps(
    trail: &mut Trail<'_>,
    id: MomentId,
    member: MachineId,
    traces: &[Trace],
) {
    let at = trail.at(id);
    let mut written: Option<StepKind> = None;
    let is_next_entry =
        |what: &What| matches!(what, What::Server(server::Trace::Apply(of::Apply::Applied { .. })));
    let of_entry = traces.iter().take_while(|trace| !is_next_entry(&trace.what));
    let whats = of_entry.filter(|trace| trace.member == member).filter_map(Trace::server);
    for what in whats.clone() {
        let (key, revision, deleted) = match what {
            server::Trace::Apply(of::Apply::TxnDecided { compares, failed }) => {
                let (compares, held) = (*compares, failed.is_none());
                trail.step(id, at, StepKind::Decided { member, compares, held });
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
        trail.step(id, at, stored);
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
        trail.step(id, at, step);
    }
}
