//! Sends the same requests, one after the other, to a real etcd and to a cluster of one of ours.
//!
//! etcd promises no order among keys whose sort values tie. Answers may differ in that, and in nothing else. They're counted.

use super::random;
use crate::interop::{
    etcd::{Etcd, Folder},
    gateway::{self, Answer},
    number,
};
use engine::{
    base::{MachineId, Rng, Time},
    etcd::{
        mvcc::KeyValue,
        server::{PutRequest, RangeRequest, RangeResponse, Request, Response, ResponseHeader},
    },
    sim::{ClientError, ClientId, Outcome, RequestId, Scenario, World},
};
use std::{
    collections::{BTreeMap, BTreeSet},
    fmt::Debug,
};

/// More moments than any wait in these tests takes.
const MOMENTS_MAX: u32 = 100_000;

/// The answers that differ in ties, in the two tests with their default seed, beside etcd 3.4.23.
const TIES_IN_SESSION: u64 = 1;
const TIES_IN_SORTED: u64 = 217;

/// A cluster of one of ours, and its only client.
struct Ours {
    world: World,
    asked: RequestId,
}

impl Ours {
    fn new(seed: u64) -> Ours {
        let (mut world, _) = World::new(&Scenario::new(1, seed), false);
        for _ in 0..MOMENTS_MAX {
            if world.leader().is_some() {
                break;
            }
            world.advance(Time(u64::MAX)).expect("clocks tick");
        }
        assert!(world.leader().is_some(), "nobody leads after {MOMENTS_MAX} moments");
        Ours { world, asked: 0 }
    }

    fn ask(&mut self, request: &Request) -> Answer {
        self.world.submit(CLIENT, request.clone(), vec![MachineId(1)]);
        self.asked += 1;
        for _ in 0..MOMENTS_MAX {
            let client = self.world.client(CLIENT).expect("it has asked something");
            if let Some((id, outcome)) = client.last()
                && *id == self.asked
            {
                return comparable(outcome.clone());
            }
            self.world.advance(Time(u64::MAX)).expect("an answer is on its way");
        }
        panic!("no answer in {MOMENTS_MAX} moments: {request:?}");
    }
}

/// Keeps only the revision of the header, because the rest depends on addresses and on the number of elections.
fn comparable(outcome: Outcome) -> Answer {
    match outcome {
        Ok(mut response) => {
            let header = response.header_mut();
            *header = ResponseHeader { revision: header.revision, ..ResponseHeader::default() };
            Ok(response)
        }
        Err(ClientError::Rpc(error)) => Err((error.code() as i64, error.to_string())),
        Err(other) => panic!("a cluster of one without faults: {other}"),
    }
}

/// A real etcd and ours, with the same content.
struct Session {
    etcd: Etcd,
    ours: Ours,
    seed: u64,
    asked: u64,
    revision: i64,
    /// The number of answers with equal elements in another order.
    shuffled: u64,
    /// How often each error occurred.
    refused: BTreeMap<String, u64>,
}

impl Session {
    fn new(folder: &Folder, seed: u64) -> Session {
        let mut etcd = Etcd::fresh(folder.path());
        etcd.wait_until("first answer", gateway::serves);
        let (ours, refused) = (Ours::new(seed), BTreeMap::new());
        Session { etcd, ours, seed, asked: 0, revision: 1, shuffled: 0, refused }
    }

    /// Sends a request to both, and fails if the answers differ.
    fn ask(&mut self, request: &Request) {
        let (got, want) = (self.ours.ask(request), gateway::ask(self.etcd.port, request));
        let place = format!("seed {}, request {}", self.seed, self.asked);
        let want = want.unwrap_or_else(|e| panic!("{place}: {e}"));
        let shuffled = got != want && self.differs_only_in_ties(request, &got, &want);
        assert!(
            got == want || shuffled,
            "{place}: {}\netcd: {}\nours: {}",
            short(request),
            short(&want),
            short(&got)
        );
        self.asked += 1;
        self.shuffled += u64::from(shuffled);
        match want {
            Ok(response) => self.revision = response.header().revision,
            Err((_, text)) => *self.refused.entry(text).or_default() += 1,
        }
    }

