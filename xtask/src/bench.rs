//! `cargo xtask bench`: runs the crate `bench` natively and as WebAssembly under Node.js.

use crate::{
    page,
    setup::{self, Tools, WASM},
    step::{Outcome, cargo, cargo_for_all, root, run, run_lines},
};
use std::process::Command;

/// Runs both builds, then prints all figures together, one on each line.
pub fn figures(tools: &Tools, words: &[String]) -> Outcome {
    let mut native = cargo();
    native.args(["run", "--locked", "--release", "--package", "bench", "--"]).args(words);
    let mut figures = printed("figures, native", &mut native)?;

    setup::node()?;
    let script = node_program(tools)?;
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
    if figures.is_empty() { Err(format!("there's no figure called {words:?}")) } else { Ok(()) }
}

/// Measures in a real browser how much work the page is for a machine.
fn page_figures() -> Outcome<Vec<String>> {
    setup::browser()?;
    page::release(&[])?;
    let mut speed = cargo_for_all("test");
    speed.args(["--test", "page", "--", "--ignored", "--nocapture", "--test-threads=1", "speed::"]);
    printed("figures of the page", &mut speed)
}

/// Records the README's animation in a real browser.
pub fn picture() -> Outcome {
    setup::browser()?;
    page::release(&[])?;
    let mut record = cargo_for_all("test");
    run("record the page", record.args(["--test", "page", "--", "--ignored", "picture::"]))
}

/// Runs a program and returns the figures that it prints.
fn printed(what: &str, program: &mut Command) -> Outcome<Vec<String>> {
    let mut figures = Vec::new();
    run_lines(what, program, |line| figures.extend(is_figure(line).then(|| line.to_string())))?;
    Ok(figures)
}

/// Compiles the crate `bench` for Node.js, and repacks it, in the same way as the page.
fn node_program(tools: &Tools) -> Outcome<std::path::PathBuf> {
    let mut build = cargo();
    build.args(["build", "--locked", "--profile", "page", "--package", "bench", "--target", WASM]);
    run("compile the figures to WebAssembly", &mut build)?;
    let target = setup::target_dir();
    let out = target.join("bench-node");
    let mut bindgen = Command::new(tools.bin.join("wasm-bindgen"));
    bindgen.args(["--target=nodejs", &format!("--out-dir={}", out.display())]);
    bindgen.arg(target.join(WASM).join("page/bench.wasm"));
    run("glue for Node.js", &mut bindgen)?;
    let script = out.join("bench.js");
    page::shipped::slim(&out.join("bench_bg.wasm"), &script).map(|()| script)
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
