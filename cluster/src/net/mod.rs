//! The sockets: a port for each member, and one for the page. All are on loopback.

mod call;
mod gateway;
mod grpc;
mod guard;
mod member;
mod page;
mod pings;
mod ports;
mod services;
mod site;

use crate::{live::Cluster, options::Options};
use bytes::Bytes;
use engine::base::MachineId;
use http_body_util::{BodyExt, Full, LengthLimitError, Limited};
use hyper::{StatusCode, body::Incoming, header::CONTENT_TYPE};

use std::{io, time::Duration};
use tokio::net::{TcpListener, TcpStream};
use tonic::body::Body;

type Request = hyper::Request<Incoming>;
type Response = hyper::Response<Body>;

/// Opens the ports, prints their addresses, and serves until the program is stopped.
pub async fn serve(cluster: Cluster, options: &Options) -> Result<(), String> {
    // Each connection is an open file. If the system allows no more, further ones wait.
    let _ = rlimit::increase_nofile_limit(FILES_MAX);
    let port =
        |member: MachineId| if options.port == 0 { 0 } else { options.port + member.0 as u16 - 1 };
    let mut endpoints = Vec::new();
    for member in options.scenario.ids() {
        let address = member::open(&cluster, member, port(member));
        endpoints.push(address.map_err(|error| taken(port(member), &error, "--port"))?.to_string());
    }
    let page = page::open(cluster.clone(), options);
    let page = page.map_err(|error| taken(options.page_port, &error, "--page-port"))?;
    println!("endpoints: {}\npage: http://{page}/", endpoints.join(","));
    let mut links = cluster.links.clone();
    let mut known = options.scenario.members;
    while links.wait_for(|links| links.machines() > known).await.is_ok() {
        known += 1;
        let member = MachineId(known);
        match member::open(&cluster, member, port(member))
            .or_else(|_| member::open(&cluster, member, 0))
        {
            Ok(address) => println!("{member}: {address}"),
            Err(error) => eprintln!("{member} gets no port: {error}"),
        }
    }
    Err("the simulation has stopped. That's a bug in etcdscope: please report the lines above"
        .into())
}

fn taken(port: u16, error: &io::Error, flag: &str) -> String {
    format!(
        "127.0.0.1:{port} can't be used ({error}); choose another port with {flag}, or a free one with {flag}=0"
    )
}

/// Returns the next connection. If the system has no room for one, this waits until there is.
async fn accept(listener: &TcpListener) -> TcpStream {
    loop {
        match listener.accept().await {
            Ok((stream, _)) if stream.set_nodelay(true).is_ok() => return stream,
            Ok(_) => {}
            Err(_) => tokio::time::sleep(Duration::from_millis(50)).await,
        }
    }
}

/// Enough for the connections of nine members and of the page.
const FILES_MAX: u64 = 10_000;

fn respond(status: StatusCode, kind: &'static str, body: Body) -> Response {
    let mut response = Response::new(body);
    *response.status_mut() = status;
    response.headers_mut().insert(CONTENT_TYPE, hyper::header::HeaderValue::from_static(kind));
    response
}

fn whole(bytes: impl Into<Bytes>) -> Body {
    Body::new(Full::new(bytes.into()))
}

const TEXT: &str = "text/plain; charset=utf-8";

fn text(status: StatusCode, text: impl Into<Bytes>) -> Response {
    respond(status, TEXT, whole(text))
}

/// Returns an answer that isn't etcd's, and says so.
fn refusal(status: StatusCode, why: &str) -> Response {
    text(status, format!("etcdscope: {why}\n"))
}

/// Reads a body of at most `most` bytes. The error is the answer.
async fn body(request: Request, most: usize) -> Result<Bytes, Response> {
    match Limited::new(request.into_body(), most).collect().await {
        Ok(body) => Ok(body.to_bytes()),
        Err(error) if error.is::<LengthLimitError>() => Err(refusal(
            StatusCode::PAYLOAD_TOO_LARGE,
            &format!("a body can have at most {most} bytes"),
        )),
        Err(error) => Err(refusal(StatusCode::BAD_REQUEST, &error.to_string())),
    }
}

fn header<'a>(request: &'a Request, name: &str) -> Option<&'a str> {
    request.headers().get(name)?.to_str().ok()
}
