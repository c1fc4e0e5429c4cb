//! Parses a line into a [`Command`]. An error points at the mistake and says what to write instead.

use super::{
    scenario,
    token::{Token, pieces, refuse_lookalike},
    value::{self, bounded, client, number},
    what_if,
};
use crate::{
    base::{
        MachineId, NOWHERE, Release, Text, Time, V3_5_16, pasted::lookalike::Lookalike,
        quote::lossy,
    },
    etcd::{
        etcdctl::{
            ArgError, Call, Flag, Invocation, Takes, Words, Wrong,
            commands::is_command,
            curl::{self, Curl},
            flag, node,
            parse::{txn::argify, value::span},
        },
        raft::ConfChangeTransition,
        server::Request,
    },
    lab::script::{
        Clause, Command, Goal, LinkAction, MemberAction, ParseError, TERMINAL, Which, Why,
        clause::goal,
        commands::logs,
        help::{self, Group},
        member_action,
        verbs::{self, Argument},
    },
    sim::{Action, ClientId, World},
};
use std::ops::Range;

/// Returns the commands of a text, in order. They're separated by `;` and line ends. A line that can't even be split
/// into words becomes an error in its place.
pub fn commands(text: &str) -> Vec<Result<&str, ParseError>> {
    if text.len() > LINE_MAX {
        return vec![Err(too_long(text))];
    }
    pieces(text).into_iter().map(|piece| Ok(&text[piece?.span])).collect()
}

/// Parses a line for a world whose members are known. Errors about a member can then say more, and `leader` stands
/// for the current leader wherever a member is expected.
pub fn parse_in(world: &World, line: &str) -> Result<Option<Command>, ParseError> {
    let parsed = parse_for(world.etcdctl_release(), line).and_then(|command| {
        // only a new transaction is checked, because a saved run repeats the lines of an old one
        if let Some(Command::Call { call, .. }) = &command
            && matches!(call.request, Request::Txn(_))
            && let Some((at, lookalike)) = lookalike_in_input(world.etcdctl_release(), line)
        {
            return Err(refuse_lookalike(line, at, lookalike));
        }

        // etcdctl would take the word for a host, and wait for that
        let Some(span) = leader_among_endpoints(line) else { return Ok(command) };
        let remedy = text!("name a member, or run until leader first");
        Err(ParseError::new(line, span, text!("there's no leader to ask"), remedy))
    });
    parsed.or_else(|mistake| {
        let is_leader = line.get(mistake.span.clone()) == Some("leader") && mistake.line == line;
        match goal::leader(world).or(world.leader()).filter(|_| is_leader) {
            Some(leader) => {
                let (before, after) = (&line[..mistake.span.start], &line[mistake.span.end..]);
                parse_in(world, &format!("{before}{leader}{after}"))
            }
            None => Err(mistake.with_member_id(world)),
        }
    })
}

/// Finds a lookalike among the words that etcdctl reads from a line's input, and its place.
fn lookalike_in_input(release: &Release, line: &str) -> Option<(usize, Lookalike)> {
    let tokens = pieces(line).into_iter().next()?.ok()?.tokens;
    let input = tokens.iter().find(|token| token.is_input)?;
    lossy(&input.bytes).lines().find_map(|request| {
        argify(release, request, 0).ok()?.iter().map(|word| lossy(word)).find_map(|word| {
            let (at, lookalike) = Lookalike::in_argument(&word)?;
            let is_unquoted = request.split_whitespace().any(|written| written == word);
            is_unquoted.then_some((line.rfind(&word)? + at, lookalike))
        })
    })
}

