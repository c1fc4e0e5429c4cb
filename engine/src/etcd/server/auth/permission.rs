//! Decides whether a user may send a request, after `server/auth/range_perm_cache.go` and `etcdserver/apply_auth.go` of 3.5.16.

use super::{AuthInfo, AuthStore, ROOT};
use crate::{
    base::Release,
    etcd::{
        lease::{LeaseId, Lessor},
        server::{
            Request, RequestOp, RpcError, TxnRequest,
            api::messages::{DeleteRangeRequest, Permission, PutRequest, User},
        },
    },
};

/// What a user wants to do with keys. The numbers are those of `Permission.permType`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Access {
    Read = 0,
    Write = 1,
}

impl Permission {
    const READ_WRITE: i32 = 2;

    /// Returns true if the permission is for this kind of access.
    pub fn grants(&self, access: Access) -> bool {
        self.perm_type == access as i32 || self.perm_type == Permission::READ_WRITE
    }

    /// Returns the first key after the range, or `None` if the range has no end.
    pub fn end(&self) -> Option<Vec<u8>> {
        range_end(&self.key, &self.range_end)
    }

    /// Returns true if the range has at least one key.
    pub(super) fn is_valid(&self) -> bool {
        !self.key.is_empty() && self.end().is_none_or(|end| *self.key < *end)
    }
}

fn range_end(key: &[u8], end: &[u8]) -> Option<Vec<u8>> {
    match end {
        [] => Some([key, &[0]].concat()),
        [0] => None,
        end => Some(end.to_vec()),
    }
}

