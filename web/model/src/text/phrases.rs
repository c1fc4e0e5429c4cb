//! Translations of what the engine says: errors of the command language, answers of the lab's own commands, reasons, steps and
//! proofs. Each entry has a phrase as it stands in a `text!`, and its translation.
//!
//! ```text
//! {} leads in term {}
//! = 任期 {2} 的 Leader 是 {1}
//! ```
//!
//! `tests/chinese.rs` finds phrases that are missing and phrases that are no longer used.

use engine::base::Text;
use std::collections::BTreeMap;

/// The phrases of a language, each with its translation.
pub struct Phrases(BTreeMap<&'static str, &'static str>);

impl Phrases {
    pub const EMPTY: Phrases = Phrases(BTreeMap::new());

    pub fn parse(text: &'static str) -> Phrases {
        let lines = text.lines().zip(text.lines().skip(1));
        Phrases(
            lines.filter_map(|(phrase, next)| Some((phrase, next.strip_prefix("= ")?))).collect(),
        )
    }

    /// Translates a text. A phrase without a translation stays in English.
    pub fn translate(&self, text: &Text) -> String {
        text.translate(&|phrase| self.0.get(phrase).copied().unwrap_or(phrase))
    }
}
