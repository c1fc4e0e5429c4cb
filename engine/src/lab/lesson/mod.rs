//! A lesson: text beside a real cluster, which decides what is right.
//!
//! A lesson is a file ([`read`]) with a header and steps. Each step has commands that run when the
//! reader reaches it, a text, a [`Figure`], and perhaps a question whose answers are
//! [clauses](Clause), or a goal made of them. [`play`] goes to a step, and finds statements in a
//! lesson that aren't true.
//!
//! `static/teachers/en.md` has the format, and `docs/course.md` says how to add or change a lesson.

mod body;
mod check;
pub mod course;
mod figure;
mod guess;
pub mod judge;
pub mod knob;
pub mod play;
pub mod read;
#[cfg(test)]
mod read_tests;
mod timed;
mod view;
mod write;

pub use figure::{CaptionStart, Cast, CloseUpLayer, Figure, PicturePart, Playback, WrittenCaption};
pub use read::is_one;
pub use view::View;
pub use write::write;

use crate::{
    base::{ClientId, MachineId, Term},
    etcd::etcdctl::Wrong,
    lab::script::{Clause, clause::condition::Condition},
    sim::Scenario,
};

#[derive(Clone, PartialEq, Debug)]
pub struct Lesson {
    /// The name of its file, without the extension.
    pub name: String,
    pub kind: LessonKind,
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
    /// An example shows its own headings while it plays, and no others. Its head says `narrated: yes`.
    pub is_narrated: bool,
    /// The paragraphs between the title and the first step.
    pub intro: Vec<Paragraph>,
    /// What the reader should remember.
    pub learned: Vec<Paragraph>,
    /// Where later releases of etcd differ from the lesson's.
    pub newest_release: Paragraph,
    /// The names of its clients, in the order of their cards in the picture of programs.
    pub client_names: Vec<(ClientId, String)>,
    /// The name of a band that their requests pass there, and a note on it.
    pub band: Option<(String, String)>,
    /// The term that gets the first colour. Earlier terms share it.
    pub first_colored_term: Option<Term>,
    pub steps: Vec<Step>,
}

impl Lesson {
    /// Returns a lesson without words and steps.
    pub fn new(name: &str, cluster: Scenario) -> Lesson {
        Lesson {
            name: name.into(),
            kind: LessonKind::default(),
            title: String::new(),
            topic: String::new(),
            minutes: 0,
            answers: Vec::new(),
            cluster,
            apart: false,
            is_narrated: false,
            intro: Vec::new(),
            learned: Vec::new(),
            newest_release: Paragraph::new(),
            client_names: Vec::new(),
            band: None,
            first_colored_term: None,
            steps: Vec::new(),
        }
    }

    /// Returns true for the step that leaves the cluster to the reader: the last one, or the one with the box for operators.
    pub fn is_free(&self, step: usize) -> bool {
        let it = &self.steps[step];
        let is_end = step + 1 == self.steps.len() || it.real_life.is_some() && it.predict.is_none();
        is_end && it.goal.is_none()
    }

    /// Returns all terms that the texts of this lesson refer to.
    pub fn terms(&self) -> Vec<&str> {
        let of_steps = self.steps.iter().flat_map(Step::with_sides).flat_map(|step| {
            let positions = step.figure.knob.iter().flat_map(|knob| &knob.positions);
            let sentences = positions.flat_map(|position| &position.sentence);
            step.paragraphs().chain(sentences.map(|sentence| &sentence.text))
        });
        let pieces = of_steps.chain(&self.intro).flatten();
        let all = pieces.filter_map(|piece| pick!(piece, Piece::Term { of, .. } => of.as_str()));
        all.filter(|of| !of.starts_with(LESSON_LINK)).collect()
    }
}

/// What a file is for, as `kind:` in its head says.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum LessonKind {
    /// You read, guess and try.
    #[default]
    Lesson,
    /// It plays by itself, and then its cluster is yours. With `apart: yes`, each step is one.
    Example,
    /// Its steps are slides, which a teacher talks about.
    Lecture,
    /// Readers look up one step.
    Reference,
    /// Its steps only refer to other files.
    List,
}

