//! The program as its users see it. Each test starts a cluster of its own, on free ports.

mod calls;
mod etcdctl;
mod faults;
mod grpc;
mod http;
mod services;
mod support;
