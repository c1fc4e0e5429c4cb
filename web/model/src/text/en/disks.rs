//! What a disk can do to a member.

use engine::sim::Failpoint;
use figures::words;

words! {
    /// The dialog about disk failures, and the way back from a backup.
    pub struct DisksWords {
        title: "What a failing disk does to a member";
        lead: "A member only confirms what’s on its disk. Break its disk or cut its power, start it again, and \
            see what’s left in its WAL and its database.";
        start_from_backup(members: &str): "Restart {members} from the backup";
        stop_others_and_start(members: &str): "Restart {members} from the backup, and stop the others";
        who: "Member";
        disk: "The disk";
        slow: "Slow";
        slow_expect: "An fsync takes 200 to 400 ms, and every confirmation has to wait for one.";
        quick: "Back to normal";
        quick_expect: "An fsync takes 6 to 10 ms.";
        fails: "An fsync fails";
        fails_expect: "The process exits at once. The kernel forgets the data that it couldn’t write, so a \
            second try would only look like success.";
        full: "Full";
        full_expect: "Space that was reserved ahead can still be written. The next new page or segment finds \
            no space, and the process exits.";
        free: "Free up space";
        free_expect: "A member that exited can start again.";
        power: "Power fails";
        now: "Now";
        now_expect: "Everything that was written but not synced is lost. Unlike in a real power cut, \
            peers see its connections close at once.";
        torn: "Now, in the middle of a write";
        torn_expect: "One sector of 512 bytes reached the disk, but the rest of that write didn’t. The next \
            start cuts off the torn end.";
        points: "Power fails at a certain point of a write";
        points_lead: "etcd’s own tests kill a member at these points, and the names are etcd’s too. Choose \
            one, and the power fails when the process next gets there. raftBeforeAdvance, compactBeforeCommit… \
            and compactAfterSetFinishedCompact are new in etcd 3.6.";
        /// What the visitor will see after this failure.
        point(Failpoint): {
            RaftBeforeLeaderSend => "A leader has new entries, but hasn’t sent them to any member.",
            RaftBeforeSave => "A leader’s entries are on their way to the others, but not on its own disk yet.",
            WalBeforeSync => "The records are written but not synced, so they’re lost. The member hadn’t \
                confirmed any of them.",
            WalAfterSync => "The records are synced, but the process dies before it notices. After the restart \
                they’re there.",
            RaftAfterSave => "The log is saved, but nothing that depends on it has happened yet.",
            RaftBeforeFollowerSend => "A follower has saved entries but hasn’t acknowledged them. The leader \
                sends them again.",
            RaftBeforeAdvance => "The answers are sent, but Raft hasn’t been told to continue.",
            RaftBeforeWalSaveSnapshot => "There’s a .snap file, but the log has no record of it. The restart \
                ignores the file.",
            RaftBeforeSaveSnap => "A snapshot from the leader has arrived, but it isn’t written yet.",
            RaftBeforeApplySnap => "The snapshot is written, but the member still has its old state.",
            RaftAfterApplySnap => "The member has the new state, but the leader doesn’t know yet.",
            BeforeCommit => "A batch of changes is only in memory. The log has them too, so the restart applies them again.",
            BeforeSyncDataPages => "New pages are written beside the old ones. They aren’t synced, and nothing \
                points to them yet.",
            BeforeSyncMetaPage => "The data pages are on disk, but the meta page isn’t. The other meta page \
                still points to the old tree.",
            AfterCommit => "The transaction counts, but the process doesn’t know it yet. No entry is applied twice.",
            CompactBeforeCommitScheduledCompact => "A compaction is in the log, but not in the database yet.",
            CompactBeforeCommitBatch => "The first 1000 rows are deleted, but only in memory. After the \
                restart they’re back, and the compaction continues.",
            CompactBeforeSetFinishedCompact => "All old rows are deleted in memory, but there’s no record yet \
                that the compaction is finished.",
            CompactAfterSetFinishedCompact => "The compaction is finished in memory, but not on disk.",
            DefragBeforeCopy => "The smaller file hasn’t been started yet.",
            DefragBeforeRename => "The smaller file is complete, but it still has a temporary name. The next \
                start deletes it.",
        };
        rot: "Flip a bit";
        flip_wal: "In the log";
        flip_wal_expect: "If the bit is in an entry, the checksum no longer matches and the member refuses to \
            start. It may have confirmed that entry, and there’s no way to know what it said.";
        flip_db: "In the database’s meta page";
        flip_db_expect: "There are two meta pages. The other one points to the previous tree, and the log has the rest.";
        restart: "Start it";
        restart_expect: "It reads its disk and reports what it finds.";
    }
}
