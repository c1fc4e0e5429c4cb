//! A pseudo-language that finds undeclared texts. It replaces Chinese and puts each text between `⟦` and `⟧`. Text outside of
//! these brackets isn't declared, so it can't be translated.

use crate::changed::changed;
use std::{io, path::PathBuf};

/// The end of an address that opens the page in the pseudo-language.
pub const LINK: &str = "#lang=zh";

/// Makes a copy of the page with the pseudo-language.
///
/// # Errors
/// If a file can't be read or written.
pub fn site() -> io::Result<PathBuf> {
    changed("pseudo-dist", |name, bytes| match name {
        "words-zh.txt" => marked(&String::from_utf8_lossy(&bytes)).into_bytes(),
        // the page would refuse words with another checksum
        "index.html" => {
            String::from_utf8_lossy(&bytes).replace("sum-words-zh", "no-sum").into_bytes()
        }
        _ => bytes,
    })
}

/// Marks the texts. Words are declared as `word = text`, and translated phrases of the engine as `= text` on the line after the
/// phrase.
fn marked(words: &str) -> String {
    let mut file = "";
    let mark = |line| {
        file = str::strip_prefix(line, "=== ").unwrap_or(file);
        let parts = line
            .split_once("= ")
            .filter(|(key, _)| *key != "==" && (file != "phrases" || key.is_empty()));
        parts.map_or(format!("{line}\n"), |(key, text)| format!("{key}= ⟦{text}⟧\n"))
    };
    words.lines().map(mark).collect()
}

#[cfg(test)]
mod tests {
    use super::marked;

    #[test]
    fn it_marks_what_is_declared() {
        let words = "=== page\nof = {a} = {b}\n=== phrases\nread {a} = 1\n= 读 {a}\n";
        let all = "=== page\nof = ⟦{a} = {b}⟧\n=== phrases\nread {a} = 1\n= ⟦读 {a}⟧\n";
        assert_eq!(marked(words), all);
    }
}
