//! The `words!` macro, with which English declares the words of a group.
//!
//! To declare a group, create a file `text/en/<group>.rs` with
//!
//! ```
//! # use web::words;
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
//! - `words! { later: pub struct …` declares words that no visitor sees at first, such as those of the panels. The released
//!   page loads them when they're needed, as it loads another language.
//! - Add `DemoWords` to the list of groups in `text/en/mod.rs`. Another language is a text with the same words in the same
//!   order ([`super::other`]). It's loaded when a visitor chooses it.
//!
//! These don't compile because a gap doesn't exist, or isn't used:
//!
//! ```compile_fail
//! web::words! { pub struct TimeWords { moment(n: u32): "moment {number}"; } }
//! ```
//! ```compile_fail
//! web::words! { pub struct TimeWords { moment(n: u32): "moment"; } }
//! ```
//!
//! This doesn't compile because the gap has a format:
//!
//! ```compile_fail
//! web::words! { pub struct TimeWords { moment(n: u32): "moment {n:08x}"; } }
//! ```

use super::other::Lines;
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

/// The shape of a group: for each word in order, its name, its cases (one without a name if there
/// are none), and how many texts each case has.
pub type Shape = &'static [(&'static str, &'static [&'static str], usize)];

/// The texts of one word.
pub trait Texts {
    /// Adds the texts to a list.
    fn add(&self, all: &mut Vec<&'static str>);
    /// Replaces the texts with as many from another language.
    fn take(&mut self, from: &mut Lines);
}

impl Texts for &'static str {
    fn add(&self, all: &mut Vec<&'static str>) {
        all.push(self);
    }

    #[inline(never)]
    fn take(&mut self, from: &mut Lines) {
        *self = from.text();
    }
}

impl Texts for &'static [&'static str] {
    fn add(&self, all: &mut Vec<&'static str>) {
        all.extend(*self);
    }

    fn take(&mut self, from: &mut Lines) {
        *self = Box::leak(self.iter().map(|_| from.text()).collect());
    }
}

