//! Lock, Election and Health. The words of errors are those of a real 3.7.4.

use crate::{
    calls::Connection,
    support::{Cluster, ask, post, send, until},
};
use std::io::{BufRead, BufReader};
use tonic::Code;

/// Starts one member with the leases 1 to 4.
fn with_leases() -> Cluster {
    let cluster = Cluster::start("1");
    for id in 1..=4 {
        let grant = format!(r#"{{"TTL":600,"ID":{id}}}"#);
        assert_eq!(post(&cluster.members[0], "/v3/lease/grant", &grant).0, 200);
    }
    cluster
}

fn until_keys(cluster: &Cluster, keys: &str) {
    until(keys, || {
        cluster.run("get a --prefix --keys-only").split_whitespace().eq(keys.split(' '))
    });
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn a_lock_goes_to_the_oldest_waiter_that_is_still_there() {
    let cluster = with_leases();
    let connection = Connection::to(&cluster.members[0]).await;
    let lock = |lease: u8| {
        let connection = connection.clone();
        tokio::spawn(async move {
            connection.call("v3lockpb.Lock/Lock", &[0x0a, 1, b'a', 0x10, lease]).await
        })
    };
    for _ in ["the first time", "its holder again"] {
        assert!(
            lock(1).await.expect("it ends").next().await.expect("it has a key").ends_with(b"a/1")
        );
    }
    let unknown = (Code::Unknown, "etcdserver: requested lease not found".into());
    assert_eq!(lock(9).await.expect("it ends").end().await, unknown);
    let [cancelled, expired, patient] =
        [(2, "a/1 a/2"), (3, "a/1 a/2 a/3"), (4, "a/1 a/2 a/3 a/4")].map(|(lease, keys)| {
            let waiter = lock(lease);
            until_keys(&cluster, keys);
            waiter
        });
    cancelled.abort();
    cluster.run("lease revoke 3");
    until_keys(&cluster, "a/1 a/4");
    assert!(!patient.is_finished());
    assert_eq!(
        connection.call("v3lockpb.Lock/Unlock", b"\x0a\x03a/1").await.end().await.0,
        Code::Ok
    );
    assert_eq!(
        expired.await.expect("it ends").end().await,
        (Code::Unknown, "mutex: session is expired".into())
    );
    assert!(patient.await.expect("it ends").next().await.expect("it has a key").ends_with(b"a/4"));

    let late = ask(
        &cluster.members[0],
        "POST /v3/lock/lock",
        "Grpc-Timeout: 2S\r\n",
        r#"{"name":"YQ=="}"#,
    );
    assert_eq!(late, (504, r#"{"code":4,"message":"context deadline exceeded"}"#.into()));
    until_keys(&cluster, "a/4");
}

#[test]
fn an_observer_sees_each_leader_and_each_value() {
    let cluster = with_leases();
    let member = &cluster.members[0];
    let expect = |method: &str, body: &str, part: &str| {
        let (_, answer) = post(member, &format!("/v3/election/{method}"), body);
        assert!(answer.contains(part), "{method}: {answer}");
    };
    let name = r#"{"name":"YQ=="}"#;
    expect("leader", name, r#"{"code":2,"message":"election: no leader"}"#);
    let observer = BufReader::new(send(member, "POST /v3/election/observe", "", name));
    let mut seen =
        observer.lines().map_while(Result::ok).filter(|line| line.starts_with(r#"{"result":"#));
    cluster.until_metric("mvcc_watcher_total 1");

    let leader = r#""leader":{"name":"YQ==","key":"YS8x","rev":"2","lease":"1"}"#;
    expect("campaign", r#"{"name":"YQ==","lease":1,"value":"MQ=="}"#, leader);
    let second = send(
        member,
        "POST /v3/election/campaign",
        "",
        r#"{"name":"YQ==","lease":2,"value":"Mw=="}"#,
    );
    until_keys(&cluster, "a/1 a/2");
    expect("proclaim", &format!(r#"{{{leader},"value":"Mg=="}}"#), r#""revision":"4""#);
    expect("leader", name, r#""value":"Mg==""#);
    expect("resign", &format!("{{{leader}}}"), r#""revision":"5""#);
    assert!(std::io::read_to_string(second).expect("it wins").contains(r#""rev":"3""#));
    expect("proclaim", &format!("{{{leader}}}"), "election: not leader");
    expect("resign", "{}", "field must be provided");
    for value in ["MQ==", "Mg==", "Mw=="] {
        assert!(seen.next().expect("it is open").contains(value), "{value}");
    }
}

#[tokio::test]
async fn health_only_knows_the_empty_name() {
    let cluster = Cluster::start("1");
    let connection = Connection::to(&cluster.members[0]).await;
    let ask = async |method: &str, name: &[u8]| {
        connection.call(&format!("grpc.health.v1.Health/{method}"), name).await
    };
    for (method, name, state) in
        [("Check", &b""[..], 1), ("Watch", b"", 1), ("Watch", b"\x0a\x01x", 3)]
    {
        assert_eq!(
            ask(method, name).await.next().await.as_deref(),
            Some(&[8, state][..]),
            "{method}"
        );
    }
    assert_eq!(
        ask("Check", b"\x0a\x01x").await.end().await,
        (Code::NotFound, "unknown service".into())
    );
}

#[tokio::test]
async fn a_learner_refuses_every_service() {
    let cluster = Cluster::start("1");
    cluster.run("member add n2 --learner --peer-urls=http://127.0.0.1:23802; start n2");
    let mut learner = None;
    until("the learner's address", || {
        let (_, list) = post(&cluster.members[0], "/v3/cluster/member/list", "{}");
        let urls = list.split(r#""clientURLs":["http://"#).skip(1);
        let mut addresses = urls.filter_map(|rest| rest.split('"').next());
        learner = addresses.find(|it| *it != cluster.members[0]).map(String::from);
        learner.is_some()
    });
    let learner = learner.expect("it has started");

    let connection = Connection::to(&learner).await;
    let refusal = (Code::FailedPrecondition, "etcdserver: rpc not supported for learner".into());
    for method in ["grpc.health.v1.Health/Check", "v3lockpb.Lock/Lock"] {
        assert_eq!(connection.call(method, b"").await.end().await, refusal, "{method}");
    }
    assert_eq!(post(&learner, "/v3/lock/lock", "{}").0, 400);
}

#[tokio::test]
async fn with_authentication_a_waiter_stays_queued_and_a_stranger_observes_nothing() {
    let cluster = with_leases();
    let member = &cluster.members[0];
    cluster.run("put a/0 holder; user add root:r; user grant-role root root; auth enable");
    let (_, login) = post(member, "/v3/auth/authenticate", r#"{"name":"root","password":"r"}"#);
    let token = login.rsplit('"').nth(1).expect("it ends with the token");

    let headers = format!("Authorization: {token}\r\nGrpc-Timeout: 2S\r\n");
    assert_eq!(ask(member, "POST /v3/lock/lock", &headers, r#"{"name":"YQ==","lease":1}"#).0, 504);
    assert!(cluster.run("run 500ms; get a/1 --keys-only --user=root:r").contains("a/1"));

    let stranger = Connection::to(member).await;
    let mut observer = stranger.call("v3electionpb.Election/Observe", b"\x0a\x01a").await;
    assert_eq!(observer.next().await, None);
    assert_eq!(observer.end().await.0, Code::Ok);
}

#[test]
fn a_campaign_whose_wait_fails_keeps_its_place() {
    let cluster = with_leases();
    cluster.run("put a/0 holder; user add root:r; user grant-role root root");
    let campaign = r#"{"name":"YQ==","lease":1}"#;
    let waiter = send(&cluster.members[0], "POST /v3/election/campaign", "", campaign);
    cluster.until_metric("mvcc_watcher_total 1");

    // the waiter has no token, so its next read is refused
    cluster.run("auth enable; del a/0 --user=root:r");
    assert!(std::io::read_to_string(waiter).expect("it ends").contains("user name is empty"));
    cluster.run("run 500ms");
    let (_, recording) = ask(&cluster.page, "GET /recording", "", "");
    assert!(recording.contains(" Txn ") && !recording.contains(" DeleteRange "), "{recording}");
}
