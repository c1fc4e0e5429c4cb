//! Some recordings begin with data directories that an earlier cluster has left. Their first start tells enough to build that
//! cluster again.

use super::{
    player::machine_id,
    recording::{Step, text},
};
use engine::{
    base::{MachineId, Release},
    etcd::{
        backend::{Backend, Bucket},
        data_dir::Files,
        snap,
    },
    lab::script::run_line,
    sim::{Scenario, timeline::Timeline},
};

/// Returns the directories of the members that start in this step, n1 first. A member that has a row in the database but isn't in
/// raft's configuration is a zombie. It's removed and gets its row back by hand, as the recorder did.
pub fn directories(step: &Step) -> Vec<Files> {
    let found =
        |msg| step.rows.iter().filter(move |row| row["member"] == "n1" && row["msg"] == msg);
    let members: Vec<&str> = found("recovered/added member from store")
        .map(|row| text(row, "recovered-remote-peer-id"))
        .collect();
    let version = found("set cluster version from store").next().expect("a cluster version");
    let release = Release::named(text(version, "cluster-version")).expect("a release");
    let mut timeline =
        Timeline::new(Scenario { release, ..Scenario::new(members.len() as u64, 1) });
    let mut run = |line: &str| assert!(run_line(&mut timeline, line).ok, "{line}");
    run("run until leader; run 6s; put a 1; run 1s");

    let mut lines = step.logged["n1"].iter().rev();
    let configuration = lines.find_map(|(_, msg)| msg.split_once("switched to configuration"));
    let (_, voters) = configuration.expect("a configuration");
    let mut zombies = Vec::new();
    for name in members.into_iter().filter(|name| !voters.contains(name)) {
        let id = timeline.world().id_at(machine_id(name));
        let key = format!("{id:x}");
        let database =
            Backend::open(&files(&timeline, MachineId(1))[snap::DB]).expect("it's whole");
        let row = database.get(Bucket::Members, key.as_bytes()).expect("a row").clone();
        let line = format!("member remove {key} --endpoints=n1; run 5s");
        assert!(run_line(&mut timeline, &line).ok, "{line}");
        zombies.push((key, row));
    }

    let starting = MachineId::first(step.starts().count() as u64);
    let directories = starting.map(|id| {
        assert!(run_line(&mut timeline, &format!("shutdown {id}; run 10s")).ok);
        let mut files = files(&timeline, id);
        let mut database = Backend::open(&files[snap::DB]).expect("it's whole");
        for (key, row) in &zombies {
            database.delete(Bucket::MembersRemoved, key.as_bytes());
            database.put(Bucket::Members, key.as_bytes().into(), row.clone());
        }
        database.commit();
        files.insert(snap::DB.into(), database.file().expect("it was opened").image());
        files
    });
    directories.collect()
}

fn files(timeline: &Timeline, id: MachineId) -> Files {
    timeline.world().machine(id).expect("a machine").disk.read_all("member/")
}
