//! `sort`. It compares bytes, as with `LC_ALL=C`.

use super::{Flags, Read, input, lines, unlines, unsupported};
use crate::{Text, work};
use std::cmp::Ordering;

/// The most keys in one call.
const KEYS_MAX: usize = 8;

/// The fields that `-k` compares, and how.
struct Key {
    first: usize,
    last: usize,
    is_numeric: bool,
    /// The numbers have units, as `du -h` prints them.
    has_units: bool,
    is_reversed: bool,
}

pub async fn sort(args: &[&str], read: Read<'_>) -> Result<String, Text> {
    let switches = "r=reverse n=numeric-sort g=general-numeric-sort h=human-numeric-sort u=unique";
    let flags = Flags::parse("sort", args, switches, "k=key t=field-separator")?;
    let refused = || unsupported("sort", &args.join(" "), "sort -t, -k2,2n");
    let given = if flags.has('k') { flags.values('k') } else { vec!["1"] };
    let keys = given.iter().map(|text| key(text, &flags)).collect::<Option<Vec<Key>>>();
    let keys = keys.filter(|keys| keys.len() <= KEYS_MAX).ok_or_else(refused)?;
    let separator = match flags.value('t').map(str::as_bytes) {
        None => None,
        Some([separator]) => Some(*separator),
        Some(_) => return Err(refused()),
    };
    let text = input(&flags.words, read)?;
    let (lines, mut values) = (lines(&text).await?, Vec::new());
    for line in &lines {
        work::spend((work::ITEM + line.len()) * keys.len()).await;
        for key in &keys {
            let value = key.of(line, separator);
            // `-g` also reads exponents, hexadecimal numbers and words, which `-n` doesn't
            if flags.has('g') && value.trim().parse::<i64>().is_err() {
                let is_decimal =
                    value.trim().bytes().all(|c| c.is_ascii_digit() || b"-.".contains(&c));
                value.trim().parse::<f64>().ok().filter(|_| is_decimal).ok_or_else(refused)?;
            }
            values.push(value);
        }
    }
    let by_keys = |a: usize, b: usize| {
        let value = |line: usize, at: usize| values[line * keys.len() + at];
        let mut each =
            keys.iter().enumerate().map(|(at, key)| key.compare(value(a, at), value(b, at)));
        each.find(|order| order.is_ne()).unwrap_or(Ordering::Equal)
    };
    let (is_unique, is_reversed) = (flags.has('u'), flags.has('r'));
    let is_before = |a: usize, b: usize| {
        work::add((work::ITEM / 4 + lines[a].len().min(lines[b].len()) / 4) * keys.len());
        let (left, right) = if is_reversed { (b, a) } else { (a, b) };
        let whole = || if is_unique { Ordering::Equal } else { lines[left].cmp(lines[right]) };
        by_keys(a, b).then_with(whole).is_lt()
    };
    let mut kept: Vec<usize> = Vec::new();
    for at in sorted(lines.len(), &is_before).await {
        work::spend(work::ITEM / 4).await;
        if !is_unique || kept.last().is_none_or(|last| is_before(*last, at)) {
            kept.push(at);
        }
    }
    unlines(kept.into_iter().map(|at| lines[at])).await
}

/// Returns the numbers below `count` in order. This is a stable merge sort, because the library's sort can't give way.
async fn sorted(count: usize, is_before: &dyn Fn(usize, usize) -> bool) -> Vec<usize> {
    let (mut order, mut width): (Vec<usize>, _) = ((0..count).collect(), 1);
    while width < count {
        let mut merged = Vec::with_capacity(count);
        for pair in order.chunks(2 * width) {
            let (mut left, mut right) = pair.split_at(width.min(pair.len()));
            while let (Some(a), Some(b)) = (left.first(), right.first()) {
                let from = if is_before(*b, *a) { &mut right } else { &mut left };
                merged.extend(from.split_off_first());
                work::spend(0).await;
            }
            merged.extend_from_slice(left);
            merged.extend_from_slice(right);
        }
        (order, width) = (merged, 2 * width);
    }
    order
}

/// Reads `2`, `2,3` or `2,2nr`. A key with letters of its own takes none from the flags.
fn key(text: &str, flags: &Flags) -> Option<Key> {
    let field = |end: &str| end.trim_end_matches(['n', 'r']).parse().ok().filter(|it| *it > 0);
    let (first, last) = match text.split_once(',') {
        Some((first, last)) => (field(first)?, field(last)?),
        None => (field(text)?, usize::MAX),
    };
    let has =
        |letter| if text.contains(['n', 'r']) { text.contains(letter) } else { flags.has(letter) };
    Some(Key {
        first,
        last,
        is_numeric: has('n') || has('g') || has('h'),
        has_units: has('h'),
        is_reversed: has('r'),
    })
}

impl Key {
    /// Returns the key's part of a line. Without a separator, the blanks before a field belong to it.
    fn of<'a>(&self, line: &'a str, separator: Option<u8>) -> &'a str {
        let (bytes, is_blank) = (line.as_bytes(), |c: u8| c == b' ' || c == b'\t');
        let is_end = |at: &usize| match separator {
            Some(separator) => bytes[*at] == separator,
            None => *at > 0 && is_blank(bytes[*at]) && !is_blank(bytes[at - 1]),
        };
        let end_of = |field: usize| (0..line.len()).filter(is_end).nth(field - 1);
        let start = match self.first {
            1 => Some(0),
            first => end_of(first - 1).map(|end| end + usize::from(separator.is_some())),
        };
        let end = (self.last < usize::MAX).then(|| end_of(self.last)).flatten();
        start.and_then(|start| line.get(start..end.unwrap_or(line.len()))).unwrap_or_default()
    }

    fn compare(&self, left: &str, right: &str) -> Ordering {
        let order = match self.is_numeric.then(|| (number(left), number(right))) {
            None => left.cmp(right),
            Some(((true, left), (true, right))) => right.cmp(&left),
            Some(((is_left_negative, left), (is_right_negative, right))) => {
                is_right_negative.cmp(&is_left_negative).then(left.cmp(&right))
            }
        };
        let order = if self.has_units { unit(left).cmp(&unit(right)).then(order) } else { order };
        if self.is_reversed { order.reverse() } else { order }
    }
}

/// Returns the rank of the unit after a number, with the number's sign.
fn unit(text: &str) -> isize {
    let (is_negative, size) = number(text);
    let digits = text.trim_start_matches([' ', '\t', '-']);
    let letter = digits.chars().find(|c| !c.is_ascii_digit() && *c != '.');
    let rank = letter.and_then(|it| "KMGTPE".find(if it == 'k' { 'K' } else { it }));
    let rank = rank.filter(|_| size != (0, "", "")).map_or(0, |at| at as isize + 1);
    if is_negative { -rank } else { rank }
}

/// Returns whether the number at the start is negative, and its size in a form that can be compared. IDs have more digits than
/// a float holds.
fn number(text: &str) -> (bool, (usize, &str, &str)) {
    fn digits(text: &str) -> (&str, &str) {
        text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
    }
    work::add(work::ITEM / 2 + text.len());
    let text = text.trim_start_matches([' ', '\t']);
    let (whole, rest) = digits(text.strip_prefix('-').unwrap_or(text).trim_start_matches('0'));
    let fraction = rest.strip_prefix('.').map_or("", |rest| digits(rest).0.trim_end_matches('0'));
    (text.starts_with('-') && (whole, fraction) != ("", ""), (whole.len(), whole, fraction))
}
