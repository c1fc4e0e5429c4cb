//! The program as its users see it. Each test starts a cluster of its own, on free ports.
//!
//! `cargo test -p cluster` tests HTTP, gRPC and connections during faults. `cargo xtask test etcd`
//! adds a real etcdctl.

mod calls;
mod etcdctl;
mod faults;
mod grpc;
mod http;
mod ports;
mod services;
mod support;
