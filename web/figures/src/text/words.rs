//! The `words!` macro, with which English declares the words of a group.
//!
//! To declare a group, create a file `text/en/<group>.rs` with
//!
//! ```
//! # use figures::words;
//! # #[derive(Clone, Copy)] pub enum Tab { Raft, Why }
//! words! {
//!     /// What the words are for.
//!     pub struct DemoWords {
//!         play: "Play";                                       // words.demo.play: &'static str
//!         moment(n: u32, at: &str): "moment {n}, {at}";       // words.demo.moment(7, "1 ms"): String
//!         members(n: usize): { 1 => "{n} member", _ => "{n} members" };   // by the first argument
//!         opened(Tab; by: u32): { Raft => "{by} opened Raft", Why => "{by} asks why" };
//!         tab(Tab): { Raft => "Raft", Why => "Why" };         // words.demo.tab(tab): &'static str
//!         step(Tab): { Raft => ("It asks", "a member."), Why => ("It waits", "for an answer.") };
//!         left(by: u32): ["left", "{by} has left."];          // words.demo.left(7): [String; 2]
//!         try_these: ["put a 1", "get a"];                    // &'static [&'static str]
//!         keys: [("Space", "play"), ("Esc", "close")];        // &'static [(&'static str, &'static str)]
//!     }
//! }
//! assert_eq!(DemoWords::EN.members(1), "1 member");
//! ```
//!
//! - The compiler rejects unknown gaps, unused gaps and wrong types. Words for an enum are a `match` over it, so none can be
//!   missing, and none can take the place of another.
//! - To put a time into a gap, use [`Span`](super::Span). A gap may hold a name or a phrase that is complete by itself, such
//!   as a role, but never half a sentence.
//! - Add `DemoWords` to the list of groups in `text/en/mod.rs`, and write its [translation](super::translation).
//!
//! These don't compile because a gap doesn't exist, or isn't used:
//!
//! ```compile_fail
//! figures::words! { pub struct TimeWords { moment(n: u32): "moment {number}"; } }
//! ```
//! ```compile_fail
//! figures::words! { pub struct TimeWords { moment(n: u32): "moment"; } }
//! ```
//!
//! This doesn't compile because the gap has a format:
//!
//! ```compile_fail
//! figures::words! { pub struct TimeWords { moment(n: u32): "moment {n:08x}"; } }
//! ```

use std::fmt::{Display, Write};

/// Fills the gaps of a text. Braces without a known gap stay as they are.
pub fn fill(text: &str, gaps: &[&str], values: &[&dyn Display]) -> String {
    let (mut out, mut rest) = (String::with_capacity(text.len() + 16), text);
    while let Some((before, after)) = rest.split_once('{') {
        out.push_str(before);
        let gap = after.split_once('}').and_then(|(name, after)| {
            let value = values[gaps.iter().position(|gap| *gap == name)?];
            write!(out, "{value}").ok().map(|()| after)
        });
        rest = gap.unwrap_or_else(|| {
            out.push('{');
            after
        });
    }
    out.push_str(rest);
    out
}

/// Does the same for each text of a list.
pub fn fill_each<const N: usize>(
    texts: &[&str],
    gaps: &[&str],
    values: &[&dyn Display],
) -> [String; N] {
    std::array::from_fn(|at| fill(texts[at], gaps, values))
}

/// Returns true if each gap is only a name. [`fill`] knows no formats such as `{crc:08x}`, so
/// callers format numbers themselves.
pub const fn has_plain_gaps(text: &str) -> bool {
    let text = text.as_bytes();
    let (mut at, mut within) = (0, false);
    while at < text.len() {
        match text[at] {
            b'{' => within = true,
            b'}' => within = false,
            b':' if within => return false,
            _ => {}
        }
        at += 1;
    }
    true
}

/// A word of a group, for translating it.
pub struct Word<'a> {
    pub name: &'static str,
    /// The patterns by which a text is chosen, if there are any.
    pub cases: Vec<&'static str>,
    pub texts: &'a mut dyn Texts,
}

