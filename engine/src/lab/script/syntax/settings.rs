//! Parses the words before a command: the member on whose machine it's typed, and variables (`NAME=value`). Follows
//! `etcdctl/main.go`, `etcdctl/ctlv3` and `pkg/flags`, `SetPflagsFromEnv`.

use super::{parse::Args, token::Token};
use crate::{
    base::{MachineId, quote::lossy},
    etcd::etcdctl::{
        Flag, Stream, Takes, Words,
        commands::{EFFECTIVE, ETCDCTL, GLOBAL, is_command},
        settings::{CONFLICT, conflict},
    },
    lab::script::{Command, ParseError, TERMINAL},
};

impl Args<'_> {
    /// Reads the `NAME=value` words before the command, which a shell passes to the program. etcdctl uses
    /// `ETCDCTL_ENDPOINTS` as `--endpoints`, and fails if that flag is given too. Returns the `ETCDCTL_` variables
    /// that etcdctl doesn't know, because it warns about them. It ignores the variables of other programs.
    pub(crate) fn settings(&mut self) -> Result<Vec<String>, ParseError> {
        let count = self.tokens.iter().take_while(|token| setting(&token.bytes).is_some()).count();
        let mut unknown = Vec::new();
        if count == self.tokens.len() {
            return Ok(unknown);
        }
        let settings: Vec<Token> = self.tokens.drain(..count).collect();
        let mut first = self.tokens.iter().filter(|token| !token.bytes.ends_with(b":"));
        if first.next().is_some_and(|program| program.bytes == b"etcdutl") {
            return Ok(unknown);
        }
        let (has_key, globals) = (self.has_watch_key(), ETCDCTL.declared_flags(self.release));
        for token in settings {
            let Some((name, value)) = setting(&token.bytes) else { continue };
            let Some(name) = name.strip_prefix("ETCDCTL_").filter(|_| !value.is_empty()) else {
                continue;
            };
            let flag = name.to_ascii_lowercase().replace('_', "-");
            let is_watch = self.tokens.iter().any(|token| token.bytes == b"watch");
            match name {
                "API" if self.release.reads_api_variable() => self.api(&token, value)?,
                "WATCH_KEY" if has_key => {
                    let reason = "bad number of arguments (found conflicting environment key)";
                    let remedy = text!("leave out ETCDCTL_WATCH_KEY or the key");
                    let error = ParseError::new(self.line, token.span.clone(), reason, remedy);
                    return Err(
                        error.written(128, vec![(Stream::Err, format!("Error: {reason}\n"))])
                    );
                }
                "WATCH_KEY" | "WATCH_RANGE_END" if is_watch => {
                    self.tokens.push(Token::word(value, token.span.clone()))
                }
                _ if globals.iter().any(|known| known.name == flag) => {
                    self.global(&token, name, &flag, value)?;
                }
                _ => unknown.push(lossy(&token.bytes)),
            }
        }
        Ok(unknown)
    }

    /// Returns true if the line is a watch with a key of its own.
    fn has_watch_key(&self) -> bool {
        let words =
            self.tokens.iter().map(|token| lossy(&token.bytes)).skip_while(|it| it != "watch");
        let words: Vec<String> = words.take_while(|word| word != "--").collect();
        let takes_value = |word: &str| {
            let is_it = |flag: &&Flag| word.strip_prefix("--") == Some(flag.name);
            ["--rev", "-w"].contains(&word)
                || GLOBAL.iter().find(is_it).is_some_and(|it| it.takes != Takes::Bool)
        };
        words.windows(2).any(|pair| !pair[1].starts_with('-') && !takes_value(&pair[0]))
    }

    /// Parses a command that is typed on a member's own machine, such as `n2: etcdctl defrag`.
    pub(super) fn typed_at(&mut self, machine: MachineId) -> Result<Command, ParseError> {
        self.at += 1;
        let verb = self.text();
        if verb == "curl" {
            return self.curl(TERMINAL, Some(machine));
        }
        if verb != "etcdctl" && !is_command(&verb) {
            let message = text!("the machine of {} only has etcdctl", machine);
            return Err(self.refuse(message, text!("leave out the member")));
        }
        let mut command = self.call(TERMINAL)?;
        if let Command::Call { call, .. } = &mut command {
            call.typed_at(machine);
        }
        Ok(command)
    }

    /// Turns a variable into the global flag that it stands for. If the flag can't have this value, the variable is
    /// ignored.
    fn global(
        &mut self,
        token: &Token,
        name: &str,
        flag: &str,
        value: &[u8],
    ) -> Result<(), ParseError> {
        let given = |token: &Token| {
            let word = lossy(&token.bytes);
            let long = word.strip_prefix("--").map(|word| word.split('=').next() == Some(flag));
            long == Some(true) || (flag == "write-out" && word.starts_with("-w"))
        };
        if self.tokens.iter().any(given) {
            let remedy = text!("leave out ETCDCTL_{} or --{}", name, flag);
            let error = ParseError::new(self.line, token.span.clone(), CONFLICT, remedy);
            let line = conflict(&format!("ETCDCTL_{name}"));
            return Err(error.written(1, vec![(Stream::Err, line)]));
        }
        let bytes = [b"--", flag.as_bytes(), b"=", value].concat();
        if !EFFECTIVE.contains(&flag) || Words::parse(std::slice::from_ref(&bytes), GLOBAL).is_err()
        {
            return Ok(());
        }
        // before the command, where no other flag can take this one as its value
        let is_before = |token: &&Token| token.bytes == b"etcdctl" || token.bytes.ends_with(b":");
        let at = self.tokens.iter().take_while(is_before).count();
        self.tokens.insert(at, Token::word(bytes, token.span.clone()));
        Ok(())
    }

    /// `ETCDCTL_API=2` starts the client for version 2 of the API, whose store no current server has.
    fn api(&self, token: &Token, value: &[u8]) -> Result<(), ParseError> {
        let endpoint = self.tokens.iter().find_map(|token| {
            let all = lossy(token.bytes.strip_prefix(b"--endpoints=")?);
            all.split(',').find(|one| !one.contains("://")).map(str::to_string)
        });
        let (code, message) = match (value, endpoint) {
            (b"3", _) => return Ok(()),
            (b"2", Some(endpoint)) => {
                (1, format!("parse \"{endpoint}\": first path segment in URL cannot contain colon"))
            }
            (b"2", None) => (
                4,
                "Error:  client: response is invalid json. The endpoint is probably not valid etcd \
                 cluster endpoint"
                    .to_string(),
            ),
            _ => (1, format!("unsupported API version: {}", lossy(value))),
        };
        let remedy = text!("write ETCDCTL_API=3, or leave it out");
        let error = ParseError::new(self.line, token.span.clone(), message.as_str(), remedy);
        Err(error.written(code, vec![(Stream::Err, message + "\n")]))
    }
}

