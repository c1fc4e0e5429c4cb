//! Hands the English words that aren't in the program to the build, which ships them as a text: see [`later`](super::words::later).
//!
//! They travel in a section of the program, and `cargo xtask hook` takes it out. A native program could print them too, but the page
//! and the engine would have to be compiled a second time for it.

use super::{Groups, PHRASES};

const PARTS: [&[&str]; 2] = [Groups::LINES, &[include_str!("en/rules.txt"), PHRASES]];

#[allow(dead_code, reason = "the build reads it")]
#[allow(unsafe_code, reason = "WebAssembly never loads a custom section")]
#[cfg_attr(target_arch = "wasm32", unsafe(link_section = "words-en"))]
static ENGLISH: [u8; join(&mut [])] = {
    let mut text = [0; _];
    join(&mut text);
    text
};

/// Writes all parts into `text`, unless that's empty. Returns their length.
const fn join(text: &mut [u8]) -> usize {
    let (mut lists, mut len) = (PARTS.as_slice(), 0);
    while let [first, others @ ..] = lists {
        let mut list = *first;
        while let [part, rest @ ..] = list {
            if !text.is_empty() {
                text.split_at_mut(len)
                    .1
                    .split_at_mut(part.len())
                    .0
                    .copy_from_slice(part.as_bytes());
            }
            (list, len) = (rest, len + part.len());
        }
        lists = others;
    }
    len
}

#[cfg(test)]
mod tests {
    use crate::text::{Words, other::written};

    #[test]
    fn the_shipped_text_has_every_english_word_in_its_place() {
        let loaded = Words::parse("en", &String::from_utf8_lossy(&super::ENGLISH));
        assert_eq!(loaded.map(written), Some(written(Words::EN)));
    }
}
