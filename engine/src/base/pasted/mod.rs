//! Turns the bytes of a file into text, even if editors, mails or chats have changed them.

pub(crate) mod lookalike;

use super::Text;
use lookalike::{flag_dashes, is_dash, is_invisible, is_special_space, narrow};

/// Returns a file's text, with U+FFFD in place of any bad bytes.
pub fn decode(bytes: &[u8]) -> String {
    decode_checked(bytes).0
}

/// Returns a file's text, and true if it had bad bytes. It's UTF-8, unless a byte order mark says UTF-16.
pub(crate) fn decode_checked(bytes: &[u8]) -> (String, bool) {
    let (text, _, has_bad_bytes) = encoding_rs::UTF_8.decode(bytes);
    (text.into_owned(), has_bad_bytes)
}

/// Returns the text of a lesson or a run, in which one wrong character may change a key.
///
/// # Errors
/// The first line that isn't valid, and how to save the file.
pub fn decode_whole(bytes: &[u8]) -> Result<String, Text> {
    let (text, has_bad_bytes) = decode_checked(bytes);
    // UTF-16 without its mark can pass for UTF-8, but with zeros between its letters
    let is_bad = |sign| sign == '\0' || has_bad_bytes && sign == char::REPLACEMENT_CHARACTER;
    let Some(at) = text.trim_end_matches('\0').find(is_bad) else { return Ok(text) };

    let line = plain(&text[..at]).matches('\n').count() + 1;
    Err(text!(
        "line {} isn't valid UTF-8. Open the file in a text editor, check that line, and choose UTF-8 under Save As",
        line
    ))
}

/// Removes what can't be seen: invisible characters and terminal colours. Special spaces become plain ones, and lines end with
/// `\n`.
pub fn plain(text: &str) -> String {
    // joiners and marks for the direction of text belong to prose, so only a command drops them
    let invisible = ['\u{feff}', '\u{200b}', '\u{2060}', '\u{ad}', '\0'];
    let text = uncoloured(&text.replace("\r\n", "\n").replace('\r', "\n"));
    let signs = text.chars().filter(|sign| !invisible.contains(sign));
    signs.map(|sign| if is_special_space(sign) { ' ' } else { sign }).collect()
}

/// Removes the colours of a terminal, such as `ESC[32m`.
fn uncoloured(text: &str) -> String {
    let mut parts = text.split("\u{1b}[");
    let first = parts.next().unwrap_or_default().to_string();
    let is_colour = |sign: char| sign.is_ascii_digit() || sign == ';';
    parts.fold(first, |all, part| {
        let rest = part.trim_start_matches(is_colour);
        all + rest.strip_prefix('m').unwrap_or(rest)
    })
}

/// Replaces the curly quotes and long dashes that Word and chats insert by the characters that people type.
pub fn typed(text: &str) -> String {
    let mut out = String::with_capacity(text.len());
    for sign in text.chars() {
        match sign {
            '“' | '”' | '„' => out.push('"'),
            '‘' | '’' => out.push('\''),
            '—' => out.push_str("--"),
            '–' => out.push('-'),
            '\t' => out.push(' '),
            sign => out.push(sign),
        }
    }
    out
}

/// Returns a command as its author has meant it. If it has a keyboard's quotes, it stays as it is,
/// because then the typographic ones are meant.
pub(crate) fn retyped_command(text: &str) -> String {
    if text.contains(['"', '\'']) {
        return text.into();
    }

    let retype = |word: &str| match flag_dashes(word) {
        Some(length) => flag(&typed(&word[length..])),
        // the Chinese dash is two long ones
        None => Vec::from_iter(word.split("——").map(typed)).join("——"),
    };
    text.split_inclusive([' ', '\t']).map(retype).collect()
}

/// Puts the dashes before a flag's name: one before a letter, and two before a word.
fn flag(name: &str) -> String {
    let is_word = name.chars().nth(1).is_some_and(|it| it.is_ascii_alphanumeric() || it == '-');
    format!("{}{name}", if is_word { "--" } else { "-" })
}

