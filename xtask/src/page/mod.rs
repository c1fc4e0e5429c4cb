//! Builds and serves the page with trunk. `docs/build.md` describes the steps.

mod files;
pub mod hook;
mod offline;
mod paper;
mod policy;
mod previews;
pub mod single;
mod site;
mod style;

use crate::{
    setup::{self, Tools},
    step::{both, cargo, example, root, run},
};
use anyhow::{Result, anyhow, bail};
use clap::ValueEnum;
use std::{
    env,
    io::{Read, Write},
    net::{TcpListener, TcpStream},
    process::Command,
    thread,
    time::Duration,
};

/// What a build is for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, ValueEnum)]
pub enum Build {
    /// For working on the page: not optimised.
    Debug,
    /// For using the page on this machine: optimised, but quick to compile.
    Local,
    /// For the tests: compiled like `Local`, but with every file of `Published`.
    Tested,
    /// What trunk's `--release` makes: fully optimised, and with the printed lessons.
    Release,
    /// For a web server: a release that's smaller, and has a service worker.
    Published,
}

impl Build {
    fn is_release(self) -> bool {
        matches!(self, Build::Release | Build::Published)
    }

    fn has_handouts(self) -> bool {
        self.is_release() || self == Build::Tested
    }

    fn has_service_worker(self) -> bool {
        matches!(self, Build::Tested | Build::Published)
    }

    /// Returns Cargo's profile. `index.html` tells trunk that of a release.
    fn profile(self) -> &'static str {
        match self {
            Build::Debug => "dev",
            Build::Local | Build::Tested => "local",
            Build::Release | Build::Published => "page",
        }
    }
}

/// Runs `trunk serve`, and prints the address once the page is ready.
pub fn serve(build: Build, flags: &[String]) -> Result<()> {
    let host = flag(flags, &["--address", "-a"]).unwrap_or("127.0.0.1").to_string();
    let port = match flag(flags, &["--port", "-p"]) {
        Some(text) => text.parse().map_err(|_| anyhow!("--port {text} isn't a port number"))?,
        None => 8080,
    };
    if let Err(e) = TcpListener::bind((host.as_str(), port)) {
        let other = port.checked_add(1).unwrap_or(8080);
        bail!("{host}:{port} can't be used ({e}); try `cargo xtask serve --port {other}`");
    }
    // these threads end with the program
    thread::spawn(move || announce(&host, port));
    run("trunk serve (Ctrl-C ends it)", &mut trunk("serve", build, flags)?)
}

/// Builds the page in `dist/`.
pub fn build(build: Build, flags: &[String]) -> Result<()> {
    run("build the page", &mut trunk("build", build, flags)?)
}

/// Compiles the page, and returns the command of trunk that completes it.
fn trunk(verb: &str, mut build: Build, flags: &[String]) -> Result<Command> {
    let has_release_flag = flags.iter().any(|flag| flag == "--release");
    if has_release_flag && !build.is_release() {
        build = Build::Release;
    }
    if build == Build::Published {
        // the hook couldn't ask before it installs something
        setup::wasm_opt::command()?;
    }

    let mut trunk = compile(build)?.trunk();
    trunk.arg(verb).envs(variables(build)).env(hook::BUILD, format!("{build:?}"));
    if matches!(build, Build::Local | Build::Tested) {
        trunk.args(["--cargo-profile", build.profile()]);
    }
    if build.is_release() && !has_release_flag {
        trunk.arg("--release");
    }
    // trunk reloads with an inline script, which the policy of an optimised page forbids
    if verb == "serve" && build != Build::Debug {
        trunk.arg("--no-autoreload");
    }
    trunk.args(flags);
    Ok(trunk)
}

/// Compiles the page beside what the hook needs. trunk would do one after the other, mostly on one
/// core.
fn compile(build: Build) -> Result<Tools> {
    setup::wasm_target()?;
    let mut page = cargo();
    page.args(["build", "--locked", "--package", "web", "--bin", "app"]);
    page.args(["--profile", build.profile(), "--target", setup::WASM]).envs(variables(build));

    let others = || {
        let tools = Tools::ready(build == Build::Debug)?;
        files::compile_shell(build)?;
        if build.has_handouts() {
            example("print")?;
        }
        Ok(tools)
    };
    let (page, tools) = both(|| run("compile the page", &mut page), others);
    page.and(tools)
}

