//! Starts a cluster at etcd's usual port: ours, or real servers of the same release.

use crate::{setup::etcd, step::target_dir};
use anyhow::{Context, Result, anyhow, bail};
use fs_err as fs;
use std::{
    net::TcpListener,
    path::PathBuf,
    process::{Child, Command, Stdio},
    thread,
    time::Duration,
};

/// Whose servers a program talks to.
#[derive(Clone, Copy, PartialEq, Debug)]
pub enum Side {
    Real,
    Ours,
}

/// The release of the real servers.
pub const VERSION: &str = "--version=3.5.16";

/// A process that is stopped when this is dropped.
pub struct Process(Child);

impl Process {
    /// Starts a process that writes to a file in `target/clients`.
    pub fn start(name: &str, command: &mut Command) -> Result<Process> {
        let log = || {
            fs::File::options().create(true).append(true).open(folder().join(format!("{name}.log")))
        };
        let mut spawn = || {
            command
                .stdin(Stdio::null())
                .stdout(log()?.into_file())
                .stderr(log()?.into_file())
                .spawn()
        };
        spawn().map(Process).map_err(|e| anyhow!("{name} couldn't be started: {e}"))
    }
}

impl Drop for Process {
    fn drop(&mut self) {
        let _ = (self.0.kill(), self.0.wait());
    }
}

/// The folder for the logs and the data of a run.
pub fn folder() -> PathBuf {
    target_dir().join("clients")
}

/// A running cluster.
pub struct Servers {
    side: Side,
    processes: Vec<Process>,
    pub urls: Vec<String>,
}

impl Servers {
    pub fn start(side: Side, members: u16) -> Result<Servers> {
        let url = |port: u16| format!("http://127.0.0.1:{port}");
        let urls: Vec<String> = (0..members).map(|at| url(2379 + at)).collect();
        // the suites delete all keys, so they must never reach a server that someone else has started
        for port in (2378..2379 + members).chain(23801..23801 + members) {
            TcpListener::bind(("127.0.0.1", port))
                .map_err(|e| anyhow!("the suites need port {port}: {e}"))?;
        }
        let mut processes = Vec::new();
        if side == Side::Ours {
            processes.push(Process::start(
                "ours",
                Command::new(super::built()).args([&members.to_string(), VERSION]),
            )?);
        }
        let peers: Vec<String> =
            (1..=members).map(|n| format!("n{n}={}", url(23800 + n))).collect();
        for (n, own) in (1..).zip(&urls).filter(|_| side == Side::Real) {
            let (data, peer) = (folder().join(format!("n{n}")), url(23800 + n));
            let _ = fs::remove_dir_all(&data);
            let mut etcd = Command::new(&etcd::three_five()?[0]);
            etcd.env_clear().args([
                "--name",
                &format!("n{n}"),
                "--initial-cluster",
                &peers.join(","),
            ]);
            etcd.args(["--listen-client-urls", own, "--advertise-client-urls", own]);
            etcd.args(["--listen-peer-urls", &peer, "--initial-advertise-peer-urls", &peer]);
            processes.push(Process::start("real", etcd.arg("--data-dir").arg(data))?);
        }
        until("the cluster", || urls.iter().all(|url| curl(&[&format!("{url}/health")]).0 == 200))?;
        Ok(Servers { side, processes, urls })
    }

    pub fn crash_leader(&mut self) -> Result<()> {
        let leads = |url: &String| {
            curl(&[&format!("{url}/metrics")]).1.contains("\netcd_server_is_leader 1\n")
        };
        let leader = self.urls.iter().position(leads).context("no member leads")?;
        match self.side {
            Side::Real => drop(self.processes.remove(leader)),
            Side::Ours => _ = curl(&["http://127.0.0.1:2378/run", "-d", "crash leader"]),
        }
        until("the leader's end", || curl(&[&format!("{}/version", self.urls[leader])]).0 == 0)
    }
}

/// Returns the status and the body of an answer. The status is 0 if none came.
pub fn curl(args: &[&str]) -> (u16, String) {
    let mut curl = Command::new("curl");
    let printed = curl.args([
        "--silent",
        "--noproxy",
        "*",
        "--max-time",
        "20",
        "--write-out",
        "\n%{http_code}",
    ]);
    let printed = printed.args(args).output().map(|it| it.stdout).unwrap_or_default();
    let printed = String::from_utf8_lossy(&printed);
    let (body, status) = printed.rsplit_once('\n').unwrap_or_default();
    (status.parse().unwrap_or(0), body.into())
}

/// Asks until something is true, but at most 240 times.
pub fn until(what: &str, mut holds: impl FnMut() -> bool) -> Result<()> {
    let mut tries = (0..240).inspect(|_| thread::sleep(Duration::from_millis(250)));
    match tries.any(|_| holds()) {
        true => Ok(()),
        false => bail!("waited in vain for {what}; the logs are in {}", folder().display()),
    }
}
