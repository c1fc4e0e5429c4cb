//! After a disaster: a restore, a forced start, and a database that is rebuilt from the log.

use super::{
    servers::{Machine, initial_cluster, peer_urls, start_all},
    text::{Recipe, simulate},
};
use engine::etcd::{data_dir::Files, snap};
use std::{collections::BTreeMap, fs, path::Path, process::Command};

/// Returns a real backup in which the pet is a cat.
fn backup(test: &str) -> Vec<u8> {
    let mut machines = Machine::several::<1>(test);
    start_all(&mut machines, "");
    machines[0].run("put pet cat");
    machines[0].run("snapshot save backup.db");
    fs::read(machines[0].folder.path().join("backup.db")).expect("it was saved")
}

/// Restores a file on a machine, with only the flags that a recipe names.
fn restore(flags: &[&str], file: &[u8], machine: &Machine, cluster: &str) {
    fs::write(machine.folder.path().join("backup.db"), file).expect("a folder of this test");
    let filled = flags.iter().map(|flag| match *flag {
        "--data-dir" => String::new(),
        "--name" => format!("{flag}={}", machine.name),
        "--initial-advertise-peer-urls" => format!("{flag}={}", machine.peer_url),
        "--initial-cluster" => format!("{flag}={cluster}"),
        "--bump-revision" => format!("{flag}=1000000000"),
        _ => flag.to_string(),
    });
    let flags = filled.collect::<Vec<_>>().join(" ");
    machine.run(&format!("etcdutl snapshot restore backup.db --data-dir=new {flags}"));
}

/// Starts restored machines, and checks that they're one cluster with the backup's data.
fn check_one_cluster(machines: &mut [Machine], place: &str) {
    start_all(machines, "--data-dir=new");
    let urls = peer_urls(machines);
    for machine in &mut *machines {
        assert_eq!((machine.members(), machine.pet()), (urls.clone(), "cat".into()), "{place}");
    }
    machines[0].insist("put pet dog");
    assert!(machines.iter_mut().all(|machine| machine.pet() == "dog"), "{place}");
}

fn glossary_restore() -> String {
    let recipe = Recipe::in_lesson("glossary", "First try the file with");
    recipe.commands(&["etcdutl"]).last().expect("a command").to_string()
}

