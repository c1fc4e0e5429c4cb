//! What clients do with requests: begin, send, wait, give up and retry.

use super::{
    client::{Client, ClientError, Next, Outstanding},
    stream::{FOREVER, Stream},
};
use crate::{
    base::{MachineId, NOWHERE, Release, Rng, Time},
    etcd::{
        etcdctl::Via,
        server::{Request, Response, RpcError},
    },
    sim::{
        ids::{ClientId, Peer, RequestId},
        moment::Event,
        network::packet::Body,
        queue::Due,
        scenario::Scenario,
        trace,
        world::World,
    },
};

use std::rc::Rc;

impl World {
    /// The release of etcdctl and etcdutl that all clients have: the chosen one, or else the newest one of the members.
    pub fn etcdctl_release(&self) -> &'static Release {
        let members = self.serving().filter_map(|id| self.machine(id));
        self.etcdctl
            .or_else(|| members.map(|machine| machine.release()).max())
            .unwrap_or(self.scenario.release)
    }

    pub(crate) fn client_submit(
        &mut self,
        client: ClientId,
        request: Request,
        endpoints: Vec<MachineId>,
        timeout: Option<Time>,
    ) -> RequestId {
        let endpoints = if endpoints.is_empty() { self.serving().collect() } else { endpoints };
        let deadline = self.now + timeout.unwrap_or(self.scenario.timings.command_timeout);
        if matches!(request, Request::Watch(_))
            && let Some(stream) = self.client(client).and_then(Client::watch_stream)
        {
            // all watches of a program share one stream
            self.say(client, stream, request);
            return stream;
        }
        self.client_or_new(client).standing.use_endpoints(endpoints);
        self.client_begin(client, request, None, deadline)
    }

    pub(crate) fn client_or_new(&mut self, client: ClientId) -> &mut Client {
        let state = self.clients.get_or_insert_with(client, || Rc::new(Client::new(client)));
        Rc::make_mut(state)
    }

    pub(super) fn client_begin(
        &mut self,
        client: ClientId,
        request: Request,
        command: Option<(RequestId, Via)>,
        deadline: Time,
    ) -> RequestId {
        let since = self.now;
        let id = self.client_or_new(client).take_number();
        // a stream continues until it's canceled
        let is_endless = request.is_stream() && !self.is_curl(client, command);
        let (deadline, timeout) = if is_endless || deadline >= FOREVER {
            (FOREVER, (Time(0), 0))
        } else {
            // a retry can begin between the deadline and the moment at which the client notices it
            let end = (deadline + late(&self.scenario, client, id)).max(self.now);
            let due = Due::Timeout { client, request: id };
            (deadline, self.queue.push(end, self.moment, due))
        };
        let state = self.client_or_new(client);
        let member = state.pick(id, command).unwrap_or(NOWHERE);
        let (mut stream, attempts) = (Stream::default(), 1);
        if let Request::Watch(watch) = &request {
            stream.watching.sent(watch);
        }
        let asked = request.clone();
        let waiting = Outstanding {
            id,
            command,
            request,
            since,
            member,
            deadline,
            timeout,
            attempts,
            is_resting: false,
            stream,
        };
        state.requests.insert(id, waiting);
        self.tell(trace::Client::RequestBegun {
            client,
            request: id,
            command: command.map(|c| c.0),
        });
        self.client_send(client, id, asked);
        id
    }

    /// Returns true for a request of curl. The gateway ends its stream after the first answer.
    fn is_curl(&self, client: ClientId, command: Option<(RequestId, Via)>) -> bool {
        let running = command.and_then(|(id, _)| self.client(client)?.commands.get(&id));
        running.is_some_and(|it| it.is_curl())
    }

    pub(super) fn client_send(&mut self, client: ClientId, id: RequestId, request: Request) {
        let Some(state) = self.client(client) else { return };
        let Some(waiting) = state.requests.get(&id) else { return };
        let (member, deadline, on_wire) = (waiting.member, waiting.deadline, waiting.on_wire());
        let token = state.token_of(waiting);
        if deadline <= self.now {
            return; // its time was up before it began, and clientv3 sends nothing then
        }
        if member != NOWHERE {
            self.client_or_new(client).asked = Some(member);
            self.tell(trace::Client::RequestSent { client, request: id, member });
            let timeout = deadline.since(self.now);
            let body = Body::Request { id: on_wire, request, timeout, token };
            self.send(Peer::Client(client), Peer::Member(member), body);
            self.expect_word(client, id, member);
        }
    }

    /// Handles a packet that arrives at a client.
    pub(crate) fn arrive_at_client(&mut self, client: ClientId, from: MachineId, body: Body) {
        let waits_for = |world: &World, id| {
            let waiting = world.client(client).and_then(|state| state.of_wire(id));
            waiting.map(|waiting| waiting.id)
        };
        match body {
            Body::Connected { command, via, incarnation } => {
                self.connected((client, command, via), from, incarnation);
            }
            Body::Closed { command, via } => {
                self.closed((client, command, via), from, &ClientError::ConnectionLost);
            }
            Body::Reply { id, result } => {
                if let Some(id) = waits_for(self, id) {
                    self.answered(client, from, id, result);
                }
            }
            Body::Push { id, number, response } => {
                let waiting = self.client(client).and_then(|state| state.of_wire(id));
                match waiting.filter(|it| self.is_curl(client, it.command)).map(|it| it.id) {
                    Some(id) => self.answered(client, from, id, Ok(response)),
                    None => self.pushed(from, client, id, (number, response)),
                }
            }
            Body::Refused { id, delivered } => {
                let broken = delivered.then_some(ClientError::ConnectionLost);
                if let Some(id) = waits_for(self, id) {
                    self.client_next(client, id, |c| c.refused(id, broken));
                }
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
        client: ClientId,
        from: MachineId,
        id: RequestId,
        result: Result<Response, RpcError>,
    ) {
        let now = self.now;
        self.heard(client, id, from);
        self.client_next(client, id, |c| c.reply(id, result, now));
    }

    pub(crate) fn client_mut(&mut self, client: ClientId) -> Option<&mut Client> {
        self.clients.get_mut(&client).map(Rc::make_mut)
    }

    pub(super) fn client_next(
        &mut self,
        client: ClientId,
        request: RequestId,
        decide: impl FnOnce(&mut Client) -> Next,
    ) {
        let Some(state) = self.client_mut(client) else { return };
        let of = state.requests.get(&request).filter(|waiting| waiting.command.is_some()).cloned();
        let mut keeps_running = None;
        let error;
        let what = match decide(state) {
            Next::Retry { after, failed } => {
                if let Some(waiting) = state.requests.get_mut(&request) {
                    waiting.is_resting = failed.is_some();
                }
                error = failed;
                self.queue.push(self.now + after, self.moment, Due::Retry { client, request });
                trace::Client::RetryPlanned { client, request, after }
            }
            Next::Done { timeout, command, since } => {
                keeps_running = command.map(|command| (command, since));
                error = state.outcome(request).and_then(|outcome| outcome.clone().err());
                self.queue.cancel(timeout);
                trace::Client::RequestEnded { client, request, error: error.clone() }
            }
            Next::Ignore => return,
        };
        self.tell(what);
        // if the time is up between two attempts, the last attempt was already logged
        if let (Some(waiting), Some(error)) = (of.filter(|waiting| !waiting.is_resting), &error) {
            self.log_attempt(client, &waiting, error);
        }
        if let Some((command, since)) = keeps_running {
            self.answer_command(client, request, command, since);
        }
    }

    pub(crate) fn client_timeout(&mut self, client: ClientId, request: RequestId) -> Option<Event> {
        self.client(client)?.requests.get(&request)?;
        self.client_next(client, request, |c| {
            c.finish(request, Err(ClientError::DeadlineExceeded))
        });
        Some(Event::Timeout { client, request })
    }

    pub(crate) fn client_retry(&mut self, client: ClientId, request: RequestId) -> Option<Event> {
        let state = self.client_mut(client)?;
        state.drop_token(request, None);
        let Outstanding { request: again, command, .. } = state.retry(request)?.clone();
        self.client_send(client, request, again);
        command.into_iter().for_each(|(command, _)| self.log_in(client, command));
        Some(Event::Retry { client, request })
    }
}

/// How late a client's own timer fires, as on real machines. Client and member count down the same timeout. On a network that's
/// faster than this delay, chance decides whether the client still receives the member's last answer.
fn late(scenario: &Scenario, client: ClientId, request: RequestId) -> Time {
    let mut rng = Rng::stream(scenario.seed, "deadline", client << 32 | request);
    Time(rng.between(0, TIMER_LATE_MAX.us()))
}

const TIMER_LATE_MAX: Time = Time(1_000);
