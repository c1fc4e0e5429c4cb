//! The requests about users and roles, with their responses: the service `Auth`, and `authpb/auth.proto`. All of them go through
//! the log, even those that only read.

use super::ResponseHeader;
use crate::base::{Bytes, encoding::message::messages};

messages! {
    /// The right to read or write a range of keys.
    pub struct Permission {
        1 "permType" perm_type: i32 = ["READ" "WRITE" "READWRITE"],
        2 key: Bytes,
        /// Empty for one key, and a zero byte for all keys from `key` on.
        3 range_end: Bytes,
    }

    /// How a user logs in.
    pub struct UserAddOptions {
        /// The user can only log in with a certificate.
        1 no_password: bool,
    }

    /// A row of the bucket `authUsers`.
    pub struct User {
        1 name: Bytes,
        /// The password's bcrypt hash.
        2 password: Bytes,
        /// In alphabetical order.
        3 roles: Vec<String>,
        4 options: Option<UserAddOptions>,
    }

    /// A row of the bucket `authRoles`.
    pub struct Role {
        1 name: Bytes,
        2 "keyPermission" key_permission: Vec<Permission>,
    }

    /// Turns authentication on. The user `root` must have the role `root`.
    pub struct AuthEnableRequest {}

    /// Authentication is on.
    pub struct AuthEnableResponse {
        1 header: ResponseHeader,
    }

    /// Turns authentication off. All tokens end.
    pub struct AuthDisableRequest {}

    /// Authentication is off.
    pub struct AuthDisableResponse {
        1 header: ResponseHeader,
    }

    /// Asks for a token. The entry in the log has no password (`InternalAuthenticateRequest`).
    pub struct AuthenticateRequest {
        1 name: String,
        2 password: String,
        /// The random part of the token. Only the entry in the log has it.
        3 simple_token: String,
    }

    /// The token that the client sends with its next requests.
    pub struct AuthenticateResponse {
        1 header: ResponseHeader,
        2 token: String,
    }

    /// Asks whether authentication is on.
    pub struct AuthStatusRequest {}

    /// Whether authentication is on.
    pub struct AuthStatusResponse {
        1 header: ResponseHeader,
        2 enabled: bool,
        3 "authRevision" auth_revision: u64,
    }

    /// Adds a user. The member replaces the password with its hash before it proposes the request.
    pub struct AuthUserAddRequest {
        1 name: String,
        2 password: String,
        3 options: Option<UserAddOptions>,
        4 "hashedPassword" hashed_password: String,
    }

    /// The user was added.
    pub struct AuthUserAddResponse {
        1 header: ResponseHeader,
    }

    /// Deletes a user.
    pub struct AuthUserDeleteRequest {
        1 name: String,
    }

    /// The user was deleted.
    pub struct AuthUserDeleteResponse {
        1 header: ResponseHeader,
    }

    /// Asks for the roles of a user.
    pub struct AuthUserGetRequest {
        1 name: String,
    }

    /// The roles of a user.
    pub struct AuthUserGetResponse {
        1 header: ResponseHeader,
        2 roles: Vec<String>,
    }

    /// Changes the password of a user, whose tokens end.
    pub struct AuthUserChangePasswordRequest {
        1 name: String,
        2 password: String,
        3 "hashedPassword" hashed_password: String,
    }

    /// The password was changed.
    pub struct AuthUserChangePasswordResponse {
        1 header: ResponseHeader,
    }

    /// Gives a user a role.
    pub struct AuthUserGrantRoleRequest {
        1 user: String,
        2 role: String,
    }

    /// The user has the role.
    pub struct AuthUserGrantRoleResponse {
        1 header: ResponseHeader,
    }

    /// Takes a role from a user.
    pub struct AuthUserRevokeRoleRequest {
        1 name: String,
        2 role: String,
    }

    /// The user no longer has the role.
    pub struct AuthUserRevokeRoleResponse {
        1 header: ResponseHeader,
    }

    /// Lists all users.
    pub struct AuthUserListRequest {}

    /// The names of all users.
    pub struct AuthUserListResponse {
        1 header: ResponseHeader,
        2 users: Vec<String>,
    }

    /// Lists all roles.
    pub struct AuthRoleListRequest {}

    /// The names of all roles.
    pub struct AuthRoleListResponse {
        1 header: ResponseHeader,
        2 roles: Vec<String>,
    }

    /// Adds a role without permissions.
    pub struct AuthRoleAddRequest {
        1 name: String,
    }

    /// The role was added.
    pub struct AuthRoleAddResponse {
        1 header: ResponseHeader,
    }

    /// Deletes a role, and takes it from all users.
    pub struct AuthRoleDeleteRequest {
        1 role: String,
    }

    /// The role was deleted.
    pub struct AuthRoleDeleteResponse {
        1 header: ResponseHeader,
    }

    /// Asks for the permissions of a role.
    pub struct AuthRoleGetRequest {
        1 role: String,
    }

    /// The permissions of a role, by their first key.
    pub struct AuthRoleGetResponse {
        1 header: ResponseHeader,
        2 perm: Vec<Permission>,
    }

    /// Lets a role read or write a range of keys.
    pub struct AuthRoleGrantPermissionRequest {
        1 name: String,
        2 perm: Option<Permission>,
    }

    /// The role has the permission.
    pub struct AuthRoleGrantPermissionResponse {
        1 header: ResponseHeader,
    }

    /// Takes the permission for exactly this range from a role.
    pub struct AuthRoleRevokePermissionRequest {
        1 role: String,
        2 key: Bytes,
        3 range_end: Bytes,
    }

    /// The role no longer has the permission.
    pub struct AuthRoleRevokePermissionResponse {
        1 header: ResponseHeader,
    }
}
