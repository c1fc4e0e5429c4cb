//! The story of a read: how the member learns that its store is new enough, and how it gets from the key to the value. Other
//! requests that change no key are told with the steps of their path.

use super::{
    Kind,
    builder::{Builder, KEYS, find, machines, short},
    write,
};
use crate::{
    base::{Index, Sink, Text, name_list},
    etcd::{
        mvcc::{self, KeyRange, RangeOptions},
        raft::Role,
        server::{RangeRequest, Request, Trace, trace::Propose},
    },
    lab::insight::path::{Path, PathStep, StepKind},
    sim::MomentId,
};

pub(super) fn add_steps(builder: &mut Builder<'_>, path: &Path, request: &Request) {
    let range = pick!(request, Request::Range(range) => range);
    let is_read = range.is_some() || matches!(request, Request::Txn(_));
    for step in builder.last_attempt(path) {
        builder.details.push(step.clone());
        let moment = step.moment;
        match step.what {
            _ if builder.of_any_request(step) => {}
            StepKind::Replied { .. } if builder.failed(moment) => {}
            _ if !is_read => builder.other(step),
            StepKind::Arrived { .. } => {
                let is_local = range.is_some_and(|range| range.serializable);
                arrives(builder, moment, is_local);
                // etcd checks the permission first, and then reads nothing (`doSerialize`)
                let refusal = find!(builder.during(moment), Trace::Propose(Propose::Refused { ref error }) if error.is_of_auth() => ());
                if let Some(range) = range.filter(|_| is_local && refusal.is_none()) {
                    look_up(builder, moment, range);
                }
            }
            StepKind::Served { member, index, .. } if member == builder.story.member => {
                caught_up(builder, moment, index);
                range.into_iter().for_each(|range| look_up(builder, moment, range));
            }
            StepKind::Replied { .. } => answered(builder, moment, range),
            _ => confirms(builder, step),
        }
    }
}

fn arrives(builder: &mut Builder<'_>, moment: MomentId, is_local: bool) {
    let me = builder.story.member;
    let server = builder.server_at(moment);
    let is_learner = server.as_ref().is_some_and(|it| it.cluster().is_learner(it.id()));
    let may_be_old = text!(
        "It has a copy of the store. But on its own, it can't know whether that's still the latest."
    );
    let (headline, text) = match server.map(|server| server.raft().raft.role) {
        _ if is_local => (
            text!("You ask {} for a serializable read.", me),
            text!(
                "It answers from its own store and asks no other member. That's fast, but the value may be old."
            ),
        ),
        _ if is_learner => (
            text!("You ask {}, a learner.", me),
            text!("A learner gets the log, but doesn't vote. It only serves serializable reads."),
        ),
        Some(Role::Leader) => (
            text!("You ask {}, the leader.", me),
            text!(
                "Even a leader can't be sure that its store is the latest. The others may have elected a new one."
            ),
        ),
        Some(Role::PreCandidate | Role::Candidate) => {
            (text!("You ask {}, which is trying to become the leader.", me), may_be_old)
        }
        Some(Role::Follower) | None => (text!("You ask {}, a follower.", me), may_be_old),
    };
    builder.step(moment, Kind::ReadArrives, [text!("Your read arrives"), headline, text]);
}

