//! Reads where a slow request spent its time: from `apply request took too long`, `request stats` and the steps of a trace.
//!
//! etcd writes these lines whatever the cause, so only their numbers can name one.

use super::{
    Finding, Incident, Kind, Line,
    object::{Value, field},
};
use crate::{
    base::{Text, Time},
    etcd::etcdctl::{humanize_bytes, parse::value::client_timeout},
};
use std::{collections::BTreeMap, ops::Range};

/// Why a request was slow. If its lines disagree, the later reason counts.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Reason {
    LargeRead,
    /// Walking the key index, which also happens for keys that a limit leaves out.
    Index,
    ReadIndex,
    Commit,
    Login,
    Defrag,
}

/// The numbers of a slow request. Those that its line doesn't have are 0.
#[derive(Clone, Copy)]
pub(super) struct Request {
    pub reason: Option<Reason>,
    us: u64,
    keys: u64,
    bytes: u64,
}

impl Reason {
    /// Returns a message of the entry that explains this reason.
    pub(crate) fn message(self) -> &'static str {
        match self {
            Reason::LargeRead => "range keys from bolt db",
            Reason::ReadIndex => "agreement among raft nodes",
            Reason::Commit => "process raft request",
            Reason::Index | Reason::Login | Reason::Defrag => "apply request took too long",
        }
    }

    fn sentence(self, member: &str, request: Request) -> Text {
        match self {
            Reason::LargeRead if request.bytes == 0 => {
                text!(
                    "{} was slow because of large reads: one returned {} keys.",
                    member,
                    request.keys
                )
            }
            Reason::LargeRead => text!(
                "{} was slow because of large reads: one returned {} keys and {}.",
                member,
                request.keys,
                humanize_bytes(request.bytes.try_into().unwrap_or(i64::MAX))
            ),
            Reason::Index => text!(
                "Reads on {} were slow in the key index. Either their ranges have very many keys, or they waited for the CPU or a compaction.",
                member
            ),
            Reason::ReadIndex => text!(
                "Reads on {} were slow because they waited for the leader or for earlier writes (ReadIndex). Check that there's a leader, then the disks and the network.",
                member
            ),
            Reason::Commit => text!(
                "Writes on {} were slow because they waited to be committed and applied. Check the disks of all members and the network.",
                member
            ),
            Reason::Login => text!(
                "Logins on {} were slow. Checking a password takes much CPU time, so see how often clients authenticate.",
                member
            ),
            Reason::Defrag => {
                text!("Requests on {} were slow because a defragmentation blocked them.", member)
            }
        }
    }
}

impl Request {
    /// Reads a line. 3.4 and earlier have everything in the message.
    pub(crate) fn read(message: &str, fields: &str) -> Request {
        let value = |name: &str| field(fields, name).map_or("", Value::inner);
        let response = [message, value("response"), value("detail")].join(" ");
        let response = response.rsplit_once("response_count:").map_or("", |it| it.1);
        let size = response.split_once(" size:").map_or("", |it| it.1);
        let mut keys = number(response);
        let mut bytes = number(size);
        // this count includes the keys that a limit leaves out, so only the size shows a large response
        if value("response type").ends_with("/Range") && number(value("response size")) >= BYTES_MIN
        {
            keys = number(value("response count"));
            bytes = number(value("response size"));
        }
        let in_message = message.rsplit_once("took too long (").map_or("", |it| it.1);
        let times = [value("took"), value("duration"), value("time spent"), in_message];
        let us = times.into_iter().find_map(microseconds).unwrap_or(0);
        let is_large =
            (keys >= KEYS_MIN && keys >= us / US_PER_KEY) || (bytes >= BYTES_MIN && bytes >= us);
        let is_login = value("response type").ends_with("/Authenticate")
            || [message, value("request")].iter().any(|it| it.contains(" authenticate:"));
        let step = main_step(value("steps"), us).or_else(|| main_step(message, us));
        let reason = match step {
            None | Some(Reason::Index) if is_large => Some(Reason::LargeRead),
            None if is_login => Some(Reason::Login),
            step => step,
        };
        Request { reason, us, keys, bytes }
    }
}

/// Returns the reason behind the step of a trace that took at least half of the time.
fn main_step(steps: &str, total_us: u64) -> Option<Reason> {
    let names = steps.split("(duration: ");
    let times = names.clone().skip(1).map(|it| microseconds(it).unwrap_or(0));
    let (name, us) = names.zip(times).max_by_key(|(_, us)| *us)?;
    let (_, reason) = STEPS.into_iter().find(|(words, _)| name.contains(words))?;
    (us >= total_us / 2).then_some(reason)
}