impl AuthStore<'_> {
    /// Returns the permissions of all the user's roles.
    pub fn permissions(self, user: &User) -> Vec<Permission> {
        let roles = user.roles.iter().filter_map(|name| self.role(name));
        roles.flat_map(|role| role.key_permission).collect()
    }

    /// Returns true if the user's permissions together cover the whole range, without a gap.
    pub fn covers(self, user: &User, access: Access, key: &[u8], end: &[u8]) -> bool {
        if user.has_role(ROOT) {
            return true;
        }
        let (mut all, end) = (self.permissions(user), range_end(key, end));
        all.retain(|permission| permission.grants(access));
        // a range that ends before it begins only needs its first key, as in etcd's interval tree
        let mut from = key.to_vec();
        loop {
            let has_it =
                |it: &&Permission| *it.key <= *from && it.end().is_none_or(|its| from < its);
            match all.iter().find(has_it).map(Permission::end) {
                None => return false,
                Some(Some(reached)) if end.as_ref().is_none_or(|end| reached < *end) => {
                    from = reached
                }
                Some(_) => return true,
            }
        }
    }

    /// Checks the access to a range of keys (etcd `isOpPermitted`).
    pub(crate) fn check_keys(
        self,
        who: &AuthInfo,
        access: Access,
        key: &[u8],
        end: &[u8],
    ) -> Result<(), RpcError> {
        match who.revision {
            _ if !self.is_enabled() => Ok(()),
            0 => Err(RpcError::UserEmpty),
            revision if revision < self.revision() => Err(RpcError::AuthOldRevision),
            _ => match self.user(&who.username) {
                Some(user) if self.covers(&user, access, key, end) => Ok(()),
                _ => Err(RpcError::PermissionDenied),
            },
        }
    }

    /// Checks that the user has the role `root` (etcd `IsAdminPermitted`).
    pub(crate) fn check_admin(self, who: &AuthInfo) -> Result<(), RpcError> {
        if !self.is_enabled() {
            return Ok(());
        }
        if who.username.is_empty() {
            return Err(RpcError::UserEmpty);
        }
        let user = self.user(&who.username).ok_or(RpcError::UserNotFound)?;
        if user.has_role(ROOT) { Ok(()) } else { Err(RpcError::PermissionDenied) }
    }

    /// Checks a request that reads or that goes through the log. Compactions, new leases and alarms aren't checked here.
    #[expect(clippy::wildcard_enum_match_arm, reason = "the service says who may send the others")]
    pub(crate) fn check(
        self,
        who: &AuthInfo,
        request: &Request,
        (lessor, release): (&Lessor, &Release),
    ) -> Result<(), RpcError> {
        let has_role = |role| self.user(&who.username).is_some_and(|user| user.has_role(role));
        match request {
            _ if !self.is_enabled() => Ok(()),
            Request::Range(get) => self.check_keys(who, Access::Read, &get.key, &get.range_end),
            Request::Put(put) => self.check_put(who, put, lessor),
            Request::DeleteRange(delete) => self.check_delete(who, delete),
            Request::Txn(txn) => self.check_txn(who, txn, (lessor, release)),
            Request::LeaseRevoke(revoke) => self.check_lease(who, Access::Write, revoke.id, lessor),
            Request::LeaseTimeToLive(asked) if asked.keys => match who.revision {
                0 => Err(RpcError::UserEmpty),
                _ => self.check_lease(who, Access::Read, asked.id, lessor),
            },
            Request::Authenticate(_) | Request::MemberList(_) => Ok(()),
            Request::AuthStatus(_) if release.has_open_auth_status() => Ok(()),
            Request::AuthUserGet(get) if get.name == who.username => Ok(()),
            Request::AuthRoleGet(get) if has_role(&get.role) => Ok(()),
            _ if matches!(request.method().names().0, "Auth" | "Cluster") => self.check_admin(who),
            _ => Ok(()),
        }
    }

    /// Checks the access to every key of a lease.
    pub(super) fn check_lease(
        self,
        who: &AuthInfo,
        access: Access,
        id: LeaseId,
        lessor: &Lessor,
    ) -> Result<(), RpcError> {
        let Some(lease) = lessor.lookup(id).filter(|_| self.check_admin(who).is_err()) else {
            return Ok(());
        };
        lease.keys.iter().try_for_each(|key| self.check_keys(who, access, key, &[]))
    }

    fn check_put(self, who: &AuthInfo, put: &PutRequest, lessor: &Lessor) -> Result<(), RpcError> {
        self.check_keys(who, Access::Write, &put.key, &[])?;
        self.check_lease(who, Access::Write, put.lease, lessor)?;
        if put.prev_kv { self.check_keys(who, Access::Read, &put.key, &[]) } else { Ok(()) }
    }

    fn check_delete(self, who: &AuthInfo, delete: &DeleteRangeRequest) -> Result<(), RpcError> {
        let check = |access| self.check_keys(who, access, &delete.key, &delete.range_end);
        check(Access::Write)?;
        if delete.prev_kv { check(Access::Read) } else { Ok(()) }
    }

    /// Checks the comparisons and both branches. 3.5.16 doesn't look into nested transactions, or at a put's lease and `prev_kv`.
    fn check_txn(
        self,
        who: &AuthInfo,
        txn: &TxnRequest,
        (lessor, release): (&Lessor, &Release),
    ) -> Result<(), RpcError> {
        let checks_all = release.guards_all_requests();
        for compare in &txn.compare {
            self.check_keys(who, Access::Read, &compare.key, &compare.range_end)?;
        }
        txn.success.iter().chain(&txn.failure).try_for_each(|op| match op {
            RequestOp::Range(get) => self.check_keys(who, Access::Read, &get.key, &get.range_end),
            RequestOp::Put(put) if checks_all => self.check_put(who, put, lessor),
            RequestOp::Put(put) => self.check_keys(who, Access::Write, &put.key, &[]),
            RequestOp::DeleteRange(delete) => self.check_delete(who, delete),
            RequestOp::Txn(inner) if checks_all => self.check_txn(who, inner, (lessor, release)),
            RequestOp::Txn(_) | RequestOp::Nothing => Ok(()),
        })
    }
}
