//! The ways between the levels, and the frame around the panels.

use crate::state::ui::level::Tool;
use account::Part;
use figures::words;

words! {
    /// The ways between the levels, and the frame around the panels.
    pub struct InspectWords {
        parts: "Parts of this member";
        down: "This member isn’t running. Its memory is gone, but everything it had synced is still on its \
            disk. Look at its WAL and its database. When you restart it, it reads its state back from there.";
        why: "Why";
        tool(Tool): {
            Journal => "Journal",
            Metrics => "Metrics",
            Alerts => "Alerts",
            Users => "Users",
            Versions => "Versions",
            Odds => "Odds",
            History => "History",
        };
        term: "term";
        /// What a tool shows, or will show once there is something.
        about(Tool): {
            History => "The reads and writes of a key appear here, each from its start to its answer.",
            Journal => "Each line that a member logs appears here. Click one to go to its moment.",
            Metrics => "The charts fill as time passes and requests arrive.",
            Alerts => "When an alert fires, it appears here with what to do about it.",
            Odds => "Ask a question, and see how the run goes on with other seeds.",
            Users => "Each user appears here, with the keys that they may read and write.",
            Versions => "Each member stands on the line of its release.",
        };
        in_term(role: &str, term: u64): "{role} · term {term}";
        sentence(words: &str): "{words}.";
        older: "older";
        newer: "newer";
        part(Part): {
            Raft => "Raft",
            Wal => "WAL",
            Database => "Database",
            KeyIndex => "Key index",
            Watchers => "Watchers",
            Leases => "Leases",
            Txn => "Txn",
        };
        /// The lines of the Tools menu.
        tools: ["History", "Odds", "Journal", "Metrics and alerts", "Users", "Versions"];
        purposes: [
            "What clients have seen", "The same run with other seeds",
            "The lines that a member logs", "What Prometheus would show", "Who may read and write", "Each member’s release",
        ];
    }
}
