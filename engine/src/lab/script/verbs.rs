//! The lab's own commands. Each has one row with its help text. If every argument of an action is a single word, the row also
//! names the action and its arguments, and nothing else is needed to parse, print and complete the command. The other
//! commands are parsed in `parse.rs` and printed in `print.rs`.

use super::{
    ParseError,
    complete::Names,
    help::{Entry, Group},
    syntax::{
        parse::Args,
        print::percent,
        scenario,
        value::{
            bounded, client, disk_file, failpoint, is_full, lookup, name_of, number, on_off,
            per_mille, rate, rule,
        },
    },
};
use crate::{
    base::{MachineId, Release, Time},
    etcd::{
        etcdctl::{Wrong, node},
        server::{ReadMode, Rule},
    },
    sim::{Action, Certificate, ClientId, DiskFile, Failpoint, Peer},
};

/// An argument that is a single word.
pub(crate) struct Argument<T> {
    /// Its name in an error.
    pub name: &'static str,
    pub read: fn(&str) -> Result<T, Wrong>,
    write: fn(T) -> String,
    /// Returns the words that completion offers.
    offer: fn(&Names) -> Vec<String>,
}

/// Declares the commands: their topic, their name, the action with its arguments, the usage, the help text and an example.
macro_rules! verbs {
    ($(
        $group:ident $name:literal $(=> $action:ident { $($field:ident: $argument:ident),* })?;
        $usage:literal;
        $text:literal;
        $example:literal;
    )*) => {
        /// The help texts, in the order in which help lists them.
        pub const LAB: &[Entry] = &[ $( Entry {
            name: $name,
            group: Group::$group,
            usage: $usage,
            text: $text,
            example: $example,
        }, )* ];

        /// Parses the arguments of a command. Returns `None` if its row names no action.
        pub(super) fn parse(name: &str, args: &mut Args<'_>) -> Result<Option<Action>, ParseError> {
            Ok(match name {
                $( $( $name => Some(Action::$action { $( $field: args.argument(&$argument)? ),* }), )? )*
                _ => None,
            })
        }

        /// Returns the words of an action that has a row.
        pub(super) fn words(action: &Action) -> Vec<String> {
            match action {
                $( $( Action::$action { $($field),* } => {
                    vec![$name.to_string() $(, ($argument.write)(*$field) )*]
                } )? )*
                _ => Vec::new(),
            }
        }

        /// Returns the words that can be typed as the argument at this place; the first one is at 1.
        pub(super) fn offer(name: &str, place: usize, names: &Names) -> Vec<String> {
            let offers: &[fn(&Names) -> Vec<String>] = match name {
                $( $( $name => &[ $( $argument.offer ),* ], )? )*
                _ => &[],
            };
            offers.get(place - 1).map(|offer| offer(names)).unwrap_or_default()
        }

        /// A pattern for all actions that have a row.
        macro_rules! with_row { () => { $( $( | Action::$action { .. } )? )* }; }
        pub(super) use with_row;
    };
}

const MEMBER: Argument<MachineId> = Argument {
    name: super::syntax::parse::MEMBER,
    read: node,
    write: |member| member.to_string(),
    offer: Names::members,
};
const CLIENT: Argument<ClientId> = Argument {
    name: "CLIENT",
    read: client,
    write: |client| format!("c{client}"),
    offer: Names::clients,
};
const TIME: Argument<Time> =
    Argument { name: "TIME", read: bounded, write: |time| time.to_string(), offer: nothing };
const PACKET: Argument<u64> = Argument { name: "PACKET", ..OFFSET };
const SEED: Argument<u64> = Argument { name: "SEED", ..OFFSET };
const SECTORS: Argument<u64> = Argument { name: "SECTORS", ..OFFSET };
const OFFSET: Argument<u64> =
    Argument { name: "OFFSET", read: number, write: |number| number.to_string(), offer: nothing };
pub(super) const SHARE: Argument<u32> =
    Argument { name: "SHARE", read: per_mille, write: percent, offer: nothing };
