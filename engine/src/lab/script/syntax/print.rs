//! Prints a [`Command`] or an [`Action`] as a line. The page shows such a line for every click. The line parses back
//! to the same command.

use super::{quoted::quote, scenario};
use crate::{
    base::MachineId,
    etcd::{
        etcdctl::Call,
        raft::{ConfChangeTransition, ConfChangeType},
        server::{ClusterState, Request},
    },
    lab::insight::kubernetes,
    lab::script::{
        Command, Goal, MemberAction, TERMINAL, Which, Why,
        verbs::{self, with_row},
    },
    sim::Action,
};
use std::fmt;

/// Returns the line of an action.
pub fn action(action: &Action) -> String {
    Command::from(action).to_string()
}

/// Returns an action's line for a reader. A real program's message becomes the command that's closest to it, and
/// passwords from a prompt are left out.
pub fn readable(of: &Action) -> String {
    if let Some((client, sent)) = of.relayed() {
        return format!("c{client}: {}", request(sent));
    }
    let Action::Call { client, call } = of else { return action(of) };
    Command::Call { client: *client, call: Box::new(call.without_passwords()) }.to_string()
}

/// Returns the command that's closest to a request, for a reader.
pub fn request(request: &Request) -> String {
    call(&Call::new(kubernetes::readable(request)).without_passwords())
}

/// Returns the line of an etcdctl call, without the word `etcdctl`.
pub fn call(call: &Call) -> String {
    let words: Vec<String> = call.words().iter().map(|word| quote(word)).collect();
    let input = call.input();
    // a shell adds a line end to a word that it passes as input
    let word = input.strip_suffix(b"\n").unwrap_or(&input);
    let input = (!input.is_empty()).then(|| format!(" <<<{}", quote(word)));
    let place = call.typed_at.map(|machine| format!("{machine}: ")).unwrap_or_default();
    place + &words.join(" ") + &input.unwrap_or_default()
}

impl fmt::Display for Command {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Command::Cluster(start) => write!(f, "cluster {}", scenario::words(start)),
            Command::Call { client, call: what } => {
                what.settings
                    .iter()
                    .try_for_each(|setting| write!(f, "{} ", quote(setting.as_bytes())))?;
                match *client {
                    TERMINAL => f.write_str(&call(what)),
                    client => write!(f, "c{client}: {}", call(what)),
                }
            }
            Command::Load { client: TERMINAL, load } => write!(f, "load {load}"),
            Command::Load { client, load } => write!(f, "c{client}: load {load}"),
            Command::Link { action, from, to, both } => {
                let arrow = if *both { "" } else { "-> " };
                write!(f, "{} {from} {arrow}{to}", action.name())
            }
            Command::Member { action, who } => {
                write!(f, "{} {who}{}", action.name(), state(*action))
            }
            Command::Act(action) => act(action, f),
            Command::Run(span) => write!(f, "run {span}"),
            Command::RunUntil { goal, limit } => {
                write!(f, "run until {goal}")?;
                if *limit == Goal::LIMIT { Ok(()) } else { write!(f, " --limit={limit}") }
            }
            Command::PauseWhen(Some(clause)) => write!(f, "pause when {clause}"),
            Command::PauseWhen(None) => f.write_str("pause when never"),
            Command::Step(moments) => write!(f, "step {moments}"),
            Command::SeekMoment(moment) => write!(f, "seek {moment}"),
            Command::SeekTime(time) => write!(f, "seek {time}"),
            Command::Status => f.write_str("status"),
            Command::Log(member) => write!(f, "log {member}"),
            Command::Metrics(member, None) => write!(f, "metrics {member}"),
            Command::Metrics(member, Some(text)) => {
                write!(f, "metrics {member} {}", quote(text.as_bytes()))
            }
            Command::Alerts => f.write_str("alerts"),
            Command::Export { member, older } => {
                write!(f, "export {member}{}", if *older { " --for=3.4" } else { "" })
            }
            Command::Wal { member, dump: false } => write!(f, "wal {member}"),
            Command::Wal { member, dump: true } => write!(f, "wal {member} --dump"),
            Command::Logs(logs) => write!(f, "journal{logs}"),
            Command::Why(question) => write!(f, "why{question}"),
            Command::Path(Which::Newest) => f.write_str("path"),
            Command::Path(Which::Of(client)) => write!(f, "path c{client}"),
            Command::Path(Which::SentAt(moment)) => write!(f, "path {moment}"),
            Command::Path(Which::Events) => f.write_str("path events"),
            Command::Path(Which::Lease) => f.write_str("path lease"),
            Command::Jobs(None) => f.write_str("jobs"),
            Command::Jobs(Some(client)) => write!(f, "jobs c{client}"),
            Command::WhatIf(question) => question.fmt(f),
            Command::Help(None) => f.write_str("help"),
            Command::Help(Some(name)) => write!(f, "help {name}"),
            Command::Usage(words) => {
                let flags = words.iter().any(|word| word.starts_with('-'));
                write!(f, "etcdctl help{}", if flags { " --" } else { "" })?;
                words.iter().try_for_each(|word| write!(f, " {}", quote(word.as_bytes())))
            }
            Command::Expect(clause) => write!(f, "expect {clause}"),
            Command::About(command) => f.write_str(command),
        }
    }
}

