//! binaryen's `wasm-opt`, which makes the published programs smaller.

use super::{conda_program, download, node};
use crate::step::{root, run};
use anyhow::{Context, Result};
use std::{path::Path, process::Command};

/// The newest that we found at conda-forge. npm has later ones, but only as slower builds.
const BINARYEN: &str = "121";

/// The variable with which cargo leaves the functions' names in a program, for [`shrink`].
pub const KEEP_NAMES: (&str, &str) = ("CARGO_PROFILE_PAGE_STRIP", "debuginfo");

const OPTIONS: [&str; 4] = [
    "-Oz",
    // the browser compiles a function when it's first called, with everything that was inlined
    "--one-caller-inline-max-function-size=20",
    // the copies of a generic function then stand together, where gzip finds them
    "--reorder-functions-by-name",
    "--strip-debug",
];

/// Rewrites a program.
pub fn shrink(program: &Path) -> Result<()> {
    run("wasm-opt", command()?.args(OPTIONS).arg(program).arg("-o").arg(program))
}

/// Installs the tool from conda-forge. Without a conda client it comes from npm, whose build is slower.
pub fn command() -> Result<Command> {
    let folder = root().join(".tools").join(format!("binaryen-{BINARYEN}"));
    let script = folder.join("node_modules/binaryen/bin/wasm-opt");
    let find = || {
        let mut node = Command::new("node");
        node.arg(&script);
        let native = [Path::new("wasm-opt"), &conda_program(&folder, "wasm-opt")].map(Command::new);
        native.into_iter().chain([node]).find(has_our_version)
    };
    if find().is_none() && download("binaryen", BINARYEN, &folder).is_err() {
        let mut npm = node::npm("install")?;
        npm.arg("--prefix").arg(&folder).arg(format!("binaryen@{BINARYEN}.0.0"));
        run("download binaryen into .tools/", &mut npm)?;
    }
    find().with_context(|| format!("put wasm-opt of binaryen {BINARYEN} on PATH"))
}

fn has_our_version(tool: &Command) -> bool {
    let printed = Command::new(tool.get_program()).args(tool.get_args()).arg("--version").output();
    printed.is_ok_and(|it| it.stdout.starts_with(format!("wasm-opt version {BINARYEN}").as_bytes()))
}
