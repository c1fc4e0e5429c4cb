//! Collects the lines that `etcdctl txn` reads, after `etcdctl/ctlv3/command/txn_command.go`: three
//! parts, each ended by an empty line. The engine parses them.
//!
//! Tutorials print these lines between etcdctl's prompts, and add or drop empty lines freely. So if
//! a paste has those prompts, they divide the parts. Otherwise an empty line too many leaves requests
//! over. bash would refuse those, but here `del a` is a command, so it must only run if the
//! transaction has.

use crate::pasted::{Cleaned, Open, clean_input, has_prompt};
use crate::wanted::{assignment, begins_with_program, operands};

/// A part of a transaction.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum TxnPart {
    Compares,
    Success,
    Failure,
}

impl TxnPart {
    const ALL: [TxnPart; 3] = [TxnPart::Compares, TxnPart::Success, TxnPart::Failure];

    /// Returns what `txn -i` prints before it reads this part.
    pub fn prompt(self) -> &'static str {
        match self {
            TxnPart::Compares => "compares:",
            TxnPart::Success => "success requests (get, put, del):",
            TxnPart::Failure => "failure requests (get, put, del):",
        }
    }

    /// Recognizes a prompt. etcd's own manual prints them as comments, and with `delete`.
    pub(crate) fn of_prompt(line: &str) -> Option<TxnPart> {
        let start =
            line.trim().trim_start_matches(['#', ' ']).split_inclusive([':', '(']).next()?;
        let is_meant = |part: &TxnPart| part.prompt().split_inclusive('(').next() == Some(start);
        TxnPart::ALL.into_iter().find(is_meant)
    }
}

/// The input of a transaction so far.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct TxnInput {
    lines: Vec<String>,
    finished_parts: usize,
}

impl TxnInput {
    /// Returns the part that the next line belongs to, or `None` once the input is complete.
    pub fn part(&self) -> Option<TxnPart> {
        TxnPart::ALL.get(self.finished_parts).copied()
    }

    /// Adds a line as etcdctl reads it.
    pub fn push(&mut self, line: &str) {
        let line = clean_input(line);
        self.finished_parts += usize::from(line.trim().is_empty());
        self.lines.push(line.trim().into());
    }

    /// Takes the lines that belong to the transaction from the front of a paste.
    pub fn paste(&mut self, lines: &mut &[&str]) {
        let length = lines.iter().take_while(|it| !is_result(it) && !is_command(it)).count();
        let has_labels = lines[..length].iter().any(|line| TxnPart::of_prompt(line).is_some());
        let has_line_end = lines.last().is_some_and(|line| line.ends_with('\n'));

        let is_filler = |line: &&&str| line.trim().is_empty() || is_comment(line.trim());
        let gap = lines[..length].iter().take_while(is_filler).count();
        let mut own = &lines[..length];
        // an empty line above the comparisons would turn them into requests, and shift the other parts
        if self.part() == Some(TxnPart::Compares)
            && own.get(gap).is_some_and(|it| is_comparison(it))
        {
            (own, *lines) = (&own[gap..], &lines[gap..]);
        }

        let mut follows_gap = false;
        for whole in own {
            let Some(part) = self.part() else { return };
            let line = whole.trim().trim_start_matches('>').trim_start();
            let is_last_part = part == TxnPart::Failure;
            if let Some(next) = TxnPart::of_prompt(line) {
                while self.part().is_some_and(|part| part < next) {
                    self.push("");
                }
            } else if line.is_empty() {
                let has_request = self.lines.last().is_some_and(|last| !last.is_empty());
                if !has_labels || is_last_part && has_request {
                    self.push("");
                }
            } else if !is_comment(line) {
                if has_labels && is_last_part && follows_gap && !is_request(line) {
                    break;
                }
                self.push(line);
            }
            follows_gap = line.is_empty();
            *lines = &lines[1..];
        }

        // a printed transaction seldom has its last empty lines
        let is_last_part = self.part() == Some(TxnPart::Failure);
        if !lines.is_empty() || is_last_part && (has_labels || has_line_end) {
            while self.part().is_some() {
                self.push("");
            }
        }
    }

    /// Returns the redirection that gives a command this input. Missing parts are empty.
    pub fn here_string(&self) -> String {
        let mut lines = self.lines.clone();
        lines.extend((self.finished_parts..TxnPart::ALL.len()).map(|_| String::new()));
        format!(" <<<{}", quote(&lines.join("\n")))
    }

