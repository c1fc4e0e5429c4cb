//! Finds the words for a step. The headline, the trail and screen readers all use these.

use super::Words;
use crate::present::headline::change::ChangeKind;
use account::steps::{
    Discard, Rank, Step, StepKind,
    rounds::{Reason, Vote},
};
use engine::{
    base::{ClientId, MachineId},
    lab::script::{TERMINAL, syntax::token::pieces},
};
use figures::{read::store::FIRST_CHANGE, text::bidi::isolate_arguments};

impl Words {
    /// Returns a step's title for the trail, its headline, and the longer sentence for a pause.
    #[expect(clippy::too_many_lines, reason = "one table is easier to read than two halves")]
    pub fn of_step(self, step: &Step) -> [String; 3] {
        use StepKind::*;

        let (text, member, is_alone) = (&self.steps, step.member, step.is_only_voter);
        let change = |title: String, kind| {
            [title, self.change.title(kind, &member.to_string(), ""), self.change.reason(kind, "")]
        };
        match step.kind {
            Fault(ref line) | Request(ref line) | Command(ref line) => {
                [verb(line).into(), isolate_arguments(line), String::new()]
            }
            Started { members: 1 } => text.started_alone(),
            Started { members } => text.started(members),
            Crashed if step.rank == Rank::Action => change(text.down(member), ChangeKind::Crashed),
            Crashed => [text.down(member), self.headline.died(member), String::new()],
            Stopping => change(text.stops(member), ChangeKind::Stopped),
            Stopped => text.stopped(member),
            Restarted => change(text.restarts(member), ChangeKind::Restarted),
            Reconnected => change(text.reconnected.into(), ChangeKind::Healed),

            Sent { client } => text.sent(member, client),
            NoLeader => text.no_leader(member),
            Forwarded => text.forwarded(member),
            Discarded(Discard::Handover) => text.discarded_in_handover(member),
            Discarded(Discard::NoLeader) => text.discarded_leaderless(member),
            Discarded(Discard::TooLarge) => text.discarded_for_size(member),
            Proposed => text.proposed(),
            Appended { index } if is_alone => text.appended_alone(member, index),
            Appended { index } => text.appended(member, index),
            Synced { index } => text.synced(member, index),
            Committed { index } if is_alone => text.committed_alone(member, index),
            Committed { index } => text.committed(member, index),
            // at the very first write, a newcomer doesn't know what a revision is
            Applied { index, revision: Some(FIRST_CHANGE) } => text.applied_first(member, index),
            Applied { index, revision: Some(revision) } => text.applied(member, index, revision),
            Applied { index, revision: None } => text.applied_unchanged(member, index),
            Flushed { index } => text.flushed(member, index),
            AsksReadIndex => text.asks_read_index(member),
            Confirming { index } => text.confirming(member, index),
            Confirmed { index } => text.confirmed(member, index),
            Trusted { index } => text.trusted(member, index),
            Behind { index } => text.behind(member, index),
            Served { index } => text.served(member, index),
            ServedLocally => text.served_locally(member),
            Answered { client } => titled_for_you(client, text.answered(client), text.your_answer),
            Failed { client } => titled_for_you(client, text.failed(client), text.your_error),

            HeartbeatLost => text.heartbeat_lost(member),
            Silence { is_leader_down: true } => text.timers_run(),
            Silence { is_leader_down: false } => text.timer_runs(member),
            PreVote if is_alone => text.pre_vote_alone(member),
            PreVote => text.pre_vote(member),
            Candidate { term, .. } if is_alone => text.candidate_alone(member, term),
            Candidate { term, has_pre_votes: true } => text.could_win(member, term),
            Candidate { term, has_pre_votes: false } => text.candidate(member, term),
            Refused { candidate, vote } => self.of_refusal(candidate, vote),
            Supported => text.supported(member),
            Unelected { refusal } => text.unelected(member, &self.why_unelected(refusal)),
            Elected { .. } => text.elected(member),
            SteppedDown => text.stepped_down(member),
            Deposed { term, .. } => text.deposed(member, term),
            HandsOver => text.hands_over(member),
            Reconfigured { index } => text.reconfigured(member, index),

            DatabaseLoaded { index } => text.database_loaded(member, index),
            WalRead { last, commit } => text.wal_read(member, last, commit),
            Reapplied { index } => text.reapplied(member, index),
            Follows { leader } => text.follows(member, leader),
            Mismatch { index, is_missing: true } => text.lacks(member, index),
            Mismatch { index, is_missing: false } => text.differs(member, index),
            Dropped { index } => text.dropped(member, index),
            SnapshotSent { to, index } => text.snapshot_sent(member, to, index),
            CaughtUp { index, by_snapshot: false } => text.caught_up(member, index),
            CaughtUp { index, by_snapshot: true } => text.installed(member, index),

            Watching { client, start, revision } if start > revision + 1 => {
                let told = text.watching_later(member, client, start);
                to_you(client, told, text.watching_for_you(member))
            }
            Watching { client, .. } => {
                to_you(client, text.watching(member, client), text.watching_for_you(member))
            }
            Unsynced { client, start } => {
                to_you(client, text.unsynced(client, start), text.yours_unsynced)
            }
            Notified { client, has_caught_up: true } => {
                to_you(client, text.sends_missed(member, client), text.sends_you_missed(member))
            }
            Notified { client, has_caught_up: false } => {
                to_you(client, text.notified(member, client), text.yours_notified(member))
            }
            Received { client } => {
                let told = to_you(client, text.received(member, client), text.you_received);
                titled_for_you(client, told, text.you_have_it)
            }
            WatcherCancelled { client, compact_revision } => {
                let told = text.watcher_cancelled(client, compact_revision);
                to_you(client, told, text.yours_cancelled)
            }
            WatchLost { client } => text.watch_lost(member, client),
            WatchResumed { client, start } => text.watch_resumed(member, client, start),
            Victim => text.victim(member),

            LeaseRenewed => text.lease_renewed(member),
            LeaseExpired { .. } => text.lease_expired(member),
            LeaseRevoked { keys: 0 } => text.lease_removed(member),
            LeaseRevoked { .. } => text.lease_revoked(member),
            LeasesRestarted => text.leases_restarted(member),
            Compacted { revision } => text.compacted(member, revision),
            SegmentCut => text.segment_cut(member),
            PagesCopied => text.pages_copied(member),
            MetaSwitched { txid } => text.meta_switched(txid),
            Defragmenting => text.defragmenting(member),
            Defragmented { .. } => text.defragmented(member),
            Violated(property) => {
                let (name, means) = self.page.property(property);
                text.violated(name, means)
            }
        }
    }

