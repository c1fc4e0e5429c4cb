//! Finds the commands that ask for passwords, and the answers that were pasted below them. The prompts are those of
//! `etcdctl/ctlv3/command/user_command.go` and `global.go`.
//!
//! A tutorial seldom prints a password. So the next command mustn't be taken for one, as it would be in a real terminal.

use crate::txn::{self, TxnPart};
use crate::wanted::{assignment, operands};

/// The answers below one command of a paste. You type those that are missing.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct PastedPasswords {
    /// The command as it's written.
    pub command: String,
    pub answers: Vec<String>,
    pub is_complete: bool,
}

/// Returns true if these words name a user to log in as, and have no password for it.
pub(crate) fn asks_to_log_in(words: &[&str]) -> bool {
    let value = |flag: &str, variable: &str| {
        let pairs = words.iter().zip([&""].into_iter().chain(words));
        let values = pairs.filter_map(|(word, before)| match word.split_once('=') {
            _ if *before == flag => Some(*word),
            Some((name, value)) if name == flag || name == variable => Some(value),
            _ => None,
        });
        values.last().filter(|value| !value.trim_matches(['\'', '"']).is_empty())
    };
    value("--user", "ETCDCTL_USER").is_some_and(is_bare_name)
        && value("--password", "ETCDCTL_PASSWORD").is_none()
        && value("--auth-jwt-token", "ETCDCTL_AUTH_JWT_TOKEN").is_none()
}

/// A variable may hold `name:password` too.
fn is_bare_name(word: &str) -> bool {
    !word.contains([':', '$'])
}

/// Returns how many passwords a command reads, as far as its words tell.
pub(crate) fn count(command: &str) -> usize {
    let words: Vec<&str> = command.split_whitespace().filter(|word| *word != "\\").collect();
    // `docker exec --user` and its like have nothing to do with etcd's users
    let program = words.iter().position(|word| word.ends_with("etcdctl"));
    let (before, args) = words.split_at(program.unwrap_or(0));
    let settings = before.iter().filter(|word| assignment(word).is_some());
    let own: Vec<&str> = settings.chain(args).copied().collect();
    if own.iter().any(|word| ["-h", "--help", "help", "curl", "export"].contains(word)) {
        return 0;
    }

    let has = |flag: &str| own.iter().any(|word| word.starts_with(flag));
    let sets_password = operands(args).windows(3).any(|words| match words {
        ["user", "add", name] => {
            is_bare_name(name) && !has("--no-password") && !has("--new-user-password")
        }
        _ => words[..2] == ["user", "passwd"],
    });
    let for_new_password = if has("--interactive=false") { 1 } else { 2 };
    usize::from(sets_password) * for_new_password + usize::from(asks_to_log_in(&own))
}

/// Returns what follows etcdctl's prompt, if a line begins with one.
pub(crate) fn after_prompt(line: &str) -> Option<&str> {
    let (prompt, rest) = line.trim().trim_start_matches(['>', '#', ' ']).split_once(':')?;
    let is_prompt = prompt == "Password"
        || ["Password of ", "Type password of "].iter().any(|start| prompt.starts_with(start));
    is_prompt.then(|| rest.trim())
}

impl PastedPasswords {
    /// Takes up to `count` answers from the front of a paste. If the paste has a shell's prompts, a single word is output.
    pub(crate) fn take(
        command: &str,
        count: usize,
        lines: &mut &[&str],
        has_prompts: bool,
    ) -> PastedPasswords {
        let mut answers: Vec<String> = Vec::new();
        let mut has_gap = false;
        for _ in 0..count {
            let Some(line) = lines.first().map(|line| line.trim()) else { break };
            let is_repeated = lines.get(1).is_some_and(|next| count > 1 && next.trim() == line)
                || answers.last().is_some_and(|last| last == line);
            let answer = match after_prompt(line) {
                Some(rest) => Some(rest).filter(|rest| is_word(rest) && !is_placeholder(rest)),
                None if is_other_input(line) => break,
                None if is_repeated || is_word(line) && !has_prompts => Some(line),
                None => break,
            };
            // after a missing answer, the others would go to the wrong prompts
            has_gap |= answer.is_none();
            if !has_gap {
                answers.extend(answer.map(String::from));
            }
            *lines = &lines[1..];
        }
        PastedPasswords { command: command.into(), is_complete: answers.len() == count, answers }
    }
}

fn is_word(text: &str) -> bool {
    !text.is_empty() && !text.contains(char::is_whitespace)
}

/// Returns true for `******`, `<password>` and their like.
fn is_placeholder(word: &str) -> bool {
    word.chars().all(|sign| "*•.…".contains(sign)) || word.starts_with(['<', '(', '（', '[', '#'])
}

/// Returns true if a line is meant for the shell or a transaction, or is marked as output.
fn is_other_input(line: &str) -> bool {
    let is_setting = assignment(line).is_some_and(|(name, _)| !name.contains(char::is_lowercase));
    line.is_empty()
        || line.starts_with(['#', '>'])
        || is_setting
        || txn::is_command(line)
        || TxnPart::of_prompt(line).is_some()
}
