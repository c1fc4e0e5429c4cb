//! Collects the steps of a story, and searches the recording for the next one.

use super::{Focus, Kind, Step, Story};
use crate::{
    base::{MachineId, Name, Text, stable_sort::Order},
    etcd::server::{self, EtcdServer},
    lab::insight::{
        kubernetes,
        path::{Path, PathStep, StepKind},
    },
    sim::{MomentId, What, timeline::Timeline, trace::Client},
};

/// A story that is being put together.
pub(super) struct Builder<'a> {
    pub timeline: &'a Timeline,
    pub story: Story,
    /// The details that the next step gets.
    pub details: Vec<PathStep>,
}

impl<'a> Builder<'a> {
    pub(crate) fn new(timeline: &'a Timeline, id: MomentId, member: MachineId) -> Builder<'a> {
        let (focus, steps) = (Focus::default(), Vec::new());
        let story = Story { id, member, focus, steps, over: false, waits: None, fate: None };
        Builder { timeline, story, details: Vec::new() }
    }

    /// Adds a step with its title, its headline and its text.
    pub(crate) fn step(&mut self, moment: MomentId, kind: Kind, words: [Text; 3]) -> &mut Step {
        let [title, headline, text] = words;
        let at = self.timeline.time_of(moment);
        let (acks, details) = (Vec::new(), std::mem::take(&mut self.details));
        let step = Step { moment, at, kind, title, headline, text, acks, revision: None, details };
        self.story.steps.push_mut(step)
    }

    /// Adds a step that is only its last detail.
    pub(crate) fn other(&mut self, step: &PathStep) {
        let words = [step.what.title(), step.what.title(), step.what.detail()];
        self.step(step.moment, Kind::Other, words);
    }

    /// Adds the steps that any request can have. Returns false if this isn't one of them.
    pub(crate) fn of_any_request(&mut self, step: &PathStep) -> bool {
        let (kind, words) = match &step.what {
            StepKind::Waits { member } | StepKind::NoLeader { member, .. } => (
                Kind::Waits,
                [
                    text!("No leader"),
                    text!("{} doesn't know a leader.", member),
                    text!("Your request waits until there is one, or until its time is over."),
                ],
            ),
            StepKind::Denied { member, .. }
            | StepKind::OverQuota { member, .. }
            | StepKind::LeaderChanged { member } => (
                Kind::Refused,
                [text!("It fails"), text!("Your request fails at {}.", member), step.what.detail()],
            ),
            StepKind::GaveUp { .. } => (
                Kind::GaveUp,
                [
                    text!("No answer"),
                    text!("You get no answer in time."),
                    text!("A timeout doesn't tell you whether your request was carried out."),
                ],
            ),
            _ => return false,
        };
        if !self.has(kind) {
            self.step(step.moment, kind, words);
        }
        true
    }

    /// Makes details of a request's earlier attempts, and returns the steps of the last one. Only that one plays in this member.
    pub(crate) fn last_attempt<'p>(&mut self, path: &'p Path) -> &'p [PathStep] {
        let arrived =
            path.steps.iter().rposition(|step| matches!(step.what, StepKind::Arrived { .. }));
        let (earlier, steps) = path.steps.split_at(arrived.unwrap_or(0));
        self.details.extend_from_slice(earlier);
        steps
    }

    /// Adds the step in which a compaction has removed the revision that is wanted.
    pub(crate) fn too_old(&mut self, moment: MomentId, revision: i64, compacted: i64) {
        let title = text!("Too old");
        let headline = text!("Revision {} is gone.", revision);
        let text = text!("A compaction has removed the history before revision {}.", compacted);
        self.step(moment, Kind::TooOld, [title, headline, text]);
    }

    /// Adds the step in which an error reaches the client. Returns false if the answer isn't an error.
    pub(crate) fn failed(&mut self, moment: MomentId) -> bool {
        let mut traces = self.timeline.moment(moment).into_iter().flat_map(|it| &it.traces);
        let error = traces.find_map(|trace| {
pick!(&trace.what, What::Client(Client::RequestEnded { error, .. }) => error.as_ref())?
});
        let Some(error) = error else { return false };
        let words = [text!("An error"), text!("You get an error."), error.to_string().into()];
        self.step(moment, Kind::GaveUp, words);
        true
    }

    /// Returns true if the story has a step of this kind.
    pub(crate) fn has(&self, kind: Kind) -> bool {
        self.moment_of(kind).is_some()
    }

    /// Returns the moment of the first step of this kind.
    pub(crate) fn moment_of(&self, kind: Kind) -> Option<MomentId> {
        self.story.steps.iter().find(|step| step.kind == kind).map(|step| step.moment)
    }

    /// Returns the decisions of all servers from a moment on, as far as a story can reach.
    pub(crate) fn everywhere(&self, from: MomentId) -> Decisions<'a> {
        let until = self.timeline.head().min(from.saturating_add(REACH));
        Decisions { timeline: self.timeline, member: None, moment: from, until, next: 0 }
    }

    /// Returns the decisions of the story's member from a moment on.
    pub(crate) fn since(&self, from: MomentId) -> Decisions<'a> {
        Decisions { member: Some(self.story.member), ..self.everywhere(from) }
    }

    /// Returns the decisions of the story's member at one moment.
    pub(crate) fn during(&self, moment: MomentId) -> Decisions<'a> {
        Decisions { until: moment, ..self.since(moment) }
    }

    /// Returns the member's process as it was after a moment.
    pub(crate) fn server_at(&self, moment: MomentId) -> Option<EtcdServer> {
        self.timeline.world_at(moment).machine(self.story.member)?.server.clone()
    }

    /// Returns the story, with its steps in the order of time.
    pub(crate) fn end(mut self) -> Story {
        if let Some(last) = self.details.last().filter(|_| self.story.steps.is_empty()).cloned() {
            self.other(&last);
        }
        let steps = &mut self.story.steps;
        steps.order_by_key(|step| step.moment);
        if let Some(last) = steps.last_mut().filter(|last| last.kind != Kind::Other) {
            last.details.append(&mut self.details);
        }
        // a detail went to the next step that was added, but some have a step of their own that was added at another time
        for at in 0..steps.len() {
            for detail in std::mem::take(&mut steps[at].details) {
                let is_its = |step: &Step| {
                    step.moment == detail.moment && stands_for(step.kind, &detail.what)
                };
                let place = steps.iter().position(is_its).unwrap_or(at);
                steps[place].details.push(detail);
            }
        }
        self.story.over |= self.timeline.head() > self.story.id.saturating_add(REACH);
        self.story
    }
}

