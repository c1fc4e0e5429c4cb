//! Machines for real servers: each has a folder in which its commands run, and a peer URL on loopback.

use crate::interop::{
    etcd::{Etcd, Folder, free_url},
    gateway,
};
use serde_json::Value;
use std::{env, path::PathBuf, process::Command};

/// Returns a program of the release under test.
fn program(name: &str) -> Command {
    let path = match env::var_os("ETCD_RECIPES") {
        Some(folder) => PathBuf::from(folder).join(name),
        None => PathBuf::from(env::var_os("ETCD_3_5").unwrap_or_default()).with_file_name(name),
    };
    let mut command = Command::new(path);
    command.env_clear().env("PATH", env::var_os("PATH").unwrap_or_default());
    command
}

pub fn is_3_5() -> bool {
    let version = program("etcd").arg("--version").output().expect("a real etcd");
    version.stdout.starts_with(b"etcd Version: 3.5.")
}

pub struct Machine {
    pub name: String,
    pub peer_url: String,
    // the process has to end before its folder is deleted
    etcd: Option<Etcd>,
    pub folder: Folder,
}

impl Machine {
    /// Returns the machines n1, n2 and so on, on which nothing runs yet.
    pub fn several<const N: usize>(test: &str) -> [Machine; N] {
        std::array::from_fn(|at| {
            let name = format!("n{}", at + 1);
            let folder = Folder::new(&format!("{test}-{name}"));
            Machine { name, peer_url: free_url(), etcd: None, folder }
        })
    }

    /// Starts etcd, after killing the one before. A flag in `flags` overrides the usual one.
    pub fn start(&mut self, flags: &str) {
        self.stop();
        let Machine { name, peer_url, .. } = self;
        // a shared disk may be slow, and short timers keep the elections quick
        let all = format!(
            "--name={name} --listen-peer-urls={peer_url} --initial-advertise-peer-urls={peer_url} \
             --initial-cluster={name}={peer_url} --unsafe-no-fsync --heartbeat-interval=30 \
             --election-timeout=300 {flags}"
        );
        let mut etcd = program("etcd");
        etcd.current_dir(self.folder.path());
        let flags = Vec::from_iter(all.split_whitespace());
        self.etcd = Some(Etcd::spawn(etcd, self.folder.path(), &flags));
    }

    pub fn stop(&mut self) {
        self.etcd = None;
    }

    pub fn server(&mut self) -> &mut Etcd {
        self.etcd.as_mut().expect("etcd was started")
    }

    pub fn wait_until_serving(&mut self) {
        self.server().wait_until("first answer", gateway::serves);
    }

    /// Runs a line of etcdctl against this machine's member, or one of etcdutl. Returns its output, or its error.
    pub fn try_run(&self, line: &str) -> Result<String, String> {
        let (name, args) =
            line.strip_prefix("etcdutl ").map_or(("etcdctl", line), |it| ("etcdutl", it));
        let mut command = program(name);
        command.args(args.split_whitespace()).current_dir(self.folder.path());
        if name == "etcdctl" && !args.contains("--endpoints") {
            command.arg(format!("--endpoints={}", self.endpoint()));
        }
        let output = command.output().expect(name);
        let text = |bytes| String::from_utf8_lossy(bytes).trim().to_string();
        if output.status.success() { Ok(text(&output.stdout)) } else { Err(text(&output.stderr)) }
    }

    pub fn run(&self, line: &str) -> String {
        self.try_run(line).unwrap_or_else(|error| panic!("{line}: {error}"))
    }

    /// Repeats a line until the member takes it.
    pub fn insist(&mut self, line: &str) -> String {
        let start = std::time::Instant::now();
        loop {
            match self.try_run(line) {
                Ok(output) => return output,
                Err(error) => assert!(start.elapsed().as_secs() < 60, "{line}: {error}"),
            }
            std::thread::sleep(std::time::Duration::from_millis(100));
        }
    }

    pub fn endpoint(&self) -> String {
        format!("127.0.0.1:{}", self.etcd.as_ref().expect("etcd was started").port)
    }

    pub fn pet(&mut self) -> String {
        self.insist("get pet --print-value-only")
    }

    /// Returns the peer URLs of all members that this one knows, sorted.
    pub fn members(&mut self) -> Vec<String> {
        let list: Value = serde_json::from_str(&self.insist("member list -w json")).expect("JSON");
        let members = list["members"].as_array().expect("members").iter();
        let mut urls = Vec::from_iter(members.filter_map(|it| it["peerURLs"][0].as_str()));
        urls.sort_unstable();
        urls.into_iter().map(String::from).collect()
    }

    /// Adds an empty member as a learner, starts it with the list that `member add` prints, and promotes it.
    pub fn add(&mut self, new: &mut Machine) {
        let Machine { name, peer_url, .. } = &*new;
        let added = self.insist(&format!("member add {name} --learner --peer-urls={peer_url}"));
        let list =
            added.split("ETCD_INITIAL_CLUSTER=\"").nth(1).and_then(|it| it.split('"').next());
        let list = list.expect(&added);
        // otherwise the new member would dial a port that isn't this test's
        assert!(list.contains(&self.peer_url), "{name} can't reach {}: {list}", self.name);
        new.start(&format!(
            "--data-dir=empty --initial-cluster={list} --initial-cluster-state=existing"
        ));
        let id = added.split_whitespace().nth(1).expect("an ID");
        self.insist(&format!("member promote {id}"));
    }
}

/// Returns the value of `--initial-cluster` for these machines.
pub fn initial_cluster(machines: &[Machine]) -> String {
    Vec::from_iter(machines.iter().map(|it| format!("{}={}", it.name, it.peer_url))).join(",")
}

pub fn peer_urls(machines: &[Machine]) -> Vec<String> {
    let mut urls = Vec::from_iter(machines.iter().map(|it| it.peer_url.clone()));
    urls.sort_unstable();
    urls
}

/// Starts all machines with these flags as one cluster, and waits until they serve.
pub fn start_all(machines: &mut [Machine], flags: &str) {
    let flags = format!("--initial-cluster={} {flags}", initial_cluster(machines));
    machines.iter_mut().for_each(|machine| machine.start(&flags));
    machines.iter_mut().for_each(Machine::wait_until_serving);
}
