//! Long-running commands (`watch`, `lock`, `elect`, `lease keep-alive`). This file carries out what a [`Program`] asks for, and
//! reports the results to it.

use super::{
    Client, ClientError, Cx, Slot, Timer,
    command::{EXIT_KILLED, Work},
    stream::FOREVER,
    trace,
};
use crate::{
    base::{MachineId, NOWHERE, RequestId},
    etcd::{
        etcdctl::{
            Call, ClientEffect, Printed, Program, ProgramEvent, Via, program::Tag, settings,
        },
        server::Response,
        transport::Body,
    },
};
use std::collections::BTreeMap;

/// A running program.
#[derive(Clone, PartialEq, Hash, Debug)]
pub(crate) struct Going {
    pub program: Program,
    /// The command that was typed.
    pub call: Call,
    /// The program's requests, by the program's own tags.
    requests: BTreeMap<Tag, RequestId>,
    /// When the program will be woken. A new time replaces the one before it with the same tag.
    pub(super) wakes: BTreeMap<Tag, Slot>,
    endpoints: Vec<MachineId>,
}

impl Going {
    pub(super) fn tag_of(&self, request: RequestId) -> Option<Tag> {
        self.requests.iter().find(|(_, id)| **id == request).map(|(tag, _)| *tag)
    }
}

impl Client {
    /// Starts a long-running command.
    pub(super) fn begin_program(
        &mut self,
        cx: &mut Cx<'_>,
        call: &Call,
        all: &[MachineId],
    ) -> RequestId {
        let endpoints = if call.endpoints.is_empty() { all } else { &call.endpoints };
        let task = call.task.as_ref().expect("it is a command that goes on");
        let mut program = Program::new(task, call.show).after(settings::notes_before(call, cx.now));
        let effects = program.start(cx.now);
        let (requests, wakes) = (BTreeMap::new(), BTreeMap::new());
        let going =
            Going { program, call: call.clone(), requests, wakes, endpoints: endpoints.to_vec() };
        let command = self.take_number();
        self.start_command(command, Work::Program(Box::new(going)), cx.now);
        self.open(cx, command, Via::All, endpoints);
        self.carry_out(cx, command, effects);
        self.log_in(cx, command);
        command
    }

    pub(super) fn going(&mut self, command: RequestId) -> Option<&mut Going> {
        pick!(self.work(command)?, Work::Program(going) => &mut **going)
    }

    /// Passes an event to a program, and carries out what the program wants done.
    pub(crate) fn notify_program(
        &mut self,
        cx: &mut Cx<'_>,
        command: RequestId,
        event: ProgramEvent<'_>,
    ) -> Option<()> {
        let effects = self.going(command)?.program.handle(event, cx.rules, cx.now);
        self.carry_out(cx, command, effects)
    }

    /// Carries out a program's effects, and ends it if it's over.
    fn carry_out(
        &mut self,
        cx: &mut Cx<'_>,
        command: RequestId,
        effects: Vec<ClientEffect>,
    ) -> Option<()> {
        for effect in effects {
            match effect {
                ClientEffect::Ask(tag, request) => {
                    let id = self.begin(cx, request, Some((command, Via::All)), FOREVER);
                    self.going(command)?.requests.insert(tag, id);
                }
                ClientEffect::Say(tag, request) => {
                    let id = self.going(command)?.requests.get(&tag).copied();
                    id.and_then(|id| self.send_on_stream(cx, id, request));
                }
                ClientEffect::Stop(tag) => {
                    let id = self.going(command)?.requests.remove(&tag);
                    id.into_iter().for_each(|id| self.hang_up(cx, id));
                }
                ClientEffect::Wake(tag, after) => {
                    let before = self.going(command)?.wakes.remove(&tag);
                    before.into_iter().for_each(|slot| cx.stop_timer(slot));
                    cx.set_timer(cx.now + after, Timer::Wake { client: self.id, command, tag });
                }
            }
        }
        let program = &self.going(command)?.program;
        if program.is_over() {
            let printed = program.printed().clone();
            self.exit(cx, command, printed);
        }
        Some(())
    }

    /// Ends one request, and cancels it at its member.
    pub(super) fn hang_up(&mut self, cx: &mut Cx<'_>, request: RequestId) {
        let Some(over) = self.requests.remove(&request) else { return };
        cx.stop_timer(over.timeout);
        let error = Some(ClientError::Canceled);
        cx.trace(trace::Client::RequestEnded { client: self.id, request, error });
        if over.member != NOWHERE {
            cx.send(over.member, Body::Cancel { id: over.on_wire() });
        }
    }

    /// Ends a command together with its requests.
    pub(super) fn exit(&mut self, cx: &mut Cx<'_>, command: RequestId, printed: Printed) {
        let left: Vec<RequestId> = self.requests_of(command).map(|waiting| waiting.id).collect();
        left.into_iter().for_each(|id| self.hang_up(cx, id));
        self.end(cx, command, printed);
    }

    /// Passes a request's answer or failure to its program.
    pub(super) fn answer_program(
        &mut self,
        cx: &mut Cx<'_>,
        command: RequestId,
        request: RequestId,
        answer: Result<&Response, String>,
    ) -> Option<()> {
        let going = self.going(command)?;
        let tag = going.tag_of(request)?;
        going.requests.remove(&tag);
        self.notify_program(cx, command, ProgramEvent::Answer(tag, answer))
    }

    /// Handles Ctrl+C. A program that holds something, such as a lock, releases it first. Returns false if the command isn't a
    /// program.
    pub(super) fn interrupt(&mut self, cx: &mut Cx<'_>, command: RequestId) -> bool {
        let Some(going) = self.going(command) else { return false };
        if going.program.dies_at_once() {
            let printed = Printed { code: EXIT_KILLED, ..going.program.printed().clone() };
            self.exit(cx, command, printed);
        } else {
            self.notify_program(cx, command, ProgramEvent::Interrupted);
        }
        true
    }
}
