//! A client outside the cluster: its endpoints, its outstanding requests, and when it retries them.
//!
//! After clientv3: a request goes to one endpoint, and a refused connection moves on to the next one. A read may be sent again
//! after `Unavailable`. A write may be sent again only if it was never delivered, or if the member's own deadline ended before it
//! began the write (`client/v3/retry.go`, `isSafeRetryImmutableRPC`, `isSafeRetryMutableRPC`).

use super::{Slot, Timer, command::Running, relay::Origin, stream::Stream};
use crate::{
    base::{Bytes, ClientId, MachineId, NOWHERE, RequestId, SmallMap, Time},
    etcd::{
        etcdctl::{Printed, Task, Via},
        server::{Code, Request, Response, RpcError, Token},
    },
};
use std::{
    collections::{BTreeMap, VecDeque},
    fmt,
};

/// One client.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Client {
    pub id: ClientId,
    /// The endpoints for requests that don't belong to a command.
    pub standing: Ring,
    /// The token of those requests.
    pub(crate) token: Option<Token>,
    next_request: RequestId,
    /// Requests without an answer yet.
    pub requests: BTreeMap<RequestId, Outstanding>,
    /// The last [`OUTCOMES_KEPT`] outcomes.
    outcomes: VecDeque<(RequestId, Outcome)>,
    /// Running etcdctl commands, by the ID of their first request.
    pub(crate) commands: BTreeMap<RequestId, Running>,
    /// The output of the last [`OUTCOMES_KEPT`] commands.
    pub(crate) printed: VecDeque<(RequestId, Printed)>,
    /// Files that the client's commands wrote, by name.
    pub files: SmallMap<String, Bytes>,
    /// The member that the client last sent a request to.
    pub(super) last_member: Option<MachineId>,
    /// Timers that fired while the client's programs are paused; `None` while they run.
    pub(crate) owed: Option<Vec<Timer>>,
}

/// Endpoints that are tried in turn.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub struct Ring {
    pub endpoints: Vec<MachineId>,
    /// The index of the endpoint in use.
    current: u32,
}

/// A request without an answer yet.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Outstanding {
    pub id: RequestId,
    /// The command that sent the request, and which of its connections the request uses; `None` if it belongs to no command.
    pub command: Option<(RequestId, Via)>,
    pub request: Request,
    pub since: Time,
    /// The member that the request was last sent to; `NOWHERE` while it's waiting for an endpoint.
    pub member: MachineId,
    /// When the request's time is up, for the member too.
    pub deadline: Time,
    /// The queue slot of the client's timeout.
    pub timeout: Slot,
    /// How often the request was sent. It's 0 only while etcdctl waits before it deletes a range.
    pub attempts: u32,
    /// The last attempt has failed, and the next one isn't due yet.
    pub(super) is_resting: bool,
    /// What the member has sent so far, if its answer is a stream.
    pub stream: Stream,
    pub(super) origin: Origin,
}

impl Outstanding {
    /// The request ID that's used on the network. A stream that's opened again gets a new ID, so late messages of the old stream
    /// aren't mistaken for its own.
    pub fn on_wire(&self) -> RequestId {
        if self.request.is_stream() { self.id | u64::from(self.attempts) << 32 } else { self.id }
    }
}

/// Returns true if this request ID, as used on the network, belongs to a stream.
pub(crate) fn is_stream(on_wire: RequestId) -> bool {
    on_wire >> 32 != 0
}

/// The final result of a request.
pub type Outcome = Result<Response, ClientError>;

/// Why a request failed, in the words of `etcdctl`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ClientError {
    /// The member returned an error.
    Rpc(RpcError),
    /// No answer within `--command-timeout`.
    DeadlineExceeded,
    /// The request was canceled, for example with Ctrl+C.
    Canceled,
    /// The member died while it had the request, so the client can't know whether the request was carried out.
    ConnectionLost,
    /// The client gave up the connection because nothing came over it. It can't know the outcome here either.
    Silent,
}

impl ClientError {
    /// Returns true if a deadline has passed, at the client or at its member.
    pub fn is_timeout(&self) -> bool {
        use RpcError as E;
        matches!(
            self,
            ClientError::DeadlineExceeded
                | ClientError::Rpc(
                    E::DeadlineExceeded
                        | E::Timeout
                        | E::TimeoutDueToLeaderFail
                        | E::TimeoutDueToConnectionLost
                        | E::TimeoutWaitAppliedIndex
                        | E::TimeoutLeaderTransfer
                )
        )
    }

