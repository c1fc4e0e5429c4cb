//! What a client was told: a response or an error, sorted into its kind.

use crate::survey::last_put;
use engine::{
    base::{Bytes, Index, Name, Term},
    etcd::{
        lease::LeaseId,
        mvcc::{Revision, Store},
        server::{Member, RangeRequest, RangeResponse, Request, Response, RpcError},
    },
    lab::insight::fate::Fate,
    sim::{ClientError, Outcome, World},
};

/// The answer to one request.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Answer {
    Ok(Success),
    /// A transaction's comparison was false, which etcdctl prints as `FAILURE`.
    Failure {
        revision: i64,
    },
    /// What a read has found.
    Found {
        result: ReadResult,
        /// The first key that it has returned, with its value.
        first: Option<(Bytes, Bytes)>,
        /// No majority was asked, and another member knows more.
        is_old: bool,
    },
    Failed {
        error: ClientError,
        /// What has become of a write, which its client can't know.
        fate: Option<Fate>,
    },
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ReadResult {
    Value(Bytes),
    /// The number of keys, if the answer doesn't have exactly one value.
    Keys(u64),
}

/// What a request other than a read has done.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Success {
    Written {
        revision: i64,
    },
    /// The number of keys.
    Deleted(i64),
    /// A transaction's comparison was true.
    Held {
        revision: i64,
    },
    Compacted,
    /// The number of events that a watcher received, and the revision in the header.
    Events {
        events: usize,
        revision: i64,
    },

    /// A lease and its TTL in seconds. That's 0 or less if the lease is gone.
    Lease {
        id: LeaseId,
        ttl: i64,
    },
    /// The number of leases.
    Leases(usize),

    Added(Name),
    /// The members that the cluster has now.
    Members(Vec<Name>),
    /// The leader was moved.
    Moved,

    Defragmented,
    /// The database was saved to a file of this many bytes.
    Saved(usize),
    Status {
        member: Name,
        term: Term,
        index: Index,
    },
    /// The hash over a member's keys.
    Hash(u32),
    /// Any other response, with its [`fields`].
    Other(String),
}

impl Answer {
    /// Returns as much as the client knows. Without the request, a read of an empty value looks like one of keys only.
    pub fn new(world: &World, request: Option<&Request>, outcome: &Outcome) -> Answer {
        match outcome {
            Ok(response) => Answer::of_response(world, request, response),
            Err(error) => Answer::Failed { error: error.clone(), fate: None },
        }
    }

    #[expect(clippy::wildcard_enum_match_arm, reason = "a new response shows its fields")]
    pub fn of_response(world: &World, request: Option<&Request>, response: &Response) -> Answer {
        let names = |members: &[Member]| members.iter().map(|it| world.name(it.id)).collect();
        let revision = response.header().revision;
        Answer::Ok(match response {
            Response::Range(found) => {
                let result = ReadResult::new(request, found);
                let first = found.kvs.first().map(|kv| (kv.key.clone(), kv.value.clone()));
                return Answer::Found { result, first, is_old: false };
            }
            Response::Txn(txn) if !txn.succeeded => return Answer::Failure { revision },
            Response::Txn(_) => Success::Held { revision },
            Response::Put(_) => Success::Written { revision },
            Response::DeleteRange(delete) => Success::Deleted(delete.deleted),
            Response::Compact(_) => Success::Compacted,
            Response::Watch(watch) => Success::Events { events: watch.events.len(), revision },

            Response::LeaseGrant(lease) => Success::Lease { id: lease.id, ttl: lease.ttl },
            Response::LeaseKeepAlive(lease) => Success::Lease { id: lease.id, ttl: lease.ttl },
            Response::LeaseTimeToLive(lease) => Success::Lease { id: lease.id, ttl: lease.ttl },
            Response::LeaseLeases(list) => Success::Leases(list.leases.len()),

            Response::MemberAdd(add) => Success::Added(world.name(add.member.id)),
            Response::MemberRemove(remove) => Success::Members(names(&remove.members)),
            Response::MemberUpdate(update) => Success::Members(names(&update.members)),
            Response::MemberPromote(promote) => Success::Members(names(&promote.members)),
            Response::MemberList(list) => Success::Members(names(&list.members)),
            Response::MoveLeader(_) => Success::Moved,

            Response::Defragment(_) => Success::Defragmented,
            Response::Snapshot(snapshot) => Success::Saved(snapshot.blob.len()),
            Response::Status(status) => Success::Status {
                member: world.name(status.header.member_id),
                term: status.raft_term,
                index: status.raft_index,
            },
            Response::HashKV(hash) => Success::Hash(hash.hash),
            other => Success::Other(fields(other)),
        })
    }

    /// Returns true if a request other than a read has succeeded.
    pub fn is_ok(&self) -> bool {
        matches!(self, Answer::Ok(_))
    }

    /// Returns true if the client or its member has given up waiting.
    pub fn is_timeout(&self) -> bool {
        matches!(self, Answer::Failed { error, .. } if error.is_timeout())
    }

