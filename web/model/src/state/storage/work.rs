//! A reader's work on the step of a lesson, as the browser stores it.

use super::{
    device::{Device, NotStored, Shelf},
    visit::Visit,
};
use crate::state::{
    address::{
        OWN,
        link::{pack_to_keep, share_text, unpack_kept},
    },
    lab::{
        Lab, Owner, clock::playback::Playhead, experiment::Click, terminal::transcript::Transcript,
    },
    lesson::session::{Answers, LessonSession},
    story::cursor::StoryCursor,
};
use engine::{
    base::{MachineId, hash::sum::fnv1a},
    lab::{
        lesson::Step,
        script::{Command, share::open},
    },
    sim::MomentId,
};
use serde::{Deserialize, Serialize};

/// A run, and the place in it that the visitor was looking at.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Bookmark {
    /// The packed share text.
    run: String,
    pub playhead: Playhead,
    /// The moment at which the story on the map began, and how many of its steps have happened.
    story: Option<(MomentId, usize)>,
    excused: MomentId,
    #[serde(default)]
    transcript: Transcript,
    /// The member with the plug.
    #[serde(default)]
    plug: Option<u64>,
    #[serde(default)]
    clicks: Vec<Click>,
}

impl Bookmark {
    /// Returns `None` if the run is never stored: it's live, on the visitor's own files, or too long.
    pub fn new(
        device: &dyn Device,
        lab: &Lab,
        playhead: Playhead,
        following: Option<&StoryCursor>,
    ) -> Option<Bookmark> {
        if lab.is_live() {
            return None;
        }
        Some(Bookmark {
            run: pack_to_keep(&share_text(lab.timeline()).ok()?),
            playhead,
            story: following.map(|it| (it.story.id, it.done)),
            excused: lab.excused,
            transcript: lab.terminals.transcript(&|text| device.translate(text)),
            plug: lab.composer.member.map(|id| id.0),
            clicks: lab.clicks.clone(),
        })
    }

    pub fn text(&self) -> Option<String> {
        unpack_kept(&self.run)
    }

    /// Puts the run into a lab. Returns false if the text is damaged.
    pub fn open(&self, lab: &mut Lab) -> bool {
        let Some(timeline) = self.text().and_then(|text| open::read(&text).ok()) else {
            return false;
        };
        lab.put(timeline);
        lab.excused = self.excused;
        self.restore(lab);
        true
    }

    /// Restores the playhead, the terminals, the plug and the clicks in a lab that has the run.
    pub fn restore(&self, lab: &mut Lab) {
        lab.return_to(self.playhead);
        lab.restore(&self.transcript);
        lab.composer.member = self.plug.map(MachineId);
        lab.clicks.clone_from(&self.clicks);
    }

    pub fn following(&self, lab: &Lab) -> Option<StoryCursor> {
        self.story.and_then(|(began, done)| StoryCursor::at(began, done, lab))
    }
}

/// The work on one step.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Work {
    pub bookmark: Bookmark,
    pub answers: Answers,
    /// The [`task`] that it was done for.
    task: u64,
    /// A new number after each change. It tells a tab whether another one has stored its work since.
    pub stamp: Option<u32>,
    is_linked: bool,
}

impl Work {
    pub fn new(
        device: &dyn Device,
        reading: &LessonSession,
        lab: &Lab,
        playhead: Playhead,
    ) -> Option<Work> {
        Some(Work {
            bookmark: Bookmark::new(device, lab, playhead, reading.following.as_ref())?,
            answers: reading.answers.clone(),
            task: task(reading),
            stamp: reading.stamp,
            is_linked: reading.is_linked,
        })
    }

    pub fn load(device: &dyn Device, name: &str) -> Option<Work> {
        serde_json::from_str(&device.get(Shelf::Lasting, name)?).ok()
    }

    /// Stores the work under its step's [`name`].
    ///
    /// # Errors
    /// The browser refuses.
    pub fn store(&self, device: &dyn Device, name: &str) -> Result<(), NotStored> {
        device.set(Shelf::Lasting, name, &serde_json::to_string(self).expect("it's plain data"))
    }

    /// Returns false if the step has other commands or another bet by now.
    pub fn fits(&self, reading: &LessonSession) -> bool {
        is_task_of(self.task, reading)
    }

    /// Continues the work. Returns false, and changes nothing, if that isn't possible.
    pub fn resume(&self, reading: &mut LessonSession, lab: &mut Lab) -> bool {
        if !self.fits(reading) || !self.bookmark.open(lab) {
            return false;
        }
        lab.keeping.owner = if self.answers.has_acted { Owner::Reader } else { Owner::Guide };
        reading.answers = self.answers.clone();
        reading.adopt_run(lab.timeline());
        reading.stamp = self.stamp;
        reading.is_linked = self.is_linked;
        reading.following = self.bookmark.following(lab);
        if self.bookmark.playhead.playing {
            reading.replay_outcome(lab);
        }
        true
    }
}

