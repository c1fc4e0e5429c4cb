//! The ways between the levels, and the frame around the panels.

use crate::{
    state::ui::level::{Part, Tab},
    words,
};

words! {
    /// The ways between the levels, and the frame around the panels.
    pub struct InspectWords {
        /// The name of the breadcrumb.
        crumbs: "Where you are";
        /// The first link of the breadcrumb. `count` is the number of members as a word.
        all_members(count: &str): "All {count} members";
        /// The same link, with one or two members.
        cluster: "The cluster";
        go_to: "Other members and parts";
        actions: "Actions";
        parts: "Parts of this member";
        down: "This member isn’t running. Its memory is gone, but everything it had synced is still on its \
            disk. Look at its WAL and its database. When you restart it, it reads its state back from there.";
        tab(Tab): {
            Why => "Why",
            Journal => "Journal",
            Clients => "Clients",
            Metrics => "Metrics",
            Alerts => "Alerts",
            Users => "Users",
            Versions => "Versions",
            Odds => "Odds",
            Programs => "Programs",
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
        part(Part): {
            Raft => "Raft",
            Wal => "WAL",
            Database => "Database",
            KeyIndex => "Key index",
            Watchers => "Watchers",
            Leases => "Leases",
        };
        /// The lines of the Tools menu.
        tools: ["Clients and history", "Journal", "Metrics and alerts", "Odds", "Programs", "Users", "Versions"];
        unused: "not in use";
    }
}
