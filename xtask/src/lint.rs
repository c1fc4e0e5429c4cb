//! The linters of CI: rustfmt, ESLint, TypeScript, clippy, rustdoc and Go's.

use crate::{
    programs, scripts,
    setup::{self, WASM},
    step::{both, cargo, cargo_in_background, run, run_silently, target_dir},
};
use anyhow::Result;
use std::process::Command;

/// The packages that are compiled for WebAssembly.
const WASM_PACKAGES: [&str; 7] = ["engine", "account", "figures", "model", "web", "shell", "bench"];

/// Installs the tools of all linters, and runs those that take seconds.
pub fn quick() -> Result<()> {
    setup::components()?;
    setup::wasm_target()?;
    setup::go()?;

    run("rustfmt", cargo().args(["fmt", "--all", "--", "--check"]))?;
    scripts::check()
}

/// Runs the linters that take minutes, side by side and with a low priority. So beside the tests,
/// they use the core that is idle while one crate compiles, or while a test waits for a real etcd.
pub fn slow() -> Vec<Result<()>> {
    let native = || (clippy(), rustdoc());
    let ((clippy, rustdoc), (wasm, go)) = both(native, || both(clippy_for_wasm, programs::lint));
    vec![clippy, rustdoc, wasm, go]
}

fn clippy() -> Result<()> {
    let mut clippy = linter("clippy", "lint");
    run_silently("clippy", clippy.args(["--workspace", "--all-targets", "--", "-Dwarnings"]))
}

fn clippy_for_wasm() -> Result<()> {
    let mut clippy = linter("clippy", "lint-wasm");
    clippy.args(WASM_PACKAGES.iter().flat_map(|package| ["--package", package]));
    run_silently("clippy for WebAssembly", clippy.args(["--target", WASM, "--", "-Dwarnings"]))
}

fn rustdoc() -> Result<()> {
    let mut doc = linter("doc", "lint");
    doc.args(["--workspace", "--lib", "--bins", "--examples"]);
    doc.args(["--no-deps", "--document-private-items"]).env("RUSTDOCFLAGS", "-Dwarnings");
    run_silently("rustdoc", &mut doc)
}

/// Returns a command of cargo with a folder of its own. cargo locks its folder, so the linter and
/// the tests would otherwise take turns.
fn linter(verb: &str, folder: &str) -> Command {
    let mut cargo = cargo_in_background();
    cargo.args([verb, "--locked", "--quiet", "--target-dir"]).arg(target_dir().join(folder));
    cargo
}
