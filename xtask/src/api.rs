//! `cargo xtask api`: checks that programs written for the released engine still compile.

use crate::{
    setup,
    step::{cargo, cargo_test, root, run, target_dir},
};
use anyhow::{Context, Result};
use std::{
    path::{Path, PathBuf},
    process::Command,
};

/// The commit of the last release.
const RELEASED: &str = "1891b249";

pub fn check() -> Result<()> {
    let released = check_out().context("this needs the whole history: `git fetch --unshallow`")?;
    let mut types = cargo_test(&["--package=xtask", "--test=house", "--", "--ignored", "api::"]);
    types.env("API_RELEASED", describe(&released, "released")?);
    types.env("API_TODAY", describe(&root(), "today")?);
    run("compare the types of fields and signatures", &mut types)?;

    let mut semver = Command::new(setup::semver_checks()?);
    semver.args(["semver-checks", "--package", "engine", "--release-type", "minor"]);
    run(
        "cargo semver-checks",
        semver.arg("--baseline-root").arg(released.join("engine")).current_dir(root()),
    )
}

/// Returns a folder with the released sources.
fn check_out() -> Result<PathBuf> {
    let folder = root().join(".tools").join(RELEASED);
    if !folder.exists() {
        let mut clone = Command::new("git");
        run("clone", clone.args(["clone", "--quiet", "--shared"]).arg(root()).arg(&folder))?;
    }
    let mut git = Command::new("git");
    run("check out the release", git.args(["checkout", "--quiet", RELEASED]).current_dir(&folder))?;
    Ok(folder)
}

/// Lets rustdoc describe the engine of a workspace, and returns the file.
fn describe(workspace: &Path, name: &str) -> Result<PathBuf> {
    let folder = target_dir().join("api").join(name);
    let mut rustdoc = cargo();
    rustdoc
        .args(["rustdoc", "--locked", "--package", "engine", "--lib", "--target-dir"])
        .arg(&folder);
    // this format isn't stable, and cargo-semver-checks asks for it in the same way
    rustdoc.args([
        "--",
        "-Zunstable-options",
        "--output-format=json",
        "--document-hidden-items",
        "--cap-lints=allow",
    ]);
    run("describe the API", rustdoc.env("RUSTC_BOOTSTRAP", "1").current_dir(workspace))?;
    Ok(folder.join("doc/engine.json"))
}
