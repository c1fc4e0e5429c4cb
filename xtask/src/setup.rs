//! Checks which tools the tasks need, and installs the missing ones.
//!
//! Versions are pinned: Rust in rust-toolchain.toml, wasm-bindgen in Cargo.lock through the crate `tools`, axe-core in
//! web/e2e/package-lock.json, and the others below. Browsers come from the system.

use crate::etcd;
use crate::step::{Outcome, both, cargo, cargo_for_all, root, run, succeeds};
use std::{
    env,
    ffi::OsString,
    fs,
    path::{Path, PathBuf},
    process::{Command, Stdio},
    sync::OnceLock,
};

/// The version of trunk. Trunk.toml must name the same one.
const TRUNK: &str = "0.21.14";
/// The version of geckodriver, which drives Firefox.
const GECKODRIVER: &str = "0.37.1";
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
    pub fn ready() -> Outcome<Tools> {
        wasm_target()?;
        let trunk = trunk()?;
        tool("wasm-bindgen")?;
        let bin = target_dir().join("debug");
        let old = env::var_os("PATH").unwrap_or_default();
        let path = env::join_paths([bin.clone()].into_iter().chain(env::split_paths(&old)))
            .map_err(|e| format!("PATH cannot be extended: {e}"))?;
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

/// Compiles a program of the crate `tools`, and returns its path.
pub fn tool(name: &str) -> Outcome<PathBuf> {
    run(&format!("compile {name}"), cargo_for_all("build").args(["--bin", name]))?;
    Ok(target_dir().join("debug").join(name))
}

/// Installs everything that any task or `.ci/run` needs. Some tools are compiled while the others are downloaded.
pub fn everything() -> Outcome {
    components()?;
    let (downloaded, compiled) = both(packages, Tools::ready);
    compiled.and(downloaded)
}

fn packages() -> Outcome {
    node()?;
    axe()?;
    etcd::debians()?;
    etcd::three_five()?;
    browser()?;
    other_browsers().map(drop)
}

/// The folder in which cargo puts its builds.
pub fn target_dir() -> PathBuf {
    env::var_os("CARGO_TARGET_DIR").map_or_else(|| root().join("target"), |d| root().join(d))
}

/// Installs Rust's target for WebAssembly.
pub fn wasm_target() -> Outcome {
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
    let why = added.err().unwrap_or_else(|| "rustc still doesn't have this target".into());
    Err(format!(
        "{why}\nThe page needs Rust's target {WASM}. With rustup (https://rustup.rs): `rustup target \
         add {WASM}`; otherwise install your distribution's package of that target."
    ))
}

fn components() -> Outcome {
    let has = |tool: &str| succeeds(cargo().args([tool, "--version"]));
    if has("fmt") && has("clippy") {
        return Ok(());
    }
    let mut add = Command::new("rustup");
    add.args(["component", "add", "clippy", "rustfmt"]).current_dir(root());
    run("add clippy and rustfmt to Rust", &mut add).map_err(|e| {
        format!("{e}\nInstall them with rustup: `rustup component add clippy rustfmt`.")
    })
}

fn trunk() -> Outcome<PathBuf> {
    published("trunk", TRUNK, &["--no-default-features"])
}

/// Installs cargo-mutants, which plants bugs.
pub fn mutants() -> Outcome<PathBuf> {
    published("cargo-mutants", MUTANTS, &[])
}

/// Installs cargo-about, which collects licences.
pub fn about() -> Outcome<PathBuf> {
    published("cargo-about", ABOUT, &["--features", "cli"])
}

/// Returns a program in this version: the one on PATH, or our own copy in .tools/. Our copy is downloaded from conda-forge if it
/// has the program, and otherwise compiled from crates.io.
fn published(name: &str, wanted: &str, flags: &[&str]) -> Outcome<PathBuf> {
    let own = root().join(".tools");
    let program = format!("{name}{}", env::consts::EXE_SUFFIX);
    let (compiled, ready) = (own.join("bin").join(&program), own.join(name));
    let downloaded = ready.join("bin").join(&program);
    let is_right = |program: &PathBuf| version(program).as_deref() == Some(wanted);
    if let Some(found) =
        [PathBuf::from(name), compiled.clone(), downloaded.clone()].into_iter().find(is_right)
    {
        return Ok(found);
    }
    if download(name, wanted, &ready).is_ok() && is_right(&downloaded) {
        return Ok(downloaded);
    }
    let mut install = cargo();
    install.args(["install", "--locked", "--force"]).args(flags).arg("--root").arg(&own);
    install.arg(format!("{name}@{wanted}"));
    // the tools' own release profiles use fat link-time optimisation and take three times as long
    install.env("CARGO_PROFILE_RELEASE_LTO", "off");
    install.env("CARGO_PROFILE_RELEASE_CODEGEN_UNITS", "16");
    install.env("CARGO_PROFILE_RELEASE_OPT_LEVEL", "0");
    run(&format!("compile {name} {wanted} into .tools/ (some minutes, once)"), &mut install)
        .map_err(|e| {
            format!(
                "{e}\nInstall it yourself and try again: `cargo install {name}@{wanted} --locked`."
            )
        })?;
    Ok(compiled)
}

/// Downloads a package from conda-forge into a folder, unless it's there. Without a version, it's the newest one.
pub fn conda(name: &str, version: &str, folder: &Path) -> Outcome {
    if folder.join("bin").is_dir() { Ok(()) } else { download(name, version, folder) }
}

/// Downloads a program from conda-forge, which builds it from the same source.
fn download(name: &str, wanted: &str, folder: &Path) -> Outcome {
    let conda = ["micromamba", "mamba", "conda"]
        .into_iter()
        .find(|conda| succeeds(Command::new(conda).arg("--version")))
        .ok_or(format!("{name} comes from conda-forge: put micromamba, mamba or conda on PATH"))?;
    let mut create = Command::new(conda);
    create.args(["create", "--yes", "--quiet", "--override-channels", "--channel", "conda-forge"]);
    create.arg("--prefix").arg(folder).arg(format!("{name}={wanted}").trim_end_matches('='));
    run(&format!("download {name} {wanted} into .tools/"), &mut create)
}

/// Installs Node.js, which runs the WebAssembly figures and npm.
pub fn node() -> Outcome {
    let has = || ["node", "npm"].iter().all(|t| succeeds(Command::new(t).arg("--version")));
    if !has() {
        apt("Node.js and npm", &["nodejs", "npm"])?;
    }
    if has() { Ok(()) } else { Err("`node` and `npm` are needed: https://nodejs.org".into()) }
}

/// Installs axe-core, which checks the page's accessibility, in the version of the lock file.
pub fn axe() -> Outcome {
    let e2e = root().join("web/e2e");
    // npm writes a copy of the lock file into node_modules once everything is installed
    let stamp = e2e.join("node_modules/axe-core/axe.min.js");
    let (lock, copy) = (e2e.join("package-lock.json"), e2e.join("node_modules/.lock-copy"));
    let wanted = fs::read(&lock).map_err(|e| format!("web/e2e/package-lock.json: {e}"))?;
    if stamp.is_file() && fs::read(&copy).is_ok_and(|have| have == wanted) {
        return Ok(());
    }
    node()?;
    let mut npm = Command::new("npm");
    npm.args(["ci", "--ignore-scripts", "--no-audit", "--no-fund"]).current_dir(&e2e);
    run("fetch axe-core", &mut npm)
        .map_err(|e| format!("{e}\nThis needs the npm registry, but only once."))?;
    fs::write(&copy, wanted).map_err(|e| format!("web/e2e/node_modules: {e}"))
}

/// Installs a browser and its WebDriver, unless CHROMEDRIVER names a WebDriver or one is on PATH.
pub fn browser() -> Outcome {
    let driver = env::var_os("CHROMEDRIVER").unwrap_or("chromedriver".into());
    let has = || succeeds(Command::new(&driver).arg("--version"));
    if !has() && env::var_os("CHROMEDRIVER").is_none() {
        apt(
            "Chromium and its WebDriver",
            &["chromium", "chromium-driver", "chromium-headless-shell"],
        )?;
    }
    if has() {
        return chinese();
    }
    Err("the browser tests need Chrome or Chromium, and a chromedriver of the same version: put chromedriver on PATH, \
        or set CHROMEDRIVER=/path/to/chromedriver"
        .into())
}

/// Returns Debian's headless Chromium if it's installed, because the tests take half the time in it. Otherwise they run in the
/// browser that the WebDriver finds, or in the one that CHROME names.
pub fn headless_shell() -> Option<&'static str> {
    let shell = "/usr/lib/chromium/chromium-headless-shell";
    let is_chosen = ["CHROME", "CHROMEDRIVER"].iter().any(|name| env::var_os(name).is_some());
    (!is_chosen && Path::new(shell).is_file()).then_some(shell)
}

