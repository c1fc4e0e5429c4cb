//! The words of the page, in one place per language. English declares them ([`figures::words!`]).
//! It's compiled in, and a [`figures::text::translation`] is loaded when a visitor chooses it.
//!
//! The terminal's output and the errors about damaged files come from the engine, where each is a
//! `text!` in the code. `zh/phrases.txt` translates those.
//!
//! # Adding a word of the page
//!
//! Declare it in its group's file in `text/en/`. A test then asks for its line in the same group's
//! file in `text/zh/`. `cargo run --example words` prints all words in that form. The header
//! of [`figures::text::words`] says how to declare a new group.

mod en;
pub mod headline;
mod insight;
mod phrases;
mod prepared;
mod steps;
mod why;

use crate::{explain::rule::Rule, present::search, state::learn::library::Course};
use en::Groups;
use engine::base::{Name, ToText};
use figures::text::{
    Groups as PictureGroups,
    translation::{Entries, entries, file},
};
use phrases::Phrases;
use std::{fmt, ops::Deref, rc::Rc, sync::LazyLock};

/// A language of the page. It's cheap to copy, and two values are equal if they're the same language.
#[derive(Clone, Copy)]
pub struct Words(&'static Language);

/// All words of a language.
pub struct Language {
    /// The language code, as in `<html lang>`.
    pub code: &'static str,
    groups: Groups,

    /// Translations of [`RULES`].
    rules: Entries,
    /// Translations of what the engine says itself.
    phrases: Phrases,
}

/// The rules behind the engine's decisions. Each name has a title and a sentence.
const RULES: &str = include_str!("en/rules.txt");

/// A rule, in one language.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub struct RuleText {
    /// What was decided, in a few words.
    pub title: &'static str,
    /// The rule that decided, in a sentence or two.
    pub rule: &'static str,
}

impl Words {
    pub const EN: Words = Words(&Language {
        code: "en",
        groups: Groups::EN,

        rules: Entries::new(),
        phrases: Phrases::EMPTY,
    });

    /// Returns all that the search can find in this language, whose short code is `language`.
    pub fn searched(self, language: &'static str, course: &Course) -> search::Edition {
        let mut lessons = search::searched(course);
        lessons.push(Rc::new(search::stories(|story_id| self.story.of_member(story_id))));
        lessons.push(Rc::new(search::commands(|text| self.engine(text))));
        search::Edition { language, lessons }
    }

    /// Reads a translation. It stays in memory until the page is closed.
    pub fn parse(code: &'static str, text: &'static str) -> Words {
        let groups = Groups::parse(text);
        let rules = entries(file(text, "rules"));
        let phrases = Phrases::parse(file(text, "phrases"));
        Words(Box::leak(Box::new(Language { code, groups, rules, phrases })))
    }

    /// Returns Chinese without loading it.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn chinese() -> Words {
        static CHINESE: LazyLock<Words> =
            LazyLock::new(|| Words::parse("zh-Hans", chinese_files()));
        *CHINESE
    }

    /// Returns the words of the pictures.
    pub fn pictures(self) -> figures::text::Words {
        &self.0.groups
    }

    /// Says a text or a value of the engine in this language.
    pub fn engine(&self, text: &dyn ToText) -> String {
        self.0.phrases.translate(&text.to_text())
    }

    /// Returns a rule's title and what the rule says.
    pub fn rule(&self, rule: Rule) -> RuleText {
        let title = |name| self.named_rule(name).title;
        match rule {
            Rule::Of(name) => self.named_rule(name),
            Rule::Switched { rule, on } => RuleText {
                title: title(if on { "SwitchedOn" } else { "SwitchedOff" }),
                rule: self.safety.rule(rule).1,
            },
            Rule::Reads(mode) => {
                RuleText { title: title("ReadsSwitched"), rule: self.safety.how(mode) }
            }
        }
    }

    /// Joins the names of members to a list.
    pub fn members(&self, all: &[Name]) -> String {
        let names: Vec<String> = all.iter().map(Name::to_string).collect();
        names.join(self.rows.comma)
    }

    /// Returns the words of a rule, or empty ones if no rule has this name.
    fn named_rule(&self, name: &str) -> RuleText {
        static ENGLISH: LazyLock<Entries> = LazyLock::new(|| entries(RULES));
        let find = |rules: &Entries| {
            let texts = rules.get(name)?;
            Some(RuleText { title: texts.front()?, rule: texts.get(1)? })
        };
        find(&self.0.rules).or_else(|| find(&ENGLISH)).unwrap_or_default()
    }

    /// Returns the language code, as in `<html lang>`.
    pub fn code(&self) -> &'static str {
        self.0.code
    }
}

/// Writes the English words and rules in the form of a translation.
pub fn template() -> String {
    Groups::template() + &PictureGroups::template() + "=== rules\n" + RULES
}

/// Returns the Chinese files as the page loads them.
#[cfg(not(target_arch = "wasm32"))]
fn chinese_files() -> &'static str {
    let [rules, phrases] = [include_str!("zh/rules.txt"), include_str!("zh/phrases.txt")];
    [Groups::ZH, PictureGroups::ZH, "=== rules\n", rules, "=== phrases\n", phrases].concat().leak()
}

impl Deref for Words {
    type Target = Groups;
    fn deref(&self) -> &Groups {
        &self.0.groups
    }
}

impl PartialEq for Words {
    fn eq(&self, other: &Words) -> bool {
        self.code() == other.code()
    }
}

impl fmt::Debug for Words {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.code())
    }
}

impl Default for Words {
    fn default() -> Words {
        Words::EN
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use figures::text::translation::mismatches;

    #[test]
    fn chinese_has_the_same_keys_and_gaps_as_english() {
        assert_eq!(mismatches(template().leak(), chinese_files()), [""; 0]);
    }

    #[test]
    fn gaps_are_filled_by_name() {
        assert_eq!(Words::EN.page.members(5), "5 members");
    }
}
