//! A small shell for pasted runbooks: variables, loops, pipes, filters, and wrappers such as
//! `kubectl exec`. It follows bash and GNU's tools. `docs/shell.md` lists what it has and what it
//! leaves out.
//!
//! The shell knows nothing of the engine. It stops whenever it needs a command of the lab, and its
//! host runs that command and resumes it with the answer. So the page can let time pass in between,
//! and a saved run has only the expanded commands. It also stops after each slice of work, so that
//! the page stays fluid.
//!
//! In the page, the shell is a WebAssembly module of its own, which is loaded when a line needs it
//! (`wanted.rs`). `messages.rs` has what the two send each other: a line to run, and its output and
//! exit code. The shell also compiles one file of the engine,
//! `engine/src/base/pasted/lookalike.rs`, so that both refuse the same long dashes and full-width
//! punctuation.

#[macro_use]
mod text;

pub mod address;
#[cfg(all(feature = "interpreter", target_arch = "wasm32"))]
mod exports;
#[cfg(feature = "interpreter")]
mod filters;
#[cfg(feature = "interpreter")]
mod jobs;
// The engine's own file, so that a line gets the same checks with and without the shell.
#[path = "../../../engine/src/base/pasted/lookalike.rs"]
pub mod lookalike;
pub mod messages;
pub mod password;
pub mod pasted;
#[cfg(feature = "interpreter")]
mod run;
#[cfg(feature = "interpreter")]
mod syntax;
pub mod tutorial;
pub mod txn;
pub mod wanted;
#[cfg(feature = "interpreter")]
mod work;

#[cfg(feature = "interpreter")]
pub use jobs::Shells;
pub use text::Text;
