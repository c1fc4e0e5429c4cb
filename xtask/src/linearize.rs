//! `cargo xtask linearize FILE…`: judges whether histories of clients' operations are linearizable.

use crate::{lessons::example, step::Outcome};

/// Prints a verdict for each file, and ends with the judge's exit code.
pub fn judge(files: &[String]) -> Outcome {
    if files.is_empty() {
        return Err("write `cargo xtask linearize FILE…`; docs/what-if.md has the format".into());
    }
    let status =
        example("linearize")?.args(files).status().map_err(|e| format!("the judge: {e}"))?;
    std::process::exit(status.code().unwrap_or(2))
}
