//! Compares the size of the page's download, compressed as web servers do, with the budget.

use crate::step::{Outcome, root};
use std::{fs, io::Write, path::Path};

/// The most that program, glue and style may weigh together, in bytes after brotli. A second language and the texts of lessons
/// don't count because the page loads them on demand.
///
/// The budget was 900 KB at first. Transactions, compaction, watches, leases, locks and elections, with panels for watchers,
/// leases, clients and metrics, took 216 KB. Reading and reporting on data directories, with tar and gzip, took 75 KB; databases
/// written page by page, and their view, 40 KB; segments, failpoints and disk faults, with their words, 17 KB; restoring,
/// starting from files, and disks for etcd 3.4, 35 KB. The explanation of a request's outcome takes a few kilobytes of words; the
/// tour, the legend and the paths of all requests 13 KB; lessons and the language of their clauses 23 KB, without their texts;
/// support for a second language 15 KB, without its texts; search, small clusters within a text, short links, QR codes, frames
/// and saved pictures 47 KB together. Users, the quota, alarms, the gateway, alerts, and the readers of
/// real logs and directories took 115 KB; three more releases with their etcdctl and log lines, and the rehearsal of an upgrade,
/// 65 KB; branches, comparisons, odds and histories 60 KB; a member's map, its stories and the links into etcd's source 70 KB. The shell for runbooks is a module of its own, loaded on demand.
///
/// Some changes made the page smaller. Removing the names of functions, `opt-level = "s"` for the engine, and the browser's own
/// gzip saved 260 KB. Loading the panels' words with the first panel saved 25 KB, and sorted lists in place of maps with few
/// entries (`engine::base::collections::small`) 73 KB. Repacking the program (`repack.rs`), the browser's own sine and power, and shared
/// callbacks saved 44 KB together.
const BUDGET: usize = 1_300_000;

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
    if !dist.join(crate::single::NAME).is_file() {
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
