//! Short names for the keys and values of one picture.
//!
//! ```text
//! /registry/pods/default/nginx          pods/nginx          pods
//! /registry/deployments/default/nginx   deployments/nginx   deployments
//! {"kind":"Pod","phase":"Running"}      {… Running …}       Running
//! ```
//!
//! Each has several wordings, and a drawing takes the first that fits. No two keys share a wording,
//! and no two values of one key do, so they differ in any room.

use super::{
    content::text,
    label::{self, Label},
};
use engine::base::{Bytes, ClientId, SmallMap, SmallSet, stable_sort::Order};
use std::mem::discriminant;

/// A key of this many letters stays whole.
pub const WHOLE_KEY_LETTERS: usize = 12;
/// No wording of a value has more letters than this.
const LONGEST_VALUE: usize = 28;
/// Differences after this many letters aren't looked for.
const COMPARED_LETTERS: usize = 2048;
/// The letters that are kept of a word that has to be cut.
const STUMP_LETTERS: [usize; 5] = [12, 8, 6, 4, 2];

/// Where a value was written. It tells two values apart if no readable part does.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum WrittenAt {
    Revision(i64),
    Index(u64),
    Unknown,
}

/// Collects what a picture draws.
#[derive(Default)]
pub struct Drawn(SmallMap<Bytes, SmallMap<Bytes, SmallSet<WrittenAt>>>);

impl Drawn {
    pub fn add(&mut self, key: &Bytes, value: Option<&Bytes>, at: WrittenAt) {
        let values = self.0.get_or_default(key.clone());
        if let Some(value) = value {
            values.get_or_default(value.clone()).insert(at);
        }
    }

    pub fn add_label(&mut self, label: &Label, at: WrittenAt) {
        if let Some(key) = &label.key {
            self.add(key, label.value.as_ref(), at);
        }
    }
}

#[derive(Clone, Default, PartialEq, Eq, Debug)]
pub struct ShortNames {
    keys: SmallMap<Bytes, Vec<String>>,
    values: SmallMap<(Bytes, Bytes), Vec<String>>,
    clients: Vec<(ClientId, String)>,
}

impl ShortNames {
    pub fn new(Drawn(drawn): &Drawn) -> ShortNames {
        let keys = distinct_wordings(drawn.keys(), |key, own, others| {
            let number = drawn.keys().take_while(|it| *it <= key).count();
            [key_wordings(own, others), numbered(own, number)].concat()
        });
        let mut values = SmallMap::default();
        for (key, written) in drawn {
            let wordings = distinct_wordings(written.keys(), |value, own, others| {
                let mut wordings =
                    if is_readable(value) { value_wordings(own, others) } else { Vec::new() };
                wordings.extend(last_resorts(value, &written[value]));
                wordings
            });
            values.extend(wordings.into_iter().map(|(value, it)| ((key.clone(), value), it)));
        }
        ShortNames { keys, values, clients: Vec::new() }
    }

    /// Adds the names that a lesson gives to its clients.
    pub fn with_clients(self, clients: &[(ClientId, String)]) -> ShortNames {
        ShortNames { clients: clients.to_vec(), ..self }
    }

    pub fn client(&self, client: ClientId) -> Option<&str> {
        self.clients.iter().find(|(id, _)| *id == client).map(|(_, name)| name.as_str())
    }

    pub fn of_keys<'a>(keys: impl IntoIterator<Item = &'a Bytes>) -> ShortNames {
        ShortNames::new(&Drawn(
            keys.into_iter().map(|key| (key.clone(), SmallMap::default())).collect(),
        ))
    }

    /// Returns the wordings of a key, the best first.
    pub fn key(&self, key: &Bytes) -> &[String] {
        self.keys.get(key).map_or(&[], Vec::as_slice)
    }

    pub fn value(&self, key: &Bytes, value: &Bytes) -> &[String] {
        self.values.get(&(key.clone(), value.clone())).map_or(&[], Vec::as_slice)
    }
}

/// Words each item beside the others, and leaves out every wording that two of them have.
fn distinct_wordings<'a>(
    items: impl Iterator<Item = &'a Bytes>,
    word: impl Fn(&Bytes, &str, &[&str]) -> Vec<String>,
) -> SmallMap<Bytes, Vec<String>> {
    let texts: Vec<(&Bytes, String)> = items.map(|it| (it, text(it, COMPARED_LETTERS))).collect();
    let mut all = SmallMap::default();
    for (item, own) in &texts {
        let others = texts.iter().filter(|(other, _)| other != item).map(|(_, it)| it.as_str());
        all.insert(*item, word(item, own, &Vec::from_iter(others)));
    }

    let distinct = all.iter().map(|(&item, wordings)| {
        let is_shared =
            |wording: &String| all.iter().any(|(other, it)| *other != item && it.contains(wording));
        // an item keeps its whole text, and the other one gives way
        let own = wordings.iter().filter(|it| it.as_bytes() == &**item || !is_shared(it));
        (item.clone(), own.cloned().collect())
    });
    distinct.collect()
}