/// Reads the number at the start of a text, or returns 0.
fn number(text: &str) -> u64 {
    text.split(|sign: char| !sign.is_ascii_digit())
        .next()
        .and_then(|it| it.parse().ok())
        .unwrap_or(0)
}

/// Reads a duration up to a closing bracket.
pub(super) fn microseconds(text: &str) -> Option<u64> {
    client_timeout(text.split(')').next()?).ok().map(Time::us)
}

/// Gives the finding about a slow member the reason that explains most of the time, if its lines have one.
pub(super) fn explain(incident: &Incident, finding: &mut Finding) {
    let Some(member) = finding.member else { return };
    let requests = requests(incident, member);
    let mut times: BTreeMap<Option<Reason>, u128> = BTreeMap::new();
    for (_, request) in &requests {
        *times.entry(request.reason).or_default() += u128::from(request.us);
    }
    let Some((reason, _)) = times.into_iter().max_by_key(|(_, us)| *us) else { return };
    let fitting: Vec<_> = requests.iter().filter(|(_, it)| it.reason == reason).collect();
    let worst = fitting.iter().max_by_key(|(_, it)| (it.bytes, it.keys, it.us));
    let (Some(reason), Some((worst, request))) = (reason, worst) else { return };
    finding.sentence = reason.sentence(&incident.members[member].name, *request);
    // the line that has the reason in its own fields also has the right entry
    let has_reason = |at: &usize| {
        let line = &incident.lines[*at];
        Request::read(&line.message, &line.fields).reason == Some(reason)
    };
    let mut own = fitting.iter().map(|(at, _)| *at).filter(has_reason);
    let shown = Some(*worst).filter(has_reason);
    finding.evidence =
        [own.next().or(Some(*worst)), shown, own.next_back()].into_iter().flatten().collect();
    finding.evidence.dedup();
}

/// Returns a member's slow requests, each with the index of its line.
fn requests(incident: &Incident, member: usize) -> Vec<(usize, Request)> {
    let mut all = Vec::new();
    let mut defrag: Range<u64> = 0..0;
    for (at, line) in incident.lines.iter().enumerate().filter(|(_, it)| it.member == member) {
        let now = line.at.us();
        if line.rule == Some("DefragStarted") {
            defrag = now..u64::MAX;
        } else if line.rule == Some("DefragFinished") {
            let start = microseconds(line.field("took")).map(|us| now.saturating_sub(us));
            defrag = start.map_or(defrag.start..defrag.end.min(now), |start| start..now);
        } else if line.kind == Kind::Started || line.message == "failed to defragment" {
            defrag = 0..0;
        } else if line.kind == Kind::SlowApply {
            let mut request = Request::read(&line.message, &line.fields);
            if defrag.contains(&now.saturating_sub(request.us / 2)) {
                request.reason = Some(Reason::Defrag);
            }
            all.push((at, request));
        }
    }
    share_reasons(&incident.lines, &mut all);
    all
}

/// One request has up to three lines. Its trace knows best, because a large read may have spent its time waiting.
fn share_reasons(lines: &[Line], requests: &mut [(usize, Request)]) {
    let is_same = |(at, one): &(usize, Request), (next, other): &(usize, Request)| {
        lines[*at].at.us().abs_diff(lines[*next].at.us()) < SAME_US
            && one.us.abs_diff(other.us) < SAME_US
    };
    for group in requests.chunk_by_mut(is_same) {
        let reason = group.iter().filter_map(|(_, it)| it.reason).max();
        for (_, request) in group {
            request.reason = reason;
        }
    }
}

const STEPS: [(&str, Reason); 5] = [
    ("agreement among raft nodes", Reason::ReadIndex),
    ("read index received", Reason::ReadIndex),
    ("applied index is now lower", Reason::ReadIndex),
    ("process raft request", Reason::Commit),
    ("from in-memory index tree", Reason::Index),
];
/// A response is large from this many keys or bytes on.
const KEYS_MIN: u64 = 2000;
const BYTES_MIN: u64 = 4_000_000;
/// Its size explains at most this much time for each key, or a microsecond for each byte.
const US_PER_KEY: u64 = 500;
/// The lines of one request differ by less than this in their times and durations.
const SAME_US: u64 = 10_000;