impl Texts for &'static [(&'static str, &'static str)] {
    fn add(&self, all: &mut Vec<&'static str>) {
        all.extend(self.iter().flat_map(|(one, other)| [one, other]));
    }

    fn take(&mut self, from: &mut Lines) {
        *self = Box::leak(self.iter().map(|_| (from.text(), from.text())).collect());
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
pub(super) const fn same(one: &[u8], other: &[u8]) -> bool {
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

/// Marks a text that the page has from the start.
pub const fn now(text: &'static str) -> &'static str {
    text
}

/// Marks a text that the released page loads when it's needed. Until then, the program has an empty
/// text in its place.
pub const fn later(text: &'static str) -> &'static str {
    if cfg!(all(target_arch = "wasm32", not(debug_assertions))) { "" } else { text }
}

/// Declares a group of words by its English texts. The top of `words.rs` explains how.
#[macro_export]
macro_rules! words {
    (later: $($group:tt)*) => { $crate::words!(@group later $($group)*); };
    ($(#[$doc:meta])* $vis:vis struct $($group:tt)*) => {
        $crate::words!(@group now $(#[$doc])* $vis struct $($group)*);
    };
    (@group $when:ident $(#[$doc:meta])* $vis:vis struct $Words:ident {
        $( $(#[$about:meta])* $name:ident $(($($gap:tt)*))? : $wording:tt ; )*
    }) => {
        $(#[$doc])*
        #[derive(Clone)]
        $vis struct $Words {
            $( $(#[$about])* pub $name: $crate::words!(@type $(($($gap)*))? $wording), )*
        }

        impl $Words {
            pub const EN: $Words = $Words { $( $name: $crate::words!(@value $when $wording), )* };

            /// The words, cases and texts that another language must have.
            pub const SHAPE: $crate::text::words::Shape =
                &[$( (stringify!($name), $crate::words!(@cases $wording), $crate::words!(@texts $wording)) ),*];

            /// The English texts as the page loads them, one on each line. It loads none that it has from the start.
            pub const LINES: &str = match stringify!($when).as_bytes() {
                b"later" => concat!($( $crate::words!(@lines $wording) ),*),
                _ => "",
            };

            /// Returns the same words in another language.
            pub fn translated(&self, from: &mut $crate::text::other::Lines) -> $Words {
                let mut words = self.clone();
                $( $crate::text::words::Texts::take(&mut words.$name, from); )*
                words
            }

            /// Returns all texts, in the order of the shape.
            pub fn all(&self) -> Vec<&'static str> {
                let mut all = Vec::new();
                $( $crate::text::words::Texts::add(&self.$name, &mut all); )*
                all
            }

            $( $crate::words!(@method [$(#[$about])*] $name $(($($gap)*))? $wording); )*
        }
    };

    // the types of the fields: texts, with their gaps
    (@type $(($($gap:tt)*))? $text:literal) => { &'static str };
    (@type [$($text:literal),* $(,)?]) => { &'static [&'static str] };
    (@type [$($pair:tt),* $(,)?]) => { &'static [(&'static str, &'static str)] };
    (@type ($($gap:tt)*) { $($case:pat => $text:literal),* $(,)? }) => { &'static [&'static str] };
    (@type ($($gap:tt)*) { $($case:pat => $pair:tt),* $(,)? }) => {
        &'static [(&'static str, &'static str)]
    };

    // the English texts
    (@value $when:ident $text:literal) => { $crate::text::words::$when($text) };
    (@value $when:ident [$($text:literal),* $(,)?]) => { &[$($crate::text::words::$when($text)),*] };
    (@value $when:ident [$(($a:literal, $b:literal)),* $(,)?]) => {
        &[$(($crate::text::words::$when($a), $crate::text::words::$when($b))),*]
    };
    (@value $when:ident { $($case:pat => $text:literal),* $(,)? }) => { &[$($crate::text::words::$when($text)),*] };
    (@value $when:ident { $($case:pat => ($a:literal, $b:literal)),* $(,)? }) => {
        &[$(($crate::text::words::$when($a), $crate::text::words::$when($b))),*]
    };

    (@lines $text:literal) => { concat!(" = ", $text, "\n") };
    (@lines ($a:literal, $b:literal)) => { $crate::words!(@lines [$a, $b]) };
    (@lines [$($wording:tt),* $(,)?]) => { concat!($($crate::words!(@lines $wording)),*) };
    (@lines { $($case:pat => $wording:tt),* $(,)? }) => { $crate::words!(@lines [$($wording),*]) };

    // the cases of a word, and how many texts each has
    (@cases $text:literal) => { &[""] };
    (@cases [$($wording:tt),* $(,)?]) => { &[$($crate::words!(@none $wording)),*] };
    (@cases { $($case:pat => $wording:tt),* $(,)? }) => { &[$(stringify!($case)),*] };
    (@none $wording:tt) => { "" };
    (@texts [($a:literal, $b:literal) $($rest:tt)*]) => { 2 };
    (@texts { $case:pat => ($a:literal, $b:literal) $($rest:tt)* }) => { 2 };
    (@texts $wording:tt) => { 1 };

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
    (@method [$($about:tt)*] $name:ident $wording:tt) => {};

    // never called, but the compiler checks here that every gap exists and is used
    (@exact ($($gap:ident : $type:ty),+) $text:literal) => {
        #[allow(dead_code)]
        fn gaps($($gap: $type),+) {
            const { assert!($crate::text::words::has_plain_gaps($text)) };
            let _ = format_args!($text, $($gap = $gap),+);
        }
    };
    (@checked ($($gap:ident : $type:ty),+) $($text:literal)*) => {
        #[allow(dead_code)]
        #[deny(unused_variables)]
        fn gaps($($gap: $type),+) {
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
    use crate::text::{Span, other::Lines};
    use engine::base::Time;

    #[derive(Clone, Copy)]
    enum Role {
        Leader,
        Follower,
    }

    words! {
        later:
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
        assert_eq!(all(&DemoWords::EN.translated(&mut Lines::parse(DemoWords::LINES))), texts);
        assert_eq!(DemoWords::EN.all().len(), DE.lines().count() - 1);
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
        const _: () = crate::text::other::complete(DE, &[DemoWords::SHAPE], "");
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
        let mut lines = Lines::parse(DE);
        assert_eq!(all(&DemoWords::EN.translated(&mut lines)), texts);
        assert!(!lines.lacks);
        let mut torn = Lines::parse(&DE[..DE.len() / 2]);
        let _ = DemoWords::EN.translated(&mut torn);
        assert!(torn.lacks);
    }

    #[test]
    fn braces_without_a_gap_stay() {
        assert_eq!(fill("{a} {b} {", &["a"], &[&1]), "1 {b} {");
    }
}
