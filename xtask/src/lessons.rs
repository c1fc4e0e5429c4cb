//! `cargo xtask lesson check FILE…`: plays lessons and lists what isn't true.

use crate::step::{example, run};
use anyhow::Result;
use std::path::PathBuf;

pub fn check(files: &[PathBuf]) -> Result<()> {
    run("play the lessons", example("lesson")?.args(files))
}
