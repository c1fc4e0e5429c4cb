//! Finds the commands in a block from a tutorial. Below a prompt, a line without one is the output
//! that the author got, and so is a line that is marked with `> ` or reads like one of etcdctl's
//! answers. The lines below `txn` or a command that asks for a password are its input.

use crate::password::{self, PastedPasswords};
use crate::pasted::{Cleaned, Open, has_prompt};
use crate::txn::{self, Leftovers, TxnInput};
use crate::wanted;
use std::ops::Range;

/// A typed or pasted text, reduced to its commands.
#[derive(Default)]
pub struct Tutorial {
    pub commands: Cleaned,
    /// How many lines of output were left out, not counting empty ones.
    pub skipped: usize,
    /// If the text ends before the input of its last `txn` does: that input so far.
    pub open_txn: Option<TxnInput>,
    /// For each command that asks for passwords, in their order.
    pub passwords: Vec<PastedPasswords>,
    /// True if commands have a shell's prompt in front of them.
    pub has_prompts: bool,
}

/// Reads a text. A `txn` whose input is all there gets it as a here-string. `is_verb` knows the
/// first words of etcdctl's commands and the lab's.
pub fn read(text: &str, is_verb: fn(&str) -> bool) -> Tutorial {
    let lines: Vec<&str> = text.split_inclusive('\n').collect();
    let (mut tutorial, mut open) = (Tutorial::default(), Open::default());
    let (mut rest, mut nesting) = (&lines[..], Nesting::default());
    let (mut above, mut start) = (Above::Other, 0);

    while let Some(whole) = rest.split_off_first() {
        let line = open.strip_prompt(whole);
        if !open.continues() && !nesting.is_open() {
            tutorial.has_prompts |= has_prompt(whole);
            let is_output = if tutorial.has_prompts {
                line == *whole || is_marked(whole)
            } else {
                lines.len() > 1 && above.is_followed_by_output(line, rest.first(), is_verb)
            };
            if is_output {
                let is_blank =
                    ["", ">"].contains(&line.trim()) || line.trim_start().starts_with('#');
                tutorial.skipped += usize::from(!is_blank);
                let is_result = above == Above::TxnResult || txn::is_result(line);
                above = if is_result { Above::TxnResult } else { Above::Output };
                continue;
            }
        }

        tutorial.commands.add(line, &mut open);
        if open.continues() {
            continue;
        }
        let (was_nested, unread) = (nesting.is_open(), rest);
        let outline = &tutorial.commands.outline[start..];
        nesting.read(outline);
        if !outline.trim().is_empty() {
            above = match outline.contains("etcdctl") {
                true => Above::Etcdctl,
                false if command_words(outline).any(is_verb) => Above::Request,
                false => Above::Other,
            };
        }
        // as in bash, a command in a loop can't read the loop's own lines
        if !was_nested && !nesting.is_open() {
            tutorial.take_input(start, &mut rest, is_verb);
        }
        let taken = &unread[..unread.len() - rest.len()];
        if taken.iter().any(|line| password::after_prompt(line).is_some()) {
            above = Above::Output;
        }
        start = tutorial.commands.text.len();
    }
    tutorial
}

/// What is above a line, in a text without prompts.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Above {
    /// A command with the word `etcdctl`, as tutorials write it.
    Etcdctl,
    /// A command of the lab, or one of etcdctl without that word.
    Request,
    Output,
    /// The result of a transaction, whose keys and values may look like anything.
    TxnResult,
    Other,
}

impl Above {
    fn is_followed_by_output(
        self,
        line: &str,
        next: Option<&&str>,
        is_verb: fn(&str) -> bool,
    ) -> bool {
        // an alias or a variable may stand for etcdctl
        let is_command = || {
            txn::is_command(line)
                || wanted::begins_with_program(line)
                || line.split_whitespace().take(2).any(is_verb)
        };
        let is_output = is_marked(line) || is_answer(line, next);
        // a key, a count or `OK`. Several words may be a command that we don't have
        let is_word = line.split_whitespace().count() == 1 && !line.trim().starts_with(['#', '(']);
        txn::is_result(line)
            || match self {
                Above::Etcdctl => is_output || is_word && !is_command(),
                Above::Request => is_output,
                Above::Output => is_output || !is_command(),
                Above::TxnResult => !txn::is_command(line),
                Above::Other => false,
            }
    }
}

/// How those answers of etcdctl begin that have several words and no ID.
const ANSWERS: [&str; 12] = [
    "Authentication ",
    "Error: ",
    "Finished defragmenting ",
    "Leadership transferred ",
    "Member ",
    "Role ",
    "Snapshot saved ",
    "User ",
    "\"ClusterID\" ",
    "compacted revision ",
    "found ",
    "memberID:",
];

