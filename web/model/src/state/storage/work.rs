//! A reader's work on the step of a lesson, as the browser stores it.

use super::{
    choices::Choices,
    device::{Device, NotStored, Shelf},
    visit::Visit,
};
use crate::state::{
    address::{
        OWN,
        link::{self, pack_to_keep, unpack_kept},
    },
    lab::{
        Lab, Owner, clock::playback::Playhead, experiment::Click, stand_ins::StandIns,
        terminal::transcript::Transcript,
    },
    lesson::session::{Answers, LessonSession},
    story::cursor::StoryCursor,
};
use account::survey::is_private;
use engine::{
    base::{MachineId, hash::sum::fnv1a},
    lab::{
        lesson::Step,
        script::{share::open, syntax::scenario},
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
    choices: Choices,
    #[serde(default)]
    clicks: Vec<Click>,
    /// The run has an action of the visitor's.
    #[serde(default)]
    pub has_work: bool,
}

impl Bookmark {
    /// Returns `None` if the run is never stored: it's live, private or too long. The passwords in the `public` commands stay.
    pub fn new(
        device: &dyn Device,
        lab: &Lab,
        playhead: Playhead,
        story_cursor: Option<&StoryCursor>,
        public: &[&str],
    ) -> Option<Bookmark> {
        if lab.is_live() || is_private(lab.timeline()) {
            return None;
        }

        let mut stand_ins = StandIns::new(lab.timeline(), public);
        let run = pack_to_keep(&link::write(lab.timeline(), &mut stand_ins).ok()?);
        let mut transcript = lab.terminals.transcript(&|text| device.translate(text));
        transcript.hide_passwords(&mut stand_ins);
        Some(Bookmark {
            run,
            playhead,
            story: story_cursor.map(|it| (it.story.id, it.done)),
            excused: lab.excused,
            transcript,
            plug: lab.composer.member.map(|id| id.0),
            choices: Choices::new(&lab.composer),
            clicks: lab.clicks.clone(),
            has_work: lab.is_worth_keeping(),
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

    /// Restores the playhead, the terminals, the composer and the clicks in a lab that has the run.
    pub fn restore(&self, lab: &mut Lab) {
        lab.restore(&self.transcript);
        lab.return_to(self.playhead);
        lab.composer = self.choices.composer(self.plug.map(MachineId));
        lab.clicks.clone_from(&self.clicks);
    }

    pub fn story_cursor(&self, lab: &Lab) -> Option<StoryCursor> {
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
        session: &LessonSession,
        lab: &Lab,
        playhead: Playhead,
    ) -> Option<Work> {
        let story = session.story_cursor.as_ref();
        Some(Work {
            bookmark: Bookmark::new(device, lab, playhead, story, &session.commands())?,
            answers: session.answers.clone(),
            task: task(session),
            stamp: session.stamp,
            is_linked: session.is_linked,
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

    /// Returns the run's share text if the reader has acted in it.
    pub fn own_text(&self) -> Option<String> {
        if self.answers.has_acted { self.bookmark.text() } else { None }
    }

    /// Returns false if the step has other commands or another question by now.
    pub fn fits(&self, session: &LessonSession) -> bool {
        is_task_of(self.task, session)
    }

    /// Continues the work. Returns false, and changes nothing, if that isn't possible.
    pub fn resume(&self, session: &mut LessonSession, lab: &mut Lab) -> bool {
        if !self.fits(session) || !self.bookmark.open(lab) {
            return false;
        }
        lab.keeping.owner = if self.answers.has_acted { Owner::Reader } else { Owner::Guide };
        session.answers = self.answers.clone();
        session.adopt_run(lab.timeline());
        session.stamp = self.stamp;
        session.is_linked = self.is_linked;
        session.story_cursor = self.bookmark.story_cursor(lab);
        if self.bookmark.playhead.playing {
            session.replay_outcome(lab);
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
    /// The number of its side figure, or 0.
    #[serde(default)]
    pub side: usize,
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
        session: &LessonSession,
        answers: Answers,
        visit: &Visit,
        is_offered: bool,
    ) -> Origin {
        let own_lesson = if session.is_ours { None } else { visit.own_lesson.clone() };
        Origin {
            lesson: name_in_address(session).into(),
            step: session.step,
            side: session.side,
            title: session.lesson.title.clone(),
            own_lesson: own_lesson.map(|own| own.text),
            task: task(session),
            answers,
            is_offered,
        }
    }

    /// Returns the origin of work that was done for another version of the step.
    pub fn displaced(session: &LessonSession, work: &Work, visit: &Visit) -> Origin {
        Origin { task: work.task, ..Origin::new(session, work.answers.clone(), visit, true) }
    }

    /// Returns true if the run is offered at this figure. Displaced work is offered at its whole step.
    pub fn is_offered_at(&self, session: &LessonSession) -> bool {
        let is_at_step = self.step == session.step && self.lesson == name_in_address(session);
        let is_displaced =
            || session.is_ours && session.beside(self.side).is_none_or(|it| !self.fits(&it));
        self.is_offered && is_at_step && (self.fits(session) || is_displaced())
    }

    /// Returns true if this is the step, and it still has the same commands and the same question.
    pub fn fits(&self, session: &LessonSession) -> bool {
        (self.step, self.side) == (session.step, session.side)
            && self.lesson == name_in_address(session)
            && is_task_of(self.task, session)
    }
}

/// Returns the name that a lesson has in addresses.
pub fn name_in_address(session: &LessonSession) -> &str {
    if session.is_ours { &session.lesson.name } else { OWN }
}

/// Returns the name under which the work on a step is stored. A teacher's lesson has no name that lasts from its file to its
/// links, so its task stands for it.
pub fn name(session: &LessonSession) -> String {
    if session.is_ours {
        format!("{WORK}{}", session.address())
    } else {
        format!("{WORK}{OWN}-{:x}.{}", task(session), session.number())
    }
}

/// Returns the names under which earlier releases stored the work on a step.
pub fn old_names(session: &LessonSession) -> Vec<String> {
    let addresses = session.step().old_addresses.iter().filter(|_| session.is_ours);
    addresses.map(|address| format!("{WORK}{address}")).collect()
}

/// Returns the names under which the browser has work.
pub fn stored_names(device: &dyn Device) -> Vec<String> {
    device.names(Shelf::Lasting).into_iter().filter(|name| name.starts_with(WORK)).collect()
}

/// Returns a checksum of the step's cluster, question and goal. Other wording and another language leave it as it is.
fn task(session: &LessonSession) -> u64 {
    let step = session.written();
    checksum(&commands_before(session), step, &clauses(step))
}

/// Returns true if a checksum is that of the step, today or in an earlier release. Another goal is
/// no reason to take work off one of our steps, because today's goal can judge it.
fn is_task_of(sum: u64, session: &LessonSession) -> bool {
    let step = session.written();
    let listed = format!("{} {sum:x}", session.address());
    if session.is_ours && EARLIER_STEPS.lines().any(|line| line == listed) {
        return true;
    }
    if !session.is_ours || step.goal.is_none() {
        return sum == task(session);
    }

    let earlier = session.earlier_versions().map(|(_, step)| (step.lab.clone(), step));
    std::iter::once((commands_before(session), step)).chain(earlier).any(|(commands, step)| {
        let replaced = EARLIER_GOALS.lines().filter(|line| !line.starts_with('#'));
        let replaced = replaced.map(|line| line.split(" | ").map(String::from).collect());
        std::iter::once(clauses(step))
            .chain(replaced)
            .any(|goal: Vec<String>| sum == checksum(&commands, step, &goal))
    })
}

/// Returns the commands that lead to the open step.
fn commands_before(session: &LessonSession) -> Vec<String> {
    let mut lines = vec![scenario::short_line(&session.lesson.cluster)];
    lines.extend(session.earlier_steps().iter().flat_map(Step::whole).cloned());
    lines.extend(session.written().lab.iter().cloned());
    lines
}

fn clauses(step: &Step) -> Vec<String> {
    let marks = step.goal.iter().flat_map(|goal| &goal.marks);
    marks.map(|(clause, _)| clause.to_string()).collect()
}

/// Returns a checksum of the commands that lead to a step, of its question, and of a goal's clauses.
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
const EARLIER_STEPS: &str = include_str!("earlier-steps.txt");
pub(crate) const WORK: &str = "etcdscope-work-";