/// Returns the environment variables with which the page is compiled.
fn variables(build: Build) -> Vec<(&'static str, String)> {
    // A debug build has none, so it's the same as that of a plain `trunk serve`.
    if build == Build::Debug {
        return Vec::new();
    }
    build_id().into_iter().chain(compiler_variables(build)).collect()
}

/// Returns the variables that the page shares with the other programs in WebAssembly.
pub fn compiler_variables(build: Build) -> Vec<(&'static str, String)> {
    let (name, value) = setup::wasm_opt::KEEP_NAMES;
    let names = (build == Build::Published).then(|| (name, value.into()));
    without_home().into_iter().chain(names).collect()
}

/// Returns the variable that keeps this machine's paths of libraries out of the messages of panics.
fn without_home() -> Option<(&'static str, String)> {
    let home = env::var("CARGO_HOME").ok()?;
    // cargo splits this variable at spaces
    if home.contains(' ') {
        eprintln!(
            "warning: the page will name {home}. To avoid that, use a CARGO_HOME without spaces"
        );
        return None;
    }
    let flag = format!("--remap-path-prefix={home}=cargo");
    Some(("CARGO_TARGET_WASM32_UNKNOWN_UNKNOWN_RUSTFLAGS", flag))
}

/// Builds the page in all its forms.
pub fn dist(flags: &[String]) -> Result<()> {
    let (site, flags) = site::split(flags)?;
    let site = site.or(site::from_environment()?).map(|address| (site::VARIABLE, address));
    run("build the page", trunk("build", Build::Published, &flags)?.envs(site))?;
    let dist = root().join("dist");
    if dist.join(single::NAME).is_file() {
        eprintln!("    dist/                the page, for any folder of any web server");
        eprintln!("    dist/{}  the same in one file; open it from a disk", single::NAME);
        eprintln!("    dist/lessons/        every lesson as a page without script, good on paper");
        crate::size::report()?;
    }
    Ok(())
}

/// Returns the variable from which the page takes its version and commit, for bug reports. `None` if git doesn't know them.
fn build_id() -> Option<(&'static str, String)> {
    let mut git = Command::new("git");
    let id = git.args(["describe", "--always", "--dirty"]).current_dir(root()).output().ok()?;
    let id = String::from_utf8(id.stdout).ok()?;
    let id = id.trim();
    (!id.is_empty()).then(|| ("ETCDSCOPE_BUILD", format!("{} ({id})", env!("CARGO_PKG_VERSION"))))
}

/// Returns the value of a flag, written `--flag value` or `--flag=value`.
fn flag<'a>(flags: &'a [String], names: &[&str]) -> Option<&'a str> {
    flags.iter().enumerate().find_map(|(i, flag)| match flag.split_once('=') {
        Some((name, value)) => names.contains(&name).then_some(value),
        None => names.contains(&flag.as_str()).then(|| flags.get(i + 1).map(String::as_str))?,
    })
}

fn announce(host: &str, port: u16) {
    while !answers(host, port).unwrap_or(false) {
        thread::sleep(Duration::from_millis(300));
    }
    let host = if host == "0.0.0.0" { "127.0.0.1" } else { host };
    eprintln!("\n    etcdscope is at http://{host}:{port}/\n");
}

fn answers(host: &str, port: u16) -> std::io::Result<bool> {
    let mut stream = TcpStream::connect((host, port))?;
    stream.set_read_timeout(Some(Duration::from_secs(2)))?;
    stream.write_all(b"GET / HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n")?;
    let mut start = [0; 12];
    stream.read_exact(&mut start)?;
    Ok(start.ends_with(b" 200"))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_flag_is_read_in_both_spellings() {
        let flags = |text: &str| text.split(' ').map(String::from).collect::<Vec<_>>();
        assert_eq!(flag(&flags("--open --port 81"), &["--port", "-p"]), Some("81"));
        assert_eq!(flag(&flags("--port=82 --open"), &["--port", "-p"]), Some("82"));
        assert_eq!(flag(&flags("-p"), &["--port", "-p"]), None);
        assert_eq!(flag(&flags("--open"), &["--port", "-p"]), None);
    }
}
