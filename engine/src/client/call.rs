//! Parses an etcdctl command line into a request. Follows `etcdctl/ctlv3/command/*_command.go` and `global.go`, and
//! words its errors as they do.
//!
//! Left out: transport security.

use super::commands::{
    COMMANDS, CommandKind, EFFECTIVE, ETCDCTL, FORMATS, GLOBAL, NEWER, Spec, find, spec,
};
use super::dial::{RESOLVER, places};
use super::exit::{EXIT_BAD_ARGS, EXIT_BAD_CONNECTION, EXIT_BAD_FEATURE, EXIT_ERROR};
use super::flags::{ArgError, ErrorStyle, Flag, Words, next_word};
use super::send_to::SendTo;
use super::task::Task;
use super::value::{node, patience};
use super::{file, file::FileTask, kv, member, task, txn};
use crate::base::order;
use crate::base::quote::{go, lossy};
use crate::base::{MachineId, Time};
use crate::server::{
    AlarmRequest, DefragmentRequest, HashKVRequest, LeaseGrantRequest, LeaseRevokeRequest,
    MemberListRequest, MemberPromoteRequest, MemberRemoveRequest, MoveLeaderRequest, Request,
    SnapshotRequest,
};

/// A parsed etcdctl command line: the request to send, where to send it, and how to print the answer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Call {
    pub request: Request,
    pub how: SendTo,
    /// The task of a command that keeps running after its first answer. `request` is then the first of several
    /// requests.
    pub task: Option<Task>,
    /// What a `snapshot …` command does with a file on the client's machine.
    pub file: Option<FileTask>,
    /// The name that `member add` gives the new member; empty for other requests. Only etcdctl's output contains this
    /// name, because etcd learns a member's name from the member itself when that member starts.
    pub name: String,
    /// `--endpoints`; empty means all members.
    pub endpoints: Vec<MachineId>,
    /// The endpoints as they were typed, which is also how they're printed. Empty if they were typed as member names.
    pub named: Vec<String>,
    /// `--command-timeout`. If it isn't given, the scenario's timeout applies.
    pub timeout: Option<Time>,
    pub show: Show,
    /// True if the command deletes a range up to an end key without `--range`. etcdctl 3.5 then warns that 3.6 will
    /// wait before it deletes such a range.
    pub warns: bool,
    /// True for `alarm disarm`. etcdctl first lists the alarms, then disarms each of them (clientv3 `AlarmDisarm`).
    /// There are no alarms here, so the command ends after the list.
    pub disarms: bool,
    /// Flags that were given but have no effect here, with their values. For example, the lab has no TLS and no
    /// users.
    pub ignored: Vec<(&'static str, Vec<u8>)>,
    /// The member on whose machine the command was typed; `None` for your own machine.
    pub typed_at: Option<MachineId>,
    /// Variables such as `ETCDCTL_PREFIX=true` that etcdctl doesn't recognize.
    pub settings: Vec<String>,
}

/// How the answer is printed.
#[derive(Clone, Copy, Default, PartialEq, Eq, Hash, Debug)]
pub struct Show {
    /// `--write-out`
    pub format: Format,
    /// `--hex`
    pub hex: bool,
    /// `--print-value-only`
    pub value_only: bool,
    /// `txn --interactive`: print the prompts first.
    pub prompts: bool,
}

/// `--write-out`
#[derive(Clone, Copy, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Format {
    #[default]
    Simple,
    Json,
    Fields,
    Table,
    Protobuf,
}

impl Format {
    /// All formats.
    pub const ALL: [Format; 5] =
        [Format::Simple, Format::Json, Format::Fields, Format::Table, Format::Protobuf];

    /// Returns the name to write after `-w`.
    pub fn name(self) -> &'static str {
        FORMATS[self as usize]
    }
}

