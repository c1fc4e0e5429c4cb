//! The words of the page, in one place per language. English declares them ([`words`]). It's
//! compiled in, and a [`translation`] is loaded when a visitor chooses it.
//!
//! The terminal's output and the errors about damaged files come from the engine, where each is a
//! `text!` in the code. `zh/phrases.txt` translates those.
//!
//! # Adding a word of the page
//!
//! Declare it in its group's file in `text/en/`. A test then asks for its line in the same group's
//! file in `text/zh/`. `cargo run --example words` prints all words in that form. `text/words.rs`
//! says how to declare a new group.

mod en;
pub mod headline;
mod insight;
pub mod measure;
mod phrases;
mod prepared;
mod steps;
pub mod translation;
mod why;
pub mod words;

use crate::{explain::rule::Rule, present::search, state::learn::library::Course};
use en::Groups;
use engine::base::{MachineId, Name, Time, ToText};
use phrases::Phrases;
use std::{
    fmt::{self, Display},
    ops::Deref,
    rc::Rc,
    sync::LazyLock,
};
use translation::{Entries, entries, file, translate};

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
        let mut groups = Groups::EN;
        for (name, words) in groups.words() {
            translate(words, entries(file(text, name)));
        }
        let rules = entries(file(text, "rules"));
        let phrases = Phrases::parse(file(text, "phrases"));
        Words(Box::leak(Box::new(Language { code, groups, rules, phrases })))
    }

    /// Returns Chinese without loading it.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn chinese() -> Words {
        static CHINESE: LazyLock<Words> = LazyLock::new(|| Words::parse("zh-Hans", Groups::ZH));
        *CHINESE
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
        names.join(self.inspect.comma)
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

/// Returns how long a request or a step took. Short times have decimals, because a local network needs less than a millisecond.
pub fn latency(time: Time) -> String {
    match time.us() {
        us @ 1..1_000 => format!("0.{:02} ms", us / 10),
        us @ 1_000..10_000 => format!("{}.{} ms", us / 1000, us % 1000 / 100),
        us @ (0 | 10_000..1_000_000) => format!("{} ms", us / 1000),
        _ => span(time),
    }
}

/// Returns a time on an axis that begins at zero: `+480 ms`, `+1.3 s`.
pub fn elapsed(time: Time) -> String {
    match time.us() / 1000 {
        0 => "0 s".into(),
        ms @ 1..1000 => format!("+{ms} ms"),
        ms => format!("+{}.{} s", ms / 1000, ms / 100 % 10),
    }
}

/// Returns a number with commas between its thousands.
pub fn grouped(number: usize) -> String {
    if number < 1000 {
        return number.to_string();
    }
    format!("{},{:03}", grouped(number / 1000), number % 1000)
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
    use super::{Words, span};
    use engine::base::Time;

    #[test]
    fn gaps_are_filled_by_name() {
        assert_eq!(Words::EN.page.members(5), "5 members");
    }

    #[test]
    fn time_is_printed_in_a_fitting_unit() {
        assert_eq!(span(Time(840)), "840 µs");
        assert_eq!(span(Time(12_560)), "12.5 ms");
        assert_eq!(span(Time(3_207_001)), "3.207 s");
    }
}
