//! Prints a command's usage, and the mistakes that cobra finds. Up to 3.6, etcdctl has a format of its own
//! (`pkg/cobrautl/help.go`): a column is as wide as its longest cell, rounded up to a tab stop. etcdctl 3.7 and etcdutl use
//! cobra's, which is in `cobra.rs`. The layout is theirs, and the sentences are ours.

use super::{COMMANDS, CommandKind, ETCDCTL, Spec, changes, cobra, is_command_of, suggestions};
use crate::{
    base::{
        Release,
        quote::{go, lossy},
        stable_sort::Order,
    },
    etcd::etcdctl::{ArgError, Flag, Stream, exit::EXIT_ERROR, parse::flags::ErrorStyle},
};

/// Returns what `version`, `etcdutl version` or `options` prints.
pub(crate) fn about(release: &Release, command: &str) -> String {
    if command == "options" {
        let flags = cobra::flags(ETCDCTL.declared_flags(release));
        return format!("Global Flags:\n{flags}");
    }
    let program = command.strip_suffix(" version").unwrap_or("etcdctl");
    format!("{program} version: {release}\nAPI version: {}\n", release.cluster_version)
}

/// Returns what `help` prints for an unknown topic: the program's own usage without `--help`, because only a command that is run
/// gets that flag.
pub(crate) fn usage_of_nothing(release: &Release, program: &Spec) -> (Stream, String) {
    match is_cobras(release, program) {
        true => (Stream::Err, cobra::usage(release, program)),
        false => (Stream::Out, usage_with(release, program, program.declared_flags(release))),
    }
}

/// Returns what `--help` prints for a command.
pub(crate) fn usage(release: &Release, spec: &Spec) -> String {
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
    pub(crate) fn unknown_command(
        release: &Release,
        program: &Spec,
        at: usize,
        word: &[u8],
    ) -> ArgError {
        let (name, typed) = (program.word(), lossy(word));
        let message = format!("unknown command {} for \"{name}\"", go(word));
        let meant = match &suggestions(release, program, &typed)[..] {
            [] => String::new(),
            names => format!("\n\nDid you mean this?\n\t{}\n", names.join("\n\t")),
        };
        let error = format!("Error: {message}{meant}\n");
        let again = if repeats_errors(release, program) { &error } else { "" };
        let written = format!("{error}Run '{name} --help' for usage.\n{again}");
        let later = changes::only_later(release, |later| is_command_of(later, program, &typed));
        ArgError::new(at, EXIT_ERROR, message)
            .remedy(later.unwrap_or_default())
            .styled(ErrorStyle::Written(vec![(Stream::Err, written)]))
    }

    /// Adds a command's usage, as cobra does for a mistake in the flags.
    pub(crate) fn with_usage(self, release: &Release, spec: &Spec) -> ArgError {
        let error = format!("Error: {}\n", self.message);
        let again = if repeats_errors(release, spec) { &error } else { "" };
        self.styled(ErrorStyle::Written(match is_cobras(release, spec) {
            true => vec![(Stream::Err, format!("{error}{}\n{again}", cobra::usage(release, spec)))],
            false => vec![
                (Stream::Out, usage(release, spec)),
                (Stream::Err, format!("{error}\n{again}")),
            ],
        }))
    }
}

/// Returns true if the program prints an error again that cobra has already printed.
fn repeats_errors(release: &Release, spec: &Spec) -> bool {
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
        // a tab at the start of a line is a column of its own, but spaces count for the first one
        let (before, inside) = if is_old { (indent, "") } else { ("", indent) };
        out += &format!("\nCOMMANDS:\n{}", columns(before, &commands(release, spec, inside)));
    }
    if !spec.long.is_empty() {
        out += "\nDESCRIPTION:\n";
        out.extend(spec.long.lines().map(|line| format!("{indent}{line}\n")));
    }
    out += &format!("\nOPTIONS:\n{}", options(own));
    let inherited = spec.inherited(release);
    if !inherited.is_empty() {
        out += &format!("\nGLOBAL OPTIONS:\n{}", options(inherited));
    }
    out + "\n"
}

/// Returns the commands in a group, with their descriptions.
fn commands(release: &Release, group: &Spec, indent: &str) -> Vec<(String, String)> {
    let inside =
        |spec: &&Spec| group.name.is_empty() || spec.name.starts_with(&format!("{} ", group.name));
    let is_listed = |spec: &&Spec| spec.is_in(release) && spec.children(release).is_empty();
    let named = COMMANDS.iter().filter(inside).filter(is_listed);
    let word = |spec: &Spec| format!("{indent}{}", spec.name[group.name.len()..].trim_start());
    let mut rows: Vec<_> = named.map(|spec| (word(spec), spec.short.to_string())).collect();
    rows.order_by_key(|row| row.clone());
    rows
}

fn options(mut flags: Vec<Flag>) -> String {
    flags.order_by_key(|flag| flag.name);
    let row = |flag: &Flag| (flag_names(flag) + flag.default, flag.usage.to_string());
    columns("", &flags.iter().map(row).collect::<Vec<_>>())
}

/// Returns the short and the long form of a flag, indented.
pub(super) fn flag_names(flag: &Flag) -> String {
    let short = flag.short.map_or("    ".to_string(), |short| format!("-{short}, "));
    format!("  {short}--{}", flag.name)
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
