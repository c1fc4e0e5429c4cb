//! The log of each member: the lines that an operator of a real cluster would have, and nothing else.
//!
//! Every decision of the engine is a typed value. One file per subject matches its decisions exhaustively and returns the lines
//! that the member's release writes at that place, if any, with their level, source file and fields. A line number after the file name
//! means that the line was read off a real 3.5.16. Raft's lines are the `Display` of its decisions, and all go through one
//! function of the server.
//!
//! A [`Line`] is a value. [`form`] prints it in two forms, and [`read`] finds the newest lines of a recorded world.
//!
//! Left out are lines about things that don't exist here: gRPC's own, and most of what etcd logs about leases and about the
//! transport's streams. Fields with sizes that only the real encoding knows are left out too.

mod admin;
pub mod form;
mod hashes;
mod member;
mod moved;
mod network;
mod process;
mod raft;
pub mod read;
mod refusal;
mod routine;
mod server;
mod snapshot;
mod start;
mod store;
mod version;

use crate::{
    base::{MachineId, NONE, NodeId, Release, SmallMap, Time, V3_5_16},
    etcd::{
        etcdctl::{humanize_bytes, parse::value::go_duration},
        raft::trace::Level as RaftLevel,
        server::Quota,
    },
    sim::{AutoCompaction, Moment, MomentId, Scenario, Trace, What, World},
};
use std::fmt;

/// The severity of a line, with zap's names.
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Level {
    /// Not in a production log.
    Debug,
    /// The default of `--log-level`.
    #[default]
    Info,
    Warn,
    Error,
    /// The process ends with a Go panic.
    Panic,
    /// The process ends.
    Fatal,
}

impl Level {
    /// All levels, the lowest first.
    pub const ALL: [Level; 6] =
        [Level::Debug, Level::Info, Level::Warn, Level::Error, Level::Panic, Level::Fatal];

    /// Returns the word that `--log-level` uses for the level.
    pub fn name(self) -> &'static str {
        ["debug", "info", "warn", "error", "panic", "fatal"][self as usize]
    }
}

impl fmt::Display for Level {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}

impl From<RaftLevel> for Level {
    fn from(level: RaftLevel) -> Level {
        match level {
            RaftLevel::Debug => Level::Debug,
            RaftLevel::Info => Level::Info,
            RaftLevel::Warn => Level::Warn,
            RaftLevel::Error => Level::Error,
        }
    }
}

/// The value of a field in a line.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Value {
    Text(String),
    Number(u64),
    Signed(i64),
    Bool(bool),
    Texts(Vec<String>),
}

/// The names and values of a line's fields, in order.
type Fields = Vec<(&'static str, Value)>;

/// The content of a line, without its time and its member.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct LogLine {
    pub level: Level,
    /// The name of the logger, if it has one: `raft`.
    pub logger: Option<&'static str>,
    /// The source file in etcd that logs the line.
    pub caller: &'static str,
    pub msg: String,
    pub fields: Vec<(&'static str, Value)>,
}

/// One line of a member's log.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Line {
    /// The moment that caused the line.
    pub moment: MomentId,
    pub at: Time,
    pub member: MachineId,
    pub said: LogLine,
}

/// The values that lines need in addition to those of the decision.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Setting {
    pub cluster_id: u64,
    pub heartbeat: Time,
    /// `ReqTimeout` in etcd.
    pub request_timeout: Time,
    pub auto_compaction: AutoCompaction,
    pub quota: Quota,
    /// The members that were on each machine.
    members: Members,
    /// The releases that were on each machine, each with its first moment.
    releases: SmallMap<MachineId, Vec<(MomentId, &'static Release)>>,
    /// The flags that each machine's processes had, each list with its first moment.
    flags: SmallMap<MachineId, Vec<(MomentId, Vec<String>)>>,
}

/// For each machine: its members, and the moment since which each was there.
type Members = SmallMap<MachineId, Vec<(MomentId, NodeId)>>;

impl Setting {
    /// Reads the settings of a world.
    pub fn new(world: &World) -> Setting {
        let Scenario { timings, .. } = world.scenario();
        let election = Time(timings.heartbeat.us() * timings.election_ticks);
        Setting {
            cluster_id: world.machines().next().map_or(0, |machine| machine.cluster_id()),
            heartbeat: timings.heartbeat,
            request_timeout: Time::from_ms(5000) + election + election,
            auto_compaction: world.scenario().upkeep.auto_compaction,
            quota: world.scenario().upkeep.quota,
            members: world.machines().map(|m| (m.id, m.members().to_vec())).collect(),
            releases: world.machines().map(|m| (m.id, m.releases.clone())).collect(),
            flags: world.machines().map(|m| (m.id, m.past_flags.clone())).collect(),
        }
    }

