//! A task as a challenge: the ladder, one question, and the way to the next one.

use super::{pieces::open, prose::Prose};
use crate::ui::{icon, send};
use engine::lab::lesson::{Lesson, Paragraph};
use model::{
    state::{
        learn::LearnMsg,
        lesson::session::{LessonSession, Phase},
        msg::{LessonMsg, Msg},
        storage::progress::Progress,
        ui::learn::LearnPage,
    },
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

#[derive(Clone, PartialEq)]
pub(super) struct Ladder {
    pub challenges: Rc<Lesson>,
    pub solved: Vec<bool>,
    /// The open challenge.
    pub current: usize,
}

impl Ladder {
    pub fn new(challenges: &Rc<Lesson>, progress: &Progress, current: usize) -> Ladder {
        let tasks = challenges.steps.iter().flat_map(|step| &step.made_of);
        let solved = Vec::from_iter(tasks.map(|task| progress.solved.contains_key(task)));
        Ladder { challenges: challenges.clone(), solved, current }
    }

    pub fn rungs(&self, words: Words, on: &Callback<Msg>) -> Html {
        let text = &words.lesson;
        let rungs = self.challenges.steps.iter().zip(&self.solved).enumerate().map(|(at, (step, is_solved))| {
            let name = text.step(at + 1, &step.title);
            let label = if *is_solved { format!("{name} ({})", text.solved) } else { name };
            html! {
                <button class={classes!(is_solved.then_some("solved"))} title={label.clone()} aria-label={label}
                    aria-current={(at == self.current).then_some("step")} onclick={open(&self.challenges, at, on)}>
                    if *is_solved { { icon::tick() } } else { { at + 1 } }
                </button>
            }
        });
        html! { <span class="rungs" role="group" aria-label={self.challenges.title.clone()}>{ for rungs }</span> }
    }

    /// The question, and its first paragraph: what you need to know. A hint or the win takes that room.
    pub fn question(&self, words: Words, session: &LessonSession, on: &Callback<Msg>) -> Html {
        let step = &self.challenges.steps[self.current];
        html! {
            <>
                <h2>{ &step.title }</h2>
                if session.phase() != Phase::Solved && !session.answers.hint && session.earlier_task.is_none() {
                    <div class="prose">{ for step.text.first().map(|pieces| Prose::new(words, on).paragraph(pieces)) }</div>
                }
            </>
        }
    }

    /// The other paragraphs say why the win works.
    pub fn moral(&self) -> &[Paragraph] {
        self.challenges.steps[self.current].text.get(1..).unwrap_or_default()
    }

    pub fn buttons(&self, words: Words, session: &LessonSession, on: &Callback<Msg>) -> Html {
        let text = &words.lesson;
        let (label, next) = if self.current + 1 < self.solved.len() {
            (text.next_challenge, Msg::Lesson(LessonMsg::Go(self.current + 1)))
        } else {
            (words.learn.all_topics, Msg::Learn(LearnMsg::Show(LearnPage::Topics)))
        };
        html! {
            <nav class="turn">
                <button onclick={send(on, Msg::Lesson(LessonMsg::Again))}>{ text.again }</button>
                <button class={classes!("forward", (session.phase() == Phase::Solved).then_some("primary"))} onclick={send(on, next)}>{ label }</button>
            </nav>
        }
    }
}
