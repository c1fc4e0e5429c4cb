//! Parses an etcdctl command line into a request. Follows `etcdctl/ctlv3/command/*_command.go` and `global.go`, and
//! words its errors as they do. The command is found first, as cobra does before it runs one (`Command.ExecuteC`).
//!
//! Left out: certificates.

use super::{
    auth::{self, Credentials},
    flags::{ArgError, ErrorStyle, Flag, Words, next_word},
    kv,
    line::Typed,
    member,
    task::{self, Task},
    txn,
    value::{client_timeout, node},
};
use crate::base::stable_sort::Order;
use crate::{
    base::{Bytes, MachineId, Release, Time, V3_5_16, quote::lossy},
    etcd::{
        etcdctl::{
            FileTask, Printed, RestoreTask, Stream,
            commands::{
                COMMANDS, CommandKind, EFFECTIVE, ETCDCTL, FORMATS, GLOBAL, Spec,
                changes::{moved_to_etcdutl, only_later},
                find, spec,
            },
            curl::Http,
            dial::{RESOLVER, places},
            etcdutl::{self, file},
            exit::{EXIT_BAD_ARGS, EXIT_BAD_CONNECTION, EXIT_BAD_FEATURE, EXIT_ERROR},
            limits::Limits,
            send_to::SendTo,
        },
        server::{
            AlarmRequest, DefragmentRequest, DowngradeRequest, HashKVRequest, LeaseGrantRequest,
            LeaseRevokeRequest, MemberListRequest, MemberPromoteRequest, MemberRemoveRequest,
            MoveLeaderRequest, Request, SnapshotRequest,
        },
    },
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
    /// The ranges that the command deletes up to an end key without `--range`. etcdctl warns about each, and since 3.6 it waits.
    pub warns: Vec<[Bytes; 2]>,
    /// True if a flag turns TLS on for endpoints without a scheme.
    pub encrypts: bool,
    pub limits: Limits,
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
    /// The release that prints. It's set when the command starts: see `Call::for_release`.
    pub release: &'static Release,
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
    pub(crate) const ALL: [Format; 5] =
        [Format::Simple, Format::Json, Format::Fields, Format::Table, Format::Protobuf];

    /// Returns the name to write after `-w`.
    pub(crate) fn name(self) -> &'static str {
        FORMATS[self as usize]
    }
}

/// The meaning of the words after `etcdctl`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Invocation {
    Call(Box<Call>),
    /// `-h`, `help`, or a group without a command: print the usage of the command that these words name.
    Usage(Vec<String>),
    /// `version`, `etcdutl version` or `options`: the program describes itself.
    About(&'static str),
}

/// Returns the commands and groups that this client has.
pub(crate) fn verbs(release: &Release) -> impl Iterator<Item = &'static str> {
    let commands = ETCDCTL.children(release).into_iter();
    commands.filter(|spec| spec.kind != CommandKind::Later && spec.name != "help").map(Spec::word)
}

/// Returns the words that can follow a command's first word to complete it; none if the command is complete.
pub(crate) fn subcommands(release: &Release, verb: &str) -> Vec<&'static str> {
    let group = spec(verb).filter(|spec| spec.kind == CommandKind::Group);
    let inside = group.into_iter().flat_map(|group| group.children(release));
    let mut words: Vec<_> =
        inside.filter(|spec| spec.kind != CommandKind::Later).map(Spec::word).collect();
    words.order();
    words
}

/// Returns the flags that have an effect here, including the global ones; none for an unknown command.
pub(crate) fn flags(release: &Release, command: &str) -> Vec<Flag> {
    let Some(spec) = spec(command).filter(|spec| spec.kind == CommandKind::Here) else {
        return Vec::new();
    };
    let mut flags = spec.all_flags(release);
    let idle = |flag: &Flag| !EFFECTIVE.contains(&flag.name) && GLOBAL.contains(flag);
    flags.retain(|flag| !idle(flag) && flag.name != "help");
    flags
}

