//! A client of gRPC that sends any bytes, and only reads when it's asked to.

use crate::support::PATIENCE;
use bytes::{Buf, Bytes, BytesMut};
use engine::{base::encoding::message::encode, etcd::server::PutRequest};
use http_body_util::{BodyExt, Full};
use hyper::{Request, body::Incoming, client::conn::http2};
use hyper_util::rt::{TokioExecutor, TokioIo};
use tokio::{net::TcpStream, time::timeout};
use tonic::{Code, Status};

pub const PUT: &str = "etcdserverpb.KV/Put";
pub const WATCH: &str = "etcdserverpb.Watch/Watch";

/// Returns a put of the key `a`, with a value of this size.
pub fn put(bytes: usize) -> Vec<u8> {
    encode(&PutRequest { key: "a".into(), value: vec![b'x'; bytes].into(), ..Default::default() })
}

#[derive(Clone)]
pub struct Connection {
    member: String,
    sender: http2::SendRequest<Full<Bytes>>,
    pub metadata: Vec<(&'static str, String)>,
}

pub struct Call {
    body: Incoming,
    read: BytesMut,
    status: Option<Status>,
}

impl Connection {
    pub async fn to(member: &str) -> Connection {
        let stream = TcpStream::connect(member).await.expect("it listens");
        stream.set_nodelay(true).expect("it is open");
        let mut client = http2::Builder::new(TokioExecutor::new());
        let handshake = client.initial_stream_window_size(65_535).handshake(TokioIo::new(stream));
        let (sender, connection) = handshake.await.expect("it speaks HTTP/2");
        tokio::spawn(connection);
        Connection { member: member.into(), sender, metadata: Vec::new() }
    }

    /// Begins a call with one message, and waits for the headers of its answer.
    pub async fn call(&self, method: &str, message: &[u8]) -> Call {
        self.begin(method, [&[0][..], &(message.len() as u32).to_be_bytes(), message].concat())
            .await
    }

    /// Opens a stream that never has a message.
    pub async fn idle(&self, method: &str) -> Call {
        self.begin(method, Vec::new()).await
    }

    async fn begin(&self, method: &str, body: Vec<u8>) -> Call {
        let mut request = Request::post(format!("http://{}/{method}", self.member))
            .header("content-type", "application/grpc");
        for (name, value) in &self.metadata {
            request = request.header(*name, value);
        }
        let answer =
            self.sender.clone().send_request(request.body(body.into()).expect("it is a request"));
        let response = timeout(PATIENCE, answer).await.expect("it is in time").expect("it answers");
        Call {
            status: Status::from_header_map(response.headers()),
            body: response.into_body(),
            read: BytesMut::new(),
        }
    }
}

impl Call {
    /// Returns the next message, or `None` at the end.
    pub async fn next(&mut self) -> Option<Bytes> {
        loop {
            let end = self.read.get(1..5).map(|mut length| 5 + length.get_u32() as usize);
            if let Some(end) = end.filter(|end| *end <= self.read.len()) {
                return Some(self.read.split_to(end).freeze().slice(5..));
            }
            let frame = timeout(PATIENCE, self.body.frame()).await.expect("it is in time")?.ok()?;
            match frame.into_trailers() {
                Ok(trailers) => self.status = Status::from_header_map(&trailers),
                Err(frame) => self.read.extend_from_slice(frame.data_ref()?),
            }
        }
    }

    /// Reads the call to its end, and returns its status.
    pub async fn end(mut self) -> (Code, String) {
        while self.next().await.is_some() {}
        let status = self.status.expect("it has one");
        (status.code(), status.message().into())
    }
}
