//! A member's port. It refuses connections while the member's process is down, and a connection is only served while its link works.

use super::{
    BACKLOG, Request, Response, accept, bind, call::Caller, gateway, grpc, guard,
    programs::Programs, refusal,
};
use crate::live::{Cluster, calls::ours, links::State};
use engine::base::MachineId;
use hyper::{
    StatusCode, Version,
    server::conn::{http1, http2},
    service::service_fn,
};
use hyper_util::rt::{TokioExecutor, TokioIo};
use std::{
    convert::Infallible,
    io,
    net::SocketAddr,
    pin::{Pin, pin},
    sync::Arc,
    time::Duration,
};
use tokio::{
    net::{TcpListener, TcpStream},
    sync::Semaphore,
    time::{sleep, timeout},
};
use tonic::Code;

/// What the ports of all members share.
#[derive(Clone)]
pub struct Members {
    cluster: Cluster,
    programs: Arc<Programs>,
    /// Room for connections that are served, and for those that are only told that there's no room.
    served: Arc<Semaphore>,
    refused: Arc<Semaphore>,
}

impl Members {
    pub fn new(cluster: Cluster) -> Members {
        let [served, refused] =
            [CONNECTIONS_MAX, REFUSED_MAX].map(|it| Arc::new(Semaphore::new(it)));
        Members { cluster, programs: Arc::default(), served, refused }
    }

    /// Begins to serve a member at a port, or with 0 at a free one.
    pub fn open(&self, member: MachineId, port: u16) -> io::Result<SocketAddr> {
        let listener = bind(port)?.listen(BACKLOG)?;
        let (address, members) = (listener.local_addr()?, self.clone());
        self.cluster.send(move |live| _ = live.ports.insert(member, address.port()));
        tokio::spawn(async move {
            if let Err(error) = members.listen(member, listener).await {
                eprintln!("{member} has lost its address {address}: {error}");
            }
        });
        Ok(address)
    }

    /// Accepts connections for each of a member's processes in turn.
    async fn listen(self, member: MachineId, mut listener: TcpListener) -> io::Result<()> {
        let (mut links, port) = (self.cluster.links.clone(), listener.local_addr()?.port());
        loop {
            let incarnation = links.borrow_and_update().listener(member);
            let Some(incarnation) = incarnation else {
                drop(listener);
                let kept = bind(port)?;
                let is_back = links.wait_for(|it| it.listener(member).is_some()).await.is_ok();
                if !is_back {
                    return Ok(());
                }
                listener = kept.listen(BACKLOG)?;
                continue;
            };
            tokio::select! {
                biased;
                changed = links.changed() => changed.map_err(io::Error::other)?,
                stream = accept(&listener) => {
                    tokio::spawn(self.clone().serve(stream, member, incarnation));
                }
            }
        }
    }

    async fn serve(self, mut stream: TcpStream, member: MachineId, incarnation: u32) -> Option<()> {
        let Ok(_room) = self.served.try_acquire() else {
            let _room = self.refused.try_acquire().ok()?;
            return timeout(REFUSAL_TIME, serve_http(&mut stream, None, incarnation))
                .await
                .ok()
                .map(drop);
        };
        let (from, to) = (stream.peer_addr().ok()?.port(), stream.local_addr().ok()?.port());
        let programs = self.programs.clone();
        let program = tokio::task::spawn_blocking(move || programs.find(from, to)).await.ok()?;
        let caller = Caller { cluster: self.cluster.clone(), client: program.client, member };
        if serve_http(&mut stream, Some(caller), incarnation).await == State::Reset {
            stream.set_zero_linger().ok()?;
        }
        Some(())
    }
}

/// Serves a connection until it ends, and returns its last state. Without a caller, every request is refused.
async fn serve_http(stream: &mut TcpStream, caller: Option<Caller>, incarnation: u32) -> State {
    let gate = Gate { caller: caller.clone(), incarnation };
    let mut is_http2 = false;
    let first = async { is_http2 = begins_as_http2(stream).await };
    if gate.pass(pin!(first), |_| {}).await == State::Reset {
        return State::Reset;
    }
    let service = service_fn(move |request| answer(request, caller.clone()));
    if is_http2 {
        let mut server = http2::Builder::new(TokioExecutor::new());
        // programs cancel calls whenever they like, which hyper would take for an attack
        server
            .max_concurrent_streams(STREAMS_MAX)
            .max_pending_accept_reset_streams(STREAMS_MAX as usize);
        let connection = pin!(server.serve_connection(TokioIo::new(stream), service));
        gate.pass(connection, |it| it.graceful_shutdown()).await
    } else {
        let connection =
            pin!(http1::Builder::new().serve_connection(TokioIo::new(stream), service));
        gate.pass(connection, |it| it.graceful_shutdown()).await
    }
}

/// gRPC and plain HTTP share a port, as in etcd. No method of HTTP/1 begins like the preface of HTTP/2.
async fn begins_as_http2(stream: &TcpStream) -> bool {
    let mut first = [0; 3];
    while let Ok(length @ 1..3) = stream.peek(&mut first).await
        && b"PRI".starts_with(&first[..length])
    {
        sleep(Duration::from_millis(10)).await;
    }
    first == *b"PRI"
}

/// Decides when a connection may read and write.
struct Gate {
    caller: Option<Caller>,
    incarnation: u32,
}

impl Gate {
    /// Polls `work` while the link works, until it's done or the member's process has ended.
    async fn pass<W: Future>(&self, mut work: Pin<&mut W>, close: impl Fn(Pin<&mut W>)) -> State {
        let Some(Caller { cluster, client, member }) = &self.caller else {
            work.await;
            return State::Open;
        };
        let mut links = cluster.links.clone();
        loop {
            let state = links.borrow_and_update().state(*client, *member, self.incarnation);
            match state {
                State::Reset => return state,
                State::Closing => close(work.as_mut()),
                State::Open | State::Silent => {}
            }
            tokio::select! {
                biased;
                changed = links.changed() => if changed.is_err() { return State::Reset },
                _ = work.as_mut(), if state != State::Silent => return state,
            }
        }
    }
}

async fn answer(request: Request, caller: Option<Caller>) -> Result<Response, Infallible> {
    // no browser speaks HTTP/2 without TLS
    let is_grpc = request.version() == Version::HTTP_2
        && super::header(&request, "content-type")
            .is_some_and(|it| it.starts_with("application/grpc"));
    let full =
        || format!("there are {CONNECTIONS_MAX} connections already; close one, and try again");
    Ok(match caller {
        Some(caller) if is_grpc => grpc::answer(request, caller).await,
        Some(caller) => match guard::check_sender(request.headers()) {
            Ok(()) => gateway::answer(request, caller).await,
            Err(why) => refusal(StatusCode::FORBIDDEN, why),
        },
        None if is_grpc => ours(Code::ResourceExhausted, full()).into_http(),
        None => refusal(StatusCode::SERVICE_UNAVAILABLE, &full()),
    })
}

/// Together with the page's, these stay below the 1024 files that a process usually may have open.
const CONNECTIONS_MAX: usize = 800;
const REFUSED_MAX: usize = 64;
/// How long a connection gets to hear that it's refused.
const REFUSAL_TIME: Duration = Duration::from_secs(2);
/// The calls on one connection. Further ones wait at the client.
const STREAMS_MAX: u32 = 1000;
