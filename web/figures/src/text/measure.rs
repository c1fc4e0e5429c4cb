//! The width of a text without a browser to measure it, and ways to shorten one that is too wide.

use engine::base::text::width;

/// Estimates the width of a text from above. The measures are those of DejaVu, the widest of the usual typefaces.
pub fn text_width(text: &str, class: &str) -> i32 {
    if class.contains("data") {
        return (width(text) * DATA_TENTHS).div_ceil(10) as i32;
    }
    let tenths = text.chars().map(|sign| match sign {
        'i' | 'j' | 'l' | ' ' | '.' | ',' | ':' | '’' | '\'' | 'I' | '·' => 38,
        'f' | 'r' | 't' | '(' | ')' | '-' | '/' => 48,
        'c' | 's' | 'z' | '–' => 64,
        'm' | 'w' | 'M' | 'W' | '+' | '=' | '%' => 110,
        '0'..='9' => 77,
        'A'..='Z' => 86,
        '\0'..='\x7f' => 75,
        _ => 120,
    });
    // the table is for type of 12 pixels, and the pictures have 13
    let percent = if class.contains("bold") { 121 } else { 108 };
    (tenths.sum::<u32>() * percent).div_ceil(1000) as i32
}

/// Shortens a key or value at its end until it fits.
pub fn head(text: &str, room: i32) -> String {
    shorten(text, room, |signs, kept| [&signs[..kept], &['…']].concat())
}

/// Shortens a key or a number at its start, because those differ at their ends.
pub fn tail(text: &str, room: i32) -> String {
    shorten(text, room, |signs, kept| [&['…'], &signs[signs.len() - kept..]].concat())
}

fn shorten(text: &str, room: i32, cut: fn(&[char], usize) -> Vec<char>) -> String {
    let fits = |text: &str| text_width(text, "data") <= room;
    let signs: Vec<char> = text.chars().collect();
    let most = signs.len().min(room.max(0) as usize * 10 / DATA_TENTHS);
    let shorter = (0..most).rev().map(|kept| String::from_iter(cut(&signs, kept)));
    std::iter::once(text.to_string()).chain(shorter).find(|text| fits(text)).unwrap_or_default()
}

/// A count in at most five characters.
pub fn count(number: i64) -> String {
    match number {
        ..10_000 => format!("+{number}"),
        10_000..1_000_000 => format!("+{}k", number / 1000),
        _ => format!("+{}M", number / 1_000_000),
    }
}

/// The width of a monospaced letter, in tenths of a pixel.
const DATA_TENTHS: usize = 72;
