//! Prints a command's usage, and the mistakes that cobra finds. Up to 3.6, etcdctl has a format of its own
//! (`pkg/cobrautl/help.go`): a column is as wide as its longest cell, rounded up to a tab stop. etcdctl 3.7 and etcdutl use
//! cobra's, which is in `cobra.rs`.

use super::changes::{self, reworded};
use super::cobra;
use super::commands::{COMMANDS, CommandKind, ETCDCTL, Spec, is_command_of, suggestions};
use super::exit::EXIT_ERROR;
use super::flags::{ArgError, ErrorStyle, Flag};
use super::printed::Stream;
use crate::base::Release;
use crate::base::order::sort_by_key;
use crate::base::quote::{go, lossy};

/// Returns what `version`, `etcdutl version` or `options` prints.
pub fn about(release: &Release, command: &str) -> String {
    if command == "options" {
        let flags = cobra::flags(release, &ETCDCTL, ETCDCTL.declared_flags(release));
        return format!("The following options can be passed to any command:\n\n{flags}");
    }
    let program = command.strip_suffix(" version").unwrap_or("etcdctl");
    format!("{program} version: {release}\nAPI version: {}\n", release.cluster_version)
}

/// Returns what `help` prints for an unknown topic: the program's own usage without `--help`, because only a command that is run
/// gets that flag.
pub fn usage_of_nothing(release: &Release, program: &Spec) -> (Stream, String) {
    match is_cobras(release, program) {
        true => (Stream::Err, cobra::usage(release, program)),
        false => (Stream::Out, usage_with(release, program, program.declared_flags(release))),
    }
}

/// Returns what `--help` prints for a command.
pub fn usage(release: &Release, spec: &Spec) -> String {
    match is_cobras(release, spec) {
        true => cobra::help(release, spec),
        false => usage_with(release, spec, spec.own_flags(release)),
    }
}

fn is_cobras(release: &Release, spec: &Spec) -> bool {
    spec.is_etcdutl() || release.has_cobra_usage()
}

impl ArgError {
    /// Creates the error for a word that names no command of a program.
    pub fn unknown_command(release: &Release, program: &Spec, at: usize, word: &[u8]) -> ArgError {
        let (name, typed) = (program.word(), lossy(word));
        let message = format!("unknown command {} for \"{name}\"", go(word));
        let meant = match &suggestions(release, program, &typed)[..] {
            [] => String::new(),
            names => format!("\n\nDid you mean this?\n\t{}\n", names.join("\n\t")),
        };
        let error = format!("Error: {message}{meant}\n");
        let again = if is_said_twice(release, program) { &error } else { "" };
        let written = format!("{error}Run '{name} --help' for usage.\n{again}");
        let later = changes::only_later(release, |later| is_command_of(later, program, &typed));
        ArgError::new(at, EXIT_ERROR, message)
            .remedy(later.unwrap_or_default())
            .styled(ErrorStyle::Written(vec![(Stream::Err, written)]))
    }

    /// Adds a command's usage, as cobra does for a mistake in the flags.
    pub(super) fn with_usage(self, release: &Release, spec: &Spec) -> ArgError {
        let error = format!("Error: {}\n", self.message);
        let again = if is_said_twice(release, spec) { &error } else { "" };
        self.styled(ErrorStyle::Written(match is_cobras(release, spec) {
            true => vec![(Stream::Err, format!("{error}{}\n{again}", cobra::usage(release, spec)))],
            false => {
                vec![
                    (Stream::Out, usage(release, spec)),
                    (Stream::Err, format!("{error}\n{again}")),
                ]
            }
        }))
    }
}

/// Returns true if the program prints an error again that cobra has already printed.
fn is_said_twice(release: &Release, spec: &Spec) -> bool {
    spec.is_etcdutl() || release.has_usage_of_3_5()
}

