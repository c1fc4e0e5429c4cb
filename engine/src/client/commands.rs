//! The commands of etcdctl 3.5.16 with their names, usage texts and flags, after `etcdctl/ctlv3/ctl.go` and
//! `etcdctl/ctlv3/command/*_command.go`. Parsing, completion and usage all read these tables and no others. The
//! command in a line is found as in cobra (`spf13/cobra`, `Command.Find`).

use super::command_flags::{
    COMPACTION, DEFRAG, DEL, ELECT, ENDPOINT, GET, GRANT, HASHKV, HELP, KEEP_ALIVE, LOCK,
    MEMBER_ADD, MEMBER_UPDATE, MIRROR, PASSWD, PERF, PUT, RESTORE, REVOKE, TIME_TO_LIVE, TXN,
    USER_ADD, USER_GET, WATCH,
};
pub use super::command_flags::{EFFECTIVE, FORMATS, GLOBAL, NEWER};
use super::flags::{Flag, next_word};
use super::near::distance;
use crate::base::quote::lossy;

/// A command, or a group of commands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Spec {
    /// The words that name the command, such as `member add`; empty for etcdctl itself.
    pub name: &'static str,
    /// The arguments after the name, as usage shows them.
    pub arguments: &'static str,
    /// What the command does, in one line.
    pub short: &'static str,
    /// A longer description; may be empty.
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
    pub fn word(&self) -> &'static str {
        self.name.rsplit(' ').next().unwrap_or_default()
    }

    /// Returns the commands in this group, in the order in which etcdctl adds them.
    pub fn children(&self) -> impl Iterator<Item = &'static Spec> {
        let depth = self.name.split_whitespace().count() + 1;
        let name = self.name;
        COMMANDS.iter().filter(move |spec| {
            let inside = name.is_empty()
                || spec.name.strip_prefix(name).is_some_and(|rest| rest.starts_with(' '));
            inside && spec.name.split_whitespace().count() == depth
        })
    }

    /// Returns the flags that the command inherits from its group and from etcdctl itself.
    pub fn inherited(&self) -> Vec<Flag> {
        match self.name.split_once(' ') {
            _ if self.name.is_empty() => Vec::new(),
            Some(("endpoint", _)) => [ENDPOINT, GLOBAL].concat(),
            _ => GLOBAL.to_vec(),
        }
    }

    /// Returns the command's own flags, including `--help`.
    pub fn own_flags(&self) -> Vec<Flag> {
        [self.flags, &[HELP]].concat()
    }

    /// Returns all flags of the command, its own and the inherited ones.
    pub fn all_flags(&self) -> Vec<Flag> {
        [self.own_flags(), self.inherited()].concat()
    }
}

/// Returns the command with this name.
pub fn spec(name: &str) -> Option<&'static Spec> {
    if name.is_empty() {
        return Some(&ETCDCTL);
    }
    COMMANDS.iter().find(|spec| spec.name == name)
}

/// Returns the command in a group that a word names. A prefix is enough if no other command starts with it.
fn child(group: &Spec, word: &str) -> Option<&'static Spec> {
    let exact = group.children().find(|spec| spec.word() == word);
    exact.or_else(|| {
        let mut begun =
            group.children().filter(|spec| !word.is_empty() && spec.word().starts_with(word));
        begun.next().filter(|_| begun.next().is_none())
    })
}

/// Returns the command at the start of these words, and the indexes of the words that name it. Flags and arguments
/// may follow the command's name, but only flags may come before it.
pub fn find(args: &[Vec<u8>]) -> (&'static Spec, Vec<usize>) {
    let (mut found, mut named): (&'static Spec, Vec<usize>) = (&ETCDCTL, Vec::new());
    loop {
        let from = named.last().map_or(0, |at| at + 1);
        let at = next_word(args, from, &found.all_flags());
        let word = args.get(at).map(|word| lossy(word)).unwrap_or_default();
        let is_behind_dashes = at > from && args.get(at - 1).is_some_and(|word| word == b"--");
        match child(found, &word) {
            Some(spec) if !is_behind_dashes => {
                named.push(at);
                found = spec;
            }
            _ => return (found, named),
        }
    }
}

/// Returns true if a word names an etcdctl command. A prefix is enough if no other command starts with it.
pub fn is_command(word: &str) -> bool {
    child(&ETCDCTL, word).is_some()
}

/// Returns the commands that a mistyped word may stand for, as cobra does (`SuggestionsFor`). They differ from it in
/// at most two letters, or start with it.
pub fn suggestions(word: &str) -> Vec<&'static str> {
    let typed = word.to_ascii_lowercase();
    let names = ETCDCTL.children().map(Spec::word);
    names.filter(|name| distance(&typed, name, false) <= 2 || name.starts_with(&typed)).collect()
}

