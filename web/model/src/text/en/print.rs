//! Printed lessons, which are also shown to readers without JavaScript.

use figures::words;

words! {
    /// The frame of a printed lesson.
    pub struct PrintWords {
        index: "Lessons about etcd";
        about: "Lessons about etcd, rebuilt in Rust to run in a browser tab. Each lesson has its own \
            cluster. It doesn’t run on this page, so the pictures and answers show what it did.";
        live: "Open it with a running cluster";
        task: "To do";
        answers: "Answers";
        question(number: usize): "Question {number}";
        answer_at(number: usize): "the answer is at the end: {number}";
        way: "One way:";
        collections: "To look up";
        teachers: "For teachers";
    }
}