/// Adds a step in which the member makes sure that its store is new enough.
fn confirms(builder: &mut Builder<'_>, step: &PathStep) {
    let (me, moment) = (builder.story.member, step.moment);
    match step.what {
        StepKind::Forwarded { leader, .. } => {
            let title = text!("ReadIndex: {} asks {}", me, leader);
            let headline = text!("{} asks the leader how far the log is committed.", me);
            let text = text!(
                "This is ReadIndex. Nothing is added to the log, and nothing is written to disk."
            );
            builder.step(moment, Kind::ReadIndex, [title, headline, text]);
        }
        StepKind::Held { leader, .. } => {
            let title = text!("The leader is too new");
            let headline = text!("{} can't answer yet.", leader);
            let text = text!(
                "A new leader only knows how far the log is committed once it has committed an entry of its own."
            );
            builder.step(moment, Kind::Waits, [title, headline, text]);
        }
        StepKind::Noted { leader, index, .. } => {
            builder.story.focus.index = Some(index);
            let title = text!("Heartbeats go out");
            let headline = text!("{} checks that it's still the leader.", leader);
            let text = text!(
                "It notes its commit index, {}, as the read index. Then it sends everyone a heartbeat.",
                index
            );
            builder.step(moment, Kind::Heartbeats, [title, headline, text]);
        }
        StepKind::Confirmed { leader, index, ref acks } => {
            let title = text!("A majority still follows {}", leader);
            let headline = text!("A majority still follows {}.", leader);
            let text = text!(
                "They are {}. So there's no newer leader, and every confirmed write is in the log up to entry {}.",
                name_list(acks),
                index
            );
            builder.step(moment, Kind::Confirmed, [title, headline, text]).acks = machines(acks);
        }
        StepKind::Trusted { leader, index } => {
            builder.story.focus.index = Some(index);
            let title = text!("No heartbeats");
            let headline = text!("{} trusts that it's still the leader.", leader);
            let text = text!(
                "It names its commit index, {}, without asking the others. If they've elected another leader, you may get an old value.",
                index
            );
            builder.step(moment, Kind::Trusted, [title, headline, text]);
        }
        // the leader reads for this member, whose own store doesn't matter
        StepKind::Known { .. } if builder.has(Kind::PassedOn) => {}
        StepKind::Known { index, applied, .. } => known(builder, moment, index, applied),
        _ => in_other_modes(builder, step),
    }
}

/// Adds the step in which the member learns the read index.
fn known(builder: &mut Builder<'_>, moment: MomentId, index: Index, applied: Index) {
    let me = builder.story.member;
    builder.story.focus.index = Some(index);
    let title = text!("The read index is {}", index);
    let (kind, headline, text) = match applied < index {
        true => (
            Kind::Behind,
            text!("The read index is {}, but {} has only applied {}.", index, me, applied),
            text!(
                "Its store may lack a write that a client already got an OK for. So your read waits."
            ),
        ),
        false => (
            Kind::IndexKnown,
            text!("The read index is {}, and {} has applied it.", index, me),
            promise(builder),
        ),
    };
    builder.step(moment, kind, [title, headline, text]);
}

/// Returns what it means that the member has applied the read index.
fn promise(builder: &Builder<'_>) -> Text {
    if builder.has(Kind::Trusted) {
        text!(
            "But no majority has confirmed that index. A newer leader may have confirmed writes that this store lacks."
        )
    } else {
        text!("So its store has every write that was confirmed before you asked.")
    }
}

/// Adds a step of a read that goes through the log, or to the leader.
fn in_other_modes(builder: &mut Builder<'_>, step: &PathStep) {
    let (me, moment) = (builder.story.member, step.moment);
    match step.what {
        StepKind::Appended { leader, index } => {
            builder.story.focus.index = Some(index);
            let title = text!("The read is entry {}", index);
            let headline = text!("Your read becomes entry {}.", index);
            let text = text!(
                "In this mode, as before etcd 3.1, a read goes through the log. It costs as much as a write."
            );
            let kind = if leader == me { Kind::Appended } else { Kind::PassedToLeader };
            builder.step(moment, kind, [title, headline, text]);
            write::on_disk(builder, moment, index);
        }
        StepKind::Committed { leader, index, ref has } => {
            write::committed(builder, moment, leader, index, has);
        }
        StepKind::PassedOn { leader, .. } => {
            let title = text!("{} passes it to {}", me, leader);
            let headline = text!("{} passes it to the leader, {}.", me, leader);
            let text = text!(
                "In this mode, the leader answers every read. etcd doesn't do that, because the leader would have all the work."
            );
            builder.step(moment, Kind::PassedOn, [title, headline, text]);
        }
        StepKind::HandedBack { leader, .. } => {
            let title = text!("The leader's answer");
            let headline = text!("The value comes from {}'s store.", leader);
            let text = text!("{} only hands it on. Its own store isn't read.", me);
            builder.step(moment, Kind::HandedBack, [title, headline, text]);
        }
        _ => {}
    }
}

