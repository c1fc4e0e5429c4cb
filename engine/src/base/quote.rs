//! Byte strings as text: Go's `%q`, as in etcd's log lines and errors, and etcdctl's `--hex`.

use unicode_properties::{GeneralCategoryGroup, UnicodeGeneralCategory};

/// Returns the bytes as text, with U+FFFD in place of invalid UTF-8.
pub fn lossy(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// Quotes bytes like Go's `strconv.Quote`.
pub fn go(bytes: &[u8]) -> String {
    let mut out = String::from("\"");
    for chunk in bytes.utf8_chunks() {
        chunk.valid().chars().for_each(|c| go_char(c, &mut out));
        for byte in chunk.invalid() {
            out.push_str(&format!("\\x{byte:02x}"));
        }
    }
    out.push('"');
    out
}

fn go_char(c: char, out: &mut String) {
    match c {
        '"' => out.push_str("\\\""),
        '\\' => out.push_str("\\\\"),
        '\x07' => out.push_str("\\a"),
        '\x08' => out.push_str("\\b"),
        '\x0c' => out.push_str("\\f"),
        '\n' => out.push_str("\\n"),
        '\r' => out.push_str("\\r"),
        '\t' => out.push_str("\\t"),
        '\x0b' => out.push_str("\\v"),
        ' '..='~' => out.push(c),
        '\0'..='\x7f' => out.push_str(&format!("\\x{:02x}", u32::from(c))),
        _ if printable(c) => out.push(c),
        _ if u32::from(c) < 0x10000 => out.push_str(&format!("\\u{:04x}", u32::from(c))),
        _ => out.push_str(&format!("\\U{:08x}", u32::from(c))),
    }
}

/// Returns true for what Go's `strconv.IsPrint` accepts, except for the quotes and the backslash.
pub(crate) fn printable(c: char) -> bool {
    // Rust's own escaping won't do, because it differs from Go's and changes between releases.
    let is_invisible = matches!(
        c.general_category_group(),
        GeneralCategoryGroup::Separator | GeneralCategoryGroup::Other
    );
    c == ' ' || !is_invisible && !matches!(c, '"' | '\'' | '\\')
}

/// Reads a number that was written with `%016x`, as in the names of etcd's files.
pub(crate) fn parse_padded_hex(digits: &str) -> Option<u64> {
    let plain = digits.len() == 16 && digits.bytes().all(|b| b.is_ascii_hexdigit());
    u64::from_str_radix(digits, 16).ok().filter(|_| plain)
}

/// Returns the bytes as `\x66\x6f\x6f`.
pub(crate) fn hex(bytes: &[u8]) -> String {
    bytes.iter().map(|byte| format!("\\x{byte:02x}")).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn quoting_is_that_of_go() {
        assert_eq!(go(b"a\"b\\\n\x00\x7f\xff"), r#""a\"b\\\n\x00\x7f\xff""#);
        assert_eq!(go("中é\u{301}\u{200b}\u{e000}".as_bytes()), "\"中é\u{301}\\u200b\\ue000\"");
        assert_eq!(hex(b"p/0"), r"\x70\x2f\x30");
    }

    #[test]
    fn data_is_quoted_as_go_does() {
        assert_eq!(go(b"it's \"x\"\\"), r#""it's \"x\"\\""#);
        assert_eq!(go(b"\x00\x07\x08\t\n\x0b\x0c\r\x1b\x7f"), r#""\x00\a\b\t\n\v\f\r\x1b\x7f""#);
        assert_eq!(go("héllo ✓".as_bytes()), "\"héllo ✓\"");
        assert_eq!(go("\u{a0}\u{200b}\u{e0001}".as_bytes()), r#""\u00a0\u200b\U000e0001""#);
        assert_eq!(go(b"a\xff\xc3z"), r#""a\xff\xc3z""#);
    }
}

/// Reads text in double quotes like Go's `strconv.Unquote`. Returns None if Go wouldn't accept it.
pub(crate) fn unquote(text: &[u8]) -> Option<Vec<u8>> {
    let inside = text.strip_prefix(b"\"")?.strip_suffix(b"\"")?;
    let (mut out, mut rest) = (Vec::new(), inside);
    while let [first, behind @ ..] = rest {
        rest = behind;
        if *first != b'\\' {
            if matches!(first, b'"' | b'\n') {
                return None;
            }
            out.push(*first);
            continue;
        }
        let [letter, behind @ ..] = rest else { return None };
        rest = behind;
        let plain = b"abfnrtv\\\"".iter().position(|known| known == letter);
        if let Some(at) = plain {
            out.push(b"\x07\x08\x0c\n\r\t\x0b\\\""[at]);
            continue;
        }
        let (digits, base) = match letter {
            b'x' => (2, 16),
            b'u' => (4, 16),
            b'U' => (8, 16),
            b'0'..=b'7' => (3, 8),
            _ => return None,
        };
        let from = if base == 8 { &inside[inside.len() - rest.len() - 1..] } else { rest };
        let number = from.get(..digits).and_then(|digits| std::str::from_utf8(digits).ok())?;
        let number = u32::from_str_radix(number, base).ok()?;
        rest = &from[digits..];
        match letter {
            b'u' | b'U' => {
                let c = char::from_u32(number)?;
                out.extend(c.encode_utf8(&mut [0; 4]).bytes());
            }
            _ => out.push(u8::try_from(number).ok()?),
        }
    }
    Some(out)
}

#[cfg(test)]
mod unquote_tests {
    use super::{go, unquote};

    #[test]
    fn what_go_quotes_comes_back() {
        for bytes in [&b"plain"[..], b"", b"a \"b\" \\ \n\t\x07\x7f", "é 键".as_bytes()] {
            assert_eq!(unquote(go(bytes).as_bytes()).as_deref(), Some(bytes));
        }
        assert_eq!(unquote(br#""\x41\u952e\101""#).as_deref(), Some("A键A".as_bytes()));
        for wrong in [&br#""a"#[..], br#"a"#, br#""\q""#, br#""\x4""#, br#""a"b""#, br#""\'""#] {
            assert_eq!(unquote(wrong), None, "{}", wrong.escape_ascii());
        }
    }
}
