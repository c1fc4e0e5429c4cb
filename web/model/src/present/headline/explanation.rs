//! What an [`Answer`] means: what a request did to revisions, generations, leases and members.

use super::{Situation, effect::Mismatch};
use crate::state::lab::terminal::scrollback::LineKind;
use account::{
    answer::{Answer, Success},
    decisions::{command::Record, member::applied_entries},
    steps::{Step, StepKind},
    survey::{foremost_peer, leader},
};
use engine::{
    base::{Index, MachineId},
    etcd::{
        lease::LeaseId,
        mvcc::{KeyIndex, KeyValue},
        raft::Raft,
        server::{RangeRequest, RangeResponse, Request, Response, ResponseOp},
    },
    lab::insight::why::answer::is_linearizable,
    sim::{Action, Machine, ReadMode, timeline::Act},
};
use figures::read::entry::content::text;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Explanation {
    Put {
        key: String,
        revision: i64,
        change: KeyChange,
        lease: Option<LeaseId>,
        /// The key had a lease, and the put named none.
        has_left_lease: bool,
        /// The entry, and the voters that have it on disk. `None` unless that makes it safe.
        on_disk: Option<(Index, Vec<MachineId>)>,
    },
    /// Without keys, `revision` is that of the store.
    Deleted {
        keys: i64,
        revision: i64,
    },
    /// The member's key index has lost this many changes, and this many whole generations.
    Compacted {
        revision: i64,
        changes: usize,
        generations: usize,
    },
    Read {
        member: MachineId,
        found: Found,
        freshness: Freshness,
        /// The command named revision 0, which looks like the past but means now.
        names_revision_zero: bool,
    },
    /// The member read at `revision`, although `newest` existed when the visitor asked.
    Stale {
        member: MachineId,
        revision: i64,
        newest: i64,
    },
    /// `revision` is the one that it has made.
    Txn {
        has_held: bool,
        has_compares: bool,
        mismatch: Option<Mismatch>,
        revision: Option<i64>,
    },
    Granted {
        lease: LeaseId,
        ttl: i64,
    },
    Revoked {
        keys: u64,
    },
    Renewed {
        lease: LeaseId,
        ttl: i64,
    },
    TimeLeft {
        lease: LeaseId,
        left: i64,
        ttl: i64,
    },
    Added {
        member: Option<MachineId>,
        is_learner: bool,
    },
    Defragmented {
        member: MachineId,
        before: u64,
        after: u64,
    },
    Plain(Plain),
}

/// What a put did to its key.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum KeyChange {
    Created,
    /// An earlier generation has ended with a tombstone.
    Recreated,
    Version(i64),
    /// This version has the same value as the one before.
    SameValue(i64),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Found {
    Value(String),
    Keys(i64),
    /// A filter or a limit has left out some of the `count` keys in the range.
    Part {
        returned: usize,
        count: i64,
    },
}

/// Why a read's answer is as new as it is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Freshness {
    /// A majority has confirmed the leader.
    Confirmed {
        revision: i64,
    },
    /// It has, and then the member had to apply the read index.
    CaughtUp {
        index: Index,
        applied: Index,
    },
    Serializable {
        revision: i64,
    },
    /// It asked for an earlier revision.
    Past {
        asked: i64,
        revision: i64,
    },
    /// It's linearizable, but the rules aren't etcd's.
    Unchecked {
        revision: i64,
    },
}

/// The answers without numbers. Each has two sentences in `text/en/headline/outcome.rs`.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Plain {
    LeaseGone,
    LeasesListed,
    Removed,
    Promoted,
    Updated,
    MembersListed,
    LeaderMoved,
    LeaderStayed,
    Reported,
    Hashed,
    Saved,
    AlarmsListed,
    AlarmsChanged,
    Downgrade,
    DowngradeValid,
    DowngradeCancelled,
    AuthEnabled,
    AuthDisabled,
    AuthChanged,
    AuthRead,
    LoggedIn,
    Other,
}

