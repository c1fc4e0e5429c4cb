//! Users, roles and their permissions, after `server/auth`.
//!
//! A user has roles, and a role may read or write ranges of keys. All of that is in the database, and changes through the log like
//! keys do. So [`AuthStore`] is only a view of the database. A client shows its password once and gets a [`Token`], which members
//! keep in memory.
//!
//! A write is checked when it's applied, by every member. Its entry has the user's name and the revision of the auth store at which
//! the token was looked up. If users or roles have changed since then, the write is refused, and the client sends it again.
//!
//! Left out: JWT tokens, and user names from certificates.

mod change;
mod permission;
mod service;
mod token;

pub use permission::Access;
pub(crate) use permission::Who;
pub use token::Token;
pub(super) use {service::EarlyTokens, token::Tokens};

use super::{Role, User};
use crate::{
    base::encoding::message::{Message, decode},
    etcd::backend::{Backend, Bucket},
};

/// Who sends a request. Both fields are empty if the request has no token.
#[derive(Clone, Default, PartialEq, Eq, Hash, Debug)]
pub struct AuthInfo {
    pub username: String,
    /// The revision of the auth store when the token was looked up.
    pub revision: u64,
}

/// The users and roles in a database.
#[derive(Clone, Copy)]
pub struct AuthStore<'a>(pub &'a Backend);

impl AuthStore<'_> {
    /// Returns true if authentication is on.
    pub fn is_enabled(self) -> bool {
        self.0.get(Bucket::Auth, ENABLED.as_bytes()).is_some_and(|flag| **flag == [1])
    }

    /// Returns the revision of the auth store. Every change of a user or a role raises it.
    pub(crate) fn revision(self) -> u64 {
        let row = self.0.get(Bucket::Auth, REVISION.as_bytes());
        row.and_then(|row| row[..].try_into().ok()).map_or(1, u64::from_be_bytes)
    }

    /// Returns the user with this name.
    pub fn user(self, name: &str) -> Option<User> {
        decode(self.0.get(Bucket::AuthUsers, name.as_bytes())?).ok()
    }

    /// Returns the role with this name.
    pub(crate) fn role(self, name: &str) -> Option<Role> {
        decode(self.0.get(Bucket::AuthRoles, name.as_bytes())?).ok()
    }

    /// Returns all users, by name.
    pub fn users(self) -> Vec<User> {
        self.all(Bucket::AuthUsers)
    }

    /// Returns all roles, by name.
    pub(crate) fn roles(self) -> Vec<Role> {
        self.all(Bucket::AuthRoles)
    }

    fn all<M: Message + Default>(self, bucket: Bucket) -> Vec<M> {
        self.0.rows(bucket).filter_map(|(_, row)| decode(row).ok()).collect()
    }
}

impl User {
    /// Returns true if the user has this role.
    pub(crate) fn has_role(&self, role: &str) -> bool {
        self.roles.iter().any(|known| known == role)
    }

    fn has_no_password(&self) -> bool {
        self.options.as_ref().is_some_and(|options| options.no_password)
    }
}

/// The name of the user and of the role that may do everything.
pub(crate) const ROOT: &str = "root";
const ENABLED: &str = "authEnabled";
const REVISION: &str = "authRevision";
