//! Replays sessions recorded from a real etcd 3.5.16 with one member. A member of ours gets the same requests in the same order,
//! through its network, log and disk. It must return the same answers and errors, and send the same messages on each watch stream
//! until the stream is quiet.
//!
//! Only the order within a watcher is specified, so the messages of a stream are sorted by watcher, as in the recording.

use crate::{
    Outcome,
    election::{Candidate, waits_to_be_elected},
    http,
    transcript::{empty_request, plain, response_json, say},
};
use engine::{
    base::{MachineId, Time},
    client::{Call, Credentials, Format, Show, Task},
    server::{DeleteRangeRequest, Quota, Request, Response, Token, WatchRequest},
    sim::{Action, ClientError, ClientId, Event, PacketKind, Peer, Scenario, World},
};
use serde_json::{Value, json};
use std::collections::BTreeMap;

/// Runs one file on a new member.
pub fn run(text: &str) -> Outcome {
    let lines: Result<Vec<Value>, _> = text.lines().map(serde_json::from_str).collect();
    let lines = match lines {
        Ok(lines) => lines,
        Err(error) => return failure(format!("  not JSON: {error}")),
    };
    let known = |line: &Value| match line["api"].as_str() {
        Some(api) => {
            let is_listed = APIS.contains(&api) || NEWER.contains(&api);
            is_listed || api.starts_with(ELECTION) || empty_request(api).is_some()
        }
        None => line.get("path").is_some(),
    };
    if !lines.iter().all(known) {
        return Outcome::NotYet;
    }
    let quota =
        lines.iter().find_map(|line| crate::calls::number_after(line, "quota-backend-bytes "));
    let mut session = Session::with_quota(Quota(quota.unwrap_or(0)));
    let (mut equal, mut compared, mut left_out, mut differences) = (0, 0, 0, Vec::new());
    for line in &lines {
        if NEWER.iter().any(|api| line["api"] == *api) || !http::is_for_clients(line) {
            left_out += 1;
            continue;
        }
        compared += 1;
        match session.step(line) {
            Ok(()) => equal += 1,
            Err(text) => differences.push(format!("  seq {}: {text}", line["seq"])),
        }
    }
    Outcome::Compared { equal, compared, left_out, differences }
}

/// A member of ours and its clients.
pub struct Session {
    pub world: World,
    now: Time,
    /// The number of clients so far. Each call and each stream has its own.
    pub clients: ClientId,
    /// The token that calls carry.
    pub token: Option<Token>,
    streams: BTreeMap<String, ClientId>,
    /// Clients that hold a lock or wait for it, by the lock's name and the lease.
    locks: BTreeMap<(String, i64), ClientId>,
    /// Candidates of an election whose result hasn't been read yet, by the election's name, the lease and the proposal.
    pub candidates: BTreeMap<(String, i64, String), Candidate>,
    /// Observers of an election, with the number of lines that each has printed.
    pub observers: BTreeMap<String, (ClientId, usize)>,
    /// Messages on the streams that haven't been compared yet.
    heard: BTreeMap<ClientId, Vec<Value>>,
}

impl Session {
    pub fn begin() -> Session {
        Session::with_quota(Quota::default())
    }

    fn with_quota(quota: Quota) -> Session {
        let mut scenario = Scenario::new(1, 1);
        scenario.upkeep.quota = quota;
        scenario.upkeep.progress_interval = Time::from_ms(1_000); // as the recorder had it
        let (world, _) = World::new(&scenario, false);
        let (streams, locks, heard) = Default::default();
        let (candidates, observers) = Default::default();
        let (now, clients) = (Time(0), 0);
        let mut session = Session {
            world,
            now,
            clients,
            streams,
            locks,
            candidates,
            observers,
            heard,
            token: None,
        };
        session.pass(SETTLE);
        session
    }

    /// Runs one line of a recording and compares the result.
    pub fn step(&mut self, line: &Value) -> Result<(), String> {
        let api = line["api"].as_str().unwrap_or_default();
        match api {
            "(wait)" => {
                if let Some((name, lease)) = line["note"].as_str().and_then(waits_for_lock) {
                    self.lock(name, lease)?;
                }
                if let Some((name, lease, value)) =
                    line["note"].as_str().and_then(waits_to_be_elected)
                {
                    let candidate = self.stand(name, lease, value)?;
                    self.candidates.insert((name.into(), lease, value.into()), candidate);
                }
                let seconds = line["seconds"].as_f64().unwrap_or_default();
                self.pass(Time::from_ms((seconds * 1000.0) as u64));
            }
            "(restart)" => {
                let member = MachineId(1);
                self.act(Action::Crash { member })?;
                self.act(Action::Restart { member })?;
                self.pass(SETTLE);
            }
            "" => http::compare(self, line)?,
            "(loop)" => self.repeat(line)?,
            "Watch.Watch" => self.say(line)?,
            "Lock.Lock" => self.compare_lock(line)?,
            _ if api.starts_with(ELECTION) => self.election(&api[ELECTION.len()..], line)?,
            "Lock.Unlock" => {
                // the service deletes the key
                let key = line["req"]["key"].as_str().unwrap_or_default();
                let delete = DeleteRangeRequest { key: key.into(), ..Default::default() };
                let answer = self.ask(Request::DeleteRange(delete))?;
                let got = answer.map_or(0, |response| response.header().revision);
                if line["resp"]["header"]["revision"] != got {
                    return Err(format!("expected {}, got revision {got}", line["resp"]));
                }
            }
            _ => self.call(api, line)?,
        }
        if !self.streams.is_empty() {
            self.pass(QUIET);
        }
        self.compare_streams(&line["watch_recv"])
    }

