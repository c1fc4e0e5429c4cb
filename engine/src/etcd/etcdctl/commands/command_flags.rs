//! The flags of etcdctl's and etcdutl's commands in all releases, as usage shows them. [`super::command_table`] refers to these tables.
//! Names and defaults are etcd's, and the descriptions are ours.

use crate::etcd::etcdctl::parse::flags::{Flag, ORDERS, TARGETS, Takes};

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

/// The values of `--write-out`, in the order of [`crate::etcd::etcdctl::Format`].
pub const FORMATS: &[&str] = &["simple", "json", "fields", "table", "protobuf"];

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

/// The flags that every command has.
pub const GLOBAL: &[Flag] = &[
    WRITE_OUT,
    switch("hex", "show keys and values in hexadecimal"),
    text("endpoints", "=[127.0.0.1:2379]", "the members to ask, with commas between them"),
    span("command-timeout", "=5s", "how long to wait for an answer"),
    text("cacert", "=\"\"", "file of the CA that you trust"),
    text("cert", "=\"\"", "file of your certificate"),
    text("key", "=\"\"", "file of your private key"),
    text("user", "=\"\"", "log in as name or name:password"),
    text("password", "=\"\"", "the password, if --user has none"),
    Flag { default: "[=true]", ..switch("insecure-transport", "connect without TLS") },
    switch("insecure-skip-tls-verify", "trust any server"),
    Flag {
        default: "[=true]",
        ..switch("insecure-discovery", "use members without TLS that DNS names")
    },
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
    text("lease", "=\"0\"", "delete the key when this lease ends (hexadecimal ID)"),
    switch("prev-kv", "also print the old value"),
    switch("ignore-value", "keep the key's value"),
    switch("ignore-lease", "keep the key's lease"),
];
pub(crate) const GET: &[Flag] = &[
    switch("prefix", "every key that starts with <key>"),
    switch("from-key", "every key from <key> on"),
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
pub(super) const DEL: &[Flag] = &[
    switch("prefix", "every key that starts with <key>"),
    switch("from-key", "every key from <key> on"),
    switch("prev-kv", "also print what was deleted"),
    switch("range", "confirm that you mean a range"),
];
pub(super) const MEMBER_ADD: &[Flag] = &[
    text("peer-urls", "=\"\"", "where the other members reach it"),
    switch("learner", "it gets the log, but doesn't vote yet"),
];
pub(super) const MEMBER_LIST: &[Flag] = &[CONSISTENCY];
pub(super) const MEMBER_UPDATE: &[Flag] =
    &[text("peer-urls", "=\"\"", "where the other members reach it")];
pub(crate) const ENDPOINT: &[Flag] = &[switch("cluster", "ask every member, not only --endpoints")];

pub(super) const HASHKV: &[Flag] = &[number("rev", "hash up to this revision; 0 means the newest")];

pub(super) const DEFRAG: &[Flag] = &[
    switch("cluster", "ask every member, not only --endpoints"),
    text("data-dir", "=\"\"", "work on a stopped member's directory instead"),
];

pub(super) const RESTORE: &[Flag] = &[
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

pub(super) const TXN: &[Flag] =
    &[Flag { short: Some('i'), ..switch("interactive", "ask for each of the three parts") }];
pub(super) const COMPACTION: &[Flag] =
    &[switch("physical", "answer only when the old revisions are deleted")];
pub(super) const WATCH: &[Flag] = &[
    Flag {
        short: Some('i'),
        ..switch("interactive", "read watch and progress commands from standard input")
    },
    switch("prefix", "every key that starts with <key>"),
    number("rev", "begin in the past, at this revision"),
    switch("prev-kv", "also print the old value"),
    switch("progress-notify", "report the revision now and then, even without events"),
];
pub(super) const KEEP_ALIVE: &[Flag] = &[switch("once", "renew one time, then exit")];
pub(super) const TIME_TO_LIVE: &[Flag] = &[switch("keys", "also list its keys")];
pub(super) const LOCK: &[Flag] =
    &[Flag { default: "=10", ..number("ttl", "seconds that the lock outlives a dead client") }];
pub(super) const ELECT: &[Flag] =
    &[Flag { short: Some('l'), ..switch("listen", "print the leaders, but don't campaign") }];
pub(super) const USER_ADD: &[Flag] = &[
    Flag {
        default: "[=true]",
        ..switch("interactive", "false takes the password from standard input")
    },
    text("new-user-password", "=\"\"", "the user's password"),
    switch("no-password", "the user only logs in with a certificate"),
];
pub(super) const USER_GET: &[Flag] = &[switch("detail", "also list what each role permits")];
pub(super) const PASSWD: &[Flag] = &[Flag {
    default: "[=true]",
    ..switch("interactive", "false takes the password from standard input")
}];
pub(super) const GRANT: &[Flag] = &[
    switch("prefix", "every key that starts with <key>"),
    switch("from-key", "every key from <key> on"),
];
pub(super) const REVOKE: &[Flag] = &[
    switch("prefix", "every key that starts with <key>"),
    switch("from-key", "every key from <key> on"),
];
pub(super) const PERF: &[Flag] = &[
    text("load", "=\"s\"", "how hard to write: s, m, l or xl"),
    text("prefix", "=\"/etcdctl-check-perf/\"", "where the test keys go"),
    switch("auto-compact", "compact afterwards"),
    switch("auto-defrag", "defragment afterwards"),
];
pub(super) const MIRROR: &[Flag] = &[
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
    Flag {
        default: "[=true]",
        ..switch("dest-insecure-transport", "--insecure-transport for the destination")
    },
    text("dest-user", "=\"\"", "--user for the destination"),
    text("dest-password", "=\"\"", "--password for the destination"),
];

/// The flags that every command of etcdutl has.
pub(crate) const ETCDUTL: &[Flag] = &[
    WRITE_OUT,
    span("timeout", "=10s", "how long to wait for a locked database; 0 means forever"),
];
/// etcdutl has another default for one flag of [`RESTORE`].
pub(super) const RESTORE_WITH_ETCDUTL: &[Flag] = &[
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
pub(super) const DEFRAG_FILE: &[Flag] =
    &[text("data-dir", "=\"\"", "a stopped member's directory (required)")];
pub(crate) const MIGRATE: &[Flag] = &[
    text("data-dir", "=\"\"", "a stopped member's directory (required)"),
    text("target-version", "=\"\"", "the storage version to write, such as 3.6 (required)"),
    switch("force", "write that version even if the data doesn't fit it"),
];
