//! The commands of etcdctl and etcdutl. Parsing, completion and usage all read the tables behind this module and no others. The
//! command in a line is found as in cobra (`spf13/cobra`, `Command.Find`).
//!
//! # Adding a command of etcdctl
//!
//! 1. Add its row to `command_table.rs`, or change its `later` row. A `plain` row needs no parser.
//! 2. Turn its words into a request in `etcd/etcdctl/parse/call/mod.rs`. A command that keeps
//!    running gets a `Task` in `etcd/etcdctl/parse/task.rs`, and a file in `etcd/etcdctl/program/`.
//! 3. Print its response in `etcd/etcdctl/print/`, and write its help in
//!    `lab/script/help/etcdctl.rs`.
//! 4. Record what a real etcdctl prints (`engine/recorder/README.md`), and update the missing
//!    commands in `docs/real.md`.
//!
//! # Adding a flag of etcdctl
//!
//! 1. Add it to its command's flags in `command_table.rs`, and to `changes.rs` if only some
//!    releases have it. A global flag goes into `GLOBAL`, and into `EFFECTIVE` if it has an effect.
//! 2. Read it where the command is parsed, such as `etcd/etcdctl/parse/kv.rs` for `get`.
//! 3. `etcd/etcdctl/parse/line.rs` turns a request back into a command. It needs a case for the
//!    flag, unless that's a number or a switch with the name of its field.
//! 4. Add it to the command's help, and record it, as above.
//!
//! If a flag changes the answer, search for a similar field, such as `keys_only`, to find the checks
//! and the pictures that have to know it.

pub mod changes;
pub(crate) mod cobra;
mod command_table;
pub(crate) mod usage;

use super::{
    Flag,
    parse::{flags::next_word, near::distance},
};
use crate::base::{Release, quote::lossy};
use command_table::HELP;
use command_table::OF_ETCDUTL;

pub use command_table::COMMANDS;
pub(crate) use command_table::{EFFECTIVE, ETCDCTL, ETCDUTL, FORMATS, GLOBAL};

/// A command, or a group of commands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Spec {
    /// The words that name the command, such as `member add`; empty for etcdctl itself. The names of etcdutl's commands begin
    /// with `etcdutl`.
    pub name: &'static str,
    /// The arguments after the name, as usage shows them.
    pub arguments: &'static str,
    /// What the command does, in one line.
    pub short: &'static str,
    /// Further lines of description; may be empty.
    pub long: &'static str,
    /// The command's own flags, without `--help`.
    pub flags: &'static [Flag],
    pub kind: CommandKind,
    /// What etcdctl says after `… command` if the number of arguments is wrong. Empty if it doesn't check that, or checks it in a
    /// way of its own.
    pub miscounted: &'static str,
}

/// What this client can do with a command.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum CommandKind {
    /// The command can be run.
    Here,
    /// The command is a group of other commands.
    Group,
    /// etcdctl has this command, but this client doesn't have it yet.
    Later,
}

impl Spec {
    /// Returns the last word of the name.
    pub(crate) fn word(&self) -> &'static str {
        self.name.rsplit(' ').next().filter(|word| !word.is_empty()).unwrap_or("etcdctl")
    }

    /// Returns true if this is etcdutl or one of its commands.
    pub(crate) fn is_etcdutl(&self) -> bool {
        self.name.starts_with(ETCDUTL.name)
    }

    /// Returns true if this is etcdctl or etcdutl itself.
    pub(crate) fn is_program(&self) -> bool {
        self.name.is_empty() || self.name == ETCDUTL.name
    }

    /// Returns true if a release has the command.
    pub(crate) fn is_in(&self, release: &Release) -> bool {
        changes::has_command(release, self.name)
    }

    /// Returns the name, with the program's name before it.
    pub(super) fn path(&self) -> String {
        let program = if self.is_etcdutl() { "" } else { "etcdctl" };
        format!("{program} {}", self.name).trim().into()
    }

    /// Returns the line that shows how to type the command.
    pub(super) fn use_line(&self) -> String {
        format!("{} {}", self.path(), self.arguments).trim_end().to_string() + " [flags]"
    }

    /// Returns the group or the program that has this command.
    fn parent(&self) -> Option<&'static Spec> {
        let name = self.name.rsplit_once(' ').map_or("", |(group, _)| group);
        if self.is_program() { None } else { spec(name) }
    }

    /// Returns the commands in this group, in the order in which they're added.
    pub(crate) fn children(&self, release: &Release) -> Vec<&'static Spec> {
        let is_child = |spec: &&Spec| {
            spec.name.rsplit_once(' ').map_or("", |(group, _)| group) == self.name
                && spec.is_in(release)
        };
        COMMANDS.iter().chain(OF_ETCDUTL).filter(is_child).collect()
    }

    /// Returns the flags that the command inherits from its group and from the program.
    pub(crate) fn inherited(&self, release: &Release) -> Vec<Flag> {
        let groups = std::iter::successors(self.parent(), |group| group.parent());
        groups.flat_map(|group| group.declared_flags(release)).collect()
    }

    /// Returns the command's own flags, without `--help`.
    pub(crate) fn declared_flags(&self, release: &Release) -> Vec<Flag> {
        let is_there = |flag: &&Flag| changes::has_flag(release, self.name, flag.name);
        self.flags.iter().filter(is_there).copied().collect()
    }

    /// Returns the command's own flags, including `--help`.
    pub(crate) fn own_flags(&self, release: &Release) -> Vec<Flag> {
        [self.declared_flags(release), vec![HELP]].concat()
    }

    /// Returns all flags of the command, its own and the inherited ones.
    pub fn all_flags(&self, release: &Release) -> Vec<Flag> {
        [self.own_flags(release), self.inherited(release)].concat()
    }
}