/// Installs a Chinese font. Without one, the tests can't see whether Chinese texts fit.
fn chinese() -> Outcome {
    let has = || {
        let found = Command::new("fc-list").args([":lang=zh", "file"]).output();
        found.is_ok_and(|found| !found.stdout.is_empty())
    };
    if !has() {
        apt("a typeface for Chinese", &["fonts-noto-cjk", "fontconfig"])?;
    }
    if has() { Ok(()) } else { Err("`fc-list :lang=zh` finds no Chinese font".into()) }
}

/// Installs Firefox and WebKitGTK, in which the page must work too. Returns the geckodriver to call.
pub fn other_browsers() -> Outcome<PathBuf> {
    let webkit = env::var_os("WEBKITWEBDRIVER").unwrap_or("WebKitWebDriver".into());
    let tools = [("firefox".into(), "--version"), (webkit, "--help"), ("Xvfb".into(), "-help")];
    let has = || tools.iter().all(|(tool, flag)| succeeds(Command::new(tool).arg(flag)));
    if !has() {
        let packages = ["firefox-esr", "webkit2gtk-driver", "xvfb"];
        apt("Firefox, WebKitGTK's WebDriver and Xvfb", &packages)?;
    }
    if !has() {
        return Err(
            "the browser tests need `firefox`, `Xvfb` and WebKitGTK's WebDriver on PATH; or set \
            WEBKITWEBDRIVER=/path/to/WebKitWebDriver"
                .into(),
        );
    }
    let named = env::var_os("GECKODRIVER").map(PathBuf::from);
    named.map_or_else(|| published("geckodriver", GECKODRIVER, &[]), Ok)
}