const fn here(
    name: &'static str,
    arguments: &'static str,
    short: &'static str,
    flags: &'static [Flag],
) -> Spec {
    Spec { name, arguments, short, long: "", flags, kind: CommandKind::Here, miscounted: "" }
}

/// A command whose arguments are texts: the first fields of its request. It needs no parser of its own.
const fn plain(
    name: &'static str,
    arguments: &'static str,
    short: &'static str,
    miscounted: &'static str,
) -> Spec {
    Spec { miscounted, ..here(name, arguments, short, &[]) }
}

const fn group(name: &'static str, short: &'static str, flags: &'static [Flag]) -> Spec {
    Spec { kind: CommandKind::Group, ..here(name, "<subcommand>", short, flags) }
}

const fn of_file(name: &'static str, short: &'static str) -> Spec {
    here(name, "<filename>", short, &[])
}

const fn later(name: &'static str, short: &'static str) -> Spec {
    Spec { kind: CommandKind::Later, ..here(name, "", short, &[]) }
}

/// etcdctl itself.
pub const ETCDCTL: Spec =
    Spec { arguments: "", ..group("", "A simple command line client for etcd3.", GLOBAL) };

/// All other commands in the order in which etcdctl adds them. Each group comes before its commands.
pub const COMMANDS: &[Spec] = &[
    here("get", "[options] <key> [range_end]", "Gets the key or a range of keys", GET),
    Spec {
        long: PUT_LONG,
        ..here(
            "put",
            "[options] <key> <value> (<value> can also be given from stdin)",
            "Puts the given key into the store",
            PUT,
        )
    },
    here(
        "del",
        "[options] <key> [range_end]",
        "Removes the specified key or range of keys [key, range_end)",
        DEL,
    ),
    Spec {
        miscounted: "does not accept argument",
        ..here("txn", "[options]", "Txn processes all the requests in one transaction", TXN)
    },
    here("compaction", "[options] <revision>", "Compacts the event history in etcd", COMPACTION),
    group("alarm", "Alarm related commands", &[]),
    plain("alarm disarm", "", "Disarms all alarms", "accepts no arguments"),
    plain("alarm list", "", "Lists all alarms", "accepts no arguments"),
    here("defrag", "", "Defragments the storage of the etcd members with given endpoints", DEFRAG),
    group("endpoint", "Endpoint related commands", ENDPOINT),
    here(
        "endpoint health",
        "",
        "Checks the healthiness of endpoints specified in `--endpoints` flag",
        &[],
    ),
    Spec {
        long: "When --write-out is set to simple, this command prints out comma-separated status lists for each \
               endpoint.\nThe items in the lists are endpoint, ID, version, db size, is leader, is learner, raft \
               term, raft index, raft applied index, errors.",
        ..here(
            "endpoint status",
            "",
            "Prints out the status of endpoints specified in `--endpoints` flag",
            &[],
        )
    },
    here(
        "endpoint hashkv",
        "",
        "Prints the KV history hash for each endpoint in --endpoints",
        HASHKV,
    ),
    here(
        "move-leader",
        "<transferee-member-id>",
        "Transfers leadership to another etcd cluster member.",
        &[],
    ),
    here(
        "watch",
        "[options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]",
        "Watches events stream on keys or prefixes",
        WATCH,
    ),
    here("version", "", "Prints the version of etcdctl", &[]),
    group("lease", "Lease related commands", &[]),
    here("lease grant", "<ttl>", "Creates leases", &[]),
    here("lease keep-alive", "[options] <leaseID>", "Keeps leases alive (renew)", KEEP_ALIVE),
    plain("lease list", "", "List all active leases", ""),
    here("lease revoke", "<leaseID>", "Revokes leases", &[]),
    here("lease timetolive", "<leaseID> [options]", "Get lease information", TIME_TO_LIVE),
    group("member", "Membership related commands", &[]),
    here("member add", "<memberName> [options]", "Adds a member into the cluster", MEMBER_ADD),
    here("member remove", "<memberID>", "Removes a member from the cluster", &[]),
    here("member update", "<memberID> [options]", "Updates a member in the cluster", MEMBER_UPDATE),
    Spec {
        long: "When --write-out is set to simple, this command prints out comma-separated member lists for each \
               endpoint.\nThe items in the lists are ID, Status, Name, Peer Addrs, Client Addrs, Is Learner.",
        ..here("member list", "", "Lists all members in the cluster", &[])
    },
    Spec {
        long: "Promotes a non-voting learner member to a voting one in the cluster.",
        ..here("member promote", "<memberID>", "Promotes a non-voting member in the cluster", &[])
    },
    group("snapshot", "Manages etcd node snapshots", &[]),
    Spec {
        long: "Moved to `etcdctl snapshot restore ...`\n",
        ..here(
            "snapshot restore",
            "<filename> [options]",
            "Restores an etcd member snapshot to an etcd directory",
            RESTORE,
        )
    },
    of_file("snapshot save", "Stores an etcd node backend snapshot to a given file"),
    Spec {
        long: "When --write-out is set to simple, this command prints out comma-separated status lists for each \
               endpoint.\nThe items in the lists are hash, revision, total keys, total size.\n\nMoved to \
               'etcdctl snapshot status ...'\n",
        ..of_file("snapshot status", "[deprecated] Gets backend snapshot status of a given file")
    },
    here(
        "make-mirror",
        "[options] <destination>",
        "Makes a mirror at the destination etcd cluster",
        MIRROR,
    ),
    here("lock", "<lockname> [exec-command arg1 arg2 ...]", "Acquires a named lock", LOCK),
    here(
        "elect",
        "<election-name> [proposal]",
        "Observes and participates in leader election",
        ELECT,
    ),
    Spec {
        arguments: "<enable or disable>",
        ..group("auth", "Enable or disable authentication", &[])
    },
    plain("auth disable", "", "Disables authentication", "does not accept any arguments"),
    plain("auth enable", "", "Enables authentication", "does not accept any arguments"),
    plain("auth status", "", "Returns authentication status", "does not accept any arguments"),
    group("user", "User related commands", &[]),
    Spec {
        flags: USER_ADD,
        ..plain("user add", "<user name or user:password> [options]", "Adds a new user", USER_NAME)
    },
    plain("user delete", "<user name>", "Deletes a user", USER_NAME),
    Spec {
        flags: USER_GET,
        ..plain(
            "user get",
            "<user name> [options]",
            "Gets detailed information of a user",
            USER_NAME,
        )
    },
    here("user grant-role", "<user name> <role name>", "Grants a role to a user", &[]),
    plain("user list", "", "Lists all users", "requires no arguments"),
    Spec {
        flags: PASSWD,
        ..plain("user passwd", "<user name> [options]", "Changes password of user", USER_NAME)
    },
    here("user revoke-role", "<user name> <role name>", "Revokes a role from a user", &[]),
    group("role", "Role related commands", &[]),
    plain("role add", "<role name>", "Adds a new role", ROLE_NAME),
    plain("role delete", "<role name>", "Deletes a role", ROLE_NAME),
    plain("role get", "<role name>", "Gets detailed information of a role", ROLE_NAME),
    here(
        "role grant-permission",
        "[options] <role name> <permission type> <key> [endkey]",
        "Grants a key to a role",
        GRANT,
    ),
    plain("role list", "", "Lists all roles", "requires no arguments"),
    here(
        "role revoke-permission",
        "<role name> <key> [endkey]",
        "Revokes a key from a role",
        REVOKE,
    ),
    group("check", "commands for checking properties of the etcd cluster", &[]),
    later(
        "check datascale",
        "Check the memory usage of holding data for different workloads on a given server endpoint.",
    ),
    here("check perf", "[options]", "Check the performance of the etcd cluster", PERF),
    Spec {
        long: "Help provides help for any command in the application.\n\
               Simply type etcdctl help [path to command] for full details.",
        ..here("help", "[command]", "Help about any command", &[])
    },
    later("completion", ""),
    later("completion bash", "Generate the autocompletion script for bash"),
    later("completion fish", "Generate the autocompletion script for fish"),
    later("completion powershell", "Generate the autocompletion script for powershell"),
    later("completion zsh", "Generate the autocompletion script for zsh"),
];

