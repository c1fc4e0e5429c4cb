//! The story of a request that becomes an entry, up to the point where it's committed or lost. [`super::apply`] has the rest.

use super::{
    Kind, apply,
    builder::{Builder, find, machines},
    lease,
};
use crate::{
    base::{Index, MachineId, Name, name_list},
    etcd::{
        raft::{
            self,
            trace::{Append, Log, Role},
        },
        server::{Trace, api::codec::written_id, trace::Fsync},
        wal,
    },
    lab::insight::path::{Path, PathStep, StepKind},
    sim::MomentId,
};

pub(super) fn add_steps(builder: &mut Builder<'_>, path: &Path) {
    for step in builder.last_attempt(path) {
        builder.details.push(step.clone());
        if !builder.of_any_request(step) {
            of_entry(builder, step);
        }
    }
    let appended = builder.moment_of(Kind::Appended).or(builder.moment_of(Kind::PassedToLeader));
    if let (Some(moment), Some(index)) = (appended, builder.story.focus.index) {
        let details = std::mem::take(&mut builder.details);
        on_disk(builder, moment, index);
        if !builder.has(Kind::Committed) {
            replaced(builder, moment, index);
        }
        builder.details = details;
    }
}

fn of_entry(builder: &mut Builder<'_>, step: &PathStep) {
    let (me, moment) = (builder.story.member, step.moment);
    match step.what {
        StepKind::Arrived { .. } => {
            let title = text!("Your request arrives");
            let headline = text!("Your request reaches {}.", me);
            let text = text!("{} checks it and keeps you waiting. Nothing is stored yet.", me);
            builder.step(moment, Kind::Arrives, [title, headline, text]);
        }
        StepKind::Expired { lease, .. } => lease::expires(builder, moment, lease),
        StepKind::Handed { request_id, .. } => builder.story.focus.request_id = Some(request_id),
        StepKind::Appended { leader, index } => appended(builder, moment, leader, index),
        StepKind::Committed { leader, index, ref has } => {
            committed(builder, moment, leader, index, has);
        }
        StepKind::Learned { index, .. } => {
            let title = text!("{} learns of the commit", me);
            let headline = text!("{} learns that entry {} is committed.", me, index);
            let text = text!(
                "Only the leader counts the copies, so a follower has to be told. Only now may it apply the entry."
            );
            builder.step(moment, Kind::Learned, [title, headline, text]);
        }
        StepKind::Applied { index, .. } => apply::add_steps(builder, moment, index),
        StepKind::Replied { .. } if !builder.failed(moment) => answered(builder, moment),
        _ => {}
    }
}

pub(super) fn appended(
    builder: &mut Builder<'_>,
    moment: MomentId,
    leader: MachineId,
    index: Index,
) {
    let me = builder.story.member;
    builder.story.focus.index = Some(index);
    if leader != me {
        let title = text!("{} passes it to {}", me, leader);
        let headline = text!("{} passes it to the leader, {}.", me, leader);
        let text = text!(
            "Only the leader decides the order. It adds the request to its log as entry {}.",
            index
        );
        builder.step(moment, Kind::PassedToLeader, [title, headline, text]);
        return;
    }
    let (headline, text) = match builder.story.focus.request {
        Some(_) => (
            text!("It becomes entry {}.", index),
            text!(
                "The leader adds it to its log, and numbers it with an index. So far it's only in memory, so a crash would lose it."
            ),
        ),
        None => (
            text!("The revoke becomes entry {}.", index),
            text!(
                "It goes through the log like any write, so every member deletes the keys at the same revision."
            ),
        ),
    };
    let title = text!("Entry {}, only in memory", index);
    builder.step(moment, Kind::Appended, [title, headline, text]);
}

pub(super) fn committed(
    builder: &mut Builder<'_>,
    moment: MomentId,
    leader: MachineId,
    index: Index,
    has: &[Name],
) {
    let world = builder.timeline.world_at(moment);
    let voters = world.most_applied(leader).map(|it| &it.raft().raft.tracker.config.voters);
    let votes = |id| voters.is_none_or(|voters| voters.contains(id));
    let has: Vec<Name> = has.iter().filter(|name| votes(name.id)).copied().collect();
    let all = voters.map_or(world.machines().count(), |voters| voters.ids().len());
    let title = text!("{} of {}: committed", has.len(), all);
    let headline = text!("{} of {} {1:has|have} confirmed it. It's committed.", has.len(), all);
    let text = if world.rules().persist_before_answer {
        text!(
            "{} knows that a majority has it on disk: {}. So every later leader will have entry {}.",
            leader,
            name_list(&has),
            index
        )
    } else {
        text!(
            "{} believes that a majority has entry {} on disk: {}. But a safeguard is off, so followers confirm before their fsync, and a crash may still lose it.",
            leader,
            index,
            name_list(&has)
        )
    };
    builder.step(moment, Kind::Committed, [title, headline, text]).acks = machines(&has);
}