/// The meaning of the words after `etcdctl`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Invocation {
    Call(Box<Call>),
    /// `-h`, `help`, or a group without a command: print the usage of the command that these words name.
    Usage(Vec<String>),
    /// `version`
    Version,
}

/// Returns the commands and groups that this client has.
pub fn verbs() -> impl Iterator<Item = &'static str> {
    ETCDCTL
        .children()
        .filter(|spec| spec.kind != CommandKind::Later && spec.name != "help")
        .map(Spec::word)
}

/// Returns the words that can follow a command's first word to complete it; none if the command is complete.
pub fn subcommands(verb: &str) -> Vec<&'static str> {
    let group = spec(verb).filter(|spec| spec.kind == CommandKind::Group);
    let inside = group.into_iter().flat_map(Spec::children);
    let mut words: Vec<_> =
        inside.filter(|spec| spec.kind == CommandKind::Here).map(Spec::word).collect();
    order::sort(&mut words);
    words
}

/// Returns the flags that have an effect here, including the global ones; none for an unknown command.
pub fn flags(command: &str) -> Vec<Flag> {
    let Some(spec) = spec(command).filter(|spec| spec.kind == CommandKind::Here) else {
        return Vec::new();
    };
    let mut flags = spec.all_flags();
    let idle = |flag: &Flag| !EFFECTIVE.contains(&flag.name) && GLOBAL.contains(flag);
    flags.retain(|flag| !idle(flag) && flag.name != "help");
    flags
}

impl Call {
    /// Returns the endpoints that were given as member names. Addresses are left out because there may be no member
    /// behind them.
    pub fn members(&self) -> Vec<MachineId> {
        let is_name = |at: usize| self.named.get(at).is_none_or(|name| node(name).is_ok());
        let named = self.endpoints.iter().enumerate().filter(|(at, _)| is_name(*at));
        named.map(|(_, machine)| *machine).collect()
    }

    /// Creates a call with etcdctl's defaults.
    pub fn new(request: Request) -> Call {
        let how = SendTo::for_request(&request);
        let name = match &request {
            Request::MemberAdd(add) => member::name_of(add),
            _ => String::new(),
        };
        let warns = match &request {
            Request::DeleteRange(del) => kv::is_named_by_its_end(&del.key, &del.range_end),
            _ => false,
        };
        Call {
            request,
            how,
            task: None,
            file: None,
            name,
            endpoints: Vec::new(),
            named: Vec::new(),
            timeout: None,
            show: Show::default(),
            warns,
            disarms: false,
            ignored: Vec::new(),
            typed_at: None,
            settings: Vec::new(),
        }
    }

    /// Creates the call of a command that keeps running.
    pub fn going_on(task: Task) -> Call {
        Call { task: Some(task.clone()), ..Call::new(task.first()) }
    }

    /// Parses the words after `etcdctl`: a command, and flags before or after it. `input` is the standard input.
    ///
    /// # Errors
    /// The first mistake that etcdctl would report, or a command that isn't available here.
    pub fn read(args: &[Vec<u8>], input: Option<&[u8]>) -> Result<Invocation, ArgError> {
        let (spec, named_at) = find(args);
        if spec.kind == CommandKind::Later {
            return Err(absent(spec, named_at.last().copied().unwrap_or(0)));
        }
        if spec.name.is_empty() {
            no_command(args)?;
        }
        let words = Words::parse(args, &spec.all_flags());
        let mut words =
            words.map_err(|error| newer(spec, error).styled(ErrorStyle::WithUsage(spec.name)))?;
        let is_argument = |(at, _): &(usize, Vec<u8>)| !named_at.contains(at);
        let before = |dashes: usize| words.words[..dashes].iter().filter(|word| is_argument(word));
        words.dashes = words.dashes.map(|dashes| before(dashes).count());
        words.words.retain(is_argument);
        if spec.kind == CommandKind::Group || words.on("help") {
            return Ok(Invocation::Usage(spec.name.split_whitespace().map(String::from).collect()));
        }
        match spec.name {
            "help" => {
                Ok(Invocation::Usage(words.words.iter().map(|(_, word)| lossy(word)).collect()))
            }
            "version" => Ok(Invocation::Version),
            name => Call::from_words(name, &words, input).map(Box::new).map(Invocation::Call),
        }
    }

