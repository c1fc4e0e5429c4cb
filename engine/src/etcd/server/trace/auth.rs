//! Traces of users, roles and tokens, after `server/auth/store.go`.

use crate::{
    base::{Index, decisions},
    etcd::server::{Request, RpcError},
};

decisions! {
    /// A decision about users, roles or tokens.
    #[derive(Clone, PartialEq, Debug)]
    pub enum Auth {
        /// A user or a role changed, or authentication was turned on or off.
        AuthChanged { request: Box<Request>, revision: u64 } =
            text!("applied `{}`: the auth store is at revision {}", request.command(), revision),
        /// A member applied the entry that creates a token.
        TokenAssigned { user: String } = text!("user {} has a new token", user),
        /// A request waits because its token comes from an entry that this member hasn't applied yet.
        TokenWaits { index: Index, applied: Index } =
            text!("the request waits for its token, which comes from entry {}: this member has applied {}", index, applied),
        /// The member doesn't know the token. It has expired, or the member has restarted.
        TokenUnknown = "invalid auth token",
        /// The user doesn't exist, or the password is wrong.
        LoginRefused { user: String, error: RpcError } = format!("invalid authentication was requested for {user}"),
    }
}
