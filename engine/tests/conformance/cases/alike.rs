//! Compares a recorded text with ours, apart from parts that differ between clusters. A recorded ID is bound to ours where it
//! first appears, and must keep that meaning. Terms, times, sizes and pointers are masked.

use crate::help::outline;
use crate::printed_like::{json_like, masked_after, volatile};
use engine::base::Release;
use std::collections::BTreeMap;

/// The mapping between recorded IDs and ours, in both directions.
#[derive(Clone, Default)]
pub struct Ids {
    ours: BTreeMap<u64, u64>,
    theirs: BTreeMap<u64, u64>,
}

impl Ids {
    /// Replaces the recorded IDs in a line with ours.
    pub fn typed(&self, line: &str) -> String {
        let word = |word: &str| match id(word) {
            Some((id, hex)) => match self.ours.get(&id) {
                Some(ours) if hex => format!("{ours:x}"),
                Some(ours) => ours.to_string(),
                None => word.to_string(),
            },
            None => word.to_string(),
        };
        words(line).into_iter().map(word).collect()
    }

    fn bind(&mut self, theirs: u64, ours: u64) -> bool {
        *self.ours.entry(theirs).or_insert(ours) == ours
            && *self.theirs.entry(ours).or_insert(theirs) == theirs
    }

    /// Returns true if our line equals the recorded one. New IDs are bound.
    fn line(&mut self, theirs: &str, ours: &str) -> bool {
        let (theirs, ours) = (words(theirs), words(ours));
        theirs.len() == ours.len()
            && theirs.iter().zip(&ours).all(|(theirs, ours)| match (id(theirs), id(ours)) {
                (Some((a, _)), Some((b, _))) => self.bind(a, b),
                _ => theirs == ours,
            })
    }

    /// Binds the IDs of the cluster and of a new member, because lists in JSON are compared in any order afterwards.
    fn json_header(&mut self, theirs: &str, ours: &str) {
        for name in ["\"cluster_id\":", "\"member\":{\"ID\":"] {
            let found = |text: &str| {
                let word = text.split_once(name)?.1.split([',', '}']).next()?.trim_matches('"');
                id(word).map(|(id, _)| id)
            };
            if let (Some(theirs), Some(ours)) = (found(theirs), found(ours)) {
                self.bind(theirs, ours);
            }
        }
    }

    /// Returns true if our text equals the recorded one. Lists of members and endpoints may have another order.
    pub fn text(&mut self, theirs: &str, ours: &str, is_list: bool) -> bool {
        let (theirs, ours) = (masked(&outline(theirs), is_list), masked(&outline(ours), is_list));
        let (theirs, mut ours): (Vec<&str>, Vec<&str>) =
            (theirs.lines().collect(), ours.lines().collect());
        if theirs.len() != ours.len() {
            return false;
        }
        let mut ids = self.clone();
        if is_list && let ([theirs], [ours]) = (&*theirs, &*ours) {
            ids.json_header(theirs, ours);
        }
        let before = ids.clone();
        let in_order = theirs.iter().zip(&ours).all(|(theirs, ours)| ids.line(theirs, ours));
        let is_same = in_order || {
            ids = before;
            is_list
                && theirs.iter().all(|theirs| {
                    let found = ours.iter().position(|ours| {
                        let mut tried = ids.clone();
                        let same = tried.line(theirs, ours) || json_like(&ids.typed(theirs), ours);
                        if same {
                            ids = tried;
                        }
                        same
                    });
                    found.map(|at| ours.remove(at)).is_some()
                })
        };
        if is_same {
            *self = ids;
        }
        is_same
    }
}

/// Removes the digits after `LEASE`, as in `LEASE674`. The recorder left them when it masked sixteen digits of a decimal ID.
fn rest_of_id(text: &str) -> String {
    let mut parts = text.split("LEASE");
    let first = parts.next().unwrap_or_default().to_string();
    parts.fold(first, |text, part| text + "LEASE" + part.trim_start_matches(char::is_numeric))
}

