//! Applies the requests of the service `Auth` to the database, after `server/auth/store.go` of 3.5.16.

use super::{AuthStore, ENABLED, REVISION, ROOT, Tokens};
use crate::base::stable_sort::Order;
use crate::{
    base::{
        Bytes,
        encoding::{base64, message::encode},
        hash::bcrypt,
        quote::lossy,
    },
    etcd::{
        backend::Bucket,
        server::{Request, Response, RpcError, api::messages::*, apply::Applier, trace},
    },
};

/// Builds a response from its fields other than the header.
macro_rules! respond {
    ($applier:ident, $variant:ident($message:ident $(, $field:ident: $value:expr)*)) => {
        Response::$variant($message { header: $applier.header() $(, $field: $value)* })
    };
}

impl Applier<'_> {
    pub(crate) fn auth_store(&self) -> AuthStore<'_> {
        AuthStore(self.store.backend())
    }

    /// Applies a request of the service `Auth`.
    #[expect(
        clippy::wildcard_enum_match_arm,
        reason = "the other services have their own appliers"
    )]
    pub(crate) fn auth(&mut self, request: &Request) -> Result<Response, RpcError> {
        let store = self.auth_store();
        let (enabled, auth_revision) = (store.is_enabled(), store.revision());
        let response = match request {
            Request::AuthEnable(_) => self.enable()?,
            Request::AuthDisable(_) => self.disable(),
            Request::Authenticate(login) => self.authenticate(login)?,
            Request::AuthStatus(_) => {
                respond!(
                    self,
                    AuthStatus(AuthStatusResponse, enabled: enabled, auth_revision: auth_revision)
                )
            }
            Request::AuthUserAdd(add) => self.add_user(add)?,
            Request::AuthUserDelete(delete) => self.delete_user(&delete.name)?,
            Request::AuthUserGet(get) => {
                respond!(self, AuthUserGet(AuthUserGetResponse, roles: self.user(&get.name)?.roles))
            }
            Request::AuthUserChangePassword(change) => self.change_password(change)?,
            Request::AuthUserGrantRole(grant) => self.grant_role(grant)?,
            Request::AuthUserRevokeRole(revoke) => self.revoke_role(revoke)?,
            Request::AuthUserList(_) => {
                let users = store.users().into_iter().map(|user| lossy(&user.name)).collect();
                respond!(self, AuthUserList(AuthUserListResponse, users: users))
            }
            Request::AuthRoleList(_) => {
                let roles = store.roles().into_iter().map(|role| lossy(&role.name)).collect();
                respond!(self, AuthRoleList(AuthRoleListResponse, roles: roles))
            }
            Request::AuthRoleAdd(add) => self.add_role(&add.name)?,
            Request::AuthRoleDelete(delete) => self.delete_role(&delete.role)?,
            Request::AuthRoleGet(get) => {
                let mut perm = self.role(&get.role)?.key_permission;
                if get.role == "root" && self.release.shows_root_permission() {
                    perm = vec![Permission {
                        perm_type: 2,
                        key: Bytes::new(),
                        range_end: [0][..].into(),
                    }];
                }
                respond!(self, AuthRoleGet(AuthRoleGetResponse, perm: perm))
            }
            Request::AuthRoleGrantPermission(grant) => self.grant_permission(grant)?,
            Request::AuthRoleRevokePermission(revoke) => self.revoke_permission(revoke)?,
            _ => return Err(RpcError::NotCapable),
        };
        let revision = self.auth_store().revision();
        if enabled != self.auth_store().is_enabled() || auth_revision != revision {
            self.reasons
                .auth
                .push(|| trace::Auth::AuthChanged { request: Box::new(request.clone()), revision });
        }
        Ok(response)
    }

    fn user(&self, name: &str) -> Result<User, RpcError> {
        self.auth_store().user(name).ok_or(RpcError::UserNotFound)
    }

    fn role(&self, name: &str) -> Result<Role, RpcError> {
        self.auth_store().role(name).ok_or(RpcError::RoleNotFound)
    }

    /// Refuses a change that would lock `root` out.
    fn protect_root(&self, names: &[&str]) -> Result<(), RpcError> {
        let locks_out = self.auth_store().is_enabled() && names.iter().all(|name| *name == ROOT);
        if locks_out { Err(RpcError::InvalidAuthMgmt) } else { Ok(()) }
    }

    /// Raises the revision of the auth store (etcd `commitRevision`).
    fn commit_revision(&mut self) {
        let next = self.auth_store().revision().wrapping_add(1);
        self.store.backend_mut().put(Bucket::Auth, REVISION.into(), next.to_be_bytes().into());
    }

    fn save_user(&mut self, user: &User) {
        self.store.backend_mut().put(Bucket::AuthUsers, user.name.clone(), encode(user).into());
        self.commit_revision();
    }

    fn save_role(&mut self, role: &Role) {
        self.store.backend_mut().put(Bucket::AuthRoles, role.name.clone(), encode(role).into());
        self.commit_revision();
    }

    fn enable(&mut self) -> Result<Response, RpcError> {
        if !self.auth_store().is_enabled() {
            if !self.auth_store().user(ROOT).ok_or(RpcError::RootUserNotExist)?.has_role(ROOT) {
                return Err(RpcError::RootRoleNotExist);
            }
            self.store.backend_mut().put(Bucket::Auth, ENABLED.into(), [1].into());
        }
        Ok(respond!(self, AuthEnable(AuthEnableResponse)))
    }

    fn disable(&mut self) -> Response {
        if self.auth_store().is_enabled() {
            self.store.backend_mut().put(Bucket::Auth, ENABLED.into(), [0].into());
            self.commit_revision();
            *self.tokens = Tokens::default();
        }
        respond!(self, AuthDisable(AuthDisableResponse))
    }

    /// Creates a token. The member that got the request has already checked the password.
    fn authenticate(&mut self, login: &AuthenticateRequest) -> Result<Response, RpcError> {
        if !self.auth_store().is_enabled() {
            return Err(RpcError::AuthNotEnabled);
        }
        let user = self.auth_store().user(&login.name);
        user.filter(|user| !user.has_no_password()).ok_or(RpcError::AuthFailed)?;
        let token = format!("{}.{}", login.simple_token, self.index);
        self.tokens.assign(&token, &login.name, self.clock);
        self.reasons.auth.push(|| trace::Auth::TokenAssigned { user: login.name.clone() });
        Ok(respond!(self, Authenticate(AuthenticateResponse, token: token)))
    }

    fn add_user(&mut self, add: &AuthUserAddRequest) -> Result<Response, RpcError> {
        if add.name.is_empty() {
            return Err(RpcError::UserEmpty);
        }
        if self.user(&add.name).is_ok() {
            return Err(RpcError::UserAlreadyExist);
        }
        let options = Some(add.options.clone().unwrap_or_default());
        let mut user = User { name: add.name.as_str().into(), options, ..User::default() };
        user.password = stored_password(&user, &add.password, &add.hashed_password)?;
        self.save_user(&user);
        Ok(respond!(self, AuthUserAdd(AuthUserAddResponse)))
    }

    fn delete_user(&mut self, name: &str) -> Result<Response, RpcError> {
        self.protect_root(&[name])?;
        self.user(name)?;
        self.store.backend_mut().delete(Bucket::AuthUsers, name.as_bytes());
        self.commit_revision();
        self.tokens.invalidate_user(name);
        Ok(respond!(self, AuthUserDelete(AuthUserDeleteResponse)))
    }

    fn change_password(
        &mut self,
        change: &AuthUserChangePasswordRequest,
    ) -> Result<Response, RpcError> {
        let mut user = self.user(&change.name)?;
        user.password = stored_password(&user, &change.password, &change.hashed_password)?;
        self.save_user(&user);
        self.tokens.invalidate_user(&change.name);
        Ok(respond!(self, AuthUserChangePassword(AuthUserChangePasswordResponse)))
    }

    fn grant_role(&mut self, grant: &AuthUserGrantRoleRequest) -> Result<Response, RpcError> {
        let mut user = self.user(&grant.user)?;
        // the role `root` works without a row of its own
        if grant.role != ROOT {
            self.role(&grant.role)?;
        }
        if !user.has_role(&grant.role) {
            user.roles.push(grant.role.clone());
            user.roles.order();
            self.save_user(&user);
        }
        Ok(respond!(self, AuthUserGrantRole(AuthUserGrantRoleResponse)))
    }

    fn revoke_role(&mut self, revoke: &AuthUserRevokeRoleRequest) -> Result<Response, RpcError> {
        self.protect_root(&[&revoke.name, &revoke.role])?;
        let mut user = self.user(&revoke.name)?;
        if !user.has_role(&revoke.role) {
            return Err(RpcError::RoleNotGranted);
        }
        user.roles.retain(|role| *role != revoke.role);
        self.save_user(&user);
        Ok(respond!(self, AuthUserRevokeRole(AuthUserRevokeRoleResponse)))
    }

    fn add_role(&mut self, name: &str) -> Result<Response, RpcError> {
        if name.is_empty() {
            return Err(RpcError::RoleEmpty);
        }
        if self.role(name).is_ok() {
            return Err(RpcError::RoleAlreadyExist);
        }
        self.save_role(&Role { name: name.into(), ..Role::default() });
        Ok(respond!(self, AuthRoleAdd(AuthRoleAddResponse)))
    }

    fn delete_role(&mut self, name: &str) -> Result<Response, RpcError> {
        self.protect_root(&[name])?;
        self.role(name)?;
        self.store.backend_mut().delete(Bucket::AuthRoles, name.as_bytes());
        for mut user in self.auth_store().users().into_iter().filter(|user| user.has_role(name)) {
            user.roles.retain(|role| role != name);
            let row = encode(&user).into();
            self.store.backend_mut().put(Bucket::AuthUsers, user.name, row);
        }
        self.commit_revision();
        Ok(respond!(self, AuthRoleDelete(AuthRoleDeleteResponse)))
    }

    fn grant_permission(
        &mut self,
        grant: &AuthRoleGrantPermissionRequest,
    ) -> Result<Response, RpcError> {
        let new = grant.perm.as_ref().ok_or(RpcError::PermissionNotGiven)?;
        if !new.is_valid() {
            return Err(RpcError::InvalidAuthMgmt);
        }
        let mut role = self.role(&grant.name)?;
        let all = &mut role.key_permission;
        // etcd only compares with the first permission that begins at this key, so a range may end up in the list twice
        let first = all.iter_mut().find(|old| old.key == new.key);
        match first.filter(|old| old.range_end == new.range_end) {
            Some(old) => old.perm_type = new.perm_type,
            None => {
                all.push(new.clone());
                all.order_by(|a, b| a.key.cmp(&b.key));
            }
        }
        self.save_role(&role);
        Ok(respond!(self, AuthRoleGrantPermission(AuthRoleGrantPermissionResponse)))
    }

    fn revoke_permission(
        &mut self,
        revoke: &AuthRoleRevokePermissionRequest,
    ) -> Result<Response, RpcError> {
        let mut role = self.role(&revoke.role)?;
        let is_it = |it: &mut Permission| it.key == revoke.key && it.range_end == revoke.range_end;
        if role.key_permission.extract_if(.., is_it).count() == 0 {
            return Err(RpcError::PermissionNotGranted);
        }
        self.save_role(&role);
        Ok(respond!(self, AuthRoleRevokePermission(AuthRoleRevokePermissionResponse)))
    }
}

/// Returns the hash to store for a user (etcd `selectPassword`). Only entries of etcd 3.4 have the password itself.
fn stored_password(user: &User, password: &str, hashed: &str) -> Result<Bytes, RpcError> {
    match (password, hashed) {
        _ if user.has_no_password() => Ok(Bytes::new()),
        (password, "") if !password.is_empty() => {
            Ok(bcrypt::hash(password.as_bytes(), &[0; 16]).as_str().into())
        }
        _ => base64::STANDARD
            .decode(hashed.trim_end_matches('='))
            .map(Bytes::from)
            .map_err(|_| RpcError::NoPasswordUser),
    }
}