/// Installs strace, which slows down the disk of a real etcd. Only `cargo xtask drills` needs it.
pub fn strace() -> Outcome {
    let is_there = succeeds(Command::new("strace").arg("--version"));
    if is_there { Ok(()) } else { apt("strace", &["strace"]) }
}

/// Installs Debian packages, or returns an error that names them.
fn apt(what: &str, packages: &[&str]) -> Outcome {
    let mut args = vec!["install", "--yes", "--no-install-recommends"];
    args.extend(packages);
    let remedy =
        |e| format!("{e}\nInstall {what} yourself: `apt-get install {}`.", args[3..].join(" "));
    apt_update(what, packages)?;
    run(&format!("install {what}"), &mut apt_get(&args)?).map_err(remedy)
}

/// Unpacks Debian packages into a folder without installing them.
pub(crate) fn unpack(what: &str, packages: &[&str], folder: &Path) -> Outcome {
    fs::create_dir_all(folder).map_err(|e| format!("{}: {e}", folder.display()))?;
    let mut download = Command::new("apt-get");
    download.arg("download").args(packages).current_dir(folder);
    if !succeeds(&mut download) {
        apt_update(what, packages)?;
        run(&format!("download {what}"), &mut download)?;
    }
    unpack_downloaded(what, folder)
}

/// Unpacks the Debian packages that are in a folder.
pub(crate) fn unpack_downloaded(what: &str, folder: &Path) -> Outcome {
    let files = fs::read_dir(folder).map_err(|e| format!("{}: {e}", folder.display()))?;
    let files = files.flatten().map(|entry| entry.path());
    for file in files.filter(|path| path.extension().is_some_and(|e| e == "deb")) {
        let mut dpkg = Command::new("dpkg-deb");
        run(&format!("unpack {what} into .tools/"), dpkg.arg("-x").arg(&file).arg(folder))?;
    }
    Ok(())
}

/// Updates the list of Debian packages, once.
fn apt_update(what: &str, packages: &[&str]) -> Outcome {
    static FRESH: OnceLock<()> = OnceLock::new();
    if FRESH.get().is_some() {
        return Ok(());
    }
    let list = packages.join(" ");
    if !succeeds(Command::new("apt-get").arg("--version")) {
        return Err(format!("{what} missing: install {list} with your system's package manager"));
    }
    run("refresh the list of packages", &mut apt_get(&["update"])?)
        .map_err(|e| format!("{e}\nInstall {what} yourself: `apt-get install {list}`."))?;
    FRESH.get_or_init(|| ());
    Ok(())
}

/// Returns `apt-get` as a command that runs as root.
fn apt_get(args: &[&str]) -> Outcome<Command> {
    let user = Command::new("id").arg("-u").output().map_err(|e| format!("id: {e}"))?;
    let mut command = if user.stdout.starts_with(b"0\n") {
        Command::new("apt-get")
    } else {
        let mut sudo = Command::new("sudo");
        sudo.arg("apt-get");
        sudo
    };
    command.env("DEBIAN_FRONTEND", "noninteractive").args(args);
    Ok(command)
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
