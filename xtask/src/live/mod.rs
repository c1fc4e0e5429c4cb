//! The live cluster: `cargo xtask cluster` runs it, and `cargo xtask clients` judges it with other people's programs.

pub mod clients;
mod kubernetes;
mod robustness;
mod servers;

use crate::{
    page,
    step::{both, cargo, root, run, target_dir},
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

/// `cargo xtask package`: builds the page, and the program with that page inside.
pub fn package() -> Result<()> {
    page::dist(&[])?;
    run("compile the cluster", with_page(&mut release_build()))?;
    eprintln!("    {}  the live cluster and its page; copy it anywhere", built().display());
    Ok(())
}

/// Makes a build put the single file of `dist/` into the program.
pub fn with_page(build: &mut Command) -> &mut Command {
    build.env("ETCDSCOPE_PAGE", root().join("dist").join(page::single::NAME))
}

/// Compiles the program, and returns its path.
fn program() -> Result<PathBuf> {
    run("compile the cluster", &mut release_build())?;
    Ok(built())
}

fn release_build() -> Command {
    let mut build = cargo();
    build.args(["build", "--locked", "--release", "--package", "cluster"]);
    build
}

fn built() -> PathBuf {
    target_dir().join("release/etcdscope-cluster")
}
