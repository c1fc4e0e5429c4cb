//! Compares a recorded text of etcdctl with ours, apart from parts that differ between clusters. The recorded text has masks:
//! `{1}` is a member's ID in hexadecimal, `{1:decimal}` the same ID in decimal, `{cluster}` the cluster's ID, and `{e1}`, `{u1}`
//! and `{hp1}` are addresses of a member. `*` stands for any text in one field.

use crate::help::outline;
use serde_json::Value;
use std::collections::BTreeMap;

/// The values of the masks in our cluster.
#[derive(Default)]
pub struct Known {
    ids: BTreeMap<String, u64>,
}

impl Known {
    pub fn set(&mut self, name: &str, id: u64) {
        self.ids.insert(name.to_string(), id);
    }

    /// Records the ID of a member that both clusters have just added.
    #[allow(dead_code, reason = "not every test program that shares this file adds some")]
    pub fn bind_added(&mut self, theirs: &str, ours: &str) {
        let id = |text: &str| {
            let rest = text.strip_prefix("Member ")?;
            Some(rest.split_once(" added to cluster")?.0.trim().to_string())
        };
        let (Some(mask), Some(ours)) = (id(theirs), id(ours)) else { return };
        let name = mask.trim_matches(['{', '}']);
        if let Ok(id) = u64::from_str_radix(&ours, 16) {
            self.set(name, id);
        }
    }

    /// Replaces the masks in a text with their values, and the recorded ports with ours.
    pub fn typed(&self, text: &str) -> String {
        let mut text = text.to_string();
        for member in 1..=9 {
            let address = format!("127.0.0.1:{}", 26790 + member);
            for (mask, with) in [
                (format!("{{e{member}}}"), address.clone()),
                (format!("{{hp{member}}}"), address.clone()),
                (format!("{{u{member}}}"), format!("http://{address}")),
                (format!("{{p{member}}}"), format!("http://127.0.0.1:{}", 26800 + member)),
            ] {
                text = text.replace(&mask, &with);
            }
        }
        for (name, id) in &self.ids {
            text = text.replace(&format!("{{{name}:decimal}}"), &id.to_string());
            text = text.replace(&format!("{{{name}}}"), &format!("{id:x}"));
        }
        text.replace("127.0.0.1:267", "127.0.0.1:237").replace("127.0.0.1:268", "127.0.0.1:238")
    }

    /// Returns true if our text matches the recorded one. With `loose`, the members may be in any order.
    pub fn is_like(&self, theirs: &str, ours: &str, loose: bool) -> bool {
        let (theirs, ours) = (outline(&self.typed(theirs)), &*outline(ours));
        if theirs == ours {
            return true;
        }
        if theirs.contains('\u{fffd}') {
            return binary_like(&theirs, ours) || (loose && readable(&theirs) == readable(ours));
        }
        let (theirs, ours) = (volatile(&theirs, loose), volatile(ours, loose));
        if matches(&theirs, &ours) {
            return true;
        }
        if theirs.len() >= CUT && matches(&theirs, &ours[..floor(&ours, theirs.len())]) {
            return true;
        }
        loose && (in_any_order(&theirs, &ours) || json_like(&theirs, &ours))
    }
}

fn floor(text: &str, mut at: usize) -> usize {
    at = at.min(text.len());
    while !text.is_char_boundary(at) {
        at -= 1;
    }
    at
}

/// The recorder may have cut a text of at least this length.
const CUT: usize = 5_990;

