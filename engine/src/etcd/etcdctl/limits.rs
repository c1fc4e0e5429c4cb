//! `--max-request-bytes` and `--max-recv-bytes`: the sizes of messages that the client accepts (`client/v3/client.go`, `newClient`).

use super::{ArgError, Words, exit::EXIT_BAD_CONNECTION};
use crate::{
    base::encoding::message::{self, Message},
    etcd::server::{Request, Response},
};

/// The most bytes of a request and of a response; 0 leaves it to the default.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub struct Limits {
    send: i64,
    receive: i64,
}

impl Limits {
    pub(super) fn parse(words: &Words) -> Result<Limits, ArgError> {
        let [send, receive] =
            ["max-request-bytes", "max-recv-bytes"].map(|flag| words.int(flag).unwrap_or(0));
        if receive > 0 && send > receive {
            let message = format!(
                "gRPC message recv limit ({receive} bytes) must be greater than send limit ({send} bytes)"
            );
            return Err(ArgError::new(words.len, EXIT_BAD_CONNECTION, message));
        }
        Ok(Limits { send, receive })
    }

    /// Returns gRPC's error if a request is too large.
    pub(crate) fn check_request(self, request: &Request) -> Option<String> {
        too_large("trying to send", request.message(), if self.send > 0 { self.send } else { SEND })
    }

    /// Returns gRPC's error if a response is too large.
    pub(crate) fn check_response(self, response: &Response) -> Option<String> {
        too_large("grpc: received", response.message(), self.receive)
    }
}

/// `defaultMaxCallSendMsgSize`
const SEND: i64 = 2 << 20;

fn too_large(action: &str, message: &dyn Message, limit: i64) -> Option<String> {
    let size = (limit > 0).then(|| message::size(message) as i64).filter(|size| *size > limit)?;
    Some(format!(
        "rpc error: code = ResourceExhausted desc = {action} message larger than max ({size} vs. {limit})"
    ))
}
