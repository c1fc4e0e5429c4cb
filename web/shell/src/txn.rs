//! Collects the lines that `etcdctl txn` reads, after `etcdctl/ctlv3/command/txn_command.go`: three
//! parts, each ended by an empty line. The engine parses them.
//!
//! Tutorials print these lines between etcdctl's prompts, and add or drop empty lines freely. So if
//! a paste has those prompts, they divide the parts.

use crate::pasted::{clean_input, has_prompt};
use crate::wanted::{assignment, operands};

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

        let mut follows_gap = false;
        for whole in &lines[..length] {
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
            } else if !line.starts_with('#') && !line.starts_with("//") {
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

/// Returns true if a command's outline is a `txn`.
pub(crate) fn is_txn(command: &str) -> bool {
    let words = command.split_whitespace();
    let words: Vec<&str> = words.skip_while(|word| assignment(word).is_some()).collect();
    let program = words.iter().position(|word| word.ends_with("etcdctl"));
    let args = &words[program.map_or(0, |at| at + 1)..];

    // a variable may hold the program or its flags, and `c2:` names a client
    let mut operands = operands(args);
    operands.retain(|word| !word.starts_with('$') && !word.ends_with(':'));
    let is_alias = matches!(words[..], [_, "txn", "-i" | "--interactive"]);
    (operands == ["txn"] || is_alias) && !args.contains(&"-h") && !args.contains(&"--help")
}
