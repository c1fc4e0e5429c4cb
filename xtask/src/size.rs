//! Measures the size of the page's download, compressed with gzip as most web servers do.

use crate::step::root;
use anyhow::{Result, bail, ensure};
use flate2::{Compression, write::GzEncoder};
use fs_err as fs;
use std::{
    io::{self, Write},
    path::Path,
};

/// A larger download isn't published, in bytes after gzip.
const LIMIT: usize = 3_000_000;
/// The ends of the names of the files that a visitor needs until the first put is shown inside a member.
/// `web/e2e/tests/whole/page.rs` checks that the page needs no others.
const COUNTED: [&str; 4] = ["index.html", "_bg.wasm", ".js", ".css"];

/// One file of the page.
struct Asset {
    name: String,
    raw: usize,
    gzip: usize,
}

/// `cargo xtask size`: prints the size, and fails above the limit.
pub fn check() -> Result<()> {
    check_limit(report()?)
}

/// Prints one line for each file, then the total, and returns that.
pub fn report() -> Result<usize> {
    let dist = root().join("dist");
    if !dist.join(crate::page::single::NAME).is_file() {
        bail!("dist/ has no release build: run `cargo xtask dist` first");
    }

    let assets = measure(&dist)?;
    for asset in &assets {
        println!("{:>9} raw {:>8} gzip  {}", asset.raw, asset.gzip, asset.name);
    }
    let total: usize = assets.iter().map(|asset| asset.gzip).sum();
    println!(
        "download: {} KB with gzip, and the limit is {} KB",
        total.div_ceil(1000),
        LIMIT / 1000
    );
    Ok(total)
}

fn check_limit(total: usize) -> Result<()> {
    ensure!(
        total <= LIMIT,
        "the download is {total} bytes with gzip, and at most {LIMIT} are published. Make the page smaller, or load \
         a part on demand.\nOther tasks leave a larger build in dist/, so measure after `cargo xtask dist`."
    );
    Ok(())
}

/// Measures the files that count in `dist`, the largest first.
fn measure(dist: &Path) -> io::Result<Vec<Asset>> {
    let mut assets = Vec::new();
    for entry in fs::read_dir(dist)?.flatten() {
        let name = entry.file_name().to_string_lossy().into_owned();
        if COUNTED.iter().any(|end| name.ends_with(end)) {
            let bytes = fs::read(entry.path())?;
            assets.push(Asset { name, raw: bytes.len(), gzip: compressed(&bytes)? });
        }
    }
    assets.sort_by(|a, b| b.gzip.cmp(&a.gzip).then(a.name.cmp(&b.name)));
    Ok(assets)
}

fn compressed(bytes: &[u8]) -> io::Result<usize> {
    let mut gzip = GzEncoder::new(Vec::new(), Compression::best());
    gzip.write_all(bytes)?;
    Ok(gzip.finish()?.len())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn compression_is_real() {
        let text = fs::read(root().join("LICENSE")).unwrap();
        assert!((text.len() / 10..text.len() / 2).contains(&compressed(&text).unwrap()));
    }

    #[test]
    fn a_download_above_three_megabytes_fails() {
        assert!(check_limit(3_000_000).is_ok());
        let error = check_limit(3_000_001).unwrap_err().to_string();
        assert!(error.starts_with("the download is 3000001 bytes"), "{error}");
    }
}
