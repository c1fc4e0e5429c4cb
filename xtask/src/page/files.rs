//! The files that the page loads when it needs them. `web/src/browser/loaded.rs` is the other side.

use super::Build;
use crate::{
    licenses,
    setup::{WASM, wasm_opt},
    step::{cargo, root, run, target_dir},
};
use anyhow::Result;
use base64::{Engine, prelude::BASE64_URL_SAFE_NO_PAD};
use fs_err as fs;
use sha2::{Digest, Sha256};
use std::path::{Path, PathBuf};

/// A file beside the page.
pub struct File {
    pub name: String,
    pub bytes: Vec<u8>,
}

impl File {
    fn new(name: &str, bytes: impl Into<Vec<u8>>) -> File {
        File { name: name.into(), bytes: bytes.into() }
    }
}

/// Returns the checksum by which the page knows a file of its own build.
pub fn sum(bytes: &[u8]) -> String {
    BASE64_URL_SAFE_NO_PAD.encode(Sha256::digest(bytes))
}

/// Writes the files into a folder, and returns them.
pub fn write(folder: &Path, build: Build) -> Result<Vec<File>> {
    let shell = folder.join("shell.wasm");
    fs::copy(compile_shell(build)?, &shell)?;
    if build == Build::Published {
        wasm_opt::shrink(&shell)?;
    }
    let files = vec![
        File::new("shell.wasm", fs::read(shell)?),
        File::new("worker.js", fs::read(root().join("static/scripts/worker.js"))?),
        File::new("lessons-en.md", joined("static/lessons/en")?),
        File::new("lessons-zh.md", joined("static/lessons/zh")?),
        File::new(
            "words-zh.txt",
            joined("web/model/src/text/zh")? + &joined("web/figures/src/text/zh")?,
        ),
        File::new("licenses.txt", licenses::text()?),
    ];
    for file in &files {
        fs::write(folder.join(&file.name), &file.bytes)?;
    }
    Ok(files)
}

/// Returns the names of a folder's files, sorted. Hidden ones are left out, such as those that macOS adds.
pub fn names(folder: &Path) -> Result<Vec<String>> {
    let mut names = Vec::new();
    for entry in fs::read_dir(folder)? {
        let name = entry?.file_name().to_string_lossy().into_owned();
        if !name.starts_with('.') && folder.join(&name).is_file() {
            names.push(name);
        }
    }
    names.sort();
    Ok(names)
}

/// Returns the files of a folder as one text, each after a line `=== name`.
fn joined(folder: &str) -> Result<String> {
    let folder = root().join(folder);
    let mut text = String::new();
    for name in names(&folder)? {
        let stem = name.rsplit_once('.').map_or(&*name, |(stem, _)| stem);
        text += &format!("=== {stem}\n{}", fs::read_to_string(folder.join(&name))?);
    }
    Ok(text)
}

/// Returns the shell's module. It's always optimised, because it rarely changes and a debug build is too large to load at once.
pub fn compile_shell(build: Build) -> Result<PathBuf> {
    let profile = if build == Build::Debug { Build::Local.profile() } else { build.profile() };
    let mut rustc = cargo();
    rustc.args(["rustc", "--locked", "--package", "shell", "--lib", "--crate-type", "cdylib"]);

    // in a folder of its own, because cargo locks a folder, and the page is compiled at the same time
    let folder = target_dir().join("shell");
    rustc.arg("--target-dir").arg(&folder).envs(super::compiler_variables(build));
    run("compile the shell", rustc.args(["--target", WASM, "--profile", profile]))?;
    Ok(folder.join(WASM).join(profile).join("shell.wasm"))
}
