//! A member's end of a client's stream.

use crate::{base::collections::in_order::InOrder, etcd::server::Request};

/// A member's end of a client's stream.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub(crate) struct Inbox {
    /// The member has ended the stream, so later messages are ignored.
    pub(crate) is_over: bool,
    messages: InOrder<Request>,
}

impl Inbox {
    /// Takes a client's message, and returns those that the process gets now. A message that overtook another one waits for it.
    pub(crate) fn arrive(&mut self, number: u64, request: Request) -> Vec<Request> {
        if self.is_over { Vec::new() } else { self.messages.arrive(number, request) }
    }
}
