//! Parses an etcdctl command line into a request. Follows `etcdctl/ctlv3/command/*_command.go` and `global.go`, and
//! words its errors as they do.
//!
//! Left out: transport security.

use super::auth::{self, Credentials};
use super::commands::{
    COMMANDS, CommandKind, EFFECTIVE, ETCDCTL, FORMATS, GLOBAL, NEWER, Spec, find, spec,
};
use super::curl::Http;
use super::dial::{RESOLVER, places};
use super::exit::{EXIT_BAD_ARGS, EXIT_BAD_CONNECTION, EXIT_BAD_FEATURE, EXIT_ERROR};
use super::flags::{ArgError, ErrorStyle, Flag, Words, next_word};
use super::line::Typed;
use super::restore::RestoreTask;
use super::send_to::SendTo;
use super::task::Task;
use super::usage::usage;
use super::value::{client_timeout, node};
use super::{file, file::FileTask, kv, member, task, txn};
use crate::base::order;
use crate::base::quote::lossy;
use crate::base::{MachineId, Release, Time, V3_5_16};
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
    /// The endpoints as they were typed, which is also how they're printed. Empty if none were typed.
    pub named: Vec<String>,
    /// `--command-timeout`. If it isn't given, the scenario's timeout applies.
    pub timeout: Option<Time>,
    pub show: Show,
    /// True if the command deletes a range up to an end key without `--range`. etcdctl 3.5 then warns that 3.6 will
    /// wait before it deletes such a range.
    pub warns: bool,
    /// True for `alarm disarm`. etcdctl first lists the alarms, then disarms each of them (clientv3 `AlarmDisarm`).
    pub disarms: bool,
    /// Flags that were given but have no effect here. For example, the lab has no files with certificates.
    pub ignored: Vec<&'static str>,
    /// `--user`
    pub credentials: Option<Credentials>,
    /// For `curl`: how it prints the answer.
    pub http: Option<Box<Http>>,
    /// The member on whose machine the command was typed; `None` for your own machine.
    pub typed_at: Option<MachineId>,
    /// Variables such as `ETCDCTL_PREFIX=true` that etcdctl doesn't recognize.
    pub settings: Vec<String>,
    /// The words that the call was parsed from. See [`Call::words`].
    pub typed: Typed,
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
    /// `user get --detail`
    pub detail: bool,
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
        let name = if let Request::MemberAdd(add) = &request {
            member::name_of(add)
        } else {
            String::new()
        };
        Call {
            how: SendTo::for_request(&request),
            request,
            task: None,
            file: None,
            name,
            endpoints: Vec::new(),
            named: Vec::new(),
            timeout: None,
            show: Show::default(),
            warns: false,
            disarms: false,
            ignored: Vec::new(),
            credentials: None,
            http: None,
            typed_at: None,
            settings: Vec::new(),
            typed: Typed::default(),
        }
    }

    /// Creates the call of a command that keeps running.
    fn going_on(task: Task) -> Call {
        Call { task: Some(task.clone()), ..Call::new(task.first()) }
    }

    /// Creates the call of a program that etcdctl doesn't have. `args` are the words after the program's name.
    pub fn of_program(name: &str, args: &[Vec<u8>], task: Task) -> Call {
        let typed = Typed { words: [&[name.into()], args].concat().into(), ..Typed::default() };
        Call { typed, ..Call::going_on(task) }
    }

    /// Parses the words after `etcdctl`: a command, and flags before or after it. `input` is the standard input.
    ///
    /// # Errors
    /// The first mistake that etcdctl would report, or a command that isn't available here.
    pub fn read(
        release: &Release,
        args: &[Vec<u8>],
        input: Option<&[u8]>,
    ) -> Result<Invocation, ArgError> {
        let (spec, named_at) = find(args);
        if spec.kind == CommandKind::Later {
            return Err(absent(spec, named_at.last().copied().unwrap_or(0)));
        }
        if spec.name.is_empty() {
            no_command(args)?;
        }
        let mut words = Words::parse(args, &spec.all_flags()).map_err(|error| {
            newer(release, spec, args, error)
                .styled(ErrorStyle::WithUsage(usage(release, spec.name)))
        })?;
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
            name => {
                // the name is written out, because a later version may have more commands that begin the same way
                let rest = args.iter().enumerate().filter(|(at, _)| !named_at.contains(at));
                let all = name.split(' ').map(Vec::from).chain(rest.map(|(_, word)| word.clone()));
                let typed = Typed { words: all.collect(), input: input.unwrap_or_default().into() };
                Ok(Invocation::Call(Box::new(Call {
                    typed,
                    ..Call::from_words(name, &words, input)?
                })))
            }
        }
    }

    /// Parses words as [`Call::read`] does for the default release, but accepts only a call.
    ///
    /// # Errors
    /// Those of [`Call::read`], and an error for words that etcdctl answers by itself, such as `version`.
    pub fn parse(args: &[Vec<u8>]) -> Result<Call, ArgError> {
        match Call::read(&V3_5_16, args, None)? {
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
        let given = GLOBAL.iter().map(|flag| flag.name).filter(|name| words.value(name).is_some());
        call.ignored = given.filter(|name| !EFFECTIVE.contains(name)).collect();
        call.credentials = auth::credentials(words, input);
        if call.credentials.is_none() && words.filled("user").is_some() {
            call.ignored.push("user");
        }
        resolved(words)?;
        let each = matches!(call.how, SendTo::Each { cluster: false } | SendTo::AtLeader);
        if let Some((text, at)) = words.text("endpoints") {
            if text.is_empty() {
                let message = "etcdclient: no available endpoints";
                return Err(ArgError::new(at, EXIT_BAD_CONNECTION, message));
            }
            call.endpoints = places(&text, each).map_err(|(message, remedy)| {
                ArgError::new(at, EXIT_BAD_ARGS, message).remedy(remedy)
            })?;
            call.named = text.split(',').map(str::to_string).collect();
        }
        let timeout = words.text("command-timeout");
        call.timeout = timeout.and_then(|(text, _)| client_timeout(&text).ok());
        Ok(call)
    }

    /// Returns true if `--command-timeout` limits this call. etcdctl gives some requests all the time they need.
    pub fn has_timeout(&self) -> bool {
        let request = &self.request;
        if self.http.is_some() || matches!(request, Request::Snapshot(_)) {
            return self.timeout.is_some();
        }
        !matches!(request, Request::Txn(_) | Request::LeaseTimeToLive(_) | Request::LeaseLeases(_))
            && !["user ", "role "].iter().any(|group| request.command().starts_with(group))
    }
}

