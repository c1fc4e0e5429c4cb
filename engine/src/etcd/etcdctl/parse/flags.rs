//! Command line flags, after `spf13/pflag`, the library that etcdctl uses. A flag is written `--name value` or
//! `--name=value`, `-n value` or `-nvalue`. Flags and positional words may be mixed, and `--` ends the flags.
//!
//! The lab's own commands follow the same rules.

use super::{
    go_int::{IntError, go_int, parse_uint},
    near::{did_you_mean, nearest},
    value::{Wrong, client_timeout},
};
use crate::{
    base::{
        Text,
        quote::{go, lossy},
    },
    etcd::etcdctl::{
        Stream,
        exit::{EXIT_BAD_ARGS, EXIT_PANIC},
    },
};

/// A flag that a command knows.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Flag {
    pub name: &'static str,
    /// The one-letter form.
    pub short: Option<char>,
    pub takes: Takes,
    /// The default value, as usage shows it after the name.
    pub default: &'static str,
    /// The description that usage shows.
    pub usage: &'static str,
}

/// The kind of value that a flag takes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Takes {
    /// `--prefix`, `--prefix=false`.
    Bool,
    /// Any word.
    Text,
    /// A whole number, as Go reads it.
    Number,
    /// A whole number without a sign, as Go reads it.
    Count,
    /// A duration, as Go reads it.
    Span,
    /// One of these words. The list is for completion; the command itself checks the value.
    OneOf(&'static [&'static str]),
}

/// The values of `--sort-by` and `--order`, in the order of their numbers in etcd's protocol.
pub(crate) const TARGETS: &[&str] = &["key", "version", "create", "modify", "value"];
pub(crate) const ORDERS: &[&str] = &["ascend", "descend"];

/// A flag without a one-letter form.
pub(crate) const fn flag(name: &'static str, takes: Takes) -> Flag {
    Flag { name, short: None, takes, default: "", usage: "" }
}

/// An error in one word of a command line, in etcdctl's wording.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ArgError {
    /// The index of the word. The number of words means "at the end".
    pub at: usize,
    /// The text after `Error: `.
    pub message: Text,
    /// Advice on how to fix the error; may be empty.
    pub remedy: Text,
    /// etcdctl's exit code.
    pub code: u8,
    /// How etcdctl prints the error.
    pub style: ErrorStyle,
    /// Text that etcdctl writes to standard error before the error.
    pub before: String,
    /// True if the word is a long flag that the command doesn't have.
    pub is_unknown_flag: bool,
}

/// How etcdctl prints an error.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ErrorStyle {
    /// `Error: ` and the message.
    Plainly,
    /// The message alone, because etcdctl panics.
    Panic,
    /// These texts, which have the message together with a usage or with similar commands.
    Written(Vec<(Stream, String)>),
    /// etcdctl prints nothing, because the command is fine and only the lab can't run it.
    ByTheLab,
}

impl ArgError {
    /// Creates an error for word `at` that makes etcdctl exit with `code`.
    pub(crate) fn new(at: usize, code: u8, message: impl Into<Text>) -> ArgError {
        ArgError {
            at,
            message: message.into(),
            remedy: Text::default(),
            code,
            style: ErrorStyle::Plainly,
            before: String::new(),
            is_unknown_flag: false,
        }
    }

    /// Creates the error for a word at which etcdctl panics.
    pub(crate) fn panic(at: usize, message: impl Into<Text>) -> ArgError {
        ArgError::new(at, EXIT_PANIC, message).styled(ErrorStyle::Panic)
    }

    /// Returns what etcdctl writes for this error.
    pub fn written(&self) -> Vec<(Stream, String)> {
        let error = format!("Error: {}", self.message);
        match &self.style {
            ErrorStyle::Panic => vec![(Stream::Err, format!("{}\n", self.message))],
            ErrorStyle::Plainly => vec![(Stream::Err, format!("{}{error}\n", self.before))],
            ErrorStyle::Written(parts) => parts.clone(),
            ErrorStyle::ByTheLab => Vec::new(),
        }
    }

    /// Sets the text that's printed before the error.
    pub(crate) fn before(self, before: String) -> ArgError {
        ArgError { before, ..self }
    }

    /// Sets how the error is printed.
    pub(crate) fn styled(self, style: ErrorStyle) -> ArgError {
        ArgError { style, ..self }
    }

    /// Adds advice.
    pub(crate) fn remedy(mut self, remedy: impl Into<Text>) -> ArgError {
        self.remedy = remedy.into();
        self
    }
}

