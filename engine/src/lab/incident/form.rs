//! Takes a line apart, in each form that etcd's output has:
//!
//! | form | written by |
//! | --- | --- |
//! | `{"level":"warn","ts":"…","msg":"…"}` | zap, the logger since 3.5 |
//! | `TIME warn wal/wal.go:805 message {"took": "2s"}` | zap with `--log-format=console` |
//! | `DATE TIME W \| wal: message`, `raftDATE TIME INFO: message` | 3.4 and earlier |
//! | `etcd[812]: message`, `etcd: message` | 3.4 and earlier, to systemd's journal or syslog |
//! | `panic: message` | Go itself, without a logger |
//!
//! Any prefix may come first, and the line may be a value in the JSON of a program that collects logs.

use super::{
    mend,
    object::{Value, field, members, unescape},
    time::{is_part_of_date, leading, of_journal, time},
};
use crate::{base::Time, lab::insight::journal::Level};

/// The parts of a line. Those that the line has lost or never had are empty.
#[derive(Default, Debug)]
pub(super) struct Parts {
    /// The machine or the container that the prefix names.
    pub source: String,
    /// The program that syslog's prefix names.
    pub program: String,
    pub at: Option<Time>,
    /// The time in the prefix.
    pub received: Option<Time>,
    pub level: Option<Level>,
    /// The file or package that has logged the line.
    pub caller: String,
    pub message: String,
    pub fields: String,
    pub is_cut: bool,
    pub is_message_cut: bool,
    /// Go has printed this line, and not a logger.
    pub is_crash: bool,
}

/// What a line turns out to be.
#[derive(Debug)]
pub(super) enum Record {
    Line(Parts),
    /// A piece of JSON without a message.
    Damaged(String),
    /// The line of another program.
    Other(String),
}

/// Returns the records of a line. There are several if it's a list.
pub(super) fn records(line: &str) -> Vec<Record> {
    let mut found = Vec::new();
    read(line, 0, &mut found);
    found
}

fn read(line: &str, depth: usize, found: &mut Vec<Record>) {
    let (before, object) = (found.len(), object_start(line));
    if let Some(parts) = plain(line) {
        found.push(parts.checked());
    } else if let Some(at) = line.find("\"msg\":").filter(|at| object.is_none_or(|it| *at < it)) {
        // the start is missing, so the first whole field follows a comma
        let first = line[..at].match_indices("\",\"").map(|(at, _)| at + 2);
        let first = first.chain([at]).find_map(|at| zap(&line[at..], false));
        found.extend(first.map(Parts::checked));
    } else if let Some(mut at) = object {
        let prefix = &line[..at];
        loop {
            let value = Value::at(&line[at..]);
            walk(value, depth, found);
            at += value.text.len();
            let Some(next) = object_start(&line[at..]) else { break };
            at += next;
        }
        name(&mut found[before..], &Parts::after(prefix));
    } else if line.contains("\\\"msg\\\"") && depth < DEPTH_MAX {
        read(unescape(line).trim_end_matches('\n'), depth + 1, found);
    } else if let Some(parts) = journald(line) {
        found.push(Record::Line(parts));
    }
    if found.len() == before && line.contains(char::is_alphanumeric) {
        let is_whole = object.is_some_and(|at| Value::at(&line[at..]).is_whole);
        let is_damaged = line.contains("\":") && !is_whole;
        found.push(if is_damaged { Record::Damaged } else { Record::Other }(line.into()));
    }
}

/// Returns the place at which the first JSON object of a line begins.
pub(super) fn object_start(line: &str) -> Option<usize> {
    let is_alone = |at: usize| line[..at].trim_matches(['[', ' ', '\t']).is_empty();
    line.match_indices('{').map(|(at, _)| at).find(|at| {
        let rest = line[at + 1..].trim_start();
        rest.starts_with('"') || (rest.is_empty() && is_alone(*at))
    })
}

/// Finds etcd's lines in a value: it's one itself, or has some among its fields and texts.
fn walk(value: Value<'_>, depth: usize, found: &mut Vec<Record>) {
    if let Some(parts) = value.text.strip_prefix('{').and_then(|it| zap(it, value.is_whole)) {
        return found.push(parts.checked());
    }
    let (before, Some(inside)) = (found.len(), value.text.get(1..)) else { return };
    for (key, value) in members(inside).filter(|_| depth < DEPTH_MAX) {
        let is_line = ["", "log", "message", "MESSAGE", "line", "msg"].contains(&key);
        if value.text.starts_with(['{', '[']) {
            walk(value, depth + 1, found);
        } else if value.text.starts_with('"')
            && (value.text.contains("\\\"msg\\\"") || (is_line && value.text.contains([' ', '\\'])))
        {
            mend::lines(&unescape(value.inner())).for_each(|line| read(&line, depth + 1, found));
        }
    }
    let source =
        HOSTS.iter().find_map(|key| field(inside, key).filter(|it| it.text.starts_with('"')));
    let source = source.map_or("", Value::inner).into();
    name(&mut found[before..], &Parts { source, ..Parts::default() });
}

