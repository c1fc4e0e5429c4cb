//! Regular expressions in the forms of POSIX, and patterns with `*`. A pattern can't refer back to its own groups.

use super::unsupported;
use crate::{Text, work};
use regex_lite::{CaptureMatches, Captures, Regex, RegexBuilder, escape};

/// The most bytes in a pattern, and in the program that it's compiled to.
const PATTERN_MAX: usize = 10_000;
const COMPILED_MAX: usize = 500_000;

/// A compiled pattern. Its searches count as work.
pub struct Pattern {
    pub regex: Regex,
    /// The work of searching one byte.
    weight: usize,
}

/// The matches in a text.
pub struct Found<'a>(CaptureMatches<'a, 'a>);

#[derive(Clone, Copy)]
pub struct Dialect {
    /// In a basic expression, `+?(){}|` are only special after a backslash.
    pub is_extended: bool,
    /// `sed` and `awk` know `\n` and `\t`, and `grep` doesn't.
    pub has_escapes: bool,
}

impl Dialect {
    pub const EXTENDED: Dialect = Dialect { is_extended: true, has_escapes: false };
    pub const AWK: Dialect = Dialect { is_extended: true, has_escapes: true };
}

fn unreadable(pattern: &str) -> Text {
    let shown: String = pattern.chars().take(200).collect();
    text!(
        "the shell can't read the pattern {}: check its brackets, and leave out lookarounds",
        shown
    )
}

impl Pattern {
    /// Compiles an expression in the syntax of regex-lite.
    pub fn new(pattern: &str) -> Result<Pattern, Text> {
        if pattern.len() > PATTERN_MAX {
            return Err(work::too_much());
        }
        let regex = RegexBuilder::new(pattern).size_limit(COMPILED_MAX).build();
        // `a{100}` is as much work as 100 letters
        let bound = |text: &str| text.split_once('}')?.0.rsplit(',').find_map(|n| n.parse().ok());
        let repeats = pattern.split('{').skip(1).filter_map(bound).fold(1, usize::saturating_mul);
        let states = pattern.len() + repeats.min(PATTERN_MAX);
        work::add(work::STEP + states * work::ITEM);
        Ok(Pattern { regex: regex.map_err(|_| unreadable(pattern))?, weight: 20 + states / 4 })
    }

    /// Compiles an expression of POSIX. `flags` are those of regex-lite, such as `(?i)`.
    pub fn posix(pattern: &str, dialect: Dialect, flags: &str) -> Result<Pattern, Text> {
        Pattern::new(&format!("{flags}{}", translated(pattern, dialect)?))
    }

    /// Compiles a pattern with `*`, `?` and `[a-z]`, between two pieces of a regular expression.
    pub fn glob(before: &str, glob: &str, star: &str, after: &str) -> Result<Pattern, Text> {
        let (mut out, mut signs) = (format!("(?s){before}"), glob.chars());
        while let Some(c) = signs.next().filter(|_| out.len() <= PATTERN_MAX) {
            let list = (c == '[').then(|| bracket(signs.as_str(), "!^", true)).flatten();
            match (c, list) {
                (_, Some((list, rest))) => (out, signs) = (out + &list, rest.chars()),
                ('*', _) => out += star,
                ('?', _) => out.push('.'),
                ('\\', _) => out += &escape(&signs.next().unwrap_or(c).to_string()),
                _ => out += &escape(&c.to_string()),
            }
        }
        Pattern::new(&(out + after))
    }

    /// Returns the pattern for [`Pattern::glob`] that only matches this text.
    pub fn glob_literal(text: &str) -> String {
        let each = text.chars().map(|c| [c.is_ascii_punctuation().then_some('\\'), Some(c)]);
        each.flatten().flatten().collect()
    }

    pub fn work(&self, text: &str) -> usize {
        work::ITEM + text.len().saturating_mul(self.weight)
    }

    pub async fn matches(&self, text: &str) -> Result<bool, Text> {
        work::at_once(self.work(text)).await?;
        Ok(self.regex.is_match(text))
    }

    pub async fn search<'a>(&'a self, text: &'a str) -> Result<Found<'a>, Text> {
        work::at_once(self.work(text)).await?;
        Ok(Found(self.regex.captures_iter(text)))
    }
}

