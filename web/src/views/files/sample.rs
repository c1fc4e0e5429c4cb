//! A sample data directory for trying out the report. It looks like a member below a small Kubernetes, written by our own engine.

use super::data_files;
use crate::browser::files::archive::Named;
use engine::{
    base::MachineId,
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

/// Returns the sample's files. They contain a long history of one lease, a value that is far larger than the others, and an old
/// secret that was never compacted away.
pub fn sample() -> Vec<Named> {
    let scenario = Scenario { snapshot_count: 60, catch_up_entries: 20, ..Scenario::new(1, 11) };
    let mut timeline = Timeline::new(scenario);
    let mut run = |line: String| drop(run_line(&mut timeline, &line));
    run("run until leader; run 2s; lease grant 3600; lease grant 60".into());
    for pod in 0..12 {
        let name = format!("/registry/pods/default/web-{pod}");
        run(format!("put {name} '{}'", object("Pod", &format!("web-{pod}"), 300)));
    }
    run(format!("put /registry/configmaps/default/big '{}'", object("ConfigMap", "big", 9_000)));
    run("put /registry/secrets/default/token hunter2; put /registry/secrets/default/token changed"
        .into());
    for round in 0..60 {
        let node = round % 3;
        let beat = object("Lease", &format!("node-{node}, renewed {round}"), 120);
        run(format!("put /registry/leases/kube-node-lease/node-{node} '{beat}'"));
    }
    run("del /registry/pods/default/web-7; run 1s; put /registry/events/default/last seen; run 20ms".into());
    data_files(timeline.world(), MachineId(1))
}

/// Returns a value of about this size.
fn object(kind: &str, name: &str, bytes: usize) -> String {
    format!("kind: {kind}, name: {name}, {}", "spec ".repeat(bytes / 5))
}