    /// Returns true if a write with this error may have been carried out, or may still be.
    pub fn leaves_open(&self) -> bool {
        use RpcError as E;
        match self {
            ClientError::Rpc(error) => matches!(
                error,
                E::Timeout
                    | E::TimeoutDueToLeaderFail
                    | E::TimeoutDueToConnectionLost
                    | E::DeadlineExceeded
                    | E::Stopped
                    | E::NoSpace
            ),
            ClientError::DeadlineExceeded
            | ClientError::Canceled
            | ClientError::ConnectionLost
            | ClientError::Silent => true,
        }
    }
}

impl fmt::Display for ClientError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ClientError::Rpc(error) => error.fmt(f),
            ClientError::DeadlineExceeded => f.write_str("context deadline exceeded"),
            ClientError::Canceled => f.write_str("context canceled"),
            ClientError::ConnectionLost => {
                f.write_str("rpc error: code = Unavailable desc = error reading from server: EOF")
            }
            ClientError::Silent => f.write_str(
                "rpc error: code = Unavailable desc = keepalive ping failed to receive ACK within timeout",
            ),
        }
    }
}

/// What a client does after an answer or a failure.
#[derive(Clone, PartialEq, Debug)]
pub(crate) enum Next {
    /// The request is over. Its timeout has to be canceled.
    Done { timeout: Slot, command: Option<(RequestId, Via)>, since: Time },
    /// The request is sent again after a pause. `failed` is the error of the last attempt, if there was an attempt.
    Retry { after: Time, failed: Option<ClientError> },
    /// No outstanding request belongs to the answer.
    Ignore,
}

impl Outstanding {
    /// Returns true if clientv3 opens the stream again after this error. A watch continues after `Unavailable`, unless it needs a
    /// leader and there's none (`client/v3/watch.go`, `run`). A lease is renewed on another stream after any error
    /// (`client/v3/lease.go`, `recvKeepAliveLoop`), except with `--once`.
    fn reopens(&self, error: &RpcError) -> bool {
        if let Request::Watch(watch) = &self.request {
            let needs_leader = watch.require_leader && *error == RpcError::NoLeader;
            return error.code() == Code::Unavailable && !needs_leader;
        }
        matches!(&self.request, Request::LeaseKeepAlive(renewal) if renewal.require_leader)
    }

    /// Returns true if the request may be sent again. Repeatable requests may be sent again after `Unavailable`. Any request may
    /// be sent again after a deadline that wasn't the client's own (`retry_interceptor.go`, `isContextError`), because a member
    /// reports that only for requests it hasn't begun. If a learner doesn't serve the request, another endpoint may, if there is
    /// one (`isSafeRetry`).
    fn may_retry(&self, error: &RpcError, now: Time, endpoints: usize) -> bool {
        if matches!(error, RpcError::NotSupportedForLearner | RpcError::RefusedByLearner)
            && endpoints > 1
        {
            return true;
        }
        // an error from the member ends a stream: see `reopens`
        let is_repeatable = self.request.is_repeatable() && !self.request.is_stream();
        (error.code() == Code::Unavailable && is_repeatable)
            || (error.code() == Code::DeadlineExceeded && now < self.deadline)
    }
}

impl Ring {
    /// The endpoint in use.
    pub(crate) fn current(&self) -> Option<MachineId> {
        self.endpoints.get(self.current as usize).copied()
    }

    fn turn(&mut self) {
        self.current = (self.current + 1) % self.endpoints.len().max(1) as u32;
    }

    /// Replaces the endpoints, unless the new list is empty or the same.
    pub(crate) fn use_endpoints(&mut self, endpoints: Vec<MachineId>) {
        if !endpoints.is_empty() && endpoints != self.endpoints {
            *self = Ring { endpoints, current: 0 };
        }
    }
}

impl Client {
    /// Creates a client that hasn't sent any requests yet.
    pub(crate) fn new(id: ClientId) -> Client {
        Client {
            id,
            standing: Ring::default(),
            token: None,
            next_request: 1,
            requests: BTreeMap::new(),
            outcomes: VecDeque::new(),
            commands: BTreeMap::new(),
            printed: VecDeque::new(),
            files: SmallMap::new(),
            last_member: None,
            owed: None,
        }
    }

