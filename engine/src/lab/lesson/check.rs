//! Finds the statements of a lesson that aren't true, by playing all of it.

use super::{
    Goal, Lesson, Piece, Predict, SideFigure, SideStart, Step,
    judge::Judge,
    knob::Knob,
    play::{CLUSTER, LOOKS, MOMENTS_MAX, POSITION_MAX, copy, look, tried},
};
use crate::{
    base::Text,
    lab::script::{self, Clause, help},
    sim::{MomentId, timeline::Timeline},
};

/// The most moments for a collection, in which each step has a cluster of its own.
const COLLECTION_MAX: MomentId = 1_000_000;
/// The most moments for all knobs and side figures of a lesson. They take nothing from its steps.
const SIDE_RUNS_MAX: MomentId = 400_000;

/// Returns the lesson's untrue statements, which every reader should know of.
pub fn untrue(lesson: &Lesson) -> Vec<Text> {
    check(lesson, false)
}

/// Returns the untrue statements, and advice for the lesson's author. An empty list means that the lesson can be published.
pub fn review(lesson: &Lesson) -> Vec<Text> {
    check(lesson, true)
}

fn check(lesson: &Lesson, advises: bool) -> Vec<Text> {
    let begun = || Timeline::new(lesson.cluster.clone());
    let (mut found, mut spent) = (Vec::new(), 0);
    let mut side_runs = SideRuns { room: SIDE_RUNS_MAX, advises };
    let mut timeline = begun().with_room(MOMENTS_MAX);
    for step in &lesson.steps {
        if lesson.apart {
            let room = MOMENTS_MAX.min(COLLECTION_MAX.saturating_sub(spent));
            timeline = begun().with_room(room);
        }
        let left = timeline.room_left();
        let sides = &step.side_figures;
        let mut wrong = side_runs.figures(sides, SideStart::BeforeStep, &timeline);
        wrong.extend(step.untrue(&mut timeline, advises));
        if timeline.is_full() {
            found.push(text!(
                "“{}”: this is too much for one lesson: let less time pass, or split it in two",
                step.title
            ));
            break;
        }

        // a step with a knob has no commands after its own
        wrong.extend(step.figure.knob.iter().flat_map(|knob| side_runs.knob(knob, &timeline)));
        wrong.extend(side_runs.figures(sides, SideStart::AfterStep, &timeline));
        found.extend(wrong.into_iter().map(|what| text!("“{}”: {}", step.title, what)));
        spent += left - timeline.room_left();
    }
    found
}

/// Checks what runs on copies of the lesson's cluster, within a budget of its own.
struct SideRuns {
    room: MomentId,
    advises: bool,
}

impl SideRuns {
    /// Returns the untrue statements of the side figures that begin with this cluster.
    fn figures(
        &mut self,
        sides: &[SideFigure],
        start: SideStart,
        timeline: &Timeline,
    ) -> Vec<Text> {
        let mut found = Vec::new();
        for side in sides.iter().filter(|side| side.start == start) {
            if self.room == 0 {
                break;
            }
            let room = self.room.min(timeline.room_left());
            let mut run = copy(timeline, room);
            let wrong = side.step.untrue(&mut run, self.advises);
            self.spend(room, &run);
            if run.is_full() || self.room == 0 {
                found.push(text!(
                    "its side figures are too much for one lesson: let less time pass in them"
                ));
                break;
            }
            found.extend(wrong);
            found.extend(side.step.figure.knob.iter().flat_map(|knob| self.knob(knob, &run)));
        }
        found
    }

    /// Tries every position. Each line of the file is named once, at the first position that proves it wrong.
    fn knob(&mut self, knob: &Knob, start: &Timeline) -> Vec<Text> {
        let mut found: Vec<(usize, Text)> = Vec::new();
        for position in &knob.positions {
            if self.room == 0 {
                break;
            }
            let mut run = copy(start, POSITION_MAX);
            let room = run.room_left();
            let lines = position.lab.iter().chain(&position.then);
            let mut wrong = Vec::from_iter(
                lines.filter_map(|line| Some((position.line, tried(&mut run, line)?))),
            );

            if let Some(sentence) = &position.sentence {
                let since = if starts_cluster(&position.lab) { 0 } else { start.cursor() };
                let untrue =
                    sentence.clauses.iter().filter(|clause| !holds(&mut run, clause, since));
                let remedy = || {
                    text!(
                        "look at this position, and give it another sentence or correct the clause"
                    )
                };
                wrong.extend(untrue.map(|clause| {
                    (sentence.line, text!("{}; {}", text!("`{}` isn't true", clause), remedy()))
                }));
            }
            self.spend(room, &run);
            if self.room == 0 && !run.is_full() {
                return vec![text!(
                    "the knobs and side figures up to here are too many for one lesson: leave some out, or split the lesson"
                )];
            }
            if run.is_full() {
                wrong = vec![(
                    position.line,
                    text!(
                        "this is too much for a knob: let less time pass, or give it fewer positions"
                    ),
                )];
            }

            for (line, what) in wrong {
                if found.iter().all(|(named, _)| *named != line) {
                    found.push((
                        line,
                        text!("line {}, with the knob at {}: {}", line, position.value, what),
                    ));
                }
            }
        }
        found.into_iter().map(|(_, what)| what).collect()
    }