/// Explains a member's response to the request of a record.
pub(super) fn new(
    situation: &Situation,
    record: &Record,
    member: MachineId,
    response: &Response,
) -> Explanation {
    let (request, revision) = (record.act.action.request(), response.header().revision);
    let call = if let Action::Call { call, .. } = &record.act.action { Some(call) } else { None };
    let plain = |kind| Some(Explanation::Plain(kind));

    let success = match Answer::of_response(situation.world, request, response) {
        // `endpoint health` reads a key
        Answer::Found { .. } if call.is_some_and(|call| call.how != Default::default()) => {
            return Explanation::Plain(Plain::Reported);
        }
        Answer::Found { .. } => {
            return read(situation, record, member, response)
                .unwrap_or(Explanation::Plain(Plain::Other));
        }
        Answer::Failure { .. } | Answer::Failed { .. } => {
            return txn(record, member, response, false);
        }
        Answer::Ok(success) => success,
    };
    let explanation = match success {
        Success::Held { .. } => Some(txn(record, member, response, true)),
        Success::Written { revision } => put(situation, record, member, revision),
        Success::Deleted(keys) => Some(Explanation::Deleted { keys, revision }),
        Success::Compacted => compacted(situation, record, member),

        Success::Lease { id, ttl } => Some(of_lease(response, id, ttl)),
        Success::Leases(_) => plain(Plain::LeasesListed),
        Success::Other(_) if let Some(Request::LeaseRevoke(it)) = request => {
            let all = situation.lab.steps().leases.revocations.iter();
            let mut own = all
                .filter(|at| at.moment <= record.ended && (at.member, at.lease) == (member, it.id));
            own.next_back().map(|it| Explanation::Revoked { keys: it.keys })
        }

        Success::Added(_) if let Response::MemberAdd(added) = response => {
            Some(Explanation::Added {
                member: added.member.machine(),
                is_learner: added.member.is_learner,
            })
        }
        Success::Moved => {
            let leader = situation.world.member_at(member);
            let stays = matches!(request, Some(Request::MoveLeader(it)) if it.target_id == leader);
            plain(if stays { Plain::LeaderStayed } else { Plain::LeaderMoved })
        }
        Success::Defragmented => steps_of(situation, record, member).find_map(|step| {
            let StepKind::Defragmented { old_size, size } = step.kind else { return None };
            Some(Explanation::Defragmented { member, before: old_size, after: size })
        }),
        Success::Saved(_) => plain(Plain::Saved),
        Success::Status { .. } => plain(Plain::Reported),
        Success::Hash(_) => plain(Plain::Hashed),
        Success::Other(_) if call.is_some_and(|call| call.disarms) => plain(Plain::AlarmsChanged),
        Success::Added(_) | Success::Members(_) | Success::Events { .. } | Success::Other(_) => {
            request.and_then(of_request).and_then(plain)
        }
    };
    explanation.unwrap_or(Explanation::Plain(Plain::Other))
}

fn txn(record: &Record, member: MachineId, response: &Response, has_held: bool) -> Explanation {
    let has_written = matches!(response, Response::Txn(txn) if txn.responses.iter().any(is_write));
    let compares = if let Some(Request::Txn(it)) = record.act.action.request() {
        &it.compare[..]
    } else {
        &[]
    };
    let mut mismatches = record.txn_decisions(member).filter_map(|it| Mismatch::new(it, compares));
    Explanation::Txn {
        has_held,
        has_compares: !compares.is_empty(),
        mismatch: if has_held { None } else { mismatches.next() },
        revision: has_written.then_some(response.header().revision),
    }
}

#[expect(clippy::wildcard_enum_match_arm, reason = "only three responses name a lease")]
fn of_lease(response: &Response, lease: LeaseId, ttl: i64) -> Explanation {
    match response {
        Response::LeaseGrant(_) => Explanation::Granted { lease, ttl },
        Response::LeaseTimeToLive(it) if it.granted_ttl > 0 => {
            Explanation::TimeLeft { lease, left: ttl, ttl: it.granted_ttl }
        }
        _ if ttl <= 0 => Explanation::Plain(Plain::LeaseGone),
        _ => Explanation::Renewed { lease, ttl },
    }
}

