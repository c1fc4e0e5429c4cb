//! Load: a program that sends requests at a steady rate, as etcd's own `tools/benchmark` does, and reports at the end how long
//! they took.
//!
//! Its requests are drawn from the run's seed. Each request is sent when it's due, even if earlier ones
//! have no answer yet, so a slow cluster shows up as longer times and not as fewer requests. Each client of the load has its own
//! connections to all members, and uses them in turn.

use super::{Client, Cx, Timer, command::Work, trace};
use crate::{
    base::{Bytes, MachineId, RequestId, Rng, SmallMap, Text, Time, ToText},
    etcd::{
        etcdctl::{Printed, Stream, Via, parse::value::go_duration},
        server::{PutRequest, RangeRequest, Request},
    },
};

/// The settings of a load: what it sends, how often, from how many clients, and for how long.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Load {
    /// Requests a second, at least 1.
    pub per_second: u32,
    pub kind: LoadKind,
    /// At least 1.
    pub clients: u32,
    /// How many keys are written and read, at least 1.
    pub keys: u32,
    pub span: Time,
    /// The least number of bytes in a value.
    pub size: u32,
}

/// The kind of requests that a load sends.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LoadKind {
    Put,
    Get,
    /// Either one, by chance.
    Mix,
}

impl LoadKind {
    /// All kinds, with their names.
    pub(crate) const NAMED: [(&'static str, LoadKind); 3] =
        [("put", LoadKind::Put), ("get", LoadKind::Get), ("mix", LoadKind::Mix)];

    /// The kind's name.
    pub(crate) fn name(self) -> &'static str {
        LoadKind::NAMED[self as usize].0
    }
}

impl Load {
    /// The most requests that one load may send, so that the page stays responsive.
    pub(crate) const REQUESTS_MAX: u64 = 20_000;
    /// The most bytes that one load may write, so that they fit into the page's memory.
    pub(crate) const BYTES_MAX: u64 = 32_000_000;
    /// The most clients of one load. Each client has a connection to each member.
    pub(crate) const CLIENTS_MAX: u32 = 100;
    /// The prefix of every key that a load uses. A number follows it.
    pub(crate) const PREFIX: &str = "load/";

    /// How many requests the load sends.
    pub(crate) fn requests(&self) -> u64 {
        (u64::from(self.per_second) * self.span.us() / SECOND).max(1)
    }

    /// When the request with this number is due, counted from the beginning: at a random time in its own slot.
    fn due(&self, number: u64, rng: &mut Rng) -> Time {
        let slot = SECOND / u64::from(self.per_second.max(1));
        Time(number * SECOND / u64::from(self.per_second.max(1)) + rng.below(slot.max(1)))
    }

    fn request(&self, rng: &mut Rng) -> Request {
        let key = format!("{}{}", Load::PREFIX, rng.below(u64::from(self.keys.max(1))));
        let key = Bytes::from(key.as_str());
        let writes = match self.kind {
            LoadKind::Put => true,
            LoadKind::Get => false,
            LoadKind::Mix => rng.chance(500),
        };
        if !writes {
            return Request::Range(RangeRequest { key, ..RangeRequest::default() });
        }
        let mut value = rng.below(1_000_000).to_string().into_bytes();
        value.resize(value.len().max(self.size as usize), b'.');
        let value = Bytes::from(value);
        Request::Put(PutRequest { key, value, ..PutRequest::default() })
    }
}

/// A running load.
#[derive(Clone, PartialEq, Hash, Debug)]
pub struct Generator {
    load: Load,
    rng: Rng,
    begun: Time,
    sent: u64,
    /// The members that requests can go to.
    endpoints: Vec<MachineId>,
    found: LoadResult,
}

/// The result of a load.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct LoadResult {
    pub load: Load,
    /// How many answers took how long, rounded down to a tenth of a millisecond.
    pub took: SmallMap<Time, u64>,
    /// How many requests failed, by error.
    pub failed: SmallMap<String, u64>,
}

impl LoadResult {
    /// How many requests were answered.
    pub fn answered(&self) -> u64 {
        self.took.values().sum()
    }

    /// The time in which this percentage of the answers arrived; `None` if there were no answers.
    pub fn percentile(&self, of_hundred: u64) -> Option<Time> {
        let rank = (self.answered() * of_hundred).div_ceil(100).max(1);
        let mut so_far = 0;
        let reaches = |(_, count): &(&Time, &u64)| {
            so_far += **count;
            so_far >= rank
        };
        self.took.iter().find(reaches).map(|(time, _)| *time)
    }

    fn add(&mut self, answer: Result<(), String>, took: Time) {
        let count = match answer {
            Ok(()) => self.took.get_or_default(Time(took.us() / 100 * 100)),
            Err(error) => self.failed.get_or_default(error),
        };
        *count += 1;
    }
}

impl ToText for LoadResult {
    /// Writes how many requests were answered, their latency, and why others failed, on separate lines.
    fn to_text(&self) -> Text {
        let (all, answered, kind) = (self.load.requests(), self.answered(), self.load.kind.name());
        let span = go_duration(self.load.span);
        let mut lines = vec![match self.failed.values().sum::<u64>() {
            0 => text!("{} {} in {}: {} answered", all, kind, span, answered),
            failed => {
                text!("{} {} in {}: {} answered, {} failed", all, kind, span, answered, failed)
            }
        }];
        let times =
            [50, 90, 99, 100].map(|of_hundred| self.percentile(of_hundred).map(go_duration));
        if let [Some(p50), Some(p90), Some(p99), Some(max)] = times {
            lines.push(text!("latency p50 {}, p90 {}, p99 {}, max {}", p50, p90, p99, max));
        }
        lines.extend(self.failed.iter().map(|(error, count)| format!("{count} x {error}").into()));
        Text::join(lines, "\n")
    }
}
display_in_english!(LoadResult);

