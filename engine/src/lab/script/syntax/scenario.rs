//! Parses the words after `cluster`, as in `cluster 5 --seed=7`, into a scenario, and writes them.

use super::value::{bounded, number};
use crate::{
    base::{
        Release, Time,
        quote::{go, lossy},
    },
    etcd::{
        etcdctl::{ArgError, Flag, Takes, Words, Wrong, flag, parse::value::span},
        server::{Quota, WatchLimits},
        wal::segment::SEGMENT_BYTES,
    },
    sim::{AutoCompaction, ReadMode, Rule, Scenario, Upkeep, process::flags::split},
};

/// Flags of `cluster`.
pub const FLAGS: &[Flag] = &[
    flag("version", Takes::OneOf(&VERSIONS)),
    flag("max-learners", Takes::Text),
    flag("enable-v2", Takes::Bool),
    flag("seed", Takes::Text),
    flag("heartbeat-interval", Takes::Text),
    flag("election-ticks", Takes::Text),
    flag("latency", Takes::Text),
    flag("client-latency", Takes::Text),
    flag("fsync", Takes::Text),
    flag("command-timeout", Takes::Text),
    flag("snapshot-count", Takes::Text),
    flag("snapshot-catchup-entries", Takes::Text),
    flag("segment-size-bytes", Takes::Text),
    flag("max-wals", Takes::Text),
    flag("max-size-per-msg", Takes::Text),
    flag("max-inflight-msgs", Takes::Text),
    flag(WATCH_WINDOW, Takes::Text),
    flag(WATCH_BUFFER, Takes::Text),
    flag("reads", Takes::OneOf(&READS)),
    flag("pre-vote", Takes::Bool),
    flag("check-quorum", Takes::Bool),
    flag("vote-lease", Takes::Bool),
    flag("commit-current-term", Takes::Bool),
    flag("persist-before-answer", Takes::Bool),
    flag("read-index", Takes::Bool),
    flag("lease-full-ttl", Takes::Bool),
    flag("lock-fencing", Takes::Bool),
    flag("watch-catch-up", Takes::Bool),
    flag(COMPACTION_MODE, Takes::OneOf(&COMPACTION_MODES)),
    flag(COMPACTION_RETENTION, Takes::Text),
    flag(PROGRESS_INTERVAL, Takes::Text),
    flag(CHECKPOINT, Takes::Bool),
    flag(CHECKPOINT_PERSIST, Takes::Bool),
    flag(QUOTA, Takes::Number),
    flag(INITIAL_CHECK, Takes::Bool),
    flag(CHECK_TIME, Takes::Text),
    flag(COMPACT_CHECK, Takes::Bool),
    flag(COMPACT_CHECK_TIME, Takes::Text),
];

/// etcd's own names for the flags of a server's background tasks.
const COMPACTION_MODE: &str = "auto-compaction-mode";
const COMPACTION_RETENTION: &str = "auto-compaction-retention";
const COMPACTION_MODES: [&str; 2] = ["periodic", "revision"];
const PROGRESS_INTERVAL: &str = "experimental-watch-progress-notify-interval";
const CHECKPOINT: &str = "experimental-enable-lease-checkpoint";
const CHECKPOINT_PERSIST: &str = "experimental-enable-lease-checkpoint-persist";

const QUOTA: &str = "quota-backend-bytes";
const INITIAL_CHECK: &str = "experimental-initial-corrupt-check";
const CHECK_TIME: &str = "experimental-corrupt-check-time";
const COMPACT_CHECK: &str = "experimental-compact-hash-check-enabled";
const COMPACT_CHECK_TIME: &str = "experimental-compact-hash-check-time";

const WATCH_WINDOW: &str = "watch-window-bytes";
const WATCH_BUFFER: &str = "watch-buffer-responses";

/// The ways to serve a linearizable read.
pub(crate) const READS: [&str; 4] = ["log", "forward", "read-index", "lease"];

