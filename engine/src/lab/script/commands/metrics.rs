//! `metrics n1`: what Prometheus reads at `/metrics`, with etcd's names. `alerts`: what etcd's alert rules make of it.
//!
//! Gauges follow from the member's state, and counters from the recorded moments ([`crate::lab::insight::monitor`]). A real member has many
//! more metrics, and prints the counters of every gRPC method and code, even those at zero.

use crate::base::stable_sort::Order;
use crate::{
    base::{MachineId, Text, ToText},
    etcd::server::{EtcdServer, Gauges, Method},
    lab::insight::monitor::{self, Histogram, Monitor, Series, method_is_stream},
    sim::{World, timeline::Timeline},
};

/// Returns the metrics sorted by name, or an error if the member is down. With a `filter`, these are the lines that contain it.
/// Without one, the buckets of histograms are left out. An empty filter gives `/metrics` itself, which has `# TYPE` lines.
pub fn metrics(timeline: &Timeline, member: MachineId, filter: Option<&str>) -> Result<Text, Text> {
    monitored(timeline.world(), &Monitor::new(timeline), member, filter)
}

/// Does the same as [`metrics`], with a monitor that has read the world's moments.
pub fn monitored(
    world: &World,
    monitor: &Monitor,
    member: MachineId,
    filter: Option<&str>,
) -> Result<Text, Text> {
    let Some(server) = world.server_at(member) else {
        return Err(text!("{} is down, so nothing answers at its /metrics", member));
    };
    let gauges = Gauges::read(server);
    let gauge_lines = [store(server, &gauges), raft(server, &gauges), sizes(server)].concat();
    let mut blocks = gauge_lines.clone();
    let mut counters = monitor.counters(member).cloned().unwrap_or_default();
    for series in WITHOUT_LABELS {
        counters.get_or_default(series);
    }
    blocks
        .extend(counters.iter().map(|(series, histogram)| series_lines(world, *series, histogram)));
    let tally = monitor.tally(member).into_iter();
    blocks.extend(tally.map(|(name, count)| line(name, go_number(count as i64))));
    // a histogram is one block, so its buckets keep their order
    blocks.order();
    if filter == Some("") {
        return Ok(with_types(&blocks, &gauge_lines).into());
    }
    let is_wanted = |line: &&str| filter.map_or(!line.contains("_bucket{"), |it| line.contains(it));
    let lines: Vec<&str> =
        blocks.iter().flat_map(|block| block.lines()).filter(is_wanted).collect();
    Ok(match filter {
        Some(filter) if lines.is_empty() => {
            text!("# no metric contains {}; metrics {} lists all of them", filter, member)
        }
        Some(_) => Text::from(lines.join("\n")),
        None => {
            Text::from(lines.join("\n") + "\n")
                + text!("# buckets are left out; to see some, type: metrics {} wal_fsync", member)
        }
    })
}

/// Joins sorted blocks, with a `# TYPE` line before the first one of each metric.
fn with_types(blocks: &[String], gauges: &[String]) -> String {
    let mut lines = Vec::new();
    let mut previous = "";
    for block in blocks {
        let first = block.split([' ', '{']).next().unwrap_or_default();
        let (name, kind) = match first.strip_suffix("_bucket") {
            Some(name) => (name, "histogram"),
            None if gauges.contains(block) => (first, "gauge"),
            None => (first, "counter"),
        };
        if name != previous {
            lines.push(format!("# TYPE {name} {kind}"));
        }
        lines.push(block.clone());
        previous = name;
    }
    lines.join("\n")
}

/// Returns the alarms that are raised and the alerts up to the playhead.
pub fn alerts(timeline: &Timeline) -> Text {
    let mut lines = Vec::new();
    for (alarm, member) in monitor::alarms(timeline.world()) {
        lines.push(text!("the alarm {} is raised for {}", alarm.name(), member));
    }
    let alerts = Monitor::new(timeline).alerts(timeline.now());
    if alerts.iter().all(|alert| alert.fired_at.is_none()) {
        lines.push(text!("no alert has fired"));
    }
    for alert in alerts.iter().take(ALERTS_SHOWN) {
        let severity = if alert.finding.is_critical { "critical" } else { "warning" };
        let rule = Text::from(format!("{} ({severity}): ", alert.finding.name()));
        lines.push(rule + Text::join(vec![alert.finding.to_text(), alert.state()], "\n  "));
    }
    if alerts.len() > ALERTS_SHOWN {
        lines.push(text!("# {} more alerts are left out", alerts.len() - ALERTS_SHOWN));
    }
    lines.push(text!("# in the rules' windows and delays, a second here counts as a minute"));
    Text::join(lines, "\n")
}

const ALERTS_SHOWN: usize = 30;

/// The series that exist before their first observation.
const WITHOUT_LABELS: [Series; 6] = [
    Series::WalFsync,
    Series::BackendCommit,
    Series::LeaderChanges,
    Series::ProposalsFailed,
    Series::SlowApplies,
    Series::Puts,
];

