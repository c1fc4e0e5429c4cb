//! Lessons that refer to other lessons: the course with its chapters, the class, and the addresses of earlier releases.

use super::{Lesson, Step};
use crate::lab::script::Command;

/// The file whose steps are the chapters. Each is made of lessons.
pub const COURSE: &str = "course";
/// The file whose steps are the parts of the class, with the teacher's notes. Each is made of other lessons' steps.
pub const CLASS: &str = "class";

impl Lesson {
    /// Returns true if readers look up one step instead of reading one after the other.
    pub fn is_collection(&self) -> bool {
        self.apart && self.name != COURSE && self.name != CLASS
    }
}

/// Puts the course's lessons first, in reading order, and replaces the notes of the class by the steps that they name.
pub fn arrange(mut rest: Vec<Lesson>) -> Vec<Lesson> {
    let parts = |all: &[Lesson], name: &str| -> Vec<String> {
        let steps = all.iter().filter(|it| it.name == name).flat_map(|it| &it.steps);
        steps.flat_map(|step| &step.made_of).cloned().collect()
    };
    let steps: Vec<Step> = parts(&rest, CLASS).iter().filter_map(|it| alone(&rest, it)).collect();
    if let Some(class) = rest.iter_mut().find(|it| it.name == CLASS).filter(|_| !steps.is_empty()) {
        class.steps = steps;
    }
    let mut all = Vec::new();
    for name in parts(&rest, COURSE) {
        all.extend(rest.iter().position(|it| it.name == name).map(|at| rest.remove(at)));
    }
    all.append(&mut rest);
    all
}

/// Returns the step at an address such as `05-compacted.2`, with all commands that lead to it.
fn alone(all: &[Lesson], address: &str) -> Option<Step> {
    let (name, number) = address.split_once('.')?;
    let lesson = all.iter().find(|it| it.name == name)?;
    let (step, before) = lesson.steps.get(..number.parse().ok()?)?.split_last()?;
    let mut lab = vec![Command::Cluster(lesson.cluster.clone()).to_string()];
    lab.extend(before.iter().filter(|_| !lesson.apart).flat_map(Step::whole).cloned());
    lab.extend(step.lab.iter().cloned());
    Some(Step { lab, old_addresses: Vec::new(), ..step.clone() })
}

/// Returns the step that an earlier release had in a lesson that is gone. Steps count from 0.
pub fn moved(lesson: &Lesson, name: &str, step: usize) -> Option<usize> {
    let address = format!("{name}.{}", step + 1);
    lesson.steps.iter().position(|step| step.old_addresses.contains(&address))
}
