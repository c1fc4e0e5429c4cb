//! The store alone: notifying watchers, letting them catch up, ranges, compaction, and expiring leases.
//!
//! Each line on throughput is followed by one that says how many times longer ten times the work takes.

use crate::{host::now_ms, report::Report};
use engine::{
    base::{Bytes, Sink, Time},
    etcd::{
        backend::Backend,
        lease::{Lessor, LessorConfig},
        mvcc::{Batch, Event, KeyRange, RangeOptions, Store, Watchable, Watched, Wish},
    },
};

/// The default of etcd's own `benchmark watch`.
const WATCHERS_A_STREAM: u64 = 100;

pub fn measure(report: &mut Report) {
    for (name, watchers, a_stream, same_key) in [
        ("notify_1000_ranges", 1_000, WATCHERS_A_STREAM, false),
        ("notify_10000_ranges", 10_000, WATCHERS_A_STREAM, false),
        ("notify_1000_on_one_key", 1_000, WATCHERS_A_STREAM, true),
        ("notify_10000_on_one_key", 10_000, WATCHERS_A_STREAM, true),
        ("notify_1000_streams", 1_000, 1, true),
        ("notify_10000_streams", 10_000, 1, true),
    ] {
        report.line(name, notify(watchers, a_stream, same_key), "µs");
    }
    grown(report, "catch_up", "watchers/s", 10_000, catch_up);
    report.line("range_1000_of_1000000", range(), "µs");
    let mut longest = 0.0_f64;
    grown(report, "compaction", "revisions/s", 1_000_000, |revisions| {
        let (total, pause) = compaction(revisions);
        longest = pause;
        total
    });
    report.line("compaction_longest_pause", longest, "ms");
    grown(report, "leases_expire", "/s", 100_000, leases);
    grown(report, "large_lease", "keys/s", 100_000, large_lease);
}

/// Prints the work per second, and how the time grows with ten times the work.
fn grown(report: &mut Report, name: &str, unit: &str, work: u64, mut ms: impl FnMut(u64) -> f64) {
    let small = ms(work / 10);
    let large = ms(work);
    report.line(name, work as f64 * 1e3 / large, unit);
    report.line(&format!("{name}_10x"), large / small, "times the time");
}

fn key(n: u64) -> Bytes {
    format!("key/{n:07}").as_str().into()
}

fn put(store: &mut Store, key: &Bytes) -> Vec<Event> {
    let mut unheard = Sink::off();
    let mut txn = store.write(&mut unheard);
    txn.put(key, &Bytes::from(&b"value"[..]), 0);
    txn.end()
}

/// Opens watchers with `a_stream` of them on each stream. Each watches a range of its own, or all watch the same key.
fn watched(
    watchers: u64,
    a_stream: u64,
    start_revision: i64,
    current: i64,
    same_key: bool,
) -> Watchable {
    let mut watchable = Watchable::default();
    let mut stream = 0;
    for n in 0..watchers {
        if n % a_stream == 0 {
            stream = watchable.open();
        }
        let watched = match same_key {
            true => Watched::new(&key(0), &Bytes::new()),
            false => Watched::new(&key(n), &key(n + 1)),
        };
        let wish = Wish { watched, start_revision, no_put: false, no_delete: false, watch_id: 0 };
        watchable.watch(stream, wish, current, true).expect("a range that is none");
    }
    watchable
}

fn drain(watchable: &mut Watchable) -> u64 {
    let ready = watchable.take_ready();
    ready.into_iter().map(|id| std::iter::from_fn(|| watchable.next(id)).count() as u64).sum()
}

/// Microseconds for one put and the notifications of its watchers.
fn notify(watchers: u64, a_stream: u64, same_key: bool) -> f64 {
    let mut store = Store::new();
    let mut watchable = watched(watchers, a_stream, 0, 1, same_key);
    let puts = if same_key { 200 } else { 20_000 };
    let start = now_ms();
    let mut told = 0;
    for n in 0..puts {
        let events = put(&mut store, &key(if same_key { 0 } else { n % watchers }));
        watchable.notify(store.revision(), &events);
        told += drain(&mut watchable);
    }
    let took = now_ms() - start;
    assert_eq!(told, if same_key { puts * watchers } else { puts });
    took * 1e3 / puts as f64
}

/// Milliseconds until all watchers have caught up with a thousand revisions.
fn catch_up(watchers: u64) -> f64 {
    let mut store = Store::new();
    for n in 0..1_000 {
        put(&mut store, &key(n));
    }
    let mut watchable = watched(watchers, 1, 2, store.revision(), false);
    let start = now_ms();
    while !watchable.unsynced().is_empty() {
        watchable.sync(&store, &engine::base::V3_5_16);
        drain(&mut watchable);
    }
    now_ms() - start
}

fn range() -> f64 {
    let mut store = Store::new();
    for n in 0..1_000_000 {
        put(&mut store, &key(n));
    }
    let start = now_ms();
    let rounds = 200;
    for n in 0..rounds {
        let (from, to) = (key(n * 4_000), key(n * 4_000 + 1_000));
        let range = KeyRange::new(&from, &to);
        let found = store.read().range(range, RangeOptions::default(), &mut Sink::off());
        assert_eq!(found.expect("it is there").kvs.len(), 1_000);
    }
    (now_ms() - start) * 1e3 / rounds as f64
}

/// Compacts everything but the newest revision of each of a thousand keys. Returns the total time and that of the longest batch,
/// in milliseconds.
fn compaction(revisions: u64) -> (f64, f64) {
    let mut store = Store::new();
    for n in 0..revisions {
        put(&mut store, &key(n % 1_000));
    }
    let (start, mut longest) = (now_ms(), 0.0_f64);
    store.compact(store.revision(), &mut Sink::off()).expect("it was not compacted");
    loop {
        let before = now_ms();
        let batch = store.compact_batch(1_000, Time(0), &mut Sink::off());
        longest = longest.max(now_ms() - before);
        if !matches!(batch, Batch::More) {
            return (now_ms() - start, longest);
        }
    }
}

/// Milliseconds to end leases that all expire at the same time.
fn leases(leases: u64) -> f64 {
    let (mut backend, mut sink) = (Backend::default(), Sink::off());
    let mut lessor = Lessor::new(LessorConfig { min_ttl: 2, ..LessorConfig::default() });
    lessor.promote(Time(0), Time(0), true, &mut sink);
    for id in 1..=leases as i64 {
        lessor.grant(&mut backend, (id, 5), Time(0), &mut sink).expect("a new one");
    }
    let start = now_ms();
    while !lessor.is_empty() {
        for id in lessor.find_expired(Time::from_ms(6_000), 500, &mut sink) {
            lessor.end(&mut backend, id, 0, &mut sink);
        }
    }
    now_ms() - start
}

/// Milliseconds to attach keys to one lease, in no particular order.
fn large_lease(keys: u64) -> f64 {
    let mut lessor = Lessor::new(LessorConfig::default());
    let granted = lessor.grant(&mut Backend::default(), (1, 60), Time(0), &mut Sink::off());
    granted.expect("the ID is free");
    let start = now_ms();
    for n in 0..keys {
        // a prime visits every key once
        lessor.attach(&key(n * 7_919 % keys), 1);
    }
    now_ms() - start
}
