//! The modules of a member, and a request's way through them.

use crate::read::modules::{Hop, Module};
use crate::words;

words! {
    /// etcd's own names for the modules are the same in every language, and aren't here.
    pub struct ModulesWords {
        name(Module): {
            Client => "Client",
            Api => "API",
            Server => "Server",
            Raft => "Raft",
            RaftNode => "Raft node",
            Wal => "WAL",
            Transport => "Transport",
            Peers => "Peers",
            Appliers => "Appliers",
            Store => "Store",
            Database => "Database",
        };
        entry(index: u64): "entry {index}";
        heartbeats(n: usize): { 1 => "{n} heartbeat", _ => "{n} heartbeats" };
        /// A phone has two lines for each.
        hop(Hop; subject: &str): {
            ReachesApi => "The request comes in through gRPC.",
            ReachesServer => "gRPC hands the request to the server.",
            Registered => "gRPC hands the request to the server, which gives it the ID {subject}.",
            OverQuota => "The API refuses it, because the database has reached its quota.",
            Proposed => "The server proposes it to Raft, which makes it entry {subject}.",
            Forwarded => "Raft forwards it through the transport to the leader, {subject}.",
            Saved => "The raft node writes it to the WAL.",
            SavedAndSent => "The raft node sends it to the peers and writes it to the WAL.",
            Replicated => "It comes back as entry {subject}, and the raft node writes it to the WAL.",
            Synced => "The WAL has entry {subject} on disk.",
            Acknowledged => "Raft learns that a majority has entry {subject}, so it’s committed.",
            CommittedAlone => "Raft commits entry {subject} without waiting for a peer.",
            CommittedElsewhere => "The leader, {subject}, commits the entry.",
            Learned => "Raft hears from the leader that entry {subject} is committed.",
            Applied => "The raft node hands entry {subject} over, and it goes through the appliers.",
            Corrupt => "The corrupt applier refuses it, because of a CORRUPT alarm.",
            Capped => "The capped applier refuses it, because of a NOSPACE alarm.",
            Forbidden => "The auth applier checks its user and refuses it.",
            Full => "The quota applier lets it through, but reports that the database is full.",
            Stored => "The store makes it revision {subject} and adds it to the database’s batch.",
            AsksLeader => "The read waits while Raft asks the leader, {subject}, for the read index.",
            AsksPeers => "The read waits while Raft sends heartbeats to check that it still leads.",
            Confirmed => "A majority has answered, so Raft confirms the read index.",
            IndexKnown => "The server gets the read index, {subject}, and has applied that far.",
            Behind => "The server gets the read index, {subject}, but hasn’t applied that far yet.",
            Answered => "The server sends the answer back through gRPC.",
            Failed => "An error goes back through gRPC.",
        };
    }
}
