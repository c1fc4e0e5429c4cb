//! Splits a text into commands and words, as bash does: spaces separate words, `;` and line ends separate commands,
//! quotes and backslashes keep words together, and `#` begins a comment. Every word remembers its position, so that
//! an error can point at it.
//!
//! Nothing is expanded, and there are no other programs. Where bash would do more than split (`|`, `>`, `&&`,
//! `$NAME`, `{a,b}`), the line is refused, and the error says what to write instead. If such a character were taken
//! as part of a word, the command would silently write a wrong key. `partition n1 | n2` and `cut n1 -> n2` are
//! allowed. Unlike in bash, `$'\x00'` is a zero byte, because keys are bytes. The other escapes follow bash's
//! `ansicstr`.
//!
//! Also unlike in bash, special spaces separate words, characters without a width are dropped, and
//! a `Lookalike` is refused. In quotes, they're all text.

use crate::{
    base::{
        Text,
        pasted::lookalike::{Lookalike, is_invisible, is_special_space, is_zero_width},
    },
    etcd::etcdctl::Stream,
    lab::script::ParseError,
};
use std::ops::Range;

/// One word.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Token {
    /// The word itself, without quotes and escapes.
    pub bytes: Vec<u8>,
    /// The word's position in the line, in bytes.
    pub span: Range<usize>,
    /// True if this isn't a word but the command's standard input: the word after `<<<`, or the lines after `<<END`.
    pub is_input: bool,
}

impl Token {
    pub(super) fn word(bytes: impl Into<Vec<u8>>, span: Range<usize>) -> Token {
        Token { bytes: bytes.into(), span, is_input: false }
    }
}

/// A command in a text: its words, and the part of the text that it takes up.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Piece {
    pub tokens: Vec<Token>,
    /// From the command's first byte to its last, without the `;` or the line end after it.
    pub span: Range<usize>,
}

/// Splits a text into commands, line by line. If there is a mistake in a line, the whole line is refused, but the
/// next one is still read.
pub fn pieces(text: &str) -> Vec<Result<Piece, ParseError>> {
    let mut reader = Reader { line: text, at: 0, ends: None };
    let mut out = Vec::new();
    while reader.peek().is_some() {
        let start = reader.at;
        match reader.line() {
            Ok(line) => out.extend(line.into_iter().map(Ok)),
            Err(mistake) => {
                let end = reader.line_end();
                let line = reader.line.get(start..end).unwrap_or_default();
                let span = mistake.span.start - start..mistake.span.end - start;
                out.push(Err(ParseError { line: line.into(), span, ..mistake }));
                reader.at = end;
            }
        }
    }
    out
}

struct Reader<'a> {
    line: &'a str,
    at: usize,
    /// The word that ends the here-document (`<<END`) whose lines come next.
    ends: Option<Vec<u8>>,
}