/// With `loose`, replaces times and sizes with `*` because they differ from run to run, and squeezes the columns of tables
/// because their width depends on the IDs.
pub fn volatile(text: &str, loose: bool) -> String {
    if !loose {
        return text.to_string();
    }
    let lines = text.split('\n').map(|line| {
        let mut line = line.to_string();
        // short IDs are padded in both texts
        if line.starts_with(['|', '+']) || line.starts_with("Member ") {
            line = squeeze(&line);
        }
        for name in ["\"dbSize\":", "\"dbSizeInUse\":", "\"DBSize\" : ", "\"Took\" : ", ANSWERED] {
            line = masked_after(&line, name);
        }
        line = masked_words(&line, " kB");
        ["ms", "µs", "s"].iter().fold(line, |line, unit| masked_words(&line, unit))
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// Reduces runs of spaces and of dashes to a single one.
fn squeeze(line: &str) -> String {
    let mut out = String::new();
    for c in line.chars() {
        if !(matches!(c, ' ' | '-') && out.ends_with(c)) {
            out.push(c);
        }
    }
    out
}

/// Replaces the number after a name with `*`.
pub fn masked_after(line: &str, name: &str) -> String {
    let mut parts = line.split(name);
    let mut out = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let end = part.find([',', '}', '\n']).unwrap_or(part.len());
        out += &format!("{name}*{}", &part[end..]);
    }
    out
}

/// Replaces the leader, the term and the log's length in a row of `endpoint status` with `*`.
#[allow(dead_code, reason = "not every test program that shares this file compares them")]
pub fn status_masked(line: &str) -> String {
    let sign = if line.starts_with('|') { "|" } else { ", " };
    let mut cells: Vec<&str> = line.split(sign).collect();
    let first = usize::from(sign == "|");
    if cells.len() < 10 + first || cells.get(first + 2).is_none_or(|cell| cell.trim() != "3.5.16") {
        return line.to_string();
    }
    for at in [4, 6, 7, 8] {
        cells[first + at] = if sign == "|" { " * " } else { "*" };
    }
    cells.join(sign)
}

/// Replaces numbers before a unit with `*`.
fn masked_words(line: &str, unit: &str) -> String {
    let mut out = String::new();
    let mut rest = line;
    while let Some(at) = rest.find(unit) {
        let before = &rest[..at];
        let number = before.len()
            - before
                .chars()
                .rev()
                .take_while(|c| c.is_ascii_digit() || matches!(c, '.' | 'm' | '*'))
                .count();
        let behind = rest[at + unit.len()..].chars().next();
        let is_word = behind.is_none_or(|c| !c.is_alphanumeric());
        let is_number = before[number..].contains(|c: char| c.is_ascii_digit() || c == '*');
        let starts = before[..number].chars().next_back().is_none_or(|c| matches!(c, ' ' | '"'));
        if is_word && is_number && starts {
            out += &before[..number];
            out += if unit == " kB" { "* kB" } else { "*" };
        } else {
            out += &rest[..at + unit.len()];
        }
        rest = &rest[at + unit.len()..];
    }
    out + rest
}

/// Returns true if a text matches a pattern in which `*` (or `"*"`) stands for the rest of a field.
fn matches(pattern: &str, text: &str) -> bool {
    let pattern = pattern.replace("\"*\"", "*");
    let parts: Vec<&str> = pattern.split('*').collect();
    let Some(rest) = text.strip_prefix(parts[0]) else { return false };
    continues(&parts[1..], rest)
}

/// Matches the text for a mask, then the parts after it.
fn continues(parts: &[&str], text: &str) -> bool {
    let Some((part, parts)) = parts.split_first() else { return text.is_empty() };
    let mut ends = vec![];
    for (at, c) in text.char_indices() {
        let next = at + c.len_utf8();
        if c == '\n' || (c == ',' && !text[..at].starts_with('"')) {
            break;
        }
        ends.push(next);
    }
    ends.iter().rev().any(|end| {
        text[*end..].strip_prefix(part).is_some_and(|rest| match parts {
            [] => rest.is_empty(),
            parts => continues(parts, rest),
        })
    })
}

/// Returns true if each line of one text has a match in the other. Lists within a line are compared in any order too.
fn in_any_order(theirs: &str, ours: &str) -> bool {
    let parts = |text: &str| -> Vec<String> {
        let lines =
            text.lines().flat_map(|line| match line.strip_prefix("ETCD_INITIAL_CLUSTER=\"") {
                Some(list) => list.trim_end_matches('"').split(',').map(str::to_string).collect(),
                None => vec![line.to_string()],
            });
        lines.collect()
    };
    let (theirs, mut ours) = (parts(theirs), parts(ours));
    theirs.len() == ours.len()
        && theirs.iter().all(|line| {
            let found = ours.iter().position(|our| matches(line, our));
            found.map(|at| ours.swap_remove(at)).is_some()
        })
}

/// Compares JSON in the same way, with its lists in any order.
pub fn json_like(theirs: &str, ours: &str) -> bool {
    let masked = theirs.replace(":*", ":\"*\"");
    let read = |text: &str| serde_json::from_str::<Value>(text).ok();
    let (Some(theirs), Some(ours)) = (read(&masked), read(&ours.replace(":*", ":\"*\""))) else {
        return false;
    };
    value_like(&theirs, &ours)
}

fn value_like(theirs: &Value, ours: &Value) -> bool {
    match (theirs, ours) {
        (Value::String(mask), _) if mask == "*" => true,
        (Value::Array(theirs), Value::Array(ours)) => {
            let mut left: Vec<&Value> = ours.iter().collect();
            theirs.len() == ours.len()
                && theirs.iter().all(|value| {
                    let found = left.iter().position(|our| value_like(value, our));
                    found.map(|at| left.swap_remove(at)).is_some()
                })
        }
        (Value::Object(theirs), Value::Object(ours)) => {
            theirs.len() == ours.len()
                && theirs
                    .iter()
                    .all(|(name, value)| ours.get(name).is_some_and(|our| value_like(value, our)))
        }
        _ => theirs == ours,
    }
}

/// Compares binary messages. They begin with a header whose IDs differ, and the rest must be the same.
fn binary_like(theirs: &str, ours: &str) -> bool {
    let same = theirs.chars().rev().zip(ours.chars().rev()).take_while(|(a, b)| a == b).count();
    ours.starts_with("\n") && theirs.starts_with("\n") && ours.chars().count() - same <= HEADER
}

/// The answering endpoint differs from run to run.
const ANSWERED: &str = "\"member_id\":";

/// Returns the names and addresses in a binary message, in order. The IDs between them differ from run to run.
fn readable(text: &str) -> Vec<&str> {
    let runs = text.split(|c: char| !c.is_ascii_graphic());
    let mut runs: Vec<&str> =
        runs.filter_map(|run| run.find("http://").map(|at| &run[at..])).collect();
    runs.sort_unstable();
    runs
}

/// The maximum length of a response's header up to its revision, in characters.
const HEADER: usize = 24;
