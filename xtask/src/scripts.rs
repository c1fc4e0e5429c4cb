//! `cargo xtask scripts`: lints all JavaScript, and checks the types of what the page ships.

use crate::{
    setup::node,
    step::{root, run},
};
use anyhow::Result;
use std::process::Command;

pub fn check() -> Result<()> {
    let packages = node::packages()?;
    let tool = |script: &str| {
        let mut node = Command::new("node");
        node.arg(packages.join(script)).current_dir(root());
        node
    };
    run("ESLint", tool("eslint/bin/eslint.js").args(["--config", "xtask/js/eslint.config.mjs"]))?;
    // a page and a worker have different globals
    for project in ["xtask/js/tsconfig.json", "xtask/js/tsconfig.workers.json"] {
        run("TypeScript", tool("typescript/bin/tsc").args(["--project", project]))?;
    }
    Ok(())
}