/// Returns the sentence for a request whose answer only says that it has been done.
#[expect(clippy::wildcard_enum_match_arm, reason = "any other request has the general sentence")]
fn of_request(request: &Request) -> Option<Plain> {
    use Request::*;
    let by_action = |action, all: [Plain; 3]| all.get(usize::try_from(action).ok()?).copied();
    Some(match request {
        MemberRemove(_) => Plain::Removed,
        MemberPromote(_) => Plain::Promoted,
        MemberUpdate(_) => Plain::Updated,
        MemberList(_) => Plain::MembersListed,
        Health(_) => Plain::Reported,
        Hash(_) => Plain::Hashed,
        Alarm(it) => {
            by_action(it.action, [Plain::AlarmsListed, Plain::Other, Plain::AlarmsChanged])?
        }
        Downgrade(it) => by_action(
            it.action,
            [Plain::DowngradeValid, Plain::Downgrade, Plain::DowngradeCancelled],
        )?,

        AuthEnable(_) => Plain::AuthEnabled,
        AuthDisable(_) => Plain::AuthDisabled,
        Authenticate(_) => Plain::LoggedIn,
        AuthUserAdd(_)
        | AuthUserDelete(_)
        | AuthUserChangePassword(_)
        | AuthUserGrantRole(_)
        | AuthUserRevokeRole(_)
        | AuthRoleAdd(_)
        | AuthRoleDelete(_)
        | AuthRoleGrantPermission(_)
        | AuthRoleRevokePermission(_) => Plain::AuthChanged,
        AuthStatus(_) | AuthUserGet(_) | AuthUserList(_) | AuthRoleGet(_) | AuthRoleList(_) => {
            Plain::AuthRead
        }
        _ => return None,
    })
}

/// Returns a member's steps while a command ran.
fn steps_of<'a>(
    situation: &Situation<'a>,
    record: &Record,
    member: MachineId,
) -> impl Iterator<Item = &'a Step> {
    let steps = &situation.steps[..situation.lab.steps().up_to(record.ended).len()];
    let began = record.act.moment;
    steps.iter().rev().take_while(move |it| it.moment > began).filter(move |it| it.member == member)
}

fn is_write(response: &ResponseOp) -> bool {
    match response {
        ResponseOp::Range(_) => false,
        ResponseOp::Put(_) => true,
        ResponseOp::DeleteRange(delete) => delete.deleted > 0,
        ResponseOp::Txn(txn) => txn.responses.iter().any(is_write),
    }
}

fn put(
    situation: &Situation,
    record: &Record,
    member: MachineId,
    made: i64,
) -> Option<Explanation> {
    let Request::Put(put) = record.act.action.request()? else { return None };
    let change = match record.key_put(member, made)? {
        (1, 1) => KeyChange::Created,
        (1, _) => KeyChange::Recreated,
        (version, _) => KeyChange::Version(version),
    };

    let old = version_before(situation, member, &put.key, made);
    let has_left_lease =
        put.lease == 0 && !put.ignore_lease && old.as_ref().is_some_and(|it| it.lease != 0);
    let change = if let KeyChange::Version(version) = change
        && old.is_some_and(|it| put.ignore_value || it.value == put.value)
    {
        KeyChange::SameValue(version)
    } else {
        change
    };

    let key = text(&put.key, KEY_MAX);
    Some(Explanation::Put {
        key,
        revision: made,
        change,
        lease: (put.lease != 0).then_some(put.lease),
        has_left_lease,
        on_disk: None,
    })
}

/// Returns the version of a key that a revision has followed in its generation, if a member still has it.
fn version_before(
    situation: &Situation,
    member: MachineId,
    key: &[u8],
    revision: i64,
) -> Option<KeyValue> {
    let store = situation.world.machine(member)?.server.as_ref()?.store();
    let life = store.key_index(key)?.generations().rfind(|it| it.created().main <= revision)?;
    let (before, _) = life.versions().rfind(|(at, _)| at.main < revision)?;
    Some(store.row(before)?.kv)
}

/// Returns the entry of a revision and the running voters that have it on disk, if they make it safe.
pub(super) fn on_disk(situation: &Situation, revision: i64) -> Option<(Index, Vec<MachineId>)> {
    let leader = leader(situation.world)?.server.as_ref()?;
    let index = leader.index_of_revision(revision)?;
    let term = leader.raft().raft.raft_log.term_or_zero(index);
    let has_it = |(machine, raft): &&(&Machine, &Raft)| {
        // a member that's cut off may have another entry there
        let log = &raft.raft_log;
        machine.server.as_ref().is_some_and(|server| server.stable_index() >= index)
            && (log.committed >= index || term != 0 && log.term_or_zero(index) == term)
    };
    let members: Vec<MachineId> =
        situation.running.iter().filter(has_it).map(|it| it.0.id).collect();

    let is_promised = situation.is_sound() && situation.frame.rules.persist_before_answer;
    (is_promised && situation.is_majority(|it, _| members.contains(&it.id)))
        .then_some((index, members))
}

