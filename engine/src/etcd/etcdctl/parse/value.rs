//! Values in commands, such as durations and members. Each error is a message and a remedy.

use super::go_int::parse_uint;
use super::near::did_you_mean;
use crate::base::{MachineId, NodeId, Text, Time, quote};

/// A message and a remedy.
pub(crate) type Wrong = (Text, Text);

/// Parses a duration such as `500ms`, `1.5s`, `20us` or `1m30s`. It must be whole microseconds, and not negative.
pub(crate) fn span(text: &str) -> Result<Time, Wrong> {
    let ns = nanoseconds(text)?;
    let us = u64::try_from(ns / 1000).ok().filter(|_| ns % 1000 == 0);
    us.map(Time).ok_or_else(|| invalid_duration(text))
}

/// Parses a client's timeout. A negative one means that the client doesn't wait at all, and so does one below a
/// microsecond (`1ns`).
pub(crate) fn client_timeout(text: &str) -> Result<Time, Wrong> {
    u64::try_from(nanoseconds(text)?.max(0) / 1000).map(Time).map_err(|_| invalid_duration(text))
}

/// Parses a duration with the syntax and the errors of Go's `time.ParseDuration`, but without its limit of 292 years.
fn nanoseconds(text: &str) -> Result<i128, Wrong> {
    fn digits(text: &str) -> (&str, &str) {
        text.split_at(text.bytes().take_while(u8::is_ascii_digit).count())
    }
    let quoted = |text: &str| quote::go(text.as_bytes());
    let (mut rest, mut total) = (text.strip_prefix(['-', '+']).unwrap_or(text), 0_i128);
    if rest == "0" {
        return Ok(0);
    }
    loop {
        let (whole, after) = digits(rest);
        let (fraction, after) = digits(after.strip_prefix('.').unwrap_or(after));
        let whole = if whole.is_empty() && !fraction.is_empty() { "0" } else { whole };
        let whole: u64 = whole.parse().map_err(|_| invalid_duration(text))?;
        let unit = after.split(|c: char| c.is_ascii_digit() || c == '.').next().unwrap_or(after);
        let scale: u64 = match unit {
            "ns" => 1,
            // the micro sign, and the Greek letter that looks the same
            "us" | "\u{b5}s" | "\u{3bc}s" => 1000,
            "ms" => 1_000_000,
            "s" => 1_000_000_000,
            "m" => 60_000_000_000,
            "h" => 3_600_000_000_000,
            "" => return Err(no_time(text!("time: missing unit in duration {}", quoted(text)))),
            _ => {
                let why = text!("time: unknown unit {} in duration {}", quoted(unit), quoted(text));
                return Err(no_time(why));
            }
        };
        // from the last digit to the first, so that no number of digits overflows
        let part = fraction.bytes().rfold(0, |sum, b| (sum + u64::from(b - b'0') * scale) / 10);
        total = total.saturating_add(i128::from(whole) * i128::from(scale) + i128::from(part));
        rest = &after[unit.len()..];
        if rest.is_empty() {
            return Ok(if text.starts_with('-') { -total } else { total });
        }
    }
}

fn invalid_duration(text: &str) -> Wrong {
    no_time(text!("time: invalid duration {}", quote::go(text.as_bytes())))
}

fn no_time(why: Text) -> Wrong {
    (why, text!("write a time such as 500ms, 1.5s or 20us"))
}

/// Returns `number` times `scale`, if that's a whole number.
pub(crate) fn scaled(number: &str, scale: u64) -> Option<u64> {
    let (whole, fraction) = number.split_once('.').unwrap_or((number, ""));
    if whole.is_empty() || fraction.len() > 9 || (number.contains('.') && fraction.is_empty()) {
        return None;
    }
    let whole = whole.parse::<u64>().ok()?.checked_mul(scale)?;
    if fraction.is_empty() {
        return Some(whole);
    }
    let parts = fraction.parse::<u64>().ok()?.checked_mul(scale)?;
    let divisor = 10u64.checked_pow(u32::try_from(fraction.len()).ok()?)?;
    if parts % divisor == 0 { whole.checked_add(parts / divisor) } else { None }
}

/// Parses the name of a member, such as `n1`.
pub fn node(text: &str) -> Result<MachineId, Wrong> {
    if let Some(id) = numbered(text, 'n') {
        return Ok(MachineId(id));
    }
    let remedy = match meant_member(text) {
        Some(id) => did_you_mean(&format!("n{id}")),
        None => text!("members are n1, n2, n3, …"),
    };
    Err((text!("there's no member called {}", quote::go(text.as_bytes())), remedy))
}

/// Returns the number in a word that is close to a member's name, such as `2` or `node2`.
pub(crate) fn meant_member(text: &str) -> Option<u64> {
    text.trim_start_matches(|c: char| c.is_ascii_alphabetic()).parse().ok().filter(|id| *id > 0)
}