/// Returns true if a line reads like one of etcdctl's answers. No command does.
fn is_answer(line: &str, next: Option<&&str>) -> bool {
    let is_json = |text: &str| text.trim_start().starts_with(['"', '{']);
    let is_id = |word: &str| word.len() > 8 && word.chars().all(|c| c.is_ascii_hexdigit());
    let line = line.trim();
    match line.split_whitespace().take(3).collect::<Vec<_>>()[..] {
        ["{" | "["] => next.is_some_and(|next| is_json(next)),
        ["lease", id, ..] => is_id(id),
        [_, "is", "healthy:" | "unhealthy:"] => true,
        // a row of `member list` or `endpoint status`
        [first, second, _] if first.ends_with(',') && second.ends_with(',') => true,
        _ => ["{\"", "[{"].iter().chain(&ANSWERS).any(|start| line.starts_with(start)),
    }
}

/// Returns true if a line is marked as output. Some tutorials use the same sign as their prompt.
fn is_marked(line: &str) -> bool {
    let Some(rest) = line.trim().strip_prefix('>') else { return false };
    rest.is_empty() || rest.starts_with(' ') && !txn::is_command(rest)
}

/// Returns the commands in a line's outline that read from the terminal, without their redirections.
fn reading_commands(outline: &str) -> Vec<Range<usize>> {
    let (mut commands, mut start) = (Vec::new(), 0);
    let last_input = outline.rfind('<');
    for command in outline.split([';', '\n', '|', '&']) {
        let is_piped = outline[..start].ends_with('|') && !outline[..start].ends_with("||");
        let words = command.split(" 2>").next().and_then(|it| it.split('>').next());
        let words = words.unwrap_or_default().trim_end();
        if !is_piped && last_input < Some(start) {
            commands.push(start + words.len() - words.trim_start().len()..start + words.len());
        }
        start += command.len() + 1;
    }
    commands
}

impl Tutorial {
    /// Takes what the commands from `start` on read from the lines below them.
    fn take_input(&mut self, start: usize, lines: &mut &[&str], is_verb: fn(&str) -> bool) {
        for span in reading_commands(&self.commands.outline[start..]) {
            let span = start + span.start..start + span.end;
            let command = self.commands.text.get(span.clone()).unwrap_or_default();
            let count = password::count(command);
            if count > 0 {
                self.passwords.push(PastedPasswords::take(command, count, lines, self.has_prompts));
            }
            if txn::is_txn(&self.commands.outline[span.clone()], is_verb) {
                let mut input = TxnInput::default();
                input.paste(lines);
                // below a prompt, such lines are skipped as output anyway
                if !self.has_prompts {
                    self.guard(span.end, &Leftovers::take(lines, is_verb));
                }
                return self.give_input(span.end, input);
            }
        }
    }

    /// Lets the leftovers run only if the `txn` that ends at `end` succeeds.
    fn guard(&mut self, end: usize, leftovers: &Leftovers) {
        let rest = self.commands.outline[end..].trim_end();
        // behind another command, nothing tells how the transaction went
        if rest.replace(">&", "").contains([';', '|', '&']) {
            self.skipped += leftovers.count();
        } else {
            self.insert(end + rest.len(), &leftovers.guarded());
        }
    }

    fn insert(&mut self, at: usize, text: &str) {
        self.commands.text.insert_str(at, text);
        self.commands.outline.insert_str(at, &" ".repeat(text.len()));
    }

    fn give_input(&mut self, at: usize, input: TxnInput) {
        if input.part().is_some() {
            self.open_txn = Some(input);
            return;
        }
        self.insert(at, &input.here_string());
    }
}

/// The loops, branches, brackets and pipes that continue in the next line.
#[derive(Default)]
struct Nesting {
    depth: usize,
    ends_in_operator: bool,
}

impl Nesting {
    fn is_open(&self) -> bool {
        self.depth > 0 || self.ends_in_operator
    }

    fn read(&mut self, outline: &str) {
        let (mut opened, mut closed) = (outline.matches('(').count(), outline.matches(')').count());
        for word in command_words(outline) {
            opened += usize::from(["for", "while", "until", "if", "{"].contains(&word));
            closed += usize::from(["done", "fi", "}"].contains(&word));
        }
        self.depth = (self.depth + opened).saturating_sub(closed);
        self.ends_in_operator = ["|", "&&"].iter().any(|sign| outline.trim_end().ends_with(sign));
    }
}

/// Returns the keywords and the names of the commands in a [`Cleaned::outline`].
pub fn command_words(outline: &str) -> impl Iterator<Item = &str> {
    const BEFORE_COMMAND: [&str; 9] =
        ["do", "then", "else", "elif", "if", "while", "until", "{", "!"];
    outline.split([';', '\n', '|', '&', '(', ')']).flat_map(|command| {
        let words = command.split_whitespace();
        let keywords = words.clone().take_while(|word| BEFORE_COMMAND.contains(word)).count();
        words.take(keywords + 1)
    })
}
