//! Builds and serves the page with trunk, and completes release builds with a hook.

mod policy;
pub mod shipped;
pub mod single;
mod style;

use crate::{
    lessons,
    setup::{self, Tools},
    step::{Outcome, both, cargo, root, run},
};
use std::{
    env, fs,
    io::{Read, Write},
    net::{TcpListener, TcpStream},
    path::Path,
    process::Command,
    thread,
    time::Duration,
};

/// Runs `trunk serve`, and prints the address once the page is ready.
pub fn serve(fixed: &[&str], flags: &[String]) -> Outcome {
    let host = flag(flags, &["--address", "-a"]).unwrap_or("127.0.0.1").to_string();
    let port = match flag(flags, &["--port", "-p"]) {
        Some(text) => text.parse().map_err(|_| format!("--port {text} isn't a port number"))?,
        None => 8080,
    };
    if let Err(e) = TcpListener::bind((host.as_str(), port)) {
        let other = port.checked_add(1).unwrap_or(8080);
        return Err(format!(
            "{host}:{port} can't be used ({e}); try `cargo xtask serve --port {other}`"
        ));
    }
    // these threads end with the program
    thread::spawn(move || announce(&host, port));
    let tools = if fixed.contains(&"--release") { compile()? } else { Tools::ready()? };
    run(
        "trunk serve (Ctrl-C ends it)",
        tools.trunk().arg("serve").args(fixed).args(flags).envs(build_id()),
    )
}

/// Runs `trunk build` with the flags of the command line.
pub fn build(tools: &Tools, flags: &[String]) -> Outcome {
    run("trunk build", tools.trunk().arg("build").args(flags))
}

/// Compiles the release, its tools and the shell side by side. trunk would do one after the other, mostly on one core.
fn compile() -> Outcome<Tools> {
    setup::wasm_target()?;
    let mut page = cargo();
    page.args(["build", "--locked", "--package", "web", "--bin", "app"]);
    page.args(["--profile", "page", "--target", setup::WASM]).envs(build_id());
    let others = || {
        let tools = Tools::ready()?;
        setup::tool("repack").and(crate::shell::text()).map(|_| tools)
    };
    let (page, tools) = both(|| run("compile the page", &mut page), others);
    page.and(tools)
}

/// Builds the release in `dist/`, without the lessons for paper.
pub fn release(flags: &[String]) -> Outcome {
    let mut trunk = compile()?.trunk();
    run("build the page", trunk.args(["build", "--release"]).args(flags).envs(build_id()))
}

/// Builds everything that is shipped.
pub fn dist(flags: &[String]) -> Outcome {
    release(flags)?;
    let dist = root().join("dist");
    run("draw the lessons for paper", lessons::example("print")?.arg(dist.join("lessons")))?;
    if dist.join(single::NAME).is_file() {
        eprintln!("    dist/                the page, for any folder of any web server");
        eprintln!("    dist/{}  the same in one file; open it from a disk", single::NAME);
        eprintln!("    dist/lessons/        every lesson as a page without script, good on paper");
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

/// Completes a build. trunk calls this every time, and a release also gets its policy and the single file.
pub fn after_build() -> Outcome {
    let profile = env::var("TRUNK_PROFILE").unwrap_or_default();
    let staging = env::var_os("TRUNK_STAGING_DIR").ok_or("only trunk calls `hook`")?;
    let (staging, mut texts) = (Path::new(&staging), lessons::texts()?);
    if profile != "release" {
        return lessons::write(staging, &texts);
    }
    texts.push(slim(staging)?);
    lessons::write(staging, &texts)?;
    style::join(staging)?;
    single::write(staging, &texts)?;
    let index = staging.join("index.html");
    let html = fs::read_to_string(&index).map_err(|e| format!("index.html: {e}"))?;
    let html = policy::insert(&html, &policy::served()).ok_or("index.html has no <head>")?;
    fs::write(&index, html).map_err(|e| format!("index.html: {e}"))
}

/// Removes everything from program and glue that isn't needed to run them. Returns the English words, which are among that.
fn slim(staging: &Path) -> Outcome<lessons::Text> {
    let place = |end: &str| {
        single::find(staging, |name| name.starts_with("app-") && name.ends_with(end))
            .map(|name| staging.join(name))
    };
    let (at, glue_at) = (place("_bg.wasm")?, place(".js")?);
    let english = lessons::english(&fs::read(&at).map_err(|e| format!("{}: {e}", at.display()))?)?;
    shipped::slim(&at, &glue_at).map(|()| english)
}

/// Returns the value of a flag, written `--flag value` or `--flag=value`.
pub fn flag<'a>(flags: &'a [String], names: &[&str]) -> Option<&'a str> {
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
