//! Follows the lessons' advice on a real etcd, where wrong advice would hurt a cluster. The commands
//! and addresses are read from the lessons, in both languages.

use super::{
    etcd::{self, Etcd, Folder},
    gateway,
};
use std::{
    collections::BTreeSet,
    env, fs,
    io::{self, Write},
    net::TcpStream,
    path::PathBuf,
    process::Command,
};

/// Returns the texts between backticks in a lesson's file that are wanted, in any language.
fn quoted(file: &str, is_wanted: impl Fn(&str) -> bool) -> BTreeSet<String> {
    let [english, chinese] = ["en", "zh"].map(|language| {
        let text = fs::read_to_string(format!("../static/lessons/{language}/{file}")).expect(file);
        text.split('`').filter(|code| is_wanted(code)).map(String::from).collect()
    });
    assert_eq!(english, chinese);
    english
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn the_advised_check_of_a_backup_refuses_a_damaged_one() {
    let folder = Folder::new("damaged-backup");
    let backup = folder.path().join("backup.db");
    let mut server = Etcd::fresh_3_5(folder.path());
    server.wait_until("first answer", gateway::serves);
    etcd::etcdctl(server.port, &["put", "color", "turquoise"]);
    etcd::etcdctl(server.port, &["snapshot", "save", &backup.to_string_lossy()]);

    let whole = fs::read(&backup).expect("it was saved");
    let without_checksum = &whole[..whole.len() - 32];
    let mut changed = whole.clone();
    changed[whole.windows(9).position(|it| it == b"turquoise").expect("the value")] = b'T';

    let etcdutl =
        PathBuf::from(env::var_os("ETCD_3_5").unwrap_or_default()).with_file_name("etcdutl");
    let accepts = |line: &str| {
        [&whole, without_checksum, &changed].map(|bytes| {
            let scratch = Folder::new("backup-check");
            fs::write(scratch.path().join("backup.db"), bytes).expect("a folder of this test");
            let mut check = Command::new(&etcdutl);
            check.args(line.replace("FILE", "backup.db").split(' ').skip(1));
            check.current_dir(scratch.path()).output().expect("etcdutl").status.success()
        })
    };
    assert_eq!(accepts("etcdutl snapshot status backup.db"), [true; 3]);
    for file in ["glossary.md", "messages.md"] {
        let checks = quoted(file, |code| code.starts_with("etcdutl") && code.ends_with("scratch"));
        assert_eq!(Vec::from_iter(checks.iter().map(|it| accepts(it))), [[true, false, false]]);
    }
}

#[test]
#[ignore = "needs a real etcd: `cargo xtask test` fetches one"]
fn the_advised_liveness_probes_pass_during_nospace() {
    let folder = Folder::new("nospace-probes");
    let mut server = Etcd::fresh_3_5_with(folder.path(), &["--quota-backend-bytes=65536"]);
    server.wait_until("first answer", gateway::serves);
    let (_, _, error) = etcd::run_etcdctl(server.port, &["put", "a", &"x".repeat(100_000)]);
    assert!(error.contains("database space exceeded"), "{error}");

    let status = |path: &str| {
        let mut stream = TcpStream::connect(("127.0.0.1", server.port)).expect("it listens");
        write!(stream, "GET {path} HTTP/1.0\r\n\r\n").expect("it reads");
        let answer = io::read_to_string(stream).expect("it answers");
        answer.split(' ').nth(1).expect("a status").to_string()
    };
    assert_eq!(status("/health?serializable=true"), "503");
    let probes = quoted("06-reading.md", |code| code == "/livez" || code.starts_with("/health?"));
    assert_eq!(Vec::from_iter(probes.iter().map(|path| status(path))), ["200", "200"]);
}
