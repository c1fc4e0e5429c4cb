//! Lessons that refer to other lessons: the course with its topics, the lecture, and the addresses of earlier releases.

use super::{Lesson, LessonKind, Step};
use crate::lab::script::syntax::scenario;

/// The file whose steps are the topics. Each is made of lessons, examples and challenges.
pub const COURSE: &str = "course";
/// The file whose steps are slides. One that is made of other lessons' steps stands for those.
pub const LECTURE: &str = "how-etcd-works";
/// An older lecture. Its list of steps never changes, because links point into it.
pub const CLASS: &str = "class";
/// An earlier way into the course, which only links lead to. Its steps are those of other lessons.
pub const SHORT_COURSE: &str = "half-an-hour";
/// The lesson to begin with. It's in no topic.
pub const FIRST_LESSON: &str = "build-etcd";
/// The file whose steps are the challenges. Each has a question, and is made of a lesson's task.
pub const CHALLENGES: &str = "challenges";
/// The file with tasks as they were before their commands changed. Each is made of today's step.
pub const EARLIER_TASKS: &str = "earlier-tasks";

impl Lesson {
    /// Returns true if a step that is `made of:` other lessons' steps stands for those.
    pub fn borrows_steps(&self) -> bool {
        self.kind == LessonKind::Lecture || self.name == SHORT_COURSE
    }
}

/// Puts the course's lessons first, in reading order, and gives the lectures the steps that they name.
pub fn arrange(mut rest: Vec<Lesson>) -> Vec<Lesson> {
    for at in 0..rest.len() {
        if rest[at].borrows_steps() {
            rest[at].steps = slides(&rest, &rest[at]);
        }
    }

    let topics = rest.iter().filter(|it| it.name == COURSE).flat_map(|it| &it.steps);
    let order: Vec<String> = topics.flat_map(|topic| &topic.made_of).cloned().collect();
    let mut all = Vec::new();
    for name in std::iter::once(FIRST_LESSON.into()).chain(order) {
        all.extend(rest.iter().position(|it| it.name == name).map(|at| rest.remove(at)));
    }
    all.append(&mut rest);
    all
}

/// Returns a lecture's steps, with the borrowed ones in place of each that names some. Addresses look like `05-compacted.2`.
fn slides(all: &[Lesson], lecture: &Lesson) -> Vec<Step> {
    let find = |address: &String| {
        let (name, number) = address.split_once('.')?;
        let lesson = all.iter().find(|it| it.name == name)?;
        let step = number.parse::<usize>().ok()?.checked_sub(1)?;
        (step < lesson.steps.len()).then(|| alone(lesson, step))
    };
    let slides = lecture.steps.iter().flat_map(|step| {
        let borrowed: Vec<_> = step.made_of.iter().filter_map(find).collect();
        if borrowed.is_empty() { vec![step.clone()] } else { borrowed }
    });
    slides.collect()
}

/// Returns a step with all commands that lead to it, and without its side figures.
fn alone(lesson: &Lesson, at: usize) -> Step {
    let step = &lesson.steps[at];
    let before = if lesson.apart { &[] } else { &lesson.steps[..at] };
    let mut lab = vec![scenario::short_line(&lesson.cluster)];
    lab.extend(before.iter().flat_map(Step::whole).chain(&step.lab).cloned());
    Step { lab, old_addresses: Vec::new(), side_figures: Vec::new(), ..step.clone() }
}

/// Returns the step that an earlier release had in a lesson that is gone. Steps count from 0.
pub fn moved(lesson: &Lesson, name: &str, step: usize) -> Option<usize> {
    let address = format!("{name}.{}", step + 1);
    lesson.steps.iter().position(|step| step.old_addresses.contains(&address))
}
