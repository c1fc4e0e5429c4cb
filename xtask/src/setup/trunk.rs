//! Installs trunk. Its release binary comes first, because that needs neither conda nor a compiler.
//! It's fetched with `curl` and unpacked with `tar`, which macOS and Windows have too.

use super::{installed, published, tools_dir};
use crate::step::run;
use anyhow::{Context, Result, anyhow, ensure};
use fs_err as fs;
use sha2::{Digest, Sha256};
use std::{
    env::{self, consts},
    path::{Path, PathBuf},
    process::Command,
};

/// `Trunk.toml` must allow this version, and [`archive`] has its checksums.
/// 0.22 builds the page too. But we don't have its checksums yet, and found no build at conda-forge,
/// so the tasks would have to compile it.
const VERSION: &str = "0.21.14";
const RELEASES: &str = "https://github.com/trunk-rs/trunk/releases/download";

/// A file of trunk's release, with the program inside.
struct Archive<'a> {
    name: &'a str,
    sha256: &'a str,
}

/// Returns the trunk to call, and installs it if it's missing.
pub fn install() -> Result<PathBuf> {
    if let Some(found) = installed("trunk", VERSION) {
        return Ok(found);
    }

    if let Some(archive) = archive()
        && let Err(error) = download(RELEASES, &archive, &tools_dir().join("bin"))
    {
        eprintln!("    {error:#}\n    Trying conda-forge and crates.io instead.");
    }

    // This finds the download, if it has arrived and runs on this system.
    published("trunk", VERSION, &["--no-default-features"]).map_err(|error| {
        anyhow!(
            "{error}\nGCC 16 can't compile this trunk. If that's your compiler, name another one, \
             such as `CC=gcc-15` or `CC=clang`, or install micromamba."
        )
    })
}

/// Returns the archive for this system. The release has each checksum in a file `NAME.sha256`.
/// They're pinned here, so that a replaced archive is refused as well as a damaged one.
fn archive() -> Option<Archive<'static>> {
    let (name, sha256) = match (consts::OS, consts::ARCH) {
        // the builds with musl don't depend on the system's C library
        ("linux", "x86_64") => (
            "trunk-x86_64-unknown-linux-musl.tar.gz",
            "a67f4054b249fe9acc5fabc25de1aebf19783aca3ad6ff64bf34d7da44d0ea20",
        ),
        ("linux", "aarch64") => (
            "trunk-aarch64-unknown-linux-musl.tar.gz",
            "e8e2a2bb423ce6702ab9f4f02f8c9ae99d790f0301f7634e986b2dd8706019cc",
        ),
        ("macos", "x86_64") => (
            "trunk-x86_64-apple-darwin.tar.gz",
            "f1ba0e3bbe24e0ae219c6d22c33e24e2825c1608dd27c2556e323495110f1a95",
        ),
        ("macos", "aarch64") => (
            "trunk-aarch64-apple-darwin.tar.gz",
            "764e299dd50d89442a4e96a236349f57961984b701e74d3dbdb39cd1c9f5101e",
        ),
        ("windows", "x86_64") => (
            "trunk-x86_64-pc-windows-msvc.zip",
            "cd6ac15b9daff0365e5695036791ef2ce3c63f61c014f5a8c532363266e4569c",
        ),
        _ => return None,
    };
    Some(Archive { name, sha256 })
}

/// Downloads an archive and unpacks it into a folder. Nothing is written unless the checksum fits.
fn download(releases: &str, archive: &Archive, folder: &Path) -> Result<()> {
    let url = format!("{releases}/v{VERSION}/{}", archive.name);
    let bytes = fetch(&url)?;
    let found = sha256(&bytes);
    ensure!(found == archive.sha256, "{url} has the checksum {found}, not {}", archive.sha256);

    let file = folder.join(archive.name);
    fs::create_dir_all(folder)?;
    fs::write(&file, bytes)?;
    let unpacked = run("unpack trunk", tar().args(["-xf", archive.name]).current_dir(folder));
    fs::remove_file(file)?;
    unpacked
}

