//! gRPC as no well-behaved library sends it: broken messages, large ones, and a stream that's never read.

use crate::support::{Cluster, get, post, until};
use bytes::Bytes;
use engine::{
    base::encoding::message::encode,
    etcd::server::{PutRequest, RangeRequest},
};
use http_body_util::{BodyExt, Full};
use hyper::{Request, Response, body::Incoming, client::conn::http2};
use hyper_util::rt::{TokioExecutor, TokioIo};
use tokio::net::TcpStream;
use tonic::{Code, Status};

/// Begins a call with one message, on a connection of its own.
async fn begin(member: &str, method: &str, message: &[u8]) -> Response<Incoming> {
    let stream = TokioIo::new(TcpStream::connect(member).await.expect("it listens"));
    let (mut sender, connection) =
        http2::handshake(TokioExecutor::new(), stream).await.expect("HTTP/2");
    tokio::spawn(connection);
    let frame = [&[0][..], &(message.len() as u32).to_be_bytes(), message].concat();
    let request = Request::post(format!("http://{member}/{method}"))
        .header("content-type", "application/grpc");
    let request = request.body(Full::new(Bytes::from(frame))).expect("it is a request");
    sender.send_request(request).await.expect("it answers")
}

/// Reads a call to its end, and returns its status.
async fn end(response: Response<Incoming>) -> (Code, String) {
    let early = Status::from_header_map(response.headers());
    let body = if early.is_none() { response.collect().await.ok() } else { None };
    let status = early.or_else(|| Status::from_header_map(body?.trailers()?)).expect("it has one");
    (status.code(), status.message().into())
}

fn put(bytes: usize) -> Vec<u8> {
    encode(&PutRequest { key: "a".into(), value: vec![b'x'; bytes].into(), ..Default::default() })
}

const PUT: &str = "etcdserverpb.KV/Put";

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
            end(begin(&cluster.members[0], method, &message).await).await,
            (code, words.into())
        );
    }
}

#[tokio::test(flavor = "multi_thread", worker_threads = 1)]
async fn a_stream_that_is_never_read_ends_and_the_cluster_keeps_serving() {
    let cluster = Cluster::start("1 --record=0");
    let member = &cluster.members[0];
    let watchers =
        |count| get(member, "/metrics").1.contains(&format!("_mvcc_watcher_total {count}\n"));
    let unread = begin(member, "etcdserverpb.Watch/Watch", b"\x0a\x03\x0a\x01a").await;
    until("the watcher", || watchers(1));
    for _ in 0..80 {
        assert_eq!(end(begin(member, PUT, &put(1 << 20)).await).await.0, Code::Ok);
    }
    until("the watcher to go", || watchers(0));
    let words = "etcdscope: the client hasn't read 64 MiB of this stream";
    assert_eq!(end(unread).await, (Code::ResourceExhausted, words.into()));
    assert_eq!(post(member, "/v3/kv/put", r#"{"key":"YQ=="}"#).0, 200);
}
