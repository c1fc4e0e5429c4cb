//! Finds the commands in a block from a tutorial. Below a prompt, a line without one is the output
//! that the author got, and the lines below `txn` are its input.

use crate::pasted::{Cleaned, Open, has_prompt};
use crate::txn::{self, TxnInput};

/// A typed or pasted text, reduced to its commands.
#[derive(Default)]
pub struct Tutorial {
    pub commands: Cleaned,
    /// How many lines of output were left out, not counting empty ones.
    pub skipped: usize,
    /// If the text ends before the input of its last `txn` does: that input so far.
    pub open_txn: Option<TxnInput>,
}

/// Reads a text. A `txn` whose input is all there gets it as a here-string.
pub fn read(text: &str) -> Tutorial {
    let lines: Vec<&str> = text.split_inclusive('\n').collect();
    let (mut tutorial, mut open) = (Tutorial::default(), Open::default());
    let (mut rest, mut nesting) = (&lines[..], Nesting::default());
    let (mut has_prompts, mut is_output, mut start) = (false, false, 0);

    while let Some(whole) = rest.split_off_first() {
        let line = open.strip_prompt(whole);
        if !open.continues() && !nesting.is_open() {
            has_prompts |= has_prompt(whole);
            is_output = if has_prompts {
                line == *whole
            } else {
                // without prompts, only the result of a transaction is known to be output
                lines.len() > 1 && txn::is_result(line) || is_output && !txn::is_command(line)
            };
            if is_output {
                let is_blank = line.trim().is_empty() || line.trim_start().starts_with('#');
                tutorial.skipped += usize::from(!is_blank);
                continue;
            }
        }

        tutorial.commands.add(line, &mut open);
        if open.continues() {
            continue;
        }
        let outline = &tutorial.commands.outline[start..];
        let was_nested = nesting.is_open();
        nesting.read(outline);
        // as in bash, a command in a loop can't read the loop's own lines
        if !was_nested
            && !nesting.is_open()
            && let Some(end) = txn::end_of_command(outline)
        {
            let mut input = TxnInput::default();
            input.paste(&mut rest);
            tutorial.give_input(start + end, input);
        }
        start = tutorial.commands.text.len();
    }
    tutorial
}

impl Tutorial {
    fn give_input(&mut self, at: usize, input: TxnInput) {
        if input.part().is_some() {
            self.open_txn = Some(input);
            return;
        }
        let redirection = input.here_string();
        self.commands.text.insert_str(at, &redirection);
        self.commands.outline.insert_str(at, &" ".repeat(redirection.len()));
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