/// Fails if there is an unknown word in the command's place. cobra reports this before it looks at flags.
fn no_command(args: &[Vec<u8>]) -> Result<(), ArgError> {
    let at = next_word(args, 0, &ETCDCTL.all_flags());
    let dashes = args.iter().position(|word| word == b"--").unwrap_or(args.len());
    match args.get(at).filter(|_| at < dashes) {
        Some(word) => Err(ArgError::unknown_command(at, word)),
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

/// Adds a hint to the error for an unknown flag if a later release of etcdctl has that flag.
fn newer(release: &Release, spec: &Spec, args: &[Vec<u8>], error: ArgError) -> ArgError {
    let Some(word) = args.get(error.at).filter(|_| error.is_unknown_flag) else { return error };
    let name = lossy(word[2..].split(|byte| *byte == b'=').next().unwrap_or_default());
    let row = NEWER.iter().find(|(since, command, flags)| {
        *since > release.cluster_version
            && ["", spec.name].contains(command)
            && flags.contains(&&*name)
    });
    let Some((since, ..)) = row else { return error };
    error.remedy(text!(
        "etcdctl only has it from {} on, and this is {}",
        since.to_string(),
        release.version
    ))
}

/// Fails if `--discovery-srv` is given, because there is no name service here.
fn resolved(words: &Words) -> Result<(), ArgError> {
    let Some((domain, at)) = words.filled("discovery-srv") else {
        return Ok(());
    };
    let name =
        words.filled("discovery-srv-name").map(|(name, _)| format!("-{name}")).unwrap_or_default();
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
        "check perf" => Call::going_on(task::check_perf(words)?),
        "make-mirror" => Call::going_on(task::mirror(words)?),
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
            Call::new(Request::MemberPromote(MemberPromoteRequest { id: member::id(words)? }))
        }
        "member update" => Call::new(Request::MemberUpdate(member::update(words)?)),
        "member remove" => {
            Call::new(Request::MemberRemove(MemberRemoveRequest { id: member::id(words)? }))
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
        "snapshot restore" => of_file(FileTask::Restore(Box::new(RestoreTask::parse(words)?))),
        _ => Call::new(plain(command, words, input)?),
    })
}

/// Builds the request of a command whose arguments are texts: the first fields of the request.
fn plain(command: &str, words: &Words, input: Option<&[u8]>) -> Result<Request, ArgError> {
    let takes = check_count(command, words)?;
    if let Some(request) = auth::request(command, words, input)? {
        return Ok(request);
    }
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
    if let Some((_, at)) = words.filled("data-dir") {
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
    Ok(Show { format, hex, value_only, prompts: false, detail: words.on("detail") })
}

#[cfg(test)]
mod tests;
