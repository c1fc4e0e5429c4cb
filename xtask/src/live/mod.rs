//! The live cluster: `cargo xtask cluster` runs it, and `cargo xtask clients` judges it with other people's programs.

pub mod clients;
mod kubernetes;
mod servers;

use crate::{
    page,
    setup::{Tools, target_dir},
    step::{Outcome, cargo, run},
};
use std::{path::PathBuf, process::Command, thread};

/// Builds the program and the page, and runs the program with these flags.
pub fn cluster(flags: &[String]) -> Outcome {
    let has_page = flags
        .iter()
        .any(|it| ["--page", "--help", "-h"].contains(&it.split('=').next().unwrap_or(it)));
    let program = thread::scope(|scope| {
        let program = scope.spawn(program);
        // the page repeats the program's run, so both need the same engine
        if !has_page {
            page::build(&Tools::ready()?, &["--release".into()])?;
        }
        program.join().unwrap_or_else(|_| Err("the program couldn't be compiled".into()))
    })?;
    run("the cluster (Ctrl-C ends it)", Command::new(program).args(flags))
}

/// Compiles the program, and returns its path.
fn program() -> Outcome<PathBuf> {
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