/// Compacts a copy of the key index, as the member had it just before.
fn compacted(situation: &Situation, record: &Record, member: MachineId) -> Option<Explanation> {
    let Request::Compact(compaction) = record.act.action.request()? else { return None };
    let revision = compaction.revision;
    let moment = steps_of(situation, record, member)
        .find(|it| it.kind == StepKind::Compacted { revision })?
        .moment;
    let before = situation.lab.steps().world_before(situation.timeline, moment);
    let store = before.machine(member)?.server.as_ref()?.store();
    // entries that were applied in the same moment would make the counts wrong
    let entries = applied_entries(situation.timeline.moment(moment)?).count();
    if entries > 1 {
        return None;
    }

    let count = |index: &KeyIndex| -> usize {
        index
            .generations()
            .map(|it| it.versions().count() + usize::from(it.tombstone.is_some()))
            .sum()
    };
    let (mut changes, mut generations) = (0, 0);
    for (_, old) in store.key_indices() {
        let mut new = old.clone();
        new.compact(revision);
        changes += count(old) - count(&new);
        generations += old.generation_count() - new.generation_count();
    }
    Some(Explanation::Compacted { revision, changes, generations })
}

/// Returns true if the leader confirms itself with a majority before this request is answered.
pub(super) fn is_confirmed(situation: &Situation, act: &Act) -> bool {
    // the frame only has the settings of now
    let is_setting = |it: &Action| matches!(it, Action::Reads { .. } | Action::Rule { .. });
    if situation.actions_since(act).any(is_setting) {
        return false;
    }

    let frame = situation.frame;
    let asks_majority = matches!(frame.reads, ReadMode::ReadIndex | ReadMode::Forward);
    act.action.request().is_some_and(is_linearizable)
        && asks_majority
        && frame.rules.read_index
        && situation.is_sound()
}

fn read(
    situation: &Situation,
    record: &Record,
    member: MachineId,
    response: &Response,
) -> Option<Explanation> {
    let (Request::Range(range), Response::Range(response)) =
        (record.act.action.request()?, response)
    else {
        return None;
    };
    let revision = response.header.revision;
    // a forwarded read is answered from the leader's store, but restored machines can share an ID
    let (world, id) = (situation.world, response.header.member_id);
    let member =
        if world.member_at(member) == id { member } else { world.machine_of(id).unwrap_or(member) };
    let behind = record.read_index(member).filter(|(index, applied)| applied < index);
    let caught_up = behind.map(|(index, applied)| Freshness::CaughtUp { index, applied });
    let freshness = if (1..revision).contains(&range.revision) {
        Freshness::Past { asked: range.revision, revision }
    } else if is_confirmed(situation, record.act) {
        caught_up.unwrap_or(Freshness::Confirmed { revision })
    } else {
        let then = situation.timeline.world_at(record.act.moment);
        let newest = foremost_peer(&then, member).map_or(0, |it| it.store().revision());
        if revision < newest && situation.is_sound() {
            return Some(Explanation::Stale { member, revision, newest });
        }
        if range.serializable {
            Freshness::Serializable { revision }
        } else {
            Freshness::Unchecked { revision }
        }
    };
    let names_revision_zero = range.revision == 0 && has_typed_revision(situation, record.act);
    Some(Explanation::Read {
        member,
        found: found(range, response),
        freshness,
        names_revision_zero,
    })
}

/// Returns true if an action's line has `--rev` with 0 or less. etcdctl sends the same request
/// without that flag, so only the terminal knows.
fn has_typed_revision(situation: &Situation, act: &Act) -> bool {
    let mut lines = situation.lab.terminals.scrollback.lines_of_cluster().rev();
    let typed = lines.find(|line| {
        matches!(line.kind, LineKind::Command { .. } | LineKind::Echo)
            && line.moment == Some(act.moment)
            && !line.dropped
    });
    let Some(line) = typed else { return false };

    let words = Vec::from_iter(line.text.split([' ', '=', ';']).filter(|it| !it.is_empty()));
    words.windows(2).any(|pair| {
        pair[0] == "--rev" && pair[1].parse::<i64>().is_ok_and(|revision| revision <= 0)
    })
}

fn found(request: &RangeRequest, response: &RangeResponse) -> Found {
    match &response.kvs[..] {
        [only] if response.count == 1 && !request.keys_only && !only.value.is_empty() => {
            Found::Value(text(&only.value, VALUE_MAX))
        }
        some if !request.count_only && (some.len() as i64) < response.count => {
            Found::Part { returned: some.len(), count: response.count }
        }
        _ => Found::Keys(response.count),
    }
}

/// Longer keys and values are cut.
const KEY_MAX: usize = 32;
const VALUE_MAX: usize = 14;
