//! The calls of real programs. Their messages become actions, and what arrives at their simulated client goes back to them.

use super::Live;
use engine::{
    base::{MachineId, Release, Time, encoding::message},
    etcd::{
        etcdctl,
        etcdctl::gateway,
        server::{GrpcMessage, Member, Relayed, Request, Response, RpcError, client_url},
    },
    sim::{
        Action, ActionError, ClientError, ClientId, Event, Moment, PacketKind, Peer, RequestId,
        What, World, trace::Client::RequestEnded,
    },
};
use std::{
    collections::{BTreeMap, HashMap},
    sync::{
        Arc,
        atomic::{AtomicUsize, Ordering::Relaxed},
    },
};
use tokio::sync::mpsc::UnboundedSender;
use tonic::{Code, Status};

/// The number of a call, among all of this program.
pub type CallId = u64;

/// One call of gRPC, or one HTTP request.
pub struct Call {
    pub client: ClientId,
    pub member: MachineId,
    pub token: Option<String>,
    pub timeout: Option<Time>,
    pub form: Form,
    /// The call is over when this is dropped.
    pub answers: UnboundedSender<Result<Answer, Status>>,
    /// How many bytes of the answers the program hasn't taken yet.
    pub unread: Arc<AtomicUsize>,
}

/// How a call's messages are written.
pub enum Form {
    Grpc { method: &'static str, needs_leader: bool },
    Http { method: String, path: String },
}

/// One message of gRPC, or a part of an HTTP body with the status.
pub struct Answer {
    pub status: u32,
    pub bytes: Vec<u8>,
}

/// All calls that aren't over.
#[derive(Default)]
pub struct Calls {
    open: HashMap<CallId, Open>,
    /// The call of each request. Those with a stream are in the second map too.
    of_request: HashMap<(ClientId, RequestId), CallId>,
    streams: BTreeMap<(ClientId, RequestId), CallId>,
    /// Requests whose calls have ended, and that still have to be cancelled.
    abandoned: Vec<(ClientId, RequestId)>,
    /// An empty request for each method that was called.
    methods: HashMap<&'static str, Option<Request>>,
}

struct Open {
    call: Call,
    /// The first message, once it was sent, and the ID of its request.
    request: Option<(RequestId, Request)>,
    /// How many messages were sent and received on its stream.
    sent: u64,
    received: u64,
    /// The program will send no more.
    is_half_closed: bool,
}

impl Live {
    pub fn open_call(&mut self, id: CallId, call: Call) {
        let open = Open { call, request: None, sent: 0, received: 0, is_half_closed: false };
        self.calls.open.insert(id, open);
    }

    /// Sends the next message of a call to its member.
    pub fn relay(&mut self, id: CallId, bytes: &[u8]) {
        let Some(open) = self.calls.open.get(&id) else { return };
        let Call { client, member, timeout, ref token, .. } = open.call;
        let message = match read(&open.call, bytes, &self.world, &mut self.calls.methods) {
            Ok(message) => message,
            Err(refusal) => return self.end_call(id, Some(refusal)),
        };
        let (request, stream) = (message.request().clone(), open.request.as_ref().map(|it| it.0));
        let timeout = timeout.filter(|_| !request.is_stream());
        let (bytes, needs_leader) = (message.bytes().to_vec(), message.needs_leader());
        let relayed =
            Relayed { member, bytes, needs_leader, stream, token: token.clone(), timeout };
        let call = Box::new(etcdctl::Call::relay(request.clone(), relayed));
        match self.act(Action::Call { client, call }) {
            Ok(number) => self.calls.sent(id, (client, number.unwrap_or_default()), request),
            Err(error) => self.end_call(id, Some(Err(ours(Code::FailedPrecondition, error)))),
        }
    }

    /// Notes that the program will send no more on a call.
    pub fn half_close(&mut self, id: CallId) {
        let Some(open) = self.calls.open.get_mut(&id) else { return };
        open.is_half_closed = true;
        if open.request.is_none() || open.is_done() {
            self.end_call(id, None);
        }
    }