    /// Returns the end of an error's text, without the modules that passed it on. A timeout needs none.
    pub fn reason(&self) -> Option<String> {
        let Answer::Failed { error, .. } = self else { return None };
        (!error.is_timeout()).then(|| error.to_string().rsplit(": ").take(1).collect())
    }
}

impl ReadResult {
    fn new(request: Option<&Request>, found: &RangeResponse) -> ReadResult {
        let (count_only, keys_only) = if let Some(Request::Range(asked)) = request {
            (asked.count_only, asked.keys_only)
        } else {
            (found.kvs.is_empty(), found.kvs.iter().all(|kv| kv.value.is_empty()))
        };
        match &found.kvs[..] {
            _ if count_only => ReadResult::Keys(found.count.unsigned_abs()),
            [only] if !keys_only => ReadResult::Value(only.value.clone()),
            all => ReadResult::Keys(all.len() as u64),
        }
    }
}

/// Returns the fields of a response in protobuf's text format, or `OK` if there's only the header.
pub fn fields(response: &Response) -> String {
    let mut fields = String::new();
    response.message().each_field(&mut |field| {
        if field.name != "header" {
            fields += &field.text();
        }
    });
    if fields.is_empty() { "OK".to_string() } else { fields.trim_end().to_string() }
}

/// Returns true if no member has decided against a request: it timed out, or its connection ended.
pub fn has_no_verdict(error: &ClientError) -> bool {
    error.leaves_open() && *error != ClientError::Rpc(RpcError::NoSpace)
}

/// Returns true if a store has a later change of a key that a read has asked for.
pub fn is_outdated(asked: &RangeRequest, found: &RangeResponse, newest: &Store) -> bool {
    if asked.revision > 0 || found.header.revision >= newest.revision() {
        return false;
    }
    if asked.range_end.is_empty() {
        // a key without a value may have been deleted and compacted since
        let put = last_put(newest, &asked.key);
        return put.map_or(found.count > 0, |put| put.main > found.header.revision);
    }

    let later = (found.header.revision + 1..=newest.revision()).rev().take(SEARCHED);
    let rows =
        later.flat_map(|main| (0..).map_while(move |sub| newest.row(Revision { main, sub })));
    let mut keys = rows.take(SEARCHED).map(|row| row.kv.key);
    keys.any(|key| asked.key <= key && (*asked.range_end == [0] || key < asked.range_end))
}

/// How many of the newest changes are searched for a key of a range.
const SEARCHED: usize = 200;

#[cfg(test)]
mod tests {
    use super::*;
    use engine::{
        lab::script::{TERMINAL, run_line},
        sim::{Scenario, timeline::Timeline},
    };

    /// Returns the answer to the last of these commands, with and without its request.
    fn answers(lines: &str) -> [Answer; 2] {
        let mut timeline = Timeline::new(Scenario::new(3, 7));
        run_line(&mut timeline, "run until leader; run 1s; put a 1; put b ''");
        run_line(&mut timeline, lines);
        let (world, request) = (timeline.world(), timeline.acts().last().unwrap().action.request());
        let (_, outcome) = world.client(TERMINAL).unwrap().last().unwrap();
        [request, None].map(|request| Answer::new(world, request, outcome))
    }

    #[test]
    fn a_read_gives_one_value_or_a_number_of_keys() {
        use ReadResult::{Keys, Value};
        for (line, expected) in [
            ("get a", [Value("1".into()), Value("1".into())]),
            ("get b", [Value("".into()), Keys(1)]),
            ("get c", [Keys(0), Keys(0)]),
            ("get a c", [Keys(2), Keys(2)]),
            ("get a --keys-only", [Keys(1), Keys(1)]),
            ("get a c --count-only -w fields", [Keys(2), Keys(2)]),
        ] {
            let results = answers(line).map(|answer| match answer {
                Answer::Found { result, .. } => result,
                other => panic!("{line}: {other:?}"),
            });
            assert_eq!(results, expected, "{line}");
        }
    }

    #[test]
    fn a_revoked_lease_is_no_list_of_leases() {
        let [answer, _] = answers("lease grant 60; lease list");
        assert_eq!(answer, Answer::Ok(Success::Leases(1)));
        let revoked = Ok(Response::LeaseRevoke(Default::default()));
        let timeline = Timeline::new(Scenario::new(1, 1));
        let answer = Answer::new(timeline.world(), None, &revoked);
        assert_eq!(answer, Answer::Ok(Success::Other("OK".into())));
    }

    #[test]
    fn a_timeout_has_no_reason_and_a_refusal_has_one() {
        let [late, _] = answers("isolate n1; put a 2 --endpoints=n1 --command-timeout=1s");
        assert_eq!((late.is_timeout(), late.reason()), (true, None));
        let [refused, _] = answers("get a --rev=99");
        let reason = Some("required revision is a future revision".into());
        assert_eq!((refused.is_timeout(), refused.reason()), (false, reason));
    }
}