/// Returns the line of a counter, or the lines of a histogram.
fn series_lines(world: &World, series: Series, histogram: &Histogram) -> String {
    let to = |peer| format!("To=\"{:x}\"", world.id_at(peer));
    let (name, labels) = match series {
        Series::WalFsync => ("etcd_disk_wal_fsync_duration_seconds", String::new()),
        Series::BackendCommit => ("etcd_disk_backend_commit_duration_seconds", String::new()),
        Series::RoundTrip(peer) => ("etcd_network_peer_round_trip_time_seconds", to(peer)),
        Series::SentFailures(peer) => ("etcd_network_peer_sent_failures_total", to(peer)),
        Series::LeaderChanges => ("etcd_server_leader_changes_seen_total", String::new()),
        Series::ProposalsFailed => ("etcd_server_proposals_failed_total", String::new()),
        Series::SlowApplies => ("etcd_server_slow_apply_total", String::new()),
        Series::Puts => ("etcd_mvcc_put_total", String::new()),
        Series::Handled(method, code) => {
            let code = GRPC_CODES.split(' ').nth(code.into()).unwrap_or_default();
            ("grpc_server_handled_total", format!("grpc_code=\"{code}\",{}", grpc_labels(method)))
        }
        Series::Handling(method) => ("grpc_server_handling_seconds", grpc_labels(method)),
    };
    let (braced, before_le) = match labels.is_empty() {
        true => (String::new(), String::new()),
        false => (format!("{{{labels}}}"), format!("{labels},")),
    };
    let (bounds, count) = (series.bounds(), histogram.count());
    if bounds.is_empty() {
        return format!("{name}{braced} {count}");
    }
    let (mut lines, mut below) = (String::new(), 0);
    for (at, bucket) in histogram.buckets[..=bounds.len()].iter().enumerate() {
        below += bucket;
        let bound = bounds.get(at).map_or("+Inf".into(), |bound| seconds(*bound));
        lines += &format!("{name}_bucket{{{before_le}le=\"{bound}\"}} {below}\n");
    }
    format!(
        "{lines}{name}_sum{braced} {}\n{name}_count{braced} {count}",
        seconds(histogram.sum.us())
    )
}

/// The names of gRPC's codes, in the order of their numbers.
const GRPC_CODES: &str = "OK Canceled Unknown InvalidArgument DeadlineExceeded NotFound AlreadyExists PermissionDenied \
    ResourceExhausted FailedPrecondition Aborted OutOfRange Unimplemented Internal Unavailable DataLoss Unauthenticated";

fn grpc_labels(method: Method) -> String {
    let (service, name) = method.names();
    let kind = match name {
        "Snapshot" | "RangeStream" => "server_stream",
        _ if method_is_stream(name) => "bidi_stream",
        _ => "unary",
    };
    format!("grpc_method=\"{name}\",grpc_service=\"etcdserverpb.{service}\",grpc_type=\"{kind}\"")
}

/// Writes microseconds as seconds, without trailing zeros.
fn seconds(us: u64) -> String {
    let full = format!("{}.{:06}", us / 1_000_000, us % 1_000_000);
    full.trim_end_matches('0').trim_end_matches('.').into()
}

/// Writes a number as Prometheus' Go client does, which has an exponent from a million on: `2.147483648e+09`.
fn go_number(number: i64) -> String {
    let digits = number.to_string();
    if number < 1_000_000 {
        return digits;
    }
    let mantissa = format!("{}.{}", &digits[..1], &digits[1..]);
    format!("{}e+{:02}", mantissa.trim_end_matches('0').trim_end_matches('.'), digits.len() - 1)
}

/// Returns the size of the database and its limit.
fn sizes(server: &EtcdServer) -> Vec<String> {
    let ((size, in_use), quota) = (server.store().backend().sizes(), server.quota());
    vec![
        line("mvcc_db_total_size_in_bytes", go_number(size as i64)),
        line("mvcc_db_total_size_in_use_in_bytes", go_number(in_use as i64)),
        line(
            "server_quota_backend_bytes",
            go_number(quota.bytes().map_or(quota.0, |it| it as i64)),
        ),
    ]
}

fn line(name: &str, value: impl std::fmt::Display) -> String {
    format!("etcd_{name} {value}")
}

/// Returns the metrics of the store and its watchers.
fn store(server: &EtcdServer, of: &Gauges) -> Vec<String> {
    // a deleted key stays in the index until a compaction, but etcd stops counting it at once
    let keys = server.store().tree().iter().filter(|(_, key)| key.is_live()).count();
    vec![
        line("debugging_mvcc_compact_revision", of.compact_revision),
        line("debugging_mvcc_current_revision", of.revision),
        line("debugging_mvcc_keys_total", keys),
        line("debugging_mvcc_pending_events_total", of.pending_events),
        line("debugging_mvcc_slow_watcher_total", of.slow_watchers),
        line("debugging_mvcc_watch_stream_total", of.watch_streams),
        line("debugging_mvcc_watcher_total", of.watchers),
    ]
}

fn raft(server: &EtcdServer, of: &Gauges) -> Vec<String> {
    let flag = u8::from;
    let mut lines = vec![
        line("server_has_leader", flag(server.leader().is_some())),
        line(&format!("server_id{{server_id=\"{:x}\"}}", server.id()), 1),
        line("server_is_leader", flag(server.is_leader())),
        line("server_is_learner", flag(server.cluster().is_learner(server.id()))),
        line("server_proposals_applied_total", of.applied),
        line("server_proposals_committed_total", of.committed),
        line("server_proposals_pending", of.proposals_pending),
        line(&format!("server_version{{server_version=\"{}\"}}", server.release().version), 1),
    ];
    if let Some(version) = server.cluster().version() {
        lines.push(line(&format!("cluster_version{{cluster_version=\"{version}\"}}"), 1));
    }
    if server.release().counts_known_peers() {
        let known =
            |id| format!("network_known_peers{{Local=\"{:x}\",Remote=\"{id:x}\"}}", server.id());
        lines.extend(server.cluster().members().map(|member| line(&known(member.id), 1)));
    }
    lines
}
