//! Prints a command's usage as etcdctl does (`etcdctl/ctlv3/help.go`). A column is as wide as its longest cell,
//! rounded up to a tab stop.

use super::commands::{COMMANDS, CommandKind, ETCDCTL, Spec, spec};
use super::flags::{Flag, Takes};
use crate::base::Release;
use crate::base::order::sort_by_key;

/// Returns what `version` prints.
pub fn version(release: &Release) -> String {
    format!("etcdctl version: {}\nAPI version: {}\n", release.version, release.cluster_version)
}

/// Returns what `help` prints for an unknown topic: etcdctl's own usage without `--help`, because only a command that
/// is run gets that flag.
pub fn usage_of_nothing(release: &Release) -> String {
    usage_with(release, &ETCDCTL, ETCDCTL.flags.to_vec())
}

/// Returns what `help NAME` prints; the usage of etcdctl itself if the name is unknown.
pub fn usage(release: &Release, name: &str) -> String {
    let spec = spec(name).unwrap_or(&ETCDCTL);
    usage_with(release, spec, spec.own_flags())
}

fn usage_with(release: &Release, spec: &Spec, own: Vec<Flag>) -> String {
    let is_root = spec.name.is_empty();
    let title = if is_root { "etcdctl" } else { spec.name };
    let mut out = format!("NAME:\n\t{title} - {}\n\nUSAGE:\n\tetcdctl", spec.short);
    for part in [spec.name, spec.arguments, "[flags]"] {
        if !part.is_empty() {
            out += &format!(" {part}");
        }
    }
    out += "\n";
    if is_root {
        out += &format!("\nVERSION:\n\t{}\n", release.version);
    }
    if spec.kind == CommandKind::Group {
        let (version, commands) = (release.cluster_version, columns("\t", &commands(spec)));
        out += &format!("\nAPI VERSION:\n\t{version}\n\n\nCOMMANDS:\n{commands}");
    }
    if !spec.long.is_empty() {
        out += "\nDESCRIPTION:\n";
        out.extend(spec.long.lines().map(|line| format!("\t{line}\n")));
    }
    out += &format!("\nOPTIONS:\n{}", options(spec, own));
    let inherited = spec.inherited();
    if !inherited.is_empty() {
        out += &format!("\nGLOBAL OPTIONS:\n{}", options(spec, inherited));
    }
    out + "\n"
}

/// Returns the commands in a group, with their descriptions.
fn commands(group: &Spec) -> Vec<(String, String)> {
    let inside =
        |spec: &&Spec| group.name.is_empty() || spec.name.starts_with(&format!("{} ", group.name));
    let holds_none = |spec: &&Spec| spec.children().next().is_none();
    let named = COMMANDS.iter().filter(inside).filter(holds_none);
    let word = |spec: &Spec| spec.name[group.name.len()..].trim_start().to_string();
    let mut rows: Vec<_> = named.map(|spec| (word(spec), spec.short.to_string())).collect();
    sort_by_key(&mut rows, |row| row.clone());
    rows
}

fn options(spec: &Spec, mut flags: Vec<Flag>) -> String {
    sort_by_key(&mut flags, |flag| flag.name);
    let row = |flag: &Flag| (names(flag) + flag.default, description(spec, flag));
    columns("", &flags.iter().map(row).collect::<Vec<_>>())
}

/// Returns the short and the long form of a flag, indented.
fn names(flag: &Flag) -> String {
    let short = flag.short.map_or("    ".to_string(), |short| format!("-{short}, "));
    format!("  {short}--{}", flag.name)
}

fn description(spec: &Spec, flag: &Flag) -> String {
    let command = if spec.name.is_empty() { "etcdctl" } else { spec.word() };
    if flag.name == "help" { format!("help for {command}") } else { flag.usage.to_string() }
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

/// Returns the usage in cobra's default format. etcdctl prints it for a command in a transaction.
pub(super) fn cobra_usage(spec: &Spec) -> String {
    let mut flags = spec.own_flags();
    sort_by_key(&mut flags, |flag| flag.name);
    let kind = |flag: &Flag| match flag.takes {
        Takes::Bool => "",
        Takes::Number => " int",
        Takes::Count => " uint",
        Takes::Span => " duration",
        Takes::Text | Takes::OneOf(_) => " string",
    };
    let cell = |flag: &Flag| names(flag) + kind(flag);
    let width = flags.iter().map(|flag| cell(flag).len()).max().unwrap_or(0) + 3;
    let row = |flag: &Flag| {
        // cobra leaves out defaults that are zero or empty
        let default = match flag.default.trim_start_matches('=') {
            "" | "\"\"" | "0" | "[=false]" => String::new(),
            default => format!(" (default {default})"),
        };
        format!("{:width$}{}{default}\n", cell(flag), description(spec, flag))
    };
    let rows: String = flags.iter().map(row).collect();
    format!("Usage:\n   {} {} [flags]\n\nFlags:\n{rows}\n", spec.word(), spec.arguments)
}

const TAB: usize = 8;