/// Fills in what the text around some lines says about them.
fn name(records: &mut [Record], around: &Parts) {
    for parts in records.iter_mut().filter_map(|it| pick!(it, Record::Line(parts) => parts)) {
        if parts.source.is_empty() {
            (parts.source, parts.program) = (around.source.clone(), around.program.clone());
        }
    }
}

/// Reads zap's JSON, from behind the brace.
fn zap(object: &str, is_whole: bool) -> Option<Parts> {
    let (mut parts, mut message) = (Parts { is_cut: !is_whole, ..Parts::default() }, None);
    for (key, value) in members(object) {
        match key {
            "level" | "severity" => parts.level = level(value.inner()),
            "ts" | "timestamp" => parts.at = time(value.inner()).filter(|_| value.is_whole),
            "caller" => parts.caller.insert_str(0, value.inner()),
            "logger" if value.inner() == CLIENT => parts.caller += CLIENT,
            "msg" => message = Some(value).filter(|it| it.text.starts_with('"')),
            // some collectors rename the fields
            "message" if !parts.caller.is_empty() && message.is_none() => message = Some(value),
            "logger" | "" => {}
            _ if parts.fields.len() > FIELDS_BYTES_MAX && key != "error" => {}
            _ => {
                let comma = if parts.fields.is_empty() { "" } else { "," };
                parts.fields +=
                    &format!("{comma}\"{key}\":{}", shortened(value.text, VALUE_BYTES_MAX));
            }
        }
    }
    // a collector may have the whole line in a field of the same name
    let message = message.filter(|it| !it.inner().starts_with("{\\\""))?;
    Some(Parts { message: unescape(message.inner()), is_message_cut: !message.is_whole, ..parts })
}

/// Reads a line in one of the forms that aren't JSON.
pub(super) fn plain(line: &str) -> Option<Parts> {
    // a prefix has no quotes
    let head = &line[..line.floor_char_boundary(HEAD_BYTES_MAX)];
    let head = head.split('"').next().unwrap_or_default();
    let mut words: Vec<(usize, &str)> = Vec::new();
    for word in head.split_ascii_whitespace() {
        let at = words.last().map_or(0, |(at, last)| at + last.len());
        let at = at + head[at..].find(word)?;
        // grep leaves no space between its prefix and the date
        let is_date = |at: &usize| word.as_bytes().get(at + 4) == Some(&b'-');
        let date = word.match_indices(":20").map(|(at, _)| at + 1).find(is_date).unwrap_or(0);
        words.push((at + date, &word[date..]));
    }
    (0..words.len()).find_map(|at| {
        let behind = |(at, word): (usize, &str)| line[at + word.len()..].trim_start();
        let (start, word) = words[at];
        let before = || Parts::after(&line[..start]);
        let columns =
            || console(before(), time(word)?, level(words.get(at + 1)?.1)?, behind(words[at + 1]));
        let older = || {
            let (clock, sign) = (words.get(at + 1)?, *words.get(at + 2)?);
            let level = level(sign.1.trim_end_matches(':'))?;
            let at = time(line.get(start..clock.0 + clock.1.len())?.trim_start_matches("raft"));
            let text = behind(sign)
                .strip_prefix("| ")
                .or(word.starts_with("raft").then(|| behind(sign)))?;
            Some(capnslog(Parts { at: Some(at?), level: Some(level), ..before() }, text))
        };
        // within a sentence, these words only quote a crash
        let is_first = at == 0 || !words[at - 1].1.ends_with(char::is_lowercase);
        let is_crash = is_first && CRASHES.iter().any(|it| line[start..].starts_with(it));
        let crash = is_crash.then(|| {
            let (message, level) = (line[start..].trim_end().into(), Some(Level::Panic));
            Parts { at: leading(line), message, level, is_crash, ..before() }
        });
        crash.or_else(columns).or_else(older)
    })
}