/// Returns the command with this name, if any release has it.
pub fn spec(name: &str) -> Option<&'static Spec> {
    let all = [&ETCDCTL, &ETCDUTL].into_iter().chain(COMMANDS).chain(OF_ETCDUTL);
    all.into_iter().find(|spec| spec.name == name)
}

/// Returns the command in a group that a word names. A prefix is enough if no other command starts with it.
fn child(release: &Release, group: &Spec, word: &str) -> Option<&'static Spec> {
    let mut begun = group.children(release);
    begun.retain(|spec| !word.is_empty() && spec.word().starts_with(word));
    begun.iter().copied().find(|spec| spec.word() == word || begun.len() == 1)
}

/// Returns the command at the start of these words, and the indexes of the words that name it. Flags and arguments
/// may follow the command's name, but only flags may come before it. The words are etcdctl's unless the first one is `etcdutl`.
pub fn find(release: &Release, args: &[Vec<u8>]) -> (&'static Spec, Vec<usize>) {
    let (mut found, mut named): (&'static Spec, Vec<usize>) = match args.first() {
        Some(word) if word == ETCDUTL.name.as_bytes() => (&ETCDUTL, vec![0]),
        _ => (&ETCDCTL, Vec::new()),
    };
    loop {
        let from = named.last().map_or(0, |at| at + 1);
        let at = next_word(args, from, &found.all_flags(release));
        let word = args.get(at).map(|word| lossy(word)).unwrap_or_default();
        let is_behind_dashes = at > from && args.get(at - 1).is_some_and(|word| word == b"--");
        match child(release, found, &word) {
            Some(spec) if !is_behind_dashes => {
                named.push(at);
                found = spec;
            }
            _ => return (found, named),
        }
    }
}

/// Returns true if a word names a command of a program. A prefix is enough if no other command starts with it.
pub(super) fn is_command_of(release: &Release, program: &Spec, word: &str) -> bool {
    child(release, program, word).is_some()
}

/// Returns true if a word is `etcdutl`, or names a command of etcdctl in any release.
pub fn is_command(word: &str) -> bool {
    word == ETCDUTL.name
        || Release::ALL.iter().any(|release| is_command_of(release, &ETCDCTL, word))
}

/// Returns the commands that a mistyped word may stand for, as cobra does (`SuggestionsFor`). They differ from it in
/// at most two letters, or start with it.
pub(super) fn suggestions(release: &Release, program: &Spec, word: &str) -> Vec<&'static str> {
    let typed = word.to_ascii_lowercase();
    let names = program.children(release).into_iter().map(Spec::word);
    names.filter(|name| distance(&typed, name, false) <= 2 || name.starts_with(&typed)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::{V3_5_16, V3_6_17};

    fn found(line: &str) -> (&'static str, Vec<usize>) {
        let args: Vec<Vec<u8>> = line.split(' ').map(Vec::from).collect();
        let (spec, named) = find(&V3_5_16, &args);
        (spec.name, named)
    }

    #[test]
    fn a_command_is_found_behind_flags_and_by_its_beginning() {
        assert_eq!(found("-w json get a"), ("get", vec![2]));
        assert_eq!(found("endpoint --cluster status"), ("endpoint status", vec![0, 2]));
        assert_eq!(found("mem l list"), ("member list", vec![0, 1]));
        // an unknown flag is assumed to take a value
        assert_eq!(found("--foo get a"), ("", vec![]));
        assert_eq!(found("--foo=1 -xy get a"), ("get", vec![2]));
        assert_eq!(found("-- get a"), ("", vec![]));
        assert_eq!(found("e s"), ("", vec![]));
    }

    #[test]
    fn suggestions_come_in_the_order_of_the_commands() {
        let suggestions = |word| suggestions(&V3_5_16, &ETCDCTL, word);
        assert_eq!(suggestions("GET"), ["get", "put", "del"]);
        assert_eq!(suggestions("m"), ["move-leader", "member", "make-mirror"]);
        assert_eq!(suggestions("e"), ["get", "del", "endpoint", "elect"]);
        assert_eq!(suggestions("comp"), ["compaction", "completion"]);
        assert_eq!(suggestions("foo"), [""; 0]);
    }

    #[test]
    fn a_release_only_has_its_own_commands() {
        let name = |release, line: &str| {
            find(release, &line.split(' ').map(Vec::from).collect::<Vec<_>>()).0.name
        };
        assert_eq!(name(&V3_5_16, "downgrade cancel"), "");
        assert_eq!(name(&V3_6_17, "down can"), "downgrade cancel");
        assert_eq!(name(&V3_5_16, "snapshot s a"), "snapshot");
        assert_eq!(name(&V3_6_17, "snapshot s a"), "snapshot save");
        assert_eq!(name(&V3_6_17, "etcdutl -w json snap s a"), "etcdutl snapshot status");
    }
}