    /// Takes a lock with a lease. Two calls with the same lock and lease are one client.
    fn lock(&mut self, name: &str, lease: i64) -> Result<ClientId, String> {
        let known = self.locks.get(&(name.to_string(), lease)).copied();
        let runs = |id: &ClientId| self.world.client(*id).is_some_and(|c| c.is_running(1));
        if let Some(client) = known.filter(runs) {
            return Ok(client);
        }
        self.clients += 1;
        let client = self.clients;
        let (name, command) = (name.to_string(), Vec::new());
        self.locks.insert((name.clone(), lease), client);
        let task = Some(Task::Lock { name, ttl: 60, lease, command });
        let show = Show { format: Format::Json, ..Show::default() };
        let credentials = self.token.map(Credentials::Token);
        let call =
            Call { task, show, credentials, ..Call::new(Request::LeaseLeases(Default::default())) };
        self.act(Action::Call { client, call: Box::new(call) })?;
        Ok(client)
    }

    fn compare_lock(&mut self, line: &Value) -> Result<(), String> {
        let name = line["req"]["name"].as_str().unwrap_or_default();
        let client = self.lock(name, line["req"]["lease"].as_i64().unwrap_or_default())?;
        self.pass(Time::from_ms(500));
        let state = self.world.client(client).ok_or("a client that is gone")?;
        let running = state.commands().find_map(|(_, running)| running.printed());
        let printed = running.or(state.printed(1)).cloned().unwrap_or_default();
        if let Some(error) = line.get("error") {
            let wanted = format!("Error: {}", error["msg"].as_str().unwrap_or_default());
            let has = printed.stderr().contains(&wanted);
            return if has { Ok(()) } else { Err(format!("expected {error}, got {printed:?}")) };
        }
        let out: Value = serde_json::from_str(&printed.stdout()).unwrap_or_default();
        let key = base64(out["kvs"][0]["key"].as_str().unwrap_or_default());
        let got = json!({ "header": { "revision": out["header"]["revision"] }, "key": key });
        let want = &line["resp"];
        // if the server made the lease, its ID is unknown
        let is_masked = want["key"].as_str().is_some_and(|key| key.contains("(generated"));
        let is_same = got["header"] == want["header"] && (is_masked || got["key"] == want["key"]);
        if is_same { Ok(()) } else { Err(format!("expected {want}, got {got}")) }
    }

    fn compare_streams(&mut self, recorded: &Value) -> Result<(), String> {
        let mut heard = std::mem::take(&mut self.heard);
        for (name, client) in &self.streams {
            let mut got = heard.remove(client).unwrap_or_default();
            got.sort_by_key(|message| message["watch_id"].as_i64().unwrap_or_default());
            let want = recorded.get(name).map_or(json!([]), plain);
            let got = Value::Array(got);
            if !alike(&want, &got) {
                return Err(format!("on stream {name} expected {want}, got {got}"));
            }
        }
        Ok(())
    }

    /// Sends a request on a stream, and opens the stream first if necessary.
    fn say(&mut self, line: &Value) -> Result<(), String> {
        let name = line["stream"].as_str().unwrap_or_default().to_string();
        let client = match self.streams.get(&name) {
            Some(client) => *client,
            None => {
                self.clients += 1;
                self.streams.insert(name, self.clients);
                self.clients
            }
        };
        let watch = WatchRequest { says: vec![say(&line["send"])?], require_leader: false };
        self.submit(client, Request::Watch(watch))
    }

    /// Sends one request and returns its result.
    pub fn ask(&mut self, request: Request) -> Result<Result<Response, ClientError>, String> {
        self.clients += 1;
        let client = self.clients;
        self.submit(client, request)?;
        for _ in 0..PATIENCE_MS {
            self.pass(Time::from_ms(1));
            // for a single call, the first message of a stream is the answer
            let said = self.heard.remove(&client).and_then(|said| said.into_iter().next());
            if let Some((_, outcome)) = self.world.client(client).and_then(|client| client.last()) {
                return Ok(outcome.clone());
            }
            if said.is_some() {
                let response = self.last_said(client).ok_or("a message that is gone")?;
                self.act(Action::Cancel { client, command: None })?;
                return Ok(Ok(response));
            }
        }
        Err("no answer".to_string())
    }

