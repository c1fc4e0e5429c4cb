//! Checks what the crates depend on.

use crate::source::root;
use std::{collections::BTreeSet, process::Command};

/// Returns a line for each library that a build of these packages needs, with its features.
fn libraries(flags: &[&str]) -> BTreeSet<String> {
    let mut tree = Command::new(env!("CARGO"));
    tree.args(["tree", "--locked", "--prefix=none", "--format={p} [{f}]"]).args(flags);
    let output = tree.current_dir(root()).output().expect("cargo runs");
    assert!(output.status.success(), "{}", String::from_utf8_lossy(&output.stderr));

    let text = String::from_utf8_lossy(&output.stdout);
    text.lines().map(|line| line.trim_end_matches(" (*)").to_string()).collect()
}

#[test]
fn neither_the_engine_nor_the_model_depends_on_a_browser() {
    // Yew and every other library for the browser are built on wasm-bindgen.
    let needs_browser = |package| {
        let all = libraries(&["-p", package, "--edges=normal", "--target=wasm32-unknown-unknown"]);
        all.iter().any(|line| line.starts_with("wasm-bindgen "))
    };
    assert_eq!(["engine", "model", "web"].map(needs_browser), [false, false, true]);
}

/// If a package turned on one more feature of the engine's libraries, its tests would compile the
/// engine again, which takes minutes.
#[test]
fn all_native_tests_share_one_build_of_the_engine() {
    let of_engine = libraries(&["-p", "engine", "--edges=normal"]);
    for flags in [&[][..], &["-p", "cluster"]] {
        let of_tests = libraries(flags);
        let changed: Vec<_> = of_engine.difference(&of_tests).collect();
        assert!(changed.is_empty(), "`cargo test` with {flags:?} changes {changed:?}");
    }
}
