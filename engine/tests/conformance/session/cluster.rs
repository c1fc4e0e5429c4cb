//! Replays a session recorded from a real cluster in a simulated one: members are added, promoted and removed, processes stop and
//! start, and the leadership moves.
//!
//! The recorder didn't retry as clientv3 does, so the first answer of a member counts. If the recorder gave up on a call, our
//! member must not have answered by then either. Recorded ports are lower than ours by one, and of a client's address the test
//! only checks whether there is one. Calls that the engine doesn't support yet are left out (`MemberUpdate` and its consequences,
//! metadata of a call).

use super::transcript::{self, error_json, object, plain, response_json};
use crate::{Outcome, aside::shown};
use engine::{
    base::{MachineId, NOWHERE, NodeId, Time},
    etcd::server::{
        Member, MemberAddRequest, MemberListRequest, MemberPromoteRequest, MemberRemoveRequest,
        MoveLeaderRequest, Request, Response, RpcError, StatusRequest, StatusResponse,
    },
    sim::{Action, Body, ClientId, Peer, Scenario, World, timeline::Timeline},
};
use serde_json::{Value, json};

/// Runs one file on a new cluster. Returns `None` if the file isn't such a session.
pub fn run(text: &str) -> Option<Outcome> {
    let lines: Vec<Value> =
        text.lines().map(|l| serde_json::from_str(l).unwrap_or_default()).collect();
    let known = |line: &Value| line["api"].as_str().is_some_and(|api| APIS.contains(&api));
    // the first call lists the members of the new cluster
    let members = lines.first()?["resp"]["members"].as_array()?.len() as u64;
    if !lines.iter().all(known) {
        return None;
    }
    let timeline = Timeline::new(Scenario::new(members, 1));
    let mut replay = Replay {
        timeline,
        endpoint: MachineId(1),
        clients: 0,
        removed: NOWHERE,
        listed: Value::Null,
        moved: false,
    };
    replay.pass(SETTLE);
    let (mut equal, mut compared, mut aside, mut differences) = (0, 0, Vec::new(), Vec::new());
    for line in &lines {
        match replay.step(line) {
            Some(Ok(())) => (equal, compared) = (equal + 1, compared + 1),
            Some(Err(text)) => {
                compared += 1;
                differences.push(format!("  seq {}: {text}", line["seq"]));
            }
            None => aside.push(shown(why_left_out(line), &line.to_string())),
        }
    }
    let broken = replay.timeline.violations().iter().map(|violation| format!("  {violation}"));
    differences.extend(broken);
    Some(Outcome::Compared { equal, compared, aside, differences })
}

struct Replay {
    timeline: Timeline,
    /// The member that gets the requests.
    endpoint: MachineId,
    /// The number of clients so far. Each call has its own.
    clients: ClientId,
    /// The member that was removed last.
    removed: MachineId,
    /// The members, as recorded last.
    listed: Value,
    /// True after a change of an address, which our members don't know about.
    moved: bool,
}

impl Replay {
    /// Runs a line and compares the answer. Returns `None` if the line is left out.
    fn step(&mut self, line: &Value) -> Option<Result<(), String>> {
        let (api, note) =
            (line["api"].as_str().unwrap_or_default(), line["note"].as_str().unwrap_or_default());
        let named = members_in(note);
        let (first, last) = (named.first().copied(), named.last().copied());
        match api {
            "(switch endpoint)" => self.endpoint = last?,
            "(setup)" => return Some(self.lead(first?)),
            "(stop member)" => {
                let done = self.act(Action::Crash { member: first? });
                self.pass(SETTLE);
                return Some(done);
            }
            "(start member)" => {
                let member = first?;
                let done = match self.timeline.world().machine(member) {
                    Some(_) => self.act(Action::restart(member)),
                    None => self.act(Action::Start { member }),
                };
                self.pass(SETTLE);
                if note.contains("following calls") {
                    self.endpoint = member;
                }
                return Some(done);
            }
            "(observe)" => {
                let machine = self.timeline.world().machine(self.removed)?;
                let text = format!("{} runs on after its removal", self.removed);
                return Some(if machine.server.is_none() { Ok(()) } else { Err(text) });
            }
            _ if note.contains("metadata") => return None,
            _ => return self.call(api, line),
        }
        Some(Ok(()))
    }

