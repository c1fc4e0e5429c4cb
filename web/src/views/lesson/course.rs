//! The course: its chapters in reading order, the reader's progress, and the way to continue.

use super::{catalogue::open, challenge::Ladder};
use crate::ui::icon;
use engine::lab::lesson::{
    Lesson, Step,
    course::{CHALLENGES, COURSE, FIRST_LESSON},
};
use model::{
    state::{msg::Msg, storage::progress::Progress},
    text::Words,
};
use std::rc::Rc;
use yew::prelude::*;

pub(super) struct Course<'a> {
    pub words: Words,
    /// In reading order.
    pub all: &'a [Rc<Lesson>],
    pub progress: &'a Progress,
    pub on: &'a Callback<Msg>,
}

impl Course<'_> {
    fn lessons(&self) -> impl Iterator<Item = &Rc<Lesson>> {
        self.all.iter().filter(|lesson| !lesson.apart)
    }

    fn chapters(&self) -> &[Step] {
        self.named(COURSE).map_or(&[], |course| &course.steps)
    }

    fn named(&self, name: &str) -> Option<&Rc<Lesson>> {
        self.all.iter().find(|it| it.name == name)
    }

    /// Returns the lesson to continue with, and its step: where the reader stopped, or else the next unread one.
    fn next(&self) -> Option<(&Rc<Lesson>, usize)> {
        let begun = self.all.iter().find_map(|it| Some((it, self.progress.step_in(&it.name)?)));
        let begun = begun.filter(|(lesson, step)| *step < lesson.steps.len());
        let later = self.lessons().skip_while(|it| Some(&*it.name) != self.progress.last_read());
        let mut ahead = later.chain(self.lessons());
        begun.or_else(|| Some((ahead.find(|it| !self.progress.has_read(&it.name))?, 0)))
    }

    /// The card with the one button to continue.
    pub fn way_on(&self) -> Html {
        let text = &self.words.lesson;
        let Some((lesson, step)) = self.next() else {
            return html! { <p class="way-on">{ text.all_read }</p> };
        };
        let chapter = self.chapters().iter().position(|it| it.made_of.contains(&lesson.name));
        let place = match chapter {
            Some(at) => text.in_chapter(at + 1, step + 1, lesson.steps.len()),
            None if lesson.name == FIRST_LESSON => text.in_first(step + 1, lesson.steps.len()),
            None => text.place(step + 1, lesson.steps.len()),
        };
        let is_new = !self.progress.has_begun_reading();
        html! {
            <div class="way-on">
                <small>{ place }</small>
                <b>{ lesson.title.clone() }</b>
                <button class="primary" onclick={open(lesson, step, self.on)}>
                    { if is_new { text.start } else { text.go_on } }{ icon::arrow() }
                </button>
            </div>
        }
    }

    /// The three ways in: the first lesson, the challenges, and the chapters, of which one is open. Lessons that no chapter names come after them.
    pub fn contents(&self) -> Html {
        let chapters = self.chapters();
        let is_loose = |it: &&Rc<Lesson>| {
            it.name != FIRST_LESSON && chapters.iter().all(|of| !of.made_of.contains(&it.name))
        };
        let loose: Html = self.lessons().filter(is_loose).map(|it| self.row(it)).collect();
        let chapters: Html = chapters.iter().zip(1..).map(|(it, n)| self.chapter(it, n)).collect();
        let text = &self.words.lesson;
        html! {
            <div class="chapters">
                <h3>{ text.first }</h3>
                <ol class="short">{ self.named(FIRST_LESSON).map(|it| self.row(it)) }</ol>
                if let Some(all) = self.named(CHALLENGES) {
                    <h3>{ &all.title }<small>{ text.challenges_about }</small></h3>
                    { Ladder::new(all, self.progress, None).rungs(self.words, self.on) }
                }
                <h3>{ text.course }</h3>
                { chapters }<ol>{ loose }</ol>
            </div>
        }
    }

    fn chapter(&self, chapter: &Step, number: usize) -> Html {
        let text = &self.words.lesson;
        let (mut marks, mut rows, mut read, mut minutes) = (Vec::new(), Vec::new(), 0, 0);
        for lesson in self.lessons().filter(|it| chapter.made_of.contains(&it.name)) {
            marks.push(self.mark(lesson));
            rows.push(self.row(lesson));
            read += usize::from(self.progress.has_read(&lesson.name));
            minutes += lesson.minutes;
        }
        let state = if read == 0 { text.short(minutes) } else { text.done(read, rows.len()) };
        let is_open = self.next().is_some_and(|(it, _)| {
            chapter.made_of.contains(&it.name) || number == 1 && it.name == FIRST_LESSON
        });
        let picture: Html = (0..PICTURE_PARTS).map(|_| html! { <i /> }).collect();
        html! {
            <details name="chapter" open={is_open}>
                <summary>
                    <span class="mini" aria-hidden="true">{ picture }</span>
                    <span><b>{ format!("{number} {}", chapter.title) }</b>{ model::present::search::first_sentence(chapter) }</span>
                    <small>{ marks }<span>{ state }</span></small>
                </summary>
                <ol>{ rows }</ol>
            </details>
        }
    }

    fn mark(&self, lesson: &Rc<Lesson>) -> Html {
        let class = match self.next().is_some_and(|(next, _)| Rc::ptr_eq(next, lesson)) {
            true => "now",
            false if self.progress.has_read(&lesson.name) => "read",
            false => "unread",
        };
        html! { <i {class} /> }
    }

    fn row(&self, lesson: &Rc<Lesson>) -> Html {
        let text = &self.words.lesson;
        let step = self.progress.step_in(&lesson.name).filter(|step| *step < lesson.steps.len());
        let state = match step {
            Some(step) => text.at_step(step + 1),
            None if self.progress.has_solved(&lesson.name) => text.solved.into(),
            None if self.progress.has_read(&lesson.name) => text.read.into(),
            None => text.short(lesson.minutes),
        };
        html! {
            <li><button onclick={open(lesson, step.unwrap_or(0), self.on)}>
                { self.mark(lesson) }<b>{ lesson.title.clone() }</b>
                <small>{ lesson.topic.clone() }<span>{ state }</span></small>
            </button></li>
        }
    }
}

/// A chapter's picture has raft, the four parts in a member's memory, and the two on its disk. `course.css` lights some of them.
const PICTURE_PARTS: usize = 7;