/// Returns the place of the endpoint that is called `leader`.
fn leader_among_endpoints(line: &str) -> Option<Range<usize>> {
    if !line.contains("leader") {
        return None;
    }

    let tokens = pieces(line).into_iter().next()?.ok()?.tokens;
    let settings = tokens.iter().take_while(|token| token.bytes.contains(&b'=')).count();
    let words = tokens.iter().enumerate().take_while(|(_, token)| token.bytes != b"--");
    let lists = words.filter(|(at, token)| {
        !token.is_input && token.bytes.starts_with(b"--endpoints=")
            || *at < settings && token.bytes.starts_with(b"ETCDCTL_ENDPOINTS=")
            || *at > 0 && tokens[at - 1].bytes == b"--endpoints"
    });

    // each replacement parses the line again, so a line only gets one
    let (_, list) = lists.last()?;
    let text = &line[list.span.clone()];
    let start = list.span.start + text.find("leader")?;
    let is_named = text.split(['=', ',', '\'', '"']).any(|endpoint| endpoint == "leader");
    (is_named && text.matches("leader").count() == 1).then_some(start..start + "leader".len())
}

/// Parses the command in a line; `None` for an empty line or a comment.
pub fn parse(line: &str) -> Result<Option<Command>, ParseError> {
    parse_for(&V3_5_16, line)
}

/// Parses a line of a link or a lesson, which may be meant for any release of etcdctl. The world knows which one when the line runs.
pub fn parse_for_any(line: &str) -> Result<Option<Command>, ParseError> {
    let later = || Release::ALL[1..].iter().find_map(|release| parse_for(release, line).ok());
    parse(line).or_else(|mistake| later().ok_or(mistake))
}

fn parse_for(release: &'static Release, line: &str) -> Result<Option<Command>, ParseError> {
    if line.len() > LINE_MAX {
        return Err(too_long(line));
    }
    let mut pieces = pieces(line).into_iter();
    let Some(first) = pieces.next().transpose()? else { return Ok(None) };
    if let Some(second) = pieces.next().transpose()? {
        let message = text!("there's more than one command here");
        return Err(ParseError::new(line, second.span, message, text!("run them one at a time")));
    }
    Args { release, line, tokens: first.tokens, at: 0 }.command().map(Some)
}

fn too_long(line: &str) -> ParseError {
    let message =
        text!("a line can have at most {} bytes, and this one has {}", LINE_MAX, line.len());
    ParseError::new("", 0..0, message, text!("use a shorter line"))
}

/// The longest line, in bytes. etcd's limit for a request is 1.5 MiB, and escapes turn one byte into four.
pub const LINE_MAX: usize = 8 << 20;

/// The most moments that one `step` can take.
pub(crate) const STEPS_MAX: u64 = 1_000_000;

/// The commands of a client that aren't etcdctl's.
const OF_CLIENTS: [&str; 6] = ["curl", "load", "work", "register", "program", "only-if"];

/// Flags of `run`.
pub(crate) const RUN: &[Flag] = &[flag("limit", Takes::Text)];

/// Flags of `propose-conf-change`.
pub(crate) const CONF_CHANGE: &[Flag] = &[flag("transition", Takes::OneOf(&value::TRANSITIONS))];

/// The flags of `wal`.
pub(crate) const WAL: &[Flag] = &[flag("dump", Takes::Bool)];

pub(crate) const MEMBER: &str = "MEMBER";
const TIME: &str = "TIME";

/// The words of a line, read from left to right.
pub(crate) struct Args<'a> {
    /// The release of etcdctl that reads the line.
    pub(crate) release: &'static Release,
    pub(crate) line: &'a str,
    pub(crate) tokens: Vec<Token>,
    pub(crate) at: usize,
}