    fn call(&mut self, api: &str, line: &Value) -> Option<Result<(), String>> {
        let response = &line["resp"];
        let before = std::mem::take(&mut self.listed);
        self.listed = response.get("members").unwrap_or(&before).clone();
        if api == "Cluster.MemberUpdate" {
            self.moved |= self.listed != before;
            return None;
        }
        let request = match request(self.timeline.world(), api, &line["req"])? {
            Ok(request) => request,
            Err(text) => return Some(Err(text)),
        };
        if let Request::MemberRemove(remove) = &request {
            self.removed = self.timeline.world().machine_of(remove.id)?;
        }
        let moved = self.moved && response.get("members").is_some();
        let gave_up = line["error"]["code"] == "DEADLINE_EXCEEDED";
        let patience = if gave_up { RECORDERS_PATIENCE } else { SERVERS_PATIENCE };
        let mut answer = self.ask(&request, patience);
        if line.get("resp").is_none() && line.get("error").is_none() {
            // the recorder repeated this call until it succeeded
            for _ in 0..50 {
                if matches!(answer, Some(Err(_))) {
                    self.pass(Time::from_ms(100));
                    answer = self.ask(&request, patience);
                }
            }
            let succeeded = matches!(answer, Some(Ok(_)));
            return Some(if succeeded { Ok(()) } else { Err(format!("got {answer:?}")) });
        }
        if moved {
            return None;
        }
        let (got, want) = match &answer {
            None if gave_up => return Some(Ok(())),
            None => (Value::Null, line["error"].clone()),
            Some(Ok(response)) => (got(self.timeline.world(), response), wanted(&line["resp"])),
            Some(Err(error)) => (error_json(error), line["error"].clone()),
        };
        let text = || format!("expected {}{}, got {got}", line["resp"], line["error"]);
        Some(if got == want { Ok(()) } else { Err(text()) })
    }

    /// Returns the endpoint's first answer, or `None` if there is none in time.
    fn ask(&mut self, request: &Request, patience: Time) -> Option<Result<Response, RpcError>> {
        self.clients += 1;
        let (client, end) = (self.clients, self.timeline.now() + patience);
        let (request, endpoints) = (request.clone(), vec![self.endpoint]);
        let timeout = Some(patience);
        self.act(Action::Request { client, request, endpoints, timeout }).ok()?;
        let begin = self.timeline.head();
        while self.timeline.next_at().is_some_and(|at| at < end) {
            self.timeline.step();
            assert!(self.timeline.head() < begin + 1_000_000, "time stands still");
            let reply = self.timeline.world().packets().find_map(|packet| match &packet.body {
                Body::Reply { result, .. } if packet.to == Peer::Client(client) => Some(result),
                _ => None,
            });
            if let Some(result) = reply {
                return Some(result.clone());
            }
        }
        None
    }

    /// Makes this member the leader.
    fn lead(&mut self, member: MachineId) -> Result<(), String> {
        let leader = self.timeline.world().leader().ok_or("nobody leads")?;
        if leader != member {
            self.endpoint = leader;
            let transfer = Request::MoveLeader(MoveLeaderRequest {
                target_id: self.timeline.world().member_at(member),
            });
            let answer = self.ask(&transfer, SERVERS_PATIENCE);
            matches!(answer, Some(Ok(_))).then_some(()).ok_or(format!("{answer:?}"))?;
        }
        self.endpoint = member;
        Ok(())
    }

    fn act(&mut self, action: Action) -> Result<(), String> {
        self.timeline.act(action).map(|_| ()).map_err(|error| error.to_string())
    }

    fn pass(&mut self, span: Time) {
        self.timeline.advance(self.timeline.now() + span);
    }
}

/// Finds members such as `n3` in a note.
fn members_in(note: &str) -> Vec<MachineId> {
    let words = note.split(|c: char| !c.is_ascii_alphanumeric());
    words.filter_map(|word| word.strip_prefix('n')?.parse().ok().map(MachineId)).collect()
}

/// Returns the reason for a line that [`Replay::step`] has left out.
fn why_left_out(line: &Value) -> &'static str {
    match line["api"].as_str().unwrap_or_default() {
        "Cluster.MemberUpdate" => "this replay doesn't update members",
        "Cluster.MemberList" => "it shows an update that this replay left out",
        "Cluster.MemberRemove" => "this replay only removes members that exist",
        _ => "this replay sends no gRPC metadata",
    }
}

/// Returns the request of a call, or `None` if the call is left out.
fn request(world: &World, api: &str, fields: &Value) -> Option<Result<Request, String>> {
    let id = |name: &str| member(world, number_of(fields[name].as_str().unwrap_or_default()));
    Some(Ok(match api {
        _ if api.starts_with("KV.") || api.starts_with("Lease.") => {
            return Some(transcript::request(api, fields));
        }
        "Cluster.MemberAdd" => {
            let urls = fields["peerURLs"].as_array().into_iter().flatten();
            let peer_urls = urls.filter_map(|url| url.as_str().map(our_url)).collect();
            let is_learner = fields["isLearner"].as_bool().unwrap_or_default();
            Request::MemberAdd(MemberAddRequest { peer_urls, is_learner })
        }
        "Cluster.MemberRemove" => Request::MemberRemove(MemberRemoveRequest { id: id("ID") }),
        "Cluster.MemberPromote" => Request::MemberPromote(MemberPromoteRequest { id: id("ID") }),
        // the recorder's client was 3.5's protobuf, where absent means local
        "Cluster.MemberList" => Request::MemberList(MemberListRequest { linearizable: false }),
        "Maintenance.MoveLeader" => {
            Request::MoveLeader(MoveLeaderRequest { target_id: id("targetID") })
        }
        "Maintenance.Status" => Request::Status(StatusRequest {}),
        _ => return None,
    }))
}

