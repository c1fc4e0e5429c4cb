//! Reads one line of a log, in the two forms of etcd's logger, zap: a JSON object, or columns with tabs between them. The line may
//! follow a prefix of `journalctl`, `kubectl` or `docker`, or be wrapped in their JSON.
//!
//! Fields are found by their names and never parsed as a whole, so a line that was cut off can still be read. The `capnslog` form
//! of etcd 3.4 and earlier is left out.

use super::kind::{Kind, classify};
use crate::{
    base::{Time, utc},
    insight::{journal::Level, spans::MemberState},
};

/// A line of a member's log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Line {
    /// The time since 1970 in UTC, by the clock of the member's machine.
    pub at: Time,
    /// The member's index in [`Incident::members`](super::Incident::members).
    pub member: usize,
    pub level: Level,
    pub message: String,
    /// The fields after the message as they were written, without braces.
    pub fields: String,
    pub kind: Kind,
    /// The name of the rule that explains the line, if there is one.
    pub rule: Option<&'static str>,
}

impl Line {
    /// Reads a line. Also returns the name of the machine or container in its prefix, which may be empty.
    pub(super) fn parse(text: &str) -> Option<(String, Line)> {
        let text = &text[..text.floor_char_boundary(LINE_BYTES_MAX)];
        let wrapped = || field(text, "log").or_else(|| field(text, "MESSAGE")).map(unescape);
        let (source, line) = plain(text).or_else(|| plain(&wrapped()?))?;
        Some((field(text, "_HOSTNAME").map_or(source, str::to_string), line))
    }

    /// Returns the date and the time in UTC: `2025-01-01T00:00:01.500000Z`.
    pub fn timestamp(&self) -> String {
        utc(self.at.us() / 1_000_000, self.at.us() % 1_000_000)
    }

    /// Returns the value of a field, or an empty text.
    pub fn field(&self, name: &str) -> &str {
        field(&self.fields, name).unwrap_or_default()
    }

    /// Returns the word of the message that follows `before`.
    pub(super) fn word_after(&self, before: &str) -> Option<&str> {
        self.message.split_once(before)?.1.split(' ').next()
    }

    /// Returns the term in one of raft's messages.
    pub(super) fn term(&self) -> u64 {
        self.word_after(" at term ").and_then(|term| term.parse().ok()).unwrap_or(0)
    }

    /// Returns the ID of the leader that the line announces.
    pub(super) fn leader(&self) -> Option<&str> {
        match self.kind == Kind::Elected {
            true => self.word_after(" elected leader ").or_else(|| self.word_after(" to ")),
            false => self.own_id().filter(|_| self.kind == Kind::Became(MemberState::Leader)),
        }
    }

    /// Returns the ID of the member that wrote the line, if the line has it.
    pub(super) fn own_id(&self) -> Option<&str> {
        let in_message = match matches!(self.kind, Kind::Became(_)) {
            true => self.message.split(' ').next(),
            false => self.word_after("raft.node: "),
        };
        let id = in_message.or_else(|| field(&self.fields, "local-member-id"));
        // a member that's still reading its database has the ID 0
        id.filter(|id| !id.is_empty() && *id != "0")
    }

    /// Returns the name of the member that wrote the line, if the line has it.
    pub(super) fn own_name(&self) -> Option<&str> {
        let published = self.field("local-member-attributes").strip_prefix("{Name:");
        let started = (self.kind == Kind::Started).then(|| self.field("name"));
        published.and_then(|rest| rest.split(' ').next()).or(started).filter(|it| !it.is_empty())
    }
}

fn plain(text: &str) -> Option<(String, Line)> {
    let (prefix, at, level, message, fields) = json(text).or_else(|| console(text))?;
    let level = Level::ALL.into_iter().find(|known| level.eq_ignore_ascii_case(known.name()))?;
    let fields = fields.trim_end();
    let fields = fields.strip_suffix('}').unwrap_or(fields).trim_start_matches([',', ' ']);
    let (kind, rule) = classify(level, &message, &|name| field(fields, name).unwrap_or_default());
    let line = Line { at: time(at)?, member: 0, level, message, fields: fields.into(), kind, rule };
    Some((source(prefix).into(), line))
}

/// The prefix, the time, the level, the message and the fields.
type Parts<'a> = (&'a str, &'a str, &'a str, String, &'a str);

fn json(text: &str) -> Option<Parts<'_>> {
    let (prefix, object) = text.split_at(text.find("{\"")?);
    let (message, fields) = field_and_rest(object, "msg")?;
    Some((prefix, field(object, "ts")?, field(object, "level")?, unescape(message), fields))
}

fn console(text: &str) -> Option<Parts<'_>> {
    let (columns, fields) = text.split_once("\t{").unwrap_or((text.trim_end(), ""));
    let mut tabs = columns.match_indices('\t').map(|(at, _)| (&columns[..at], &columns[at + 1..]));
    // the prefix may end with a tab, too
    let (start, rest) = tabs.find(|(_, rest)| rest.starts_with(char::is_alphabetic))?;
    let (prefix, at) = start.rsplit_once([' ', '\t']).unwrap_or(("", start));
    let ((level, _), (_, message)) = (rest.split_once('\t')?, rest.rsplit_once('\t')?);
    Some((prefix, at, level, message.into(), fields))
}

/// Returns the first word of a prefix that isn't part of a date or the name of a stream.
fn source(prefix: &str) -> &str {
    let is_date = |word: &str| word.len() == 3 && DATE_WORDS.contains(word);
    let mut words = prefix.split([' ', '\t', '[', ']', '|']);
    let is_name = |word: &&str| {
        word.starts_with(char::is_alphabetic)
            && !is_date(word)
            && !["stdout", "stderr", "F", "UTC"].contains(word)
    };
    words.find(is_name).unwrap_or_default()
}

