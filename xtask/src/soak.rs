//! `cargo xtask soak`: runs thousands of seeded simulations with faults, and checks every rule at every moment.

use crate::step::{cargo, run};
use anyhow::Result;

/// Builds the runs with optimisation and with all assertions, then starts them.
pub fn run_many(flags: &[String]) -> Result<()> {
    let mut soak = cargo();
    soak.args(["run", "--locked", "--profile", "soak", "--package", "engine", "--example", "soak"]);
    run("soak", soak.arg("--").args(flags))
}
