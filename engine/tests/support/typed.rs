//! A timeline for tests that are written in the command language.

use engine::{
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

/// Runs commands, the first of which starts a cluster. None of them may be a mistake.
pub fn after(commands: &str) -> Timeline {
    let mut timeline = Timeline::new(Scenario::default());
    let output = run_line(&mut timeline, commands);
    assert!(output.ok, "{commands}\n{output}");
    timeline
}

/// Returns what commands print, whether or not they succeed.
pub fn printed(timeline: &mut Timeline, commands: &str) -> String {
    run_line(timeline, commands).to_string().trim_end().into()
}
