//! Turns a run into a draft of a lesson: a step for each action, with the clauses that held after it. The author adds the words.

use crate::{
    base::Time,
    lab::script::{Clause, Command, Goal, leader, run, syntax::print},
    sim::timeline::Timeline,
};

/// The most actions in a lesson. Later ones are left out.
const STEPS_MAX: usize = 30;

/// Writes a run as a lesson file. `title` and `text` are placeholders for the author's words.
///
/// Actions run one after the other: an action that didn't wait for the previous answer waits for it in the lesson.
pub fn write(timeline: &Timeline, title: &str, text: &str) -> String {
    let scenario = timeline.scenario().clone();
    let cluster = Command::Cluster(scenario.clone()).to_string();
    let cluster = cluster.strip_prefix("cluster ").unwrap_or_default();
    let mut out = format!("---\ntitle: {title}\nminutes: 5\ncluster: {cluster}\n---\n");
    let mut replay = Timeline::new(scenario);
    let mut step = |title: &str, lines: &[String], replay: &Timeline| {
        out += &format!("\n## {title}\n\n{text}\n\nlab: {}\n", lines.join("; "));
        for clause in KNOWN.iter().filter_map(|words| Clause::parse(words).ok()) {
            if clause.holds(replay, 0) {
                out += &format!("expect: {clause}\n");
            }
        }
    };
    for act in timeline.acts().iter().take(STEPS_MAX) {
        let mut lines = wait(&mut replay, act.at);
        run(&mut replay, &Command::from(&act.action));
        lines.push(print::action(&act.action));
        step(&lines[lines.len() - 1], &lines, &replay);
    }
    let lines = wait(&mut replay, timeline.now());
    if !lines.is_empty() {
        step(&lines.join("; "), &lines, &replay);
    }
    out
}

/// Lets time pass up to a moment, in lines that a person would write: first to the first leader, then in whole milliseconds.
fn wait(replay: &mut Timeline, upto: Time) -> Vec<String> {
    let mut lines = Vec::new();
    let mut pass = |replay: &mut Timeline, command: Command| {
        run(replay, &command);
        lines.push(command.to_string());
    };
    if leader(replay.world()).is_none() {
        let mut scout = replay.clone();
        let until = Command::RunUntil { goal: Goal::Leader, limit: Goal::LIMIT };
        run(&mut scout, &until);
        if scout.now() <= upto {
            pass(replay, until);
        }
    }
    let rest = Time::from_ms(upto.since(replay.now()).us() / 1000);
    if rest > Time(0) {
        pass(replay, Command::Run(rest));
    }
    lines
}

/// Clauses to write down after each step if they hold.
const KNOWN: [&[&str]; 5] =
    [&["leader"], &["no-leader"], &["split"], &["answer", "failed"], &["broken"]];

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::lesson::{play, read::read};
    use crate::lab::script::run_line;
    use crate::sim::Scenario;

    #[test]
    fn a_lesson_written_from_a_run_is_true() {
        let mut timeline = Timeline::new(Scenario::new(3, 7));
        for line in [
            "run until leader",
            "run 1s",
            "put a 'x y'",
            "crash n2; crash n3",
            "run 20ms",
            "put a 2",
        ] {
            line.split("; ").for_each(|line| drop(run_line(&mut timeline, line)));
        }
        let text = write(&timeline, "Mine", "Why?");
        let lesson = read("mine", &text).expect(&text);
        assert_eq!(lesson.steps.len(), 4, "{text}");
        assert!(text.contains("lab: run until leader; run 1000ms; put"), "{text}");
        assert_eq!(play::review(&lesson), [""; 0], "{text}");
        assert!(text.contains("put a \"x y\"") && text.contains("expect: answer failed"), "{text}");
    }
}
