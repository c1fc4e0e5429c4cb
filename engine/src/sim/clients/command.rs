//! A running etcdctl command in its client. It sends the next request in the same moment in which the last answer arrives. What a
//! command does and how long it takes are therefore part of the world, and don't depend on who is watching.
//!
//! [`Session`] decides which request is next. A command's ID is the ID of its first request.

use super::{
    attempt::{self, Attempt, AttemptStage},
    channel::Channel,
    client::{Client, ClientError, Outcome, Outstanding},
    load::Generator,
    login::Login,
    program::Going,
    stream::FOREVER,
};
use crate::{
    base::{NOWHERE, Time, collections::small::SmallMap},
    etcd::{
        etcdctl::{Ask, Call, FileTask, Printed, Program, Session, Via, etcdutl::file, settings},
        server::{MAX_MESSAGE_BYTES, Request, Response, RpcError, SnapshotResponse},
    },
    sim::{
        ids::{ClientId, Peer, RequestId},
        network::packet::Body,
        queue::Due,
        trace,
        world::World,
    },
};

/// A running command.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Running {
    work: Work,
    /// When the timeout of its requests started.
    since: Time,
    /// The command's connections.
    pub(super) channels: SmallMap<Via, Channel>,
    pub(crate) login: Login,
}

/// What the command does.
#[derive(Clone, PartialEq, Hash, Debug)]
pub(crate) enum Work {
    Etcdctl(Box<Session>),
    Load(Box<Generator>),
    Program(Box<Going>),
}

impl Running {
    pub(super) fn is_curl(&self) -> bool {
        matches!(&self.work, Work::Etcdctl(session) if session.call().http.is_some())
    }
}

/// Returns a snapshot or the member's refusal, or `None` if no member has answered.
fn downloaded(outcome: &Outcome) -> Option<Result<&SnapshotResponse, &RpcError>> {
    match outcome {
        Ok(response) => pick!(response, Response::Snapshot(saved) => Ok(saved)),
        Err(error) => pick!(error, ClientError::Rpc(error) => Err(error)),
    }
}

impl World {
    /// Starts an etcdctl command for a client.
    pub(crate) fn begin_command(&mut self, client: ClientId, call: &Call) -> RequestId {
        let call = &match call.for_release(self.etcdctl_release()) {
            Ok(call) => call,
            Err(printed) => return self.end_at_once(client, printed),
        };
        if call.task.is_some() {
            return self.begin_program(client, call);
        }
        if let Some(printed) = self.on_file(client, call) {
            return self.end_at_once(client, printed);
        }
        let all: Vec<_> = self.serving().collect();
        let mut session = Session::new(call, &all).after(settings::notes_before(call, self.now));
        let mut asks = session.start();
        while let Some(at) = asks.iter().position(|ask| {
            call.http.is_none() && call.limits.check_request(&ask.request).is_some()
        }) {
            let Ask { via, request, endpoints, .. } = asks.remove(at);
            let error = call.limits.check_request(&request).unwrap_or_default();
            session.log(attempt::line(
                self.now,
                &session,
                via,
                Attempt::first(&request, endpoints.first().copied().unwrap_or(NOWHERE)),
                &error,
            ));
            asks.extend(session.answer(via, Err(error), Time(0)));
        }
        let since = self.now;
        let state = self.client_or_new(client);
        let command = state.next_request();
        if asks.is_empty() {
            state.take_number();
        }
        state.start_command(command, Work::Etcdctl(Box::new(session)), since);
        self.send_next(client, command, asks);
        self.hold_back(client, command, call.pause());
        self.log_in(client, command);
        command
    }

    /// Keeps a request that has just begun from being sent for a while.
    fn hold_back(&mut self, client: ClientId, request: RequestId, pause: Time) {
        let waiting = self.client_mut(client).and_then(|state| state.requests.get_mut(&request));
        if let Some(waiting) = waiting.filter(|_| pause > Time(0)) {
            (waiting.is_resting, waiting.attempts) = (true, 0);
            self.queue.push(self.now + pause, self.moment, Due::Retry { client, request });
        }
    }

