//! The program as its users see it. Each test starts a cluster of its own, on free ports.

mod etcdctl;
mod grpc;
mod http;
mod support;
