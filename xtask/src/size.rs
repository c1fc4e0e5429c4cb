//! Reports the size of the page's download, compressed with gzip as most web servers do.

use crate::step::root;
use anyhow::{Result, bail};
use flate2::{Compression, write::GzEncoder};
use fs_err as fs;
use std::{
    io::{self, Write},
    path::Path,
};

/// A larger download gets a warning, in bytes after gzip. It fails nothing.
const WARN_ABOVE: usize = 2_400_000;
/// The ends of the names of the files that a visitor needs until the first put is shown inside a member.
/// `web/e2e/tests/whole/page.rs` checks that the page needs no others.
const COUNTED: [&str; 4] = ["index.html", "_bg.wasm", ".js", ".css"];

/// One file of the page.
struct Asset {
    name: String,
    raw: usize,
    gzip: usize,
}

/// `cargo xtask size`: prints one line for each file, then the total.
pub fn report() -> Result<()> {
    let dist = root().join("dist");
    if !dist.join(crate::page::single::NAME).is_file() {
        bail!("dist/ has no release build: run `cargo xtask dist` first");
    }
    let assets = measure(&dist)?;
    for asset in &assets {
        println!("{:>9} raw {:>8} gzip  {}", asset.raw, asset.gzip, asset.name);
    }
    println!("{}", summary(assets.iter().map(|asset| asset.gzip).sum()));
    Ok(())
}

fn summary(total: usize) -> String {
    let line = format!("download: {} KB with gzip", total.div_ceil(1000));
    if total > WARN_ABOVE {
        format!("{line}\nwarning: that's more than {} KB", WARN_ABOVE / 1000)
    } else {
        line
    }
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
    fn only_a_large_download_gets_a_warning() {
        assert_eq!(summary(2_400_000), "download: 2400 KB with gzip");
        assert!(summary(2_400_001).ends_with("warning: that's more than 2400 KB"));
    }
}