impl<'a> Found<'a> {
    pub async fn next(&mut self) -> Option<Captures<'a>> {
        let found = self.0.next()?;
        work::spend(work::ITEM * 4).await;
        Some(found)
    }
}

/// Rewrites an expression of POSIX for regex-lite.
pub fn translated(pattern: &str, dialect: Dialect) -> Result<String, Text> {
    let (mut out, mut signs) = (String::new(), pattern.chars());
    // whether there is nothing yet that could be repeated, and whether the last sign repeats
    let (mut is_at_start, mut has_repeated) = (true, false);
    while let Some(mut c) = signs.next().filter(|_| out.len() <= PATTERN_MAX) {
        let is_escaped = c == '\\';
        if is_escaped {
            c = signs.next().ok_or_else(|| unreadable(pattern))?;
        }
        let rest = signs.as_str();
        let is_operator = match c {
            '{' if dialect.is_extended => {
                !is_escaped && rest.starts_with(|c: char| c.is_ascii_digit() || c == ',')
            }
            '+' | '?' | '(' | ')' | '{' | '|' => is_escaped != dialect.is_extended,
            '*' => !is_escaped && (dialect.is_extended || !is_at_start),
            '^' => !is_escaped && (dialect.is_extended || (is_at_start && !out.ends_with('^'))),
            '$' if !dialect.is_extended => {
                !is_escaped
                    && (rest.is_empty() || rest.starts_with("\\)") || rest.starts_with("\\|"))
            }
            '$' | '.' | '[' => !is_escaped,
            _ => false,
        };
        let repeats = is_operator && "*+?{".contains(c);
        match c {
            // regex-lite would read `*?` as lazy, and `(?` as a flag
            _ if repeats && (is_at_start || has_repeated) => return Err(unreadable(pattern)),
            '{' if is_operator => {
                let end = if dialect.is_extended { "}" } else { "\\}" };
                let (bounds, rest) = rest.split_once(end).ok_or_else(|| unreadable(pattern))?;
                out.extend(["{", if bounds.starts_with(',') { "0" } else { "" }, bounds, "}"]);
                signs = rest.chars();
            }
            '[' if is_operator => {
                let list = bracket(rest, "^", false).ok_or_else(|| unreadable(pattern))?;
                out += &match dialect.has_escapes {
                    true => list.0.replace("\\\\t", "\\t").replace("\\\\n", "\\n"),
                    false => list.0,
                };
                signs = list.1.chars();
            }
            _ if is_operator => out.push(c),
            'w' | 'W' | 's' | 'S' | 'b' | 'B' | '<' | '>' if is_escaped => out.extend(['\\', c]),
            'n' | 't' | 'r' if is_escaped && dialect.has_escapes => out.extend(['\\', c]),
            _ if is_escaped && (c.is_ascii_alphanumeric() || "`'".contains(c)) => {
                return Err(unsupported("regex", &format!("\\{c}"), "[0-9], [[:space:]], grep -P"));
            }
            _ => out += &escape(&c.to_string()),
        }
        (is_at_start, has_repeated) = (is_operator && "(|^".contains(c), repeats);
    }
    Ok(out)
}

/// Reads what follows `[`. Returns the list for regex-lite, and the text after it. In POSIX, `[`, a backslash and a first `]`
/// are plain members of the list.
fn bracket<'a>(text: &'a str, negations: &str, has_quotes: bool) -> Option<(String, &'a str)> {
    let list = text.strip_prefix(|c| negations.contains(c));
    let mut out = String::from(if list.is_some() { "[^" } else { "[" });
    let (start, mut signs) = (out.len(), list.unwrap_or(text).chars());
    loop {
        match signs.next()? {
            ']' if out.len() > start => return Some((out + "]", signs.as_str())),
            '[' if signs.as_str().starts_with(['.', '=']) => return None,
            '[' if signs.as_str().starts_with(':') => {
                let (name, rest) = signs.as_str().split_once(":]")?;
                const CLASSES: &str = ":alnum :alpha :blank :cntrl :digit :graph :lower :print :punct :space :upper :xdigit";
                out.extend(["[", CLASSES.split(' ').find(|known| *known == name)?, ":]"]);
                signs = rest.chars();
            }
            '\\' if has_quotes => out += &escape(&signs.next()?.to_string()),
            c @ ('[' | ']' | '\\' | '&' | '~') => out.extend(['\\', c]),
            c => out.push(c),
        }
    }
}
