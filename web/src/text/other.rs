//! Another language: a text with a line for every word that English declares, in the same order. Each group has a file in `zh/`.
//!
//! ```text
//! # page
//! to_leader = 跳到下一位领导者
//! members(1) = {n} 个成员
//! ```
//!
//! The page doesn't contain this text, but loads it when a visitor chooses the language. The
//! compiler finds missing words ([`complete`]).

use super::{
    Groups, Words,
    words::{Shape, same},
};

/// The texts of a language, one after the other.
pub struct Lines {
    text: &'static str,
    /// True if a word was requested and no text was left.
    pub lacks: bool,
}

impl Lines {
    /// Reads the text of a language. It stays in memory, because its words are used until the page is closed.
    pub fn parse(text: &str) -> Lines {
        Lines { text: Box::<str>::leak(text.into()), lacks: false }
    }

    /// Returns the rest of the text, or None if words are missing.
    pub fn rest(&self) -> Option<&'static str> {
        (!self.lacks && self.text.contains(" = ")).then_some(self.text)
    }

    fn next(&mut self) -> Option<&'static str> {
        while let Some((line, rest)) = self.text.split_once('\n') {
            self.text = rest;
            if let Some((_, text)) = line.split_once(" = ") {
                return Some(text);
            }
        }
        None
    }

    pub fn text(&mut self) -> &'static str {
        let text = self.next();
        self.lacks |= text.is_none();
        text.unwrap_or_default()
    }
}

/// Writes all words of a language as text, to translate them or to see which are missing.
pub fn written(words: Words) -> String {
    let (groups, rules) = words.parts();
    let mut out = String::new();
    let shapes = Groups::NAMES.iter().zip(Groups::SHAPES);
    for ((name, shape), texts) in shapes.zip(groups.all()) {
        out += &format!("# {name}\n");
        let keys = shape.iter().flat_map(|(word, cases, count)| {
            let key = move |case: &&str| match *case {
                "" => word.to_string(),
                case => format!("{word}({case})"),
            };
            cases.iter().flat_map(move |case| std::iter::repeat_n(key(case), *count))
        });
        keys.zip(texts).for_each(|(key, text)| out += &format!("{key} = {text}\n"));
    }
    out + "# rules\n" + &rules.written()
}

/// Stops the compiler at the first word that a language lacks, or has in another place. The message
/// contains the word's name. After the groups come the `rules`, with the same names as in English.
pub const fn complete(text: &str, groups: &[Shape], rules: &str) {
    let text = text.as_bytes();
    let (mut at, mut group) = (next(text, 0), 0);
    while group < groups.len() {
        at = group_at(text, at, groups[group]);
        group += 1;
    }
    let rules = rules.as_bytes();
    let mut rule = next(rules, 0);
    while rule < rules.len() {
        assert!(at < text.len(), "it lacks rules at its end");
        let (mut one, mut other) = (rule, at);
        while rules[one] != b' ' {
            assert!(text[other] == rules[one], "a rule has another name than in English");
            (one, other) = (one + 1, other + 1);
        }
        (rule, at) = (next(rules, one), next(text, other));
    }
    assert!(at == text.len(), "it has words that English does not declare, or has them twice");
}

/// Returns the position after a group that begins at `at`.
const fn group_at(text: &[u8], mut at: usize, group: Shape) -> usize {
    let mut word = 0;
    while word < group.len() {
        let (name, cases, texts) = group[word];
        let mut line = 0;
        while line < cases.len() * texts {
            let mut end = behind(text, at, name);
            let case = cases[line / texts];
            if !case.is_empty() {
                end = behind(text, behind(text, behind(text, end, "("), case), ")");
            }
            if behind(text, end, " = ") == NOWHERE {
                panic!("{}", name);
            }
            at = next(text, end);
            line += 1;
        }
        word += 1;
    }
    at
}

/// Returns the position of the next line after `at` that has a word, or of the first one if `at` is 0.
const fn next(text: &[u8], mut at: usize) -> usize {
    let mut begins = at == 0;
    while at < text.len() && !(begins && text[at] != b'#' && text[at] != b'\n') {
        begins = text[at] == b'\n';
        at += 1;
    }
    at
}

/// Returns the position after `part` if the text has it at `at`, and `NOWHERE` if not.
const fn behind(text: &[u8], at: usize, part: &str) -> usize {
    let part = part.as_bytes();
    if at == NOWHERE || text.len() - at < part.len() {
        return NOWHERE;
    }
    let (found, _) = text.split_at(at).1.split_at(part.len());
    if same(found, part) { at + part.len() } else { NOWHERE }
}

const NOWHERE: usize = usize::MAX;

/// Declares which groups of words a language has, and in which order.
#[macro_export]
macro_rules! groups {
    ($(#[$doc:meta])* $vis:vis struct $Groups:ident { $( $(#[$about:meta])* $name:ident : $Words:ty, )* }) => {
        $(#[$doc])*
        $vis struct $Groups { $( $(#[$about])* pub $name: $Words, )* }

        impl $Groups {
            pub const EN: $Groups = $Groups { $( $name: <$Words>::EN, )* };
            pub const SHAPES: &[$crate::text::words::Shape] = &[$( <$Words>::SHAPE ),*];
            pub const LINES: &[&str] = &[$( <$Words>::LINES ),*];
            /// The names of the groups.
            pub const NAMES: &[&str] = &[$( stringify!($name) ),*];

            /// The Chinese of all groups, then of the rules. The page itself never uses this, but loads the same text.
            pub const ZH: &str = concat!(
                $( include_str!(concat!("../zh/", stringify!($name), ".txt")), )*
                include_str!("../zh/rules.txt")
            );

            /// Returns the texts of each group.
            pub fn all(&self) -> Vec<Vec<&'static str>> {
                vec![$( self.$name.all() ),*]
            }

            /// Returns the words of a loaded text. The English one has only the groups that the page lacks at first.
            pub fn translated(&self, from: &mut $crate::text::other::Lines, is_english: bool) -> $Groups {
                $Groups { $( $name: match is_english && <$Words>::LINES.is_empty() {
                    true => self.$name.clone(),
                    false => self.$name.translated(from),
                }, )* }
            }
        }
    };
}
