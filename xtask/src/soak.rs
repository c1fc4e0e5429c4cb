//! `cargo xtask soak`: runs thousands of seeded simulations with faults, and checks every rule at
//! every moment.
//!
//! A run that fails prints a text that the page opens. With `--wipes`, members lose their disks
//! too, and if a rule then breaks, the error must name the lost disk. `--rule pre-vote=off` finds
//! the smallest run that breaks a promise without that rule.

use crate::step::{cargo, run};
use anyhow::Result;

/// Builds the runs with optimisation and with all assertions, then starts them.
pub fn run_many(flags: &[String]) -> Result<()> {
    let mut soak = cargo();
    soak.args(["run", "--locked", "--profile", "soak", "--package", "engine", "--example", "soak"]);
    run("soak", soak.arg("--").args(flags))
}
