//! Replays sessions recorded from a real etcd that begins with one member. A member of ours gets the same requests in the same
//! order, through its network, log and disk. It must return the same answers and errors, and send the same messages on each watch
//! stream until the stream is quiet. The recorder doesn't retry as clientv3 does, so the first answer counts.

mod calls;
pub mod cluster;
mod election;
mod gateway;
mod http;
mod members;
pub mod requests;
mod streams;
mod transcript;

use crate::{Outcome, aside::shown};
use calls::number_after;
use election::{Candidate, waits_to_be_elected};
use engine::{
    base::{MachineId, NodeId, Release, Time},
    etcd::{
        etcdctl::{Call, Credentials, Format, Show, Task},
        server::{Request, Response, Token},
    },
    lab::script::{self, Command},
    sim::{Action, Body, ClientError, ClientId, Event, PacketKind, Peer, Scenario, World},
};
use serde_json::{Value, json};
use std::collections::BTreeMap;
use transcript::{error_json, response_json};

/// Reads a file with one JSON object in each line.
pub fn lines(text: &str) -> Vec<Value> {
    text.lines().map(|line| serde_json::from_str(line).expect("a line is JSON")).collect()
}

/// Runs one file on a new member.
pub fn run(release: &'static Release, lines: &[Value]) -> Outcome {
    let mut session = Session::begin(release, lines);
    let (mut equal, mut compared, mut aside, mut differences) = (0, 0, Vec::new(), Vec::new());
    for line in lines {
        let left = why_left_out(line);
        let result = match line["names"].as_array() {
            Some(names) => http::compare_metrics(&session, names),
            None if left.is_some() => Ok(()),
            None => session.step(line),
        };
        match (result, left) {
            (Ok(()), Some(why)) => {
                aside.push(shown(why, &format!("seq {}", line["seq"])));
                continue;
            }
            (Ok(()), None) => equal += 1,
            (Err(text), _) => differences.push(format!("  seq {}: {text}", line["seq"])),
        }
        compared += 1;
    }
    Outcome::Compared { equal, compared, aside, differences }
}

/// Returns the reason why a step can't be equal, if there is one.
fn why_left_out(line: &Value) -> Option<&'static str> {
    let is_stream = line["api"] == "Watch.Watch" || line["api"] == "Lease.LeaseKeepAlive";
    if line.get("names").is_some() {
        Some(
            "our metrics are a part of the real ones, because most measure Go code that a simulation doesn't run",
        )
    } else if line.get("metadata").is_some() && !is_stream && line.get("error").is_some() {
        Some("our clients are etcdctl's commands, and they only send gRPC metadata with streams")
    } else {
        None
    }
}

/// Returns a cluster of one member with the flags of a recording.
fn scenario(release: &'static Release, lines: &[Value]) -> Scenario {
    let is_old = release.version.starts_with("3.5.");
    let mut line = format!("cluster 1 --seed=1 --version={release} --latency=100us");
    for quota in lines.iter().filter_map(|line| number_after(line, "quota-backend-bytes ")).take(1)
    {
        line += &format!(" --quota-backend-bytes={quota}");
    }
    let flags = lines.first().and_then(|setup| setup["flags"].as_array()).into_iter().flatten();
    let mut flags: Vec<&str> = flags.filter_map(Value::as_str).collect();
    if lines.first().is_some_and(|line| line["suite"] == "watch_progress") {
        flags.push("--watch-progress-notify-interval=1s");
    }
    for flag in flags.into_iter().filter(|flag| !(is_old && flag.starts_with("--max-learners"))) {
        // the recordings have the names of 3.7
        let is_known = script::parse(&format!("{line} {flag}")).is_ok();
        line +=
            &if is_known { format!(" {flag}") } else { format!(" --experimental{}", &flag[1..]) };
    }
    match script::parse(&line) {
        Ok(Some(Command::Cluster(scenario))) => Scenario::clone(&scenario),
        other => panic!("{line}: {other:?}"),
    }
}

