//! Compares the size of the page's download, compressed as web servers do, with the budget.

use crate::{
    setup::tool,
    step::{Outcome, root},
};
use std::{fs, io, path::Path, process::Command};

/// The most that a visitor may download until the first put is shown inside a member, in bytes after brotli.
const BUDGET: usize = 1_250_000;
/// The ends of those files' names. `e2e/tests/whole/page.rs` checks that the page needs no others.
const COUNTED: [&str; 5] = ["index.html", ".wasm", ".js", ".css", "words-en.txt"];

/// One file of the page.
struct Asset {
    name: String,
    raw: u64,
    brotli: usize,
}

/// `cargo xtask size`: prints the report, and fails if the download is above the budget.
pub fn check() -> Outcome {
    let total = weigh()?;
    if total > BUDGET {
        return Err(format!(
            "the download is {} bytes above the budget of {BUDGET}: docs/build.md says what \
             keeps it small",
            total - BUDGET
        ));
    }
    Ok(())
}

/// Prints one line for each file, then the total, which it also returns.
pub fn weigh() -> Outcome<usize> {
    let dist = root().join("dist");
    if !dist.join(crate::page::single::NAME).is_file() {
        return Err("dist/ has no release build: run `cargo xtask dist` first".into());
    }
    let assets = measure(&dist)?;
    for asset in &assets {
        println!("{:>9} raw {:>8} brotli  {}", asset.raw, asset.brotli, asset.name);
    }
    let total: usize = assets.iter().map(|asset| asset.brotli).sum();
    println!("download: {:.1} KB (budget {} KB)", total as f64 / 1000.0, BUDGET / 1000);
    Ok(total)
}

/// Measures the files that count in `dist`, the largest first.
fn measure(dist: &Path) -> Outcome<Vec<Asset>> {
    let (brotli, mut assets) = (tool("brotli")?, vec![]);
    for entry in fs::read_dir(dist).map_err(|e| format!("dist/: {e}"))?.flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        if COUNTED.iter().any(|end| name.ends_with(end)) {
            let failed = |e| format!("{name}: {e}");
            let raw = entry.metadata().map_err(failed)?.len();
            let brotli = compressed(&brotli, &entry.path()).map_err(failed)?;
            assets.push(Asset { name, raw, brotli });
        }
    }
    assets.sort_by(|a, b| b.brotli.cmp(&a.brotli).then(a.name.cmp(&b.name)));
    Ok(assets)
}

fn compressed(brotli: &Path, file: &Path) -> io::Result<usize> {
    let out = Command::new(brotli).stdin(fs::File::open(file)?).output()?;
    match out.status.success() && !out.stdout.is_empty() {
        true => Ok(out.stdout.len()),
        false => Err(io::Error::other(format!("brotli failed with {}", out.status))),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compression_is_real() {
        let (brotli, text) = (tool("brotli").unwrap(), root().join("LICENSE"));
        let raw = fs::read(&text).unwrap().len();
        assert!((raw / 10..raw / 2).contains(&compressed(&brotli, &text).unwrap()));
    }
}
