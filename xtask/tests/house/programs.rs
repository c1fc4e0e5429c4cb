//! Each crate has one test program, and a file of tests that it doesn't declare would never run.

use std::{collections::BTreeSet, fs, path::Path};

/// Test programs other than `main.rs`.
const OWN: [&str; 2] = ["conformance", "wasm"];

#[test]
fn every_file_of_tests_is_declared() {
    for (krate, more_than) in [("engine", 10), ("shell", 2), ("web", 10), ("e2e", 10)] {
        let folder = Path::new(env!("CARGO_MANIFEST_DIR")).join("..").join(krate).join("tests");
        let program = fs::read_to_string(folder.join("main.rs")).expect("it has a test program");
        let declared: BTreeSet<String> = program
            .lines()
            .filter_map(|line| Some(line.strip_prefix("mod ")?.strip_suffix(';')?.to_string()))
            .collect();
        let files = fs::read_dir(&folder).expect("it has tests").flatten().map(|file| file.path());
        let modules: BTreeSet<String> = files
            .filter(|file| {
                file.extension().is_some_and(|end| end == "rs") || file.join("mod.rs").is_file()
            })
            .filter_map(|file| Some(file.file_stem()?.to_string_lossy().into_owned()))
            .filter(|name| name != "main" && !OWN.contains(&name.as_str()))
            .collect();
        let forgotten: Vec<_> = modules.difference(&declared).collect();
        assert!(forgotten.is_empty(), "{krate}/tests/main.rs doesn't declare {forgotten:?}");
        assert!(modules.len() > more_than, "{krate}: {modules:?}");
    }
}
