//! Plain HTTP: probes, the gateway, scripts, the recording, and who is kept out.

use crate::support::{Cluster, ask, get, post, send, until};
use engine::lab::script::share::{
    self,
    open::{Drift, Opening},
};
use std::{
    io::{BufRead, BufReader, ErrorKind, Read},
    net::TcpStream,
    time::Duration,
};

const PUT: &str = r#"{"key":"YQ==","value":"MQ=="}"#;

#[test]
fn a_member_answers_probes_and_the_gateway() {
    let cluster = Cluster::start("");
    let member = &cluster.members[1];
    assert_eq!(get(member, "/health"), (200, r#"{"health":"true","reason":""}"#.into()));
    assert!(get(member, "/version").1.contains(r#""etcdcluster":"3.7.0""#));
    assert!(post(member, "/v3/kv/put", PUT).1.contains(r#""revision":"2""#));
    assert!(get(member, "/metrics").1.contains("\netcd_mvcc_put_total 1\n"));
    let refused = r#"{"code":3,"message":"etcdserver: key is not provided"}"#;
    assert_eq!(post(member, "/v3/kv/put", "{}"), (400, refused.into()));
    assert_eq!((get(member, "/v3/kv/put").0, get(member, "/nothing").0), (501, 404));
    let renewed = post(member, "/v3/lease/keepalive", r#"{"ID":"7"}"#).1;
    assert!(
        renewed.starts_with(r#"{"result":"#) && renewed.ends_with("\"ID\":\"7\"}}\n"),
        "{renewed}"
    );
    let list = post(member, "/v3/cluster/member/list", "").1;
    assert!(
        cluster.members.iter().all(|it| list.contains(&format!(r#"["http://{it}"]"#))),
        "{list}"
    );
}

/// Opens a watch on the key `a`, and returns its lines after the one that confirms it.
fn watch(member: &str) -> BufReader<TcpStream> {
    let mut lines =
        BufReader::new(send(member, "POST /v3/watch", "", r#"{"create_request":{"key":"YQ=="}}"#));
    assert!((&mut lines).lines().any(|line| line.expect("it comes").contains(r#""created":true"#)));
    lines
}

#[test]
fn a_watch_gets_events_and_ends_with_its_connection() {
    let cluster = Cluster::start("");
    let mut events = watch(&cluster.members[0]).lines();
    assert_eq!(cluster.run("put a 1"), "OK\n");
    assert!(events.next().expect("it is open").expect("it comes").contains(r#""value":"MQ==""#));
    drop(events);
    until("the watcher to go", || {
        get(&cluster.members[0], "/metrics").1.contains("\netcd_debugging_mvcc_watcher_total 0\n")
    });
}

#[test]
fn a_crashed_member_resets_its_connections_and_refuses_new_ones() {
    let cluster = Cluster::start("");
    let member = &cluster.members[0];
    let mut open = watch(member);
    cluster.run("crash n1");
    assert_eq!(open.read(&mut [0]).map_err(|it| it.kind()), Err(ErrorKind::ConnectionReset));
    until("a refusal", || {
        TcpStream::connect(member).is_err_and(|it| it.kind() == ErrorKind::ConnectionRefused)
    });
    cluster.run("restart n1");
    until("n1 to be healthy", || {
        TcpStream::connect(member).is_ok() && get(member, "/health").0 == 200
    });
}

#[test]
fn a_cut_link_or_a_paused_member_is_silent_until_it_is_repaired() {
    let cluster = Cluster::start("");
    for (fault, repair) in
        [("pause n1", "resume n1"), ("cut c2 n1", "heal"), ("pause c2", "resume c2")]
    {
        cluster.run(fault);
        let mut asked = send(&cluster.members[0], "GET /version", "", "");
        asked.set_read_timeout(Some(Duration::from_millis(300))).expect("that is a time");
        assert_eq!(
            asked.read(&mut [0]).map_err(|it| it.kind()),
            Err(ErrorKind::WouldBlock),
            "{fault}"
        );
        cluster.run(repair);
        asked.set_read_timeout(Some(crate::support::PATIENCE)).expect("that is a time");
        assert_eq!(asked.read(&mut [0]).ok(), Some(1), "{repair}");
    }
}

#[test]
fn a_script_stops_at_its_first_failure() {
    let cluster = Cluster::start("");
    let (status, printed) = post(&cluster.page, "/run", "put a 1; restart n1; put a 2");
    assert_eq!((status, &*printed), (400, "OK\nError: n1 is already running: `crash n1`\n"));
    assert_eq!(
        cluster.run("isolate leader; run until became-leader; heal; run 300ms; get a"),
        "a\n1\n"
    );
    for (line, word) in [
        ("seek 3", "type it in the page"),
        ("crsh n1", "crash"),
        ("run until commit --limit=1ms", "within"),
    ] {
        let (status, printed) = post(&cluster.page, "/run", line);
        assert!(status == 400 && printed.contains(word), "{line}: {printed}");
    }
}

#[test]
fn the_recording_is_a_saved_run_and_the_cluster_outlasts_it() {
    let cluster = Cluster::start("--record=1500");
    let is_full = || get(&cluster.page, "/live?99999").1.starts_with("full ");
    let _watch = watch(&cluster.members[1]);
    cluster.run("isolate n3");
    until("the recording to end", || {
        (0..20).for_each(|_| _ = post(&cluster.members[0], "/v3/kv/put", PUT));
        is_full()
    });
    assert_eq!(post(&cluster.members[0], "/v3/kv/put", PUT).0, 200);
    let text = get(&cluster.page, "/recording").1;
    let mut opening = Opening::parse(&text).expect("it is a share text");
    while !opening.replay(1000).expect("it fits") {}
    let (timeline, drift) = opening.finish();
    assert_eq!((timeline.head(), drift, timeline.violations()), (1500, Drift::default(), &[][..]));
    let fed = share::from_text(&get(&cluster.page, "/live?1").1).expect("it is one too");
    assert_eq!((&fed.actions[..], fed.head), (&timeline.acts()[1..], 1500));
}

#[test]
fn another_web_page_can_do_nothing() {
    let cluster = Cluster::start("");
    let (page, member) = (&cluster.page, &cluster.members[0]);
    for (address, line, body) in [
        (page, "POST /run", "put a 1"),
        (page, "POST /begin", "put a 1"),
        (page, "GET /recording", ""),
        (page, "GET /live", ""),
        (page, "GET /disk/n1", ""),
        (member, "POST /v3/kv/put", PUT),
        (member, "GET /metrics", ""),
    ] {
        for headers in [
            format!("Host: {address}\r\nOrigin: http://other.example\r\n"),
            format!("Host: {address}\r\nOrigin: http://127.0.0.1:1\r\n"),
            format!("Host: {address}\r\nOrigin: null\r\n"),
            format!("Host: {address}\r\nSec-Fetch-Site: same-site\r\n"),
            "Host: other.example:80\r\nOrigin: http://other.example:80\r\n".into(),
            "Host: localhost.other.example\r\n".into(),
        ] {
            assert_eq!(ask(address, line, &headers, body).0, 403, "{line} with {headers}");
        }
    }
    assert_eq!(cluster.run("get a"), "");
    let own = format!("Host: {page}\r\nOrigin: http://{page}\r\nSec-Fetch-Site: same-origin\r\n");
    assert_eq!(ask(page, "POST /run", &own, "put a 1"), (200, "OK\n".into()));
}

#[test]
fn only_the_files_of_the_page_are_served() {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("cluster-page");
    std::fs::create_dir_all(folder.join("page")).expect("it is our folder");
    for (name, text) in [("page/index.html", "<head></head>"), ("beside.txt", "not the page's")] {
        std::fs::write(folder.join(name), text).expect("it is our folder");
    }
    let cluster = Cluster::start(&format!("1 --page={}", folder.join("page").display()));
    assert_eq!(get(&cluster.page, "/"), (200, r#"<head><meta name="live"></head>"#.into()));
    let whole_path = format!("/{}", folder.join("beside.txt").display());
    for path in ["/../beside.txt", "/%2e%2e/beside.txt", &whole_path] {
        assert_eq!(get(&cluster.page, path).0, 404, "{path}");
    }
    assert_eq!(ask(&cluster.page, "GET /", "Host: other.example\r\n", "").0, 403);
}

#[test]
fn a_connection_too_many_is_told_so() {
    let cluster = Cluster::start("1");
    let member = &cluster.members[0];
    let idle: Vec<_> = (0..800).map(|_| TcpStream::connect(member).expect("it listens")).collect();
    let (status, why) = get(member, "/health");
    assert!(status == 503 && why.contains("800 connections"), "{why}");
    drop(idle);
    until("room", || get(member, "/health").0 == 200);
}

#[test]
fn the_single_file_may_ask_the_program_and_a_missing_page_says_how_to_get_one() {
    let file = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("cluster-single.html");
    std::fs::write(&file, "<head>default-src 'none';</head>").expect("it is our folder");
    let cluster = Cluster::start(&format!("1 --page={}", file.display()));
    let marked = r#"<head>default-src 'none'; connect-src 'self';<meta name="live"></head>"#;
    assert_eq!(get(&cluster.page, "/"), (200, marked.into()));
    assert_eq!(get(&cluster.page, "/cluster-single.html").0, 404);
    std::fs::remove_file(file).expect("it is our file");
    let (status, advice) = get(&cluster.page, "/");
    assert!(status == 200 && advice.contains("--page=etcdscope.html"), "{advice}");
}

/// The answers are those of a real 3.7.4.
#[test]
fn the_gateway_reads_json_as_etcd_does() {
    let cluster = Cluster::start("1");
    for (path, body, status, part) in [
        ("lease/grant", r#"{"TTL":30.0,"ID":5}"#, 200, r#""ID":"5","TTL":"30""#),
        ("lease/grant", r#"{"TTL":3e1,"ID":"6.0"}"#, 200, r#""ID":"6","TTL":"30""#),
        ("lease/keepalive?x=1", "{\"ID\":5}\n{\"ID\":6}\n", 200, r#""ID":"6""#),
        ("kv/put", r#"{"key":"YQ==","value":"YWJj\n","other":0.5} x"#, 200, r#""revision":"2""#),
        ("kv/range", r#"{"key":"YQ==","sort_order":"descend"}"#, 200, r#""value":"YWJj""#),
        (
            "kv/range",
            r#"{"key":"YQ==","count_only":1}"#,
            400,
            "1:28): invalid value for bool field countOnly: 1",
        ),
        (
            "kv/range",
            r#"{"key":"YQ==","limit":1.5}"#,
            400,
            "1:23): invalid value for int64 field limit: 1.5",
        ),
        ("kv/range", r#"{"key":"YQ==","limit":true}"#, 400, "int64 field limit: true"),
        ("kv/range", r#"{"key":"YQ==","range_end":5}"#, 400, "bytes field rangeEnd: 5"),
        ("cluster/member/list", "null", 400, "(line 1:1): unexpected token null"),
    ] {
        let answer = post(&cluster.members[0], &format!("/v3/{path}"), body);
        assert!(answer.0 == status && answer.1.contains(part), "{body}: {answer:?}");
    }
}

#[test]
fn a_script_resets_the_cluster_and_its_recording() {
    let cluster = Cluster::start("");
    let mut open = watch(&cluster.members[0]);
    assert_eq!(cluster.run("put b 1; crash n2; reset; get b"), "OK\n");
    assert_eq!(open.read(&mut [0]).map_err(|it| it.kind()), Err(ErrorKind::ConnectionReset));
    assert!(!get(&cluster.page, "/recording").1.contains("put b"));
    until("n2", || TcpStream::connect(&cluster.members[1]).is_ok());
    assert!(post(&cluster.members[1], "/v3/kv/put", PUT).1.contains(r#""revision":"2""#));
    assert_eq!(post(&cluster.page, "/run", "cluster 3 --latency=600s").0, 400);
    assert_eq!(cluster.run("get a"), "a\n1\n", "a cluster that doesn't start replaces nothing");
    assert_eq!(cluster.run("cluster 5; member list").lines().count(), 5);
    assert!(get(&cluster.members[0], "/version").1.contains("3.7.4"));
}

#[test]
#[cfg(target_os = "linux")]
fn a_script_finds_its_client_and_takes_its_certificate() {
    let cluster = Cluster::start("1");
    let mut events = watch(&cluster.members[0]).lines();
    let clients = cluster.run("clients");
    assert!(clients.starts_with(&format!("c2 {} cluster", std::process::id())), "{clients}");
    cluster.run("cert c2 missing; put a 1");
    let read = TcpStream::connect(&cluster.members[0]).and_then(|mut new| new.read(&mut [0]));
    assert_eq!(read.map_err(|it| it.kind()), Err(ErrorKind::ConnectionReset));
    assert!(events.next().is_some_and(|event| event.is_ok()), "an open connection keeps working");
}

#[test]
fn a_script_gets_the_disk_of_a_member() {
    let cluster = Cluster::start("1");
    cluster.run("put color blue");
    let mut answer = BufReader::new(send(&cluster.page, "GET /disk/n1", "", ""));
    assert!((&mut answer).lines().any(|line| line.expect("it is a header").is_empty()));
    let mut archive = tar::Archive::new(answer);
    let mut files = archive.entries().expect("it is an archive").flatten();
    let wal = files.find(|it| it.path_bytes().starts_with(b"n1.etcd/member/wal/0000"));
    let mut bytes = Vec::new();
    wal.expect("it has a segment").read_to_end(&mut bytes).expect("it is whole");
    assert!(bytes.windows(4).any(|it| it == b"blue"));
    assert_eq!(get(&cluster.page, "/disk/n2").0, 404);
}
