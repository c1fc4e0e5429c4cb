//! Reads a recording into steps.

use serde_json::Value;
use std::collections::BTreeMap;

/// The level and the message of each line, by member.
pub type Logged = BTreeMap<String, Vec<(String, String)>>;

#[derive(Default)]
pub struct Step {
    pub name: String,
    /// Seconds since the start of the recording.
    pub begins: f64,
    pub ends: f64,
    /// What the recorder did and saw.
    pub events: Vec<Value>,
    pub logged: Logged,
    /// The same lines with all their fields.
    pub rows: Vec<Value>,
    /// The arguments of each member's process, if one has started.
    pub args: BTreeMap<String, Vec<String>>,
    /// The commands with their results. They have an order, but no times.
    pub commands: Vec<Value>,
}

pub fn text<'a>(value: &'a Value, key: &str) -> &'a str {
    value[key].as_str().unwrap_or_default()
}

pub fn texts(list: &Value) -> Vec<String> {
    list.as_array().into_iter().flatten().filter_map(Value::as_str).map(String::from).collect()
}

pub fn read(logs: &str, tables: &str) -> Vec<Step> {
    let parse = |text: &str| -> Vec<Value> {
        text.lines().map(|line| serde_json::from_str(line).expect("a line of JSON")).collect()
    };
    let (rows, mut steps) = (parse(logs), Vec::<Step>::new());
    for event in rows.iter().map(|row| &row["event"]).filter(|event| event.is_object()) {
        let at = event["t"].as_f64().unwrap_or_default();
        steps.last_mut().into_iter().for_each(|step| step.ends = at);
        if event["event"] == "step" {
            let name = text(event, "step").into();
            steps.push(Step { name, begins: at, ends: at, ..Step::default() });
        } else if let Some(step) = steps.last_mut() {
            step.events.push(event.clone());
        }
    }
    let mut member = "";
    for row in rows.iter().filter(|row| row["msg"].is_string()) {
        // a few lines have a field `member` of their own, which has replaced the recorder's
        member = Some(text(row, "member")).filter(|it| is_name(it)).unwrap_or(member);
        let Some(step) = steps.iter_mut().find(|step| row["step"] == step.name) else { continue };
        let line = (text(row, "level").into(), text(row, "msg").into());
        step.logged.entry(member.into()).or_default().push(line);
        step.rows.push(row.clone());
        if row["args"].is_array() {
            step.args.insert(member.into(), texts(&row["args"]));
        }
    }
    for row in parse(tables) {
        let step = steps.iter_mut().find(|step| row["step"] == step.name);
        step.expect("a command belongs to a step").commands.push(row);
    }
    steps
}

fn is_name(word: &str) -> bool {
    word.strip_prefix('n').is_some_and(|number| number.parse::<u8>().is_ok())
}

impl Step {
    /// Returns true if a command has listed the alarm for a full database.
    pub fn shows_full_database(&self) -> bool {
        self.commands.iter().any(|it| text(it, "stdout").contains("NOSPACE"))
    }

    pub fn has_line(&self, member: &str, part: &str) -> bool {
        self.logged.get(member).into_iter().flatten().any(|(_, msg)| msg.contains(part))
    }

    /// Returns the events in which a process starts.
    pub fn starts(&self) -> impl Iterator<Item = &Value> {
        self.events.iter().filter(|it| it["event"] == "start" && it["member"].is_string())
    }

    /// Returns true if the first process of this step finds a data directory.
    pub fn restarts_first(&self) -> bool {
        let first = self.starts().next().map_or("", |start| text(start, "member"));
        ["already been initialized", "already initialized"]
            .iter()
            .any(|it| self.has_line(first, it))
    }

    /// Returns the flags of a start, without their dashes. Those that every recorded process has are left out.
    pub fn flags(&self, start: &Value) -> Vec<String> {
        let all = self.args.get(text(start, "member")).cloned();
        let token = all.iter().flatten().position(|arg| arg == "--initial-cluster-token");
        let own = all.zip(token).map(|(all, at)| all[at + 2..].to_vec());
        let own = own.unwrap_or_else(|| texts(&start["flags"]));
        own.iter().map(|flag| flag.trim_start_matches('-').to_string()).collect()
    }

    /// Returns the members that became the leader, in the order of their terms.
    pub fn leaders(&self) -> Vec<String> {
        let mut elected = Vec::new();
        for (member, lines) in &self.logged {
            let terms =
                lines.iter().filter_map(|(_, msg)| msg.split_once(" became leader at term "));
            elected.extend(terms.map(|(_, term)| (term.parse::<u64>().ok(), member.clone())));
        }
        elected.sort();
        elected.into_iter().map(|(_, member)| member).collect()
    }
}
