//! Decides whether a user may send a request, after `server/auth/range_perm_cache.go` and `etcdserver/apply_auth.go` of 3.5.16.

use super::{AuthInfo, AuthStore, ROOT};
use crate::{
    base::Release,
    etcd::{
        lease::{Lease, LeaseId, Lessor},
        server::{
            AlarmRequest, AuthRoleGetRequest, AuthUserGetRequest, DeleteRangeRequest,
            LeaseKeepAliveRequest, LeaseRevokeRequest, LeaseTimeToLiveRequest, Permission,
            PutRequest, RangeRequest, Request, RequestOp, RpcError, TxnRequest, User,
            WatchCreateRequest, api::rpc::Service,
        },
    },
};

/// Who may send a request while authentication is on: a column in the table of requests. Root may send them all.
///
/// A member checks a request twice: when it arrives, and when it's read or applied. 3.5.16 leaves out the checks that are called
/// *guarded* here.
#[derive(Clone, Copy)]
pub(crate) enum Who<'a> {
    Anyone,
    /// Only root, checked on arrival.
    Root,
    /// Only root, checked by every member that applies the request.
    RootWhenApplied,
    /// Only root, unless the release shows anyone whether authentication is on.
    RootUnlessOpen,
    /// The user that the request is about.
    RootOrUser(&'a AuthUserGetRequest),
    /// A user with the role that the request is about.
    RootOrRole(&'a AuthRoleGetRequest),
    /// Guarded: only root.
    GuardedRoot,
    /// Guarded: any user who has logged in.
    GuardedUser,
    /// Guarded: any user may list the alarms, but only root may change them.
    RootToChange(&'a AlarmRequest),
    /// A user who may read these keys.
    Reader(&'a RangeRequest),
    /// A user who may write this key, and all keys of its lease.
    Writer(&'a PutRequest),
    /// A user who may write these keys.
    Deleter(&'a DeleteRangeRequest),
    /// A user who may do everything in the transaction.
    Transactor(&'a TxnRequest),
    /// Anyone may open the stream, but a watcher needs a user who may read its keys.
    Watcher,
    /// A user who may write all keys of the lease.
    Revoker(&'a LeaseRevokeRequest),
    /// Guarded: a user who may write all keys of the lease.
    Renewer(&'a LeaseKeepAliveRequest),
    /// A user who may read the lease's keys, if the request asks for them. Otherwise guarded: any user.
    LeaseReader(&'a LeaseTimeToLiveRequest),
    /// Guarded: a user who may read the keys of all leases.
    ReaderOfAllLeases,
}

/// What a user wants to do with keys. The numbers are those of `Permission.permType`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Access {
    Read = 0,
    Write = 1,
}

impl Permission {
    const READ_WRITE: i32 = 2;

    /// Returns true if the permission is for this kind of access.
    pub(crate) fn grants(&self, access: Access) -> bool {
        self.perm_type == access as i32 || self.perm_type == Permission::READ_WRITE
    }

    /// Returns the first key after the range, or `None` if the range has no end.
    pub(crate) fn end(&self) -> Option<Vec<u8>> {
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
    fn check_keys(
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

    /// Checks a request that has just arrived. `sender` is only called if it matters, because looking up a token renews it.
    pub(super) fn check_arrival(
        self,
        sender: impl FnOnce() -> Result<AuthInfo, RpcError>,
        request: &Request,
        lessor: &Lessor,
        release: &Release,
    ) -> Result<(), RpcError> {
        use Who::*;
        let user = || match sender()? {
            who if who.username.is_empty() => Err(RpcError::UserEmpty),
            who => Ok(who),
        };
        match request.who() {
            Root if request.service() == Service::Maintenance && !release.has_exact_codes() => {
                let checked = user().and_then(|who| self.check_admin(&who));
                checked.map_err(|error| RpcError::Unconverted { error: Box::new(error) })
            }
            Root => self.check_admin(&user()?),
            LeaseReader(lease) if lease.keys => {
                self.check_lease(&user()?, Access::Read, lease.id, lessor)
            }
            Anyone | Watcher => Ok(()),
            // these are checked when they're read or applied
            Reader(_) | Writer(_) | Deleter(_) | Transactor(_) => Ok(()),
            RootWhenApplied | RootUnlessOpen | RootOrUser(_) | RootOrRole(_) => Ok(()),
            // the others are guarded
            _ if !release.guards_all_requests() => Ok(()),
            GuardedRoot => self.check_admin(&user()?),
            RootToChange(alarm) if alarm.action != 0 => self.check_admin(&user()?),
            GuardedUser | RootToChange(_) | Revoker(_) | LeaseReader(_) => user().map(drop),
            Renewer(renewal) => self.check_lease(&user()?, Access::Write, renewal.id, lessor),
            ReaderOfAllLeases => {
                let who = user()?;
                let check = |lease: &Lease| self.check_lease(&who, Access::Read, lease.id, lessor);
                lessor.leases().into_iter().try_for_each(check)
            }
        }
    }

    /// Checks a request that is about to be read or applied. Only call it while authentication is on.
    pub(crate) fn check_use(
        self,
        who: &AuthInfo,
        request: &Request,
        lessor: &Lessor,
        release: &Release,
    ) -> Result<(), RpcError> {
        use Who::*;
        let has_role = |role| self.user(&who.username).is_some_and(|user| user.has_role(role));
        match request.who() {
            Reader(get) => self.check_keys(who, Access::Read, &get.key, &get.range_end),
            Writer(put) => self.check_put(who, put, lessor),
            Deleter(delete) => self.check_delete(who, delete),
            Transactor(txn) => self.check_txn(who, txn, lessor, release),
            Revoker(revoke) => self.check_lease(who, Access::Write, revoke.id, lessor),
            RootUnlessOpen if release.has_open_auth_status() => Ok(()),
            RootOrUser(get) if get.name == who.username => Ok(()),
            RootOrRole(get) if has_role(&get.role) => Ok(()),
            RootWhenApplied | RootUnlessOpen | RootOrUser(_) | RootOrRole(_) => {
                self.check_admin(who)
            }
            Anyone | Watcher => Ok(()),
            // these were checked on arrival
            Root | GuardedRoot | GuardedUser | RootToChange(_) => Ok(()),
            Renewer(_) | LeaseReader(_) | ReaderOfAllLeases => Ok(()),
        }
    }

    /// Checks a new watcher. 3.5.16 checks only the first key of a watch without an end.
    pub(crate) fn check_watcher(
        self,
        who: &AuthInfo,
        create: &WatchCreateRequest,
        release: &Release,
    ) -> Result<(), RpcError> {
        let is_cut = *create.range_end == [0] && !release.guards_all_requests();
        let key = if create.key.is_empty() { &[0] } else { &*create.key };
        self.check_keys(who, Access::Read, key, if is_cut { &[] } else { &create.range_end })
    }

    /// Checks the access to every key of a lease.
    fn check_lease(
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
        lessor: &Lessor,
        release: &Release,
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
            RequestOp::Txn(inner) if checks_all => self.check_txn(who, inner, lessor, release),
            RequestOp::Txn(_) | RequestOp::Nothing => Ok(()),
        })
    }
}
