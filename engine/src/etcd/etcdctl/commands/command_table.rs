//! The commands of all releases with their usage texts and flags, after `etcdctl/ctlv3/ctl.go`, `etcdutl/ctl.go` and the files of
//! their commands. [`super::changes`] says which release has which. Names and arguments are etcd's, and the descriptions are ours.

use super::{CommandKind, Spec};
use crate::etcd::etcdctl::{
    Flag, Takes,
    parse::flags::{ORDERS, TARGETS},
};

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
pub(crate) const ETCDCTL: Spec =
    Spec { arguments: "", ..group("", "Talk to an etcd cluster", GLOBAL) };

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
        PERMISSION,
    ),
    plain("role list", "", "Show the roles", "requires no arguments"),
    here(
        "role revoke-permission",
        "<role name> <key> [endkey]",
        "Take a permission away",
        PERMISSION,
    ),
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
pub(crate) const ETCDUTL: Spec = group("etcdutl", "", ETCDUTL_FLAGS);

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

const fn text(name: &'static str, default: &'static str, usage: &'static str) -> Flag {
    Flag { name, short: None, takes: Takes::Text, default, usage }
}

const fn switch(name: &'static str, usage: &'static str) -> Flag {
    Flag { name, short: None, takes: Takes::Bool, default: "[=false]", usage }
}

const fn switch_on(name: &'static str, usage: &'static str) -> Flag {
    Flag { default: "[=true]", ..switch(name, usage) }
}

const fn number(name: &'static str, usage: &'static str) -> Flag {
    Flag { name, short: None, takes: Takes::Number, default: "=0", usage }
}

const fn span(name: &'static str, default: &'static str, usage: &'static str) -> Flag {
    Flag { name, short: None, takes: Takes::Span, default, usage }
}

/// The values of `--write-out`, in the order of [`crate::etcd::etcdctl::Format`].
pub(crate) const FORMATS: &[&str] = &["simple", "json", "fields", "table", "protobuf"];

pub(super) const HELP: Flag = Flag { short: Some('h'), ..switch("help", "show this text") };

const WRITE_OUT: Flag = Flag {
    short: Some('w'),
    takes: Takes::OneOf(FORMATS),
    ..text("write-out", "=\"simple\"", "how to print: simple, json, fields, table or protobuf")
};
const CONSISTENCY: Flag = Flag {
    takes: Takes::OneOf(&["l", "s"]),
    ..text("consistency", "=\"l\"", "l asks a majority first; s reads only this member")
};

const PREFIX: Flag = switch("prefix", "every key that starts with <key>");
const FROM_KEY: Flag = switch("from-key", "every key from <key> on");

/// The flags that every command has.
pub(crate) const GLOBAL: &[Flag] = &[
    WRITE_OUT,
    switch("hex", "show keys and values in hexadecimal"),
    text("endpoints", "=[127.0.0.1:2379]", "the members to ask, with commas between them"),
    span("command-timeout", "=5s", "how long to wait for an answer"),
    text("cacert", "=\"\"", "file of the CA that you trust"),
    text("cert", "=\"\"", "file of your certificate"),
    text("key", "=\"\"", "file of your private key"),
    text("user", "=\"\"", "log in as name or name:password"),
    text("password", "=\"\"", "the password, if --user has none"),
    switch_on("insecure-transport", "connect without TLS"),
    switch("insecure-skip-tls-verify", "trust any server"),
    switch_on("insecure-discovery", "use members without TLS that DNS names"),
    span("dial-timeout", "=2s", "how long to wait for a connection"),
    span("keepalive-time", "=2s", "ping a silent connection after this time"),
    span("keepalive-timeout", "=6s", "how long to wait for the answer to a ping"),
    switch("debug", "log what the client does"),
    Flag {
        short: Some('d'),
        ..text("discovery-srv", "=\"\"", "find the members in this domain's SRV records")
    },
    text("discovery-srv-name", "=\"\"", "the suffix of those records"),
    number("max-request-bytes", "the largest request to send; 0 means 2 MiB"),
    number("max-recv-bytes", "the largest answer to accept; 0 means 2 GiB"),
    text("auth-jwt-token", "=\"\"", "log in with this token instead of --user"),
];

