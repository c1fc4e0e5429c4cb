//! A running etcdctl command: decides which requests come next and collects the output. Follows
//! `etcdctl/ctlv3/command/{ep,move_leader}_command.go`.
//!
//! `endpoint status` asks one endpoint after the other, each with the whole `--command-timeout`. `endpoint health`
//! asks all endpoints at once and prints them in the order in which they finished. The time that it prints for an
//! endpoint covers only the read. The list of alarms, which is requested after the read, goes through the log and so
//! shows whether the endpoint can still write.
//!
//! `alarm disarm`, `auth enable` and `user get --detail` send several requests to the same endpoints, one after the other.

use super::{
    Call, Format, Printed, ShowError, Stream,
    dial::{authority, is_secure, place, refusal},
    exit::{EXIT_BAD_ARGS, EXIT_BAD_CONNECTION, EXIT_ERROR, EXIT_INTERRUPTED},
    node,
    parse::value::go_duration,
    print::cluster::{Health, hash_list, health_list, status_list},
    send_to::SendTo,
};
use crate::{
    base::{MachineId, NodeId, Time},
    etcd::server::{auth::ROOT, client_url, *},
};
use std::collections::VecDeque;

/// A running etcdctl command.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Session {
    call: Call,
    stage: CallStage,
    endpoints: Vec<Endpoint>,
    statuses: Vec<(String, StatusResponse)>,
    hashes: Vec<(String, HashKVResponse)>,
    /// The last error of an endpoint that didn't return its hash.
    error: Option<String>,
    healths: Vec<Health>,
    /// The address of the first endpoint that etcdctl was given.
    first: String,
    printed: Printed,
    /// The requests that follow the call's own. The first one is on its way.
    sequence: VecDeque<Request>,
    /// The alarms that `alarm disarm` has cleared so far.
    disarmed: Vec<AlarmMember>,
}

/// A request to send now.
#[derive(Clone, PartialEq, Debug)]
pub struct Ask {
    pub via: Via,
    pub request: Request,
    /// The endpoints to send the request to. An answer from any of them is enough.
    pub endpoints: Vec<MachineId>,
    /// If true, the timeout starts now. Otherwise this request gets what is left of the previous request's timeout.
    pub anew: bool,
}

/// The client connections that etcdctl uses for a request.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Via {
    /// The connections of a client for all endpoints.
    All,
    /// The connection of a client for a single endpoint, the one at this index.
    One(usize),
}

/// An endpoint that an `endpoint …` command asks.
#[derive(Clone, PartialEq, Hash, Debug)]
struct Endpoint {
    /// The name that etcdctl prints.
    pub name: String,
    pub id: MachineId,
    /// How long the read of `endpoint health` took, once there is an answer.
    took: Option<Time>,
}

#[derive(Clone, Copy, PartialEq, Hash, Debug)]
enum CallStage {
    /// Sends the request once.
    Once,
    /// Requests the member list.
    List,
    /// Requests the status or the hash of one endpoint after the other.
    Each,
    /// Checks the health of all endpoints at once.
    Health,
    /// Looks for the endpoint that is the leader.
    Seek,
    /// Sends the request to the leader.
    Leader(NodeId),
    Over,
}

impl Session {
    /// Creates a session that hasn't sent any request yet. `all` are the endpoints to use if the call names none.
    pub fn new(call: &Call, all: &[MachineId]) -> Session {
        let ids = if call.endpoints.is_empty() { all } else { &call.endpoints };
        let endpoint = |(at, id): (usize, &MachineId)| {
            let name = call.named.get(at).cloned().unwrap_or_else(|| id.to_string());
            Endpoint { name, id: *id, took: None }
        };
        let endpoints: Vec<Endpoint> = ids.iter().enumerate().map(endpoint).collect();
        let first = endpoints.first().map(Endpoint::authority).unwrap_or_default();
        let mut session = Session {
            first,
            call: call.clone(),
            stage: match call.how {
                SendTo::Once => CallStage::Once,
                SendTo::Each { cluster: true } => CallStage::List,
                SendTo::Each { cluster: false } => Session::of_each(call),
                SendTo::AtLeader => CallStage::Seek,
            },
            endpoints,
            statuses: Vec::new(),
            hashes: Vec::new(),
            error: None,
            healths: Vec::new(),
            printed: Printed::default(),
            sequence: VecDeque::new(),
            disarmed: Vec::new(),
        };
        session.printed.put(Stream::Err, call.warnings());
        if matches!(call.request, Request::Snapshot(_)) && session.endpoints.len() != 1 {
            let (what, names) =
                ("snapshot must be requested to one selected node", session.names());
            session.fail(EXIT_INTERRUPTED, &format!("{what}, not multiple [{names}]"));
        }
        if call.show.prompts {
            session.printed.put(Stream::Out, PROMPTS);
        }
        session
    }