    pub fn step_title(self, step: &Step) -> String {
        let [title, ..] = self.of_step(step);
        title
    }

    pub fn step_headline(self, step: &Step) -> String {
        let [_, headline, _] = self.of_step(step);
        headline
    }

    /// Returns the second sentence of a verdict. A rarer reason is only in the voter's remark.
    fn why_unelected(self, refusal: Option<Vote>) -> String {
        let Some(vote) = refusal else { return self.steps.unreached.into() };
        if vote.reason == Reason::VoteLease && !vote.backs_itself() {
            self.steps.too_early(vote.voter)
        } else if matches!(vote.reason, Reason::Longer | Reason::HigherLastTerm) {
            self.steps.too_old(vote.voter)
        } else if vote.reason == Reason::HasVoted {
            self.steps.too_late(vote.voter)
        } else {
            self.steps.unsupported(vote.voter)
        }
    }

    /// Returns the same three for a vote that a candidate hasn't got.
    pub(super) fn of_refusal(self, candidate: MachineId, vote: Vote) -> [String; 3] {
        let (text, Vote { voter, term, backs, .. }) = (&self.steps, vote);
        match vote.reason {
            Reason::HasVoted if vote.backs_itself() => text.voted_for_itself(voter, candidate),
            Reason::HasVoted => text.voted_for(voter, candidate, backs),
            Reason::HasLeader => text.has_leader(voter, candidate, backs),
            Reason::LaterTerm | Reason::StaleRequest => text.later_term(voter, candidate, term),
            Reason::VoteLease if vote.backs_itself() => text.still_leads(voter, candidate),
            Reason::VoteLease => text.trusts_leader(voter, candidate),
            Reason::Longer | Reason::HigherLastTerm => text.newer_log(voter, candidate),
            Reason::LowerLastTerm | Reason::LongerButLower | Reason::Shorter | Reason::SameLog => {
                unreachable!("{voter} has said yes")
            }
        }
    }
}

/// Gives a step of your own client another headline, because the picture calls that client “you”.
fn to_you(client: ClientId, mut words: [String; 3], headline: impl Into<String>) -> [String; 3] {
    if client == TERMINAL {
        words[1] = headline.into();
    }
    words
}

/// Gives a step of your own client another title. The others' name theirs, or they'd pass for yours.
fn titled_for_you(client: ClientId, mut words: [String; 3], title: &str) -> [String; 3] {
    if client == TERMINAL {
        words[0] = title.into();
    }
    words
}

/// Returns the first word of a command that isn't a variable or about its client.
fn verb(line: &str) -> &str {
    let mut words = pieces(line).into_iter().flatten().flat_map(|piece| piece.tokens);
    let first = words.find(|word| !word.bytes.contains(&b'='));
    let line = &line[first.map_or(0, |word| word.span.start)..];
    let skipped = if line.starts_with("request ") { 2 } else { 0 };
    line.split(' ').skip(skipped).find(|word| !word.ends_with(':')).unwrap_or(line)
}