    /// Returns true while the client's programs are paused.
    pub fn is_paused(&self) -> bool {
        self.owed.is_some()
    }

    /// The member that the client last sent a request to.
    pub fn last_member(&self) -> Option<MachineId> {
        self.last_member
    }

    /// The ID that the next request will get.
    pub(super) fn next_request(&self) -> RequestId {
        self.next_request
    }

    /// Reserves the next request ID.
    pub(super) fn take_number(&mut self) -> RequestId {
        self.next_request += 1;
        self.next_request - 1
    }

    /// Picks the endpoint for the next attempt of a request of this command; `None` while no endpoint is available.
    pub(crate) fn pick(
        &mut self,
        request: RequestId,
        command: Option<(RequestId, Via)>,
    ) -> Option<MachineId> {
        let Some((command, via)) = command else { return self.standing.current() };
        let running =
            self.commands.get_mut(&command).filter(|running| !running.login.holds(request))?;
        running.channels.get_mut(&via)?.pick()
    }

    /// How many endpoints there are for requests of this command.
    fn endpoints(&self, command: Option<(RequestId, Via)>) -> usize {
        let Some((command, via)) = command else { return self.standing.endpoints.len() };
        let channel = self.commands.get(&command).and_then(|running| running.channels.get(&via));
        channel.map_or(0, |channel| channel.connections().len())
    }

    /// Handles an answer.
    pub(crate) fn reply(
        &mut self,
        id: RequestId,
        result: Result<Response, RpcError>,
        now: Time,
    ) -> Next {
        let renews = result.as_ref().is_err_and(|error| self.drop_token(id, Some(error)));
        let Some(waiting) = self.requests.get(&id) else { return Next::Ignore };
        let endpoints = self.endpoints(waiting.command);
        match result {
            // curl doesn't try again, and a real program decides that for itself
            result if waiting.is_relayed() || self.is_curl(waiting.command) => {
                self.finish(id, result.map_err(ClientError::Rpc))
            }
            Ok(Response::Authenticate(answer)) if waiting.command.is_none() => {
                self.token = Some(Token::new(&answer.token));
                self.finish(id, Ok(Response::Authenticate(answer)))
            }
            Err(error) if waiting.reopens(&error) => {
                Next::Retry { after: STREAM_PAUSE, failed: Some(ClientError::Rpc(error)) }
            }
            Err(error)
                if waiting.attempts < UNARY_MAX_RETRIES
                    && (renews || waiting.may_retry(&error, now, endpoints)) =>
            {
                let after = pause(waiting.attempts, endpoints);
                Next::Retry { after, failed: Some(ClientError::Rpc(error)) }
            }
            result => self.finish(id, result.map_err(ClientError::Rpc)),
        }
    }

    /// Handles a refused connection, or one that broke for the reason `broken` while the member had the request.
    pub(crate) fn refused(&mut self, id: RequestId, broken: Option<ClientError>) -> Next {
        let Some(waiting) = self.requests.get(&id) else { return Next::Ignore };
        if waiting.is_relayed() {
            return self.finish(id, Err(ClientError::ConnectionLost));
        }
        if let Some(why) = &broken
            && !waiting.request.is_repeatable()
        {
            return self.finish(id, Err(why.clone()));
        }
        let endpoints = self.endpoints(waiting.command);
        if waiting.command.is_some() {
            // an open connection broke: the next attempt uses another open one, or waits until there is one
            let after = pause(waiting.attempts, endpoints);
            return Next::Retry { after, failed: broken };
        }
        // All endpoints have refused, so wait longer, as gRPC's connection backoff does.
        let tried_all = (waiting.attempts as usize).is_multiple_of(endpoints);
        let after = if tried_all { RECONNECT } else { Time(0) };
        Next::Retry { after, failed: None }
    }

    /// Moves on to the next endpoint and counts an attempt; `None` if the request is over.
    pub(crate) fn retry(&mut self, id: RequestId) -> Option<&Outstanding> {
        let command = self.requests.get(&id)?.command;
        if command.is_none() {
            self.standing.turn();
        }
        let member = self.pick(id, command);
        let waiting = self.requests.get_mut(&id)?;
        waiting.member = member.unwrap_or(NOWHERE);
        waiting.attempts += 1;
        waiting.is_resting = false;
        if let Some(again) = waiting.stream.reset_for_reopening() {
            waiting.request = again;
        }
        Some(waiting)
    }