const RATE: Argument<u32> = Argument { name: "RATE", read: rate, ..SHARE };
const POINT: Argument<Option<Failpoint>> = Argument {
    name: "NAME",
    read: failpoint,
    write: |at| at.map_or("off", Failpoint::name).to_string(),
    offer: |_| {
        let points = Failpoint::NAMED.iter().map(|(name, _)| *name);
        points.chain(["off"]).map(String::from).collect()
    },
};
const FULL: Argument<bool> = Argument {
    name: "full|free",
    read: is_full,
    write: |full| if full { "full" } else { "free" }.to_string(),
    offer: |_| ["full", "free"].map(String::from).to_vec(),
};
const FILE: Argument<DiskFile> = Argument {
    name: "wal|snap|db",
    read: disk_file,
    write: |file| name_of(&DiskFile::NAMED, &file).to_string(),
    offer: |_| DiskFile::NAMED.map(|(name, _)| name.to_string()).to_vec(),
};
const RULE: Argument<Rule> = Argument {
    name: "RULE",
    read: rule,
    write: |rule| rule.name().to_string(),
    offer: |_| Rule::ALL.map(|rule| rule.name().to_string()).to_vec(),
};
const ON_OFF: Argument<bool> = Argument {
    name: "on|off",
    read: on_off,
    write: |on| if on { "on" } else { "off" }.to_string(),
    offer: |_| ["off", "on"].map(String::from).to_vec(),
};
const MODE: Argument<ReadMode> = Argument {
    name: "MODE",
    read: scenario::read_mode,
    write: |mode| mode.name().to_string(),
    offer: |_| scenario::READS.iter().map(|mode| mode.to_string()).collect(),
};

const PEER: Argument<Peer> = Argument {
    name: "PEER",
    read: super::syntax::value::peer,
    write: |peer| peer.to_string(),
    offer: |names| [names.members(), names.clients()].concat(),
};
const CERTIFICATE: Argument<Certificate> = Argument {
    name: "valid|expired|wrong-name|missing",
    read: |text| {
        let names = Certificate::NAMED.map(|(name, _)| name).join(", ");
        lookup(&Certificate::NAMED, text).ok_or_else(|| {
            (text!("a certificate can't be {}", text), text!("write one of {}", names))
        })
    },
    write: |certificate| Certificate::NAMED[certificate as usize].0.to_string(),
    offer: |_| Certificate::NAMED.map(|(name, _)| name.to_string()).to_vec(),
};

const ETCDCTL: Argument<Option<&Release>> = Argument {
    name: "VERSION",
    read: |text| (text != "auto").then(|| scenario::release(text)).transpose(),
    write: |release| release.map_or("auto".into(), |release| release.version.into()),
    offer: |_| Release::ALL.iter().map(|it| it.short_name()).chain(["auto".into()]).collect(),
};

fn nothing(_: &Names) -> Vec<String> {
    Vec::new()
}

