//! The ring's cards, tags and messages.

use crate::{
    read::{intent::Phrase, narration::Remark},
    words,
};
use engine::base::{Index, Name};

words! {
    /// What the rows also say is in their group.
    pub struct RingWords {
        log: "log";
        store: "store";
        you: "you";
        timer: "election timer";
        timer_more: "runs down";
        voted_for(member: Name): "voted for {member}";
        client: "client";
        got: "got";
        watch_from(start: i64): "from revision {start}";
        reconnected: "reconnected";
        compared(applied: Index, sign: char, index: Index): "applied {applied} {sign} read index {index},";
        /// Two remarks with what's left of the vote lease, and the name of its wedge.
        silent_for(seconds: &str): "no heartbeat: gives the leader {seconds} s more";
        ignores_for(seconds: &str): "ignores it: gives the leader {seconds} s more";
        vote_lease: "how long it still counts on the leader";
        lease: "lease";
        event: "event";

        /// Why a member becomes a pre-candidate, a candidate, the leader, and a pre-candidate again.
        role_reasons: ["its timer runs out", "it could win", "a majority votes", "it times out again"];
        back_to_follower:
            "it finds a leader or a newer term, or has no majority";
        cut_off: "cut off";
        /// The brackets below the member list.
        a_majority(count: usize): "a majority: {count}";
        two_majorities(count: usize): "two majorities: {count}";
        to_spare(count: usize): "can be down: {count}";
        missing(count: usize): "{count} missing";

        entries(n: usize): { 1 => "{n} entry", _ => "{n} entries" };
        /// These travel between two circles, so they have to be short.
        remark(Remark): {
            Crashed => "crashed",
            Stopping => "was asked to stop",
            Stopped => "stopped cleanly",
            HasWaited => "has given up on the leader",
            Unaware => "doesn’t know of the new leader",
            LeaderCrashed => "the leader has crashed",
            HeartbeatsLost => "its heartbeats are lost",
            Stranded => "lacks a majority, so it can’t commit",
            Restarted => "restarted",
            LoadsDatabase => "loads its store from disk",
            ReadsWal => "reads its log from disk",
            Reapplies => "applies what the database lacks",
            LogsRestart => "“…” is etcd’s own entry for the restart",
            Discards => "drops the request",
            NoHeartbeat => "no heartbeat",
            AsksFirst => "its timer ran out",
            RealVote => "could win: now the real vote",
            Unelected => "too few say yes, so this try fails",
            GivesWay => "gives up its own try",
            NewerLog => "no: my log is newer",
            HasVoted => "no: it has already voted",
            HasLeader => "no: it has a leader",
            LaterTerm => "no: it’s in a later term",
            TrustsLeader => "ignores it: still counts on the leader",
            StillLeads => "ignores this, as it still leads",
            NoMajority => "no majority, so it stepped down",
            HigherTerm => "saw a higher term, and stepped down",
            HearsLeader => "hears the leader",
            LacksEntries => "lacks earlier entries",
            LogDiffers => "its log differs",
            Replaced => "loses its index to the leader’s entry",
            Uncommitted => "the lost entry wasn’t committed",
            CaughtUp => "got the entries that it missed",
            HasSnapshot => "caught up by snapshot",
            Committed => "committed",
            Applied => "applied to its store",
            UpToDate => "so it reads",
            Behind => "so it waits",
            Unchecked => "asks no other member",
            Compacted => "old revisions removed",
            StartsInPast => "the watch starts in the past",
            SendsHistory => "sends the changes from its history",
            WatchLost => "a watch lost its connection",
            Delivered => "the client has the events",
            LeaseExpired => "a lease has expired",
            LeaseRevoked => "lease revoked",
        };
        phrase(Phrase): {
            Here => "I’m here",
            PreVote => "would you vote?",
            Vote => "vote for me?",
            Yes => "yes",
            No => "no",
            Heartbeat => "heartbeat",
            StillLeader => "still leader?",
            AskReadIndex => "read index?",
            Stored => "have it",
            Mismatch => "logs differ",
            Committed => "committed",
            Snapshot => "snapshot",
            TakeOver => "take over",
        };
    }
}
