//! Finds the word that is closest to a mistyped one, for "did you mean".

use crate::base::Text;

/// Returns the word that needs the fewest changed letters, if these are few enough for a typo.
pub(crate) fn nearest<'a>(word: &str, among: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    let word: String = word.chars().take(LONGEST).collect();
    let most = (word.chars().count() / 3).max(1);
    let scored = among.into_iter().map(|w| (score(&word, w), w));
    scored.min_by_key(|(d, _)| *d).filter(|(d, _)| *d <= most).map(|(_, w)| w)
}

/// Returns the remedy that suggests what was probably meant.
pub(crate) fn did_you_mean(words: &str) -> Text {
    text!("did you mean {}?", words)
}

/// Returns the suggestion in a remedy that [`did_you_mean`] has made.
pub(crate) fn meant(remedy: &Text) -> Option<&str> {
    remedy.values_of("did you mean {}?")?.first().map(|words| &**words)
}

/// Returns how far two words are apart. The beginning of a word counts as close to the whole word.
fn score(word: &str, candidate: &str) -> usize {
    let begun = word.chars().count() >= 3 && candidate.starts_with(word);
    if begun && word != candidate { 1 } else { distance(word, candidate, true) }
}

/// Counts the letters to insert, remove or change (Levenshtein distance). With `swaps`, two neighbours that are
/// swapped count as one (Damerau).
pub(crate) fn distance(a: &str, b: &str, swaps: bool) -> usize {
    let (a, b): (Vec<char>, Vec<char>) = (a.chars().take(LONGEST).collect(), b.chars().collect());
    let mut rows = vec![(0..=b.len()).collect::<Vec<usize>>()];
    for i in 1..=a.len() {
        let mut row = vec![i];
        for j in 1..=b.len() {
            let change = rows[i - 1][j - 1] + usize::from(a[i - 1] != b[j - 1]);
            let mut best = change.min(rows[i - 1][j] + 1).min(row[j - 1] + 1);
            if swaps && i > 1 && j > 1 && a[i - 1] == b[j - 2] && a[i - 2] == b[j - 1] {
                best = best.min(rows[i - 2][j - 2] + 1);
            }
            row.push(best);
        }
        rows.push(row);
    }
    rows[a.len()][b.len()]
}

/// Only this many letters of a word are compared.
const LONGEST: usize = 40;

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typo_finds_the_nearest_word() {
        let words = ["put", "get", "del", "partition", "restart", "crash"];
        assert_eq!(nearest("pout", words), Some("put"));
        assert_eq!(nearest("gte", words), Some("get"));
        assert_eq!(nearest("partitoin", words), Some("partition"));
        assert_eq!(nearest("part", words), Some("partition"));
        assert_eq!(nearest("elephant", words), None);
    }
}
