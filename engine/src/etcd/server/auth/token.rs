//! Simple tokens, after `server/auth/simple_token.go`. A token is sixteen random letters and the index of the entry that created
//! it, as in `kDfXyTqwLmNbVcZa.17`. Every member that applies the entry knows the token until it restarts, or until the token
//! hasn't been used there for five minutes.

use crate::base::{Index, Time, hash::sum::crc32c};
use std::collections::BTreeMap;

/// A token as a request carries it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Token {
    /// A member has to apply the log up to here before it can know the token.
    pub index: Index,
    /// A checksum of the text, which is smaller than the text and good enough to tell tokens apart.
    sum: u32,
}

impl Token {
    /// Reads a token. Any text is one, but no member may know it.
    pub fn new(text: &str) -> Token {
        let index = text.split_once('.').and_then(|(_, index)| index.parse().ok());
        Token { index: index.unwrap_or(0), sum: crc32c(0, text.as_bytes()) }
    }
}

/// The tokens that a process knows, each with its user and its end by the machine's own clock.
#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub(crate) struct Tokens(BTreeMap<Token, (String, Time)>);

impl Tokens {
    pub(crate) fn assign(&mut self, token: &str, user: &str, clock: Time) {
        self.0.retain(|_, (_, end)| *end >= clock);
        self.0.insert(Token::new(token), (user.into(), clock + TTL));
    }

    /// Returns the user of a token, which then lasts for the whole time again.
    pub(crate) fn renew(&mut self, token: Token, clock: Time) -> Option<String> {
        let (user, end) = self.0.get_mut(&token).filter(|(_, end)| *end >= clock)?;
        *end = clock + TTL;
        Some(user.clone())
    }

    pub(crate) fn invalidate_user(&mut self, name: &str) {
        self.0.retain(|_, (user, _)| user != name);
    }
}

/// `--auth-token-ttl`
const TTL: Time = Time::from_ms(300_000);
