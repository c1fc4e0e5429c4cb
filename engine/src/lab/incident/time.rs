//! Reads the times that etcd and the programs around it put in front of a message.

use crate::base::Time;

/// syslog leaves the year out. Its lines get this one, which has a February 29 and is too early for any real log.
const NO_YEAR: u64 = 1972;
const MONTHS: [&str; 12] =
    ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
const DAYS: [&str; 7] = ["Mon", "Tue", "Wed", "Thu", "Fri", "Sat", "Sun"];

/// Reads a time such as `2025-01-01T08:00:01.5+0800` or `2025/01/01 00:00:01`, or seconds since 1970 such as `1735689601.5`.
pub(super) fn time(text: &str) -> Option<Time> {
    let part = |from: usize, to: usize| number(text.get(from..to)?);
    let (seconds, rest) = match text.as_bytes().get(4) {
        Some(b'-' | b'/') => {
            let days = days(part(0, 4)?, part(5, 7)?, part(8, 10)?)?;
            (days * 86_400 + of_day(text.get(11..)?)?, text.get(19..)?)
        }
        _ => (part(0, 10)?, text.get(10..)?),
    };
    let (fraction, zone) = rest.split_at(rest.find(['Z', '+', '-']).unwrap_or(rest.len()));
    let us = microseconds(fraction)?;
    let offset =
        || Some(number(zone.get(1..3)?)? * 3600 + number(zone.get(zone.len() - 2..)?)? * 60);
    let seconds = match zone.chars().next() {
        Some('+') => seconds.checked_sub(offset()?)?,
        Some('-') => seconds + offset()?,
        _ => seconds,
    };
    Some(Time(seconds * 1_000_000 + us))
}

/// Reads the time at the start of a prefix: that of a container's runtime, or syslog's `Mar  9 04:17:01.5`.
pub(super) fn leading(text: &str) -> Option<Time> {
    let mut words = text.split_whitespace();
    let first = words.next()?;
    let Some(month) = MONTHS.iter().position(|month| *month == first) else {
        return time(first).filter(|_| first.contains('T') && !first.contains('"'));
    };
    let days = days(NO_YEAR, month as u64 + 1, number(words.next()?)?)?;
    let clock = words.next()?;
    let us = clock.get(8..).and_then(microseconds).unwrap_or(0);
    Some(Time((days * 86_400 + of_day(clock)?) * 1_000_000 + us))
}

/// Reads the time of a prefix of `journalctl`. Its other formats begin with `Sun 2025-03-09 04:17:01` or `1741493821.5`.
pub(super) fn of_journal(prefix: &str) -> Option<Time> {
    let words: Vec<&str> = prefix.split_whitespace().take(3).collect();
    leading(prefix).or_else(|| match words[..] {
        [day, date, clock] if DAYS.contains(&day) => time(&format!("{date} {clock}")),
        [seconds, ..] => time(seconds),
        [] => None,
    })
}

/// Reads what follows the seconds, such as `.25`. It may be empty.
fn microseconds(fraction: &str) -> Option<u64> {
    let digits = fraction.chars().skip(1).chain(['0'; 6]).take(6);
    number(&digits.collect::<String>())
}

/// Returns true for a word of a date, such as `Mon`, `Mar`, `09` or `04:17:01+0800`, but not for an IP address.
pub(super) fn is_part_of_date(word: &str) -> bool {
    let is_numeric = word.chars().all(|sign| sign.is_ascii_digit() || "-:.+/TZ".contains(sign));
    (is_numeric && word.matches('.').count() < 3)
        || MONTHS.contains(&word)
        || DAYS.contains(&word)
        || word == "UTC"
}

fn number(digits: &str) -> Option<u64> {
    digits.parse::<u32>().ok().map(u64::from)
}

/// Returns the seconds of `04:17:01`.
fn of_day(text: &str) -> Option<u64> {
    let part = |from: usize| number(text.get(from..from + 2)?);
    Some((part(0)? * 60 + part(3)?) * 60 + part(6)?)
}

/// Returns the number of days from 1970-01-01 to a date.
fn days(year: u64, month: u64, day: u64) -> Option<u64> {
    // years start on March 1 here, so that a leap day is the last day of its year
    let (year, month) = (year.checked_sub(u64::from(month <= 2))?, (month + 9) % 12);
    let days = year * 365 + year / 4 - year / 100 + year / 400 + (153 * month + 2) / 5 + day;
    days.checked_sub(719_469)
}
