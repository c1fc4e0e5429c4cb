//! What the stage shows: the cluster as a ring, in rows or in lanes, the programs, a member, a close-up of one of its parts, or a tool. Links and lessons name these levels.

use account::{Part, steps::Zoom};
use engine::{base::MachineId, etcd::etcdctl::parse::value::node, lab::lesson::View};
use figures::read::staging::MemberPart;

/// The picture on the stage. `UiState::member` says which member it's about.
#[derive(Clone, Copy, Default, PartialEq, Eq, Debug)]
pub enum Level {
    #[default]
    /// The ring.
    Cluster,
    /// All members side by side.
    Rows,
    /// The rows with their logs alone: each entry's term, and each member's answer.
    Terms,
    /// Messages over time.
    Lanes,
    /// Clients above, and etcd below as one store.
    Programs,
    Member,
    Part(Part),
    Tool(Tool),
}

/// A tool, or one half of it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tool {
    Journal,
    Metrics,
    Alerts,
    History,
    Odds,
    Users,
    Versions,
}

impl Tool {
    pub const ALL: &[Tool] = &[
        Tool::Journal,
        Tool::Metrics,
        Tool::Alerts,
        Tool::History,
        Tool::Odds,
        Tool::Users,
        Tool::Versions,
    ];

    /// The name in addresses and lessons.
    pub const fn name(self) -> &'static str {
        match self {
            Tool::Journal => "journal",
            Tool::Metrics => "metrics",
            Tool::Alerts => "alerts",
            Tool::History => "history",
            Tool::Odds => "odds",
            Tool::Users => "users",
            Tool::Versions => "versions",
        }
    }

    /// The lines of the Tools menu, each with its halves. A line opens its first half.
    pub const MENU: [&[Tool]; 6] = [
        &[Tool::History],
        &[Tool::Odds],
        &[Tool::Journal],
        &[Tool::Metrics, Tool::Alerts],
        &[Tool::Users],
        &[Tool::Versions],
    ];
    /// So many of those lines are for learners, and the rest for operators.
    pub const FOR_LEARNERS: usize = 2;
}

/// Returns the part of a member that shows a term of the glossary.
pub fn part_of_term(term: &str) -> Option<Part> {
    let terms = |part: &Part| match part {
        Part::Raft => {
            "term vote match-index next-index probe replicate inflight read-index joint-consensus conf-change \
            log entry index commit apply conflict no-op append"
        }
        Part::Wal => "wal segment record crc fsync torn-write hard-state data-dir",
        Part::Database => {
            "boltdb page meta-page b-plus-tree bucket freelist copy-on-write batch read-buffer \
            consistent-index defrag quota"
        }
        Part::KeyIndex => {
            "mvcc revision sub-revision create-revision mod-revision version tree-index generation \
            tombstone compaction auto-compaction"
        }
        Part::Watchers => "watch watcher synced unsynced victim event progress-notify watch-stream",
        Part::Leases => "lease ttl keepalive lessor lease-checkpoint",
        Part::Txn => "",
    };
    Part::ALL.iter().copied().find(|part| terms(part).split_whitespace().any(|it| it == term))
}

impl From<View> for Level {
    /// A view that only lessons have stands in for the ring or for a member's inside.
    fn from(view: View) -> Level {
        match view {
            View::Ring | View::Why | View::Store | View::Roles | View::Members => Level::Cluster,
            View::Rows => Level::Rows,
            View::Terms => Level::Terms,
            View::Lanes => Level::Lanes,
            View::Programs => Level::Programs,
            View::Inside | View::Path | View::Modules => Level::Member,
            View::Raft => Level::Part(Part::Raft),
            View::Wal => Level::Part(Part::Wal),
            View::KeyIndex => Level::Part(Part::KeyIndex),
            View::Database => Level::Part(Part::Database),
            View::Watchers => Level::Part(Part::Watchers),
            View::Leases | View::LeaseHeap => Level::Part(Part::Leases),
            View::Txn => Level::Part(Part::Txn),
            View::Journal => Level::Tool(Tool::Journal),
            View::Metrics => Level::Tool(Tool::Metrics),
            View::Alerts => Level::Tool(Tool::Alerts),
            View::History => Level::Tool(Tool::History),
            View::Odds => Level::Tool(Tool::Odds),
            View::Users => Level::Tool(Tool::Users),
            View::Versions => Level::Tool(Tool::Versions),
        }
    }
}

