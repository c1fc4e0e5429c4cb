//! The live cluster: `cargo xtask cluster` runs it, and `cargo xtask clients` judges it with other people's programs.

pub mod clients;
mod kubernetes;
mod robustness;
mod servers;

use crate::{
    page,
    step::{both, cargo, run, target_dir},
};
use anyhow::Result;
use std::{path::PathBuf, process::Command};

/// Builds the program and the page, and runs the program with these flags.
pub fn cluster(flags: &[String]) -> Result<()> {
    let has_page = flags
        .iter()
        .any(|it| ["--page", "--help", "-h"].contains(&it.split('=').next().unwrap_or(it)));
    // the page repeats the program's run, so both need the same engine
    let (page, program) =
        both(|| if has_page { Ok(()) } else { page::build(page::Build::Local, &[]) }, program);
    let program = page.and(program)?;
    run("the cluster (Ctrl-C ends it)", Command::new(program).args(flags))
}

/// Compiles the program, and returns its path.
fn program() -> Result<PathBuf> {
    let mut build = cargo();
    run(
        "compile the cluster",
        build.args(["build", "--locked", "--release", "--package", "cluster"]),
    )?;
    Ok(built())
}

fn built() -> PathBuf {
    target_dir().join("release/etcdscope-cluster")
}
