//! `cargo xtask lesson check FILE…`: reads lessons, plays them, and says what is wrong or not true.

use engine::{
    base::pasted,
    etcd::etcdctl::parse::value::node,
    lab::lesson::{Lesson, Piece, notes::Notes, play, read},
};
use std::{fs, process::ExitCode};

fn main() -> ExitCode {
    let mut well = true;
    for path in std::env::args().skip(1) {
        let found = match fs::read(&path).map(|bytes| pasted::decode_whole(&bytes)) {
            Err(error) => vec![error.to_string()],
            Ok(Err(why)) => vec![why.to_string()],
            Ok(Ok(text)) => match read::read_with_notes(&path, &text) {
                Err(mistake) => vec![mistake.to_string()],
                Ok((lesson, notes)) => {
                    let untrue = play::review_with_notes(&lesson, &notes)
                        .into_iter()
                        .map(|text| text.to_string());
                    untrue.chain(unknown(&lesson, &notes)).collect()
                }
            },
        };
        well &= found.is_empty();
        println!("{path}: {}", if found.is_empty() { "all true" } else { "" });
        found.iter().for_each(|found| println!("  {found}"));
    }
    if well { ExitCode::SUCCESS } else { ExitCode::FAILURE }
}

/// Terms that are neither on the stage nor in the glossary.
fn unknown(lesson: &Lesson, notes: &Notes) -> Vec<String> {
    let known = read::read("glossary", include_str!("../../static/lessons/en/glossary.md"));
    let known = known.map_or(Vec::new(), |glossary| glossary.steps);
    let is_known = |name: &str| {
        name.starts_with("Msg")
            || node(name).is_ok()
            || known.iter().any(|step| step.term.as_deref() == Some(name))
    };
    let paragraphs =
        (0..lesson.steps.len()).flat_map(|step| notes.paragraphs(step)).chain(&notes.intro);
    let in_notes = paragraphs.flatten().filter_map(|piece| match piece {
        Piece::Term { of, .. } => Some(of.as_str()),
        Piece::Plain(_) | Piece::Strong(_) | Piece::Code(_) => None,
    });
    let terms = lesson.terms().into_iter().chain(in_notes).filter(|name| !is_known(name));
    terms
        .map(|name| format!("{{{name}}} is neither a member, a message nor in the glossary"))
        .collect()
}
