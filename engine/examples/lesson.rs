//! `cargo xtask lesson check FILE…`: reads lessons, plays them, and says what is wrong or not true.

use engine::{
    base::pasted,
    etcd::etcdctl::parse::value::node,
    lab::lesson::{Lesson, play, read},
};
use std::{fs, process::ExitCode};

fn main() -> ExitCode {
    let mut well = true;
    for path in std::env::args().skip(1) {
        let found = match fs::read(&path).map(|bytes| pasted::decode_whole(&bytes)) {
            Err(error) => vec![error.to_string()],
            Ok(Err(why)) => vec![why.to_string()],
            Ok(Ok(text)) => match read::read(&path, &text) {
                Err(mistake) => vec![mistake.to_string()],
                Ok(lesson) => {
                    let untrue = play::review(&lesson).into_iter().map(|text| text.to_string());
                    untrue.chain(unknown(&lesson)).collect()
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
fn unknown(lesson: &Lesson) -> Vec<String> {
    let known = read::read("glossary", include_str!("../../static/lessons/en/glossary.md"));
    let known = known.map_or(Vec::new(), |glossary| glossary.steps);
    let is_known = |name: &str| {
        name.starts_with("Msg")
            || node(name).is_ok()
            || known.iter().any(|step| step.term.as_deref() == Some(name))
    };
    let terms = lesson.terms().into_iter().filter(|name| !is_known(name));
    terms
        .map(|name| format!("{{{name}}} is neither a member, a message nor in the glossary"))
        .collect()
}
