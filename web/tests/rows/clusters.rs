//! After a restore or `--force-new-cluster`, each cluster has its own leader, majority, "behind" and "old".

use super::Viewer;
use crate::{
    checks::{legible::faults, truth},
    support::{
        random_run::{at_moments_of_recovery, runs},
        words::EN,
    },
};
use account::cluster::frame;
use engine::{
    base::MachineId,
    etcd::server::EtcdServer,
    sim::{World, timeline::Timeline},
};
use figures::read::Rows;
use model::{
    present::headline::claim,
    state::lab::{Lab, newest},
    text::Words,
};

const SAVE: &str = "snapshot save s.db --endpoints=n3; put a 2; put a 3";
const RESTORE: &str =
    "etcdutl snapshot restore s.db --data-dir=r1; restart n1 --data-dir=r1; run 4s";
const FORCE: &str = "isolate n1; crash n1; restart n1 --force-new-cluster; run 4s; run 4s";

#[test]
fn each_cluster_is_described_by_itself() {
    let separate: &str = &EN.headline.clusters("two");
    for (lines, title) in [
        (format!("{SAVE}; crash n1; {RESTORE}"), separate),
        (format!("{FORCE}; put a Y --endpoints=n3"), separate),
        (format!("{SAVE}; run 1s; crash all; {RESTORE}"), EN.outcome.written),
    ] {
        let mut lab = Lab::paused(Timeline::new(newest(3, 1)));
        lab.run_to_end(&format!("run until leader; run 1s; put a 1; run 300ms; {lines}"));
        lab.run_to_end("put a X --endpoints=n1; run 300ms");
        let timeline = lab.timeline();

        let said = Words::EN.claim(&claim(&lab, &frame(timeline), &Default::default(), 0));
        assert_eq!(said.title, title, "{lines}");

        let (rows, scene) = Viewer::default().look(&lab);
        let is_marked = |id| rows.followed_revision_at(MachineId(id)).is_some();
        assert_eq!([1, 2, 3].map(is_marked), [true, false, false], "{lines}");

        let captions = scene.elements.iter().flat_map(|element| &element.captions);
        let texts: Vec<&str> = captions.map(|caption| &*caption.text).collect();
        let is_named = |number| texts.iter().any(|text| text.starts_with(&EN.rows.cluster(number)));
        assert!(is_named(1) && is_named(2), "{lines}: {texts:?}");
        for word in ["behind", "old", "removed", EN.rows.sides[0]] {
            assert!(!texts.iter().any(|text| text.contains(word)), "{lines}: {texts:?}");
        }
    }
}

/// Returns what is false about the leaders. One that a majority follows lacks nothing,
/// whatever other clusters do.
fn lies_about_leaders(world: &World, rows: &Rows) -> Vec<String> {
    let mut lies = Vec::new();
    for sheet in &rows.network.sheets {
        let machines = sheet.members.iter().filter_map(|id| world.machine(*id));
        let running = machines.filter(|it| !it.is_paused());
        let servers: Vec<_> = running.filter_map(|it| Some((it.id, it.server.as_ref()?))).collect();
        if servers.iter().any(|(_, it)| it.cluster_id() != servers[0].1.cluster_id()) {
            lies.push(format!("{sheet:?} mixes clusters"));
        }

        for (id, leader) in servers.iter().filter(|(_, server)| server.is_leader()) {
            let raft = &leader.raft().raft;
            let follows = |it: &EtcdServer| it.leader() == Some(raft.id) && it.term() == raft.term;
            let voters = raft.tracker.config.voters.ids().len();
            let followers = servers.iter().filter(|(_, server)| follows(server)).count();
            if 2 * followers <= voters || leader.applied() < raft.raft_log.last_index() {
                continue;
            }

            let row = rows.row(*id).expect("it has a row");
            let is_behind = row.log.iter().any(|log| log.behind > 0);
            let is_old = row.store.iter().flat_map(|it| &it.histories).any(|key| key.is_old);
            let is_miscounted =
                sheet.verdict.is_some_and(|it| !it.is_majority || it.voters != voters);
            if is_behind || is_old || is_miscounted {
                lies.push(format!("{id} leads: behind {is_behind}, old {is_old}, {sheet:?}"));
            }
        }
    }
    lies
}

#[test]
fn the_rows_are_true_in_random_runs_with_restored_forced_and_wiped_members() {
    let (mut wrong, mut separate) = (Vec::new(), 0);
    for number in 0..runs() / 2 {
        let mut lies = Vec::new();
        at_moments_of_recovery(number, |lab| {
            let timeline = lab.timeline();
            let (rows, scene) = Viewer::default().look(lab);
            separate += u64::from(rows.network.sheets.iter().any(|it| it.cluster.is_some()));
            lies.extend(lies_about_leaders(timeline.world(), &rows));
            lies.extend(truth::lies(timeline, &rows, &scene));
            lies.extend(faults(&scene));
        });
        wrong.extend(lies.first().map(|lie| format!("run {number}: {lie}")));
    }
    assert!(wrong.is_empty() && separate > runs(), "{separate} with several clusters: {wrong:#?}");
}
