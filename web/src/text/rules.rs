//! The rules behind the engine's decisions, in one language. Each rule has a name, a title and a sentence.
//!
//! ```text
//! # election
//! ElectionTimeout = No leader for too long
//! ElectionTimeout = The member has heard nothing for longer than …
//! ```

use super::words::later;

/// A rule, in one language.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct RuleText {
    /// What was decided, in a few words.
    pub title: &'static str,
    /// The rule that decided, in a sentence or two.
    pub rule: &'static str,
}

/// Every rule of a language.
pub struct Rules(&'static [(&'static str, RuleText)]);

const ENGLISH: &str = later(include_str!("en/rules.txt"));

impl Rules {
    pub const EN: Rules = Rules(&read::<{ count(ENGLISH) }>(ENGLISH));

    /// Reads the rules of a language that was loaded.
    pub(super) fn parse(text: &'static str) -> Rules {
        let lines: Vec<_> = text.lines().filter_map(|line| line.split_once(" = ")).collect();
        let pairs = lines.chunks_exact(2);
        let rules = pairs.map(|pair| (pair[0].0, RuleText { title: pair[0].1, rule: pair[1].1 }));
        Rules(Vec::leak(rules.collect()))
    }

    /// Returns the words of a rule, or empty ones if no rule has this name.
    pub fn named(&self, name: &str) -> RuleText {
        let found = self.0.iter().find(|(of, _)| *of == name);
        found.map_or(RuleText { title: "", rule: "" }, |(_, text)| *text)
    }

    /// Writes all rules as text.
    pub(super) fn written(&self) -> String {
        let one = |(name, RuleText { title, rule }): &(&str, RuleText)| {
            format!("{name} = {title}\n{name} = {rule}\n")
        };
        self.0.iter().map(one).collect()
    }
}

/// Returns the next line that has a word: its name, its text, and everything after the line.
const fn line(text: &'static str) -> Option<(&'static str, &'static str, &'static str)> {
    let bytes = text.as_bytes();
    let (mut at, mut begin, mut sign) = (0, 0, 0);
    while at < bytes.len() {
        if bytes[at] == b'\n' {
            if sign > begin {
                let (before, rest) = text.split_at(at);
                let (name, sentence) = before.split_at(begin).1.split_at(sign - begin);
                return Some((name, sentence.split_at(3).1, rest.split_at(1).1));
            }
            (begin, sign) = (at + 1, 0);
        } else if sign == 0 && bytes[at] == b'=' && at > begin + 1 {
            sign = at - 1;
        }
        at += 1;
    }
    None
}

const fn count(mut text: &'static str) -> usize {
    let mut lines = 0;
    while let Some((_, _, rest)) = line(text) {
        (lines, text) = (lines + 1, rest);
    }
    lines / 2
}

const fn read<const N: usize>(mut text: &'static str) -> [(&'static str, RuleText); N] {
    let mut all = [("", RuleText { title: "", rule: "" }); N];
    let mut at = 0;
    while at < N {
        if let Some((name, title, rest)) = line(text)
            && let Some((_, rule, rest)) = line(rest)
        {
            all[at] = (name, RuleText { title, rule });
            text = rest;
        }
        at += 1;
    }
    all
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn both_readers_find_the_same() {
        let loaded = Rules::parse(ENGLISH);
        assert!(loaded.0.len() > 250);
        assert_eq!(loaded.0, Rules::EN.0);
        assert_eq!(loaded.named("no such rule").title, "");
    }
}
