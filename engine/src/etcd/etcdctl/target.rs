//! Names the endpoint that a call is asking, as the client's log does.

use super::{
    dial::{authority, is_secure, refusal},
    parse::value::node,
    print::printed::Stream,
    session::{CallStage, Endpoint, Session, Via},
};
use crate::etcd::server::client_url;

impl Session {
    /// Adds a line to the client's own log.
    pub fn log(&mut self, line: String) {
        self.printed.put(Stream::Log, line);
    }

    /// Returns true if this is `endpoint health`, which has a separate client for each endpoint.
    pub fn is_health(&self) -> bool {
        self.stage == CallStage::Health
    }

    /// Returns the host by which gRPC names a client's target.
    pub fn target(&self, via: Via) -> String {
        let has_own_client = self.call.show.release.dials_each_endpoint()
            || matches!(self.stage, CallStage::Leader(_) | CallStage::Health);
        match via {
            Via::One(at) if has_own_client => {
                self.endpoints.get(at).map(Endpoint::authority).unwrap_or_default()
            }
            Via::One(_) | Via::All => self.first.clone(),
        }
    }

    /// Returns why there is no connection for a request: the error of the endpoint that was tried last.
    pub fn refusal(&self, via: Via) -> String {
        let (last, first) = match via {
            Via::One(at) => (self.endpoints.get(at), self.endpoints.get(at)),
            Via::All => (self.endpoints.last(), self.endpoints.first()),
        };
        let secure = self.call.encrypts || first.is_some_and(|first| is_secure(&first.name));
        last.map(|last| refusal(&last.address(), secure)).unwrap_or_default()
    }
}

impl Endpoint {
    /// Returns the endpoint's name or, if that's a member's name, the address where the member listens.
    fn address(&self) -> String {
        match node(&self.name) {
            Ok(machine) => authority(&client_url(machine)),
            Err(_) => self.name.clone(),
        }
    }

    /// Returns the address without its scheme, such as `127.0.0.1:23791`.
    pub(super) fn authority(&self) -> String {
        authority(&self.address())
    }
}
