//! `watch`, after `etcdctl/ctlv3/command/watch_command.go`.

use super::{
    ClientEffect, Out, ProgramEvent, Tag,
    exec::{self, Started},
    step,
};
use crate::{
    base::quote::{go, lossy},
    etcd::{
        etcdctl::{
            Stream, Task, Words, commands,
            exit::{EXIT_BAD_ARGS, EXIT_ERROR, EXIT_INTERRUPTED, EXIT_INVALID_INPUT},
            parse::{task::watch as read, txn},
            print::{store, unsupported},
        },
        mvcc::Event,
        server::{
            Request, Response, RpcError, WatchCreateRequest, WatchRequest, WatchResponse, WatchSay,
        },
    },
};
use std::collections::VecDeque;

#[derive(Clone, PartialEq, Hash, Debug)]
pub(super) struct WatchCommand {
    create: WatchCreateRequest,
    interactive: bool,
    /// How many watches the stream has; `None` before the stream is open.
    watches: Option<u64>,
    /// The command to run for each event; empty if there is none.
    command: Vec<Vec<u8>>,
    /// True while the command is running. New responses wait until it has ended.
    runs: bool,
    events: VecDeque<(i64, Event)>,
    update: VecDeque<WatchResponse>,
}

impl WatchCommand {
    pub(crate) fn new(
        create: WatchCreateRequest,
        interactive: bool,
        command: Vec<Vec<u8>>,
    ) -> WatchCommand {
        let (events, update) = (VecDeque::new(), VecDeque::new());
        WatchCommand { create, interactive, watches: None, command, runs: false, events, update }
    }

    pub(crate) fn start(&mut self) -> Vec<ClientEffect> {
        match self.interactive {
            true => Vec::new(),
            false => self.send(WatchSay::Create(self.create.clone())),
        }
    }

    /// Sends a message. The first message opens the stream.
    fn send(&mut self, message: WatchSay) -> Vec<ClientEffect> {
        let is_watch = matches!(message, WatchSay::Create(_));
        let request = Request::Watch(WatchRequest { says: vec![message], require_leader: true });
        let before = self.watches;
        self.watches = Some(before.unwrap_or(0) + u64::from(is_watch));
        vec![match before {
            None => ClientEffect::Ask(Tag::Watch, request),
            Some(_) => ClientEffect::Say(Tag::Watch, request),
        }]
    }

    pub(crate) fn handle(
        &mut self,
        event: ProgramEvent<'_>,
        out: &mut Out<'_>,
    ) -> Vec<ClientEffect> {
        match event {
            ProgramEvent::Streamed(_, Response::Watch(update)) if self.command.is_empty() => {
                self.print_events(update, out);
                Vec::new()
            }
            ProgramEvent::Streamed(_, Response::Watch(update)) => {
                self.update.push_back(update.clone());
                self.run_commands(out)
            }
            ProgramEvent::Answer(Tag::Step, answer) => {
                self.runs = false;
                match exec::answered(&self.command, answer, out) {
                    0 => self.run_commands(out),
                    code => self.failed(&format!("exit status {code}"), out),
                }
            }
            ProgramEvent::Typed(line) => self.typed(&line, out),
            ProgramEvent::Answer(_, Err(error)) => {
                // etcdctl makes up a response for this error, and prints that
                let cancel_reason = error.to_string();
                let update = WatchResponse { canceled: true, cancel_reason, ..Default::default() };
                self.print_events(&update, out);
                Vec::new()
            }
            ProgramEvent::Answer(..)
            | ProgramEvent::Streamed(..)
            | ProgramEvent::Woken(_)
            | ProgramEvent::Interrupted => Vec::new(),
        }
    }