/// Splits a line into runs of letters and digits, and the text between them.
fn words(text: &str) -> Vec<&str> {
    let mut out = Vec::new();
    let (mut start, mut was) = (0, None);
    for (at, c) in text.char_indices() {
        let is_word = c.is_ascii_alphanumeric();
        if was.is_some_and(|was| was != is_word) {
            out.push(&text[start..at]);
            start = at;
        }
        was = Some(is_word);
    }
    out.push(&text[start..]);
    out
}

/// Returns a word's ID and whether it's in hexadecimal. Only IDs have that many digits.
fn id(word: &str) -> Option<(u64, bool)> {
    let is_hex = word.bytes().all(|b| matches!(b, b'0'..=b'9' | b'a'..=b'f'));
    match word.len() {
        // a term or an index in the name of a file
        16 if word.starts_with("00000000") => None,
        13..=16 if is_hex => Some((u64::from_str_radix(word, 16).ok()?, true)),
        17..=20 => Some((word.parse().ok()?, false)),
        _ => None,
    }
}

fn masked(text: &str, is_list: bool) -> String {
    let line = |line: &str| {
        let line = between(&rest_of_id(line), "\"ts\":\"", "\"");
        let line = between(&line, "etcd-endpoints://0x", "/");
        let line = between(&line, "\"stacktrace\":\"", "\"");
        let line = between(&line, "LocalAddr: '127.0.0.1:", "'");
        let line = between(&between(&line, "\"took\":\"", "\""), " took ", "s");
        let line = between(&line, "\"size\":\"", "\"");
        // Go's protobuf library chooses one of the two spaces for each build
        let line = line.replace("proto:\u{a0}", "proto: ");
        let line = clock_masked(&line).to_string();
        let mut names = vec!["\"raft_term\":", "\"raftTerm\":", "\"RaftTerm\" : "];
        if line.contains("\"totalKey\":") {
            // a snapshot's hash and size depend on the IDs in it
            names.extend(["\"hash\":", "\"totalSize\":"]);
        }
        let line = names.iter().fold(line, |line, name| masked_after(&line, name));
        // "Member %16x" pads short IDs with a space
        let line = line.replace("Member  ", "Member ").replace("cluster  ", "cluster ");
        let line = term_masked(&line);
        match line.strip_prefix("ETCD_INITIAL_CLUSTER=\"") {
            Some(list) => {
                let mut members: Vec<&str> = list.trim_end_matches('"').split(',').collect();
                members.sort_unstable();
                members.join(",")
            }
            None => line,
        }
    };
    let text: Vec<String> = text.lines().map(line).collect();
    volatile(&text.join("\n"), is_list)
}

/// Replaces the term in a row of `endpoint status` with `*`.
fn term_masked(line: &str) -> String {
    let (sign, first) = if line.starts_with('|') { ("|", 1) } else { (", ", 0) };
    let mut cells: Vec<&str> = line.split(sign).collect();
    let release = cells.get(first + 2).and_then(|cell| Release::named(cell.trim()));
    let Some(release) = release.filter(|_| cells.len() >= 10 + first) else {
        return line.to_string();
    };
    if release.prints_storage_version() && cells.len() > first + 12 {
        // the share of the file that isn't in use, and the indexes, which count the elections of the start
        [6, 11, 12].into_iter().for_each(|at| cells[first + at] = "*");
    }
    cells[first + if release.prints_storage_version() { 10 } else { 6 }] =
        if first == 1 { " * " } else { "*" };
    cells.join(sign)
}

/// Removes the time before a log line, such as `2026-12-24T00:56:52Z info …` with tabs.
fn clock_masked(line: &str) -> &str {
    match line.split_once("Z\t") {
        Some((time, rest)) if time.len() >= 19 && time.starts_with("20") => rest,
        _ => line,
    }
}

/// Replaces the text between two markers with `*`.
fn between(line: &str, from: &str, to: &str) -> String {
    match line.split_once(from).and_then(|(before, rest)| Some((before, rest.split_once(to)?.1))) {
        Some((before, behind)) => format!("{before}{from}*{to}{behind}"),
        None => line.to_string(),
    }
}