/// Joins a group's texts with its keys. Each word has a line there, with a tab before each case.
/// As code, the keys would be a much larger download.
pub fn with_keys<'a>(keys: &'static str, texts: Vec<&'a mut dyn Texts>) -> Vec<Word<'a>> {
    let words = keys.lines().zip(texts).map(|(line, texts)| {
        let mut parts = line.split('\t');
        Word { name: parts.next().unwrap_or_default(), cases: parts.collect(), texts }
    });
    words.collect()
}

impl Word<'_> {
    /// Returns each text after its key, such as `play` or `members(1)`.
    pub fn keyed(&self) -> Vec<(String, &'static str)> {
        let texts = self.texts.all();
        // every case has the same number of texts
        let key = |at: usize| match self.cases.get(at * self.cases.len() / texts.len()) {
            Some(case) => format!("{}({case})", self.name),
            None => self.name.to_string(),
        };
        texts.iter().enumerate().map(|(at, text)| (key(at), *text)).collect()
    }
}

/// The texts of one word: a single one, a list, or a list of pairs.
pub trait Texts {
    fn all(&self) -> Vec<&'static str>;
    /// Replaces the texts with as many others.
    fn set(&mut self, texts: Vec<&'static str>);
}

impl Texts for &'static str {
    fn all(&self) -> Vec<&'static str> {
        vec![self]
    }

    fn set(&mut self, texts: Vec<&'static str>) {
        *self = texts[0];
    }
}

impl Texts for &'static [&'static str] {
    fn all(&self) -> Vec<&'static str> {
        self.to_vec()
    }

    fn set(&mut self, texts: Vec<&'static str>) {
        *self = texts.leak();
    }
}

impl Texts for &'static [(&'static str, &'static str)] {
    fn all(&self) -> Vec<&'static str> {
        self.iter().flat_map(|&(one, other)| [one, other]).collect()
    }

    fn set(&mut self, texts: Vec<&'static str>) {
        *self = Vec::leak(texts.as_chunks().0.iter().map(|&[one, other]| (one, other)).collect());
    }
}

/// Returns the position of a case.
pub const fn place(cases: &[&str], case: &str) -> usize {
    let mut at = 0;
    while !same(cases[at].as_bytes(), case.as_bytes()) {
        at += 1;
    }
    at
}

/// Compares bytes like `==`, but at compile time.
const fn same(one: &[u8], other: &[u8]) -> bool {
    if one.len() != other.len() {
        return false;
    }
    let mut at = 0;
    while at < one.len() {
        if one[at] != other[at] {
            return false;
        }
        at += 1;
    }
    true
}