impl Call {
    /// Parses the words after `etcdctl`: a command, and flags before or after it. For etcdutl, the first word is `etcdutl`.
    /// `input` is the standard input.
    ///
    /// # Errors
    /// The first mistake that the program would report, or a command that isn't available here.
    pub fn read(
        release: &'static Release,
        args: &[Vec<u8>],
        input: Option<&[u8]>,
    ) -> Result<Invocation, ArgError> {
        let (spec, named_at) = find(release, args);
        if spec.kind == CommandKind::Later {
            return Err(absent(release, spec, named_at.last().copied().unwrap_or(0)));
        }
        if spec.is_program() {
            no_command(release, spec, args, named_at.len())?;
        }
        let mut words = Words::parse(args, &spec.all_flags(release)).map_err(|error| {
            of_other_release(release, spec, args, error).with_usage(release, spec)
        })?;
        let is_argument = |(at, _): &(usize, Vec<u8>)| !named_at.contains(at);
        let before = |dashes: usize| words.words[..dashes].iter().filter(|word| is_argument(word));
        words.dashes = words.dashes.map(|dashes| before(dashes).count());
        words.words.retain(is_argument);
        let name = spec.name.split_whitespace().map(String::from);
        if spec.kind == CommandKind::Group || words.on("help") {
            return Ok(Invocation::Usage(name.collect()));
        }
        match spec.word() {
            "help" => {
                let program = name.take(usize::from(spec.is_etcdutl()));
                Ok(Invocation::Usage(
                    program.chain(words.words.iter().map(|(_, word)| lossy(word))).collect(),
                ))
            }
            "version" | "options" => Ok(Invocation::About(spec.name)),
            _ => {
                // the name is written out, because a later version may have more commands that begin the same way
                let rest = args.iter().enumerate().filter(|(at, _)| !named_at.contains(at));
                let all = name.map(Vec::from).chain(rest.map(|(_, word)| word.clone()));
                let typed = Typed {
                    words: all.collect(),
                    input: input.unwrap_or_default().into(),
                    release,
                };
                let call = Call::from_words(release, spec.name, &words, input)?;
                Ok(Invocation::Call(Box::new(Call { typed, ..call })))
            }
        }
    }

    /// Parses words as [`Call::read`] does for the default release, but accepts only a call.
    ///
    /// # Errors
    /// Those of [`Call::read`], and an error for words that etcdctl answers by itself, such as `version`.
    pub fn parse(args: &[Vec<u8>]) -> Result<Call, ArgError> {
        Call::parse_for(&V3_5_16, args, None)
    }

    /// Does the same for any release.
    pub(crate) fn parse_for(
        release: &'static Release,
        args: &[Vec<u8>],
        input: Option<&[u8]>,
    ) -> Result<Call, ArgError> {
        match Call::read(release, args, input)? {
            Invocation::Call(call) => Ok(*call),
            Invocation::Usage(_) | Invocation::About(_) => {
                Err(ArgError::new(0, 0, "etcdctl answers this by itself")
                    .styled(ErrorStyle::ByTheLab))
            }
        }
    }

    /// Returns the call as a release of etcdctl runs it. The lines of a link are parsed before their world exists, so words that
    /// another release has read are read again.
    ///
    /// # Errors
    /// What the release prints if it refuses the words.
    pub(crate) fn for_release(&self, release: &'static Release) -> Result<Call, Printed> {
        let Typed { words, input, .. } = &self.typed;
        let mut call = self.clone();
        // `curl` and the lab's own programs are the same everywhere
        if self.typed.release != release && !find(self.typed.release, words).0.is_program() {
            let input = (!input.is_empty()).then_some(&**input);
            call = Call::parse_for(release, words, input).map_err(|error| {
                let parts = vec![(Stream::Err, format!("Error: {}\n", error.message).into())];
                Printed { parts, code: error.code.max(EXIT_ERROR) }
            })?;
            call.settings.clone_from(&self.settings);
            if let Some(machine) = self.typed_at {
                call.typed_at(machine);
            }
        }
        call.show.release = release;
        Ok(call)
    }