/// Returns a line of a program's output as the program has printed it, before a web page or a chat
/// changed its spaces and punctuation. Punctuation stays beside Chinese, which is a key or a value.
pub(crate) fn retyped_output(line: &str) -> String {
    if line.is_ascii() {
        return line.into();
    }

    let is_foreign = |sign: char| !sign.is_ascii() && sign.is_alphabetic();
    let has_straight_quotes = line.contains('"');
    let mut out = String::with_capacity(line.len());
    for (at, sign) in line.char_indices() {
        let (before, rest) = line.split_at(at);
        let is_in_value =
            before.ends_with(is_foreign) || rest.chars().skip(1).take(2).any(is_foreign);
        let is_flag = matches!(sign, '–' | '—')
            && rest.chars().nth(1).is_some_and(|it| it.is_ascii_alphabetic());

        match sign {
            _ if is_invisible(before, rest) => {}
            _ if is_special_space(sign) => out.push(' '),
            '“' | '”' | '„' | '″' if !has_straight_quotes => out.push('"'),
            _ if is_in_value => out.push(sign),
            // etcd quotes a flag that it refuses, and that may be because of this very dash
            _ if is_flag && before.ends_with(['\'', '-']) => out.push(sign),
            // Word makes one dash of a flag's two hyphens
            _ if is_flag && out.ends_with([' ', '"', '[']) => out += "--",
            _ if is_dash(sign) => out.push('-'),
            _ => out.push(narrow(sign).unwrap_or(sign)),
        }
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_way_to_save_a_text_gives_the_text() {
        let text = "Schlüssel – 键\n";
        let units = |to: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(to).collect::<Vec<u8>>();
        for bytes in [
            text.into(),
            [b"\xef\xbb\xbf", text.as_bytes()].concat(),
            [&b"\xff\xfe"[..], &units(u16::to_le_bytes)].concat(),
            [&b"\xfe\xff"[..], &units(u16::to_be_bytes)].concat(),
        ] {
            assert_eq!(decode_whole(&bytes).as_deref(), Ok(text));
        }
    }

    #[test]
    fn a_bad_byte_is_refused_with_its_line_and_spoils_no_other_character() {
        let stray = ["é\r\n键\rit".as_bytes(), b"\x92s"].concat();
        assert_eq!(decode(&stray), "é\r\n键\rit\u{fffd}s");
        for (bytes, line) in [(&stray[..], 3), (b"a\nGr\xf6\xdfe", 2), (b"a\0-N\n\0", 1)] {
            let why = decode_whole(bytes).expect_err("it isn't UTF-8");
            assert!(why.starts_with(&format!("line {line} isn't valid UTF-8")), "{why}");
        }
        // a demo's caption has this sign for a value that isn't text
        assert_eq!(decode_whole("\u{fffd}".as_bytes()).as_deref(), Ok("\u{fffd}"));
    }

    #[test]
    fn what_nobody_sees_is_gone() {
        assert_eq!(plain("put\u{a0}a\u{200b} 1\r\n\u{feff}x\u{ad}y\rz"), "put a 1\nxy\nz");
        assert_eq!(plain("\u{1b}[1;32m## A\u{1b}[0m\n\u{1b}[mb\0"), "## A\nb");
        assert_eq!(typed("put “a b” —prefix\t‘c’"), "put \"a b\" --prefix 'c'");
    }

    #[test]
    fn a_long_dash_becomes_the_dashes_that_its_flag_needs() {
        assert_eq!(
            retyped_command("get 他说——你好 –prefix –w json"),
            "get 他说——你好 --prefix -w json"
        );
        assert_eq!(retyped_output("etcd –name n1 – 2025‑01‑01"), "etcd --name n1 - 2025-01-01");
        for refusal in ["'–name' is not a valid flag", "flag provided but not defined: -–name"]
        {
            assert_eq!(retyped_output(refusal), refusal);
        }
    }
}
