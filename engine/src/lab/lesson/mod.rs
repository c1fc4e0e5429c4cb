//! A lesson: text beside a real cluster, which decides what is right.
//!
//! A lesson is a file ([`read`]) with a header and steps. Each step has commands that run when the
//! reader reaches it, a text, and perhaps a question whose answers are [clauses](Clause), or a goal
//! made of them. [`play`] goes to a step, and finds statements in a lesson that aren't true.
//!
//! `static/teachers/en.md` has the format, and `docs/course.md` says how to add or change a lesson.

mod body;
mod check;
pub mod course;
mod guess;
pub mod judge;
pub mod knob;
pub mod notes;
pub mod play;
pub mod read;
#[cfg(test)]
mod read_tests;
mod timed;
mod write;

pub use read::is_one;
pub use write::write;

use crate::{base::MachineId, lab::script::Clause, sim::Scenario};

#[derive(Clone, PartialEq, Debug)]
pub struct Lesson {
    /// The name of its file, without the extension.
    pub name: String,
    pub title: String,
    /// Its subject in a word or two, for the course. It may be empty.
    pub topic: String,
    /// The time to read it.
    pub minutes: u64,
    /// Questions, messages and alerts that the lesson answers. A search finds the lesson by them.
    pub answers: Vec<String>,
    /// The cluster that the lesson starts with.
    pub cluster: Scenario,
    /// True if each step starts with a fresh cluster. That's for collections such as the glossary, not for stories.
    pub apart: bool,
    pub steps: Vec<Step>,
}

impl Lesson {
    /// Returns true for the step that leaves the cluster to the reader: the last one, or the one with the box for operators.
    pub fn is_free(&self, step: usize) -> bool {
        let it = &self.steps[step];
        let is_end = step + 1 == self.steps.len() || it.real_life.is_some() && it.predict.is_none();
        is_end && it.goal.is_none()
    }

    /// Returns all terms that the texts of this lesson refer to.
    pub fn terms(&self) -> Vec<&str> {
        let pieces = self.steps.iter().flat_map(Step::paragraphs).flatten();
        pieces.filter_map(|piece| pick!(piece, Piece::Term { of, .. } => of.as_str())).collect()
    }
}

/// One page of a lesson.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Step {
    pub title: String,
    /// The name by which a [term](Piece::Term) refers to this step. It's the same in every language.
    pub term: Option<String>,
    /// Questions, messages and alerts that this step answers, like those of a lesson.
    pub answers: Vec<String>,
    pub text: Vec<Paragraph>,
    /// Commands that lead to this step. One that begins with `@` has its time; [`play::run`] runs both kinds.
    pub lab: Vec<String>,
    /// The panel to show, and the member it belongs to.
    pub show: Option<(String, Option<MachineId>)>,
    /// The steps of a story that the member's map shows before and after the bet, by the names of their kinds.
    pub story_steps: [Option<String>; 2],
    /// What belongs to a topic, or the steps of a part of the class.
    pub made_of: Vec<String>,
    /// Where earlier releases had this step, such as `16-leases.3`.
    pub old_addresses: Vec<String>,
    /// Clauses that must hold here, because the text relies on them.
    pub expect: Vec<Clause>,
    pub predict: Option<Predict>,
    pub goal: Option<Goal>,
    /// True if a broken promise is the answer here. The page then doesn't report it while the step is open.
    pub quiet: bool,
    /// A small cluster of its own within the text.
    pub demo: Option<Demo>,
    pub real_life: Option<RealLife>,
    pub advice: Option<Advice>,
}

/// What an entry in the table of [known](crate::lab::incident::known) messages has besides its text.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Advice {
    /// The lines with the message's wordings.
    pub says: Vec<String>,
    /// The most likely one comes first.
    pub causes: Vec<Paragraph>,
    pub command: Paragraph,
    /// The name of the lesson that explains it. It may be empty.
    pub lesson: String,
}

impl Step {
    /// Returns true if the lesson says which steps of a story are shown.
    pub fn tells_story(&self) -> bool {
        self.story_steps != [None, None]
    }

    /// Returns all paragraphs of this step.
    pub fn paragraphs(&self) -> impl Iterator<Item = &Paragraph> {
        let predict = self.predict.iter().flat_map(|predict| {
            let choices = predict.choices.iter().flat_map(|it| [&it.text, &it.after]);
            choices.chain([&predict.question])
        });
        let goal = self.goal.iter().flat_map(|goal| {
            let marks = goal.marks.iter().map(|(_, text)| text);
            marks.chain([&goal.text, &goal.hint]).chain(&goal.after)
        });
        let demo = self.demo.iter().map(|demo| &demo.caption);
        let real_life = self.real_life.iter().flat_map(|it| [&it.symptom, &it.command, &it.fix]);
        self.text.iter().chain(predict).chain(goal).chain(demo).chain(real_life)
    }
}

/// How the subject of a lesson shows in a real cluster, and what to do then.
#[derive(Clone, PartialEq, Debug)]
pub struct RealLife {
    /// What an operator sees first: an error, a log line, an alert.
    pub symptom: Paragraph,
    /// The command to begin with.
    pub command: Paragraph,
    pub fix: Paragraph,
    /// The address of a page in etcd's documentation.
    pub link: String,
}

/// A small cluster within a text: its caption, and the commands that lead to its start. It then runs by itself.
#[derive(Clone, PartialEq, Debug)]
pub struct Demo {
    pub caption: Paragraph,
    pub lab: Vec<String>,
}

/// A paragraph, in pieces.
pub type Paragraph = Vec<Piece>;

/// A piece of text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Piece {
    Plain(String),
    Strong(String),
    /// A command or a value, which is the same in every language.
    Code(String),
    /// A term that is on the cluster map or in the glossary: `{n1}`, `{MsgApp}`, `{leader}`, `{leaders|leader}`.
    Term {
        text: String,
        of: String,
    },
}

impl Piece {
    /// Returns the words of this piece.
    pub fn text(&self) -> &str {
        match self {
            Piece::Plain(text) | Piece::Strong(text) | Piece::Code(text) => text,
            Piece::Term { text, .. } => text,
        }
    }
}

/// A question that the reader answers before something happens.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Predict {
    pub question: Paragraph,
    /// The answers. Exactly one of them comes true, and it must be the one that the text marks as right.
    pub choices: Vec<Choice>,
    /// Commands that run after the reader has answered.
    pub then: Vec<String>,
}

/// An answer to a question.
#[derive(Clone, PartialEq, Debug)]
pub struct Choice {
    /// True if the text marks this answer as right.
    pub right: bool,
    pub clause: Clause,
    pub text: Paragraph,
    /// The explanation that the reader sees afterwards: why the answer is right, or why it's tempting.
    pub after: Paragraph,
}

/// A task: the reader makes something happen.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Goal {
    pub text: Paragraph,
    /// The goal is reached when all of these clauses hold, and the conditions in its [`notes`].
    pub marks: Vec<(Clause, Paragraph)>,
    pub hint: Paragraph,
    pub solution: Vec<String>,
    /// Attempts that a reader may make who hasn't understood the lesson yet. None of them reaches the goal.
    pub wrong: Vec<Vec<String>>,
    /// The text that appears once the goal is reached.
    pub after: Vec<Paragraph>,
}
