//! Requests of real programs. Such a program has its own client library, which dials, retries, logs in and pings. So the simulated
//! client only relays: each request goes to one member, once, and the first answer or failure ends it.

use super::{Client, Cx, Outstanding, stream::FOREVER};
use crate::{
    base::RequestId,
    etcd::server::{Relayed, Request, Tcp, Token},
};

/// Who has made a request.
#[derive(Clone, Copy, PartialEq, Hash, Debug)]
pub(super) enum Origin {
    Simulated,
    /// A real program.
    Real {
        token: Option<Token>,
        tcp: Option<Tcp>,
        needs_leader: bool,
    },
}

impl Outstanding {
    /// Returns true if a real program has sent the request.
    pub(crate) fn is_relayed(&self) -> bool {
        self.origin != Origin::Simulated
    }

    pub(crate) fn is_over_tcp(&self) -> bool {
        matches!(self.origin, Origin::Real { tcp: Some(_), .. })
    }

    pub(crate) fn needs_leader(&self) -> bool {
        matches!(self.origin, Origin::Real { needs_leader: true, .. })
    }

    /// Returns true while a real program doesn't read the request's stream.
    pub fn is_stalled(&self) -> bool {
        matches!(self.origin, Origin::Real { tcp: Some(Tcp::Stalls), .. })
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
            match relayed.tcp {
                None | Some(Tcp::Sends) => self.send_on_stream(cx, stream, request),
                Some(pace @ (Tcp::Stalls | Tcp::Reads)) => self.set_pace(cx, stream, pace),
            };
            return stream;
        }
        self.standing.use_endpoints(vec![relayed.member]);
        let token = relayed.token.as_deref().map(Token::new);
        let origin = Origin::Real { token, tcp: relayed.tcp, needs_leader: relayed.needs_leader };
        let deadline = relayed.timeout.map_or(FOREVER, |timeout| cx.now + timeout);
        self.begin_for(cx, origin, request, None, deadline)
    }

    fn set_pace(&mut self, cx: &mut Cx<'_>, stream: RequestId, pace: Tcp) -> Option<()> {
        let call = self.requests.get_mut(&stream)?;
        if let Origin::Real { tcp, .. } = &mut call.origin {
            *tcp = Some(pace);
        }
        call.update_window(cx);
        Some(())
    }

    /// The request of a real program with this ID, while it has no answer.
    pub fn relayed(&self, id: RequestId) -> Option<&Outstanding> {
        self.requests.get(&id).filter(|request| request.is_relayed())
    }
}
