//! Parses the commands that keep running into a [`Task`]: `watch`, `lock`, `elect`, `lease keep-alive`, and those of
//! the lab. Follows `etcdctl/ctlv3/command/{watch,lock,elect,lease}_command.go`. The code that runs them is in
//! [`crate::etcd::etcdctl::program`].

use super::{
    flags::{ArgError, ErrorStyle, Words},
    go_int::go_int,
    kv::{FROM_KEY, prefix_end, without_key},
};
use crate::{
    base::{Bytes, NOWHERE, Time, quote::lossy},
    etcd::{
        etcdctl::{
            dial::place,
            example::Example,
            exit::{EXIT_BAD_ARGS, EXIT_BAD_FEATURE, EXIT_ERROR},
            program::all_keys,
        },
        lease::LeaseId,
        server::{
            CompactionRequest, LeaseGrantRequest, LeaseKeepAliveRequest, LeaseTimeToLiveRequest,
            Request, WatchCreateRequest, WatchRequest, WatchSay,
        },
    },
};

/// A command that keeps running until it's done or stopped.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Task {
    /// Prints changes, and runs `command` for each event if it isn't empty. With `interactive`, the watches are typed
    /// on standard input.
    Watch { create: WatchCreateRequest, interactive: bool, command: Vec<Vec<u8>> },
    /// Keeps a lease alive.
    KeepAlive { id: LeaseId, once: bool },
    /// Takes a lock and holds it, or holds it only while `command` runs. `lease` is an existing lease (clientv3
    /// `concurrency.WithLease`); with 0 the lock gets a new one, as in etcdctl.
    Lock { name: String, ttl: i64, lease: LeaseId, command: Vec<Vec<u8>> },
    /// Takes part in an election. `lease` works as for a lock.
    Campaign { name: String, proposal: String, lease: LeaseId },
    /// Prints the leader of an election.
    Observe { name: String },
    /// Repeats a piece of work, each time while holding the lock. `takes` is how long one piece takes. With a key and a
    /// value to `put`, that's the only piece. etcdctl has no such command.
    Work { lock: String, ttl: i64, takes: Time, put: Option<(Bytes, Bytes)> },
    /// Registers an address under a service's name for as long as the program lives. etcdctl has no such command
    /// either.
    Register { service: String, address: String, ttl: i64 },
    /// Writes `rate` keys a second from `clients` clients, judges the times, and deletes the keys again.
    CheckPerf { prefix: Bytes, rate: u64, clients: u32, compacts: bool, defragments: bool },
    /// Copies the keys with one prefix to another prefix, and then every change.
    Mirror { from: Bytes, to: Bytes },
    /// Runs a program of the course. `me` is its name for itself.
    Example { example: Example, me: String },
}

impl Task {
    /// Returns the task's first request.
    pub(crate) fn first(&self) -> Request {
        match self {
            Task::CheckPerf { prefix, .. } | Task::Mirror { from: prefix, .. } => {
                Request::Range(all_keys(prefix))
            }
            Task::Example { example, .. } => {
                Request::Range(all_keys(&example.prefix().as_str().into()))
            }
            Task::Watch { create, .. } => {
                let says = vec![WatchSay::Create(create.clone())];
                Request::Watch(WatchRequest { says, require_leader: true })
            }
            Task::KeepAlive { id, .. } => {
                Request::LeaseKeepAlive(LeaseKeepAliveRequest { id: *id, require_leader: false })
            }
            Task::Lock { ttl, .. } | Task::Work { ttl, .. } | Task::Register { ttl, .. } => {
                Request::LeaseGrant(LeaseGrantRequest { ttl: *ttl, id: 0 })
            }
            Task::Campaign { .. } | Task::Observe { .. } => {
                Request::LeaseGrant(LeaseGrantRequest { ttl: SESSION_TTL, id: 0 })
            }
        }
    }
}

pub(crate) fn watch(words: &Words) -> Result<Task, ArgError> {
    let interactive = words.on("interactive");
    let bad = |at: usize, message: &str| Err(ArgError::new(at, EXIT_BAD_ARGS, message));
    // the words after `--` are a command to run; if there are none, the command was forgotten
    let (words_of_it, behind) = words.words.split_at(words.dashes.unwrap_or(words.words.len()));
    if words.dashes.is_some() && behind.is_empty() && !interactive {
        return bad(words.len, "bad number of arguments (found separator --, but no commands)");
    }
    let command = behind.iter().map(|(_, word)| word.clone()).collect();
    let positional: Vec<&[u8]> = words_of_it.iter().map(|(_, word)| word.as_slice()).collect();
    let (prefix, start_revision) = (words.on("prefix"), words.int("rev").unwrap_or(0));
    let (key, range_end) = match positional.as_slice() {
        [] if interactive => (Bytes::new(), Bytes::new()),
        [] => return Err(without_key(words, "bad number of arguments")),
        [_, _] if prefix => {
            return bad(words.words[1].0, "`range_end` and `--prefix` are mutually exclusive");
        }
        [key] if prefix && key.is_empty() => (FROM_KEY.into(), FROM_KEY.into()),
        [key] if prefix => ((*key).into(), prefix_end(key)),
        [key, end] => ((*key).into(), (*end).into()),
        // three words or more aren't a range
        [key, ..] => ((*key).into(), Bytes::new()),
    };
    let create = WatchCreateRequest {
        key,
        range_end,
        start_revision,
        progress_notify: words.on("progress-notify"),
        prev_kv: words.on("prev-kv"),
        ..WatchCreateRequest::default()
    };
    Ok(Task::Watch { create, interactive, command })
}