/// A command line, split into flags and positional words.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Words {
    /// Positional words and their indexes.
    pub words: Vec<(usize, Vec<u8>)>,
    /// How many positional words come before `--`; `None` if there is no `--`.
    pub dashes: Option<usize>,
    /// Flags in the order given: name, value, index of the word with the value.
    pub flags: Vec<(&'static str, Vec<u8>, usize)>,
    /// The number of all words, including flags.
    pub len: usize,
}

impl Words {
    /// Splits `args` into positional words and flags. Only the `known` flags are accepted.
    pub fn parse(args: &[Vec<u8>], known: &[Flag]) -> Result<Words, ArgError> {
        let mut out = Words { len: args.len(), ..Words::default() };
        let mut at = 0;
        while at < args.len() {
            let arg = &args[at];
            if arg == b"--" {
                out.dashes = Some(out.words.len());
                out.words.extend((at + 1..args.len()).map(|i| (i, args[i].clone())));
                break;
            } else if arg.len() > 1 && arg[0] == b'-' {
                at += out.flag(args, at, known)?;
            } else {
                out.words.push((at, arg.clone()));
                at += 1;
            }
        }
        Ok(out)
    }

    /// Reads the flag at `at` and returns how many words it took.
    fn flag(&mut self, args: &[Vec<u8>], at: usize, known: &[Flag]) -> Result<usize, ArgError> {
        let next = |missing: String| args.get(at + 1).ok_or_else(|| ArgError::new(at, 1, missing));
        if args[at].starts_with(b"--") {
            let (flag, inline) = long(&args[at], at, known)?;
            return match (inline, flag.takes) {
                (Some(value), _) => self.set(flag, value, at).map(|()| 1),
                (None, Takes::Bool) => self.set(flag, b"true", at).map(|()| 1),
                (None, _) => {
                    let value = next(format!("flag needs an argument: --{}", flag.name))?;
                    self.set(flag, value, at + 1).map(|()| 2)
                }
            };
        }
        let mut letters = &args[at][1..];
        while !letters.is_empty() {
            let (flag, rest) = short(letters, at, known)?;
            match (flag.takes, rest) {
                (_, [b'=', value @ ..]) if !value.is_empty() => {
                    return self.set(flag, value, at).map(|()| 1);
                }
                (Takes::Bool, _) => self.set(flag, b"true", at)?,
                (_, []) => {
                    let (letter, letters) = (flag.short.unwrap_or_default(), lossy(letters));
                    let value = next(format!("flag needs an argument: '{letter}' in -{letters}"))?;
                    return self.set(flag, value, at + 1).map(|()| 2);
                }
                (_, value) => return self.set(flag, value, at).map(|()| 1),
            }
            letters = rest;
        }
        Ok(1)
    }

    fn set(&mut self, flag: Flag, value: &[u8], at: usize) -> Result<(), ArgError> {
        let text = lossy(value);
        let wrong = match flag.takes {
            Takes::Bool => switched(&text).err(),
            Takes::Number => whole(&text).err(),
            Takes::Count => count(&text).err(),
            Takes::Span => client_timeout(&text).err(),
            Takes::Text | Takes::OneOf(_) => None,
        };
        if let Some((why, remedy)) = wrong {
            let short = flag.short.map(|short| format!("-{short}, ")).unwrap_or_default();
            let (name, value) = (format!("{short}--{}", flag.name), go(value));
            let message = format!("invalid argument {value} for \"{name}\" flag: {why}");
            return Err(ArgError::new(at, 1, message).remedy(remedy));
        }
        self.flags.push((flag.name, value.to_vec(), at));
        Ok(())
    }

    /// Returns the last value given for a flag, and the value's index.
    pub(crate) fn value(&self, name: &str) -> Option<(&[u8], usize)> {
        self.flags.iter().rev().find(|f| f.0 == name).map(|f| (f.1.as_slice(), f.2))
    }

    /// Returns a flag's value as text, and the value's index.
    pub fn text(&self, name: &str) -> Option<(String, usize)> {
        self.value(name).map(|(value, at)| (lossy(value), at))
    }

    /// Returns a flag's value as [`Words::text`] does, unless it's empty.
    pub(super) fn filled(&self, name: &str) -> Option<(String, usize)> {
        self.text(name).filter(|(text, _)| !text.is_empty())
    }

