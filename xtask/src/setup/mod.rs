//! Checks which tools the tasks need, and installs the missing ones.
//!
//! Versions are pinned: Rust in rust-toolchain.toml, wasm-bindgen in Cargo.lock through the crate `tools`, npm's packages in
//! xtask/js/package-lock.json, and the others in this folder. Browsers come from the system.

mod apt;
pub mod browsers;
pub mod etcd;
pub mod node;
mod trunk;
pub mod wasm_opt;

use crate::step::{cargo, program, root, run, succeeds, target_dir};
use anyhow::{Context, Result, anyhow, bail, ensure};
use std::{
    env,
    ffi::OsString,
    path::{Path, PathBuf},
    process::{Command, Stdio},
};

/// The version of cargo-mutants, which only `cargo xtask mutants` needs.
const MUTANTS: &str = "27.1.0";
/// The version of cargo-about, which only `cargo xtask licenses` needs.
const ABOUT: &str = "0.9.3";
/// The target for which the page is compiled.
pub const WASM: &str = "wasm32-unknown-unknown";

/// The tools that build the page.
pub struct Tools {
    /// PATH with the pinned wasm-bindgen first, because trunk takes the first one if its version fits.
    pub path: OsString,
    /// The trunk program to call.
    pub trunk: PathBuf,
    /// The folder of wasm-bindgen.
    pub bin: PathBuf,
}

impl Tools {
    /// Installs whatever is missing to build the page.
    pub fn ready(is_for_edits: bool) -> Result<Tools> {
        wasm_target()?;
        let trunk = trunk::install()?;

        // Optimising wasm-bindgen takes longer than one slow run, so it only pays if it runs after
        // every edit. Neither profile is that of the page beside it, which holds cargo's lock.
        let profile = if is_for_edits { "local" } else { "xtask" };
        let mut build = cargo();
        build.args(["build", "--locked", "--profile", profile, "--package", "tools"]);
        run("compile wasm-bindgen", &mut build)?;

        let bin = target_dir().join(profile);
        let old = env::var_os("PATH").unwrap_or_default();
        let path = env::join_paths([bin.clone()].into_iter().chain(env::split_paths(&old)))
            .map_err(|e| anyhow!("PATH cannot be extended: {e}"))?;
        Ok(Tools { path, trunk, bin })
    }

    /// Returns a trunk command without its arguments.
    pub fn trunk(&self) -> Command {
        let mut trunk = Command::new(&self.trunk);
        // trunk reads NO_COLOR as a boolean flag and refuses the usual NO_COLOR=1
        trunk.env("PATH", &self.path).env_remove("NO_COLOR").current_dir(root());
        trunk
    }
}

/// Installs everything that `.ci/run` needs. It continues after a failure, because only Debian has all of it.
pub fn everything() -> Result<()> {
    let results = [
        components(),
        bash(),
        go(),
        node::packages().map(drop),
        browsers::chromium(),
        browsers::firefox().map(drop),
        browsers::webkit(),
        browsers::librsvg(),
        etcd::debians().map(drop),
        etcd::three_five().map(drop),
        wasm_opt::command().map(drop),
        wasm_target(),
        trunk::install().map(drop),
    ];
    let errors: Vec<String> =
        results.into_iter().filter_map(Result::err).map(|e| format!("{e:#}")).collect();
    ensure!(errors.is_empty(), errors.join("\n"));
    Ok(())
}

/// Checks for the bash and GNU's tools with which our shell and our etcdctl are compared.
pub fn bash() -> Result<()> {
    let has_bash = cfg!(target_os = "linux") && succeeds(Command::new("bash").arg("--version"));
    ensure!(has_bash, "the comparisons with real programs need Linux and bash");
    if succeeds(Command::new("jq").arg("--version")) { Ok(()) } else { apt::install("jq", &["jq"]) }
}

/// Checks for Go. Debian 12's is too old, so it isn't installed from there.
pub fn go() -> Result<()> {
    let has_go = succeeds(Command::new("go").arg("version"));
    ensure!(
        has_go,
        "the course's programs need Go 1.27 or later on PATH: https://go.dev/doc/install"
    );
    Ok(())
}

/// Installs Rust's target for WebAssembly.
pub fn wasm_target() -> Result<()> {
    let has = || {
        let mut rustc = Command::new("rustc");
        rustc.args(["--print", "target-libdir", "--target", WASM]).current_dir(root());
        let out = rustc.stderr(Stdio::null()).output().ok();
        out.is_some_and(|o| Path::new(String::from_utf8_lossy(&o.stdout).trim()).is_dir())
    };
    if has() {
        return Ok(());
    }
    let mut add = Command::new("rustup");
    add.args(["target", "add", WASM]).current_dir(root());
    let added = run("add the WebAssembly target to Rust", &mut add);
    if has() {
        return Ok(());
    }
    let why = added.err().unwrap_or_else(|| anyhow!("rustc still doesn't have this target"));
    bail!(
        "{why}\nThe page needs Rust's target {WASM}. With rustup (https://rustup.rs): `rustup target \
         add {WASM}`; otherwise install your distribution's package of that target."
    )
}