impl Reader<'_> {
    fn peek(&self) -> Option<char> {
        self.rest().chars().next()
    }

    fn rest(&self) -> &str {
        &self.line[self.at..]
    }

    /// Returns the place of the next line end, or the end of the text.
    fn line_end(&self) -> usize {
        self.rest().find('\n').map_or(self.line.len(), |n| self.at + n)
    }

    fn next(&mut self) -> Option<char> {
        let c = self.peek()?;
        self.at += c.len_utf8();
        Some(c)
    }

    /// Reads the commands up to the end of the line, and the line end itself.
    fn line(&mut self) -> Result<Vec<Piece>, ParseError> {
        let mut out = Vec::new();
        let mut tokens = Vec::new();
        loop {
            self.blanks();
            match self.peek() {
                None => break,
                Some('#') => self.at = self.line_end(),
                Some('\n') => {
                    self.next();
                    self.here_document(&mut tokens)?;
                    break;
                }
                Some('<') if self.rest().starts_with("<<") => tokens.push(self.input(&tokens)?),
                Some(';') => {
                    if tokens.is_empty() {
                        return Err(self.refuse(self.at..self.at + 1, Refused::Empty));
                    }
                    self.next();
                    out.push(piece(std::mem::take(&mut tokens)));
                }
                Some(_) => tokens.push(self.word(&tokens)?),
            }
        }
        if !tokens.is_empty() {
            out.push(piece(tokens));
        }
        Ok(out)
    }

    /// Reads `<<< WORD` or `<<END`. After `<<END`, the input is in the next lines, and `ends` holds the word that
    /// ends them.
    fn input(&mut self, before: &[Token]) -> Result<Token, ParseError> {
        let (start, is_word) = (self.at, self.rest().starts_with("<<<"));
        self.at += if is_word { 3 } else { 2 };
        self.blanks();
        let mut word = self.word(before)?;
        word.is_input = true;
        match is_word {
            true => word.bytes.push(b'\n'),
            false if word.bytes.is_empty() => {
                return Err(self.refuse(start..self.at, Refused::Input));
            }
            false => self.ends = Some(std::mem::take(&mut word.bytes)),
        }
        Ok(Token { span: start..word.span.end, ..word })
    }

    /// Reads the lines that belong to `<<END`, if the line before had one.
    fn here_document(&mut self, tokens: &mut [Token]) -> Result<(), ParseError> {
        let Some(end) = self.ends.take() else { return Ok(()) };
        let Some(token) = tokens.iter_mut().find(|token| token.is_input) else { return Ok(()) };
        loop {
            let rest = &self.line[self.at..];
            let length = rest.find('\n').map_or(rest.len(), |n| n + 1);
            let (line, is_last) = (&rest[..length], length == rest.len());
            self.at += length;
            if line.trim_end_matches(['\r', '\n']).as_bytes() == end {
                token.span.end = self.at - usize::from(line.ends_with('\n'));
                return Ok(());
            }
            token.bytes.extend(line.as_bytes());
            if is_last {
                return Err(self.refuse(token.span.clone(), Refused::Endless));
            }
        }
    }

    /// Skips the characters between words. A backslash before a line end continues the line.
    fn blanks(&mut self) {
        loop {
            match self.peek() {
                Some(' ' | '\t' | '\r') => self.at += 1,
                Some(c) if is_special_space(c) || is_zero_width(c) => self.at += c.len_utf8(),
                Some('\\') if self.continues() => self.at = self.line_end() + 1,
                _ => return,
            }
        }
    }

    /// Returns true if there is a backslash before a line end here.
    fn continues(&self) -> bool {
        self.rest().starts_with("\\\n") || self.rest().starts_with("\\\r\n")
    }

    /// Reads the next word. `before` has the earlier words of the same command.
    fn word(&mut self, before: &[Token]) -> Result<Token, ParseError> {
        let start = self.at;
        let mut bytes = Vec::new();
        // the characters outside quotes, because braces are special only there
        let mut bare = String::new();
        while let Some(c) = self.peek() {
            let word = &self.line[start..self.at];
            if let Some(lookalike) = Lookalike::at(word, self.rest()) {
                return Err(refuse_lookalike(self.line, self.at, lookalike));
            }
            match c {
                ' ' | '\t' | '\r' | '\n' | ';' => break,
                _ if is_special_space(c) => break,
                _ if is_invisible(word, self.rest()) => self.at += c.len_utf8(),
                '"' => self.double_quoted(&mut bytes)?,
                '\'' => self.single_quoted(&mut bytes)?,
                '\\' if self.continues() => self.at = self.line_end() + 1,
                '\\' => self.escaped(&mut bytes)?,
                '$' if self.rest().starts_with("$'") => self.ansi_c(&mut bytes)?,
                '$' if self.rest().starts_with("$\"") => self.at += 1,
                '$' | '`' => self.dollar(&mut bytes)?,
                '~' if self.at == start && self.is_home() => {
                    return Err(self.refuse(start..start + 1, Refused::Home));
                }
                '|' | '&' | '<' | '>' | '(' | ')' if !self.is_ours(c, before) => {
                    return Err(self.operator());
                }
                _ => {
                    self.next();
                    bare.push(c);
                    push(c, &mut bytes);
                    continue;
                }
            }
            bare.push(' ');
        }
        if has_braces(&bare) {
            return Err(self.refuse(start..self.at, Refused::Braces));
        }
        Ok(Token::word(bytes, start..self.at))
    }

    /// Returns true if the character belongs to one of the lab's own commands.
    fn is_ours(&self, sign: char, before: &[Token]) -> bool {
        let verb = before.first().map(|token| token.bytes.as_slice()).unwrap_or_default();
        let behind_dash = self.line[..self.at].ends_with('-');
        let next = before.get(1).map(|token| token.bytes.as_slice()).unwrap_or_default();
        let verb = match (verb, next) {
            (b"run", b"until")
            | (b"pause", b"when")
            | (b"odds" | b"decided" | b"breakpoint", _) => b"expect",
            _ => verb,
        };
        match (verb, sign) {
            (b"partition" | b"latency", '|') => !self.rest().starts_with("||"),
            (b"cut" | b"mend" | b"hold" | b"release", '>') => behind_dash,
            (b"cut" | b"mend" | b"hold" | b"release", '<') => self.rest().starts_with("<->"),
            (b"expect", '<' | '>') => {
                !self.rest().starts_with("<<") && !self.rest().starts_with(">>")
            }
            _ => false,
        }
    }

    fn is_home(&self) -> bool {
        let end = |c: char| c == '/' || c.is_whitespace() || c == ';';
        self.rest()[1..].chars().next().is_none_or(end)
    }

    fn operator(&self) -> ParseError {
        let sign = self.rest();
        let (length, why) = match sign.as_bytes() {
            [b'&', b'&', ..] | [b'|', b'|', ..] => (2, Refused::Condition),
            [b'|', ..] => (1, Refused::Pipe),
            [b'&', b'>', ..] | [b'>', b'>', ..] => (2, Refused::File),
            [b'&', ..] => (1, Refused::Background),
            [b'<', b'<', ..] => (2, Refused::Input),
            [b'<', ..] => (1, Refused::Input),
            [b'>', ..] => (1, Refused::File),
            _ => (1, Refused::Group),
        };
        self.refuse(self.at..self.at + length, why)
    }

    /// Reads `$` or a backquote. The line is refused if bash would substitute something here.
    fn dollar(&mut self, bytes: &mut Vec<u8>) -> Result<(), ParseError> {
        let behind = self.rest()[1..].chars().next();
        let refused = match behind {
            _ if self.peek() == Some('`') => Some((1, Refused::Substitution)),
            Some('(') => Some((2, Refused::Substitution)),
            Some('{') => Some((self.rest().find('}').map_or(2, |n| n + 1), Refused::Variable)),
            Some(c) if c == '_' || c.is_ascii_alphabetic() => {
                let name = |c: char| c == '_' || c.is_ascii_alphanumeric();
                let end = self.rest()[1..].find(|c| !name(c)).map_or(self.rest().len(), |n| n + 1);
                Some((end, Refused::Variable))
            }
            Some(c) if c.is_ascii_digit() || "@*#?-$!".contains(c) => Some((2, Refused::Variable)),
            _ => None,
        };
        if let Some((length, why)) = refused {
            return Err(self.refuse(self.at..self.at + length, why));
        }
        self.next();
        bytes.push(b'$');
        Ok(())
    }

    fn single_quoted(&mut self, bytes: &mut Vec<u8>) -> Result<(), ParseError> {
        let start = self.at;
        self.next();
        loop {
            match self.next() {
                Some('\'') => return Ok(()),
                Some(c) => push(c, bytes),
                None => return Err(self.unclosed(start, '\'')),
            }
        }
    }

    /// Reads a text in double quotes. A backslash is an escape only before characters that would otherwise be
    /// special.
    fn double_quoted(&mut self, bytes: &mut Vec<u8>) -> Result<(), ParseError> {
        let start = self.at;
        self.next();
        loop {
            match self.peek() {
                Some('"') => {
                    self.next();
                    return Ok(());
                }
                Some('\\') if self.continues() => self.at = self.line_end() + 1,
                Some('\\') if self.rest()[1..].starts_with(['$', '`', '"', '\\']) => {
                    self.escaped(bytes)?
                }
                Some('$' | '`') => self.dollar(bytes)?,
                Some(c) => {
                    self.next();
                    push(c, bytes);
                }
                None => return Err(self.unclosed(start, '"')),
            }
        }
    }

    /// `$'…'`
    fn ansi_c(&mut self, bytes: &mut Vec<u8>) -> Result<(), ParseError> {
        let start = self.at;
        self.at += 2;
        loop {
            match self.next() {
                Some('\'') => return Ok(()),
                Some('\\') => self.at += ansi_c(self.rest(), bytes),
                Some(c) => push(c, bytes),
                None => return Err(self.unclosed(start, '\'')),
            }
        }
    }

    fn escaped(&mut self, bytes: &mut Vec<u8>) -> Result<(), ParseError> {
        let start = self.at;
        self.next();
        let c = self.next().ok_or_else(|| self.refuse(start..start + 1, Refused::Backslash))?;
        push(c, bytes);
        Ok(())
    }

    fn refuse(&self, span: Range<usize>, why: Refused) -> ParseError {
        let (message, remedy) = why.explain(self.line.get(span.clone()).unwrap_or_default());
        let written = why.bash(self.line, &span).map(|text| (Stream::Err, text));
        ParseError::new(self.line, span, message, remedy)
            .written(BASH_SYNTAX, written.into_iter().collect())
    }

    fn unclosed(&self, start: usize, quote: char) -> ParseError {
        self.refuse(start..start + 1, Refused::Unclosed(quote))
    }
}

