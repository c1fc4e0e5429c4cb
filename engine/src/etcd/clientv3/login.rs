//! How a client gets its token, after `client/v3/client.go`, `getToken`, and `retry_interceptor.go`, `shouldRefreshToken`.
//!
//! A command with `--user` logs in first, and its requests wait until then. If a member refuses the token, the command logs in again
//! and repeats the request. Simplified: a command has one token for all its endpoints.

use super::{
    Client, ClientError, Cx, Outcome, Outstanding,
    command::{Work, text_of},
    relay::Origin,
};
use crate::{
    base::{RequestId, Time},
    etcd::{
        etcdctl::{Credentials, Printed, Stream, Via, exit::EXIT_BAD_CONNECTION},
        server::{AuthenticateRequest, Request, Response, RpcError, Token},
    },
};

/// The state of a command's login.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Login {
    /// The command has to log in before it sends anything else.
    Needed,
    /// This request asks for the token.
    Asking(RequestId),
    /// Requests can be sent, with this token if there is one.
    Done(Option<Token>),
}

impl Login {
    pub(crate) fn new(credentials: Option<&Credentials>) -> Login {
        match credentials {
            None => Login::Done(None),
            Some(Credentials::Token(token)) => Login::Done(Some(*token)),
            Some(Credentials::Password(_)) => Login::Needed,
        }
    }

    /// Returns true if this request has to wait for the login.
    pub(crate) fn holds(self, request: RequestId) -> bool {
        !matches!(self, Login::Done(_)) && self != Login::Asking(request)
    }
}

impl Client {
    fn password(&self, command: RequestId) -> Option<&AuthenticateRequest> {
        pick!(self.commands.get(&command)?.call()?.credentials.as_ref()?, Credentials::Password(login) => login)
    }

    /// Returns the token that a request carries.
    pub(super) fn token_of(&self, request: &Outstanding) -> Option<Token> {
        if let Origin::Real { token, .. } = request.origin {
            return token;
        }
        let Some((command, _)) = request.command else { return self.token };
        pick!(self.commands.get(&command)?.login, Login::Done(token) => token)?
    }

    /// Drops a command's token if its request has failed because of it, or if a stream is opened again. Returns true if the command
    /// can get a new one.
    pub(super) fn drop_token(&mut self, request: RequestId, error: Option<&RpcError>) -> bool {
        use RpcError::{AuthOldRevision, InvalidAuthToken, UserEmpty};
        let is_about_token =
            |error: &RpcError| matches!(error, InvalidAuthToken | AuthOldRevision | UserEmpty);
        let Some(waiting) = self.requests.get(&request) else { return false };
        let Some((command, _)) = waiting.command else { return false };
        let is_due = error.map_or(waiting.request.is_stream(), is_about_token);
        if !is_due || self.password(command).is_none() {
            return false;
        }
        if let Some(running) = self.commands.get_mut(&command)
            && let Login::Done(_) = running.login
        {
            running.login = Login::Needed;
        }
        true
    }

    /// Asks for a token if the command needs one.
    pub(super) fn log_in(&mut self, cx: &mut Cx<'_>, command: RequestId) -> Option<RequestId> {
        let (login, next) = (self.password(command)?.clone(), self.next_request());
        self.commands.get_mut(&command).filter(|it| it.login == Login::Needed)?.login =
            Login::Asking(next);
        if let Some(Work::Etcdctl(session)) = self.work(command) {
            let endpoints = session.machines();
            self.open(cx, command, Via::All, &endpoints);
        }
        let deadline = cx.now + DIAL_TIMEOUT;
        Some(self.begin(cx, Request::Authenticate(login), Some((command, Via::All)), deadline))
    }

    /// Handles the end of a command's login. If authentication is off, the command continues without a token.
    pub(super) fn logged_in(
        &mut self,
        cx: &mut Cx<'_>,
        command: RequestId,
        outcome: &Outcome,
    ) -> Option<()> {
        let running = self.commands.get_mut(&command)?;
        let token = match (outcome, text_of(outcome)) {
            (Ok(Response::Authenticate(answer)), _) => Some(Token::new(&answer.token)),
            (Err(ClientError::Rpc(RpcError::AuthNotEnabled)), _) | (_, Ok(_)) => None,
            (_, Err(error)) => {
                let mut printed = running.written().cloned().unwrap_or_default();
                printed.put(Stream::Err, format!("Error: {error}\n"));
                self.exit(cx, command, Printed { code: EXIT_BAD_CONNECTION, ..printed });
                return None;
            }
        };
        running.login = Login::Done(token);
        let channels: Vec<Via> = running.channels.keys().copied().collect();
        channels.into_iter().for_each(|via| self.send_waiting(cx, (self.id, command, via)));
        Some(())
    }
}

/// etcdctl's default for `--dial-timeout`, which limits the login.
const DIAL_TIMEOUT: Time = Time::from_ms(2000);
