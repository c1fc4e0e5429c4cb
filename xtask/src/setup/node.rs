//! Node.js, and the packages of `xtask/js`.

use super::apt;
use crate::step::{root, run, succeeds};
use anyhow::Result;
use fs_err as fs;
use std::{path::PathBuf, process::Command};

const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

pub fn install() -> Result<()> {
    if ["node", NPM].iter().all(|tool| succeeds(Command::new(tool).arg("--version"))) {
        return Ok(());
    }
    apt::install("Node.js and npm", &["nodejs", "npm"])
}

/// Returns a command of npm that runs no script of a package.
pub fn npm(verb: &str) -> Result<Command> {
    install()?;
    let mut npm = Command::new(NPM);
    npm.args([verb, "--ignore-scripts", "--no-audit", "--no-fund"]);
    Ok(npm)
}

/// Installs axe-core, ESLint and TypeScript in the versions of the lock file. Returns their folder.
pub fn packages() -> Result<PathBuf> {
    let folder = root().join("xtask/js");
    let wanted = fs::read(folder.join("package-lock.json"))?;
    let installed = folder.join("node_modules/.lock-copy");
    if !fs::read(&installed).is_ok_and(|have| have == wanted) {
        run("fetch the packages of xtask/js", npm("ci")?.current_dir(&folder))?;
        fs::write(installed, wanted)?;
    }
    Ok(folder.join("node_modules"))
}