/// Reads the console format from behind the level: perhaps the logger, then the caller, the message and the fields.
fn console(parts: Parts, at: Time, level: Level, text: &str) -> Option<Parts> {
    let (text, fields) = text.split_once("{\"").map_or((text, None), |(a, b)| (a, Some(b)));
    let caller = text.split_whitespace().take(2).find(|word| word.contains(".go"))?;
    let (logger, message) = text.split_once(caller)?;
    let fields = fields.map(|it| format!("\"{}", it.trim_end())).unwrap_or_default();
    let whole = fields.strip_suffix('}');
    Some(Parts {
        at: Some(at),
        level: Some(level),
        caller: format!("{caller}{}", if logger.trim() == CLIENT { CLIENT } else { "" }),
        message: message.trim().into(),
        fields: shortened(whole.unwrap_or(&fields), FIELDS_BYTES_MAX),
        is_cut: whole.is_none() && !fields.is_empty(),
        ..parts
    })
}

/// Splits `wal: sync duration of 2s` into its package and its message.
fn capnslog(parts: Parts, text: &str) -> Parts {
    let split = text.split_once(": ").filter(|(it, _)| !it.contains(' ') && *it != "raft.node");
    let (caller, message) = split.unwrap_or(("raft", text));
    Parts { caller: caller.into(), message: message.trim_end().into(), ..parts }
}

fn journald(line: &str) -> Option<Parts> {
    // without a process ID, only the time in front shows that this is syslog's prefix
    let first = line.find(": ")? + 2;
    let is_bare = line[..first].ends_with(" etcd: ") && of_journal(line).is_some();
    let (prefix, message) = line.split_at(if is_bare { first } else { line.find("]: ")? + 3 });

    let parts = Parts::after(prefix);
    let parts = Parts { at: parts.received, message: message.trim().into(), ..parts };
    (parts.program.ends_with("etcd") && !parts.message.is_empty()).then_some(parts)
}

impl Parts {
    /// Reads a prefix. The source is its first word that isn't part of a date, the number of a line or the name of a stream.
    fn after(prefix: &str) -> Parts {
        let words = prefix.split([' ', '\t', '[', ']', '|', ',', '"']);
        // grep writes `file:12:`, and `file-13-` for the lines around it
        let mut names = words.filter(|word| !is_part_of_date(word)).map(|word| {
            let name = word.split_once(':').map_or(word, |(name, _)| name);
            name.split_once(".log").map_or(name, |(name, _)| name)
        });
        let is_name = |word: &&str| {
            word.starts_with(char::is_alphanumeric)
                && !["stdout", "stderr", "F", "P", "message", "log"].contains(word)
                && level(word).is_none()
        };
        let program = match prefix.trim_end().strip_suffix("]:") {
            Some(start) => start.rsplit([' ', '[']).nth(1).unwrap_or_default(),
            None if prefix.trim_end().ends_with(" etcd:") => "etcd",
            None => "",
        };
        let source = names.find(is_name).unwrap_or_default().into();
        Parts { source, program: program.into(), received: of_journal(prefix), ..Parts::default() }
    }

    /// etcd's Go client has the same logger, but its lines aren't a member's.
    fn checked(self) -> Record {
        match self.caller.ends_with(CLIENT) || self.caller.contains("retry_interceptor") {
            true => Record::Other(format!("{} {}", self.message, self.fields)),
            false => Record::Line(self),
        }
    }
}

fn level(word: &str) -> Option<Level> {
    Some(match word {
        "D" => Level::Debug,
        "I" | "N" => Level::Info,
        "W" | "WARNING" | "warning" => Level::Warn,
        "E" => Level::Error,
        "C" | "critical" => Level::Fatal,
        _ => Level::ALL.into_iter().find(|known| word.eq_ignore_ascii_case(known.name()))?,
    })
}

/// Shortens a text in the middle, because Go puts the cause of an error at its end.
pub(super) fn shortened(text: &str, most: usize) -> String {
    if text.len() <= most {
        return text.into();
    }
    let (start, end) =
        (text.floor_char_boundary(most / 3), text.floor_char_boundary(text.len() - most / 2));
    // neither part may end or begin within an escape
    let rest =
        text[end..].split_once(' ').map_or(text[end..].trim_start_matches(['\\', '"']), |it| it.1);
    format!("{} … {rest}", text[..start].trim_end_matches('\\'))
}

/// How Go's runtime and its reader of flags begin their last words.
const CRASHES: [&str; 6] = [
    "panic: ",
    "fatal error: ",
    "flag provided but not defined",
    "flag needs an argument: -",
    "invalid value \"",
    "invalid boolean value \"",
];
/// The fields in which collectors name the source of a line, the most exact one first.
const HOSTS: [&str; 8] =
    ["pod_name", "pod", "_HOSTNAME", "hostname", "host", "instance", "container_name", "container"];
const CLIENT: &str = "etcd-client";
const DEPTH_MAX: usize = 10;
/// The time and the level come within this many bytes.
const HEAD_BYTES_MAX: usize = 300;
const VALUE_BYTES_MAX: usize = 1200;
const FIELDS_BYTES_MAX: usize = 4096;
