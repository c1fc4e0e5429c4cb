//! Lets a test name a phrase of the page instead of repeating it, so that rewording breaks no test.

pub mod pseudo;

use model::text::Words;

pub const EN: Words = Words::EN;

/// Returns the longest text between the gaps of a phrase, for a test that doesn't know their values.
/// A final stop is left out, because a title has none.
pub fn fixed_part(phrase: &str) -> &str {
    let parts = phrase.split(['{', '}']).step_by(2);
    parts.max_by_key(|part| part.len()).unwrap_or_default().trim_matches([' ', '.'])
}

#[cfg(test)]
mod tests {
    use super::fixed_part;

    #[test]
    fn the_fixed_part_is_the_longest_text_outside_the_gaps() {
        assert_eq!(fixed_part("So {a_very_long_name} has won term {term}."), "has won term");
        assert_eq!(fixed_part("It has no gap."), "It has no gap");
    }
}
