//! What became of a request, a watcher or an election.

use crate::present::headline::{
    explanation::Plain,
    request::{Asked, ProgramState},
};
use account::steps::rounds::Declined;
use engine::{
    base::{Index, MachineId},
    sim::ClientId,
};
use figures::words;

words! {
    /// A title, and then the sentences that can follow it.
    pub struct OutcomeWords {
        on_its_way(Asked): {
            Write => "Your write is on its way.",
            Read => "Your read is on its way.",
            Watch => "Your watch is on its way.",
            Other => "Your request is on its way.",
        };
        no_answer(Asked): {
            Write => "Your write has no answer yet.",
            Read => "Your read has no answer yet.",
            Watch => "Your watch has no answer yet.",
            Other => "Your request has no answer yet.",
        };
        both_wait: "Your write and your read both wait.";
        late_write_more: "Your client can’t tell a slow write from a lost one.";
        read_more:
            "Before a member may answer, the leader has to check that a majority still follows \
                it.";
        other_more: "Your client is waiting for a member’s answer.";
        lost(Asked): {
            Write => "Your write is lost.",
            Read => "Your read is lost.",
            Watch => "Your watch is lost.",
            Other => "Your request is lost.",
        };
        still_waits: "Your client doesn’t know that, so it’s still waiting.";
        catches_up(member: MachineId): "Your read is waiting for {member} to catch up.";
        earlier(command: &str): "That’s your earlier `{command}`.";
        earlier_title(title: &str): "From earlier: {title}";

        timed_out(Asked): {
            Write => "Your write has timed out.",
            Read => "Your read has timed out.",
            Watch => "Your watch has timed out.",
            Other => "Your request has timed out.",
        };
        cancelled(Asked): {
            Write => "You stopped waiting for your write.",
            Read => "You stopped waiting for your read.",
            Watch => "You stopped waiting for your watch.",
            Other => "You stopped waiting for your request.",
        };
        disconnected(Asked): {
            Write => "Your write has lost its connection.",
            Read => "Your read has lost its connection.",
            Watch => "Your watch has lost its connection.",
            Other => "Your request has lost its connection.",
        };
        refused(Asked; member: &str): {
            Write => "{member} refused your write.",
            Read => "{member} refused your read.",
            Watch => "{member} refused your watch.",
            Other => "{member} refused your request.",
        };
        refused_retry(member: &str): "{member} refused your client’s retry.";
        others_may_write: "Before etcd 3.7, the other members skip that read, and may still write.";
        earlier_try: "An earlier try may have worked.";
        failed_at(member: MachineId): "Your command got no answer from {member}.";
        failed_at_endpoint: "An endpoint didn’t answer your command.";
        after_all: "Your write went through after all.";
        error_undoes_nothing: "Your client got an error, but that undoes nothing.";
        over_quota:
            "etcd carried it out, and only then reported that it didn’t fit into the quota.";
        over_quota_title: "Your request was applied despite its error.";
        unwritten: "Your write changed nothing.";
        else_after_all: "Your transaction took its second branch.";
        made_revision(index: Index, revision: i64):
            "It was applied as entry {index}, and made revision {revision}.";
        duplicated(first: Index, second: Index):
            "The network duplicated it: entries {first} and {second} were both applied, each \
                with its own result.";
        made_no_revision(index: Index): "It was applied as entry {index}, and made no revision.";
        refused_entry(index: Index):
            "It was committed as entry {index}, but refused when that was applied.";
        deadline_more: "Your client gave up. That doesn’t tell it what the cluster has done.";
        cancelled_more: "That doesn’t take back what a member has already begun.";
        disconnected_more: "Your client can’t know whether the member had carried it out.";

        under_way: "It’s still on its way, and no log has it.";
        open(index: Index): "It’s in a log as entry {index}, which isn’t known to be committed.";
        doomed(index: Index):
            "It became entry {index}, but another leader has committed a different entry \
                {index}.";
        committed(index: Index): "It’s committed as entry {index}, but your client doesn’t know that.";
        replaced(index: Index): "It was entry {index}, but no log has it any more.";
        never_logged: "No log has it.";

        passed_once:
            "Its member forwarded it to the leader that it knew, and only does that once.";
        no_listener: "No member serves that endpoint. Check its port, host and scheme.";
        bad_certificate(peer: &str): "{peer} has no valid certificate for the TLS handshake.";
        client_paused(client: ClientId): "c{client} is frozen, so it doesn’t send or read.";
        client_cut(member: MachineId): "The link between the client and {member} is blocked.";
        down(member: MachineId): "{member} isn’t running.";
        paused(member: MachineId): "The request needs {member}, which is frozen.";
        not_ready(member: MachineId): "{member} only serves clients once it has announced itself through the log.";
        no_leader(member: MachineId): "The request needs a leader, but {member} has none.";
        leader_down(member: MachineId, leader: MachineId): "{member} still follows {leader}, which is down.";
        cut_off(member: MachineId, leader: MachineId):
            "The request needs the leader, but the link between {member} and {leader} is blocked.";
        majority(Asked; quorum: &str, all: &str): {
            Write => "A write has to be on {quorum} of {all} disks.",
            Read => "First, {quorum} of {all} voters have to confirm the leader.",
            Watch => "A decision needs {quorum} of {all} voters.",
            Other => "A decision needs {quorum} of {all} voters.",
        };
        only_reaches(leader: MachineId, members: &str):
            "Of the other voters, {leader} can only reach {members}.";
        reaches_none(leader: MachineId): "{leader} can’t reach any other voter.";
        slow_disk(member: MachineId): "{member}’s disk is slow, and it’s still writing.";
        behind(member: MachineId, index: Index, applied: Index):
            "The leader has given it the read index {index}, but {member} has only applied entry {applied}.";
        new_leader(leader: MachineId): "{leader} is a new leader, and first has to commit an entry of its own term.";

        written: "Your write is safe.";
        confirmed: "Your write got its OK.";
        created(key: &str, revision: i64):
            "Revision {revision} creates `{key}`. That begins a generation: one life of a key.";
        first_entry(index: Index): "In the log it has index {index}, after etcd’s own setup.";
        created_first(key: &str, revision: i64):
            "It creates `{key}`. etcd numbers every change, and calls this one revision {revision}.";
        recreated(key: &str, revision: i64): "Revision {revision} creates `{key}` again, in a new generation.";
        updated(key: &str, revision: i64, version: i64):
            "Revision {revision} gives `{key}` a new value. Counted from its creation, that’s version {version}.";
        same_value(key: &str, revision: i64, version: i64):
            "The value is the same, but revision {revision} stores all of it again, as version {version} of `{key}`.";
        on_disks(members: &str): "A majority has it on disk: {members}.";
        on_enough_disks: "A majority had it on disk before the OK.";
        leased: "It tied the key to a lease.";
        left_lease: "The put named no lease, so the key has left the one that it had.";
        deleted(keys: i64): {
            0 => "There was nothing to delete.",
            1 => "The key is deleted.",
            _ => "{keys} keys are deleted.",
        };
        nothing_deleted(revision: i64):
            "The request went through the log, but no key matched. So the store stayed at revision {revision}.";
        tombstone(revision: i64):
            "A tombstone at revision {revision} ends its generation. It takes a compaction to \
                remove old versions.";
        tombstones(revision: i64):
            "Each got a tombstone at revision {revision}, which ends its generation. It takes \
                a compaction to remove old versions.";
        compacted(revision: i64): "The history before revision {revision} is compacted.";
        changes_gone(n: usize): {
            0 => "There was nothing to remove.",
            1 => "One old change is gone.",
            _ => "{n} old changes are gone.",
        };
        generations_gone(n: usize): {
            0 => "No whole generation is gone.",
            1 => "That removed one whole generation.",
            _ => "That removed {n} whole generations.",
        };
        values_stay: "Each key that exists keeps its value.";
        txn_held: "The transaction’s comparisons were true.";
        txn_unconditional: "The transaction had no comparisons.";
        txn_failed: "One of the transaction’s comparisons was false.";
        mismatch(compare: &str, found: &str): "`{compare}` was false: {found}.";
        as_bytes: "Values are compared as bytes, not as numbers.";
        then_branch: "So it took its first branch.";
        else_branch: "The transaction took its second branch.";
        txn_wrote(revision: i64): "All its changes share revision {revision}.";
        txn_wrote_nothing: "It changed no key, so it made no revision.";

        returned(member: MachineId, value: &str): "{member} returned `{value}`.";
        found(keys: i64, member: MachineId): {
            0 => "{member} found no key.",
            1 => "{member} found one key.",
            _ => "{member} found {keys} keys.",
        };
        none_matched(member: MachineId): "No key at {member} matched your filters.";
        returned_some(member: MachineId, returned: usize, count: i64):
            "{member} returned {returned} of {count} keys.";
        read_confirmed(revision: i64):
            "A majority first confirmed the leader, so the answer was up to date. The store was at revision {revision}.";
        read_alone(revision: i64):
            "It’s the only voter, so the answer was up to date. The store was at revision {revision}.";
        revision_zero: "A revision of 0 or less means “now”.";
        read_caught_up(index: Index, applied: Index):
            "Its read index was {index}, and it had only applied entry {applied}. So it caught up before it answered.";
        read_serializable(revision: i64):
            "It answered from its own store, at revision {revision}, without asking another member.";
        read_past(asked: i64, revision: i64):
            "That’s how it was at revision {asked}. The store was at {revision}, but it keeps old versions until a \
                compaction.";
        read_unchecked(revision: i64): "The store was at revision {revision}.";
        stale(member: MachineId): "{member} answered from an old copy.";
        stale_more(revision: i64, newest: i64):
            "Its store was at revision {revision}. When you asked, the newest was {newest}.";

        granted(ttl: i64): {
            1 => "You got a lease of {ttl} second.",
            _ => "You got a lease of {ttl} seconds.",
        };
        granted_more: "It went through the log but made no revision. Only the leader counts its time.";
        revoked: "The lease is revoked.";
        revoked_more(keys: u64): {
            0 => "It had no keys, so that made no revision.",
            1 => "The same entry has deleted its key.",
            _ => "The same entry has deleted its {keys} keys, in one revision.",
        };
        renewed(ttl: i64): {
            1 => "The lease got its {ttl} second again.",
            _ => "The lease got its {ttl} seconds again.",
        };
        renewed_more: "The leader has reset its own timer. Followers don’t time leases.";
        time_left(left: i64): {
            1 => "The lease had {left} second left.",
            _ => "The lease had {left} seconds left.",
        };
        time_left_more(ttl: i64): {
            1 => "Its TTL is {ttl} second. Only the leader times it.",
            _ => "Its TTL is {ttl} seconds. Only the leader times it.",
        };
        added: "The member is added.";
        added_voter: "It counts for the majority at once, even before its machine has started.";
        added_learner: "It’s a learner, so it doesn’t count for the majority.";
        defragmented: "The database is defragmented.";
        defragmented_more(member: MachineId, before: &str, after: &str):
            "{member}’s file went from {before} to {after}. A defragmentation doesn’t touch \
                the WAL.";
        plain(Plain): {
            LeaseGone => ("There’s no such lease.", "It has expired, was revoked, or never existed."),
            LeasesListed => (
                "The leases are listed.",
                "The member answered from its own list, which is only as new as its store."
            ),
            Removed => ("The member is removed.", "That went through the log, and its ID can never be used again."),
            Promoted => ("The learner is a voter now.", "It had caught up, so it now counts for the majority."),
            Updated => (
                "The member’s peer URLs are set.",
                "That went through the log, like any change of members."
            ),
            MembersListed => ("The members are listed.", "The list says who belongs to the cluster, and not who is running."),
            LeaderMoved => (
                "The leadership has moved.",
                "Once the new leader had the whole log, it started an election, bypassing the vote lease."
            ),
            LeaderStayed => (
                "The leadership hasn’t moved.",
                "The member that you named was the leader already."
            ),
            Reported => ("The report is in.", "Each member reports its own state. See the terminal."),
            Hashed => (
                "The hashes are in.",
                "At the same revision and compaction, healthy members have the same hash."
            ),
            Saved => ("The backup is saved.", "It’s a copy of one member’s database, without the log."),
            AlarmsListed => ("The alarms are listed.", "An empty answer means that none is raised."),
            AlarmsChanged => (
                "Your request to disarm is done.",
                "Disarming an alarm doesn’t remove its cause."
            ),
            Downgrade => (
                "The downgrade is enabled.",
                "It doesn’t replace any process. You restart each member yourself."
            ),
            DowngradeValid => (
                "The downgrade’s target is valid.",
                "That was only a check, and has changed nothing."
            ),
            DowngradeCancelled => (
                "Your request to cancel the downgrade is accepted.",
                "It doesn’t replace any process."
            ),
            AuthEnabled => (
                "Authentication is on.",
                "To log in, add `--user=NAME:PASSWORD` to your requests."
            ),
            AuthDisabled => ("Authentication is off.", "Users and roles are kept, but nothing checks them."),
            AuthChanged => (
                "Your change of users or roles is applied.",
                "That went through the log like a write, but it made no revision."
            ),
            AuthRead => ("That’s what etcd knows about its users.", "Even this question went through the log."),
            LoggedIn => ("You’re logged in.", "The answer has a token for your next requests."),
            Other => ("Your request is answered.", "The terminal has the answer."),
        };
        program(ProgramState; client: ClientId): {
            Running => "c{client}’s program is running.",
            Renewing => "c{client} is running a keepalive.",
            Renewed => "A keepalive has renewed the lease.",
            Loading => "c{client} is generating load.",
            LoadEnded => "c{client}’s load is over.",
            LoadFailed => "c{client}’s load is over.",
            Finished => "c{client}’s command has finished.",
            Exited => "c{client}’s command has failed.",
            WatchNegative => "c{client}’s watch was refused.",
            WatchRefused => "c{client}’s watch was refused.",
        };
        program_more(ProgramState): {
            Running => "`jobs` shows what it prints.",
            Renewing =>
                "A third of the TTL after each renewal, it’s time to ask the leader for the \
                    next.",
            Renewed => "The leader has reset its own timer. Followers don’t time leases.",
            Loading => "It sends requests on schedule and doesn’t wait for earlier answers.",
            LoadEnded => "Every request got its answer.",
            LoadFailed => "Requests have failed. The terminal or `jobs` counts them by their error.",
            Finished => "Its output is in the terminal.",
            Exited => "The terminal has its error.",
            WatchNegative => "A watch can’t begin at a negative revision.",
            WatchRefused => "The member created no watcher. The terminal has its reason.",
        };
        got_lock(client: ClientId): "c{client} got the lock.";
        was_elected(client: ClientId): "c{client} won the clients’ election.";
        was_oldest(prefix: &str): "Its key was the oldest under `{prefix}`, and its turn ends with that key.";
        waits_for_key(client: ClientId, key: &str): "c{client} is waiting for `{key}` to go.";
        leased_blocker: "That key is older than its own. It stays until it’s deleted or its lease ends.";
        plain_blocker: "That key is older than its own. It has no lease, so it stays until it’s deleted.";
        unheard_blocker: "Its watch hasn’t reported that key’s end yet.";
        among_clients(reason: &str): "{reason} `elect` chooses among clients. `move-leader` changes etcd’s own leader.";
        restored: "This only wrote a directory.";
        restored_more(dir: &str):
            "No member uses `{dir}` yet. To get the backup’s keys, etcd has to start from it.";
        opened: "This only worked on a file.";
        opened_more(path: &str): "The command opened `{path}` itself, without asking any member.";

        synced(client: ClientId): { 1 => "Your watcher is synced.", _ => "c{client}’s watcher is synced." };
        synced_more(member: MachineId):
            "It’s among the watchers that {member} notifies when it applies a change.";
        no_past_more(start: i64, oldest: i64):
            "It begins at revision {start}, because `--rev=0`, the default, means “from now \
                on”. To ask for older changes, use `--rev={oldest}`.";
        caught_up(client: ClientId, start: i64): {
            1 => "Your watcher has caught up, from revision {start} on.",
            _ => "c{client}’s watcher has caught up, from revision {start} on.",
        };
        caught_up_more(member: MachineId):
            "It has come as far as {member}’s own store, so it’s synced.";
        early_more(member: MachineId, start: i64):
            "It starts at revision {start}, which {member}’s store hasn’t reached.";
        unread(client: ClientId): "c{client} isn’t reading, but its watcher is still synced.";
        unread_more(bytes: u64, slots: usize):
            "There’s room for unread events: the connection’s {bytes}-byte window, and then a \
                {slots}-slot buffer.";
        stranded(client: ClientId): "c{client}’s watcher is at a member that’s behind.";
        stranded_more(member: MachineId, revision: i64):
            "It’s synced with {member}, but {member} doesn’t hear the leader, and its store is \
                only at revision {revision}.";
        frozen_more(member: MachineId, revision: i64):
            "{member} is frozen, and its store is only at revision {revision}.";
        unsynced(client: ClientId): { 1 => "Your watcher has to catch up.", _ => "c{client}’s watcher is unsynced." };
        unsynced_more(next: i64, revision: i64):
            "It needs revision {next} next, and the store is at {revision}. It waits for a \
                loop that reads the history, set to every 100 ms.";
        unconnected(client: ClientId): "c{client}’s watch has lost its connection.";
        unconnected_more(next: i64):
            "Its client has noted revision {next} as the point to resume from.";
        victim(client: ClientId): "c{client}’s watcher is a victim.";
        victim_more(member: MachineId):
            "Its buffer was full, so {member} set it aside instead of making writes wait.";
        earlier_watcher_cancelled(client: ClientId): "An earlier watcher of c{client} was cancelled.";
        /// Beside the member in the picture.
        watcher_cancelled_note(client: ClientId): { 1 => "watcher cancelled", _ => "c{client} cancelled" };

        campaigns(member: MachineId): "{member} has started an election.";
        ignored(member: MachineId): "{member}’s election was ignored.";
        deposes(member: MachineId, leader: MachineId): "{member}’s election has deposed {leader}.";
        deposes_more(member: MachineId, leader: MachineId):
            "{member} didn’t get a majority, but its higher term made {leader} step down. \
                PreVote is there to prevent that.";
        not_elected(member: MachineId): "{member} didn’t win its election.";
        outrun(leader: MachineId):
            "It heard from {leader}, the leader, before it had a majority. So it went back to \
                following.";
        over: "It didn’t get a majority in time.";
        unheard(member: MachineId): "{member} reaches too few voters to win.";
        no_election(member: MachineId): "{member} started no election.";
        declined(Declined): {
            AlreadyLeads => "It was the leader already.",
            NotVoter => "Only a voter with no pending snapshot can be a candidate.",
            ChangePending => "It hadn’t applied a membership change yet, so it might have counted the wrong voters.",
        };
    }
}