/// Installs clippy and rustfmt.
pub fn components() -> Result<()> {
    let has = |tool: &str| succeeds(cargo().args([tool, "--version"]));
    if has("fmt") && has("clippy") {
        return Ok(());
    }
    let mut add = Command::new("rustup");
    add.args(["component", "add", "clippy", "rustfmt"]).current_dir(root());
    run("add clippy and rustfmt to Rust", &mut add).map_err(|e| {
        anyhow!("{e}\nInstall them with rustup: `rustup component add clippy rustfmt`.")
    })
}

/// Installs cargo-mutants, which plants bugs.
pub fn mutants() -> Result<PathBuf> {
    published("cargo-mutants", MUTANTS, &[])
}

/// Installs cargo-about, which collects licences.
pub fn about() -> Result<PathBuf> {
    published("cargo-about", ABOUT, &["--features", "cli"])
}

/// Returns the folder of the tools that we've installed.
fn tools_dir() -> PathBuf {
    root().join(".tools")
}

/// Returns a program if it's there in this version: the one on PATH, or our own copy.
fn installed(name: &str, wanted: &str) -> Option<PathBuf> {
    let own = tools_dir();
    let places =
        [name.into(), program(&own.join("bin"), name), conda_program(&own.join(name), name)];
    places.into_iter().find(|program| version(program).as_deref() == Some(wanted))
}

/// Returns a program in this version. If it's missing, it's downloaded from conda-forge, or else
/// compiled from crates.io.
fn published(name: &str, wanted: &str, flags: &[&str]) -> Result<PathBuf> {
    if let Some(found) = installed(name, wanted) {
        return Ok(found);
    }

    let own = tools_dir();
    if download(name, wanted, &own.join(name)).is_ok()
        && let Some(found) = installed(name, wanted)
    {
        return Ok(found);
    }

    let mut install = cargo();
    install.args(["install", "--locked", "--force"]).args(flags).arg("--root").arg(&own);
    install.arg(format!("{name}@{wanted}"));
    // the tools' own release profiles use fat link-time optimisation and take three times as long
    install.env("CARGO_PROFILE_RELEASE_LTO", "off");
    install.env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16");
    install.env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0");
    run(&format!("compile {name} {wanted} into .tools/ (some minutes, once)"), &mut install)
        .map_err(|e| anyhow!("{e}\nPut {name} {wanted} on PATH yourself, and try again."))?;
    Ok(program(&own.join("bin"), name))
}

/// Returns the place of a program in a folder that conda has filled.
fn conda_program(folder: &Path, name: &str) -> PathBuf {
    let on_windows = program(&folder.join("Library/bin"), name);
    if on_windows.is_file() { on_windows } else { program(&folder.join("bin"), name) }
}

/// Downloads a package from conda-forge into a folder, unless it's there. Without a version, it's the newest one.
pub fn conda(name: &str, version: &str, folder: &Path) -> Result<()> {
    if folder.join("bin").is_dir() { Ok(()) } else { download(name, version, folder) }
}

/// Downloads a program from conda-forge, which builds it from the same source.
fn download(name: &str, wanted: &str, folder: &Path) -> Result<()> {
    let conda = ["micromamba", "mamba", "conda"]
        .into_iter()
        .find(|conda| succeeds(Command::new(conda).arg("--version")))
        .with_context(|| {
            format!("{name} comes from conda-forge: put micromamba, mamba or conda on PATH")
        })?;
    let mut create = Command::new(conda);
    create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]);
    create.arg("--prefix").arg(folder).arg(format!("{name}={wanted}").trim_end_matches('='));
    run(&format!("download {name} {wanted} into .tools/"), &mut create)
}

/// Installs strace, which slows down the disk of a real etcd. Only `cargo xtask drills` needs it.
pub fn strace() -> Result<()> {
    let is_there = succeeds(Command::new("strace").arg("--version"));
    if is_there { Ok(()) } else { apt::install("strace", &["strace"]) }
}

/// Returns the second word that `tool --version` prints, such as `0.21.14` in `trunk 0.21.14`.
fn version(tool: &Path) -> Option<String> {
    let mut command = Command::new(tool);
    // a cargo subcommand expects its own name as the first argument
    let name = tool.file_stem()?.to_string_lossy();
    command.args(name.strip_prefix("cargo-"));
    let out =
        command.arg("--version").env_remove("NO_COLOR").stderr(Stdio::null()).output().ok()?;
    Some(String::from_utf8_lossy(&out.stdout).split_whitespace().nth(1)?.to_string())
}
