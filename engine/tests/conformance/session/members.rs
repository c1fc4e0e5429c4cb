//! The members of a recorded session: their names, their addresses, and the steps that start and stop them.
//!
//! The recorder calls the first member `n1`, and those that are added `m2`, `m3` and so on. Its ports are lower than ours by one.

use super::Session;
use engine::{
    base::{MachineId, NodeId, Time},
    etcd::server::EtcdServer,
    sim::Action,
};
use serde_json::{Value, json};

impl Session {
    /// Returns the process on a machine, if it's running.
    pub fn server(&self, member: MachineId) -> Option<&EtcdServer> {
        self.world.machine(member)?.server.as_ref()
    }

    /// Returns the machine of a member that a step names, or the next machine if the member has never run.
    pub fn machine(&self, name: &Value) -> MachineId {
        let id = self.ids.get(number(name.as_str().unwrap_or_default()).wrapping_sub(1));
        let machine = self.world.machines().find(|machine| Some(&machine.member()) == id);
        machine.map_or(MachineId(self.world.members() + 1), |machine| machine.id)
    }

    /// Starts a process and waits until it's ready.
    pub fn start(&mut self, member: MachineId) -> Result<(), String> {
        let is_new = self.world.machine(member).is_none();
        self.act(if is_new { Action::Start { member } } else { Action::restart(member) })?;
        self.wait_until_ready(member)
    }

    /// Waits as the recorder does: until the member knows a leader and the cluster's version.
    pub fn wait_until_ready(&mut self, member: MachineId) -> Result<(), String> {
        let is_ready = |server: &EtcdServer| {
            server.is_ready() && server.leader().is_some() && server.cluster().version().is_some()
        };
        for _ in 0..600 {
            let was_ready = self.server(member).is_some_and(is_ready);
            self.pass(Time::from_ms(100));
            if was_ready {
                return Ok(());
            }
        }
        Err(format!("{member} isn't ready after a minute"))
    }

    /// Asks a process to stop, unless it has died, and waits until it's gone.
    pub fn stop(&mut self, member: MachineId) -> Result<(), String> {
        if self.server(member).is_some() {
            self.act(Action::Shutdown { member })?;
        }
        let is_gone = |_| {
            self.pass(Time::from_ms(20));
            self.server(member).is_none()
        };
        (0..1_000).any(is_gone).then_some(()).ok_or(format!("{member} doesn't stop"))
    }

    /// Returns a recorded request about members with our IDs and ports.
    pub fn with_ids(&self, request: &Value) -> Value {
        let mut request = move_ports(request, 1);
        for (field, value) in request.as_object_mut().into_iter().flatten() {
            if let Some(name) = value.as_str().filter(|_| ID_FIELDS.contains(&field.as_str())) {
                let known = self.ids.get(number(name).wrapping_sub(1));
                *value = json!(known.unwrap_or(&NOBODY));
            }
        }
        request
    }

    /// Returns an answer about members with the recorder's names and ports.
    pub fn with_names(&mut self, answer: &Value) -> Value {
        let mut answer = move_ports(answer, -1);
        self.name_members(&mut answer);
        answer
    }

    fn name_members(&mut self, value: &mut Value) {
        match value {
            Value::Object(fields) => {
                for (field, value) in fields.iter_mut() {
                    match value.as_u64().filter(|_| ID_FIELDS.contains(&field.as_str())) {
                        Some(id) => *value = json!(self.name(id)),
                        None => self.name_members(value),
                    }
                }
                // our processes are named after their machines
                if fields.contains_key("name")
                    && fields
                        .get("ID")
                        .is_some_and(|id| id.as_str().is_some_and(|id| id.starts_with('m')))
                {
                    fields["name"] = fields["ID"].clone();
                }
            }
            Value::Array(items) => items.iter_mut().for_each(|item| self.name_members(item)),
            Value::String(text) => {
                for id in self.ids.clone() {
                    *text = text.replace(&format!(":{id}"), &format!(":<{}>", self.name(id)));
                }
            }
            Value::Null | Value::Bool(_) | Value::Number(_) => {}
        }
    }

    fn name(&mut self, id: NodeId) -> String {
        if !self.ids.contains(&id) {
            self.ids.push(id);
        }
        match self.ids.iter().position(|known| *known == id) {
            Some(at @ 1..) => format!("m{}", at + 1),
            _ => "n1".into(),
        }
    }
}

/// Returns the number in `n1` or `m2`, and 0 for `ID#3`, which stands for an ID that no member has.
fn number(name: &str) -> usize {
    name.get(1..).and_then(|number| number.parse().ok()).unwrap_or(0)
}

/// Changes the ports of members in all addresses.
fn move_ports(value: &Value, by: i64) -> Value {
    let text = value.to_string();
    let mut parts = text.split(HOST);
    let mut moved = parts.next().unwrap_or_default().to_string();
    for part in parts {
        let port = part.get(..5).and_then(|port| port.parse::<i64>().ok());
        moved += &match port.filter(|port| (23_790..23_900).contains(port)) {
            Some(port) => format!("{HOST}{}{}", port + by, &part[5..]),
            None => format!("{HOST}{part}"),
        };
    }
    serde_json::from_str(&moved).expect("it's still JSON")
}

const HOST: &str = "127.0.0.1:";
const ID_FIELDS: [&str; 4] = ["ID", "memberID", "targetID", "leader"];
/// An ID that no member has.
const NOBODY: NodeId = 0xdead_0000_beef;
