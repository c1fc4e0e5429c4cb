//! `check perf`, after `etcdctl/ctlv3/command/check.go`. It has etcdctl's rates, sizes and limits. But etcdctl writes for a minute,
//! which wouldn't fit into the recording, so this one writes for five seconds or 2000 keys.

use super::{ClientEffect, Out, ProgramEvent, Tag, all_keys, put, step};
use crate::{
    base::{
        Bytes, Time,
        quote::{go, lossy},
    },
    etcd::{
        etcdctl::{
            Stream,
            exit::{EXIT_ERROR, EXIT_INVALID_INPUT},
        },
        server::{
            CompactionRequest, DefragmentRequest, DeleteRangeRequest, RangeRequest, Request,
            Response,
        },
    },
};
use std::collections::BTreeMap;

#[derive(Clone, Default, PartialEq, Hash, Debug)]
pub(super) struct CheckPerf {
    prefix: Bytes,
    rate: u64,
    clients: u32,
    compacts: bool,
    defragments: bool,
    /// When the first put was sent, and when the last one was answered.
    span: Option<(Time, Time)>,
    sent: u64,
    /// The clients that wait for an answer, and since when.
    busy: BTreeMap<u32, Time>,
    is_writing: bool,
    /// The times of successful puts, in microseconds.
    took: Vec<u64>,
    errors: BTreeMap<String, u64>,
}

impl CheckPerf {
    pub(crate) fn new(
        prefix: Bytes,
        rate: u64,
        clients: u32,
        compacts: bool,
        defragments: bool,
    ) -> CheckPerf {
        CheckPerf { prefix, rate, clients, compacts, defragments, ..CheckPerf::default() }
    }

    pub(crate) fn start(&mut self) -> Vec<ClientEffect> {
        step(Request::Range(RangeRequest { limit: 1, ..all_keys(&self.prefix) }))
    }

    pub(crate) fn handle(
        &mut self,
        event: ProgramEvent<'_>,
        out: &mut Out<'_>,
    ) -> Vec<ClientEffect> {
        match event {
            ProgramEvent::Answer(Tag::Client(client), answer) => {
                let since = self.busy.remove(&client).unwrap_or(out.now);
                match answer {
                    Ok(_) => self.took.push(out.now.since(since).us()),
                    Err(error) => *self.errors.entry(error).or_default() += 1,
                }
                self.span = self.span.map(|(begun, _)| (begun, out.now));
                self.clean_up()
            }
            ProgramEvent::Answer(_, Err(error)) if self.span.is_none() => {
                out.fail(EXIT_ERROR, &error)
            }
            ProgramEvent::Answer(_, Err(error)) => {
                out.put(
                    Stream::Out,
                    format!("FAIL: Cleanup failed during key deletion: ERROR({error})\n"),
                );
                self.report(out)
            }
            ProgramEvent::Answer(_, Ok(response)) => self.after(response, out),
            ProgramEvent::Woken(_) => self.write(out.now),
            ProgramEvent::Interrupted => out.end(EXIT_ERROR),
            ProgramEvent::Streamed(..) | ProgramEvent::Typed(_) => Vec::new(),
        }
    }

    /// Takes the next step after the first read, and after each step of the cleanup.
    fn after(&mut self, response: &Response, out: &mut Out<'_>) -> Vec<ClientEffect> {
        if let Response::Range(found) = response {
            if !found.kvs.is_empty() {
                let (quoted, prefix) = (go(&self.prefix), lossy(&self.prefix));
                return out.fail(EXIT_INVALID_INPUT, &format!("prefix {quoted} has keys. Delete with 'etcdctl del --prefix {prefix}' first"));
            }
            out.note(text!("# writing for {}; a real etcdctl takes a minute", self.duration()));
            (self.span, self.is_writing) = (Some((out.now, out.now)), true);
            return self.write(out.now);
        }
        if std::mem::take(&mut self.compacts) {
            let revision = response.header().revision;
            out.put(Stream::Out, format!("Compacting with revision {revision}\n"));
            return step(Request::Compact(CompactionRequest { revision, physical: true }));
        }
        if std::mem::take(&mut self.defragments) {
            return step(Request::Defragment(DefragmentRequest {}));
        }
        self.report(out)
    }

    fn duration(&self) -> Time {
        Time((2000 * SECOND / self.rate).min(5 * SECOND))
    }

    /// Lets a free client send the next put. If all are busy, the rate drops.
    fn write(&mut self, now: Time) -> Vec<ClientEffect> {
        if self.span.is_some_and(|(begun, _)| now.since(begun) >= self.duration()) {
            self.is_writing = false;
            return self.clean_up();
        }
        let mut effects = vec![ClientEffect::Wake(Tag::Step, Time(SECOND / self.rate))];
        if let Some(client) = (0..self.clients).find(|client| !self.busy.contains_key(client)) {
            self.busy.insert(client, now);
            self.sent += 1;
            let key = [&self.prefix[..], format!("{:0256}", self.sent).as_bytes()].concat().into();
            let put = put(key, vec![0; 1024]);
            effects.push(ClientEffect::Ask(Tag::Client(client), Request::Put(put)));
        }
        effects
    }

    fn clean_up(&self) -> Vec<ClientEffect> {
        if self.is_writing || !self.busy.is_empty() {
            return Vec::new();
        }
        let RangeRequest { key, range_end, .. } = all_keys(&self.prefix);
        step(Request::DeleteRange(DeleteRangeRequest { key, range_end, prev_kv: false }))
    }

    fn report(&self, out: &mut Out<'_>) -> Vec<ClientEffect> {
        let (count, span) =
            (self.took.len() as u64, self.span.map_or(0, |(begun, end)| end.since(begun).us()));
        let (rate, mean) =
            (count * SECOND / span.max(1), self.took.iter().sum::<u64>() / count.max(1));
        let squares: u128 =
            self.took.iter().map(|took| u128::from(took.abs_diff(mean)).pow(2)).sum();
        let deviation = ((squares / u128::from(count.max(1))) as u64).isqrt();
        let slowest = self.took.iter().copied().max().unwrap_or(0);
        let seconds = |us: u64| format!("{}.{:06}s", us / SECOND, us % SECOND);
        let mut text =
            String::from(if self.errors.is_empty() { "" } else { "FAIL: too many errors\n" });
        text.extend(
            self.errors.iter().map(|(error, count)| format!("FAIL: ERROR({error}) -> {count}\n")),
        );
        let mut passes = self.errors.is_empty();
        let mut check = |is_good: bool, good: &str, bad: &str, value: String| {
            text += &format!("{} {value}\n", if is_good { good } else { bad });
            passes &= is_good;
        };
        let (keeps_up, is_prompt) = (rate * 10 > self.rate * 9, slowest <= SECOND / 2);
        let (rate, slowest) = (format!("{} writes/s", rate + 1), seconds(slowest));
        check(keeps_up, "PASS: Throughput is", "FAIL: Throughput too low:", rate);
        check(is_prompt, "PASS: Slowest request took", "Slowest request took too long:", slowest);
        check(deviation <= SECOND / 10, "PASS: Stddev is", "Stddev too high:", seconds(deviation));
        out.put(Stream::Out, text + if passes { "PASS\n" } else { "FAIL\n" });
        out.end(if passes { 0 } else { EXIT_ERROR })
    }
}

const SECOND: u64 = 1_000_000;