    /// Runs a command that only needs a file, and returns its output; `None` for all other commands.
    fn on_file(&mut self, client: ClientId, call: &Call) -> Option<Printed> {
        let task = call.file.as_ref()?;
        let saved = self.client_or_new(client).files.get(task.path()).cloned();
        match task {
            FileTask::Save(_) => None,
            FileTask::Status { path, notice } => {
                Some(file::describe(call.show, notice, path, saved.as_deref()))
            }
            FileTask::Restore(task) => Some(self.restore(client, task, saved.as_deref())),
            FileTask::Database(task) => {
                let (printed, written) = task.run(call.show, saved.as_deref(), self.now);
                self.client_or_new(client)
                    .files
                    .extend(written.map(|bytes| (task.path.clone(), bytes)));
                Some(printed)
            }
        }
    }

    /// Records a command that has sent no request.
    fn end_at_once(&mut self, client: ClientId, printed: Printed) -> RequestId {
        let command = self.client_or_new(client).take_number();
        let code = printed.code;
        self.client_or_new(client).end(command, printed);
        self.tell(trace::Client::CommandEnded { client, command, code });
        command
    }

    /// Passes a request's answer or failure to its command.
    pub(super) fn answer_command(
        &mut self,
        client: ClientId,
        request: RequestId,
        (command, via): (RequestId, Via),
        since: Time,
    ) {
        let (now, took) = (self.now, self.now.since(since));
        let asked = self.client(client).and_then(|state| self.machine(state.asked()?));
        let release = asked.map_or(self.scenario.release, |machine| machine.release());
        let Some(state) = self.client_mut(client) else { return };
        let Some(outcome) = state.outcome(request).cloned() else { return };
        if state
            .commands
            .get(&command)
            .is_some_and(|running| running.login == Login::Asking(request))
        {
            return self.logged_in(client, command, &outcome);
        }
        let asked = state.asked;
        match state.work(command) {
            Some(Work::Etcdctl(session)) if let Some(http) = &session.call().http => {
                let answer = outcome.as_ref().map_or_else(
                    |error| pick!(error, ClientError::Rpc(error) => Err(error)),
                    |it| Some(Ok(it)),
                );
                session.end_with(http.print(session.call(), release, answer));
                self.send_next(client, command, Vec::new());
            }
            Some(Work::Etcdctl(session)) => {
                if let (Some(FileTask::Save(path)), Some(saved)) =
                    (&session.call().file, downloaded(&outcome))
                {
                    let lines = attempt::download(
                        session.call().show.release,
                        now,
                        (path, &session.target(via)),
                        saved,
                    );
                    session.log(lines);
                }
                let (mut answer, call) = (text_for(session.call(), &outcome), session.call());
                // a snapshot comes in small parts
                let response = outcome.as_ref().ok().filter(|_| call.file.is_none());
                if let Some(error) = response.and_then(|it| call.limits.check_response(it)) {
                    let attempt = Attempt::first(&call.request, asked.unwrap_or(NOWHERE));
                    session.log(attempt::line(now, session, via, attempt, &error));
                    answer = Err(error);
                }
                let asks = session.answer(via, answer, took);
                if let (Some(FileTask::Save(path)), Ok(Response::Snapshot(saved))) =
                    (session.call().file.clone(), &outcome)
                {
                    state.files.insert(path, saved.blob.clone());
                }
                self.send_next(client, command, asks);
            }
            Some(Work::Load(load)) => {
                let result = load.answer(text_of(&outcome).map(|_| ()), took).cloned();
                if let Some(result) = result {
                    self.end_load(client, command, result);
                }
            }
            Some(Work::Program(_)) => {
                self.answer_program(client, command, request, text_of(&outcome));
            }
            None => {}
        }
    }