    /// Returns the input as a terminal shows it, with etcdctl's prompts if `has_prompts`.
    pub fn shown(&self, has_prompts: bool) -> String {
        let mut shown = Vec::new();
        for (part, lines) in TxnPart::ALL.iter().zip(self.lines.split(String::is_empty)) {
            shown.extend(has_prompts.then_some(part.prompt()));
            shown.extend(lines.iter().map(String::as_str).chain([""]));
        }
        shown.join("\n")
    }
}

/// Returns typed lines as one word that fits into one line.
pub fn quote(text: &str) -> String {
    format!("$'{}'", text.replace('\\', "\\\\").replace('\'', "\\'").replace('\n', "\\n"))
}

/// Returns true if a line begins the output of a transaction.
pub(crate) fn is_result(line: &str) -> bool {
    ["SUCCESS", "FAILURE"].contains(&line.trim().trim_start_matches(['>', ' ']))
}

/// Returns true if a line is meant for a shell, and so is neither a transaction's input nor its
/// output.
pub fn is_command(line: &str) -> bool {
    let mut words = line
        .split_whitespace()
        .take_while(|word| !word.contains(['#', '(']) && !word.starts_with("//"));
    let is_program =
        words.clone().next() == Some("txn") || words.any(|word| word.ends_with("etcdctl"));
    has_prompt(line) || is_program && !is_request(line)
}

fn is_request(line: &str) -> bool {
    matches!(line.split_whitespace().next(), Some("put" | "get" | "del"))
}

fn is_comparison(line: &str) -> bool {
    let target = line.trim_start().split_once("(\"").map(|(target, _)| target);
    target.is_some_and(|target| target.chars().all(|c| c.is_ascii_lowercase()))
}

fn is_comment(line: &str) -> bool {
    line.starts_with('#') || line.starts_with("//")
}

/// The bare requests right below a complete transaction, which may have been meant as a part of it.
#[derive(Clone, Default, Debug)]
pub struct Leftovers(Vec<String>);

impl Leftovers {
    /// Takes them from the front of a paste, up to the next command of another kind.
    pub fn take(lines: &mut &[&str], is_verb: fn(&str) -> bool) -> Leftovers {
        let is_other = |line: &str| {
            let has_verb = line.split_whitespace().take(2).any(is_verb);
            is_command(line)
                || is_result(line)
                || begins_with_program(line)
                || has_verb && !is_request(line)
        };
        let (mut open, mut length, mut is_in_request) = (Open::default(), 0, false);
        for (at, line) in lines.iter().enumerate() {
            if !open.continues() {
                if is_comment(line.trim()) {
                    continue;
                }
                if is_other(line) {
                    break;
                }
                is_in_request = is_request(line);
            }
            Cleaned::default().add(line, &mut open);
            if is_in_request {
                length = at + 1;
            }
        }

        let taken = lines.split_off(..length).unwrap_or_default();
        Leftovers(taken.iter().map(|line| line.trim_end_matches(['\r', '\n']).into()).collect())
    }

    /// Returns how many of the lines have text.
    pub fn count(&self) -> usize {
        self.0.iter().filter(|line| !line.trim().is_empty() && !is_comment(line.trim())).count()
    }

    /// Returns the words that, behind a command, run these lines only if it succeeds.
    pub fn guarded(&self) -> String {
        if self.0.is_empty() {
            return String::new();
        }
        format!(" && {{\n{}\n}}", self.0.join("\n").trim_start())
    }
}

/// Returns true if a command's outline is a `txn`, even one that will be refused, because its lines are no commands either.
pub(crate) fn is_txn(command: &str, is_verb: fn(&str) -> bool) -> bool {
    let words = command.split_whitespace();
    let words: Vec<&str> = words.skip_while(|word| assignment(word).is_some()).collect();
    let program = words.iter().position(|word| word.ends_with("etcdctl"));
    let args = &words[program.map_or(0, |at| at + 1)..];

    // a variable may hold the program or its flags, and `c2:` names a client
    let mut operands = operands(args);
    operands.retain(|word| !word.starts_with('$') && !word.ends_with(':'));
    let is_meant = match operands[..] {
        ["txn", ..] => true,
        // the first word is an alias, a mistyped etcdctl, or the value of an unknown flag
        [first, "txn"] => !is_verb(first) && !begins_with_program(first),
        _ => false,
    };
    is_meant && !args.contains(&"-h") && !args.contains(&"--help")
}
