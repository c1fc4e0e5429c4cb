//! A restore says that it only wrote a directory, and its suggestion brings the keys back.

use crate::support::{tab::Tab, words::EN};
use account::cluster::frame;
use engine::base::MachineId;
use model::{
    present::{
        headline::claim,
        menus::ClusterAction,
        prepared::Label,
        restore::{StartFromBackup, start_from_backup},
        suggest::alternatives,
    },
    state::msg::{GestureMsg, Msg},
    text::Words,
};

const RESTORE: &str = "etcdutl snapshot restore b.db";
const THREE: &str = "n1=http://127.0.0.1:23801,n2=http://127.0.0.1:23802,n3=http://127.0.0.1:23803";

/// Returns a cluster whose only key was deleted after the backup `b.db`.
fn after_loss(cluster: &str) -> Tab {
    let mut tab = Tab::open("");
    tab.script(&format!("cluster {cluster} --seed=7; run until leader; run 1s; put till 3"));
    tab.script("run 1s; snapshot save b.db --endpoints=n1; del till");
    tab
}

/// Returns the flags that restore one of [`THREE`].
fn one_of_three(number: u64) -> String {
    format!(
        "--name n{number} --initial-cluster {THREE} --initial-advertise-peer-urls=http://127.0.0.1:2380{number}"
    )
}

fn headline(tab: &Tab, words: Words) -> String {
    let lab = &tab.state.stage.lab;
    let said = words.claim(&claim(lab, &frame(lab.timeline()), &Default::default(), 0));
    format!("{} {}", said.title, said.reason)
}

fn suggestion(tab: &Tab) -> Option<StartFromBackup> {
    start_from_backup(tab.state.stage.lab.timeline(), tab.state.stage.prompt().endpoint())
}

/// Clicks the suggestion, and checks that these machines run one cluster with the key.
#[track_caller]
fn brings_the_key_back(tab: &mut Tab, machines: &[u64]) {
    let start = suggestion(tab).unwrap_or_else(|| panic!("nothing after {:#?}", tab.terminal()));
    tab.send(Msg::Gesture(GestureMsg::Run(start.commands)));
    assert_eq!(suggestion(tab), None);
    tab.script("run 5s");

    let machines: Vec<MachineId> = machines.iter().copied().map(MachineId).collect();
    assert_eq!(start.members, machines);
    assert_eq!(tab.state.stage.lab.timeline().world().running_clusters(), [machines]);
    assert_eq!(tab.script("get till --print-value-only").trim(), "3", "{:#?}", tab.terminal());
    assert_eq!(tab.script("put till 4").trim(), "OK");
}

#[test]
fn a_restore_says_that_no_member_uses_its_directory() {
    for (cluster, command) in
        [("3 --version=3.7", RESTORE), ("1 --version=3.5", "snapshot restore b.db")]
    {
        let mut tab = after_loss(cluster);
        tab.type_line(&format!("{command} --data-dir /var/lib/new"));
        tab.wait(3000.0);

        let said = headline(&tab, Words::EN);
        let expected = [EN.outcome.restored, &EN.outcome.restored_more("/var/lib/new")].join(" ");
        assert!(said.starts_with(&expected), "{said}");
        assert!(headline(&tab, Words::chinese()).contains("还没有成员使用 `/var/lib/new`"));
    }
}

#[test]
fn other_commands_on_files_say_that_no_member_was_asked() {
    let mut tab = after_loss("3 --version=3.7");
    tab.script(&format!("{RESTORE} --data-dir=new"));
    for (command, file) in [
        ("snapshot status b.db", "b.db"),
        ("hashkv b.db", "b.db"),
        ("defrag --data-dir=new", "new/member/snap/db"),
        ("migrate --data-dir=new --target-version=3.6", "new/member/snap/db"),
    ] {
        tab.script(&format!("etcdutl {command}"));
        let expected = [EN.outcome.opened, &EN.outcome.opened_more(file)].join(" ");
        assert!(headline(&tab, Words::EN).starts_with(&expected), "{}", headline(&tab, Words::EN));
    }
}

