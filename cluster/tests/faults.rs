//! What a connection does during a fault.

use crate::{
    calls::{Connection, PUT, WATCH, put},
    support::{Cluster, ask, get, send, until},
};
use engine::{
    base::encoding::message::decode,
    etcd::server::WatchResponse,
    lab::script::share::open::{Drift, Opening},
};
use std::{
    io::{BufRead, BufReader, Read},
    net::{Shutdown, TcpStream},
};
use tonic::Code;

const WATCH_A: &[u8] = b"\x0a\x03\x0a\x01a";
const WATCH_A_JSON: &str = r#"{"create_request":{"key":"YQ=="}}"#;
const PUT_JSON: &str = r#"{"key":"YQ=="}"#;

#[tokio::test]
async fn every_call_that_needs_a_leader_is_refused_without_one() {
    let cluster = Cluster::start("");
    let member = &cluster.members[0];
    let mut connection = Connection::to(member).await;
    connection.metadata = vec![("hasleader", "true".into())];
    assert_eq!(connection.call(PUT, &put(1)).await.end().await.0, Code::Ok);
    let open = [connection.idle(WATCH).await, connection.call(WATCH, WATCH_A).await];
    let health = connection.call("grpc.health.v1.Health/Watch", b"").await;
    cluster.run("crash n2; crash n3");
    assert_eq!(health.end().await.0, Code::Cancelled);
    let no_leader = (Code::Unavailable, "etcdserver: no leader".into());
    for stream in open {
        assert_eq!(stream.end().await, no_leader);
    }
    assert_eq!(connection.idle(WATCH).await.end().await, no_leader);
    for method in [
        PUT,
        WATCH,
        "etcdserverpb.Maintenance/Status",
        "v3lockpb.Lock/Lock",
        "v3electionpb.Election/Observe",
        "grpc.health.v1.Health/Check",
    ] {
        assert_eq!(connection.call(method, b"").await.end().await, no_leader, "{method}");
    }
    for (line, body) in [("POST /v3/kv/put", PUT_JSON), ("POST /v3/watch", WATCH_A_JSON)] {
        let (status, error) = ask(member, line, "Grpc-Metadata-hasleader: true\r\n", body);
        assert!(status == 503 && error.contains("no leader"), "{line}: {error}");
    }
    assert_eq!(ask(member, "POST /v3/kv/put", "Grpc-Timeout: 9m\r\n", PUT_JSON).0, 504);
    assert!(get(&cluster.page, "/recording").1.contains("--timeout=9ms"));
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn an_answer_that_meets_a_cut_comes_after_the_repair() {
    let cluster = Cluster::start("--check-quorum=false");
    let leader = cluster.leader();
    let connection = Connection::to(&cluster.members[leader]).await;
    let followers = |verb: &str| {
        for member in (1..=3).filter(|member| *member != leader + 1) {
            cluster.run(&format!("{verb} n{member}"));
        }
    };
    followers("pause");
    let ended = tokio::spawn(async move { connection.call(PUT, &put(1)).await.end().await });
    until("the put", || get(&cluster.page, "/recording").1.contains(" Put "));
    cluster.run("run 10ms; isolate c2");
    followers("resume");
    assert_eq!(cluster.run("run 500ms; get a"), "a\nx\n");
    assert!(!ended.is_finished());
    cluster.run("heal");
    assert_eq!(ended.await.expect("it ends").0, Code::Ok);
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn a_program_that_does_not_read_is_a_slow_watcher_and_misses_nothing() {
    let cluster = Cluster::start("1");
    let connection = Connection::to(&cluster.members[0]).await;
    let mut watch = connection.call(WATCH, WATCH_A).await;
    cluster.until_metric("mvcc_watcher_total 1");
    for _ in 0..400 {
        assert_eq!(connection.call(PUT, &put(5000)).await.end().await.0, Code::Ok);
    }
    cluster.until_metric("slow_watcher_total 1");

    let mut opening =
        Opening::parse(&get(&cluster.page, "/recording").1).expect("it is a share text");
    while !opening.replay(1000).expect("it fits") {}
    let (mut timeline, drift) = opening.finish();
    assert_eq!(drift, Drift::default());
    let shown = engine::lab::script::run_line(&mut timeline, "metrics n1 slow_watcher").to_string();
    assert!(shown.contains("slow_watcher_total 1"), "the page sees it too: {shown}");

    let mut revisions = Vec::new();
    while revisions.len() < 400 {
        let response: WatchResponse =
            decode(&watch.next().await.expect("it is open")).expect("it is one");
        revisions.extend(response.events.iter().map(|event| event.kv.mod_revision));
    }
    assert_eq!(revisions, Vec::from_iter(2..402));
    cluster.until_metric("slow_watcher_total 0");
}

#[test]
fn a_paused_member_uses_up_neither_its_own_connections_nor_those_of_others() {
    rlimit::increase_nofile_limit(4096).expect("the system has such a limit");
    let cluster = Cluster::start("");
    cluster.run("pause n1");
    let mut gone = send(&cluster.members[0], "GET /health", "", "");
    gone.shutdown(Shutdown::Write).expect("it is open");
    assert_eq!(
        gone.read(&mut [0]).map_err(|it| it.kind()),
        Err(std::io::ErrorKind::ConnectionReset)
    );
    let _waiting: Vec<_> =
        (0..820).map(|_| TcpStream::connect(&cluster.members[0]).expect("it listens")).collect();
    assert_eq!(get(&cluster.members[1], "/version").0, 200);
}

#[test]
fn a_stopping_member_serves_its_watches_for_a_while_and_then_closes_them() {
    let cluster = Cluster::start("");
    let watch = send(&cluster.members[0], "POST /v3/watch", "", WATCH_A_JSON);
    cluster.until_metric("mvcc_watcher_total 1");
    cluster.run("shutdown n1; run 500ms; put a 1 --endpoints=n2");
    let lines: Result<Vec<String>, _> = BufReader::new(watch).lines().collect();
    assert!(lines.expect("there's no reset").concat().contains(r#""value":"MQ==""#));
}
