//! The close-ups: their answers, and the names in their pictures.

use crate::{
    read::{
        closeup::{pages::PageUse, records::RecordKind},
        inside::watchers::Group,
    },
    words,
};
use account::Part;
use engine::{
    base::{Index, MachineId, Name, Term},
    etcd::raft::ProgressState,
};

words! {
    /// A link's name has to fit on a phone, beside two others. A list has ever shorter wordings.
    pub struct CloseUpWords {
        was(revision: i64, key: &str, value: &str): "At revision {revision}, {key} was {value}.";
        was_not(revision: i64, key: &str): "At revision {revision}, {key} didn’t exist.";
        too_old(revision: i64): "Revision {revision} can’t be read any more.";
        too_old_more(compacted: i64): "A compaction has removed the history before revision {compacted}.";
        no_keys(revision: i64): "There are no keys, at revision {revision}.";
        read_at_revision(revision: i64): "Read at revision {revision}";
        leads(member: MachineId, term: Term): "{member} is the leader of term {term}.";
        follows(member: MachineId, leader: Name, term: Term): "{member} follows {leader}, in term {term}.";
        follows_more: "That’s its own view. If the leader stays silent, the election timer runs out.";
        no_leader(member: MachineId): "{member} knows no leader.";
        asks_first(member: MachineId): "{member} asks whether it could win.";
        asks_first_more: "This is a pre-vote, so no term changes. Only if a majority says yes does it ask for real votes.";
        asks(member: MachineId, term: Term): "{member} asks for votes in term {term}.";
        asks_more: "A member votes once in a term, and only for a log that’s at least as new as its own.";
        sending(ProgressState): { Probe => "Probe", Replicate => "Replicate", Snapshot => "Snapshot" };
        votes: "Votes";
        pre_votes: "Pre-votes";
        no_ready: "Raft hands its jobs to the server in a bundle called Ready. Write something to see one.";
        messages(n: u64): { 1 => "{n} message", _ => "{n} messages" };
        nothing: "nothing";
        nothing_to_lose: "A crash now wouldn’t lose an entry.";
        could_lose(entries: u64): { 1 => "A crash now could lose {entries} entry.", _ => "A crash now could lose {entries} entries." };
        could_lose_more: "Only an fsync makes a record safe. Until then, this copy mustn’t count towards a majority.";
        wal_stays(member: MachineId): "{member} is down, but its WAL is still there.";
        no_wal(member: MachineId): "{member} has no WAL.";
        damaged(record: usize, segment: u64): "Record {record} of segment {segment} is damaged.";
        damaged_more: "etcd reads no further. At its start, it cuts off a write that was torn. With any other damage, it refuses to start.";
        unread: "not read";
        record(number: usize): "Record {number}";
        beyond_quota: "puts are refused";
        over_quota(size: &str): "The file has grown to {size}, more than its quota.";
        not_in_file(changes: usize): { 1 => "{changes} change isn’t in the file yet.", _ => "{changes} changes aren’t in the file yet." };
        writing(txid: u64): "Transaction {txid} is being written.";
        in_use(used: &str, size: &str): "{used} of the file’s {size} are in use.";
        chosen_rows: "The rows of the chosen page";
        no_watchers(member: MachineId): "{member} has no watchers.";
        watched_at(members: &str): "A watcher lives in the member that its client talks to. There are some in {members}.";
        synced(n: usize): { 1 => "{n} watcher, and it’s synced.", _ => "All {n} watchers are synced." };
        unsynced(n: usize): { 1 => "{n} watcher is catching up.", _ => "{n} watchers are catching up." };
        victims(n: usize): { 1 => "{n} watcher is a victim.", _ => "{n} watchers are victims." };
        no_leases(member: MachineId): "{member} has no leases.";
        expired: "A lease has expired, but isn’t revoked yet.";
        next_ends(left: &str): "Without a keepalive, the next lease ends in {left}.";
        has_leases(n: usize, member: MachineId): { 1 => "{member} has {n} lease, but no countdown.", _ => "{member} has {n} leases, but no countdown." };
        no_countdown(member: MachineId): "Only a leader counts a lease down, and {member} knows none.";
        heap: "Heap";
        learner: "learner";
        was_empty(revision: i64, key: &str): "At revision {revision}, {key} had an empty value.";
        all_parts: "All parts";
        read_back(Part): {
            Raft => "A restart reads the term, the vote and the log from the WAL.",
            Wal => "A restart reads the records back, and checks each checksum.",
            KeyIndex => "A restart builds the key index again from the database’s rows. Committed entries in the WAL bring back the rest.",
            Database => "A restart opens the tree of the newest whole meta page.",
            Watchers => "Watchers aren’t stored. Their clients have to watch again.",
            Leases => "A restart reads each lease’s ID and TTL from the database. The time left is only stored if lease checkpoints are on.",
            Txn => "A transaction that writes is an entry in the WAL. If it’s applied again, it takes the same branch.",
        };
        more(n: usize): "{n} more";
        part_of(part: usize, whole: usize): "{part} of {whole}";
        leads_more: "An entry of its term is committed once a majority has it on disk.";
        own_disk: "its own disk";
        sending_now(ProgressState): {
            Probe => "probing",
            Replicate => "replicating",
            Snapshot => "gets a snapshot",
        };
        no_vote: "hasn’t voted";
        voted_for(member: Name): "voted for {member}";
        apply: "Apply";
        send: "Send";
        write: "Write, fsync";
        wal_more: "What the last fsync has passed survives a power cut.";
        segment_size(size: &str): "each is {size} here, and 64 MB in etcd";
        reserved(size: &str): "{size} reserved";
        zeros: "zeros, reserved";
        safe_on_disk: "safe on disk";
        not_synced: "not synced";
        not_synced_more: "not synced: a power cut may lose it";
        not_as_written: "These aren’t the bytes that were written.";
        fatal(member: MachineId, error: &str): "{member} can’t run: {error}";
        index_more: "The key index finds a key’s last change up to a revision. Only then does etcd read a value.";
        no_keys_hint: "All keys, sorted. There are none yet.";
        no_revisions: "For each key, the revisions at which it changed.";
        no_rows: "For each revision, its key and value.";
        tree_of(keys: usize): { 1 => "a B-tree of {keys} key", _ => "a B-tree of {keys} keys" };
        copies: "A commit copies the pages that change, so a crash leaves the old tree whole.";
        b_tree: "The tree";
        file: "The file";
        inline: "within that page";
        open_page: "Show the buckets and rows";
        key_map: "single keys: a map";
        interval_tree: "ranges: an interval tree";
        left(left: &str): "{left} left";
        next_to_end: "Next to end";
        heap_more: "a heap, checked every 500 ms";
        heap_sorted: "simplified: etcd’s heap is only partly sorted";
        no_heap: "Only the leader has it.";
        stored: "What every member stores";
        stored_more: "no countdown";
        stored_checkpoints: "and checkpoints, but no countdown";
        no_txn(member: MachineId): "{member}’s last entries have no transaction.";
        no_txn_hint: "A transaction compares keys, and then runs one of two branches. Locks and Kubernetes rest on that.";
        txn_more: "A transaction compares and writes in one step, so nothing can come between.";
        race_more: "Both compare the same, but the log puts one first.";
        txn_undecided: "A transaction is in the log.";
        txn_refused: "The transaction was refused.";
        took_then: "All comparisons passed, so “then” ran.";
        took_else: "A comparison was false, so “else” ran.";
        the_store: "The store";
        entry(index: Index): "Entry {index}";
        no_entry: "Only reads";
        no_revision: "no new revision";
        txn_part: "part";
        only_if: "if";
        and: "and";
        then: "then";
        otherwise: "else";
        yes: "yes";
        no: "no";
        no_compares: "no comparison";
        is_missing(key: &str): "{key} doesn’t exist";
        is_unchanged(key: &str, revision: i64): "{key} last changed at {revision}";
        found: "found";
        found_create(revision: i64): "it was created at revision {revision}";
        found_mod(revision: i64): "it last changed at revision {revision}";
        found_version(version: i64): "its version is {version}";
        found_lease(lease: &str): "its lease is {lease}";
        found_value(value: &str): "its value is “{value}”";
        found_nothing: "the store has no such key";
        found_compacted: "that revision is compacted";
        found_skipped: "not evaluated";
        see_txn: "See what it compares";
        flipped: "one bit flipped:";
        new_file: "a new file";
        given_back(size: &str): "{size} given back";
        revoked: "revoked";
        starts_again: "reset to";
        time_is_up: "expired: revoking needs an entry";
        not_in_index(key: &str): "{key} isn’t in the key index.";
        found_keys: "true for that range";
        txn_unanswered: "This member hasn’t answered the transaction.";
        heartbeat_timer: "Heartbeat timer";
        nodes(n: usize): { 1 => "more keys", _ => "{n} more subtrees" };
        copied_pages(n: usize): { 1 => "The last commit wrote {n} new page.", _ => "The last commit wrote {n} new pages." };
        real_segment_size: "each has 64 MB, as in etcd";
        nothing_written: "Nothing is written yet.";
        /// The list of segments. Each one is named by its number and its first entry.
        segments: "Segments";
        record_kind(RecordKind): {
            Metadata => "metadata",
            Entry => "entry",
            State => "hard state",
            Crc => "crc",
            Snapshot => "snapshot",
            Damaged => "damaged",
        };
        /// A record's kind in at most five letters.
        record_kind_short(RecordKind): {
            Metadata => "meta",
            Entry => "entry",
            State => "state",
            Crc => "crc",
            Snapshot => "snap",
            Damaged => "✕",
        };
        no_database: "There’s no intact database on this disk.";
        quota: "quota";
        quota_hint: "The quota counts the size of the file, not the part in use. A compaction frees pages, but \
            only a defragmentation makes the file smaller. Beyond the quota, etcd raises the NOSPACE \
            alarm and refuses every put, while deletes still work.";
        entries(from: Index, to: Index): "entries {from} to {to}";
        behind(entries: &str): "Applied, but not completely in the file yet: {entries}. After a crash now, the \
            log would bring that back.";
        writing_pages(txid: u64, entries: &str): "Transaction {txid} is writing new pages beside those in use. \
            A crash now would leave the old tree, and the log would bring back {entries}.";
        writing_meta(txid: u64): "The pages of transaction {txid} are on disk. Now a meta page makes them the \
            database. A crash would leave the old tree or the new one, never half of one.";
        defrag(size: &str): "All rows are being copied to a new file of {size}. The member applies no entries \
            until that file replaces this one. A crash now would leave this one.";
        database_down(next: Index): "The process is down. When it starts, it finds this tree and continues in the log \
            at entry {next}.";
        page(page: u64): "page {page}";
        watcher_home: "A watcher lives in the member that its client talks to.";
        group_hint(Group): {
            Synced => "A synced watcher isn’t behind this member’s store. It only hears of a write once this member has applied it.",
            Unsynced => "It still needs older events. Every 100 ms, a loop reads them from the store.",
            Victim => "Its client isn’t reading. The events it missed are set aside and sent again later, so \
                writes don’t have to wait."
        };
        lease_purpose: "A lease is a timer that deletes its keys when it runs out.";
        from_ttl: "A new leader gives each lease its full time again.";
        from_checkpoint: "A new leader starts each lease from its last checkpoint, or else from its TTL.";
        from_grant: "A rule is off, so a new leader counts each lease from its grant.";
        seconds(seconds: &str): "{seconds} s";
        election_timer_hint: "Every message from the leader resets it. When it runs out, the member starts an \
            election. Its length is random, so two members rarely start at the same time.";
        joint_leaves: "There are two configurations at once, and everything needs a quorum of both. The leader \
            leaves the joint configuration automatically once it’s applied.";
        joint_stays: "There are two configurations at once, and everything needs a quorum of both, until an \
            empty change is proposed and committed.";
        timer(elapsed: u64, timeout: u64): "{elapsed}/{timeout} ticks";
        leader_knows(rest: &str): "Only the leader knows how much time is left. {rest}";
        lease_named(name: &str): "Lease {name}";
        is_down(member: MachineId): "{member} is down.";
        elects_itself(member: MachineId): "{member} elects itself.";
        alone_more: "It’s the only voter, so its own vote is a majority.";
        records: "Records";
        bytes: "Bytes";
        open_segment(seq: u64): "Show the records of segment {seq}";
        wal_of(member: MachineId): "{member}’s WAL, on its disk";
        replays: "a restart reads these";
        database_saved(index: Index): "the database has entry {index}";
        has_segments(n: usize, member: MachineId): "{member}’s WAL has {n} segments.";
        has_segments_more: "A full segment is cut, and the next one begins. None can go until a snapshot releases it.";
        has_released(n: usize): { 1 => "A snapshot has released {n} segment.", _ => "A snapshot has released {n} segments." };
        has_released_more: "The purge only deletes released segments, and only while there are more files than --max-wals.";
        has_purged(n: u64): { 1 => "The purge has deleted {n} segment.", _ => "The purge has deleted {n} segments." };
        a_read: "A read";
        tree_of_keys: "B-tree";
        versions: "Version";
        read_at(revision: i64): "read at {revision}";
        refused_at(revision: i64): "at {revision}: refused";
        last_change(revision: i64): "Its last change up to then was at {revision}. Click a column to read there.";
        buckets: "Buckets";
        root: "root";
        meta_page: "meta page";
        commit(txid: u64): "txid {txid}";
        counts_meta: ["a restart takes the newer one", "the newer one"];
        shared: ["in both trees", "in both"];
        shared_with_earlier: ["the last of the shared leaves", "in both trees", "in both"];
        after_earlier: ["after earlier leaves"];
        replaced: ["replaced by its copy", "replaced"];
        not_on_disk: ["a copy, being written", "a copy"];
        no_meta_yet: ["a copy, on the disk", "a copy"];
        orphaned: ["free: no meta page leads here", "free again", "free"];
        page_use(PageUse): { Kept => "in use", Replaced => "old", Free => "free" };
        page_use_long(PageUse): { Kept => "in use", Replaced => "replaced, and free after the next save", Free => "free, but still part of the file" };
        sent_to_whom: "Each watcher";
        lookup: "Map and tree";
        inside(member: MachineId): "inside {member}";
        has_got: "has got";
        lacks(client: &str): "{client} lacks it";
        cancelled(client: &str): "{client} · cancelled";
        no_watchers_hint: "A watcher stands here, at the revision that it waits for.";
        changed_key: "changed:";
        logs: "Logs";
        roles: "Roles";
        last_ready: "Last Ready";
        progress_of(leader: MachineId): "what {leader} knows";
        advance: "Tell raft";
        hard_state: "only the hard state";
        in_fsync: "the fsync isn’t over";
        after_fsync: "waits for the fsync";
        both_branches: "Both branches";
        older_txn: "An older one";
        newest_txn: "The newest";
        not_rewritten: "wasn’t updated in time";
        holds: "holds";
        watchers_heading: "watchers";
        no_leases_hint: "A lease shows here at every member, and runs down at the leader.";
        time_left: "time left";
        who_counts: "Who counts";
        lifetime: "Over time";
        its_lease: "its lease";
        lease_without_keys: "a lease without keys";
        with_keys(count: usize): "which has {count} keys";
        not_counting: "not counting";
        lacks_lease: "hasn’t applied the grant";
        keepalive: "keepalive";
        whole_ttl(extra: u64): { 0 => "the whole TTL again", _ => "the whole TTL again, and {extra} s" };
        crashed_with(left: &str): "had {left} left when it crashed";
        had_left(left: &str): "had {left}";
    }
}