pub(crate) fn lock(words: &Words) -> Result<Task, ArgError> {
    let Some(((_, name), command)) = words.words.split_first() else {
        let message = "lock takes a lock name argument and an optional command to execute";
        return Err(words.bad_args(message));
    };
    let ttl = match words.int("ttl").unwrap_or(LOCK_TTL) {
        // clientv3 uses its own default then
        ..=0 => SESSION_TTL,
        ttl => ttl,
    };
    let command = command.iter().map(|(_, word)| word.clone()).collect();
    Ok(Task::Lock { name: lossy(name), ttl, lease: 0, command })
}

pub(crate) fn elect(words: &Words) -> Result<Task, ArgError> {
    let listen = words.on("listen");
    let bad = |at: usize, message: &str| Err(ArgError::new(at, EXIT_BAD_ARGS, message));
    match words.words.as_slice() {
        [(_, name)] if listen => Ok(Task::Observe { name: lossy(name) }),
        [_] => bad(words.len, "no proposal argument but -l not set"),
        [_, (at, _)] if listen => bad(*at, "proposal given but -l is set"),
        [(_, name), (_, proposal)] => {
            Ok(Task::Campaign { name: lossy(name), proposal: lossy(proposal), lease: 0 })
        }
        _ => bad(
            words.len,
            "elect takes one election name argument and an optional proposal argument",
        ),
    }
}

pub(crate) fn keep_alive(words: &Words) -> Result<Task, ArgError> {
    let message = "lease keep-alive command needs lease ID as argument";
    Ok(Task::KeepAlive { id: lease(words, message)?, once: words.on("once") })
}

pub(super) fn time_to_live(words: &Words) -> Result<LeaseTimeToLiveRequest, ArgError> {
    let id = lease(words, "lease timetolive command needs lease ID as argument")?;
    Ok(LeaseTimeToLiveRequest { id, keys: words.on("keys") })
}

/// Reads the ID of a lease, in hexadecimal (etcdctl `leaseFromArgs`).
pub(crate) fn lease(words: &Words, missing: &str) -> Result<LeaseId, ArgError> {
    let (id, at) = words.only(missing)?;
    go_int(id, 16).map_err(|why| {
        let message = format!("bad lease ID arg ({why}), expecting ID in Hex");
        ArgError::new(at, EXIT_BAD_ARGS, message).remedy(text!("lease list shows all leases"))
    })
}

pub(crate) fn ttl(words: &Words) -> Result<i64, ArgError> {
    let (ttl, at) = words.only("lease grant command needs TTL argument")?;
    go_int(ttl, 10).map_err(|why| {
        ArgError::new(at, EXIT_BAD_ARGS, format!("bad TTL ({why})"))
            .remedy(text!("write a whole number of seconds"))
    })
}

pub(crate) fn compaction(words: &Words) -> Result<CompactionRequest, ArgError> {
    let (revision, at) = words.only("compaction command needs 1 argument")?;
    let revision = go_int(revision, 10)
        .map_err(|why| ArgError::new(at, EXIT_ERROR, why).remedy(text!("write a revision")))?;
    Ok(CompactionRequest { revision, physical: words.on("physical") })
}

pub(super) fn check_perf(words: &Words) -> Result<Task, ArgError> {
    let (load, at) = words.text("load").unwrap_or(("s".into(), 0));
    let (rate, clients) = match &*load {
        "s" | "small" => (150, 50),
        "m" | "medium" => (1_000, 200),
        "l" | "large" => (8_000, 500),
        "xl" | "xLarge" => (15_000, 1_000),
        _ => {
            return Err(ArgError::new(at, EXIT_BAD_FEATURE, format!("unknown load option {load}")));
        }
    };
    let prefix =
        words.value("prefix").map_or("/etcdctl-check-perf/".into(), |(prefix, _)| prefix.into());
    let (compacts, defragments) = (words.on("auto-compact"), words.on("auto-defrag"));
    Ok(Task::CheckPerf { prefix, rate, clients, compacts, defragments })
}

pub(crate) fn mirror(words: &Words) -> Result<Task, ArgError> {
    let (destination, at) = words.only("make-mirror takes one destination argument")?;
    let value = |name| words.value(name).map(|(value, _)| Bytes::from(value)).unwrap_or_default();
    let (from, to) = match (value("dest-prefix"), words.on("no-dest-prefix")) {
        (to, true) if !to.is_empty() => {
            let message =
                "`--dest-prefix` and `--no-dest-prefix` cannot be set at the same time, choose one";
            return Err(ArgError::new(at, EXIT_BAD_ARGS, message));
        }
        (to, false) if to.is_empty() => (value("prefix"), value("prefix")),
        (to, _) => (value("prefix"), to),
    };
    // a mirror into its own keys would copy them forever
    if to.starts_with(&from) || place(&lossy(destination), false) == NOWHERE {
        let error = ArgError::new(
            at,
            EXIT_ERROR,
            text!("there's only one cluster here, so the mirror needs a prefix of its own"),
        );
        return Err(error
            .remedy(text!("write make-mirror n1 --prefix=a/ --dest-prefix=b/"))
            .styled(ErrorStyle::ByTheLab));
    }
    Ok(Task::Mirror { from, to })
}

/// The default of `lock --ttl`.
pub(crate) const LOCK_TTL: i64 = 10;
/// clientv3 `defaultSessionTTL`.
pub(crate) const SESSION_TTL: i64 = 60;