/// Turns the glossary's command for n1 into that for another member.
fn for_member(command: &str, number: usize) -> String {
    let own =
        command.replace("=n1 ", &format!("=n{number} ")).replace("=n1.", &format!("=n{number}."));
    own.replace("urls=http://127.0.0.1:23801", &format!("urls=http://127.0.0.1:2380{number}"))
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn the_glossarys_restore_gives_one_cluster_of_three() {
    let file = backup("glossary-backup");
    let mut machines = Machine::several::<3>("glossary-restore");
    for (number, machine) in (1..).zip(&machines) {
        fs::write(machine.folder.path().join("backup.db"), &file).expect("a folder of this test");
        let mut line = for_member(&glossary_restore(), number);
        // in one go, because a real port may begin like one of the lab's
        line = line.replace("http://127.0.0.1:2380", "URL");
        for (number, other) in (1..).zip(&machines) {
            line = line.replace(&format!("URL{number}"), &other.peer_url);
        }
        machine.run(&format!("{line} --data-dir=new"));
    }
    check_one_cluster(&mut machines, "glossary");
}

#[test]
fn the_glossarys_restore_works_in_the_simulator() {
    let each = (1..=3).map(|number| {
        let restore = for_member(&glossary_restore(), number);
        format!("{restore}; restart n{number} --data-dir=n{number}.new")
    });
    simulate(&format!(
        "cluster 3; run 3s; put pet cat; snapshot save backup.db --endpoints=n1; crash all; {}; \
         run 5s; put pet dog --endpoints=n1; run 1s; expect key pet = dog at n3",
        each.collect::<Vec<_>>().join("; ")
    ));
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn every_other_restore_gives_one_cluster_of_three() {
    let saved = backup("backup");
    let without_checksum = &saved[..saved.len() - 32];
    let in_report =
        |file: &[u8], start| Recipe::in_report(&[(snap::DB.into(), file.into())].into(), start);
    let recipes = [
        Recipe::in_lesson("24-the-last-copy", "Or use a backup"),
        Recipe::in_lesson("32-etcd-is-down", "save a snapshot of a survivor"),
        Recipe::in_lesson("33-replace-a-member", "begins a new cluster, and everything"),
        Recipe::in_lesson("33-replace-a-member", "First copy the survivor"),
        Recipe::in_lesson("messages", "etcdctl only saves a"),
        in_report(&saved, "Restore it with `etcdutl snapshot restore`"),
        in_report(without_checksum, "Restore it with `etcdutl snapshot restore --skip"),
    ];
    let runs = BTreeMap::from_iter(recipes.iter().map(|recipe| {
        let mut flags = recipe.flags();
        flags.retain(|flag| !["--force-new-cluster", "--endpoints"].contains(flag));
        flags.sort_unstable();
        (flags, &recipe.place)
    }));
    for (flags, place) in runs {
        let file = if flags.contains(&"--skip-hash-check") { without_checksum } else { &saved };
        let mut machines = Machine::several::<3>("restore");
        for machine in &machines {
            restore(&flags, file, machine, &initial_cluster(&machines));
        }
        check_one_cluster(&mut machines, place);
    }
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn a_learner_reaches_a_restored_member() {
    let recipe = Recipe::in_lesson("33-replace-a-member", "begins a new cluster, and everything");
    let mut machines = Machine::several::<2>("learner");
    let cluster = initial_cluster(&machines[..1]);
    restore(&recipe.flags(), &backup("learner-backup"), &machines[0], &cluster);
    start_all(&mut machines[..1], "--data-dir=new");

    let [first, second] = &mut machines;
    first.add(second);
    assert_eq!(second.pet(), "cat");
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn members_that_are_added_after_a_forced_start_survive_a_restart() {
    let recipes = [
        Recipe::in_lesson("glossary", "First find the survivor"),
        Recipe::in_lesson("21-goraft", "Start the new member at exactly"),
        Recipe::in_lesson("24-the-last-copy", "Or use a backup"),
        Recipe::in_lesson("messages", "Start the missing members with their old data"),
    ];
    let runs = BTreeMap::from_iter(recipes.iter().map(|recipe| {
        let removes_flag = recipe.english.contains("remove the flag");
        assert_eq!(recipe.chinese.contains("去掉这个参数"), removes_flag, "{}", recipe.place);
        let flag = recipe.flags().into_iter().find(|flag| flag.contains("force"));
        ((flag.expect(&recipe.place), removes_flag), &recipe.place)
    }));
    for ((flag, removes_flag), place) in runs {
        let mut machines = Machine::several::<3>("forced");
        start_all(&mut machines, "");
        machines[0].insist("put pet cat");
        // the survivor only keeps a write once a later one has saved its commit index
        machines[0].insist("put later 1");
        machines.iter_mut().for_each(Machine::stop);

        // a unit file keeps its flags until you edit it
        let lasting = if removes_flag { "" } else { flag };
        let [survivor, new, _] = &mut machines;
        for flags in [flag, lasting] {
            survivor.start(flags);
            survivor.insist("put later 2");
        }
        survivor.add(new);
        new.insist("put later 3");
        survivor.start(lasting);
        survivor.wait_until_serving();
        assert_eq!(machines[0].members(), peer_urls(&machines[..2]), "{place}");
        assert_eq!(machines[1].pet(), "cat", "{place}");
    }
}

fn read_data_dir(path: &Path) -> Files {
    let mut files = Files::new();
    for folder in ["member/snap", "member/wal"] {
        for file in fs::read_dir(path.join(folder)).expect(folder).flatten() {
            let name = format!("{folder}/{}", file.file_name().display());
            if !name.ends_with(".tmp") {
                files.insert(name, fs::read(file.path()).expect("a file"));
            }
        }
    }
    files
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn a_whole_log_rebuilds_a_damaged_database() {
    let [mut machine] = Machine::several("rebuild");
    machine.start("");
    machine.insist("put pet cat");
    machine.run("put pet dog");
    let data_dir = machine.folder.path().join("n1.etcd");

    for is_report in [true, false] {
        machine.stop();
        fs::write(data_dir.join(snap::DB), vec![0; 32_768]).expect("a folder of this test");
        machine.start("");
        assert!(!machine.server().serves_or_ends(crate::interop::gateway::serves));

        let recipe = match is_report {
            true => Recipe::in_report(&read_data_dir(&data_dir), "The database is damaged"),
            false => Recipe::in_lesson("messages", "still has every entry"),
        };
        let [command] = recipe.commands(&["mv"])[..] else { panic!("{}", recipe.english) };
        let moved =
            Command::new("mv").args(command.split(' ').skip(1)).current_dir(&data_dir).status();
        assert!(moved.expect("mv").success());
        machine.start("");
        assert_eq!(machine.pet(), "dog", "{}", recipe.place);
        assert_eq!(machine.run("get pet --rev=2 --print-value-only"), "cat");
    }
}
