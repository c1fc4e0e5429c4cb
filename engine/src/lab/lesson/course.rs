//! Lessons that refer to other lessons: the course with its topics, the lecture, and the addresses of earlier releases.

use super::{Lesson, Step, notes::Notes};
use crate::lab::script::syntax::scenario;
use std::collections::BTreeMap;

/// The file whose steps are the topics. Each is made of lessons, examples and challenges.
pub const COURSE: &str = "course";
/// The file whose steps are slides. One that is made of other lessons' steps stands for those.
pub const LECTURE: &str = "how-etcd-works";
/// The lecture's name in earlier releases. Links with it lead to the slides that have an `old address:`.
const OLD_LECTURE: &str = "lecture";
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
    /// Returns true if readers look up one step instead of reading one after the other.
    pub fn is_collection(&self) -> bool {
        self.apart && !self.is_list() && !self.borrows_steps()
    }

    /// Returns true if its steps only refer to other lessons, and aren't read one by one.
    pub fn is_list(&self) -> bool {
        [COURSE, CHALLENGES, EARLIER_TASKS].contains(&&*self.name)
    }

    /// Returns true if its steps are slides, which a teacher talks about.
    pub fn is_lecture(&self) -> bool {
        [LECTURE, OLD_LECTURE, CLASS].contains(&&*self.name)
    }

    /// Returns true if a step that is `made of:` other lessons' steps stands for those.
    pub fn borrows_steps(&self) -> bool {
        self.is_lecture() || self.name == SHORT_COURSE
    }
}

/// Puts the course's lessons first, in reading order, and gives the lectures the steps that they name.
pub fn arrange(all: Vec<Lesson>) -> Vec<Lesson> {
    arrange_with_notes(all, &mut BTreeMap::new())
}

/// Like [`arrange`]. A borrowed step brings its pictures and conditions along, in the `notes` by their lessons' names.
pub fn arrange_with_notes(
    mut rest: Vec<Lesson>,
    notes: &mut BTreeMap<String, Notes>,
) -> Vec<Lesson> {
    for at in 0..rest.len() {
        if !rest[at].borrows_steps() {
            continue;
        }
        let slides = slides(&rest, &rest[at]);
        let pictures = slides.iter().map(|(lesson, step)| {
            let pictures = notes.get(&lesson.name).and_then(|it| it.pictures.get(*step));
            pictures.cloned().unwrap_or_default()
        });
        let pictures = pictures.collect();
        let conditions = slides.iter().enumerate().filter_map(|(slide, (lesson, step))| {
            Some((slide, notes.get(&lesson.name)?.conditions.get(step)?.clone()))
        });
        let conditions = conditions.collect();
        let knobs = slides.iter().enumerate().filter_map(|(slide, (lesson, step))| {
            Some((slide, notes.get(&lesson.name)?.knob(*step)?.clone()))
        });
        let knobs = knobs.collect();
        // a borrowed step stands alone, so only the lecture's own keep their side figures
        let own_slides =
            slides.iter().enumerate().filter(|(_, (lesson, _))| lesson.name == rest[at].name);
        let sides = own_slides.filter_map(|(slide, (lesson, step))| {
            Some((slide, notes.get(&lesson.name)?.sides.get(step)?.clone()))
        });
        let sides = sides.collect();

        let steps = slides.iter().map(|(lesson, step)| {
            let is_own = lesson.name == rest[at].name;
            if is_own { lesson.steps[*step].clone() } else { alone(lesson, *step) }
        });
        rest[at].steps = steps.collect();
        let own = notes.entry(rest[at].name.clone()).or_default();
        (own.pictures, own.conditions, own.knobs, own.sides) = (pictures, conditions, knobs, sides);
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

/// Returns the lesson and the step that each slide comes from. Addresses look like `05-compacted.2`.
fn slides<'a>(all: &'a [Lesson], lecture: &'a Lesson) -> Vec<(&'a Lesson, usize)> {
    let find = |address: &String| {
        let (name, number) = address.split_once('.')?;
        let lesson = all.iter().find(|it| it.name == name)?;
        let step = number.parse::<usize>().ok()?.checked_sub(1)?;
        (step < lesson.steps.len()).then_some((lesson, step))
    };
    let slides = lecture.steps.iter().enumerate().flat_map(|(at, step)| {
        let borrowed: Vec<_> = step.made_of.iter().filter_map(find).collect();
        if borrowed.is_empty() { vec![(lecture, at)] } else { borrowed }
    });
    slides.collect()
}

/// Returns a step with all commands that lead to it.
fn alone(lesson: &Lesson, at: usize) -> Step {
    let step = &lesson.steps[at];
    let before = if lesson.apart { &[] } else { &lesson.steps[..at] };
    let mut lab = vec![scenario::short_line(&lesson.cluster)];
    lab.extend(before.iter().flat_map(Step::whole).chain(&step.lab).cloned());
    Step { lab, old_addresses: Vec::new(), ..step.clone() }
}

/// Returns the step that an earlier release had in a lesson that is gone. Steps count from 0.
pub fn moved(lesson: &Lesson, name: &str, step: usize) -> Option<usize> {
    let address = format!("{name}.{}", step + 1);
    lesson.steps.iter().position(|step| step.old_addresses.contains(&address))
}
