//! Long-running commands (`watch`, `lock`, `elect`, `lease keep-alive`). This file carries out what a [`Program`] asks for, and
//! reports the results to it.

use super::{
    client::ClientError,
    command::{EXIT_KILLED, Work},
    stream::FOREVER,
};
use crate::{
    base::{MachineId, NOWHERE, collections::small::SmallMap},
    etcd::{
        etcdctl::{
            Call, ClientEffect, Printed, Program, ProgramEvent, Via, program::Tag, settings,
        },
        server::Response,
    },
    sim::{
        ids::{ClientId, Peer, RequestId},
        moment::Event,
        network::packet::Body,
        queue::{Due, Slot},
        trace,
        world::World,
    },
};

/// A running program.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Going {
    pub program: Program,
    /// The command that was typed.
    pub call: Call,
    /// The program's requests, by the program's own tags.
    requests: SmallMap<Tag, RequestId>,
    /// When the program will be woken. A new time replaces the one before it with the same tag.
    wakes: SmallMap<Tag, Slot>,
    endpoints: Vec<MachineId>,
}

impl World {
    /// Starts a long-running command for a client.
    pub(super) fn begin_program(&mut self, client: ClientId, call: &Call) -> RequestId {
        let endpoints = match call.endpoints.as_slice() {
            [] => self.serving().collect(),
            some => some.to_vec(),
        };
        let task = call.task.as_ref().expect("it is a command that goes on");
        let mut program =
            Program::new(task, call.show).after(settings::notes_before(call, self.now));
        let effects = program.start(self.now);
        let (requests, wakes) = (SmallMap::new(), SmallMap::new());
        let going =
            Going { program, call: call.clone(), requests, wakes, endpoints: endpoints.clone() };
        let now = self.now;
        let state = self.client_or_new(client);
        let command = state.take_number();
        state.start_command(command, Work::Program(Box::new(going)), now);
        self.open((client, command, Via::All), &endpoints);
        self.do_effects(client, command, effects);
        self.log_in(client, command);
        command
    }

    fn going(&mut self, client: ClientId, command: RequestId) -> Option<&mut Going> {
        let Work::Program(going) = self.client_mut(client)?.work(command)? else { return None };
        Some(going)
    }

    /// Passes an event to a program, and carries out what the program wants done.
    fn notify_program(&mut self, client: ClientId, command: RequestId, event: ProgramEvent<'_>) {
        let (rules, now) = (self.rules, self.now);
        let Some(going) = self.going(client, command) else { return };
        let effects = going.program.handle(event, rules, now);
        self.do_effects(client, command, effects);
    }

    fn do_effects(&mut self, client: ClientId, command: RequestId, effects: Vec<ClientEffect>) {
        for effect in effects {
            match effect {
                ClientEffect::Ask(tag, request) => {
                    let over = Some((command, Via::All));
                    let id = self.client_begin(client, request, over, FOREVER);
                    if let Some(going) = self.going(client, command) {
                        going.requests.insert(tag, id);
                    }
                }
                ClientEffect::Say(tag, request) => {
                    let id =
                        self.going(client, command).and_then(|g| g.requests.get(&tag)).copied();
                    id.into_iter().for_each(|id| self.say(client, id, request.clone()));
                }
                ClientEffect::Stop(tag) => {
                    let id = self.going(client, command).and_then(|g| g.requests.remove(&tag));
                    id.into_iter().for_each(|id| self.hang_up(client, id));
                }
                ClientEffect::Wake(tag, after) => {
                    let due = Due::Wake { client, command, tag };
                    let slot = self.queue.push(self.now + after, self.moment, due);
                    let going = self.going(client, command);
                    let before = going.and_then(|going| going.wakes.insert(tag, slot));
                    before.into_iter().for_each(|slot| self.queue.cancel(slot));
                }
            }
        }
        self.end_program(client, command);
    }

    /// Ends one request of a client, and cancels it at its member.
    fn hang_up(&mut self, client: ClientId, id: RequestId) {
        let Some(state) = self.client_mut(client) else { return };
        let Some(over) = state.requests.remove(&id) else { return };
        self.queue.cancel(over.timeout);
        let error = Some(ClientError::Canceled);
        self.tell(trace::Client::RequestEnded { client, request: id, error });
        if over.member != NOWHERE {
            let body = Body::Cancel { id: over.on_wire() };
            self.send(Peer::Client(client), Peer::Member(over.member), body);
        }
    }

    /// Ends a program that is over, together with its connections.
    fn end_program(&mut self, client: ClientId, command: RequestId) {
        let Some(going) = self.going(client, command) else { return };
        if !going.program.is_over() {
            return;
        }
        let printed = going.program.printed().clone();
        self.bury(client, command, printed);
    }

    pub(super) fn bury(&mut self, client: ClientId, command: RequestId, printed: Printed) {
        let Some(state) = self.client(client) else { return };
        let left: Vec<RequestId> = state.requests_of(command).map(|waiting| waiting.id).collect();
        left.into_iter().for_each(|id| self.hang_up(client, id));
        let code = printed.code;
        if let Some(state) = self.client_mut(client) {
            state.end(command, printed);
        }
        self.tell(trace::Client::CommandEnded { client, command, code });
    }

    /// Passes a request's answer or failure to its program.
    pub(super) fn answer_program(
        &mut self,
        client: ClientId,
        command: RequestId,
        request: RequestId,
        answer: Result<&Response, String>,
    ) {
        let Some(going) = self.going(client, command) else { return };
        let tag = going.requests.iter().find(|(_, id)| **id == request).map(|(tag, _)| *tag);
        let Some(tag) = tag else { return };
        going.requests.remove(&tag);
        self.notify_program(client, command, ProgramEvent::Answer(tag, answer));
    }

    /// Passes new messages of a stream to its program.
    pub(super) fn heard_by_command(
        &mut self,
        client: ClientId,
        request: RequestId,
        responses: &[Response],
    ) {
        let waiting = self.client(client).and_then(|state| state.requests.get(&request));
        let Some((command, _)) = waiting.and_then(|waiting| waiting.command) else { return };
        for response in responses {
            let Some(going) = self.going(client, command) else { return };
            let tag = going.requests.iter().find(|(_, id)| **id == request).map(|(tag, _)| *tag);
            let Some(tag) = tag else { return };
            self.notify_program(client, command, ProgramEvent::Streamed(tag, response));
        }
    }

    /// Wakes a program whose pause is over. Returns `None` if the program has ended.
    pub(crate) fn wake(&mut self, client: ClientId, command: RequestId, tag: Tag) -> Option<Event> {
        self.going(client, command)?.wakes.remove(&tag);
        self.notify_program(client, command, ProgramEvent::Woken(tag));
        Some(Event::Wake { client, command })
    }

    /// Types a line into a program.
    pub(crate) fn type_line(&mut self, client: ClientId, command: RequestId, line: &str) {
        self.notify_program(client, command, ProgramEvent::Typed(line.into()));
    }

    /// Handles Ctrl+C. A program that holds something, such as a lock, releases it first. Returns false if the command isn't a
    /// program.
    pub(super) fn interrupt(&mut self, client: ClientId, command: RequestId) -> bool {
        let Some(going) = self.going(client, command) else { return false };
        if going.program.dies_at_once() {
            let printed = Printed { code: EXIT_KILLED, ..going.program.printed().clone() };
            self.bury(client, command, printed);
        } else {
            self.notify_program(client, command, ProgramEvent::Interrupted);
        }
        true
    }
}