    /// Charges for making a copy, and for the part of its room that it has used.
    fn spend(&mut self, room: MomentId, copy: &Timeline) {
        let used = room.saturating_sub(copy.room_left());
        self.room = self.room.saturating_sub(used + copy.cursor() / LOOKS);
    }
}

/// Returns true if a clause holds. Once the room for moments is used up, no clause does.
fn holds(timeline: &mut Timeline, clause: &Clause, since: MomentId) -> bool {
    let holds = !timeline.is_full() && clause.holds(timeline, since);
    look(timeline);
    holds
}

impl Step {
    /// Returns the untrue statements of one step. Afterwards the whole step has been played.
    fn untrue(&self, timeline: &mut Timeline, advises: bool) -> Vec<Text> {
        let mut found: Vec<Text> =
            self.lab.iter().filter_map(|line| tried(timeline, line)).collect();
        let since = timeline.cursor();
        let expected = self.expect.iter().filter(|clause| !holds(timeline, clause, 0));
        found.extend(expected.map(|clause| text!("`{}` isn't true", clause)));
        found.extend(self.missing_story(timeline, 0));
        if let Some(predict) = &self.predict {
            found.extend(predict.then.iter().filter_map(|line| tried(timeline, line)));
            found.extend(predict.untrue(timeline, since));
            found.extend(self.missing_story(timeline, 1));
            found.extend(predict.giveaway().filter(|_| advises));
        }
        if advises {
            found.extend(self.untrue_commands(timeline));
        }
        if let Some(goal) = &self.goal {
            found.extend(goal.untrue(timeline, advises));
        }
        found
    }

    fn missing_story(&self, timeline: &mut Timeline, which: usize) -> Option<Text> {
        let name = self.story_steps[which].as_ref().filter(|_| !timeline.is_full())?;
        // the search may read all that's recorded
        timeline.spend(timeline.cursor());
        self.story(timeline, which == 1)
            .is_none()
            .then(|| text!("no story has had the step {} yet", name))
    }

    /// Returns the commands in the running text that can't be typed as they stand. Those of a paragraph run one after the other,
    /// on a copy of the cluster.
    fn untrue_commands(&self, timeline: &mut Timeline) -> Vec<Text> {
        let mut found = Vec::new();
        for paragraph in self.paragraphs() {
            let codes = paragraph.iter().filter_map(|piece| {
                pick!(piece,
                Piece::Code(text) if is_typed(text) => text)
            });
            let mut other: Option<Timeline> = None;
            for line in codes.flat_map(|text| script::commands(text)) {
                let line = line.unwrap_or_default();
                if let Err(error) = script::parse_in(timeline.world(), line) {
                    let remedy = text!("if it isn't a command, write it in quotes");
                    found.push(text!("`{}` can't be typed: {}; {}", line, error.message, remedy));
                    continue;
                }
                found.extend(tried(other.get_or_insert_with(|| timeline.clone()), line));
            }
            let spent = other.map_or(0, |other| timeline.room_left() - other.room_left());
            timeline.spend(spent);
        }
        found
    }
}

/// Returns true if a text is a command with arguments, and not only the name of one.
fn is_typed(text: &str) -> bool {
    let text = text.strip_prefix("etcdctl ").unwrap_or(text);
    help::entries().any(|entry| {
        text.strip_prefix(entry.name).is_some_and(|rest| rest.starts_with(' '))
            && !help::entries().any(|other| other.name == text)
    })
}

impl Goal {
    /// Checks that only the solution reaches the goal. Afterwards it has been played.
    fn untrue(&self, timeline: &mut Timeline, advises: bool) -> Vec<Text> {
        let mut found = Vec::new();
        let since = timeline.cursor();
        if self.is_reached_now(timeline, since) {
            found.push(text!("its goal is already reached at the start"));
        }
        if advises && self.wrong.is_empty() && !self.solution.is_empty() {
            let remedy = text!("write wrong: and what a student may try first");
            found.push(text!("its goal may be too easy to reach by chance; {}", remedy));
        }

        for lines in &self.wrong {
            if timeline.is_full() {
                break;
            }
            let mut other = timeline.clone();
            found.extend(lines.iter().filter_map(|line| tried(&mut other, line)));

            // Only the author hears of a goal that's reached in passing. A reader can't change
            // the file, and earlier releases opened it without a warning.
            let is_reached = self.is_reached_now(&mut other, since)
                || advises && self.was_reached(&mut other, start(lines, since));
            let is_detour = starts_cluster(lines) && !self.needs_new_cluster();
            if is_reached && !is_detour {
                let lines = lines.join("; ");
                found.push(text!("`{}` reaches its goal, but is listed as wrong", lines));
            }
            timeline.spend(timeline.room_left() - other.room_left() + timeline.cursor());
        }

        found.extend(self.solution.iter().filter_map(|line| tried(timeline, line)));
        // a copy for an exam has no solution
        let since = start(&self.solution, since);
        if !self.solution.is_empty() && !self.is_reached_now(timeline, since) {
            found.push(text!("its solution doesn't reach its goal"));
        }
        found
    }

