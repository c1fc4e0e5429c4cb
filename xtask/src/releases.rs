//! `cargo xtask releases`: builds the real servers of etcd's later releases from their Go modules, and starts them from the data
//! directories that the engine exports. They also follow each kind of advice that a report gives, and the newest
//! follows the lessons' recipes.
//! It needs Go and takes minutes, so it isn't part of `cargo xtask test`.

use crate::{
    setup::etcd,
    step::{cargo_test, in_background, root, run, succeeds},
};
use anyhow::{Result, bail};
use fs_err as fs;
use std::{
    path::{Path, PathBuf},
    process::Command,
};

/// The releases that the engine knows, without 3.5.16, which `cargo xtask test` starts.
const VERSIONS: [&str; 3] = ["3.5.36", "3.6.17", "3.7.4"];

const FOLDER: &str = ".tools/releases";
const SERVER: &str = "go.etcd.io/etcd/server/v3";

pub fn check() -> Result<()> {
    let folder = root().join(FOLDER);
    for version in VERSIONS {
        build(version, &folder.join(version))?;
    }
    let [.., newest] = VERSIONS;
    for tool in ["etcdctl", "etcdutl"] {
        if !folder.join(newest).join(tool).exists() {
            compile(tool, &format!("go.etcd.io/etcd/{tool}/v3"), newest, &folder.join(newest))?;
        }
    }
    let mut tests = cargo_test(&[
        "--test",
        "engine",
        "--",
        "--ignored",
        "--nocapture",
        "interop::releases::",
        "interop::advice::",
        "interop::recipes::",
    ]);
    let ([old, _], [early, _]) = (etcd::debians()?, etcd::three_five()?);
    tests.env("ETCD", old).env("ETCD_3_5", early).env("ETCD_RECIPES", folder.join(newest));
    run(
        "real servers start from our exports, and follow our advice",
        tests.env("ETCD_RELEASES", folder),
    )
}

/// Returns the server of the last release in the list, which is built if it isn't there.
pub fn last() -> Result<PathBuf> {
    let [.., version] = VERSIONS;
    let folder = root().join(FOLDER).join(version);
    build(version, &folder).map(|()| folder.join("etcd"))
}

/// Builds a server into `folder`, unless it's there.
fn build(version: &str, folder: &Path) -> Result<()> {
    let printed = Command::new(folder.join("etcd")).arg("--version").output();
    let first_line = format!("etcd Version: {version}\n");
    if printed.is_ok_and(|printed| printed.stdout.starts_with(first_line.as_bytes())) {
        return Ok(());
    }
    compile("etcd", SERVER, version, folder)
}

/// Compiles one of etcd's Go modules into the program `name` in `folder`.
fn compile(name: &str, module: &str, version: &str, folder: &Path) -> Result<()> {
    if !succeeds(Command::new("go").arg("version")) {
        bail!("building etcd {version} needs Go 1.21 or later on PATH: https://go.dev/doc/install");
    }
    // Go fetches the toolchain that a release asks for
    fs::create_dir_all(folder)
        .and_then(|()| fs::write(folder.join("go.mod"), "module build\n\ngo 1.21\n"))?;
    let release = format!("{module}@v{version}");
    run(&format!("download {name} {version}"), go(folder).args(["get", &release]))?;
    // these servers only run for seconds, so a quick build matters more than a quick program
    let quick = ["-gcflags=all=-N -l -dwarf=false", "-ldflags=-s -w"];
    let what = format!("build {name} {version}");
    run(&what, go(folder).arg("build").args(quick).args(["-o", name, module]))
}

/// Returns Go in a folder, with a low priority where the system has `nice`.
pub fn go(folder: &Path) -> Command {
    let mut go = in_background("go");
    go.current_dir(folder);
    go
}