/// Returns the error for a lookalike that begins at a byte of the line.
pub(super) fn refuse_lookalike(line: &str, at: usize, lookalike: Lookalike) -> ParseError {
    let length = match lookalike {
        Lookalike::Dash(length) => length,
        Lookalike::FullWidth { written, .. } => written.len_utf8(),
    };
    Reader { line, at, ends: None }.refuse(at..at + length, Refused::Lookalike(lookalike))
}

fn piece(tokens: Vec<Token>) -> Piece {
    let start = tokens.first().map_or(0, |token| token.span.start);
    // the lines of a here-document come after the words of its command
    let end = tokens.iter().map(|token| token.span.end).max().unwrap_or(0);
    Piece { tokens, span: start..end }
}

/// Returns true if bash would turn this into several words, as with `{a,b}` and `{1..3}`.
fn has_braces(bare: &str) -> bool {
    // for each open brace: whether it has choices so far
    let mut open = Vec::new();
    bare.char_indices().any(|(at, c)| {
        if c == '{' {
            open.push(false);
        } else if let Some(has_choices) = open.last_mut() {
            *has_choices |= c == ',' || bare[at..].starts_with("..");
        }
        c == '}' && open.pop() == Some(true)
    })
}

fn push(c: char, bytes: &mut Vec<u8>) {
    bytes.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes());
}