    /// Puts earlier output before the session's own.
    pub(crate) fn after(self, printed: Printed) -> Self {
        Self { printed: printed.and(self.printed.clone()), ..self }
    }

    fn of_each(call: &Call) -> CallStage {
        if let Request::Range(_) = call.request { CallStage::Health } else { CallStage::Each }
    }

    /// Returns the names of all endpoints, as Go prints them between brackets.
    fn names(&self) -> String {
        self.endpoints.iter().map(|endpoint| endpoint.name.as_str()).collect::<Vec<_>>().join(" ")
    }

    /// Returns the first requests. If there are none, the call is over.
    pub fn start(&mut self) -> Vec<Ask> {
        let all = self.machines();
        let to_all = |request| vec![Ask { via: Via::All, request, endpoints: all, anew: true }];
        match self.stage {
            CallStage::Once => to_all(self.call.request.clone()),
            CallStage::List => {
                to_all(Request::MemberList(MemberListRequest { linearizable: true }))
            }
            CallStage::Over => Vec::new(),
            CallStage::Health if self.endpoints.is_empty() => {
                self.end_of_health();
                Vec::new()
            }
            CallStage::Health => {
                let request = &self.call.request;
                let ask = |at| self.one(at, request.clone(), true);
                (0..self.endpoints.len()).filter_map(ask).collect()
            }
            CallStage::Each | CallStage::Seek | CallStage::Leader(_) => self.next_in_row(0),
        }
    }

    /// Handles the answer to a request, or the reason why there is no answer. `took` is how long that took. Returns
    /// the next requests: none if other answers are still due, or if the call is over.
    pub fn answer(&mut self, via: Via, answer: Result<&Response, String>, took: Time) -> Vec<Ask> {
        match (self.stage, via) {
            (CallStage::List, _) => return self.listed(answer),
            (CallStage::Each, Via::One(at)) => return self.status(at, answer, took),
            (CallStage::Health, Via::One(at)) => return self.health(at, answer, took),
            (CallStage::Seek, Via::One(at)) => return self.leads(at, answer),
            (CallStage::Leader(from), _) => self.moved(from, answer),
            (CallStage::Once, _) if self.continues(&answer) => {
                let next = |request| Ask { via, request, endpoints: self.machines(), anew: false };
                return self.sequence.front().cloned().map(next).into_iter().collect();
            }
            (CallStage::Once | CallStage::Each | CallStage::Health | CallStage::Seek, _) => {
                self.once(answer)
            }
            (CallStage::Over, _) => {}
        }
        Vec::new()
    }

    /// Returns the machines behind all endpoints.
    pub(crate) fn machines(&self) -> Vec<MachineId> {
        self.endpoints.iter().map(|endpoint| endpoint.id).collect()
    }

    /// Ends the call with this output, whatever it was waiting for.
    pub(crate) fn end_with(&mut self, printed: Printed) {
        self.printed = std::mem::take(&mut self.printed).and(printed);
        self.stage = CallStage::Over;
    }

    /// Returns the call that this session runs.
    pub(crate) fn call(&self) -> &Call {
        &self.call
    }

    /// Returns the output so far, even while the call is still running.
    pub(crate) fn written(&self) -> &Printed {
        &self.printed
    }

    /// Returns the output if the call is over.
    pub fn printed(&self) -> Option<&Printed> {
        (self.stage == CallStage::Over).then_some(&self.printed)
    }

    fn one(&self, at: usize, request: Request, anew: bool) -> Option<Ask> {
        let endpoints = vec![self.endpoints.get(at)?.id];
        Some(Ask { via: Via::One(at), request, endpoints, anew })
    }

