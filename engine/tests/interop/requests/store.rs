//! Random sessions with every operation of a store, on a real etcd 3.5.16 and on ours. Every answer, every event of a watch from
//! the past and every hash must be the same, apart from keys that tie in a sorted range. Each session continues from the one before it and ends with a compaction. One in ten
//! begins with a restart of both.

use super::{shrink::shrunk, store_random, ties::differ_only_in_ties};
use crate::interop::{
    etcd::{Etcd, Folder},
    gateway::{self, Answer},
    number,
};
use engine::{
    base::{MachineId, Rng, Time},
    etcd::{
        etcdctl::curl::{self, Curl},
        mvcc::Event,
        server::{
            HashKVRequest, PutRequest, Request, Response, ResponseHeader, WatchRequest, WatchSay,
        },
    },
    lab::script::Command,
    sim::{Action, ClientError, ClientId, Event as Happened, PacketKind, Peer, Scenario, World},
};
use std::{thread, time::Duration};

pub struct Ours {
    world: World,
    clients: ClientId,
}

impl Ours {
    pub fn new(scenario: &Scenario) -> Ours {
        let (world, _) = World::new(scenario, false);
        let mut ours = Ours { world, clients: 0 };
        ours.pass(5_000, |_| {});
        ours
    }

    pub fn pass(&mut self, ms: u64, mut see: impl FnMut(&World)) {
        let until = self.world.now() + Time::from_ms(ms);
        while let Some(moment) = self.world.advance(until) {
            if matches!(
                moment.event,
                Happened::Deliver { to: Peer::Client(_), kind: PacketKind::Push, .. }
            ) {
                see(&self.world);
            }
        }
    }

    fn submit(&mut self, request: Request) -> ClientId {
        self.clients += 1;
        let (client, endpoints) = (self.clients, vec![MachineId(1)]);
        self.act(Action::Request { client, request, endpoints, timeout: None });
        client
    }

    fn act(&mut self, action: Action) {
        let now = self.world.now();
        self.world.act(now, action).expect("it makes sense");
    }

    fn ask(&mut self, request: &Request) -> Answer {
        let client = self.submit(request.clone());
        for _ in 0..1_000_000 {
            if let Some((_, outcome)) = self.world.client(client).and_then(|c| c.last()) {
                return match outcome.clone() {
                    Ok(response) => Ok(comparable(response)),
                    Err(ClientError::Rpc(error)) => Err((error.code() as i64, error.to_string())),
                    Err(other) => panic!("{request:?}: {other}"),
                };
            }
            self.world.advance(Time(u64::MAX)).expect("an answer is on its way");
        }
        panic!("no answer: {request:?}");
    }

    /// Returns the events of a watch from the past, and the revision with which it was cancelled as compacted.
    fn watch(&mut self, create: &engine::etcd::server::WatchCreateRequest) -> (Vec<Event>, i64) {
        let says = vec![WatchSay::Create(create.clone())];
        let watch = WatchRequest { says, require_leader: false };
        let client = self.submit(Request::Watch(watch));
        let (mut events, mut compacted) = (Vec::new(), 0);
        self.pass(400, |world| {
            let requests = world.client(client).into_iter().flat_map(|c| c.requests.values());
            for response in requests.flat_map(|waiting| waiting.stream.arrived()) {
                if let Response::Watch(watch) = response {
                    events.extend(watch.events.iter().cloned());
                    compacted = watch.compact_revision.max(compacted);
                }
            }
        });
        self.act(Action::Cancel { client, command: None });
        (events, compacted)
    }

    /// Runs `curl` with these words, and returns its output.
    pub fn curl(&mut self, words: &[&str]) -> String {
        let words: Vec<Vec<u8>> = words.iter().map(|word| (*word).into()).collect();
        let Ok(Curl::Call(call)) = curl::parse(&words, None) else { panic!("curl makes no call") };
        self.clients += 1;
        self.act(Action::Call { client: self.clients, call });
        loop {
            if let Some(printed) =
                self.world.client(self.clients).and_then(|client| client.printed(1))
            {
                return printed.stdout();
            }
            self.world.advance(Time(u64::MAX)).expect("an answer is on its way");
        }
    }

    pub fn restart(&mut self) {
        let member = MachineId(1);
        self.act(Action::Crash { member });
        self.act(Action::restart(member));
        self.pass(5_000, |_| {});
    }
}

/// Keeps only the revision of the header. Removes the remaining time of leases and the order of lists.
fn comparable(mut response: Response) -> Response {
    let header = response.header_mut();
    *header = ResponseHeader { revision: header.revision, ..ResponseHeader::default() };
    match &mut response {
        Response::LeaseTimeToLive(lease) => {
            // Go's maps have no order
            lease.keys.sort_unstable();
            lease.ttl = lease.ttl.signum();
        }
        Response::LeaseLeases(list) => list.leases.sort_unstable_by_key(|lease| lease.id),
        _ => {}
    }
    response
}

