//! The words of each step. They say what has happened, and never guess what will.

use super::{Commitment, Refusal, Step, StepKind};
use engine::{base::Text, lab::script::syntax::token::pieces, text};

/// The same three as in a step of the engine's stories.
pub struct StepWords {
    /// For the trail.
    pub title: Text,
    pub headline: Text,
    /// The longer sentence, for when the clock is paused.
    pub text: Text,
}

impl Step {
    #[expect(clippy::too_many_lines, reason = "one table is easier to read than two halves")]
    pub fn words(&self) -> StepWords {
        use StepKind::*;
        let member = self.member;
        let [title, headline, text] = match self.kind {
            Fault(ref line) | Request(ref line) | Command(ref line) => {
                [verb(line), line, ""].map(|it| it.to_string().into())
            }
            Started { members: 1 } => [
                text!("start"),
                text!("A new cluster of 1 member."),
                text!("It starts as a follower."),
            ],
            Started { members } => [
                text!("start"),
                text!("A new cluster of {} members.", members),
                text!("They all start as followers."),
            ],
            Crashed => [
                text!("{} is down", member),
                text!("{} went down.", member),
                text!("Its memory is gone. Only its disk is left."),
            ],
            Stopping => [
                text!("{} stops", member),
                text!("{} is asked to stop.", member),
                text!("A leader first tries to hand over."),
            ],
            Stopped => [
                text!("{} is down", member),
                text!("{} has stopped cleanly.", member),
                text!("It has closed its log and its database."),
            ],
            Reconnected => [
                text!("reconnected"),
                text!("The network is whole again."),
                text!("Members only notice that when the next message arrives."),
            ],
            Restarted => [
                text!("{} restarts", member),
                text!("{} is started again.", member),
                text!("It knows only what's on its disk."),
            ],
            Sent { client } => [
                text!("sent"),
                text!("c{} sends its request to {}.", client, member),
                text!("A client can talk to any member."),
            ],
            NoLeader => [
                text!("no leader"),
                text!("{} knows no leader to ask.", member),
                text!("The request can't go on without one."),
            ],
            Forwarded => [
                text!("to the leader"),
                text!("{} passes it on to the leader.", member),
                text!("It's a follower, so it can't decide this request by itself."),
            ],
            Proposed => [
                text!("through the log"),
                text!("It goes through the log, like a write."),
                text!("Once it's committed, every member applies it at the same index."),
            ],
            Appended { index } if self.is_only_voter => [
                text!("entry {}", index),
                text!("{} adds it to its log as entry {}.", member, index),
                text!("It's the only voter, so no other member has to confirm the entry."),
            ],
            Appended { index } => [
                text!("entry {}", index),
                text!("{} adds it to its log as entry {}.", member, index),
                text!(
                    "The leader sends each entry to its followers. It counts once a majority \
                     has confirmed it."
                ),
            ],
            Synced { index } => [
                text!("in the WAL"),
                text!("{} has entry {} on disk.", member, index),
                text!("The fsync of its WAL has finished, so the entry would survive a crash."),
            ],
            Committed { index } if self.is_only_voter => [
                text!("committed"),
                text!("A majority has it, so it's committed."),
                text!(
                    "{} is the only voter, so its own copy of entry {} is enough.",
                    member,
                    index
                ),
            ],
            Committed { index } => [
                text!("committed"),
                text!("A majority has it, so it's committed."),
                text!(
                    "{} has counted the confirmations of entry {}. Followers learn that from \
                     its next message.",
                    member,
                    index
                ),
            ],
            Applied { index, revision: Some(revision) } => [
                text!("revision {}", revision),
                text!("{} applies it as revision {}.", member, revision),
                text!(
                    "It knows that entry {} is committed. Only now does its store change.",
                    index
                ),
            ],
            Applied { index, revision: None } => [
                text!("applied"),
                text!("{} applies entry {}.", member, index),
                text!("No key changes, so there's no new revision."),
            ],
            Flushed { index } => [
                text!("in the database"),
                text!("{} writes its batch to the database.", member),
                text!("The file now has everything up to entry {}.", index),
            ],
            AsksReadIndex => [
                text!("{} asks", member),
                text!("{} asks the leader for the read index.", member),
                text!(
                    "Its own store may be behind. The read index says how far it must have \
                     applied."
                ),
            ],
            Confirming { index } => [
                text!("still leader?"),
                text!("{} checks that it still leads.", member),
                text!(
                    "It notes {} as the read index and sends heartbeats. Another leader might \
                     have newer writes.",
                    index
                ),
            ],
            Confirmed { index } => [
                text!("a majority: yes"),
                text!("A majority says yes. The read index is {}.", index),
                text!("So {} was still the leader when the read began.", member),
            ],
            Trusted { index } => [
                text!("read index {}", index),
                text!("{} gives read index {} without asking.", member, index),
                text!("It doesn't wait for a round of heartbeats."),
            ],
            Behind { index } => [
                text!("waits for {}", index),
                text!("{} has to apply entry {} first.", member, index),
                text!("Its store is behind the read index, so its value might be old."),
            ],
            Served { index } => [
                text!("{} reads", member),
                text!("{} has applied entry {}, so it reads.", member, index),
                text!("It has reached the read index, and answers from its own store."),
            ],
            ServedLocally => [
                text!("{} reads", member),
                text!("{} reads its own store at once.", member),
                text!("It asks no other member, so the answer may be old."),
            ],
            Answered { client } => [
                text!("answer"),
                text!("c{}'s command has finished.", client),
                text!("It's no longer waiting for the cluster."),
            ],
            Failed { client } => [
                text!("error"),
                text!("c{}'s command has ended with an error.", client),
                text!("If a write has timed out, it may still be committed."),
            ],
            HeartbeatLost => [
                text!("heartbeats lost"),
                text!("{}'s heartbeats are lost at the cut.", member),
                text!(
                    "A member can't see that a link is cut. It only notices that nothing arrives."
                ),
            ],
            Silence { is_leader_down: true } => [
                text!("timers run"),
                text!("No heartbeat comes, so the timers run."),
                text!(
                    "Each follower waits for a random time, so that one of them is usually first."
                ),
            ],
            Silence { is_leader_down: false } => [
                text!("timers run"),
                text!("{} gets no heartbeat, so its timer runs.", member),
                text!(
                    "A heartbeat would reset its election timer. If that runs out, a voter \
                     tries to become the leader."
                ),
            ],
            PreVote if self.is_only_voter => [
                text!("pre-vote"),
                text!("{} checks if it could win.", member),
                text!("It's the only voter, so it asks no other member."),
            ],
            PreVote => [
                text!("pre-vote"),
                text!("{} asks the others if it could win.", member),
                text!("This pre-vote is only a trial, so no term changes yet."),
            ],
            Candidate { term, .. } if self.is_only_voter => [
                text!("vote"),
                text!("{} votes for itself in term {}.", member, term),
                text!("It's the only voter, so it asks no other member."),
            ],
            Candidate { term, ref pre_voters } if !pre_voters.is_empty() => [
                text!("vote"),
                text!("{} could win, so it asks for votes.", member),
                text!("It begins term {} and votes for itself. It needs a majority.", term),
            ],
            Candidate { term, .. } => [
                text!("vote"),
                text!("{} asks for votes in term {}.", member, term),
                text!("It begins term {} and votes for itself. It needs a majority.", term),
            ],
            Refused { candidate, why: Refusal::NewerLog } => [
                text!("{} refuses", member),
                text!("{} refuses {}, because its own log is newer.", member, candidate),
                text!("This rule keeps a member that lacks a committed entry from winning."),
            ],
            Refused { candidate, why: Refusal::Taken(Commitment::VotedForItself) } => [
                text!("{} refuses", member),
                text!("{} refuses {}, because it has voted for itself.", member, candidate),
                text!("In each term, a member supports only one candidate."),
            ],
            Refused { candidate, why: Refusal::Taken(Commitment::VotedFor(other)) } => [
                text!("{} refuses", member),
                text!("{} refuses {}, because it has voted for {}.", member, candidate, other),
                text!("In each term, a member supports only one candidate."),
            ],
            Refused { candidate, why: Refusal::Taken(Commitment::Follows(leader)) } => [
                text!("{} refuses", member),
                text!("{} refuses {}, because it follows {}.", member, candidate, leader),
                text!("In each term, a member supports only one candidate."),
            ],
            Refused { candidate, why: Refusal::Taken(Commitment::LaterTerm(term)) } => [
                text!("{} refuses", member),
                text!("{} refuses {}, because it's already in term {}.", member, candidate, term),
                text!("The candidate has asked about an earlier term."),
            ],
            Refused { candidate, why: Refusal::VoteLease { is_leader: true } } => [
                text!("{} ignores it", member),
                text!("{} ignores {}, because it's still the leader.", member, candidate),
                text!("Until a leader steps down, it ignores candidates. That's the vote lease."),
            ],
            Refused { candidate, why: Refusal::VoteLease { is_leader: false } } => [
                text!("{} ignores it", member),
                text!("{} ignores {}, because it still counts on the leader.", member, candidate),
                text!(
                    "It only considers a candidate after a whole election timeout without a \
                     leader. That's the vote lease."
                ),
            ],
            Elected { term, .. } => [
                text!("{} leads", member),
                text!("{} is elected leader of term {}.", member, term),
                text!("A majority voted for it. It begins its term with an empty entry."),
            ],
            SteppedDown => [
                text!("{} steps down", member),
                text!("{} hears no majority, so it steps down.", member),
                text!(
                    "A leader checks that once in each election timeout. The check is called \
                     CheckQuorum."
                ),
            ],
            Deposed { term } => [
                text!("{} steps down", member),
                text!("{} sees term {}, so it steps down.", member, term),
                text!("A leader that learns of a higher term becomes a follower."),
            ],
            HandsOver => [
                text!("handover"),
                text!("{} tells its successor to campaign.", member),
                text!("That member has the whole log, and doesn't wait for its election timer."),
            ],
            Reconfigured { index } => [
                text!("members change"),
                text!("{} applies the change of members.", member),
                text!(
                    "Entry {} is committed. Each member uses the new list once it has applied \
                     that entry.",
                    index
                ),
            ],
            Follows { leader } => [
                text!("{} hears {}", member, leader),
                text!("{} hears from {}, the leader.", member, leader),
                text!("Once the leader gets an answer, it sends any entries that are missing."),
            ],
            Mismatch { index, is_missing: true } => [
                text!("{} lacks {}", member, index),
                text!("{} lacks entry {}, and says so.", member, index),
                text!("A log can't have a gap, so the leader has to begin further back."),
            ],
            Mismatch { index, is_missing: false } => [
                text!("logs differ"),
                text!("{}'s entry {} isn't the leader's.", member, index),
                text!(
                    "It rejects what follows. The leader has to go back to where their logs \
                     agree."
                ),
            ],
            Dropped { index } => [
                text!("{} is replaced", index),
                text!("{} replaces its entry {} with the leader's.", member, index),
                text!(
                    "Where two logs differ, the leader's wins. The follower drops its own \
                     entries from there on."
                ),
            ],
            SnapshotSent { index, .. } => [
                text!("snapshot"),
                text!("{} sends a snapshot.", member),
                text!(
                    "A follower needs entries that its log no longer has. So it sends its \
                     whole store, up to entry {}.",
                    index
                ),
            ],
            CaughtUp { index, by_snapshot: false } => [
                text!("caught up"),
                text!("{} has got the entries that it missed.", member),
                text!(
                    "The leader sent them, up to entry {}. From there on, it gets new entries \
                     like any follower.",
                    index
                ),
            ],
            CaughtUp { index, by_snapshot: true } => [
                text!("caught up"),
                text!("{} has replaced its store with the snapshot.", member),
                text!(
                    "The leader's log no longer had the entries that it needed. So it got the \
                     whole store, up to entry {}.",
                    index
                ),
            ],
            Watching { client, later_start: Some(start) } => [
                text!("watching"),
                text!("{} has a watcher for c{}.", member, client),
                text!("It's synced, but it gets no change before revision {}.", start),
            ],
            Watching { client, later_start: None } => [
                text!("watching"),
                text!("{} has a watcher for c{}.", member, client),
                text!("It's synced, so it gets each change as soon as {} applies it.", member),
            ],
            Unsynced { client, start } => [
                text!("unsynced"),
                text!("c{}'s watcher starts in the past.", client),
                text!(
                    "It wants the changes from revision {} on. Every 100 ms, a loop reads the \
                     history for such watchers.",
                    start
                ),
            ],
            Notified { client, has_caught_up: true, .. } => [
                text!("catches up"),
                text!("{} sends c{} what it has missed.", member, client),
                text!("It has read those changes from its history."),
            ],
            Notified { client, has_caught_up: false, .. } => [
                text!("event"),
                text!("{} tells c{}'s watcher of a change.", member, client),
                text!("A watcher only hears of what its own member has applied."),
            ],
            Received { client } => [
                text!("c{} has it", client),
                text!("The changes reach c{}.", client),
                text!("They come from {}, in the order of their revisions.", member),
            ],
            WatcherCancelled { client, compact_revision } => [
                text!("cancelled"),
                text!("c{}'s watcher is cancelled.", client),
                text!(
                    "It needed history from before the compaction at revision {}.",
                    compact_revision
                ),
            ],
            WatchLost { client } => [
                text!("watch breaks"),
                text!("c{}'s watch has lost its connection to {}.", client, member),
                text!(
                    "Its client remembers how far it has come. It tries again, and waits \
                     longer after each failure."
                ),
            ],
            WatchResumed { client, start } => [
                text!("watch resumes"),
                text!("c{}'s watch has resumed at {}.", client, member),
                text!(
                    "Its client connected again and asked for all changes from revision {} on.",
                    start
                ),
            ],
            Victim => [
                text!("victim"),
                text!("A watcher at {} is a victim.", member),
                text!("Its client doesn't keep up, so its events are kept for later."),
            ],
            LeaseExpired => [
                text!("lease expires"),
                text!("{} finds an expired lease.", member),
                text!("Its keys stay until a revocation has gone through the log."),
            ],
            LeaseRevoked { keys: 0 } => [
                text!("revoked"),
                text!("{} removes the lease.", member),
                text!("Its revocation is committed. It had no keys."),
            ],
            LeaseRevoked { .. } => [
                text!("revoked"),
                text!("{} deletes the lease and its keys.", member),
                text!(
                    "Its revocation is committed, so every member deletes them at the same \
                     revision."
                ),
            ],
            LeasesRestarted => [
                text!("leases restart"),
                text!("{} restarts the countdown of every lease.", member),
                text!("Only a leader counts their time."),
            ],
            Compacted { revision } => [
                text!("compacted"),
                text!("{} drops the history before revision {}.", member, revision),
                text!("Each key keeps the value that it had at that revision, and all later ones."),
            ],
            LeaseRenewed => [
                text!("kept alive"),
                text!("{} gives a lease its whole time again.", member),
                text!("A keepalive doesn't go through the log."),
            ],
            PagesCopied => [
                text!("pages copied"),
                text!("{} copies the pages that change.", member),
                text!("The old tree stays as it is."),
            ],
            MetaSwitched { txid } => [
                text!("switched"),
                text!("A meta page points to the new tree."),
                text!("Transaction {} is now the database.", txid),
            ],
            Defragmenting => [
                text!("copying"),
                text!("{} begins to defragment its file.", member),
                text!("It applies no entries meanwhile."),
            ],
            Defragmented { .. } => [
                text!("new file"),
                text!("{} has copied its rows to a new file.", member),
                text!("The free pages weren't copied."),
            ],
            SegmentCut => [
                text!("new segment"),
                text!("{} begins a new segment of its WAL.", member),
                text!("The WAL comes in segments so that old ones can be deleted."),
            ],
            Violated(property) => [
                text!("rule broken"),
                text!("A rule is broken: {}.", property.name()),
                text!("The page checks etcd's guarantees at every moment."),
            ],
        };
        StepWords { title, headline, text }
    }
}

/// Returns the first word of a command that isn't a variable or about its client.
fn verb(line: &str) -> &str {
    let mut words = pieces(line).into_iter().flatten().flat_map(|piece| piece.tokens);
    let first = words.find(|word| !word.bytes.contains(&b'='));
    let line = &line[first.map_or(0, |word| word.span.start)..];
    let skipped = if line.starts_with("request ") { 2 } else { 0 };
    line.split(' ').skip(skipped).find(|word| !word.ends_with(':')).unwrap_or(line)
}
