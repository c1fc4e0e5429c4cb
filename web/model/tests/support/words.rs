//! Lets a test name a phrase of the page instead of repeating it, so that rewording breaks no test.
//!
//! `EN.outcome.stale(N1)` is a sentence with its values. The field `EN.outcome.stale` still has its
//! gaps, and [`has_phrase`] accepts any text in them.

use engine::base::MachineId;
use model::text::Words;
use std::collections::BTreeMap;

pub const EN: Words = Words::EN;

pub const N1: MachineId = MachineId(1);
pub const N2: MachineId = MachineId(2);
pub const N3: MachineId = MachineId(3);
pub const N4: MachineId = MachineId(4);
pub const N5: MachineId = MachineId(5);

/// An argument that leaves its gap open.
pub const ANY: &str = "{any}";

/// Returns true if the text contains the phrase, with anything in the gaps that are still open.
pub fn has_phrase(text: &str, phrase: &str) -> bool {
    let mut fixed_parts = phrase.split(['{', '}']).step_by(2);
    fixed_parts.try_fold(text, |rest, part| Some(rest.split_once(part)?.1)).is_some()
}

/// Returns what fills each gap, if the sentence is this phrase.
pub fn gaps<'a>(sentence: &'a str, phrase: &'a str) -> Option<BTreeMap<&'a str, &'a str>> {
    let mut parts = phrase.split(['{', '}']).peekable();
    let mut rest = sentence.strip_prefix(parts.next()?)?;
    let mut gaps = BTreeMap::new();
    while let (Some(name), Some(fixed)) = (parts.next(), parts.next()) {
        let is_last = parts.peek().is_none();
        let (value, after) =
            if is_last { (rest.strip_suffix(fixed)?, "") } else { rest.split_once(fixed)? };
        gaps.insert(name, value);
        rest = after;
    }
    rest.is_empty().then_some(gaps)
}

/// Fills one gap of a phrase, and leaves the others open.
#[track_caller]
pub fn fill_gap(phrase: &str, gap: &str, value: impl ToString) -> String {
    let gap = format!("{{{gap}}}");
    // After a gap is renamed, any value would pass.
    assert!(phrase.contains(&gap), "`{phrase}` has no gap {gap}");
    phrase.replace(&gap, &value.to_string())
}

#[test]
fn a_phrase_is_only_found_with_all_its_words_and_the_given_values() {
    let phrase = fill_gap("{member} has entry {index}.", "index", 9);
    assert!(has_phrase("Now n1 has entry 9. Good.", &phrase));
    assert!(!has_phrase("n1 has entry 19.", &phrase));
    assert!(!has_phrase("n1 lacks entry 9.", &phrase));
    assert!(!has_phrase("second, first", "first{gap}second"));
}

#[test]
fn gaps_are_only_read_from_the_whole_phrase() {
    let phrase = "{key} was {value}.";
    assert_eq!(gaps("a was 1.5.", phrase), Some([("key", "a"), ("value", "1.5")].into()));
    assert_eq!(gaps("a was 1. Or 2", phrase), None);
}
