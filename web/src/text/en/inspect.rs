//! The frame of the inspector, around its panels.

use crate::{inspect::Tab, words};

words! {
    /// The frame of the inspector, around its panels.
    pub struct InspectWords {
        name: "Inspector";
        nothing: "Choose a member in the picture. For example, click n1.";
        down: "This member isn’t running. Its memory is gone, but everything it had synced is still on its \
            disk. Look at the WAL and Pages tabs. When you restart it, it reads its state back from there.";
        tab(Tab): {
            Raft => "Raft",
            Logs => "Log",
            Wal => "WAL",
            Pages => "Pages",
            Storage => "Storage",
            Watch => "Watch",
            Leases => "Leases",
            Path => "Path",
            Why => "Why",
            Journal => "Journal",
            Clients => "Clients",
            Metrics => "Metrics",
            Alerts => "Alerts",
            Users => "Users",
            Versions => "Versions",
            Odds => "Odds",
            History => "History",
        };
        term: "term";
        in_term(role: &str, term: u64): "{role} · term {term}";
        as_table: "as table";
        as_picture: "as picture";
        older: "older";
        newer: "newer";
        /// Between the members of a list.
        comma: ", ";
    }
}
