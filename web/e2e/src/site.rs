//! A web server for `dist/` on this machine. It can send the policy as a header, and serve the page below any path.

use flate2::{Compression, write::GzEncoder};
use std::{
    fs,
    io::{BufRead, BufReader, Write},
    net::{TcpListener, TcpStream},
    path::{Component, Path, PathBuf},
    sync::{Arc, Mutex},
    thread,
};

/// The policy header of a strict host. The page's own `<meta>` has the same rules (see xtask).
pub const POLICY: &str = "default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; \
    style-src 'self'; style-src-attr 'unsafe-inline'; connect-src 'self'; img-src 'self' data:; \
    font-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'";

/// A running server. It stops when the test program ends.
pub struct Site {
    /// `http://127.0.0.1:port`.
    pub origin: String,
    /// The address of the page: the origin and the path, with `/` at the end.
    pub url: String,
    fault: Arc<Mutex<Option<Fault>>>,
}

/// What goes wrong with the requests whose address contains a text.
#[derive(Clone, Copy, Debug)]
pub enum Fault {
    /// The connection closes without an answer.
    Blocked(&'static str),
    /// The answer has only the first half of the file.
    Cut(&'static str),
    /// After the first half, nothing more comes.
    Stalled(&'static str),
}

/// The settings of a server.
struct Served {
    folder: PathBuf,
    /// The path below which the folder is served, with `/` at both ends.
    path: String,
    /// True if ear.js is inserted before the page's own scripts.
    heard: bool,
    /// True if the server sends the policy, which also forbids frames.
    strict: bool,
    /// True if the page may install its service worker.
    has_worker: bool,
    /// True if answers are compressed with gzip.
    compresses: bool,
}

impl Served {
    fn new(folder: PathBuf) -> Served {
        Served {
            folder,
            path: "/".into(),
            heard: false,
            strict: true,
            has_worker: true,
            compresses: false,
        }
    }
}

impl Site {
    /// Serves `dist/` at the root. The service worker has tests of its own, and would download
    /// every file again in each of the others. So here, only a full run has it.
    pub fn start() -> Site {
        Site::serve(Served { has_worker: sweep::is_full(), ..Served::new(super::dist()) })
    }

    /// Serves `dist/` below a path such as `/some/sub/path/`, and nothing elsewhere.
    pub fn below(path: &str) -> Site {
        assert!(path.starts_with('/') && path.ends_with('/'), "a path between slashes, not {path}");
        Site::serve(Served { path: path.into(), ..Served::new(super::dist()) })
    }

    /// Serves another build of the page at the root.
    pub fn at_root(folder: PathBuf) -> Site {
        Site::serve(Served::new(folder))
    }

    /// Serves `dist/` with an extra script that records in `window.heard` what the console would print.
    pub fn heard() -> Site {
        Site::serve(Served { heard: true, ..Served::new(super::dist()) })
    }

    /// Serves `dist/` with gzip, as most hosts do.
    pub fn compressed() -> Site {
        Site::serve(Served { compresses: true, ..Served::new(super::dist()) })
    }

    /// Serves a folder without a policy header, as most hosts do.
    pub fn plain(folder: PathBuf) -> Site {
        Site::serve(Served { strict: false, ..Served::new(folder) })
    }

    /// Lets later requests fail, or succeed again.
    pub fn set_fault(&self, fault: Option<Fault>) {
        *self.fault.lock().expect("no holder panics") = fault;
    }

    fn serve(served: Served) -> Site {
        let listener = TcpListener::bind(("127.0.0.1", 0)).expect("a free port");
        let address = listener.local_addr().expect("a bound listener has an address");
        let origin = format!("http://{address}");
        let site = Site { url: format!("{origin}{}", served.path), origin, fault: Arc::default() };
        let fault = Arc::clone(&site.fault);
        let served = Arc::new(served);
        thread::spawn(move || {
            for stream in listener.incoming().flatten() {
                let served = Arc::clone(&served);
                let fault = Arc::clone(&fault);
                thread::spawn(move || answer(stream, &served, &fault));
            }
        });
        site
    }
}

/// Answers one request and closes the connection. A client that disconnects early is no error.
fn answer(mut stream: TcpStream, served: &Served, fault: &Mutex<Option<Fault>>) {
    let mut request = String::new();
    let mut reader = BufReader::new(&stream);
    if reader.read_line(&mut request).is_err() {
        return;
    }
    // the rest of the head must be read before closing, or the answer may be lost
    let mut line = String::new();
    while reader.read_line(&mut line).is_ok_and(|n| n > 2) {
        line.clear();
    }
    let target = request.split(' ').nth(1).unwrap_or_default();
    let file = target.strip_prefix(&served.path).and_then(|rest| match rest {
        "ear.js" if served.heard => Some(super::root().join("web/e2e/src/ear.js")),
        rest => locate(&served.folder, rest),
    });
    let (status, kind, mut body) = match file.and_then(|f| fs::read(&f).ok().map(|b| (kind(&f), b)))
    {
        Some((kind, body)) => ("200 OK", kind, body),
        None => ("404 Not Found", "text/plain", b"not found\n".to_vec()),
    };
    if served.heard && kind.starts_with("text/html") {
        let html = String::from_utf8_lossy(&body);
        body = html.replacen("<script", "<script src=\"ear.js\"></script><script", 1).into_bytes();
    }
    if !served.has_worker && kind.starts_with("text/html") {
        body = String::from_utf8_lossy(&body).replace("\"deployment\"", "\"local\"").into_bytes();
    }
    let mut encoding = "";
    if served.compresses {
        (encoding, body) = ("Content-Encoding: gzip\r\n", gzip(&body));
    }
    let mut length = body.len();
    match *fault.lock().expect("no holder panics") {
        Some(Fault::Blocked(text)) if target.contains(text) => return,
        Some(Fault::Cut(text)) if target.contains(text) => {
            length /= 2;
            body.truncate(length);
        }
        Some(Fault::Stalled(text)) if target.contains(text) => body.truncate(length / 2),
        _ => {}
    }
    let policy = if served.strict { POLICY } else { "" };
    let head = format!(
        "HTTP/1.1 {status}\r\nContent-Type: {kind}\r\nContent-Length: {length}\r\n{encoding}\
         Content-Security-Policy: {policy}\r\nX-Content-Type-Options: nosniff\r\n\
         Cache-Control: no-store\r\nConnection: close\r\n\r\n"
    );
    let _ = stream.write_all(head.as_bytes()).and_then(|()| stream.write_all(&body));
    if body.len() < length {
        // until the browser gives up
        let _ = stream.peek(&mut [0]);
    }
}

pub fn gzip(bytes: &[u8]) -> Vec<u8> {
    let mut zip = GzEncoder::new(Vec::new(), Compression::default());
    zip.write_all(bytes).and_then(|()| zip.finish()).expect("a Vec takes every byte")
}

/// Returns the file that a request names, if it's inside `dist`.
fn locate(dist: &Path, rest: &str) -> Option<PathBuf> {
    let rest = rest.split(['?', '#']).next()?;
    let rest = if rest.is_empty() { "index.html" } else { rest };
    let inside = Path::new(rest).components().all(|c| matches!(c, Component::Normal(_)));
    inside.then(|| dist.join(rest))
}

fn kind(file: &Path) -> &'static str {
    match file.extension().and_then(|e| e.to_str()) {
        Some("html") => "text/html; charset=utf-8",
        Some("js") => "text/javascript",
        Some("css") => "text/css",
        Some("wasm") => "application/wasm",
        Some("svg") => "image/svg+xml",
        Some("md") => "text/markdown; charset=utf-8",
        Some("woff2") => "font/woff2",
        Some("json") => "application/json",
        _ => "application/octet-stream",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_what_is_in_the_folder_is_served() {
        let dist = Path::new("/d");
        assert_eq!(locate(dist, ""), Some("/d/index.html".into()));
        assert_eq!(locate(dist, "a.js?x"), Some("/d/a.js".into()));
        assert_eq!(locate(dist, "../secret"), None);
        assert_eq!(locate(dist, "/etc/passwd"), None);
    }
}
