//! The commands of all releases with their usage texts and flags, after `etcdctl/ctlv3/ctl.go`, `etcdutl/ctl.go` and the files of
//! their commands. [`super::changes`] says which release has which.

use super::command_flags::{
    self, COMPACTION, DEFRAG, DEFRAG_FILE, DEL, ELECT, ENDPOINT, GET, GLOBAL, GRANT, HASHKV,
    KEEP_ALIVE, LOCK, MEMBER_ADD, MEMBER_LIST, MEMBER_UPDATE, MIGRATE, MIRROR, PASSWD, PERF, PUT,
    RESTORE, RESTORE_WITH_ETCDUTL, REVOKE, TIME_TO_LIVE, TXN, USER_ADD, USER_GET, WATCH,
};
use super::commands::{CommandKind, Spec};
use super::flags::Flag;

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
        long: TXN_LONG,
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
        ..here("member list", "", "Lists all members in the cluster", MEMBER_LIST)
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
    later("completion", "Generate completion script"),
    later("completion bash", "Generate the autocompletion script for bash"),
    later("completion fish", "Generate the autocompletion script for fish"),
    later("completion powershell", "Generate the autocompletion script for powershell"),
    later("completion zsh", "Generate the autocompletion script for zsh"),
    Spec { arguments: "<TARGET_VERSION>", ..group("downgrade", "Downgrade related commands", &[]) },
    here(
        "downgrade validate",
        "<TARGET_VERSION>",
        "Validate downgrade capability before starting downgrade",
        &[],
    ),
    here("downgrade enable", "<TARGET_VERSION>", "Start a downgrade action to cluster", &[]),
    here("downgrade cancel", "", "Cancel the ongoing downgrade action to cluster", &[]),
    here("options", "", "Show the global command-line flags", &[]),
];

/// etcdutl itself.
pub const ETCDUTL: Spec = group("etcdutl", "", command_flags::ETCDUTL);

/// The commands of etcdutl.
pub(super) const OF_ETCDUTL: &[Spec] = &[
    later("etcdutl backup", "[legacy] offline backup of etcd directory"),
    here("etcdutl defrag", "", "Defragments the storage of the etcd", DEFRAG_FILE),
    group("etcdutl snapshot", "Manages etcd node snapshots", &[]),
    here(
        "etcdutl snapshot restore",
        "<filename> --data-dir {output dir} [options]",
        "Restores an etcd member snapshot to an etcd directory",
        RESTORE_WITH_ETCDUTL,
    ),
    of_file("etcdutl snapshot status", "Gets backend snapshot status of a given file"),
    here("etcdutl hashkv", "<filename>", "Prints the KV history hash of a given file", HASHKV),
    here("etcdutl version", "", "Prints the version of etcdutl", &[]),
    later("etcdutl completion", "Generate completion script"),
    here(
        "etcdutl migrate",
        "",
        "Migrates schema of etcd data dir files to make them compatible with different etcd version",
        MIGRATE,
    ),
    here("etcdutl help", "[command]", "Help about any command", &[]),
];

const USER_NAME: &str = "requires user name as its argument";
const ROLE_NAME: &str = "requires role name as its argument";
const PUT_LONG: &str = "\nPuts the given key into the store.\n\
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
const TXN_LONG: &str = "Txn reads multiple etcd requests from standard input and applies them as a single atomic transaction.\n\
    \n\
    A transaction consists of three components:\n\
    1) a list of conditions,\n\
    2) a list of requests to apply if all the conditions are true,\n\
    3) a list of requests to apply if any condition is false.\n\
    \n\
    Example interactive stdin usage:\n\
    \n\
    ---\n\
    etcdctl txn -i\n\
    # compares:\n\
    mod(\"key1\") > \"0\"\n\
    \n\
    # success requests (get, put, delete):\n\
    put key1 \"overwrote-key1\"\n\
    \n\
    # failure requests (get, put, delete):\n\
    put key1 \"created-key1\"\n\
    put key2 \"some extra key\"\n\
    ---\n\
    \n\
    Refer to https://github.com/etcd-io/etcd/blob/main/etcdctl/README.md#txn-options.";