/// Parses the words after `cluster`.
pub fn parse(args: &[Vec<u8>]) -> Result<Scenario, ArgError> {
    let words = Words::parse(args, FLAGS)?;
    let mut scenario = Scenario { members: members(&words)?, ..Scenario::default() };
    set(&mut scenario.seed, &words, "seed", number)?;
    set(&mut scenario.release, &words, "version", release)?;
    let timings = &mut scenario.timings;
    set(&mut timings.latency, &words, "latency", range)?;
    set(&mut timings.client_latency, &words, "client-latency", range)?;
    set(&mut timings.fsync, &words, "fsync", range)?;
    set(&mut timings.heartbeat, &words, "heartbeat-interval", beat)?;
    set(&mut timings.election_ticks, &words, "election-ticks", ticks)?;
    set(&mut timings.command_timeout, &words, "command-timeout", bounded)?;
    set(&mut scenario.snapshot_count, &words, "snapshot-count", snapshot_count)?;
    set(&mut scenario.catch_up_entries, &words, "snapshot-catchup-entries", entries)?;
    set(&mut scenario.segment_bytes, &words, "segment-size-bytes", segment_bytes)?;
    set(&mut scenario.max_size_per_msg, &words, "max-size-per-msg", at_least_one)?;
    if let Some(messages) = read(&words, "max-inflight-msgs", at_least_one)? {
        scenario.max_inflight_msgs = messages.min(u64::from(u32::MAX)) as u32;
    }
    scenario.watch_limits = watch_limits(&words)?;
    scenario.upkeep = upkeep(&words)?;
    scenario.flags = etcd_flags(&words)?;
    for rule in Rule::ALL {
        if let Some(on) = words.switch(rule.name()) {
            scenario.rules.set(rule, on);
        }
    }
    set(&mut scenario.reads, &words, "reads", read_mode)?;
    if scenario.reads == ReadMode::Lease && !scenario.rules.check_quorum {
        let at = words.text("reads").map_or(words.len, |(_, at)| at);
        let message = text!("lease reads need check-quorum");
        return Err(ArgError::new(at, 1, message).remedy(text!("leave out one of the two flags")));
    }
    Ok(scenario)
}

/// Returns the words after `cluster`, with only the values that differ from the default.
pub(crate) fn words(scenario: &Scenario) -> String {
    words_with(scenario, scenario.release.version)
}

/// Returns the `cluster` command with the release's short name, as in `cluster 3 --version=3.7`. The checksums of readers' stored
/// work cover this line, so its spelling mustn't change.
pub fn short_line(scenario: &Scenario) -> String {
    format!("cluster {}", words_with(scenario, &scenario.release.short_name()))
}

fn words_with(scenario: &Scenario, release: &str) -> String {
    let mut out = scenario.members.to_string();
    if scenario.release != Scenario::default().release {
        out += &format!(" --version={release}");
    }
    let usual = settings(&Scenario::default());
    let mut flags: Vec<(&str, String)> =
        settings(scenario).into_iter().filter(|it| !usual.contains(it)).collect();
    flags.extend(
        scenario.flags.iter().map(|flag| split(flag)).map(|(name, value)| (name, value.into())),
    );
    flags.extend(scenario.rules.off().map(|rule| (rule.name(), false.to_string())));
    flags.iter().for_each(|(name, value)| out += &format!(" --{name}={value}"));
    out
}

/// Returns the name and the value of each flag that sets a field of the scenario, except for the release.
fn settings(scenario: &Scenario) -> Vec<(&'static str, String)> {
    let Scenario { timings, upkeep, .. } = scenario;
    let spans = |(min, max): (Time, Time)| format!("{min}..{max}");
    let mut all = vec![
        ("seed", scenario.seed.to_string()),
        ("heartbeat-interval", timings.heartbeat.to_string()),
        ("election-ticks", timings.election_ticks.to_string()),
        ("latency", spans(timings.latency)),
        ("client-latency", spans(timings.client_latency)),
        ("fsync", spans(timings.fsync)),
        ("command-timeout", timings.command_timeout.to_string()),
        ("snapshot-count", scenario.snapshot_count.to_string()),
        ("snapshot-catchup-entries", scenario.catch_up_entries.to_string()),
        ("segment-size-bytes", scenario.segment_bytes.to_string()),
        ("max-size-per-msg", scenario.max_size_per_msg.to_string()),
        ("max-inflight-msgs", scenario.max_inflight_msgs.to_string()),
        (WATCH_WINDOW, scenario.watch_limits.window_bytes.to_string()),
        (WATCH_BUFFER, scenario.watch_limits.buffer_responses.to_string()),
        ("reads", scenario.reads.name().to_string()),
    ];
    let mut compacts = |mode: &str, retention| {
        all.extend([(COMPACTION_MODE, mode.into()), (COMPACTION_RETENTION, retention)])
    };
    match upkeep.auto_compaction {
        AutoCompaction::Off => {}
        AutoCompaction::Periodic(period) => compacts("periodic", period.to_string()),
        AutoCompaction::Revision(kept) => compacts("revision", kept.to_string()),
    }
    all.extend([
        (PROGRESS_INTERVAL, upkeep.progress_interval.to_string()),
        (CHECKPOINT, upkeep.lease_checkpoint.to_string()),
        (CHECKPOINT_PERSIST, upkeep.lease_checkpoint_persist.to_string()),
        (QUOTA, upkeep.quota.0.to_string()),
        (INITIAL_CHECK, upkeep.initial_corrupt_check.to_string()),
        (COMPACT_CHECK, upkeep.compact_hash_check_time.is_some().to_string()),
    ]);
    all.extend(upkeep.corrupt_check_time.map(|time| (CHECK_TIME, time.to_string())));
    all.extend(upkeep.compact_hash_check_time.map(|time| (COMPACT_CHECK_TIME, time.to_string())));
    all
}

