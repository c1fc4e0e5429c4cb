//! The same scenario gives the same bytes: here as WebAssembly, in `digests.rs` natively. Unlike the page, this build has its
//! assertions, and notices a number that doesn't fit into 32 bits. `wasm.cjs` runs it.

mod scenarios;

use std::process::ExitCode;

fn main() -> ExitCode {
    ExitCode::from(u8::from(!scenarios::differences().is_empty()))
}