/// Parses a member's ID in hexadecimal. The error is Go's.
pub(crate) fn hex_id(text: &str) -> Result<NodeId, String> {
    parse_uint(text, 16).map_err(|error| error.message("ParseUint", text.as_bytes()))
}

/// Formats a duration as Go's `time.Duration` prints it: `1.5s`, `2m0s`, `17µs`.
pub(crate) fn go_duration(span: Time) -> String {
    let us = span.us();
    let with = |whole: u64, part: u64, digits: usize, unit: &str| {
        let part = format!("{part:0digits$}");
        let part = part.trim_end_matches('0');
        let dot = if part.is_empty() { "" } else { "." };
        format!("{whole}{dot}{part}{unit}")
    };
    match us {
        0 => "0s".into(),
        1..1000 => format!("{us}µs"),
        1000..1_000_000 => with(us / 1000, us % 1000, 3, "ms"),
        _ => {
            let (hours, minutes) = (us / 3_600_000_000, us / 60_000_000 % 60);
            let seconds = with(us / 1_000_000 % 60, us % 1_000_000, 6, "s");
            match (hours, minutes) {
                (0, 0) => seconds,
                (0, _) => format!("{minutes}m{seconds}"),
                _ => format!("{hours}h{minutes}m{seconds}"),
            }
        }
    }
}

/// Parses a letter followed by a number from 1, without leading zeros.
pub(crate) fn numbered(text: &str, letter: char) -> Option<u64> {
    let digits = text.strip_prefix(letter)?;
    let plain = digits.bytes().all(|b| b.is_ascii_digit()) && !digits.starts_with('0');
    digits.parse().ok().filter(|_| plain)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn spans_are_whole_microseconds() {
        let cases = [("500ms", 500_000), ("1.5s", 1_500_000), ("20us", 20), ("1m30s", 90_000_000)];
        for (text, us) in cases {
            assert_eq!(span(text), Ok(Time(us)), "{text}");
        }
        for text in ["", "5", "ms", "1ns", "-1ns", "0.5us", "-1s", "1e3s", "99999999999999h", "1 s"]
        {
            assert!(span(text).is_err(), "{text}");
        }
        let time = Time(1_234_567);
        assert_eq!(span(&time.to_string()), Ok(time));
    }

    /// etcdctl 3.5.16 accepts the same texts, and has the same errors.
    #[test]
    fn timeouts_are_read_as_in_go() {
        for (text, us) in [
            (".5s", 500_000),
            ("1.s", 1_000_000),
            ("+1s", 1_000_000),
            ("-1s", 0),
            ("-0", 0),
            ("2\u{3bc}s", 2),
            ("1s500ns", 1_000_000),
            ("0.5us", 0),
            ("1.0000000000s", 1_000_000),
            ("0.3333333333333h", 1_199_999_999),
        ] {
            assert_eq!(client_timeout(text), Ok(Time(us)), "{text}");
        }
        for (text, error) in [
            ("1.5.5s", "missing unit in duration"),
            ("1..s", "missing unit in duration"),
            ("-1d", "unknown unit \"d\" in duration"),
            ("--1s", "invalid duration"),
            ("-soon", "invalid duration"),
            (".s", "invalid duration"),
            ("+", "invalid duration"),
        ] {
            let (message, _) = client_timeout(text).unwrap_err();
            assert_eq!(message.to_string(), format!("time: {error} {text:?}"));
        }
    }

    #[test]
    fn durations_are_written_as_in_go() {
        let cases = [
            (0, "0s"),
            (17, "17µs"),
            (1_500, "1.5ms"),
            (4_832, "4.832ms"),
            (5_000_000, "5s"),
            (5_000_474, "5.000474s"),
            (90_500_000, "1m30.5s"),
            (3_600_000_000, "1h0m0s"),
        ];
        for (us, text) in cases {
            assert_eq!(go_duration(Time(us)), text);
        }
    }

    #[test]
    fn an_id_is_a_name_or_hexadecimal() {
        assert_eq!(hex_id("B5cfb4b33a06ff1"), Ok(0xb5c_fb4b_33a0_6ff1));
        let fault = |text| hex_id(text).unwrap_err();
        assert_eq!(fault("zz"), "strconv.ParseUint: parsing \"zz\": invalid syntax");
        assert_eq!(fault(""), "strconv.ParseUint: parsing \"\": invalid syntax");
        assert_eq!(fault("+1"), "strconv.ParseUint: parsing \"+1\": invalid syntax");
        let long = "99999999999999999999";
        assert_eq!(fault(long), format!("strconv.ParseUint: parsing {long:?}: value out of range"));
    }

    #[test]
    fn names_are_exact() {
        assert_eq!(node("n3"), Ok(MachineId(3)));
        assert_eq!(node("3").unwrap_err().1, "did you mean n3?");
        for text in ["n", "n0", "n01", "n+1", "n99999999999999999999", "m1", "é"] {
            assert!(node(text).is_err(), "{text}");
        }
    }
}