/// A cluster of ours and its clients.
pub struct Session {
    pub world: World,
    now: Time,
    /// The member that gets the requests.
    pub endpoint: MachineId,
    /// The IDs of the members, in the order in which they appeared.
    pub ids: Vec<NodeId>,
    /// The number of clients so far. Each call and each stream has its own.
    pub clients: ClientId,
    /// The token that calls carry.
    pub token: Option<Token>,
    /// The open watch streams.
    pub streams: BTreeMap<String, ClientId>,
    /// The open keepalive streams, each with its token.
    pub keepalives: BTreeMap<String, Option<Token>>,
    /// Clients that hold a lock or wait for it, by the lock's name and the lease.
    locks: BTreeMap<(String, i64), ClientId>,
    /// Candidates of an election whose result hasn't been read yet, by the election's name, the lease and the proposal.
    pub candidates: BTreeMap<(String, i64, String), Candidate>,
    /// Observers of an election, with the number of lines that each has printed.
    pub observers: BTreeMap<String, (ClientId, usize)>,
    /// Messages on the streams that haven't been compared yet.
    pub heard: BTreeMap<ClientId, Vec<Value>>,
    /// The client of the call that is under way.
    caller: Option<ClientId>,
    /// The first answer to that call, and the errors that ended streams.
    pub replies: BTreeMap<ClientId, Result<Response, ClientError>>,
}