/// Declares a group of words by its English texts. The top of `words.rs` explains how.
#[macro_export]
macro_rules! words {
    ($(#[$doc:meta])* $vis:vis struct $Words:ident {
        $( $(#[$about:meta])* $name:ident $(($($gap:tt)*))? : $wording:tt ; )*
    }) => {
        $(#[$doc])*
        $vis struct $Words {
            $( $(#[$about])* pub $name: $crate::words!(@type $(($($gap)*))? $wording), )*
        }

        impl $Words {
            pub const EN: $Words = $Words { $( $name: $crate::words!(@value $wording), )* };

            /// Returns all words of the group.
            pub fn declared(&mut self) -> Vec<$crate::text::words::Word<'_>> {
                const KEYS: &str = concat!($( stringify!($name), $crate::words!(@cases $wording), "\n", )*);
                $crate::text::words::with_keys(KEYS, vec![$( &mut self.$name ),*])
            }

            $( $crate::words!(@method [$(#[$about])*] $name $(($($gap)*))? $wording); )*
        }
    };

    // the types of the fields: texts, with their gaps
    (@type $(($($gap:tt)*))? $text:literal) => { &'static str };
    (@type $(($($gap:tt)*))? [$($text:literal),* $(,)?]) => { &'static [&'static str] };
    (@type [$($pair:tt),* $(,)?]) => { &'static [(&'static str, &'static str)] };
    (@type ($($gap:tt)*) { $($case:pat => $text:literal),* $(,)? }) => { &'static [&'static str] };
    (@type ($($gap:tt)*) { $($case:pat => $pair:tt),* $(,)? }) => {
        &'static [(&'static str, &'static str)]
    };

    // the English texts
    (@value $text:literal) => { $text };
    (@value [$($wording:tt),* $(,)?]) => { &[$($wording),*] };
    (@value { $($case:pat => $wording:tt),* $(,)? }) => { &[$($wording),*] };

    (@cases { $($case:pat => $wording:tt),* $(,)? }) => { concat!($("\t", stringify!($case)),*) };
    (@cases $wording:tt) => { "" };

    // a method for each word that takes arguments
    (@method [$($about:tt)*] $name:ident ($Of:ident) { $($Variant:ident => $text:literal),* $(,)? }) => {
        $($about)*
        pub fn $name(&self, it: $Of) -> &'static str {
            const CASES: &[&str] = &[$(stringify!($Variant)),*];
            self.$name[match it { $($Of::$Variant => const { $crate::text::words::place(CASES, stringify!($Variant)) }),* }]
        }
    };
    (@method [$($about:tt)*] $name:ident ($Of:ident) { $($Variant:ident => $pair:tt),* $(,)? }) => {
        $($about)*
        pub fn $name(&self, it: $Of) -> (&'static str, &'static str) {
            const CASES: &[&str] = &[$(stringify!($Variant)),*];
            self.$name[match it { $($Of::$Variant => const { $crate::text::words::place(CASES, stringify!($Variant)) }),* }]
        }
    };
    (@method [$($about:tt)*] $name:ident ($Of:ident; $($gap:ident : $type:ty),+) {
        $($Variant:ident => $text:literal),* $(,)?
    }) => {
        $($about)*
        pub fn $name(&self, it: $Of, $($gap: $type),+) -> String {
            $crate::words!(@checked ($($gap: $type),+) $($text)*);
            const CASES: &[&str] = &[$(stringify!($Variant)),*];
            let at = match it { $($Of::$Variant => const { $crate::text::words::place(CASES, stringify!($Variant)) }),* };
            $crate::text::words::fill(self.$name[at], &[$(stringify!($gap)),+], &[$(&$gap),+])
        }
    };
    (@method [$($about:tt)*] $name:ident ($first:ident : $of:ty $(, $gap:ident : $type:ty)* $(,)?) {
        $($case:pat => $text:literal),* $(,)?
    }) => {
        $($about)*
        pub fn $name(&self, $first: $of $(, $gap: $type)*) -> String {
            $crate::words!(@checked ($first: $of $(, $gap: $type)*) $($text)*);
            const CASES: &[&str] = &[$(stringify!($case)),*];
            let at = match $first { $($case => const { $crate::text::words::place(CASES, stringify!($case)) }),* };
            $crate::text::words::fill(self.$name[at], &[stringify!($first) $(, stringify!($gap))*], &[&$first $(, &$gap)*])
        }
    };
    (@method [$($about:tt)*] $name:ident ($($gap:ident : $type:ty),+ $(,)?) $text:literal) => {
        $($about)*
        pub fn $name(&self, $($gap: $type),+) -> String {
            $crate::words!(@exact ($($gap: $type),+) $text);
            $crate::text::words::fill(self.$name, &[$(stringify!($gap)),+], &[$(&$gap),+])
        }
    };
    (@method [$($about:tt)*] $name:ident ($($gap:ident : $type:ty),*) [$($text:literal),* $(,)?]) => {
        $($about)*
        pub fn $name(&self, $($gap: $type),*) -> [String; [$($text),*].len()] {
            $crate::words!(@checked ($($gap: $type),*) $($text)*);
            $crate::text::words::fill_each(self.$name, &[$(stringify!($gap)),*], &[$(&$gap),*])
        }
    };
    (@method [$($about:tt)*] $name:ident $wording:tt) => {};

    // never called, but the compiler checks here that every gap exists and is used
    (@exact ($($gap:ident : $type:ty),+) $text:literal) => {
        #[allow(dead_code)]
        fn gaps($($gap: $type),+) {
            const { assert!($crate::text::words::has_plain_gaps($text)) };
            let _ = format_args!($text, $($gap = $gap),+);
        }
    };
    (@checked ($($gap:ident : $type:ty),*) $($text:literal)*) => {
        #[allow(dead_code)]
        #[deny(unused_variables)]
        fn gaps($($gap: $type),*) {
            $(
                const { assert!($crate::text::words::has_plain_gaps($text)) };
                let _ = format_args!($text);
            )*
        }
    };
}

#[cfg(test)]
mod tests {
    use super::fill;
    use crate::text::{
        Span,
        translation::{entries, translate},
    };
    use engine::base::Time;

    #[derive(Clone, Copy)]
    enum Role {
        Leader,
        Follower,
    }

    words! {
        /// One word of each form.
        struct DemoWords {
            play: "Play";
            /// A moment and its time.
            moment(n: u32, at: Span): "moment {n}, {at}";
            members(n: usize): { 1 => "{n} member", _ => "{n} members" };
            role(Role): { Leader => "leader", Follower => "follower" };
            of(Role; term: u64): { Leader => "leads in term {term}", Follower => "follows in {term}" };
            step(Role): { Leader => ("It asks", "everybody."), Follower => ("It waits", "for it.") };
            examples: ["put a 1", "get a"];
            keys: [("Space", "play or pause")];
        }
    }

    fn all(words: &DemoWords) -> Vec<String> {
        let mut all = vec![
            words.play.to_string(),
            words.moment(7, Span(Time::from_ms(12))),
            words.members(1),
            words.members(5),
            words.role(Role::Leader).to_string(),
            words.role(Role::Follower).to_string(),
            words.of(Role::Follower, 3),
            words.step(Role::Leader).0.to_string(),
            words.step(Role::Follower).1.to_string(),
        ];
        all.extend(words.examples.iter().map(|text| text.to_string()));
        all.extend(words.keys.iter().flat_map(|(key, text)| [key.to_string(), text.to_string()]));
        all
    }

    #[test]
    fn one_declaration_gives_every_form_of_word() {
        let texts = [
            "Play",
            "moment 7, 12.0 ms",
            "1 member",
            "5 members",
            "leader",
            "follower",
            "follows in 3",
            "It asks",
            "for it.",
            "put a 1",
            "get a",
            "Space",
            "play or pause",
        ];
        assert_eq!(all(&DemoWords::EN), texts);
    }

    const DE: &str = "\
# demo
play = Los
moment = {at}: Augenblick {n}
members(1) = {n} Mitglied
members(_) = {n} Mitglieder
role(Leader) = führt
role(Follower) = folgt
of(Leader) = führt in {term}
of(Follower) = folgt in {term}
step(Leader) = Er fragt
step(Leader) = alle.
step(Follower) = Er wartet
step(Follower) = darauf.
examples = put a 1
examples = get a
keys = Leertaste
keys = los oder halt
";

    #[test]
    fn another_language_is_a_text() {
        let texts = [
            "Los",
            "12.0 ms: Augenblick 7",
            "1 Mitglied",
            "5 Mitglieder",
            "führt",
            "folgt",
            "folgt in 3",
            "Er fragt",
            "darauf.",
            "put a 1",
            "get a",
            "Leertaste",
            "los oder halt",
        ];
        let mut words = DemoWords::EN;
        translate(words.declared(), entries(DE));
        assert_eq!(all(&words), texts);
    }

    #[test]
    fn a_translation_is_found_by_its_key_and_a_missing_one_stays_english() {
        let mut words = DemoWords::EN;
        translate(words.declared(), entries("role(Follower) = folgt\nnew = neu\nplay = Los"));
        assert_eq!(words.play, "Los");
        assert_eq!(words.role, ["leader", "folgt"]);
    }

    #[test]
    fn braces_without_a_gap_stay() {
        assert_eq!(fill("{a} {b} {", &["a"], &[&1]), "1 {b} {");
    }
}
