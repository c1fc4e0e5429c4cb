//! The views that a figure can have, and their names after `show:` and `picture view:`.

use crate::{
    base::MachineId,
    etcd::etcdctl::{Wrong, node},
};

/// What a figure draws.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum View {
    /// The members in a circle.
    #[default]
    Ring,
    /// The ring, with the reason for the last decision.
    Why,
    /// The members' logs and stores, side by side.
    Rows,
    /// The logs alone: each entry's term, and each member's answer.
    Terms,
    /// Messages over time.
    Lanes,
    /// One member's store alone, with the clients that use it.
    Store,
    /// A box for each of Raft's roles.
    Roles,
    /// The member list with its majority.
    Members,
    /// Clients above, and etcd below as one store.
    Programs,

    /// The parts of one member.
    Inside,
    /// Those parts, following the newest request.
    Path,
    /// The modules of etcd's source in one member.
    Modules,

    // the close-ups of a member's parts
    Raft,
    Wal,
    KeyIndex,
    Database,
    Watchers,
    Leases,
    /// The leases, with the heap that says which expires next.
    LeaseHeap,
    Txn,

    // the tools
    Journal,
    Metrics,
    Alerts,
    History,
    Odds,
    Users,
    Versions,
}

impl View {
    /// Lesson files and links have these names, so none may go. An error lists them in this order.
    const NAMED: [(&str, View); 33] = [
        ("raft", View::Raft),
        ("logs", View::Rows),
        ("wal", View::Wal),
        ("pages", View::Database),
        ("storage", View::KeyIndex),
        ("watch", View::Watchers),
        ("leases", View::Leases),
        ("path", View::Path),
        ("why", View::Why),
        ("journal", View::Journal),
        ("clients", View::Programs),
        ("metrics", View::Metrics),
        ("alerts", View::Alerts),
        ("users", View::Users),
        ("versions", View::Versions),
        ("odds", View::Odds),
        ("history", View::History),
        ("inside", View::Inside),
        ("log", View::Rows),
        ("database", View::Database),
        ("key-index", View::KeyIndex),
        ("watchers", View::Watchers),
        ("programs", View::Programs),
        ("rows", View::Rows),
        ("ring", View::Ring),
        ("store", View::Store),
        ("roles", View::Roles),
        ("members", View::Members),
        ("modules", View::Modules),
        ("lanes", View::Lanes),
        ("terms", View::Terms),
        ("txn", View::Txn),
        ("heap", View::LeaseHeap),
    ];

    /// Returns the view with this name. Some have several.
    pub fn named(name: &str) -> Option<View> {
        View::NAMED.iter().find(|(known, _)| *known == name).map(|(_, view)| *view)
    }

    /// Parses `rows` or `wal n2`.
    pub(super) fn parse(text: &str) -> Result<(View, Option<MachineId>), Wrong> {
        let mut words = text.split_whitespace();
        let name = words.next().unwrap_or_default();
        let Some(view) = View::named(name) else {
            let names = View::NAMED.map(|(name, _)| name).join(", ");
            return Err((text!("there's no view called {}", name), text!("write {}", names)));
        };
        Ok((view, words.next().map(node).transpose()?))
    }

    /// Returns true for the views of the cluster, and false for a member's parts, the programs and
    /// the tools.
    pub(super) fn is_overview(self) -> bool {
        matches!(
            self,
            View::Ring
                | View::Why
                | View::Rows
                | View::Terms
                | View::Lanes
                | View::Store
                | View::Roles
                | View::Members
        )
    }
}
