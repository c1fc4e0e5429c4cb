//! A real API server of Kubernetes keeps its objects in a cluster of three members, whose leader crashes.

use super::{
    clients::Score,
    servers::{Process, Servers, Side, curl, folder, until},
};
use crate::step::run;
use anyhow::Result;
use fs_err as fs;
use std::{path::Path, process::Command};

const SERVER: &str = "https://127.0.0.1:6443";
const MAPS: &str = "/api/v1/namespaces/default/configmaps";
const DEMO: &str = "/api/v1/namespaces/default/configmaps/demo";

pub fn score(program: &Path, side: Side) -> Result<Score> {
    let mut servers = Servers::start(side, 3)?;
    let _api_server = start(program, &servers.urls.join(","))?;
    let is_ready = until("the API server", || ask("GET", "/readyz", "").0 == 200).is_ok();
    let (created, first) = ask("POST", MAPS, &map("", "blue"));
    let old = version(&first);
    let updated = ask("PUT", DEMO, &map(old, "red"));
    let stale = ask("PUT", DEMO, &map(old, "green")).0;
    servers.crash_leader()?;
    let is_kept = until("a read", || ask("GET", DEMO, "").1.contains(r#""color":"red""#)).is_ok();
    let again = until("a write", || ask("PUT", DEMO, &map("", "black")).0 == 200).is_ok();
    // this list comes from the API server's cache, which only its watch keeps up to date
    let is_watched = until("the cache", || {
        ask("GET", &format!("{MAPS}?resourceVersion=0"), "").1.contains("black")
    });
    let steps = [
        ("becomes ready", is_ready),
        ("creates an object", created == 201),
        ("updates it", updated.0 == 200 && version(&updated.1) != old),
        ("gets 409 for an old version", stale == 409),
        ("reads it after the leader's crash", is_kept),
        ("writes after the leader's crash", again),
        ("watches after the leader's crash", is_watched.is_ok()),
    ];
    Ok(steps.into_iter().map(|(step, passed)| (step.into(), passed)).collect())
}

/// Starts the API server as docs/live.md does.
fn start(program: &Path, endpoints: &str) -> Result<Process> {
    fs::write(folder().join("tokens.csv"), "demo,demo,1\n")?;
    run(
        "make a key",
        Command::new("openssl").args(["genrsa", "-out", "sa.key", "2048"]).current_dir(folder()),
    )?;
    let mut server = Command::new(program);
    server.current_dir(folder()).arg(format!("--etcd-servers={endpoints}")).args([
        "--bind-address=127.0.0.1",
        "--advertise-address=127.0.0.1",
        "--endpoint-reconciler-type=none",
        "--cert-dir=.",
        "--token-auth-file=tokens.csv",
        "--service-account-issuer=demo",
        "--service-account-key-file=sa.key",
        "--service-account-signing-key-file=sa.key",
    ]);
    Process::start("kube-apiserver", &mut server)
}

fn ask(method: &str, path: &str, body: &str) -> (u16, String) {
    let (url, certificate) = (format!("{SERVER}{path}"), folder().join("apiserver.crt"));
    let headers =
        ["-H", "Authorization: Bearer demo", "-H", "Content-Type: application/json", "-A", "xtask"];
    curl(
        &[
            &headers[..],
            &["--cacert", &certificate.to_string_lossy(), "-X", method, "-d", body, &url],
        ]
        .concat(),
    )
}

fn map(version: &str, color: &str) -> String {
    format!(
        r#"{{"metadata":{{"name":"demo","resourceVersion":"{version}"}},"data":{{"color":"{color}"}}}}"#
    )
}

fn version(object: &str) -> &str {
    object
        .split(r#""resourceVersion":""#)
        .nth(1)
        .and_then(|rest| rest.split('"').next())
        .unwrap_or("none")
}