    /// Writes a failed attempt to the client's log, if a command sent the request.
    pub(super) fn log_attempt(
        &mut self,
        client: ClientId,
        request: &Outstanding,
        error: &ClientError,
    ) {
        let (now, Some((command, via))) = (self.now, request.command) else { return };
        let state = self.client_mut(client);
        let Some(running) = state.and_then(|state| state.commands.get_mut(&command)) else {
            return;
        };
        let channel = running.channels.get(&via);
        let (refused, handshake) = (
            channel.is_some_and(Channel::is_refused),
            channel.and_then(|channel| channel.handshake_error),
        );
        let Work::Etcdctl(session) = &mut running.work else { return };
        // only gRPC's unary calls are logged this way
        if session.call().http.is_some()
            || request.request.is_range_stream()
            || matches!(error, ClientError::Rpc(_))
                && matches!(request.request, Request::Snapshot(_))
        {
            return;
        }
        let reach = match request.member {
            _ if request.deadline <= request.since => AttemptStage::OverBeforeItBegan,
            NOWHERE if refused => AttemptStage::Refused(handshake),
            NOWHERE => AttemptStage::Connecting,
            _ => AttemptStage::Sent,
        };
        let member = if reach == AttemptStage::Sent { request.member } else { NOWHERE };
        let attempt = Attempt {
            number: request.attempts.saturating_sub(1),
            method: request.request.method(),
            member,
        };
        let line =
            attempt::line(now, session, via, attempt, &attempt::status(session, via, reach, error));
        session.log(line);
    }

    /// Sends the command's next requests. If the command is over, its output is kept.
    fn send_next(&mut self, client: ClientId, command: RequestId, asks: Vec<Ask>) {
        let (now, most) = (self.now, self.scenario.timings.command_timeout);
        for ask in asks {
            let Some(state) = self.client_mut(client) else { return };
            let Some(running) = state.commands.get_mut(&command) else { return };
            if ask.anew {
                running.since = now;
            }
            let Work::Etcdctl(session) = &running.work else { return };
            let deadline = match session.call().has_timeout() {
                true => {
                    running.since + session.call().pause() + session.call().timeout.unwrap_or(most)
                }
                false => FOREVER,
            };
            self.open((client, command, ask.via), &ask.endpoints);
            self.client_begin(client, ask.request, Some((command, ask.via)), deadline);
        }
        let Some(state) = self.client_mut(client) else { return };
        if let Some(code) = state.end_command(command) {
            self.tell(trace::Client::CommandEnded { client, command, code });
        }
    }

    /// Handles Ctrl+C: the etcdctl process ends, and its connections end with it.
    pub(crate) fn cancel(&mut self, client: ClientId, command: Option<RequestId>) {
        let running: Vec<RequestId> = match command {
            Some(command) => vec![command],
            None => {
                self.client(client).map_or(Vec::new(), |c| c.commands.keys().copied().collect())
            }
        };
        let (of_programs, ended): (Vec<RequestId>, Vec<RequestId>) =
            running.into_iter().partition(|command| self.interrupt(client, *command));
        if command.is_some() && ended.is_empty() {
            return;
        }
        let Some(state) = self.client_mut(client) else { return };
        let of_them = |waiting: &&Outstanding| match (command, waiting.command) {
            (None, of) => of.is_none_or(|(of, _)| !of_programs.contains(&of)),
            (Some(one), of) => of.is_some_and(|(of, _)| of == one),
        };
        let requests = state.requests.values().filter(of_them);
        let requests: Vec<_> =
            requests.map(|waiting| (waiting.id, waiting.member, waiting.on_wire())).collect();
        for command in &ended {
            let mut printed = Printed::default();
            if let Some(Work::Etcdctl(session)) = state.work(*command) {
                printed = session.written().clone();
            }
            state.end(*command, Printed { code: EXIT_KILLED, ..printed });
        }
        for (id, member, on_wire) in requests {
            self.client_next(client, id, |c| c.finish(id, Err(ClientError::Canceled)));
            if member != NOWHERE {
                self.send(Peer::Client(client), Peer::Member(member), Body::Cancel { id: on_wire });
            }
        }
        for command in ended {
            self.tell(trace::Client::CommandEnded { client, command, code: EXIT_KILLED });
        }
    }
}

/// The exit code that a shell reports for a process that Ctrl+C has ended.
pub(super) const EXIT_KILLED: u8 = 130;

impl Running {
    /// The command that was typed; `None` for a load.
    pub fn call(&self) -> Option<&Call> {
        match &self.work {
            Work::Etcdctl(session) => Some(session.call()),
            Work::Program(going) => Some(&going.call),
            Work::Load(_) => None,
        }
    }

