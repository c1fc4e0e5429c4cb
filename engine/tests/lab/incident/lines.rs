//! What short excerpts show: lines at the level info, work that doesn't finish, causes in a line's fields, and which finding
//! comes first.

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

const DRIFT: &str =
    r#"01|warn|prober found high clock drift|"remote-peer-id":"b2","clock-drift":"2s""#;
const UNPUBLISHED: &str = r#"20|warn|failed to publish local member to cluster through raft|"error":"etcdserver: request timed out""#;
const LEADERLESS: &str = "20|info|a1 no leader at term 4; dropping index reading msg";
const TIMEOUT: &str = r#"20|warn|failed to revoke lease|"error":"etcdserver: request timed out""#;

#[test]
fn an_outage_comes_before_findings_that_leave_the_cluster_working() {
    let token = "02|warn|invalid auth token";
    let client = r#"02|warn|rejected connection on client endpoint|"error":"tls: bad certificate""#;
    let alarm = [
        r#"02|warn|alarm raised|"alarm":"NOSPACE""#,
        r#"03|warn|alarm disarmed|"alarm":"NOSPACE""#,
    ];
    let healed = [
        "01|info|raft.node: a1 elected leader b2 at term 2",
        r#"02|warn|lost TCP streaming connection with remote peer|"remote-peer-id":"b2","error":"EOF""#,
        "03|info|raft.node: a1 lost leader b2 at term 2",
        "04|info|raft.node: a1 elected leader c3 at term 3",
    ];
    for mild in [&[DRIFT][..], &[token], &[client], &alarm, &healed] {
        for (outage, words) in
            [(UNPUBLISHED, "couldn't finish its start"), (LEADERLESS, "had no leader")]
        {
            let incident = says(&[mild, &[outage]].concat(), words);
            assert_eq!(incident.findings.len(), 2, "{:#?}", incident.findings);
        }
    }

    says(&[&alarm[..], &["20|fatal|failed to open WAL"]].concat(), "fatal error");
    says(&[DRIFT, TIMEOUT], "request timed out");
    says(&[token, "03|warn|invalid auth token", TIMEOUT], "request timed out");
    says(&[DRIFT, "05|info|starting an etcd server"], "doesn't finish");
    says(&[DRIFT, token, "09|warn|80% of file descriptors are used"], "file descriptors");
    says(&[DRIFT, token], "clocks");
}

#[test]
fn a_clock_drift_hides_no_other_finding() {
    says(
        &[DRIFT, "05|warn|a1 stepped down to follower since quorum is not active"],
        "stepped down",
    );
    says(
        &[DRIFT, r#"05|warn|prober detected unhealthy status|"remote-peer-id":"b2""#],
        "b2 can't be reached",
    );
}

#[test]
fn a_cause_comes_before_its_outage_and_a_symptom_after_it() {
    for (cause, words) in [
        (r#"25|warn|slow fdatasync|"took":"9s""#, "slow disk"),
        (r#"02|warn|rejected connection on peer endpoint|"error":"tls: bad certificate""#, "TLS"),
        (r#"02|warn|prober detected unhealthy status|"remote-peer-id":"b2""#, "can't be reached"),
        ("02|warn|failed to find remote peer in cluster", "remote peer"),
    ] {
        for outage in [UNPUBLISHED, LEADERLESS, TIMEOUT] {
            says(&[cause, outage], words);
        }
    }

    let waited =
        r#"20|info|trace|"duration":"2s","steps":["'agreement among raft nodes' (duration: 2s)"]"#;
    for symptom in [TIMEOUT, waited, "20|warn|/health error"] {
        says(&[symptom, LEADERLESS], "had no leader");
    }
}

fn read(text: &str) -> Incident {
    Incident::read(&[("journal".into(), text.into())]).expect("a log")
}

#[test]
fn every_line_of_an_old_journal_is_read_with_its_own_time() {
    let incident = read(
        "Mar 11 14:02:17.310442 db-a etcd[731]: 5c0e7a19b2d4f683 became follower at term 5
Mar 11 14:02:17.502118 db-a etcd[731]: starting server... [version: 3.1.4, cluster version: to_be_decided]
Mar 11 14:02:18.664020 db-a etcd[731]: raft2025/03/11 14:02:18 INFO: 5c0e7a19b2d4f683 is starting a new election at term 5
Mar 11 14:02:19.000100 db-a systemd[1]: Started Session 4 of user root.
Mar 11 14:03:08.250917 db-b etcd[702]: the clock difference against peer 91be47c03f6a2d58 is too high [1.48120337s > 1s]
Mar 11 14:03:11.730055 db-b etcd[702]: publish error: etcdserver: request timed out, possibly due to previous leader failure
Mar 11 14:06:17.119384 db-a etcd[731]: got unexpected response error (etcdserver: request timed out)",
    );

    let times: Vec<String> =
        incident.lines.iter().map(|it| it.timestamp()[14..26].into()).collect();
    let expected = [
        "02:17.310442",
        "02:17.502118",
        "02:18.664020",
        "03:08.250917",
        "03:11.730055",
        "06:17.119384",
    ];
    assert_eq!(times, expected);
    assert_eq!(incident.skipped, 1);

    let starts = [
        "db-b couldn't finish its start",
        "db-a had no leader",
        "db-a reports trouble",
        "The clocks of db-b",
    ];
    assert_eq!(incident.findings.len(), starts.len(), "{:#?}", incident.findings);
    for (finding, start) in incident.findings.iter().zip(starts) {
        assert!(finding.sentence.starts_with(start), "{:#?}", incident.findings);
    }
}

#[test]
fn each_prefix_of_the_journal_gives_a_line_without_a_level_its_time() {
    for (prefix, time) in [
        ("Mar 11 14:03:08.25 db-a etcd[731]:", "????-03-11T14:03:08.250000Z"),
        ("Mar 11 14:03:08 db-a etcd:", "????-03-11T14:03:08.000000Z"),
        ("2025-03-11T15:03:08.250917+01:00 db-a etcd:", "2025-03-11T14:03:08.250917Z"),
        ("Tue 2025-03-11 14:03:08 UTC db-a etcd[731]:", "2025-03-11T14:03:08.000000Z"),
        ("1741701788.250917 db-a etcd[731]:", "2025-03-11T14:03:08.250917Z"),
    ] {
        let incident = read(&format!(
            "{prefix} got unexpected response error (etcdserver: request timed out)"
        ));
        assert_eq!(incident.lines[0].timestamp(), time, "{prefix}");
        assert!(incident.headline().starts_with("db-a reports trouble"), "{prefix}");
    }
}

#[test]
fn a_crash_in_an_old_journal_keeps_its_time_and_its_stack_is_no_other_program() {
    let incident = read(
        "Mar 11 14:02:17 db-a etcd[731]: ready to serve client requests
Mar 11 15:30:00 db-a etcd[731]: panic: invalid page type: 12: 10
Mar 11 15:30:00 db-a etcd[731]: goroutine 88 [running]:",
    );
    assert_eq!((incident.lines.len(), incident.skipped), (2, 0));
    assert_eq!(incident.lines[1].timestamp(), "????-03-11T15:30:00.000000Z");
}
