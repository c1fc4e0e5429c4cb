//! The election service of a member (`server/etcdserver/api/v3election/election.go`). It only runs the client's election recipe
//! on the server. Candidates and observers are the engine's own programs, and every other call is a single request.

use super::{
    Session, alike,
    gateway::translated,
    transcript::{plain, request, response_json},
};
use engine::{
    base::{MachineId, Time},
    etcd::{
        etcdctl::{Call, Format, Show, Task},
        server::Request,
    },
    sim::{Action, ClientId},
};
use serde_json::{Value, json};

/// A candidate, and the store's revision when its campaign started.
#[derive(Clone, Copy)]
pub struct Candidate {
    client: ClientId,
    revision: i64,
}

impl Session {
    /// Runs one call and compares the result.
    pub fn election(&mut self, method: &str, line: &Value) -> Result<(), String> {
        let asked = &line["req"];
        let name = asked["name"].as_str().unwrap_or_default();
        let leader = &asked["leader"];
        let got = match method {
            "Campaign" => self.campaign(asked)?,
            "Observe" => return self.observe(name, &line["recv"]),
            "Leader" => {
                let first = json!({ "key": format!("{name}/"), "range_end": format!("{name}0"),
                    "sort_order": "ASCEND", "sort_target": "CREATE", "limit": 1 });
                match self.answer("KV.Range", &first) {
                    Ok(found) if found["kvs"].is_null() => refused("election: no leader"),
                    Ok(found) => json!({ "header": found["header"], "kv": found["kvs"][0] }),
                    Err(error) => refused(&error),
                }
            }
            _ if !leader.is_object() => refused("\"leader\" field must be provided"),
            "Proclaim" => {
                let value = asked.get("value").cloned().unwrap_or(json!(""));
                let put = json!({ "key": leader["key"], "value": value, "lease": leader["lease"] });
                let done = self.if_leader(leader, json!({ "request_put": put }))?;
                match done["succeeded"] == true {
                    true => json!({ "header": done["header"] }),
                    false => refused("election: not leader"),
                }
            }
            "Resign" => {
                let delete = json!({ "request_delete_range": { "key": leader["key"] } });
                json!({ "header": self.if_leader(leader, delete)?["header"] })
            }
            _ => return Err(format!("no such call: {method}")),
        };
        let want = line.get("error").map_or_else(|| plain(&line["resp"]), Value::clone);
        if alike(&want, &got) { Ok(()) } else { Err(format!("expected {want}, got {got}")) }
    }

    /// Starts a campaign with a lease, and leaves it waiting.
    pub fn stand(&mut self, name: &str, lease: i64, value: &str) -> Result<Candidate, String> {
        let task = Task::Campaign { name: name.into(), proposal: value.into(), lease };
        let machine = self.world.machine(MachineId(1));
        let server = machine.and_then(|machine| machine.server.as_ref()).ok_or("it is down")?;
        let revision = server.store().revision();
        Ok(Candidate { client: self.program(task)?, revision })
    }

    /// Starts a program with a client of its own. It prints JSON.
    fn program(&mut self, task: Task) -> Result<ClientId, String> {
        self.clients += 1;
        let (client, task) = (self.clients, Some(task));
        let show = Show { format: Format::Json, ..Show::default() };
        let call = Call { task, show, ..Call::new(Request::LeaseLeases(Default::default())) };
        self.act(Action::Call { client, call: Box::new(call) })?;
        Ok(client)
    }

    fn campaign(&mut self, asked: &Value) -> Result<Value, String> {
        let text = |name: &str| asked[name].as_str().unwrap_or_default().to_string();
        let (name, value) = (text("name"), text("value"));
        let lease = asked["lease"].as_i64().unwrap_or_default();
        let known = self.candidates.remove(&(name.clone(), lease, value.clone()));
        let candidate = match known {
            Some(candidate) => candidate,
            None => self.stand(&name, lease, &value)?,
        };
        self.pass(Time::from_ms(500));
        let state = self.world.client(candidate.client).ok_or("a client that is gone")?;
        let running = state.commands().find_map(|(_, running)| running.printed());
        let printed = running.or(state.printed(1)).cloned().unwrap_or_default();
        if let Some(error) = printed.stderr().trim().strip_prefix("Error: ") {
            return Ok(refused(error));
        }
        let out: Value = serde_json::from_str(&printed.stdout()).unwrap_or_default();
        let kv = translated(&out["kvs"][0]);
        let created = kv["create_revision"].as_i64().unwrap_or_default();
        let mut leader =
            json!({ "name": name, "key": kv["key"], "rev": created, "lease": kv["lease"] });
        if name.is_empty() {
            leader.as_object_mut().map(|leader| leader.remove("name"));
        }
        // the header comes from the transaction that created the candidate's key, even if the candidate waited for a long time
        let revision = created.max(candidate.revision);
        Ok(json!({ "header": { "revision": revision }, "leader": leader }))
    }

    /// Compares the output of an observer since the last call.
    fn observe(&mut self, name: &str, want: &Value) -> Result<(), String> {
        let client = match self.observers.get(name) {
            Some((client, _)) => *client,
            None => self.program(Task::Observe { name: name.into() })?,
        };
        self.pass(Time::from_ms(500));
        let state = self.world.client(client).ok_or("a client that is gone")?;
        let running = state.commands().find_map(|(_, running)| running.printed());
        let printed = running.map(|printed| printed.stdout()).unwrap_or_default();
        let seen = self.observers.get(name).map_or(0, |(_, seen)| *seen);
        let one = |line: &str| {
            let out: Value = serde_json::from_str(line).unwrap_or_default();
            let header = json!({ "revision": out["header"]["revision"] });
            json!({ "header": header, "kv": translated(&out["kvs"][0]) })
        };
        let got: Value = printed.lines().skip(seen).map(one).collect();
        self.observers.insert(name.into(), (client, printed.lines().count()));
        let want = plain(want);
        if alike(&want, &got) { Ok(()) } else { Err(format!("expected {want}, got {got}")) }
    }

    /// Runs an operation only if this leader's key still has its create revision.
    fn if_leader(&mut self, leader: &Value, op: Value) -> Result<Value, String> {
        let compare = json!({ "key": leader["key"], "target": "CREATE", "result": "EQUAL",
            "create_revision": leader["rev"] });
        self.answer("KV.Txn", &json!({ "compare": [compare], "success": [op] }))
    }

    fn answer(&mut self, api: &str, asked: &Value) -> Result<Value, String> {
        match self.ask(request(api, asked)?)? {
            Ok(response) => Ok(response_json(&response)),
            Err(error) => Err(error.to_string()),
        }
    }
}

/// Returns an error of the recipe, which has no code of its own.
fn refused(message: &str) -> Value {
    json!({ "code": "UNKNOWN", "num": 2, "msg": message })
}

/// Reads `Campaign(el, 0xb, B) in background`.
pub fn waits_to_be_elected(note: &str) -> Option<(&str, i64, &str)> {
    let (inside, _) = note.strip_prefix("Campaign(")?.split_once(") in background")?;
    let mut parts = inside.split(", ");
    let (name, lease, value) = (parts.next()?, parts.next()?.strip_prefix("0x")?, parts.next()?);
    Some((name, i64::from_str_radix(lease, 16).ok()?, value))
}