    /// Returns the only positional word and its index. If there are more or none, the error has this message.
    pub(crate) fn only(&self, message: &str) -> Result<(&[u8], usize), ArgError> {
        match self.words.as_slice() {
            [(at, word)] => Ok((word, *at)),
            _ => Err(self.bad_args(message)),
        }
    }

    /// Returns the error for arguments that are wrong as a whole. It points at the end of the line.
    pub(crate) fn bad_args(&self, message: impl Into<Text>) -> ArgError {
        ArgError::new(self.len, EXIT_BAD_ARGS, message)
    }

    /// Returns true if a flag is on. A flag that isn't given is off.
    pub fn on(&self, name: &str) -> bool {
        self.switch(name).unwrap_or(false)
    }

    /// Returns whether a flag is on or off; `None` if it isn't given.
    pub fn switch(&self, name: &str) -> Option<bool> {
        self.text(name).and_then(|(value, _)| switched(&value).ok())
    }

    /// Returns a flag's value as a whole number, if the flag is given.
    pub(crate) fn int(&self, name: &str) -> Option<i64> {
        self.text(name).and_then(|(value, _)| whole(&value).ok())
    }
}

/// Reads a boolean as Go's `strconv.ParseBool` does.
fn switched(text: &str) -> Result<bool, Wrong> {
    match text {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Ok(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Ok(false),
        _ => {
            let why = IntError::Syntax.message("ParseBool", text.as_bytes());
            Err((why.into(), text!("write true or false")))
        }
    }
}

fn whole(text: &str) -> Result<i64, Wrong> {
    go_int(text.as_bytes(), 0).map_err(|why| (why.into(), text!("write a whole number")))
}

fn count(text: &str) -> Result<i64, Wrong> {
    let number = parse_uint(text, 0).and_then(|n| i64::try_from(n).map_err(|_| IntError::Range));
    let remedy = text!("write 0 or a positive whole number");
    number.map_err(|error| (error.message("ParseUint", text.as_bytes()).into(), remedy.clone()))
}

/// Returns the index of the next word that is neither a flag nor a flag's value, or the number of words if there is
/// none. An unknown flag is assumed to take a value, as in cobra (`stripFlags`).
pub(crate) fn next_word(args: &[Vec<u8>], from: usize, known: &[Flag]) -> usize {
    let mut at = from;
    while let Some(arg) = args.get(at) {
        if arg == b"--" {
            return at + 1;
        }
        if arg.len() < 2 || arg[0] != b'-' {
            return at;
        }
        let alone = !arg.contains(&b'=') && (arg.starts_with(b"--") || arg.len() == 2);
        let found = match arg.strip_prefix(b"--") {
            Some(_) => long(arg, at, known).map(|found| found.0),
            None => short(&arg[1..], at, known).map(|found| found.0),
        };
        let takes_next = alone && found.map_or(true, |flag| flag.takes != Takes::Bool);
        at += 1 + usize::from(takes_next);
    }
    at
}

/// Returns the flag that a word names, and the value if the word contains one.
fn long<'a>(
    word: &'a [u8],
    at: usize,
    known: &[Flag],
) -> Result<(Flag, Option<&'a [u8]>), ArgError> {
    let (name, value) = match word.iter().position(|&b| b == b'=') {
        Some(i) => (&word[2..i.max(2)], Some(&word[i + 1..])),
        None => (&word[2..], None),
    };
    let name = lossy(name);
    if name.is_empty() || name.starts_with('-') {
        return Err(ArgError::new(at, 1, format!("bad flag syntax: {}", lossy(word))));
    }
    if let Some(flag) = known.iter().find(|f| f.name == name) {
        return Ok((*flag, value));
    }
    let near = nearest(&name, known.iter().map(|f| f.name));
    let remedy = near.map(|near| did_you_mean(&format!("--{near}"))).unwrap_or_default();
    let error = ArgError::new(at, 1, format!("unknown flag: --{name}"));
    Err(ArgError { is_unknown_flag: true, remedy, ..error })
}

/// Returns the flag that the first letter names, and the rest of the letters.
fn short<'a>(letters: &'a [u8], at: usize, known: &[Flag]) -> Result<(Flag, &'a [u8]), ArgError> {
    let text = lossy(letters);
    let letter = text.chars().next().unwrap_or('-');
    match known.iter().find(|f| f.short == Some(letter)) {
        Some(flag) => Ok((*flag, &letters[letter.len_utf8()..])),
        None => {
            let message = format!("unknown shorthand flag: '{letter}' in -{text}");
            Err(ArgError::new(at, 1, message)
                .remedy(text!("write -- before a word that starts with -")))
        }
    }
}
