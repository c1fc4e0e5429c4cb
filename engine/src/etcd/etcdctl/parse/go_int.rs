//! Parses whole numbers as Go's `strconv.ParseInt` does, with the same errors.

use crate::base::quote::{go, lossy};

/// Why a text isn't a valid number, in Go's words.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum IntError {
    Syntax,
    Range,
}

impl IntError {
    /// Returns the error of a function of `strconv` for this word.
    pub(crate) fn message(self, function: &str, word: &[u8]) -> String {
        let why = if self == IntError::Syntax { "invalid syntax" } else { "value out of range" };
        format!("strconv.{function}: parsing {}: {why}", go(word))
    }
}

/// Parses a word as [`parse_int`] does. The error is Go's message.
pub(crate) fn go_int(word: &[u8], base: u32) -> Result<i64, String> {
    parse_int(&lossy(word), base).map_err(|error| error.message("ParseInt", word))
}

/// Parses a 64-bit number. With base 0, the prefix `0x`, `0o`, `0` or `0b` decides the base, and `_` is allowed
/// between digits.
///
/// # Errors
/// [`IntError`], the first that Go would report.
pub(crate) fn parse_int(text: &str, base: u32) -> Result<i64, IntError> {
    let digits = text.strip_prefix(['-', '+']).unwrap_or(text);
    let number = i128::from(parse_uint(digits, base)?);
    i64::try_from(if text.starts_with('-') { -number } else { number }).map_err(|_| IntError::Range)
}

/// Parses a 64-bit number without a sign. Otherwise works like `parse_int`.
///
/// # Errors
/// [`IntError`], the first that Go would report.
pub(crate) fn parse_uint(text: &str, base: u32) -> Result<u64, IntError> {
    let (base, digits) = if base == 0 { by_prefix(text)? } else { (base, text.to_string()) };
    if digits.is_empty() {
        return Err(IntError::Syntax);
    }
    let mut number = 0u64;
    for digit in digits.chars() {
        let digit = digit.to_digit(base).ok_or(IntError::Syntax)?;
        let next = number.checked_mul(u64::from(base)).and_then(|n| n.checked_add(digit.into()));
        number = next.ok_or(IntError::Range)?;
    }
    Ok(number)
}

/// Returns the base that the prefix stands for, and the digits after the prefix without `_`.
fn by_prefix(text: &str) -> Result<(u32, String), IntError> {
    let bytes = text.as_bytes();
    let (base, skip) = match bytes {
        [b'0', b'x' | b'X', _, ..] => (16, 2),
        [b'0', b'o' | b'O', _, ..] => (8, 2),
        [b'0', b'b' | b'B', _, ..] => (2, 2),
        [b'0', _, ..] => (8, 1),
        _ => (10, 0),
    };
    let is_digit = |at: usize| bytes.get(at).is_some_and(u8::is_ascii_alphanumeric);
    let mut marks = bytes.iter().enumerate().filter(|(_, byte)| **byte == b'_');
    // a `_` may also follow the prefix
    if !marks.all(|(at, _)| at > 0 && is_digit(at - 1) && is_digit(at + 1)) {
        return Err(IntError::Syntax);
    }
    Ok((base, text[skip..].replace('_', "")))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn numbers_are_read_as_go_reads_them() {
        let read = |text| parse_int(text, 0);
        for (text, number) in [
            ("0", 0),
            ("+7", 7),
            ("-12", -12),
            ("0x10", 16),
            ("0X_1f", 31),
            ("010", 8),
            ("0o17", 15),
            ("0b101", 5),
            ("1_000", 1000),
            ("9223372036854775807", i64::MAX),
            ("-9223372036854775808", i64::MIN),
        ] {
            assert_eq!(read(text), Ok(number), "{text}");
        }
        for text in ["", "-", "x", "0x", "1__0", "_1", "1_", "09", "1.5", "é", "--1"] {
            assert_eq!(read(text), Err(IntError::Syntax), "{text}");
        }
        for text in ["9223372036854775808", "-9223372036854775809", "100000000000000000000"] {
            assert_eq!(read(text), Err(IntError::Range), "{text}");
        }
        assert_eq!(parse_int("FFFFFFFFFFFFFFFF", 16), Err(IntError::Range));
        assert_eq!(parse_int("1_0", 16), Err(IntError::Syntax));
        assert_eq!(parse_int("7f", 16), Ok(127));
    }
}