    /// Ends a call, with a last answer or without one.
    pub fn end_call(&mut self, id: CallId, last: Option<Result<Answer, Status>>) {
        self.calls.end(id, last);
    }

    /// Cancels the requests of calls that have ended. A paused client can't do that, so its requests stay in the list.
    pub(super) fn cancel_abandoned(&mut self) {
        for (client, request) in std::mem::take(&mut self.calls.abandoned) {
            let cancel = Action::Cancel { client, command: Some(request) };
            if let Err(ActionError::ClientIsPaused { .. }) = self.act(cancel) {
                self.calls.abandoned.push((client, request));
            }
        }
    }
}

fn read(
    call: &Call,
    bytes: &[u8],
    world: &World,
    methods: &mut HashMap<&'static str, Option<Request>>,
) -> Result<GrpcMessage, Result<Answer, Status>> {
    match &call.form {
        Form::Http { method, path } => gateway::read(method, path, bytes, release(world, call))
            .map_err(|(status, body)| Ok(Answer { status, bytes: body.into() })),
        Form::Grpc { method, needs_leader } => {
            let empty = methods.entry(method).or_insert_with(|| Request::of_method(method));
            let empty = empty.clone().ok_or(Err(Status::unimplemented(*method)))?;
            GrpcMessage::read(empty, bytes, *needs_leader).map_err(|error| {
                Err(Status::internal(format!("grpc: error unmarshalling request: {error}")))
            })
        }
    }
}

fn release(world: &World, call: &Call) -> &'static Release {
    world.machine(call.member).map_or(world.scenario().release, |machine| machine.release())
}

/// Returns an error that isn't etcd's, and says so.
pub fn ours(code: Code, why: impl std::fmt::Display) -> Status {
    Status::new(code, format!("etcdscope: {why}"))
}

/// Returns an error of etcd with its code and its words.
pub fn status(error: &RpcError) -> Status {
    Status::new(Code::from_i32(error.code() as i32), error.to_string())
}

impl Calls {
    fn sent(&mut self, id: CallId, key: (ClientId, RequestId), request: Request) {
        let Some(open) = self.open.get_mut(&id) else { return };
        open.sent += 1;
        self.of_request.insert(key, id);
        self.streams.extend(request.is_stream().then_some((key, id)));
        open.request.get_or_insert((key.1, request));
    }

    fn end(&mut self, id: CallId, last: Option<Result<Answer, Status>>) {
        let Some(Open { call, request, .. }) = self.open.remove(&id) else { return };
        last.into_iter().for_each(|last| call.send(last));
        let Some(key) = request.map(|(number, _)| (call.client, number)) else { return };
        self.streams.remove(&key);
        self.abandoned.extend(self.of_request.remove(&key).map(|_| key));
    }

    /// Passes on what has arrived at a client in this moment.
    pub fn observe(&mut self, world: &World, moment: &Moment, ports: &BTreeMap<MachineId, u16>) {
        if let Event::Deliver { to: Peer::Client(client), kind: PacketKind::Push, .. } =
            moment.event
        {
            self.pushed(world, client, ports);
        }
        for trace in &moment.traces {
            let What::Client(RequestEnded { client, request, error }) = &trace.what else {
                continue;
            };
            let Some(id) = self.of_request.remove(&(*client, *request)) else { continue };
            let response = world.client(*client).and_then(|it| it.outcome(*request)?.as_ref().ok());
            let failed = error.as_ref().unwrap_or(&ClientError::Canceled);
            if let Some(open) = self.open.get(&id) {
                open.answer(response.ok_or(failed), world, ports);
            }
            self.end(id, None);
        }
    }

