//! `metrics n1`: what Prometheus reads at `/metrics`, with the names of etcd 3.5.16. Only metrics that follow from
//! the member's state are included. The requests and durations that a real member counts since its start are left
//! out.

use crate::base::{MachineId, Text, order};
use crate::server::{EtcdServer, Gauges};
use crate::timeline::Timeline;

/// Returns one line for each metric, sorted by name, or an error if the member is down.
pub fn metrics(timeline: &Timeline, member: MachineId, filter: Option<&str>) -> Result<Text, Text> {
    let Some(server) = timeline.world().machine(member).and_then(|machine| machine.server.as_ref())
    else {
        return Err(text!("{} is down, so nothing answers at its /metrics", member));
    };
    let gauges = Gauges::read(server);
    let mut lines = [store(&gauges), raft(server, &gauges)].concat();
    order::sort(&mut lines);
    lines.retain(|line| line.contains(filter.unwrap_or_default()));
    let note =
        text!("# counters that start with the process are left out, such as etcd_mvcc_put_total");
    Ok(Text::from(lines.join("\n") + "\n") + note)
}

/// Returns the alarms that are raised.
pub fn alerts(timeline: &Timeline) -> Text {
    let server = timeline.world().machines().find_map(|machine| machine.server.as_ref());
    let alarms = server.map(EtcdServer::alarms).unwrap_or_default();
    Text::join(alarms.iter().map(|alarm| crate::base::message::text(alarm).into()).collect(), "\n")
}

fn line(name: &str, value: impl std::fmt::Display) -> String {
    format!("etcd_{name} {value}")
}

/// Returns the metrics of the store and its watchers.
fn store(of: &Gauges) -> Vec<String> {
    vec![
        line("debugging_mvcc_compact_revision", of.compact_revision),
        line("debugging_mvcc_current_revision", of.revision),
        line("debugging_mvcc_keys_total", of.keys),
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
    lines
}
