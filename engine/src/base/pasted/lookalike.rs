//! Finds characters that look like a command's syntax and aren't: the long dashes of blogs and word
//! processors, the full-width punctuation of a Chinese keyboard, and spaces that can't be seen.
//! bash takes them for text, so `del pet –prev-kv` deletes a whole range of keys.
//!
//! The shell knows nothing of the engine, but compiles this file too, so that both read a line in
//! the same way. That's why it only uses the standard library.

/// Characters that were probably meant as others.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Lookalike {
    /// Dashes at the start of a flag, with their length in bytes.
    Dash(usize),
    FullWidth {
        written: char,
        meant: char,
    },
}

impl Lookalike {
    /// Checks the start of `rest`, which isn't in quotes. `word` is the part of its word before it.
    pub fn at(word: &str, rest: &str) -> Option<Lookalike> {
        if word.is_empty()
            && let Some(length) = flag_dashes(rest)
        {
            return Some(Lookalike::Dash(length));
        }

        let written = rest.chars().next()?;
        let meant = narrow(written)?;
        let after = &rest[written.len_utf8()..];
        let after = &after[..after.floor_char_boundary(CONTEXT_BYTES)];
        let is_plain = word.bytes().rev().take(CONTEXT_BYTES).all(|byte| byte.is_ascii());

        // Keys and values may have any punctuation, so the place has to be one for syntax.
        let is_syntax = match meant {
            ';' | '|' | '&' => begins_command(after.trim_start_matches([written, ' ']), is_plain),
            '"' | '\'' => word.is_empty(),
            _ => {
                is_plain && is_setting(word) && after.chars().next().is_none_or(|it| it.is_ascii())
            }
        };
        is_syntax.then_some(Lookalike::FullWidth { written, meant })
    }

    /// Checks a whole word that can be a flag, but can't end its command. A variable's value is
    /// such a word, and so is a word in a transaction. Also returns the place in the word.
    pub fn in_argument(word: &str) -> Option<(usize, Lookalike)> {
        let count = if is_setting(word) { word.len() } else { 1 };
        let places = word.char_indices().take(count).map(|(at, _)| at);
        let mut found = places.filter_map(|at| Some((at, Self::at(&word[..at], &word[at..])?)));
        found.find(|(_, it)| !matches!(it, Lookalike::FullWidth { meant: ';' | '|' | '&', .. }))
    }
}

/// Returns true if what follows a `；` reads like a command, and not like the rest of a value.
/// `is_plain` says that there's no Chinese before the sign.
fn begins_command(after: &str, is_plain: bool) -> bool {
    let line = after
        .split(['\n', ';', '|', '&', '>', ')', '`', '#', '；', '｜'])
        .next()
        .unwrap_or_default();
    let mut words = line.split_whitespace();
    let first = words.next().unwrap_or_default();
    let has_argument = words.next().is_some_and(|word| !word.starts_with("--"));

    let is_command = has_argument || WHOLE_COMMANDS.split(' ').any(|name| name == first);
    first.is_ascii() && (is_plain || is_command)
}

/// Returns true for the start of a flag, or of one of etcd's variables.
fn is_setting(word: &str) -> bool {
    let flag = word.strip_prefix("--").or(word.strip_prefix('-'));
    flag.is_some_and(|name| name.starts_with(|it: char| it.is_ascii_alphabetic()))
        || word.starts_with("ETCDCTL_")
        || word.starts_with("ETCD_")
}

/// If a word is a flag with a dash that a keyboard doesn't have, returns the length of its dashes.
pub fn flag_dashes(word: &str) -> Option<usize> {
    let name = word.trim_start_matches(|sign| sign == '-' || is_dash(sign));
    let dashes = &word[..word.len() - name.len()];
    let is_flag = name.starts_with(|sign: char| sign.is_ascii_alphabetic());
    (is_flag && !dashes.is_ascii()).then_some(dashes.len())
}

/// Returns true for hyphens, dashes and minus signs, apart from the one on a keyboard.
pub fn is_dash(sign: char) -> bool {
    matches!(sign, '\u{2010}'..='\u{2015}' | '−' | '－')
}

/// Returns the punctuation that a character is the full-width form of.
pub fn narrow(sign: char) -> Option<char> {
    let offset = u32::from(sign).checked_sub(u32::from('！') - u32::from('!'))?;
    char::from_u32(offset).filter(char::is_ascii_punctuation)
}

/// Returns true for characters that look like a space and aren't one.
pub fn is_special_space(sign: char) -> bool {
    !sign.is_ascii() && sign.is_whitespace()
}

/// Returns true for characters without a width: soft hyphens, zero-width spaces, joiners, and marks
/// for the direction of text.
pub fn is_zero_width(sign: char) -> bool {
    matches!(sign, '\u{ad}' | '\u{feff}' | '\u{200b}'..='\u{200f}')
        || matches!(sign, '\u{202a}'..='\u{202e}' | '\u{2060}'..='\u{2069}')
}

/// Returns true if `rest` begins with a character that leaves no trace after the text `before`.
pub fn is_invisible(before: &str, rest: &str) -> bool {
    let mut signs = rest.chars();
    let Some(sign) = signs.next() else { return false };

    // Between the letters of other scripts and of emoji, joiners can be seen.
    let joins = matches!(sign, '\u{200c}' | '\u{200d}')
        && before.ends_with(|it: char| !it.is_ascii())
        && signs.next().is_some_and(|it| !it.is_ascii());
    is_zero_width(sign) && !joins
}

/// Only this much text on each side decides, so that a long line takes linear time.
const CONTEXT_BYTES: usize = 64;

/// Commands, filters and keywords that need no argument.
const WHOLE_COMMANDS: &str = "alerts branches breakpoint cancel cat clear defrag do done else fi \
    head heal help history jobs journal jq path soak sort status step tail then undo uniq version \
    wc why xargs";