#[test]
fn a_restore_of_one_member_is_started_alone() {
    let exam = "--name=master --initial-cluster=master=https://127.0.0.1:2380 \
        --initial-advertise-peer-urls=https://127.0.0.1:2380 --initial-cluster-token=drill";
    let second = "--name=n2 --initial-cluster=n2=http://127.0.0.1:23802 \
        --initial-advertise-peer-urls=http://127.0.0.1:23802";
    for (members, flags, machine) in [(1, "", 1), (1, exam, 1), (5, "", 1), (3, second, 2)] {
        let mut tab = after_loss(&format!("{members} --version=3.7"));
        tab.type_line(&format!("{RESTORE} --data-dir /var/lib/new/ {flags}"));

        // people look for the key first
        assert_eq!(tab.script("get till").trim(), "");
        assert_eq!(suggestion(&tab).map(|it| it.stops_others), Some(members > 1));
        brings_the_key_back(&mut tab, &[machine]);
    }
}

#[test]
fn only_members_of_the_running_cluster_are_offered_a_restart() {
    let offered = |tab: &Tab| alternatives(&frame(tab.state.stage.lab.timeline()))[0].label;
    let mut tab = after_loss("3 --version=3.7");
    tab.script("crash n3");
    assert_eq!(offered(&tab), Label::Cluster(ClusterAction::Restart(MachineId(3))));
    tab.script("crash all");
    assert_eq!(offered(&tab), Label::Cluster(ClusterAction::PowerOn));

    tab.script(&format!("{RESTORE} --data-dir=new"));
    brings_the_key_back(&mut tab, &[1]);
    assert_eq!(offered(&tab), Label::Cluster(ClusterAction::CrashLeader));
}

#[test]
fn a_restore_of_several_members_is_completed_and_started_together() {
    for (version, done) in [("3.7", &[2][..]), ("3.5", &[1, 3]), ("3.6", &[1, 2, 3])] {
        let mut tab = after_loss(&format!("3 --version={version}"));
        for number in done {
            tab.type_line(&format!("{RESTORE} --data-dir=r{number} {}", one_of_three(*number)));
        }

        // three members stop and start, and the missing directories are written first
        assert_eq!(suggestion(&tab).map(|it| it.commands.len()), Some(6 + 3 - done.len()));
        brings_the_key_back(&mut tab, &[1, 2, 3]);
    }
}

#[test]
fn a_restore_with_the_names_of_a_tutorial_is_started_too() {
    let mut tab = after_loss("3 --version=3.7");
    tab.type_line(&format!(
        "{RESTORE} --name m1 --initial-advertise-peer-urls http://host1:2380 \
         --initial-cluster m1=http://host1:2380,m2=http://host2:2380,m3=http://host3:2380"
    ));
    brings_the_key_back(&mut tab, &[1, 2, 3]);
}

#[test]
fn a_restore_into_an_empty_disk_is_started_from_there() {
    let mut tab = after_loss("3 --version=3.7");
    tab.script("crash all; wipe all");
    tab.script(&format!("{RESTORE} {}", one_of_three(2)));
    brings_the_key_back(&mut tab, &[1, 2, 3]);
}

#[test]
fn a_restore_that_cannot_work_or_is_outdated_has_no_suggestion() {
    for lines in [
        "etcdutl snapshot restore missing.db --data-dir=new".to_string(),
        format!("crash n1; {RESTORE} --data-dir=n1.etcd"),
        format!("{RESTORE} --data-dir=new --wal-dir=log"),
        format!("{RESTORE} --data-dir=new {}", one_of_three(1)),
        format!("{RESTORE} --data-dir=new; put newer 1"),
    ] {
        let mut tab = after_loss("1 --version=3.7");
        tab.script(&lines);
        assert_eq!(suggestion(&tab), None, "{lines}");
    }
}
