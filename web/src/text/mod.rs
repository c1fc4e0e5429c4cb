//! Every word that the visitor reads, in one place per language. No other part of the page contains
//! a sentence. English declares the words ([`words`]). [Another language](other) is a text beside
//! `en/`, and the page compiles only if that text is complete.

mod en;
mod insight;
pub mod measure;
pub mod other;
mod phrases;
mod rules;
#[cfg(any(test, target_arch = "wasm32"))]
mod section;
mod why;
pub mod words;

use crate::explain::rule::Rule;
use en::Groups;
use engine::base::{MachineId, Name, Time, ToText};
use phrases::Phrases;
pub use rules::RuleText;
use std::{
    fmt::{self, Display},
    ops::Deref,
};

/// A language of the page. It's cheap to copy, and two values are equal if they're the same language.
#[derive(Clone, Copy)]
pub struct Words(&'static Language);

/// All words of a language.
pub struct Language {
    /// The language code, as in `<html lang>`.
    pub code: &'static str,
    groups: Groups,
    /// The rules behind the decisions of the engine.
    rules: rules::Rules,
    /// Translations of what the engine says itself.
    phrases: Phrases,
}

impl Words {
    pub const EN: Words = Words(&Language {
        code: "en",
        groups: Groups::EN,
        rules: rules::Rules::EN,
        phrases: Phrases::EMPTY,
    });

    /// Reads a language that was loaded. Returns None if its text doesn't belong to this version of the page.
    pub fn parse(code: &'static str, text: &str) -> Option<Words> {
        let (words, phrases) = text.split_once(PHRASES)?;
        let mut lines = other::Lines::parse(words);
        let groups = Words::EN.0.groups.translated(&mut lines, code == Words::EN.code());
        let rules = rules::Rules::parse(lines.rest()?);
        let phrases = Phrases::parse(Box::<str>::leak(phrases.into()));
        Some(Words(Box::leak(Box::new(Language { code, groups, rules, phrases }))))
    }

    /// Says a text or a value of the engine in this language.
    pub fn engine(&self, text: &dyn ToText) -> String {
        self.0.phrases.translate(&text.to_text())
    }

    /// Returns a rule's title and what the rule says.
    pub fn rule(&self, rule: Rule) -> RuleText {
        let title = |name| self.0.rules.named(name).title;
        match rule {
            Rule::Of(name) => self.0.rules.named(name),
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
        names.join(self.inspect.comma)
    }

    /// Returns all words and rules of the language.
    fn parts(&self) -> (&'static Groups, &'static rules::Rules) {
        (&self.0.groups, &self.0.rules)
    }

    /// Returns false for the English of a released page until the words of its panels are loaded:
    /// see [`words::later`].
    pub fn is_whole(&self) -> bool {
        !self.why.causes.is_empty()
    }

    /// Returns the language code, as in `<html lang>`.
    pub fn code(&self) -> &'static str {
        self.0.code
    }
}

/// Returns the text that the page loads for Chinese.
#[cfg(not(target_arch = "wasm32"))]
pub fn chinese() -> String {
    [Groups::ZH, PHRASES, include_str!("zh/phrases.txt")].concat()
}

/// The line between the words and the phrases of a language. `cargo xtask hook` writes it.
const PHRASES: &str = "=== phrases\n";

// if Chinese lacks a word, the compiler stops here and its message names the word
const _: () = other::complete(Groups::ZH, Groups::SHAPES, include_str!("en/rules.txt"));

/// A point or span of virtual time, short enough for a button: `840 µs`, `12.5 ms`, `3.207 s`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Span(pub Time);

impl Display for Span {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.us() {
            us @ 0..1_000 => write!(f, "{us} µs"),
            us @ 1_000..1_000_000 => write!(f, "{}.{} ms", us / 1000, us / 100 % 10),
            us => write!(f, "{}.{:03} s", us / 1_000_000, us / 1000 % 1000),
        }
    }
}

/// A number of bytes, short enough for a table: `840 B`, `12.5 KiB`.
pub fn size(bytes: u64) -> String {
    match bytes {
        0..1024 => format!("{bytes} B"),
        1024..0x10_0000 => format!("{} KiB", tenths(bytes)),
        _ => format!("{} MiB", tenths(bytes / 1024)),
    }
}

/// Returns a 1024th of a number, with one digit after the point.
fn tenths(number: u64) -> String {
    format!("{}.{}", number / 1024, number % 1024 * 10 / 1024)
}

/// Joins names for a sentence: `n1, n2 and n5`.
pub fn names(words: Words, members: &[MachineId]) -> String {
    let names: Vec<String> = members.iter().map(MachineId::to_string).collect();
    match names.split_last() {
        Some((last, [])) => last.clone(),
        Some((last, others)) => {
            format!("{}{}{last}", others.join(words.inspect.comma), words.headline.and)
        }
        None => String::new(),
    }
}

/// Returns a `Span` as text.
pub fn span(time: Time) -> String {
    Span(time).to_string()
}

/// A point of virtual time to the microsecond: `12.345 ms`, `1.574922 s`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Exact(pub Time);

impl Display for Exact {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self.0.us() {
            us @ 0..1_000_000 => write!(f, "{}.{:03} ms", us / 1000, us % 1000),
            us => write!(f, "{}.{:06} s", us / 1_000_000, us % 1_000_000),
        }
    }
}

impl Deref for Words {
    type Target = Groups;
    fn deref(&self) -> &Groups {
        &self.0.groups
    }
}

impl PartialEq for Words {
    fn eq(&self, other: &Words) -> bool {
        // English may be there before the words of its panels
        self.code() == other.code() && self.is_whole() == other.is_whole()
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
    use super::{Words, other, span};
    use engine::base::Time;

    #[test]
    fn gaps_are_filled_by_name() {
        assert_eq!(Words::EN.page.members(5), "5 members");
    }

    /// A text in another language has the same gaps. The compiler checks that it has the same words.
    #[test]
    fn every_language_fills_the_same_gaps() {
        let gaps = |text: &str| -> Vec<String> {
            let parts = text.split('{').skip(1).filter_map(|part| part.split_once('}'));
            let mut gaps: Vec<String> = parts.map(|(gap, _)| gap.to_string()).collect();
            gaps.sort();
            gaps.dedup();
            gaps
        };
        let chinese = Words::parse("zh-Hans", &super::chinese());
        let chinese = other::written(chinese.expect("it is complete"));
        let english = other::written(Words::EN);
        for (one, other) in english.lines().zip(chinese.lines()) {
            assert_eq!(
                gaps(one),
                gaps(other),
                "{one}
{other}"
            );
        }
    }

    #[test]
    fn time_is_printed_in_a_fitting_unit() {
        assert_eq!(span(Time(840)), "840 µs");
        assert_eq!(span(Time(12_560)), "12.5 ms");
        assert_eq!(span(Time(3_207_001)), "3.207 s");
    }
}
