//! The calls of real programs. Their messages become actions, and what arrives at their simulated client goes back to them.

use super::{
    Live,
    streams::{BUFFER_BYTES, has_leader},
};
use engine::{
    base::{
        MachineId, Release, Time,
        encoding::{message, wire::WireError},
    },
    etcd::{
        etcdctl::gateway,
        server::{GrpcMessage, Member, Relayed, Request, Response, RpcError, Tcp, client_url},
    },
    sim::{
        Action, ActionError, ClientError, ClientId, Event, Moment, PacketKind, Peer, RequestId,
        What, World, trace::Client::RequestEnded,
    },
};
use std::{
    collections::{BTreeMap, BTreeSet, HashMap},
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
    pub metadata: Metadata,
    pub form: Form,
    /// The call is over when this is dropped.
    pub answers: UnboundedSender<Result<Answer, Status>>,
    /// How many bytes of the answers the program hasn't taken yet.
    pub unread: Arc<AtomicUsize>,
}

/// What the headers of a call say.
#[derive(Clone)]
pub struct Metadata {
    pub token: Option<String>,
    pub timeout: Option<Time>,
    /// `hasleader`
    pub needs_leader: bool,
}

/// How a call's messages are written.
pub enum Form {
    Grpc { method: &'static str },
    Http { method: String, path: String },
}

/// One message of gRPC, or a part of an HTTP body with the status.
pub struct Answer {
    pub status: u32,
    pub bytes: Vec<u8>,
}

impl From<gateway::Answer> for Answer {
    fn from((status, body): gateway::Answer) -> Answer {
        Answer { status, bytes: body.into() }
    }
}

/// All calls that aren't over.
#[derive(Default)]
pub struct Calls {
    pub(super) open: HashMap<CallId, Open>,
    /// The watch streams whose program is behind, or was so until now.
    pub(super) behind: BTreeSet<CallId>,
    /// The call of each request. Those with a stream are in the second map too.
    of_request: HashMap<(ClientId, RequestId), CallId>,
    streams: BTreeMap<(ClientId, RequestId), CallId>,
    /// Requests whose calls have ended, and that still have to be cancelled.
    abandoned: Vec<(ClientId, RequestId)>,
    /// An empty request for each method that was called.
    methods: HashMap<&'static str, Option<Request>>,
}

pub(super) struct Open {
    pub call: Call,
    /// The first message, once it was sent, and the ID of its request.
    pub request: Option<(RequestId, Request)>,
    /// Until then: for how many ticks its member has had no leader.
    pub leaderless_ticks: u64,
    /// How many messages were sent and received on its stream.
    sent: u64,
    received: u64,
    /// The program will send no more.
    is_half_closed: bool,
}

impl Live {
    pub fn open_call(&mut self, id: CallId, call: Call) {
        // a new call gets no time to wait for a leader
        let leaderless_ticks = if has_leader(&self.world, call.member) { 0 } else { u64::MAX };
        let open = Open {
            call,
            request: None,
            leaderless_ticks,
            sent: 0,
            received: 0,
            is_half_closed: false,
        };
        self.calls.open.insert(id, open);
    }

    /// Sends the next message of a call to its member.
    pub fn relay(&mut self, id: CallId, bytes: &[u8]) {
        let Some(open) = self.calls.open.get(&id) else { return };
        let Call { client, member, ref metadata, .. } = open.call;
        let message = match read(&open.call, bytes, &self.world, &mut self.calls.methods) {
            Ok(message) => message,
            Err(refusal) => return self.end_call(id, Some(refusal)),
        };
        let request = message.request().clone();
        let takes_bearer = release(&self.world, member).takes_bearer_tokens();
        let token = metadata.token.as_deref();
        let token =
            token.map(|it| it.strip_prefix("Bearer ").filter(|_| takes_bearer).unwrap_or(it));
        let relayed = Relayed {
            member,
            bytes: message.bytes().to_vec(),
            needs_leader: message.needs_leader(),
            stream: open.request.as_ref().map(|(stream, _)| *stream),
            token: token.map(String::from),
            timeout: metadata.timeout.filter(|_| !request.is_stream()),
            tcp: Some(Tcp::Sends),
        };
        match self.act(Action::Relay { client, request: request.clone(), relayed }) {
            Ok(number) => self.calls.sent(id, (client, number.unwrap_or_default()), request),
            Err(error) => self.end_call(id, Some(Err(ours(Code::FailedPrecondition, error)))),
        }
    }

    /// Notes that the program will send no more on a call.
    pub fn half_close(&mut self, id: CallId) {
        let Some(open) = self.calls.open.get_mut(&id) else { return };
        open.is_half_closed = true;
        let is_watch = matches!(open.call.form, Form::Grpc { method: "Watch" });
        if open.request.is_none() && !is_watch || open.is_done() {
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
    let from_json;
    let (method, bytes) = match &call.form {
        Form::Grpc { method } => (*method, bytes),
        Form::Http { method, path } => {
            from_json = gateway::read(method, path, bytes, release(world, call.member))
                .map_err(|refusal| Ok(refusal.into()))?;
            // `/health` and `/version` don't go through gRPC
            if matches!(from_json.request(), Request::Health(_)) {
                return Ok(from_json);
            }
            (from_json.request().method().names().1, from_json.bytes())
        }
    };
    let empty = methods.entry(method).or_insert_with(|| Request::of_method(method));
    let empty = empty.clone().ok_or_else(|| Err(Status::unimplemented(method)))?;
    GrpcMessage::read(empty, bytes, call.metadata.needs_leader)
        .map_err(|error| Err(unreadable(error)))
}

/// Returns the release that a member runs.
pub fn release(world: &World, member: MachineId) -> &'static Release {
    world.machine(member).map_or(world.scenario().release, |machine| machine.release())
}

/// Returns gRPC's error for bytes that aren't the expected message.
pub fn unreadable(error: WireError) -> Status {
    Status::internal(format!("grpc: error unmarshalling request: {error}"))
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

    pub(super) fn end(&mut self, id: CallId, last: Option<Result<Answer, Status>>) {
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
        if let Event::Tick { member } = moment.event {
            self.check_leader(world, member);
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
            let is_watch = matches!(open.request, Some((_, Request::Watch(_))));
            if !is_watch && open.call.unread.load(Relaxed) > UNREAD_MAX {
                let why = format!("the client hasn't read {} MiB of this stream", UNREAD_MAX >> 20);
                over.push((*id, Some(Err(ours(Code::ResourceExhausted, why)))));
                continue;
            }
            stream.arrived().iter().for_each(|response| open.answer(Ok(response), world, ports));
            if is_watch && open.call.is_behind() {
                self.behind.insert(*id);
            }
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
                call.send(Ok(gateway::answer(request, answer, release(world, call.member)).into()));
            }
            (Form::Grpc { .. }, Ok(response)) => response.each_part(request, &mut |part| {
                call.send(Ok(Answer { status: 200, bytes: message::encode(part) }));
            }),
            (Form::Grpc { .. }, Err(error)) => call.send(Err(status(error))),
        }
    }
}

impl Call {
    pub(super) fn is_behind(&self) -> bool {
        self.unread.load(Relaxed) > BUFFER_BYTES
    }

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

/// A stream of renewals ends when its program is this many bytes behind, because the engine only holds watch streams back.
const UNREAD_MAX: usize = 64 << 20;