impl LessonKind {
    /// Earlier releases ignored this line, so any other word still means a lesson.
    fn parse(word: &str) -> LessonKind {
        match word {
            "example" => LessonKind::Example,
            "lecture" => LessonKind::Lecture,
            "reference" => LessonKind::Reference,
            "list" => LessonKind::List,
            _ => LessonKind::Lesson,
        }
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
    /// With `picture: here`, how many of those paragraphs stand above the figure.
    pub paragraphs_above: Option<usize>,
    /// With `picture: none`, an article only has its text.
    pub is_text_only: bool,
    /// Commands that lead to this step. One that begins with `@` has its time; [`play::run`] runs both kinds.
    pub lab: Vec<String>,
    /// The figure with which the step opens.
    pub figure: Figure,
    /// The figure of its question's result or its task's solution. It has no knob.
    pub result: Figure,
    /// The figures that follow its own.
    pub side_figures: Vec<SideFigure>,
    /// The steps of a story that the member's map shows before and after the question, by the names of their kinds.
    pub story_steps: [Option<String>; 2],
    /// The member whose story that is, if `show:` names one.
    pub story_member: Option<MachineId>,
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
    pub real_life: Option<RealLife>,
    pub advice: Option<Advice>,
}

/// One more figure in a step's section. It's written like a step, but later steps and figures ignore its commands.
#[derive(Clone, PartialEq, Debug)]
pub struct SideFigure {
    pub start: SideStart,
    /// Its title is its heading, and may be empty. It has no side figures of its own.
    pub step: Step,
}

/// The cluster that a side figure begins with.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum SideStart {
    BeforeStep,
    /// The step's question has its result, and its task is solved.
    #[default]
    AfterStep,
}

impl SideStart {
    fn parse(text: &str) -> Result<SideStart, Wrong> {
        match text {
            "before this step" => Ok(SideStart::BeforeStep),
            "after this step" => Ok(SideStart::AfterStep),
            _ => Err((
                text!("this doesn't say where the figure begins"),
                text!("write side figure: after this step, or before this step"),
            )),
        }
    }

    /// Returns the steps that have been played when a figure of this step begins.
    pub fn earlier_steps(self, lesson: &Lesson, step: usize) -> &[Step] {
        let first = if lesson.apart { step } else { 0 };
        &lesson.steps[first..step + usize::from(self == SideStart::AfterStep)]
    }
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

    /// Returns this step, and then the steps of its side figures.
    pub fn with_sides(&self) -> impl Iterator<Item = &Step> {
        std::iter::once(self).chain(self.side_figures.iter().map(|side| &side.step))
    }

    /// Returns all paragraphs of this step, without those of its knob and its side figures.
    pub fn paragraphs(&self) -> impl Iterator<Item = &Paragraph> {
        let predict = self.predict.iter().flat_map(|predict| {
            let choices = predict.choices.iter().flat_map(|it| [&it.text, &it.after]);
            choices.chain([&predict.question])
        });
        let goal = self.goal.iter().flat_map(|goal| {
            let marks = goal.marks.iter().map(|(_, text)| text);
            marks.chain([&goal.text, &goal.hint]).chain(&goal.after)
        });
        let real_life = self.real_life.iter().flat_map(|it| [&it.symptom, &it.command, &it.fix]);
        self.text.iter().chain(predict).chain(goal).chain(real_life)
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

/// A term that begins with this is a link to another lesson: `{the lesson on locks|#lesson=17-lock}`.
pub const LESSON_LINK: &str = "#lesson=";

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
    /// The goal is reached when all of these clauses hold, and all conditions are met.
    pub marks: Vec<(Clause, Paragraph)>,
    /// The `tick if:` lines. Each narrows one of the marks.
    pub conditions: Vec<Condition>,
    pub hint: Paragraph,
    pub solution: Vec<String>,
    /// Attempts that a reader may make who hasn't understood the lesson yet. None of them reaches the goal.
    pub wrong: Vec<Vec<String>>,
    /// The text that appears once the goal is reached.
    pub after: Vec<Paragraph>,
}
