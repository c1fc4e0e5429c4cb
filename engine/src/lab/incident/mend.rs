//! Undoes what terminals, pagers, syslog and web pages do to a log: colours, escaped tabs, other
//! line ends, typographic characters, and lines that are broken in two.

use super::{form, object::Open, time::leading};
use crate::base::pasted::retyped_output;
use std::collections::BTreeMap;

/// Returns the lines of a text. Lines that were wrapped, and JSON that's indented, are joined.
pub(super) fn lines(text: &str) -> impl Iterator<Item = String> {
    let pieces = || text.split(['\n', '\r']).map(clean).filter(|piece| !piece.is_empty());
    let width = width(pieces().take(SAMPLE));
    let mut pieces = pieces().peekable();
    std::iter::from_fn(move || {
        let mut line = pieces.next()?;
        let (mut open, mut read, mut last) = (Open::default(), None, line.chars().count());
        loop {
            read = read.or_else(|| form::object_start(&line));
            let is_open = read.map(|from| line[from..].bytes().fold(true, |_, it| open.after(it)));
            read = read.map(|_| line.len());
            let is_full = Some(last) == width;
            let goes_on = is_open.unwrap_or(is_full && line.len() < JOINED_MAX);
            let Some(next) = pieces.next_if(|it| goes_on && !begins(it, &line, is_open.is_some()))
            else {
                return Some(line);
            };
            // a mail program breaks a line at a space, and a terminal drops one at the end of a line
            if !is_full && !line.ends_with(' ') && !next.starts_with(' ') {
                line.push(' ');
            }
            last = next.chars().count();
            line += &next;
        }
    })
}

/// Returns true if a piece is a line of its own, and not the rest of `line`.
fn begins(piece: &str, line: &str, is_json: bool) -> bool {
    let prefix = |text| str::split_once(text, ' ').map(|(word, rest)| (word, rest.trim_start()));
    let has_same_prefix =
        prefix(piece).zip(prefix(line)).is_some_and(|((one, rest), (other, _))| {
            !one.is_empty() && one == other && (one.ends_with(':') || rest.starts_with('|'))
        });
    // the fields of the console format are an object, too
    let has_object = piece.split_once("{\"").is_some_and(|(before, after)| {
        !before.contains('"') && (is_json || after.contains("\"level\""))
    });
    let is_cut_too = !is_json && piece.contains("\"msg\":") && line.contains("\"msg\":");
    has_object
        || is_cut_too
        || has_same_prefix
        || leading(piece).is_some()
        || form::plain(piece).is_some()
}

/// Returns the width of the terminal if it seems to have wrapped these lines, so that many of them have the same length.
fn width(pieces: impl Iterator<Item = String>) -> Option<usize> {
    let (mut counts, mut all) = (BTreeMap::<usize, usize>::new(), 0);
    for piece in pieces {
        *counts.entry(piece.chars().count()).or_default() += 1;
        all += 1;
    }
    let (length, count) = counts.into_iter().max_by_key(|(_, count)| *count)?;
    (4 * count >= all).then_some(length)
}

/// Removes colours and zero bytes, and restores a keyboard's characters, the tabs of rsyslog and
/// the quotes of CSV.
fn clean(piece: &str) -> String {
    let mut piece = retyped_output(piece.trim_matches('\0'));
    if piece.contains("#0") {
        piece = piece.replace("#011", "\t").replace("#033", "\x1b");
    }
    if piece.contains("\"{\"\"") {
        piece = piece.replace("\"{\"\"", " {\"\"").replace("\"\"", "\"");
    }
    let mut parts = piece.split("\x1b[");
    let first = parts.next().unwrap_or_default().to_string();
    parts.fold(first, |all, part| all + part.split_once(char::is_alphabetic).map_or("", |it| it.1))
}

/// The width is guessed from this many lines.
const SAMPLE: usize = 2000;
/// A line without JSON is joined up to this many bytes.
const JOINED_MAX: usize = 1024;
