//! Writes a run as a text that you can send to others, and reads it back. The text has the scenario, every action
//! with its time, and the moment that you're looking at.
//!
//! ```text
//! etcdscope 4
//! cluster 5 --seed=7
//! @31 1200000 put a 1
//! @90 1500000 crash n2
//! seek 120 1800000 of 400 4100000
//! seen 5 n3 8e1f02a7
//! end 2 5d41402a
//! ```
//!
//! Between actions, the world always runs in the same way, so nothing else has to be stored. `@31 1200000` is the
//! moment of the action and its time in microseconds. `seek` has the same two numbers, for the moment that was looked
//! at and for the last one. `seen` describes the world at the moment that was looked at: the number of members, the
//! leader, and a checksum of all keys and values. It shows a later version of the engine whether its result is still
//! the same.
//!
//! The last line has the number of actions, so that a truncated text is noticed, and the CRC-32C of all lines before
//! it. If you write such a text by hand, leave out the CRC. Format 3 had no times after `seek` and no `seen` line. It
//! will always be readable.
//!
//! Mail and chat programs change a text: they put characters before its lines, other text around it, and curly quotes
//! into it. The CRC shows which version is the original. Apart from that, the reader trusts nothing: see the limits
//! below.

use std::error::Error;

use super::command::Command;
use super::parse::parse_for_any as parse;
use super::print;
pub use super::seen::RunSummary;
use crate::base::pasted::{plain, typed};
use crate::base::{Text, Time, ToText, sum::crc32c};
use crate::client::value::node;
use crate::sim::{MomentId, Scenario};
use crate::timeline::{Act, MOMENTS_MAX};

/// The content of a share text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Shared {
    pub scenario: Scenario,
    /// The actions, in the order in which they were carried out.
    pub actions: Vec<Act>,
    /// The moment that was looked at.
    pub cursor: MomentId,
    /// The last recorded moment.
    pub head: MomentId,
    /// The times of `cursor` and `head`.
    pub times: Option<(Time, Time)>,
    /// What the world looked like at `cursor`.
    pub seen: Option<RunSummary>,
}

/// Why a text can't be opened.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct ShareError {
    /// The line number, from 1; 0 means the whole text.
    pub line: usize,
    pub message: Text,
    pub remedy: Text,
}

/// The version of the format that is written.
pub const VERSION: u64 = 4;
/// The oldest version that can be read. Version 1 quoted words differently, and version 2 stored each request of a
/// command as an action of its own, so both would be misunderstood.
const OLDEST: u64 = 3;
/// The longest text that is read or written, in bytes. Even a record of a million moments with an action in each is
/// shorter.
pub const BYTES_MAX: usize = 64 << 20;

impl ToText for ShareError {
    fn to_text(&self) -> Text {
        let text = text!("{}; {}", self.message, self.remedy);
        if self.line > 0 { text!("line {}: {}", self.line, text) } else { text }
    }
}
display_in_english!(ShareError);

impl Error for ShareError {}

/// Writes a run as a share text.
pub fn to_text(shared: &Shared) -> String {
    let mut out = format!("etcdscope {VERSION}\n{}\n", Command::Cluster(shared.scenario.clone()));
    for Act { moment, at, action } in &shared.actions {
        out += &format!("@{moment} {} {}\n", at.us(), print::action(action));
    }
    let (cursor, head) = shared.times.unzip();
    let place = |moment: MomentId, at: Option<Time>| match at {
        Some(at) => format!("{moment} {}", at.us()),
        None => moment.to_string(),
    };
    out += &format!("seek {}", place(shared.cursor, cursor));
    if shared.head != shared.cursor {
        out += &format!(" of {}", place(shared.head, head));
    }
    out.push('\n');
    if let Some(RunSummary { members, leader, data }) = shared.seen {
        let leader = leader.map_or("-".to_string(), |leader| leader.to_string());
        out += &format!("seen {members} {leader} {data:08x}\n");
    }
    let sum = crc32c(0, out.as_bytes());
    out + &format!("end {} {sum:08x}\n", shared.actions.len())
}

