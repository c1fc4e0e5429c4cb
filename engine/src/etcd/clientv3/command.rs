//! A running etcdctl command in its client. It sends the next request in the same moment in which the last answer arrives. What a
//! command does and how long it takes are therefore part of the world, and don't depend on who is watching.
//!
//! [`Session`] decides which request is next. A command's ID is the ID of its first request.

use super::{
    Cx, Timer,
    attempt::{self, Attempt, AttemptStage},
    channel::Channel,
    client::{Client, ClientError, OUTCOMES_KEPT, Outcome, Outstanding},
    load::Generator,
    login::Login,
    program::Going,
    stream::FOREVER,
    trace,
};
use crate::{
    base::{MachineId, NOWHERE, RequestId, SmallMap, Time},
    etcd::{
        etcdctl::{Ask, Call, FileTask, Printed, Program, Session, Via, etcdutl::file, settings},
        server::{MAX_MESSAGE_BYTES, Request, Response, RpcError, SnapshotResponse},
        transport::Body,
    },
};

/// A running command.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Running {
    work: Work,
    /// When the timeout of its requests started.
    since: Time,
    /// The command's connections.
    pub(crate) channels: SmallMap<Via, Channel>,
    pub(crate) login: Login,
}

/// What the command does.
#[derive(Clone, PartialEq, Hash, Debug)]
pub(crate) enum Work {
    Etcdctl(Box<Session>),
    Load(Box<Generator>),
    Program(Box<Going>),
}

/// Returns the member's response or its refusal, or `None` if no member has answered.
fn members_answer(outcome: &Outcome) -> Option<Result<&Response, &RpcError>> {
    match outcome {
        Ok(response) => Some(Ok(response)),
        Err(error) => pick!(error, ClientError::Rpc(error) => Err(error)),
    }
}

/// Does the same for a snapshot.
fn downloaded(outcome: &Outcome) -> Option<Result<&SnapshotResponse, &RpcError>> {
    members_answer(outcome)?.map(|it| pick!(it, Response::Snapshot(saved) => saved)).transpose()
}

impl Client {
    /// Starts an etcdctl command. `all` are the endpoints of a command that names none.
    pub(crate) fn begin_command(
        &mut self,
        cx: &mut Cx<'_>,
        call: &Call,
        all: &[MachineId],
    ) -> RequestId {
        if call.task.is_some() {
            return self.begin_program(cx, call, all);
        }
        if let Some(printed) = self.on_file(cx.now, call) {
            return self.end_at_once(cx, printed);
        }
        let mut session = Session::new(call, all).after(settings::notes_before(call, cx.now));
        let mut asks = session.start();
        let too_large =
            |ask: &Ask| call.limits.check_request(&ask.request).filter(|_| call.http.is_none());
        while let Some((at, error)) =
            asks.iter().enumerate().find_map(|(at, ask)| Some((at, too_large(ask)?)))
        {
            let Ask { via, request, endpoints, .. } = asks.remove(at);
            let attempt = Attempt::first(&request, endpoints.first().copied().unwrap_or(NOWHERE));
            session.log(attempt::line(cx.now, &session, via, attempt, &error));
            asks.extend(session.answer(via, Err(error), Time(0)));
        }
        let command = if asks.is_empty() { self.take_number() } else { self.next_request() };
        self.start_command(command, Work::Etcdctl(Box::new(session)), cx.now);
        self.send_next(cx, command, asks);
        // etcdctl waits for a while before it deletes a range
        if let Some(waiting) = self.requests.get_mut(&command).filter(|_| call.pause() > Time(0)) {
            (waiting.is_resting, waiting.attempts) = (true, 0);
            cx.set_timer(cx.now + call.pause(), Timer::Retry { client: self.id, request: command });
        }
        self.log_in(cx, command);
        command
    }

    pub(super) fn start_command(&mut self, command: RequestId, work: Work, since: Time) {
        let mut running =
            Running { work, since, channels: SmallMap::new(), login: Login::Done(None) };
        running.login = Login::new(running.call().and_then(|call| call.credentials.as_ref()));
        self.commands.insert(command, running);
    }

