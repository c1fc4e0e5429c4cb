//! Clusters for tests, and commands on them.

use engine::{
    base::{MachineId, Time},
    lab::script::{Command, parse, run_line},
    sim::{Scenario, timeline::Timeline},
};

/// Runs a cluster until it has a leader.
pub fn led(scenario: Scenario) -> (Timeline, MachineId) {
    let mut timeline = Timeline::new(scenario);
    timeline.advance(Time::from_ms(4000));
    let leader = timeline.world().leader().expect("four seconds elect a leader");
    (timeline, leader)
}

/// Starts the command of each line, and lets 120 ms pass after it.
pub fn run(timeline: &mut Timeline, script: &str) {
    for line in script.lines().map(str::trim).filter(|line| !line.is_empty()) {
        match parse(line).unwrap_or_else(|error| panic!("{line}: {error:?}")).expect("a command") {
            Command::Run(span) => {
                timeline.advance(timeline.now() + span);
            }
            command => {
                for action in command.actions() {
                    timeline.act(action).unwrap_or_else(|error| panic!("{line}: {error}"));
                }
                timeline.advance(timeline.now() + Time::from_ms(120));
            }
        }
    }
}

/// Runs commands until their answers are there. They must succeed.
#[track_caller]
pub fn run_to_end(timeline: &mut Timeline, line: &str) {
    let output = run_line(timeline, line);
    assert!(output.ok, "{line}: {output}");
}