/// Returns true if a step of this kind says the same as a detail.
fn stands_for(kind: Kind, detail: &StepKind) -> bool {
    matches!(
        (kind, detail),
        (Kind::Synced, StepKind::Synced { .. })
            | (Kind::Dropped, StepKind::Dropped { .. })
            | (Kind::Compared, StepKind::Decided { .. })
            | (Kind::Put | Kind::Deleted, StepKind::Stored { .. })
            | (Kind::Notified, StepKind::Notified { .. })
            | (Kind::Granted, StepKind::Granted { .. })
            | (Kind::Revoked, StepKind::Revoked { .. })
    )
}

/// The decisions of servers in a stretch of the recording, each with its moment.
pub(super) struct Decisions<'a> {
    timeline: &'a Timeline,
    member: Option<MachineId>,
    moment: MomentId,
    until: MomentId,
    /// The place of the next trace in the moment.
    next: usize,
}

impl<'a> Iterator for Decisions<'a> {
    type Item = (MomentId, &'a server::Trace);

    // many searches share this loop
    fn next(&mut self) -> Option<Self::Item> {
        while self.moment <= self.until {
            let Some(trace) = self.timeline.moment(self.moment)?.traces.get(self.next) else {
                (self.moment, self.next) = (self.moment + 1, 0);
                continue;
            };
            self.next += 1;
            if let What::Server(what) = &trace.what
                && self.member.is_none_or(|member| member == trace.member)
            {
                return Some((self.moment, what));
            }
        }
        None
    }
}

/// Returns the first decision that matches a pattern: its moment, and what's picked from it.
macro_rules! find {
    ($decisions:expr, $pattern:pat $(if $guard:expr)? => $picked:expr) => {
        $decisions.find_map(|(moment, what)| pick!(*what, $pattern $(if $guard)? => (moment, $picked)))
    };
}
pub(super) use find;

/// Returns the machines of some members.
pub(super) fn machines(names: &[Name]) -> Vec<MachineId> {
    names.iter().filter_map(|name| name.machine).collect()
}

/// Formats a key or a value for a sentence. A long one is cut.
pub(super) fn short(bytes: &[u8]) -> String {
    let bytes = &*kubernetes::shown(bytes);
    let start = &bytes[..bytes.len().min(4 * SHORT + 4)];
    let text = match std::str::from_utf8(start) {
        Ok(text) if text.chars().all(|c| c.is_alphanumeric() || c.is_ascii_graphic()) => {
            text.into()
        }
        _ => start.escape_ascii().to_string(),
    };
    match text.char_indices().nth(SHORT) {
        Some((end, _)) => format!("`{}…`", text[..end].replace('`', "'")),
        None if text.is_empty() => "`\"\"`".into(),
        None => format!("`{}`", text.replace('`', "'")),
    }
}

/// The characters of a key or value that a sentence shows.
const SHORT: usize = 16;
/// The keys that a story keeps in its focus.
pub(super) const KEYS: usize = 3;
/// How many moments after a step the next one is looked for.
const REACH: MomentId = 50_000;