/// Returns the flags that go to etcd as they are. A release that doesn't have them refuses to start.
fn etcd_flags(words: &Words) -> Result<Vec<String>, ArgError> {
    let learners = words.text("max-learners").map(|(count, _)| format!("max-learners={count}"));
    let v2 = words.on("enable-v2").then(|| "enable-v2=true".into());
    let wals = read(words, "max-wals", max_wals)?.map(|count| format!("max-wals={count}"));
    Ok([learners, v2, wals].into_iter().flatten().collect())
}

/// Parses the flags that scale down what a watch's client may leave unread.
fn watch_limits(words: &Words) -> Result<WatchLimits, ArgError> {
    let real = WatchLimits::default();
    let window = read(words, WATCH_WINDOW, |text| one_to(real.window_bytes, text))?;
    let buffer = read(words, WATCH_BUFFER, |text| one_to(real.buffer_responses as u64, text))?;
    Ok(WatchLimits {
        window_bytes: window.unwrap_or(real.window_bytes),
        buffer_responses: buffer.map_or(real.buffer_responses, |count| count as usize),
    })
}

/// Parses the flags for what members do by themselves.
fn upkeep(words: &Words) -> Result<Upkeep, ArgError> {
    let usual = Upkeep::default();
    let mode = words.text(COMPACTION_MODE).map_or(String::new(), |(mode, _)| mode);
    let retention = if mode == COMPACTION_MODES[1] { by_revision } else { by_period };
    let check_time = read(words, CHECK_TIME, bounded)?.filter(|time| *time > Time(0));
    let hash_time = read(words, COMPACT_CHECK_TIME, beat)?.unwrap_or(Time::from_ms(60_000));
    Ok(Upkeep {
        // they are flags of each machine
        limits: usual.limits,
        max_wals: usual.max_wals,
        progress_interval: read(words, PROGRESS_INTERVAL, beat)?.unwrap_or(usual.progress_interval),
        auto_compaction: read(words, COMPACTION_RETENTION, retention)?
            .unwrap_or(usual.auto_compaction),
        lease_checkpoint: words.on(CHECKPOINT),
        lease_checkpoint_persist: words.on(CHECKPOINT_PERSIST),
        quota: Quota(words.int(QUOTA).unwrap_or(0)),
        initial_corrupt_check: words.on(INITIAL_CHECK),
        corrupt_check_time: check_time.map(|time| time.max(Time::from_ms(1))),
        compact_hash_check_time: words.on(COMPACT_CHECK).then_some(hash_time),
    })
}

/// Parses the size of a segment. The limit is etcd's own size, which has to fit into the page's memory.
fn segment_bytes(text: &str) -> Result<u64, Wrong> {
    let bytes = at_least_one(text)?;
    if bytes > SEGMENT_BYTES {
        let message = text!("a segment can have at most {} bytes", SEGMENT_BYTES);
        return Err((message, text!("write a size such as --segment-size-bytes=64000")));
    }
    Ok(bytes)
}

/// Parses the number of segments to keep; 0 keeps all.
fn max_wals(text: &str) -> Result<u64, Wrong> {
    if number(text)? == 0 { Ok(0) } else { at_least_one(text) }
}

/// Parses a period such as `10m`, or a number of hours; 0 keeps all revisions.
fn by_period(text: &str) -> Result<AutoCompaction, Wrong> {
    let hours = text.parse::<u64>().ok().and_then(|hours| hours.checked_mul(3_600_000_000));
    let period = hours.map_or_else(|| span(text), |us| Ok(Time(us)))?;
    Ok(if period == Time(0) { AutoCompaction::Off } else { AutoCompaction::Periodic(period) })
}

/// Parses the number of revisions to keep; 0 keeps all.
fn by_revision(text: &str) -> Result<AutoCompaction, Wrong> {
    let kept = i64::try_from(number(text)?).unwrap_or(i64::MAX);
    Ok(if kept == 0 { AutoCompaction::Off } else { AutoCompaction::Revision(kept) })
}