fn field<'a>(object: &'a str, name: &str) -> Option<&'a str> {
    Some(field_and_rest(object, name)?.0)
}

/// Returns the value of a field, without quotes but still escaped, and the text after it.
fn field_and_rest<'a>(object: &'a str, name: &str) -> Option<(&'a str, &'a str)> {
    let rest = object.match_indices(name).find_map(|(at, _)| {
        let rest = object[at + name.len()..].strip_prefix('"')?.trim_start().strip_prefix(':')?;
        object[..at].ends_with('"').then_some(rest.trim_start())
    })?;
    let Some(quoted) = rest.strip_prefix('"') else {
        return Some(rest.split_at(rest.find([',', '}']).unwrap_or(rest.len())));
    };
    let mut is_escaped = false;
    let end = quoted.bytes().position(|byte| {
        let is_end = byte == b'"' && !is_escaped;
        is_escaped = byte == b'\\' && !is_escaped;
        is_end
    });
    Some(end.map_or((quoted, ""), |end| (&quoted[..end], &quoted[end + 1..])))
}

fn unescape(text: &str) -> String {
    let (mut out, mut chars) = (String::new(), text.chars());
    while let Some(next) = chars.next() {
        out.push(match (next == '\\').then(|| chars.next()).flatten() {
            None => next,
            Some('n') => '\n',
            Some('t') => '\t',
            Some('u') => {
                let digits: String = chars.by_ref().take(4).collect();
                let code = u32::from_str_radix(&digits, 16).ok();
                code.and_then(char::from_u32).unwrap_or(char::REPLACEMENT_CHARACTER)
            }
            Some(other) => other,
        });
    }
    out
}

/// Reads a time such as `2025-01-01T08:00:01.5+0800`, or seconds since 1970 such as `1735689601.5`.
fn time(text: &str) -> Option<Time> {
    let number = |digits: &str| digits.parse::<u32>().ok().map(u64::from);
    let part = |from: usize, to: usize| number(text.get(from..to)?);
    let (seconds, rest) = match text.as_bytes().get(10) {
        Some(b'T') => {
            let days = days(part(0, 4)?, part(5, 7)?, part(8, 10)?)?;
            let minutes = (days * 24 + part(11, 13)?) * 60 + part(14, 16)?;
            (minutes * 60 + part(17, 19)?, text.get(19..)?)
        }
        _ => (part(0, 10)?, text.get(10..)?),
    };
    let (fraction, zone) = rest.split_at(rest.find(['Z', '+', '-']).unwrap_or(rest.len()));
    let digits = fraction.chars().skip(1).chain(['0'; 6]).take(6);
    let us = number(&digits.collect::<String>())?;
    let offset =
        || Some(number(zone.get(1..3)?)? * 3600 + number(zone.get(zone.len() - 2..)?)? * 60);
    let seconds = match zone.chars().next() {
        Some('+') => seconds.checked_sub(offset()?)?,
        Some('-') => seconds + offset()?,
        _ => seconds,
    };
    Some(Time(seconds * 1_000_000 + us))
}

/// Returns the number of days from 1970-01-01 to a date.
fn days(year: u64, month: u64, day: u64) -> Option<u64> {
    // years start on March 1 here, so that a leap day is the last day of its year
    let (year, month) = (year.checked_sub(u64::from(month <= 2))?, (month + 9) % 12);
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day;
    days.checked_sub(719_469)
}

const DATE_WORDS: &str =
    "Jan Feb Mar Apr May Jun Jul Aug Sep Oct Nov Dec Mon Tue Wed Thu Fri Sat Sun";
/// A longer line is cut off.
const LINE_BYTES_MAX: usize = 4096;

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::json::quote;

    const JSON: &str = r#"{"level":"warn","ts":"2025-01-01T00:00:01.5Z","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"2s"}"#;

    #[test]
    fn every_form_gives_the_same_line() {
        let console = "2025-01-01T08:00:01.500+0800\twarn\twal/wal.go:805\tslow fdatasync\t{\"took\": \"2s\"}";
        for (text, source) in [
            (JSON.to_string(), ""),
            (format!("Jan 01 00:00:01 db-1 etcd[812]: {JSON}\r"), "db-1"),
            (format!("2025-01-01T00:00:01.6Z stderr F {JSON}"), ""),
            (format!("[pod/etcd-0/etcd] {JSON}"), "pod/etcd-0/etcd"),
            (format!("etcd1  | {console}"), "etcd1"),
            (format!("{{\"log\":{},\"stream\":\"stderr\"}}", quote(&format!("{JSON}\n"))), ""),
            (format!("{{\"_HOSTNAME\":\"db-2\",\"MESSAGE\":{}}}", quote(console)), "db-2"),
            (JSON.replace("\"2025-01-01T00:00:01.5Z\"", "1735689601.5"), ""),
            (JSON.replace("2025-01-01T00:00:01.5Z", "2024-12-31T20:30:01.500000123-03:30"), ""),
        ] {
            let (found, line) = Line::parse(&text).expect(&text);
            assert_eq!((&*found, line.at), (source, Time(1_735_689_601_500_000)), "{text}");
            assert_eq!((line.kind, line.field("took")), (Kind::SlowDisk, "2s"), "{text}");
        }
    }

    #[test]
    fn a_line_that_is_cut_off_keeps_its_message() {
        let (_, line) = Line::parse(&JSON[..JSON.len() - 9]).expect("a line");
        assert_eq!((&*line.message, line.field("took")), ("slow fdatasync", ""));
        assert_eq!(Line::parse("hello\tworld\t!"), None);
    }
}
