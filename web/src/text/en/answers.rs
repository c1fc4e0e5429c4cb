//! The answer of each panel, in one line.

use crate::{text::Span, words};
use engine::base::MachineId;

words! {
    /// The answer of each panel, in one line.
    pub struct AnswersWords {
        down: "not running, so its memory is gone";
        leads(followers: usize): {
            0 => "leads, but has no followers",
            1 => "leads; {followers} member follows",
            _ => "leads; {followers} members follow",
        };
        follows(leader: MachineId): "follows {leader}";
        campaigns: "asks for votes";
        no_leader: "knows no leader";
        logs_equal: "all logs are the same";
        logs_differ(index: u64): "the logs differ from index {index} on";
        behind(entries: u64, member: MachineId): {
            1 => "{member} is {entries} entry behind",
            _ => "{member} is {entries} entries behind",
        };
        uncommitted(entries: u64): {
            1 => "{entries} entry isn’t committed yet",
            _ => "{entries} entries aren’t committed yet",
        };
        nothing_to_lose: "a crash now wouldn’t lose an entry";
        would_lose(entries: usize): {
            1 => "a crash now would lose {entries} entry",
            _ => "a crash now would lose {entries} entries",
        };
        file_complete: "the file has every change";
        not_in_file(changes: usize): {
            1 => "{changes} change isn’t in the file yet",
            _ => "{changes} changes aren’t in the file yet",
        };
        keys(keys: usize, revision: i64): {
            0 => "no keys, at revision {revision}",
            1 => "{keys} key at revision {revision}",
            _ => "{keys} keys at revision {revision}",
        };
        no_watchers: "nothing is being watched";
        watched_at(members: &str): "nothing is watched here, only at {members}";
        watchers(watchers: usize): { 1 => "{watchers} watcher", _ => "{watchers} watchers" };
        no_leases: "no leases";
        leases(leases: usize): { 1 => "{leases} lease", _ => "{leases} leases" };
        leases_end(leases: usize, left: Span): {
            1 => "{leases} lease, which ends in {left}",
            _ => "{leases} leases; the next one ends in {left}",
        };
        no_event: "no decision yet";
        not_running(member: MachineId): "{member} isn’t running";
    }
}
