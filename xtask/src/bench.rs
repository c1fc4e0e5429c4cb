//! `cargo xtask bench`: runs the crate `bench` natively and as WebAssembly under Node.js.

use crate::{
    page,
    setup::{self, Tools, WASM},
    step::{cargo, cargo_test, root, run, run_lines, target_dir},
};
use anyhow::{Result, bail};
use std::{path::PathBuf, process::Command};

/// Runs both builds, then prints all figures together, one on each line.
pub fn figures(words: &[String]) -> Result<()> {
    let mut native = cargo();
    native.args(["run", "--locked", "--release", "--package", "bench", "--"]).args(words);
    let mut figures = printed("figures, native", &mut native)?;

    setup::node::require()?;
    let script = node_program(&Tools::ready(false)?)?;
    let mut node = Command::new("node");
    node.arg(script).args(words).current_dir(root());
    figures.extend(printed("figures, WebAssembly under Node.js", &mut node)?);
    if words.is_empty() || words.iter().any(|word| "page".contains(word.as_str())) {
        figures.extend(page_figures()?);
    }
    println!();
    for figure in &figures {
        println!("{figure}");
    }
    if figures.is_empty() { bail!("there's no figure called {words:?}") } else { Ok(()) }
}

/// Measures in a real browser how much work the page is for a machine.
fn page_figures() -> Result<Vec<String>> {
    setup::browsers::chromium()?;
    page::dist(&[])?;
    let mut speed = cargo_test(&[
        "--package=e2e",
        "--test=page",
        "--",
        "--ignored",
        "--nocapture",
        "--test-threads=1",
        "speed::",
    ]);
    printed("figures of the page", &mut speed)
}

/// Records the README's pictures and the first screen in a real browser.
pub fn picture(lesson: Option<PathBuf>) -> Result<()> {
    let lesson = lesson.map(fs_err::canonicalize).transpose()?;
    setup::browsers::chromium()?;
    page::dist(&[])?;
    let mut record = cargo_test(&["--package=e2e", "--test=page", "--", "--ignored", "picture::"]);
    record.envs(lesson.map(|path| ("PICTURE_LESSON", path)));
    run("save the pictures", &mut record)
}

/// Runs a program and returns the figures that it prints.
fn printed(what: &str, program: &mut Command) -> Result<Vec<String>> {
    let mut figures = Vec::new();
    run_lines(what, program, |line| {
        // a test's first figure follows its name
        let line = line.rsplit_once(" ... ").map_or(line, |(_, figure)| figure);
        figures.extend(is_figure(line).then(|| line.to_string()));
    })?;
    Ok(figures)
}

/// Compiles the crate `bench` for Node.js, in the same way as the page.
fn node_program(tools: &Tools) -> Result<std::path::PathBuf> {
    let mut build = cargo();
    build.args(["build", "--locked", "--profile", "page", "--package", "bench", "--target", WASM]);
    run(
        "compile the figures to WebAssembly",
        build.envs(page::compiler_variables(page::Build::Published)),
    )?;
    let target = target_dir();
    let out = target.join("bench-node");
    let mut bindgen = Command::new(tools.bin.join("wasm-bindgen"));
    bindgen.args(["--target=nodejs", &format!("--out-dir={}", out.display())]);
    bindgen.arg(target.join(WASM).join("page/bench.wasm"));
    run("glue for Node.js", &mut bindgen)?;
    setup::wasm_opt::shrink(&out.join("bench_bg.wasm"))?;
    Ok(out.join("bench.js"))
}

/// Returns true for a line like `name: value unit`.
fn is_figure(line: &str) -> bool {
    let Some((name, rest)) = line.split_once(": ") else { return false };
    let value = rest.split(' ').next().unwrap_or_default();
    let plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '_';
    !name.is_empty() && name.chars().all(plain) && value.parse::<f64>().is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_figure_is_a_name_a_value_and_a_unit() {
        assert!(is_figure("raft_vs_raft_rs_16: 1.12 ratio"));
        assert!(is_figure("puts_wasm: 40000 /s"));
        assert!(!is_figure("warning: unused"));
        assert!(!is_figure("measuring puts"));
    }
}