/// Returns true if a text is a share text or contains one.
pub fn is_one(text: &str) -> bool {
    lines(&plain(text)).first().is_some_and(|(_, line)| begins(line) == Some(0))
}

/// Reads a share text. It may come from anyone.
pub fn from_text(text: &str) -> Result<Shared, ShareError> {
    if text.len() > BYTES_MAX {
        let message = text!("the text has {} bytes, and the limit is {}", text.len(), BYTES_MAX);
        return Err(error(0, message, text!("open a shorter one")));
    }
    let exact = read(text);
    if exact.is_ok() {
        return exact;
    }
    // undo the changes of other programs, as far as needed
    let plain = plain(text);
    read(&plain).or_else(|_| read(&typed(&plain))).or(exact)
}

fn read(text: &str) -> Result<Shared, ShareError> {
    let mut reader = Reader { lines: lines(text), at: 0, sum: 0, version: VERSION };
    reader.version()?;
    let scenario = reader.scenario()?;
    let mut actions: Vec<Act> = Vec::new();
    while reader.peek().is_some_and(|line| line.starts_with('@')) {
        let act = reader.act(actions.last())?;
        actions.push(act);
    }
    let (cursor, head, times) = reader.position(actions.last())?;
    let seen = reader.seen()?;
    reader.end(actions.len())?;
    Ok(Shared { scenario, actions, cursor, head, times, seen })
}

/// Returns the lines of the run with their line numbers, from its first line to its `end` line. Leaves out empty
/// lines, and what a mail program has put before each line. If there is no first line of a run, returns all lines.
fn lines(text: &str) -> Vec<(usize, &str)> {
    let all = text.lines().enumerate().map(|(i, line)| (i + 1, line.trim()));
    let all: Vec<(usize, &str)> = all.filter(|(_, line)| !line.is_empty()).collect();
    let Some((first, before)) =
        all.iter().enumerate().find_map(|(at, (_, line))| Some((at, &line[..begins(line)?])))
    else {
        return all;
    };
    let mut lines = Vec::new();
    for &(number, line) in &all[first..] {
        let line = line.strip_prefix(before.trim()).unwrap_or(line).trim();
        if !line.is_empty() {
            lines.push((number, line));
        }
        if line.starts_with("end ") {
            break;
        }
    }
    lines
}

/// Returns the position in a line where the first line of a run begins.
fn begins(line: &str) -> Option<usize> {
    let at = line.find(TITLE)?;
    let version = &line[at + TITLE.len()..];
    (!version.is_empty() && version.bytes().all(|byte| byte.is_ascii_digit())).then_some(at)
}

/// The beginning of the first line.
const TITLE: &str = "etcdscope ";

fn error(line: usize, message: Text, remedy: Text) -> ShareError {
    ShareError { line, message, remedy }
}

struct Reader<'a> {
    /// The lines that aren't empty, with their line numbers.
    lines: Vec<(usize, &'a str)>,
    at: usize,
    /// The CRC of all lines that were taken so far.
    sum: u32,
    version: u64,
}

