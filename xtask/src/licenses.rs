//! `cargo xtask licenses`: collects the licences of the crates in the page and in the live cluster, with cargo-about. The result is
//! committed, so that a build needs no further tool. A test fails if it lacks a crate.

use crate::{
    setup,
    step::{cargo, root, run},
};
use anyhow::Result;
use fs_err as fs;
use std::process::Command;

/// The folders of the two programs of the page. Each has its list in `static/licenses`.
const PROGRAMS: [&str; 2] = ["web", "web/shell"];

/// The systems for which a release has the live cluster.
const SYSTEMS: [&str; 3] =
    ["x86_64-unknown-linux-gnu", "aarch64-apple-darwin", "x86_64-pc-windows-msvc"];

fn list(program: &str) -> String {
    format!("static/licenses/{}.txt", program.trim_start_matches("web/"))
}

/// Rewrites the lists.
pub fn collect() -> Result<()> {
    run("fetch the crates", cargo().args(["fetch", "--locked"]))?;
    let of_page = PROGRAMS.map(|program| (program, &[setup::WASM][..]));
    for (program, targets) in of_page.into_iter().chain([("cluster", &SYSTEMS[..])]) {
        let mut about = Command::new(setup::about()?);
        about.args(["generate", "--frozen", "--fail"]);
        about.args(targets.iter().flat_map(|target| ["--target", target]));
        about.args(["--manifest-path", &format!("{program}/Cargo.toml")]);
        about.args(["--config", "static/licenses/about.toml", "--output-file", &list(program)]);
        run("collect licences", about.arg("static/licenses/about.hbs").current_dir(root()))?;
    }
    Ok(())
}

/// Returns what the page carries: our notice, our licence, and those of the crates.
pub fn text() -> Result<String> {
    let names = ["NOTICE", "LICENSE"].map(String::from).into_iter().chain(PROGRAMS.map(list));
    let read = |name| fs::read_to_string(root().join(&name));
    Ok(names.map(read).collect::<Result<Vec<_>, _>>()?.join("\n\n"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_page_carries_the_licence_of_each_of_its_crates() {
        assert_listed(
            &["--package=web", "--package=shell"],
            setup::WASM,
            &text().expect("it's there"),
        );
    }

    #[test]
    fn the_live_cluster_has_the_licence_of_each_of_its_crates() {
        let text = fs::read_to_string(root().join(list("cluster"))).expect("it's there");
        assert_listed(&["--package=cluster"], SYSTEMS[0], &text);
    }

    fn assert_listed(packages: &[&str], target: &str, text: &str) {
        let mut tree = cargo();
        tree.args(["tree", "--locked", "--target", target]).args(packages);
        let tree = tree
            .args(["--edges", "normal,no-proc-macro", "--prefix", "none"])
            .output()
            .expect("cargo runs");
        let tree = String::from_utf8_lossy(&tree.stdout);
        // our own crates have their folder after the version
        let theirs = tree
            .lines()
            .map(|line| line.trim_end_matches(" (*)"))
            .filter(|line| line.split(' ').count() == 2);
        let theirs: Vec<_> = theirs.collect();
        assert!(theirs.len() > 20, "{tree}");
        let missing: Vec<_> =
            theirs.iter().filter(|name| !text.contains(&format!("  {name}\n"))).collect();
        assert!(missing.is_empty(), "run `cargo xtask licenses`: {missing:?}");
    }
}
