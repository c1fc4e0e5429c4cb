//! etcdctl's prompts for passwords, after `readPasswordInteractive` in `etcdctl/ctlv3/command/user_command.go` and
//! `authCfgFromCmd` in `global.go`. It asks for a new password first, and then for the one to log in with.
//!
//! The answers travel beside the command's line, and only the parser gets both. So whatever shows a line shows no password.

use super::{TypedLine, input::tokens, parse, txn};
use crate::state::lab::terminal::scrollback::Block;
use engine::{
    etcd::{
        etcdctl::{FileTask, Printed, Stream, Words, commands::find, exit::EXIT_BAD_ARGS},
        server::Request,
    },
    lab::script::{Command, ParseError, run::Output},
    sim::timeline::Timeline,
};
use shell::txn::{TxnInput, quote};

/// The answers to a command's prompts.
#[derive(Clone, Default, PartialEq, Debug)]
pub(crate) struct Passwords {
    /// The lines that `user add` or `user passwd` has read.
    new: Vec<String>,
    login: Option<String>,
}

/// What a line brings along from its prompts.
#[derive(Clone, PartialEq, Debug)]
pub(crate) struct Answered {
    pub passwords: Passwords,
    /// The block that already shows the line.
    pub block: Option<Block>,
}

impl Passwords {
    /// Returns a line with these passwords in it, as a link has it.
    pub fn add_to(&self, line: &str) -> String {
        let mut added = String::new();
        if let Some(login) = &self.login {
            added += &format!(" --password={}", quote(login));
        }
        if !self.new.is_empty() {
            added += &format!(" <<<{}", quote(&self.new.join("\n")));
        }

        // `--` or a here-document would swallow them
        let words = tokens(line).take_while(|token| token.bytes != b"--" && !token.is_input);
        let end = words.last().map_or(line.len(), |token| token.span.end);
        format!("{}{added}{}", &line[..end], &line[end..])
    }
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Prompt {
    New,
    Confirmation,
    /// With `--interactive=false`, etcdctl reads the new password once, and prints nothing.
    Silent,
    Login,
}

/// A command's prompts, and the answers so far.
pub(super) struct PasswordDialog {
    line: String,
    /// The user who gets a new password.
    user: String,
    prompts: Vec<Prompt>,
    pub answers: Vec<String>,
    /// True if a transaction's lines follow the password.
    reads_txn: bool,
}

/// Returns true if a line sets a password, and doesn't have it.
pub(super) fn is_missing(mistake: &ParseError) -> bool {
    mistake.message == "the password is missing"
}

/// Returns the command of a line that only lacks its input, with a stand-in for that input.
pub(super) fn with_any_input(timeline: &Timeline, mistake: &ParseError) -> Option<Command> {
    if !is_missing(mistake) {
        return txn::empty(timeline, mistake);
    }
    parse(timeline, &format!("{} <<<''", mistake.line)).ok()?
}

impl PasswordDialog {
    /// Returns the dialog of a line, if it asks for a password. `parsed` is what the parser has made of the line.
    pub fn of_line(
        timeline: &Timeline,
        line: &str,
        parsed: &Result<Option<Command>, ParseError>,
    ) -> Option<PasswordDialog> {
        let stand_in = parsed.as_ref().err().and_then(|it| with_any_input(timeline, it));
        let command = parsed.as_ref().map_or(stand_in.as_ref(), Option::as_ref);
        let Command::Call { call, .. } = command? else { return None };
        // `curl` has other flags, and a command that only works on a file doesn't log in
        if call.http.is_some() || !matches!(call.file, None | Some(FileTask::Save(_))) {
            return None;
        }
        let (release, words) = (call.typed.release, &call.typed.words);
        let flags = Words::parse(words, &find(release, words).0.all_flags(release)).ok()?;
        let filled = |name| flags.text(name).map(|(text, _)| text).filter(|text| !text.is_empty());

        // a command with an input of its own reads its passwords there
        let is_txn = matches!(call.request, Request::Txn(_));
        if !is_txn && tokens(line).any(|token| token.is_input) {
            return None;
        }

        let user = if let Request::AuthUserAdd(add) = &call.request {
            let has_colon = flags.words.iter().any(|(_, word)| word.contains(&b':'));
            let is_given = has_colon || flags.on("no-password") || !add.password.is_empty();
            (!is_given).then_some(&add.name)
        } else if let Request::AuthUserChangePassword(change) = &call.request {
            Some(&change.name)
        } else {
            None
        };
        let mut prompts = match (user, flags.switch("interactive")) {
            (None, _) => Vec::new(),
            (Some(_), Some(false)) => vec![Prompt::Silent],
            (Some(_), _) => vec![Prompt::New, Prompt::Confirmation],
        };
        let has_secret = filled("password").is_some() || filled("auth-jwt-token").is_some();
        if !has_secret && filled("user").is_some_and(|name| !name.contains(':')) {
            prompts.push(Prompt::Login);
        }

        (!prompts.is_empty()).then(|| PasswordDialog {
            line: line.into(),
            user: user.cloned().unwrap_or_default(),
            prompts,
            answers: Vec::new(),
            reads_txn: is_txn && parsed.is_err(),
        })
    }

