//! The files of the page, from wherever this program has them.

use super::{Response, TEXT, refusal, respond, text, whole};
use hyper::StatusCode;
use std::{
    fs,
    path::{Path, PathBuf},
};

pub enum Site {
    Inside,
    /// A folder, or the single file. It's read at each request, so it may be built later.
    At(PathBuf),
}

/// The single file, if `build.rs` was given one.
static INSIDE: &str = include_str!(concat!(env!("OUT_DIR"), "/page.html"));

impl Site {
    /// Chooses what `--page` names, or the page inside the program, or the one in the source folder.
    pub fn find(named: Option<&Path>) -> Site {
        match named {
            Some(path) => Site::At(path.into()),
            None if INSIDE.is_empty() => Site::At(source_folder()),
            None => Site::Inside,
        }
    }

    /// Says how to get a page, if there's none.
    pub fn advice(&self) -> Option<String> {
        let problem = match self {
            Site::Inside => return None,
            Site::At(_) if self.index().is_some() => return None,
            Site::At(path) if *path == source_folder() => {
                "This program was built without its page".into()
            }
            Site::At(path) => format!("There's no page at {}", path.display()),
        };
        Some(format!(
            "{problem}. The cluster and /run work without it. To watch the cluster:\n\
             1. Download etcdscope.html from the same release of etcdscope as this program.\n\
             2. Start again with --page=etcdscope.html\n\
             The etcdscope-cluster that comes with a release has the page inside.\n"
        ))
    }

    /// Answers a GET.
    pub fn file(&self, path: &str) -> Response {
        let name = path.strip_prefix('/').unwrap_or(path);
        let name = if path.ends_with('/') { format!("{name}{INDEX}") } else { name.into() };
        let kind = KINDS.iter().find(|(end, _)| name.ends_with(end)).map_or(TEXT, |(_, kind)| kind);
        let found = if name == INDEX { self.index().map(Vec::from) } else { self.read(&name) };
        match found {
            Some(bytes) => respond(StatusCode::OK, kind, whole(bytes)),
            // scripts find `/run` by the printed address, so that always leads somewhere
            None if name == INDEX => text(StatusCode::OK, self.advice().unwrap_or_default()),
            None => refusal(StatusCode::NOT_FOUND, "there's no such file"),
        }
    }

    /// Returns the page with the mark that makes it ask for a live cluster.
    fn index(&self) -> Option<String> {
        let html = match self {
            Site::Inside => INSIDE.into(),
            Site::At(folder) if folder.is_dir() => fs::read_to_string(folder.join(INDEX)).ok()?,
            Site::At(file) => fs::read_to_string(file).ok()?,
        };
        let (head, rest) = html.split_once("</head>")?;
        // by its own policy, the single file connects to nothing
        let head = if head.contains("connect-src") {
            head.into()
        } else {
            head.replacen("default-src 'none';", "default-src 'none'; connect-src 'self';", 1)
        };
        Some(format!("{head}<meta name=\"live\"></head>{rest}"))
    }

    fn read(&self, name: &str) -> Option<Vec<u8>> {
        let Site::At(folder) = self else { return None };
        let is_plain = |part: &str| {
            let is_allowed = |sign: char| sign.is_ascii_alphanumeric() || "-_.".contains(sign);
            !part.is_empty() && !part.starts_with('.') && part.chars().all(is_allowed)
        };
        name.split('/').all(is_plain).then(|| fs::read(folder.join(name)).ok())?
    }
}

fn source_folder() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).with_file_name("dist")
}

const INDEX: &str = "index.html";

const KINDS: [(&str, &str); 5] = [
    (".html", "text/html; charset=utf-8"),
    (".css", "text/css"),
    (".js", "text/javascript"),
    (".wasm", "application/wasm"),
    (".svg", "image/svg+xml"),
];
