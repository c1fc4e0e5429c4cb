//! The tests of the shell, with a host that only records the lines it gets.

mod bash;
mod commands;
mod limits;

use shell::Shells;
use shell::messages::{Answer, Event, Lab, Request, Step, Wire};

/// Everything that a text did.
#[derive(Default, Debug)]
struct Ran {
    stdout: String,
    lines: Vec<String>,
    notes: Vec<String>,
    refusals: Vec<String>,
    code: u8,
}

/// Runs a text beside three running members. Every command of the lab prints `OK`.
fn run(text: &str) -> Ran {
    let words = |text: &str| text.split(' ').map(String::from).collect();
    let (verbs, requests) = (words("partition cut expect export run"), words("put get watch"));
    let lab = Lab { running: vec![true; 3], verbs, requests };
    let (mut shells, mut ran) = (Shells::default(), Ran::default());
    let mut step = Step::Start { terminal: 0, is_new: true, text: text.into() };
    for _ in 0..100_000 {
        let reply = shells.exchange(&Request { job: 0, lab: lab.clone(), step }.to_bytes());
        for event in Vec::read(&mut &reply[..]).expect("the reply is whole") {
            match event {
                Event::Line(_) | Event::Stderr(_) => {}
                Event::Stdout(text) => ran.stdout += &text,
                Event::Note(text) => ran.notes.push(text.to_string()),
                Event::Refused(text) => ran.refusals.push(text.to_string()),
                Event::Run(line, _) => ran.lines.push(line),
                Event::Done(code) => return Ran { code, ..ran },
            }
        }
        step = Step::Resume(Answer { stdout: "OK\n".into(), ..Answer::default() });
    }
    panic!("{text} doesn't end");
}
