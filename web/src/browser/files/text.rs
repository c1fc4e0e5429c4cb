//! Finds saved runs and lessons among the files that a visitor opens.

use crate::browser::files::archive::Named;
use engine::{
    base::pasted::decode,
    lab::{lesson, script::share},
};
use model::state::{
    address::lesson_file::is_demo,
    msg::{LessonMsg, Msg},
};

/// Returns true for a saved run or a lesson, even if an editor or a mail program has changed the file.
pub fn is_run_or_lesson((_, bytes): &Named) -> bool {
    // only the beginning is decoded, because the file may be a large database
    let start = decode(&bytes[..bytes.len().min(START)]);
    share::is_one(&start) || lesson::is_one(&start) || is_demo(&start)
}

/// Does the same for a file that came alone. If the file's name says that it's a run or a lesson, it's opened anyway, so that it
/// gets an exact error.
pub fn opens_alone(file: &Named) -> bool {
    is_markdown(&file.0) || file.0.ends_with(".etcdscope") || is_run_or_lesson(file)
}

/// Returns the start of a file if it's a text.
pub fn start_of((_, bytes): &Named) -> Option<String> {
    let start = decode(&bytes[..bytes.len().min(SHOWN)]);
    let is_binary = start.contains(|sign: char| sign.is_control() && !sign.is_whitespace());
    Some(start.trim().to_string()).filter(|it| !is_binary && !it.is_empty())
}

const SHOWN: usize = 600;

/// Returns true if a text begins like a shell script, or has a line that calls etcdctl.
pub fn is_runbook(start: &str) -> bool {
    let calls = |line: &str| line.split_whitespace().take(3).any(|word| word == "etcdctl");
    start.starts_with("#!") || start.lines().any(calls)
}

/// Returns true for a lesson, false for a saved run.
fn is_lesson(name: &str, text: &str) -> bool {
    lesson::is_one(text) || is_demo(text) || is_markdown(name) && !share::is_one(text)
}

fn is_markdown(name: &str) -> bool {
    name.rsplit('.').next().is_some_and(|end| end.eq_ignore_ascii_case("md"))
}

/// A run or a lesson begins within this many bytes, even below the text of a mail.
const START: usize = 64 << 10;

/// Returns the message that opens a lesson or a saved run. The name is empty for pasted text.
pub fn open((name, bytes): &Named) -> Msg {
    if is_lesson(name, &decode(bytes)) {
        Msg::Lesson(LessonMsg::File(name.clone(), bytes.clone()))
    } else {
        Msg::Load(name.clone(), bytes.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_runbook_is_distinguished_from_an_error_message() {
        assert!(is_runbook("#!/bin/sh\necho") && is_runbook("# step 1\n$ sudo etcdctl put a 1"));
        assert!(!is_runbook("Error: context deadline exceeded, says my etcdctl"));
    }

    #[test]
    fn a_text_is_recognized_by_its_content_and_a_lone_file_also_by_its_name() {
        let run = "Hi,\n> etcdscope 4\n> cluster 3\n> seek 0\n> end 0\n";
        let lesson = "---\ntitle: A\nminutes: 1\ncluster: cluster 3\n---\n## A\n";
        let file = |name: &str, text: &str| -> Named { (name.into(), text.into()) };
        let opens = |name, text| opens_alone(&file(name, text));
        assert!(opens("notes.txt", run) && opens("a", lesson));
        assert!(!is_run_or_lesson(&file("a.md", "hello")));
        assert!(opens("a.MD", "hello") && !opens("a.txt", "hello"));
        assert_eq!(open(&file("a.txt", run)), Msg::Load("a.txt".into(), run.into()));
        assert!(is_lesson("a.txt", lesson) && is_lesson("a.md", "hello"));
        assert!(!is_lesson("a.md", run) && !is_lesson("a.etcdscope", "hello"));
    }
}