    /// Returns true for a request of curl. The gateway ends its stream after the first answer.
    pub(super) fn is_curl(&self, command: Option<(RequestId, Via)>) -> bool {
        let call = command.and_then(|(command, _)| self.commands.get(&command)?.call());
        call.is_some_and(|call| call.http.is_some())
    }

    /// Returns true if the unary call with this ID on the network has the metadata `hasleader`.
    pub(crate) fn needs_leader(&self, id: RequestId) -> bool {
        let Some(request) = self.of_wire(id) else { return false };
        let call = request.command.and_then(|(command, _)| self.commands.get(&command)?.call());
        call.map_or(request.is_over_tcp() && request.needs_leader(), Call::needs_leader)
    }

    /// The work of a running command.
    pub(crate) fn work(&mut self, command: RequestId) -> Option<&mut Work> {
        self.commands.get_mut(&command).map(|running| &mut running.work)
    }

    /// Runs a command that only needs a file of this client, and returns its output; `None` for all other commands.
    fn on_file(&mut self, now: Time, call: &Call) -> Option<Printed> {
        let task = call.file.as_ref()?;
        let saved = self.files.get(task.path()).cloned();
        match task {
            FileTask::Save(_) | FileTask::Restore(_) => None,
            FileTask::Status { path, notice } => {
                Some(file::describe(call.show, notice, path, saved.as_deref()))
            }
            FileTask::Database(task) => {
                let (printed, written) = task.run(call.show, saved.as_deref(), now);
                self.files.extend(written.map(|bytes| (task.path.clone(), bytes)));
                Some(printed)
            }
        }
    }

    /// Records a command that has sent no request.
    pub(crate) fn end_at_once(&mut self, cx: &mut Cx<'_>, printed: Printed) -> RequestId {
        let command = self.take_number();
        self.end(cx, command, printed);
        command
    }

    /// Passes a request's answer or failure to its command.
    pub(super) fn answer_command(
        &mut self,
        cx: &mut Cx<'_>,
        command: RequestId,
        via: Via,
        request: RequestId,
        took: Time,
    ) -> Option<()> {
        let outcome = self.outcome(request)?.clone();
        let running = self.commands.get_mut(&command)?;
        if running.login == Login::Asking(request) {
            return self.logged_in(cx, command, &outcome);
        }
        let member = self.last_member.unwrap_or(NOWHERE);
        match &mut running.work {
            Work::Etcdctl(session) if let Some(http) = &session.call().http => {
                let release = cx.outside.release(member).unwrap_or(cx.release);
                session.end_with(http.print(session.call(), release, members_answer(&outcome)));
                self.send_next(cx, command, Vec::new())
            }
            Work::Etcdctl(session) => {
                if let (Some(FileTask::Save(path)), Some(saved)) =
                    (&session.call().file, downloaded(&outcome))
                {
                    self.files.extend(saved.ok().map(|saved| (path.clone(), saved.blob.clone())));
                    let (release, endpoint) = (session.call().show.release, session.target(via));
                    session.log(attempt::download(release, cx.now, path, &endpoint, saved));
                }
                let (mut answer, call) = (text_for(session.call(), &outcome), session.call());
                // a snapshot comes in small parts
                let response = outcome.as_ref().ok().filter(|_| call.file.is_none());
                if let Some(error) = response.and_then(|it| call.limits.check_response(it)) {
                    let attempt = Attempt::first(&call.request, member);
                    session.log(attempt::line(cx.now, session, via, attempt, &error));
                    answer = Err(error);
                }
                let asks = session.answer(via, answer, took);
                self.send_next(cx, command, asks)
            }
            Work::Load(load) => {
                let result = load.answer(text_of(&outcome).map(|_| ()), took)?.clone();
                self.end_load(cx, command, result);
                Some(())
            }
            Work::Program(_) => self.answer_program(cx, command, request, text_of(&outcome)),
        }
    }

