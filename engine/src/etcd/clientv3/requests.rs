//! What clients do with requests: begin, send, wait, give up and retry.

use super::{
    Cx, Timer,
    client::{Client, ClientError, Next, Outstanding},
    relay::Origin,
    stream::{FOREVER, Stream},
    trace,
};
use crate::{
    base::{ClientId, MachineId, NOWHERE, RequestId, Rng, Time},
    etcd::{
        etcdctl::Via,
        server::{Request, Response, RpcError},
        transport::Body,
    },
};

impl Client {
    /// Sends a request that belongs to no command, as a program does that's always connected.
    pub(crate) fn submit(
        &mut self,
        cx: &mut Cx<'_>,
        request: Request,
        endpoints: Vec<MachineId>,
        timeout: Option<Time>,
    ) -> RequestId {
        if matches!(request, Request::Watch(_))
            && let Some(stream) = self.watch_stream()
        {
            // all watches of a program share one stream
            self.send_on_stream(cx, stream, request);
            return stream;
        }
        self.standing.use_endpoints(endpoints);
        self.begin(cx, request, None, cx.now + timeout.unwrap_or(cx.command_timeout))
    }

    pub(super) fn begin(
        &mut self,
        cx: &mut Cx<'_>,
        request: Request,
        command: Option<(RequestId, Via)>,
        deadline: Time,
    ) -> RequestId {
        self.begin_for(cx, Origin::Simulated, request, command, deadline)
    }

    pub(super) fn begin_for(
        &mut self,
        cx: &mut Cx<'_>,
        origin: Origin,
        request: Request,
        command: Option<(RequestId, Via)>,
        mut deadline: Time,
    ) -> RequestId {
        let (client, id) = (self.id, self.take_number());
        // a stream continues until it's canceled
        if deadline >= FOREVER || request.is_stream() && !self.is_curl(command) {
            deadline = FOREVER;
        } else {
            // a retry can begin between the deadline and the moment at which the client notices it
            let end = (deadline + late(cx.seed, client, id)).max(cx.now);
            cx.set_timer(end, Timer::Timeout { client, request: id });
        }
        let mut stream = Stream::default();
        if let Request::Watch(watch) = &request {
            stream.watching.sent(watch);
        }
        let waiting = Outstanding {
            id,
            command,
            request: request.clone(),
            since: cx.now,
            member: self.pick(id, command).unwrap_or(NOWHERE),
            deadline,
            timeout: (Time(0), 0),
            attempts: 1,
            is_resting: false,
            stream,
            origin,
        };
        self.requests.insert(id, waiting);
        let command = command.map(|(command, _)| command);
        cx.trace(trace::Client::RequestBegun { client, request: id, command });
        self.send(cx, id, request);
        id
    }

    pub(super) fn send(&mut self, cx: &mut Cx<'_>, id: RequestId, request: Request) {
        // if its time was up before it began, clientv3 sends nothing
        let can_go = |it: &&Outstanding| it.deadline > cx.now && it.member != NOWHERE;
        let Some(waiting) = self.requests.get(&id).filter(can_go) else { return };
        let Outstanding { member, deadline, command, .. } = *waiting;
        let (timeout, token) = (deadline.since(cx.now), self.token_of(waiting));
        cx.trace(trace::Client::RequestSent { client: self.id, request: id, member });
        cx.send(member, Body::Request { id: waiting.on_wire(), request, timeout, token });
        self.last_member = Some(member);
        if let Some((command, via)) = command {
            self.watch_connection(cx, (self.id, command, via), member, deadline);
        }
    }

    /// Handles a packet from a member.
    pub(crate) fn receive(&mut self, cx: &mut Cx<'_>, from: MachineId, body: Body) -> Option<()> {
        match body {
            Body::Connected { command, via, incarnation } => {
                self.connected(cx, (self.id, command, via), from, incarnation)
            }
            Body::Closed { command, via } => {
                self.closed(cx, (self.id, command, via), from, &ClientError::ConnectionLost)
            }
            Body::Reply { id, result } => self.answered(cx, from, id, result),
            Body::Push { id, response, .. } if self.is_curl(self.of_wire(id)?.command) => {
                self.answered(cx, from, id, Ok(response))
            }
            Body::Push { id, number, response } => self.pushed(cx, from, id, number, response),
            Body::Refused { id, delivered } => {
                let (id, broken) =
                    (self.of_wire(id)?.id, delivered.then_some(ClientError::ConnectionLost));
                self.proceed(cx, id, |it| it.refused(id, broken))
            }
            Body::Raft(_)
            | Body::Snapshot { .. }
            | Body::Request { .. }
            | Body::Gone { .. }
            | Body::Say { .. }
            | Body::Window { .. }
            | Body::Connect { .. }
            | Body::Cancel { .. } => unreachable!("only members get this packet"),
        }
    }

    fn answered(
        &mut self,
        cx: &mut Cx<'_>,
        from: MachineId,
        on_wire: RequestId,
        result: Result<Response, RpcError>,
    ) -> Option<()> {
        let (&Outstanding { id, command, .. }, now) = (self.of_wire(on_wire)?, cx.now);
        if let Some((command, via)) = command
            && let Some(connection) = self.connection_mut((self.id, command, via), from)
        {
            connection.last_read = now;
        }
        self.proceed(cx, id, |it| it.reply(id, result, now))
    }

    /// Does what `decide` finds for a request: sends it again later, or ends it and passes the outcome to its command.
    pub(super) fn proceed(
        &mut self,
        cx: &mut Cx<'_>,
        request: RequestId,
        decide: impl FnOnce(&mut Client) -> Next,
    ) -> Option<()> {
        let client = self.id;
        // if the time is up between two attempts, the last attempt was already logged
        let attempt = self
            .requests
            .get(&request)
            .filter(|it| it.command.is_some() && !it.is_resting)
            .cloned();
        let (error, ended) = match decide(self) {
            Next::Retry { after, failed } => {
                self.requests.get_mut(&request)?.is_resting = failed.is_some();
                cx.set_timer(cx.now + after, Timer::Retry { client, request });
                cx.trace(trace::Client::RetryPlanned { client, request, after });
                (failed, None)
            }
            Next::Done { timeout, command, since } => {
                let error = self.outcome(request)?.as_ref().err().cloned();
                cx.stop_timer(timeout);
                cx.trace(trace::Client::RequestEnded { client, request, error: error.clone() });
                (error, command.map(|command| (command, since)))
            }
            Next::Ignore => return None,
        };
        if let (Some(attempt), Some(error)) = (attempt, error) {
            self.log_attempt(cx.now, &attempt, &error);
        }
        let ((command, via), since) = ended?;
        self.answer_command(cx, command, via, request, cx.now.since(since))
    }

    pub(super) fn send_again(&mut self, cx: &mut Cx<'_>, id: RequestId) -> Option<RequestId> {
        self.drop_token(id, None);
        let waiting = self.retry(id)?;
        let (request, command) = (waiting.request.clone(), waiting.command);
        self.send(cx, id, request);
        command.and_then(|(command, _)| self.log_in(cx, command));
        Some(id)
    }
}

/// How late a client's own timer fires, as on real machines. Client and member count down the same timeout. On a network that's
/// faster than this delay, chance decides whether the client still receives the member's last answer.
fn late(seed: u64, client: ClientId, request: RequestId) -> Time {
    let mut rng = Rng::stream(seed, "deadline", client << 32 | request);
    Time(rng.between(0, TIMER_LATE_MAX.us()))
}

const TIMER_LATE_MAX: Time = Time(1_000);
