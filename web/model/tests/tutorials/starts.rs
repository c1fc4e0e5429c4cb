//! `etcd` starts a member as it does in runbooks: with its variables, its directory and its name.

use super::{actions, enter, start, store};
use crate::support::tab::Tab;

const ADD: &str = "member add spare --peer-urls=http://127.0.0.1:23804";

/// Types each line of a text by itself, and returns what the last one printed.
fn type_lines(tab: &mut Tab, text: &str) -> String {
    let mut shown = String::new();
    for line in text.lines() {
        shown = enter(tab, line.trim());
    }
    shown
}

/// Returns the name of each member and the last digit of its peer port, as in `spare@4`.
fn members(tab: &mut Tab) -> String {
    tab.script("run 5s");
    let list = tab.script("member list");
    let member = |line: &str| {
        let cells: Vec<&str> = line.split(", ").collect();
        assert!(cells.len() > 3, "{list}");
        format!("{}@{}", cells[2], &cells[3][cells[3].len() - 1..])
    };
    let mut members: Vec<String> = list.lines().map(member).collect();
    members.sort();
    members.join(" ")
}

#[test]
fn a_forced_start_can_come_from_a_flag_or_an_exported_variable() {
    for (lines, expected) in [
        ("ETCD_FORCE_NEW_CLUSTER=true etcd --name n1", "n1@1"),
        ("export ETCD_FORCE_NEW_CLUSTER=1 ETCD_NAME=n2 ETCD_VERSION=v3 ETCD_VER=3\netcd", "n2@2"),
        ("etcd -force-new-cluster=true --data-dir /var/lib/etcd/", "n1@1"),
        (
            "etcd --name db-2 --force-new-cluster --snapshot-count 500 --data-dir=db-2.etcd",
            "db-2@2",
        ),
    ] {
        let mut tab = start();
        tab.script("crash all");
        type_lines(&mut tab, lines);
        assert_eq!(members(&mut tab), expected, "{lines}");
    }

    for line in ["ETCD_FORCE_NEW_CLUSTER=false etcd", "ETCD_FORCE_NEW_CLUSTER=true; etcd"] {
        let mut tab = start();
        tab.script("crash n1");
        enter(&mut tab, line);
        assert_eq!(actions(&tab), ["crash n1", "restart n1"], "{line}");
    }
}

#[test]
fn flags_that_etcd_refuses_start_nothing() {
    for (line, error) in [
        ("ETCD_NAME=n2 etcd --name n1", "conflicting environment variable is shadowed"),
        ("ETCD_NAME= etcd --name n1", "conflicting environment variable is shadowed"),
        ("ETCD_FORCE_NEW_CLUSTER=yes etcd", "for ETCD_FORCE_NEW_CLUSTER: parse error"),
        ("etcd --force-new-cluster=yes", "invalid boolean value \"yes\""),
        ("etcd --force-new-cluster true", "is not a valid flag"),
        ("etcd --initial-cluster-state=old", "invalid value \"old\""),
        ("etcd --enable-v2", "flag provided but not defined: -enable-v2"),
        ("etcd --name", "flag needs an argument: -name"),
        ("etcd --data-dir=/typo", "there's no data directory at /typo"),
        ("etcd --help", "--force-new-cluster"),
    ] {
        let mut tab = start();
        tab.script("crash n1");
        let shown = enter(&mut tab, line);
        assert!(shown.contains(error), "{line}: {shown}");
        assert_eq!(actions(&tab), ["crash n1"], "{line}");
    }
}

#[test]
fn a_start_says_where_a_real_etcd_would_differ() {
    for (line, note) in [
        ("ETCD_NAME=n1 etcd --name n1", "a real etcd wouldn't start"),
        ("ETCD_NAME=n1; etcd", "type export ETCD_NAME"),
        ("ETCD_ENABLE_V2=true etcd", "etcd ignores ETCD_ENABLE_V2"),
        ("etcd --config-file=/etc/etcd.yml --force-new-cluster", "ignores its flags"),
    ] {
        let mut tab = start();
        tab.script("crash n1");
        let shown = enter(&mut tab, line);
        assert!(shown.contains(note), "{line}: {shown}");
        assert_eq!(actions(&tab), ["crash n1", "restart n1"], "{line}");
    }
}

#[test]
fn a_variable_sets_any_flag_until_a_start_leaves_it_out() {
    let two_puts = "txn --endpoints=n1 <<<$'\\nput a 1\\nput b 2\\n\\n\\n'";
    let mut tab = start();
    type_lines(&mut tab, "crash n1\nETCD_MAX_TXN_OPS=1 etcd\nsleep 4");
    assert!(enter(&mut tab, two_puts).contains("too many operations"));
    type_lines(&mut tab, "crash n1\netcd\nsleep 4");
    assert!(enter(&mut tab, two_puts).contains("SUCCESS"));
}

