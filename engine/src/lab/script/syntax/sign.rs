//! The parts of a shell's syntax that this language doesn't have, with an error message for each. Also has the
//! escapes of `$'…'`, after bash's `ansicstr`.

use crate::{base::Text, etcd::etcdctl::Stream, lab::script::error::ParseError};
use std::ops::Range;

/// Why a line is refused.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Refused {
    /// `|`
    Pipe,
    /// `&&`, `||`
    Condition,
    /// `&`
    Background,
    /// `>`, `>>`, `&>`
    File,
    /// `<`, `<<`
    Input,
    /// `(`, `)`
    Group,
    /// `$NAME`
    Variable,
    /// `$(`, a backquote
    Substitution,
    /// `{a,b}`
    Braces,
    /// `~`
    Home,
    /// A long dash, which a word processor has made of two short ones.
    Dash,
    /// `;` without a command before it.
    Empty,
    Unclosed(char),
    /// A backslash at the very end.
    Backslash,
    /// `<<END` without a line that consists of this word.
    Endless,
}

impl Refused {
    /// Returns the error for this part of the line.
    pub(crate) fn at(self, line: &str, span: Range<usize>) -> ParseError {
        let marked = line.get(span.clone()).unwrap_or_default().to_string();
        let (message, remedy) = self.says(&marked);
        let written = self.bash(line, &span).map(|text| (Stream::Err, text));
        ParseError::new(line, span, message, remedy)
            .written(BASH_SYNTAX, written.into_iter().collect())
    }

    /// Returns bash's own error if bash would refuse the line too.
    fn bash(self, line: &str, span: &Range<usize>) -> Option<String> {
        let said = |what: &str| format!("bash: -c: line 1: {what}\n");
        if let Refused::Unclosed(quote) = self {
            return Some(said(&format!("unexpected EOF while looking for matching `{quote}'")));
        }
        (self == Refused::Empty).then(|| {
            let before = line.get(..span.start).unwrap_or_default();
            let token = if before.ends_with(';') { ";;" } else { ";" };
            let begin = before.rfind('\n').map_or(0, |at| at + 1);
            let typed = line.get(begin..).and_then(|line| line.lines().next());
            let typed = said(&format!("`{}'", typed.unwrap_or_default()));
            said(&format!("syntax error near unexpected token `{token}'")) + &typed
        })
    }

    /// Returns the message, and what to write instead.
    fn says(self, marked: &str) -> (Text, Text) {
        let quoted = text!("write '{}' if you mean the text", marked);
        let (message, remedy) = match self {
            Refused::Pipe => (
                text!("you can't pipe an answer into another program here"),
                text!("leave out {} and everything after it, or {}", marked, quoted),
            ),
            Refused::Condition => (
                text!("one command can't depend on another here"),
                text!("write ; to run one after the other, or {}", quoted),
            ),
            Refused::Background => (
                text!("you can't run a command in the background here"),
                text!("write ; to run one after the other, or {}", quoted),
            ),
            Refused::File => (
                text!("there are no files here to write to"),
                text!("leave out {} and everything after it, or {}", marked, quoted),
            ),
            Refused::Input => (
                text!("there are no files here to read from"),
                text!("write <<< and the text itself, or {}", quoted),
            ),
            Refused::Endless => (
                text!("the text after << has no last line"),
                text!("end it with a line that has only the word after <<"),
            ),
            Refused::Group => (
                text!("you can't group commands here"),
                text!("write them one after the other with ; in between, or {}", quoted),
            ),
            Refused::Variable => (
                text!("there are no variables here"),
                text!("write the value itself, or {}", quoted),
            ),
            Refused::Substitution => (
                text!("you can't put one command inside another here"),
                text!("write what it would print, or put the text in '…'"),
            ),
            Refused::Braces => (
                text!("braces don't turn into several words here"),
                text!("write the words one by one, or {}", quoted),
            ),
            Refused::Dash => {
                (text!("this is a long dash and not --"), text!("write -- instead, or {}", quoted))
            }
            Refused::Home => (text!("there's no home directory here"), quoted),
            Refused::Empty => (
                text!("there's nothing before this ;"),
                text!("leave it out, or write ';' if you mean the text"),
            ),
            Refused::Unclosed(quote) => {
                let remedy = text!(
                    "close it with another {}, or write \\{} for the character itself",
                    quote,
                    quote
                );
                return (text!("the quote {} isn't closed", quote), remedy);
            }
            Refused::Backslash => (
                text!("there's nothing after the last backslash"),
                text!("write what comes next, or write '\\'"),
            ),
        };
        (message, remedy)
    }
}

/// bash's exit code if it can't parse a line.
const BASH_SYNTAX: u8 = 2;

/// The characters after a backslash in `$'…'`, and the bytes that they stand for.
pub(super) const ANSI_C: [(char, u8); 10] = [
    ('\\', b'\\'),
    ('\'', b'\''),
    ('n', b'\n'),
    ('r', b'\r'),
    ('t', b'\t'),
    ('a', 7),
    ('b', 8),
    ('f', 12),
    ('v', 11),
    ('e', 27),
];

/// Reads the characters after a backslash and returns how many bytes of the text they take up.
pub(super) fn ansi_c(rest: &str, bytes: &mut Vec<u8>) -> usize {
    let Some(letter) = rest.chars().next() else {
        bytes.push(b'\\');
        return 0;
    };
    if let Some((_, byte)) = ANSI_C.iter().find(|(known, _)| *known == letter) {
        bytes.push(*byte);
        return 1;
    }
    match letter {
        'E' => bytes.push(27),
        '"' | '?' => bytes.push(letter as u8),
        'x' | 'u' | 'U' | '0'..='7' => {
            if let Some(taken) = numbered(letter, rest, bytes) {
                return taken;
            }
            bytes.push(b'\\');
            return 0;
        }
        'c' if rest.len() > 1 && rest.is_char_boundary(2) => {
            bytes.push(rest.as_bytes()[1].to_ascii_uppercase() & 0x1f);
            return 2;
        }
        _ => {
            bytes.push(b'\\');
            return 0;
        }
    }
    1
}

/// `\xff`, `\u4e2d`, `\101`
fn numbered(letter: char, rest: &str, bytes: &mut Vec<u8>) -> Option<usize> {
    let (skip, most, radix) = match letter {
        'x' => (1, 2, 16),
        'u' => (1, 4, 16),
        'U' => (1, 8, 16),
        _ => (0, 3, 8),
    };
    let digits = rest[skip..].chars().take(most).take_while(|c| c.is_digit(radix)).count();
    let number = u32::from_str_radix(&rest[skip..skip + digits], radix).ok()?;
    match letter {
        'u' | 'U' => {
            let c = char::from_u32(number)?;
            bytes.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes());
        }
        _ => bytes.push((number & 0xff) as u8),
    }
    Some(skip + digits)
}