    /// Returns the endpoints that were given as member names. Addresses are left out because there may be no member
    /// behind them.
    pub(crate) fn members(&self) -> Vec<MachineId> {
        let is_name = |at: usize| self.named.get(at).is_none_or(|name| node(name).is_ok());
        let named = self.endpoints.iter().enumerate().filter(|(at, _)| is_name(*at));
        named.map(|(_, machine)| *machine).collect()
    }

    /// Creates a call with etcdctl's defaults.
    pub fn new(request: Request) -> Call {
        let name =
            pick!(&request, Request::MemberAdd(add) => member::name_of(add)).unwrap_or_default();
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
            warns: Vec::new(),
            encrypts: false,
            limits: Limits::default(),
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
    pub(crate) fn of_program(name: &str, args: &[Vec<u8>], task: Task) -> Call {
        let typed = Typed { words: [&[name.into()], args].concat().into(), ..Typed::default() };
        Call { typed, ..Call::going_on(task) }
    }

    /// Builds the call of a command from the words after its name.
    fn from_words(
        release: &Release,
        command: &str,
        words: &Words,
        input: Option<&[u8]>,
    ) -> Result<Call, ArgError> {
        let mut call = of_command(release, command, words, input)?;
        if let SendTo::Each { cluster } = &mut call.how {
            *cluster = words.on("cluster");
        }
        call.show = show(words)?;
        call.show.prompts = command == "txn" && words.on("interactive");
        let given = GLOBAL.iter().map(|flag| flag.name).filter(|name| words.value(name).is_some());
        call.ignored = given.filter(|name| !EFFECTIVE.contains(name)).collect();
        if command == "make-mirror" {
            call.ignored.extend(
                ["rev", "max-txn-ops"].into_iter().filter(|name| words.value(name).is_some()),
            );
        }
        call.limits = Limits::parse(words)?;
        call.credentials = auth::credentials(words, input);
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
            let asks_for_tls = words.on("insecure-skip-tls-verify")
                || words.switch("insecure-transport") == Some(false);
            if asks_for_tls && release.skip_verify_encrypts() {
                call.encrypt();
            }
        }
        let timeout = words.text("command-timeout");
        call.timeout = timeout.and_then(|(text, _)| client_timeout(&text).ok());
        Ok(call)
    }

