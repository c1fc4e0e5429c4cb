//! Tells what happens inside one member, in steps that a beginner can follow: a write, a read, a
//! watcher, a lease, a segment, a snapshot or a crash.
//!
//! A step is about one place in the member, and has a headline and a sentence or two. The page
//! draws it inside the member, and `path` prints it. The single messages and checks that
//! [`super::path`] finds are the details of the steps.
//!
//! Like a path, a story is worked out from the recorded moments, and is named by the moment at
//! which it begins.

#![expect(clippy::wildcard_enum_match_arm, reason = "a story picks its steps out of all events")]

mod apply;
mod builder;
mod crash;
mod kind;
mod lease;
mod read;
mod snapshot;
mod watch;
mod write;

use super::{
    Answer,
    fate::Fate,
    path::{self, Begun, Followed, PathStep},
};
use crate::{
    base::{Bytes, Index, MachineId, Text, Time},
    etcd::{
        etcdctl::Task,
        lease::LeaseId,
        server::{self, Request, trace::Snapshot},
        wal,
    },
    sim::{Action, ClientId, MomentId, What, timeline::Timeline, trace::Machine},
};
use builder::Builder;
pub use kind::Kind;

/// One thing, followed through one member.
#[derive(Clone, PartialEq, Debug)]
pub struct Story {
    /// The moment at which it began.
    pub id: MomentId,
    /// The member in which it plays.
    pub member: MachineId,
    pub focus: Focus,
    /// In the order of their moments, including those after the playhead.
    pub steps: Vec<Step>,
    /// True if no more steps will come.
    pub over: bool,
    /// What it's waiting for at the playhead.
    pub waits: Option<Answer>,
    /// What has become of it at the playhead, if it's a write and its client doesn't know.
    pub fate: Option<Fate>,
}

/// The things that a story is about.
#[derive(Clone, Default, PartialEq, Debug)]
pub struct Focus {
    pub request: Option<Request>,
    /// The ID in the request's entry. Another entry may take the same index.
    pub request_id: Option<u64>,
    pub index: Option<Index>,
    /// The revision that is written, read, compacted or watched from.
    pub revision: Option<i64>,
    /// How many sub revisions that revision has, if the story writes it.
    pub changes: i64,
    /// The first few keys.
    pub keys: Vec<Bytes>,
    pub lease: Option<LeaseId>,
    /// The client whose watcher is followed.
    pub watcher: Option<ClientId>,
    /// The number of a segment of the WAL.
    pub segment: Option<u64>,
}

/// One step of a story.
#[derive(Clone, PartialEq, Debug)]
pub struct Step {
    pub moment: MomentId,
    pub at: Time,
    pub kind: Kind,
    /// A few words, for the list of steps.
    pub title: Text,
    pub headline: Text,
    /// One or two sentences below the headline.
    pub text: Text,
    /// The members whose answers count in this step.
    pub acks: Vec<MachineId>,
    /// The store's revision at this step, if later steps of the same moment go beyond it.
    pub revision: Option<i64>,
    /// The messages and checks that led to this step.
    pub details: Vec<PathStep>,
}

impl Story {
    /// Returns the story that begins at a moment, if one does.
    pub fn at(timeline: &Timeline, id: MomentId) -> Option<Story> {
        let acts = timeline.acts();
        let act = acts.binary_search_by_key(&id, |act| act.moment).ok().map(|at| &acts[at].action);
        if let Some(Action::Call { client, call }) = act {
            match &call.task {
                Some(Task::Watch { create, interactive: false, .. }) => {
                    return Some(watch::story(timeline, id, *client, create));
                }
                Some(Task::KeepAlive { id: lease, .. }) => {
                    return Some(lease::keep_alive(timeline, id, *lease, &call.request));
                }
                _ => {}
            }
        }
        let begun = path::begun_at(timeline, id);
        match begun {
            Some(Begun { what: Followed::Events { .. }, .. }) | None => {
                of_disk(timeline, id).or_else(|| Some(Story::of(timeline, begun?)))
            }
            Some(begun) => Some(Story::of(timeline, begun)),
        }
    }

    /// Returns the story of a request, of events for watchers, or of a lease that expires.
    pub(crate) fn of(timeline: &Timeline, begun: Begun) -> Story {
        let path = path::follow(timeline, begun);
        let mut builder = Builder::new(timeline, path.id, path::member(timeline, &path));
        (builder.story.over, builder.story.waits) = (path.over, path.waits.clone());
        builder.story.fate = path.fate().cloned();
        match &path.what {
            Followed::Request { request, .. } => {
                builder.story.focus.request = Some(request.clone());
                match path::is_write(request) {
                    true => write::add_steps(&mut builder, &path),
                    false => read::add_steps(&mut builder, &path, request),
                }
            }
            Followed::Expiry { .. } => write::add_steps(&mut builder, &path),
            Followed::Events { .. } => watch::events(&mut builder, &path),
        }
        builder.end()
    }

    /// Returns the newest story that has had a step of this [kind](Kind::name) by now, and the place of that step.
    pub(crate) fn with_step(
        timeline: &Timeline,
        kind: &str,
        member: Option<MachineId>,
    ) -> Option<(Story, usize)> {
        let cursor = timeline.cursor();
        let stories = (1..=cursor).rev().filter_map(|id| Story::at(timeline, id)).take(STORIES_MAX);
        stories.filter(|it| member.is_none_or(|id| id == it.member)).find_map(|story| {
            let at =
                story.steps.iter().position(|it| it.moment <= cursor && it.kind.name() == kind)?;
            Some((story, at))
        })
    }

    /// Returns the place of the last step up to a moment.
    pub fn step_at(&self, moment: MomentId) -> Option<usize> {
        self.steps.iter().rposition(|step| step.moment <= moment)
    }
}

/// How many stories are searched for a step.
const STORIES_MAX: usize = 300;

/// Returns the story of a crash, a snapshot or a full segment.
fn of_disk(timeline: &Timeline, id: MomentId) -> Option<Story> {
    // the later decision of a moment is the rarer one
    timeline.moment(id)?.traces.iter().rev().find_map(|trace| {
        let mut builder = Builder::new(timeline, id, trace.member);
        match trace.what {
            What::Machine(Machine::CrashLost { .. }) => crash::add_steps(&mut builder)?,
            What::Server(server::Trace::Wal(wal::Trace::Cut { .. })) => {
                snapshot::segment(&mut builder)?;
            }
            What::Server(server::Trace::Snapshot(Snapshot::SnapshotTriggered {
                applied,
                count,
                ..
            })) => snapshot::take(&mut builder, applied, count),
            What::Server(server::Trace::Snapshot(Snapshot::SnapshotSending {
                to, index, ..
            })) => snapshot::send(&mut builder, to, index)?,
            _ => return None,
        }
        Some(builder.end())
    })
}
