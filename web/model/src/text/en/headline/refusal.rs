//! Why a member returns each of etcd's errors.

use engine::etcd::server::RpcError::{self, *};
use figures::words;

words! {
    /// The reason after “n2 refused your request.”
    pub struct RefusalWords {
        reason(error: &RpcError): {
            MessageTooLarge { .. } => "The message is larger than gRPC accepts, so the member didn’t even read it.",
            MessageOverLimit { .. } => "The message is larger than this member’s `--max-request-bytes` allows.",
            RequestTooLarge => "Its entry would be larger than `--max-request-bytes`, which is 1.5 MiB by default.",
            EmptyKey => "A key needs at least one byte.",
            KeyNotFound => "It was meant to keep the value or the lease of a key, but that key doesn’t exist.",
            ValueProvided => "A put can’t both keep the old value and bring a new one.",
            LeaseProvided => "A put can’t both keep the old lease and name a new one.",
            LeaseNotFound => "There’s no such lease. It has expired, was revoked, or never existed.",
            LeaseExist => "A lease with this ID already exists.",
            LeaseTtlTooLarge => "A TTL can be at most 9,000,000,000 seconds.",
            NotPrimary => "Only a leader counts the time of leases, and this member has stopped counting.",
            TooManyOps =>
                "It has more comparisons or requests than `--max-txn-ops` allows, which is 128 \
                    by default.",
            DuplicateKey =>
                "A transaction makes only one revision, so it can’t put a key and change it \
                    again.",
            InvalidSortOption => "etcd doesn’t know this way of sorting.",
            NoRangeStream => "Only etcd 3.7 and later can stream a read.",
            StreamCannotSort => "A streamed read only returns keys in their own order.",
            StreamCannotFilter => "A streamed read can’t filter by revision.",
            Compacted => "The store has already been compacted that far.",
            FutureRev => "This member’s store didn’t have that revision.",
            TooManyRequests => "It had more than 5,000 committed entries to apply first.",
            NoLeader => "This request needs a leader, but the member had none.",
            LeaderChanged => "The leader changed while the request was waiting.",
            Stopped => "The member was shutting down.",
            ProposalDropped =>
                "Raft didn’t take it into the log. That happens during a leader transfer, for \
                    example.",
            Timeout =>
                "The member stopped waiting. Its limit is five seconds plus two election \
                    timeouts.",
            TimeoutDueToLeaderFail => "The member stopped waiting, and blames a change of leader.",
            TimeoutDueToConnectionLost => "The member lost its connection to the leader or to a majority while it waited.",
            TimeoutWaitAppliedIndex => "The member took too long to apply what’s committed.",
            TimeoutLeaderTransfer => "The new leader has to catch up and win an election, and that took too long.",
            DeadlineExceeded => "The client’s deadline passed while the member was still waiting.",
            MemberExist => "The cluster already has a member with this ID.",
            PeerUrlExist => "Another member already has this peer URL.",
            MemberNotEnoughStarted =>
                "Too few voters would be running to form a majority. Start the new member first.",
            MemberBadUrls => "A peer URL needs a scheme, a host and a port, and no path.",
            MemberNotFound => "The cluster has no member with this ID.",
            MemberNotLearner => "Only a learner can be promoted, and this member already votes.",
            LearnerNotReady => "A learner needs 90% of the leader’s log before it may vote.",
            TooManyLearners => "The cluster has as many learners as it allows, which is one by default.",
            ClusterUnhealthy => "Too few members have been connected for the last five seconds.",
            NotLeader => "Only the leader can do that.",
            BadLeaderTransferee => "Only a voting member of this cluster can become its leader.",
            RefusedByLearner =>
                "A learner serves only a few requests, such as serializable reads.",
            NotSupportedForLearner =>
                "A learner serves only a few requests, such as serializable reads.",
            WrongDowngradeVersionFormat => "The target isn’t a version such as 3.6.",
            InvalidDowngradeTargetVersion => "A cluster can only go back by one minor version.",
            ClusterVersionUnavailable => "The members haven’t agreed on a cluster version yet.",
            DowngradeInProcess => "A downgrade is already under way.",
            NoInflightDowngrade => "There’s no downgrade to cancel.",
            UnknownMethod => "A downgrade can only be validated, enabled or cancelled.",
            NoSpaceLeft => "A defragmentation writes a second file, and the disk has no room for it.",
            NotCapable => "This member doesn’t take such a request from a client.",
            NoSpace =>
                "It didn’t fit into the quota, or the NOSPACE alarm was on. Compact, \
                    defragment, and then disarm the alarm.",
            Corrupt => "The CORRUPT alarm has blocked this request.",
            RootUserNotExist => "Authentication needs a user called root first, or no one could manage it.",
            RootRoleNotExist => "The user root needs the role root first.",
            UserAlreadyExist => "A user with this name already exists.",
            UserEmpty => "It names no user. While authentication is on, add `--user=NAME:PASSWORD`.",
            UserNotFound => "There’s no user with this name.",
            RoleAlreadyExist => "A role with this name already exists.",
            RoleNotFound => "There’s no role with this name.",
            RoleEmpty => "A role needs a name.",
            AuthFailed => "The user doesn’t exist, or the password is wrong. etcd doesn’t say which.",
            NoPasswordUser => "This user has no password, so it can’t log in with one.",
            PermissionNotGiven => "The request names no permission to grant.",
            PermissionDenied =>
                "The user’s roles don’t allow it. Keys need a permission for their whole \
                    range, and administration needs the root role.",
            RoleNotGranted => "The user doesn’t have this role.",
            PermissionNotGranted => "The role has no permission for exactly this range.",
            AuthNotEnabled => "Authentication is off, so there’s nothing to log in to.",
            InvalidAuthToken => "The member doesn’t know this token. Tokens expire, and a restart clears simple tokens.",
            InvalidAuthMgmt => "That would lock out root or grant an empty key range.",
            AuthOldRevision => "Users or roles changed while the request was on its way through the log.",
            Unconverted { .. } => "etcd’s reason is `{error}`.",
        };
        compacted(asked: i64, compacted: i64):
            "You asked for revision {asked}, but a compaction has removed the history before revision {compacted}.";
        future(asked: i64, current: i64): "You asked for revision {asked}, but its store was only at revision {current}.";
        unhealthy(needed: &str, active: &str):
            "This change needs {needed} voters connected for five seconds or more. It had {active}, including itself.";
    }
}
