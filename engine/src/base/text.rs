//! What the lab says, as a value that the page can show in any language.
//!
//! `text!("{} leads in term {}", member, term)` keeps the phrase and its values apart. A [`Text`]
//! reads as English wherever a `&str` is expected. Another language looks up the phrase, never the
//! finished sentence, so keys and values that a visitor typed are never translated. What etcd and
//! etcdctl print is a plain string, and becomes a text that's the same in every language.
//!
//! In `{} {entry|entries}`, the value before the braces chooses the singular or the plural. In
//! `{} of {} {1:is|are} running`, the first value does.
//!
//! The English is in the code that uses it, and not in a table. A sentence beside its condition is
//! easier to keep true, and a new feature touches one file less. As with gettext, the English
//! phrase is the key of its translation. The page never parses a sentence.
//!
//! # Adding a sentence of the engine
//!
//! Write it with `text!` where it's used. A test then asks for its Chinese in
//! `web/model/src/text/zh/phrases.txt`.

use super::{MachineId, Name, Peer, Time};
use std::hash::{Hash, Hasher};
use std::{borrow::Borrow, fmt, ops};
use unicode_width::UnicodeWidthChar;

/// A text in English, with the phrases and values that it was made of.
#[derive(Clone, Default)]
pub struct Text {
    english: Box<str>,
    /// `None` if the text is the same in every language.
    source: Option<Box<Source>>,
}

#[derive(Clone)]
enum Source {
    Phrase(&'static str, Vec<Text>),
    Joined(Vec<Text>),
    Table(Vec<Vec<Text>>),
}

/// Makes a [`Text`] from a phrase and a value for each of its `{}`. A test asks for the phrase in `web/model/src/text/zh/phrases.txt`.
#[macro_export]
macro_rules! text {
    ($phrase:literal $(, $value:expr)* $(,)?) => {{
        const VALUES: usize = <[&str]>::len(&[$(stringify!($value)),*]);
        const { assert!($crate::base::text::has_gaps($phrase, VALUES), "write one {{}} for each value") };
        $crate::base::Text::phrase($phrase, &[$(&$value),*])
    }};
}

/// Makes a list of phrases without values, such as the headings of a table.
#[macro_export]
macro_rules! texts {
    ($($phrase:literal),* $(,)?) => { $crate::base::Text::phrases(&[$($phrase),*]) };
}

/// Returns true if a phrase has this many `{}`, and no other braces except those of a plural.
pub const fn has_gaps(phrase: &str, count: usize) -> bool {
    let (mut rest, mut gaps) = (phrase.as_bytes(), 0);
    loop {
        rest = match rest {
            [] => return gaps == count,
            [b'{', b'}', rest @ ..] => {
                gaps += 1;
                rest
            }
            [b'{', rest @ ..] if !is_plural(rest) => return false,
            [_, rest @ ..] => rest,
        };
    }
}

/// Returns true if the text after an opening brace has a `|` before the closing one.
const fn is_plural(mut text: &[u8]) -> bool {
    loop {
        text = match text {
            [] | [b'}', ..] => return false,
            [b'|', ..] => return true,
            [_, rest @ ..] => rest,
        };
    }
}

impl Text {
    /// Fills the gaps of a phrase. Use [`text!`] unless the phrase comes from a table.
    pub fn phrase(phrase: &'static str, values: &[&dyn ToText]) -> Text {
        Text::made_of(Source::Phrase(phrase, values.iter().map(|value| value.to_text()).collect()))
    }