fn answered(builder: &mut Builder<'_>, moment: MomentId) {
    let (me, index) = (builder.story.member, builder.story.focus.index.unwrap_or_default());
    let is_in_file = builder.moment_of(Kind::Batch).is_some_and(|batch| batch <= moment);
    let is_early = builder.story.focus.changes > 0 && !is_in_file;
    let headline = if is_early {
        text!("You get your answer before the database file has the change.")
    } else {
        text!("You get your answer.")
    };
    let text = if !is_early {
        text!("{} sent it as soon as it had applied entry {}.", me, index)
    } else if builder.timeline.world_at(moment).rules().persist_before_answer {
        text!(
            "That's safe. Reads already see it, and after a crash, {} would find entry {} in its log and apply it again.",
            me,
            index
        )
    } else {
        text!(
            "Reads already see it. But a safeguard is off, so a majority may not have entry {} on disk yet.",
            index
        )
    };
    builder.step(moment, Kind::Answered, [text!("Your answer"), headline, text]);
}

/// Adds the steps in which the member writes the entry to its WAL.
pub(super) fn on_disk(builder: &mut Builder<'_>, appended: MomentId, index: Index) {
    let me = builder.story.member;
    let saved = find!(builder.since(appended),
        Trace::Wal(wal::Trace::Saved { first, last, .. }) if (first..=last).contains(&index) => ());
    let Some((saved, ())) = saved.filter(|(saved, ())| holds(builder, *saved, index)) else {
        return;
    };
    let accepted = find!(builder.during(saved), Trace::Raft(raft::Trace::Append(Append::AppendAccepted { .. })) => ());
    let sends = find!(builder.during(saved), Trace::Fsync(Fsync::SentBeforeFsync { .. }) => ());
    let is_replicated = accepted.is_some() || !builder.has(Kind::Appended);
    let words = match (is_replicated, sends) {
        (true, _) => [
            text!("{} gets entry {}", me, index),
            text!("Entry {} comes back to {}.", index, me),
            text!(
                "The leader sends it to every follower. Each one adds it to its log and writes it to its write-ahead log, the WAL."
            ),
        ],
        (false, Some(_)) => [
            text!("Sent and written at once"),
            text!("{} sends it and writes it, both at once.", me),
            text!(
                "It goes to the followers and into the write-ahead log, the WAL. Raft hands both jobs to the server, in a bundle called Ready."
            ),
        ],
        (false, None) => [
            text!("Written to the WAL"),
            text!("{} writes it to its write-ahead log, the WAL.", me),
            text!(
                "Raft doesn't write by itself. It hands the job to the server, in a bundle called Ready."
            ),
        ],
    };
    builder.step(saved, if is_replicated { Kind::Replicated } else { Kind::Ready }, words);
    let synced = find!(builder.since(saved + 1), Trace::Fsync(Fsync::ReleasedByFsync { stable, .. }) if stable >= index => ());
    if let Some((synced, ())) = synced.filter(|(synced, ())| holds(builder, *synced, index)) {
        let title = text!("On {}'s disk", me);
        let headline = text!("{} has entry {} on disk.", me, index);
        let text = text!(
            "The fsync has finished, so the entry would survive a crash of {}. Only now does this copy count towards a majority.",
            me
        );
        // on a member that is its own majority, this is the moment of the commit, and comes before it
        builder.step(synced, Kind::Synced, [title, headline, text]);
        let steps = &mut builder.story.steps;
        let place = steps.iter().position(|step| step.moment == synced).unwrap_or_default();
        steps[place..].rotate_right(1);
    }
}

/// Returns true if the member's entry at this index is the one that is followed.
fn holds(builder: &Builder<'_>, moment: MomentId, index: Index) -> bool {
    builder.server_at(moment).is_some_and(|server| {
        let entry = server.raft().raft.raft_log.entry(index);
        entry.is_ok_and(|entry| written_id(entry) == builder.story.focus.request_id)
    })
}

/// Adds the steps of an entry that reaches no majority, and is replaced by a new leader's.
fn replaced(builder: &mut Builder<'_>, appended: MomentId, index: Index) {
    let me = builder.story.member;
    let elected = find!(builder.everywhere(appended), Trace::Raft(raft::Trace::Role(Role::BecameLeader { id, term })) => (id, term));
    let Some((moment, (id, term))) = elected else { return };
    let leader = builder.timeline.world().name(id);
    let title = text!("No majority");
    let headline = text!("Entry {} isn't committed.", index);
    let text = text!(
        "The leader hasn't heard from a majority that has it. So nothing is applied, and you keep waiting."
    );
    builder.step(moment - 1, Kind::Unheard, [title, headline, text]);
    let title = text!("{} leads now", leader);
    let headline = text!("{} is elected for term {}.", leader, term);
    let text = text!(
        "A new leader keeps its own log. Where another member's log differs, the leader's entries replace it."
    );
    builder.step(moment, Kind::Elected, [title, headline, text]);
    let dropped = find!(builder.since(moment), Trace::Raft(raft::Trace::Log(Log::ConflictFound { index: at, .. })) if at <= index => ());
    match dropped.filter(|(dropped, ())| holds(builder, dropped - 1, index)) {
        Some((dropped, ())) => {
            let title = text!("Entry {} is replaced", index);
            let headline = text!("{} drops your entry.", me);
            let text = text!(
                "The new leader has another one in its place. Yours was never committed, so no client got an OK for it."
            );
            builder.step(dropped, Kind::Dropped, [title, headline, text]);
        }
        None => builder.story.over &= !builder.has(Kind::Appended),
    }
}
