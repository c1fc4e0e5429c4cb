//! Lists the files of the lab.

use crate::{Ran, run_with};
use shell::messages::File;

/// Each file's path, its length, and the bytes that take up space.
const FILES: [(&str, usize, usize); 6] = [
    ("n1.etcd/member/snap/2-b.snap", 7113, 7113),
    ("n1.etcd/member/snap/db", 16_801_792, 24_576),
    ("n1.etcd/member/wal/0-0.wal", 64_000, 64_000),
    ("n1.etcd/member/wal/0.tmp", 64_000, 64_000),
    ("n2.etcd/member/wal/1-9.wal", 64_000, 64_000),
    ("backup.db", 20_512, 20_512),
];

fn run(text: &str) -> Ran {
    let file = |(path, len, allocated): (&str, _, _)| File { path: path.into(), len, allocated };
    run_with(text, FILES.map(file).into())
}

/// These lines don't depend on the file system, the user or the time.
#[test]
#[cfg(target_os = "linux")]
#[ignore = "needs bash and GNU's tools: cargo xtask test"]
fn listings_print_what_bash_prints() {
    let create = |(path, len, _)| format!("mkdir -p $(dirname {path}); truncate -s {len} {path}\n");
    let setup = FILES.map(create).concat();
    for line in [
        "ls; ls -R; ls -RF n1.etcd/; ls -ar ./n1.etcd//member/../member/wal",
        "ls n2.etcd backup.db nothing n1.etcd",
        "ls backup.db/",
        "ls -S n1.etcd/member/snap; ls -d */ n?.etcd/*/*; ls n*/member/wal/*.wal | wc -l",
        "d=n1.etcd/member; for f in \"$d/\"*/*.{snap,none}; do echo $f; done",
        "ls -lh n1.etcd/member/*/* | awk '{print $2, $5, $9}' | sort -k2 -h",
        "du -bc n1.etcd/member/*/* backup.db backup.db; du -h --apparent-size *.db nothing",
        "du -d1 n1.etcd/member/ | cut -f2 | sort; du -a n2.etcd | cut -f2",
        "find n1.etcd -type f | sort; find . -name '*.wal' | sort; find n2.etcd -maxdepth 1",
        "stat -c '%s %n' n1.etcd/member/snap/*",
        "echo a > own; ls; cd n1.etcd/member; ls; echo *; (cd wal); ls ..",
        "[ -f backup.db ] && [ -d n1.etcd ] && echo yes; [ -f n1.etcd ]",
    ] {
        let ours = run(line);
        assert!(ours.refusals.is_empty(), "{line}: {ours:?}");
        assert_eq!((ours.stdout, ours.code), crate::bash::real(&(setup.clone() + line)), "{line}");
    }
}

#[test]
fn a_database_is_longer_than_the_space_that_it_takes_up() {
    let long = "total 32\n\
        -rw-r--r-- 1 root root     7113 Jan  1 00:00 2-b.snap\n\
        -rw------- 1 root root 16801792 Jan  1 00:00 db\n";
    assert_eq!(run("ls -l n1.etcd/member/snap").stdout, long);
    assert_eq!(run("du -sh n1.etcd/member/snap").stdout, "36K\tn1.etcd/member/snap\n");
}

#[test]
fn each_machine_has_its_own_data_directory_and_release() {
    assert_eq!(run("sudo ls /var/lib/etcd/member/wal").stdout, "0-0.wal\n0.tmp\n");
    for prefix in ["ssh n2", "n2:", "kubectl exec etcd-n2 --"] {
        assert_eq!(run(&format!("{prefix} ls /var/lib/etcd/member/wal")).stdout, "1-9.wal\n");
    }
    let versions = run("etcd --version; ssh n2 etcd --version").stdout;
    assert_eq!(versions, "etcd Version: 3.7.4\netcd Version: 3.6.17\n");
}

#[test]
fn etcdutl_gets_paths_and_etcdctl_gets_keys() {
    let ran = run("get n*; etcdutl hashkv *.db; cd ~/n1.etcd/member/snap; etcdutl hashkv db");
    let inside = "etcdutl hashkv /root/n1.etcd/member/snap/db";
    assert_eq!(ran.lines, ["etcdctl get 'n*'", "etcdutl hashkv backup.db", inside]);
}

#[test]
fn the_shell_says_what_it_cannot_do_with_a_members_files() {
    assert!(run("cat n1.etcd/member/snap/db").refusals[0].contains("isn't text"));
    assert!(run("rm -rf n2.etcd/member").notes[0].contains("wipe n2"));
    assert!(run("du -sh n1.etcd").notes[0].contains("64 MB"));
    assert!(run("ls /registry").notes[0].contains("get --prefix"));
}