    /// Runs the command for each event, one after the other. Prints the next response when all of them are done.
    fn run_commands(&mut self, out: &mut Out<'_>) -> Vec<ClientEffect> {
        while !self.runs && !*out.is_over {
            let Some((revision, event)) = self.events.pop_front() else {
                let Some(update) = self.update.pop_front() else { break };
                self.print_events(&update, out);
                let revision = update.header.revision;
                self.events.extend(update.events.into_iter().map(|event| (revision, event)));
                continue;
            };
            let variables = [
                ("ETCD_WATCH_REVISION", revision.to_string()),
                ("ETCD_WATCH_EVENT_TYPE", go(event.kind.name().as_bytes())),
                ("ETCD_WATCH_KEY", go(&event.kv.key)),
                ("ETCD_WATCH_VALUE", go(&event.kv.value)),
            ];
            match exec::start(&self.command, &variables, out) {
                Started::Ended(0) => {}
                Started::Ended(code) => return self.failed(&format!("exit status {code}"), out),
                Started::Failed(error) => return self.failed(&error, out),
                Started::Asks(request) => {
                    self.runs = true;
                    return step(request);
                }
            }
        }
        Vec::new()
    }

    /// Ends the watch because its command failed.
    fn failed(&self, why: &str, out: &mut Out<'_>) -> Vec<ClientEffect> {
        let words: Vec<String> =
            self.command.iter().map(|word| go(lossy(word).as_bytes())).collect();
        out.put(Stream::Err, format!("command [{}] error ({why})\n", words.join(" ")));
        out.end(EXIT_ERROR)
    }

    fn print_events(&self, update: &WatchResponse, out: &mut Out<'_>) {
        if update.created && !update.canceled {
            return;
        }
        let is_progress =
            update.events.is_empty() && !update.canceled && update.compact_revision == 0;
        if is_progress {
            // a response for all watches of the stream is printed once for each watch
            let times = if update.watch_id == -1 { self.watches.unwrap_or(0) } else { 1 };
            let line = format!("progress notify: {}\n", update.header.revision);
            (0..times).for_each(|_| out.put(Stream::Out, line.clone()));
        }
        if update.canceled {
            let why = match update.compact_revision {
                0 if update.cancel_reason.is_empty() => RpcError::FutureRev.to_string(),
                0 => update.cancel_reason.clone(),
                _ => RpcError::Compacted.to_string(),
            };
            out.put(Stream::Err, format!("watch was canceled ({why})\n"));
        }
        let Some(text) = store::watch(out.show, update) else {
            return out.show(Err(unsupported(out.show.format)));
        };
        out.put(Stream::Out, text);
        if update.canceled && !self.interactive {
            out.fail(EXIT_INTERRUPTED, "watch is canceled by the server");
        }
    }

    /// Handles a line that was typed into `watch --interactive`.
    fn typed(&mut self, line: &str, out: &mut Out<'_>) -> Vec<ClientEffect> {
        if line == END_OF_INPUT {
            return out.fail(EXIT_INVALID_INPUT, "error reading watch request line: EOF");
        }
        let args = match txn::argify(out.show.release, line, 0) {
            Ok(args) => args,
            Err(error) => return out.fail(error.code, &error.message),
        };
        let complaint = match args.split_first() {
            None => format!("Invalid command: {line} (watch and progress supported)\n"),
            Some((verb, [])) if verb == b"watch" => {
                format!("Invalid command {line} (command type or key is not provided)\n")
            }
            Some((verb, rest)) if verb == b"watch" => {
                let flags = commands::spec("watch")
                    .map(|spec| spec.own_flags(out.show.release))
                    .unwrap_or_default();
                let task = Words::parse(rest, &flags).and_then(|words| read(&words));
                return match task {
                    Ok(Task::Watch { create, .. }) => self.send(WatchSay::Create(create)),
                    Ok(_) => Vec::new(),
                    Err(error) => out.fail(EXIT_BAD_ARGS, &error.message),
                };
            }
            Some((verb, _)) if verb == b"progress" => return self.send(WatchSay::Progress),
            Some(_) => format!("Invalid command {line} (only support watch)\n"),
        };
        out.put(Stream::Err, complaint);
        Vec::new()
    }
}

/// Ctrl+D, with which a terminal signals the end of the input.
const END_OF_INPUT: &str = "\u{4}";
