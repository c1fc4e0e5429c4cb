//! Requests of real programs. Such a program has its own client library, which dials, retries, logs in and pings. So the simulated
//! client only relays: each request goes to one member, once, and the first answer or failure ends it.

use super::{Client, Cx, Outstanding, stream::FOREVER};
use crate::{
    base::RequestId,
    etcd::server::{Relayed, Request, Token},
};
use std::hash::{Hash, Hasher};

/// Who has made a request.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Origin {
    Simulated,
    /// A real program, with this token.
    Real(Option<Token>),
}

/// Links hold digests of simulated requests, so these add nothing.
impl Hash for Origin {
    fn hash<H: Hasher>(&self, state: &mut H) {
        if let Origin::Real(token) = self {
            token.hash(state);
        }
    }
}

impl Outstanding {
    /// Returns true if a real program has sent the request.
    pub fn is_relayed(&self) -> bool {
        self.origin != Origin::Simulated
    }
}

impl Client {
    /// Sends the message of a real program, and returns the ID of its request.
    pub(crate) fn relay(
        &mut self,
        cx: &mut Cx<'_>,
        request: Request,
        relayed: &Relayed,
    ) -> RequestId {
        if let Some(stream) = relayed.stream {
            self.send_on_stream(cx, stream, request);
            return stream;
        }
        self.standing.use_endpoints(vec![relayed.member]);
        let origin = Origin::Real(relayed.token.as_deref().map(Token::new));
        let deadline = relayed.timeout.map_or(FOREVER, |timeout| cx.now + timeout);
        self.begin_for(cx, origin, request, None, deadline)
    }

    /// The request of a real program with this ID, while it has no answer.
    pub fn relayed(&self, id: RequestId) -> Option<&Outstanding> {
        self.requests.get(&id).filter(|request| request.is_relayed())
    }
}