fn usage_with(release: &Release, spec: &Spec, own: Vec<Flag>) -> String {
    let is_old = release.has_usage_of_3_5();
    let (indent, gap) = if is_old { ("\t", "\n") } else { ("  ", "") };
    let title = if spec.name.is_empty() { "etcdctl" } else { spec.name };
    let mut out = format!("NAME:\n{indent}{title} - {}\n\n", spec.short);
    out += &format!("USAGE:\n{indent}{}\n", spec.use_line());
    if spec.name.is_empty() {
        out += &format!("\nVERSION:\n{indent}{release}\n");
    }
    let is_group = spec.kind == CommandKind::Group;
    if is_group {
        out += &format!("\nAPI VERSION:\n{indent}{}\n{gap}", release.cluster_version);
    }
    out += &examples(release, spec);
    if is_group {
        // a tab at the start of a line is a column of its own, but spaces count for the first one
        let (before, inside) = if is_old { (indent, "") } else { ("", indent) };
        out += &format!("\nCOMMANDS:\n{}", columns(before, &commands(release, spec, inside)));
    }
    let long = description(release, spec);
    if !long.is_empty() {
        out += "\nDESCRIPTION:\n";
        out.extend(long.trim_start().lines().map(|line| format!("{indent}{line}\n")));
    }
    out += &format!("\nOPTIONS:\n{}", options(release, spec, own));
    let inherited = spec.inherited(release);
    if !inherited.is_empty() {
        out += &format!("\nGLOBAL OPTIONS:\n{}", options(release, spec, inherited));
    }
    out + "\n"
}

/// Returns the long description of a command; empty if it has none.
pub(super) fn description(release: &Release, spec: &Spec) -> String {
    let is_there = spec.name != "txn" || release.has_commands_of_3_6();
    reworded(release, if is_there { spec.long } else { "" })
}

/// Returns the section with a command's examples; empty if it has none.
pub(super) fn examples(release: &Release, spec: &Spec) -> String {
    if !spec.name.starts_with("snapshot") || !release.has_commands_of_3_6() {
        return String::new();
    }
    let save = "snapshot save /backup/etcd-snapshot.db";
    let secure = "--endpoints=https://127.0.0.1:2379";
    let text = format!(
        "\nExamples:\n  # Save snapshot to a given file\n  etcdctl {save}\n  \n  \
         # Get snapshot from given address and save it to file\n  \
         etcdctl snapshot save --endpoints=127.0.0.1:3000 /backup/etcd-snapshot.db\n  \n  \
         # Get snapshot from given address with certificates\n  \
         etcdctl {secure} --cacert=/etc/etcd/ca.crt --cert=/etc/etcd/etcd.crt --key=/etc/etcd/etcd.key {save}\n  \n  \
         # Get snapshot wih certain user and password\n  etcdctl --user=root --password=password123 {save}\n  \n  \
         # Get snapshot from given address with timeout\n  etcdctl {secure} --dial-timeout=20s {save}\n  \n  \
         # Save snapshot with desirable time format\n  \
         etcdctl snapshot save /mnt/backup/etcd/backup_$(date +%Y%m%d_%H%M%S).db\n"
    );
    reworded(release, &text)
}

/// Returns the commands in a group, with their descriptions.
fn commands(release: &Release, group: &Spec, indent: &str) -> Vec<(String, String)> {
    let inside =
        |spec: &&Spec| group.name.is_empty() || spec.name.starts_with(&format!("{} ", group.name));
    let is_listed = |spec: &&Spec| spec.is_in(release) && spec.children(release).is_empty();
    let named = COMMANDS.iter().filter(inside).filter(is_listed);
    let word = |spec: &Spec| format!("{indent}{}", spec.name[group.name.len()..].trim_start());
    let mut rows: Vec<_> = named.map(|spec| (word(spec), spec.short.to_string())).collect();
    sort_by_key(&mut rows, |row| row.clone());
    rows
}

fn options(release: &Release, spec: &Spec, mut flags: Vec<Flag>) -> String {
    sort_by_key(&mut flags, |flag| flag.name);
    let row = |flag: &Flag| (flag_names(flag) + flag.default, flag_text(release, spec, flag));
    columns("", &flags.iter().map(row).collect::<Vec<_>>())
}

/// Returns the short and the long form of a flag, indented.
pub(super) fn flag_names(flag: &Flag) -> String {
    let short = flag.short.map_or("    ".to_string(), |short| format!("-{short}, "));
    format!("  {short}--{}", flag.name)
}

/// Returns the description of a flag.
pub(super) fn flag_text(release: &Release, spec: &Spec, flag: &Flag) -> String {
    match flag.name {
        "help" => format!("help for {}", spec.word()),
        _ => reworded(release, flag.usage),
    }
}

/// Formats two columns with tabs between them.
fn columns(indent: &str, rows: &[(String, String)]) -> String {
    let longest = rows.iter().map(|(cell, _)| cell.len()).max().unwrap_or(0);
    let width = (longest + 1).next_multiple_of(TAB);
    let row = |(cell, text): &(String, String)| {
        let tabs = (width - cell.len()).div_ceil(TAB);
        format!("{indent}{cell}{}{text}\n", "\t".repeat(tabs))
    };
    rows.iter().map(row).collect()
}

const TAB: usize = 8;
