//! Translates the engine's sentences: questions and answers, what a member or client waits for, the
//! steps of a path.

use super::Words;
use crate::explain;
use engine::{
    base::NOWHERE,
    lab::{
        insight::{
            Answer, Fact, Question,
            fate::Fate,
            path::StepKind,
            story::{Kind, Step},
            why::waiting::Wait,
        },
        script::commands::{path, why},
    },
};

impl Words {
    pub fn question(&self, question: &Question) -> String {
        quoted(&self.engine(&why::question(question)))
    }

    /// Says how many of the needed members there are.
    pub fn tally(&self, answer: &Answer) -> String {
        self.engine(&why::needed(answer))
    }

    /// Says a reason.
    pub fn fact(&self, fact: &Fact) -> String {
        quoted(&self.engine(fact))
    }

    /// Says what is being waited for.
    pub fn wait(&self, wait: &Wait) -> String {
        quoted(&self.engine(&why::wait(wait)))
    }

    /// Says what became of a write whose client got no answer.
    pub fn fate(&self, fate: &Fate) -> String {
        self.engine(&path::fate(fate))
    }

    /// Returns a step in a few words, and the values that were compared.
    pub fn step(&self, step: &StepKind) -> (String, String) {
        let mut title = self.engine(&step.title());
        if let Some((member, rule)) = explain::rule_of_link(step) {
            title = self.rule(rule).title.to_string();
            if member != NOWHERE {
                title = self.story.decided(member, &title);
            }
        }
        (drawn(&title), drawn(&self.engine(&step.detail())))
    }

    /// Returns the title of a story's step.
    pub fn title(&self, step: &Step) -> String {
        if step.kind == Kind::Other && !step.details.is_empty() {
            self.other_step(step).0
        } else {
            self.engine(&step.title).replace('\'', "’")
        }
    }

    /// Returns the title and the sentence of a step that is only its last detail, if it has one.
    pub fn other_step(&self, step: &Step) -> (String, String) {
        step.details.last().map_or_else(
            || (self.engine(&step.headline), self.engine(&step.text)),
            |detail| self.step(&detail.what),
        )
    }
}

/// Replaces what a terminal can type with what is printed, such as `->` with `→`.
fn drawn(text: &str) -> String {
    text.replace("->", "→").replace(">=", "≥").replace("..", "…")
}

/// Replaces the backticks around commands with quotation marks.
fn quoted(text: &str) -> String {
    let mut parts = text.split('`');
    let first = parts.next().unwrap_or_default().to_string();
    let marks = ["“", "”"].into_iter().cycle();
    parts.zip(marks).fold(first, |text, (part, mark)| text + mark + part)
}

#[cfg(test)]
mod tests {
    use super::quoted;

    #[test]
    fn a_command_in_a_sentence_is_quoted() {
        assert_eq!(quoted("Why does `get a` wait?"), "Why does “get a” wait?");
        assert_eq!(quoted("`a`, `b`"), "“a”, “b”");
        assert_eq!(quoted("n1 leads."), "n1 leads.");
    }
}