    /// Returns the release that was on a machine at a moment.
    pub fn release_at(&self, machine: MachineId, moment: MomentId) -> &'static Release {
        let mut releases = self.releases.get(&machine).into_iter().flatten();
        releases.rfind(|(since, _)| *since <= moment).map_or(&V3_5_16, |(_, release)| release)
    }

    /// Returns the flags of the process that was on a machine at a moment.
    fn flags_at(&self, machine: MachineId, moment: MomentId) -> &[String] {
        let mut lists = self.flags.get(&machine).into_iter().flatten();
        lists.rfind(|(since, _)| *since <= moment).map_or(&[], |(_, flags)| flags)
    }

    /// Returns the member that was on a machine at a moment.
    fn member_at(&self, machine: MachineId, moment: MomentId) -> NodeId {
        let members = self.members.get(&machine).map_or(&[][..], Vec::as_slice);
        let until = members.partition_point(|(since, _)| *since <= moment).max(1);
        members.get(until - 1).map_or(NONE, |(_, member)| *member)
    }
}

/// Collects the lines that one member logs for one decision.
struct LogWriter<'a> {
    setting: &'a Setting,
    machine: MachineId,
    member: NodeId,
    release: &'static Release,
    flags: &'a [String],
    lines: Vec<LogLine>,
}

impl LogWriter<'_> {
    /// The member's ID, as etcd prints IDs.
    fn me(&self) -> Value {
        id(self.member)
    }

    /// The version of the member's server.
    fn server_version(&self) -> Value {
        text(self.release)
    }

    fn name(&self) -> String {
        let given = crate::sim::process::flags::name(self.flags);
        given.map_or_else(|| self.machine.to_string(), String::from)
    }

    fn quota(&self) -> Quota {
        crate::sim::process::flags::quota(self.flags).unwrap_or(self.setting.quota)
    }

    fn cluster(&self) -> Value {
        id(self.setting.cluster_id)
    }

    fn log(&mut self, level: Level, caller: &'static str, msg: &str, fields: Fields) {
        self.lines.push(LogLine { level, logger: None, caller, msg: msg.to_string(), fields });
    }

    fn debug(&mut self, caller: &'static str, msg: &str, fields: Fields) {
        self.log(Level::Debug, caller, msg, fields);
    }

    fn info(&mut self, caller: &'static str, msg: &str, fields: Fields) {
        self.log(Level::Info, caller, msg, fields);
    }

    fn warn(&mut self, caller: &'static str, msg: &str, fields: Fields) {
        self.log(Level::Warn, caller, msg, fields);
    }
}

/// Returns the lines that etcd would log for one decision. Most decisions have none.
pub fn log_lines(setting: &Setting, moment: MomentId, trace: &Trace) -> Vec<LogLine> {
    let (machine, member) = (trace.member, setting.member_at(trace.member, moment));
    let (release, flags) = (setting.release_at(machine, moment), setting.flags_at(machine, moment));
    let mut writer = LogWriter { setting, machine, member, release, flags, lines: Vec::new() };
    match &trace.what {
        What::Server(trace) => server::log(&mut writer, trace),
        // clients have their own logs
        What::Client(_) => {}
        What::Network(trace) => network::log(&mut writer, trace),
        What::Machine(trace) => process::log_machine(&mut writer, trace),
    }
    if !writer.release.has_known_line_numbers() {
        writer.lines.iter_mut().for_each(|line| line.caller = moved::file(line, writer.release));
    }
    writer.lines
}

/// Returns all lines of a moment, in order.
pub fn lines(setting: &Setting, id: MomentId, moment: &Moment) -> Vec<Line> {
    let of = |trace: &Trace| {
        let (member, at) = (trace.member, moment.at);
        let line = move |said| Line { moment: id, at, member, said };
        log_lines(setting, id, trace).into_iter().map(line)
    };
    moment.traces.iter().flat_map(of).collect()
}

fn text(text: impl fmt::Display) -> Value {
    Value::Text(text.to_string())
}

/// Formats the ID of a member or a cluster as etcd does (`types.ID`).
fn id(id: u64) -> Value {
    text(format_args!("{id:x}"))
}

/// Formats a duration as Go does.
fn span(span: Time) -> Value {
    text(go_duration(span))
}

/// Formats a number of bytes for people, such as `2.1 GB`.
fn size(bytes: u64) -> Value {
    text(humanize_bytes(bytes as i64))
}