/// Adds the step in which the member applies the entry that the read has waited for.
fn caught_up(builder: &mut Builder<'_>, moment: MomentId, index: Index) {
    if builder.has(Kind::Behind) || builder.has(Kind::Committed) {
        let title = text!("Entry {} is applied", index);
        let headline = text!("Now {} has applied entry {}.", builder.story.member, index);
        let text = promise(builder);
        builder.step(moment, Kind::CaughtUp, [title, headline, text]);
    }
}

/// Adds the steps from the key to its revision, and from there to the value.
fn look_up(builder: &mut Builder<'_>, moment: MomentId, range: &RangeRequest) {
    let compacted = find!(builder.during(moment), Trace::Mvcc(mvcc::Trace::CompactedRevision { asked, compacted }) if asked == range.revision => compacted);
    if let Some((_, compacted)) = compacted {
        builder.too_old(moment, range.revision, compacted);
    }
    let Some(server) = builder.server_at(moment) else { return };
    let options = RangeOptions { limit: KEYS as i64, revision: range.revision, count: false };
    let keys = KeyRange::new(&range.key, &range.range_end);
    let Ok(found) = server.store().read().range(keys, options, &mut Sink::off()) else { return };
    let focus = &mut builder.story.focus;
    focus.keys = found.kvs.iter().map(|kv| kv.key.clone()).collect();
    let holds = text!("It holds every key with the revisions at which it changed, but no values.");
    let Some(first) = found.kvs.first() else {
        focus.keys.push(range.key.clone());
        let headline = text!("The key index finds no such key.");
        builder.step(moment, Kind::Lookup, [text!("No such key"), headline, holds]);
        return;
    };
    let (key, value, revision) = (short(&first.key), short(&first.value), first.mod_revision);
    focus.revision = Some(revision);
    let (headline, text) = match (range.revision > 0, found.count) {
        (true, _) => (
            text!("At revision {}, {} had last changed at {}.", range.revision, key, revision),
            text!("The key index skips all later changes. That's all it takes to read the past."),
        ),
        (_, 1) => (text!("The key index says that {} last changed at {}.", key, revision), holds),
        (_, count) => (text!("The key index finds {} keys. The first is {}.", count, key), holds),
    };
    builder.step(moment, Kind::Lookup, [text!("{} → revision {}", key, revision), headline, text]);
    if !range.count_only {
        let title = text!("Revision {} → {}", revision, value);
        let headline = text!("Revision {} holds {}.", revision, value);
        let text = text!(
            "{} looks in the batch and in the database. Both are sorted by revision, not by key.",
            builder.story.member
        );
        builder.step(moment, Kind::Fetch, [title, headline, text]);
    }
}

fn answered(builder: &mut Builder<'_>, moment: MomentId, range: Option<&RangeRequest>) {
    let me = builder.story.member;
    let headline = match builder.has(Kind::HandedBack) {
        true => text!("You get your answer."),
        false => text!("You get your answer, from {}'s own copy.", me),
    };
    let text = if range.is_some_and(|range| range.serializable) || builder.has(Kind::Trusted) {
        text!("No majority has confirmed that there's no newer value.")
    } else if builder.has(Kind::ReadIndex) {
        text!("The leader only sent an index. It was never told which key you wanted.")
    } else {
        text!(
            "The read is linearizable: it has seen every write that was confirmed before you asked."
        )
    };
    builder.step(moment, Kind::Answered, [text!("Your answer"), headline, text]);
}
