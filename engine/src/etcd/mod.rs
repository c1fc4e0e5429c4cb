//! What a real etcd and its clients do. Nothing here knows that it's simulated.

pub mod backend;
pub mod bolt;
pub mod clientv3;
pub mod data_dir;
pub mod etcdctl;
pub mod lease;
pub mod mvcc;
pub mod raft;
pub mod server;
pub mod snap;
pub mod transport;
pub mod wal;