/// The flags of [`GLOBAL`] that do something here. The others say how a real client reaches its cluster.
/// They're accepted without effect, so that a line from a runbook can be typed unchanged.
pub(crate) const EFFECTIVE: &[&str] = &[
    "write-out",
    "hex",
    "endpoints",
    "command-timeout",
    "user",
    "password",
    "max-request-bytes",
    "max-recv-bytes",
    "auth-jwt-token",
];

const PUT: &[Flag] = &[
    text("lease", "=\"0\"", "delete the key when this lease ends (hexadecimal ID)"),
    switch("prev-kv", "also print the old value"),
    switch("ignore-value", "keep the key's value"),
    switch("ignore-lease", "keep the key's lease"),
];
const GET: &[Flag] = &[
    PREFIX,
    FROM_KEY,
    number("rev", "read the past, at this revision"),
    number("limit", "at most this many keys"),
    Flag {
        takes: Takes::OneOf(TARGETS),
        ..text("sort-by", "=\"\"", "key, version, create, modify or value")
    },
    Flag { takes: Takes::OneOf(ORDERS), ..text("order", "=\"\"", "ascend or descend") },
    switch("keys-only", "leave out the values"),
    switch("count-only", "count the keys (needs -w fields)"),
    switch("print-value-only", "leave out the keys"),
    CONSISTENCY,
    number("min-create-rev", "only keys created at this revision or later"),
    number("max-create-rev", "only keys created at this revision or earlier"),
    number("min-mod-rev", "only keys last changed at this revision or later"),
    number("max-mod-rev", "only keys last changed at this revision or earlier"),
    switch("stream", "receive the keys in chunks"),
];
const DEL: &[Flag] = &[
    PREFIX,
    FROM_KEY,
    switch("prev-kv", "also print what was deleted"),
    switch("range", "confirm that you mean a range"),
];
const MEMBER_ADD: &[Flag] = &[
    text("peer-urls", "=\"\"", "where the other members reach it"),
    switch("learner", "it gets the log, but doesn't vote yet"),
];
const MEMBER_LIST: &[Flag] = &[CONSISTENCY];
const MEMBER_UPDATE: &[Flag] = &[text("peer-urls", "=\"\"", "where the other members reach it")];
const ENDPOINT: &[Flag] = &[switch("cluster", "ask every member, not only --endpoints")];

const HASHKV: &[Flag] = &[number("rev", "hash up to this revision; 0 means the newest")];

const DEFRAG: &[Flag] = &[
    switch("cluster", "ask every member, not only --endpoints"),
    text("data-dir", "=\"\"", "work on a stopped member's directory instead"),
];

const RESTORE: &[Flag] = &[
    text("data-dir", "=\"\"", "the directory to create"),
    text("wal-dir", "=\"\"", "a separate directory for the log"),
    text(
        "initial-cluster",
        "=\"default=http://localhost:2380\"",
        "all members of the new cluster, as name=URL",
    ),
    text(
        "initial-cluster-token",
        "=\"etcd-cluster\"",
        "a word that makes the new cluster's IDs unique",
    ),
    text(
        "initial-advertise-peer-urls",
        "=\"http://localhost:2380\"",
        "where the other members reach this one",
    ),
    text("name", "=\"default\"", "this member's name in --initial-cluster"),
    switch("skip-hash-check", "accept a file without a checksum, such as a copied db"),
    Flag {
        takes: Takes::Count,
        ..number("initial-memory-map-size", "how many bytes of the database to map at first")
    },
    switch("mark-compacted", "compact at the new revision; goes with --bump-revision"),
    Flag { takes: Takes::Count, ..number("bump-revision", "add this number to the revision") },
];

