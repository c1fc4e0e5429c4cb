//! Programs that turn arguments and input into output. They follow GNU's, with the flags that runbooks use. Any other flag is
//! refused, because ignoring it would give a wrong answer.

mod awk;
mod escapes;
mod grep;
mod jq;
mod jq_budget;
mod lines;
pub mod pattern;
mod print;
mod sed;
mod sort;

use crate::{Text, work};
pub use escapes::{Escapes, unescape};

/// Reads a file, or the standard input for `-`. The number says how many bytes are needed.
pub type Read<'a> = &'a dyn Fn(&str, Option<usize>) -> Result<String, Text>;

/// The most lines that a filter reads.
const LINES_MAX: usize = 1_000_000;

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
pub async fn run(name: &str, args: &[&str], read: Read<'_>) -> Option<Result<Output, Text>> {
    let text = match name {
        "grep" | "egrep" | "fgrep" => return Some(grep::grep(name, args, read).await),
        "jq" => return Some(jq::jq(args, read).await),
        "sed" => sed::sed(args, read).await,
        "awk" => awk::awk(args, read).await,
        "echo" => print::echo(args),
        "printf" => print::printf(args).await,
        "seq" => print::seq(args).await,
        "date" => print::date(args),
        "dd" => print::dd(args, read),
        "base64" => print::base64(args, read).await,
        "cat" => Flags::parse(name, args, "", "").and_then(|flags| {
            let mut text = String::new();
            flags.files().iter().try_for_each(|it| push(&mut text, &read(it, None)?)).map(|()| text)
        }),
        "head" | "tail" => lines::head_or_tail(name, args, read).await,
        "wc" => lines::wc(args, read).await,
        "cut" => lines::cut(args, read).await,
        "paste" => lines::paste(args, read).await,
        "sort" => sort::sort(args, read).await,
        "uniq" => lines::uniq(args, read).await,
        "tr" => lines::tr(args, read).await,
        _ => return None,
    };
    Some(text.map(Output::from))
}

/// Reads the lines of these files, or of the standard input if there are none.
fn input(files: &[&str], read: Read) -> Result<String, Text> {
    let mut text = String::new();
    for file in if files.is_empty() { &["-"] } else { files } {
        if !text.is_empty() && !text.ends_with('\n') {
            text.push('\n');
        }
        push(&mut text, &read(file, None)?)?;
    }
    Ok(text)
}

async fn lines(text: &str) -> Result<Vec<&str>, Text> {
    let mut lines = Vec::new();
    for line in text.split_terminator('\n') {
        work::spend(work::ITEM / 2 + line.len() / 4).await;
        if lines.len() == LINES_MAX {
            return Err(text!(
                "this is more text than the shell can hold: keep it below {} lines",
                LINES_MAX
            ));
        }
        lines.push(line);
    }
    Ok(lines)
}

/// Joins lines, each with its line end.
async fn unlines(lines: impl Iterator<Item = impl AsRef<str>>) -> Result<String, Text> {
    let mut text = String::new();
    for line in lines {
        work::spend(work::ITEM).await;
        push(&mut text, line.as_ref())?;
        text.push('\n');
    }
    Ok(text)
}

/// Appends to an output, unless it would grow too large.
pub fn push(output: &mut String, text: &str) -> Result<(), Text> {
    if output.len() + text.len() > crate::run::BYTES_MAX {
        return Err(crate::run::too_large());
    }
    work::add(text.len() / 8);
    output.push_str(text);
    Ok(())
}

/// Returns the error for something that the real program may have.
pub fn unsupported(program: &str, what: &str, example: &str) -> Text {
    let what: String = what.chars().take(200).collect();
    text!("{} can't do {} here: write something like {}", program, what, example)
}

pub fn no_flag(program: &str, name: &str) -> Text {
    text!("{} has no flag {} here: leave it out", program, name)
}

struct Given<'a> {
    letter: char,
    /// The flag's name as it was written, without dashes.
    name: &'a str,
    value: &'a str,
}

/// The flags of a program, and its other words.
#[derive(Default)]
pub struct Flags<'a> {
    given: Vec<Given<'a>>,
    pub words: Vec<&'a str>,
}

impl<'a> Flags<'a> {
    /// `switches` and `valued` list the known flags, with their long names: `r=raw-output c`. A flag without a letter
    /// gets a digit: `1=color`.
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
            let is_meant = |flag: &&str| {
                let skipped = usize::from(flag.len() > 1 && flag.starts_with(char::is_numeric));
                flag.split('=').skip(skipped).any(|it| it == name)
            };
            let in_list = |list: &str| list.split_whitespace().find(is_meant)?.chars().next();
            let found =
                in_list(known[0]).map(|it| (it, false)).or(in_list(known[1]).map(|it| (it, true)));
            found.ok_or_else(|| no_flag(program, name))
        };
        let lacks_value = |name: &str| text!("{} needs a value after its flag {}", program, name);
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
                let value = match (has_value, value) {
                    (true, _) => value.or_else(|| args.next()).ok_or_else(|| lacks_value(name))?,
                    (false, None) => "",
                    (false, Some(_)) => return Err(no_flag(program, long)),
                };
                flags.given.push(Given { letter, name, value });
            } else {
                for (at, c) in arg.char_indices().skip(1) {
                    let (name, rest) = arg[at..].split_at(c.len_utf8());
                    let (letter, has_value) = find(name)?;
                    let value = match (has_value, rest) {
                        (true, "") => args.next().ok_or_else(|| lacks_value(name))?,
                        (true, _) => rest,
                        (false, _) => "",
                    };
                    flags.given.push(Given { letter, name, value });
                    if has_value {
                        break;
                    }
                }
            }
        }
        Ok(flags)
    }

    pub fn has(&self, letter: char) -> bool {
        self.given.iter().any(|it| it.letter == letter)
    }

    pub fn value(&self, letter: char) -> Option<&'a str> {
        self.values(letter).pop()
    }

    pub fn values(&self, letter: char) -> Vec<&'a str> {
        self.given.iter().filter(|it| it.letter == letter).map(|it| it.value).collect()
    }

    /// Returns a flag as it was written.
    pub fn written(&self, letter: char) -> String {
        let name = self.given.iter().find(|it| it.letter == letter).map_or("", |it| it.name);
        format!("{}{name}", if name.len() > 1 { "--" } else { "-" })
    }

    /// Returns the files to read, or `-` for the standard input.
    fn files(&self) -> Vec<&'a str> {
        if self.words.is_empty() { vec!["-"] } else { self.words.clone() }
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