/// Why a line is refused.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Refused {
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
    Lookalike(Lookalike),
    /// `;` without a command before it.
    Empty,
    Unclosed(char),
    /// A backslash at the very end.
    Backslash,
    /// `<<END` without a line that consists of this word.
    Endless,
}

impl Refused {
    /// Returns bash's own error if bash would refuse the line too.
    fn bash(self, line: &str, span: &Range<usize>) -> Option<String> {
        let error_line = |what: &str| format!("bash: -c: line 1: {what}\n");
        if let Refused::Unclosed(quote) = self {
            return Some(error_line(&format!(
                "unexpected EOF while looking for matching `{quote}'"
            )));
        }
        (self == Refused::Empty).then(|| {
            let before = line.get(..span.start).unwrap_or_default();
            let token = if before.ends_with(';') { ";;" } else { ";" };
            let begin = before.rfind('\n').map_or(0, |at| at + 1);
            let typed = line.get(begin..).and_then(|line| line.lines().next());
            let typed = error_line(&format!("`{}'", typed.unwrap_or_default()));
            error_line(&format!("syntax error near unexpected token `{token}'")) + &typed
        })
    }

    /// Returns the message, and what to write instead.
    fn explain(self, marked: &str) -> (Text, Text) {
        let quoted = text!("write '{}' if you mean the text", marked);
        match self {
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
            Refused::Lookalike(Lookalike::Dash(_)) => {
                (text!("this is a long dash and not --"), text!("write -- instead, or {}", quoted))
            }
            Refused::Lookalike(Lookalike::FullWidth { written, meant }) => (
                text!("this is a full-width {} and not {}", written, meant),
                text!("write {} instead, or {}", meant, quoted),
            ),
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
                (text!("the quote {} isn't closed", quote), remedy)
            }
            Refused::Backslash => (
                text!("there's nothing after the last backslash"),
                text!("write what comes next, or write '\\'"),
            ),
        }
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
fn ansi_c(rest: &str, bytes: &mut Vec<u8>) -> usize {
    let taken = rest.chars().next().and_then(|letter| escape(letter, rest, bytes));
    // before anything else, the backslash is an ordinary character
    bytes.extend(taken.is_none().then_some(b'\\'));
    taken.unwrap_or(0)
}

fn escape(letter: char, rest: &str, bytes: &mut Vec<u8>) -> Option<usize> {
    let (byte, taken) = match letter {
        'E' => (27, 1),
        '"' | '?' => (letter as u8, 1),
        'x' | 'u' | 'U' | '0'..='7' => return numbered(letter, rest, bytes),
        'c' if rest.len() > 1 && rest.is_char_boundary(2) => {
            (rest.as_bytes()[1].to_ascii_uppercase() & 0x1f, 2)
        }
        _ => (ANSI_C.iter().find(|(known, _)| *known == letter)?.1, 1),
    };
    bytes.push(byte);
    Some(taken)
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
        'u' | 'U' => push(char::from_u32(number)?, bytes),
        _ => bytes.push((number & 0xff) as u8),
    }
    Some(skip + digits)
}

