//! What a fault, a repair or a setting has changed.

use crate::present::headline::change::ChangeKind;
use figures::words;

words! {
    /// `who` and `other` are members, clients, or a setting and what it does.
    pub struct ChangeWords {
        title(ChangeKind; who: &str, other: &str): {
            Crashed => "{who} has crashed.",
            LeaderCrashed => "{who}, the leader, has crashed.",
            PowerOff => "The power is off everywhere.",
            Stopped => "{who} was asked to stop.",
            LeaderStopping => "{who}, the leader, was asked to stop.",
            Paused => "{who} is frozen.",
            Resumed => "{who} is running again.",
            Restarted => "{who} has restarted from its disk.",
            Joined => "{who} has started.",
            StartedAlone => "{who} has started as a cluster of one.",
            StartedFromBackup => "{who} has started from a backup.",
            Replaced => "{who} gets a new process.",
            NotStarted => "{who} isn’t running after all.",
            LearnerNotStarted => "{who} is a learner, so it can’t continue alone.",
            Cut => "The link between {who} and {other} is cut.",
            CutOneWay => "Nothing gets from {who} to {other}.",
            Mended => "The link between {who} and {other} is repaired.",
            StillBlocked => "Still nothing gets from {who} to {other}.",
            Partitioned => "The network is cut.",
            NotPartitioned => "That cut nothing.",
            Isolated => "{who} is cut off.",
            ClientIsolated => "{who} is cut off.",
            Healed => "The network is whole again.",
            Held => "Messages from {who} to {other} are held back.",
            Released => "Messages from {who} to {other} are released.",
            PacketDropped => "The message is dropped.",
            PacketDelayed => "The message is delayed.",
            Unreliable => "The network is unreliable now.",
            Reliable => "That network fault is off.",
            Latency => "The latency has changed.",
            LinkSlow => "The link between {who} and {other} is slow.",
            LinkUsual => "The link between {who} and {other} has its usual speed.",
            LinkLossy => "The link between {who} and {other} loses messages.",
            LinkReliable => "The link between {who} and {other} no longer loses messages by chance.",
            ClientLatency => "{who}’s latency has changed.",
            BadCertificate => "{who} has no valid certificate now.",
            GoodCertificate => "{who}’s certificate is valid.",
            Wiped => "{who}’s disk is empty now.",
            Corrupted => "A value in {who}’s database has changed.",
            BitFlipped => "A bit has flipped on {who}’s disk.",
            DiskSpeed => "{who}’s disk speed has changed.",
            DiskFails => "{who}’s disk is set to fail at an fsync.",
            DiskFull => "{who}’s disk is full.",
            DiskFreed => "{who}’s disk has space.",
            Failpoint => "{who} has a failpoint now.",
            NoFailpoint => "{who} has no failpoint now.",
            ClockWrong => "{who}’s clock speed has changed.",
            ClockRight => "{who}’s clock runs at the right speed.",
            ClientPaused => "{who} is frozen.",
            ClientResumed => "{who} is running again.",
            Cancelled => "{who}’s command was interrupted.",
            Typed => "{who}’s command has read your line.",
            Etcdctl => "The etcdctl version is set.",
            ConfChange => "{who} was asked to propose a membership change.",
            RuleOff => "The rule “{who}” is off.",
            RuleOn => "The rule “{who}” is on.",
            ReadMode => "Linearizable reads now use `{who}`.",
            Reseeded => "The randomness is reseeded.",
        };
        reason(ChangeKind; other: &str): {
            Crashed => "Its disk keeps what was synced, and everything in its memory is gone.",
            LeaderCrashed => "Its disk keeps what was synced, and everything in its memory is gone.",
            PowerOff => "Each disk keeps what was synced, and everything in memory is gone.",
            Stopped => "Unlike a crash, a clean stop gives it time to finish its writes to disk.",
            LeaderStopping => "In a clean stop, a leader first looks for a voter to hand over to.",
            Paused => "Its connections stay open, but it doesn’t answer and its timers don’t fire.",
            Resumed => "It kept its memory, so it continued where it had stopped.",
            Restarted => "Its memory was empty, so it began with only its database and its WAL.",
            Joined => "It found no WAL on its disk, so it had no log to read.",
            StartedAlone =>
                "It kept what it knew to be committed, and added entries that remove all other \
                    members.",
            StartedFromBackup => "A restore gives a member the backup’s keys and a new log.",
            Replaced => "The new one starts from the same disk, with the release and flags that you gave.",
            NotStarted => "Its process ended with `{other}`.",
            LearnerNotStarted =>
                "A learner has no vote, so its process ended with `{other}`. Use a voter, or \
                    restore a backup.",
            Cut => "Nothing passes between them, in either direction.",
            CutOneWay => "The other direction isn’t cut.",
            Mended => "It’s open in both directions.",
            StillBlocked => "That direction has another fault. `heal` ends all faults of links.",
            Partitioned => "Members only reach those on their own side.",
            NotPartitioned => "All members are on one side.",
            Isolated => "That cuts its links to the other members, and not those to clients.",
            ClientIsolated => "Its links to all members are cut.",
            Healed => "No link is cut or held, and none loses messages.",
            Held => "Unlike a cut, a hold keeps messages on their link.",
            Released => "The link no longer holds them back.",
            PacketDropped => "It was taken off its link before it arrived.",
            PacketDelayed => "It was given a later time of arrival.",
            Unreliable => "Raft is designed for networks that lose, repeat and reorder messages.",
            Reliable => "It no longer affects messages between members.",
            Latency =>
                "That’s how long a message takes. A follower’s confirmation takes two: there \
                    and back.",
            LinkSlow => "Messages take longer in both directions. A commit only waits for the fastest majority.",
            LinkUsual => "Messages that are already on their way aren’t any faster.",
            LinkLossy => "That happens by chance, in both directions. The leader sends again what a follower lacks.",
            LinkReliable => "The other links stay as they are.",
            ClientLatency => "It applies to this client’s requests and answers.",
            BadCertificate =>
                "Certificates are checked in the TLS handshake, when a connection opens.",
            GoodCertificate =>
                "Certificates are checked in the TLS handshake, when a connection opens.",
            Wiped => "It has forgotten its votes and its entries. The safe way back is to remove it and add it again.",
            Corrupted =>
                "Values have no checksum, and Raft only compares logs. That’s why etcd has a \
                    hash check.",
            BitFlipped => "A disk doesn’t report such damage. That’s what checksums are for.",
            DiskSpeed =>
                "Entries are synced to the WAL, so a slow disk can delay writes. The leader’s \
                    disk matters most.",
            DiskFails =>
                "For etcd, a failed fsync is fatal, because it can’t know what reached the \
                    disk.",
            DiskFull => "Its files only have the space that they had already reserved.",
            DiskFreed => "Its files can grow again.",
            Failpoint => "That’s a point in its code at which the power is cut.",
            NoFailpoint => "No point in its code is set to cut the power.",
            ClockWrong => "Its heartbeats, its election timer and its leases all use that clock.",
            ClockRight => "Its timers take their usual time.",
            ClientPaused =>
                "It doesn’t send, read or renew anything, and the members aren’t told.",
            ClientResumed => "It continued where it had stopped.",
            Cancelled => "That doesn’t take back what a member has already begun.",
            Typed => "Its output is in the terminal.",
            Etcdctl => "It affects flags and output, not the members.",
            ConfChange =>
                "A change only counts once it’s committed and applied. etcd itself changes one \
                    member at a time.",
            RuleOff => "{other}",
            RuleOn => "{other}",
            ReadMode => "{other}",
            Reseeded => "Timers and latencies are drawn from another seed.",
        };
        impossible: "That command didn’t run.";
    }
}