const TXN: &[Flag] =
    &[Flag { short: Some('i'), ..switch("interactive", "ask for each of the three parts") }];
const COMPACTION: &[Flag] = &[switch("physical", "answer only when the old revisions are deleted")];
const WATCH: &[Flag] = &[
    Flag {
        short: Some('i'),
        ..switch("interactive", "read watch and progress commands from standard input")
    },
    PREFIX,
    number("rev", "begin in the past, at this revision"),
    switch("prev-kv", "also print the old value"),
    switch("progress-notify", "report the revision now and then, even without events"),
];
const KEEP_ALIVE: &[Flag] = &[switch("once", "renew one time, then exit")];
const TIME_TO_LIVE: &[Flag] = &[switch("keys", "also list its keys")];
const LOCK: &[Flag] =
    &[Flag { default: "=10", ..number("ttl", "seconds that the lock outlives a dead client") }];
const ELECT: &[Flag] =
    &[Flag { short: Some('l'), ..switch("listen", "print the leaders, but don't campaign") }];
const USER_ADD: &[Flag] = &[
    switch_on("interactive", "false takes the password from standard input"),
    text("new-user-password", "=\"\"", "the user's password"),
    switch("no-password", "the user only logs in with a certificate"),
];
const USER_GET: &[Flag] = &[switch("detail", "also list what each role permits")];
const PASSWD: &[Flag] = &[switch_on("interactive", "false takes the password from standard input")];
const PERMISSION: &[Flag] = &[PREFIX, FROM_KEY];

const PERF: &[Flag] = &[
    text("load", "=\"s\"", "how hard to write: s, m, l or xl"),
    text("prefix", "=\"/etcdctl-check-perf/\"", "where the test keys go"),
    switch("auto-compact", "compact afterwards"),
    switch("auto-defrag", "defragment afterwards"),
];
const MIRROR: &[Flag] = &[
    text("prefix", "=\"\"", "copy only keys that start with this"),
    number("rev", "copy the changes from this revision on"),
    Flag {
        takes: Takes::Count,
        default: "=128",
        ..number("max-txn-ops", "at most this many changes in one transaction")
    },
    text("dest-prefix", "=\"\"", "the copies start with this instead of --prefix"),
    switch("no-dest-prefix", "the copies lose their prefix"),
    text("dest-cert", "=\"\"", "--cert for the destination"),
    text("dest-key", "=\"\"", "--key for the destination"),
    text("dest-cacert", "=\"\"", "--cacert for the destination"),
    switch_on("dest-insecure-transport", "--insecure-transport for the destination"),
    text("dest-user", "=\"\"", "--user for the destination"),
    text("dest-password", "=\"\"", "--password for the destination"),
];

/// The flags that every command of etcdutl has.
const ETCDUTL_FLAGS: &[Flag] = &[
    WRITE_OUT,
    span("timeout", "=10s", "how long to wait for a locked database; 0 means forever"),
];
/// etcdutl has another default for one flag of [`RESTORE`].
const RESTORE_WITH_ETCDUTL: &[Flag] = &[
    RESTORE[0],
    RESTORE[1],
    RESTORE[2],
    RESTORE[3],
    RESTORE[4],
    RESTORE[5],
    RESTORE[6],
    Flag { default: "=10737418240", ..RESTORE[7] },
    RESTORE[8],
    RESTORE[9],
];
const DEFRAG_FILE: &[Flag] =
    &[text("data-dir", "=\"\"", "a stopped member's directory (required)")];
const MIGRATE: &[Flag] = &[
    text("data-dir", "=\"\"", "a stopped member's directory (required)"),
    text("target-version", "=\"\"", "the storage version to write, such as 3.6 (required)"),
    switch("force", "write that version even if the data doesn't fit it"),
];
