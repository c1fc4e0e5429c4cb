//! Another language: a folder such as `zh/`, with a file for each group of words.
//!
//! ```text
//! to_leader = 跳到下一位领导者
//! members(1) = {n} 个成员
//! ```
//!
//! A text is found by its key, so the keys may come in any order. A list or a pair repeats its key.
//! The page loads all files as one text, each after a line `=== name`.

use super::{Groups, words::Word};
use std::collections::{BTreeMap, VecDeque};

/// The texts of one file, by key.
pub type Entries = BTreeMap<&'static str, VecDeque<&'static str>>;

/// Reads the lines `key = text`. A comment begins with `#`.
pub fn entries(file: &'static str) -> Entries {
    let mut entries = Entries::new();
    let lines = file.lines().filter(|line| !line.starts_with('#'));
    for (key, text) in lines.filter_map(|line| line.split_once(" = ")) {
        entries.entry(key).or_default().push_back(text);
    }
    entries
}

/// Returns one file of a language. It's empty if the language lacks it.
pub fn file(language: &'static str, name: &str) -> &'static str {
    let rest = language.split_once(&format!("=== {name}\n")).map_or("", |(_, rest)| rest);
    rest.split_once("\n=== ").map_or(rest, |(file, _)| file)
}

/// Translates the words of a group. A text without a translation stays in English.
pub fn translate(words: Vec<Word<'_>>, mut entries: Entries) {
    for word in words {
        let translated = word.keyed().into_iter().map(|(key, english)| {
            entries.get_mut(key.as_str()).and_then(VecDeque::pop_front).unwrap_or(english)
        });
        word.texts.set(translated.collect());
    }
}

/// Writes the English words and rules in the form of a translation.
pub fn template() -> String {
    let mut groups = Groups::EN;
    let mut template = String::new();
    for (name, words) in groups.words() {
        template += &format!("=== {name}\n");
        for (key, text) in words.iter().flat_map(Word::keyed) {
            template += &format!("{key} = {text}\n");
        }
    }
    template + "=== rules\n" + super::RULES
}

/// Declares which groups of words a language has.
#[macro_export]
macro_rules! groups {
    ($(#[$doc:meta])* $vis:vis struct $Groups:ident { $( $name:ident : $Words:ty, )* }) => {
        $(#[$doc])*
        $vis struct $Groups { $( pub $name: $Words, )* }

        impl $Groups {
            pub const EN: $Groups = $Groups { $( $name: <$Words>::EN, )* };

            /// The Chinese files. The page doesn't use this, but loads the same text.
            pub const ZH: &str = $crate::groups!(@files $($name)* rules phrases);

            /// Returns each group's name and words.
            pub fn words(&mut self) -> Vec<(&'static str, Vec<$crate::text::words::Word<'_>>)> {
                vec![$( (stringify!($name), self.$name.declared()) ),*]
            }
        }
    };
    (@files $($name:ident)*) => {
        concat!($(
            "=== ", stringify!($name), "\n",
            include_str!(concat!("../zh/", stringify!($name), ".txt")),
        )*)
    };
}

#[cfg(test)]
mod tests {
    use super::*;
    use std::collections::BTreeSet;

    fn gaps(text: &str) -> BTreeSet<&str> {
        text.split('{').skip(1).filter_map(|part| Some(part.split_once('}')?.0)).collect()
    }

    #[test]
    fn chinese_has_the_same_keys_and_gaps_as_english() {
        let template: &str = template().leak();
        for name in template.lines().filter_map(|line| line.strip_prefix("=== ")) {
            let english = entries(file(template, name));
            let mut chinese = entries(file(Groups::ZH, name));
            assert!(!english.is_empty(), "{name}");
            for (key, texts) in english {
                let translated = chinese.remove(key).unwrap_or_default();
                assert!(
                    texts.iter().copied().map(gaps).eq(translated.iter().copied().map(gaps)),
                    "zh/{name}.txt: `{key}` is {translated:?}, but {texts:?} in English"
                );
            }
            assert!(chinese.is_empty(), "zh/{name}.txt: English doesn't declare {chinese:?}");
        }
    }
}
