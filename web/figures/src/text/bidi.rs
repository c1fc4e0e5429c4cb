//! Keeps keys and values that are written from right to left from reordering the text around them.

use std::ops::Range;

/// Unicode's first-strong isolate and its end. What's between them has its own direction, and has
/// no effect on its neighbours.
const ISOLATE: char = '\u{2068}';
const END_ISOLATE: char = '\u{2069}';

fn is_leftward(c: char) -> bool {
    matches!(c, '\u{590}'..='\u{8ff}' | '\u{fb1d}'..='\u{fdff}' | '\u{fe70}'..='\u{feff}')
}

/// Returns true if a text's first letter is written from right to left. Browsers go by that letter.
pub fn begins_leftward(text: &str) -> bool {
    text.chars().find(|c| c.is_alphabetic()).is_some_and(is_leftward)
}

/// Isolates text that is written from right to left, so that it doesn't reorder the words around it.
pub fn isolate(text: String) -> String {
    if !text.chars().any(is_leftward) {
        return text;
    }

    // after Latin letters, a number that follows such a word would jump before it
    let is_mixed = !begins_leftward(&text);
    let mut marked = String::new();
    for (at, c) in text.char_indices() {
        marked.push(c);
        let next = text[at + c.len_utf8()..].chars().find(|c| c.is_alphanumeric());
        if is_mixed && is_leftward(c) && next.is_some_and(|c| c.is_ascii_digit()) {
            marked.push('\u{200e}');
        }
    }
    format!("{ISOLATE}{marked}{END_ISOLATE}")
}

/// Returns a command whose arguments stay in their order. The marks that do this are invisible, so
/// the result is only for reading, and not for running or copying.
pub fn isolate_arguments(command: &str) -> String {
    let mut marked = command.to_string();
    for span in leftward_spans(command).into_iter().rev() {
        marked.insert(span.end, END_ISOLATE);
        marked.insert(span.start, ISOLATE);
    }
    marked
}

/// Returns the parts of a command that each have to be isolated. Otherwise, a key and a value that
/// both run from right to left would change places.
pub fn leftward_spans(command: &str) -> Vec<Range<usize>> {
    // Such a text is a sentence or a single value, and not a command.
    if begins_leftward(command) || command.contains(ISOLATE) {
        return Vec::new();
    }

    let mut spans: Vec<Range<usize>> = Vec::new();
    for argument in arguments(command) {
        let text = &command[argument.clone()];
        if begins_leftward(text) {
            spans.push(argument);
            continue;
        }

        // In a mixed argument, a span goes on over spaces, and ends before other letters or digits.
        let mut is_in_span = false;
        for (offset, c) in text.char_indices() {
            let at = argument.start + offset;
            if is_leftward(c) {
                match spans.last_mut() {
                    Some(span) if is_in_span => span.end = at + c.len_utf8(),
                    Some(_) | None => spans.push(at..at + c.len_utf8()),
                }
                is_in_span = true;
            } else if c.is_alphanumeric() {
                is_in_span = false;
            }
        }
    }
    spans
}

/// Returns the places of a command's words, with their quotes. The command may have been shortened,
/// so a quote needn't be closed.
fn arguments(command: &str) -> Vec<Range<usize>> {
    let mut arguments = Vec::new();
    let (mut start, mut quote, mut is_escaped) = (0, None, false);
    for (at, c) in command.char_indices() {
        match (quote, c) {
            _ if is_escaped => is_escaped = false,
            (None | Some('"'), '\\') => is_escaped = true,
            (None, '"' | '\'') => quote = Some(c),
            (Some(open), _) if c == open => quote = None,
            (None, ' ' | '\t' | '\n' | ';') => {
                arguments.push(start..at);
                start = at + 1;
            }
            _ => {}
        }
    }
    arguments.push(start..command.len());
    arguments
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_argument_that_runs_from_right_to_left_is_isolated() {
        for expected in [
            "put pet cat",
            "put [שלום] [עולם]; get [שלום] --rev=2",
            "put \"k6[שלום עולם] 12\" v",
            "put ['مفتاح 12'] [\"ק \\\" ר\"] --lease=[ק]",
            "put a[ש]b[ל] [\"עולם ה…]",
            "שלום עולם",
        ] {
            let marked = isolate_arguments(&expected.replace(['[', ']'], ""));
            assert_eq!(marked.replace(ISOLATE, "[").replace(END_ISOLATE, "]"), expected);
            assert_eq!(isolate_arguments(&marked), marked);
        }
    }
}
