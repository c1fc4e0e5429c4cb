//! The program shares no port with another one.

use crate::support::{Cluster, Process, get, until};
use std::{
    net::{TcpListener, TcpStream},
    process::{Command, Stdio},
};

fn port_of(address: &str) -> &str {
    address.rsplit(':').next().expect("an address has a port")
}

/// Crashes n3, and waits until its port refuses connections.
fn crash_n3(cluster: &Cluster) -> &str {
    let address = &cluster.members[2];
    cluster.run("crash n3");
    until("a refused connection", || TcpStream::connect(address).is_err());
    // one thread serves all ports, so it has finished with that one by the time it answers
    cluster.run("status");
    address
}

#[test]
fn a_member_that_is_down_keeps_its_port() {
    let cluster = Cluster::start("");
    // a closed connection stays at the port for a while, and mustn't keep the member from it
    assert_eq!(get(&cluster.members[2], "/version").0, 200);
    for _ in 0..2 {
        let address = crash_n3(&cluster);
        assert!(TcpListener::bind(address).is_err(), "another program got {address}");

        cluster.run("restart n3");
        until("n3", || TcpStream::connect(address).is_ok());
        assert_eq!(get(address, "/version").0, 200);
    }
}

#[test]
fn a_port_that_is_in_use_is_refused() {
    let listener = TcpListener::bind("127.0.0.1:0").expect("a port is free");
    let listening = listener.local_addr().expect("it's bound").to_string();
    let other = Cluster::start("");

    for address in [&listening, crash_n3(&other)] {
        for flag in ["--port", "--page-port"] {
            let mut program = Command::new(env!("CARGO_BIN_EXE_etcdscope-cluster"));
            program.args(["1", "--port=0", "--page-port=0", flag, port_of(address)]);
            let program = program.stdout(Stdio::null()).stderr(Stdio::piped());
            let mut process = Process(program.spawn().expect("it was built"));
            until("the refusal", || process.0.try_wait().is_ok_and(|it| it.is_some()));

            let stderr = process.0.stderr.take().expect("it is piped");
            let error = std::io::read_to_string(stderr).expect("it's text");
            assert!(error.contains(address) && error.contains(&format!("{flag}=0")), "{error}");
        }
    }
}

#[test]
fn a_cluster_can_start_at_the_port_of_one_that_just_ended() {
    let first = Cluster::start("1");
    let address = first.members[0].clone();
    assert_eq!(get(&address, "/version").0, 200);
    drop(first);

    let second = Cluster::start(&format!("1 --page-port=0 --port={}", port_of(&address)));
    assert_eq!(second.members, [address]);
}
