//! The tool `wasm-bindgen` of the locked version, with the flags that trunk and `cargo xtask` pass. The published tool is the same
//! library with a web server and a test runner around it, which take minutes to compile.

use anyhow::{Context, Result, bail};
use wasm_bindgen_cli_support::Bindgen;

fn main() -> Result<()> {
    let mut bindgen = Bindgen::new();
    let mut folder = None;
    bindgen.omit_default_module_path(false);
    for word in std::env::args().skip(1) {
        match word.split_once('=').unwrap_or((&word, "")) {
            ("--version", _) => {
                println!("wasm-bindgen {}", env!("CARGO_PKG_VERSION"));
                return Ok(());
            }
            ("--target", "no-modules") => _ = bindgen.no_modules(true)?,
            ("--target", "nodejs") => _ = bindgen.nodejs(true)?,
            ("--out-dir", path) => folder = Some(path.to_string()),
            ("--out-name", name) => _ = bindgen.out_name(name),
            ("--no-typescript", _) => _ = bindgen.typescript(false),
            _ if word.starts_with("--") => bail!("{word} isn't known here: add it to {}", file!()),
            _ => _ = bindgen.input_path(&word),
        }
    }
    bindgen.generate(folder.context("--out-dir=FOLDER is missing")?)
}
