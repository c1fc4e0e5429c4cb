//! The help texts of etcdctl's commands.

use super::{Entry, Group};

/// The etcdctl commands that you can use here.
pub(crate) const ETCDCTL: &[Entry] = &[
    etcdctl(
        "put",
        "KEY VALUE [--prev-kv] [--lease=HEX] [--ignore-value] [--ignore-lease]",
        "write a key",
        "put a 1",
    ),
    etcdctl(
        "get",
        "KEY [RANGE_END] [--prefix] [--from-key] [--rev=N] [--limit=N] \
         [--sort-by=create|key|modify|value|version] [--order=ascend|descend] [--keys-only] \
         [--count-only] [--print-value-only] [--consistency=l|s]",
        "read keys; -w json shows the revisions",
        "get a --consistency=s -w json",
    ),
    etcdctl(
        "del",
        "KEY [RANGE_END] [--prefix] [--from-key] [--prev-kv] [--range]",
        "delete keys",
        "del a --prefix",
    ),
    etcdctl(
        "txn",
        "<<END",
        "compare values, then run one of two lists of requests, all in one step; type the comparisons, an empty line, \
         the requests if they're all true, an empty line, and the requests if not",
        "txn <<<$'mod(\"a\") = \"2\"\\n\\nput a 2\\n\\nget a\\n'",
    ),
    etcdctl(
        "compaction",
        "REVISION [--physical]",
        "remove what was overwritten or deleted before a revision",
        "compaction 5",
    ),
    etcdctl(
        "watch",
        "[KEY [RANGE_END]] [--prefix] [--rev=N] [--prev-kv] [--progress-notify] [--interactive]",
        "watch keys for changes, from now on or from a revision on; it runs until you stop it",
        "watch a --rev=2",
    ),
    etcdctl(
        "lease grant",
        "TTL",
        "create a lease of this many seconds; keys attached to it are deleted when it expires",
        "lease grant 30",
    ),
    etcdctl(
        "lease keep-alive",
        "[--once] LEASE",
        "keep renewing a lease, so it doesn't expire",
        "lease keep-alive 1234abcd --once",
    ),
    etcdctl(
        "lease timetolive",
        "LEASE [--keys]",
        "show how much time a lease has left",
        "lease timetolive 1234abcd --keys",
    ),
    etcdctl("lease list", "", "list all leases", "lease list"),
    etcdctl(
        "lease revoke",
        "LEASE",
        "end a lease now and delete its keys",
        "lease revoke 1234abcd",
    ),
    etcdctl(
        "lock",
        "NAME [COMMAND] [--ttl=SECONDS]",
        "take a lock and hold it until Ctrl+C, or while a command runs",
        "lock job put a 1",
    ),
    etcdctl(
        "elect",
        "NAME [PROPOSAL] [--listen]",
        "take part in an election between clients, or watch its results",
        "elect boss n1",
    ),
    etcdctl(
        "member list",
        "",
        "list the members, and which of them are learners",
        "member list -w table",
    ),
    etcdctl(
        "member add",
        "NAME --peer-urls=URL [--learner]",
        "add a member, then start its process; n4 listens on http://127.0.0.1:23804",
        "member add n4 --peer-urls=http://127.0.0.1:23804 --learner",
    ),
    etcdctl(
        "member update",
        "ID --peer-urls=URL",
        "change a member's peer URLs; as in etcd 3.5.16, member list then shows a learner as a voter",
        "member update d8c789e0cff9a973 --peer-urls=http://localhost:23804",
    ),
    etcdctl(
        "member promote",
        "ID",
        "turn a learner into a voting member; it must have caught up with the leader",
        "member promote d8c789e0cff9a973",
    ),
    etcdctl(
        "member remove",
        "ID",
        "remove a member for good; its ID is never used again",
        "member remove d8c789e0cff9a973",
    ),
    etcdctl(
        "move-leader",
        "ID",
        "transfer leadership to another member",
        "move-leader 2943212f5e2cf73",
    ),
    etcdctl(
        "endpoint status",
        "[--cluster]",
        "show each endpoint's role, term and index",
        "endpoint status -w table",
    ),
    etcdctl(
        "endpoint health",
        "[--cluster]",
        "check whether each endpoint can serve a linearizable read",
        "endpoint health",
    ),
    etcdctl(
        "endpoint hashkv",
        "[--cluster] [--rev=N]",
        "compute a hash of each endpoint's data: the same keys give the same hash",
        "endpoint hashkv --rev=5",
    ),
    etcdctl(
        "alarm list",
        "",
        "list the alarms: NOSPACE if a database has reached the quota, CORRUPT if members differ",
        "alarm list",
    ),
    etcdctl("alarm disarm", "", "clear all alarms", "alarm disarm"),
    etcdctl(
        "auth enable",
        "",
        "turn authentication on; the user root must exist, and commands then need --user=NAME:PASSWORD",
        "auth enable",
    ),
    etcdctl("auth disable", "", "turn authentication off", "auth disable"),
    etcdctl("auth status", "", "show whether authentication is on", "auth status"),
    etcdctl(
        "user add",
        "NAME[:PASSWORD] | NAME --no-password",
        "add a user",
        "user add root:secret",
    ),
    etcdctl("user delete", "NAME", "delete a user", "user delete ann"),
    etcdctl("user get", "NAME [--detail]", "show a user's roles", "user get ann --detail"),
    etcdctl("user list", "", "list the users", "user list"),
    etcdctl(
        "user passwd",
        "NAME [<<<PASSWORD]",
        "change a user's password",
        "user passwd ann <<<secret",
    ),
    etcdctl("user grant-role", "USER ROLE", "give a user a role", "user grant-role ann app"),
    etcdctl("user revoke-role", "USER ROLE", "take a role from a user", "user revoke-role ann app"),
    etcdctl("role add", "NAME", "add a role", "role add app"),
    etcdctl("role delete", "NAME", "delete a role", "role delete app"),
    etcdctl("role get", "NAME", "show which keys a role may read and write", "role get app"),
    etcdctl("role list", "", "list the roles", "role list"),
    etcdctl(
        "role grant-permission",
        "ROLE read|write|readwrite KEY [RANGE_END] [--prefix] [--from-key]",
        "let a role read or write keys",
        "role grant-permission app readwrite app/ --prefix",
    ),
    etcdctl(
        "role revoke-permission",
        "ROLE KEY [RANGE_END] [--prefix] [--from-key]",
        "take a permission from a role",
        "role revoke-permission app app/ --prefix",
    ),
    etcdctl(
        "check perf",
        "[--load=s|m|l|xl] [--prefix=PREFIX] [--auto-compact] [--auto-defrag]",
        "write for a few seconds, and judge whether the cluster is fast enough",
        "check perf",
    ),
    etcdctl(
        "make-mirror",
        "ENDPOINT --prefix=PREFIX --dest-prefix=PREFIX",
        "copy keys to another prefix, and then every change; it runs until you stop it",
        "make-mirror n1 --prefix=a/ --dest-prefix=b/",
    ),
    etcdctl(
        "downgrade validate",
        "VERSION",
        "check whether the cluster can go back to the version before; since etcdctl 3.6",
        "downgrade validate 3.6",
    ),
    etcdctl(
        "downgrade enable",
        "VERSION",
        "lower the cluster version, so that you can restart each member with the older release",
        "downgrade enable 3.6",
    ),
    etcdctl("downgrade cancel", "", "stop a downgrade", "downgrade cancel"),
    etcdctl(
        "etcdutl",
        "snapshot restore|snapshot status|hashkv|defrag|migrate",
        "work with a saved snapshot or a restored directory, without asking a member",
        "etcdutl snapshot status backup.db",
    ),
    etcdctl("version", "", "show the version of etcdctl", "version"),
];

const fn etcdctl(
    name: &'static str,
    usage: &'static str,
    text: &'static str,
    example: &'static str,
) -> Entry {
    Entry { name, group: Group::Etcdctl, usage, text, example }
}
