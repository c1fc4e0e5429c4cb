//! The tests of the shell, with a host that only records the lines it gets.
//!
//! `cargo test --test shell` runs them, and `cargo xtask test bash` those beside a real bash.

mod bash;
mod commands;
mod files;
#[cfg(target_os = "linux")]
mod generated;
mod limits;
mod pasted;

use shell::Shells;
use shell::messages::{Answer, Event, File, Lab, Request, Step, Wire};

/// Everything that a text did.
#[derive(Default, Debug)]
struct Ran {
    stdout: String,
    lines: Vec<String>,
    notes: Vec<String>,
    refusals: Vec<String>,
    code: u8,
    /// How often the shell gave way, and the most work in one go, in slices.
    pauses: usize,
    most_work: usize,
}

/// Runs a text beside three running members. Every command of the lab prints `OK`.
fn run(text: &str) -> Ran {
    run_with(text, Vec::new())
}

/// Does the same in a lab that has these files.
fn run_with(text: &str, files: Vec<File>) -> Ran {
    let words = |text: &str| text.split(' ').map(String::from).collect();
    let (verbs, requests) =
        (words("partition cut expect export run shutdown"), words("put get watch"));
    let mut lab = Lab {
        running: vec![true; 3],
        verbs,
        requests,
        versions: words("3.7.4 3.6.17 3.6.17"),
        names: words("n1 n2 n3"),
        server_flags: vec!["name data-dir".into()],
        files,
        ..Lab::default()
    };
    let (mut shells, mut ran) = (Shells::default(), Ran::default());
    let mut step = Step::Start { terminal: 0, is_new: true, text: text.into() };
    for _ in 0..100_000 {
        let reply = shells.exchange(&Request { job: 0, lab: lab.clone(), step }.to_bytes());
        let events: Vec<Event> = Vec::read(&mut &reply[..]).expect("the reply is whole");
        ran.pauses += usize::from(!matches!(events.last(), Some(Event::Run(..) | Event::Done(_))));
        ran.most_work = ran.most_work.max(shells.last_work());
        for event in events {
            match event {
                Event::Line(_) | Event::Stderr(_) => {}
                Event::Stdout(text) => ran.stdout += &text,
                Event::Note(text) => ran.notes.push(text.to_string()),
                Event::Refused(text) => ran.refusals.push(text.to_string()),
                Event::Run(line, _) => {
                    for (at, is_running) in lab.running.iter_mut().enumerate() {
                        *is_running &= line != format!("shutdown n{}", at + 1);
                    }
                    ran.lines.push(line);
                }
                Event::Done(code) => return Ran { code, ..ran },
            }
        }
        step = Step::Resume(Answer { stdout: "OK\n".into(), ..Answer::default() });
    }
    panic!("{text} doesn't end");
}
