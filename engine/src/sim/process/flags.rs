//! A machine's command line for etcd, as in a manifest. It stays when the release changes, so a flag that the new release doesn't have
//! ends the process. A flag is kept as `name=value` or `name`, without the dashes.

use super::flag_names::{EXPERIMENTAL, has_flag};
use crate::{
    base::{MachineId, Release, Time},
    etcd::{
        etcdctl::parse::value::span,
        server::{Quota, Refusal, ServerConfig, Upkeep},
    },
    sim::{MomentId, Scenario},
};

/// Returns the name of a flag, and its value. A flag without a value is a switch that's on.
pub(crate) fn split(flag: &str) -> (&str, &str) {
    flag.split_once('=').unwrap_or((flag, "true"))
}

/// Returns true if a flag changes what a process does here. Other flags are only checked.
pub(crate) fn has_effect(name: &str) -> bool {
    let name = name.trim_start_matches(EXPERIMENTAL);
    EFFECTIVE.contains(&name) || GATES.iter().any(|(_, flag)| *flag == name)
}

/// Returns the quota that these flags set. Without one, that of the scenario holds.
pub(crate) fn quota(flags: &[String]) -> Option<Quota> {
    let (_, value) = flags.iter().map(|flag| split(flag)).rfind(|(name, _)| *name == QUOTA)?;
    value.parse().ok().map(Quota)
}

/// Returns the member's name if these flags give one. Otherwise it has the name of its machine.
pub fn name(flags: &[String]) -> Option<&str> {
    let (_, value) = flags.iter().map(|flag| split(flag)).rfind(|(name, _)| *name == NAME)?;
    // an empty name would mark the member as one that has never started
    Some(if value.is_empty() { "default" } else { value })
}

impl crate::sim::World {
    /// Returns the quota of the process that was on a machine at a moment.
    pub fn quota_at(&self, machine: MachineId, moment: MomentId) -> Quota {
        let lists = self.machine(machine).map_or(&[][..], |it| &it.past_flags);
        let flags = lists.iter().rfind(|(since, _)| *since <= moment);
        flags.and_then(|(_, flags)| quota(flags)).unwrap_or(self.scenario().upkeep.quota)
    }
}

/// Returns the flags of a new machine, in the spelling of its release.
pub(crate) fn of_scenario(scenario: &Scenario, release: &Release) -> Vec<String> {
    let (upkeep, has_gates) = (scenario.upkeep, release.has_feature_gates());
    let prefix = if has_gates { "" } else { EXPERIMENTAL };
    let interval =
        Some(upkeep.progress_interval).filter(|it| *it != Upkeep::default().progress_interval);
    let times = [
        (PROGRESS, interval),
        (CHECK_TIME, upkeep.corrupt_check_time),
        (HASH_TIME, upkeep.compact_hash_check_time),
    ];
    let mut flags = scenario.flags.clone();
    flags.extend(
        times.iter().filter_map(|(name, time)| Some(format!("{prefix}{name}={}", (*time)?))),
    );
    let on = [
        upkeep.lease_checkpoint,
        upkeep.lease_checkpoint_persist,
        upkeep.initial_corrupt_check,
        upkeep.compact_hash_check_time.is_some(),
    ];
    let on = GATES.iter().zip(on).filter(|(_, is_on)| *is_on).map(|(names, _)| names);
    if has_gates {
        let gates: Vec<String> = on.map(|(gate, _)| format!("{gate}=true")).collect();
        flags.extend((!gates.is_empty()).then(|| format!("feature-gates={}", gates.join(","))));
    } else {
        flags.extend(on.map(|(_, flag)| format!("{EXPERIMENTAL}{flag}")));
    }
    flags
}

/// Reads the flags into a process's configuration. What they don't set is as in the scenario.
pub(super) fn configure(
    config: &mut ServerConfig,
    scenario: &Scenario,
    flags: &[String],
) -> Result<(), Refusal> {
    let Upkeep { auto_compaction, quota, .. } = scenario.upkeep;
    config.upkeep = Upkeep { auto_compaction, quota, ..Upkeep::default() };
    (config.snapshot_count, config.snapshot_catch_up_entries) =
        (scenario.snapshot_count, scenario.catch_up_entries);
    (config.max_learners, config.enable_v2, config.checks_v2_keys) = (1, false, true);
    let mut switches = Switches { on: [false; GATES.len()], hash_time: Time::from_ms(60_000) };
    for (name, value) in flags.iter().map(|flag| split(flag)) {
        if !has_flag(config.release, name) {
            return Err(Refusal::UnknownFlag { name: name.into() });
        }
        let bad = |reason| Refusal::BadFlag { name: name.into(), value: value.into(), reason };
        set(config, &mut switches, name.trim_start_matches(EXPERIMENTAL), value).map_err(bad)?;
    }
    let (upkeep, checks_hashes) = (&mut config.upkeep, switches.on[3]);
    [upkeep.lease_checkpoint, upkeep.lease_checkpoint_persist, upkeep.initial_corrupt_check, _] =
        switches.on;
    upkeep.compact_hash_check_time = checks_hashes.then_some(switches.hash_time);
    // kept runs have clusters that began like this
    let is_alone = |it: &Upkeep| it.lease_checkpoint_persist && !it.lease_checkpoint;
    if is_alone(upkeep) && !is_alone(&scenario.upkeep) {
        return Err(Refusal::PersistAlone);
    }
    Ok(())
}

