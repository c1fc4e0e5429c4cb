//! Runs the clients of a world: passes packets, timers and commands to them, and carries out their effects.

pub(super) mod sockets;
pub(super) mod streams;

use super::{ClientId, Due, Event, Load, Machine, Network, Peer, RequestId, Trace, World};
use crate::{
    base::{MachineId, NOWHERE, Release, Time},
    etcd::{
        clientv3::{Client, Cx, Effect, Outside, Timer},
        etcdctl::{Call, FileTask},
        server::{Request, Token},
    },
};
use std::rc::Rc;

impl World {
    /// The release of etcdctl and etcdutl that all clients have: the chosen one, or else the newest one of the members.
    pub fn etcdctl_release(&self) -> &'static Release {
        let newest = || self.serving_machines().map(Machine::release).max();
        self.etcdctl.or_else(newest).unwrap_or(self.scenario.release)
    }

    /// Gives a token to a program that is always connected. It also keeps the token of its own logins.
    pub fn give_token(&mut self, client: ClientId, token: Option<Token>) {
        self.client_or_new(client).token = token;
    }

    pub(super) fn client_or_new(&mut self, client: ClientId) -> &mut Client {
        Rc::make_mut(self.clients.entry(client).or_insert_with(|| Rc::new(Client::new(client))))
    }

    /// Lets a client take a step, and carries out its effects.
    pub(super) fn with_client<T>(
        &mut self,
        id: ClientId,
        step: impl FnOnce(&mut Client, &mut Cx<'_>) -> T,
    ) -> T {
        let client =
            Rc::make_mut(self.clients.entry(id).or_insert_with(|| Rc::new(Client::new(id))));
        let mut cx = Cx {
            now: self.now,
            seed: self.scenario.seed,
            rules: self.rules,
            command_timeout: self.scenario.timings.command_timeout,
            window_bytes: self.scenario.watch_limits.window_bytes,
            release: self.scenario.release,
            outside: &Members { machines: &self.machines, network: &self.network },
            out: &mut self.client_out,
        };
        let result = step(client, &mut cx);
        self.carry_out_for_client(id);
        result
    }

    fn carry_out_for_client(&mut self, client: ClientId) {
        for what in self.client_out.traces.list.drain(..) {
            self.traces.push(|| Trace { member: NOWHERE, what: what.into() });
        }
        let mut effects = std::mem::take(&mut self.client_out.effects);
        for effect in effects.drain(..) {
            match effect {
                Effect::Send(member, body) => {
                    self.send(Peer::Client(client), Peer::Member(member), body)
                }
                Effect::Timer(at, timer) => {
                    let slot = self.queue.push(at, self.moment, timer.into());
                    if let Some(unwanted) = self.client_or_new(client).timer_is_set(timer, slot) {
                        self.queue.cancel(unwanted);
                    }
                }
                Effect::StopTimer(slot) => self.queue.cancel(slot),
            }
        }
        self.client_out.effects = effects;
    }

    /// Sends a request that belongs to no command.
    pub(super) fn submit_request(
        &mut self,
        client: ClientId,
        request: Request,
        endpoints: Vec<MachineId>,
        timeout: Option<Time>,
    ) -> RequestId {
        let endpoints = if endpoints.is_empty() { self.serving().collect() } else { endpoints };
        self.with_client(client, |it, cx| it.submit(cx, request, endpoints, timeout))
    }

    /// Starts a load, which sends to all members.
    pub(super) fn begin_load(&mut self, client: ClientId, load: Load) -> RequestId {
        let all: Vec<MachineId> = self.serving().collect();
        self.with_client(client, |it, cx| it.begin_load(cx, load, &all))
    }

    /// Starts an etcdctl command. `snapshot restore` writes to a member's disk, so the world does it for the client.
    pub(super) fn begin_command(&mut self, client: ClientId, call: &Call) -> RequestId {
        let printed = match call.for_release(self.etcdctl_release()) {
            Err(printed) => printed,
            Ok(Call { file: Some(FileTask::Restore(task)), .. }) => {
                let saved = self.client_or_new(client).files.get(task.path.as_str()).cloned();
                self.restore(client, &task, saved.as_deref())
            }
            Ok(call) => {
                let all: Vec<MachineId> = self.serving().collect();
                return self.with_client(client, |it, cx| it.begin_command(cx, &call, &all));
            }
        };
        self.with_client(client, |it, cx| it.end_at_once(cx, printed))
    }

    /// Handles a client's timer. A paused client keeps it until it's resumed.
    pub(super) fn fire_client_timer(&mut self, client: ClientId, timer: Timer) -> Option<Event> {
        if let Some(owed) = &mut self.client_or_new(client).owed {
            owed.push(timer);
            return None;
        }
        let request = self.with_client(client, |it, cx| it.fire(cx, timer))?;
        Some(match timer {
            Timer::Silence { .. } | Timer::Timeout { .. } => Event::Timeout { client, request },
            Timer::Retry { .. } => Event::Retry { client, request },
            Timer::Dial { member, .. } | Timer::Ping { member, .. } => {
                Event::Dial { client, member }
            }
            Timer::Load { .. } => Event::Load { client, request },
            Timer::Wake { command, .. } => Event::Wake { client, command },
        })
    }
}

/// The members, as far as a client can find out about them without a packet.
pub(super) struct Members<'a> {
    pub machines: &'a [Machine],
    pub network: &'a Network,
}

impl Members<'_> {
    fn machine(&self, id: MachineId) -> Option<&Machine> {
        self.machines.iter().find(|machine| machine.id == id)
    }
}

impl Outside for Members<'_> {
    fn release(&self, member: MachineId) -> Option<&'static Release> {
        self.machine(member).map(Machine::release)
    }

    /// A running process answers pings by itself, however long it takes to handle a request.
    fn answers_pings(&self, client: ClientId, member: MachineId) -> bool {
        let (client, peer) = (Peer::Client(client), Peer::Member(member));
        let passes = |from, to| !self.network.is_cut(from, to) && !self.network.is_held(from, to);
        let runs = self.machine(member).is_some_and(|it| it.is_up() && !it.is_paused());
        runs && passes(client, peer) && passes(peer, client)
    }
}

/// Declares that a client's timer and the due event of the same name are the same.
macro_rules! timers {
    ($($name:ident { $($field:ident),* }),*) => {
        impl From<Timer> for Due {
            fn from(timer: Timer) -> Due {
                match timer { $( Timer::$name { $($field),* } => Due::$name { $($field),* } ),* }
            }
        }

        impl Due {
            /// Returns the timer, if this is one of a client.
            pub(super) fn of_client(&self) -> Option<Timer> {
                $( if let Due::$name { $($field),* } = *self { return Some(Timer::$name { $($field),* }); } )*
                None
            }
        }
    };
}

timers!(
    Silence { client, request, member },
    Timeout { client, request },
    Retry { client, request },
    Dial { id, member },
    Ping { id, member },
    Load { client, number },
    Wake { client, command, tag }
);
