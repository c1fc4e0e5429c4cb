//! Compares the size of the page's download, compressed as web servers do, with the budget.

use crate::step::{Outcome, root};
use std::{fs, io::Write, path::Path};

/// The most that program, glue and style may weigh together, in bytes after brotli. A second language and the texts of lessons
/// don't count because the page loads them on demand. Nor do the shell for runbooks and the words of the panels.
const BUDGET: usize = 1_315_000;

/// One file of the page.
struct Asset {
    name: String,
    raw: usize,
    brotli: usize,
}

/// `cargo xtask size`: prints the report, and fails if the download is above the budget.
pub fn check() -> Outcome {
    let total = weigh()?;
    if total > BUDGET {
        return Err(format!(
            "the download is {} bytes above the budget of {BUDGET}: make it smaller, or raise \
             BUDGET in xtask/src/size.rs and say why",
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

/// Measures program, glue and style in `dist`, the largest first.
fn measure(dist: &Path) -> Outcome<Vec<Asset>> {
    let mut assets = vec![];
    for entry in fs::read_dir(dist).map_err(|e| format!("dist/: {e}"))?.flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        if [".wasm", ".js", ".css"].iter().any(|end| name.ends_with(end)) {
            let bytes = fs::read(entry.path()).map_err(|e| format!("{name}: {e}"))?;
            assets.push(Asset { name, raw: bytes.len(), brotli: compressed(&bytes)? });
        }
    }
    assets.sort_by(|a, b| b.brotli.cmp(&a.brotli).then(a.name.cmp(&b.name)));
    Ok(assets)
}

fn compressed(bytes: &[u8]) -> Outcome<usize> {
    let mut out = Vec::new();
    let mut brotli = brotli::CompressorWriter::new(&mut out, 1 << 16, 11, 22);
    brotli.write_all(bytes).map_err(|e| e.to_string())?;
    drop(brotli);
    Ok(out.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compression_is_real() {
        let text = "etcd ".repeat(1000);
        assert!(compressed(text.as_bytes()).unwrap() < 100);
        assert!(compressed(b"x").unwrap() > 0);
    }
}