/// The step that a kept run comes from, and returns to.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Origin {
    /// The lesson's name in addresses, and its step counted from 0.
    pub lesson: String,
    pub step: usize,
    /// The lesson's title, because the earlier runs are listed before the lessons are loaded.
    pub title: String,
    /// The text of a teacher's own lesson, which a later visit doesn't have.
    pub own_lesson: Option<String>,
    /// The [`task`] that the run was made for.
    task: u64,
    pub answers: Answers,
    /// The step offers to bring the run back.
    pub is_offered: bool,
}

impl Origin {
    pub fn new(
        reading: &LessonSession,
        answers: Answers,
        visit: &Visit,
        is_offered: bool,
    ) -> Origin {
        let own_lesson = if reading.is_ours { None } else { visit.own_lesson.clone() };
        Origin {
            lesson: name_in_address(reading).into(),
            step: reading.step,
            title: reading.lesson.title.clone(),
            own_lesson: own_lesson.map(|own| own.text),
            task: task(reading),
            answers,
            is_offered,
        }
    }

    /// Returns true if this is the step, and it still has the same commands and the same bet.
    pub fn fits(&self, reading: &LessonSession) -> bool {
        self.step == reading.step
            && self.lesson == name_in_address(reading)
            && is_task_of(self.task, reading)
    }
}

/// Returns the name that a lesson has in addresses.
pub fn name_in_address(reading: &LessonSession) -> &str {
    if reading.is_ours { &reading.lesson.name } else { OWN }
}

/// Returns the name under which the work on a step is stored. A teacher's lesson has no name that lasts from its file to its
/// links, so its task stands for it.
pub fn name(reading: &LessonSession) -> String {
    if reading.is_ours {
        format!("{WORK}{}.{}", reading.lesson.name, reading.step + 1)
    } else {
        format!("{WORK}{OWN}-{:x}.{}", task(reading), reading.step + 1)
    }
}

/// Returns the names under which earlier releases stored the work on a step.
pub fn old_names(reading: &LessonSession) -> Vec<String> {
    let addresses = reading.step().old_addresses.iter().filter(|_| reading.is_ours);
    addresses.map(|address| format!("{WORK}{address}")).collect()
}

/// Removes the work on all steps.
pub fn forget(device: &dyn Device) {
    for name in device.names(Shelf::Lasting).iter().filter(|name| name.starts_with(WORK)) {
        device.remove(Shelf::Lasting, name);
    }
}

/// Returns a checksum of the step's cluster, bet and goal. Other wording and another language leave it as it is.
fn task(reading: &LessonSession) -> u64 {
    let step = &reading.lesson.steps[reading.step];
    checksum(&commands_before(reading), step, &clauses(step))
}

/// Returns true if a checksum is that of the step, today or in an earlier release. Another goal is
/// no reason to take work off one of our steps, because today's goal can judge it.
fn is_task_of(sum: u64, reading: &LessonSession) -> bool {
    let step = &reading.lesson.steps[reading.step];
    if !reading.is_ours || step.goal.is_none() {
        return sum == task(reading);
    }

    let earlier = reading.earlier_versions().map(|(_, step)| (step.lab.clone(), step));
    std::iter::once((commands_before(reading), step)).chain(earlier).any(|(commands, step)| {
        let replaced = EARLIER_GOALS.lines().filter(|line| !line.starts_with('#'));
        let replaced = replaced.map(|line| line.split(" | ").map(String::from).collect());
        std::iter::once(clauses(step))
            .chain(replaced)
            .any(|goal: Vec<String>| sum == checksum(&commands, step, &goal))
    })
}

/// Returns the commands that lead to the open step.
fn commands_before(reading: &LessonSession) -> Vec<String> {
    let lesson = &reading.lesson;
    let earlier = if lesson.apart { &[] } else { &lesson.steps[..reading.step] };
    let mut lines = vec![Command::Cluster(lesson.cluster.clone()).to_string()];
    lines.extend(earlier.iter().flat_map(Step::whole).cloned());
    lines.extend(lesson.steps[reading.step].lab.iter().cloned());
    lines
}

fn clauses(step: &Step) -> Vec<String> {
    let marks = step.goal.iter().flat_map(|goal| &goal.marks);
    marks.map(|(clause, _)| clause.to_string()).collect()
}

/// Returns a checksum of the commands that lead to a step, of its bet, and of a goal's clauses.
fn checksum(commands: &[String], step: &Step, goal: &[String]) -> u64 {
    let mut lines = commands.to_vec();
    if let Some(predict) = &step.predict {
        lines.extend(predict.then.iter().cloned());
        lines.extend(predict.choices.iter().map(|choice| choice.clause.to_string()));
    }
    lines.extend_from_slice(goal);
    fnv1a(lines.join("\n").as_bytes())
}

/// Returns the addresses of the tasks whose stored work has reached the goal.
pub(super) fn solved_tasks(device: &dyn Device) -> Vec<String> {
    let is_solved = |work: Work| work.answers.reached_at.is_some() && !work.answers.is_solved;
    let solved = device.names(Shelf::Lasting).into_iter().filter_map(|name| {
        let address = name.strip_prefix(WORK)?;
        is_solved(Work::load(device, &name)?).then(|| address.into())
    });
    solved.collect()
}

const EARLIER_GOALS: &str = include_str!("earlier-goals.txt");
const WORK: &str = "etcdscope-work-";