#[cfg(test)]
mod tests {
    use super::super::quoted::quote;
    use super::*;

    fn words(line: &str) -> Vec<Vec<u8>> {
        let mut all = pieces(line);
        assert!(all.len() <= 1, "{line}");
        let piece = all.pop().map(|piece| piece.unwrap_or_else(|e| panic!("{e}")));
        piece.into_iter().flat_map(|piece| piece.tokens).map(|token| token.bytes).collect()
    }

    fn commands(text: &str) -> Vec<&str> {
        pieces(text).into_iter().map(|piece| &text[piece.unwrap().span]).collect()
    }

    #[test]
    fn words_are_cut_as_bash_cuts_them() {
        assert_eq!(words("put a 1 # the first"), [&b"put"[..], b"a", b"1"]);
        assert_eq!(words(r#"'a b'"c d"e\ f"#), [b"a bc de f"]);
        assert_eq!(words(r#"\a\n "" '\x' "\x\n""#), [&b"an"[..], b"", b"\\x", b"\\x\\n"]);
        assert_eq!(words(r#""\$A \`\" \\""#), [b"$A `\" \\"]);
        assert_eq!(words(r#"a#b $ "5$" 5$, $"x""#), [&b"a#b"[..], b"$", b"5$", b"5$,", b"x"]);
        assert_eq!(words("  # only a comment"), Vec::<Vec<u8>>::new());
        assert_eq!(words("get \\\n  a\\\nb \"c\\\nd\""), [&b"get"[..], b"ab", b"cd"]);
        assert_eq!(words("put \"a\nb\""), [&b"put"[..], b"a\nb"]);
        assert_eq!(words("{} {a} a{ {\"a,b\"} x,y '{a,b}'").len(), 6);
        assert_eq!(pieces("put \"a b\" c")[0].as_ref().unwrap().tokens[1].span, 4..9);
    }

    #[test]
    fn bytes_are_written_as_in_c() {
        assert_eq!(words(r"$'\x00\xff\t\'\101\u4e2d\e\q'"), [b"\x00\xff\t'A\xe4\xb8\xad\x1b\\q"]);
        assert_eq!(words(r"a$'\n'b $'\cA\x4' $''"), [&b"a\nb"[..], b"\x01\x04", b""]);
    }

    #[test]
    fn semicolons_and_lines_are_several_commands() {
        assert_eq!(commands("put a 1; put b 2;put c 3;"), ["put a 1", "put b 2", "put c 3"]);
        assert_eq!(commands("\nput a 1\r\n\n  get a # x; y\nheal"), ["put a 1", "get a", "heal"]);
        assert_eq!(commands("put a ';' ; get \"x\ny\""), ["put a ';'", "get \"x\ny\""]);
        assert_eq!(
            commands("partition n1|n2 | n3;cut n1->n2"),
            ["partition n1|n2 | n3", "cut n1->n2"]
        );
    }

    #[test]
    fn unsupported_shell_syntax_is_refused() {
        let cases = [
            ("put a 1 && get a", "&&", "depend"),
            ("get a || get b", "||", "depend"),
            ("get a|cat", "|", "pipe"),
            ("get a > f", ">", "file"),
            ("get a 2>&1", ">", "file"),
            ("put a < f", "<", "file"),
            ("put a 1 &", "&", "background"),
            ("get $KEY", "$KEY", "variables"),
            ("put f \"dollar $HOME\"", "$HOME", "variables"),
            ("put f ${A}b", "${A}", "variables"),
            ("get $(date)", "$(", "inside another"),
            ("get \"`date`\"", "`", "inside another"),
            ("(get a)", "(", "group"),
            ("put {a,b}", "{a,b}", "braces"),
            ("put {1..3} x", "{1..3}", "braces"),
            ("put {a}{b,c}", "{a}{b,c}", "braces"),
            ("put {{a},b}", "{{a},b}", "braces"),
            ("get ~/a", "~", "home"),
            ("; get a", ";", "nothing"),
            ("get a;; get b", ";", "nothing"),
            ("put \"a", "\"", "isn't closed"),
            ("put 'a", "'", "isn't closed"),
            ("put $'a", "$", "isn't closed"),
            ("put a\\", "\\", "backslash"),
            ("partition n1 || n2", "||", "depend"),
            ("cut n1 > n2", ">", "file"),
        ];
        for (line, marked, why) in cases {
            let mut all = pieces(line);
            let error = all.pop().unwrap().expect_err(line);
            assert!(all.is_empty(), "{line}: the whole line is refused");
            assert_eq!(&line[error.span.clone()], marked, "{line}");
            assert!(error.message.contains(why), "{line}: {error}");
            assert!(!error.remedy.is_empty(), "{line}");
        }
    }

    #[test]
    fn a_line_that_cannot_be_read_does_not_stop_the_next() {
        let all = pieces("put a 1; get $X\nget b");
        assert_eq!(all.len(), 2);
        assert_eq!(all[0].as_ref().unwrap_err().line, "put a 1; get $X");
        assert!(all[1].is_ok());
    }

    #[test]
    fn quoted_words_read_back() {
        let cases = [
            (&b"a"[..], "a"),
            (b"", "\"\""),
            (b"a b", "\"a b\""),
            (b"$A", "'$A'"),
            (b"it's $5", "\"it's \\$5\""),
            (b"\x02", "$'\\x02'"),
            (b"a\n'\xff", "$'a\\n\\'\\xff'"),
        ];
        for (bytes, written) in cases {
            assert_eq!(quote(bytes), written);
            assert_eq!(words(written), [bytes]);
        }
    }
}
