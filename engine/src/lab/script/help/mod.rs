//! The help texts, with one entry for each command. A test tries every example.

mod etcdctl;
pub(crate) mod output;

use super::{MemberAction, verbs::LAB};
use crate::base::Text;
use etcdctl::ETCDCTL;

/// The help text of a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Entry {
    pub name: &'static str,
    pub group: Group,
    /// The arguments after the name.
    pub usage: &'static str,
    /// A description in one line.
    pub text: &'static str,
    pub example: &'static str,
}

/// The topic of a command.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Group {
    Etcdctl,
    Faults,
    Network,
    Time,
    WhatIf,
    Look,
}

impl Group {
    /// All groups, in the order in which help lists them.
    pub(crate) const ALL: [Group; 6] =
        [Group::Etcdctl, Group::Faults, Group::Network, Group::Time, Group::WhatIf, Group::Look];

    /// Returns the group's title.
    pub(crate) fn title(self) -> Text {
        texts!["etcdctl", "Cluster and faults", "Network", "Time", "What if", "Look"]
            .swap_remove(self as usize)
    }
}

/// Returns the entries of all commands.
pub fn entries() -> impl Iterator<Item = &'static Entry> {
    ETCDCTL.iter().chain(LAB)
}

/// The programs of the page's shell that help and completion know. The engine doesn't run them.
pub const OF_SHELL: &[Entry] = &[
    Entry {
        name: "ls",
        group: Group::Look,
        usage: "[-l] [-h] [-a] [-R] [PATH…]",
        text: "list a member's files: its WAL segments, its snapshots and its database",
        example: "ls -lhR n1.etcd",
    },
    Entry {
        name: "du",
        group: Group::Look,
        usage: "[-s] [-h] [-a] [PATH…]",
        text: "show how much space a member's files take up",
        example: "du -h n1.etcd",
    },
];

/// Returns all entries that help lists.
pub(super) fn listed() -> impl Iterator<Item = &'static Entry> {
    entries().chain(OF_SHELL)
}

/// Returns the entry of a command. `logs` is the old name of `journal`.
pub fn entry(name: &str) -> Option<&'static Entry> {
    let name = if name == "logs" { "journal" } else { name };
    let alias = MemberAction::named(name).map(MemberAction::name);
    listed().find(|e| e.name == name || Some(e.name) == alias)
}

/// Returns what `help` prints.
pub(crate) fn overview() -> Text {
    let width = entries().map(|e| e.name.len()).max().unwrap_or(0);
    let line = |e: &Entry| Text::from(format!("{:width$}  ", e.name)) + Text::phrase(e.text, &[]);
    let groups = Group::ALL.into_iter().map(|group| {
        [vec![group.title()], listed().filter(|e| e.group == group).map(line).collect()].concat()
    });
    let syntax = texts![
        "How to type commands",
        "Quotes and comments work as in bash: '…', \"…\", $'\\x02', \\ and #. Put ; or a new line between commands.",
        "Write c2: before a command to run it as client c2.",
        "You can shorten an etcdctl command if no other command starts the same way.",
        "In the page, undo goes back to before the last command. You can also ask a question: what is a WAL?"
    ];
    groups.chain([syntax]).map(|lines| Text::join(lines, "\n  ") + "\n").collect()
}

/// Returns the lab's part of what `help put` prints.
pub(crate) fn details(e: &Entry) -> Text {
    Text::join(vec![Text::phrase(e.text, &[]), usage(e), text!("example: {}", e.example)], "\n")
        + "\n"
}

/// Returns the line that shows a command's arguments.
pub(crate) fn usage(e: &Entry) -> Text {
    match e.usage {
        "" => text!("usage: {}", e.name),
        usage => text!("usage: {} {}", e.name, Text::phrase(usage, &[])),
    }
}