impl Level {
    /// Returns what a click on a part of a member opens.
    pub fn of_part(part: MemberPart) -> Level {
        match part {
            MemberPart::Requests | MemberPart::Log => Level::Part(Part::Raft),
            MemberPart::Leases => Level::Part(Part::Leases),
            MemberPart::Wal => Level::Part(Part::Wal),
            MemberPart::Watchers => Level::Part(Part::Watchers),
            MemberPart::Keys => Level::Part(Part::KeyIndex),
            MemberPart::Batch | MemberPart::Database => Level::Part(Part::Database),
        }
    }

    /// Returns how closely this level looks at the cluster, if it's inside that member.
    pub fn zoom(self, member: Option<MachineId>) -> Zoom {
        match (member, self.part()) {
            _ if self == Level::Programs => Zoom::Clients,
            (Some(member), Some(part)) => Zoom::Part(member, part),
            (Some(member), None) => Zoom::Member(member),
            (None, _) => Zoom::Cluster,
        }
    }

    /// Returns the level for a view's name in a link. The ring has none, because it's the default.
    pub fn named(name: &str) -> Option<Level> {
        View::named(name).map(Level::from).filter(|level| *level != Level::Cluster)
    }

    /// Returns its name in a lesson's `show:`.
    pub fn name(self) -> &'static str {
        match self {
            Level::Cluster => "ring",
            Level::Rows => "rows",
            Level::Terms => "terms",
            Level::Lanes => "lanes",
            Level::Programs => "programs",
            Level::Member => "inside",
            Level::Part(part) => part.name(),
            Level::Tool(tool) => tool.name(),
        }
    }

    /// Returns true for the views of all members.
    pub fn is_overview(self) -> bool {
        matches!(self, Level::Cluster | Level::Rows | Level::Terms | Level::Lanes)
    }

    pub fn part(self) -> Option<Part> {
        if let Level::Part(part) = self { Some(part) } else { None }
    }

    /// The level above this one.
    pub fn up(self) -> Level {
        if let Level::Part(_) = self { Level::Member } else { Level::Cluster }
    }

    /// Returns true if the picture is about one member.
    pub fn has_member(self) -> bool {
        match self {
            Level::Cluster | Level::Rows | Level::Terms | Level::Lanes | Level::Programs => false,
            Level::Member | Level::Part(_) => true,
            Level::Tool(tool) => matches!(tool, Tool::Journal | Tool::Metrics | Tool::Users),
        }
    }

    /// The part of a link that opens this level: `&view=rows`, `&inside=n2`, `&inside=n2.wal`, `&tool=odds` or `&tool=journal.n2`.
    pub fn to_link(self, member: Option<MachineId>) -> String {
        let member = member.filter(|_| self.has_member()).map(|id| id.to_string());
        let (key, words) = match self {
            Level::Cluster => return String::new(),
            Level::Rows | Level::Terms | Level::Lanes => ("view", [Some(self.name()), None]),
            Level::Programs => ("tool", [Some(self.name()), None]),
            Level::Member => ("inside", [member.as_deref(), None]),
            Level::Part(part) => ("inside", [member.as_deref(), Some(part.name())]),
            Level::Tool(tool) => ("tool", [Some(tool.name()), member.as_deref()]),
        };
        format!("&{key}={}", words.into_iter().flatten().collect::<Vec<_>>().join("."))
    }

    /// Returns the level in a list of panes. Earlier releases had the lanes and the inside as panes.
    pub fn in_panes(panes: &str) -> Option<Level> {
        Level::named(
            ["inside", "lanes"].into_iter().find(|name| panes.split('.').any(|it| it == *name))?,
        )
    }

    /// Returns the level and the member that a link asks for.
    pub fn in_link(link: &str) -> Option<(Level, Option<MachineId>)> {
        let value = |key| link.split('&').find_map(|part| part.strip_prefix(key));
        let Some(value) = value("tool=").or(value("inside=")).or(value("view=")) else {
            return Some((Level::in_panes(value("panes=")?)?, None));
        };
        // a link at the end of a sentence may have taken the punctuation with it
        let words = || value.split(|sign: char| !sign.is_ascii_alphanumeric() && sign != '-');
        let level = words().find_map(Level::named);
        let level = level.or(link.contains("inside=").then_some(Level::Member))?;
        Some((level, words().find_map(|word| node(word).ok()).filter(|_| level.has_member())))
    }
}

