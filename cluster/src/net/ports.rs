//! Takes ports on loopback, and shares them with no other program.
//!
//! Closed connections stay at a port for a while, and Unix only binds it then with `SO_REUSEADDR`.
//! But that option also lets two programs share a port, so it's only on where we need it. Windows
//! doesn't need it, and there it would let any program take the port over.

use std::{
    io,
    net::{Ipv4Addr, SocketAddr, TcpStream},
    time::Duration,
};
use tokio::net::{TcpListener, TcpSocket};

/// How many connections may wait to be accepted.
const BACKLOG: u32 = 1024;

/// Listens at a port that no program has, or with 0 at a free one.
pub fn claim(port: u16) -> io::Result<TcpListener> {
    let socket = match bind(port, false) {
        // Without this check, macOS would bind 127.0.0.1 beside a real etcd at 0.0.0.0, and we
        // would take its local clients.
        Err(error) if error.kind() == io::ErrorKind::AddrInUse && refuses_connections(port) => {
            bind(port, cfg!(unix))
        }
        bound => bound,
    };
    listen(socket?)
}

/// Keeps a port that we've just stopped listening at. Connections to it are refused.
pub fn hold(port: u16) -> io::Result<TcpSocket> {
    let socket = bind(port, cfg!(unix))?;
    // otherwise Linux would let another program listen there
    socket.set_reuseaddr(false)?;
    Ok(socket)
}

pub fn listen(socket: TcpSocket) -> io::Result<TcpListener> {
    // connections inherit the option, and without it they would block `hold`
    socket.set_reuseaddr(cfg!(unix))?;
    socket.listen(BACKLOG)
}

fn bind(port: u16, reuses_address: bool) -> io::Result<TcpSocket> {
    let socket = TcpSocket::new_v4()?;
    socket.set_reuseaddr(reuses_address)?;
    socket.bind(loopback(port))?;
    Ok(socket)
}

fn refuses_connections(port: u16) -> bool {
    TcpStream::connect_timeout(&loopback(port), Duration::from_secs(1))
        .is_err_and(|error| error.kind() == io::ErrorKind::ConnectionRefused)
}

fn loopback(port: u16) -> SocketAddr {
    SocketAddr::from((Ipv4Addr::LOCALHOST, port))
}
