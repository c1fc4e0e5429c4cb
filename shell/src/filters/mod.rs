//! Programs that turn arguments and input into output. They follow GNU's, with the flags that runbooks use. Any other flag is
//! refused, because ignoring it would give a wrong answer.

mod awk;
mod jq;
mod lines;
pub mod pattern;
mod print;
mod sed;

use crate::Text;
pub use print::unescape;

/// Reads a file, or the standard input for `-`. The number says how many bytes are needed.
pub type Read<'a> = &'a dyn Fn(&str, Option<usize>) -> Result<String, Text>;

pub struct Output {
    pub text: String,
    pub code: u8,
}

impl From<String> for Output {
    fn from(text: String) -> Output {
        Output { text, code: 0 }
    }
}

/// Runs a program. Returns `None` if there is none with this name.
pub fn run(name: &str, args: &[&str], read: Read) -> Option<Result<Output, Text>> {
    let text = match name {
        "grep" | "egrep" | "fgrep" => return Some(pattern::grep(name, args, read)),
        "jq" => return Some(jq::jq(args, read)),
        "sed" => sed::sed(args, read),
        "awk" => awk::awk(args, read),
        "echo" => Ok(print::echo(args)),
        "printf" => print::printf(args),
        "seq" => print::seq(args),
        "date" => Ok(print::date(args)),
        "dd" => print::dd(args, read),
        "base64" => print::base64(args, read),
        "cat" => Flags::parse(name, args, "", "").and_then(|flags| input(&flags.words, read)),
        "head" | "tail" => lines::head_or_tail(name, args, read),
        "wc" => lines::wc(args, read),
        "cut" => lines::cut(args, read),
        "paste" => lines::paste(args, read),
        "sort" => lines::sort(args, read),
        "uniq" => lines::uniq(args, read),
        "tr" => lines::tr(args, read),
        _ => return None,
    };
    Some(text.map(Output::from))
}

/// Reads these files, or the standard input if there are none.
fn input(files: &[&str], read: Read) -> Result<String, Text> {
    if files.is_empty() { read("-", None) } else { files.iter().map(|it| read(it, None)).collect() }
}

fn lines(text: &str) -> Vec<&str> {
    text.split_terminator('\n').collect()
}

/// Joins lines, each with its line end.
fn unlines(lines: impl IntoIterator<Item = impl AsRef<str>>) -> String {
    lines.into_iter().fold(String::new(), |text, line| text + line.as_ref() + "\n")
}

/// Appends to an output, unless it would grow too large.
fn push(output: &mut String, text: &str) -> Result<(), Text> {
    if output.len() + text.len() > crate::run::BYTES_MAX {
        return Err(crate::run::too_large());
    }
    output.push_str(text);
    Ok(())
}

/// Returns the error for something that the real program may have.
fn unsupported(program: &str, what: &str, example: &str) -> Text {
    text!("{} can't do {} here: write something like {}", program, what, example)
}

/// The flags of a program, and its other words.
#[derive(Default)]
pub struct Flags<'a> {
    given: Vec<(char, &'a str)>,
    pub words: Vec<&'a str>,
}

impl<'a> Flags<'a> {
    /// `switches` and `valued` list the known flags, with their long names: `r=raw-output c`.
    pub fn parse(
        program: &str,
        args: &[&'a str],
        switches: &str,
        valued: &str,
    ) -> Result<Flags<'a>, Text> {
        Flags::read(program, args, [switches, valued], false)
    }

    /// Parses only the flags before the first word, where another command begins.
    pub fn leading(
        program: &str,
        args: &[&'a str],
        switches: &str,
        valued: &str,
    ) -> Result<Flags<'a>, Text> {
        Flags::read(program, args, [switches, valued], true)
    }

    fn read(
        program: &str,
        args: &[&'a str],
        known: [&str; 2],
        stops: bool,
    ) -> Result<Flags<'a>, Text> {
        let find = |name: &str| {
            let in_list = |list: &str| {
                list.split_whitespace()
                    .find(|it| it.split('=').any(|it| it == name))?
                    .chars()
                    .next()
            };
            let found =
                in_list(known[0]).map(|it| (it, false)).or(in_list(known[1]).map(|it| (it, true)));
            found.ok_or_else(|| text!("{} has no flag {} here: leave it out", program, name))
        };
        let (mut flags, mut args) = (Flags::default(), args.iter().copied());
        while let Some(arg) = args.next() {
            if arg == "--" || arg.len() < 2 || !arg.starts_with('-') {
                flags.words.extend((arg != "--").then_some(arg));
                if stops || arg == "--" {
                    flags.words.extend(args.by_ref());
                }
            } else if let Some(long) = arg.strip_prefix("--") {
                let (name, value) =
                    long.split_once('=').map_or((long, None), |(a, b)| (a, Some(b)));
                let (letter, has_value) = find(name)?;
                let value = value.or_else(|| has_value.then(|| args.next())?);
                flags.given.push((letter, value.unwrap_or_default()));
            } else {
                for (at, c) in arg.char_indices().skip(1) {
                    let (letter, has_value) = find(&c.to_string())?;
                    let rest = Some(&arg[at + c.len_utf8()..]).filter(|rest| !rest.is_empty());
                    let value = has_value.then(|| rest.or_else(|| args.next())).flatten();
                    flags.given.push((letter, value.unwrap_or_default()));
                    if has_value {
                        break;
                    }
                }
            }
        }
        Ok(flags)
    }

    pub fn has(&self, letter: char) -> bool {
        self.value(letter).is_some()
    }

    pub fn value(&self, letter: char) -> Option<&'a str> {
        self.values(letter).pop()
    }

    fn values(&self, letter: char) -> Vec<&'a str> {
        self.given.iter().filter(|(it, _)| *it == letter).map(|(_, value)| *value).collect()
    }

    pub fn number(&self, letter: char) -> Result<Option<usize>, Text> {
        self.value(letter).map(size).transpose()
    }

    /// Returns the scripts after `-e`, or else takes the first word.
    fn scripts(&mut self) -> Vec<&'a str> {
        let is_first = !self.has('e') && !self.words.is_empty();
        if is_first { vec![self.words.remove(0)] } else { self.values('e') }
    }
}

/// Parses a count such as `3`, `4k` or `1M`.
fn size(text: &str) -> Result<usize, Text> {
    let digits = text.trim_end_matches(char::is_alphabetic);
    let unit = match &text[digits.len()..] {
        "" => Some(1),
        "k" | "K" | "KiB" => Some(1 << 10),
        "M" | "MiB" => Some(1 << 20),
        "kB" | "KB" => Some(1_000),
        "MB" => Some(1_000_000),
        _ => None,
    };
    let size =
        digits.parse::<usize>().ok().zip(unit).map(|(count, unit)| count.saturating_mul(unit));
    size.ok_or_else(|| not_a_number(text))
}

fn not_a_number(word: &str) -> Text {
    text!("'{}' isn't a number: write one such as 10", word)
}
