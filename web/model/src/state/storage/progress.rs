//! Which lessons were read, and where the reader stopped. Only this device knows that.

use super::{
    device::{Device, Shelf},
    work,
};
use serde::{Deserialize, Serialize};
use std::collections::BTreeMap;

#[derive(Clone, Default, PartialEq, Debug, Serialize, Deserialize)]
pub struct Progress {
    read: Vec<String>,
    /// The fewest moves for each solved task, by its address. Earlier releases didn't count them.
    pub solved: BTreeMap<String, Option<usize>>,
    /// The lesson that was open last and isn't finished, and its step.
    pub place: Option<(String, usize)>,
    /// The visitor has opened “etcd in two minutes”.
    pub has_seen_introduction: bool,
}

impl Progress {
    pub fn load(device: &dyn Device) -> Progress {
        let read = device.get(Shelf::Lasting, READ).unwrap_or_default();
        let place = device.get(Shelf::Lasting, PLACE);
        let place = place.as_ref().and_then(|it| it.split_once(' '));
        let solved =
            device.get(Shelf::Lasting, SOLVED).and_then(|text| serde_json::from_str(&text).ok());
        Progress {
            solved: solved.unwrap_or_else(|| migrate_solved(device)),
            has_seen_introduction: device.get(Shelf::Lasting, INTRODUCTION).is_some(),
            read: read.split_whitespace().map(str::to_string).collect(),
            place: place.and_then(|(name, step)| Some((name.into(), step.parse().ok()?))),
        }
    }

    pub(crate) fn store(&self, device: &dyn Device) {
        let _ = device.set(Shelf::Lasting, READ, &self.read.join(" "));
        store_solved(device, &self.solved);
        if let Some((name, step)) = &self.place {
            reach(device, name, *step);
        }
        if self.has_seen_introduction {
            let _ = device.set(Shelf::Lasting, INTRODUCTION, "seen");
        }
    }

    /// Adds the progress that was made after this.
    pub(crate) fn add(&mut self, later: Progress) {
        self.read.retain(|name| !later.has_read(name));
        self.read.extend(later.read);
        for (address, moves) in later.solved {
            let best = self.solved.entry(address).or_default();
            *best = best.iter().copied().chain(moves).min();
        }
        self.place = later.place.or(self.place.take());
        self.has_seen_introduction |= later.has_seen_introduction;
    }

    pub fn has_read(&self, name: &str) -> bool {
        self.read.iter().any(|known| known == name)
    }

    pub fn has_begun_reading(&self) -> bool {
        self.place.is_some() || !self.read.is_empty()
    }

    pub fn note_introduction(&mut self, device: &dyn Device) {
        self.has_seen_introduction = true;
        let _ = device.set(Shelf::Lasting, INTRODUCTION, "seen");
    }

    /// Remembers a solved task, unless it was solved in as few moves before.
    pub fn solve(&mut self, device: &dyn Device, address: String, moves: usize) {
        if self.solved.get(&address).is_some_and(|best| best.is_some_and(|best| best <= moves)) {
            return;
        }

        // another tab may have solved more
        self.solved.extend(Progress::load(device).solved);
        let best = self.solved.entry(address).or_default();
        *best = Some(best.map_or(moves, |best| best.min(moves)));
        store_solved(device, &self.solved);
    }

    pub fn last_read(&self) -> Option<&str> {
        self.read.last().map(String::as_str)
    }

    /// Returns the step at which the reader stopped, if that was in this lesson.
    pub fn step_in(&self, name: &str) -> Option<usize> {
        self.place.as_ref().filter(|(open, _)| open == name).map(|(_, step)| *step)
    }
}

/// In earlier releases, only the work said that a task was solved. Starting again removes that work.
fn migrate_solved(device: &dyn Device) -> BTreeMap<String, Option<usize>> {
    let solved =
        BTreeMap::from_iter(work::solved_tasks(device).into_iter().map(|task| (task, None)));
    if !solved.is_empty() {
        store_solved(device, &solved);
    }
    solved
}

/// From now on, solved work is no proof of a win. It may have come in a friend's link.
pub fn end_migration(device: &dyn Device) {
    store_solved(device, &Progress::load(device).solved);
}

fn store_solved(device: &dyn Device, solved: &BTreeMap<String, Option<usize>>) {
    let _ = device.set(
        Shelf::Lasting,
        SOLVED,
        &serde_json::to_string(solved).expect("it's plain data"),
    );
}

pub fn reach(device: &dyn Device, name: &str, step: usize) {
    let _ = device.set(Shelf::Lasting, PLACE, &format!("{name} {step}"));
}

/// Remembers that this lesson was read to its end.
pub fn finish(device: &dyn Device, name: &str) {
    let mut progress = Progress::load(device);
    // the course goes on after the last one in this list
    progress.read.retain(|known| known != name);
    progress.read.push(name.into());
    let _ = device.set(Shelf::Lasting, READ, &progress.read.join(" "));
    device.remove(Shelf::Lasting, PLACE);
}

pub fn forget(device: &dyn Device) {
    device.remove(Shelf::Lasting, READ);
    device.remove(Shelf::Lasting, INTRODUCTION);
    device.remove(Shelf::Lasting, SOLVED);
    device.remove(Shelf::Lasting, PLACE);
}

const READ: &str = "etcdscope-lessons";
const INTRODUCTION: &str = "etcdscope-introduction";
const SOLVED: &str = "etcdscope-solved";
const PLACE: &str = "etcdscope-lesson-place";
