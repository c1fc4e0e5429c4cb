//! Delivers the messages of a stream in the order in which they were sent, as TCP does.

use crate::{
    base::{MachineId, collections::small::SmallMap},
    etcd::server::{Input, ReplyTo, Request},
    sim::world::World,
};

/// Puts messages in order. They're numbered from 0.
#[derive(Clone, PartialEq, Hash, Debug)]
pub(crate) struct InOrder<T> {
    /// How many messages were delivered, which is also the number of the next one.
    pub delivered: u64,
    /// Messages that overtook an earlier one, by number.
    early: SmallMap<u64, T>,
}

impl<T> Default for InOrder<T> {
    fn default() -> Self {
        InOrder { delivered: 0, early: SmallMap::new() }
    }
}

impl<T> InOrder<T> {
    /// Takes a message and returns those that can be delivered now: one, none, or several if it filled a gap.
    pub fn arrive(&mut self, number: u64, message: T) -> Vec<T> {
        self.early.insert(number, message);
        let ready: Vec<T> = (self.delivered..).map_while(|next| self.early.remove(&next)).collect();
        self.delivered += ready.len() as u64;
        ready
    }
}

/// A member's end of a client's stream.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub struct Inbox {
    /// The member has ended the stream, so later messages are ignored.
    pub(crate) is_over: bool,
    messages: InOrder<Request>,
}

impl World {
    /// Handles a client's message on a stream. A message that overtook another one waits for it.
    pub(crate) fn stream_message(
        &mut self,
        member: MachineId,
        to: ReplyTo,
        number: u64,
        request: Request,
    ) {
        let inboxes = &mut self.machine_mut(member).inboxes;
        let inbox = inboxes.get_or_default((to.caller, to.request));
        if inbox.is_over {
            return;
        }
        for request in inbox.messages.arrive(number, request) {
            self.input(member, Input::Client(to, request));
        }
    }
}
