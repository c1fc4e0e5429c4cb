//! Quotes words. This is the inverse of [`super::token`].

use super::token::ANSI_C;
use crate::base::quote::printable;

/// Quotes a word so that `pieces` and bash both read these bytes.
pub fn quote(bytes: &[u8]) -> String {
    let plain = |b: &u8| b.is_ascii_alphanumeric() || b"-_=+/.,:@%^".contains(b);
    if !bytes.is_empty() && bytes.iter().all(plain) {
        return String::from_utf8_lossy(bytes).into_owned();
    }
    match std::str::from_utf8(bytes) {
        Ok(text) if text.chars().all(|c| "\"'\\".contains(c) || printable(c)) => quote_text(text),
        _ => ansi_quoted(bytes),
    }
}

fn quote_text(text: &str) -> String {
    let special = |c: char| "$`\"\\!".contains(c);
    if !text.contains(special) {
        return format!("\"{text}\"");
    }
    if !text.contains('\'') {
        return format!("'{text}'");
    }
    let mut out = String::from("\"");
    for c in text.chars() {
        out.extend("$`\"\\".contains(c).then_some('\\').into_iter().chain([c]));
    }
    out + "\""
}

/// Returns a word as `$'…'`, which can contain any byte.
fn ansi_quoted(bytes: &[u8]) -> String {
    let mut out = String::from("$'");
    let escape = |byte: u8, out: &mut String| out.push_str(&format!("\\x{byte:02x}"));
    for chunk in bytes.utf8_chunks() {
        for c in chunk.valid().chars() {
            match ANSI_C.iter().find(|(_, byte)| u32::from(*byte) == u32::from(c)) {
                Some((letter, _)) => out.extend(['\\', *letter]),
                None if printable(c) || c == '"' => out.push(c),
                None => c.encode_utf8(&mut [0; 4]).bytes().for_each(|b| escape(b, &mut out)),
            }
        }
        chunk.invalid().iter().for_each(|&b| escape(b, &mut out));
    }
    out.push('\'');
    out
}