#[test]
fn a_second_start_from_a_restored_directory_keeps_the_new_writes() {
    let mut tab = start();
    type_lines(
        &mut tab,
        "put a 1
        snapshot save s.db --endpoints=n1
        crash all
        etcdutl snapshot restore s.db --data-dir=/restored
        etcd --name m1 --data-dir=/restored
        sleep 4
        put b 2
        shutdown n1
        sleep 1
        etcd --name m1 --data-dir=/restored
        sleep 4",
    );
    assert_eq!(store(&mut tab), "a 1 b 2", "{:#?}", tab.terminal());
    assert!(tab.script("member list").contains("started, m1,"));
}

#[test]
fn a_new_member_is_listed_under_the_name_that_it_starts_with() {
    let foreign = "member add spare --peer-urls=https://192.0.2.40:2380";
    for (add, lines, name) in [
        (ADD, "etcd --name spare", "spare"),
        (ADD, "etcd --name other --initial-cluster-state existing --data-dir /d", "other"),
        (ADD, "ETCD_NAME=\"spare\"\nETCD_INITIAL_CLUSTER_STATE=\"existing\"\netcd", "spare"),
        (
            ADD,
            "etcd --name spare --data-dir /d\nsleep 3\ncrash n4\netcd --name spare --data-dir /d",
            "spare",
        ),
        (ADD, "etcd --name spare\nsleep 3\ncrash n4\netcd --name n4", "n4"),
        (ADD, "export ETCD_FORCE_NEW_CLUSTER=true\netcd --name spare", "spare"),
        (ADD, "start n4 --name=spare", "spare"),
        ("", &format!("export $({ADD} | grep ^ETCD_ | tr -d '\"')\netcd"), "spare"),
        (foreign, "etcd --name spare", "spare"),
        (foreign, "etcd --name x --initial-advertise-peer-urls https://192.0.2.40:2380", "x"),
        (foreign, "ssh 192.0.2.40 sudo systemctl start etcd", "spare"),
    ] {
        let mut tab = start();
        type_lines(&mut tab, &format!("{add}\n{lines}"));
        assert_eq!(members(&mut tab), format!("n1@1 n2@2 n3@3 {name}@4"), "{add}\n{lines}");
    }
}

#[test]
fn one_start_binds_a_name_and_an_address_to_one_member() {
    // by themselves, the names would stand for n1, n2, n3 and the addresses for n3, n1, n2
    let cluster = "--initial-cluster=db-1=http://192.0.2.13:2380,db-2=http://192.0.2.14:2380,\
        db-3=http://192.0.2.15:2380";
    let one_by_one = "for n in 1 2 3; do \
        etcd --name db-$n --initial-advertise-peer-urls http://192.0.2.$((n + 12)):2380; done";
    let first_used = format!("get a --endpoints=192.0.2.13:2379,192.0.2.14:2379\n{one_by_one}");
    for starts in [&format!("etcd --name db-1 {cluster}"), one_by_one, &first_used] {
        let mut tab = start();
        type_lines(&mut tab, starts);
        for (name, address) in [("db-1", 13), ("db-2", 14), ("db-3", 15)] {
            let hosts = format!("ssh {name} hostname; ssh 192.0.2.{address} hostname");
            let shown = enter(&mut tab, &format!("echo = $(sh -c '{hosts}' | uniq | wc -l)"));
            assert!(shown.contains("= 1"), "{starts}: {name}: {shown}");
        }
        let all = "for n in 1 2 3; do ssh db-$n hostname; done | sort -u | wc -l";
        assert!(enter(&mut tab, &format!("echo = $({all})")).contains("= 3"), "{starts}");
    }
}

#[test]
fn a_successor_can_have_the_name_or_the_address_of_the_removed_member() {
    let remove = "etcdctl member remove $(etcdctl member list | grep 192.0.2.15 | cut -d, -f1)";
    let join = "--initial-cluster-state=existing";
    for (lines, expected) in [
        (
            format!("member add db-3 --peer-urls=http://192.0.2.16:2380\netcd --name db-3 {join}"),
            "db-3@4",
        ),
        (
            format!("member add db-3 --peer-urls=http://127.0.0.1:23804\netcd --name db-3 {join}"),
            "db-3@4",
        ),
        (
            format!(
                "member add db-4 --peer-urls=http://192.0.2.15:2380\netcd --name db-4 {join} --data-dir=/new"
            ),
            "db-4@3",
        ),
        (
            format!(
                "ssh db-3 sudo rm -rf /var/lib/etcd/member
                member add db-3 --peer-urls=http://192.0.2.15:2380
                etcd --name db-3 {join} --data-dir=/var/lib/etcd"
            ),
            "db-3@3",
        ),
    ] {
        let mut tab = start();
        let first = "etcd --name db-3 --initial-advertise-peer-urls http://192.0.2.15:2380";
        type_lines(&mut tab, &format!("{first}\n{remove}\nsleep 6\n{lines}"));
        assert_eq!(members(&mut tab), format!("{expected} n1@1 n2@2"), "{lines}");
    }
}