/// The panels. [`crate::state::ui::level`] says where each one is shown.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tab {
    Why,
    Tool(Tool),
}

#[cfg(test)]
mod tests {
    use super::*;
    use engine::lab::lesson::read::read;

    const N2: Option<MachineId> = Some(MachineId(2));

    #[test]
    fn a_link_opens_the_same_level() {
        let parts = Part::ALL.iter().map(|part| Level::Part(*part));
        let tools = Tool::ALL.iter().map(|tool| Level::Tool(*tool));
        for level in parts.chain(tools).chain([
            Level::Member,
            Level::Rows,
            Level::Terms,
            Level::Lanes,
            Level::Programs,
        ]) {
            for member in [None, N2] {
                let link = format!("s=abc{}&lang=zh", level.to_link(member));
                let member = member.filter(|_| level.has_member());
                assert_eq!(Level::in_link(&link), Some((level, member)), "{link}");
            }
        }
        assert_eq!(Level::Part(Part::KeyIndex).to_link(N2), "&inside=n2.key-index");
        assert_eq!(Level::Tool(Tool::Odds).to_link(N2), "&tool=odds");
    }

    #[test]
    fn old_and_damaged_links_open_what_they_can() {
        assert_eq!(Level::in_link("panes=terminal.inside"), Some((Level::Member, None)));
        assert_eq!(Level::in_link("inside=n2.nothing"), Some((Level::Member, N2)));
        assert_eq!(Level::in_link("inside=n2.wal)."), Some((Level::Part(Part::Wal), N2)));
        assert_eq!(Level::in_link("inside=n2.log"), Some((Level::Rows, None)));
        for link in ["", "view=ring", "panes=terminal", "tool=nothing", "s=abc"] {
            assert_eq!(Level::in_link(link), None, "{link}");
        }
    }

    #[test]
    fn every_name_in_a_lesson_opens_its_view() {
        let parts = Part::ALL.iter().map(|part| Level::Part(*part));
        for level in parts.chain(Tool::ALL.iter().map(|tool| Level::Tool(*tool))) {
            assert_eq!(Level::named(level.name()), Some(level));
        }
        assert_eq!(["inside", "path", "modules"].map(Level::named), [Some(Level::Member); 3]);
        assert_eq!(["programs", "clients"].map(Level::named), [Some(Level::Programs); 2]);
        let old = ["pages", "storage", "watch"].map(|name| Level::named(name).expect(name));
        assert_eq!(old, [Part::Database, Part::KeyIndex, Part::Watchers].map(Level::Part));
        assert_eq!(["rows", "log", "logs"].map(Level::named), [Some(Level::Rows); 3]);

        for name in Part::ALL.iter().map(|it| it.name()).chain(["lanes", "terms"]) {
            let head = "---\ntitle: Views\nminutes: 1\ncluster: 3\n---";
            let text = format!("{head}\n\n## A step\n\nSome words.\n\nshow: {name}\n");
            assert_eq!(read("views", &text).err(), None, "{name}");
        }
    }
}
