//! Debian's packages. On other systems, each function fails with the names of what to install.

use crate::step::{is_ci, run, succeeds};
use anyhow::{Result, anyhow, bail, ensure};
use fs_err as fs;
use std::{
    io::{self, IsTerminal},
    path::Path,
    process::Command,
    sync::OnceLock,
};

/// Installs Debian packages, or returns an error that names them.
pub fn install(what: &str, packages: &[&str]) -> Result<()> {
    let mut args = vec!["install", "--yes", "--no-install-recommends"];
    args.extend(packages);
    let remedy =
        |e| anyhow!("{e}\nInstall {what} yourself: `apt-get install {}`.", args[3..].join(" "));
    update(what, packages)?;
    run(&format!("install {what}"), &mut as_root(what, &args)?).map_err(remedy)
}

/// Unpacks Debian packages into a folder without installing them.
pub fn unpack(what: &str, packages: &[&str], folder: &Path) -> Result<()> {
    fs::create_dir_all(folder)?;
    let mut download = Command::new("apt-get");
    download.arg("download").args(packages).current_dir(folder);
    if !succeeds(&mut download) {
        update(what, packages)?;
        run(&format!("download {what}"), &mut download)?;
    }
    unpack_downloaded(what, folder)
}

/// Unpacks the Debian packages that are in a folder.
pub fn unpack_downloaded(what: &str, folder: &Path) -> Result<()> {
    let files = fs::read_dir(folder)?;
    let files = files.flatten().map(|entry| entry.path());
    for file in files.filter(|path| path.extension().is_some_and(|e| e == "deb")) {
        let mut dpkg = Command::new("dpkg-deb");
        run(&format!("unpack {what} into .tools/"), dpkg.arg("-x").arg(&file).arg(folder))?;
    }
    Ok(())
}

/// Updates the list of Debian packages, once.
fn update(what: &str, packages: &[&str]) -> Result<()> {
    static FRESH: OnceLock<()> = OnceLock::new();
    if FRESH.get().is_some() {
        return Ok(());
    }
    let list = packages.join(" ");
    if !succeeds(Command::new("apt-get").arg("--version")) {
        bail!("install {what} with your system's package manager (on Debian: {list})");
    }
    run("refresh the list of packages", &mut as_root(what, &["update"])?)
        .map_err(|e| anyhow!("{e}\nInstall {what} yourself: `apt-get install {list}`."))?;
    FRESH.get_or_init(|| ());
    Ok(())
}

/// Returns `apt-get` as a command that runs as root. It asks before it uses `sudo`.
fn as_root(what: &str, args: &[&str]) -> Result<Command> {
    let is_root = Command::new("id").arg("-u").output()?.stdout == b"0\n";
    let line = format!("sudo apt-get {}", args.join(" "));
    ensure!(
        is_root || agrees(&format!("To get {what}, run `{line}`?"))?,
        "install {what} yourself, or run this task in a terminal and allow `{line}`"
    );
    let mut command = Command::new(if is_root { "apt-get" } else { "sudo" });
    command.args((!is_root).then_some("apt-get")).args(args);
    command.env("DEBIAN_FRONTEND", "noninteractive");
    Ok(command)
}

/// Asks a question. If no one is there, the answer is no.
fn agrees(question: &str) -> Result<bool> {
    if is_ci() || !io::stdin().is_terminal() {
        return Ok(false);
    }
    eprint!("{question} [y/N] ");
    let mut answer = String::new();
    io::stdin().read_line(&mut answer)?;
    Ok(["y", "yes"].contains(&answer.trim().to_lowercase().as_str()))
}
