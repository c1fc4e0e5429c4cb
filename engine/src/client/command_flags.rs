//! The flags of etcdctl's and etcdutl's commands in all releases, as usage shows them. [`super::command_table`] refers to these tables.

use super::flags::{Flag, ORDERS, TARGETS, Takes};

const fn text(name: &'static str, default: &'static str, usage: &'static str) -> Flag {
    Flag { name, short: None, takes: Takes::Text, default, usage }
}

const fn switch(name: &'static str, usage: &'static str) -> Flag {
    Flag { name, short: None, takes: Takes::Bool, default: "[=false]", usage }
}

const fn number(name: &'static str, usage: &'static str) -> Flag {
    Flag { name, short: None, takes: Takes::Number, default: "=0", usage }
}

const fn span(name: &'static str, default: &'static str, usage: &'static str) -> Flag {
    Flag { name, short: None, takes: Takes::Span, default, usage }
}

/// The values of `--write-out`, in the order of [`super::Format`].
pub const FORMATS: &[&str] = &["simple", "json", "fields", "table", "protobuf"];

pub(super) const HELP: Flag = Flag { short: Some('h'), ..switch("help", "") };

const WRITE_OUT: Flag = Flag {
    short: Some('w'),
    takes: Takes::OneOf(FORMATS),
    ..text(
        "write-out",
        "=\"simple\"",
        "set the output format (fields, json, protobuf, simple, table)",
    )
};
const CONSISTENCY: Flag = Flag {
    takes: Takes::OneOf(&["l", "s"]),
    ..text("consistency", "=\"l\"", "Linearizable(l) or Serializable(s)")
};

/// The flags that every command has.
pub const GLOBAL: &[Flag] = &[
    WRITE_OUT,
    switch("hex", "print byte strings as hex encoded strings"),
    text("endpoints", "=[127.0.0.1:2379]", "gRPC endpoints"),
    span("command-timeout", "=5s", "timeout for short running command (excluding dial timeout)"),
    text(
        "cacert",
        "=\"\"",
        "verify certificates of TLS-enabled secure servers using this CA bundle",
    ),
    text("cert", "=\"\"", "identify secure client using this TLS certificate file"),
    text("key", "=\"\"", "identify secure client using this TLS key file"),
    text(
        "user",
        "=\"\"",
        "username[:password] for authentication (prompt if password is not supplied)",
    ),
    text(
        "password",
        "=\"\"",
        "password for authentication (if this option is used, --user option shouldn't include password)",
    ),
    Flag {
        default: "[=true]",
        ..switch("insecure-transport", "disable transport security for client connections")
    },
    switch(
        "insecure-skip-tls-verify",
        "skip server certificate verification (CAUTION: this option should be enabled only for testing \
         purposes)",
    ),
    Flag {
        default: "[=true]",
        ..switch("insecure-discovery", "accept insecure SRV records describing cluster endpoints")
    },
    span("dial-timeout", "=2s", "dial timeout for client connections"),
    span("keepalive-time", "=2s", "keepalive time for client connections"),
    span("keepalive-timeout", "=6s", "keepalive timeout for client connections"),
    switch("debug", "enable client-side debug logging"),
    Flag {
        short: Some('d'),
        ..text(
            "discovery-srv",
            "=\"\"",
            "domain name to query for SRV records describing cluster endpoints",
        )
    },
    text("discovery-srv-name", "=\"\"", "service name to query when using DNS discovery"),
    number(
        "max-request-bytes",
        "client-side request send limit in bytes (if 0, it defaults to 2.0 MiB (2 * 1024 * 1024).)",
    ),
    number(
        "max-recv-bytes",
        "client-side response receive limit in bytes (if 0, it defaults to \"math.MaxInt32\")",
    ),
    text(
        "auth-jwt-token",
        "=\"\"",
        "JWT token used for authentication (if this option is used, --user and --password should not be set)",
    ),
];