    fn once(&mut self, answer: Result<&Response, String>) {
        let request = &self.call.request;
        let error = match answer {
            Ok(_) if self.call.disarms => {
                let alarms = std::mem::take(&mut self.disarmed);
                let response = Response::Alarm(AlarmResponse { alarms, ..Default::default() });
                return self.end(self.call.print(&response));
            }
            Ok(_) if self.call.show.detail => return self.end(Ok(String::new())),
            Ok(response) => return self.end(self.call.print(response)),
            Err(error) => error,
        };
        if let Request::LeaseGrant(_) | Request::LeaseRevoke(_) = request {
            self.fail(EXIT_ERROR, &format!("failed to {} lease ({error})", request.verb()));
        } else if let Request::LeaseTimeToLive(_) | Request::LeaseLeases(_) = request {
            self.fail(EXIT_BAD_CONNECTION, &error);
        } else {
            let is_snapshot = matches!(request, Request::Snapshot(_));
            self.fail(if is_snapshot { EXIT_INTERRUPTED } else { EXIT_ERROR }, &error);
        }
    }

    /// Handles the member list. A member that hasn't started has no client URL, so it isn't asked.
    fn listed(&mut self, answer: Result<&Response, String>) -> Vec<Ask> {
        match answer {
            Ok(Response::MemberList(MemberListResponse { members, .. })) => {
                let urls = members.iter().flat_map(|member| &member.client_urls);
                let endpoint =
                    |name: String| Endpoint { id: place(&name, false), name, took: None };
                self.endpoints = urls.cloned().map(endpoint).collect();
                self.stage = Session::of_each(&self.call);
                return self.start();
            }
            Ok(_) => self.fail(EXIT_ERROR, UNFITTING),
            Err(error) => {
                let what = "failed to fetch endpoints from etcd cluster member list";
                self.fail(EXIT_ERROR, &format!("{what}: {error}"));
            }
        }
        Vec::new()
    }

    fn status(&mut self, at: usize, answer: Result<&Response, String>, took: Time) -> Vec<Ask> {
        let (took, stop) = match self.call.show.release.prints_details() {
            true => (format!(". took {}", go_duration(took)), "."),
            false => (String::new(), ""),
        };
        let name = self.endpoints.get(at).map(|endpoint| endpoint.name.clone()).unwrap_or_default();
        match (&self.call.request, answer) {
            (_, Ok(Response::Status(status))) => self.statuses.push((name, status.clone())),
            (_, Ok(Response::HashKV(hash))) => self.hashes.push((name, hash.clone())),
            (Request::Defragment(_), Ok(_)) => {
                let text = format!("Finished defragmenting etcd member[{name}]{took}\n");
                self.printed.put(Stream::Out, text);
            }
            (Request::Defragment(_), Err(error)) => {
                let text =
                    format!("Failed to defragment etcd member[{name}]{took}{stop} ({error})\n");
                self.printed.put(Stream::Err, text);
                self.printed.code = EXIT_ERROR;
            }
            (Request::HashKV(_), other) => {
                let error = other.err().unwrap_or(UNFITTING.into());
                let text = format!("Failed to get the hash of endpoint {name} ({error})\n");
                self.printed.put(Stream::Err, text);
                self.error = Some(error);
            }
            (_, other) => {
                let error = other.err().unwrap_or(UNFITTING.into());
                let text = format!("Failed to get the status of endpoint {name} ({error})\n");
                self.printed.put(Stream::Err, text);
                self.printed.code = EXIT_ERROR;
            }
        }
        self.next_in_row(at + 1)
    }

