//! Starts the program, and talks HTTP/1 to it.

use std::{
    io::{BufRead, BufReader, Read, Write},
    net::TcpStream,
    process::{Child, Command, Stdio},
    thread,
    time::Duration,
};

/// A process that ends with the test.
pub struct Process(pub Child);

impl Drop for Process {
    fn drop(&mut self) {
        let _ = (self.0.kill(), self.0.wait());
    }
}

/// A running cluster.
pub struct Cluster {
    _process: Process,
    /// The address of each member, and that of the page.
    pub members: Vec<String>,
    pub page: String,
}

/// No answer takes this long, even on a busy machine.
pub const PATIENCE: Duration = Duration::from_secs(60);

impl Cluster {
    pub fn start(flags: &str) -> Cluster {
        let mut program = Command::new(env!("CARGO_BIN_EXE_etcdscope-cluster"));
        program.arg("--port=0").args(flags.split_whitespace()).stdout(Stdio::piped());
        let mut process = Process(program.spawn().expect("the program was built"));
        let mut lines = BufReader::new(process.0.stdout.take().expect("it is piped")).lines();
        let mut after = |start: &str| {
            let line = lines.next().expect("it prints its addresses").expect("as text");
            line.strip_prefix(start).expect("in this form").trim_end_matches('/').to_string()
        };
        let members = after("endpoints: ").split(',').map(String::from).collect();
        let page = after("page: http://");
        thread::spawn(|| lines.count());
        Cluster { _process: process, members, page }
    }

    /// Runs commands of the lab, which must succeed, and returns what they print.
    pub fn run(&self, commands: &str) -> String {
        let (status, printed) = post(&self.page, "/run", commands);
        assert_eq!(status, 200, "{commands}: {printed}");
        printed
    }

    /// Waits until n1 has a metric whose line ends like this.
    pub fn until_metric(&self, end: &str) {
        until(end, || get(&self.members[0], "/metrics").1.lines().any(|line| line.ends_with(end)));
    }

    /// Returns the leader's index in `members`.
    pub fn leader(&self) -> usize {
        let leads =
            |member: &String| get(member, "/metrics").1.contains("\netcd_server_is_leader 1\n");
        self.members.iter().position(leads).expect("a member leads")
    }
}

pub fn get(address: &str, path: &str) -> (u16, String) {
    ask(address, &format!("GET {path}"), &format!("Host: {address}\r\n"), "")
}

pub fn post(address: &str, path: &str, body: &str) -> (u16, String) {
    ask(address, &format!("POST {path}"), &format!("Host: {address}\r\n"), body)
}

/// Sends a request with these lines as its headers, and returns the status and the body of the answer.
pub fn ask(address: &str, line: &str, headers: &str, body: &str) -> (u16, String) {
    let mut answer = String::new();
    send(address, line, headers, body).read_to_string(&mut answer).expect("it answers");
    let (head, body) = answer.split_once("\r\n\r\n").expect("the answer has a head");
    (head[9..12].parse().expect("the head has a status"), body.into())
}

/// Sends a request in HTTP/1.0, whose answer isn't in chunks, and ends with the connection.
pub fn send(address: &str, line: &str, headers: &str, body: &str) -> TcpStream {
    let mut stream = TcpStream::connect(address).expect("it listens");
    stream.set_read_timeout(Some(PATIENCE)).expect("that is a time");
    let request =
        format!("{line} HTTP/1.0\r\n{headers}Content-Length: {}\r\n\r\n{body}", body.len());
    stream.write_all(request.as_bytes()).expect("it reads");
    stream
}

/// Waits until something is true.
pub fn until(what: &str, mut holds: impl FnMut() -> bool) {
    let pause = Duration::from_millis(50);
    for _ in 0..PATIENCE.as_millis() / pause.as_millis() {
        if holds() {
            return;
        }
        thread::sleep(pause);
    }
    panic!("waited in vain for {what}");
}
