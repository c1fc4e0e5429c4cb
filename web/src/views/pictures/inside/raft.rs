//! Raft as tables: the configuration, Progress, and the reads that wait.

use crate::views::pictures::details::{
    Detail::{self, Line, Table, Title},
    ROWS, cells,
};
use account::cluster::group::{self, Count, Group};
use engine::{base::Names, etcd::raft::Raft};
use model::text::Words;

/// Returns the configuration, and what a candidate or a leader is waiting for.
pub fn of_raft(words: Words, raft: &Raft, names: &Names) -> Vec<Detail> {
    let (text, group) = (&words.raft, Group::new(raft, names));
    let list = |name: &str, all| Line(text.listed(name, &words.members(all)));
    let half = |at: usize| match at {
        _ if !group.is_joint() => text.voters,
        0 => text.voters_incoming,
        _ => text.voters_outgoing,
    };
    let counts = |halves: &[Count]| -> Vec<Detail> {
        let halves = halves.iter().enumerate();
        halves
            .map(|(at, it)| Line(text.answered(half(at), &words.members(&it.yes), it.quorum)))
            .collect()
    };
    let mut details = vec![Title(text.config.into())];
    let joint =
        if group.auto_leave { words.closeup.joint_leaves } else { words.closeup.joint_stays };
    details.extend(group.is_joint().then(|| Line(joint.into())));
    for (at, it) in group.halves.iter().enumerate() {
        let quorum = match it.agreed {
            Some(index) => text.quorum_agreed(it.quorum, it.voters.len(), index),
            None => text.quorum(it.quorum, it.voters.len()),
        };
        details.push(list(&[half(at), &quorum].join(words.rows.comma), &it.voters));
    }
    for (name, all) in
        [(text.learners, &group.learners), (text.learners_next, &group.learners_next)]
    {
        details.extend((!all.is_empty()).then(|| list(name, all)));
    }
    let restoring = raft.raft_log.unstable.snapshot.as_ref();
    details.extend(restoring.map(|it| Line(text.restoring(it.metadata.index))));
    if let Some(tally) = group::tally(raft, names) {
        details.push(Title(
            if tally.pre { words.closeup.pre_votes } else { words.closeup.votes }.into(),
        ));
        details.extend(counts(&tally.halves));
    }
    if raft.role != engine::etcd::raft::Role::Leader {
        return details;
    }
    let ticks =
        words.closeup.timer(raft.heartbeat_elapsed.into(), raft.config.heartbeat_tick.into());
    details.push(Line(text.listed(words.closeup.heartbeat_timer, &ticks)));
    details.extend(group::transfer(raft, names).map(|it| match it.matched == it.last {
        true => Line(text.transfer_ready(it.to, it.elapsed, it.timeout)),
        false => Line(text.transfer(it.to, it.elapsed, it.timeout, it.matched, it.last)),
    }));
    let peers = group::peers(raft, names).into_iter().map(|it| {
        let waits = if it.paused { text.paused(it.sending, it.snapshot) } else { String::new() };
        let window = format!("{}/{}", it.inflight.len(), it.inflight_max);
        cells![it.id, words.closeup.sending(it.sending), it.matched, it.next, window, waits]
    });
    let columns = vec![text.member, text.state, text.matched, text.next, text.inflight, ""];
    details.extend([Title(text.progress.into()), Table(columns, peers.collect())]);
    for read in group::reads(raft, names).iter().take(ROWS) {
        let Some((index, number, halves)) = &read.round else {
            details.push(Line(text.read_held(read.from)));
            continue;
        };
        details.push(Line(text.read(*number, read.from, *index)));
        details.extend(counts(halves));
    }
    details
}
