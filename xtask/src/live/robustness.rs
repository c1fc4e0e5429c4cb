//! Runs the Go tests in `xtask/robustness`, in which etcd's own robustness checker judges the live cluster.
//! The checker has a model of etcd, so no real server runs beside ours.

use crate::{
    releases, setup,
    step::{root, run},
};
use anyhow::Result;
use std::process::Command;

/// Downloads the checker and vets the tests. That compiles most of etcd, so `cargo xtask vet` only checks their format.
pub fn install() -> Result<()> {
    setup::go()?;
    run("vet the robustness tests", go().args(["vet", "."]))
}

pub fn check() -> Result<()> {
    let mut tests = go();
    tests.args(["test", "-v", "-count=1", "-timeout=30m"]).env("ETCDSCOPE", super::built());
    run("etcd's robustness checker", &mut tests)
}

fn go() -> Command {
    releases::go(&root().join("xtask/robustness"))
}