/// A key is its last segment, and the segments that tell it from keys with the same last one.
fn key_wordings(key: &str, others: &[&str]) -> Vec<String> {
    let is_slash = |sign| sign == '/';
    let last = split(key, is_slash).pop().unwrap_or(key);
    let namesakes = others.iter().filter(|other| split(other, is_slash).pop() == Some(last));
    let telling = telling_words(key, &Vec::from_iter(namesakes.copied()), is_slash);

    let mut wordings = Vec::new();
    if key.chars().count() <= WHOLE_KEY_LETTERS {
        wordings.push(key.to_string());
    }
    wordings.push([&telling[..], &[last]].concat().join("/"));
    wordings.push(key.to_string());

    let core = if telling.is_empty() { last.to_string() } else { telling.join("/") };
    wordings.push(core.clone());
    wordings.extend(cut_at_separators(&core));
    wordings.extend(stumps(&core));
    wordings
}

/// Numbers a key whose short parts all belong to other keys too.
fn numbered(key: &str, number: usize) -> Vec<String> {
    let last = key.rsplit('/').next().unwrap_or(key);
    let named = stumps(last).into_iter().map(|stump| format!("{stump} ({number})"));
    named.chain([format!("({number})")]).collect()
}

/// A value keeps the part that differs from the key's other values.
fn value_wordings(value: &str, others: &[&str]) -> Vec<String> {
    if value.is_empty() {
        return vec!["\"\"".into()];
    }

    let is_json = value.starts_with('{');
    let mut wordings = vec![value.to_string()];
    for is_separator in [separates_fields, separates_words] {
        let words = split(value, is_separator);
        let mut telling = telling_words(value, others, is_separator);
        // all objects begin alike, and have their state at the end
        if others.is_empty() && is_json {
            telling.extend(words.last());
        }

        let part = telling.join(" ");
        if !part.is_empty() && part != value {
            let before = if is_same_word(telling.first(), words.first()) { "" } else { "… " };
            let after = if is_same_word(telling.last(), words.last()) { "" } else { " …" };
            wordings.push(if is_json {
                format!("{{… {part} …}}")
            } else {
                format!("{before}{part}{after}")
            });
            // a field can stand for its object, but a part of a number would be another number
            if is_json && split(value, separates_fields).contains(&part.as_str()) {
                wordings.push(part);
            }
        }
    }
    wordings.extend(cut_at_separators(value));
    if value.chars().count() <= LONGEST_VALUE {
        wordings.extend(stumps(value));
    }
    wordings.retain(|wording| wording.chars().count() <= LONGEST_VALUE);
    wordings
}

/// Returns a value's size or kind, and then where it was written.
fn last_resorts(value: &[u8], places: &SmallSet<WrittenAt>) -> Vec<String> {
    let brief = label::value(value);
    let first = places.first().unwrap_or(&WrittenAt::Unknown);
    // at a later write of the same value, the first one's number alone would be wrong
    let is_repeated = places.iter().skip(1).any(|it| discriminant(it) == discriminant(first));
    let sign = if is_repeated { "=" } else { "" };
    let place = match first {
        WrittenAt::Revision(revision) => format!("{sign}rev {revision}"),
        WrittenAt::Index(index) => format!("{sign}#{index}"),
        WrittenAt::Unknown => return vec![brief],
    };
    vec![brief.clone(), format!("{brief}, {place}"), place]
}

/// Returns few words of a text, in their order, of which each other text lacks at least one.
fn telling_words<'a>(
    text: &'a str,
    others: &[&str],
    is_separator: fn(char) -> bool,
) -> Vec<&'a str> {
    let words = split(text, is_separator);
    let mut positions: Vec<usize> = Vec::new();
    for other in others {
        let theirs = split(other, is_separator);
        let differs = |position: &usize| theirs.get(*position) != Some(&words[*position]);
        if !positions.iter().any(differs) {
            positions.extend((0..words.len()).find(differs));
        }
    }
    positions.order();
    positions.into_iter().map(|position| words[position]).collect()
}

/// Returns the beginnings and then the ends of a text that have whole words, the longest first.
fn cut_at_separators(text: &str) -> Vec<String> {
    let separators = || text.match_indices(separates_words);
    let starts = separators().rev().map(|(at, _)| &text[..at]);
    let ends = separators().map(|(at, separator)| &text[at + separator.len()..]);
    let is_useful =
        |part: &&str| part.len() <= LONGEST_VALUE && part.contains(char::is_alphanumeric);
    let starts = starts
        .filter(|start| !start.ends_with('.'))
        .filter(is_useful)
        .map(|start| format!("{start} …"));
    starts.chain(ends.filter(is_useful).map(|end| format!("… {end}"))).collect()
}

