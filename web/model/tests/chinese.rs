//! Everything that the engine says is translated into Chinese. One test compares the phrases in the source with the translations.
//! Another runs the lines of `provoke.txt`, to find sentences that were written without `text!`.

use engine::{
    base::{Text, ToText},
    etcd::{etcdctl::Stream, raft::core::Role},
    lab::script::{commands::state_output::role, help, run_line},
    sim::{Scenario, timeline::Timeline},
};
use model::text::Words;
use std::{collections::BTreeSet, fs, path::Path};

#[test]
fn every_phrase_has_a_translation_with_the_same_gaps() {
    let mut phrases = BTreeSet::new();
    for folder in [
        "engine/src",
        "web/src",
        "web/account/src",
        "web/figures/src",
        "web/model/src",
        "web/shell/src",
    ] {
        collect_phrases(&crate::support::root().join(folder), &mut phrases);
    }
    // the phrases that stand in tables
    let usages = help::entries().map(|entry| entry.usage).filter(|usage| usage.contains(" or "));
    let roles = [Role::Follower, Role::PreCandidate, Role::Candidate, Role::Leader].map(role);
    phrases.extend(help::OF_SHELL.iter().map(|e| e.text.to_string()));
    phrases.extend(help::entries().map(|e| e.text).chain(usages).chain(roles).map(String::from));

    let lines = include_str!("../src/text/zh/phrases.txt").lines();
    let entries = lines.clone().zip(lines.skip(1));
    let mut wrong = Vec::new();
    for (phrase, chinese) in entries.filter_map(|(at, next)| Some((at, next.strip_prefix("= ")?))) {
        let values = ["Ⓐ", "Ⓑ", "Ⓒ", "Ⓓ", "Ⓔ", "Ⓕ", "Ⓖ", "Ⓗ", "Ⓘ"];
        let values = &values[..phrase.matches("{}").count()];
        let gaps: Vec<&dyn ToText> = values.iter().map(|value| value as _).collect();
        let filled = Text::phrase(chinese, &gaps);
        if !phrases.remove(phrase) {
            wrong.push(format!("not used, or translated twice: {phrase}"));
        } else if chinese.matches('{').count() != values.len()
            || !values.iter().all(|value| filled.contains(value))
        {
            wrong.push(format!("has other gaps: {phrase}"));
        }
    }
    let has_words = |phrase: &&String| phrase.matches(char::is_alphabetic).count() > 1;
    wrong.extend(phrases.iter().filter(has_words).map(|phrase| format!("missing: {phrase}")));
    assert!(wrong.is_empty(), "correct web/model/src/text/zh/phrases.txt:\n{}", wrong.join("\n"));
}

/// Finds the phrases of all `text!` and `texts!` in a folder, apart from comments and tests.
fn collect_phrases(path: &Path, phrases: &mut BTreeSet<String>) {
    if let Ok(folder) = fs::read_dir(path) {
        return folder.flatten().for_each(|entry| collect_phrases(&entry.path(), phrases));
    }
    let source = fs::read_to_string(path).unwrap_or_default();
    let code = source.split("#[cfg(test)]\nmod tests {").next().unwrap_or_default().lines();
    let code = code.map(str::trim).filter(|line| !line.starts_with("//"));
    let code = code.collect::<Vec<_>>().join("\n").replace("\\\n", "");
    for (opening, most) in [("text!(", 1), ("texts![", usize::MAX)] {
        for mut rest in code.split(opening).skip(1).map(str::chars) {
            phrases.extend(std::iter::from_fn(|| literal(&mut rest)).take(most));
        }
    }
}

/// Reads the next string literal of a list.
fn literal(code: &mut std::str::Chars) -> Option<String> {
    code.find(|c| !c.is_whitespace() && *c != ',').filter(|c| *c == '"')?;
    let mut text = String::new();
    loop {
        match code.next()? {
            '"' => return Some(text),
            '\\' => text.push(code.next()?),
            other => text.push(other),
        }
    }
}

/// This many English words in a row are a sentence, and not names or values.
const A_SENTENCE: usize = 4;

#[test]
fn the_engines_messages_are_printed_in_chinese() {
    let words = Words::chinese();
    let mut timeline = Timeline::new(Scenario::new(3, 7));
    let (mut english, mut said) = (Vec::new(), 0);
    for line in include_str!("provoke.txt").lines() {
        for line in line.split("; ") {
            let output = run_line(&mut timeline, line);
            let own: Text = match &output.printed {
                None => output.to_text(),
                Some(printed) => {
                    let own = printed.parts.iter().filter(|(stream, _)| *stream == Stream::Lab);
                    own.map(|(_, text)| text.clone()).collect()
                }
            };
            for (text, other) in own.lines().zip(words.engine(&own).lines()) {
                said += usize::from(other != text);
                if is_english(other) && !ETCDS.iter().any(|known| other.contains(known)) {
                    english.push(format!("{line}\n  {text}\n  {other}"));
                }
            }
        }
    }
    assert!(said > 300, "only {said} lines were translated");
    assert!(english.is_empty(), "{} lines:\n{}", english.len(), english.join("\n"));
}

/// Parts of etcd's log lines and of the messages with which its members exit.
const ETCDS: [&str; 9] = [
    "cluster version is updated",
    "crc mismatch",
    "is out of range",
    "input/output error",
    "read index requested",
    "asks its quorum about read",
    "a read is linearizable from",
    "became leader at term",
    "rpc not supported for learner",
];

/// Returns true if a text has an English sentence. A comma ends a row of words, because names are listed with commas.
fn is_english(text: &str) -> bool {
    let mut row = 0;
    text.split_whitespace().any(|word| {
        let plain = word.len() > 1 && word.bytes().all(|sign| sign.is_ascii_lowercase());
        row = if plain { row + 1 } else { 0 };
        row >= A_SENTENCE
    })
}
