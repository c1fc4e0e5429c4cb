//! Which commands and flags each release of etcdctl and etcdutl has. The tables in [`crate::etcd::etcdctl::commands`] have those of
//! all releases.

use crate::base::{Release, Text};

/// A difference between releases.
type Difference = fn(&Release) -> bool;

/// Commands that only some releases have. A group stands for its commands too.
const COMMANDS: &[(Difference, &[&str])] = &[
    (
        Release::inherits_completion,
        &["completion bash", "completion fish", "completion powershell", "completion zsh"],
    ),
    (
        |release| release.inherits_completion() || release.has_commands_of_3_6(),
        &["completion", "etcdutl completion"],
    ),
    (Release::etcdctl_reads_files, &["snapshot restore", "snapshot status", "etcdutl backup"]),
    (Release::has_commands_of_3_6, &["downgrade", "etcdutl hashkv", "etcdutl migrate"]),
    (Release::has_commands_of_3_7, &["options"]),
];

/// Flags that only some releases have, with the command that declares them. An empty command is etcdctl itself.
const FLAGS: &[(Difference, &str, &[&str])] = &[
    (Release::etcdctl_reads_files, "defrag", &["data-dir"]),
    (Release::has_commands_of_3_6, "", &["max-recv-bytes", "max-request-bytes"]),
    (
        Release::has_commands_of_3_6,
        "get",
        &["min-create-rev", "max-create-rev", "min-mod-rev", "max-mod-rev"],
    ),
    (Release::has_commands_of_3_6, "member list", &["consistency"]),
    (Release::has_commands_of_3_6, "make-mirror", &["rev", "max-txn-ops"]),
    (Release::has_commands_of_3_7, "", &["auth-jwt-token"]),
    (Release::has_commands_of_3_7, "get", &["stream"]),
    (Release::has_commands_of_3_7, "etcdutl", &["timeout"]),
];

/// Returns true if a release has a command.
pub(super) fn has_command(release: &Release, command: &str) -> bool {
    let covers = |name: &&str| {
        command.strip_prefix(*name).is_some_and(|rest| rest.is_empty() || rest.starts_with(' '))
    };
    COMMANDS.iter().all(|(has, names)| has(release) || !names.iter().any(covers))
}

/// Returns true if a release has a flag that a command declares.
pub(super) fn has_flag(release: &Release, command: &str, flag: &str) -> bool {
    FLAGS.iter().all(|(has, of, names)| has(release) || *of != command || !names.contains(&flag))
}

/// Returns the remedy for a command or a flag that only later releases have; `None` if they don't have it either.
pub(crate) fn only_later(release: &Release, has: impl Fn(&Release) -> bool) -> Option<Text> {
    let since = Release::ALL.iter().copied().find(|later| *later > release && has(later))?;
    let since = since.cluster_version.to_string();
    Some(text!("etcdctl only has it from {} on, and this is {}", since, release.version))
}

/// Returns the note that etcdutl has taken over what this command did with files, if that's so in a release.
pub(crate) fn moved_to_etcdutl(release: &Release, command: &str) -> Option<Text> {
    let moved = match command {
        "snapshot" => "etcdutl snapshot restore, etcdutl snapshot status",
        "defrag" => "etcdutl defrag --data-dir",
        _ => return None,
    };
    (!release.etcdctl_reads_files())
        .then(|| text!("since 3.6, etcdutl works with files: {}", moved))
}
