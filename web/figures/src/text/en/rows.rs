//! All members side by side, and the tallies.

use crate::{
    options::Half,
    read::{entry::label, log::Safety},
    words,
};
use account::{
    answer::{Answer, ReadResult},
    cluster::tally::{Tally, Topic},
    steps::rounds::{Decision, Reason},
};
use engine::base::{Index, MachineId, Term};

words! {
    /// Where a text has a short form, the picture takes that if the long one doesn't fit.
    pub struct RowsWords {
        name: "Rows";
        ring: "Ring";
        inside: "Inside";
        views: "Views of the cluster";
        half(Half): { Log => "Log", Store => "Store" };
        choose_key: "The key to show";
        newest_keys: "Newest keys";

        logs_differ(index: Index): "The logs differ from index {index} on.";
        uncommitted(entries: u64): {
            1 => "{entries} entry isn’t known to be committed.",
            _ => "{entries} entries aren’t known to be committed.",
        };
        shorter(entries: u64, member: MachineId): {
            1 => "{member}’s log is {entries} entry shorter than the longest.",
            _ => "{member}’s log is {entries} entries shorter than the longest.",
        };
        logs_equal: "All logs end with the same entry.";
        known_equal: "The logs that can be read end with the same entry.";
        separate: "The logs come from separate clusters.";
        by_index: "by index";
        by_revision: "by revision";
        snapshot: "snapshot";
        begins: "begins";
        committed_forgotten: "committed, but it forgot that in its crash";
        refused: "refused";
        dropped: "dropped";
        behind(entries: u64): { 1 => "{entries} entry behind", _ => "{entries} entries behind" };
        old: "old";
        other_keys(n: usize): { 1 => "+{n} key", _ => "+{n} keys" };
        generation: "a generation: one life of a key";
        watches: "watches";
        answered: "answered";
        on_its_way: "on its way";

        verdict(running: usize, voters: usize, side: &str): "{running} of {voters}: {side}";
        cluster(number: usize): "cluster {number}";
        sides: ["too few", "a majority"];
        cuts(n: usize): { 1 => "{n} cut link", _ => "{n} cut links" };
        safety(Safety): {
            Committed => "committed",
            Stored => "stored",
            NotOnDisk => "not on disk",
            CommittedElsewhere => "committed, but not on this disk yet",
            Cut => "cut",
        };
        no_file: "no file";
        unread: "damaged, or too large";
        no_key: "no key";
        keys(count: u64): { 1 => "{count} key", _ => "{count} keys" };

        needs_more(n: usize): "needs {n} more";
        majority: "a majority ✓";
        topic(Topic): {
            OnDisk => "on disk",
            Confirmed => "confirmed",
            Votes => "votes",
            PreVotes => "pre-votes",
            StillLeader => "still leader?",
        };
        /// For screen readers.
        with_tally(member: &str, topic: &str, count: &str): "{member}. {topic}: {count}";
        read_index(index: Index): "read index {index}";
        read_index_open(index: Index): "read index {index}?";

        connecting: "connecting";
        waits_for_leader: "waits for a leader";
        waits_to_apply(index: Index): "waits until {index} is applied";
        is_applied(index: Index): "{index} is applied: it may read";
        at_revision(revision: i64): "as of revision {revision}";
        timed_out: "timeout";
        failed: "failed";
        serializable: "serializable";
        old_serializable: "serializable, and old";
        heartbeat: "heartbeat";
        yes: "yes";
        waits_for_index: "waits for the read index";
        asked_for_index(leader: MachineId): "asked {leader} for the read index";
        nothing_new: "no new entry";
        waits_as(id: &str): "waiting, with ID … {id}";
        slow_disk: "slow disk";
        wrong_clock: ["bad clock", "clock"];
        old_answer: "an old answer";
        may_commit: "may still commit";
        did_commit: "committed anyway";
        will_not_commit: "will never commit";

        held_by(term: Term, members: &str): "Term {term}, at {members}:";
        no_entry: "No log has this entry.";
        columns: ["Member", "Role", "Last", "Commit", "Applied", "Revision", "Values", "Tally"];
        no_change: "no change";

        logs_alone: "Logs alone";
        with_stores: "With stores";
        vote_for(candidate: MachineId): "Its vote for {candidate}";
        pre_vote_for(candidate: MachineId): "Its pre-vote for {candidate}";
        for_term(term: Term): "as leader of term {term}";
        with_terms(reason: &str, own: Term, sign: char, theirs: Term): "{reason}: {own} {sign} {theirs}";
        lost: "lost";
        out_of_reach(needed: usize): {
            1 => "it can’t get the {needed} vote it needs",
            _ => "it can’t get the {needed} votes it needs",
        };
        no_answer: "no answer yet";
        cut_from(member: MachineId): "its link with {member} is cut";
        in_minority: "reaches no majority";
        probes_of(leader: MachineId): "Where its log matches {leader}’s";
        probe_missing(index: Index): "{index} was missing";
        probe_differs(index: Index): "{index} differed";
        probe_matches(index: Index): "{index} matches";
        got_snapshot(index: Index): "got a snapshot up to {index}";
        goes_back(index: Index): "the leader goes back to {index}";
        replaced_from(index: Index): "replaced its own entries from {index} on";
        copied_from(index: Index): "takes the leader’s entries from {index} on";
        who_can_win: "Who can win an election?";
        voting_rule: "A voter compares the last entries: first their terms, then their indexes.";
        choose_candidate: "Choose the candidate";
        another_candidate: "Go back and try another candidate";
        let_campaign(member: MachineId): "Let {member} campaign";
        figure_7: "In the Raft paper’s Figure 7, n1 is the top row, and n2 to n7 are (a) to (f). etcd sets itself up first, so our indexes are 16 higher and our terms 1 higher. PreVote is off, and the election timeout is 30 s.";
        decision(Decision): {
            Yes => "yes",
            No => "no",
            Ignored => "ignored",
        };
        reason(Reason): {
            LowerLastTerm => "its last term is lower",
            LongerButLower => "longer, but a lower last term",
            Shorter => "same last term, and shorter",
            SameLog => "the same last entry",
            Longer => "same last term, but longer",
            HigherLastTerm => "its last term is higher",
            HasVoted => "it has already voted in that term",
            HasLeader => "it knows that term’s leader",
            LaterTerm => "it’s already in a later term",
            StaleRequest => "it’s already in a later term",
            VoteLease => "its vote lease hasn’t run out",
        };
        each_term: ["each entry’s term · dashed until it’s known to be committed", "each entry’s term"];
        term_columns: ["Member", "Terms of its entries", "Last index", "Answer"];
        /// Next to an entry's index.
        term_short(term: Term): "t{term}";
        passing(seconds: &str): "{seconds} s pass";
        entry_name(index: Index): "entry {index}";
        /// Between the last two names of a list.
        and: " and ";
        /// Between the members of a list.
        comma: ", ";
    }
}

impl RowsWords {
    /// Says what a tally still needs.
    pub fn outcome(&self, tally: &Tally) -> String {
        if tally.is_full() {
            self.majority.into()
        } else {
            self.needs_more(tally.needed - tally.yes.len())
        }
    }

    /// Returns an answer in a word or two.
    pub fn answer(&self, answer: &Answer) -> String {
        match answer {
            Answer::Ok(_) => "OK".into(),
            Answer::Failure { .. } => "FAILURE".into(),
            Answer::Found { result, .. } => self.found(result),
            Answer::Failed { error, .. } if error.is_timeout() => self.timed_out.into(),
            Answer::Failed { .. } => self.failed.into(),
        }
    }

    /// Returns what a read has found.
    pub fn found(&self, result: &ReadResult) -> String {
        match result {
            ReadResult::Value(value) if value.is_empty() => "\"\"".into(),
            ReadResult::Value(value) => label::value(value),
            ReadResult::Keys(0) => self.no_key.into(),
            ReadResult::Keys(count) => self.keys(*count),
        }
    }
}
