//! `etcdctl`: turns the words that you type into a request, and the answer into output.
//!
//! etcd's server knows ranges `[key, range_end)` and nothing else. `--prefix` means "up to the prefix with its last
//! byte raised by one", `--from-key` means an end of one zero byte, and an empty key with `--prefix` means
//! everything. All of this is decided here, in the client, before a byte is sent. If you wonder where a flag went,
//! look in [`call`] to see which field of the request it became.
//!
//! Printing is the client's job too. The server sends key-value pairs with their revisions, and `-w simple` shows
//! only keys and values. [`mod@print`] writes what etcdctl writes, to the byte.
//!
//! Some commands take several requests. For example, `endpoint status` asks one endpoint after the other, and
//! `move-leader` first looks for the leader. [`session`] knows which request is next.
//!
//! [`flags`] splits a command line as `pflag` does, [`value`] reads durations and members, and [`near`] guesses what
//! a mistyped word should be.
//!
//! Each release of etcd has its own etcdctl and etcdutl. [`changes`] says which commands and flags they have.

mod auth;
pub mod call;
pub mod changes;
mod cobra;
mod command_flags;
mod command_table;
pub mod commands;
pub mod curl;
mod dial;
mod etcdutl;
pub mod example;
pub mod exit;
pub mod file;
pub mod flags;
pub mod gateway;
mod go_int;
pub mod kv;
mod limits;
mod line;
mod member;
pub mod near;
pub mod print;
mod print_cluster;
mod print_store;
pub mod printed;
pub mod program;
mod read;
mod restore;
pub mod send_to;
mod sequence;
pub mod session;
pub mod settings;
mod table;
mod target;
pub mod task;
mod tool_log;
pub mod txn;
pub mod usage;
pub mod value;
pub mod watching;

pub use auth::Credentials;
pub use call::{Call, Format, Invocation, Show};
pub use etcdutl::DatabaseTask;
pub use file::FileTask;
pub use flags::{ArgError, Flag, Takes, Words};
pub use print::ShowError;
pub use print_cluster::size as humanize_bytes;
pub use printed::{Printed, Stream};
pub use program::{ClientEffect, Program, ProgramEvent, Written};
pub use restore::RestoreTask;
pub use session::{Ask, Session, Via};
pub use task::Task;