/// Returns the beginnings and the ends of a word.
pub fn stumps(word: &str) -> Vec<String> {
    let letters: Vec<char> = word.chars().collect();
    let kept = || STUMP_LETTERS.into_iter().filter(|kept| *kept < letters.len());
    let starts = kept().map(|kept| format!("{}…", String::from_iter(&letters[..kept])));
    let ends =
        kept().map(|kept| format!("…{}", String::from_iter(&letters[letters.len() - kept..])));
    starts.chain(ends).collect()
}

/// Returns true for the same place in a text, and false for an equal word elsewhere in it.
fn is_same_word(one: Option<&&str>, other: Option<&&str>) -> bool {
    one.map(|word| word.as_ptr()) == other.map(|word| word.as_ptr())
}

fn split(text: &str, is_separator: fn(char) -> bool) -> Vec<&str> {
    text.split(is_separator).filter(|word| !word.is_empty()).collect()
}

fn separates_fields(sign: char) -> bool {
    separates_words(sign) && !".-_".contains(sign)
}

fn separates_words(sign: char) -> bool {
    sign.is_whitespace() || sign.is_ascii_punctuation() || "，。、：；".contains(sign)
}

fn is_readable(value: &[u8]) -> bool {
    value.starts_with(b"k8s\0") || str::from_utf8(value).is_ok_and(|text| !text.contains('\0'))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn bytes(text: &str) -> Bytes {
        text.as_bytes().into()
    }

    fn first_within(wordings: &[String], letters: usize) -> String {
        wordings.iter().find(|it| it.chars().count() <= letters).cloned().unwrap_or_default()
    }

    fn keys<const N: usize>(keys: [&str; N], letters: usize) -> [String; N] {
        let mut drawn = Drawn::default();
        for key in keys {
            drawn.add(&bytes(key), None, WrittenAt::Unknown);
        }
        keys.map(|key| first_within(ShortNames::new(&drawn).key(&bytes(key)), letters))
    }

    fn values<const N: usize>(values: [&str; N], letters: usize) -> [String; N] {
        let mut drawn = Drawn::default();
        for (value, revision) in values.into_iter().zip(2..) {
            drawn.add(&bytes("key"), Some(&bytes(value)), WrittenAt::Revision(revision));
        }
        values.map(|it| {
            first_within(ShortNames::new(&drawn).value(&bytes("key"), &bytes(it)), letters)
        })
    }

    #[test]
    fn a_key_keeps_the_segments_that_tell_it_from_the_others() {
        let all = [
            "/registry/pods/default/nginx",
            "/registry/deployments/default/nginx",
            "/services/api/10.0.0.1",
        ];
        assert_eq!(keys(all, 20), ["pods/nginx", "deployments/nginx", "10.0.0.1"]);
        assert_eq!(keys(all, 11), ["pods/nginx", "deployments", "10.0.0.1"]);
        assert_eq!(
            keys(["/pods/web-7d9f8-x2k4p", "/pods/web-7d9f8-abcde"], 8),
            ["… x2k4p", "… abcde"]
        );
        assert_eq!(keys(["a", "/a", "a/"], 8), ["a", "/a", "a/"]);
    }

    #[test]
    fn keys_without_a_short_difference_are_numbered() {
        assert_eq!(
            keys(["/longerthan1thatroom", "/longerthan2thatroom"], 7),
            ["lo… (1)", "lo… (2)"]
        );
    }

    #[test]
    fn a_value_keeps_the_part_that_differs() {
        let pods = [r#"{"kind":"Pod","phase":"Pending"}"#, r#"{"kind":"Pod","phase":"Running"}"#];
        assert_eq!(values(pods, 14), ["{… Pending …}", "{… Running …}"]);
        assert_eq!(values(pods, 8), ["Pending", "Running"]);
        assert_eq!(values(["10.0.0.1:5432", "10.0.0.2:5432"], 10), ["10.0.0.1 …", "10.0.0.2 …"]);
        assert_eq!(values(["1.250000", "1.500000"], 7), ["1.2500…", "1.5000…"]);
        assert_eq!(values(["10.0.0.1:5432", "10.0.0.2:5432"], 6), ["… 1 …", "… 2 …"]);
        assert_eq!(values(["很深很深的蓝色"], 8), ["很深很深的蓝色"]);
    }

    #[test]
    fn values_without_a_readable_difference_get_their_revisions() {
        let [one, other] = ["1", "2"].map(|end| "\0".repeat(40) + end);
        assert_eq!(values([&one], 12), ["41 B"]);
        assert_eq!(values([&one, &other], 12), ["41 B, rev 2", "41 B, rev 3"]);
        assert_eq!(values([&one, &other, &one], 6), ["=rev 2", "rev 3", "=rev 2"]);
    }
}