/// Returns the name and the value if the word sets a variable.
fn setting(word: &[u8]) -> Option<(String, &[u8])> {
    let equals = word.iter().position(|byte| *byte == b'=')?;
    let (name, value) = (&word[..equals], &word[equals + 1..]);
    let letters = |byte: &u8| *byte == b'_' || byte.is_ascii_alphanumeric();
    let first = name.first().is_some_and(|byte| !byte.is_ascii_digit());
    (first && name.iter().all(letters)).then(|| (lossy(name), value))
}

#[cfg(test)]
mod tests {
    use crate::lab::script::{Command, parse};

    fn command(line: &str) -> Command {
        parse(line).unwrap_or_else(|e| panic!("{e}")).expect("there is a command")
    }

    #[test]
    fn variables_before_etcdctl_become_its_flags() {
        assert_eq!(command("ETCDCTL_API=3 HOME=/ etcdctl get a"), command("get a"));
        let same = command("get -w json --endpoints=n2 -- -a");
        assert_eq!(command("ETCDCTL_ENDPOINTS=n2 ETCDCTL_WRITE_OUT=json etcdctl get -- -a"), same);
        let both = parse("ETCDCTL_ENDPOINTS=n2 get a --endpoints=n3").unwrap_err();
        assert_eq!((both.span, both.code), (0..20, 1));
        assert_eq!(command("ETCDCTL_HEX=maybe get a"), command("get a"), "a bad value is none");
        assert_eq!(command("ETCDCTL_WATCH_KEY=a watch --rev=1"), command("watch a --rev=1"));
        let unknown = "ETCDCTL_PREFIX=true c2: get a";
        assert_eq!(command(unknown).to_string(), unknown, "etcdctl warns of it, so it is kept");
        let mistake = parse("ETCDCTL_ENDPOINTS=2 etcdctl get a").unwrap_err();
        assert_eq!((mistake.span, &*mistake.remedy), (0..19, "did you mean n2?"));
    }
}