/// Returns the ID of the member on a machine. If there is none, the ID belongs to no member.
fn member(world: &World, number: u64) -> NodeId {
    let machine = MachineId(number);
    let known = world.known_at(machine).map(|member| member.id);
    known.or(world.machine(machine).map(|machine| machine.member())).unwrap_or(NOBODY)
}

/// Returns the number of a member's machine.
fn number(world: &World, id: NodeId) -> u64 {
    world.machine_of(id).map_or(0, |machine| machine.0)
}

/// Returns the number in `n2` or `learner4`. `ID#5` stands for an ID that no member has.
fn number_of(label: &str) -> u64 {
    let number = label.trim_start_matches(|c: char| c.is_ascii_alphabetic());
    number.parse().unwrap_or(NOBODY)
}

/// Returns a recorded peer URL with our port.
fn our_url(url: &str) -> String {
    let port = url.rsplit(':').next().and_then(|port| port.parse::<u64>().ok());
    match port.filter(|port| RECORDED_PORTS.contains(port)) {
        Some(port) => url.replace(&port.to_string(), &(port + 1).to_string()),
        None => url.to_string(),
    }
}

/// Returns a recorded answer in the form in which [`got`] writes ours.
fn wanted(response: &Value) -> Value {
    let mut response = plain(response);
    if let Some(members) = response.get_mut("members").and_then(Value::as_array_mut) {
        members.iter_mut().for_each(wanted_member);
        members.sort_by_key(|member| member["ID"].as_u64());
    }
    if let Some(member) = response.get_mut("member") {
        wanted_member(member);
    }
    if let Some(leader) = response.get("leader").and_then(Value::as_str).map(number_of) {
        response["leader"] = json!(leader);
    }
    response
}

fn wanted_member(member: &mut Value) {
    member["ID"] = json!(number_of(member["ID"].as_str().unwrap_or_default()));
    let urls = member["peerURLs"].as_array().into_iter().flatten();
    let urls: Value = urls.filter_map(|url| url.as_str().map(our_url)).collect();
    member["peerURLs"] = urls;
    if member.get("clientURLs").is_some() {
        member["clientURLs"] = json!("there");
    }
}

fn got(world: &World, response: &Response) -> Value {
    let header = object([("revision", json!(response.header().revision))]);
    let member_json = |member: &Member| member_json(world, member);
    let list = |members: &[Member]| {
        let mut members = members.to_vec();
        members.sort_by_key(|member| number(world, member.id));
        members.iter().map(member_json).collect::<Value>()
    };
    match response {
        Response::MemberAdd(add) => object([
            ("header", header),
            ("member", member_json(&add.member)),
            ("members", list(&add.members)),
        ]),
        Response::MemberRemove(remove) => {
            object([("header", header), ("members", list(&remove.members))])
        }
        Response::MemberPromote(promote) => {
            object([("header", header), ("members", list(&promote.members))])
        }
        Response::MemberList(of) => object([("header", header), ("members", list(&of.members))]),
        Response::MoveLeader(_) => json!({}),
        // sizes and indices were not recorded
        Response::Status(StatusResponse { version, leader, errors, is_learner, .. }) => object([
            ("header", header),
            ("version", json!(version)),
            ("leader", json!(number(world, *leader))),
            ("errors", json!(errors)),
            ("isLearner", json!(is_learner)),
        ]),
        about_keys => response_json(about_keys),
    }
}

fn member_json(world: &World, member: &Member) -> Value {
    let there = if member.client_urls.is_empty() { "" } else { "there" };
    object([
        ("ID", json!(number(world, member.id))),
        ("name", json!(member.name)),
        ("peerURLs", json!(member.peer_urls)),
        ("clientURLs", json!(there)),
        ("isLearner", json!(member.is_learner)),
    ])
}

/// Long enough for an election, for a process to start, and for a cluster to become healthy.
const SETTLE: Time = Time::from_ms(6_000);
/// The time after which the recorder gave up on a call.
const RECORDERS_PATIENCE: Time = Time::from_ms(5_000);
/// A time limit that is longer than a server's own.
const SERVERS_PATIENCE: Time = Time::from_ms(10_000);
const RECORDED_PORTS: std::ops::Range<u64> = 23_800..23_899;
const APIS: &[&str] = &[
    "KV.Range",
    "KV.Put",
    "KV.DeleteRange",
    "KV.Compact",
    "Lease.LeaseGrant",
    "Cluster.MemberList",
    "Cluster.MemberAdd",
    "Cluster.MemberRemove",
    "Cluster.MemberPromote",
    "Cluster.MemberUpdate",
    "Maintenance.MoveLeader",
    "Maintenance.Status",
    "(setup)",
    "(switch endpoint)",
    "(start member)",
    "(stop member)",
    "(observe)",
];
/// An ID that no member has.
const NOBODY: NodeId = 0xdead;
