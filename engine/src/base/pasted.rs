//! Turns the bytes of a file into text, even if editors, mails or chats have changed them.

/// Decodes UTF-8, UTF-16 (Notepad's "Unicode"), or else Windows-1252, which older programs write.
pub fn decode(bytes: &[u8]) -> String {
    let units = |bytes: &[u8], from: fn([u8; 2]) -> u16| -> String {
        let units: Vec<u16> = bytes.chunks_exact(2).map(|pair| from([pair[0], pair[1]])).collect();
        String::from_utf16_lossy(&units)
    };
    match bytes {
        [0xff, 0xfe, rest @ ..] => units(rest, u16::from_le_bytes),
        [0xfe, 0xff, rest @ ..] => units(rest, u16::from_be_bytes),
        [0xef, 0xbb, 0xbf, rest @ ..] => decode(rest),
        _ => match std::str::from_utf8(bytes) {
            Ok(text) => text.to_string(),
            Err(_) => bytes.iter().map(|byte| windows(*byte)).collect(),
        },
    }
}

fn windows(byte: u8) -> char {
    match byte {
        0x80..=0x9f => WINDOWS.chars().nth(usize::from(byte - 0x80)).unwrap_or_default(),
        _ => char::from(byte),
    }
}

/// The characters in which Windows-1252 differs from Latin-1. Unused ones are spaces here.
const WINDOWS: &str = "€ ‚ƒ„…†‡ˆ‰Š‹Œ Ž  ‘’“”•–—˜™š›œ žŸ";

/// Removes what can't be seen: invisible characters and terminal colours. Special spaces become plain ones, and lines end with
/// `\n`.
pub fn plain(text: &str) -> String {
    let invisible = ['\u{feff}', '\u{200b}', '\u{2060}', '\u{ad}', '\0'];
    let text = uncoloured(&text.replace("\r\n", "\n").replace('\r', "\n"));
    let signs = text.chars().filter(|sign| !invisible.contains(sign));
    signs.map(|sign| if SPACES.contains(&sign) { ' ' } else { sign }).collect()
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

const SPACES: [char; 5] = ['\u{a0}', '\u{2007}', '\u{2009}', '\u{202f}', '\u{3000}'];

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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_way_to_save_a_text_gives_the_text() {
        let text = "Schlüssel – 键\n";
        let units = |to: fn(u16) -> [u8; 2]| text.encode_utf16().flat_map(to).collect::<Vec<u8>>();
        assert_eq!(decode(text.as_bytes()), text);
        assert_eq!(decode(&[b"\xef\xbb\xbf", text.as_bytes()].concat()), text);
        assert_eq!(decode(&[&b"\xff\xfe"[..], &units(u16::to_le_bytes)].concat()), text);
        assert_eq!(decode(&[&b"\xfe\xff"[..], &units(u16::to_be_bytes)].concat()), text);
        assert_eq!(decode(b"Schl\xfcssel \x96 \x80 5 \x93so\x94 \x9f"), "Schlüssel – € 5 “so” Ÿ");
        assert_eq!(WINDOWS.chars().count(), 32);
    }

    #[test]
    fn what_nobody_sees_is_gone() {
        assert_eq!(plain("put\u{a0}a\u{200b} 1\r\n\u{feff}x\u{ad}y\rz"), "put a 1\nxy\nz");
        assert_eq!(plain("\u{1b}[1;32m## A\u{1b}[0m\n\u{1b}[mb\0"), "## A\nb");
        assert_eq!(typed("put “a b” —prefix\t‘c’"), "put \"a b\" --prefix 'c'");
    }
}
