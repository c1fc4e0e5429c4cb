//! The words of the pictures, and the way in which all words of the page are declared ([`words`]) and translated ([`translation`]).

mod answer;
pub mod bidi;
mod en;
mod format;
pub mod measure;
pub mod translation;
pub mod words;

pub use answer::answer_text;
pub use en::Groups;
use engine::base::{MachineId, ToText};
pub use format::{Exact, Span, elapsed, grouped, latency, size, span};

/// The pictures' words in one language.
pub type Words = &'static Groups;

/// Says a text of the engine in the language of the words.
pub type Translate<'a> = &'a dyn Fn(&dyn ToText) -> String;

/// Joins names for a sentence: `n1, n2 and n5`.
pub fn names(words: &Groups, members: &[MachineId]) -> String {
    let names: Vec<String> = members.iter().map(MachineId::to_string).collect();
    match names.split_last() {
        Some((last, [])) => last.clone(),
        Some((last, others)) => {
            format!("{}{}{last}", others.join(words.rows.comma), words.rows.and)
        }
        None => String::new(),
    }
}

#[cfg(test)]
mod tests {
    use super::{Groups, translation};

    #[test]
    fn chinese_has_the_same_keys_and_gaps_as_english() {
        let english = Groups::template().leak();
        assert_eq!(translation::mismatches(english, Groups::ZH), [""; 0]);
    }
}
