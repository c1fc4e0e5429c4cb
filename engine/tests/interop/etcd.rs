//! A process of a real etcd on loopback, with its folder. It ends with the test, even if the test fails.

use std::{
    collections::BTreeSet,
    env,
    ffi::OsStr,
    fs,
    net::TcpListener,
    path::{Path, PathBuf},
    process::{Child, Command, Stdio},
    sync::Mutex,
    thread,
    time::{Duration, Instant},
};

/// A folder that is deleted at the end of the test, unless the test fails.
pub struct Folder(PathBuf);

impl Folder {
    /// Makes a new folder. `name` distinguishes the folders of one run.
    pub fn new(name: &str) -> Folder {
        let parent = Path::new(env!("CARGO_TARGET_TMPDIR"));
        let path = parent.join(format!("interop-{}-{name}", std::process::id()));
        let _ = fs::remove_dir_all(&path);
        fs::create_dir_all(&path).unwrap_or_else(|e| panic!("{}: {e}", path.display()));
        Folder(path)
    }

    pub fn path(&self) -> &Path {
        &self.0
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        if thread::panicking() {
            eprintln!("kept: {}", self.0.display());
        } else {
            let _ = fs::remove_dir_all(&self.0);
        }
    }
}

/// A running etcd.
pub struct Etcd {
    child: Child,
    /// The port that clients use.
    pub port: u16,
    log: PathBuf,
}

impl Etcd {
    /// Starts an etcd 3.5 on `<folder>/data`, a disk of ours. An older etcd wouldn't open it, because its log says that the
    /// cluster's version is 3.5. `flags` come after the flags that every etcd here needs.
    pub fn start(folder: &Path, name: &str, flags: &[&str]) -> Etcd {
        Etcd::launch("ETCD_3_5", folder, name, flags)
    }

    /// Starts Debian's own release, which is 3.4. It needs a disk that 3.4 can open.
    pub fn start_3_4(folder: &Path, flags: &[&str]) -> Etcd {
        let peer = free_url();
        Etcd::launch("ETCD", folder, "n1", &[flags, &["--listen-peer-urls", &peer]].concat())
    }

    /// Starts the etcd that this variable names.
    fn launch(variable: &str, folder: &Path, name: &str, flags: &[&str]) -> Etcd {
        Etcd::start_program(&env::var_os(variable).unwrap_or("etcd".into()), folder, name, flags)
    }

    /// Starts this binary on `<folder>/data`.
    pub fn start_program(program: &OsStr, folder: &Path, name: &str, flags: &[&str]) -> Etcd {
        let mut etcd = Command::new(program);
        etcd.args(["--name", name, "--data-dir"]).arg(folder.join("data"));
        Etcd::spawn(etcd, folder, flags)
    }

    /// Starts a command for etcd on a free client port, with its log in `folder`.
    pub fn spawn(mut etcd: Command, folder: &Path, flags: &[&str]) -> Etcd {
        let (port, log) = (free_port(), folder.join("etcd.log"));
        let output = fs::File::create(&log).unwrap_or_else(|e| panic!("{}: {e}", log.display()));
        let url = format!("http://127.0.0.1:{port}");
        // Settings of another etcd, or a proxy, must not come in from outside.
        etcd.env_clear().env("PATH", env::var_os("PATH").unwrap_or_default());
        // On platforms other than amd64, 3.4 starts only with this variable.
        etcd.env("ETCD_UNSUPPORTED_ARCH", if cfg!(target_arch = "aarch64") { "arm64" } else { "" });
        etcd.args(["--logger", "zap"]);
        etcd.args(["--listen-client-urls", &url, "--advertise-client-urls", &url]).args(flags);
        etcd.stdin(Stdio::null()).stdout(Stdio::null()).stderr(output);
        let child = etcd.spawn().unwrap_or_else(|error| {
            panic!(
                "a real etcd is needed, and {} could not be started: {error}\n`cargo xtask test` \
                 fetches one; or `apt-get install etcd-server etcd-client`",
                etcd.get_program().to_string_lossy()
            )
        });
        Etcd { child, port, log }
    }

    /// Starts a new cluster of one with Debian's own release, whose answers are the same.
    pub fn fresh(folder: &Path) -> Etcd {
        Etcd::alone("ETCD", folder, &[])
    }

    /// Starts a cluster of one with etcd 3.5. If it has used the folder before, it continues from there.
    pub fn fresh_3_5(folder: &Path) -> Etcd {
        Etcd::fresh_3_5_with(folder, &[])
    }

    /// Does the same as `fresh_3_5`, with additional flags.
    pub fn fresh_3_5_with(folder: &Path, flags: &[&str]) -> Etcd {
        Etcd::alone("ETCD_3_5", folder, flags)
    }

    fn alone(variable: &str, folder: &Path, more: &[&str]) -> Etcd {
        let peer = free_url();
        let initial = format!("n1={peer}");
        let listen = ["--listen-peer-urls", &peer, "--initial-advertise-peer-urls", &peer];
        let flags = [&listen[..], &["--initial-cluster", &initial], more].concat();
        Etcd::launch(variable, folder, "n1", &flags)
    }

