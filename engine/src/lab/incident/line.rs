//! A line of a member's log, and what can be asked of it.

use super::{
    form::{Parts, shortened},
    kind::{Kind, Weight},
    known::Known,
    object::{Value, field, unescape},
};
use crate::{
    base::{Time, utc},
    lab::insight::{journal::Level, spans::MemberState},
};

/// A line of a member's log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Line {
    /// The time since 1970 in UTC, by the clock of the member's machine. A line without a time follows the one before it.
    pub at: Time,
    /// The member's index in [`Incident::members`](super::Incident::members).
    pub member: usize,
    /// If the line doesn't say, it's the level that such a message has.
    pub level: Level,
    pub message: String,
    /// The other fields as they were written, without braces. Very long ones are shortened in the middle.
    pub fields: String,
    pub kind: Kind,
    /// The name of the rule that explains the line, if there is one.
    pub rule: Option<&'static str>,
    /// The line's entry in the table of known messages.
    pub entry: Option<usize>,
    /// True if a part of the line is missing.
    pub is_cut: bool,
}

impl Line {
    /// Looks a line up. Also returns true if it has a message of etcd's server.
    pub(super) fn new(parts: Parts, known: &Known<'static>) -> (Line, bool) {
        let found = known.find_line(&parts.message, &parts.fields, "");
        let best = found.first();
        let level = parts.level.unwrap_or(match best.map(|it| it.kind) {
            Some(Kind::Fatal) => Level::Fatal,
            Some(kind) if super::trouble::cause(kind).is_some() => Level::Warn,
            Some(_) | None => Level::Info,
        });
        // at the level info, only etcd's own message counts, because an error beside it has been dealt with
        let is_trouble = || {
            let own = known.find(&parts.message, "");
            own.first().is_some_and(|it| it.weight >= Weight::Logged && it.kind != Kind::Other)
        };
        #[expect(clippy::wildcard_enum_match_arm, reason = "other kinds hold at any level")]
        let kind = match best.map_or(Kind::Other, |it| it.kind) {
            Kind::Removed => Kind::Removed,
            _ if level >= Level::Panic => Kind::Fatal,
            // etcd uses the same words at this level for quick requests and for clients that leave
            Kind::Fatal | Kind::Warning | Kind::SlowApply if level < Level::Info => Kind::Other,
            Kind::Fatal | Kind::Warning if level == Level::Info && !is_trouble() => Kind::Other,
            // the process may have survived this error
            Kind::Fatal => Kind::Warning,
            // the term may have lost a digit
            Kind::Became(_) | Kind::Elected if parts.is_message_cut => Kind::Other,
            kind => kind,
        };
        let line = Line {
            at: parts.at.unwrap_or_default(),
            member: 0,
            level,
            message: shortened(&parts.message, MESSAGE_BYTES_MAX),
            fields: parts.fields,
            kind,
            rule: found.iter().find_map(|it| it.rule),
            entry: best.map(|it| it.entry),
            is_cut: parts.is_cut || parts.level.is_none(),
        };
        (line, best.is_some_and(|it| it.weight >= Weight::Logged))
    }

    /// Returns the date and the time in UTC: `2025-01-01T00:00:01.500000Z`. What the log doesn't say is a question mark.
    pub fn timestamp(&self) -> String {
        timestamp(self.at)
    }

    /// Returns the value of a field, or an empty text.
    pub(crate) fn field(&self, name: &str) -> &str {
        field(&self.fields, name).map_or("", Value::inner)
    }

    /// Returns true for a warning or an error, and for known trouble that etcd logs at the level info.
    pub(super) fn is_worrying(&self) -> bool {
        self.level >= Level::Warn
            || (self.level == Level::Info && super::trouble::cause(self.kind).is_some())
    }

    /// Returns the value of a field unless it's cut.
    fn whole(&self, name: &str) -> Option<&str> {
        field(&self.fields, name).filter(|it| it.is_whole).map(Value::inner)
    }

    /// Returns the ID of the peer that the line is about, or an empty text. 3.4 and earlier have it in the message.
    pub(super) fn peer(&self) -> &str {
        let is_id = |it: &&str| it.len() > 12 && it.bytes().all(|byte| byte.is_ascii_hexdigit());
        let named =
            ["remote-peer-id", "remote-member-id", "peer-id"].iter().find_map(|it| self.whole(it));
        named.or_else(|| self.message.split([' ', ':', '(']).find(is_id)).unwrap_or_default()
    }

    /// Returns how long something took.
    pub(super) fn took(&self) -> Option<&str> {
        let in_message = ["duration of ", "difference against peer "]
            .iter()
            .find_map(|it| self.message.split_once(it));
        let in_message = in_message.and_then(|(_, rest)| {
            rest.split([' ', ',', '['])
                .find(|it| it.ends_with('s') && it.starts_with(char::is_numeric))
        });
        self.whole("took").or_else(|| self.whole("clock-drift")).or(in_message)
    }

    /// Returns the message with its error, short enough for a sentence.
    pub(super) fn quoted(&self) -> String {
        let error = unescape(self.field("error"));
        let between = if error.is_empty() { "" } else { ": " };
        let text =
            [self.message.trim_end_matches('.'), between, error.trim_end_matches('.')].concat();
        shortened(&text, QUOTED_BYTES_MAX)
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
        let id = in_message.or_else(|| self.whole("local-member-id"));
        // a member that's still reading its database has the ID 0
        id.filter(|id| !id.is_empty() && *id != "0")
    }

    /// Returns the name of the member that wrote the line, if the line has it.
    pub(super) fn own_name(&self) -> Option<&str> {
        let published = self.field("local-member-attributes").strip_prefix("{Name:");
        let started = self.whole("name").filter(|_| self.kind == Kind::Started);
        let published = published.and_then(|rest| Some(rest.split_once(' ')?.0));
        published.or(started).filter(|it| !it.is_empty())
    }
}

/// Writes the time of a line, as [`Line::timestamp`] does.
pub fn timestamp(at: Time) -> String {
    let text = utc(at.us() / 1_000_000, at.us() % 1_000_000);
    match &text[..4] {
        "1970" => "?".into(),
        "1972" => format!("????{}", &text[4..]),
        _ => text,
    }
}

/// Returns the fields that say what went wrong. Others, such as `request`, may have any words of a user.
pub(super) fn error_fields(fields: &str) -> String {
    let values = ["error", "err", "alarm", "reason", "output"].map(|name| field(fields, name));
    let is_inactive =
        field(fields, "remote-peer-active").is_some_and(|it| it.text.starts_with("false"));
    let values = values.into_iter().flatten().map(|value| unescape(value.inner()));
    values.chain(is_inactive.then(|| "inactive peer".into())).collect::<Vec<_>>().join(" ")
}

const MESSAGE_BYTES_MAX: usize = 2000;
const QUOTED_BYTES_MAX: usize = 220;