    /// Handles the answer to the read, then the answer to the alarm list. Both requests share one timeout.
    fn health(&mut self, at: usize, answer: Result<&Response, String>, took: Time) -> Vec<Ask> {
        let Some(endpoint) = self.endpoints.get_mut(at) else { return Vec::new() };
        let (name, first) = (endpoint.name.clone(), endpoint.took);
        let health = |took, error: &str| Health { endpoint: name, took, error: error.into() };
        // a read that is denied has still been through a quorum
        let denied = RpcError::PermissionDenied.to_string();
        let has_read = answer.as_ref().err().is_none_or(|error| *error == denied);
        self.healths.push(match (first, answer) {
            (None, _) if has_read => {
                endpoint.took = Some(took);
                let alarms = Request::Alarm(AlarmRequest::default());
                return self.one(at, alarms, false).into_iter().collect();
            }
            (None, answer) => health(took, &answer.err().unwrap_or_default()),
            (Some(first), Ok(Response::Alarm(listed))) if !listed.alarms.is_empty() => {
                let name = |it: &AlarmMember| {
                    format!("{} ", it.alarm_type().map_or("UNKNOWN", |alarm| alarm.name()))
                };
                let names: String = listed.alarms.iter().map(name).collect();
                health(first, &format!("Active Alarm(s): {names}"))
            }
            (Some(first), Ok(_)) => health(first, ""),
            (Some(first), Err(_)) => health(first, "Unable to fetch the alarm list"),
        });
        if self.healths.len() == self.endpoints.len() {
            self.end_of_health();
        }
        Vec::new()
    }

    fn leads(&mut self, at: usize, answer: Result<&Response, String>) -> Vec<Ask> {
        match answer {
            Ok(Response::Status(status)) if status.leader == status.header.member_id => {
                self.stage = CallStage::Leader(status.leader);
                self.one(at, self.call.request.clone(), false).into_iter().collect()
            }
            Ok(_) => self.next_in_row(at + 1),
            Err(error) => {
                self.fail(EXIT_ERROR, &error);
                Vec::new()
            }
        }
    }

    fn moved(&mut self, from: NodeId, answer: Result<&Response, String>) {
        match (&self.call.request, answer) {
            (Request::MoveLeader(to), Ok(_)) if self.call.show.format == Format::Simple => {
                let to = to.target_id;
                self.end(Ok(format!("Leadership transferred from {from:x} to {to:x}\n")));
            }
            (_, answer) => self.once(answer),
        }
    }

    /// Asks the next endpoint, or finishes the call if all endpoints have been asked.
    fn next_in_row(&mut self, at: usize) -> Vec<Ask> {
        let (request, show) = (&self.call.request, self.call.show);
        let seeks = self.stage != CallStage::Each;
        let next = if seeks { Request::Status(StatusRequest {}) } else { request.clone() };
        // `move-leader` has a single timeout for all its requests
        if let Some(ask) = self.one(at, next, at == 0 || !seeks) {
            return vec![ask];
        }
        if seeks {
            self.fail(EXIT_BAD_ARGS, &format!("no leader endpoint given at [{}]", self.names()));
        } else if let Request::HashKV(_) = request {
            let error = self.error.take();
            self.end_with_error(hash_list(show, &self.hashes), error.as_deref());
        } else if let Request::Defragment(_) = request {
            self.end(Ok(String::new()));
        } else {
            self.end(status_list(show, &self.statuses));
        }
        Vec::new()
    }

    fn end_of_health(&mut self) {
        let output = if self.call.show.format == Format::Simple {
            for (stream, text) in self.healths.iter().map(Health::simple) {
                self.printed.put(stream, text);
            }
            Ok(String::new())
        } else {
            health_list(self.call.show, &self.healths)
        };
        let is_unhealthy = self.healths.iter().any(|health| !health.error.is_empty());
        self.end_with_error(output, is_unhealthy.then_some("unhealthy cluster"));
    }

    /// Prints the answers of the endpoints, then the error if one has failed. etcdctl doesn't get that far if it can't
    /// print the answers.
    fn end_with_error(&mut self, output: Result<String, ShowError>, error: Option<&str>) {
        let error = error.filter(|_| output.is_ok());
        self.end(output);
        if let Some(error) = error {
            self.fail(EXIT_ERROR, error);
        }
    }

    fn end(&mut self, output: Result<String, ShowError>) {
        self.printed.show(output);
        self.stage = CallStage::Over;
    }

    fn fail(&mut self, code: u8, message: &str) {
        self.end(Err(ShowError::new(code, message)));
    }