    /// Parses words as [`Call::read`] does, but accepts only a call.
    ///
    /// # Errors
    /// Those of [`Call::read`], and an error for words that etcdctl answers by itself, such as `version`.
    pub fn parse(args: &[Vec<u8>]) -> Result<Call, ArgError> {
        match Call::read(args, None)? {
            Invocation::Call(call) => Ok(*call),
            Invocation::Usage(_) | Invocation::Version => {
                Err(ArgError::new(0, 0, "etcdctl answers this by itself")
                    .styled(ErrorStyle::ByTheLab))
            }
        }
    }

    fn from_words(command: &str, words: &Words, input: Option<&[u8]>) -> Result<Call, ArgError> {
        let mut call = asked(command, words, input)?;
        if let SendTo::Each { cluster } = &mut call.how {
            *cluster = words.on("cluster");
        }
        call.show = show(words)?;
        call.show.prompts = command == "txn" && words.on("interactive");
        let given =
            |flag: &Flag| words.value(flag.name).map(|(value, _)| (flag.name, value.to_vec()));
        let idle = GLOBAL.iter().filter(|flag| !EFFECTIVE.contains(&flag.name));
        call.ignored = idle.filter_map(given).collect();
        resolved(words)?;
        let each = matches!(call.how, SendTo::Each { cluster: false } | SendTo::AtLeader);
        call.endpoints = match words.text("endpoints") {
            Some((text, at)) if text.is_empty() => {
                let message = "etcdclient: no available endpoints";
                return Err(ArgError::new(at, EXIT_BAD_CONNECTION, message));
            }
            Some((text, at)) => places(&text, each).map_err(|(message, remedy)| {
                ArgError::new(at, EXIT_BAD_ARGS, message).remedy(remedy)
            })?,
            None => Vec::new(),
        };
        call.named = match words.text("endpoints") {
            Some((text, _)) => text.split(',').map(str::to_string).collect(),
            None => Vec::new(),
        };
        if call.endpoints.iter().zip(&call.named).all(|(id, name)| *name == id.to_string()) {
            call.named.clear();
        }
        let timeout = words.text("command-timeout");
        call.timeout = timeout.and_then(|(text, _)| patience(&text).ok());
        Ok(call)
    }

    /// Returns true if `--command-timeout` limits this call. etcdctl gives some requests all the time they need.
    pub fn has_timeout(&self) -> bool {
        match &self.request {
            Request::Snapshot(_) => self.timeout.is_some(),
            Request::Txn(_) | Request::LeaseTimeToLive(_) | Request::LeaseLeases(_) => false,
            request => !["user ", "role "].iter().any(|group| request.command().starts_with(group)),
        }
    }

    /// Returns the name of the command that makes this call.
    pub fn command(&self) -> &'static str {
        if let Some(task) = &self.task {
            return task.command();
        }
        if let Some(file) = &self.file {
            return file.command();
        }
        match (&self.request, self.how) {
            (Request::Range(_), SendTo::Each { .. }) => "endpoint health",
            (Request::Alarm(_), _) if self.disarms => "alarm disarm",
            (request, _) => request.command(),
        }
    }
}

/// Fails if there is an unknown word in the command's place. cobra reports this before it looks at flags.
fn no_command(args: &[Vec<u8>]) -> Result<(), ArgError> {
    let at = next_word(args, 0, &ETCDCTL.all_flags());
    let dashes = args.iter().position(|word| word == b"--").unwrap_or(args.len());
    match args.get(at).filter(|_| at < dashes) {
        Some(word) => {
            let message = format!("unknown command {} for \"etcdctl\"", go(word));
            Err(ArgError::new(at, EXIT_ERROR, message).styled(ErrorStyle::WithSuggestions))
        }
        None => Ok(()),
    }
}

