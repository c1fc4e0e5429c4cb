//! A member's port. It refuses connections while the member's process is down, and a connection is only served while its link works.

use super::{
    Request, Response, accept, call::Caller, gateway, grpc, guard, pings::PingGuard, ports, refusal,
};
use crate::live::{
    Cluster,
    calls::ours,
    links::{Incarnation, State, refuses_handshake},
    programs::Ports,
};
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
    time::{Duration, Instant},
};
use tokio::{
    io::Interest,
    net::{TcpListener, TcpStream},
    sync::Semaphore,
    time::{sleep, timeout},
};
use tonic::Code;

/// The port of one member.
struct Port {
    cluster: Cluster,
    member: MachineId,
    /// Room for connections that are served, and for those that are only told that there's no room.
    served: Semaphore,
    refused: Semaphore,
}

/// Begins to serve a member at a port, or with 0 at a free one.
pub fn open(cluster: &Cluster, member: MachineId, port: u16) -> io::Result<SocketAddr> {
    let listener = ports::claim(port)?;
    let address = listener.local_addr()?;
    cluster.send(move |live| _ = live.ports.insert(member, address.port()));
    let port = Port {
        cluster: cluster.clone(),
        member,
        served: Semaphore::new(CONNECTIONS_MAX),
        refused: Semaphore::new(REFUSED_MAX),
    };
    tokio::spawn(async move {
        if let Err(error) = Arc::new(port).listen(listener).await {
            eprintln!("{member} has lost its address {address}: {error}");
        }
    });
    Ok(address)
}

impl Port {
    /// Accepts connections for each of a member's processes in turn.
    async fn listen(self: Arc<Self>, mut listener: TcpListener) -> io::Result<()> {
        let member = self.member;
        let mut links = self.cluster.links.clone();
        let port = listener.local_addr()?.port();
        loop {
            let incarnation = links.borrow_and_update().listener(member);
            let Some(incarnation) = incarnation else {
                drop(listener);
                let held = ports::hold(port);
                let is_back = links.wait_for(|it| it.listener(member).is_some()).await.is_ok();
                if !is_back {
                    return Ok(());
                }
                listener = match held.and_then(ports::listen) {
                    Ok(listener) => listener,
                    Err(error) => self.regain(port, &error).await,
                };
                continue;
            };
            tokio::select! {
                biased;
                changed = links.changed() => changed.map_err(io::Error::other)?,
                stream = accept(&listener) => {
                    tokio::spawn(self.clone().serve(stream, incarnation));
                }
            }
        }
    }

    /// Waits for a port that another program took in the instant before we could hold it.
    async fn regain(&self, port: u16, error: &io::Error) -> TcpListener {
        eprintln!("{} is waiting for its port {port} to be free: {error}", self.member);
        loop {
            sleep(CLAIM_AGAIN).await;
            if let Ok(listener) = ports::claim(port) {
                return listener;
            }
        }
    }

    async fn serve(self: Arc<Self>, mut stream: TcpStream, incarnation: Incarnation) -> Option<()> {
        let Ok(_room) = self.served.try_acquire() else {
            let _room = self.refused.try_acquire().ok()?;
            return timeout(REFUSAL_TIME, serve_http(&mut stream, None)).await.ok().map(drop);
        };
        let ports =
            Ports { from: stream.peer_addr().ok()?.port(), to: stream.local_addr().ok()?.port() };
        let accepted = Instant::now();
        let programs = self.cluster.programs.clone();
        let program =
            tokio::task::spawn_blocking(move || programs.find(ports, accepted)).await.ok()?;
        let client = program.client;
        let member = self.member;
        let caller = Caller { cluster: self.cluster.clone(), client, member, incarnation };
        // a client that gives up on a silent member makes room for another one
        while caller.state() == State::Silent {
            let (ready, ()) = tokio::join!(
                timeout(LOOK_AGAIN, stream.ready(Interest::READABLE)),
                sleep(LOOK_AGAIN)
            );
            if ready.is_ok_and(|ready| ready.map_or(true, |it| it.is_read_closed())) {
                return None;
            }
        }
        let is_refused =
            self.cluster.ask(move |live| refuses_handshake(&live.world, client, member)).await;
        if is_refused || serve_http(&mut stream, Some(&caller)).await == State::Reset {
            stream.set_zero_linger().ok()?;
        }
        Some(())
    }
}

/// Serves a connection until it ends, and returns its last state. Without a caller, every request is refused.
async fn serve_http(stream: &mut TcpStream, caller: Option<&Caller>) -> State {
    let mut is_http2 = false;
    let first = async { is_http2 = begins_as_http2(stream).await };
    if while_linked(caller, pin!(first), |_| {}).await == State::Reset {
        return State::Reset;
    }
    let service = service_fn(|request| answer(request, caller.cloned()));
    if !is_http2 {
        let connection = http1::Builder::new().serve_connection(TokioIo::new(stream), service);
        return while_linked(caller, pin!(connection), |it| it.graceful_shutdown()).await;
    }
    let mut guarded = PingGuard::new(stream);
    let connection = http2::Builder::new(TokioExecutor::new())
        .max_concurrent_streams(STREAMS_MAX)
        // programs cancel calls whenever they like, which hyper would take for an attack
        .max_pending_accept_reset_streams(STREAMS_MAX as usize)
        .max_header_list_size(METADATA_MAX)
        .serve_connection(TokioIo::new(&mut guarded), service);
    let state = while_linked(caller, pin!(connection), |it| it.graceful_shutdown()).await;
    let _ = timeout(REFUSAL_TIME, guarded.say_why()).await;
    state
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

/// Polls `work` while the link works, until it's done or the member's process has ended.
async fn while_linked<W: Future>(
    caller: Option<&Caller>,
    mut work: Pin<&mut W>,
    close: impl Fn(Pin<&mut W>),
) -> State {
    let Some(caller) = caller else {
        work.await;
        return State::Open;
    };
    let mut links = caller.cluster.links.clone();
    let mut state = State::Open;
    loop {
        links.mark_unchanged();
        let before = std::mem::replace(&mut state, caller.state());
        match state {
            // a process that stops cleanly closes its connections
            State::Reset if before == State::Closing => return before,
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

async fn answer(request: Request, caller: Option<Caller>) -> Result<Response, Infallible> {
    // no browser speaks HTTP/2 without TLS
    let is_grpc = request.version() == Version::HTTP_2
        && super::header(&request, "content-type")
            .is_some_and(|it| it.starts_with("application/grpc"));
    let full = || {
        format!("this member has {CONNECTIONS_MAX} connections already; close one, and try again")
    };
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

/// For each member.
const CONNECTIONS_MAX: usize = 800;
const REFUSED_MAX: usize = 64;
/// How long a connection gets to hear that it's refused.
const REFUSAL_TIME: Duration = Duration::from_secs(2);
/// The calls on one connection. Further ones wait at the client.
const STREAMS_MAX: u32 = 100_000;
/// The default of gRPC's server for Go, in bytes.
const METADATA_MAX: u32 = 16 << 20;
/// How often a new connection to a silent member is looked at. Behind unread bytes, its end wakes nobody.
const LOOK_AGAIN: Duration = Duration::from_millis(50);
/// How often a member tries to get a lost port back.
const CLAIM_AGAIN: Duration = Duration::from_secs(1);