impl Args<'_> {
    fn command(&mut self) -> Result<Command, ParseError> {
        let settings = self.settings()?;
        let mut command = self.after_settings()?;
        if let Command::Call { call, .. } = &mut command {
            call.settings = settings;
        }
        Ok(command)
    }

    fn after_settings(&mut self) -> Result<Command, ParseError> {
        let mut sender = TERMINAL;
        if let Some(name) = self.text().strip_suffix(':') {
            if let Ok(machine) = node(name) {
                return self.typed_at(machine);
            }
            sender = client(name).map_err(|wrong| self.wrong(wrong))?;
            self.at += 1;
            let verb = self.text();
            if ["", "etcdctl"].contains(&&*verb) || verb.starts_with('-') || is_command(&verb) {
                return self.call(sender);
            }
            if !OF_CLIENTS.contains(&&*verb) {
                self.at += 1;
                return Err(self.unknown(&verb));
            }
        }
        let name = self.text();
        // etcdctl accepts flags before its command; no other command here begins with a flag
        let of_the_lab = help::entries().any(|e| e.name == name && e.group != Group::Etcdctl);
        let call = name == "etcdctl" || (!of_the_lab && is_command(&name));
        if call || name.starts_with('-') {
            return self.call(sender);
        }
        match name.as_str() {
            "load" => return self.load(sender),
            "curl" => return self.curl(sender, None),
            "work" => return self.work(sender),
            "register" => return self.register(sender),
            "program" => return self.program(sender),
            "only-if" => return self.only_if(sender),
            _ => {}
        }
        self.at += 1;
        let command = match name.as_str() {
            "run" => return self.run(),
            "cluster" => return self.cluster(),
            "propose-conf-change" => return self.conf_change(),
            "request" => return self.request(),
            "grpc" => return self.grpc(),
            "wipe" => return self.wipe(),
            "restart" | "start" if self.has_flag() => return self.restart_with_flags(),
            name if what_if::NAMES.contains(&name) => {
                return self.what_if(name).map(Command::WhatIf);
            }
            "cancel" => self.cancel()?,
            "jobs" => Command::Jobs(self.optional(client)?),
            "metrics" => self.metrics()?,
            "expect" => return Ok(Command::Expect(self.clause()?)),
            "pause" if self.skip("when") => return self.pause_when(),
            "type" => self.type_line()?,
            "help" => self.help()?,
            "journal" | "logs" => {
                let logs = logs::parse(&self.rest()).map_err(|error| self.arg_error(error))?;
                return Ok(Command::Logs(logs));
            }
            _ => {
                self.split();
                self.verb(&name)?
            }
        };
        self.end()?;
        Ok(command)
    }

    /// `fsync n1 5ms 10ms`, `fsync n1 fails`
    fn fsync(&mut self) -> Result<Action, ParseError> {
        let member = self.take(MEMBER, node)?;
        if self.skip("fails") {
            return Ok(Action::FsyncFails { member });
        }
        let (min, max) = self.spans()?;
        Ok(Action::Fsync { member, min, max })
    }

    fn verb(&mut self, name: &str) -> Result<Command, ParseError> {
        if let Some(action) = LinkAction::ALL.iter().find(|d| d.name() == name) {
            return self.link(*action);
        }
        if let Some(action) = MemberAction::named(name) {
            return self.take(MEMBER, |text| member_action::command(action, text));
        }
        if let Some(action) = verbs::parse(name, self)? {
            return Ok(Command::Act(action));
        }
        Ok(match name {
            "partition" => Command::Act(Action::Partition { groups: self.groups()? }),
            "fsync" => Command::Act(self.fsync()?),
            "loss" => Command::Act(self.loss()?),
            "latency" => Command::Act(self.latency()?),
            "step" => Command::Step(self.steps()?),
            "seek" => self.seek()?,
            "status" => Command::Status,
            "log" => Command::Log(self.take(MEMBER, node)?),
            "alerts" => Command::Alerts,
            "export" => Command::Export { member: self.take(MEMBER, node)?, older: self.older()? },
            "wal" => Command::Wal { member: self.take(MEMBER, node)?, dump: self.skip("--dump") },
            "why" => Command::Why(self.why()?),
            "path" => Command::Path(self.path()?),
            _ => return Err(self.unknown(name)),
        })
    }

    pub(crate) fn call(&mut self, client: ClientId) -> Result<Command, ParseError> {
        self.skip("etcdctl");
        let input = self.input();

        let invocation =
            Call::read(self.release, &self.rest(), input.as_deref()).map_err(|error| {
                let (code, written) = (error.code, error.written());
                self.arg_error(error).written(code, written)
            })?;
        Ok(match invocation {
            Invocation::Call(call) => Command::Call { client, call },
            Invocation::Usage(words) => Command::Usage(words),
            Invocation::About(command) => Command::About(command),
        })
    }

    fn cluster(&mut self) -> Result<Command, ParseError> {
        let scenario = scenario::parse(&self.rest()).map_err(|error| self.arg_error(error))?;
        Ok(Command::Cluster(scenario))
    }

    /// `propose-conf-change n1 v4 l5 r2 --transition=explicit`, as in the transcripts of etcd's raft.
    fn conf_change(&mut self) -> Result<Command, ParseError> {
        let words = self.words(CONF_CHANGE)?;
        let transition = self
            .flag(&words, "transition", value::transition)?
            .unwrap_or(ConfChangeTransition::Auto);
        let ((at, member), rest) = words.words.split_first().ok_or_else(|| self.missing(MEMBER))?;
        let member = self.read(*at, member, node)?;
        let changes = rest.iter().map(|(at, word)| self.read(*at, word, value::change));
        let changes = changes.collect::<Result<Vec<_>, _>>()?;
        Ok(Command::Act(Action::ProposeConfChange { member, changes, transition }))
    }

    /// Parses the lab's own `help`. A command may follow, or `etcdctl` for etcdctl's own usage.
    fn help(&mut self) -> Result<Command, ParseError> {
        let words: Vec<String> = self.rest().iter().map(|word| lossy(word)).collect();
        if words.iter().any(|word| word.starts_with('-')) {
            self.at -= 1;
            return self.call(TERMINAL);
        }
        self.at = self.tokens.len();
        let name = words.join(" ");
        Ok(match words.split_first() {
            None => Command::Help(None),
            Some((first, rest)) if first == "etcdctl" => Command::Usage(rest.to_vec()),
            Some(_) if help::entry(&name).is_some() => Command::Help(Some(name)),
            Some(_) => Command::Usage(words),
        })
    }

    fn steps(&mut self) -> Result<u32, ParseError> {
        let moments = self.optional(|text| match number(text)? {
            n @ 1..=STEPS_MAX => Ok(n as u32),
            n => Err((text!("can't step {} moments", n), text!("write 1 to {}", STEPS_MAX))),
        });
        Ok(moments?.unwrap_or(1))
    }

    fn seek(&mut self) -> Result<Command, ParseError> {
        self.take(text!("MOMENT or TIME"), |text| {
            if text.bytes().all(|b| b.is_ascii_digit()) {
                let moment = number(text)?.try_into();
                let too_big = |_| (text!("there's no moment {}", text), Text::default());
                return moment.map(Command::SeekMoment).map_err(too_big);
            }
            let remedy = || text!("write the number of a moment, or a time such as 1200ms");
            span(text).map(Command::SeekTime).map_err(|(message, _)| (message, remedy()))
        })
    }

    /// Reads one duration, or the shortest and the longest.
    pub(crate) fn spans(&mut self) -> Result<(Time, Time), ParseError> {
        let min = self.take(TIME, bounded)?;
        let max = self.optional(bounded)?.unwrap_or(min);
        if min <= max {
            return Ok((min, max));
        }
        self.at -= 1;
        let message = text!("{} is shorter than {}", max, min);
        Err(self.wrong((message, text!("write the shortest time first, then the longest"))))
    }

    /// Returns true if no words are left.
    pub(crate) fn is_done(&self) -> bool {
        self.at >= self.tokens.len()
    }

    /// Goes past the next word if it's this one, and returns true if it was.
    pub(crate) fn skip(&mut self, word: &str) -> bool {
        let is_next = self.text() == word;
        self.at += usize::from(is_next);
        is_next
    }

    /// Returns the next word as text; empty at the end.
    pub(crate) fn text(&self) -> String {
        self.tokens.get(self.at).map(|token| lossy(&token.bytes)).unwrap_or_default()
    }

    /// Returns all words that are left.
    pub(crate) fn rest(&self) -> Vec<Vec<u8>> {
        self.tokens[self.at..].iter().map(|token| token.bytes.clone()).collect()
    }

    /// Reads the next word as a value.
    pub(crate) fn take<T>(
        &mut self,
        what: impl Into<Text>,
        read: impl Fn(&str) -> Result<T, Wrong>,
    ) -> Result<T, ParseError> {
        if self.is_done() {
            return Err(self.missing(what));
        }
        let value = read(&self.text()).map_err(|wrong| self.wrong(wrong))?;
        self.at += 1;
        Ok(value)
    }

    /// Reads the next word as a value, if there is one.
    pub(crate) fn optional<T>(
        &mut self,
        read: impl Fn(&str) -> Result<T, Wrong>,
    ) -> Result<Option<T>, ParseError> {
        (!self.is_done()).then(|| self.take("", read)).transpose()
    }

    /// Splits the words that are left into these flags and positional words.
    pub(crate) fn words(&self, flags: &[Flag]) -> Result<Words, ParseError> {
        Words::parse(&self.rest(), flags).map_err(|error| self.arg_error(error))
    }

    /// Reads the value of a flag, if it's given.
    pub(crate) fn flag<T>(
        &self,
        words: &Words,
        name: &str,
        read: impl Fn(&str) -> Result<T, Wrong>,
    ) -> Result<Option<T>, ParseError> {
        words.value(name).map(|(value, at)| self.read(at, value, read)).transpose()
    }

    /// Reads a word as a value. `ahead` is its place among the words that are left.
    pub(crate) fn read<T>(
        &self,
        ahead: usize,
        word: &[u8],
        read: impl Fn(&str) -> Result<T, Wrong>,
    ) -> Result<T, ParseError> {
        read(&lossy(word)).map_err(|wrong| self.wrong_at(ahead, wrong))
    }

    /// Returns an error if there are more positional words than this.
    pub(crate) fn at_most(&self, count: usize, words: &Words) -> Result<(), ParseError> {
        words.words.get(count).map_or(Ok(()), |(at, _)| Err(self.too_many(self.at + at)))
    }

    /// Reads the next word as an argument of a command in [`verbs`].
    pub(crate) fn argument<T>(&mut self, argument: &Argument<T>) -> Result<T, ParseError> {
        self.take(argument.name, argument.read)
    }

    pub(crate) fn missing(&self, what: impl Into<Text>) -> ParseError {
        let end = self.tokens.last().map_or(0, |token| token.span.end);
        let after = (end + 1).min(self.line.len());
        let after = if self.line.is_char_boundary(after) { after } else { end };

        let message = text!("{} is missing", what.into());
        ParseError::new(self.line, after..after, message, self.usage())
    }

    pub(crate) fn wrong(&self, wrong: Wrong) -> ParseError {
        self.wrong_at(0, wrong)
    }

    /// Returns an error for the word that comes `ahead` words after the next one.
    pub(crate) fn wrong_at(&self, ahead: usize, (message, remedy): Wrong) -> ParseError {
        let span = self.tokens.get(self.at + ahead).map(|token| token.span.clone());
        ParseError::new(self.line, span.unwrap_or(self.whole()), message, remedy)
    }

    pub(crate) fn arg_error(&self, error: ArgError) -> ParseError {
        match self.tokens.get(self.at + error.at) {
            Some(token) => {
                ParseError::new(self.line, token.span.clone(), error.message, error.remedy)
            }
            None => ParseError { message: error.message, remedy: error.remedy, ..self.missing("") },
        }
    }

    pub(crate) fn too_many(&self, at: usize) -> ParseError {
        let span = self.tokens.get(at).map_or(self.whole(), |token| token.span.clone());

        ParseError::new(self.line, span, text!("there's one word too many"), self.usage())
    }

    /// Returns the usage of the line's command; empty if it has none.
    fn usage(&self) -> Text {
        let name = self.tokens.first().map(|token| lossy(&token.bytes)).unwrap_or_default();
        help::entry(&name).map(help::usage).unwrap_or_default()
    }

    /// Returns an error for the whole command.
    pub(crate) fn refuse(&self, message: Text, remedy: Text) -> ParseError {
        ParseError::new(self.line, self.whole(), message, remedy)
    }

    pub(crate) fn end(&self) -> Result<(), ParseError> {
        if self.at < self.tokens.len() { Err(self.too_many(self.at)) } else { Ok(()) }
    }

    pub(crate) fn whole(&self) -> Range<usize> {
        let start = self.tokens.first().map_or(0, |token| token.span.start);
        start..self.tokens.last().map_or(0, |token| token.span.end)
    }

    /// Splits the words that are left at commas, and at `|` and `->`, so that you can leave out the spaces around
    /// them.
    pub(crate) fn split(&mut self) {
        let rest = self.tokens.split_off(self.at.min(self.tokens.len()));
        for token in rest {
            let bare = self.line.get(token.span.clone()) == Some(&lossy(&token.bytes));
            if bare { self.split_word(token.span) } else { self.tokens.push(token) }
        }
    }

    fn split_word(&mut self, span: Range<usize>) {
        let (mut start, mut at) = (span.start, span.start);
        let word = |range: Range<usize>| Token::word(&self.line.as_bytes()[range.clone()], range);
        let mut out = Vec::new();
        while at < span.end {
            let rest = &self.line[at..span.end];
            let sign = ["<->", "->", "|", ","].into_iter().find(|sign| rest.starts_with(sign));
            let Some(sign) = sign else {
                at += rest.chars().next().map_or(1, char::len_utf8);
                continue;
            };
            if start < at {
                out.push(word(start..at));
            }
            if sign != "," {
                out.push(word(at..at + sign.len()));
            }
            at += sign.len();
            start = at;
        }
        if start < span.end {
            out.push(word(start..span.end));
        }
        self.tokens.extend(out);
    }

    /// Parses the words after `why`: nothing, `no-leader`, `n2 not-leader`, `entry 5 [n1]`, `read [c1]` or `txn`.
    fn why(&mut self) -> Result<Why, ParseError> {
        Ok(if self.is_done() {
            Why::Pending
        } else if self.skip("no-leader") {
            Why::NoLeader
        } else if self.skip("entry") {
            Why::Entry { index: self.take("INDEX", number)?, leader: self.optional(node)? }
        } else if self.skip("read") {
            Why::Read(self.optional(client)?.unwrap_or(TERMINAL))
        } else if self.skip("txn") {
            Why::Txn
        } else {
            let member = self.take("QUESTION", value::asked_member)?;
            self.take("not-leader", value::not_leader)?;
            Why::NotLeader(member)
        })
    }

    /// `metrics n1`, `metrics n1 fsync`
    fn metrics(&mut self) -> Result<Command, ParseError> {
        let member = self.take(MEMBER, node)?;
        Ok(Command::Metrics(member, self.optional(|text| Ok(text.to_string()))?))
    }

    /// `curl n1/health`. `at` is the member on whose machine it's typed.
    pub(crate) fn curl(
        &mut self,
        client: ClientId,
        at: Option<MachineId>,
    ) -> Result<Command, ParseError> {
        self.at += 1;
        match curl::parse(&self.rest(), at).map_err(|error| self.arg_error(error))? {
            Curl::Call(call) => Ok(Command::Call { client, call }),
            Curl::Metrics(NOWHERE) => Err(self.wrong((
                text!("no member listens at this address"),
                text!("write curl n1/metrics"),
            ))),
            Curl::Metrics(member) => Ok(Command::Metrics(member, Some(String::new()))),
        }
    }

    /// Parses `--for=3.4`, if it's there.
    fn older(&mut self) -> Result<bool, ParseError> {
        let older = self.optional(|text| match text {
            "--for=3.4" => Ok(true),
            _ => {
                let message =
                    text!("a data directory can't be exported with {}", format!("{text:?}"));
                Err((message, text!("write --for=3.4 for etcd 3.4, and nothing for etcd 3.5")))
            }
        });
        Ok(older?.unwrap_or(false))
    }

    /// Parses the words after `path`: nothing, `c1`, `events`, `lease` or a moment.
    fn path(&mut self) -> Result<Which, ParseError> {
        if self.is_done() {
            return Ok(Which::Newest);
        }
        self.take(text!("CLIENT or MOMENT"), |text| {
            let remedy = || {
                text!("write path, path c1, path events, path lease, or the moment when the request began")
            };
            match text {
"events" => Ok(Which::Events),
"lease" => Ok(Which::Lease),
_ if text.bytes().all(|b| b.is_ascii_digit()) => {
let moment = text.parse().map(Which::SentAt);
moment.map_err(|_| (text!("there's no moment {}", text), remedy()))
}
                _ => client(text).map(Which::Of).map_err(|(message, _)| (message, remedy())),
}
})
    }

    /// Parses all words that are left as one clause.
    pub(crate) fn clause(&mut self) -> Result<Clause, ParseError> {
        let words = self.rest().into_iter().enumerate().collect();
        self.clause_among(&Words { words, ..Words::default() }, 0)
    }

    /// `pause when leader n3`, `pause when never`.
    fn pause_when(&mut self) -> Result<Command, ParseError> {
        if self.text() == "never" && self.at + 1 == self.tokens.len() {
            return Ok(Command::PauseWhen(None));
        }
        Ok(Command::PauseWhen(Some(self.clause()?)))
    }

    fn run(&mut self) -> Result<Command, ParseError> {
        if !self.skip("until") {
            self.split();
            let span = self.take(text!("TIME or until"), bounded)?;
            self.end()?;
            return Ok(Command::Run(span));
        }
        let words = self.words(RUN)?;
        let limit = self.flag(&words, "limit", bounded)?.unwrap_or(Goal::LIMIT);
        Ok(Command::RunUntil { goal: self.goal(&words)?, limit })
    }

    /// Parses the positional words after `run until`.
    fn goal(&self, words: &Words) -> Result<Goal, ParseError> {
        let (at, name) = words.words.first().ok_or_else(|| self.missing("GOAL"))?;
        let (name, count) = (lossy(name), words.words.len());
        // `applied n1` is a decision, but `applied > 7` is a clause
        let is_decision = count == 2 && goal::known(&name).is_ok();
        if (count > 1 || name == "answered") && Clause::begins(&name) && !is_decision {
            return self.clause_among(words, 0).map(Goal::Holds);
        }
        self.at_most(2, words)?;
        let member = words.words.get(1).map(|(at, word)| self.read(*at, word, node)).transpose()?;
        if let Some((_, goal)) = Goal::NAMED.into_iter().find(|(known, _)| *known == name) {
            return self.at_most(1, words).map(|()| goal);
        }
        goal::known(&name).map_err(|wrong| self.wrong_at(*at, wrong))?;
        Ok(Goal::Trace { name, member })
    }

    /// Parses the positional words from `first` on as a clause.
    pub(super) fn clause_among(&self, words: &Words, first: usize) -> Result<Clause, ParseError> {
        let words = &words.words[first..];
        if words.is_empty() {
            return Err(self.missing("CLAUSE"));
        }
        let texts: Vec<String> = words.iter().map(|(_, word)| lossy(word)).collect();
        let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
        Clause::parse(&texts)
            .map_err(|(at, wrong)| self.wrong_at(words.get(at).map_or(0, |(at, _)| *at), wrong))
    }
}
