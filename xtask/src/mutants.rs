//! `cargo xtask mutants`: plants small bugs in the engine, one at a time, and reports which of them
//! the tests catch. cargo-mutants makes the bugs and runs the tests. This file draws the sample and
//! counts.
//!
//! `.cargo/mutants.toml` says where bugs are planted. `--in-diff HEAD~1` plants them only in your
//! changes, and `--in etcd/raft` only in that folder of `engine/src`. If no test catches one, write
//! a test, unless the bug changes nothing that matters, such as a length that only saves memory. CI
//! doesn't run this task.

use crate::{
    setup,
    step::{root, target_dir},
};
use anyhow::{Context, Result, bail};
use fs_err as fs;
use std::{
    collections::{BTreeMap, BTreeSet},
    env,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

/// The command's flags.
#[derive(clap::Args, Debug, PartialEq)]
pub struct Flags {
    /// The number of bugs. Without it, all are planted.
    #[arg(long)]
    sample: Option<usize>,
    #[arg(long, default_value_t = 0)]
    seed: u64,
    /// Plant bugs only in lines that differ from this commit.
    #[arg(long)]
    in_diff: Option<String>,
    /// Plant bugs only in this folder or file of `engine/src`.
    #[arg(long = "in")]
    within: Option<String>,
}

/// Git's tree without any file. Every line differs from it.
const EMPTY_TREE: &str = "4b825dc642cb6eb9a060e54bf8d69288fbee4904";

/// Plants the bugs and prints the result. Bugs that survive are reported, but they aren't a failure.
pub fn run(flags: &Flags) -> Result<()> {
    let sources = sources(flags.within.as_deref())?;
    let tool = setup::mutants()?;
    let folder = target_dir().join("mutants");
    fs::create_dir_all(&folder)?;
    let mut only = Vec::new();
    // A folder is selected with a diff too, because cargo-mutants respects that for every kind of bug: see `selectable`.
    if flags.in_diff.is_some() || flags.within.is_some() {
        let revision = flags.in_diff.as_deref().unwrap_or(EMPTY_TREE);
        only = vec!["--in-diff".to_string(), diff(&folder, revision, &sources)?];
    }
    let mut names = list(&tool, &only)?;
    let all = names.len();
    if let Some(sample) = flags.sample {
        names = draw(selectable(names), sample, flags.seed);
        only = selection(&folder, &names)?;
    }
    println!("{} of {all} bugs", names.len());
    if names.is_empty() {
        return Ok(());
    }
    if flags.sample.is_some() && list(&tool, &only)? != names {
        bail!("cargo-mutants would plant different bugs from the ones that were drawn");
    }
    let mut mutants = Command::new(&tool);
    mutants.args(["mutants", "--jobs", "1", "--colors", "never", "--output"]).arg(&folder);
    mutants.args(&only).current_dir(root());
    // All builds share one folder, so that only the code with the bug is compiled again.
    mutants.env("CARGO_TARGET_DIR", folder.join("build"));
    // Forty fault runs catch as many bugs as thousands, which are for `cargo xtask soak`.
    mutants.env("FAULT_RUNS", env::var("FAULT_RUNS").unwrap_or("40".into()));
    let status = mutants.status()?;
    // 0: all caught; 2: some survived; 3: some ran into the timeout. Any other code means that cargo-mutants failed.
    if !matches!(status.code(), Some(0 | 2 | 3)) {
        bail!("cargo-mutants ended with {status}");
    }
    report(&folder.join("mutants.out"))
}

/// Returns the path from the workspace's root of the sources that get bugs.
fn sources(within: Option<&str>) -> Result<String> {
    let within = within.unwrap_or_default();
    let path = format!("engine/src/{}", within.trim_start_matches("engine/src/"));
    if within.contains("..") || !root().join(&path).exists() {
        bail!(
            "--in needs a folder or a file of engine/src, such as etcd/ or etcd/raft/, not {within}"
        );
    }
    Ok(path)
}

/// Lists the names of all bugs that can be planted.
fn list(tool: &Path, only: &[String]) -> Result<Vec<String>> {
    let mut list = Command::new(tool);
    list.args(["mutants", "--list", "--colors", "never"]).args(only).current_dir(root());
    let out = list.stderr(Stdio::inherit()).output()?;
    if !out.status.success() {
        bail!("cargo-mutants --list ended with {}", out.status);
    }
    Ok(String::from_utf8_lossy(&out.stdout).lines().map(String::from).collect())
}

/// Writes the difference of these sources from a commit to a file and returns its path.
fn diff(folder: &Path, revision: &str, sources: &str) -> Result<String> {
    let mut git = Command::new("git");
    git.args(["diff", "--no-color", revision, "--", sources]).current_dir(root());
    let out = git.output().context("git")?;
    if !out.status.success() {
        bail!("git diff: {}", String::from_utf8_lossy(&out.stderr));
    }
    let file = folder.join("in.diff");
    fs::write(&file, out.stdout)?;
    Ok(file.to_string_lossy().into_owned())
}

/// Returns the bugs that can be selected one by one. cargo-mutants 27.1.0 ignores `--re` for bugs that delete a field of a
/// struct, so they would always be planted too. It does respect a list of lines for every kind of bug. So a sample contains
/// neither these bugs nor any other bug on the same line.
fn selectable(names: Vec<String>) -> Vec<String> {
    let fields: BTreeSet<(String, usize)> =
        names.iter().filter(|name| name.contains(DELETES_FIELD)).filter_map(|n| place(n)).collect();
    names.into_iter().filter(|name| place(name).is_some_and(|at| !fields.contains(&at))).collect()
}

const DELETES_FIELD: &str = ": delete field ";

/// Returns the file and the line of `engine/src/etcd/raft/log/mod.rs:70:9: replace …`.
fn place(name: &str) -> Option<(String, usize)> {
    let mut parts = name.splitn(3, ':');
    Some((parts.next()?.to_string(), parts.next()?.parse().ok()?))
}

/// Returns the flags that select these bugs: their names, and a diff in which exactly their lines have changed.
fn selection(folder: &Path, names: &[String]) -> Result<Vec<String>> {
    let mut lines: BTreeMap<String, BTreeSet<usize>> = BTreeMap::new();
    for (file, line) in names.iter().filter_map(|name| place(name)) {
        lines.entry(file).or_default().insert(line);
    }
    let mut changed = String::new();
    for (file, lines) in lines {
        let text = fs::read_to_string(root().join(&file))?;
        changed += &format!("--- a/{file}\n+++ b/{file}\n");
        for line in lines {
            let is = text.lines().nth(line - 1).unwrap_or_default();
            changed += &format!("@@ -{line},1 +{line},1 @@\n-\n+{is}\n");
        }
    }
    let file = folder.join("sample.diff");
    fs::write(&file, changed)?;
    let mut flags = vec!["--in-diff".to_string(), file.to_string_lossy().into_owned()];
    flags.extend(names.iter().flat_map(|name| ["--re".into(), format!("^{}$", escape(name))]));
    Ok(flags)
}

/// Draws `sample` names at random, using the seed, and keeps their order.
fn draw(mut names: Vec<String>, sample: usize, seed: u64) -> Vec<String> {
    let mut state = seed;
    let mut places: Vec<usize> = (0..names.len()).collect();
    let drawn = sample.min(places.len());
    for at in 0..drawn {
        let other = at + (next(&mut state) % (places.len() - at) as u64) as usize;
        places.swap(at, other);
    }
    places.truncate(drawn);
    places.sort_unstable();
    places.into_iter().map(|place| std::mem::take(&mut names[place])).collect()
}

/// SplitMix64.
fn next(state: &mut u64) -> u64 {
    *state = state.wrapping_add(0x9e37_79b9_7f4a_7c15);
    let mut z = *state;
    z = (z ^ (z >> 30)).wrapping_mul(0xbf58_476d_1ce4_e5b9);
    z = (z ^ (z >> 27)).wrapping_mul(0x94d0_49bb_1331_11eb);
    z ^ (z >> 31)
}

/// Returns a regular expression that matches only this name.
fn escape(name: &str) -> String {
    let mut escaped = String::new();
    for c in name.chars() {
        if r"\.+*?()|[]{}^$#&-~".contains(c) {
            escaped.push('\\');
        }
        escaped.push(c);
    }
    escaped
}

/// Prints the counts for each area, and the name of each bug that survived.
fn report(out: &Path) -> Result<()> {
    let mut areas: BTreeMap<String, [usize; 4]> = BTreeMap::new();
    let mut survived = vec![];
    for (at, file) in ["caught.txt", "timeout.txt", "missed.txt", "unviable.txt"].iter().enumerate()
    {
        let path: PathBuf = out.join(file);
        let text = fs::read_to_string(&path)?;
        for name in text.lines() {
            areas.entry(area(name).to_string()).or_default()[at] += 1;
            if *file == "missed.txt" {
                survived.push(name.to_string());
            }
        }
    }
    println!("\n{:<10} caught timeout survived unviable", "area");
    let mut total = [0; 4];
    for (area, counts) in &areas {
        row(area, counts);
        total.iter_mut().zip(counts).for_each(|(sum, count)| *sum += count);
    }
    row("all", &total);
    for name in survived {
        println!("survived: {name}");
    }
    Ok(())
}

fn row(name: &str, [caught, timeout, survived, unviable]: &[usize; 4]) {
    println!("{name:<10} {caught:>6} {timeout:>7} {survived:>8} {unviable:>8}");
}

/// Returns `raft` for `engine/src/etcd/raft/log/mod.rs:70:9: replace …`.
fn area(name: &str) -> &str {
    let inner = name.split_once("/src/").map_or(name, |(_, inner)| inner);
    let inner = ["etcd/", "lab/"].iter().find_map(|it| inner.strip_prefix(it)).unwrap_or(inner);
    inner.split(['/', '.', ':']).next().unwrap_or(inner)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(count: usize) -> Vec<String> {
        (0..count)
            .map(|n| format!("engine/src/etcd/raft/log/mod.rs:{n}:1: replace > with < in f"))
            .collect()
    }

    #[test]
    fn a_sample_depends_on_its_seed_alone() {
        let four = draw(names(500), 60, 4);
        assert_eq!(four.len(), 60);
        assert_eq!(four, draw(names(500), 60, 4));
        assert_ne!(four, draw(names(500), 60, 5));
        let mut once = four.clone();
        once.dedup();
        assert_eq!(once, four, "each once");
        assert_eq!(draw(names(3), 60, 4), names(3));
    }

    #[test]
    fn a_bug_that_cannot_be_planted_alone_is_not_drawn() {
        let field = "a.rs:3:9: delete field x from struct X expression in f".to_string();
        let beside = "a.rs:3:12: replace + with - in f".to_string();
        let kept = ["a.rs:4:12: replace + with - in f", "b.rs:3:12: replace + with - in f"];
        let kept: Vec<String> = kept.map(String::from).into();
        let all = [vec![field, beside], kept.clone()].concat();
        assert_eq!(selectable(all), kept);
    }

    #[test]
    fn a_name_is_taken_literally() {
        assert_eq!(
            escape("a.rs:1:2: replace f -> Option<&T> with None"),
            r"a\.rs:1:2: replace f \-> Option<\&T> with None"
        );
        assert_eq!(area("engine/src/etcd/raft/log/mod.rs:70:9: replace x"), "raft");
    }

    #[test]
    fn bugs_can_be_limited_to_a_folder_of_the_engine() {
        assert_eq!(sources(None).unwrap(), "engine/src/");
        for within in ["etcd/", "engine/src/etcd/"] {
            assert_eq!(sources(Some(within)).unwrap(), "engine/src/etcd/");
        }
        for wrong in ["raft/", "../tests"] {
            assert!(sources(Some(wrong)).is_err_and(|why| why.to_string().ends_with(wrong)));
        }
    }

    #[test]
    fn the_configuration_names_only_files_that_exist() {
        let text = include_str!("../../.cargo/mutants.toml");
        for path in text.split('"').filter(|part| part.starts_with("engine/src/")) {
            let before_glob = path.split('*').next().unwrap_or(path);
            assert!(root().join(before_glob).exists(), "{path} isn't there");
        }
    }
}