verbs! {
    Faults "cluster";
        "MEMBERS [--version=3.5.16|3.5|3.6|3.7] [--max-learners=N] [--enable-v2] \
         [--seed=N] [--heartbeat-interval=T] [--election-ticks=N] [--latency=T..T] \
         [--client-latency=T..T] \
         [--fsync=T..T] [--command-timeout=T] \
         [--snapshot-count=N] [--snapshot-catchup-entries=N] [--segment-size-bytes=BYTES] [--max-wals=N] \
         [--max-size-per-msg=BYTES] [--max-inflight-msgs=N] [--watch-window-bytes=BYTES] [--watch-buffer-responses=N] \
         [--reads=log|forward|read-index|lease] \
         [--pre-vote=BOOL] [--check-quorum=BOOL] [--vote-lease=BOOL] [--commit-current-term=BOOL] \
         [--persist-before-answer=BOOL] [--read-index=BOOL] [--lease-full-ttl=BOOL] [--watch-catch-up=BOOL] \
         [--lock-fencing=BOOL] \
         [--auto-compaction-mode=periodic|revision] [--auto-compaction-retention=TIME|N] \
         [--experimental-watch-progress-notify-interval=TIME] \
         [--experimental-enable-lease-checkpoint] [--experimental-enable-lease-checkpoint-persist] \
         [--quota-backend-bytes=BYTES] [--experimental-initial-corrupt-check] [--experimental-corrupt-check-time=TIME] \
         [--experimental-compact-hash-check-enabled] [--experimental-compact-hash-check-time=TIME]";
        "start again with a new cluster";
        "cluster 5 --seed=7";
    Faults "etcdctl-version" => Etcdctl { release: ETCDCTL };
        "3.5.16|3.5|3.6|3.7|auto";
        "choose the release of etcdctl and etcdutl; with auto it's the newest one in the cluster";
        "etcdctl-version 3.6.17";
    Faults "crash";
        "MEMBER | leader | all";
        "kill a member: its connections close at once, as with kill -9, and its disk loses what wasn't synced, as in a power cut. Also: kill, stop";
        "crash n1";
    Faults "tear" => Tear { member: MEMBER, sectors: SECTORS };
        "MEMBER SECTORS";
        "kill a member after this many of its unsynced sectors (512 bytes each) have reached the disk";
        "tear n1 2";
    Faults "wipe";
        "MEMBER [--state=new|existing]";
        "give a member that's down an empty disk; after a restart it's the member that the cluster knows at its \
         address, or with --state=new, part of a new cluster";
        "wipe n2";
    Faults "load";
        "RATE put|get|mix [--clients=N] [--keys=N] [--size=BYTES] [--for=TIME]";
        "send requests at a steady rate, then report how long they took; request c2 load … doesn't wait for the result";
        "load 50/s put --for=2s";
    Faults "work";
        "LOCK [KEY VALUE] [--ttl=SECONDS] [--takes=TIME]";
        "take a lock, do some work, count it in the key LOCK-done, and repeat; with KEY and VALUE, write those once instead; \
         several clients take turns";
        "work job --takes=2s";
    Faults "register";
        "SERVICE ADDRESS [--ttl=SECONDS]";
        "register a service, which disappears when its client stops: watch SERVICE/ --prefix";
        "register web 10.0.0.1:80";
    Faults "program";
        "discovery|cache|election|lock|queue|transfer a|b";
        "start a program of the course; one version has a common mistake, and Tools → Programs shows both";
        "program cache a";
    Faults "only-if";
        "mod|create|version|value KEY = VALUE then REQUEST [and REQUEST] [else REQUEST]";
        "send a txn, written on one line";
        "only-if version door = 0 then put door mine else get door";
    Faults "restart";
        "MEMBER [--version=RELEASE] [--ETCD-FLAG=VALUE] [--without=ETCD-FLAG] [--force-new-cluster] [--data-dir=DIR] | all";
        "start a member from its disk; with --version or a flag of etcd, a running one is stopped cleanly first; with \
         --force-new-cluster it runs alone, for when a majority is lost for good";
        "restart n1";
    Faults "shutdown";
        "MEMBER | leader | all";
        "stop a member cleanly (SIGTERM): a leader hands over first, and nothing is lost";
        "shutdown n1";
    Faults "fsync";
        "MEMBER SHORTEST [LONGEST] | MEMBER fails";
        "set how long a member's disk takes to sync, or make the sync fail, which ends the process";
        "fsync n1 5ms 10ms";
    Faults "failpoint" => Failpoint { member: MEMBER, at: POINT };
        "MEMBER NAME | MEMBER off";
        "crash a member the next time it reaches this failpoint; the names are etcd's own";
        "failpoint n1 walBeforeSync";
    Faults "disk" => DiskFull { member: MEMBER, full: FULL };
        "MEMBER full|free";
        "fill a member's disk, so etcd can only use space that it has already allocated; or free it again";
        "disk n1 full";
    Faults "flip" => Flip { member: MEMBER, file: FILE, offset: OFFSET };
        "MEMBER wal|snap|db OFFSET";
        "flip one bit in a file of a member that's down, and see what its next start does about it";
        "flip n1 wal 100";
    Faults "corrupt" => Corrupt { member: MEMBER };
        "MEMBER";
        "change the newest value in the database of a member that's down; only a comparison of hashes notices";
        "corrupt n1";
    Faults "clock" => ClockRate { member: MEMBER, per_mille: RATE };
        "MEMBER RATE";
        "set how fast a member's clock runs, and with it the election timeout and the leases; changing the time of day \
         would do nothing, because etcd only measures how much time has passed";
        "clock n1 90%";
    Faults "campaign";
        "MEMBER";
        "make a member start an election";
        "campaign n2";
    Faults "start";
        "MEMBER";
        "start the machine of a member that you've added: it joins the cluster with an empty log";
        "start n6";
    Faults "propose-conf-change";
        "MEMBER [vN|lN|rN…] [--transition=auto|implicit|explicit]";
        "make a member propose several changes at once: vN adds a voter, lN adds a learner, rN removes a member; \
         without changes, leave the joint configuration. Raft can do this, but etcd's server never does";
        "propose-conf-change n1 v4 r2 --transition=explicit";
    Faults "rule" => Rule { rule: RULE, on: ON_OFF };
        "pre-vote|check-quorum|vote-lease|commit-current-term|persist-before-answer|read-index|lease-full-ttl|\
         watch-catch-up|lock-fencing on|off";
        "turn a safety rule on or off, to see what it's for";
        "rule vote-lease off";
    Faults "reads" => Reads { mode: MODE };
        "log|forward|read-index|lease";
        "choose how linearizable reads are served: through the log (etcd before 3.1), by the leader itself, by asking \
         the leader for its commit index (etcd), or by trusting the leader's lease";
        "reads lease";
    Faults "pause";
        "MEMBER | leader | all | CLIENT | when CLAUSE | when never";
        "pause a process, as SIGSTOP does; its connections and its disk keep working. With when: stop time as soon as \
         something is true";
        "pause n2";
    Faults "resume";
        "MEMBER | leader | all | CLIENT";
        "resume a paused process: it gets everything that arrived in the meantime at once";
        "resume n2";
    Faults "jobs";
        "[CLIENT]";
        "list the commands that are still running, with their output";
        "jobs";
    Faults "type";
        "CLIENT NUMBER LINE";
        "type a line into a running command, such as watch -i; $'\\x04' ends its input";
        "type c1 5 \"watch a\"";
    Faults "cancel";
        "[CLIENT] [NUMBER]";
        "stop waiting for a client's command, as with Ctrl+C: the one with this number, or all of them";
        "cancel c1";
    Faults "request";
        "CLIENT COMMAND";
        "send the request of an etcdctl command from a program that stays connected";
        "request c2 put a 1 --endpoints=n1";
    Faults "grpc";
        "CLIENT MEMBER METHOD [BASE64]";
        "send a protobuf message once, as a real program does in a live cluster";
        "grpc c2 n1 Put CgFhEgEx";
    Network "partition";
        "MEMBER… | MEMBER…";
        "split the network: each member only reaches its own group";
        "partition n1 n2 | n3 n4 n5";
    Network "isolate";
        "MEMBER | CLIENT";
        "cut a member off from the other members, or a client from all of them";
        "isolate n1";
    Network "heal" => Heal {};
        "";
        "repair all links and clocks";
        "heal";
    Network "cut";
        "PEER PEER, or PEER -> PEER for one way";
        "cut the link between two members, or between a client and a member; if you only cut one direction, TCP soon \
         stops both";
        "cut n1 -> n2";
    Network "mend";
        "PEER PEER, or PEER -> PEER";
        "repair a link that you've cut";
        "mend n1 n2";
    Network "hold";
        "PEER PEER, or PEER -> PEER";
        "hold packets back until you release them; if you only hold one direction, TCP soon waits in both";
        "hold n1 -> n2";
    Network "release";
        "PEER PEER, or PEER -> PEER";
        "release the packets that you're holding";
        "release n1 -> n2";
    Network "drop" => Drop { packet: PACKET };
        "PACKET";
        "lose one packet that's in flight";
        "drop 123";
    Network "delay" => Delay { packet: PACKET, by: TIME };
        "PACKET TIME";
        "delay one packet that's in flight";
        "delay 123 20ms";
    Network "loss";
        "[MEMBER MEMBER] SHARE";
        "lose this share of packets between all members, or between two of them; real TCP would send them again, or give up the connection";
        "loss 10%";
    Network "duplicate" => Duplicate { per_mille: SHARE };
        "SHARE";
        "deliver this share of packets between members twice, which TCP never does";
        "duplicate 5%";
    Network "reorder" => Reorder { per_mille: SHARE };
        "SHARE";
        "deliver this share of packets between members out of order, which never happens in a TCP connection";
        "reorder 5%";
    Network "latency";
        "[MEMBER MEMBER | MEMBER… | MEMBER…] SHORTEST [LONGEST]";
        "set how long a packet takes between all members, between two of them, or between zones";
        "latency n1 n2 | n3 40ms 50ms";
    Network "cert" => Certificate { peer: PEER, certificate: CERTIFICATE };
        "PEER valid|expired|wrong-name|missing";
        "give a member or a client a certificate that the others reject, or a valid one again";
        "cert n1 expired";
    Network "slow" => SlowClient { client: CLIENT, by: TIME };
        "CLIENT TIME";
        "slow down every packet between a client and the members by this much; 0s ends it";
        "slow c2 200ms";
    Time "run";
        "TIME, or until leader|idle|commit|DECISION [MEMBER]|CLAUSE [--limit=TIME]; CLAUSE as in expect";
        "let time pass, for a while or until something happens";
        "run until leader";
    Time "step";
        "[MOMENTS]";
        "go forward one moment, or several";
        "step 3";
    Time "seek";
        "MOMENT or TIME";
        "jump to a moment, forward or back";
        "seek 1200ms";
    Time "breakpoint";
        "[CLAUSE | off [NUMBER]]";
        "stop time whenever this becomes true: any clause of expect, such as changed KEY, logged TEXT or happened DECISION; \
         without arguments: list the breakpoints";
        "breakpoint changed color";
    WhatIf "branches";
        "";
        "list the branches; when you act in the past, the old future stays as a branch";
        "branches";
    WhatIf "branch";
        "NUMBER";
        "switch to a branch";
        "branch 1";
    WhatIf "compare";
        "BRANCH | --FLAG=VALUE… | off";
        "run another branch next to this one, or the same actions with other flags of cluster, and find the first difference";
        "compare --pre-vote=false";
    WhatIf "odds";
        "[SEEDS] [--for=TIME] [--do=COMMAND] [until] CLAUSE";
        "continue from here with many seeds, and count the runs that end that way; with until: how long it takes";
        "odds 20 --for=3000ms leader n1";
    WhatIf "decided";
        "[SEEDS] [--from=MOMENT] [--for=TIME] CLAUSE";
        "find the moment at which an outcome was decided, from its odds at earlier moments";
        "decided 10 leader n1";
    WhatIf "reseed" => Reseed { seed: SEED };
        "SEED";
        "let chance decide again from here on: timers, latencies and lost packets";
        "reseed 7";
    WhatIf "soak";
        "[--rule RULE=off] [--runs=N]";
        "search random runs for a broken promise, and shrink one to the fewest members, actions and milliseconds";
        "soak --rule check-quorum=off --runs=20";
    WhatIf "history";
        "[KEY]";
        "check whether the clients' operations are linearizable; with a key: show their order, or the part that has none";
        "history";
    Look "status";
        "";
        "show each member's role, term, indexes and revision";
        "status";
    Look "log";
        "MEMBER";
        "show a member's Raft log";
        "log n1";
    Look "metrics";
        "MEMBER [TEXT]";
        "show a member's /metrics, as Prometheus would read them; add a text to find the lines that contain it";
        "metrics n1 fsync";
    Look "alerts";
        "";
        "show which of etcd's alert rules would have called you, and when";
        "alerts";
    Look "curl";
        "ADDRESS/PATH [-d JSON] [-H HEADER]";
        "ask a member over HTTP: /health, /livez, /readyz, /version, /metrics, or a request in JSON such as /v3/kv/range";
        "curl n1/health";
    Look "export";
        "MEMBER [--for=3.4]";
        "export a member's data directory: the page saves it as an archive, and a real etcd can start from it";
        "export n1";
    Look "wal";
        "MEMBER [--dump]";
        "show the records in a member's write-ahead log, or its entries as etcd-dump-logs prints them";
        "wal n1 --dump";
    Look "journal";
        "[MEMBER] [TEXT] [--level=debug|info|warn|error|panic|fatal] [--json] [--last=N|all]";
        "show what a member would have logged so far; add a text to find the lines that contain it";
        "journal n1 --level=debug";
    Look "expect";
        "CLAUSE";
        "check whether something is true right now: leader n3, commit >= 7 on n1, key a = 1 at n2, role n1 down, \
         answer failed, split, happened conflict-found";
        "expect leader";
    Look "why";
        "[no-leader | MEMBER not-leader | entry INDEX [MEMBER] | read [CLIENT] | txn]";
        "explain why something hasn't happened yet; without arguments: everything that's pending; txn: which branch \
         the last transaction took";
        "why no-leader";
    Look "path";
        "[CLIENT | events | lease | MOMENT]";
        "follow a request through the members, the events for watchers, or a lease that expired, step by step; without \
         arguments: the newest request";
        "path";
    Look "help";
        "[COMMAND]";
        "show this list, or more about one command; help etcdctl … is etcdctl's own";
        "help put";
}