/// The settings that several flags share.
struct Switches {
    /// One for each of [`GATES`].
    on: [bool; GATES.len()],
    hash_time: Time,
}

/// Reads one flag. The error is the reason in Go's words.
fn set(
    config: &mut ServerConfig,
    switches: &mut Switches,
    name: &str,
    value: &str,
) -> Result<(), String> {
    let wrong = || "parse error".to_string();
    let number = || value.parse::<u32>().map(u64::from).map_err(|_| wrong());
    // the shortest interval is a millisecond, so that time keeps passing
    let time = || {
        span(value)
            .map(|it| Some(it).filter(|it| *it > Time(0)).map(|it| it.max(Time::from_ms(1))))
            .map_err(|_| wrong())
    };
    match name {
        "max-learners" => config.max_learners = number()?,
        "snapshot-count" => {
            config.snapshot_count =
                Some(number()?).filter(|it| *it > 0).unwrap_or(config.snapshot_count)
        }
        "max-wals" => config.upkeep.max_wals = number()?,
        "max-txn-ops" => config.upkeep.limits.txn_ops = number()?,
        "max-request-bytes" => config.upkeep.limits.request_bytes = number()?,
        QUOTA => config.upkeep.quota = Quota(value.parse().map_err(|_| wrong())?),
        "snapshot-catchup-entries" => config.snapshot_catch_up_entries = number()?,
        "enable-v2" => config.enable_v2 = switch(value).ok_or_else(wrong)?,
        "v2-deprecation" => {
            let is_old = !config.release.writes_v3_entries();
            let own = if is_old { "not-yet" } else { SKIP_CHECK };
            if ![own, "write-only", "write-only-drop-data", "gone"].contains(&value) {
                return Err(format!("invalid value \"{value}\""));
            }
            config.checks_v2_keys = value != SKIP_CHECK;
        }
        PROGRESS => {
            config.upkeep.progress_interval = time()?.unwrap_or(config.upkeep.progress_interval)
        }
        CHECK_TIME => config.upkeep.corrupt_check_time = time()?,
        HASH_TIME => switches.hash_time = time()?.ok_or_else(wrong)?,
        "feature-gates" => {
            for (gate, value) in value.split(',').filter(|it| !it.is_empty()).map(split) {
                let is_on =
                    switch(value).ok_or_else(|| format!("invalid value of {gate}={value}"))?;
                let is_idle = IDLE_GATES.contains(&gate)
                    || GATES_OF_3_7.contains(&gate) && config.release.has_gates_of_3_7();
                match GATES.iter().position(|(known, _)| *known == gate) {
                    Some(at) => switches.on[at] = is_on,
                    None if is_idle => {}
                    None => return Err(format!("unrecognized feature gate: {gate}")),
                }
            }
        }
        _ => {
            if let Some(at) = GATES.iter().position(|(_, flag)| *flag == name) {
                switches.on[at] = switch(value).ok_or_else(wrong)?;
            }
        }
    }
    Ok(())
}

/// Reads a switch as Go's `strconv.ParseBool` does.
pub(super) fn switch(value: &str) -> Option<bool> {
    match value {
        "1" | "t" | "T" | "true" | "TRUE" | "True" => Some(true),
        "0" | "f" | "F" | "false" | "FALSE" | "False" => Some(false),
        _ => None,
    }
}

const PROGRESS: &str = "watch-progress-notify-interval";
const CHECK_TIME: &str = "corrupt-check-time";
const HASH_TIME: &str = "compact-hash-check-time";
const SKIP_CHECK: &str = "write-only-skip-check";
const QUOTA: &str = "quota-backend-bytes";
const NAME: &str = "name";
const EFFECTIVE: [&str; 14] = [
    NAME,
    QUOTA,
    "max-txn-ops",
    "max-request-bytes",
    "max-learners",
    "max-wals",
    "snapshot-count",
    "snapshot-catchup-entries",
    "enable-v2",
    "v2-deprecation",
    "feature-gates",
    PROGRESS,
    CHECK_TIME,
    HASH_TIME,
];
/// The feature gates that have an effect here, each with its flag in 3.5.
const GATES: [(&str, &str); 4] = [
    ("LeaseCheckpoint", "enable-lease-checkpoint"),
    ("LeaseCheckpointPersist", "enable-lease-checkpoint-persist"),
    ("InitialCorruptCheck", "initial-corrupt-check"),
    ("CompactHashCheck", "compact-hash-check-enabled"),
];
const IDLE_GATES: [&str; 5] = [
    "StopGRPCServiceOnDefrag",
    "TxnModeWriteWithSharedBuffer",
    "SetMemberLocalAddr",
    "AllAlpha",
    "AllBeta",
];
const GATES_OF_3_7: [&str; 2] = ["FastLeaseKeepAlive", "PriorityRequest"];