impl<'a> Reader<'a> {
    fn peek(&self) -> Option<&'a str> {
        self.lines.get(self.at).map(|(_, line)| *line)
    }

    fn take(&mut self) -> Result<(usize, &'a str), ShareError> {
        let Some((number, line)) = self.lines.get(self.at).copied() else {
            let last = self.lines.last().map_or(1, |(number, _)| *number);
            return Err(error(
                last,
                text!("the text was cut off here"),
                text!("copy all of it, including its last line `end`"),
            ));
        };
        self.at += 1;
        self.sum = crc32c(crc32c(self.sum, line.as_bytes()), b"\n");
        Ok((number, line))
    }

    fn version(&mut self) -> Result<(), ShareError> {
        let no_share = |line| {
            let remedy = text!("the first line would be `etcdscope {}`", VERSION);
            error(line, text!("this text wasn't shared from here"), remedy)
        };
        if self.lines.is_empty() {
            return Err(no_share(1));
        }
        let (number, line) = self.take()?;
        match line.strip_prefix(TITLE).map(str::parse::<u64>) {
            Some(Ok(version @ OLDEST..=VERSION)) => {
                self.version = version;
                Ok(())
            }
            Some(Ok(newer)) if newer > VERSION => {
                let message =
                    text!("this page can't read format {}, only up to {}", newer, VERSION);
                Err(error(number, message, text!("reload the page to get its newest version")))
            }
            Some(Ok(older)) if older > 0 => {
                let message = text!(
                    "format {} is too old for this page, which reads {} to {}",
                    older,
                    OLDEST,
                    VERSION
                );
                Err(error(
                    number,
                    message,
                    text!("open it with the version of the page that wrote it"),
                ))
            }
            _ => Err(no_share(number)),
        }
    }

    fn scenario(&mut self) -> Result<Scenario, ShareError> {
        let (number, line) = self.take()?;
        pick!(self.command(number, line)?, Command::Cluster(scenario) => scenario).ok_or_else(
            || {
                error(
                    number,
                    text!("the cluster is missing here"),
                    text!("write a line such as `cluster 5`"),
                )
            },
        )
    }

    fn command(&self, number: usize, line: &str) -> Result<Command, ShareError> {
        match parse(line) {
            Ok(Some(command)) => Ok(command),
            Ok(None) => Err(error(number, text!("there's no command"), text!("write one"))),
            Err(mistake) => {
                let remedy =
                    if mistake.remedy.is_empty() { text!("correct it") } else { mistake.remedy };
                Err(error(number, text!("{} in `{}`", mistake.message, brief(line)), remedy))
            }
        }
    }

    fn act(&mut self, before: Option<&Act>) -> Result<Act, ShareError> {
        let (number, line) = self.take()?;
        let mut words = line[1..].splitn(3, ' ');
        let mut next = || words.next().unwrap_or_default();
        let (moment, at, line) = (next(), next(), next());
        let (Ok(moment), Ok(at)) = (moment.parse(), at.parse::<u64>().map(Time)) else {
            let remedy = text!("write `@MOMENT MICROSECONDS COMMAND`");
            return Err(error(number, text!("this isn't an action"), remedy));
        };
        check_moment(number, moment)?;
        let (last, since) = before.map_or((0, Time(0)), |act| (act.moment, act.at));
        if moment <= last || at < since {
            let message = text!("this action comes before the one above it");
            return Err(error(number, message, text!("put actions in the order of their moments")));
        }
        let mut actions = self.command(number, line)?.actions();
        match (actions.pop(), actions.is_empty()) {
            (Some(action), true) => Ok(Act { moment, at, action }),
            (Some(_), false) => {
                let message = text!("`{}` is two actions", brief(line));
                Err(error(number, message, text!("write one for each direction, with ->")))
            }
            (None, _) => {
                let message = text!("`{}` doesn't change the cluster", brief(line));
                Err(error(number, message, text!("leave the line out")))
            }
        }
    }

    /// Reads the `seek` line: the moment that was looked at, the last moment and, from format 4 on, the times of
    /// both.
    fn position(&mut self, last: Option<&Act>) -> Result<Position, ShareError> {
        let (number, line) = self.take()?;
        let Some(place) = line.strip_prefix("seek ") else {
            let message = text!("`{}` is neither an action nor `seek`", brief(line));
            return Err(error(number, message, text!("write `seek MOMENT`")));
        };
        let moment = |text: &str| -> Option<(MomentId, Option<Time>)> {
            match text.split_once(' ').filter(|_| self.version > OLDEST) {
                Some((moment, at)) => Some((moment.parse().ok()?, Some(Time(at.parse().ok()?)))),
                None => Some((text.parse().ok()?, None)),
            }
        };
        let (cursor, head) = match place.split_once(" of ") {
            Some((cursor, head)) => (moment(cursor), moment(head).map(Some)),
            None => (moment(place), Some(None)),
        };
        let (Some((cursor, seen_at)), Some(head)) = (cursor, head) else {
            return Err(error(number, text!("this isn't a moment"), text!("write `seek MOMENT`")));
        };
        let least = last.map_or(0, |act| act.moment).max(cursor);
        let (head, ended_at) = head.unwrap_or((least, seen_at));
        check_moment(number, head.max(cursor))?;
        if head < least {
            let message = text!("the position is outside the recording");
            return Err(error(number, message, text!("write `seek MOMENT of LAST`")));
        }
        Ok((cursor, head, seen_at.zip(ended_at)))
    }

    /// Reads a line such as `seen 5 n3 8e1f02a7`, if there is one.
    fn seen(&mut self) -> Result<Option<RunSummary>, ShareError> {
        let Some(line) = self.peek().and_then(|line| line.strip_prefix("seen ")) else {
            return Ok(None);
        };
        let words: Vec<&str> = line.split(' ').collect();
        let (number, _) = self.take()?;
        let seen = match words[..] {
            [members, leader, data] => members
                .parse()
                .ok()
                .zip(u32::from_str_radix(data, 16).ok())
                .map(|(members, data)| RunSummary { members, leader: node(leader).ok(), data }),
            _ => None,
        };
        let wrong =
            || error(number, text!("this isn't a summary of the run"), text!("leave the line out"));
        seen.map(Some).ok_or_else(wrong)
    }

    fn end(&mut self, count: usize) -> Result<(), ShareError> {
        let expected = self.sum;
        let (number, line) = self.take()?;
        let mut words = line.split_whitespace();
        let (end, said, sum) = (words.next(), words.next(), words.next());
        if end != Some("end") || said.and_then(|n| n.parse::<usize>().ok()) != Some(count) {
            let message = text!("`{}` doesn't end a text of {} actions", brief(line), count);
            return Err(error(number, message, text!("lines are missing; copy all of it")));
        }
        if sum.is_some_and(|sum| u32::from_str_radix(sum, 16) != Ok(expected)) {
            let remedy =
                text!("copy it again, or leave out the last word if you changed it yourself");
            return Err(error(number, text!("the text has changed since it was shared"), remedy));
        }
        Ok(())
    }
}

