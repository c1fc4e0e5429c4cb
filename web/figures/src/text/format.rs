//! Times, sizes and counts as text.

use engine::base::Time;
use std::fmt::{self, Display};

/// A point or span of virtual time, short enough for a button: `840 µs`, `12.5 ms`, `3.207 s`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Span(pub Time);

impl Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.us() {
            us @ 0..1_000 => write!(f, "{us} µs"),
            us @ 1_000..1_000_000 => write!(f, "{}.{} ms", us / 1000, us / 100 % 10),
            us => write!(f, "{}.{:03} s", us / 1_000_000, us / 1000 % 1000),
        }
    }
}

/// A number of bytes, short enough for a table: `840 B`, `12.5 KiB`.
pub fn size(bytes: u64) -> String {
    match bytes {
        0..1024 => format!("{bytes} B"),
        1024..0x10_0000 => format!("{} KiB", tenths(bytes)),
        _ => format!("{} MiB", tenths(bytes / 1024)),
    }
}

/// Returns a 1024th of a number, with one digit after the point.
fn tenths(number: u64) -> String {
    format!("{}.{}", number / 1024, number % 1024 * 10 / 1024)
}

/// Returns a `Span` as text.
pub fn span(time: Time) -> String {
    Span(time).to_string()
}

/// Returns how long a request or a step took. Short times have decimals, because a local network needs less than a millisecond.
pub fn latency(time: Time) -> String {
    match time.us() {
        us @ 1..1_000 => format!("0.{:02} ms", us / 10),
        us @ 1_000..10_000 => format!("{}.{} ms", us / 1000, us % 1000 / 100),
        us @ (0 | 10_000..1_000_000) => format!("{} ms", us / 1000),
        _ => span(time),
    }
}

/// Returns a time on an axis that begins at zero: `+480 ms`, `+1.3 s`.
pub fn elapsed(time: Time) -> String {
    match time.us() / 1000 {
        0 => "0 s".into(),
        ms @ 1..1000 => format!("+{ms} ms"),
        ms => format!("+{}.{} s", ms / 1000, ms / 100 % 10),
    }
}

/// Returns a number with commas between its thousands.
pub fn grouped(number: usize) -> String {
    if number < 1000 {
        return number.to_string();
    }
    format!("{},{:03}", grouped(number / 1000), number % 1000)
}

/// A point of virtual time to the microsecond: `12.345 ms`, `1.574922 s`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Exact(pub Time);

impl Display for Exact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.us() {
            us @ 0..1_000_000 => write!(f, "{}.{:03} ms", us / 1000, us % 1000),
            us => write!(f, "{}.{:06} s", us / 1_000_000, us % 1_000_000),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn time_is_printed_in_a_fitting_unit() {
        assert_eq!(span(Time(840)), "840 µs");
        assert_eq!(span(Time(12_560)), "12.5 ms");
        assert_eq!(span(Time(3_207_001)), "3.207 s");
    }
}