impl fmt::Display for Why {
    /// Writes the words after `why`, with a space before them.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Why::Pending => Ok(()),
            Why::NoLeader => f.write_str(" no-leader"),
            Why::NotLeader(member) => write!(f, " {member} not-leader"),
            Why::Entry { index, leader: None } => write!(f, " entry {index}"),
            Why::Entry { index, leader: Some(leader) } => write!(f, " entry {index} {leader}"),
            Why::Txn => f.write_str(" txn"),
            Why::Read(TERMINAL) => f.write_str(" read"),
            Why::Read(client) => write!(f, " read c{client}"),
        }
    }
}

impl fmt::Display for Goal {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Goal::Trace { name, member: None } => f.write_str(name),
            Goal::Trace { name, member: Some(id) } => write!(f, "{name} {id}"),
            Goal::Holds(clause) => write!(f, "{clause}"),
            Goal::Leader => f.write_str("leader"),
            Goal::Idle => f.write_str("idle"),
            Goal::Commit => f.write_str("commit"),
        }
    }
}
same_in_every_language!(Goal);

fn act(action: &Action, f: &mut fmt::Formatter<'_>) -> fmt::Result {
    match action {
        Action::Crash { member } => write!(f, "crash {member}"),
        Action::Shutdown { member } => write!(f, "shutdown {member}"),
        Action::Wipe { member, state: cluster } => {
            write!(f, "wipe {member}{}", state(MemberAction::Wipe(*cluster)))
        }
        Action::Load { client, load } => write!(f, "request c{client} load {load}"),
        Action::Type { client, command, line } => {
            write!(f, "type c{client} {command} {}", quote(line.as_bytes()))
        }
        Action::Cancel { client, command: None } => write!(f, "cancel c{client}"),
        Action::Cancel { client, command: Some(number) } => write!(f, "cancel c{client} {number}"),
        Action::Pause { member } => write!(f, "pause {member}"),
        Action::Resume { member } => write!(f, "resume {member}"),
        Action::PauseClient { client } => write!(f, "pause c{client}"),
        Action::ResumeClient { client } => write!(f, "resume c{client}"),
        Action::Start { member } => write!(f, "start {member}"),
        Action::ProposeConfChange { member, changes, transition } => {
            write!(f, "propose-conf-change {member}{}", conf_changes(changes))?;
            match transition {
                ConfChangeTransition::Auto => Ok(()),
                ConfChangeTransition::JointImplicit => f.write_str(" --transition=implicit"),
                ConfChangeTransition::JointExplicit => f.write_str(" --transition=explicit"),
            }
        }
        Action::Campaign { member } => write!(f, "campaign {member}"),
        Action::Isolate { member } => write!(f, "isolate {member}"),
        Action::Partition { groups } => write!(f, "partition {}", members(groups)),
        Action::Loss { per_mille } => write!(f, "loss {}", percent(*per_mille)),
        Action::LinkLoss { ends: [a, b], per_mille } => {
            write!(f, "loss {a} {b} {}", percent(*per_mille))
        }
        Action::Latency { min, max } => write!(f, "latency {min} {max}"),
        Action::ZoneLatency { zones, min, max } => {
            // two names without a bar would mean the pair
            let bar = if zones.len() == 1 { " |" } else { "" };
            write!(f, "latency {}{bar} {min} {max}", members(zones))
        }
        Action::Restart { member, how } => f.write_str(&super::restart::line(*member, how)),
        Action::FsyncFails { member } => write!(f, "fsync {member} fails"),
        Action::Fsync { member, min, max } => write!(f, "fsync {member} {min} {max}"),
        Action::Request { client, request, endpoints, timeout } => {
            let request = Call::new(request.clone());
            let words = Call { endpoints: endpoints.clone(), timeout: *timeout, ..request };
            write!(f, "request c{client} {}", call(&words))
        }
        Action::Relay { client, request, relayed } => {
            f.write_str(&super::grpc::line(*client, request, relayed))
        }
        Action::Call { .. }
        | Action::Cut { .. }
        | Action::Mend { .. }
        | Action::Hold { .. }
        | Action::Release { .. } => write!(f, "{}", Command::from(action)),
        with_row!() => f.write_str(&verbs::words(action).join(" ")),
    }
}

/// Returns the flag of `wipe` for a member that starts a new cluster; empty if it joins the existing one.
fn state(action: MemberAction) -> &'static str {
    if action == MemberAction::Wipe(ClusterState::New) { " --state=new" } else { "" }
}

/// `10%`, `2.5%`
pub(crate) fn percent(per_mille: u32) -> String {
    match per_mille % 10 {
        0 => format!("{}%", per_mille / 10),
        tenths => format!("{}.{tenths}%", per_mille / 10),
    }
}

/// ` v4 l5 r2`, each with a space before it.
fn conf_changes(changes: &[(ConfChangeType, MachineId)]) -> String {
    changes.iter().map(|(kind, machine)| format!(" {}{}", sign(*kind), machine.0)).collect()
}

/// Returns the letter for a kind of change. It's written before the member's number.
pub(crate) fn sign(kind: ConfChangeType) -> char {
    match kind {
        ConfChangeType::AddNode => 'v',
        ConfChangeType::AddLearnerNode => 'l',
        ConfChangeType::RemoveNode => 'r',
        ConfChangeType::UpdateNode => 'u',
    }
}

fn members(groups: &[Vec<MachineId>]) -> String {
    let group = |ids: &Vec<MachineId>| {
        let names: Vec<String> = ids.iter().map(MachineId::to_string).collect();
        names.join(" ")
    };
    groups.iter().map(group).collect::<Vec<_>>().join(" | ")
}