    fn pushed(&mut self, world: &World, client: ClientId, ports: &BTreeMap<MachineId, u16>) {
        let mut over = Vec::new();
        for (&(_, request), id) in self.streams.range((client, 0)..=(client, RequestId::MAX)) {
            let stream =
                world.client(client).and_then(|it| it.relayed(request)).map(|it| &it.stream);
            let Some((stream, open)) = stream.zip(self.open.get_mut(id)) else { continue };
            if std::mem::replace(&mut open.received, stream.got()) == stream.got() {
                continue;
            }
            if open.call.unread.load(Relaxed) > UNREAD_MAX {
                let why = format!("the client hasn't read {} MiB of this stream", UNREAD_MAX >> 20);
                over.push((*id, Some(Err(ours(Code::ResourceExhausted, why)))));
                continue;
            }
            stream.arrived().iter().for_each(|response| open.answer(Ok(response), world, ports));
            over.extend(open.is_done().then_some((*id, None)));
        }
        over.into_iter().for_each(|(id, last)| self.end(id, last));
    }
}

impl Open {
    /// Returns true if a stream of renewals has nothing left to answer. A watch stays open after its last message.
    fn is_done(&self) -> bool {
        let renews = matches!(self.request, Some((_, Request::LeaseKeepAlive(_))));
        renews && self.is_half_closed && self.received >= self.sent
    }

    fn answer(
        &self,
        outcome: Result<&Response, &ClientError>,
        world: &World,
        ports: &BTreeMap<MachineId, u16>,
    ) {
        let (call, Some((_, request))) = (&self.call, &self.request) else { return };
        let listed = outcome.ok().and_then(|response| with_real_ports(response, ports));
        let answer = match outcome {
            Ok(response) => Ok(listed.as_ref().unwrap_or(response)),
            Err(ClientError::Rpc(error)) => Err(error),
            Err(ClientError::DeadlineExceeded) => Err(&RpcError::DeadlineExceeded),
            Err(error @ ClientError::Canceled) => {
                return call.send(Err(Status::cancelled(error.to_string())));
            }
            Err(ClientError::ConnectionLost | ClientError::Silent) => {
                return call.send(Err(Status::unavailable("transport is closing")));
            }
        };
        match (&call.form, answer) {
            (Form::Http { .. }, _) => {
                let (status, body) = gateway::answer(request, answer, release(world, call));
                call.send(Ok(Answer { status, bytes: body.into() }));
            }
            (Form::Grpc { .. }, Ok(response)) => response.each_part(request, &mut |part| {
                call.send(Ok(Answer { status: 200, bytes: message::encode(part) }));
            }),
            (Form::Grpc { .. }, Err(error)) => call.send(Err(status(error))),
        }
    }
}

impl Call {
    fn send(&self, answer: Result<Answer, Status>) {
        self.unread.fetch_add(answer.as_ref().map_or(0, |it| it.bytes.len()), Relaxed);
        // if the program has gone, a job that ends the call is on its way
        let _ = self.answers.send(answer);
    }
}

/// Returns a response that lists members, with the addresses at which they really listen. Inside the world, they have fixed ones.
fn with_real_ports(response: &Response, ports: &BTreeMap<MachineId, u16>) -> Option<Response> {
    use Response::{MemberAdd, MemberList, MemberPromote, MemberRemove, MemberUpdate};
    fn members(response: &mut Response) -> &mut [Member] {
        match response {
            MemberAdd(it) => &mut it.members,
            MemberList(it) => &mut it.members,
            MemberPromote(it) => &mut it.members,
            MemberRemove(it) => &mut it.members,
            MemberUpdate(it) => &mut it.members,
            _ => &mut [],
        }
    }
    let mut response = response.name().starts_with("Member").then(|| response.clone())?;
    for url in members(&mut response).iter_mut().flat_map(|member| &mut member.client_urls) {
        if let Some((_, port)) = ports.iter().find(|(member, _)| client_url(**member) == *url) {
            *url = format!("http://127.0.0.1:{port}");
        }
    }
    Some(response)
}

/// A stream ends when its program is this many bytes behind.
const UNREAD_MAX: usize = 64 << 20;
