//! The paths and names of earlier releases. They lead to today's, so that programs written for them still compile.
//!
//! Nothing in the workspace uses them: a house rule checks that. They're deprecated as well as hidden, because only then does
//! `cargo semver-checks` count them as a part of the public API.

#![allow(deprecated, reason = "an old path may lead to another one")]

use crate::{
    base::MachineId,
    etcd::{
        clientv3::Client,
        etcdctl::watching::Watching,
        server::{Gate, Gates, Request, WatchResponse},
    },
    lab::script::Command,
};

/// Declares a module that only forwards.
macro_rules! forward {
    ($(mod $name:ident { $($item:item)* })*) => {$(
        #[doc(hidden)]
        #[deprecated = "see the crate's documentation for today's paths"]
        pub mod $name { $($item)* }
    )*};
}

forward! {
    mod backend {
        pub use crate::etcd::backend::*;
    }
    mod bolt {
        pub use crate::etcd::bolt::*;
    }
    mod check {
        pub use crate::sim::check::*;
    }
    mod client {
        pub use crate::etcd::etcdctl::*;
        pub use crate::etcd::etcdctl::parse::{call, flags, kv, near, task, txn, value};
        pub use crate::etcd::etcdctl::commands::{changes, usage};
        pub use crate::etcd::etcdctl::etcdutl::file;
        pub use crate::etcd::etcdctl::print::printed;
    }
    mod data_dir {
        pub use crate::etcd::data_dir::*;
    }
    mod history {
        pub use crate::sim::history::*;
    }
    mod incident {
        pub use crate::lab::incident::*;
    }
    mod insight {
        pub use crate::lab::insight::*;
        pub use crate::lab::insight::why::{answer, between, entry, leader, lease, read, voters, waiting, watch};
    }
    mod lease {
        pub use crate::etcd::lease::*;
    }
    mod lesson {
        pub use crate::lab::lesson::*;
    }
    mod mvcc {
        pub use crate::etcd::mvcc::*;
    }
    mod raft {
        pub use crate::etcd::raft::*;
        pub use crate::etcd::raft::message::codec;
        pub use crate::etcd::raft::tracker::{confchange, inflights, progress, quorum};
        pub use crate::etcd::raft::log::{memory, unstable};
    }
    mod script {
        pub use crate::lab::script::*;
        pub use crate::lab::script::commands::{dump, metrics, path, report, state_output, why};
        pub use crate::lab::script::share::open;
        pub use crate::lab::script::syntax::{parse, print, scenario, token, value};
        pub use crate::lab::script::study::soak;
    }
    mod server {
        pub use crate::etcd::server::*;
        pub use crate::etcd::server::api::{address, codec, error, gauges, messages, rpc, sort, validate};
        pub use crate::etcd::server::apply::{alarm, txn};
        pub use crate::etcd::server::membership::{cluster, member, rows, version};
        pub use crate::etcd::server::maintenance::{compact, defrag, upkeep};
        pub use crate::etcd::server::storage::{database, snapshot, snapshot_transfer};
        pub use crate::etcd::server::bootstrap::restore;
    }
    mod snap {
        pub use crate::etcd::snap::*;
    }
    mod timeline {
        pub use crate::sim::timeline::*;
    }
    mod wal {
        pub use crate::etcd::wal::*;
    }
}

/// Gives a function its old name too.
macro_rules! renamed {
    ($($of:ty: $old:ident($($parameters:tt)*) -> $result:ty = $call:expr;)*) => {$(
        impl $of {
            #[doc(hidden)]
            #[deprecated = "released.rs has today's name"]
            pub fn $old($($parameters)*) -> $result { $call }
        }
    )*};
}

renamed! {
    Client: asked(&self) -> Option<MachineId> = self.last_member();
    Command: ask(request: Request) -> Command = Command::send(request);
    Gates: asked(self, gate: Gate) -> bool = self.has_checked(gate);
    Watching: heard(&mut self, response: &WatchResponse) -> () = self.received(response);
}

/// What was directly below `base`.
pub(crate) mod below_base {
    pub use crate::base::collections::{cow_tree, shared_vec, small};
    pub use crate::base::encoding::{base64, json, message, wire};
    pub use crate::base::hash::{bcrypt, sha1, sha256, sum};

    forward! {
        mod order {
            pub fn gather<T, All: Default + Extend<T>>(items: impl IntoIterator<Item = T>) -> All {
                let mut all = All::default();
                all.extend(items);
                all
            }

            pub fn sort<T: Ord>(items: &mut [T]) {
                items.sort();
            }

            pub fn sort_by<T>(items: &mut [T], order: impl Fn(&T, &T) -> std::cmp::Ordering) {
                items.sort_by(order);
            }

            pub fn sort_by_key<T, Key: Ord>(items: &mut [T], key: impl Fn(&T) -> Key) {
                items.sort_by_key(key);
            }
        }
    }
}

/// What was directly below `etcd::server::api`.
pub(crate) mod below_api {
    forward! {
        mod sort {
            pub fn sort<T>(items: &mut [T], less: impl Fn(&T, &T) -> bool) {
                items.sort_by(|one, other| less(other, one).cmp(&less(one, other)));
            }
        }
    }
}

/// What was directly below `sim`.
pub(crate) mod below_sim {
    pub use crate::etcd::clientv3::{channel, client, load, stream};
    pub use crate::sim::action::{act, error as action_error};
    pub use crate::sim::disk::{content, storage};
    pub use crate::sim::network::packet;
    pub use crate::sim::process::{flag_names, flags, machine};
}
