//! The decisions of a client.

use super::{ClientError, load::LoadResult};
use crate::base::{ClientId, MachineId, RequestId, Time, decisions};

decisions! {
    /// A client and its requests.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Client {
        /// A client has a new request, of its own or for an etcdctl command. The command's ID is that of its first request.
        RequestBegun { client: ClientId, request: RequestId, command: Option<RequestId> } = match command {
            None => text!("client {} has request {}", client, request),
            Some(command) => text!("client {} has request {}, for its command {}", client, request, command),
        },
        /// A client sends its request to this member, for the first time or as its next endpoint.
        RequestSent { client: ClientId, request: RequestId, member: MachineId } =
            text!("request {} of client {} is sent to {}", request, client, member),
        /// A client's request is over: it has an answer or an error, or no answer will come.
        RequestEnded { client: ClientId, request: RequestId, error: Option<ClientError> } = match error {
            None => text!("request {} of client {} is answered", request, client),
            Some(error) => text!("request {} of client {} has failed: {}", request, client, error.to_string()),
        },
        /// A command of etcdctl has ended, with this exit code.
        CommandEnded { client: ClientId, command: RequestId, code: u8 } =
            text!("command {} of client {} has ended with exit code {}", command, client, code),
        /// All requests of a load are over.
        LoadEnded { client: ClientId, result: Box<LoadResult> } = text!("the load of client {}: {}", client, **result),
        /// A client's connection to an endpoint is open, for this command.
        Connected { client: ClientId, command: RequestId, member: MachineId } =
            text!("client {} is connected to {} for its command {}", client, member, command),
        /// An endpoint refused a client's connection. The client will try again.
        ConnectionRefused { client: ClientId, command: RequestId, member: MachineId, after: Time } =
            text!("{} refuses the connection of client {} for its command {}; the next attempt is in {}",
                member, client, command, after),
        /// A client's connection is broken, and the client connects again.
        Disconnected { client: ClientId, command: RequestId, member: MachineId } =
            text!("client {} has lost its connection to {} for its command {}", client, member, command),
        /// A client will send its request again.
        RetryPlanned { client: ClientId, request: RequestId, after: Time } =
            text!("request {} of client {} is sent again after {}", request, client, after),
    }
}