/// What `--version` is completed to.
pub(crate) const VERSIONS: [&str; 4] = ["3.5.16", "3.5", "3.6", "3.7"];

/// Parses a release, such as `3.6` or `3.5.16`.
pub(crate) fn release(text: &str) -> Result<&'static Release, Wrong> {
    Release::named(text).ok_or_else(|| {
        let numbers = Vec::from_iter(Release::ALL.iter().map(|release| release.version));
        let message = text!("etcd {} isn't available here", go(text.as_bytes()));
        (message, text!("write one of {}", numbers.join(", ")))
    })
}

/// Parses a read mode, such as `lease`.
pub(crate) fn read_mode(text: &str) -> Result<ReadMode, Wrong> {
    ReadMode::named(text).ok_or_else(|| {
        let message = text!("there's no read mode called {}", go(text.as_bytes()));
        (message, text!("write one of {}", READS.join(", ")))
    })
}

fn members(words: &Words) -> Result<u64, ArgError> {
    let remedy = text!("write 1 to {}, as in cluster 5", Scenario::MEMBERS_MAX);
    let Some((at, text)) = words.words.first() else {
        return Err(
            ArgError::new(words.len, 1, text!("the number of members is missing")).remedy(remedy)
        );
    };
    if let Some((at, _)) = words.words.get(1) {
        return Err(ArgError::new(*at, 1, text!("there's one word too many"))
            .remedy(text!("write cluster 5 --seed=7")));
    }
    let text = lossy(text);
    match number(&text) {
        Ok(n) if (1..=Scenario::MEMBERS_MAX).contains(&n) => Ok(n),
        _ => {
            let message = text!("a cluster can't have {} members", go(text.as_bytes()));
            Err(ArgError::new(*at, 1, message).remedy(remedy))
        }
    }
}

fn read<T>(
    words: &Words,
    name: &str,
    value: impl Fn(&str) -> Result<T, Wrong>,
) -> Result<Option<T>, ArgError> {
    let Some((text, at)) = words.text(name) else { return Ok(None) };
    let error = |(message, remedy): Wrong| ArgError::new(at, 1, message).remedy(remedy);
    value(&text).map(Some).map_err(error)
}

/// Replaces a default with the value of a flag, if it's given.
pub(crate) fn set<T>(
    default: &mut T,
    words: &Words,
    name: &str,
    value: fn(&str) -> Result<T, Wrong>,
) -> Result<(), ArgError> {
    read(words, name, value)?.into_iter().for_each(|value| *default = value);
    Ok(())
}

/// Parses a range such as `14ms..22ms`, or a single duration for both ends.
fn range(text: &str) -> Result<(Time, Time), Wrong> {
    let (min, max) = text.split_once("..").unwrap_or((text, text));
    let (min, max) = (bounded(min)?, bounded(max)?);
    if min <= max {
        return Ok((min, max));
    }
    Err((
        text!("{} is shorter than {}", max, min),
        text!("write the shortest time first: 14ms..22ms"),
    ))
}

fn beat(text: &str) -> Result<Time, Wrong> {
    match bounded(text)? {
        beat if beat >= Time::from_ms(1) => Ok(beat),
        beat => Err((text!("{} is too short for a heartbeat", beat), text!("write at least 1ms"))),
    }
}

fn ticks(text: &str) -> Result<u64, Wrong> {
    match number(text)? {
        ticks @ 2..=1000 => Ok(ticks),
        ticks => Err((
            text!("an election timeout can't be {} {tick|ticks}", ticks),
            text!("it must be longer than one heartbeat: write 2 to 1000 (etcd's default is 10)"),
        )),
    }
}

fn snapshot_count(text: &str) -> Result<u64, Wrong> {
    match entries(text)? {
        0 => Err((text!("etcd can't take a snapshot every 0 entries"), text!("write at least 1"))),
        count => Ok(count),
    }
}

fn at_least_one(text: &str) -> Result<u64, Wrong> {
    one_to(ENTRIES_MAX, text)
}

fn one_to(most: u64, text: &str) -> Result<u64, Wrong> {
    match number(text)? {
        n if (1..=most).contains(&n) => Ok(n),
        n => Err((text!("{} is out of range", n), text!("write 1 to {}", most))),
    }
}

/// Parses a number of log entries.
fn entries(text: &str) -> Result<u64, Wrong> {
    match number(text)? {
        entries if entries <= ENTRIES_MAX => Ok(entries),
        entries => {
            Err((text!("{} entries are too many", entries), text!("write at most {}", ENTRIES_MAX)))
        }
    }
}

/// The limit for these numbers. No run is long enough to need more.
const ENTRIES_MAX: u64 = 1_000_000_000;
