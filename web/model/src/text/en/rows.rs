//! All members side by side, and the tallies.

use crate::{
    present::{
        cluster::tally::Topic,
        rows::{log::Safety, request::ReadResult},
    },
    state::ui::options::Half,
    words,
};
use engine::base::{Index, MachineId, Term};

words! {
    /// A text in the picture is left out if it doesn't fit. A request's chip has room for nine letters, and a tally for thirteen.
    pub struct RowsWords {
        name: "Side by side";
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

        log: "The log, by index";
        store: "The store, by revision";
        store_compacted(revision: i64): "The store, compacted at {revision}";
        value: "value now";
        verdict(running: usize, voters: usize, side: &str): "{running} of {voters}: {side}";
        cluster(number: usize): "cluster {number}";
        sides: ["too few", "a majority"];
        more_rows(n: usize): "+{n} more";
        cuts(n: usize): "{n} cut links: see the ring";
        safety(Safety): { Committed => "committed", Stored => "stored", NotOnDisk => "not on disk", Cut => "cut" };
        behind(entries: u64): "{entries} behind";
        no_file: "no file";
        unread: "damaged, or too large";
        no_key: "no key";
        keys(count: u64): { 1 => "{count} key", _ => "{count} keys" };
        old_revision(revision: i64): "rev {revision}, old";

        tallies: "Tallies";
        topic(Topic): {
            OnDisk => "on disk",
            Confirmed => "confirmed",
            Votes => "votes",
            PreVotes => "pre-votes",
            StillLeader => "still leader?",
        };
        count(yes: usize, needed: usize): "{yes} of {needed}";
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
        nothing_new: "no new entry";
        waits_as(id: &str): "waiting, with ID …{id}";
        slow_disk: "slow disk";
        wrong_clock: "clock is off";
        old_answer: "an old answer";
        may_commit: "may still commit";
        did_commit: "committed anyway";
        will_not_commit: "will never commit";

        held_by(term: Term, members: &str): "Term {term}, at {members}:";
        no_entry: "No log has this entry.";
        columns: ["Member", "Role", "Last", "Commit", "Applied", "Revision", "Values", "Tally"];
    }
}

impl RowsWords {
    /// Returns what a read has found.
    pub fn found(&self, result: &ReadResult) -> String {
        match result {
            ReadResult::Value(value) if value.is_empty() => "\"\"".into(),
            ReadResult::Value(value) => value.clone(),
            ReadResult::Keys(0) => self.no_key.into(),
            ReadResult::Keys(count) => self.keys(*count),
        }
    }
}