    /// Returns true if etcd's answer has other keys than ours only at places where their sort values tie.
    fn differs_only_in_ties(&mut self, request: &Request, got: &Answer, want: &Answer) -> bool {
        let (Request::Range(asked), Ok(Response::Range(got)), Ok(Response::Range(want))) =
            (request, got, want)
        else {
            return false;
        };
        // a limit may cut through a tie, and `keys_only` hides the values
        let whole = Request::Range(RangeRequest { limit: 0, keys_only: false, ..asked.clone() });
        let Ok(Response::Range(all)) = self.ours.ask(&whole) else { return false };
        let sort_value = |kv: &KeyValue| {
            let stored = all.kvs.iter().find(|stored| stored.key == kv.key)?;
            let value = if asked.keys_only { Default::default() } else { stored.value.clone() };
            (*kv == KeyValue { value, ..stored.clone() }).then(|| match asked.sort_target {
                1 => stored.version.to_be_bytes().to_vec(),
                2 => stored.create_revision.to_be_bytes().to_vec(),
                3 => stored.mod_revision.to_be_bytes().to_vec(),
                4 => stored.value.to_vec(),
                _ => stored.key.to_vec(),
            })
        };
        let facts = |range: &RangeResponse| {
            let values: Option<Vec<_>> = range.kvs.iter().map(sort_value).collect();
            let keys: BTreeSet<_> = range.kvs.iter().map(|kv| &kv.key).collect();
            values.map(|values| (values, keys.len(), range.header.clone(), range.count, range.more))
        };
        facts(got).is_some() && facts(got) == facts(want)
    }
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn random_requests_get_the_same_answers_as_from_a_real_etcd() {
    let (seed, requests) = (number("INTEROP_SEED", 1), number("INTEROP_REQUESTS", 4000));
    let folder = Folder::new("session");
    let mut session = Session::new(&folder, seed);
    session.ask(&put_of(1_500_000));
    session.ask(&put_of(1_600_000));
    let mut rng = Rng::stream(seed, "interop", 0);
    for _ in 0..requests {
        session.ask(&random::request(&mut rng, session.revision));
    }
    let (kinds, refused) = (session.refused.len(), session.refused.values().sum::<u64>());
    println!(
        "interop: {} answers equal (seed {seed}; {} but for the order of equals), {refused} of them \
         refusals of {kinds} kinds; revision {}",
        session.asked, session.shuffled, session.revision
    );
    assert!(session.revision as u64 > requests / 6, "few writes: revision {}", session.revision);
    assert!(kinds >= 6, "the requests must try everything: {:?}", session.refused);
    assert!(
        (seed, requests) != (1, 4000) || session.shuffled <= TIES_IN_SESSION,
        "this count may only fall"
    );
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn sorted_ranges_differ_from_a_real_etcds_only_in_ties() {
    let seed = number("INTEROP_SEED", 1);
    let folder = Folder::new("sorted");
    let mut session = Session::new(&folder, seed);
    let mut rng = Rng::stream(seed, "interop sorted", 0);
    for _ in 0..1200 {
        session.ask(&random::put_of_many(&mut rng));
    }
    for _ in 0..600 {
        session.ask(&random::sorted_range(&mut rng, session.revision));
    }
    let Session { asked, shuffled, .. } = session;
    println!(
        "interop: {asked} answers equal (seed {seed}; {shuffled} but for the order of equals), many \
         of them sorted"
    );
    assert!(seed != 1 || shuffled <= TIES_IN_SORTED, "this count may only fall");
}

/// Returns a put with a value of this size, for requests near `--max-request-bytes`, which is 1.5 MiB.
fn put_of(bytes: usize) -> Request {
    let value = vec![b'v'; bytes].into();
    Request::Put(PutRequest { key: "large".into(), value, ..PutRequest::default() })
}

fn short(value: &impl Debug) -> String {
    format!("{value:?}").chars().take(1500).collect()
}

const CLIENT: ClientId = 1;