    /// The output of an etcdctl command that ended recently.
    pub fn printed(&self, command: RequestId) -> Option<&Printed> {
        self.printed.iter().rev().find(|(of, _)| *of == command).map(|(_, printed)| printed)
    }

    /// The output of the command that ended last.
    pub fn last_printed(&self) -> Option<&Printed> {
        self.printed.back().map(|(_, printed)| printed)
    }

    /// Returns true while this command is running.
    pub fn is_running(&self, command: RequestId) -> bool {
        self.commands.contains_key(&command)
    }

    /// The running commands, by the ID of their first request.
    pub fn commands(&self) -> impl Iterator<Item = (RequestId, &Running)> {
        self.commands.iter().map(|(command, running)| (*command, running))
    }

    /// The running `watch -i` command, if there is one. It reads from its standard input what to watch.
    pub(crate) fn interactive(&self) -> Option<RequestId> {
        let task = |running: &Running| running.call().and_then(|call| call.task.clone());
        let is_it = |running| matches!(task(running), Some(Task::Watch { interactive: true, .. }));
        self.commands.iter().find(|(_, running)| is_it(running)).map(|(command, _)| *command)
    }

    /// The requests of a command that have no answer yet.
    pub fn requests_of(&self, command: RequestId) -> impl Iterator<Item = &Outstanding> {
        let of_it = move |waiting: &&Outstanding| waiting.command.is_some_and(|c| c.0 == command);
        self.requests.values().filter(of_it)
    }

    /// Ends a request with this outcome.
    pub(super) fn finish(&mut self, id: RequestId, outcome: Outcome) -> Next {
        let Some(over) = self.requests.remove(&id) else { return Next::Ignore };
        if self.outcomes.len() == OUTCOMES_KEPT {
            self.outcomes.pop_front();
        }
        self.outcomes.push_back((id, outcome));
        let Outstanding { timeout, command, since, .. } = over;
        Next::Done { timeout, command, since }
    }

    /// The outcome of a request that ended recently.
    pub fn outcome(&self, id: RequestId) -> Option<&Outcome> {
        self.outcomes.iter().rev().find(|(of, _)| *of == id).map(|(_, outcome)| outcome)
    }

    /// The outstanding request with this ID on the network. The ID of a stream's earlier attempt no longer counts.
    pub(crate) fn of_wire(&self, on_wire: RequestId) -> Option<&Outstanding> {
        let waiting = self.requests.get(&(on_wire & u64::from(u32::MAX)))?;
        (waiting.on_wire() == on_wire).then_some(waiting)
    }

    /// The client's own watch stream, as opposed to those of its commands.
    pub(super) fn watch_stream(&self) -> Option<RequestId> {
        let mut alone =
            self.requests.values().filter(|it| it.command.is_none() && !it.is_relayed());
        alone.find(|waiting| matches!(waiting.request, Request::Watch(_))).map(|waiting| waiting.id)
    }

    /// The last request that ended, and its outcome.
    pub fn last(&self) -> Option<&(RequestId, Outcome)> {
        self.outcomes.back()
    }
}

/// Returns the pause before the next attempt. clientv3 tries a quorum of the endpoints without waiting, then pauses
/// (`roundRobinQuorumBackoff`).
fn pause(attempts: u32, endpoints: usize) -> Time {
    let quorum = endpoints as u32 / 2 + 1;
    if attempts.is_multiple_of(quorum) { BACKOFF } else { Time(0) }
}

/// clientv3's `defaultBackoffWaitBetween`; its jitter of a tenth is left out.
const BACKOFF: Time = Time::from_ms(25);
/// clientv3's `defaultUnaryMaxRetries`. After that many attempts, the last error is the answer.
const UNARY_MAX_RETRIES: u32 = 100;
/// clientv3's longest pause before it opens a stream again (`maxBackoff`).
const STREAM_PAUSE: Time = Time::from_ms(100);
/// gRPC's first connection backoff.
const RECONNECT: Time = Time::from_ms(1000);
/// How many outcomes a client remembers.
pub(crate) const OUTCOMES_KEPT: usize = 8;