/// Returns the error for a command that etcdctl has but this client doesn't.
fn absent(spec: &Spec, at: usize) -> ArgError {
    let message = text!("{} isn't available here yet", spec.name);
    let here = COMMANDS.iter().filter(|spec| spec.kind == CommandKind::Here && spec.name != "help");
    let here: Vec<&str> = here.map(|spec| spec.name).collect();
    let remedy = text!("the etcdctl commands so far are {}", here.join(", "));
    ArgError::new(at, EXIT_ERROR, message).remedy(remedy).styled(ErrorStyle::ByTheLab)
}

/// Adds a hint to the error for an unknown flag if etcdctl has that flag from etcd 3.6 on.
fn newer(spec: &Spec, error: ArgError) -> ArgError {
    let mut flags = NEWER.iter().filter(|(command, _)| ["", spec.name].contains(command));
    let is_meant = |flag: &&str| error.message == format!("unknown flag: --{flag}");
    match flags.any(|(_, flags)| flags.iter().any(is_meant)) {
        true => error.remedy(text!("etcdctl only has it from 3.6 on, and this is 3.5.16")),
        false => error,
    }
}

/// Fails if `--discovery-srv` is given, because there is no name service here.
fn resolved(words: &Words) -> Result<(), ArgError> {
    let Some((domain, at)) = words.text("discovery-srv").filter(|(text, _)| !text.is_empty())
    else {
        return Ok(());
    };
    let name = words.text("discovery-srv-name").filter(|(name, _)| !name.is_empty());
    let name = name.map(|(name, _)| format!("-{name}")).unwrap_or_default();
    let failed = |service: &str| {
        format!("lookup _{service}{name}._tcp.{domain} on {RESOLVER}: no such host")
    };
    let (secure, plain) = (failed("etcd-client-ssl"), failed("etcd-client"));
    let message = format!("dns lookup errors: {secure} and {plain}");
    Err(ArgError::new(at, EXIT_ERROR, message)
        .remedy(text!("there's no DNS here: use --endpoints=n1")))
}

/// Builds the call from a command's name and the words after it.
fn asked(command: &str, words: &Words, input: Option<&[u8]>) -> Result<Call, ArgError> {
    Ok(match command {
        "txn" => {
            check_count(command, words)?;
            let input = input.unwrap_or_default();
            let request = Request::Txn(txn::parse(input, words.len)?);
            Call { warns: txn::warns(input), ..Call::new(request) }
        }
        "alarm disarm" => {
            check_count(command, words)?;
            Call { disarms: true, ..Call::new(Request::Alarm(AlarmRequest::default())) }
        }
        "compaction" => Call::new(Request::Compact(task::compaction(words)?)),
        "lease grant" => {
            let ttl = task::ttl(words)?;
            Call::new(Request::LeaseGrant(LeaseGrantRequest { ttl, id: 0 }))
        }
        "lease revoke" => {
            let id = task::lease(words, "lease revoke command needs 1 argument")?;
            Call::new(Request::LeaseRevoke(LeaseRevokeRequest { id }))
        }
        "lease timetolive" => Call::new(Request::LeaseTimeToLive(task::time_to_live(words)?)),
        "lease keep-alive" => Call::going_on(task::keep_alive(words)?),
        "watch" => Call::going_on(task::watch(words)?),
        "lock" => Call::going_on(task::lock(words)?),
        "elect" => Call::going_on(task::elect(words)?),
        "put" => Call::new(Request::Put(kv::put(words, input)?)),
        "get" => Call::new(Request::Range(kv::get(words)?)),
        "del" => {
            let warns = words.words.len() > 1 && !words.on("range");
            Call { warns, ..Call::new(Request::DeleteRange(kv::del(words)?)) }
        }
        "member add" => {
            let (add, name) = member::add(words)?;
            Call { name, ..Call::new(Request::MemberAdd(add)) }
        }
        "member list" => Call::new(Request::MemberList(MemberListRequest { linearizable: true })),
        "member promote" => {
            let id = member::id(words)?;
            Call::new(Request::MemberPromote(MemberPromoteRequest { id }))
        }
        "member update" => Call::new(Request::MemberUpdate(member::update(words)?)),
        "member remove" => {
            let id = member::id(words)?;
            Call::new(Request::MemberRemove(MemberRemoveRequest { id }))
        }
        "move-leader" => {
            let target_id = member::target(words)?;
            Call::new(Request::MoveLeader(MoveLeaderRequest { target_id }))
        }
        "endpoint health" => {
            let how = SendTo::Each { cluster: false };
            Call { how, ..Call::new(Request::Range(kv::one(HEALTH))) }
        }
        "endpoint hashkv" => {
            let revision = words.int("rev").unwrap_or(0);
            Call::new(Request::HashKV(HashKVRequest { revision }))
        }
        "defrag" => defrag(words)?,
        "snapshot save" => of_file(file::save(words)?),
        "snapshot status" => of_file(file::status(words)?),
        "snapshot restore" => of_file(file::restore(words)?),
        _ => Call::new(plain(command, words)?),
    })
}