impl Session {
    /// Starts the member of a recording, and waits until it's ready.
    pub fn begin(release: &'static Release, lines: &[Value]) -> Session {
        let (world, _) = World::new(&scenario(release, lines), false);
        let (streams, keepalives, locks, heard) = Default::default();
        let (candidates, observers, replies) = Default::default();
        let endpoint = MachineId(1);
        let mut session = Session {
            ids: vec![world.member_at(endpoint)],
            world,
            now: Time(0),
            endpoint,
            clients: 0,
            token: None,
            streams,
            keepalives,
            locks,
            candidates,
            observers,
            heard,
            caller: None,
            replies,
        };
        session.wait_until_ready(endpoint).expect("a new member gets ready");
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
            "(setup)" => {}
            "(restart)" => {
                self.close_streams();
                self.stop(self.endpoint)?;
                self.start(self.endpoint)?;
            }
            "(start member)" => self.start(self.machine(&line["member"]))?,
            "(stop member)" => self.stop(self.machine(&line["member"]))?,
            "(switch endpoint)" => self.endpoint = self.machine(&line["to"]),
            "" => http::compare(self, line)?,
            "(loop)" => self.repeat(line)?,
            "Watch.Watch" => self.send_on_watch(line)?,
            "Lease.LeaseKeepAlive" if line.get("stream").is_some() => self.keep_alive(line)?,
            // a learner refuses these two services before they begin, as it refuses a list of leases
            _ if (api.starts_with("Lock.") || api.starts_with(ELECTION))
                && self.asks_a_learner() =>
            {
                self.call("Lease.LeaseLeases", &json!({ "req": {}, "error": line["error"] }))?
            }
            "Lock.Lock" => self.compare_lock(line)?,
            "Lock.Unlock" => self.unlock(line)?,
            _ if api.starts_with(ELECTION) => self.election(&api[ELECTION.len()..], line)?,
            _ => self.call(api, line)?,
        }
        self.compare_streams(line)
    }

    fn asks_a_learner(&self) -> bool {
        self.server(self.endpoint).is_some_and(|server| server.cluster().is_learner(server.id()))
    }

    /// Deletes a lock's key, as the service does.
    fn unlock(&mut self, line: &Value) -> Result<(), String> {
        let got = self.recorded_answer("KV.DeleteRange", &line["req"])?;
        let is_same = got["header"] == line["resp"]["header"] && got["msg"] == line["error"]["msg"];
        if is_same {
            Ok(())
        } else {
            Err(format!("expected {}{}, got {got}", line["resp"], line["error"]))
        }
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
        let call = Call {
            task,
            show,
            credentials,
            endpoints: vec![self.endpoint],
            ..Call::new(Request::LeaseLeases(Default::default()))
        };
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

    /// Sends one request and returns its first answer.
    pub fn ask(&mut self, request: Request) -> Result<Result<Response, ClientError>, String> {
        let client = self.new_client();
        self.submit(client, request)?;
        self.caller = Some(client);
        for _ in 0..=CALL_TIMEOUT.us() / 1_000 {
            self.pass(Time::from_ms(1));
            if let Some(answer) = self.replies.remove(&client) {
                return Ok(answer);
            }
        }
        self.caller = None;
        self.cancel(client);
        Ok(Err(ClientError::DeadlineExceeded))
    }

    /// Returns a new client with the current token.
    pub fn new_client(&mut self) -> ClientId {
        self.clients += 1;
        self.world.give_token(self.clients, self.token);
        self.clients
    }

    pub fn submit(&mut self, client: ClientId, request: Request) -> Result<(), String> {
        let (endpoints, timeout) = (vec![self.endpoint], Some(CALL_TIMEOUT));
        self.act(Action::Request { client, request, endpoints, timeout })
    }

    /// Ends a client's request, unless it has ended by itself.
    pub fn cancel(&mut self, client: ClientId) {
        if self.world.client(client).is_some_and(|state| !state.requests.is_empty()) {
            self.act(Action::Cancel { client, command: None }).expect("a request can be canceled");
        }
    }

    pub fn act(&mut self, action: Action) -> Result<(), String> {
        self.world.act(self.now, action).map(|_| ()).map_err(|error| error.to_string())
    }

    /// Lets time pass and records the answers and the messages on streams.
    pub fn pass(&mut self, time: Time) {
        let end = self.now + time;
        while let Some(moment) = self.world.advance(end) {
            self.now = moment.at;
            if let Event::Deliver { to: Peer::Client(client), kind: PacketKind::Push, .. } =
                moment.event
            {
                let of = self.world.client(client).map(|client| client.requests.values());
                // each client here has only one stream
                let arrived = of.into_iter().flatten().flat_map(|r| r.stream.arrived());
                self.heard.entry(client).or_default().extend(arrived.map(response_json));
            }
            while let Some((client, reply)) = self.next_reply() {
                self.caller.take_if(|caller| *caller == client);
                if let Err(ClientError::Rpc(error)) = &reply {
                    let last = json!({ "stream_error": error_json(error) });
                    self.heard.entry(client).or_default().push(last);
                }
                self.replies.insert(client, reply);
                // otherwise the client would try again
                self.cancel(client);
            }
        }
        self.now = end;
    }

    /// Returns an answer that is on its way to the caller, or that ends a stream. A call takes the first message of a stream.
    fn next_reply(&self) -> Option<(ClientId, Result<Response, ClientError>)> {
        self.world.packets().find_map(|packet| {
            let Peer::Client(client) = packet.to else { return None };
            let is_caller = self.caller == Some(client);
            if self.replies.contains_key(&client)
                || !is_caller && !self.streams.values().any(|it| *it == client)
            {
                None
            } else if let Body::Reply { result, .. } = &packet.body {
                Some((client, result.clone().map_err(ClientError::Rpc)))
            } else if let Body::Push { response, .. } = &packet.body {
                is_caller.then(|| (client, Ok(response.clone())))
            } else {
                matches!(packet.body, Body::Refused { .. })
                    .then_some((client, Err(ClientError::ConnectionLost)))
            }
        })
    }
}

/// Compares two values, except for parts that the recorder has masked.
pub fn alike(want: &Value, got: &Value) -> bool {
    if let Some(most) = want.get("remaining_at_most").and_then(Value::as_i64) {
        return got.as_i64().is_some_and(|left| (0..=most).contains(&left));
    }
    match (want, got) {
        (Value::String(mask), _) if mask == "*" => true,
        (Value::String(mask), Value::String(got))
            if mask.contains("(generated") || mask.contains("(volatile") =>
        {
            mask.split('(').next().is_some_and(|before| got.starts_with(before))
        }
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

/// The time after which the recorder gives up on a call.
const CALL_TIMEOUT: Time = Time::from_ms(15_000);
const ELECTION: &str = "Election.";
