//! The commands of all releases with their usage texts and flags, after `etcdctl/ctlv3/ctl.go`, `etcdutl/ctl.go` and the files of
//! their commands. [`super::changes`] says which release has which. Names and arguments are etcd's, and the descriptions are ours.

use super::{
    CommandKind, Spec,
    command_flags::{
        self, COMPACTION, DEFRAG, DEFRAG_FILE, DEL, ELECT, ENDPOINT, GET, GLOBAL, GRANT, HASHKV,
        KEEP_ALIVE, LOCK, MEMBER_ADD, MEMBER_LIST, MEMBER_UPDATE, MIGRATE, MIRROR, PASSWD, PERF,
        PUT, RESTORE, RESTORE_WITH_ETCDUTL, REVOKE, TIME_TO_LIVE, TXN, USER_ADD, USER_GET, WATCH,
    },
};
use crate::etcd::etcdctl::parse::flags::Flag;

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
pub const ETCDCTL: Spec = Spec { arguments: "", ..group("", "Talk to an etcd cluster", GLOBAL) };

/// All other commands in the order in which etcdctl adds them. Each group comes before its commands.
pub const COMMANDS: &[Spec] = &[
    here("get", "[options] <key> [range_end]", "Read one key or several", GET),
    Spec { long: PUT_LONG, ..here("put", "[options] <key> <value>", "Write a key", PUT) },
    here("del", "[options] <key> [range_end]", "Delete one key or several", DEL),
    Spec {
        miscounted: "does not accept argument",
        long: TXN_LONG,
        ..here("txn", "[options]", "Compare, then read or write, all in one step", TXN)
    },
    here("compaction", "[options] <revision>", "Forget the history before a revision", COMPACTION),
    group("alarm", "See and clear alarms", &[]),
    plain("alarm disarm", "", "Clear the alarms", "accepts no arguments"),
    plain("alarm list", "", "Show the alarms", "accepts no arguments"),
    here("defrag", "", "Give a database's free pages back to the disk", DEFRAG),
    group("endpoint", "Ask members about themselves", ENDPOINT),
    here("endpoint health", "", "Test whether each endpoint can serve a read", &[]),
    here(
        "endpoint status",
        "",
        "Show each endpoint's role, term, indexes and size (-w table names the columns)",
        &[],
    ),
    here("endpoint hashkv", "", "Hash each endpoint's keys, to compare them", HASHKV),
    here("move-leader", "<transferee-member-id>", "Make another member the leader", &[]),
    here(
        "watch",
        "[options] [key or prefix] [range_end] [--] [exec-command arg1 arg2 ...]",
        "Print changes as they happen",
        WATCH,
    ),
    here("version", "", "Show this program's release", &[]),
    group("lease", "Let keys expire", &[]),
    here("lease grant", "<ttl>", "Start a lease of <ttl> seconds", &[]),
    here("lease keep-alive", "[options] <leaseID>", "Renew a lease until you stop it", KEEP_ALIVE),
    plain("lease list", "", "Show the leases", ""),
    here("lease revoke", "<leaseID>", "End a lease and delete its keys", &[]),
    here("lease timetolive", "<leaseID> [options]", "Show how long a lease has left", TIME_TO_LIVE),
    group("member", "See and change who is in the cluster", &[]),
    here(
        "member add",
        "<memberName> [options]",
        "Announce a new member, before you start it",
        MEMBER_ADD,
    ),
    here("member remove", "<memberID>", "Take a member out for good", &[]),
    here("member update", "<memberID> [options]", "Change a member's peer URLs", MEMBER_UPDATE),
    here("member list", "", "Show the members (-w table names the columns)", MEMBER_LIST),
    here("member promote", "<memberID>", "Turn a learner into a voter", &[]),
    group("snapshot", "Work with backups", &[]),
    here(
        "snapshot restore",
        "<filename> [options]",
        "Make a data directory from a backup (etcdutl does this now)",
        RESTORE,
    ),
    of_file("snapshot save", "Download one member's database as a backup"),
    of_file("snapshot status", "Show what a backup contains (etcdutl does this now)"),
    here(
        "make-mirror",
        "[options] <destination>",
        "Copy keys elsewhere, and keep the copies up to date",
        MIRROR,
    ),
    here("lock", "<lockname> [exec-command arg1 arg2 ...]", "Wait for a lock and hold it", LOCK),
    here(
        "elect",
        "<election-name> [proposal]",
        "Campaign in an election among clients, or follow it",
        ELECT,
    ),
    Spec {
        arguments: "<enable or disable>",
        ..group("auth", "Decide whether clients must log in", &[])
    },
    plain("auth disable", "", "Let every client do everything", "does not accept any arguments"),
    plain("auth enable", "", "Make clients log in", "does not accept any arguments"),
    plain("auth status", "", "Show whether clients must log in", "does not accept any arguments"),
    group("user", "Manage who can log in", &[]),
    Spec {
        flags: USER_ADD,
        ..plain("user add", "<user name or user:password> [options]", "Create a user", USER_NAME)
    },
    plain("user delete", "<user name>", "Remove a user", USER_NAME),
    Spec {
        flags: USER_GET,
        ..plain("user get", "<user name> [options]", "Show a user's roles", USER_NAME)
    },
    here("user grant-role", "<user name> <role name>", "Give a user a role", &[]),
    plain("user list", "", "Show the users", "requires no arguments"),
    Spec {
        flags: PASSWD,
        ..plain("user passwd", "<user name> [options]", "Set a new password", USER_NAME)
    },
    here("user revoke-role", "<user name> <role name>", "Take a role away", &[]),
    group("role", "Manage what users may do", &[]),
    plain("role add", "<role name>", "Create a role", ROLE_NAME),
    plain("role delete", "<role name>", "Remove a role", ROLE_NAME),
    plain("role get", "<role name>", "Show a role's permissions", ROLE_NAME),
    here(
        "role grant-permission",
        "[options] <role name> <permission type> <key> [endkey]",
        "Let a role read or write keys",
        GRANT,
    ),
    plain("role list", "", "Show the roles", "requires no arguments"),
    here("role revoke-permission", "<role name> <key> [endkey]", "Take a permission away", REVOKE),
    group("check", "Measure the cluster", &[]),
    later("check datascale", "Measure how much memory keys need"),
    here("check perf", "[options]", "Measure how fast the cluster writes", PERF),
    here("help", "[command]", "Explain a command", &[]),
    later("completion", "Teach your shell to complete commands"),
    later("completion bash", "Completion in bash"),
    later("completion fish", "Completion in fish"),
    later("completion powershell", "Completion in PowerShell"),
    later("completion zsh", "Completion in zsh"),
    Spec {
        arguments: "<TARGET_VERSION>",
        ..group("downgrade", "Go back by one minor version", &[])
    },
    here("downgrade validate", "<TARGET_VERSION>", "Test whether the cluster can go back", &[]),
    here(
        "downgrade enable",
        "<TARGET_VERSION>",
        "Lower the cluster version, so that older members can start",
        &[],
    ),
    here("downgrade cancel", "", "Stay at the newer version after all", &[]),
    here("options", "", "List the flags that every command takes", &[]),
];

