//! Finds a message in the table of known messages, `static/lessons/en/messages.md`. The log reader,
//! the journal and the search all use it. An entry begins with `## `, and has a line for each group
//! of wordings:
//!
//! ```text
//! etcd says: slow fdatasync | sync duration of :: slow-disk :: SlowSync
//! ```
//!
//! Only whole words count, without case and punctuation. `&` joins parts that must all be there,
//! and `^` and `$` stand for the start and the end of a message. The [kind](super::kind) and the
//! name of the rule that explains the line may be left out. A word after the kind, as in
//! `warning minor`, gives the whole entry an `Impact`.
//!
//! # Adding a known message
//!
//! Add an entry to that table, and to `static/lessons/zh/messages.md`. No code changes. Give each
//! cause its own entry, and add it at the end, because links name the entries by number.

use super::{
    form::{Record, records},
    kind::{Impact, Kind, Weight},
    line::error_fields,
    slow::Request,
};
use crate::base::stable_sort::Order;
use std::cmp::Reverse;

/// The table in English. The page doesn't use this constant, so that the table isn't part of its first download.
pub const TABLE: &str = include_str!("../../../../static/lessons/en/messages.md");

/// One wording of a message.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Wording<'a> {
    /// The index of its entry.
    pub entry: usize,
    pub kind: Kind,
    pub rule: Option<&'a str>,
    pub(super) weight: Weight,
    impact: Option<Impact>,
    parts: Vec<String>,
    /// The longest word. Only a text that has it is compared with the parts.
    key: String,
}

/// All wordings, sorted by their keys.
#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct Known<'a>(Vec<Wording<'a>>);

impl<'a> Known<'a> {
    /// Reads the text of the table.
    pub fn read(table: &'a str) -> Known<'a> {
        let entries = table.split("\n## ").skip(1);
        Known::new(entries.map(|it| it.lines().filter_map(|line| line.strip_prefix("etcd says: "))))
    }

    /// Reads the lines of each entry.
    pub fn new(entries: impl Iterator<Item = impl Iterator<Item = &'a str>>) -> Known<'a> {
        let mut all = Vec::new();
        for (entry, line) in entries.enumerate().flat_map(|(at, it)| it.map(move |it| (at, it))) {
            let mut columns = line.split(" :: ");
            let wordings = columns.next().unwrap_or_default();
            let mut names = columns.next().unwrap_or_default().split(' ');
            let Some((kind, weight)) = Kind::named(names.next().unwrap_or_default()) else {
                continue;
            };
            let (impact, rule) = (names.next().and_then(Impact::named), columns.next());
            for wording in wordings.split(" | ") {
                let parts: Vec<String> = wording.split(" & ").map(pattern).collect();
                let key = parts.iter().flat_map(|it| it.split(' ')).max_by_key(|it| it.len());
                let key = key.unwrap_or_default().into();
                all.push(Wording { entry, kind, rule, weight, impact, parts, key });
            }
        }
        all.order_by_key(|it| it.key.clone());
        Known(all)
    }

    pub fn wordings(&self) -> &[Wording<'a>] {
        &self.0
    }

    /// Returns what the warnings of an entry mean for the cluster.
    pub(super) fn impact(&self, entry: usize) -> Impact {
        let wordings = || self.0.iter().filter(|it| it.entry == entry);
        let is_specific = wordings().any(|it| it.weight >= Weight::Logged);
        let unmarked = if is_specific { Impact::Fault } else { Impact::Unclear };
        wordings().find_map(|it| it.impact).unwrap_or(unmarked)
    }

    /// Returns the entries whose message is in a text, the best one first. The text may be a line of a log.
    pub fn entries(&self, text: &str) -> Vec<usize> {
        let line = records(text).into_iter().find_map(|it| pick!(it, Record::Line(parts) => parts));
        let found = match line {
            Some(parts) => self.find_line(&parts.message, &parts.fields, text),
            None => self.find_line(text, "", ""),
        };
        let mut entries = Vec::new();
        for wording in found {
            if !entries.contains(&wording.entry) {
                entries.push(wording.entry);
            }
        }
        entries
    }

    /// Returns the wordings in a line and in `more` text. For a slow request, its numbers decide which comes first.
    pub(super) fn find_line(&self, message: &str, fields: &str, more: &str) -> Vec<&Wording<'a>> {
        let found = self.find(message, &format!("{} {more}", error_fields(fields)));
        if found.first().is_some_and(|it| it.kind == Kind::SlowApply)
            && let Some(reason) = Request::read(message, fields).reason
        {
            return [self.find(reason.message(), ""), found].concat();
        }
        found
    }

    /// Returns the wordings in a message and its error. One that names a cause comes first, and then the longest.
    pub(super) fn find(&self, message: &str, error: &str) -> Vec<&Wording<'a>> {
        let text = format!(" ^{}${}", words(message), words(error));
        let mut found: Vec<&Wording<'a>> = Vec::new();
        for word in text.split(' ') {
            let first = self.0.partition_point(|it| *it.key < *word);
            let keyed = self.0[first..].iter().take_while(|it| it.key == word);
            found.extend(keyed.filter(|it| it.parts.iter().all(|part| text.contains(part))));
        }
        let length = |it: &Wording<'_>| it.parts.iter().map(String::len).sum::<usize>();
        found.order_by_key(|it| Reverse((it.weight, length(it))));
        found
    }
}

/// Returns the words of a text in lower case, with a space before and after each.
fn words(text: &str) -> String {
    let text = super::form::shortened(text, TEXT_BYTES_MAX).to_ascii_lowercase();
    let words = text.split(|sign: char| !sign.is_ascii_alphanumeric()).filter(|it| !it.is_empty());
    words.fold(" ".into(), |all, word| all + word + " ")
}

/// Returns the words of one part of a wording, with its marks for the start and the end of a message.
fn pattern(part: &str) -> String {
    let start = if part.starts_with('^') { " ^" } else { "" };
    let end = if part.ends_with('$') { "$ " } else { "" };
    [start, &words(part), end].concat()
}

const TEXT_BYTES_MAX: usize = 3000;