    /// Returns true if `--command-timeout` limits this call. etcdctl gives some requests all the time they need.
    pub(crate) fn has_timeout(&self) -> bool {
        let request = &self.request;
        if self.http.is_some() || matches!(request, Request::Snapshot(_)) {
            return self.timeout.is_some();
        }
        !matches!(request, Request::Txn(_) | Request::LeaseTimeToLive(_) | Request::LeaseLeases(_))
            && !["user ", "role "].iter().any(|group| request.command().starts_with(group))
    }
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
fn of_command(
    release: &Release,
    command: &str,
    words: &Words,
    input: Option<&[u8]>,
) -> Result<Call, ArgError> {
    Ok(match command {
        "txn" => {
            check_count(command, words)?;
            let (txn, warns) = txn::parse(release, input.unwrap_or_default(), words.len)?;
            Call { warns, ..Call::new(Request::Txn(txn)) }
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
            let warns = kv::unconfirmed_range(words).into_iter().collect();
            Call { warns, ..Call::new(Request::DeleteRange(kv::del(words)?)) }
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
        "snapshot save" => of_file(file::save(release, words)?),
        "snapshot status" | "etcdutl snapshot status" => of_file(file::status(command, words)?),
        "snapshot restore" | "etcdutl snapshot restore" => {
            of_file(FileTask::Restore(Box::new(RestoreTask::parse(command, words)?)))
        }
        "etcdutl hashkv" | "etcdutl defrag" | "etcdutl migrate" => {
            of_file(FileTask::Database(Box::new(etcdutl::parse(release, command, words)?)))
        }
        _ => about_cluster(command, words, input)?,
    })
}

/// Builds the call of a command about members or versions, or else of a plain one.
fn about_cluster(command: &str, words: &Words, input: Option<&[u8]>) -> Result<Call, ArgError> {
    Ok(Call::new(match command {
        "member add" => {
            let (add, name) = member::add(words)?;
            return Ok(Call { name, ..Call::new(Request::MemberAdd(add)) });
        }
        "member list" => {
            // etcdctl's error has the value of `get`'s flag
            let linearizable = !kv::is_serializable(words, Some("l"))?;
            Request::MemberList(MemberListRequest { linearizable })
        }
        "member promote" => Request::MemberPromote(MemberPromoteRequest { id: member::id(words)? }),
        "member update" => Request::MemberUpdate(member::update(words)?),
        "member remove" => Request::MemberRemove(MemberRemoveRequest { id: member::id(words)? }),
        "move-leader" => {
            Request::MoveLeader(MoveLeaderRequest { target_id: member::target(words)? })
        }
        "downgrade validate" => {
            Request::Downgrade(member::downgrade(words, DowngradeRequest::VALIDATE)?)
        }
        "downgrade enable" => {
            Request::Downgrade(member::downgrade(words, DowngradeRequest::ENABLE)?)
        }
        "downgrade cancel" => Request::Downgrade(DowngradeRequest {
            action: DowngradeRequest::CANCEL,
            version: String::new(),
        }),
        _ => plain(command, words, input)?,
    }))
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
    Ok(Show { format, hex, value_only, detail: words.on("detail"), ..Show::default() })
}

/// Fails if there is an unknown word in the command's place, from index `from` on. cobra reports this before it looks at flags.
fn no_command(
    release: &Release,
    program: &Spec,
    args: &[Vec<u8>],
    from: usize,
) -> Result<(), ArgError> {
    let at = next_word(args, from, &program.all_flags(release));
    let dashes = args.iter().position(|word| word == b"--").unwrap_or(args.len());
    match args.get(at).filter(|_| at < dashes) {
        Some(word) => Err(ArgError::unknown_command(release, program, at, word)),
        None => Ok(()),
    }
}

/// Returns the error for a command that etcdctl has but this client doesn't.
fn absent(release: &Release, spec: &Spec, at: usize) -> ArgError {
    let message = text!("{} isn't available here yet", spec.name);
    let is_here =
        |spec: &&Spec| spec.kind == CommandKind::Here && spec.name != "help" && spec.is_in(release);
    let here: Vec<&str> = COMMANDS.iter().filter(is_here).map(|spec| spec.name).collect();
    let remedy = text!("the etcdctl commands so far are {}", here.join(", "));
    ArgError::new(at, EXIT_ERROR, message).remedy(remedy).styled(ErrorStyle::ByTheLab)
}

/// Adds a hint to the error for an unknown flag if a later release has that flag, or if it belongs to etcdutl by now.
fn of_other_release(release: &Release, spec: &Spec, args: &[Vec<u8>], error: ArgError) -> ArgError {
    let Some(word) = args.get(error.at).filter(|_| error.is_unknown_flag) else { return error };
    let name = lossy(word[2..].split(|byte| *byte == b'=').next().unwrap_or_default());
    let has_it =
        |other: &Release| find(other, args).0.all_flags(other).iter().any(|flag| flag.name == name);
    let moved = || moved_to_etcdutl(release, spec.name).filter(|_| has_it(&V3_5_16));
    match only_later(release, has_it).or_else(moved) {
        Some(remedy) => error.remedy(remedy),
        None => error,
    }
}

#[cfg(test)]
mod tests;
