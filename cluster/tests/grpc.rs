//! gRPC's server: broken and large messages, metadata, streams without messages, and pings.

use crate::{
    calls::{Connection, PUT, WATCH, put},
    support::{Cluster, PATIENCE, post},
};
use engine::{base::encoding::message::encode, etcd::server::RangeRequest};
use std::{
    io::{Read, Write},
    net::TcpStream,
    time::Duration,
};
use tokio::time::timeout;
use tonic::Code;

#[tokio::test]
async fn a_bad_call_is_refused_in_the_words_of_etcd() {
    let cluster = Cluster::start("1");
    let future = encode(&RangeRequest { key: "a".into(), revision: 9, ..Default::default() });
    let larger = |bytes| format!("grpc: received message larger than max ({bytes} vs. 2097152)");
    for (method, message, code, words) in [
        (PUT, put(1_600_000), Code::InvalidArgument, "etcdserver: request is too large"),
        (PUT, put(3_000_000), Code::ResourceExhausted, &larger(3_000_008)),
        (PUT, put(6_000_000), Code::ResourceExhausted, &larger(6_000_008)),
        (
            PUT,
            b"\x0a\x05a".to_vec(),
            Code::Internal,
            "grpc: error unmarshalling request: unexpected EOF",
        ),
        (
            "etcdserverpb.KV/Range",
            future,
            Code::OutOfRange,
            "etcdserver: mvcc: required revision is a future revision",
        ),
        (
            "etcdserverpb.KV/Pat",
            vec![],
            Code::Unimplemented,
            "unknown method Pat for service etcdserverpb.KV",
        ),
        ("other.KV/Put", vec![], Code::Unimplemented, "unknown service other.KV"),
        (PUT, put(1), Code::Ok, ""),
    ] {
        assert_eq!(
            Connection::to(&cluster.members[0]).await.call(method, &message).await.end().await,
            (code, words.into())
        );
    }
}

#[tokio::test]
async fn large_metadata_and_a_thousand_streams_do_not_hold_up_a_put() {
    let cluster = Cluster::start("1");
    let mut connection = Connection::to(&cluster.members[0]).await;
    let mut streams = Vec::new();
    for _ in 0..1001 {
        streams.push(connection.idle(WATCH).await);
    }
    connection.metadata = vec![("baggage", "a".repeat(20_000)), ("grpc-encoding", "gzip".into())];
    assert_eq!(connection.call(PUT, &put(1)).await.end().await.0, Code::Ok);
    assert!(
        timeout(Duration::from_millis(200), streams.remove(0).end()).await.is_err(),
        "a half-closed watch stays open"
    );
}

#[tokio::test]
async fn a_bearer_token_is_accepted_except_by_the_oldest_release() {
    for (version, code) in [("3.7", Code::Ok), ("3.5.16", Code::Unauthenticated)] {
        let cluster = Cluster::start(&format!("1 --version={version}"));
        cluster.run("user add root:p; user grant-role root root; auth enable");
        let (_, login) =
            post(&cluster.members[0], "/v3/auth/authenticate", r#"{"name":"root","password":"p"}"#);
        let token = login.rsplit('"').nth(1).expect("it is the last field");
        let mut connection = Connection::to(&cluster.members[0]).await;
        connection.metadata = vec![("authorization", format!("Bearer {token}"))];
        assert_eq!(connection.call(PUT, &put(1)).await.end().await.0, code, "{version}");
    }
}

#[test]
fn the_fourth_ping_on_an_idle_connection_ends_it() {
    let cluster = Cluster::start("1");
    let mut stream = TcpStream::connect(&cluster.members[0]).expect("it listens");
    stream.set_read_timeout(Some(PATIENCE)).expect("that is a time");
    let start = b"PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n\0\0\0\x04\0\0\0\0\0";
    let pings = b"\0\0\x08\x06\0\0\0\0\0any data".repeat(4);
    stream.write_all(&[&start[..], &pings].concat()).expect("it reads");
    let mut answer = Vec::new();
    stream.read_to_end(&mut answer).expect("it closes the connection");
    assert!(answer.ends_with(b"\x0btoo_many_pings"), "{answer:?}");
}
