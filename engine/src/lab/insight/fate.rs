//! What has become of a write whose client has no answer. The client can't know, because a timeout doesn't say whether the write
//! was done. An observer who sees every log, disk and message knows, and can say whether the write may be sent again.

use super::{
    member_log::MemberLog,
    path::{Followed, Path, StepKind, is_write},
};
use crate::{
    base::{Index, MachineId, Name},
    etcd::{
        raft::{Entry, Message},
        server::{EtcdServer, api::codec::written_id},
    },
    sim::{
        Body, ClientId, Meaning, MomentId, Peer, RequestId, What, timeline::Timeline, trace::Client,
    },
};

/// What has become of a write.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Fate {
    /// It's on its way into a log.
    UnderWay,
    /// It's at this index in the logs of these members, but not committed. It may still be, or another entry may replace it.
    Open { index: Index, has: Vec<Name> },
    /// It's at this index in the logs of these members, but another entry is committed there, so they will drop it.
    Doomed { index: Index, has: Vec<Name> },
    /// It's committed at this index.
    Committed { index: Index },
    /// No log has it, and no message brings it to one. `was` is the index that it once had.
    Lost { was: Option<Index> },
}

impl Fate {
    /// Returns true if the write would only be carried out once, even if the client sent it again. None while that isn't known.
    pub fn may_repeat(&self) -> Option<bool> {
        match self {
            Fate::UnderWay | Fate::Open { .. } => None,
            Fate::Committed { .. } => Some(false),
            Fate::Lost { .. } | Fate::Doomed { .. } => Some(true),
        }
    }
}

/// Why the recording doesn't show for sure what has become of a write.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Doubt {
    /// Its client has sent it more than once, and a path only follows the last attempt.
    Repeated,
    /// A member has taken it without giving it an ID, and may propose it later.
    Kept,
    /// Its client went on after the first answer, as it does if its token is old.
    Continued,
    /// A member has started since, and a restore or `--force-new-cluster` has given indexes a second meaning.
    OtherHistory,
    /// A safety rule is broken, so committed may no longer mean safe.
    BrokenRule,
    /// A log on disk is damaged, or too long to read.
    UnreadLog,
}

/// Returns the fate of a path's write at the playhead. There's none if its client has the answer or will get it.
pub(super) fn fate(timeline: &Timeline, path: &Path) -> Result<Option<Fate>, Doubt> {
    let Followed::Request { client, number, ref request } = path.what else { return Ok(None) };
    let outcome = timeline.outcome(client, number);
    let has_verdict =
        outcome.is_some_and(|it| !it.as_ref().is_err_and(|error| error.leaves_open()));
    if !is_write(request) || has_verdict {
        return Ok(None);
    }

    let past = || path.steps.iter().filter(|step| !step.later);
    let count = |is_it: fn(&StepKind) -> bool| past().filter(|step| is_it(&step.what)).count();
    let reply = past().find(|step| matches!(step.what, StepKind::Replied { .. }));
    let goes_on = reply.is_some_and(|step| !ends_request(timeline, step.moment));
    if reply.is_some() && !goes_on && outcome.is_none() {
        // the client has had its answer, and has forgotten the request by now
        return Ok(None);
    }

    let fate = of_last_attempt(timeline, path, client, number)?;
    let attempts = count(|it| matches!(it, StepKind::Handed { .. } | StepKind::Retried { .. }));
    let is_committed = matches!(fate, Some(Fate::Committed { .. }));
    let is_kept = path.round.proposed.is_none()
        && count(|it| matches!(it, StepKind::Arrived { .. }))
            > count(|it| matches!(it, StepKind::Denied { .. } | StepKind::OverQuota { .. }));

    // once an attempt has changed the store, no other one can take that back
    let index = path.round.proposed.and_then(|id| timeline.carried_out(id));
    let has_written = index.is_some_and(|index| timeline.revision_of(index).is_some());

    if fate.is_none() {
        Ok(None)
    } else if goes_on && !has_written {
        Err(Doubt::Continued)
    } else if request.is_repeatable() && attempts > 1 && !is_committed {
        Err(Doubt::Repeated)
    } else if is_kept {
        Err(Doubt::Kept)
    } else if may_have_other_history(timeline, path.id) {
        Err(Doubt::OtherHistory)
    } else if timeline.violations().iter().any(|it| it.property.rests_on_disks()) {
        Err(Doubt::BrokenRule)
    } else {
        Ok(fate)
    }
}

fn ends_request(timeline: &Timeline, moment: MomentId) -> bool {
    let mut traces = timeline.moment(moment).into_iter().flat_map(|it| &it.traces);
    traces.any(|it| matches!(it.what, What::Client(Client::RequestEnded { .. })))
}

