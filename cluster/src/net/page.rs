//! The page's port: its files, the recording that it follows, and the lab's commands.
//!
//! | request | answer |
//! | --- | --- |
//! | `POST /run` | runs the commands in the body, and answers with what they print. The status is 400 if one fails |
//! | `POST /begin` | the same, but etcdctl's commands aren't waited for |
//! | `GET /recording` | the saved run |
//! | `GET /live?N` | a line `live RUN ENDPOINTS`, then the actions after the first N as a share text. `full` in place of `live` ends it |

use super::{BACKLOG, Request, Response, accept, bind, body, guard, refusal, respond, text, whole};
use crate::{
    live::{Cluster, script},
    options::Options,
};
use engine::lab::script::syntax::parse::LINE_MAX;
use hyper::{StatusCode, header::HeaderValue, server::conn::http1, service::service_fn};
use hyper_util::rt::{TokioIo, TokioTimer};
use std::{
    convert::Infallible,
    fs, io,
    net::SocketAddr,
    path::PathBuf,
    sync::Arc,
    time::{SystemTime, UNIX_EPOCH},
};
use tokio::sync::Semaphore;

struct Page {
    cluster: Cluster,
    folder: PathBuf,
    endpoints: String,
    /// Tells this run from an earlier one at the same port, which a page may still be following.
    run: u128,
}

/// Begins to serve the page, and returns its address.
pub fn open(cluster: Cluster, options: &Options, endpoints: String) -> io::Result<SocketAddr> {
    let listener = bind(options.page_port)?.listen(BACKLOG)?;
    let address = listener.local_addr()?;
    let run = SystemTime::now().duration_since(UNIX_EPOCH).unwrap_or_default().as_micros();
    let page = Arc::new(Page { cluster, folder: options.page.clone(), endpoints, run });
    if !page.folder.join(INDEX).is_file() {
        eprintln!("{}", page.missing());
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
        let is_file = !["/run", "/begin", "/live", "/recording"].contains(&request.uri().path());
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
                let (part, is_last) = self.cluster.ask(move |live| live.feed(from)).await;
                let state = if is_last { "full" } else { "live" };
                text(StatusCode::OK, format!("{state} {} {}\n{part}", self.run, self.endpoints))
            }
            ("GET", path) if !["/run", "/begin"].contains(&path) => self.file(path),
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

    fn file(&self, path: &str) -> Response {
        let name = format!(
            "{}{}",
            &path[1.min(path.len())..],
            if path.ends_with('/') { INDEX } else { "" }
        );
        let is_plain = |part: &str| {
            let is_allowed = |sign: char| sign.is_ascii_alphanumeric() || "-_.".contains(sign);
            !part.is_empty() && !part.starts_with('.') && part.chars().all(is_allowed)
        };
        let read = name.split('/').all(is_plain).then(|| fs::read(self.folder.join(&name)).ok());
        let kind =
            KINDS.iter().find(|(end, _)| name.ends_with(end)).map_or(super::TEXT, |(_, kind)| kind);
        match read.flatten() {
            Some(html) if name == INDEX => {
                // only with this mark does the page ask for a live cluster
                let html = String::from_utf8_lossy(&html).replacen(
                    "</head>",
                    "<meta name=\"live\"></head>",
                    1,
                );
                respond(StatusCode::OK, kind, whole(html))
            }
            Some(bytes) => respond(StatusCode::OK, kind, whole(bytes)),
            None if name == INDEX => refusal(StatusCode::NOT_FOUND, &self.missing()),
            None => refusal(StatusCode::NOT_FOUND, "there's no such file"),
        }
    }

    fn missing(&self) -> String {
        format!(
            "there's no page in {}. Build it with `cargo xtask dist`, or name its folder with --page. \
             The cluster works without it",
            self.folder.display()
        )
    }
}

const INDEX: &str = "index.html";
const CONNECTIONS_MAX: usize = 100;

const KINDS: [(&str, &str); 5] = [
    (".html", "text/html; charset=utf-8"),
    (".css", "text/css"),
    (".js", "text/javascript"),
    (".wasm", "application/wasm"),
    (".svg", "image/svg+xml"),
];

/// The page takes commands from a page around it, so no other page may frame it, or keep a hold on its window.
const HEADERS: [(&str, &str); 4] = [
    ("x-frame-options", "DENY"),
    ("cross-origin-opener-policy", "same-origin"),
    ("x-content-type-options", "nosniff"),
    ("cache-control", "no-store"),
];