    /// Writes a failed attempt to the log of the command that sent the request.
    pub(super) fn log_attempt(
        &mut self,
        now: Time,
        request: &Outstanding,
        error: &ClientError,
    ) -> Option<()> {
        let (command, via) = request.command?;
        let running = self.commands.get_mut(&command)?;
        let Work::Etcdctl(session) = &mut running.work else { return None };
        // only gRPC's unary calls are logged this way
        let is_download =
            matches!((error, &request.request), (ClientError::Rpc(_), Request::Snapshot(_)));
        if session.call().http.is_some() || request.request.is_range_stream() || is_download {
            return None;
        }
        let refused = running.channels.get(&via).filter(|channel| channel.is_refused());
        let reach = match request.member {
            _ if request.deadline <= request.since => AttemptStage::OverBeforeItBegan,
            NOWHERE => refused
                .map_or(AttemptStage::Connecting, |it| AttemptStage::Refused(it.handshake_error)),
            _ => AttemptStage::Sent,
        };
        let member = if reach == AttemptStage::Sent { request.member } else { NOWHERE };
        let number = request.attempts.saturating_sub(1);
        let attempt = Attempt { number, method: request.request.method(), member };
        let status = attempt::status(session, via, reach, error);
        session.log(attempt::line(now, session, via, attempt, &status));
        Some(())
    }

    /// Sends the command's next requests, or ends it if it has nothing more to send.
    fn send_next(&mut self, cx: &mut Cx<'_>, command: RequestId, asks: Vec<Ask>) -> Option<()> {
        for ask in asks {
            let running = self.commands.get_mut(&command)?;
            if ask.anew {
                running.since = cx.now;
            }
            let call = running.call()?;
            let deadline = match call.has_timeout() {
                true => running.since + call.pause() + call.timeout.unwrap_or(cx.command_timeout),
                false => FOREVER,
            };
            self.open(cx, command, ask.via, &ask.endpoints);
            self.begin(cx, ask.request, Some((command, ask.via)), deadline);
        }
        let Work::Etcdctl(session) = self.work(command)? else { return None };
        let printed = session.printed()?.clone();
        self.end(cx, command, printed);
        Some(())
    }

    /// Handles Ctrl+C: the etcdctl process ends, and its connections end with it.
    pub(crate) fn cancel(&mut self, cx: &mut Cx<'_>, command: Option<RequestId>) {
        if let Some(request) = command.filter(|id| self.relayed(*id).is_some()) {
            return self.hang_up(cx, request);
        }
        let running =
            command.map_or_else(|| self.commands.keys().copied().collect(), |one| vec![one]);
        let (of_programs, ended): (Vec<RequestId>, Vec<RequestId>) =
            running.into_iter().partition(|command| self.interrupt(cx, *command));
        if command.is_some() && ended.is_empty() {
            return;
        }
        let of_them = |waiting: &&Outstanding| match (command, waiting.command) {
            (None, of) => of.is_none_or(|(of, _)| !of_programs.contains(&of)),
            (Some(one), of) => of.is_some_and(|(of, _)| of == one),
        };
        let requests = self.requests.values().filter(of_them);
        let requests: Vec<_> = requests.map(|it| (it.id, it.member, it.on_wire())).collect();
        for command in &ended {
            let written = self.commands.get(command).and_then(Running::written);
            let written = written.cloned().unwrap_or_default();
            self.keep_output(*command, Printed { code: EXIT_KILLED, ..written });
        }
        for (id, member, on_wire) in requests {
            self.proceed(cx, id, |it| it.finish(id, Err(ClientError::Canceled)));
            if member != NOWHERE {
                cx.send(member, Body::Cancel { id: on_wire });
            }
        }
        for command in ended {
            cx.trace(trace::Client::CommandEnded { client: self.id, command, code: EXIT_KILLED });
        }
    }

    pub(super) fn end(&mut self, cx: &mut Cx<'_>, command: RequestId, printed: Printed) {
        cx.trace(trace::Client::CommandEnded { client: self.id, command, code: printed.code });
        self.keep_output(command, printed);
    }

    fn keep_output(&mut self, command: RequestId, printed: Printed) {
        self.commands.remove(&command);
        if self.printed.len() == OUTCOMES_KEPT {
            self.printed.pop_front();
        }
        self.printed.push_back((command, printed));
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
pub(super) fn text_of(outcome: &Outcome) -> Result<&Response, String> {
    use ClientError::Rpc;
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
