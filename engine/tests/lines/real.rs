//! A real cluster of three on loopback, and a shell in which `etcdctl` talks to it.

#[cfg(unix)]
use std::os::unix::fs::symlink;
#[cfg(windows)]
use std::os::windows::fs::symlink_file as symlink;
use std::{
    env,
    fs::{self, OpenOptions},
    net::TcpListener,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    thread,
    time::{Duration, Instant},
};

/// A cluster that ends with the test.
pub struct Cluster {
    /// The processes, by machine. Machines after the third have none until a test starts them.
    pub members: Vec<Child>,
    /// The clients' ports, then the peers' ports.
    ports: Vec<u16>,
    /// The value of `--initial-cluster` for the next new member, as the last `member add` printed it.
    #[allow(
        dead_code,
        reason = "not every test program that shares this file lets `member add` say it"
    )]
    pub added: String,
    /// The folder of data and logs: `n1`, `n1.log`.
    pub folder: PathBuf,
}

/// The result of a line.
pub struct Ran {
    pub exit: i32,
    pub stdout: String,
    pub stderr: String,
}

impl Cluster {
    /// Starts a cluster and waits until it serves.
    pub fn start() -> Cluster {
        let ports = free_ports(2 * MACHINES);
        let parent = Path::new(env!("CARGO_TARGET_TMPDIR"));
        let folder = parent.join(format!("etcd-{}", ports[0]));
        fs::create_dir_all(&folder).unwrap_or_else(|e| panic!("{}: {e}", folder.display()));
        let ctl = env::var_os("ETCDCTL_3_5").expect("ETCDCTL_3_5 names the etcdctl of an etcd 3.5");
        symlink(ctl, folder.join("etcdctl")).expect("a link in a new folder");
        let mut cluster = Cluster { members: Vec::new(), ports, added: String::new(), folder };
        for machine in 0..3 {
            let member = cluster.member(machine, &cluster.initial(), "new");
            cluster.members.push(member);
        }
        let started = Instant::now();
        while cluster.run("etcdctl endpoint health --command-timeout=1s").exit != 0 {
            assert!(
                started.elapsed() < PATIENCE,
                "the cluster did not start: {:?}",
                cluster.folder
            );
            thread::sleep(Duration::from_millis(100));
        }
        // etcd adds a member only after all members have been connected for a while
        thread::sleep(Duration::from_secs(5));
        cluster
    }

    /// Returns the initial members in the format of `--initial-cluster`.
    pub fn initial(&self) -> String {
        let member =
            |at: usize| format!("n{}=http://127.0.0.1:{}", at + 1, self.ports[at + MACHINES]);
        (0..3).map(member).collect::<Vec<_>>().join(",")
    }

    /// Starts the process of a machine.
    pub fn member(&self, machine: usize, initial: &str, state: &str) -> Child {
        let program = env::var_os("ETCD_3_5").expect("ETCD_3_5 names an etcd 3.5");
        let url = |at: usize| format!("http://127.0.0.1:{}", self.ports[at]);
        let (client, peer) = (&url(machine), &url(machine + MACHINES));
        let name = format!("n{}", machine + 1);
        let log = self.folder.join(format!("{name}.log"));
        let log = OpenOptions::new().create(true).append(true).open(log).expect("a log");
        let mut etcd = Command::new(program);
        etcd.env_clear().args(["--name", &name, "--data-dir"]).arg(self.folder.join(&name));
        etcd.args(["--listen-client-urls", client, "--advertise-client-urls", client]);
        etcd.args(["--listen-peer-urls", peer, "--initial-advertise-peer-urls", peer]);
        etcd.args(["--initial-cluster", initial, "--initial-cluster-state", state]);
        etcd.stdin(Stdio::null()).stdout(Stdio::null()).stderr(log);
        etcd.spawn().expect("an etcd that starts")
    }

    /// Runs a line in a shell.
    pub fn run(&self, line: &str) -> Ran {
        ran(&mut self.shell(line))
    }

    /// Returns a shell for a line. A line without the word `etcdctl` is an argument list for it.
    pub fn shell(&self, line: &str) -> Command {
        let line =
            if line.contains("etcdctl") { line.to_string() } else { format!("etcdctl {line}") };
        let endpoints: Vec<String> =
            self.ports[..3].iter().map(|p| format!("127.0.0.1:{p}")).collect();
        let line = with_endpoints(&line, &endpoints.join(","));
        let path = env::join_paths([self.folder.clone(), "/usr/bin".into(), "/bin".into()]);
        let mut bash = Command::new("bash");
        bash.env_clear().env("PATH", path.expect("no colon in a path"));
        bash.env("LC_ALL", "C.UTF-8").args(["-c", &line]);
        bash.stdin(Stdio::null());
        bash
    }