    /// Takes a typed line or a paste. Returns what follows the passwords, apart from the lines that go into `txn`.
    pub fn read(&mut self, text: &str, txn: &mut Option<TxnInput>) -> String {
        let lines: Vec<&str> =
            if text.is_empty() { vec![""] } else { text.split_inclusive('\n').collect() };
        let missing = self.prompts.len().saturating_sub(self.answers.len());
        let (answers, mut rest) = lines.split_at(missing.min(lines.len()));
        self.answers.extend(answers.iter().map(|line| line.trim_end_matches(['\r', '\n']).into()));

        if self.reads_txn && !rest.is_empty() {
            txn.get_or_insert_default().paste(&mut rest);
        }
        rest.concat()
    }

    /// Returns the error with which etcdctl exits, and how many prompts it has shown by then.
    fn failure(&self) -> Option<(&'static str, usize)> {
        match &self.answers[..] {
            _ if self.prompts.first() != Some(&Prompt::New) => None,
            [first, ..] if first.is_empty() => Some(("empty password", 1)),
            [first, second, ..] if first != second => Some(("given passwords are different", 2)),
            _ => None,
        }
    }

    /// Returns the prompts so far.
    pub fn shown(&self) -> String {
        let count = self.failure().map_or(self.answers.len() + 1, |(_, count)| count);
        let lines = self.prompts.iter().take(count).filter_map(|prompt| match prompt {
            Prompt::New => Some(format!("Password of {}:", self.user)),
            Prompt::Confirmation => {
                Some(format!("Type password of {} again for confirmation:", self.user))
            }
            Prompt::Silent => None,
            Prompt::Login => Some("Password:".into()),
        });
        lines.collect::<Vec<_>>().join("\n")
    }

    /// Returns the line with its passwords or etcdctl's error, or `None` while answers are missing.
    pub fn completed(&self, block: Block) -> Option<Result<TypedLine, Output>> {
        if let Some((error, _)) = self.failure() {
            let mut printed = Printed { parts: Vec::new(), code: EXIT_BAD_ARGS };
            printed.put(Stream::Err, format!("Error: {error}\n"));
            return Some(Err(Output { printed: Some(printed), ..Output::failed(error) }));
        }
        if self.answers.len() < self.prompts.len() {
            return None;
        }

        let mut passwords = Passwords::default();
        for (prompt, answer) in self.prompts.iter().zip(self.answers.iter().cloned()) {
            match prompt {
                Prompt::New | Prompt::Confirmation | Prompt::Silent => passwords.new.push(answer),
                Prompt::Login => passwords.login = Some(answer),
            }
        }
        let answered = Some(Answered { passwords, block: Some(block) });
        Some(Ok(TypedLine { answered, ..TypedLine::new(Ok(self.line.clone()), None) }))
    }
}
