//! Prints the measurements of `docs/performance.md`, one on each line: `name: value unit`.
//!
//! `cargo xtask bench` runs this program twice, natively and as WebAssembly under Node.js. A word
//! after it picks the measurements whose name contains it.
//!
//! # Adding a benchmark
//!
//! Add a file to `figures/` and a line to [`FIGURES`]. It may run natively, in WebAssembly, or
//! both.

mod figures;
mod host;
mod report;

use figures as f;
use report::{Figure, On, Report};

/// Both sides of every comparison use the same allocator.
#[cfg(target_os = "linux")]
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const FIGURES: &[Figure] = &[
    // This figure comes first because it reads the process's memory, which must be nearly empty.
    Figure { name: "seek_moment", on: On::MainlyWasm, measure: f::seek::measure },
    Figure { name: "puts", on: On::Both, measure: f::puts::measure },
    Figure { name: "store", on: On::Native, measure: f::store::measure },
    #[cfg(not(target_arch = "wasm32"))]
    Figure { name: "disk", on: On::Native, measure: f::disk::measure },
    Figure { name: "odds", on: On::Both, measure: f::odds::measure },
    Figure { name: "history", on: On::Both, measure: f::history::measure },
    Figure { name: "steps", on: On::Both, measure: f::steps::measure },
    Figure { name: "lesson", on: On::Both, measure: f::lesson::measure },
    Figure { name: "leases_expire", on: On::MainlyNative, measure: f::leases::measure },
    Figure { name: "idle_speed", on: On::MainlyNative, measure: f::idle::measure },
    #[cfg(not(target_arch = "wasm32"))]
    Figure { name: "raft_vs_raft_rs", on: On::Native, measure: f::raft_vs_raft_rs::measure },
    Figure { name: "raft_entries", on: On::Both, measure: f::raft_entries::measure },
    Figure { name: "cost_per_entry", on: On::MainlyNative, measure: f::cost_per_entry::measure },
];

fn main() {
    host::show_panics();
    let words = host::words();
    let picked = |name: &str| words.is_empty() || words.iter().any(|w| name.contains(w.as_str()));
    for figure in FIGURES {
        if figure.on.is_here() && picked(figure.name) {
            (figure.measure)(&mut Report::new(figure.on));
        }
    }
}