type Position = (MomentId, MomentId, Option<(Time, Time)>);

fn check_moment(line: usize, moment: MomentId) -> Result<(), ShareError> {
    if moment <= MOMENTS_MAX {
        return Ok(());
    }
    let message = text!("moment {} is too late; at most {} can be replayed", moment, MOMENTS_MAX);
    Err(error(line, message, text!("open a shorter one")))
}

/// Returns the beginning of a line.
pub(super) fn brief(line: &str) -> String {
    let mut out: String = line.chars().take(60).collect();
    if out.len() < line.len() {
        out.push('…');
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::MachineId;

    fn shared() -> Shared {
        let action = |line: &str| parse(line).unwrap().unwrap().actions().remove(0);
        let act = |moment, at, line| Act { moment, at: Time(at), action: action(line) };
        let actions = vec![
            act(31, 1_200_000, r#"put "a b" $'\x00#'"#),
            act(32, 1_200_000, "crash n2"),
            act(90, 1_500_001, "cut n1 -> c1"),
        ];
        let seen = RunSummary { members: 3, leader: Some(MachineId(2)), data: 0xab };
        let times = Some((Time(1_300_000), Time(9_000_000)));
        Shared {
            scenario: Scenario::new(3, 7),
            actions,
            cursor: 40,
            head: 400,
            times,
            seen: Some(seen),
        }
    }

    #[test]
    fn what_is_written_reads_back_also_with_other_line_ends() {
        let (shared, text) = (shared(), to_text(&shared()));
        assert_eq!(from_text(&text), Ok(shared.clone()));
        assert_eq!(from_text(&format!("\n{}\r\n", text.replace('\n', "\r\n"))), Ok(shared));
        let by_hand = "etcdscope 3\ncluster 3\n@5 100 heal\nseek 2\nend 1";
        assert_eq!(from_text(by_hand).map(|s| (s.cursor, s.head)), Ok((2, 5)));
    }

    #[test]
    fn what_mails_chats_and_editors_did_to_it_is_undone() {
        let (shared, text) = (shared(), to_text(&shared()));
        let each =
            |before: &str| text.lines().map(|line| format!("{before}{line}\n")).collect::<String>();
        for changed in [
            each("> "),
            each("> > "),
            each("\t"),
            format!("My run:\n\n```\n{text}```\n"),
            format!("{text}-- \nAnna\n"),
            format!("\u{feff}{text}"),
            text.replace(' ', "\u{a0}"),
            text.replace('"', "”").replace('\'', "’"),
            text.replace(' ', "\t"),
        ] {
            assert_eq!(from_text(&changed), Ok(shared.clone()), "{changed}");
        }
    }

    #[test]
    fn a_text_cut_anywhere_is_noticed() {
        let text = to_text(&shared());
        let whole = text.trim_end().len();
        // the last word is the CRC, which may be left out
        let sum = text.trim_end().rfind(' ').unwrap();
        for at in
            (0..whole).filter(|at| text.is_char_boundary(*at) && !(sum..=sum + 1).contains(at))
        {
            assert!(from_text(&text[..at]).is_err(), "cut at {at}: {}", &text[..at]);
        }
    }

    #[test]
    fn a_changed_byte_is_noticed() {
        let text = to_text(&shared());
        for at in 0..text.trim_end().len() {
            let mut bytes = text.clone().into_bytes();
            bytes[at] ^= 1;
            let Ok(changed) = String::from_utf8(bytes) else { continue };
            assert!(from_text(&changed).is_err(), "changed at {at}: {changed}");
        }
    }

    #[test]
    fn hostile_texts_are_refused_with_their_place() {
        let cases = [
            ("", 1, "this text wasn't shared from here"),
            ("hello", 1, "this text wasn't shared"),
            ("etcdscope 5\nwhatever", 1, "this page can't read format 5"),
            ("etcdscope 2\ncluster 3\nseek 0\nend 0", 1, "format 2 is too old for this page"),
            ("etcdscope 3", 1, "the text was cut off here"),
            ("etcdscope 3\ncluster 99", 2, "a cluster can't have \"99\" members"),
            ("etcdscope 3\nheal", 2, "the cluster is missing here"),
            ("etcdscope 3\ncluster 3\n@x 1 heal", 3, "this isn't an action"),
            ("etcdscope 3\ncluster 3\n@1 1 frob", 3, "unknown command \"frob\""),
            ("etcdscope 3\ncluster 3\n@1 1 run 1h", 3, "doesn't change the cluster"),
            ("etcdscope 3\ncluster 3\n@1 1 cut n1 n2", 3, "is two actions"),
            ("etcdscope 3\ncluster 3\n@4000000000 1 heal", 3, "moment 4000000000 is too late"),
            ("etcdscope 3\ncluster 3\n@2 5 heal\n@2 5 heal", 4, "before the one above"),
            ("etcdscope 3\ncluster 3\n@2 5 heal\n@3 4 heal", 4, "before the one above"),
            ("etcdscope 3\ncluster 3\nseek 9999999", 3, "too late"),
            ("etcdscope 3\ncluster 3\nseek 5 of 4\nend 0", 3, "outside the recording"),
            ("etcdscope 3\ncluster 3\nseek 0\nend 1", 4, "doesn't end a text of 0 actions"),
            ("etcdscope 3\ncluster 3\nseek 0\nend 0 1234", 4, "has changed since"),
            ("etcdscope 4\ncluster 3\nseek 0 x\nend 0", 3, "this isn't a moment"),
            (
                "etcdscope 4\ncluster 3\nseek 0 0\nseen 3\nend 0",
                4,
                "this isn't a summary of the run",
            ),
        ];
        for (text, line, message) in cases {
            let error = from_text(text).expect_err(text);
            assert_eq!(error.line, line, "{error}");
            assert!(error.to_string().contains(message), "{error}");
        }
        let long = "x".repeat(BYTES_MAX + 1);
        assert!(from_text(&long).is_err());
    }
}
