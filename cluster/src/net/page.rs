//! The page's port: its files, the recording that it follows, and the lab's commands.
//!
//! | request | answer |
//! | --- | --- |
//! | `POST /run` | runs the commands in the body, and answers with what they print. The status is 400 if one fails |
//! | `POST /begin` | the same, but etcdctl's commands aren't waited for |
//! | `GET /recording` | the saved run |
//! | `GET /disk/n1` | a member's data directory, as a tar archive |
//! | `GET /live?N` | a line `live RUN ENDPOINTS`, then the actions after the first N as a share text. `full` in place of `live` ends it |

use super::{
    Request, Response, accept, body, guard, ports, refusal, respond, site::Site, text, whole,
};
use crate::{
    live::{Cluster, Live, disk, script},
    options::Options,
};
use engine::lab::script::syntax::parse::LINE_MAX;
use hyper::{StatusCode, header::HeaderValue, server::conn::http1, service::service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use std::{convert::Infallible, io, net::SocketAddr, sync::Arc};
use tokio::sync::Semaphore;

struct Page {
    cluster: Cluster,
    site: Site,
}

/// Begins to serve the page, and returns its address.
pub fn open(cluster: Cluster, options: &Options) -> io::Result<SocketAddr> {
    let listener = ports::claim(options.page_port)?;
    let address = listener.local_addr()?;
    let page = Arc::new(Page { cluster, site: Site::find(options.page.as_deref()) });
    if let Some(advice) = page.site.advice() {
        eprintln!("{advice}");
    }
    let room = Arc::new(Semaphore::new(CONNECTIONS_MAX));
    tokio::spawn(async move {
        // further connections wait, and hyper closes those that are idle
        while let Ok(turn) = room.clone().acquire_owned().await {
            let (stream, page) = (TokioIo::new(accept(&listener).await), page.clone());
            tokio::spawn(async move {
                let service = service_fn(|request| page.answer(request));
                let _ = http1::Builder::new()
                    .timer(TokioTimer::new())
                    .serve_connection(stream, service)
                    .await;
                drop(turn);
            });
        }
    });
    Ok(address)
}

impl Page {
    async fn answer(&self, request: Request) -> Result<Response, Infallible> {
        let path = request.uri().path();
        let is_file = !["/run", "/begin", "/live", "/recording"].contains(&path)
            && !path.starts_with("/disk/");
        // a link on another site may lead to the page
        let check = if is_file { guard::check_host } else { guard::check_sender };
        let mut response = match check(request.headers()) {
            Ok(()) => self.route(request).await,
            Err(why) => refusal(StatusCode::FORBIDDEN, why),
        };
        for (name, value) in HEADERS {
            response.headers_mut().insert(name, HeaderValue::from_static(value));
        }
        Ok(response)
    }

    async fn route(&self, request: Request) -> Response {
        match (request.method().as_str(), request.uri().path()) {
            ("POST", "/run") => self.run(request, true).await,
            ("POST", "/begin") => self.run(request, false).await,
            ("GET", "/recording") => {
                text(StatusCode::OK, self.cluster.ask(|live| live.recording()).await)
            }
            ("GET", "/live") => {
                let from = request.uri().query().and_then(|from| from.parse().ok()).unwrap_or(0);
                text(StatusCode::OK, self.cluster.ask(move |live| feed(live, from)).await)
            }
            ("GET", path) if let Some(name) = path.strip_prefix("/disk/") => {
                let name = name.to_string();
                match self.cluster.ask(move |live| disk::archive(&live.world, &name)).await {
                    Ok(archive) => respond(StatusCode::OK, "application/x-tar", whole(archive)),
                    Err(why) => refusal(StatusCode::NOT_FOUND, &why),
                }
            }
            ("GET", path) if !["/run", "/begin"].contains(&path) => self.site.file(path),
            _ => refusal(
                StatusCode::METHOD_NOT_ALLOWED,
                "POST commands to /run, and GET everything else",
            ),
        }
    }

    async fn run(&self, request: Request, waits: bool) -> Response {
        let commands = match body(request, LINE_MAX).await {
            Ok(commands) => commands,
            Err(refused) => return refused,
        };
        match script::run(&self.cluster, &String::from_utf8_lossy(&commands), waits).await {
            Ok(printed) => text(StatusCode::OK, printed),
            Err(printed) => text(StatusCode::BAD_REQUEST, printed),
        }
    }
}

fn feed(live: &Live, from: usize) -> String {
    let (part, is_last) = live.feed(from);
    let state = if is_last { "full" } else { "live" };
    let ports = live.world.scenario().ids().filter_map(|member| live.ports.get(&member));
    let endpoints: Vec<String> = ports.map(|port| format!("127.0.0.1:{port}")).collect();
    format!("{state} {} {}\n{part}", live.run, endpoints.join(","))
}

const CONNECTIONS_MAX: usize = 100;

/// The page takes commands from a page around it, so no other page may frame it, or keep a hold on its window.
const HEADERS: [(&str, &str); 4] = [
    ("x-frame-options", "DENY"),
    ("cross-origin-opener-policy", "same-origin"),
    ("x-content-type-options", "nosniff"),
    ("cache-control", "no-store"),
];