/// Returns true if a member may have started from a backup or as a cluster of its own after a moment.
fn may_have_other_history(timeline: &Timeline, since: MomentId) -> bool {
    let world = timeline.world();
    let has_one_history =
        world.begun() == 0 && world.machine_ids().all(|id| world.is_same_history(id, MachineId(1)));
    let acts = timeline.acts().iter().rev().take_while(|act| act.moment > since);
    let mut past = acts.filter(|act| act.moment <= timeline.cursor());
    !has_one_history && past.any(|act| matches!(act.action.meaning(), Meaning::Restart(_)))
}

/// Searches all logs, disks and messages for the attempt that a path follows.
fn of_last_attempt(
    timeline: &Timeline,
    path: &Path,
    client: ClientId,
    number: RequestId,
) -> Result<Option<Fate>, Doubt> {
    let (world, round) = (timeline.world(), &path.round);
    let outcome = timeline.outcome(client, number);
    let is_begun = path.steps.iter().any(|step| {
        let handed = pick!(step.what, StepKind::Handed { request_id, .. } => request_id);
        !step.later && handed.is_some() && handed == round.proposed
    });

    let packets = || world.packets().chain(world.held());
    let me = Peer::Client(client);
    // a client that has given up doesn't read a late answer
    if outcome.is_none() && packets().any(|it| it.to == me && answers(&it.body, number)) {
        return Ok(None);
    }
    // while the client waits, it may still resend a write that no member has handed to raft
    let waiting = world.client(client).and_then(|state| state.requests.get(&number));
    let waits = waiting.is_some();
    let is_request = |body: &Body| matches!(body, Body::Request { id, .. } if *id == number);
    let comes = || packets().any(|packet| packet.from == me && is_request(&packet.body));
    if waits && !is_begun || comes() {
        return Ok(Some(Fate::UnderWay));
    }
    let Some(id) = round.proposed else { return Ok(Some(Fate::Lost { was: None })) };
    if let Some(index) = timeline.carried_out(id) {
        return Ok(Some(Fate::Committed { index }));
    }
    let is_it = |entry: &Entry| written_id(entry) == Some(id);
    let (mut found, mut has) = (None, Vec::new());
    for machine in world.machines() {
        let log = MemberLog::new(machine);
        if matches!(log, MemberLog::Unread) {
            return Err(Doubt::UnreadLog);
        }
        let newest = (log.first().max(log.last().saturating_sub(ENTRIES))..=log.last()).rev();
        let mut places = round.entry.into_iter().chain(newest);
        if let Some(index) = places.find(|index| log.entry(*index).is_some_and(is_it)) {
            if index <= log.committed() {
                return Ok(Some(Fate::Committed { index }));
            }
            found = Some((index, machine.id));
            has.push(world.name_at(machine.id));
        }
    }
    if let Some((index, holder)) = found {
        let has_another = |log: MemberLog<'_>| {
            index <= log.committed() && log.entry(index).is_some_and(|entry| !is_it(entry))
        };
        // what another cluster has at this index decides nothing, as long as this one runs
        let is_running = world.most_applied(holder).is_some();
        let peers =
            world.machines().filter(|it| !is_running || world.is_same_history(it.id, holder));
        let is_doomed = peers.map(MemberLog::new).any(has_another);
        return Ok(Some(if is_doomed {
            Fate::Doomed { index, has }
        } else {
            Fate::Open { index, has }
        }));
    }
    let brings = |message: &Message| message.entries.iter().any(is_it);
    let flies = packets().any(|it| matches!(&it.body, Body::Raft(message) if brings(message)));
    // after an error, the client may send the write again
    let is_repeated = waiting.is_some_and(|waiting| waiting.request.is_repeatable());
    let comes = is_repeated || flies || world.servers().any(|server| is_inside(server, id, brings));
    Ok(Some(if comes { Fate::UnderWay } else { Fate::Lost { was: round.entry } }))
}

fn answers(body: &Body, number: RequestId) -> bool {
    matches!(body, Body::Reply { id, .. } | Body::Refused { id, .. } if *id == number)
}

/// Returns true if a process has the write but hasn't passed it on yet, because there's no leader or its disk writes first.
fn is_inside(server: &EtcdServer, id: u64, brings: impl Fn(&Message) -> bool) -> bool {
    let raft = &server.raft().raft;
    let held = server.in_fsync().into_iter().flat_map(|fsync| &fsync.held);
    server.parked().iter().any(|parked| parked.request_id == id)
        || raft.msgs.iter().chain(&raft.msgs_after_append).chain(held).any(brings)
}

/// How many of a log's newest entries are searched for the write.
const ENTRIES: Index = 100;
