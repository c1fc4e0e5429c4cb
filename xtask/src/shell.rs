//! Builds the shell as a WebAssembly module of its own. It ships as a text, like everything else that the page loads on demand.

use crate::{
    lessons::Text,
    setup::{WASM, target_dir},
    step::{Outcome, cargo, run},
};
use base64::{Engine, prelude::BASE64_STANDARD};
use std::fs;

/// Returns the module in base64. It's always optimised, because it rarely changes and a debug build is too large to load at once.
pub fn text() -> Outcome<Text> {
    let mut build = cargo();
    build.args(["rustc", "--locked", "--package", "shell", "--lib", "--crate-type", "cdylib"]);
    // in a folder of its own, because cargo locks a folder, and the page is compiled at the same time
    let folder = target_dir().join("shell");
    build.arg("--target-dir").arg(&folder);
    run("build the shell", build.args(["--target", WASM, "--profile", "page"]))?;
    let path = folder.join(WASM).join("page/shell.wasm");
    let module = fs::read(&path).map_err(|e| format!("{}: {e}", path.display()))?;
    Ok(("shell-module".into(), "txt", BASE64_STANDARD.encode(module)))
}