/// etcdutl itself.
pub const ETCDUTL: Spec = group("etcdutl", "", command_flags::ETCDUTL);

/// The commands of etcdutl.
pub(super) const OF_ETCDUTL: &[Spec] = &[
    later("etcdutl backup", "Copy a stopped member's directory (outdated)"),
    here("etcdutl defrag", "", "Give a database's free pages back to the disk", DEFRAG_FILE),
    group("etcdutl snapshot", "Work with backups", &[]),
    here(
        "etcdutl snapshot restore",
        "<filename> --data-dir {output dir} [options]",
        "Make a data directory from a backup",
        RESTORE_WITH_ETCDUTL,
    ),
    of_file("etcdutl snapshot status", "Show what a backup contains"),
    here("etcdutl hashkv", "<filename>", "Hash the keys in a database file", HASHKV),
    here("etcdutl version", "", "Show this program's release", &[]),
    later("etcdutl completion", "Teach your shell to complete commands"),
    here("etcdutl migrate", "", "Change a data directory's storage version", MIGRATE),
    here("etcdutl help", "[command]", "Explain a command", &[]),
];

const USER_NAME: &str = "requires user name as its argument";
const ROLE_NAME: &str = "requires role name as its argument";
const PUT_LONG: &str = "Without <value>, it reads the value from standard input.\n\
    Write -- before a key or a value that starts with a dash: put -- a -5";
const TXN_LONG: &str = "Standard input has three parts, and an empty line ends each of them:\n\
    comparisons, such as value(\"a\") = \"1\"\n\
    the requests to run if all of them hold\n\
    the requests to run otherwise";