fn fetch(url: &str) -> Result<Vec<u8>> {
    eprintln!("==> download {url}");
    let mut curl = Command::new("curl");
    curl.args(["--fail", "--location", "--silent", "--show-error"]);
    // a firewall may drop packets without an answer
    curl.args(["--connect-timeout", "10", "--speed-time", "20"]);

    let output = curl.arg(url).output().context("curl couldn't be started")?;
    ensure!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr).trim());
    Ok(output.stdout)
}

fn tar() -> Command {
    // Windows' own tar reads zip files. Git's may come first on PATH, and doesn't.
    match env::var_os("SystemRoot") {
        Some(windows) if cfg!(windows) => {
            Command::new(Path::new(&windows).join("System32/tar.exe"))
        }
        _ => Command::new("tar"),
    }
}

fn sha256(bytes: &[u8]) -> String {
    Sha256::digest(bytes).iter().map(|byte| format!("{byte:02x}")).collect()
}

#[cfg(test)]
#[cfg(unix)]
mod tests {
    use super::*;
    use crate::setup::version;
    use std::{
        fs::Permissions,
        io::{BufRead, BufReader, Write},
        net::TcpListener,
        os::unix::fs::PermissionsExt,
        thread,
    };
    use tempfile::tempdir;

    const NAME: &str = "trunk.tar.gz";

    /// Returns an archive with a script that answers like trunk.
    fn packed_script() -> Result<Vec<u8>> {
        let folder = tempdir()?;
        let script = folder.path().join("trunk");
        fs::write(&script, format!("#!/bin/sh\necho trunk {VERSION}\n"))?;
        fs::set_permissions(&script, Permissions::from_mode(0o755))?;
        Ok(tar().args(["-czf", "-", "trunk"]).current_dir(&folder).output()?.stdout)
    }

    /// Serves one archive behind a redirect, as GitHub does. Returns the server's address.
    fn serve(archive: Vec<u8>) -> Result<String> {
        let listener = TcpListener::bind("127.0.0.1:0")?;
        let address = format!("http://{}", listener.local_addr()?);
        thread::spawn(move || {
            for mut stream in listener.incoming().flatten() {
                let lines = BufReader::new(&stream).lines().map_while(Result::ok);
                let request: String = lines.take_while(|line| !line.is_empty()).collect();

                let (status, body): (_, &[u8]) = match request.split(' ').nth(1) {
                    Some("/asset") => ("200 OK", &archive),
                    Some(path) if path == format!("/v{VERSION}/{NAME}") => {
                        ("302 Found\r\nLocation: /asset", &[])
                    }
                    _ => ("404 Not Found", &[]),
                };
                let head = format!("HTTP/1.0 {status}\r\nContent-Length: {}\r\n\r\n", body.len());
                stream.write_all(&[head.as_bytes(), body].concat()).expect("curl reads it");
            }
        });
        Ok(address)
    }

    #[test]
    fn a_downloaded_trunk_runs() -> Result<()> {
        let (bytes, folder) = (packed_script()?, tempdir()?);
        let archive = Archive { name: NAME, sha256: &sha256(&bytes) };
        let bin = folder.path().join("bin");
        download(&serve(bytes)?, &archive, &bin)?;

        assert_eq!(version(&bin.join("trunk")).as_deref(), Some(VERSION));
        assert_eq!(fs::read_dir(bin)?.count(), 1, "the archive is removed");
        Ok(())
    }

    #[test]
    fn a_replaced_or_missing_archive_installs_nothing() -> Result<()> {
        let (server, folder) = (serve(packed_script()?)?, tempdir()?);
        for (name, reason) in [(NAME, "has the checksum"), ("gone.tar.gz", "error: 404")] {
            let archive = Archive { name, sha256: &sha256(b"another file") };
            let error = download(&server, &archive, folder.path()).unwrap_err();

            assert!(error.to_string().contains(reason), "{error}");
            assert_eq!(fs::read_dir(folder.path())?.count(), 0);
        }
        Ok(())
    }
}
