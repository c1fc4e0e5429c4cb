//! What a member does with tokens and passwords before a request goes into the log, after `etcdserver/v3_server.go`.

use super::{Access, AuthInfo, AuthStore, ROOT, Token};
use crate::{
    base::{Rng, encoding::base64, hash::bcrypt},
    etcd::{
        lease::Lease,
        server::{
            AuthenticateRequest, Cx, EtcdServer, Fatal, ReplyTo, Request, RpcError, Waiter,
            failure::Failure, timeouts::GiveUp, trace,
        },
    },
};

/// The requests whose token comes from an entry that this member hasn't applied yet.
#[derive(Clone, Default, Hash, Debug)]
pub struct EarlyTokens(Vec<(Waiter, Request)>);

impl EarlyTokens {
    /// Ends the wait of a request. Returns `None` if the waiter isn't here.
    pub(crate) fn give_up(&mut self, cx: &mut Cx<'_>, why: GiveUp) -> Option<()> {
        let (waiter, _) = self.0.extract_if(.., |(waiter, _)| why.is_for(waiter)).next()?;
        why.end(cx, waiter, RpcError::InvalidAuthToken);
        Some(())
    }
}

impl EtcdServer {
    /// Returns the users and roles, as of the last entry that this member has applied.
    pub fn auth_store(&self) -> AuthStore<'_> {
        AuthStore(self.applied.store.backend())
    }

    /// Keeps a request if this member can't know its token yet, and returns true then.
    pub(crate) fn waits_for_token(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: &Request,
    ) -> bool {
        let Some(Token { index, .. }) = to.token.filter(|token| token.index > self.applied.index)
        else {
            return false;
        };
        if !self.auth_store().is_enabled() {
            return false;
        }
        cx.trace(|| trace::Auth::TokenWaits { index, applied: self.applied.index });
        self.early_tokens.0.push((cx.wait(to, None), request.clone()));
        true
    }

    /// Handles the requests whose token's entry has been applied by now.
    pub(crate) fn resume_early_tokens(&mut self, cx: &mut Cx<'_>) -> Result<(), Fatal> {
        let applied = self.applied.index;
        let is_due = |(waiter, _): &mut (Waiter, Request)| {
            waiter.reply_to.token.is_some_and(|token| token.index <= applied)
        };
        for (waiter, request) in self.early_tokens.0.extract_if(.., is_due).collect::<Vec<_>>() {
            let to = waiter.end(cx);
            self.request(cx, to, request)?;
        }
        Ok(())
    }

    /// Looks up the sender of a request by its token (etcd `AuthInfoFromCtx`).
    pub(crate) fn auth_info(&mut self, cx: &mut Cx<'_>, to: ReplyTo) -> Result<AuthInfo, RpcError> {
        let Some(token) = to.token.filter(|_| self.auth_store().is_enabled()) else {
            return Ok(AuthInfo::default());
        };
        let Some(username) = self.applied.tokens.renew(token, cx.clock) else {
            cx.trace(|| trace::Auth::TokenUnknown);
            return Err(RpcError::InvalidAuthToken);
        };
        Ok(AuthInfo { username, revision: self.auth_store().revision() })
    }

    /// Returns the sender of the server's own requests, such as the end of a lease (etcd `WithRoot`).
    pub(crate) fn root_info(&self) -> AuthInfo {
        match self.auth_store().is_enabled() {
            true => AuthInfo { username: ROOT.into(), revision: self.auth_store().revision() },
            false => AuthInfo::default(),
        }
    }

    /// Checks a request that doesn't go through the log. One that another member has forwarded was checked there.
    pub(crate) fn check_permission(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: &Request,
    ) -> Result<(), RpcError> {
        if !to.is_client() || !self.auth_store().is_enabled() {
            return Ok(());
        }
        let who = self.auth_info(cx, to);
        let store = self.auth_store();
        if request.method().names().0 == "Maintenance" {
            let checked = who.and_then(|who| store.check_admin(&who));
            return checked.map_err(|error| match self.release.has_exact_codes() {
                true => error,
                false => RpcError::Unconverted { error: Box::new(error) },
            });
        }
        store.check(&who?, request, (&self.applied.lessor, self.release))
    }

    /// Checks the requests that 3.5.16 takes from any client, as soon as they arrive.
    pub(crate) fn check_sender(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: &Request,
    ) -> Result<(), RpcError> {
        use Request::*;
        let needs_root = matches!(request, Compact(_) | MoveLeader(_) | Downgrade(_))
            || matches!(request, Alarm(asked) if asked.action != 0);
        let needs_token = needs_root
            || matches!(request, Status(_) | Alarm(_) | MemberList(_))
            || request.method().names().0 == "Lease";
        let is_guarded = self.release.guards_all_requests() && self.auth_store().is_enabled();
        if !(needs_token && is_guarded && to.is_client()) {
            return Ok(());
        }
        let who = self.auth_info(cx, to)?;
        let (store, lessor) = (self.auth_store(), &self.applied.lessor);
        if needs_root || who.username.is_empty() {
            store.check_admin(&who)
        } else if let LeaseKeepAlive(renewal) = request {
            store.check_lease(&who, Access::Write, renewal.id, lessor)
        } else if let LeaseLeases(_) = request {
            let check = |lease: &Lease| store.check_lease(&who, Access::Read, lease.id, lessor);
            lessor.leases().into_iter().try_for_each(check)
        } else {
            Ok(())
        }
    }

    /// Checks a password, now that this member's users are up to date, and proposes the token.
    pub(crate) fn log_in(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        login: &AuthenticateRequest,
    ) -> Result<(), Failure> {
        let store = self.auth_store();
        if !store.is_enabled() {
            return Err(RpcError::AuthNotEnabled.into());
        }
        let error = match store.user(&login.name) {
            Some(user) if user.has_no_password() => Some(RpcError::NoPasswordUser),
            Some(user) if bcrypt::matches(&user.password, login.password.as_bytes()) => None,
            _ => Some(RpcError::AuthFailed),
        };
        if let Some(error) = error {
            cx.trace(|| trace::Auth::LoginRefused {
                user: login.name.clone(),
                error: error.clone(),
            });
            return Err(error.into());
        }
        let (name, simple_token) =
            (login.name.clone(), random_letters(cx).map(char::from).iter().collect());
        let checked = Box::new((store.revision(), login.clone()));
        let request = Request::Authenticate(AuthenticateRequest {
            name,
            password: String::new(),
            simple_token,
        });
        let request_id = self.propose(cx, to, &request)?;
        self.proposals.remember_login(request_id, checked);
        Ok(())
    }
}

impl Request {
    /// Replaces a new password with its hash, so that the log never has the password itself.
    pub(crate) fn hash_password(&mut self, cx: &mut Cx<'_>) {
        let (password, hashed) = if let Request::AuthUserAdd(add) = self
            && !add.options.as_ref().is_some_and(|options| options.no_password)
        {
            (&mut add.password, &mut add.hashed_password)
        } else if let Request::AuthUserChangePassword(change) = self
            && !change.password.is_empty()
        {
            (&mut change.password, &mut change.hashed_password)
        } else {
            return;
        };
        let hash = bcrypt::hash(std::mem::take(password).as_bytes(), &random_letters(cx));
        *hashed = base64::STANDARD.encode(hash.as_bytes());
    }
}

/// Returns sixteen letters for a token or a salt. They follow from a request ID, so they differ each time and aren't secret.
fn random_letters(cx: &mut Cx<'_>) -> [u8; 16] {
    let mut rng = Rng::stream(cx.next_id(), "auth", 0);
    std::array::from_fn(|_| [b'a', b'A'][rng.below(2) as usize] + rng.below(26) as u8)
}
