//! Hints for newcomers about lines and answers that may surprise them. A real etcdctl prints nothing about these, so
//! the page shows the hints next to the output.

use super::syntax::token::pieces;
use crate::{
    base::{Release, quote::lossy},
    etcd::{
        etcdctl::{Words, commands::find},
        server::Response,
    },
    sim::Action,
};

/// An explanation to show next to the output.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Hint {
    /// `put name Anna Lee`: etcdctl ignores these words.
    Ignored(String),
    /// `put name “Anna”`: for a shell, these quotes are ordinary characters.
    CurlyQuotes,
    /// `get` prints nothing if it finds no key.
    NoKey,
    /// `alarm list` prints nothing if there are no alarms.
    NoAlarm,
    /// `request c2 load …`: the terminal doesn't wait for the result, but `jobs` shows it.
    SeeJobs,
}

/// Returns a hint if the line runs but may do something unexpected.
pub fn of_line(line: &str) -> Option<Hint> {
    let tokens = pieces(line).into_iter().next()?.ok()?.tokens;
    let words = tokens.into_iter().filter(|token| !token.is_input).map(|token| token.bytes);
    let is_before =
        |word: &Vec<u8>| word == b"etcdctl" || word.ends_with(b":") || word.contains(&b'=');
    let words: Vec<Vec<u8>> = words.skip_while(is_before).collect();
    let (spec, named_at) = find(Release::PREFERRED, &words);
    if !["put", "get"].contains(&spec.name) {
        return None;
    }
    let read = Words::parse(&words, &spec.all_flags(Release::PREFERRED)).ok()?.words;
    let mut given =
        read.iter().filter(|(at, _)| !named_at.contains(at)).map(|(_, word)| lossy(word));
    let curly = |word: &String| word.starts_with(['“', '”', '„', '‘', '’']);
    let (taken, ignored): (Vec<String>, Vec<String>) =
        (given.by_ref().take(2).collect(), given.collect());
    match (taken.iter().any(curly), ignored.as_slice()) {
        (true, _) => Some(Hint::CurlyQuotes),
        (false, []) => None,
        (false, ignored) => Some(Hint::Ignored(ignored.join(" "))),
    }
}

/// Returns the reason why a successful request printed nothing.
pub fn of_silence(response: &Response) -> Option<Hint> {
    let no_key = matches!(response, Response::Range(_)).then_some(Hint::NoKey);
    no_key.or(matches!(response, Response::Alarm(_)).then_some(Hint::NoAlarm))
}

/// Returns a hint if the terminal doesn't wait for the result of an action.
pub fn of_action(action: &Action) -> Option<Hint> {
    matches!(action, Action::Load { .. }).then_some(Hint::SeeJobs)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn words_that_etcdctl_passes_over_are_named() {
        let ignored = |words: &str| Some(Hint::Ignored(words.into()));
        for (line, hint) in [
            ("put name Anna Lee", ignored("Lee")),
            ("c2: put name Anna Lee Smith --prev-kv", ignored("Lee Smith")),
            ("ETCDCTL_API=3 etcdctl get a b c", ignored("c")),
            ("put name “Anna Lee”", Some(Hint::CurlyQuotes)),
            ("put name ‘Anna’", Some(Hint::CurlyQuotes)),
            ("put name \"Anna Lee\"", None),
            ("put name Anna --lease 7b", None),
            ("put name Anna; put b 1 2", None),
            ("del a b", None),
            ("crash n1", None),
            ("", None),
        ] {
            assert_eq!(of_line(line), hint, "{line}");
        }
    }
}