/// Builds the request of a command whose arguments are texts: the first fields of the request.
fn plain(command: &str, words: &Words) -> Result<Request, ArgError> {
    let takes = check_count(command, words)?;
    let texts: Vec<&[u8]> = words.words.iter().take(takes).map(|(_, word)| &word[..]).collect();
    let absent = || ArgError::new(0, EXIT_ERROR, text!("{} isn't available here yet", command));
    Request::of_command(command, &texts).ok_or_else(absent)
}

/// Checks the number of arguments, if the command does so. Returns how many the command takes.
fn check_count(command: &str, words: &Words) -> Result<usize, ArgError> {
    let Some(spec) = spec(command) else { return Ok(0) };
    let takes = spec.arguments.matches('<').count();
    if spec.miscounted.is_empty() || words.words.len() == takes {
        return Ok(takes);
    }
    let at = words.words.get(takes).map_or(words.len, |(at, _)| *at);
    Err(ArgError::new(at, EXIT_BAD_ARGS, format!("{command} command {}", spec.miscounted)))
}

/// Builds the call of a command that works with a file on the client's machine.
fn of_file(task: FileTask) -> Call {
    Call { file: Some(task), ..Call::new(Request::Snapshot(SnapshotRequest {})) }
}

/// Builds the call of `defrag`, which makes every endpoint rewrite its database.
fn defrag(words: &Words) -> Result<Call, ArgError> {
    if let Some((_, at)) = words.text("data-dir").filter(|(dir, _)| !dir.is_empty()) {
        let error =
            ArgError::new(at, EXIT_ERROR, text!("there's no data directory next to this terminal"));
        return Err(
            error.remedy(text!("a running member rewrites its own database: use --endpoints=n1"))
        );
    }
    Ok(Call::new(Request::Defragment(DefragmentRequest {})))
}

/// The key that `endpoint health` reads. It doesn't have to exist.
const HEALTH: &str = "health";

fn show(words: &Words) -> Result<Show, ArgError> {
    let format = match words.text("write-out") {
        None => Format::Simple,
        Some((name, at)) => *Format::ALL.iter().find(|f| f.name() == name).ok_or_else(|| {
            let error = ArgError::new(at, EXIT_BAD_FEATURE, "unsupported output format");
            error.remedy(text!("write one of {}", FORMATS.join(", ")))
        })?,
    };
    let (hex, value_only) = (words.on("hex"), words.on("print-value-only"));
    Ok(Show { format, hex, value_only, prompts: false })
}

#[cfg(test)]
mod tests;