/// The flags of [`GLOBAL`] that do something here. The others say how a real client reaches its cluster.
/// They're accepted without effect, so that a line from a runbook can be typed unchanged.
pub const EFFECTIVE: &[&str] = &[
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

pub(super) const PUT: &[Flag] = &[
    text("lease", "=\"0\"", "lease ID (in hexadecimal) to attach to the key"),
    switch("prev-kv", "return the previous key-value pair before modification"),
    switch("ignore-value", "updates the key using its current value"),
    switch("ignore-lease", "updates the key using its current lease"),
];
pub(super) const GET: &[Flag] = &[
    switch("prefix", "Get keys with matching prefix"),
    switch(
        "from-key",
        "Get keys that are greater than or equal to the given key using byte compare",
    ),
    number("rev", "Specify the kv revision"),
    number("limit", "Maximum number of results"),
    Flag {
        takes: Takes::OneOf(TARGETS),
        ..text("sort-by", "=\"\"", "Sort target; CREATE, KEY, MODIFY, VALUE, or VERSION")
    },
    Flag {
        takes: Takes::OneOf(ORDERS),
        ..text("order", "=\"\"", "Order of results; ASCEND or DESCEND (ASCEND by default)")
    },
    switch("keys-only", "Get only the keys"),
    switch("count-only", "Get only the count"),
    switch("print-value-only", "Only write values when using the \"simple\" output format"),
    CONSISTENCY,
    number("min-create-rev", "Minimum create revision"),
    number("max-create-rev", "Maximum create revision"),
    number("min-mod-rev", "Minimum modification revision"),
    number("max-mod-rev", "Maximum modification revision"),
    switch("stream", "Use the RangeStream RPC"),
];
pub(super) const DEL: &[Flag] = &[
    switch("prefix", "delete keys with matching prefix"),
    switch(
        "from-key",
        "delete keys that are greater than or equal to the given key using byte compare",
    ),
    switch("prev-kv", "return deleted key-value pairs"),
    switch("range", "delete range of keys"),
];
pub(super) const MEMBER_ADD: &[Flag] = &[
    text("peer-urls", "=\"\"", "comma separated peer URLs for the new member."),
    switch("learner", "indicates if the new member is raft learner"),
];
pub(super) const MEMBER_LIST: &[Flag] = &[CONSISTENCY];
pub(super) const MEMBER_UPDATE: &[Flag] =
    &[text("peer-urls", "=\"\"", "comma separated peer URLs for the updated member.")];
pub(super) const ENDPOINT: &[Flag] =
    &[switch("cluster", "use all endpoints from the cluster member list")];

pub(super) const HASHKV: &[Flag] =
    &[number("rev", "maximum revision to hash (default: all revisions)")];

pub(super) const DEFRAG: &[Flag] = &[
    switch("cluster", "use all endpoints from the cluster member list"),
    text(
        "data-dir",
        "=\"\"",
        "Optional. If present, defragments a data directory not in use by etcd.",
    ),
];

pub(super) const RESTORE: &[Flag] = &[
    text("data-dir", "=\"\"", "Path to the data directory"),
    text("wal-dir", "=\"\"", "Path to the WAL directory (use --data-dir if none given)"),
    text(
        "initial-cluster",
        "=\"default=http://localhost:2380\"",
        "Initial cluster configuration for restore bootstrap",
    ),
    text(
        "initial-cluster-token",
        "=\"etcd-cluster\"",
        "Initial cluster token for the etcd cluster during restore bootstrap",
    ),
    text(
        "initial-advertise-peer-urls",
        "=\"http://localhost:2380\"",
        "List of this member's peer URLs to advertise to the rest of the cluster",
    ),
    text("name", "=\"default\"", "Human-readable name for this member"),
    switch(
        "skip-hash-check",
        "Ignore snapshot integrity hash value (required if copied from data directory)",
    ),
    Flag {
        takes: Takes::Count,
        ..number(
            "initial-memory-map-size",
            "Initial memory map size of the database in bytes. It uses the default value if not defined or defined to 0",
        )
    },
    switch(
        "mark-compacted",
        "Mark the latest revision after restore as the point of scheduled compaction (required if --bump-revision > \
         0, disallowed otherwise)",
    ),
    Flag {
        takes: Takes::Count,
        ..number("bump-revision", "How much to increase the latest revision after restore")
    },
];

pub(super) const TXN: &[Flag] =
    &[Flag { short: Some('i'), ..switch("interactive", "Input transaction in interactive mode") }];
pub(super) const COMPACTION: &[Flag] =
    &[switch("physical", "'true' to wait for compaction to physically remove all old revisions")];
pub(super) const WATCH: &[Flag] = &[
    Flag { short: Some('i'), ..switch("interactive", "Interactive mode") },
    switch("prefix", "Watch on a prefix if prefix is set"),
    number("rev", "Revision to start watching"),
    switch("prev-kv", "get the previous key-value pair before the event happens"),
    switch("progress-notify", "get periodic watch progress notification from server"),
];
pub(super) const KEEP_ALIVE: &[Flag] = &[switch(
    "once",
    "Resets the keep-alive time to its original value and cobrautl.Exits immediately",
)];
pub(super) const TIME_TO_LIVE: &[Flag] = &[switch("keys", "Get keys attached to this lease")];
pub(super) const LOCK: &[Flag] = &[Flag { default: "=10", ..number("ttl", "timeout for session") }];
pub(super) const ELECT: &[Flag] =
    &[Flag { short: Some('l'), ..switch("listen", "observation mode") }];
pub(super) const USER_ADD: &[Flag] = &[
    Flag {
        default: "[=true]",
        ..switch("interactive", "Read password from stdin instead of interactive terminal")
    },
    text("new-user-password", "=\"\"", "Supply password from the command line flag"),
    switch("no-password", "Create a user without password (CN based auth only)"),
];
pub(super) const USER_GET: &[Flag] =
    &[switch("detail", "Show permissions of roles granted to the user")];
pub(super) const PASSWD: &[Flag] = &[Flag {
    default: "[=true]",
    ..switch("interactive", "If true, read password from stdin instead of interactive terminal")
}];
pub(super) const GRANT: &[Flag] = &[
    switch("prefix", "grant a prefix permission"),
    switch(
        "from-key",
        "grant a permission of keys that are greater than or equal to the given key using byte compare",
    ),
];
pub(super) const REVOKE: &[Flag] = &[
    switch("prefix", "revoke a prefix permission"),
    switch(
        "from-key",
        "revoke a permission of keys that are greater than or equal to the given key using byte compare",
    ),
];
pub(super) const PERF: &[Flag] = &[
    text(
        "load",
        "=\"s\"",
        "The performance check's workload model. Accepted workloads: s(small), m(medium), l(large), xl(xLarge)",
    ),
    text(
        "prefix",
        "=\"/etcdctl-check-perf/\"",
        "The prefix for writing the performance check's keys.",
    ),
    switch("auto-compact", "Compact storage with last revision after test is finished."),
    switch("auto-defrag", "Defragment storage after test is finished."),
];
pub(super) const MIRROR: &[Flag] = &[
    text("prefix", "=\"\"", "Key-value prefix to mirror"),
    number("rev", "Specify the kv revision to start to mirror"),
    Flag {
        takes: Takes::Count,
        default: "=128",
        ..number(
            "max-txn-ops",
            "Maximum number of operations permitted in a transaction during syncing updates.",
        )
    },
    text(
        "dest-prefix",
        "=\"\"",
        "destination prefix to mirror a prefix to a different prefix in the destination cluster",
    ),
    switch("no-dest-prefix", "mirror key-values to the root of the destination cluster"),
    text(
        "dest-cert",
        "=\"\"",
        "Identify secure client using this TLS certificate file for the destination cluster",
    ),
    text("dest-key", "=\"\"", "Identify secure client using this TLS key file"),
    text(
        "dest-cacert",
        "=\"\"",
        "Verify certificates of TLS enabled secure servers using this CA bundle",
    ),
    Flag {
        default: "[=true]",
        ..switch("dest-insecure-transport", "Disable transport security for client connections")
    },
    text(
        "dest-user",
        "=\"\"",
        "Destination username[:password] for authentication (prompt if password is not supplied)",
    ),
    text(
        "dest-password",
        "=\"\"",
        "Destination password for authentication (if this option is used, --user option shouldn't include password)",
    ),
];

/// The flags that every command of etcdutl has.
pub(super) const ETCDUTL: &[Flag] = &[
    WRITE_OUT,
    span(
        "timeout",
        "=10s",
        "time to wait to obtain a file lock on db file, 0 to block indefinitely",
    ),
];
/// etcdutl has other words for one flag of [`RESTORE`], and another default for one.
pub(super) const RESTORE_WITH_ETCDUTL: &[Flag] = &[
    text("data-dir", "=\"\"", "Path to the output data directory"),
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
pub(super) const DEFRAG_FILE: &[Flag] =
    &[text("data-dir", "=\"\"", "Required. Defragments a data directory not in use by etcd.")];
pub(super) const MIGRATE: &[Flag] = &[
    text("data-dir", "=\"\"", "Path to the etcd data dir"),
    text(
        "target-version",
        "=\"\"",
        "Target etcd version to migrate contents of data dir. Minimal value 3.5. Format \"X.Y\" for example 3.6.",
    ),
    switch(
        "force",
        "Ignore migration failure and forcefully override storage version. Not recommended.",
    ),
];