    /// Returns a line with this cluster's addresses.
    pub fn typed(&self, line: &str) -> String {
        let put = |line: String, (at, port): (usize, &u16)| {
            let (member, address) = (at % MACHINES + 1, format!("127.0.0.1:{port}"));
            if at >= MACHINES {
                return line.replace(&format!("{{p{member}}}"), &format!("http://{address}"));
            }
            let line = line.replace(&format!("{{u{member}}}"), &format!("http://{address}"));
            line.replace(&format!("{{e{member}}}"), &address)
        };
        self.ports.iter().enumerate().fold(line.to_string(), put)
    }

    /// Returns a text with our addresses in place of this cluster's.
    pub fn masked(&self, text: &str) -> String {
        let put = |text: String, (at, port): (usize, &u16)| {
            let ours = if at < MACHINES { 23791 + at } else { 23801 + at - MACHINES };
            text.replace(&format!("127.0.0.1:{port}"), &format!("127.0.0.1:{ours}"))
        };
        self.ports.iter().enumerate().fold(text.to_string(), put)
    }
}

impl Drop for Cluster {
    fn drop(&mut self) {
        for member in &mut self.members {
            let _ = member.kill();
            let _ = member.wait();
        }
        let _ = fs::remove_dir_all(&self.folder);
    }
}

/// Runs a command and returns its result.
pub fn ran(command: &mut Command) -> Ran {
    let out = command.output().expect("bash");
    let text = |bytes: &[u8]| String::from_utf8_lossy(bytes).to_string();
    Ran {
        exit: out.status.code().unwrap_or(-1),
        stdout: text(&out.stdout),
        stderr: text(&out.stderr),
    }
}

/// Adds the endpoints of all members as a setting, unless the line names endpoints.
pub fn with_endpoints(line: &str, endpoints: &str) -> String {
    let setting = format!("ETCDCTL_ENDPOINTS={endpoints} ");
    let names_some = line.contains("ETCDCTL_ENDPOINTS") || line.contains("--endpoints");
    match (names_some, line.contains("etcdctl ")) {
        (true, _) => line.to_string(),
        (false, true) => line.replace("etcdctl ", &format!("{setting}etcdctl ")),
        (false, false) => format!("{setting}{line}"),
    }
}

/// Masks the answering member, its term and the length of its log, because they differ from run to run.
pub fn volatile(text: &str) -> String {
    let names = [
        "\"member_id\":",
        "\"raft_term\":",
        "\"MemberID\" : ",
        "\"RaftTerm\" : ",
        "\"raftTerm\":",
        "\"raftIndex\":",
        "\"raftAppliedIndex\":",
        "\"RaftIndex\" : ",
        "\"RaftAppliedIndex\" : ",
        "\"leader\":",
        "\"Leader\" : ",
    ];
    let lines = text.split('\n').map(|line| {
        let line = names
            .iter()
            .fold(line.to_string(), |line, name| crate::printed_like::masked_after(&line, name));
        let line = between(&line, "\"ts\":\"", "\"");
        let line = between(&line, "etcd-endpoints://0x", "/");
        let line = resolver_masked(&line);
        crate::printed_like::status_masked(&line)
    });
    lines.collect::<Vec<_>>().join("\n")
}

/// Masks the address of the name service, which differs between machines.
fn resolver_masked(line: &str) -> String {
    let mut parts: Vec<&str> = line.split(NO_HOST).collect();
    let last = parts.pop().unwrap_or_default();
    let masked = parts.iter().map(|part| match part.rsplit_once(" on ") {
        Some((before, _)) => format!("{before} on *{NO_HOST}"),
        None => format!("{part}{NO_HOST}"),
    });
    masked.collect::<String>() + last
}

const NO_HOST: &str = ":53: no such host";

/// Replaces the text between two markers with `*`.
fn between(line: &str, from: &str, to: &str) -> String {
    match line.split_once(from).and_then(|(before, rest)| Some((before, rest.split_once(to)?.1))) {
        Some((before, behind)) => format!("{before}{from}*{to}{behind}"),
        None => line.to_string(),
    }
}

/// Returns ports that were free a moment ago.
fn free_ports(count: usize) -> Vec<u16> {
    let listen = |_| TcpListener::bind("127.0.0.1:0").expect("loopback has a free port");
    let listeners: Vec<TcpListener> = (0..count).map(listen).collect();
    listeners.iter().map(|l| l.local_addr().expect("it is bound").port()).collect()
}

/// A time limit that is much longer than a start takes, even on a busy machine.
const PATIENCE: Duration = Duration::from_secs(90);
/// Three members, and room for two more.
const MACHINES: usize = 5;