impl Generator {
    pub(crate) fn new(load: Load, rng: Rng, begun: Time, endpoints: Vec<MachineId>) -> Generator {
        let found = LoadResult { load, took: SmallMap::new(), failed: SmallMap::new() };
        Generator { load, rng, begun, sent: 0, endpoints, found }
    }

    /// Counts an answer or a failure. Returns the load's result if this was the last request.
    pub(crate) fn answer(&mut self, answer: Result<(), String>, took: Time) -> Option<&LoadResult> {
        self.found.add(answer, took);
        let over = self.found.answered() + self.found.failed.values().sum::<u64>();
        (over == self.load.requests()).then_some(&self.found)
    }

    /// The load's settings.
    pub(crate) fn settings(&self) -> &Load {
        &self.load
    }

    /// How many requests were sent, and how many there are in total.
    pub fn progress(&self) -> (u64, u64) {
        (self.sent, self.load.requests())
    }

    /// Returns the next request, the client that sends it, and when the request after it is due, if there is one.
    fn next(&mut self) -> (Request, Via, Option<Time>) {
        let request = self.load.request(&mut self.rng);
        let via = Via::One((self.sent % u64::from(self.load.clients.max(1))) as usize);
        self.sent += 1;
        let more = self.sent < self.load.requests();
        let due = more.then(|| self.begun + self.load.due(self.sent, &mut self.rng));
        (request, via, due)
    }
}

impl Client {
    /// Starts a load. Returns its ID, which is used like that of an etcdctl command.
    pub(crate) fn begin_load(
        &mut self,
        cx: &mut Cx<'_>,
        load: Load,
        endpoints: &[MachineId],
    ) -> RequestId {
        let (client, number) = (self.id, self.take_number());
        let rng = Rng::stream(cx.seed, "load", client << 32 | number);
        let generator = Generator::new(load, rng, cx.now, endpoints.to_vec());
        self.start_command(number, Work::Load(Box::new(generator)), cx.now);
        (0..load.clients as usize).for_each(|at| self.open(cx, number, Via::One(at), endpoints));
        cx.set_timer(cx.now, Timer::Load { client, number });
        number
    }

    /// Sends the next request of a load, and returns its ID.
    pub(super) fn send_load(&mut self, cx: &mut Cx<'_>, number: RequestId) -> Option<RequestId> {
        let Work::Load(generator) = self.work(number)? else { return None };
        let (request, via, next) = generator.next();
        if let Some(next) = next {
            cx.set_timer(next.max(cx.now), Timer::Load { client: self.id, number });
        }
        Some(self.begin(cx, request, Some((number, via)), cx.now + cx.command_timeout))
    }

    /// Ends a load after its last request, and keeps the result as its output.
    pub(super) fn end_load(&mut self, cx: &mut Cx<'_>, number: RequestId, result: LoadResult) {
        let mut printed = Printed::default();
        printed.put(Stream::Lab, result.to_text() + "\n");
        cx.trace(trace::Client::LoadEnded { client: self.id, result: Box::new(result) });
        self.end(cx, number, printed);
    }
}

const SECOND: u64 = 1_000_000;

#[cfg(test)]
mod tests {
    use super::*;

    const LOAD: Load = Load {
        size: 0,
        per_second: 50,
        kind: LoadKind::Mix,
        clients: 2,
        keys: 3,
        span: Time::from_ms(2_000),
    };

    #[test]
    fn each_request_has_its_own_time_and_key() {
        let mut generator = Generator::new(LOAD, Rng::stream(1, "load", 0), Time(0), Vec::new());
        let (mut writes, mut last, mut count) = (0, Time(0), 0);
        loop {
            let (request, via, next) = generator.next();
            assert_eq!(via, Via::One(count % 2));
            count += 1;
            writes += u32::from(matches!(request, Request::Put(_)));
            let key = &crate::base::encoding::message::texts(request.message())[0];
            assert!(["load/0", "load/1", "load/2"].iter().any(|k| k.as_bytes() == &key[..]));
            let Some(next) = next else { break };
            let slot = Time(20_000 * count as u64);
            assert!((slot..slot + Time(20_000)).contains(&next) && next >= last);
            last = next;
        }
        assert_eq!(count, 100);
        assert!((30..=70).contains(&writes), "half of them: {writes}");
    }

    #[test]
    fn percentiles_are_those_of_the_nearest_rank() {
        let mut generator = Generator::new(LOAD, Rng::stream(1, "load", 0), Time(0), Vec::new());
        for ms in 1..=99 {
            assert_eq!(generator.answer(Ok(()), Time(ms * 1000 + 50)), None);
        }
        let result =
            generator.answer(Err("gone".into()), Time(1)).expect("it was the last").clone();
        let at = |of_hundred| result.percentile(of_hundred).map(|time| time.us() / 1000);
        assert_eq!([50, 90, 99, 100].map(at), [50, 90, 99, 99].map(Some));
        let text = "100 mix in 2s: 99 answered, 1 failed\nlatency p50 50ms, p90 90ms, p99 99ms, max 99ms\n\
                    1 x gone";
        assert_eq!(result.to_string(), text);
    }
}
