//! Another language: a folder such as `zh/`, with a file for each group of words.
//!
//! ```text
//! to_leader = 跳到下一位领导者
//! members(1) = {n} 个成员
//! ```
//!
//! A text is found by its key, so the keys may come in any order. A list or a pair repeats its key.
//! The page loads all files as one text, each after a line `=== name`.

use super::words::Word;
use std::collections::{BTreeMap, BTreeSet, VecDeque};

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

/// Writes English words in the form of a translation.
pub fn template(groups: Vec<(&'static str, Vec<Word<'_>>)>) -> String {
    let mut template = String::new();
    for (name, words) in groups {
        template += &format!("=== {name}\n");
        for (key, text) in words.iter().flat_map(Word::keyed) {
            template += &format!("{key} = {text}\n");
        }
    }
    template
}

/// Returns a sentence for each key that a translation lacks, has too many, or has with other gaps than its template.
pub fn mismatches(template: &'static str, language: &'static str) -> Vec<String> {
    let gaps = |texts: &VecDeque<&'static str>| -> Vec<BTreeSet<&str>> {
        let of_text = |text: &&'static str| {
            text.split('{').skip(1).filter_map(|part| Some(part.split_once('}')?.0)).collect()
        };
        texts.iter().map(of_text).collect()
    };

    let mut all = Vec::new();
    for name in template.lines().filter_map(|line| line.strip_prefix("=== ")) {
        let mut translation = entries(file(language, name));
        for (key, texts) in entries(file(template, name)) {
            let translated = translation.remove(key).unwrap_or_default();
            if gaps(&texts) != gaps(&translated) {
                all.push(format!(
                    "{name}.txt: `{key}` is {translated:?}, but {texts:?} in English"
                ));
            }
        }
        all.extend(
            translation.keys().map(|key| format!("{name}.txt: English doesn't declare `{key}`")),
        );
    }
    all
}

/// Declares which groups of words a language has. With a base, it has the groups of that too.
#[macro_export]
macro_rules! groups {
    ($(#[$doc:meta])* $vis:vis struct $Groups:ident $(: $Base:ty)? { $( $name:ident : $Words:ty, )* }) => {
        $(#[$doc])*
        $vis struct $Groups { $( pub $name: $Words, )* $( base: $Base, )? }

        $(impl std::ops::Deref for $Groups {
            type Target = $Base;

            fn deref(&self) -> &$Base {
                &self.base
            }
        })?

        impl $Groups {
            pub const EN: $Groups = $Groups { $( $name: <$Words>::EN, )* $( base: <$Base>::EN, )? };

            /// The Chinese files. The page doesn't use this, but loads the same text.
            pub const ZH: &str = concat!($(
                "=== ", stringify!($name), "\n",
                include_str!(concat!("../zh/", stringify!($name), ".txt")),
            )*);

            /// Reads a translation of all groups.
            pub fn parse(language: &'static str) -> $Groups {
                use $crate::text::translation::{entries, file, translate};
                let mut groups = $Groups::EN;
                for (name, words) in groups.words() {
                    translate(words, entries(file(language, name)));
                }
                $( groups.base = <$Base>::parse(language); )?
                groups
            }

            /// Writes the English words in the form of a translation.
            pub fn template() -> String {
                let mut groups = $Groups::EN;
                $crate::text::translation::template(groups.words())
            }

            /// Returns each group's name and words.
            pub fn words(&mut self) -> Vec<(&'static str, Vec<$crate::text::words::Word<'_>>)> {
                vec![$( (stringify!($name), self.$name.declared()) ),*]
            }
        }
    };
}