    /// Returns a text for each phrase. Use [`texts!`].
    pub(crate) fn phrases(phrases: &[&'static str]) -> Vec<Text> {
        phrases.iter().map(|phrase| Text::phrase(phrase, &[])).collect()
    }

    /// Joins texts, with `between` between them.
    pub(crate) fn join(texts: Vec<Text>, between: &str) -> Text {
        let mut parts = Vec::new();
        for text in texts {
            if !parts.is_empty() {
                parts.push(between.into());
            }
            parts.push(text);
        }
        Text::made_of(Source::Joined(parts))
    }

    /// Lays out rows in columns, each as wide as the language needs.
    pub(crate) fn table(rows: Vec<Vec<Text>>) -> Text {
        Text::made_of(Source::Table(rows))
    }

    fn made_of(source: Source) -> Text {
        let english = source.write(&|phrase| phrase, &|text| text.to_string());
        Text { english: english.into(), source: Some(Box::new(source)) }
    }

    /// Returns the text in another language. In a translated phrase, `{}` is the next value and `{2}` is the second.
    pub fn translate(&self, translation: &dyn Fn(&'static str) -> &'static str) -> String {
        let Some(source) = &self.source else { return self.to_string() };
        let mut text = source.write(translation, &|text| text.translate(translation));
        // the source still has the line ends that `trim_line_end` removed
        let ends = |text: &str| text.len() - text.trim_end_matches('\n').len();
        text.truncate(text.len() - ends(&text).saturating_sub(ends(&self.english)));
        text
    }

    /// Returns the values in the text if it was made of this phrase.
    pub(crate) fn values_of(&self, wanted: &str) -> Option<&[Text]> {
        let Source::Phrase(phrase, values) = self.source.as_deref()? else { return None };
        (*phrase == wanted).then_some(values)
    }

    /// Removes one line end from the end of the text.
    pub fn trim_line_end(mut self) -> Text {
        if let Some(line) = self.english.strip_suffix('\n') {
            self.english = line.into();
        }
        self
    }
}

impl Source {
    fn write(
        &self,
        translation: &dyn Fn(&'static str) -> &'static str,
        write: &dyn Fn(&Text) -> String,
    ) -> String {
        let all = |texts: &Vec<Text>| texts.iter().map(write).collect::<Vec<_>>();
        match self {
            Source::Phrase(phrase, values) => fill(translation(phrase), &all(values)),
            Source::Joined(parts) => all(parts).concat(),
            Source::Table(rows) => lay_out(&rows.iter().map(all).collect::<Vec<_>>()),
        }
    }
}

fn fill(phrase: &str, values: &[String]) -> String {
    let mut pieces = phrase.split('{');
    let mut out = pieces.next().unwrap_or_default().to_string();
    // values are counted from 1
    let value = |number: usize| values.get(number.wrapping_sub(1)).map_or("", String::as_str);
    let mut filled = 0;
    for piece in pieces {
        let (gap, rest) = piece.split_once('}').unwrap_or(("", piece));
        let word = if let Some((one, many)) = gap.split_once('|') {
            let (number, one) = one.split_once(':').unwrap_or(("", one));
            if value(number.parse().unwrap_or(filled)) == "1" { one } else { many }
        } else {
            filled += 1;
            value(gap.parse().unwrap_or(filled))
        };
        out.extend([word, rest]);
    }
    out
}

fn lay_out(rows: &[Vec<String>]) -> String {
    // the last cell of a short row may extend under the headings to its right
    let column = |at: usize| {
        rows.iter().filter(move |row| row.len() > at + 1).map(move |row| width(&row[at]))
    };
    let columns = rows.iter().map(Vec::len).max().unwrap_or(0);
    let widths: Vec<usize> = (0..columns).map(|at| column(at).max().unwrap_or(0)).collect();
    let mut out = String::new();
    for row in rows {
        let mut line = String::new();
        for (cell, wanted) in row.iter().zip(&widths) {
            line.extend([cell.as_str(), &" ".repeat(wanted.saturating_sub(width(cell)) + 2)]);
        }
        out.extend([line.trim_end(), "\n"]);
    }
    out
}

/// Returns the width of a text in a monospaced font. East Asian characters take two columns.
pub fn width(text: &str) -> usize {
    // The crate's width of a whole string also knows ligatures, but adds 2 kB to the download.
    let of_char = |c: char| match c {
        // this selector turns a narrow symbol into a wide emoji
        '\u{fe0f}' => 1,
        _ => c.width().unwrap_or(1),
    };
    text.chars().map(of_char).sum()
}

/// A value that can stand in a phrase.
pub trait ToText {
    fn to_text(&self) -> Text;
}

impl ToText for Text {
    fn to_text(&self) -> Text {
        self.clone()
    }
}

impl<T: ToText + ?Sized> ToText for &T {
    fn to_text(&self) -> Text {
        T::to_text(self)
    }
}

/// Implements [`ToText`] for types that are displayed the same in every language.
macro_rules! same_in_every_language {
    ($($type:ty),*) => { $(
        impl $crate::base::ToText for $type {
            fn to_text(&self) -> $crate::base::Text {
                self.to_string().into()
            }
        }
    )* };
}
same_in_every_language!(str, String, char, u8, u32, u64, usize, i64, MachineId, Name, Peer, Time);

/// Implements `Display` for a type that has a [`Text`].
macro_rules! display_in_english {
    ($type:ty) => {
        impl std::fmt::Display for $type {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                f.pad(&$crate::base::ToText::to_text(self))
            }
        }
    };
}

impl fmt::Display for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.pad(self)
    }
}

impl From<String> for Text {
    fn from(english: String) -> Text {
        Text { english: english.into(), source: None }
    }
}

impl From<&str> for Text {
    fn from(english: &str) -> Text {
        Text { english: english.into(), source: None }
    }
}

impl ops::Deref for Text {
    type Target = str;
    fn deref(&self) -> &str {
        &self.english
    }
}

impl<T: Into<Text>> ops::Add<T> for Text {
    type Output = Text;
    fn add(self, next: T) -> Text {
        Text::made_of(Source::Joined(vec![self, next.into()]))
    }
}

impl FromIterator<Text> for Text {
    fn from_iter<I: IntoIterator<Item = Text>>(texts: I) -> Text {
        Text::made_of(Source::Joined(texts.into_iter().collect()))
    }
}

/// Texts are compared and hashed by their English, so a digest doesn't depend on how a text was put together.
impl<T: AsRef<str> + ?Sized> PartialEq<T> for Text {
    fn eq(&self, other: &T) -> bool {
        *self.english == *other.as_ref()
    }
}

impl Eq for Text {}

impl AsRef<str> for Text {
    fn as_ref(&self) -> &str {
        self
    }
}

impl Borrow<str> for Text {
    fn borrow(&self) -> &str {
        self
    }
}

impl Hash for Text {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.english.hash(state);
    }
}

