//! However a log was damaged on its way, it gets no false all-clear and no wrong cause.

use engine::{
    base::{MachineId, Outcome, Release, Rng},
    lab::{
        incident::{
            Cause::{self, *},
            Incident,
        },
        script::run_line,
    },
    sim::{Scenario, timeline::Timeline},
};

/// Each fault: its commands, words that only a line about it has, and the causes that are true of it.
const FAULTS: [(&str, &[&str], &[Cause]); 7] = [
    ("crash leader; run 8s", &["unexpected EOF"], &[ProcessEnded, PeerDown]),
    (
        "isolate leader; run 12s",
        &["i/o timeout", "quorum is not active"],
        &[CutOff, Silent, Unreachable, PeerDown, NoQuorum],
    ),
    ("pause leader; run 12s", &["i/o timeout"], &[Silent, Unreachable, PeerDown]),
    (
        "fsync leader 3s; put a 1; run 8s",
        &["slow fdatasync"],
        &[SlowDisk, Overloaded, Stalled, NoQuorum],
    ),
    ("load 20/s put --size=50000 --for=1s; run 1s; curl n1/health", &["NOSPACE"], &[NoSpace]),
    (
        "cert n3 expired; run 3s",
        &["x509: certificate has expired"],
        &[Certificate, PeerDown, NoQuorum],
    ),
    (
        "crash n3; flip n3 wal 30; restart n3; run 2s",
        &["crc mismatch", "unexpected EOF"],
        &[Fatal, ProcessEnded, PeerDown],
    ),
];

/// Returns the lines of all members, each behind its member's name.
fn log(release: &Release, commands: &str, form: &str) -> Vec<String> {
    let mut timeline = Timeline::new(Scenario::default());
    let begin = format!(
        "cluster 3 --version={release} --quota-backend-bytes=500000; latency 1ms 2ms; run 5s"
    );
    for line in format!("{begin}; {commands}").split("; ") {
        run_line(&mut timeline, line);
    }
    let of = |id| {
        let text = run_line(&mut timeline, &format!("journal {id} {form} --last=all")).text;
        text.lines().map(|line| format!("{id} | {line}")).collect::<Vec<_>>()
    };
    MachineId::first(3).flat_map(of).collect()
}

/// Drops, reorders, cuts and wraps lines. Returns the text, and the lines before they were wrapped.
fn damaged(lines: &[String], rng: &mut Rng) -> (String, Vec<String>) {
    let kept = [2, 10, 50, 100][rng.below(4) as usize];
    let mut lines: Vec<String> = lines.iter().filter(|_| rng.below(100) < kept).cloned().collect();
    if rng.below(3) == 0 {
        rng.shuffle(&mut lines);
    }
    let (from, to) = match rng.below(4) {
        0 => (rng.between(1, 90) as usize, usize::MAX),
        1 => (0, rng.between(120, 320) as usize),
        _ => (0, usize::MAX),
    };
    let lines: Vec<String> =
        lines.iter().map(|it| it.chars().take(to).skip(from).collect()).collect();
    let width = if rng.below(3) == 0 { rng.between(60, 200) as usize } else { usize::MAX };
    let pieces = |line: &String| {
        line.chars().collect::<Vec<_>>().chunks(width).map(String::from_iter).collect::<Vec<_>>()
    };
    (lines.iter().flat_map(pieces).collect::<Vec<_>>().join("\n"), lines)
}

fn read(text: &str) -> Option<Incident> {
    Incident::read(&[("all.log".into(), text.into())]).ok()
}

#[test]
fn a_damaged_log_gets_no_all_clear_and_no_other_cause() {
    let (mut shown, mut named, mut wrong) = (0, 0, Vec::new());
    for (case, (commands, signs, causes)) in FAULTS.into_iter().enumerate() {
        for (release, form) in Release::ALL.iter().copied().zip(["--json", "", "--json", "--json"])
        {
            let (lines, mut rng) =
                (log(release, commands, form), Rng::stream(1, release.version, case as u64));
            let is_sign = |line: &String| signs.iter().any(|sign| line.contains(sign));
            assert!(lines.iter().any(is_sign), "{commands} on {release}");
            for _ in 0..sweep::size(8, 40) {
                let (text, left) = damaged(&lines, &mut rng);
                let Some(incident) = read(&text).filter(|_| left.iter().any(is_sign)) else {
                    continue;
                };
                let (verdict, cause) =
                    (incident.verdict(), incident.findings.first().map(|it| it.cause));
                // these say what happened, and claim no cause
                let is_true = cause.is_none_or(|it| {
                    causes.contains(&it) || matches!(it, Unknown | Unheard | Warned)
                });
                if !is_true || verdict.outcome() == Outcome::NothingFound {
                    wrong.push(format!("{commands} on {release}: {}", verdict.sentence()));
                }
                (shown, named) =
                    (shown + 1, named + usize::from(cause.is_some_and(|it| causes.contains(&it))));
            }
        }
    }
    println!("{shown} logs show their fault, and {named} get its cause");
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
    assert!(shown > sweep::size(100, 500) && 2 * named > shown, "{named} of {shown}");
}