    /// For a load: its settings and its progress.
    pub fn load(&self) -> Option<&Generator> {
        if let Work::Load(generator) = &self.work { Some(generator) } else { None }
    }

    /// For a long-running command: its progress so far.
    pub fn program(&self) -> Option<&Program> {
        if let Work::Program(going) = &self.work { Some(&going.program) } else { None }
    }

    /// For a long-running command: its output so far.
    pub fn printed(&self) -> Option<&Printed> {
        self.program().map(Program::printed)
    }

    /// The output so far of any etcdctl command.
    pub(crate) fn written(&self) -> Option<&Printed> {
        if let Work::Etcdctl(session) = &self.work {
            Some(session.written())
        } else {
            self.printed()
        }
    }

    /// The command's connections.
    pub fn channels(&self) -> impl Iterator<Item = &Channel> {
        self.channels.values()
    }
}

impl Client {
    pub(super) fn start_command(&mut self, command: RequestId, work: Work, since: Time) {
        let mut running =
            Running { work, since, channels: SmallMap::new(), login: Login::Done(None) };
        running.login = Login::new(running.call().and_then(|call| call.credentials.as_ref()));
        self.commands.insert(command, running);
    }

    /// The work of a running command.
    pub(crate) fn work(&mut self, command: RequestId) -> Option<&mut Work> {
        self.commands.get_mut(&command).map(|running| &mut running.work)
    }

    /// Returns true if this is a load and not an etcdctl command.
    pub(super) fn is_load(&self, command: RequestId) -> bool {
        self.commands.get(&command).is_some_and(|running| running.load().is_some())
    }

    /// Removes a command that has nothing more to send, and returns its exit code.
    fn end_command(&mut self, command: RequestId) -> Option<u8> {
        let Work::Etcdctl(session) = self.work(command)? else { return None };
        let printed: Printed = session.printed()?.clone();
        let code = printed.code;
        self.end(command, printed);
        Some(code)
    }

    pub(crate) fn end(&mut self, command: RequestId, printed: Printed) {
        self.commands.remove(&command);
        if self.printed.len() == super::client::OUTCOMES_KEPT {
            self.printed.pop_front();
        }
        self.printed.push_back((command, printed));
    }
}

/// Does the same as [`text_of`] for a call of etcdctl, for which some errors keep gRPC's wording.
fn text_for<'a>(call: &Call, outcome: &'a Outcome) -> Result<&'a Response, String> {
    let is_streamed = call.file.is_some() && call.show.release.prefixes_snapshot_errors();
    match outcome {
        // etcdctl has checked its own limit, so a message that's too large was the member's word
        Err(ClientError::Rpc(error))
            if is_streamed || matches!(error, RpcError::MessageTooLarge { .. }) =>
        {
            Err(error.with_code())
        }
        Ok(_) | Err(_) => text_of(outcome),
    }
}

/// Returns the answer, or the error in clientv3's words.
pub(super) fn text_of(outcome: &Outcome) -> Result<&crate::etcd::server::Response, String> {
    use super::client::ClientError::Rpc;
    outcome.as_ref().map_err(|error| match error {
        // errors that `rpctypes` doesn't know keep gRPC's wording
        Rpc(
            unknown @ (RpcError::ProposalDropped
            | RpcError::TimeoutLeaderTransfer
            | RpcError::NoPasswordUser
            | RpcError::NoRangeStream
            | RpcError::StreamCannotSort
            | RpcError::StreamCannotFilter
            | RpcError::MessageOverLimit { .. }
            | RpcError::Unconverted { .. }),
        ) => unknown.with_code(),
        // clientv3 also checks the size before it sends
        Rpc(RpcError::MessageTooLarge { bytes }) => format!(
            "rpc error: code = ResourceExhausted desc = trying to send message larger than max \
             ({bytes} vs. {MAX_MESSAGE_BYTES})"
        ),
        Rpc(_)
        | ClientError::DeadlineExceeded
        | ClientError::Canceled
        | ClientError::ConnectionLost
        | ClientError::Silent => error.to_string(),
    })
}