    /// Handles an answer if the command has a sequence of requests. Returns false for its last answer, and for other commands.
    fn continues(&mut self, answer: &Result<&Response, String>) -> bool {
        let answered = self.sequence.pop_front();
        match (answer, &answered) {
            (Ok(Response::Alarm(listed)), None) if self.call.disarms => {
                let action = AlarmRequest::DEACTIVATE;
                for &AlarmMember { member_id, alarm } in &listed.alarms {
                    let disarm = AlarmRequest { action, member_id, alarm };
                    self.sequence.push_back(Request::Alarm(disarm));
                }
            }
            (Ok(Response::Alarm(cleared)), Some(_)) => {
                self.disarmed.extend_from_slice(&cleared.alarms)
            }
            // etcdctl creates the role and grants it, if that's all that is missing
            (Err(error), None) if *error == RpcError::RootRoleNotExist.to_string() => {
                self.sequence.extend([
                    Request::AuthRoleAdd(AuthRoleAddRequest { name: ROOT.into() }),
                    Request::AuthUserGrantRole(AuthUserGrantRoleRequest {
                        user: ROOT.into(),
                        role: ROOT.into(),
                    }),
                    self.call.request.clone(),
                ])
            }
            (Ok(Response::AuthUserGet(user)), None) if self.call.show.detail => {
                let name = pick!(&self.call.request, Request::AuthUserGet(get) => &*get.name)
                    .unwrap_or_default();
                self.printed.put(Stream::Out, format!("User: {name}\n"));
                let get = |role| Request::AuthRoleGet(AuthRoleGetRequest { role });
                self.sequence.extend(user.roles.iter().cloned().map(get));
            }
            (Ok(role), Some(get @ Request::AuthRoleGet(_))) => {
                self.printed.put(Stream::Out, "\n");
                self.printed
                    .show(Call { show: self.call.show, ..Call::new(get.clone()) }.print(role));
            }
            (Ok(_), _) => {}
            (Err(_), _) => self.sequence.clear(),
        }
        !self.sequence.is_empty()
    }

    /// Adds a line to the client's own log.
    pub(crate) fn log(&mut self, line: String) {
        self.printed.put(Stream::Log, line);
    }

    /// Returns true if this is `endpoint health`, which has a separate client for each endpoint.
    pub(crate) fn is_health(&self) -> bool {
        self.stage == CallStage::Health
    }

    /// Returns the host by which gRPC names a client's target.
    pub(crate) fn target(&self, via: Via) -> String {
        let has_own_client = self.call.show.release.dials_each_endpoint()
            || matches!(self.stage, CallStage::Leader(_) | CallStage::Health);
        match via {
            Via::One(at) if has_own_client => {
                self.endpoints.get(at).map(Endpoint::authority).unwrap_or_default()
            }
            Via::One(_) | Via::All => self.first.clone(),
        }
    }

    /// Returns why there is no connection for a request: the error of the endpoint that was tried last.
    pub(crate) fn refusal(&self, via: Via) -> String {
        let (last, first) = match via {
            Via::One(at) => (self.endpoints.get(at), self.endpoints.get(at)),
            Via::All => (self.endpoints.last(), self.endpoints.first()),
        };
        let secure = self.call.encrypts || first.is_some_and(|first| is_secure(&first.name));
        last.map(|last| refusal(&last.address(), secure)).unwrap_or_default()
    }
}

impl Health {
    /// `-w simple`
    fn simple(&self) -> (Stream, String) {
        let Health { endpoint, took, error } = self;
        if error.is_empty() {
            let took = go_duration(*took);
            let what = "is healthy: successfully committed proposal: took =";
            (Stream::Out, format!("{endpoint} {what} {took}\n"))
        } else {
            let what = "is unhealthy: failed to commit proposal:";
            (Stream::Err, format!("{endpoint} {what} {error}\n"))
        }
    }
}

/// The prompts of `txn --interactive`, one for each part. Here the whole input is known before the command starts, so
/// they're printed together.
const PROMPTS: &str =
    "compares:\nsuccess requests (get, put, del):\nfailure requests (get, put, del):\n";
const UNFITTING: &str = "the answer is to something else";

impl Endpoint {
    /// Returns the endpoint's name or, if that's a member's name, the address where the member listens.
    fn address(&self) -> String {
        match node(&self.name) {
            Ok(machine) => authority(&client_url(machine)),
            Err(_) => self.name.clone(),
        }
    }

    /// Returns the address without its scheme, such as `127.0.0.1:23791`.
    fn authority(&self) -> String {
        authority(&self.address())
    }
}

#[cfg(test)]
mod tests;