#[test]
fn a_healthy_cluster_of_each_release_has_no_finding() {
    for &release in Release::ALL {
        let text =
            log(release, "load 20/s mix --for=2s; compact 3; defrag; run 20s", "--json").join("\n");
        let verdict = read(&text).expect("a log").verdict();
        assert_eq!(verdict.outcome(), Outcome::NothingFound, "{release}: {}", verdict.print());
        assert!(verdict.print().contains("alarm list"));
    }
}

#[test]
fn a_leader_whose_followers_died_is_not_reported_as_cut_off() {
    let commands =
        "move-leader bdae9bbc11dd390d --endpoints=n1,n2,n3; run 2s; crash n2; crash n3; run 5s";
    let incident = read(&log(Release::PREFERRED, commands, "--json").join("\n")).expect("a log");
    assert_eq!(incident.findings[0].cause, Deserted, "{}", incident.headline());
}

const SLOW: &str = r#"{"level":"warn","ts":"2025-01-01T00:00:01.5Z","caller":"wal/wal.go:805","msg":"slow fdatasync","took":"2s"}"#;

#[test]
fn every_log_format_parses_to_the_same_line() {
    let console =
        "2025-01-01T08:00:01.500+0800\twarn\twal/wal.go:805\tslow fdatasync\t{\"took\": \"2s\"}";
    let older = "2025-01-01 00:00:01.500000 W | wal: sync duration of 2s, expected less than 1s";
    let quote = |text: &str| serde_json::json!(text).to_string();
    let sorted: serde_json::Value = serde_json::from_str(SLOW).expect("JSON");
    for (text, source) in [
        (SLOW.to_string(), "all"),
        (format!("Jan 01 00:00:01 db-1 etcd[812]: {SLOW}\r"), "db-1"),
        (format!("2025-01-01T00:00:01.6Z stderr F {SLOW}"), "all"),
        (format!("[pod/etcd-0/etcd] {SLOW}"), "pod/etcd-0/etcd"),
        (format!("192.0.2.1: {SLOW}"), "192.0.2.1"),
        (format!("db-1.log:17:{console}"), "db-1"),
        (format!("etcd1  | {console}"), "etcd1"),
        (format!("etcd1  | {}", console.replace('\t', " ")), "etcd1"),
        (format!("Jan  1 00:00:01 db-1 etcd: {older}"), "db-1"),
        (format!("{{\"log\":{},\"stream\":\"stderr\"}}", quote(&format!("{SLOW}\n"))), "all"),
        (format!("{{\"_HOSTNAME\":\"db-2\",\"MESSAGE\":{}}}", quote(console)), "db-2"),
        (
            SLOW.replace("\"ts", "\"timestamp")
                .replace("\"msg", "\"message")
                .replace("level", "severity"),
            "all",
        ),
        (format!("  \"message\" : {},", quote(SLOW)), "all"),
        (
            format!(
                "{{\"data\":{{\"result\":[{{\"stream\":{{\"pod\":\"p\"}},\"values\":[[\"1\",{}]]}}]}}}}",
                quote(SLOW)
            ),
            "p",
        ),
        (format!("2025-01-01,db-3,\"{}\"", SLOW.replace('"', "\"\"")), "db-3"),
        (format!("{:#}", serde_json::json!([sorted])), "all"),
        (SLOW.replace("\"2025-01-01T00:00:01.5Z\"", "1735689601.5"), "all"),
        (SLOW.replace("2025-01-01T00:00:01.5Z", "2024-12-31T20:30:01.500000123-03:30"), "all"),
    ] {
        let incident = read(&text).expect(&text);
        assert_eq!(
            incident.headline(),
            format!("{source} had a slow disk: one fsync took 2s.").as_str(),
            "{text}"
        );
        assert_eq!(incident.lines[0].timestamp(), "2025-01-01T00:00:01.500000Z", "{text}");
    }
}

#[test]
fn an_unrecognised_log_gets_no_all_clear() {
    let calm = SLOW.replace("warn", "info").replace("slow fdatasync", "purged");
    for (more, outcome, words) in [
        (String::new(), Outcome::NothingFound, "Nothing found"),
        (SLOW.replace("slow fdatasync", "the moon is full"), Outcome::CantTell, "the moon is full"),
        (SLOW[..50].into(), Outcome::CantTell, "cut or damaged"),
        ("apiserver: mvcc: database space exceeded".into(), Outcome::CantTell, "space exceeded"),
        (
            "panic: freepages: failed to get all reachable pages".into(),
            Outcome::Problem,
            "freepages",
        ),
        (SLOW.replace("slow fdatasync", "failed to revoke lease"), Outcome::Problem, "revoke"),
    ] {
        let verdict = read(&format!("{calm}\n{more}")).expect("a log").verdict();
        assert!(
            verdict.outcome() == outcome && verdict.sentence().contains(words),
            "{more}: {}",
            verdict.print()
        );
    }
}
