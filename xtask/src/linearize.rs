//! `cargo xtask linearize FILE…`: judges whether histories of clients' operations are linearizable.

use crate::step::example;
use anyhow::{Result, anyhow, bail};

/// Prints a verdict for each file, and ends with the judge's exit code.
pub fn judge(files: &[String]) -> Result<()> {
    if files.is_empty() {
        bail!("write `cargo xtask linearize FILE…`; docs/what-if.md has the format");
    }
    let status =
        example("linearize")?.args(files).status().map_err(|e| anyhow!("the judge: {e}"))?;
    std::process::exit(status.code().unwrap_or(2))
}