impl fmt::Debug for Text {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.english.fmt(f)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn chinese(text: &Text) -> String {
        text.translate(&|phrase| match phrase {
            "{} leads in term {}" => "任期 {2} 的 Leader 是 {1}",
            "Error: {}" => "错误：{}",
            "role" => "角色名称",
            other => other,
        })
    }

    #[test]
    fn phrases_are_translated_and_values_stay() {
        let text = text!("Error: {}", text!("{} leads in term {}", "role {}", 2u64)) + "\n";
        assert_eq!(text, "Error: role {} leads in term 2\n");
        assert_eq!(chinese(&text), "错误：任期 2 的 Leader 是 role {}\n");
        assert_eq!(chinese(&text.trim_line_end()), "错误：任期 2 的 Leader 是 role {}");
    }

    #[test]
    fn a_count_chooses_between_singular_and_plural() {
        let running = |up: u64, all: u64| text!("{} of {} {member|members} {1:is|are} up", up, all);
        assert_eq!(running(1, 1), "1 of 1 member is up");
        assert_eq!(running(1, 3), "1 of 3 members is up");
        assert_eq!(running(0, 11), "0 of 11 members are up");
    }

    #[test]
    fn columns_are_as_wide_as_the_language_needs() {
        let rows =
            vec![texts!["role", "term"], vec!["n1".into(), "2".into()], vec!["n2 is down".into()]];
        let table = Text::table(rows);
        assert_eq!(table, "role  term\nn1    2\nn2 is down\n");
        assert_eq!(chinese(&table), "角色名称  term\nn1        2\nn2 is down\n");
    }

    #[test]
    fn a_phrase_needs_one_plain_gap_for_each_value() {
        assert!(has_gaps("{} of {}", 2));
        assert!(!has_gaps("{} of {}", 1) && !has_gaps("{member}", 1) && !has_gaps("{member}", 0));
    }
}