    /// Returns true if a new cluster is part of the task. Otherwise nothing in one counts.
    pub fn needs_new_cluster(&self) -> bool {
        starts_cluster(&self.solution)
    }

    /// Returns true if the goal is reached, and its clauses still hold.
    fn is_reached_now(&self, run: &mut Timeline, since: MomentId) -> bool {
        self.marks.iter().all(|(clause, _)| holds(run, clause, since))
            && (self.conditions.is_empty() || self.was_reached(run, since))
    }

    /// Returns true if the goal was reached at any moment up to the playhead.
    fn was_reached(&self, run: &mut Timeline, since: MomentId) -> bool {
        if run.is_full() {
            return false;
        }

        let mut judge = Judge::new(self, run, since);
        judge.follow(run, run.cursor());
        run.spend(CLUSTER + judge.cursor().saturating_sub(since));
        judge.reached_at().is_some()
    }
}

/// Returns the moment from which commands are judged. A new cluster has its own moments.
fn start(lines: &[String], since: MomentId) -> MomentId {
    if starts_cluster(lines) { 0 } else { since }
}

fn starts_cluster(lines: &[String]) -> bool {
    lines.iter().any(|line| line.starts_with("cluster"))
}

impl Predict {
    /// Checks that exactly the answer marked as right has come true.
    fn untrue(&self, timeline: &mut Timeline, since: MomentId) -> Vec<Text> {
        let wrong = self.choices.iter().filter_map(|choice| {
            let text: String = choice.text.iter().map(Piece::text).collect();
            match (holds(timeline, &choice.clause, since), choice.right) {
                (true, false) => Some(text!("“{}” comes true but has no +", text)),
                (false, true) => Some(text!("“{}” has a + but doesn't come true", text)),
                (true, true) | (false, false) => None,
            }
        });
        let mut found: Vec<Text> = wrong.collect();
        if self.choices.iter().filter(|choice| choice.right).count() != 1 {
            found.push(text!("exactly one answer needs a +"));
        }
        found
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::lab::lesson::read::read;

    /// Returns what the check says about a lesson with one step.
    fn review_of(cluster: &str, step: &str) -> String {
        let text =
            format!("---\ntitle: A\nminutes: 1\ncluster: {cluster} --seed=7\n---\n## A\n{step}\n");
        review(&read("a", &text).expect(step)).join("\n")
    }

    /// Five goals that lessons once had, each with a way to reach it without understanding anything.
    #[test]
    fn a_goal_that_a_listed_shortcut_reaches_is_reported() {
        let led = "run until leader; run 1s";
        let cases = [
            (
                format!("{led}; put color white; run 200ms"),
                ["key color = blue", "revision >= 4"].as_slice(),
                "put x 1; put color blue",
            ),
            (
                format!("{led}; put color red; compact 2; run 200ms"),
                &["revision > 2", "answer failed"],
                "put color white; get color --rev=1",
            ),
            (
                format!("{led}; put color red; run 200ms"),
                &["key color = red at n3", "key color = green at n1", "answer ok"],
                "isolate n3; put color green --endpoints=n1",
            ),
            (
                format!("{led}; put color red; run 200ms; crash n3; wipe n3"),
                &["role n3 follower", "key color = red at n3"],
                "move-leader 2943212f5e2cf73 --endpoints=n1; run 1s; restart n3; run 3s",
            ),
            (format!("{led}; put stock 4; run 200ms"), &["key stock = 3"], "put stock 3"),
        ];
        for (lab, marks, shortcut) in cases {
            let marks: String = marks.iter().map(|mark| format!("- {mark} :: it\n")).collect();
            let step = format!("lab: {lab}\ngoal: Do it.\n{marks}wrong: {shortcut}");
            let found = review_of("3", &step);
            assert!(
                found.contains("reaches its goal, but is listed as wrong"),
                "{shortcut}: {found}"
            );
            let found =
                review_of("3", &format!("lab: {lab}\ngoal: Do it.\n{marks}solution: run 1s"));
            assert!(found.contains("write wrong:"), "{shortcut}: {found}");
        }
    }

    #[test]
    fn commands_in_the_text_have_to_work() {
        for (text, wrong) in [
            ("Try `clock n2 50%`, and `--prefix`.", None),
            ("The command `lease keep-alive` and the value `color`.", None),
            ("Try `put a 1; get a` or `etcdctl get a`.", None),
            ("What if `clock n4 0.5`?", Some("can't be typed")),
            ("Try `flip n1 db 5000`.", Some("fails")),
            ("Try `crash n1` and `flip n1 db 5000`.", None),
        ] {
            let found = review_of("3", &format!("{text}\nlab: run until leader"));
            assert_eq!(found.is_empty(), wrong.is_none(), "{text}: {found}");
            assert!(found.contains(wrong.unwrap_or_default()), "{text}: {found}");
        }
    }
}
