//! What a member does with tokens and passwords before a request goes into the log, after `etcdserver/v3_server.go`.

use super::{AuthInfo, AuthStore, Token, Tokens};
use crate::{
    base::{Index, Rng, encoding::base64, hash::bcrypt, quote::lossy},
    etcd::server::{
        Applied, AuthenticateRequest, Cx, Failure, GiveUp, Proposer, ReplyTo, Request, RpcError,
        Waiter, trace,
    },
};

/// The requests whose token comes from an entry that this member hasn't applied yet.
#[derive(Clone, Default, Hash, Debug)]
pub(crate) struct EarlyTokens(Vec<(Waiter, Request)>);

impl EarlyTokens {
    /// Ends the wait of a request. Returns `None` if the waiter isn't here.
    pub(crate) fn give_up(&mut self, cx: &mut Cx<'_>, why: GiveUp) -> Option<()> {
        let (waiter, _) = self.0.extract_if(.., |(waiter, _)| why.is_for(waiter)).next()?;
        why.end(cx, waiter, RpcError::InvalidAuthToken);
        Some(())
    }

    /// Keeps a request if this member can't know its token yet, and returns true then.
    pub(crate) fn keep(
        &mut self,
        cx: &mut Cx<'_>,
        applied: &Applied,
        to: ReplyTo,
        request: &Request,
    ) -> bool {
        let is_early = |token: &Token| token.index > applied.index && applied.users().is_enabled();
        let Some(Token { index, .. }) = to.token.filter(is_early) else { return false };
        cx.trace(|| trace::Auth::TokenWaits { index, applied: applied.index });
        self.0.push((cx.wait(to, None), request.clone()));
        true
    }

    /// Removes and returns the requests whose token's entry has been applied by now.
    pub(crate) fn take_due(&mut self, applied: Index) -> Vec<(Waiter, Request)> {
        let is_due = |to: ReplyTo| to.token.is_some_and(|token| token.index <= applied);
        self.0.extract_if(.., |(waiter, _)| is_due(waiter.reply_to)).collect()
    }
}

impl Tokens {
    /// Looks up the sender of a request by its token (etcd `AuthInfoFromCtx`).
    fn sender(
        &mut self,
        cx: &mut Cx<'_>,
        users: AuthStore<'_>,
        to: ReplyTo,
    ) -> Result<AuthInfo, RpcError> {
        let Some(token) = to.token.filter(|_| users.is_enabled()) else {
            return Ok(AuthInfo::default());
        };
        let Some(username) = self.renew(token, cx.clock) else {
            cx.trace(|| trace::Auth::TokenUnknown);
            return Err(RpcError::InvalidAuthToken);
        };
        Ok(AuthInfo { username, revision: users.revision() })
    }
}

impl Applied {
    /// Returns the users and roles.
    pub(crate) fn users(&self) -> AuthStore<'_> {
        AuthStore(self.store.backend())
    }

    /// Looks up the sender of a request.
    pub(crate) fn sender(&mut self, cx: &mut Cx<'_>, to: ReplyTo) -> Result<AuthInfo, RpcError> {
        self.tokens.sender(cx, AuthStore(self.store.backend()), to)
    }

    /// Checks a request that has just arrived. One that another member has forwarded was checked there.
    pub(crate) fn check_arrival(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: &Request,
    ) -> Result<(), RpcError> {
        let (users, release) = (AuthStore(self.store.backend()), cx.release);
        if !to.is_client() || !users.is_enabled() {
            return Ok(());
        }
        users.check_arrival(|| self.tokens.sender(cx, users, to), request, &self.lessor, release)
    }

    /// Does the same for a read that is about to be served or forwarded.
    pub(crate) fn check_read(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        request: &Request,
    ) -> Result<(), RpcError> {
        if !to.is_client() || !self.users().is_enabled() {
            return Ok(());
        }
        let who = self.sender(cx, to)?;
        self.users().check_use(&who, request, &self.lessor, cx.release)
    }
}

impl Proposer<'_> {
    /// Checks a password, now that this member's users are up to date, and proposes the token.
    pub(crate) fn log_in(
        &mut self,
        cx: &mut Cx<'_>,
        to: ReplyTo,
        login: &AuthenticateRequest,
    ) -> Result<(), Failure> {
        let store = self.applied.users();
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
        let simple_token = lossy(&random_letters(cx));
        let checked = Box::new((store.revision(), login.clone()));
        let (name, password) = (login.name.clone(), String::new());
        let request = Request::Authenticate(AuthenticateRequest { name, password, simple_token });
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
    std::array::from_fn(|_| b"aA"[rng.below(2) as usize] + rng.below(26) as u8)
}
