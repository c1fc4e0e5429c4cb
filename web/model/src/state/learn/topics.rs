//! What belongs to each topic. `static/lessons/en/course.md` says that, with lines like these:
//!
//! ```text
//! made of: 06-reading | 13-a-get                      lessons, the main one first
//! made of: story.get | minority-read | experiments.8  examples: a story, a file, a step of a file
//! made of: challenges.6
//! ```

use crate::state::{story::stories::StoryId, ui::learn::TopicId};
use engine::lab::lesson::{
    Lesson, LessonKind, Paragraph, Step,
    course::{CHALLENGES, COURSE},
};
use std::rc::Rc;

#[derive(PartialEq, Debug)]
pub struct Topic {
    pub id: TopicId,
    pub title: String,
    pub question: Paragraph,
    pub summary: Paragraph,
    /// The main one comes first.
    pub lessons: Vec<Rc<Lesson>>,
    pub examples: Vec<Example>,
    /// Indexes into the steps of [`CHALLENGES`].
    pub challenges: Vec<usize>,
}

/// Something to watch, and then take over.
#[derive(Clone, PartialEq, Debug)]
pub enum Example {
    Story(StoryId),
    /// A file, and the step at which the example begins.
    File(String, usize),
}

/// Returns the topics. Whatever a line names that doesn't exist is left out, and a test finds it.
pub(crate) fn read(all: &[Rc<Lesson>]) -> Vec<Topic> {
    let steps = all.iter().filter(|it| it.name == COURSE).flat_map(|course| &course.steps);
    steps.zip(TopicId::ALL).map(|(step, id)| topic(id, step, all)).collect()
}

fn topic(id: TopicId, step: &Step, all: &[Rc<Lesson>]) -> Topic {
    let (mut lessons, mut examples, mut challenges) = (Vec::new(), Vec::new(), Vec::new());
    for address in &step.made_of {
        let (name, rest) = address.split_once('.').unwrap_or((address, "1"));
        if name == "story" {
            examples.extend(StoryId::named(rest).map(Example::Story));
        }

        let Some(file) = all.iter().find(|it| it.name == name) else { continue };
        let Some(at) = (0..file.steps.len()).find(|at| rest.parse() == Ok(at + 1)) else {
            continue;
        };
        if name == CHALLENGES {
            challenges.push(at);
        } else if file.kind == LessonKind::Example {
            examples.push(Example::File(name.into(), at));
        } else {
            lessons.push(file.clone());
        }
    }

    let paragraph = |at: usize| step.text.get(at).cloned().unwrap_or_default();
    let title = step.title.clone();
    Topic {
        id,
        title,
        question: paragraph(0),
        summary: paragraph(1),
        lessons,
        examples,
        challenges,
    }
}
