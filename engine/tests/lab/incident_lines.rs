//! What short excerpts show: lines at the level info, work that doesn't finish, and causes in a line's fields.

use engine::lab::incident::{Incident, Known, known::TABLE};

/// Writes `second|level|message|fields` as etcd's JSON.
fn json(line: &str) -> String {
    let mut parts = line.split('|');
    let [second, level, message] = [(); 3].map(|()| parts.next().expect(line));
    let fields = parts.next().map(|it| format!(",{it}")).unwrap_or_default();
    format!(r#"{{"level":"{level}","ts":"2025-01-01T00:00:{second}Z","msg":"{message}"{fields}}}"#)
}

#[track_caller]
fn says(lines: &[&str], words: &str) -> Incident {
    let text = lines.iter().map(|it| json(it)).collect::<Vec<_>>().join("\n");
    let incident = Incident::read(&[("a".into(), text.into())]).expect("a log");
    assert!(incident.headline().contains(words), "{lines:?}: {}", incident.headline());
    incident
}

fn title(entry: usize) -> &'static str {
    TABLE.split("\n## ").nth(entry + 1).and_then(|it| it.lines().next()).expect("an entry")
}

fn advice(incident: &Incident) -> &'static str {
    title(incident.entry_of(&incident.findings[0]).expect("an entry"))
}

const START: &str = "01|info|starting an etcd server";
const READY: &str = "09|info|ready to serve client requests";
const CALM: &str = "Nothing found";

#[test]
fn known_trouble_counts_at_the_level_info() {
    let locked = says(&[START, "11|info|db file is flocked by another process"], "flocked");
    assert!(advice(&locked).contains("flocked"));
    says(&["01|info|invalid password"], "invalid password");
    says(&["01|info|peer 5c0e7a19b2d4f683 became inactive"], "can't be reached");
    says(&["01|info|a1 no leader at term 4; dropping index reading msg"], "had no leader");
}

#[test]
fn harmless_lines_raise_no_alarm() {
    for line in [
        r#"02|info|repaired WAL|"error":"unexpected EOF: [wal] max entry size limit exceeded""#,
        r#"02|warn|failed to lock file|"error":"fileutil: file already locked""#,
        "02|info|a1 no leader at term 4; dropping index reading msg",
        "02|debug|failed to receive watch request from gRPC stream",
        "02|debug|request stats",
    ] {
        says(&[START, line, READY], CALM);
    }
    says(&["01|warn|Running http and grpc server on single port."], CALM);
}

#[test]
fn work_that_does_not_finish_gets_no_all_clear() {
    for last in
        ["opened backend db", "starting initial corruption check", "a1 became follower at term 2"]
    {
        says(&[START, &format!("02|info|{last}")], &format!("as far as: {last}"));
    }
    let failed = says(&[START, "02|info|closed etcd server", "03|fatal|discovery failed"], "fatal");
    assert_eq!(failed.findings.len(), 1);
    says(&[START, "30|info|received signal; shutting down"], "finished its start");
    says(&[START, "30|info|starting an etcd server"], "started again");
    says(&[START, READY, "30|info|defragmenting"], "defragmentation of a doesn't finish");
    says(&["30|info|defragmenting", "31|info|finished defragmenting directory"], CALM);
}

#[test]
fn a_slow_request_gets_the_cause_that_its_numbers_show() {
    let read = |took: &str, keys: u64| {
        let response = format!("range_response_count:{keys} size:{}", keys * 1000);
        format!(r#"20|warn|apply request took too long|"took":"{took}","response":"{response}""#)
    };
    let trace = |step: &str| {
        format!(
            r#"20|info|trace|"duration":"2s","steps":["'compare' (duration: 9ms)","'{step}' (duration: 1.9s)"]"#
        )
    };
    let large = read("2s", 50_000);
    assert_eq!(advice(&says(&[&large], "50000 keys and 50 MB")), "range keys from bolt db");
    says(&[&read("2s", 1)], "don't show why");
    says(&[&read("15s", 3000)], "don't show why");
    let waited = says(&[&trace("agreement among raft nodes"), &large], "waited for the leader");
    assert!(advice(&waited).contains("ReadIndex"));
    says(&[&trace("process raft request")], "to be committed");
    says(&[&trace("count revisions from in-memory index tree")], "key index");
    says(&[r#"20|info|finished defragmenting directory|"took":"5s""#, &large], "defragmentation");
    says(&[r#"10|info|finished defragmenting directory|"took":"5s""#, &large], "large reads");
    says(&[r#"20|warn|request stats|"response type":"/etcdserverpb.Auth/Authenticate""#], "Logins");
    let older =
        "20|warn|with result range_response_count:9000 size:80000000 took too long (1s) to execute";
    says(&[older], "9000 keys and 80 MB");
}

#[test]
fn a_routine_line_that_keeps_coming_is_reported() {
    for (line, words) in [
        (r#"sending database snapshot|"remote-peer-id":"b2""#, "b2 needed one snapshot after"),
        ("a1 ignored MsgPreVote from b2 at term 2: lease is not expired", "b2 kept asking"),
        ("sending database snapshot to client", CALM),
    ] {
        let lines = [10, 20, 30].map(|second| format!("{second}|info|{line}"));
        says(&[&lines[0]], CALM);
        says(&lines.each_ref().map(String::as_str), words);
    }
}

#[test]
fn a_slow_probe_does_not_prove_a_clock_drift() {
    let line =
        |rtt| format!(r#"01|warn|prober found high clock drift|"clock-drift":"2s","rtt":"{rtt}""#);
    says(&[&line("1ms")], "differ by 2s");
    says(&[&line("4s")], "slow network");
}

#[test]
fn the_error_decides_the_entry_and_not_the_step_that_failed() {
    let known = Known::read(TABLE);
    for (message, error) in [
        ("failed to read WAL, cannot be repaired", "walpb: crc mismatch"),
        ("discovery failed", "wal: max entry size limit exceeded"),
        ("failed to open WAL", "wal: file not found"),
        ("failed to save Raft hard state and entries", "no space left on device"),
        ("failed to open database", "input/output error"),
        ("cannot access data directory", "read-only file system"),
        ("failed to verify flags", "URL scheme must be"),
    ] {
        let line = format!(r#"01|fatal|{message}|"error":"{error}""#);
        assert!(advice(&says(&[&line], error)).starts_with(error), "{line}");
        assert!(title(known.entries(&json(&line))[0]).starts_with(error), "{line}");
    }
}
