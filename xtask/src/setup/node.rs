//! Node.js, and the packages of `xtask/js`.

use crate::step::{root, run, succeeds};
use anyhow::{Result, ensure};
use fs_err as fs;
use std::{path::PathBuf, process::Command};

const NPM: &str = if cfg!(windows) { "npm.cmd" } else { "npm" };

/// `xtask/js/package.json` asks for the same.
const MAJOR_VERSION: u32 = 26;

/// Checks for Node.js and npm. Debian 12's are too old, so they aren't installed from there.
pub fn require() -> Result<()> {
    let is_new_enough =
        format!("process.exit(+(parseInt(process.versions.node) < {MAJOR_VERSION}))");
    ensure!(
        succeeds(Command::new("node").args(["--eval", &is_new_enough]))
            && succeeds(Command::new(NPM).arg("--version")),
        "this needs Node.js {MAJOR_VERSION} or later on PATH, with npm: https://nodejs.org/en/download"
    );
    Ok(())
}

/// Returns a command of npm that runs no script of a package.
pub fn npm(verb: &str) -> Result<Command> {
    require()?;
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