const USER_NAME: &str = "requires user name as its argument";
const ROLE_NAME: &str = "requires role name as its argument";
const PUT_LONG: &str = "Puts the given key into the store.\n\
    \n\
    When <value> begins with '-', <value> is interpreted as a flag.\n\
    Insert '--' for workaround:\n\
    \n\
    $ put <key> -- <value>\n\
    $ put -- <key> <value>\n\
    \n\
    If <value> isn't given as a command line argument and '--ignore-value' is not specified,\n\
    this command tries to read the value from standard input.\n\
    \n\
    If <lease> isn't given as a command line argument and '--ignore-lease' is not specified,\n\
    this command tries to read the value from standard input.\n\
    \n\
    For example,\n\
    $ cat file | put <key>\n\
    will store the content of the file to <key>.";

#[cfg(test)]
mod tests {
    use super::*;

    fn found(line: &str) -> (&'static str, Vec<usize>) {
        let args: Vec<Vec<u8>> = line.split(' ').map(Vec::from).collect();
        let (spec, named) = find(&args);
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
    fn who_may_have_been_meant_is_told_in_the_order_of_the_commands() {
        assert_eq!(suggestions("GET"), ["get", "put", "del"]);
        assert_eq!(suggestions("m"), ["move-leader", "member", "make-mirror"]);
        assert_eq!(suggestions("e"), ["get", "del", "endpoint", "elect"]);
        assert_eq!(suggestions("comp"), ["compaction", "completion"]);
        assert_eq!(suggestions("foo"), [""; 0]);
    }
}