fn short(value: &impl std::fmt::Debug) -> String {
    format!("{value:?}").chars().take(2500).collect()
}

#[test]
#[ignore = "needs a real etcd 3.5: `cargo xtask test` fetches one"]
fn random_store_operations_get_the_same_answers_as_from_a_real_etcd() {
    let (first, sessions) = (number("INTEROP_SEED", 1), number("INTEROP_SESSIONS", 40));
    let folder = Folder::new("store");
    let (mut etcd, mut ours) = (Etcd::fresh_3_5(folder.path()), Ours::new(&Scenario::new(1, 1)));
    etcd.wait_until("first answer", gateway::serves);
    let (mut revision, mut asked, mut refused, mut heard) = (1, 0, 0, 0);
    let mut tied = 0;
    // the requests since both last started from scratch
    let mut requests: Vec<Request> = Vec::new();
    for seed in first..first + sessions {
        let mut rng = Rng::stream(seed, "interop store", 0);
        if seed % 10 == 0 {
            // etcd commits its backend every 100 ms, but only after a write. It applies later entries again after a restart, and
            // a refused transaction may then succeed (issue 18667).
            let write = Request::Put(PutRequest { key: "last".into(), ..PutRequest::default() });
            let (want, got) = (gateway::ask(etcd.port, &write), ours.ask(&write));
            assert_eq!(want.expect("it answers").map(comparable), got, "before seed {seed}");
            thread::sleep(Duration::from_millis(250));
            ours.pass(250, |_| {});
            drop(etcd);
            etcd = Etcd::fresh_3_5(folder.path());
            etcd.wait_until("first answer", gateway::serves);
            ours.restart();
        }
        requests.drain(..requests.len().saturating_sub(REMEMBERED));
        for step in 0..REQUESTS {
            let request = match step {
                REQUESTS_BEFORE_THE_END.. => store_random::compaction(&mut rng, revision),
                _ => store_random::request(&mut rng, revision),
            };
            let want = gateway::ask(etcd.port, &request).expect("it answers").map(comparable);
            let got = ours.ask(&request);
            let is_tied = is_tied(&request, &got, &want);
            tied += u64::from(is_tied);
            requests.push(request);
            assert!(
                got == want || is_tied,
                "seed {seed}, request {step}\netcd: {}\nours: {}\n{}",
                short(&want),
                short(&got),
                script(&requests)
            );
            asked += 1;
            match want {
                Ok(response) => revision = response.header().revision.max(revision),
                Err(_) => refused += 1,
            }
        }
        let create = store_random::watch(&mut rng, revision);
        let got = ours.watch(&create);
        let want = gateway::watch(etcd.port, &create, got.0.len());
        assert_eq!(got, want, "seed {seed}: {create:?}");
        heard += got.0.len();
        let got = match ours.ask(&Request::HashKV(HashKVRequest { revision: 0 })) {
            Ok(Response::HashKV(hash)) => (hash.hash, hash.compact_revision),
            other => panic!("{other:?}"),
        };
        assert_eq!(got, gateway::hash(etcd.port), "seed {seed}: the hash of all keys");
    }
    println!(
        "interop: {sessions} sessions equal (seeds {first} to {}), {asked} answers, {refused} of them \
         refusals, {tied} with ties in another order, {heard} events of watches; revision {revision}",
        first + sessions - 1
    );
    assert!(refused > 0 && heard > 0, "a session tries everything");
    assert!((first, sessions) != (1, 40) || tied <= TIED, "this count may only fall");
}

fn is_tied(request: &Request, got: &Answer, want: &Answer) -> bool {
    matches!((got, want), (Ok(got), Ok(want)) if differ_only_in_ties(request, got, want))
}

/// Returns the shortest session that still ends in a different answer, as commands for the lab. Both sides start empty.
fn script(requests: &[Request]) -> String {
    let differs = |requests: &[Request]| {
        let folder = Folder::new("shrink");
        let (mut etcd, mut ours) =
            (Etcd::fresh_3_5(folder.path()), Ours::new(&Scenario::new(1, 1)));
        etcd.wait_until("first answer", gateway::serves);
        requests.iter().any(|request| {
            let want = gateway::ask(etcd.port, request).expect("it answers").map(comparable);
            let got = ours.ask(request);
            got != want && !is_tied(request, &got, &want)
        })
    };
    if !differs(requests) {
        return "not with these requests alone: it needs what was before them".into();
    }
    let left = shrunk(requests, TRIES, differs);
    let lines = left.iter().map(|request| Command::send(request.clone()).to_string());
    lines.collect::<Vec<_>>().join("\n")
}

/// The number of recent requests in which to look for the cause of a difference.
const REMEMBERED: usize = 600;
/// The answers that differ in ties, with the default seeds.
const TIED: u64 = 3;
const TRIES: usize = 60;
const REQUESTS: u64 = 60;
const REQUESTS_BEFORE_THE_END: u64 = REQUESTS - 1;
