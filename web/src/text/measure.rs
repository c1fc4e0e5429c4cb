//! The width of a text, without a browser to measure it.

use engine::base::text::width;

/// Estimates the width of a text from above. The measures are those of DejaVu, the widest of the usual typefaces.
pub fn text_width(text: &str, class: &str) -> i32 {
    if class.contains("data") {
        return (width(text) * DATA_TENTHS).div_ceil(10) as i32;
    }
    let tenths = text.chars().map(|sign| match sign {
        'i' | 'j' | 'l' | ' ' | '.' | ',' | ':' | '’' | '\'' | 'I' | '·' => 38,
        'f' | 'r' | 't' | '(' | ')' | '-' => 48,
        'c' | 's' | 'z' | '–' => 64,
        'm' | 'w' | 'M' | 'W' | '+' => 110,
        '0'..='9' => 77,
        'A'..='Z' => 86,
        '\0'..='\x7f' => 75,
        _ => 120,
    });
    // bold and larger types are wider
    let percent = match () {
        () if class.contains("title") => 142,
        () if class.contains("name") => 121,
        () if class.contains("bold") => 112,
        () => 100,
    };
    (tenths.sum::<u32>() * percent).div_ceil(1000) as i32
}

/// The width of a monospaced letter, in tenths of a pixel.
pub const DATA_TENTHS: usize = 72;
