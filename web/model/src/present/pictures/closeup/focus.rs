//! What a close-up follows: your last request, and the action that is playing.

use crate::state::lab::{Lab, composer::requests};
use account::{
    Motion,
    steps::{Step, StepKind},
    survey::{key_of, recent_acts},
};
use engine::{
    base::{Bytes, Index, MachineId, Time},
    etcd::{
        lease::LeaseId,
        mvcc::Store,
        server::{EntryData, EtcdServer, Request},
    },
    lab::{
        insight::member_log::MemberLog,
        script::{TERMINAL, syntax::print},
    },
    sim::timeline::Timeline,
};
use figures::{
    gesture::Verb,
    read::{
        entry::{
            label::Label,
            short_names::{Drawn, ShortNames, WrittenAt},
        },
        log::{Entry, Safety},
    },
};
use std::collections::BTreeSet;

/// A key's short name depends on this many of the keys that were used last.
const CONTEXT_KEYS: usize = 6;

#[derive(Clone, Default)]
pub struct Focus<'a> {
    /// Your newest request, with the end of the log and the revision from before it.
    pub request: Option<&'a Request>,
    pub last_index: Index,
    pub revision: i64,
    /// It's the last action, and no member has dealt with it yet.
    pub is_pending: bool,
    /// The key, the revision and the lease that you've asked about, or are about to.
    pub key: Option<Bytes>,
    pub reads_at: Option<i64>,
    pub lease: Option<LeaseId>,
    /// The steps of the last action so far.
    pub steps: &'a [Step],
    /// That action as a command, while it plays.
    pub cause: Option<String>,
    /// The time that is passing in a hurry.
    pub wait: Option<Time>,
    /// A lesson leaves out the small sheets, and the bytes of the WAL.
    pub omits_details: bool,
    /// It leaves out the revisions too, so the database only has its trees, without their numbers.
    pub omits_numbers: bool,
    /// The keys that a lesson lists. Of the leases, only one that has such a key is drawn.
    pub only_keys: Option<&'a [String]>,
}

impl<'a> Focus<'a> {
    pub fn new(lab: &'a Lab) -> Focus<'a> {
        let (timeline, composer) = (lab.timeline(), &lab.composer);
        let steps = lab.steps().of_action(timeline.cursor());
        let steps = &steps[..steps.partition_point(|step| step.moment <= timeline.cursor())];
        let mut focus =
            Focus { steps, cause: cause(lab), lease: composer.lease, ..Focus::default() };

        if let Motion::Wait(span) = lab.clock.playback.motion() {
            focus.wait = Some(span);
        }

        let yours = recent_acts(timeline).find(|act| act.action.client() == Some(TERMINAL));
        if let Some(act) = yours {
            let first = &lab.steps().of_action(act.moment)[0];
            let is_done = |step: &Step| {
                use StepKind::*;
                matches!(
                    step.kind,
                    Applied { .. }
                        | Served { .. }
                        | ServedLocally
                        | Answered { .. }
                        | Failed { .. }
                )
            };
            focus.request = act.action.request();
            focus.last_index = first.last_index;
            focus.revision = first.revision;
            focus.is_pending = steps[0].moment == act.moment && !steps.iter().any(is_done);
        }

        focus.key = composer.key.clone().or_else(|| key_of(focus.request?));
        if composer.verb == Some(Verb::Get) {
            focus.reads_at = composer.revision;
        } else if let Some(Request::Range(range)) = focus.request
            && range.revision > 0
        {
            focus.reads_at = Some(range.revision);
        }
        focus
    }

    /// Returns true if your request may make a revision. The pictures keep a place free for it.
    pub fn is_write(&self) -> bool {
        matches!(self.request, Some(Request::Put(_) | Request::DeleteRange(_) | Request::Txn(_)))
    }

    pub fn has_restarted(&self, member: MachineId) -> bool {
        self.steps.first().is_some_and(|it| it.kind == StepKind::Restarted && it.member == member)
    }

    pub fn is_read(&self) -> bool {
        matches!(self.request, Some(Request::Range(_)))
    }

    /// Returns where an axis of revisions ends.
    pub fn last_revision(&self, store: &Store) -> i64 {
        store.revision() + i64::from(self.is_write() && store.revision() == self.revision)
    }

    pub fn is_your_entry(&self, index: Index, label: &Label) -> bool {
        index > self.last_index && self.request.is_some_and(|it| Label::of_request(it) == *label)
    }

    /// Returns the revision of your compaction, until this store has begun it.
    pub fn coming_compaction(&self, store: &Store) -> Option<i64> {
        let Request::Compact(compaction) = self.request? else { return None };
        let is_valid =
            (store.compact_revision() + 1..=store.revision()).contains(&compaction.revision);
        (self.is_pending && is_valid).then_some(compaction.revision)
    }

    /// Returns an entry of a member's log, as the rows have it.
    pub fn entry(
        &self,
        timeline: &Timeline,
        server: &EtcdServer,
        index: Index,
    ) -> Option<(Entry, Safety)> {
        let stored = server.raft().raft.raft_log.entry(index).ok()?;
        let mut entry = Entry::new(stored, &timeline.world().names(), false);
        entry.is_followed = index > self.last_index
            && matches!(EntryData::decode(stored), Ok(EntryData::Request(it)) if Some(&it.request) == self.request);
        if index <= server.applied() {
            entry = entry.with_result(timeline, stored);
        }
        Some((entry, Safety::of(&MemberLog::Live(server), index)))
    }
}

/// After this time, the last action no longer explains what you see.
const CAUSE_SPAN: Time = Time::from_ms(600);

fn cause(lab: &Lab) -> Option<String> {
    let timeline = lab.timeline();
    let act = recent_acts(timeline).next()?;
    let is_playing = lab.clock.playback.playing || lab.told_step().is_some();
    if !is_playing || timeline.now().since(act.at) > CAUSE_SPAN {
        return None;
    }
    let command = print::readable(&act.action);
    let mut words =
        Vec::from_iter(command.split(' ').filter(|word| !word.starts_with("--endpoints=")));
    // the values of a loop would only flicker
    if recent_acts(timeline).nth(2).is_some_and(|it| it.at == act.at)
        && matches!(act.action.request(), Some(Request::Put(_)))
    {
        words.pop();
        words.push("…");
    }
    Some(words.join(" "))
}

/// Names the keys and values of a close-up beside the last keys that were used, so that a key has
/// the same name in each of them.
pub fn short_names<'a>(
    timeline: &Timeline,
    labels: impl IntoIterator<Item = &'a Label>,
    keys: impl IntoIterator<Item = &'a Bytes>,
) -> ShortNames {
    let mut drawn = Drawn::default();
    for label in labels {
        drawn.add_label(label, WrittenAt::Unknown);
    }

    let mut seen = BTreeSet::new();
    let used = requests(timeline).filter_map(key_of).filter(|key| seen.insert(key.clone()));
    for key in used.take(CONTEXT_KEYS).chain(keys.into_iter().cloned()) {
        drawn.add(&key, None, WrittenAt::Unknown);
    }
    ShortNames::new(&drawn)
}
