//! `etcdctl`: turns the words that you type into a request, and the answer into output.
//!
//! etcd's server knows ranges `[key, range_end)` and nothing else. `--prefix` means "up to the prefix with its last
//! byte raised by one", `--from-key` means an end of one zero byte, and an empty key with `--prefix` means
//! everything. All of this is decided here, in the client, before a byte is sent. If you wonder where a flag went,
//! look in `parse::call` to see which field of the request it became.
//!
//! Printing is the client's job too. The server sends key-value pairs with their revisions, and `-w simple` shows
//! only keys and values. [`mod@print`] writes what etcdctl writes, to the byte.
//!
//! Some commands take several requests. For example, `endpoint status` asks one endpoint after the other, and
//! `move-leader` first looks for the leader. [`session`] knows which request is next.
//!
//! [`parse::flags`] splits a command line as `pflag` does, [`parse::value`] reads durations and members, and `parse::near` guesses what
//! a mistyped word should be.
//!
//! Each release of etcd has its own etcdctl and etcdutl. [`commands::changes`] says which commands and flags they have.

pub mod commands;
pub mod curl;
mod dial;
pub(crate) mod etcdutl;
pub mod example;
pub mod exit;
pub mod gateway;
mod limits;
pub mod parse;
pub mod print;
pub mod program;
pub mod send_to;
pub mod session;
pub(crate) mod settings;
pub mod watching;

pub use etcdutl::DatabaseTask;
pub use etcdutl::file::FileTask;
pub use etcdutl::restore::RestoreTask;
pub use parse::auth::Credentials;
pub use parse::call::{Call, Format, Invocation, Show};
pub use parse::flags::{ArgError, Flag, Takes, Words};
pub use parse::task::Task;
pub(crate) use parse::{
    flags::flag,
    near::{did_you_mean, nearest},
    value::{Wrong, node},
};
pub(crate) use print::ShowError;
pub use print::cluster::size as humanize_bytes;
pub use print::printed::{Printed, Stream};
pub(crate) use program::{ClientEffect, ProgramEvent};
pub use program::{Program, Written};
pub use session::{Ask, Session, Via};
