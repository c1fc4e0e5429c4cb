//! What an answer means: what a request did to revisions, generations, leases and members.

use super::{Situation, effect::Mismatch};
use crate::state::lab::terminal::scrollback::LineKind;
use account::{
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
        server::{DeleteRangeResponse, RangeRequest, RangeResponse, Request, Response, ResponseOp},
    },
    lab::insight::why::answer::is_linearizable,
    sim::{Action, Machine, ReadMode, timeline::Act},
};
use figures::read::entry::content::text;

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Answer {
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

/// Reads a member's response to the request of a record.
#[expect(clippy::too_many_lines, reason = "one table is easier to read than two halves")]
pub(super) fn new(
    situation: &Situation,
    record: &Record,
    member: MachineId,
    response: &Response,
) -> Answer {
    let (request, revision) = (record.act.action.request(), response.header().revision);
    let call = if let Action::Call { call, .. } = &record.act.action { Some(call) } else { None };
    let answer = match response {
        Response::Put(_) => put(situation, record, member, revision),
        &Response::DeleteRange(DeleteRangeResponse { deleted, .. }) => {
            Some(Answer::Deleted { keys: deleted, revision })
        }
        Response::Compact(_) => compacted(situation, record, member),
        // `endpoint health` reads a key
        Response::Range(_) if call.is_some_and(|call| call.how != Default::default()) => {
            Some(Answer::Plain(Plain::Reported))
        }
        Response::Range(found) => read(situation, record, member, found),
        Response::Txn(txn) => {
            let revision = txn.responses.iter().any(is_write).then_some(revision);
            let compares = if let Some(Request::Txn(it)) = request { &it.compare[..] } else { &[] };
            let mismatch = if txn.succeeded {
                None
            } else {
                record.txn_decisions(member).find_map(|it| Mismatch::new(it, compares))
            };
            Some(Answer::Txn {
                has_held: txn.succeeded,
                has_compares: !compares.is_empty(),
                mismatch,
                revision,
            })
        }

        Response::LeaseGrant(lease) => Some(Answer::Granted { lease: lease.id, ttl: lease.ttl }),
        Response::LeaseRevoke(_) if let Some(Request::LeaseRevoke(it)) = request => {
            let all = situation.lab.steps().leases.revocations.iter();
            let mut own = all
                .filter(|at| at.moment <= record.ended && (at.member, at.lease) == (member, it.id));
            own.next_back().map(|it| Answer::Revoked { keys: it.keys })
        }
        Response::LeaseKeepAlive(lease) if lease.ttl <= 0 => Some(Answer::Plain(Plain::LeaseGone)),
        Response::LeaseKeepAlive(lease) => {
            Some(Answer::Renewed { lease: lease.id, ttl: lease.ttl })
        }
        Response::LeaseTimeToLive(lease) if lease.granted_ttl == 0 => {
            Some(Answer::Plain(Plain::LeaseGone))
        }
        Response::LeaseTimeToLive(lease) => {
            Some(Answer::TimeLeft { lease: lease.id, left: lease.ttl, ttl: lease.granted_ttl })
        }
        Response::LeaseLeases(_) => Some(Answer::Plain(Plain::LeasesListed)),

        Response::MemberAdd(added) => Some(Answer::Added {
            member: added.member.machine(),
            is_learner: added.member.is_learner,
        }),
        Response::MemberRemove(_) => Some(Answer::Plain(Plain::Removed)),
        Response::MemberPromote(_) => Some(Answer::Plain(Plain::Promoted)),
        Response::MemberUpdate(_) => Some(Answer::Plain(Plain::Updated)),
        Response::MemberList(_) => Some(Answer::Plain(Plain::MembersListed)),
        Response::MoveLeader(_) => {
            let leader = situation.world.member_at(member);
            let stays = matches!(request, Some(Request::MoveLeader(it)) if it.target_id == leader);
            Some(Answer::Plain(if stays { Plain::LeaderStayed } else { Plain::LeaderMoved }))
        }

        Response::Defragment(_) => steps_of(situation, record, member).find_map(|step| {
            let StepKind::Defragmented { old_size, size } = step.kind else { return None };
            Some(Answer::Defragmented { member, before: old_size, after: size })
        }),
        Response::Status(_) | Response::Health(_) => Some(Answer::Plain(Plain::Reported)),
        Response::Hash(_) | Response::HashKV(_) => Some(Answer::Plain(Plain::Hashed)),
        Response::Snapshot(_) => Some(Answer::Plain(Plain::Saved)),
        Response::Alarm(_) if call.is_some_and(|call| call.disarms) => {
            Some(Answer::Plain(Plain::AlarmsChanged))
        }
        Response::Alarm(_) | Response::Downgrade(_) => {
            request.and_then(by_action).map(Answer::Plain)
        }

        Response::AuthEnable(_) => Some(Answer::Plain(Plain::AuthEnabled)),
        Response::AuthDisable(_) => Some(Answer::Plain(Plain::AuthDisabled)),
        Response::Authenticate(_) => Some(Answer::Plain(Plain::LoggedIn)),
        Response::AuthUserAdd(_)
        | Response::AuthUserDelete(_)
        | Response::AuthUserChangePassword(_)
        | Response::AuthUserGrantRole(_)
        | Response::AuthUserRevokeRole(_)
        | Response::AuthRoleAdd(_)
        | Response::AuthRoleDelete(_)
        | Response::AuthRoleGrantPermission(_)
        | Response::AuthRoleRevokePermission(_) => Some(Answer::Plain(Plain::AuthChanged)),
        Response::AuthStatus(_)
        | Response::AuthUserGet(_)
        | Response::AuthUserList(_)
        | Response::AuthRoleGet(_)
        | Response::AuthRoleList(_) => Some(Answer::Plain(Plain::AuthRead)),
        // a watcher has a report of its own, and no client sends a checkpoint
        Response::Watch(_) | Response::LeaseCheckpoint(_) | Response::LeaseRevoke(_) => None,
    };
    answer.unwrap_or(Answer::Plain(Plain::Other))
}

/// Returns what a request has done whose `action` field chooses between several things.
fn by_action(request: &Request) -> Option<Plain> {
    let (action, answers) = if let Request::Alarm(alarm) = request {
        (alarm.action, [Plain::AlarmsListed, Plain::Other, Plain::AlarmsChanged])
    } else if let Request::Downgrade(downgrade) = request {
        (downgrade.action, [Plain::DowngradeValid, Plain::Downgrade, Plain::DowngradeCancelled])
    } else {
        return None;
    };
    answers.get(usize::try_from(action).ok()?).copied()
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

fn put(situation: &Situation, record: &Record, member: MachineId, made: i64) -> Option<Answer> {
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
    Some(Answer::Put {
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
fn compacted(situation: &Situation, record: &Record, member: MachineId) -> Option<Answer> {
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
    Some(Answer::Compacted { revision, changes, generations })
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
    response: &RangeResponse,
) -> Option<Answer> {
    let request = record.act.action.request()?;
    let Request::Range(range) = request else { return None };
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
            return Some(Answer::Stale { member, revision, newest });
        }
        if range.serializable {
            Freshness::Serializable { revision }
        } else {
            Freshness::Unchecked { revision }
        }
    };
    let names_revision_zero = range.revision == 0 && has_typed_revision(situation, record.act);
    Some(Answer::Read { member, found: found(range, response), freshness, names_revision_zero })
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