    /// Waits until `ready` returns true. Fails with etcd's last log lines if the process ends before that.
    pub fn wait_until(&mut self, what: &str, mut ready: impl FnMut(u16) -> bool) {
        let start = Instant::now();
        while !ready(self.port) {
            let ended = self.child.try_wait().expect("a child of this process");
            assert!(ended.is_none(), "etcd ended before {what}:\n{}", self.last_words());
            let waited = start.elapsed();
            assert!(waited < PATIENCE, "no {what} after {waited:?}:\n{}", self.last_words());
            thread::sleep(Duration::from_millis(50));
        }
    }

    /// Waits until `ready` returns true or the process ends. Returns false if it has ended.
    pub fn serves_or_ends(&mut self, mut ready: impl FnMut(u16) -> bool) -> bool {
        let start = Instant::now();
        while !ready(self.port) {
            if self.child.try_wait().expect("a child of this process").is_some() {
                return false;
            }
            assert!(start.elapsed() < PATIENCE, "it does neither:\n{}", self.last_words());
            thread::sleep(Duration::from_millis(10));
        }
        true
    }

    /// Returns the exit code if the process has ended by itself.
    pub fn exit_code(&mut self) -> Option<i32> {
        self.child.try_wait().ok()??.code()
    }

    /// Returns the ID of the process.
    pub fn pid(&self) -> u32 {
        self.child.id()
    }

    /// Returns everything that etcd has logged.
    pub fn log(&self) -> String {
        fs::read_to_string(&self.log).unwrap_or_default()
    }

    /// Returns the last log lines.
    pub fn last_words(&self) -> String {
        let log = self.log();
        let lines: Vec<&str> = log.lines().collect();
        lines[lines.len().saturating_sub(12)..].join("\n")
    }

    /// Kills etcd, as a power failure would.
    pub fn stop(self) {}
}

impl Drop for Etcd {
    fn drop(&mut self) {
        let _ = self.child.kill();
        let _ = self.child.wait();
    }
}

/// Returns the flags for an etcd that continues alone with the disk of a member of several, and elects itself at once.
pub fn alone_at_once(peer: &str) -> [&str; 7] {
    let ticks = ["--heartbeat-interval", "10", "--election-timeout", "100"];
    ["--force-new-cluster", "--listen-peer-urls", peer, ticks[0], ticks[1], ticks[2], ticks[3]]
}

/// Exit code, standard output, standard error.
pub type Run = (i32, String, String);

/// Returns the output of `etcdctl`, which must succeed.
pub fn etcdctl(port: u16, args: &[&str]) -> String {
    let (code, out, err) = run_etcdctl(port, args);
    assert_eq!(code, 0, "etcdctl {args:?}: {err}");
    out
}

/// Runs `etcdctl` and returns its result, without its log lines about retries.
pub fn run_etcdctl(port: u16, args: &[&str]) -> Run {
    let endpoints = format!("--endpoints=http://127.0.0.1:{port}");
    run("ETCDCTL", &[args, &[&endpoints]].concat())
}

/// Runs etcdctl 3.5 without an endpoint.
pub fn etcdctl_3_5(args: &[&str]) -> Run {
    run("ETCDCTL_3_5", args)
}

fn run(variable: &str, args: &[&str]) -> Run {
    let program = env::var_os(variable).unwrap_or("etcdctl".into());
    let mut ctl = Command::new(&program);
    ctl.env_clear().env("PATH", env::var_os("PATH").unwrap_or_default()).env("ETCDCTL_API", "3");
    ctl.args(args);
    let out = ctl.output().unwrap_or_else(|error| {
        panic!(
            "{} could not be started: {error}\n`apt-get install etcd-client` has it",
            program.to_string_lossy()
        )
    });
    let text = |bytes| String::from_utf8(bytes).expect("etcdctl prints text");
    let err = text(out.stderr);
    let said = err.lines().filter(|line| !line.starts_with("{\"level\":"));
    let said = said.map(|line| line.to_string() + "\n").collect();
    (out.status.code().unwrap_or(-1), text(out.stdout), said)
}

/// Returns a port that was free a moment ago.
///
/// The system may give out a released port again at once, so this function returns each port only once.
fn free_port() -> u16 {
    static GIVEN: Mutex<BTreeSet<u16>> = Mutex::new(BTreeSet::new());
    loop {
        let listener = TcpListener::bind("127.0.0.1:0").expect("loopback has a free port");
        let port = listener.local_addr().expect("it is bound").port();
        if GIVEN.lock().expect("nobody panics with it").insert(port) {
            return port;
        }
    }
}

/// Returns a peer URL with a free port.
pub fn free_url() -> String {
    format!("http://127.0.0.1:{}", free_port())
}

/// A time limit that is much longer than a start takes, even on a busy machine.
pub const PATIENCE: Duration = Duration::from_secs(90);
