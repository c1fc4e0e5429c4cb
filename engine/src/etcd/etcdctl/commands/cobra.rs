//! Prints usage in the default format of `spf13/cobra`, as etcdutl and etcdctl 3.7 do. etcdctl hides its global flags, and puts
//! its commands into groups (`etcdctl/ctlv3/ctl.go`, `command/groups.go`).

use super::{CommandKind, Spec, usage::flag_names};
use crate::{
    base::{Release, stable_sort::Order},
    etcd::etcdctl::{Flag, Takes},
};

/// The groups of etcdctl's commands.
const GROUPS: [(&str, &str); 5] = [
    ("Key-value", "compaction del get lease put txn watch"),
    ("Cluster maintenance", "alarm defrag downgrade endpoint member move-leader snapshot"),
    ("Concurrency", "elect lock"),
    ("Authentication", "auth role user"),
    ("Utility", "check completion help make-mirror options version"),
];

/// Returns what `--help` prints.
pub(crate) fn help(release: &Release, spec: &Spec) -> String {
    if spec.is_etcdutl() {
        return usage(release, spec);
    }
    let about = [spec.short, spec.long].join("\n");
    format!(
        "{}\n\n{}\nType \"etcdctl options\" to see the flags that every command takes.\n",
        about.trim_end(),
        usage(release, spec)
    )
}

/// Returns the usage that follows an error.
pub(crate) fn usage(release: &Release, spec: &Spec) -> String {
    let is_group = spec.kind == CommandKind::Group;
    let line = if is_group { format!("{} [command]", spec.path()) } else { spec.use_line() };
    let mut out = format!("Usage:\n  {line}\n");
    if spec.name.is_empty() {
        for (title, words) in GROUPS {
            let is_inside = |word: &str| words.split(' ').any(|known| known == word);
            out += &format!("\n{title} commands\n{}", commands(release, spec, &is_inside));
        }
    } else {
        if is_group {
            out += &format!("\nAvailable Commands:\n{}", commands(release, spec, &|_| true));
        }
        out += &format!("\nFlags:\n{}", flags(spec.own_flags(release)));
    }
    let mut inherited = spec.inherited(release);
    inherited.retain(|flag| spec.is_etcdutl() || !super::GLOBAL.contains(flag));
    if !inherited.is_empty() {
        out += &format!("\nGlobal Flags:\n{}", flags(inherited));
    }
    out
}

/// Returns the usage of a command in a transaction, which belongs to no program.
pub(crate) fn usage_in_txn(release: &Release, spec: &Spec) -> String {
    let flags = flags(spec.own_flags(release));
    format!("Usage:\n   {} {} [flags]\n\nFlags:\n{flags}\n", spec.word(), spec.arguments)
}

fn commands(release: &Release, group: &Spec, is_listed: &dyn Fn(&str) -> bool) -> String {
    let mut commands = group.children(release);
    commands.order_by_key(|spec| spec.word());
    let width = commands.iter().map(|spec| spec.word().len()).fold(NAME_WIDTH, usize::max);
    let row = |spec: &&Spec| format!("  {:width$} {}\n", spec.word(), spec.short);
    commands.iter().filter(|spec| is_listed(spec.word())).map(row).collect()
}

/// Returns a line for each flag, with its type and its default.
pub(crate) fn flags(mut flags: Vec<Flag>) -> String {
    flags.order_by_key(|flag| flag.name);
    let kind = |flag: &Flag| match flag.takes {
        Takes::Bool => "",
        Takes::Number => " int",
        Takes::Count => " uint",
        Takes::Span => " duration",
        Takes::Text if flag.name == "endpoints" => " strings",
        Takes::Text | Takes::OneOf(_) => " string",
    };
    let cell = |flag: &Flag| flag_names(flag) + kind(flag);
    let width = flags.iter().map(|flag| cell(flag).len()).max().unwrap_or(0) + 3;
    let row = |flag: &Flag| {
        // cobra leaves out defaults that are zero or empty
        let default = match flag.default.trim_start_matches('=') {
            "" | "\"\"" | "0" | "[=false]" => String::new(),
            "[=true]" => " (default true)".into(),
            default => format!(" (default {default})"),
        };
        format!("{:width$}{}{default}\n", cell(flag), flag.usage)
    };
    flags.iter().map(row).collect()
}

/// The least width of the column with the commands' names.
const NAME_WIDTH: usize = 11;