    fn last_said(&self, client: ClientId) -> Option<Response> {
        let waiting = self.world.client(client)?.requests.values().next()?;
        waiting.stream.arrived().last().cloned()
    }

    /// Opens a watch stream and returns its messages until it's quiet.
    pub fn watch_once(&mut self, send: &Value) -> Result<Value, String> {
        self.clients += 1;
        let client = self.clients;
        let watch = WatchRequest { says: vec![say(send)?], require_leader: false };
        self.submit(client, Request::Watch(watch))?;
        self.pass(QUIET);
        let heard = self.heard.remove(&client).unwrap_or_default();
        self.act(Action::Cancel { client, command: None })?;
        Ok(Value::Array(heard))
    }

    fn submit(&mut self, client: ClientId, request: Request) -> Result<(), String> {
        let endpoints = vec![MachineId(1)];
        self.world.give_token(client, self.token);
        self.act(Action::Request { client, request, endpoints, timeout: None })
    }

    pub fn act(&mut self, action: Action) -> Result<(), String> {
        self.world.act(self.now, action).map(|_| ()).map_err(|error| error.to_string())
    }

    /// Lets time pass and records the messages on streams.
    pub fn pass(&mut self, time: Time) {
        self.now = self.now + time;
        while let Some(moment) = self.world.advance(self.now) {
            let Event::Deliver { to: Peer::Client(client), kind: PacketKind::Push, .. } =
                moment.event
            else {
                continue;
            };
            let of = self.world.client(client).map(|client| client.requests.values());
            // each client here has only one stream
            let arrived = of.into_iter().flatten().flat_map(|r| r.stream.arrived());
            self.heard.entry(client).or_default().extend(arrived.map(response_json));
        }
    }
}

/// Compares two values, except for parts that the recorder has masked.
pub fn alike(want: &Value, got: &Value) -> bool {
    if let Some(most) = want.get("remaining_at_most").and_then(Value::as_i64) {
        return got.as_i64().is_some_and(|left| (0..=most).contains(&left));
    }
    match (want, got) {
        (Value::String(mask), _) if mask == "*" => true,
        (Value::String(mask), Value::String(got)) if mask.contains("(generated") => {
            mask.split('(').next().is_some_and(|before| got.starts_with(before))
        }
        (Value::String(mask), Value::String(_)) if mask == "(volatile)" => true,
        (Value::String(mask), Value::Number(_)) => mask == "(generated)" || mask == "(volatile)",
        (Value::Object(a), Value::Object(b)) => {
            a.len() == b.len() && a.iter().all(|(name, a)| b.get(name).is_some_and(|b| alike(a, b)))
        }
        (Value::Array(a), Value::Array(b)) => {
            a.len() == b.len() && a.iter().zip(b).all(|(a, b)| alike(a, b))
        }
        _ => want == got,
    }
}

/// Reads the name and the lease from `Lock(mylock, lease 0x20) issued in background`.
fn waits_for_lock(note: &str) -> Option<(&str, i64)> {
    let (name, rest) = note.strip_prefix("Lock(")?.split_once(", lease 0x")?;
    let lease = rest.split(')').next().and_then(|hex| i64::from_str_radix(hex, 16).ok());
    Some((name, lease?))
}

/// Decodes text in base64, as in etcdctl's JSON.
fn base64(text: &str) -> String {
    String::from_utf8_lossy(&unbase64(text)).into_owned()
}

/// Decodes base64.
pub fn unbase64(text: &str) -> Vec<u8> {
    let digit =
        |byte: u8| BASE64.iter().position(|digit| *digit == byte).unwrap_or_default() as u32;
    let group = |four: &[u8]| {
        let bits = four.iter().fold(0, |bits, byte| bits << 6 | digit(*byte));
        let ends = four.iter().filter(|byte| **byte == b'=').count();
        bits.to_be_bytes()[1..4 - ends].to_vec()
    };
    text.as_bytes().chunks(4).flat_map(group).collect()
}

const BASE64: &[u8; 64] = b"ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";

fn failure(text: String) -> Outcome {
    Outcome::Compared { equal: 0, compared: 1, left_out: 0, differences: vec![text] }
}

/// The time by which a new member leads and serves.
const SETTLE: Time = Time::from_ms(4_000);
/// If nothing arrived for this long, the recorder wrote down the messages so far.
const QUIET: Time = Time::from_ms(300);
const PATIENCE_MS: u64 = 10_000;
const ELECTION: &str = "Election.";
/// What a line can do besides calling a method of `rpc.proto`.
const APIS: &[&str] = &["Lock.Lock", "Lock.Unlock", "(wait)", "(restart)", "(loop)"];
/// Methods that belong to upgrades, which the engine doesn't support yet.
const NEWER: &[&str] = &["KV.RangeStream", "Maintenance.Downgrade"];
