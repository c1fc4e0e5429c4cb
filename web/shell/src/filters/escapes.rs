//! Escapes such as `\n`, `\x41`, `\101` and `\u00fc`. bash has slightly different ones in each place.

use crate::{Text, work};

#[derive(Clone, Copy, PartialEq)]
pub enum Escapes {
    /// `$'…'`, where `\cA` is a control character.
    Quotes,
    /// The format of `printf`.
    Format,
    /// `echo -e`, where an octal number begins with `\0`, and `\c` ends the output.
    Echo,
    /// `%b`, which takes octal numbers in both forms.
    Argument,
}

pub fn unescape(text: &str, kind: Escapes) -> Result<String, Text> {
    unescape_to_end(text, kind).map(|(text, _)| text)
}

/// Returns the text without its escapes, and true if `\c` has ended the output.
pub fn unescape_to_end(text: &str, kind: Escapes) -> Result<(String, bool), Text> {
    let (mut out, mut rest, mut is_ended) = (Vec::new(), text, false);
    let is_echoed = matches!(kind, Escapes::Echo | Escapes::Argument);
    while let Some((before, after)) = rest.split_once('\\') {
        work::add(work::ITEM / 2);
        out.extend_from_slice(before.as_bytes());
        let letter = after.chars().next().unwrap_or(' ');
        let (skip, most, radix) = match letter {
            'x' => (1, 2, 16),
            'u' => (1, 4, 16),
            'U' => (1, 8, 16),
            '0' if is_echoed => (0, 4, 8),
            _ => (0, if kind == Escapes::Echo { 0 } else { 3 }, 8),
        };
        let end = skip + after[skip..].chars().take(most).take_while(|c| c.is_digit(radix)).count();
        let named = "ntrabeEfv\\'\"?".find(letter).filter(|at| !is_echoed || *at < 10);
        let control = after.as_bytes().get(1).filter(|it| it.is_ascii() && **it != b'\\');
        let (byte, length) = match (u32::from_str_radix(&after[skip..end], radix), named, control) {
            (Ok(number), ..) if most > 3 && radix == 16 => {
                out.extend(char::from_u32(number).ok_or_else(not_text)?.to_string().bytes());
                (None, end)
            }
            (Ok(number), ..) => (Some(number as u8), end),
            (_, Some(at), _) => (Some(b"\n\t\r\x07\x08\x1b\x1b\x0c\x0b\\'\"?"[at]), 1),
            _ if letter == 'c' && is_echoed => {
                is_ended = true;
                (None, after.len())
            }
            (.., Some(sign)) if letter == 'c' && kind == Escapes::Quotes => {
                (Some(if *sign == b'?' { 0x7f } else { sign & 0x1f }), 2)
            }
            _ => (Some(b'\\'), 0),
        };
        out.extend(byte);
        rest = &after[length..];
    }
    out.extend_from_slice(rest.as_bytes());
    Ok((String::from_utf8(out).map_err(|_| not_text())?, is_ended))
}

fn not_text() -> Text {
    text!(
        "the shell only holds text: write bytes that aren't UTF-8 as $'\\xff', in a command without pipes and variables"
    )
}
