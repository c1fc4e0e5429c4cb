//! Lessons, which can come from strangers: the time to check the longest one we have, and one that would never end.

use crate::{host::now_ms, report::Report};
use engine::lab::lesson::{play, read::read};

const FIGURE_8: &str = include_str!("../../../../static/lessons/en/10-figure-8.md");

pub fn measure(report: &mut Report) {
    report.line("lesson_played", checked(FIGURE_8), "ms");
    let steps = "## A\nlab: cluster 9; run until leader; run 1h\n".repeat(100);
    let endless = format!("---\ntitle: A\nminutes: 1\ncluster: 9\n---\n{steps}");
    report.line("lesson_for_ever", checked(&endless), "ms");
    let looks = "expect: logged nobody\n".repeat(5000);
    let curious = format!(
        "---\ntitle: A\nminutes: 1\ncluster: 9\n---\n## A\nlab: run until leader; run 50s\n{looks}"
    );
    report.line("lesson_that_only_looks", checked(&curious), "ms");
}

/// Milliseconds to check a lesson for untrue statements.
fn checked(text: &str) -> f64 {
    let lesson = read("a", text).expect("a lesson");
    let begun = now_ms();
    std::hint::black_box(play::untrue(&lesson));
    now_ms() - begun
}
